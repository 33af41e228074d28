//! Builds the view of a shipment from its state and records.

use super::plan::plan_of;
use super::records::{ExceptionCode, Leg, Package, ShipmentPlanned};
use super::state::ShipmentState;
pub use super::state::Stage;
use crate::shared::context::{CommittedRecord, Entry};
use crate::shared::corrections::Corrections;
use crate::shared::goods::{EventTime, Mode, PartyRef, Place};
use crate::shared::state_parts::{subject_number, subject_owner};
use crate::{Payload, State};
use ledger::{Hash, Subject};
use serde::Serialize;
use ts_rs::TS;

/// A shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ShipmentView {
    pub subject: Subject,
    /// Own number.
    pub number: String,
    /// The party that planned it.
    pub owner: String,
    /// The consignor (shipper).
    pub consignor: PartyRef,
    /// The consignee.
    pub consignee: PartyRef,
    /// The current holder of custody.
    pub holder: PartyRef,
    /// Current stage.
    pub stage: Stage,
    /// `true` if the consignee has signed that it has the goods, which does not change the stage.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub received: Option<bool>,
    /// Route.
    pub legs: Vec<Leg>,
    /// Container.
    pub container: Option<String>,
    /// Tracking number.
    pub tracking: Option<String>,
    /// Agreed delivery date.
    pub due: Option<String>,
    /// The most recently reported ETA, until arrival.
    pub expected: Option<String>,
    /// Movements, oldest first.
    pub movements: Vec<MovementView>,
    /// The chain of custody, oldest first.
    pub custody: Vec<CustodyView>,
    /// The open custody offer.
    pub offer: Option<OfferView>,
    /// Packages and ranges of equal ones.
    pub packages: Vec<Package>,
    /// Open exceptions.
    pub exceptions: Vec<ExceptionView>,
    /// Customs filings.
    pub filings: Vec<ShipmentFilingView>,
    /// The current plan, where it has references, a carrier or cargo.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub plan: Option<Box<ShipmentPlanned>>,
}

/// A customs filing about a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ShipmentFilingView {
    /// Subject.
    pub filing: Subject,
    /// RecordId of the decision by which customs holds the goods, if it does.
    pub held: Option<String>,
}

/// What has happened to the goods of a shipment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MovementKind {
    Packed,
    Departed,
    Arrived,
    Delivered,
}

impl MovementKind {
    /// Its name in replies and message keys.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Packed => "packed",
            Self::Departed => "departed",
            Self::Arrived => "arrived",
            Self::Delivered => "delivered",
        }
    }
}

/// A movement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct MovementView {
    /// RecordId.
    pub record: String,
    /// `packed`, `departed`, `arrived`, `delivered`.
    #[ts(as = "String")]
    pub event: MovementKind,
    /// Where (after corrections).
    pub place: Place,
    /// When (after corrections).
    pub at: EventTime,
    /// Mode of transport.
    pub mode: Option<Mode>,
    /// Train, vessel, plate.
    pub conveyance: Option<String>,
    /// The record's author.
    pub author: String,
    /// Corrected by a later record.
    pub corrected: bool,
}

/// A link of the chain of custody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct CustodyView {
    /// RecordId of the acceptance, custody statement or plan.
    pub record: String,
    /// The previous holder; none for the first entry.
    pub from: Option<PartyRef>,
    /// The new holder.
    pub to: PartyRef,
    /// When.
    pub at: EventTime,
    /// How many packages.
    pub packages: u32,
    /// Only one side has signed the transfer.
    pub single_sourced: bool,
    /// Remark on any discrepancy.
    pub remark: Option<String>,
}

/// An open offer of custody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct OfferView {
    /// RecordId.
    pub record: String,
    /// The current holder.
    pub from: PartyRef,
    /// The recipient.
    pub to: PartyRef,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// How many packages.
    pub packages: u32,
}

/// An open exception.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ExceptionView {
    /// RecordId.
    pub record: String,
    /// The kind of exception.
    pub code: ExceptionCode,
    /// Which packages.
    pub packages: Vec<String>,
    /// Description.
    pub note: String,
    /// When.
    pub at: EventTime,
    /// The record's author.
    pub author: String,
}

/// The view of a shipment from its state and its records, oldest first.
#[must_use]
pub fn shipment_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>]) -> Option<ShipmentView> {
    let State::Shipment(state) = entry.state.as_ref() else {
        return None;
    };
    let plan = committed
        .iter()
        .rev()
        .find_map(|committed| plan_of(committed.payload))?;
    let packed = committed.iter().filter_map(|committed| match committed.payload {
        Payload::Packed(record) if record.shipment == *subject => Some(&record.packages),
        _ => None,
    });
    let corrections = Corrections::among(committed.iter().map(|committed| committed.payload));
    Some(ShipmentView {
        subject: subject.clone(),
        number: subject_number(subject),
        owner: subject_owner(subject),
        consignor: state.consignor.clone(),
        consignee: state.consignee.clone(),
        holder: state.holder.clone(),
        stage: state.stage,
        received: state.received.then_some(true),
        legs: plan.legs.clone(),
        container: plan.container.clone(),
        tracking: plan.tracking.clone(),
        due: plan.due.map(|due| due.to_string()),
        expected: state.current_eta().map(|expected| expected.to_string()),
        movements: movement_views(subject, committed, &corrections),
        custody: custody_chain(state, committed, &corrections),
        offer: offer_view(state, committed),
        packages: packed.flatten().cloned().collect(),
        exceptions: exception_views(state, committed),
        filings: state.filings().map(filing_view).collect(),
        plan: plan.needs_set_2().then(|| Box::new(plan.clone())),
    })
}

