//! Decides what one clause says of a parcel. Each status lists the senses that may stand beside its words, so a word
//! that no rule expects makes the clause unclear instead of being passed over.

use crate::status_words::lexer::{Token, senses_of};
use crate::status_words::senses::*;

/// Senses that change no status.
pub(super) const NEUTRAL: Senses = FILLER | GERMAN | CARGO | LINK | DETAIL | SHADE | PAST | DONE | ACTUAL | TODAY;
const LINK: Senses = AT | FROM | TO | BY | VIA | OF | AND | BREAK;
const DETAIL: Senses = PLACE | COUNTRY | DATE | NUMBER | ID | NAME;
const SHADE: Senses = MINOR | INWARD | OUTWARD | STATION | SUCCESS | DOOR;
const HANDOVER: Senses = DELIVER | RECEIVE | HAND | PICK_UP;
const CARRIAGE: Senses = DEPART | ARRIVE | LOAD | DISCHARGE | GATE_IN | GATE_OUT | TRANSLOAD | TRANSIT | ONWARD;
const MOVEMENT: Senses = CARRIAGE | RECEIVE | HAND | PICK_UP;
const HANDLER: Senses = CARRIER | LAST_MILE;
/// Where a parcel can be between its sender and its recipient.
const NETWORK: Senses = HANDLER | SITE | VEHICLE | ROLE | NEXT | LABEL | BOX | BRACKETED;
/// Words that are never mere information.
const DECISIVE: Senses =
    HANDOVER | HOLD | CANCEL | FAIL | ATTEMPT | AGAIN | ROUND | POINT | AVAILABLE | SIGNER | MISSING;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    Status(&'static str),
    /// It changes no status.
    Information,
    /// What is to happen next. Alone it leaves open where the parcel is.
    Outlook,
    /// It can explain a failure, hold or return. Beside anything else it is unclear.
    Reason,
    /// Names, places or a signer, without an event.
    Detail,
}

use Finding::{Detail, Information, Outlook, Reason, Status};

pub(super) struct Clause<'a> {
    tokens: &'a [Token],
    senses: Senses,
}

impl Has for Clause<'_> {
    fn has(&self, senses: Senses) -> bool {
        self.senses.has(senses)
    }
}

impl<'a> Clause<'a> {
    pub(super) fn new(tokens: &'a [Token]) -> Self {
        let senses = senses_of(tokens);
        Self { tokens, senses }
    }

    fn has_only(&self, senses: Senses) -> bool {
        !self.has(!(senses | NEUTRAL))
    }

    fn status_if_only(&self, senses: Senses, status: &'static str) -> Option<Finding> {
        self.has_only(senses).then_some(Status(status))
    }

    /// The senses of the words that these prepositions govern. German `von` counts as `by`.
    fn after(&self, prepositions: Senses) -> Senses {
        let mut governing = 0;
        let mut found = 0;
        for token in self.tokens {
            if token.has(FROM) && token.has(GERMAN) {
                governing = BY;
            } else if token.has(PREPOSITION) {
                governing = token.senses;
            } else if governing.has(prepositions) {
                found |= token.senses;
            }
        }
        found
    }

    /// `Out of customs`, `aus der Packstation`
    fn may_leave(&self, place: Senses) -> bool {
        self.has(FROM) && !self.after(AT | TO).has(place)
    }

    /// The tense of `received for delivery` or `delivery has been assigned` is not that of a delivery.
    fn has_happened(&self, event: Senses) -> bool {
        let is_participle = self.tokens.iter().any(|token| token.has(event) && token.has(PAST));
        let is_han = self
            .tokens
            .iter()
            .any(|token| token.has(event & !DELIVER) && token.is_han);
        let is_sole = self.has(event) && !self.has((EVENT | ONWARD | NOTE) & !event) && !self.after(TO).has(event);
        is_participle || (is_han && self.has(PAST)) || (is_sole && self.has(DONE))
    }

