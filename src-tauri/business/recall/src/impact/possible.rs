//! Who may hold recalled goods? A customer who got an affected product from an unknown lot is a possible holder. Its
//! quantity is only an upper bound, so no sum of the impact includes it.

use super::period::{self, UntracedSales};
use super::types::{
    GapCode, HolderRole, ImpactGap, ImpactGoods, ImpactHolder, ImpactLine, ImpactShipment, ImpactStage, ImpactTotal,
    RecallImpact,
};
use base::convert::in_language;
use base::error::Result;
use base::i18n::{Language, translate};
use goods::supply_chain::recalls::recall_cases::Case;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{LocalText, PartyRef, Quantity, Unit};
use trade::dispatches::unknown::{UnknownGoods, UnknownLotCause};
use trade::dispatches::unpacked::UnpackedSale;
use trade::shipments::catalogue::plus;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::names::{self, number_of};
use workspace::query::parties::is_shop;
use workspace::query::pending::PendingView;

/// The shipment, or the order or invoice that stands in for one.
fn document(workspace: &Workspace, subject: &Subject) -> ImpactShipment {
    ImpactShipment {
        subject: subject.clone(),
        number: number_of(subject),
        consignor: workspace.party().to_string(),
        reference: None,
        orders: Vec::new(),
        containers: None,
        destination: LocalText::default(),
        day: None,
        delivered: None,
    }
}

fn sale_line(workspace: &Workspace, sale: &UnpackedSale, goods: &ImpactGoods) -> ImpactLine {
    let none = || Quantity::from_millionths(0, sale.quantity.unit);
    ImpactLine {
        goods: goods.clone(),
        stage: ImpactStage::Sold,
        shipment: Some(document(workspace, &sale.subject)),
        is_return: false,
        received: sale.quantity.clone(),
        returned: none(),
        reused: 0,
        passed_on: none(),
        used: none(),
        written_off: None,
        quantity: sale.quantity.clone(),
        serials: Vec::new(),
    }
}

fn shipped_line(workspace: &Workspace, unknown: &UnknownGoods, goods: &ImpactGoods, unit: Unit) -> ImpactLine {
    ImpactLine {
        goods: goods.clone(),
        // A packing that the ledger rejected or the stock did not cover shows only that the goods were sent.
        stage: match unknown.cause {
            UnknownLotCause::Rejected | UnknownLotCause::Overdrawn => ImpactStage::InTransit,
            UnknownLotCause::Elsewhere | UnknownLotCause::Unexplained => ImpactStage::Delivered,
            UnknownLotCause::Unpacked => ImpactStage::Sold,
        },
        shipment: Some(ImpactShipment {
            orders: unknown.orders.iter().map(number_of).collect(),
            day: Some(day_of(unknown.at).to_string()),
            ..document(workspace, &unknown.subject)
        }),
        is_return: false,
        received: unknown.quantity(unknown.sent, unit),
        returned: unknown.quantity(unknown.returned, unit),
        reused: 0,
        passed_on: unknown.quantity(0, unit),
        used: unknown.quantity(0, unit),
        written_off: None,
        quantity: unknown.quantity(unknown.sent - unknown.returned, unit),
        serials: Vec::new(),
    }
}

fn holder(workspace: &Workspace, who: &PartyRef, lines: Vec<ImpactLine>) -> Result<ImpactHolder> {
    let mut totals = BTreeMap::<&Option<Subject>, ImpactTotal>::new();
    for ImpactLine { goods, quantity, .. } in &lines {
        totals
            .entry(&goods.product)
            .and_modify(|total| total.quantity = plus(&total.quantity, quantity))
            .or_insert_with(|| ImpactTotal {
                product: goods.product.clone(),
                article: goods.article.clone(),
                name: goods.name.clone(),
                quantity: quantity.clone(),
            });
    }
    Ok(ImpactHolder {
        id: names::id_of(who),
        name: names::display_name(workspace, who)?,
        country: names::row(workspace, &names::subject_of(who))?.country,
        role: HolderRole::Customer,
        totals: totals.into_values().collect(),
        lines,
    })
}

