//! Loads the view of a subject from its state and records.

use super::booking::Booking;
use super::pending::PendingView;
use super::timeline::{self, DecodedRecord};
use super::view_types::View;
use super::{disclosed, names};
use crate::open_ledger::Workspace;
use crate::reads::Lookups;
use crate::records::texts;
use base::error::Result;
use ledger::Subject;
use std::sync::Arc;
use systems::marketplace::state::ListingState;
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::{Entry, State, view};

/// The records from which a subject's view is built, void ones included.
pub(crate) fn view_records(workspace: &Workspace, subject: &Subject, entry: &Entry) -> Result<Vec<DecodedRecord>> {
    match &*entry.state {
        State::Listing(listing) => listing_history(workspace, subject, entry, listing),
        _ => {
            let mut records = timeline::signed_history(workspace, subject)?;
            timeline::open_profiles(workspace, &mut records)?;
            Ok(records)
        }
    }
}

/// Builds the view of a subject from its entry and records. It reads the pending states of other subjects.
pub fn build_view(
    pending: &PendingView<'_>,
    subject: &Subject,
    entry: &Entry,
    records: &[DecodedRecord],
) -> Result<Option<View>> {
    build_view_with(pending, subject, entry, records, |other| pending.state(other))
}

fn build_view_with(
    pending: &PendingView<'_>,
    subject: &Subject,
    entry: &Entry,
    records: &[DecodedRecord],
    state_of: impl Fn(&Subject) -> Result<Option<Arc<State>>>,
) -> Result<Option<View>> {
    let now = pending.workspace.clock.now();
    let entry = &texts::open_entry(pending.workspace, entry.clone())?;
    let mut view =
        Lookups::run(|lookups| view_of(subject, entry, records, now, |other| lookups.value(state_of(other))))?;
    match &mut view {
        Some(View::Lot(lot)) => lot.number = names::shown_number(pending, subject)?,
        Some(View::Shipment(shipment)) => {
            if has_offer_ended(pending, subject, shipment)? {
                shipment.offer = None;
            }
            if let Some(booking) = Booking::for_us(pending, records)? {
                booking.replace_packages(shipment);
            }
        }
        _ => {}
    }
    Ok(view)
}

/// Whether an offer to us has ended although our copy shows it. Validators serve a shipment while it is on offer to us.
fn has_offer_ended(pending: &PendingView<'_>, subject: &Subject, shipment: &view::ShipmentView) -> Result<bool> {
    let us = PartyRef::Party(pending.workspace.party());
    let Some(offer) = shipment.offer.as_ref().filter(|offer| offer.to == us) else {
        return Ok(false);
    };
    let mut unconfirmed = pending.outbox_of(subject)?.iter();
    let is_confirmed = unconfirmed.all(|record| record.id().to_string() != offer.record);
    Ok(is_confirmed && pending.workspace.node.is_outdated_copy(subject)?)
}

