//! Takes goods that have left from the lots that a person names. Recalled and expired lots can be named too.
//! A *stock* is what we hold of one lot from one receipt. If a count has found goods missing since they left, naming
//! their lot explains that shortfall instead of deducting them twice.

use super::types::NamedLot;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::lot_identity::has_number;
use goods::supply_chain::products::articles::our_product;
use goods::supply_chain::stock_books::shelves::labelled_lot;
use goods::supply_chain::stocks::Stock;
use ledger::{Subject, Time};
use std::collections::BTreeMap;
use systems::logistics::records::{Content, Package};
use systems::shared::goods::{Quantity, Unit};
use systems::{HasSubjectType, State, SubjectType};
use trade::shipments::catalogue::plus;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::read_model;

/// A stock of ours. Amounts are in millionths of its unit.
#[derive(Clone)]
pub(super) struct Held {
    pub(super) stock: Stock,
    pub(super) unit: Unit,
    pub(super) left: i64,
    pub(super) made: Option<Time>,
    /// Oldest first.
    counts: Vec<StockCount>,
}

#[derive(Clone)]
struct StockCount {
    at: Time,
    missing: i64,
}

impl Held {
    /// How much can have left this stock at `at`: what is on hand, plus what later counts found missing.
    fn available(&self, at: Time) -> i64 {
        let later = self.counts.iter().filter(|count| count.at > at);
        later
            .map(|count| count.missing.max(0))
            .fold(self.left, i64::saturating_add)
    }

    pub(super) fn can_be_named(&self) -> bool {
        self.left > 0 || self.counts.iter().any(|count| count.missing > 0)
    }
}

/// All stocks of a product, spent ones included.
pub(super) fn stocks_of(pending: &PendingView<'_>, product: &Subject) -> Result<Vec<Held>> {
    let model = read_model::current(pending.workspace, read_model::STOCK_TYPES)?;
    let mut all = Vec::new();
    for balance in model.stock_balances(&our_product(pending, product)?, true)? {
        let stock = Stock::new(&balance.lot, balance.received_in.as_ref());
        let made = match pending.state(&stock.lot)?.as_deref() {
            Some(State::Lot(lot)) => Some(lot.at),
            _ => None,
        };
        let entries = stock.entries(pending)?.into_iter();
        let counts = entries.filter(|(_, entry)| entry.counted.is_some());
        all.push(Held {
            counts: counts
                .map(|(_, entry)| StockCount {
                    at: entry.at.time,
                    missing: entry.taken(),
                })
                .collect(),
            stock,
            unit: balance.unit,
            left: balance.millionths,
            made,
        });
    }
    all.order_by_key(|held| held.made);
    Ok(all)
}

/// The stocks of one product.
#[derive(Clone)]
struct Choice {
    /// A person has named lots of this product, and `stocks` holds only those.
    is_named: bool,
    stocks: Vec<Held>,
}

/// A working copy of our stocks by product, from which shipped goods are deducted while their records are built.
#[derive(Default)]
pub(super) struct Shelf {
    by_product: BTreeMap<Subject, Choice>,
}

/// What was taken from the shelf for one packing. It decides the time of the packing and how it is signed.
pub(super) struct Taken {
    pub(super) left_at: Time,
    /// The youngest lot, and when it was made.
    pub(super) youngest: Option<(Time, Subject)>,
    pub(super) is_counted_since: bool,
    pub(super) has_returns: bool,
    pub(super) replaces_packing: bool,
    /// The product of each lot.
    pub(super) products: BTreeMap<Subject, Subject>,
}

impl Taken {
    pub(super) const fn at(left_at: Time) -> Self {
        Self {
            left_at,
            youngest: None,
            is_counted_since: false,
            has_returns: false,
            replaces_packing: false,
            products: BTreeMap::new(),
        }
    }
}

impl Shelf {
    /// Puts a product on the shelf: the stocks of its named lots in the order given or, if none is named, all of them.
    pub(super) fn add_product(
        &mut self,
        pending: &PendingView<'_>,
        product: &Subject,
        lots: &[NamedLot],
    ) -> Result<()> {
        if self.by_product.contains_key(product) {
            return Ok(());
        }
        let mut all = stocks_of(pending, product)?;
        all.retain(Held::can_be_named);
        let mut stocks = Vec::<Held>::new();
        for named in lots.iter().filter(|named| named.product == *product) {
            let mut is_found = false;
            for held in &all {
                if has_number(pending, &labelled_lot(pending, &held.stock.lot)?, &named.lot)? {
                    is_found = true;
                    if stocks.iter().all(|known| known.stock != held.stock) {
                        stocks.push(held.clone());
                    }
                }
            }
            if !is_found {
                let error = ErrorCode::UnknownLotNotHeld.at("lots").with("value", &named.lot);
                return Err(error.with("product", number_of(product)));
            }
        }
        let is_named = !stocks.is_empty();
        let stocks = if is_named { stocks } else { all };
        self.by_product.insert(product.clone(), Choice { is_named, stocks });
        Ok(())
    }

