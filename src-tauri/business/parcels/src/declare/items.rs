//! Joins alike goods into one item of an import declaration, since flat duty and fees are charged for each item.
//!
//! Goods are alike if they share tariff code, description and origin (Delegated Regulation (EU) 2026/1022).

use customs::messages::eu::Element;
use customs::trade_documents::DeclaredLine;
use serde_json::json;

/// An item may have 99 references, and each product needs up to three.
const MAX_PRODUCTS: usize = 33;
const MAX_DESCRIPTION_CHARS: usize = 512;
/// Shops put one of these between a product's name and its variant.
const VARIANT_SEPARATORS: [&str; 7] = [", ", " - ", " – ", " / ", " | ", " (", " ["];

/// What alike goods must share besides their origin.
#[derive(Clone, Copy)]
pub(super) struct Likeness {
    /// How many leading digits of the tariff code must agree.
    pub(super) digits: usize,
    pub(super) needs_same_name: bool,
}

impl Likeness {
    fn tariff(self, line: &DeclaredLine) -> Option<&str> {
        line.tariff
            .as_deref()
            .map(|code| code.get(..self.digits).unwrap_or(code))
    }

    fn are_alike(self, line: &DeclaredLine, other: &DeclaredLine) -> bool {
        let has_same_name = || name(line).to_lowercase() == name(other).to_lowercase();
        self.tariff(line) == self.tariff(other)
            && line.origin == other.origin
            && (!self.needs_same_name || has_same_name())
    }
}

pub(super) struct Item {
    /// One line for each product. There is at least one.
    lines: Vec<DeclaredLine>,
}

pub(super) fn group(lines: &[DeclaredLine], likeness: Likeness) -> Vec<Item> {
    let mut items: Vec<Item> = Vec::new();
    for line in lines {
        let alike = items
            .iter_mut()
            .find(|item| item.lines.len() < MAX_PRODUCTS && likeness.are_alike(&item.lines[0], line));
        match alike {
            Some(item) => item.lines.push(line.clone()),
            None => items.push(Item {
                lines: vec![line.clone()],
            }),
        }
    }
    items
}

/// A description without its variant, such as a colour after a comma or a closing size.
fn name(line: &DeclaredLine) -> &str {
    let text = line.description.as_deref().unwrap_or_default();
    let end = VARIANT_SEPARATORS
        .into_iter()
        .filter_map(|separator| text.find(separator))
        .min();
    let mut name = &text[..end.unwrap_or(text.len())];
    while let Some((start, _)) = name.rsplit_once(' ').filter(|(_, last)| is_size(last)) {
        name = start;
    }
    name
}

fn is_size(word: &str) -> bool {
    let letters = word.to_uppercase();
    word.starts_with(|c: char| c.is_ascii_digit()) || matches!(letters.trim_start_matches('X'), "S" | "M" | "L")
}

impl Item {
    fn distinct(&self, field: fn(&DeclaredLine) -> Option<&str>) -> Vec<&str> {
        let mut values = Vec::new();
        for value in self.lines.iter().filter_map(field) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    }

    fn identifiers(&self) -> [(&'static str, Vec<&str>); 3] {
        [
            ("merchant", self.distinct(|line| line.merchant.as_deref())),
            ("manufacturer", self.distinct(|line| line.manufacturer.as_deref())),
            ("standard", self.distinct(|line| line.standard.as_deref())),
        ]
    }

    /// Names every product, without the variants if that would be too long.
    fn description(&self) -> String {
        let whole = self.distinct(|line| line.description.as_deref()).join("; ");
        if whole.chars().count() <= MAX_DESCRIPTION_CHARS {
            return whole;
        }
        let names = self.distinct(|line| Some(name(line))).join("; ");
        names.chars().take(MAX_DESCRIPTION_CHARS).collect()
    }

    /// The item as one line, with the identifiers of each kind in one text.
    pub(super) fn line(&self, number: u32, likeness: Likeness) -> DeclaredLine {
        let mut joined = self.lines[0].clone();
        joined.number = Some(number);
        joined.description = Some(self.description());
        if self.distinct(|line| line.tariff.as_deref()).len() > 1 {
            joined.tariff = likeness.tariff(&self.lines[0]).map(str::to_owned);
        }
        joined.quantity = self.lines.iter().map(|line| line.quantity).sum();
        if self.distinct(|line| line.unit.as_deref()).len() > 1 {
            joined.quantity = None;
            joined.unit = None;
        }
        joined.total = self.lines.iter().map(|line| line.total).sum();
        joined.customs_value = self.lines.iter().map(|line| line.customs_value).sum();
        joined.net = self.lines.iter().map(|line| line.net).sum();
        joined.gross = self.lines.iter().map(|line| line.gross).sum();
        [joined.merchant, joined.manufacturer, joined.standard] = self
            .identifiers()
            .map(|(_, values)| (!values.is_empty()).then(|| values.join("; ")));
        joined.no_standard = Some(joined.standard.is_none());
        joined
    }

    /// Makes each identifier a reference of its own among the data elements of the item's line.
    pub(super) fn list_identifiers(&self, elements: &mut [Element]) {
        for (kind, values) in self.identifiers() {
            if let Some(element) = elements.iter_mut().find(|element| element.name == kind) {
                element.value = json!(values);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{DeclaredLine, Likeness, group};

    const H7: Likeness = Likeness {
        digits: 6,
        needs_same_name: true,
    };

    fn line(description: &str, tariff: &str, origin: &str) -> DeclaredLine {
        DeclaredLine {
            description: Some(description.to_owned()),
            tariff: Some(tariff.to_owned()),
            origin: Some(origin.to_owned()),
            ..DeclaredLine::default()
        }
    }

    #[test]
    fn only_variants_of_one_code_and_origin_are_joined() {
        for (description, tariff, origin, items) in [
            ("cotton shirt", "610910", "CN", 1),
            ("Cotton shirt XXL", "6109100010", "CN", 1),
            ("Cotton shirt - Grün / 42", "610910", "CN", 1),
            ("Cotton vest S", "610910", "CN", 2),
            ("Cotton shirt S", "610510", "CN", 2),
            ("Cotton shirt S", "610910", "VN", 2),
        ] {
            let lines = [
                line("Cotton shirt S", "610910", "CN"),
                line(description, tariff, origin),
            ];
            assert_eq!(group(&lines, H7).len(), items, "{description} {tariff} {origin}");
        }
    }

    #[test]
    fn an_item_keeps_the_limits_of_the_schema() {
        let lines = Vec::from_iter((0..34).map(|size| line(&format!("Cotton shirt, size {size}"), "610910", "CN")));
        let items = group(&lines, H7);
        let descriptions = Vec::from_iter(items.iter().filter_map(|item| item.line(1, H7).description));
        assert_eq!(descriptions, ["Cotton shirt", "Cotton shirt, size 33"]);
    }
}
