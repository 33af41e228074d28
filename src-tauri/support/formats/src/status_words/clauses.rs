//! Groups tokens into clauses of one event each. Words without an event of their own stay with their neighbour unless
//! they clearly speak of something else, so that `Delivered (to terminal)` and `Arrival - estimated` keep their sense.

use super::lexer::{Token, senses_of};
use super::senses::*;

/// Events whose words together name one event, in either order: `hold removed`, `ready for pick-up`.
const PAIRS: [(Senses, Senses); 7] = [
    (
        HOLD | INSPECT | CLEARANCE | FREEING,
        HOLD | INSPECT | CLEARANCE | FREEING,
    ),
    (READY, EVENT),
    (AVAILABLE, PICK_UP | DELIVER | GATE_OUT | RELEASE),
    (GATE_IN | RETURN | RECEIVE | HAND, GATE_IN | RETURN | RECEIVE | HAND),
    (GATE_OUT | FREE_DAY | HOLD, PICK_UP),
    (BOOK, EVENT),
    (RECEIVE, RELEASE | CLEARANCE),
];

pub(super) struct Clause {
    pub(super) tokens: Vec<Token>,
    /// The senses of its tokens, and those that it takes over from the clause before.
    pub(super) senses: Senses,
}

impl Has for Clause {
    fn has(&self, senses: Senses) -> bool {
        self.senses.has(senses)
    }
}

impl Clause {
    /// Each token with the preposition that governs it, if any.
    pub(super) fn governed(&self) -> impl Iterator<Item = (Senses, &Token)> {
        self.tokens.iter().scan(0, |preposition, token| {
            let own = if token.has(EVENT) { 0 } else { *preposition };
            if token.has(PREPOSITION | EVENT | BREAK | DATE | VESSEL | ID | PIECES) {
                *preposition = token.senses & PREPOSITION;
            }
            Some((own, token))
        })
    }

    /// The senses of the tokens that one of these prepositions governs.
    pub(super) fn after(&self, prepositions: Senses) -> Senses {
        let tokens = self.governed().filter(|(own, _)| own.has(prepositions));
        tokens.fold(0, |all, (_, token)| all | token.senses)
    }

    /// The senses of all other tokens.
    pub(super) fn not_after(&self, prepositions: Senses) -> Senses {
        let tokens = self.governed().filter(|(own, _)| !own.has(prepositions));
        tokens.fold(0, |all, (_, token)| all | token.senses)
    }

    /// Whether its event is told by a participle, and not by a noun that may as well name a plan.
    pub(super) fn has_participle(&self) -> bool {
        self.tokens.iter().any(|token| token.has(EVENT) && token.has(PAST))
    }

    /// The senses from its first event on.
    pub(super) fn tail(&self) -> Senses {
        senses_of(&self.tokens[self.tokens.iter().position(|token| token.has(EVENT)).unwrap_or(0)..])
    }
}

/// Whether a new clause begins with `rest` although no mark says so.
fn starts_clause(head: &[Token], rest: &[Token]) -> bool {
    let token = &rest[0];
    let so_far = senses_of(head);
    if token.has(BREAK | AND | BECAUSE | CONDITION) {
        return true;
    }
    let Some(verb) = head.iter().rfind(|token| token.has(EVENT)) else {
        return false;
    };
    let rest = rest
        .split(|token| token.has(BREAK | AND | BECAUSE | CONDITION))
        .next()
        .unwrap_or_default();
    // `放行后提货` speaks of the future as a whole.
    if token.has(UNTIL) && token.has(PENDING) {
        return false;
    }
    let is_fact = so_far.has(PAST | DONE | HOLD) && !so_far.has(UNREAL | ESTIMATE);
    let is_reason = so_far.has(HOLD) && token.has(TO | UNTIL) && !senses_of(rest).has(PICK_UP | PAST | LIFT);
    if is_fact
        && (token.has(TRANSIT)
            || is_reason
            || (token.has(PENDING) && senses_of(&rest[1..]).has(!(GERMAN | DATE | AT | PLACE))))
    {
        return true;
    }
    let Some(distance) = rest.iter().position(|token| token.has(EVENT)) else {
        return false;
    };
    let next = &rest[distance];
    if next.is_han != verb.is_han {
        return token.is_han == next.is_han && !token.has(DATE | ID | NUMBER | VESSEL);
    }
    let is_closed = is_fact || (verb.is_han && !so_far.has(UNREAL | ESTIMATE | READY)) || token.has(EVENT);
    if token.has(ESTIMATE | PENDING | NOT | READY) && is_closed && (is_fact || !verb.has(PICK_UP)) {
        // `Hold not released` speaks of one thing.
        return !(verb.has(HOLD) && next.has(FREEING));
    }
    let is_pair = |(a, b): &(Senses, Senses)| (verb.has(*a) && next.has(*b)) || (verb.has(*b) && next.has(*a));
    if verb.has(next.senses & EVENT) || PAIRS.iter().any(is_pair) {
        return false;
    }
    let is_purpose = token.has(TO) && !next.has(PAST) && !senses_of(&rest[1..distance.max(1)]).has(TO);
    is_purpose || (is_fact && token.has(PAST | EVENT) && (token.has(PAST) || token.is_han))
}

