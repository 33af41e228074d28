//! Reads the status of a parcel from a carrier's codes and words. A parcel has no route, so the senses of each clause
//! decide. Here too every word must be known.

use super::senses::*;
use super::{Context, MAX_PHRASE_BYTES, lexer};
use crate::{values, vocabulary};
use std::sync::LazyLock;

/// A text that tells no status.
pub const OTHER: &str = "other";
/// All meanings. Of two in one text, the later counts.
pub const MEANINGS: [&str; 14] = [
    OTHER,
    "announced",
    "in-transit",
    "in-customs",
    "held-by-customs",
    "with-last-mile",
    "out-for-delivery",
    "attempt-failed",
    "at-pickup-point",
    "damaged",
    "delivered",
    "returning",
    "returned",
    "lost",
];
const MOVEMENT: Senses =
    DEPART | ARRIVE | LOAD | DISCHARGE | GATE_IN | GATE_OUT | TRANSLOAD | PICK_UP | RECEIVE | HAND | TRANSIT | ONWARD;
const UNSURE: Senses = UNREAL | ESTIMATE | CONDITION;

fn rank(meaning: &str) -> Option<usize> {
    MEANINGS.iter().position(|known| *known == meaning)
}

/// The meaning of a code of 17TRACK, Cainiao or 4PX, or of a number of YunExpress.
pub fn code(text: &str) -> Option<&'static str> {
    static CODES: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        let lines = vocabulary::split_lines(include_str!("../../../../assets/import/parcel-codes.tsv"));
        let lines = lines.map(|cells| (cells[2], cells[1]));
        lines
            .flat_map(|(codes, meaning)| codes.split('|').map(move |code| (code, meaning)))
            .collect()
    });
    let fits = |code: &str| match code.strip_suffix('*') {
        Some(start) => text.starts_with(start) && text.bytes().all(|byte| byte == b'_' || byte.is_ascii_alphanumeric()),
        None => text.eq_ignore_ascii_case(code),
    };
    CODES
        .iter()
        .filter(|entry| fits(entry.0))
        .max_by_key(|entry| entry.0.len())
        .map(|entry| entry.1)
}

/// What words say about a parcel.
#[derive(Clone, Debug, Default)]
pub struct Wording {
    /// None if they are not understood.
    pub meaning: Option<&'static str>,
    /// The text without its places, dates and numbers, which one answer covers.
    pub pattern: String,
    /// Whether they speak of a return, loss or damage, so that no other cell may stand in for them.
    pub is_grave: bool,
}

/// Whether it reached somebody.
fn is_handed_over(said: Senses) -> bool {
    said.has(DELIVER | RECEIVE | HAND | PICK_UP) && said.has(PAST | DONE) && !said.has(UNSURE | TRANSIT | AGREED)
}

fn way_back(said: Senses) -> Option<&'static str> {
    if said.has(NOT | CANCEL | PERHAPS | TOPIC | CONDITION) {
        return None;
    }
    let is_elsewhere = said.has(SITE | CARRIER | LAST_MILE | POINT | CUSTOMS) && !said.has(SHIPPER);
    let has_ended =
        !said.has(UNSURE | TRANSIT) && (said.has(DONE) || (said.has(DELIVER | RECEIVE | ARRIVE) && said.has(PAST)));
    match (is_elsewhere, has_ended) {
        // `Returned to depot` may be tried again tomorrow.
        (true, _) => said.has(MOVEMENT).then_some("returning"),
        (false, true) => Some("returned"),
        // Carriers write `Returned to sender` when it sets out.
        (false, false) => Some("returning"),
    }
}

/// `to` and `by` are the senses after these links: `delivered by DHL` is a delivery, and `delivered to DHL` is none.
fn clause(said: Senses, to: Senses, by: Senses) -> Option<&'static str> {
    let (is_handed, is_real) = (is_handed_over(said), !said.has(UNSURE & !PROGRESS));
    let third = said & !(by & !to & (CARRIER | LAST_MILE));
    Some(match said {
        _ if said.has(GONE) => return (!said.has(UNSURE | TOPIC | REMARK | PARTIAL)).then_some("lost"),
        _ if said.has(BACK) => return way_back(said),
        _ if said.has(DAMAGE) => return (!said.has(NOT | CONDITION | DELIVER)).then_some("damaged"),
        _ if said.has(ANNOUNCE) => {
            if said.has(NOT | FAIL | CANCEL) {
                OTHER
            } else {
                "announced"
            }
        }
        _ if said.has(CUSTOMS | CLEAR) && !said.has(TOPIC | LAST_MILE) => {
            if said.has(FREEING | DONE | DEPART) && !said.has(UNSURE) {
                "in-transit"
            } else if said.has(HOLD | INSPECT | FAIL) && (!said.has(NOT) || said.has(FREEING | DONE)) {
                "held-by-customs"
            } else {
                "in-customs"
            }
        }
        _ if said.has(ABSENT) => "attempt-failed",
        _ if said.has(FAIL) && said.has(DELIVER | CONSIGNEE) && !said.has(ESTIMATE | NEXT) => "attempt-failed",
        _ if said.has(TOPIC) && !said.has(DELIVER | (MOVEMENT & !RECEIVE)) => OTHER,
        _ if said.has(AVAILABLE) && !said.has(NOT | ESTIMATE | CARRIER) => "at-pickup-point",
        _ if said.has(ROUND) && is_real => "out-for-delivery",
        _ if is_handed && said.has(SHIPPER) && (said.has(DELIVER) || to.has(SHIPPER) && !said.has(PICK_UP)) => {
            "returned"
        }
        _ if is_handed && said.has(PICK_UP) && said.has(CONSIGNEE) && !said.has(CARRIER | REMARK) => "delivered",
        // By the consumer, or by the driver who takes it back.
        _ if is_handed && said.has(PICK_UP | CONSIGNEE) && said.has(POINT) => return None,
        _ if said.has(POINT) && is_real && !said.has(TRANSIT | ONWARD | DEPART) => "at-pickup-point",
        _ if is_handed
            && (said.has(DELIVER) || said.has(CONSIGNEE))
            && !third.has(LAST_MILE | CARRIER | SITE | VEHICLE) =>
        {
            return (!said.has(REMARK | TOPIC | PARTIAL | ASIDE | DISCHARGE_PORT)).then_some("delivered");
        }
        _ if is_handed && said.has(CONSIGNEE) => return None,
        // `Awaiting pickup` is said at both ends of the way.
        _ if said.has(PICK_UP) && !said.has(!(PICK_UP | PENDING | GOODS | GERMAN)) => return None,
        _ if !is_real => OTHER,
        _ if said.has(LAST_MILE) && said.has(MOVEMENT | DELIVER) && !said.has(TRANSIT) => "with-last-mile",
        _ if said.has(MOVEMENT) || is_handed || (said.has(SITE) && said.has(AT)) => "in-transit",
        _ if said.has(DELIVER | SIGNER | DONE | VAGUE) && !said.has(DELAY | CHANGE | TOPIC) => return None,
        _ => OTHER,
    })
}

