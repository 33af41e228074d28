//! Plans the import of a web shop's export: each order becomes a document that enters it or brings it up to date.
//! `sheet` groups the rows into orders, `directory` finds their shop, `sale` reads each, and `merge` compares it with
//! the stored order, which is called `known`.

mod amount_columns;
mod amounts;
pub(super) mod buyers;
mod by_values;
mod columns;
mod directory;
mod head;
pub(super) mod layout;
mod lines;
mod merge;
mod refunds;
mod sale;
mod sets;
mod sheet;
mod summary;
mod unread_amounts;
mod vat;

use super::documents::context::Context;
use super::documents::shop::ImportShop;
use super::documents::{self, Document, DocumentPlan, oversized_order, signing};
use super::products::catalog::Catalog;
use super::report::remark::{REFUSED_WHOLE, Remark, row_problem};
use super::report::tally::{self, Outcomes};
use super::report::{notes, questions};
use super::source::ImportFile;
use super::types::{CorrectedCell, ImportOptions, ImportReport, ImportValues};
use base::error::{ErrorCode, Result};
use customs::packs::Packs;
use directory::Directory;
use formats::answers::{Answers, normalize};
use formats::fields::SheetKind;
use formats::shop_layouts::ShopLayout;
use formats::table::{Mapping, Table};
use head::{Head, Status};
use ledger::Subject;
use merge::Merge;
use sale::SaleReader;
use sheet::{Export, OrderRows};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use summary::Summary;
use systems::Payload;
use systems::supply_chain::records::ProductDefined;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ShopLine, ShopSale};
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

/// The columns of the preview in their order, and then the other fields whose cells can be corrected.
const FIELDS: &str = "number ordered status currency total goods_value freight total_tax duties charges refunded \
    recipient country goods product quantity price amount discount tax order_discount address postcode city";

pub(super) fn fields() -> impl Iterator<Item = &'static str> {
    FIELDS.split(' ')
}

/// The fields with a default value that a shop's export ignores: all but the shop and the currency.
fn unused_defaults(mapping: &Mapping) -> impl Iterator<Item = &String> {
    mapping
        .defaults
        .keys()
        .filter(|field| !["shop", "currency"].contains(&field.as_str()))
}

/// Refuses a default for a field that no order has. One that only business orders have merely gets a note.
pub(super) fn check_mapping(mapping: &Mapping) -> Result<()> {
    match unused_defaults(mapping).find(|field| SheetKind::Orders.public_field(field).is_none()) {
        Some(field) => Err(ErrorCode::ImportNoSuchField.at("mapping").with("value", field)),
        None => Ok(()),
    }
}

fn default_of<'a>(file: &'a ImportFile, field: &str) -> Option<&'a str> {
    file.mapping
        .defaults
        .get(field)
        .map(|value| value.trim())
        .filter(|value| !value.is_empty())
}

/// Runs the parsers that need no ledger, for fuzzing.
pub(super) fn read_standalone(layout: &'static ShopLayout, table: &Table) {
    let answers = Answers::default();
    let mut export = Export::new(layout, table, &answers, &[]);
    export.find_by_values(&Catalog::default());
    export.infer_formats(&ImportOptions::default());
    export.check_amounts();
    export.check_unread_amounts();
    for rows in export.orders(None) {
        rows.reconcile(&mut rows.lines(rows.head().status, "EUR"), "EUR");
        rows.refunded("EUR");
        sets::parse(&rows.number, &ShopLine::default(), |_| None);
    }
}

/// Plans the import of an export of orders or refunds. The report counts each order once, at its first row.
pub(super) fn plan(
    context: &Context<'_>,
    layout: &'static ShopLayout,
    table: &Table,
    corrections: &[CorrectedCell],
    report: &mut ImportReport,
) -> Result<DocumentPlan> {
    let file = context.file;
    let language = context.language;
    let mut export = Export::new(layout, table, &file.answers, corrections);
    export.settle_columns(context);
    let all = if layout.has_trait("refunds") {
        refunds::read(context, &export, report)?
    } else {
        read_orders(context, &export, report)?
    };
    let unused =
        unused_defaults(&file.mapping).map(|field| notes::import_note("import.shop.default-unused", field, language));
    report.notes.extend(unused);
    if export.lacks_status() {
        report
            .notes
            .push(notes::import_note("import.shop.no-status", "", language));
    }
    // A document without `build` has nothing to sign, so the rules need not check it.
    let (unchecked, unchanged): (Vec<_>, Vec<_>) = all.into_iter().partition(|document| document.build.is_some());
    let ready = signing::keep_valid(context.workspace, SheetKind::Orders, unchecked, language, report)?;
    let mut values = ImportValues::default();
    let mut outcomes = Outcomes::new();
    for document in ready.iter().chain(&unchanged) {
        let outcome = match document.build {
            Some(_) => tally::IMPORTED,
            None => tally::of_stored(document.differences.as_deref().unwrap_or_default()),
        };
        outcomes.extend(document.rows.iter().map(|row| (*row, outcome)));
        documents::add_to_preview(document, &mut values);
    }
    let questions = Vec::from_iter(export.date_question.clone());
    questions::explain_warnings(&questions, language, &mut report.refused);
    documents::summarize(&values, 0, language, report);
    Ok(DocumentPlan {
        ready,
        values,
        questions,
        outcomes,
    })
}

