//! Writes the advice about one of our orders or shipments for one partner. An *advice* is the content of a partner
//! file. A [`Link`] is what we remember of the partner's copy. `sides` are always the consignor and the consignee, in
//! this order. A *thread* is a hash by which all ledgers know the same document.

use super::advice::{
    self, Advice, ChannelKeys, Counted, Firm, Ids, Introduction, Lot, Order, Product, Receipt, Shipment, Side,
};
use super::links::{Link, Links, Standing};
use super::plans::{self, Adopted};
use super::senders::Pin;
use super::{order_threads, orders, receipts};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use goods::supply_chain::expiry;
use goods::supply_chain::links::{product_of, unit_of};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::lots::making;
use goods::supply_chain::lots::origin::lot_origin;
use goods::supply_chain::products::articles::{Articles, shipped_product};
use goods::supply_chain::suppliers::Deliveries;
use ledger::Subject;
use serde_json::{Map, Value};
use shipping::containers::events::as_events;
use shipping::receiving::outcome::ReportedCounts;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::{Cargo, Package, ShipmentPlanned};
use systems::marketplace::state::OrderStage;
use systems::parties::records::Profile;
use systems::shared::amendment::Amendment;
use systems::shared::goods::{EventTime, PartyRef};
use systems::supply_chain::records::Hazard;
use systems::view::Stage;
use systems::{HasSubjectType, Payload, State, SubjectType};
use trade::orders::query::order_sheet;
use trade::orders::types::{OrderSheet, OrderTerms};
use trade::pricing::{Pricing, apportion};
use trade::shipments::packing_list;
use trade::shipments::types::PackedLine;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{amendment, names, recalls, shipments};
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change};

/// An advice that is being written.
pub struct Outgoing<'a> {
    workspace: &'a Workspace,
    to: PartyRef,
    /// The partner under which the recipient's links are stored: itself, or a duplicate that was merged into it.
    key: Subject,
    is_by_person: bool,
    pub advice: Advice,
    /// Our partners whose names it holds.
    pub named: BTreeSet<Subject>,
    /// The links to sign with it.
    pub changes: Vec<Change>,
}

fn profile(workspace: &Workspace, who: &PartyRef) -> Result<Profile> {
    let subject = names::subject_of(who);
    let Some(View::Party(view) | View::Partner(view)) = workspace.pending().view(&subject)? else {
        return Err(ErrorCode::UnknownSubject.at("partner").with("value", subject));
    };
    Ok(view.profile)
}

fn firm(workspace: &Workspace, who: &PartyRef) -> Result<Firm> {
    let profile = profile(workspace, who)?;
    Ok(Firm {
        name: profile.name,
        country: profile.country,
        address: profile.address,
        identifiers: profile.identifiers,
    })
}

/// The agreed pricing of an order. Fails if the order has prices that this computer cannot read.
pub(super) fn pricing_of(sheet: &OrderSheet) -> Result<Pricing> {
    if sheet.calculation.is_none() && sheet.view.prices.is_some() {
        return Err(ErrorCode::DetailsNotHere.into());
    }
    Ok(sheet.agreed.clone())
}

/// Adds our packages to the plan as described cargo, because the recipient's copy has no packing records.
pub(super) fn add_cargo(plan: &mut ShipmentPlanned, packed: Cargo) {
    match &mut plan.cargo {
        _ if packed.packages == 0 || packed.description.is_empty() => {}
        Some(cargo) => {
            cargo.packages = cargo.packages.saturating_add(packed.packages);
            cargo.gross_grams = cargo
                .gross_grams
                .zip(packed.gross_grams)
                .map(|(one, other)| one.saturating_add(other));
        }
        None => plan.cargo = Some(packed),
    }
}

/// The next version of a shipment, with nothing changed; none if its plan is void.
pub(super) fn next_version(workspace: &Workspace, shipment: &Subject) -> Result<Option<Amendment<ShipmentPlanned>>> {
    let found = workspace.pending().find(shipment)?;
    Ok(
        match found.and_then(|found| amendment::initial_amendment(&found.entry.state, &found.records)) {
            Some(Payload::ShipmentAmended(next)) => Some(next),
            _ => None,
        },
    )
}

