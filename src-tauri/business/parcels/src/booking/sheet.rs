//! Writes the booking sheet of a selection, and says what it leaves out or lacks. The user uploads the sheet to a
//! carrier to buy labels, and a template describes that carrier's columns. Orders that travel in one box are booked
//! under one of them, the lead. `force` overrides doubts about a label, but never a recall or dangerous goods.

use super::address::Address;
use super::rows::BookedParcel;
use super::types::{BookingColumn, BookingField, BookingTemplate, ParcelBooking};
use crate::declare::boxes::{self, ParcelBox};
use crate::declare::dangerous_goods::{AcceptedGoods, Inspector};
use crate::declare::postal::PostalReader;
use crate::declare::route::Route;
use crate::declare::types::{ParcelBorder, ParcelCustomsEntry};
use crate::selection::{Run, problem};
use base::error::Result;
use base::replies::GeneratedFile;
use customs::cases::types::DeclarationCell;
use customs::export_declaration::retail::RetailProduct;
use customs::packs::Packs;
use formats::list_file::Cell;
use formats::postcodes;
use formats::spelling::tokenize;
use goods::concerns::Finder;
use goods::concerns::types::{Concern, ConcernKind};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use trade::consumers;
use trade::consumers::types::{Consumer, ConsumerOrder, ParcelStage};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::pending::PendingView;

struct Reader<'a> {
    pending: PendingView<'a>,
    postal: PostalReader<'a>,
    products: BTreeMap<Subject, RetailProduct>,
}

impl<'a> Reader<'a> {
    fn new(workspace: &'a Workspace, packs: &'a Packs) -> Result<Self> {
        Ok(Self {
            pending: workspace.pending(),
            postal: PostalReader::new(workspace, packs)?,
            products: BTreeMap::new(),
        })
    }

    fn chinese_names(&mut self, packed: &ParcelBox) -> Result<BTreeMap<String, String>> {
        let mut names = BTreeMap::new();
        let lines = packed.orders().flat_map(|order| &order.sale.lines);
        for subject in lines.filter_map(|line| line.product.as_ref()) {
            if !self.products.contains_key(subject) {
                self.products
                    .insert(subject.clone(), RetailProduct::read(&self.pending, subject, None)?);
            }
            let product = &self.products[subject];
            names.insert(
                product.view.number.clone(),
                product.cell(DeclarationCell::Name).to_owned(),
            );
        }
        Ok(names)
    }

    fn read<'p>(
        &mut self,
        packed: &'p ParcelBox,
        person: &'p Consumer,
        template: &'p BookingTemplate,
        dangerous_goods: BTreeSet<AcceptedGoods>,
    ) -> Result<BookedParcel<'p>> {
        let order = &packed.lead;
        let ioss = if template.has(BookingField::Ioss) {
            self.postal.ioss(packed)?
        } else {
            None
        };
        // The carrier declares each listed item, and each item costs duty, so alike goods are joined.
        let document = if template.has_item_rows || template.item_limit().is_some() {
            self.postal.read_items(packed)?
        } else {
            self.postal.read(packed)?
        };
        Ok(BookedParcel {
            template,
            order,
            person,
            address: Address::new(person, template),
            document,
            route: Route::of(&self.pending, order)?,
            ioss,
            chinese_names: self.chinese_names(packed)?,
            dangerous_goods,
        })
    }
}

/// The recipient, or the message key of why the order cannot be booked.
fn recipient<'a>(order: &'a ConsumerOrder, packed: &ParcelBox) -> std::result::Result<&'a Consumer, &'static str> {
    if order.paid_sale().is_called_off() {
        return Err("parcel-batch.cancelled");
    }
    if order.shipment.is_none() {
        return Err("parcel-batch.not-shipped");
    }
    if order.is_lot_unknown() {
        return Err("booking.lot-unknown");
    }
    if !packed.has_total() {
        return Err("parcel-papers.mixed-box");
    }
    if order.stage != ParcelStage::Shipped {
        return Err("booking.arrived");
    }
    order.consumer.as_ref().ok_or("booking.erased")
}

/// The message key of why a label would probably be wasted.
fn doubt(order: &ConsumerOrder) -> Option<&'static str> {
    if order.new_address().is_some() {
        return Some("booking.new-address");
    }
    order.numbers.tracking.is_some().then_some("booking.has-number")
}

fn concerns_of(finder: &mut Finder<'_>, packed: &ParcelBox) -> Result<Vec<Concern>> {
    let mut concerns = Vec::new();
    for order in packed.orders() {
        concerns.extend(finder.of(order.shipment.as_ref().unwrap_or(&order.order))?.found);
    }
    Ok(concerns)
}

