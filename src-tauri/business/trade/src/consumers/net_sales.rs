//! Derives the net sales of a consumer's order by month and product. A sale counts in the month of the order, and each
//! refund lowers the month in which it was made. Shops often report a refund as a bare amount, so this file infers the
//! *charges* (lines, delivery, fees) on which it falls.

use super::refunds::{self, Refund};
use super::types::{ConsumerOrder, ParcelStage, ShopLine, ShopSale};
use crate::pricing::apportion;
use crate::pricing::arithmetic::pro_rata;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{MonthlySales, SalesEntry, month_number};
use std::collections::BTreeMap;
use workspace::read_model::Derivation;

/// Combinations of pieces that are tried for a refund that names none.
const MAX_COMBINATIONS: usize = 2_000;
/// Minor units by which a shop may round a refund otherwise.
const ROUNDING: i64 = 2;

/// Amounts without VAT, by month and product.
type Sales = BTreeMap<(i32, Option<Subject>), i64>;

/// Something that the consumer has paid for: a line, the delivery, or the rest of the total. Amounts include VAT.
struct Charge {
    line: ShopLine,
    is_goods: bool,
    refunded: i64,
    /// What was paid for its pieces that came back or were not sent.
    due: i64,
}

const fn gross(line: &ShopLine) -> i64 {
    line.net.saturating_add(line.vat)
}

impl Charge {
    fn left(&self) -> i64 {
        (gross(&self.line) - self.refunded).max(0)
    }

    fn net_left(&self) -> i64 {
        self.line.net - pro_rata(self.line.net, self.refunded, gross(&self.line))
    }

    fn is_for(&self, line: &ShopLine) -> bool {
        self.is_goods && self.line.sku == line.sku && (!line.sku.is_empty() || self.line.title == line.title)
    }

    fn has_sku(&self, sku: &str) -> bool {
        self.line.sku == sku || self.line.set.as_ref().is_some_and(|set| set.sku == sku)
    }
}

fn charges_of(sale: &ShopSale) -> Vec<Charge> {
    let charge = |line: ShopLine, is_goods: bool| Charge {
        line,
        is_goods,
        refunded: 0,
        due: 0,
    };
    let mut charges = Vec::new();
    for line in &sale.lines {
        let product = line.product.as_ref().or(sale.product_ahead(line)).cloned();
        let line = ShopLine {
            product,
            ..line.clone()
        };
        charges.push(charge(line, true));
    }
    let amounts = &sale.amounts;
    let vat_on_goods: i64 = sale.lines.iter().map(|line| line.vat).sum();
    let delivery = (amounts.shipping, amounts.vat - vat_on_goods);
    // Duties and tips are no sales, so they are counted like VAT.
    let rest = (0, amounts.duties + amounts.other);
    for (net, vat) in [delivery, rest] {
        let line = ShopLine {
            quantity: 1,
            net,
            vat,
            ..ShopLine::default()
        };
        charges.push(charge(line, false));
    }
    charges
}

/// What the consumer has paid for, including the pieces that were refunded before shipping.
fn paid_charges(order: &ConsumerOrder, history: &[(NaiveDate, ShopSale)]) -> Vec<Charge> {
    let sale = &order.sale;
    // Some exports stop listing refunded pieces. Once a refund is assigned to pieces (`refund_assigned`), the last
    // version without a refund therefore says what was paid for, if its goods are worth more.
    let unrefunded = history
        .iter()
        .map(|(_, one)| one)
        .rfind(|one| one.refunded_in_shop == 0);
    let fuller = unrefunded.filter(|one| sale.refund_assigned.is_some() && one.amounts.net > sale.amounts.net);
    let mut charges = fuller.map_or_else(|| charges_of(&order.sale_before_refunds()), charges_of);
    // What was paid for a line beyond the pieces that are kept awaits a refund.
    let mut kept = order.valued_lines();
    for charge in charges.iter_mut().filter(|charge| charge.is_goods) {
        let same = kept.iter().position(|line| charge.is_for(line));
        charge.due = gross(&charge.line) - same.map_or(0, |at| gross(&kept.remove(at)));
    }
    // If even the first export lacked the refunded pieces, their price is in the rest of its total, the last charge.
    if sale.refund_assigned.is_some()
        && charges.iter().all(|charge| charge.due == 0)
        && let Some(rest) = charges.last_mut()
    {
        rest.due = sale.amounts.other;
    }
    charges
}

/// Finds which pieces a refund is for from its amount alone. Returns the refund's share of each charge if exactly one
/// combination of pieces costs that amount.
fn only_combination(charges: &[Charge], amount: i64) -> Option<Vec<i64>> {
    let mut combinations = vec![(0_i64, Vec::<i64>::new())];
    for charge in charges {
        let mut longer = Vec::new();
        // A charge of which only a rounding difference is left has no pieces to refund.
        let most = if charge.left() > ROUNDING {
            charge.line.quantity
        } else {
            0
        };
        for (sum, chosen) in &combinations {
            for pieces in 0..=most {
                let price = pro_rata(gross(&charge.line), pieces.into(), charge.line.quantity.into());
                if price > charge.left().min(amount - sum) + ROUNDING {
                    break;
                }
                if longer.len() == MAX_COMBINATIONS {
                    return None;
                }
                let mut more = chosen.clone();
                more.push(price);
                longer.push((sum + price, more));
            }
        }
        combinations = longer;
    }
    combinations.retain(|(sum, _)| *sum >= amount - ROUNDING);
    let (_, only) = combinations.pop()?;
    combinations.is_empty().then_some(only)
}

