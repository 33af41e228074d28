//! The senses of words, and the lexicon `assets/import/statuses.tsv` that gives them.

use crate::spelling::spelling_key;
use crate::vocabulary;
use std::collections::HashMap;
use std::sync::LazyLock;

/// A set of senses, one bit each.
pub(super) type Senses = u128;

macro_rules! senses {
    ($($name:ident)*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "named as the constants")]
        enum Bit { $($name),* }
        $(pub(super) const $name: Senses = 1 << Bit::$name as u32;)*
        const NAMES: &[(&str, Senses)] = &[$((stringify!($name), $name)),*];
    };
}

senses! {
    // Events. CLEAR is a release that is customs' unless somebody else is named, CLEARANCE the process before it.
    DEPART ARRIVE DELIVER LOAD DISCHARGE OFFLOAD GATE_IN GATE_OUT STUFF TRANSLOAD HOLD INSPECT RELEASE CLEAR CLEARANCE
    LIFT ROLL REBOOK BOOK PICK_UP RETURN RECEIVE HAND READY AVAILABLE FREE_DAY
    // Whether it happened. PAST is a participle, DONE a word such as "completed". ON_TIME is no estimate in the past.
    PAST DONE AGREED ACTUAL ESTIMATE ON_TIME PERHAPS PENDING PROGRESS TRANSIT NOT FAIL CANCEL DELAY CHANGE PARTIAL
    // What is AGREED may still lie ahead.
    // Subjects. A TOPIC is not the cargo. FLEET begins a vessel's name. A MINOR movement yields to another at its place.
    EMPTY LADEN BOX CARGO PIECES SEA RAIL AIR ROAD VSL FLEET MINOR BILL MONEY TOPIC
    // Actors and sites. Cargo that is ASIDE has reached neither the port nor the consignee.
    CUSTOMS CARRIER HAULAGE CONSIGNEE SHIPPER TERMINAL PORT HUB WAREHOUSE ASIDE ORIGIN RELAY DISCHARGE_PORT DESTINATION NEXT
    // Links, and other words. A NOTE can stand beside an event; a REMARK may change it; a VAGUE word may be one.
    AT FROM TO BY VIA AND BREAK BECAUSE CONDITION UNTIL SPAN OF LABEL SIGNER FILLER NOTE REMARK VAGUE
    // Shades of another sense: the way through a gate, the PORT of a railway, a NOT or FAIL that somebody decided.
    INWARD OUTWARD STATION REFUSED
    // Of parcels: a label, a step on the way, the local carrier, its ROUND, a pickup POINT, a failed attempt, a return, a loss.
    ANNOUNCE ONWARD LAST_MILE ROUND POINT ABSENT BACK GONE DAMAGE
    // An ATTEMPT has failed unless it was a SUCCESS, and may be made AGAIN. A paper can be MISSING too.
    ATTEMPT SUCCESS AGAIN MISSING STORED DATA TODAY YET
    // A CONSIGNEE that is a place. Senders have a DOOR too.
    DOOR
    // What the lexer finds. GERMAN marks the words of that column.
    PLACE COUNTRY DATE NUMBER ID VESSEL NAME BRACKETED PERSON UNKNOWN GERMAN
}

pub(super) const EVENT: Senses = PAST - 1;
/// The event has not happened.
pub(super) const UNREAL: Senses = PENDING | PROGRESS | NOT | FAIL | CANCEL;
pub(super) const VEHICLE: Senses = SEA | RAIL | AIR | ROAD | VESSEL;
pub(super) const SITE: Senses = TERMINAL | PORT | HUB | WAREHOUSE;
pub(super) const ROLE: Senses = ORIGIN | RELAY | DISCHARGE_PORT | DESTINATION;
pub(super) const PREPOSITION: Senses = AT | FROM | TO | BY | VIA | UNTIL;
pub(super) const GOODS: Senses = BOX | CARGO | LADEN;
pub(super) const FREEING: Senses = RELEASE | CLEAR | LIFT;

pub(super) trait Has {
    /// Whether it has any of these senses.
    fn has(&self, senses: Senses) -> bool;
}

