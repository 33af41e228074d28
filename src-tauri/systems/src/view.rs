//! Builds the `Row` that represents a subject in tables and search results. Each system's detail views are in its own
//! module.

use crate::RowStatus;
use crate::SubjectType;
use crate::alliance::view as alliance;
use crate::credit::view as credit;
use crate::parties::records::stated_country;
use crate::shared::amendment::Lifecycle;
use crate::shared::claims::CodeState;
use crate::shared::context::{Entry, Lookup};
use crate::shared::goods::{LocalText, Quantity, Unit};
use crate::shared::places;
use crate::shared::row::name_or_neutral;
use crate::shared::state_parts::{StoredPlace, subject_number, subject_of};
use crate::supply_chain::state::{GoodsStatus, first_link};
use crate::{Payload, State};
use ledger::{Hash, Record, Subject};
use std::collections::BTreeSet;

pub use crate::contracts::view::{ContractView, DisputeView, contract_view, dispute_view};
pub use crate::credit::view::{
    CallView, CreditFileView, FinanceOfferView, FinanceView, GuaranteeView, InquiryView, LoanView, credit_file_view,
    finance_view, guarantee_view, inquiry_view, loan_view,
};
pub use crate::customs::view::{FilingStatus, FilingView, filing_view};
pub use crate::grants::view::{GrantView, GrantsView, grants_view};
pub use crate::logistics::view::{ShipmentView, Stage, shipment_view};
pub use crate::marketplace::view::{
    CertificateView, InvoiceView, ListingView, OrderView, ReviewView, TenderView, certificate_view, invoice_view,
    listing_view, order_view, review_views, tender_view,
};
pub use crate::parties::view::{PartyView, party_view};
pub use crate::shared::context::CommittedRecord;
pub use crate::shared::row::{Row, RowFilter, RowOffer, RowTransport, name_of};
pub use crate::supply_chain::captured::{EventView, event_view};
pub use crate::supply_chain::view::{LotView, ProductView, SerialView, lot_view, product_view, serial_view};

/// Writes a subject of which replies give the absence as an empty text.
///
/// # Errors
/// Those of the serializer.
pub fn empty_if_none<S: serde::Serializer>(subject: &Option<Subject>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(subject.as_ref().map_or("", Subject::as_str))
}

/// Builds the row of `subject`, whose newest record is `last`.
#[must_use]
pub fn row(subject: &Subject, entry: &Entry, last: &Record, lookup: &Lookup<'_>) -> Row {
    let mut row = Row {
        status: RowStatus::Ok.into(),
        at: last.claimed().to_string(),
        owner: subject
            .owner()
            .map(|party| name_of(&Subject::party(&party), lookup))
            .unwrap_or_default(),
        ..Row::from_subject(subject)
    };
    match entry.state.as_ref() {
        State::Party(party) => {
            row.name = name_or_neutral(&party.name, subject);
            row.country = stated_country(&party.name, &party.country);
        }
        State::Partner(partner) => {
            row.name = name_or_neutral(&partner.name, subject);
            row.country = Some(partner.country.clone()).filter(|country| !country.is_empty());
        }
        State::Product(product) => {
            row.name = product.name.clone();
            row.code.clone_from(&product.gtin);
            row.hs.clone_from(&product.hs);
            row.quantity = Some(Quantity::from_millionths(0, product.unit));
            set_goods_status(&mut row, &product.standing, false);
        }
        State::Lot(lot) => {
            row.quantity = Some(Quantity::from_millionths(lot.left, lot.unit));
            row.place = lot.place.as_ref().map(places::localised_name);
            goods_row(&mut row, &lot.links, &lot.standing, lot.void, lookup);
        }
        State::Serial(serial) => {
            row.code = first_link(&serial.links, "gs1").map(subject_number);
            row.place = Some(places::localised_name(&serial.place));
            row.shipment = serial.shipment().cloned();
            goods_row(&mut row, &serial.links, &serial.standing, serial.void, lookup);
        }
        State::Event(event) => event.fill_row(&mut row),
        State::OrderPart(_)
        | State::DeclarationPart(_)
        | State::Stock(_)
        | State::Notes(_)
        | State::Void(_)
        | State::Pledges(_) => {}
        State::Reservation(reservation) => row.set_status(reservation.status()),
        State::Code(code) => fill_code_row(&mut row, code, lookup),
        State::Shipment(shipment) => fill_shipment_row(&mut row, shipment, lookup),
        State::Listing(listing) => listing.fill_row(&mut row, lookup),
        State::Certificate(certificate) => certificate.fill_row(&mut row, lookup),
        State::Review(review) => review.fill_row(&mut row, lookup),
        State::Opinion(opinion) => opinion.fill_row(&mut row),
        State::Tender(tender) => tender.fill_row(&mut row, lookup),
        State::Filing(filing) => filing.fill_row(&mut row, lookup),
        State::Order(order) => order.fill_row(&mut row, lookup),
        State::Invoice(invoice) => invoice.fill_row(&mut row, lookup),
        State::Dispute(dispute) => crate::contracts::view::fill_dispute_row(&mut row, dispute, lookup),
        State::Contract(contract) => crate::contracts::view::fill_row(&mut row, contract, lookup),
        State::Credit(_) | State::Inquiry(_) | State::Guarantee(_) | State::Finance(_) | State::Loan(_) => {
            credit::fill_row(&mut row, entry.state.as_ref(), lookup);
        }
        State::Consent(consent) => consent.fill_row(&mut row, lookup),
        State::Grant(grants) => crate::grants::view::fill_row(&mut row, grants, lookup),
        State::Member(_) | State::Validators(_) | State::Validator(_) => {
            fill_alliance_row(&mut row, entry.state.as_ref(), lookup)
        }
    }
    mark_out_of_use(&mut row, &entry.state);
    row
}

