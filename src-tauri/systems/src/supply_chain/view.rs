//! Builds the views of products, lots and items from their states and records.

use super::making::Making;
use super::records::{CertificateReference, Hazard};
use super::state::{GoodsStatus, first_link};
use crate::shared::context::{CommittedRecord, Entry, Lookup};
use crate::shared::corrections::Corrections;
use crate::shared::goods::{EventTime, LocalText, Outcome, PartyRef, Place, Quantity, Unit};
use crate::shared::state_parts::{subject_number, subject_owner};
use crate::{Payload, State};
use ledger::Subject;
use serde::Serialize;
use ts_rs::TS;

/// A product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ProductView {
    pub subject: Subject,
    /// Own article number.
    pub number: String,
    /// GTIN-14, if any.
    pub gtin: Option<String>,
    /// Name.
    pub name: LocalText,
    /// Description.
    pub description: Option<LocalText>,
    /// Unit.
    pub unit: Unit,
    /// Net mass of one unit in grams.
    pub net_grams: Option<i64>,
    /// HS code, 6 digits.
    pub hs: Option<String>,
    /// National tariff number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub tariff: Option<String>,
    /// The party that defined it.
    pub owner: String,
    /// Its listing.
    pub listing: Option<Subject>,
    /// Open recalls.
    pub recalls: Vec<RecallView>,
    /// Inspections and certificates, newest first.
    pub inspections: Vec<InspectionView>,
}

/// A lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct LotView {
    pub subject: Subject,
    /// Own lot number.
    pub number: String,
    /// Product subject.
    pub product: Subject,
    /// How much was made (after corrections).
    pub made: Quantity,
    /// The remaining amount: made less used, packed, serialised, missing and scrapped.
    pub left: Quantity,
    /// What counts have found missing; negative for a surplus.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub missing: Option<Quantity>,
    /// What was scrapped.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub scrapped: Option<Quantity>,
    /// The lot of which it is a counted surplus.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub found_with: Option<Subject>,
    /// Where it was made, if anybody has said.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub place: Option<Place>,
    /// When it was made, if anybody has said.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub at: Option<EventTime>,
    /// In place of `at`: when it was counted or received.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub counted: Option<EventTime>,
    /// Country of origin, when stated (processing outputs inherit nothing).
    pub origin: Option<String>,
    /// The party that created it.
    pub owner: String,
    /// The declared maker, if not the owner.
    pub maker: Option<PartyRef>,
    /// A record entered on behalf of another party is still unconfirmed.
    pub single_sourced: bool,
    /// Lots it was made of, with amounts.
    pub inputs: Vec<AmountView>,
    /// Lots made of it, with amounts taken.
    pub outputs: Vec<AmountView>,
    /// Shipments it was packed into, with amounts.
    pub shipments: Vec<AmountView>,
    /// The number of items serialised from it.
    pub items: u64,
    /// Its own open recalls; those of its product and inputs are found through the trace.
    pub recalls: Vec<RecallView>,
    /// Inspections and certificates, newest first.
    pub inspections: Vec<InspectionView>,
    /// Why the mass out was more than the mass in, when that was explained.
    pub difference: Option<String>,
}

/// A serialised item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct SerialView {
    pub subject: Subject,
    /// Serial number.
    pub serial: String,
    /// Product subject.
    pub product: Subject,
    /// Lot subject.
    pub lot: Subject,
    /// Public code, if any: `gs1:01/…/21/…`.
    pub code: Option<String>,
    /// The party that created it.
    pub owner: String,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Shipment it is packed in, the latest.
    pub shipment: Option<Subject>,
    /// Its own open recalls.
    pub recalls: Vec<RecallView>,
    /// Inspections, newest first.
    pub inspections: Vec<InspectionView>,
    /// How many parties claim the same public code (more than one: a copied label).
    pub claims: u64,
}

/// An amount that went from one subject to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct AmountView {
    /// The other subject.
    pub subject: Subject,
    /// How much.
    pub quantity: Quantity,
    /// The number of output lots that share this quantity; the record does not state the split.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shared_by: Option<u32>,
    /// The record of the transfer.
    pub record: String,
}

