//! The record body of a part, and the members through which closing records name their parts.

use super::order::check_each_line;
use super::settlement::{check_each_received_line, check_each_return_line};
use super::{Change, ReceivedLine, ReturnLine};
use crate::Payload;
use crate::shared::check::{self, MAX_MILLIONTHS};
use crate::shared::context::{AccessSet, Result};
use crate::shared::money;
use crate::shared::order_parts::{Closing, MAX_INLINE_LINES};
use crate::shared::order_terms::Line;
use crate::shared::parts::part_subject;
use crate::shared::record_body::RecordBody;
use ledger::Party;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// The received, rejected and returned quantity of an order line, in millionths of its unit.
pub(crate) type Tally = [i64; 3];

/// A section of a document's list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
#[ts(rename = "OrderPartContent")]
pub enum PartContent {
    /// Order lines, 1–32.
    Lines(Vec<Line>),
    /// Lines of a goods receipt, 1–42.
    Received(Vec<ReceivedLine>),
    /// Lines of a return, 1–42.
    Returned(Vec<ReturnLine>),
    /// For 1–250 order lines, the received, rejected and returned quantity in millionths of the unit.
    Tally(#[ts(type = "Array<Array<number>>")] Vec<[i64; 3]>),
}

/// An entry of a list that is split into parts.
pub(crate) trait PartEntry: Clone {
    /// So many of the largest entries fit in a state.
    const PER_PART: usize;

    fn to_content(entries: &[Self]) -> PartContent;

    fn in_content(content: &PartContent) -> Option<&[Self]>;
}

macro_rules! part_entries {
    ($($variant:ident($type:ty) = $per_part:literal),+) => {
        $(impl PartEntry for $type {
            const PER_PART: usize = $per_part;

            fn to_content(entries: &[Self]) -> PartContent {
                PartContent::$variant(entries.to_vec())
            }

            fn in_content(content: &PartContent) -> Option<&[Self]> {
                match content {
                    PartContent::$variant(entries) => Some(entries.as_slice()),
                    _ => None,
                }
            }
        })+
    };
}

part_entries!(
    Lines(Line) = 32,
    Received(ReceivedLine) = 42,
    Returned(ReturnLine) = 42,
    Tally(Tally) = 250
);

/// `marketplace.part.1`, `contracts.part.1`: a part of a large document about an order. It has no effect until a
/// closing record names it. Subject `part:<us>:<id>-<index>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct OrderPart {
    /// The document's random id, 32 hex digits.
    pub id: String,
    /// Its position among the document's parts, from 1.
    pub index: u8,
    /// What it holds.
    pub content: PartContent,
}

impl OrderPart {
    /// The position of its first order line in the document; those parts come first.
    pub(crate) fn first_line(&self) -> usize {
        usize::from(self.index.saturating_sub(1)) * Line::PER_PART
    }
}

fn check_count<T: PartEntry>(entries: &[T]) -> Result<()> {
    check::list(entries, 1, T::PER_PART, "content")
}

impl RecordBody for OrderPart {
    fn validate(&self) -> Result<()> {
        match &self.content {
            PartContent::Lines(lines) => {
                check_count(lines)?;
                check_each_line(lines, "lines")?;
                let mut shares = lines.iter().filter_map(|line| line.share);
                shares.try_for_each(|share| money::check_share(share, 1, 10_000, "lines"))
            }
            PartContent::Received(lines) => check_count(lines).and_then(|()| check_each_received_line(lines, "lines")),
            PartContent::Returned(lines) => check_count(lines).and_then(|()| check_each_return_line(lines)),
            PartContent::Tally(tallies) => {
                check_count(tallies)?;
                let mut amounts = tallies.iter().flatten();
                amounts.try_for_each(|amount| check::range(*amount, 0, MAX_MILLIONTHS, "content"))
            }
        }
    }

    fn declare_access(&self, author: &Party, access: &mut AccessSet) -> Result<()> {
        access.creates(part_subject(author, &self.id, self.index)?);
        if let PartContent::Lines(lines) = &self.content {
            lines.iter().for_each(|line| access.reads(&line.product));
        }
        Ok(())
    }
}

macro_rules! closing_kinds {
    ($($variant:ident),+) => {
        /// The member `parts`, if the payload is a closing record about an order.
        pub(crate) fn closing_of(payload: &Payload) -> Option<&Closing> {
            match payload {
                $(Payload::$variant(record) => record.parts.as_deref(),)+
                _ => None,
            }
        }

        /// Sets or removes the member `parts`.
        pub(crate) fn set_closing(payload: &mut Payload, closing: Option<Closing>) {
            match payload {
                $(Payload::$variant(record) => record.parts = closing.map(Box::new),)+
                _ => {}
            }
        }
    };
}

closing_kinds!(
    Enquired,
    Quoted,
    QuotationIssued,
    Ordered,
    OrderEntered,
    ChangeOffered,
    ChangeAnswered,
    GoodsReceived,
    ReturnAsked,
    ReturnAnswered,
    ReturnClosed,
    Reviewed,
    OpinionStated,
    ContractOffered
);

macro_rules! order_lines {
    ($payload:expr, $($borrow:tt)+) => {
        match $payload {
            Payload::Enquired(record) => Some($($borrow)+ record.lines),
            Payload::Quoted(record) => Some($($borrow)+ record.lines),
            Payload::QuotationIssued(record) => Some($($borrow)+ record.lines),
            Payload::Ordered(record) => Some($($borrow)+ record.lines),
            Payload::OrderEntered(record) => Some($($borrow)+ record.lines),
            Payload::ContractOffered(record) => Some($($borrow)+ record.lines),
            Payload::ChangeOffered(super::ChangeOffered { change: Change::Lines(lines), .. })
            | Payload::ChangeAnswered(super::ChangeAnswered { agreed: Some(Change::Lines(lines)), .. }) => Some(lines),
            _ => None,
        }
    };
}

/// The order lines that a payload states.
pub(crate) fn lines_of(payload: &Payload) -> Option<&Vec<Line>> {
    order_lines!(payload, &)
}

/// Like [`lines_of`], to change them.
pub(crate) fn lines_mut(payload: &mut Payload) -> Option<&mut Vec<Line>> {
    order_lines!(payload, &mut)
}

/// Refuses a record that holds a large document whole.
pub(crate) fn check_inline_lines(payload: &Payload) -> Result<()> {
    let lines = lines_of(payload).map_or(&[][..], Vec::as_slice);
    match payload {
        _ if closing_of(payload).is_some() => Ok(()),
        Payload::GoodsReceived(record) => check::list(&record.lines, 1, MAX_INLINE_LINES, "lines"),
        Payload::ReturnAsked(record) => check::list(&record.lines, 1, MAX_INLINE_LINES, "lines"),
        _ if lines.is_empty() => Ok(()),
        Payload::ChangeOffered(_) => check::list(lines, 1, MAX_INLINE_LINES, "change.lines"),
        Payload::ChangeAnswered(_) => check::list(lines, 1, MAX_INLINE_LINES, "agreed.lines"),
        _ => check::list(lines, 1, MAX_INLINE_LINES, "lines"),
    }
}
