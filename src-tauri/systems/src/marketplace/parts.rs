//! Splits, joins and checks the large documents about an order (protocol section 30).
//!
//! Parts never change. A record that alters the received or returned quantities brings a new tally. The rules join a
//! closing record with its parts, judge the whole like any small document, and split it again: the result must be the
//! closing record, so every sum that it states is checked.

use super::records::{
    Change, OrderPart, PartEntry, Received, ReturnLine, Tally, closing_of, lines_mut, lines_of, set_closing,
};
use super::state::{MAX_LINE_BYTES, OrderState, line_bytes, list_digest, read_list};
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{Context, Lookup, RecordMeta, Result, Violation};
use crate::shared::order_parts::{Closing, Counted, Defects, MAX_INLINE_LINES, OrderParts, share_of_value};
use crate::shared::order_terms::Line;
use crate::shared::parts::{Parts, Split, mismatch};
use crate::{Payload, State};
use ledger::{Hash, Party, Subject};
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::Arc;

/// Positions in a [`Tally`].
const RECEIVED: usize = 0;
const REJECTED: usize = 1;
const RETURNED: usize = 2;

/// The existing order whose lines or quantities a payload depends on.
fn order_of(payload: &Payload, author: &Party) -> Option<Subject> {
    let order = match payload {
        Payload::Ordered(record) if record.quotation.is_some() => return record.subject(author).ok(),
        Payload::ChangeOffered(record) if matches!(record.change, Change::Lines(_)) => &record.order,
        Payload::ChangeAnswered(record) if matches!(record.agreed, Some(Change::Lines(_))) => &record.order,
        Payload::GoodsReceived(record) => &record.order,
        Payload::ReturnAsked(record) => &record.order,
        Payload::ReturnAnswered(record) if !record.agreed => &record.order,
        Payload::ReturnClosed(record) if record.leaves_goods_with_buyer() => &record.order,
        Payload::Reviewed(record) => &record.order,
        Payload::OpinionStated(record) => record.order.as_ref()?,
        Payload::ContractOffered(record) => &record.order,
        _ => return None,
    };
    Some(order.clone())
}

fn as_order(state: &State) -> Option<&OrderState> {
    match state {
        State::Order(order) => Some(order),
        _ => None,
    }
}

/// Whether a document is written in parts: its order is, or its lines do not fit in an order's state.
fn needs_parts(payload: &Payload, order: Option<&OrderState>) -> bool {
    let is_large = |lines: &Vec<Line>| lines.len() > MAX_INLINE_LINES || line_bytes(lines) > MAX_LINE_BYTES;
    order.is_some_and(|order| order.parts.is_some())
        || (lines_of(payload).is_some_and(is_large) && !matches!(payload, Payload::ContractOffered(_)))
}

/// See [`crate::parts::split`].
pub(crate) fn split(payload: &Payload, author: &Party, id: &str, lookup: &Lookup<'_>) -> Result<Option<Split>> {
    let state = order_of(payload, author).and_then(|order| lookup(&order));
    let order = state.as_deref().and_then(as_order);
    if closing_of(payload).is_some() || !needs_parts(payload, order) {
        return Ok(None);
    }
    payload.access_set(author)?;
    let order = order.map(|order| order.joined(lookup)).transpose()?;
    close(payload, order.as_ref(), Splitter::new(author, id), lookup).map(Some)
}

/// The whole document of a closing record; `None` for other payloads.
pub(crate) fn join(payload: &Payload, lookup: &Lookup<'_>) -> Result<Option<Payload>> {
    let Some(closing) = closing_of(payload) else {
        return Ok(None);
    };
    let mut whole = payload.clone();
    set_closing(&mut whole, None);
    let Some(lines) = &closing.lines else {
        return Ok(Some(whole));
    };
    match &mut whole {
        Payload::GoodsReceived(record) => {
            record.lines = read_list(lines, lookup)?;
            let instead = closing.instead.as_ref().map(|instead| read_list(instead, lookup));
            record.instead = instead.transpose()?;
        }
        Payload::ReturnAsked(record) => record.lines = read_list(lines, lookup)?,
        other => *lines_mut(other).ok_or_else(mismatch)? = read_list(lines, lookup)?,
    }
    Ok(Some(whole))
}