/// Refunds up to a limit of each charge, and returns what is left of the amount.
fn take(charges: &mut [Charge], amount: i64, limit: impl Fn(usize, &Charge) -> i64) -> i64 {
    let limits = charges
        .iter()
        .enumerate()
        .map(|(at, charge)| limit(at, charge).clamp(0, charge.left()));
    let limits = Vec::from_iter(limits);
    let taken = amount.min(limits.iter().sum());
    for (charge, share) in charges.iter_mut().zip(apportion(taken, &limits)) {
        charge.refunded += share;
        charge.due = (charge.due - share).max(0);
    }
    amount - taken
}

/// Spreads a refund over the charges, in this order: the goods that it names and then their delivery and fees; goods
/// that await a refund; the only pieces that cost exactly the rest; and finally all charges in proportion.
fn assign(charges: &mut [Charge], refund: &Refund) {
    let mut rest = refund.amount;
    // The value that came back, by the index of its charge. Of like lines, the one with the most left takes it.
    let mut returned = BTreeMap::<usize, i64>::new();
    for line in &refund.returned {
        let alike = charges.iter().enumerate().filter(|(_, charge)| charge.is_for(line));
        let room = |at: usize, charge: &Charge| charge.left() - returned.get(&at).copied().unwrap_or(0);
        let found = alike.max_by_key(|&(at, charge)| room(at, charge));
        if let Some((at, _)) = found {
            *returned.entry(at).or_default() += gross(line);
        }
    }
    let value_back = |at: usize| returned.get(&at).copied().unwrap_or(0);
    for (at, charge) in charges.iter_mut().enumerate() {
        charge.due += value_back(at);
    }
    let is_named = |charge: &Charge| refund.sku.as_ref().is_some_and(|sku| charge.has_sku(sku));
    if !returned.is_empty() || charges.iter().any(is_named) {
        rest = take(charges, rest, |at, charge| match value_back(at) {
            0 if is_named(charge) => charge.left(),
            0 => 0,
            value => value + ROUNDING,
        });
        rest = take(
            charges,
            rest,
            |_, charge| if charge.is_goods { 0 } else { charge.left() },
        );
    }
    rest = take(charges, rest, |_, charge| charge.due);
    if rest > 0
        && let Some(prices) = only_combination(charges, rest)
    {
        rest = take(charges, rest, |at, _| prices.get(at).copied().unwrap_or(0));
    }
    take(charges, rest, |_, charge| charge.left());
}

/// Adds an amount of each charge to the sales of its product in the month of `day`.
fn add(sales: &mut Sales, day: NaiveDate, charges: &[Charge], amount: impl Fn(&Charge) -> i64) {
    for charge in charges {
        *sales
            .entry((month_number(day), charge.line.product.clone()))
            .or_default() += amount(charge);
    }
}

/// The sale in its month, and each refund in its own.
fn dated(derivation: &Derivation<'_>, order: &ConsumerOrder, ordered: NaiveDate) -> Result<Sales> {
    let mut sales = Sales::new();
    let Some(found) = derivation.found()? else {
        return Ok(sales);
    };
    let history = refunds::sale_history(derivation.pending, order, found, ordered)?;
    let mut charges = paid_charges(order, &history);
    add(&mut sales, ordered, &charges, Charge::net_left);
    let mut last_day = ordered;
    for refund in refunds::all(derivation.pending, order, &history)? {
        let day = refund.day.max(ordered);
        add(&mut sales, day, &charges, |charge| -charge.net_left());
        assign(&mut charges, &refund);
        add(&mut sales, day, &charges, Charge::net_left);
        last_day = day;
    }
    // Nothing is left of a sale that is cancelled or wholly refunded.
    let paid = history.iter().map(|(_, one)| one.amounts.total).max();
    if order.stage == ParcelStage::Cancelled || Some(order.sale.refunded()) >= paid {
        // The rest goes on the day of the cancellation that still holds, but not before the last refund.
        let cancelled = history.iter().rev().take_while(|(_, one)| one.is_cancelled).last();
        let day = cancelled.map_or(last_day, |(day, _)| last_day.max(*day));
        add(&mut sales, day, &charges, |charge| -charge.net_left());
    }
    Ok(sales)
}

pub(crate) fn derive(derivation: &Derivation<'_>, order: &ConsumerOrder, ordered: NaiveDate) -> Result<()> {
    let sale = &order.sale;
    let is_cancelled = order.stage == ParcelStage::Cancelled;
    // A refund shows that a cancelled order had been paid, whatever the export says.
    let was_paid = sale.is_paid || (is_cancelled && sale.refunded() > 0);
    // A further parcel has no money of its own: the first order counts the whole sale.
    if sale.follows.is_some() || !was_paid {
        return Ok(());
    }
    let mut sales = Sales::new();
    if is_cancelled || sale.refunded() > 0 {
        sales = dated(derivation, order, ordered)?;
    } else {
        add(&mut sales, ordered, &charges_of(sale), |charge| charge.line.net);
    }
    for ((month, product), net) in sales.into_iter().filter(|(_, net)| *net != 0) {
        derivation.add_sales(SalesEntry {
            party: order.shop.clone(),
            product,
            currency: sale.currency.clone(),
            sales: MonthlySales { month, net, opening: 0 },
        });
    }
    Ok(())
}
