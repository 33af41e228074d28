//! Keeps the read model current, and queries it.
//!
//! Each business system fills a [`Derivation`] for one subject at a time, with the calculations that its pages use.
//! What it reads is recorded, so it declares no dependencies other than on the time. A query first derives the stale
//! subjects of the types that it needs; signing and importing therefore never wait for the model. A long backlog is also
//! derived in the background, and a caller may ask to be told of it instead of waiting.

mod background;
mod derivation;
mod refresh;
pub mod roles;
mod shared_reads;
pub mod tasks;
mod updating;

pub use background::{request_catch_up, start};
pub use derivation::Derivation;
pub use refresh::{current, remove_erased, without_collecting};
pub use shared_reads::SharedReads;
pub(crate) use updating::{Polling, without_waiting};
pub use updating::{await_tables, long_backlog};

use crate::open_ledger::Workspace;
use crate::query::names;
use crate::query::pending::PendingView;
use base::error::{Result, UserError};
use ledger::Subject;
use node::model::{DerivedRows, Related, RelatedPage};
use node::{Participation, RowPage, RowQuery};
use serde::de::DeserializeOwned;
use std::rc::Rc;
use systems::SubjectType;

/// The types of the subjects that move stock. A backlog begins with them, since no goods can be picked meanwhile.
pub const STOCK_TYPES: &[SubjectType] = &[SubjectType::Lot, SubjectType::Shipment, SubjectType::Reservation];

/// What a target is to the subjects that are listed under it. Declare it beside the code that derives it.
#[derive(Clone, Copy, Debug)]
pub struct Role {
    pub name: &'static str,
    /// The types of the subjects that have it.
    pub types: &'static [SubjectType],
}

impl Role {
    pub const fn new(name: &'static str, types: &'static [SubjectType]) -> Self {
        Self { name, types }
    }

    /// All subjects of a target, by rank.
    pub fn subjects(self, workspace: &Workspace, target: &str) -> Result<Vec<Subject>> {
        let page = self.page(workspace, target, 0, u32::MAX)?;
        Ok(page.rows.into_iter().map(|related| related.subject).collect())
    }

    /// The subject of a target that has the lowest rank.
    pub fn first(self, workspace: &Workspace, target: &str) -> Result<Option<Subject>> {
        Ok(self
            .page(workspace, target, 0, 1)?
            .rows
            .pop()
            .map(|related| related.subject))
    }

    pub fn page(self, workspace: &Workspace, target: &str, offset: u32, limit: u32) -> Result<RelatedPage> {
        Ok(current(workspace, self.types)?.related(self.name, target, offset, limit)?)
    }

    /// The targets that start with `prefix`, each with the number of its relations.
    pub fn targets(self, workspace: &Workspace, prefix: &str) -> Result<Vec<(String, u32)>> {
        Ok(current(workspace, self.types)?.targets(self.name, prefix)?)
    }
}

/// A page of a table with the outbox applied. The query may use relations and documents.
pub fn rows(workspace: &Workspace, query: &RowQuery) -> Result<RowPage> {
    if query.needs_model() {
        return refresh::current_page(workspace, query);
    }
    Ok(workspace.node.page(query)?)
}

/// A subject's rows, without storing them. Unlike the model, they include planned steps.
pub fn preview(pending: &PendingView<'_>, subject: &Subject) -> Result<DerivedRows> {
    let row = names::row(pending.workspace, subject)?;
    derivation::derive(pending, subject, &row, Participation::None, &Rc::default())
}

/// The types of all subjects that have rows.
pub fn derived_types(workspace: &Workspace) -> Vec<SubjectType> {
    let types = workspace
        .systems
        .derivation
        .iter()
        .flat_map(|system| system.derived_types());
    Vec::from_iter(types.copied().collect::<std::collections::BTreeSet<_>>())
}

/// The JSON that was stored with a relation.
pub fn data_of<T: DeserializeOwned>(related: &Related) -> Result<T> {
    serde_json::from_str(related.data.as_deref().unwrap_or_default()).map_err(UserError::bad_reply)
}
