//! Decides what a clause reports. Throughout, `Other` is a clause that merely informs, and `None` one that may report
//! an event but does not say so clearly.

use super::StatusKind::{self, *};
use super::clauses::Clause;
use super::lexer::{Token, senses_of};
use super::senses::*;

/// `whole` has the senses of the whole text.
pub(super) fn kind(clause: &Clause, whole: Senses) -> Option<StatusKind> {
    let is_mere_reason =
        clause.has(BECAUSE) && (!clause.has(ROLL | HOLD | OFFLOAD | DATE) || whole.has(FREEING | DEPART | DELIVER));
    if clause.has(CONDITION) || is_mere_reason {
        return Some(Other);
    }
    if clause.has(HOLD | INSPECT) && !clause.has(FREEING) {
        return hold(clause, whole);
    }
    if is_release_refused(clause, whole) {
        return if clause.has(CUSTOMS) {
            Some(Held)
        } else {
            is_by_carrier(clause).then_some(CarrierHeld)
        };
    }
    if clause.has(FREE_DAY) {
        // The last day for returning the empty container is another one.
        return if clause.has(UNREAL | SPAN | EMPTY | RETURN | REMARK) || is_undated_change(clause) {
            Some(Other)
        } else {
            Some(LastFreeDay)
        };
    }
    let is_estimate = is_estimate(clause);
    // `Departed (planned 15 Nov)` may give the plan beside the fact.
    if is_estimate && clause.has_participle() && clause.has(DATE) && clause.tail().has(ESTIMATE) {
        return None;
    }
    if is_unreal(clause, is_estimate) {
        // `Arrived, no berth` does not deny the arrival, but `Arrived: no` does.
        let is_unclear = clause.tail().has(NOT)
            && clause
                .tokens
                .iter()
                .take_while(|token| !token.has(UNREAL))
                .any(|token| token.has(PAST) && token.has(DEPART | ARRIVE | DELIVER | ROLL));
        return (!is_unclear).then_some(Other);
    }
    let kind = if clause.has(EMPTY) {
        of_empty(clause)
    } else {
        of_cargo(clause, whole)
    };
    // `Expected at Hamburg`
    if clause.has(ESTIMATE)
        && !clause.has(EVENT | TOPIC | REMARK | NOTE | RELAY | CUSTOMS | EMPTY | ORIGIN)
        && clause.not_after(FROM | VIA | TO).has(PLACE | ROLE)
        && clause.has(AT | DATE)
    {
        return Some(Eta);
    }
    if is_estimate && !clause.has(ARRIVE | DEPART) {
        return Some(Other);
    }
    let kind = if is_estimate {
        super::Qualifier::Estimated.apply(kind?)
    } else {
        kind?
    };
    if_clear(clause, kind, is_estimate)
}

/// The kind, unless another word of the clause may change it.
fn if_clear(clause: &Clause, kind: StatusKind, is_estimate: bool) -> Option<StatusKind> {
    let has_leftover = clause.has(REMARK | TRANSIT)
        || (clause.has(SPAN) && !clause.has(DELAY))
        || (clause.has(NOTE) && !clause.has(FREEING | STUFF | PAST));
    match kind {
        Rolled if clause.has(TOPIC) && !clause.has(BECAUSE) => None,
        Other | Rolled => Some(kind),
        // `Delivery confirmed` may confirm an appointment.
        _ if clause.has(AGREED)
            && !clause.has_participle()
            && !is_estimate
            && !clause.has(BOOK | FREEING | CLEARANCE) =>
        {
            None
        }
        _ if has_leftover || (is_estimate && clause.has(ACTUAL)) || (clause.has(EMPTY) && clause.has(LADEN)) => None,
        _ => Some(kind),
    }
}

fn is_estimate(clause: &Clause) -> bool {
    let is_moved = clause.has(DELAY | CHANGE) && clause.after(TO | UNTIL | AT).has(DATE) && !clause.has(PAST | ACTUAL);
    is_moved || (clause.has(ESTIMATE) && !(clause.has(ON_TIME) && clause.has(PAST)))
}

/// The time beside `ETA changed` may be that of the change.
fn is_undated_change(clause: &Clause) -> bool {
    !clause.has(DATE) && (clause.has(DELAY | SPAN) || clause.tail().has(CHANGE))
}

