// Declares the feature for products, lots, serialised items and EPCIS events.

import { IconBox } from "@tabler/icons-react";
import { createElement } from "react";
import type { TimelineEntry } from "../../../api/generated";
import { type Feature, lazyComponent } from "../../../shared/navigation/feature";
import type { RouteTarget } from "../../../shared/navigation/route";
import { cartonMembers, withCartonNumbers } from "./cartonNumbers";
import { ExpiryDate } from "./ExpiryDate";
import { forms } from "./forms";

const GoodsPage = lazyComponent(async () => (await import("./Page")).GoodsPage);
const GoodsDetail = lazyComponent(async () => (await import("./Detail")).GoodsDetail);
const EpcPage = lazyComponent(async () => (await import("../events/Events")).EpcPage);
const EventDetail = lazyComponent(async () => (await import("../events/EventDetail")).EventDetail);

function correction({ id, payload, ...entry }: TimelineEntry, subject: string): RouteTarget | null | undefined {
  if (payload.kind === "supply-chain.adjusted.1") {
    const { lot, reason, counted } = payload.body;
    const query = { about: lot, said: JSON.stringify(payload.body), confided: JSON.stringify(entry.private ?? {}) };
    return reason === "count" && !counted ? null : { parts: ["form", "supply-chain.adjusted"], query };
  }
  const isAmendment = payload.kind === "supply-chain.corrected.1" && payload.body.reason !== "did-not-occur";
  if (payload.kind === "supply-chain.lot-made.1" || (isAmendment && subject.startsWith("lot:")))
    return { parts: ["form", "supply-chain.corrected"], query: { corrects: "", amends: id } };
  return undefined;
}

export const supplyChain = {
  pages: {
    epc: ({ id }) => createElement(EpcPage, { id, key: id }),
    goods: ({ id }) => createElement(GoodsPage, { tab: id }),
  },
  details: { product: GoodsDetail, lot: GoodsDetail, item: GoodsDetail, disclosed: GoodsDetail, event: EventDetail },
  forms,
  correction,
  nav: { name: "goods", path: ["goods", "lots"], icon: IconBox },
  parts: { ExpiryDate, cartonMembers, withCartonNumbers },
} satisfies Feature;
