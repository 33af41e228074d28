// Proves that a serial number belongs to a lot: by a range, a list or an item's own evidence (protocol, section 35).

import { fromHex, hash, toHex, utf8 } from "../bytes";
import type { Json } from "../canonical";
import { historyRoot, isInHistory } from "../history";
import { valueAt } from "../page/values";
import type { FetchFile, LeafProof, PageData } from "./data";
import { listAt, ownNumber, textAt, VerifiedGoods } from "./goods";

const bytesOf = (hex: string) => fromHex(hex, 32) ?? new Uint8Array();

export function isInRange(series: Json, serial: string): boolean {
  const [prefix, first, digits] = ["prefix", "first", "digits"].map((name) => valueAt(series, "range", name));
  const count = valueAt(series, "count");
  if (typeof first !== "number" || typeof digits !== "number" || typeof count !== "number") return false;
  if (typeof prefix !== "string" || !/^\d{1,15}$/.test(serial.slice(prefix.length))) return false;
  const number = Number(serial.slice(prefix.length));
  return (
    number >= first && number < first + count && serial === prefix + String(number).padStart(Math.min(digits, 15), "0")
  );
}

function isInList(series: Json, id: string, proof: LeafProof): boolean {
  const root = textAt(series, "root");
  const count = valueAt(series, "count");
  if (root === null || typeof count !== "number") return false;
  return isInHistory(bytesOf(id), proof.index, count, proof.path.map(bytesOf), bytesOf(root));
}

/** The audit path of RFC 6962, 2.1.1. */
function auditPath(leaves: readonly Uint8Array[], at: number): Uint8Array[] {
  if (leaves.length < 2) return [];
  const split = 2 ** Math.ceil(Math.log2(leaves.length) - 1);
  const left = leaves.slice(0, split);
  const right = leaves.slice(split);
  return at < split
    ? [...auditPath(left, at), historyRoot(right)]
    : [...auditPath(right, at - split), historyRoot(left)];
}

/** Builds the proof of an id from the site's files. Each holds the ids of a subtree and the path of its first. */
async function fetchProof(root: string, id: string, fetchFile: FetchFile): Promise<LeafProof | null> {
  // A missing file is no JSON, and so counts as a failure rather than as absence.
  const read = async (name: string | number) => JSON.parse((await fetchFile(`lists/${root}/${name}.json`)) ?? "");
  const firsts: string[] = await read("index");
  const part = firsts.filter((first) => first <= id).length - 1;
  if (part < 0) return null;
  const { ids, index, path }: LeafProof & { ids: string[] } = await read(part);
  const at = ids.indexOf(id);
  if (at < 0) return null;
  const above = path.slice(Math.ceil(Math.log2(ids.length)));
  return { id, index: index + at, path: [...auditPath(ids.map(bytesOf), at).map(toHex), ...above] };
}

const isItem = ({ item, product }: VerifiedGoods, serial: string) => {
  const number = ownNumber(item);
  return product === null ? number?.endsWith(`.${serial}`) === true : number === `${ownNumber(product)}.${serial}`;
};

/** The goods that the serial number is proved to be, with an item's own evidence; null if it is not proved. */
export async function findUnit(goods: VerifiedGoods, serial: string, data: PageData, fetchFile: FetchFile) {
  if (goods.item !== null) return isItem(goods, serial) ? goods : null;
  const lot = textAt(goods.lot, "subject");
  const id = toHex(hash(utf8(`${lot}\n${serial}`)));
  const all = [...goods.published("former-series"), ...listAt(goods.lot, "series")].map((one) =>
    valueAt(one, "series"),
  );
  if (all.some((series) => isInRange(series, serial) || data.proofs?.some((proof) => isInList(series, id, proof))))
    return goods;
  const fetched = async (series: Json) => {
    const root = textAt(series, "root");
    const proof = root && data.has_list_files ? await fetchProof(root, id, fetchFile) : null;
    return proof !== null && isInList(series, id, proof);
  };
  if ((await Promise.all(all.map(fetched))).includes(true)) return goods;
  const file = data.has_item_files ? await fetchFile(`items/${id}.json`) : null;
  const item = file === null ? null : VerifiedGoods.verify(file);
  if (item === null || !isItem(item, serial) || textAt(item.lot, "subject") !== lot) return null;
  // Older evidence than the lot's could lack a recall.
  const isCurrent =
    item.evidence.head.network === goods.evidence.head.network &&
    item.recalls(serial).length >= goods.recalls(serial).length;
  return isCurrent ? item : null;
}