fn fill_code_row(row: &mut Row, code: &CodeState, lookup: &Lookup<'_>) {
    row.r#type = SubjectType::Code;
    row.code = Some(row.number.clone());
    let twice = code.claimant_count() > 1;
    row.set_status(if twice { RowStatus::ClaimedTwice } else { RowStatus::Ok });
    row.name = code
        .claims
        .first()
        .map(|claim| name_of(&claim.subject, lookup))
        .unwrap_or_default();
}

/// A recall takes precedence over the archived status.
fn mark_out_of_use(row: &mut Row, state: &State) {
    row.vacant = state.is_vacant().then_some(true);
    let lifecycle = state.version().map(|version| version.lifecycle);
    if (lifecycle == Some(Lifecycle::Archived) || state.merged_into().is_some()) && !row.recalled {
        row.set_status(RowStatus::Archived);
    }
}

/// The names and UN/LOCODEs of the places in a state, as search terms.
pub fn place_search_terms(state: &State) -> impl Iterator<Item = &str> {
    let stored: [Option<&StoredPlace>; 3] = match state {
        State::Lot(lot) => [lot.place.as_ref(), None, None],
        State::Serial(serial) => [Some(&serial.place), None, None],
        State::Shipment(shipment) => [
            Some(&shipment.origin),
            Some(&shipment.destination),
            shipment.place.as_ref(),
        ],
        _ => [None; 3],
    };
    let stored = stored.into_iter().flatten();
    stored.flat_map(|place| std::iter::once(place.name.as_str()).chain(place.locode.as_deref()))
}

/// Whether a partner's original record has an import-generated number, which ends in the first digits of its name's
/// hash.
#[must_use]
pub fn has_generated_number(founding: &Payload) -> bool {
    founding.partner().is_some_and(|partner| {
        let hash = |name: &str| Hash::of(name.to_lowercase().as_bytes()).to_string();
        let suffix = partner.number.rsplit('-').next().filter(|suffix| suffix.len() == 8);
        suffix.is_some_and(|suffix| partner.profile.name.texts().any(|name| hash(name).starts_with(suffix)))
    })
}

/// Marks within the ranges of one record that a search finds, so that a short record cannot fill the index.
const MAX_INDEXED_MARKS: usize = 10_000;

/// The contents of a packing record.
pub struct Packing {
    /// The target shipment.
    pub shipment: Subject,
    /// The marks of its packages; within ranges at most 10,000.
    pub marks: Vec<String>,
    /// Lots and items.
    pub goods: BTreeSet<Subject>,
}

