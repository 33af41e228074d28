// Reads the concerns out of the warnings of a review or of a batch's preview.

import type { Concern, ConcernKind, Concerns, Review, SigningEffect } from "../../api/generated";

const FOUND_PREFIX = "consequence.concern-";
const UNKNOWN = "consequence.concerns-unknown";

export const isConcernWarning = ({ code }: SigningEffect) => code.startsWith(FOUND_PREFIX) || code === UNKNOWN;

function toConcern({ code, values, names }: SigningEffect): Concern {
  return {
    kind: code.slice(FOUND_PREFIX.length) as ConcernKind,
    subject: values.subject ?? "",
    number: values.number ?? "",
    what: names.what ?? {},
    by: names.party ?? null,
    since: values.since ?? null,
    hazard: values.hazard ? "serious" : null,
  };
}

export function concernsAmong(effects: SigningEffect[] = []): Concerns {
  const unknown = effects.find(({ code }) => code === UNKNOWN)?.values.kinds?.split(",") ?? [];
  return {
    found: effects.filter(({ code }) => code.startsWith(FOUND_PREFIX)).map(toConcern),
    unknown: unknown as ConcernKind[],
    clear: [],
  };
}

export const reviewConcerns = (review: Review) =>
  concernsAmong(review.records.flatMap((record) => record.consequences));

const TYPES_WITH_GOODS = ["listing", "order", "shipment", "filing", "invoice", "finance"];

export const isAboutGoods = ({ records }: Review) =>
  records.some(
    ({ subjects, consequences }) =>
      consequences.some(isConcernWarning) || subjects.some(({ type }) => TYPES_WITH_GOODS.includes(type)),
  );

export const isRecall = ({ kind }: Concern) => kind === "recall" || kind === "material-recall";

/** Whether `RecallBanners` shows it, with its instruction and proof. A supplier's notice states no hazard here. */
export const isLedgerRecall = (concern: Concern) => isRecall(concern) && concern.hazard !== null;

/** Whether `ConformityWarning` shows it, as of the day of arrival. */
export const isUnmetRequirement = ({ kind }: Concern) =>
  kind === "missing-certificate" || kind === "expired-certificate";
