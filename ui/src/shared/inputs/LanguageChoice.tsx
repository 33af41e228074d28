// The choice of language on a screen without the top bar. Each language stands in view under its own name.

import { useTranslation } from "react-i18next";

export const LANGUAGE_TAGS = ["en", "zh", "de"];

export function LanguageChoice({ onChange }: { onChange(language: string): void }) {
  const { t, i18n } = useTranslation();
  return (
    <fieldset className="sr-languages" aria-label={t("settings.language")} data-testid="language-switch">
      {LANGUAGE_TAGS.map((tag) => (
        <button
          key={tag}
          type="button"
          lang={tag}
          aria-pressed={tag === i18n.language}
          onClick={() => onChange(tag)}
          data-testid={`language-${tag}`}
        >
          {t(`languages.own.${tag}`)}
        </button>
      ))}
    </fieldset>
  );
}
