//! Turns the accounts of the affected lots into the lists of lots and holders.
//!
//! - Goods are listed under their consignee from the moment of packing, since many firms record no departure.
//! - Goods that only EPCIS events have shipped or processed are deducted from our stock.
//! - Merged or linked partners are one holder, except those for which progress has been recorded.

use super::balance::{Account, Balance, Carrier};
use super::reach::{Reach, ReachedLot};
use super::scope::Faulty;
use super::snapshot::{Snapshot, link};
use super::sums::{Part, Sums};
use super::types::{
    GapCode, HolderRole, ImpactGap, ImpactGoods, ImpactHolder, ImpactLine, ImpactLot, ImpactShipment, ImpactStage,
    ImpactTotal, RecallImpact,
};
use base::convert::any_language;
use base::error::{ErrorCode, Result};
use base::i18n::{Language, translate};
use goods::serials;
use goods::supply_chain::events::event::amount_in;
use goods::supply_chain::events::links::{EventDelivery, EventLinks};
use goods::supply_chain::inventory::event_shipments::{self, ShippedByEvents};
use goods::supply_chain::links::local_part;
use goods::supply_chain::lot_identity::{carton_number, filed_serials};
use goods::supply_chain::lots::making;
use goods::supply_chain::products::articles;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stock_books::items::PIECE;
use goods::supply_chain::{former_labels, serial_numbers};
use ledger::{Party, Subject};
use node::model::StockPlace;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use systems::logistics::state::Stage;
use systems::shared::goods::{LocalText, PartyRef, Quantity, Unit};
use systems::shared::places::localised_name;
use systems::supply_chain::records::SerialSeries;
use systems::view::Row;
use systems::{State, SubjectType};
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

fn number_of(subject: &Subject) -> String {
    Row::from_subject(subject).number
}

/// The serial numbers of the items that entered an account and did not leave it.
fn held_serials(account: &Account, product: Option<&Subject>) -> Vec<String> {
    let gone: HashSet<&Subject> = account.items_out.iter().collect();
    serials_of(account.items_in.iter().filter(|item| !gone.contains(item)), product)
}

/// The sorted serial numbers of these items.
fn serials_of<'a>(items: impl Iterator<Item = &'a Subject>, product: Option<&Subject>) -> Vec<String> {
    // An item's number is `ARTICLE.SERIAL`.
    let prefix = product.map(|product| format!("{}.", local_part(product)));
    let serial = |item: &Subject| {
        let number = local_part(item);
        let short = prefix.as_ref().and_then(|prefix| number.strip_prefix(prefix.as_str()));
        ledger::ids::decode(short.unwrap_or(number))
    };
    let mut serials: Vec<String> = items.map(serial).collect();
    serials.sort();
    serials
}

/// The sum of quantities of one lot or product.
fn sum<'a>(quantities: impl Iterator<Item = &'a Quantity>, unit: Unit) -> Quantity {
    let amounts = quantities.map(|quantity| quantity.millionths_in(unit));
    Quantity::from_millionths(amounts.fold(0, i64::saturating_add), unit)
}

fn totals(lines: &[ImpactLine]) -> Vec<ImpactTotal> {
    let mut by_product: BTreeMap<(&str, Option<&Subject>, Unit), Vec<&ImpactLine>> = BTreeMap::new();
    for line in lines {
        let goods = &line.goods;
        // Lots of undisclosed products are not added up.
        let key = (goods.article.as_str(), goods.product_or_lot(), line.quantity.unit);
        by_product.entry(key).or_default().push(line);
    }
    let totals = by_product.into_iter().map(|((_, _, unit), lines)| ImpactTotal {
        product: lines[0].goods.product.clone(),
        article: lines[0].goods.article.clone(),
        name: lines[0].goods.name.clone(),
        quantity: sum(lines.iter().map(|line| &line.quantity), unit),
    });
    totals.collect()
}

