//! Sealed details: typed values about a subject that no rule needs, such as a customer's terms or a product's packing.
//!
//! Each is a private field of an annotation (protocol section 29), so it is signed, backed up and reaches the firm's
//! other devices. Each type declares what becomes of versions that were written concurrently.

use super::compose::PrivateValues;
use super::private::read_private_field;
use super::shape::Shape;
use crate::open_ledger::Workspace;
use crate::query::pending::PendingView;
use crate::reads::Lookups;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Party, Record, Subject, Time};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::void::{is_void, voided_by};

/// Records read per query, newest first.
const PAGE_SIZE: u32 = 32;

/// A type of sealed details. Its JSON has no floats, at most 7 levels and about 1 MB. Stored values must keep parsing.
pub trait Details: Serialize + DeserializeOwned {
    /// The private field that holds it: `[a-z_]`, unique among all details.
    const NAME: &'static str;
    /// The kind that writes it, such as `Payload::MarketplaceAnnotated`. Its system decides which devices read it.
    const KIND: fn(Annotation) -> Payload;
    /// What becomes of two versions that were made from the same one. List the type in its capability's `DETAILS`.
    const MERGE: Merge;
    /// Whether the subject's other parties read it too.
    const IS_SHARED: bool = false;
}

/// What counts when two computers of a firm have written a value without seeing each other's version.
#[derive(Clone, Copy)]
pub enum Merge {
    /// The version that is recorded last, without a notice: a single choice, or what goes with another record.
    Latest,
    /// The readers combine all versions.
    EveryVersion,
    /// The late computer signs the three-way merge, and reports conflicts on Home.
    Fields(&'static Shape),
    /// Like `Fields`, with conversions or checks of its own.
    Custom(&'static MergeRules),
    /// The type only reads a part of the details that another type declares.
    ReadOnly,
}

/// Answers a question about the merged value of a subject.
pub type MergeHook<T> = fn(&Workspace, &Subject, &Value) -> Result<T>;

/// The steps of a three-way merge.
#[derive(Clone, Copy)]
pub struct MergeRules {
    /// The shape of the fields.
    pub shape: Shape,
    /// Turns a stored value into the fields to merge. Notices of conflicts store these, so their form must stay.
    pub to_fields: fn(Value) -> Value,
    pub to_value: fn(Value) -> Value,
    /// Checks the merged value as its form would, since no rule of the ledger reads it.
    pub is_consistent: MergeHook<bool>,
    /// The records that store the merged value, if a plain copy does not do.
    pub changes: Option<MergeHook<Vec<Change>>>,
    /// The value of a named field as a notice shows it.
    pub readable: fn(&str, &Value) -> Value,
}

impl MergeRules {
    /// Merges the stored value as it is.
    pub const fn of(shape: Shape) -> Self {
        Self {
            shape,
            to_fields: std::convert::identity,
            to_value: std::convert::identity,
            is_consistent: |_, _, _| Ok(true),
            changes: None,
            readable: |_, value| value.clone(),
        }
    }
}

/// A merged value as its type.
pub fn parse_merged<T: DeserializeOwned>(value: &Value) -> Result<T> {
    base::json::from_value(value.clone()).map_err(UserError::bad_reply)
}

/// A type of sealed details or of publications, as its capability registers it.
#[derive(Clone, Copy)]
pub struct Declaration {
    /// The private field or the topic.
    pub name: &'static str,
    pub is_publication: bool,
    pub merge: Merge,
}

impl Declaration {
    pub const fn of<T: Details>() -> Self {
        Self {
            name: T::NAME,
            is_publication: false,
            merge: T::MERGE,
        }
    }

    /// `None` if its versions are not merged.
    pub fn rules(&self) -> Option<MergeRules> {
        match self.merge {
            Merge::Fields(shape) => Some(MergeRules::of(*shape)),
            Merge::Custom(rules) => Some(*rules),
            Merge::Latest | Merge::EveryVersion | Merge::ReadOnly => None,
        }
    }
}

/// A payload with its private fields.
pub type Change = (Payload, PrivateValues);

/// The record that replaces our details about a subject. Shared ones reach the firms that are its parties already.
pub fn change<T: Details>(workspace: &Workspace, about: &Subject, details: &T) -> Result<Change> {
    let annotation = annotation(workspace, about, T::IS_SHARED)?;
    Ok((T::KIND(annotation), [(T::NAME.to_owned(), json!(details))].into()))
}

/// The body of an annotation that is internal, or shared with the subject's other parties.
pub fn annotation(workspace: &Workspace, about: &Subject, is_shared: bool) -> Result<Annotation> {
    Ok(Annotation {
        about: about.clone(),
        shared_with: is_shared.then(|| other_parties(workspace, about)).transpose()?,
    })
}

/// The other firms with a key that take part in a subject, sorted.
pub fn other_parties(workspace: &Workspace, about: &Subject) -> Result<Vec<Party>> {
    let Some(state) = workspace.pending().entry(about)?.map(|entry| entry.state) else {
        return Ok(Vec::new());
    };
    let mut parties = Lookups::run(|lookups| {
        systems::access::participants(about, &state, &|subject: &Subject| {
            lookups.value(workspace.confirmed_state(subject))
        })
    })?;
    // A certificate names its holder only through the goods.
    let certified = state.certificate().and_then(|facts| facts.scope.first());
    parties.extend(certified.and_then(Subject::owner));
    parties.remove(&workspace.party());
    Ok(parties.into_iter().collect())
}

/// Reads details, unconfirmed ones included. One reader serves many subjects.
pub struct DetailsReader<'a> {
    pub workspace: &'a Workspace,
    pub(super) pending: PendingView<'a>,
}

impl<'a> DetailsReader<'a> {
    pub fn new(workspace: &'a Workspace) -> Result<Self> {
        Self::sharing(&workspace.pending())
    }

