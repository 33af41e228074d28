//! Which goods are faulty? A recall's scope names products, lots or items, and may set conditions: a supplier, a site
//! and a period. A scope that names no goods covers every lot that we own or were sent.
//!
//! Goods must meet all conditions. A lot is recalled with all its deliveries. A lot whose day or place of making is
//! unknown is reported as undecided, unless the user has named it.

use super::snapshot::{Snapshot, link};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::lot_identity::LotIndex;
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::lots::making;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use goods::supply_chain::products::articles::our_product;
use goods::supply_chain::recalls::recall_types::RecallScope;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stock_books::stock;
use goods::supply_chain::stocks::Stock;
use ledger::{Party, Subject};
use node::RowQuery;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use systems::logistics::state::{ShipmentState, Stage};
use systems::sealed_texts::is_token;
use systems::shared::goods::PartyRef;
use systems::shared::places::localised_name;
use systems::shared::reservation::expand;
use systems::shared::state_parts::StoredPlace;
use systems::view::RowFilter;
use systems::{HasSubjectType, State, SubjectType};
use workspace::query::names;
use workspace::reads::if_on_this_device;

/// The goods with which a recall starts.
#[derive(Default)]
pub(super) struct Faulty {
    /// Products that are faulty as a whole.
    pub(super) products: BTreeSet<Subject>,
    pub(super) lots: BTreeSet<Subject>,
    /// Single items, by their lot.
    pub(super) items: BTreeMap<Subject, BTreeSet<Subject>>,
    /// Other lots that may hold the same goods.
    pub(super) possible: BTreeSet<Subject>,
    /// Other lots that may meet the conditions, since nobody has stated when or where they were made.
    pub(super) undecided: BTreeSet<Subject>,
}

/// Whether a lot meets a condition. The order matters: several conditions combine to their minimum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Meets {
    No,
    Unknown,
    Yes,
}

impl From<bool> for Meets {
    fn from(is_met: bool) -> Self {
        if is_met { Self::Yes } else { Self::No }
    }
}

/// A delivery to us.
#[derive(Clone)]
struct Arrival {
    /// Resolved, so that merged partners and the member behind a partner are one firm.
    sender: PartyRef,
    /// The days of the delivery and of our goods receipts; empty while the goods are under way.
    days: Vec<NaiveDate>,
}

/// The deliveries of each lot.
type Arrivals = BTreeMap<Subject, Vec<Arrival>>;

impl Arrival {
    fn of_shipment(snapshot: &Snapshot<'_>, subject: &Subject, shipment: &ShipmentState) -> Result<Self> {
        let pending = snapshot.pending.clone();
        let mut days = Vec::from_iter(snapshot.delivered_on(subject, shipment)?);
        for receipt in if_on_this_device(receipts::read(&pending, subject))?.unwrap_or_default() {
            days.push(booking_day(&receipt.at));
        }
        Ok(Self {
            sender: names::resolve(snapshot.workspace, &shipment.consignor)?,
            days,
        })
    }

    /// The arrival of a lot that we created from a goods receipt or a supplier's file. No packing names such a lot.
    fn of_bought_lot(snapshot: &Snapshot<'_>, lot: &Subject) -> Result<Option<Self>> {
        let pending = snapshot.pending.clone();
        if let Some(subject) = if_on_this_device(receipts::delivery_of(&pending, &Stock::new(lot, None)))?.flatten()
            && let Some(shipment) = snapshot.shipment(&subject)?
        {
            return Self::of_shipment(snapshot, &subject, &shipment).map(Some);
        }
        Ok(None)
    }
}

/// The conditions of a scope other than its subjects.
struct Conditions {
    supplier: Option<PartyRef>,
    site: Option<String>,
    days: Option<RangeInclusive<NaiveDate>>,
    /// The period applies to the day on which a lot reached us, not to the day on which it was made.
    is_by_receipt: bool,
}

fn filled_in(text: Option<&String>) -> Option<&str> {
    text.map(|text| text.trim()).filter(|text| !text.is_empty())
}

