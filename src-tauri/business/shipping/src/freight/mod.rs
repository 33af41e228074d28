//! Sea and air freight: the ports of a route, sealed numbers, free time, and what lists show of containers.

pub mod calls;
pub(crate) mod derive;
pub mod facts;
mod free_time;
pub(crate) mod numbers;

use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::Leg;
use systems::shared::goods::{Mode, Place};
use systems::{HasSubjectType, SubjectType};
use trade::packing::dangerous_goods;
use trade::packing::query::packing_list;
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_here;

/// The legs from the port of loading to the port of discharge; likewise for airports and rail terminals.
pub fn main_carriage(legs: &[Leg]) -> &[Leg] {
    let by = |mode: Mode| {
        let is_by = |leg: &Leg| leg.mode == mode;
        legs.get(legs.iter().position(is_by)?..=legs.iter().rposition(is_by)?)
    };
    [Mode::Vessel, Mode::Air, Mode::Rail]
        .into_iter()
        .find_map(by)
        .unwrap_or(legs)
}

pub fn port_of_loading(legs: &[Leg]) -> Option<&Place> {
    main_carriage(legs).first().map(|leg| &leg.from)
}

pub fn port_of_discharge(legs: &[Leg]) -> Option<&Place> {
    main_carriage(legs).last().map(|leg| &leg.to)
}

/// The private fields of a shipment's plan, with the dangerous goods of its packing. Other subjects have none.
pub fn stated(
    pending: &PendingView<'_>,
    subject: &Subject,
    records: &[DecodedRecord],
) -> Result<BTreeMap<String, String>> {
    if !subject.is_a(SubjectType::Shipment) {
        return Ok(BTreeMap::new());
    }
    let fields = PlanFields::read(pending.workspace, records)?;
    let list = if_here(packing_list(pending.workspace, subject))?.unwrap_or_default();
    let dangerous = dangerous_goods::on_board(pending, &list, &fields)?;
    let mut stated = fields.all().clone();
    stated.insert("dangerous_goods".to_owned(), dangerous.join(dangerous_goods::SEPARATOR));
    stated.retain(|_, text| !text.is_empty());
    Ok(stated)
}
