//! Turns the rows of a list into the columns of its file. Those of the trade are in `assets/import/exports.tsv`, under
//! the fields and headers that the import knows.

use super::{consumer_orders, facts, shipment_lines};
use base::convert::{in_language, parse_subject};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use finance::lending::query::loan;
use formats::cell_value::{self, ImportValue, money_value, quantity_value};
use formats::fields::CARTON_FIELDS;
use formats::list_file::{Cell, Sheet};
use goods::supply_chain::lots::stocktaking::Stocktaking;
use import::files::field_values::{self, FieldEntries, FieldValues};
use import::files::orders::terms;
use ledger::Subject;
use serde_json::json;
use shipping::freight::facts::Freight;
use std::collections::BTreeMap;
use systems::logistics::plan::plan_of;
use systems::sealed_texts::is_token;
use systems::shared::goods::{LocalText, PartyRef, Place};
use systems::shared::money::Money;
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};
use trade::billing::query::invoice::read_invoice;
use trade::orders::rest::Outstanding;
use trade::orders::types::{CustomerTerms, OrderSheetLine, PriceLists};
use trade::pricing::unit_price::UnitPrice;
use trade::shipments::stated_packages::is_cargo_unknown;
use trade::shipments::stated_route::is_mode_unknown;
use trade::{consumers, payables};
use workspace::backup::{losses, types::LossKind};
use workspace::open_ledger::Workspace;
use workspace::query::booking::Booking;
use workspace::query::list_types::{Table, TradeFacts};
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::query::{amendment, days, names};
use workspace::reads::{if_on_this_device, is_unreadable};
use workspace::records::details::DetailsReader;

/// The columns of the other tables, which have the headers of the screen.
const PLAIN_COLUMNS: [&str; 10] = [
    "number", "name", "status", "other", "code", "place", "country", "due", "owner", "at",
];
/// The further columns of listings and tenders.
const MARKET_COLUMNS: [&str; 5] = ["list_price", "list_currency", "price_per", "wanted", "wanted_unit"];

/// The further columns of financings, loans and guarantees.
const LENDING_COLUMNS: [&str; 7] = [
    "currency",
    "amount",
    "balance",
    "overdue",
    "days_late",
    "rate",
    "maturity",
];

/// The further columns of declarations, after currency and amount.
const FILING_COLUMNS: [&str; 2] = ["client", "mrn"];

/// The further columns of orders, on request.
const OUTSTANDING_COLUMNS: [&str; 2] = ["outstanding", "uninvoiced"];

/// The last column of a file in which a row cannot be read in full. It says why.
const UNREADABLE: &str = "unreadable";

/// The first of these messages that exists.
fn message(language: Language, keys: [String; 2]) -> String {
    let found = keys.iter().find_map(|key| i18n::catalog(language).get(key));
    found.cloned().unwrap_or_default()
}

/// Field and header of each column that a table has in `exports.tsv`.
pub(super) fn listed_columns(table: &str, language: Language) -> Vec<(&'static str, String)> {
    let column = |line: &'static str| match line.split('\t').collect::<Vec<_>>()[..] {
        [of, field, en, zh, de] if of == table => {
            let header = match language {
                Language::En => en,
                Language::Zh => zh,
                Language::De => de,
            };
            Some((field, header.to_owned()))
        }
        _ => None,
    };
    let lines = include_str!("../../../../assets/import/exports.tsv").lines();
    lines.filter_map(column).collect()
}

/// On a ledger of our own nothing is still on its way, so amounts that went with a file would pass for absent.
fn require_no_lost_file(workspace: &Workspace) -> Result<()> {
    let lost = losses::load(&workspace.local_store)?.first;
    if !workspace.is_alliance() && lost.iter().any(|item| matches!(item.kind, LossKind::File)) {
        return Err(ErrorCode::DetailsLost.into());
    }
    Ok(())
}