/// The goods that EPCIS events sent to one destination. The latest event stands in for a shipment.
fn event_line(delivery: &EventDelivery, goods: &ImpactGoods, unit: Unit, consignor: String) -> ImpactLine {
    let amount = delivery
        .quantity
        .as_ref()
        .and_then(|quantity| amount_in(quantity, unit));
    let quantity = Quantity::from_millionths(amount.unwrap_or_default(), unit);
    let none = Quantity::from_millionths(0, unit);
    ImpactLine {
        goods: goods.clone(),
        stage: ImpactStage::Delivered,
        is_return: false,
        shipment: Some(ImpactShipment {
            subject: delivery.event.clone(),
            number: "EPCIS".to_owned(),
            consignor,
            reference: None,
            orders: Vec::new(),
            containers: None,
            destination: destination_name(delivery.destination.as_deref()),
            day: Some(node::calendar::day_of_event(&delivery.at).to_string()),
            delivered: None,
        }),
        received: quantity.clone(),
        returned: none.clone(),
        reused: 0,
        passed_on: none.clone(),
        used: none,
        written_off: None,
        quantity,
        serials: delivery.serials.clone(),
    }
}

fn destination_name(destination: Option<&str>) -> LocalText {
    let unnamed = |language| Some(translate(language, "mapping.no-destination", &[]));
    match destination {
        // EPCIS names a place by a URI, or by a bare Global Location Number.
        Some(gln) if !gln.contains(':') => LocalText::in_all_languages(&format!("GLN {gln}")),
        Some(uri) => LocalText::in_all_languages(uri),
        None => LocalText {
            en: unnamed(Language::En),
            zh: unnamed(Language::Zh),
            de: unnamed(Language::De),
        },
    }
}

fn event_holder(destination: Option<String>, lines: Vec<ImpactLine>) -> ImpactHolder {
    ImpactHolder {
        name: destination_name(destination.as_deref()),
        id: destination.unwrap_or_else(|| "unnamed".to_owned()),
        country: None,
        role: HolderRole::Customer,
        totals: totals(&lines),
        lines,
    }
}

/// The millionths that only events have shipped or used, and that a lot's stocks still include.
struct TakenByEvents {
    sent: i64,
    used: i64,
}

impl TakenByEvents {
    /// Takes as much as a stock of `held` covers, shipped goods first. Returns the amounts sent and used.
    fn take(&mut self, held: i64) -> (i64, i64) {
        let sent = self.sent.min(held).max(0);
        let used = self.used.min(held - sent).max(0);
        self.sent -= sent;
        self.used -= used;
        (sent, used)
    }
}

/// What is listed under one holder.
#[derive(Default)]
struct Holding {
    lines: Vec<ImpactLine>,
    /// False if the holder only got its own goods back, which makes it a supplier.
    is_customer: bool,
}

impl Holding {
    fn merge(&mut self, other: Self) {
        self.lines.extend(other.lines);
        self.is_customer |= other.is_customer;
    }
}

struct Report<'a> {
    snapshot: &'a Snapshot<'a>,
    pending: PendingView<'a>,
    balance: &'a Balance,
    shipments: BTreeMap<&'a Subject, ImpactShipment>,
    holdings: BTreeMap<PartyRef, Holding>,
    gaps: BTreeSet<(GapCode, Subject)>,
    sums: Sums,
    events: &'a EventLinks,
    by_events: BTreeMap<Subject, ShippedByEvents>,
    /// The lines of destinations in EPCIS events that are no firm of the ledger.
    destinations: BTreeMap<Option<String>, Vec<ImpactLine>>,
}