impl Has for Senses {
    fn has(&self, senses: Senses) -> bool {
        self & senses != 0
    }
}

/// Each word of the lexicon with its senses.
pub(super) fn entries() -> impl Iterator<Item = (&'static str, Senses)> {
    entries_of(include_str!("../../../../../assets/import/statuses.tsv"))
}

fn entries_of(table: &'static str) -> impl Iterator<Item = (&'static str, Senses)> {
    vocabulary::split_lines(table).flat_map(|cells| {
        let names = cells[0].to_uppercase().replace('-', "_");
        let sense = |name: &str| {
            NAMES
                .iter()
                .find(|known| known.0 == name)
                .map_or(UNKNOWN, |known| known.1)
        };
        let senses: Senses = names.split(' ').fold(0, |all, name| all | sense(name));
        let columns = cells.into_iter().skip(1).zip([senses, senses | GERMAN, senses]);
        columns.flat_map(|(cell, senses)| cell.split_terminator('|').map(move |word| (word, senses)))
    })
}

static LEXICON: LazyLock<HashMap<String, Senses>> = LazyLock::new(|| lexicon(entries()));
static OF_PARCELS: LazyLock<HashMap<String, Senses>> = LazyLock::new(|| {
    lexicon(entries_of(include_str!(
        "../../../../../assets/import/parcel-statuses.tsv"
    )))
});

fn lexicon(entries: impl Iterator<Item = (&'static str, Senses)>) -> HashMap<String, Senses> {
    let mut lexicon = HashMap::new();
    for (word, senses) in entries {
        lexicon.insert(spelling_key(word), senses);
        if senses.has(GERMAN)
            && let Some(plain) = node::folding::write_out_umlauts(word)
        {
            lexicon.insert(spelling_key(&plain), senses);
        }
    }
    lexicon
}

/// The senses that a word or idiom has only when it is said of a parcel.
pub(super) fn of_parcel(key: &str) -> Option<Senses> {
    let stem = |ending: &str| {
        OF_PARCELS
            .get(key.strip_suffix(ending)?)
            .filter(|senses| senses.has(GERMAN))
    };
    OF_PARCELS
        .get(key)
        .or_else(|| ["e", "n", "en"].into_iter().find_map(stem))
        .copied()
}

/// The senses of a word or idiom, by its spelling key.
pub(super) fn listed(key: &str) -> Option<Senses> {
    LEXICON.get(key).copied()
}

/// The same for a word that may have a regular ending.
pub(super) fn inflected(key: &str) -> Option<Senses> {
    let stem = |ending: &str| {
        let senses = listed(
            key.strip_suffix(ending)
                .filter(|stem| stem.len() > 2 || *stem == "kg")?,
        )?;
        (senses.has(GERMAN) || (ending.ends_with('s') && !senses.has(FILLER))).then_some(senses)
    };
    listed(key).or_else(|| ["s", "es", "e", "n", "en", "r", "er", "em"].into_iter().find_map(stem))
}

/// The senses of all parts of a German compound, such as `Leercontainerrückgabe`.
pub(super) fn compound(key: &str, most_parts: usize) -> Option<Senses> {
    if most_parts < 2 {
        return None;
    }
    (3..key.len().saturating_sub(2)).rev().find_map(|cut| {
        let (first, rest) = key.split_at_checked(cut)?;
        let is_part = |senses: &Senses| !senses.has(PREPOSITION | CONDITION | AND | BECAUSE);
        let first = inflected(first).filter(|senses| is_part(senses) && (cut > 3 || !senses.has(FILLER)))?;
        let rest = inflected(rest)
            .or_else(|| compound(rest, most_parts - 1))
            .filter(is_part)?;
        // The last part says what it is: an `Ankunftsterminal` is no arrival.
        let first = if rest.has(SITE | VEHICLE | CARRIER | LABEL) {
            first & !(EVENT | PAST | REMARK | INWARD | OUTWARD)
        } else {
            first
        };
        Some(first | rest).filter(|senses| senses.has(GERMAN))
    })
}
