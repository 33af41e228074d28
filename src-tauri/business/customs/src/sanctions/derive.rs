//! Lists the firms that Home screens by name, and remembers which names resemble a listed one.
//!
//! Hits are not stored as tasks, because every query of partners would then wait until the lists are indexed.
//!
//! A hit is a name that resembles an entry of a sanctions list. The read model holds only the firms' names. Those with
//! a hit are kept in memory, and screened again when a list or a firm changes.

use super::query::{Catalogue, screen_names};
use base::error::Result;
use ledger::Subject;
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use systems::{HasSubjectType, SubjectType};
use workspace::hooks::traits::DerivationHooks;
use workspace::open_ledger::Workspace;
use workspace::read_model::{self, Derivation, Role, data_of};

/// Relates each name of a screened firm to that firm. The data of the relation is the list of all the firm's names.
const SCREENED: Role = Role::new("screened-name", &[SubjectType::Party, SubjectType::Partner]);

#[derive(Default)]
struct ListedNames {
    /// How often a screened firm has been derived, which may have brought a new name.
    changes: AtomicU64,
    last: Mutex<LastScreening>,
}

/// A screening's result, which holds while the counter of changes and the lists' revision are the same.
#[derive(Default)]
struct LastScreening {
    changes: u64,
    revision: String,
    names_with_hits: BTreeSet<String>,
}

/// Whether a partner or party is a firm that we may deal with: a partner of ours, or a party other than ourselves.
/// A validator also holds other firms' partners, which are not screened.
pub(super) const fn is_counterparty(is_partner: bool, is_ours: bool) -> bool {
    if is_partner { is_ours } else { !is_ours }
}

/// The screening of partners.
pub struct Sanctions;

impl DerivationHooks for Sanctions {
    fn derived_types(&self) -> &'static [SubjectType] {
        SCREENED.types
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        let row = derivation.row;
        // Home warns only of firms that we may still deal with.
        if !is_counterparty(row.is_a(SubjectType::Partner), derivation.is_ours()) || row.is_out_of_use() {
            return Ok(());
        }
        let names = json!(Vec::from_iter(row.name.texts())).to_string();
        for name in row.name.texts() {
            derivation.relate_ranked(SCREENED, name.trim(), 0, Some(names.clone()));
        }
        let listed = derivation.workspace.extension::<ListedNames>();
        listed.changes.fetch_add(1, Ordering::SeqCst);
        Ok(())
    }
}

/// The firms that have a hit, cleared or not, with their names.
pub(super) fn firms_with_hits(workspace: &Workspace, catalogue: &Catalogue) -> Result<BTreeMap<Subject, Vec<String>>> {
    let listed = workspace.extension::<ListedNames>();
    // Read the counter before the read model is refreshed: a change that is counted later may not be in the model yet.
    let changes = listed.changes.load(Ordering::SeqCst);
    let model = read_model::current(workspace, SCREENED.types)?;
    let mut last = listed.last.lock();
    let is_stale = last.revision != catalogue.revision || last.changes != listed.changes.load(Ordering::SeqCst);
    if is_stale {
        let names = model.targets(SCREENED.name, "")?;
        let hits = screen_names(workspace, &Vec::from_iter(names.iter().map(|(name, _)| name.as_str())))?.hits;
        *last = LastScreening {
            changes,
            revision: catalogue.revision.clone(),
            names_with_hits: hits.into_iter().map(|hit| hit.name).collect(),
        };
    }
    let mut firms = BTreeMap::new();
    for name in &last.names_with_hits {
        for related in model.related(SCREENED.name, name, 0, u32::MAX)?.rows {
            firms.insert(related.subject.clone(), data_of(&related)?);
        }
    }
    Ok(firms)
}
