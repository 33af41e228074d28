//! Lists a shipment in the read model under each of its numbers, since the search index has no sealed ones. A lower
//! rank is a better match, so a bill of lading is found before a seal with the same number.

use std::collections::BTreeSet;
use systems::logistics::records::ShipmentPlanned;
use workspace::query::plan_fields::{JOB_NUMBER, PlanFields};
use workspace::query::shipments::{NUMBERED, number_key};
use workspace::read_model::Derivation;

pub(crate) fn derive(derivation: &Derivation<'_>, plan: &ShipmentPlanned, fields: &PlanFields) {
    let own = plan.containers().chain(&plan.reference).chain([&plan.number]);
    // In the order of `INDEXED_KINDS`, and then the rest.
    let by_rank = [
        Vec::from_iter(plan.bill_of_lading.clone()),
        fields.list("master_bill"),
        fields.list("booking"),
        Vec::from_iter(plan.tracking.clone()),
        Vec::from_iter(fields.text(JOB_NUMBER)),
        own.cloned()
            .chain(fields.list("seal"))
            .chain(fields.list("order"))
            .chain(fields.text("customer"))
            .collect(),
    ];
    // Each key is listed once, with its best rank. The empty key is never listed.
    let mut seen = BTreeSet::from([String::new()]);
    for (rank, numbers) in (0..).zip(by_rank) {
        let keys = numbers.iter().flat_map(|text| text.split(" / ")).map(number_key);
        for key in keys.filter(|key| seen.insert(key.clone())) {
            derivation.relate_ranked(NUMBERED, &key, rank, None);
        }
    }
}