fn parse_day(text: Option<&String>, field: &str) -> Result<Option<NaiveDate>> {
    let parse = |text: &str| {
        let day = text.parse::<NaiveDate>();
        day.map_err(|_| ErrorCode::ImpactDay.at(field).with("value", text))
    };
    filled_in(text).map(parse).transpose()
}

fn parse_supplier(snapshot: &Snapshot<'_>, text: &str) -> Result<PartyRef> {
    let subject = text.parse::<Subject>().ok();
    let member = subject
        .as_ref()
        .filter(|firm| firm.is_a(SubjectType::Party))
        .and_then(Subject::owner);
    if let Some(party) = text.parse::<Party>().ok().or(member) {
        return Ok(PartyRef::Party(party));
    }
    match subject {
        Some(firm) if firm.is_a(SubjectType::Partner) && snapshot.state(&firm)?.is_some() => {
            names::resolve(snapshot.workspace, &PartyRef::Partner(firm))
        }
        _ => Err(ErrorCode::UnknownSubject.at("supplier").with("value", text)),
    }
}

fn is_site(place: &StoredPlace, site: &str) -> bool {
    let names = localised_name(place);
    let codes = [place.locode.as_deref(), place.gln.as_deref(), Some(place.name.as_str())];
    let mut texts = codes.into_iter().flatten().chain(names.texts());
    texts.any(|text| text.to_lowercase() == site)
}

impl Conditions {
    fn parse(snapshot: &Snapshot<'_>, scope: &RecallScope) -> Result<Self> {
        let from = parse_day(scope.from.as_ref(), "from")?;
        let to = parse_day(scope.to.as_ref(), "to")?;
        let first = from.unwrap_or(NaiveDate::MIN);
        let last = to.unwrap_or(NaiveDate::MAX);
        if first > last {
            return Err(ErrorCode::ImpactWindow.at("to").with("from", first).with("to", last));
        }
        let supplier = filled_in(scope.supplier.as_ref()).map(|text| parse_supplier(snapshot, text));
        let has_period = from.is_some() || to.is_some();
        Ok(Self {
            supplier: supplier.transpose()?,
            site: filled_in(scope.site.as_ref()).map(str::to_lowercase),
            days: has_period.then_some(first..=last),
            is_by_receipt: has_period && scope.received == Some(true),
        })
    }

    fn is_empty(&self) -> bool {
        self.supplier.is_none() && self.site.is_none() && self.days.is_none()
    }

    fn is_within(&self, day: NaiveDate) -> bool {
        self.days.as_ref().is_none_or(|days| days.contains(&day))
    }

    /// Whether a lot was made at the site. That is unknown if its place was not stated or is a sealed text.
    fn meets_site(&self, place: Option<&StoredPlace>, unstated: Stocktaking) -> Meets {
        match &self.site {
            Some(site) if place.is_some_and(|place| is_site(place, site)) => Meets::Yes,
            Some(_) if unstated.place || place.is_some_and(|place| is_token(&place.name)) => Meets::Unknown,
            Some(_) => Meets::No,
            None => Meets::Yes,
        }
    }

    /// Whether a lot recorded on `day` was made in the period. A lot from a stock count may be of any earlier day.
    fn meets_period(&self, day: NaiveDate, unstated: Stocktaking) -> Meets {
        match &self.days {
            Some(days) if day > *days.end() && unstated.day => Meets::Unknown,
            _ => self.is_within(day).into(),
        }
    }

