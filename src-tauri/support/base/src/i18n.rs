//! Translates messages for the CLI and for exported documents. They come from the catalogue that the UI reads too:
//! `locales/<language>/<crate>/<area>.json`, each file mapping keys to texts with `{name}` placeholders.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::OnceLock;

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

    /// The supported language that an `Accept-Language` header prefers, if it names any (RFC 9110, 12.5.4).
    #[must_use]
    pub fn from_accept_language(header: &str) -> Option<Self> {
        let ranges = accept_language::parse_with_quality(header);
        let mut accepted = ranges.iter().filter(|(_, quality)| *quality > 0.0);
        accepted.find_map(|(range, _)| {
            let primary = range.split('-').next()?;
            let mut supported = [Self::En, Self::Zh, Self::De].into_iter();
            supported.find(|language| language.tag().eq_ignore_ascii_case(primary))
        })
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
    pub fn current_override() -> Option<Self> {
        LANGUAGE_OVERRIDE.get().copied()
    }

    /// Reads the language from the first of `LC_ALL`, `LC_MESSAGES` and `LANG` that is set, or else from the
    /// system's settings.
    #[must_use]
    pub fn from_environment() -> Self {
        let set = ["LC_ALL", "LC_MESSAGES", "LANG"]
            .into_iter()
            .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
        set.or_else(sys_locale::get_locale)
            .map_or(Self::En, |locale| Self::from_locale(&locale))
    }
}

static LANGUAGE_OVERRIDE: OnceLock<Language> = OnceLock::new();

type Catalog = BTreeMap<String, String>;

/// The text of an area's file. A build for development reads the checkout, so that editing a label recompiles nothing.
#[cfg(reads_checkout)]
macro_rules! area {
    ($language:literal, $area:literal) => {
        || {
            let locales = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../locales");
            std::fs::read_to_string(format!("{locales}/{}/{}.json", $language, $area)).map(Cow::Owned)
        }
    };
}

#[cfg(not(reads_checkout))]
macro_rules! area {
    ($language:literal, $area:literal) => {
        || Ok(include_str!(concat!("../../../../locales/", $language, "/", $area, ".json")).into())
    };
}

macro_rules! areas {
    ($($area:literal),*) => {
        [$([area!("en", $area), area!("zh", $area), area!("de", $area)]),*]
    };
}

type Source = fn() -> std::io::Result<Cow<'static, str>>;

/// The files that the core reads, each in the order of [`Language`].
const CATALOG_SOURCES: &[[Source; 3]] = &areas![
    "app/http",
    "app/protection",
    "app/updates",
    "base/common",
    "base/errors",
    "cli/terminal",
    "customs/cases",
    "customs/export-declaration",
    "customs/filings",
    "customs/risk",
    "customs/sanctions",
    "finance/account",
    "finance/credit",
    "finance/credit-proof",
    "finance/lending",
    "goods/concerns",
    "goods/conformity",
    "goods/data-sheets",
    "goods/labels",
    "goods/passport",
    "goods/serials",
    "goods/sightings",
    "goods/stock",
    "goods/storage",
    "goods/supply-chain",
    "goods/website",
    "goods/untp",
    "goods/verify",
    "import/epcis-api",
    "import/event-goods",
    "import/feeds",
    "import/files",
    "import/invoices",
    "import/questions",
    "import/report",
    "import/shops",
    "import/tables",
    "import/undo",
    "membership/alliance",
    "membership/consent",
    "membership/grants",
    "membership/joining",
    "membership/mailbox",
    "membership/moving",
    "membership/network",
    "membership/open",
    "membership/parties",
    "membership/sealed",
    "membership/tally",
    "parcels/after-sale",
    "parcels/batch",
    "parcels/booking",
    "parcels/declare",
    "parcels/orders",
    "parcels/page",
    "parcels/papers",
    "parcels/tracking",
    "parcels/unknown-lots",
    "partner_files/connections",
    "partner_files/exchange",
    "print/pdf",
    "recall/cases",
    "recall/impact",
    "shipping/board",
    "shipping/bulk",
    "shipping/logistics",
    "shipping/map",
    "shipping/outlook",
    "shipping/receiving",
    "shipping/tracking",
    "shipping/waybills",
    "trade/billing",
    "trade/buyers",
    "trade/contracts",
    "trade/disputes",
    "trade/marketplace",
    "trade/packing",
    "trade/papers",
    "trade/parts",
    "trade/sales",
    "workspace/audience",
    "workspace/corrections",
    "workspace/notes",
    "workspace/reading",
    "workspace/records"
];

/// Returns a language's messages by key.
#[must_use]
pub fn catalog(language: Language) -> &'static BTreeMap<String, String> {
    static CATALOGS: [OnceLock<Catalog>; 3] = [const { OnceLock::new() }; 3];
    CATALOGS[language as usize].get_or_init(|| {
        // A malformed file fails the tidy tests; here its messages are only omitted.
        let parse = |area: &[Source; 3]| serde_json::from_str::<Catalog>(&area[language as usize]().ok()?).ok();
        CATALOG_SOURCES.iter().filter_map(parse).flatten().collect()
    })
}

