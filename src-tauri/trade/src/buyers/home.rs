//! Home page entries for flags that await a reply, and for our tenders and the group orders of our goods.

use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::marketplace::records::OpinionStance;
use systems::marketplace::state::{OpinionState, TenderState};
use systems::marketplace::view::PledgeTotals;
use systems::view::Row;
use workspace::hooks::home_entries::{MAX_ROWS, entry_with_party, home_entry};
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::{names, rows};

/// How long an unanswered flag stays on Home: a seller need not reply.
const FLAG_SHOWN_MILLIS: i64 = 60 * 24 * 60 * 60 * 1000;

/// Adds the entries. It must run after the awaited answers, since it replaces those for pledges.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let (us, now) = (workspace.party(), workspace.clock.now());
    let mut flagged = BTreeSet::new();
    for row in rows::open(workspace, &["opinion", "tender"], MAX_ROWS)?.rows {
        let subject = parse_subject(&row.subject)?;
        match workspace.try_state(&subject)?.as_deref() {
            Some(State::Opinion(flag)) if awaits_reply(workspace, flag)? && flagged.insert(flag.about.clone()) => {
                let (about, since) = (names::row(workspace, &flag.about)?, Some(flag.time.to_string()));
                let buyer = names::party_name(workspace, &subject.owner().unwrap_or(us))?;
                home.now.push(entry_with_party("flag-unanswered", &about, since, buyer));
            }
            Some(State::Tender(tender)) if tender.seller() == Some(us) => {
                add_group_order(workspace, (&subject, tender), row, home)?;
            }
            Some(State::Tender(tender)) => {
                let until = Some(tender.until.to_string());
                match tender.is_open(now) {
                    true => home.waiting.push(home_entry("tender-open", Some(row), until, &[])),
                    false if tender.seller().is_none() => {
                        home.now.push(home_entry("tender-over", Some(row), until, &[]))
                    }
                    false => {}
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Whether it is a recent flag of us, and newer than our reply.
fn awaits_reply(workspace: &Workspace, flag: &OpinionState) -> Result<bool> {
    let (us, is_recent) = (
        workspace.party(),
        workspace.clock.now() < flag.time.plus_millis(FLAG_SHOWN_MILLIS),
    );
    if flag.stance != OpinionStance::Flag || flag.about.owner() != Some(us) || !is_recent {
        return Ok(false);
    }
    let reply = workspace.node.opinion_of(&us, &flag.about)?;
    Ok(reply.is_none_or(|reply| reply.time < flag.time))
}

/// One entry for a group order of our goods, in place of one for each pledge.
fn add_group_order(
    workspace: &Workspace,
    (subject, tender): (&Subject, &TenderState),
    row: Row,
    home: &mut Home,
) -> Result<()> {
    let pledges = workspace.node.pledges(subject)?;
    let totals = PledgeTotals::new(subject, tender, &pledges);
    let orders: BTreeSet<&str> = pledges.iter().map(|pledge| pledge.order.as_str()).collect();
    home.now.retain(|entry| {
        let is_enquiry = entry
            .row
            .as_ref()
            .is_some_and(|row| row.status == "enquired" && orders.contains(&*row.subject));
        !(is_enquiry && entry.code == "answer-owed")
    });
    let (until, count) = (Some(tender.until.to_string()), [("count", totals.buyers.to_string())]);
    match tender.is_open(workspace.clock.now()) && !totals.reached {
        true => home.watch.push(home_entry("group-gathering", Some(row), until, &count)),
        false if totals.buyers > 0 => home.now.push(home_entry("group-to-price", Some(row), until, &count)),
        false => {}
    }
    Ok(())
}
