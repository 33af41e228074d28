//! Builds the records that enter and change a consumer's order.

use super::concurrent::{TRACKING, version};
use super::query::order_number;
use super::types::{Consumer, ConsumerOrder, ParcelNumbers, ParcelStage, SentAhead, Shop, ShopSale};
use super::{CONSUMER_FIELD, NUMBERS_FIELD, SALE_FIELD, read};
use crate::checks::{check_currency, out_of_bounds};
use crate::orders::query::load_order;
use crate::orders::steps::propose;
use crate::pricing::types::MAX_AMOUNT;
use crate::shipments::steps::country_place;
use base::error::{ErrorCode, Result};
use chrono::Days;
use ledger::{Hash, Subject};
use serde_json::json;
use systems::Payload;
use systems::marketplace::records::{Change as OrderChange, Delivery, Incoterm, Line, OrderEntered, Periods};
use systems::marketplace::state::OrderStage;
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::shared::places::country_name;
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::records::details::Change;
use workspace::records::private::{discard_refused, store_openings};
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};
use workspace::signing::plan::Plan;

/// The time within which a consumer must get the goods unless otherwise agreed (Directive 2011/83/EU, Article 18).
const DELIVERY_DAYS: Days = Days::new(30);
const MAX_QUANTITY: usize = 1_000_000;
/// The withdrawal period of a shop that states none.
const DEFAULT_WITHDRAWAL_DAYS: u8 = 14;
/// The unit code for pieces.
const PIECES: Unit = Unit::H87;

fn check(sale: &ShopSale) -> Result<()> {
    check_currency(&sale.currency)?;
    if country_name(&sale.country).is_none() {
        return Err(ErrorCode::ConsumerCountry.at("country").with("value", &sale.country));
    }
    if sale.lines.iter().any(|line| line.quantity as usize > MAX_QUANTITY) {
        return Err(out_of_bounds("shared.range", "quantity", 0, MAX_QUANTITY));
    }
    let amounts = [sale.amounts.total, sale.refunded_in_shop, sale.refunded_here];
    if amounts.iter().all(|amount| (0..=MAX_AMOUNT).contains(amount)) {
        Ok(())
    } else {
        Err(ErrorCode::SalesAmount.at("total"))
    }
}

/// One line for each product that is shipped, in the product's unit. A product that is yet to be defined has pieces.
pub fn ledger_lines(pending: &PendingView<'_>, sale: &ShopSale) -> Result<Vec<Line>> {
    let mut lines = Vec::<Line>::new();
    for line in sale.lines.iter().filter(|line| line.quantity > 0) {
        let Some(product) = &line.product else { continue };
        if let Some(known) = lines.iter_mut().find(|known| known.product == *product) {
            known.quantity.value += i64::from(line.quantity);
            continue;
        }
        let unit = pending.state(product)?.and_then(|state| Some(state.product()?.unit));
        let quantity = Quantity {
            value: line.quantity.into(),
            scale: 0,
            unit: unit.unwrap_or(PIECES),
        };
        lines.push(Line {
            product: product.clone(),
            quantity,
            share: None,
        });
    }
    Ok(lines)
}

