// A virtualised table with keyboard navigation, tick boxes and a persisted choice of columns.

import { ActionIcon, Checkbox, Popover } from "@mantine/core";
import { IconArrowDown, IconArrowUp, IconColumns3 } from "@tabler/icons-react";
import { useVirtualizer, type VirtualItem } from "@tanstack/react-virtual";
import { type MouseEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { useColumnWidths } from "./columnWidths";
import { isFocusFree } from "./focus";
import { useShortcuts } from "./shortcuts";

export interface Column<R> {
  key: string;
  label: string;
  right?: boolean;
  sortable?: boolean;
  /** Cannot be hidden. */
  always?: boolean;
  /** Hidden by default. */
  extra?: boolean;
  cell(row: R): ReactNode;
}

/** The column by which the rows are in order. */
export interface Sort {
  key: string;
  descending: boolean;
}

export const ascending = (key: string): Sort => ({ key, descending: false });
export const descending = (key: string): Sort => ({ key, descending: true });

/** The tick boxes with which several rows are selected. */
interface Ticks {
  ticked: ReadonlySet<string>;
  rowLabel: string;
  allLabel: string;
  tick(keys: string[], on: boolean): void;
  /** Ticks `count` rows from `first` on, which need not be loaded. */
  tickRange(first: number, count: number, on: boolean): void;
  tickAll(): void;
  clear(): void;
}

interface TableProps<R> {
  id: string;
  label: string;
  columnsLabel: string;
  columns: Column<R>[];
  count: number;
  rowAt(index: number): R | undefined;
  keyOf(row: R): string;
  selected: string | null;
  /** Its column is always shown. */
  sort?: Sort;
  onSort?(key: string): void;
  onSelect(row: R): void;
  onOpen(row: R): void;
  /** For a list without a side panel. */
  opensOnClick?: boolean;
  /** Rows of sums, which stay in view below the others. */
  totals?: R[];
  onRange?(first: number, last: number): void;
  /** An extra cell at the end of a row, for a button. */
  rowAction?(row: R): ReactNode;
  ticks?: Ticks;
  /** The least height in pixels, for rows with a picture. A row grows if its cells wrap. */
  rowHeight?: number;
  /** For many columns: smaller type, and rows of two lines. */
  dense?: boolean;
}

const ROW_HEIGHT = 28;
const DENSE_ROW_HEIGHT = 38;
const HEADER_HEIGHT = 32;

/** Stores the keys of the columns that a table shows from its next mount on; none restores the default. */
export function saveColumnChoice(id: string, keys: string[] | null | undefined): void {
  if (keys) localStorage.setItem(`sealroad-columns-${id}`, JSON.stringify(keys));
  else localStorage.removeItem(`sealroad-columns-${id}`);
}

export function loadColumnChoice(id: string): string[] | null {
  try {
    const text = localStorage.getItem(`sealroad-columns-${id}`);
    return text ? (JSON.parse(text) as string[]) : null;
  } catch {
    return null;
  }
}

function useColumns<R>(id: string, columns: Column<R>[]) {
  const [chosen, setChosen] = useState<string[] | null>(() => loadColumnChoice(id));
  useEffect(() => setChosen(loadColumnChoice(id)), [id]);
  const shown = columns.filter((c) => c.always || (chosen ? chosen.includes(c.key) : !c.extra));
  const toggle = (key: string) => {
    const now = shown.map((c) => c.key);
    const next = now.includes(key) ? now.filter((k) => k !== key) : [...now, key];
    saveColumnChoice(id, next);
    setChosen(next);
  };
  return { shown, toggle };
}

function ColumnPicker<R>({
  label,
  columns,
  shown,
  toggle,
}: {
  label: string;
  columns: Column<R>[];
  shown: Column<R>[];
  toggle(key: string): void;
}) {
  if (columns.every((column) => column.always)) return null;
  return (
    <Popover position="bottom-end" withArrow shadow="md" trapFocus returnFocus>
      <Popover.Target>
        <ActionIcon variant="subtle" aria-label={label} title={label} className="sr-table-choose">
          <IconColumns3 size={16} />
        </ActionIcon>
      </Popover.Target>
      <Popover.Dropdown>
        <div className="sr-stack">
          {columns
            .filter((c) => !c.always)
            .map((c) => (
              <Checkbox
                key={c.key}
                size="xs"
                label={c.label}
                checked={shown.some((s) => s.key === c.key)}
                onChange={() => toggle(c.key)}
              />
            ))}
        </div>
      </Popover.Dropdown>
    </Popover>
  );
}

/** Ticks all rows, or none if all are ticked. */
function TickAll({ ticks, count }: { ticks: Ticks; count: number }) {
  const { size } = ticks.ticked;
  return (
    <input
      type="checkbox"
      className="sr-tick"
      aria-label={ticks.allLabel}
      title={ticks.allLabel}
      checked={size >= count}
      ref={(box) => {
        if (box) box.indeterminate = size > 0 && size < count;
      }}
      onChange={size >= count ? ticks.clear : ticks.tickAll}
      data-testid="tick-all"
    />
  );
}

/** Toggles a row; with Shift, all rows from the one toggled before. */
function useTicking<R>({ ticks, rowAt, keyOf }: TableProps<R>) {
  const anchor = useRef<{ index: number; key: string } | null>(null);
  return (index: number, extend: boolean) => {
    const row = rowAt(index);
    if (!ticks || !row) return;
    const key = keyOf(row);
    const from = anchor.current;
    const on = !ticks.ticked.has(key);
    const there = from && rowAt(from.index);
    // After another filter or order, the earlier row is elsewhere.
    if (extend && from && ticks.ticked.size > 0 && (!there || keyOf(there) === from.key))
      ticks.tickRange(Math.min(index, from.index), Math.abs(index - from.index) + 1, on);
    else ticks.tick([key], on);
    anchor.current = { index, key };
  };
}

function HeaderCell<R>({
  children,
  column,
  sort,
  onSort,
}: {
  children?: ReactNode;
  column: Column<R>;
  sort: TableProps<R>["sort"];
  onSort?: (key: string) => void;
}) {
  const on = sort?.key === column.key;
  const direction = on ? (sort.descending ? "descending" : "ascending") : "none";
  const Arrow = sort?.descending ? IconArrowDown : IconArrowUp;
  const arrow = on && <Arrow size={13} aria-hidden="true" />;
  return (
    <div
      role="columnheader"
      tabIndex={-1}
      aria-sort={column.sortable || on ? direction : undefined}
      className={cellClass(column)}
    >
      {children}
      {column.sortable && onSort ? (
        <button type="button" onClick={() => onSort?.(column.key)}>
          {column.label}
          {arrow}
        </button>
      ) : (
        <span>
          {column.label}
          {arrow}
        </span>
      )}
    </div>
  );
}

/**
 * Keyboard navigation: j/k and the arrows move by one, Page Up and Page Down by ten, Home and End to the ends. An
 * unloaded row is selected once it loads. Focus moves to the table, because the side panel is about to be replaced and
 * screen readers must announce the selection.
 */
function useKeyboardNavigation<R>(
  props: TableProps<R>,
  box: RefObject<HTMLDivElement | null>,
  reveal: (index: number) => void,
) {
  const cursor = useRef(0);
  const pendingIndex = useRef<number | null>(null);
  const choose = (index: number) => {
    const row = props.rowAt(index);
    pendingIndex.current = row ? null : index;
    if (row) props.onSelect(row);
    else props.onRange?.(index, index);
  };
  useEffect(() => {
    const index = pendingIndex.current;
    if (index === null || !props.rowAt(index)) return;
    choose(index);
    // Loaded rows may be taller than their placeholders.
    requestAnimationFrame(() => reveal(index));
  });
  const at = () => {
    const row = props.rowAt(cursor.current);
    // The selection may come from the URL, or may have moved after sorting.
    if (props.selected !== null && (!row || props.keyOf(row) !== props.selected)) {
      for (let n = 0; n < Math.min(props.count, 500); n += 1) {
        const other = props.rowAt(n);
        if (other && props.keyOf(other) === props.selected) return n;
      }
    }
    return cursor.current;
  };
  const move = (to: number) => {
    const index = Math.max(0, Math.min(props.count - 1, to));
    cursor.current = index;
    reveal(index);
    box.current?.focus({ preventScroll: true });
    choose(index);
  };
  const by = (step: number) => () => move(props.selected === null && pendingIndex.current === null ? 0 : at() + step);
  const open = () => {
    const row = props.rowAt(at());
    if (row) props.onOpen(row);
  };
  // Like a click, Enter first shows the row in the side panel; on the selected row it opens the page.
  const enter = () => {
    const row = props.rowAt(at());
    if (row && props.keyOf(row) === props.selected) open();
    else move(at());
  };
  useShortcuts(
    {
      j: by(1),
      ArrowDown: by(1),
      k: by(-1),
      ArrowUp: by(-1),
      PageDown: by(10),
      PageUp: by(-10),
      Home: () => move(0),
      End: () => move(props.count - 1),
      Enter: enter,
      "ctrl+enter": open,
    },
    props.count > 0,
  );
  useRevealAgain(props.selected !== null, () => reveal(cursor.current));
  const pick = (index: number) => {
    cursor.current = index;
    pendingIndex.current = null;
  };
  return { pick, pickedRow: () => props.rowAt(cursor.current) };
}

/** The first selection opens the side panel, which may shrink the list, so scroll again. */
function useRevealAgain(chosen: boolean, reveal: () => void) {
  const again = useRef(reveal);
  again.current = reveal;
  useEffect(() => {
    if (!chosen) return;
    const soon = requestAnimationFrame(() => again.current());
    return () => cancelAnimationFrame(soon);
  }, [chosen]);
}

/** Returns focus to the table when the side panel closes. */
function useRestoreFocus(box: RefObject<HTMLDivElement | null>, chosen: boolean) {
  const before = useRef(chosen);
  useEffect(() => {
    if (before.current && !chosen && isFocusFree()) box.current?.focus({ preventScroll: true });
    before.current = chosen;
  }, [box, chosen]);
}

const cellClass = ({ right }: { right?: boolean }) => (right ? "sr-cell sr-right" : "sr-cell");

/** Whether a click was on the row itself, and not on a link or button in it, or in a dialog that one has opened. */
const isOnRow = ({ target, currentTarget }: MouseEvent) =>
  target instanceof Element && currentTarget.contains(target) && !target.closest("a, button");

function TotalRows<R>({ totals, count, shown }: { totals: R[]; count: number; shown: Column<R>[] }) {
  return (
    <div role="rowgroup" className="sr-table-totals">
      {totals.map((total, n) => (
        <div key={n} role="row" tabIndex={-1} aria-rowindex={count + n + 2} className="sr-row">
          {shown.map((column) => (
            <div key={column.key} role="gridcell" tabIndex={-1} className={cellClass(column)}>
              <div>{column.cell(total)}</div>
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}

const rowElementId = (table: string, index: number) => `${table}-${index}`;

interface TableRowProps<R> extends TableProps<R> {
  line: VirtualItem;
  shown: Column<R>[];
  minHeight: number;
  measure(row: HTMLElement | null): void;
  onPick(index: number): void;
  onTick(index: number, extend: boolean): void;
}

function TableRow<R>(props: TableRowProps<R>) {
  const { line } = props;
  const row = props.rowAt(line.index);
  const key = row ? props.keyOf(row) : String(line.index);
  const tick = (event: MouseEvent) => {
    event.stopPropagation();
    props.onTick(line.index, event.shiftKey);
  };
  const pick = (event: MouseEvent) => {
    if (!row) return;
    if (props.ticks && (event.shiftKey || event.ctrlKey || event.metaKey)) return tick(event);
    // The first click of a double click opens the panel, which may bring another row under the pointer.
    if (event.detail > 1) return;
    props.onPick(line.index);
    props.onSelect(row);
    if (props.opensOnClick && isOnRow(event)) props.onOpen(row);
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the table's own keys (j, k, Enter) move and open
    <div
      role="row"
      id={rowElementId(props.id, line.index)}
      tabIndex={-1}
      aria-rowindex={line.index + 2}
      aria-selected={row !== undefined && key === props.selected}
      className={props.ticks?.ticked.has(key) ? "sr-row sr-row-ticked" : "sr-row"}
      ref={props.measure}
      data-index={line.index}
      style={{ minHeight: props.minHeight, transform: `translateY(${line.start - HEADER_HEIGHT}px)` }}
      onClick={pick}
      // Shift would otherwise select the text between two rows.
      onMouseDown={(event) => props.ticks && event.shiftKey && event.preventDefault()}
      onDoubleClick={() => row && !props.opensOnClick && props.onOpen(row)}
      data-testid={row && `row-${key}`}
    >
      {props.shown.map((c, n) => (
        <div key={c.key} role="gridcell" tabIndex={-1} className={cellClass(c)}>
          {n === 0 && row && props.ticks && (
            <input
              type="checkbox"
              className="sr-tick"
              // Keyboard users move by row and press X.
              tabIndex={-1}
              aria-label={props.ticks.rowLabel}
              checked={props.ticks.ticked.has(key)}
              readOnly
              onClick={tick}
              onDoubleClick={(event) => event.stopPropagation()}
              data-testid={`tick-${key}`}
            />
          )}
          {row ? <div>{c.cell(row)}</div> : <span className="sr-cell-wait" />}
        </div>
      ))}
      {row && props.rowAction?.(row)}
    </div>
  );
}

export function Table<R>(props: TableProps<R>) {
  const box = useRef<HTMLDivElement>(null);
  const columns = props.columns.map((one) => (one.key === props.sort?.key ? { ...one, always: true } : one));
  const { shown, toggle } = useColumns(props.id, columns);
  const minHeight = props.rowHeight ?? (props.dense ? DENSE_ROW_HEIGHT : ROW_HEIGHT);
  const lines = useVirtualizer({
    count: props.count,
    getScrollElement: () => box.current,
    estimateSize: () => minHeight,
    measureElement: (row: HTMLElement) => Math.max(minHeight, row.offsetHeight),
    overscan: 12,
    initialRect: { width: 800, height: 640 },
    // The header is in the same scroll container, so its columns align with the rows whatever the scrollbar's width.
    scrollMargin: HEADER_HEIGHT,
    scrollPaddingStart: HEADER_HEIGHT,
  });
  const reveal = (index: number) => lines.scrollToIndex(index);
  const { pick, pickedRow } = useKeyboardNavigation(props, box, reveal);
  useRestoreFocus(box, props.selected !== null);
  const visibleRows = lines.getVirtualItems();
  const isChosen = (row: R | undefined) => row !== undefined && props.keyOf(row) === props.selected;
  const chosen = visibleRows.find((line) => isChosen(props.rowAt(line.index)));
  const first = visibleRows[0]?.index ?? 0;
  const last = visibleRows[visibleRows.length - 1]?.index ?? 0;
  const { onRange } = props;
  useEffect(() => onRange?.(first, last), [onRange, first, last]);
  useColumnWidths(box, [props.id, ...shown.map((column) => column.label)].join());
  const onTick = useTicking(props);
  const tickChosen = (event: KeyboardEvent) => chosen && onTick(chosen.index, event.shiftKey);
  useShortcuts({ x: tickChosen, X: tickChosen }, props.ticks !== undefined);
  return (
    <div className={props.dense ? "sr-table sr-table-dense" : "sr-table"}>
      <ColumnPicker label={props.columnsLabel} columns={columns} shown={shown} toggle={toggle} />
      <div
        className="sr-table-grid"
        role="grid"
        ref={box}
        tabIndex={0}
        aria-label={props.label}
        aria-rowcount={props.count + 1 + (props.totals?.length ?? 0)}
        aria-activedescendant={chosen && rowElementId(props.id, chosen.index)}
        data-testid={`table-${props.id}`}
      >
        <div role="rowgroup" className="sr-table-top">
          <div className="sr-table-head" role="row" tabIndex={-1} style={{ minHeight: HEADER_HEIGHT }}>
            {shown.map((c, n) => (
              <HeaderCell key={c.key} column={c} sort={props.sort} onSort={props.onSort}>
                {n === 0 && props.ticks && <TickAll ticks={props.ticks} count={props.count} />}
              </HeaderCell>
            ))}
          </div>
        </div>
        <div role="rowgroup" style={{ height: lines.getTotalSize(), position: "relative" }}>
          {visibleRows.map((line) => (
            <TableRow
              key={line.index}
              {...props}
              {...{ line, shown, minHeight, onTick }}
              measure={lines.measureElement}
              onPick={pick}
              onOpen={(row) => props.onOpen(pickedRow() ?? row)}
            />
          ))}
        </div>
        {props.totals && <TotalRows totals={props.totals} count={props.count} shown={shown} />}
      </div>
    </div>
  );
}