/// The worst hazard among the open recalls of a shipment and of its advised lots.
pub(super) fn gravest_recall(workspace: &Workspace, shipment: &Subject) -> Result<Option<Hazard>> {
    let mut goods = super::contents::advised_goods(workspace, shipment)?;
    goods.push(shipment.clone());
    let open = recalls::collect_recalls(workspace, &goods)?;
    let mut hazards = [Hazard::Serious, Hazard::Other, Hazard::Quality].into_iter();
    Ok(hazards.find(|hazard| open.iter().any(|recall| recall.hazard == *hazard)))
}

impl<'a> Outgoing<'a> {
    /// An advice with nothing but the two firms.
    pub fn to(workspace: &'a Workspace, partner: &Subject) -> Result<Self> {
        if !partner.is_a(SubjectType::Partner) {
            return Err(ErrorCode::PartnerFileSameLedger.at("partner"));
        }
        let to = names::survivor(workspace, &PartyRef::Partner(partner.clone()))?;
        let pin = Pin::of_partner(workspace, &to)?;
        let mut advice = Advice::default();
        advice.head.sender = firm(workspace, &PartyRef::Party(workspace.party()))?;
        advice.head.former = workspace::alias::former_party(workspace)?;
        advice.head.recipient = Some(firm(workspace, &to)?.name);
        advice.head.yours = pin.as_ref().and_then(|pin| pin.audiences.last()?.parse().ok());
        let subject = names::subject_of(&to);
        Ok(Self {
            workspace,
            key: pin.map_or(subject.clone(), |pin| pin.partner),
            is_by_person: false,
            to,
            advice,
            named: [subject].into(),
            changes: Vec::new(),
        })
    }

    /// Like [`Self::to`], where a person has chosen the recipient.
    pub fn by_person(workspace: &'a Workspace, partner: &Subject) -> Result<Self> {
        Ok(Self {
            is_by_person: true,
            ..Self::to(workspace, partner)?
        })
    }

    /// Our partner that it is for.
    pub fn recipient(&self) -> Subject {
        names::subject_of(&self.to)
    }

    /// The partner under which its links and its pin are stored.
    pub(super) const fn key(&self) -> &Subject {
        &self.key
    }

    pub(super) fn introduce(&mut self, keys: ChannelKeys) -> Result<()> {
        let roles = profile(self.workspace, &PartyRef::Party(self.workspace.party()))?.roles;
        let role = roles.first().copied();
        self.advice.head.introduction = Some(Introduction { keys, role });
        Ok(())
    }

    /// What we know of the recipient's copy of a subject.
    pub(super) fn link_of(&self, ours: &Subject) -> Result<Option<Link>> {
        Ok(Links::read(self.workspace, ours)?.of(&self.key).cloned())
    }

    /// What a firm is to this advice. A partner is noted in `named`, so that its name can be erased later.
    fn side(&mut self, who: &PartyRef) -> Result<Side> {
        let who = names::survivor(self.workspace, who)?;
        if let PartyRef::Partner(partner) = &who {
            self.named.insert(partner.clone());
        }
        Ok(match &who {
            _ if who == self.to => Side::Recipient,
            PartyRef::Party(party) if *party == self.workspace.party() => Side::Sender,
            _ => Side::Other(firm(self.workspace, &who)?),
        })
    }

    fn ids(&self, ours: &Subject) -> Result<Ids> {
        let links = Links::read(self.workspace, ours)?;
        let link = links.of(&self.key);
        Ok(Ids {
            yours: link.and_then(|link| link.theirs.clone()),
            your_document: link.and_then(|link| link.document.clone()),
            ..Ids::of(ours)
        })
    }

