//! Indexes the shipments that status reports cover by the names of their customers, and tells namesakes apart.
//!
//! A status report tells one customer where its shipments are. The customer is the consignor, the consignee, or the
//! free text that an imported sheet gave as `customer`. *Namesakes* are different partners with the same name.

use base::error::{Result, UserError};
use ledger::{DAY_MILLIS, Subject};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::logistics::view::MovementKind;
use systems::shared::goods::{LocalText, PartyRef};
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::read_model::{self, Derivation, Role};

/// How long a delivered shipment stays in the report: 14 days.
const DELIVERED_MILLIS: i64 = 14 * DAY_MILLIS;

/// By the names of consignor and consignee, each as JSON.
const SHIPPED_FOR: Role = Role::new("shipped-for", &[SubjectType::Shipment]);
/// By the customer that an import has named; by the empty name if that cannot be read.
pub(super) const IMPORTED_FOR: Role = Role::new("imported-for", &[SubjectType::Shipment]);
/// Our partners by [`name_key`]. The data is the name, country and number.
const REPORT_NAME: Role = Role::new("report-name", &[SubjectType::Partner]);

/// A name without case and surplus spaces.
pub(super) fn name_key(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

pub(super) fn is_named(name: &LocalText, key: &str) -> bool {
    name.texts().any(|text| name_key(text) == key)
}

/// Indexes a partner of ours under its name in each language, so that namesakes can be found.
pub(crate) fn derive_partner(derivation: &Derivation<'_>) {
    let row = derivation.row;
    let names = row.name.texts().filter(|_| derivation.is_ours());
    for (key, name) in BTreeMap::from_iter(names.map(|name| (name_key(name), name))) {
        let data = json!([name, row.country, row.number]).to_string();
        derivation.relate_ranked(REPORT_NAME, &key, 0, Some(data));
    }
}

/// Indexes a shipment under its customers, or under the empty name if it cannot be read.
pub(crate) fn derive_shipment(derivation: &Derivation<'_>) -> Result<()> {
    let related = relate_to_customers(derivation);
    // Only a shipment that is unfinished or our own could be missing from a report.
    if related.is_err() && (derivation.is_open() || derivation.is_ours()) {
        derivation.relate_ranked(IMPORTED_FOR, "", 0, None);
    }
    related
}

fn relate_to_customers(derivation: &Derivation<'_>) -> Result<()> {
    let (Some(found), Some(View::Shipment(view))) = (derivation.found()?, derivation.view()?) else {
        return Ok(());
    };
    // A validator also holds other firms' shipments.
    let us = PartyRef::Party(derivation.workspace.party());
    let is_side = [&view.consignor, &view.consignee].contains(&&us);
    let has_held_it = view.custody.iter().any(|link| link.to == us);
    let is_forwarder = view.plan.iter().any(|plan| plan.forwarder.as_ref() == Some(&us));
    let is_ours = is_side || has_held_it || is_forwarder;
    let delivery = view
        .movements
        .iter()
        .rfind(|moved| moved.event == MovementKind::Delivered);
    if !is_ours || delivery.is_some_and(|moved| derivation.is_past(moved.at.time.plus_millis(DELIVERED_MILLIS))) {
        return Ok(());
    }
    if let Some(transport) = &derivation.row.transport {
        for name in [&transport.consignor, &transport.consignee] {
            derivation.relate_ranked(SHIPPED_FOR, &json!(name).to_string(), 0, None);
        }
    }
    let fields = derivation.read_once(|| PlanFields::read(derivation.workspace, &found.records))?;
    if let Some(customer) = fields.text("customer") {
        derivation.relate_ranked(IMPORTED_FOR, &customer, 0, None);
    }
    Ok(())
}

/// The names of the consignors and consignees.
pub(super) fn firm_names(workspace: &Workspace) -> Result<Vec<LocalText>> {
    let names = SHIPPED_FOR.targets(workspace, "")?.into_iter();
    names
        .map(|(name, _)| serde_json::from_str(&name).map_err(UserError::bad_reply))
        .collect()
}

/// The shipments that name a customer in any way. Unreadable shipments are included, so that no report silently
/// lacks one.
pub(super) fn shipments_naming(workspace: &Workspace, key: &str) -> Result<Vec<Subject>> {
    let mut shipments = BTreeSet::new();
    for name in firm_names(workspace)?.iter().filter(|name| is_named(name, key)) {
        shipments.extend(SHIPPED_FOR.subjects(workspace, &json!(name).to_string())?);
    }
    for (name, _) in IMPORTED_FOR.targets(workspace, "")? {
        if name.is_empty() || name_key(&name) == key {
            shipments.extend(IMPORTED_FOR.subjects(workspace, &name)?);
        }
    }
    Ok(Vec::from_iter(shipments))
}

/// One of several partners of ours with the same name.
pub(super) struct Namesake {
    pub(super) who: PartyRef,
    pub(super) name: String,
    /// The name with the country or, if that does not tell it apart, the number.
    pub(super) label: String,
}

/// Our partners that share a name, by its [`name_key`].
pub(super) fn namesakes(workspace: &Workspace) -> Result<BTreeMap<String, Vec<Namesake>>> {
    let model = read_model::current(workspace, REPORT_NAME.types)?;
    let mut all = BTreeMap::new();
    let names = model.targets(REPORT_NAME.name, "")?;
    for (key, total) in names.into_iter().filter(|(_, total)| *total > 1) {
        let mut partners = Vec::new();
        let mut per_country = BTreeMap::<Option<String>, u32>::new();
        for related in model.related(REPORT_NAME.name, &key, 0, total)?.rows {
            let (name, country, number): (String, Option<String>, String) =
                serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
            *per_country.entry(country.clone()).or_default() += 1;
            partners.push((related.subject, name, country, number));
        }
        let labelled = partners.into_iter().map(|(partner, name, country, number)| {
            let is_alone = per_country[&country] == 1;
            let mark = country.filter(|country| is_alone && !country.is_empty());
            Namesake {
                who: PartyRef::Partner(partner),
                label: format!("{name} ({})", mark.unwrap_or(number)),
                name,
            }
        });
        all.insert(key, Vec::from_iter(labelled));
    }
    Ok(all)
}