    /// Whether a lot meets all conditions. The supplier may be its maker or the sender of one of its deliveries.
    /// `unstated` says whether nobody has stated its place or day of making, as for a lot from a stock count.
    fn are_met_by(&self, snapshot: &Snapshot<'_>, subject: &Subject, packed: &Arrivals) -> Result<Meets> {
        if self.is_empty() {
            return Ok(Meets::Yes);
        }
        let lot = snapshot.lot(subject)?;
        let making = making::of(&snapshot.pending, subject)?;
        let unstated = making.as_ref().map(Stocktaking::from).unwrap_or_default();
        // An undisclosed lot shows neither its place nor its day, so neither condition rules it out.
        let by_site = lot
            .as_ref()
            .map_or(Meets::Yes, |lot| self.meets_site(lot.place.as_ref(), unstated));
        if by_site == Meets::No {
            return Ok(Meets::No);
        }
        let made = making.map(|making| node::calendar::day_of_event(&making.booked));
        let named = LotRecords::read(&snapshot.pending, subject)?.and_then(|records| records.maker);
        let maker = named.or_else(|| making::maker(subject, None));
        let maker = maker.map(|who| names::resolve(snapshot.workspace, &who)).transpose()?;
        let mut arrivals = packed.get(subject).cloned().unwrap_or_default();
        if snapshot.is_ours(subject) {
            arrivals.extend(Arrival::of_bought_lot(snapshot, subject)?);
            // A lot that we entered on its maker's behalf, without a shipment, came in on its own date.
            if arrivals.is_empty()
                && let Some(sender) = maker.clone().filter(|who| !snapshot.is_us(who))
            {
                let days = Vec::from_iter(made);
                arrivals.push(Arrival { sender, days });
            }
        }
        // If the supplier made the lot, or none is asked for, every delivery counts; otherwise only the supplier's.
        let is_by_maker = self.supplier.is_none() || self.supplier == maker;
        arrivals.retain(|arrival| is_by_maker || self.supplier.as_ref() == Some(&arrival.sender));
        let by_source = if self.is_by_receipt {
            let mut days = arrivals.iter().flat_map(|arrival| &arrival.days);
            Meets::from(days.any(|day| self.is_within(*day)))
        } else {
            let by_period = made.map_or(Meets::Yes, |day| self.meets_period(day, unstated));
            by_period.min(Meets::from(is_by_maker || !arrivals.is_empty()))
        };
        Ok(by_site.min(by_source))
    }
}

/// All subjects of a type that pass a query, with those of the outbox.
fn listed(snapshot: &Snapshot<'_>, subject_type: SubjectType, query: RowQuery) -> Result<BTreeSet<Subject>> {
    let query = RowQuery {
        type_filter: vec![subject_type],
        limit: u32::MAX,
        ..query
    };
    let rows = snapshot.workspace.node.rows(&query)?.rows.into_iter();
    let confirmed = rows.map(|row| row.subject);
    Ok(confirmed.chain(snapshot.pending_subjects(subject_type)?).collect())
}

/// What was packed for us, other than returns of what we had sent out.
fn packed_for_us(snapshot: &Snapshot<'_>) -> Result<Arrivals> {
    let query = RowQuery {
        filter: RowFilter {
            party: Some(Subject::party(&snapshot.us)),
            ..RowFilter::default()
        },
        ..RowQuery::default()
    };
    let mut arrivals = Arrivals::new();
    for subject in listed(snapshot, SubjectType::Shipment, query)? {
        let shipment = snapshot.shipment(&subject)?;
        let Some(shipment) = shipment.filter(|shipment| snapshot.is_us(&shipment.consignee)) else {
            continue;
        };
        let mut lots = BTreeSet::new();
        for packed in snapshot.packings(&subject)? {
            for content in packed.packages.iter().flat_map(|package| &package.contents) {
                let source = match &content.received_in {
                    Some(source) => snapshot.shipment(source)?,
                    None => None,
                };
                let is_return = source.is_some_and(|source| snapshot.is_us(&source.consignor));
                if !is_return {
                    lots.extend(lot_of(snapshot, &content.subject)?);
                }
            }
        }
        if lots.is_empty() || shipment.stage == Stage::Cancelled {
            continue;
        }
        let arrival = Arrival::of_shipment(snapshot, &subject, &shipment)?;
        for lot in lots {
            arrivals.entry(lot).or_default().push(arrival.clone());
        }
    }
    Ok(arrivals)
}