/// Runs `rules` on the whole document and the whole order, then checks what a closing record states. The whole document
/// keeps its member `parts`.
pub(crate) fn check_whole(
    meta: &RecordMeta<'_>,
    payload: &Payload,
    ctx: &Context<'_>,
    rules: impl Fn(&Payload, &Context<'_>) -> Result<()>,
) -> Result<()> {
    let subject = order_of(payload, meta.party);
    let order = subject.as_ref().and_then(|order| ctx.state(order)).and_then(as_order);
    let stored = order.and_then(|order| order.parts.as_ref());
    let Some(closing) = closing_of(payload) else {
        return match stored {
            Some(_) => Err(mismatch()),
            // The size of agreed lines is checked nowhere else.
            None if matches!(payload, Payload::ChangeAnswered(_)) && needs_parts(payload, None) => {
                rules(payload, ctx).and(Err(mismatch()))
            }
            None => rules(payload, ctx),
        };
    };
    let mut current = stored.into_iter().flat_map(OrderParts::lists);
    if !current.all(|list| closing.reads.contains(list)) {
        return Err(mismatch());
    }
    let lookup = |subject: &Subject| ctx.entries.get(subject).map(|entry| Arc::clone(&entry.state));
    let whole = join(payload, &lookup)?.filter(|whole| needs_parts(whole, order));
    let whole = whole.ok_or_else(mismatch)?;
    whole.access_set(meta.party)?;
    let order = order.map(|order| order.joined(&lookup)).transpose()?;
    let mut entries = ctx.entries.clone();
    if let Some((entry, order)) = subject.and_then(|subject| entries.get_mut(&subject)).zip(order.clone()) {
        entry.state = Arc::new(State::Order(Box::new(order)));
    }
    let mut marked = whole.clone();
    set_closing(&mut marked, Some(closing.clone()));
    let entries = &entries;
    rules(&marked, &Context { entries, ..*ctx })?;
    let id = closing.own_lists(meta.party).next().map_or("", |list| list.id.as_str());
    if close(&whole, order.as_ref(), Splitter::new(meta.party, id), &lookup)?.closing != *payload {
        return Err(mismatch());
    }
    let tally = closing.order.as_ref().and_then(|order| order.tally.as_ref());
    tally.map_or(Ok(()), |tally| read_list::<Tally>(tally, &lookup).map(|_| ()))
}

/// Collects the parts of one document.
struct Splitter<'a> {
    author: &'a Party,
    id: &'a str,
    parts: Vec<OrderPart>,
}

impl<'a> Splitter<'a> {
    const fn new(author: &'a Party, id: &'a str) -> Self {
        let parts = Vec::new();
        Self { author, id, parts }
    }

    fn next_index(&self) -> u8 {
        u8::try_from(self.parts.len() + 1).unwrap_or(u8::MAX)
    }

    /// Adds the parts of a list.
    fn add<T: PartEntry>(&mut self, entries: &[T]) -> Parts {
        let first = self.next_index();
        for section in entries.chunks(T::PER_PART) {
            let id = self.id.to_owned();
            let index = self.next_index();
            let content = T::to_content(section);
            self.parts.push(OrderPart { id, index, content });
        }
        Parts {
            count: self.next_index() - first,
            digest: list_digest(entries),
            first,
            id: self.id.to_owned(),
            owner: *self.author,
        }
    }
}

/// Splits a valid document. `order` is the whole order that it depends on, if any.
fn close(
    whole: &Payload,
    order: Option<&OrderState>,
    mut splitter: Splitter<'_>,
    lookup: &Lookup<'_>,
) -> Result<Split> {
    let stored = order.and_then(|order| order.parts.as_ref());
    let mut closing = Closing {
        reads: stored.into_iter().flat_map(OrderParts::lists).cloned().collect(),
        ..Closing::default()
    };
    let mut head = whole.clone();
    match &mut head {
        Payload::GoodsReceived(record) => {
            let accepted = record.accepts_goods();
            let found = record.total_delta();
            closing.counted = Some(Counted { accepted, found });
            closing.lines = Some(splitter.add(&take(&mut record.lines)));
            closing.instead = record.instead.as_mut().map(|lines| splitter.add(&take(lines)));
        }
        Payload::ReturnAsked(record) => closing.lines = Some(splitter.add(&take(&mut record.lines))),
        other => closing.lines = lines_mut(other).map(|lines| splitter.add(&take(lines))),
    }
    match whole {
        Payload::Ordered(record) if record.quotation.is_some() => {}
        Payload::ChangeOffered(_) | Payload::Reviewed(_) | Payload::OpinionStated(_) => {}
        Payload::ContractOffered(_) => closing.order = stored.cloned(),
        _ => state_outcome(whole, order, &mut closing, &mut splitter, lookup)?,
    }
    set_closing(&mut head, Some(closing));
    let kind: fn(OrderPart) -> Payload = match whole {
        Payload::ContractOffered(_) => Payload::ContractPart,
        _ => Payload::OrderPart,
    };
    Ok(Split {
        parts: splitter.parts.into_iter().map(kind).collect(),
        closing: head,
    })
}

