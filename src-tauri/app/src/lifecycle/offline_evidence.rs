//! Chooses the subjects whose evidence a light node caches, so that they can be shown and agreed on offline.

use base::error::Result;
use ledger::Subject;
use node::RowQuery;
use systems::view::Row;
use systems::{RowStatus, SubjectType};
use workspace::open_ledger::Workspace;

/// Limit on open contracts, orders and shipments, newest first, including their subscribers.
const MAX_OPEN_SUBJECTS: u32 = 352;
/// Limit on the newest lots, which may be packed next.
const MAX_LOTS: u32 = 96;
/// Limit on the newest products of ours and of our trading partners.
const MAX_PRODUCTS: u32 = 64;

fn last_changed(workspace: &Workspace, types: &[SubjectType], open: bool, limit: u32) -> Result<Vec<Row>> {
    let query = RowQuery {
        type_filter: types.to_vec(),
        reader: Some(workspace.party()),
        open,
        descending: true,
        limit,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    };
    Ok(workspace.node.rows(&query)?.rows)
}

/// Updates the set of subjects whose evidence is cached.
pub(crate) fn refresh(workspace: &Workspace) -> Result<()> {
    if !workspace.node.is_light()? {
        // A full node builds evidence on demand.
        return Ok(());
    }
    let limit = usize::try_from(MAX_OPEN_SUBJECTS).unwrap_or(usize::MAX);
    let mut subjects = Vec::new();
    let deals = |is_open| {
        last_changed(
            workspace,
            &[SubjectType::Contract, SubjectType::Order, SubjectType::Shipment],
            is_open,
            MAX_OPEN_SUBJECTS,
        )
    };
    // Finished business only gets the room that is left.
    for row in deals(true)?.into_iter().chain(deals(false)?) {
        if !row.has_status(RowStatus::Delivered) && subjects.len() < limit {
            add_with_subscribers(workspace, row.subject, &mut subjects)?;
        }
    }
    subjects.truncate(limit);
    let lots = last_changed(workspace, &[SubjectType::Lot], false, MAX_LOTS)?.into_iter();
    let in_stock = lots.filter(|lot| lot.quantity.as_ref().is_some_and(|in_stock| in_stock.value > 0));
    subjects.extend(in_stock.map(|lot| lot.subject));
    for product in workspace
        .node
        .relevant_subjects(SubjectType::Product.name(), MAX_PRODUCTS)?
    {
        add_with_subscribers(workspace, product, &mut subjects)?;
    }
    workspace.node.set_offline_subjects(subjects);
    Ok(())
}

/// Adds a subject and, transitively, its subscribers. A record on the subject is also written to them, so validating it
/// needs their states.
fn add_with_subscribers(workspace: &Workspace, subject: Subject, subjects: &mut Vec<Subject>) -> Result<()> {
    let mut queue = vec![subject];
    while let Some(next) = queue.pop() {
        if subjects.contains(&next) {
            continue;
        }
        if let Some(entry) = workspace.node.entry(&next)? {
            queue.extend(entry.state.subscribers().iter().cloned());
        }
        subjects.push(next);
    }
    Ok(())
}
