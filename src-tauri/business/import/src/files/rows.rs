//! Parses sheet rows into payloads, private fields, errors and warnings.

use super::groups::RowGroup;
use super::orders::terms;
use super::partners::firm_cells::{self, FirmColumn};
use super::partners::named::FirmClues;
use super::products::prices::RowPrice;
use super::products::product;
use super::shipments::actual_dates::JobProgress;
use super::shipments::container_lines;
use super::shipments::shipment;
use super::survey::{Survey, VariantGroups};
use super::types::{CorrectedCell, ImportOptions};
use super::values::conventions::Conventions;
use super::values::merged::Merge;
use chrono::NaiveDate;
use formats::answers::{Answers, Question};
use formats::dangerous_goods;
use formats::fields::{CellType, Field, SheetKind};
use formats::table::row::Row;
use formats::table::{self, Cell, Mapping, Table};
use formats::units::Measure;
use formats::values::{self, Decimal};
use formats::{currencies, vocabulary};
use ledger::Party;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::parties::records::PartnerNamed;
use systems::shared::goods::Unit;
use workspace::records::compose::PrivateValues;

/// Maximum rule violations collected per row.
const MAX_VIOLATIONS: usize = 16;
/// The error of a row that waits for an answer.
pub(super) const QUESTION_OPEN: &str = "import.question-open";

/// An error or warning that is not tied to a row number yet.
#[derive(Clone)]
pub(crate) struct Remark {
    pub(crate) field: String,
    /// The offending value.
    pub(crate) value: String,
    /// Message code.
    pub(crate) code: &'static str,
    /// The stored value or firm that the message names, if any.
    pub(crate) stored: String,
    /// The topic of the open question, whose column is then in `stored`.
    pub(crate) topic: Option<&'static str>,
}

impl Remark {
    /// A remark on a field; on the whole row or file where `field` is empty.
    pub(crate) fn new(field: &str, value: &str, code: &'static str) -> Self {
        Self {
            field: field.to_owned(),
            value: value.to_owned(),
            code,
            stored: String::new(),
            topic: None,
        }
    }

    /// The error of a row that waits for the answer to a question.
    pub(super) fn open_question(field: &str, topic: &'static str, value: &str, column: &str) -> Self {
        Self {
            topic: Some(topic),
            ..Self::new(field, value, QUESTION_OPEN).with_stored(column.to_owned())
        }
    }

    pub(super) fn with_stored(self, stored: String) -> Self {
        Self { stored, ..self }
    }
}

/// A row that parsed without errors.
pub(crate) struct ValidRow {
    /// Row of the sheet.
    pub(crate) row: u32,
    /// Its own id.
    pub(crate) id: String,
    /// The payload to sign.
    pub(crate) payload: Payload,
    /// Fields for commitments.
    pub(crate) private: PrivateValues,
    /// Partners that must be created first.
    pub(crate) partners: Vec<PartnerNamed>,
    /// What the sheet says of consignor and consignee; empty for other rows.
    pub(super) clues: Vec<FirmClues>,
    /// The actual dates and status of a shipment.
    pub(super) progress: JobProgress,
    pub(crate) warnings: Vec<Remark>,
}

/// A row with errors.
pub(crate) struct InvalidRow {
    /// Row of the sheet.
    pub(crate) row: u32,
    /// Its own id as far as it could be read.
    pub(crate) id: String,
    pub(crate) errors: Vec<Remark>,
    /// Its warnings, which remain after the errors are corrected.
    pub(crate) warnings: Vec<Remark>,
}

/// The result of parsing a sheet.
#[derive(Default)]
pub(crate) struct ParsedSheet {
    /// Valid rows, in sheet order.
    pub(crate) valid: Vec<ValidRow>,
    /// Invalid rows, in sheet order.
    pub(crate) invalid: Vec<InvalidRow>,
    /// Rows skipped without an error: row number, id and reason.
    pub(crate) skipped: Vec<(u32, String, Remark)>,
    /// Remarks on cells that the report gives once for the file.
    pub(crate) notes: Vec<Remark>,
    /// The selling prices of products.
    pub(super) prices: Vec<RowPrice>,
}

