//! The state of a part, and reading a list from its parts.

use super::order::OrderState;
use crate::marketplace::records::{PartContent, PartEntry, Tally};
use crate::shared::context::{BlockContext, Lookup, RecordMeta, Result, Violation};
use crate::shared::order_terms::Line;
use crate::shared::parts::{Parts, is_part, mismatch};
use crate::shared::state_parts::insert_link;
use crate::shared::subject_state::SubjectState;
use crate::{Payload, State};
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};

/// A part of a document about an order: `part:…`. It never changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OrderPartState {
    /// What it holds.
    pub content: PartContent,
    /// The products of its order lines.
    pub links: Vec<Subject>,
}

impl SubjectState for OrderPartState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let (Payload::OrderPart(part) | Payload::ContractPart(part)) = payload else {
            return None;
        };
        let mut links = Vec::new();
        for line in Line::in_content(&part.content).unwrap_or_default() {
            insert_link(&mut links, line.product.clone());
        }
        let content = part.content.clone();
        is_part(subject).then_some(Self { content, links })
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.clone()
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// SHA-256 of a whole list as the content of one part. For order lines it equals the hash of a change to them.
pub(crate) fn list_digest<T: PartEntry>(entries: &[T]) -> Hash {
    // Its entries were validated, so it has a canonical form.
    Hash::of(&ledger::canonical::to_bytes(&T::to_content(entries)).unwrap_or_default())
}

/// Reads a list from its parts and checks its digest.
pub(crate) fn read_list<T: PartEntry>(parts: &Parts, lookup: &Lookup<'_>) -> Result<Vec<T>> {
    let mut entries = Vec::new();
    for subject in parts.subjects() {
        let missing = || Violation::new("shared.no-such-subject", "").with("subject", &subject);
        let state = lookup(&subject).ok_or_else(missing)?;
        let State::OrderPart(part) = &*state else {
            return Err(mismatch());
        };
        entries.extend_from_slice(T::in_content(&part.content).ok_or_else(mismatch)?);
    }
    if list_digest(&entries) == parts.digest {
        Ok(entries)
    } else {
        Err(mismatch())
    }
}

impl OrderState {
    /// The order with the lines and quantities that its parts hold. It is read, never stored.
    pub(crate) fn joined(&self, lookup: &Lookup<'_>) -> Result<Self> {
        let mut whole = self.clone();
        let Some(parts) = &self.parts else { return Ok(whole) };
        whole.lines = read_list(&parts.lines, lookup)?;
        let tallies: Vec<Tally> = match &parts.tally {
            Some(tally) => read_list(tally, lookup)?,
            None => vec![[0; 3]; whole.lines.len()],
        };
        let column = |column: usize| -> Vec<i64> { tallies.iter().map(|tally| tally[column]).collect() };
        (whole.received, whole.rejected, whole.returned) = (column(0), column(1), column(2));
        Ok(whole)
    }
}
