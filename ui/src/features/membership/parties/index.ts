// Declares the feature for companies and business partners.

import { IconUsers } from "@tabler/icons-react";
import { createElement } from "react";
import { connectUrl } from "../../../shared/connections/link";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import { heldText } from "../../../shared/navigation/heldText";
import { forms } from "./forms";

const PartiesPage = lazyComponent(async () => (await import("./Page")).PartiesPage);
const PartyDetail = lazyComponent(async () => (await import("./Page")).PartyDetail);
const AcceptPage = lazyComponent(async () => (await import("./connections/Accept")).AcceptPage);
const ErasuresPage = lazyComponent(async () => (await import("../sealed/Erasures")).ErasuresPage);

export const parties = {
  pages: {
    parties: () => createElement(PartiesPage),
    "parties/connect": ({ query }) => createElement(AcceptPage, { key: query.get("held"), given: heldText(query) }),
    "parties/erasures": () => createElement(ErasuresPage),
  },
  details: { party: PartyDetail, partner: PartyDetail },
  forms,
  correction: (entry) => (entry.payload.kind === "parties.partner-merged.1" ? null : undefined),
  commands: ({ sample }) => (sample ? [] : [{ key: "connect", labelKey: "connections.connect", href: connectUrl() }]),
  nav: { name: "parties", path: ["parties"], icon: IconUsers },
} satisfies Feature;
