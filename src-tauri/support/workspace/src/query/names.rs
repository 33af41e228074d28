//! Resolves subjects and parties to display names and table rows.

use super::pending::PendingView;
use crate::local::contacts::ContactCard;
use crate::open_ledger::Workspace;
use crate::reads::or_mark_row_unreadable;
use base::error::Result;
use ledger::{Party, Subject, SubjectParts};
use node::{NodeError, Tables};
use systems::parties::sealed::{is_sealed_partner, neutral_name};
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};

/// The table row of a subject; only its number if the ledger does not hold it.
pub fn row(workspace: &Workspace, subject: &Subject) -> Result<Row> {
    let mut row = stored_row(workspace, subject)?;
    if row.is_a(SubjectType::Lot) {
        row.number = shown_number(&workspace.pending(), subject)?;
    }
    Ok(row)
}

/// The number on a lot's cartons; of any other subject, [`number_of`].
pub fn shown_number(pending: &PendingView<'_>, subject: &Subject) -> Result<String> {
    if subject.is_a(SubjectType::Lot) {
        return (pending.workspace.systems.questions.carton_number)(pending, subject);
    }
    Ok(number_of(subject))
}

/// Gives the lots among rows of the tables their carton numbers.
pub fn show_carton_numbers(pending: &PendingView<'_>, rows: &mut [Row]) -> Result<()> {
    for row in rows.iter_mut().filter(|row| row.is_a(SubjectType::Lot)) {
        let read = shown_number(pending, &row.subject);
        if let Some(number) = or_mark_row_unreadable(read.map(Some), row)? {
            row.number = number;
        }
    }
    Ok(())
}

fn stored_row(workspace: &Workspace, subject: &Subject) -> Result<Row> {
    if let Some(row) = workspace.node.row(subject)? {
        return Ok(row.for_reader(&workspace.party()));
    }
    let mut row = Row::from_subject(subject);
    if is_sealed_partner(subject) {
        let opened = workspace.node.opened_name(subject)?;
        let opened = opened.and_then(|opened| Some((opened.name, opened.number?, opened.generated_number)));
        let (name, number, is_generated) = opened.unwrap_or((neutral_name(subject), row.number, true));
        (row.name, row.number, row.generated_number) = (name, number, is_generated.then_some(true));
    }
    if let SubjectParts::Code { .. } = subject.parts() {
        row.r#type = SubjectType::Code;
    }
    // Another firm's credit file is not held unless requested, so it takes that firm's name.
    if let Some(owner) = subject.owner().filter(|_| systems::is_sink(subject)) {
        row.name = party_name(workspace, &owner)?;
    }
    Ok(row)
}

/// Replaces each row with its version in `tables`. A lot keeps its carton number, which they lack.
pub fn refresh_rows<'a>(
    workspace: &Workspace,
    tables: &Tables<'_>,
    rows: impl IntoIterator<Item = &'a mut Row>,
) -> Result<(), NodeError> {
    for row in rows {
        if let Some(mut found) = tables.row(&row.subject)? {
            if found.is_a(SubjectType::Lot) {
                found.number = std::mem::take(&mut row.number);
            }
            *row = found.for_reader(&workspace.party());
        }
    }
    Ok(())
}

/// The name of a party; empty if it is not registered here.
pub fn party_name(workspace: &Workspace, party: &Party) -> Result<LocalText> {
    Ok(row(workspace, &Subject::party(party))?.name)
}

/// The name of a party or partner, or else its identifier.
pub fn display_name(workspace: &Workspace, who: &PartyRef) -> Result<LocalText> {
    let row = row(workspace, &subject_of(who))?;
    let named = row.name.texts().next().is_some();
    Ok(if named {
        row.name
    } else {
        LocalText::in_all_languages(&row.number)
    })
}

/// The did:key of a party, or the subject of a partner.
pub fn id_of(who: &PartyRef) -> String {
    match who {
        PartyRef::Party(party) => party.to_string(),
        PartyRef::Partner(partner) => partner.to_string(),
    }
}

/// The subject of a party or partner.
pub fn subject_of(who: &PartyRef) -> Subject {
    match who {
        PartyRef::Party(party) => Subject::party(party),
        PartyRef::Partner(partner) => partner.clone(),
    }
}

/// The parties and partners on whose behalf `author` enters `payload`.
pub fn represented_parties(author: &Party, payload: &Payload) -> Vec<PartyRef> {
    let others: Vec<PartyRef> = match payload {
        Payload::LotMade(made) => made.maker.iter().cloned().collect(),
        Payload::Inspected(inspected) => inspected.inspector.iter().cloned().collect(),
        Payload::CustodyStated(stated) => vec![stated.from.clone(), stated.to.clone()],
        _ => Vec::new(),
    };
    others
        .into_iter()
        .filter(|who| *who != PartyRef::Party(*author))
        .collect()
}

/// The partner that a duplicate is merged into, or else the reference itself.
pub fn survivor(workspace: &Workspace, who: &PartyRef) -> Result<PartyRef> {
    let PartyRef::Partner(mut partner) = who.clone() else {
        return Ok(who.clone());
    };
    // The states that a light node holds may be of different ages, and so form a cycle.
    let mut seen = Vec::new();
    while let Some(into) = workspace
        .confirmed_state(&partner)?
        .and_then(|state| state.merged_into().cloned())
        && !seen.contains(&into)
    {
        seen.push(std::mem::replace(&mut partner, into));
    }
    Ok(PartyRef::Partner(partner))
}

/// A partner's [`survivor`], or the party that this is linked to, so that one firm has one balance and one limit.
pub fn resolve(workspace: &Workspace, who: &PartyRef) -> Result<PartyRef> {
    let who = &survivor(workspace, who)?;
    let linked = match who {
        PartyRef::Partner(partner) => workspace
            .confirmed_state(partner)?
            .and_then(|state| state.linked_party()),
        PartyRef::Party(_) => None,
    };
    Ok(linked.map_or_else(|| who.clone(), PartyRef::Party))
}

/// A firm's registered name, or else the name on its card.
pub fn contact_name(workspace: &Workspace, cards: &[ContactCard], party: &Party) -> Result<LocalText> {
    let registered = party_name(workspace, party)?;
    if registered.texts().next().is_some() {
        return Ok(registered);
    }
    let card = cards.iter().find(|card| card.party == *party);
    Ok(card.map_or_else(
        || LocalText::in_all_languages(&party.to_string()),
        |card| card.name.clone(),
    ))
}

/// The number under which its owner stores a subject. People know a lot by its [`shown_number`].
pub fn number_of(subject: &Subject) -> String {
    Row::from_subject(subject).number
}
