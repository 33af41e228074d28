//! Fills and checks the cells of each product: commodity code, name, declaration elements and statutory units.
//!
//! China's commodity code has ten digits, and fixes one or two *statutory units* in which the goods are counted; a
//! factor converts the sales unit to each. *Elements* are the properties that customs asks for, joined by `|`. Regime
//! 0110 is general trade. Under 1210 goods leave a bonded zone, and `BookItem` is their number in its customs book.

use super::Issues;
use super::boxes::{grams, too_long};
use super::remembered::{ProductDeclaration, wire_name};
use super::types::DeclarationRow;
use crate::cases::codes::{is_digits, tidy, unit_code, unit_name};
use crate::cases::form_details::{Boxes, Cells, UNITS, statutory_units, text_of};
use crate::cases::types::{DeclarationBox, DeclarationCell as C};
use crate::trade_documents::DeclaredLine;
use base::convert::in_language;
use base::error::{ErrorCode, UserError};
use base::i18n::Language;
use formats::decimal::Decimal;
use formats::spelling::is_han;
use std::collections::BTreeMap;
use systems::customs::records::Regime;
use systems::shared::places;
use systems::view::ProductView;

/// Characters of a cell, as the messages limit name and elements.
const MAX_CHARS: usize = 250;

/// One product's row in the grid of a draft.
pub(super) struct Row {
    pub(super) shown: DeclarationRow,
    /// The cells that follow from the product's record.
    proposed: Cells,
    /// The cells that the records of the shipment lack.
    pub(super) lacking: Vec<C>,
    stored: Option<ProductDeclaration>,
    /// The product's present tariff code and unit, to compare with those under which `stored` was entered.
    basis: String,
    hs: Option<String>,
}

/// What is known of a product before the user enters anything.
pub(super) struct Known<'a> {
    pub(super) product: &'a ProductView,
    /// The leading digits of the product's tariff code that are valid in China.
    pub(super) code: Option<String>,
    pub(super) lacking: Vec<C>,
    /// Its cells in the filing that is amended.
    pub(super) earlier: Option<Cells>,
    pub(super) stored: Option<ProductDeclaration>,
}

impl Row {
    /// Fills the cells from four sources, each overriding the one before: the product's record, the amended filing, the
    /// remembered cells and the user's input.
    pub(super) fn new(known: Known<'_>, mut shown: DeclarationRow, typed: Option<&Cells>, boxes: &Boxes) -> Self {
        let product = known.product;
        let code = product
            .tariff
            .clone()
            .or_else(|| product.hs.clone())
            .unwrap_or_default();
        let basis = format!("{code} {:?}", product.unit);
        let proposed = Cells::from([
            (C::Code, known.code.unwrap_or_default()),
            (C::Name, tidy(in_language(&product.name, Language::Zh))),
            (C::Origin, String::new()),
        ]);
        let mut cells = proposed.clone();
        // Remembered cells are newer than the amended filing, and only they show whether the product has changed.
        let earlier = known.earlier.into_iter().flatten();
        cells.extend(earlier.filter(|(cell, _)| known.stored.is_none() || is_per_shipment(*cell)));
        if let Some(stored) = &known.stored {
            // A corrected tariff code or unit invalidates the remembered commodity code and statutory units.
            let is_valid = |cell: C| stored.basis == basis || matches!(cell, C::Name | C::Elements | C::BookItem);
            cells.extend(stored.cells.clone().into_iter().filter(|(cell, _)| is_valid(*cell)));
        }
        cells.extend(typed.into_iter().flatten().map(|(cell, text)| (*cell, tidy(text))));
        cells.retain(|cell, _| !is_per_shipment(*cell) || known.lacking.contains(cell));
        normalise(&mut cells, boxes);
        shown.cells = cells;
        Self {
            shown,
            proposed,
            lacking: known.lacking,
            stored: known.stored,
            basis,
            hs: product.hs.clone(),
        }
    }

    pub(super) fn cell(&self, cell: C) -> &str {
        text_of(&self.shown.cells, cell)
    }