    /// Lets the partner answer about a subject, and notes what it was first told.
    fn link(&mut self, ours: &Subject, values: Map<String, Value>, sent_as: Option<Standing>) -> Result<()> {
        let mut links = Links::read(self.workspace, ours)?;
        let known = links.of(&self.key);
        let mut link = known.cloned().unwrap_or_default();
        if known.is_none() {
            super::aliases::restate(self.workspace, &mut link, values)?;
        }
        link.sent_as = sent_as.or(link.sent_as);
        if known != Some(&link) {
            links.by.insert(self.key.clone(), link);
            self.changes.push(details::change(self.workspace, ours, &links)?);
        }
        Ok(())
    }

    fn products(&self, subjects: BTreeSet<&Subject>) -> Result<Vec<Product>> {
        let articles = Articles::read(self.workspace, &self.key)?.0.into_iter();
        let theirs: BTreeMap<String, String> = articles.map(|(theirs, ours)| (ours, theirs)).collect();
        let pending = self.workspace.pending();
        let mut products = Vec::new();
        for id in subjects {
            let state = pending.state(id)?;
            let Some(State::Product(product)) = state.as_deref() else {
                return Err(ErrorCode::UnknownSubject.with("value", id));
            };
            products.push(Product {
                id: id.clone(),
                yours: theirs.get(&names::number_of(id)).cloned(),
                name: product.name.clone(),
                unit: product.unit,
                gtin: product.gtin.clone(),
                hs: product.hs.clone(),
                net_grams: product.net_grams,
            });
        }
        Ok(products)
    }

    pub fn add_order(&mut self, subject: &Subject) -> Result<()> {
        let sheet = order_sheet(self.workspace, subject)?;
        let view = &sheet.view;
        let sender_sells = match [self.side(&view.seller)?, self.side(&view.buyer)?] {
            [Side::Sender, Side::Recipient] => true,
            [Side::Recipient, Side::Sender] => false,
            _ => return Err(ErrorCode::PartnerFileNoOrder.at("partner")),
        };
        let delivery = view
            .delivery
            .clone()
            .filter(|_| matches!(view.stage, OrderStage::Agreed | OrderStage::Cancelled));
        let thread = super::aliases::thread(self.workspace, subject)?;
        self.changes
            .extend(order_threads::register(self.workspace, subject, &thread)?);
        let mut pricing = pricing_of(&sheet)?;
        let line_details = pricing.take_details();
        let order = Order {
            ids: self.ids(subject)?,
            thread: Some(thread),
            sender_sells,
            cancelled: view.stage == OrderStage::Cancelled,
            closed: view.closed,
            pricing,
            delivery: delivery.ok_or(ErrorCode::PartnerFileNoOrder)?,
            invoices: None,
            void_invoices: None,
            forgotten_invoices: Vec::new(),
            invoice_ids: BTreeMap::new(),
            bookings: Vec::new(),
        };
        self.link(subject, orders::values_of(&sheet)?, None)?;
        self.advice.products = self.products(sheet.lines.iter().map(|line| &line.product).collect())?;
        self.advice.head.terms = Some(OrderTerms {
            reference: sheet.terms.reference.clone(),
            ordered: Some(sheet.date),
            line_details,
            ..advice::shared_terms(&sheet.terms)
        });
        self.advice.order = Some(order);
        self.advice.head.note = sheet.note;
        Ok(())
    }

    /// Adds the invoices of a sale. A member reads them on the ledger, so only files have them.
    pub fn add_invoices(&mut self) -> Result<()> {
        let link = self.advice.order.as_ref().map(|order| self.link_of(&order.ids.id));
        let link = link.transpose()?.flatten();
        match &mut self.advice.order {
            Some(order) if order.sender_sells => super::invoices::add_to_order(self.workspace, order)?,
            Some(order) => order
                .forgotten_invoices
                .extend(link.iter().flat_map(super::invoices::forgotten)),
            None => {}
        }
        Ok(())
    }

