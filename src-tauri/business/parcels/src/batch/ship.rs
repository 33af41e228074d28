//! Ships a selection: the oldest orders get the oldest lots, and an order is packed whole or not at all. Each parcel is
//! a shipment with two records, its plan and its packing. A problem leaves an order out; a warning does not. With
//! `make_lots`, a new lot is recorded for what is short of our own products, unless a recall or blocked stock may be
//! the cause.

use super::packing;
use super::types::{ParcelPart, ParcelShortage, ShippedParcels};
use crate::declare::dangerous_goods::Inspector;
use crate::declare::route::{mixes_warehouses, packing_country};
use crate::orders::refunds;
use crate::selection::{CHUNK, Exclusive, Run, problem, sign};
use crate::tracking::history::has_original_arrived;
use crate::unprinted;
use base::error::{ErrorCode, Result};
use customs::sanctions::guard::refusal_of;
use formats::decimal::Decimal;
use goods::supply_chain::inventory::without_lot;
use goods::supply_chain::lots::origin::Origin;
use goods::supply_chain::stock_books::items;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Content, Packed};
use systems::shared::goods::{EventTime, Place, Quantity, Unit};
use systems::view::Stage;
use systems::{Payload, State, SubjectType};
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage};
use trade::packing::{Stock, lot_records};
use trade::shipments::catalogue::Catalogue;
use trade::shipments::steps::country_place;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, start_of};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::read_model::without_collecting;
use workspace::reads::if_on_this_device;
use workspace::records::compose::{Composer, PrivateValues};
use workspace::records::details::Change;
use workspace::signing::review::sign_changes;

/// A shipment's number has at most 60 characters, of which this many come from the order's number.
const NUMBER_PREFIX: usize = 55;
/// One piece, in the millionths in which stock is counted.
const PIECE: i64 = 1_000_000;

/// How much of each product the orders need, in millionths of its unit.
fn demand<'a>(orders: impl IntoIterator<Item = &'a ConsumerOrder>) -> BTreeMap<&'a Subject, i64> {
    let mut sums = BTreeMap::new();
    let lines = |order: &'a ConsumerOrder| order.sale.lines.iter().zip(order.parcel_lines());
    for (sold, line) in orders.into_iter().flat_map(lines) {
        if let Some(product) = sold.product.as_ref().filter(|_| line.quantity > 0) {
            let sum = sums.entry(product).or_insert(0_i64);
            *sum = sum.saturating_add(i64::from(line.quantity) * PIECE);
        }
    }
    sums
}

/// The message key of why an order cannot be shipped, whatever the stock.
pub(super) fn obstacle(order: &ConsumerOrder) -> Option<&'static str> {
    Some(match order.stage {
        ParcelStage::OnHold => "parcels.order.on-hold",
        ParcelStage::Unpaid => "parcel-batch.unpaid",
        ParcelStage::Cancelled => "parcel-batch.cancelled",
        ParcelStage::Shipped | ParcelStage::Delivered | ParcelStage::Returned | ParcelStage::ShippedElsewhere => {
            ErrorCode::ParcelShippedBefore.as_str()
        }
        ParcelStage::ToShip if order.consumer.is_none() => "parcel-batch.erased",
        ParcelStage::ToShip if demand([order]).is_empty() => "parcel-batch.no-goods",
        ParcelStage::ToShip if !order.conflicts.is_empty() => "parcels.order.conflict",
        ParcelStage::ToShip => return None,
    })
}

/// The message key of why a part or replacement may no longer be wanted as it is.
fn doubt(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Option<&'static str>> {
    let Some(follows) = &order.sale.follows else {
        return Ok(None);
    };
    let Some(source) = consumers::read(pending, &follows.source)? else {
        return Ok(Some("parcel-batch.part-outdated"));
    };
    if follows.is_replacement {
        return Ok(has_original_arrived(pending, order)?.then_some("parcel-batch.replaced-arrived"));
    }
    if source.stage == ParcelStage::ShippedElsewhere {
        return Ok(Some("parcel-batch.part-sent-elsewhere"));
    }
    // The source order may have lost goods or changed its address since the part was split off.
    let is_outdated = !source.covers_parts() || source.latest_address() != order.latest_address();
    Ok(is_outdated.then_some("parcel-batch.part-outdated"))
}

