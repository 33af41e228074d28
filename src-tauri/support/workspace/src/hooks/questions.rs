//! The questions that a lower crate asks one particular higher crate.

use crate::open_ledger::Workspace;
use crate::query::pending::PendingView;
use crate::signing::guards::GuardedRecords;
use crate::signing::types::SigningEffect;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use systems::marketplace::records::Delivery;
use systems::supply_chain::records::Hazard;
use systems::view::OrderView;

/// Lots and items, each with the time of its recall.
type RecalledGoods = Vec<(Subject, Time)>;
/// The text and time of a customs receipt.
type HoldReceipt = (String, Time);

/// The function that answers each question. None has a default, so `app` does not compile while one is unanswered.
pub struct Questions {
    /// The number that people know a lot by, which may differ from the one in its subject.
    pub carton_number: fn(&PendingView<'_>, lot: &Subject) -> Result<String>,
    /// Whether another firm's shipment may repeat goods that we have booked, so that only its receipt adds stock.
    pub may_repeat_receipt: fn(&Workspace, shipment: &Subject) -> Result<bool>,
    /// The shipments of an order that are known to carry none of an invoice's goods.
    pub shipments_outside_invoice: fn(&PendingView<'_>, invoice: &Subject, &OrderView) -> Result<Vec<Subject>>,
    /// Whether goods have left with this shipment whose lots nobody has named yet.
    pub awaits_lots: fn(&PendingView<'_>, shipment: &Subject) -> Result<bool>,
    /// The latest ETA of a shipment's containers. A derivation may ask.
    pub last_container_eta: fn(&PendingView<'_>, shipment: &Subject) -> Result<Option<Time>>,
    /// Whether only some of a shipment's containers are delivered on these terms. A derivation may ask.
    pub awaits_container: fn(&PendingView<'_>, shipment: &Subject, &Delivery) -> Result<bool>,
    /// The containers that are rolled, at sea or held while others of their shipment have come.
    pub containers_behind: fn(&PendingView<'_>, shipment: &Subject) -> Result<Vec<String>>,
    /// Our lots of the goods that a supplier's files have advised for a shipment. A derivation may ask.
    pub advised_lots: fn(&Workspace, shipment: &Subject) -> Result<Vec<Subject>>,
    /// The gravest recall that a customer has stated of a shipment whose lots we do not know. A derivation may ask.
    pub stated_recall: fn(&Workspace, shipment: &Subject) -> Result<Option<Hazard>>,
    /// The day since which the status of a parcel for these orders is *lost*. A derivation may ask.
    pub parcel_lost_on: fn(&PendingView<'_>, shipment: &Subject, orders: &[Subject]) -> Result<Option<NaiveDate>>,
    /// The receipt by which an authority outside the ledger holds the goods of a filing.
    pub hold_by_receipt: fn(&Workspace, filing: &Subject) -> Result<Option<HoldReceipt>>,
    /// A warning for each name in these records that has an open sanctions hit.
    pub sanctions_hits: fn(&GuardedRecords<'_>) -> Result<Vec<SigningEffect>>,
    /// The goods that suppliers have recalled and that nobody here has released.
    pub recalled_by_suppliers: fn(&Workspace) -> Result<RecalledGoods>,
    /// The lots that may hold recalled goods and about which nobody has decided.
    pub suspected_lots: fn(&Workspace) -> Result<RecalledGoods>,
    /// Whether another firm's subject only repeats one of ours, so that nothing is derived from it.
    pub repeats_ours: fn(&Workspace, &Subject) -> Result<bool>,
}