    /// The details to remember for the product's next declaration: the cells that its record does not give anyway.
    /// `None` if they are stored already.
    pub(super) fn changed_details(&self) -> Option<ProductDeclaration> {
        let mut cells = self.shown.cells.clone();
        cells.retain(|cell, text| !is_per_shipment(*cell) && self.proposed.get(cell) != Some(&*text));
        let details = ProductDeclaration {
            basis: self.basis.clone(),
            cells,
        };
        let is_same = (self.stored.as_ref()).map_or(details.cells.is_empty(), |stored| *stored == details);
        (!is_same).then_some(details)
    }

    /// Reports what is missing or malformed. `line` is one of the product's lines.
    pub(super) fn check(&self, at: usize, line: &DeclaredLine, regime: Regime, issues: &mut Issues) {
        let field = |cell: C| format!("goods.{at}.{}", wire_name(cell));
        let required = [C::Code, C::Name, C::Elements, C::FirstUnit];
        for cell in required.iter().chain(&self.lacking) {
            if self.cell(*cell).is_empty() {
                issues.problems.push(ErrorCode::DeclarationMissing.at(&field(*cell)));
            }
        }
        for (cell, text) in &self.shown.cells {
            let error = fault(*cell, text, regime);
            issues.problems.extend(error.map(|error| error.at(&field(*cell))));
        }
        if let Some(Err(error)) = statutory_units(&self.shown.cells, line).map(|units| units.measures(line, "")) {
            let cell = match error.field.as_str() {
                ".first.factor" => C::FirstFactor,
                ".second.factor" => C::SecondFactor,
                _ => C::SecondUnit,
            };
            issues.problems.push(UserError::from(error).at(&field(cell)));
        }
        let code = self.cell(C::Code);
        // A complete code that does not continue the product's HS code may be a slip or a deliberate choice.
        if let Some(hs) = &self.hs
            && is_digits(code, 10..=10)
            && !code.starts_with(hs.as_str())
        {
            let warning = ErrorCode::DeclarationOtherCode.with("hs", hs);
            issues.warnings.push(warning.at(&field(C::Code)));
        }
        let name = self.cell(C::Name);
        if !name.is_empty() && !name.chars().any(is_han) {
            let warning = ErrorCode::DeclarationNotChinese.with("value", name);
            issues.warnings.push(warning.at(&field(C::Name)));
        }
        if regime == Regime::Cn1210 && self.cell(C::BookItem).is_empty() {
            let warning = ErrorCode::DeclarationForMessages.at(&field(C::BookItem));
            issues.warnings.push(warning);
        }
    }
}

/// Whether a cell describes one shipment. It can be entered only if the records lack it, and is not remembered.
const fn is_per_shipment(cell: C) -> bool {
    matches!(cell, C::Net | C::Origin)
}

/// Brings cells into the form in which they are printed, and drops empty ones.
fn normalise(cells: &mut Cells, boxes: &Boxes) {
    if let Some(code) = cells.get_mut(&C::Code) {
        code.retain(|c| !matches!(c, '.' | ' '));
    }
    if let Some(origin) = cells.get_mut(&C::Origin) {
        origin.make_ascii_uppercase();
    }
    // Tariff books write both units in one column.
    let first = text_of(cells, C::FirstUnit).to_owned();
    if let Some((first, second)) = first.split_once(['/', '／']) {
        cells.extend([(C::FirstUnit, tidy(first)), (C::SecondUnit, tidy(second))]);
    }
    for (unit, _) in UNITS {
        let text = text_of(cells, unit);
        let name = match unit_code(text) {
            Some(code) => unit_name(&code),
            // Both mean "none".
            None if matches!(text, "无" | "-") => String::new(),
            None => text.to_owned(),
        };
        cells.insert(unit, name);
    }
    let elements = complete_elements(text_of(cells, C::Elements), boxes);
    cells.insert(C::Elements, elements);
    cells.retain(|_, text| !text.is_empty());
}

