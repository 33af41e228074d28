//! Gives orders their tracking numbers. A number belongs to one box, and none is replaced unasked. An order has a main
//! number and may have a last-mile number, from the carrier who delivers it. Entries are first checked against each
//! other, then against the stored numbers, and only then signed.

use super::number_sheet;
use super::types::{NumberedParcels, ParcelNumberEntry, ParcelNumberProblem};
use crate::selection::{CHUNK, Exclusive, Run, problem};
use crate::tracking::numbers::{both, lost_number, normalise};
use crate::tracking::{is_reported, sign_numbers};
use base::error::{ErrorCode, Result};
use formats::table::raw::clean_cell;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::codes::S10;
use systems::{HasSubjectType, SubjectType};
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelNumbers, ParcelStage, Shop};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::read_model;
use workspace::records::compose::Composer;

const MAX_CARRIER_CHARS: usize = 100;
/// Hex digits of the token in the address of a consumer's page.
const TOKEN_DIGITS: usize = 32;
/// From this length on, a group of characters is a whole number. Labels print one number in shorter groups.
const MIN_LISTED_CHARS: usize = 8;
/// Up to this many letters before the digits belong to the number, as in `JJD 0123456789`.
const MAX_PREFIX_LETTERS: usize = 4;
const COUNTRY_LETTERS: usize = 2;

#[allow(clippy::struct_excessive_bools, reason = "independent options of one call")]
pub(super) struct NumberOptions {
    pub(super) carrier: Option<String>,
    pub(super) shop: Option<String>,
    pub(super) replace: bool,
    pub(super) is_edit: bool,
    pub(super) keep_statuses: bool,
    pub(super) share_box: bool,
}

/// Orders with their new numbers.
type Assigned = BTreeMap<Subject, (ConsumerOrder, ParcelNumbers)>;

/// Whether a text holds more than one tracking number.
fn lists_several(text: &str) -> bool {
    let parts = text.split(|c: char| !c.is_alphanumeric() && c != '-');
    parts
        .filter(|part| part.len() >= MIN_LISTED_CHARS && part.contains(char::is_numeric))
        .count()
        > 1
}

/// Whether a word stands beside the tracking number. A short prefix and a final country code are part of the number.
fn has_remark(text: &str) -> bool {
    let is_word = |part: &str, longest: usize| part.chars().all(char::is_alphabetic) && part.chars().count() > longest;
    let groups = Vec::from_iter(text.split_whitespace());
    let is_whole = |group: &&str| group.len() >= MIN_LISTED_CHARS && group.contains(char::is_numeric);
    match groups.iter().position(is_whole) {
        Some(number) => {
            // A number that begins with letters has its prefix.
            let prefix = if groups[number].starts_with(char::is_alphabetic) {
                0
            } else {
                MAX_PREFIX_LETTERS
            };
            groups[..number].iter().any(|group| is_word(group, prefix))
                || groups[number + 1..].iter().any(|group| is_word(group, COUNTRY_LETTERS))
                || groups[number]
                    .rsplit_once('-')
                    .is_some_and(|(_, end)| is_word(end, COUNTRY_LETTERS) && end.contains(char::is_lowercase))
        }
        None => groups.iter().any(|group| is_word(group, MAX_PREFIX_LETTERS)),
    }
}

/// Fills the gaps in `numbers` from `other`. Returns false if the two contradict each other.
pub(super) fn merge(numbers: &mut ParcelNumbers, other: &ParcelNumbers) -> bool {
    let fill = |own: &mut Option<String>, other: &Option<String>| {
        other
            .as_ref()
            .is_none_or(|other| own.get_or_insert_with(|| other.clone()) == other)
    };
    fill(&mut numbers.tracking, &other.tracking) && fill(&mut numbers.last_mile_tracking, &other.last_mile_tracking)
}

