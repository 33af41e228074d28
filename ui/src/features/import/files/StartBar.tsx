// The totals that an import will come to, and the one button that confirms its reading and signs it.

import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import type { ImportPreview, ReadingTotal } from "../../../api/generated";
import { ButtonRow, Soft } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { minorDigits } from "../../../shared/format/money";
import { useFormatValue } from "./useFormatValue";

/** The totals whose unit is a currency. */
const AMOUNTS = ["total", "amount", "paid", "balance", "refunded"];

function Totals({ totals }: { totals: ReadingTotal[] }) {
  const { t, f } = useLocale();
  const formatValue = useFormatValue();
  if (totals.length === 0) return null;
  const describe = ({ name, unit, value }: ReadingTotal) => {
    if (AMOUNTS.includes(name) && unit)
      return f.money({ amount: Math.round(Number(value) * 10 ** minorDigits(unit)), currency: unit });
    const number = formatValue({ type: "number", value });
    return name === "status" || !unit
      ? number
      : `${number} ${t(`units.${unit}`, { count: Number(value), defaultValue: unit })}`;
  };
  return (
    <ul className="sr-import-totals" aria-label={t("import.review.totals")} data-testid="import-totals">
      {totals.map((total) => (
        <li key={`${total.name} ${total.unit} ${total.label}`}>
          <Soft>{total.label}</Soft> <strong>{describe(total)}</strong>
        </li>
      ))}
    </ul>
  );
}

export function StartBar(props: {
  preview: ImportPreview;
  label: string;
  /** Whether there is anything to sign or to decide. */
  hasWork: boolean;
  /** Whether the user has answered something that later files should know. */
  hasAnswers: boolean;
  busy: boolean;
  onStart(): void;
  onChooseAnotherFile(): void;
  children?: ReactNode;
}) {
  const { t } = useLocale();
  const { report, questions = [] } = props.preview;
  const hasOpenQuestions = questions.some((question) => !question.chosen);
  const hasNewReadings = !!report.reading?.new;
  // A reading under which no row can be imported is hardly one to confirm.
  const onlyConfirms = !props.hasWork && (props.hasAnswers || (hasNewReadings && report.refused.length === 0));
  return (
    <div className="sr-import-start">
      <Totals totals={report.reading?.totals ?? []} />
      <ButtonRow>
        <Button
          onClick={props.onStart}
          disabled={hasOpenQuestions || !(props.hasWork || onlyConfirms)}
          loading={props.busy}
          data-testid="import-start"
        >
          {onlyConfirms ? t("import.review.confirm") : props.label}
        </Button>
        <Button variant="default" onClick={props.onChooseAnotherFile}>
          {t("import.other")}
        </Button>
        {hasOpenQuestions && <span className="sr-warn">{t("import.answer-first")}</span>}
        {!hasOpenQuestions && hasNewReadings && props.hasWork && <Soft>{t("import.review.confirms")}</Soft>}
        {props.children}
      </ButtonRow>
    </div>
  );
}
