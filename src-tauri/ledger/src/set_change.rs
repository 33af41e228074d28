//! A validator set change (section 6 of `docs/protocol.md`), which proves the next set to a verifier that trusts the
//! previous one.

use serde::{Deserialize, Serialize};

use crate::block::{DocumentError, Header, parse_document};
use crate::commit::{CommitCertificate, CommitError};
use crate::validators::{Genesis, ValidatorSet};

/// A certified header that names another set for the next height, with that set.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetChange {
    /// The commit certificate of `header`, by the previous set.
    pub commit: CommitCertificate,
    /// The header whose `next_validators` is not its `validators`.
    pub header: Header,
    /// The set that `header.next_validators` names.
    pub validators: ValidatorSet,
}

/// Why a set change does not follow from the previous set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SetChangeError {
    /// The certificate is invalid for the header under the previous set.
    #[error("{0}")]
    Commit(#[from] CommitError),
    /// The validators given are not those the header names as next.
    #[error("the header names another next set")]
    WrongNextSet,
}

impl SetChange {
    /// Parses a set change.
    ///
    /// # Errors
    /// If the bytes are not canonical or a member is not of its form.
    pub fn parse(bytes: &[u8]) -> Result<Self, DocumentError> {
        parse_document(bytes)
    }

    /// The canonical bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let commit = self.commit.to_bytes();
        let header = self.header.to_bytes();
        let parts: [&[u8]; 7] = [
            br#"{"commit":"#,
            &commit,
            br#","header":"#,
            &header,
            br#","validators":"#,
            &self.validators.to_bytes(),
            b"}",
        ];
        parts.concat()
    }

    /// Whether `validators` differs from the set that certified the header.
    #[must_use]
    pub fn changes(&self) -> bool {
        self.validators.hash() != self.header.validators
    }

    /// Verifies that it proves `validators`, given the trusted set `before` of the header's height.
    ///
    /// # Errors
    /// The first failed check.
    pub fn verify(&self, before: &ValidatorSet) -> Result<(), SetChangeError> {
        self.commit.verify(&self.header, before)?;
        if self.validators.hash() == self.header.next_validators {
            Ok(())
        } else {
            Err(SetChangeError::WrongNextSet)
        }
    }
}

/// Verifies a chain of changes from the genesis and returns the set that must certify `head`. The error is English text
/// for logs.
pub(crate) fn verify_chain<'a>(
    genesis: &'a Genesis,
    changes: &'a [SetChange],
    head: &Header,
) -> Result<&'a ValidatorSet, String> {
    let mut set = genesis.validators();
    let mut before = None;
    for change in changes {
        let height = change.header.height;
        let time = change.header.time;
        if height >= head.height {
            return Err(format!(
                "the change of validators at height {height} is not below the head"
            ));
        }
        if before.is_some_and(|before| time <= before) {
            return Err(format!(
                "the change of validators at height {height} is not later than the one before"
            ));
        }
        change
            .verify(set)
            .map_err(|error| format!("the change of validators at height {height}: {error}"))?;
        (set, before) = (&change.validators, Some(time));
    }
    if before.is_some_and(|before| head.time <= before) {
        return Err("the head is not later than the last change of validators".to_owned());
    }
    Ok(set)
}
