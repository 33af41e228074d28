//! Converts an EPCIS XML document of version 1.0 to 2.0 into the JSON of version 2.0, with the same event hashes.

use super::members::{element_of, is_typed, object, text, to_text, vocabulary_of};
use super::{Finding, STANDARD_CONTEXT, event_number};
use crate::xml_tree::{self, Node, Profile, XmlError, XmlErrorKind};
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::epcis::{Context, Json};

/// The root elements of documents with events.
pub(super) const ROOTS: [&str; 2] = ["EPCISDocument", "EPCISQueryDocument"];
/// The member that holds the text of an extension which has attributes too.
pub(super) const TEXT_MEMBER: &str = "@value";

/// Converts a document to JSON text. The result has the envelope of a query result, which needs no date.
pub(super) fn to_json(xml: &str, deviations: &mut Vec<Finding>) -> Result<String, Finding> {
    let tree = xml_tree::parse(xml, Profile::Data).map_err(|error| refusal(&error))?;
    let root = &tree.root;
    if !ROOTS.contains(&root.name.as_str()) {
        return Err(Finding::new(0, "/", &root.name, "import.epcis.document-type"));
    }
    let converter = Converter {
        prefixes: choose_prefixes(&tree),
        standard: Context::default(),
    };
    let lists = find_all(root, "EventList");
    if lists.is_empty() {
        return Err(Finding::new(0, "/EPCISBody/EventList", "", "import.epcis.member"));
    }
    let mut events = Vec::new();
    for node in lists.into_iter().flat_map(children) {
        if node.name == "QuantityEvent" {
            let number = event_number(events.len());
            deviations.push(Finding::new(number, "/type", &node.name, "import.epcis.quantity-event"));
        }
        events.push(to_text(&converter.event(node)));
    }
    let declared = converter.prefixes.iter().zip(&tree.namespaces);
    let declared = declared.map(|(prefix, (namespace, _))| object([(prefix.as_str(), text(namespace))]));
    let context = [text(STANDARD_CONTEXT)].into_iter().chain(declared).collect();
    let ignored = find_all(root, "ignoreFields").into_iter().flat_map(children);
    let ignored = ignored.map(|field| text(&converter.name(field))).collect();
    let mut members = vec![
        ("@context", Json::Array(context)),
        ("type", text("EPCISQueryDocument")),
        ("epcis:ignoreFields", Json::Array(ignored)),
    ];
    let vocabularies = find_all(root, "Vocabulary");
    if !vocabularies.is_empty() {
        let list = vocabularies.into_iter().map(|one| converter.vocabulary(one)).collect();
        let data = object([("vocabularyList", Json::Array(list))]);
        members.push(("epcisHeader", object([("epcisMasterData", data)])));
    }
    // The events stay text, since their trees together would take many times the memory.
    let mut json = to_text(&object(members));
    json.pop();
    json += r#","epcisBody":{"queryResults":{"resultsBody":{"eventList":["#;
    json += &events.join(",");
    json += "]}}}}";
    Ok(json)
}

fn refusal(error: &XmlError<'_>) -> Finding {
    let code = match error.kind {
        XmlErrorKind::Malformed | XmlErrorKind::UnknownEntity => "import.epcis.xml",
        XmlErrorKind::TooLarge => "import.epcis.xml-size",
        XmlErrorKind::Dtd => "import.epcis.dtd",
    };
    Finding::new(0, &error.position.to_string(), error.excerpt, code)
}

/// The elements of this name outside the events.
fn find_all<'a>(node: &'a Node, name: &str) -> Vec<&'a Node> {
    let found = |child: &'a Node| match child.name.as_str() {
        own if own == name => vec![child],
        _ if child.namespace.is_some() || child.name == "EventList" => Vec::new(),
        _ => find_all(child, name),
    };
    node.children.iter().flat_map(found).collect()
}

/// The children without the wrappers in which each version of the schema put its additions.
fn children(node: &Node) -> Vec<&Node> {
    let mut found = Vec::with_capacity(node.children.len());
    for child in &node.children {
        match (child.namespace, child.name.as_str()) {
            (None, "extension" | "baseExtension") => found.extend(children(child)),
            _ => found.push(child),
        }
    }
    found
}

/// A prefix for each namespace. JSON-LD expands prefixes in values and XML does not, so none may begin a value.
fn choose_prefixes(tree: &xml_tree::Tree) -> Vec<String> {
    fn collect(node: &Node, taken: &mut BTreeSet<String>) {
        if let Some((prefix, _)) = node.text.split_once(':').filter(|(prefix, _)| !taken.contains(*prefix)) {
            taken.insert(prefix.to_owned());
        }
        node.children.iter().for_each(|child| collect(child, taken));
    }
    let mut taken = BTreeSet::from([String::new()]);
    let mut prefixes = Vec::new();
    collect(&tree.root, &mut taken);
    for (namespace, own) in &tree.namespaces {
        let is_standard = Context::default().expand(&format!("{own}:")) == *namespace && !prefixes.contains(own);
        let mut candidates = std::iter::once(own.clone()).chain((1_usize..).map(|number| format!("ns{number}")));
        let prefix = candidates.find(|prefix| is_standard || !taken.contains(prefix));
        let prefix = prefix.unwrap_or_default();
        taken.insert(prefix.clone());
        prefixes.push(prefix);
    }
    prefixes
}

