// The list of all suppliers' invoices, with what is left to pay.

import { TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { CustomerBalance, Money } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import {
  ButtonRow,
  EmptyState,
  Facts,
  Hint,
  Link,
  PageFrame,
  PageHead,
  SecondaryButton,
  Warning,
} from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { OpenFormButton } from "../../../shared/actions/CreateButton";
import { netBalance } from "../../../shared/billing/Money";
import { PAYABLES_PAGE_SIZE, PayableTable, PayButton } from "../../../shared/billing/Payables";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { useFirm } from "../../../shared/membership/partySearch";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { replaceRoute, routeUrl, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { AnySupplierInvoiceButton } from "./SupplierChoice";

const PATH = ["orders", "supplier-invoices"];

interface Filter {
  supplier?: string;
  unpaid: boolean;
  text: string;
}

/** Leads from the invoices to pay to the balance. A step that changes nothing is left out. */
function Sums({ supplier, text, toPay }: Filter & { toPay: Money[] }) {
  const { t, f } = useLocale();
  const request = { side: "supplier", limit: 1 } as const;
  const all = useCall({ call: "account-balances", ...request }, { enabled: !supplier });
  const one = useCall({ call: "customer-account", subject: supplier ?? "", ...request }, { enabled: !!supplier });
  const balances = supplier ? one.data?.balances : all.data?.totals;
  const lines = (sums: Money[]) => sums.length > 0 && sums.map((one) => <div key={one.currency}>{f.money(one)}</div>);
  const sum = (amountOf: (balance: CustomerBalance) => number) =>
    !text && balances && lines(balances.map((balance) => ({ amount: amountOf(balance), currency: balance.currency })));
  const hasCredits = balances?.some(
    ({ currency, open }) => open !== (toPay.find((due) => due.currency === currency)?.amount ?? 0),
  );
  const hasAdvances = balances?.some((balance) => netBalance(balance) !== balance.open);
  return (
    <Facts
      items={[
        [t("payables.to-pay"), lines(toPay)],
        [t("payables.after-credits"), hasCredits && sum((balance) => balance.open)],
        [t("payables.after-advances"), hasAdvances && sum(netBalance)],
      ]}
    />
  );
}

function Rows(filter: Filter) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const asked = useCall({ call: "payables", ...filter, offset, limit: PAYABLES_PAGE_SIZE }, { keepPrevious: true });
  if (!asked.isSuccess) return <QueryStatus query={asked} />;
  const { rows, total, open } = asked.data;
  // The list shrinks as invoices are paid.
  if (offset > 0 && offset >= total) setOffset(0);
  const warning = asked.data.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>;
  if (total === 0) return warning || <EmptyState>{t(filter.text ? "lists.nothing" : "payables.empty")}</EmptyState>;
  return (
    <>
      {warning}
      <Sums {...filter} toPay={open} />
      <PayableTable invoices={rows} isWide actions={(invoice) => invoice.open > 0 && <PayButton invoice={invoice} />} />
      <Pager offset={offset} size={PAYABLES_PAGE_SIZE} total={total} onTurn={setOffset} />
      <Hint>
        <Link href={routeUrl(["orders", "balances"], { side: "supplier" })}>{t("payables.to-balances")}</Link>
      </Hint>
    </>
  );
}

export function SupplierInvoicesPage() {
  const { t, f } = useLocale();
  const { query } = useRoute();
  const supplier = query.get("supplier") ?? undefined;
  const chip = query.get("chip");
  const firm = useFirm(supplier?.replace(/^party:(.*):self$/, "$1") ?? null);
  const [typed, setTyped] = useState("");
  const [text] = useDebouncedValue(typed, 200);
  const filter = { supplier, unpaid: chip !== "all", text };
  const save = useCallMutation<"payables-export">((file) => saveFile(file.name, file.content));
  return (
    <PageFrame layout="wide">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <ImportButton as="supplier-invoices" />
          <AnySupplierInvoiceButton supplier={supplier} />
          <OpenFormButton kind="billing.supplier-payment" isMain />
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab="supplier-invoices" />
      <div className="sr-bill-stack">
        <ButtonRow>
          <FilterChip
            id="chip-unpaid"
            label={t("states.invoice.unpaid")}
            pressed={filter.unpaid}
            onClick={() => replaceRoute(PATH, { supplier })}
          />
          <FilterChip
            id="chip-all"
            label={t("lists.all")}
            pressed={!filter.unpaid}
            onClick={() => replaceRoute(PATH, { supplier, chip: "all" })}
          />
          {supplier && (
            <FilterChip
              id="chip-supplier"
              label={f.local(firm?.name) || t("account.supplier.name")}
              pressed
              onClick={() => replaceRoute(PATH, { chip })}
            />
          )}
          <TextInput
            size="xs"
            aria-label={t("lists.filter")}
            placeholder={t("lists.filter")}
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          {(["xlsx", "csv"] as const).map((format) => (
            <SecondaryButton
              key={format}
              disabled={save.isPending}
              onClick={() => save.mutate({ call: "payables-export", ...filter, format, language: f.language })}
              data-testid={`export-${format}`}
            >
              {t(`lists.export.${format}`)}
            </SecondaryButton>
          ))}
        </ButtonRow>
        <ErrorBanner error={save.error} />
        <Rows key={JSON.stringify(filter)} {...filter} />
      </div>
    </PageFrame>
  );
}
