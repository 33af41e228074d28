//! Compares a declaration with a data set: which elements it lacks, and which have a wrong form.
//!
//! The data sets (`Column`) are H1, the full import declaration, H7 for low values, and the entry summary (`Ens`) that
//! precedes arrival. An element is required always, or because of other values. A `Measure` is a law, such as the
//! carbon border adjustment, that demands a document code for the goods it covers.

use super::elements::{self, Column, DIRECT_REPRESENTATION, Form, INDIRECT_REPRESENTATION, Row, Values};
use super::measures::Measure;
use super::types::DataElement;
use super::wco::danish;
use crate::checks::are_vague;
use crate::messages::eu::Declaration;
use crate::packs::Packs;
use base::error::{ErrorCode, UserError};
use formats::tax_numbers::{is_eu_member, vat_state};
use systems::shared::codes::is_eori;
use systems::shared::places::country_name;

/// Digits of an HS subheading, which is all that an entry summary declaration takes.
const HS_DIGITS: usize = 6;

/// All elements of a data set: those of the header, then those of each item.
pub(crate) fn review(declaration: &Declaration, column: Column, packs: &Packs) -> Vec<DataElement> {
    let header = Values::new(&declaration.elements);
    let items: Vec<Values> = declaration.items.iter().map(|item| Values::new(item)).collect();
    let mut found = review_header(&header, &items, column);
    found.extend(review_items(&header, &items, column, packs));
    // An office's code begins with its country, and Denmark's schemas demand more than the EU does.
    if column != Column::Ens && header.get("office").starts_with("DK") {
        add_danish_demands(&mut found, &header, &items);
    }
    found
}

fn review_header(header: &Values, items: &[Values], column: Column) -> Vec<DataElement> {
    let mut found = Vec::new();
    for row in elements::FILED.iter().chain(elements::ENTERED).chain(elements::DERIVED) {
        let Row(name, ..) = *row;
        let value = header.get(name);
        let is_needed = match Measure::with_element(name) {
            Some(measure) if !items.iter().any(|item| measure.covers(item, header)) => continue,
            Some(measure) => measure.needs(name, header),
            None => is_needed(name, header, column),
        };
        // These codes name an adjustment of the customs value, so they are not offered without one.
        if matches!(name, "addition_code" | "deduction_code") && !is_needed && value.is_empty() {
            continue;
        }
        let Some(mut element) = assess(row, column, value, is_needed) else {
            continue;
        };
        if value.is_empty() && is_identified(name, header, column) {
            element.required = false;
            element.problem = None;
        }
        if name == "representative_status" && represents_itself(header) {
            element.problem = Some(ErrorCode::FilingsRepresentation.into());
        }
        if name == "declarant_country" && element.problem.is_none() && is_declarant_abroad(header) {
            element.problem = Some(ErrorCode::FilingsDeclarantAbroad.with("value", value));
        }
        found.push(element);
    }
    found
}

fn review_items(header: &Values, items: &[Values], column: Column, packs: &Packs) -> Vec<DataElement> {
    let mut found = Vec::new();
    let descriptions: Vec<&str> = items.iter().map(|item| item.get("description")).collect();
    // Only the entry summary refuses vague descriptions (the EU's "stop words").
    let vague = match column {
        Column::Ens => are_vague(&descriptions, packs),
        _ => vec![false; items.len()],
    };
    for (number, (item, is_vague)) in (1_u32..).zip(items.iter().zip(vague)) {
        for row in elements::FILED_ITEM.iter().chain(elements::DERIVED_ITEM) {
            let Row(name, ..) = *row;
            let value = match (name, item.get(name)) {
                // An item without procedure codes of its own takes the header's.
                ("procedures", "") => header.get(name),
                ("tariff", code) if column == Column::Ens => code.get(..HS_DIGITS).unwrap_or(code),
                (_, value) => value,
            };
            let is_needed_by_other_values = false;
            let Some(mut element) = assess(row, column, value, is_needed_by_other_values) else {
                continue;
            };
            if name == "description" && is_vague && element.problem.is_none() {
                element.problem = Some(ErrorCode::FilingsStopWord.with("value", value));
            }
            element.item = Some(number);
            found.push(element);
        }
    }
    found
}

/// The elements that keep a declaration from being valid under Denmark's schemas, whichever office it names.
pub(crate) fn danish_problems(declaration: &Declaration, packs: &Packs) -> Vec<DataElement> {
    let mut reviewed = review(declaration, declaration.data_set.into(), packs);
    // An empty element matters here only if Denmark demands it, which is added below.
    for gap in reviewed.iter_mut().filter(|element| element.value.is_empty()) {
        gap.problem = None;
    }
    let items: Vec<Values> = declaration.items.iter().map(|item| Values::new(item)).collect();
    add_danish_demands(&mut reviewed, &Values::new(&declaration.elements), &items);
    reviewed.retain(|element| element.problem.is_some());
    reviewed
}

