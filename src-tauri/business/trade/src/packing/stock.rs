//! Allocates our own and received lots to cartons, as the rows name them or else in picking order, and makes a lot
//! for unrecorded goods.
//!
//! A packing calls `load`, then `reserve` for the rows that name a lot, `cover` for what is short, and `pack` for each
//! range of cartons. Picking order is the order in which a product's lots are used up. A lot's carton number is the lot
//! number that is printed on its cartons, which is what users type.

mod for_consumers;
mod held_back;
mod items;
mod recalled;

use super::checks::package;
use super::rows::Cartons;
use super::types::LotToMake;
use crate::shipments::catalogue::{Catalogue, plus};
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use goods::supply_chain::inventory::picking::{self, Candidate, Obstacle, Priority};
use goods::supply_chain::late_entries::making_day;
use goods::supply_chain::lot_identity::{carton_number, has_number, same_lots};
use goods::supply_chain::lots::origin::lot_origin;
use goods::supply_chain::products::articles::{our_product, stock_product};
use goods::supply_chain::stock_books::shelves::labelled_lot;
use goods::supply_chain::stocks;
use ledger::{Subject, Time};
use recalled::RecalledLot;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use systems::logistics::records::{Content, Package};
use systems::shared::goods::{EventTime, Quantity, Unit};
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;
use workspace::signing::late_entry::{self, LaterCount};

/// Characters of the shipment's number that begin the number of a new lot, which may have 60.
const NUMBER_PREFIX: usize = 50;

/// A lot that can be packed.
#[derive(Clone)]
struct StockLot {
    lot: Subject,
    /// For a surplus or a single item: the lot whose number is on its labels.
    found_with: Option<Subject>,
    /// The shipment that brought it, if it was bought or returned.
    received_in: Option<Subject>,
    priority: Priority,
    /// The lot's own unit.
    unit: Unit,
    /// In millionths of the product's unit.
    left: i64,
}

impl StockLot {
    fn labelled(&self) -> &Subject {
        self.found_with.as_ref().unwrap_or(&self.lot)
    }

    /// `amount` is in millionths of `unit`.
    fn content(&self, amount: i64, unit: Unit) -> Content {
        let in_its_unit = Quantity::from_millionths(amount, unit).millionths_in(self.unit);
        Content {
            subject: self.lot.clone(),
            quantity: Quantity::from_millionths(in_its_unit, self.unit),
            received_in: self.received_in.clone(),
        }
    }
}

/// Why a lot is packed only if a row names it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    Expired,
    /// It may hold recalled goods.
    Suspected,
}

/// The lots that can be packed.
#[derive(Clone, Default)]
pub struct Stock {
    /// By product, in picking order.
    free: BTreeMap<Subject, VecDeque<StockLot>>,
    /// What is set aside for rows that name a lot, by product and number. A lot may have come in several shipments.
    named: BTreeMap<(Subject, String), VecDeque<StockLot>>,
    /// By product, the lots that are left out because their last inspection failed.
    failed: BTreeMap<Subject, Vec<StockLot>>,
    /// By product, the expired lots with their expiry dates. They are packed only if a row names them.
    expired: BTreeMap<Subject, Vec<(StockLot, NaiveDate)>>,
    /// By product, the lots that may hold recalled goods, with their carton numbers. A row must name these too.
    suspected: BTreeMap<Subject, Vec<(StockLot, String)>>,
    /// By product.
    recalled: BTreeMap<Subject, Vec<RecalledLot>>,
    /// By product, the stock counts after the packing's date that found a shortage, which the packing may explain.
    short_counts: BTreeMap<Subject, Vec<LaterCount>>,
    /// The lots that can be picked although they are dated after the packing. See [`Self::redating`].
    made_later: BTreeSet<Subject>,
    /// When the youngest of the lots that were taken was made.
    youngest: Option<Time>,
    has_released_blocked: bool,
}

/// The product under which a stock is packed: the lot's product if the catalogue has it, or else our matching article.
fn product_in(pending: &PendingView<'_>, catalogue: &Catalogue, found: &Candidate) -> Result<Option<Subject>> {
    let Some(product) = found
        .state
        .links()
        .into_iter()
        .find(|link| link.is_a(SubjectType::Product))
    else {
        return Ok(None);
    };
    Ok(Some(match &found.stock.received_in {
        // Bought goods name the supplier's product, while our orders usually name our own article for it.
        _ if catalogue.article(&product).is_some() => product,
        Some(shipment) => stock_product(pending, shipment, &found.stock.lot, &product)?,
        None => our_product(pending, &product)?,
    }))
}

