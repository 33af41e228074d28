// Sizes the columns of a virtualised table by what they show, so that no language needs widths of its own.

import { type RefObject, useLayoutEffect } from "react";

/** Text is not wrapped to less than this. Chinese could otherwise break after every character. */
const MIN_WRAPPED_PX = 60;
/** Longer content wraps, even within a word. */
const MAX_COLUMN_PX = 480;
/** The gap between columns and the padding of a row; must match `components.css`. */
const GAP_PX = 8;
const PADDING_PX = 48;

/** For each row, the widths that its cells take under a CSS sizing keyword. */
function measure(rows: HTMLElement[], sizing: "min-content" | "max-content"): number[][] {
  for (const row of rows) row.style.gridTemplateColumns = `repeat(${row.children.length}, ${sizing})`;
  const cells = (row: HTMLElement) => [...row.querySelectorAll<HTMLElement>(".sr-cell")];
  // `offsetWidth` is rounded.
  const widths = rows.map((row) => cells(row).map((cell) => Math.min(MAX_COLUMN_PX, cell.offsetWidth + 1)));
  for (const row of rows) row.style.gridTemplateColumns = "";
  return widths;
}

/** The greatest width of each column. */
const widest = (rows: number[][]) => (rows[0] ?? []).map((_, n) => Math.max(...rows.map((row) => row[n] ?? 0)));

/**
 * Gives each column at least its longest word or badge, and as much of its longest line as there is room for. Columns
 * only grow until `layout` changes, so that they do not move back and forth while scrolling.
 */
export function useColumnWidths(box: RefObject<HTMLElement | null>, layout: string): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: another layout starts from nothing
  useLayoutEffect(() => {
    const grid = box.current;
    if (!grid) return;
    let [words, lines]: [number[], number[]] = [[], []];
    const widen = (isChanged: (row: HTMLElement) => boolean) => {
      const rows = [...grid.querySelectorAll<HTMLElement>("[role=row]")].filter(isChanged);
      // A table that is not laid out has no widths.
      if (rows.length === 0 || grid.offsetWidth === 0) return;
      words = widest([...measure(rows, "min-content"), words]);
      lines = widest([...measure(rows, "max-content"), lines]);
      const least = lines.map((line, n) => Math.max(words[n] ?? 0, Math.min(line, MIN_WRAPPED_PX)));
      grid.style.setProperty("--sr-columns", lines.map((line, n) => `minmax(${least[n]}px, ${line}px)`).join(" "));
      grid.style.setProperty(
        "--sr-row-width",
        `${least.reduce((sum, width) => sum + width + GAP_PX, PADDING_PX - GAP_PX)}px`,
      );
    };
    const fitAll = () => widen(() => true);
    const changes = new MutationObserver((all) => {
      const nodes = all.flatMap((change) => [change.target, ...change.addedNodes]);
      widen((row) => nodes.some((node) => row.contains(node)));
    });
    const sizes = new ResizeObserver(() => lines.length === 0 && fitAll());
    fitAll();
    changes.observe(grid, { subtree: true, childList: true, characterData: true });
    sizes.observe(grid);
    document.fonts.addEventListener("loadingdone", fitAll);
    return () => {
      changes.disconnect();
      sizes.disconnect();
      document.fonts.removeEventListener("loadingdone", fitAll);
    };
  }, [box, layout]);
}
