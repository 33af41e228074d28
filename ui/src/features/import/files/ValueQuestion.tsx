// One question about a value, a column or a total. The core words it and its choices.

import { Group, Radio, TextInput } from "@mantine/core";
import type { ValueQuestion } from "../../../api/generated";
import { QuietButton, Warning } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { joinParts, useLocale } from "../../../shared/format/format";

/** More choices than these go into a list. */
const MAX_RADIOS = 6;
/** Choices that stay one click away. */
const QUICK_CHOICES = ["ignore", "skip", "text"];

function Suggestion({ question, onAccept }: { question: ValueQuestion; onAccept(answer: string): void }) {
  const { t } = useLocale();
  const suggested = question.choices.find(([choice]) => choice === question.suggestion);
  if (!suggested || question.answer !== null) return null;
  const [choice, label] = suggested;
  return <QuietButton onClick={() => onAccept(choice)}>{t("import.answers.suggestion", { value: label })}</QuietButton>;
}

export function ValueQuestionField(props: {
  question: ValueQuestion;
  /** The open questions that could take the same answer. */
  similar: ValueQuestion[];
  onAnswer(questions: ValueQuestion[], answer: string): void;
}) {
  const { t, f } = useLocale();
  const { question, similar } = props;
  const { text, choices, answer, invalid } = question;
  const give = (given: string) => props.onAnswer([question], given);
  const radios = choices.filter(([choice]) => choices.length <= MAX_RADIOS || QUICK_CHOICES.includes(choice));
  const listed = choices.filter((choice) => !radios.includes(choice));
  const among = (some: typeof choices) => (some.some(([choice]) => choice === answer) ? answer : null);
  const typed = invalid ?? (among(choices) ? "" : (answer ?? ""));
  const [row] = question.first_rows;
  const memory = t(question.was_remembered ? "import.answers.remembered" : "import.answers.will-remember");
  const description = joinParts(
    t("import.answers.rows", { n: f.number(question.rows) }),
    row !== undefined && t("import.answers.first-row", { row }),
    answer === null ? question.meanwhile : question.is_remembered && memory,
  );
  return (
    <Radio.Group mb={12} label={text} description={description} value={among(radios)} onChange={give}>
      <Group mt={4} gap={12}>
        {radios.map(([choice, label]) => (
          <Radio key={choice} value={choice} label={label} />
        ))}
        {listed.length > 0 && (
          <Select
            size="xs"
            w={260}
            searchable
            aria-label={t("import.answers.choose")}
            placeholder={t("import.answers.choose")}
            value={among(listed)}
            data={listed.map(([value, label]) => ({ value, label }))}
            onChange={(choice) => choice && give(choice)}
          />
        )}
        {question.accepts_text && (
          <TextInput
            key={typed}
            size="xs"
            w={320}
            aria-label={t("import.answers.type")}
            placeholder={t("import.answers.type")}
            defaultValue={typed}
            error={invalid !== null}
            onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
            onBlur={({ currentTarget }) => currentTarget.value.trim() !== typed && give(currentTarget.value.trim())}
          />
        )}
        <Suggestion question={question} onAccept={give} />
        {answer !== null && <QuietButton onClick={() => give("")}>{t("import.answers.clear")}</QuietButton>}
        {answer !== null && similar.length > 1 && (
          <QuietButton onClick={() => props.onAnswer(similar, answer)}>
            {t("import.answers.same", { n: f.number(similar.length) })}
          </QuietButton>
        )}
      </Group>
      {invalid !== null && <Warning role="alert">{t("import.answers.invalid", { value: invalid })}</Warning>}
    </Radio.Group>
  );
}
