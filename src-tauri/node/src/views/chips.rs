//! Defines the filter chips of the tables. What a row alone decides is computed when it is written, so that one pass
//! over an index counts all chips.

use crate::error::Result;
use crate::store::Sql;
use ledger::Time;
use rusqlite::types::Value;
use rusqlite::{Connection, params_from_iter};
use std::collections::BTreeMap;
use systems::view::Row;

/// A shipment in transit is arriving from this long before its ETA: three days.
const ARRIVING_MILLIS: i64 = 3 * 24 * 60 * 60 * 1000;
/// Sorts before every time. Times are stored as RFC 3339 in UTC with three decimals, so they sort as text.
const ALREADY: &str = "";

/// Tests a row and its column `recall`.
type RowTest = fn(&Row, &str) -> bool;

/// The chips that a row alone decides. Each is a bit of the column `flags`.
const FLAGS: [(&str, RowTest); 14] = [
    ("all", |_, _| true),
    ("active", |row, _| !matches!(&*row.status, "archived" | "cancelled")),
    ("exception", |row, _| row.exceptions > 0),
    ("discrepancy", |row, _| row.discrepancy.is_some()),
    ("single-sourced", |row, _| row.single_sourced),
    ("recalled", |_, recall| !matches!(recall, "" | "unknown")),
    ("own-recall", |_, recall| recall == "own"),
    ("inherited-recall", |_, recall| recall == "inherited"),
    ("pending", |row, _| row.pending.is_some()),
    ("unpaid", |row, _| row.r#type == "invoice" && row.status != "settled"),
    ("open", |row, _| is_open_shipment(row)),
    ("departing", |row, _| matches!(&*row.status, "planned" | "packed")),
    ("in-transit", |row, _| is_in_transit(row)),
    ("held", |row, _| row.transport.as_ref().is_some_and(|one| one.held)),
];

#[derive(Clone, Copy)]
enum Parameter {
    Now,
    Reader,
}

/// The chips that depend on the time or the reader, with their conditions.
const CONDITIONS: [(&str, &str, &[Parameter]); 4] = [
    ("late", "late_after < ?", &[Parameter::Now]),
    ("expired", "expired_after < ?", &[Parameter::Now]),
    ("in-house", "keeper = ?", &[Parameter::Reader]),
    (
        "arriving",
        "(arriving_after < ? AND keeper IS NOT ? OR recipient = ?)",
        &[Parameter::Now, Parameter::Reader, Parameter::Reader],
    ),
];

/// The chips that only shipments have. In other tables these words may be a status.
const SHIPMENT_CHIPS: [&str; 6] = ["open", "departing", "in-transit", "held", "in-house", "arriving"];

/// Whether a row is a shipment that is neither delivered nor cancelled.
pub fn is_open_shipment(row: &Row) -> bool {
    row.r#type == "shipment" && !matches!(&*row.status, "delivered" | "cancelled")
}

fn is_at_destination(row: &Row) -> bool {
    row.transport.as_ref().is_some_and(|one| one.at_destination)
}

fn is_in_transit(row: &Row) -> bool {
    matches!(&*row.status, "under-way" | "at-place") && !is_at_destination(row)
}

/// The column `flags` of a row.
pub fn flags(row: &Row, recall: &str) -> u32 {
    let bits = FLAGS.iter().enumerate();
    bits.map(|(bit, (_, test))| u32::from(test(row, recall)) << bit).sum()
}

/// The mask of a chip in the column `flags`.
pub fn flag(chip: &str) -> Option<u32> {
    FLAGS.iter().position(|(name, _)| *name == chip).map(|bit| 1 << bit)
}

/// The time after which a row is late. A shipment without an agreed date is late once its ETA is past.
pub fn late_after(row: &Row) -> Option<&str> {
    let (due, expected) = (row.due.as_deref(), row.expected.as_deref());
    let deadline = match (&*row.r#type, &*row.status) {
        _ if is_open_shipment(row) => due.or(expected),
        ("invoice", _) | ("order", "agreed") | ("filing", "requested") | ("finance", "drawn") => due,
        ("loan", "running" | "defaulted") => due,
        _ => None,
    }?;
    Some(if expected > Some(deadline) { ALREADY } else { deadline })
}

/// The time after which a row lapses.
pub fn expired_after(row: &Row) -> Option<&str> {
    let lapses = matches!(
        (&*row.r#type, &*row.status),
        ("certificate", "ok")
            | ("guarantee", "offered" | "standing")
            | ("inquiry", "asked")
            | ("loan", "proposed")
            | ("tender", "seeking" | "gathering")
            | ("dispute", "referred")
    );
    row.due.as_deref().filter(|_| lapses)
}

/// The time after which a shipment is arriving, for all but the party that has it in house.
pub fn arriving_after(row: &Row) -> Option<String> {
    if is_at_destination(row) {
        return Some(ALREADY.to_owned());
    }
    let eta = row.expected.as_ref().or(row.due.as_ref());
    let eta: Time = eta.filter(|_| is_in_transit(row))?.parse().ok()?;
    Some(eta.plus_millis(-ARRIVING_MILLIS).to_string())
}

/// The chips of one query.
pub struct Chips<'a> {
    /// The current time.
    pub now: &'a str,
    /// The reader's did:key.
    pub reader: String,
    /// Whether the table is that of shipments.
    pub of_shipments: bool,
}

impl Chips<'_> {
    fn has(&self, chip: &str) -> bool {
        self.of_shipments || !SHIPMENT_CHIPS.contains(&chip)
    }

    fn value(&self, parameter: Parameter) -> Value {
        Value::from(match parameter {
            Parameter::Now => self.now.to_owned(),
            Parameter::Reader => self.reader.clone(),
        })
    }

    /// The condition of a chip, with its values. Any other word is a status.
    pub fn condition(&self, chip: &str) -> (&'static str, Vec<Value>) {
        match (flag(chip), CONDITIONS.iter().find(|(name, ..)| *name == chip)) {
            (Some(mask), _) if self.has(chip) => ("flags & ?", vec![Value::from(i64::from(mask))]),
            (_, Some((_, sql, parameters))) if self.has(chip) => {
                (*sql, parameters.iter().map(|one| self.value(*one)).collect())
            }
            // `+` leaves the choice of the index to the sort order.
            _ => ("+status = ?", vec![Value::from(chip.to_owned())]),
        }
    }

    /// Counts the rows that meet a condition, per status and per chip.
    pub fn count(&self, views: &Connection, condition: &str, values: &[Value]) -> Result<BTreeMap<String, u32>> {
        let conditions: Vec<_> = CONDITIONS.iter().filter(|(name, ..)| self.has(name)).collect();
        let counts = conditions
            .iter()
            .map(|(_, sql, _)| format!("count(*) FILTER (WHERE {sql})"));
        let sql = format!(
            "SELECT status, flags, count(*), {} FROM rows WHERE {condition} GROUP BY type, status, flags",
            counts.collect::<Vec<_>>().join(", ")
        );
        let parameters = conditions.iter().flat_map(|(.., parameters)| parameters.iter());
        let values = parameters.map(|one| self.value(*one)).chain(values.iter().cloned());
        let groups = views.query_all(&sql, params_from_iter(values), |row| {
            let counts: rusqlite::Result<Vec<u32>> = (0..conditions.len()).map(|at| row.get(at + 3)).collect();
            Ok((
                row.get::<_, String>(0)?,
                row.get::<_, u32>(1)?,
                row.get::<_, u32>(2)?,
                counts?,
            ))
        })?;
        let mut chips = BTreeMap::<String, u32>::new();
        for (status, _, count, _) in &groups {
            *chips.entry(status.clone()).or_default() += count;
        }
        for (bit, (name, _)) in FLAGS.iter().enumerate().filter(|(_, (name, _))| self.has(name)) {
            let flagged = groups.iter().filter(|(_, flags, ..)| *flags & (1 << bit) != 0);
            chips.insert((*name).to_owned(), flagged.map(|(_, _, count, _)| count).sum());
        }
        for (at, (name, ..)) in conditions.iter().enumerate() {
            let counts = groups.iter().filter_map(|(.., counts)| counts.get(at));
            chips.insert((*name).to_owned(), counts.sum());
        }
        Ok(chips)
    }
}
