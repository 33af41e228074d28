//! Reads which serial numbers went into a shipment. They are known only if somebody has entered them.

use base::error::Result;
use formats::serial_ranges::expand;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::annotation::Annotation;
use workspace::open_ledger::Workspace;
use workspace::records::details::{self, Details};

/// For each lot, runs of consecutive serial numbers: the first and how many.
#[derive(Default, Serialize, Deserialize)]
pub struct ShippedSerials {
    pub lots: Vec<(Subject, Vec<(String, u32)>)>,
}

impl Details for ShippedSerials {
    const NAME: &'static str = "serials";
    const KIND: fn(Annotation) -> Payload = Payload::LogisticsAnnotated;
}

/// The serial numbers that we have entered for a shipment, by lot.
pub fn shipped(workspace: &Workspace, shipment: &Subject) -> Result<BTreeMap<Subject, Vec<String>>> {
    let entered: ShippedSerials = details::read(workspace, shipment)?.unwrap_or_default();
    let lots = entered.lots.into_iter();
    Ok(lots
        .map(|(lot, runs)| (lot, runs.iter().flat_map(expand).collect()))
        .collect())
}

/// The shipments for which we have entered a unit.
pub(crate) fn shipments_of(workspace: &Workspace, lot: &Subject, serial: &str) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for shipment in workspace.node.derived_from(lot)? {
        if shipment.as_str().starts_with("shipment:")
            && (shipped(workspace, &shipment)?.get(lot)).is_some_and(|all| all.iter().any(|one| one == serial))
        {
            found.push(shipment);
        }
    }
    Ok(found)
}