/// Whether the event has not happened to the whole cargo, and has no expected time either.
fn is_unreal(clause: &Clause, is_estimate: bool) -> bool {
    if is_estimate {
        let is_vague = !clause.has(DATE) && clause.has(UNREAL);
        return is_vague || is_undated_change(clause) || clause.has(NOT | FAIL | CANCEL | PARTIAL | READY);
    }
    let first = clause.tokens.iter().position(|token| token.has(EVENT & !INSPECT));
    let is_purpose = first
        .and_then(|first| clause.tokens[..first].last())
        .is_some_and(|before| before.has(TO) || (before.has(AT) && !before.is_han && !clause.has(PAST)));
    // `Gate in by 20 Dec`, `Delivery confirmed for 22 Dec`
    let is_deadline = clause.after(TO | BY | UNTIL).has(DATE) && !clause.has(PAST | BOOK | AVAILABLE);
    let is_participle = clause
        .tokens
        .iter()
        .any(|token| token.has(EVENT) && token.has(PAST) && !token.is_han);
    clause.has(UNREAL | PARTIAL)
        || is_deadline
        || (is_purpose && !clause.has(READY | AVAILABLE | FREEING))
        || (clause.has(DELAY | CHANGE) && !is_participle && !clause.has(ROLL | REBOOK) && !is_moved_on(clause))
}

/// `Moved to next vessel`.
fn is_moved_on(clause: &Clause) -> bool {
    clause.has(NEXT)
        && clause.has(VEHICLE | DEPART)
        && clause.has(REBOOK | DELAY | CHANGE)
        && clause.has(TO | AT | REBOOK)
}

/// Whether the carrier or the terminal acts, and not merely is where the cargo is.
pub(super) fn is_by_carrier(clause: &Clause) -> bool {
    clause.not_after(AT | TO).has(CARRIER | BILL)
        || (!clause.has(CUSTOMS) && clause.not_after(AT | TO).has(TERMINAL | MONEY))
}

/// `Release withheld`, `暂不放货`. A release that is merely missing is a hold only where money is owed.
fn is_release_refused(clause: &Clause, whole: Senses) -> bool {
    let is_owed = whole.has(MONEY) && clause.has(CARRIER) && !clause.has(CUSTOMS);
    let refuses = |pair: &[Token]| {
        let first = &pair[0];
        let next = &pair[1];
        let is_withheld = next.has(HOLD) && next.has(PAST) && !clause.tail().has(GOODS);
        (next.has(RELEASE | CLEAR) && (first.has(REFUSED) || (first.has(NOT) && is_owed)))
            || (first.has(RELEASE | CLEAR) && !clause.has(NOT) && (next.has(REFUSED) || is_withheld))
    };
    clause.tokens.windows(2).any(refuses)
        && !clause.has(LIFT | CANCEL | PERHAPS | ESTIMATE | PARTIAL | EMPTY | BOOK)
        && (!clause.has(TOPIC) || clause.has(MONEY | BILL))
}

/// Whether a clause makes the release before it depend on something: `pending payment`, `subject to inspection`.
pub(super) fn is_proviso(clause: &Clause) -> bool {
    let is_attached = clause
        .tokens
        .first()
        .is_some_and(|first| first.has(PENDING) && !first.is_han);
    (clause.has(CONDITION) && clause.has(PERHAPS))
        || (clause.has(PENDING) && !clause.has(NOT) && clause.has(MONEY | INSPECT))
        || (is_attached && clause.has(TOPIC | REMARK))
}

/// A container that comes or goes without a ship, train or aircraft passes a gate, unless it may be aboard one.
fn gate_move(clause: &Clause) -> Option<StatusKind> {
    let (kind, by_road, aboard) = if clause.has(ARRIVE) {
        (GateIn, ORIGIN, DISCHARGE_PORT | DESTINATION | RELAY)
    } else {
        (GateOut, DISCHARGE_PORT | DESTINATION, ORIGIN | RELAY)
    };
    let is_clear = clause.has(LADEN | ROAD | by_road) || (clause.has(TERMINAL) && !clause.has(PLACE));
    let is_at_gate = clause
        .not_after(if kind == GateIn { FROM } else { TO })
        .has(TERMINAL | STATION);
    (is_clear && is_at_gate && !clause.has(aboard)).then_some(kind)
}