/// The importing party and the import date.
pub(crate) struct Importer {
    pub(crate) party: Party,
    /// The day of the import.
    pub(crate) today: NaiveDate,
    pub(crate) answers: Answers,
}

/// The cells of one row by field.
pub(super) struct RowParser<'a> {
    pub(super) sheet: SheetKind,
    /// Its row of the sheet.
    pub(super) line: u32,
    pub(super) cells: BTreeMap<&'static str, Cell>,
    pub(super) merges: BTreeMap<&'static str, Merge>,
    corrected: BTreeSet<&'static str>,
    /// The formats inferred for the file.
    pub(super) conventions: &'a Conventions,
    pub(super) answers: &'a Answers,
    mapping: &'a Mapping,
    /// The currency that is written in each cell of money.
    pub(super) currencies: BTreeMap<&'static str, currencies::Currency>,
    /// What follows each price in its cell, such as `/100 pcs`.
    pub(super) priced_per: BTreeMap<&'static str, String>,
    /// The cells of an invoice or a discount whose minus sign was taken off.
    pub(super) negative: BTreeSet<&'static str>,
    /// What the usual carton of its product holds, if the row counts cartons.
    pub(super) usual_carton: Option<Measure>,
    /// The customer whose own number its product cell holds.
    pub(super) numbered_by: Option<String>,
    errors: Vec<Remark>,
    warnings: Vec<Remark>,
    notes: Vec<Remark>,
}

/// A table with its mapping, corrections and inferred formats.
pub(super) struct SheetReader<'a> {
    pub(super) sheet: SheetKind,
    pub(super) table: &'a Table,
    pub(super) conventions: Conventions,
    pub(super) answers: Answers,
    mapping: &'a Mapping,
    corrections: &'a [CorrectedCell],
    columns: Vec<Option<&'static Field>>,
    firm_columns: Vec<FirmColumn>,
    /// The columns without a header, from the first that has one. A column of row numbers may precede that.
    nameless: Vec<usize>,
    reads_hidden: bool,
}

impl<'a> SheetReader<'a> {
    pub(super) fn new(
        sheet: SheetKind,
        table: &'a Table,
        mapping: &'a Mapping,
        corrections: &'a [CorrectedCell],
        options: &ImportOptions,
        importer: &Importer,
    ) -> Self {
        let mut columns = column_fields(sheet, table, mapping);
        Self {
            sheet,
            table,
            conventions: Conventions::infer(sheet, table, &mut columns, options, importer),
            answers: importer.answers.clone(),
            mapping,
            corrections,
            firm_columns: firm_cells::firm_columns(sheet, table, &columns),
            nameless: (0..columns.len())
                .skip_while(|i| table.headers[*i] == table::placeholder_header(*i))
                .filter(|i| columns[*i].is_none() && table.headers[*i] == table::placeholder_header(*i))
                .collect(),
            columns,
            reads_hidden: options.hidden_rows == Some(true),
        }
    }

    /// Whether a row is left out because it is hidden.
    pub(super) fn skips(&self, row: u32) -> bool {
        !self.reads_hidden && self.table.source.hidden.contains(&row)
    }

