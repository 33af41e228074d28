//! Parses the arguments of calls and converts values for replies.

use crate::error::{ErrorCode, Result};
use crate::i18n::Language;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{Anchor, Subject, Time};
use systems::shared::goods::{LocalText, PartyRef};

/// Saturating conversion for JSON numbers in replies, which the UI reads as 32 bits.
pub fn saturating_u32(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// Parses a language code.
pub fn parse_language(text: &str) -> Result<Language> {
    match text {
        "en" => Ok(Language::En),
        "zh" => Ok(Language::Zh),
        "de" => Ok(Language::De),
        _ => Err(ErrorCode::UnknownChoice
            .at("language")
            .with("value", text)
            .with("expected", "en, zh, de")),
    }
}

/// Parses a time argument of a call.
pub fn parse_time(text: &str, field: &str) -> Result<Time> {
    text.parse()
        .map_err(|_| ErrorCode::BadTime.at(field).with("value", text))
}

/// Reads an anchor file.
pub fn parse_anchor(bytes: &[u8]) -> Result<Anchor> {
    Anchor::parse(bytes).map_err(|error| ErrorCode::NotAnAnchor.at("anchor").with("what", error))
}

/// Decodes a base64 field (RFC 4648, section 4).
pub fn decode_base64(text: &str, field: &str) -> Result<Vec<u8>> {
    STANDARD.decode(text).map_err(|_| ErrorCode::NotBase64.at(field))
}

/// Encodes bytes as base64.
pub fn encode_base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

/// Checks that `limit` is between 1 and `max`.
pub fn check_limit(limit: u32, max: u32) -> Result<u32> {
    let good = (1..=max).contains(&limit);
    good.then_some(limit).ok_or_else(|| {
        ErrorCode::BadLimit
            .at("limit")
            .with("value", limit)
            .with("expected", max)
    })
}

/// A name in any language: English, else Chinese, else German.
pub fn any_language(name: &LocalText) -> &str {
    name.en
        .as_deref()
        .or(name.zh.as_deref())
        .or(name.de.as_deref())
        .unwrap_or_default()
}

/// A name in this language, else in any.
pub fn in_language(name: &LocalText, language: Language) -> &str {
    let wanted = match language {
        // Readers of English can read a German name, but not a Chinese one.
        Language::En => name.en.as_deref().or(name.de.as_deref()),
        Language::Zh => name.zh.as_deref(),
        Language::De => name.de.as_deref(),
    };
    wanted.unwrap_or_else(|| any_language(name))
}

/// Parses a subject from a call.
pub fn parse_subject(text: &str) -> Result<Subject> {
    text.parse()
        .map_err(|_| ErrorCode::BadSubject.at("subject").with("value", text))
}

/// Four groups of four hex digits of SHA-256, for two people to compare.
pub fn short_hash(ids: &[u8]) -> String {
    let hash = ledger::Hash::of(ids).to_string();
    let groups: Vec<&str> = (0..4).filter_map(|i| hash.get(i * 4..i * 4 + 4)).collect();
    groups.join(" ")
}

/// Parses a did:key from a view.
pub fn parse_party(party: &str) -> Option<PartyRef> {
    party.parse().ok().map(PartyRef::Party)
}

/// A text as the content of an HTML element or of an attribute in double quotes.
pub fn escape_html(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
