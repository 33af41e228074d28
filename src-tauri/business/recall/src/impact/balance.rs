//! Says how much of each affected lot is where. Amounts are millionths of the lot's unit.
//!
//! A lot has an account for each shipment that carried it, and one for our stock if the lot is ours. A packing
//! transfers goods from one account to another. It is a return if it brings goods back to us, or takes them back to
//! their supplier. All other stock moves change a single account. A *gap* notes a doubt about the figures.

use super::reach::{Reach, ReachedLot};
use super::shortage;
use super::snapshot::Snapshot;
use super::types::GapCode;
use base::error::Result;
use chrono::NaiveDate;
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stock_books::items::PIECE;
use goods::supply_chain::stock_books::stock::INCOMPLETE;
use goods::supply_chain::stocks::{Stock, stock_model};
use ledger::Subject;
use node::model::{ReadModel, StockMove, StockPlace, StoredMove};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use systems::State;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::{PartyRef, Unit};
use workspace::query::names;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

/// The goods of one lot in one shipment, or in its owner's stock.
#[derive(Default)]
pub(super) struct Account {
    pub(super) received: i64,
    pub(super) returned: i64,
    /// The part of `returned` that we have sold again or processed.
    pub(super) reused: i64,
    /// Of a return to us: the shipments whose goods it brings back, with the amounts.
    returned_from: Vec<(Subject, i64)>,
    pub(super) passed_on: i64,
    pub(super) used: i64,
    /// Scrapped, missing at a count, or lost on the way from us.
    pub(super) written_off: i64,
    /// Missing at our goods receipt, or lost on the way from a supplier.
    pub(super) not_received: i64,
    /// The sums of the moves at our places for loose goods.
    places: BTreeMap<StockPlace, i64>,
    pub(super) items_in: Vec<Subject>,
    pub(super) items_out: Vec<Subject>,
    /// The goods came back to a firm that had sent them.
    pub(super) is_return: bool,
    /// The whole cargo of its shipment is lost.
    pub(super) is_lost: bool,
}

impl Account {
    /// What never arrived. As in the stock books, no more is deducted than the account has left.
    pub(super) fn missing(&self) -> i64 {
        let left = self.received - self.returned - self.passed_on - self.used - self.written_off;
        self.not_received.min(left).max(0)
    }

    pub(super) fn held(&self) -> i64 {
        self.received - self.returned - self.passed_on - self.used - self.written_off - self.missing()
    }

    pub(super) fn at(&self, place: StockPlace) -> i64 {
        self.places.get(&place).copied().unwrap_or_default()
    }

    /// Whether a delivery or our goods receipt has brought its loose goods to us.
    pub(super) fn has_arrived(&self) -> bool {
        self.at(StockPlace::InTransit) == 0 && self.places.keys().any(|place| *place != StockPlace::InTransit)
    }

    /// Adds a move that is no packing. `is_purchase`: a supplier has sent the account's goods to us.
    fn add(&mut self, moved: &StockMove, is_purchase: bool) {
        for place in [moved.place, moved.counterpart]
            .into_iter()
            .filter(|place| place.is_of_stock())
        {
            *self.places.entry(place).or_default() += moved.change_at(place);
        }
        // The counterpart is where goods came from or went. A decrease is negative, so `-=` adds to a loss or a use.
        match (moved.counterpart, &*moved.kind) {
            (StockPlace::Origin, "missing") => self.not_received -= moved.millionths,
            (StockPlace::Origin, _) => self.received += moved.millionths,
            (StockPlace::Lost, "lost") if is_purchase => self.not_received -= moved.millionths,
            (StockPlace::Lost, _) => self.written_off -= moved.millionths,
            (StockPlace::Processed, _) => self.used -= moved.millionths,
            _ => {}
        }
        if moved.counterpart == StockPlace::Lost {
            self.is_lost |= moved.kind == "lost";
            self.items_out.extend(moved.items.iter().flatten().cloned());
        }
    }
}

/// The accounts of a lot.
#[derive(Default)]
pub(super) struct LotAccounts {
    /// The unit of the first booking; only needed for a lot without a state.
    pub(super) unit: Option<Unit>,
    /// By shipment; `None` is the stock of a lot that we own.
    pub(super) accounts: BTreeMap<Option<Subject>, Account>,
}

/// A shipment of ours with affected goods.
pub(super) struct Carrier {
    pub(super) state: ShipmentState,
    pub(super) packed_on: NaiveDate,
}

/// The accounts of all affected lots.
#[derive(Default)]
pub(super) struct Balance {
    pub(super) lots: BTreeMap<Subject, LotAccounts>,
    pub(super) shipments: BTreeMap<Subject, Carrier>,
    pub(super) gaps: BTreeSet<(GapCode, Subject)>,
}

