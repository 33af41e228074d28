// Form definitions for credit records. Amounts, reports and heights are derived, never typed.

import { type ComponentType, lazy } from "react";
import type { FinanceRequested, JsonValue, Payload } from "../../../api/generated";
import { assembleBody, dateInputInDays, generateNumber, nowInput } from "../../../shared/form/assemble";
import { AT, NUMBER, UNTIL } from "../../../shared/form/commonFields";
import { NOTE_FIELD } from "../../../shared/form/notes";
import { decimalToTrimmedInput } from "../../../shared/form/numbers";
import {
  asStandalone,
  type CustomField,
  type CustomFieldProps,
  customField,
  type Field,
  type Form,
  type FormContext,
  type FormValues,
} from "../../../shared/form/spec";
import { lazyComponent } from "../../../shared/navigation/feature";
import { buildPayload, viewOf } from "../../../shared/records/payload";
import { AnswerText, isThreshold, pointsOf, SealedProof } from "../credit-proof/proofTerms";
import { OFFER_SHARES } from "./amounts";

/** The share that can be called on a guarantee for a clause, beyond the part already met. */
export interface CallableShare {
  clause: number;
  met: number;
  share: number;
}

/** Loads a field component lazily, so that unopened forms do not pull it in. */
const lazyField = (name: "Answer" | "Offers" | "Claims" | "Sides"): ComponentType<CustomFieldProps> =>
  lazy(async () => ({ default: (await import("./Choices"))[name] }));

const stringField = (Draw: ComponentType<CustomFieldProps>): CustomField => ({
  Input: Draw,
  parse: (value) => (typeof value === "string" ? { value } : {}),
  fill: (value) => value,
});
const OFFER_FIELD = stringField(lazyField("Offers"));
const INVOICE_FIELD = stringField(lazy(async () => ({ default: (await import("./InvoiceChoice")).InvoiceChoice })));
const SIDE_FIELD = stringField(lazyField("Sides"));
const ANSWER_FIELD: CustomField = {
  Input: lazyField("Answer"),
  parse: (value) => {
    if (isThreshold(value) && pointsOf(value) === null) return { problem: "proof.threshold" };
    return value === undefined ? {} : { value: value === "yes" };
  },
  fill: (value) => (value ? "yes" : "no"),
  Display: AnswerText,
};
/** The core makes the proof, so this field is only ever displayed. */
const PROOF_FIELD: Field = {
  ...customField("proof", { Input: () => null, parse: () => ({}), fill: () => undefined, Display: SealedProof }),
  optional: true,
  when: () => false,
};
const CLAIM_FIELD: CustomField = {
  Input: lazyField("Claims"),
  parse: (value) => (value ? { value: (value as CallableShare).clause } : {}),
  fill: (value: JsonValue) => ({ clause: value }),
};

/** How long the consent lasts that is given with an answer or a request for financing. */
export const CONSENT_DAYS = 90;

/** An option to give grants in the same step. It is no member of the record. */
const grantOption = (path: string, name: "ConsentOption" | "GoodsOption"): Field => ({
  ...customField(path, {
    Input: lazy(async () => ({ default: (await import("./Consent"))[name] })),
    parse: () => ({}),
    fill: () => undefined,
  }),
  optional: true,
});
const SHARE_SCORE = grantOption("share_score", "ConsentOption");

const consentEnd = () => String(assembleBody([UNTIL], { until: dateInputInDays(CONSENT_DAYS) }).body.until);

/** The grants of our credit file to these firms, if that option was chosen. */
function consentsTo(readers: string[], from: FormContext, values: FormValues): Payload[] {
  if (values.share_score !== true) return [];
  const until = consentEnd();
  return readers.map((reader) => buildPayload("grants.given", { subject: `credit:${from.me}:self`, reader, until }));
}

const subjectOf = (from: FormContext): string | undefined => from.detail?.row.subject;
const contractOf = (from: FormContext) => viewOf(from.detail, "contract");

