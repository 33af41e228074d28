//! Reads the days and articles of refunds, and applies a marketplace's report of returns to the orders that it names.

use super::lines::labelled_item;
use super::sheet::{Export, OrderRows};
use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::report::notes;
use crate::files::types::{ImportChange, ImportReport};
use base::error::Result;
use formats::cell_value::ImportValue;
use formats::currencies::money_text;
use formats::dates;
use formats::table::Cell;
use std::collections::BTreeMap;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ShopRefund, ShopSale};
use workspace::query::pending::PendingView;

pub(super) fn read(context: &Context<'_>, export: &Export<'_>, report: &mut ImportReport) -> Result<Vec<Document>> {
    let pending = context.workspace.pending();
    let shops = consumers::shops(context.workspace)?;
    let mut all = Vec::new();
    for rows in export.orders(Some(context.file)) {
        rows.note_holds();
        // The report names no shop, so exactly one order of all shops must have the number.
        match &consumers::by_number_in(&pending, &shops, &rows.number)?[..] {
            _ if rows.has_errors() || rows.is_struck() => {}
            _ if !export.has("refunded") => rows.refuse(rows.first_row, "refunded", "", "import.missing"),
            [order] => all.extend(document(
                context,
                &pending,
                &rows,
                &consumers::require(&pending, order)?,
            )),
            _ => rows.refuse(rows.first_row, "number", &rows.number, "import.shop.refund-unknown"),
        }
        super::report_remarks(context, &rows, report);
    }
    report
        .notes
        .push(notes::import_note("import.shop.refunds", "", context.language));
    Ok(all)
}

impl OrderRows<'_> {
    /// An unclear date stops no import, since the refund then counts like one without a date.
    fn refund_day(&self, cell: &Cell) -> Option<String> {
        let date = dates::parse_cell(cell).filter(|date| date.has_year);
        let day = date.and_then(|date| self.firm_day(&date));
        if day.is_none() {
            self.warn("", &cell.text, "import.shop.refund-day");
        }
        day.map(|day| day.to_string())
    }

    /// The dated refunds in an export of orders. If it lists none, the order's date of refund or cancellation is given
    /// to `added`, the amount refunded since the last import.
    pub(super) fn dated_refunds(&self, added: i64, currency: &str) -> Option<Vec<ShopRefund>> {
        if added <= 0 {
            return None;
        }
        let dated = |amount: i64, date: &Cell| {
            Some(ShopRefund {
                amount,
                day: Some(self.refund_day(date)?),
                sku: None,
            })
        };
        let listed = self.text("refunds").unwrap_or_default();
        let mut refunds = Vec::from_iter(listed.split(';').filter_map(|item| {
            let date = item.split('|').find_map(|pair| pair.trim().strip_prefix("date:"))?;
            let amount = Cell::from_text(&labelled_item(item).remove("amount")?);
            dated(
                self.money(self.first_row, "refunded", &amount, 1, currency)?,
                &Cell::from_text(date),
            )
        }));
        if refunds.is_empty() {
            let date = self.cell("refunded_at").or_else(|| self.cell("cancelled_at"))?;
            refunds.push(dated(added, &date)?);
        }
        Some(refunds)
    }
}

/// The refunds in an order's rows, each once, since reports that were pasted together repeat returns.
fn listed_returns(rows: &OrderRows<'_>, currency: &str) -> Vec<ShopRefund> {
    let export = rows.export;
    let refunds = rows.rows.iter().filter_map(|row| {
        // The `mark` columns tell one return of an article from another.
        let key = Vec::from_iter(export.cells(row, "mark").into_iter().map(|cell| cell.text));
        let sku = export.cell(row, "product").map(|cell| cell.text);
        let refund = ShopRefund {
            amount: rows.sum(row.0, "refunded", &export.cells(row, "refunded"), currency)?,
            day: export.cell(row, "refunded_at").and_then(|cell| rows.refund_day(&cell)),
            sku: sku.clone(),
        };
        Some(((key, sku), refund))
    });
    BTreeMap::from_iter(refunds).into_values().collect()
}

/// Sets an order's refunds to those in the report. A lower sum than the stored one is a conflict.
fn document(
    context: &Context<'_>,
    pending: &PendingView<'_>,
    rows: &OrderRows<'_>,
    known: &ConsumerOrder,
) -> Option<Document> {
    let old = known.sale.refunded_in_shop;
    let currency = &known.sale.currency;
    let listed = listed_returns(rows, currency);
    let new: i64 = listed.iter().map(|refund| refund.amount).sum();
    // A refund above the total or in another currency cannot belong to this order.
    if new > known.sale.amounts.total || rows.text("currency").is_some_and(|stated| stated != *currency) {
        rows.refuse(
            rows.first_row,
            "refunded",
            &money_text(known.sale.amounts.total, currency),
            "import.shop.refund-unfit",
        );
    }
    let text = |amount: i64| Some(ImportValue::Text(money_text(amount, currency)));
    let applied = new > old || (new < old && context.overwrites(rows.first_row, "refunded"));
    let change = ImportChange {
        field: "refunded".to_owned(),
        old: text(old),
        new: text(new),
        conflict: new < old,
        applied,
    };
    let mut document = Document {
        id: rows.number.clone(),
        rows: vec![rows.first_row],
        differences: Some(Vec::from_iter((new != old).then_some(change))),
        order_to_match_sale: Some(known.order.clone()),
        ..Document::default()
    };
    if applied {
        let sale = ShopSale {
            refunded_in_shop: new,
            refunds: Some(listed),
            ..known.sale.clone()
        };
        let changes = consumers::update(pending, known, &sale, None);
        document.build = Some(Box::new(move |_| changes.clone()));
    }
    (!rows.has_errors()).then_some(document)
}
