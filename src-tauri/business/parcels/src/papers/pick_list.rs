//! The pick list: how much to take of each product and lot.

use super::printer::{CodedSheet, Printer};
use super::{Parcel, PickedLot, Products};
use base::error::Result;
use base::sort::IndirectSort;
use formats::decimal::Decimal;
use print::format::LocaleFormat;
use print::page::{Cell, Paper, Section, Sheet, Style, fitted_column, left_column};
use std::collections::{BTreeMap, BTreeSet};
use workspace::query::names::number_of;

/// Order numbers in one row, so that no row outgrows a page.
const NUMBERS_PER_ROW: usize = 40;

/// Lists the orders by their dangerous goods, and by shipping method and note, the rarest first.
fn add_instructions(printer: &Printer<'_>, parcels: &[Parcel], sheet: &mut Sheet) {
    let mut groups = BTreeMap::<String, Vec<&str>>::new();
    let label = LocaleFormat::new(printer.language).message("dangerous-goods");
    for Parcel {
        order, dangerous_goods, ..
    } in parcels
    {
        let hazards = dangerous_goods.iter();
        let hazards = hazards.map(|goods| format!("{label}: {} ({})", goods.product, goods.entry));
        for text in hazards.chain(crate::packed::instructions(order)) {
            groups.entry(text).or_default().push(&order.sale.number);
        }
    }
    let mut groups = Vec::from_iter(groups);
    groups.order_by_key(|(_, numbers)| numbers.len());
    let mut rows = Vec::new();
    for (text, numbers) in groups {
        for numbers in numbers.chunks(NUMBERS_PER_ROW) {
            rows.push(vec![Cell::new(Style::Strong, text.clone()), numbers.join(", ").into()]);
        }
    }
    if !rows.is_empty() {
        let head = ["columns.instructions", "columns.parcels"]
            .map(|key| Cell::new(Style::CompactStrong, printer.text(key, &[])));
        sheet.add_table(Section::ruled(
            vec![left_column(1.0), left_column(1.0)],
            head.into(),
            rows,
        ));
    }
}

/// How much of one product and lot is needed, and for which parcels.
#[derive(Default)]
struct Pick {
    quantity: Decimal,
    parcels: BTreeSet<usize>,
}

pub(super) fn print(printer: &mut Printer<'_>, parcels: &[Parcel], products: &Products) -> Result<()> {
    let f = LocaleFormat::new(printer.language);
    let mut sums = BTreeMap::<_, Pick>::new();
    for (at, parcel) in parcels.iter().enumerate() {
        for (product, lot, quantity) in &parcel.goods {
            let sum = sums
                .entry((number_of(product), product, lot, quantity.unit))
                .or_default();
            sum.quantity = sum.quantity + Decimal::from_minor(quantity.value, quantity.scale.into());
            sum.parcels.insert(at);
        }
    }
    let lot_cell = |lot: &PickedLot| {
        let number = Cell::new(Style::Strong, lot.number.clone());
        match &lot.expires {
            Some(day) => number.with_line(Style::Muted, f.translate("expires", &[("date", day.as_str())])),
            None => number,
        }
    };
    let rows = sums
        .into_iter()
        .map(|((number, product, lot, unit), Pick { quantity, parcels })| {
            let quantity = quantity.to_string().replace('.', f.pick([".", ".", ","]));
            vec![
                Cell::new(Style::Strong, number),
                products.get(product).map_or("", |view| f.localize(&view.name)).into(),
                lot.as_ref().map(lot_cell).unwrap_or_default(),
                Cell::new(
                    Style::Strong,
                    format!("{quantity} {}", f.message(&format!("unit.{unit:?}"))),
                ),
                parcels.len().to_string().into(),
                Cell::default(),
            ]
        });
    let text = fitted_column(false);
    let figure = fitted_column(true);
    let head = ["sku", "product", "lot", "quantity", "parcels", "picked"];
    let head = head.map(|name| Cell::new(Style::CompactStrong, printer.text(&format!("columns.{name}"), &[])));
    let title = printer.text("pick-list", &[]);
    let time = f.date_time(printer.time);
    let mut sheet = Sheet::form(&title, "", Paper::Portrait);
    sheet.add_form_title(Cell::new(Style::FormTitle, title));
    sheet.add_text(printer.text("pick-summary", &[("parcels", &parcels.len().to_string())]));
    sheet.add_table(Section::ruled(
        vec![text, left_column(1.0), text, figure, figure, text],
        head.into(),
        rows.collect(),
    ));
    add_instructions(printer, parcels, &mut sheet);
    printer.write("pick-list", f.language, &[sheet], |sheet| CodedSheet {
        sheet: sheet.clone(),
        footer: time.clone(),
        barcode: None,
        qr: None,
    })
}
