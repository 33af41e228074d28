//! Reply types of a shipment's outlook: dwell, contracts at risk and the transfer of risk.

use ledger::{Subject, Time};
use serde::Serialize;
use systems::shared::goods::{LocalText, Place};
use systems::shared::money::{Bps, Money};
use systems::shared::order_terms::Incoterm;
use ts_rs::TS;

/// What lies ahead of a shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShipmentOutlook {
    /// Set while it has stood at a border for too long.
    pub dwell: Option<DwellAlert>,
    /// The deadlines that it misses if it arrives at its ETA, or without one on its agreed date.
    pub contracts: Vec<ContractAtRisk>,
    /// One for each of its delivery terms.
    pub risk: Vec<RiskTransfer>,
}

/// A shipment that has stood at a border or a break of gauge for too long.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct DwellAlert {
    /// The station.
    pub place: Place,
    /// Whether the track gauge changes there.
    pub gauge_break: bool,
    /// When it arrived.
    #[ts(type = "string")]
    pub since: Time,
    /// Whole hours since then.
    pub hours: i64,
    /// The hours after which the alert begins.
    pub limit_hours: i64,
}

/// An order whose delivery deadline an arrival misses.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ContractAtRisk {
    /// Its binding contract, or else the order.
    pub subject: Subject,
    /// The number of that subject.
    pub number: String,
    /// The buyer, or the seller if we buy.
    pub party: LocalText,
    /// The deadline.
    #[ts(type = "string")]
    pub by: Time,
    /// Started days from the deadline to the arrival.
    pub days_late: i64,
    /// What the seller would owe for the delay, as a share of the contract's value.
    pub share: Bps,
    /// That share in money, if it is not zero and we can read the prices.
    pub penalty: Option<Money>,
    /// The part of `share` that has accrued so far.
    pub accrued: Bps,
    /// The order's place, if it is a stop without an ETA. `days_late` is then the most that it can be.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lacks_eta_at: Option<Place>,
}

/// Where the risk of loss or damage passes from seller to buyer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct RiskTransfer {
    /// The rule.
    pub incoterm: Incoterm,
    /// None if the rule is for transport by water and the route has none.
    pub place: Option<Place>,
    /// The time of the first movement which shows that it has passed.
    #[ts(type = "string | null")]
    pub passed: Option<Time>,
}