    /// The cells of a row by field.
    pub(super) fn row(&self, number: u32, cells: &Row) -> RowParser<'_> {
        let mut row = RowParser::new(self.sheet, number, &self.conventions, self.mapping);
        for (topic, value, column) in self.answers.holds(number) {
            row.push_error(Remark::open_question("", topic, &value, &column));
        }
        for (field, value) in &self.mapping.defaults {
            row.put_cell(self.sheet.public_field(field), Cell::from_text(value));
        }
        for (column, field) in self.columns.iter().enumerate().filter(|(_, field)| field.is_some()) {
            row.put_cell(*field, cells.get(column).unwrap_or_default());
        }
        row.join_firm_columns(&self.firm_columns, cells);
        row.count_merged_once(self.table, &self.columns);
        // A separator inside a text puts every cell after it into the wrong column, and the last under no header.
        for cell in self.nameless.iter().filter_map(|i| cells.get(*i)) {
            if !cell.text.is_empty() {
                row.warn("", &cell.text, "import.no-header");
            }
        }
        for cell in self.corrections.iter().filter(|cell| cell.row == number) {
            row.apply_correction(&cell.field, &cell.value);
        }
        if self.sheet == SheetKind::Shipments {
            row.keep_long_addresses();
            row.fill_ends_from_ports();
        }
        row
    }

    /// The package type has its own column, or follows the count (`40 CTNS`), or heads its column (`Ctns`).
    fn add_package_type(&self, row: &mut RowParser<'_>) {
        let text = row.text("package_type").or_else(|| {
            let count = row.text("packages")?;
            let header = self.mapping.columns.iter().find(|(_, field)| *field == "packages");
            let header = header.filter(|_| !count.contains(char::is_alphabetic));
            Some(header.map_or(count, |(header, _)| header.clone()))
        });
        if let Some(code) = text.as_deref().and_then(vocabulary::parse_package_type) {
            row.cells.insert("package_type", Cell::from_text(code));
        }
    }

    /// Beside air waybills, `Pcs` counts packages.
    fn add_air_pieces(&self, row: &mut RowParser<'_>) {
        let columns = || self.mapping.columns.iter();
        if columns().any(|(header, field)| field == "quantity" && header.eq_ignore_ascii_case("pcs"))
            && columns().all(|(_, field)| field != "packages")
            && columns().any(|(header, _)| header.to_uppercase().contains("AWB"))
            && row.cell("goods").is_some()
            && let Some(pieces) = row.cell("quantity").cloned()
        {
            row.cells.entry("packages").or_insert(pieces);
        }
    }
}

/// Reads a section of a sheet of products or shipments.
pub(super) fn read(reader: &SheetReader<'_>, survey: &Survey, section: &[usize], importer: &Importer) -> ParsedSheet {
    let mut parsed = ParsedSheet::default();
    let mut job_above = BTreeMap::new();
    for (number, cells) in section.iter().filter_map(|position| reader.table.rows.get(*position)) {
        let mut row = reader.row(*number, cells);
        if reader.sheet == SheetKind::Shipments {
            reader.add_air_pieces(&mut row);
            reader.add_package_type(&mut row);
            row.continue_job(&mut job_above);
        }
        if reader.skips(*number) {
            let id = row.text("number").unwrap_or_default();
            parsed
                .skipped
                .push((*number, id, Remark::new("", "", "import.row-hidden")));
        } else if row.join_group(&survey.groups, reader.mapping) {
            row.finish(*number, importer, survey, &mut parsed);
        } else {
            reader.answers.leave_out(*number, "part");
        }
    }
    container_lines::merge(&mut parsed, &reader.answers);
    parsed
}

/// The field of each column.
fn column_fields(sheet: SheetKind, table: &Table, mapping: &Mapping) -> Vec<Option<&'static Field>> {
    let field = |header: &String| sheet.public_field(mapping.columns.get(header)?);
    table.headers.iter().map(field).collect()
}