/// Splits declaration elements such as `0|2|cotton` into brand type (0 to 4), tariff preference (0 to 2) and the rest.
fn split_elements(elements: &str) -> Option<(&str, &str, &str)> {
    let (brand, rest) = elements.split_once('|')?;
    let (preference, rest) = rest.split_once('|')?;
    let are_codes = matches!(
        (brand.as_bytes(), preference.as_bytes()),
        ([b'0'..=b'4'], [b'0'..=b'2'])
    );
    are_codes.then_some((brand, preference, rest))
}

/// Puts brand type and preference in front. The brand type is the product's own; the preference depends on the
/// destination, so one that is chosen for the declaration replaces the remembered one.
fn complete_elements(elements: &str, boxes: &Boxes) -> String {
    let parts: Vec<&str> = elements.split(['|', '｜']).map(str::trim).collect();
    let elements = parts.join("|");
    let chosen = |name: DeclarationBox| boxes.get(&name).map(String::as_str);
    let brand = chosen(DeclarationBox::BrandType);
    let preference = chosen(DeclarationBox::Preference);
    match (split_elements(&elements), brand.zip(preference)) {
        (Some((brand, own, rest)), _) => format!("{brand}|{}|{rest}", preference.unwrap_or(own)),
        (None, Some((brand, preference))) if !elements.is_empty() => format!("{brand}|{preference}|{elements}"),
        (None, _) => elements.clone(),
    }
}

/// The tariff fixes the units of a code, so a product without any gets those of another with the same code.
pub(super) fn share_units(rows: &mut [Row]) {
    let mut by_code = BTreeMap::new();
    for row in rows.iter().filter(|row| !row.cell(C::FirstUnit).is_empty()) {
        let units = UNITS.map(|(unit, _)| (unit, row.cell(unit).to_owned()));
        by_code.entry(row.cell(C::Code).to_owned()).or_insert(units);
    }
    by_code.retain(|code, _| is_digits(code, 10..=10));
    for row in rows.iter_mut().filter(|row| row.cell(C::FirstUnit).is_empty()) {
        let units = by_code.get(row.cell(C::Code)).cloned().into_iter().flatten();
        row.shown.cells.extend(units.filter(|(_, name)| !name.is_empty()));
    }
}

fn fault(cell: C, text: &str, regime: Regime) -> Option<UserError> {
    if let Some(error) = too_long(text, MAX_CHARS) {
        return Some(error);
    }
    let (is_good, code) = match cell {
        C::Code => (is_digits(text, 10..=10), ErrorCode::DeclarationCode),
        C::Elements if regime == Regime::Cn0110 => (split_elements(text).is_some(), ErrorCode::DeclarationBrandType),
        C::FirstUnit | C::SecondUnit => (unit_code(text).is_some(), ErrorCode::DeclarationUnit),
        C::FirstFactor | C::SecondFactor => (Decimal::parse(text).is_ok(), ErrorCode::DeclarationNumber),
        C::Net => (grams(text).is_some(), ErrorCode::DeclarationNumber),
        C::Origin => (places::country_name(text).is_some(), ErrorCode::DeclarationOrigin),
        C::Name | C::Elements | C::BookItem => return None,
    };
    (!is_good).then(|| code.with("value", text))
}

/// The cells that the grid shows: the usual ones, and others where a product needs or has them.
pub(super) fn columns(rows: &[Row], regime: Regime, issues: &Issues) -> Vec<C> {
    let is_needed = |cell: &C| {
        let ending = format!(".{}", wire_name(cell));
        let mut fields = issues.problems.iter().filter_map(|problem| problem.field.as_deref());
        fields.any(|field| field.ends_with(&ending)) || rows.iter().any(|row| !row.cell(*cell).is_empty())
    };
    let mut columns = vec![C::Code, C::Name, C::Elements, C::FirstUnit, C::SecondUnit];
    let others = [C::FirstFactor, C::SecondFactor, C::Net, C::Origin];
    columns.extend(others.into_iter().filter(is_needed));
    if regime == Regime::Cn1210 {
        columns.push(C::BookItem);
    }
    columns
}
