// Sets up i18next, merging the translations of all folders and loading each language on demand.

import i18next, { type FormatterModule } from "i18next";
import { initReactI18next } from "react-i18next";

export type MessageTree = { [key: string]: string | MessageTree };

/** Supported languages with their `Intl` locale tags. */
export const LANGUAGES = { en: "en-GB", zh: "zh-CN", de: "de-DE" } as const;
export type Language = keyof typeof LANGUAGES;

/** Each language is a separate chunk, so that only those in use take memory. */
const LOCALE_LOADERS: Record<Language, () => Promise<{ files: Record<string, MessageTree> }>> = {
  en: () => import("./words/en"),
  zh: () => import("./words/zh"),
  de: () => import("./words/de"),
};

/** Deep-merges two message trees. */
function mergeTrees(one: MessageTree, other: MessageTree): MessageTree {
  const both = { ...one };
  for (const [key, inner] of Object.entries(other)) {
    const here = both[key];
    both[key] = typeof here === "object" && typeof inner === "object" ? mergeTrees(here, inner) : inner;
  }
  return both;
}

/**
 * Loads all messages of a language. Each system adds its own to the shared sections: kinds, actions, fields, values,
 * states.
 */
export async function loadMessages(language: Language): Promise<MessageTree> {
  const { files } = await LOCALE_LOADERS[language]();
  return Object.values(files).reduce(mergeTrees, {});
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

i18next
  .use(initReactI18next)
  .use(COUNT_FORMATTER)
  .init({
    resources: {},
    lng: languageFor("system"),
    fallbackLng: "en",
    interpolation: { escapeValue: false, prefix: "{", suffix: "}", alwaysFormat: true },
    returnNull: false,
    // Re-render when a language is added, for views that use all languages, such as the command search.
    react: { bindI18nStore: "added" },
  });

export { i18next };
