//! Holds the cells of one row by field, and collects its errors, warnings and questions.

use super::conventions::Conventions;
use super::merged::Merge;
use crate::files::report::remark::Remark;
use formats::answers::{Answers, Question};
use formats::fields::{CellType, Field, SheetKind};
use formats::table::{Cell, Mapping};
use formats::units::Measure;
use formats::{currencies, values};
use std::collections::{BTreeMap, BTreeSet};

/// The cells of one row by field.
pub(in crate::files) struct RowParser<'a> {
    pub(in crate::files) sheet: SheetKind,
    /// Its row of the sheet.
    pub(in crate::files) line: u32,
    pub(in crate::files) cells: BTreeMap<&'static str, Cell>,
    pub(in crate::files) merges: BTreeMap<&'static str, Merge>,
    corrected: BTreeSet<&'static str>,
    /// The formats inferred for the file.
    pub(in crate::files) conventions: &'a Conventions,
    pub(in crate::files) answers: &'a Answers,
    pub(in crate::files) mapping: &'a Mapping,
    /// The currency that is written in each cell of money.
    pub(in crate::files) currencies: BTreeMap<&'static str, currencies::Currency>,
    /// What follows each price in its cell, such as `/100 pcs`.
    pub(super) priced_per: BTreeMap<&'static str, String>,
    /// The cells of an invoice or a discount whose minus sign was taken off.
    pub(in crate::files) negative: BTreeSet<&'static str>,
    /// What the usual carton of its product holds, if the row counts cartons.
    pub(in crate::files) usual_carton: Option<Measure>,
    /// Set if the product cell holds a customer's own article number: that customer.
    pub(in crate::files) numbered_by: Option<String>,
    pub(in crate::files) errors: Vec<Remark>,
    pub(in crate::files) warnings: Vec<Remark>,
    pub(in crate::files) notes: Vec<Remark>,
}

/// Maps a path in a record body (`legs.0.from.name`) to its sheet field; `has` reports which fields have a cell.
pub(in crate::files) fn field_of(path: &str, has: impl Fn(&str) -> bool) -> String {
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
    pub(in crate::files) const fn new(
        sheet: SheetKind,
        line: u32,
        conventions: &'a Conventions,
        mapping: &'a Mapping,
    ) -> Self {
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

    /// Stores a filled cell under its field, normalized. Money keeps only its figure: its currency, its "per" text and
    /// a permitted minus sign move to `currencies`, `priced_per` and `negative`.
    pub(in crate::files) fn put_cell(&mut self, field: Option<&'static Field>, mut cell: Cell) {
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
                // Only invoices (for credit notes) and discounts may be negative. Elsewhere the sign stays and is
                // reported.
                (true, currency, amount) if self.sheet.has_invoices() || field.name.contains("discount") => {
                    self.negative.insert(field.name);
                    (currency, amount)
                }
                _ => currencies::Currency::split(&cell.text),
            };
            self.currencies.extend(currency.map(|currency| (field.name, currency)));
            cell.text = amount.to_owned();
        }
        // `24/ctn` under a header for the carton's content means 24.
        if (field.name == "per_carton" || field.name.ends_with("_each"))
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
            cell.text = digits;
            cell.is_numeric = true;
        }
        self.cells.insert(field.name, cell);
    }

    /// Puts a text in the place of a cell, or empties it.
    pub(in crate::files) fn replace_cell(&mut self, field: &'static str, text: Option<&str>) {
        self.cells.remove(field);
        if let Some(text) = text {
            self.put_cell(self.sheet.public_field(field), Cell::from_text(text));
        }
    }

    /// Keeps the whole of an address that is too long for a place's name.
    pub(super) fn keep_long_addresses(&mut self) {
        for (place, private) in [("from", "from_address"), ("to", "to_address")] {
            let is_long = |cell: &&Cell| !cell.broken && cell.text.chars().count() > formats::places::MAX_NAME_CHARS;
            if let Some(address) = self.cells.get(place).filter(is_long).cloned() {
                self.cells.entry(private).or_insert(address);
            }
        }
    }

    /// Applies a user's correction; an empty value clears the cell.
    pub(super) fn apply_correction(&mut self, field: &str, value: &str) {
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

    /// Removes and reports cells with a spreadsheet error such as `#N/A`, or with undecodable bytes. The row is
    /// refused, unless the cell is an optional one with a spreadsheet error in a sheet that a later import can
    /// complete.
    pub(in crate::files) fn remove_unreadable(&mut self) {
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

    /// The text of a cell that must be filled.
    pub(in crate::files) fn require(&mut self, field: &str) -> Option<String> {
        let text = self.text(field);
        if text.is_none() && self.errors.iter().all(|error| error.field != field) {
            self.add_error(field, "", "import.missing");
        }
        text
    }

    /// The header of a field's column; empty if it has none.
    pub(in crate::files) fn column(&self, field: &str) -> &'a str {
        let found = self.mapping.columns.iter().find(|(_, mapped)| *mapped == field);
        found.map_or("", |(header, _)| header.as_str())
    }

    /// Asks what a value means, and refuses the row until that is answered. Without choices the answer is typed.
    pub(in crate::files) fn ask(
        &mut self,
        field: &str,
        topic: &'static str,
        value: &str,
        choices: &[&str],
    ) -> Option<String> {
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
    pub(in crate::files) fn ask_with(&mut self, field: &str, question: Question<'_>) -> Option<String> {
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
    pub(in crate::files) fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let errors = self.errors.len();
        let warnings = self.warnings.len();
        let value = read(self).filter(|_| self.errors.len() == errors);
        if value.is_none() {
            self.errors.truncate(errors);
            self.warnings.truncate(warnings);
        }
        value
    }

    pub(in crate::files) fn has_errors(&self) -> bool {
        !self.errors.is_empty()
    }

    /// Its errors, warnings and notes.
    pub(in crate::files) fn into_remarks(self) -> [Vec<Remark>; 3] {
        [self.errors, self.warnings, self.notes]
    }

    pub(in crate::files) fn add_error(&mut self, field: &str, value: &str, code: &'static str) {
        self.errors.push(Remark::new(field, value, code));
    }

    pub(in crate::files) fn warn(&mut self, field: &str, value: &str, code: &'static str) {
        self.warnings.push(Remark::new(field, value, code));
    }

    pub(in crate::files) fn push_error(&mut self, error: Remark) {
        self.errors.push(error);
    }

    /// A warning that names a stored value or firm.
    pub(in crate::files) fn warn_of_stored(&mut self, field: &str, value: &str, code: &'static str, stored: String) {
        self.warnings.push(Remark::new(field, value, code).with_stored(stored));
    }

    /// A remark that the report gives once for all rows.
    pub(in crate::files) fn add_note(&mut self, field: &str, value: &str, code: &'static str) {
        self.notes.push(Remark::new(field, value, code));
    }

    /// Reports an unusable cell: as a warning, or as an error if the value is the user's own correction or a later
    /// import could not add it.
    pub(in crate::files) fn discard_cell(&mut self, field: &str, value: &str, code: &'static str) {
        if self.sheet.is_final() {
            // The usual messages say that the field was left out, whereas here the row is refused.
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

    pub(in crate::files) fn text(&self, field: &str) -> Option<String> {
        self.cells.get(field).map(|cell| cell.text.clone())
    }

    pub(in crate::files) fn cell(&self, field: &str) -> Option<&Cell> {
        self.cells.get(field)
    }
}
