//! Compares our lines on an item with the supplier's bookings. Both describe the same money, so the greater sum
//! counts; only a line that is known to be on top of a booking is added to it.
//! A *line* is a payment, credit note or waiver that we have recorded, and a *booking* one that the supplier states. If
//! we record 70 and the supplier books 30, then 70 are paid; if our line is on top of those 30, then 100 are.

use super::bookings::{Booking, BookingKind};
use super::journal::OwnLine;
use super::types::{SupplierLine, SupplierLineKind};
use base::sort::IndirectSort;
use chrono::{Datelike as _, NaiveDate};

/// Banks keep at most a twentieth of a transfer.
const FEE_DIVISOR: i64 = 20;
/// By how many days two people's dates for one payment may differ.
pub(super) const DATE_TOLERANCE: i64 = 5;

pub(super) fn day_number(day: &str) -> i64 {
    day.parse().map_or(0, |day: NaiveDate| day.num_days_from_ce().into())
}

/// Whether `booked` can be what bank charges have left of `sent`.
pub(super) fn is_near(sent: i64, booked: i64) -> bool {
    (0..=sent / FEE_DIVISOR).contains(&(sent - booked))
}

impl SupplierLine {
    pub(super) fn is_refund(&self) -> bool {
        self.kind == SupplierLineKind::Payment && self.gross() < 0 && self.transfer.moved.is_none()
    }

    pub(super) fn is_credit(&self) -> bool {
        self.kind == SupplierLineKind::CreditNote
    }

    /// What the line takes off our debt, including its cash discount.
    pub(super) fn settled(&self) -> i64 {
        self.gross() + self.transfer.discount.unwrap_or_default()
    }

    pub(super) fn waived(&self) -> i64 {
        if self.kind == SupplierLineKind::Waiver {
            self.gross()
        } else {
            self.settled() - self.gross()
        }
    }

    /// Whether two computers may have recorded or corrected one payment as these two.
    pub(super) fn resembles(&self, other: &Self) -> bool {
        let days_apart = || (day_number(&self.transfer.day) - day_number(&other.transfer.day)).abs();
        let is_equal = self.gross() == other.gross() && days_apart() <= DATE_TOLERANCE;
        self.kind == other.kind
            && self.gross().signum() == other.gross().signum()
            && (is_equal || self.payment() == other.payment())
    }

    /// Whether this new line may be the money that the supplier has booked already. `open` is what is still to be paid;
    /// a line of exactly that amount is more likely a further payment, so its date gets no tolerance.
    pub(super) fn may_be(&self, booking: &Booking, open: i64) -> bool {
        let days_later = day_number(&self.transfer.day) - day_number(&booking.day);
        let tolerance = if self.gross() == open { 0 } else { DATE_TOLERANCE };
        match booking.kind {
            // A line that is older than a booking may be any part of it; a later one must be near in day and amount.
            BookingKind::Payment => {
                days_later < 0 || (days_later <= tolerance && is_near(self.gross(), booking.amount))
            }
            BookingKind::DepositUse => days_later < 0,
            _ => false,
        }
    }
}

/// A probable duplicate: a line that resembles an earlier one, where neither's author saw the other line.
pub(super) fn repeated(lines: &[OwnLine]) -> Option<&SupplierLine> {
    let found = lines.iter().enumerate().find(|(position, one)| {
        lines.iter().take(*position).any(|other| {
            one.line.resembles(&other.line)
                && !one.differs_from.contains(&other.line.id)
                && !other.differs_from.contains(&one.line.id)
        })
    });
    found.map(|(_, own)| &own.line)
}

/// Our sum (`own`) and the supplier's (`stated`) of either the payments or the credit notes of an item.
#[derive(Clone, Copy)]
pub(super) struct Tally {
    pub own: i64,
    pub stated: i64,
    /// `stated` plus our lines that are known to be on top of it.
    at_least: i64,
}

impl Tally {
    /// Lines are not taken to be on top of a booking where the sum would exceed `most`.
    fn new(lines: &[&OwnLine], stated: i64, most: i64) -> Self {
        // Each `on_top_of` gives a lower bound: those bookings, plus all lines that are on top of at least as much.
        let with_later = |booked: i64| {
            let later = lines.iter().filter(|own| own.on_top_of >= booked);
            booked.min(stated) + later.map(|own| own.line.settled()).sum::<i64>()
        };
        let sums = lines
            .iter()
            .filter(|own| own.on_top_of > 0)
            .map(|own| with_later(own.on_top_of).min(most));
        Self {
            own: lines.iter().map(|own| own.line.settled()).sum(),
            stated,
            at_least: sums.fold(stated, i64::max),
        }
    }

    pub fn of_payments(lines: &[OwnLine], stated: i64, most: i64) -> Self {
        let payments = lines
            .iter()
            .filter(|own| !own.line.is_credit() && !own.line.is_refund());
        Self::new(&Vec::from_iter(payments), stated, most)
    }

    pub fn of_credits(lines: &[OwnLine], stated: i64, most: i64) -> Self {
        Self::new(
            &Vec::from_iter(lines.iter().filter(|own| own.line.is_credit())),
            stated,
            most,
        )
    }

    /// What only the supplier has booked, if `deposit` of ours counts too.
    pub fn unrecorded(self, deposit: i64) -> i64 {
        (self.at_least - (self.own + deposit).max(0)).max(0)
    }

    /// What only we have recorded.
    pub fn unconfirmed(self, deposit: i64) -> i64 {
        (self.own + deposit + self.unrecorded(deposit) - self.stated).max(0)
    }
}

pub(super) fn refunded(lines: &[OwnLine]) -> i64 {
    lines
        .iter()
        .filter(|own| own.line.is_refund())
        .map(|own| -own.line.gross())
        .sum()
}

/// Attributes an amount that only the supplier has booked to its single bookings, first to those that resemble no line
/// of ours. `rest` gives the kind of booking, and the day of any remainder.
pub(super) fn itemise(amount: i64, bookings: &[Booking], lines: &[OwnLine], rest: Booking) -> Vec<Booking> {
    let is_credit = rest.kind == BookingKind::CreditNote;
    let mut candidates = Vec::from_iter(bookings.iter().rev().filter(|booking| match booking.kind {
        // The supplier's sum of what is paid includes the deposit set off, waivers and set-offs.
        BookingKind::DepositUse | BookingKind::NoMoney => rest.kind == BookingKind::Payment,
        kind => kind == rest.kind,
    }));
    candidates.order_by_key(|booking| {
        lines
            .iter()
            .any(|own| own.line.is_credit() == is_credit && is_near(own.line.gross().abs(), booking.amount))
    });
    let rest = Booking { amount, ..rest };
    let mut left = amount;
    let mut parts = Vec::new();
    for booking in candidates.into_iter().chain([&rest]) {
        let amount = booking.amount.min(left);
        if amount > 0 {
            left -= amount;
            parts.push(booking.part(amount));
        }
    }
    parts
}

/// The bookings with `amount` taken off, from the first on. Waivers and set-offs are no money, and stay as they are.
pub(super) fn reduced(bookings: &[Booking], mut amount: i64) -> Vec<Booking> {
    let mut bookings = bookings.to_vec();
    for booking in bookings
        .iter_mut()
        .filter(|booking| booking.kind != BookingKind::NoMoney)
    {
        let part = booking.amount.min(amount);
        booking.amount -= part;
        amount -= part;
    }
    bookings
}