/// Whether a lot bears the number of one that was made because the stock did not cover this shipment.
#[must_use]
pub fn is_made_for(lot: &Subject, shipment: &Subject) -> bool {
    let number = number_of(lot);
    let prefix: String = number_of(shipment).chars().take(NUMBER_PREFIX).collect();
    number
        .rsplit_once('-')
        .is_some_and(|(start, serial)| start == prefix && serial.parse::<u32>().is_ok())
}

/// The shipment for which a lot was made, to judge by its number. There may be no such shipment.
pub(super) fn stood_in_for(lot: &Subject) -> Option<Subject> {
    let number = number_of(lot);
    let (start, _) = number.rsplit_once('-')?;
    let shipment = SubjectType::Shipment.subject(&lot.owner()?, start).ok()?;
    is_made_for(lot, &shipment).then_some(shipment)
}

/// Whether the lots that match a row's number are different goods, since two firms may use the same lot number.
fn is_ambiguous(workspace: &Workspace, first: &StockLot, lots: &[&mut StockLot]) -> Result<bool> {
    let owner = first.labelled().owner();
    if lots.iter().all(|lot| lot.labelled().owner() == owner) {
        return Ok(false);
    }
    let same = same_lots(workspace, [first.labelled()])?;
    Ok(lots.iter().any(|lot| !same.contains(lot.labelled())))
}

/// The contents for which no lot is named.
pub(super) fn unnamed(range: &Cartons) -> impl Iterator<Item = &(Subject, Quantity)> {
    (range.contents.iter()).filter(|(product, _)| !range.lots.contains_key(product))
}

/// The quantity of each product in these cartons for which no lot is named, in the order of first mention.
pub(super) fn demand(cartons: &[Cartons]) -> Vec<(&Subject, Quantity)> {
    let mut sums: Vec<(&Subject, Quantity)> = Vec::new();
    let mut positions = BTreeMap::new();
    for range in cartons {
        for (product, each) in unnamed(range) {
            let all = each.millionths_in(each.unit).saturating_mul(range.count().into());
            let all = Quantity::from_millionths(all, each.unit);
            let at = *positions.entry(product).or_insert(sums.len());
            match sums.get_mut(at) {
                Some((_, sum)) => *sum = plus(sum, &all),
                None => sums.push((product, all)),
            }
        }
    }
    sums
}

impl Stock {
    /// The lots of the catalogue's products that existed at `time`, for a packing of `day`.
    pub(super) fn load(workspace: &Workspace, catalogue: &mut Catalogue, time: Time, day: NaiveDate) -> Result<Self> {
        let pending = workspace.pending();
        let mut products = BTreeSet::new();
        for product in catalogue.products() {
            products.extend([product.clone(), our_product(&pending, product)?]);
        }
        let mut stock = Self::default();
        for found in picking::candidates(workspace, &products, time, day)? {
            let Some(product) = product_in(&pending, catalogue, &found)? else {
                continue;
            };
            let Some(unit) = catalogue.article(&product).map(|article| article.unit) else {
                continue;
            };
            let is_recalled = found.is_recalled();
            let lot = found.stock.lot;
            catalogue.add_goods(lot.clone(), product.clone(), lot_origin(&pending, &lot, &found.state)?);
            stock
                .short_counts
                .entry(product.clone())
                .or_default()
                .extend(found.short_count.clone().filter(|_| !is_recalled));
            let mut priority = found.priority;
            // Its date will be corrected to that of the packing, so it is picked as if made then.
            if priority.made > time {
                priority.made = time;
                stock.made_later.insert(lot.clone());
            }
            let is_surplus = matches!(&*found.state, State::Lot(state) if state.found_with.is_some());
            let held = StockLot {
                found_with: is_surplus.then(|| labelled_lot(&pending, &lot)).transpose()?,
                lot,
                received_in: found.stock.received_in,
                priority,
                unit: found.unit,
                left: Quantity::from_millionths(found.left, found.unit).millionths_in(unit),
            };
            match found.obstacle {
                Some(obstacle @ (Obstacle::Recalled | Obstacle::RecalledLater)) => {
                    let recalled = RecalledLot {
                        held,
                        may_be_named: obstacle == Obstacle::RecalledLater,
                        short_count: found.short_count,
                    };
                    stock.recalled.entry(product).or_default().push(recalled);
                }
                // An empty lot is of no use. A recalled one is kept above, so that naming it gets the right refusal.
                _ if held.left <= 0 => {}
                Some(Obstacle::FailedInspection) => stock.failed.entry(product).or_default().push(held),
                Some(Obstacle::Expired(day)) => stock.expired.entry(product).or_default().push((held, day)),
                Some(Obstacle::Suspected) => {
                    let number = carton_number(&pending, &held.lot)?;
                    stock.suspected.entry(product).or_default().push((held, number));
                }
                None => stock.free.entry(product).or_default().push_back(held),
            }
        }
        Ok(stock)
    }

