//! Reads one delivery of a purchase: its lots, whether packed by a member, advised by file or typed in the receipt, and
//! what the receipt says of each. *Untracked* goods are received without lots. An *article* is one ordered product.

use super::entry::{Entry, FormerEntry, Line, line_of, total};
use super::expected::{divide, purchases_of, stated_goods};
use super::purchase::{Amounts, Article, Purchase};
use super::types::LotSource;
use crate::shipments::orders_of;
use crate::shipments::steps::shipment_state;
use base::error::Result;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::products::articles::units_fit;
use goods::supply_chain::receiving::receipts::{self, Receipt};
use goods::supply_chain::stocks::Stock;
use ledger::Subject;
use systems::State;
use systems::shared::goods::{EventTime, Quantity};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// A lot of the ledger in a delivery. Amounts are millionths of the ordered unit.
#[derive(Clone, Debug)]
pub(super) struct DeliveredLot {
    /// The product as the purchase names it.
    pub product: Subject,
    /// None for untracked goods.
    pub stock: Option<Stock>,
    pub number: String,
    pub source: LotSource,
    /// The quantity of the lot that is meant for this purchase.
    pub sent: i64,
    /// The lot's quantity in the shipment, less what the receipts of other purchases have taken.
    pub available: i64,
    /// What the receipt says, if it names the lot.
    pub found: Option<Amounts>,
}

impl DeliveredLot {
    pub fn subject(&self) -> Option<&Subject> {
        self.stock.as_ref().map(|stock| &stock.lot)
    }

    /// Whether the shipment carries this lot only for other purchases.
    pub const fn is_for_others(&self) -> bool {
        self.sent == 0 && self.found.is_none()
    }

    /// What it adds to the usable stock once it has arrived. A surplus is not included: it becomes a lot of our own.
    pub fn booked(&self) -> i64 {
        self.found
            .map_or(self.sent, |found| found.received.min(self.available) - found.rejected)
    }
}

pub(super) struct Delivery<'a> {
    pub purchase: &'a Purchase,
    pub shipment: Subject,
    /// The supplier's lots first, then those that the receipt has made.
    pub lots: Vec<DeliveredLot>,
    /// The stored receipt by lot, from which the stock is calculated.
    pub receipt: Option<Receipt>,
    /// Whether another purchase has a receipt of the same shipment.
    pub has_other_receipts: bool,
    pub entry: Entry,
    /// The entries since the last void, the newest first.
    versions: Vec<Entry>,
}

/// What these receipts say of one stock; `None` if none of them names it.
fn found_in<'a>(receipts: impl IntoIterator<Item = &'a Receipt>, stock: &Stock, article: &Article) -> Option<Amounts> {
    let lines = receipts.into_iter().flat_map(|receipt| &receipt.lines);
    lines
        .filter(|line| line.lot == stock.lot && line.received_in == stock.received_in)
        .map(|line| Amounts::of(&line.received, &line.rejected, article.unit))
        .reduce(Amounts::plus)
}

impl<'a> Delivery<'a> {
    pub fn load(workspace: &Workspace, purchase: &'a Purchase, shipment: &Subject) -> Result<Self> {
        let pending = workspace.pending();
        let order = &purchase.subject;
        let (mut own, others): (Vec<_>, Vec<_>) = receipts::read(&pending, shipment)?
            .into_iter()
            .partition(|receipt| receipt.order == *order);
        let versions = Entry::versions(&pending, order, shipment)?;
        let has_entry = !versions.is_empty();
        let mut delivery = Self {
            purchase,
            shipment: shipment.clone(),
            lots: Vec::new(),
            receipt: own.pop(),
            has_other_receipts: !others.is_empty(),
            entry: versions.last().cloned().unwrap_or_else(|| Entry::empty(order)),
            versions: Vec::from_iter(versions.into_iter().rev().take_while(|entry| entry.at.is_some())),
        };
        delivery.add_stated_lots(&pending, &others)?;
        for line in delivery.receipt.clone().iter().flat_map(|receipt| &receipt.lines) {
            // A lot that was not packed in the shipment is either advised, and so known already, or typed.
            if line.received_in.is_none() {
                delivery.add_typed_lot(&pending, &line.lot)?;
            }
        }
        // A receipt of release 0.2.0 has no entry, so its lots and origin are read from the form of that release.
        if !has_entry && let Some(former) = FormerEntry::read(&pending, order, shipment)? {
            for booked in former.lots {
                // A lot that was replaced lives on under another number.
                if !delivery.add_typed_lot(&pending, &booked.lot)? {
                    delivery.entry.untracked.insert(booked.product);
                }
            }
            delivery.entry.origin = Some(former.origin);
            delivery.entry.made = Some(former.at).filter(|made| Some(made) != delivery.arrived());
        }
        Ok(delivery)
    }

