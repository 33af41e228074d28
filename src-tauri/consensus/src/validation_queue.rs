//! Decides which proposed blocks are validated, and when. Validating a block costs as much as building it, and a
//! Byzantine validator can sign any number of them.

use crate::engine::ValidationRequest;
use ledger::Hash;
use std::collections::BTreeSet;

/// Maximum blocks waiting for prevotes; the engine stores two per round.
const MAX_WAITING: usize = 64;

/// The proposals of the height being decided.
#[derive(Default)]
pub(crate) struct ValidationQueue {
    /// Validations already requested: round, block id, and whether it had a polka.
    requested: BTreeSet<(u32, Hash, bool)>,
    /// Blocks to validate once more than two thirds have prevoted them.
    waiting: Vec<ValidationRequest>,
}

impl ValidationQueue {
    /// Adds a proposal and returns it if it should be validated now. The first block of a round is validated at once,
    /// as a fresh block. Any other, and any that claims prevotes of an earlier round, waits until `has_polka` finds
    /// those prevotes: honest validators have then validated it already.
    pub(crate) fn add(
        &mut self,
        request: ValidationRequest,
        has_polka: impl Fn(&ValidationRequest) -> bool,
    ) -> Option<ValidationRequest> {
        let of_round = (request.round, Hash([0; 32]), false)..=(request.round, Hash([255; 32]), true);
        let first = request.proof_round.is_none() && self.requested.range(of_round).next().is_none();
        let has_polka = has_polka(&request);
        if first || has_polka {
            return self.request_once(ValidationRequest { has_polka, ..request });
        }
        if !self.waiting.contains(&request) {
            if self.waiting.len() >= MAX_WAITING {
                self.waiting.remove(0);
            }
            self.waiting.push(request);
        }
        None
    }

    /// Removes and returns the waiting blocks that now have a polka.
    pub(crate) fn take_ready(&mut self, has_polka: impl Fn(&ValidationRequest) -> bool) -> Vec<ValidationRequest> {
        let (ready, waiting) = std::mem::take(&mut self.waiting).into_iter().partition(has_polka);
        self.waiting = waiting;
        let ready: Vec<ValidationRequest> = ready;
        let ready = ready.into_iter().map(|request| ValidationRequest {
            has_polka: true,
            ..request
        });
        ready.filter_map(|request| self.request_once(request)).collect()
    }

    /// Returns the request unless it was issued before.
    fn request_once(&mut self, request: ValidationRequest) -> Option<ValidationRequest> {
        let new = self
            .requested
            .insert((request.round, request.header.id(), request.has_polka));
        new.then_some(request)
    }
}
