//! The `SubjectState` trait, which the state of every subject type implements. Each state interprets the records
//! written to it, so shared code needs no knowledge of the systems.

use super::amendment::Version;
use super::context::{BlockContext, RecordMeta};
use super::facts::{
    CertificateFacts, ContractFacts, FilingFacts, GoodsFacts, InvoiceFacts, OrderFacts, ProductFacts, ShipmentFacts,
};
use super::goods::LocalText;
use super::state_parts::PendingConfirmation;
use crate::Payload;
use ledger::{Party, Subject, Time};

/// The state of a subject and its transitions.
pub(crate) trait SubjectState {
    /// The initial state of `subject`; none if it has another type or the record does not create it.
    fn create(subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Option<Self>
    where
        Self: Sized;

    /// The state after a record that writes the subject. Total: unrelated records change nothing.
    fn apply(&self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>) -> Self
    where
        Self: Sized;

    /// Like [`SubjectState::apply`]. Subscribers, which most records of a trade write, do this without a copy.
    fn apply_in_place(&mut self, subject: &Subject, meta: &RecordMeta<'_>, payload: &Payload, at: &BlockContext<'_>)
    where
        Self: Sized,
    {
        *self = self.apply(subject, meta, payload, at);
    }

    /// The subjects that evidence for this one must include; sorted, at most 128.
    fn links(&self) -> &[Subject];

    /// Records entered on behalf of others that they have not confirmed.
    fn awaiting(&self) -> &[PendingConfirmation] {
        &[]
    }

    /// The subjects to which this one's records propagate; sorted.
    fn subscribers(&self) -> &[Subject] {
        &[]
    }

    /// A short status beyond that of its row: a message key and its numeric argument.
    fn summary(&self, _now: Time) -> Option<(&'static str, i64)> {
        None
    }

    /// The record that holds its current details, once it has been amended.
    fn version(&self) -> Option<Version> {
        None
    }

    /// Whether its creation is void and nothing of it must survive, so that its number can be used again.
    fn is_vacant(&self) -> bool {
        false
    }

    /// Its name, if it is a party, partner or product.
    fn name(&self) -> Option<&LocalText> {
        None
    }

    /// The party a named partner has been linked to.
    fn linked_party(&self) -> Option<Party> {
        None
    }

    /// Whether this alliance member is an authority whose customs decisions bind others.
    fn is_authority(&self) -> bool {
        false
    }

    /// Its facts, if it is a product.
    fn product(&self) -> Option<ProductFacts<'_>> {
        None
    }

    /// Its facts, if it is a lot or item.
    fn goods(&self) -> Option<GoodsFacts<'_>> {
        None
    }

    /// Its facts, if it is a shipment.
    fn shipment(&self) -> Option<ShipmentFacts<'_>> {
        None
    }

    /// How much of a lot or item a shipment still holds, in millionths of the unit.
    fn amount_held(&self, _goods: &Subject) -> Option<i64> {
        None
    }

    /// Its facts, if it is a certificate.
    fn certificate(&self) -> Option<CertificateFacts<'_>> {
        None
    }

    /// Its facts, if it is an order.
    fn order(&self) -> Option<OrderFacts<'_>> {
        None
    }

    /// Its facts, if it is an invoice.
    fn invoice(&self) -> Option<InvoiceFacts<'_>> {
        None
    }

    /// Its facts, if it is a contract.
    fn contract(&self) -> Option<ContractFacts<'_>> {
        None
    }

    /// Its facts, if it is a customs filing.
    fn filing(&self) -> Option<FilingFacts<'_>> {
        None
    }
}