fn meaning(tokens: &[lexer::Token]) -> Option<&'static str> {
    let whole = lexer::senses_of(tokens);
    if whole.has(UNKNOWN) || !whole.has(!(NUMBER | ID | BREAK | REMARK | GERMAN | FILLER | GOODS)) {
        return None;
    }
    let mut found = Vec::new();
    for words in tokens.split(|token| token.has(BREAK | BECAUSE) || token.senses & !GERMAN == AND) {
        let after = |link: Senses| {
            let rest = words.iter().skip_while(|token| !token.has(link)).skip(1);
            rest.take_while(|token| !token.has(PREPOSITION))
                .fold(0, |all, token| all | token.senses)
        };
        let mut said = lexer::senses_of(words);
        // The tense of `received for delivery` or `delivery has been assigned` is not that of a delivery.
        if said.has(DELIVER) && !said.has(FAIL) && !words.iter().any(|token| token.has(DELIVER) && token.has(PAST)) {
            said &= if said.has(MOVEMENT | NOTE) {
                !(DELIVER | CONSIGNEE | SHIPPER)
            } else {
                !PAST
            };
        }
        // To a carrier, the customer from whom it has a parcel is the sender. German `von` also means `by`.
        if words.iter().any(|token| token.has(FROM) && !token.has(GERMAN)) {
            said &= !(after(FROM) & CONSIGNEE);
        }
        found.push(match said.has(SIGNER) && !said.has(EVENT) && whole.has(DELIVER) {
            true => OTHER,
            false => clause(said, after(TO | AT), after(BY | FROM))?,
        });
    }
    match found.iter().copied().max_by_key(|meaning| rank(meaning))? {
        "returning" | "lost" if whole.has(PERHAPS | CANCEL) => None,
        "returning" if found.contains(&"delivered") => Some("returned"),
        "delivered" if whole.has(UNSURE | ABSENT | DAMAGE | SHIPPER | ASIDE | PARTIAL | SITE | CUSTOMS) => None,
        "delivered" if found.contains(&"at-pickup-point") && !whole.has(PICK_UP) => Some("at-pickup-point"),
        "delivered" if found.len() > 1 && whole.has(LAST_MILE | CARRIER) => None,
        meaning => Some(meaning),
    }
}

/// Reads a text, which may name these places.
pub fn read(text: &str, places: &[&str]) -> Wording {
    if text.len() > MAX_PHRASE_BYTES {
        return Wording {
            pattern: text.to_owned(),
            ..Wording::default()
        };
    }
    let text = values::to_half_width(text);
    let tokens = lexer::tokens(
        &text,
        &Context {
            places,
            is_parcel: true,
            ..Context::default()
        },
    );
    Wording {
        meaning: meaning(&tokens),
        pattern: super::pattern_of(&text, &tokens),
        is_grave: lexer::senses_of(&tokens).has(BACK | GONE | DAMAGE),
    }
}

/// The status of a row from the meanings of its codes and of its texts. Codes count first, and words may narrow them.
pub fn combine(codes: &[&'static str], words: &[&'static str]) -> &'static str {
    let furthest = |all: &[&'static str]| all.iter().copied().max_by_key(|meaning| rank(meaning)).unwrap_or(OTHER);
    let (coded, said) = (furthest(codes), furthest(words));
    match (coded, said) {
        ("returning" | "delivered", "returned") | ("delivered", "returning") => "returned",
        ("returned" | "lost" | "delivered", _) => coded,
        // A column may repeat the parcel's last status beside each of its events.
        (OTHER, "delivered") => {
            let earlier = words
                .iter()
                .copied()
                .find(|meaning| ![OTHER, "delivered"].contains(meaning));
            earlier.unwrap_or(said)
        }
        (OTHER, _) | (_, "returning" | "returned" | "lost") | ("in-customs", "held-by-customs") => said,
        (_, "damaged") if coded != "returning" => said,
        ("in-transit" | "with-last-mile", _) if said != "delivered" => furthest(&[coded, said]),
        _ => coded,
    }
}