fn view_of(
    subject: &Subject,
    entry: &Entry,
    records: &[DecodedRecord],
    now: ledger::Time,
    lookup: impl Fn(&Subject) -> Option<Arc<State>>,
) -> Option<View> {
    let committed: Vec<_> = records.iter().map(DecodedRecord::as_committed).collect();
    // A large document is shown whole or not at all.
    let state = systems::parts::whole_state(&entry.state, &lookup)?;
    let entry = &Entry { state, ..*entry };
    match &*entry.state {
        State::Product(_) => view::product_view(subject, entry, &committed).map(View::Product),
        State::Lot(_) => view::lot_view(subject, entry, &committed).map(View::Lot),
        State::Serial(_) => view::serial_view(subject, entry, &committed, &lookup).map(View::Item),
        State::Shipment(_) => view::shipment_view(subject, entry, &committed).map(View::Shipment),
        State::Party(_) => view::party_view(subject, entry, &committed).map(View::Party),
        State::Partner(_) => view::party_view(subject, entry, &committed).map(View::Partner),
        State::Event(_) => view::event_view(subject, entry, &committed).map(View::Event),
        State::Listing(_) => view::listing_view(subject, entry, &committed, now, &lookup)
            .map(Box::new)
            .map(View::Listing),
        State::Certificate(_) => view::certificate_view(subject, entry, &committed, now).map(View::Certificate),
        State::Review(_) => view::review_views(&committed).pop().map(View::Review),
        State::Tender(_) => view::tender_view(subject, entry, &committed, now)
            .map(Box::new)
            .map(View::Tender),
        State::Order(_) => view::order_view(subject, entry, &committed, now).map(View::Order),
        State::Invoice(_) => view::invoice_view(subject, &committed, now).map(View::Invoice),
        State::Contract(_) => view::contract_view(subject, entry, &committed, now, &lookup).map(View::Contract),
        State::Dispute(dispute) => view::dispute_view(subject, dispute, &committed, now, &lookup)
            .map(Box::new)
            .map(View::Dispute),
        State::Filing(_) => view::filing_view(subject, entry, &committed, now)
            .map(Box::new)
            .map(View::Filing),
        State::Credit(_) => view::credit_file_view(subject, entry, &committed, now).map(View::Credit),
        State::Inquiry(_) => view::inquiry_view(&committed, now).map(View::Inquiry),
        State::Guarantee(_) => view::guarantee_view(subject, entry, now, &lookup).map(View::Guarantee),
        State::Finance(_) => view::finance_view(subject, entry, now, &lookup).map(View::Finance),
        State::Loan(_) => view::loan_view(subject, entry, now).map(View::Loan),
        State::Grant(_) => view::grants_view(subject, &committed, now).map(View::Grant),
        State::Code(_)
        | State::OrderPart(_)
        | State::DeclarationPart(_)
        | State::Stock(_)
        | State::Reservation(_)
        | State::Notes(_)
        | State::Void(_)
        | State::Consent(_)
        | State::Opinion(_)
        | State::Pledges(_)
        | State::Member(_)
        | State::Validators(_)
        | State::Validator(_) => None,
    }
}

/// The view of a subject from its confirmed records; of withheld goods, what their disclosure shows.
pub fn confirmed_view(workspace: &Workspace, subject: &Subject) -> Result<Option<View>> {
    if let Some(goods) = disclosed::view(workspace, subject)? {
        return Ok(Some(View::Disclosed(Box::new(goods))));
    }
    let Some(entry) = workspace.node.entry(subject)? else {
        return Ok(None);
    };
    let mut records = view_records(workspace, subject, &entry)?;
    super::voided::remove(subject, &mut records);
    let state_of = |other: &Subject| workspace.confirmed_state(other);
    build_view_with(&workspace.pending(), subject, &entry, &records, state_of)
}

/// A party or partner as the screens show it.
pub fn party_view(workspace: &Workspace, subject: &Subject) -> Result<Option<PartyView>> {
    Ok(match confirmed_view(workspace, subject)? {
        Some(View::Party(view) | View::Partner(view)) => Some(view),
        _ => None,
    })
}

/// Maximum number of a listing's newest records that are read: it may have a hundred thousand reviews.
const MAX_LISTING_RECORDS: u32 = 500;

/// The record with a listing's page and the listing's newest records, oldest first.
fn listing_history(
    workspace: &Workspace,
    subject: &Subject,
    entry: &Entry,
    listing: &ListingState,
) -> Result<Vec<DecodedRecord>> {
    let first = entry.count.saturating_sub(u64::from(MAX_LISTING_RECORDS));
    let newest = workspace.node.history(subject, first, MAX_LISTING_RECORDS)?;
    let page = if newest.iter().any(|stored| stored.record.id() == listing.page) {
        None
    } else {
        workspace.node.record(&listing.page)?
    };
    page.into_iter()
        .chain(newest)
        .map(|stored| timeline::decode(workspace, stored))
        .collect()
}
