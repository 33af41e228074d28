// The cells of a row's main figures, with one line for each unit or currency.

import { errorMessage } from "../../api/errors";
import type { Money, Quantity, RowFigures } from "../../api/generated";
import { useLocale } from "../format/format";

export const FIGURE_COLUMNS = [
  "outstanding",
  "uninvoiced",
  "stock",
  "in_transit",
  "receivable",
  "overdue",
  "payable",
] as const;
export type FigureColumn = (typeof FIGURE_COLUMNS)[number];

/** Both are missing while the figures load. */
export interface WithFigures {
  figures?: RowFigures;
  figuresError?: unknown;
}

/** What is said under a stock: its recalled part, and what it leaves out. */
const STOCK_NOTES = ["recalled", "lot_unknown"] as const;

/** Tells a figure that is loading or cannot be read from one that is zero. */
export function NoFigure({ row }: { row: WithFigures }) {
  const { t } = useLocale();
  if (row.figuresError) return <span title={errorMessage(t, row.figuresError)}>?</span>;
  if (row.figures?.is_incomplete) return <span title={t("lists.figures.unknown")}>?</span>;
  return <span className="sr-soft">{row.figures ? "–" : "…"}</span>;
}

export function FigureCell({ name, row }: { name: FigureColumn; row: WithFigures }) {
  const { t, f } = useLocale();
  const { figures } = row;
  const sums: (Money | Quantity)[] = figures?.[name === "stock" ? "remaining" : name] ?? [];
  if (!figures || row.figuresError || sums.length === 0) return <NoFigure row={row} />;
  const texts = sums.map((sum) => ("currency" in sum ? f.money(sum) : f.quantity(sum)));
  const notes = STOCK_NOTES.filter((part) => name === "stock" && figures[part].length > 0);
  return (
    <span className={name === "overdue" ? "sr-slipped" : undefined} data-testid={`cell-${name}`}>
      {texts.map((text) => (
        <span key={text} className="sr-block">
          {text}
        </span>
      ))}
      {notes.map((part) => (
        <small key={part} className="sr-cell-note sr-slipped">
          {t(`lists.figures.${part}`, { quantity: f.list(figures[part].map(f.quantity)) })}
        </small>
      ))}
    </span>
  );
}
