// Declares the feature for companies and business partners. Their list and page are in `app/partners`.

import { createElement } from "react";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { heldText } from "../../../shared/navigation/heldText";
import { ConnectionChip } from "./connections/ConnectionChip";
import { connectUrl } from "./connections/link";
import { PartnerCopies, SendSubject } from "./connections/SendToPartner";
import { forms } from "./forms";
import { SimilarPartners } from "./SimilarPartners";

const AcceptPage = lazyComponent(async () => (await import("./connections/Accept")).AcceptPage);
const ErasuresPage = lazyComponent(async () => (await import("../sealed/Erasures")).ErasuresPage);

export const parties = {
  pages: {
    "parties/connect": ({ query }) => createElement(AcceptPage, { key: query.get("held"), given: heldText(query) }),
    "parties/erasures": () => createElement(ErasuresPage),
  },
  forms,
  correction: (entry) => (entry.payload.kind === "parties.partner-merged.1" ? null : undefined),
  commands: ({ sample }) => (sample ? [] : [{ key: "connect", labelKey: "connections.connect", href: connectUrl() }]),
  parts: { ConnectionChip, PartnerCopies, SendSubject, SimilarPartners },
} satisfies Feature;
