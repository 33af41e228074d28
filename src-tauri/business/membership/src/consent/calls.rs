//! The calls of `consent`.

use super::types::{NeededConsent, VoidRequestPage};
use base::error::Result;
use ledger::Subject;
use systems::Payload;
use systems::shared::consent::ConsentAnswered;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::review::review_changes;
use workspace::signing::types::{Correcting, Review};

calls!(
    /// The firms that have yet to agree to the correction of one of our records.
    fn void_consents(
        workspace: &Workspace,
        /// RecordId.
        record: String,
    ) -> Result<Vec<NeededConsent>> {
        super::needed(workspace, record)
    }

    /// Review asking other firms for all consents that the correction of one of our records needs.
    fn review_void_request(
        workspace: &Workspace,
        /// RecordId.
        record: String,
        /// Why it was wrong.
        reason: String,
    ) -> Result<Review> {
        let reason = Some(reason);
        super::review_request(workspace, &Correcting { record, reason })
    }

    /// A request for consent, with the records that it would void.
    fn void_request(
        workspace: &Workspace,
        /// Its subject.
        request: Subject,
    ) -> Result<VoidRequestPage> {
        super::request::page(workspace, &request)
    }

    /// Review our answer to a request for consent, or the withdrawal of our own.
    fn review_void_answer(
        workspace: &Workspace,
        /// Its subject.
        request: Subject,
        /// Whether we agree; false to withdraw.
        agreed: bool,
        /// A note for the other firm.
        #[ts(optional)]
        note: Option<String>,
    ) -> Result<Review> {
        let answer = Payload::ConsentAnswered(ConsentAnswered { request, agreed });
        review_changes(workspace, vec![(answer, super::note_field(note.as_deref()))])
    }
);
