//! Puts reasons into words, in all languages.

use crate::api::{RiskReason, RiskSource};
use crate::i18n::{Language, translate};
use systems::shared::goods::LocalText;

/// A reason whose text `words` gives for each language.
pub(super) fn worded(source: RiskSource, points: u32, words: impl Fn(Language) -> String) -> RiskReason {
    let [en, zh, de] = [Language::En, Language::Zh, Language::De].map(|language| Some(words(language)));
    let text = LocalText { en, zh, de };
    RiskReason { source, points, text }
}

/// A reason whose values are the same in all languages.
pub(super) fn reason(source: RiskSource, points: u32, key: &str, values: &[(&str, &str)]) -> RiskReason {
    worded(source, points, |language| translate(language, key, values))
}

/// The reason that a firm's earlier offences give, if it has any.
pub(super) fn history(count: usize, points: u32) -> Option<RiskReason> {
    let number = count.to_string();
    (count > 0).then(|| {
        reason(
            RiskSource::History,
            points,
            "risk.reasons.history",
            &[("number", &number)],
        )
    })
}

/// German gets a decimal comma, since 1.250 would read as more than a thousand.
pub(super) fn figure(number: impl ToString, language: Language) -> String {
    match language {
        Language::De => number.to_string().replace('.', ","),
        Language::En | Language::Zh => number.to_string(),
    }
}
