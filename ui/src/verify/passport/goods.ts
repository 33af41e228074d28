// Verifies the public evidence of goods and reads from it what a passport shows.

import { hash, toHex, utf8 } from "../bytes";
import { isArray, type Json } from "../canonical";
import { type Report, verifyEvidence } from "../evidence";
import type { Evidence } from "../evidence-parser";
import { ownerOf, typeOf } from "../page/evidence-index";
import { cartonNumber, formerNumbers } from "../page/lot-number";
import { stocktakingOf } from "../page/stocktaking";
import { asList, asLocalText, asText, type LocalText, valueAt } from "../page/values";
import type { PageData } from "./data";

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

/** A product, lot or item whose evidence has passed every check. */
export class VerifiedGoods {
  readonly evidence: Evidence;
  readonly report: Report;
  private readonly facts: Json;
  readonly item: Json;
  readonly lot: Json;
  readonly product: Json;

  private constructor(evidence: Evidence, report: Report, facts: Json) {
    [this.evidence, this.report, this.facts] = [evidence, report, facts];
    const find = (subject: string | null) =>
      listAt(facts, "goods").find((one) => textAt(one, "subject") === subject) ?? null;
    const about = (type: string) => (typeOf(evidence.about) === type ? find(evidence.about) : null);
    this.item = about("item");
    this.lot = about("lot") ?? find(textAt(this.item, "lot"));
    this.product = about("product") ?? find(textAt(this.lot, "product"));
  }

  /** Null if a check fails, or if the facts are of a form in which a recall could be missed. */
  static verify(text: string): VerifiedGoods | null {
    const { report, evidence } = verifyEvidence(utf8(text), {});
    const facts = evidence?.disclosure?.facts;
    if (report.verdict !== "consistent" || !evidence || !facts || !isArray(valueAt(facts, "notices"))) return null;
    const goods = new VerifiedGoods(evidence, report, facts);
    return goods.lot === null && goods.product === null ? null : goods;
  }

  /** The item, lot and product, as far as they are shown. */
  get all(): readonly Json[] {
    return [this.item, this.lot, this.product].filter((one) => one !== null);
  }

  get owner(): string | null {
    return ownerOf(this.evidence.about);
  }

  get name(): LocalText | null {
    return asLocalText(valueAt(this.lot ?? this.product, "name"));
  }

  /** When and where the lot was made, as far as its owner has stated that. */
  get making(): { readonly at: Json; readonly locode: string | null } {
    const { day, place } = stocktakingOf(listAt(this.lot, "publications"));
    return { at: day ? null : valueAt(this.lot, "at"), locode: place ? null : textAt(this.lot, "locode") };
  }

  get isVoid(): boolean {
    return this.all.some((one) => valueAt(one, "void") === true);
  }

  get notices(): readonly Json[] {
    return listAt(this.facts, "notices");
  }

  /** The recalls of the goods, and those that this unit had on an old ledger. */
  recalls(serial: string | null): readonly Json[] {
    const former = this.published("former-recall").filter((recall) => listAt(recall, "serials").includes(serial));
    return [...this.notices.filter((notice) => textAt(notice, "kind") === "recall"), ...former];
  }

  firmName(party: string | null): LocalText | null {
    const firm = listAt(this.facts, "firms").find((one) => party !== null && textAt(one, "id", "party") === party);
    return asLocalText(valueAt(firm, "name"));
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

/** The numbers that older labels of a lot show. */
export function formerLotNumbers(lot: Json, data: PageData): string[] {
  const stated = Array.isArray(data.former_numbers) ? data.former_numbers.map(String) : [];
  const all = new Set([...formerNumbers(listAt(lot, "publications")), ...stated]);
  return [...all].filter((number) => number !== lotNumber(lot));
}
