//! Reads a lot from its rows, of which a stock list has one for each bin. The rows may make a new lot, repeat a stored
//! one, or count stock that we already have; [`Meaning`] says which. The "written" number is the one on the cartons.
//! Several of our lots ("deliveries") may share it, each stored under a number of its own.

use super::origin::{self, OriginClues};
use super::stock_list::{self, Meaning, RowStocks};
use crate::files::documents::Document;
use crate::files::documents::context::Context;
use crate::files::documents::document_firms::FirmCells;
use crate::files::field_values::{self, FieldValues};
use crate::files::firms::Firm;
use crate::files::products::catalog::Product;
use crate::files::report::labels::field_label;
use crate::files::report::notes;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use crate::files::source::ImportContent;
use crate::files::types::ImportChange;
use base::error::Result;
use chrono::{NaiveDate, NaiveTime};
use formats::answers::Question;
use formats::cell_value::{self, ImportValue};
use formats::{dates, zones};
use goods::supply_chain::expiry;
use goods::supply_chain::lot_identity::{LotIndex, may_hold};
use goods::supply_chain::lots::lot_numbers::stored_number;
use goods::supply_chain::lots::origin::confirm;
use goods::supply_chain::lots::stocktaking::Stocktaking;
use ledger::{Subject, Time};
use std::collections::BTreeSet;
use systems::SubjectType;
use systems::parties::records::Role;
use systems::shared::goods::{EventTime, PartyRef, Place, Quantity};
use systems::supply_chain::records::LotMade;
use systems::view::LotView;
use trade::shipments::catalogue::plus;
use workspace::notes::note_change;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::records::details::Change;

/// What the rows say of a lot's making and its count.
struct Making {
    day: Option<NaiveDate>,
    counted_on: Option<NaiveDate>,
    place: Option<Place>,
    origin: Option<String>,
}

impl Making {
    fn read(context: &Context<'_>, group: &mut RowGroup<'_>) -> Self {
        Self {
            day: read_day(context, group.stating("made"), "made", "import.day-ahead"),
            counted_on: read_day(context, group.stating("counted_on"), "counted_on", "import.count-ahead"),
            place: group.stating("place").parse_place("place"),
            origin: group.stating("origin").parse_country("origin"),
        }
    }
}

/// The goods that the rows of one lot add up to.
struct Listed {
    /// The number on the cartons, or one that stands for none.
    written: String,
    product: Product,
    quantity: Quantity,
    /// The millionths of each row.
    parts: Vec<i64>,
}

impl Listed {
    /// The goods without those that other lots hold already.
    fn reduced_to(&self, millionths: i64) -> Self {
        // The first row bears the whole reduction, so that the parts still add up.
        let mut parts = self.parts.clone();
        parts[0] -= self.quantity.millionths_in(self.product.unit) - millionths;
        Self {
            written: self.written.clone(),
            product: self.product.clone(),
            quantity: Quantity::from_millionths(millionths, self.product.unit),
            parts,
        }
    }
}

