//! Lists the grants that our firm gave and received, all of them or those of one subject. A *pair* is the `grant:`
//! subject that holds all grants from one owner to one reader.

use super::parties_to;
use super::types::{GrantLine, GrantStatus, GrantsPage};
use base::error::{Result, UserError};
use ledger::{DAY_MILLIS, Record, Subject, Time};
use node::RowQuery;
use std::collections::{BTreeMap, BTreeSet};
use systems::grants::{grant_reader, grant_subject, is_grantable};
use systems::shared::goods::PartyRef;
use systems::view::{GrantView, grants_view};
use systems::{HasSubjectType, State, SubjectType};
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::read_model::{Derivation, Role};

/// How long Home announces a grant to us: a week.
const NEWS_MILLIS: i64 = 7 * DAY_MILLIS;
/// Indexes the grants to us that Home announces, newest first. They form one list, under the target `""`.
pub(super) const NEWS: Role = Role::new("recent-grant", &[SubjectType::Grant]);

/// All grants of our firm.
pub(crate) fn grants_page(workspace: &Workspace) -> Result<GrantsPage> {
    let mut given = Vec::new();
    let mut received = Vec::new();
    let outbox = workspace.node.outbox()?;
    for pair in our_pairs(workspace, &outbox)? {
        if pair.owner() == Some(workspace.party()) {
            given.extend(grants_in(workspace, &pair, &outbox)?)
        } else {
            received.extend(grants_in(workspace, &pair, &outbox)?)
        }
    }
    Ok(GrantsPage {
        available: workspace.is_alliance(),
        given: into_lines(workspace, given)?,
        received: into_lines(workspace, received)?,
    })
}

/// Lists the recent grants to us. They are no tasks, since no record tells when the validators serve a subject.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    if grant_reader(derivation.subject) != Some(derivation.workspace.party()) {
        return Ok(());
    }
    for (grant, status) in grants_in(derivation.workspace, derivation.subject, &[])? {
        let given: Time = grant.given.parse().map_err(UserError::bad_reply)?;
        if status == GrantStatus::InForce && !derivation.is_past(given.plus_millis(NEWS_MILLIS)) {
            derivation.expire_after_each(&grant.until);
            derivation.relate_ranked(NEWS, "", -given.millis(), Some(serde_json::json!(grant).to_string()));
        }
    }
    Ok(())
}

/// Announces what other firms have recently shared with us.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for related in NEWS.page(workspace, "", 0, u32::MAX)?.rows {
        let grant = serde_json::from_str(&related.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        let shared = line(workspace, grant, GrantStatus::InForce)?;
        if shared.status != GrantStatus::InForce {
            continue;
        }
        // A grant of a credit file shares only its score.
        let is_score = shared.row.is_a(SubjectType::Credit);
        let code = if is_score { "score-shared" } else { "subject-shared" };
        let mut announcement = entry_with_party(code, &shared.row, Some(shared.grant.given), shared.other);
        if is_score {
            // A firm's score is on its page.
            announcement.subject = shared.grant.owner.parse().ok().map(|owner| Subject::party(&owner));
            announcement.row = None;
        }
        home.watch.push(announcement);
    }
    Ok(())
}

/// For a subject's page: if we are a party to it, our grants of it that are in force; else the grants of it to us.
pub fn grants_of_subject(workspace: &Workspace, subject: &Subject, outbox: &[Record]) -> Result<Vec<GrantLine>> {
    if !workspace.is_alliance() || !is_grantable(subject) {
        return Ok(Vec::new());
    }
    let us = workspace.party();
    let now = workspace.clock.now();
    let parties = parties_to(workspace, subject)?;
    let is_party = parties.contains(&us);
    let mut pairs = Vec::new();
    if is_party {
        let pending = pending_pairs(workspace, outbox);
        for pair in our_pairs(workspace, outbox)?
            .into_iter()
            .filter(|pair| pair.owner() == Some(us))
        {
            let state = workspace.confirmed_state(&pair)?;
            let is_granted = matches!(state.as_deref(), Some(State::Grant(grants)) if grants.covers(subject, now));
            if is_granted || pending.contains(&pair) {
                pairs.push(pair);
            }
        }
    } else {
        pairs.extend(parties.iter().map(|party| grant_subject(party, &us)));
    }
    let mut grants = Vec::new();
    for pair in pairs {
        grants.extend(grants_in(workspace, &pair, outbox)?);
    }
    grants.retain(|(grant, _)| grant.subject == *subject);
    // An ended grant is shown only to tell its reader why the subject is no longer updated.
    if is_party || outlasts_grants(workspace, subject, &grants)? {
        grants.retain(|(_, status)| *status != GrantStatus::Ended);
    }
    into_lines(workspace, grants)
}

