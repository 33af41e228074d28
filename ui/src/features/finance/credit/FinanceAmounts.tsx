// Shows in money what the forms of an invoice financing enter or confirm as shares.

import { useSubject } from "../../../api/hooks";
import { Facts } from "../../../components/Blocks";
import { assembleBody } from "../../../shared/form/assemble";
import type { FormContext, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { viewOf } from "../../../shared/records/payload";
import { Assessment } from "../lending/Assessment";
import { invoiceAmountOf, OFFER_SHARES } from "./amounts";

const WHOLE = 10_000;

/** The shares of the accepted offer, or else those typed so far. */
function sharesOf(from: FormContext, values: FormValues): { advance?: number; fee?: number } {
  const view = viewOf(from.detail, "finance");
  const accepted = view?.stage === "asked" ? undefined : view?.offers[0];
  return accepted ?? assembleBody(OFFER_SHARES, values).body;
}

/** The invoice amount may be disclosed after the form opens, so it is queried here. */
export function FinanceAmounts({ from, values }: { from: FormContext; values: FormValues }) {
  const { t, f } = useLocale();
  const amount = invoiceAmountOf(useSubject(from.detail?.row.subject).data ?? from.detail);
  const { advance, fee } = sharesOf(from, values);
  const rest = WHOLE - (advance ?? 0) - (fee ?? 0);
  const worth = (share?: number) =>
    amount && share !== undefined && rest >= 0 && f.money(applyBasisPoints(amount, share));
  return (
    <div className="sr-card" style={{ marginTop: 16 }} role="status" data-testid="finance-amount">
      {amount ? (
        <Facts
          items={[
            [t("credit.invoiced"), f.money(amount)],
            [t("credit.advance"), worth(advance)],
            [t("fields.fee"), worth(fee)],
            [t("credit.rest"), advance !== undefined && fee !== undefined && worth(rest)],
          ]}
        />
      ) : (
        <p className="sr-warn sr-tight">{t("consequences.loan-unknown")}</p>
      )}
    </div>
  );
}

/** What a lender needs while it makes an offer: the amounts, and the scores and limits of both firms. */
export function OfferFacts(props: { from: FormContext; values: FormValues }) {
  const subject = props.from.detail?.row.subject;
  return (
    <div className="sr-stack">
      <FinanceAmounts {...props} />
      {subject && <Assessment subject={subject} />}
    </div>
  );
}
