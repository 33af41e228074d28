//! Warns on Home of long stays at borders, delays that only the estimate shows, and deadlines that are about to be
//! missed. It estimates once for all shipments in the same situation, and reads none of their records.

use super::HOUR_MILLIS;
use super::derive::{AT_BORDER, DEADLINE_AHEAD, DUE_AHEAD, Run};
use super::dwell::Crossing;
use super::estimate::estimate;
use super::history::History;
use super::journey::Situation;
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use ledger::{Subject, Time};
use node::model::{ReadModel, Related};
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::Row;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::Role;

/// Adds the warnings of all open shipments, the earliest first. The read model must be current.
pub fn add_entries(workspace: &Workspace, now: Time, home: &mut Home) -> Result<()> {
    let model = workspace.node.read_model();
    let history = History::stored(model);
    let mut outlook = Outlook { model, history, now };
    let mut entries = outlook.long_stays()?;
    entries.extend(outlook.deadlines_at_risk()?);
    entries.extend(outlook.likely_delays()?);
    entries.order_by(|a, b| a.time.cmp(&b.time));
    let rows = Vec::from_iter(entries.iter_mut().filter_map(|entry| entry.row.as_mut()));
    if !rows.is_empty() {
        workspace
            .node
            .with_outbox(|tables| names::refresh_rows(workspace, tables, rows))?;
    }
    home.watch.extend(entries);
    Ok(())
}

fn parse<T: DeserializeOwned>(text: &str) -> Result<T> {
    serde_json::from_str(text).map_err(UserError::bad_reply)
}

/// Its row is completed later.
fn shipment_entry(code: &str, shipment: &Subject, millis: i64) -> HomeEntry {
    let time = Time::from_millis(millis).ok().map(|time| time.to_string());
    home_entry(code, Some(Row::from_subject(shipment)), time, &[])
}

/// Makes an entry lead to the board, filtered by a run.
fn lead_to_run(entry: &mut HomeEntry, (conveyance, day): Run) {
    entry.values.insert("conveyance".to_owned(), conveyance);
    entry.values.insert("run".to_owned(), day);
    (entry.subject, entry.row) = (None, None);
}

/// The shipments that have stood at one station for too long.
struct Queue {
    longest: Related,
    place: LocalText,
    count: u32,
    /// The run of all, if they have the same.
    run: Option<Run>,
}

struct Outlook<'a> {
    model: ReadModel<'a>,
    history: History<'a>,
    now: Time,
}

impl Outlook<'_> {
    fn arrival_millis(&mut self, situation: &Situation) -> Result<i64> {
        let estimate = estimate(situation, &mut self.history, self.now)?;
        Ok(situation.cautious_arrival(estimate.as_ref(), self.now).millis())
    }

    fn first(&self, role: Role, target: &str) -> Result<Option<Related>> {
        Ok(self.model.related(role.name, target, 0, 1)?.rows.pop())
    }

    fn below(&self, role: Role, target: &str, rank: i64) -> Result<Vec<Related>> {
        let count = self.model.count_below(role.name, target, rank)?;
        Ok(self.model.related(role.name, target, 0, count)?.rows)
    }

    /// One entry for all that wait at a station. It opens their run, or else the shipment that has waited longest.
    fn long_stays(&mut self) -> Result<Vec<HomeEntry>> {
        let mut queues = BTreeMap::<String, Queue>::new();
        for (target, since) in self.model.lowest_ranks(AT_BORDER.name)? {
            let (crossing, place, run): (Crossing, LocalText, Option<Run>) = parse(&target)?;
            let (hours, _) = crossing.limit(&mut self.history)?;
            // Only whole hours count.
            let latest = self.now.millis() - (hours + 1) * HOUR_MILLIS;
            if since <= latest
                && let Some(first) = self.first(AT_BORDER, &target)?
            {
                let queue = queues.entry(crossing.station).or_insert_with(|| Queue {
                    longest: first.clone(),
                    place,
                    count: 0,
                    run: run.clone(),
                });
                queue.count += self.model.count_below(AT_BORDER.name, &target, latest + 1)?;
                if queue.run != run {
                    queue.run = None;
                }
                if first.rank < queue.longest.rank {
                    queue.longest = first;
                }
            }
        }
        let entries = queues.into_values().map(|queue| {
            let mut entry = shipment_entry("dwell", &queue.longest.subject, queue.longest.rank);
            entry.values.insert("count".to_owned(), queue.count.to_string());
            entry.names.insert("place".to_owned(), queue.place);
            if let Some(run) = queue.run.filter(|_| queue.count > 1) {
                lead_to_run(&mut entry, run);
            }
            entry
        });
        Ok(entries.collect())
    }

    /// One entry for each order or contract. It opens the shipment that arrives last.
    fn deadlines_at_risk(&mut self) -> Result<Vec<HomeEntry>> {
        let mut at_risk = BTreeMap::<String, (i64, HomeEntry)>::new();
        for (target, earliest) in self.model.lowest_ranks(DEADLINE_AHEAD.name)? {
            let arrival = self.arrival_millis(&parse(&target)?)?;
            if arrival <= earliest {
                continue;
            }
            for missed in self.below(DEADLINE_AHEAD, &target, arrival)? {
                let (subject, number, party, by): (String, String, LocalText, Time) =
                    parse(&missed.data.unwrap_or_default())?;
                if at_risk.get(&subject).is_none_or(|(latest, _)| *latest < arrival) {
                    let mut entry = shipment_entry("deadline-at-risk", &missed.subject, by.millis());
                    entry.values.insert("contract".to_owned(), number);
                    entry.names.insert("party".to_owned(), party);
                    at_risk.insert(subject, (arrival, entry));
                }
            }
        }
        Ok(at_risk.into_values().map(|(_, entry)| entry).collect())
    }

    /// One entry for a shipment, or for all on one run.
    fn likely_delays(&mut self) -> Result<Vec<HomeEntry>> {
        let mut entries = Vec::new();
        let mut runs = BTreeMap::<Run, (Subject, i64, u32)>::new();
        for (target, earliest) in self.model.lowest_ranks(DUE_AHEAD.name)? {
            let (situation, run): (Situation, Option<Run>) = parse(&target)?;
            let arrival = self.arrival_millis(&situation)?;
            if arrival <= earliest {
                continue;
            }
            let Some(run) = run else {
                let late = self.below(DUE_AHEAD, &target, arrival)?;
                entries.extend(
                    late.iter()
                        .map(|late| shipment_entry("likely-late", &late.subject, arrival)),
                );
                continue;
            };
            if let Some(first) = self.first(DUE_AHEAD, &target)? {
                let (_, latest, count) = runs.entry(run).or_insert((first.subject, arrival, 0));
                *latest = arrival.max(*latest);
                *count += self.model.count_below(DUE_AHEAD.name, &target, arrival)?;
            }
        }
        for (run, (shipment, arrival, count)) in runs {
            let mut entry = shipment_entry("likely-late", &shipment, arrival);
            if count > 1 {
                "run-likely-late".clone_into(&mut entry.code);
                entry.values.insert("count".to_owned(), count.to_string());
                lead_to_run(&mut entry, run);
            }
            entries.push(entry);
        }
        Ok(entries)
    }
}
