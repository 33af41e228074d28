//! Parses the XML of a customs message.

use super::error::FormatError;
use formats::xml_tree::{self, Profile, XmlErrorKind};

pub use formats::xml_tree::Node as Element;

/// Parses the root element.
///
/// # Errors
/// If the text is not well-formed, has a DTD or exceeds the limits.
pub fn parse(text: &str) -> Result<Element, FormatError> {
    let tree = xml_tree::parse(text, Profile::Message).map_err(|error| match error.kind {
        XmlErrorKind::Malformed => FormatError::new("format.broken", "").with("line", error.position.line),
        XmlErrorKind::TooLarge => FormatError::new("format.large", ""),
        XmlErrorKind::Dtd | XmlErrorKind::UnknownEntity => FormatError::new("format.outside", ""),
    })?;
    Ok(tree.root)
}
