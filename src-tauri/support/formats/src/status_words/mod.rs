//! Reads what a status text or the header of a milestone column says, in English, Chinese and German.
//!
//! Every word must be known. `lexer` and `names` give each its senses, `clauses` groups them, `meaning` decides what
//! each clause reports, and `statements` adds place, date and conveyance. A text then reports events, merely informs,
//! or is not understood.

mod clauses;
mod codes;
mod final_status;
mod kinds;
mod lexer;
mod meaning;
mod names;
pub mod parcels;
mod pattern;
mod qualifiers;
mod senses;
mod statements;
#[cfg(test)]
mod tests;

pub use codes::code_list;
pub use kinds::{PlaceRole, StatusKind};
pub use qualifiers::Qualifier;

use crate::{gazetteer, values};
use codes::Code;
use senses::*;
use systems::shared::goods::{Mode, Place};

/// A longer text is not read.
const MAX_PHRASE_BYTES: usize = 400;
/// A port or airport lies within a degree of its city.
const NEARBY_E6: i64 = 1_000_000;

/// What the row and its sheet say besides.
#[derive(Clone, Copy, Debug, Default)]
pub struct Context<'a> {
    /// The row's place and the stops of its shipment, which the gazetteer may lack.
    pub places: &'a [&'a str],
    /// The row's vessel or train.
    pub conveyance: &'a str,
    /// The row's status code.
    pub code: &'a str,
    /// See [`code_list`].
    pub code_list: Option<&'a str>,
    /// Any name in the slot of a place is one.
    pub trusts_names: bool,
    /// The words of parcel carriers count first.
    pub is_parcel: bool,
}

/// One event of a text. Names and dates are as written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    pub kind: StatusKind,
    pub place: Option<String>,
    /// Where it did not happen, as in `Departed for Hamburg`.
    pub other_place: Option<String>,
    pub role: Option<PlaceRole>,
    pub date: Option<String>,
    pub conveyance: Option<String>,
    pub mode: Option<Mode>,
    /// It says that the time is an actual one.
    pub is_actual: bool,
    /// It is told in the past tense.
    pub is_past: bool,
    /// A berthing or a truck's movement, which yields to the arrival or departure proper.
    pub is_minor: bool,
}

/// The meaning of a text.
#[derive(Clone, Debug, Default)]
pub struct Phrase {
    /// Its events, or one `Other` if it merely informs. Empty if it is not understood.
    pub statements: Vec<Statement>,
    /// Words outside the lexicon that were taken for a vessel, town or signer, or that the row's code overrules.
    pub assumed: Vec<String>,
    /// The text without its places, dates and numbers, which one answer covers.
    pub pattern: String,
    text: String,
    tokens: Vec<lexer::Token>,
}

impl Phrase {
    fn of_words(text: &str, context: &Context<'_>) -> Self {
        let tokens = lexer::tokens(text, context);
        let statements = statements::read(text, tokens.clone());
        // Without an event, a number may be the status itself.
        let pattern = if statements.is_some() || lexer::senses_of(&tokens).has(EVENT | UNKNOWN) {
            pattern::of(text, &tokens, statements.is_some())
        } else {
            text.to_owned()
        };
        Self {
            statements: statements.unwrap_or_default(),
            assumed: tokens
                .iter()
                .filter(|token| token.has(NAME))
                .map(|token| token.text(text).to_owned())
                .collect(),
            pattern,
            text: text.to_owned(),
            tokens,
        }
    }

    /// The kind of its first statement; none if it is not understood.
    pub fn kind(&self) -> Option<StatusKind> {
        self.statements.first().map(|statement| statement.kind)
    }

    /// Whether any of its words names a movement, hold or release.
    pub fn mentions_event(&self) -> bool {
        self.has(DEPART | ARRIVE | LOAD | DISCHARGE | GATE_IN | GATE_OUT | HOLD | FREEING | FREE_DAY)
            || (self.has(DELIVER) && self.has(PAST))
    }

    /// Whether it says `offloaded`, which means left behind only where the cargo was to board a flight.
    pub fn is_unclear_offload(&self) -> bool {
        self.kind().is_none() && self.has(OFFLOAD)
    }

    /// Whether it reports no event although it speaks of a pick-up, delivery, return, refusal or loss. A container
    /// that is out for delivery has also left its terminal.
    pub fn may_hide_event(&self, is_container: bool) -> bool {
        let is_ahead =
            self.has(PENDING | ESTIMATE | READY | CONDITION | DELAY | CHANGE | AGREED) && !self.has(NOT | FAIL);
        let is_pick_up = self.has(PICK_UP) && !self.has(SHIPPER | ORIGIN);
        let is_delivery = self.has(DELIVER) && (is_container || !self.has(PROGRESS));
        let is_moved = !self.has(TOPIC) && !is_ahead && (is_pick_up || is_delivery || self.has(RETURN));
        // A paper may be what is refused, or only the reason.
        let mut parts = self
            .tokens
            .split(|token| token.has(BREAK | BECAUSE))
            .map(lexer::senses_of);
        let is_grave = parts.any(|part| part.has(GONE | BACK | REFUSED) && !part.has(TOPIC));
        self.kind() == Some(StatusKind::Other) && (is_grave || is_moved)
    }

    /// Whether the consignee seems to have refused the cargo, whatever the reason.
    pub fn is_refusal(&self) -> bool {
        let mut parts = self
            .tokens
            .split(|token| token.has(BREAK | BECAUSE))
            .map(lexer::senses_of);
        parts.any(|part| part.has(REFUSED) && !part.has(TOPIC | CUSTOMS | BOOK | NOT))
    }

