// Checks the signed recalls that stand beside a passport's evidence (protocol, section 37). They can only add a warning.

import { utf8 } from "../bytes";
import { type Json, MAX_DEPTH, parseCanonical } from "../canonical";
import { ownerOf } from "../page/evidence-index";
import { checkSignature, readRecord } from "../record";
import { Refusal } from "../refusal";

const RECALL_KIND = "supply-chain.recalled.1";
const SHOWN_MEMBERS = ["contact", "hazard", "instruction", "reason", "remedies"];

/** What is known from the evidence. */
export type Grounds = {
  readonly network: string;
  readonly goods: readonly string[];
  /** The publication `notice-keys`; null if there is none. */
  readonly keys: readonly Json[] | null;
};

/** The recall in the form of those in the facts; null unless the notice is valid for these goods. */
export function checkNotice(notice: string, { network, goods, keys }: Grounds): Json {
  try {
    const record = readRecord(parseCanonical(utf8(notice), MAX_DEPTH), "notice");
    checkSignature(record, "notice");
    const names = goods.filter((one) => ownerOf(one) === record.party && record.subjects.includes(one));
    const maySign = (keys ?? [record.party]).includes(record.signer);
    if (record.kind !== RECALL_KIND || record.network !== network || names.length === 0 || !maySign) return null;
    return new Map<string, Json>([
      ...[...record.body].filter(([member]) => SHOWN_MEMBERS.includes(member)),
      ["kind", "recall"],
      ["names", names],
      ["record", record.id],
      ["since", record.claimed],
      ["unconfirmed", true],
    ]);
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}