/// Renames an online shop to "consumers of" that shop, because its customers hold the goods.
fn name_consumers(holder: &mut ImpactHolder) {
    if holder.id.parse().is_ok_and(|partner| is_shop(&partner)) {
        let name = |language| {
            let shop = in_language(&holder.name, language);
            Some(translate(language, "unknown-lots.consumers-of", &[("shop", shop)]))
        };
        holder.name = LocalText {
            en: name(Language::En),
            zh: name(Language::Zh),
            de: name(Language::De),
        };
    }
}

/// The firm under which a holder is listed. A merged duplicate keeps its own entry if progress was recorded for it.
fn listed_as(workspace: &Workspace, who: &PartyRef, case: Option<&Case>) -> Result<PartyRef> {
    if case.is_some_and(|case| case.progress.contains_key(&names::id_of(who))) {
        return Ok(who.clone());
    }
    names::survivor(workspace, who)
}

/// The sales that may hold affected goods of a product. Adds their gaps.
fn sales_of(
    pending: &PendingView<'_>,
    product: &Subject,
    is_whole: bool,
    case: Option<&Case>,
    impact: &mut RecallImpact,
) -> Result<UntracedSales> {
    let mut sales = UntracedSales::read(pending.workspace, product, case)?;
    // The recall of an overdrawn lot lists these customers as holders already.
    let is_recalled = |lot: &Subject| impact.lots.iter().any(|one| one.goods.lot.as_ref() == Some(lot));
    sales
        .shipped
        .retain(|unknown| unknown.cause != UnknownLotCause::Overdrawn || !unknown.picked.iter().all(is_recalled));
    let count_of_all_days = sales.count();
    // Sales from before the affected lots existed are sound, unless every lot of the product is recalled.
    if count_of_all_days > 0
        && !is_whole
        && let Some(first) = period::first_day(pending, product, impact)?
    {
        sales.retain(|day| day >= first);
    }
    let gap = |code| ImpactGap {
        code,
        subject: product.to_string(),
        number: number_of(product),
    };
    if !sales.shipped.is_empty() {
        impact.gaps.push(gap(GapCode::LotUnknown));
    }
    if !sales.sold.is_empty() {
        impact.gaps.push(gap(GapCode::SoldUnpacked));
    }
    if sales.count() < count_of_all_days {
        impact.gaps.push(gap(GapCode::SoldEarlier));
    }
    Ok(sales)
}

/// Adds the possible holders to `impact`. `whole` are the products that are recalled as a whole, whatever the lot.
pub(super) fn add(
    workspace: &Workspace,
    whole: &BTreeSet<Subject>,
    case: Option<&Case>,
    impact: &mut RecallImpact,
) -> Result<()> {
    let pending = workspace.pending();
    let mut products = whole.clone();
    products.extend(impact.lots.iter().filter_map(|lot| lot.goods.product.clone()));
    let mut by_holder = BTreeMap::<PartyRef, Vec<ImpactLine>>::new();
    for product in &products {
        let UntracedSales { shipped, sold } = sales_of(&pending, product, whole.contains(product), case, impact)?;
        if shipped.is_empty() && sold.is_empty() {
            continue;
        }
        let unit = pending.state(product)?.and_then(|state| Some(state.product()?.unit));
        let goods = ImpactGoods {
            product: Some(product.clone()),
            article: number_of(product),
            name: names::row(workspace, product)?.name,
            ..ImpactGoods::default()
        };
        for unknown in &shipped {
            let line = shipped_line(workspace, unknown, &goods, unit.unwrap_or(Unit::H87));
            by_holder
                .entry(listed_as(workspace, &unknown.holder, case)?)
                .or_default()
                .push(line);
        }
        for sale in &sold {
            let line = sale_line(workspace, sale, &goods);
            by_holder
                .entry(listed_as(workspace, &sale.holder, case)?)
                .or_default()
                .push(line);
        }
    }
    let holders = by_holder.into_iter().map(|(who, lines)| holder(workspace, &who, lines));
    let mut holders = holders.collect::<Result<Vec<_>>>()?;
    holders.iter_mut().chain(&mut impact.holders).for_each(name_consumers);
    impact.possible_holders = Some(holders).filter(|holders| !holders.is_empty());
    Ok(())
}
