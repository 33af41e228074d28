//! Builds the home page: actions required, answers awaited from others, and items to watch.

pub(crate) mod answers;
mod groups;
mod ranking;
mod subjects;

pub use groups::Arrangement;

use crate::concurrent_edits::notices;
use crate::sample;
use crate::storage::damaged;
use base::convert::check_limit;
use base::error::Result;
use customs::sanctions;
use finance::lending;
use goods::corrections::origin_conflicts;
use goods::passport::{moved, published};
use goods::sightings::warnings;
use goods::{conformity, supply_chain};
use groups::GroupPage;
use import::feeds;
use ledger::Subject;
use membership::alliance::decisions;
use membership::mailbox;
use membership::{direct_exchange, grants, parties};
use recall::cases::page;
use shipping::freight;
use shipping::outlook;
use shipping::tracking::problems;
use std::collections::BTreeMap;
use workspace::hooks::home_entries::{entry_with_party, home_entry, read_or_mark};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::local::drafts;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::{calls, read_model};

/// Entries of one page of a group.
const MAX_PAGE_ENTRIES: u32 = 500;

/// Builds the three columns of the home page. With a `limit`, it does not wait for a read model that is far behind.
pub fn home_page(
    workspace: &Workspace,
    limit: Option<u32>,
    expanded: Option<&GroupPage>,
    arrangement: Arrangement,
) -> Result<Home> {
    for limit in limit.into_iter().chain(expanded.map(|page| page.limit)) {
        check_limit(limit, MAX_PAGE_ENTRIES)?;
    }
    let mut home = Home {
        thread: tour_entry(workspace)?,
        ..Home::default()
    };
    let types = read_model::derived_types(workspace);
    if limit.is_some()
        && let Some(backlog) = read_model::long_backlog(workspace, &types)?
    {
        home.now
            .push(home_entry("indexing", None, None, &[("total", backlog.to_string())]));
        return Ok(home);
    }
    read_model::current(workspace, &types)?;
    trade::payables::current(workspace)?;
    add_sections(&read_model::without_collecting(workspace), &mut home)?;
    groups::arrange(workspace, &mut home, limit.unwrap_or(u32::MAX), expanded, arrangement)?;
    trade::sales::outstanding::mark_recalled_orders(workspace, &mut home);
    let rows = home.entries().flat_map(|entry| {
        let further = entry.further.iter_mut().flatten();
        entry.row.iter_mut().chain(further.filter_map(|one| one.row.as_mut()))
    });
    freight::rows::show_in_all(&workspace.pending(), rows)?;
    Ok(home)
}

/// Adds the entries that are no stored tasks: those of local data, and summaries of many subjects.
fn add_sections(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let now = workspace.clock.now();
    let sections = [
        sanctions::add_home_entries(workspace, home),
        outlook::home::add_entries(workspace, home),
        trade::dispatches::unknown::add_home_entry(workspace, home),
        parcels::orders::add_home_entries(workspace, home),
        trade::accounts::home::add_home_entries(workspace, home),
        trade::contracts::delays::add_home_entries(workspace, home),
        lending::add_home_entries(workspace, home),
        supply_chain::home::add_entries(workspace, home),
        supply_chain::late_entries::overturned::add_home_entries(workspace, home),
        supply_chain::expiry::add_home_entries(workspace, home),
        origin_conflicts::add_home_entry(workspace, home),
        published::add_home_entries(workspace, home),
        parcels::page::derive::add_home_entry(workspace, home),
        parcels::page::reminders::add_home_entries(workspace, home),
        decisions::add_home_entries(workspace, home),
        conformity::add_home_entries(workspace, home),
        grants::add_home_entries(workspace, home),
        parties::home::add_expiring_keys(workspace, now, home),
        parties::home::add_recovery_tasks(workspace, home),
        membership::alliance::upgrade::add_home_entry(workspace, home),
        damaged::add_home_entries(workspace, home),
        crate::moving::request::add_home_entry(workspace, home),
        add_drafts(workspace, home),
        add_exchange_counts(workspace, home),
        notices::add_home_entries(workspace, home),
        workspace::firm_data::replaced::add_home_entries(workspace, home),
        goods::serials::duplicates::add_home_entries(workspace, home),
        parcels::tracking::add_home_entries(workspace, home),
        parcels::declare::add_home_entries(workspace, home),
        problems::add_home_entry(workspace, home),
        warnings::add_home_entries(workspace, home),
        mailbox::add_home_entry(workspace, home),
        feeds::add_home_entry(workspace, home),
        partner_files::connections::home::add_entries(workspace, home),
        partner_files::members::add_home_entries(workspace, home),
        import::misread::add_home_entry(workspace, home),
        import::undo::add_home_entry(workspace, home),
        page::add_home_entries(workspace, home),
        moved::add_home_entries(workspace, home),
    ];
    for added in sections {
        read_or_mark(added, None, home)?;
    }
    let unsent = workspace.node.outbox()?;
    if let Some(oldest) = unsent.first() {
        let time = Some(oldest.claimed().to_string());
        home.now
            .push(home_entry("unsent", None, time, &[("count", unsent.len().to_string())]));
    }
    Ok(())
}

fn add_drafts(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for draft in drafts::unsigned(workspace)? {
        let mut line = home_entry("draft", None, Some(draft.changed), &[("kind", draft.kind)]);
        line.draft = Some(draft.id);
        home.now.push(line);
    }
    Ok(())
}

fn add_exchange_counts(workspace: &Workspace, home: &mut Home) -> Result<()> {
    // Returned records are listed as rejected, and have a task of their own.
    let returned = crate::sign_again::returned::add_home_entry(workspace, home)?;
    for (code, count) in direct_exchange::action_counts(workspace)? {
        let count = if code == "aside" {
            count.saturating_sub(returned)
        } else {
            count
        };
        if count > 0 {
            (home.now).push(home_entry(code, None, None, &[("count", count.to_string())]));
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
    /// The home page. The most urgent groups come first, and within a group the largest overdue amounts and costs.
    fn home(
        workspace: &Workspace,
        /// Entries of each group, 1–500; all without it. With it, the only entry is `indexing` while a large ledger is read.
        #[ts(optional)]
        limit: Option<u32>,
        /// Another page of one group.
        #[ts(optional)]
        expanded: Option<GroupPage>,
        /// Lists and counts each subject or recall once, by its most urgent entry, which holds the others.
        #[ts(optional)]
        by_subject: Option<bool>,
    ) -> Result<Home> {
        let arrangement = if by_subject == Some(true) {
            Arrangement::BySubject
        } else {
            Arrangement::ByCost
        };
        home_page(workspace, limit, expanded.as_ref(), arrangement)
    }
);
