// Form field for one item's serial number. Input that looks like a range needs confirmation, since it would be signed
// as one item.

import { Checkbox, TextInput } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { CustomField, CustomFieldProps } from "../../../shared/form/spec";

/** The plain text, or text that the user has confirmed as a single number. */
type SerialInput = string | { confirmed: string } | undefined;

const RANGE_SEPARATOR = /\s*(?:[-–—~…,;、至到]+|\.{2,}|\sto\s|\sbis\s)\s*/gi;
const SERIAL_PATTERN = /^(.*\D|)(\d+)(\D*)$/;

/** Whether the text is two ascending numbers of one series: `SN0001-SN0500`, `SN0001~0500`. */
export function looksLikeRange(input: string): boolean {
  const text = input.normalize("NFKC").trim().toUpperCase();
  return [...text.matchAll(RANGE_SEPARATOR)].some((separator) => {
    const [, series, first] = SERIAL_PATTERN.exec(text.slice(0, separator.index)) ?? [];
    const [, lastSeries, last] = SERIAL_PATTERN.exec(text.slice(separator.index + separator[0].length)) ?? [];
    return first && last && (lastSeries === series || lastSeries === "") && BigInt(last) > BigInt(first);
  });
}

const serialText = (value: SerialInput): string => (typeof value === "object" ? value.confirmed : (value ?? ""));

function SerialField({ value, problems, label, set, path }: CustomFieldProps) {
  const { t } = useTranslation();
  const text = serialText(value as SerialInput);
  const [problem] = problems;
  return (
    <>
      <TextInput
        label={label}
        withAsterisk
        error={problem && errorMessage(t, problem)}
        value={text}
        onChange={(event) => set(event.currentTarget.value)}
        data-testid={`field-${path}`}
      />
      {looksLikeRange(text) && (
        <Checkbox
          mt="xs"
          label={t("forms.one-serial")}
          checked={typeof value === "object"}
          onChange={(event) => set(event.currentTarget.checked ? { confirmed: text } : text)}
          data-testid="one-serial"
        />
      )}
    </>
  );
}

export const serialNumberField: CustomField = {
  Input: SerialField,
  parse(value) {
    const text = serialText(value as SerialInput).trim();
    if (typeof value === "string" && looksLikeRange(text)) return { problem: "serial-range", values: { text } };
    return text ? { value: text } : {};
  },
  fill: String,
};
