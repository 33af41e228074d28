// Global test setup: polyfills the browser APIs that Mantine needs and jsdom lacks.

import "@testing-library/jest-dom/vitest";
import { cleanup, configure } from "@testing-library/react";
import { afterEach, beforeEach } from "vitest";
import { i18next, loadAllLanguages } from "../app/i18n";
import { clearImport } from "../shared/importStore";

// A busy machine needs more than the default timeout of one second.
configure({ asyncUtilTimeout: 20_000 });

class ResizeObserverStub {
  observe() {}
  unobserve() {}
  disconnect() {}
}

if (typeof window !== "undefined") {
  window.ResizeObserver = ResizeObserverStub as unknown as typeof ResizeObserver;
  window.matchMedia = (query: string) =>
    ({
      matches: false,
      media: query,
      addEventListener() {},
      removeEventListener() {},
      addListener() {},
      removeListener() {},
    }) as unknown as MediaQueryList;
  window.Blob.prototype.arrayBuffer = function read(this: Blob) {
    return new Promise((done) => {
      const reader = new FileReader();
      reader.onload = () => done(reader.result as ArrayBuffer);
      reader.readAsArrayBuffer(this);
    });
  };
  Object.defineProperty(document, "fonts", { configurable: true, value: new EventTarget() });
  window.HTMLElement.prototype.scrollIntoView = () => undefined;
  // The virtualised table reads the size of its container.
  Object.defineProperty(window.HTMLElement.prototype, "clientHeight", { configurable: true, value: 640 });
  Object.defineProperty(window.HTMLElement.prototype, "clientWidth", { configurable: true, value: 900 });

  beforeEach(async () => {
    window.location.hash = "#/";
    sessionStorage.clear();
    localStorage.clear();
    clearImport();
    await loadAllLanguages();
    await i18next.changeLanguage("en");
  });
  afterEach(cleanup);
}