    /// Whether it only labels a time, as `Arrival date` does, which may as well be a planned one.
    pub fn is_time_label(&self) -> bool {
        let is_label = |token: &lexer::Token| {
            let word = token.text(&self.text).to_lowercase();
            ["date", "time", "时间", "日期", "日"].contains(&word.as_str())
                || ["datum", "zeit"].iter().any(|end| word.ends_with(end))
        };
        matches!(self.kind(), Some(StatusKind::Arrived | StatusKind::Departed))
            && !self.has(PAST | DONE | ACTUAL)
            && self.tokens.iter().any(is_label)
    }

    /// The text as an event of the kind that a person chose, with its place and date where these are clear.
    pub fn as_kind(&self, kind: StatusKind) -> Statement {
        let clause = clauses::Clause {
            senses: lexer::senses_of(&self.tokens),
            tokens: self.tokens.clone(),
        };
        statements::fill(&self.text, &clause, kind).unwrap_or(Statement {
            kind,
            ..Statement::default()
        })
    }

    fn has(&self, senses: Senses) -> bool {
        lexer::senses_of(&self.tokens).has(senses)
    }

    /// These words together with a code. They may narrow it, as `empty` does a gate-out, but not contradict it.
    fn with_code(mut self, code: Code, context: &Context<'_>) -> Self {
        use StatusKind::*;
        let coded = Self::of_words(code.words, context);
        let Some(kind) = coded.kind() else { return self };
        if !self.has(EVENT | NOTE | REMARK | TRANSIT | TOPIC | UNREAL) && self.kind().is_none_or(|said| said == Other) {
            return Self::of_words(&format!("{} {}", code.words, self.text), context);
        }
        let agrees = |said: &Statement| match (kind, said.kind) {
            (Other, said) => !matches!(said, Departed | Arrived | Delivered | Held | Released),
            (_, Other) => {
                self.has(EMPTY | ESTIMATE | PARTIAL) || (matches!(kind, Loaded | Discharged) && self.has(ROAD))
            }
            (_, said) => [Qualifier::Actual, Qualifier::Empty, Qualifier::Estimated]
                .iter()
                .any(|by| by.apply(kind) == said),
        };
        // The code settles what `Cargo released` or `Delivery` leaves open.
        let is_bare =
            !self.has(!(lexer::senses_of(&coded.tokens) | GOODS | FILLER | BREAK | GERMAN | PAST | INWARD | OUTWARD));
        if is_bare {
            self.statements = coded.statements;
        } else if !self.statements.iter().any(agrees) {
            self.statements.clear();
        }
        self
    }
}

pub fn read(text: &str, context: &Context<'_>) -> Phrase {
    if text.len() > MAX_PHRASE_BYTES {
        return Phrase {
            pattern: text.to_owned(),
            ..Phrase::default()
        };
    }
    let text = values::to_half_width(text);
    let mut phrase = Phrase::of_words(&text, context);
    let mut pattern = phrase.pattern.clone();
    if let Some((code, named, rest)) = codes::split(&text) {
        let words = Phrase::of_words(&rest, context);
        let is_explained = words.has(EVENT | NOTE | REMARK | TRANSIT | DELAY);
        let coded = words.with_code(code, context);
        // `DEP cancelled` is a sentence, in which the code is an abbreviation.
        let is_sentence = phrase.kind().is_some() && phrase.has(DEPART | ARRIVE) && !phrase.has(ID);
        if !is_sentence && (is_explained || code.is_certain(named.or(context.code_list))) {
            phrase = coded;
        }
        if text.starts_with(|first: char| first.is_ascii_digit()) || named.is_some() {
            pattern.clone_from(&text);
        }
    }
    if let Some(code) = Code::find(&context.code.to_uppercase()).filter(|code| code.is_certain(context.code_list)) {
        // Words of another language leave the code to speak alone.
        let is_foreign =
            phrase.has(UNKNOWN) && !phrase.has(!(UNKNOWN | FILLER | GERMAN | BREAK | PREPOSITION | GOODS | VEHICLE));
        phrase = if is_foreign {
            Phrase {
                assumed: vec![text],
                ..Phrase::of_words(code.words, context)
            }
        } else {
            phrase.with_code(code, context)
        };
        pattern = format!("{}: {pattern}", context.code);
    }
    Phrase { pattern, ..phrase }
}

/// The kind of event that a text takes back, as `Gate out cancelled` does.
pub fn cancelled_kind(text: &str) -> Option<StatusKind> {
    let phrase = read(text, &Context::default());
    let position = phrase.tokens.iter().position(|token| token.has(CANCEL))?;
    let mut tokens = phrase.tokens;
    tokens.remove(position);
    let first = tokens
        .split(|token| token.has(BREAK | BECAUSE))
        .find(|part| !part.is_empty())?;
    Some(statements::read(&phrase.text, first.to_vec())?.first()?.kind)
}

/// Whether a release leaves open whose hold it ends, as `Hold removed` does.
pub fn names_no_actor(text: &str) -> bool {
    !read(text, &Context::default()).has(CUSTOMS | CLEAR | INSPECT | CARRIER | UNKNOWN)
}

/// Whether a header speaks of what is yet to come, as `Next move` does.
pub(crate) fn looks_ahead(header: &str) -> bool {
    read(header, &Context::default()).has(NEXT | ESTIMATE | PENDING)
}

/// Whether two places are the same, or a city and its port.
pub fn is_nearby(a: &Place, b: &Place) -> bool {
    gazetteer::is_same_place(a, b)
        || a.point
            .zip(b.point)
            .is_some_and(|(a, b)| gazetteer::flat_distance(a, b) < NEARBY_E6)
}