    /// Adds the lots that the supplier has packed or advised. `others` are other purchases' receipts of the shipment.
    fn add_stated_lots(&mut self, pending: &PendingView<'_>, others: &[Receipt]) -> Result<()> {
        let workspace = pending.workspace;
        let stated = stated_goods(pending, &self.shipment)?;
        let joint_purchases;
        let purchases = if orders_of(workspace, &self.shipment)?.len() > 1 {
            joint_purchases = purchases_of(workspace, &self.shipment)?;
            joint_purchases.as_slice()
        } else {
            std::slice::from_ref(self.purchase)
        };
        let mut shares = divide(workspace, &self.shipment, stated.clone(), purchases)?;
        shares.retain(|share| share.order.as_ref() == Some(&self.purchase.subject));
        for goods in stated {
            let Some(article) = goods.article_in(self.purchase) else {
                continue;
            };
            let share = shares
                .iter()
                .find(|share| share.lot == goods.lot && share.product == article.product);
            let received_in = (goods.source == LotSource::Packed).then_some(&self.shipment);
            let stock = goods.lot.as_ref().map(|lot| Stock::new(lot, received_in));
            let taken = stock.as_ref().and_then(|stock| found_in(others, stock, article));
            self.lots.push(DeliveredLot {
                product: article.product.clone(),
                sent: share.map_or(0, |share| share.sent.millionths_in(article.unit)),
                available: (goods.sent.millionths_in(article.unit) - taken.unwrap_or_default().received).max(0),
                found: stock.as_ref().and_then(|stock| found_in(&self.receipt, stock, article)),
                stock,
                number: goods.number,
                source: goods.source,
            });
        }
        Ok(())
    }

    /// Adds a lot that the receipt has made. Returns false if the lot is void or fits no line of the purchase.
    fn add_typed_lot(&mut self, pending: &PendingView<'_>, lot: &Subject) -> Result<bool> {
        if self.lot(lot).is_some() {
            return Ok(true);
        }
        let state = pending.state(lot)?;
        let Some(State::Lot(state)) = state.as_deref() else {
            return Ok(false);
        };
        // A lot's links name its product. If that is not ordered, the entry's line tells what the lot was received as.
        let mut article = state.links.iter().find_map(|link| self.purchase.article(link));
        if article.is_none()
            && let Some(line) = line_of(pending, &self.entry.lines, lot)?
        {
            article = self
                .purchase
                .article(&line.product)
                .filter(|ordered| units_fit(ordered.unit, state.unit));
        }
        let Some(article) = article.filter(|_| !state.void) else {
            return Ok(false);
        };
        let stock = Stock::new(lot, None);
        let made = Quantity::from_millionths(state.made, state.unit).millionths_in(article.unit);
        self.lots.push(DeliveredLot {
            product: article.product.clone(),
            number: carton_number(pending, lot)?,
            source: LotSource::Typed,
            sent: made,
            available: made,
            found: found_in(&self.receipt, &stock, article),
            stock: Some(stock),
        });
        Ok(true)
    }

    pub fn lot(&self, subject: &Subject) -> Option<&DeliveredLot> {
        self.lots.iter().find(|lot| lot.subject() == Some(subject))
    }

    pub fn lots_of<'b>(&'b self, article: &'b Article) -> impl Iterator<Item = &'b DeliveredLot> {
        self.lots.iter().filter(|lot| lot.product == article.product)
    }

