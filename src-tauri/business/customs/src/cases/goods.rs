//! Groups the goods of a shipment into customs declaration lines, by product and country of origin.
//!
//! The goods are known from the shipment's packages, from a supplier's file or our receipt, or else are assumed from
//! its orders. The first six digits of a tariff code (the HS code) hold worldwide; further digits are regional.

use super::types::AssumedGoods;
use ::goods::supply_chain::products::articles::{our_product, shipped_product, units_fit};
use base::error::{ErrorCode, Result};
use formats::gazetteer::known_country;
use formats::tax_numbers::is_eu_member;
use ledger::{Hash, Record, Subject};
use std::collections::BTreeMap;
use systems::logistics::records::{Content, Package};
use systems::marketplace::records::Page;
use systems::shared::goods::{Quantity, Unit};
use systems::view::{OrderView, ProductView};
use systems::{Payload, State};
use trade::papers::consignment::carried::left_for;
use trade::purchases::advised_packing::AdvisedMass;
use trade::purchases::expected::{SentGoods, arrived_goods, goods_of};
use trade::shipments::types::PackedLine;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;

/// The length of the EU's TARIC code. Further digits are a member state's own.
const TARIC_DIGITS: usize = 10;

/// A product with the records that describe it.
pub(crate) struct Product {
    pub(crate) view: ProductView,
    /// The record that defines it.
    pub(crate) record: Option<Hash>,
    /// Its marketplace page, with the id of the record that contains the page.
    pub(crate) listing_page: Option<(Hash, Page)>,
}

/// Grouping key: lots with the same product and origin form one line.
#[derive(Clone)]
struct LineKey {
    product: Subject,
    origin: Option<String>,
}

/// Goods of one product that were made in one country.
pub(crate) struct Goods {
    pub(crate) product: Product,
    /// Country of origin.
    pub(crate) origin: Option<String>,
    /// Lots and serialised items.
    pub(crate) lots: Vec<Subject>,
    /// The record that created the first of the lots.
    pub(crate) record: Option<Hash>,
    pub(crate) quantity: Quantity,
    /// Net mass in grams.
    pub(crate) net: Option<i64>,
    /// Gross mass in grams: this line's share of each package, prorated by net mass.
    pub(crate) gross: Option<i64>,
}

