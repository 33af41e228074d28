// Asks how to parse ambiguous import columns, showing an example for each format, and which mode of transport,
// currency or Incoterm to use for rows without one.

import { Radio } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { ImportQuestion, ImportValue } from "../../../api/generated";
import { Section } from "../../../components/Blocks";
import { useFormatValue } from "./useFormatValue";

const CHOICE_FIELDS = ["mode", "currency", "incoterm", "weights"];

export function ImportQuestions({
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
  if (questions.length === 0) return null;
  return (
    <Section title={t("import.questions")} id="import-questions">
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
    </Section>
  );
}
