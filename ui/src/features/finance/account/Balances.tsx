// What we owe each supplier, or what each customer owes us, by age.

import { useEffect } from "react";
import type { AccountBalanceRow, AccountSide, CustomerBalance } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { EmptyState, Link, PageFrame, PageHead, Warning } from "../../../components/Blocks";
import { ascending, descending } from "../../../components/Table";
import { LoadingSkeleton, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { ExportButton } from "../../../shared/list/ListTools";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar } from "../../../shared/list/Toolbar";
import { usePages } from "../../../shared/list/usePages";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { isSeller } from "../../../shared/navigation/roles";
import { setQueryParameter, subjectUrl, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { ageLabels, netBalance } from "../../trade/billing/Money";
import { amountText } from "../../trade/billing/Tables";

const PAGE_SIZE = 500;
const SIDES: AccountSide[] = ["customer", "supplier"];

function partsOf({ ageing: [notDue, ...late], in_credit = 0, deposits, on_account = 0 }: CustomerBalance): number[] {
  return [notDue + in_credit, ...late, -in_credit, -deposits, -on_account];
}

/** A row of sums has no firm. */
type BalanceRow = AccountBalanceRow | { subject?: never; next_due: null; balance: CustomerBalance };

function useColumns(rows: AccountBalanceRow[], side: AccountSide): RowsColumn<BalanceRow>[] {
  const { t, f } = useLocale();
  const uses = new Map<string, number>();
  for (const { balance } of rows) uses.set(balance.currency, (uses.get(balance.currency) ?? 0) + 1);
  const currencies = [...uses].sort((a, b) => a[1] - b[1]).map(([currency]) => currency);
  // Only amounts of one currency are compared, as in the list of partners. The most used one counts as the largest.
  const rank = (amount: number, { currency }: CustomerBalance) => [
    Math.sign(amount),
    currencies.indexOf(currency),
    amount,
  ];
  const labels = [...ageLabels(t), t("account.in-credit"), t("billing.deposits-held"), t("account.unallocated")];
  const parts = labels.map((label, n): RowsColumn<BalanceRow> => {
    const amountOf = (balance: CustomerBalance) => partsOf(balance)[n] ?? 0;
    return {
      key: `part-${n}`,
      label,
      right: true,
      // A stored choice of columns must not hide an age that fills later.
      always: true,
      cell: ({ balance }) => (amountOf(balance) ? amountText(f, amountOf(balance), balance.currency) : "–"),
      sortValue: ({ balance }) => rank(amountOf(balance), balance),
    };
  });
  return [
    {
      key: "firm",
      label: t(side === "supplier" ? "account.supplier.name" : "account.sales.customer"),
      cell: (row) =>
        row.subject === undefined ? (
          `${t("account.sales.total")} ${row.balance.currency}`
        ) : (
          <Link href={subjectUrl(row.subject)}>{f.local(row.name)}</Link>
        ),
      sortValue: (row) => (row.subject === undefined ? null : f.local(row.name)),
    },
    {
      key: "balance",
      label: t("account.balance"),
      right: true,
      cell: ({ balance }) => <strong>{f.money({ amount: netBalance(balance), currency: balance.currency })}</strong>,
      sortValue: ({ balance }) => rank(netBalance(balance), balance),
    },
    {
      key: "due",
      label: t("account.next-due"),
      cell: ({ next_due }) => next_due && <time title={next_due}>{f.date(next_due)}</time>,
      sortValue: ({ next_due }) => next_due,
    },
    ...parts.filter((_, n) => rows.some(({ balance }) => partsOf(balance)[n])),
  ];
}

function SideBalances({ side }: { side: AccountSide }) {
  const { t } = useLocale();
  const request = { call: "account-balances", side, limit: PAGE_SIZE } as const;
  const { query, first, pages, loadMore } = usePages(request, PAGE_SIZE, ({ row_count }) => row_count);
  // They are sorted here, so all are needed.
  useEffect(() => void loadMore?.());
  const rows = pages.flatMap((page) => page.rows);
  const columns = useColumns(rows, side);
  if (!first || query.isError) return <QueryStatus query={query} />;
  if (query.hasNextPage) return <LoadingSkeleton />;
  return (
    <>
      {first.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
      {rows.length === 0 && !first.is_incomplete && <EmptyState>{t("account.nothing-open")}</EmptyState>}
      {rows.length > 0 && (
        <RowsTable<BalanceRow>
          id="balances"
          label={t(`account.balances.${side}`)}
          {...{ columns, rows }}
          totals={first.totals.map((balance) => ({ balance, next_due: null }))}
          keyOf={({ subject, balance }) => `${subject}-${balance.currency}`}
          sort={side === "customer" ? descending("balance") : ascending("due")}
          onOpen={({ subject }) => subject && openUrl(subjectUrl(subject))}
        />
      )}
    </>
  );
}

function Toolbar({ side, counts }: { side: AccountSide; counts: Record<AccountSide, number | undefined> }) {
  const { t } = useLocale();
  if (counts.customer === 0 && counts.supplier === 0) return null;
  const chips = SIDES.map((id) => ({
    id,
    label: t(`account.balances.${id}`),
    count: counts[id],
    pressed: id === side,
    onClick: () => setQueryParameter("side", id),
  }));
  return (
    <ListToolbar chips={chips}>
      <ExportButton request={(format, language) => ({ call: "account-balances-export", side, format, language })} />
    </ListToolbar>
  );
}

export function BalancesPage() {
  const { t } = useLocale();
  const counts = {
    customer: useCall({ call: "account-balances", side: "customer", limit: 1 }).data?.row_count,
    supplier: useCall({ call: "account-balances", side: "supplier", limit: 1 }).data?.row_count,
  };
  const usual = isSeller(useSession()) ? "customer" : "supplier";
  const other = usual === "customer" ? "supplier" : "customer";
  // An empty side would say that nothing is outstanding.
  const first = counts[usual] === 0 && counts[other] ? other : usual;
  const side = (useRoute().query.get("side") ?? first) === "customer" ? "customer" : "supplier";
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")} />
      <OrderTabs tab="balances" />
      <ListFrame>
        <Toolbar side={side} counts={counts} />
        <SideBalances key={side} side={side} />
      </ListFrame>
    </PageFrame>
  );
}
