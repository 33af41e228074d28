//! Mails other firms the private fields of a shipment that they need, as *openings*: values with their salts. A member
//! to which we have *linked* the consignor or consignee gets what the waybills say: shipper, consignee and the
//! transport numbers. On a shipment with a forwarder, all firms get each other's freight numbers and free time.

use super::sharing;
use base::error::Result;
use ledger::{Hash, Opening, Party, Record, Subject};
use node::{Network, RowQuery};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::plan::plan_of;
use systems::parties::introductions::Introduction;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::plan_fields::FREIGHT_FIELDS;
use workspace::query::{names, parties, rows, timeline};
use workspace::records::subjects::parse_payload;
use workspace::records::{details, private, transport_numbers};

/// The topic of mail with a list of openings.
const TOPIC: &str = "logistics.numbers";
/// Well within the size of a mail.
const MAX_MAIL_BYTES: usize = 48 * 1024;

/// Sends the profiles and numbers that other firms need because of these confirmed records.
pub(super) fn share_for(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let mut needs: BTreeMap<Subject, Vec<Introduction>> = BTreeMap::new();
    let mut numbers: BTreeMap<Party, Vec<Opening>> = BTreeMap::new();
    for shipment in affected_shipments(workspace, records)? {
        let state = workspace.confirmed_state(&shipment)?;
        let Some(State::Shipment(state)) = state.as_deref() else {
            continue;
        };
        if state.forwarder.is_some() {
            let (namespace, key) = workspace::query::booking::IN_USE;
            workspace.local_store.put(namespace, key, &json!(true))?;
            for reader in details::other_parties(workspace, &shipment)? {
                let openings = numbers_of(workspace, &shipment, &FREIGHT_FIELDS)?;
                numbers.entry(reader).or_default().extend(openings);
            }
        }
        // Only the shipment's owner shares the waybill's details.
        if shipment.owner() != Some(workspace.party()) {
            continue;
        }
        let ends = [&state.consignor, &state.consignee];
        for end in ends {
            let Some(reader) = linked_member(workspace, end)? else {
                continue;
            };
            let profiles = ends.map(names::subject_of).into_iter();
            for profile in profiles.filter(|profile| profile.owner() != Some(reader)) {
                needs.entry(profile.clone()).or_default().push(Introduction {
                    profile,
                    reader,
                    contacts: false,
                });
            }
            numbers
                .entry(reader)
                .or_default()
                .extend(numbers_of(workspace, &shipment, &transport_numbers::FIELDS)?);
        }
    }
    sharing::send_all(workspace, network, &needs)?;
    let size = |opening: &Opening| json!(opening).to_string().len();
    for (reader, mut openings) in numbers {
        openings.retain(|opening| size(opening) <= MAX_MAIL_BYTES);
        // Dividing by the largest opening keeps every mail within the limit.
        let largest = openings.iter().map(size).max().unwrap_or(1);
        for part in openings.chunks(MAX_MAIL_BYTES / largest) {
            network.send_mail(&[reader], TOPIC, json!(part))?;
        }
    }
    Ok(())
}

/// The shipments that our own records plan or amend, and all shipments of a partner that they link to a member.
fn affected_shipments(workspace: &Workspace, records: &[Record]) -> Result<BTreeSet<Subject>> {
    let us = workspace.party();
    let mut found = BTreeSet::new();
    for record in records.iter().filter(|record| *record.party() == us) {
        let is = |kind: KindId| record.kind().as_str() == kind.text();
        if is(KindId::ShipmentPlanned) || is(KindId::ShipmentAmended) {
            found.extend(record.subjects().iter().cloned());
        } else if is(KindId::PartnerLinked)
            && let Some(Payload::PartnerLinked(linked)) = parse_payload(record)
            && rows::catch_up(workspace)
        {
            let mut query = RowQuery {
                type_filter: vec![SubjectType::Shipment],
                limit: u32::MAX,
                ..RowQuery::default()
            };
            query.filter.party = Some(linked.partner.clone());
            found.extend(workspace.node.rows(&query)?.rows.into_iter().map(|row| row.subject));
        }
    }
    found.retain(|subject| subject.is_a(SubjectType::Shipment));
    Ok(found)
}

/// The member that is a shipment's consignor or consignee, if one of our partners is linked to it. Shipments from
/// before the link name the partner, and later ones name the member.
fn linked_member(workspace: &Workspace, end: &PartyRef) -> Result<Option<Party>> {
    let us = workspace.party();
    Ok(match end {
        PartyRef::Partner(subject) => match workspace.confirmed_state(subject)?.as_deref() {
            Some(State::Partner(partner)) if subject.owner() == Some(us) => partner.linked,
            _ => None,
        },
        // A validator may run without views.
        PartyRef::Party(member) if *member == us || !rows::catch_up(workspace) => None,
        PartyRef::Party(member) => parties::our_partners_linked_to(workspace, member)?
            .first()
            .map(|_| *member),
    })
}

/// The newest opening of each number.
fn numbers_of(workspace: &Workspace, shipment: &Subject, names: &[&str]) -> Result<Vec<Opening>> {
    let mut newest = BTreeMap::new();
    for version in timeline::history(workspace, shipment)? {
        if plan_of(&version.payload).is_some() {
            let openings = private::readable_openings(workspace, &version.stored.record.id())?;
            newest.extend(openings.into_iter().map(|opening| (opening.name.clone(), opening)));
        }
    }
    newest.retain(|name, _| names.contains(&name.as_str()));
    Ok(newest.into_values().collect())
}

/// Stores the numbers in new mail.
pub(super) fn receive(workspace: &Workspace, network: &Network, handled: &mut BTreeSet<Hash>) -> Result<()> {
    for mail in network.inbox(TOPIC)? {
        if mail.from != workspace.party() && !handled.contains(&mail.id) {
            transport_numbers::keep(workspace, base::json::from_value(mail.body).unwrap_or_default())?;
            handled.insert(mail.id);
            workspace.listeners.emit_session_changed();
        }
    }
    Ok(())
}
