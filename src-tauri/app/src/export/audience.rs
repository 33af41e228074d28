//! Finds the audiences that a subject can be exported for, and the addressee of a document.

use super::types::{AudienceChoices, AudienceParty};
use base::convert::{any_language, parse_party};
use base::error::{ErrorCode, Result};
use goods::trace;
use ledger::Subject;
use ledger::disclosure::Audience;
use systems::shared::goods::{LocalText, PartyRef};
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::view_types::View;

/// The audience that stands for evidence with every record, of form 1 or 2.
const FULL: &str = "full";
/// Types of which the public learns something.
const PUBLIC_TYPES: [SubjectType; 7] = [
    SubjectType::Product,
    SubjectType::Lot,
    SubjectType::Item,
    SubjectType::Gs1,
    SubjectType::Shipment,
    SubjectType::Listing,
    SubjectType::Certificate,
];
/// Types that depend on no goods or deal, so that their full evidence shows nobody else's trade.
const SELF_CONTAINED_TYPES: [SubjectType; 4] = [
    SubjectType::Party,
    SubjectType::Partner,
    SubjectType::Event,
    SubjectType::Alliance,
];
/// Types that are part of a trade between firms.
const DEAL_TYPES: [SubjectType; 10] = [
    SubjectType::Shipment,
    SubjectType::Order,
    SubjectType::Invoice,
    SubjectType::Contract,
    SubjectType::Dispute,
    SubjectType::Filing,
    SubjectType::Finance,
    SubjectType::Guarantee,
    SubjectType::Inquiry,
    SubjectType::Loan,
];
/// Names listed in the error for an unrelated party.
const MAX_SUGGESTED: usize = 5;

pub(super) fn audience_of(who: &PartyRef) -> Audience {
    match who {
        PartyRef::Party(party) => Audience::Party(*party),
        PartyRef::Partner(partner) => Audience::Partner(partner.clone()),
    }
}

/// The firms that a subject names, its recipient first.
fn named_firms(workspace: &Workspace, subject: &Subject) -> Result<Vec<PartyRef>> {
    let Some(state) = workspace.confirmed_state(subject)? else {
        return Ok(Vec::new());
    };
    let mut firms = match &*state {
        State::Shipment(shipment) => [&shipment.consignee, &shipment.consignor, &shipment.holder]
            .map(Clone::clone)
            .to_vec(),
        State::Order(order) => vec![order.buyer.clone(), order.seller.clone()],
        State::Invoice(invoice) => {
            let lender = invoice.pledged.iter().map(|pledge| PartyRef::Party(pledge.lender));
            std::iter::once(invoice.payer.clone()).chain(lender).collect()
        }
        State::Contract(contract) => vec![PartyRef::Party(contract.buyer), PartyRef::Party(contract.seller)],
        State::Filing(filing) => filing.authority.into_iter().map(PartyRef::Party).collect(),
        _ => Vec::new(),
    };
    for link in state.links() {
        if link.is_a(SubjectType::Party) {
            firms.extend(link.owner().map(PartyRef::Party));
        } else if link.is_a(SubjectType::Partner) {
            firms.push(PartyRef::Partner(link));
        }
    }
    firms.extend(subject.owner().map(PartyRef::Party));
    Ok(firms)
}

/// A partner that has joined is its party.
fn resolved(workspace: &Workspace, who: PartyRef) -> Result<PartyRef> {
    let PartyRef::Partner(partner) = &who else {
        return Ok(who);
    };
    let linked = workspace
        .confirmed_state(partner)?
        .and_then(|state| state.linked_party());
    Ok(linked.map_or(who, PartyRef::Party))
}

/// The other firms that have to do with a subject, likeliest first, and how many of them come first as its recipients.
fn related_firms(workspace: &Workspace, subject: &Subject) -> Result<(Vec<PartyRef>, usize)> {
    let is_goods = matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item);
    let mut deals = Vec::new();
    if DEAL_TYPES.contains(&subject.subject_type()) {
        deals.push(subject.clone());
    } else if is_goods && subject.owner() == Some(workspace.party()) {
        // Only their owner can have goods disclosed to another firm.
        deals.extend(trace::shipments_containing(workspace, subject)?);
    }
    let mut named: Vec<Vec<PartyRef>> = Vec::new();
    let mut adjacent = Vec::new();
    for deal in &deals {
        named.push(named_firms(workspace, deal)?);
        if let Some(state) = workspace.confirmed_state(deal)? {
            adjacent.extend(state.links().into_iter().chain(state.subscribers().iter().cloned()));
        }
    }
    let mut firms = Vec::new();
    let mut add = |who: &PartyRef| -> Result<usize> {
        let who = resolved(workspace, who.clone())?;
        if who != PartyRef::Party(workspace.party()) && !firms.contains(&who) {
            firms.push(who);
        }
        Ok(firms.len())
    };
    let mut recipients = 0;
    for who in named.iter().filter_map(|firms| firms.first()) {
        recipients = add(who)?;
    }
    for deal in adjacent.iter().filter(|one| DEAL_TYPES.contains(&one.subject_type())) {
        named.push(named_firms(workspace, deal)?);
    }
    for who in named.iter().flatten() {
        add(who)?;
    }
    Ok((firms, recipients))
}

