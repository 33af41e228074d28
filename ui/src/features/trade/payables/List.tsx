// The list of all suppliers' invoices, with what is left to pay.

import { useDebouncedValue } from "@mantine/hooks";
import type { CustomerBalance, Money, Payable } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Facts, Hint, Link, PageFrame, PageHead, Warning } from "../../../components/Blocks";
import { ascending, descending } from "../../../components/Table";
import { OpenFormButton } from "../../../shared/actions/CreateButton";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { useFirm } from "../../../shared/form/partySearch";
import { useLocale } from "../../../shared/format/format";
import { ExportButton } from "../../../shared/list/ListTools";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import { usePages } from "../../../shared/list/usePages";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { replaceRoute, routeUrl, subjectUrl, useFilterParameter, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { netBalance } from "../billing/Money";
import {
  PayableAmount,
  PayableNumber,
  PayableState,
  PayButton,
  PurchaseLinks,
  payableUrl,
  UnrecordedAdvice,
} from "./Payables";
import { AnySupplierInvoiceButton } from "./SupplierChoice";

const PATH = ["orders", "supplier-invoices"];
const PAGE_SIZE = 100;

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

function useColumns(): RowsColumn<Payable>[] {
  const { t, f } = useLocale();
  return [
    { key: "number", label: t("columns.number"), cell: (invoice) => <PayableNumber invoice={invoice} /> },
    {
      key: "supplier",
      label: t("account.supplier.name"),
      cell: (invoice) => <Link href={subjectUrl(invoice.supplier)}>{f.local(invoice.supplier_name)}</Link>,
    },
    {
      key: "open",
      label: t("columns.balance"),
      right: true,
      cell: (invoice) => (
        <span className="sr-cell-figure">
          <PayableAmount invoice={invoice} of="open" />
        </span>
      ),
    },
    { key: "due", label: t("columns.invoices.due"), cell: ({ due }) => <time title={due}>{f.date(due)}</time> },
    { key: "status", label: t("columns.status"), cell: (invoice) => <PayableState invoice={invoice} /> },
    { key: "date", label: t("columns.date"), cell: ({ day }) => <time title={day}>{f.date(day)}</time> },
    {
      key: "total",
      label: t("columns.amount"),
      right: true,
      cell: (one) => <PayableAmount invoice={one} of="total" />,
    },
    { key: "purchase", label: t("payables.purchase"), cell: (invoice) => <PurchaseLinks invoice={invoice} /> },
    {
      key: "pay",
      label: t("payables.payment"),
      cell: (invoice) => invoice.open > 0 && <PayButton invoice={invoice} />,
    },
  ];
}

function NoInvoices({ text, supplier }: Filter) {
  const { t } = useLocale();
  if (text) return <EmptyState>{t("lists.nothing")}</EmptyState>;
  const firstStep = (
    <WhenUnlocked>
      <AnySupplierInvoiceButton supplier={supplier} />
    </WhenUnlocked>
  );
  return <EmptyState action={firstStep}>{t("payables.empty")}</EmptyState>;
}

function Rows({ filter }: { filter: Filter }) {
  const { t } = useLocale();
  const request = { call: "payables", ...filter, offset: 0, limit: PAGE_SIZE } as const;
  const { query, first, pages, loadMore } = usePages(request, PAGE_SIZE, ({ total }) => total);
  const columns = useColumns();
  if (!first) return <QueryStatus query={query} />;
  const rows = pages.flatMap((page) => page.rows);
  const warning = first.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>;
  if (first.total === 0) return warning || <NoInvoices {...filter} />;
  return (
    <>
      {warning}
      <QueryStatus query={query} />
      <RowsTable
        id="supplier-invoices"
        label={t("tables.supplier-invoices")}
        {...{ columns, rows, loadMore }}
        keyOf={({ id }) => id}
        sort={filter.unpaid ? ascending("due") : descending("date")}
        onOpen={(invoice) => openUrl(payableUrl(invoice))}
      />
      <div className="sr-list-footer">
        <Sums {...filter} toPay={first.open} />
        <UnrecordedAdvice invoices={rows} />
        <Hint>
          <Link href={routeUrl(["orders", "balances"], { side: "supplier" })}>{t("payables.to-balances")}</Link>
        </Hint>
      </div>
    </>
  );
}

function useCount(filter: Filter): number | undefined {
  return useCall({ call: "payables", ...filter, offset: 0, limit: 1 }, { keepPrevious: true }).data?.total;
}

function Toolbar({ filter, typed, setTyped }: { filter: Filter; typed: string; setTyped(text: string): void }) {
  const { t, f } = useLocale();
  const { supplier, unpaid } = filter;
  const firm = useFirm(supplier?.replace(/^party:(.*):self$/, "$1") ?? null);
  const unpaidCount = useCount({ ...filter, unpaid: true });
  const allCount = useCount({ ...filter, unpaid: false });
  if (allCount === 0 && !supplier && !typed && !filter.text) return null;
  const show = (supplier: string | undefined, unpaid: boolean) => () =>
    replaceRoute(PATH, { supplier, text: typed, chip: unpaid ? undefined : "all" });
  const name = f.local(firm?.name) || t("account.supplier.name");
  const chips = [
    {
      id: "unpaid",
      label: t("states.invoice.unpaid"),
      count: unpaidCount,
      pressed: unpaid,
      onClick: show(supplier, true),
    },
    { id: "all", label: t("lists.all"), count: allCount, pressed: !unpaid, onClick: show(supplier, false) },
    ...(supplier ? [{ id: "supplier", label: name, pressed: true, onClick: show(undefined, unpaid) }] : []),
  ];
  return (
    <ListToolbar search={<SearchField value={typed} onText={setTyped} />} chips={chips}>
      <ExportButton request={(format, language) => ({ call: "payables-export", ...filter, format, language })} />
    </ListToolbar>
  );
}

export function SupplierInvoicesPage() {
  const { t } = useLocale();
  const { query } = useRoute();
  const supplier = query.get("supplier") ?? undefined;
  const [typed, setTyped] = useFilterParameter("text");
  const [text] = useDebouncedValue(typed, 200);
  const filter = { supplier, unpaid: query.get("chip") !== "all", text };
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <ImportButton as="supplier-invoices" />
          <AnySupplierInvoiceButton supplier={supplier} />
          <OpenFormButton kind="billing.supplier-payment" isMain />
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab="supplier-invoices" />
      <ListFrame>
        <Toolbar {...{ filter, typed, setTyped }} />
        <Rows key={JSON.stringify(filter)} filter={filter} />
      </ListFrame>
    </PageFrame>
  );
}
