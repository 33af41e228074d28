//! Books the packings and processings of the affected lots, as in double-entry bookkeeping: each amount leaves one
//! account and enters another, so nothing is counted twice. Amounts are millionths of the lot's unit.

use super::reach::Reach;
use super::shortage;
use super::snapshot::Snapshot;
use super::types::GapCode;
use base::error::Result;
use chrono::NaiveDate;
use goods::supply_chain::inventory::counts::Stock;
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::receiving::receipts::{self, Withheld};
use ledger::Subject;
use node::calendar::day_of_event;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use systems::logistics::records::Packed;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::{PartyRef, Unit};
use systems::shared::reservation::bound_by;
use systems::{KindId, Payload, State};
use workspace::query::names;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::records::parts;

/// One piece.
pub(super) const PIECE: i64 = 1_000_000;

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
    /// Scrapped, or missing at a count.
    pub(super) written_off: i64,
    /// What our goods receipt misses, and what it has rejected of the goods that are still here.
    pub(super) withheld: Withheld,
    /// Our goods receipt names the lot.
    pub(super) is_received: bool,
    pub(super) items_in: Vec<Subject>,
    pub(super) items_out: Vec<Subject>,
    /// The goods came back to a firm that had sent them.
    pub(super) is_return: bool,
}

impl Account {
    pub(super) const fn held(&self) -> i64 {
        self.received - self.returned - self.passed_on - self.used - self.written_off - self.withheld.missing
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
    /// The shipments of which our goods receipts say by lot what has arrived.
    pub(super) received: BTreeSet<Subject>,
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

/// The packings of a shipment, with the packages of their reservations.
#[derive(Default)]
pub(super) struct Packings {
    pub(super) records: Vec<Packed>,
    is_any_ours: bool,
    is_incomplete: bool,
}

pub(super) fn packings(snapshot: &Snapshot<'_>, shipment: &Subject) -> Result<Packings> {
    let mut found = Packings::default();
    for (author, payload) in snapshot.records(shipment, KindId::Packed)? {
        // The history also has the packings that took from this shipment.
        if !matches!(&payload, Payload::Packed(packed) if packed.shipment == *shipment) {
            continue;
        }
        let whole = parts::join(snapshot.workspace, payload, &[])?;
        found.is_any_ours |= author == snapshot.us;
        found.is_incomplete |= !bound_by(&whole).is_empty();
        if let Payload::Packed(packed) = whole {
            found.records.push(packed);
        }
    }
    Ok(found)
}

/// A shipment with its packings, of which only the packages with affected goods are kept.
fn read_load(
    snapshot: &Snapshot<'_>,
    shipment: &Subject,
    lot_of: &HashMap<&Subject, &Subject>,
) -> Result<Option<(ShipmentState, Packings)>> {
    let Some(state) = snapshot.shipment(shipment)? else {
        return Ok(None);
    };
    let mut found = packings(snapshot, shipment)?;
    for packed in &mut found.records {
        packed.packages.retain(|package| {
            package
                .contents
                .iter()
                .any(|content| lot_of.contains_key(&content.subject))
        });
    }
    Ok(Some((state, found)))
}

/// The firm behind a name, whether partners were merged or it has become a member.
fn firm_of(snapshot: &Snapshot<'_>, who: &PartyRef) -> Result<PartyRef> {
    names::resolve(snapshot.workspace, &names::survivor(snapshot.workspace, who)?)
}

/// The firms from which we have bought a lot of ours: its maker, and the sender of its delivery.
fn suppliers_of(snapshot: &Snapshot<'_>, pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<PartyRef>> {
    let mut found = Vec::from_iter(LotRecords::read(pending, lot)?.and_then(|records| records.maker));
    if let Some(delivery) = if_here(receipts::delivery_of(pending, &Stock::new(lot, None)))?.flatten() {
        found.extend(snapshot.shipment(&delivery)?.map(|state| state.consignor));
    }
    found.iter().map(|who| firm_of(snapshot, who)).collect()
}

fn is_sale(snapshot: &Snapshot<'_>, shipment: &ShipmentState) -> Result<bool> {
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

    /// Opens the stock of our own lots with what was made.
    fn open(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) {
        for (subject, lot) in reach.lots.iter().filter(|(subject, _)| snapshot.is_ours(subject)) {
            let Some(state) = &lot.state else {
                self.gaps.insert((GapCode::Incomplete, subject.clone()));
                continue;
            };
            // Counting the items themselves leaves out the voided ones.
            let items = i64::try_from(lot.items.len()).unwrap_or(i64::MAX).saturating_mul(PIECE);
            let loose = if lot.is_whole { state.made - state.singled } else { 0 };
            let (missing, scrapped) = if lot.is_whole {
                (state.missing, state.scrapped)
            } else {
                (0, 0)
            };
            let stock = Account {
                received: loose.saturating_add(items).saturating_sub(missing.min(0)),
                written_off: scrapped + missing.max(0),
                items_in: lot.items.clone(),
                ..Account::default()
            };
            let accounts = &mut self.lots.entry(subject.clone()).or_default().accounts;
            accounts.insert(None, stock);
        }
    }

    /// Reads the shipments in which we have a part. Those between other firms are not our business, even where this
    /// node holds them.
    fn read_shipments(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) -> Result<Transfers> {
        let mut lot_of: HashMap<&Subject, &Subject> = HashMap::new();
        for (subject, lot) in &reach.lots {
            let whole = lot.is_whole.then_some(subject);
            lot_of.extend(lot.items.iter().chain(whole).map(|goods| (goods, subject)));
        }
        let mut shipments = reach.shipments.clone();
        shipments.extend(snapshot.pending_subjects("shipment"));
        let mut transfers = Transfers::new();
        let shipments = Vec::from_iter(shipments);
        let loads = read_each(&shipments, |subject| read_load(snapshot, subject, &lot_of))?;
        for (subject, load) in shipments.into_iter().zip(loads) {
            let Some((state, found)) = load else {
                self.gaps.insert((GapCode::Incomplete, subject));
                continue;
            };
            let is_party = snapshot.is_us(&state.consignor) || snapshot.is_us(&state.consignee);
            if !(is_party || found.is_any_ours || snapshot.is_ours(&subject)) {
                continue;
            }
            if found.is_incomplete {
                self.gaps.insert((GapCode::Incomplete, subject.clone()));
            }
            let mut packed_on = None;
            for packed in &found.records {
                for content in packed.total_contents() {
                    let Some(&lot) = lot_of.get(&content.subject) else {
                        continue;
                    };
                    packed_on = packed_on.or_else(|| Some(day_of_event(&packed.at)));
                    let accounts = self.lots.entry(lot.clone()).or_default();
                    accounts.unit.get_or_insert(content.quantity.unit);
                    let transfer = transfers.entry((lot.clone(), content.received_in, subject.clone()));
                    let transfer = transfer.or_default();
                    let amount = content.quantity.millionths().unwrap_or_default();
                    transfer.amount = transfer.amount.saturating_add(amount);
                    transfer
                        .items
                        .extend((content.subject != *lot).then_some(content.subject));
                }
            }
            if let Some(packed_on) = packed_on {
                self.shipments.insert(subject, Carrier { state, packed_on });
            }
        }
        Ok(transfers)
    }

    /// Whether a shipment brings goods back to us that were with another firm.
    fn comes_back(&self, snapshot: &Snapshot<'_>, lot: &Subject, from: Option<&Subject>, to: &Subject) -> bool {
        let is_to_us = |shipment: &Subject| Some(snapshot.is_us(&self.shipments.get(shipment)?.state.consignee));
        let was_away = from.is_some_and(|from| is_to_us(from).map_or(snapshot.is_ours(lot), |is_to_us| !is_to_us));
        was_away && is_to_us(to) == Some(true)
    }

    /// Whether a shipment goes to the firm that had sent us the goods.
    fn goes_back(&self, snapshot: &Snapshot<'_>, from: &Subject, to: &Subject) -> bool {
        let both = self.shipments.get(from).zip(self.shipments.get(to));
        both.is_some_and(|(from, to)| {
            snapshot.is_us(&from.state.consignee) && from.state.consignor == to.state.consignee
        })
    }

    /// The lots that go back to their supplier from our stock or from customers' returns, each with the shipment.
    fn supplier_returns(&self, snapshot: &Snapshot<'_>, transfers: &Transfers) -> Result<BTreeSet<(Subject, Subject)>> {
        let pending = PendingView::new(snapshot.workspace);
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
                Some(from) => self.goes_back(snapshot, from, &to),
                None => is_to_supplier,
            };
            let Some(source) = self.account(&lot, from.as_ref()) else {
                if snapshot.is_ours(&lot) {
                    self.gaps.insert((GapCode::UnknownSender, to));
                }
                continue;
            };
            // What a customer returned and then gets again is sold anew.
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

    /// Notes for each customer how much of its returns has left us again.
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

    /// Books our counts and scrap of goods that were delivered to us.
    fn book_write_offs(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) -> Result<()> {
        let pending = PendingView::new(snapshot.workspace);
        let whole = self
            .lots
            .iter_mut()
            .filter(|(lot, _)| reach.lots.get(*lot).is_some_and(|lot| lot.is_whole));
        for (lot, booked) in whole {
            for (shipment, account) in &mut booked.accounts {
                let carrier = shipment.as_ref().and_then(|shipment| self.shipments.get(shipment));
                if carrier.is_some_and(|carrier| snapshot.is_us(&carrier.state.consignee)) {
                    let entries = Stock::new(lot, shipment.as_ref()).entries(&pending)?;
                    account.written_off = entries.iter().map(|(_, entry)| entry.taken()).sum();
                }
            }
        }
        Ok(())
    }

    /// Books what our goods receipts miss or reject. Like the stock, it deducts no more than is left.
    fn book_receipts(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) -> Result<()> {
        let pending = PendingView::new(snapshot.workspace);
        for (lot, booked) in &mut self.lots {
            let is_whole = reach.lots.get(lot).is_some_and(|lot| lot.is_whole);
            for (shipment, account) in &mut booked.accounts {
                let carrier = shipment.as_ref().and_then(|shipment| self.shipments.get(shipment));
                if carrier.is_some_and(|carrier| !snapshot.is_us(&carrier.state.consignee)) {
                    continue;
                }
                let Some(found) = if_here(receipts::outcome(&pending, &Stock::new(lot, shipment.as_ref())))? else {
                    self.gaps.insert((GapCode::Incomplete, lot.clone()));
                    continue;
                };
                account.is_received = found.is_some();
                if let Some(withheld) = found.filter(|_| is_whole) {
                    account.withheld.missing = withheld.missing.min(account.held()).max(0);
                    account.withheld.rejected = withheld.rejected.min(account.held()).max(0);
                    self.received.extend(shipment.clone());
                }
            }
        }
        Ok(())
    }

    /// Books what customers did not receive.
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
                    account.written_off = missing
                        .min(account.received - account.returned - account.passed_on)
                        .max(0);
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

    /// Books the inputs of our processings, each record once however many outputs it has.
    fn book_inputs(&mut self, snapshot: &Snapshot<'_>, reach: &Reach) -> Result<()> {
        let mut steps = BTreeMap::new();
        for (subject, lot) in reach.lots.iter().filter(|(subject, _)| snapshot.is_ours(subject)) {
            if let (Some(state), Some(payload)) = (&lot.state, &lot.founding) {
                steps.entry(state.founded).or_insert_with(|| (subject, payload.clone()));
            }
        }
        for (_, subject) in &reach.gaps {
            let Some(state) = snapshot.lot(subject)? else { continue };
            if let Some(payload) = snapshot.founding(subject, &state)? {
                steps.entry(state.founded).or_insert((subject, payload));
            }
        }
        for (subject, payload) in steps.into_values() {
            let Payload::Processed(step) = payload else { continue };
            if step.reservations.is_some() {
                self.gaps.insert((GapCode::Incomplete, subject.clone()));
            }
            for input in &step.inputs {
                if reach.lots.get(&input.lot).is_some_and(|lot| lot.is_whole)
                    && let Some(source) = self.account(&input.lot, input.received_in.as_ref())
                {
                    let amount = input.quantity.millionths().unwrap_or_default();
                    source.used = source.used.saturating_add(amount);
                }
            }
        }
        Ok(())
    }
}

/// Books all that happened to the affected goods. What an open reservation holds has not left its account.
pub(super) fn count(snapshot: &Snapshot<'_>, reach: &Reach) -> Result<Balance> {
    let mut balance = Balance::default();
    balance.open(snapshot, reach);
    let transfers = balance.read_shipments(snapshot, reach)?;
    balance.book_transfers(snapshot, transfers)?;
    balance.book_write_offs(snapshot, reach)?;
    balance.book_shortages(snapshot, reach)?;
    balance.book_inputs(snapshot, reach)?;
    balance.book_receipts(snapshot, reach)?;
    balance.book_reuse();
    Ok(balance)
}
