// A paged, sortable table of subjects with filters, saved views, a selection, export and a detail panel for the selected row.

import { type ComponentType, type ReactNode, useState } from "react";
import { backlogOf } from "../../api/errors";
import type { ListQuery, Rows } from "../../api/generated";
import { EmptyState } from "../../components/Blocks";
import { useShortcuts } from "../../components/shortcuts";
import { Table } from "../../components/Table";
import { EditButton } from "../actions/EditButton";
import { LoadingSkeleton, QueryError } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { useIsShown } from "../session/alone";
import { type ListChoices, type ListScope, type RowFilter, useListChoices } from "./choices";
import { FiltersInForce, NumbersFilter, PartyFilter, TextFilter } from "./Filters";
import { ExportButton, listExport, PeriodFilter } from "./ListTools";
import { type ListChip, ListToolbar } from "./Toolbar";
import "./list.css";
import { navigate } from "../navigation/route";
import { type DetailProps, PanelControls, SubjectLoader } from "../subject/SubjectLoader";
import { type ColumnName, isLargestFirst, useColumns } from "./listColumns";
import { SavedViews } from "./SavedViews";
import { SelectionBar } from "./SelectionBar";
import { type Selected, useSelection } from "./selection";
import { TRADE_TABLES, usePagedRows } from "./usePagedRows";

export type { ColumnName, RowFilter, Selected };

interface SubjectListProps extends ListScope {
  /** Further chips, which are folded. */
  rareChips?: readonly string[];
  /** The page's own filters, which are folded unless they are in use. */
  tools?: ReactNode;
  /** By default, whether `only` narrows the list. */
  areToolsInUse?: boolean;
  /** What loads apart from the rows stands below them, so that no row moves under the pointer. */
  footer?(query: ListQuery): ReactNode;
  columns: readonly ColumnName[];
  rowHeight?: number;
  /** The page's own actions in the bar of the ticked rows. */
  selectionBar?(selected: Selected): ReactNode;
  /** Shown when the table has no rows at all. */
  empty: ReactNode;
  emptyAction?: ReactNode;
  /** Whether `only` is a filter the user chose, rather than the page's fixed scope. */
  narrowed?: boolean;
  /** Renders the detail panel of the selected row. */
  Detail: ComponentType<DetailProps>;
}

const hasRowFilter = (only: RowFilter | undefined) =>
  only !== undefined && (only.by !== undefined || Object.keys({ ...only.offers }).length > 0);

/** Chips that any list has while they have rows. */
const WARNING_CHIPS = ["recalled"];
const RARE_CHIPS = ["pending"];

function useChips({ table, chips, rareChips = [] }: SubjectListProps, choices: ListChoices, result?: Rows): ListChip[] {
  const { t } = useLocale();
  const isShown = useIsShown();
  // The last counts stay while the next ones load, or every chip would vanish at each click.
  const [counts, setCounts] = useState(result?.chips);
  if (result && result.chips !== counts) setCounts(result.chips);
  // A chip uses the same wording as its rows: a shipment is late, an invoice overdue.
  const type = table.replace(/s$/, "");
  const selected = choices.query.chip;
  const rare = [...rareChips, ...RARE_CHIPS];
  const names = new Set([...chips.slice(0, 1), ...WARNING_CHIPS, ...chips, ...rare, selected]);
  return [...names].filter(isShown).map((id) => ({
    id,
    label: t(id === "all" ? "lists.all" : [`lists.chip.${table}.${id}`, `states.${type}.${id}`, `states.${id}`]),
    count: counts?.[id] ?? 0,
    pressed: id === selected,
    isRare: rare.includes(id),
    onClick: () => choices.chooseChip(id),
  }));
}

