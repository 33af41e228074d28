// Lists the questions of an import: formats of columns, terms that rows leave out, and values that were not understood.

import { Radio, TextInput } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { ImportOptions, ImportPreview, ImportQuestion, ImportValue, ValueQuestion } from "../../../api/generated";
import { SecondaryButton, Section, SoftParagraph } from "../../../components/Blocks";
import { Pager } from "../../../shared/list/Pager";
import { useFormatValue } from "./useFormatValue";
import { ValueQuestionField } from "./ValueQuestion";

const PAGE_QUESTIONS = 10;
const CHOICE_FIELDS = ["mode", "currency", "incoterm", "weights"];

function FormatQuestions({
  questions,
  onAnswer,
}: {
  questions: ImportQuestion[];
  onAnswer(field: string, format: string): void;
}) {
  const { t } = useTranslation();
  const formatValue = useFormatValue();
  const label = (format: string, value: ImportValue) => {
    if (value.type === "mode" || value.type === "text") return formatValue(value);
    // Without grouping, "1,250" cannot be mistaken for the other reading.
    const isInteger = value.type === "number" && !value.value.includes(".");
    return t(`import.formats.${format}`, { value: isInteger ? value.value : formatValue(value) });
  };
  return (
    <>
      {questions.map(({ field, column, example, readings, chosen }) => (
        <Radio.Group
          key={field}
          mb={12}
          label={
            CHOICE_FIELDS.includes(field) ? t(`import.question-${field}`) : t("import.question", { column, example })
          }
          value={chosen}
          onChange={(format) => onAnswer(field, format)}
        >
          <div className={readings[0]?.[1].type === "text" ? "sr-list-controls" : undefined}>
            {readings.map(([format, value]) => (
              <Radio key={format} mt={4} mr={12} value={format} label={label(format, value)} />
            ))}
          </div>
        </Radio.Group>
      ))}
    </>
  );
}

/** It gets only the questions on the page, so that nothing is accepted unseen. */
function AcceptSuggestions(props: { questions: ValueQuestion[]; onAccept(answers: [string, string][]): void }) {
  const { t } = useTranslation();
  const answers = props.questions.flatMap<[string, string]>(({ id, suggestion }) =>
    suggestion ? [[id, suggestion]] : [],
  );
  if (answers.length < 2) return null;
  return (
    <SecondaryButton mb={12} onClick={() => props.onAccept(answers)}>
      {t("import.answers.accept-suggestions", { n: answers.length })}
    </SecondaryButton>
  );
}

export function ImportQuestions(props: {
  preview: ImportPreview;
  /** Those of the report that are to be shown. */
  questions: ValueQuestion[];
  choices: ImportOptions;
  onChoose(choices: ImportOptions): void;
}) {
  const { t } = useTranslation();
  const [view, setView] = useState({ text: "", offset: 0 });
  const { preview, questions: all, choices, onChoose } = props;
  const unlisted = preview.report.unlisted_questions;
  if (all.length === 0 && !preview.questions?.length) return null;
  const matching = all.filter(({ text }) => text.toLowerCase().includes(view.text.toLowerCase()));
  const offset = view.offset < matching.length ? view.offset : 0;
  const page = matching.slice(offset, offset + PAGE_QUESTIONS);
  const open = matching.filter(({ id, answer }) => answer === null && !choices.answers?.[id]);
  // Only one column can fill a field.
  const similarTo = ({ topic, answer }: ValueQuestion) =>
    answer === null || (topic === "column" && answer !== "ignore")
      ? []
      : open.filter((other) => other.topic === topic && other.choices.some(([choice]) => choice === answer));
  // An article that resembles a known one is more likely a misspelling than a new product.
  const unknownProducts = open.filter(
    (question) => question.topic !== "similar-product" && question.choices.some(([choice]) => choice === "new-product"),
  );
  const give = (given: [string, string][]) =>
    onChoose({ answers: { ...choices.answers, ...Object.fromEntries(given) } });
  const onAnswer = (answered: ValueQuestion[], answer: string) => give(answered.map(({ id }) => [id, answer]));
  return (
    <Section title={t("import.questions")} id="import-questions">
      <FormatQuestions
        questions={preview.questions ?? []}
        onAnswer={(field, format) => onChoose({ formats: { ...choices.formats, [field]: format } })}
      />
      {(all.length > PAGE_QUESTIONS || view.text) && (
        <TextInput
          mb={12}
          maw={320}
          label={t("import.answers.search")}
          value={view.text}
          onChange={(event) => setView({ text: event.currentTarget.value, offset: 0 })}
        />
      )}
      {unknownProducts.length > 1 && (
        <SecondaryButton
          mb={12}
          onClick={() => onAnswer(unknownProducts, "new-product")}
          data-testid="import-create-products"
        >
          {t("import.answers.create-products", { n: unknownProducts.length })}
        </SecondaryButton>
      )}
      {page.map((question) => (
        <ValueQuestionField key={question.id} question={question} similar={similarTo(question)} onAnswer={onAnswer} />
      ))}
      <AcceptSuggestions questions={page.filter((question) => open.includes(question))} onAccept={give} />
      <Pager
        offset={offset}
        size={PAGE_QUESTIONS}
        total={matching.length}
        onTurn={(next) => setView({ ...view, offset: next })}
      />
      {unlisted && <SoftParagraph>{t("import.answers.more", { n: unlisted })}</SoftParagraph>}
    </Section>
  );
}
