//! Parses a product row into a payload.

use super::catalog::Catalog;
use crate::files::field_values::{self, FieldValues};
use crate::files::report::remark::Remark;
use crate::files::rows::parsed::{InvalidRow, ParsedSheet, ValidRow};
use crate::files::rows::parser::RowParser;
use crate::files::rows::quantities::unit_question;
use base::error::Result;
use base::i18n::Language;
use formats::answers::Question;
use formats::countries;
use formats::fields::CARTON_FIELDS;
use formats::spelling::is_han;
use formats::table::Mapping;
use formats::vocabulary::{self, GRAM};
use goods::supply_chain::products::barcodes;
use systems::shared::codes::Gtin;
use systems::shared::goods::{LocalText, Unit};
use systems::supply_chain::records::ProductDefined;
use systems::{Payload, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details;

/// Maximum characters of a description (the protocol's limit).
const MAX_DESCRIPTION_CHARS: usize = 200;

impl RowParser<'_> {
    /// Parses the product. An unreadable value is replaced by a placeholder and recorded as an error.
    pub(in crate::files) fn parse_product(&mut self, catalog: &Catalog) -> Payload {
        let name = self.parse_names();
        let unit = self.parse_unit(catalog);
        let net_grams = self.net_grams(unit);
        let gtin = self.parse_gtin();
        let digits = self.parse_hs_code();
        Payload::ProductDefined(ProductDefined {
            number: self.parse_code("number").unwrap_or_else(|| "-".to_owned()),
            gtin,
            name,
            description: self.parse_description(),
            unit,
            net_grams,
            hs: digits.as_ref().map(|digits| digits[..6].to_owned()),
            tariff: digits.filter(|digits| digits.len() > 6),
            brought: None,
        })
    }

    /// The barcode number without separators. An invalid one refuses the row.
    pub(in crate::files) fn parse_gtin(&mut self) -> Option<String> {
        let gtin = self.given_code("gtin");
        let gtin = gtin.map(|code| code.replace([' ', '\u{a0}', '-', ',', '.'], ""));
        gtin.filter(|code| {
            let is_valid = Gtin::parse(code).is_ok();
            // Spreadsheets drop the zeros with which a UPC begins.
            let has_lost_zeros = (9..12).contains(&code.len()) && Gtin::parse(&format!("{code:0>12}")).is_ok();
            if has_lost_zeros {
                self.add_error("gtin", code, "import.gtin-zeros-lost");
            } else if !is_valid {
                self.add_error("gtin", code, "supply-chain.gtin");
            }
            is_valid
        })
    }

    pub(in crate::files) fn parse_names(&mut self) -> LocalText {
        let mut name = LocalText {
            en: self.text("name.en"),
            zh: self.text("name.zh"),
            de: self.text("name.de"),
        };
        if let Some(plain) = self.text("name") {
            let slot = self.language_slot(&mut name, &plain);
            if *slot.get_or_insert_with(|| plain.clone()) != plain {
                self.discard_cell("name", &plain, "import.name-twice");
            }
        }
        if name == LocalText::default() {
            self.add_error("name", "", "import.missing");
            return english_text("-".to_owned());
        }
        name
    }

    /// The language slot for a text whose column names no language: by its script, else by the language of the headers.
    fn language_slot<'a>(&self, local: &'a mut LocalText, text: &str) -> &'a mut Option<String> {
        if text.contains(is_han) {
            &mut local.zh
        } else if self.conventions.language == Language::De {
            &mut local.de
        } else {
            &mut local.en
        }
    }

    /// The description, followed by the material.
    fn parse_description(&mut self) -> Option<LocalText> {
        let material = self.given_text("material");
        let text = match (self.text("description"), material) {
            (Some(text), Some(material)) if !text.contains(&material) => format!("{text}; {material}"),
            (text, material) => text.or(material)?,
        };
        if text.chars().count() > MAX_DESCRIPTION_CHARS {
            self.warn("description", &text, "import.cut-short");
        }
        let mut description = LocalText::default();
        *self.language_slot(&mut description, &text) = Some(text.chars().take(MAX_DESCRIPTION_CHARS).collect());
        Some(description)
    }

    /// The digits of an HS code or a national tariff number, in any of its written forms.
    fn parse_hs_code(&mut self) -> Option<String> {
        let text = self.parse_code("hs")?;
        let digits = match (self.cell("hs")?.is_numeric, text.split_once('.')) {
            // Stored as a number, 0302.10 is 302.1, and 03021000 is 3021000.
            (true, Some((heading, rest))) => format!("{heading:0>4}{rest:0<2}"),
            (true, None) if matches!(text.len(), 5 | 7 | 9) => format!("0{text}"),
            _ => text.replace([' ', '\u{a0}', '.', ',', '-'], ""),
        };
        if !matches!(digits.len(), 6..=13) || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            self.discard_cell("hs", &text, "import.hs-form");
            return None;
        }
        // Seven digits, or nine without separators, suggest that a leading zero was lost.
        if digits.len() == 7 || (digits == text && digits.len() == 9) {
            self.discard_cell("hs", &text, "import.zeros-lost");
            return None;
        }
        Some(digits)
    }

    /// The code of the country of origin.
    pub(in crate::files) fn parse_origin(&mut self) -> Option<String> {
        let text = self.given_text("origin")?;
        let country = countries::parse_exact(&text);
        if country.is_none() {
            self.discard_cell("origin", &text, "import.country-unknown");
        }
        country
    }

    /// Without a unit column, a stored product keeps its unit and a new one asks. After an error, pieces are only a placeholder.
    fn parse_unit(&mut self, catalog: &Catalog) -> Unit {
        if self.cell("unit").is_none() && self.column("unit").is_empty() {
            let stored = self.text("number").and_then(|number| catalog.unit_of(&number));
            return stored.or_else(|| self.ask_for_unit()).unwrap_or(Unit::H87);
        }
        let Some(word) = self.require("unit") else {
            return Unit::H87;
        };
        let answered = || {
            let answer = self.answers.ask(Question {
                column: self.column("unit"),
                row: Some(self.line),
                choices: &["pcs", "set"],
                ..unit_question(&word)
            })?;
            let unit = vocabulary::parse_unit(&answer);
            if unit.is_none() {
                self.answers.reject("unit", &word);
            }
            unit
        };
        vocabulary::parse_unit(&word).or_else(answered).unwrap_or_else(|| {
            self.add_error("unit", &word, "import.unit-unknown");
            Unit::H87
        })
    }

    /// The mass in whole grams, preferring the kilogram column if both are filled.
    fn net_grams(&mut self, unit: Unit) -> Option<i64> {
        let kilograms = self.parse_grams("net_kg", unit);
        let grams = self.parse_grams("net_g", unit);
        if let (Some(first), Some(second)) = (kilograms, grams)
            && first != second
        {
            let text = self.text("net_g").unwrap_or_default();
            self.discard_cell("net_g", &text, "import.mass-differs");
        }
        kilograms.or(grams)
    }

    fn parse_grams(&mut self, field: &'static str, unit: Unit) -> Option<i64> {
        // Shops and ERP systems export 0 for a missing weight.
        let (micrograms, metric) = self.parse_mass(field).filter(|(micrograms, _)| *micrograms > 0)?;
        let text = self.text(field)?;
        let grams = i64::try_from((micrograms + GRAM / 2) / GRAM).unwrap_or(i64::MAX);
        // A product that is counted by weight has no net weight of its own.
        if let Some(own) = unit.grams() {
            if own != grams {
                self.warn(field, &text, "import.mass-of-mass");
            }
            return None;
        }
        if micrograms < GRAM {
            self.discard_cell(field, &text, "import.not-whole-grams");
            return None;
        }
        // Pounds and ounces hardly ever come to whole grams, so only a metric value gets the warning.
        if metric && micrograms % GRAM != 0 {
            self.warn(field, &text, "import.mass-rounded");
        }
        Some(grams)
    }
}