    /// None if it is unclear.
    pub(super) fn finding(&self) -> Option<Finding> {
        let is_denied = self.has(NOT | FAIL | ABSENT) || (self.has(ATTEMPT) && !self.has(SUCCESS));
        let is_being_delivered = self.has(DELIVER) && self.has(PROGRESS) && !self.has(MOVEMENT);
        match () {
            () if self.has(CONDITION | PARTIAL | RETURN | ROLL) => None,
            () if self.has(GONE) => self.status_if_only(GONE | NOTE | AGREED | TRANSIT | SITE | HANDLER, "lost"),
            () if self.has(MISSING) && self.has(CARGO) && self.has_only(MISSING | NOTE | TRANSIT) => {
                Some(Status("lost"))
            }
            () if self.has(BACK) => self.way_back(),
            () if self.has(DAMAGE) => self.status_if_only(DAMAGE | NOTE | CARRIAGE | SITE | HANDLER, "damaged"),
            () if self.has(CUSTOMS | CLEAR) => self.customs(),
            () if is_denied => self.failure(),
            () if self.has(ANNOUNCE | DATA) => self.announcement(),
            () if self.has(POINT | AVAILABLE) => self.pickup_point(),
            () if self.has(ROUND) => self.status_if_only(
                ROUND | LOAD | NETWORK | CONSIGNEE | PROGRESS | AGAIN | DELIVER | TRANSIT,
                "out-for-delivery",
            ),
            () if self.has(PENDING | ESTIMATE | READY) || is_being_delivered => Some(self.future()),
            () if self.has_happened(DELIVER) => self.delivery(),
            () if self.has(CONSIGNEE) && self.has_happened(HANDOVER) && !self.has(DELIVER) => self.handover(),
            () => Some(self.movement().unwrap_or_else(|| self.without_event())),
        }
    }

    fn way_back(&self) -> Option<Finding> {
        // `Returned to depot` may be tried again tomorrow.
        let is_loose = self.has(VAGUE) && (self.has(PREPOSITION) || !self.has_only(BACK | VAGUE | PROGRESS | TRANSIT));
        if !self.has(SHIPPER) && (is_loose || (self.has(NETWORK) && !self.has(MOVEMENT))) {
            let is_kept = self.has_only(BACK | VAGUE | SITE | HANDLER | AGAIN | DELIVER | PROGRESS);
            return is_kept.then_some(Reason);
        }
        let allowed = BACK | VAGUE | SHIPPER | PROGRESS | CARRIAGE | DELIVER | RECEIVE | SITE | ROUND;
        if !self.has_only(allowed) || self.after(FROM).has(SHIPPER) {
            return None;
        }
        let has_reached = self.has(SHIPPER) && self.has_happened(RECEIVE | ARRIVE) && !self.has(SITE);
        let is_complete = self.has(DONE) && !self.has(MOVEMENT | SITE);
        // `Rücksendung erfolgt` is also the present tense.
        if is_complete && self.has(GERMAN) && !self.has(DELIVER) {
            return None;
        }
        let has_ended = has_reached || is_complete || (self.has_happened(DELIVER) && !self.has(SITE));
        match has_ended && !self.has(PROGRESS | TRANSIT) {
            true => Some(Status("returned")),
            // `Return received` does not say by whom.
            false if self.has(RECEIVE | DELIVER) || self.after(BY).has(SHIPPER) => None,
            // Carriers write `Returned to sender` when it sets out.
            false => Some(Status("returning")),
        }
    }

    fn customs(&self) -> Option<Finding> {
        let process = CUSTOMS | CLEARANCE | NETWORK | PROGRESS;
        let is_over = self.has(FREEING | DEPART) || (self.has(DONE) && !self.has(INSPECT | HAND | ARRIVE | RECEIVE));
        if is_over
            && !self.after(TO).has(CUSTOMS)
            && self.has_only((process & !PROGRESS) | FREEING | DEPART | INSPECT | HOLD)
        {
            let is_freed = !self.has(HOLD) || self.has(LIFT) || self.has_happened(RELEASE);
            return is_freed.then_some(Status("in-transit"));
        }
        if self.has(HOLD | INSPECT | FAIL) && !self.has(DONE) {
            let allowed = process | HOLD | INSPECT | FAIL | REFUSED | AGREED | TOPIC | MONEY | MISSING;
            return self.status_if_only(allowed, "held-by-customs").or(Some(Reason));
        }
        if self.has(TOPIC) {
            let is_routine = self.has_only(process | TOPIC | DATA | MONEY | NOTE | RECEIVE);
            return Some(if is_routine { Information } else { Reason });
        }
        let waiting = if self.has(DONE | FREEING) { NOT | FREEING } else { 0 };
        let allowed = process | waiting | ARRIVE | HAND | RECEIVE | NOTE | ONWARD | PENDING | DELAY | INSPECT;
        self.status_if_only(allowed, "in-customs")
            .filter(|_| !self.may_leave(CUSTOMS))
    }

