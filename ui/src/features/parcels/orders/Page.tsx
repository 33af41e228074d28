// The list of consumers' orders, with the bar of actions on the ticked ones.

import { useQueryClient } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import type { ConsumerOrder, ParcelFilter, ParcelRow, ParcelRows, ParcelStage } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action, ActionBar } from "../../../components/ActionBar";
import { EmptyState, PageFrame, PageHead, QuietButton, Warning } from "../../../components/Blocks";
import { useShortcuts } from "../../../components/shortcuts";
import { type Column, Table } from "../../../components/Table";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { joinParts, useLocale } from "../../../shared/format/format";
import { BatchDialog } from "../batch/extension";
import "../../../shared/list/list.css";
import { navigate } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { EXTENSIONS, ParcelActions } from "./Actions";
import { ParcelPanel } from "./Detail";
import { ParcelToolbar } from "./Filters";
import { useParcelFilter, useParcelRows, useParcelSelection } from "./list";

/** More lines would make a row tall; the order's page has all. */
const LISTED_LINES = 2;

function goodsText({ goods }: ParcelRow): string {
  const listed = goods.slice(0, LISTED_LINES).map((line) => `${line.quantity} × ${line.sku || line.title}`);
  return listed.join(", ") + (goods.length > LISTED_LINES ? ` +${goods.length - LISTED_LINES}` : "");
}

function useColumns(isNarrow: boolean): Column<ParcelRow>[] {
  const { t, f } = useLocale();
  const column = (key: string, cell: Column<ParcelRow>["cell"]) => ({
    key,
    label: t(`parcels.field.${key}`),
    cell,
  });
  const sealed = (key: string, text: (order: ConsumerOrder) => string | null) =>
    column(key, ({ order }) => order && text(order));
  const number = (row: ParcelRow) =>
    joinParts(row.order?.sale.number ?? row.number, row.role && t(`parcel-batch.role.${row.role}`));
  const columns: Column<ParcelRow>[] = [
    { ...column("number", number), always: true, sortable: true },
    sealed("name", ({ consumer }) => consumer?.name ?? t("parcels.order.erased")),
    column("stage", (row) => <StateChip state={(!row.unreadable && row.order?.stage) || "unreadable"} />),
    { ...sealed("date", ({ sale }) => f.shortDate(sale.ordered_on)), sortable: true },
    sealed("country", ({ sale }) => sale.country),
    column("goods", goodsText),
    {
      ...sealed("total", ({ sale }) => f.money({ amount: sale.amounts.total, currency: sale.currency })),
      key: "amount",
      right: true,
      sortable: true,
    },
    sealed("tracking", ({ numbers }) => numbers.tracking),
    column("status", ({ status }) => status && t(`parcels.status.${status}`)),
    column("shop", (row) => row.shop),
  ];
  return isNarrow ? columns.slice(0, 3) : columns;
}

interface ListProps {
  selection: ReturnType<typeof useParcelSelection>;
  filter: ParcelFilter;
  /** How many orders match the filter. */
  total: number | undefined;
}

/** The ticked orders are at the list's stage until an action takes some out of the list. */
function useSelectedStages(orders: string[], { filter: { stage }, total }: ListProps) {
  const [totalWhenTicked] = useState(total);
  const isOne = orders.length === 1;
  const one = useCall({ call: "parcel", order: orders[0] ?? "" }, { enabled: isOne }).data?.order;
  return (...stages: ParcelStage[]) => {
    if (isOne && one) return stages.includes(one.stage);
    if (stage && total === totalWhenTicked) return stages.includes(stage);
    return stages.some((other) => other !== stage || total !== 0);
  };
}

