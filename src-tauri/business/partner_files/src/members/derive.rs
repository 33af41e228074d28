//! Tells the read model what to hide, what to mail, and which incoming shipments hold recalled lots. Two firms that
//! traded by file each have a copy of an order or shipment. Once both are in one alliance, each sees the other's copy
//! too, which must not count as more business.

use crate::contents::advised_goods;
use crate::links::{Links, Target};
use crate::{bought_returns, late_shipments, serial_search};
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::{as_first_known, foreign_key};
use goods::supply_chain::lots::lot_records::LotRecords;
use ledger::Subject;
use systems::parties::sealed::neutral_name;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, State, SubjectType};
use workspace::hooks::traits::{DerivationHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::booking::Booking;
use workspace::query::shipments::{FLAGGED, RECALLED};
use workspace::query::{names, parties, recalls, twins};
use workspace::read_model::{Derivation, Role};
use workspace::reads::if_on_this_device;
use workspace::records::details;

/// Our business with a partner, by the member that it has become. The data is the status.
pub(super) const MAILED_TO: Role = Role::new(
    "mailed-to",
    &[SubjectType::Order, SubjectType::Shipment, SubjectType::Invoice],
);

/// The hooks for *twins*: orders and shipments of which two firms each have their own copy.
pub struct Twins;

fn sides(state: Option<&State>) -> Vec<PartyRef> {
    match state {
        Some(State::Order(order)) => vec![order.buyer.clone(), order.seller.clone()],
        Some(State::Shipment(shipment)) => vec![shipment.consignor.clone(), shipment.consignee.clone()],
        Some(State::Invoice(invoice)) => vec![invoice.payer.clone()],
        _ => Vec::new(),
    }
}

/// Our partner for the member that owns a subject.
fn partner_of_owner(workspace: &Workspace, subject: &Subject) -> Result<Option<Subject>> {
    match subject.owner() {
        Some(owner) => twins::partner_of(workspace, &owner),
        None => Ok(None),
    }
}

/// Our copy of a member's order or shipment.
fn our_copy(workspace: &Workspace, theirs: &Subject) -> Result<Option<Subject>> {
    let Some(partner) = partner_of_owner(workspace, theirs)? else {
        return Ok(None);
    };
    let theirs = as_first_known(workspace, theirs)?;
    let key = foreign_key(workspace, &format!("{partner} {theirs}"))?;
    Ok(if_on_this_device(details::read::<Target>(workspace, &key))?
        .flatten()
        .map(|target| target.0))
}

/// Whether we hold a member's business with its other partners only because we validate.
fn is_with_others(workspace: &Workspace, theirs: &Subject) -> Result<bool> {
    let us = workspace.party();
    let firms = sides(workspace.confirmed_state(theirs)?.as_deref());
    // A light node holds only what concerns it, and business among members involves no outside partner.
    if workspace.node.is_light()? || firms.iter().all(|firm| matches!(firm, PartyRef::Party(_))) {
        return Ok(false);
    }
    for firm in &firms {
        if names::resolve(workspace, firm)? == PartyRef::Party(us) {
            return Ok(false);
        }
    }
    // We may still take part as a carrier, which is neither consignor nor consignee.
    let history = workspace.pending().history(theirs)?;
    let id = us.to_string();
    let mut records = history.iter().map(|decoded| &decoded.stored.record);
    Ok(!records.any(|record| *record.party() == us || record.body_json().contains(&id)))
}

/// Hides a partner that has become a member, so that the firm is listed once, unless the member keeps its name from us.
fn derive_partner(derivation: &Derivation<'_>) -> Result<()> {
    let workspace = derivation.workspace;
    if let PartyRef::Party(member) = names::resolve(workspace, &PartyRef::Partner(derivation.subject.clone()))?
        && names::party_name(workspace, &member)? != neutral_name(&Subject::party(&member))
    {
        derivation.relate(twins::HIDDEN, "");
    }
    Ok(())
}

fn holds_recalled(workspace: &Workspace, shipment: &Subject, links: &Links) -> Result<bool> {
    let ours = advised_goods(workspace, shipment)?;
    let is_stated = links.by.values().any(|link| link.recalled.is_some());
    Ok(is_stated || !recalls::collect_recalls(workspace, &ours)?.is_empty())
}

/// Relates our order, shipment or invoice to recalls, to connected partners, and to the members that get mail about it.
/// A web shop exchanges no files, so its many parcels skip the work on links and letters.
fn derive_business(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation {
        workspace,
        pending,
        subject,
        row,
        ..
    } = *derivation;
    let mut firms = sides(pending.state(subject)?.as_deref());
    if row.is_a(SubjectType::Shipment) && !firms.iter().any(|firm| parties::is_shop(&names::subject_of(firm))) {
        let links = if_on_this_device(Links::read(workspace, subject))?.unwrap_or_default();
        if !links.by.is_empty() {
            if !row.recalled && if_on_this_device(holds_recalled(workspace, subject, &links))? == Some(true) {
                derivation.relate(FLAGGED, RECALLED);
            }
            if_on_this_device(serial_search::derive(derivation))?;
            if_on_this_device(bought_returns::derive(derivation, &links))?;
        }
        late_shipments::derive(derivation, &links)?;
        if let Some(State::Shipment(state)) = pending.state(subject)?.as_deref() {
            firms.extend(state.forwarder.clone());
            if_on_this_device(super::bookings::derive(derivation, state))?;
        }
        firms.extend(links.by.keys().cloned().map(PartyRef::Partner));
    }
    if !row.is_a(SubjectType::Invoice) && !firms.iter().any(|firm| parties::is_shop(&names::subject_of(firm))) {
        crate::connections::derive(derivation, &firms)?;
    }
    for firm in firms
        .iter()
        .filter(|firm| workspace.is_alliance() && matches!(firm, PartyRef::Partner(_)))
    {
        if let PartyRef::Party(member) = names::resolve(workspace, firm)? {
            derivation.relate_ranked(
                MAILED_TO,
                &member.to_string(),
                derivation.newest_first(),
                Some(row.status.name().to_owned()),
            );
        }
    }
    Ok(())
}

/// Lists a member's shipment that we forward as recalled, if its booking says so.
fn derive_forwarded(derivation: &Derivation<'_>) -> Result<()> {
    let stated = if_on_this_device(Booking::recall_stated_to_us(derivation.pending, derivation.subject))?;
    if stated.flatten().is_some() && !derivation.row.recalled {
        derivation.relate(FLAGGED, RECALLED);
    }
    Ok(())
}

impl DerivationHooks for Twins {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[
            SubjectType::Order,
            SubjectType::Shipment,
            SubjectType::Invoice,
            SubjectType::Partner,
            SubjectType::Product,
        ]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        match derivation.subject.subject_type() {
            SubjectType::Shipment if !derivation.is_ours() => derive_forwarded(derivation),
            _ if !derivation.is_ours() => Ok(()),
            SubjectType::Product => crate::customs_data::derive(derivation),
            SubjectType::Order | SubjectType::Shipment => derive_business(derivation),
            _ if !derivation.workspace.is_alliance() => Ok(()),
            SubjectType::Partner => derive_partner(derivation),
            _ => derive_business(derivation),
        }
    }
}

