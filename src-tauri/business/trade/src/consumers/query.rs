//! Reads and finds consumers' orders. The record that enters an order holds the shop's sale and the consumer in private
//! fields. Each later change is a *note* (an annotation) with a new *version* of a field, so an order is read by
//! merging its versions. Its stage is derived from the sale, its parcels and its returns.

use super::concurrent::merged;
use super::counts::histories;
use super::roles::{PARCEL_PAGE, PARCEL_TRACKING};
use super::types::{ConsumerOrder, ParcelStage, SentParcel, Shop, ShopLine, ShopSale};
use super::{CONSUMER_FIELD, FURTHER_FIELD, NUMBERS_FIELD, PAGE_ALIAS_FIELD, RETURN_FIELD, SALE_FIELD, shops};
use crate::checks::out_of_bounds;
use crate::shipments::dispatch;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::{Hash, Subject, Time};
use serde::de::DeserializeOwned;
use std::cell::OnceCell;
use systems::shared::amendment::Lifecycle;
use systems::shared::annotation::notes_subject;
use systems::shared::goods::PartyRef;
use systems::{Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::query::pending::{PendingSubject, PendingView};
use workspace::query::timeline::DecodedRecord;
use workspace::query::{days, names};
use workspace::records::compose::PrivateValues;
use workspace::records::private::{read_private_field, readable_fields};

impl ParcelStage {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Unpaid => "unpaid",
            Self::OnHold => "on-hold",
            Self::ToShip => "to-ship",
            Self::Shipped => "shipped",
            Self::Delivered => "delivered",
            Self::Returned => "returned",
            Self::ShippedElsewhere => "shipped-elsewhere",
            Self::Cancelled => "cancelled",
        }
    }
}

impl ShopLine {
    /// The SKU and quantity of the shop's line that this one stands for. A set is divided into several lines, of which
    /// the first stands for it. `None` for the others, and for a line that we have added.
    pub fn as_sold(&self) -> Option<(&str, u32)> {
        match &self.set {
            Some(set) => set
                .is_first
                .then(|| (set.sku.as_str(), self.quantity.div_ceil(set.pieces.max(1)))),
            None => self.is_added.is_none().then_some((self.sku.as_str(), self.quantity)),
        }
    }
}

impl ShopSale {
    /// All that was refunded, here or in the shop.
    pub fn refunded(&self) -> i64 {
        self.refunded_in_shop.max(self.refunded_here)
    }

    /// Whether it is cancelled or wholly refunded.
    pub fn is_called_off(&self) -> bool {
        self.is_cancelled || self.refunded() >= self.amounts.total.max(1)
    }
}

impl ConsumerOrder {
    /// Whether its parcel has left without a packing on the ledger.
    pub fn is_lot_unknown(&self) -> bool {
        self.parcels.first().is_some_and(|parcel| parcel.is_lot_unknown)
    }
}

/// Our number for a shop's order.
pub(super) fn order_number(shop: &Shop, number: &str) -> String {
    format!("{}-{}", shop.code, number.trim().trim_start_matches('#'))
}

pub fn order_subject(workspace: &Workspace, shop: &Shop, number: &str) -> Result<Subject> {
    let order = SubjectType::Order.subject(&workspace.party(), &order_number(shop, number));
    order.map_err(|_| out_of_bounds("shared.text-length", "number", 1, 39))
}

/// Whether it is a shop's partner, or an order or shipment for one. Only the subject's own state is read.
pub fn is_shop_subject(pending: &PendingView<'_>, subject: &Subject) -> Result<bool> {
    let is_for_shop = |who: &PartyRef| matches!(who, PartyRef::Partner(partner) if is_shop(partner));
    Ok(match pending.state(subject)?.as_deref() {
        Some(State::Order(order)) => is_for_shop(&order.buyer),
        Some(State::Shipment(shipment)) => is_for_shop(&shipment.consignee),
        _ => is_shop(subject),
    })
}

fn has_field(decoded: &DecodedRecord, name: &str) -> bool {
    decoded
        .stored
        .record
        .commits()
        .iter()
        .any(|commitment| commitment.name == name)
}

/// The record that entered a consumer's order; `None` for any other subject.
pub(super) fn entry_of(found: &PendingSubject) -> Option<&DecodedRecord> {
    let entered = found
        .records
        .iter()
        .rfind(|decoded| matches!(decoded.payload, Payload::OrderEntered(_)));
    entered.filter(|decoded| has_field(decoded, SALE_FIELD))
}

