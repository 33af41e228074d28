// Input for a recovery kit's phrase, with a word count and an error message.

import { Textarea } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";

const PHRASE_WORD_COUNT = 24;

/** Counts the words typed so far, ignoring the numbering printed before them. */
export function countWords(text: string): number {
  return text.split(/[\s,]+/).filter((word) => /[^\d.):]/.test(word)).length;
}

export function RecoveryPhraseInput({
  value,
  error,
  onChange,
}: {
  value: string;
  error: UserError | null;
  onChange(value: string): void;
}) {
  const { t } = useTranslation();
  const scanned = value.trimStart().startsWith("sealroad-kit");
  return (
    <Textarea
      label={t("keyring.words")}
      description={t("keyring.words-why")}
      autosize
      minRows={3}
      value={value}
      error={error ? errorMessage(t, error) : null}
      onChange={(e) => onChange(e.currentTarget.value)}
      inputContainer={(input) => (
        <>
          {input}
          <span className="sr-soft sr-phrase-count" role="status" data-testid="words-count">
            {scanned
              ? t("keyring.words-scanned")
              : t("keyring.words-count", { value: countWords(value), of: PHRASE_WORD_COUNT })}
          </span>
        </>
      )}
      classNames={{ input: "sr-phrase" }}
      autoComplete="off"
      autoCapitalize="none"
      autoCorrect="off"
      spellCheck={false}
      data-testid="words"
    />
  );
}
