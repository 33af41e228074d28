//! Stores what customers send about recalls: an answer to our recall, or a report of their own recall of our goods.

use super::intake::Intake;
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use goods::supply_chain::recalls::recall_cases::{self, FiledAnswer};
use ledger::Time;
use membership::parties::mandates::require_root;
use recall::cases::buyer_recalls::{self, BuyerRecall, Report};
use recall::cases::responsible_buyers;
use serde_json::Value;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Of stored versions the latest counts, so one that follows a misdated version takes its time.
fn counting_time(intake: &Intake<'_>, known: Option<Time>) -> Time {
    known.map_or(intake.file.as_of, |known| known.max(intake.file.as_of))
}

/// Stores a customer's answer to our recall. Its newest answer counts, and the same file again signs nothing.
pub(super) fn import_answer(intake: &mut Intake<'_>, body: &Value) -> Result<()> {
    let id = body["recall"].as_str().unwrap_or_default();
    let case = recall_cases::find(intake.plan.after(), id)?.filter(|case| case.details.id == id);
    let case = case.ok_or_else(|| ErrorCode::RecallUnknown.with("value", id))?;
    let holder = names::id_of(&intake.sender);
    let known = case.filed.get(&holder);
    let answer = FiledAnswer {
        recall: id.to_owned(),
        holder,
        as_of: counting_time(intake, known.map(|known| known.as_of)),
        body: body.clone(),
    };
    intake.require_newer(known.map(|known| known.as_of), &case.details.number)?;
    let outcome = match known {
        Some(known) if known.body == *body => Outcome::Same,
        Some(_) => Outcome::Changed,
        None => Outcome::New,
    };
    if outcome != Outcome::Same || known.is_some_and(|known| known.as_of < answer.as_of) {
        intake
            .plan
            .add(vec![recall_cases::change(intake.plan.after(), &answer)?])?;
    }
    intake.report.entries.push(PartnerFileEntry {
        kind: EntryKind::Answer,
        id: answer.recall,
        number: case.details.number,
        outcome,
        goods: Vec::new(),
        advised: Vec::new(),
        total: None,
        versions: None,
    });
    Ok(())
}

/// Follows the recalls that buyers have reported as responsible persons. After a failure they remain tasks on Home.
pub(crate) fn follow_reports(workspace: &Workspace) {
    if require_root(workspace).is_ok() {
        warn_on_error("follow buyers' recalls", responsible_buyers::follow_all(workspace));
    }
}

/// Keeps a customer's own recall of our goods, which is a task until we recall them too.
pub(super) fn import_report(intake: &mut Intake<'_>, recall: &BuyerRecall) -> Result<()> {
    let mut all = buyer_recalls::reports(intake.plan.after())?.into_iter();
    let known = all.find(|known| known.buyer == intake.sender && known.recall.recall == recall.recall);
    let report = Report {
        buyer: intake.sender.clone(),
        as_of: counting_time(intake, known.as_ref().map(|known| known.as_of)),
        recall: recall.clone(),
    };
    intake.require_newer(known.as_ref().map(|known| known.as_of), &recall.number)?;
    let outcome = match &known {
        Some(known) if known.recall == *recall => Outcome::Same,
        Some(_) => Outcome::Changed,
        None => Outcome::New,
    };
    if outcome != Outcome::Same || known.is_some_and(|known| known.as_of < report.as_of) {
        intake
            .plan
            .add(vec![recall_cases::change(intake.plan.after(), &report)?])?;
    }
    intake.report.entries.push(PartnerFileEntry {
        kind: EntryKind::Report,
        id: recall.recall.clone(),
        number: recall.number.clone(),
        outcome,
        goods: Vec::new(),
        advised: Vec::new(),
        total: None,
        versions: None,
    });
    Ok(())
}