fn may_be_gate_move(clause: &Clause) -> bool {
    // Rail operators trace a container from one named station to the next.
    let is_at_station = clause.has(STATION | INWARD | OUTWARD) && !clause.has(PLACE | ROLE);
    let leaves_last_port = clause.has(DEPART) && clause.not_after(TO).has(DISCHARGE_PORT);
    !clause.has(SEA | RAIL | AIR | VESSEL | ESTIMATE)
        && clause.has(BOX | LADEN | INWARD | OUTWARD)
        && (clause.has(TERMINAL) || is_at_station || leaves_last_port || (clause.has(LADEN) && !clause.has(ROLE)))
}

/// What a clause reports that has no word for an event.
fn without_event(clause: &Clause) -> Option<StatusKind> {
    match () {
        () if clause.has(VAGUE) && clause.has(VEHICLE | BOX | LADEN | CONSIGNEE) => None,
        () if clause.has(RELAY) && clause.has(DONE) => Some(Transloaded),
        () if clause.has(CUSTOMS | SIGNER) && clause.has(DONE | AGREED | SIGNER) && !clause.has(NOTE) => None,
        () => only_if(
            clause.after(TO).has(CONSIGNEE) && !clause.has(TRANSIT | NOTE | REMARK),
            GateOut,
        ),
    }
}

/// Whether an event of the cargo is told in full before a paper is named: `Goods delivered, CMR`.
fn precedes_topic(clause: &Clause) -> bool {
    let head = senses_of(clause.tokens.split(|token| token.has(BREAK)).next().unwrap_or_default());
    head.has(EVENT) && head.has(GOODS | VEHICLE | CONSIGNEE) && !head.has(TOPIC)
}

fn hold(clause: &Clause, whole: Senses) -> Option<StatusKind> {
    let is_cause = clause.has(BECAUSE) && clause.has(TOPIC | REMARK) && !clause.tail().has(UNREAL);
    if !is_cause && clause.has(NOT | ESTIMATE | EMPTY | BOOK | ASIDE | PICK_UP) {
        return Some(Other);
    }
    if !clause.has(HOLD) {
        return match () {
            () if clause.has(DONE | CANCEL) || whole.has(HOLD) => Some(Other),
            () if clause.has(TOPIC | REMARK | NOTE) && !clause.has(CUSTOMS) => Some(Other),
            () if clause.has(MONEY) => Some(Other),
            () => (clause.has(CUSTOMS)
                && !clause.has(FAIL | REMARK | NOTE | PERHAPS | (EVENT & !(INSPECT | CLEARANCE))))
            .then_some(Held),
        };
    }
    let is_carriers =
        !clause.has(CUSTOMS) && (is_by_carrier(clause) || (whole.has(MONEY | BILL) && !whole.has(CUSTOMS)));
    if !is_cause && clause.has(PENDING) {
        return Some(Other);
    }
    let is_unclear = clause.has(DONE | FAIL | PARTIAL | (EVENT & !(HOLD | INSPECT | CLEARANCE))) || clause.tail().has(REMARK | NOTE)
// `Port blocked`, `扣税`
|| (!clause.has(CUSTOMS | GOODS) && clause.not_after(PREPOSITION).has(REMARK | PORT | ROAD | SEA | AIR))
|| clause.tokens.windows(2).any(|pair| pair[0].has(HOLD) && pair[1].has(TOPIC));
    match (clause.has(CANCEL), is_carriers) {
        // `Held for consignee` is no authority's hold.
        (_, false) if !whole.has(CUSTOMS | INSPECT) && whole.has(CONSIGNEE | SHIPPER | DELIVER) => None,
        _ if is_unclear && !is_cause => None,
        (true, true) => Some(CarrierReleased),
        (true, false) => Some(Released),
        (false, true) => Some(CarrierHeld),
        (false, false) => Some(Held),
    }
}

