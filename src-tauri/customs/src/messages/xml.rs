//! Parses untrusted XML into a tree, with limits on depth and size and without DTDs or custom entities.

use super::FormatError;
use quick_xml::events::{BytesRef, BytesStart, Event};
use quick_xml::{Error, Reader};
use std::mem::replace;

/// Maximum nesting depth; real messages have fewer than ten levels.
const MAX_DEPTH: usize = 32;
/// Maximum number of elements: twice that of a hundred lists with a hundred lines each.
const MAX_ELEMENTS: usize = 500_000;

/// An element, without its namespace.
#[derive(Debug, Default)]
pub struct Element {
    /// Its local name.
    pub name: String,
    /// Its text with all white space.
    pub text: String,
    /// Its child elements, in order.
    pub children: Vec<Element>,
    /// Names with their prefix, and values as they are written.
    pub attributes: Vec<(String, String)>,
}

impl Element {
    /// The trimmed text of a child; `None` if it is absent or empty.
    #[must_use]
    pub fn child_text(&self, name: &str) -> Option<&str> {
        let part = self.children.iter().find(|part| part.name == name)?;
        Some(part.text.trim()).filter(|text| !text.is_empty())
    }

    /// All children with this name.
    pub fn children_named<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Element> {
        self.children.iter().filter(move |part| part.name == name)
    }
}

/// Parses the root element.
///
/// # Errors
/// If the text is not well-formed, has a DTD or exceeds the limits.
pub fn parse(text: &str) -> Result<Element, FormatError> {
    let mut reader = Reader::from_str(text);
    reader.config_mut().expand_empty_elements = true;
    // The current element and its ancestors; the first represents the document.
    let (mut current, mut ancestors) = (Element::default(), Vec::new());
    let mut count = 0;
    loop {
        let place = usize::try_from(reader.buffer_position()).unwrap_or_default();
        let broken = |_: Error| syntax_error(text, place);
        match reader.read_event().map_err(broken)? {
            Event::Start(tag) => {
                count += 1;
                if ancestors.len() == MAX_DEPTH || count > MAX_ELEMENTS {
                    return Err(FormatError::new("format.large", ""));
                }
                let element = Element {
                    name: tag.local_name().as_ref().to_owned(),
                    attributes: parse_attributes(&tag).map_err(broken)?,
                    ..Element::default()
                };
                // Verifying the signature is left to the customs client.
                if element.name == "Signature" {
                    reader.read_to_end(tag.name()).map_err(broken)?;
                    current.children.push(element);
                } else {
                    ancestors.push(replace(&mut current, element));
                }
            }
            Event::End(_) => {
                let element = replace(&mut current, ancestors.pop().unwrap_or_default());
                current.children.push(element);
            }
            Event::Text(content) => current.text.push_str(&content.xml10_content()),
            Event::CData(content) => current.text.push_str(&content.xml10_content()),
            Event::GeneralRef(name) => current
                .text
                .push(resolve_reference(&name).ok_or_else(external_reference_error)?),
            // Messages never need a DTD, and it enables entity attacks.
            Event::DocType(_) => return Err(external_reference_error()),
            Event::Eof if ancestors.is_empty() => break,
            Event::Eof => return Err(syntax_error(text, place)),
            Event::Comment(_) | Event::Decl(_) | Event::PI(_) | Event::Empty(_) => {}
        }
    }
    current.children.into_iter().next().ok_or_else(|| syntax_error(text, 0))
}

fn parse_attributes(tag: &BytesStart<'_>) -> Result<Vec<(String, String)>, Error> {
    let mut attributes = Vec::new();
    for attribute in tag.attributes() {
        let attribute = attribute?;
        attributes.push((attribute.key.as_ref().to_owned(), attribute.value.into_owned()));
    }
    Ok(attributes)
}

/// Resolves a numeric character reference or one of XML's five predefined entities.
fn resolve_reference(name: &BytesRef<'_>) -> Option<char> {
    match name.as_ref() {
        "amp" => Some('&'),
        "lt" => Some('<'),
        "gt" => Some('>'),
        "quot" => Some('"'),
        "apos" => Some('\''),
        _ => name.resolve_char_ref().ok()?,
    }
}

fn external_reference_error() -> FormatError {
    FormatError::new("format.outside", "")
}

fn syntax_error(text: &str, place: usize) -> FormatError {
    let before = text.as_bytes().get(..place).unwrap_or_default();
    let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
    FormatError::new("format.broken", "").with("line", line)
}
