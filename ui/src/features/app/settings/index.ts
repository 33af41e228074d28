// Declares the feature for the settings page.

import { IconSettings } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/feature";

const SettingsPage = lazyComponent(async () => (await import("./Page")).SettingsPage);

export const settings = {
  pages: { settings: ({ settings, onSettings }) => createElement(SettingsPage, { settings, onChange: onSettings }) },
  nav: { name: "settings", path: ["settings"], icon: IconSettings, subpages: ["ledger", "network", "keys", "feeds"] },
} satisfies Feature;
