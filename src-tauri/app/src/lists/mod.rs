//! The lists of subjects: filtered, sorted and paged for the screen, or whole as a file.

pub(crate) mod calls;
mod chips;
mod columns;
pub(crate) mod consumer_orders;
mod edit;
mod facts;
mod figures;
mod own_business;
mod payables;
mod ranking;
mod ratings;
mod shipment_lines;
pub(crate) mod types;

use base::convert::{check_limit, parse_language, parse_subject, saturating_u32};
use base::error::{ErrorCode, Result};
use base::replies::GeneratedFile;
use chrono::{Datelike as _, NaiveDate};
use finance::lending::query::figures::mark_answered;
use goods::supply_chain::inventory::lot_rows;
use goods::supply_chain::lot_identity;
use goods::supply_chain::lots::stocktaking::hide_unstated_place;
use goods::supply_chain::recalls::recalled_rows;
use ledger::Time;
use node::{DOCUMENT_TYPES, RowPage, RowQuery};
use shipping::freight::facts::Freight;
use shipping::logistics::facts as shipment_facts;
use systems::SubjectType;
use systems::view::Row;
use trade::billing::query::mark_cancelled;
use trade::billing::roles::INVOICE_INDEX;
use trade::sales::deadline::show_deadline;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::{ListFormat, ListQuery, Rows, Table, TradeFacts};
use workspace::query::namesakes::mark_rows;
use workspace::query::parallel::read_each;
use workspace::query::parties::include_linked_partners;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, twins};
use workspace::read_model;

/// Rows of one page.
const MAX_PAGE_ROWS: u32 = 500;
/// Rows of one file; as many as an import takes.
const MAX_FILE_ROWS: u32 = 200_000;
/// Pasted numbers, or selected subjects, in one filter.
const MAX_FILTER_ENTRIES: usize = 5_000;

fn subject_types(table: Table) -> Vec<SubjectType> {
    let types: &[SubjectType] = match table {
        Table::Products => &[SubjectType::Product],
        Table::Lots => &[SubjectType::Lot],
        Table::Items => &[SubjectType::Item],
        Table::Shipments => &[SubjectType::Shipment],
        Table::Parties => &[SubjectType::Party, SubjectType::Partner],
        Table::Listings => &[SubjectType::Listing],
        Table::Certificates => &[SubjectType::Certificate],
        Table::Tenders => &[SubjectType::Tender],
        Table::Orders => &[SubjectType::Order],
        Table::Invoices => &[SubjectType::Invoice],
        Table::Contracts => &[SubjectType::Contract],
        Table::Disputes => &[SubjectType::Dispute],
        Table::Filings => &[SubjectType::Filing],
        Table::Inquiries => &[SubjectType::Inquiry],
        Table::Guarantees => &[SubjectType::Guarantee],
        Table::Finance => &[SubjectType::Finance],
        Table::Loans => &[SubjectType::Loan],
    };
    types.to_vec()
}

fn check_filter(list: &ListQuery) -> Result<()> {
    let filter = list.filter.as_deref();
    let numbers = filter.and_then(|filter| filter.numbers.as_ref()).map_or(0, Vec::len);
    let subjects = filter.and_then(|filter| filter.subjects.as_ref()).map_or(0, Vec::len);
    if numbers.max(subjects) > MAX_FILTER_ENTRIES {
        Err(ErrorCode::ListFilterTooLong.with("most", MAX_FILTER_ENTRIES))
    } else {
        Ok(())
    }
}

fn lots(pending: &PendingView<'_>, mut query: RowQuery, our_stock: bool) -> Result<RowPage> {
    lot_identity::search_cartons(&mut query);
    let read = |query| lot_rows::rows(pending.workspace, query, our_stock);
    let mut page = recalled_rows::page(pending.workspace, query, read)?;
    names::show_carton_numbers(pending, &mut page.rows)?;
    Ok(page)
}

/// Only the read model tells which invoices are overdue. Other pages do not wait for it.
fn invoices(workspace: &Workspace, mut query: RowQuery, all_chips: bool) -> Result<RowPage> {
    if query.chip == "late" || all_chips {
        query.documents.sealed = Some(INVOICE_INDEX);
    }
    read_model::rows(workspace, &query)
}

/// A member stands for our partner entry, which a search finds only if it fits nothing else, as its number does.
fn parties(workspace: &Workspace, mut query: RowQuery) -> Result<RowPage> {
    let page = read_model::rows(workspace, &query)?;
    if page.total > 0 || query.text.is_empty() || query.documents.unrelated.take().is_none() {
        return Ok(page);
    }
    query.by = workspace.party().to_string();
    read_model::rows(workspace, &query)
}

/// A page of lots for a picker, with one row for the deliveries of each.
pub(crate) fn whole_lots(workspace: &Workspace, list: &ListQuery, offset: u32, limit: u32) -> Result<Rows> {
    let mut found = page(workspace, list, offset, limit, false)?;
    let deliveries = found.rows.len();
    found.rows = lot_identity::join_deliveries(workspace, found.rows)?;
    found.total = found
        .total
        .saturating_sub(saturating_u32((deliveries - found.rows.len()) as u64));
    found.marks = mark_rows(workspace, &found.rows)?;
    Ok(found)
}