    /// The lots of a product that are left out because they have expired, each with that day.
    pub fn expired(&self, product: &Subject) -> BTreeMap<&Subject, NaiveDate> {
        let lots = self.expired.get(product).into_iter().flatten();
        lots.filter(|(held, _)| held.left > 0)
            .map(|(held, day)| (&held.lot, *day))
            .collect()
    }

    /// The carton numbers of a product's lots that are left out because a recall asks about them.
    pub fn suspected(&self, product: &Subject) -> BTreeSet<String> {
        let lots = self.suspected.get(product).into_iter().flatten();
        lots.filter(|(held, _)| held.left > 0)
            .map(|(_, number)| number.clone())
            .collect()
    }

    /// For a lot that is dated after the packing: the correction of its date, which must be signed first.
    pub(super) fn redating(&self, workspace: &Workspace, lot: &Subject, at: &EventTime) -> Result<Option<Change>> {
        if !self.made_later.contains(lot) {
            return Ok(None);
        }
        making_day::correction(workspace, &stocks::Stock::new(lot, None), at)
    }

    /// The lots that are left out because they have expired or may hold recalled goods.
    pub(super) fn doubtful(&self) -> BTreeMap<Subject, Doubt> {
        let mut lots = BTreeMap::new();
        for (held, _) in self.expired.values().flatten() {
            lots.insert(held.lot.clone(), Doubt::Expired);
        }
        for (held, _) in self.suspected.values().flatten() {
            lots.insert(held.lot.clone(), Doubt::Suspected);
        }
        lots
    }

    /// Asks the user about each later stock count whose shortage may be the goods in these cartons.
    pub(super) fn ask_about_counts(&self, workspace: &Workspace, cartons: &[Cartons]) {
        for range in cartons {
            for (product, _) in &range.contents {
                for count in self.short_counts.get(product).into_iter().flatten() {
                    if range.lots.get(product).is_none_or(|named| named.number == count.lot) {
                        late_entry::ask(workspace, count.clone());
                    }
                }
            }
        }
    }

