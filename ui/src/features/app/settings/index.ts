// Declares the feature for the settings page.

import { IconSettings } from "@tabler/icons-react";
import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";

const SettingsPage = lazyComponent(async () => (await import("./Page")).SettingsPage);
const WebsitePage = lazyComponent(async () => (await import("./website/Website")).WebsiteSettingsPage);

export const settings = {
  pages: {
    settings: ({ id, settings, onSettings }) =>
      createElement(SettingsPage, { tab: id, settings, onChange: onSettings }),
    website: () => createElement(WebsitePage),
  },
  nav: { name: "settings", path: ["settings"], icon: IconSettings },
} satisfies Feature;