/// Checks and normalises a tracking number; `None` for an empty text.
pub(super) fn parse_number(text: &str) -> Result<Option<String>> {
    let number = normalise(text);
    let bytes = number.as_bytes();
    if bytes.is_empty() {
        return Ok(None);
    }
    let is_plain = bytes.iter().all(|byte| byte.is_ascii_alphanumeric() || *byte == b'-');
    if !is_plain
        || lists_several(text)
        || has_remark(text)
        || !(6..=40).contains(&bytes.len())
        || bytes[0] == b'-'
        || !bytes.iter().any(u8::is_ascii_digit)
    {
        return Err(ErrorCode::ParcelNumberForm.with("value", text));
    }
    // A postal (UPU S10) number is refused only if another check digit would make it valid. Private carriers use the
    // same form with other final letters and no check digit.
    let with_digit = |digit: u8| S10::parse(&format!("{}{digit}{}", &number[..10], &number[11..])).is_ok();
    if bytes.len() == 13 && S10::parse(&number).is_err() && (0..10).any(with_digit) {
        return Err(ErrorCode::ParcelNumberCheck.with("value", text));
    }
    Ok(Some(number))
}

/// The order's numbers after an entry is applied. An empty entry removes them all.
fn new_numbers(known: &ParcelNumbers, entry: &ParcelNumberEntry, carrier: Option<&String>) -> Result<ParcelNumbers> {
    let Some(tracking) = parse_number(&entry.tracking)? else {
        return Ok(ParcelNumbers::default());
    };
    let last_mile = entry.last_mile_tracking.as_deref().map(parse_number).transpose()?;
    let mut numbers = known.clone();
    match both(known).position(|number| number == tracking) {
        // The same main number, so the last-mile number still holds. A new main number drops it.
        Some(0) => numbers.tracking = Some(tracking),
        // A sheet that knows the parcel only by its last mile.
        Some(_) if last_mile.is_none() => return Ok(numbers),
        _ => {
            numbers.tracking = Some(tracking);
            numbers.last_mile_tracking = None;
            numbers.last_mile_carrier = None;
        }
    }
    numbers.last_mile_tracking = last_mile.unwrap_or(numbers.last_mile_tracking);
    if let Some(carrier) = entry
        .carrier
        .as_ref()
        .or(carrier.filter(|name| !name.trim().is_empty()))
    {
        let name: String = clean_cell(carrier).text.chars().take(MAX_CARRIER_CHARS).collect();
        numbers.carrier = Some(name).filter(|name| !name.is_empty());
    }
    Ok(numbers)
}

struct Numbering<'a> {
    run: Run<'a>,
    pending: PendingView<'a>,
    shops: Vec<(Subject, Shop)>,
    options: &'a NumberOptions,
    report: NumberedParcels,
}

