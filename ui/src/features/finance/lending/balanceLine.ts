// Words the balance of a financing by who owes it.

import type { FinanceBalance } from "../../../api/generated";
import { useLocale } from "../../../shared/format/format";

export function useBalanceLine(): (balance: FinanceBalance) => [label: string, amount: string] {
  const { t, f } = useLocale();
  return ({ to_seller, currency }) => {
    if (to_seller === null) return [t("credit.balance"), t("lending.unknown-amount")];
    return [
      t(to_seller < 0 ? "credit.owed-to-lender" : "credit.rest"),
      f.money({ amount: Math.abs(to_seller), currency }),
    ];
  };
}
