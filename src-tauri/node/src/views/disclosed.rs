//! Holds what disclosures say of other firms' lots and items, whose records a light node may not read. Their rows are
//! written from it, so that they can be listed and searched and their recalls reach shipments and products.

use super::rows::RowWriter;
use super::{VIEWS_FILE, Views, recalls};
use crate::error::{NodeError, Result};
use crate::inputs::{self, Input};
use crate::store::{Sql, Store};
use ledger::Subject;
use rusqlite::Connection;
use std::collections::{BTreeSet, HashMap};
use systems::projection::DisclosedGoods;
use systems::{HasSubjectType, SubjectType};

/// What is stored about a subject.
pub fn disclosed_goods(views: &Connection, subject: &Subject) -> Result<Option<DisclosedGoods>> {
    if !matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item) {
        return Ok(None);
    }
    let sql = "SELECT goods FROM disclosed WHERE subject = ?1";
    let text: Option<String> = views.query_optional(sql, [subject.as_str()])?;
    let goods = text.map(|text| serde_json::from_str(&text)).transpose();
    goods.map_err(|error| NodeError::damaged(VIEWS_FILE, error))
}

/// The value of the column `recall` for disclosed goods.
pub fn recall_column(goods: &DisclosedGoods) -> &'static str {
    match goods
        .recalls()
        .map(|recall| recall.names.contains(&goods.subject))
        .max()
    {
        Some(true) => "own",
        Some(false) => "inherited",
        None if goods.current => "",
        None => recalls::UNKNOWN,
    }
}

/// Stores goods unless the same or newer ones are stored; false if nothing changes.
fn store(views: &Connection, goods: &DisclosedGoods) -> Result<bool> {
    if disclosed_goods(views, &goods.subject)?.is_some_and(|known| known == *goods || known.as_of > goods.as_of) {
        return Ok(false);
    }
    let text = serde_json::json!(goods).to_string();
    views.execute_cached(
        "REPLACE INTO disclosed VALUES(?1, ?2)",
        [goods.subject.as_str(), text.as_str()],
    )?;
    if let Some(lot) = goods.facts.as_ref().and_then(|facts| facts.lot.as_ref()) {
        recalls::insert_link(views, &goods.subject, lot)?;
    }
    Ok(true)
}

impl Views {
    /// What a disclosure says of a lot or item.
    pub fn disclosed_goods(&self, subject: &Subject) -> Result<Option<DisclosedGoods>> {
        inputs::note(|| Input::subject(subject));
        self.read_unindexed(|views| disclosed_goods(views, subject))
    }

    /// All subjects whose rows come from disclosures.
    pub fn disclosed_subjects(&self) -> Result<BTreeSet<Subject>> {
        let found: Vec<String> = self.read(|views| views.query_column("SELECT subject FROM disclosed", []))?;
        Ok(found.iter().filter_map(|subject| subject.parse().ok()).collect())
    }

    /// The shipments that hold these goods, and the lots and items made directly from them.
    pub fn derived_from(&self, goods: &Subject) -> Result<Vec<Subject>> {
        self.read_links(goods, |views| recalls::derived_from(views, goods))
    }

    /// The shipments that hold items of a lot.
    pub fn shipments_of_items(&self, lot: &Subject) -> Result<Vec<Subject>> {
        self.read_links(lot, |views| recalls::shipments_of_items(views, lot))
    }

    /// The items that a shipment holds, each with its lot.
    pub fn lots_of_items(&self, shipment: &Subject) -> Result<HashMap<String, String>> {
        self.read_links(shipment, |views| recalls::lots_of_items(views, shipment))
    }

    /// How many items of a lot are not void.
    pub fn count_items(&self, lot: &Subject) -> Result<i64> {
        self.read_links(lot, |views| recalls::count_items(views, lot))
    }

    /// The items of a lot that a recall names.
    pub fn recalled_items(&self, product: &Subject, lot: &Subject) -> Result<Vec<Subject>> {
        self.read_links(lot, |views| recalls::recalled_items(views, product, lot))
    }

    /// For the read model, a change of these links is one of the lot or item.
    fn read_links<T>(&self, goods: &Subject, run_query: impl FnOnce(&Connection) -> Result<T>) -> Result<T> {
        if goods.is_a(SubjectType::Product) {
            return self.read(run_query);
        }
        inputs::note(|| Input::subject(goods));
        self.require_current()?;
        self.read_unindexed(run_query)
    }

    /// Stores `goods`, forgets `readable`, whose rows come from the ledger again, and returns the subjects that changed.
    pub fn set_disclosed(
        &self,
        ledger: &Store,
        goods: &[DisclosedGoods],
        readable: &[Subject],
    ) -> Result<BTreeSet<Subject>> {
        self.write(|views| {
            let mut changed = BTreeSet::from_iter(readable.iter().cloned());
            for subject in readable {
                views.execute_cached("DELETE FROM disclosed WHERE subject = ?1", [subject.as_str()])?;
                if let Some(stored) = ledger.subject(subject)? {
                    recalls::link_sources(views, subject, &stored.entry.state)?;
                }
            }
            for one in goods {
                if store(views, one)? {
                    changed.insert(one.subject.clone());
                }
            }
            RowWriter::new(views, ledger).rewrite_goods(&changed)?;
            Ok(changed)
        })
    }
}