/// An open recall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct RecallView {
    /// RecordId.
    pub record: String,
    /// Severity.
    pub hazard: Hazard,
    /// Why.
    pub reason: LocalText,
    /// Instructions for holders of the goods.
    pub instruction: LocalText,
    /// Witnessed time.
    pub since: String,
}

/// An inspection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct InspectionView {
    /// RecordId.
    pub record: String,
    /// Outcome.
    pub outcome: Outcome,
    /// The inspector, if not the author.
    pub inspector: Option<PartyRef>,
    /// Author.
    pub author: String,
    /// Certificate.
    pub certificate: Option<CertificateReference>,
    /// When.
    pub at: EventTime,
    /// Note.
    pub note: Option<String>,
}

/// The view of a product from its state and its records, oldest first.
#[must_use]
pub fn product_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>]) -> Option<ProductView> {
    let State::Product(state) = entry.state.as_ref() else {
        return None;
    };
    let record = committed
        .iter()
        .rev()
        .find_map(|committed| committed.payload.product())?;
    let gtin = record
        .gtin
        .as_ref()
        .and_then(|text| super::records::parse_gtin(text, "").ok());
    Some(ProductView {
        subject: subject.clone(),
        number: record.number.clone(),
        gtin: gtin.map(|gtin| gtin.as_str().to_owned()),
        tariff: record.tariff.clone(),
        name: record.name.clone(),
        description: record.description.clone(),
        unit: record.unit,
        net_grams: record.net_grams,
        hs: record.hs.clone(),
        owner: subject_owner(subject),
        listing: state.listing.clone(),
        recalls: recall_views(&state.standing, committed),
        inspections: inspection_views(committed),
    })
}

/// The view of a lot from its state and its records, oldest first.
#[must_use]
pub fn lot_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>]) -> Option<LotView> {
    let State::Lot(state) = entry.state.as_ref() else {
        return None;
    };
    let founding = committed
        .iter()
        .find(|committed| committed.record.id() == state.founded)?;
    let unless_zero = |amount: i64| (amount != 0).then(|| Quantity::from_millionths(amount, state.unit));
    let (inputs, difference) = match founding.payload {
        Payload::LotMade(_) => (Vec::new(), None),
        Payload::Processed(record) => {
            let inputs = record
                .inputs
                .iter()
                .map(|input| amount_view(&input.lot, &input.quantity, founding))
                .collect();
            (inputs, record.difference.clone())
        }
        _ => return None,
    };
    let corrections = corrections_among(committed);
    let history = committed.iter().map(|committed| committed.payload);
    let making = Making::of(&state.founded, founding.payload, history)?;
    Some(LotView {
        subject: subject.clone(),
        number: subject_number(subject),
        product: first_link(&state.links, "product")?.clone(),
        made: Quantity::from_millionths(state.made, state.unit),
        left: Quantity::from_millionths(state.left, state.unit),
        missing: unless_zero(state.missing),
        scrapped: unless_zero(state.scrapped),
        found_with: state.found_with.clone(),
        at: making.at(),
        counted: making.counted(),
        place: making.place,
        origin: state.origin.clone(),
        owner: subject_owner(subject),
        maker: corrections.maker(&state.founded, founding.payload),
        single_sourced: !state.standing.awaiting.is_empty(),
        inputs,
        outputs: output_amounts(subject, committed),
        shipments: shipped_amounts(subject, committed),
        items: state.items,
        recalls: recall_views(&state.standing, committed),
        inspections: inspection_views(committed),
        difference,
    })
}

