// Previews a status sheet or document: what is new, what is known, and what will wait for a decision.

import type { ComponentProps } from "react";
import type { StatusReport } from "../../../api/generated";
import { Soft } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import type { Preview } from "./Preview";
import { ImportProblems } from "./Problems";
import { ImportReading } from "./Reading";
import { ImportNotes } from "./ReadOptions";
import { StartBar } from "./StartBar";
import { StatusLines } from "./StatusLines";
import { RowTally } from "./Tally";

const COUNTS = ["new", "repeats", "conflicts", "unmatched"] as const;

export function StatusPreview(props: ComponentProps<typeof Preview> & { status: StatusReport }) {
  const { t, f } = useLocale();
  const { preview, status, corrections, onChoose } = props;
  const { report, questions = [] } = preview;
  const hasOpenQuestions = questions.some((question) => !question.chosen);
  const unread = report.refused.filter(({ code }) => !code.startsWith("status.") && code !== "import.question-open");
  const problems = status.conflicts + status.unmatched;
  // A watched file may have nothing left to sign, and its questions must still be closed.
  const hasAnswers = Object.keys({ ...props.choices.answers, ...props.choices.formats }).length > 0;
  const label =
    status.new === 0 && problems > 0 ? t("tracking.decide") : t("import.start-events", { count: status.new });
  return (
    <>
      <ImportNotes report={report} onHiddenRows={(hidden_rows) => onChoose({ hidden_rows })} />
      <ImportReading preview={preview} choices={props.choices} onChoose={onChoose} />
      <ul className="sr-counts sr-status-counts" data-testid="import-counts">
        {COUNTS.filter((name) => name === "new" || status[name] > 0).map((name) => (
          <li key={name}>
            <strong>{f.number(status[name])}</strong> {t(`tracking.counts.${name}`)}
          </li>
        ))}
      </ul>
      <RowTally report={report} />
      <StartBar
        {...props}
        label={label}
        hasWork={status.new + problems > 0}
        hasAnswers={hasAnswers}
        onStart={() => props.onStart(status.new)}
      >
        {status.new > 0 && problems > 0 && <Soft>{t("tracking.decide-later")}</Soft>}
      </StartBar>
      {unread.length > 0 && !hasOpenQuestions && (
        <ImportProblems
          title={t("import.to-mend")}
          problems={unread}
          importType={preview.as}
          fields={preview.fields}
          corrections={[]}
          onCorrect={(cell) =>
            props.onCorrectionsChange([
              ...corrections.filter((c) => c.row !== cell.row || c.field !== cell.field),
              cell,
            ])
          }
        />
      )}
      <StatusLines outcome="conflict" lines={status.lines} total={status.conflicts} />
      <StatusLines outcome="unmatched" lines={status.lines} total={status.unmatched} />
      <StatusLines outcome="new" lines={status.lines} total={status.new} />
    </>
  );
}