impl<'a> Report<'a> {
    fn add_shipment(&mut self, subject: &'a Subject, carrier: &Carrier) -> Result<()> {
        let row = names::row(self.snapshot.workspace, subject)?;
        let state = &carrier.state;
        // A shortage is a doubt unless it is deducted already, by the buyer's goods receipt or by ours.
        if row.discrepancy.is_some_and(|found| found.shortage)
            && !self.gaps.contains(&(GapCode::ShortageDeducted, subject.clone()))
            && if_on_this_device(receipts::read(&self.pending, subject))?.is_none_or(|ours| ours.is_empty())
        {
            self.gaps.insert((GapCode::Shortage, subject.clone()));
        }
        let (departed, more) = row
            .transport
            .map(|one| (one.departed, one.more_containers))
            .unwrap_or_default();
        let first = state.container.clone();
        // `tells` lists the customs filings, one for each entry of `held`, and then the orders.
        let orders = state.tells.iter().skip(state.held.len());
        let sheets = orders.clone().filter_map(|order| {
            if_on_this_device(trade::orders::query::order_sheet(self.snapshot.workspace, order)).transpose()
        });
        let sheets = sheets.collect::<Result<Vec<_>>>()?.into_iter();
        // The letter goes to the consignee, who must not learn another buyer's reference.
        let references = sheets
            .filter(|sheet| sheet.view.buyer == state.consignee)
            .filter_map(|sheet| sheet.terms.reference);
        let shipment = ImpactShipment {
            subject: row.subject,
            number: row.number,
            consignor: names::id_of(&state.consignor),
            reference: row
                .reference
                .or_else(|| references.reduce(|all, next| format!("{all}, {next}"))),
            orders: orders.map(number_of).collect(),
            containers: first.map(|first| [vec![first], more.unwrap_or_default()].concat()),
            destination: localised_name(&state.destination),
            day: departed.or_else(|| Some(carrier.packed_on.to_string())),
            delivered: self.snapshot.delivered_on(subject, state)?.map(|day| day.to_string()),
        };
        self.shipments.insert(subject, shipment);
        Ok(())
    }

    /// The product under which we stock a lot. If a reseller sold it to us, that may differ from `named`, the product
    /// in the lot's own record.
    fn held_as(&self, lot: &Subject, named: &Subject) -> Result<Subject> {
        let accounts = self
            .balance
            .lots
            .get(lot)
            .into_iter()
            .flat_map(|booked| booked.accounts.keys());
        for shipment in accounts.flatten().filter(|_| !self.snapshot.is_ours(lot)) {
            let carrier = self.balance.shipments.get(shipment);
            if carrier.is_some_and(|carrier| self.snapshot.is_us(&carrier.state.consignee)) {
                return articles::stock_product(&self.pending, shipment, lot, named);
            }
        }
        articles::our_product(&self.pending, named)
    }

    fn goods(&self, subject: &Subject, product: Option<&Subject>) -> Result<ImpactGoods> {
        let state = product.map(|product| self.snapshot.state(product));
        let name = match state.transpose()?.flatten().as_deref() {
            Some(State::Product(product)) => product.name.clone(),
            _ => names::row(self.snapshot.workspace, subject)?.name,
        };
        Ok(ImpactGoods {
            former: goods::supply_chain::lot_identity::all_numbers(&self.pending, subject)?.former,
            lot: Some(subject.clone()),
            number: carton_number(&self.pending, subject)?,
            product: product.cloned(),
            article: product.map(number_of).unwrap_or_default(),
            name,
        })
    }

    /// A lot's series of serial numbers. None if only single items are affected, since those are listed one by one.
    fn series(&self, subject: &Subject, lot: &ReachedLot) -> Result<Vec<SerialSeries>> {
        // The state of a disclosed lot does not count its series.
        let may_have = !self.snapshot.is_ours(subject) || lot.state.as_ref().is_some_and(|lot| lot.series.is_some());
        let found = match (lot.is_whole, may_have) {
            (false, _) => Vec::new(),
            (true, false) => former_labels::series(self.snapshot.workspace, subject)?,
            (true, true) => serial_numbers::series(self.snapshot.workspace, subject)?,
        };
        Ok(found.into_iter().map(|one| one.series).collect())
    }

