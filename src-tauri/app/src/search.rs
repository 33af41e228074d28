//! The global search field.

use crate::lists::consumer_orders::show_stage;
use base::convert::check_limit;
use base::error::Result;
use base::sort::IndirectSort;
use customs::cases::filings;
use formats::gs1;
use formats::gs1::label::Label;
use goods::labels::codes::{ParsedQuery, normalize_query, parse_query, recalls_of_unit};
use goods::sightings::types::LabelAnswer;
use goods::supply_chain::events::page::find_container;
use goods::supply_chain::lot_identity;
use goods::supply_chain::lots::stocktaking::hide_unstated_place;
use goods::trace::types::UnknownGoods;
use goods::{serials, sightings};
use ledger::{Hash, Subject};
use membership::parties::duplicates::with_identifier_or_contact;
use node::{NodeError, Tables};
use parcels::orders::codes::order_with_code;
use partner_files::serial_search::lots_advised_with;
use serde::Serialize;
use shipping::freight;
use std::collections::BTreeSet;
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::MAX_SERIAL_LENGTH;
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};
use trade::billing::query::mark_cancelled;
use trade::consumers::{self, is_shop_subject};
use trade::payables::purchases_by_invoice;
use trade::sales::deadline::show_deadline;
use ts_rs::TS;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::namesakes::mark_rows;
use workspace::query::parties::is_shop;
use workspace::query::party_types::NamesakeMarks;
use workspace::query::pending::PendingView;
use workspace::query::{names, recalls, shipments, twins};
use workspace::read_model::await_tables;

/// The rows of a search. That of a container which only events describe has its identifier in place of a subject.
#[derive(Clone, Debug)]
pub struct FoundRows {
    rows: Vec<Row>,
    container_id: Option<String>,
}

impl Serialize for FoundRows {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.rows.iter().map(|row| {
            let mut shown = serde_json::json!(row);
            if row.is_a(SubjectType::Epc) {
                shown["subject"] = serde_json::json!(self.container_id);
            }
            shown
        }))
    }
}

/// The results of a search.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SearchResults {
    /// Best first.
    #[ts(as = "Vec<Row>")]
    pub rows: FoundRows,
    /// The marks of each row, if a firm in any of them has a namesake.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub marks: Option<Vec<NamesakeMarks>>,
    /// How the query was interpreted: `gtin`, `sscc`, `container`, `tracking`, `digital-link`, `label`, `record`,
    /// `serial`, `words`.
    pub read_as: String,
    /// The one subject an exact code or RecordId names, if any.
    pub exact: Option<String>,
    /// The lot or piece that a label names and the ledger does not hold; `exact` is then null.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub unknown: Option<UnknownGoods>,
    /// Active recalls of the scanned subject or the only row, including those of its origins.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalls: Option<Vec<systems::supply_chain::view::RecallView>>,
    /// The answer, if the text is the label of a lot or unit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub label: Option<LabelAnswer>,
    /// The SSCC on the label.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sscc: Option<String>,
}

/// Characters of an MRN, and of China's number of a declaration.
const MRN_LENGTH: usize = 18;
/// The shortest part of one that is searched for.
const MIN_MRN_PART: usize = 6;

/// Adds the container that only EPCIS events describe, and the lots in it, whose recalls a scan shows. Returns its
/// identifier.
fn add_container(
    workspace: &Workspace,
    query: &ParsedQuery,
    (rows, exact): (&mut Vec<Row>, &mut Option<String>),
    known: &mut Vec<Subject>,
) -> Result<Option<String>> {
    let number = Some(query.text.as_str()).filter(|_| query.read_as == "container");
    if let Some(found) = find_container(workspace, query.label.as_ref(), number)? {
        // A shipment of the ledger comes first.
        let is_first = rows.first().is_none_or(|row| !row.is_a(SubjectType::Shipment));
        if is_first {
            *exact = Some(found.id.clone());
        }
        known.extend(found.lots);
        rows.insert(usize::from(!is_first), found.row);
        return Ok(Some(found.id));
    }
    Ok(None)
}

