//! Joins the record that closes a large packing or processing with its reservations (protocol section 31). Their
//! packages and inputs are too large for a state, so they are read from the records.

use super::subjects::{creating_record, parse_payload};
use crate::open_ledger::Workspace;
use crate::reads::Lookups;
use ledger::{Record, Subject};
use systems::Payload;
use systems::shared::reservation::{self, bound_by};

/// The whole document of a closing record; none while one of its reservations has not arrived. `signed` are records
/// that are not submitted yet.
pub(super) fn join(workspace: &Workspace, lookups: &Lookups, closing: &Payload, signed: &[Record]) -> Option<Payload> {
    let stored = |subject: &Subject| lookups.value(creating_record(workspace, subject));
    let mut whole = closing.clone();
    for subject in bound_by(closing) {
        let unsubmitted = signed.iter().find(|record| record.subjects().contains(subject));
        // Asked twice, since it may be confirmed in between.
        let record = unsubmitted
            .cloned()
            .or_else(|| stored(subject))
            .or_else(|| stored(subject))?;
        reservation::join(&mut whole, parse_payload(&record)?.reservation()?);
    }
    Some(whole)
}
