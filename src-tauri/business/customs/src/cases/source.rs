//! Fills a declaration's boxes, prices and masses from the [`Consignment`]. The invoice and the packing list are made
//! from the same model, so the three documents agree.
//!
//! The boxes are the header fields of China's export declaration. A product from two countries has two lines, over
//! which its amount and masses are spread.

use super::codes::{self, tidy};
use super::form_details::Boxes;
use super::goods::Goods;
use super::types::DeclarationBox as B;
use crate::messages::ceb::country_code;
use base::convert::in_language;
use base::i18n::Language;
use formats::decimal::{Decimal, apportion};
use formats::gazetteer::{known_country, main_code};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::parties::records::IdentifierScheme;
use systems::shared::goods::{Place, Quantity};
use systems::shared::money::Prices;
use systems::shared::places::trade_place;
use trade::papers::consignment::values::GoodsValues;
use trade::papers::render::consignment::{Consignment, Quantities, sum_by_product};
use trade::shipments::types::PackingList;

/// A line of the filing: one product from one country.
pub(crate) struct Line {
    pub(crate) quantity: Quantity,
    pub(crate) origin: Option<String>,
    pub(crate) net: Option<i64>,
    pub(crate) gross: Option<i64>,
    /// In minor units, after its share of discounts and fees.
    amount: Option<i64>,
}

/// Splits a whole number in proportion to weights, so that the parts add up to it.
pub(crate) fn split(whole: i64, weights: impl Iterator<Item = i64>) -> Vec<i64> {
    let weights: Vec<Decimal> = weights.map(|weight| Decimal::from_minor(weight, 6)).collect();
    let parts = apportion(Decimal::from_minor(whole, 0), &weights, 0).into_iter();
    parts.map(|part| part.to_minor(0).unwrap_or_default()).collect()
}

/// The positions of each product's lines.
pub(crate) fn lines_by_product(goods: &[Goods]) -> BTreeMap<Subject, Vec<usize>> {
    let mut places: BTreeMap<Subject, Vec<usize>> = BTreeMap::new();
    for (at, line) in goods.iter().enumerate() {
        places.entry(line.product.view.subject.clone()).or_default().push(at);
    }
    places
}

/// Divides `whole` by quantity among the lines at the indices `places`, and stores each part with `set`.
pub(crate) fn spread(lines: &mut [Line], places: &[usize], whole: Option<i64>, set: fn(&mut Line, Option<i64>)) {
    let Some(unit) = places.first().map(|at| lines[*at].quantity.unit) else {
        return;
    };
    let weights = places.iter().map(|at| lines[*at].quantity.millionths_in(unit));
    let parts = whole.map(|whole| split(whole, weights)).unwrap_or_default();
    for (part, at) in places.iter().enumerate() {
        set(&mut lines[*at], parts.get(part).copied());
    }
}

/// The lines for these goods, with the consignment's prices and masses. Before anything is packed the consignment has
/// no lines, and the goods are those of the orders.
pub(crate) fn lines(consignment: &Consignment, goods: &[Goods]) -> Vec<Line> {
    let line = |goods: &Goods| Line {
        quantity: goods.quantity.clone(),
        origin: goods.origin.clone(),
        net: goods.net,
        gross: goods.gross,
        amount: None,
    };
    let mut lines: Vec<Line> = goods.iter().map(line).collect();
    let places = lines_by_product(goods);
    for trade in &consignment.lines {
        let Some(places) = places.get(&trade.product) else {
            continue;
        };
        spread(&mut lines, places, trade.amount, |line, part| line.amount = part);
        spread(&mut lines, places, trade.measures.net_grams, |line, part| {
            line.net = part
        });
        spread(&mut lines, places, trade.measures.gross_grams, |line, part| {
            line.gross = part
        });
    }
    lines
}

/// The invoiced prices of the lines. The form has no box for a discount, so each line bears its share.
pub(crate) fn prices(consignment: &Consignment, lines: &[Line]) -> Option<Prices> {
    let charges = consignment.charges.as_ref()?;
    Some(Prices {
        currency: charges.currency.clone(),
        freight: charges.freight,
        lines: lines.iter().map(|line| line.amount).collect::<Option<_>>()?,
    })
}

pub(super) fn quantities(goods: &[Goods]) -> Quantities {
    sum_by_product(goods.iter().map(|line| (&line.product.view.subject, &line.quantity)))
}

