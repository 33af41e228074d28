// Lists an import's invalid cells with the reason and, for spreadsheets, an input to correct each. Identical warnings
// share one line.

import { TextInput } from "@mantine/core";
import { useState } from "react";
import type { CorrectedCell, ImportPreview, RowProblem, UnlistedRows } from "../../../api/generated";
import { Mono, SecondaryButton, Section, SoftParagraph } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

const MAX_LINES = 200;
/** Codes whose message needs more than the code and the value, so the core supplies it. */
const CORE_MESSAGE_CODES = ["import.not-a-number", "shared.already-exists"];

const groupKey = (problem: RowProblem) => JSON.stringify([problem.field, problem.code, problem.value, problem.reason]);

/** Groups problems that differ only in their row, ordered by first occurrence. */
function groupProblems(problems: RowProblem[]): RowProblem[][] {
  const groups = new Map<string, RowProblem[]>();
  for (const problem of problems) {
    const group = groups.get(groupKey(problem));
    if (group) group.push(problem);
    else groups.set(groupKey(problem), [problem]);
  }
  return [...groups.values()];
}

/** The row numbers of these problems. Row 0 means the whole file and is excluded. */
export const affectedRows = (problems: RowProblem[]) => new Set(problems.map((p) => p.row).filter((row) => row > 0));

/** Counts the rows that a report leaves out of its lists. */
export const countUnlisted = (unlisted: UnlistedRows[] = []) => unlisted.reduce((sum, { rows }) => sum + rows, 0);

const findCorrection = (problem: RowProblem, corrections: CorrectedCell[]) =>
  corrections.find((m) => m.row === problem.row && m.field === problem.field);

/** Counts invalid rows whose invalid cells all have a correction. They are validated again before signing. */
export function countCorrectedRows(problems: RowProblem[], corrections: CorrectedCell[]): number {
  const uncorrected = affectedRows(problems.filter((problem) => !findCorrection(problem, corrections)));
  return [...affectedRows(problems)].filter((row) => !uncorrected.has(row)).length;
}

/** Translates a problem. Falls back to the core's message when the translation needs values that are missing here. */
function useProblemMessage(): (problem: RowProblem, field: string) => string {
  const { t } = useLocale();
  return (problem, field) => {
    if (CORE_MESSAGE_CODES.includes(problem.code) && problem.reason) return problem.reason;
    const keys = [`import.reasons.${problem.code.replace(/^import\./, "")}`, `rules.${problem.code}`];
    keys.push(`errors.${problem.code}`);
    const params = { value: problem.value, field, code: problem.code };
    const template = t(keys, { defaultValue: "", skipInterpolation: true });
    const placeholders = [...template.matchAll(/\{(\w+)\}/g)].map((m) => m[1] as string);
    if (!template || placeholders.some((name) => !(name in params))) return problem.reason || problem.code;
    return t(keys, params);
  };
}

function ProblemGroupRow({ problem, onOpen, rows }: { problem: RowProblem; rows: number; onOpen(): void }) {
  const { t, f } = useLocale();
  const reason = useProblemMessage();
  const field = problem.field ? t(`import.fields.${problem.field}`, problem.field) : "";
  return (
    <tr className="sr-warning">
      <td colSpan={2}>
        <SecondaryButton size="compact-xs" onClick={onOpen}>
          {t("import.show-rows")}
        </SecondaryButton>
      </td>
      <td>{field}</td>
      <td className="sr-mono">{problem.value}</td>
      <td>{t("import.same-in-rows", { total: f.number(rows), reason: reason(problem, field) })}</td>
    </tr>
  );
}

