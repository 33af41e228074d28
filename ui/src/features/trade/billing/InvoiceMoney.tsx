// The sections of an invoice's page that show its lines, payments, credit notes and bank account.

import type { Detail, InvoiceSheet } from "../../../api/generated";
import { Facts, Hint, QuietButton, Section } from "../../../components/Blocks";
import { AccountFacts } from "../../../shared/billing/BankNotice";
import { BilledTable, PaymentTable } from "../../../shared/billing/Tables";
import { openForm } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format";
import { useSession } from "../../../shared/session";
import { WhenUnlocked } from "../../../shared/Unlock";
import { REFUND_KIND } from "./kinds";

function Payments({ sheet }: { sheet: InvoiceSheet }) {
  const { t, f } = useLocale();
  const sells = useSession().party === sheet.seller;
  const { balance, payments } = sheet;
  if (!balance || (!payments.length && !balance.written_off)) return null;
  const { currency, written_off: amount } = balance;
  const mayRefund = sells && (sheet.standing === "settled" ? balance.open < 0 : balance.paid > 0);
  const refund = mayRefund && (
    <WhenUnlocked>
      <QuietButton size="compact-sm" onClick={() => openForm(REFUND_KIND, sheet.subject)} data-testid="record-refund">
        {t(`actions.${REFUND_KIND}`)}
      </QuietButton>
    </WhenUnlocked>
  );
  return (
    <Section title={t("orders.payments")} id="payments" actions={refund}>
      <div className="sr-bill-stack">
        {payments.length > 0 && <PaymentTable label={t("billing.day")} payments={payments} currency={currency} />}
        {amount > 0 && <Facts items={[[t("billing.written-off"), f.money({ amount, currency })]]} />}
      </div>
    </Section>
  );
}

export function InvoiceMoney({ sheet, names }: { sheet: InvoiceSheet; names: Detail["names"] }) {
  const { t } = useLocale();
  return (
    <>
      <Payments sheet={sheet} />
      {sheet.billed && (
        <Section title={t("fields.billed")} id="invoice-lines">
          <BilledTable billed={sheet.billed} names={names} isCredit={false} />
        </Section>
      )}
      {sheet.credit_notes.map((note) => (
        <Section key={note.record} title={`${t("kinds.marketplace.credited")} ${note.number}`} id="credit-note">
          <BilledTable billed={note.credited} names={names} isCredit />
        </Section>
      ))}
      {sheet.bank && (
        <Section title={t("fields.bank")} id="invoice-bank">
          {sheet.bank.standing === "signed" && <Hint>{t("billing.bank-signed")}</Hint>}
          <AccountFacts account={sheet.bank.account} />
        </Section>
      )}
    </>
  );
}