/// The id of the record that created a subject.
pub(super) fn creating_record_id(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Hash>> {
    let waiting = pending
        .outbox()?
        .iter()
        .find(|record| record.subjects().contains(subject));
    let first = pending.workspace.node.creation(subject)?;
    Ok(first.as_ref().map(|stored| &stored.record).or(waiting).map(Record::id))
}

impl Product {
    pub(crate) fn find(pending: &PendingView<'_>, subject: &Subject) -> Result<Option<Self>> {
        let Some(View::Product(view)) = pending.view_or_disclosure(subject)? else {
            return Ok(None);
        };
        Ok(Some(Self {
            listing_page: view
                .listing
                .as_ref()
                .map(|listing| listing_page(pending, listing))
                .transpose()?
                .flatten(),
            record: creating_record_id(pending, subject)?,
            view,
        }))
    }

    /// The code for an import into the EU, by our own article if it has one. Digits beyond the sixth are those of the
    /// owner's tariff, so they count only if the owner is in the EU.
    pub(super) fn eu_tariff(&self, pending: &PendingView<'_>) -> Result<Option<String>> {
        let article = our_product(pending, &self.view.subject)?;
        let Some((View::Product(view), owner)) = pending.view_or_disclosure(&article)?.zip(article.owner()) else {
            return Ok(self.view.hs.clone());
        };
        if let Some(tariff) = &view.tariff
            && let Some(owner) = if_on_this_device(names::row(pending.workspace, &Subject::party(&owner)))?
            && owner.country.as_deref().is_some_and(is_eu_member)
        {
            return Ok(Some(tariff.chars().take(TARIC_DIGITS).collect()));
        }
        Ok(view.hs.or_else(|| self.view.hs.clone()))
    }

    /// The code to propose for an export from China. Digits beyond the sixth count only if the owner is there.
    pub(crate) fn china_tariff(&self, workspace: &Workspace) -> Result<Option<String>> {
        if let Some(tariff) = &self.view.tariff
            && let Some(owner) = self.view.subject.owner()
            && let Some(owner) = if_on_this_device(names::row(workspace, &Subject::party(&owner)))?
            && matches!(owner.country.as_deref(), Some("CN" | "HK" | "MO"))
        {
            return Ok(Some(tariff.clone()));
        }
        Ok(self.view.hs.clone())
    }

    /// Net mass of a quantity in grams.
    fn net_grams(&self, quantity: &Quantity) -> Option<i64> {
        // A unit of mass gives the mass itself; for any other unit the product must state it.
        let one = quantity.unit.grams().or(self.view.net_grams)?;
        prorate(one, quantity.millionths()?, 1_000_000)
    }
}

/// Loads a listing's current page, reading only the record that contains it.
fn listing_page(pending: &PendingView<'_>, listing: &Subject) -> Result<Option<(Hash, Page)>> {
    let state = pending.state(listing)?;
    let Some(State::Listing(state)) = state.as_deref() else {
        return Ok(None);
    };
    let record = pending.workspace.node.known_record(&state.page)?;
    let payload = record
        .map(|record| Payload::parse(record.kind(), record.body_json()))
        .transpose()?;
    Ok(match payload {
        Some(Payload::Listed(record)) => Some((state.page, record.page)),
        Some(Payload::ListingChanged(record)) => Some((state.page, record.page)),
        _ => None,
    })
}

/// `number * part / whole`; `None` if `whole` is zero or the result overflows.
pub(super) fn prorate(number: i64, part: i64, whole: i64) -> Option<i64> {
    let share = (i128::from(number) * i128::from(part)).checked_div(whole.into())?;
    i64::try_from(share).ok()
}

/// One unknown mass makes the sum unknown, since a partial sum would declare too little.
fn checked_sum(one: Option<i64>, other: Option<i64>) -> Option<i64> {
    one?.checked_add(other?)
}

/// Adds two quantities of the same goods, in the unit of the first.
fn add_quantities(one: &Quantity, other: &Quantity) -> Quantity {
    let sum = one
        .millionths_in(one.unit)
        .saturating_add(other.millionths_in(one.unit));
    Quantity::from_millionths(sum, one.unit)
}

/// The product and origin of a lot or item; `None` for any other subject.
fn line_key(pending: &PendingView<'_>, goods: &Subject) -> Result<Option<LineKey>> {
    Ok(match pending.view_or_disclosure(goods)? {
        Some(View::Lot(lot)) => Some(LineKey {
            // Processed goods originate where they were processed.
            origin: lot.origin.or_else(|| known_country(lot.place.as_ref()?)),
            product: lot.product,
        }),
        Some(View::Disclosed(goods)) => goods.facts.and_then(|facts| {
            Some(LineKey {
                product: facts.product?,
                origin: facts.origin,
            })
        }),
        Some(View::Item(item)) => line_key(pending, &item.lot)?,
        _ => None,
    })
}

/// Like [`line_key`], but with the product under which the goods were packed into this shipment.
fn packed_key(pending: &PendingView<'_>, shipment: &Subject, content: &Content) -> Result<Option<LineKey>> {
    let Some(key) = line_key(pending, &content.subject)? else {
        return Ok(None);
    };
    let product = shipped_product(pending, shipment, content, &key.product)?;
    Ok(Some(LineKey { product, ..key }))
}

/// Builds the declaration lines from the contents of packages.
pub(super) fn lines_from_packages(
    pending: &PendingView<'_>,
    shipment: &Subject,
    packages: &[Package],
) -> Result<Vec<Goods>> {
    let mut keys_by_subject: BTreeMap<&Subject, Option<LineKey>> = BTreeMap::new();
    let mut lines: Vec<Goods> = Vec::new();
    for package in packages {
        let mut inside = Vec::with_capacity(package.contents.len());
        for content in &package.contents {
            let key = match keys_by_subject.get(&content.subject) {
                Some(key) => key.clone(),
                None => packed_key(pending, shipment, content)?,
            };
            keys_by_subject.insert(&content.subject, key.clone());
            let Some(key) = key else { continue };
            let Some(at) = find_or_add_line(pending, &mut lines, key, content.quantity.unit)? else {
                continue;
            };
            lines[at].add_lot(pending, &content.subject)?;
            inside.push((at, lines[at].add_quantity(&package.total_of(content))));
        }
        distribute_gross_mass(&mut lines, &inside, package.total_gross_grams());
    }
    Ok(lines)
}

/// Gives lines without a gross mass the masses of their product in the packing list, in proportion to their quantity.
pub(super) fn add_packed_masses(lines: &mut [Goods], packed: &[PackedLine]) {
    let packed: BTreeMap<&str, &PackedLine> = packed.iter().map(|line| (line.product.as_str(), line)).collect();
    for line in lines.iter_mut().filter(|line| line.gross.is_none()) {
        let Some(all) = packed.get(line.product.view.subject.as_str()) else {
            continue;
        };
        let part = line.quantity.millionths_in(all.quantity.unit);
        let whole = all.quantity.millionths_in(all.quantity.unit);
        let share = |grams: Option<i64>| prorate(grams?, part, whole);
        line.net = share(all.totals.net_grams).or(line.net);
        line.gross = share(all.totals.gross_grams);
    }
}

/// Builds the lines of a shipment to us from the goods that the supplier's file or our receipt has named.
pub(super) fn lines_from_delivery(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<Goods>> {
    // On a computer that lacks these details there are no lines, and the declarant is asked for the goods.
    let sent = if_on_this_device(goods_of(pending.workspace, shipment))?;
    lines_from_lots(pending, sent.unwrap_or_default())
}

/// Gives lines the masses that they lack, if a supplier's file states them for the line's whole quantity.
pub(super) fn add_advised_masses(lines: &mut [Goods], advised: &[AdvisedMass]) {
    let by_lot: BTreeMap<&Subject, &AdvisedMass> = advised.iter().map(|mass| (&mass.lot, mass)).collect();
    for line in lines {
        let own = Vec::from_iter(line.lots.iter().filter_map(|lot| by_lot.get(lot)));
        let unit = line.quantity.unit;
        let total = |part: &dyn Fn(&AdvisedMass) -> Option<i64>| {
            own.iter()
                .try_fold(0_i64, |sum, mass| sum.checked_add(part(mass).filter(|part| *part > 0)?))
        };
        let covers_whole_line = total(&|mass| Some(mass.quantity.millionths_in(unit))) == line.quantity.millionths();
        if covers_whole_line {
            line.net = line.net.or(total(&|mass| mass.net_grams));
            line.gross = line.gross.or(total(&|mass| mass.gross_grams));
        }
    }
}

/// Builds the lines of what has arrived, rejected goods included; none before our receipt.
pub(super) fn lines_from_receipt(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<Goods>> {
    let arrived = if_on_this_device(arrived_goods(pending.workspace, shipment))?;
    lines_from_lots(pending, arrived.unwrap_or_default())
}

fn lines_from_lots(pending: &PendingView<'_>, lots: Vec<SentGoods>) -> Result<Vec<Goods>> {
    let mut lines: Vec<Goods> = Vec::new();
    for sent in lots {
        let origin = match &sent.lot {
            Some(lot) => line_key(pending, lot)?.and_then(|key| key.origin),
            None => None,
        };
        let key = LineKey {
            product: sent.product,
            origin,
        };
        let Some(at) = find_or_add_line(pending, &mut lines, key, sent.sent.unit)? else {
            continue;
        };
        lines[at].add_quantity(&sent.sent);
        // Without packages the gross mass is unknown, not zero.
        lines[at].gross = None;
        if let Some(lot) = &sent.lot {
            lines[at].add_lot(pending, lot)?;
        }
    }
    Ok(lines)
}

/// The ordered goods that no other shipment carries. They are assumed for a shipment whose contents are unknown.
pub(super) fn left_of_orders(
    pending: &PendingView<'_>,
    shipment: &Subject,
    orders: &[OrderView],
) -> Result<Vec<AssumedGoods>> {
    let mut left: Vec<AssumedGoods> = Vec::new();
    for order in orders {
        for (product, quantity) in left_for(pending.workspace, order, shipment)? {
            match left.iter_mut().find(|known| known.product == product) {
                Some(known) => known.quantity = add_quantities(&known.quantity, &quantity),
                None => left.push(AssumedGoods { product, quantity }),
            }
        }
    }
    Ok(left)
}

/// Replaces assumed quantities by those that a person has stated. A product that is left out is not in the shipment.
pub(super) fn restate(assumed: &mut [AssumedGoods], stated: &[AssumedGoods]) -> Result<()> {
    for known in assumed.iter_mut() {
        known.quantity = Quantity::from_millionths(0, known.quantity.unit);
    }
    for (index, one) in stated.iter().enumerate().filter(|(_, one)| one.quantity.value != 0) {
        let field = format!("goods.{index}");
        one.quantity.check_positive(&field)?;
        let known = assumed
            .iter_mut()
            .find(|known| known.product == one.product && units_fit(known.quantity.unit, one.quantity.unit))
            .ok_or_else(|| {
                ErrorCode::CustomsNotOrdered
                    .at(&field)
                    .with("value", number_of(&one.product))
            })?;
        known.quantity = add_quantities(&known.quantity, &one.quantity);
    }
    Ok(())
}

/// Builds the lines of goods without lots, taking the origin from each product's page.
pub(super) fn lines_from_assumed(pending: &PendingView<'_>, assumed: &[AssumedGoods]) -> Result<Vec<Goods>> {
    let mut lines = Vec::new();
    for line in assumed.iter().filter(|line| line.quantity.value > 0) {
        let key = LineKey {
            product: line.product.clone(),
            origin: None,
        };
        if let Some(at) = find_or_add_line(pending, &mut lines, key, line.quantity.unit)? {
            lines[at].add_quantity(&line.quantity);
        }
    }
    for line in &mut lines {
        line.origin = line.product.listing_page.as_ref().map(|(_, page)| page.origin.clone());
        line.gross = None;
    }
    Ok(lines)
}

/// The index of the line for these goods, appending one if needed; `None` if the subject is not a product.
fn find_or_add_line(
    pending: &PendingView<'_>,
    lines: &mut Vec<Goods>,
    key: LineKey,
    unit: Unit,
) -> Result<Option<usize>> {
    let same = |line: &Goods| line.product.view.subject == key.product && line.origin == key.origin;
    if let Some(at) = lines.iter().position(same) {
        return Ok(Some(at));
    }
    let Some(product) = Product::find(pending, &key.product)? else {
        return Ok(None);
    };
    lines.push(Goods {
        product,
        origin: key.origin,
        lots: Vec::new(),
        record: None,
        quantity: Quantity::from_millionths(0, unit),
        net: Some(0),
        gross: Some(0),
    });
    Ok(Some(lines.len() - 1))
}

impl Goods {
    fn add_lot(&mut self, pending: &PendingView<'_>, lot: &Subject) -> Result<()> {
        if self.record.is_none() {
            self.record = creating_record_id(pending, lot)?;
        }
        if !self.lots.contains(lot) {
            self.lots.push(lot.clone());
        }
        Ok(())
    }

    /// Adds a quantity to the line and returns its net mass.
    fn add_quantity(&mut self, quantity: &Quantity) -> Option<i64> {
        self.quantity = add_quantities(&self.quantity, quantity);
        let net = self.product.net_grams(quantity);
        self.net = checked_sum(self.net, net);
        net
    }
}

/// Distributes a package's gross mass over its lines in proportion to net mass. `inside` has the line index and the net
/// mass of each of its contents.
fn distribute_gross_mass(lines: &mut [Goods], inside: &[(usize, Option<i64>)], gross: Option<i64>) {
    let whole: Option<i64> = inside.iter().map(|(_, net)| *net).sum();
    for (at, net) in inside {
        let part = match (inside.len(), gross) {
            // A package's only content takes all of it, even if its net mass is unknown.
            (1, gross) => gross,
            (_, Some(gross)) => net.zip(whole).and_then(|(net, whole)| prorate(gross, net, whole)),
            (_, None) => None,
        };
        lines[*at].gross = checked_sum(lines[*at].gross, part);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adds_quantities_in_different_mass_units() {
        let amount = |value, unit| Quantity { value, scale: 0, unit };
        let sum = add_quantities(&amount(1, Unit::TNE), &amount(500, Unit::KGM));
        assert_eq!(sum.to_string(), "1.5 TNE");
        assert_eq!(
            add_quantities(&amount(2, Unit::H87), &amount(3, Unit::H87)),
            amount(5, Unit::H87)
        );
    }
}