function ProblemRow({
  problem,
  onCorrect,
  fields,
  correction,
  warning,
}: {
  problem: RowProblem;
  warning: boolean;
  correction: CorrectedCell | undefined;
  fields: ImportPreview["fields"];
  onCorrect: ((cell: CorrectedCell) => void) | null;
}) {
  const { t, f } = useLocale();
  const reason = useProblemMessage();
  // The value of an open question is what it is about, such as the product whose origin is asked for.
  const cell = problem.code === "import.question-open" ? "" : problem.value;
  const correctable = onCorrect && fields.some(([name]) => name === problem.field);
  const field = problem.field ? t(`import.fields.${problem.field}`, problem.field) : "";
  return (
    <tr className={correction ? "sr-corrected" : warning ? "sr-warning" : "sr-bad"}>
      <td className="sr-right">{problem.row > 0 && f.number(problem.row)}</td>
      <td>{problem.id}</td>
      <td>{field}</td>
      <td>
        {correctable ? (
          <TextInput
            size="xs"
            aria-label={t("import.mend", { field, row: problem.row })}
            defaultValue={correction?.value ?? cell}
            error={!correction && !warning}
            onBlur={(e) =>
              e.currentTarget.value !== (correction?.value ?? cell) &&
              onCorrect({ row: problem.row, field: problem.field, value: e.currentTarget.value })
            }
            data-testid={`mend-${problem.row}-${problem.field}`}
          />
        ) : (
          <Mono>{problem.value}</Mono>
        )}
      </td>
      <td>
        {correction ? (
          <span data-testid={`mended-${problem.row}-${problem.field}`}>{t("import.mended-check")}</span>
        ) : (
          reason(problem, field)
        )}
      </td>
    </tr>
  );
}

export function ImportProblems(props: {
  title: string;
  problems: RowProblem[];
  /** The further rows that the report only counts. */
  unlisted?: UnlistedRows[] | undefined;
  /** The problems are warnings: their rows are still imported. */
  warnings?: boolean;
  /** The import type, such as `epcis` or `orders`. */
  importType: string;
  /** The spreadsheet's fields. Only these can be corrected. */
  fields: ImportPreview["fields"];
  corrections: CorrectedCell[];
  onCorrect: ((cell: CorrectedCell) => void) | null;
}) {
  const { t, f } = useLocale();
  const [opened, setOpened] = useState<string[]>([]);
  const ungrouped = (problems: RowProblem[]) => problems.map((problem) => [problem]);
  const isOpen = (group: RowProblem[]) =>
    group.some((p) => opened.includes(groupKey(p)) || findCorrection(p, props.corrections));
  const lines = props.warnings
    ? groupProblems(props.problems).flatMap((group) => (isOpen(group) ? ungrouped(group) : [group]))
    : ungrouped(props.problems);
  const more = Math.max(0, lines.length - MAX_LINES) + countUnlisted(props.unlisted);
  const line = ([p, ...duplicates]: RowProblem[], n: number) => {
    if (!p) return null;
    const key = `${n}:${p.row}:${p.field}:${p.value}`;
    return duplicates.length > 0 ? (
      <ProblemGroupRow
        key={key}
        problem={p}
        rows={affectedRows([p, ...duplicates]).size}
        onOpen={() => setOpened([...opened, groupKey(p)])}
      />
    ) : (
      <ProblemRow
        key={key}
        problem={p}
        warning={!!props.warnings}
        correction={findCorrection(p, props.corrections)}
        fields={props.fields}
        onCorrect={props.onCorrect}
      />
    );
  };
  return (
    <Section title={props.title} id="import-problems">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <div className="sr-grid-box" tabIndex={0} role="group" aria-label={props.title}>
        <table className="sr-grid">
          <thead>
            <tr>
              {[props.importType === "epcis" ? "event" : "row", "id", "field", "value", "reason"].map((name) => (
                <th key={name} scope="col" className={name === "event" || name === "row" ? "sr-right" : undefined}>
                  {t(`import.head.${name}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>{lines.slice(0, MAX_LINES).map(line)}</tbody>
        </table>
      </div>
      {more > 0 && <SoftParagraph>{t("import.and-more", { count: more, total: f.number(more) })}</SoftParagraph>}
    </Section>
  );
}
