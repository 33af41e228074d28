//! Decodes and parses untrusted XML into a tree of bounded size. A DTD is refused, so a document has no entities of its
//! own and nothing is fetched.

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use quick_xml::events::{BytesRef, BytesStart, Event};
use quick_xml::name::{QName, ResolveResult};
use quick_xml::{NsReader, Reader, XmlVersion};
use std::fmt;
use std::mem::replace;

const MAX_NAMESPACES: usize = 100;
const SCHEMA_INSTANCE: &str = "http://www.w3.org/2001/XMLSchema-instance";

/// How a kind of document is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// EPCIS and sanctions lists. Namespaces are resolved, texts trimmed, and attributes become the first children.
    Data,
    /// Customs messages, which are checked as they are written. A `Signature` is left empty.
    Message,
}

impl Profile {
    const fn max_depth(self) -> usize {
        match self {
            // A repeated element becomes two levels of JSON, which may have 64.
            Self::Data => 30,
            Self::Message => 32,
        }
    }

    const fn max_nodes(self) -> usize {
        match self {
            // More than 64 MiB of identifiers have.
            Self::Data => 3_000_000,
            // Twice that of a hundred lists with a hundred lines each.
            Self::Message => 500_000,
        }
    }
}

/// Why a document is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum XmlErrorKind {
    Malformed,
    TooLarge,
    Dtd,
    UnknownEntity,
}

#[derive(Debug)]
pub struct XmlError<'a> {
    pub kind: XmlErrorKind,
    pub position: Position,
    /// The line from that position on.
    pub excerpt: &'a str,
}

/// A place in a text, shown as `line:column`. Both count from 1, the column in bytes.
#[derive(Clone, Copy, Debug)]
pub struct Position {
    pub line: usize,
    column: usize,
}

impl Position {
    pub(crate) fn of(text: &str, offset: usize) -> Self {
        let before = text.as_bytes().get(..offset).unwrap_or_default();
        let lines = before.split(|byte| *byte == b'\n');
        let (line, column) = lines.fold((0, 0), |(line, _), last| (line + 1, last.len() + 1));
        Self { line, column }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.line, self.column)
    }
}

/// An element, or under [`Profile::Data`] an attribute.
#[derive(Debug, Default)]
pub struct Node {
    /// Under [`Profile::Data`], its index in [`Tree::namespaces`]; `None` for the names of EPCIS itself.
    pub namespace: Option<usize>,
    /// Its local name.
    pub name: String,
    pub text: String,
    pub children: Vec<Node>,
    /// Under [`Profile::Message`], names with their prefix, and values as they are written.
    pub attributes: Vec<(String, String)>,
}

impl Node {
    /// The trimmed text of a child; `None` if it is absent or empty.
    pub fn child_text(&self, name: &str) -> Option<&str> {
        let child = self.children.iter().find(|child| child.name == name)?;
        Some(child.text.trim()).filter(|text| !text.is_empty())
    }

    pub fn children_named<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Node> {
        self.children.iter().filter(move |child| child.name == name)
    }
}

/// A parsed document.
#[derive(Debug, Default)]
pub struct Tree {
    pub root: Node,
    /// The namespaces in use, each with its first prefix.
    pub namespaces: Vec<(String, String)>,
    nodes: usize,
}

/// The encoding by the byte order mark, the first character or the XML declaration (XML 1.0, appendix F).
pub fn encoding_of(bytes: &[u8]) -> &'static Encoding {
    let declared = || {
        let start = String::from_utf8_lossy(bytes.get(..200).unwrap_or(bytes));
        let (declaration, _) = start.trim_start().strip_prefix("<?xml")?.split_once("?>")?;
        let label = declaration.split_once("encoding")?.1.split(['"', '\'']).nth(1)?;
        // A declaration of UTF-16 that could be read as ASCII is wrong.
        Some(Encoding::for_label(label.as_bytes())?.output_encoding())
    };
    match (Encoding::for_bom(bytes), bytes) {
        (Some((encoding, _)), _) => encoding,
        (None, [b'<' | b'{', 0, ..]) => UTF_16LE,
        (None, [0, b'<' | b'{', ..]) => UTF_16BE,
        (None, _) => declared().unwrap_or(UTF_8),
    }
}

