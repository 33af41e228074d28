//! Gets a light desktop's credit reports from the validators, and keeps the last of each for use offline.
//! A light desktop may not read the credit files behind a score, so validators calculate and sign (*attest*) it.

use super::types::{CreditPage, CreditReport, ReportAttestation};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use node::{CreditQuestion, NodeError};
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::grants::grant_subject;
use workspace::open_ledger::Workspace;

/// The local store's namespace; its keys are firms and inquiries.
const NAMESPACE: &str = "credit-reports";

/// A report whose attestation was verified here.
#[derive(Serialize, Deserialize)]
struct StoredReport {
    report: CreditReport,
    signers: u32,
}

impl StoredReport {
    fn into_page(self, current: bool) -> CreditPage {
        let signers = self.signers;
        CreditPage {
            report: self.report,
            missing: 0,
            answer: None,
            attested: Some(ReportAttestation { signers, current }),
        }
    }
}

/// Whether reports must come from the validators, because this node may not read the files that they depend on.
pub(super) fn is_required(workspace: &Workspace) -> Result<bool> {
    Ok(workspace.node.is_light()?)
}

/// The validators' report, or the stored one if they give none at present. Without the firm's consent, the stored
/// report is deleted.
pub(super) fn attested_page(workspace: &Workspace, question: &CreditQuestion) -> Result<CreditPage> {
    let node = &workspace.node;
    let store = &workspace.local_store;
    let us = workspace.party();
    let key = match question {
        CreditQuestion::Firm(party) => party.to_string(),
        CreditQuestion::Inquiry(inquiry) => inquiry.to_string(),
    };
    let stored = store.get(NAMESPACE, &key)?;
    let stored = stored.and_then(|value| base::json::from_value::<StoredReport>(value).ok());
    // An inquiry's report never changes.
    if matches!(question, CreditQuestion::Inquiry(_))
        && let Some(stored) = stored
    {
        return Ok(stored.into_page(true));
    }
    let is_known_consent = node.has_credit_consent(&us, question)?;
    let has_consent = match node.attested_credit_report(question) {
        Ok((report, signers)) => {
            if let CreditQuestion::Firm(party) = question
                && !is_known_consent
            {
                // The grant is newer than our last sync, or older than this desktop.
                workspace.request_subjects(vec![grant_subject(party, &us)])?;
            }
            let signers = saturating_u32(signers as u64);
            let fresh = StoredReport { report, signers };
            if stored.is_none_or(|stored| stored.report != fresh.report) {
                store.put(NAMESPACE, &key, &json!(fresh))?;
            }
            return Ok(fresh.into_page(true));
        }
        // A refusal means that the firm does not consent. Our own report needs no consent, and after any other failure
        // our last knowledge of the consent counts.
        Err(NodeError::AttestationRefused) if *question != CreditQuestion::Firm(us) => false,
        Err(_) => is_known_consent,
    };
    match (has_consent, stored) {
        (true, Some(stored)) => Ok(stored.into_page(false)),
        (true, None) if workspace.is_locked() => Err(ErrorCode::Locked.into()),
        (true, None) => Err(UserError {
            retry: true,
            ..UserError::new(ErrorCode::CreditUnavailable)
        }),
        (false, stored) => {
            if stored.is_some() {
                store.delete(NAMESPACE, &key)?;
            }
            Err(ErrorCode::CreditNoConsent.into())
        }
    }
}
