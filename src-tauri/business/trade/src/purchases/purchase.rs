//! A purchase with what the ledger has counted of each of its shipments, by product.
//!
//! A *count* is a `GoodsReceived` record on the order. The rules may accept it only later than the receipt was entered,
//! so `counted` is what the ledger says, and `found` adds the receipts that still wait.

use super::entry::{Entry, Line, total};
use crate::orders::opening::OpeningQuantities;
use crate::orders::query::load_order;
use crate::orders::rest::Outstanding;
use base::error::{ErrorCode, Result};
use goods::supply_chain::products::articles::our_product;
use ledger::{Hash, Subject};
use std::collections::BTreeMap;
use systems::Payload;
use systems::marketplace::records::{Received, ReceivedLine};
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

/// What was received and rejected of a product, in millionths of the ordered unit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Amounts {
    /// Rejected goods included.
    pub received: i64,
    pub rejected: i64,
}

impl Amounts {
    pub fn of(received: &Quantity, rejected: &Quantity, unit: Unit) -> Self {
        Self {
            received: received.millionths_in(unit),
            rejected: rejected.millionths_in(unit),
        }
    }

    pub const fn all_accepted(received: i64) -> Self {
        Self { received, rejected: 0 }
    }

    pub const fn accepted(self) -> i64 {
        self.received.saturating_sub(self.rejected)
    }

    pub const fn plus(self, other: Self) -> Self {
        Self {
            received: self.received.saturating_add(other.received),
            rejected: self.rejected.saturating_add(other.rejected),
        }
    }

    pub const fn minus(self, other: Self) -> Self {
        Self {
            received: self.received.saturating_sub(other.received),
            rejected: self.rejected.saturating_sub(other.rejected),
        }
    }

    pub fn sum(all: impl IntoIterator<Item = Self>) -> Self {
        all.into_iter().fold(Self::default(), Self::plus)
    }
}

/// A line of a purchase.
pub(super) struct Article {
    /// The product as the purchase names it, which may be the supplier's.
    pub product: Subject,
    pub our_product: Subject,
    pub unit: Unit,
    pub ordered: i64,
    /// What the order has counted, over all shipments.
    pub counted: Amounts,
    /// `counted`, plus receipts that the order has not counted yet and deliveries from before it was imported.
    pub found: Amounts,
}

impl Article {
    pub fn quantity(&self, millionths: i64) -> Quantity {
        Quantity::from_millionths(millionths, self.unit)
    }

    /// What is still to be delivered, including replacements for rejected goods.
    pub fn open(&self) -> i64 {
        (self.ordered - self.found.accepted()).max(0)
    }

    fn ledger_line(&self, amounts: Amounts) -> ReceivedLine {
        ReceivedLine {
            product: self.product.clone(),
            received: self.quantity(amounts.received),
            rejected: (amounts.rejected > 0).then(|| self.quantity(amounts.rejected)),
        }
    }
}

/// The count of one shipment on the order, after all recounts.
pub(super) struct Count {
    /// The record of the first count.
    pub record: Hash,
    pub at: EventTime,
    pub products: BTreeMap<Subject, Amounts>,
}

pub(super) struct Purchase {
    pub subject: Subject,
    pub view: OrderView,
    pub articles: Vec<Article>,
    pub shipments: Vec<Subject>,
    /// By shipment.
    pub counts: BTreeMap<Subject, Count>,
    /// The receipts that the order has not counted yet, by shipment.
    uncounted: BTreeMap<Subject, Vec<Line>>,
}

/// Whether we are the buyer of an order.
pub(super) fn is_purchase(workspace: &Workspace, order: &Subject) -> Result<bool> {
    let state = workspace.pending().state(order)?;
    let facts = state.as_ref().and_then(|state| state.order());
    Ok(facts.is_some_and(|facts| *facts.buyer == PartyRef::Party(workspace.party())))
}

fn read_counts(pending: &PendingView<'_>, order: &Subject) -> Result<BTreeMap<Subject, Count>> {
    let mut counts = BTreeMap::new();
    for decoded in pending.history(order)? {
        let Payload::GoodsReceived(receipt) = &decoded.payload else {
            continue;
        };
        let count = counts.entry(receipt.shipment.clone()).or_insert_with(|| Count {
            record: decoded.stored.record.id(),
            at: receipt.at.clone(),
            products: BTreeMap::new(),
        });
        for (product, received, rejected) in receipt.quantity_deltas() {
            let sum = count.products.entry(product.clone()).or_default();
            *sum = sum.plus(Amounts { received, rejected });
        }
    }
    Ok(counts)
}