/// Adds our filings with this MRN, which is sealed and so not in the index; with a part of one, if nothing else matches.
fn add_filings(workspace: &Workspace, text: &str, limit: u32, rows: &mut Vec<Row>) -> Result<()> {
    let wanted = text.replace([' ', '-'], "").to_ascii_uppercase();
    let is_code =
        wanted.bytes().all(|byte| byte.is_ascii_alphanumeric()) && wanted.bytes().any(|byte| byte.is_ascii_digit());
    let shortest = if rows.is_empty() { MIN_MRN_PART } else { MRN_LENGTH };
    if is_code && (shortest..=MRN_LENGTH).contains(&wanted.len()) {
        for filing in filings::by_mrn(workspace, &wanted, limit as usize)? {
            rows.push(names::row(workspace, &filing)?);
        }
    }
    Ok(())
}

/// Adds the shipments that have the text in a sealed or differently punctuated number.
fn add_shipments(workspace: &Workspace, text: &str, limit: u32, rows: &mut Vec<Row>) -> Result<()> {
    let may_be_number = text.contains(char::is_numeric) && text.len() > 2 && !text.contains(':');
    // A scanned lot or product stays the only result.
    let is_named =
        |row: &Row| !row.is_a(SubjectType::Shipment) && (row.number == text || row.code.as_deref() == Some(text));
    let has_room = rows.len() < limit as usize && !rows.iter().any(is_named);
    if may_be_number && has_room {
        rows.extend(shipments::containing(workspace, text, limit)?.rows);
    }
    Ok(())
}

/// Puts first the lots that have the text as a serial number of a series, and returns whether there are any. Lists are
/// slow to read, and are read only if nothing else matches.
fn add_series(workspace: &Workspace, text: &str, limit: u32, rows: &mut Vec<Row>) -> Result<bool> {
    let is_named = |row: &Row| row.number == text || row.code.as_deref() == Some(text);
    let may_be_serial = (1..=MAX_SERIAL_LENGTH).contains(&text.chars().count()) && !rows.iter().any(is_named);
    if !may_be_serial {
        return Ok(false);
    }
    let mut lots = serials::search::in_ranges(workspace, text)?;
    if rows.is_empty() {
        lots.extend(serials::search::in_lists(workspace, text)?);
    }
    lots.extend(lots_advised_with(workspace, text)?);
    if lots.is_empty() {
        return Ok(false);
    }
    let found = lots.iter().take(limit as usize).map(|lot| names::row(workspace, lot));
    let mut found = found.collect::<Result<Vec<Row>>>()?;
    workspace
        .node
        .with_outbox(|tables| names::refresh_rows(workspace, tables, &mut found))?;
    rows.splice(..0, found);
    Ok(true)
}

/// Adds the purchases with a supplier's invoice of this number, which is sealed.
fn add_purchases(workspace: &Workspace, text: &str, limit: u32, rows: &mut Vec<Row>) -> Result<()> {
    let may_be_number = text.contains(char::is_numeric) && text.len() > 2 && !text.contains(':');
    // A supplier may number its invoices as we do.
    let is_named =
        |row: &Row| !row.is_a(SubjectType::Invoice) && (row.number == text || row.code.as_deref() == Some(text));
    let has_room = rows.len() < limit as usize && !rows.iter().any(is_named);
    if may_be_number && has_room {
        for purchase in purchases_by_invoice(workspace, text, limit as usize)? {
            rows.push(names::row(workspace, &purchase)?);
        }
    }
    Ok(())
}

/// Shows lots under their carton numbers, and adds those that only such a number finds.
fn add_lots(workspace: &Workspace, query: &ParsedQuery, limit: u32, rows: &mut Vec<Row>) -> Result<()> {
    names::show_carton_numbers(&workspace.pending(), rows)?;
    let may_be_number =
        !matches!(query.read_as, "digital-link" | "label" | "record") && query.text.contains(char::is_alphanumeric);
    if may_be_number {
        rows.extend(lot_identity::search(workspace, &query.text, limit)?);
    }
    Ok(())
}