    /// Lets the recipient notice what a restore has made us forget. A member's ledger is the alliance's, so only files
    /// have this.
    pub fn add_document_ids(&mut self) -> Result<()> {
        super::documents::add_ids_to_advice(self.workspace, &mut self.advice)
    }

    /// What we have counted in these shipments of each order that the recipient knows.
    fn counted_orders(&self, shipments: &[Subject]) -> Result<Vec<Counted>> {
        let mut orders = Vec::new();
        for shipment in shipments {
            let version = next_version(self.workspace, shipment)?;
            for order in version.and_then(|version| version.details.orders).unwrap_or_default() {
                if !orders.contains(&order) {
                    orders.push(order);
                }
            }
        }
        let mut counts = Vec::new();
        for order in &orders {
            if Links::read(self.workspace, order)?.of(&self.key).is_some()
                && let Some((at, lines)) = receipts::counted(self.workspace, order, shipments)?
            {
                let order = self.ids(order)?;
                counts.push(Counted { order, at, lines });
            }
        }
        Ok(counts)
    }

    /// Forwarder and consignee need not be connected, so the consignor passes the count of either on to the other.
    fn reported_count(&self, ours: &Subject, sides: &[Side; 2]) -> Result<Option<Receipt>> {
        let [_, consignee] = sides;
        let mut counts = ReportedCounts::read(self.workspace, ours)?;
        // The consignee is not told its own count.
        counts
            .0
            .retain(|_, count| !count.by_consignee || *consignee != Side::Recipient);
        let standing = counts.into_final().filter(|(partner, _)| partner != self.key.as_str());
        Ok(standing.map(|(_, count)| Receipt {
            packages: Some(count),
            ..Receipt::default()
        }))
    }

    /// The figures of our receipts of a shipment and its parts, without remarks. Only the supplier gets the quantities.
    fn receipt(&mut self, ours: &Subject, sides: &[Side; 2]) -> Result<Option<Receipt>> {
        let link = self.link_of(ours)?.unwrap_or_default();
        let [consignor, consignee] = sides;
        if *consignor == Side::Sender {
            return self.reported_count(ours, sides);
        }
        // The figures of some parts would report the others as missing.
        if !receipts::awaited_parts(self.workspace, ours, &link)?.is_empty() {
            return Ok(None);
        }
        let shipments = Vec::from_iter(std::iter::once(ours).chain(&link.parts).cloned());
        let mut receipt = Receipt {
            packages: receipts::counted_packages(self.workspace, &shipments, *consignee == Side::Sender)?,
            orders: Vec::new(),
            combined: Vec::new(),
            further: link.further.into_iter().filter_map(|one| one.theirs).collect(),
        };
        // The recipient has shipped to us, so it is the supplier.
        if *sides == [Side::Recipient, Side::Sender] {
            receipt.orders = self.counted_orders(&shipments)?;
            let lines = receipt.orders.iter().flat_map(|one| &one.lines);
            self.advice.products = self.products(lines.map(|line| &line.product).collect())?;
        }
        let has_figures = receipt.packages.is_some() || receipt.counts().next().is_some();
        Ok(has_figures.then_some(receipt))
    }

    /// Names the orders to a consignor or consignee. Where a third firm takes part, adds their threads, which it can
    /// pass on.
    fn name_orders(&self, shipment: &mut Shipment, orders: &[Subject], sides: &[Side; 2]) -> Result<()> {
        if sides.contains(&Side::Recipient) {
            shipment.orders = orders.iter().map(|order| self.ids(order)).collect::<Result<_>>()?;
        }
        if sides.iter().any(|side| matches!(side, Side::Other(_))) {
            shipment.order_threads = order_threads::of_shipment(self.workspace, &shipment.ids.id, orders)?;
        }
        Ok(())
    }

