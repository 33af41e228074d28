//! Counts the records that bear on the concerns of our lots, so that a packing outdates no other shipment's entries.

use crate::history;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::{HasSubjectType, KindId, SubjectType};
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;

/// Every kind that can change a lot's concerns, its place or its carton number.
const KINDS: [KindId; 8] = [
    KindId::Recalled,
    KindId::RecallEnded,
    KindId::Inspected,
    KindId::Certified,
    KindId::CertificateRevoked,
    KindId::Published,
    KindId::GoodsCorrected,
    KindId::SupplyChainVoided,
];

fn is_our_lot(pending: &PendingView<'_>, goods: &Subject) -> bool {
    goods.is_a(SubjectType::Lot) && goods.owner() == Some(pending.workspace.party())
}

fn count_unconfirmed(pending: &PendingView<'_>, lot: &Subject) -> Result<usize> {
    let records = pending.outbox_of(lot)?.iter();
    Ok(records
        .filter(|record| KINDS.iter().any(|kind| kind.text() == record.kind().as_str()))
        .count())
}

/// None for other goods, and while a rejection could lower it.
pub(super) fn of(pending: &PendingView<'_>, goods: &Subject) -> Result<Option<usize>> {
    let workspace = pending.workspace;
    if !is_our_lot(pending, goods) || count_unconfirmed(pending, goods)? > 0 || workspace.node.entry(goods)?.is_none() {
        return Ok(None);
    }
    Ok(Some(history::of_kinds(workspace, goods, &KINDS)?.len()))
}

/// Reads what no packing changes of a lot, such as its place. Query what is derived from it together with the lots.
pub fn read_lot_details<T>(pending: &PendingView<'_>, lot: &Subject, read: impl FnOnce() -> Result<T>) -> Result<T> {
    node::with_revisions(|| match of(pending, lot) {
        Ok(Some(revision)) => (read(), BTreeMap::from([(lot.clone(), revision)])),
        Ok(None) => (read(), BTreeMap::new()),
        Err(error) => (Err(error), BTreeMap::new()),
    })
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let lot = derivation.subject;
    if is_our_lot(derivation.pending, lot) {
        let confirmed = history::of_kinds(derivation.workspace, lot, &KINDS)?.len();
        derivation.set_revision(confirmed + count_unconfirmed(derivation.pending, lot)?);
    }
    Ok(())
}