fn release(clause: &Clause) -> Option<StatusKind> {
    let is_customs = clause.not_after(TO).has(CUSTOMS);
    // Ships and debts are cleared too.
    if !clause.has(HOLD) && clause.not_after(PREPOSITION).has(SEA | AIR | MONEY) && !clause.has(CARRIER) {
        return Some(Other);
    }
    let is_carriers_word = clause
        .tokens
        .iter()
        .any(|token| token.has(RELEASE) && token.has(CARRIER));
    let is_of_paper = clause
        .tokens
        .iter()
        .any(|token| token.has(TOPIC) && !token.has(CUSTOMS))
        && !is_carriers_word;
    let is_release_on_hold = !clause.has(LIFT)
        && clause
            .tokens
            .iter()
            .skip_while(|token| !token.has(RELEASE) || token.has(PAST) || token.is_han)
            .take_while(|token| !token.has(FROM | TO))
            .any(|token| token.has(HOLD));
    let is_for_check = clause
        .tokens
        .windows(2)
        .any(|pair| pair[0].has(TO) && pair[1].has(INSPECT | CLEARANCE | CUSTOMS))
        && !(clause.has(GERMAN) && is_customs);
    match () {
        () if !clause.has(HOLD) && (is_of_paper || clause.has(BOOK | ASIDE)) => Some(Other),
        () if !clause.has(HOLD | INSPECT | RELEASE | CLEAR)
            || (clause.has(LIFT) && clause.has(RELEASE | CLEAR) && !clause.has(HOLD | INSPECT)) =>
        {
            Some(Other)
        }
        () if is_for_check || clause.has(EVENT & !(FREEING | HOLD | INSPECT | CLEARANCE | RECEIVE)) => None,
        () if clause.has(HOLD) && is_carriers_word => None,
        () if is_release_on_hold => None,
        () if is_customs => Some(Released),
        () if is_by_carrier(clause) => Some(CarrierReleased),
        () if clause.has(HOLD | INSPECT) => Some(Released),
        // `Cargo released` does not say by whom.
        () if clause.has(VEHICLE | SITE | CONSIGNEE | SHIPPER | CARRIER) => None,
        () => (clause.has(CLEAR) || !clause.has(GOODS)).then_some(Released),
    }
}

fn of_empty(clause: &Clause) -> Option<StatusKind> {
    let to_shipper = clause.after(TO).has(SHIPPER | CONSIGNEE);
    let at_depot = clause.not_after(FROM).has(TERMINAL | CARRIER);
    let is_out = clause.has(GATE_OUT | PICK_UP)
        || (clause.has(DEPART) && !clause.has(SEA | RAIL))
        || (to_shipper && !clause.has(EVENT & !(RELEASE | HAND)))
        || (clause.has(RELEASE) && clause.has(PAST) && !clause.has(CARRIER | CUSTOMS | GERMAN));
    let is_back = clause.has(GATE_IN | RETURN) || (clause.has(RECEIVE | HAND | DELIVER | ARRIVE) && at_depot);
    match (is_out, is_back) {
        _ if clause.has(TOPIC | READY | AVAILABLE | ASIDE) => Some(Other),
        (true, true) => None,
        (true, _) if !clause.after(FROM | AT).has(CONSIGNEE) => Some(EmptyPickedUp),
        (_, true) if !to_shipper => Some(EmptyReturned),
        _ => Some(Other),
    }
}

