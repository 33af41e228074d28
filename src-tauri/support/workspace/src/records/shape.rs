//! Describes which parts of a value two people can change independently.

use serde_json::Value;

/// The common version, our edit of it, and theirs. An absent member is null.
pub type Sides<'a> = [&'a Value; 3];

/// How a value is merged when both edits have changed it.
#[derive(Clone, Copy)]
pub enum Shape {
    /// One value, such as a place or an amount. Different changes are a conflict.
    Atomic,
    /// An object whose members merge one by one. Those that are not listed are atomic.
    Group(&'static [(&'static str, Shape)]),
    /// An object with any keys, such as languages, and values of one shape.
    Map(&'static Shape),
    /// A map that is stored as a list of `[key, value]`.
    Pairs(&'static Shape),
    /// A list whose entries are only added and removed.
    Set,
    /// A set of serial numbers that is stored as runs.
    SerialRuns,
    /// A list that merges row by row.
    Rows(&'static Rows),
    /// Details of which each version holds one row and leaves the others as they are.
    Register(&'static Rows),
    /// An object that is atomic unless both edits agree on this member, as prices must on their currency.
    IfSame(&'static str, &'static Shape),
    /// Its conflicts are not reported, since nobody could act on them.
    WithoutConflictReport(&'static Shape),
    /// A function gives the result, so there is no conflict.
    Computed(fn(Sides<'_>) -> Value),
}

impl Shape {
    /// An object of atomic members.
    pub const FLAT: Self = Self::Group(&[]);
    /// A text for each language.
    pub const TRANSLATED: Self = Self::Map(&Self::Atomic);
}

/// Which rows of two lists can be merged.
#[derive(Clone, Copy)]
pub enum Matching {
    Any,
    /// Only if both lists have the same keys.
    SameKeys,
    /// Only if this holds of our rows and theirs.
    If(fn(&[Value], &[Value]) -> bool),
}

/// The rows of a list.
#[derive(Clone, Copy)]
pub struct Rows {
    /// The members that identify a row.
    pub key: &'static [&'static str],
    pub row: Shape,
    /// What tells a person which row it is, if the first member of the key does not.
    pub label: Option<fn(&Value) -> Value>,
    pub matching: Matching,
}

impl Rows {
    /// Rows of atomic members.
    pub const fn by(key: &'static [&'static str]) -> Self {
        Self {
            key,
            row: Shape::FLAT,
            label: None,
            matching: Matching::Any,
        }
    }

    pub fn key_of(&self, row: &Value) -> Value {
        self.key.iter().map(|member| row[*member].clone()).collect()
    }

    pub(super) fn label_of(&self, row: &Value) -> Value {
        match self.label {
            Some(label) => label(row),
            None => self.key_of(row)[0].clone(),
        }
    }
}

const PROFILE: Shape = Shape::Group(&[
    ("contacts", Shape::Rows(&Rows::by(&["name"]))),
    ("identifiers", Shape::Rows(&Rows::by(&["scheme"]))),
    ("name", Shape::TRANSLATED),
]);

/// Legs of different routes do not join up.
const LEGS: Rows = Rows {
    matching: Matching::SameKeys,
    ..Rows::by(&["from", "to"])
};

/// The fields of a product, partner or shipment.
pub const AMENDMENT: Shape = Shape::Group(&[
    ("cargo", Shape::FLAT),
    ("description", Shape::TRANSLATED),
    ("legs", Shape::Rows(&LEGS)),
    ("name", Shape::TRANSLATED),
    ("private", Shape::FLAT),
    ("profile", PROFILE),
]);
