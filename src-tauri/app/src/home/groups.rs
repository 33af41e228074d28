//! Merges the stored tasks into the columns of Home, and pages each group of like entries.

use super::ranking::{self, Rank};
use super::subjects;
use base::convert::saturating_u32;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Time;
use serde::Deserialize;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use ts_rs::TS;
use workspace::hooks::home_types::{Home, HomeEntry, HomeGroup};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::tasks;

pub(super) const COLUMNS: [HomeColumn; 3] = [HomeColumn::Now, HomeColumn::Waiting, HomeColumn::Watch];

/// The page of one group of Home.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct GroupPage {
    /// The group's `key`.
    pub key: String,
    /// First entry, from 0. Beyond the end, the last page is given.
    pub offset: u32,
    /// 1–500.
    pub limit: u32,
}

/// What the groups hold, and in which order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// Every entry, the costliest first.
    ByCost,
    /// One entry for each subject: the most urgent first, then the costliest.
    BySubject,
}

struct Group {
    column: HomeColumn,
    name: String,
    /// How many tasks the read model has. They follow the entries of the sections.
    stored: u32,
    entries: Vec<HomeEntry>,
}

/// A group's rank, and the entries of the sections and the stored tasks that it shows.
type Page = (Rank, Vec<HomeEntry>, Vec<HomeEntry>);

fn groups_of(column: HomeColumn, stored: Vec<(String, u32)>, entries: Vec<HomeEntry>) -> Vec<Group> {
    let new_group = |(name, stored)| Group {
        column,
        name,
        stored,
        entries: Vec::new(),
    };
    let mut groups: Vec<Group> = stored.into_iter().map(new_group).collect();
    for entry in entries {
        let name = entry.group();
        let index = groups.iter().position(|group| group.name == name).unwrap_or_else(|| {
            groups.push(new_group((name, 0)));
            groups.len() - 1
        });
        groups[index].entries.push(entry);
    }
    groups
}

/// Takes the entries out of the columns, and returns all groups with their ranks.
fn ranked_groups(
    workspace: &Workspace,
    home: &mut Home,
    main_currency: &str,
    arrangement: Arrangement,
) -> Result<Vec<(Rank, Group)>> {
    if arrangement == Arrangement::BySubject {
        subjects::join(workspace, home, main_currency)?;
    }
    let model = workspace.node.read_model();
    let now = workspace.clock.now();
    let mut ranked = Vec::new();
    for column in COLUMNS {
        let entries = std::mem::take(home.column(column));
        let stored = match arrangement {
            Arrangement::ByCost => model.targets(column.name(), "")?,
            // They are among the entries.
            Arrangement::BySubject => Vec::new(),
        };
        let mut of_column = Vec::new();
        for group in groups_of(column, stored, entries) {
            let first_stored = tasks::page(model, column, &group.name, main_currency, 0..group.stored.min(1))?;
            let candidates = group.entries.iter().chain(&first_stored);
            let highest = candidates
                .map(|entry| ranking::rank(column, entry, main_currency, now))
                .min();
            of_column.extend(highest.map(|rank| (rank, group)));
        }
        of_column.order_by_key(|(rank, group)| (*rank, group.name.clone()));
        ranked.extend(of_column);
    }
    Ok(ranked)
}

/// Leaves one entry for the recalled deliveries of a lot, which would all read the same.
pub(super) fn join_deliveries(entries: &mut Vec<HomeEntry>) {
    let mut seen = BTreeSet::new();
    entries.retain(|entry| match &entry.row {
        Some(row) if entry.code == "recall" && row.is_a(SubjectType::Lot) => {
            let name: Vec<String> = row.name.texts().map(str::to_owned).collect();
            seen.insert((row.number.clone(), name, entry.values.get("hazard").cloned()))
        }
        _ => true,
    });
}