/** The party whose page the form was opened from. */
function originParty(from: FormContext): string | undefined {
  const view = from.detail?.view;
  return (view && "party" in view && typeof view.party === "string" && view.party) || undefined;
}

const inquiryForm: Form = {
  kind: "credit.inquired",
  home: ["credit", "inquiries"],
  fields: [
    { path: "about", type: "party" },
    { path: "purpose", type: "select", options: ["trade", "finance", "guarantee"] },
    UNTIL,
    NUMBER,
  ],
  start: (from) => ({
    number: generateNumber("INQ", from.letter),
    about: originParty(from),
    purpose: "trade",
    until: dateInputInDays(7),
  }),
};

const answerInquiryForm: Form = {
  kind: "credit.answered",
  home: ["credit", "inquiries"],
  fields: [customField("consent", ANSWER_FIELD), SHARE_SCORE],
  private: [PROOF_FIELD],
  deriveValues: (_from, before, next) => {
    // Withholding the report and a consent contradict each other, so the later choice wins.
    const withholds = (values: FormValues) => values.consent === "no" || isThreshold(values.consent);
    if (!withholds(next) || next.share_score !== true) return next;
    return withholds(before) ? { ...next, consent: "yes" } : { ...next, share_score: false };
  },
  reviewCall: (body, { consent }) =>
    isThreshold(consent)
      ? {
          call: "credit-prove-review",
          inquiry: String(body.inquiry),
          at_least: pointsOf(consent) ?? 0,
          role: consent.role,
        }
      : undefined,
  companions: (from, values) => consentsTo([viewOf(from.detail, "inquiry")?.by ?? ""], from, values),
  // The report is as of the inquiry's block, which the requester knows, so a more favourable one cannot be chosen.
  fixed: (from, values) => ({
    inquiry: subjectOf(from),
    as_of: values.consent === "yes" ? (from.detail?.timeline[0]?.height ?? undefined) : undefined,
  }),
};

const readReportForm: Form = {
  kind: "credit.read",
  home: ["credit", "inquiries"],
  fields: [],
  fixed: (from) => ({ inquiry: subjectOf(from) }),
};

const offerGuaranteeForm: Form = {
  kind: "credit.guarantee-offered",
  home: ["credit", "guarantees"],
  fields: [customField("debtor", SIDE_FIELD), { path: "cap", type: "share" }, UNTIL, NUMBER],
  // A guarantor does not read the order's prices.
  private: [{ path: "amount", type: "money", optional: true, folds: "never" }],
  start: (from) => ({
    number: generateNumber("GUA", from.letter),
    debtor: contractOf(from)?.seller,
    until: dateInputInDays(180),
  }),
  fixed: (from, values) => {
    const contract = contractOf(from);
    const creditor = values.debtor === contract?.seller ? contract?.buyer : contract?.seller;
    return { contract: contract?.subject, creditor };
  },
};

const guaranteeReference = (from: FormContext) => ({ guarantee: subjectOf(from) });

const acceptGuaranteeForm: Form = {
  kind: "credit.guarantee-accepted",
  home: ["credit", "guarantees"],
  fields: [],
  fixed: (from) => ({
    ...guaranteeReference(from),
    contract: viewOf(from.detail, "guarantee")?.contract,
  }),
};

const callGuaranteeForm: Form = {
  kind: "credit.guarantee-called",
  home: ["credit", "guarantees"],
  fields: [customField("clause", CLAIM_FIELD)],
  fixed: (from, values) => {
    const chosen = values.clause as Partial<CallableShare> | undefined;
    return { ...guaranteeReference(from), met: chosen?.met, share: chosen?.share };
  },
};

export const GUARANTEE_PAYMENT_KIND = "credit.guarantee-payment";

const guaranteePaymentForm: Form = {
  kind: GUARANTEE_PAYMENT_KIND,
  home: ["credit", "guarantees"],
  Page: lazyComponent(async () => (await import("./GuaranteePaymentForm")).GuaranteePaymentForm),
  fields: [],
};