/// A lot itself, or the lot of an item.
fn lot_of(snapshot: &Snapshot<'_>, goods: &Subject) -> Result<Option<Subject>> {
    if goods.is_a(SubjectType::Lot) {
        return Ok(Some(goods.clone()));
    }
    let Some(state) = snapshot.state(goods)? else {
        return Ok(None);
    };
    Ok(link(&expand(&state, |part| snapshot.state(part))?.links, SubjectType::Lot).cloned())
}

/// The goods that the scope names, a product standing for its lots.
fn named_goods(snapshot: &Snapshot<'_>, subjects: &[Subject]) -> Result<Faulty> {
    let mut faulty = Faulty::default();
    for subject in subjects {
        let is_disclosed = snapshot.workspace.node.disclosed_goods(subject)?.is_some();
        match (subject.subject_type(), snapshot.state(subject)?.as_deref()) {
            (_, Some(State::Serial(item))) if item.void => {}
            (_, Some(State::Serial(item))) => {
                if let Some(lot) = link(&item.links, SubjectType::Lot) {
                    faulty.items.entry(lot.clone()).or_default().insert(subject.clone());
                }
            }
            (SubjectType::Lot, state) if state.is_some() || is_disclosed => faulty.lots.extend([subject.clone()]),
            // Another firm's product may be withheld from us although we hold its lots.
            (SubjectType::Product, state) if state.is_some() || !snapshot.is_ours(subject) => {
                let derived = snapshot.derived_from(subject)?.into_iter();
                faulty.lots.extend(derived.filter(|lot| lot.is_a(SubjectType::Lot)));
                faulty.products.insert(subject.clone());
            }
            (_, Some(_)) => return Err(ErrorCode::ImpactNotGoods.at("subjects").with("value", subject)),
            (_, None) => return Err(ErrorCode::UnknownSubject.at("subjects").with("value", subject)),
        }
    }
    Ok(faulty)
}

