//! Applies corrections to records, whichever history they were read from.

use super::timeline::{self, DecodedRecord};
use crate::open_ledger::Workspace;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use std::borrow::Cow;
use std::collections::BTreeSet;
use systems::shared::corrections::Corrections;
use systems::{HasSubjectType, KindId, Payload, SubjectType};

/// The subjects in whose histories a record's corrections are. A lot's history has its packing, but not the correction
/// of that.
fn corrected_on(decoded: &DecodedRecord) -> impl Iterator<Item = &Subject> {
    let types: &[SubjectType] = match decoded.payload {
        Payload::Packed(_) | Payload::Departed(_) | Payload::Arrived(_) | Payload::Delivered(_) => {
            &[SubjectType::Shipment]
        }
        Payload::LotMade(_) | Payload::Processed(_) | Payload::SeriesMade(_) => &[SubjectType::Lot],
        Payload::SerialMade(_) => &[SubjectType::Item],
        Payload::Inspected(_) => &[SubjectType::Product, SubjectType::Lot, SubjectType::Item],
        _ => &[],
    };
    let subjects = decoded.stored.record.subjects().iter();
    subjects.filter(move |subject| types.contains(&subject.subject_type()))
}

/// These records with their confirmed corrections applied, without those that did not occur.
pub fn apply(workspace: &Workspace, mut records: Vec<DecodedRecord>) -> Result<Vec<DecodedRecord>> {
    let kinds = [KindId::GoodsCorrected, KindId::ShipmentCorrected];
    let mut found = Vec::new();
    for subject in records.iter().flat_map(corrected_on).collect::<BTreeSet<_>>() {
        found.extend(timeline::history_of_kinds(workspace, subject, &kinds)?);
    }
    found.order_by_key(|decoded| (decoded.stored.height, decoded.stored.index));
    let corrections = Corrections::among(found.iter().map(|decoded| &decoded.payload));
    records.retain_mut(|decoded| {
        decoded.payload = match corrections.apply(&decoded.stored.record.id(), &decoded.payload) {
            Some(Cow::Owned(corrected)) => corrected,
            unchanged => return unchanged.is_some(),
        };
        true
    });
    Ok(records)
}