/// The view of an item from its state and its records, oldest first.
#[must_use]
pub fn serial_view(
    subject: &Subject,
    entry: &Entry,
    committed: &[CommittedRecord<'_>],
    lookup: &Lookup<'_>,
) -> Option<SerialView> {
    let State::Serial(state) = entry.state.as_ref() else {
        return None;
    };
    let founding = committed
        .iter()
        .find(|committed| committed.record.id() == state.founded)?;
    let Payload::SerialMade(record) = founding.payload else {
        return None;
    };
    let (place, at) = corrections_among(committed).place_and_time(&state.founded, &record.place, &record.at);
    let code = first_link(&state.links, "gs1");
    let claims = match code.and_then(lookup).as_deref() {
        Some(State::Code(code)) => code.claimant_count(),
        _ => 0,
    };
    Some(SerialView {
        subject: subject.clone(),
        serial: record.serial.clone(),
        product: record.product.clone(),
        lot: record.lot.clone(),
        code: code.map(ToString::to_string),
        owner: subject_owner(subject),
        place,
        at,
        shipment: state.shipment().cloned(),
        recalls: recall_views(&state.standing, committed),
        inspections: inspection_views(committed),
        claims,
    })
}

fn amount_view(subject: &Subject, quantity: &Quantity, committed: &CommittedRecord<'_>) -> AmountView {
    let lots = match committed.payload {
        Payload::Processed(record) => record.outputs.len(),
        _ => 1,
    };
    AmountView {
        subject: subject.clone(),
        shared_by: u32::try_from(lots).ok().filter(|lots| *lots > 1),
        quantity: quantity.clone(),
        record: committed.record.id().to_string(),
    }
}

fn corrections_among(committed: &[CommittedRecord<'_>]) -> Corrections {
    Corrections::among(committed.iter().map(|committed| committed.payload))
}

/// Lots made of this one, each with the amount that went into the processing it came out of.
fn output_amounts(subject: &Subject, committed: &[CommittedRecord<'_>]) -> Vec<AmountView> {
    let mut found = Vec::new();
    for committed in committed {
        let Payload::Processed(record) = committed.payload else {
            continue;
        };
        for input in record.inputs.iter().filter(|input| input.lot == *subject) {
            for output in &record.outputs {
                let made = Subject::owned("lot", committed.record.party(), &output.number);
                found.extend(made.map(|made| amount_view(&made, &input.quantity, committed)));
            }
        }
    }
    found
}

/// Shipments it was packed into, the amounts of one packing added up.
fn shipped_amounts(subject: &Subject, committed: &[CommittedRecord<'_>]) -> Vec<AmountView> {
    let mut found = Vec::new();
    for committed in committed {
        let Payload::Packed(record) = committed.payload else {
            continue;
        };
        let contents = record.contents_of(subject);
        let here: Vec<&Quantity> = contents.iter().map(|content| &content.quantity).collect();
        let Some(first) = here.first() else { continue };
        let sum = here
            .iter()
            .filter_map(|quantity| quantity.millionths())
            .fold(0_i64, i64::saturating_add);
        found.push(amount_view(
            &record.shipment,
            &Quantity::from_millionths(sum, first.unit),
            committed,
        ));
    }
    found
}

fn recall_views(status: &GoodsStatus, committed: &[CommittedRecord<'_>]) -> Vec<RecallView> {
    let open =
        |committed: &&CommittedRecord<'_>| status.recalls.iter().any(|open| open.record == committed.record.id());
    committed.iter().filter(open).filter_map(recall_view).collect()
}

/// The recall that a record makes, if it makes one.
#[must_use]
pub fn recall_view(committed: &CommittedRecord<'_>) -> Option<RecallView> {
    match committed.payload {
        Payload::Recalled(record) => Some(RecallView {
            record: committed.record.id().to_string(),
            hazard: record.hazard,
            reason: record.reason.clone(),
            instruction: record.instruction.clone(),
            since: committed.time.to_string(),
        }),
        _ => None,
    }
}

/// Inspections, newest first, with corrections applied and retracted ones omitted.
fn inspection_views(committed: &[CommittedRecord<'_>]) -> Vec<InspectionView> {
    let corrections = corrections_among(committed);
    let mut found = Vec::new();
    for committed in committed.iter().rev() {
        let id = committed.record.id();
        let payload = corrections.apply(&id, committed.payload);
        let Some(Payload::Inspected(record)) = payload.as_deref() else {
            continue;
        };
        found.push(InspectionView {
            record: id.to_string(),
            outcome: record.outcome,
            inspector: record.inspector.clone(),
            author: committed.record.party().to_string(),
            certificate: record.certificate.clone(),
            at: record.at.clone(),
            note: record.note.clone(),
        });
    }
    found
}
