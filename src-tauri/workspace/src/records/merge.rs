//! The three-way merge of two edits of one version, field by field.

use formats::serial_ranges::{expand, runs_of};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Members that are groups of fields. Any other object, such as a place or an amount, is one value.
const GROUPS: [&str; 6] = ["", "cargo", "pallets", "private", "profile", "progress"];
/// Members that have a text for each language.
const TRANSLATED: [&str; 4] = ["about", "description", "name", "warnings"];
/// Lists whose entries are only added and removed.
const SETS: [&str; 9] = [
    "copied",
    "destroyed",
    "entries",
    "more_entries",
    "never_made",
    "readings",
    "removed_entries",
    "settled_rollovers",
    "split_into",
];

/// The entries of a list; none of anything else.
pub fn rows(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// The members that identify a row of a list; none if the list is one value.
fn row_identity(list: &str) -> &'static [&'static str] {
    match list {
        "cartons" => &["from", "to"],
        "contacts" | "lists" => &["name"],
        "containers" => &["position"],
        "exemptions" => &["product", "rule"],
        "identifiers" => &["scheme"],
        "legs" => &["from", "to"],
        "limits" => &["firm"],
        "lots" => &["lot"],
        "prices" => &["number", "from"],
        "recall_progress" => &["holder", "recall"],
        "repacked" => &["number"],
        "service_ticket" => &["id"],
        _ => &[],
    }
}

/// What tells a person which row it is.
fn row_label(list: &str, row: &Value, first_of_identity: &str) -> Value {
    match list {
        "cartons" if row["from"] != row["to"] => format!("{}–{}", row["from"], row["to"]).into(),
        "service_ticket" if row["serial"].is_null() => row["goods"].clone(),
        "service_ticket" => row["serial"].clone(),
        _ => row[first_of_identity].clone(),
    }
}

/// Whether rows with the same identity are the same thing on both sides, and the others are different things.
fn rows_match(list: &str, ours: &[Value], theirs: &[Value]) -> bool {
    match list {
        "cartons" => {
            let range = |row: &Value| (row["from"].as_u64(), row["to"].as_u64());
            let ranges: BTreeSet<_> = ours.iter().chain(theirs).map(range).collect();
            ranges
                .iter()
                .zip(ranges.iter().skip(1))
                .all(|(range, next)| range.1 < next.0)
        }
        "containers" => {
            let mut numbers = ours
                .iter()
                .zip(theirs)
                .map(|(our, their)| (&our["number"], &their["number"]));
            ours.len() == theirs.len() && numbers.all(|(our, their)| our == their || our.is_null() || their.is_null())
        }
        _ => true,
    }
}

/// Their entries without those that we removed, and then those that we added.
fn merge_set<T: Clone + ToString>(sides: [&[T]; 3]) -> Vec<T> {
    let [base, ours, theirs] = sides.map(|side| side.iter().map(T::to_string).collect::<BTreeSet<_>>());
    let has = |side: &BTreeSet<String>, entry: &T| side.contains(&entry.to_string());
    let kept = sides[2].iter().filter(|entry| has(&ours, entry) || !has(&base, entry));
    let added = sides[1]
        .iter()
        .filter(|entry| !has(&base, entry) && !has(&theirs, entry));
    kept.chain(added).cloned().collect()
}

/// Merges runs of serial numbers as sets; `None` if they are something else.
fn merge_runs(sides: Sides<'_>) -> Option<Value> {
    let [base, ours, theirs] = sides.map(|side| {
        let runs = Option::<Vec<(String, u32)>>::deserialize(side).ok()?;
        Some(runs.iter().flatten().flat_map(expand).collect::<Vec<String>>())
    });
    let sides = [base?, ours?, theirs?];
    Some(json!(runs_of(merge_set(sides.each_ref().map(Vec::as_slice)))))
}

/// A field to which two edits gave different values.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct Conflict {
    pub name: String,
    /// What names the rows that it is in, or its language.
    pub rows: Vec<Value>,
    pub kept: Value,
    pub dropped: Value,
}

/// The common version, our edit of it, and theirs. An absent member is null.
type Sides<'a> = [&'a Value; 3];

fn is_same(left: &Value, right: &Value) -> bool {
    let is_blank = |value: &Value| value.is_null() || value == "" || value.as_array().is_some_and(Vec::is_empty);
    left == right || (is_blank(left) && is_blank(right))
}

/// Merges edits and collects their conflicts, in which their value stays.
#[derive(Default)]
pub struct Merger {
    pub conflicts: Vec<Conflict>,
    /// Whether every change of ours is a conflict.
    pub drops_ours: bool,
    /// Whether our value stays in a conflict instead.
    pub prefers_ours: bool,
    rows: Vec<Value>,
}

impl Merger {
    /// Applies the changes from `base` to `ours` to `theirs`.
    pub fn merge(&mut self, base: &Value, ours: &Value, theirs: &Value) -> Value {
        self.value("", [base, ours, theirs])
    }