/// Gives stored tasks the current rows of their subjects.
pub(super) fn add_rows<'a>(workspace: &Workspace, entries: impl Iterator<Item = &'a mut HomeEntry>) -> Result<()> {
    let mut rows = Vec::new();
    for task in entries.filter(|entry| entry.row.is_none()) {
        if let Some(subject) = &task.subject {
            rows.push(task.row.insert(names::row(workspace, subject)?));
        }
    }
    if !rows.is_empty() {
        workspace
            .node
            .with_outbox(|tables| names::refresh_rows(workspace, tables, rows))?;
    }
    Ok(())
}

/// Completes Home with at most `limit` entries of each group but the `expanded` one.
pub(super) fn arrange(
    workspace: &Workspace,
    home: &mut Home,
    limit: u32,
    expanded: Option<&GroupPage>,
    arrangement: Arrangement,
) -> Result<()> {
    let model = workspace.node.read_model();
    let mut groups = Vec::new();
    let main_currency = ranking::main_currency(workspace)?;
    let mut pages = Vec::new();
    for (rank, group) in ranked_groups(workspace, home, &main_currency, arrangement)? {
        let column = group.column;
        let key = format!("{} {}", column.name(), group.name);
        let given = saturating_u32(group.entries.len() as u64);
        let total = given + group.stored;
        let (offset, limit) = match expanded.filter(|page| page.key == key) {
            Some(page) if page.offset < total => (page.offset, page.limit),
            Some(page) => (total.saturating_sub(1) / page.limit * page.limit, page.limit),
            None => (0, limit),
        };
        let entries = Vec::from_iter(group.entries.into_iter().skip(offset as usize).take(limit as usize));
        let room = limit - saturating_u32(entries.len() as u64);
        let start = offset.saturating_sub(given);
        let positions = start..start.saturating_add(room);
        let stored = match arrangement {
            Arrangement::ByCost => tasks::page(model, column, &group.name, &main_currency, positions)?,
            Arrangement::BySubject => Vec::new(),
        };
        let shown = saturating_u32((entries.len() + stored.len()) as u64);
        groups.push(HomeGroup {
            key,
            column,
            total,
            offset,
            shown,
            ranks: Vec::new(),
            urgencies: Vec::new(),
            urgency: rank.urgency,
        });
        pages.push((rank, entries, stored));
    }
    add_rows(workspace, pages.iter_mut().flat_map(|(.., stored)| stored))?;
    place(home, groups, pages, &main_currency, workspace.clock.now());
    if arrangement == Arrangement::BySubject {
        add_rows(workspace, home.entries())?;
        add_rows(workspace, home.further_entries())?;
    }
    Ok(())
}

/// Puts each page into its column, and gives its entries their urgencies and their places in the one list.
fn place(home: &mut Home, mut groups: Vec<HomeGroup>, pages: Vec<Page>, main_currency: &str, now: Time) {
    let mut places: Vec<(Rank, usize, usize)> = Vec::new();
    for (index, (mut rank, entries, mut stored)) in pages.into_iter().enumerate() {
        let group = &mut groups[index];
        // The offsets of a group with several pages count every delivery.
        if group.shown == group.total {
            join_deliveries(&mut stored);
            group.shown = saturating_u32((entries.len() + stored.len()) as u64);
            group.total = group.shown;
        }
        for (position, entry) in entries.into_iter().chain(stored).enumerate() {
            // A group with further pages stays together. The entries of others mix, and keep their order within an urgency.
            let own = ranking::rank(group.column, &entry, main_currency, now);
            if group.shown == group.total {
                rank = if own.urgency == rank.urgency {
                    rank.max(own)
                } else {
                    own
                };
            }
            group.urgencies.push(own.urgency);
            places.push((rank, index, position));
            home.column(group.column).push(entry);
        }
        group.ranks = vec![0; group.urgencies.len()];
    }
    places.sort_unstable();
    for (place, (_, index, position)) in (0_u32..).zip(places) {
        groups[index].ranks[position] = place;
    }
    home.groups = Some(groups);
}
