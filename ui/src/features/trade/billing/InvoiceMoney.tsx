// The sections of an invoice's page that show its lines, payments, credit notes and bank account.

import type { Detail, InvoiceSheet, Payable } from "../../../api/generated";
import { ButtonRow, Facts, Hint, Section } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { idOf, useLocale } from "../../../shared/format/format";
import { InNetwork } from "../../../shared/session/alone";
import { useSession } from "../../../shared/session/session";
import { PayableMoney } from "../payables/Invoice";
import { AccountFacts } from "./BankNotice";
import { MoneyButton } from "./Money";
import { BilledTable, PaymentTable } from "./Tables";

function Payments({ sheet }: { sheet: InvoiceSheet }) {
  const { t, f } = useLocale();
  const { party } = useSession();
  const { balance, payments, subject } = sheet;
  if (!balance || (!payments.length && !balance.written_off && balance.open >= 0)) return null;
  const { currency, written_off: amount, waived_by: waiver } = balance;
  const sells = party === sheet.seller;
  const side = sells && !sheet.lender ? "seller" : party === idOf(sheet.buyer) ? "buyer" : undefined;
  const openingDay = sheet.billed?.opening ? sheet.day : undefined;
  const mayRefund = sheet.standing === "settled" ? balance.open < 0 : balance.paid > 0;
  const actions = sells && (
    <ButtonRow>
      {balance.open < 0 && <MoneyButton form="move" about={subject} label={t("account.move-excess")} />}
      {mayRefund && <MoneyButton form="refund" about={subject} />}
    </ButtonRow>
  );
  const waived = (
    <>
      {f.money({ amount, currency })} {side === "seller" && waiver && <CorrectButton record={waiver} />}
    </>
  );
  return (
    <Section title={t("orders.payments")} id="payments" actions={actions}>
      <div className="sr-bill-stack">
        {payments.length > 0 && <PaymentTable label={t("billing.day")} {...{ payments, currency, side, openingDay }} />}
        {amount > 0 && <Facts items={[[t("billing.written-off"), waived]]} />}
      </div>
    </Section>
  );
}

/** `payable` is the invoice by our books, if we are its buyer. */
export function InvoiceMoney({
  sheet,
  payable,
  names,
}: {
  sheet: InvoiceSheet;
  payable?: Payable;
  names: Detail["names"];
}) {
  const { t } = useLocale();
  const isOurs = useSession().party === sheet.seller;
  return (
    <>
      {payable ? <PayableMoney invoice={payable} /> : <Payments sheet={sheet} />}
      {sheet.billed && (
        <Section title={t("fields.billed")} id="invoice-lines">
          <BilledTable billed={sheet.billed} names={names} isCredit={false} />
        </Section>
      )}
      {sheet.credit_notes.map((note) => (
        <Section
          key={note.record}
          title={`${t("kinds.marketplace.credited")} ${note.number}`}
          id="credit-note"
          actions={isOurs && <CorrectButton record={note.record} />}
        >
          <BilledTable billed={note.credited} names={names} isCredit />
        </Section>
      ))}
      {sheet.bank && (
        <Section title={t("fields.bank")} id="invoice-bank">
          <InNetwork>{sheet.bank.standing === "signed" && <Hint>{t("billing.bank-signed")}</Hint>}</InNetwork>
          <AccountFacts account={sheet.bank.account} />
        </Section>
      )}
    </>
  );
}