/// Protects what this sheet must not change in a stored product: its unit, if the sheet states none, and its saved
/// packing.
pub(in crate::files) fn keep_stored(
    workspace: &Workspace,
    mapping: &Mapping,
    row: &mut ValidRow,
    stored: &Payload,
    incoming: &mut FieldValues,
) -> Result<()> {
    let (Payload::ProductDefined(new), Some(old)) = (&mut row.payload, stored.product()) else {
        return Ok(());
    };
    let mut fields = mapping.columns.values().chain(mapping.defaults.keys());
    if fields.all(|field| field != "unit") {
        new.unit = old.unit;
        new.net_grams = new.net_grams.filter(|_| old.unit.grams().is_none());
    }
    if CARTON_FIELDS.iter().any(|field| row.private.contains_key(*field))
        && let Ok(product) = SubjectType::Product.subject(&workspace.party(), &old.number)
        && let Some(usual) = if_on_this_device(details::read(workspace, &product))?.flatten()
    {
        for (field, saved) in field_values::carton_entries(&usual) {
            let text = row.private.remove(field).unwrap_or_default();
            if incoming.remove(field).is_some_and(|value| Some(value) != saved) {
                row.warnings.push(Remark::new(
                    field,
                    text.as_str().unwrap_or_default(),
                    "import.packing-kept",
                ));
            }
        }
    }
    Ok(())
}

fn english_text(text: String) -> LocalText {
    LocalText {
        en: Some(text),
        ..LocalText::default()
    }
}

/// Replaces an invalid value with a placeholder so that validation can find the next violation. Returns false if that
/// is not possible.
pub(in crate::files) fn replace_invalid(product: &mut ProductDefined, path: &str) -> bool {
    match path.split('.').next().unwrap_or_default() {
        "number" => "-".clone_into(&mut product.number),
        "name" => product.name = english_text("-".to_owned()),
        "description" => product.description = None,
        "gtin" => product.gtin = None,
        "net_grams" => product.net_grams = None,
        "hs" => {
            product.hs = None;
            product.tariff = None;
        }
        _ => return false,
    }
    true
}

/// Refuses the rows that would give a product the GTIN of a stored one.
pub(in crate::files) fn refuse_taken_gtins(workspace: &Workspace, sheet: &mut ParsedSheet) -> Result<()> {
    for row in std::mem::take(&mut sheet.valid) {
        let product = row.payload.product();
        let holder = product.map(|product| barcodes::other_holder(workspace, product));
        let Some(holder) = holder.transpose()?.flatten() else {
            sheet.valid.push(row);
            continue;
        };
        let gtin = product.and_then(|product| product.gtin.as_deref()).unwrap_or_default();
        sheet.invalid.push(InvalidRow {
            row: row.row,
            errors: vec![Remark::new("gtin", gtin, "import.gtin-taken").with_stored(holder)],
            id: row.id,
            warnings: Vec::new(),
        });
    }
    Ok(())
}
