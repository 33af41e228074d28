//! Writes events as an EPCIS XML document of version 1.2 or 2.0, in the order of the schemas and with the same hashes.

use super::members::{element_of, is_typed, to_text, values, vocabulary_of};
use super::xml_read::TEXT_MEMBER;
use quick_xml::escape::escape;
use systems::supply_chain::epcis::{Context, Json, canonical_decimal};

/// The schema of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schema {
    /// EPCIS 1.2, with what 2.0 added in `extension` elements.
    V1,
    /// EPCIS 2.0.
    V2,
}

/// The order of the members of the objects within an event.
const INNER_ORDER: &str =
    "id epcClass quantity uom declarationTime reason correctiveEventIDs sensorMetadata sensorReport unset set";

/// The name or value that XML cannot hold.
pub type Written = Result<String, String>;

/// A capture document, or the result of a query. Each event has its own `@context`.
pub fn write(events: impl IntoIterator<Item = Json>, schema: Schema, is_query: bool, created: &str) -> Written {
    let (major, version) = if schema == Schema::V1 { (1, "1.2") } else { (2, "2.0") };
    let mut body = String::from("<EventList>\n");
    for json in events {
        body += &event(&json, schema)?;
        body.push('\n');
    }
    body += "</EventList>";
    let (root, space) = if is_query {
        ("EPCISQueryDocument", "epcis-query")
    } else {
        ("EPCISDocument", "epcis")
    };
    if is_query {
        let results = format!("<queryName>SimpleEventQuery</queryName><resultsBody>{body}</resultsBody>");
        body = element("epcis:QueryResults", "", &results);
    }
    let attributes = format!(
        r#" xmlns:epcis="urn:epcglobal:{space}:xsd:{major}" schemaVersion="{version}" creationDate="{created}""#
    );
    let root = element(&format!("epcis:{root}"), &attributes, &element("EPCISBody", "", &body));
    Ok(format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{root}\n"))
}

/// The members of an event in order. `<name` and `>` enclose a wrapper, and `!` marks a list that must be there.
fn layout(kind: &str, schema: Schema) -> String {
    let place = "bizStep disposition readPoint bizLocation";
    let children = format!("parentID childEPCs! action {place} bizTransactionList");
    let (first, quantities) = match kind {
        "ObjectEvent" => (format!("epcList! action {place} bizTransactionList"), "quantityList"),
        "TransactionEvent" => (
            format!("bizTransactionList parentID epcList! action {place}"),
            "quantityList",
        ),
        "AggregationEvent" => (children, "childQuantityList"),
        "AssociationEvent" => (children.replace("childEPCs!", "childEPCs! childQuantityList"), ""),
        _ => (
            format!(
                "inputEPCList inputQuantityList outputEPCList outputQuantityList transformationID {place} \
                 bizTransactionList"
            ),
            "",
        ),
    };
    let time = "eventTime recordTime eventTimeZoneOffset";
    let later = "sensorElementList persistentDisposition";
    let rest = format!("{quantities} sourceList destinationList");
    let base = "<baseExtension eventID errorDeclaration <extension certificationInfo > >";
    match (schema, kind) {
        (Schema::V2, _) => format!("{time} eventID errorDeclaration certificationInfo {first} {rest} {later} ilmd"),
        (Schema::V1, "TransformationEvent" | "AssociationEvent") => {
            format!("{time} {base} {first} {rest} ilmd <extension {later} >")
        }
        (Schema::V1, _) => format!("{time} {base} {first} <extension {rest} ilmd <extension {later} > >"),
    }
}

fn event(json: &Json, schema: Schema) -> Written {
    let kind = json.get("type").and_then(Json::text).unwrap_or_default();
    let mut writer = Writer {
        schema,
        context: Context::from_object(json),
        namespaces: Vec::new(),
    };
    let layout = layout(kind, schema);
    let content = writer.sequence(json, kind, &mut layout.split_whitespace())? + &writer.extensions(json)?;
    let mut declarations = String::new();
    for (namespace, prefix) in &writer.namespaces {
        declarations += &format!(r#" xmlns:{prefix}="{}""#, escaped(namespace)?);
    }
    let wrappers = match (schema, kind) {
        (Schema::V1, "TransformationEvent") => 1,
        (Schema::V1, "AssociationEvent") => 2,
        _ => 0,
    };
    let written = element(kind, &declarations, &content);
    Ok((0..wrappers).fold(written, |inner, _| element("extension", "", &inner)))
}

/// Writes one event.
struct Writer {
    schema: Schema,
    context: Context,
    /// The namespaces used so far, with their prefixes.
    namespaces: Vec<(String, String)>,
}

impl Writer {
    /// The members that a layout names, up to the end of the current wrapper.
    fn sequence(&mut self, object: &Json, parent: &str, layout: &mut std::str::SplitWhitespace<'_>) -> Written {
        let mut out = String::new();
        while let Some(token) = layout.next().filter(|token| *token != ">") {
            let name = token.trim_matches(['<', '!']);
            let member = object.get(name);
            if token.starts_with('<') || element_of(name).is_some() {
                let inner = match (element_of(name), member) {
                    (Some(each), Some(list)) => self.each(name, each, list)?,
                    (Some(_), None) => String::new(),
                    (None, _) => self.sequence(object, parent, layout)?,
                };
                if !inner.is_empty() || token.ends_with('!') {
                    out += &element(name, "", &inner);
                }
            } else if let Some(value) = member {
                out += &self.each(parent, name, value)?;
            }
        }
        Ok(out)
    }

    /// An element of the standard for a value, or for each of a list.
    fn each(&mut self, parent: &str, name: &str, json: &Json) -> Written {
        let mut out = String::new();
        for value in values(json) {
            let mut attributes = String::new();
            let mut content = String::new();
            if is_typed(name) || matches!(name, "sensorMetadata" | "sensorReport") {
                (attributes, content) = self.attributes(name, value, name)?;
            } else if matches!(value, Json::Object(_)) {
                content += &self.sequence(value, name, &mut INNER_ORDER.split_whitespace())?;
                content += &self.extensions(value)?;
            } else {
                content = self.scalar(parent, name, value)?;
            }
            out += &element(name, &attributes, &content);
        }
        Ok(out)
    }

    /// An object as attributes, but for the member that is the element's text.
    fn attributes(&mut self, parent: &str, object: &Json, text_member: &str) -> Result<(String, String), String> {
        let mut attributes = String::new();
        let mut content = String::new();
        for (name, value) in object.members() {
            let text = self.scalar(parent, name, value)?;
            if name == text_member {
                content = text;
            } else {
                attributes += &format!(r#" {}="{text}""#, self.name(name)?);
            }
        }
        Ok((attributes, content))
    }

    fn extensions(&mut self, object: &Json) -> Written {
        let members = object.members().iter().filter(|(name, _)| name.contains(':'));
        members.map(|(name, value)| self.extension(name, value)).collect()
    }

    fn extension(&mut self, name: &str, value: &Json) -> Written {
        let (attributes, content) = match value {
            Json::Array(elements) => return elements.iter().map(|one| self.extension(name, one)).collect(),
            Json::Object(_) if value.get(TEXT_MEMBER).is_some() => self.attributes("", value, TEXT_MEMBER)?,
            Json::Object(members) => {
                let members = members.iter().filter(|(name, _)| name != "@context");
                let content: Written = members.map(|(name, value)| self.extension(name, value)).collect();
                (String::new(), content?)
            }
            scalar => (String::new(), self.scalar("", "", scalar)?),
        };
        Ok(element(&self.name(name)?, &attributes, &content))
    }

    /// XML has neither bare terms nor compact URIs.
    fn scalar(&self, parent: &str, name: &str, value: &Json) -> Written {
        let text = match value {
            Json::String(text) if text.contains(char::is_whitespace) => text.clone(),
            Json::String(text) => {
                let url = vocabulary_of(parent, name).and_then(|vocabulary| vocabulary.term_url(text));
                let url = url.unwrap_or_else(|| self.context.expand(text));
                cbv_urn(&url).filter(|_| self.schema == Schema::V1).unwrap_or(url)
            }
            Json::Number(text) if text.contains(['e', 'E']) => canonical_decimal(text).unwrap_or_else(|| text.clone()),
            Json::Number(_) | Json::Bool(_) => to_text(value),
            Json::Null => String::new(),
            Json::Array(_) | Json::Object(_) => return Err(name.to_owned()),
        };
        escaped(&text)
    }

    /// A qualified name, whose namespace the event will declare.
    fn name(&mut self, member: &str) -> Written {
        let expanded = self.context.expand_name(member);
        let split = expanded.strip_prefix('{').and_then(|rest| rest.rsplit_once('}'));
        let (namespace, local) = split.unwrap_or(("", member));
        if !is_name(local) {
            return Err(member.to_owned());
        }
        if namespace.is_empty() {
            return Ok(local.to_owned());
        }
        if let Some((_, prefix)) = self.namespaces.iter().find(|(known, _)| known == namespace) {
            return Ok(format!("{prefix}:{local}"));
        }
        let is_free = |prefix: &String| {
            let is_reserved = prefix.starts_with("xml") && namespace != "http://www.w3.org/XML/1998/namespace";
            is_name(prefix) && !is_reserved && self.namespaces.iter().all(|(_, taken)| taken != prefix)
        };
        let own = member.strip_suffix(local).and_then(|rest| rest.strip_suffix(':'));
        let numbered = (1_usize..).map(|number| format!("ns{number}"));
        let mut candidates = own.map(str::to_owned).into_iter().chain(numbered);
        let prefix = candidates.find(is_free).unwrap_or_default();
        self.namespaces.push((namespace.to_owned(), prefix.clone()));
        Ok(format!("{prefix}:{local}"))
    }
}

/// The URN by which CBV 1.2 knows a term.
fn cbv_urn(url: &str) -> Option<String> {
    let (list, term) = url.strip_prefix("https://ref.gs1.org/cbv/")?.split_once('-')?;
    let has_urn = matches!(list, "BizStep" | "Disp" | "BTT" | "SDT" | "ER");
    has_urn.then(|| format!("urn:epcglobal:cbv:{}:{term}", list.to_lowercase()))
}

fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_alphabetic() || c == '_')
        && name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c))
}

/// Tabs and line breaks become references, since a parser would change them.
fn escaped(text: &str) -> Written {
    let is_forbidden = |c: char| (c < ' ' && !"\t\n\r".contains(c)) || matches!(c, '\u{fffe}' | '\u{ffff}');
    if text.contains(is_forbidden) {
        return Err(text.escape_default().take(120).collect());
    }
    let text = escape(text).replace('\t', "&#9;");
    Ok(text.replace('\n', "&#10;").replace('\r', "&#13;"))
}

fn element(name: &str, attributes: &str, content: &str) -> String {
    format!("<{name}{attributes}>{content}</{name}>")
}