fn delivery(clause: &Clause, whole: Senses) -> Option<StatusKind> {
    let receiver = clause.not_after(BY | FROM | VIA);
    let elsewhere = TERMINAL | PORT | HUB | CARRIER | CUSTOMS | SHIPPER | ORIGIN | RELAY | SEA | RAIL | AIR;
    match () {
        () if whole.has(ASIDE) || (whole.has(RETURN) && !whole.has(EMPTY)) => Some(Other),
        () if clause.has(BOX | LADEN) && receiver.has(TERMINAL) && !clause.has(CONSIGNEE | CUSTOMS) => {
            // Terminals also call it a delivery when they hand a container out.
            let is_inward = clause.has(INWARD) || clause.after(TO).has(TERMINAL);
            (is_inward && clause.has(PAST | DONE | LADEN) && !clause.has(DISCHARGE_PORT | DESTINATION | RELAY))
                .then_some(GateIn)
        }
        // `DHL delivered` and `已交付航空公司` differ only in the order of their words.
        () if receiver.has(CARRIER)
            && !clause.after(TO | AT).has(elsewhere)
            && (clause.has(BREAK) || !clause.tail().has(CARRIER)) =>
        {
            None
        }
        () if receiver.has(elsewhere) || clause.after(TO | AT).has(DISCHARGE_PORT | ROAD) => {
            (!clause.has(CONSIGNEE)).then_some(Other)
        }
        () if !clause.has(CONSIGNEE) && (clause.has(WAREHOUSE) || clause.after(FROM | BY).has(TERMINAL | SHIPPER)) => {
            None
        }
        // `Delivered for export`
        () if clause.has(TO) && !clause.after(TO).has(CONSIGNEE | PLACE | DESTINATION | NAME) => None,
        // The shipper delivers a full container too.
        () if clause.has(NEXT)
            || (clause.has(LADEN) && !clause.not_after(BY | FROM).has(CONSIGNEE | DESTINATION | SIGNER)) =>
        {
            None
        }
        () => (clause.has(PAST | DONE | ACTUAL) && !whole.has(FAIL)).then_some(Delivered),
    }
}

fn of_cargo(clause: &Clause, whole: Senses) -> Option<StatusKind> {
    let events = clause.senses & EVENT;
    let is = |senses: Senses| events != 0 && !events.has(!senses);
    match events {
        _ if clause.has(ROLL) || is_moved_on(clause) => (!clause.has(RETURN | LOAD | ROAD)).then_some(Rolled),
        _ if clause.has(READY | AVAILABLE) => {
            // `POD available`
            let is_proof = clause.not_after(AT).has(DISCHARGE_PORT)
                && !clause.has(GOODS | PICK_UP | GERMAN)
                && !clause.tokens.iter().any(|token| token.is_han);
            let is_for_pick_up = clause.has(AVAILABLE | PICK_UP | GATE_OUT)
                && is(READY | AVAILABLE | PICK_UP | GATE_OUT | DELIVER | RELEASE);
            only_if(
                is_for_pick_up && !clause.has(TOPIC | ASIDE | SHIPPER | ORIGIN | CONSIGNEE | VEHICLE) && !is_proof,
                Available,
            )
        }
        _ if clause.has(FREEING) => release(clause),
        _ if clause.has(TOPIC) && precedes_topic(clause) => None,
        // `Departed with documents` is about the cargo, but not clearly enough.
        _ if clause.has(TOPIC) => {
            (clause.not_after(BY).has(TOPIC) || !clause.has(DEPART | ARRIVE | DELIVER)).then_some(Other)
        }
        _ if clause.has(ASIDE) => Some(Other),
        0 => without_event(clause),
        CLEARANCE => only_if(clause.has(DONE), Released),
        BOOK => only_if(clause.has(DONE), Booked),
        DELIVER => delivery(clause, whole),
        // A truck that comes for the cargo does not carry it yet.
        DEPART | ARRIVE
            if clause.has(MINOR | CARRIER)
                && !clause.has(SEA | AIR | RAIL)
                && whole.has(TO)
                && whole.has(PICK_UP | LOAD | STUFF | DELIVER) =>
        {
            Some(Other)
        }
        DEPART if clause.has(CARRIER) && !clause.has(SITE | PLACE | SEA | AIR | RAIL | GOODS) => Some(Other),
        // `Consignee notified of arrival`
        _ if clause.has(NOTE) && !clause.has_participle() && clause.has(CONSIGNEE | SHIPPER | CARRIER) => Some(Other),
        ARRIVE if clause.has(SHIPPER | CUSTOMS | CARRIER) && !clause.has(SITE | PLACE | SEA | AIR | RAIL) => {
            Some(Other)
        }
        DEPART if clause.after(FROM).has(CONSIGNEE) => None,
        // `Left the terminal for delivery`
        DEPART if clause.not_after(TO).has(TERMINAL) && whole.has(DELIVER) && !clause.has(SEA | RAIL | AIR) => {
            Some(GateOut)
        }
        DEPART | ARRIVE if may_be_gate_move(clause) => gate_move(clause),
        ARRIVE => only_if(!clause.not_after(FROM).has(NEXT | ORIGIN), Arrived),
        DEPART => only_if(!clause.has(NEXT) || clause.after(TO).has(NEXT), Departed),
        _ => handling(clause, whole),
    }
}