/// Whether a member's lot was sent to us. If we have entered the same goods as a lot of our own (`is_entered`), a
/// shipment that names us only through a linked partner does not count.
fn is_sent_to_us(snapshot: &Snapshot<'_>, lot: &Subject, is_entered: bool) -> Result<bool> {
    let mut shipments = snapshot.derived_from(lot)?;
    shipments.extend(snapshot.workspace.node.shipments_of_items(lot)?);
    for subject in shipments.iter().filter(|one| one.is_a(SubjectType::Shipment)) {
        let consignee = if is_entered {
            snapshot
                .state(subject)?
                .and_then(|state| Some(state.shipment()?.consignee.clone()))
        } else {
            snapshot.shipment(subject)?.map(|shipment| shipment.consignee)
        };
        if consignee.is_some_and(|who| snapshot.is_us(&who)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Adds the other deliveries of the same goods to `faulty.lots`, and the doubtful matches to `faulty.possible`.
fn add_deliveries(snapshot: &Snapshot<'_>, faulty: &mut Faulty, lots: &[Subject]) -> Result<()> {
    if lots.is_empty() {
        return Ok(());
    }
    let mut index = LotIndex::open(snapshot.workspace)?;
    let mut seen = BTreeSet::new();
    for named in lots {
        if seen.contains(named) {
            continue;
        }
        let matches = index.matches([named])?;
        let is_entered = matches.same.iter().any(|lot| snapshot.is_ours(lot));
        for (found, target) in [
            (&matches.same, &mut faulty.lots),
            (&matches.possible, &mut faulty.possible),
        ] {
            for lot in found {
                if !target.contains(lot) && (snapshot.is_ours(lot) || is_sent_to_us(snapshot, lot, is_entered)?) {
                    target.insert(lot.clone());
                }
            }
        }
        seen.extend(matches.same);
    }
    Ok(())
}

/// Removes the lots and items that fail the conditions, and sets aside the lots for which that is unknown.
fn apply_conditions(
    snapshot: &Snapshot<'_>,
    conditions: &Conditions,
    arrivals: &Arrivals,
    named_lots: &[Subject],
    faulty: &mut Faulty,
) -> Result<()> {
    let candidates: Vec<Subject> = faulty.lots.iter().chain(faulty.items.keys()).cloned().collect();
    for lot in candidates {
        match conditions.are_met_by(snapshot, &lot, arrivals)? {
            Meets::Yes => {}
            // The user has chosen these goods, and nothing known speaks against them.
            Meets::Unknown if named_lots.contains(&lot) || faulty.items.contains_key(&lot) => {}
            Meets::Unknown => {
                faulty.lots.remove(&lot);
                faulty.undecided.insert(lot);
            }
            Meets::No => {
                faulty.lots.remove(&lot);
                faulty.items.remove(&lot);
            }
        }
    }
    Ok(())
}

/// Whether the product of a lot, or our own product for it, is among `products`.
fn is_of_product(snapshot: &Snapshot<'_>, lot: &Subject, products: &BTreeSet<Subject>) -> Result<bool> {
    let state = snapshot.lot(lot)?;
    let Some(product) = state.and_then(|state| link(&state.links, SubjectType::Product).cloned()) else {
        return Ok(false);
    };
    let ours = our_product(&snapshot.pending, &product)?;
    Ok(products.contains(&product) || products.contains(&ours))
}

/// The goods that meet all conditions of a scope.
pub(super) fn resolve(snapshot: &Snapshot<'_>, scope: &RecallScope) -> Result<Faulty> {
    let conditions = Conditions::parse(snapshot, scope)?;
    let names_no_goods = scope.subjects.is_empty();
    if names_no_goods && conditions.is_empty() {
        return Err(ErrorCode::ImpactNoScope.at("subjects"));
    }
    let named = scope
        .subjects
        .iter()
        .map(|text| parse_subject(text))
        .collect::<Result<Vec<_>>>()?;
    let mut faulty = named_goods(snapshot, &named)?;
    let named_lots = Vec::from_iter(named.into_iter().filter(|one| one.is_a(SubjectType::Lot)));
    add_deliveries(snapshot, &mut faulty, &named_lots)?;
    // The index links a member's lot neither to our product for it nor, if it is disclosed, to its own.
    let is_alliance = snapshot.workspace.is_alliance();
    let has_foreign_product = faulty
        .products
        .iter()
        .any(|product| is_alliance || !snapshot.is_ours(product));
    let needs_arrivals =
        names_no_goods || has_foreign_product || conditions.supplier.is_some() || conditions.is_by_receipt;
    let arrivals = if needs_arrivals {
        packed_for_us(snapshot)?
    } else {
        Arrivals::new()
    };
    for lot in arrivals.keys() {
        let is_of_faulty_product = is_of_product(snapshot, lot, &faulty.products)?;
        if names_no_goods || is_of_faulty_product {
            faulty.lots.insert(lot.clone());
        }
    }
    if is_alliance && !faulty.products.is_empty() {
        // A reseller's goods name neither its product nor ours.
        faulty
            .lots
            .extend(stock::bought_lots(snapshot.workspace, &faulty.products)?);
    }
    if names_no_goods {
        let query = RowQuery {
            by: snapshot.us.to_string(),
            ..RowQuery::default()
        };
        let lots = listed(snapshot, SubjectType::Lot, query)?.into_iter();
        faulty.lots.extend(lots.filter(|lot| snapshot.is_ours(lot)));
    }
    apply_conditions(snapshot, &conditions, &arrivals, &named_lots, &mut faulty)?;
    if !conditions.is_empty() {
        // Conditions choose among a product's lots, so it is not faulty as a whole.
        faulty.products.clear();
        // No carton tells on which day it came, so a lot is recalled with all its deliveries.
        let chosen = Vec::from_iter(faulty.lots.iter().cloned());
        faulty.possible.clear();
        add_deliveries(snapshot, &mut faulty, &chosen)?;
    }
    Ok(faulty)
}