impl Numbering<'_> {
    /// The orders that a subject, a number or the QR code of a slip may mean.
    fn candidates(&self, text: &str) -> Result<Vec<Subject>> {
        if let Some(order) = text
            .parse::<Subject>()
            .ok()
            .filter(|subject| subject.is_a(SubjectType::Order))
        {
            return Ok(vec![order]);
        }
        let mut found = consumers::by_number_in(&self.pending, &self.shops, text)?;
        for token in text
            .split(|c: char| !c.is_ascii_hexdigit())
            .filter(|part| part.len() == TOKEN_DIGITS)
        {
            found.extend(consumers::by_token(self.pending.workspace, &token.to_lowercase())?);
        }
        Ok(found)
    }

    fn find_order(&self, text: &str) -> Result<ConsumerOrder> {
        let mut found = Vec::new();
        for order in self.candidates(text.trim())? {
            found.extend(consumers::read(&self.pending, &order)?);
        }
        if found.len() > 1 {
            let numbers = Vec::from_iter(found.iter().map(|order| number_of(&order.order)));
            return Err(ErrorCode::ParcelNumberShops.with("value", numbers.join(", ")));
        }
        found.pop().ok_or_else(|| ErrorCode::ParcelNumberOrder.into())
    }

    fn refuse(&mut self, entry: &ParcelNumberEntry, reason: String) {
        let number = match entry.order.parse::<Subject>() {
            Ok(order) => number_of(&order),
            Err(_) if entry.order.is_empty() => entry.tracking.clone(),
            Err(_) => entry.order.clone(),
        };
        self.report.problems.push(ParcelNumberProblem { number, reason });
    }

    /// Whether two orders may both have a number: they have it already, or the user says that one box holds them.
    fn may_share(&mut self, order: &ConsumerOrder, other: &Subject, number: &str) -> Result<bool> {
        let other = consumers::require(&self.pending, other)?;
        if !order.has_recipient_of(&other) {
            return Ok(false);
        }
        let has_it = |parcel: &ConsumerOrder| both(&parcel.numbers).any(|own| own == number);
        if has_it(order) && has_it(&other) {
            return Ok(true);
        }
        if !self.options.share_box {
            self.report.can_share_box = Some(true);
            return Ok(false);
        }
        let number = &order.sale.number;
        if self.report.warnings.iter().all(|known| known.number != *number) {
            self.report.warnings.push(ParcelNumberProblem {
                number: order.sale.number.clone(),
                reason: self
                    .run
                    .text("parcel-batch.box-shared", &[("order", other.sale.number.as_str())]),
            });
        }
        Ok(true)
    }

    /// Works out each order's new numbers. Entries that contradict each other are all left out, since any of them may
    /// be the wrong one.
    fn assign(
        &mut self,
        entries: &[(ParcelNumberEntry, Option<&str>)],
        orders: Vec<Result<ConsumerOrder>>,
    ) -> Result<Assigned> {
        let mut assigned = Assigned::new();
        let mut holders = BTreeMap::new();
        let mut doubtful = BTreeMap::new();
        for ((entry, defect), order) in entries.iter().zip(orders) {
            if let Some(key) = defect.or(lists_several(&entry.tracking).then_some("parcel-batch.order-twice")) {
                self.refuse(entry, self.run.text(key, &[]));
                continue;
            }
            let found = order.and_then(|order| {
                let numbers = new_numbers(&order.numbers, entry, self.options.carrier.as_ref())?;
                Ok((numbers, order))
            });
            match found {
                Err(error) => self.refuse(entry, self.run.reason(error)?),
                Ok((_, order)) if order.consumer.is_none() => self.run.skip(&order, "parcel-batch.erased"),
                Ok((mut numbers, order)) => {
                    let subject = order.order.clone();
                    for number in both(&numbers) {
                        if let Some(other) = holders
                            .insert(number.clone(), subject.clone())
                            .filter(|other| *other != subject)
                            && !self.may_share(&order, &other, &number)?
                        {
                            doubtful.extend([other, subject.clone()].map(|order| (order, "parcel-batch.number-twice")));
                        }
                    }
                    if assigned
                        .get(&subject)
                        .is_some_and(|(_, earlier)| !merge(&mut numbers, earlier))
                    {
                        doubtful.insert(subject.clone(), "parcel-batch.order-twice");
                    }
                    assigned.insert(subject, (order, numbers));
                }
            }
        }
        for (subject, key) in doubtful {
            if let Some((order, _)) = assigned.remove(&subject) {
                self.run.skip(&order, key);
            }
        }
        Ok(assigned)
    }

    /// Removes from `assigned` whatever would replace a number without the user's consent. Returns the orders outside
    /// `assigned` from which a number is taken away.
    fn settle_conflicts(&mut self, assigned: &mut Assigned) -> Result<Assigned> {
        let mut refused = BTreeSet::new();
        let mut losers = Assigned::new();
        for (order, numbers) in assigned.values().filter(|(order, numbers)| order.numbers != *numbers) {
            let lost = lost_number(order, numbers);
            let mut has_reports = lost.is_some() && is_reported(&self.pending, order)?;
            // An edit by hand may replace a number without asking, unless the carrier has reported on that number.
            let lost = lost.filter(|_| has_reports || !self.options.is_edit);
            let mut conflict = lost.map(|old| self.run.text("parcel-batch.has-number", &[("value", &old)]));
            for number in both(numbers) {
                let holder = consumers::by_tracking(self.pending.workspace, &number)?;
                let Some(holder) = holder.filter(|holder| *holder != order.order) else {
                    continue;
                };
                if self.may_share(order, &holder, &number)? {
                    continue;
                }
                conflict = Some(self.run.text(
                    "parcel-batch.number-taken",
                    &[("value", &number), ("order", &number_of(&holder))],
                ));
                let other = consumers::require(&self.pending, &holder)?;
                has_reports |= is_reported(&self.pending, &other)?;
                // A holder that is itself in `assigned` gets its numbers from its own entry.
                if self.options.replace && !assigned.contains_key(&holder) {
                    let known = other.numbers.clone();
                    let (_, left) = losers.entry(holder).or_insert((other, known));
                    left.tracking.take_if(|old| normalise(old) == number);
                    left.last_mile_tracking.take_if(|old| normalise(old) == number);
                }
            }
            if let Some(reason) = conflict.filter(|_| !self.options.replace) {
                self.run.problems.push(problem(order, reason));
                self.report.conflicts += 1;
                self.report.has_statuses |= has_reports;
                refused.insert(order.order.clone());
            }
        }
        assigned.retain(|order, _| !refused.contains(order));
        Ok(losers)
    }

    /// Signs the changed numbers, and returns the orders that now have their assigned numbers.
    fn store(&mut self, assigned: &Assigned) -> Result<Vec<Subject>> {
        let (same, changed): (Vec<_>, Vec<_>) = assigned
            .values()
            .partition(|(order, numbers)| order.numbers == *numbers);
        let mut done: Vec<Subject> = same.iter().map(|(order, _)| order.order.clone()).collect();
        self.report.unchanged += base::convert::saturating_u32(done.len() as u64);
        let mut ready = Vec::new();
        for (order, numbers) in changed {
            let is_other_parcel = !self.options.keep_statuses && lost_number(order, numbers).is_some();
            self.report.has_statuses |= is_other_parcel && is_reported(&self.pending, order)?;
            if order.numbers.tracking != numbers.tracking && crate::declare::is_declared(&self.pending, &order.order)? {
                self.report.warnings.push(ParcelNumberProblem {
                    number: order.sale.number.clone(),
                    reason: self.run.text("parcel-batch.number-declared", &[]),
                });
            }
            ready.push((order, numbers));
        }
        for chunk in ready.chunks(CHUNK) {
            let mut composer = Composer::new(self.run.workspace);
            let mut signed = Vec::new();
            for &(order, numbers) in chunk {
                let records = sign_numbers(&self.pending, &mut composer, order, numbers, self.options.keep_statuses);
                signed.push((order, records));
            }
            done.extend(self.run.submit(signed)?);
        }
        Ok(done)
    }
}

