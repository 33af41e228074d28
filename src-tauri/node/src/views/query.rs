//! Builds and runs the SQL for table pages, filters and full-text search on the views.

use super::chips::Chips;
use super::{offers, shipments, short};
use crate::error::{NodeError, Result};
use crate::store::Sql;
use ledger::{Party, Time};
use rusqlite::types::Value;
use rusqlite::{Connection, OptionalExtension, params, params_from_iter};
use std::collections::BTreeMap;
use systems::marketplace::view::OfferFilter;
use systems::view::{Row, RowFilter};

/// A request for one page of a table.
#[derive(Clone, Debug, Default)]
pub struct RowQuery {
    /// Row types: `lot`, `shipment` …
    pub type_filter: Vec<String>,
    /// Words to filter by; empty for all.
    pub text: String,
    /// Only subjects created by this party (did:key); empty for all.
    pub by: String,
    /// The viewing party: rows show its counterparty, and are sorted by it.
    pub reader: Option<Party>,
    /// Only the reader's open business with other parties, shipments included.
    pub open: bool,
    /// Only these subjects.
    pub among: Option<Vec<String>>,
    /// Filters by conveyance, party, number and subject.
    pub filter: RowFilter,
    /// Only shipments whose [`date`](systems::view::RowTransport::date) is from the first of these days to the second.
    pub days: Option<[String; 2]>,
    /// Filters that apply to listings.
    pub offers: OfferFilter,
    /// The filter chip: `all`, a status, `active` (neither archived nor cancelled), `late` (open, and due before `now`
    /// or expected after the due date), `expired`, `exception` (has an open one), `discrepancy` (short or damaged),
    /// `recalled` (in whole or in part), `own-recall`, `inherited-recall`, `unpaid`, `pending` or `single-sourced` (whatever its
    /// status). A table of shipments alone also has `open`, `departing`, `in-transit`, `arriving`, `in-house` and `held`.
    pub chip: String,
    /// `number`, `name`, `status`, `place`, `at`, `due`, `expected`, `owner`, `other`, `quantity`, `code`, `bill_of_lading`, `reference`, `hs`,
    /// and for shipments `date`, `conveyance`, `consignor`, `consignee` and `carrier`.
    pub sort: String,
    /// Largest first.
    pub descending: bool,
    /// First row, from 0.
    pub offset: u32,
    /// Maximum number of rows.
    pub limit: u32,
    /// The current time, RFC 3339, for `late` and for the validity of evidence.
    pub now: String,
}

/// A page of a table.
#[derive(Clone, Debug, Default)]
pub struct RowPage {
    /// The rows.
    pub rows: Vec<Row>,
    /// Number of rows that match the filter.
    pub total: u32,
    /// Number of rows per chip, with the text filter applied.
    pub chips: BTreeMap<String, u32>,
    /// The numbers of the filter that no row of the table has.
    pub not_found: Vec<String>,
}

/// Matches rows that are finished or lapsed but could be reopened by a return, claim or appeal. They leave the open
/// list after a time.
const DORMANT_CONDITION: &str = "at < ? AND due < ?
    AND (type = 'shipment' AND status = 'delivered' AND exceptions = 0 OR type || ' ' || status IN ('order received', 'order cancelled', 'contract binding',
    'contract cancelled', 'filing released', 'filing refused', 'filing withdrawn', 'inquiry asked', 'inquiry consented',
    'inquiry proved', 'opinion flag', 'tender seeking', 'tender gathering', 'guarantee offered', 'guarantee standing',
    'loan proposed', 'finance declined'))";
/// Time after its last record and its due date at which a row is dormant: half a year, in milliseconds.
const DORMANT_AFTER_MILLIS: i64 = 182 * 24 * 60 * 60 * 1000;
/// Shipped goods are where their shipment is. Only sorting by place needs this for rows outside the page.
const PLACE_SQL: &str =
    "coalesce((SELECT carrying.place FROM rows AS carrying WHERE carrying.subject = rows.shipment), place)";

/// The reader's counterparty; for a certificate, its holder.
const COUNTERPARTY_SQL: &str = "iif(type = 'certificate' OR instr(subject, ?) > 0, other, owner)";

/// Up to this many rows are read by id rather than by scanning the index of their type.
const FEW_ROWS: usize = 1_000;