/// The audiences that a subject can be exported for, and the one that it has by default.
pub(super) fn choices(workspace: &Workspace, subject: &Subject) -> Result<AudienceChoices> {
    let (mut firms, recipients) = related_firms(workspace, subject)?;
    let is_goods = matches!(subject.subject_type(), SubjectType::Lot | SubjectType::Item);
    let public = PUBLIC_TYPES.contains(&subject.subject_type());
    let us = PartyRef::Party(workspace.party());
    // Guessing among several customers could send one the shipments of another.
    let suggested = match firms.first().filter(|_| !is_goods || recipients == 1) {
        Some(firm) => names::id_of(firm),
        None if public => Audience::Public.to_string(),
        None if SELF_CONTAINED_TYPES.contains(&subject.subject_type()) => FULL.to_owned(),
        None => names::id_of(&us),
    };
    let is_theirs =
        (is_goods || DEAL_TYPES.contains(&subject.subject_type())) && subject.owner() != Some(workspace.party());
    if is_theirs || suggested == names::id_of(&us) {
        firms.push(us);
    }
    let party = |who: &PartyRef| describe(workspace, Some(&audience_of(who)));
    Ok(AudienceChoices {
        suggested,
        public,
        parties: firms.iter().map(party).collect::<Result<_>>()?,
    })
}

/// Whether an export's `for` asks for every record.
pub(super) fn is_full(wanted: &str) -> bool {
    wanted == FULL
}

/// The audience of an export: the one that is wanted, or else the suggested one. None stands for `full`.
pub(super) fn decide(workspace: &Workspace, subject: &Subject, wanted: Option<&str>) -> Result<Option<Audience>> {
    let wanted = match wanted {
        Some(wanted) => wanted.to_owned(),
        None => choices(workspace, subject)?.suggested,
    };
    (!is_full(&wanted))
        .then(|| resolve(workspace, subject, &wanted))
        .transpose()
}

/// The id and name of an audience.
pub(super) fn describe(workspace: &Workspace, audience: Option<&Audience>) -> Result<AudienceParty> {
    let name = match audience {
        Some(Audience::Party(party)) => names::display_name(workspace, &PartyRef::Party(*party))?,
        Some(Audience::Partner(partner)) => names::display_name(workspace, &PartyRef::Partner(partner.clone()))?,
        Some(Audience::Public) | None => LocalText::default(),
    };
    let id = audience.map_or_else(|| FULL.to_owned(), ToString::to_string);
    Ok(AudienceParty { id, name })
}

/// Resolves `public`, or the id, partner number or name of ourselves or of a firm that has to do with the subject.
fn resolve(workspace: &Workspace, subject: &Subject, wanted: &str) -> Result<Audience> {
    if workspace.confirmed_state(subject)?.is_none() && !workspace.node.is_withheld(subject)? {
        return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
    }
    let wanted = wanted.trim();
    let id = match wanted.parse::<Audience>() {
        Ok(Audience::Public) => return Ok(Audience::Public),
        Ok(Audience::Party(party)) => Some(PartyRef::Party(party)),
        Ok(Audience::Partner(partner)) => Some(resolved(workspace, PartyRef::Partner(partner))?),
        Err(_) => None,
    };
    let (mut firms, _) = related_firms(workspace, subject)?;
    firms.push(PartyRef::Party(workspace.party()));
    let mut matching = Vec::new();
    let mut known = vec![Audience::Public.to_string(), FULL.to_owned()];
    for who in firms {
        let row = names::row(workspace, &names::subject_of(&who))?;
        let is_wanted = |text: &str| text.to_lowercase() == wanted.to_lowercase();
        if id.as_ref() == Some(&who) || is_wanted(&row.number) || row.name.texts().any(is_wanted) {
            matching.push(who);
        } else if known.len() < MAX_SUGGESTED + 2 {
            known.push(any_language(&names::display_name(workspace, &who)?).to_owned());
        }
    }
    let (code, expected) = match matching.as_slice() {
        [only] => return Ok(audience_of(only)),
        [] => (ErrorCode::ExportAudienceUnrelated, known),
        several => (
            ErrorCode::ExportAudienceAmbiguous,
            several.iter().map(names::id_of).collect(),
        ),
    };
    Err(code
        .at("for")
        .with("value", wanted)
        .with("expected", expected.join("; ")))
}

/// The firm that a document about this view is written for; `None` if it may be given to anybody.
pub(super) fn addressee(workspace: &Workspace, subject: &Subject, view: &View) -> Result<Option<PartyRef>> {
    let mut firms = named_firms(workspace, subject)?.into_iter();
    Ok(match view {
        View::Credit(_) => None,
        View::Inquiry(inquiry) => parse_party(&inquiry.by),
        // Either side writes to the other.
        View::Contract(_) => firms.find(|side| *side != PartyRef::Party(workspace.party())),
        // Without an authority on the ledger, the case is the declarant's own.
        View::Filing(filing) => filing.declaration.authority.or(subject.owner()).map(PartyRef::Party),
        _ => firms.next(),
    })
}
