//! Joins a closing record with its parts, so that a large document is read whole (protocol section 30).

use super::subjects::{created_subjects, parse_payload};
use super::{reservations, texts};
use crate::open_ledger::Workspace;
use crate::reads::Lookups;
use base::error::Result;
use ledger::{Record, Subject};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::parts::is_part_kind;
use systems::shared::reservation::bound_by;
use systems::{Alliance, BlockContext, Payload, State};

/// The records of each document: its parts, if any, then its closing record.
pub(crate) fn documents(records: &[Record]) -> impl Iterator<Item = &[Record]> {
    records.split_inclusive(|record| !is_part_kind(record.kind()))
}

/// The whole document of a closing record. Any other payload is returned unchanged, and so is a closing record whose
/// parts have not arrived. `signed` are the records signed before it that are not submitted yet. Sealed texts are
/// opened.
pub fn join(workspace: &Workspace, mut payload: Payload, signed: &[Record]) -> Result<Payload> {
    texts::open(workspace, &mut payload)?;
    Lookups::run(|lookups| join_with(workspace, lookups, payload, signed))
}

fn join_with(workspace: &Workspace, lookups: &Lookups, payload: Payload, signed: &[Record]) -> Payload {
    if !bound_by(&payload).is_empty() {
        return reservations::join(workspace, lookups, &payload, signed).unwrap_or(payload);
    }
    let unsubmitted = OnceCell::new();
    let pending = OnceCell::new();
    let confirmed = |part: &Subject| Some(lookups.value(workspace.node.entry(part).map_err(Into::into))?.state);
    let in_outbox = |part: &Subject| {
        let entries = pending.get_or_init(|| match workspace.node.pending_entries() {
            // A node that has stopped validates nothing, and still shows what is confirmed.
            Err(_) if workspace.node.halt_reason().is_some() => None,
            entries => lookups.value(entries.map(Some).map_err(Into::into)),
        });
        entries.as_ref()?.get(part).map(|entry| Arc::clone(&entry.state))
    };
    let lookup = |part: &Subject| {
        let state = unsubmitted
            .get_or_init(|| last_parts(workspace, signed))
            .get(part)
            .cloned();
        // Asked twice, since it may be confirmed in between.
        state
            .or_else(|| confirmed(part))
            .or_else(|| in_outbox(part))
            .or_else(|| confirmed(part))
    };
    systems::parts::join(&payload, &lookup).unwrap_or(payload)
}

/// The states of the parts at the end of `signed`.
fn last_parts(workspace: &Workspace, signed: &[Record]) -> BTreeMap<Subject, Arc<State>> {
    let mut states = BTreeMap::new();
    for record in signed.iter().rev().take_while(|record| is_part_kind(record.kind())) {
        let Some(payload) = parse_payload(record) else { continue };
        let genesis = workspace.node.genesis();
        let alliance = Alliance {
            profile: genesis.profile(),
            validators: genesis.validators().clone(),
            rules: workspace.node.rule_status().current,
        };
        let context = BlockContext {
            height: workspace.height(),
            time: record.claimed(),
            alliance: &alliance,
        };
        for part in created_subjects(&payload, record.party()) {
            let state = systems::apply(None, &part, record, &payload, &context);
            states.insert(part, Arc::new(state));
        }
    }
    states
}
