// Reads what a passport shows from the facts of verified evidence.

import { hash, toHex, utf8 } from "../bytes";
import { isArray, type Json } from "../canonical";
import { verifyEvidence } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { ownerOf, typeOf } from "../page/evidence-index";
import { cartonNumber, formerNumbers } from "../page/lot-number";
import { stocktakingOf } from "../page/stocktaking";
import {
  asList,
  asLocalText,
  asMoment,
  asPlace,
  asText,
  type LocalText,
  type Moment,
  toJson,
  valueAt,
} from "../page/values";
import { atPlace } from "../page/zones";
import type { PageData } from "./data";
import { checkNotice } from "./notices";

export const textAt = (value: Json | undefined, ...path: readonly string[]) => asText(valueAt(value, ...path));
export const listAt = (value: Json | undefined, ...path: readonly string[]) => asList(valueAt(value, ...path));

/** The owner's number of a product or lot. */
export function ownNumber(goods: Json): string | null {
  const local = textAt(goods, "subject")?.split(":").at(-1);
  return local === undefined ? null : decoded(local);
}

export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** An item's number is its product's and its serial number. */
export function serialOf(item: Json): string | null {
  const number = ownNumber(item);
  const prefix = `${decoded(textAt(item, "product")?.split(":").at(-1) ?? "")}.`;
  return number?.startsWith(prefix) ? number.slice(prefix.length) : (number?.split(".").at(-1) ?? null);
}

const idOf = (reference: Json) => textAt(reference, "party") ?? textAt(reference, "partner");

/** Adds the recalls that the notices lack. One without an id cannot be told from theirs, and counts only if they have none. */
function withRecalls(notices: readonly Json[], recalls: readonly Json[]): readonly Json[] {
  const shown = notices.filter((one) => textAt(one, "kind") === "recall").map((one) => textAt(one, "record"));
  const isNew = (id: string | null) => (id === null ? shown.length === 0 : !shown.includes(id));
  return [...notices, ...recalls.filter((one) => isNew(textAt(one, "record")))];
}

type Limits = { readonly not_proved: readonly string[] };

/** The subject of evidence that has passed every check: a product, lot or item, or in a file also anything else. */
export class VerifiedGoods {
  readonly evidence: Evidence;
  readonly report: Limits;
  private readonly facts: Json;
  private readonly knownRecalls: readonly Json[];
  private readonly bySubject: ReadonlyMap<string | null, Json>;
  readonly about: string;
  readonly item: Json;
  readonly lot: Json;
  readonly product: Json;
  readonly shipment: Json;
  readonly notices: readonly Json[];

  /** `knownRecalls` are those that the reader's own ledger has, in the form of notices. */
  constructor(evidence: Evidence, report: Limits, facts: Json, knownRecalls: readonly Json[] = []) {
    this.evidence = evidence;
    this.report = report;
    this.facts = facts;
    this.knownRecalls = knownRecalls;
    this.bySubject = new Map(listAt(facts, "goods").map((one) => [textAt(one, "subject"), one]));
    // A label's code stands for the goods that claimed it first.
    this.about = asText(listAt(facts, "claims")[0] ?? null) ?? evidence.about;
    const about = (type: string) => (typeOf(this.about) === type ? this.find(this.about) : null);
    this.item = about("item");
    this.lot = about("lot") ?? this.find(textAt(this.item, "lot"));
    this.product = about("product") ?? this.find(textAt(this.lot ?? this.item, "product"));
    this.shipment = this.shipments.find((one) => textAt(one, "subject") === this.about) ?? null;
    this.notices = withRecalls(listAt(facts, "notices"), knownRecalls);
  }

  /** The goods of a passport. Null if a check fails, or if the facts are of a form in which a recall could be missed. */
  static verify(text: string): VerifiedGoods | null {
    const { report, evidence } = verifyEvidence(utf8(text), {});
    if (report.verdict !== "consistent" || !evidence?.disclosure) return null;
    const goods = new VerifiedGoods(evidence, report, evidence.disclosure.facts);
    return goods.isReadable && goods.isGoods ? goods : null;
  }

  /** The same goods with the recalls of those of a page's notices that are valid for them. */
  withNotices({ notices }: PageData): VerifiedGoods {
    if (!Array.isArray(notices)) return this;
    const lists = this.published("notice-keys");
    const grounds = {
      network: this.evidence.head.network,
      goods: this.all.flatMap((one) => textAt(one, "subject") ?? []),
      keys: lists.length > 0 ? lists.flatMap((list) => asList(list)) : null,
    };
    const valid = notices.map((notice) => checkNotice(notice, grounds)).filter((recall) => recall !== null);
    return new VerifiedGoods(this.evidence, this.report, this.facts, [...this.knownRecalls, ...valid]);
  }

