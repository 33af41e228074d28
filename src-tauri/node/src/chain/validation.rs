//! Validates a block that another node built.

use super::{Chain, InvalidBlock, MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS, PreparedBlock, invalid_block};
use crate::chain::execute::Candidate;
use crate::error::Result;
use crate::types::Outcome;
use ledger::{Hash, Header, merkle};
use std::borrow::Borrow;
use systems::RuleSet;

impl Chain {
    /// Re-executes another node's block on top of our head and, if the header matches, returns it ready to commit.
    /// Cheap checks come first.
    pub fn validate_block<C: Borrow<Candidate>>(
        &mut self,
        header: &Header,
        candidates: &[C],
    ) -> Result<Result<PreparedBlock, InvalidBlock>> {
        let rules = match self.validate_header(header) {
            Ok(rules) => rules,
            Err(invalid) => return Ok(Err(invalid)),
        };
        let leaves: Vec<Hash> = candidates.iter().map(|one| one.borrow().record.leaf()).collect();
        let bytes: usize = candidates.iter().map(|one| one.borrow().record.bytes().len()).sum();
        if candidates.len() > MAX_BLOCK_RECORDS || bytes > MAX_BLOCK_BYTES {
            return Ok(Err(invalid_block("too large")));
        }
        if u64::try_from(leaves.len()) != Ok(header.records_count) || merkle::root(&leaves) != header.records_root {
            return Ok(Err(invalid_block("other records than its header names")));
        }
        let (outcomes, prepared) = self.build(rules, header.time, candidates, true)?;
        let in_this_block =
            |outcome: &Outcome| matches!(outcome, Outcome::Confirmed { height, .. } if *height == header.height);
        if let Some(bad) = outcomes.iter().position(|outcome| !in_this_block(outcome)) {
            let reason = match outcomes.get(bad) {
                Some(Outcome::Refused(violation)) => format!("record {bad} breaks {violation}"),
                _ => format!("record {bad} is already in a block"),
            };
            return Ok(Err(invalid_block(reason)));
        }
        let Some(prepared) = prepared else {
            return Ok(Err(invalid_block("nothing")));
        };
        Ok(match prepared.header == *header {
            true => Ok(prepared),
            false => Err(invalid_block(describe_mismatch(&prepared.header, header))),
        })
    }

    /// Checks that a header extends our head, without its records. Clock skew is checked elsewhere.
    fn validate_header(&self, header: &Header) -> Result<RuleSet, InvalidBlock> {
        let ensure = |good: bool, reason: &str| if good { Ok(()) } else { Err(invalid_block(reason)) };
        ensure(header.network == self.network, "another network")?;
        ensure(header.height == self.height() + 1, "another height")?;
        let previous = self.head.map_or(self.network, |head| head.block);
        ensure(header.previous == previous, "another block before it")?;
        ensure(
            self.head.is_none_or(|head| header.time > head.time),
            "a time not later than the block before",
        )?;
        self.rules_named_by(header)
    }
}

/// Describes the first member in which two headers differ.
fn describe_mismatch(expected: &Header, actual: &Header) -> String {
    let reason = if expected.index_root != actual.index_root {
        "the index"
    } else if expected.history_root != actual.history_root {
        "the history"
    } else if expected.validators != actual.validators || expected.next_validators != actual.next_validators {
        "the validators"
    } else {
        "a member"
    };
    format!("{reason} is not what its records make of ours")
}
