//! Publishes a buyer's recall without waiting for a decision, if we have named that buyer as the responsible person:
//! the firm that answers for the product's safety in its market. Any other buyer's *report* of its recall is only a
//! task. To *follow* a report is to start our own recall of the same lots.

use super::buyer_recalls::{Declined, Report, lots_named, lots_sold, reports, stored};
use base::error::Result;
use goods::passport::responsible;
use goods::supply_chain::recalls::recall_types::{RecallScope, RecallStatus};
use goods::supply_chain::recalls::{blocking, recall_cases};
use ledger::Subject;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use systems::Payload;
use systems::shared::annotation::Annotation;
use systems::shared::goods::PartyRef;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::HomeEntry;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{Details, Merge};
use workspace::signing::review::{sign, sign_changes};

/// The shortest pause between two rounds of [`catch_up`].
const ROUND_PAUSE: Duration = Duration::from_secs(2);
/// The pause is at least this many times as long as the round before it.
const PAUSE_FACTOR: u32 = 20;

/// A buyer's recall from which one of ours has followed. It does not follow again if we withdraw ours.
#[derive(Serialize, Deserialize)]
pub(super) struct Followed {
    /// [`Report::id`] at that time.
    report: String,
    /// The ids of the two recalls.
    theirs: String,
    ours: String,
    /// Entries of earlier releases lack it.
    buyer: Option<PartyRef>,
}

impl Followed {
    /// The buyer's newest report of the recall. The id alone is not enough, since another firm can use it too.
    fn newest_report<'a>(&self, workspace: &Workspace, reports: &'a [Report]) -> Result<Option<&'a Report>> {
        let mut found = Vec::new();
        for report in reports.iter().filter(|report| report.recall.recall == self.theirs) {
            let buyer = self.buyer.as_ref().unwrap_or(&report.buyer);
            if names::resolve(workspace, buyer)? == names::resolve(workspace, &report.buyer)? {
                found.push(report);
            }
        }
        Ok(found.into_iter().max_by_key(|report| report.as_of))
    }
}

impl Details for Followed {
    const NAME: &'static str = "recall_report_followed";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    const MERGE: Merge = Merge::EveryVersion;
}

#[derive(Default)]
struct NextRound(Mutex<Option<Instant>>);

/// The lots of a report for which the buyer is the responsible person, that we sold to it and have not yet recalled.
fn lots_to_recall(workspace: &Workspace, report: &Report) -> Result<BTreeSet<Subject>> {
    let buyer = names::resolve(workspace, &report.buyer)?;
    let mut lots = BTreeSet::new();
    for lot in lots_named(workspace, report)? {
        if let Some(firm) = responsible::firm_of(workspace, &lot)?
            && names::resolve(workspace, &firm)? == buyer
        {
            lots.insert(lot);
        }
    }
    let open = &lots - &blocking::recalled_at(workspace, lots.iter(), workspace.clock.now())?;
    if open.is_empty() {
        return Ok(open);
    }
    Ok(&open & &lots_sold(workspace, report)?)
}

/// Starts our own recall on the buyer's terms, unless the report was withdrawn, followed or declined.
fn follow(workspace: &Workspace, report: &Report) -> Result<()> {
    let id = report.id();
    let is_decided = stored::<Followed>(workspace)?
        .iter()
        .any(|followed| followed.report == id)
        || stored::<Declined>(workspace)?
            .iter()
            .any(|Declined(declined)| *declined == id);
    if is_decided || report.recall.status == RecallStatus::Withdrawn {
        return Ok(());
    }
    let lots = lots_to_recall(workspace, report)?;
    if lots.is_empty() {
        return Ok(());
    }
    let scope = RecallScope {
        subjects: lots.iter().map(Subject::to_string).collect(),
        ..RecallScope::default()
    };
    let prepared = super::review(workspace, &scope, &report.recall.terms, None)?;
    sign(workspace, &prepared.review.review, None)?;
    let followed = Followed {
        report: id,
        theirs: report.recall.recall.clone(),
        ours: prepared.id.unwrap_or_default(),
        buyer: Some(report.buyer.clone()),
    };
    sign_changes(workspace, vec![recall_cases::change(workspace, &followed)?]).map(drop)
}

/// Follows the recalls that have arrived. Only the main computer may, or each would open a recall.
pub fn follow_all(workspace: &Workspace) -> Result<()> {
    let next = workspace.extension::<NextRound>();
    let mut next = next.0.lock();
    let started = Instant::now();
    // One that fails must not hold back the others.
    let results = Vec::from_iter(reports(workspace)?.iter().map(|report| follow(workspace, report)));
    *next = Some(Instant::now() + ROUND_PAUSE.max(started.elapsed() * PAUSE_FACTOR));
    results.into_iter().collect()
}

/// Like [`follow_all`], with a pause after each round, for the members' mail.
pub fn catch_up(workspace: &Workspace) -> Result<()> {
    let due = *workspace.extension::<NextRound>().0.lock();
    if due.is_some_and(|due| Instant::now() < due) {
        return Ok(());
    }
    follow_all(workspace)
}

/// Tells of each recall that has followed a buyer's, and again if the buyer withdraws, until a person has noted that.
pub(super) fn home_entries(workspace: &Workspace, reports: &[Report]) -> Result<Vec<HomeEntry>> {
    let mut entries = Vec::new();
    // `Declined` also stores the ids of the entries that a person has noted.
    let noted = stored::<Declined>(workspace)?;
    for followed in stored::<Followed>(workspace)? {
        let report = followed.newest_report(workspace, reports)?;
        let case = recall_cases::find(workspace, &followed.ours)?;
        let Some((report, case)) = report.zip(case.filter(|case| case.status() != RecallStatus::Withdrawn)) else {
            continue;
        };
        let code = match report.recall.status {
            RecallStatus::Withdrawn => "recall-withdrawn-by-buyer",
            _ => "recall-followed-buyer",
        };
        let id = format!("{code} {}", followed.ours);
        if noted.iter().all(|Declined(seen)| *seen != id) {
            let values = [("id", id), ("recall", followed.ours), ("number", case.details.number)];
            let mut entry = home_entry(code, None, Some(report.as_of.to_string()), &values);
            entry
                .names
                .insert("party".to_owned(), names::display_name(workspace, &report.buyer)?);
            entry
                .names
                .insert("reason".to_owned(), report.recall.terms.reason.clone());
            entries.push(entry);
        }
    }
    Ok(entries)
}
