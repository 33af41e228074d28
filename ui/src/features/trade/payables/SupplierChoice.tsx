// Enters or corrects an invoice together with its supplier, and its purchase if it has one.

import { useState } from "react";
import type { Payable } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { nationalCurrency } from "../../../shared/format/money";
import { useSession } from "../../../shared/session/session";
import { CustomerSelect } from "../billing/CustomerSelect";
import { numberOf } from "../billing/Tables";
import { EntryDialog, type EntryEvents } from "./EntryDialog";
import { InvoiceForm } from "./InvoiceForm";

/** Purchases to choose from. An older one takes its invoice on its own page. */
const PURCHASES_OFFERED = 50;

interface Props extends EntryEvents {
  supplier?: string;
  replaces?: Payable;
}

function SupplierChoice({ supplier: proposed, replaces, ...events }: Props) {
  const { t, f } = useLocale();
  const [supplier, setSupplier] = useState(proposed ?? "");
  const [holder, setHolder] = useState(replaces?.subject ?? supplier);
  const options = { enabled: supplier !== "" };
  const account = useCall(
    { call: "customer-account", subject: supplier, side: "supplier", limit: PURCHASES_OFFERED },
    options,
  );
  const latest = useCall({ call: "payables", supplier, unpaid: false, text: "", offset: 0, limit: 1 }, options);
  const country = useSession().party_view?.profile.country;
  const orders = account.data?.orders ?? [];
  const isMember = supplier.startsWith("party:");
  const purchase = holder.startsWith("order:") ? holder : null;
  const chosen = orders.find(({ row }) => row.subject === purchase);
  const model = replaces ?? chosen?.balance ?? latest.data?.rows[0] ?? orders[0]?.balance;
  const isLoading = account.isLoading || latest.isLoading;
  const currency = model?.currency ?? (isLoading ? "" : (nationalCurrency(country) ?? ""));
  const choices = orders.map(({ row, balance }) => ({
    value: row.subject,
    label: joinParts(row.number, balance && f.money({ amount: balance.total, currency: balance.currency })),
  }));
  if (purchase && !chosen) choices.push({ value: purchase, label: numberOf(purchase) });
  const chooseSupplier = (next = "") => {
    setSupplier(next);
    if (next !== supplier) setHolder(next);
  };
  return (
    <div className="sr-bill-stack">
      <CustomerSelect side="supplier" value={supplier || undefined} onChange={chooseSupplier} />
      <ErrorBanner error={account.error ?? latest.error} />
      {isMember && <Hint>{t("payables.member-invoices")}</Hint>}
      {!isMember && choices.length > 0 && (
        <Select
          label={t("payables.purchase")}
          description={(account.data?.totals.orders ?? 0) > PURCHASES_OFFERED && t("payables.older-purchases")}
          placeholder={t("payables.no-purchase")}
          data={choices}
          value={purchase}
          onChange={(next) => setHolder(next ?? supplier)}
          clearable
        />
      )}
      {holder && <InvoiceForm {...{ holder, currency, replaces }} {...events} />}
    </div>
  );
}

export function CorrectInvoiceButton({ invoice }: { invoice: Payable }) {
  const { t } = useLocale();
  return (
    <EntryDialog
      id="supplier-invoice-correct"
      title={t("supplier-invoice.correct")}
      label={t("correct.action")}
      size="sm"
    >
      {(events) => <SupplierChoice supplier={invoice.supplier} replaces={invoice} {...events} />}
    </EntryDialog>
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
