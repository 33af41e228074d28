//! Builds a subject's evidence and verifies it before it leaves this machine.

use crate::open_ledger::Workspace;
use crate::records::subjects::parse_payload;
use crate::records::{private, profiles, texts};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Evidence, Opening, Record, Subject, Trust, Verdict};
use node::Node;
use std::collections::BTreeMap;
use systems::parties::sealed::{PROFILE_FIELD, profile_of};

/// Builds evidence for a subject and verifies it as the recipient will, so that a damaged ledger cannot export false
/// claims. Internal notes are never disclosed.
pub fn build(node: &Node, subject: &Subject, mut openings: Vec<Opening>) -> Result<Vec<u8>> {
    openings.retain(|opening| !private::is_internal(opening));
    let bytes = node.evidence(subject, openings)?;
    let report = ledger::verify(&bytes, &Trust::Expect(node.anchor()), None);
    if report.verdict() == Verdict::Accepted {
        return Ok(bytes);
    }
    let failed = report.checks().iter().find(|check| !check.passed);
    let what = failed.map_or_else(String::new, |check| {
        format!("{}: {}", check.name, check.reason.as_deref().unwrap_or_default())
    });
    Err(ErrorCode::ExportDoesNotHold.with("subject", subject).with("what", what))
}

/// Like [`build`], and opens the names of our own firm and partners. Other unlisted firms decide who learns theirs.
pub fn build_named(workspace: &Workspace, subject: &Subject, openings: Vec<Opening>) -> Result<Vec<u8>> {
    let file = build(&workspace.node, subject, openings)?;
    let us = workspace.party();
    with_names(workspace, file, |record| *record.party() == us)
}

/// Adds to full evidence the sealed texts that we hold, and the newest profile of each unlisted firm and partner whose
/// record is `wanted`.
pub fn with_names(workspace: &Workspace, bytes: Vec<u8>, wanted: impl Fn(&Record) -> bool) -> Result<Vec<u8>> {
    let mut file = Evidence::parse(&bytes).map_err(UserError::bad_reply)?;
    let mut newest = BTreeMap::new();
    for record in file.records.iter().map(|shown| &shown.record).filter(|one| wanted(one)) {
        let is_unlisted = |payload| profile_of(&payload).is_some_and(|profile| profile.is_unlisted());
        let Some(subject) = profiles::sealed_subject(record) else {
            continue;
        };
        if parse_payload(record).is_some_and(is_unlisted) {
            let mut held = profiles::held_openings(workspace, record)?.into_iter();
            let profile = held.find(|opening| opening.name == PROFILE_FIELD);
            newest.extend(profile.map(|opening| (subject.clone(), opening)));
        }
    }
    let mut added = Vec::from_iter(newest.into_values());
    for shown in &file.records {
        added.extend(texts::held_opening(workspace, &shown.record)?);
    }
    if added.is_empty() {
        return Ok(bytes);
    }
    let openings = file.openings.drain(..).chain(added);
    let sorted: BTreeMap<_, _> = openings.map(|one| ((one.record, one.name.clone()), one)).collect();
    file.openings = sorted.into_values().collect();
    file.to_bytes().map_err(UserError::bad_reply)
}

/// Verifies a subject's evidence before it is exported in another format. It is still exported if there is no evidence
/// to verify: the history is too long for one file, leads to subjects we may not read, or is out of reach.
pub fn verify_subject(workspace: &Workspace, subject: &Subject) -> Result<()> {
    // Evidence would bring it to the validators.
    if workspace.node.is_archived(subject)? {
        return Ok(());
    }
    let unavailable = [
        ErrorCode::NodeUnknown,
        ErrorCode::NodeUnreachable,
        ErrorCode::NodeWithheld,
    ];
    match build(&workspace.node, subject, Vec::new()) {
        Err(error) if unavailable.iter().all(|code| error.code != *code) => Err(error),
        _ => Ok(()),
    }
}
