//! The three-way merge of two edits of one version, field by field.

use super::shape::{Matching, Rows, Shape, Sides};
use formats::serial_ranges::{expand, runs_of};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The entries of a list; none of anything else.
pub fn rows(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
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

fn is_same(left: &Value, right: &Value) -> bool {
    let is_blank = |value: &Value| value.is_null() || value == "" || value.as_array().is_some_and(Vec::is_empty);
    left == right || (is_blank(left) && is_blank(right))
}

/// The rows of a list by key; `None` if it is no list, or a key is repeated.
fn by_key(list: &Value, key_of: impl Fn(&Value) -> String) -> Option<BTreeMap<String, &Value>> {
    let keyed: BTreeMap<String, &Value> = rows(list).iter().map(|row| (key_of(row), row)).collect();
    let is_list = list.is_array() || list.is_null();
    (is_list && keyed.len() == rows(list).len()).then_some(keyed)
}

/// Their rows and then those that only we have, each with its three sides.
fn align<'a>(sides: Sides<'a>, key_of: impl Fn(&Value) -> String) -> Option<Vec<(&'a Value, Sides<'a>)>> {
    static ABSENT: Value = Value::Null;
    let [base, ours, theirs] = sides;
    let keyed = [by_key(base, &key_of)?, by_key(ours, &key_of)?, by_key(theirs, &key_of)?];
    let only_ours = rows(ours).iter().filter(|row| !keyed[2].contains_key(&key_of(row)));
    let mut aligned = Vec::new();
    for row in rows(theirs).iter().chain(only_ours) {
        let key = key_of(row);
        let inner = keyed.each_ref().map(|side| side.get(&key).copied().unwrap_or(&ABSENT));
        aligned.push((row, inner));
    }
    Some(aligned)
}

/// Merges member by member; `None` unless both edits are objects.
fn merge_members(sides: Sides<'_>, mut merge: impl FnMut(&str, Sides<'_>) -> Value) -> Option<Value> {
    let ours = sides[1].as_object()?;
    let theirs = sides[2].as_object()?;
    let members: BTreeSet<&String> = ours.keys().chain(theirs.keys()).collect();
    let mut merged = Map::new();
    for member in members {
        let value = merge(member, sides.map(|side| &side[member]));
        if !value.is_null() || theirs.get(member) == Some(&Value::Null) {
            merged.insert(member.clone(), value);
        }
    }
    Some(Value::Object(merged))
}

/// Merges edits and collects their conflicts, in which their value stays.
pub struct Merger {
    pub conflicts: Vec<Conflict>,
    /// Whether every change of ours is a conflict.
    pub drops_ours: bool,
    /// Whether our value stays in a conflict instead.
    pub prefers_ours: bool,
    shape: Shape,
    rows: Vec<Value>,
}

impl Merger {
    pub fn new(shape: Shape) -> Self {
        Self {
            conflicts: Vec::new(),
            drops_ours: false,
            prefers_ours: false,
            shape,
            rows: Vec::new(),
        }
    }

    /// Applies the changes from `base` to `ours` to `theirs`. A conflict outside any member has an empty name.
    pub fn merge(&mut self, base: &Value, ours: &Value, theirs: &Value) -> Value {
        self.value("", self.shape, [base, ours, theirs])
    }

    fn value(&mut self, name: &str, shape: Shape, sides: Sides<'_>) -> Value {
        let [base, ours, theirs] = sides;
        if is_same(base, ours) || is_same(ours, theirs) {
            return theirs.clone();
        }
        if is_same(base, theirs) && !self.drops_ours {
            return ours.clone();
        }
        if let Some(merged) = self.parts(name, shape, sides) {
            return merged;
        }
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
    }

