//! Parses a section of a sheet of products or shipments into payloads, private fields, errors and warnings. A section
//! is a batch of rows that can be read without the others (see `survey`). Some rows depend on an earlier one: a shop's
//! variant (a size or colour) on its product's first row, and a further container on its shipping job.

use super::survey::{Survey, VariantGroup, VariantGroups};
use crate::files::orders::terms;
use crate::files::products::catalog::Catalog;
use crate::files::products::product;
use crate::files::report::notes;
use crate::files::report::remark::Remark;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parsed::{InvalidRow, JobProgress, ParsedSheet, ValidRow};
use crate::files::rows::parser::{RowParser, field_of};
use crate::files::rows::reader::{Importer, SheetReader};
use crate::files::shipments::{container_lines, shipment};
use formats::fields::{CellType, SheetKind};
use formats::table::{Cell, Mapping};
use formats::values::Decimal;
use formats::{dangerous_goods, vocabulary};
use serde_json::json;
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::goods::Unit;
use workspace::records::compose::PrivateValues;

/// Maximum rule violations collected per row.
const MAX_VIOLATIONS: usize = 16;

/// Reads the rows whose positions in the table are listed in `section`.
pub(in crate::files) fn read(
    reader: &SheetReader<'_>,
    survey: &Survey,
    section: &[usize],
    importer: &Importer,
    catalog: &Catalog,
) -> ParsedSheet {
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
            row.finish(*number, importer, survey, catalog, &mut parsed);
        } else {
            reader.answers.leave_out(*number, "part");
        }
    }
    container_lines::merge(&mut parsed, &reader.answers);
    parsed
}

impl SheetReader<'_> {
    /// The package type has its own column, or follows the count (`40 CTNS`), or heads its column (`Ctns`).
    fn add_package_type(&self, row: &mut RowParser<'_>) {
        let text = row.text("package_type").or_else(|| {
            let count = row.text("packages")?;
            let header = self.mapping.columns.iter().find(|(_, field)| *field == "packages");
            match header {
                Some((header, _)) if !count.contains(char::is_alphabetic) => Some(header.clone()),
                _ => Some(count),
            }
        });
        if let Some(code) = text.as_deref().and_then(vocabulary::parse_package_type) {
            row.cells.insert("package_type", Cell::from_text(code));
        }
    }

    /// In a sheet with air waybills (AWB) and no column of packages, the column `Pcs` counts packages.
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

impl RowParser<'_> {
    /// Remembers the first row of a group of variants, because shops name and describe a product only in that row.
    pub(super) fn open_group(&self, groups: &mut VariantGroups) {
        let Some(group) = self.text("group") else { return };
        groups.entry(group).or_insert_with(|| {
            let mut shared = self.cells.clone();
            shared.retain(|field, _| field.starts_with("name") || matches!(*field, "description" | "material"));
            VariantGroup {
                first_row: self.line,
                shared,
            }
        });
    }

    /// Fills empty cells from the first row of the group of variants. Returns `false` for a later row of the group that
    /// is no variant, such as a row that only adds a picture.
    fn join_group(&mut self, groups: &VariantGroups, mapping: &Mapping) -> bool {
        let group = self.cell("group").and_then(|group| groups.get(&group.text));
        let Some(group) = group.filter(|group| group.first_row != self.line) else {
            return true;
        };
        // A default fills every row, so it does not show that the row says anything itself.
        let own = |field: &&str| *field != "group" && !mapping.defaults.contains_key(*field);
        let is_variant = self.cells.keys().any(own);
        for (field, cell) in &group.shared {
            self.cells.entry(*field).or_insert_with(|| cell.clone());
        }
        is_variant
    }

    /// A row that only adds a container inherits the cells of the job `above`. Any other row becomes the new `above`.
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

    /// Parses and validates the row, and adds it to the valid or the invalid rows of `parsed`.
    fn finish(
        mut self,
        number: u32,
        importer: &Importer,
        survey: &Survey,
        catalog: &Catalog,
        parsed: &mut ParsedSheet,
    ) {
        let id = self.text("number").unwrap_or_default();
        self.remove_unreadable();
        for field in self.sheet.fields().iter().filter(|field| field.required) {
            self.require(field.name);
        }
        let mut parsed_row = match self.sheet {
            SheetKind::Shipments => self.parse_shipment(importer, &survey.countries),
            SheetKind::Products => Some((self.parse_product(catalog), Vec::new())),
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

    /// Runs the parsers of a document's row that need no ledger, for fuzzing. The row is never valid.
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

    /// Reads a dangerous-goods field. An unreadable value refuses the row, since the goods would otherwise ship as
    /// harmless.
    fn parse_dangerous(&mut self, field: &'static str) -> Option<String> {
        let text = self.text(field)?;
        let value = dangerous_goods::normalise(field, &text);
        if value.is_none() {
            self.add_error(field, &text, "import.bad-dangerous-goods");
        }
        value.filter(|value| !value.is_empty())
    }

    /// A job's entry for its transport papers: from the columns of UN number and class, or else as it is written.
    fn parse_dangerous_cargo(&mut self) -> Option<String> {
        let values = dangerous_goods::FIELDS.map(|field| self.parse_dangerous(field));
        let entry = dangerous_goods::entry(values.each_ref().map(Option::as_deref));
        entry.or_else(|| {
            self.text("dangerous_goods")
                .filter(|text| !dangerous_goods::denies(text))
        })
    }

    /// Fields that become commitments; dates and numbers as text, since a commitment's value holds no fractions.
    fn private_fields(&mut self) -> PrivateValues {
        let mut fields = PrivateValues::new();
        for field in self.sheet.fields().iter().filter(|field| field.private) {
            let value = match field.cell_type {
                CellType::Text if field.name == "origin" => self.parse_origin(),
                CellType::Text if dangerous_goods::FIELDS.contains(&field.name) => self.parse_dangerous(field.name),
                CellType::Text if field.name == "dangerous_goods" => self.parse_dangerous_cargo(),
                CellType::Text => self.text(field.name),
                CellType::Code if field.name == "size" => self.parse_usual_size(),
                CellType::Code => self.parse_code(field.name),
                CellType::Number | CellType::Money => self.parse_number(field.name).map(Decimal::to_text),
                CellType::Mass => self.parse_kilograms(field.name).map(Decimal::to_text),
                CellType::Date => self.parse_date(field.name, None).map(|time| time.to_string()),
            };
            let shown = self.cell(field.name).and_then(|cell| cell.symbol?.currency());
            if shown.is_some() && value.is_some() && field.cell_type == CellType::Number {
                self.add_note(field.name, &self.line.to_string(), notes::CURRENCY_DROPPED);
            }
            fields.extend(value.map(|value| (field.name.to_owned(), json!(value))));
        }
        fields
    }
}