pub(super) fn save(
    workspace: &Workspace,
    typed: Vec<ParcelNumberEntry>,
    sheet: Option<&[u8]>,
    options: &NumberOptions,
) -> Result<NumberedParcels> {
    let is_carrier_given = options.carrier.as_ref().is_some_and(|name| !name.trim().is_empty());
    let mut entries = sheet.map_or(Ok(Vec::new()), |bytes| {
        number_sheet::read_entries(bytes, is_carrier_given)
    })?;
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    // The read model is brought up to date once, below, for all entries.
    let collected = read_model::without_collecting(workspace);
    let mut numbering = Numbering {
        run: Run::new(workspace)?,
        pending: collected.pending(),
        shops: crate::orders::list::shops_named(workspace, options.shop.as_deref())?,
        options,
        report: NumberedParcels::default(),
    };
    read_model::current(workspace, &[SubjectType::Order])?;
    for entry in typed {
        // A "tracking number" that names an order is a packing slip that was scanned instead of the label.
        let is_slip = !entry.tracking.is_empty() && !numbering.candidates(&entry.tracking)?.is_empty();
        entries.push((entry, is_slip.then_some("parcel-batch.slip-twice")));
    }
    let orders = read_each(&entries, |(entry, _)| Ok(numbering.find_order(&entry.order)))?;
    let mut assigned = numbering.assign(&entries, orders)?;
    let losers = numbering.settle_conflicts(&mut assigned)?;
    numbering.pending = workspace.pending();
    numbering.store(&losers)?;
    numbering.report.orders = numbering.store(&assigned)?;
    for (order, numbers) in assigned.values() {
        // The number is saved, but the user is warned of a label for an order that is not to be shipped.
        let is_stopped = matches!(
            order.stage,
            ParcelStage::Cancelled | ParcelStage::Unpaid | ParcelStage::OnHold
        );
        if is_stopped && numbers.tracking.is_some() {
            let number = order.sale.number.clone();
            let reason = numbering.run.text("parcel-batch.label-unwanted", &[]);
            numbering.report.warnings.push(ParcelNumberProblem { number, reason });
        }
    }
    workspace.node.wait_for_views();
    let problems = numbering.run.problems.into_iter().map(|problem| ParcelNumberProblem {
        number: problem.number,
        reason: problem.reason,
    });
    numbering.report.problems.extend(problems);
    Ok(numbering.report)
}
