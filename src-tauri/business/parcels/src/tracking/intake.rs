//! Takes in what a carrier reports of many parcels.
//! Files repeat a parcel's whole history, so only new entries are signed, and few of those that repeat a status. A
//! *mere notice* is a report with neither a status nor trouble.

use super::conflicts::EventKey;
use super::history::{Entry, History, Wording};
use super::{MINUTE_MILLIS, records};
use crate::selection::{CHUNK, Exclusive, Run};
use base::error::{ErrorCode, Result};
use ledger::{DAY_MILLIS, Subject, Time};
use shipping::journey::origin::UsedReading;
use shipping::journey::times;
use std::collections::{BTreeMap, BTreeSet};
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage, ParcelStatus};
use trade::shipments::steps::country_place;
use workspace::open_ledger::Workspace;
use workspace::records::compose::Composer;

/// Characters kept of a place or a text.
const MAX_CHARS: usize = 200;
/// New events of one parcel in one file.
const MAX_NEW: usize = 40;
/// The tolerance for a reported time, which may lack the hour and be in another zone than assumed.
const SLACK_MILLIS: i64 = 2 * DAY_MILLIS;

/// A row of a carrier's sheet.
pub struct ParcelReport {
    pub row: u32,
    pub order: Subject,
    pub status: ParcelStatus,
    /// It is a notice of trouble.
    pub needs_attention: bool,
    /// A time with an offset, a local time, or a day.
    pub time: String,
    /// The country of the place, if known.
    pub country: Option<String>,
    pub place: String,
    pub text: String,
    /// The reading that gave the text its meaning; none if the text may name a person.
    pub reading: Option<UsedReading>,
    /// Events of its parcel that a person has called wrong.
    pub overruled: Vec<EventKey>,
}

impl ParcelReport {
    pub(super) fn entry(&self, at: Time, history: &History) -> Entry {
        let cut = |text: &str| String::from_iter(text.chars().take(MAX_CHARS));
        Entry {
            at,
            status: self.status,
            needs_attention: self.needs_attention,
            country: self.country.clone(),
            by_hand: false,
            label: None,
            revision: history.reported_revision((at, self.status)),
            reading: self.reading.clone(),
            wording: Wording {
                place: cut(&self.place),
                text: cut(&self.text),
            },
            source: String::new(),
            record: None,
        }
    }
}

#[derive(Default)]
pub struct ParcelIntake {
    /// The rows that are signed.
    pub new: BTreeSet<u32>,
    /// By row: the shop's number of the order, and the reason.
    pub refused: BTreeMap<u32, (String, String)>,
    /// Likewise for rows whose tracking number is not saved.
    pub unnumbered: BTreeMap<u32, (String, String)>,
    /// How many orders get a tracking number.
    pub numbered: usize,
    /// How many of the reported parcels have each status afterwards.
    pub statuses: BTreeMap<ParcelStatus, u32>,
    /// The shop's numbers of orders that travel although they are not shipped here.
    pub unshipped: Vec<String>,
}

/// Spreadsheets drop the seconds when they save, and the row must remain the same event.
pub(super) fn to_minute(time: Time) -> Time {
    time.plus_millis(-time.millis().rem_euclid(MINUTE_MILLIS))
}

/// The time of an event, local to its country or else to the destination. A time in the future or before the order was
/// placed is refused.
pub(super) fn resolve(workspace: &Workspace, order: &ConsumerOrder, text: &str, country: Option<&str>) -> Result<Time> {
    let place = country_place(country.unwrap_or(&order.sale.country));
    let at = times::resolve(text, &[&place])
        .ok_or_else(|| ErrorCode::StatusTime.with("value", text))?
        .time;
    if at > workspace.clock.now().plus_millis(SLACK_MILLIS) {
        return Err(ErrorCode::StatusFuture.into());
    }
    match times::resolve(&order.sale.ordered_on, &[&place]) {
        Some(ordered) if at.plus_millis(SLACK_MILLIS) < ordered.time => Err(ErrorCode::ParcelStatusEarly
            .with("value", text)
            .with("ordered", &order.sale.ordered_on)),
        _ => Ok(to_minute(at)),
    }
}

/// Drops the unsigned events inside a run of one status. The first says since when the status holds, and the last how
/// fresh the news is. Of a final status, only the first is kept.
fn drop_repeats(history: &mut History) {
    // A notice matters only as the latest sign of life.
    let newest = history.standing().last().map(|entry| (entry.at, entry.status));
    history
        .entries
        .retain(|key, entry| !entry.is_mere_notice() || entry.record.is_some() || Some(*key) == newest);
    let all = Vec::from_iter(history.standing());
    let mut repeats = Vec::new();
    for run in all.chunk_by(|a, b| a.status == b.status && a.needs_attention == b.needs_attention) {
        let is_final = matches!(
            run[0].status,
            ParcelStatus::Delivered | ParcelStatus::Returned | ParcelStatus::Lost
        );
        let end = if is_final { run.len() } else { run.len() - 1 };
        let inner = run.iter().take(end).skip(1);
        repeats.extend(
            inner
                .filter(|entry| entry.record.is_none())
                .map(|entry| (entry.at, entry.status)),
        );
    }
    for key in repeats {
        history.entries.remove(&key);
    }
}