/// Whether the consumer of a void order with this number was erased.
fn was_erased(pending: &PendingView<'_>, order: &Subject) -> Result<bool> {
    if pending.state(order)?.is_none() {
        return Ok(false);
    }
    for decoded in pending.signed_history(order)? {
        let record = decoded.stored.record.id();
        if pending.workspace.private.is_erased(&record, CONSUMER_FIELD)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The `sent_ahead` to store. If lines have no product, an empty list states that the shop has not sent them, whereas
/// `None` would leave them unexplained.
fn explained(sale: &ShopSale) -> Option<Vec<SentAhead>> {
    let leaves_out = sale.lines.iter().any(|line| line.product.is_none());
    sale.sent_ahead.clone().or_else(|| leaves_out.then(Vec::new))
}

/// The record of a new order. If it is cancelled already, [`align`] it afterwards.
pub fn enter(
    pending: &PendingView<'_>,
    partner: &Subject,
    shop: &Shop,
    sale: &ShopSale,
    consumer: &Consumer,
) -> Result<Vec<Change>> {
    check(sale)?;
    let lines = ledger_lines(pending, sale)?;
    if lines.is_empty() {
        return Err(ErrorCode::ConsumerNoGoods.at("lines"));
    }
    let withdrawal = shop
        .withdrawal_days
        .and_then(|days| u8::try_from(days).ok())
        .unwrap_or(DEFAULT_WITHDRAWAL_DAYS);
    let entered = OrderEntered {
        number: order_number(shop, &sale.number),
        buyer: PartyRef::Partner(partner.clone()),
        seller: PartyRef::Party(pending.workspace.party()),
        lines,
        delivery: Delivery {
            incoterm: Incoterm::DAP,
            place: country_place(&sale.country),
            by: days::end_of(days::parse_day(&sale.ordered_on, "ordered")? + DELIVERY_DAYS)?,
        },
        periods: Some(Periods { payment: 0, withdrawal }),
        quotation: None,
        parts: None,
    };
    let page_token = Hash(node::random()?).to_string().chars().take(32).collect();
    let sale = ShopSale {
        page_token,
        sent_ahead: explained(sale),
        ..sale.clone()
    };
    // Entering a void order again must not bring back a person who was erased.
    let nobody = Consumer::default();
    let consumer = if was_erased(pending, &super::order_subject(pending.workspace, shop, &sale.number)?)? {
        &nobody
    } else {
        consumer
    };
    let private = [
        (SALE_FIELD.to_owned(), json!(sale)),
        (CONSUMER_FIELD.to_owned(), json!(consumer)),
    ];
    Ok(vec![(Payload::OrderEntered(entered), private.into())])
}

/// An internal annotation of an order.
pub fn annotate(order: &Subject, private: PrivateValues) -> Change {
    let annotation = Annotation {
        about: order.clone(),
        shared_with: None,
    };
    (Payload::MarketplaceAnnotated(annotation), private)
}

/// The record that replaces what differs, if anything does. An erased person stays erased. After a cancellation, or a
/// change of lines or country, [`align`] the order.
pub fn update(
    pending: &PendingView<'_>,
    known: &ConsumerOrder,
    sale: &ShopSale,
    consumer: Option<&Consumer>,
) -> Result<Vec<Change>> {
    let sale = ShopSale {
        // These two are ours, and no export states them.
        page_token: known.sale.page_token.clone(),
        refunded_here: known.sale.refunded_here,
        shipped_on: sale.shipped_on.clone().filter(|_| sale.is_shipped_elsewhere),
        // Lines that an earlier release left unexplained stay so.
        sent_ahead: if explained(&known.sale) == known.sale.sent_ahead {
            explained(sale)
        } else {
            sale.sent_ahead.clone()
        },
        ..sale.clone()
    };
    let mut private = PrivateValues::new();
    if sale != known.sale {
        check(&sale)?;
        if !sale.is_called_off() && ledger_lines(pending, &sale)?.is_empty() {
            return Err(ErrorCode::ConsumerNoGoods.at("lines"));
        }
        private.insert(SALE_FIELD.to_owned(), version(&known.sale, &sale, false));
    }
    if let (Some(new), Some(old)) = (consumer, &known.consumer)
        && new != old
    {
        private.insert(CONSUMER_FIELD.to_owned(), version(old, new, false));
    }
    if private.is_empty() {
        return Ok(Vec::new());
    }
    Ok(vec![annotate(&known.order, private)])
}

/// The record that says that an order's conflicts were checked, if it has any.
pub fn settle(known: &ConsumerOrder) -> Option<Change> {
    if known.conflicts.is_empty() {
        return None;
    }
    let mut private = PrivateValues::from([(SALE_FIELD.to_owned(), version(&known.sale, &known.sale, true))]);
    if let Some(person) = &known.consumer {
        private.insert(CONSUMER_FIELD.to_owned(), version(person, person, true));
    }
    if known.conflicts.iter().any(|conflict| conflict.part == TRACKING) {
        private.insert(NUMBERS_FIELD.to_owned(), version(&known.numbers, &known.numbers, true));
    }
    Some(annotate(&known.order, private))
}

pub fn set_numbers(known: &ConsumerOrder, numbers: &ParcelNumbers) -> Change {
    let numbers = version(&known.numbers, numbers, false);
    annotate(&known.order, [(NUMBERS_FIELD.to_owned(), numbers)].into())
}

/// Adds the changes that make the order on the ledger agree with the shop's sale: a cancellation or reopening, other
/// lines, or another country. An order that has a parcel stays as it was shipped.
pub fn add_alignment(correction: &mut Plan, order: &Subject) -> Result<()> {
    let Some(known) = read(&correction.after().pending(), order)? else {
        return Ok(());
    };
    // The first order's cancellation holds for the further parcels of its sale, each of which is an order too.
    let is_first_parcel = known.sale.follows.is_none();
    if is_first_parcel {
        for further in known.related() {
            add_alignment(correction, further)?;
        }
    }
    if known.shipment.is_some() {
        return Ok(());
    }
    let view = load_order(correction.after(), order)?;
    let mut changes = Vec::new();
    let was_cancelled = view.stage == OrderStage::Cancelled;
    if known.stage == ParcelStage::Cancelled {
        if !was_cancelled {
            changes.push(OrderChange::Cancel {});
        }
    } else {
        if was_cancelled {
            changes.push(OrderChange::Reopen {});
        }
        // The ledger's order holds only this parcel's goods. It needs a line, so it keeps the old ones if none is left.
        let parcel = ShopSale {
            lines: known.parcel_lines(),
            ..known.sale.clone()
        };
        let lines = ledger_lines(&correction.after().pending(), &parcel)?;
        let ordered = view.lines.iter().map(|line| (&line.product, &line.ordered));
        if !lines.is_empty() && ordered.ne(lines.iter().map(|line| (&line.product, &line.quantity))) {
            changes.push(OrderChange::Lines(lines));
        }
        let place = country_place(&known.sale.country);
        if let Some(delivery) = view.delivery.clone()
            && delivery.place.country != place.country
        {
            changes.push(OrderChange::Delivery(Delivery { place, ..delivery }));
        }
    }
    changes
        .into_iter()
        .try_for_each(|change| propose(correction, &view, change, PrivateValues::new()))
}

/// Signs each order's changes together with those that cancel, reopen or change it on the ledger as its sale then says.
pub fn sign_aligned(workspace: &Workspace, orders: Vec<(Subject, Vec<Change>)>) -> Result<()> {
    let mut records = Vec::new();
    let mut salted = Vec::new();
    for (order, changes) in orders {
        let mut steps = Plan::new(workspace);
        steps.add(changes)?;
        add_alignment(&mut steps, &order)?;
        let (signed, fields) = steps.into_records()?;
        records.extend(signed);
        salted.extend(fields);
    }
    if records.is_empty() {
        return Ok(());
    }
    store_openings(workspace, &records, salted)?;
    let receipts = submit_with_timeout(workspace, records)?;
    discard_refused(workspace, &receipts)?;
    signed_from_receipts(receipts).map(drop)
}

/// [`sign_aligned`] for orders whose sales are signed already.
pub fn align(workspace: &Workspace, orders: &[Subject]) -> Result<()> {
    let unchanged = |order: &Subject| (order.clone(), Vec::new());
    orders
        .chunks(200)
        .try_for_each(|orders| sign_aligned(workspace, orders.iter().map(unchanged).collect()))
}
