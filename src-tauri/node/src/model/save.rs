//! Replaces the rows that were derived from a subject.

use super::{DocumentRow, MoneyEntry, ReadModel, Relation, SalesEntry, StaleSubject, StockMove};
use super::{changes, intern, money, moves, relations, sales};
use crate::error::Result;
use crate::inputs::Input;
use crate::store::{Sql, insert_sorted};
use crate::views::hidden;
use ledger::{Hash, Time};
use rusqlite::{Connection, params};
use std::collections::BTreeSet;

/// The tables with derived rows, apart from the relations.
pub(super) const TABLES: [&str; 5] = ["documents", "money_entries", "open_items", "sales", "stock_moves"];

/// All that is derived from one subject.
#[derive(Debug, Default)]
pub struct DerivedRows {
    /// What it is found by; this includes its tasks.
    pub relations: Vec<Relation>,
    /// What its list sorts and filters it by.
    pub document: Option<DocumentRow>,
    /// What it adds to the accounts of other firms.
    pub money: Vec<MoneyEntry>,
    /// What it adds to our sales.
    pub sales: Vec<SalesEntry>,
    /// What it adds to the book of goods.
    pub stock: Vec<StockMove>,
    /// What the calculation has read.
    pub inputs: BTreeSet<Input>,
    /// Whatever has read an earlier revision of the subject is stale.
    pub revision: usize,
    /// The first moment at which the same inputs may give other rows.
    pub expires: Option<Time>,
}

impl ReadModel<'_> {
    /// Saves what was derived up to the time `at` from subjects of the ledger `network`; `None` for one that is gone.
    pub fn save(self, network: &Hash, at: Time, subjects: &[(StaleSubject, Option<DerivedRows>)]) -> Result<()> {
        self.0.write(|views| {
            let ledger = intern(views, &network.to_string())?;
            // First, so that no collision of inputs lets a subject outdate itself for ever.
            for (stale, rows) in subjects {
                for earlier in 0..rows.as_ref().map_or(0, |rows| rows.revision) {
                    changes::mark_readers(views, Input::revision(&stale.subject, earlier))?;
                }
            }
            let hidden = hidden::ids(views)?;
            let mut related = Vec::new();
            let mut inputs = Vec::new();
            for (stale, rows) in subjects {
                let is_hidden = u32::try_from(stale.id).is_ok_and(|id| hidden.contains(id));
                let Some(rows) = rows.as_ref().filter(|_| !is_hidden) else {
                    forget(views, stale)?;
                    continue;
                };
                replace_rows(views, stale, rows)?;
                related.push((stale.id, rows.relations.as_slice()));
                // A change of the subject itself is found by its id.
                let own = Input::subject(&stale.subject);
                let others = rows.inputs.iter().filter(|input| **input != own);
                inputs.extend(others.map(|input| (input.0, stale.id)));
                let row_type = stale.subject.type_name();
                let expires = rows.expires.map(Time::millis);
                let sql = "INSERT INTO derived VALUES(?1, ?2, ?3, ?4, ?5)";
                views.execute_cached(sql, params![stale.id, ledger, row_type, at.millis(), expires])?;
            }
            relations::insert(views, &related)?;
            insert_sorted(views, "inputs", inputs)?;
            views.execute_cached("UPDATE model_progress SET latest = max(latest, ?1)", [at.millis()])?;
            Ok(())
        })
    }
}

/// Removes a subject's rows, and adds its new ones apart from the relations and inputs.
fn replace_rows(views: &Connection, stale: &StaleSubject, rows: &DerivedRows) -> Result<()> {
    let id = stale.id;
    let row_type = stale.subject.type_name();
    remove_rows(views, id)?;
    money::insert(views, id, &rows.money)?;
    sales::insert(views, id, &rows.sales)?;
    moves::insert(views, id, &rows.stock)?;
    if let Some(document) = &rows.document {
        document.insert(views, id, row_type)?;
    }
    views.execute_cached("DELETE FROM stale WHERE type = ?1 AND id = ?2", params![row_type, id])?;
    Ok(())
}

pub(super) fn remove_rows(views: &Connection, id: i64) -> Result<()> {
    if views.execute_cached("DELETE FROM derived WHERE id = ?1", [id])? > 0 {
        relations::remove(views, id)?;
        for table in TABLES {
            views.execute_cached(&format!("DELETE FROM {table} WHERE id = ?1"), [id])?;
        }
    }
    Ok(())
}

/// Removes a subject that was rejected, or that has another id now that it is confirmed.
pub(super) fn forget(views: &Connection, stale: &StaleSubject) -> Result<()> {
    replace_rows(views, stale, &DerivedRows::default())?;
    views.execute_cached("DELETE FROM unconfirmed WHERE id = ?1", [stale.id])?;
    Ok(())
}
