// What the pages of partners, orders and invoices share about money: its buttons and the particulars of a payment.

import type { TFunction } from "i18next";
import type { AccountSide, CustomerBalance, PaymentLine } from "../../../api/generated";
import { SecondaryButton, Subline } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";

/** The days late that each age after the first covers. */
const AGES = ["1–30", "31–60", "61–90", "> 90"];
const SUPPLIER_FORMS = { receipt: "supplier-payment", move: "supplier-move", refund: "supplier-refund" };

export const ageLabels = (t: TFunction): string[] => [
  t("billing.not-due"),
  ...AGES.map((days) => t("billing.age", { days })),
];

/** What is owed after deposits and money on account. */
export const netBalance = ({ open, deposits, on_account = 0 }: CustomerBalance): number => open - deposits - on_account;

interface MoneyButtonProps {
  side?: AccountSide;
  form: keyof typeof SUPPLIER_FORMS;
  about: string;
  /** The id of a supplier's invoice on the page of `about`, or that purchase itself for all its invoices. */
  item?: string;
  id?: string;
  label?: string;
}

export function MoneyButton({ side, form, about, item, id, label }: MoneyButtonProps) {
  const { t } = useLocale();
  const name = side === "supplier" ? SUPPLIER_FORMS[form] : form;
  const open = () => navigate(["form", `billing.${name}`], { about, item, back: item && window.location.hash });
  return (
    <WhenUnlocked>
      <SecondaryButton onClick={open} data-testid={id ?? `record-${name}`}>
        {label ?? t(`actions.billing.${name}`)}
      </SecondaryButton>
    </WhenUnlocked>
  );
}

/** Corrects or voids a payment to a supplier, its refund or a reallocation. */
export function CorrectPaymentButton({ payment, supplier }: { payment: string; supplier: string }) {
  const { t } = useLocale();
  if (useSession().locked) return null;
  const open = () =>
    navigate(["form", "billing.supplier-payment"], { about: supplier, payment, back: window.location.hash });
  return (
    <SecondaryButton size="compact-xs" onClick={open} data-testid={`correct-${payment}`}>
      {t("correct.action")}
    </SecondaryButton>
  );
}

/** Tells a move from a refund, and says what has arrived in another currency. */
export function PaymentNotes({
  line: { amount, transfer },
  currency,
}: {
  line: Pick<PaymentLine, "amount" | "transfer">;
  currency: string;
}) {
  const { t, f } = useLocale();
  const { moved, returned, foreign, difference, discount, fee } = transfer;
  const sent = foreign && /^[A-Z]{3}$/.test(foreign.currency) ? foreign : undefined;
  const notes = joinParts(
    transfer.set_off && t("kinds.billing.set-off"),
    moved
      ? t(amount < 0 ? "account.moved-out" : "account.moved-in")
      : amount < 0 && !returned && t("kinds.billing.refund"),
    returned && t("account.returned"),
    sent && f.money(sent),
    discount && f.pair(t("account.supplier.deducted"), f.money({ amount: discount, currency })),
    fee && f.pair(t("account.supplier.fee"), f.money({ amount: fee, currency: sent?.currency ?? currency })),
    difference && f.pair(t("account.difference"), f.money({ amount: difference, currency })),
  );
  return notes ? <Subline>{notes}</Subline> : null;
}
