// Builds the chronological journey of goods from the evidence, with corrections applied.

import type { Json } from "../canonical";
import { listAt, textAt, type VerifiedGoods } from "../passport/goods";
import type { LedgerRecord } from "../record";
import { EvidenceIndex, kindOf, type SubjectLabel, typeOf } from "./evidence-index";
import { asStated, stocktakingOf } from "./stocktaking";
import { asMoment, asPlace, asText, type LocalText, type Moment, type Place, toJson, valueAt } from "./values";
import { atPlace } from "./zones";

export type JourneyEvent = {
  /** The key of its label, after `event.`. */
  readonly what: string;
  /** Null if the event concerns the file's own subject. */
  readonly goods: SubjectLabel | null;
  readonly by: LocalText | null;
  /** The party that entered the event on behalf of `by`, until `by` confirms it. */
  readonly enteredBy: LocalText | null;
  readonly place: Place | null;
  readonly at: Moment;
  /** The record has no event time, so `at` is its signing time. */
  readonly timeIsOfSigning: boolean;
  readonly note: string | null;
  readonly corrected: boolean;
  /** The lot or item that came into being. */
  readonly creates?: string;
  readonly shipment?: string;
};

/**
 * How a record kind maps to an event: its label, the member that refines the label, and the member that names the
 * actor.
 */
type EventSpec = { readonly what: string; readonly variant?: string; readonly actor?: string };

const CREATION_EVENTS: ReadonlyMap<string, EventSpec> = new Map([
  ["supply-chain.lot-made", { what: "made", actor: "maker" }],
  ["supply-chain.processed", { what: "made" }],
  ["supply-chain.serial-made", { what: "numbered" }],
]);
const LATER_EVENTS: ReadonlyMap<string, EventSpec> = new Map([
  ["supply-chain.inspected", { what: "inspected", variant: "outcome", actor: "inspector" }],
  ["supply-chain.recalled", { what: "recalled" }],
  ["supply-chain.recall-ended", { what: "recall-ended" }],
  ["logistics.packed", { what: "packed" }],
  ["logistics.departed", { what: "departed" }],
  ["logistics.arrived", { what: "arrived" }],
  ["logistics.delivered", { what: "delivered" }],
  ["logistics.handover-accepted", { what: "taken-over" }],
  ["logistics.custody-stated", { what: "taken-over", actor: "to" }],
  ["logistics.exception-raised", { what: "exception", variant: "code" }],
  ["logistics.exception-resolved", { what: "resolved" }],
  ["customs.decided", { what: "customs", variant: "decision" }],
]);

/** Converts a record to an event of a subject; null if it is not an event or was corrected as not having occurred. */
function eventOf(index: EvidenceIndex, record: LedgerRecord, subject: string): JourneyEvent | null {
  const spec = (record === index.creatingRecord(subject) ? CREATION_EVENTS : LATER_EVENTS).get(kindOf(record));
  const corrections = index.correctionsOf(record, subject);
  if (spec === undefined || index.isVoid(record, subject)) return null;
  const { time, isCounted } = index.correctedTime(record, subject);
  const at = asMoment(time);
  const actor = spec.actor === undefined ? null : index.correctedMember(record, subject, spec.actor);
  const isAuthor = actor === null || valueAt(actor, "party") === record.party;
  const author = index.partyName(record.party);
  // A handover takes place where it was offered.
  const place =
    index.correctedMember(record, subject, "place") ??
    valueAt(index.record(valueAt(record.body, "offer"))?.body, "place");
  const event: JourneyEvent = {
    what: eventLabelKey(spec, record, index.state(subject, "packages")),
    goods: index.label(subject),
    by: isAuthor ? author : index.companyName(actor),
    enteredBy: isAuthor || isConfirmed(index, record, subject) ? null : author,
    place: asPlace(place),
    at: atPlace(at ?? { time: record.claimed, offset: 0 }, asPlace(place)),
    timeIsOfSigning: at === null,
    note: asText(valueAt(record.body, "note") ?? valueAt(record.body, "remark")),
    corrected: corrections.length > 0,
    creates: record === index.creatingRecord(subject) ? subject : undefined,
    shipment: asText(valueAt(record.body, "shipment")) ?? undefined,
  };
  if (kindOf(record) !== "supply-chain.lot-made") return event;
  const published = index.records(subject).filter((one) => kindOf(one).endsWith(".published"));
  const { day, place: isPlaceUnstated } = stocktakingOf(published.map((one) => one.body));
  return asStated(event, { day: day || isCounted, place: isPlaceUnstated });
}