/// What a shipment took of one lot from one account.
#[derive(Default)]
struct Transfer {
    amount: i64,
    items: Vec<Subject>,
}

/// Transfers by lot, source account and shipment.
type Transfers = BTreeMap<(Subject, Option<Subject>, Subject), Transfer>;

/// The firm that a reference stands for, after following merged partners and links to members.
fn firm_of(snapshot: &Snapshot<'_>, who: &PartyRef) -> Result<PartyRef> {
    names::resolve(snapshot.workspace, &names::survivor(snapshot.workspace, who)?)
}

/// The firms from which we have bought a lot of ours: its maker, and the sender of its delivery.
fn suppliers_of(snapshot: &Snapshot<'_>, pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<PartyRef>> {
    let mut found = Vec::from_iter(LotRecords::read(pending, lot)?.and_then(|records| records.maker));
    if let Some(delivery) = if_on_this_device(receipts::delivery_of(pending, &Stock::new(lot, None)))?.flatten() {
        found.extend(snapshot.shipment(&delivery)?.map(|state| state.consignor));
    }
    found.iter().map(|who| firm_of(snapshot, who)).collect()
}

/// Whether the shipment fulfils an order in which we are the seller.
fn is_sale(snapshot: &Snapshot<'_>, shipment: &ShipmentState) -> Result<bool> {
    // `tells` lists the customs filings, one for each entry of `held`, and then the orders.
    for order in shipment.tells.iter().skip(shipment.held.len()) {
        if matches!(snapshot.state(order)?.as_deref(), Some(State::Order(order)) if snapshot.is_us(&order.seller)) {
            return Ok(true);
        }
    }
    Ok(false)
}

impl Balance {
    fn account(&mut self, lot: &Subject, shipment: Option<&Subject>) -> Option<&mut Account> {
        self.lots.get_mut(lot)?.accounts.get_mut(&shipment.cloned())
    }

    /// Opens a stock account for each lot of ours. A wholly affected lot starts empty, since its moves fill it.
    fn open(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) {
        for (subject, lot) in reach.lots.iter().filter(|(subject, _)| snapshot.is_ours(subject)) {
            if lot.state.is_none() {
                self.gaps.insert((GapCode::Incomplete, subject.clone()));
                continue;
            }
            let stock = Account {
                received: if lot.is_whole {
                    0
                } else {
                    lot.items.iter().map(|_| PIECE).sum()
                },
                items_in: lot.items.clone(),
                ..Account::default()
            };
            let accounts = &mut self.lots.entry(subject.clone()).or_default().accounts;
            accounts.insert(None, stock);
        }
    }

    /// Sums the packings, and reads the state of their shipments.
    fn read_shipments(&mut self, snapshot: &Snapshot<'_>, packings: Vec<StoredMove>) -> Result<Transfers> {
        let mut transfers = Transfers::new();
        let mut days = BTreeMap::new();
        for StoredMove { source, moved } in packings {
            let Some(lot) = moved.lot else { continue };
            let booked = self.lots.entry(lot.clone()).or_default();
            booked.unit = booked.unit.or(moved.unit);
            days.entry(source.clone()).or_insert(moved.day);
            let transfer = transfers.entry((lot, moved.received_in, source)).or_default();
            transfer.amount = transfer.amount.saturating_sub(moved.millionths);
            transfer.items.extend(moved.items.into_iter().flatten());
        }
        let days = Vec::from_iter(days);
        let states = read_each(&days, |(subject, _)| snapshot.shipment(subject))?;
        for ((subject, packed_on), state) in days.into_iter().zip(states) {
            if let Some(state) = state {
                self.shipments.insert(subject, Carrier { state, packed_on });
            } else {
                transfers.retain(|(_, _, shipment), _| *shipment != subject);
                self.gaps.insert((GapCode::Incomplete, subject));
            }
        }
        Ok(transfers)
    }

    /// Whether a shipment brings goods back to us that were with another firm.
    fn comes_back(&self, snapshot: &Snapshot<'_>, lot: &Subject, from: Option<&Subject>, to: &Subject) -> bool {
        let is_to_us = |shipment: &Subject| Some(snapshot.is_us(&self.shipments.get(shipment)?.state.consignee));
        let Some(from) = from else { return false };
        let was_away = match is_to_us(from) {
            Some(was_sent_to_us) => !was_sent_to_us,
            // A lot of ours can be in another firm's shipment only after it has left us.
            None => snapshot.is_ours(lot),
        };
        was_away && is_to_us(to) == Some(true)
    }