/// The message keys of what the packer should check, although the order is shipped.
fn warnings(order: &ConsumerOrder) -> impl Iterator<Item = &'static str> {
    // Part of the refund has not been assigned to any goods, so it may be meant for some in this parcel.
    let is_refunded = order.paid_sale().refunded() > order.sale.refund_assigned.unwrap_or_default();
    let lacks_street = order
        .consumer
        .iter()
        .flat_map(|consumer| &consumer.street)
        .all(String::is_empty);
    [
        is_refunded.then_some("parcel-batch.partly-refunded"),
        order.new_address().map(|_| "parcel-batch.new-address"),
        lacks_street.then_some("parcel-batch.no-street"),
    ]
    .into_iter()
    .flatten()
}

fn listed<'a>(subjects: impl IntoIterator<Item = &'a Subject>) -> String {
    formats::table::join_names(subjects.into_iter().map(number_of))
}

/// Why nothing is shipped for a shop, if it has an open sanctions hit.
fn sanctions_reason(run: &Run<'_>, shop: &Subject) -> Result<Option<String>> {
    Ok(refusal_of(run.workspace, shop)?.map(|error| error.message(run.language)))
}

/// The orders that need only stock. The others become problems.
fn shippable(
    run: &mut Run<'_>,
    pending: &PendingView<'_>,
    inspector: &mut Inspector<'_>,
    orders: &[Subject],
    report: &mut ShippedParcels,
) -> Result<Vec<ConsumerOrder>> {
    let orders = run.read(pending, orders)?;
    let mut listed_shops = BTreeMap::new();
    for shop in BTreeSet::from_iter(orders.iter().map(|order| &order.shop)) {
        listed_shops.extend(sanctions_reason(run, shop)?.map(|reason| (shop.clone(), reason)));
    }
    let mut ready = Vec::new();
    for order in orders {
        if let Some(key) = obstacle(&order) {
            run.skip(&order, key);
        } else if let Some(reason) = listed_shops.get(&order.shop) {
            run.problems.push(problem(&order, reason.clone()));
        } else if let Err(reason) = inspector.of_order(&order, &[])? {
            run.problems.push(problem(&order, reason));
        } else if let Some(question) = refunds::question(pending, &order)? {
            run.skip(&order, "parcel-batch.refund-open");
            report.refunds.get_or_insert_default().push(question);
        } else {
            ready.push(order);
        }
    }
    Ok(ready)
}

/// The parcels of a selection, of which nothing is signed yet.
struct Plan {
    at: EventTime,
    /// Our country.
    home: String,
    catalogue: Catalogue,
    stock: Stock,
    new_lots: Vec<Change>,
    parcels: Vec<(ConsumerOrder, Vec<Content>)>,
    report: ShippedParcels,
}

impl Plan {
    fn make(run: &mut Run<'_>, orders: &[Subject], make_lots: bool) -> Result<Self> {
        let workspace = run.workspace;
        let mut catalogue = Catalogue::default();
        let pending = workspace.pending();
        let time = workspace.clock.now();
        let mut report = ShippedParcels::default();
        let mut inspector = Inspector::new(&pending, run.language);
        let orders = shippable(run, &pending, &mut inspector, orders, &mut report)?;
        let needed = demand(&orders);
        for product in needed.keys() {
            catalogue.add_product(&pending, product)?;
        }
        let (stock, mut blocked) = Stock::for_consumers(workspace, &mut catalogue, time)?;
        let zone = start_of(day_of(time))?.zone;
        let mut plan = Self {
            at: EventTime { time, zone },
            home: names::row(workspace, &Subject::party(&workspace.party()))?
                .country
                .unwrap_or_default(),
            catalogue,
            stock,
            new_lots: Vec::new(),
            parcels: Vec::new(),
            report,
        };
        // The products that get a new lot, each with its country of origin.
        let mut origins = BTreeMap::new();
        let gone = without_lot::totals(workspace, |product| needed.contains_key(product))?;
        for (product, amount) in needed {
            let lot_unknown = gone.get(product);
            let departed = lot_unknown.map_or(0, |gone| gone.millionths_in(gone.unit));
            // Goods that left with their lot unknown are still on the books, but not on the shelf.
            let held_back = plan.stock.hold_back(product, departed);
            if amount > plan.stock.held(product) {
                let origin = Origin::decide(&pending, product, None)?.country().map(str::to_owned);
                let blocked_lots = blocked.remove(product).unwrap_or_default();
                let mut shortage = plan.shortage(run, (product, amount), origin.as_deref(), &blocked_lots);
                shortage.lot_unknown = lot_unknown.filter(|_| held_back > 0).cloned();
                if make_lots
                    && shortage.can_make
                    && let Some(origin) = origin
                {
                    origins.insert(product.clone(), origin);
                }
                plan.report.shortages.push(shortage);
            }
        }
        // First without the products that get a lot, so that none is made for an order that stays behind.
        for order in orders {
            if let Some(key) = doubt(&pending, &order)? {
                plan.report.warnings.push(problem(&order, run.text(key, &[])));
            }
            plan.allocate(run, order, &origins);
        }
        plan.inspect_lots(run, &mut inspector)?;
        plan.make_lots(run, &origins)?;
        plan.mention_items(run)?;
        plan.warn_of_mixed_warehouses(run)?;
        plan.report.concerns = goods::concerns::review::of_goods(workspace, &plan.goods_by_country());
        Ok(plan)
    }

