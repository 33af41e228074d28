//! Suggests an answer for an unclear text from the words that are known. Only a person can accept it. Several are
//! accepted at once, so none is made where the journey may have ended or turned back.

use super::{ATTENTION, OTHER};
use crate::status_words::lexer::{Token, senses_of};
use crate::status_words::senses::*;

const HANDOVER: Senses = DELIVER | RECEIVE | HAND | PICK_UP | STORED;
const CARRIAGE: Senses = DEPART | ARRIVE | LOAD | DISCHARGE | TRANSLOAD | TRANSIT | ONWARD;
const DENIAL: Senses = NOT | FAIL | ABSENT;
const AHEAD: Senses = PENDING | ESTIMATE | CONDITION | CHANGE | CANCEL | DELAY;
const ADVERSE: Senses = DENIAL | CHANGE | CANCEL | DELAY | HOLD | MISSING;

fn may_be_final(whole: Senses) -> bool {
    let is_in_network =
        whole.has(SITE | CARRIER | LAST_MILE | CUSTOMS | DATA) && !whole.has(DELIVER | CONSIGNEE | POINT);
    let is_taken = whole.has(HANDOVER) && whole.has(PAST | DONE | STORED | FROM) && !is_in_network;
    let is_missing = whole.has(MISSING) && !whole.has(TOPIC);
    whole.has(BACK | RETURN | GONE) || is_missing || ((is_taken || whole.has(SIGNER)) && !whole.has(DENIAL | AHEAD))
}

pub(super) fn of(tokens: &[Token]) -> Option<&'static str> {
    let whole = senses_of(tokens);
    let unknown = tokens.iter().filter(|token| token.has(UNKNOWN));
    let unknown_bytes: usize = unknown.map(|token| token.span.len()).sum();
    if unknown_bytes * 2 > tokens.last()?.span.end || may_be_final(whole) {
        return None;
    }
    let is_real = !whole.has(DENIAL | AHEAD);
    let has_failed = whole.has(ABSENT) || (whole.has(DELIVER | CONSIGNEE) && whole.has(DENIAL | ATTEMPT));
    Some(match () {
        () if whole.has(DAMAGE) && !whole.has(NOT | TOPIC) => "damaged",
        () if whole.has(CUSTOMS) && whole.has(FREEING | DONE | DEPART) && is_real => "in-transit",
        () if whole.has(CUSTOMS) && whole.has(HOLD | INSPECT | FAIL | MISSING) => "held-by-customs",
        () if whole.has(CUSTOMS) && !whole.has(TOPIC | FROM) => "in-customs",
        () if whole.has(POINT) && whole.has(AVAILABLE | ARRIVE) && is_real => "at-pickup-point",
        () if has_failed && !whole.has(YET | PICK_UP | SHIPPER) => "attempt-failed",
        () if whole.has(ADVERSE) => ATTENTION,
        () if !is_real => return None,
        () if whole.has(ROUND) => "out-for-delivery",
        () if whole.has(ANNOUNCE) => "announced",
        () if whole.has(TOPIC) => OTHER,
        () if whole.has(LAST_MILE) => "with-last-mile",
        () if whole.has(CARRIAGE | RECEIVE | HAND | SITE) => "in-transit",
        // The unknown word may be the event.
        () if whole.has(UNKNOWN) || !whole.has(NOTE | REMARK) => return None,
        () => OTHER,
    })
}