    fn failure(&self) -> Option<Finding> {
        let is_ahead = self.has(ESTIMATE | YET | NEXT) || (self.has(PENDING) && !self.has(NOT));
        // `Attempt completed` and `Problem resolved`
        let is_undone = self.has(DONE | FREEING) && !self.has(NOT);
        let is_negated = self.has(NOT) && self.has(FAIL | ATTEMPT | ABSENT | DELAY) && !self.has(SUCCESS | DELIVER);
        if is_undone || is_negated || (self.has_happened(DELIVER) && !self.has(NOT | ABSENT | DONE)) {
            return None;
        }
        if is_ahead {
            let is_awaited = self.has(YET) && self.has_only(YET | NOT | HANDOVER | HANDLER);
            return Some(if is_awaited { Outlook } else { Reason });
        }
        let allowed =
            NOT | FAIL | REFUSED | ABSENT | ATTEMPT | DELIVER | CONSIGNEE | HANDLER | PERHAPS | PENDING | AGAIN;
        // `No delivery attempt`
        let is_untried = self.has(NOT) && self.has(ATTEMPT) && !self.has(SUCCESS);
        let is_of_delivery = self.has(DELIVER | ABSENT)
            || (self.has(REFUSED) && !self.has(HANDLER))
            || (self.has(ATTEMPT) && self.has(FAIL));
        let has_failed = is_of_delivery && !is_untried && self.has_only(allowed) && !self.after(TO).has(HANDLER);
        Some(if has_failed { Status("attempt-failed") } else { Reason })
    }

    fn announcement(&self) -> Option<Finding> {
        let allowed = ANNOUNCE | DATA | TOPIC | NOTE | RECEIVE | HANDLER | SHIPPER;
        let is_sent = self.has(ANNOUNCE) || (self.has(RECEIVE | NOTE) && self.has(CARGO | HANDLER | SHIPPER));
        self.status_if_only(allowed, "announced")
            .filter(|_| is_sent)
            .or(Some(Reason))
    }

    fn pickup_point(&self) -> Option<Finding> {
        if self.has_happened(PICK_UP) && !self.has(AVAILABLE | READY | PENDING) {
            // Otherwise it may be the driver who takes it back.
            return self.has(CONSIGNEE).then(|| self.handover())?;
        }
        // `Soon available`, unlike `ready to be collected`.
        let is_ahead = |pair: &[Token]| pair[0].has(PENDING) && pair[1].has(AVAILABLE | READY);
        if self.tokens.windows(2).any(is_ahead) {
            return Some(Information);
        }
        let is_waiting = self.has(AVAILABLE) || (self.has(PICK_UP) && self.has(READY | PENDING) && !self.has(DELIVER));
        if is_waiting {
            let is_for_recipient = self.has(POINT | PICK_UP | GERMAN) && !self.after(BY).has(HANDLER);
            let allowed =
                POINT | AVAILABLE | READY | PENDING | PICK_UP | ARRIVE | CONSIGNEE | HANDLER | SITE | UNTIL | BRACKETED;
            return self
                .status_if_only(allowed, "at-pickup-point")
                .filter(|_| is_for_recipient);
        }
        if self.has_only(POINT | HANDLER | BRACKETED) && !self.has(AT) {
            return Some(Detail);
        }
        // Senders hand parcels in at the same shops.
        let is_there = self.has_happened(DELIVER | ARRIVE) || self.has(STORED) || !self.has(DELIVER | TO);
        let allowed = POINT | DELIVER | ARRIVE | STORED | HANDLER | BRACKETED | SIGNER;
        let is_leaving = self.may_leave(POINT);
        self.status_if_only(allowed, "at-pickup-point")
            .filter(|_| is_there && !is_leaving)
    }

    fn future(&self) -> Finding {
        let forecast = DELIVER | ESTIMATE | PENDING | PROGRESS | CONSIGNEE | HANDLER;
        if self.has(DELIVER) && self.has_only(forecast) && !self.after(TO).has(HANDLER) {
            return match () {
                () if self.has(TODAY) && self.has(ESTIMATE | PROGRESS) => Status("out-for-delivery"),
                () if self.has(ESTIMATE) => Information,
                () => Outlook,
            };
        }
        let is_routine = self.has_only(forecast | READY | MOVEMENT | NETWORK);
        match () {
            () if !is_routine => Reason,
            () if self.has(HANDOVER) || !self.has(CARRIAGE | VEHICLE) => Outlook,
            () => Information,
        }
    }

