//! Warns before a packing or processing is signed if it needs stock that was already shipped with its lot unknown.
//! Such goods still count in their lots. With 10 booked and 4 gone, packing 8 passes the ledger's rules but gets this
//! warning.

use super::shelf::stocks_of;
use base::error::Result;
use formats::decimal::Decimal;
use goods::supply_chain::inventory::without_lot::Departures;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::stocks::Stock;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::shared::stock::uses;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::is_shop_subject;
use trade::dispatches::goods_issue::sale_of;
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::ReviewHooks;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::read_model;
use workspace::reads::if_on_this_device;
use workspace::signing::types::SigningEffect;

/// Compares what a record takes with the stock less the goods whose lot is unknown.
pub struct UnknownLotWarning;

impl ReviewHooks for UnknownLotWarning {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        if !matches!(signing.payload, Payload::Packed(_) | Payload::Processed(_)) {
            return Ok(Vec::new());
        }
        Ok(if_on_this_device(warnings(&signing.workspace.pending(), signing.payload))?.unwrap_or_default())
    }
}

/// The millionths that a record takes from each stock, less those of the cartons that it replaces.
fn taken_by(pending: &PendingView<'_>, payload: &Payload) -> Result<BTreeMap<Stock, i64>> {
    let mut taken = BTreeMap::<Stock, i64>::new();
    for used in uses(payload) {
        // A consumer's return takes its goods from the parcel, not from our stock.
        let is_return = match used.received_in {
            Some(source) => is_shop_subject(pending, source)?,
            None => false,
        };
        if used.goods.is_a(SubjectType::Lot) && !is_return {
            let sum = taken.entry(Stock::new(used.goods, used.received_in)).or_default();
            *sum = sum.saturating_add(used.amount);
        }
    }
    if let Payload::Packed(packed) = payload
        && pending.state(&packed.shipment)?.is_some()
    {
        for former in trade::shipments::dispatch::packings_with_marks(pending, &packed.shipment, &packed.packages)? {
            for used in uses(&Payload::Packed(former)) {
                let sum = taken.entry(Stock::new(used.goods, used.received_in)).or_default();
                *sum = sum.saturating_sub(used.amount);
            }
        }
    }
    Ok(taken)
}

/// Warns if the record needs more of a product than is left after deducting `gone`, the quantity shipped without a lot.
fn warning(
    pending: &PendingView<'_>,
    product: &Subject,
    gone: &Quantity,
    taken: &BTreeMap<Stock, i64>,
) -> Result<Option<SigningEffect>> {
    let unit = gone.unit;
    let mut left = -gone.millionths_in(unit);
    let mut needed = 0_i64;
    for held in stocks_of(pending, product)? {
        let converted = |amount: i64| Quantity::from_millionths(amount, held.unit).millionths_in(unit);
        // Anything beyond the stock on hand is sold while still in transit, and needs no stock.
        let from_shelf = taken.get(&held.stock).copied().unwrap_or_default().min(held.left);
        needed = needed.saturating_add(converted(from_shelf));
        left = left.saturating_add(converted(held.left));
    }
    let text = |quantity: &Quantity| Decimal::from_minor(quantity.value, quantity.scale.into()).to_string();
    Ok((needed > left.max(0)).then(|| {
        effect_message("consequence.stock-lot-unknown", [])
            .with_value("article", number_of(product))
            .with_value("gone", text(gone))
            .with_value("left", text(&Quantity::from_millionths(left.max(0), unit)))
    }))
}

fn warnings(pending: &PendingView<'_>, payload: &Payload) -> Result<Vec<SigningEffect>> {
    let workspace = pending.workspace;
    let taken = taken_by(pending, payload)?;
    if taken.is_empty() {
        return Ok(Vec::new());
    }
    let departures = Departures::read(workspace, None, None)?;
    let products = departures.products()?;
    if products.is_empty() {
        return Ok(Vec::new());
    }
    let model = read_model::current(workspace, read_model::STOCK_TYPES)?;
    let mut articles = BTreeSet::new();
    for stock in taken.keys() {
        let balances = model.stock_balances(&stock.lot, false)?;
        articles.extend(balances.into_iter().map(|balance| balance.product));
    }
    let mut found = Vec::new();
    // Here the lot is known: events report that some of it has left, though no packing has deducted that.
    for shipped in departures.by_events.iter().filter(|shipped| shipped.at_least.value > 0) {
        let of_lot = taken.iter().filter(|(stock, _)| stock.lot == shipped.lot);
        if of_lot.map(|(_, amount)| amount).sum::<i64>() > shipped.left {
            let number = carton_number(pending, &shipped.lot)?;
            found.push(effect_message("consequence.stock-left-by-events", []).with_value("lot", number));
        }
    }
    // A packing names the lots of its own dispatch or sale, so those goods must not be deducted a second time.
    let settled = match payload {
        Payload::Packed(packed) => sale_of(workspace, &packed.shipment)?.or_else(|| Some(packed.shipment.clone())),
        _ => None,
    };
    for product in products.intersection(&articles) {
        let gone = departures.of_product(product, settled.as_ref())?;
        if gone.value > 0 {
            found.extend(warning(pending, product, &gone, &taken)?);
        }
    }
    Ok(found)
}
