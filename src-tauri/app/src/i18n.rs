//! Translates message codes into three languages, for the CLI and for exported reports. The catalogues are
//! `assets/words/<theme>.<language>.json`: one object each, mapping a code to a message with `{name}` placeholders.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

/// A supported language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Language {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
    /// German.
    De,
}

impl Language {
    /// Parses a locale name such as `de_DE.UTF-8`, `zh_CN` or `zh-Hans`; falls back to English.
    #[must_use]
    pub fn from_locale(locale: &str) -> Self {
        match locale.get(..2) {
            Some("zh") => Self::Zh,
            Some("de") => Self::De,
            _ => Self::En,
        }
    }

    /// Returns the language tag used in calls.
    pub const fn tag(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::Zh => "zh",
            Self::De => "de",
        }
    }

    /// Overrides the settings and the environment for this process (`--lang`).
    pub fn set_override(self) {
        // The first override wins.
        let _chosen = LANGUAGE_OVERRIDE.set(self);
    }

    /// Returns the language passed to [`set_override`](Self::set_override).
    pub(crate) fn current_override() -> Option<Self> {
        LANGUAGE_OVERRIDE.get().copied()
    }

    /// Reads the language from the first of `LC_ALL`, `LC_MESSAGES` and `LANG` that is set.
    #[must_use]
    pub fn from_environment() -> Self {
        let set = ["LC_ALL", "LC_MESSAGES", "LANG"]
            .into_iter()
            .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
        set.map_or(Self::En, |locale| Self::from_locale(&locale))
    }
}

static LANGUAGE_OVERRIDE: OnceLock<Language> = OnceLock::new();

type Catalog = BTreeMap<String, String>;

macro_rules! theme {
    ($name:literal) => {
        [
            include_str!(concat!("../../../assets/words/", $name, ".en.json")),
            include_str!(concat!("../../../assets/words/", $name, ".zh.json")),
            include_str!(concat!("../../../assets/words/", $name, ".de.json")),
        ]
    };
}

/// The catalogue files of each theme, in the order en, zh, de.
const THEMES: [[&str; 3]; 7] = [
    theme!("rules"),
    theme!("errors"),
    theme!("import"),
    theme!("kit"),
    theme!("verify"),
    theme!("terminal"),
    theme!("papers"),
];

static CATALOGS: LazyLock<[Catalog; 3]> = LazyLock::new(|| {
    [0, 1, 2].map(|language| {
        let mut messages = Catalog::new();
        for theme in THEMES {
            // A malformed file fails the test below; here its messages are only omitted.
            messages.extend(serde_json::from_str::<Catalog>(theme[language]).unwrap_or_default());
        }
        messages
    })
});

/// Returns a language's messages by code.
#[must_use]
pub fn catalog(language: Language) -> &'static BTreeMap<String, String> {
    let [en, zh, de] = &*CATALOGS;
    match language {
        Language::En => en,
        Language::Zh => zh,
        Language::De => de,
    }
}

/// Formats the message for `code` with its values. An unknown code is shown as it is, followed by its values.
#[must_use]
pub fn format_message(language: Language, code: &str, values: &BTreeMap<String, String>) -> String {
    let Some(template) = catalog(language).get(code) else {
        let values: Vec<String> = values.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        return if values.is_empty() {
            code.to_owned()
        } else {
            format!("{code} ({})", values.join(", "))
        };
    };
    values.iter().fold(template.clone(), |text, (name, value)| {
        // A halt reason is itself a message code.
        let translated = value
            .starts_with("halt.")
            .then(|| catalog(language).get(value))
            .flatten();
        text.replace(&format!("{{{name}}}"), translated.unwrap_or(value))
    })
}

/// Like [`format_message`], with the values given as pairs.
#[must_use]
pub fn translate(language: Language, code: &str, values: &[(&str, &str)]) -> String {
    let values = values
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
        .collect();
    format_message(language, code, &values)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the placeholder names, sorted.
    fn placeholders(template: &str) -> Vec<String> {
        let mut names: Vec<String> = template
            .split('{')
            .skip(1)
            .filter_map(|rest| rest.split_once('}').map(|(name, _)| name.to_owned()))
            .collect();
        names.sort();
        names.dedup();
        names
    }

    #[test]
    fn every_catalog_file_is_a_string_map() {
        for theme in THEMES {
            for text in theme {
                serde_json::from_str::<Catalog>(text).unwrap();
            }
        }
    }

    #[test]
    fn all_languages_have_same_codes_and_placeholders() {
        let english = catalog(Language::En);
        for language in [Language::En, Language::Zh, Language::De] {
            let other = catalog(language);
            let missing: Vec<_> = english.keys().filter(|code| !other.contains_key(*code)).collect();
            let extra: Vec<_> = other.keys().filter(|code| !english.contains_key(*code)).collect();
            assert!(
                missing.is_empty() && extra.is_empty(),
                "{language:?}: missing {missing:?}, over {extra:?}"
            );
            for (code, template) in english {
                assert_eq!(
                    placeholders(template),
                    placeholders(&other[code]),
                    "{language:?} {code}"
                );
            }
        }
    }

    /// Collects the message codes that appear as string literals in this crate's sources.
    fn codes_in_sources() -> std::collections::BTreeSet<String> {
        let mut folders = vec![std::path::PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("src")];
        let mut texts = std::collections::BTreeSet::new();
        while let Some(folder) = folders.pop() {
            for entry in std::fs::read_dir(folder).unwrap() {
                let path = entry.unwrap().path();
                if path.is_dir() {
                    folders.push(path);
                } else {
                    let text = std::fs::read_to_string(path).unwrap();
                    texts.extend(
                        text.split("UserError::new(\"")
                            .skip(1)
                            .filter_map(|rest| rest.split('"').next().map(str::to_owned)),
                    );
                    texts.extend(
                        text.split('"')
                            .filter(|text| {
                                text.starts_with("import.")
                                    || text.starts_with("consequence.")
                                    || text.starts_with("terminal.")
                            })
                            .map(str::to_owned),
                    );
                }
            }
        }
        texts
    }

    #[test]
    fn every_code_has_a_message() {
        let messages = catalog(Language::En);
        let rules = systems::rules().map(|rule| rule.code.to_owned());
        let kinds = systems::KINDS.iter().map(|kind| {
            format!(
                "kind.{}",
                kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit())
            )
        });
        let codes = rules.chain(kinds).chain(codes_in_sources());
        let missing: Vec<String> = codes
            .filter(|code| !messages.contains_key(code) && !code.ends_with('.'))
            .collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn locale_selects_language() {
        assert_eq!(Language::from_locale("zh_CN.UTF-8"), Language::Zh);
        assert_eq!(Language::from_locale("de"), Language::De);
        assert_eq!(Language::from_locale("C"), Language::En);
        assert_eq!(Language::from_locale("日本"), Language::En);
    }
}
