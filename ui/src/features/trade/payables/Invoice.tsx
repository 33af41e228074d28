// A supplier's invoice by our books: a page if it was entered or came by file, and a section of a member's invoice.

import { useEffect } from "react";
import type { Payable } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Facts,
  Hint,
  Link,
  PageFrame,
  PageHead,
  SecondaryButton,
  Section,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { replaceRoute, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { MoneyButton } from "../billing/Money";
import { CreditNoteButton } from "./CreditNoteForm";
import { PayableHistory } from "./History";
import { InvoiceMatch } from "./InvoiceMatch";
import { OwnLines } from "./Lines";
import { PayableState, PayButton, PurchaseLinks } from "./Payables";
import { CorrectInvoiceButton } from "./SupplierChoice";

function MoneyActions({ invoice }: { invoice: Payable }) {
  const { t } = useLocale();
  const { subject, number, id, open } = invoice;
  const { mutate, isPending, error } = useRefreshingMutation<"supplier-invoice-mark">();
  const target = { side: "supplier", about: subject, item: id } as const;
  return (
    <WhenUnlocked>
      <ButtonRow>
        {open + invoice.unrecorded > 0 && <PayButton invoice={invoice} />}
        {open < 0 && <MoneyButton {...target} form="move" label={t("payables.use-credit")} />}
        {open < 0 && <MoneyButton {...target} form="refund" />}
        {invoice.source !== "ledger" && <CreditNoteButton invoice={invoice} />}
        {(invoice.is_marked_paid || invoice.marked !== 0) && (
          <SecondaryButton
            loading={isPending}
            onClick={() => mutate({ call: "supplier-invoice-mark", order: subject, number, paid: false })}
          >
            {t("partner-file.mark-unpaid")}
          </SecondaryButton>
        )}
      </ButtonRow>
      <ErrorBanner error={error} />
    </WhenUnlocked>
  );
}

export function PayableMoney({ invoice }: { invoice: Payable }) {
  const { t, f } = useLocale();
  const { currency, open, stated_open: stated, unrecorded } = invoice;
  const money = (amount: number) => f.money({ amount, currency });
  const ifAny = (amount: number) => amount !== 0 && money(amount);
  return (
    <Section title={t("orders.payments")} id="payments">
      <div className="sr-bill-stack">
        <Facts
          items={[
            [t("billing.total"), money(invoice.total)],
            [t("billing.credited"), ifAny(invoice.credited)],
            [t("billing.deposit-set-off"), ifAny(invoice.deposit)],
            [t("payables.paid"), ifAny(invoice.paid - invoice.marked)],
            [t("partner-file.marked-paid"), ifAny(invoice.marked)],
            [
              t(open < 0 ? "supplier-invoice.refund" : "billing.open"),
              <strong key="open">{money(Math.abs(open))}</strong>,
            ],
          ]}
        />
        {stated !== null && stated !== open && <Hint>{t("payables.stated-open", { amount: money(stated) })}</Hint>}
        {unrecorded > 0 && (
          <Hint>
            {f.text([t("payables.unrecorded", { amount: money(unrecorded) }), t("payables.unrecorded-advice")])}
          </Hint>
        )}
        <MoneyActions invoice={invoice} />
        <OwnLines item={invoice} label={t("columns.date")} />
      </div>
    </Section>
  );
}

/** `subject` is the invoice's purchase or supplier, which opens instead once the invoice is renumbered or removed. */
export function SupplierInvoicePage({ subject, number }: { subject: string; number: string }) {
  const { t, f } = useLocale();
  const book = useCall({ call: "payable-book", subject }, { fresh: true });
  // Two computers may have entered one number in different currencies.
  const invoices = book.data?.invoices.filter((invoice) => invoice.number === number) ?? [];
  const isGone = book.isSuccess && !book.isFetching && invoices.length === 0;
  useEffect(() => {
    if (isGone) replaceRoute(["subject", subject]);
  }, [isGone, subject]);
  if (invoices.length === 0) return <QueryStatus query={book} />;
  return invoices.map((invoice) => (
    <PageFrame key={invoice.id} layout="narrow" data-testid="supplier-invoice">
      <PageHead
        title={t("payables.title", { number })}
        subtitle={f.local(invoice.supplier_name)}
        status={<PayableState invoice={invoice} />}
      >
        {invoice.source === "entered" && <CorrectInvoiceButton invoice={invoice} />}
      </PageHead>
      <div className="sr-bill-stack">
        {invoice.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
        {invoice.is_cancelled && <Warning>{t("payables.cancelled")}</Warning>}
        <InvoiceMatch orders={invoice.shares.map(({ order }) => order)} />
        <Facts
          items={[
            [
              t("account.supplier.name"),
              <Link key="supplier" href={subjectUrl(invoice.supplier)}>
                {f.local(invoice.supplier_name)}
              </Link>,
            ],
            [t("payables.purchase"), invoice.shares.length > 0 && <PurchaseLinks key="purchases" invoice={invoice} />],
            [t("supplier-invoice.day"), f.date(invoice.day)],
            [t("supplier-invoice.due"), f.date(invoice.due)],
          ]}
        />
        {invoice.source === "file" && <Hint>{t("payables.from-file")}</Hint>}
      </div>
      <PayableMoney invoice={invoice} />
      <PayableHistory subject={invoice.subject} number={number} />
    </PageFrame>
  ));
}