/// Reads the rows of one lot. A stored lot keeps its values, since its quantity may have been used, but a stock list
/// may record a count of it.
pub(in crate::files) fn read(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Result<Option<Document>> {
    let listed = read_goods(context, group);
    let making = Making::read(context, group);
    let Some(listed) = listed else { return Ok(None) };
    let Listed {
        written,
        product,
        quantity,
        ..
    } = &listed;
    let number = choose_number(context, group.first(), written, product, quantity)?;
    let deliveries = own_lots(context, written, product)?;
    let stored = match stored_deliveries(context, &deliveries, quantity)? {
        None => stored_lot(context, &number)?,
        found => found,
    };
    let origin = making.origin.as_deref();
    let maker = read_maker(context, group.stating("maker"), origin, stored.as_ref())?;
    let best_before = read_best_before(group.stating("best_before"));
    if group.has_errors() {
        return Ok(None);
    }
    let row = group.first();
    let stocks = RowStocks::find(context, row, product, written, &deliveries, making.counted_on)?;
    // A stored lot of another product is no stock of this one.
    let is_other_lot = stored.is_some() && deliveries.is_empty();
    let meaning = if is_other_lot {
        Some(Meaning::AsMade)
    } else {
        stocks.ask(context, row)?
    };
    let Some(meaning) = meaning else { return Ok(None) };
    if meaning == Meaning::NoNewLot {
        for row in &group.rows {
            row.answers.leave_out(row.line, "no-new-lot");
        }
        return Ok(None);
    }
    // Rows that merely repeat a stored lot are compared with it further below. All others record counts of the stock
    // that they name, and make a new lot of what is `left` over.
    let Some(stored) = stored.filter(|_| matches!(meaning, Meaning::AsMade | Meaning::Applied)) else {
        // The stock that the row names is not to be counted again.
        if meaning == Meaning::Applied && stocks.has_named() {
            return Ok(Some(Document::unchanged()));
        }
        let amount = quantity.millionths_in(product.unit);
        let (counts, left) = stocks.counts(context, row, amount, meaning)?;
        let mut made = None;
        if left > 0 {
            made = new_lot(
                context,
                group,
                number,
                &listed.reduced_to(left),
                making,
                maker,
                best_before,
            )?;
            if made.is_none() {
                return Ok(None);
            }
        }
        let document = stock_list::with_counts(context, group.first(), product, meaning, counts, (made, left));
        return Ok(document.or_else(|| used_up(context, group)));
    };
    let differences = match meaning {
        Meaning::AsMade => other_goods(context, row.line, written, &stored, product, quantity)?,
        _ => Vec::new(),
    };
    if !differences.is_empty() {
        context.report_differences(row, written, differences);
        return Ok(None);
    }
    let kept = other_values(context, &stored, making, maker);
    complete_stored(context, group, &stored, kept, best_before.as_ref())
}

/// Leaves out the rows of goods of which nothing is left. A product that is sold out may be new all the same.
fn used_up(context: &Context<'_>, group: &RowGroup<'_>) -> Option<Document> {
    if group.has_errors() {
        return None;
    }
    if !context.new_products.borrow().is_empty() {
        return Some(Document::of_new_products());
    }
    for row in &group.rows {
        row.answers.leave_out(row.line, "used-up");
    }
    None
}

/// None if a row has an error.
fn read_goods(context: &mut Context<'_>, group: &mut RowGroup<'_>) -> Option<Listed> {
    let row = group.first();
    let is_numbered = row.cell("number").is_some();
    let written = row.parse_code("number");
    let product = context.product(row);
    let written = match &product {
        Some(product) if !is_numbered => {
            group.id = stock_list::stand_in_number(product);
            Some(group.id.clone())
        }
        _ => written,
    };
    let parts = read_quantities(context, group, product.as_ref())?;
    let (written, product) = written.zip(product)?;
    let total = parts.iter().copied().fold(0, i64::saturating_add);
    if total < 0 {
        let row = group.first();
        row.add_error("quantity", &row.text("quantity")?, "import.stock-negative");
        return None;
    }
    Some(Listed {
        written,
        quantity: Quantity::from_millionths(total, product.unit),
        product,
        parts,
    })
}

/// The document of a new lot. A day or place of making that the rows leave out is marked as unstated.
fn new_lot(
    context: &mut Context<'_>,
    group: &mut RowGroup<'_>,
    number: String,
    listed: &Listed,
    making: Making,
    maker: Option<Firm>,
    best_before: Option<BestBefore>,
) -> Result<Option<Document>> {
    let Listed {
        written,
        product,
        quantity,
        parts,
    } = listed;
    // A lot without a maker is our own make.
    let maker = maker.filter(|maker| maker.who != PartyRef::Party(context.workspace.party()));
    let clues = OriginClues {
        stated: making.origin.clone(),
        made_in: making.place.as_ref().and_then(|place| place.country.as_deref()),
    };
    let Some(origin) = origin::read(context, group.first(), product, clues)? else {
        return Ok(None);
    };
    let stocktaking = Stocktaking {
        day: making.day.is_none(),
        place: making.place.is_none(),
    };
    let mut values = lot_values(listed, &making, maker.as_ref(), best_before.as_ref());
    values.insert("origin".to_owned(), ImportValue::Text(origin.country.clone()));
    let is_numbered = group.first().cell("number").is_some();
    if stocktaking.if_any().is_some() {
        context.note("import.stocktaking", written.clone());
    }
    if !is_numbered {
        context.note("import.no-lot-number", written.clone());
    }
    let place = making.place.unwrap_or_else(|| context.own_seat());
    let record = LotMade {
        number,
        product: product.subject.clone(),
        quantity: quantity.clone(),
        net_grams: None,
        at: Some(start_of_day(
            making.day.or(making.counted_on).unwrap_or(context.today),
            &place,
            context.workspace.clock.now(),
        )),
        counted: None,
        place: Some(place),
        origin: origin.country,
        maker: maker.as_ref().map(|maker| maker.who.clone()),
        serials: None,
        brought: None,
    };
    let lot = NewLot {
        record,
        stocktaking,
        best_before,
        is_numbered,
        confirmed_origins: origin.confirmed,
    };
    let label = field_label("best_before", context.language);
    Ok(Some(Document {
        values: row_values(&values, parts, product),
        partner: maker.and_then(|maker| maker.new),
        build: Some(Box::new(move |workspace| lot.changes(workspace, &label))),
        ..Document::default()
    }))
}

/// Our deliveries of a product that have this carton number.
fn own_lots(context: &mut Context<'_>, written: &str, product: &Product) -> Result<Vec<Subject>> {
    let index = match &mut context.lot_index {
        Some(index) => index,
        closed => closed.insert(LotIndex::open(context.workspace)?),
    };
    index.own_lots(written, Some(&product.subject))
}

/// Chooses among the deliveries that share a carton number: the one with exactly this quantity, or else the first,
/// with the quantities of all added up.
fn stored_deliveries(context: &Context<'_>, lots: &[Subject], quantity: &Quantity) -> Result<Option<LotView>> {
    let mut joined: Option<LotView> = None;
    for lot in lots {
        let Some(delivery) = stored_lot(context, &names::number_of(lot))? else {
            continue;
        };
        if delivery.made.millionths_in(quantity.unit) == quantity.millionths_in(quantity.unit) {
            return Ok(Some(delivery));
        }
        match &mut joined {
            Some(first) => first.made = plus(&first.made, &delivery.made),
            None => joined = Some(delivery),
        }
    }
    Ok(joined)
}

/// What the preview shows of a new lot, which is only what its rows state.
fn lot_values(listed: &Listed, making: &Making, maker: Option<&Firm>, best_before: Option<&BestBefore>) -> FieldValues {
    field_values::collect(vec![
        ("number", Some(ImportValue::Text(listed.written.clone()))),
        ("product", Some(ImportValue::Text(listed.product.label.clone()))),
        ("unit", Some(ImportValue::Unit(listed.quantity.unit))),
        ("made", making.day.map(|day| ImportValue::Day(day.to_string()))),
        (
            "counted_on",
            making.counted_on.map(|day| ImportValue::Day(day.to_string())),
        ),
        ("best_before", best_before.map(BestBefore::value)),
        ("place", making.place.clone().map(ImportValue::Place)),
        ("maker", maker.map(Firm::value)),
    ])
}

fn row_values(of_lot: &FieldValues, parts: &[i64], product: &Product) -> Vec<FieldValues> {
    let values = |part: &i64| {
        let quantity = cell_value::quantity_value(&Quantity::from_millionths(*part, product.unit));
        of_lot
            .clone()
            .into_iter()
            .chain([("quantity".to_owned(), quantity)])
            .collect()
    };
    parts.iter().map(values).collect()
}

/// The millionths of each row. Two rows that are the same in every cell may be two bins or a row pasted twice.
fn read_quantities(context: &mut Context<'_>, group: &mut RowGroup<'_>, product: Option<&Product>) -> Option<Vec<i64>> {
    let mut seen = BTreeSet::new();
    if let ImportContent::Sheet(_, table) = &context.file.content
        && group.rows.len() > 1
    {
        for row in &mut group.rows {
            let at = table.rows.binary_search_by_key(&row.line, |(line, _)| *line);
            let cells =
                at.map(|at| Vec::from_iter((0..table.headers.len()).map(|column| table.rows[at].1.text(column))));
            if !seen.insert(cells) && row.ask_with("number", yes_or_no("lot-rows", "rows")).as_deref() == Some("no") {
                row.add_error("number", &group.id, "import.lot-twice");
            }
        }
        if product.is_some() {
            context.note("import.lot-rows-added", group.id.clone());
        }
    }
    let read = |row: &mut RowParser<'_>| {
        row.require("quantity")?;
        let unit = product?.unit;
        // Only what can be sold counts as stock.
        let unsellable = match row.given_text("unsellable") {
            Some(_) => row.parse_balance("unsellable", unit)?.abs(),
            None => 0,
        };
        Some(row.parse_balance("quantity", unit)?.saturating_sub(unsellable))
    };
    // Every row is read, so that each names its own error.
    let mut parts = Vec::new();
    for row in &mut group.rows {
        parts.extend(read(row));
    }
    (parts.len() == group.rows.len()).then_some(parts)
}

