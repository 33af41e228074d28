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

/// Verifies a subject's evidence before it is exported in another format. A history too long for one evidence file, or
/// one that leads to subjects we may not read, is still exported.
pub(crate) fn verify_subject(workspace: &Workspace, subject: &Subject) -> Result<()> {
    match build(&workspace.node, subject, Vec::new()) {
        Err(error) if error.code != ErrorCode::NodeUnknown && error.code != ErrorCode::NodeWithheld => Err(error),
        _ => Ok(()),
    }
}