impl ParcelIntake {
    /// Adds reports to a history, and returns the rows for which something is to be signed.
    fn add(
        &mut self,
        run: &Run<'_>,
        order: &ConsumerOrder,
        history: &mut History,
        source: &str,
        reports: &[&ParcelReport],
    ) -> Vec<u32> {
        let mut added = Vec::new();
        for report in reports {
            let status = report.status;
            let is_mere_notice = status == ParcelStatus::Notice && !report.needs_attention;
            match resolve(run.workspace, order, &report.time, report.country.as_deref()) {
                // A mere notice with a future or unreadable time is skipped, since the time may be a forecast.
                Ok(at) if is_mere_notice && at > run.workspace.clock.now() => {}
                Err(_) if is_mere_notice => {}
                Ok(at) => {
                    let entry = Entry {
                        source: source.chars().take(MAX_CHARS).collect(),
                        ..report.entry(at, history)
                    };
                    if history.insert(entry) {
                        added.push((report.row, (at, status)));
                    }
                }
                Err(error) => {
                    self.refused
                        .insert(report.row, (order.sale.number.clone(), error.message(run.language)));
                }
            }
        }
        for key in reports.iter().flat_map(|report| &report.overruled) {
            history.overrule(*key);
        }
        drop_repeats(history);
        added.retain(|(_, key)| history.entries.contains_key(key));
        let events = history.events();
        let mut rows = Vec::from_iter(added.into_iter().map(|(row, _)| row));
        if let Some(last) = events.last() {
            *self.statuses.entry(last.status).or_default() += 1;
            if last.status != ParcelStatus::Announced && order.shipment.is_none() && !order.sale.is_shipped_elsewhere {
                self.unshipped.push(order.sale.number.clone());
            }
        }
        // A parcel that was reported as delivered before it was shipped here still needs its delivery signed.
        if rows.is_empty() && order.stage == ParcelStage::Shipped && records::is_delivered(&events) {
            rows.extend(reports.last().map(|report| report.row));
        }
        rows
    }
}

/// A report holds for every order in its box.
fn group_by_order<'a>(
    workspace: &Workspace,
    reports: &'a [ParcelReport],
) -> Result<BTreeMap<Subject, Vec<&'a ParcelReport>>> {
    let mut named = BTreeMap::<Subject, Vec<&ParcelReport>>::new();
    for report in reports {
        named.entry(report.order.clone()).or_default().push(report);
    }
    let pending = workspace.pending();
    let mut all = named.clone();
    for (subject, own) in &named {
        for other in consumers::in_same_box(&pending, &consumers::require(&pending, subject)?)? {
            all.entry(other).or_default().extend_from_slice(own);
        }
    }
    Ok(all)
}

/// Finds the reports that are new, and signs them if `signs`. Taking them in again changes nothing.
pub fn take_in(workspace: &Workspace, source: &str, reports: &[ParcelReport], signs: bool) -> Result<ParcelIntake> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = signs.then(|| exclusive.0.lock());
    let mut run = Run::new(workspace)?;
    let by_order = group_by_order(workspace, reports)?;
    let mut intake = ParcelIntake::default();
    for chunk in Vec::from_iter(&by_order).chunks(CHUNK) {
        let pending = workspace.pending();
        let mut composer = Composer::new(workspace);
        let mut signed = Vec::new();
        let orders = chunk.iter().map(|(order, _)| consumers::require(&pending, order));
        let orders = orders.collect::<Result<Vec<_>>>()?;
        for (order, (_, reports)) in orders.iter().zip(chunk) {
            let history = if signs {
                History::read_with_wording(&pending, order)
            } else {
                History::read(&pending, order)
            };
            let history = history.and_then(|mut history| {
                let rows = intake.add(&run, order, &mut history, source, reports);
                if rows.len() > MAX_NEW {
                    Err(ErrorCode::StatusTooMany.with("most", MAX_NEW))
                } else {
                    Ok((history, rows))
                }
            });
            match history {
                Ok((history, rows)) => {
                    if signs && !rows.is_empty() {
                        signed.push((order, records::sign(&pending, &mut composer, order, &history)));
                    }
                    intake.new.extend(rows);
                }
                Err(error) => signed.push((order, Err(error))),
            }
        }
        run.submit(signed)?;
    }
    for problem in run.problems {
        for report in by_order.get(&problem.order).into_iter().flatten() {
            intake.new.remove(&report.row);
            intake
                .refused
                .insert(report.row, (problem.number.clone(), problem.reason.clone()));
        }
    }
    if signs {
        workspace.node.wait_for_views();
    }
    Ok(intake)
}
