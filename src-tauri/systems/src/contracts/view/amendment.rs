//! Builds the UI views of a contract's amendments.

use crate::Payload;
use crate::contracts::records::AmendmentOffered;
use crate::contracts::state::ContractState;
use crate::contracts::wording::{self, Delivery};
use crate::shared::context::{CommittedRecord, Lookup};
use crate::shared::goods::LocalText;
use serde::Serialize;
use ts_rs::TS;

/// An amendment that is offered or in force.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ContractAmendmentView {
    /// The record that offers it, or that accepted it.
    pub record: String,
    /// The author of that record.
    pub by: String,
    /// Its witnessed time.
    pub at: String,
    /// The terms.
    pub terms: AmendmentOffered,
    /// The full text of each clause that it adds.
    pub texts: Vec<LocalText>,
}

/// The amendments in force, oldest first, and the one on offer.
pub(super) fn amendment_views(
    state: &ContractState,
    history: &[CommittedRecord<'_>],
    lookup: &Lookup<'_>,
) -> (Vec<ContractAmendmentView>, Option<ContractAmendmentView>) {
    let by = state.by;
    let place = &state.place;
    let view = |one: &CommittedRecord<'_>, terms: &AmendmentOffered| ContractAmendmentView {
        record: one.record.id().to_string(),
        by: one.record.party().to_string(),
        at: one.time.to_string(),
        terms: terms.clone(),
        texts: (terms.clauses.iter())
            .map(|clause| wording::clause_text(clause, &Delivery { by, place }, lookup))
            .collect(),
    };
    let agreed = history.iter().filter_map(|one| match one.payload {
        Payload::AmendmentAnswered(answer) => Some(view(one, answer.agreed.as_ref()?)),
        _ => None,
    });
    let open = state.amendment.map(|open| open.record);
    let offered = history.iter().find_map(|one| match one.payload {
        Payload::AmendmentOffered(terms) if Some(one.record.id()) == open => Some(view(one, terms)),
        _ => None,
    });
    (agreed.collect(), offered)
}