    /// Merges part by part; `None` if the value counts as one.
    fn parts(&mut self, name: &str, shape: Shape, sides: Sides<'_>) -> Option<Value> {
        match shape {
            Shape::Group(members) => merge_members(sides, |member, inner| {
                let listed = members.iter().find(|(listed, _)| *listed == member);
                self.value(member, listed.map_or(Shape::Atomic, |(_, shape)| *shape), inner)
            }),
            Shape::Map(entry) => merge_members(sides, |key, inner| self.row(name, key.into(), *entry, inner)),
            Shape::Pairs(entry) => self.pairs(name, *entry, sides),
            Shape::Set if !self.drops_ours => Some(merge_set(sides.map(rows)).into()),
            Shape::SerialRuns if !self.drops_ours => merge_runs(sides),
            Shape::Rows(list) => self.list(name, list, sides),
            Shape::Register(list) => merge_members(sides, |member, inner| self.value(member, Shape::Rows(list), inner)),
            Shape::IfSame(member, inner) if sides[1][member] == sides[2][member] => self.parts(name, *inner, sides),
            Shape::WithoutConflictReport(inner) => {
                let reported = self.conflicts.len();
                let merged = self.value(name, *inner, sides);
                self.conflicts.truncate(reported);
                Some(merged)
            }
            Shape::Computed(compute) => Some(compute(sides)),
            Shape::Atomic | Shape::Set | Shape::SerialRuns | Shape::IfSame(..) => None,
        }
    }

    fn row(&mut self, name: &str, label: Value, shape: Shape, sides: Sides<'_>) -> Value {
        self.rows.push(label);
        let merged = self.value(name, shape, sides);
        self.rows.pop();
        merged
    }

    fn pairs(&mut self, name: &str, shape: Shape, sides: Sides<'_>) -> Option<Value> {
        let mut merged = Vec::new();
        for (pair, inner) in align(sides, |pair| pair[0].to_string())? {
            let value = self.row(name, pair[0].clone(), shape, inner.map(|pair| &pair[1]));
            if !value.is_null() {
                merged.push(json!([pair[0], value]));
            }
        }
        Some(Value::Array(merged))
    }

    /// Merges row by row; `None` if the rows cannot be told apart.
    fn list(&mut self, name: &str, list: &Rows, sides: Sides<'_>) -> Option<Value> {
        let aligned = align(sides, |row| list.key_of(row).to_string())?;
        let [_, ours, theirs] = sides.map(rows);
        let is_matching = match list.matching {
            Matching::Any => true,
            Matching::SameKeys => aligned.len() == ours.len() && aligned.len() == theirs.len(),
            Matching::If(holds) => holds(ours, theirs),
        };
        if !is_matching {
            return None;
        }
        let mut merged = Vec::new();
        for (row, inner) in aligned {
            merged.push(self.row(name, list.label_of(row), list.row, inner));
        }
        merged.retain(|row| !row.is_null());
        Some(Value::Array(merged))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SHAPE: Shape = Shape::Group(&[("contacts", Shape::Rows(&Rows::by(&["name"])))]);

    #[test]
    fn merges_fields_and_rows_but_never_the_parts_of_a_value() {
        let contacts = |names: &[&str]| Value::from_iter(names.iter().map(|name| json!({ "name": name })));
        let place = |name: &str, gln: &str| json!({ "name": name, "gln": gln });
        let base = json!({ "carrier": "X", "place": place("A", "1"), "contacts": contacts(&["Li", "Wu"]) });
        let ours = json!({ "logo": "", "place": place("A", "2"), "contacts": contacts(&["Wu", "Ma"]) });
        let theirs =
            json!({ "carrier": "X", "logo": "L", "place": place("B", "1"), "contacts": contacts(&["Li", "Wu", "Xu"]) });
        let mut merger = Merger::new(SHAPE);
        let merged = json!({ "logo": "L", "place": place("B", "1"), "contacts": contacts(&["Wu", "Xu", "Ma"]) });
        assert_eq!(merger.merge(&base, &ours, &theirs), merged);
        let conflict = json!({ "name": "place", "rows": [], "kept": place("B", "1"), "dropped": place("A", "2") });
        assert_eq!(json!(merger.conflicts), json!([conflict]));
    }
}