/// Whether the validators still serve us a subject after our grants have ended, because we read it for another reason,
/// such as being the guarantor of a contract.
fn outlasts_grants(workspace: &Workspace, subject: &Subject, grants: &[(GrantView, GrantStatus)]) -> Result<bool> {
    let ends = grants
        .iter()
        .filter_map(|(grant, _)| grant.ended.as_ref()?.parse::<Time>().ok());
    let Some(end) = ends.max() else { return Ok(false) };
    let is_served = workspace.node.was_served_after(subject, end)?;
    if is_served.is_none() {
        // No record announces that a grant has expired. Asking more than once would restart the count of refusals.
        workspace.request_subjects(vec![subject.clone()])?;
    }
    Ok(is_served == Some(true))
}

/// The `grant:` subjects of which our firm is owner or reader, including those that only the outbox has.
fn our_pairs(workspace: &Workspace, outbox: &[Record]) -> Result<BTreeSet<Subject>> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Grant],
        reader: Some(workspace.party()),
        open: true,
        limit: u32::MAX,
        ..RowQuery::default()
    };
    let rows = workspace.node.rows(&query)?.rows;
    let mut pairs = pending_pairs(workspace, outbox);
    pairs.extend(rows.into_iter().map(|row| row.subject));
    Ok(pairs)
}

/// The `grant:` subjects that our unconfirmed records write.
fn pending_pairs(workspace: &Workspace, outbox: &[Record]) -> BTreeSet<Subject> {
    let us = workspace.party();
    let written = outbox
        .iter()
        .filter(|record| *record.party() == us)
        .flat_map(Record::subjects);
    written
        .filter(|subject| grant_reader(subject).is_some())
        .cloned()
        .collect()
}

/// The grants in a `grant:` subject, each with its status on the ledger.
fn grants_in(workspace: &Workspace, pair: &Subject, outbox: &[Record]) -> Result<Vec<(GrantView, GrantStatus)>> {
    let stored = workspace.node.history(pair, 0, u32::MAX)?.into_iter();
    let mut records = stored
        .map(|stored| timeline::decode(workspace, stored))
        .collect::<Result<Vec<_>>>()?;
    let fold = |records: &[DecodedRecord]| {
        let committed: Vec<_> = records.iter().map(DecodedRecord::as_committed).collect();
        let view = grants_view(pair, &committed, workspace.clock.now());
        view.map(|view| view.grants).unwrap_or_default()
    };
    let confirmed: BTreeMap<Subject, GrantView> = fold(&records)
        .into_iter()
        .map(|grant| (grant.subject.clone(), grant))
        .collect();
    records.extend(timeline::pending_records(workspace, outbox, pair)?);
    // A grant that the confirmed records alone show differently has a change waiting in the outbox.
    let with_status = |grant: GrantView| {
        let has_ended = grant.ended.is_some();
        let is_confirmed = confirmed.get(&grant.subject) == Some(&grant);
        let status = match (has_ended, is_confirmed) {
            (false, true) => GrantStatus::InForce,
            (false, false) => GrantStatus::Starting,
            (true, true) => GrantStatus::Ended,
            (true, false) => GrantStatus::Ending,
        };
        (grant, status)
    };
    Ok(fold(&records).into_iter().map(with_status).collect())
}

/// Adds names, and sorts: ended grants last, and otherwise the latest change first.
fn into_lines(workspace: &Workspace, mut grants: Vec<(GrantView, GrantStatus)>) -> Result<Vec<GrantLine>> {
    let changed = |grant: &GrantView| grant.ended.clone().unwrap_or_else(|| grant.given.clone());
    grants.sort_by_cached_key(|(grant, status)| (*status == GrantStatus::Ended, std::cmp::Reverse(changed(grant))));
    let lines = grants.into_iter();
    lines.map(|(grant, status)| line(workspace, grant, status)).collect()
}

/// A grant to us counts as in force only while the validators do serve us its subject. A *sink* is a credit file.
fn line(workspace: &Workspace, grant: GrantView, mut status: GrantStatus) -> Result<GrantLine> {
    let subject = &grant.subject;
    let is_ours = grant.owner == workspace.party().to_string();
    // A granted credit file is never served; the validators attest its score.
    if !is_ours && status == GrantStatus::InForce && !systems::is_sink(subject) {
        let is_served = workspace.node.entry(subject)?.is_some() && !workspace.node.is_withheld(subject)?;
        if !is_served {
            status = GrantStatus::NotServed;
        }
    }
    let other = if is_ours { &grant.reader } else { &grant.owner };
    let other = other.parse().map(PartyRef::Party).ok();
    let other = other.map(|other| names::display_name(workspace, &other)).transpose()?;
    Ok(GrantLine {
        row: names::row(workspace, subject)?,
        other: other.unwrap_or_default(),
        grant,
        status,
    })
}