fn read_orders(context: &Context<'_>, export: &Export<'_>, report: &mut ImportReport) -> Result<Vec<Document>> {
    let pending = context.workspace.pending();
    let mut by_shop = BTreeMap::<String, Vec<_>>::new();
    for rows in export.orders(Some(context.file)) {
        let head = rows.head();
        by_shop
            .entry(rows.text("shop").unwrap_or_default())
            .or_default()
            .push((rows, head));
    }
    let mut directory = Directory::load(&pending, by_shop.keys().map(|name| normalize(name)).collect())?;
    let mut all = Vec::new();
    let packs = customs::cases::packs(context.workspace)?;
    for (name, orders) in &by_shop {
        let shop = directory.shop_of(name, default_of(context.file, "shop"), orders)?;
        if let Some(shop) = directory.assumed.take() {
            report
                .notes
                .push(notes::import_note("import.shop.assumed", &shop, context.language));
        }
        let mut summary = Summary::default();
        for (rows, head) in orders {
            if let Some(shop) = &shop {
                all.extend(read_order(context, &pending, &packs, shop, (rows, head), &mut summary)?);
            }
            report_remarks(context, rows, report);
        }
        report
            .notes
            .extend(shop.map(|shop| summary.note(&shop.details.name, context.language)));
    }
    Ok(all)
}