    /// Whether a shipment goes to the firm that had sent us the goods, and is no sale to that firm.
    fn goes_back(&self, snapshot: &Snapshot<'_>, from: &Subject, to: &Subject) -> Result<bool> {
        let Some((from, to)) = self.shipments.get(from).zip(self.shipments.get(to)) else {
            return Ok(false);
        };
        let is_to_sender = snapshot.is_us(&from.state.consignee) && from.state.consignor == to.state.consignee;
        Ok(is_to_sender && !is_sale(snapshot, &to.state)?)
    }

    /// The lots that go back to their supplier from our stock or from customers' returns, each with the shipment.
    fn supplier_returns(&self, snapshot: &Snapshot<'_>, transfers: &Transfers) -> Result<BTreeSet<(Subject, Subject)>> {
        let pending = snapshot.pending.clone();
        let mut shipped = BTreeMap::<&Subject, BTreeMap<&PartyRef, Vec<(&Subject, &ShipmentState)>>>::new();
        let mut senders = BTreeMap::<&Subject, BTreeSet<&PartyRef>>::new();
        for (lot, from, to) in transfers.keys() {
            let Some(Carrier { state, .. }) = self.shipments.get(to) else {
                continue;
            };
            if !snapshot.is_us(&state.consignee) {
                let consignees = shipped.entry(lot).or_default();
                consignees.entry(&state.consignee).or_default().push((to, state));
            } else if !self.comes_back(snapshot, lot, from.as_ref(), to) {
                senders.entry(lot).or_default().insert(&state.consignor);
            }
        }
        let mut found = BTreeSet::new();
        for (lot, consignees) in shipped {
            let suppliers = if snapshot.is_ours(lot) {
                suppliers_of(snapshot, &pending, lot)?
            } else {
                let firms = senders.remove(lot).unwrap_or_default().into_iter();
                firms.map(|who| firm_of(snapshot, who)).collect::<Result<Vec<_>>>()?
            };
            for (consignee, shipments) in consignees {
                if suppliers.is_empty() || !suppliers.contains(&firm_of(snapshot, consignee)?) {
                    continue;
                }
                for (shipment, state) in shipments {
                    // A supplier that buys the goods is a customer like any other.
                    if !is_sale(snapshot, state)? {
                        found.insert((lot.clone(), shipment.clone()));
                    }
                }
            }
        }
        Ok(found)
    }

    /// Books each transfer into its shipment's account and out of its source. All accounts are credited first, because
    /// one shipment can be the source of another.
    fn book_transfers(&mut self, snapshot: &Snapshot<'_>, transfers: Transfers) -> Result<()> {
        let to_suppliers = self.supplier_returns(snapshot, &transfers)?;
        for ((lot, from, to), transfer) in &transfers {
            let comes_back = self.comes_back(snapshot, lot, from.as_ref(), to);
            let accounts = &mut self.lots.entry(lot.clone()).or_default().accounts;
            let account = accounts.entry(Some(to.clone())).or_default();
            account.received = account.received.saturating_add(transfer.amount);
            account.items_in.extend(transfer.items.iter().cloned());
            account.is_return |= comes_back;
            if comes_back && let Some(from) = from {
                account.returned_from.push((from.clone(), transfer.amount));
            }
        }
        for ((lot, from, to), transfer) in transfers {
            let comes_back = self.comes_back(snapshot, &lot, from.as_ref(), &to);
            let is_to_supplier = to_suppliers.contains(&(lot.clone(), to.clone()));
            let goes_back = match &from {
                Some(from) => self.goes_back(snapshot, from, &to)?,
                None => is_to_supplier,
            };
            // Goods of ours from a shipment that we do not know came through a firm to which we never sent them.
            let Some(source) = self.account(&lot, from.as_ref()) else {
                if snapshot.is_ours(&lot) {
                    self.gaps.insert((GapCode::UnknownSender, to));
                }
                continue;
            };
            // Sending a customer's return to that customer again is a new sale, not a return.
            let goes_back = if source.is_return { is_to_supplier } else { goes_back };
            if comes_back || goes_back {
                source.returned = source.returned.saturating_add(transfer.amount);
            } else {
                source.passed_on = source.passed_on.saturating_add(transfer.amount);
            }
            source.items_out.extend(transfer.items);
            if let Some(target) = self.account(&lot, Some(&to)) {
                target.is_return |= goes_back;
            }
        }
        Ok(())
    }