    /// Who has the goods of an account, and at which stage.
    fn locate(&self, shipment: Option<&Subject>, account: &Account) -> (PartyRef, ImpactStage) {
        let Some(Carrier { state, .. }) = shipment.and_then(|shipment| self.balance.shipments.get(shipment)) else {
            // Without a shipment this is a lot of ours. One that we bought may have been entered before it arrives.
            let is_awaited = account.at(StockPlace::InTransit) > 0 && account.held() > 0;
            let stage = if is_awaited {
                ImpactStage::InTransit
            } else {
                ImpactStage::Stock
            };
            return (PartyRef::Party(self.snapshot.us), stage);
        };
        let is_with_us = self.snapshot.is_us(&state.consignee) && (account.has_arrived() || state.is_with_consignee());
        let stage = match state.stage {
            _ if account.is_lost => ImpactStage::Lost,
            _ if is_with_us && account.is_return => ImpactStage::Returned,
            _ if is_with_us => ImpactStage::Stock,
            Stage::Planned | Stage::Packed | Stage::Cancelled => ImpactStage::Packed,
            Stage::UnderWay | Stage::AtPlace => ImpactStage::InTransit,
            Stage::Delivered if account.is_return => ImpactStage::Returned,
            Stage::Delivered => ImpactStage::Delivered,
        };
        (state.consignee.clone(), stage)
    }

    /// Splits an account into the parts of the recall's balance. `held` is what remains in the account.
    fn parts_of(
        &self,
        shipment: Option<&Subject>,
        account: &Account,
        stage: ImpactStage,
        held: i64,
    ) -> [(Part, i64); 5] {
        let state = shipment.and_then(|shipment| Some(&self.balance.shipments.get(shipment)?.state));
        let is_away = state.is_some_and(|state| !self.snapshot.is_us(&state.consignee));
        let part = match stage {
            _ if is_away && account.is_return => Part::SentBack,
            _ if is_away => Part::WithCustomers,
            ImpactStage::Packed | ImpactStage::InTransit => Part::InTransit,
            _ if account.at(StockPlace::AwaitingDelivery) > 0 => Part::AwaitingDelivery,
            _ => Part::OnHand,
        };
        let blocked = account.at(StockPlace::Blocked).min(held.max(0));
        [
            (part, held - blocked),
            (Part::Blocked, blocked),
            (Part::Processed, account.used),
            (Part::WrittenOff, account.written_off),
            (Part::NotReceived, account.missing()),
        ]
    }

    /// Adds a line for each destination that EPCIS events give a lot, and returns their sum.
    fn add_event_deliveries(&mut self, subject: &Subject, lot: &ReachedLot, goods: &ImpactGoods, unit: Unit) -> i64 {
        let events = self.events;
        let product = lot
            .state
            .as_ref()
            .and_then(|state| link(&state.links, SubjectType::Product));
        let recalled_serials = (!lot.is_whole).then(|| serials_of(lot.items.iter(), product));
        let mut total = 0_i64;
        for delivery in events.deliveries(subject) {
            let mut line = event_line(delivery, goods, unit, self.snapshot.us.to_string());
            if let Some(recalled) = &recalled_serials {
                // An event with a bare quantity may include the items.
                if delivery.serials.is_empty() {
                    self.gaps.insert((GapCode::ShippedByEvents, subject.clone()));
                }
                line.serials.retain(|serial| recalled.binary_search(serial).is_ok());
                if line.serials.is_empty() {
                    continue;
                }
                line.quantity = Quantity::from_millionths(line.serials.iter().map(|_| PIECE).sum(), unit);
                line.received.clone_from(&line.quantity);
            }
            total = total.saturating_add(line.quantity.millionths_in(unit));
            self.gaps.insert((GapCode::ShippedByEvents, subject.clone()));
            match delivery.firm.clone() {
                Some(firm) => {
                    let Holding { lines, is_customer } = self.holdings.entry(firm).or_default();
                    lines.push(line);
                    *is_customer = true;
                }
                None => self
                    .destinations
                    .entry(delivery.destination.clone())
                    .or_default()
                    .push(line),
            }
        }
        total
    }

    /// Adds the lines of a lot's events, and returns what they have taken from its stocks.
    fn add_events(&mut self, subject: &Subject, lot: &ReachedLot, goods: &ImpactGoods, unit: Unit) -> TakenByEvents {
        let reported = self.add_event_deliveries(subject, lot, goods, unit);
        // Single items count as the events report them. Of a whole lot only what no packing explains is taken
        // (`at_least`, which includes `used`), because an event may repeat a shipment.
        let (sent, used) = match self.by_events.get(subject) {
            _ if !lot.is_whole => (reported, 0),
            Some(left) => (left.at_least.millionths_in(unit) - left.used, left.used),
            None => (0, 0),
        };
        TakenByEvents { sent, used }
    }