/// Whether a part of the text only adds to the clause before it.
fn continues(before: &Clause, part: &Clause) -> bool {
    if part.has(BECAUSE | CONDITION) || (before.has(BECAUSE | CONDITION) && part.has(EVENT)) {
        return false;
    }
    let is_statement = |clause: &Clause| {
        let has_subject = clause.has(TOPIC | CUSTOMS | NOTE)
            || (clause.has(PENDING | PROGRESS) && clause.has(VEHICLE | SITE | RELAY | REMARK | CONSIGNEE));
        clause.has(TRANSIT | NOTE)
            || (clause.has(ESTIMATE) && clause.has(DELAY | SPAN))
            || (has_subject && clause.has(UNREAL | DONE | REMARK | SIGNER))
    };
    if !before.has(EVENT) {
        let is_cause = before.has(REMARK | DELAY | FAIL) && part.has(HOLD | ROLL | ESTIMATE | REBOOK);
        return !is_statement(before) && !is_cause;
    }
    if !part.has(EVENT) {
        let is_reason = before.has(HOLD | ROLL | INSPECT | OFFLOAD) && part.has(TOPIC | REMARK | DELAY | SPAN);
        let is_fact = before.has(PAST | DONE | HOLD | DATE | GATE_IN | GATE_OUT)
            || before.tokens.iter().any(|token| token.is_han);
        // `Departed, expected at Hamburg on 20 Dec`
        let is_outlook =
            before.has(PAST) && !before.has(ARRIVE) && part.has(ESTIMATE) && part.has(PLACE | ROLE) && part.has(DATE);
        return !(is_reason || is_outlook || (is_fact && is_statement(part)));
    }
    if before.has(INSPECT) && part.senses & (EVENT | UNREAL | DONE) == INSPECT {
        return true;
    }
    let of_carrier = CARRIER | TERMINAL | TOPIC;
    let has_other_actor = part.has(of_carrier) || (part.has(CUSTOMS) && before.has(of_carrier));
    before.has(HOLD | INSPECT)
        && !before.has(UNREAL)
        && part.has(FREEING)
        && !part.has(UNREAL | ESTIMATE | UNTIL | TO)
        && !has_other_actor
}

/// What a clause takes over: `to be discharged and delivered`, `empty picked up, departed`.
fn inherited(before: &Clause, clause: &Clause) -> Senses {
    let mut senses = before.senses & PARTIAL;
    if !clause.has(LADEN | CARGO | STUFF | SEA) {
        senses |= before.senses & EMPTY;
    }
    if !clause.has(GOODS | VEHICLE | CUSTOMS | CARRIER | ESTIMATE | HOLD | ROLL) {
        if clause.tokens[0].has(AND) {
            senses |= before.senses & (UNREAL | ESTIMATE);
            senses |= if before.has(READY | AVAILABLE) { PENDING } else { 0 };
        }
        if before.has(TOPIC) && clause.has(DEPART | ARRIVE | DELIVER | RELEASE) {
            senses |= REMARK;
        }
    }
    let is_purpose = clause.tokens[0].has(TO | UNTIL) && !clause.tokens[0].has(EVENT);
    senses | if is_purpose { PENDING } else { 0 }
}

pub(super) fn split(mut tokens: Vec<Token>) -> Vec<Clause> {
    tokens.retain(|token| token.senses.has(!(FILLER | OF | LABEL | GERMAN)));
    let mut clauses = Vec::<Clause>::new();
    let mut start = 0;
    for end in 1..=tokens.len() {
        if end < tokens.len() && !starts_clause(&tokens[start..end], &tokens[end..]) {
            continue;
        }
        let tokens = tokens[std::mem::replace(&mut start, end)..end].to_vec();
        let mut part = Clause {
            senses: senses_of(&tokens),
            tokens,
        };
        match clauses.last_mut() {
            Some(before) if continues(before, &part) => {
                before.senses |= part.senses;
                before.tokens.append(&mut part.tokens);
            }
            Some(before) => {
                part.senses |= inherited(before, &part);
                // `Departure after clearance` has not happened.
                let is_after =
                    part.tokens[0].has(TO) && part.tokens[0].has(GERMAN) && part.has(CLEARANCE | FREEING | ARRIVE);
                if (is_after || part.has(CONDITION))
                    && !before.has(PAST | HOLD)
                    && (before.has(GERMAN) || !before.has(DONE))
                {
                    before.senses |= PENDING;
                }
                clauses.push(part);
            }
            None => clauses.push(part),
        }
    }
    clauses
}
