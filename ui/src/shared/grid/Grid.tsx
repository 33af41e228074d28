// An editable table of text cells that takes a block pasted from a spreadsheet. A key press renders only its row, so
// it stays quick with hundreds of rows.

import { type ClipboardEvent, type KeyboardEvent, memo, type ReactNode, useMemo, useRef } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { useFoldedParts } from "../form/MoreFields";
import { RemoveButton } from "../inputs/controls";
import { fillBlock, type GridRow, isBlock, splitBlock } from "./block";
import "./grid.css";

export type { GridRow };

export interface GridColumn {
  key: string;
  label: string;
  /** In pixels; columns without a width share the rest. */
  width?: number;
  numeric?: boolean;
  /** Folded by the form's `MoreFields` while no row has a value or an error in it. */
  optional?: boolean;
  /** Makes the cell a choice. */
  options?: ReadonlyArray<{ value: string; label: string }>;
  /** The id of a `datalist` with suggestions. */
  list?: string;
  /** What an empty cell stands for. */
  placeholder?(row: GridRow): string | undefined;
  /** Shown in place of an input, unless it returns `undefined`. */
  show?(row: GridRow): ReactNode;
}

/** The least width of a column that shares the rest, and the width of both `.sr-cells-edge`. */
const SHARED_COLUMN_PX = 130;
const EDGES_PX = 68;

/** In less room, the grid scrolls sideways. */
const leastWidth = (columns: readonly GridColumn[]) =>
  columns.reduce((sum, { width = SHARED_COLUMN_PX }) => sum + width, EDGES_PX);

interface GridProps {
  /** Errors are those of `path.ROW.KEY` and `path.ROW`; test ids are `field-path.ROW.KEY`. */
  path: string;
  label: string;
  /** Must be memoised, or every row renders on every key press. */
  columns: readonly GridColumn[];
  rows: readonly GridRow[];
  problems: readonly UserError[];
  onChange(rows: GridRow[]): void;
  /** Returns the row after a cell was typed or pasted, where other cells follow from it. */
  edit?(row: GridRow, key: string, text: string): GridRow;
  /** Takes over a pasted block by returning true. Otherwise it fills the cells from the focused one on. */
  onPaste?(text: string, row: number, key: string): boolean;
  /** Rows can be neither added nor removed. */
  fixed?: boolean;
  /** Shown below a row. Must be memoised. */
  note?(row: GridRow, replace: (row: GridRow) => void): ReactNode;
}

interface RowActions {
  edit(index: number, key: string, text: string): void;
  replace(index: number, row: GridRow): void;
  remove(index: number): void;
}

interface RowProps extends Pick<GridProps, "path" | "columns" | "note"> {
  row: GridRow;
  index: number;
  removable: boolean;
  /** The row's error messages by column, as JSON, so that equal errors compare equal. */
  errors: string;
  /** The attributes of the folded columns by their keys, as JSON likewise. */
  folds: string;
  actions: RowActions;
}

const BLANK_ROW: GridRow = {};
const setCell = (row: GridRow, key: string, text: string): GridRow => ({ ...row, [key]: text });