/// The answer for a code that names a parcel, with the recalls of its goods. Its numbers are sealed.
fn find_parcel(workspace: &Workspace, code: &str) -> Result<Option<SearchResults>> {
    if !code.contains(char::is_numeric) || consumers::shop_partners(workspace)?.is_empty() {
        return Ok(None);
    }
    let Some(order) = order_with_code(workspace, code)? else {
        return Ok(None);
    };
    let pending = workspace.pending();
    let mut row = names::row(workspace, &order)?;
    show_stage(&pending, &mut row);
    let sent = consumers::require(&pending, &order)?.parcels;
    let carried_in = Vec::from_iter(sent.into_iter().map(|parcel| parcel.shipment));
    let recalls = recalls::collect_recalls(workspace, &carried_in)?;
    Ok(Some(SearchResults {
        rows: FoundRows {
            rows: vec![row],
            container_id: None,
        },
        marks: None,
        read_as: "words".to_owned(),
        exact: Some(order.to_string()),
        unknown: None,
        recalls: Some(recalls).filter(|recalls| !recalls.is_empty()),
        label: None,
        sscc: None,
    }))
}

fn has_page(row: &Row) -> bool {
    !matches!(
        row.subject_type(),
        SubjectType::Code
            | SubjectType::Consent
            | SubjectType::Notes
            | SubjectType::Opinion
            | SubjectType::Part
            | SubjectType::Pledges
            | SubjectType::Reservation
            | SubjectType::Stock
            | SubjectType::Void
    )
}

/// The best matches that have a page, however many others come before them.
fn search_pages(tables: &Tables<'_>, text: &str, limit: u32) -> Result<Vec<Row>, NodeError> {
    let mut asked = limit;
    loop {
        let mut rows = tables.search(text, asked)?;
        let is_all = rows.len() < asked as usize;
        rows.retain(has_page);
        if is_all || rows.len() >= limit as usize {
            return Ok(rows);
        }
        asked = asked.saturating_mul(4);
    }
}

fn is_parcel_or_return(pending: &PendingView<'_>, shipment: &Subject) -> Result<bool> {
    if let Some(State::Shipment(state)) = pending.state(shipment)?.as_deref()
        && matches!(&state.consignor, PartyRef::Partner(partner) if is_shop(partner))
    {
        return Ok(true);
    }
    is_shop_subject(pending, shipment)
}

/// Exact numbers first. A parcel's shipment comes after the consumer's order, whose page is the one to work on.
fn ranked(workspace: &Workspace, text: &str, rows: Vec<Row>) -> Result<Vec<Row>> {
    let pending = workspace.pending();
    let mut keyed = Vec::new();
    let has_order = rows.iter().any(|row| row.is_a(SubjectType::Order));
    for row in rows {
        let is_parcel = has_order && row.is_a(SubjectType::Shipment) && is_parcel_or_return(&pending, &row.subject)?;
        keyed.push(((!row.number.eq_ignore_ascii_case(text), is_parcel), row));
    }
    keyed.order_by_key(|(key, _)| *key);
    Ok(keyed.into_iter().map(|(_, row)| row).collect())
}

/// A shop's number such as `#1001` is not in the index, and would find only the order's return.
fn add_returned_order(workspace: &Workspace, text: &str, rows: &mut Vec<Row>) -> Result<()> {
    let pending = workspace.pending();
    let Some(first) = rows.first().filter(|row| row.is_a(SubjectType::Shipment)) else {
        return Ok(());
    };
    if is_parcel_or_return(&pending, &first.subject)? {
        for order in consumers::by_number(workspace, text.trim())? {
            let mut row = names::row(workspace, &order)?;
            show_stage(&pending, &mut row);
            rows.retain(|other| other.subject != row.subject);
            rows.insert(0, row);
        }
    }
    Ok(())
}

/// Searches by free text, number, code, scanned label or record id.
pub(crate) fn search(workspace: &Workspace, text: &str, limit: u32) -> Result<SearchResults> {
    let mut found = search_subjects(workspace, text, limit)?;
    if !found.rows.rows.is_empty() {
        if found.exact.is_none() {
            add_returned_order(workspace, text, &mut found.rows.rows)?;
            found.rows.rows.truncate(limit as usize);
        }
        return Ok(found);
    }
    // A carrier's number may have been read as an unknown GTIN or SSCC.
    let code = gs1::without_symbology(normalize_query(text));
    Ok(find_parcel(workspace, code)?.unwrap_or(found))
}

