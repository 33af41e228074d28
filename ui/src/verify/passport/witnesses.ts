// Checks the statements that other firms have signed about the goods (protocol, section 37).

import { fromHex, utf8 } from "../bytes";
import { isArray, type Json, parseCanonical } from "../canonical";
import { isSignedBy } from "../keys";
import { ownerOf } from "../page/evidence-index";
import { asList, asLocalText, type LocalText, valueAt } from "../page/values";
import { Refusal } from "../refusal";
import { listAt, textAt, type VerifiedGoods } from "./goods";

const CONTEXT = "sealroad witness statement 1\n";
const MAX_BYTES = 1200;
const MAX_DEPTH = 4;
/** In the order of a journey. */
export const ACTS = ["made", "inspected", "carried", "released", "received"];

/** A valid statement. Its `name` is only the brand's word. */
export type Witness = { readonly name: LocalText | null; readonly signature: string; readonly statement: Json };

const isOptionalText = (value: Json) => value === null || typeof value === "string";

function isWellFormed(statement: Json): boolean {
  const isStop = (stop: Json) =>
    typeof valueAt(stop, "day") === "string" && ["locode", "what"].every((name) => isOptionalText(valueAt(stop, name)));
  const shipment = valueAt(statement, "shipment");
  return (
    ACTS.includes(textAt(statement, "act") ?? "") &&
    isArray(valueAt(statement, "stops")) &&
    listAt(statement, "stops").every(isStop) &&
    isOptionalText(valueAt(statement, "website")) &&
    (shipment === null || (typeof shipment === "string" && fromHex(shipment, 32) !== null))
  );
}

/** Null unless it is well formed, signed by its key, and about this lot or a shipment of the lot's owner. */
export function checkStatement(text: string, signature: string, lot: string): Json {
  try {
    const statement = utf8(text).length <= MAX_BYTES ? parseCanonical(utf8(text), MAX_DEPTH) : null;
    const named = valueAt(statement, "lot");
    const isAboutIt = named === null ? valueAt(statement, "shipment") !== null : named === lot;
    const bytes = fromHex(signature, 64);
    if (!isWellFormed(statement) || !isAboutIt || textAt(statement, "brand") !== ownerOf(lot) || !bytes) return null;
    return isSignedBy(textAt(statement, "key") ?? "", bytes, utf8(CONTEXT + text)) ? statement : null;
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

type Testimony = { readonly witnesses: readonly Witness[]; readonly refused: number };

/** Signatures are checked once, however often the page is drawn. */
const checked = new WeakMap<VerifiedGoods, Testimony>();

function check(goods: VerifiedGoods): Testimony {
  const lot = textAt(goods.lot, "subject") ?? "";
  const all = goods.published("witnesses").flatMap((list) => asList(list));
  const witnesses = all.flatMap((one) => {
    const signature = textAt(one, "signature") ?? "";
    const statement = checkStatement(textAt(one, "statement") ?? "", signature, lot);
    return statement === null ? [] : { name: asLocalText(valueAt(one, "name")), signature, statement };
  });
  return { witnesses, refused: all.length - witnesses.length };
}

/** The valid statements that the owner has published, and the number of the others. */
export function testimonyOf(goods: VerifiedGoods): Testimony {
  const testimony = checked.get(goods) ?? check(goods);
  checked.set(goods, testimony);
  return testimony;
}

/** The address of a statement's website, if that is one whose answer cannot be feigned on the way. */
export function websiteOf(statement: Json): URL | null {
  const website = textAt(statement, "website") ?? "";
  const isPlain = /^(https:\/\/[a-z\d.-]+|http:\/\/(localhost|127\.0\.0\.1))(:\d{1,5})?(\/[\w.~%-]+)*$/.test(website);
  try {
    return isPlain ? new URL(website) : null;
  } catch {
    return null;
  }
}

/** Whether the `did:web` document of a website lists a statement's key. Throws if it cannot be read. */
export async function listsKey(website: URL, statement: Json): Promise<boolean> {
  const path = website.pathname.replace(/\/$/, "");
  // A redirection would let another host answer in its name.
  const reply = await fetch(`${website.origin}${path}/did.json`, { credentials: "omit", redirect: "error" });
  if (!reply.ok) throw new Error(`status ${reply.status}`);
  const { id, assertionMethod } = await reply.json();
  const did = `did:web:${website.host.replace(":", "%3A")}${path.replaceAll("/", ":")}`;
  const method = `${did}#${textAt(statement, "key")?.replace("did:key:", "")}`;
  return id === did && Array.isArray(assertionMethod) && assertionMethod.includes(method);
}
