//! Defines the filter chips of the tables. What a row alone decides is computed when it is written, so that one pass
//! over an index counts all chips.

use super::id_set::IdSet;
use super::row_groups::GroupKey;
use crate::error::Result;
use crate::store::{Sql, from_sql_int};
use ledger::{DAY_MILLIS, Time};
use rusqlite::{Connection, OptionalExtension, params};
use std::collections::{BTreeMap, BTreeSet};
use systems::contracts::view::DisputeStage;
use systems::credit::state::{FinanceStage, GuaranteeStage, InquiryStage, LoanStage};
use systems::customs::state::FilingStatus;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::InvoiceStatus;
use systems::view::{Row, Stage};
use systems::{HasSubjectType, RowStatus, SubjectType};

/// A shipment in transit is arriving from this long before its ETA: three days.
const ARRIVING_MILLIS: i64 = 3 * DAY_MILLIS;
/// Sorts before every time. Times are stored as RFC 3339 in UTC with three decimals, so they sort as text.
const ALREADY: &str = "";

/// Tests a row and its column `recall`.
type RowTest = fn(&Row, &str) -> bool;

/// The chips that a row alone decides. Each is a bit of the column `flags`.
const FLAGS: [(&str, RowTest); 14] = [
    ("all", |row, _| row.vacant.is_none()),
    ("active", |row, _| row.vacant.is_none() && !row.is_out_of_use()),
    ("exception", |row, _| row.exceptions > 0),
    ("discrepancy", |row, _| row.discrepancy.is_some()),
    ("single-sourced", |row, _| row.single_sourced),
    ("recalled", |_, recall| !matches!(recall, "" | "unknown")),
    ("own-recall", |_, recall| recall == "own"),
    ("inherited-recall", |_, recall| recall == "inherited"),
    ("pending", |row, _| row.pending.is_some()),
    ("unpaid", |row, _| {
        row.is_a(SubjectType::Invoice) && !row.has_status(InvoiceStatus::Settled)
    }),
    ("open", |row, _| is_open_shipment(row)),
    ("departing", |row, _| {
        row.has_any_status(&[Stage::Planned, Stage::Packed])
    }),
    ("in-transit", |row, _| is_in_transit(row)),
    ("held", |row, _| row.transport.as_ref().is_some_and(|one| one.held)),
];

/// The chips that depend on the time, `?1`, or on the reader, `?2`, with their conditions.
const CONDITIONS: [(&str, &str); 4] = [
    ("late", "late_after < ?1"),
    ("expired", "expired_after < ?1"),
    ("in-house", "keeper = ?2"),
    ("arriving", "arriving_after < ?1 AND keeper IS NOT ?2 OR recipient = ?2"),
];

/// The bit of the column `flags` without which a row meets none of the [`CONDITIONS`].
pub const CONDITIONAL: u32 = 1 << FLAGS.len();

/// The chips that only shipments have. In other tables these words may be a status.
const SHIPMENT_CHIPS: [&str; 6] = ["open", "departing", "in-transit", "held", "in-house", "arriving"];

/// Whether a row is a shipment that is neither delivered nor cancelled.
pub fn is_open_shipment(row: &Row) -> bool {
    row.is_a(SubjectType::Shipment) && !row.has_status(Stage::Delivered) && !row.has_status(RowStatus::Cancelled)
}

fn is_at_destination(row: &Row) -> bool {
    row.transport.as_ref().is_some_and(|one| one.at_destination)
}

fn is_in_transit(row: &Row) -> bool {
    row.has_any_status(&[Stage::UnderWay, Stage::AtPlace]) && !is_at_destination(row)
}

/// The column `flags` of a row.
pub fn flags(row: &Row, recall: &str) -> u32 {
    let bits = FLAGS.iter().enumerate();
    let chips: u32 = bits.map(|(bit, (_, test))| u32::from(test(row, recall)) << bit).sum();
    let transport = row.transport.as_deref();
    let is_conditional = is_open_shipment(row)
        || is_at_destination(row)
        || late_after(row).or(expired_after(row)).is_some()
        || transport.is_some_and(|transport| transport.keeper.is_some() || transport.recipient.is_some());
    chips | if is_conditional { CONDITIONAL } else { 0 }
}

/// The mask of a chip in the column `flags`.
pub fn flag(chip: &str) -> Option<u32> {
    FLAGS.iter().position(|(name, _)| *name == chip).map(|bit| 1 << bit)
}

