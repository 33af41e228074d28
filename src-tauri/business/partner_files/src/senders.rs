//! Finds our partner for the sender of a file, and pins the sender's network and party to it. Anybody can sign a file
//! under any name, so a person confirms a sender once, and the [`Pin`] recognises its later files. A file's *audience*
//! is the sender's partner entry for our firm.

use super::advice::{Firm, Side};
use super::file::PartnerFile;
use super::numbers::add_partner;
use super::types::{PartnerFileChoices, PartnerFileReport};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use goods::supply_chain::foreign_keys::{first_party_change, foreign_key};
use ledger::{Hash, Party, Subject};
use membership::parties::duplicates::{self, KNOWN_AS};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::parties::records::Role;
use systems::shared::annotation::{Annotation, notes_subject};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::local::import_history::UNDONE_MARK;
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties, timeline};
use workspace::read_model;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::private::read_private_field;
use workspace::signing::plan::Plan;

/// The id under which every pin is stored once more, so that they can be listed.
const REGISTER: &str = "senders";

/// A confirmed sender. It is stored under its party and under our partner, and counts while both agree.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Pin {
    pub network: Hash,
    pub party: Party,
    pub partner: Subject,
    /// The partner ids under which the sender's ledger knows our firm.
    pub audiences: Vec<String>,
}

impl Details for Pin {
    const NAME: &'static str = "exchange_sender";
    const KIND: fn(Annotation) -> Payload = Payload::PartiesAnnotated;
    /// A pin is a person's single choice, so the one that is recorded last counts.
    const MERGE: Merge = Merge::Latest;
}

impl Pin {
    fn keys(&self, workspace: &Workspace) -> Result<[Subject; 2]> {
        Ok([
            foreign_key(workspace, &self.party.to_string())?,
            foreign_key(workspace, self.partner.as_str())?,
        ])
    }

    /// The records that store it.
    pub fn changes(&self, workspace: &Workspace) -> Result<Vec<Change>> {
        let keys = self
            .keys(workspace)?
            .into_iter()
            .chain([foreign_key(workspace, REGISTER)?]);
        keys.map(|key| details::change(workspace, &key, self)).collect()
    }

    pub fn all(workspace: &Workspace) -> Result<Vec<Self>> {
        let mut senders = BTreeSet::new();
        let notes = notes_subject(&workspace.party(), &foreign_key(workspace, REGISTER)?, false);
        for decoded in timeline::history(workspace, &notes)? {
            senders.extend(
                read_private_field::<Self>(workspace, &decoded.stored.record.id(), Self::NAME)?.map(|pin| pin.party),
            );
        }
        senders
            .iter()
            .filter_map(|party| Self::read(workspace, &party.to_string()).transpose())
            .collect()
    }

    /// The sender's partner for our firm.
    pub fn audience(&self) -> Option<Subject> {
        self.audiences.last()?.parse().ok()
    }

    /// The pin under a party or a partner. `None` if a later pin has taken either, or the partner is not ours.
    pub fn read(workspace: &Workspace, id: &str) -> Result<Option<Self>> {
        let Some(pin) = details::read::<Self>(workspace, &foreign_key(workspace, id)?)? else {
            return Ok(None);
        };
        for key in pin.keys(workspace)? {
            if details::read::<Self>(workspace, &key)?.as_ref() != Some(&pin) {
                return Ok(None);
            }
        }
        Ok(is_our_partner(workspace, &pin.partner)?.then_some(pin))
    }

    /// The pin of a partner, or of a duplicate that was merged into it.
    pub fn of_partner(workspace: &Workspace, partner: &PartyRef) -> Result<Option<Self>> {
        for alias in parties::with_duplicates(workspace, vec![names::subject_of(partner)])? {
            if let Some(pin) = Self::read(workspace, alias.as_str())? {
                return Ok(Some(pin));
            }
        }
        Ok(None)
    }
}

pub(super) fn is_our_partner(workspace: &Workspace, subject: &Subject) -> Result<bool> {
    Ok(subject.is_a(SubjectType::Partner)
        && subject.owner() == Some(workspace.party())
        && workspace.pending().state(subject)?.is_some()
        && !names::row(workspace, subject)?.number.starts_with(UNDONE_MARK))
}

