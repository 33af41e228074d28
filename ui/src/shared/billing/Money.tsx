// What the pages of customers, orders and invoices share about money: its buttons and the particulars of a payment.

import type { PaymentLine } from "../../api/generated";
import { SecondaryButton, Subline } from "../../components/Blocks";
import { openForm } from "../form/open";
import { joinParts, useLocale } from "../format";
import { WhenUnlocked } from "../Unlock";

export function MoneyButton({
  form,
  about,
  label,
}: {
  form: "receipt" | "move" | "refund";
  about: string;
  label?: string;
}) {
  const { t } = useLocale();
  return (
    <WhenUnlocked>
      <SecondaryButton onClick={() => openForm(`billing.${form}`, about)} data-testid={`record-${form}`}>
        {label ?? t(`actions.billing.${form}`)}
      </SecondaryButton>
    </WhenUnlocked>
  );
}

/** Tells a move from a refund, and says what has arrived in another currency. */
export function PaymentNotes({ line: { amount, transfer }, currency }: { line: PaymentLine; currency: string }) {
  const { t, f } = useLocale();
  const { moved, foreign, difference } = transfer;
  const notes = joinParts(
    transfer.set_off && t("kinds.billing.set-off"),
    moved ? t(amount < 0 ? "account.moved-out" : "account.moved-in") : amount < 0 && t("kinds.billing.refund"),
    foreign && /^[A-Z]{3}$/.test(foreign.currency) && f.money(foreign),
    difference && f.pair(t("account.difference"), f.money({ amount: difference, currency })),
  );
  return notes ? <Subline>{notes}</Subline> : null;
}
