//! The dates, amounts and references by which lists are sorted and filtered.

use super::id_set::IdSet;
use crate::error::Result;
use crate::store::Sql;
use chrono::{Datelike as _, NaiveDate};
use rusqlite::{Connection, params};
use std::ops::RangeInclusive;
use systems::SubjectType;

/// The id in `rows` of `model.id`, or 0. An unconfirmed subject has one only while the outbox is applied.
pub(super) const ROW_ID: &str = "iif(model.id > 0, model.id, coalesce(
    (SELECT rows.id FROM unconfirmed CROSS JOIN rows USING(subject) WHERE unconfirmed.id = model.id), 0))";

/// Admits the model's rows of the subjects whose ids in `rows` are the list `?1`.
pub(super) const OF_LISTED_ROWS: &str = "id IN (SELECT value FROM json_each(?1) UNION ALL SELECT unconfirmed.id
    FROM json_each(?1) CROSS JOIN rows ON rows.id = value CROSS JOIN unconfirmed USING(subject))";

pub fn day_number(day: NaiveDate) -> i32 {
    day.num_days_from_ce()
}

/// What a subject's row lacks because it is private or in other subjects. What cannot be read is `None`.
#[derive(Clone, Debug, Default)]
pub struct DocumentRow {
    /// The document's own date.
    pub day: Option<NaiveDate>,
    /// The currency of both amounts.
    pub currency: Option<String>,
    /// In minor units.
    pub total: Option<i64>,
    /// What is left to pay.
    pub open: Option<i64>,
    /// The missed due date, while the delay grows by the day.
    pub late_since: Option<NaiveDate>,
    /// A delay that does not grow.
    pub days_late: Option<u32>,
    /// Whether an invoice is credited in full.
    pub is_cancelled: bool,
    /// The numbers of its orders.
    pub orders: Option<String>,
    /// The container of an invoice's shipment.
    pub container: Option<String>,
    /// The other side's number.
    pub reference: Option<String>,
    /// The bill of lading of an invoice's shipment.
    pub bill_of_lading: Option<String>,
    /// Further values to sort by, as a JSON object.
    pub sort_keys: Option<String>,
}

impl DocumentRow {
    pub(crate) fn insert(&self, views: &Connection, id: i64, row_type: &str) -> Result<()> {
        views.execute_cached(
            "INSERT INTO documents VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14)",
            params![
                id,
                row_type,
                self.day.map(day_number),
                self.currency,
                self.total,
                self.open,
                self.late_since.map(day_number),
                self.days_late,
                self.is_cancelled,
                self.orders,
                self.container,
                self.reference,
                self.bill_of_lading,
                self.sort_keys
            ],
        )?;
        Ok(())
    }
}

/// The filters of a table that the read model answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DocumentFilter {
    /// Only documents of these days. One whose date cannot be read may belong to any.
    pub days: Option<RangeInclusive<NaiveDate>>,
    /// Only those that are, or are not, cancelled.
    pub is_cancelled: Option<bool>,
    /// Only subjects that have each of these roles, with one of its targets.
    pub related: Vec<(&'static str, Vec<String>)>,
    /// Only subjects that do not have this role.
    pub unrelated: Option<&'static str>,
    /// Further numbers, chips and sort keys of the rows.
    pub sealed: Option<super::SealedIndex>,
    /// A row also matches the text of the query if one of its sealed numbers contains all of these.
    pub sealed_terms: Vec<String>,
}

impl DocumentFilter {
    /// The rows that pass each filter; some may be of other types.
    pub(super) fn matches(&self, views: &Connection, types: &[SubjectType]) -> Result<Vec<IdSet>> {
        let select = format!("SELECT {ROW_ID} FROM documents AS model WHERE type IN (SELECT value FROM json_each(?1))");
        let types = serde_json::json!(types).to_string();
        let mut sets = Vec::new();
        if let Some(days) = &self.days {
            let sql = format!("{select} AND day BETWEEN ?2 AND ?3 UNION ALL {select} AND day IS NULL");
            let [first, last] = [*days.start(), *days.end()].map(day_number);
            sets.push(IdSet::query(views, &sql, params![types, first, last])?);
        }
        if let Some(is_cancelled) = self.is_cancelled {
            let cancelled = IdSet::query(views, &format!("{select} AND is_cancelled"), [&types])?;
            let last = views.query_value("SELECT coalesce(max(id), 0) FROM rows", [])?;
            sets.push(if is_cancelled {
                cancelled
            } else {
                IdSet::covering(last).without(&cancelled)
            });
        }
        for (role, targets) in &self.related {
            let sql = format!(
                "SELECT {ROW_ID} FROM targets CROSS JOIN relations AS model USING(key)
                 WHERE role = ?1 AND target IN (SELECT value FROM json_each(?2))"
            );
            sets.push(IdSet::query(
                views,
                &sql,
                params![role, serde_json::json!(targets).to_string()],
            )?);
        }
        if let Some(role) = self.unrelated {
            let sql = format!("SELECT {ROW_ID} FROM targets CROSS JOIN relations AS model USING(key) WHERE role = ?1");
            let last = views.query_value("SELECT coalesce(max(id), 0) FROM rows", [])?;
            sets.push(IdSet::covering(last).without(&IdSet::query(views, &sql, [role])?));
        }
        Ok(sets)
    }
}