/// Maps a path in a record body (`legs.0.from.name`) to its sheet field; `has` reports which fields have a cell.
pub(super) fn field_of(path: &str, has: impl Fn(&str) -> bool) -> String {
    let parts: Vec<&str> = path.split('.').collect();
    match parts.as_slice() {
        ["legs", _, end @ ("from" | "to" | "departs"), ..] => (*end).to_owned(),
        ["name", language] if has(&format!("name.{language}")) => format!("name.{language}"),
        ["name", ..] => ["name", "name.en", "name.zh", "name.de"]
            .into_iter()
            .find(|name| has(name))
            .unwrap_or("name")
            .to_owned(),
        ["cargo", "description"] => "goods".to_owned(),
        ["cargo", "gross_grams"] => "weight".to_owned(),
        ["cargo", ..] => "packages".to_owned(),
        ["net_grams", ..] if has("net_g") && !has("net_kg") => "net_g".to_owned(),
        ["net_grams", ..] => "net_kg".to_owned(),
        [first, ..] => (*first).to_owned(),
        [] => String::new(),
    }
}

impl<'a> RowParser<'a> {
    pub(super) const fn new(sheet: SheetKind, line: u32, conventions: &'a Conventions, mapping: &'a Mapping) -> Self {
        Self {
            sheet,
            line,
            cells: BTreeMap::new(),
            merges: BTreeMap::new(),
            corrected: BTreeSet::new(),
            conventions,
            answers: &conventions.answers,
            mapping,
            currencies: BTreeMap::new(),
            priced_per: BTreeMap::new(),
            negative: BTreeSet::new(),
            usual_carton: None,
            numbered_by: None,
            errors: Vec::new(),
            warnings: Vec::new(),
            notes: Vec::new(),
        }
    }

    pub(super) fn put_cell(&mut self, field: Option<&'static Field>, mut cell: Cell) {
        let Some(field) = field.filter(|_| !cell.text.is_empty()) else {
            return;
        };
        if field.cell_type != CellType::Text && !cell.text.is_ascii() {
            // A code with Chinese characters keeps its full-width brackets.
            let narrow = values::to_half_width(&cell.text);
            if narrow.is_ascii() || field.cell_type != CellType::Code {
                cell.text = narrow;
            }
        }
        if field.cell_type == CellType::Money {
            self.negative.remove(field.name);
            let (price, per) = currencies::split_per(&cell.text);
            if field.name.ends_with("price") && !per.is_empty() {
                self.priced_per.insert(field.name, per.to_owned());
                cell.text = price.to_owned();
            }
            let (currency, amount) = match currencies::split_signed(&cell.text) {
                (false, currency, amount) => (currency, amount),
                (true, currency, amount) if self.sheet.has_invoices() || field.name.contains("discount") => {
                    self.negative.insert(field.name);
                    (currency, amount)
                }
                _ => currencies::Currency::split(&cell.text),
            };
            self.currencies.extend(currency.map(|currency| (field.name, currency)));
            cell.text = amount.to_owned();
        }
        if field.name == "per_carton"
            && let Some((count, per)) = ["/", " per ", " pro ", " je ", "每"]
                .into_iter()
                .find_map(|word| cell.text.split_once(word))
            && Measure::parse(per) == Some(Measure::CARTON)
        {
            cell.text = count.trim().to_owned();
        }
        if matches!(field.name, "gtin" | "hs")
            && let Some(digits) = values::whole_digits(&cell.text)
        {
            (cell.text, cell.is_numeric) = (digits, true);
        }
        self.cells.insert(field.name, cell);
    }

    /// Shops name a product only in the row of its first variant.
    pub(super) fn open_group(&self, groups: &mut VariantGroups) {
        let Some(group) = self.text("group") else { return };
        groups.entry(group).or_insert_with(|| {
            let mut shared = self.cells.clone();
            shared.retain(|field, _| field.starts_with("name") || matches!(*field, "description" | "material"));
            (self.line, shared)
        });
    }

    /// Takes the names of the group's first row. `false` for a further row that holds no variant, such as that of a
    /// picture.
    fn join_group(&mut self, groups: &VariantGroups, mapping: &Mapping) -> bool {
        let group = self.cell("group").and_then(|group| groups.get(&group.text));
        let Some((_, shared)) = group.filter(|(first, _)| *first != self.line) else {
            return true;
        };
        let own = |field: &&str| *field != "group" && !mapping.defaults.contains_key(*field);
        let is_variant = self.cells.keys().any(own);
        for (field, cell) in shared {
            self.cells.entry(*field).or_insert_with(|| cell.clone());
        }
        is_variant
    }