/// The time after which a row is late. A shipment without an agreed date is late once its ETA is past.
#[must_use]
pub fn late_after(row: &Row) -> Option<&str> {
    let due = row.due.as_deref();
    let expected = row.expected.as_deref();
    let deadline = if is_open_shipment(row) {
        due.or(expected)?
    } else if has_something_due(row) {
        due?
    } else {
        return None;
    };
    Some(if expected > Some(deadline) { ALREADY } else { deadline })
}

/// Whether goods, money or an answer are owed by the row's due date.
fn has_something_due(row: &Row) -> bool {
    match row.subject_type() {
        SubjectType::Invoice => true,
        SubjectType::Order => row.has_status(OrderStage::Agreed),
        SubjectType::Filing => row.has_status(FilingStatus::Requested),
        SubjectType::Finance => row.has_status(FinanceStage::Drawn),
        SubjectType::Loan => row.has_any_status(&[LoanStage::Running, LoanStage::Defaulted]),
        _ => false,
    }
}

/// The time after which a row lapses.
pub fn expired_after(row: &Row) -> Option<&str> {
    let lapses = match row.subject_type() {
        SubjectType::Certificate => row.has_status(RowStatus::Ok),
        SubjectType::Guarantee => row.has_any_status(&[GuaranteeStage::Offered, GuaranteeStage::Standing]),
        SubjectType::Inquiry => row.has_status(InquiryStage::Asked),
        SubjectType::Loan => row.has_status(LoanStage::Proposed),
        SubjectType::Tender => row.has_any_status(&[RowStatus::Seeking, RowStatus::Gathering]),
        SubjectType::Dispute => row.has_status(DisputeStage::Referred),
        _ => false,
    };
    row.due.as_deref().filter(|_| lapses)
}

/// The time after which a shipment is arriving, for all but the party that has it in house.
#[must_use]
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
    /// The chip whose rows are wanted. Any word that names none is a status.
    pub chosen: &'a str,
}

/// The counts of rows that have the same status and flags.
struct Group {
    status: String,
    flags: u32,
    /// The bits of which a row needs one to be chosen.
    chosen_by: u64,
    rows: u32,
    /// For each of the [`CONDITIONS`].
    meeting: [u32; CONDITIONS.len()],
}

/// A row is read as one number: its id, followed by a bit for each of the [`CONDITIONS`].
const fn id_of(packed: u64) -> u32 {
    (packed >> CONDITIONS.len()) as u32
}

impl Group {
    /// Adds rows that meet none of the [`CONDITIONS`].
    fn add_unconditional(&mut self, ids: &IdSet, chosen: &mut IdSet) {
        self.rows += ids.count();
        if self.chosen_by == u64::MAX {
            chosen.insert_all(ids);
        }
    }

    fn add(&mut self, packed: u64, chosen: &mut IdSet) {
        self.rows += 1;
        for (bit, count) in self.meeting.iter_mut().enumerate() {
            *count += u32::from(packed & (1 << bit) != 0);
        }
        if packed & self.chosen_by != 0 {
            chosen.insert(id_of(packed));
        }
    }
}

