//! Lists our open shipments by carrier, with the numbers under which a carrier knows them.

use base::error::{Result, UserError};
use ledger::Time;
use serde_json::json;
use systems::view::{ShipmentView, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{self, Derivation, Role};

/// By the carrier's name in lower case, which may be empty.
const CARRIED_BY: Role = Role::new("carried-by", &["shipment"]);

/// An open shipment that a carrier can be asked about.
pub struct CarriedShipment {
    pub number: String,
    pub containers: Vec<String>,
    pub bill_of_lading: Option<String>,
    /// The planned departure or the first movement; without either, when the shipment was entered.
    pub start: Option<Time>,
}

pub(crate) fn derive(derivation: &Derivation<'_>, view: &ShipmentView) {
    let plan = view.plan.as_deref();
    let more = plan.into_iter().flat_map(|plan| plan.more_containers.iter().flatten());
    let containers = Vec::from_iter(view.container.iter().chain(more));
    let bill_of_lading = plan.and_then(|plan| plan.bill_of_lading.as_ref());
    if view.stage == Stage::Delivered || (containers.is_empty() && bill_of_lading.is_none()) {
        return;
    }
    let planned = view.legs.first().and_then(|leg| leg.departs);
    let known = view.movements.iter().map(|moved| moved.at.time).chain(planned).min();
    let start = known.or_else(|| view.custody.first().map(|link| link.at.time));
    let carrier = plan.and_then(|plan| plan.carrier.as_deref()).unwrap_or_default();
    let data = json!([containers, bill_of_lading, start]).to_string();
    derivation.relate_ranked(CARRIED_BY, &carrier.to_lowercase(), 0, Some(data));
}

/// The shipments whose carrier's name contains a text, ignoring case.
pub fn by_carrier(workspace: &Workspace, text: &str) -> Result<Vec<CarriedShipment>> {
    let (model, text) = (read_model::current(workspace, CARRIED_BY.types)?, text.to_lowercase());
    let (carriers, mut shipments) = (model.targets(CARRIED_BY.name, "")?, Vec::new());
    for (carrier, _) in carriers.iter().filter(|(carrier, _)| carrier.contains(&text)) {
        for related in model.related(CARRIED_BY.name, carrier, 0, u32::MAX)?.rows {
            let (containers, bill_of_lading, start) =
                serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
            shipments.push(CarriedShipment {
                number: names::number_of(&related.subject),
                containers,
                bill_of_lading,
                start,
            });
        }
    }
    Ok(shipments)
}
