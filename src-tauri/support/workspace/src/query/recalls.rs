//! Finds the active recalls of goods and of their inputs.

use super::origins::nearest_origins;
use super::{disclosed, timeline};
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::supply_chain::view::{RecallView, recall_view};

/// The recalls that name a product, lot or item itself; of a withheld lot, also those of its hidden inputs.
pub fn direct_recalls(workspace: &Workspace, subject: &Subject) -> Result<Vec<RecallView>> {
    if let Some(goods) = workspace.node.disclosed_goods(subject)? {
        let all = disclosed::recalls(&goods).into_iter();
        let own = all.filter(|(source, _)| source == subject.as_str());
        return Ok(own.map(|(_, recall)| recall).collect());
    }
    let entry = workspace.node.entry(subject)?;
    let open = match entry.as_ref().map(|entry| &*entry.state) {
        Some(State::Product(state)) => &state.standing.recalls,
        Some(State::Lot(state)) => &state.standing.recalls,
        Some(State::Serial(state)) => &state.standing.recalls,
        _ => return Ok(Vec::new()),
    };
    // By id, since each of the lots made from a recalled one would otherwise read its whole history.
    let mut found = Vec::new();
    for recall in open {
        let decoded = workspace
            .node
            .record(&recall.record)?
            .map(|stored| timeline::decode(workspace, stored))
            .transpose()?;
        found.extend(decoded.and_then(|decoded| recall_view(&decoded.as_committed())));
    }
    Ok(found)
}

fn with_subjects(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<(String, RecallView)>> {
    let mut found = Vec::new();
    for subject in subjects {
        let recalls = match workspace.node.disclosed_goods(subject)? {
            Some(goods) => disclosed::recalls(&goods),
            None => {
                let own = direct_recalls(workspace, subject)?.into_iter();
                own.map(|recall| (subject.to_string(), recall)).collect()
            }
        };
        found.extend(recalls);
    }
    // A disclosure repeats the recalls of the lot and product.
    let mut seen = BTreeSet::new();
    found.retain(|(source, recall)| seen.insert((source.clone(), identity(recall))));
    Ok(found)
}

/// Tells recalls apart. A hidden one has no record.
pub fn identity(recall: &RecallView) -> String {
    if recall.record.is_empty() {
        serde_json::json!(recall).to_string()
    } else {
        recall.record.clone()
    }
}

/// The recalls of a subject's origins at any depth, each with the recalled subject.
pub fn inherited_recalls(workspace: &Workspace, subject: &Subject) -> Result<Vec<(String, RecallView)>> {
    let mut origins = nearest_origins(workspace, subject, usize::MAX)?;
    origins.extend(workspace.node.disclosed_goods(subject)?.map(|goods| goods.subject));
    let mut found = with_subjects(workspace, &origins)?;
    found.retain(|(source, _)| source != subject.as_str());
    Ok(found)
}

/// The recalls that affect these lots and items of a product, except those of the product itself.
pub fn affecting_goods(
    workspace: &Workspace,
    product: &Subject,
    goods: &[Subject],
) -> Result<Vec<(String, RecallView)>> {
    let mut subjects = BTreeSet::from_iter(goods.iter().cloned());
    for one in goods {
        subjects.extend(nearest_origins(workspace, one, usize::MAX)?);
    }
    subjects.remove(product);
    let mut found = with_subjects(workspace, &Vec::from_iter(subjects))?;
    found.retain(|(source, _)| source != product.as_str());
    Ok(found)
}

/// The deduplicated recalls of these subjects and their ancestors, a subject's own before inherited ones.
pub fn collect_recalls(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<RecallView>> {
    let mut recalls = Vec::new();
    for subject in subjects {
        recalls.extend(direct_recalls(workspace, subject)?);
        let inherited = inherited_recalls(workspace, subject)?.into_iter();
        recalls.extend(inherited.map(|(_, recall)| recall));
    }
    let mut seen = BTreeSet::new();
    recalls.retain(|recall| seen.insert(identity(recall)));
    Ok(recalls)
}
