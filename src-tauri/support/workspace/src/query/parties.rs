//! Lists and finds firms. A partner that is linked to a member counts as that member, and a duplicate as its survivor.

use super::namesakes::Namesakes;
use super::numbering::{own_stem, split_counter};
use super::party_types::{PartyChoice, PartyChoices};
use super::{names, twins, views};
use crate::open_ledger::Workspace;
use crate::read_model;
use base::error::Result;
use formats::spelling::spelling_key;
use ledger::{Party, Subject};
use node::RowQuery;
use std::collections::BTreeSet;
use systems::parties::sealed::neutral_name;
use systems::parties::view::PartyView;
use systems::shared::goods::PartyRef;
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};

/// Firms that a picker shows at once.
const MAX_CHOICES: u32 = 50;

/// Begins the number of the partner that stands for all customers of a web shop.
pub const SHOP_PREFIX: &str = "webshop.";

pub fn is_shop(subject: &Subject) -> bool {
    subject.is_a(SubjectType::Partner) && names::number_of(subject).starts_with(SHOP_PREFIX)
}

fn active_firms(only_members: bool) -> RowQuery {
    let types: &[SubjectType] = if only_members {
        &[SubjectType::Party]
    } else {
        &[SubjectType::Party, SubjectType::Partner]
    };
    RowQuery {
        type_filter: types.to_vec(),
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
        found.extend(views::party_view(workspace, &row.subject)?);
    }
    Ok(found)
}

/// The firms that match a text. A did:key or subject finds just its firm, even if that is archived.
pub(crate) fn choices(workspace: &Workspace, text: &str, with_key: bool) -> Result<PartyChoices> {
    let text = text.trim();
    let mut rows = Vec::new();
    let mut more = false;
    let mut seen = BTreeSet::new();
    for query in choice_queries(workspace, text, with_key)? {
        let page = read_model::rows(workspace, &query)?;
        more |= page.total > query.limit;
        rows.extend(page.rows.into_iter().filter(|row| seen.insert(row.subject.clone())));
    }
    rows.retain(|row| row.subject.as_str() == text || !row.number.starts_with(SHOP_PREFIX));
    if named_subject(text).is_none() {
        twins::remove(workspace, &mut rows, |row| row)?;
    }
    // A light desktop has no row for an unlisted member, whose key the user may still know.
    if let (true, Ok(member)) = (rows.is_empty(), text.parse::<Party>()) {
        rows.push(names::row(workspace, &Subject::party(&member))?);
    }
    let key = spelling_key(text);
    rows.sort_by_cached_key(|row| !spellings(row).any(|name| spelling_key(name) == key));
    let mut choices: Vec<PartyChoice> = Vec::new();
    for row in rows {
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
        next_number: next_partner_number(workspace, 0)?,
    })
}

/// The queries that fill a picker. An exact name or number has its own, since any number of firms may sort before it.
fn choice_queries(workspace: &Workspace, text: &str, with_key: bool) -> Result<Vec<RowQuery>> {
    let page = |only_members: bool, text: &str, among: Option<Vec<Subject>>| RowQuery {
        text: text.to_owned(),
        among,
        limit: MAX_CHOICES,
        ..active_firms(only_members)
    };
    if let Some(subject) = named_subject(text) {
        let mut only = page(false, "", Some(vec![subject.clone()]));
        only.chip.clear();
        return Ok(vec![only]);
    }
    let mut queries = vec![page(with_key, text, None)];
    if text.is_empty() {
        return Ok(queries);
    }
    if with_key {
        let linked = workspace.node.with_confirmed(|tables| tables.linked_partners(None))?;
        queries.push(page(false, text, Some(linked.to_vec())));
    }
    let named = workspace.node.with_outbox(|tables| tables.firms_named(text))?;
    let mut numbered = page(false, "", None);
    numbered.filter.numbers = Some(vec![text.to_owned()]);
    queries.extend([
        numbered,
        page(false, "", Some(named.into_iter().map(|row| row.subject).collect())),
    ]);
    Ok(queries)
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
    let subject = row.subject.clone();
    let is_partner = row.is_a(SubjectType::Partner);
    let member = if is_partner {
        linked_member(workspace, &subject)?
    } else {
        subject.owner()
    };
    let Some(member) = member else {
        return Ok(PartyChoice {
            id: row.subject.to_string(),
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
    let mut linked = workspace
        .node
        .with_confirmed(|tables| tables.linked_partners(Some(member)))?;
    linked.retain(|partner| partner.owner() == Some(workspace.party()));
    Ok(linked)
}

/// All subjects by which our records name the same firm, the one that [`names::resolve`] gives first.
pub fn aliases(workspace: &Workspace, firm: &PartyRef) -> Result<Vec<Subject>> {
    let firm = names::resolve(workspace, firm)?;
    let mut subjects = vec![names::subject_of(&firm)];
    if let PartyRef::Party(member) = &firm {
        subjects.extend(our_partners_linked_to(workspace, member)?);
    }
    with_duplicates(workspace, subjects)
}

/// These firms, followed by the partners that are merged into them.
pub fn with_duplicates(workspace: &Workspace, mut firms: Vec<Subject>) -> Result<Vec<Subject>> {
    let mut next = 0;
    while let Some(firm) = firms.get(next) {
        if let Some(State::Partner(partner)) = workspace.confirmed_state(firm)?.as_deref() {
            let mut duplicates = partner.duplicates.clone();
            duplicates.retain(|duplicate| !firms.contains(duplicate));
            firms.extend(duplicates);
        }
        next += 1;
    }
    Ok(firms)
}

/// The number of a new partner, if `ahead` others are created before it in the same signature.
pub fn next_partner_number(workspace: &Workspace, ahead: usize) -> Result<String> {
    let stem = own_stem(workspace, "P-")?;
    let us = workspace.party();
    let highest = workspace
        .node
        .with_outbox(|tables| tables.highest_numbers("partner", &us, &stem))?;
    let counters = highest
        .iter()
        .filter_map(|number| split_counter(number).1.parse::<usize>().ok());
    Ok(format!("{stem}{:04}", counters.max().unwrap_or_default() + ahead + 1))
}

/// Widens a filter for a firm's shipments to those that name a partner that is linked to it or merged into it.
pub fn include_linked_partners(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let Some(firm) = query.filter.party.as_ref().map(Subject::as_str).and_then(named_subject) else {
        return Ok(());
    };
    let partners = match firm.owner().filter(|owner| Subject::party(owner) == firm) {
        Some(member) => workspace
            .node
            .with_confirmed(|tables| tables.linked_partners(Some(&member)))?,
        None => vec![names::subject_of(&names::survivor(
            workspace,
            &PartyRef::Partner(firm),
        )?)],
    };
    query.party_aliases = Vec::from_iter(with_duplicates(workspace, partners)?);
    Ok(())
}