/// Where a message is read. `cli.<code>` or `http.<code>` replaces the UI's text of an error where that interface needs
/// other words: a flag, a call or a technical cause.
#[derive(Clone, Copy)]
pub(crate) enum Interface {
    Terminal,
    Http,
}

/// Finds the text for a key or an error code.
fn find_template(language: Language, interface: Interface, code: &str) -> Option<&'static String> {
    let reason = code.replacen("import.", "import.reasons.", 1);
    let keys = [
        match interface {
            Interface::Terminal => format!("cli.{code}"),
            Interface::Http => format!("http.{code}"),
        },
        format!("rules.{code}"),
        format!("errors.{code}"),
        reason,
        code.to_owned(),
        // The window never shows some errors, so they have only this text.
        format!("cli.{code}"),
    ];
    keys.iter().find_map(|key| catalog(language).get(key))
}

/// Formats the message for `code` with its values. An unknown code is shown as it is, followed by its values.
#[must_use]
pub fn format_message(language: Language, code: &str, values: &BTreeMap<String, String>) -> String {
    format_for(language, Interface::Terminal, code, values)
}

pub(crate) fn format_for(
    language: Language,
    interface: Interface,
    code: &str,
    values: &BTreeMap<String, String>,
) -> String {
    let Some(template) = find_template(language, interface, code) else {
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
    use crate::error::ErrorCode;
    use std::collections::BTreeSet;

    /// Errors that the window never shows.
    const CLI_ONLY_ERRORS: [ErrorCode; 7] = [
        ErrorCode::BadWeight,
        ErrorCode::FileLarge,
        ErrorCode::FolderMissing,
        ErrorCode::ImportUnconfirmed,
        ErrorCode::LedgerMissing,
        ErrorCode::OutputLost,
        ErrorCode::RatingsLine,
    ];

    fn has_message(key: &str) -> bool {
        catalog(Language::En).contains_key(key)
    }

    #[test]
    fn every_error_has_a_message() {
        for code in ErrorCode::ALL {
            let sections: &[&str] = if CLI_ONLY_ERRORS.contains(code) {
                &["cli"]
            } else {
                &["errors", "rules"]
            };
            let mut keys = sections.iter().map(|section| format!("{section}.{}", code.as_str()));
            assert!(keys.any(|key| has_message(&key)), "{code:?}");
        }
    }

    #[test]
    fn exactly_the_rules_have_a_message() {
        let rules: BTreeSet<&str> = systems::rules().map(|rule| rule.code).collect();
        let translated: BTreeSet<&str> = catalog(Language::En)
            .keys()
            .filter_map(|key| key.strip_prefix("rules."))
            .collect();
        assert!(rules.len() > 240);
        let wrong: Vec<_> = rules.symmetric_difference(&translated).collect();
        assert!(wrong.is_empty(), "{wrong:?}");
    }

    #[test]
    fn every_kind_has_a_name_and_an_action() {
        for kind in systems::KINDS {
            let kind = kind.trim_end_matches(|c: char| c == '.' || c.is_ascii_digit());
            assert!(
                has_message(&format!("kinds.{kind}")) && has_message(&format!("actions.{kind}")),
                "{kind}"
            );
        }
    }

    /// Import remarks and terminal output have no table of their keys, so the sources of all crates are searched.
    #[test]
    fn every_key_in_the_sources_has_a_message() {
        let mut paths = vec![std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")];
        let is_in_src = |path: &std::path::Path| path.iter().skip_while(|part| *part != "..").any(|part| part == "src");
        let mut keys = BTreeSet::new();
        while let Some(path) = paths.pop() {
            if path.is_dir() {
                paths.extend(std::fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
            } else if path.extension().is_some_and(|extension| extension == "rs") && is_in_src(&path) {
                let source = std::fs::read_to_string(path).unwrap();
                let is_key = |text: &&str| text.starts_with("import.") || text.starts_with("terminal.");
                keys.extend(source.split('"').filter(is_key).map(str::to_owned));
            }
        }
        assert!(keys.len() > 100);
        keys.retain(|key| {
            !key.ends_with(['.', '}']) && find_template(Language::En, Interface::Terminal, key).is_none()
        });
        assert!(keys.is_empty(), "{keys:?}");
    }

    #[test]
    fn locale_selects_language() {
        assert_eq!(Language::from_locale("zh_CN.UTF-8"), Language::Zh);
        assert_eq!(Language::from_locale("de"), Language::De);
        assert_eq!(Language::from_locale("C"), Language::En);
        assert_eq!(Language::from_locale("日本"), Language::En);
    }
}
