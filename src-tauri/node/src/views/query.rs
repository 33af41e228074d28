//! Reads table pages, single rows and search results from the views.

use super::chips::Chips;
use super::documents::DocumentFilter;
use super::stored_row::{self, ROW_COLUMNS};
use super::text_search::TextQuery;
use super::{filters, hidden, order, shipments};
use crate::error::Result;
use crate::store::Sql;
use ledger::{Party, Subject, Time};
use rusqlite::types::Value;
use rusqlite::{Connection, params};
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::marketplace::view::OfferFilter;
use systems::view::{Row, RowFilter};

/// A request for one page of a table.
#[derive(Clone, Debug, Default)]
pub struct RowQuery {
    pub type_filter: Vec<SubjectType>,
    /// Words to filter by; empty for all.
    pub text: String,
    /// Only subjects created by this party (did:key); empty for all.
    pub by: String,
    /// The viewing party: rows show its counterparty, and are sorted by it.
    pub reader: Option<Party>,
    /// Only the reader's open business with other parties, shipments included.
    pub open: bool,
    /// Of the rows that match, only one open shipment of each train or voyage. The counts are those of all.
    pub one_per_run: bool,
    /// Only these subjects.
    pub among: Option<Vec<Subject>>,
    /// Of the subjects that other firms than the reader have created and that are not public, only these.
    pub of_others: Option<Vec<Subject>>,
    /// Filters by conveyance, party, number and subject.
    pub filter: RowFilter,
    /// Partners that count as the party of the filter.
    pub party_aliases: Vec<Subject>,
    /// Leaves out the shipments of partners whose numbers begin like this.
    pub hidden_partners: Option<&'static str>,
    /// Only shipments whose [`date`](systems::view::RowTransport::date) is from the first of these days to the second.
    pub days: Option<[String; 2]>,
    /// Only rows whose last change is from the first of these times to the second.
    pub changed: Option<[Time; 2]>,
    /// Filters by relation, date and cancellation.
    pub documents: DocumentFilter,
    /// Filters that apply to listings. The caller turns `certified` and `stars` into `among`.
    pub offers: OfferFilter,
    /// The filter chip: `all`, a status, `active` (neither archived nor cancelled), `late` (open, and due before `now`
    /// or expected after the due date), `expired`, `exception` (has an open one), `discrepancy` (short or damaged),
    /// `recalled` (in whole or in part), `own-recall`, `inherited-recall`, `unpaid`, `pending` or `single-sourced` (whatever its
    /// status). A table of shipments alone also has `open`, `departing`, `in-transit`, `arriving`, `in-house` and `held`.
    pub chip: String,
    /// `number`, `name`, `status`, `place`, `at`, `due`, `expected`, `owner`, `other`, `quantity`, `code`, `bill_of_lading`, `reference`, `hs`,
    /// and for shipments `date`, `conveyance`, `consignor`, `consignee` and `carrier`. Documents also have `date`, `amount`,
    /// `balance`, `days_late`, `order` and `container`; listings `price`.
    pub sort: String,
    /// Whether the `quantity` of another firm's lot is what we hold of it, as that of our own lots is.
    pub is_our_stock: bool,
    /// Subjects that precede the sorted rows, in this order. The caller ranks by what no table holds.
    pub leading: Vec<Subject>,
    /// Other subjects, which follow the sorted rows.
    pub trailing: Vec<Subject>,
    /// Largest first.
    pub descending: bool,
    /// First row, from 0.
    pub offset: u32,
    /// Maximum number of rows.
    pub limit: u32,
    /// The current time, RFC 3339, for `late` and for the validity of evidence.
    pub now: String,
}

impl RowQuery {
    pub(super) fn types(&self) -> BTreeSet<&str> {
        self.type_filter.iter().map(|of| of.name()).collect()
    }

    /// The condition for rows of the requested types, and its values.
    pub(super) fn type_condition(&self) -> (String, Vec<Value>) {
        let types: Vec<Value> = self
            .type_filter
            .iter()
            .map(|of| Value::from(of.name().to_owned()))
            .collect();
        (format!("type IN ({})", vec!["?"; types.len()].join(", ")), types)
    }

    /// The reader's did:key, as it appears in subjects.
    pub(super) fn reader_did(&self) -> String {
        self.reader.map(|reader| reader.to_string()).unwrap_or_default()
    }
}

/// A page of a table.
#[derive(Clone, Debug, Default)]
pub struct RowPage {
    pub rows: Vec<Row>,
    /// Number of rows that match the filter.
    pub total: u32,
    /// Number of rows per chip, with the text filter applied.
    pub chips: BTreeMap<String, u32>,
    /// The numbers of the filter that no row of the table has.
    pub not_found: Vec<String>,
}

pub fn page(views: &Connection, query: &RowQuery) -> Result<RowPage> {
    // Filters, counts and page take several statements, which must see the same rows.
    let _snapshot = views
        .is_autocommit()
        .then(|| views.unchecked_transaction())
        .transpose()?;
    let (ids, mut page) = page_ids(views, query)?;
    let rows = ids.into_iter().map(|id| shipments::row_by_id(views, id));
    page.rows = rows.collect::<Result<_>>()?;
    fill_shipment_places(views, &mut page.rows)?;
    if let Some(reader) = &query.reader {
        page.rows = page.rows.into_iter().map(|row| row.for_reader(reader)).collect();
    }
    Ok(page)
}

