//! Fills in missing tracking numbers from a carrier's status sheet. An existing number is never replaced. The last-mile
//! number is that of the carrier who delivers in the country of destination.

use super::numbers::{merge, parse_number};
use crate::selection::{CHUNK, Exclusive, Run, problem, sign};
use crate::tracking::numbers::both;
use base::error::Result;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use trade::consumers::types::{ParcelNumbers, ParcelProblem};
use trade::consumers::{self, NUMBERS_FIELD};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::records::compose::Composer;

/// By order: the tracking and the last-mile number of each of its rows, empty where it has no new one.
pub type Reported = BTreeMap<Subject, BTreeSet<[String; 2]>>;

/// The known numbers, completed from the rows; `None` if the rows contradict them or each other.
fn merged(known: &ParcelNumbers, rows: &BTreeSet<[String; 2]>) -> Result<Option<ParcelNumbers>> {
    let mut numbers = known.clone();
    for [tracking, last_mile] in rows {
        let row = ParcelNumbers {
            tracking: parse_number(tracking)?,
            last_mile_tracking: parse_number(last_mile)?,
            ..ParcelNumbers::default()
        };
        if !merge(&mut numbers, &row) {
            return Ok(None);
        }
    }
    Ok(Some(numbers))
}

/// Returns the orders that get a number, and the problems of those that cannot. Signs nothing unless `signs`.
pub fn complete(workspace: &Workspace, reported: &Reported, signs: bool) -> Result<(Vec<Subject>, Vec<ParcelProblem>)> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = signs.then(|| exclusive.0.lock());
    let mut run = Run::new(workspace)?;
    let pending = workspace.pending();
    let mut found = Vec::new();
    let mut listed = BTreeMap::new();
    for order in run.read(&pending, &Vec::from_iter(reported.keys().cloned()))? {
        match merged(&order.numbers, &reported[&order.order]) {
            // A tracking number leads to a person, so an erased order gets none.
            _ if order.consumer.is_none() => {}
            Err(error) => run.problems.push(problem(&order, run.reason(error)?)),
            Ok(None) => run.skip(&order, "parcel-batch.order-twice"),
            // Numbers that the order had before were removed by hand, and are not put back.
            Ok(Some(numbers)) if consumers::versions(&pending, &order.order, NUMBERS_FIELD)?.contains(&numbers) => {}
            Ok(Some(numbers)) => {
                both(&numbers).for_each(|number| *listed.entry(number).or_insert(0_u32) += 1);
                found.push((order, numbers));
            }
        }
    }
    // A number that another order has, or that the sheet gives to two orders, is left to the user.
    let mut free = Vec::new();
    for (order, numbers) in &found {
        let mut reason = None;
        for number in both(numbers) {
            if let Some(holder) = consumers::by_tracking(workspace, &number)?.filter(|holder| *holder != order.order) {
                reason = Some(run.text(
                    "parcel-batch.number-taken",
                    &[("value", &number), ("order", &number_of(&holder))],
                ));
            } else if listed[&number] > 1 {
                reason = Some(run.text("parcel-batch.number-twice", &[]));
            }
        }
        match reason {
            Some(reason) => run.problems.push(problem(order, reason)),
            None => free.push((order, [consumers::set_numbers(order, numbers)])),
        }
    }
    if !signs {
        let orders = free.iter().map(|(order, _)| order.order.clone());
        return Ok((orders.collect(), run.problems));
    }
    let mut done = Vec::new();
    for chunk in free.chunks(CHUNK) {
        let mut composer = Composer::new(workspace);
        let signed = chunk
            .iter()
            .map(|(order, changes)| (*order, sign(workspace, &mut composer, changes)));
        done.extend(run.submit(signed.collect())?);
    }
    workspace.node.wait_for_views();
    Ok((done, run.problems))
}
