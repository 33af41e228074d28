//! Validates CEB messages against a compact schema: permitted child elements, their order, counts and lengths.

use super::NAMESPACE;
use crate::messages::error::{FormatError, excerpt};
use crate::messages::xml::Element;
use formats::decimal::Decimal;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Maximum number of deviations reported per message; a file of the wrong kind would produce countless ones.
const MAX_DEVIATIONS: usize = 100;

/// The permitted children of each element, in order.
pub(super) type Schema = BTreeMap<&'static str, Vec<ChildRule>>;

/// The rule for one child element.
#[derive(Debug)]
pub(super) struct ChildRule {
    pub(super) name: &'static str,
    pub(super) required: bool,
    /// The maximum number of occurrences.
    max_occurs: usize,
    limit: ContentRule,
}

#[derive(Debug)]
enum ContentRule {
    /// It has children of its own, or its text is not checked.
    Children,
    /// Text of a minimum and a maximum length.
    Characters(usize, usize),
    /// A number of 19 digits, 5 of them decimals.
    Number,
    /// An integer of at most this many digits.
    Integer(usize),
}

/// The schemas for exports and for imports, which use the same names for different things.
static SCHEMAS: LazyLock<[Schema; 2]> = LazyLock::new(|| parse_schemas(include_str!("202205.txt")));

/// The schema for exports.
pub(super) fn export_schema() -> &'static Schema {
    &SCHEMAS[0]
}

/// Empty lines separate the comment and the two schemas.
fn parse_schemas(text: &'static str) -> [Schema; 2] {
    let lines: Vec<&'static str> = text.lines().collect();
    let mut schemas = lines.split(|line| line.is_empty()).skip(1).map(parse_schema);
    [(); 2].map(|()| schemas.next().unwrap_or_default())
}

fn parse_schema(lines: &[&'static str]) -> Schema {
    let elements = lines.iter().copied().filter_map(|line| line.split_once(' '));
    elements
        .map(|(name, rules)| (name, rules.split(' ').map(parse_child_rule).collect()))
        .collect()
}

/// Parses a rule such as `orderNo:0-60?`. After the name, `:` gives the length of a text, `#` marks a number, `%` gives
/// the digits of an integer and `*` the maximum of occurrences. A final `?` makes the element optional.
fn parse_child_rule(text: &'static str) -> ChildRule {
    let number = |text: &str| text.parse().unwrap_or(usize::MAX);
    let (text, required) = text.strip_suffix('?').map_or((text, true), |text| (text, false));
    let at = text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len());
    let (name, rule) = text.split_at(at);
    let (kind, rule) = rule.split_at(rule.len().min(1));
    let (limit, most) = match kind {
        ":" => {
            let (least, most) = rule.split_once('-').unwrap_or((rule, rule));
            (ContentRule::Characters(number(least), number(most)), 1)
        }
        "#" => (ContentRule::Number, 1),
        "%" => (ContentRule::Integer(number(rule)), 1),
        "*" => (ContentRule::Children, number(rule)),
        _ => (ContentRule::Children, 1),
    };
    ChildRule {
        name,
        required,
        max_occurs: most,
        limit,
    }
}

impl ChildRule {
    /// Validates an element's text.
    pub(super) fn validate_text(&self, text: &str, field: &str) -> Option<FormatError> {
        match self.limit {
            ContentRule::Children => None,
            ContentRule::Characters(least, most) => {
                let found = text.chars().count();
                let allowed = if least == most {
                    most.to_string()
                } else {
                    format!("{least}–{most}")
                };
                let error = FormatError::new("format.length", field).with("allowed", allowed);
                (!(least..=most).contains(&found)).then(|| error.with("found", found))
            }
            ContentRule::Number => {
                let decimals = |number: Decimal| number.to_string().split_once('.').map_or(0, |(_, part)| part.len());
                let fits = Decimal::parse(text).is_ok_and(|number| decimals(number) <= 5);
                (!fits).then(|| number_error(text, field, 5))
            }
            ContentRule::Integer(digits) => {
                let text = text.trim();
                let fits = text.len() <= digits && text.parse::<u32>().is_ok();
                (!fits).then(|| number_error(text, field, 0))
            }
        }
    }
}

fn number_error(found: &str, field: &str, decimals: u8) -> FormatError {
    let error = FormatError::new("format.number", field).with("decimals", decimals);
    error.with("found", excerpt(found))
}

/// Lists a message's deviations from its schema.
pub(super) fn find_deviations(message: &Element) -> Vec<FormatError> {
    let mut found = Vec::new();
    let named = |name: &str| {
        SCHEMAS
            .iter()
            .find_map(|schema| schema.get_key_value(name).map(|(name, _)| (schema, *name)))
    };
    // A root that lacks the suffix `Message` is reported, but its children are still checked.
    let whole = format!("{}Message", message.name);
    let known = named(&message.name).or_else(|| named(&whole));
    let attribute = |name: &str| {
        let mut attributes = message.attributes.iter();
        attributes.find(|(key, _)| key == name).map_or("", |(_, value)| value)
    };
    let has_namespace = message
        .attributes
        .iter()
        .any(|(key, value)| key.starts_with("xmlns") && value == NAMESPACE);
    if !has_namespace || known.is_none_or(|(_, name)| name != message.name) {
        found.push(FormatError::new("format.root", "").with("found", excerpt(&message.name)));
    }
    for text in ["guid:36", "version:1-10"] {
        let part = parse_child_rule(text);
        found.extend(part.validate_text(attribute(part.name), &format!("@{}", part.name)));
    }
    if let Some((schema, name)) = known {
        validate_children(schema, name, message, "", &mut found);
    }
    found.truncate(MAX_DEVIATIONS);
    found
}

/// Validates an element's children recursively; locations are written as in XPath, `Order[2]/OrderHead/freight`.
fn validate_children(schema: &Schema, name: &str, element: &Element, path: &str, found: &mut Vec<FormatError>) {
    let Some(rules) = schema.get(name) else { return };
    let mut last_position = 0;
    for part in &element.children {
        let field = || format!("{path}{}", part.name);
        if found.len() > MAX_DEVIATIONS {
            return;
        }
        match rules.iter().position(|known| known.name == part.name) {
            None => found.push(FormatError::new("format.unexpected", field())),
            Some(at) if at < last_position => found.push(FormatError::new("format.order", field())),
            Some(at) => last_position = at,
        }
    }
    for part in rules {
        let occurrences = element.children_named(part.name).count();
        if occurrences == 0 && part.required {
            found.push(FormatError::new("format.missing", format!("{path}{}", part.name)));
        } else if occurrences > part.max_occurs {
            let error = FormatError::new("format.many", format!("{path}{}", part.name));
            found.push(error.with("most", part.max_occurs).with("found", occurrences));
        }
        for (at, inner) in (1..).zip(element.children_named(part.name)) {
            if found.len() > MAX_DEVIATIONS {
                return;
            }
            let field = if occurrences > 1 {
                format!("{path}{}[{at}]", part.name)
            } else {
                format!("{path}{}", part.name)
            };
            found.extend(part.validate_text(&inner.text, &field));
            validate_children(schema, part.name, inner, &format!("{field}/"), found);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schemas_are_read_with_either_line_end() {
        let crlf = parse_schemas(include_str!("202205.txt").replace('\n', "\r\n").leak());
        assert!(crlf.iter().all(|schema| !schema.is_empty()));
        assert_eq!(format!("{crlf:?}"), format!("{:?}", *SCHEMAS));
    }
}
