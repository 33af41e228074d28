// Sets up i18next, loading each language from `locales/` on demand.

import i18next, { type FormatterModule, type PostProcessorModule } from "i18next";
import { initReactI18next } from "react-i18next";

type Messages = Record<string, string>;

/** Supported languages with their `Intl` locale tags. */
export const LANGUAGES = { en: "en-GB", zh: "zh-CN", de: "de-DE" } as const;
export type Language = keyof typeof LANGUAGES;

/** The catalogue's files, without those that only the core or the standalone pages read. */
const CATALOGUE_FILES = import.meta.glob<Messages>(
  [
    "../../../locales/*/*/*.json",
    "!../../../locales/*/{app/http,cli/terminal,customs/checks,import/report,goods/passport-page,goods/verifier,print/pdf}.json",
  ],
  { import: "default" },
);

/** Loads all messages of a language. */
export async function loadMessages(language: Language): Promise<Messages> {
  const files = Object.entries(CATALOGUE_FILES).filter(([path]) => path.includes(`/${language}/`));
  return Object.assign({}, ...(await Promise.all(files.map(([, load]) => load()))));
}

/** Registers a language's messages with i18next, unless already loaded. */
export async function loadLanguage(language: Language): Promise<void> {
  if (!i18next.hasResourceBundle(language, "translation"))
    i18next.addResourceBundle(language, "translation", await loadMessages(language), false, false, {
      silent: false,
      skipCopy: true,
    });
}

/** Loads all languages. */
export async function loadAllLanguages(): Promise<void> {
  await Promise.all((Object.keys(LANGUAGES) as Language[]).map(loadLanguage));
}

/** Resolves a language setting; `system` uses the browser's preferences. */
export function languageFor(setting: string, preferred: readonly string[] = navigator.languages): Language {
  if (setting in LANGUAGES) return setting as Language;
  for (const tag of preferred) {
    const base = tag.slice(0, 2).toLowerCase();
    if (base in LANGUAGES) return base as Language;
  }
  return "en";
}

/** Formats `count` values with the language's digit separators, like all other numbers. */
const COUNT_FORMATTER: FormatterModule = {
  type: "formatter",
  init() {},
  add() {},
  addCached() {},
  format(value, _format, language, options) {
    if (options?.interpolationkey !== "count" || typeof value !== "number" || value < 1_000) return value;
    return value.toLocaleString(LANGUAGES[(language ?? "en") as Language]);
  },
};

/** Many firms' names end in "Ltd.", and many messages end in a name. */
const ONE_FULL_STOP: PostProcessorModule = {
  type: "postProcessor",
  name: "one-full-stop",
  process: (text) => text.replace(/(\p{L})\.\.(?= |$)/gu, "$1."),
};

i18next
  .use(initReactI18next)
  .use(ONE_FULL_STOP)
  .use(COUNT_FORMATTER)
  .init({
    resources: {},
    lng: languageFor("system"),
    fallbackLng: "en",
    keySeparator: false,
    interpolation: { escapeValue: false, prefix: "{", suffix: "}", alwaysFormat: true },
    postProcess: ONE_FULL_STOP.name,
    returnNull: false,
    // Re-render when a language is added, for views that use all languages, such as the command search.
    react: { bindI18nStore: "added" },
  });

export { i18next };
