// Declares the feature for the verification of evidence files and codes.

import { IconShieldCheck } from "@tabler/icons-react";
import { createElement } from "react";
import { heldFile } from "../../../shared/files/heldFile";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { routeUrl } from "../../../shared/navigation/route";

export const VerifyPage = lazyComponent(async () => (await import("./Page")).VerifyPage);

export const verify = {
  pages: {
    verify: ({ query }) =>
      createElement(VerifyPage, { key: query.get("file"), code: query.get("code"), file: heldFile(query) }),
  },
  nav: { name: "verify", path: ["verify"], icon: IconShieldCheck },
  commands: () => [
    { key: "verify-file", labelKey: "search.verify", href: routeUrl(["verify"]), synonymKeys: ["search.also.verify"] },
  ],
} satisfies Feature;