    /// Completes a row that only adds a container from the job above it. Any other row becomes that job.
    fn continue_job(&mut self, above: &mut BTreeMap<&'static str, Cell>) {
        let is_same_job = |number: &Cell| above.get("number").is_some_and(|other| other.text == number.text);
        if self.only_adds_container() && self.cell("number").is_none_or(is_same_job) {
            for (field, cell) in above {
                self.cells.entry(*field).or_insert_with(|| cell.clone());
            }
        } else {
            let fields = container_lines::INHERITED_FIELDS.split(' ');
            *above = fields
                .filter_map(|field| Some((field, self.cell(field)?.clone())))
                .collect();
        }
    }

    /// Puts a text in the place of a cell, or empties it.
    pub(super) fn replace_cell(&mut self, field: &'static str, text: Option<&str>) {
        self.cells.remove(field);
        if let Some(text) = text {
            self.put_cell(self.sheet.public_field(field), Cell::from_text(text));
        }
    }

    /// Keeps the whole of an address that is too long for a place's name.
    fn keep_long_addresses(&mut self) {
        for (place, private) in [("from", "from_address"), ("to", "to_address")] {
            let is_long = |cell: &&Cell| !cell.broken && cell.text.chars().count() > formats::places::MAX_NAME_CHARS;
            if let Some(address) = self.cells.get(place).filter(is_long).cloned() {
                self.cells.entry(private).or_insert(address);
            }
        }
    }

    /// Applies a user's correction; an empty value clears the cell.
    fn apply_correction(&mut self, field: &str, value: &str) {
        let Some(field) = self.sheet.public_field(field) else {
            return;
        };
        self.merges.remove(field.name);
        self.corrected.insert(field.name);
        self.cells.remove(field.name);
        self.currencies.remove(field.name);
        self.priced_per.remove(field.name);
        self.put_cell(Some(field), Cell::from_text(value));
    }

    fn finish(mut self, number: u32, importer: &Importer, survey: &Survey, parsed: &mut ParsedSheet) {
        let id = self.text("number").unwrap_or_default();
        self.remove_unreadable();
        for field in self.sheet.fields().iter().filter(|field| field.required) {
            self.require(field.name);
        }
        let mut parsed_row = match self.sheet {
            SheetKind::Shipments => self.parse_shipment(importer, &survey.countries),
            SheetKind::Products => Some((self.parse_product(), Vec::new())),
            _ => return parsed.invalid.push(self.parse_without_ledger(id)),
        };
        let private = self.private_fields();
        let mut progress = JobProgress::default();
        if let Some((Payload::ProductDefined(product), _)) = &parsed_row {
            parsed.prices.extend(self.parse_price(product.unit));
        }
        if let Some((Payload::ShipmentPlanned(plan), _)) = &mut parsed_row {
            progress = self.parse_progress(plan, importer.today);
            plan.cargo = self.parse_cargo(&private);
        }
        if let Some((payload, _)) = &mut parsed_row {
            self.validate(payload, importer);
        }
        if let Some(gtin) = survey.shared_gtins.get(&number) {
            self.add_error("gtin", gtin, "import.gtin-twice");
        }
        parsed.notes.append(&mut self.notes);
        match parsed_row {
            Some((payload, firms)) if self.errors.is_empty() => {
                let (partners, clues) = firms.into_iter().unzip();
                parsed.valid.push(ValidRow {
                    row: number,
                    id,
                    payload,
                    private,
                    partners,
                    clues,
                    progress,
                    warnings: self.warnings,
                });
            }
            _ => parsed.invalid.push(InvalidRow {
                row: number,
                id,
                errors: self.errors,
                warnings: self.warnings,
            }),
        }
    }

