//! Numbers the shipment of a goods issue, and ties it to its invoice. A *goods issue* books the goods of a sale out of
//! stock without a tracked journey: `INV-7-GI1` is the first of `INV-7`.

use base::error::Result;
use goods::supply_chain::foreign_keys::own_subject;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::annotation::Annotation;
use systems::shared::goods::Quantity;
use systems::{Payload, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::details::{Details, Merge};

/// Stands between the number of a sale and the count of its goods issues.
const INFIX: &str = "-GI";

/// Numbers a goods issue after its sale. Two computers that both enter it choose the same number, so it is booked once.
pub(crate) fn next_shipment(workspace: &Workspace, sale: &Subject) -> Result<Subject> {
    let mut count = 0;
    loop {
        count += 1;
        // The sale's number is cut to leave room for the infix and the count.
        let number = format!("{:.54}{INFIX}{count}", number_of(sale));
        let shipment = own_subject(workspace, SubjectType::Shipment, &number)?;
        if workspace.pending().state(&shipment)?.is_none() {
            return Ok(shipment);
        }
    }
}

/// Whether a shipment is numbered as a goods issue.
pub fn is_issue_number(number: &str) -> bool {
    number
        .rsplit_once(INFIX)
        .is_some_and(|(_, count)| count.parse::<u16>().is_ok())
}

/// Sealed details of a goods issue's shipment: the invoice whose goods it carries.
#[derive(Serialize, Deserialize)]
pub(crate) struct IssuedFor(pub(crate) Subject);

impl Details for IssuedFor {
    const NAME: &'static str = "issued_for";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

/// Goods of one product and lot.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct IssueLine {
    /// The product.
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// The number of the lot; none: those that expire first, then the oldest.
    #[ts(optional = nullable)]
    pub lot: Option<String>,
}
