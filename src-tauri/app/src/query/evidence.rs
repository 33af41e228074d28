//! Builds a subject's evidence and verifies it before it leaves this machine.

use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::records::private;
use ledger::{Opening, Subject, Trust, Verdict};
use node::Node;

/// Builds evidence for a subject and verifies it as the recipient will, so that a damaged ledger cannot export false
/// claims. Internal notes are never disclosed.
pub(crate) fn build(node: &Node, subject: &Subject, mut openings: Vec<Opening>) -> Result<Vec<u8>> {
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

/// Verifies a subject's evidence before it is exported in another format. It is still exported if there is no evidence
/// to verify: the history is too long for one file, leads to subjects we may not read, or is out of reach.
pub(crate) fn verify_subject(workspace: &Workspace, subject: &Subject) -> Result<()> {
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