/// The ids of a page, and the page without its rows.
pub fn page_ids(views: &Connection, query: &RowQuery) -> Result<(Vec<u32>, RowPage)> {
    let (passed, not_found) = filters::apply(views, query)?;
    let table = Chips {
        now: &query.now,
        reader: query.reader_did(),
        of_shipments: query.type_filter == [SubjectType::Shipment],
        chosen: if query.chip.is_empty() { "all" } else { &query.chip },
    };
    let (mut chips, mut chosen) = table.count(views, &query.types(), passed.as_ref())?;
    if let Some(index) = query.documents.sealed {
        let counts = index.count_chips(views, passed.as_ref())?;
        if counts.contains_key(table.chosen) {
            chosen = index.rows_of_chip(views, table.chosen)?.within(passed.as_ref());
        }
        chips.extend(counts);
    }
    if query.one_per_run {
        chosen = shipments::one_per_run(views, &chosen)?;
    }
    let page = RowPage {
        rows: Vec::new(),
        total: chips.get(table.chosen).copied().unwrap_or(0),
        chips,
        not_found,
    };
    Ok((order::page_ids(views, query, &chosen)?, page))
}

/// The rows whose ids a query returns, by subject.
fn fetch_rows(views: &Connection, ids: &str, text: &str, limit: u32) -> Result<Vec<Row>> {
    let sql = format!(
        "SELECT {ROW_COLUMNS} FROM rows NOT INDEXED WHERE id IN ({ids}) AND id NOT IN hidden ORDER BY subject LIMIT ?2"
    );
    let mut rows = views.query_all(&sql, params![text, limit], stored_row::read)?;
    fill_shipment_places(views, &mut rows)?;
    Ok(rows)
}

fn as_stored(views: &Connection, subject: &str) -> Result<Option<Row>> {
    let sql = format!("SELECT {ROW_COLUMNS} FROM rows WHERE subject = ?1");
    Ok(views.query_all(&sql, [subject], stored_row::read)?.pop())
}

/// The row of a subject.
pub fn row_by_subject(views: &Connection, subject: &str) -> Result<Option<Row>> {
    let mut row = as_stored(views, subject)?;
    fill_shipment_places(views, row.as_mut_slice())?;
    Ok(row)
}

/// The parties and partners that have this name in any language, ignoring the case of ASCII letters.
pub fn firms_named(views: &Connection, name: &str) -> Result<Vec<Row>> {
    let selects = ["en", "zh", "de"].map(|language| {
        format!(
            "SELECT id FROM rows INDEXED BY firms_{language}
             WHERE type IN ('party', 'partner') AND lower(members ->> '$.name.{language}') = lower(?1)"
        )
    });
    fetch_rows(views, &selects.join(" UNION "), name, u32::MAX)
}

/// Sets the place of shipped goods from the row of their shipment. Goods in a hidden one are at no known place.
fn fill_shipment_places(views: &Connection, rows: &mut [Row]) -> Result<()> {
    let mut places = BTreeMap::new();
    for row in rows {
        let Some(shipment) = &row.shipment else { continue };
        if !places.contains_key(shipment) {
            let found = as_stored(views, shipment.as_str())?.and_then(|row| row.place);
            places.insert(shipment.clone(), (hidden::contains(views, shipment.as_str())?, found));
        }
        match places.get(shipment) {
            Some((true, _)) => {
                row.shipment = None;
                row.place = None;
            }
            Some((false, Some(place))) => row.place = Some(place.clone()),
            _ => {}
        }
    }
    Ok(())
}

/// The rows with the code or number `?1`. An OR would cause a full table scan. Numbers are indexed by type.
const NUMBERED: &str = "WITH RECURSIVE types(name) AS (SELECT min(type) FROM rows
      UNION ALL SELECT (SELECT min(type) FROM rows WHERE type > types.name) FROM types WHERE types.name IS NOT NULL)
    SELECT id FROM rows WHERE code <> '' AND code = ?1
    UNION SELECT id FROM rows INDEXED BY rows_type_number WHERE type IN types AND number = ?1";

/// All rows that have exactly this number or code.
pub fn numbered(views: &Connection, text: &str) -> Result<Vec<Row>> {
    fetch_rows(views, NUMBERED, text, u32::MAX)
}

/// Exact codes and numbers first, then words, newest first.
pub fn search(views: &Connection, text: &str, limit: u32) -> Result<Vec<Row>> {
    let exact = text.trim().to_owned();
    if exact.is_empty() {
        return Ok(Vec::new());
    }
    let sql = &format!(
        "{NUMBERED} UNION SELECT id FROM rows WHERE subject = ?1
         UNION SELECT id FROM marks JOIN rows ON rows.subject = marks.subject WHERE mark = ?1"
    );
    let mut found = fetch_rows(views, sql, &exact, limit)?;
    if let Some(words) = TextQuery::parse(&exact) {
        let hidden = hidden::ids(views)?;
        let by_words = words
            .newest(views, limit.saturating_add(hidden.count()))?
            .into_iter()
            .filter(|id| !hidden.contains(*id))
            .map(|id| shipments::row_by_id(views, id));
        let mut by_words = by_words.collect::<Result<Vec<_>>>()?;
        fill_shipment_places(views, &mut by_words)?;
        by_words.retain(|row| found.iter().all(|known| known.subject != row.subject));
        found.extend(by_words);
    }
    found.truncate(usize::try_from(limit).unwrap_or(usize::MAX));
    Ok(found)
}