/// Extracts the contents of a packing record; `None` for other kinds. A reservation has only marks, since its goods
/// are not in the shipment until it is closed.
#[must_use]
pub fn packing_of(payload: Payload) -> Option<Packing> {
    let (shipment, packages, holds_goods) = match payload {
        Payload::Packed(packed) => (packed.shipment, packed.packages, true),
        Payload::PackingReserved(reserved) => (reserved.shipment?, reserved.packages, false),
        _ => return None,
    };
    let contents = packages.iter().flat_map(|package| &package.contents);
    let goods = contents.filter(|_| holds_goods).map(|content| content.subject.clone());
    let further = packages.iter().flat_map(|package| package.marks().skip(1));
    let firsts = packages.iter().map(|package| package.mark.clone());
    let goods = goods.collect();
    let marks = firsts.chain(further.take(MAX_INDEXED_MARKS)).collect();
    Some(Packing { shipment, marks, goods })
}

/// Whether the whole lot is packed into shipments.
#[must_use]
pub fn is_fully_packed(state: &State) -> bool {
    matches!(state, State::Lot(lot) if lot.packed > 0 && lot.packed == lot.made - lot.missing - lot.scrapped)
}

/// Fills in name and status of an alliance subject. A member has its party's name once that is registered.
fn fill_alliance_row(row: &mut Row, state: &State, lookup: &Lookup<'_>) {
    let key = alliance::key_of(row.subject.as_str());
    row.number = key.clone().unwrap_or_else(|| row.number.clone());
    match state {
        State::Member(member) => {
            let party = key.and_then(|key| key.parse().ok());
            row.name = party
                .map(|party| name_of(&Subject::party(&party), lookup))
                .unwrap_or_default();
            row.set_status(member.standing);
        }
        State::Validator(validator) if !validator.offences.is_empty() => row.set_status(RowStatus::DoubleVoted),
        _ => {}
    }
}

/// From–to, in every language.
fn route_name(from: &StoredPlace, to: &StoredPlace) -> LocalText {
    let from = places::localised_name(from);
    let to = places::localised_name(to);
    let between = |from: Option<String>, to: Option<String>| Some(format!("{} → {}", from?, to?));
    LocalText {
        en: between(from.en, to.en),
        zh: between(from.zh, to.zh),
        de: between(from.de, to.de),
    }
}

fn fill_shipment_row(row: &mut Row, shipment: &crate::logistics::state::ShipmentState, lookup: &Lookup<'_>) {
    row.name = route_name(&shipment.origin, &shipment.destination);
    row.set_counterparty([&shipment.consignee, &shipment.consignor].map(subject_of), lookup);
    row.code = shipment.container.clone().or_else(|| shipment.tracking.clone());
    row.quantity = Some(Quantity {
        value: i64::from(shipment.packages),
        scale: 0,
        unit: Unit::H87,
    });
    row.set_status(shipment.stage);
    row.place = Some(places::localised_name(
        shipment.place.as_ref().unwrap_or(&shipment.origin),
    ));
    row.due = shipment.due.map(|due| due.to_string());
    row.expected = shipment.current_eta().map(|expected| expected.to_string());
    // The exceptions that outlast a delivery are known only from their records; see `logistics::summary`.
    let open = match shipment.stage {
        Stage::Delivered | Stage::Cancelled => 0,
        _ => shipment.exceptions.len() + shipment.held.iter().flatten().count(),
    };
    row.exceptions = u32::try_from(open).unwrap_or(u32::MAX);
}

/// Fills in name and status of a lot or item, which inherits its product's name and recalls.
fn goods_row(row: &mut Row, links: &[Subject], goods_status: &GoodsStatus, is_void: bool, lookup: &Lookup<'_>) {
    let product = first_link(links, "product").and_then(lookup);
    let mut product_recalled = false;
    if let Some(State::Product(product)) = product.as_deref() {
        row.name = product.name.clone();
        product_recalled = !product.standing.recalls.is_empty();
    }
    set_goods_status(row, goods_status, product_recalled);
    if is_void && !row.recalled {
        row.set_status(RowStatus::Cancelled);
    } else {
        row.mark_inspection(goods_status.inspections.last.last().map(|newest| newest.outcome));
    }
}

/// Sets the recalled and single-sourced flags independently; the status is the more severe one.
fn set_goods_status(row: &mut Row, goods_status: &GoodsStatus, product_recalled: bool) {
    row.recalled = product_recalled || !goods_status.recalls.is_empty();
    row.single_sourced = !goods_status.awaiting.is_empty();
    let status = match (row.recalled, row.single_sourced) {
        (true, _) => RowStatus::Recalled,
        (false, true) => RowStatus::SingleSourced,
        (false, false) => RowStatus::Ok,
    };
    row.set_status(status);
}
