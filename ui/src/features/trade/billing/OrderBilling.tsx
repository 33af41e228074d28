// The money side of an order's page: deposits, invoices and the bank account to pay into.

import type { OrderView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Facts, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { openForm } from "../../../shared/form/open";
import { idOf, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { PurchaseBilling, usePurchaseBook } from "../payables/Purchase";
import { AccountFacts, BankWarning } from "./BankNotice";
import { DEPOSIT_KIND } from "./kinds";
import { MoneyButton } from "./Money";
import { RejectedNotice } from "./RejectedNotice";
import { InvoiceTable, PaymentTable } from "./Tables";

function useOrderBilling(view: OrderView) {
  const page = useCall({ call: "billing", subject: view.subject }).data;
  const sells = idOf(view.seller) === useSession().party;
  return { page, sells, isLive: !view.closed && view.stage !== "declined" && view.stage !== "cancelled" };
}

/** Whether we sell and the agreed deposit has not come in full. */
export function useAwaitsDeposit(view: OrderView): boolean {
  const { page, sells } = useOrderBilling(view);
  const isMissing = !!page?.order && page.order.deposit_open > 0;
  return sells && isMissing && view.stage === "agreed";
}

/** Whether the order has nothing left to invoice. A shipment's contents may be unrecorded. */
export function useIsBilledOut(view: OrderView): boolean {
  const { page, isLive } = useOrderBilling(view);
  if (page?.order?.uninvoiced !== 0) return false;
  if (isLive) return page.order.invoiced > 0 || !!page.order.forgone;
  return view.invoices.length > 0 || !view.shipments.length || !!page.returns;
}

/** The first unpaid invoice of a fully invoiced sale to a customer without a key, whose payments only we record. */
export function useUnpaidInvoice(view: OrderView) {
  const { page, sells } = useOrderBilling(view);
  if (!useIsBilledOut(view) || !sells || "party" in view.buyer) return undefined;
  return page?.invoices.find(({ balance, lender }) => !lender && (balance?.open ?? 0) > 0);
}

/** What a customer without a key has sent back. */
export const useReturns = (view: OrderView) => useOrderBilling(view).page?.returns;

export function OrderRejectedNotice({ view }: { view: OrderView }) {
  return <RejectedNotice count={useOrderBilling(view).page?.rejected} />;
}

/** Warns of a changed account. A missing one is a gap of the order's documents. */
export function OrderBankNotice({ view }: { view: OrderView }) {
  const { page, sells, isLive } = useOrderBilling(view);
  return (isLive || view.closed) && <BankWarning notice={page?.bank} isSeller={sells} />;
}

export function OrderBilling({ view }: { view: OrderView }) {
  const { t, f } = useLocale();
  const { page, sells, isLive } = useOrderBilling(view);
  const mayCharge = useIsBilledOut(view) && view.stage !== "declined" && !view.void;
  const purchase = usePurchaseBook(view);
  if (!page || purchase.isLoading) return null;
  const { bank, order, invoices } = page;
  if (purchase.book) return <PurchaseBilling view={view} book={purchase.book} bank={bank} />;
  if (purchase.error) return <ErrorBanner error={purchase.error} />;
  if (!order && !invoices.length) return null;
  const money = (amount?: number | null) => !!order && !!amount && f.money({ amount, currency: order.currency });
  const unused = order ? order.deposit_received - order.deposit_used : 0;
  const actions = sells && order && (
    <WhenUnlocked>
      <ButtonRow>
        {isLive && (order.invoiced + (order.forgone ?? 0) + unused < order.total || order.deposit_open > 0) && (
          <SecondaryButton onClick={() => openForm(DEPOSIT_KIND, view.subject)} data-testid="record-deposit">
            {t(`actions.${DEPOSIT_KIND}`)}
          </SecondaryButton>
        )}
        {unused > 0 && <MoneyButton form="move" about={view.subject} label={t("account.move-deposit")} />}
        {unused > 0 && <MoneyButton form="refund" about={view.subject} />}
        {mayCharge && (
          <SecondaryButton onClick={() => openForm("marketplace.invoiced", view.subject)}>
            {t("billing.charge-fee")}
          </SecondaryButton>
        )}
      </ButtonRow>
    </WhenUnlocked>
  );
  return (
    <Section title={t("billing.title")} id="order-invoices" actions={actions}>
      <div className="sr-bill-stack">
        {order?.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        <Facts
          items={[
            [t("billing.deposit-agreed"), money(order?.deposit_agreed)],
            [t("billing.deposit-received"), money(order && order.deposit_received + order.deposit_late)],
            [t("billing.deposit-open"), money(order?.deposit_open)],
            [t("billing.repriced-total"), order?.ordered !== undefined && money(order.total)],
            [t("billing.invoiced"), money(order?.invoiced)],
            [t("billing.forgone"), money(order?.forgone)],
            [t("billing.uninvoiced"), money(order?.uninvoiced)],
          ]}
        />
        {order && order.deposits.length > 0 && (
          <PaymentTable
            label={t("billing.deposits")}
            payments={order.deposits}
            side={sells ? "seller" : undefined}
            currency={order.currency}
          />
        )}
        {invoices.length > 0 && <InvoiceTable invoices={invoices} />}
        {bank && !sells && <AccountFacts account={bank.account} />}
      </div>
    </Section>
  );
}