  get isReadable(): boolean {
    return isArray(valueAt(this.facts, "notices"));
  }

  get isGoods(): boolean {
    return this.lot !== null || this.product !== null;
  }

  /** Several companies claim the code on the label. */
  get isClaimedTwice(): boolean {
    return Number(valueAt(this.facts, "claimants")) > 1;
  }

  get shipments(): readonly Json[] {
    return listAt(this.facts, "shipments");
  }

  /** Any product, lot or item that the evidence shows. */
  find(subject: string | null): Json {
    return (subject !== null && this.bySubject.get(subject)) || null;
  }

  get serial(): string | null {
    return this.item === null ? null : serialOf(this.item);
  }

  /** The item, lot and product, as far as they are shown. */
  get all(): readonly Json[] {
    return [this.item, this.lot, this.product].filter((one) => one !== null);
  }

  get owner(): string | null {
    return ownerOf(this.about);
  }

  get name(): LocalText | null {
    return asLocalText(valueAt(this.lot ?? this.product, "name"));
  }

  /** When and where the lot was made, as far as its owner has stated that. */
  get making(): { readonly at: Moment | null; readonly locode: string | null } {
    const { day, place } = stocktakingOf(listAt(this.lot, "publications"));
    const locode = textAt(this.lot, "locode");
    const at = day ? null : asMoment(valueAt(this.lot, "at"));
    return { at: at && atPlace(at, asPlace(toJson({ locode }))), locode: place ? null : locode };
  }

  get isVoid(): boolean {
    return this.all.some((one) => valueAt(one, "void") === true);
  }

  /** The recalls of the goods, and those that this unit had on an old ledger. */
  recalls(serial: string | null): readonly Json[] {
    const former = this.published("former-recall").filter((recall) => listAt(recall, "serials").includes(serial));
    return [...this.notices.filter((notice) => textAt(notice, "kind") === "recall"), ...former];
  }

  firmName(party: string | null): LocalText | null {
    const firm = listAt(this.facts, "firms").find((one) => party !== null && idOf(valueAt(one, "id")) === party);
    return asLocalText(valueAt(firm, "name"));
  }

  /** The name of `{party}` or `{partner}`. */
  companyName(reference: Json): LocalText | null {
    return this.firmName(idOf(reference));
  }

  /** The publications of a topic with any key, those of inputs included. */
  publications(topic: string): readonly Json[] {
    const all = this.all.flatMap((one) => listAt(one, "publications"));
    return all.filter((one) => textAt(one, "topic")?.split("/")[0] === topic);
  }

  /** The values that the owner has published about these very goods. */
  published(topic: string): readonly Json[] {
    const own = this.publications(topic).filter((one) => valueAt(one, "material") === null);
    return own.map((one) => valueAt(one, "value"));
  }

  /** The same by key. A lot's value takes the place of its product's. */
  publishedByKey(topic: string): ReadonlyMap<string, Json> {
    const own = this.publications(topic).filter((one) => valueAt(one, "material") === null);
    return new Map(own.reverse().map((one) => [textAt(one, "topic")?.split("/")[1] ?? "", valueAt(one, "value")]));
  }

  /** The owner's texts and contacts. */
  get content(): Json {
    return this.published("passport")[0] ?? null;
  }

  /** The picture as a URL, if it is the one that the owner has signed. */
  pictureUrl(base64: string | undefined): string | null {
    try {
      const bytes = Uint8Array.from(atob(base64 ?? ""), (one) => one.charCodeAt(0));
      const type = bytes[0] === 0xff ? "jpeg" : bytes[0] === 0x89 ? "png" : "webp";
      return toHex(hash(bytes)) === textAt(this.content, "picture") ? `data:image/${type};base64,${base64}` : null;
    } catch {
      return null;
    }
  }
}

/** A lot's number as labels show it: the published one, or else the stored one without its article number. */
export function lotNumber(lot: Json): string | null {
  const published = cartonNumber(listAt(lot, "publications"));
  if (published !== null) return published;
  const article = decoded(textAt(lot, "product")?.split(":").at(-1) ?? "");
  const number = ownNumber(lot);
  const suffix = ` (${article})`;
  return number?.endsWith(suffix) ? number.slice(0, -suffix.length) : number;
}

/** The numbers that older labels of a lot show, as far as its owner has signed them. */
export function formerLotNumbers(lot: Json): string[] {
  return [...new Set(formerNumbers(listAt(lot, "publications")))].filter((number) => number !== lotNumber(lot));
}
