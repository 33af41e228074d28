//! Books the lines of a receipt on the lots of its delivery.
//!
//! The supplier's lots keep the quantity that it states. Whatever they cannot hold, a surplus or a lot that was not
//! advised, is a bought-in lot with the same carton number, as all goods of a typed receipt are.
//! If 105 arrive of the supplier's lot of 100, that lot books 100 and a lot of our own books 5.

use super::delivery::{DeliveredLot, Delivery};
use super::entry::{Entry, Line};
use super::purchase::{Amounts, Article};
use super::types::LotSource;
use base::error::{ErrorCode, Result, UserError};
use goods::corrections::{redate_lot, restate_lot};
use goods::supply_chain::expiry;
use goods::supply_chain::lot_identity::{may_hold, new_delivery, renumber};
use goods::supply_chain::lots::origin;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use goods::supply_chain::receiving::receipts::{self, Receipt, ReceiptLine};
use goods::supply_chain::stocks::{Stock, lot_state};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::goods::{EventTime, Quantity};
use systems::shared::stock::uses;
use systems::supply_chain::records::LotMade;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::shipments::shipment_view;
use workspace::records::details::Change;
use workspace::signing::plan::{Plan, Step};

/// Collects the stored receipt's lines and the lots' records while an entry is booked.
struct Booking<'a> {
    plan: &'a mut Plan,
    delivery: &'a Delivery<'a>,
    entry: &'a Entry,
    at: &'a EventTime,
    lines: Vec<ReceiptLine>,
    /// The records of new lots and new numbers.
    changes: Vec<Change>,
    taken_numbers: BTreeSet<String>,
}

impl Booking<'_> {
    fn note(&mut self, article: &Article, stock: &Stock, amounts: Amounts) {
        self.lines.push(ReceiptLine {
            lot: stock.lot.clone(),
            received_in: stock.received_in.clone(),
            received: article.quantity(amounts.received),
            rejected: article.quantity(amounts.rejected),
        });
    }

    fn is_noted(&self, lot: &Subject) -> bool {
        self.lines.iter().any(|line| line.lot == *lot)
    }

    /// Fills the supplier's lots with the line's number, and puts any rest into a lot of ours. Returns the first lot.
    fn add_line(&mut self, article: &Article, line: &Line) -> Result<Option<Subject>> {
        let delivery = self.delivery;
        let mut rest = line.amounts();
        let mut stated = None;
        for lot in delivery.lots_of(article) {
            if lot.source == LotSource::Typed || lot.number != line.number {
                continue;
            }
            // The supplier has sent these goods without a lot, so there is nothing to book them on.
            let Some(stock) = &lot.stock else { return Ok(None) };
            let received = rest.received.min(lot.available);
            let rejected = rest.rejected.min(received);
            self.note(article, stock, Amounts { received, rejected });
            rest = rest.minus(Amounts { received, rejected });
            stated = stated.or(Some(&stock.lot));
        }
        if rest.received == 0 || self.entry.untracked.contains(&article.product) {
            return Ok(stated.cloned());
        }
        let lot = match self.typed_lot(article, line) {
            Some(lot) => {
                self.restate(&lot, line, &article.quantity(rest.received))?;
                lot
            }
            None => self.make(article, line, rest.received, stated)?,
        };
        self.note(article, &Stock::new(&lot, None), rest);
        Ok(stated.cloned().or(Some(lot)))
    }

    /// The lot that the receipt has made for a line: the one that it names, or else one with its number.
    fn typed_lot(&self, article: &Article, line: &Line) -> Option<Subject> {
        let typed = || {
            let is_free = |lot: &DeliveredLot| lot.subject().is_some_and(|lot| !self.is_noted(lot));
            let all = self.delivery.lots_of(article);
            all.filter(move |lot| lot.source == LotSource::Typed && is_free(lot))
        };
        // A lot that some line names is kept for that line, even if another line has taken its number.
        let is_named = |lot: &DeliveredLot| self.entry.lines.iter().any(|line| line.lot.as_ref() == lot.subject());
        typed()
            .find(|lot| lot.subject() == line.lot.as_ref())
            .or_else(|| typed().find(|lot| lot.number == line.number && !is_named(lot)))
            .and_then(|lot| lot.subject().cloned())
    }

    /// Corrects the quantity, origin, date and number of a lot that an earlier version of the receipt has made.
    fn restate(&mut self, lot: &Subject, line: &Line, received: &Quantity) -> Result<()> {
        let before = &self.delivery.entry;
        let state = lot_state(self.plan.after(), lot)?;
        let quantity = Quantity::from_millionths(received.millionths_in(state.unit), state.unit);
        // What was corrected on the lot's own page stays, unless the receipt changes it too.
        let origin = self.entry.origin.clone().filter(|_| self.entry.origin != before.origin);
        if let Err(error) = restate_lot(self.plan, lot, Some(quantity), origin) {
            // The rule that refuses too small a quantity does not name the lot.
            let Some(gone) = error.values.get("gone").cloned() else {
                return Err(error);
            };
            let stock = Stock::new(lot, None);
            return Err(used_refusal(self.plan.after(), &stock, &line.number, &gone)?);
        }
        let mark = Stocktaking::of(&self.plan.after().pending(), lot)?;
        // Without a date of manufacture, a lot is dated by its arrival.
        let follows_new_arrival = self.entry.made.is_none() && Some(self.at) != self.delivery.arrived();
        if self.entry.made != before.made || follows_new_arrival {
            redate_lot(self.plan, lot, self.entry.made.clone(), self.at.clone())?;
            let day = self.entry.made.is_none();
            self.changes
                .extend(Stocktaking { day, ..mark }.change(self.plan.after(), lot)?);
        }
        let renumbering = renumber(self.plan.after(), lot, &self.carton_number(line))?;
        self.changes.extend(renumbering);
        Ok(())
    }

    /// Marks the facts of a new lot that only stand in: its place is where the goods were sent from, and its day is
    /// that of the arrival unless the receipt states when they were made.
    const fn stocktaking(&self) -> Stocktaking {
        Stocktaking {
            day: self.entry.made.is_none(),
            place: true,
        }
    }

    /// Goods that came without a lot number get that of their shipment.
    fn carton_number(&self, line: &Line) -> String {
        if line.number.is_empty() {
            number_of(&self.delivery.shipment)
        } else {
            line.number.clone()
        }
    }

    /// Makes a bought-in lot. A surplus takes the origin and the expiry date of the supplier's lot, `stated`.
    fn make(&mut self, article: &Article, line: &Line, received: i64, stated: Option<&Subject>) -> Result<Subject> {
        let workspace = self.plan.after();
        let pending = workspace.pending();
        let mut origin = self.entry.origin.clone();
        let mut expires = None;
        if let Some(lot) = stated
            && let Some(state) = pending.state(lot)?
        {
            origin = origin::lot_origin(&pending, lot, &state)?.or(origin);
            expires = expiry::of(&pending, lot)?;
        }
        if origin.is_none() {
            origin = origin::of_product(&pending, &article.our_product)?;
        }
        let view = shipment_view(&pending, &self.delivery.shipment)?;
        let number = self.carton_number(line);
        let new = new_delivery(workspace, &article.our_product, &number, &mut self.taken_numbers)?;
        let made = LotMade {
            number: new.number,
            product: article.our_product.clone(),
            quantity: article.quantity(received),
            net_grams: None,
            place: Some(view.legs.first().ok_or(ErrorCode::BadRecord)?.from.clone()),
            at: Some(self.entry.made.as_ref().unwrap_or(self.at).clone()),
            counted: None,
            origin: origin.ok_or_else(|| ErrorCode::PurchaseOrigin.at("origin").with("value", &number))?,
            maker: Some(view.consignor),
            serials: None,
            brought: None,
        };
        self.changes.extend(self.stocktaking().lot_records(workspace, made)?);
        self.changes.extend(new.changes);
        // The subject may have been that of a void lot with an expiry date.
        if expiry::of(&pending, &new.lot)? != expires {
            self.changes.push(expiry::change(&new.lot, expires));
        }
        let lacks_supplier_number = number == number_of(&self.delivery.shipment);
        // Without the supplier's number, nobody can tell which of its lots these goods come from.
        if lacks_supplier_number {
            self.changes.push(may_hold(workspace, &new.lot, BTreeSet::new())?);
        }
        Ok(new.lot)
    }

    /// The lots that no line names did not arrive: ours are voided, and the supplier's are noted with zero.
    fn add_absent_lots(&mut self, article: &Article) -> Result<()> {
        let delivery = self.delivery;
        for lot in delivery.lots_of(article).filter(|lot| !lot.is_for_others()) {
            match &lot.stock {
                Some(stock) if self.is_noted(&stock.lot) => {}
                Some(stock) if lot.source == LotSource::Typed => void(self.plan, &stock.lot)?,
                Some(stock) => self.note(article, stock, Amounts::default()),
                None => {}
            }
        }
        Ok(())
    }
}