    /// Runs the parsers of a document's row that need no ledger, for fuzzing. Without one the row is never valid.
    fn parse_without_ledger(mut self, id: String) -> InvalidRow {
        self.parse_cartons();
        self.parse_size();
        let country = self
            .text("address")
            .and_then(|text| formats::address::country_of(&text));
        let tax_number = formats::tax_numbers::compact(&self.text("vat").unwrap_or_default());
        formats::tax_numbers::is_national(&tax_number, country.unwrap_or_default());
        self.parse_quantity("quantity", Unit::H87);
        self.parse_money("price", "USD", 4);
        self.parse_tax("USD", None);
        self.price_basis("price", Unit::H87);
        let row = self.line;
        let rows = vec![self];
        let mut group = RowGroup { id, rows };
        terms::read(&mut group);
        InvalidRow {
            row,
            id: group.id,
            errors: Vec::new(),
            warnings: Vec::new(),
        }
    }

    /// Removes and reports cells with a spreadsheet error such as `#N/A`, or with undecodable bytes.
    pub(super) fn remove_unreadable(&mut self) {
        let broken: Vec<_> = self.cells.extract_if(.., |_, cell| cell.broken).collect();
        for (field, cell) in broken {
            // A sale does not need its supplier.
            if field.starts_with("supplier") && self.cell("customer").is_some() {
                continue;
            }
            if cell.text.contains(char::REPLACEMENT_CHARACTER) {
                self.add_error(field, &cell.text, "import.cell-unreadable");
            } else if self.sheet.is_final() {
                self.add_error(field, &cell.text, "import.bad-cell");
            } else if self.sheet.public_field(field).is_some_and(|field| field.required) {
                self.add_error(field, &cell.text, "import.cell-error");
            } else {
                self.warn(field, &cell.text, "import.cell-error");
            }
        }
    }

    /// Collects every stateless rule violation of the row, not just the first. A row with an error is never signed, so
    /// invalid values can be replaced to continue; a valid payload is not changed.
    fn validate(&mut self, payload: &mut Payload, importer: &Importer) {
        for _ in 0..MAX_VIOLATIONS {
            let Err(violation) = payload.access_set(&importer.party) else {
                return;
            };
            let field = field_of(&violation.field, |name| self.cells.contains_key(name));
            let value = self.text(&field).unwrap_or_default();
            self.add_error(&field, &value, violation.rule);
            let replaced = match payload {
                Payload::ProductDefined(product) => product::replace_invalid(product, &violation.field),
                Payload::ShipmentPlanned(shipment) => shipment::replace_invalid(shipment, &violation.field),
                _ => false,
            };
            if !replaced {
                return;
            }
        }
    }

    /// The text of a cell that must be filled.
    pub(super) fn require(&mut self, field: &str) -> Option<String> {
        let text = self.text(field);
        if text.is_none() && self.errors.iter().all(|error| error.field != field) {
            self.add_error(field, "", "import.missing");
        }
        text
    }