fn file(workspace: &Workspace, template: &BookingTemplate, rows: &[Vec<Cell>]) -> Result<GeneratedFile> {
    let stem = format!("booking-{}-{}", today(workspace), template.name);
    let name = format!("{}.{}", stem.trim_end_matches('-'), template.format.extension());
    Ok(GeneratedFile::inline(name, &template.format.write(rows)?))
}

fn concern_text(run: &Run<'_>, concern: &Concern) -> String {
    let key = format!("consequences.concern-{}", concern.kind.name());
    run.text(&key, &[("number", &concern.number)])
}

/// Whether an empty cell deserves a warning: the carrier has starred the column, or no parcel can do without it.
fn is_required(column: &BookingColumn) -> bool {
    use BookingField as F;
    let is_marked = column.header.contains(['*', '＊']) && column.item.is_none_or(|item| item == 1);
    is_marked
        || matches!(
            column.field,
            Some(F::Street | F::HouseNumber | F::Town | F::Weight | F::Value | F::Service)
        )
}

/// Whether a column of amounts asks for another currency than the order's, as `Unit price (USD)` may.
fn names_other_currency(column: &BookingColumn, currency: &str) -> bool {
    use BookingField as F;
    let is_other =
        |word: &String| formats::currencies::parse(&word.to_uppercase()).is_some_and(|code| code != currency);
    matches!(column.field, Some(F::Value | F::UnitValue | F::ItemValue | F::Freight))
        && tokenize(&column.header).iter().any(is_other)
}

/// Why the template cannot state the parcel in full. Such a parcel is left out, never shortened.
fn misfit(run: &Run<'_>, parcel: &BookedParcel<'_>, rows: &[Vec<Cell>]) -> Option<String> {
    let template = parcel.template;
    let limit = template.item_limit().filter(|_| !template.has_item_rows);
    if let Some(most) = limit.filter(|most| parcel.document.lines.len() > *most) {
        return Some(run.text("booking.too-many-items", &[("most", &most.to_string())]));
    }
    let is_stated = |goods: &&AcceptedGoods| rows.iter().flatten().any(|cell| cell.text().contains(&goods.un_number));
    if let Some(goods) = parcel.dangerous_goods.iter().find(|goods| !is_stated(goods)) {
        return Some(run.text("booking.no-un-number", &[("number", &goods.un_number)]));
    }
    template
        .format
        .check(rows)
        .err()
        .map(|error| error.message(run.language))
}

fn warnings(run: &Run<'_>, parcel: &BookedParcel<'_>, rows: &[Vec<Cell>]) -> Vec<String> {
    let columns = &parcel.template.columns;
    let currency = &parcel.order.sale.currency;
    let mut warnings = Vec::new();
    for (at, column) in columns.iter().enumerate() {
        if parcel.is_denied_by(column) {
            warnings.push(run.text("booking.denial-left-out", &[("column", &column.header)]));
        } else if is_required(column) && rows.iter().any(|row| row[at] == Cell::Empty) {
            warnings.push(run.text("booking.empty", &[("column", &column.header)]));
        }
    }
    if let Some(column) = columns.iter().find(|column| names_other_currency(column, currency)) {
        warnings.push(run.text(
            "booking.other-currency",
            &[("column", &column.header), ("currency", currency)],
        ));
    }
    let lacks_code = parcel.template.has(BookingField::Service) && parcel.service().is_none();
    if let Some(method) = parcel.person.shipping_method.as_ref().filter(|_| lacks_code) {
        warnings.push(run.text("booking.no-service", &[("method", method)]));
    }
    // Without the seller's IOSS (EU import VAT) number, the consumer would pay VAT again at the border.
    let has_paid_vat = parcel.route.crosses(ParcelBorder::Import) && parcel.order.paid_sale().amounts.vat > 0;
    if has_paid_vat && parcel.template.has(BookingField::Ioss) && parcel.ioss.is_none() {
        warnings.push(run.text("booking.no-ioss", &[]));
    }
    warnings
}

/// Whether a missing customs entry leaves a cell of this template empty. A column with a fixed text never is.
fn needs(template: &BookingTemplate, gap: &ParcelCustomsEntry) -> bool {
    use BookingField as F;
    let fields: &[F] = match gap.name.split('.').next().unwrap_or_default() {
        "packaging-grams" | "gross-grams" => &[F::Weight],
        "net-grams" => &[F::Weight, F::UnitWeight, F::NetWeight],
        "free-value" => &[F::Value, F::UnitValue, F::ItemValue],
        "eu-code" => &[F::HsCode],
        "description" => &[F::Description],
        "made-in" => &[F::Origin],
        _ => return true,
    };
    let open = template.columns.iter().filter(|column| column.text.is_empty());
    open.filter_map(|column| column.field)
        .any(|field| fields.contains(&field))
}

