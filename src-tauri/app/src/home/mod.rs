//! Builds the home page: actions required, answers awaited from others, and items to watch.

use crate::concurrent_edits::notices;
use crate::sample;
use crate::storage::damaged;
use base::convert::parse_subject;
use base::error::Result;
use customs::cases::receipts;
use customs::sanctions;
use finance::lending;
use goods::passport::{moved, published};
use goods::sightings::warnings;
use goods::{conformity, supply_chain};
use import::feeds;
use ledger::Subject;
use membership::alliance::decisions;
use membership::mailbox::{self, messages};
use membership::{direct_exchange, grants, parties};
use recall::cases::page;
use shipping::logistics;
use shipping::tracking::problems;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::shared::goods::PartyRef;
use trade::{billing, buyers, marketplace};
use workspace::hooks::home_entries::{MAX_OPEN_SUBJECTS, entry_with_party, home_entry, open_rows, read_or_mark};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::HomeColumn;
use workspace::local::drafts;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::{calls, hooks};

/// Maximum drafts listed.
const MAX_DRAFTS: usize = 20;

/// Builds the three columns of the home page.
pub(crate) fn home_page(workspace: &Arc<Workspace>) -> Result<Home> {
    let mut home = Home {
        now: Vec::new(),
        waiting: Vec::new(),
        watch: Vec::new(),
        thread: tour_entry(workspace)?,
    };
    let now = workspace.clock.now();
    let sections = [
        sanctions::add_home_entries(workspace, &mut home),
        logistics::home::add_entries(workspace, now, &mut home),
        logistics::outlook::add_home_entries(workspace, now, &mut home),
        add_answers(workspace, MAX_OPEN_SUBJECTS, &mut home),
        billing::add_home_entries(workspace, &mut home),
        buyers::add_home_entries(workspace, &mut home),
        lending::add_home_entries(workspace, &mut home),
        supply_chain::home::add_entries(workspace, now, &mut home),
        published::add_home_entries(workspace, &mut home),
        marketplace::home::warning_entries(workspace, now).map(|entries| home.watch.extend(entries)),
        decisions::add_home_entries(workspace, &mut home),
        conformity::add_home_entries(workspace, &mut home),
        receipts::add_home_entries(workspace, &mut home),
        grants::add_home_entries(workspace, &mut home),
        parties::home::add_expiring_keys(workspace, now, &mut home),
        parties::home::add_recovery_tasks(workspace, &mut home),
        damaged::add_home_entries(workspace, &mut home),
        add_drafts(workspace, &mut home),
        add_exchange_counts(workspace, &mut home),
        notices::add_home_entries(workspace, &mut home),
        problems::add_home_entry(workspace, &mut home),
        messages::add_home_entries(workspace, &mut home),
        warnings::add_home_entries(workspace, &mut home),
        mailbox::add_home_entry(workspace, &mut home),
        feeds::add_home_entry(workspace, &mut home),
        page::add_home_entries(workspace, &mut home),
        moved::add_home_entries(workspace, &mut home),
    ];
    for added in sections {
        read_or_mark(added, None, &mut home)?;
    }
    let unsent = workspace.node.outbox()?;
    if let Some(oldest) = unsent.first() {
        let time = Some(oldest.claimed().to_string());
        home.now
            .push(home_entry("unsent", None, time, &[("count", unsent.len().to_string())]));
    }
    Ok(home)
}

fn add_drafts(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for draft in drafts::unsigned(workspace)?.into_iter().take(MAX_DRAFTS) {
        let mut line = home_entry("draft", None, Some(draft.changed), &[("kind", draft.kind)]);
        line.draft = Some(draft.id);
        home.now.push(line);
    }
    Ok(())
}

fn add_exchange_counts(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (code, count) in direct_exchange::action_counts(workspace)? {
        home.now
            .push(home_entry(code, None, None, &[("count", count.to_string())]));
    }
    Ok(())
}

/// Subject types on which one firm can await another's answer.
const ANSWERABLE_TYPES: [&str; 8] = [
    "order",
    "invoice",
    "contract",
    "dispute",
    "filing",
    "inquiry",
    "guarantee",
    "finance",
];

/// Adds the answers that we owe or await, and the systems' other notes, for at most `limit` open subjects.
pub(crate) fn add_answers(workspace: &Workspace, limit: u32, home: &mut Home) -> Result<()> {
    let party = workspace.party();
    let us = PartyRef::Party(party);
    let pending = PendingView::new(workspace);
    let mut subjects = Vec::new();
    for row in open_rows(workspace, &ANSWERABLE_TYPES, limit, home)? {
        let view = read_or_mark(pending.view(&parse_subject(&row.subject)?), Some(&row), home)?.flatten();
        subjects.extend(view.map(|view| (row, view)));
    }
    for (row, view) in subjects {
        for owed in hooks::pending_actions(workspace, &view) {
            let (code, other, column) = match (owed.by == us, owed.to == us) {
                (true, _) => ("answer-owed", &owed.to, &mut home.now),
                (_, true) => ("answer-awaited", &owed.by, &mut home.waiting),
                // We are involved, but the answer is owed between other parties.
                _ => continue,
            };
            let mut line = entry_with_party(code, &row, owed.until, names::display_name(workspace, other)?);
            line.values.insert("kind".to_owned(), owed.kind.name().to_owned());
            column.push(line);
        }
        for note in hooks::home_notes(workspace, &view, &party) {
            let mut line = entry_with_party(
                note.code,
                &row,
                note.until,
                names::display_name(workspace, &note.party)?,
            );
            let values = note.values.into_iter().map(|(name, text)| (name.to_owned(), text));
            line.names.extend(values);
            match note.column {
                HomeColumn::Now => home.now.push(line),
                HomeColumn::Waiting => home.waiting.push(line),
                HomeColumn::Watch => home.watch.push(line),
            }
        }
    }
    Ok(())
}

fn tour_entry(workspace: &Workspace) -> Result<Option<HomeEntry>> {
    let Some(next) = sample::next_step(workspace)? else {
        return Ok(None);
    };
    let row = names::row(workspace, &next.from)?;
    let party = names::row(workspace, &Subject::party(&next.party))?;
    let mut line = entry_with_party(next.code, &row, None, party.name);
    line.values = BTreeMap::from([
        ("shoes".to_owned(), next.party.to_string()),
        ("place".to_owned(), next.position.to_string()),
        ("of".to_owned(), next.total.to_string()),
        ("kind".to_owned(), next.payload.kind().without_form().to_owned()),
        ("body".to_owned(), next.payload.body().to_string()),
    ]);
    if !next.private.is_empty() {
        line.values
            .insert("private".to_owned(), serde_json::json!(next.private).to_string());
    }
    Ok(Some(line))
}

calls!(
    /// The home page.
    fn home(workspace: &Arc<Workspace>) -> Result<Home> {
        home_page(workspace)
    }
);
