//! The call that signs a review.

use base::error::Result;
use recall::cases::mail;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::review;
use workspace::signing::types::SignResult;

calls!(
    /// Sign and submit a review. A repeat signs nothing and fails with `review-gone`. For a week, also after a kill, that
    /// error has the values `outcome` (`signed` or `partly-signed`) and `records` (their ids, separated by spaces) if the
    /// review was signed.
    fn sign(
        workspace: &Workspace,
        /// From `Review`.
        review: String,
        /// The draft this came from, discarded when signed.
        draft: Option<String>,
        /// Sign although the review warns of a sanctions hit.
        #[ts(optional)]
        despite_sanctions: Option<bool>,
    ) -> Result<SignResult> {
        let signed = review::sign_repeatably(workspace, &review, draft.as_deref(), despite_sanctions == Some(true))?;
        mail::on_signed(workspace, &signed);
        Ok(signed)
    }
);
