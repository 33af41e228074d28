//! Implements `SubjectState` for products, lots, items and captured events.

use super::captured::EventState;
use super::state::{LotState, ProductState, SerialState, first_link};
use crate::Payload;
use crate::shared::amendment::Version;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::{GoodsFacts, ProductFacts};
use crate::shared::state_parts::PendingConfirmation;
use crate::shared::subject_state::SubjectState;
use ledger::Subject;

impl SubjectState for ProductState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ProductDefined(record) if type_of(subject) == "product" => Some(Self::from_record(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn subscribers(&self) -> &[Subject] {
        self.listing.as_slice()
    }

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn product(&self) -> Option<ProductFacts<'_>> {
        Some(ProductFacts {
            gtin: self.gtin.as_deref(),
            hs: self.hs.as_deref(),
            name: &self.name,
            net_grams: self.net_grams,
            recalled: !self.standing.recalls.is_empty(),
            unit: self.unit,
        })
    }
}

impl SubjectState for LotState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::LotMade(record) if type_of(subject) == "lot" => Some(Self::from_record(meta, record)),
            Payload::Processed(record) if type_of(subject) == "lot" => Self::from_processing(meta, subject, record),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, subject, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn goods(&self) -> Option<GoodsFacts<'_>> {
        let made_in = self.place.locode.as_deref().and_then(|code| code.get(..2));
        Some(GoodsFacts::Lot {
            product: first_link(&self.links, "product"),
            origin: self.origin.as_deref().or(made_in),
            inspections: &self.standing.inspections.last,
            unit: self.unit,
            remaining: self.left,
            made_at: self.at,
            void: self.void,
        })
    }
}

impl SubjectState for SerialState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::SerialMade(record) if type_of(subject) == "item" => Some(Self::from_record(meta, record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self {
        self.next_state(meta, payload, at.alliance.rules)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.standing.awaiting
    }

    fn goods(&self) -> Option<GoodsFacts<'_>> {
        Some(GoodsFacts::Serial {
            shipment: self.shipment(),
            made_at: self.at,
            void: self.void,
        })
    }
}

impl SubjectState for EventState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::EventCaptured(record) if type_of(subject) == "event" => Some(Self::from_record(record)),
            _ => None,
        }
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        let mut next = self.clone();
        next.retracted |= matches!(payload, Payload::EventCaptured(record) if record.retracts.is_some());
        next
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