/// A range of the rows that a query selects. `all_chips` also counts those that need the read model.
fn select(pending: &PendingView<'_>, list: &ListQuery, offset: u32, limit: u32, all_chips: bool) -> Result<RowPage> {
    let workspace = pending.workspace;
    read_model::await_tables(workspace)?;
    if list.table == Table::Invoices && workspace.is_alliance() {
        trade::payables::current(workspace)?;
    }
    let mut query = RowQuery {
        type_filter: subject_types(list.table),
        text: list.text.clone(),
        by: list.by.clone().unwrap_or_default(),
        offers: list.offers.clone().unwrap_or_default(),
        filter: list.filter.as_deref().cloned().unwrap_or_default(),
        sort: list.sort.clone(),
        descending: list.descending,
        offset,
        limit,
        now: workspace.clock.now().to_string(),
        reader: Some(workspace.party()),
        ..RowQuery::default()
    };
    check_filter(list)?;
    if let Some(topic) = query.offers.certified {
        let listings = goods::badges::listings::certified(workspace, topic)?;
        query.among = Some(
            listings
                .iter()
                .map(|listing| parse_subject(listing))
                .collect::<Result<_>>()?,
        );
    }
    include_linked_partners(workspace, &mut query)?;
    twins::hide(workspace, &mut query)?;
    own_business::restrict(workspace, &mut query)?;
    ranking::apply(workspace, list.table, &mut query)?;
    ratings::apply(workspace, &mut query)?;
    let days = list.period.as_ref().map(days::of_period).transpose()?;
    if let Some(days) = days.as_ref().filter(|_| list.table == Table::Shipments) {
        // Only years of four digits sort as text.
        let text = |day: &NaiveDate| {
            if day.year() > 9999 {
                "9999".to_owned()
            } else {
                day.to_string()
            }
        };
        query.days = Some([days.start(), days.end()].map(text));
    } else if DOCUMENT_TYPES.contains(&query.type_filter[0]) {
        query.documents.days = days;
    } else if let Some(days) = days {
        // Beyond the years that a time can have, the nearest one stands in.
        let nearest = |day: &NaiveDate| Time::MIN.plus_millis(if day.year() > 2000 { i64::MAX } else { 0 });
        let first = days::start_of(*days.start()).map_or(nearest(days.start()), |start| start.time);
        query.changed = Some([first, days::end_of(*days.end()).unwrap_or(nearest(days.end()))]);
    }
    if list.table == Table::Invoices && matches!(list.chip.as_str(), "active" | "cancelled") {
        query.documents.is_cancelled = Some(list.chip == "cancelled");
    } else {
        query.chip.clone_from(&list.chip);
    }
    let page = match list.table {
        Table::Orders => consumer_orders::rows(workspace, query, all_chips),
        Table::Invoices => invoices(workspace, query, all_chips),
        Table::Shipments => workspace::query::shipments::board(workspace, query),
        Table::Filings => customs::cases::list::rows(workspace, query),
        Table::Lots => lots(pending, query, list.our_stock == Some(true)),
        Table::Products if list.our_stock == Some(true) => {
            recalled_rows::page(workspace, query, |query| lot_rows::rows(workspace, query, true))
        }
        Table::Products | Table::Items => {
            recalled_rows::page(workspace, query, |query| read_model::rows(workspace, &query))
        }
        Table::Parties => parties(workspace, query),
        _ => read_model::rows(workspace, &query),
    }?;
    chips::check(list, &page)?;
    Ok(page)
}

/// One page of a list; `trade` adds each row's date, amounts and references.
pub(crate) fn page(workspace: &Workspace, list: &ListQuery, offset: u32, limit: u32, trade: bool) -> Result<Rows> {
    let pending = workspace.pending();
    let page = select(&pending, list, offset, check_limit(limit, MAX_PAGE_ROWS)?, trade)?;
    let derived = trade.then(|| shipment_facts::derived_references(workspace, &page.rows));
    let derived = derived.transpose()?;
    let completed = read_each(&page.rows, |row| {
        let mut row = row.clone();
        mark_answered(&pending, &mut row)?;
        let freight = Freight::of_row(&pending, &mut row)?;
        mark_cancelled(&pending, &mut row);
        show_deadline(&pending, &mut row);
        hide_unstated_place(&pending, &mut row);
        consumer_orders::show_stage(&pending, &mut row);
        let facts = derived.as_ref().map(|derived| TradeFacts {
            freight: freight.map(|freight| Box::new(freight.facts)),
            ..match derived.get(&row.subject) {
                Some(reference) => shipment_facts::with_reference(workspace, &row, reference.clone()),
                None => facts::read(&pending, &row),
            }
        });
        Ok((row, facts))
    })?;
    let (rows, facts): (Vec<Row>, Vec<Option<TradeFacts>>) = completed.into_iter().unzip();
    Ok(Rows {
        trade: trade.then(|| facts.into_iter().flatten().collect()),
        marks: mark_rows(workspace, &rows)?,
        rows,
        total: page.total,
        chips: page.chips,
        not_found: Some(page.not_found).filter(|numbers| !numbers.is_empty()),
    })
}

/// All rows of a list as a file.
pub(crate) fn export(
    workspace: &Workspace,
    list: &ListQuery,
    format: ListFormat,
    language: &str,
) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let pending = workspace.pending();
    let too_long = || ErrorCode::ListTooLong.with("most", MAX_FILE_ROWS);
    let mut page = select(&pending, list, 0, MAX_FILE_ROWS, false)?;
    page.rows.iter_mut().try_for_each(|row| mark_answered(&pending, row))?;
    page.rows.iter_mut().for_each(|row| mark_cancelled(&pending, row));
    page.rows.iter_mut().for_each(|row| show_deadline(&pending, row));
    page.rows
        .iter_mut()
        .for_each(|row| consumer_orders::show_stage(&pending, row));
    if page.total > MAX_FILE_ROWS {
        return Err(too_long());
    }
    let sheet = columns::sheet(&pending, list.table, &page.rows, language)?;
    if sheet.rows.len() > MAX_FILE_ROWS as usize {
        return Err(too_long());
    }
    sheet_file(workspace, &sheet, format, language)
}