/// A condition with its values.
#[derive(Clone, Default)]
struct Condition {
    sql: String,
    values: Vec<Value>,
}

impl Condition {
    fn and(mut self, sql: &str, values: impl IntoIterator<Item = Value>) -> Self {
        self.sql.push_str(if self.sql.is_empty() { "" } else { " AND " });
        self.sql.push_str(sql);
        self.values.extend(values);
        self
    }

    /// Admits only the rows with these ids. A few are looked up. For many, counts and page share a mask of one byte
    /// per row: for a common word SQLite would otherwise sort 100,000 ids into a table each time.
    fn among(self, ids: Vec<u32>) -> Self {
        if ids.len() <= FEW_ROWS {
            let list = Value::from(serde_json::json!(ids).to_string());
            return self.and("id IN (SELECT value FROM json_each(?))", [list]);
        }
        let mut mask = Vec::new();
        for id in ids.into_iter().filter(|id| *id > 0) {
            mask.resize(mask.len().max(id as usize), 0);
            mask[id as usize - 1] = 1;
        }
        self.and("substr(?, id, 1) = x'01'", [Value::Blob(mask)])
    }
}

pub fn page(views: &Connection, query: &RowQuery) -> Result<RowPage> {
    let (base, not_found) = row_filter(views, query)?;
    let table = Chips {
        now: &query.now,
        reader: reader_did(query),
        of_shipments: query.type_filter == ["shipment"],
    };
    let chips = table.count(views, &base.sql, &base.values)?;
    let chip = if query.chip.is_empty() { "all" } else { &query.chip };
    let (sql, values) = table.condition(chip);
    let chosen = base.and(sql, values);
    let total = chips.get(chip).copied().unwrap_or(0);
    let (column, reader) = match query.sort.as_str() {
        "place" => (PLACE_SQL, None),
        "other" => (COUNTERPARTY_SQL, Some(Value::from(reader_did(query)))),
        "bill_of_lading" => ("row ->> 'bill_of_lading'", None),
        "reference" => ("row ->> 'reference'", None),
        "hs" => ("row ->> 'hs'", None),
        "date" => ("day", None),
        "conveyance" => ("row ->> '$.transport.conveyance'", None),
        "carrier" => ("row ->> '$.transport.carrier'", None),
        "consignor" => ("row ->> '$.transport.consignor'", None),
        "consignee" => ("row ->> '$.transport.consignee'", None),
        column @ ("number" | "name" | "status" | "due" | "expected" | "owner" | "quantity" | "code") => (column, None),
        _ => ("at", None),
    };
    let direction = if query.descending { "DESC" } else { "ASC" };
    // Sorting ids rather than rows keeps most orders within an index.
    let sql = format!(
        "SELECT id FROM rows WHERE {} ORDER BY {column} {direction}, id {direction} LIMIT ? OFFSET ?",
        chosen.sql
    );
    let values = chosen.values.into_iter().chain(reader).chain([
        Value::from(i64::from(query.limit)),
        Value::from(i64::from(query.offset)),
    ]);
    let ids: Vec<u32> = views.query_column(&sql, params_from_iter(values))?;
    let rows = ids.into_iter().map(|id| shipments::row_by_id(views, id));
    let mut rows = rows.collect::<Result<Vec<_>>>()?;
    fill_shipment_places(views, &mut rows)?;
    let rows = rows.into_iter();
    Ok(RowPage {
        rows: match &query.reader {
            Some(reader) => rows.map(|row| row.for_reader(reader)).collect(),
            None => rows.collect(),
        },
        total,
        chips,
        not_found,
    })
}

