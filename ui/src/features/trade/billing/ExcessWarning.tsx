// Warns if the invoices entered on a purchase ask for more than its goods are worth.

import { useCall } from "../../../api/hooks";
import { Hint, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format";
import { invoicesOfPurchase } from "./purchaseInvoices";

export function ExcessWarning({ order }: { order: string }) {
  const { t, f } = useLocale();
  const balance = useCall({ call: "billing", subject: order }).data?.order;
  const entered = useCall(invoicesOfPurchase(order)).data?.rows.filter((row) => row.is_entered);
  if (!balance || !entered?.length) return null;
  const { currency } = balance;
  const comparable = entered.filter(({ invoice }) => invoice.currency === currency);
  const amount = comparable.reduce((sum, { invoice }) => sum + invoice.total - invoice.credited, -balance.uninvoiced);
  return (
    <>
      {amount > 0 && <Warning>{t("supplier-invoice.excess", { amount: f.money({ amount, currency }) })}</Warning>}
      {comparable.length < entered.length && <Hint>{t("supplier-invoice.other-currency", { currency })}</Hint>}
    </>
  );
}
