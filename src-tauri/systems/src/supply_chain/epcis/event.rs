//! A validated EPCIS event and its type.

use serde::Serialize;

use super::error::EpcisError;
use super::json::Json;
use super::validate;

/// The five event types of EPCIS 2.0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum EventType {
    /// Something happened to the goods named.
    Object,
    /// Goods were packed into or unpacked from a parent.
    Aggregation,
    /// Goods were linked to business documents.
    Transaction,
    /// Goods became other goods.
    Transformation,
    /// Goods were fixed to or taken off another object or place.
    Association,
}

impl EventType {
    /// All types.
    pub const ALL: [EventType; 5] = [
        EventType::Object,
        EventType::Aggregation,
        EventType::Transaction,
        EventType::Transformation,
        EventType::Association,
    ];

    /// The name in documents.
    pub fn name(self) -> &'static str {
        match self {
            EventType::Object => "ObjectEvent",
            EventType::Aggregation => "AggregationEvent",
            EventType::Transaction => "TransactionEvent",
            EventType::Transformation => "TransformationEvent",
            EventType::Association => "AssociationEvent",
        }
    }

    /// Looks up a type by its name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// A validated event, with all of its original members.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Event {
    event_type: EventType,
    json: Json,
}

impl Event {
    /// Validates one event. `index` is its position in the document, for error reports.
    ///
    /// # Errors
    /// Every error with its path.
    pub fn new(json: Json, index: Option<usize>) -> Result<Self, Vec<EpcisError>> {
        let event_type = validate::validate_event(&json, index)?;
        Ok(Self { event_type, json })
    }

    /// The event's type.
    pub fn event_type(&self) -> EventType {
        self.event_type
    }

    /// The event's original JSON.
    pub fn json(&self) -> &Json {
        &self.json
    }
}