pub(super) fn write(
    workspace: &Workspace,
    orders: &[Subject],
    template: &BookingTemplate,
    force: bool,
) -> Result<ParcelBooking> {
    let packs = customs::cases::packs(workspace)?;
    let mut reader = Reader::new(workspace, &packs)?;
    let mut run = Run::new(workspace)?;
    let mut reply = ParcelBooking::default();
    let mut all_rows = template.head_rows();
    let mut finder = Finder::new(workspace);
    let mut inspector = Inspector::new(&reader.pending, run.language);
    let mut first_country = None;
    let mut leads = BTreeSet::new();
    let orders = run.read(&reader.pending, orders)?;
    for (order, packed) in orders.iter().zip(boxes::of_orders(&reader.pending, orders.clone())?) {
        let packed = packed?;
        let person = match recipient(order, &packed) {
            Ok(person) => person,
            Err(key) => {
                run.skip(order, key);
                continue;
            }
        };
        let concerns = concerns_of(&mut finder, &packed)?;
        // Kinds of concern are ordered gravest first. Recalls stop the booking; the others only warn.
        if let Some(recall) = concerns
            .iter()
            .find(|concern| concern.kind <= ConcernKind::MaterialRecall)
        {
            let reason = run.text("booking.recalled", &[("number", &recall.number)]);
            run.problems.push(problem(order, reason));
            continue;
        }
        let dangerous_goods = match inspector.of_box(&packed)? {
            Ok(accepted) => accepted,
            Err(reason) => {
                run.problems.push(problem(order, reason));
                continue;
            }
        };
        let is_undeliverable = !postcodes::is_possible(&person.postcode, &order.sale.country);
        let doubt = doubt(order).or(is_undeliverable.then_some("booking.postcode"));
        if let Some(key) = doubt.filter(|_| !force) {
            run.skip(order, key);
            reply.forceable.push(order.order.clone());
            continue;
        }
        let parcel = reader.read(&packed, person, template, dangerous_goods)?;
        let mut rows = parcel.rows();
        let is_respelled = template.format.respell(&mut rows);
        if let Some(reason) = misfit(&run, &parcel, &rows) {
            run.problems.push(problem(order, reason));
            continue;
        }
        // Orders that share a box are booked once.
        if !leads.insert(packed.lead.order.clone()) {
            continue;
        }
        let mut reasons = warnings(&run, &parcel, &rows);
        if is_respelled {
            reasons.push(run.text("booking.respelled", &[]));
        }
        reasons.extend(concerns.iter().map(|concern| concern_text(&run, concern)));
        // A sheet names no place of dispatch, so parcels from another country than the first get a warning.
        let country = &parcel.route.from;
        let first: &String = first_country.get_or_insert_with(|| country.clone());
        if first != country {
            reasons.push(run.text("booking.other-warehouse", &[("country", country), ("first", first)]));
        }
        reply
            .warnings
            .extend(reasons.into_iter().map(|reason| problem(order, reason)));
        reply.parcels += 1;
        all_rows.extend(rows);
    }
    if reply.parcels > 0 {
        reply.file = Some(file(workspace, template, &all_rows)?);
    }
    reply.gaps = reader.postal.gaps();
    reply.gaps.retain(|gap| needs(template, gap));
    reply.problems = run.problems;
    Ok(reply)
}

/// The first row of one order, as a preview of the template; empty if the order cannot be booked.
pub(super) fn sample(workspace: &Workspace, order: &Subject, template: &BookingTemplate) -> Result<Vec<String>> {
    let packs = customs::cases::packs(workspace)?;
    let mut reader = Reader::new(workspace, &packs)?;
    let order = consumers::require(&reader.pending, order)?;
    let packed = boxes::of_orders(&reader.pending, vec![order])?.remove(0)?;
    let Ok(person) = recipient(&packed.lead, &packed) else {
        return Ok(Vec::new());
    };
    let language = settings::language(&workspace.local_store)?;
    let Ok(dangerous_goods) = Inspector::new(&reader.pending, language).of_box(&packed)? else {
        return Ok(Vec::new());
    };
    let rows = reader.read(&packed, person, template, dangerous_goods)?.rows();
    Ok(rows.iter().take(1).flatten().map(Cell::text).collect())
}