function eventLabelKey({ what, variant }: EventSpec, { body }: LedgerRecord, packed: Json): string {
  const counted = valueAt(body, "packages");
  const isShort = typeof counted === "number" && typeof packed === "number" && counted < packed;
  if (what === "delivered" && isShort) return "delivered-short";
  return variant === undefined ? what : `${what}.${asText(valueAt(body, variant))}`;
}

function isConfirmed(index: EvidenceIndex, record: LedgerRecord, subject: string): boolean {
  const records = index.records(subject);
  // A confirmation does not cover a maker that was named after it.
  const renamed = index.correctionsOf(record, subject).findLast((correction) => correction.body.has("maker"));
  return records
    .slice(renamed ? records.indexOf(renamed) : 0)
    .some((one) => kindOf(one).endsWith(".confirmed") && valueAt(one.body, "record") === record.id);
}

/** Filters out packing records of other goods, which a source's or shipment's records also include. */
function concernsSubject(record: LedgerRecord, about: string): boolean {
  if (kindOf(record) !== "logistics.packed") return true;
  return typeOf(about) === "shipment" ? valueAt(record.body, "shipment") === about : record.subjects.includes(about);
}

/** The events of a shipment, or those of goods together with their inputs and their shipment. */
function recordedJourney(index: EvidenceIndex, about: string): JourneyEvent[] {
  const subjects =
    typeOf(about) === "shipment" ? [about] : [...index.withSources(about), ...index.links(about, "shipment")];
  const seen = new Set<string>();
  const events: JourneyEvent[] = [];
  for (const subject of subjects) {
    for (const record of index.records(subject)) {
      const event = seen.has(record.id) || !concernsSubject(record, about) ? null : eventOf(index, record, subject);
      if (event === null) continue;
      if (record !== index.creatingRecord(subject)) seen.add(record.id);
      events.push(subject === about || typeOf(subject) === "shipment" ? { ...event, goods: null } : event);
    }
  }
  return events;
}

/** The making of a lot and the events of its shipments, as evidence for an audience states them. */
function attestedJourney(goods: VerifiedGoods): JourneyEvent[] {
  const plain = { goods: null, enteredBy: null, timeIsOfSigning: false, note: null, corrected: false };
  const shipments = goods.isGoods ? goods.shipments : [goods.shipment];
  const moves = shipments.flatMap((shipment) =>
    listAt(shipment, "events").flatMap((event) => {
      const at = asMoment(valueAt(event, "at"));
      const place = asPlace(valueAt(event, "place"));
      const kind = LATER_EVENTS.get(textAt(event, "kind") ?? "")?.what;
      const what = [kind, textAt(event, "exception")].filter(Boolean).join(".");
      const by = goods.firmName(textAt(event, "author"));
      return at
        ? { ...plain, what, by, place, at: atPlace(at, place), shipment: textAt(shipment, "subject") ?? "" }
        : [];
    }),
  );
  const { at, locode } = goods.making;
  if (at === null) return moves;
  const made = { what: "made", by: goods.firmName(goods.owner), place: asPlace(toJson({ locode })), at };
  return [{ ...plain, ...made, creates: goods.about }, ...moves];
}

/** Oldest first. Only goods and shipments have a journey. */
export function journeyOf(goods: VerifiedGoods): readonly JourneyEvent[] {
  const { evidence, about } = goods;
  if (!goods.isGoods && goods.shipment === null) return [];
  const events = evidence.disclosure ? attestedJourney(goods) : recordedJourney(new EvidenceIndex(evidence), about);
  return events.sort((a, b) => Date.parse(a.at.time) - Date.parse(b.at.time));
}