/// The records that may hold versions of an order's private fields.
pub(super) struct Versions<'a> {
    workspace: &'a Workspace,
    entered: &'a DecodedRecord,
    /// Read once, since reading one field checks them all.
    entered_fields: OnceCell<Result<PrivateValues>>,
    notes: Vec<DecodedRecord>,
}

impl<'a> Versions<'a> {
    pub(super) fn read(pending: &PendingView<'a>, order: &Subject, found: &'a PendingSubject) -> Result<Option<Self>> {
        let workspace = pending.workspace;
        let us = pending.workspace.party();
        let Some(entered) = entry_of(found).filter(|_| order.owner() == Some(us)) else {
            return Ok(None);
        };
        let mut notes = pending.history(&notes_subject(&us, order, false))?;
        if found.has_voids {
            // Notes outlast a void order whose number is used again.
            notes.retain(|note| note.stored.time >= entered.stored.time);
        }
        Ok(Some(Self {
            workspace,
            entered,
            entered_fields: OnceCell::new(),
            notes,
        }))
    }

    fn field<T: DeserializeOwned>(&self, record: &Hash, name: &str) -> Result<Option<T>> {
        if *record != self.entered.stored.record.id() {
            return read_private_field(self.workspace, record, name);
        }
        let fields = self
            .entered_fields
            .get_or_init(|| readable_fields(self.workspace, record));
        let value = fields.as_ref().map_err(Clone::clone)?.get(name);
        Ok(value.and_then(|value| T::deserialize(value).ok()))
    }

    /// The versions of the sale with the days on which they were signed, oldest first.
    pub(super) fn dated_sales(&self) -> Result<Vec<(NaiveDate, ShopSale)>> {
        let mut sales = Vec::new();
        let records = std::iter::once(self.entered).chain(&self.notes);
        for decoded in records.filter(|decoded| has_field(decoded, SALE_FIELD)) {
            let sale = self.field::<ShopSale>(&decoded.stored.record.id(), SALE_FIELD)?;
            sales.extend(sale.map(|sale| (days::day_of(days::signed_at(&decoded.stored)), sale)));
        }
        Ok(sales)
    }

    /// The versions of a private field that were not erased, newest first.
    fn held<T: DeserializeOwned>(&self, name: &'static str) -> Result<Vec<T>> {
        self.of::<T>(name).filter_map(Result::transpose).collect()
    }

    /// The versions of a private field, newest first; `None` for an erased one. One that has not arrived is an error.
    pub(super) fn of<T: DeserializeOwned>(&self, name: &'static str) -> impl Iterator<Item = Result<Option<T>>> {
        let records = self.notes.iter().rev().chain([self.entered]);
        records
            .filter(move |decoded| has_field(decoded, name))
            .map(move |decoded| {
                let id = decoded.stored.record.id();
                match self.field(&id, name)? {
                    None if !self.workspace.private.is_erased(&id, name)? => Err(ErrorCode::DetailsNotHere.into()),
                    value => Ok(value),
                }
            })
    }
}

/// What an order takes from a return.
#[derive(serde::Deserialize)]
pub(super) struct ReturnTotals {
    pub at: Time,
    pub day: Option<String>,
    pub refund: i64,
    is_whole: bool,
    pub lines: Vec<ReturnedLine>,
}

#[derive(serde::Deserialize)]
pub(super) struct ReturnedLine {
    pub line: usize,
    pub quantity: u32,
}

/// All values that a private field of an order has had, except erased and void ones.
pub fn versions<T: DeserializeOwned>(pending: &PendingView<'_>, order: &Subject, name: &'static str) -> Result<Vec<T>> {
    let Some(found) = pending.find(order)? else {
        return Ok(Vec::new());
    };
    match Versions::read(pending, order, &found)? {
        Some(versions) => versions.held(name),
        None => Ok(Vec::new()),
    }
}

