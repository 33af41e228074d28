//! Reports our sightings of another member's goods to that member as sealed mail, and records the sightings of our
//! goods that members report.

use super::alarms::{Sighting, Source};
use super::store::Unit;
use super::types::SightingAct as Act;
use crate::labels::codes;
use crate::supply_chain::links;
use base::error::{ErrorCode, Result};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use systems::shared::places::country_name;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;

const TOPIC: &str = "supply-chain.sighting";
/// Local store namespace of the mail that has been taken in, by id.
const TAKEN_NAMESPACE: &str = "sightings-taken";
/// Mail between two running computers arrives within this time.
const PROMPT_MILLIS: i64 = 120_000;

#[derive(Serialize, Deserialize)]
struct Report {
    act: Act,
    /// The time of the sender's newest block, which unlike its clock cannot be ahead.
    after: Time,
    country: Option<String>,
    goods: Subject,
    serial: String,
}

/// Tells the owner of goods that we have seen their label.
pub(super) fn report(
    workspace: &Workspace,
    goods: &Subject,
    serial: &str,
    act: Act,
    country: Option<&str>,
) -> Result<()> {
    if workspace.is_locked() {
        return Err(ErrorCode::Locked.into());
    }
    let network = workspace.network().ok_or(ErrorCode::NotInAnAlliance)?;
    let report = Report {
        act,
        after: workspace.node.head().map_or(Time::MIN, |head| head.time),
        country: country.map(str::to_owned),
        goods: goods.clone(),
        serial: serial.to_owned(),
    };
    let owner = Vec::from_iter(goods.owner());
    Ok(network.send_mail(&owner, TOPIC, json!(report))?)
}

/// The earliest time of a reported scan. The sender's clock counts only if ours agrees with it when the mail arrives.
pub fn earliest(block: Time, sent: Time, received: Time) -> Time {
    let is_prompt = (received.millis() - sent.millis()).abs() <= PROMPT_MILLIS;
    received.min(if is_prompt { sent } else { block })
}

/// Turns new mail into sightings, without its sender. Mail about anything but our goods is ignored.
pub fn take_in(workspace: &Workspace) -> Result<()> {
    let us = workspace.party();
    let store = &workspace.local_store;
    for mail in node::read_mail(store, TOPIC)? {
        let id = mail.id.to_string();
        if mail.to != us || store.get(TAKEN_NAMESPACE, &id)?.is_some() {
            continue;
        }
        if let Ok(report) = Report::deserialize(&mail.body) {
            record(workspace, &report, mail.sent)?;
        }
        store.put(TAKEN_NAMESPACE, &id, &Value::Null)?;
    }
    Ok(())
}

fn record(workspace: &Workspace, report: &Report, sent: Time) -> Result<()> {
    let named = &report.goods;
    let serial = report.serial.as_str();
    let is_ours = named.owner() == Some(workspace.party()) && workspace.confirmed_state(named)?.is_some();
    // A claim needs the hidden code, which a report cannot prove.
    if !is_ours || report.act == Act::Claim || !codes::is_serial(serial) {
        return Ok(());
    }
    let mut lots = match named.subject_type() {
        SubjectType::Lot => vec![named.clone()],
        SubjectType::Product => links::lots_of(workspace, named)?,
        _ => return Ok(()),
    };
    // The serial counts as never made only if every lot rules it out, so that doubt raises no alarm.
    lots.retain(|lot| !matches!(codes::is_made(workspace, lot, serial), Ok(Some(false))));
    let country = report.country.as_deref().filter(|code| country_name(code).is_some());
    let mut sighting = Sighting::now(workspace, report.act, Source::Member, country);
    sighting.from = earliest(report.after, sent, sighting.until);
    let unit = Unit {
        workspace,
        goods: lots.first().unwrap_or(named),
        serial,
    };
    unit.record(!lots.is_empty(), sighting)
}