/** Shipping what waits comes first, or else importing. A selection or an open order has its own main button. */
function NextStep({ selection, filter, total, isOrderOpen }: ListProps & { isOrderOpen: boolean }) {
  const { t } = useLocale();
  const all = useCallMutation<"parcels-select">((orders) => selection.tick(orders, true));
  const isIdle = selection.ticked.size === 0 && !isOrderOpen && total !== undefined;
  const ships = isIdle && filter.stage === "to-ship" && total !== 0;
  return (
    <>
      {ships && (
        <Action
          isMain
          loading={all.isPending}
          onClick={() => all.mutate({ call: "parcels-select", filter })}
          data-testid="parcels-ship-all"
        >
          {t("parcel-batch.ship-count", { number: total })}
        </Action>
      )}
      <ImportButton label={t("parcels.list.import")} as="shop-orders" isMain={isIdle && !ships} />
      {all.data && <BatchDialog name="ship" orders={all.data} onClose={all.reset} />}
      <ErrorBanner error={all.error} />
    </>
  );
}

function SelectionBar(props: ListProps) {
  const { selection } = props;
  const { t } = useLocale();
  const client = useQueryClient();
  const orders = useMemo(() => [...selection.ticked], [selection.ticked]);
  const onDone = () => {
    selection.markUsed();
    client.invalidateQueries({ queryKey: ["parcels-list"] });
  };
  const mayBe = useSelectedStages(orders, props);
  return (
    <section className="sr-selection" aria-label={t("lists.selection.title")} data-testid="selection">
      <strong role="status" data-testid="selection-count">
        {t("lists.selection.count", { count: orders.length })}
      </strong>
      <ActionBar scope="selection">
        <ParcelActions orders={orders} mayBe={mayBe} onDone={onDone} />
      </ActionBar>
      <QuietButton ml="auto" size="xs" onClick={selection.clear} data-testid="selection-clear">
        {t("lists.selection.clear")}
      </QuietButton>
    </section>
  );
}

function emptyTextKey({ stage }: ParcelFilter, { stages }: ParcelRows): string {
  if (!stages.all) return "parcels.list.empty";
  return stage === "to-ship" && !stages[stage] ? "parcels.list.all-shipped" : "lists.nothing";
}

export function ParcelsPage() {
  const { t } = useLocale();
  const choices = useParcelFilter();
  const { filter, open, show, sort, setSort } = choices;
  const { page, rowAt, onRange } = useParcelRows(filter);
  const selection = useParcelSelection(filter);
  const columns = useColumns(open !== null);
  const list = { selection, filter, total: page.data?.total };
  const isEmpty = page.data?.total === 0 && !page.data.stages.all;
  useShortcuts({ Escape: () => show({}) });
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.parcels")}>
        <WhenUnlocked>
          <NextStep {...list} isOrderOpen={open !== null} />
          {EXTENSIONS.map(({ rank, ListActions }) => ListActions && <ListActions key={rank} />)}
        </WhenUnlocked>
        <Action onClick={() => navigate(["parcels", "shops"])} place="more" data-testid="shops">
          {t("parcels.shops.title")}
        </Action>
      </PageHead>
      <div className={open ? "sr-split sr-split-open" : "sr-split"}>
        <div className="sr-list">
          {!isEmpty && <ParcelToolbar choices={choices} counts={page.data} />}
          <QueryStatus query={page} lines={10} />
          {page.data?.total === 0 && <EmptyState>{t(emptyTextKey(filter, page.data))}</EmptyState>}
          {page.data?.stages.unreadable && (
            <Warning>{t("parcels.list.unreadable", { n: page.data.stages.unreadable })}</Warning>
          )}
          {page.data && page.data.total > 0 && (
            <Table
              id="parcels"
              label={t("nav.parcels")}
              columnsLabel={t("lists.columns")}
              columns={columns}
              count={page.data.total}
              rowAt={rowAt}
              keyOf={(row) => row.subject}
              selected={open}
              sort={sort}
              onSort={(key) => setSort({ key, descending: sort.key === key && !sort.descending })}
              onSelect={(row) => show({ open: row.subject })}
              onOpen={(row) => navigate(["subject", row.subject])}
              onRange={onRange}
              ticks={{ ...selection, rowLabel: t("lists.selection.row"), allLabel: t("lists.selection.all") }}
            />
          )}
          <ErrorBanner error={selection.error} />
          {selection.ticked.size > 0 && <SelectionBar {...list} />}
        </div>
        {open && <ParcelPanel order={open} onClose={() => show({})} />}
      </div>
    </PageFrame>
  );
}