    /// Leaves out the parcels whose lots may be dangerous goods, and warns of products that usually are.
    fn inspect_lots(&mut self, run: &mut Run<'_>, inspector: &mut Inspector<'_>) -> Result<()> {
        let mut suspicions = BTreeMap::new();
        for product in demand(self.parcels.iter().map(|(order, _)| order)).into_keys() {
            suspicions.extend(inspector.suspicion(product)?.map(|text| (product.clone(), text)));
        }
        for (order, contents) in std::mem::take(&mut self.parcels) {
            if let Some(reason) = inspector.doubt_of_lots(contents.iter().map(|content| &content.subject))? {
                run.problems.push(problem(&order, reason));
                continue;
            }
            let texts = demand([&order])
                .into_keys()
                .filter_map(|product| suspicions.get(product));
            self.report
                .warnings
                .extend(texts.map(|text| problem(&order, text.clone())));
            self.parcels.push((order, contents));
        }
        Ok(())
    }

    /// Explains a shortage of a product whose stock includes single items.
    fn mention_items(&mut self, run: &Run<'_>) -> Result<()> {
        for shortage in &mut self.report.shortages {
            if if_on_this_device(items::are_held(&without_collecting(run.workspace), &shortage.product))? == Some(true)
            {
                shortage.text = run.text("parcel-batch.short-items", &[("shortage", shortage.text.as_str())]);
            }
        }
        Ok(())
    }

    /// The lots and products of all parcels, each once for every country that it goes to.
    fn goods_by_country(&self) -> BTreeSet<(Subject, String)> {
        let mut packed = BTreeSet::new();
        for (order, contents) in &self.parcels {
            let lots = contents.iter().map(|content| &content.subject);
            for subject in lots.chain(demand([order]).into_keys()) {
                packed.insert((subject.clone(), order.sale.country.clone()));
            }
        }
        packed
    }

    fn warn_of_mixed_warehouses(&mut self, run: &Run<'_>) -> Result<()> {
        let pending = run.workspace.pending();
        for (order, contents) in &self.parcels {
            if mixes_warehouses(&pending, &self.home, contents)? {
                let text = run.text("parcel-customs.mixed-warehouses", &[]);
                self.report.warnings.push(problem(order, text));
            }
        }
        Ok(())
    }

    fn quantity(&self, product: &Subject, millionths: i64) -> Quantity {
        let unit = self
            .catalogue
            .article(product)
            .map_or(Unit::H87, |article| article.unit);
        Quantity::from_millionths(millionths, unit)
    }

    /// Explains why a product is short, and whether a new lot may be made for it.
    fn shortage(
        &self,
        run: &Run<'_>,
        (product, needed): (&Subject, i64),
        origin: Option<&str>,
        blocked: &BTreeSet<String>,
    ) -> ParcelShortage {
        let suspected = self.stock.suspected(product);
        let obstacle = match self.catalogue.article(product) {
            Some(article) if article.is_recalled => Some("parcel-batch.short-recalled"),
            // A new number on the pick list would send the blocked goods out.
            _ if !suspected.is_empty() => Some("parcel-batch.short-suspected"),
            _ if !blocked.is_empty() => Some("parcel-batch.short-blocked"),
            // Only a product's owner can make a lot of it, and a lot needs a country of origin.
            Some(_) if product.owner() == Some(run.workspace.party()) => {
                origin.is_none().then_some("parcel-batch.short-origin")
            }
            _ => Some("parcel-batch.short-not-ours"),
        };
        let needed = (needed / PIECE).to_string();
        let free = (self.stock.held(product) / PIECE).to_string();
        let values = [
            ("product", &*number_of(product)),
            ("needed", &needed),
            ("free", &free),
            ("lots", &formats::table::join_names(blocked.iter().cloned())),
            ("suspected", &formats::table::join_names(suspected.iter().cloned())),
            ("origin", origin.unwrap_or_default()),
        ];
        ParcelShortage {
            product: product.clone(),
            text: run.text(obstacle.unwrap_or("parcel-batch.short"), &values),
            can_make: obstacle.is_none(),
            lot_unknown: None,
        }
    }