/// The local name of the first element.
pub fn root_name(text: &str) -> Option<String> {
    let mut reader = Reader::from_str(text.starts_with('<').then_some(text)?);
    loop {
        match reader.read_event().ok()? {
            Event::Start(tag) | Event::Empty(tag) => return Some(tag.local_name().into_inner().to_owned()),
            Event::Eof => return None,
            _ => {}
        }
    }
}

/// Parses a document.
pub fn parse(text: &str, profile: Profile) -> Result<Tree, XmlError<'_>> {
    use XmlErrorKind::{Dtd, Malformed, TooLarge, UnknownEntity};
    let mut reader = NsReader::from_str(text);
    reader.config_mut().expand_empty_elements = true;
    let mut tree = Tree::default();
    // The first of these nodes stands for the document.
    let mut current = Node::default();
    let mut ancestors: Vec<Node> = Vec::new();
    loop {
        let offset = usize::try_from(reader.buffer_position()).unwrap_or_default();
        let error = |kind: XmlErrorKind| error_at(text, offset, kind);
        match reader.read_event().map_err(|_| error(Malformed))? {
            Event::Start(_) if ancestors.len() == profile.max_depth() => return Err(error(TooLarge)),
            // Verifying a signature is left to the customs client.
            Event::Start(tag) if profile == Profile::Message && tag.local_name().into_inner() == "Signature" => {
                current.children.push(tree.literal_element(&tag).map_err(error)?);
                reader.read_to_end(tag.name()).map_err(|_| error(Malformed))?;
            }
            // A second document in the file would be lost.
            Event::Start(_) if ancestors.is_empty() && !current.children.is_empty() => return Err(error(Malformed)),
            Event::Start(tag) => {
                let element = match profile {
                    Profile::Data => tree.resolved_element(&reader, &tag),
                    Profile::Message => tree.literal_element(&tag),
                };
                ancestors.push(replace(&mut current, element.map_err(error)?));
            }
            Event::End(_) => {
                let mut element = replace(&mut current, ancestors.pop().ok_or_else(|| error(Malformed))?);
                if profile == Profile::Data {
                    element.text = element.text.trim().to_owned();
                }
                // A list grows by at least four nodes, and most elements have one child.
                element.children.shrink_to_fit();
                current.children.push(element);
            }
            Event::Text(content) => current.text.push_str(&content.xml10_content()),
            Event::CData(content) => current.text.push_str(&content.xml10_content()),
            Event::GeneralRef(name) => current.text.push(character(&name).ok_or_else(|| error(UnknownEntity))?),
            Event::DocType(_) if profile == Profile::Message => return Err(error(Dtd)),
            Event::DocType(content) if ancestors.is_empty() && declares_nothing(&content.xml10_content()) => {}
            Event::DocType(_) => return Err(error(Dtd)),
            Event::Eof => {
                let root = current.children.into_iter().next().filter(|_| ancestors.is_empty());
                tree.root = root.ok_or_else(|| error(Malformed))?;
                return Ok(tree);
            }
            Event::Comment(_) | Event::Decl(_) | Event::PI(_) | Event::Empty(_) => {}
        }
    }
}

fn error_at(text: &str, offset: usize, kind: XmlErrorKind) -> XmlError<'_> {
    let rest = text.get(offset..).unwrap_or_default();
    XmlError {
        kind,
        position: Position::of(text, offset),
        excerpt: rest.lines().next().unwrap_or_default().trim(),
    }
}

/// Whether a `DOCTYPE` is only a name, perhaps with empty brackets.
fn declares_nothing(doctype: &str) -> bool {
    let rest = doctype
        .trim()
        .trim_start_matches(|c: char| c.is_alphanumeric() || ":_-.".contains(c));
    matches!(rest.replace(char::is_whitespace, "").as_str(), "" | "[]")
}