    /// Whether its goods become ours on the ledger by the shipment itself.
    pub fn is_packed_for_us(&self, workspace: &Workspace) -> Result<bool> {
        let has = |source| self.lots.iter().any(|lot| lot.source == source);
        let is_for_us = shipment_state(workspace, &self.shipment)?.consignee == self.purchase.view.buyer;
        Ok(has(LotSource::Packed) || (has(LotSource::Untracked) && is_for_us))
    }

    /// When the goods arrived; none before the receipt.
    pub fn arrived(&self) -> Option<&EventTime> {
        let counted = self.purchase.counts.get(&self.shipment).map(|count| &count.at);
        self.entry.at.as_ref().or(counted)
    }

    /// What was received of a product. A count on the order that differs from the entry overrides it.
    pub fn found(&self, article: &Article) -> Amounts {
        let entered = total(&self.entry.lines, article);
        match self.purchase.counted(&self.shipment, article) {
            Some(counted) if counted != self.entry.on_order(article) => counted,
            _ => entered,
        }
    }

    /// Whether a product of this delivery is received without lots.
    pub fn is_untracked(&self, article: &Article) -> bool {
        if self.lots_of(article).next().is_some() {
            return self.lots_of(article).any(|lot| lot.stock.is_none());
        }
        // A new lot needs a country of origin, so goods that were received without one have no lots.
        let makes_no_lots = self.entry.origin.is_none() && self.found(article).received > 0;
        makes_no_lots || self.entry.untracked.contains(&article.product)
    }

    /// A line for each carton number of a product.
    pub fn lines_with(&self, article: &Article, amounts: impl Fn(&DeliveredLot) -> Amounts) -> Vec<Line> {
        let mut lines: Vec<Line> = Vec::new();
        for lot in self.lots_of(article).filter(|lot| !lot.is_for_others()) {
            if lines.iter().all(|line| line.number != lot.number) {
                let same = self.lots_of(article).filter(|other| other.number == lot.number);
                let sum = Amounts::sum(same.map(&amounts));
                lines.push(Line::new(article, lot.subject(), &lot.number, sum));
            }
        }
        lines
    }

    /// The lines by which the stock of a product is booked.
    pub fn booked_lines(&self, article: &Article) -> Vec<Line> {
        self.lines_with(article, |lot| lot.found.unwrap_or(Amounts::all_accepted(lot.sent)))
    }

    /// Divides what was received of a product among its lots; `None` if only a person knows how.
    pub fn lines_by_lot(&self, article: &Article) -> Option<Vec<Line>> {
        let found = self.found(article);
        // Amounts are negative where an older release has stored the recount of all shipments on one of them.
        if found.rejected < 0 || found.accepted() < 0 {
            return None;
        }
        let booked = self.booked_lines(article);
        if total(&booked, article) == found {
            return Some(booked);
        }
        if found.received == 0 {
            return Some(self.lines_with(article, |_| found));
        }
        // An entry with the same total tells the lots, as after the void of a recount.
        if let Some(entry) = self.versions.iter().find(|entry| total(&entry.lines, article) == found) {
            let own = entry.lines.iter().filter(|line| line.product == article.product);
            let renumbered = own.map(|line| {
                let lot = line.lot.as_ref().and_then(|lot| self.lot(lot));
                let number = lot.map_or(&line.number, |lot| &lot.number);
                Line::new(article, lot.and_then(DeliveredLot::subject), number, line.amounts())
            });
            return Some(renumbered.collect());
        }
        // Without a second lot there is nothing to divide. Several lots are known only if everything came as sent.
        match booked.as_slice() {
            [] => Some(vec![Line::new(article, None, "", found)]),
            [only] => Some(vec![Line::new(article, only.lot.as_ref(), &only.number, found)]),
            _ => {
                let as_sent = self.lines_with(article, |lot| Amounts::all_accepted(lot.sent));
                (total(&as_sent, article) == found).then_some(as_sent)
            }
        }
    }

    /// The lines of the receipt, as far as they are known.
    pub fn standing_lines(&self, article: &Article) -> Vec<Line> {
        self.lines_by_lot(article).unwrap_or_else(|| self.booked_lines(article))
    }
}
