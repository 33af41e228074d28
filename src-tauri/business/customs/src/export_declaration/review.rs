//! The calls that review and print an export declaration. Both remember what was entered, so that it is typed once.

use super::Prepared;
use super::types::{DeclarationFormat, DeclarationInput, DeclarationReview};
use base::error::Result;
use base::logging::warn_on_error;
use base::replies::GeneratedFile;
use ledger::Subject;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::signing::review::{review_changes, sign_changes};

/// The review of a shipment's new or amended declaration. The first problem of the draft is the error.
pub(crate) fn review(workspace: &Workspace, shipment: &Subject, input: &DeclarationInput) -> Result<DeclarationReview> {
    let prepared = super::prepare(workspace, shipment, input)?;
    let (filing, change) = prepared.change(workspace)?;
    remember(workspace, &prepared);
    Ok(DeclarationReview {
        review: review_changes(workspace, vec![change])?,
        filing,
    })
}

/// The form of a filing as it was signed, or of a shipment as it stands, gaps included.
pub(crate) fn file(
    workspace: &Workspace,
    subject: &Subject,
    input: Option<&DeclarationInput>,
    format: DeclarationFormat,
) -> Result<GeneratedFile> {
    if subject.is_a(SubjectType::Filing) {
        return super::filing_file(workspace, subject, format);
    }
    let prepared = super::prepare(workspace, subject, &input.cloned().unwrap_or_default())?;
    // Without input, nothing was entered that could be remembered.
    if input.is_some() {
        remember(workspace, &prepared);
    }
    prepared.file(workspace, format)
}

/// Signs the records that remember the input. A failure is only logged, so that a device that is locked or may not sign
/// annotations still gets its form.
fn remember(workspace: &Workspace, prepared: &Prepared) {
    let signed = prepared.remember(workspace).and_then(|changes| {
        if changes.is_empty() {
            Ok(())
        } else {
            sign_changes(workspace, changes).map(drop)
        }
    });
    warn_on_error("remember declaration", signed);
}
