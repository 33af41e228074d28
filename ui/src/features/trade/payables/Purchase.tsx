// The money side of a purchase's page: our deposit, the supplier's invoices and what is left to pay.

import type { BankNotice, OrderView, Payable, PayableBook, SupplierAdvance } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Facts, Hint, Link, Section } from "../../../components/Blocks";
import { AccountFacts } from "../../../shared/billing/BankNotice";
import { PurchaseMatch } from "../../../shared/billing/InvoiceMatch";
import { MoneyButton } from "../../../shared/billing/Money";
import { PayableTable } from "../../../shared/billing/Payables";
import { idOf, useLocale } from "../../../shared/format";
import { subjectUrl } from "../../../shared/route";
import { useSession } from "../../../shared/session";
import { SupplierInvoiceButton } from "./InvoiceForm";
import { OwnLines } from "./Lines";

/** What a purchase's invoices charge for it. What is credited in part is not invoiced again. */
function chargedFor(order: string, invoices: Payable[], currency: string): number | undefined {
  let sum = 0;
  for (const invoice of invoices.filter(({ credited, total }) => credited < total)) {
    const amount = invoice.shares.find((share) => share.order === order)?.amount;
    if (typeof amount !== "number" || invoice.currency !== currency) return undefined;
    sum += amount;
  }
  return sum;
}

/** `book` is absent unless we are the buyer and read prices. */
export function usePurchaseBook(view: OrderView) {
  const { subject } = view;
  const buys = useSession().party === idOf(view.buyer);
  const { data: book, error, isLoading } = useCall({ call: "payable-book", subject }, { enabled: buys });
  const balance = useCall({ call: "billing", subject }).data?.order;
  const invoices = book?.invoices ?? [];
  // The order's balance knows only a member's invoices.
  const charged = "party" in view.seller ? 0 : chargedFor(subject, invoices, balance?.currency ?? "");
  const isKnown = balance && charged !== undefined;
  // A supplier need not charge for a surplus.
  const isCovered = isKnown ? charged >= Math.min(balance.total, balance.uninvoiced) : view.complete;
  return {
    book,
    error,
    isLoading,
    balance,
    uninvoiced: isKnown ? Math.max(balance.uninvoiced - charged, 0) : 0,
    isPaid: isCovered && invoices.some((one) => one.total > one.credited) && invoices.every((one) => one.open <= 0),
  };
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
  const { balance, uninvoiced } = usePurchaseBook(view);
  const match = useCall({ call: "invoice-match", order: view.subject }, { enabled: invoices.length > 0 }).data;
  const [deposit] = advances;
  const currency = balance?.currency ?? deposit?.currency ?? "";
  const money = (amount?: number) => !!amount && !!currency && f.money({ amount, currency });
  const target = { side: "supplier", about: view.subject } as const;
  const unpaid = invoices.filter(({ open }) => open > 0);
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