    /// A reader of the outbox that a view has read.
    pub fn sharing(pending: &PendingView<'a>) -> Result<Self> {
        let workspace = pending.workspace;
        let pending = pending.clone();
        // Before the ledger, or a record that is confirmed in between would be in neither.
        pending.outbox()?;
        Ok(Self { workspace, pending })
    }

    /// Our newest details about a subject; `None` if there are none, or they were erased.
    pub fn read<T: Details>(&self, about: &Subject) -> Result<Option<T>> {
        self.read_of(&self.workspace.party(), about)
    }

    /// Like [`Self::read`], for ours or those that another firm has shared. It is an error if they have not reached
    /// this device, so that nobody prints or overwrites them unseen.
    pub fn read_of<T: Details>(&self, author: &Party, about: &Subject) -> Result<Option<T>> {
        let notes = notes_subject(author, about, T::IS_SHARED);
        let Some(record) = self.newest_with(&notes, T::NAME)? else {
            return Ok(None);
        };
        match read_private_field(self.workspace, &record.id(), T::NAME)? {
            None if !self.workspace.private.is_erased(&record.id(), T::NAME)? => Err(ErrorCode::DetailsNotHere.into()),
            details => Ok(details),
        }
    }

    /// The record of our newest details about a subject.
    pub fn newest<T: Details>(&self, about: &Subject) -> Result<Option<Hash>> {
        let notes = notes_subject(&self.workspace.party(), about, T::IS_SHARED);
        Ok(self.newest_with(&notes, T::NAME)?.map(|record| record.id()))
    }

    /// When a firm wrote its newest details about a subject.
    pub fn written_at<T: Details>(&self, author: &Party, about: &Subject) -> Result<Option<Time>> {
        let notes = notes_subject(author, about, T::IS_SHARED);
        Ok(self.newest_with(&notes, T::NAME)?.as_ref().map(Record::claimed))
    }

    /// The records of all versions of our details about a subject.
    pub fn versions<T: Details>(&self, about: &Subject) -> Result<Vec<Hash>> {
        let notes = notes_subject(&self.workspace.party(), about, T::IS_SHARED);
        let node = &self.workspace.node;
        let mut records = self.pending.outbox_of(&notes)?.to_vec();
        let count = node.entry(&notes)?.map_or(0, |entry| entry.count);
        for start in (0..count).step_by(PAGE_SIZE as usize) {
            records.extend(
                node.history(&notes, start, PAGE_SIZE)?
                    .into_iter()
                    .map(|stored| stored.record),
            );
        }
        records.retain(|record| record.commits().iter().any(|commitment| commitment.name == T::NAME));
        Ok(records.iter().map(Record::id).collect())
    }

    pub(super) fn newest_with(&self, notes: &Subject, name: &str) -> Result<Option<Record>> {
        // Newest first, so a void is seen before its original.
        let mut voided = BTreeSet::new();
        let mut has_field = |record: &Record| {
            voided.extend(voided_by(record));
            record.commits().iter().any(|commitment| commitment.name == name)
                && !is_void(record)
                && !voided.contains(&record.id())
        };
        // Read in any case, so that a derivation depends on these notes.
        let mut end = self.workspace.node.entry(notes)?.map_or(0, |entry| entry.count);
        if let Some(record) = self.pending.outbox_of(notes)?.iter().rfind(|record| has_field(record)) {
            return Ok(Some(record.clone()));
        }
        while end > 0 {
            end = end.saturating_sub(PAGE_SIZE.into());
            let page = self.workspace.node.history(notes, end, PAGE_SIZE)?;
            if let Some(stored) = page.into_iter().rev().find(|stored| has_field(&stored.record)) {
                return Ok(Some(stored.record));
            }
        }
        Ok(None)
    }
}

/// Our newest details about one subject.
pub fn read<T: Details>(workspace: &Workspace, about: &Subject) -> Result<Option<T>> {
    DetailsReader::new(workspace)?.read(about)
}
