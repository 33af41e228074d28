// Shows an invoice financing in money: the shares that a form enters or confirms, and the balance from the core.

import type { FinanceBalance, FinanceView } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Facts } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import type { FormContext, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { viewOf } from "../../../shared/records/payload";
import { Assessment } from "../lending/Assessment";
import { useBalanceLine } from "../lending/balanceLine";
import { invoiceAmountOf, OFFER_SHARES } from "./amounts";

const WHOLE = 10_000;

/** The shares of the accepted offer, or else those typed so far. */
function sharesOf(from: FormContext, values: FormValues): { advance?: number; fee?: number } {
  const view = viewOf(from.detail, "finance");
  const accepted = view?.stage === "asked" ? undefined : view?.offers[0];
  return accepted ?? assembleBody(OFFER_SHARES, values).body;
}

function BalanceFacts({ balance }: { balance: FinanceBalance }) {
  const { t, f } = useLocale();
  const balanceLine = useBalanceLine();
  const money = (amount: number | null) =>
    amount === null ? t("lending.unknown-amount") : f.money({ amount, currency: balance.currency });
  return (
    <Facts
      items={[
        [t("credit.received-by-lender"), money(balance.received)],
        [t("credit.repaid-by-seller"), balance.repaid !== 0 && money(balance.repaid)],
        [t("credit.advance"), money(balance.advance)],
        [t("fields.fee"), money(balance.fee)],
        balanceLine(balance),
      ]}
    />
  );
}

export const isPaidOut = (view: FinanceView) => ["sent", "drawn", "repaid"].includes(view.stage);

/** What seller and lender owe each other once the advance is paid out. */
export function Balance({ finance }: { finance: string }) {
  const { t } = useLocale();
  const query = useCall({ call: "finance-balance", subject: finance });
  if (!query.isSuccess) return <QueryStatus query={query} />;
  return (
    <div className="sr-card" style={{ marginTop: 16 }} role="status" data-testid="finance-balance">
      {query.data ? (
        <BalanceFacts balance={query.data} />
      ) : (
        <Facts items={[[t("credit.balance"), t("lending.unknown-amount")]]} />
      )}
    </div>
  );
}

export function RepaymentBalance({ from }: { from: FormContext }) {
  return from.detail && <Balance finance={from.detail.row.subject} />;
}

/** The invoice amount may be disclosed after the form opens, so it is queried here. */
export function FinanceAmounts({ from, values }: { from: FormContext; values: FormValues }) {
  const { t, f } = useLocale();
  const amount = invoiceAmountOf(useSubject(from.detail?.row.subject).data ?? from.detail);
  const { advance, fee } = sharesOf(from, values);
  const isPossible = (advance ?? 0) + (fee ?? 0) <= WHOLE;
  const worth = (share?: number) =>
    amount && share !== undefined && isPossible && f.money(applyBasisPoints(amount, share));
  return (
    <div className="sr-card" style={{ marginTop: 16 }} role="status" data-testid="finance-amount">
      {amount ? (
        <Facts
          items={[
            [t("credit.invoiced"), f.money(amount)],
            [t("credit.advance"), worth(advance)],
            [t("fields.fee"), worth(fee)],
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
