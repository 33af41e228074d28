//! The calls of `signing`.

use super::plan::Plan;
use super::review;
use super::types::{CheckResult, Correcting, Review};
use crate::calls;
use crate::open_ledger::Workspace;
use base::error::Result;
use serde_json::Value;
use std::collections::BTreeMap;
use systems::Payload;

calls!(
    /// Validate a payload without signing it.
    fn check(
        workspace: &Workspace,
        /// The payload to validate.
        payload: Box<Payload>,
        /// Its private fields: name → value.
        #[ts(optional, type = "Record<string, unknown>")]
        private: Option<BTreeMap<String, Value>>,
        /// The record that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<CheckResult> {
        let private = private.unwrap_or_default();
        let plan = Plan::replacing(workspace, corrects.as_ref())?;
        review::check(plan.after(), *payload, private)
    }

    /// Build the bytes to be signed and return them for review.
    fn review(
        workspace: &Workspace,
        /// The payloads, in order; 1–1,000.
        payloads: Vec<Payload>,
        /// Ids of attached files, at most 8; only for a single bilateral record, declaration or certificate, or if the
        /// last is an annotation. `RECORD/PLACE` forwards a document of another record.
        #[ts(optional)]
        attached: Option<Vec<String>>,
        /// The private fields of each payload: name → value. The payload determines their readers.
        #[ts(optional, type = "Array<Record<string, unknown>>")]
        private: Option<Vec<BTreeMap<String, Value>>>,
        /// The record that this replaces.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<Review> {
        let attached = attached.unwrap_or_default();
        let mut payloads = payloads;
        let mut private = private.unwrap_or_default();
        if !attached.is_empty() {
            crate::notes::add_certificate_note(workspace, &mut payloads, &mut private)?;
        }
        let plan = Plan::replacing(workspace, corrects.as_ref())?;
        review::review_after(plan, &payloads, attached, &private)
    }

    /// Review taking back one of our records, with the records that rest on it.
    fn review_void(
        workspace: &Workspace,
        /// RecordId.
        record: String,
        /// Why it was wrong.
        #[ts(optional)]
        reason: Option<String>,
    ) -> Result<Review> {
        Plan::voiding(workspace, &Correcting { record, reason })?.review()
    }
);