/// States the order's lines, tally and sums after a document, and the defects for its contract.
fn state_outcome(
    whole: &Payload,
    order: Option<&OrderState>,
    closing: &mut Closing,
    splitter: &mut Splitter<'_>,
    lookup: &Lookup<'_>,
) -> Result<()> {
    let (lines, parts) = match lines_of(whole) {
        Some(lines) => (Some(lines), closing.lines.clone()),
        None => (order.map(|order| &order.lines), closing.reads.first().cloned()),
    };
    let (lines, parts) = lines.zip(parts).ok_or_else(mismatch)?;
    let mut tallies = Tallies::of(order);
    match whole {
        Payload::GoodsReceived(record) => tallies.add_receipt(record),
        Payload::ReturnAsked(record) => tallies.add_return(&record.lines, 1),
        Payload::ReturnAnswered(record) => tallies.add_return(&returned(order, &record.request, closing, lookup)?, -1),
        Payload::ReturnClosed(record) => tallies.add_return(&returned(order, &record.request, closing, lookup)?, -1),
        _ => {}
    }
    let tallies = tallies.in_order_of(lines);
    let ordered = lines.iter().map(|line| line.quantity.millionths().unwrap_or_default());
    let ordered: Vec<i64> = ordered.collect();
    let missing = ordered.iter().zip(&tallies);
    let missing: Vec<i64> = missing
        .map(|(ordered, tally)| (ordered - tally[RECEIVED]).max(0))
        .collect();
    let weighted = match (whole, order.and_then(|order| order.contract.as_ref())) {
        (Payload::GoodsReceived(_), Some(contract)) => Some(contract_lines(contract, closing, lookup)?),
        (Payload::ChangeAnswered(_), Some(_)) => Some(lines.clone()),
        _ => None,
    };
    closing.defects = weighted.map(|weighted| {
        let weights: Vec<u32> = weighted.iter().map(Line::weight).collect();
        let rejected: Vec<i64> = tallies.iter().map(|tally| tally[REJECTED]).collect();
        Defects {
            missing: share_of_value(&missing, &ordered, &weights),
            rejected: share_of_value(&rejected, &ordered, &weights),
        }
    });
    closing.order = Some(OrderParts {
        complete: missing.iter().all(|missing| *missing == 0),
        count: u32::try_from(lines.len()).unwrap_or(u32::MAX),
        lines: parts,
        ordered: ordered.iter().sum::<i64>().min(MAX_MILLIONTHS),
        product: lines.first().ok_or_else(mismatch)?.product.clone(),
        received: tallies.iter().any(|tally| tally[RECEIVED] > 0),
        tally: tallies
            .iter()
            .any(|tally| *tally != [0; 3])
            .then(|| splitter.add(&tallies)),
    });
    Ok(())
}

/// Reads the lines of an open return; none if there is no such return, which the rules report.
fn returned(
    order: Option<&OrderState>,
    request: &Hash,
    closing: &mut Closing,
    lookup: &Lookup<'_>,
) -> Result<Vec<ReturnLine>> {
    let open = order.and_then(|order| order.returns.iter().find(|open| open.record == *request));
    let Some(parts) = open.and_then(|open| open.parts.as_ref()) else {
        return Ok(Vec::new());
    };
    closing.reads.push(parts.clone());
    read_list(parts, lookup)
}

/// Reads a contract's lines, which have its weights.
fn contract_lines(contract: &Subject, closing: &mut Closing, lookup: &Lookup<'_>) -> Result<Vec<Line>> {
    let missing = || Violation::new("shared.no-such-subject", "").with("subject", contract);
    let state = lookup(contract).ok_or_else(missing)?;
    let parts = state.contract().and_then(|facts| facts.lines).ok_or_else(mismatch)?;
    if !closing.reads.contains(parts) {
        closing.reads.push(parts.clone());
    }
    read_list(parts, lookup)
}

/// The tally of each product of an order.
struct Tallies<'a>(BTreeMap<&'a Subject, Tally>);

impl<'a> Tallies<'a> {
    fn of(order: Option<&'a OrderState>) -> Self {
        let mut tallies = BTreeMap::new();
        if let Some(order) = order {
            let amounts = order.received.iter().zip(&order.rejected).zip(&order.returned);
            for (line, ((received, rejected), returned)) in order.lines.iter().zip(amounts) {
                tallies.insert(&line.product, [*received, *rejected, *returned]);
            }
        }
        Self(tallies)
    }

    fn add(&mut self, product: &Subject, column: usize, delta: i64) {
        if let Some(tally) = self.0.get_mut(product) {
            tally[column] = tally[column].saturating_add(delta).clamp(0, MAX_MILLIONTHS);
        }
    }

    fn add_receipt(&mut self, record: &Received) {
        for (product, received, rejected) in record.quantity_deltas() {
            self.add(product, RECEIVED, received);
            self.add(product, REJECTED, rejected);
        }
    }

    fn add_return(&mut self, lines: &[ReturnLine], sign: i64) {
        for line in lines {
            self.add(
                &line.product,
                RETURNED,
                sign * line.quantity.millionths().unwrap_or_default(),
            );
        }
    }

    fn in_order_of(&self, lines: &[Line]) -> Vec<Tally> {
        let tally = |line: &Line| self.0.get(&line.product).copied().unwrap_or_default();
        lines.iter().map(tally).collect()
    }
}
