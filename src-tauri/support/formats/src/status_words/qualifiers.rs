//! Words beside a status that change it: estimated or actual, empty or laden, cancelled, a part of the cargo.

use super::StatusKind::{self, *};
use super::senses::*;
use super::{Context, MAX_PHRASE_BYTES, lexer};
use crate::spelling::spelling_key;
use serde::{Deserialize, Serialize};

/// Those from `Empty` on change the event, and are applied in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Qualifier {
    Actual,
    Done,
    Laden,
    Empty,
    Estimated,
    Pending,
    /// Cancelled, failed, or true of a part only.
    Unreal,
}

impl Qualifier {
    /// Reads a cell that holds nothing else.
    pub fn parse(text: &str) -> Option<Self> {
        match spelling_key(text).as_str() {
            _ if text.len() > MAX_PHRASE_BYTES => return None,
            "ist" | "ata" | "atd" | "已发生" => return Some(Self::Actual),
            "eta" | "etd" | "未发生" | "future" | "upcoming" => return Some(Self::Estimated),
            "req" => return Some(Self::Unreal),
            _ => {}
        }
        let senses = lexer::senses_of(&lexer::tokens(text, &Context::default())) & !REFUSED;
        let senses =
            senses & !(FILLER | GERMAN | BREAK | BOX | CARGO | PAST | AGREED | ON_TIME | OF | FROM | NUMBER | PIECES);
        let all = [
            (DONE, Self::Done),
            (ACTUAL | DONE, Self::Actual),
            (PENDING | PROGRESS, Self::Pending),
            (LADEN, Self::Laden),
            (EMPTY, Self::Empty),
            (ESTIMATE, Self::Estimated),
            (UNREAL | PARTIAL | DONE, Self::Unreal),
        ];
        // What a bare "no" denies depends on its header.
        let found = all
            .into_iter()
            .find(|(own, _)| senses.has(*own & !NOT) && !senses.has(!own));
        found.map(|(_, qualifier)| qualifier)
    }

    /// What an event of this kind is with it.
    pub const fn apply(self, kind: StatusKind) -> StatusKind {
        match (self, kind) {
            (Self::Actual | Self::Done | Self::Laden, _) | (Self::Empty, EmptyPickedUp | EmptyReturned | Booked) => {
                kind
            }
            (Self::Empty, GateOut) => EmptyPickedUp,
            (Self::Empty, GateIn) => EmptyReturned,
            (Self::Estimated, Arrived) => Eta,
            (Self::Estimated, Departed) => Etd,
            (Self::Estimated | Self::Pending, _) if kind.is_forecast() => kind,
            _ => Other,
        }
    }
}
