// The threshold and role that a user enters for a credit proof, and how a proved answer appears in a record.

import { useTranslation } from "react-i18next";
import type { CreditProofClaim, JsonValue } from "../../../api/generated";
import { parseWholeNumber } from "../../../shared/form/numbers";
import type { Body } from "../../../shared/records/payload";

export const MAX_SCORE = 1_000;

export interface ThresholdInput {
  points: string;
  role: CreditProofClaim["role"];
}

export const NO_THRESHOLD: ThresholdInput = { points: "", role: "overall" };

export const isThreshold = (value: unknown): value is ThresholdInput => typeof value === "object" && value !== null;

/** The points entered; null unless they can be a score. */
export function pointsOf({ points }: ThresholdInput): number | null {
  const parsed = parseWholeNumber(points);
  return parsed !== null && parsed >= 0 && parsed <= MAX_SCORE ? parsed : null;
}

export function AnswerText({ value, body }: { value: JsonValue; body: Body }) {
  const { t } = useTranslation();
  return t(body.proved ? "credit-proof.answer" : value ? "common.yes" : "common.no");
}

/** Stands for the proof's bytes. What they say is shown only after a check. */
export function SealedProof() {
  const { t } = useTranslation();
  return t("credit-proof.sealed");
}