impl Tree {
    fn count_node(&mut self, profile: Profile) -> Result<(), XmlErrorKind> {
        self.nodes += 1;
        if self.nodes > profile.max_nodes() || self.namespaces.len() > MAX_NAMESPACES {
            return Err(XmlErrorKind::TooLarge);
        }
        Ok(())
    }

    fn literal_element(&mut self, tag: &BytesStart<'_>) -> Result<Node, XmlErrorKind> {
        self.count_node(Profile::Message)?;
        let mut attributes = Vec::new();
        for attribute in tag.attributes() {
            let attribute = attribute.map_err(|_| XmlErrorKind::Malformed)?;
            attributes.push((attribute.key.as_ref().to_owned(), attribute.value.into_owned()));
        }
        Ok(Node {
            name: tag.local_name().into_inner().to_owned(),
            attributes,
            ..Node::default()
        })
    }

    fn resolved_element(&mut self, reader: &NsReader<&[u8]>, tag: &BytesStart<'_>) -> Result<Node, XmlErrorKind> {
        let mut element = self.node(&reader.resolver().resolve_element(tag.name()).0, tag.name())?;
        for attribute in tag.attributes() {
            let attribute = attribute.map_err(|_| XmlErrorKind::Malformed)?;
            let (namespace, _) = reader.resolver().resolve_attribute(attribute.key);
            let is_about_schema = matches!(&namespace, ResolveResult::Bound(bound) if bound.0 == SCHEMA_INSTANCE);
            if is_about_schema || attribute.key.as_namespace_binding().is_some() {
                continue;
            }
            let mut node = self.node(&namespace, attribute.key)?;
            let value = attribute.normalized_value(XmlVersion::Implicit1_0);
            value
                .map_err(|_| XmlErrorKind::Malformed)?
                .trim()
                .clone_into(&mut node.text);
            element.children.push(node);
        }
        Ok(element)
    }

    fn node(&mut self, namespace: &ResolveResult<'_>, name: QName<'_>) -> Result<Node, XmlErrorKind> {
        let namespace = match namespace {
            ResolveResult::Unknown(_) => return Err(XmlErrorKind::Malformed),
            ResolveResult::Bound(bound) if !bound.0.starts_with("urn:epcglobal:epcis") => {
                let known = self.namespaces.iter().position(|(known, _)| known == bound.0);
                Some(known.unwrap_or_else(|| {
                    let prefix = name.prefix().map_or("", |prefix| prefix.into_inner());
                    self.namespaces.push((bound.0.to_owned(), prefix.to_owned()));
                    self.namespaces.len() - 1
                }))
            }
            _ => None,
        };
        self.count_node(Profile::Data)?;
        Ok(Node {
            namespace,
            name: name.local_name().into_inner().to_owned(),
            ..Node::default()
        })
    }
}

/// A numeric character reference or one of XML's five entities.
fn character(name: &BytesRef<'_>) -> Option<char> {
    match quick_xml::escape::resolve_xml_entity(name) {
        Some(text) => text.chars().next(),
        None => name.resolve_char_ref().ok()?,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_is_normalised_and_a_message_is_not() {
        let text = "<a unit=' kg '> 1 &lt; 2 <Signature><b/></Signature></a>";
        let data = parse(text, Profile::Data).unwrap().root;
        assert_eq!(data.text, "1 < 2");
        assert_eq!(data.child_text("unit"), Some("kg"));
        let message = parse(text, Profile::Message).unwrap().root;
        assert_eq!(message.text, " 1 < 2 ");
        assert_eq!(message.attributes, [("unit".to_owned(), " kg ".to_owned())]);
        assert!(message.children[0].children.is_empty());
    }

    #[test]
    fn a_second_document_is_refused_with_its_position() {
        for profile in [Profile::Data, Profile::Message] {
            let error = parse("<a/>\n<b/>", profile).unwrap_err();
            assert_eq!(error.kind, XmlErrorKind::Malformed);
            assert_eq!(error.position.to_string(), "2:1");
        }
    }
}
