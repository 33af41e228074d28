//! Asks about statuses that do not fit their route or their history. Freight may be reported at an unknown place that
//! could be its port of discharge. A parcel may be reported as moving after its delivery or return.

use super::sheet::SheetEvents;
use crate::files::report::remark::Remark;
use base::error::Result;
use formats::answers::{Answers, Question, question_id};
use formats::status_words::parcels as words;
use ledger::Subject;
use parcels::tracking::ParcelReport;
use parcels::tracking::conflicts::{self, Conflict, ConflictKind, Resolution};
use shipping::tracking::unknown_ports::{self, DISCHARGE_PLACE, SAME, UnknownPort};
use std::collections::{BTreeMap, BTreeSet};
use trade::consumers::types::ParcelStatus;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;

/// More parcels with the same conflict share one question, since the cause is then the carrier's wording.
const MAX_ASKED_SINGLY: usize = 10;

/// Moves events to the port of discharge if the user says that their unknown place lies in it. Until then they wait.
pub(super) fn check_ports(workspace: &Workspace, answers: &Answers, read: &mut SheetEvents) -> Result<()> {
    let found = unknown_ports::find(workspace, &read.events)?;
    let pair = |unknown: &UnknownPort| unknown_ports::question_value(&unknown.name, &unknown.port.name);
    let decisive: BTreeSet<String> = found.iter().filter(|unknown| unknown.is_decisive).map(pair).collect();
    let mut waiting = BTreeMap::new();
    let mut placed = BTreeSet::new();
    for unknown in found {
        let value = pair(&unknown);
        // A place is worth a question only if some event there would end the carriage. An existing answer always
        // applies.
        if !decisive.contains(&value) && !answers.has_answer(&question_id(DISCHARGE_PLACE, &value)) {
            continue;
        }
        let event = &mut read.events[unknown.position];
        let answer = answers.ask(Question {
            topic: DISCHARGE_PLACE,
            value: &value,
            row: Some(event.row),
            choices: &unknown_ports::CHOICES,
            is_remembered: true,
            ..Question::default()
        });
        if answer.is_none() {
            waiting.insert(event.row, Remark::open_question("place", DISCHARGE_PLACE, &value, ""));
        } else if answer.as_deref() == Some(SAME) {
            event.place = Some(unknown.port);
            placed.insert(unknown.name);
        }
    }
    read.notes.retain(|note| !placed.contains(&note.value));
    for event in std::mem::take(&mut read.events) {
        match waiting.get(&event.row) {
            Some(remark) => read.unread.push((event, remark.clone())),
            None => read.events.push(event),
        }
    }
    Ok(())
}

fn question_about(kind: ConflictKind, orders: &str) -> Question<'_> {
    let which_is_right = |topic| Question {
        topic,
        value: orders,
        choices: &["earlier", "later", "both"],
        ..Question::default()
    };
    match kind {
        ConflictKind::AfterDelivery => which_is_right("after-delivery"),
        ConflictKind::AfterReturn => which_is_right("after-return"),
        ConflictKind::SuddenReturn => which_is_right("sudden-return"),
        ConflictKind::Collection => Question {
            topic: "collection",
            value: "rows",
            choices: &["recipient", "carrier"],
            is_remembered: true,
            ..Question::default()
        },
    }
}

/// Pairs each conflict with the text that identifies its question. A parcel's later conflicts carry the number of their
/// round, so that each gets its own answer.
fn with_values(found: Vec<Conflict>, round: u32) -> Vec<(Conflict, String)> {
    let mut by_kind = BTreeMap::<ConflictKind, Vec<Conflict>>::new();
    for conflict in found {
        by_kind.entry(conflict.kind).or_default().push(conflict);
    }
    let mut named = Vec::new();
    for alike in by_kind.into_values() {
        let shared =
            (alike.len() > MAX_ASKED_SINGLY).then(|| format!("{} … ({})", number_of(&alike[0].order), alike.len()));
        for conflict in alike {
            let orders = shared.clone().unwrap_or_else(|| number_of(&conflict.order));
            let value = if round > 1 {
                format!("{orders} [{round}]")
            } else {
                orders
            };
            named.push((conflict, value));
        }
    }
    named
}

/// Turns the pick-ups among these rows into deliveries, once the user has said that the recipient collected the parcel.
fn deliver_collected(reports: &mut [ParcelReport], rows: &BTreeSet<u32>) {
    for report in reports.iter_mut().filter(|report| rows.contains(&report.row)) {
        if report.status == ParcelStatus::InTransit && words::read(&report.text, &[]).is_pick_up {
            report.status = ParcelStatus::Delivered;
            report.reading = None;
        }
    }
}

/// Notes in the reports which events the user calls wrong. An answer changes a history, so that is checked again until
/// no conflict is left or one stays open. Returns the rows that wait, each with its order's number.
pub(super) fn check_histories(
    workspace: &Workspace,
    answers: &Answers,
    reports: &mut [ParcelReport],
) -> Result<BTreeMap<u32, (String, Remark)>> {
    let mut waiting = BTreeMap::new();
    let mut resolutions = BTreeMap::<Subject, Resolution>::new();
    let mut unchecked: BTreeSet<Subject> = reports.iter().map(|report| report.order.clone()).collect();
    let mut round = 0;
    while !unchecked.is_empty() {
        round += 1;
        let due = reports.iter().filter(|report| unchecked.contains(&report.order));
        let found = conflicts::find(workspace, due, &resolutions)?;
        unchecked.clear();
        let mut collected = BTreeSet::<u32>::new();
        for (conflict, value) in with_values(found, round) {
            let question = question_about(conflict.kind, &value);
            let mut resolution = resolutions.remove(&conflict.order).unwrap_or_default();
            resolution.rows.extend(&conflict.rows);
            let number = number_of(&conflict.order);
            let mut answer = None;
            for row in &conflict.rows {
                answer = answers.ask(Question {
                    row: Some(*row),
                    ..question
                });
            }
            // The answer names the events that are right, and the others are overruled. `both` and `carrier` keep all.
            match answer.as_deref() {
                Some("earlier") => resolution.overruled.extend(conflict.later),
                Some("later") => resolution.overruled.extend(conflict.earlier),
                Some("recipient") => {
                    collected.extend(conflict.rows);
                    resolution.accepted.extend(conflict.earlier);
                }
                Some(_) => resolution.accepted.extend(conflict.earlier),
                // The answered rows wait too, so that each question keeps its number in the next import.
                None => {
                    let remark = Remark::open_question("event", question.topic, question.value, "");
                    let held = resolution.rows.iter();
                    waiting.extend(held.map(|row| (*row, (number.clone(), remark.clone()))));
                    continue;
                }
            }
            unchecked.insert(conflict.order.clone());
            resolutions.insert(conflict.order, resolution);
        }
        deliver_collected(reports, &collected);
    }
    for report in reports {
        report.overruled = resolutions.remove(&report.order).unwrap_or_default().overruled;
    }
    Ok(waiting)
}