/// When a product of an order ceased to be ours to ship; `None` if it never was, or still is.
pub(crate) fn waited_until(pending: &PendingView<'_>, order: &Subject, product: &Subject) -> Result<Option<Time>> {
    let Some(found) = pending.find(order)? else {
        return Ok(None);
    };
    let Some(versions) = Versions::read(pending, order, &found)?.filter(|all| !all.notes.is_empty()) else {
        return Ok(None);
    };
    let mut until = None;
    let newest_first = versions.notes.iter().rev().chain([versions.entered]);
    for decoded in newest_first.filter(|decoded| has_field(decoded, SALE_FIELD)) {
        if let Some(sale) = versions.field::<ShopSale>(&decoded.stored.record.id(), SALE_FIELD)? {
            if !sale.is_shipped_elsewhere && sale.lines.iter().any(|line| line.product.as_ref() == Some(product)) {
                return Ok(until);
            }
            until = Some(days::signed_at(&decoded.stored));
        }
    }
    Ok(None)
}

/// A consumer's order; `None` if the subject is anything else, or void.
pub fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Option<ConsumerOrder>> {
    match pending.find(order)? {
        Some(found) => read_found(pending, order, &found),
        None => Ok(None),
    }
}

/// Like [`read`], where anything else is an error.
pub fn require(pending: &PendingView<'_>, order: &Subject) -> Result<ConsumerOrder> {
    read(pending, order)?.ok_or_else(|| ErrorCode::ConsumerOrderUnknown.with("value", names::number_of(order)))
}

/// Like [`read`], for an order whose records are at hand.
pub fn read_found(pending: &PendingView<'_>, order: &Subject, found: &PendingSubject) -> Result<Option<ConsumerOrder>> {
    let Some((mut order, has_others)) = read_alone(pending, order, found)? else {
        return Ok(None);
    };
    if has_others {
        super::further::join(pending, &mut order)?;
    }
    Ok(Some(order))
}

/// An order by its own records, and whether its sale may have other parcels.
pub(super) fn read_alone(
    pending: &PendingView<'_>,
    order: &Subject,
    found: &PendingSubject,
) -> Result<Option<(ConsumerOrder, bool)>> {
    let (State::Order(state), Some(versions)) = (&*found.entry.state, Versions::read(pending, order, found)?) else {
        return Ok(None);
    };
    if state.void {
        return Ok(None);
    }
    let mut conflicts = Vec::new();
    let mut sale: ShopSale = merged(versions.of(SALE_FIELD), &mut conflicts)?.ok_or(ErrorCode::DetailsNotHere)?;
    let returns: Vec<ReturnTotals> = versions.held(RETURN_FIELD)?;
    sale.refunded_here = returns.iter().map(|back| back.refund).fold(0, i64::saturating_add);
    let is_edited = versions.notes.iter().any(|note| has_field(note, SALE_FIELD));
    let mut earlier = Vec::<ShopSale>::new();
    if is_edited {
        earlier = versions.held(SALE_FIELD)?;
    }
    let mut histories = histories(&sale, &earlier);
    for back in returns.iter().flat_map(|back| &back.lines) {
        if let Some(history) = histories.get_mut(back.line) {
            history.returned = history.returned.saturating_add(back.quantity);
        }
    }
    let parcels = parcels_of(pending, found, &state.buyer)?;
    // What happened to the goods outranks what the shop says: a shipped order stays shipped if it is cancelled later.
    let stage = match parcels.first() {
        _ if returns.iter().any(|back| back.is_whole) => ParcelStage::Returned,
        Some(parcel) => parcel.stage,
        None if sale.is_called_off() => ParcelStage::Cancelled,
        None if sale.is_shipped_elsewhere => ParcelStage::ShippedElsewhere,
        // A further parcel takes its hold from the first order, in `further::join`.
        None if sale.is_paid && sale.is_on_hold.is_some() && sale.follows.is_none() => ParcelStage::OnHold,
        None if sale.is_paid => ParcelStage::ToShip,
        None => ParcelStage::Unpaid,
    };
    let has_others = sale.follows.is_some() || versions.notes.iter().any(|note| has_field(note, FURTHER_FIELD));
    let order = ConsumerOrder {
        order: order.clone(),
        shop: names::subject_of(&state.buyer),
        sale,
        consumer: merged(versions.of(CONSUMER_FIELD), &mut conflicts)?,
        numbers: merged(versions.of(NUMBERS_FIELD), &mut conflicts)?.unwrap_or_default(),
        conflicts,
        shipment: parcels.first().map(|parcel| parcel.shipment.clone()),
        shipped_at: parcels.first().map(|parcel| parcel.at),
        first_sale: None,
        further: Vec::new(),
        stage,
        parcels,
        histories,
        entered_at: days::signed_at(&versions.entered.stored),
        page_aliases: versions.held(PAGE_ALIAS_FIELD)?,
    };
    Ok(Some((order, has_others)))
}

