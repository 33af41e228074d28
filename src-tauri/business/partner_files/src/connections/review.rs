//! Tells the user, before signing, which connected partners will receive the records. Letters go out automatically, so
//! this is the last chance to hold something back.

use super::{Connections, documents, outbox, status};
use crate::links::Links;
use base::error::Result;
use base::logging::warn_on_error;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::logistics::plan::plan_of;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use systems::view::Row;
use systems::{HasSubjectType, Payload, State};
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::traits::ReviewHooks;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::signing::types::{ReviewRecord, SigningEffect};

/// The other one of two sides, if we are one.
fn other_side(workspace: &Workspace, sides: [&PartyRef; 2]) -> Option<PartyRef> {
    let us = PartyRef::Party(workspace.party());
    let other = sides.into_iter().find(|side| **side != us);
    other.filter(|_| sides.contains(&&us)).cloned()
}

/// The firms that will hear of a change to an order or shipment: its other side, unless it is finished and no invoice
/// is being signed, and every partner that already got a letter about it.
fn followers(workspace: &Workspace, row: &Row, is_invoiced: bool) -> Result<Vec<PartyRef>> {
    let subject = &row.subject;
    let side = match workspace.pending().state(subject)?.as_deref() {
        Some(State::Order(order)) if order.stage == OrderStage::Agreed => {
            other_side(workspace, [&order.buyer, &order.seller])
        }
        Some(State::Shipment(shipment)) => other_side(workspace, [&shipment.consignor, &shipment.consignee]),
        _ => None,
    };
    let mut firms = Vec::from_iter(side.filter(|_| is_invoiced || !documents::is_finished(row)));
    for partner in if_on_this_device(Links::read(workspace, subject))?
        .unwrap_or_default()
        .by
        .into_keys()
    {
        if outbox::sent(workspace, &partner, subject.as_str())?.is_some() {
            firms.push(PartyRef::Partner(partner));
        }
    }
    Ok(firms)
}

fn recipients(workspace: &Workspace, records: &[ReviewRecord]) -> Result<BTreeSet<Subject>> {
    let mut firms = Vec::new();
    let mut seen = BTreeSet::new();
    for record in records {
        firms.extend(match &record.payload {
            Payload::OrderEntered(order) => other_side(workspace, [&order.buyer, &order.seller]),
            Payload::ShipmentPlanned(plan) => other_side(workspace, [&plan.consignor, &plan.consignee]),
            Payload::ShipmentAmended(next) => other_side(workspace, [&next.details.consignor, &next.details.consignee]),
            _ => None,
        });
        firms.extend(plan_of(&record.payload).and_then(|plan| plan.forwarder.clone()));
        let is_invoiced = matches!(record.payload, Payload::Invoiced(_));
        for row in &record.subjects {
            if documents::TYPES.contains(&row.subject_type()) && seen.insert((&row.subject, is_invoiced)) {
                firms.extend(followers(workspace, row, is_invoiced)?);
            }
        }
    }
    let connected = firms.iter().map(|firm| status::connected_as(workspace, firm));
    connected.filter_map(Result::transpose).collect()
}

fn effects(workspace: &Workspace, records: &[ReviewRecord]) -> Result<Vec<SigningEffect>> {
    if !status::has_connected(workspace)? {
        return Ok(Vec::new());
    }
    let mut effects = Vec::new();
    for partner in recipients(workspace, records)? {
        effects.push(party_effect(
            workspace,
            "consequence.goes-to-connected",
            &PartyRef::Partner(partner),
        )?);
    }
    if records
        .iter()
        .any(|record| matches!(record.payload, Payload::Recalled(_)))
    {
        effects.push(effect_message("consequence.recall-to-connected", []));
    }
    Ok(effects)
}

impl ReviewHooks for Connections {
    fn review_warnings(&self, workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
        let mut found = Vec::new();
        warn_on_error(
            "name the recipients",
            effects(workspace, records).map(|effects| found = effects),
        );
        found
    }
}
