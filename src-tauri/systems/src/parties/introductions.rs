//! Determines who needs which sealed profiles and texts once a record is signed (`docs/protocol.md`, section 27).
//!
//! Only a firm's own records introduce it. Otherwise anybody could learn an unlisted name by sending an enquiry.

use crate::credit::records::LoanStep;
use crate::shared::amendment::Amendment;
use crate::shared::context::{Lookup, type_of};
use crate::shared::disclosure::resolve_party;
use crate::shared::goods::PartyRef;
use crate::shared::state_parts::subject_of;
use crate::{Payload, State, access};
use ledger::{Party, Record, Subject};

/// A profile that the author of a record opens to another firm.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Introduction {
    /// The party or partner.
    pub profile: Subject,
    /// The firm that needs it.
    pub reader: Party,
    /// Whether that firm needs the contact persons too.
    pub contacts: bool,
}

/// The introductions that follow from a record by `author`. `lookup` returns the states after it.
#[must_use]
pub fn introductions(payload: &Payload, author: &Party, lookup: &Lookup<'_>) -> Vec<Introduction> {
    if is_refusal(payload) {
        return Vec::new();
    }
    let access = payload.access_set(author).unwrap_or_default();
    let written = access.subjects();
    let sides = written.iter().flat_map(|subject| sides_of(subject, lookup));
    let mut readers = payload.readers(author, lookup);
    readers.extend(sides.filter_map(|who| resolve_party(&who, lookup)));
    if payload.kind_text().starts_with("credit.") {
        // The firm that is asked about, guaranteed for or asked for a loan.
        let named = access.reads.iter().filter(|subject| type_of(subject) == "party");
        readers.extend(named.filter_map(Subject::owner));
    }
    let mut found = Vec::new();
    if let Some((shipment, reader, contacts)) = handler_of_goods(payload, &written, lookup) {
        readers.insert(reader);
        let state = lookup(&shipment);
        let ends = state.as_deref().and_then(State::shipment);
        let ends = ends.into_iter().flat_map(|facts| [facts.consignor, facts.consignee]);
        found.extend(ends.map(|end| Introduction {
            profile: subject_of(end),
            reader,
            contacts: contacts && subject_of(end).owner() == Some(*author),
        }));
    }
    found.extend(referral(payload).map(|(against, reader)| Introduction {
        profile: Subject::party(&against),
        reader,
        contacts: false,
    }));
    if let Payload::PartnerLinked(linked) = payload {
        readers.insert(linked.party);
    }
    if let Payload::GrantGiven(grant) = payload {
        readers.insert(grant.reader);
    }
    found.extend(readers.into_iter().map(|reader| Introduction {
        profile: Subject::party(author),
        reader,
        contacts: true,
    }));
    found.retain(|one| one.reader != *author && one.profile.owner() != Some(one.reader));
    found
}

/// The firms that read a subject's sealed texts because of this record. `lookup` returns the states after it.
#[must_use]
pub fn text_readers(record: &Record, payload: &Payload, lookup: &Lookup<'_>) -> Vec<(Subject, Party)> {
    let mut found = Vec::new();
    // A credit file has the records of all its firm's deals.
    for subject in record.subjects().iter().filter(|subject| !crate::is_sink(subject)) {
        let named = lookup(subject).map(|state| access::named_in(subject, &state, lookup));
        found.extend(named.into_iter().flatten().map(|reader| (subject.clone(), reader)));
    }
    if let Some((shipment, reader, _)) = handler_of_goods(payload, record.subjects(), lookup) {
        found.push((shipment, reader));
    }
    // A third party reads the contract, which has the records of its order and shipments.
    if let Some((_, third_party)) = referral(payload) {
        let named = record.subjects().iter().chain(record.reads());
        let contracts = named.filter(|subject| type_of(subject) == "contract");
        found.extend(contracts.map(|contract| (contract.clone(), third_party)));
    }
    found
}

/// The firm against which a record brings a dispute before a third party, and that party.
fn referral(payload: &Payload) -> Option<(Party, Party)> {
    match payload {
        Payload::ClaimReferred(record) => Some((record.against, record.third_party.party)),
        Payload::EntryContested(record) => record.third_party.map(|third| (record.against, third.party)),
        _ => None,
    }
}

/// Whether a record turns down what another firm proposed.
const fn is_refusal(payload: &Payload) -> bool {
    match payload {
        Payload::OrderDeclined(_) | Payload::ContractDeclined(_) | Payload::HandoverEnded(_) => true,
        Payload::CreditAnswered(answer) => !answer.consent && answer.proved.is_none(),
        Payload::FinanceDeclined(_) => true,
        Payload::LoanUpdated(update) => matches!(update.step, LoanStep::Cancelled),
        _ => false,
    }
}

/// The firms that deal with each other in a subject.
fn sides_of(subject: &Subject, lookup: &Lookup<'_>) -> Vec<PartyRef> {
    let Some(state) = lookup(subject) else {
        return Vec::new();
    };
    let mut sides = match type_of(subject) {
        "order" | "shipment" | "filing" | "contract" | "guarantee" | "finance" | "loan" => {
            Vec::from_iter(subject.owner().map(PartyRef::Party))
        }
        _ => return Vec::new(),
    };
    if let Some(order) = state.order() {
        sides.extend([order.buyer, order.seller].map(PartyRef::clone));
    }
    if let Some(shipment) = state.shipment() {
        sides.extend([shipment.consignor, shipment.consignee, shipment.holder].map(PartyRef::clone));
        sides.extend(shipment.forwarder.cloned());
    }
    sides
}

/// The shipment whose consignor and consignee a record introduces, to whom, and whether with their contact persons.
fn handler_of_goods(payload: &Payload, written: &[Subject], lookup: &Lookup<'_>) -> Option<(Subject, Party, bool)> {
    match payload {
        Payload::HandoverOffered(offer) => Some((offer.shipment.clone(), resolve_party(&offer.to, lookup)?, true)),
        Payload::CustodyStated(stated) => Some((stated.shipment.clone(), resolve_party(&stated.to, lookup)?, true)),
        Payload::ShipmentPlanned(plan) | Payload::ShipmentAmended(Amendment { details: plan, .. }) => {
            let shipment = written.iter().find(|subject| type_of(subject) == "shipment")?;
            Some((shipment.clone(), resolve_party(plan.forwarder.as_ref()?, lookup)?, true))
        }
        // A customs broker is granted the shipment before it declares.
        Payload::GrantGiven(grant) => Some((grant.subject.clone(), grant.reader, false)),
        Payload::FilingMade(_) | Payload::FilingAmended(_) => {
            let state = lookup(written.iter().find(|subject| type_of(subject) == "filing")?)?;
            let filing = state.filing()?;
            Some((filing.shipment.clone(), filing.authority?, false))
        }
        _ => None,
    }
}