    /// A copy of these products' stocks, to try a packing on.
    pub(super) fn part<'a>(&self, products: impl Iterator<Item = &'a Subject>) -> Self {
        let copies = products.filter_map(|product| Some((product.clone(), self.by_product.get(product)?.clone())));
        Self {
            by_product: copies.collect(),
        }
    }

    pub(super) fn update(&mut self, part: Self) {
        self.by_product.extend(part.by_product);
    }

    pub(super) fn is_named(&self, product: &Subject) -> bool {
        self.by_product.get(product).is_some_and(|choice| choice.is_named)
    }

    /// Takes a quantity from the named lots of a product or, if none is named, from the lot on the pick list.
    pub(super) fn deduct(
        &mut self,
        product: &Subject,
        quantity: &Quantity,
        picked: Option<&Subject>,
        taken: &mut Taken,
    ) -> Result<Vec<Content>> {
        let is_named = self.is_named(product);
        let stocks = self
            .by_product
            .get_mut(product)
            .into_iter()
            .flat_map(|choice| &mut choice.stocks);
        let mut needed = quantity.clone();
        let mut contents = Vec::new();
        for held in stocks.filter(|held| is_named || picked == Some(&held.stock.lot)) {
            let wanted = needed.millionths_in(held.unit);
            let share = wanted.min(held.available(taken.left_at));
            if share <= 0 {
                continue;
            }
            needed = Quantity::from_millionths(wanted - share, held.unit);
            // A later count has already deducted these goods, so they explain its shortfall and the stock stays.
            if let Some(count) = held.counts.iter_mut().find(|count| count.at > taken.left_at) {
                count.missing -= share;
                taken.is_counted_since = true;
            } else {
                held.left -= share;
            }
            let lot = held.stock.lot.clone();
            taken.youngest = taken.youngest.take().max(held.made.map(|made| (made, lot.clone())));
            taken.products.insert(lot.clone(), product.clone());
            contents.push(Content {
                subject: lot,
                quantity: Quantity::from_millionths(share, held.unit),
                received_in: held.stock.received_in.clone(),
            });
        }
        if needed.value > 0 {
            let code = if is_named {
                ErrorCode::UnknownLotShort
            } else {
                ErrorCode::UnknownLotUnnamed
            };
            return Err(code.at("lots").with("product", number_of(product)));
        }
        Ok(contents)
    }

    /// The same cartons with the named lots. A range is split where a lot runs out.
    pub(super) fn refill(
        &mut self,
        range: &Package,
        products: &BTreeMap<Subject, Subject>,
        taken: &mut Taken,
    ) -> Result<Vec<Package>> {
        let mut packages = Vec::<Package>::new();
        for mark in range.marks() {
            let mut contents = Vec::new();
            for picked in &range.contents {
                let product = products.get(&picked.subject).unwrap_or(&picked.subject);
                // Contents that are no lot, such as serial items, stay as picked unless lots are named for their
                // product.
                if picked.subject.is_a(SubjectType::Lot) || self.is_named(product) {
                    let found = self.deduct(product, &picked.quantity, Some(&picked.subject), taken)?;
                    for content in found {
                        add_content(&mut contents, content);
                    }
                } else {
                    contents.push(picked.clone());
                }
            }
            add_carton(&mut packages, range, mark, contents);
        }
        Ok(packages)
    }
}

/// Appends a carton to the last part of its range if the contents are equal, and otherwise starts a new part.
pub(super) fn add_carton(parts: &mut Vec<Package>, range: &Package, mark: String, contents: Vec<Content>) {
    match parts.last_mut().filter(|last| last.contents == contents) {
        Some(last) => last.count = Some(last.count() + 1),
        None => parts.push(Package {
            mark,
            contents,
            count: None,
            ..range.clone()
        }),
    }
}

pub(super) fn add_content(contents: &mut Vec<Content>, new: Content) {
    let is_same = |known: &&mut Content| known.subject == new.subject && known.received_in == new.received_in;
    match contents.iter_mut().find(is_same) {
        Some(known) => known.quantity = plus(&known.quantity, &new.quantity),
        None => contents.push(new),
    }
}