fn add_danish_demands(all: &mut [DataElement], header: &Values, items: &[Values]) {
    for element in all {
        let is_needed = danish::needs(&element.name, header, items);
        element.required |= is_needed;
        let wrong = |example: &str| wrong_form(&element.value, example);
        let problem = match element.name.as_str() {
            _ if element.value.is_empty() => is_needed.then(|| UserError::relayed("format.missing")),
            "location" if !header.get("location_qualifier").is_empty() => danish::location_example(header).map(wrong),
            "tariff" if element.value.len() < HS_DIGITS => Some(wrong("630231")),
            "merchant" | "manufacturer" | "standard" => {
                let item = (1_u32..).zip(items).find(|(number, _)| element.item == Some(*number));
                let identifiers = item.map(|(_, item)| item.all(&element.name)).unwrap_or_default();
                identifiers.into_iter().find_map(|id| form_problem(Form::Text(70), id))
            }
            _ => None,
        };
        element.problem = element.problem.take().or(problem);
    }
}

fn are_same(header: &Values, one: &str, other: &str) -> bool {
    !header.get(one).is_empty() && header.get(one).to_lowercase() == header.get(other).to_lowercase()
}

fn is_importer_declarant(header: &Values) -> bool {
    are_same(header, "declarant_name", "consignee.name") || are_same(header, "declarant_number", "consignee.number")
}

/// A declarant is established in the customs territory (Union Customs Code, Article 170(2)), or in Northern Ireland.
fn is_declarant_abroad(header: &Values) -> bool {
    let country = header.get("declarant_country");
    !country.is_empty() && !is_eu_member(vat_state(country)) && !header.get("declarant_number").starts_with("XI")
}

/// A direct representative declares in another's name, and an indirect one in its own.
fn represents_itself(header: &Values) -> bool {
    match header.get("representative_status") {
        DIRECT_REPRESENTATION => are_same(header, "declarant_number", "representative_number"),
        INDIRECT_REPRESENTATION => is_importer_declarant(header),
        _ => false,
    }
}

/// In a customs declaration an EORI number stands for the name and address of declarant and importer, and a
/// UN/LOCODE for the place of delivery.
fn is_identified(name: &str, header: &Values, column: Column) -> bool {
    let number = match name.split(['.', '_']).next() {
        Some("declarant") => "declarant_number",
        Some("consignee") => "consignee.number",
        Some("delivery") => "delivery_locode",
        _ => return false,
    };
    column != Column::Ens && !header.get(number).is_empty()
}

/// Whether other values make an element necessary.
fn is_needed(name: &str, header: &Values, column: Column) -> bool {
    match name {
        // Whoever declares another firm's import is its representative.
        "representative_status" => !is_importer_declarant(header) || !header.get("representative_number").is_empty(),
        "representative_number" => header.get("representative_status") == DIRECT_REPRESENTATION,
        // Consumers have no EORI number.
        "consignee.number" => column == Column::H1 && header.get("consumer") != "true",
        "conveyance_type" => !header.get("conveyance").is_empty(),
        "addition_code" => header.has_adjustment("additions"),
        "deduction_code" => header.has_adjustment("deductions"),
        _ => false,
    }
}

fn assess(row: &Row, column: Column, value: &str, is_needed: bool) -> Option<DataElement> {
    let Row(name, .., form) = *row;
    let (number, is_always_required) = row.number_in(column)?;
    let required = is_always_required || is_needed;
    Some(DataElement {
        item: None,
        name: name.to_owned(),
        number: number.to_owned(),
        value: value.to_owned(),
        required,
        entered: elements::ENTERED.iter().any(|Row(entered, ..)| *entered == name),
        codes: match form {
            Form::Codes(codes) => codes.iter().map(|code| (*code).to_owned()).collect(),
            _ => Vec::new(),
        },
        compared: elements::is_compared(number),
        problem: match value {
            "" => required.then(|| UserError::relayed("format.missing")),
            _ => form_problem(form, value),
        },
    })
}

fn form_problem(form: Form, value: &str) -> Option<UserError> {
    let is_code = value
        .bytes()
        .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    let (fits, example) = match form {
        Form::Any => return None,
        Form::Text(most) => {
            let count = value.chars().count();
            let error = UserError::relayed("format.length").with("found", count);
            return (count > most).then(|| error.with("allowed", format!("≤ {most}")));
        }
        Form::Digits(example) => (
            value.len() == example.len() && value.bytes().all(|byte| byte.is_ascii_digit()),
            example,
        ),
        Form::Mask(example) => (is_code && value.len() == example.len(), example),
        Form::Codes(codes) => (codes.contains(&value), codes.first().copied().unwrap_or_default()),
        Form::Country => (country_name(value).is_some(), "CN"),
        Form::Eori => (is_eori(value), "DE123456789012345"),
        Form::Locode => {
            let code = value
                .split_once('-')
                .filter(|_| value.len() <= 17)
                .map_or(value, |(locode, _site)| locode);
            return form_problem(Form::Mask("DEHAM"), code);
        }
        Form::Nature => (
            value.len() <= 2 && value.bytes().all(|byte| byte.is_ascii_digit()),
            "11",
        ),
    };
    (!fits).then(|| wrong_form(value, example))
}

fn wrong_form(value: &str, example: &str) -> UserError {
    let shown: String = value.chars().take(40).collect();
    ErrorCode::FilingsElementForm
        .with("value", shown)
        .with("expected", example)
}
