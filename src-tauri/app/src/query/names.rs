//! Resolves subjects and parties to display names and table rows.

use super::codes;
use crate::core::contacts::ContactCard;
use crate::core::workspace::Workspace;
use crate::error::Result;
use ledger::{Party, Subject, SubjectParts};
use node::{NodeError, Tables};
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::parties::sealed::{is_sealed_partner, neutral_name};
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::Row;

/// The table row of a subject; only its number if the ledger does not hold it.
pub(crate) fn row(workspace: &Workspace, subject: &Subject) -> Result<Row> {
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
        row.r#type = "code".to_owned();
    }
    // Another firm's credit file is not held unless requested, so it takes that firm's name.
    if let Some(owner) = subject.owner().filter(|_| systems::is_sink(subject)) {
        row.name = party_name(workspace, &owner)?;
    }
    Ok(row)
}

/// Replaces each row with its version in `tables`.
pub(crate) fn refresh_rows<'a>(
    workspace: &Workspace,
    tables: &Tables<'_>,
    rows: impl IntoIterator<Item = &'a mut Row>,
) -> Result<(), NodeError> {
    for row in rows {
        let found = row.subject.parse::<Subject>().ok().map(|subject| tables.row(&subject));
        if let Some(found) = found.transpose()?.flatten() {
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
pub(crate) fn display_name(workspace: &Workspace, who: &PartyRef) -> Result<LocalText> {
    let row = row(workspace, &subject_of(who))?;
    let named = row.name.texts().next().is_some();
    Ok(if named {
        row.name
    } else {
        LocalText::in_all_languages(&row.number)
    })
}

/// The did:key of a party, or the subject of a partner.
pub(crate) fn id_of(who: &PartyRef) -> String {
    match who {
        PartyRef::Party(party) => party.to_string(),
        PartyRef::Partner(partner) => partner.to_string(),
    }
}

/// The subject of a party or partner.
pub(crate) fn subject_of(who: &PartyRef) -> Subject {
    match who {
        PartyRef::Party(party) => Subject::party(party),
        PartyRef::Partner(partner) => partner.clone(),
    }
}

/// The parties and partners on whose behalf `author` enters `payload`.
pub(crate) fn represented_parties(author: &Party, payload: &Payload) -> Vec<PartyRef> {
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

/// The party that a partner is linked to, or else the reference itself, so that one firm has one balance and one limit.
pub(crate) fn resolve(workspace: &Workspace, who: &PartyRef) -> Result<PartyRef> {
    let linked = match who {
        PartyRef::Partner(partner) => workspace.try_state(partner)?.and_then(|state| state.linked_party()),
        PartyRef::Party(_) => None,
    };
    Ok(linked.map_or_else(|| who.clone(), PartyRef::Party))
}

/// Rows for every subject, did:key and known Digital Link that occurs in `values`, keyed by its text.
pub(crate) fn mentioned_rows(workspace: &Workspace, values: &[serde_json::Value]) -> Result<BTreeMap<String, Row>> {
    let mut texts = BTreeSet::new();
    values.iter().for_each(|value| collect_identifiers(value, &mut texts));
    let mut names = BTreeMap::new();
    for text in texts {
        let subject = match text.parse::<Party>() {
            Ok(party) => Some(Subject::party(&party)),
            // Another system's link may refer to our goods.
            Err(_) if text.starts_with("http") => codes::resolve(workspace, &text)?.known.into_iter().next(),
            Err(_) => text.parse::<Subject>().ok(),
        };
        if let Some(subject) = subject {
            names.insert(text, row(workspace, &subject)?);
        }
    }
    Ok(names)
}

fn collect_identifiers(value: &serde_json::Value, texts: &mut BTreeSet<String>) {
    match value {
        serde_json::Value::String(text) if text.contains(':') && !text.contains(' ') => {
            texts.insert(text.clone());
        }
        serde_json::Value::Array(list) => list.iter().for_each(|one| collect_identifiers(one, texts)),
        serde_json::Value::Object(members) => members.values().for_each(|one| collect_identifiers(one, texts)),
        _ => {}
    }
}

/// A firm's registered name, or else the name on its card.
pub(crate) fn contact_name(workspace: &Workspace, cards: &[ContactCard], party: &Party) -> Result<LocalText> {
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