impl Chips<'_> {
    fn has(&self, chip: &str) -> bool {
        self.of_shipments || !SHIPMENT_CHIPS.contains(&chip)
    }

    fn group(&self, status: String, flags: u32) -> Group {
        let all_if = |is_chosen: bool| if is_chosen { u64::MAX } else { 0 };
        let chosen = self.chosen;
        let condition = CONDITIONS.iter().position(|(name, _)| *name == chosen);
        let chosen_by = match (flag(chosen), condition) {
            (Some(mask), _) if self.has(chosen) => all_if(flags & mask != 0),
            (_, Some(bit)) if self.has(chosen) => 1 << bit,
            _ => all_if(status == chosen),
        };
        Group {
            status,
            flags,
            chosen_by,
            rows: 0,
            meeting: [0; CONDITIONS.len()],
        }
    }

    /// The expression that [`id_of`] takes apart.
    fn packed_sql(&self) -> String {
        let conditions = CONDITIONS.iter().enumerate();
        let tested = conditions.filter(|(_, (name, _))| self.has(name));
        let id = format!("id * {}", 1 << CONDITIONS.len());
        tested.fold(id, |sql, (bit, (_, test))| {
            format!("{sql} + iif({test}, {}, 0)", 1 << bit)
        })
    }

    /// Counts the rows of these types that have `passed` the filters, per status and per chip, and returns those of the
    /// chosen chip.
    pub fn count(
        &self,
        views: &Connection,
        types: &BTreeSet<&str>,
        passed: Option<&IdSet>,
    ) -> Result<(BTreeMap<String, u32>, IdSet)> {
        let mut groups = Vec::new();
        let mut chosen = IdSet::default();
        match passed.filter(|ids| ids.is_few()) {
            Some(few) => groups = self.look_up(views, types, few, &mut chosen)?,
            None => {
                for row_type in types {
                    groups.extend(self.scan(views, row_type, passed, &mut chosen)?);
                }
            }
        }
        let mut chips = BTreeMap::<String, u32>::new();
        for group in groups.iter().filter(|group| group.rows > 0) {
            *chips.entry(group.status.clone()).or_default() += group.rows;
        }
        for (bit, (name, _)) in FLAGS.iter().enumerate().filter(|(_, (name, _))| self.has(name)) {
            let flagged = groups.iter().filter(|group| group.flags & (1 << bit) != 0);
            chips.insert((*name).to_owned(), flagged.map(|group| group.rows).sum());
        }
        for (at, (name, _)) in CONDITIONS.iter().enumerate().filter(|(_, (name, _))| self.has(name)) {
            chips.insert((*name).to_owned(), groups.iter().map(|group| group.meeting[at]).sum());
        }
        Ok((chips, chosen))
    }

    /// Reads a few rows by id, each as a group of its own.
    fn look_up(
        &self,
        views: &Connection,
        types: &BTreeSet<&str>,
        few: &IdSet,
        chosen: &mut IdSet,
    ) -> Result<Vec<Group>> {
        let sql = format!(
            "SELECT status, flags, {} FROM rows NOT INDEXED
             WHERE id IN (SELECT value FROM json_each(?3)) AND type IN (SELECT value FROM json_each(?4))",
            self.packed_sql()
        );
        let types = serde_json::json!(types).to_string();
        views.query_all(&sql, params![self.now, self.reader, few.as_list(), types], |row| {
            let mut group = self.group(row.get(0)?, row.get(1)?);
            group.add(from_sql_int(row.get(2)?), chosen);
            Ok(group)
        })
    }

    /// Reads the index of one type group by group, which takes a third of the time of `GROUP BY` with a mask.
    fn scan(
        &self,
        views: &Connection,
        row_type: &str,
        passed: Option<&IdSet>,
        chosen: &mut IdSet,
    ) -> Result<Vec<Group>> {
        let mut groups: Vec<Group> = Vec::new();
        while let Some((status, flags)) = next_group(views, row_type, groups.last())? {
            let key = GroupKey {
                row_type,
                status: &status,
                flags,
            };
            if let Some(members) = key.members(views)? {
                let mut group = self.group(status, flags);
                group.add_unconditional(&members.within(passed), chosen);
                groups.push(group);
                continue;
            }
            let mut statement = views.prepare_cached(&format!(
                "SELECT {} FROM rows INDEXED BY rows_chips WHERE type = ?3 AND status = ?4 AND flags = ?5",
                self.packed_sql()
            ))?;
            let mut rows = statement.query(params![self.now, self.reader, row_type, status, flags])?;
            let mut group = self.group(status, flags);
            while let Some(row) = rows.next()? {
                let packed = from_sql_int(row.get(0)?);
                if passed.is_none_or(|ids| ids.contains(id_of(packed))) {
                    group.add(packed, chosen);
                }
            }
            groups.push(group);
        }
        Ok(groups)
    }
}

/// The status and flags that follow a group in the index.
fn next_group(views: &Connection, row_type: &str, after: Option<&Group>) -> Result<Option<(String, u32)>> {
    let (status, flags) = after.map_or(("", 0), |group| (group.status.as_str(), i64::from(group.flags) + 1));
    let sql = "SELECT status, flags FROM rows INDEXED BY rows_chips
               WHERE type = ?1 AND (status, flags) >= (?2, ?3) ORDER BY status, flags LIMIT 1";
    let found = views.query_first(sql, params![row_type, status, flags], |row| row.try_into());
    Ok(found.optional()?)
}