/// Whether a parcel without packages has left all the same. A parcel is planned only together with its packing, but an
/// alliance may accept the plan and reject the packing, because a colleague took the same goods.
fn has_lost_packing(pending: &PendingView<'_>, shipment: &Subject) -> Result<bool> {
    // After a void, the packing may have been taken back on purpose, so only an open dispatch shows that it has left.
    Ok(pending.workspace.is_alliance()
        && (pending.find(shipment)?.is_some_and(|found| !found.has_voids)
            || dispatch::open(pending, shipment)?.is_some()))
}

/// The shipments that have left for the buyer: the packed ones first, and of those the newest.
fn parcels_of(pending: &PendingView<'_>, order: &PendingSubject, buyer: &PartyRef) -> Result<Vec<SentParcel>> {
    let mut parcels = Vec::<SentParcel>::new();
    for decoded in order.records.iter().rev() {
        if let Payload::ShipmentPlanned(plan) = &decoded.payload
            && plan.consignee == *buyer
            && let Ok(subject) = SubjectType::Shipment.subject(decoded.stored.record.party(), &plan.number)
            && parcels.iter().all(|known| known.shipment != subject)
            && let Some(state) = pending.state(&subject)?
            && state
                .version()
                .is_none_or(|version| version.lifecycle != Lifecycle::Cancelled)
        {
            let is_packed = matches!(&*state, State::Shipment(shipment) if shipment.packages > 0);
            let is_delivered = state.shipment().is_some_and(|facts| facts.delivered);
            if is_delivered || is_packed || has_lost_packing(pending, &subject)? {
                parcels.push(SentParcel {
                    shipment: subject,
                    at: days::signed_at(&decoded.stored),
                    stage: if is_delivered {
                        ParcelStage::Delivered
                    } else {
                        ParcelStage::Shipped
                    },
                    is_lot_unknown: !is_packed,
                });
            }
        }
    }
    parcels.order_by_key(|parcel| parcel.is_lot_unknown);
    Ok(parcels)
}

/// A tracking number in upper case and without spaces.
pub fn tracking_key(number: &str) -> String {
    number.split_whitespace().collect::<String>().to_uppercase()
}

/// The newest order with this number, since carriers use numbers again.
pub fn by_tracking(workspace: &Workspace, number: &str) -> Result<Option<Subject>> {
    PARCEL_TRACKING.first(workspace, &tracking_key(number))
}

/// The other orders in an order's box: they have its tracking number and its recipient.
pub fn in_same_box(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<Subject>> {
    let Some(number) = &order.numbers.tracking else {
        return Ok(Vec::new());
    };
    let mut others = Vec::new();
    for subject in PARCEL_TRACKING.subjects(pending.workspace, &tracking_key(number))? {
        if subject != order.order && require(pending, &subject)?.has_recipient_of(order) {
            others.push(subject);
        }
    }
    Ok(others)
}

pub fn by_token(workspace: &Workspace, token: &str) -> Result<Option<Subject>> {
    PARCEL_PAGE.first(workspace, token)
}

/// The orders with this number, which is ours or a shop's, with or without `#`.
pub fn by_number(workspace: &Workspace, number: &str) -> Result<Vec<Subject>> {
    by_number_in(&workspace.pending(), &shops(workspace)?, number)
}

/// Like [`by_number`], for one of many numbers.
pub fn by_number_in(pending: &PendingView<'_>, shops: &[(Subject, Shop)], number: &str) -> Result<Vec<Subject>> {
    let numbers = shops
        .iter()
        .map(|(_, shop)| order_number(shop, number))
        .chain([number.trim().to_owned()]);
    let mut found = Vec::new();
    for order in numbers.filter_map(|number| SubjectType::Order.subject(&pending.workspace.party(), &number).ok()) {
        if let Some(State::Order(state)) = pending.state(&order)?.as_deref()
            && !state.void
            && shops
                .iter()
                .any(|(partner, _)| *partner == names::subject_of(&state.buyer))
        {
            found.push(order);
        }
    }
    Ok(found)
}
