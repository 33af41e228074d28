//! Warns of what lies ahead of shipments: on the home page, and before a new ETA is signed.

use crate::eta;
use crate::eta::history::History;
use crate::eta::types::{ContractAtRisk, DwellAlert};
use crate::tracking::positions::Positions;
use base::convert::parse_subject;
use base::error::Result;
use ledger::{Subject, Time};
use print::values;
use std::collections::BTreeMap;
use systems::view::Row;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::rows;
use workspace::signing::types::SigningEffect;

/// Open shipments examined, most recently changed first.
const MAX_SHIPMENTS: u32 = 1_000;

/// Adds long stays at borders, delays that only the estimate shows, and deadlines that are about to be missed.
pub fn add_home_entries(workspace: &Workspace, now: Time, home: &mut Home) -> Result<()> {
    let (pending, mut open) = (PendingView::new(workspace), Vec::new());
    let positions = Positions::new(&pending)?;
    for mut row in rows::open(workspace, &["shipment"], MAX_SHIPMENTS)?.rows {
        let journey = eta::journey_of_row(&pending, &row)?.filter(|journey| journey.arrived.is_none());
        if let Some(journey) = journey {
            open.push((journey.at_position(positions.update(&mut row)?), row, journey));
        }
    }
    if open.is_empty() {
        return Ok(());
    }
    let history = History::load(workspace)?;
    let mut waiting: BTreeMap<Option<String>, Vec<(DwellAlert, &Row)>> = BTreeMap::new();
    let mut at_risk: BTreeMap<String, (ContractAtRisk, &Row)> = BTreeMap::new();
    let mut late: BTreeMap<(&str, &str), Vec<(Time, &Row)>> = BTreeMap::new();
    for (present, row, journey) in &open {
        if let Some(alert) = eta::dwell_alert(present, &history, now) {
            let station = row.place.as_ref().and_then(|place| place.en.clone());
            waiting.entry(station).or_default().push((alert, row));
        }
        let arrival = journey.cautious_arrival(eta::estimate(journey, &history, now).as_ref(), now);
        let is_unannounced = |due: Time| now <= due && journey.latest_eta.is_none_or(|stated| stated <= due);
        if journey.due.is_some_and(|due| due < arrival && is_unannounced(due)) {
            let group = run_of(row).unwrap_or(("", &row.subject));
            late.entry(group).or_default().push((arrival, row));
        }
        // A deadline that has passed is listed with its order or contract.
        let contracts = eta::contracts_at_risk(&pending, &parse_subject(&row.subject)?, arrival)?;
        for risk in contracts.into_iter().filter(|risk| risk.by >= now) {
            let known = at_risk.get(&risk.subject);
            if known.is_none_or(|(worst, _)| worst.days_late < risk.days_late) {
                at_risk.insert(risk.subject.clone(), (risk, row));
            }
        }
    }
    // They come first, as there is still time to act on them.
    let entries = waiting.values().filter_map(|alerts| dwell_entry(alerts));
    let entries = entries.chain(at_risk.into_values().map(risk_entry));
    let mut entries: Vec<HomeEntry> = entries
        .chain(late.values().filter_map(|rows| late_entry(rows)))
        .collect();
    entries.append(&mut home.watch);
    home.watch = entries;
    Ok(())
}

/// The train or voyage of a shipment, and the day that tells its runs apart.
fn run_of(row: &Row) -> Option<(&str, &str)> {
    let transport = row.transport.as_ref()?;
    Some((
        transport.conveyance.as_deref()?,
        transport.run.as_deref().unwrap_or_default(),
    ))
}

/// Makes an entry lead to the board, filtered by a run.
fn lead_to_run(entry: &mut HomeEntry, (conveyance, run): (&str, &str)) {
    entry.values.insert("conveyance".to_owned(), conveyance.to_owned());
    entry.values.insert("run".to_owned(), run.to_owned());
    (entry.subject, entry.row) = (None, None);
}

/// One entry for a shipment, or for all on one run.
fn late_entry(rows: &[(Time, &Row)]) -> Option<HomeEntry> {
    let (arrival, row) = rows.iter().max_by_key(|(arrival, _)| *arrival)?;
    let mut entry = home_entry("likely-late", Some((*row).clone()), Some(arrival.to_string()), &[]);
    if rows.len() > 1 {
        "run-likely-late".clone_into(&mut entry.code);
        entry.values.insert("count".to_owned(), rows.len().to_string());
        lead_to_run(&mut entry, run_of(row)?);
    }
    Some(entry)
}

/// One entry for all that wait at a station. It opens their run, or else the shipment that has waited longest.
fn dwell_entry(alerts: &[(DwellAlert, &Row)]) -> Option<HomeEntry> {
    let (longest, row) = alerts.iter().min_by_key(|(alert, _)| alert.since)?;
    let (since, count) = (Some(longest.since.to_string()), alerts.len().to_string());
    let mut entry = home_entry("dwell", Some((*row).clone()), since, &[("count", count)]);
    entry.names.insert("place".to_owned(), row.place.clone()?);
    let is_shared = |run: &(&str, &str)| alerts.len() > 1 && alerts.iter().all(|(_, one)| run_of(one) == Some(*run));
    if let Some(run) = run_of(row).filter(is_shared) {
        lead_to_run(&mut entry, run);
    }
    Some(entry)
}

fn risk_entry((risk, row): (ContractAtRisk, &Row)) -> HomeEntry {
    let mut entry = entry_with_party("deadline-at-risk", row, Some(risk.by.to_string()), risk.party);
    entry.values.insert("contract".to_owned(), risk.number);
    entry
}

/// The shipment and the ETA that a payload sets.
fn stated_eta(signing: &SigningContext<'_>) -> Option<(Subject, Time)> {
    match signing.payload {
        Payload::ExceptionRaised(exception) => Some((exception.shipment.clone(), exception.expected?)),
        Payload::ShipmentAmended(amendment) => Some((amendment.subject(signing.us).ok()?, amendment.details.eta?)),
        _ => None,
    }
}

/// The deadlines that a new ETA misses.
pub(super) fn eta_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let Some((shipment, arrival)) = stated_eta(signing) else {
        return Ok(Vec::new());
    };
    let pending = PendingView::new(signing.workspace);
    if matches!(pending.try_state(&shipment)?.as_deref(), Some(State::Shipment(state)) if state.expected == Some(arrival))
    {
        return Ok(Vec::new());
    }
    let effect = |risk: ContractAtRisk| {
        let effect = match &risk.penalty {
            Some(penalty) => {
                let amount = values::money(penalty);
                effect_message("consequence.eta-penalty", [("party", risk.party), ("amount", amount)])
            }
            None => effect_message("consequence.eta-late", [("party", risk.party)]),
        };
        effect.with_value("number", risk.number).with_value("by", risk.by)
    };
    let contracts = eta::contracts_at_risk(&pending, &shipment, arrival)?;
    Ok(contracts.into_iter().map(effect).collect())
}
