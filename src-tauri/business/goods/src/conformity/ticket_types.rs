//! Types of warranty claims and service tickets.

use formats::day::Day;
use serde::{Deserialize, Serialize};
use systems::shared::goods::LocalText;
use ts_rs::TS;

/// Whether a ticket is open, or how it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum TicketStatus {
    /// Not settled yet.
    Open,
    /// The unit was repaired.
    Repaired,
    /// It was replaced.
    Replaced,
    /// Its price was refunded.
    Refunded,
    /// The claim was rejected.
    Rejected,
}

/// A warranty claim or a request for service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ServiceTicket {
    /// Empty for a new one.
    pub id: String,
    /// The version that is being changed; 0 for a new one.
    pub revision: u32,
    /// The lot or item.
    pub goods: String,
    /// The unit's serial number, if it has one.
    pub serial: Option<String>,
    /// The term of warranty; null for service without a claim.
    pub warranty_months: Option<u16>,
    /// When the fault was reported.
    pub reported: Day,
    /// When the unit was delivered or sold, if a receipt shows it.
    pub delivered: Option<Day>,
    /// Who reported it.
    pub customer: Option<String>,
    /// What is wrong, as lines.
    pub problem: Vec<String>,
    /// Whether it is open.
    pub status: TicketStatus,
    /// What was done, as lines.
    pub resolution: Vec<String>,
}

/// A ticket with its unit and term.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ServiceTicketLine {
    /// The ticket.
    pub ticket: ServiceTicket,
    /// The number of the lot or item.
    pub number: String,
    /// Its product's name.
    pub name: LocalText,
    /// Whether it was reported within the term; null without a claim, or if the deliveries do not decide it.
    pub covered: Option<bool>,
    /// The last day of the term, if the day of delivery is known.
    pub term_ends: Option<Day>,
}