fn yes_or_no<'a>(topic: &'static str, value: &'a str) -> Question<'a> {
    Question {
        topic,
        value,
        choices: &["yes", "no"],
        ..Question::default()
    }
}

/// The number under which the lot is stored. A stored lot of another product with the same number and quantity may be
/// this very lot with its product corrected, so it counts as that until the user says otherwise.
fn choose_number(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    written: &str,
    product: &Product,
    quantity: &Quantity,
) -> Result<String> {
    let products = context.lots.entry(written.to_owned()).or_default();
    if !products.insert(product.subject.clone()) {
        row.add_error("number", written, "import.lot-twice");
    }
    let number = stored_number(context.workspace, &product.subject, written, products.len() > 1)?;
    if number == written || stored_lot(context, &number)?.is_some() {
        return Ok(number);
    }
    let is_alike = stored_lot(context, written)?.is_some_and(|other| other.made.millionths() == quantity.millionths());
    if is_alike && !context.namesakes.contains(&("number", written.to_owned())) {
        let question = Question {
            row: Some(row.line),
            ..yes_or_no("lot-product", written)
        };
        if row.answers.ask(question).as_deref() != Some("yes") {
            return Ok(written.to_owned());
        }
    }
    context.note("import.lot-number-shared", number.clone());
    Ok(number)
}

