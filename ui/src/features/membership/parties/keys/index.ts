// Declares the feature for signing keys and the recovery kit.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../../shared/navigation/feature";
import { routeUrl } from "../../../../shared/navigation/route";

const KeysPage = lazyComponent(async () => (await import("./Page")).KeysPage);

export const keys = {
  pages: { keys: ({ id }) => createElement(KeysPage, { tab: id }) },
  commands: (session) =>
    session.key_standing === "root" && !session.sample
      ? [{ key: "add-colleague", labelKey: "colleagues.add", href: routeUrl(["keys", "colleague"]) }]
      : [],
} satisfies Feature;
