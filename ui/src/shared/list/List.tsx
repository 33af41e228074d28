// A paged, sortable table of subjects with filters, saved views, a selection, export and a detail panel for the selected row.

import { type ComponentType, type ReactNode, useRef } from "react";
import { backlogOf } from "../../api/errors";
import type { ListQuery } from "../../api/generated";
import { EmptyState } from "../../components/Blocks";
import { FilterChip } from "../../components/Chip";
import { useShortcuts } from "../../components/shortcuts";
import { Table } from "../../components/Table";
import { EditButton } from "../actions/EditButton";
import { LoadingSkeleton, QueryError } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { useIsShown } from "../session/alone";
import { type ListChoices, type ListScope, type RowFilter, useListChoices } from "./choices";
import { FiltersInForce, NumbersFilter, PartyFilter, TextFilter } from "./Filters";
import { ExportButtons, PeriodFilter } from "./ListTools";
import { ListToolbar } from "./Toolbar";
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
  /** Further chips, which are shown while they have matching rows. */
  occasionalChips?: readonly string[];
  /** The page's own filters. */
  tools?: ReactNode;
  /** What loads apart from the rows stands below them, so that no row moves under the pointer. */
  footer?(query: ListQuery): ReactNode;
  columns: readonly ColumnName[];
  sort?: ColumnName;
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

/** Chips that any list shows while they have matching rows. */
const CONDITIONAL_CHIPS = ["recalled", "pending"];

function StatusChips({
  table,
  chips,
  occasionalChips = [],
  counts,
  selected,
  set,
}: SubjectListProps & {
  selected: string;
  counts: { [key in string]?: number };
  set(chip: string): void;
}) {
  const { t, f } = useLocale();
  const isShown = useIsShown();
  // A chip uses the same wording as its rows: a shipment is late, an invoice overdue.
  const type = table.replace(/s$/, "");
  const conditional = [...occasionalChips, ...CONDITIONAL_CHIPS].filter((chip) => counts[chip]);
  return (
    <fieldset className="sr-chips" aria-label={t("lists.chips")}>
      {[...new Set([...chips, ...conditional, selected])].filter(isShown).map((chip) => {
        const count = counts[chip] ?? 0;
        const label =
          chip === "all"
            ? t("lists.all")
            : t([`lists.chip.${table}.${chip}`, `states.${type}.${chip}`, `states.${chip}`]);
        return (
          <FilterChip
            key={chip}
            id={`chip-${chip}`}
            pressed={chip === selected}
            label={label}
            count={f.number(count)}
            onClick={() => set(chip)}
          />
        );
      })}
    </fieldset>
  );
}

function ListControls({ choices, total }: { choices: ListChoices; total?: number }) {
  const filter = useRef<HTMLInputElement>(null);
  const { query, show } = choices;
  useShortcuts({ "/": () => filter.current?.focus() });
  return (
    <>
      <TextFilter inputRef={filter} choices={choices} />
      <NumbersFilter choices={choices} />
      {query.table === "shipments" && <PartyFilter choices={choices} />}
      {TRADE_TABLES.includes(query.table) && <PeriodFilter period={query.period} set={(period) => show({ period })} />}
      <SavedViews choices={choices} />
      <ExportButtons query={query} disabled={!total} />
    </>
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
  const isNarrowed = props.narrowed ?? hasRowFilter(props.only);
  const isFiltered = query.text || query.period || query.filter || isNarrowed;
  const isEmpty = result?.total === 0 && !result.chips.all && !isFiltered;
  return (
    <div className={selected ? "sr-split sr-split-open" : "sr-split"}>
      <div className="sr-list">
        <ListToolbar
          chips={<StatusChips {...props} selected={query.chip} counts={result?.chips ?? {}} set={choices.chooseChip} />}
          filters={props.tools}
          isFiltered={isNarrowed}
          isBesidePage={selected !== null}
        >
          <ListControls choices={choices} total={result?.total} />
        </ListToolbar>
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
