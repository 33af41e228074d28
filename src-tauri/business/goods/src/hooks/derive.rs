//! Fills the read model for goods: the dates of lots, their stock and series, and what Home says of them.
//!
//! It only dispatches by the type of the subject. `or_mark_unreadable` lets the other steps run if one fails.

use crate::corrections::origin_conflicts;
use crate::passport::online::{passports, search};
use crate::passport::published;
use crate::supply_chain::late_entries::overturned;
use crate::supply_chain::lots::lot_records::LotRecords;
use crate::supply_chain::stock_books::{packings, stock};
use crate::supply_chain::{expiry, home};
use crate::{conformity, serials};
use base::error::Result;
use systems::{HasSubjectType, State, SubjectType};
use workspace::query::days::day_of_event;
use workspace::query::list_types::TradeFacts;
use workspace::read_model::Derivation;

/// Items are not derived, since there may be a million of them. Their lot stands for them.
pub(super) const TYPES: &[SubjectType] = &[
    SubjectType::Product,
    SubjectType::Lot,
    SubjectType::Shipment,
    SubjectType::Reservation,
    SubjectType::Party,
];

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let kind = derivation.subject.subject_type();
    if derivation.is_ours() && matches!(kind, SubjectType::Lot | SubjectType::Product) {
        derivation.relate_ranked(stock::OWN, kind.name(), 0, None);
    }
    match kind {
        SubjectType::Lot => derive_lot(derivation),
        SubjectType::Product => {
            derivation.or_mark_unreadable(home::derive_product(derivation))?;
            derivation.or_mark_unreadable(conformity::home::derive(derivation))?;
            derivation.or_mark_unreadable(origin_conflicts::derive_product(derivation))?;
            derive_passport(derivation)
        }
        SubjectType::Shipment => packings::derive_shipment(derivation),
        SubjectType::Reservation => stock::derive_reservation(derivation),
        // The remaining type is a party.
        _ => conformity::tickets::derive(derivation),
    }?;
    overturned::derive(derivation)?;
    expiry::derive(derivation)
}

pub(super) fn lot_facts(records: Option<&LotRecords>) -> TradeFacts {
    TradeFacts {
        date: records.map(|records| day_of_event(&records.making.booked).to_string()),
        ..TradeFacts::default()
    }
}

fn derive_lot(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { pending, subject, .. } = *derivation;
    let read = derivation.or_mark_unreadable(LotRecords::read(pending, subject))?;
    // The outer `None` means unreadable, and then no facts are set. The inner one means that the records are withheld.
    let records = read.as_ref().and_then(Option::as_ref);
    if read.is_some() {
        derivation.set_facts(lot_facts(records), None);
    }
    let state = pending.state(subject)?;
    let lot = match state.as_deref() {
        Some(State::Lot(lot)) => Some(lot),
        _ => None,
    };
    if let Some(lot) = lot
        && derivation.is_ours()
    {
        stock::derive_lot(derivation, lot, records)?;
        origin_conflicts::derive_lot(derivation, lot);
    }
    derivation.or_mark_unreadable(crate::supply_chain::lot_identity::derive(derivation))?;
    derivation.or_mark_unreadable(serials::search::derive(derivation, lot))?;
    derivation.or_mark_unreadable(home::derive_lot(derivation, lot, records))?;
    derive_passport(derivation)
}

/// Only the owner of goods publishes their passport.
fn derive_passport(derivation: &Derivation<'_>) -> Result<()> {
    if !derivation.is_ours() {
        return Ok(());
    }
    passports::derive(derivation)?;
    search::derive(derivation)?;
    published::derive(derivation)
}