function Toolbar(props: { list: SubjectListProps; choices: ListChoices; result?: Rows; isNarrowed: boolean }) {
  const { list, choices, result } = props;
  const { query, show } = choices;
  return (
    <ListToolbar
      search={<TextFilter choices={choices} />}
      chips={useChips(list, choices, result)}
      filters={[
        TRADE_TABLES.includes(query.table) && {
          key: "period",
          control: <PeriodFilter period={query.period} set={(period) => show({ period })} />,
          isInUse: query.period !== undefined,
        },
        query.table === "shipments" && {
          key: "party",
          control: <PartyFilter choices={choices} />,
          isInUse: query.filter?.party !== undefined,
        },
        { key: "numbers", control: <NumbersFilter choices={choices} /> },
        { key: "own", control: list.tools, isInUse: list.areToolsInUse ?? props.isNarrowed },
      ]}
    >
      <SavedViews choices={choices} />
      <ExportButton request={listExport(query)} disabled={!result?.total} />
    </ListToolbar>
  );
}

export function SubjectList(props: SubjectListProps) {
  const { t } = useLocale();
  const choices = useListChoices(props);
  const { sort, setSort, query, show, selected } = choices;
  const selection = useSelection(choices);
  const { first, rowAt, onRange, loaded } = usePagedRows(query);
  const columns = useColumns(props.columns, props.table, selected !== null, loaded, query.chip);
  useShortcuts({ Escape: () => (selected ? show({}) : selection.clear()) });
  // A cached empty list may be from before an import.
  const isOutdated =
    first?.data?.total === 0 && !first.isPlaceholderData && first.isFetching && !first.isFetchedAfterMount;
  const isUpdating = backlogOf(first?.failureReason) !== undefined;
  const result = isOutdated || isUpdating ? undefined : first?.data;
  // The table, which takes this key, is gone while the rows of another filter load.
  useShortcuts({ Enter: () => selected && navigate(["subject", selected]) }, selected !== null && !result);
  const isNarrowed = props.narrowed ?? hasRowFilter(props.only);
  const isFiltered = query.text || query.period || query.filter || isNarrowed;
  const isEmpty = result?.total === 0 && !result.chips.all && !isFiltered;
  return (
    <div className={selected ? "sr-split sr-split-open" : "sr-split"}>
      <div className="sr-list">
        {!isEmpty && <Toolbar list={props} {...{ choices, result, isNarrowed }} />}
        <FiltersInForce choices={choices} notFound={result?.not_found} />
        {first?.isError && <QueryError query={first} />}
        {!result && !first?.isError && <LoadingSkeleton lines={10} />}
        {isEmpty && <EmptyState action={props.emptyAction}>{props.empty}</EmptyState>}
        {result && !isEmpty && result.total === 0 && <EmptyState>{t("lists.nothing")}</EmptyState>}
        {result && result.total > 0 && (
          <Table
            key={choices.restored}
            id={props.table}
            label={t(`tables.${props.table}`)}
            columnsLabel={t("lists.columns")}
            columns={columns}
            rowHeight={props.rowHeight}
            dense={props.table === "shipments"}
            count={result.total}
            rowAt={rowAt}
            keyOf={(row) => row.subject}
            selected={selected}
            sort={sort}
            onSort={(key) => setSort({ key, descending: sort.key === key ? !sort.descending : isLargestFirst(key) })}
            onSelect={(row) => show({ open: row.subject })}
            onOpen={(row) => navigate(["subject", row.subject])}
            onRange={onRange}
            rowAction={(row) => <EditButton row={row} />}
            ticks={{ ...selection, rowLabel: t("lists.selection.row"), allLabel: t("lists.selection.all") }}
          />
        )}
        <SelectionBar selection={selection} query={query} actions={props.selectionBar} />
        {props.footer && <div className="sr-list-footer">{props.footer(query)}</div>}
      </div>
      {selected && (
        <aside className="sr-side-panel" aria-label={t("lists.beside")} data-testid="beside">
          <PanelControls subject={selected} onClose={() => show({})} />
          <SubjectLoader subject={selected}>{(detail) => <props.Detail detail={detail} full={false} />}</SubjectLoader>
        </aside>
      )}
    </div>
  );
}
