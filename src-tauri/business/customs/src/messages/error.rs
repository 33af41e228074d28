//! The errors of the customs formats.

use systems::Violation;

/// An error in a file or a deviation from its format: `rule` is one of [`ERROR_CODES`], `field` the location.
pub type FormatError = Violation;
/// All format error codes.
pub const ERROR_CODES: &[&str] = &[
    "format.broken",
    "format.characters",
    "format.code",
    "format.encoding",
    "format.large",
    "format.length",
    "format.many",
    "format.missing",
    "format.number",
    "format.order",
    "format.outside",
    "format.regime",
    "format.reply",
    "format.root",
    "format.unexpected",
    "format.unit-factor",
    "format.unit-twice",
    "format.unknown",
    "format.value",
];

/// Truncates a value for an error message.
pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(40).collect()
}
