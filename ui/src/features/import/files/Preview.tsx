// Previews an import before anything is signed: how it is read, errors to correct and the parsed values.

import type { CorrectedCell, ImportOptions, ImportPreview, RowProblem, UnlistedRows } from "../../../api/generated";
import { Banner } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { CommonValues } from "./CommonValues";
import { EventGoods, hasGoodsToSign } from "./EventGoods";
import { affectedRows, countCorrectedRows, countUnlisted, ImportProblems } from "./Problems";
import { ImportReading } from "./Reading";
import { ImportNotes } from "./ReadOptions";
import { ShopSummary } from "./ShopSummary";
import { StartBar } from "./StartBar";
import { RowTally } from "./Tally";
import { Conflicts, ImportValueTables, unchangedRows } from "./Values";

/** Whether a question or a note already covers this problem. */
const isCoveredByQuestion = (code: string) =>
  /^import\.(number-ambiguous|date-ambiguous|mode-assumed|term-assumed|row-hidden|refused-whole|question-open)$/.test(
    code,
  );
const uncoveredProblems = (problems: RowProblem[]) => problems.filter((problem) => !isCoveredByQuestion(problem.code));
const uncoveredRows = (unlisted: UnlistedRows[] = []) =>
  unlisted.filter(({ codes }) => !codes.every(isCoveredByQuestion));
const countUncovered = (problems: RowProblem[], unlisted?: UnlistedRows[]) =>
  affectedRows(uncoveredProblems(problems)).size + countUnlisted(uncoveredRows(unlisted));

function RowCounts({ preview, correctedRows }: { preview: ImportPreview; correctedRows: number }) {
  const { t, f } = useLocale();
  const { report, values } = preview;
  const outcome: Array<[string, number]> = values
    ? (["new", "changed", "unchanged", "conflicts"] as const).map((name) => [
        name,
        name === "unchanged" ? unchangedRows(values).count : values[name],
      ])
    : [["accepted", report.accepted]];
  const parts: Array<[string, number]> = [
    [preview.as === "epcis" ? "events" : "rows", report.rows],
    ...outcome,
    ["refused", countUncovered(report.refused, report.unlisted_refused) - correctedRows],
    ["mended", correctedRows],
    ["doubtful", countUncovered(report.doubtful, report.unlisted_doubtful)],
  ];
  return (
    <ul className="sr-counts" data-testid="import-counts">
      {parts
        .filter(([name, count]) => count > 0 || ["rows", "events", "accepted"].includes(name))
        .map(([name, count]) => (
          <li key={name}>
            <strong>{f.number(count)}</strong> {t(`import.${name}`, { count })}
          </li>
        ))}
    </ul>
  );
}

function startLabel({ as, platform, report }: ImportPreview, count: number): string {
  if (platform) return "import.shop.start";
  if (as !== "epcis") return "import.start";
  return count === 0 && hasGoodsToSign(report) ? "mapping.start" : "import.start-events";
}

export function Preview(props: {
  preview: ImportPreview;
  choices: ImportOptions;
  corrections: CorrectedCell[];
  onCorrectionsChange(corrections: CorrectedCell[]): void;
  onChoose(choices: ImportOptions): void;
  onStart(count: number): void;
  onChooseAnotherFile(): void;
  busy: boolean;
}) {
  const { t, f } = useLocale();
  const { preview, corrections: correctedCells, onChoose } = props;
  const { report, values, questions = [] } = preview;
  const correctCell = (cell: CorrectedCell) =>
    props.onCorrectionsChange([...correctedCells.filter((c) => c.row !== cell.row || c.field !== cell.field), cell]);
  const correctedRows = countCorrectedRows(report.refused, correctedCells);
  const readyCount = values ? values.new + values.changed : report.accepted + correctedRows;
  const ownErrors = report.refused.filter(
    ({ code, field }) => code !== "import.refused-whole" && (code !== "import.question-open" || field),
  );
  const hasOpenQuestions = questions.some((question) => !question.chosen);
  const Defaults = preview.platform ? ShopSummary : CommonValues;
  const renderProblems = (title: string, items: RowProblem[], warnings = false) =>
    items.length > 0 && (
      <ImportProblems
        title={title}
        problems={items}
        unlisted={uncoveredRows(warnings ? report.unlisted_doubtful : report.unlisted_refused)}
        warnings={warnings}
        importType={preview.as}
        fields={preview.fields}
        corrections={correctedCells}
        onCorrect={correctCell}
      />
    );
  return (
    <>
      <Defaults preview={preview} values={props.choices.defaults} onChange={(defaults) => onChoose({ defaults })} />
      {report.already_imported && (
        <Banner tone="late" title={t("import.before", { time: f.time(report.already_imported) })} id="import-before">
          {t("import.before-why")}
        </Banner>
      )}
      <ImportNotes report={report} onHiddenRows={(hidden_rows) => onChoose({ hidden_rows })} />
      <ImportReading preview={preview} choices={props.choices} onChoose={onChoose} />
      <RowCounts preview={preview} correctedRows={correctedRows} />
      <RowTally report={report} />
      <StartBar
        {...props}
        label={t(startLabel(preview, readyCount), { count: readyCount })}
        hasWork={readyCount + correctedRows > 0 || hasGoodsToSign(report)}
        hasAnswers={report.refused.length === 0 && Object.keys(props.choices.answers ?? {}).length > 0}
        onStart={() => props.onStart(Math.max(readyCount, report.accepted + correctedRows))}
      />
      {preview.as === "epcis" && <EventGoods report={report} choices={props.choices} onChoose={onChoose} />}
      {values && <Conflicts values={values} onChoose={onChoose} />}
      {renderProblems(t("import.to-mend"), hasOpenQuestions ? uncoveredProblems(report.refused) : ownErrors)}
      {renderProblems(t("import.to-look"), uncoveredProblems(report.doubtful), true)}
      {values && !hasOpenQuestions && <ImportValueTables values={values} fields={preview.fields} />}
    </>
  );
}