/// The refusal to accept less than the quantity `used`. It names the last record that took from the stock.
pub(super) fn used_refusal(workspace: &Workspace, stock: &Stock, number: &str, used: &str) -> Result<UserError> {
    let error = ErrorCode::PurchaseUsed
        .at("lines")
        .with("value", number)
        .with("expected", used);
    let history = workspace
        .pending()
        .history(stock.received_in.as_ref().unwrap_or(&stock.lot))?;
    for decoded in history.iter().rev() {
        let takes_from_stock = uses(&decoded.payload)
            .iter()
            .any(|taken| Stock::new(taken.goods, taken.received_in) == *stock);
        if takes_from_stock && matches!(decoded.payload, Payload::Packed(_) | Payload::Processed(_)) {
            return Step::read(workspace, &decoded.stored.record.id())?.in_the_way(workspace, error);
        }
    }
    Ok(error)
}

pub(super) fn void(plan: &mut Plan, lot: &Subject) -> Result<()> {
    plan.take_back(&lot_state(plan.after(), lot)?.founded)
}

/// Adds the steps after which the stock is what the entry accepts. Returns its lines, each with its lot.
pub(super) fn book(plan: &mut Plan, delivery: &Delivery<'_>, entry: &Entry) -> Result<Vec<Line>> {
    let at = entry.at.as_ref().ok_or_else(|| ErrorCode::SalesMissing.at("day"))?;
    let mut booking = Booking {
        plan,
        delivery,
        entry,
        at,
        lines: Vec::new(),
        changes: Vec::new(),
        taken_numbers: BTreeSet::new(),
    };
    let mut lines = entry.lines.clone();
    for article in &delivery.purchase.articles {
        for line in lines.iter_mut().filter(|line| line.product == article.product) {
            line.lot = booking.add_line(article, line)?;
        }
        booking.add_absent_lots(article)?;
    }
    let receipt = Receipt {
        order: entry.order.clone(),
        at: at.clone(),
        lines: booking.lines,
    };
    let changes = booking.changes;
    plan.add(changes)?;
    let is_stored = match &delivery.receipt {
        Some(stored) => *stored == receipt,
        None => receipt.lines.is_empty(),
    };
    if !is_stored {
        plan.add(receipts::change(plan.after(), &delivery.shipment, &receipt)?)?;
    }
    Ok(lines)
}
