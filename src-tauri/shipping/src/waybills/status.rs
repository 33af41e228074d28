//! Finds the shipments of one customer and reports on them.
//!
//! A shipment that was imported with a customer belongs to that one alone; any other to its consignor and consignee.

use super::render::TransportDocument;
use super::render::model::Waybill;
use super::types::{StatusReportFormat, StatusReportRequest};
use super::{issuer, read_all};
use base::convert::{in_language, parse_subject};
use base::error::{ErrorCode, Result};
use base::platform::file_name;
use base::replies::GeneratedFile;
use ledger::{Hash, Opening, Subject, Time};
use node::{PrivateValue, RowQuery};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::{Row, RowFilter};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::{names, rows, shipments};
use workspace::records::private::find_record;

/// How long a delivered shipment stays in the report: 14 days.
const DELIVERED_MILLIS: i64 = 14 * 86_400_000;
/// The most recently changed delivered shipments that are looked at.
const MAX_DELIVERED_ROWS: u32 = 20_000;

/// A name without case and surplus spaces.
fn name_key(name: &str) -> String {
    name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}

fn is_named(name: &LocalText, key: &str) -> bool {
    name.texts().any(|text| name_key(text) == key)
}

fn reported_since(workspace: &Workspace) -> Time {
    workspace.clock.now().plus_millis(-DELIVERED_MILLIS)
}

/// The open shipments, then those that may have been delivered recently.
fn current_rows(workspace: &Workspace) -> Result<Vec<Row>> {
    let mut current = shipments::matching(workspace, RowFilter::default(), "open", u32::MAX)?.rows;
    let delivered = rows::newest_with_outbox(workspace, &["shipment"], "delivered", MAX_DELIVERED_ROWS)?;
    let since = reported_since(workspace);
    let is_recent = |row: &Row| row.at.parse::<Time>().is_ok_and(|at| at >= since);
    current.extend(delivered.into_iter().filter(is_recent));
    Ok(current)
}

fn sides(row: &Row) -> impl Iterator<Item = &LocalText> {
    row.transport.iter().flat_map(|one| [&one.consignor, &one.consignee])
}

/// The customers that our imports named, each with the record of the plan.
fn imported_customers(workspace: &Workspace) -> Result<Vec<(Hash, String)>> {
    let customer = |opening: &Opening| {
        let private = (opening.name == "customer").then(|| PrivateValue::from_opening(opening))??;
        let name = private.value.as_str()?.to_owned();
        let checked = (workspace.node).check_openings(&opening.record, std::slice::from_ref(opening));
        Some(checked.map(|()| (opening.record, name)))
    };
    let customers = workspace.private.find_own(&workspace.party(), customer)?;
    Ok(customers.into_iter().collect::<Result<_, node::NodeError>>()?)
}

/// One of several partners of ours with the same name.
struct Namesake {
    who: PartyRef,
    name: String,
    /// The name with the country or, if that does not tell it apart, the number.
    label: String,
}

/// Our partners that share a name, by its [`name_key`].
fn namesakes(workspace: &Workspace) -> Result<BTreeMap<String, Vec<Namesake>>> {
    let query = RowQuery {
        type_filter: vec!["partner".to_owned()],
        by: workspace.party().to_string(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let partners = workspace.node.with_outbox(|tables| tables.rows(&query))?.rows;
    let (mut by_name, mut all) = (
        BTreeMap::<String, Vec<(&Row, &str)>>::new(),
        BTreeMap::<_, Vec<_>>::new(),
    );
    for row in &partners {
        let distinct: BTreeMap<String, &str> = row.name.texts().map(|name| (name_key(name), name)).collect();
        for (key, name) in distinct {
            by_name.entry(key).or_default().push((row, name));
        }
    }
    for (key, named) in by_name.iter().filter(|(_, named)| named.len() > 1) {
        for (row, name) in named {
            let is_alone = named
                .iter()
                .filter(|(other, _)| other.country == row.country)
                .nth(1)
                .is_none();
            let mark = row.country.as_ref().filter(|country| is_alone && !country.is_empty());
            all.entry(key.clone()).or_default().push(Namesake {
                who: PartyRef::Partner(parse_subject(&row.subject)?),
                name: (*name).to_owned(),
                label: format!("{name} ({})", mark.unwrap_or(&row.number)),
            });
        }
    }
    Ok(all)
}

/// The names for which there may be a report, sorted.
pub(crate) fn customers(workspace: &Workspace) -> Result<Vec<String>> {
    let language = settings::language(&workspace.local_store)?;
    let (rows, us) = (
        current_rows(workspace)?,
        names::party_name(workspace, &workspace.party())?,
    );
    let firms = rows.iter().flat_map(sides).filter(|name| **name != us);
    let (namesakes, mut all) = (namesakes(workspace)?, BTreeSet::new());
    for name in firms.map(|name| in_language(name, language)).collect::<BTreeSet<_>>() {
        match namesakes.get(&name_key(name)) {
            Some(several) => all.extend(several.iter().map(|namesake| namesake.label.clone())),
            None => all.extend([name.to_owned()]),
        }
    }
    all.extend(imported_customers(workspace)?.into_iter().map(|(_, name)| name));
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
    let (language, us) = (
        settings::language(&workspace.local_store)?,
        PartyRef::Party(workspace.party()),
    );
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

/// Whether a shipment is ours to report, and to this customer. A validator also holds other firms' shipments.
fn is_reported(workspace: &Workspace, waybill: &Waybill, key: &str) -> bool {
    let (view, us) = (&waybill.view, PartyRef::Party(workspace.party()));
    let is_ours = [&view.consignor, &view.consignee].contains(&&us) || view.custody.iter().any(|link| link.to == us);
    let is_current = waybill
        .delivery()
        .is_none_or(|moved| moved.at.time >= reported_since(workspace));
    let named = firms(waybill).into_iter().find(|(_, name)| is_named(name, key));
    let is_theirs = match &waybill.customer {
        // The sheet may have their name in another language.
        Some(customer) => {
            name_key(customer) == key || named.is_some_and(|(_, name)| is_named(name, &name_key(customer)))
        }
        None => named.is_some(),
    };
    is_ours && is_current && is_theirs
}

fn shipments_of(workspace: &Workspace, key: &str) -> Result<Vec<Waybill>> {
    let mut imported = BTreeSet::new();
    for (plan, _) in imported_customers(workspace)?
        .iter()
        .filter(|(_, name)| name_key(name) == key)
    {
        if let Some(record) = find_record(workspace, plan)? {
            imported.extend(record.subjects().iter().map(Subject::to_string));
        }
    }
    let mut rows = current_rows(workspace)?;
    rows.retain(|row| imported.contains(&row.subject) || sides(row).any(|name| is_named(name, key)));
    let subjects: Result<Vec<Subject>> = rows.iter().map(|row| parse_subject(&row.subject)).collect();
    let mut waybills = read_all(workspace, &subjects?)?;
    waybills.retain(|waybill| is_reported(workspace, waybill, key));
    Ok(waybills)
}

/// The status report for one customer.
pub(crate) fn report(workspace: &Workspace, request: &StatusReportRequest) -> Result<GeneratedFile> {
    let (issuer, key) = (issuer(workspace, &request.language)?, name_key(&request.customer));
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
    if waybills.is_empty() || named.len() > 1 {
        let code = match waybills.is_empty() {
            true => ErrorCode::WaybillNoCustomer,
            false => ErrorCode::WaybillSameName,
        };
        return Err(code.at("customer").with("value", &request.customer));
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