    /// Takes an order's goods from stock, or reports it as out of stock. The products in `later` are left to
    /// [`Self::make_lots`].
    fn allocate(&mut self, run: &mut Run<'_>, order: ConsumerOrder, later: &BTreeMap<Subject, String>) {
        let mut needed = demand([&order]);
        needed.retain(|product, _| !later.contains_key(*product));
        let short = needed
            .iter()
            .filter(|(product, amount)| **amount > self.stock.held(product));
        let short = Vec::from_iter(short.map(|(product, _)| *product));
        if !short.is_empty() {
            // The rest is in stock, so the short lines are offered for splitting off.
            if short.len() < demand([&order]).len() {
                let lines = (0..).zip(order.parcel_lines());
                let lines = lines.filter(|(_, line)| line.product.iter().any(|product| short.contains(&product)));
                self.report.short_parts.push(ParcelPart {
                    order: order.order.clone(),
                    lines: Some(lines.map(|(at, line)| (at, line.quantity)).collect()),
                    keep_address: None,
                });
            }
            let reason = run.text("parcel-batch.out-of-stock", &[("products", &listed(short))]);
            run.problems.push(problem(&order, reason));
            return;
        }
        let contents = self.take(needed);
        self.report
            .warnings
            .extend(warnings(&order).map(|key| problem(&order, run.text(key, &[]))));
        let instructions = crate::packed::instructions(&order).map(|text| problem(&order, text));
        self.report.instructions.extend(instructions);
        self.parcels.push((order, contents));
    }

    fn take(&mut self, needed: BTreeMap<&Subject, i64>) -> Vec<Content> {
        let mut contents = Vec::new();
        for (product, amount) in needed {
            let quantity = self.quantity(product, amount);
            contents.extend(self.stock.take(product, &quantity, 1));
        }
        contents
    }

    /// Makes a lot for what the parcels lack of these products, and packs them.
    fn make_lots(&mut self, run: &Run<'_>, origins: &BTreeMap<Subject, String>) -> Result<()> {
        let mut parcels = std::mem::take(&mut self.parcels);
        let mut needed = demand(parcels.iter().map(|(order, _)| order));
        needed.retain(|product, _| origins.contains_key(*product));
        let needed = needed
            .into_iter()
            .map(|(product, amount)| (product, self.quantity(product, amount)))
            .collect();
        let prefix = day_of(self.at.time).format("%y%m%d").to_string();
        let mut origin = |product: &Subject| Ok(origins.get(product).cloned().unwrap_or_default());
        for (_, lot) in self
            .stock
            .cover(run.workspace, needed, (&prefix, &mut origin, self.at.time))?
        {
            let place = country_place(&lot.origin);
            self.new_lots
                .extend(lot_records(run.workspace, &lot, &place, &self.at)?);
            let shortages = &mut self.report.shortages;
            if let Some(shortage) = shortages.iter_mut().find(|short| short.product == lot.product) {
                let quantity = Decimal::from_minor(lot.quantity.value, lot.quantity.scale.into()).to_string();
                let values = [
                    ("product", &*number_of(&lot.product)),
                    ("lot", &lot.number),
                    ("quantity", &quantity),
                    ("origin", &lot.origin),
                ];
                shortage.text = run.text("parcel-batch.new-lot", &values);
            }
        }
        for (order, contents) in &mut parcels {
            let mut needed = demand([&*order]);
            needed.retain(|product, _| origins.contains_key(*product));
            contents.extend(self.take(needed));
        }
        self.parcels = parcels;
        Ok(())
    }

