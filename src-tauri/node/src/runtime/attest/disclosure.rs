//! Obtains evidence for an audience, and tells whether such evidence is out of date.

use super::message::{HashesStatement, MAX_HASHED_SUBJECTS, Question};
use crate::error::{NodeError, Result};
use crate::runtime::node::Node;
use ledger::disclosure::{Audience, Disclosure};
use ledger::{Hash, Opening, Subject, Trust, Verdict};
use systems::projection::may_open;

impl Node {
    /// Evidence of form 3 about a subject, verified, as canonical bytes. Of `openings` it holds those whose record is
    /// shown and whose readers include the audience.
    ///
    /// # Errors
    /// As [`Node::attest`]. A subject that does not exist is refused.
    pub fn disclosure(&self, subject: &Subject, audience: &Audience, mut openings: Vec<Opening>) -> Result<Vec<u8>> {
        self.bring_for_evidence(subject)?;
        let attested = self.attest(&Question::Disclosure {
            about: subject.clone(),
            audience: audience.clone(),
        })?;
        openings.sort_by(|one, other| (one.record, &one.name).cmp(&(other.record, &other.name)));
        openings.dedup_by(|next, previous| (next.record, &next.name) == (previous.record, &previous.name));
        let trust = Trust::Expect(self.anchor());
        // The signatures cover the statement but not the proofs, so a signer may still have sent bad ones.
        let completed = attested.files.iter().filter_map(|bytes| {
            let mut file = Disclosure::parse(bytes).ok()?;
            file.attestation = attested.attestation.clone();
            file.openings = self.openings_for(&file, &openings);
            file.to_bytes().ok()
        });
        let mut valid = completed.filter(|bytes| ledger::verify(bytes, &trust, None).verdict() == Verdict::Accepted);
        valid.next().ok_or(NodeError::NotAttested)
    }

    /// Those of `openings` whose record a file shows and whose readers include its audience.
    #[must_use]
    pub fn openings_for(&self, file: &Disclosure, openings: &[Opening]) -> Vec<Opening> {
        // After a storage error, a field stays closed.
        let lookup = |subject: &Subject| self.entry(subject).ok().flatten().map(|entry| entry.state);
        let is_for_audience = |opening: &&Opening| {
            let shown = file.records.iter().find(|shown| shown.record.id() == opening.record);
            shown.is_some_and(|shown| {
                let is_committed = shown.record.commits().iter().any(|one| opening.opens(one));
                is_committed && may_open(opening, &shown.record, &file.statement.audience, &lookup)
            })
        };
        openings.iter().filter(is_for_audience).cloned().collect()
    }

    /// For each subject, the hash of the statement that [`Node::disclosure`] would now return; `None` if only asking for
    /// it will tell. Evidence whose statement has this hash is still current.
    ///
    /// # Errors
    /// As [`Node::attest`].
    pub fn statement_hashes(&self, subjects: &[Subject], audience: &Audience) -> Result<Vec<Option<Hash>>> {
        let mut hashes = Vec::with_capacity(subjects.len());
        for batch in subjects.chunks(MAX_HASHED_SUBJECTS) {
            let attested = self.attest(&Question::Hashes {
                audience: audience.clone(),
                subjects: batch.to_vec(),
            })?;
            let statement = serde_json::from_slice::<HashesStatement>(&attested.statement).ok();
            let statement = statement.filter(|statement| statement.hashes.len() == batch.len());
            hashes.extend(statement.ok_or(NodeError::NotAttested)?.hashes);
        }
        Ok(hashes)
    }
}
