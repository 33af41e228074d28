// Enters an invoice from the list: first its supplier, and its purchase if it has one.

import { useState } from "react";
import { useCall } from "../../../api/hooks";
import { Hint } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { CustomerSelect } from "../../../shared/billing/CustomerSelect";
import { QueryStatus } from "../../../shared/CallStatus";
import { joinParts, useLocale } from "../../../shared/format";
import { nationalCurrency } from "../../../shared/money";
import { useSession } from "../../../shared/session";
import { EntryDialog, type EntryEvents } from "./EntryDialog";
import { InvoiceForm } from "./InvoiceForm";

/** Purchases to choose from. An older one takes its invoice on its own page. */
const PURCHASES_OFFERED = 50;

function PurchaseChoice({ supplier, ...events }: EntryEvents & { supplier: string }) {
  const { t, f } = useLocale();
  const [purchase, setPurchase] = useState<string | null>(null);
  const account = useCall({ call: "customer-account", subject: supplier, side: "supplier", limit: PURCHASES_OFFERED });
  const latest = useCall({ call: "payables", supplier, unpaid: false, text: "", offset: 0, limit: 1 });
  const country = useSession().party_view?.profile.country;
  if (!latest.data) return <QueryStatus query={latest} />;
  if (!account.data) return <QueryStatus query={account} />;
  const { orders, totals } = account.data;
  const isMember = supplier.startsWith("party:");
  const chosen = orders.find(({ row }) => row.subject === purchase);
  const currency =
    (chosen?.balance ?? latest.data.rows[0] ?? orders[0]?.balance)?.currency ?? nationalCurrency(country) ?? "";
  const choices = orders.map(({ row, balance }) => ({
    value: row.subject,
    label: joinParts(row.number, balance && f.money({ amount: balance.total, currency: balance.currency })),
  }));
  return (
    <>
      {isMember && <Hint>{t("payables.member-invoices")}</Hint>}
      {!isMember && choices.length > 0 && (
        <Select
          label={t("payables.purchase")}
          description={totals.orders > PURCHASES_OFFERED && t("payables.older-purchases")}
          placeholder={t("payables.no-purchase")}
          data={choices}
          value={purchase}
          onChange={setPurchase}
          clearable
        />
      )}
      <InvoiceForm holder={purchase ?? supplier} currency={currency} {...events} />
    </>
  );
}

function SupplierChoice({ supplier: proposed, ...events }: EntryEvents & { supplier?: string }) {
  const [supplier, setSupplier] = useState(proposed);
  return (
    <div className="sr-bill-stack">
      <CustomerSelect side="supplier" value={supplier} onChange={setSupplier} />
      {supplier && <PurchaseChoice key={supplier} supplier={supplier} {...events} />}
    </div>
  );
}

export function AnySupplierInvoiceButton({ supplier }: { supplier?: string }) {
  const { t } = useLocale();
  return (
    <EntryDialog id="supplier-invoice-enter" title={t("supplier-invoice.enter")} size="sm">
      {(events) => <SupplierChoice supplier={supplier} {...events} />}
    </EntryDialog>
  );
}
