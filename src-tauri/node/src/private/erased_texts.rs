//! Remembers the tokens of the sealed texts that were erased here, so that none is stored again (`docs/protocol.md`,
//! section 27).

use crate::error::Result;
use crate::inputs::{self, Input};
use crate::store::local_store::LocalStore;
use ledger::{Hash, Opening};
use serde::Deserialize as _;
use serde_json::Value;
use std::collections::BTreeSet;
use systems::sealed_texts::{SealedText, TEXTS_FIELD};

/// Namespace of the tokens.
const ERASED_TEXTS_SPACE: &str = "texts-erased";
/// Namespace of the [remainders](ErasedTexts::remainder) of refused openings, by record, until the app has taken them.
pub const TEXT_REMAINDERS_SPACE: &str = "text-remainders";
/// The salt of a remainder, which opens no commitment.
pub const REMAINDER_SALT: Hash = Hash([0; 32]);

/// The tokens of the erased texts.
pub struct ErasedTexts(BTreeSet<String>);

impl ErasedTexts {
    /// Reads all of them.
    pub fn load(store: &LocalStore) -> Result<Self> {
        let tokens = store.newest_keys(ERASED_TEXTS_SPACE, u32::MAX)?;
        Ok(Self(BTreeSet::from_iter(tokens)))
    }

    /// Refuses these texts from now on.
    pub fn add(store: &LocalStore, tokens: &BTreeSet<String>) -> Result<()> {
        let entries = tokens.iter().map(|token| (token.clone(), Value::Null));
        store.put_all(ERASED_TEXTS_SPACE, entries)
    }

    /// Has the running derivation repeated after the next erasure of a text.
    pub fn note_as_input() {
        inputs::note(|| Input::namespace(ERASED_TEXTS_SPACE));
    }

    /// Whether the text behind a token was erased.
    #[must_use]
    pub fn contains(&self, token: &str) -> bool {
        self.0.contains(token)
    }

    /// If an opening lists an erased text: the same with only its other texts, each of which still proves itself.
    #[must_use]
    pub fn remainder(&self, opening: &Opening) -> Option<Opening> {
        if self.0.is_empty() || opening.name != TEXTS_FIELD {
            return None;
        }
        let is_erased = |entry: &Value| SealedText::deserialize(entry).is_ok_and(|text| self.contains(&text.token()));
        opening.value["value"]
            .as_array()?
            .iter()
            .find(|entry| is_erased(entry))?;
        let mut remainder = opening.clone();
        remainder.salt = REMAINDER_SALT;
        let listed = remainder.value.get_mut("value")?.as_array_mut()?;
        listed.retain(|entry| !is_erased(entry));
        Some(remainder)
    }
}
