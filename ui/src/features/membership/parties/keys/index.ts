// Declares the feature for signing keys and the recovery kit.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../../shared/feature";

const KeysPage = lazyComponent(async () => (await import("./Page")).KeysPage);

export const keys = {
  pages: { keys: ({ id }) => createElement(KeysPage, { tab: id }) },
} satisfies Feature;
