//! The calls of `credit_proof`.

use super::types::{CreditProofCheck, CreditProofFile, CreditProofTerms};
use base::error::Result;
use ledger::Subject;
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// Prove that our credit score is at least a threshold, as a file for one verifier.
    fn credit_prove(
        workspace: &Workspace,
        /// What it is to say.
        terms: CreditProofTerms,
    ) -> Result<CreditProofFile> {
        super::prove_to_file(workspace, &terms)
    }

    /// Prepare the answer to a credit inquiry that proves a threshold in place of the report.
    fn credit_prove_review(
        workspace: &Workspace,
        /// The inquiry.
        inquiry: Subject,
        /// The threshold, 0 to 1,000.
        at_least: u32,
        /// Which score; `overall` by default.
        #[ts(optional, type = "\"overall\" | \"seller\" | \"buyer\"")]
        role: Option<ledger::credit_proof::ScoreRole>,
    ) -> Result<Review> {
        super::review_answer(workspace, inquiry, at_least, role)
    }

    /// Check the proof that answers an inquiry. Null if we have none.
    fn credit_proof(
        workspace: &Workspace,
        /// The inquiry.
        inquiry: Subject,
    ) -> Result<Option<CreditProofCheck>> {
        super::check_answer(workspace, &inquiry)
    }

    /// Check a credit proof file offline.
    fn credit_check(
        host: &dyn Host,
        /// The file, base64.
        file: String,
        /// The required anchor, base64; none: any network pinned in this app, including our own.
        #[ts(optional)]
        anchor: Option<String>,
        /// What we require of it.
        terms: CreditProofTerms,
    ) -> Result<CreditProofCheck> {
        let open = host.workspace().ok();
        let files = (file.as_str(), anchor.as_deref());
        super::check_file(&host.trust_store(), open.as_deref(), files, terms)
    }
);