/// The condition of all filters but the chip, and the numbers that no row has.
fn row_filter(views: &Connection, query: &RowQuery) -> Result<(Condition, Vec<String>)> {
    let (filter, mut not_found) = (&query.filter, Vec::new());
    let mut id_sets: Vec<Vec<u32>> = Vec::new();
    if let Some(pattern) = fts_query(&query.text) {
        id_sets.push(views.query_column("SELECT rowid FROM search WHERE search MATCH ?", [pattern])?);
    }
    let conveyance = filter.conveyance.as_deref();
    let conveyance = conveyance.map(|name| shipments::conveyance_key(name, filter.run.as_deref()));
    for key in conveyance
        .into_iter()
        .chain(filter.party.as_deref().map(shipments::party_key))
    {
        id_sets.push(shipments::ids(views, &key)?);
    }
    if let Some(numbers) = &filter.numbers {
        let mut ids = Vec::new();
        for number in numbers {
            let found = ids_numbered(views, &query.type_filter, number)?;
            not_found.extend(found.is_empty().then(|| number.clone()));
            ids.extend(found);
        }
        id_sets.push(ids);
    }
    for subjects in [&query.among, &filter.subjects].into_iter().flatten() {
        let sql = "SELECT rows.id FROM json_each(?) CROSS JOIN rows ON subject = value";
        id_sets.push(views.query_column(sql, [serde_json::json!(subjects).to_string()])?);
    }
    let has_few = query.open || id_sets.iter().any(|ids| ids.len() <= FEW_ROWS);
    let of_types = with_open_filter(type_filter(query, has_few), query);
    let mut base = id_sets.into_iter().fold(of_types, Condition::among);
    if let Some(days) = query.days.clone() {
        base = base.and("day BETWEEN ? AND ?", days.map(Value::from));
    }
    let base = match offer_filter(&query.offers, &query.now) {
        offered if offered.sql.is_empty() => base,
        Condition { sql, values } => base.and(&format!("id IN (SELECT id FROM offers WHERE {sql})"), values),
    };
    Ok((base, not_found))
}

/// The ids of the rows of these types that have a number or code, as it is written or in capitals.
fn ids_numbered(views: &Connection, types: &[String], number: &str) -> Result<Vec<u32>> {
    if types == ["shipment"] {
        let found = shipments::ids_numbered(views, number)?;
        return Ok(found.into_iter().map(|(_, id)| id).collect());
    }
    let sql = "SELECT id FROM (SELECT id, type AS of_type FROM rows WHERE number IN (?1, upper(?1))
                 UNION SELECT id, type FROM rows WHERE code <> '' AND code IN (?1, upper(?1), substr('000000' || ?1, -14)))
               WHERE +of_type IN (SELECT value FROM json_each(?2))";
    views.query_column(sql, params![number.trim(), serde_json::json!(types).to_string()])
}

/// Converts search text to an FTS5 query; `None` if it has no searchable word.
fn fts_query(text: &str) -> Option<Value> {
    let text = text.to_lowercase();
    let phrases: Vec<String> = text
        .split_whitespace()
        .filter_map(short::query_term)
        .map(|word| format!("\"{}\"", word.replace('"', "\"\"")))
        .collect();
    (!phrases.is_empty()).then(|| Value::from(phrases.join(" AND ")))
}

/// Selects rows of the requested types, optionally of one party only.
fn type_filter(query: &RowQuery, has_few: bool) -> Condition {
    let types = query.type_filter.iter();
    if query.by.is_empty() {
        let placeholders = vec!["?"; types.len()].join(", ");
        // Where other filters leave few rows, `+` keeps SQLite from using the index on type.
        let column = if has_few { "+type" } else { "type" };
        return Condition::default().and(
            &format!("{column} IN ({placeholders})"),
            types.cloned().map(Value::from),
        );
    }
    // A subject starts with its type and creator, so each type is one index range.
    let ranges = vec!["subject BETWEEN ? AND ?"; types.len()].join(" OR ");
    let ends = types.flat_map(|of| {
        let first = format!("{of}:{}:", query.by);
        [first.clone(), first + "\u{10FFFF}"]
    });
    Condition::default().and(&format!("({ranges})"), ends.map(Value::from))
}

/// The reader's did:key, as it appears in subjects and in the `parts` table.
fn reader_did(query: &RowQuery) -> String {
    query.reader.map(|reader| reader.to_string()).unwrap_or_default()
}

/// Restricts to the reader's open business, if requested.
fn with_open_filter(condition: Condition, query: &RowQuery) -> Condition {
    if !query.open {
        return condition;
    }
    let participating = condition.and(
        "id IN (SELECT id FROM parts WHERE party = ?)",
        [Value::from(reader_did(query))],
    );
    let since = match query.now.parse::<Time>() {
        Ok(now) => now.plus_millis(-DORMANT_AFTER_MILLIS).to_string(),
        // Without a current time no row counts as dormant.
        Err(_) => String::new(),
    };
    let values = [since.clone(), since].map(Value::from);
    participating.and(&format!("NOT ({DORMANT_CONDITION})"), values)
}

