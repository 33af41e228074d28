//! Types of what buyers do together: opinions, requests for quotation and group orders.

use crate::orders::types::OrderSheet;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use systems::credit::score::quorum::OpinionTally;
use systems::marketplace::records::{Delivery, OpinionStance};
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{LocalText, Quantity};
use systems::shared::money::Money;
use ts_rs::TS;

/// What buyers state about a seller or a listing, and what we can state.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct OpinionsPage {
    /// The flags and endorsements; null if the validators have not given them yet.
    pub tally: Option<OpinionTally>,
    /// False if the validators do not answer now, so that the tally is an earlier one.
    pub current: bool,
    /// What we have stated, unless we have withdrawn it.
    pub own: Option<OpinionStance>,
    /// An order under which we have received the goods; null if we have no voice.
    pub order: Option<Subject>,
}

/// A quotation that answers a request, or a pledge to a group order.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TenderOrder {
    /// The subject of its order.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// The firm that quoted or pledged.
    pub firm: LocalText,
    /// Its stage.
    pub stage: OrderStage,
    /// Its delivery terms.
    pub delivery: Option<Delivery>,
    /// When its open offer expires.
    pub until: Option<String>,
    /// That offer has expired.
    pub over: bool,
    /// Its lines, prices and payment terms.
    pub sheet: OrderSheet,
}

/// A step in a tender.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum TenderStep {
    /// Pledge to a group order.
    Pledge {
        /// How much, in the unit of the target.
        quantity: Quantity,
    },
    /// As its seller, quote one price for all pledges, and close the group order.
    Price {
        /// The price.
        price: Money,
        /// The units that it is for; without it, one.
        #[ts(optional)]
        price_per: Option<u32>,
        /// Days to pay an invoice.
        days: u16,
        /// Until when the buyers can order.
        #[ts(type = "string")]
        until: Time,
    },
    /// Close it. A buyer that has ordered declines the other quotations, and a seller the pledges without a price.
    Close {},
}
