//! Stores the entries of Home that concern one subject: each is a relation to its column and group.

use super::Derivation;
use crate::hooks::home_types::HomeEntry;
use crate::hooks::system::HomeColumn;
use base::error::{Result, UserError};
use ledger::Subject;
use ledger::Time;
use node::model::{ReadModel, Related, Relation};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;
use systems::shared::goods::LocalText;

/// Below the rank of any time.
const COSTS_FIRST: i64 = i64::MIN / 2;
/// The ranks that the costs of one currency have among them.
const RANKS_PER_CURRENCY: i64 = 1 << 44;

/// An entry without its row: its code, its subject if that is another, its time, values and names.
#[derive(Serialize, Deserialize)]
struct StoredTask(
    String,
    Option<Subject>,
    Option<String>,
    BTreeMap<String, String>,
    BTreeMap<String, LocalText>,
);

fn millis_of(entry: &HomeEntry) -> Option<i64> {
    entry.time.as_ref()?.parse().ok().map(Time::millis)
}

/// Amounts in different currencies cannot be compared, so each currency has its own range of ranks.
fn ranks_of(currency: &str) -> Range<i64> {
    let letters = currency.bytes().take(3);
    let index = letters.fold(0_i64, |index, letter| index * 32 + i64::from(letter % 32));
    let start = COSTS_FIRST + index * RANKS_PER_CURRENCY;
    start..start + RANKS_PER_CURRENCY
}

fn cost_rank((amount, currency): (i64, &str)) -> i64 {
    ranks_of(currency).end - amount.clamp(1, RANKS_PER_CURRENCY)
}

impl Derivation<'_> {
    /// Puts an entry on Home: in its group the costliest come first, then the earliest. It is shown with the current row
    /// of its subject, which by default is the one being derived.
    pub fn add_task(&self, column: HomeColumn, entry: HomeEntry) {
        let by_cost = entry.cost().map(cost_rank);
        self.push_task(column, by_cost.or_else(|| millis_of(&entry)), entry);
    }

    /// Like [`Self::add_task`], the latest first.
    pub fn add_news(&self, column: HomeColumn, entry: HomeEntry) {
        self.push_task(column, millis_of(&entry).map(|millis| -millis), entry);
    }

    fn push_task(&self, column: HomeColumn, rank: Option<i64>, entry: HomeEntry) {
        let target = entry.group();
        let other = entry.subject.filter(|subject| subject != self.subject);
        let task = StoredTask(entry.code, other, entry.time, entry.values, entry.names);
        self.rows.borrow_mut().relations.push(Relation {
            role: column.name(),
            target,
            rank: rank.unwrap_or_else(|| self.newest_first()),
            data: Some(serde_json::json!(task).to_string()),
        });
    }
}

/// The tasks at some positions of a group, without their rows. Those with a cost in `main_currency` come first.
pub fn page(
    model: ReadModel<'_>,
    column: HomeColumn,
    group: &str,
    main_currency: &str,
    positions: Range<u32>,
) -> Result<Vec<HomeEntry>> {
    let ranks = ranks_of(main_currency);
    let start = model.count_below(column.name(), group, ranks.start)?;
    let end = model.count_below(column.name(), group, ranks.end)?.max(start);
    let mut tasks = Vec::new();
    for (offset, limit) in stored_pages(start..end, positions) {
        tasks.extend(stored_page(model, column, group, offset, limit)?);
    }
    Ok(tasks)
}

/// The offsets and limits that give `positions` of a list in which the stored positions `first` come first.
fn stored_pages(first: Range<u32>, positions: Range<u32>) -> Vec<(u32, u32)> {
    let mut pages = Vec::new();
    let mut passed = 0;
    for part in [first.start..first.end, 0..first.start, first.end..u32::MAX] {
        let length = part.end - part.start;
        let from = positions.start.saturating_sub(passed).min(length);
        let to = positions.end.saturating_sub(passed).min(length);
        if from < to {
            pages.push((part.start + from, to - from));
        }
        passed += length;
    }
    pages
}

fn stored_page(
    model: ReadModel<'_>,
    column: HomeColumn,
    group: &str,
    offset: u32,
    limit: u32,
) -> Result<Vec<HomeEntry>> {
    let parse = |related: Related| {
        let StoredTask(code, other, time, values, names) =
            serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        let subject = other.or(Some(related.subject));
        Ok(HomeEntry {
            code,
            subject,
            row: None,
            draft: None,
            time,
            values,
            names,
            further: None,
        })
    };
    model
        .related(column.name(), group, offset, limit)?
        .rows
        .into_iter()
        .map(parse)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn costs_rank_within_their_currency_and_pages_begin_with_the_main_one() {
        let ranks = [(i64::MAX, "CNY"), (0, "CNY"), (900, "EUR"), (5, "EUR"), (70, "USD")].map(cost_rank);
        assert!(ranks.is_sorted());
        assert_eq!(
            ranks.map(|rank| ranks_of("EUR").contains(&rank)),
            [false, false, true, true, false]
        );
        assert_eq!(stored_pages(2..4, 0..3), [(2, 2), (0, 1)]);
        assert_eq!(stored_pages(2..4, 3..6), [(1, 1), (4, 2)]);
        assert_eq!(stored_pages(0..0, 0..u32::MAX), [(0, u32::MAX)]);
    }
}
