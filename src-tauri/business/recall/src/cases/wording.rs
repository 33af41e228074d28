//! Words a recall for consumers (Regulation (EU) 2023/988, Article 36), also in languages that the window lacks.

use super::templates::RISKS;
use base::convert::{in_language, parse_language};
use base::i18n::{Language, translate};
use goods::supply_chain::recalls::recall_types::RecallTerms;
use serde_json::{Value, json};
use std::sync::LazyLock;
use systems::shared::goods::LocalText;
use systems::supply_chain::records::Hazard;

/// The translations for languages that the application itself lacks, by language tag and message key.
static FURTHER: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../../assets/consumers/recall.json")).unwrap_or_default()
});

/// The wording in the language with this tag, such as `fr`. An unknown tag gives English.
#[derive(Clone, Copy)]
pub struct Wording<'a>(pub &'a str);

/// Whether `text` is the standard message `key`, which the user has not edited in any language.
fn is_standard_text(text: &LocalText, key: &str) -> bool {
    let standard = [Language::En, Language::Zh, Language::De].map(|language| translate(language, key, &[]));
    text.texts().all(|text| standard.iter().any(|one| *one == *text))
}

impl Wording<'_> {
    /// The language of names and of what the firm has written itself.
    pub fn language(self) -> Language {
        parse_language(self.0).unwrap_or(Language::En)
    }

    /// Whether this is one of the languages that exist only for consumers' notices.
    pub(super) fn is_further(self) -> bool {
        FURTHER.get(self.0).is_some()
    }

    pub(super) fn translate(self, key: &str) -> String {
        let further = FURTHER[self.0][key].as_str();
        further.map_or_else(|| translate(self.language(), key, &[]), str::to_owned)
    }

    pub fn message(self, code: &str) -> String {
        self.translate(&format!("paper.recall.{code}"))
    }

    pub fn title(self, terms: &RecallTerms) -> String {
        self.message(match terms.hazard {
            Hazard::Quality => "quality-title",
            Hazard::Serious | Hazard::Other => "title",
        })
    }

    /// The instruction to stop using a dangerous product.
    pub fn warning(self, terms: &RecallTerms) -> Option<String> {
        (terms.hazard != Hazard::Quality).then(|| self.message("stop"))
    }

    /// The firm's own text, if it has written one in this language.
    fn own_text(self, text: &LocalText) -> Option<String> {
        json!(text)[self.0].as_str().map(str::to_owned)
    }

    /// A standard reason is translated; an edited one exists only in the languages in which it was written.
    fn reason(self, terms: &RecallTerms) -> Option<String> {
        let mut keys = RISKS.iter().map(|(risk, _)| format!("recall.reason.{risk}"));
        let standard = keys.find(|key| is_standard_text(&terms.reason, key));
        standard
            .map(|key| self.translate(&key))
            .or_else(|| self.own_text(&terms.reason))
    }

    /// The standard instructions speak to dealers, so consumers get their own.
    fn instruction(self, terms: &RecallTerms) -> Option<String> {
        for kind in ["safety", "quality"] {
            if is_standard_text(&terms.instruction, &format!("recall.instruction.{kind}")) {
                return Some(self.message(&format!("consumer-{kind}")));
            }
        }
        self.own_text(&terms.instruction)
    }

    /// Whether reason and instruction exist in this language.
    pub fn is_translated(self, terms: &RecallTerms) -> bool {
        self.reason(terms).is_some() && self.instruction(terms).is_some()
    }

    /// The headings and texts that follow the description of the product.
    pub fn sections(self, terms: &RecallTerms, contact: &str) -> Vec<(String, String)> {
        let as_written = |text: &LocalText| in_language(text, self.language()).to_owned();
        let remedies = terms.remedies.iter().map(|remedy| {
            let code = format!("remedy.{}", json!(remedy).as_str().unwrap_or_default());
            format!("• {}", self.message(&code))
        });
        let all = [
            ("why", self.reason(terms).unwrap_or_else(|| as_written(&terms.reason))),
            (
                "what",
                self.instruction(terms)
                    .unwrap_or_else(|| as_written(&terms.instruction)),
            ),
            ("remedies", remedies.collect::<Vec<_>>().join("\n")),
            ("contact", contact.to_owned()),
            ("share", self.message("share-text")),
        ];
        let given = all.into_iter().filter(|(_, text)| !text.is_empty());
        given.map(|(code, text)| (self.message(code), text)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn further_languages_have_the_same_messages_and_every_risk() {
        let keys = |language: &str| Vec::from_iter(FURTHER[language].as_object().unwrap().keys().cloned());
        for language in ["it", "es", "pl", "nl"] {
            assert_eq!(keys(language), keys("fr"));
        }
        for (risk, _) in RISKS {
            assert!(keys("fr").contains(&format!("recall.reason.{risk}")));
        }
    }
}