impl Purchase {
    pub fn load(workspace: &Workspace, order: &Subject) -> Result<Self> {
        let view = load_order(workspace, order)?;
        if view.buyer != PartyRef::Party(workspace.party()) {
            return Err(ErrorCode::PurchaseNotOurs.at("order").with("value", &view.number));
        }
        let pending = workspace.pending();
        let shipments = Vec::from_iter(view.shipments.iter().map(|sent| sent.subject.clone()));
        let counts = read_counts(&pending, order)?;
        let mut uncounted = BTreeMap::<Subject, Vec<Line>>::new();
        for shipment in shipments.iter().filter(|shipment| !counts.contains_key(*shipment)) {
            let newest = if_on_this_device(Entry::versions(&pending, order, shipment))?
                .unwrap_or_default()
                .pop();
            if let Some(entry) = newest.filter(|entry| entry.at.is_some()) {
                uncounted.insert(shipment.clone(), entry.lines);
            }
        }
        let opening = OpeningQuantities::of(workspace, &view)?;
        let mut articles = Vec::new();
        for line in &view.lines {
            let product = line.product.clone();
            let unit = line.ordered.unit;
            let counted = Amounts::of(&line.received, &line.rejected, unit);
            let mut article = Article {
                our_product: our_product(&pending, &product)?,
                product,
                unit,
                ordered: line.ordered.millionths_in(unit),
                counted,
                found: counted,
            };
            article.found.received += opening.delivered(&line.product);
            for lines in uncounted.values() {
                article.found = article.found.plus(total(lines, &article));
            }
            articles.push(article);
        }
        Ok(Self {
            subject: order.clone(),
            shipments,
            counts,
            uncounted,
            articles,
            view,
        })
    }

    pub fn outstanding(&self) -> Outstanding {
        let open = self.articles.iter().map(|article| article.quantity(article.open()));
        Outstanding::of_purchase(&self.view, open.collect())
    }

    /// The line of a product, given as the purchase names it or as our own product.
    pub fn article(&self, product: &Subject) -> Option<&Article> {
        let named = self.articles.iter().find(|article| article.product == *product);
        named.or_else(|| self.articles.iter().find(|article| article.our_product == *product))
    }

    pub const fn is_from_member(&self) -> bool {
        matches!(self.view.seller, PartyRef::Party(_))
    }

    /// What is counted of a product in one shipment.
    pub fn counted(&self, shipment: &Subject, article: &Article) -> Option<Amounts> {
        let count = self.counts.get(shipment)?;
        Some(count.products.get(&article.product).copied().unwrap_or_default())
    }

    /// What the receipt of one shipment says of a product, whether or not the order has counted it.
    pub fn found(&self, shipment: &Subject, article: &Article) -> Option<Amounts> {
        let entered = self.uncounted.get(shipment).map(|lines| total(lines, article));
        self.counted(shipment, article).or(entered)
    }

    /// The count or recount after which the order has the amounts `found` for a shipment; `None` if it has them
    /// already.
    pub fn count_record(
        &self,
        shipment: &Subject,
        at: &EventTime,
        found: impl Fn(&Article) -> Amounts,
    ) -> Option<Received> {
        let is_recount = self.counts.contains_key(shipment);
        let mut lines = Vec::new();
        let mut instead = Vec::new();
        for article in &self.articles {
            let change = found(article).minus(self.counted(shipment, article).unwrap_or_default());
            if change != Amounts::default() {
                // A recount states the totals of the whole order.
                let before = if is_recount {
                    article.counted
                } else {
                    Amounts::default()
                };
                lines.push(article.ledger_line(before.plus(change)));
                instead.push(article.ledger_line(before));
            }
        }
        // A first count is signed even if nothing has arrived.
        if lines.is_empty() && !is_recount {
            lines.push(self.articles.first()?.ledger_line(Amounts::default()));
        }
        (!lines.is_empty()).then(|| Received {
            order: self.subject.clone(),
            shipment: shipment.clone(),
            lines,
            instead: is_recount.then_some(instead),
            at: at.clone(),
            parts: None,
        })
    }
}
