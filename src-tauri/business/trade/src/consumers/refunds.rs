//! Lists the refunds of a consumer's order with their days. One that is booked here and in the shop counts once.

use super::query::{ReturnTotals, Versions};
use super::types::{ConsumerOrder, ShopLine, ShopRefund, ShopSale};
use super::{RETURN_FIELD, read, versions};
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use workspace::query::days;
use workspace::query::pending::{PendingSubject, PendingView};

/// Money that went back to the consumer.
pub(super) struct Refund {
    pub day: NaiveDate,
    /// With VAT.
    pub amount: i64,
    /// The pieces that came back, with what was paid for them.
    pub returned: Vec<ShopLine>,
    /// The article that the shop names.
    pub sku: Option<String>,
}

impl Refund {
    pub(super) const fn of_amount(day: NaiveDate, amount: i64) -> Self {
        Self {
            day,
            amount,
            returned: Vec::new(),
            sku: None,
        }
    }
}

/// The versions of a sale with their days, oldest first. The first has the order's day, because an old order may be
/// imported long after its refund.
pub(super) fn sale_history(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    found: &PendingSubject,
    ordered: NaiveDate,
) -> Result<Vec<(NaiveDate, ShopSale)>> {
    let Some(all) = Versions::read(pending, &order.order, found)? else {
        return Ok(Vec::new());
    };
    let mut history = all.dated_sales()?;
    if let Some((day, _)) = history.first_mut() {
        *day = ordered;
    }
    Ok(history)
}

/// The refunds that the shop's exports report. Each export repeats those of the one before, which count once. A refund
/// that no export dates has the day of the import that first reported it.
fn in_shop(sale: &ShopSale, history: &[(NaiveDate, ShopSale)]) -> Vec<Refund> {
    let mut refunds = Vec::new();
    let mut counted = 0_i64;
    let mut known = Vec::<&ShopRefund>::new();
    for (imported, version) in history {
        // The present total is the limit, since a later export may have corrected an earlier one.
        let total = version.refunded_in_shop.min(sale.refunded_in_shop);
        let listed = Vec::from_iter(version.refunds.iter().flatten());
        for &stated in &listed {
            if let Some(at) = known.iter().position(|one| *one == stated) {
                known.remove(at);
            } else if (1..=total - counted).contains(&stated.amount) {
                counted += stated.amount;
                let day = stated.day.as_ref().and_then(|day| day.parse().ok());
                refunds.push(Refund {
                    sku: stated.sku.clone(),
                    ..Refund::of_amount(day.unwrap_or(*imported), stated.amount)
                });
            }
        }
        known = listed;
        // What the export's total has beyond the listed refunds is one more refund.
        if total > counted {
            refunds.push(Refund::of_amount(*imported, total - counted));
            counted = total;
        }
    }
    refunds
}

/// The returns of one parcel, each with whether its day was entered.
fn booked_here(pending: &PendingView<'_>, parcel: &ConsumerOrder) -> Result<Vec<(Refund, bool)>> {
    let lines = parcel.valued_lines();
    let returns = versions::<ReturnTotals>(pending, &parcel.order, RETURN_FIELD)?;
    let refunds = returns.iter().rev().map(|one| {
        let entered: Option<NaiveDate> = one.day.as_ref().and_then(|day| day.parse().ok());
        let back = one.lines.iter();
        let refund = Refund {
            returned: back
                .filter_map(|back| Some(lines.get(back.line)?.share(back.quantity)))
                .collect(),
            ..Refund::of_amount(entered.unwrap_or_else(|| days::day_of(one.at)), one.refund)
        };
        (refund, entered.is_some())
    });
    Ok(refunds.collect())
}

/// All refunds of a sale, oldest first. They add up to [`ShopSale::refunded`].
pub(super) fn all(
    pending: &PendingView<'_>,
    order: &ConsumerOrder,
    history: &[(NaiveDate, ShopSale)],
) -> Result<Vec<Refund>> {
    let mut booked = booked_here(pending, order)?;
    for other in order.related() {
        if let Some(parcel) = read(pending, other)? {
            booked.extend(booked_here(pending, &parcel)?);
        }
    }
    let mut reported = in_shop(&order.sale, history);
    // A refund that we have booked and that the shop reports with the same amount is the same refund.
    let mut unmatched = 0_i64;
    let mut refunds = Vec::new();
    for (mut refund, is_day_entered) in booked {
        if let Some(at) = reported.iter().position(|one| one.amount == refund.amount) {
            let same = reported.remove(at);
            refund.sku = same.sku;
            // A day that a person has entered stands. Otherwise the money had gone back by the earlier of the two.
            if !is_day_entered {
                refund.day = refund.day.min(same.day);
            }
        } else {
            unmatched += refund.amount;
        }
        refunds.push(refund);
    }
    // The shop's figures also repeat what we have booked in other amounts, so that comes off its latest refunds.
    for refund in reported.iter_mut().rev() {
        let repeated = refund.amount.min(unmatched);
        refund.amount -= repeated;
        unmatched -= repeated;
    }
    refunds.append(&mut reported);
    refunds.order_by_key(|refund| refund.day);
    Ok(refunds)
}
