//! The call that signs a review.

use crate::dispatch;
use crate::lifecycle::app::App;
use crate::lifecycle::key_change;
use base::error::Result;
use recall::cases::mail;
use systems::KindId;
use workspace::calls;
use workspace::records::checked_openings;
use workspace::records::submit::reporting_stored_records;
use workspace::signing::review;
use workspace::signing::types::SignResult;

calls!(
    /// Sign and submit a review. A repeat signs nothing and fails with `review-gone`. For a week, also after a kill, that
    /// error has the values `outcome` (`signed` or `partly-signed`) and `records` (their ids, separated by spaces) if the
    /// review was signed. A review that would now give another result fails with `review-outdated`, or as a fresh one
    /// would.
    fn sign(
        app: &App,
        /// From `Review`.
        review: String,
        /// The draft this came from, discarded when signed.
        draft: Option<String>,
        /// Sign although the review warns of a sanctions hit.
        #[ts(optional)]
        despite_sanctions: Option<bool>,
    ) -> Result<SignResult> {
        let workspace = app.workspace()?;
        let despite_sanctions = despite_sanctions == Some(true);
        let call = |request| dispatch::repeat(app, request);
        let names_kit = review::own_kinds(&workspace, &review).contains(&KindId::RecoveryNamed);
        let kept = checked_openings::keep(&workspace);
        let signed = reporting_stored_records(&workspace, |workspace| {
            review::sign_repeatably(workspace, &review, draft.as_deref(), despite_sanctions, call)
        })?;
        mail::on_signed(&workspace, &signed);
        if names_kit {
            // Some operating systems cannot replace open files.
            drop(kept);
            drop(workspace);
            key_change::complete(app);
        }
        Ok(signed)
    }
);
