//! Applies rule set 4's guard on restatements under set 3, for callers that ask for it, as the window does.
//!
//! Any use case can restate a record, so the choice is no member of each call. Without it, scripts work as before.

use crate::context::is_guarded;
use crate::open_ledger::Workspace;
use crate::roles::guard::check_with_role;
use base::error::Result;
use ledger::{Record, Subject, Time};
use systems::losers::{Loss, Restatement, may_restate};
use systems::{Alliance, BlockContext, Payload, RuleSet, State, Violation};

/// What another firm loses if a record meets these states at this time.
pub fn loss_by(
    workspace: &Workspace,
    record: &Record,
    states: &[(&Subject, &State)],
    time: Time,
) -> Result<Option<Loss>> {
    let payload = Payload::parse(record.kind(), record.body_json())?;
    let mut referred = Vec::new();
    for id in record.refers() {
        referred.extend(workspace.node.known_record(id)?);
    }
    let genesis = workspace.node.genesis();
    let alliance = Alliance {
        profile: genesis.profile(),
        validators: genesis.validators().clone(),
        rules: RuleSet::Three,
    };
    let restatement = Restatement {
        author: record.party(),
        payload: &payload,
        states,
        referred: &referred,
        at: BlockContext {
            // No loss depends on it.
            height: 0,
            time,
            alliance: &alliance,
        },
    };
    Ok(restatement.loss())
}

/// Validates records in order, under the rules and the guard. Sets before 3 have no consent to ask for.
pub fn check_guarded(workspace: &Workspace, records: &[Record]) -> Result<Vec<std::result::Result<(), Violation>>> {
    let mut outcomes = check_with_role(workspace, records)?;
    if !is_guarded() || workspace.node.rule_status().current != RuleSet::Three {
        return Ok(outcomes);
    }
    for (record, outcome) in records.iter().zip(&mut outcomes) {
        if outcome.is_err() || !may_restate(&Payload::parse(record.kind(), record.body_json())?) {
            continue;
        }
        let mut found = Vec::new();
        for subject in record.subjects().iter().filter(|subject| !systems::is_sink(subject)) {
            found.extend(workspace.pending_state(subject)?.map(|state| (subject, state)));
        }
        let states = Vec::from_iter(found.iter().map(|(subject, state)| (*subject, &**state)));
        if let Some(loss) = loss_by(workspace, record, &states, workspace.clock.now())? {
            *outcome = Err(loss.refusal());
        }
    }
    Ok(outcomes)
}