/// Our only partner with one of the firm's identifiers, or else with its name and country.
pub(super) fn known_partner(workspace: &Workspace, firm: &Firm) -> Result<Option<Subject>> {
    let identifiers = Vec::from_iter(firm.identifiers.iter().map(|identifier| identifier.value.clone()));
    let similar = duplicates::find(
        read_model::current(workspace, KNOWN_AS.types)?,
        &firm.name,
        &identifiers,
    )?;
    let is_identified = similar.values().any(|same| *same);
    let mut found = Vec::new();
    for (subject, has_identifier) in similar {
        let row = names::row(workspace, &subject)?;
        let is_there = row
            .country
            .is_none_or(|country| country.is_empty() || country == firm.country);
        if has_identifier || (!is_identified && is_there && super::share_a_name(&row.name, &firm.name)) {
            found.push(subject);
        }
    }
    Ok(found.pop().filter(|_| found.is_empty()))
}

/// The role of a new partner: the one that it states, or else what it is to the file's order or shipment.
fn role_of(file: &PartnerFile) -> Role {
    if let Some(role) = file.advice.head.introduction.as_ref().and_then(|stated| stated.role) {
        return role;
    }
    match (&file.advice.order, &file.advice.head.sides) {
        (Some(order), _) if !order.sender_sells => Role::Buyer,
        (_, Some([_, Side::Sender])) => Role::Buyer,
        (_, Some([from, _])) if *from != Side::Sender => Role::Forwarder,
        _ => Role::Exporter,
    }
}

/// Returns our partner for the sender, and plans a pin if the sender is new or has changed. The partner is the one that
/// the user chose, the pinned one, the one that the file names, `namesake` (which matches the sender's name or
/// identifiers), or else a new one.
pub(super) fn identify(
    plan: &mut Plan,
    file: &PartnerFile,
    choices: &PartnerFileChoices,
    namesake: Option<Subject>,
    report: &mut PartnerFileReport,
) -> Result<Subject> {
    let mut of_party = Pin::read(plan.after(), &file.party.to_string())?;
    // Anybody can claim a former party, so this sender is confirmed like any other that replaces one.
    if let Some(former) = file.advice.head.former.filter(|_| of_party.is_none()) {
        of_party = Pin::read(plan.after(), &former.to_string())?;
        plan.add(vec![first_party_change(plan.after(), &file.party, former)?])?;
    }
    let known = match (&choices.partner, &of_party, &file.advice.head.yours) {
        (Some(chosen), ..) if is_our_partner(plan.after(), chosen)? => Some(chosen.clone()),
        (Some(chosen), ..) => return Err(ErrorCode::UnknownSubject.at("partner").with("value", chosen)),
        (_, Some(pin), _) => Some(pin.partner.clone()),
        (.., Some(named)) if is_our_partner(plan.after(), named)? => Some(named.clone()),
        _ => namesake,
    };
    report.partner.clone_from(&known);
    let (of_partner, partner) = match known {
        Some(partner) => (
            Pin::of_partner(plan.after(), &PartyRef::Partner(partner.clone()))?,
            partner,
        ),
        None => (None, add_partner(plan, file, &file.advice.head.sender, role_of(file))?),
    };
    let is_same = |pin: &Pin| pin.party == file.party;
    let same = of_partner.clone().filter(is_same);
    // A sender that has moved keeps its party. Unless its key proves that, a person compares the new code.
    report.pinned = same
        .as_ref()
        .is_some_and(|pin| pin.network == file.network || file.proves_party);
    let is_known = same.is_some();
    let mut pin = same.unwrap_or(Pin {
        network: file.network,
        party: file.party,
        partner,
        audiences: Vec::new(),
    });
    let has_moved = pin.network != file.network;
    pin.network = file.network;
    if pin.audiences.contains(&file.audience.to_string()) {
        if has_moved {
            plan.add(pin.changes(plan.after())?)?;
        }
        return Ok(pin.partner);
    }
    if let Some(earlier) = of_partner.or(of_party) {
        // The file contradicts a pin. Either the known sender addresses another of its partners, or it is pinned to
        // another of ours, or our partner is pinned to another sender.
        let code = match (is_known, is_same(&earlier)) {
            (true, _) => ErrorCode::PartnerFileOtherRecipient,
            (_, true) => ErrorCode::PartnerFileOtherPartner,
            _ => ErrorCode::PartnerFileOtherSender,
        };
        let name = names::display_name(plan.after(), &PartyRef::Partner(earlier.partner))?;
        report.conflict = Some(code.with("name", any_language(&name)));
    }
    pin.audiences.push(file.audience.to_string());
    plan.add(pin.changes(plan.after())?)?;
    Ok(pin.partner)
}