/// The document of one order. None if it waits for an answer, is refused or is left out; its remarks say which.
fn read_order(
    context: &Context<'_>,
    pending: &PendingView<'_>,
    packs: &Packs,
    shop: &Arc<ImportShop>,
    (rows, head): (&OrderRows<'_>, &Head),
    summary: &mut Summary,
) -> Result<Option<Document>> {
    if !rows.export.answers.holds(rows.first_row).is_empty() {
        return Ok(None);
    }
    let known = shop.stored(pending, &rows.number)?;
    if rows.is_struck() {
        leave_struck(rows, known.as_ref());
        return Ok(None);
    }
    if let Some(known) = &known
        && directory::is_another_order(pending, rows, head, known)?
    {
        rows.refuse(rows.first_row, "", &shop.details.name, "import.shop.number-taken");
    }
    if let Some(refused) = refuse_oversized(rows).filter(|_| known.is_none()) {
        return Ok((!rows.has_errors()).then_some(refused));
    }
    let reader = SaleReader {
        context,
        rows,
        head,
        known: known.as_ref(),
    };
    let mut in_file = reader.read(&shop.details);
    let products = context.new_products.take();
    vat::deduct_unstated(rows, &shop.details, packs, &mut in_file.sale);
    if known.is_none() && in_file.sale.country.is_empty() && in_file.sale.is_shipped_elsewhere {
        assume_collected(context, rows, &mut in_file.sale)?;
    }
    if rows.has_errors() || (known.is_none() && !can_enter(rows, head, &in_file.sale)) {
        return Ok(None);
    }
    let mut document = Document {
        id: rows.number.clone(),
        rows: vec![rows.first_row],
        shop: Some(Arc::clone(shop)),
        products,
        ..Document::default()
    };
    let changes = if let Some(known) = &known {
        let mut merge = Merge::new(&reader, pending, known);
        let cell_warnings = rows.warnings.take();
        let changes = merge.changes(&in_file);
        // Warnings about the file's cells were given at the first import. Repeat them only if an open order changes.
        if known.shipment.is_none()
            && merge.differences.iter().any(|difference| difference.applied)
            && !merge.sale.is_cancelled
        {
            rows.warnings.borrow_mut().extend(cell_warnings);
        }
        summary.add(&merge.sale, known.shipment.is_some());
        document.differences = Some(merge.differences);
        changes
    } else {
        summary.add(&in_file.sale, false);
        document.values = vec![summary::preview_values(&in_file.sale, &head.consumer, context.language)];
        enter(
            pending,
            shop,
            (&in_file.sale, document.products.as_slice()),
            (rows, head),
        )
    };
    reader.warn_of_split(&in_file.sale);
    // After the import, the order is cancelled or changed on the ledger as its sale says.
    if known.is_some() || in_file.sale.is_called_off() {
        document.order_to_match_sale = consumers::order_subject(context.workspace, &shop.details, &rows.number).ok();
    }
    if !changes.as_ref().is_ok_and(Vec::is_empty) {
        document.build = Some(Box::new(move |_| changes.clone()));
    }
    Ok(Some(document))
}

/// A document that only carries the refusal, if the order has more products than one order may hold.
fn refuse_oversized(order: &OrderRows<'_>) -> Option<Document> {
    let export = order.export;
    let products = order
        .rows
        .iter()
        .filter(|row| !export.has("quantity") || oversized_order::is_ordered(&export.text(row, "quantity")))
        .filter_map(|row| export.cell(row, "product").or_else(|| export.cell(row, "name")));
    let mut refused = oversized_order::refusal(products.map(|cell| cell.text))?;
    refused.id.clone_from(&order.number);
    refused.rows = vec![order.first_row];
    Some(refused)
}

/// Leaves out a struck-through order and its remarks. That does not cancel it, so an open one gets a warning.
fn leave_struck(rows: &OrderRows<'_>, known: Option<&ConsumerOrder>) {
    rows.errors.take();
    rows.warnings.take();
    if known.is_some_and(|known| known.shipment.is_none() && Status::of(&known.sale) < Status::Shipped) {
        rows.warn("", "", "import.shop.struck-stored");
    }
}

/// Goods without a destination were handed over in our own country. A recall must reach their buyers too.
fn assume_collected(context: &Context<'_>, rows: &OrderRows<'_>, sale: &mut ShopSale) -> Result<()> {
    if sale.lines.iter().any(|line| line.product.is_some()) {
        let us = Subject::party(&context.workspace.party());
        sale.country = names::row(context.workspace, &us)?.country.unwrap_or_default();
        rows.warn("", &sale.country, "import.shop.collected");
    }
    Ok(())
}

/// Whether a new order can be entered. It is left out if it has nothing to ship, such as a download, or if it has no
/// destination and is not ready to ship. A paid order without a destination is refused.
fn can_enter(rows: &OrderRows<'_>, head: &Head, sale: &ShopSale) -> bool {
    let status = Status::of(sale);
    if sale.lines.iter().all(|line| line.product.is_none()) || (sale.country.is_empty() && status != Status::Paid) {
        rows.export.answers.leave_out(rows.first_row, "nothing-to-ship");
        return false;
    }
    // A cancelled order is entered, or an older export would offer it for shipping. Its warnings do not matter.
    if sale.country.is_empty() {
        rows.refuse(rows.first_row, "country", "", "import.missing");
    } else if status == Status::Cancelled {
        rows.warnings.take();
    } else if status == Status::Paid && (head.consumer.name.is_empty() || head.consumer.street.is_empty()) {
        rows.warn("", "", "import.shop.no-address");
    }
    !rows.has_errors()
}

fn enter(
    pending: &PendingView<'_>,
    shop: &ImportShop,
    (sale, new_products): (&ShopSale, &[(Subject, ProductDefined)]),
    (rows, head): (&OrderRows<'_>, &Head),
) -> Result<Vec<Change>> {
    let mut changes = consumers::enter(pending, &shop.partner, &shop.details, sale, &head.consumer)?;
    // The ledger does not know the units of products that are defined together with the order.
    if let Some((Payload::OrderEntered(order), _)) = changes.first_mut() {
        for line in &mut order.lines {
            if let Some((_, new)) = new_products.iter().find(|(product, _)| *product == line.product) {
                line.quantity.unit = new.unit;
            }
        }
    }
    if let Some(((_, private), numbers)) = changes.first_mut().zip(rows.first_number(head.numbers.iter())) {
        private.insert(consumers::NUMBERS_FIELD.to_owned(), serde_json::json!(numbers));
    }
    Ok(changes)
}

/// Moves an order's remarks into the report, each once. One refused row refuses the whole order.
fn report_remarks(context: &Context<'_>, rows: &OrderRows<'_>, report: &mut ImportReport) {
    let mut errors = rows.errors.take();
    let mut warnings = rows.warnings.take();
    let refused: BTreeSet<u32> = errors.iter().map(|(row, _)| *row).collect();
    for (row, _) in rows.rows.iter().filter(|(row, _)| !refused.contains(row)) {
        if !refused.is_empty() {
            errors.push((*row, Remark::new("", &rows.number, REFUSED_WHOLE)));
        } else if rows.is_struck() {
            rows.export.answers.leave_out(*row, "struck");
        } else if *row != rows.first_row {
            rows.export.answers.leave_out(*row, "part");
        }
    }
    if !refused.is_empty() {
        warnings.clear();
    }
    let mut seen = BTreeSet::new();
    for (remarks, problems) in [(errors, &mut report.refused), (warnings, &mut report.doubtful)] {
        let remarks = remarks
            .iter()
            .filter(|(row, remark)| seen.insert((*row, remark.code, remark.field.clone(), remark.value.clone())));
        problems.extend(remarks.map(|(row, remark)| row_problem(*row, &rows.number, remark, context.language)));
    }
}
