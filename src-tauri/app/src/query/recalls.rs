//! Finds the active recalls of goods and of their inputs.

use super::{trace, views};
use crate::api::View;
use crate::core::workspace::Workspace;
use crate::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::supply_chain::view::RecallView;

/// The recalls that name a product, lot or item itself.
pub(crate) fn direct_recalls(workspace: &Workspace, subject: &Subject) -> Result<Vec<RecallView>> {
    let recalled = workspace.node.entry(subject)?.is_some_and(|entry| match &*entry.state {
        State::Product(state) => !state.standing.recalls.is_empty(),
        State::Lot(state) => !state.standing.recalls.is_empty(),
        State::Serial(state) => !state.standing.recalls.is_empty(),
        _ => false,
    });
    // A view reads the whole history, so it is made only where there is a recall to show.
    Ok(
        match recalled
            .then(|| views::load_view(workspace, subject))
            .transpose()?
            .flatten()
        {
            Some(View::Product(view)) => view.recalls,
            Some(View::Lot(view)) => view.recalls,
            Some(View::Item(view)) => view.recalls,
            _ => Vec::new(),
        },
    )
}

fn with_subjects(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<(String, RecallView)>> {
    let mut found = Vec::new();
    for subject in subjects {
        found.extend(
            direct_recalls(workspace, subject)?
                .into_iter()
                .map(|recall| (subject.to_string(), recall)),
        );
    }
    Ok(found)
}

/// The recalls of a subject's origins at any depth, each with the recalled subject.
pub(crate) fn inherited_recalls(workspace: &Workspace, subject: &Subject) -> Result<Vec<(String, RecallView)>> {
    with_subjects(workspace, &trace::nearest_origins(workspace, subject, usize::MAX)?)
}

/// The recalls that affect these lots and items of a product, except those of the product itself.
pub(crate) fn affecting_goods(
    workspace: &Workspace,
    product: &Subject,
    goods: &[Subject],
) -> Result<Vec<(String, RecallView)>> {
    let mut subjects = BTreeSet::from_iter(goods.iter().cloned());
    for one in goods {
        subjects.extend(trace::nearest_origins(workspace, one, usize::MAX)?);
    }
    subjects.remove(product);
    with_subjects(workspace, &Vec::from_iter(subjects))
}
