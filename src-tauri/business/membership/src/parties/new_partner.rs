//! The record of a partner that a file names for the first time.

use formats::spelling::is_han;
use systems::parties::records::{PartnerNamed, Profile, Role};
use systems::shared::goods::LocalText;

/// Maximum characters of a firm's name; the rest is cut off.
pub const MAX_NAME_CHARS: usize = 200;

/// A partner whose number is derived from its name, so that every file gives it the same number: the name's ASCII words
/// and the start of its hash, as in `Acme-GmbH-` and eight hex digits.
pub fn new_partner(name: &str, role: Role, country: String) -> PartnerNamed {
    let hash = ledger::Hash::of(name.to_lowercase().as_bytes()).to_string();
    let plain: String = name
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() { c } else { '-' })
        .collect();
    let words: Vec<&str> = plain.split('-').filter(|word| !word.is_empty()).collect();
    let start: String = words.join("-").chars().take(24).collect();
    let number = format!("{start}-{}", hash.get(..8).unwrap_or_default())
        .trim_start_matches('-')
        .to_owned();
    let name: String = name.chars().take(MAX_NAME_CHARS).collect();
    let local = if name.contains(is_han) {
        LocalText {
            zh: Some(name),
            ..LocalText::default()
        }
    } else {
        LocalText {
            en: Some(name),
            ..LocalText::default()
        }
    };
    PartnerNamed {
        number,
        id: None,
        profile: Profile {
            name: local,
            country,
            address: None,
            identifiers: vec![],
            roles: vec![role],
            visibility: None,
            contacts: None,
        },
        brought: None,
    }
}
