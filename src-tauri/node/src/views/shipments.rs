//! Indexes shipments by their numbers, parties and conveyances, and finds and groups rows by those keys.

use super::id_set::IdSet;
use super::journey::{Journey, normal};
use super::stored_row::{self, ROW_COLUMNS};
use super::{VIEWS_FILE, chips};
use crate::error::{NodeError, Result};
use crate::store::Sql;
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};
use std::collections::BTreeSet;
use systems::view::{Row, RowTransport};

/// Which of a shipment's numbers a text is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NumberKind {
    /// Its own number.
    Number,
    /// Any of its containers.
    Container,
    /// The bill of lading or waybill.
    BillOfLading,
    Tracking,
    /// The customer's reference.
    Reference,
    /// The master bill of lading or air waybill. It is sealed, so only the read model has it.
    MasterBill,
    /// The carrier's booking; sealed too.
    Booking,
}

impl NumberKind {
    /// Those that the tables index.
    const ALL: [Self; 5] = [
        Self::Number,
        Self::Container,
        Self::BillOfLading,
        Self::Tracking,
        Self::Reference,
    ];

    fn key(self, text: &str) -> String {
        let mut text = normal(text);
        if self == Self::Container {
            // Often written as `TBJU 347514-0`.
            text.retain(|c| c.is_ascii_alphanumeric());
        }
        format!("{}{text}", self as u8)
    }
}

/// The open shipments on one run of a train or on one voyage.
#[derive(Clone, Debug)]
pub struct Run {
    /// The oldest of them. Its `transport` has the conveyance and the day of the run.
    pub first: Row,
    /// How many there are.
    pub shipments: u32,
    /// How many have not departed.
    pub departing: u32,
    /// How many are in transit; the rest are at their destination.
    pub in_transit: u32,
    /// How many are late. Only the read model can tell, so the tables leave it at 0.
    pub late: u32,
    /// How many are held.
    pub held: u32,
}

/// The key of a consignor or consignee, given its subject. A quarter of a hash takes a sixth of the subject's space.
pub fn party_key(subject: &str) -> String {
    format!("p{}", &Hash::of(subject.as_bytes()).to_string()[..16])
}

/// The key of all runs of a conveyance, or of the run on one day. An empty day is the run without a date.
pub fn conveyance_key(conveyance: &str, run: Option<&str>) -> String {
    match run {
        Some(day) => format!("r{day} {}", normal(conveyance)),
        None => format!("c{}", normal(conveyance)),
    }
}

fn run_key(transport: &RowTransport) -> Option<String> {
    let day = transport.run.as_deref().unwrap_or_default();
    Some(conveyance_key(transport.conveyance.as_ref()?, Some(day)))
}

/// The column `run`, which only open shipments have.
pub fn run_column(row: &Row) -> Option<String> {
    run_key(row.transport.as_ref().filter(|_| chips::is_open_shipment(row))?)
}

/// The keys of a shipment's row.
pub fn keys<'a>(
    row: &'a Row,
    containers: impl Iterator<Item = &'a String>,
    tracking: Option<&'a String>,
    parties: &[Subject],
) -> Vec<String> {
    let numbers = [
        (NumberKind::Number, Some(&row.number)),
        (NumberKind::BillOfLading, row.bill_of_lading.as_ref()),
        (NumberKind::Tracking, tracking),
        (NumberKind::Reference, row.reference.as_ref()),
    ];
    let numbers = numbers.into_iter().filter_map(|(kind, text)| Some(kind.key(text?)));
    let mut keys: Vec<String> = numbers.collect();
    keys.extend(containers.map(|number| NumberKind::Container.key(number)));
    keys.extend(parties.iter().map(|party| party_key(party.as_str())));
    if let Some(transport) = &row.transport {
        keys.extend(transport.conveyance.iter().map(|name| conveyance_key(name, None)));
        keys.extend(run_key(transport));
    }
    keys
}

/// The stored fold of a shipment's row; an empty one for a new row.
pub fn journey(views: &Connection, id: Option<i64>) -> Result<Journey> {
    let text: Option<String> = views.query_optional("SELECT journey FROM journeys WHERE id = ?1", [id])?;
    Ok(text
        .and_then(|text| serde_json::from_str(&text).ok())
        .unwrap_or_default())
}

