//! Keeps the revision of each of our lots: the number of its records that can change its concerns.
//!
//! Derived rows depend on the revision instead of the whole lot. Otherwise each packing of a lot would make the Home
//! entries of all its other shipments stale.

use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::{HasSubjectType, KindId, SubjectType};
use workspace::query::origins::nearest_origins;
use workspace::query::pending::PendingView;
use workspace::query::searches;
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

/// The revision of a confirmed lot of ours. `None` for other goods, and while a record that counts is in the outbox,
/// since its rejection would lower the revision.
pub(super) fn of(pending: &PendingView<'_>, goods: &Subject) -> Result<Option<usize>> {
    let workspace = pending.workspace;
    if !is_our_lot(pending, goods) || count_unconfirmed(pending, goods)? > 0 || workspace.node.entry(goods)?.is_none() {
        return Ok(None);
    }
    Ok(Some(searches::of_kinds(workspace, goods, &KINDS)?.len()))
}

/// Runs `read` so that it depends only on the lot's revision. Use it for details that no packing changes, such as the
/// place. The result is current only once the lot has been derived, so query it together with the lots.
pub fn read_lot_details<T>(pending: &PendingView<'_>, lot: &Subject, read: impl FnOnce() -> Result<T>) -> Result<T> {
    read_details(pending, || Ok(vec![lot.clone()]), read)
}

/// Like [`read_lot_details`], for the lots in a shipment and all that they are made from.
pub fn read_cargo_details<T>(
    pending: &PendingView<'_>,
    shipment: &Subject,
    read: impl FnOnce() -> Result<T>,
) -> Result<T> {
    read_details(
        pending,
        || nearest_origins(pending.workspace, shipment, usize::MAX),
        read,
    )
}

fn read_details<T>(
    pending: &PendingView<'_>,
    find_goods: impl FnOnce() -> Result<Vec<Subject>>,
    read: impl FnOnce() -> Result<T>,
) -> Result<T> {
    if !node::is_recording_inputs() {
        return read();
    }
    // Finding the goods reads them too.
    node::with_revisions(|| match find_goods().and_then(|goods| of_each(pending, goods)) {
        Ok(revisions) => (read(), revisions),
        Err(error) => (Err(error), BTreeMap::new()),
    })
}

fn of_each(pending: &PendingView<'_>, goods: Vec<Subject>) -> Result<BTreeMap<Subject, usize>> {
    let mut revisions = BTreeMap::new();
    for lot in goods {
        if let Some(revision) = of(pending, &lot)? {
            revisions.insert(lot, revision);
        }
    }
    Ok(revisions)
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let lot = derivation.subject;
    if is_our_lot(derivation.pending, lot) {
        // The outbox counts here, so that the rows become stale as soon as such a record is signed.
        let confirmed = searches::of_kinds(derivation.workspace, lot, &KINDS)?.len();
        derivation.set_revision(confirmed + count_unconfirmed(derivation.pending, lot)?);
    }
    Ok(())
}
