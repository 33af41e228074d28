//! Builds the printed form from a declaration and its details, so that it shows exactly what is or would be signed.

use super::types::{DeclarationForm, DeclarationItem, DeclaredAmount};
use crate::cases::codes;
use crate::cases::form_details::{Boxes, Cells, statutory_units, text_of};
use crate::cases::types::{DeclarationBox as B, DeclarationCell, DeclarationDetails};
use crate::trade_documents::costs::Cost;
use crate::trade_documents::{DeclarationDocument, DeclaredLine, Measure};
use crate::valuation::Valuation;
use formats::decimal::{Decimal, apportion};
use std::collections::BTreeMap;
use systems::customs::records::Regime;
use systems::shared::money::minor_digits;
use systems::shared::order_terms::Incoterm;
use workspace::query::names::number_of;

/// The most items that one of China's export declarations takes.
pub(super) const MAX_ITEMS: usize = 50;
/// Marks the amount in a cost box as a total, not a rate.
const TOTAL_MARK: &str = "3";
/// Decimals of a unit price.
const PRICE_DECIMALS: u32 = 4;

/// Builds the form. What is unknown stays blank.
pub(super) fn build(declared: &DeclarationDocument, details: &DeclarationDetails) -> DeclarationForm {
    let currency = declared.currency.clone().unwrap_or_default();
    let cells = details.cells_by_product();
    let none = Cells::new();
    let item = |(line, total): (&DeclaredLine, Option<Decimal>)| {
        let cells = cells.get(line.item.as_deref().unwrap_or_default()).copied();
        line_item(line, total, cells.unwrap_or(&none))
    };
    let totals = line_totals(declared, minor_digits(&currency).into());
    let items = merge(declared.lines.iter().zip(totals).map(item));
    let mut boxes = details.boxes.clone();
    boxes.extend(declared_boxes(declared));
    if let Some(valuation) = Valuation::from_declared(declared) {
        boxes.extend(cost_boxes(&valuation));
    }
    DeclarationForm {
        number: declared.number.clone().unwrap_or_default(),
        boxes,
        // Without a declared value there is no total, not even zero.
        total: declared.goods.and(items.iter().map(|item| item.total).sum()),
        items,
        currency,
        fob: declared.customs_value,
    }
}

/// Whether the price includes the main carriage.
const fn is_prepaid(incoterm: Incoterm) -> bool {
    !matches!(incoterm, Incoterm::EXW | Incoterm::FCA | Incoterm::FAS | Incoterm::FOB)
}

/// The price of each line. Where the terms include freight that the invoice lists apart, each line bears its share.
fn line_totals(declared: &DeclarationDocument, digits: u32) -> Vec<Option<Decimal>> {
    let totals: Vec<Option<Decimal>> = declared.lines.iter().map(|line| line.total).collect();
    let freight = declared.freight.filter(|_| declared.incoterm.is_some_and(is_prepaid));
    let prices: Option<Vec<Decimal>> = totals.iter().copied().collect();
    let Some((freight, prices)) = freight.zip(prices) else {
        return totals;
    };
    let shares = apportion(freight, &prices, digits).into_iter();
    shares.zip(prices).map(|(share, price)| Some(price + share)).collect()
}

fn line_item(line: &DeclaredLine, total: Option<Decimal>, cells: &Cells) -> DeclarationItem {
    let measures = statutory_units(cells, line).and_then(|units| units.measures(line, "").ok());
    let measures = measures.unwrap_or_default();
    let amount = |measure: &Measure| {
        Some(DeclaredAmount {
            quantity: measure.quantity?,
            unit: codes::unit_name(measure.unit.as_deref()?),
        })
    };
    let unit = codes::sales_unit(line, &measures).map(|code| codes::unit_name(&code));
    let product = line.item.as_deref().and_then(|item| item.parse().ok());
    DeclarationItem {
        articles: product.iter().map(number_of).collect(),
        code: line.tariff.clone().unwrap_or_default(),
        name: line.description.clone().unwrap_or_default(),
        elements: text_of(cells, DeclarationCell::Elements).to_owned(),
        statutory: measures.iter().map_while(amount).collect(),
        sold: DeclaredAmount {
            quantity: line.quantity.unwrap_or_default(),
            unit: unit.or_else(|| line.unit.clone()).unwrap_or_default(),
        },
        price: None,
        total,
        net: line.net,
        origin: codes::country(line.origin.as_deref().unwrap_or_default()),
    }
}