impl SigningHooks for Twins {
    /// Confirming a twin would make a second binding order of it.
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        if let Payload::OrderConfirmed(confirmed) = payload
            && let Some(ours) = our_copy(workspace, &confirmed.order)?
        {
            return Err(ErrorCode::PartnerMailTwin.with("number", names::number_of(&ours)));
        }
        Ok(())
    }
}

/// Whether another firm's subject only repeats one of ours, so that nothing is derived from it.
pub fn repeats_ours(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    // Another firm's entry for us is no partner of ours.
    if subject.is_a(SubjectType::Partner)
        && workspace
            .confirmed_state(subject)?
            .and_then(|state| state.linked_party())
            == Some(workspace.party())
    {
        return Ok(true);
    }
    if partner_of_owner(workspace, subject)?.is_none() {
        return Ok(false);
    }
    let us = PartyRef::Party(workspace.party());
    match subject.subject_type() {
        SubjectType::Partner => Ok(true),
        // Its bought-in lot of our goods.
        SubjectType::Lot => match LotRecords::read(&workspace.pending(), subject)?.and_then(|records| records.maker) {
            Some(maker @ PartyRef::Partner(_)) => Ok(names::resolve(workspace, &maker)? == us),
            _ => Ok(false),
        },
        _ => Ok(our_copy(workspace, subject)?.is_some() || is_with_others(workspace, subject)?),
    }
}