fn read_day(
    context: &Context<'_>,
    row: &mut RowParser<'_>,
    field: &'static str,
    if_ahead: &'static str,
) -> Option<NaiveDate> {
    let day = row.parse_day(field)?;
    if day > context.today {
        row.add_error(field, &row.text(field)?, if_ahead);
    }
    Some(day)
}

/// A cell with an expiry date.
enum BestBefore {
    Day(NaiveDate),
    /// It names no single day, and is kept as a note.
    Unread(String),
}

impl BestBefore {
    fn value(&self) -> ImportValue {
        match self {
            Self::Day(day) => ImportValue::Day(day.to_string()),
            Self::Unread(text) => ImportValue::Text(text.clone()),
        }
    }
}

fn read_best_before(row: &mut RowParser<'_>) -> Option<BestBefore> {
    let text = row.given_text("best_before")?;
    let cell = row.cell("best_before")?.clone();
    // A month alone means its last day, but only in a text cell: as a number, October's `2027.10` has become `2027.1`.
    if !cell.is_numeric
        && let Some(day) = dates::parse_month_end(&text)
    {
        row.add_note("best_before", &text, notes::BEST_BEFORE);
        return Some(BestBefore::Day(day));
    }
    let written = dates::parse_cell(&cell).filter(|date| date.has_year);
    let day = written.and_then(|date| row.conventions.resolve_day("best_before", &date));
    if day.is_none() {
        row.warn("best_before", &text, "import.expiry-unread");
    }
    Some(day.map_or(BestBefore::Unread(text), BestBefore::Day))
}

/// A lot with all that is signed beside it.
struct NewLot {
    record: LotMade,
    stocktaking: Stocktaking,
    best_before: Option<BestBefore>,
    is_numbered: bool,
    confirmed_origins: Option<BTreeSet<String>>,
}

impl NewLot {
    /// `label` begins the note on an expiry date that names no day.
    fn changes(&self, workspace: &Workspace, label: &str) -> Result<Vec<Change>> {
        let mut changes = self.stocktaking.lot_records(workspace, self.record.clone())?;
        // The rules refuse a number that makes no subject.
        let Ok(subject) = SubjectType::Lot.subject(&workspace.party(), &self.record.number) else {
            return Ok(changes);
        };
        match &self.best_before {
            Some(BestBefore::Day(day)) => changes.push(expiry::change(&subject, Some(*day))),
            Some(BestBefore::Unread(text)) => {
                changes.push(note_change(workspace, &subject, &format!("{label}: {text}"), false)?);
            }
            None => {}
        }
        // Stock without a number may hold any lot of the product, so a recall of one must ask about it.
        if !self.is_numbered {
            changes.push(may_hold(workspace, &subject, BTreeSet::new())?);
        }
        if let Some(countries) = &self.confirmed_origins {
            changes.push(confirm(workspace, &self.record.product, countries)?);
        }
        Ok(changes)
    }
}