/// The rows of a list with their headers. Our own firm is not among the partners.
pub(super) fn sheet(pending: &PendingView<'_>, table: Table, rows: &[Row], language: Language) -> Result<Sheet> {
    let name = json!(table).as_str().unwrap_or_default().to_owned();
    let with_outstanding = table == Table::Orders;
    let reader = Reader {
        pending,
        details: DetailsReader::new(pending.workspace)?,
        prices: standard_prices(pending, rows),
        language,
    };
    let mut lines = Vec::new();
    let us = Subject::party(&pending.workspace.party());
    for row in rows.iter().filter(|row| row.subject != us) {
        let mut of_row = reader.lines(row)?;
        if with_outstanding {
            reader.add_outstanding(&row.subject, &mut of_row);
        }
        lines.extend(of_row);
    }
    let mut columns = listed_columns(&name, language);
    if with_outstanding {
        let header = |field: &str| i18n::translate(language, &format!("columns.{field}"), &[]);
        columns.extend(OUTSTANDING_COLUMNS.map(|field| (field, header(field))));
    }
    if columns.is_empty() {
        let is_used = |field: &&str| lines.is_empty() || lines.iter().any(|line| line.contains_key(*field));
        let header = |field: &str| {
            message(
                language,
                [format!("columns.{name}.{field}"), format!("columns.{field}")],
            )
        };
        let is_given = |field: &&str| lines.iter().any(|line| line.contains_key(*field));
        let used = PLAIN_COLUMNS.into_iter().filter(is_used);
        let used = used.chain(
            MARKET_COLUMNS
                .into_iter()
                .chain(LENDING_COLUMNS)
                .chain(FILING_COLUMNS)
                .filter(is_given),
        );
        columns = used.map(|field| (field, header(field))).collect();
    }
    if lines.iter().any(|line| line.contains_key(UNREADABLE)) {
        require_no_lost_file(pending.workspace)?;
        columns.push((UNREADABLE, i18n::translate(language, "states.unreadable", &[])));
    }
    let cells = |line: &FieldValues| -> Result<Vec<Cell>> {
        let cell = |(field, _): &(&str, String)| line.get(*field).map_or(Ok(Cell::Empty), |value| reader.cell(value));
        columns.iter().map(cell).collect()
    };
    // A sheet's name is part of the exported format, and in German differs from the list's title.
    let title = if name == "orders" {
        "orders.sheet".to_owned()
    } else {
        format!("tables.{name}")
    };
    Ok(Sheet {
        title: i18n::translate(language, &title, &[]),
        rows: lines.iter().map(cells).collect::<Result<_>>()?,
        headers: columns.into_iter().map(|(_, header)| header).collect(),
    })
}

/// Each product's price in the first standard list that has one.
fn standard_prices(pending: &PendingView<'_>, rows: &[Row]) -> Result<BTreeMap<String, (String, UnitPrice)>> {
    let us = Subject::party(&pending.workspace.party());
    let mut prices = BTreeMap::new();
    if rows.iter().any(|row| row.is_a(SubjectType::Product)) {
        let all: PriceLists = DetailsReader::sharing(pending)?.read(&us)?.unwrap_or_default();
        for list in all.lists.iter().rev().filter(|list| list.is_standard()) {
            let listed = list.base_prices().into_iter();
            prices.extend(listed.map(|(number, price)| (number, (list.currency.clone(), price))));
        }
    }
    Ok(prices)
}

fn text(text: impl Into<String>) -> Option<ImportValue> {
    Some(text.into()).filter(|text| !text.is_empty()).map(ImportValue::Text)
}

fn day(time: &str) -> ImportValue {
    ImportValue::Day(days::day_of_text(time).to_string())
}

/// The number that people gave a subject; none for a key, a hash or a number that an import made up.
fn own_number(row: &Row) -> Option<ImportValue> {
    let is_hash = row.number.parse::<ledger::Hash>().is_ok();
    let is_internal =
        row.is_a(SubjectType::Party) || row.generated_number == Some(true) || is_hash || row.number == "self";
    text(&row.number).filter(|_| !is_internal)
}