    /// The records that plan and pack one parcel.
    fn changes(
        &self,
        pending: &PendingView<'_>,
        composer: &Composer<'_>,
        order: &ConsumerOrder,
        contents: &[Content],
    ) -> Result<Vec<Change>> {
        let workspace = pending.workspace;
        let to = country_place(&order.sale.country);
        let (shipment, is_new) = next_shipment(workspace, composer, &order.order, &to)?;
        let lots = contents.iter().map(|content| &content.subject);
        let from = packing_country(pending, &self.home, lots)?;
        let planned = Payload::ShipmentPlanned(packing::plan(workspace, &shipment, order, &from));
        let packed = Payload::Packed(Packed {
            packages: packing::packages(&shipment, contents),
            shipment,
            place: country_place(&from),
            at: self.at.clone(),
            reserved: None,
        });
        let payloads = is_new.then_some(planned).into_iter().chain([packed]);
        Ok(payloads.map(|payload| (payload, PrivateValues::new())).collect())
    }
}

/// The shipment to pack, and whether it is yet to be planned. Every computer arrives at the same one, so the ledger
/// refuses a colleague's second parcel. A plan whose packing is void is used again.
fn next_shipment(
    workspace: &Workspace,
    composer: &Composer<'_>,
    order: &Subject,
    to: &Place,
) -> Result<(Subject, bool)> {
    let mut number = number_of(order);
    let mut attempt = 1_u32;
    let prefix: String = number.chars().take(NUMBER_PREFIX).collect();
    loop {
        let shipment = SubjectType::Shipment.subject(&workspace.party(), &number);
        let shipment = shipment.map_err(|_| ErrorCode::BadSubject.with("value", &number))?;
        match composer.state(&shipment)?.as_deref() {
            None => return Ok((shipment, true)),
            Some(State::Shipment(state)) if state.tells.contains(order) => match state.stage {
                Stage::Planned if state.destination.name == to.name => return Ok((shipment, false)),
                // A cancelled plan, or one to another country, cannot be used: try the next number.
                Stage::Planned | Stage::Cancelled => {}
                _ => return Err(ErrorCode::ParcelShippedBefore.into()),
            },
            Some(_) => {}
        }
        attempt += 1;
        number = format!("{prefix}-{attempt}");
    }
}

pub(super) fn preview(workspace: &Workspace, orders: &[Subject], make_lots: bool) -> Result<ShippedParcels> {
    let mut run = Run::new(workspace)?;
    let plan = Plan::make(&mut run, orders, make_lots)?;
    Ok(ShippedParcels {
        shipped: plan.parcels.into_iter().map(|(order, _)| order.order).collect(),
        problems: run.problems,
        ..plan.report
    })
}

/// Ships those of the orders that are paid, unshipped and in stock.
pub fn ship(workspace: &Workspace, orders: &[Subject], make_lots: bool) -> Result<ShippedParcels> {
    let exclusive = workspace.extension::<Exclusive>();
    let _held = exclusive.0.lock();
    let mut run = Run::new(workspace)?;
    let mut plan = Plan::make(&mut run, orders, make_lots)?;
    let mut shipped = Vec::new();
    for lots in plan.new_lots.chunks(CHUNK) {
        sign_changes(workspace, lots.to_vec())?;
    }
    unprinted::expect_papers(workspace, plan.parcels.iter().map(|(order, _)| &order.order))?;
    for parcels in plan.parcels.chunks(CHUNK) {
        let mut composer = Composer::new(workspace);
        let mut signed = Vec::new();
        let pending = workspace.pending();
        for (order, contents) in parcels {
            let changes = plan.changes(&pending, &composer, order, contents);
            let records = changes.and_then(|changes| sign(workspace, &mut composer, &changes));
            signed.push((order, records));
        }
        let firsts = signed
            .iter()
            .filter_map(|(order, signed)| Some((*order, signed.as_ref().ok()?.0.first()?.id())));
        let firsts = Vec::from_iter(firsts);
        let accepted = run.submit(signed)?;
        // If the ledger took the plan but refused the packing, the parcel counts as shipped with its lot unknown, just
        // as if the refusal had come a second later.
        for (order, first) in firsts.into_iter().filter(|(order, _)| !accepted.contains(&order.order)) {
            if workspace.node.known_record(&first)?.is_some()
                && trade::consumers::require(&workspace.pending(), &order.order)?.is_lot_unknown()
            {
                run.problems.retain(|problem| problem.order != order.order);
                plan.report
                    .warnings
                    .push(problem(order, run.text("unknown-lots.parcel", &[])));
                shipped.push(order.order.clone());
            }
        }
        shipped.extend(accepted);
    }
    workspace.node.wait_for_views();
    Ok(ShippedParcels {
        shipped,
        problems: run.problems,
        ..plan.report
    })
}