/// The condition for the listing filters.
fn offer_filter(filter: &OfferFilter, now: &str) -> Condition {
    let mut offered = Condition::default();
    if let Some(country) = &filter.origin {
        offered = offered.and("origin = ?", [Value::from(country.clone())]);
    }
    if let Some(chapter) = &filter.chapter {
        offered = offered.and("chapter = ?", [Value::from(chapter.clone())]);
    }
    if let Some(country) = &filter.seat {
        let sellers = "seller IN (SELECT subject FROM rows WHERE type = 'party' AND row ->> 'country' = ?)";
        offered = offered.and(sellers, [Value::from(country.clone())]);
    }
    if let Some(stars) = filter.stars {
        offered = offered.and("rating >= ?", [Value::from(i64::from(stars) * 10)]);
    }
    if let Some(about) = filter.backed {
        let backed = "id IN (SELECT offer FROM backed WHERE about = ? AND ? BETWEEN since AND until)";
        let values = [offers::topic_name(about).to_owned(), now.to_owned()];
        offered = offered.and(backed, values.map(Value::from));
    }
    offered
}

fn fetch_rows(views: &Connection, sql: &str, values: impl IntoIterator<Item = Value>) -> Result<Vec<Row>> {
    let mut rows = views.query_all(sql, params_from_iter(values), |row| {
        parse_row(&row.get::<_, String>(0)?)
    })?;
    fill_shipment_places(views, &mut rows)?;
    Ok(rows)
}

/// The row of a subject.
pub fn row_by_subject(views: &Connection, subject: &str) -> Result<Option<Row>> {
    let found = fetch_rows(
        views,
        "SELECT row FROM rows WHERE subject = ?",
        [Value::from(subject.to_owned())],
    )?;
    Ok(found.into_iter().next())
}

/// Sets the place of shipped goods from the row of their shipment.
fn fill_shipment_places(views: &Connection, rows: &mut [Row]) -> Result<()> {
    let mut carrying = views.prepare_cached("SELECT row FROM rows WHERE subject = ?1")?;
    let mut places = BTreeMap::new();
    for row in rows {
        let Some(shipment) = &row.shipment else { continue };
        if !places.contains_key(shipment) {
            let text: Option<String> = carrying.query_row([shipment], |row| row.get(0)).optional()?;
            let found = text.map(|text| parse_row(&text)).transpose()?.and_then(|row| row.place);
            places.insert(shipment.clone(), found);
        }
        if let Some(Some(place)) = places.get(shipment) {
            row.place = Some(place.clone());
        }
    }
    Ok(())
}

/// Exact codes and numbers first, then words, newest first.
pub fn search(views: &Connection, text: &str, limit: u32) -> Result<Vec<Row>> {
    let exact = text.trim().to_owned();
    if exact.is_empty() {
        return Ok(Vec::new());
    }
    let limit_value = Value::from(i64::from(limit));
    // Four queries: joined by OR they would cause a full table scan.
    let sql = "SELECT row FROM rows WHERE subject = ?1 UNION SELECT row FROM rows WHERE code <> '' AND code = ?1
               UNION SELECT row FROM rows WHERE number = ?1
               UNION SELECT row FROM marks JOIN rows ON rows.subject = marks.subject WHERE mark = ?1 LIMIT ?2";
    let mut found = fetch_rows(views, sql, [Value::from(exact.clone()), limit_value.clone()])?;
    if let Some(pattern) = fts_query(&exact) {
        // With LIMIT in the subquery the index yields the newest matches and stops, instead of collecting every row of
        // a common word.
        let sql =
            "SELECT row FROM (SELECT rowid AS newest FROM search WHERE search MATCH ? ORDER BY rowid DESC LIMIT ?)
                   JOIN rows ON id = newest ORDER BY id DESC";
        let by_words = fetch_rows(views, sql, [pattern, limit_value])?;
        let known: Vec<String> = found.iter().map(|row| row.subject.clone()).collect();
        found.extend(by_words.into_iter().filter(|row| !known.contains(&row.subject)));
    }
    found.truncate(usize::try_from(limit).unwrap_or(usize::MAX));
    Ok(found)
}

pub fn parse_row(text: &str) -> Result<Row> {
    serde_json::from_str(text).map_err(|error| NodeError::damaged("views.db", error))
}