fn only_if(holds: bool, kind: StatusKind) -> Option<StatusKind> {
    Some(if holds { kind } else { Other })
}

/// What happens to the cargo at terminals and doors.
fn handling(clause: &Clause, whole: Senses) -> Option<StatusKind> {
    let events = clause.senses & EVENT;
    let is = |senses: Senses| !events.has(!senses);
    let at_terminal = clause.has(TERMINAL | PORT | ORIGIN);
    match events {
        LOAD => only_if(
            !clause.has(ROAD | SHIPPER | WAREHOUSE) && (!whole.has(DELIVER) || clause.has(SEA)),
            Loaded,
        ),
        DISCHARGE if clause.after(AT).has(CONSIGNEE) => {
            (clause.has(PAST | DONE) && !at_terminal && !whole.has(FAIL)).then_some(Delivered)
        }
        DISCHARGE => only_if(
            !clause.has(ROAD | CONSIGNEE | WAREHOUSE) && !clause.after(FROM).has(BOX),
            Discharged,
        ),
        // Airlines offload what they leave behind.
        OFFLOAD if clause.has(SEA | RAIL) => Some(Discharged),
        OFFLOAD if clause.has(DISCHARGE_PORT | DESTINATION) => None,
        OFFLOAD if clause.has(AIR) && !clause.has(PLACE) && !whole.has(ARRIVE) => Some(Rolled),
        OFFLOAD => whole.has(BECAUSE | REBOOK | NEXT | BOOK).then_some(Rolled),
        STUFF => Some(Packed),
        TRANSLOAD => Some(Transloaded),
        // 进港 is said of containers and of ships.
        GATE_IN if clause.not_after(BY | TO | FROM).has(SEA | AIR) => None,
        _ if clause.has(GATE_IN) && is(GATE_IN | RETURN | RECEIVE | HAND | ARRIVE) => Some(GateIn),
        _ if clause.has(GATE_OUT) && is(GATE_OUT | PICK_UP) => Some(GateOut),
        PICK_UP
            if clause.not_after(FROM | AT | TO).has(CONSIGNEE)
                && clause.has(PAST)
                && !clause.has(BOX | LADEN | SITE | ROLE | HAULAGE) =>
        {
            None
        }
        // `Picked up for delivery`
        PICK_UP if clause.has(PAST) && whole.has(DELIVER) && !whole.has(SHIPPER | ORIGIN | SITE | FAIL) => {
            Some(GateOut)
        }
        PICK_UP => only_if(
            !clause.has(SHIPPER | ORIGIN)
                && clause.has(BOX | LADEN | TERMINAL | PORT | DISCHARGE_PORT | DESTINATION | HAULAGE),
            GateOut,
        ),
        RECEIVE if clause.not_after(FROM | TO).has(CONSIGNEE) => {
            (!clause.has(CARRIER | TERMINAL) && clause.has(GOODS | BY)).then_some(Delivered)
        }
        HAND if clause.after(TO).has(CONSIGNEE) => delivery(clause, whole),
        RETURN if clause.has(BOX) && !clause.has(LADEN | SHIPPER | ORIGIN) => None,
        RETURN => only_if(clause.has(LADEN) && !clause.after(TO).has(SHIPPER), GateIn),
        RECEIVE | HAND => only_if(
            (at_terminal || clause.has(LADEN)) && !clause.has(CUSTOMS | DESTINATION | DISCHARGE_PORT | RELAY | HUB),
            GateIn,
        ),
        _ if clause.has(BOOK | REBOOK) => Some(Other),
        // 装船离港, 到港卸船
        _ if is(LOAD | TRANSLOAD | DEPART) && clause.has(DEPART) && clause.tokens.iter().any(|token| token.is_han) => {
            Some(Departed)
        }
        _ if clause.has(DISCHARGE)
            && is(ARRIVE | DISCHARGE | GATE_IN)
            && clause.tokens.iter().any(|token| token.is_han) =>
        {
            Some(Discharged)
        }
        _ => None,
    }
}
