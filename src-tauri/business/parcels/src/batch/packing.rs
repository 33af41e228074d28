//! The plan and the packages of a parcel. A consumer is never named on the ledger, so the shop is the consignee and the
//! places are countries. The mode is assumed: by road at home, by air abroad.

use ledger::Subject;
use systems::logistics::records::{Content, Leg, Package, ShipmentPlanned};
use systems::shared::goods::{Mode, PartyRef};
use trade::consumers::types::ConsumerOrder;
use trade::shipments::steps::{country_place, plain_plan};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

/// Lots that the rules allow in one package.
const MAX_CONTENTS: usize = 30;
/// A shipping mark has at most 40 characters, of which this many come from the shipment's number.
const MARK_PREFIX: usize = 36;
/// The code for a box in UN/ECE Recommendation 21.
const BOX: &str = "BX";

/// The plan of a parcel's shipment. `home` is the country that the parcel is sent from.
pub(crate) fn plan(workspace: &Workspace, shipment: &Subject, order: &ConsumerOrder, home: &str) -> ShipmentPlanned {
    let sides = [
        PartyRef::Party(workspace.party()),
        PartyRef::Partner(order.shop.clone()),
    ];
    let leg = Leg {
        from: country_place(home),
        to: country_place(&order.sale.country),
        mode: if order.sale.country == home {
            Mode::Truck
        } else {
            Mode::Air
        },
        departs: None,
        arrives: None,
    };
    ShipmentPlanned {
        orders: Some(vec![order.order.clone()]),
        ..plain_plan(number_of(shipment), sides, leg)
    }
}

pub(crate) fn packages(shipment: &Subject, contents: &[Content]) -> Vec<Package> {
    // Marks are searchable. With the shipment's number in front, a search for carton "1" does not find every parcel.
    let prefix: String = number_of(shipment).chars().take(MARK_PREFIX).collect();
    let package = |(mark, contents): (u32, &[Content])| Package {
        mark: format!("{prefix}/{mark}"),
        kind: BOX.to_owned(),
        contents: contents.to_vec(),
        gross_grams: None,
        count: None,
    };
    (1..).zip(contents.chunks(MAX_CONTENTS)).map(package).collect()
}
