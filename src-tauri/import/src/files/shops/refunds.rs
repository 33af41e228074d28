//! Applies a marketplace's report of returns to the orders that it names.

use super::amounts::amount_text;
use super::sheet::{Export, OrderRows};
use crate::files::context::Context;
use crate::files::documents::Document;
use crate::files::notes;
use crate::files::types::{ImportChange, ImportReport};
use base::error::Result;
use formats::cell_value::ImportValue;
use std::collections::BTreeMap;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ShopSale};
use workspace::query::pending::PendingView;

pub(super) fn read(context: &Context<'_>, export: &Export<'_>, report: &mut ImportReport) -> Result<Vec<Document>> {
    let (pending, shops, mut all) = (
        PendingView::new(context.workspace),
        consumers::shops(context.workspace)?,
        Vec::new(),
    );
    for rows in export.orders(Some(context.file)) {
        rows.note_holds();
        match &consumers::by_number_in(&pending, &shops, &rows.number)?[..] {
            _ if rows.has_errors() || rows.is_struck() => {}
            _ if !export.has("refunded") => rows.refuse(rows.first, "refunded", "", "import.missing"),
            [order] => all.extend(document(
                context,
                &pending,
                &rows,
                &consumers::require(&pending, order)?,
            )),
            _ => rows.refuse(rows.first, "number", &rows.number, "import.shop.refund-unknown"),
        }
        super::report_remarks(context, &rows, report);
    }
    report
        .notes
        .push(notes::import_note("import.shop.refunds", "", context.language));
    Ok(all)
}

/// Reports that were pasted together repeat a return.
fn refunded(rows: &OrderRows<'_>, currency: &str) -> i64 {
    let amounts = rows.rows.iter().filter_map(|row| {
        let key = Vec::from_iter(rows.export.cells(row, "mark").into_iter().map(|cell| cell.text));
        Some((
            key,
            rows.sum(row.0, "refunded", &rows.export.cells(row, "refunded"), currency)?,
        ))
    });
    BTreeMap::from_iter(amounts).values().sum()
}

fn document(
    context: &Context<'_>,
    pending: &PendingView<'_>,
    rows: &OrderRows<'_>,
    known: &ConsumerOrder,
) -> Option<Document> {
    let (old, currency) = (known.sale.refunded_in_shop, &known.sale.currency);
    let new = refunded(rows, currency);
    if new > known.sale.amounts.total || rows.text("currency").is_some_and(|stated| stated != *currency) {
        rows.refuse(
            rows.first,
            "refunded",
            &amount_text(known.sale.amounts.total, currency),
            "import.shop.refund-unfit",
        );
    }
    let text = |amount: i64| Some(ImportValue::Text(amount_text(amount, currency)));
    let applied = new > old || (new < old && context.overwrites(rows.first, "refunded"));
    let change = ImportChange {
        field: "refunded".to_owned(),
        old: text(old),
        new: text(new),
        conflict: new < old,
        applied,
    };
    let mut document = Document {
        id: rows.number.clone(),
        rows: vec![rows.first],
        differences: Some(Vec::from_iter((new != old).then_some(change))),
        to_align: Some(known.order.clone()),
        ..Document::default()
    };
    if applied {
        let sale = ShopSale {
            refunded_in_shop: new,
            ..known.sale.clone()
        };
        let changes = consumers::update(pending, known, &sale, None);
        document.build = Some(Box::new(move |_| changes.clone()));
    }
    (!rows.has_errors()).then_some(document)
}