/// Merges the lines that customs cannot tell apart: same code, name, elements, origin and units. The unit price of an
/// item is its total divided by its quantity.
fn merge(lines: impl Iterator<Item = DeclarationItem>) -> Vec<DeclarationItem> {
    let add = |one: Option<Decimal>, other: Option<Decimal>| Some(one? + other?);
    let mut items = Vec::<DeclarationItem>::new();
    let mut positions = BTreeMap::new();
    for line in lines {
        let units = line.statutory.iter().chain([&line.sold]).map(|amount| &amount.unit);
        let texts = [&line.code, &line.name, &line.elements, &line.origin].into_iter();
        let key: Vec<String> = texts.chain(units).cloned().collect();
        let at = *positions.entry(key).or_insert(items.len());
        // Lines without declaration elements may still differ, so they stay apart.
        let Some(item) = items.get_mut(at).filter(|item| !item.elements.is_empty()) else {
            items.push(line);
            continue;
        };
        item.sold.quantity = item.sold.quantity + line.sold.quantity;
        for (sum, amount) in item.statutory.iter_mut().zip(line.statutory) {
            sum.quantity = sum.quantity + amount.quantity;
        }
        item.total = add(item.total, line.total);
        item.net = add(item.net, line.net);
        item.articles.extend(line.articles);
    }
    for item in &mut items {
        let price = item.total.map(|total| total.pro_rata(1.into(), item.sold.quantity));
        item.price = price.map(|price| price.rounded(PRICE_DECIMALS));
    }
    items
}

/// The boxes that follow from the declaration itself.
fn declared_boxes(declared: &DeclarationDocument) -> Boxes {
    let mode = |regime: Regime| regime.name().zh.map(|name| name.replace('（', "(").replace('）', ")"));
    // General trade (0110) has the levy type "ordinary taxation".
    let levy = (declared.regime == Some(Regime::Cn0110)).then(|| "一般征税(101)".to_owned());
    let boxes = [
        (B::Mode, declared.regime.and_then(mode)),
        (B::Levy, levy),
        (B::Destination, declared.destination.as_deref().map(codes::country)),
        (B::Packages, declared.packages.map(|count| count.to_string())),
        (B::Gross, declared.gross.map(String::from)),
        (B::Net, declared.net.map(String::from)),
        (B::Terms, declared.incoterm.map(codes::terms).map(str::to_owned)),
    ];
    boxes
        .into_iter()
        .filter_map(|(name, text)| Some((name, text?)))
        .collect()
}

/// Freight and insurance that the price includes, and the other costs, so that the total less the first two plus the
/// third is the FOB value.
fn cost_boxes(valuation: &Valuation) -> Boxes {
    let sum = |costs: &[Cost]| valuation.sum_of(costs).unwrap_or_default();
    let freight = if is_prepaid(valuation.incoterm) {
        sum(&[Cost::InvoicedFreight, Cost::Freight, Cost::OnCarriage])
    } else {
        Decimal::ZERO
    };
    let others = sum(&[Cost::PreCarriage, Cost::Loading]) - sum(&[Cost::Unloading, Cost::Duties]);
    let amounts = [
        (B::Freight, freight),
        (B::Insurance, sum(&[Cost::Insurance])),
        (B::OtherCosts, others),
    ];
    let stated = amounts.into_iter().filter(|(_, amount)| *amount != Decimal::ZERO);
    stated
        .map(|(name, amount)| (name, format!("{}/{amount}/{TOTAL_MARK}", valuation.currency)))
        .collect()
}
