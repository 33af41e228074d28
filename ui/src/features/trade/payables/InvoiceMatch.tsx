// Shows where a supplier's invoices ask for more than was ordered or received.

import type { Money, SigningEffect } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Hint } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** The excess, and below it the products that explain it. */
export function InvoiceDifferences({ effects }: { effects: readonly SigningEffect[] }) {
  const { t, f } = useLocale();
  const [title, ...rest] = new Set(
    effects.map((effect) => t(effect.code.replace("consequence.", "consequences."), f.values(effect))),
  );
  if (!title) return null;
  return (
    <Banner tone="late" id="invoice-match" title={title}>
      {rest.map((sentence) => (
        <div key={sentence}>{sentence}</div>
      ))}
    </Banner>
  );
}

/** `entered` is the total of an invoice that is being typed, and `replaces` the id of the one that it corrects. */
export function PurchaseMatch(props: { order: string; entered?: Money; replaces?: string }) {
  const { t, f } = useLocale();
  const { data, isError } = useCall({ call: "invoice-match", ...props }, { keepPrevious: true });
  if (isError) return <Hint>{t("payables.not-compared")}</Hint>;
  if (!data) return null;
  const { number, currency, awaited } = data;
  return (
    <>
      <InvoiceDifferences effects={data.differences} />
      {awaited > 0 && <Hint>{t("payables.awaited", { number, amount: f.money({ amount: awaited, currency }) })}</Hint>}
      {data.is_partial && <Hint>{t("payables.partly-compared", { currency })}</Hint>}
    </>
  );
}

export function InvoiceMatch({ orders }: { orders: readonly string[] }) {
  return [...new Set(orders)].map((order) => <PurchaseMatch key={order} order={order} />);
}