    /// Notes for each customer how much of its returns we have sold again or processed.
    fn book_reuse(&mut self) {
        for booked in self.lots.values_mut() {
            let mut shares = Vec::new();
            for account in booked.accounts.values() {
                let mut left = account.passed_on.saturating_add(account.used);
                for (shipment, amount) in &account.returned_from {
                    let share = left.min(*amount);
                    left -= share;
                    shares.push((shipment.clone(), share));
                }
            }
            for (shipment, share) in shares {
                if let Some(source) = booked.accounts.get_mut(&Some(shipment)) {
                    source.reused += share;
                }
            }
        }
    }

    /// Books what has happened to the goods of each account, apart from packings.
    fn book_moves(&mut self, snapshot: &Snapshot<'_>, moves: &[StoredMove]) {
        for StoredMove { moved, .. } in moves {
            let delivery = moved.received_in.as_ref();
            let carrier = delivery.and_then(|shipment| self.shipments.get(shipment));
            let is_for_us = carrier.is_none_or(|carrier| snapshot.is_us(&carrier.state.consignee));
            if let Some(account) = moved.lot.as_ref().and_then(|lot| self.account(lot, delivery)) {
                let is_purchase = is_for_us && !account.is_return;
                account.add(moved, is_purchase);
            }
        }
        // A negative write-off is a surplus found at a stock count, and counts as received.
        for account in self.lots.values_mut().flat_map(|booked| booked.accounts.values_mut()) {
            account.received -= account.written_off.min(0);
            account.written_off = account.written_off.max(0);
        }
    }

    /// Books what customers did not receive. A receipt names no items, so only a wholly affected lot is reduced. A
    /// shortage that cannot be laid on one lot comes as 0, and is only a gap.
    fn book_shortages(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) -> Result<()> {
        for (shipment, Carrier { state, .. }) in &self.shipments {
            if snapshot.is_us(&state.consignee) {
                continue;
            }
            for (lot, missing) in shortage::missing(snapshot, shipment, state)? {
                if reach.lots.get(&lot).is_some_and(|lot| lot.is_whole)
                    && let Some(booked) = self.lots.get_mut(&lot)
                    && let Some(account) = booked.accounts.get_mut(&Some(shipment.clone()))
                {
                    account.written_off += missing.min(account.held()).max(0);
                    let code = if account.written_off > 0 {
                        GapCode::ShortageDeducted
                    } else {
                        GapCode::Shortage
                    };
                    self.gaps.insert((code, shipment.clone()));
                }
            }
        }
        Ok(())
    }
}

/// The moves of a lot's affected goods.
fn affected_moves(model: ReadModel<'_>, subject: &Subject, lot: &ReachedLot) -> Result<Vec<StoredMove>> {
    let mut moves = model.moves_of_lot(subject)?;
    if !lot.is_whole {
        let affected = HashSet::<&Subject>::from_iter(&lot.items);
        moves.retain_mut(|StoredMove { moved, .. }| {
            let Some(items) = &mut moved.items else { return false };
            items.retain(|item| affected.contains(item));
            moved.millionths = items.iter().map(|_| PIECE * moved.millionths.signum()).sum();
            !items.is_empty()
        });
    }
    Ok(moves)
}

/// Books all that happened to the affected goods. What an open reservation holds has not left its account.
pub(super) fn count(snapshot: &Snapshot<'_>, reach: &Reach) -> Result<Balance> {
    let model = stock_model(snapshot.workspace)?;
    let mut moves = Vec::new();
    for (subject, lot) in &reach.lots {
        moves.extend(affected_moves(model, subject, lot)?);
    }
    // A packing is a move out of stock towards a consignee.
    let (packings, others): (Vec<_>, Vec<_>) = moves
        .into_iter()
        .partition(|stored| stored.moved.counterpart == StockPlace::Consignee && stored.moved.millionths < 0);
    let mut balance = Balance::default();
    balance.open(snapshot, reach);
    let transfers = balance.read_shipments(snapshot, packings)?;
    balance.book_transfers(snapshot, transfers)?;
    balance.book_moves(snapshot, &others);
    balance.book_shortages(snapshot, reach)?;
    balance.book_reuse();
    // A shipment whose records have not arrived has no moves, so its goods are missing from the sums.
    for shipment in reach
        .shipments
        .iter()
        .filter(|one| !balance.shipments.contains_key(*one))
    {
        if snapshot.state(shipment)?.is_none() {
            balance.gaps.insert((GapCode::Incomplete, shipment.clone()));
        }
    }
    for related in model.related(INCOMPLETE.name, "", 0, u32::MAX)?.rows {
        if reach.lots.contains_key(&related.subject) || reach.shipments.contains(&related.subject) {
            balance.gaps.insert((GapCode::Incomplete, related.subject));
        }
    }
    Ok(balance)
}
