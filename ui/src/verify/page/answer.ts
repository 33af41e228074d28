// Answers a file of evidence that has passed every check, as a passport answers a label.

import type { Json } from "../canonical";
import { type Answer, answerGoods } from "../passport/answer";
import type { VerifiedGoods } from "../passport/goods";

/** The core's answer to the label, which it gives for a scanned code and for a passport file. */
type CoreLabel = {
  readonly state: "genuine" | "copied" | "recalled" | "destroyed" | "unknown";
  readonly also: readonly string[];
  readonly serial: string | null;
  readonly is_undecided: boolean;
};

/** What the window knows beyond the file. */
export type LedgerKnowledge = {
  readonly label?: CoreLabel;
  /** In the form of notices. */
  readonly recalls: readonly Json[];
  /** The goods were recalled after the file was made. */
  readonly isRecalledSince: boolean;
};

function labelAnswer({ state, also, serial, is_undecided }: CoreLabel, goods: VerifiedGoods | null): Answer {
  const unknown = is_undecided ? "undecided" : serial === null ? "no-record" : "no-serial";
  return { verdict: state, why: state === "unknown" ? unknown : state, goods, serial, also };
}

function answerSubject(goods: VerifiedGoods): Answer {
  const answer = (verdict: Answer["verdict"], why: string) => ({ verdict, why, goods, serial: null, also: [] });
  // Facts of another form may have recalls that this page does not find.
  if (!goods.isReadable) return answer("unknown", "newer");
  if (goods.isGoods) return answerGoods(goods, goods.serial);
  if (goods.report.not_proved.includes("not-recorded")) return answer("unknown", "absent");
  if (goods.recalls(null).length > 0)
    return answer("recalled", goods.shipment ? "recalled-content" : "recalled-related");
  return answer("intact", goods.shipment ? "shipment" : "other");
}

/** Of the file's answer and the core's, the graver wins. */
function answerLabelled(goods: VerifiedGoods, label: CoreLabel): Answer {
  const own = answerGoods(goods, label.serial ?? goods.serial);
  // The core calls withdrawn goods unknown, like a forged label.
  if (label.state === "genuine" || own.why === "void") return own;
  if (own.verdict !== "recalled" || label.state === "unknown") return labelAnswer(label, goods);
  return { ...own, also: [...new Set([...own.also, label.state, ...label.also])].filter((why) => why !== "recalled") };
}

export function answerFile(goods: VerifiedGoods, ledger?: LedgerKnowledge): Answer {
  const label = goods.isReadable && goods.isGoods ? ledger?.label : undefined;
  const answer = label ? answerLabelled(goods, label) : answerSubject(goods);
  return ledger?.isRecalledSince ? { ...answer, also: ["recalled-since", ...answer.also] } : answer;
}

/** Without evidence to show, the core can still warn, but nothing is called genuine. */
export function answerUnshown({ label, recalls }: LedgerKnowledge): Answer {
  if (label && label.state !== "genuine") return labelAnswer(label, null);
  const rest = { goods: null, serial: null, also: [] };
  return recalls.length > 0
    ? { verdict: "recalled", why: "recalled", ...rest }
    : { verdict: "unknown", why: "newer", ...rest };
}
