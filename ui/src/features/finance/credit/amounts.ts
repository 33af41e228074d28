// Converts shares to money for parties that know the underlying amount.

import type { ContractView, Detail, Money } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import type { Field } from "../../../shared/form/spec";
import { useFormats } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { kindOf, viewOf } from "../../../shared/records/payload";

/** The shares of the invoice that a lender offers. */
export const OFFER_SHARES: Field[] = [
  { path: "advance", type: "share" },
  { path: "fee", type: "share" },
];

/** The amount of the invoice to be financed, if it was disclosed to us. */
export function invoiceAmountOf(detail: Detail | null): Money | undefined {
  const request = detail?.timeline.find((entry) => kindOf(entry.payload) === "credit.finance-asked");
  return request?.private?.amount as Money | undefined;
}

/** Formats a share of the invoice, with its amount if known. */
export function useInvoiceShareFormatter(detail: Detail | null): (share: number) => string {
  const f = useFormats();
  const amount = invoiceAmountOf(detail);
  return (share) => (amount ? `${f.share(share)} (${f.money(applyBasisPoints(amount, share))})` : f.share(share));
}

/** Loads the contract that a guarantee covers; null until available. */
export function useContract(subject: string | undefined): ContractView | null {
  const detail = useSubject(subject);
  return viewOf(detail.data, "contract");
}