    /// Gives the lots that came from the recipient its own ids, by which it knows them as a return.
    fn name_supplied(&self, lots: &mut [Lot]) -> Result<()> {
        for lot in lots {
            lot.yours = if_on_this_device(self.ids(&lot.id))?.and_then(|ids| ids.yours);
            if let Some(their_lot) = &lot.yours {
                let (_, Deliveries(deliveries)) = Deliveries::read(self.workspace, &self.key, their_lot)?;
                let delivery = deliveries.into_iter().find(|(_, ours)| *ours == lot.id);
                lot.your_shipment = delivery.map(|(shipment, _)| parse_subject(&shipment)).transpose()?;
            }
        }
        Ok(())
    }

    /// Adds the plan, goods and statuses of a shipment that stands.
    fn add_contents(&mut self, shipment: &mut Shipment, mut plan: ShipmentPlanned, sides: &[Side; 2]) -> Result<()> {
        let subject = &shipment.ids.id.clone();
        let pending = self.workspace.pending();
        let packages = shipments::shipment_view(&pending, subject)?.packages;
        let mut lots = lots(&pending, subject, &plan, &packages)?;
        let list = if_on_this_device(packing_list(self.workspace, subject))?;
        for line in list.iter().flat_map(|list| &list.lines) {
            share_masses(line, &mut lots);
        }
        let kind = packages
            .first()
            .map(|first| &first.kind)
            .filter(|_| plan.cargo.is_none());
        shipment.package_kind = kind
            .filter(|kind| packages.iter().all(|one| one.kind == **kind))
            .cloned();
        let products = self.products(lots.iter().map(|lot| &lot.product).collect())?;
        let packed = Cargo {
            description: advice::cargo_description(products.iter().map(|product| &product.name)),
            packages: packages.iter().map(Package::count).sum(),
            gross_grams: list.and_then(|list| list.totals.gross_grams),
        };
        add_cargo(&mut plan, packed);
        self.name_orders(shipment, plan.orders.as_deref().unwrap_or_default(), sides)?;
        // Only the consignee learns the lots. A forwarder is told just the gravest recall of the cargo.
        let [_, consignee] = sides;
        if *consignee == Side::Recipient {
            self.name_supplied(&mut lots)?;
            self.advice.lots = lots;
            self.advice.products = products;
        }
        shipment.plan = advice::plan_fields(&plan);
        shipment.events = as_events(&pending, subject)?;
        shipment.receipt = self.receipt(subject, sides)?;
        // We ship or receive the goods and the recipient does neither, as with a forwarder.
        if sides.contains(&Side::Sender) && !sides.contains(&Side::Recipient) {
            shipment.recalled = gravest_recall(self.workspace, subject)?;
        }
        shipment.reference = plan.reference;
        shipment.plan.extend(plans::freight(self.workspace, subject)?);
        if shipment.is_booking {
            shipment.plan.remove("forwarder_name");
            // Said expressly, so that a wrong statement can be taken back.
            shipment.plan.entry("dangerous_goods").or_insert("".into());
        }
        let (key, mut adopted) = Adopted::read(self.workspace, &self.key, &shipment.thread)?;
        if adopted.forget_changed(&shipment.plan) {
            self.changes.push(details::change(self.workspace, &key, &adopted)?);
        }
        // Values that came from the recipient are marked, because it may have changed them since.
        shipment.repeated = adopted.0.into_keys().collect();
        Ok(())
    }

