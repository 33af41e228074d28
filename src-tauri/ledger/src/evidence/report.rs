//! Verifies an evidence file and reports the verdict, the checks that ran and what remains unproved.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::Evidence;
use super::checks::{self, CheckFailure, Requirements, VerifiedEvidence};
use crate::anchor::Anchor;
use crate::hash::Hash;
use crate::ids::{Party, Time};
use crate::limits::EVIDENCE_BYTES;
use crate::validators::Clock;

/// The anchors that the verifier trusts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trust {
    /// No network: the best verdict is *consistent*.
    Nothing,
    /// This network and no other.
    Expect(Anchor),
    /// These networks; the file may be of another.
    Pinned(Vec<Anchor>),
}

/// The overall result of verification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    /// All checks passed and a trusted anchor has this network.
    Accepted,
    /// A check failed.
    Refused,
    /// Nothing to check: empty, too long, or not a JSON object.
    Unreadable,
    /// All checks passed, network unknown.
    Consistent,
}

impl Verdict {
    /// The exit code of a verifier program.
    #[must_use]
    pub const fn exit_code(self) -> u8 {
        match self {
            Self::Accepted => 0,
            Self::Refused => 1,
            Self::Unreadable => 2,
            Self::Consistent => 3,
        }
    }
}

/// One check that was run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Check {
    /// Its name in section 10.
    pub name: &'static str,
    /// Whether the file passed.
    pub passed: bool,
    /// The reason for a failure, in English.
    pub reason: Option<String>,
}

/// The head of the ledger that the file shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct AsOf {
    /// Height of the head.
    pub height: u64,
    /// Witnessed time of the head.
    pub time: Time,
}

/// A caveat that applies despite a positive verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum NotProved {
    /// A signature proves who made a statement, not that it is true.
    SignedIsNotTrue,
    /// No trusted anchor has this network, and its founder can claim any name.
    NetworkUnknown,
    /// All validators of a block with a record of the subject are also authors of its records.
    OrderAndTimeOwnWord,
    /// The network's clock is set by hand.
    SimulatedClock,
    /// Later events are not covered.
    LaterThanAsOf,
    /// The subject had no record up to the head.
    NotRecorded,
    /// The file is for an audience: what it withholds is covered only by the validators' statement.
    DetailsWithheld,
    /// All validators that attested the statement belong to one party.
    AttestedByOne,
}

/// The verification result. Only [`verify`] constructs it, so *accepted* and *consistent* imply that every check
/// passed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Report {
    verdict: Verdict,
    network: Option<String>,
    as_of: Option<AsOf>,
    first_failed: Option<&'static str>,
    checks: Vec<Check>,
    not_proved: Vec<NotProved>,
}

/// Verifies an evidence file of any form. `not_before` is the minimum height of its head, if required.
#[must_use]
pub fn verify(bytes: &[u8], trust: &Trust, not_before: Option<u64>) -> Report {
    let readable =
        (1..=EVIDENCE_BYTES).contains(&bytes.len()) && (bytes.first() == Some(&b'{') || bytes.last() == Some(&b'}'));
    if !readable {
        return Report::unreadable();
    }
    match checks::run(bytes, &Requirements { trust, not_before }) {
        Ok((file, passed)) => Report::passed(&file, &passed, trust),
        Err(failed) => Report::refused(failed),
    }
}

fn passed_checks(names: &[&'static str]) -> Vec<Check> {
    names
        .iter()
        .map(|name| Check {
            name,
            passed: true,
            reason: None,
        })
        .collect()
}

pub(super) fn as_of(file: &Evidence) -> AsOf {
    AsOf {
        height: file.head.height,
        time: file.head.time,
    }
}

impl Report {
    fn unreadable() -> Self {
        Self {
            verdict: Verdict::Unreadable,
            network: None,
            as_of: None,
            first_failed: None,
            checks: Vec::new(),
            not_proved: Vec::new(),
        }
    }

    fn refused(failed: CheckFailure) -> Self {
        // The head is unauthenticated before check 6, so it is not reported.
        let head_certified = failed.passed.contains(&"quorum");
        let mut checks = passed_checks(&failed.passed);
        checks.push(Check {
            name: failed.name,
            passed: false,
            reason: Some(failed.reason),
        });
        Self {
            verdict: Verdict::Refused,
            network: None,
            as_of: failed.head.filter(|_| head_certified),
            first_failed: Some(failed.name),
            checks,
            not_proved: Vec::new(),
        }
    }

    fn passed(all: &VerifiedEvidence, names: &[&'static str], trust: &Trust) -> Self {
        let file = all.file();
        let network: Hash = file.head.network;
        let known = match trust {
            Trust::Nothing => false,
            Trust::Expect(anchor) => anchor.network() == network,
            Trust::Pinned(anchors) => anchors.iter().any(|anchor| anchor.network() == network),
        };
        Self {
            verdict: if known { Verdict::Accepted } else { Verdict::Consistent },
            network: known.then(|| file.genesis.name().to_owned()),
            as_of: Some(as_of(file)),
            first_failed: None,
            checks: passed_checks(names),
            not_proved: not_proved(all, known),
        }
    }

    /// The overall result.
    #[must_use]
    pub const fn verdict(&self) -> Verdict {
        self.verdict
    }

    /// The network's name, if accepted.
    #[must_use]
    pub fn network(&self) -> Option<&str> {
        self.network.as_deref()
    }

    /// The head, unless the file was refused before its commit certificate was verified.
    #[must_use]
    pub const fn as_of(&self) -> Option<AsOf> {
        self.as_of
    }

    /// The check that failed.
    #[must_use]
    pub const fn first_failed(&self) -> Option<&'static str> {
        self.first_failed
    }

    /// The checks that were run, in order.
    #[must_use]
    pub fn checks(&self) -> &[Check] {
        &self.checks
    }

    /// The caveats; empty when refused.
    #[must_use]
    pub fn not_proved(&self) -> &[NotProved] {
        &self.not_proved
    }
}

fn not_proved(verified: &VerifiedEvidence, known: bool) -> Vec<NotProved> {
    let file = verified.file();
    let signatures = verified.attestation().into_iter().flat_map(|one| &one.signatures);
    let signers = signatures.filter_map(|one| file.validators(file.head.height).get(&one.key));
    let attesters: BTreeSet<Party> = signers.map(|validator| validator.party).collect();
    let subject_records = || {
        let records = file.records.iter();
        records.filter(|shown| shown.record.subjects().contains(&file.about))
    };
    let authors: BTreeSet<Party> = subject_records().map(|shown| *shown.record.party()).collect();
    let self_certified = subject_records().any(|shown| {
        let validators = file.validators(shown.height).validators();
        validators.iter().all(|validator| authors.contains(&validator.party))
    });
    let absent = file
        .subjects
        .iter()
        .any(|shown| shown.subject == file.about && shown.present.is_none());
    [
        (true, NotProved::SignedIsNotTrue),
        (!known, NotProved::NetworkUnknown),
        (self_certified, NotProved::OrderAndTimeOwnWord),
        (file.genesis.clock() == Clock::Simulated, NotProved::SimulatedClock),
        (true, NotProved::LaterThanAsOf),
        (absent, NotProved::NotRecorded),
        (verified.attestation().is_some(), NotProved::DetailsWithheld),
        (attesters.len() == 1, NotProved::AttestedByOne),
    ]
    .into_iter()
    .filter_map(|(applies, code)| applies.then_some(code))
    .collect()
}
