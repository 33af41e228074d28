//! Converts numbers, quantities and weights from the unit of their cell, their row or their header. A `Unit` is that in
//! which a product is stocked. A `Measure` is any unit as written, which may be a package such as a carton. What a
//! package holds comes from the row, from the product's usual carton, or from the user.

use super::parser::RowParser;
use crate::files::report::remark::Remark;
use formats::answers::{Question, question_id};
use formats::fields::SheetKind;
use formats::units::{Dimension, Measure, Per};
use formats::values::{self, Decimal};
use formats::vocabulary::{GRAM, KILOGRAM};
use systems::shared::goods::{Quantity, Unit};

/// The answer that a word means a different amount for each product, which is then asked for each.
const BY_PRODUCT: &str = "by-product";

/// The question what a word for a unit means.
pub(in crate::files) fn unit_question(word: &str) -> Question<'_> {
    Question {
        topic: "unit",
        value: word,
        choices: &["pcs", "set", BY_PRODUCT],
        accepts_text: true,
        is_remembered: true,
        ..Question::default()
    }
}

impl RowParser<'_> {
    fn header_unit(&self, field: &str) -> Option<Measure> {
        let stated = self.conventions.header(field).and_then(|header| header.unit);
        if field == "cartons" && self.sheet == SheetKind::Orders {
            return stated.filter(|unit| unit.is_package()).or(Some(Measure::CARTON));
        }
        stated
    }

    /// The text in the row's unit column. In an order it applies only to the field `quantity`.
    fn row_unit(&self, field: &str) -> Option<String> {
        self.given_text("unit")
            .filter(|_| field == "quantity" || self.sheet != SheetKind::Orders)
    }

    /// What follows the number of a cell, if it can be a unit.
    fn unit_word(&self, field: &str) -> Option<String> {
        let (digits, word) = values::split_unit(&self.cell(field)?.text);
        let is_word = !word.is_empty() && word.chars().all(|c| c.is_alphabetic() || ". ".contains(c));
        let is_number = digits.ends_with(|c: char| c.is_ascii_digit());
        (is_number && (is_word || Measure::parse(word).is_some())).then(|| word.to_owned())
    }

    /// The unit in which the row counts its goods, as written. A package goes before any other.
    pub(in crate::files) fn counted_unit(&self) -> Option<Measure> {
        let field = self.quantity_field();
        let words = [self.unit_word(field), self.row_unit(field)].into_iter().flatten();
        let units = words.filter_map(|word| Measure::parse(&word));
        units
            .chain(self.header_unit(field))
            .min_by_key(|unit| !unit.is_package())
    }

    /// Whether the quantity or the price is in cartons, and the row does not say what they hold.
    pub(in crate::files) fn counts_usual_cartons(&self) -> bool {
        let mut prices = ["price", "gross_price", "list_price"].into_iter();
        let has_cartons = self.counted_unit() == Some(Measure::CARTON)
            || prices.any(|field| self.stated_per(field).is_some_and(Per::is_carton));
        has_cartons && self.given_text("per_carton").is_none()
    }

    /// What the package holds that a price is for.
    pub(super) fn priced_package(&mut self, field: &'static str, package: Measure, unit: Unit) -> Option<Measure> {
        if self.counted_unit() == Some(package) {
            return self.quantity_measure(self.quantity_field(), unit);
        }
        let in_row = self.priced_per.get(field).cloned().or(self.given_text("price_unit"));
        let word = in_row.unwrap_or_else(|| self.column(field).to_owned());
        self.goods_unit(field, &word, Some(package), unit)
    }

    /// Asks for a measure in this dimension, such as `24 pcs`. The row is refused until the answer is valid.
    fn ask_size(&mut self, field: &str, topic: &'static str, value: &str, dimension: Dimension) -> Option<Measure> {
        let answer = self.ask(field, topic, value, &[])?;
        let measure = Measure::parse(&answer).filter(|measure| measure.dimension == dimension);
        if measure.is_none() {
            self.answers.reject(topic, value);
            self.ask(field, topic, value, &[]);
        }
        measure
    }

    /// A number. A volume is converted to cubic metres and a count to single things; packages may name their type.
    pub(in crate::files) fn parse_number(&mut self, field: &'static str) -> Option<Decimal> {
        let word = self.unit_word(field);
        let in_header = self.header_unit(field);
        let in_cell = word.as_deref().and_then(Measure::parse);
        let written = in_cell.or(in_header);
        // The unit to convert to. Single items such as pairs stay as written.
        let target = match (field, written) {
            ("quantity" | "per_carton", Some(unit)) if unit.is_single_item() => written,
            ("quantity" | "per_carton", _) => self
                .text("unit")
                .and_then(|unit| Measure::parse(&unit))
                .or(Some(Measure::PIECE)),
            _ if field.contains("days") => Measure::parse("days"),
            _ if field.starts_with("volume") => Some(Measure::of(Unit::MTQ)),
            _ => in_header,
        };
        // A word after the number is accepted only if it can be converted, or names the type of packages.
        let is_known = field == "packages"
            || in_cell
                .zip(target)
                .is_some_and(|(unit, target)| unit.ratio(target).is_some());
        let (number, _) = self.parse_amount(field, |rest| {
            (rest.is_empty() || (word.is_some() && is_known)).then_some(1)
        })?;
        let Some((written, target)) = written.zip(target).filter(|_| field != "packages") else {
            return Some(number);
        };
        let converted = written.convert(number, target);
        if converted.is_none() {
            self.discard_cell(field, &self.text(field)?, "import.not-a-number");
        }
        converted
    }

    /// The unit that a word stands for in a row of a product. What a carton holds depends on the product.
    fn goods_unit(&mut self, field: &str, word: &str, known: Option<Measure>, unit: Unit) -> Option<Measure> {
        let own = Measure::of(unit);
        if known.is_some_and(|unit| !unit.is_package()) {
            return known;
        }
        // A row of an order may itself say what this package holds.
        let per = self.conventions.header("per_carton").and_then(|header| header.per);
        if self.sheet == SheetKind::Orders
            && field != "per_carton"
            && known == Some(per.and_then(|per| per.unit).unwrap_or(Measure::CARTON))
            && let Some(stated) = self.stated_carton(unit)
        {
            return Some(stated);
        }
        // An unknown word or an inner package may mean the same for all products, so that is asked first.
        if known.is_none_or(Measure::is_inner_package) {
            let answer = self.ask_with(field, unit_question(word))?;
            match Measure::parse(&answer) {
                Some(unit) if unit.dimension == own.dimension => return Some(unit),
                None if answer != BY_PRODUCT => {
                    self.answers.reject("unit", word);
                    return self.ask_with(field, unit_question(word)).and(None);
                }
                _ => {}
            }
        }
        let product = self.text("product").or_else(|| self.text("name")).unwrap_or_default();
        let topic = "unit-of-product";
        let value = format!("{word} – {product}");
        // The usual carton applies unless the user has given another size, which then gets a warning.
        let usual = self
            .usual_carton
            .filter(|usual| known == Some(Measure::CARTON) && usual.dimension == own.dimension);
        if usual.is_some() && !self.answers.has_answer(&question_id(topic, &value)) {
            return usual;
        }
        let answered = self.ask_size(field, topic, &value, own.dimension)?;
        if let Some(usual) = usual.filter(|usual| *usual != answered) {
            // The price reads the unit again, and one warning is enough.
            self.usual_carton = None;
            let count = usual.convert(Decimal { digits: 1, scale: 0 }, own)?;
            self.warn(field, &count.to_text(), "import.carton-differs");
        }
        Some(answered)
    }

    /// The unit in which a row counts a product that is kept in `unit`. Its cell, its unit column and its header must
    /// not contradict each other.
    pub(super) fn quantity_measure(&mut self, field: &'static str, unit: Unit) -> Option<Measure> {
        let own = Measure::of(unit);
        let in_row = [(field, self.unit_word(field)), ("unit", self.row_unit(field))];
        let in_row = in_row
            .into_iter()
            .filter_map(|(at, word)| Some((at, Measure::parse(word.as_ref()?), word?)));
        let mut stated: Vec<_> = in_row.collect();
        // A header has one word for all rows, so its pieces are also pairs and sets.
        let in_header = self.header_unit(field).map(|unit| {
            let is_general = own.is_single_item() || (field == "per_carton" && !stated.is_empty());
            if unit == Measure::PIECE && is_general {
                own
            } else {
                unit
            }
        });
        if in_header.is_some() && stated.iter().all(|(_, known, _)| *known != in_header) {
            stated.push((field, in_header, self.column(field).to_owned()));
        }
        // Every stated unit must be of the product's dimension, and equal to the first.
        let mut first: Option<(Measure, String)> = None;
        for (at, known, word) in stated {
            let measure = self.goods_unit(at, &word, known, unit)?;
            if measure.dimension != own.dimension {
                let value = self.text(at).filter(|text| text.contains(&word)).unwrap_or(word);
                self.add_error(at, &value, "import.unit-differs");
                return None;
            }
            let (earlier, other) = first.get_or_insert_with(|| (measure, word.clone()));
            if *earlier != measure {
                self.push_error(Remark::new(field, other, "import.units-contradict").with_stored(word));
                return None;
            }
        }
        Some(first.map_or(own, |(measure, _)| measure))
    }

    /// A quantity above zero, converted to the `unit` of its product.
    pub(in crate::files) fn parse_quantity(&mut self, field: &'static str, unit: Unit) -> Option<Quantity> {
        let has_unit = self.unit_word(field).is_some();
        let (number, _) = self.parse_amount(field, |rest| (rest.is_empty() || has_unit).then_some(1))?;
        let own = Measure::of(unit);
        let code = match self.quantity_measure(field, unit)?.convert(number, own) {
            Some(number) if own.is_single_item() && number.scale > 0 => "import.not-whole",
            Some(Decimal { digits: value, scale }) if value > 0 => return Some(Quantity { value, scale, unit }),
            _ => "import.bad-number",
        };
        self.add_error(field, &self.text(field)?, code);
        None
    }

    /// Like [`Self::parse_quantity`], in millionths of the unit, for a figure that may be zero or negative.
    pub(in crate::files) fn parse_balance(&mut self, field: &'static str, unit: Unit) -> Option<i64> {
        let text = self.text(field)?;
        let size = text.trim_start_matches(['-', '−']).trim_start();
        let digits = values::split_unit(size).0;
        if digits.contains('0') && digits.chars().all(|c| "0., ".contains(c)) {
            return Some(0);
        }
        // `parse_quantity` accepts only positive figures, so the cell loses its sign while it is parsed.
        if !size.is_empty() {
            size.clone_into(&mut self.cells.get_mut(field)?.text);
        }
        let amount = self.parse_quantity(field, unit).map(|size| size.millionths_in(unit));
        text.clone_into(&mut self.cells.get_mut(field)?.text);
        amount.map(|amount| if size == text { amount } else { -amount })
    }

    /// A weight in micrograms, and whether its unit is metric. The unit is that of the cell, else of the row and the
    /// header, else of the field.
    pub(in crate::files) fn parse_mass(&mut self, field: &'static str) -> Option<(i128, bool)> {
        let text = self.text(field)?;
        let word = self.unit_word(field);
        let (number, _) = self.parse_amount(field, |rest| (rest.is_empty() || word.is_some()).then_some(1))?;
        let in_header = self.header_unit(field).filter(|_| word.is_none());
        // Shops export grams beside the unit in which they show them.
        let in_row = self
            .given_text("net_unit")
            .filter(|_| field != "net_g" && number.digits > 0);
        // A weight per item (`…_each`) whose header has a unit ignores the row's unit.
        let in_row = in_row.filter(|_| in_header.is_none() || !field.ends_with("_each"));
        let written = match word.or(in_row) {
            Some(word) => {
                let unit =
                    Measure::parse(&word).or_else(|| self.ask_size(field, "weight-unit", &word, Dimension::Mass))?;
                if in_header.is_some_and(|other| other != unit) {
                    let header = self.column(field).to_owned();
                    self.push_error(Remark::new(field, &word, "import.units-contradict").with_stored(header));
                    return None;
                }
                Some(unit)
            }
            None => in_header,
        };
        let usual = if field == "net_g" { GRAM } else { KILOGRAM };
        let Some(size) = written.map_or(Some(usual), |unit| unit.size_in(Dimension::Mass)) else {
            self.discard_cell(field, &text, "import.not-a-number");
            return None;
        };
        let micrograms = i128::from(number.digits) * size / 10_i128.pow(u32::from(number.scale));
        Some((micrograms, size % GRAM == 0))
    }

    /// A weight in kilograms.
    pub(in crate::files) fn parse_kilograms(&mut self, field: &'static str) -> Option<Decimal> {
        let kilograms = Decimal::kilograms_from_micrograms(self.parse_mass(field)?.0);
        if kilograms.is_none() {
            self.discard_cell(field, &self.text(field)?, "import.not-a-number");
        }
        kilograms
    }
}
