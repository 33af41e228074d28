//! Implements `SubjectState` for shipments.

use super::state::{ShipmentState, Stage};
use crate::Payload;
use crate::shared::amendment::Version;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::facts::ShipmentFacts;
use crate::shared::state_parts::PendingConfirmation;
use crate::shared::subject_state::SubjectState;
use ledger::Subject;

impl SubjectState for ShipmentState {
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        match payload {
            Payload::ShipmentPlanned(record) if type_of(subject) == "shipment" => Self::from_plan(meta, record),
            _ => None,
        }
    }

    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.next_state(meta, subject, payload)
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }

    fn awaiting(&self) -> &[PendingConfirmation] {
        &self.awaiting
    }

    fn subscribers(&self) -> &[Subject] {
        &self.tells
    }

    fn version(&self) -> Option<Version> {
        self.version
    }

    fn shipment(&self) -> Option<ShipmentFacts<'_>> {
        Some(ShipmentFacts {
            delivered: self.stage == Stage::Delivered,
            refunded: self.refunded.is_some(),
            consignee: &self.consignee,
            consignor: &self.consignor,
            holder: &self.holder,
            place: self.place.as_ref(),
            subscribers: &self.tells,
        })
    }

    fn amount_held(&self, goods: &Subject) -> Option<i64> {
        ShipmentState::content_amount(self, goods)
    }
}