/// The quantities of a declaration that is being typed, as far as its lines are complete.
pub(super) fn typed_quantities(declaration: &serde_json::Value) -> Quantities {
    let read = |line: &serde_json::Value| -> Option<(Subject, Quantity)> {
        let quantity: Quantity = base::json::from_value(line["quantity"].clone()).ok()?;
        quantity.check_positive("quantity").ok()?;
        Some((line["product"].as_str()?.parse().ok()?, quantity))
    };
    let lines: Vec<_> = declaration["lines"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(read)
        .collect();
    sum_by_product(lines.iter().map(|(product, quantity)| (product, quantity)))
}

/// The prices of the lines for these goods; `None` unless every product has a value.
pub(super) fn line_prices(values: &GoodsValues, goods: &[Goods]) -> Option<Prices> {
    let mut lines = lines(&Consignment::default(), goods);
    for (product, places) in lines_by_product(goods) {
        let value = values.products.get(&product).copied();
        spread(&mut lines, &places, value, |line, part| line.amount = part);
    }
    Some(Prices {
        currency: values.currency.clone(),
        freight: values.freight,
        lines: lines.iter().map(|line| line.amount).collect::<Option<_>>()?,
    })
}

/// The number of pallets and loose cartons, which customs count as the manifest does. `None` if there are no pallets,
/// or if the declared `packages` is the number of cartons.
pub(crate) fn pallets(packing: &PackingList, packages: Option<u32>) -> Option<u32> {
    let counts_pallets = !packing.pallets.is_empty() && packages != Some(packing.totals.packages);
    counts_pallets.then_some(packing.with_pallets.packages)
}

fn filled(boxes: impl IntoIterator<Item = (B, Option<String>)>) -> Boxes {
    let known = boxes.into_iter().filter_map(|(name, text)| Some((name, text?)));
    known.filter(|(_, text)| !text.is_empty()).collect()
}

/// The boxes that the records fill, and that cannot be entered.
pub(crate) fn recorded_boxes(consignment: &Consignment) -> Boxes {
    let seller = &consignment.seller;
    let buyer = &consignment.buyer;
    let packing = &consignment.packing;
    let transport = consignment.transport.as_ref();
    let number = |scheme: IdentifierScheme| {
        let known = seller.identifiers.iter().find(|known| known.scheme == scheme);
        known.map(|known| known.value.clone())
    };
    let consignee = consignment.consignee.as_ref().unwrap_or(buyer);
    let contract = consignment.contract.clone();
    let containers: Vec<&str> = packing
        .containers
        .iter()
        .filter_map(|one| one.number.as_deref())
        .collect();
    let cartons = packing.totals.packages;
    let pallets = packing.pallets.len();
    // "N cartons in all, M pallets".
    let loading = (pallets > 0).then(|| format!("共{cartons}箱，{pallets}个托盘"));
    let marks = packing.marks.as_deref().map(tidy).into_iter().chain(loading);
    let gross = packing.with_pallets.gross_grams.filter(|grams| *grams > 0);
    filled([
        (B::Shipper, Some(in_language(&seller.name, Language::Zh).to_owned())),
        (B::CreditCode, number(IdentifierScheme::Uscc)),
        (B::CustomsCode, number(IdentifierScheme::CnCustoms)),
        (
            B::Consignee,
            Some(in_language(&consignee.name, Language::En).to_owned()),
        ),
        (B::TradeCountry, Some(codes::country(&buyer.country))),
        (B::Contract, contract.or_else(|| Some(consignment.orders.join("/")))),
        (
            B::Transport,
            transport.and_then(|by| Some(codes::transport(by.mode?).to_owned())),
        ),
        (B::Conveyance, transport.and_then(|by| by.conveyance.clone())),
        (B::Bill, transport.and_then(|by| by.document.clone())),
        (B::Containers, Some(containers.join(" "))),
        (B::Marks, Some(marks.collect::<Vec<_>>().join("；"))),
        // With pallets either count may be declared, so `proposed_boxes` only suggests one.
        (B::Packages, (cartons > 0 && pallets == 0).then(|| cartons.to_string())),
        (B::Gross, gross.map(|grams| Decimal::from_minor(grams, 3).to_string())),
    ])
}

fn chinese_name(place: &Place) -> String {
    let known = main_code(place).and_then(trade_place);
    known.map_or(place.name.as_str(), |known| known.names[1]).to_owned()
}

/// The boxes that the records suggest. Customs name ports and packaging more finely than the records do.
pub(crate) fn proposed_boxes(consignment: &Consignment) -> Boxes {
    let transport = consignment.transport.as_ref();
    let packing = &consignment.packing;
    let mut kinds = packing.ranges.iter().map(|range| range.kind.as_str());
    // The form takes one kind of package, so none is proposed for mixed kinds. 托盘 means pallet.
    let kind = kinds.next().filter(|first| kinds.all(|kind| kind == *first));
    let has_pallets = !packing.pallets.is_empty();
    let pallets = if has_pallets { "托盘/" } else { "" };
    let kind = kind
        .and_then(codes::package_kind)
        .map(|kind| format!("{pallets}{kind}"));
    let destination = transport.and_then(|by| known_country(&by.to));
    filled([
        (B::ExitPort, transport.map(|by| chinese_name(&by.loading))),
        (B::Port, transport.map(|by| chinese_name(&by.discharge))),
        // The table of ports lists each country too, for goods whose port is not known.
        (
            B::PortCode,
            destination.as_deref().and_then(country_code).map(str::to_owned),
        ),
        (B::PackageKind, kind),
        (
            B::Packages,
            has_pallets.then(|| packing.with_pallets.packages.to_string()),
        ),
        (B::Carrier, transport.and_then(|by| by.carrier.clone())),
    ])
}
