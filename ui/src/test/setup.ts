// Runs before every test file of the app: configures Testing Library and resets the state that tests share.

import "./browser";
import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import React from "react";
import { setI18n } from "react-i18next";
import { afterEach, beforeEach, expect } from "vitest";
import { i18next, loadAllLanguages } from "../app/i18n";
import { resetKeyTiming } from "../components/scannerInput";
import { clearImport } from "../shared/files/importStore";
import { setSimulatedTime } from "../shared/time/clock";
import { setFirmZone } from "../shared/time/zones";

configure({
  // A busy machine needs more than the default timeout of one second.
  asyncUtilTimeout: 20_000,
  // `findBy…` builds an error on every attempt, and by default that prints the whole document.
  getElementError: (message) => new Error(message ?? undefined),
});

// React's development build captures a stack trace for each element until this counter reaches its limit.
const reactInternals = Reflect.get(React, "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE");
Object.defineProperty(reactInternals, "recentlyCreatedOwnerStacks", { get: () => Infinity, set() {} });

// `useTranslation` copies all own properties of the instance for each component. This one inherits them instead.
setI18n(Object.create(i18next));

beforeEach(async () => {
  window.location.hash = "#/";
  sessionStorage.clear();
  localStorage.clear();
  clearImport();
  resetKeyTiming();
  setSimulatedTime(null);
  setFirmZone(undefined);
  await loadAllLanguages();
  await i18next.changeLanguage("en");
});
afterEach(() => {
  const plainButtons = [...document.querySelectorAll(".sr-action-bar > .mantine-Button-root")].map(
    (button) => button.textContent,
  );
  cleanup();
  expect(plainButtons, "declare the buttons of an action bar with `Action`").toEqual([]);
});