/// Adds the subjects whose words match, best first, and brings the rows found before up to date.
fn add_word_matches(
    workspace: &Workspace,
    query: &ParsedQuery,
    text: &str,
    limit: u32,
    rows: &mut Vec<Row>,
) -> Result<()> {
    let mut found = workspace.node.with_outbox(|tables| {
        names::refresh_rows(workspace, tables, &mut *rows)?;
        let mut found = search_pages(tables, &query.text, limit)?;
        if query.text != text {
            // A firm's own number may look like a code.
            found.extend(search_pages(tables, text, limit)?);
        }
        let us = workspace.party();
        Ok(Vec::from_iter(found.into_iter().map(|row| row.for_reader(&us))))
    })?;
    add_lots(workspace, query, limit, &mut found)?;
    twins::remove(workspace, &mut found, |row| row)?;
    rows.extend(ranked(workspace, text, found)?);
    Ok(())
}

fn search_subjects(workspace: &Workspace, text: &str, limit: u32) -> Result<SearchResults> {
    let limit = check_limit(limit, 100)?;
    let query = parse_query(normalize_query(text));
    let text = gs1::without_symbology(normalize_query(text));
    await_tables(workspace)?;
    let mut resolved = crate::sample::resolve_code(workspace, &query)?;
    let mut exact = resolved.exact_subject().map(ToString::to_string);
    let mut rows = Vec::new();
    if let Some(subject) = resolved.known.first() {
        rows.push(names::row(workspace, subject)?);
    }
    // A light node does not store subjects unrelated to it, so list a bare row; its page fetches the subject.
    let named_subject = text.parse::<Subject>().ok().filter(|subject| subject.owner().is_some());
    if let Some(subject) = named_subject.filter(|_| exact.is_none())
        && workspace.node.is_light()?
    {
        rows.push(names::row(workspace, &subject)?);
    }
    let id = text.parse::<Hash>().ok().filter(|_| query.read_as == "record");
    if let Some(stored) = id.map(|id| workspace.node.record(&id)).transpose()?.flatten() {
        exact = Some(text.to_owned());
        for subject in stored.record.subjects() {
            rows.push(names::row(workspace, subject)?);
        }
    }
    add_word_matches(workspace, &query, text, limit, &mut rows)?;
    add_filings(workspace, text, limit, &mut rows)?;
    add_shipments(workspace, text, limit, &mut rows)?;
    let is_serial = exact.is_none() && add_series(workspace, text, limit, &mut rows)?;
    add_purchases(workspace, text, limit, &mut rows)?;
    if rows.is_empty() {
        for partner in with_identifier_or_contact(workspace, text, limit)? {
            rows.push(names::row(workspace, &partner)?);
        }
    }
    let mut seen = BTreeSet::new();
    rows.retain(|row| has_page(row) && seen.insert(row.subject.clone()));
    if let ([row], true) = (rows.as_slice(), exact.is_none() && resolved.known.is_empty()) {
        exact = query.is_exact_match(row).then(|| row.subject.to_string());
        if exact.is_some() || query.label.is_none() {
            resolved.known.push(row.subject.clone());
        }
    }
    let container_id = add_container(workspace, &query, (&mut rows, &mut exact), &mut resolved.known)?;
    rows.truncate(limit as usize);
    let pending = workspace.pending();
    rows.iter_mut().for_each(|row| mark_cancelled(&pending, row));
    rows.iter_mut().for_each(|row| show_deadline(&pending, row));
    rows.iter_mut().for_each(|row| hide_unstated_place(&pending, row));
    goods::supply_chain::recalls::recalled_rows::mark(&pending, &mut rows)?;
    freight::rows::show_in_all(&pending, &mut rows)?;
    let mut recalls = recalls::collect_recalls(workspace, &resolved.known)?;
    recalls.extend(recalls_of_unit(workspace, resolved.label.as_ref())?);
    let label = (resolved.label).map(|label| sightings::label::answer(workspace, &label, !recalls.is_empty()));
    Ok(SearchResults {
        marks: mark_rows(workspace, &rows)?,
        rows: FoundRows { rows, container_id },
        read_as: if is_serial { "serial" } else { query.read_as }.to_owned(),
        exact,
        recalls: Some(recalls).filter(|recalls| !recalls.is_empty()),
        label: label.transpose()?,
        unknown: resolved.unknown,
        sscc: query.label.as_ref().and_then(Label::sscc).map(str::to_owned),
    })
}

calls!(
    /// Search all subjects.
    fn search(
        workspace: &Workspace,
        /// Keywords, codes or scanned labels, including GS1 element strings and Digital Links.
        text: String,
        /// 1–100.
        limit: u32,
    ) -> Result<SearchResults> {
        search(workspace, &text, limit)
    }
);
