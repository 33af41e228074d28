//! Finds the shipments of one customer and reports on them.
//!
//! A shipment that was imported with a customer belongs to that one alone; any other to its consignor and consignee.

use super::customers::{IMPORTED_FOR, firm_names, is_named, name_key, namesakes, shipments_naming};
use super::render::TransportDocument;
use super::render::model::Waybill;
use super::types::{StatusReportFormat, StatusReportRequest};
use super::{issuer, read_all};
use crate::freight::facts::Freight;
use base::convert::in_language;
use base::error::{ErrorCode, Result};
use base::platform::file_name;
use base::replies::GeneratedFile;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, PartyRef};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::names;

/// The names for which there may be a report, sorted.
pub(crate) fn customers(workspace: &Workspace) -> Result<Vec<String>> {
    let language = settings::language(&workspace.local_store)?;
    let firms = firm_names(workspace)?;
    let us = names::party_name(workspace, &workspace.party())?;
    let firms = firms.iter().filter(|name| **name != us);
    let namesakes = namesakes(workspace)?;
    let mut all = BTreeSet::new();
    for name in firms.map(|name| in_language(name, language)).collect::<BTreeSet<_>>() {
        match namesakes.get(&name_key(name)) {
            Some(several) => all.extend(several.iter().map(|namesake| namesake.label.clone())),
            None => all.extend([name.to_owned()]),
        }
    }
    all.extend(IMPORTED_FOR.targets(workspace, "")?.into_iter().map(|(name, _)| name));
    // Spellings that differ only in case or spaces are one customer. The empty name marks unreadable shipments.
    let distinct: BTreeMap<String, String> = all.into_iter().map(|name| (name_key(&name), name)).collect();
    Ok(distinct.into_values().filter(|name| !name.is_empty()).collect())
}

fn firms(waybill: &Waybill) -> [(&PartyRef, &LocalText); 2] {
    [
        (&waybill.view.consignor, &waybill.consignor.name),
        (&waybill.view.consignee, &waybill.consignee.name),
    ]
}

/// The names under which a shipment is reported.
pub(super) fn customers_of(workspace: &Workspace, waybill: &Waybill) -> Result<Vec<String>> {
    let language = settings::language(&workspace.local_store)?;
    let us = PartyRef::Party(workspace.party());
    let others = firms(waybill).into_iter().filter(|(who, _)| **who != us);
    let namesakes = namesakes(workspace)?;
    let others = others.map(|(who, name)| {
        let name = in_language(name, language);
        let mut several = namesakes.get(&name_key(name)).into_iter().flatten();
        let found = several.find(|namesake| namesake.who == *who);
        found.map_or(name, |namesake| namesake.label.as_str()).to_owned()
    });
    Ok(waybill
        .customer
        .clone()
        .map_or_else(|| others.collect(), |one| vec![one]))
}

/// Whether a shipment is reported to this customer.
fn is_reported(waybill: &Waybill, key: &str) -> bool {
    let named = firms(waybill).into_iter().find(|(_, name)| is_named(name, key));
    match &waybill.customer {
        // The sheet may have their name in another language.
        Some(customer) => {
            name_key(customer) == key || named.is_some_and(|(_, name)| is_named(name, &name_key(customer)))
        }
        None => named.is_some(),
    }
}

/// The open shipments by number, then the latest deliveries.
fn shipments_of(workspace: &Workspace, key: &str) -> Result<Vec<Waybill>> {
    let mut waybills = read_all(workspace, &shipments_naming(workspace, key)?)?;
    waybills.retain(|waybill| is_reported(waybill, key));
    waybills.sort_by_cached_key(|waybill| {
        let delivered = waybill.delivery().map(|moved| Reverse(moved.at.time));
        (delivered, waybill.view.number.clone())
    });
    Ok(waybills)
}

/// The status report for one customer. Fails if several firms have that name and the request does not tell them apart.
pub(crate) fn report(workspace: &Workspace, request: &StatusReportRequest) -> Result<GeneratedFile> {
    let issuer = issuer(workspace, &request.language)?;
    let key = name_key(&request.customer);
    // The request may give a label such as "Acme (DE)", which picks one of several partners named Acme.
    let mut several = namesakes(workspace)?.into_values().flatten();
    let chosen = several.find(|namesake| name_key(&namesake.label) == key);
    let key = chosen.as_ref().map_or(key, |namesake| name_key(&namesake.name));
    let is_meant = |who: &PartyRef| chosen.as_ref().is_none_or(|namesake| namesake.who == *who);
    let mut waybills = shipments_of(workspace, &key)?;
    waybills.retain(|waybill| firms(waybill).iter().any(|(who, _)| is_meant(who)));
    let named = waybills
        .iter()
        .flat_map(firms)
        .filter(|(who, name)| is_meant(who) && is_named(name, &key));
    let named: BTreeMap<String, &LocalText> = named.map(|(who, name)| (names::id_of(who), name)).collect();
    // A report on two firms of one name would show each the other's shipments.
    if waybills.is_empty() || named.len() > 1 {
        let code = if waybills.is_empty() {
            ErrorCode::WaybillNoCustomer
        } else {
            ErrorCode::WaybillSameName
        };
        return Err(code.at("customer").with("value", &request.customer));
    }
    // Reading fails while a status log has not arrived from another device, so that the report lacks no shipment.
    for waybill in waybills.iter().filter(|waybill| waybill.freight.facts.lines.is_empty()) {
        Freight::read(&workspace.pending(), &waybill.view.subject)?;
    }
    let typed = LocalText::in_all_languages(request.customer.trim());
    let customer = named.into_values().next().unwrap_or(&typed);
    let document = [TransportDocument::StatusReport(customer, &waybills)];
    let (file, ending) = match request.format {
        StatusReportFormat::Pdf => (issuer.write_pdf(&document)?, "pdf"),
        StatusReportFormat::Xlsx => (issuer.write_xlsx(&document)?, "xlsx"),
        StatusReportFormat::Html => (issuer.write_status_page(customer, &waybills).into_bytes(), "html"),
    };
    let short: String = request.customer.trim().chars().take(40).collect();
    let name = file_name("status", &format!("{short}-{}", today(workspace)), ending);
    Ok(GeneratedFile::inline(name, &file))
}