const releaseGuaranteeForm: Form = {
  kind: "credit.guarantee-released",
  home: ["credit", "guarantees"],
  fields: [],
  fixed: guaranteeReference,
};

const requestFinanceForm: Form = {
  kind: "credit.finance-asked",
  home: ["credit", "finance"],
  fields: [
    customField("invoice", INVOICE_FIELD),
    NUMBER,
    { path: "lenders", type: "parties", preferredRole: "lender" },
    grantOption("share_goods", "GoodsOption"),
    SHARE_SCORE,
  ],
  reviewCall: (body, values) => {
    if (values.share_goods === false) return undefined;
    const score_until = values.share_score === true ? consentEnd() : undefined;
    return { call: "finance-request-review", request: body as unknown as FinanceRequested, score_until };
  },
  companions: (from, values) => consentsTo((values.lenders as string[] | undefined) ?? [], from, values),
  start: (from) => ({
    number: generateNumber("FIN", from.letter),
    invoice: from.detail?.view.type === "invoice" ? subjectOf(from) : undefined,
  }),
};

const financeReference = (from: FormContext) => ({ finance: subjectOf(from) });
const offersOf = (from: FormContext) => viewOf(from.detail, "finance")?.offers ?? [];
const FinanceAmounts = lazy(async () => ({ default: (await import("./FinanceAmounts")).FinanceAmounts }));
const RepaymentBalance = lazy(async () => ({ default: (await import("./FinanceAmounts")).RepaymentBalance }));

const offerFinanceForm: Form = {
  kind: "credit.finance-offered",
  home: ["credit", "finance"],
  fields: [...OFFER_SHARES, UNTIL],
  start: (from) => {
    const own = offersOf(from).find((offer) => offer.lender === from.me);
    const shares = own && { advance: decimalToTrimmedInput(own.advance, 2), fee: decimalToTrimmedInput(own.fee, 2) };
    return { ...shares, until: dateInputInDays(7) };
  },
  fixed: financeReference,
  Extra: lazy(async () => ({ default: (await import("./FinanceAmounts")).OfferFacts })),
};

const declineFinanceForm: Form = {
  kind: "credit.finance-declined",
  home: ["credit", "finance"],
  fields: [],
  private: [NOTE_FIELD],
  fixed: financeReference,
};

const acceptFinanceForm: Form = {
  kind: "credit.finance-accepted",
  home: ["credit", "finance"],
  fields: [customField("offer", OFFER_FIELD)],
  start: (from) => {
    const open = offersOf(from).filter((offer) => !offer.over);
    return { offer: open.length === 1 ? open[0]?.record : undefined };
  },
  fixed: (from, values) => {
    const view = viewOf(from.detail, "finance");
    const offer = view?.offers.find((one) => one.record === values.offer);
    return { ...financeReference(from), invoice: view?.invoice, lender: offer?.lender };
  },
};

/** Builds the form that records a payout or a repayment of the loan. */
const paymentForm = (kind: string, Extra: Form["Extra"]): Form => ({
  kind,
  home: ["credit", "finance"],
  fields: [AT],
  start: () => ({ at: nowInput() }),
  fixed: financeReference,
  Extra,
});

const endFinanceForm: Form = {
  kind: "credit.finance-ended",
  home: ["credit", "finance"],
  fields: [],
  fixed: financeReference,
};

export const forms: Form[] = [
  asStandalone(inquiryForm),
  answerInquiryForm,
  readReportForm,
  offerGuaranteeForm,
  acceptGuaranteeForm,
  callGuaranteeForm,
  guaranteePaymentForm,
  releaseGuaranteeForm,
  asStandalone(requestFinanceForm),
  offerFinanceForm,
  declineFinanceForm,
  acceptFinanceForm,
  paymentForm("credit.finance-drawn", FinanceAmounts),
  paymentForm("credit.finance-repaid", RepaymentBalance),
  endFinanceForm,
];