    fn delivery(&self) -> Option<Finding> {
        // `Delivered by DHL` is a delivery, and `delivered to DHL` is none.
        let is_by_handler = self.after(BY).has(HANDLER) && !self.after(TO | AT).has(HANDLER) && !self.has(SIGNER);
        let is_signed = self.tokens.iter().any(|token| token.is_han);
        let agent = if is_by_handler && !is_signed { HANDLER } else { 0 };
        if self.has_only(DELIVER | CONSIGNEE | SIGNER | ATTEMPT | STORED | agent) {
            // `Delivered for export`
            let is_aimless = self.has(TO) && !self.after(TO).has(CONSIGNEE | NAME | PLACE);
            // `已送达德国`
            let is_arrival = self.has(INWARD) && self.has(PLACE | COUNTRY) && !self.has(CONSIGNEE | SIGNER);
            // `Delivered by customer` and `Delivered by 12:00`
            let has_other_agent = !is_signed && !is_by_handler && self.after(BY).has(CONSIGNEE | DATE | NUMBER | TODAY);
            let is_doubtful =
                self.has(VIA) || is_aimless || is_arrival || has_other_agent || self.after(FROM).has(CONSIGNEE);
            return (!is_doubtful).then_some(Status("delivered"));
        }
        if self.has_only(DELIVER | SHIPPER) {
            return (self.after(TO).has(SHIPPER) || is_signed).then_some(Status("returned"));
        }
        // An agent, office or warehouse may be the recipient's.
        let status = if self.has(LAST_MILE) {
            "with-last-mile"
        } else {
            "in-transit"
        };
        let receiver = if is_signed { self.senses } else { self.after(TO) };
        self.status_if_only(DELIVER | NETWORK, status)
            .filter(|_| receiver.has(LAST_MILE | AIR | PORT))
    }

    /// A handover in which the recipient takes part. To a carrier, the customer from whom it has a parcel is the sender.
    fn handover(&self) -> Option<Finding> {
        if self.after(FROM).has(CONSIGNEE) {
            return self.status_if_only(PICK_UP | ONWARD | RECEIVE | CONSIGNEE | HANDLER, "in-transit");
        }
        let is_taker = !self.after(AT | TO).has(CONSIGNEE) && !self.has(DOOR);
        let (allowed, is_recipient) = match () {
            () if self.has(HAND) => (HAND, self.is_handed_to_recipient()),
            // `Customer pickup completed` is said at both ends of the way.
            () if self.has(PICK_UP) => (PICK_UP | ONWARD | POINT, is_taker && self.has(PAST | POINT)),
            () => (RECEIVE, is_taker && (self.has(CARGO) || self.after(BY).has(CONSIGNEE))),
        };
        self.status_if_only(allowed | CONSIGNEE | SIGNER, "delivered")
            .filter(|_| is_recipient)
    }

    /// Unlike in `Kunde hat das Paket abgegeben` and `客户已交接`.
    fn is_handed_to_recipient(&self) -> bool {
        let mut from_verb = self.tokens.iter().skip_while(|token| !token.has(HAND));
        let is_object = from_verb.any(|token| token.is_han && token.has(CONSIGNEE));
        let is_passive = self.tokens.iter().any(|token| token.senses == PAST | GERMAN);
        !self.after(BY).has(CONSIGNEE) && (self.after(TO).has(CONSIGNEE) || is_object || is_passive)
    }

    fn movement(&self) -> Option<Finding> {
        let is_located = self.has(SITE | LAST_MILE) && self.has(AT | BY | PROGRESS | NOTE);
        let ends = if self.has(DEPART | TRANSIT) { CONSIGNEE } else { 0 };
        let sender = if self.after(TO | AT).has(SHIPPER) { 0 } else { SHIPPER };
        if !(self.has(MOVEMENT) || is_located)
            || !self.has_only(MOVEMENT | NETWORK | DELIVER | PROGRESS | NOTE | ends | sender)
        {
            return None;
        }
        // A bare `Collected` or `Handed over` is said at both ends of the way.
        let names_carrier = self.has(HANDLER | SITE | VEHICLE | ORIGIN | SHIPPER | DELIVER | CARRIAGE);
        let is_unclear_pick_up =
            self.has(PICK_UP) && (!self.has_happened(PICK_UP) || self.has(HUB | DESTINATION | PROGRESS));
        if is_unclear_pick_up || (self.has(HANDOVER) && !names_carrier) {
            return None;
        }
        // The courier may be on the round.
        if self.has(DELIVER | CONSIGNEE) && self.has(CARRIER | ROAD | LOAD | TRANSIT | DEPART | PICK_UP) {
            return None;
        }
        let is_local = self.has(LAST_MILE) && !self.has(TRANSIT | PICK_UP | SHIPPER);
        Some(Status(if is_local { "with-last-mile" } else { "in-transit" }))
    }

    fn without_event(&self) -> Finding {
        let is_notice = self.has(NOTE | DELAY | BOOK) && !self.has(DECISIVE);
        match () {
            () if self.has_only(CONSIGNEE | SIGNER | NETWORK) => Detail,
            () if self.has(STORED) && self.has_only(STORED | CONSIGNEE | SIGNER) => Detail,
            () if is_notice
                && self.has_only(NOTE | DELAY | BOOK | AGREED | TOPIC | SPAN | NETWORK | CARRIAGE | CONSIGNEE) =>
            {
                Information
            }
            () => Reason,
        }
    }
}