    /// Moves the goods of the voided (`freed`) packages to the front of the picking order, so that a corrected packing
    /// takes the same lots. What the `kept` packages hold is deducted again.
    pub(super) fn prefer_freed<'a>(
        &mut self,
        catalogue: &Catalogue,
        freed: &'a [Package],
        kept: impl Iterator<Item = &'a Package>,
        made: Time,
    ) {
        // The void has already given the freed amounts back to our own lots, so they must not be added twice.
        let own = self.free.values().flatten().filter(|known| known.received_in.is_none());
        let loaded: BTreeSet<Subject> = own.map(|known| known.lot.clone()).collect();
        let changes = freed
            .iter()
            .rev()
            .map(|package| (package, true))
            .chain(kept.map(|package| (package, false)));
        for (package, is_freed) in changes {
            for Content {
                subject: lot,
                quantity,
                received_in,
            } in Vec::from_iter(package.total_contents()).into_iter().rev()
            {
                let product = catalogue.product_of(&lot);
                let Some(article) = catalogue.article(product) else {
                    continue;
                };
                let amount = quantity.millionths_in(article.unit);
                let is_loaded = received_in.is_none() && loaded.contains(&lot);
                if is_freed && received_in.is_none() {
                    self.deduct_recalled(product, &lot, amount);
                }
                let lots = self.free.entry(product.clone()).or_default();
                let at = lots
                    .iter()
                    .position(|known| known.lot == lot && known.received_in == received_in);
                if is_freed {
                    let new = StockLot {
                        lot,
                        found_with: None,
                        received_in,
                        priority: Priority::of_lot(made),
                        unit: quantity.unit,
                        left: 0,
                    };
                    let mut entry = at.and_then(|at| lots.remove(at)).unwrap_or(new);
                    entry.left += if is_loaded { 0 } else { amount };
                    lots.push_front(entry);
                } else if let Some(entry) = at.and_then(|at| lots.get_mut(at)) {
                    entry.left -= amount;
                }
            }
        }
    }

    /// How much of a product is free, in millionths of its unit.
    pub fn held(&self, product: &Subject) -> i64 {
        let lots = self.free.get(product).into_iter().flatten();
        lots.map(|lot| lot.left).fold(0, i64::saturating_add)
    }

    /// The millionths by which the free stock falls short of what is needed.
    pub(super) fn lacks(&self, product: &Subject, needed: &Quantity) -> i64 {
        (needed.millionths_in(needed.unit) - self.held(product)).max(0)
    }

    /// When the youngest lot that was packed was made.
    pub(super) const fn youngest(&self) -> Option<Time> {
        self.youngest
    }

    /// Sets aside what these cartons take from the lots that they name.
    pub(super) fn reserve(&mut self, pending: &PendingView<'_>, cartons: &[Cartons]) -> Result<()> {
        // A sheet may name each of a thousand lots, so their numbers are read once.
        let mut numbers = BTreeMap::<Subject, String>::new();
        let mut is_named = |lot: &Subject, typed: &str| -> Result<bool> {
            if !numbers.contains_key(lot) {
                numbers.insert(lot.clone(), carton_number(pending, lot)?);
            }
            Ok(numbers.get(lot).is_some_and(|number| number == typed)
                || (number_of(lot).starts_with(typed) && has_number(pending, lot, typed)?))
        };
        for range in cartons {
            for (product, each) in &range.contents {
                let Some(named) = range.lots.get(product) else { continue };
                let refusal =
                    |code: ErrorCode| code.at(&format!("rows.{}.lot", named.row)).with("value", &named.number);
                let free = self.free.get_mut(product).into_iter().flatten();
                let expired = self.expired.get_mut(product).into_iter().flatten();
                let suspected = self.suspected.get_mut(product).into_iter().flatten();
                let mut lots = Vec::new();
                for held in free
                    .chain(expired.map(|(held, _)| held))
                    .chain(suspected.map(|(held, _)| held))
                {
                    if is_named(&held.lot, &named.number)? || is_named(held.labelled(), &named.number)? {
                        lots.push(held);
                    }
                }
                let recalled = self.recalled.get_mut(product).into_iter().flatten();
                let blocked = recalled::add_named(pending.workspace, recalled, &mut lots, |lot| {
                    is_named(lot, &named.number)
                })?;
                // No usable lot has this number. Say why: it is recalled, failed its inspection, or is not in stock.
                let Some(first) = lots.first() else {
                    recalled::refuse(pending.workspace, blocked.as_ref(), named.row, &named.number)?;
                    for failed in self.failed.get(product).into_iter().flatten() {
                        if is_named(&failed.lot, &named.number)? {
                            return Err(refusal(ErrorCode::PackingLotFailed));
                        }
                    }
                    return Err(refusal(ErrorCode::PackingLot));
                };
                if is_ambiguous(pending.workspace, first, &lots)? {
                    return Err(refusal(ErrorCode::PackingLotAmbiguous));
                }
                let reserved = self.named.entry((product.clone(), named.number.clone())).or_default();
                let mut needed = each.millionths_in(each.unit).saturating_mul(range.count().into());
                for free in lots {
                    let left = needed.min(free.left.max(0));
                    free.left -= left;
                    needed -= left;
                    if left > 0 {
                        reserved.push_back(StockLot { left, ..free.clone() });
                    }
                }
                if needed > 0 {
                    recalled::refuse(pending.workspace, blocked.as_ref(), named.row, &named.number)?;
                    let held = Quantity::from_millionths(reserved.iter().map(|lot| lot.left).sum(), each.unit);
                    return Err(refusal(ErrorCode::PackingLotShort).with("expected", held));
                }
            }
        }
        for lots in self.free.values_mut() {
            lots.retain(|lot| lot.left > 0);
        }
        Ok(())
    }

    /// Adds a lot for each product of which more is needed than there is, numbered `SHIPMENT-1`, `SHIPMENT-2` and so
    /// on. `origin` gives a product's country of origin. The caller must have the user's word that the goods
    /// are from no lot in the books.
    pub fn cover(
        &mut self,
        workspace: &Workspace,
        demand: Vec<(&Subject, Quantity)>,
        (shipment, origin, time): (&str, &mut impl FnMut(&Subject) -> Result<String>, Time),
    ) -> Result<Vec<(Subject, LotToMake)>> {
        let us = workspace.party();
        let prefix: String = shipment.chars().take(NUMBER_PREFIX).collect();
        let mut made = Vec::new();
        let mut serial = 0;
        let pending = workspace.pending();
        for (product, needed) in demand {
            let short = self.lacks(product, &needed);
            let lots = self.free.entry(product.clone()).or_default();
            let unit = needed.unit;
            if short == 0 {
                continue;
            }
            let (number, lot) = loop {
                serial += 1;
                let number = format!("{prefix}-{serial}");
                let lot = SubjectType::Lot.subject(&us, &number);
                let lot = lot.map_err(|_| ErrorCode::BadSubject.at("number").with("value", &number))?;
                if pending.entry(&lot)?.is_none() {
                    break (number, lot);
                }
            };
            lots.push_back(StockLot {
                lot: lot.clone(),
                found_with: None,
                received_in: None,
                priority: Priority::of_lot(time),
                unit,
                left: short,
            });
            let to_make = LotToMake {
                number,
                product: product.clone(),
                quantity: Quantity::from_millionths(short, unit),
                origin: origin(product)?,
            };
            made.push((lot, to_make));
        }
        Ok(made)
    }

    /// The packages of a range by number. It is split where a lot runs out, and the carton there holds both lots.
    pub(super) fn pack(&mut self, range: &Cartons) -> Vec<(u32, Package)> {
        let mut packages = Vec::new();
        let mut from = range.details.from;
        let number = |product: &Subject| range.lots.get(product).map(|named| named.number.as_str());
        while from <= range.details.to {
            // For each product, how many whole cartons its next lot fills. If none, a single carton mixes lots.
            let fills = range.contents.iter().map(|(product, each)| {
                let oldest = self.queue(product, number(product)).front();
                let cartons = oldest.and_then(|lot| lot.left.checked_div(each.millionths_in(each.unit)));
                u32::try_from(cartons.unwrap_or(0)).unwrap_or(u32::MAX)
            });
            let count = fills.min().unwrap_or(u32::MAX).clamp(1, range.details.to - from + 1);
            let mut contents = Vec::new();
            for (product, each) in &range.contents {
                contents.extend(self.take_from(product, number(product), each, count));
            }
            packages.push((from, package(from, count, contents)));
            from += count;
        }
        packages
    }

    /// What is set aside of the lot with this number, or else what is free.
    fn queue(&mut self, product: &Subject, number: Option<&str>) -> &mut VecDeque<StockLot> {
        match number {
            Some(number) => self.named.entry((product.clone(), number.to_owned())).or_default(),
            None => self.free.entry(product.clone()).or_default(),
        }
    }

    /// The contents of each of `count` cartons. Several cartons must fit into the oldest lot.
    pub fn take(&mut self, product: &Subject, each: &Quantity, count: u32) -> Vec<Content> {
        self.take_from(product, None, each, count)
    }

    fn take_from(&mut self, product: &Subject, number: Option<&str>, each: &Quantity, count: u32) -> Vec<Content> {
        let mut contents = Vec::new();
        let mut needed = each.millionths_in(each.unit);
        let mut youngest = self.youngest;
        let lots = self.queue(product, number);
        while needed > 0
            && let Some(oldest) = lots.front_mut()
        {
            let taken = needed.min(oldest.left);
            let new = oldest.content(taken, each.unit);
            let is_same = |known: &&mut Content| known.subject == new.subject && known.received_in == new.received_in;
            match contents.iter_mut().find(is_same) {
                Some(known) => known.quantity = plus(&known.quantity, &new.quantity),
                None => contents.push(new),
            }
            youngest = youngest.max(Some(oldest.priority.made));
            needed -= taken;
            oldest.left -= taken * i64::from(count);
            if oldest.left <= 0 {
                lots.pop_front();
            }
        }
        self.youngest = youngest;
        contents
    }
}