/// Stores the fold of a row, deletes its former keys and adds the new ones to `added`.
pub fn save(
    views: &Connection,
    id: i64,
    mut journey: Journey,
    keys: Vec<String>,
    added: &mut Vec<(String, i64)>,
) -> Result<()> {
    for key in journey.keys.iter().filter(|key| !keys.contains(key)) {
        views.execute_cached("DELETE FROM keys WHERE key = ?1 AND id = ?2", params![key, id])?;
    }
    for key in keys.iter().filter(|key| !journey.keys.contains(key)) {
        added.push((key.clone(), id));
    }
    journey.keys = keys;
    let text = serde_json::to_string(&journey).map_err(|error| NodeError::damaged(VIEWS_FILE, error))?;
    views.execute_cached("REPLACE INTO journeys VALUES(?1, ?2)", params![id, text])?;
    Ok(())
}

/// The ids of the rows with a key.
fn ids(views: &Connection, key: &str) -> Result<Vec<u32>> {
    views.query_column("SELECT id FROM keys WHERE key = ?1 AND id NOT IN hidden", [key])
}

/// The ids of the shipments that have this number, each with the first kind that matches.
pub fn ids_numbered(views: &Connection, text: &str) -> Result<Vec<(NumberKind, u32)>> {
    let mut found = Vec::new();
    let mut seen = BTreeSet::new();
    for kind in NumberKind::ALL {
        let new = ids(views, &kind.key(text))?.into_iter().filter(|id| seen.insert(*id));
        found.extend(new.map(|id| (kind, id)));
    }
    Ok(found)
}

/// The shipments that name a container.
pub fn with_container(views: &Connection, container: &str) -> Result<Vec<Row>> {
    let found = ids(views, &NumberKind::Container.key(container))?;
    found.into_iter().map(|id| row_by_id(views, id)).collect()
}

/// The row with an id.
pub fn row_by_id(views: &Connection, id: u32) -> Result<Row> {
    let sql = format!("SELECT {ROW_COLUMNS} FROM rows WHERE id = ?1");
    views.query_first(&sql, [id], |row| Ok(stored_row::read(row)))?
}

/// The oldest of these rows on each run.
pub fn one_per_run(views: &Connection, ids: &IdSet) -> Result<IdSet> {
    let sql = "SELECT min(id) FROM rows WHERE run IS NOT NULL AND substr(?1, id + 1, 1) = x'01' GROUP BY run";
    IdSet::query(views, sql, [ids.as_mask()])
}

/// A page of the runs with open shipments, or of those `of` some rows, the latest first, and the number of all.
pub fn runs(views: &Connection, of: Option<&[Row]>, offset: u32, limit: u32) -> Result<(Vec<Run>, u32)> {
    let keys = of.map(|rows| serde_json::json!(Vec::from_iter(rows.iter().filter_map(run_column))).to_string());
    let sql = "SELECT min(id), count(*), count(*) FILTER (WHERE flags & ?1), count(*) FILTER (WHERE flags & ?2),
                 count(*) FILTER (WHERE flags & ?3)
               FROM rows WHERE run IS NOT NULL AND id NOT IN hidden
                 AND (?4 IS NULL OR run IN (SELECT value FROM json_each(?4)))
               GROUP BY run ORDER BY run DESC LIMIT ?5 OFFSET ?6";
    let [departing, in_transit, held] = ["departing", "in-transit", "held"].map(chips::flag);
    let runs = views.query_all(sql, params![departing, in_transit, held, keys, limit, offset], |row| {
        Ok(Run {
            first: row_by_id(views, row.get(0)?)?,
            shipments: row.get(1)?,
            departing: row.get(2)?,
            in_transit: row.get(3)?,
            late: 0,
            held: row.get(4)?,
        })
    })?;
    let sql = "SELECT count(*) FROM (SELECT DISTINCT run FROM rows WHERE run IS NOT NULL AND id NOT IN hidden)
               WHERE ?1 IS NULL OR run IN (SELECT value FROM json_each(?1))";
    Ok((runs, views.query_value(sql, [keys])?))
}