    /// The header of a field's column; empty if it has none.
    pub(super) fn column(&self, field: &str) -> &'a str {
        let found = self.mapping.columns.iter().find(|(_, mapped)| *mapped == field);
        found.map_or("", |(header, _)| header.as_str())
    }

    /// Asks what a value means, and refuses the row until that is answered. Without choices the answer is typed.
    pub(super) fn ask(&mut self, field: &str, topic: &'static str, value: &str, choices: &[&str]) -> Option<String> {
        let question = Question {
            topic,
            value,
            choices,
            accepts_text: choices.is_empty(),
            is_remembered: true,
            ..Question::default()
        };
        self.ask_with(field, question)
    }

    /// Like [`Self::ask`], for any question. Fills in its row and column.
    pub(super) fn ask_with(&mut self, field: &str, question: Question<'_>) -> Option<String> {
        let column = match question.column {
            "" => self.column(field),
            column => column,
        };
        let row = Some(self.line);
        let answer = self.answers.ask(Question {
            column,
            row,
            ..question
        });
        if answer.is_none() {
            self.push_error(Remark::open_question(field, question.topic, question.value, column));
        }
        answer
    }

    /// Reads a value that the row can do without. None, and no remark, if that gives an error.
    pub(super) fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let errors = self.errors.len();
        let warnings = self.warnings.len();
        let value = read(self).filter(|_| self.errors.len() == errors);
        if value.is_none() {
            self.errors.truncate(errors);
            self.warnings.truncate(warnings);
        }
        value
    }

    pub(super) fn has_errors(&self) -> bool {
        !self.errors.is_empty()
    }

    /// Its errors, warnings and notes.
    pub(super) fn into_remarks(self) -> [Vec<Remark>; 3] {
        [self.errors, self.warnings, self.notes]
    }

    pub(super) fn add_error(&mut self, field: &str, value: &str, code: &'static str) {
        self.errors.push(Remark::new(field, value, code));
    }

    pub(super) fn warn(&mut self, field: &str, value: &str, code: &'static str) {
        self.warnings.push(Remark::new(field, value, code));
    }

    pub(super) fn push_error(&mut self, error: Remark) {
        self.errors.push(error);
    }

    /// A warning that names a stored value or firm.
    pub(super) fn warn_of_stored(&mut self, field: &str, value: &str, code: &'static str, stored: String) {
        self.warnings.push(Remark::new(field, value, code).with_stored(stored));
    }

    /// A remark that the report gives once for all rows.
    pub(super) fn add_note(&mut self, field: &str, value: &str, code: &'static str) {
        self.notes.push(Remark::new(field, value, code));
    }

    /// Reports an unusable cell: as a warning, or as an error if the value is the user's own correction or a later
    /// import could not add it.
    pub(super) fn discard_cell(&mut self, field: &str, value: &str, code: &'static str) {
        if self.sheet.is_final() {
            // These messages say that the field was left out.
            let code = match code {
                "import.not-a-date" => "import.bad-date",
                "import.not-a-number" | "import.negative" => "import.bad-number",
                other => other,
            };
            self.add_error(field, value, code);
        } else if self.corrected.contains(field) {
            self.add_error(field, value, code);
        } else {
            self.warn(field, value, code);
        }
    }

    pub(super) fn text(&self, field: &str) -> Option<String> {
        self.cells.get(field).map(|cell| cell.text.clone())
    }

    pub(super) fn cell(&self, field: &str) -> Option<&Cell> {
        self.cells.get(field)
    }

    /// A value that cannot be read refuses the row, or its goods would travel as harmless.
    fn parse_dangerous(&mut self, field: &'static str) -> Option<String> {
        let text = self.text(field)?;
        let value = dangerous_goods::normalise(field, &text);
        if value.is_none() {
            self.add_error(field, &text, "import.bad-dangerous-goods");
        }
        value.filter(|value| !value.is_empty())
    }

    /// Fields that become commitments; dates and numbers as text, since a commitment's value holds no fractions.
    fn private_fields(&mut self) -> PrivateValues {
        let mut fields = PrivateValues::new();
        for field in self.sheet.fields().iter().filter(|field| field.private) {
            let value = match field.cell_type {
                CellType::Text if field.name == "origin" => self.parse_origin(),
                CellType::Text if dangerous_goods::FIELDS.contains(&field.name) => self.parse_dangerous(field.name),
                CellType::Text => self.text(field.name),
                CellType::Code if field.name == "size" => self.parse_usual_size(),
                CellType::Code => self.parse_code(field.name),
                CellType::Number | CellType::Money => self.parse_number(field.name).map(Decimal::to_text),
                CellType::Mass => self.parse_kilograms(field.name).map(Decimal::to_text),
                CellType::Date => self.parse_date(field.name, None).map(|time| time.to_string()),
            };
            fields.extend(value.map(|value| (field.name.to_owned(), json!(value))));
        }
        fields
    }
}
