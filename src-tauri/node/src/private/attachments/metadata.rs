//! The metadata by which a record references a document, in a private field (`docs/protocol.md`, section 17).

use ledger::{Hash, Opening, Party};
use serde::{Deserialize, Serialize};

/// The name prefix of private fields that reference a document.
pub const ATTACHMENT_PREFIX: &str = "document.";
/// Maximum code points of a file name.
const MAX_NAME_CHARS: usize = 200;
/// Maximum characters of each half of a media type (RFC 6838, 4.2).
const MAX_MEDIA_TYPE_CHARS: usize = 127;
/// Maximum readers of one document.
const MAX_READERS: usize = 16;
/// Characters that some supported file system forbids in names.
const FORBIDDEN_NAME_CHARS: [char; 9] = ['/', '\\', '<', '>', ':', '"', '|', '?', '*'];

/// A document's metadata, as referenced by a record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DocumentMetadata {
    /// Size of the sealed document in bytes, at least 1.
    pub bytes: u64,
    /// SHA-256 of the sealed document.
    pub hash: Hash,
    /// Its media type, such as `application/pdf` (RFC 6838).
    pub media_type: String,
    /// Its file name.
    pub name: String,
    /// The parties it is sealed to: 1–16, sorted, without duplicates.
    pub readers: Vec<Party>,
    /// Size of the plaintext in bytes.
    pub size: u64,
}

impl DocumentMetadata {
    /// Parses an opening, if it references a document.
    #[must_use]
    pub fn from_opening(opening: &Opening) -> Option<Self> {
        let named: Self = serde_json::from_value(opening.value.clone()).ok()?;
        (opening.name.starts_with(ATTACHMENT_PREFIX) && named.is_valid()).then_some(named)
    }

    /// Whether all members conform to the protocol.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let ascending = self.readers.iter().zip(self.readers.iter().skip(1));
        sanitize_file_name(&self.name) == self.name
            && is_media_type(&self.media_type)
            && (1..=MAX_READERS).contains(&self.readers.len())
            && ascending.into_iter().all(|(one, next)| one < next)
            && self.bytes > 0
            && self.size < self.bytes
    }
}

/// Sanitises a file name: at most 200 code points, only characters valid on every system, and never empty.
#[must_use]
pub fn sanitize_file_name(name: &str) -> String {
    let good = |c: char| match c {
        _ if FORBIDDEN_NAME_CHARS.contains(&c) || c.is_control() => '_',
        _ => c,
    };
    let cut: String = name.trim().chars().take(MAX_NAME_CHARS).map(good).collect();
    // Windows strips trailing dots and spaces, so a name of only dots would be empty.
    let sanitized = cut.trim_end_matches(['.', ' ']).to_owned();
    if sanitized.is_empty() {
        "_".to_owned()
    } else {
        sanitized
    }
}

/// Normalises a media type to lower case without parameters; an invalid one becomes `application/octet-stream` (RFC
/// 2046, 4.5.1).
#[must_use]
pub fn normalize_media_type(text: &str) -> String {
    let bare = text.split(';').next().unwrap_or_default().trim().to_ascii_lowercase();
    if is_media_type(&bare) {
        bare
    } else {
        "application/octet-stream".to_owned()
    }
}

fn is_media_type(text: &str) -> bool {
    let good = |half: &str| {
        let mut bytes = half.bytes();
        let rest = |byte: u8| byte.is_ascii_alphanumeric() || b"!#$&-^_.+".contains(&byte);
        half.len() <= MAX_MEDIA_TYPE_CHARS
            && bytes.next().is_some_and(|byte| byte.is_ascii_alphanumeric())
            && bytes.all(rest)
    };
    text.split_once('/').is_some_and(|(kind, of)| good(kind) && good(of))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_are_sanitized_for_every_system() {
        for (input, sanitized) in [
            ("packing list.pdf", "packing list.pdf"),
            ("装箱单 2026.pdf", "装箱单 2026.pdf"),
            ("../../etc/passwd", ".._.._etc_passwd"),
            ("C:\\a\tb?.jpg", "C__a_b_.jpg"),
            ("..", "_"),
            ("  x. . ", "x"),
            ("", "_"),
        ] {
            assert_eq!(sanitize_file_name(input), sanitized);
            assert_eq!(sanitize_file_name(sanitized), sanitized, "it stays as it is");
        }
        assert_eq!(sanitize_file_name(&"长".repeat(300)).chars().count(), MAX_NAME_CHARS);
    }

    #[test]
    fn media_type_needs_type_and_subtype() {
        for good in ["application/pdf", "image/svg+xml", "application/vnd.ms-excel"] {
            assert!(is_media_type(good), "{good}");
        }
        for bad in ["", "pdf", "a/", "/a", "a/b/c", "text/plain; charset=utf-8", "a b/c"] {
            assert!(!is_media_type(bad), "{bad}");
        }
        assert_eq!(normalize_media_type("Text/Plain; charset=utf-8"), "text/plain");
        assert_eq!(normalize_media_type(""), "application/octet-stream");
    }
}
