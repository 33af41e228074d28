// Indexes an evidence file for look-ups: states, records with their corrections, and the names of goods and companies.

import type { Json } from "../canonical";
import type { Evidence, IndexedState } from "../evidence-parser";
import type { LedgerRecord } from "../record";
import { partySubject } from "../schema";
import { cartonNumber } from "./lot-number";
import { asLocalText, asText, type LocalText, valueAt } from "./values";

/** A subject's display label. Lots and items take their product's name. */
export type SubjectLabel = { readonly type: string; readonly number: string | null; readonly name: LocalText | null };

/** `lot` of `lot:did:key:…:L-7`. */
export const typeOf = (subject: string): string => subject.slice(0, subject.indexOf(":"));
/** The kind without its version: `logistics.arrived`. */
export const kindOf = (record: LedgerRecord): string => record.kind.replace(/\.\d+$/, "");

/** Whether a correction takes its record back altogether. */
export const isVoiding = (correction: LedgerRecord): boolean =>
  kindOf(correction).endsWith(".voided") || valueAt(correction.body, "reason") === "did-not-occur";

const OWNED_SUBJECT = /^[^:]+:(did:key:[^:]+):(.*)$/;
/** The party that created a subject; null for a public code. */
export const ownerOf = (subject: string): string | null => OWNED_SUBJECT.exec(subject)?.[1] ?? null;

/** The number the owner gave a subject; null if it is a key, a hash or `self`. */
export function numberOf(subject: string): string | null {
  const local = OWNED_SUBJECT.exec(subject)?.[2] ?? subject.slice(subject.indexOf(":") + 1);
  if (/^self$|^sealed-[0-9a-f]{32}$|[0-9a-f]{64}|z6Mk\w{40}/.test(local)) return null;
  try {
    return decodeURIComponent(local);
  } catch {
    return local;
  }
}

function appendToList<T>(lists: Map<string, T[]>, key: string, value: T): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}

export class EvidenceIndex {
  private readonly stateBySubject: ReadonlyMap<string, IndexedState | null>;
  private readonly byId = new Map<string, LedgerRecord>();
  private readonly bySubject = new Map<string, LedgerRecord[]>();
  private readonly corrections = new Map<string, LedgerRecord[]>();
  /** Maps a partner that confirmed with its own key to that party, which replaces it in the file. */
  private readonly partyByPartner = new Map<string, string>();
  /** The newest name that the file opens of each unlisted party or partner. */
  private readonly openedNames = new Map<string, LocalText>();

  constructor(evidence: Evidence) {
    const profiles = new Map(
      evidence.openings.filter((one) => one.name === "profile").map((one) => [one.record, one.value]),
    );
    this.stateBySubject = new Map(evidence.subjects.map((one) => [one.subject, one.present]));
    for (const { record } of evidence.records) {
      this.byId.set(record.id, record);
      for (const subject of record.subjects) appendToList(this.bySubject, subject, record);
      const kind = kindOf(record);
      if (kind.endsWith(".corrected") || kind.endsWith(".voided"))
        appendToList(this.corrections, asText(valueAt(record.body, "record")) ?? "", record);
      const partner = asText(valueAt(record.body, "partner"));
      if (kind.endsWith(".confirmed") && partner !== null) this.partyByPartner.set(partner, record.party);
      const name = asLocalText(valueAt(profiles.get(record.id), "value", "name"));
      if (kind.startsWith("parties.") && name !== null) this.openedNames.set(record.subjects[0] ?? "", name);
    }
  }

  state(subject: string | undefined, ...path: readonly string[]): Json {
    return valueAt(this.stateBySubject.get(subject ?? "")?.state, ...path);
  }

  /** The subjects of these types that a subject links to, directly or through the reservations that hold its goods. */
  links(subject: string, ...types: readonly string[]): readonly string[] {
    const direct = (one: string) => this.stateBySubject.get(one)?.links ?? [];
    const found = new Set(direct(subject));
    for (const one of found) if (typeOf(one) === "reservation") for (const link of direct(one)) found.add(link);
    return [...found].filter((link) => types.includes(typeOf(link)));
  }

  record(id: Json): LedgerRecord | undefined {
    return this.byId.get(asText(id) ?? "");
  }

  records(subject: string): readonly LedgerRecord[] {
    return this.bySubject.get(subject) ?? [];
  }

  /** The record that created a lot or item. */
  creatingRecord(subject: string): LedgerRecord | undefined {
    return this.record(this.state(subject, "founded"));
  }

  /** Corrections of a record, oldest first. One record can make several lots, and each is corrected on its own. */
  correctionsOf(record: LedgerRecord, subject: string): readonly LedgerRecord[] {
    return (this.corrections.get(record.id) ?? []).filter((one) => (valueAt(one.body, "about") ?? subject) === subject);
  }

  isVoid(record: LedgerRecord, subject: string): boolean {
    return this.correctionsOf(record, subject).some(isVoiding);
  }

  /** A member of a record's body, with the latest correction applied. */
  correctedMember(record: LedgerRecord, subject: string, name: string): Json {
    const last = this.correctionsOf(record, subject).findLast((one) => one.body.has(name));
    return valueAt((last ?? record).body, name);
  }

  /** The corrected time of a record, and whether it is only that of a count of goods whose making nobody knows. */
  correctedTime(record: LedgerRecord, subject: string): { readonly time: Json; readonly isCounted: boolean } {
    const last = this.correctionsOf(record, subject).findLast(({ body }) => body.has("at") || body.has("counted"));
    const counted = valueAt((last ?? record).body, "counted");
    const isCounted = valueAt(counted, "time") !== null;
    return { time: isCounted ? counted : valueAt((last ?? record).body, "at"), isCounted };
  }

  private name(subject: string | undefined): LocalText | null {
    return asLocalText(this.state(subject, "name")) ?? this.openedNames.get(subject ?? "") ?? null;
  }

  /** A party's name; null if the file does not contain it. */
  partyName(key: string | null | undefined): LocalText | null {
    return key ? this.name(partySubject(key)) : null;
  }

  /** The name of `{party}` or `{partner}`. */
  companyName(reference: Json): LocalText | null {
    const partner = asText(valueAt(reference, "partner"));
    if (partner === null) return this.partyName(asText(valueAt(reference, "party")));
    return this.name(partner) ?? this.partyName(this.partyByPartner.get(partner));
  }

  label(subject: string): SubjectLabel {
    const type = typeOf(subject);
    const named = type === "lot" || type === "item" ? this.links(subject, "product")[0] : subject;
    const serial = type === "item" ? asText(valueAt(this.creatingRecord(subject)?.body, "serial")) : null;
    const published = type === "lot" ? this.records(subject).filter((one) => kindOf(one).endsWith(".published")) : [];
    return {
      type,
      number: serial ?? cartonNumber(published.map((one) => one.body)) ?? numberOf(subject),
      name: this.name(named),
    };
  }

  /**
   * The subject and everything it is made of or contains, nearest first. Goods that merely travelled with it are
   * excluded. A counted surplus has only the recalls of the lot with which it was found.
   */
  withSources(subject: string, forRecalls = false): readonly string[] {
    const found = new Set([subject]);
    for (const one of found) {
      const types = typeOf(one) === "shipment" ? ["lot", "item"] : ["lot", "product"];
      for (const link of this.links(one, ...types))
        if (forRecalls || link !== this.state(one, "found_with")) found.add(link);
    }
    return [...found];
  }
}