/// The list price of a listing, or the quantity that a tender asks for.
fn market_entries(row: &Row) -> FieldEntries {
    let priced = row
        .offer
        .as_ref()
        .and_then(|offer| Some((offer.price.as_ref()?, offer.price_per)));
    match (priced, row.quantity.as_ref()) {
        (Some((price, per)), _) => vec![
            ("list_price", Some(money_value(price.amount, &price.currency))),
            ("list_currency", text(&price.currency)),
            ("price_per", Some(ImportValue::Number(per.to_string()))),
        ],
        (None, Some(wanted)) if wanted.value > 0 => vec![
            ("wanted", Some(quantity_value(wanted))),
            ("wanted_unit", Some(ImportValue::Unit(wanted.unit))),
        ],
        _ => Vec::new(),
    }
}

fn amounts(amount: Option<Money>, balance: Option<Money>) -> FieldEntries {
    let value = |money: Money| money_value(money.amount, &money.currency);
    vec![
        ("currency", amount.as_ref().and_then(|money| text(&money.currency))),
        ("amount", amount.map(value)),
        ("balance", balance.map(value)),
    ]
}

struct Reader<'a> {
    pending: &'a PendingView<'a>,
    details: DetailsReader<'a>,
    /// Currency and price by article number.
    prices: Result<BTreeMap<String, (String, UnitPrice)>>,
    language: Language,
}

