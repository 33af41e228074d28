//! Answers the two questions that span a supplier's purchases: which of them state one invoice, and which of our
//! payments the supplier has booked on another item.
//!
//! A derivation cannot query the read model, and reading the whole account would make each purchase depend on all. So
//! derivations only report what they cannot match. The answers go into the local store, which derivations do read.
//! Example: we record 100 on invoice A, and the supplier books it on B. The 100 are *unconfirmed* on A and a *surplus*
//! on B. Once they are matched, B ignores that booking, so that the money counts only once.

use super::bookings::{Booking, BookingKind};
use super::journal::OwnLine;
use super::tally::{day_number, is_near};
use super::types::SupplierLineKind;
use crate::billing::roles::MONEY_HOLDERS;
use crate::pricing::arithmetic::pro_rata;
use base::convert::parse_subject;
use base::error::{Result, UserError};
use base::sort::IndirectSort;
use ledger::Subject;
use node::model::ReadModel;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};
use workspace::open_ledger::Workspace;
use workspace::read_model::{self, Derivation, Role};

/// Local store namespace of the holders of facts about a number, by its stem key.
const HOLDERS: &str = "payable-holders";
/// Local store namespace of [`recorded_elsewhere`], by item.
const ELSEWHERE: &str = "payable-elsewhere";
/// Local store namespace of [`doubtful`], by item.
const DOUBTFUL: &str = "payable-doubtful";
/// The holders that [`HOLDERS`] still lacks. The target is the holder and the stem key, on two lines.
const UNLISTED: Role = Role::new("payable-unlisted", MONEY_HOLDERS);
/// What only the supplier has booked, by supplier, ranked by day. Its data is the [`Unmatched`].
const SURPLUS: Role = Role::new("payable-surplus", MONEY_HOLDERS);
/// What only we have recorded, in the same form as [`SURPLUS`].
const UNCONFIRMED: Role = Role::new("payable-unconfirmed", MONEY_HOLDERS);
/// After this many days, a payment of which we have heard nothing is taken to be booked where we meant it.
const BOOKING_DAYS: i64 = 30;
/// How often holders are listed and derived again, since each that is found may lead to further ones.
const MAX_ROUNDS: usize = 8;

/// Keeps an older answer from overwriting a newer one.
#[derive(Default)]
struct Reconciling(Mutex<()>);

/// An amount that only one side has on an item.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Unmatched {
    pub item: String,
    /// The number of the item's first purchase.
    pub purchase: Option<String>,
    pub currency: String,
    pub amount: i64,
    /// The same money as it passed the bank.
    pub sent_currency: String,
    pub sent: i64,
    /// When it was recorded or stated, in milliseconds.
    pub time: i64,
    /// For our payment: the last day on which, as far as we know, the supplier had not booked it on this item.
    pub unbooked_on: i64,
    /// For our payment: it comes on top of what the supplier had booked on the purchase.
    pub is_on_top: bool,
    /// For our payment: the supplier does not state its invoice, which may have been entered to hold a deposit.
    pub is_unstated: bool,
}

impl Unmatched {
    pub fn report_surplus(&self, derivation: &Derivation<'_>, account: &str, surplus: &[Booking]) {
        for booking in surplus.iter().filter(|booking| booking.kind != BookingKind::NoMoney) {
            let part = Self {
                amount: booking.amount,
                sent: booking.sent.unwrap_or(booking.amount),
                sent_currency: booking.sent_currency.as_ref().unwrap_or(&self.currency).clone(),
                ..self.clone()
            };
            derivation.add_relation(SURPLUS, account, day_number(&booking.day), json!(part).to_string());
        }
    }

    /// Reports what the supplier has not booked as parts of our payments, the latest first.
    pub fn report_unconfirmed(&self, derivation: &Derivation<'_>, account: &str, lines: &[OwnLine], mut unbooked: i64) {
        // Waivers and cash discounts are no money that the supplier could have booked elsewhere.
        unbooked -= lines.iter().map(|own| own.line.waived()).sum::<i64>();
        for own in lines.iter().rev() {
            let transfer = &own.line.transfer;
            let sent = own.line.gross();
            let amount = sent.min(unbooked);
            let is_money = own.line.kind == SupplierLineKind::Payment && transfer.set_off.is_none();
            // A small rest is what banks have kept.
            if !is_money || transfer.returned.is_some() || amount <= 0 || is_near(sent, sent - amount) {
                continue;
            }
            unbooked -= amount;
            let is_moved = transfer.moved.is_some();
            let foreign = transfer.foreign.as_ref();
            let part = Self {
                amount,
                sent: foreign.map_or(amount, |money| pro_rata(money.amount + money.charges, amount, sent)),
                sent_currency: foreign.map_or(&self.currency, |money| &money.currency).clone(),
                // Moved money was paid before the move was signed, so it may precede any booking.
                time: if is_moved { 0 } else { own.signed },
                unbooked_on: self.unbooked_on.max(day_number(&transfer.day) + BOOKING_DAYS),
                is_on_top: own.on_top_of > 0,
                ..self.clone()
            };
            derivation.add_relation(
                UNCONFIRMED,
                account,
                day_number(transfer.value_day()),
                json!(part).to_string(),
            );
        }
    }

