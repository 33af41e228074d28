//! Composes, validates and signs payloads, with the private fields and checks that the business systems add.

use super::types::SignResult;
use crate::hooks;
use crate::open_ledger::{Identity, Workspace};
use crate::records::compose::{Composer, PrivateValues, SaltedFields};
use crate::records::subjects::parse_payload;
use crate::records::submit::{sign_all, signed_from_receipts, submit_with_timeout, take_receipts};
use crate::records::{parts, private};
use crate::roles::guard::check_with_role;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Kind, Record, RecordDraft, Subject};
use systems::{KindId, Payload, State};

/// Maximum documents in one review.
const MAX_REVIEW_RECORDS: usize = 1_000;

/// Whether the mandate of this computer's key covers a kind of record.
pub fn may_sign(workspace: &Workspace, kind: KindId) -> Result<bool> {
    let identity = workspace.identity();
    let state = workspace.pending().state(&Subject::party(&identity.party))?;
    let (Some(State::Party(firm)), Some(key)) = (state.as_deref(), workspace.public_key(&identity.key)) else {
        return Ok(false);
    };
    let height = workspace.height() + 1;
    let now = workspace.clock.now();
    let kind = kind.text().parse::<Kind>();
    Ok(kind.is_ok_and(|kind| firm.may_sign(&identity.party, &key, &kind, height, now)))
}

/// Builds the drafts, each with its salted private fields. A large document takes several.
pub fn compose_all(
    workspace: &Workspace,
    identity: &Identity,
    payloads: &[Payload],
    private: &[PrivateValues],
) -> Result<(Vec<RecordDraft>, Vec<SaltedFields>)> {
    if payloads.is_empty() || payloads.len() > MAX_REVIEW_RECORDS {
        return Err(ErrorCode::ReviewSize
            .with("expected", MAX_REVIEW_RECORDS)
            .with("value", payloads.len()));
    }
    if private.len() > payloads.len() {
        return Err(ErrorCode::BadCall.with("what", "private fields without a payload"));
    }
    let mut composer = Composer::new(workspace);
    let none = PrivateValues::new();
    let now = workspace.clock.now();
    let private = private.iter().chain(std::iter::repeat(&none));
    let composed = payloads.iter().zip(private).map(|(payload, private)| {
        let mut private = private.clone();
        private.extend(hooks::derived_private_fields(workspace, payload)?);
        for system in workspace.systems.signing {
            system.complete_private_fields(workspace, payload, &mut private)?;
        }
        composer.draft_document(&identity.party, payload, &private, now)
    });
    Ok(composed.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().unzip())
}

/// Validates records in order, each against the state left by the earlier ones. Includes the checks that
/// the business systems add to the rules. A document in parts counts as one record and has its first problem.
pub fn find_problems(workspace: &Workspace, records: &[Record]) -> Result<Vec<UserError>> {
    let checked = check_with_role(workspace, records)?;
    let many = parts::documents(records).count() > 1;
    let mut problems = Vec::new();
    let mut checked = checked.into_iter();
    let mut end = 0;
    for (i, document) in parts::documents(records).enumerate() {
        end += document.len();
        let closing = &records[end - 1];
        let earlier = &records[..end - 1];
        let outcomes: Vec<_> = checked.by_ref().take(document.len()).collect();
        let mut numbered = outcomes.into_iter().enumerate();
        let problem = match numbered.find_map(|(at, outcome)| Some((at, outcome.err()?))) {
            None => hooks::check(workspace, closing, earlier)?,
            Some((at, mut violation)) => {
                let is_in_part = at + 1 < document.len() && !violation.field.is_empty();
                if is_in_part && let Some(closing) = parse_payload(closing) {
                    violation.field = systems::parts::field_in_document(&closing, &violation.field);
                }
                Some(UserError::from(violation))
            }
        };
        problems.extend(problem.map(|error| if many { error.with("record", i + 1) } else { error }));
    }
    Ok(problems)
}

/// Signs payloads for submission in the given order, and stores the openings of their private fields.
///
/// # Errors
/// The first problem of records with private fields. Their openings are not kept, so they must never be submitted: the
/// ledger may accept them a moment later, and their values would be lost.
pub fn sign_payloads(workspace: &Workspace, payloads: &[Payload]) -> Result<Vec<Record>> {
    let identity = workspace.identity();
    let (drafts, salted) = compose_all(workspace, &identity, payloads, &[])?;
    let records = sign_all(workspace, &identity, &drafts)?;
    if salted.iter().any(|fields| !fields.is_empty()) {
        if let Some(problem) = find_problems(workspace, &records)?.into_iter().next() {
            return Err(problem);
        }
        private::store_openings(workspace, &records, salted)?;
    }
    Ok(records)
}

/// Signs and submits without a review, for ledger creation and scripted stories.
pub fn sign_without_review(workspace: &Workspace, payloads: Vec<Payload>) -> Result<SignResult> {
    let records = sign_payloads(workspace, &payloads)?;
    let signed = signed_from_receipts(take_receipts(workspace, workspace.node.submit(records))?)?;
    workspace.node.wait_for_views();
    Ok(signed)
}

/// Signs and submits a background task's record, unless it has a problem, which is then the error.
pub fn submit_if_valid(workspace: &Workspace, payload: Payload) -> Result<()> {
    let records = sign_payloads(workspace, &[payload])?;
    match find_problems(workspace, &records)?.into_iter().next() {
        Some(problem) => Err(problem),
        None => submit_with_timeout(workspace, records).map(drop),
    }
}
