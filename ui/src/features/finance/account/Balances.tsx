// What we owe each supplier, or what each customer owes us, by age.

import { SegmentedControl } from "@mantine/core";
import { useState } from "react";
import type { AccountBalances, AccountSide, CustomerBalance } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, EmptyState, Link, PageFrame, PageHead, TableHead, Warning } from "../../../components/Blocks";
import { ageLabels, netBalance } from "../../../shared/billing/Money";
import { amountText, BillTable } from "../../../shared/billing/Tables";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { OrderTabs } from "../../../shared/navigation/PageTabs";
import { isSeller } from "../../../shared/navigation/roles";
import { setQueryParameter, subjectUrl, useRoute } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";

const PAGE_SIZE = 50;
const SIDES: AccountSide[] = ["supplier", "customer"];

function partsOf({ ageing: [notDue, ...late], in_credit = 0, deposits, on_account = 0 }: CustomerBalance): number[] {
  return [notDue + in_credit, ...late, -in_credit, -deposits, -on_account];
}

function BalanceTable({ balances: { rows, totals }, side }: { balances: AccountBalances; side: AccountSide }) {
  const { t, f } = useLocale();
  const all = [...totals, ...rows.map((row) => row.balance)];
  const isUsed = (_: unknown, n: number) => all.some((balance) => partsOf(balance)[n]);
  const labels = [...ageLabels(t), t("account.in-credit"), t("billing.deposits-held"), t("account.unallocated")].filter(
    isUsed,
  );
  const cells = (balance: CustomerBalance, due: string | null) => (
    <>
      <td>{due && f.date(due)}</td>
      <td>
        <strong>{f.money({ amount: netBalance(balance), currency: balance.currency })}</strong>
      </td>
      {partsOf(balance)
        .filter(isUsed)
        .map((amount, n) => (
          <td key={labels[n]}>{amount ? amountText(f, amount, balance.currency) : "–"}</td>
        ))}
    </>
  );
  const firm = t(side === "supplier" ? "account.supplier.name" : "account.sales.customer");
  return (
    <BillTable label={t(`account.balances.${side}`)} id="balances-table">
      <TableHead columns={[firm, t("account.next-due"), t("account.balance"), ...labels]} />
      <tbody>
        {rows.map(({ subject, name, next_due, balance }) => (
          <tr key={subject + balance.currency}>
            <th scope="row">
              <Link href={subjectUrl(subject)}>{f.local(name)}</Link>
            </th>
            {cells(balance, next_due)}
          </tr>
        ))}
      </tbody>
      <tfoot>
        {totals.map((total) => (
          <tr key={total.currency} className="sr-bill-total">
            <th scope="row">
              {t("account.sales.total")} {total.currency}
            </th>
            {cells(total, null)}
          </tr>
        ))}
      </tfoot>
    </BillTable>
  );
}

function SideBalances({ side }: { side: AccountSide }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const asked = useCall({ call: "account-balances", side, offset, limit: PAGE_SIZE }, { keepPrevious: true });
  const balances = asked.data;
  if (!balances) return <QueryStatus query={asked} />;
  return (
    <>
      {balances.is_incomplete && <Warning role="status">{t("billing.incomplete")}</Warning>}
      {balances.row_count === 0 && !balances.is_incomplete && <EmptyState>{t("account.nothing-open")}</EmptyState>}
      {balances.row_count > 0 && <BalanceTable balances={balances} side={side} />}
      <Pager offset={offset} size={PAGE_SIZE} total={balances.row_count} onTurn={setOffset} />
    </>
  );
}

export function BalancesPage() {
  const { t, f } = useLocale();
  const usualSide = isSeller(useSession()) ? "customer" : "supplier";
  const side = (useRoute().query.get("side") ?? usualSide) === "customer" ? "customer" : "supplier";
  const save = useCallMutation<"account-balances-export">((file) => saveFile(file.name, file.content));
  return (
    <PageFrame layout="wide">
      <PageHead title={t("nav.orders")}>
        <Action
          loading={save.isPending}
          onClick={() => save.mutate({ call: "account-balances-export", side, format: "xlsx", language: f.language })}
          data-testid="export-xlsx"
        >
          {t("lists.export.xlsx")}
        </Action>
      </PageHead>
      <OrderTabs tab="balances" />
      <div className="sr-bill-stack">
        <ErrorBanner error={save.error} />
        <ButtonRow>
          <SegmentedControl
            aria-label={t("tables.balances")}
            data={SIDES.map((value) => ({ value, label: t(`account.balances.${value}`) }))}
            value={side}
            onChange={(next) => setQueryParameter("side", next)}
          />
        </ButtonRow>
        <SideBalances key={side} side={side} />
      </div>
    </PageFrame>
  );
}
