//! The states of tenders, and of the pledges to a group order.

use crate::Payload;
use crate::shared::context::{BlockContext, RecordMeta, type_of};
use crate::shared::goods::{LocalText, Quantity};
use crate::shared::subject_state::SubjectState;
use ledger::{Party, Subject, Time};
use serde::{Deserialize, Serialize};

/// A request for quotation or a group order: `tender:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TenderState {
    /// It was closed.
    pub closed: bool,
    /// Of a request for quotation: the goods of its first line.
    pub goods: Option<LocalText>,
    /// The number of its further lines.
    pub further: u32,
    /// Of a group order: the seller's party and the product.
    pub links: Vec<Subject>,
    /// The target of a group order, or the quantity of the first line.
    pub quantity: Quantity,
    /// Witnessed time until which quotations or pledges are invited.
    pub until: Time,
}

impl TenderState {
    /// The product of a group order.
    #[must_use]
    pub fn group_product(&self) -> Option<&Subject> {
        self.links.iter().find(|link| type_of(link) == "product")
    }

    /// The seller of a group order.
    #[must_use]
    pub fn seller(&self) -> Option<Party> {
        self.group_product()?.owner()
    }

    /// Whether it invites quotations or pledges at this time.
    #[must_use]
    pub fn is_open(&self, time: Time) -> bool {
        !self.closed && time <= self.until
    }
}

impl SubjectState for TenderState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        let record = match payload {
            Payload::TenderOpened(record) if type_of(subject) == "tender" => record,
            _ => return None,
        };
        let lines = record.lines.as_deref().unwrap_or_default();
        let first = lines.first();
        let group = record.seller_and_product();
        Some(Self {
            closed: false,
            goods: first.map(|line| line.name.clone()),
            further: u32::try_from(lines.len().saturating_sub(1)).unwrap_or_default(),
            links: group.map_or_else(Vec::new, |(seller, product)| vec![Subject::party(&seller), product]),
            quantity: first.map(|line| &line.quantity).or(record.target.as_ref())?.clone(),
            until: record.until,
        })
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, payload: &Payload, _at: &BlockContext<'_>) -> Self {
        Self {
            closed: self.closed || matches!(payload, Payload::TenderClosed(_)),
            ..self.clone()
        }
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}

/// The pledges to a group order: `pledges:…`. Only its records matter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PledgesState {
    /// Always empty.
    pub links: Vec<Subject>,
}

impl SubjectState for PledgesState {
    fn create(subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Option<Self> {
        (type_of(subject) == "pledges").then(Self::default)
    }

    fn apply(&self, _subject: &Subject, _meta: &RecordMeta<'_>, _payload: &Payload, _at: &BlockContext<'_>) -> Self {
        self.clone()
    }

    fn links(&self) -> &[Subject] {
        &self.links
    }
}