fn filing_view((filing, held): (&Subject, Option<&Hash>)) -> ShipmentFilingView {
    ShipmentFilingView {
        filing: filing.clone(),
        held: held.map(ToString::to_string),
    }
}

/// Movements, oldest first, with corrections applied. Undone movements appear only in the history.
fn movement_views(
    subject: &Subject,
    committed: &[CommittedRecord<'_>],
    corrections: &Corrections,
) -> Vec<MovementView> {
    let mut found = Vec::new();
    for committed in committed {
        let Some(payload) = corrections.apply(&committed.record.id(), committed.payload) else {
            continue;
        };
        let mut view = match &*payload {
            Payload::Packed(record) if record.shipment == *subject => {
                movement_view(committed, MovementKind::Packed, &record.place, &record.at)
            }
            Payload::Departed(record) => {
                let mut view = movement_view(committed, MovementKind::Departed, &record.place, &record.at);
                view.mode = Some(record.mode);
                view.conveyance.clone_from(&record.conveyance);
                view
            }
            Payload::Arrived(record) => {
                let mut view = movement_view(committed, MovementKind::Arrived, &record.place, &record.at);
                view.mode = Some(record.mode);
                view
            }
            Payload::Delivered(record) => movement_view(committed, MovementKind::Delivered, &record.place, &record.at),
            _ => continue,
        };
        view.author = committed.record.party().to_string();
        view.corrected = corrections.concern(&committed.record.id());
        found.push(view);
    }
    // Reported movements come in any order, and so does a packing that replaces another.
    found.sort_by_key(|view| (view.at.time, view.event != MovementKind::Packed));
    found
}

fn movement_view(committed: &CommittedRecord<'_>, event: MovementKind, place: &Place, at: &EventTime) -> MovementView {
    MovementView {
        record: committed.record.id().to_string(),
        event,
        place: place.clone(),
        at: at.clone(),
        mode: None,
        conveyance: None,
        author: String::new(),
        corrected: false,
    }
}

/// The chain of custody, oldest first: the planner, then each acceptance, statement and delivery.
fn custody_chain(
    state: &ShipmentState,
    committed: &[CommittedRecord<'_>],
    corrections: &Corrections,
) -> Vec<CustodyView> {
    let mut found: Vec<CustodyView> = Vec::new();
    for committed in committed {
        let author = PartyRef::Party(*committed.record.party());
        let (to, at, packages, remark) = match committed.payload {
            Payload::ShipmentPlanned(_) => {
                let at = EventTime {
                    time: committed.record.claimed(),
                    zone: "+00:00".to_owned(),
                };
                (author, at, 0, None)
            }
            Payload::HandoverAccepted(record) => (author, record.at.clone(), record.packages, record.remark.clone()),
            Payload::CustodyStated(record) => (record.to.clone(), record.at.clone(), record.packages, None),
            Payload::Delivered(record) if found.last().is_some_and(|last| last.to != state.consignee) => {
                let (_, at) = corrections.place_and_time(&committed.record.id(), &record.place, &record.at);
                (state.consignee.clone(), at, record.packages, None)
            }
            _ => continue,
        };
        let record = committed.record.id();
        found.push(CustodyView {
            record: record.to_string(),
            from: found.last().map(|last| last.to.clone()),
            to,
            at,
            packages,
            single_sourced: state.awaiting.iter().any(|open| open.record == record),
            remark,
        });
    }
    found
}

fn offer_view(state: &ShipmentState, committed: &[CommittedRecord<'_>]) -> Option<OfferView> {
    let open = state.offer.as_ref()?;
    let committed = committed
        .iter()
        .find(|committed| committed.record.id() == open.record)?;
    let Payload::HandoverOffered(record) = committed.payload else {
        return None;
    };
    Some(OfferView {
        record: open.record.to_string(),
        from: state.holder.clone(),
        to: record.to.clone(),
        place: record.place.clone(),
        at: record.at.clone(),
        packages: record.packages,
    })
}

fn exception_views(state: &ShipmentState, committed: &[CommittedRecord<'_>]) -> Vec<ExceptionView> {
    let view = |committed: &CommittedRecord<'_>| match committed.payload {
        Payload::ExceptionRaised(record) => Some(ExceptionView {
            record: committed.record.id().to_string(),
            code: record.code,
            packages: record.packages.clone(),
            note: record.note.clone(),
            at: record.at.clone(),
            author: committed.record.party().to_string(),
        }),
        _ => None,
    };
    let open =
        |committed: &&CommittedRecord<'_>| state.exceptions.iter().any(|open| open.record == committed.record.id());
    committed.iter().filter(open).filter_map(view).collect()
}