    pub fn add_shipment(&mut self, subject: &Subject) -> Result<()> {
        let subject = &Links::whole_shipment(self.workspace, subject, &self.key)?;
        let state = self.workspace.pending().state(subject)?;
        let Some(State::Shipment(state)) = state.as_deref() else {
            return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
        };
        let sides = [self.side(&state.consignor)?, self.side(&state.consignee)?];
        let forwarder = state
            .forwarder
            .as_ref()
            .map(|firm| names::survivor(self.workspace, firm));
        // A booking goes to the plan's forwarder, unless that firm is also consignor or consignee.
        let is_booking = forwarder.transpose()?.as_ref() == Some(&self.to) && !sides.contains(&Side::Recipient);
        let mut shipment = Shipment {
            ids: self.ids(subject)?,
            thread: Links::read(self.workspace, subject)?
                .thread
                .unwrap_or(super::aliases::thread(self.workspace, subject)?),
            cancelled: state.stage == Stage::Cancelled,
            plan: Map::new(),
            repeated: Vec::new(),
            receipt: None,
            recalled: None,
            is_booking,
            package_kind: None,
            reference: None,
            orders: Vec::new(),
            order_threads: BTreeSet::new(),
            repeated_events: Vec::new(),
            events: Vec::new(),
        };
        if let Some(version) = next_version(self.workspace, subject)?
            && !shipment.cancelled
        {
            self.add_contents(&mut shipment, version.details, &sides)?;
        }
        // Notes the role in which the recipient got a booking, or was shown a third firm by a person's choice.
        let names_third_firm = sides.iter().any(|side| matches!(side, Side::Other(_)));
        let sent_as = if is_booking {
            Some(Standing::Forwarder)
        } else if self.is_by_person && names_third_firm {
            Some(Standing::among(&sides))
        } else {
            None
        };
        self.link(subject, shipment.plan.clone(), sent_as)?;
        self.advice.shipment = Some(shipment);
        self.advice.head.sides = Some(sides);
        Ok(())
    }
}

/// Divides the masses of a packed product among its lots, by quantity.
fn share_masses(line: &PackedLine, lots: &mut [Lot]) {
    let own = Vec::from_iter(lots.iter_mut().filter(|lot| lot.product == line.product));
    let quantities = Vec::from_iter(own.iter().map(|lot| lot.quantity.millionths_in(line.quantity.unit)));
    let shares = |grams: Option<i64>| grams.map(|grams| apportion(grams, &quantities)).unwrap_or_default();
    let net = shares(line.totals.net_grams);
    let gross = shares(line.totals.gross_grams);
    for (at, lot) in own.into_iter().enumerate() {
        lot.net_grams = net.get(at).copied();
        lot.gross_grams = gross.get(at).copied();
    }
}

fn lots(
    pending: &PendingView<'_>,
    shipment: &Subject,
    plan: &ShipmentPlanned,
    packages: &[Package],
) -> Result<Vec<Lot>> {
    let workspace = pending.workspace;
    let mut lots = Vec::new();
    for content in packages.iter().flat_map(|package| package.total_contents()) {
        let id = match content.subject.subject_type() {
            SubjectType::Item => unit_of(workspace, &content.subject)?.map_or(content.subject.clone(), |(lot, _)| lot),
            _ => content.subject.clone(),
        };
        let state = pending.state(&id)?;
        let origin = state.as_ref().map(|state| lot_origin(pending, &id, state));
        let product = product_of(workspace, &id)?;
        let (Some(State::Lot(state)), Some(product), Some(leg)) = (state.as_deref(), product, plan.legs.first()) else {
            return Err(ErrorCode::UnknownSubject.with("value", id));
        };
        let making = making::of(pending, &id)?;
        let lot = Lot {
            number: Some(carton_number(pending, &id)?).filter(|number| *number != names::number_of(&id)),
            expires: expiry::of(pending, &id)?.map(|day| day.to_string()),
            counted: making.as_ref().is_some_and(|one| !one.is_dated).then_some(true),
            id,
            shipment: shipment.clone(),
            product: shipped_product(pending, shipment, &content, &product)?,
            quantity: content.quantity,
            origin: origin.transpose()?.flatten().unwrap_or_default(),
            made: making.map(|one| one.booked).unwrap_or_else(|| EventTime {
                time: state.at,
                zone: "+00:00".to_owned(),
            }),
            place: leg.from.clone(),
            serials: Vec::new(),
            omitted_serials: None,
            net_grams: None,
            gross_grams: None,
            yours: None,
            your_shipment: None,
        };
        advice::add_lot(&mut lots, lot);
    }
    super::serials::add_shipped(workspace, shipment, packages, &mut lots)?;
    Ok(lots)
}
