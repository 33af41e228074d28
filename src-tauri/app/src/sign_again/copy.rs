//! Makes the record that replaces a rejected one, such that the ledger does not take both.

use super::original::Original;
use super::references::{Successors, update_fields};
use super::{dates, proof};
use base::error::{ErrorCode, Result};
use ledger::{Commitment, Hash, Record, Subject, Time};
use std::collections::BTreeSet;
use systems::{Payload, ValidatedPayload, Violation};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::records::compose::{Composer, SaltedFields, Signer};
use workspace::records::subjects::nonce_of_copy;

/// What is submitted for a rejected record: a copy, or the record itself if it has become valid.
pub(super) struct Replacement<'a> {
    pub(super) original: &'a Original,
    pub(super) record: Record,
    pub(super) fields: SaltedFields,
}

/// Makes replacements in order, each on top of those before it.
pub(super) struct Copier<'a> {
    workspace: &'a Workspace,
    composer: Composer<'a>,
    successors: Successors,
    /// The ids of the replacements so far.
    submitted: BTreeSet<Hash>,
    /// The same for all, because a recall and its case are matched by their claimed time.
    now: Time,
}

impl<'a> Copier<'a> {
    pub(super) fn new(workspace: &'a Workspace, successors: &Successors) -> Self {
        Self {
            workspace,
            composer: Composer::new(workspace),
            successors: successors.clone(),
            submitted: BTreeSet::new(),
            now: workspace.clock.now(),
        }
    }

    /// The step of a correction before this one, or its copy. Without it a replacement would count beside its original.
    fn predecessor(&self, old: &Record) -> Result<Option<Hash>> {
        let Some(id) = ValidatedPayload::parse(old).ok().and_then(|valid| valid.predecessor()) else {
            return Ok(None);
        };
        let node = &self.workspace.node;
        let newest = self.successors.newest(id);
        let is_known = self.submitted.contains(&newest) || node.known_record(&newest)?.is_some();
        is_known
            .then_some(Some(newest))
            .ok_or_else(|| Violation::new("shared.no-such-record", "").into())
    }

    pub(super) fn replace(&mut self, original: &'a Original) -> Result<Replacement<'a>> {
        let workspace = self.workspace;
        let old = original.record();
        // The contact has it, and nothing says that the ledger will not take it from there.
        if original.rejected.violates("exchange.yielded") {
            return Err(ErrorCode::RejectedWithdrawn.into());
        }
        if !original.is_whole() {
            return Err(ErrorCode::RejectedIncomplete.into());
        }
        let has_expired = workspace.node.has_expired_uncommitted(&original.rejected)?;
        let is_only_ours = proof::is_only_ours(workspace, original);
        // An idle ledger of our own makes no block that would show the expiry, and the former clock may have been ahead.
        let has_expired = has_expired || (is_only_ours && !(old.claimed()..=old.until()).contains(&self.now));
        if !has_expired && old.until() < self.now {
            return Err(ErrorCode::RejectedUnproved.into());
        }
        let body = self.successors.numbers.update_body(old)?;
        // The original of such a record was held back, and could count only on the namesake.
        let is_renumbered = body != old.body_json();
        let mut payload = Payload::parse(old.kind(), &self.successors.update(&body))?;
        dates::keep_invoice_date(&self.composer, original, &mut payload)?;
        let mut fields = update_fields(&original.fields, |json| {
            self.successors.update(&self.successors.numbers.update(json, old))
        })?;
        // Otherwise the original may be sent again, with its own commitments.
        if has_expired || is_renumbered || is_only_ours {
            dates::keep_order_date(original, &mut fields);
        }
        let mut draft = self.composer.draft_at(old.party(), &payload, self.now)?;
        draft.nonce = nonce_of_copy(old);
        draft.refers.extend(self.predecessor(old)?);
        draft.refers.sort();
        draft.refers.dedup();
        // With the same salts the commitments stay the same, which other records repeat.
        draft.commits = old.commits().to_vec();
        for commitment in &mut draft.commits {
            if let Some((name, salt, value)) = fields.iter().find(|(name, ..)| *name == commitment.name) {
                *commitment =
                    Commitment::to(name, value, salt).map_err(|error| ErrorCode::BadText.with("what", error))?;
            }
        }
        let identity = workspace.identity();
        let mut record = Signer::new(workspace, &identity).sign(draft)?;
        // Whoever holds the old record could still submit it, and a payment would count twice.
        let is_alike = is_judged_alike(old, &record);
        let needs_copy = !is_alike || old.key() != record.key();
        if has_expired || is_renumbered || (needs_copy && proof::excludes_both(workspace, original, &record)?) {
            self.successors.add(old.id(), record.id());
        } else if is_alike {
            record = old.clone();
        } else {
            return Err(ErrorCode::RejectedStillValid.with("day", days::day_of(old.until())));
        }
        // After the proof, which may rest on the turn that one of these took.
        for earlier in self.successors.predecessors(old.id()) {
            if workspace.node.record(&earlier)?.is_some() {
                return Err(ErrorCode::RejectedRecorded.into());
            }
        }
        self.submitted.insert(record.id());
        Ok(Replacement {
            original,
            record,
            fields,
        })
    }
}

/// Whether the rules take `old` wherever they take its copy, if both keys may sign.
fn is_judged_alike(old: &Record, copy: &Record) -> bool {
    let is_covered = |subject: &Subject| old.subjects().contains(subject) || systems::is_optional_subscriber(subject);
    (old.body_json(), old.seen(), old.refers()) == (copy.body_json(), copy.seen(), copy.refers())
        && old.subjects().iter().all(|subject| copy.subjects().contains(subject))
        && copy.subjects().iter().all(is_covered)
}
