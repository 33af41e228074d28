//! Compares reviews and Home with the table, and collects all cells that are wrong.

use super::firms::{Firm, items};
use super::table::{self, Cell, Fact};
use super::trade::Trade;
use goods::concerns::types::Decision;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use test_support::TIMEOUT;

/// Once the test has failed, it waits only to make its report complete.
const TIMEOUT_AFTER_FAILURE: Duration = Duration::from_secs(25);
const SHORTEST_PAUSE: Duration = Duration::from_millis(500);
const CLEAN: Cell = Cell::DoesNotApply("nothing stands against the goods");

#[derive(Default)]
pub struct Report {
    pub wrong: Vec<String>,
}

impl Report {
    /// Repeats the checks that find something wrong, since facts reach a light desktop one by one.
    pub fn settle<T>(&mut self, mut open: Vec<T>, check: impl Fn(&T) -> Vec<String>) {
        let started = Instant::now();
        let timeout = if self.wrong.is_empty() {
            TIMEOUT
        } else {
            TIMEOUT_AFTER_FAILURE
        };
        loop {
            let mut wrong = Vec::new();
            open.retain(|one| {
                let before = wrong.len();
                wrong.extend(check(one));
                wrong.len() > before
            });
            if open.is_empty() || started.elapsed() > timeout {
                self.wrong.extend(wrong);
                return;
            }
            std::thread::park_timeout(SHORTEST_PAUSE.max(started.elapsed() / 3));
        }
    }

    /// Checks these columns. What must be shown comes first, so that nothing is absent only because it is late.
    pub fn check_reviews(&mut self, trades: &[Trade<'_>], columns: &[(Decision, Firm)]) {
        let mut shown = Vec::new();
        let mut others = Vec::new();
        for &(decision, firm) in columns {
            for trade in trades {
                let cell = trade.fact.map_or(CLEAN, |fact| table::in_review(fact, decision, firm));
                let list = if cell == Cell::Shown { &mut shown } else { &mut others };
                list.push((trade, decision, firm, cell));
            }
        }
        for cells in [shown, others] {
            self.settle(cells, |&(trade, decision, firm, cell)| {
                let found = check_review(trade, decision, firm, cell).err();
                Vec::from_iter(
                    found.map(|found| format!("{decision:?} by {firm:?}, {:?}: {cell}, but {found}", trade.fact)),
                )
            });
        }
    }
}

/// The kinds that a cell names: its own and no other.
fn expected_kinds(fact: Option<Fact>, cell: Cell) -> BTreeSet<&'static str> {
    BTreeSet::from_iter(fact.filter(|_| cell == Cell::Shown).map(|fact| fact.kind.name()))
}

fn kinds_in<'a>(messages: impl Iterator<Item = &'a Value>, prefix: &str) -> BTreeSet<&'a str> {
    messages
        .filter_map(|one| one["code"].as_str()?.strip_prefix(prefix))
        .collect()
}

fn consequences(review: &Value) -> impl Iterator<Item = &Value> {
    items(&review["records"]).flat_map(|record| items(&record["consequences"]))
}

pub fn unknown_kinds(review: &Value) -> BTreeSet<&str> {
    let notes = consequences(review).filter(|one| one["code"] == "consequence.concerns-unknown");
    notes
        .flat_map(|note| note["values"]["kinds"].as_str().unwrap().split(','))
        .collect()
}

fn check_review(trade: &Trade<'_>, decision: Decision, firm: Firm, cell: Cell) -> Result<(), String> {
    let review = trade.firms.desktop(firm).try_call(trade.review(decision, firm));
    let review = review.map_err(|error| error.to_string())?;
    // A concern only warns, except that recalled goods are not packed.
    if let Some(problem) = items(&review["problems"]).find(|problem| problem["code"] != "recall.blocked-cargo") {
        return Err(problem.to_string());
    }
    let shown = kinds_in(consequences(&review), "consequence.concern-");
    let unknown = unknown_kinds(&review);
    let is_unknown = trade.fact.is_some_and(|fact| unknown.contains(fact.kind.name()));
    let is_right = shown == expected_kinds(trade.fact, cell)
        && is_unknown == matches!(cell, Cell::Unknown(_))
        && unknown.is_empty() != (firm == Firm::LenderWithoutGrant);
    if is_right {
        Ok(())
    } else {
        Err(format!("shown {shown:?}, unknown {unknown:?}"))
    }
}

/// The trades of which a firm's Home does not say what the table does.
pub fn check_home(trades: &[Trade<'_>], firm: Firm) -> Vec<String> {
    let home = trades[0].firms.desktop(firm).call(json!({ "call": "home" }));
    let mut wrong = Vec::new();
    for trade in trades {
        let cell = trade.fact.map_or(CLEAN, |fact| table::on_home(fact, firm));
        let entries = ["now", "waiting", "watch"]
            .into_iter()
            .flat_map(|column| items(&home[column]));
        let entries = entries.filter(|entry| entry["subject"].to_string().contains(&trade.number));
        let shown = kinds_in(entries, "concern-");
        if shown != expected_kinds(trade.fact, cell) {
            wrong.push(format!(
                "Home of {firm:?}, {:?}: {cell}, but shown {shown:?}",
                trade.fact
            ));
        }
    }
    wrong
}
