// Shows how a file is read: its questions, statuses and columns. What the firm has confirmed is behind one link.

import { useState } from "react";
import type { ImportOptions, ImportPreview, Reading } from "../../../api/generated";
import { SoftParagraph, UnfoldButton, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { ReadingGrid } from "../readings/ReadingGrid";
import { ImportQuestions } from "./Questions";

/** The fields that are put together from several columns, and the meaning of an unread one. */
const SHARED_MEANINGS = ["address", "ship_to", "role", "ignore"];

/** The headers of a B/L, which stands in for the number of a shipment that has none. */
const BILL_HEADER = /b\/l|\b([hm]bl|hawb)\b|bill of lading|konnossement|[提分]单号/i;

/** The answers that take a field from the columns which have it, since another column gets it. */
function displacedColumns({ as, platform, report }: ImportPreview, field: string): Record<string, string> {
  const columns = report.reading?.columns ?? [];
  if (platform || SHARED_MEANINGS.includes(field)) return {};
  const lacksBill = as === "shipments" && columns.every(({ meaning }) => meaning !== "bill_of_lading");
  const isBill = (header: string) => field === "number" && lacksBill && BILL_HEADER.test(header);
  const displaced = columns.filter(({ meaning }) => meaning === field);
  return Object.fromEntries(displaced.map(({ id, text }) => [id, isBill(text) ? "bill_of_lading" : "ignore"]));
}

/** The required fields that nothing fills. */
function missingFields({ fields, mapping, platform, report }: ImportPreview, choices: ImportOptions): string[] {
  const columns = report.reading?.columns;
  if (!columns || platform) return [];
  const isFilled = (field: string) =>
    columns.some(({ meaning }) => meaning === field) || mapping.defaults[field] || choices.defaults?.[field];
  return fields.filter(([field, required]) => required && !isFilled(field)).map(([field]) => field);
}

export function ImportReading(props: {
  preview: ImportPreview;
  choices: ImportOptions;
  onChoose(choices: ImportOptions): void;
}) {
  const { t, f } = useLocale();
  const [showsAll, setShowsAll] = useState(false);
  const { preview, choices, onChoose } = props;
  const { reading, questions = [] } = preview.report;
  const columns = reading?.columns ?? [];
  const statuses = reading?.statuses ?? [];
  const missing = missingFields(preview, choices);
  const isFresh = ({ id, is_new }: Reading) => is_new || choices.answers?.[id] !== undefined;
  const freshColumns = missing.length > 0 ? columns : columns.filter(isFresh);
  const freshStatuses = statuses.filter(isFresh);
  const freshQuestions = questions.filter((question) => !question.was_remembered);
  const freshCount = freshColumns.length + freshStatuses.length + freshQuestions.length;
  const confirmedCount = columns.length + statuses.length + questions.length - freshCount;
  const answer = (answers: Record<string, string>) => onChoose({ answers: { ...choices.answers, ...answers } });
  const emptyLast = (some: Reading[]) => [...some].sort((a, b) => Number(a.rows === 0) - Number(b.rows === 0));
  return (
    <>
      {missing.length > 0 && (
        <Warning role="status">
          {t("import.missing", { fields: f.list(missing.map((field) => t(`import.fields.${field}`, field))) })}
        </Warning>
      )}
      <ImportQuestions {...props} questions={showsAll ? questions : freshQuestions} />
      <ReadingGrid
        id="import-statuses"
        title={t("import.review.statuses")}
        readings={showsAll ? statuses : freshStatuses}
        onChange={({ id }, meaning) => answer({ [id]: meaning })}
      />
      {!!reading?.unlisted && (
        <SoftParagraph>{t("import.review.unlisted", { n: f.number(reading.unlisted) })}</SoftParagraph>
      )}
      <ReadingGrid
        id="import-columns"
        title={t("import.review.columns")}
        readings={emptyLast(showsAll ? columns : freshColumns)}
        onChange={({ id }, field) => answer({ ...displacedColumns(preview, field), [id]: field })}
      />
      {confirmedCount > 0 && (
        <p>
          <UnfoldButton aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)} data-testid="import-confirmed">
            {t(showsAll ? "import.review.hide-confirmed" : "import.review.show-confirmed", {
              n: f.number(confirmedCount),
            })}
          </UnfoldButton>
        </p>
      )}
    </>
  );
}
