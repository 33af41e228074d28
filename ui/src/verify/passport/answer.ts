// Answers a label as genuine, copied, recalled, destroyed or unknown.

import type { FetchFile, PageData, ServerReport } from "./data";
import { decoded, formerLotNumbers, listAt, lotNumber, VerifiedGoods } from "./goods";
import { findUnit } from "./serials";

/** `intact` is for a file that is not about goods. */
type LabelVerdict = "genuine" | "intact" | "copied" | "recalled" | "destroyed" | "unknown";

export type Answer = {
  readonly verdict: LabelVerdict;
  /** The key of the explanation, after `why.`. */
  readonly why: string;
  /** Null if nothing is proved. */
  readonly goods: VerifiedGoods | null;
  readonly serial: string | null;
  /** Explanations that apply besides a recall. */
  readonly also: readonly string[];
};

/** The lot and serial number in the address of a label. */
export function readAddress(address: URL): { lot: string | null; serial: string | null } {
  const [, lot, inPath] = /\/01\/\d{14}\/10\/([^/]+)(?:\/21\/([^/]+))?/.exec(address.pathname) ?? [];
  const serial = inPath ?? /[?&]s=([^&]+)/.exec(address.search)?.[1];
  return { lot: lot === undefined ? null : decoded(lot), serial: serial === undefined ? null : decoded(serial) };
}

export async function answerLabel(data: PageData, address: URL, fetchFile: FetchFile): Promise<Answer> {
  const label = readAddress(address);
  const serial = data.serial ?? label.serial;
  const unknown = (why: string, goods: VerifiedGoods | null = null): Answer => ({
    verdict: "unknown",
    why,
    goods,
    serial,
    also: [],
  });
  // A host also shows this page in place of a parcel's, whose absence suggests no forgery.
  if (!data.evidence) return unknown(/\/t\/[0-9a-f]{32}(\.html)?$/.test(address.pathname) ? "no-parcel" : "no-record");
  const shown = VerifiedGoods.verify(data.evidence)?.withNotices(data);
  if (!shown) return unknown("altered");
  // A host may answer with another lot's page, for example if it ignores case.
  const numbers = [lotNumber(shown.lot), ...formerLotNumbers(shown.lot), ...[data.former_numbers].flat()];
  if (label.lot !== null && !numbers.includes(label.lot)) return unknown("no-record");
  const goods = serial === null ? shown : await findUnit(shown, serial, data, fetchFile).catch(() => undefined);
  if (goods === undefined) return unknown("unreachable", shown);
  if (goods === null) return unknown("no-serial", shown);
  return answerGoods(goods === shown ? goods : goods.withNotices(data), serial, data.server);
}

/** The answer for goods to which the serial number, if any, is proved to belong. */
export function answerGoods(goods: VerifiedGoods, serial: string | null, server?: ServerReport | null): Answer {
  const unknown = (why: string): Answer => ({ verdict: "unknown", why, goods, serial, also: [] });
  // Voiding goods hides no recall from whoever holds their label.
  if (goods.isVoid && goods.recalls(serial).length === 0) return unknown("void");
  const warnings = goods.published("serial-warnings");
  const isListed = (list: string) => serial !== null && warnings.some((one) => listAt(one, list).includes(serial));
  const findings = [
    ["recalled", "recalled", goods.recalls(serial).length > 0],
    ["destroyed", "destroyed", isListed("destroyed")],
    ["copied", "copied", isListed("copied")],
    ["copied", "copied-server", !isListed("copied") && server?.is_copied === true],
    ["copied", "claimed-twice", goods.isClaimedTwice],
  ] as const;
  const [first, ...others] = findings.filter(([, , applies]) => applies);
  if (first) return { verdict: first[0], why: first[1], goods, serial, also: others.map(([, why]) => why) };
  if (server?.code_result === "wrong") return unknown("wrong-code");
  // `never_made` is not consulted: this serial number is proved, so it was made after that warning.
  const scope = serial !== null || goods.item !== null ? "unit" : goods.lot !== null ? "lot" : "product";
  return { verdict: "genuine", why: scope, goods, serial, also: [] };
}
