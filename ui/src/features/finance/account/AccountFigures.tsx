// What a firm's page says first: the balance of each side of its account, and what is overdue.

import type { CustomerAccount } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { type KeyFigure, KeyFigures } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { netBalance } from "../../trade/billing/Money";
import { PAGE_SIZE } from "./CustomerAccount";

export function AccountFigures({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  // The first pages of the sections below, so that each is loaded once.
  const request = {
    call: "customer-account",
    subject,
    limit: PAGE_SIZE,
    payments_offset: 0,
    orders_offset: 0,
  } as const;
  const customer = useCall({ ...request, invoices_offset: 0 }).data;
  const supplier = useCall({ ...request, side: "supplier" }).data;
  const figure = (
    side: "customer" | "supplier",
    account: CustomerAccount | undefined,
    isInCredit: boolean,
  ): KeyFigure | undefined => {
    const balances = account?.balances.filter((one) => netBalance(one) < 0 === isInCredit);
    if (!balances?.length || account?.incomplete) return undefined;
    const overdue = balances
      .map(({ ageing, currency }) => ({ amount: ageing.slice(1).reduce((sum, part) => sum + part, 0), currency }))
      .filter(({ amount }) => amount > 0);
    const late = f.pair(t("states.invoice.late"), f.list(overdue.map((money) => f.money(money))));
    return {
      label: t(isInCredit ? `account.in-credit.${side}` : `account.balances.${side}`),
      value: f.list(balances.map((one) => f.money({ amount: Math.abs(netBalance(one)), currency: one.currency }))),
      note: overdue.length > 0 && <span className="sr-late-text">{late}</span>,
    };
  };
  const figures = [false, true].flatMap((isInCredit) => [
    figure("customer", customer, isInCredit),
    figure("supplier", supplier, isInCredit),
  ]);
  return <KeyFigures figures={figures} />;
}