    /// Our amount and the supplier's in one currency: that of both items, or else that of the transfer.
    fn amounts_in_one_currency(&self, surplus: &Self) -> Option<(i64, i64)> {
        if self.currency == surplus.currency {
            return Some((self.amount, surplus.amount));
        }
        (self.sent_currency == surplus.sent_currency).then_some((self.sent, surplus.sent))
    }

    /// Takes off the share `part ÷ whole`, and returns its amount.
    fn deduct_share(&mut self, part: i64, whole: i64) -> i64 {
        let deducted = pro_rata(self.amount, part, whole);
        self.amount -= deducted;
        self.sent -= pro_rata(self.sent, part, whole);
        deducted
    }

    /// Whether our payment can be what the supplier has booked.
    fn explains(&self, paid_on: i64, surplus: &Self, booked_on: i64) -> bool {
        let is_equal = self
            .amounts_in_one_currency(surplus)
            .is_some_and(|(our_amount, their_amount)| is_near(our_amount, their_amount));
        // Our payment must precede the booking, by its day or by when we recorded it, unless the amounts agree.
        let is_earlier = paid_on < booked_on || self.time <= surplus.time || is_equal;
        // Of all items, only an invoice has an id of several lines.
        let is_invoice = surplus.item.contains('\n');
        // Within one purchase, a payment on top of the bookings is other money. So is one on an invoice that only we
        // have entered, compared with a booking on a stated invoice.
        let is_apart = self.is_on_top || (self.is_unstated && is_invoice);
        is_earlier
            && self.item != surplus.item
            && !(is_apart && self.purchase.is_some() && self.purchase == surplus.purchase)
    }
}

pub(super) fn holders_of(workspace: &Workspace, stem: &str) -> Result<BTreeSet<Subject>> {
    Ok(workspace.local_store.get_as(HOLDERS, stem)?.unwrap_or_default())
}

/// What the supplier has booked on an item of the payments that we have recorded on others.
pub(super) fn recorded_elsewhere(workspace: &Workspace, item: &str) -> Result<i64> {
    Ok(workspace.local_store.get_as(ELSEWHERE, item)?.unwrap_or_default())
}

/// The part of [`recorded_elsewhere`] that only follows an unconfirmed payment of ours in another currency. Neither
/// side has stated a rate, so only a person can tell whether they are the same money.
pub(super) fn doubtful(workspace: &Workspace, item: &str) -> Result<i64> {
    Ok(workspace.local_store.get_as(DOUBTFUL, item)?.unwrap_or_default())
}

pub(super) fn report_holders(derivation: &Derivation<'_>, holders: &BTreeSet<(String, Subject)>) -> Result<()> {
    for (stem, holder) in holders {
        if !holders_of(derivation.workspace, stem)?.contains(holder) {
            derivation.relate_ranked(UNLISTED, &format!("{holder}\n{stem}"), 0, None);
        }
    }
    Ok(())
}

/// Stores the holders that derivations have reported as unlisted, and returns whether there were any.
fn list_holders(workspace: &Workspace, model: ReadModel<'_>) -> Result<bool> {
    let mut by_stem = BTreeMap::<String, BTreeSet<Subject>>::new();
    for (target, _) in model.targets(UNLISTED.name, "")? {
        if let Some((holder, stem)) = target.split_once('\n') {
            let holders = by_stem.entry(stem.to_owned()).or_default();
            holders.extend(holders_of(workspace, stem)?);
            holders.insert(parse_subject(holder)?);
        }
    }
    if by_stem.is_empty() {
        return Ok(false);
    }
    let values = by_stem.into_iter().map(|(stem, holders)| (stem, json!(holders)));
    workspace.local_store.put_all(HOLDERS, values)?;
    Ok(true)
}

/// A supplier's unmatched amounts from the day `from` on, each with its day, in an order that all computers share.
fn read_unmatched(model: ReadModel<'_>, role: Role, account: &str, from: i64) -> Result<Vec<(i64, Unmatched)>> {
    let skipped = model.count_below(role.name, account, from)?;
    let mut found = Vec::<(i64, Unmatched)>::new();
    for row in model.related(role.name, account, skipped, u32::MAX)?.rows {
        let unmatched = serde_json::from_str(&row.data.unwrap_or_default()).map_err(UserError::bad_reply)?;
        found.push((row.rank, unmatched));
    }
    found.order_by(|(day, unmatched), (other_day, other)| {
        (day, &unmatched.item, &unmatched.currency).cmp(&(other_day, &other.item, &other.currency))
    });
    Ok(found)
}