    fn value(&mut self, name: &str, sides: Sides<'_>) -> Value {
        let [base, ours, theirs] = sides;
        // Nobody enters a ticket's revision or the salt of claims.
        if name == "revision" {
            return json!(ours.as_u64().max(theirs.as_u64()));
        }
        if name == "salt" || is_same(base, ours) || is_same(ours, theirs) {
            return theirs.clone();
        }
        if is_same(base, theirs) && !self.drops_ours {
            return ours.clone();
        }
        let has_fields = GROUPS.contains(&name) || TRANSLATED.contains(&name) || !row_identity(name).is_empty();
        // Prices mean nothing in another currency.
        let is_comparable = name != "lists" || ours["currency"] == theirs["currency"];
        if has_fields && is_comparable && ours.is_object() && theirs.is_object() {
            return self.fields(name, sides);
        }
        self.list(name, sides).unwrap_or_else(|| {
            self.conflicts.push(Conflict {
                name: name.to_owned(),
                rows: self.rows.clone(),
                kept: theirs.clone(),
                dropped: ours.clone(),
            });
            if self.prefers_ours {
                ours.clone()
            } else {
                theirs.clone()
            }
        })
    }

    fn row(&mut self, name: &str, label: Value, sides: Sides<'_>) -> Value {
        self.rows.push(label);
        let merged = self.value(name, sides);
        self.rows.pop();
        merged
    }

    fn fields(&mut self, name: &str, sides: Sides<'_>) -> Value {
        let members: BTreeSet<&String> = sides
            .into_iter()
            .filter_map(Value::as_object)
            .flat_map(Map::keys)
            .collect();
        let mut merged = Map::new();
        for member in members {
            let inner = sides.map(|side| &side[member]);
            let value = match TRANSLATED.contains(&name) {
                true => self.row(name, member.as_str().into(), inner),
                false => self.value(member, inner),
            };
            if !value.is_null() || sides[2].get(member) == Some(&Value::Null) {
                merged.insert(member.clone(), value);
            }
        }
        Value::Object(merged)
    }

    /// Merges row by row; `None` if the rows cannot be told apart.
    fn list(&mut self, name: &str, sides: Sides<'_>) -> Option<Value> {
        match name {
            _ if self.drops_ours => {}
            "runs" => return merge_runs(sides),
            _ if SETS.contains(&name) => return Some(merge_set(sides.map(rows)).into()),
            _ => {}
        }
        let identity = row_identity(name);
        let label = *identity.first()?;
        let key = |row: &Value| Value::from_iter(identity.iter().map(|member| row[*member].clone())).to_string();
        let rows = sides.map(rows);
        let keyed = rows.map(|rows| rows.iter().map(|row| (key(row), row)).collect::<BTreeMap<_, _>>());
        let is_list = (0..3)
            .all(|side| (sides[side].is_array() || sides[side].is_null()) && keyed[side].len() == rows[side].len());
        // Legs of different routes do not join up.
        if !is_list || !rows_match(name, rows[1], rows[2]) || (name == "legs" && !keyed[1].keys().eq(keyed[2].keys())) {
            return None;
        }
        let only_ours = rows[1].iter().filter(|row| !keyed[2].contains_key(&key(row)));
        let mut merged = Vec::new();
        for row in rows[2].iter().chain(only_ours) {
            let (id, absent) = (key(row), Value::Null);
            let inner = keyed.each_ref().map(|side| side.get(&id).copied().unwrap_or(&absent));
            merged.push(self.row(name, row_label(name, row, label), inner));
        }
        merged.retain(|row| !row.is_null());
        Some(Value::Array(merged))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merges_fields_and_rows_but_never_the_parts_of_a_value() {
        let contacts = |names: &[&str]| Value::from_iter(names.iter().map(|name| json!({ "name": name })));
        let place = |name: &str, gln: &str| json!({ "name": name, "gln": gln });
        let base = json!({ "carrier": "X", "place": place("A", "1"), "contacts": contacts(&["Li", "Wu"]) });
        let ours = json!({ "logo": "", "place": place("A", "2"), "contacts": contacts(&["Wu", "Ma"]) });
        let theirs =
            json!({ "carrier": "X", "logo": "L", "place": place("B", "1"), "contacts": contacts(&["Li", "Wu", "Xu"]) });
        let mut merger = Merger::default();
        let merged = json!({ "logo": "L", "place": place("B", "1"), "contacts": contacts(&["Wu", "Xu", "Ma"]) });
        assert_eq!(merger.merge(&base, &ours, &theirs), merged);
        let conflict = json!({ "name": "place", "rows": [], "kept": place("B", "1"), "dropped": place("A", "2") });
        assert_eq!(json!(merger.conflicts), json!([conflict]));
    }

    #[test]
    fn a_price_is_not_carried_into_another_currency() {
        let lists = |currency: &str, price: u8| json!({ "lists": [{ "name": "R", "currency": currency, "prices": [{ "number": "P", "price": price }] }] });
        let mut merger = Merger::default();
        assert_eq!(
            merger.merge(&lists("EUR", 1), &lists("EUR", 2), &lists("USD", 1)),
            lists("USD", 1)
        );
        assert_eq!(merger.conflicts[0].rows, ["R"]);
    }
}