function Cell({ column, row, index, path, actions, error }: RowProps & { column: GridColumn; error?: string }) {
  const shown = column.show?.(row);
  if (shown !== undefined) return <span className="sr-cells-shown">{shown}</span>;
  const input = {
    "aria-label": `${column.label} ${index + 1}`,
    "aria-invalid": error !== undefined,
    "data-testid": `field-${path}.${index}.${column.key}`,
    "data-row": index,
    "data-key": column.key,
    value: row[column.key] ?? "",
    onChange: (event: { currentTarget: { value: string } }) =>
      actions.edit(index, column.key, event.currentTarget.value),
  };
  if (!column.options) {
    const inputMode = column.numeric ? "decimal" : undefined;
    const placeholder = column.placeholder?.(row);
    return <input {...input} list={column.list} inputMode={inputMode} placeholder={placeholder} autoComplete="off" />;
  }
  return (
    <select {...input}>
      {column.options.every(({ value }) => value !== input.value) && <option>{input.value}</option>}
      {column.options.map(({ value, label }) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}

const Row = memo(function Row(props: RowProps) {
  const { columns, row, index, actions } = props;
  const errors = JSON.parse(props.errors) as Record<string, string>;
  const folds = JSON.parse(props.folds) as Record<string, object>;
  const messages = [...new Set(Object.values(errors))];
  const labelsOf = (message: string) => columns.filter(({ key }) => errors[key] === message).map(({ label }) => label);
  const note = props.note?.(row, (next) => actions.replace(index, next));
  return (
    <>
      <tr>
        <th scope="row">{index + 1}</th>
        {columns.map((column) => (
          <td key={column.key} className={column.numeric ? "sr-cells-number" : undefined} {...folds[column.key]}>
            <Cell {...props} column={column} error={errors[column.key]} />
          </td>
        ))}
        <td className="sr-cells-remove">
          {props.removable && <RemoveButton index={index} onClick={() => actions.remove(index)} />}
        </td>
      </tr>
      {(messages.length > 0 || note) && (
        <tr className="sr-cells-note" data-testid={`note-${props.path}.${index}`}>
          <td />
          <td colSpan={columns.length - Object.keys(folds).length + 1}>
            {messages.map((message) => (
              <p key={message} className="sr-field-error">
                {labelsOf(message).length > 0 && <strong>{labelsOf(message).join(", ")} · </strong>}
                {message}
              </p>
            ))}
            {note}
          </td>
        </tr>
      )}
    </>
  );
});

/** The row and column of the cell that an event came from. */
function cellOf(target: EventTarget): { row: number; key: string } | null {
  const { row, key } = (target as HTMLElement).dataset;
  return row !== undefined && key !== undefined ? { row: Number(row), key } : null;
}

/** Enter and the arrow keys move within a column, as in a spreadsheet. */
function moveFocus(event: KeyboardEvent<HTMLElement>) {
  const cell = cellOf(event.target);
  if (!cell || event.ctrlKey || event.altKey || event.metaKey) return;
  const hasChoices = (event.target as HTMLElement).matches("select, [list]");
  const arrow = hasChoices ? undefined : { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const step = event.key === "Enter" ? (event.shiftKey ? -1 : 1) : arrow;
  if (!step) return;
  event.preventDefault();
  const next = event.currentTarget.querySelector(`[data-row="${cell.row + step}"][data-key="${cell.key}"]`);
  if (next instanceof HTMLElement) next.focus();
  if (next instanceof HTMLInputElement) next.select();
}

/** Actions whose identity never changes, and that see the newest props. */
function useRowActions(props: GridProps): RowActions {
  const latest = useRef(props);
  latest.current = props;
  return useMemo(() => {
    const replace = (index: number, row: GridRow) => {
      const rows = [...latest.current.rows];
      rows[index] = row;
      latest.current.onChange(rows);
    };
    return {
      replace,
      edit: (index, key, text) =>
        replace(index, (latest.current.edit ?? setCell)(latest.current.rows[index] ?? {}, key, text)),
      remove: (index) => latest.current.onChange(latest.current.rows.filter((_, n) => n !== index)),
    };
  }, []);
}

/** The error messages by row and column. */
function useErrors({ path, problems }: GridProps): Map<string, Record<string, string>> {
  const { t } = useTranslation();
  const errors = new Map<string, Record<string, string>>();
  for (const problem of problems) {
    if (!problem.field?.startsWith(`${path}.`)) continue;
    const [row = "", key = ""] = problem.field.slice(path.length + 1).split(".");
    errors.set(row, { ...errors.get(row), [key]: errors.get(row)?.[key] ?? errorMessage(t, problem) });
  }
  return errors;
}

export function Grid(props: GridProps) {
  const { path, columns, rows, fixed } = props;
  const actions = useRowActions(props);
  const errors = useErrors(props);
  const isUnused = ({ key, show }: GridColumn) =>
    rows.every((row) => !row[key] && !show?.(row)) && [...errors.values()].every((row) => !row[key]);
  const foldOf = useFoldedParts(
    columns.flatMap((one) => (one.optional ? { key: one.key, name: one.label, isEmpty: isUnused(one) } : [])),
  );
  const folds = JSON.stringify(Object.fromEntries(columns.map(({ key }) => [key, foldOf(key)])));
  const paste = (event: ClipboardEvent) => {
    const cell = cellOf(event.target);
    const text = event.clipboardData.getData("text/plain");
    if (!cell || !isBlock(text)) return;
    event.preventDefault();
    if (props.onPaste?.(text, cell.row, cell.key)) return;
    const editable = columns.filter((column) => column.show?.(rows[cell.row] ?? BLANK_ROW) === undefined);
    const keys = editable.map(({ key }) => key);
    const filled = fillBlock(
      rows,
      splitBlock(text),
      cell.row,
      keys.slice(keys.indexOf(cell.key)),
      props.edit ?? setCell,
    );
    props.onChange(fixed ? filled.slice(0, rows.length) : filled);
  };
  return (
    <div className="sr-cells">
      <table
        style={{ minWidth: leastWidth(columns.filter(({ key }) => !foldOf(key))) }}
        aria-label={props.label}
        onKeyDown={moveFocus}
        onPaste={paste}
        data-testid={`grid-${path}`}
      >
        <thead>
          <tr>
            <td className="sr-cells-edge" />
            {columns.map(({ key, label, width, numeric }) => (
              <th
                key={key}
                scope="col"
                style={{ width }}
                className={numeric ? "sr-cells-number" : undefined}
                {...foldOf(key)}
              >
                {label}
              </th>
            ))}
            <td className="sr-cells-edge" />
          </tr>
        </thead>
        <tbody>
          {(fixed ? rows : [...rows, BLANK_ROW]).map((row, index) => (
            <Row
              key={index}
              {...{ path, columns, row, index, actions, folds }}
              note={props.note}
              removable={!fixed && index < rows.length}
              errors={JSON.stringify(errors.get(String(index)) ?? {})}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}
