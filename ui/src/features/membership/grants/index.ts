// Declares the feature for sharing subjects with other firms.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";
import { forms } from "./forms";
import { ShareButton, SubjectGrants } from "./Grants";

const GrantsPage = lazyComponent(async () => (await import("./Page")).GrantsPage);
const GrantsDetail = lazyComponent(async () => (await import("./Page")).GrantsDetail);

export const grants = {
  pages: { sharing: ({ id }) => createElement(GrantsPage, { tab: id }) },
  details: { grant: GrantsDetail },
  forms,
  commands: (session) =>
    session.shared
      ? [
          { key: "shared-by-us", labelKey: "grants.tabs.given", href: routeUrl(["sharing"]) },
          { key: "shared-with-us", labelKey: "grants.tabs.received", href: routeUrl(["sharing", "received"]) },
        ]
      : [],
  parts: { ShareButton, SubjectGrants },
} satisfies Feature;
