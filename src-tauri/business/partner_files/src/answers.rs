//! Stores a customer's answer to one of our recalls.

use super::intake::Intake;
use super::types::{PartnerFileEntry, PartnerFileOutcome as Outcome};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::recall_cases::{self, FiledAnswer};
use serde_json::Value;
use workspace::query::names;

pub(super) fn take(intake: &mut Intake<'_>, body: &Value) -> Result<()> {
    let workspace = intake.workspace;
    let id = body["recall"].as_str().unwrap_or_default();
    let case = recall_cases::find(workspace, id)?.filter(|case| case.details.id == id);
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
            .add(workspace, vec![recall_cases::change(workspace, &answer)?])?;
    }
    intake.report.entries.push(PartnerFileEntry {
        kind: "answer".to_owned(),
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
