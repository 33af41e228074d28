// The steps of a loan as its page offers them, which is finer than the steps on the ledger.

import type { LoanSheet, LoanStep, LoanView } from "../../../api/generated";

/** `declined` is a cancellation, `taken-back` a negative repayment, and `countered` a new proposal. */
export type PageStep = LoanStep | "declined" | "countered" | "taken-back";

export function pageSteps(view: LoanView, sheet: LoanSheet): PageStep[] {
  const can = (step: LoanStep) => sheet.steps.includes(step);
  if (can("accepted")) return ["accepted", "declined", "countered"];
  const canTakeBack = can("repayment-reported") ? sheet.reported > 0 : view.until === null && sheet.paid > 0;
  const steps = sheet.steps.filter((step) => step !== "repayment-confirmed" || view.stage !== "repaid");
  return canTakeBack && (can("repayment-reported") || can("repayment-confirmed")) ? [...steps, "taken-back"] : steps;
}

export function ledgerStep(step: PageStep, sheet: LoanSheet): LoanStep {
  if (step === "declined" || step === "countered") return "cancelled";
  if (step !== "taken-back") return step;
  return sheet.steps.includes("repayment-reported") ? "repayment-reported" : "repayment-confirmed";
}

/** The amount that a repayment most likely has: what was reported, else what is overdue, else the next instalment. */
export function proposedAmount(step: PageStep, sheet: LoanSheet): number {
  const open = (sheet.schedule?.lines ?? []).map((line) => line.principal + line.interest - line.paid);
  const due = sheet.overdue || (open.find((amount) => amount > 0) ?? 0);
  if (step === "repayment-reported") return Math.max(due - sheet.reported, 0);
  return step === "repayment-confirmed" ? sheet.reported || due : sheet.reported;
}
