//! Stores what customers send about recalls: an answer to our recall, or a report of their own recall of our goods.

use super::intake::Intake;
use super::types::{EntryKind, PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use goods::supply_chain::recalls::recall_cases::{self, FiledAnswer};
use membership::parties::mandates::require_root;
use recall::cases::buyer_recalls::{self, BuyerRecall, Report};
use recall::cases::responsible_buyers;
use serde_json::Value;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// Stores a customer's answer to our recall. Its newest answer counts, and the same file again signs nothing.
pub(super) fn import_answer(intake: &mut Intake<'_>, body: &Value) -> Result<()> {
    let id = body["recall"].as_str().unwrap_or_default();
    let case = recall_cases::find(intake.plan.after(), id)?.filter(|case| case.details.id == id);
    let case = case.ok_or_else(|| ErrorCode::RecallUnknown.with("value", id))?;
    let answer = FiledAnswer {
        recall: id.to_owned(),
        holder: names::id_of(&intake.sender),
        as_of: intake.file.as_of,
        body: body.clone(),
    };
    let known = case.filed.get(&answer.holder);
    intake.require_newer(known.map(|known| known.as_of), &case.details.number)?;
    let outcome = match known {
        Some(known) if known.body == *body => Outcome::Same,
        Some(_) => Outcome::Changed,
        None => Outcome::New,
    };
    if known.is_none_or(|known| known.as_of < answer.as_of) {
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
    let report = Report {
        buyer: intake.sender.clone(),
        as_of: intake.file.as_of,
        recall: recall.clone(),
    };
    let mut all = buyer_recalls::reports(intake.plan.after())?.into_iter();
    let known = all.find(|known| known.buyer == report.buyer && known.recall.recall == recall.recall);
    intake.require_newer(known.as_ref().map(|known| known.as_of), &recall.number)?;
    let outcome = match &known {
        Some(known) if known.recall == *recall => Outcome::Same,
        Some(_) => Outcome::Changed,
        None => Outcome::New,
    };
    if known.is_none_or(|known| known.as_of < report.as_of) {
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