    /// Takes the items that only events have shipped out of a line of our stock.
    fn remove_event_serials(&self, lot: &Subject, line: &mut ImpactLine) {
        if line.stage == ImpactStage::Stock {
            let deliveries = self.events.deliveries(lot).iter();
            let shipped: HashSet<&String> = deliveries.flat_map(|delivery| &delivery.serials).collect();
            line.serials.retain(|serial| !shipped.contains(serial));
        }
    }

    fn add_line(&mut self, lot: &Subject, holder: PartyRef, mut line: ImpactLine) {
        self.remove_event_serials(lot, &mut line);
        // An empty shelf of our own is not worth a line, unless its goods count as recovered.
        let is_sent_back = line.returned.value > 0 && !line.is_return;
        if line.quantity.value > 0 || is_sent_back || !self.snapshot.is_us(&holder) {
            let Holding { lines, is_customer } = self.holdings.entry(holder).or_default();
            *is_customer |= !line.is_return;
            lines.push(line);
        }
    }

    /// Adds a lot's lines to their holders. None for another firm's lot that never came our way, unless it is faulty.
    fn add_lot(&mut self, subject: &Subject, lot: &ReachedLot) -> Result<Option<ImpactLot>> {
        let booked = self.balance.lots.get(subject);
        if booked.is_none() && lot.tier > 0 {
            return Ok(None);
        }
        let state = lot.state.as_ref();
        let product = state.and_then(|state| link(&state.links, SubjectType::Product));
        let ours = product.map(|named| self.held_as(subject, named)).transpose()?;
        let goods = self.goods(subject, ours.as_ref())?;
        let unit = state.map(|state| state.unit).or(booked.and_then(|booked| booked.unit));
        let unit = unit.unwrap_or(Unit::H87);
        let quantity = |amount: i64| Quantity::from_millionths(amount, unit);
        let own = self.snapshot.is_ours(subject);
        let series = self.series(subject, lot)?;
        // All series of our own lot are affected. Of a supplier's series we may have got only a part.
        let mut units: u64 = series.iter().filter(|_| own).map(|one| u64::from(one.count)).sum();
        let mut at = BTreeMap::<ImpactStage, i64>::new();
        let mut used = 0_i64;
        let mut written_off = 0_i64;
        let mut by_events = self.add_events(subject, lot, &goods, unit);
        let mut parts = Vec::new();
        for (shipment, account) in booked.into_iter().flat_map(|booked| &booked.accounts) {
            let (holder, stage) = self.locate(shipment.as_ref(), account);
            let lost = account.written_off + account.missing();
            let in_stock = if stage == ImpactStage::Stock { account.held() } else { 0 };
            // The stock books still hold what only EPCIS events have shipped or processed.
            let (gone, processed) = by_events.take(in_stock);
            let held = account.held() - gone - processed;
            let line = ImpactLine {
                goods: goods.clone(),
                stage,
                is_return: account.is_return,
                shipment: shipment.as_ref().and_then(|one| self.shipments.get(one)).cloned(),
                received: quantity(account.received),
                returned: quantity(account.returned),
                reused: account.reused,
                passed_on: quantity(account.passed_on + gone),
                used: quantity(account.used + processed),
                written_off: (lost > 0).then(|| quantity(lost)),
                quantity: quantity(held),
                serials: held_serials(account, product),
            };
            for (stage, amount) in [(stage, held), (ImpactStage::Delivered, gone)] {
                let total = at.entry(stage).or_default();
                *total = total.saturating_add(amount);
            }
            used = used.saturating_add(account.used + processed);
            parts.extend([(Part::WithCustomers, gone), (Part::Processed, processed)]);
            written_off = written_off.saturating_add(lost);
            parts.extend(self.parts_of(shipment.as_ref(), account, stage, held));
            units += line.serials.len() as u64;
            self.add_line(subject, holder, line);
        }
        self.sums.add(&goods, lot.tier, unit, parts);
        let at_stage = |stage| quantity(at.get(&stage).copied().unwrap_or_default());
        Ok(Some(ImpactLot {
            goods,
            own,
            tier: lot.tier,
            made: making::stated_day(&self.pending, subject)?.map(|day| day.to_string()),
            whole: lot.is_whole,
            quantity: quantity(at.values().copied().fold(used + written_off, i64::saturating_add)),
            stock: at_stage(ImpactStage::Stock),
            used: quantity(used),
            written_off: (written_off > 0).then(|| quantity(written_off)),
            packed: at_stage(ImpactStage::Packed),
            in_transit: at_stage(ImpactStage::InTransit),
            delivered: at_stage(ImpactStage::Delivered),
            returned: at_stage(ImpactStage::Returned),
            series,
            units,
        }))
    }