impl Reader<'_> {
    fn local(&self, name: &LocalText) -> Option<ImportValue> {
        text(in_language(name, self.language))
    }

    fn label(&self, group: &str, value: impl serde::Serialize) -> String {
        let key = format!("{group}.{}", json!(value).as_str().unwrap_or_default());
        i18n::translate(self.language, &key, &[])
    }

    fn row(&self, subject: &Subject) -> Result<Row> {
        let mut rows = [names::row(self.pending.workspace, subject)?];
        // It may be in the outbox.
        if rows[0].status.name().is_empty() {
            let workspace = self.pending.workspace;
            (workspace.node).with_outbox(|tables| names::refresh_rows(workspace, tables, &mut rows))?;
        }
        let [row] = rows;
        Ok(row)
    }

    fn cell(&self, value: &ImportValue) -> Result<Cell> {
        let place = |place: &Place| match &place.locode {
            Some(code) if *code != place.name => format!("{} ({code})", place.name),
            _ => place.name.clone(),
        };
        Ok(Cell::Text(match value {
            ImportValue::Number(digits) | ImportValue::Mass(digits) => return Ok(Cell::Number(digits.clone())),
            ImportValue::Day(day) => return Ok(day.parse().map_or(Cell::Empty, Cell::Day)),
            ImportValue::Time(at) => return Ok(Cell::Day(days::day_of_event(at))),
            // A sealed text that was erased, or not opened to us, is unknown.
            ImportValue::Text(text) if is_token(text) => String::new(),
            ImportValue::Place(at) if is_token(&at.name) => at.locode.clone().unwrap_or_default(),
            ImportValue::Text(text) => text.clone(),
            ImportValue::Place(at) => place(at),
            ImportValue::Unit(unit) => self.label("units", unit),
            ImportValue::Mode(mode) => self.label("values.mode", mode),
            ImportValue::Modes(modes) => {
                let words: Vec<String> = modes.iter().map(|mode| self.label("values.mode", mode)).collect();
                words.join(" + ")
            }
            ImportValue::Roles(roles) => {
                let words: Vec<String> = roles.iter().map(|role| self.label("values.roles", role)).collect();
                words.join(", ")
            }
            ImportValue::Firm { subject, .. } => {
                in_language(&self.row(&parse_subject(subject)?)?.name, self.language).to_owned()
            }
        }))
    }

    /// The lines of the file for a row of the list: one, but for an order one for each of its lines.
    fn lines(&self, row: &Row) -> Result<Vec<FieldValues>> {
        let facts = facts::read(self.pending, row);
        let mut line = self.listed_values(row, facts.clone());
        match self.detailed_lines(row, facts, line.clone()) {
            Err(error) if is_unreadable(&error) => {
                line.insert(UNREADABLE.to_owned(), ImportValue::Text(error.message(self.language)));
                Ok(vec![line])
            }
            lines => lines,
        }
    }

    /// The amount stands in the order's first line only, so that its column adds up.
    fn add_outstanding(&self, order: &Subject, lines: &mut [FieldValues]) {
        let mut once = FieldEntries::new();
        let left = self
            .read_or_mark(Outstanding::read(self.pending, order), &mut once)
            .unwrap_or_default();
        if left.is_incomplete {
            self.read_or_mark::<()>(Err(ErrorCode::DetailsNotHere.into()), &mut once);
        }
        once.push((
            "uninvoiced",
            left.uninvoiced.map(|money| money_value(money.amount, &money.currency)),
        ));
        for (line, open) in lines.iter_mut().zip(&left.lines) {
            line.insert("outstanding".to_owned(), quantity_value(open));
        }
        if let Some(first) = lines.first_mut() {
            first.extend(field_values::collect(once));
        }
    }

    /// What the list shows of a row.
    fn listed_values(&self, row: &Row, facts: TradeFacts) -> FieldValues {
        let is_held = row.transport.as_ref().is_some_and(|transport| transport.held);
        let status = if is_held { "held" } else { row.status.name() };
        let status = facts.with_rejections.map_or(status, |_| "with-rejections");
        let status = facts.is_part_paid.map_or(status, |_| "part-paid");
        let status = [
            format!("states.{}.{status}", row.r#type.name()),
            format!("states.{status}"),
        ];
        // A lot has its place of production instead.
        let place = row.place.as_ref().filter(|_| !row.is_a(SubjectType::Lot));
        let mut line = field_values::collect(vec![
            ("name", self.local(&row.name)),
            ("status", text(message(self.language, status))),
            ("other", row.other.as_ref().and_then(|other| self.local(other))),
            ("code", row.code.as_ref().and_then(text)),
            ("place", place.and_then(|place| self.local(place))),
            ("country", row.country.as_ref().and_then(text)),
            ("due", row.due.as_deref().or(facts.due.as_deref()).map(day)),
            ("owner", self.local(&row.owner)),
            ("at", Some(day(&row.at))),
            ("date", facts.date.map(ImportValue::Day)),
            (
                "days_late",
                facts.days_late.map(|days| ImportValue::Number(days.to_string())),
            ),
            ("best_before", facts.expires.map(ImportValue::Day)),
            ("departed", facts.departed.map(ImportValue::Day)),
            ("reference", facts.reference.and_then(text)),
            ("order", facts.order.and_then(text)),
            (
                UNREADABLE,
                facts.unreadable.and_then(|error| text(error.message(self.language))),
            ),
            ("client", facts.client.and_then(text)),
            ("mrn", facts.mrn.and_then(text)),
            ("container", facts.container.and_then(text)),
            ("bill_of_lading", facts.bill_of_lading.and_then(text)),
        ]);
        line.extend(own_number(row).map(|number| ("number".to_owned(), number)));
        line
    }

    fn detailed_lines(&self, row: &Row, facts: TradeFacts, mut line: FieldValues) -> Result<Vec<FieldValues>> {
        let subject = &row.subject;
        let entries = match row.subject_type() {
            SubjectType::Order => return self.order_lines(subject, line),
            SubjectType::Shipment => return self.shipment_lines(row, subject, line),
            SubjectType::Product => self.product(subject, &row.number, &mut line)?,
            SubjectType::Party | SubjectType::Partner => self.firm(subject)?,
            SubjectType::Lot => self.lot(subject, row)?,
            SubjectType::Listing | SubjectType::Tender => market_entries(row),
            SubjectType::Filing => amounts(facts.amount, None),
            SubjectType::Invoice => self.invoice(subject)?,
            SubjectType::Finance | SubjectType::Loan | SubjectType::Guarantee => {
                // These have no name of their own, and go by that of a side.
                if ["other", "owner"]
                    .into_iter()
                    .any(|side| line.get(side) == line.get("name"))
                {
                    line.remove("name");
                }
                [amounts(facts.amount, facts.balance), self.loan(subject)?].concat()
            }
            _ => Vec::new(),
        };
        line.extend(field_values::collect(entries));
        Ok(vec![line])
    }

    fn shipment_lines(&self, row: &Row, subject: &Subject, mut line: FieldValues) -> Result<Vec<FieldValues>> {
        let entries = self.amendable(subject, &mut line)?;
        line.extend(field_values::collect(entries));
        let found = self.pending.find(subject)?;
        let mut records = found.iter().flat_map(|found| &found.records).rev();
        let Some((found, plan)) = found.as_ref().zip(records.find_map(|record| plan_of(&record.payload))) else {
            return Ok(vec![line]);
        };
        if is_mode_unknown(self.pending, subject, &plan.consignee, &plan.legs)? {
            line.remove("mode");
        }
        if is_cargo_unknown(self.pending.workspace, subject, plan)? {
            line.remove("packages");
        }
        let fields = PlanFields::read(self.pending.workspace, &found.records)?;
        let freight = Freight::of(self.pending, subject, found, &fields)?;
        let late = shipping::logistics::facts::days_late(self.pending.workspace, row, freight.lateness());
        line.extend(late.map(|days| ("days_late".to_owned(), ImportValue::Number(days.to_string()))));
        Ok(shipment_lines::expand(line, &freight, (plan, &fields), self.language))
    }

    /// A product; one of ours with its standard price and its saved packing.
    fn product(&self, subject: &Subject, number: &str, line: &mut FieldValues) -> Result<FieldEntries> {
        let mut entries = self.amendable(subject, line)?;
        if subject.owner() != Some(self.pending.workspace.party()) {
            return Ok(entries);
        }
        let listed = self
            .prices
            .as_ref()
            .map(|prices| prices.get(number))
            .map_err(Clone::clone);
        if let Some((currency, price)) = self.read_or_mark(listed, &mut entries).flatten() {
            entries.extend([
                ("price", Some(ImportValue::Number(price.to_text(currency)))),
                ("currency", text(currency)),
            ]);
        }
        if let Some(usual) = self.read_or_mark(self.details.read(subject), &mut entries).flatten() {
            line.retain(|field, _| !CARTON_FIELDS.contains(&field.as_str()));
            entries.extend(field_values::carton_entries(&usual));
        }
        Ok(entries)
    }

    /// Adds the fields of a product or shipment that an import compares, and returns the countries of its firms.
    fn amendable(&self, subject: &Subject, line: &mut FieldValues) -> Result<FieldEntries> {
        let Some(found) = self.pending.find(subject)? else {
            return Ok(Vec::new());
        };
        let booking = Booking::for_us(self.pending, &found.records)?.unwrap_or_default();
        let mut private = amendment::private_fields(self.pending.workspace, &found.records)?;
        for (name, text) in booking.fields {
            private.entry(name).or_insert(text.into());
        }
        line.extend(field_values::private_values(&private));
        let Some(current) = amendment::initial_amendment(&found.entry.state, &found.records) else {
            return Ok(Vec::new());
        };
        line.extend(field_values::public_values(&current));
        let Some(plan) = plan_of(&current) else {
            return Ok(Vec::new());
        };
        let fields = PlanFields::read(self.pending.workspace, &found.records)?;
        if let Some(seals) = text(fields.departure_seals.join(", ")) {
            line.entry("seal".to_owned()).or_insert(seals);
        }
        let country = |who: &PartyRef| -> Result<_> { Ok(self.row(&names::subject_of(who))?.country.and_then(text)) };
        let mut entries = vec![
            ("consignor_country", country(&plan.consignor)?),
            ("consignee_country", country(&plan.consignee)?),
        ];
        // A forwarder has no packing list, only what its booking says.
        if let Some(cargo) = booking.cargo {
            entries.extend([
                ("goods", text(cargo.description)),
                ("packages", Some(ImportValue::Number(cargo.packages.to_string()))),
                ("weight", field_values::mass_value(cargo.gross_grams)),
            ]);
            return Ok(entries);
        }
        let packed = self.read_or_mark(
            trade::shipments::packing_list(self.pending.workspace, subject),
            &mut entries,
        );
        if let Some(list) = packed.filter(|list| !list.ranges.is_empty()) {
            let goods: Vec<&str> = list
                .lines
                .iter()
                .take(3)
                .map(|line| in_language(&line.name, self.language))
                .collect();
            let more = if list.lines.len() > goods.len() { ", …" } else { "" };
            let seals: Vec<&str> = list.containers.iter().filter_map(|one| one.seal.as_deref()).collect();
            let volume = list
                .with_pallets
                .volume_mm3
                .map(|volume| (volume + 500_000) / 1_000_000);
            entries.extend([
                ("goods", text(goods.join(", ") + more)),
                ("packages", Some(ImportValue::Number(list.totals.packages.to_string()))),
                ("weight", field_values::mass_value(list.with_pallets.gross_grams)),
                ("volume", volume.map(|litres| cell_value::scaled_value(litres, 3))),
                ("seal", text(seals.join(", "))),
            ]);
        }
        Ok(entries)
    }

    /// Marks the line if a part of it cannot be read.
    fn read_or_mark<T>(&self, read: Result<T>, entries: &mut FieldEntries) -> Option<T> {
        if let Err(error) = &read {
            entries.push((UNREADABLE, text(error.message(self.language))));
        }
        read.ok()
    }

    fn firm(&self, subject: &Subject) -> Result<FieldEntries> {
        let Some(View::Party(firm) | View::Partner(firm)) = self.pending.view(subject)? else {
            return Ok(Vec::new());
        };
        let mut entries = field_values::profile_entries(&firm.profile);
        let usual = self
            .read_or_mark(self.details.read::<CustomerTerms>(subject), &mut entries)
            .flatten();
        let usual = terms::entries(&usual.unwrap_or_default(), self.language);
        Ok([entries, usual].concat())
    }

    fn lot(&self, subject: &Subject, row: &Row) -> Result<FieldEntries> {
        let left = ("left", row.quantity.as_ref().map(quantity_value));
        let Some(View::Lot(lot)) = self.pending.view(subject)? else {
            let unstated = Stocktaking::of(self.pending, subject)?;
            let place = row.place.as_ref().filter(|_| !unstated.place);
            let unit = row.quantity.as_ref().map(|held| ImportValue::Unit(held.unit));
            return Ok(vec![
                left,
                ("unit", unit),
                ("place", place.and_then(|place| self.local(place))),
            ]);
        };
        let maker = lot
            .maker
            .as_ref()
            .map(|maker| self.row(&names::subject_of(maker)))
            .transpose()?;
        let product = names::number_of(&lot.product);
        Ok(vec![
            ("number", text(lot.number)),
            ("product", text(product)),
            ("quantity", Some(quantity_value(&lot.made))),
            left,
            ("unit", Some(ImportValue::Unit(lot.made.unit))),
            ("made", lot.at.map(ImportValue::Time)),
            ("place", lot.place.map(ImportValue::Place)),
            ("origin", lot.origin.and_then(text)),
            ("maker", maker.and_then(|maker| self.local(&maker.name))),
        ])
    }

    /// The terms and arrears of a loan; nothing for another subject.
    fn loan(&self, subject: &Subject) -> Result<FieldEntries> {
        let sheet = if_on_this_device(loan::read(self.pending, subject))?
            .map(|loan| loan.sheet)
            .unwrap_or_default();
        let Some(schedule) = sheet.schedule else {
            return Ok(Vec::new());
        };
        let rate = schedule.terms.rate.0;
        Ok(vec![
            ("overdue", Some(money_value(sheet.overdue, &schedule.amount.currency))),
            (
                "rate",
                Some(ImportValue::Number(format!("{}.{:02}", rate / 100, rate % 100))),
            ),
            ("maturity", Some(ImportValue::Day(schedule.terms.maturity))),
        ])
    }

    fn invoice(&self, subject: &Subject) -> Result<FieldEntries> {
        let Some(sheet) = if_on_this_device(read_invoice(self.pending, subject))? else {
            return Ok(Vec::new());
        };
        let customer = self.row(&names::subject_of(&sheet.buyer))?;
        let mut entries = vec![
            ("customer", self.local(&customer.name)),
            ("due", Some(ImportValue::Day(sheet.due.clone()))),
        ];
        if let Some(balance) = &sheet.balance {
            let money = |amount: i64| Some(money_value(amount, &balance.currency));
            // Each column adds up: what a credit note frees for another invoice is counted there only.
            let net = balance.total - sheet.credited_total();
            let amount = if sheet.cancelled { 0 } else { balance.total };
            entries.extend([("currency", text(&balance.currency)), ("amount", money(amount))]);
            if sheet.is_incomplete.is_none() {
                // Our payment to a member counts before it is confirmed.
                let open = payables::owed_on(self.pending, subject)?.unwrap_or(balance.open);
                entries.extend([
                    ("net", money(net)),
                    ("cancelled", money(balance.total).filter(|_| sheet.cancelled)),
                    ("deposit", money(net - (balance.amount - balance.credited))),
                    ("credited", money(amount - net + balance.written_off)),
                    ("paid", money(balance.paid + balance.open - open)),
                    ("balance", money(open)),
                    ("paid_on", balance.paid_on.clone().map(ImportValue::Day)),
                ]);
            }
        }
        Ok(entries)
    }

    /// Freight and the total stand in the first line only, so that their columns add up.
    fn order_lines(&self, subject: &Subject, mut head: FieldValues) -> Result<Vec<FieldValues>> {
        if let Some(order) = consumers::read(self.pending, subject)? {
            return Ok(consumer_orders::lines(&order, &head));
        }
        // The parts of a large order may not have arrived yet.
        let sheet = if_on_this_device(trade::orders::query::order_sheet(self.pending.workspace, subject))?
            .ok_or(ErrorCode::DetailsNotHere)?;
        let customer = self.row(&names::subject_of(&sheet.view.buyer))?;
        let seller = self.row(&names::subject_of(&sheet.view.seller))?;
        let delivery = sheet.view.delivery;
        let currency = sheet.currency.clone().unwrap_or_default();
        let stated = CustomerTerms {
            currency: sheet.currency,
            schedule: sheet.terms.schedule,
            payment_text: sheet.terms.payment_text,
            incoterm: delivery.as_ref().map(|delivery| delivery.incoterm),
            place: delivery.map(|delivery| delivery.place),
            ..CustomerTerms::default()
        };
        let period = sheet.payment_terms.and_then(|terms| self.local(&terms));
        head.extend(field_values::collect(vec![("payment_terms", period)]));
        head.extend(field_values::collect(terms::entries(&stated, self.language)));
        head.extend(field_values::collect(vec![
            ("customer", self.local(&customer.name)),
            ("customer_number", own_number(&customer)),
            ("customer_country", customer.country.and_then(text)),
            ("seller", self.local(&seller.name)),
            ("ordered", head.get("date").cloned()),
        ]));
        let mut once = field_values::collect(vec![
            (
                "freight",
                (sheet.freight != 0).then(|| money_value(sheet.freight, &currency)),
            ),
            ("total", sheet.total.map(|total| money_value(total.amount, &currency))),
        ]);
        let line = |line: &OrderSheetLine| {
            let mut values = head.clone();
            values.append(&mut once);
            values.extend(field_values::collect(vec![
                ("product", text(&line.number)),
                ("name", self.local(&line.name)),
                ("quantity", Some(quantity_value(&line.quantity))),
                ("unit", Some(ImportValue::Unit(line.quantity.unit))),
                (
                    "price",
                    line.price.map(|price| ImportValue::Number(price.to_text(&currency))),
                ),
                ("amount", line.amount.map(|amount| money_value(amount, &currency))),
            ]));
            values
        };
        Ok(sheet.lines.iter().map(line).collect())
    }
}
