//! Lists and finds firms. A partner that is linked to a member counts as that member.

use super::namesakes::Namesakes;
use super::party_types::{PartyChoice, PartyChoices};
use super::{names, views};
use crate::open_ledger::Workspace;
use base::convert::parse_subject;
use base::error::Result;
use formats::spelling::spelling_key;
use ledger::{Party, Subject};
use node::{NodeError, RowQuery, Tables};
use systems::State;
use systems::parties::sealed::neutral_name;
use systems::parties::view::PartyView;
use systems::view::Row;

/// Firms that a picker shows at once.
const MAX_CHOICES: u32 = 50;

fn active_firms(only_members: bool) -> RowQuery {
    let types: &[&str] = if only_members {
        &["party"]
    } else {
        &["party", "partner"]
    };
    RowQuery {
        type_filter: types.iter().map(|name| (*name).to_owned()).collect(),
        chip: "active".to_owned(),
        sort: "name".to_owned(),
        limit: u32::MAX,
        ..RowQuery::default()
    }
}

/// All members and, unless `only_members`, all partners that are not archived.
pub fn all(workspace: &Workspace, only_members: bool) -> Result<Vec<PartyView>> {
    let mut found = Vec::new();
    for row in workspace.node.rows(&active_firms(only_members))?.rows {
        found.extend(views::party_view(workspace, &parse_subject(&row.subject)?)?);
    }
    Ok(found)
}

/// The firms that match a text. A did:key or subject finds just its firm, even if that is archived.
pub(crate) fn choices(workspace: &Workspace, text: &str, with_key: bool) -> Result<PartyChoices> {
    let text = text.trim();
    let mut query = active_firms(with_key && text.is_empty());
    if let Some(subject) = named_subject(text) {
        query.among = Some(vec![subject.to_string()]);
        query.chip.clear();
    } else if text.is_empty() {
        query.limit = MAX_CHOICES;
    } else {
        text.clone_into(&mut query.text);
    }
    let us = workspace.party();
    let read = workspace
        .node
        .with_outbox(|tables| Ok((tables.rows(&query)?, next_number(tables, &us)?)));
    let (mut page, next_number) = read?;
    // A light desktop has no row for an unlisted member, whose key the user may still know.
    if let (true, Ok(member)) = (page.rows.is_empty(), text.parse::<Party>()) {
        page.rows.push(names::row(workspace, &Subject::party(&member))?);
    }
    let mut more = page.total > query.limit;
    let key = spelling_key(text);
    page.rows
        .sort_by_cached_key(|row| !spellings(row).any(|name| spelling_key(name) == key));
    let mut choices: Vec<PartyChoice> = Vec::new();
    for row in page.rows {
        let choice = choice_of(workspace, row)?;
        if with_key && choice.number.is_some() {
            continue;
        }
        if let Some(listed) = choices.iter_mut().find(|listed| listed.id == choice.id) {
            listed.aliases.extend(choice.aliases);
        } else if choices.len() < MAX_CHOICES as usize {
            choices.push(choice);
        } else {
            more = true;
            break;
        }
    }
    let mut namesakes = Namesakes::load(workspace, choices.iter().map(|choice| &choice.name))?;
    for choice in &mut choices {
        choice.mark = namesakes.mark(&choice.name, named_subject(&choice.id).as_slice())?;
    }
    Ok(PartyChoices {
        choices,
        more,
        next_number,
    })
}

fn named_subject(text: &str) -> Option<Subject> {
    match text.parse::<Party>() {
        Ok(party) => Some(Subject::party(&party)),
        Err(_) => text.parse().ok(),
    }
}

fn spellings(row: &Row) -> impl Iterator<Item = &str> {
    row.name.texts().chain([row.number.as_str()])
}

fn choice_of(workspace: &Workspace, row: Row) -> Result<PartyChoice> {
    let subject = parse_subject(&row.subject)?;
    let is_partner = row.r#type == "partner";
    let member = if is_partner {
        linked_member(workspace, &subject)?
    } else {
        subject.owner()
    };
    let Some(member) = member else {
        return Ok(PartyChoice {
            id: row.subject,
            name: row.name,
            number: Some(row.number),
            country: row.country,
            mark: None,
            aliases: Vec::new(),
        });
    };
    let registration = Subject::party(&member);
    let registered = names::row(workspace, &registration)?;
    // Another firm can link a partner of any name to any key, so only our own names stand for a member.
    let is_our_entry = is_partner && subject.owner() == Some(workspace.party());
    let aliases = spellings(&row).filter(|_| is_our_entry).map(str::to_owned).collect();
    let is_nameless = registered.name.texts().next().is_none() || registered.name == neutral_name(&registration);
    let shown = if !is_partner || (is_our_entry && is_nameless) {
        row
    } else {
        registered
    };
    Ok(PartyChoice {
        id: member.to_string(),
        name: shown.name,
        number: None,
        country: shown.country,
        mark: None,
        aliases,
    })
}

fn linked_member(workspace: &Workspace, partner: &Subject) -> Result<Option<Party>> {
    Ok(workspace.node.entry(partner)?.and_then(|entry| match &*entry.state {
        State::Partner(partner) => partner.linked,
        _ => None,
    }))
}

/// Our partners that are linked to a member.
pub fn our_partners_linked_to(workspace: &Workspace, member: &Party) -> Result<Vec<Subject>> {
    let ours = RowQuery {
        type_filter: vec!["partner".to_owned()],
        by: workspace.party().to_string(),
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut linked = Vec::new();
    for row in workspace.node.rows(&ours)?.rows {
        let partner = parse_subject(&row.subject)?;
        if linked_member(workspace, &partner)? == Some(*member) {
            linked.push(partner);
        }
    }
    Ok(linked)
}

fn next_number(tables: &Tables<'_>, us: &Party) -> Result<String, NodeError> {
    let mut ours = RowQuery {
        type_filter: vec!["partner".to_owned()],
        by: us.to_string(),
        ..RowQuery::default()
    };
    let mut counter = tables.rows(&ours)?.total;
    loop {
        counter += 1;
        let number = format!("P-{counter:04}");
        ours.filter.numbers = Some(vec![number.clone()]);
        if tables.rows(&ours)?.total == 0 {
            return Ok(number);
        }
    }
}

/// Widens a filter for a member's shipments to those that name a partner that is linked to it.
pub fn include_linked_partners(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let Some(firm) = query.filter.party.as_deref().and_then(named_subject) else {
        return Ok(());
    };
    let Some(member) = firm.owner().filter(|owner| Subject::party(owner) == firm) else {
        return Ok(());
    };
    let every = |subject_type: &str| RowQuery {
        type_filter: vec![subject_type.to_owned()],
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let mut linked = Vec::new();
    for row in workspace.node.rows(&every("partner"))?.rows {
        if linked_member(workspace, &parse_subject(&row.subject)?)? == Some(member) {
            linked.push(row.subject);
        }
    }
    if linked.is_empty() {
        return Ok(());
    }
    let (mut of_firm, mut shipments) = (every("shipment"), Vec::new());
    for subject in linked.into_iter().chain(query.filter.party.take()) {
        of_firm.filter.party = Some(subject);
        let page = workspace.node.with_outbox(|tables| tables.rows(&of_firm))?;
        shipments.extend(page.rows.into_iter().map(|row| row.subject));
    }
    query.among = Some(shipments);
    Ok(())
}