    /// Adds the serial numbers that we have entered for our shipments: those of series, and of suppliers' files.
    fn add_entered_serials(&mut self, lots: &[ImpactLot]) -> Result<()> {
        let mut numbered = BTreeSet::new();
        for lot in lots.iter().filter(|lot| lot.whole) {
            if let Some(subject) = &lot.goods.lot
                && (!lot.series.is_empty() || !filed_serials(&self.pending, subject)?.is_empty())
            {
                numbered.insert(subject);
            }
        }
        let mut entered: BTreeMap<Subject, BTreeMap<Subject, Vec<String>>> = BTreeMap::new();
        for line in self.holdings.values_mut().flat_map(|holding| &mut holding.lines) {
            let is_wanted = |lot: &&Subject| line.quantity.value > 0 && numbered.contains(lot);
            let Some((lot, shipment)) = line.goods.lot.as_ref().filter(is_wanted).zip(line.shipment.as_ref()) else {
                continue;
            };
            let shipment = &shipment.subject;
            if !entered.contains_key(shipment) {
                let found = match serials::shipped_query::shipped(self.snapshot.workspace, shipment) {
                    Err(error) if error.code == ErrorCode::DetailsNotHere => {
                        self.gaps.insert((GapCode::Incomplete, shipment.clone()));
                        BTreeMap::new()
                    }
                    found => found?,
                };
                entered.insert(shipment.clone(), found);
            }
            if let Some(serials) = entered.get_mut(shipment).and_then(|by_lot| by_lot.remove(lot)) {
                line.serials.extend(serials);
                line.serials.sort();
                line.serials.dedup();
            }
        }
        Ok(())
    }

    /// Joins a member and the partners linked to it into one holder. The holder keeps an id for which progress was
    /// recorded, or else the partner's id, which exchanged files use.
    fn join_linked(&mut self, with_progress: &[&String]) -> Result<()> {
        let has_progress = |who: &PartyRef| with_progress.contains(&&names::id_of(who));
        let mut all = Vec::from_iter(std::mem::take(&mut self.holdings));
        // The first of a member's ids names the holder: those with progress sort first, then partners.
        all.sort_by_cached_key(|(who, _)| (!has_progress(who), matches!(who, PartyRef::Party(_))));
        let mut first: BTreeMap<Party, PartyRef> = BTreeMap::new();
        for (who, holding) in all {
            let member = match &who {
                PartyRef::Party(party) => Some(*party),
                PartyRef::Partner(partner) => {
                    let state = self.snapshot.workspace.confirmed_state(partner)?;
                    state.and_then(|state| state.linked_party())
                }
            };
            let mut holder = who;
            if let Some(party) = member
                && party != self.snapshot.us
            {
                let listed_as = first.entry(party).or_insert_with(|| holder.clone());
                if !has_progress(&holder) {
                    holder = listed_as.clone();
                }
            }
            self.holdings.entry(holder).or_default().merge(holding);
        }
        Ok(())
    }