struct Converter {
    /// By the index of the namespace.
    prefixes: Vec<String>,
    standard: Context,
}

impl Converter {
    fn name(&self, node: &Node) -> String {
        match node.namespace.and_then(|index| self.prefixes.get(index)) {
            Some(prefix) => format!("{prefix}:{}", node.name),
            None => node.name.clone(),
        }
    }

    fn event(&self, node: &Node) -> Json {
        let mut members = self.members(children(node), |child| self.value(&node.name, child));
        members.retain(|(name, _)| name != "type");
        let mut kind = self.name(node);
        // EPCIS 1.1 replaced it by an observation with a quantity list.
        if kind == "QuantityEvent" {
            "ObjectEvent".clone_into(&mut kind);
            let is_amount = |(name, _): &(String, Json)| matches!(name.as_str(), "epcClass" | "quantity");
            let (amount, others) = members.into_iter().partition(is_amount);
            members = others;
            members.push(("action".to_owned(), text("OBSERVE")));
            members.push(("quantityList".to_owned(), Json::Array(vec![Json::Object(amount)])));
        }
        members.insert(0, ("type".to_owned(), text(&kind)));
        Json::Object(members)
    }

    /// One member for each name; a name that repeats has a list.
    fn members(&self, nodes: Vec<&Node>, convert: impl Fn(&Node) -> Json) -> Vec<(String, Json)> {
        let mut places = BTreeMap::new();
        let mut groups = Vec::<(String, Vec<Json>)>::new();
        for node in nodes {
            let place = *places.entry(self.name(node)).or_insert(groups.len());
            if place == groups.len() {
                groups.push((self.name(node), Vec::new()));
            }
            groups[place].1.push(convert(node));
        }
        let member = |(name, mut values): (String, Vec<Json>)| {
            let is_list = values.len() > 1 || matches!(name.as_str(), "sensorReport" | "set" | "unset");
            let single = if is_list { None } else { values.pop() };
            (name, single.unwrap_or(Json::Array(values)))
        };
        groups.into_iter().map(member).collect()
    }

    fn value(&self, parent: &str, node: &Node) -> Json {
        let name = node.name.as_str();
        if node.namespace.is_some() {
            return self.extension(node);
        }
        if element_of(name).is_some() && node.text.is_empty() {
            return Json::Array(children(node).into_iter().map(|one| self.value(name, one)).collect());
        }
        if node.children.is_empty() && !is_typed(name) {
            let term = vocabulary_of(parent, name).and_then(|vocabulary| {
                let expanded = self.standard.expand(&node.text);
                vocabulary.bare_term(&expanded).map(text)
            });
            return term.unwrap_or_else(|| text(&node.text));
        }
        let mut members = self.members(children(node), |child| self.value(name, child));
        if is_typed(name) {
            members.push((name.to_owned(), text(&node.text)));
        }
        Json::Object(members)
    }

    fn extension(&self, node: &Node) -> Json {
        if node.children.is_empty() {
            return text(&node.text);
        }
        let mut members = self.members(node.children.iter().collect(), |child| self.extension(child));
        if !node.text.is_empty() {
            members.push((TEXT_MEMBER.to_owned(), text(&node.text)));
        }
        Json::Object(members)
    }

    /// The master data of one type.
    fn vocabulary(&self, node: &Node) -> Json {
        let own = |node: &Node, name: &str| {
            let found = node.children.iter().find(|child| child.name == name);
            text(found.map_or("", |child| child.text.as_str()))
        };
        let attribute = |node: &Node| {
            let parts = node.children.iter().filter(|child| child.name != "id").collect();
            let value = if node.text.is_empty() {
                Json::Object(self.members(parts, |part| self.extension(part)))
            } else {
                text(&node.text)
            };
            object([("id", own(node, "id")), ("attribute", value)])
        };
        let element = |node: &Node| {
            let attributes = find_all(node, "attribute").into_iter().map(attribute).collect();
            object([("id", own(node, "id")), ("attributes", Json::Array(attributes))])
        };
        let elements = find_all(node, "VocabularyElement").into_iter().map(element).collect();
        object([
            ("type", own(node, "type")),
            ("vocabularyElementList", Json::Array(elements)),
        ])
    }
}
