// The money side of a purchase's page: our deposit, the supplier's invoices and what is left to pay.

import type { BankNotice, OrderView, PayableBook, SupplierAdvance } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Facts, Hint, Link, Section } from "../../../components/Blocks";
import { idOf, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { AccountFacts } from "../billing/BankNotice";
import { MoneyButton } from "../billing/Money";
import { SupplierInvoiceButton } from "./InvoiceForm";
import { PurchaseMatch } from "./InvoiceMatch";
import { OwnLines } from "./Lines";
import { PayableTable } from "./Payables";

/** `book` is absent unless we are the buyer and read prices. */
export function usePurchaseBook(view: OrderView) {
  const { subject } = view;
  const buys = useSession().party === idOf(view.buyer);
  const { data: book, error, isLoading } = useCall({ call: "payable-book", subject }, { enabled: buys });
  const page = useCall({ call: "billing", subject }).data;
  // A buyer's own books count the payments that the seller has yet to confirm.
  const settlement = isLoading || error ? undefined : (book ?? page)?.settlement;
  return { book, error, isLoading, balance: page?.order, settlement };
}

function Deposit({ advance }: { advance: SupplierAdvance }) {
  const { t, f } = useLocale();
  const amount = f.money({ amount: advance.unrecorded, currency: advance.currency });
  return (
    <>
      {advance.unrecorded > 0 && (
        <Hint>{f.text([t("payables.unrecorded", { amount }), t("payables.unrecorded-advice")])}</Hint>
      )}
      <OwnLines item={advance} label={t("billing.deposits")} />
    </>
  );
}

export function PurchaseBilling({ view, book, bank }: { view: OrderView; book: PayableBook; bank: BankNotice | null }) {
  const { t, f } = useLocale();
  const { invoices, advances } = book;
  const { balance, settlement } = usePurchaseBook(view);
  const uninvoiced = settlement?.uninvoiced ?? 0;
  const match = useCall({ call: "invoice-match", order: view.subject }, { enabled: invoices.length > 0 }).data;
  const [deposit] = advances;
  const currency = balance?.currency ?? deposit?.currency ?? "";
  const money = (amount?: number) => !!amount && !!currency && f.money({ amount, currency });
  const target = { side: "supplier", about: view.subject } as const;
  const unpaid = invoices.filter(({ open }) => open > 0);
  const isBilledBelow =
    view.complete && invoices.length > 0 && unpaid.length === 0 && uninvoiced > 0 && !settlement?.is_paid;
  const holdsDeposit = advances.some(({ free }) => free > 0);
  const takesDeposit = !!deposit && deposit.most > 0 && (uninvoiced > 0 || unpaid.length > 0);
  const takesInvoices = "partner" in view.seller && !view.void;
  if (!balance && !takesInvoices && invoices.length === 0 && !deposit) return null;
  return (
    <Section title={t("billing.title")} id="order-invoices">
      <div className="sr-bill-stack">
        <ButtonRow>
          {takesDeposit && (
            <MoneyButton {...target} form="receipt" label={t("actions.billing.deposit")} id="record-deposit" />
          )}
          {takesInvoices && <SupplierInvoiceButton holder={view.subject} currency={currency} />}
          {unpaid[0] && (
            <MoneyButton {...target} form="receipt" item={unpaid.length > 1 ? view.subject : unpaid[0].id} />
          )}
          {holdsDeposit && <MoneyButton {...target} form="move" label={t("account.move-deposit")} />}
          {holdsDeposit && <MoneyButton {...target} form="refund" />}
        </ButtonRow>
        <Facts
          items={[
            [t("billing.deposit-agreed"), money(balance?.deposit_agreed)],
            [t("payables.deposit-paid"), money(deposit?.paid)],
            [t("billing.deposit-open"), money(deposit?.open)],
            [t("billing.deposits-held"), invoices.length > 0 && money(deposit?.free)],
            [t("billing.invoiced"), invoices.length > 0 && money(match?.invoiced)],
            [t("billing.uninvoiced"), money(uninvoiced)],
          ]}
        />
        {isBilledBelow && <Hint>{t("payables.billed-below", { amount: money(uninvoiced) })}</Hint>}
        {invoices.length > 0 && <PurchaseMatch order={view.subject} />}
        {advances.map((advance) => (
          <Deposit key={advance.currency} advance={advance} />
        ))}
        <PayableTable invoices={invoices} />
        {bank && <AccountFacts account={bank.account} />}
        <Link href={subjectUrl(book.supplier)}>{t("account.supplier.title")}</Link>
      </div>
    </Section>
  );
}