    /// The holders: we, then customers, then suppliers. `with_progress` are the ids under which progress is stored.
    /// They are never merged into another holder, or that progress would be lost from view.
    fn holders(&mut self, with_progress: &[&String]) -> Result<Vec<ImpactHolder>> {
        let workspace = self.snapshot.workspace;
        let mut holders = Vec::new();
        for (who, holding) in std::mem::take(&mut self.holdings) {
            let has_progress = with_progress.contains(&&names::id_of(&who));
            let holder = if has_progress {
                who
            } else {
                names::survivor(workspace, &who)?
            };
            self.holdings.entry(holder).or_default().merge(holding);
        }
        self.join_linked(with_progress)?;
        for (who, Holding { mut lines, is_customer }) in std::mem::take(&mut self.holdings) {
            lines.sort_by_cached_key(|line| {
                let shipment = line.shipment.as_ref().map(|one| (one.day.clone(), one.number.clone()));
                (shipment, line.goods.number.clone())
            });
            holders.push(ImpactHolder {
                id: names::id_of(&who),
                name: names::display_name(workspace, &who)?,
                country: names::row(workspace, &names::subject_of(&who))?.country,
                role: match (self.snapshot.is_us(&who), is_customer) {
                    (true, _) => HolderRole::Own,
                    (false, true) => HolderRole::Customer,
                    (false, false) => HolderRole::Supplier,
                },
                totals: totals(&lines),
                lines,
            });
        }
        let destinations = std::mem::take(&mut self.destinations).into_iter();
        holders.extend(destinations.map(|(destination, lines)| event_holder(destination, lines)));
        holders.sort_by_cached_key(|holder| (holder.role, any_language(&holder.name).to_lowercase()));
        Ok(holders)
    }
}

/// The fewest products, lots and items that the recall record must name so that all our affected goods inherit it.
fn to_be_named(snapshot: &Snapshot<'_>, faulty: &Faulty, reach: &Reach) -> Vec<Subject> {
    let products = faulty.products.iter().filter(|product| snapshot.is_ours(product));
    let mut about: BTreeSet<&Subject> = products.collect();
    for (subject, lot) in reach.lots.iter().filter(|(subject, _)| snapshot.is_ours(subject)) {
        let product = lot
            .state
            .as_ref()
            .and_then(|state| link(&state.links, SubjectType::Product));
        if !lot.is_whole {
            about.extend(&lot.items);
        } else if !reach.inheriting.contains(subject) && !product.is_some_and(|product| about.contains(product)) {
            about.insert(subject);
        }
    }
    about.into_iter().cloned().collect()
}

pub(super) fn build(
    snapshot: &Snapshot<'_>,
    faulty: &Faulty,
    reach: &Reach,
    balance: &Balance,
    with_progress: &[&String],
) -> Result<RecallImpact> {
    let by_events = event_shipments::of_events(snapshot.workspace, &reach.events, None, None)?;
    let mut report = Report {
        snapshot,
        pending: snapshot.pending.clone(),
        balance,
        shipments: BTreeMap::new(),
        holdings: BTreeMap::new(),
        sums: Sums::default(),
        events: &reach.events,
        by_events: BTreeMap::from_iter(by_events.into_iter().map(|left| (left.lot.clone(), left))),
        destinations: BTreeMap::new(),
        gaps: reach.gaps.union(&balance.gaps).cloned().collect(),
    };
    for (subject, carrier) in &balance.shipments {
        report.add_shipment(subject, carrier)?;
    }
    let mut lots = Vec::new();
    for (subject, lot) in &reach.lots {
        lots.extend(report.add_lot(subject, lot)?);
    }
    lots.sort_by_cached_key(|lot| (lot.tier, lot.goods.number.clone()));
    report.add_entered_serials(&lots)?;
    let holders = report.holders(with_progress)?;
    let gaps = report.gaps.iter().map(|(code, subject)| {
        Ok(ImpactGap {
            code: *code,
            subject: subject.to_string(),
            number: carton_number(&report.pending, subject)?,
        })
    });
    let gaps = gaps.collect::<Result<_>>()?;
    Ok(RecallImpact {
        about: to_be_named(snapshot, faulty, reach),
        lots,
        balances: report.sums.into_balances(),
        holders,
        possible_holders: None,
        gaps,
        unconfirmed: snapshot.is_unconfirmed(),
    })
}