/// A stored lot keeps its values, but gets an expiry date if it has none.
fn complete_stored(
    context: &Context<'_>,
    group: &mut RowGroup<'_>,
    stored: &LotView,
    mut kept: Vec<(&'static str, String)>,
    best_before: Option<&BestBefore>,
) -> Result<Option<Document>> {
    let Some(&BestBefore::Day(day)) = best_before else {
        return Ok(Document::keeping(group, kept));
    };
    let lot = stored.subject.clone();
    let known = expiry::of(&context.workspace.pending(), &lot)?;
    if let Some(known) = known
        && known != day
    {
        kept.push(("best_before", known.to_string()));
    }
    let unchanged = Document::keeping(group, kept);
    if known.is_some() {
        return Ok(unchanged);
    }
    let change = ImportChange {
        field: "best_before".to_owned(),
        old: None,
        new: Some(ImportValue::Day(day.to_string())),
        conflict: false,
        applied: true,
    };
    Ok(Some(Document {
        differences: Some(vec![change]),
        build: Some(Box::new(move |_| Ok(vec![expiry::change(&lot, Some(day))]))),
        ..Document::default()
    }))
}

fn stored_lot(context: &Context<'_>, number: &str) -> Result<Option<LotView>> {
    let Ok(subject) = SubjectType::Lot.subject(&context.workspace.party(), number) else {
        return Ok(None);
    };
    if context
        .workspace
        .pending()
        .state(&subject)?
        .is_none_or(|state| state.is_vacant())
    {
        return Ok(None);
    }
    Ok(match context.workspace.pending().view(&subject)? {
        Some(View::Lot(stored)) => Some(stored),
        _ => None,
    })
}

fn read_maker(
    context: &mut Context<'_>,
    row: &mut RowParser<'_>,
    origin: Option<&str>,
    stored: Option<&LotView>,
) -> Result<Option<Firm>> {
    let cells = FirmCells {
        field: "maker",
        role: Role::Manufacturer,
        number: None,
        country: origin.unwrap_or_default().to_owned(),
        address: None,
        is_seat: false,
        stored: stored.and_then(|stored| stored.maker.as_ref()),
    };
    context.firm(row, &cells)
}

/// A sentence for each difference from the stored lot in quantity or product.
fn other_goods(
    context: &Context<'_>,
    row: u32,
    number: &str,
    stored: &LotView,
    product: &Product,
    quantity: &Quantity,
) -> Result<Vec<String>> {
    let mut differences = Vec::from_iter(context.other_quantity(row, number, &stored.made, quantity));
    if stored.product != product.subject {
        let old = names::row(context.workspace, &stored.product)?.number;
        differences.push(context.difference(row, number, "product", [old, product.number.clone()]));
    }
    Ok(differences)
}

/// The fields that the row states differently, each with its stored value.
fn other_values(
    context: &Context<'_>,
    stored: &LotView,
    Making { day, place, origin, .. }: Making,
    maker: Option<Firm>,
) -> Vec<(&'static str, String)> {
    let mut kept = Vec::new();
    let made = stored.at.as_ref().map(days::day_of_event);
    if day.is_some() && day != made {
        kept.push(("made", made.map(|day| day.to_string()).unwrap_or_default()));
    }
    let made_in = stored.place.as_ref();
    if place.is_some_and(|place| made_in.is_none_or(|stored| !field_values::same_place(&place, stored))) {
        kept.push(("place", made_in.map(|place| place.name.clone()).unwrap_or_default()));
    }
    if origin.is_some() && origin != stored.origin {
        kept.push(("origin", stored.origin.clone().unwrap_or_default()));
    }
    let made_by = stored
        .maker
        .clone()
        .unwrap_or(PartyRef::Party(context.workspace.party()));
    if maker.is_some_and(|maker| maker.who != made_by) {
        kept.push(("maker", context.firms.labels(&[made_by])));
    }
    kept
}

/// Midnight at a place, which is how an event without a time of day is stored; `now` if that is still to come there.
fn start_of_day(day: NaiveDate, place: &Place, now: Time) -> EventTime {
    let local = day.and_time(NaiveTime::MIN);
    let utc = zones::to_utc(local, Some(place)).0;
    let time = Time::from_millis(utc.and_utc().timestamp_millis());
    EventTime {
        time: time.map_or(now, |time| time.min(now)),
        zone: zones::offset_text(local - utc),
    }
}
