//! Joins the entries of Home into one task for each subject. What a recall has caused belongs to that recall.

use super::groups::{COLUMNS, add_rows, join_deliveries};
use super::ranking::{self, Rank};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::{HasSubjectType, SubjectType};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::read_model::tasks;

/// A task is not paged, so beyond this many, what a recall has caused stays with its own subject.
const MAX_RECALL_MATTERS: usize = 50;

struct Matter {
    column: HomeColumn,
    rank: Rank,
    /// Its place among all entries, which is its order within its group.
    position: usize,
    entry: HomeEntry,
}

/// Takes the entries out of the columns, with all stored tasks.
fn take_matters(workspace: &Workspace, home: &mut Home, main_currency: &str) -> Result<Vec<Matter>> {
    let model = workspace.node.read_model();
    let now = workspace.clock.now();
    let mut matters = Vec::new();
    for column in COLUMNS {
        let mut entries = std::mem::take(home.column(column));
        for (group, total) in model.targets(column.name(), "")? {
            let mut stored = tasks::page(model, column, &group, main_currency, 0..total)?;
            add_rows(workspace, stored.iter_mut().filter(|task| is_recalled_lot(task)))?;
            join_deliveries(&mut stored);
            entries.extend(stored);
        }
        for entry in entries {
            matters.push(Matter {
                column,
                rank: ranking::rank(column, &entry, main_currency, now),
                position: matters.len(),
                entry,
            });
        }
    }
    Ok(matters)
}

fn is_recalled_lot(entry: &HomeEntry) -> bool {
    entry.code == "recall" && entry.subject.as_ref().is_some_and(|goods| goods.is_a(SubjectType::Lot))
}

/// What an entry is about. A recall and a supplier's invoice have pages, although they are no subjects of the ledger.
fn topic(entry: &HomeEntry) -> Option<String> {
    let invoice = entry.values.get("invoice");
    match (&entry.subject, invoice.filter(|_| entry.code.starts_with("supplier-"))) {
        (Some(subject), Some(invoice)) => Some(format!("{subject} {invoice}")),
        (subject, _) => entry
            .values
            .get("recall")
            .cloned()
            .or_else(|| subject.as_ref().map(Subject::to_string)),
    }
}

/// The recall of recalled goods and of the lots made from them: the id of its case, or else that of its record.
fn recalls_by_goods(workspace: &Workspace, matters: &[Matter]) -> Result<BTreeMap<Subject, String>> {
    let entries = || matters.iter().map(|matter| &matter.entry);
    let mut recalls = BTreeMap::new();
    if entries().any(|entry| entry.values.contains_key("recall")) {
        recalls = recall::cases::page::ids_by_goods(workspace)?;
    }
    let mut by_record = BTreeMap::<&String, Vec<&Subject>>::new();
    for entry in entries() {
        if let Some((record, goods)) = entry.values.get("recall_record").zip(entry.subject.as_ref())
            && !record.is_empty()
        {
            by_record.entry(record).or_default().push(goods);
        }
    }
    for (record, all) in by_record {
        let case = all.iter().find_map(|goods| recalls.get(*goods));
        let recall = case.unwrap_or(record).clone();
        for goods in all {
            recalls.entry(goods.clone()).or_insert_with(|| recall.clone());
        }
    }
    Ok(recalls)
}

/// The matters of each task.
fn by_topic(matters: Vec<Matter>, recalls: &BTreeMap<Subject, String>) -> Vec<Vec<Matter>> {
    let mut alone = Vec::new();
    let mut joined = BTreeMap::<String, Vec<Matter>>::new();
    for matter in matters {
        let Some(own) = topic(&matter.entry) else {
            alone.push(vec![matter]);
            continue;
        };
        let goods = matter.entry.values.get("recalled").unwrap_or(&own);
        let recall_of_goods = goods.parse().ok().and_then(|goods: Subject| recalls.get(&goods));
        let recall = recall_of_goods.unwrap_or(goods).clone();
        let has_room = joined.get(&recall).map_or(0, Vec::len) < MAX_RECALL_MATTERS;
        let key = if has_room { recall } else { own };
        joined.entry(key).or_default().push(matter);
    }
    alone.extend(joined.into_values());
    alone
}

/// The most urgent matter, with the others within it.
fn task_of(mut matters: Vec<Matter>) -> Option<Matter> {
    // A recall precedes the orders and shipments that it concerns.
    let is_concern = |matter: &Matter| matter.entry.values.contains_key("recalled");
    matters.order_by_key(|matter| (matter.rank.urgency, is_concern(matter), matter.rank));
    let mut matters = matters.into_iter();
    let mut first = matters.next()?;
    let further = Vec::from_iter(matters.map(|matter| matter.entry));
    first.entry.further = (!further.is_empty()).then_some(further);
    Some(first)
}

/// Fills the columns with all tasks, the most urgent first. Stored ones may lack their rows.
pub(super) fn join(workspace: &Workspace, home: &mut Home, main_currency: &str) -> Result<()> {
    let matters = take_matters(workspace, home, main_currency)?;
    let recalls = recalls_by_goods(workspace, &matters)?;
    let mut tasks = Vec::from_iter(by_topic(matters, &recalls).into_iter().filter_map(task_of));
    tasks.order_by_key(|task| (task.rank.urgency, task.position));
    for task in tasks {
        home.column(task.column).push(task.entry);
    }
    Ok(())
}