/// Amounts by item.
#[derive(Default)]
struct Matches {
    elsewhere: BTreeMap<String, i64>,
    doubtful: BTreeMap<String, i64>,
}

/// Matches our unconfirmed payments to one supplier with what it has booked on other items, the oldest first.
fn match_account(model: ReadModel<'_>, account: &str, found: &mut Matches) -> Result<()> {
    let mut payments = read_unmatched(model, UNCONFIRMED, account, 0)?;
    let Some(&(first_day, _)) = payments.first() else {
        return Ok(());
    };
    let mut surpluses = read_unmatched(model, SURPLUS, account, first_day)?;
    // An item in the payment's own currency is the likelier place.
    for is_same_currency in [true, false] {
        for (paid_on, payment) in &mut payments {
            let start = surpluses.partition_point(|(booked_on, _)| *booked_on < *paid_on);
            for (booked_on, surplus) in surpluses.iter_mut().skip(start) {
                if payment.amount == 0 || *booked_on > payment.unbooked_on {
                    break;
                }
                if (payment.currency == surplus.currency) == is_same_currency
                    && let Some((own, stated)) = payment.amounts_in_one_currency(surplus)
                    && own.min(stated) > 0
                    && payment.explains(*paid_on, surplus, *booked_on)
                {
                    let common = own.min(stated);
                    payment.deduct_share(common, own);
                    let amount = surplus.deduct_share(common, stated);
                    *found.elsewhere.entry(surplus.item.clone()).or_default() += amount;
                }
            }
        }
    }
    match_without_rate(&payments, &mut surpluses, found);
    Ok(())
}

/// Matches each payment that is still unexplained with the supplier's next day of bookings in another currency, as
/// doubtful. A debt that stays listed is noticed, whereas money that has counted twice is not.
fn match_without_rate(payments: &[(i64, Unmatched)], surpluses: &mut [(i64, Unmatched)], found: &mut Matches) {
    for (paid_on, payment) in payments.iter().filter(|(_, payment)| payment.amount > 0) {
        let start = surpluses.partition_point(|(booked_on, _)| booked_on < paid_on);
        let mut last_day = paid_on + BOOKING_DAYS;
        for (booked_on, surplus) in surpluses.iter_mut().skip(start) {
            if *booked_on > last_day {
                break;
            }
            if surplus.amount > 0 && payment.amounts_in_one_currency(surplus).is_none() {
                last_day = *booked_on;
                let amount = std::mem::take(&mut surplus.amount);
                *found.elsewhere.entry(surplus.item.clone()).or_default() += amount;
                *found.doubtful.entry(surplus.item.clone()).or_default() += amount;
            }
        }
    }
}

/// Matches the payments of all suppliers, stores the result, and returns whether it has changed.
fn match_payments(workspace: &Workspace, model: ReadModel<'_>) -> Result<bool> {
    let mut found = Matches::default();
    for (account, _) in model.targets(SURPLUS.name, "")? {
        match_account(model, &account, &mut found)?;
    }
    let has_new_matches = store_amounts(workspace, ELSEWHERE, found.elsewhere)?;
    let has_new_doubts = store_amounts(workspace, DOUBTFUL, found.doubtful)?;
    Ok(has_new_matches || has_new_doubts)
}

/// Replaces the amounts of a namespace, and returns whether any has changed.
fn store_amounts(workspace: &Workspace, namespace: &'static str, mut matched: BTreeMap<String, i64>) -> Result<bool> {
    let store = &workspace.local_store;
    let mut outdated = Vec::new();
    for (item, amount) in store.list_with_damaged::<i64>(namespace)? {
        if !matched.contains_key(&item) {
            outdated.push(item);
        } else if matched.get(&item) == amount.as_ref() {
            matched.remove(&item);
        }
    }
    if matched.is_empty() && outdated.is_empty() {
        return Ok(false);
    }
    store.delete_all(namespace, outdated.into_iter())?;
    store.put_all(
        namespace,
        matched.into_iter().map(|(item, amount)| (item, json!(amount))),
    )?;
    Ok(true)
}

/// The read model, current for all that we owe.
pub fn current(workspace: &Workspace) -> Result<ReadModel<'_>> {
    let reconciling = workspace.extension::<Reconciling>();
    let _alone = reconciling.0.lock().unwrap_or_else(PoisonError::into_inner);
    let mut model = read_model::current(workspace, MONEY_HOLDERS)?;
    for _ in 0..MAX_ROUNDS {
        if !list_holders(workspace, model)? {
            break;
        }
        model = read_model::current(workspace, MONEY_HOLDERS)?;
    }
    if match_payments(workspace, model)? {
        model = read_model::current(workspace, MONEY_HOLDERS)?;
    }
    Ok(model)
}
