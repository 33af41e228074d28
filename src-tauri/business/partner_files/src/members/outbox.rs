//! Mails the advices that have changed, and the amounts that were signed before the link. The recipients are *linked*
//! members: partners with which we traded by file and which are in our alliance. An *advice* states an order or
//! shipment, from which the member updates its copy.

use super::derive::MAILED_TO;
use super::{AMOUNTS_TOPIC, AdviceMail, ORDER_TOPIC, SHIPMENT_TOPIC};
use crate::advice::Side;
use crate::describe::Outgoing;
use crate::links::{Link, Links};
use base::error::{ErrorCode, Result};
use ledger::{Hash, Party, Subject};
use node::{Network, PrivateValue};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::marketplace::view::InvoiceStatus;
use systems::view::Stage;
use systems::{HasSubjectType, RowStatus, State, Status, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::{timeline, twins};
use workspace::reads::Lookups;
use workspace::records::private;
use workspace::signing::review::sign_changes;

/// Local store namespace of the hash of the last mail, by topic, recipient and what it is about.
const SENT_NAMESPACE: &str = "partner-mail-sent";
/// Just within the size of a mail.
const MAX_BYTES: usize = 63 * 1024;

/// Whether business of this status is over, so that it needs no mail until it changes.
fn is_final(status: &str) -> bool {
    let ends = [RowStatus::Delivered, RowStatus::Received, RowStatus::Cancelled];
    ends.iter().any(|end| end.status_name() == status) || InvoiceStatus::Settled.status_name() == status
}

pub(super) fn send_if_changed(
    (workspace, network): (&Workspace, &Network),
    (topic, to, about): (&str, Party, &str),
    body: Value,
) -> Result<()> {
    let key = format!("{topic} {to} {about}");
    let hash = json!(Hash::of(body.to_string().as_bytes()));
    if workspace.local_store.get(SENT_NAMESPACE, &key)?.as_ref() != Some(&hash) {
        network.send_mail(&[to], topic, body)?;
        workspace.local_store.put(SENT_NAMESPACE, &key, &hash)?;
    }
    Ok(())
}

/// Sends the private fields that the member would have read had it been linked when they were signed.
fn send_amounts(workspace: &Workspace, network: &Network, subject: &Subject, member: Party) -> Result<()> {
    let us = workspace.party();
    for decoded in timeline::history(workspace, subject)? {
        let record = &decoded.stored.record;
        if *record.party() != us || !record.kind().as_str().starts_with("marketplace.") {
            continue;
        }
        let readers = Lookups::run(|lookups| {
            decoded
                .payload
                .readers(&us, &|one: &Subject| lookups.value(workspace.confirmed_state(one)))
        })?;
        let mut openings = private::readable_openings(workspace, &record.id())?;
        openings.retain(|opening| {
            !private::is_internal(opening)
                && PrivateValue::from_opening(opening).is_some_and(|value| !value.readers.contains(&member))
        });
        if !readers.contains(&member) {
            continue;
        }
        for opening in &openings {
            let about = format!("{} {}", record.id(), opening.name);
            let body = json!(opening);
            if body.to_string().len() <= MAX_BYTES {
                send_if_changed((workspace, network), (AMOUNTS_TOPIC, member, &about), body)?;
            }
        }
    }
    Ok(())
}

/// Whether a shipment is under way for an order of which the partner has a copy.
fn follows_order(workspace: &Workspace, shipment: &Subject, partner: &Subject) -> Result<bool> {
    let Some(state) = workspace.confirmed_state(shipment)? else {
        return Ok(false);
    };
    if let State::Shipment(state) = &*state
        && !matches!(state.stage, Stage::Delivered | Stage::Cancelled)
    {
        for order in state.tells.iter().filter(|link| link.is_a(SubjectType::Order)) {
            if Links::read(workspace, order)?
                .of(partner)
                .is_some_and(|link| link.theirs.is_some())
            {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

fn send_advice(
    workspace: &Workspace,
    network: &Network,
    about: &Subject,
    (member, partner): (Party, &Subject),
) -> Result<()> {
    let link = match Links::read(workspace, about)?.of(partner) {
        Some(link) => link.clone(),
        // A member without a copy hears of a shipment only if it has a copy of the order.
        None if follows_order(workspace, about, partner)? => Link::default(),
        None => return Ok(()),
    };
    let mut outgoing = Outgoing::to(workspace, partner)?;
    let (topic, written) = match about.subject_type() {
        SubjectType::Order => (ORDER_TOPIC, outgoing.add_order(about)),
        _ => (SHIPMENT_TOPIC, outgoing.add_shipment(about)),
    };
    let is_written = match written {
        Err(error) if error.is_storage_failure() || error.code == ErrorCode::DetailsNotHere => return Err(error),
        written => written.is_ok(),
    };
    let mut advice = outgoing.advice;
    let is_known = link.theirs.is_some();
    crate::echo::remove(&mut advice, &link);
    // Personal data cannot be erased from a mail, so it names no third firm. Without consignor and consignee, an advice
    // can only update a copy that the member already has.
    let mut sides = advice.head.sides.iter().flatten();
    let names_third_firm = sides.any(|side| matches!(side, Side::Other(_)));
    if names_third_firm {
        if !is_known {
            return Ok(());
        }
        advice.head.sides = None;
    }
    if !outgoing.changes.is_empty() {
        sign_changes(workspace, outgoing.changes)?;
    }
    let body = json!(AdviceMail {
        about: about.clone(),
        advice: Some(advice).filter(|advice| is_written && json!(advice).to_string().len() <= MAX_BYTES),
    });
    send_if_changed((workspace, network), (topic, member, about.as_str()), body)
}

/// An order's goods receipt travels in the advice of its shipment, which may be finished by then.
fn send_receipts(workspace: &Workspace, network: &Network, order: &Subject, to: (Party, &Subject)) -> Result<()> {
    if order.is_a(SubjectType::Order) {
        for decoded in timeline::history(workspace, order)? {
            if let systems::Payload::GoodsReceived(receipt) = &decoded.payload {
                let whole = Links::read(workspace, &receipt.shipment)?.part_of;
                send_advice(workspace, network, whole.as_ref().unwrap_or(&receipt.shipment), to)?;
            }
        }
    }
    Ok(())
}

/// Mails each linked member what has changed. A subject that fails does not hold up the others. `finished` remembers
/// the rank at which a finished subject was last sent, so that it is skipped until it changes.
pub(super) fn send(
    workspace: &Workspace,
    network: &Network,
    finished: &mut BTreeMap<(Party, Subject), i64>,
) -> Result<()> {
    let mut result = Ok(());
    for (id, partner, _) in workspace.local_store.list_as::<Subject>(twins::MET_NAMESPACE)? {
        let Ok(member) = id.parse::<Party>() else { continue };
        for related in MAILED_TO.page(workspace, &id, 0, u32::MAX)?.rows {
            let subject = &related.subject;
            let key = (member, related.subject.clone());
            if finished.get(&key) == Some(&related.rank) {
                continue;
            }
            let sent = send_amounts(workspace, network, subject, member)
                .and_then(|()| send_advice(workspace, network, subject, (member, &partner)))
                .and_then(|()| send_receipts(workspace, network, subject, (member, &partner)));
            if sent.is_ok() && related.data.as_deref().is_some_and(is_final) {
                finished.insert(key, related.rank);
            }
            result = result.and(sent);
        }
    }
    result
}
