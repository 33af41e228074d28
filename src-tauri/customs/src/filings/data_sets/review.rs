//! Compares a declaration with a data set: which elements it lacks, and which have a wrong form.

use super::elements::{self, Column, Form, Row, Values};
use crate::checks::are_vague;
use crate::filings::types::DataElement;
use crate::messages::eu::Declaration;
use crate::packs::Packs;
use base::error::{ErrorCode, UserError};
use systems::shared::codes::is_eori;
use systems::shared::places::country_name;

/// Digits of an HS subheading, which is all that an entry summary declaration takes.
const HS_DIGITS: usize = 6;

/// All elements of a data set: those of the header, then those of each item.
pub(crate) fn review(declaration: &Declaration, column: Column, packs: &Packs) -> Vec<DataElement> {
    let header = Values::new(&declaration.elements);
    let mut found = Vec::new();
    for row in elements::FILED.iter().chain(elements::ENTERED).chain(elements::DERIVED) {
        let (value, is_needed) = (header.get(row.0), is_needed(row.0, &header, column));
        let is_idle = matches!(row.0, "addition_code" | "deduction_code") && !is_needed && value.is_empty();
        let Some(mut element) = assess(row, column, value, is_needed).filter(|_| !is_idle) else {
            continue;
        };
        if value.is_empty() && is_identified(row.0, &header, column) {
            (element.required, element.problem) = (false, None);
        }
        if row.0 == "representative_status" && represents_itself(&header) {
            element.problem = Some(ErrorCode::FilingsRepresentation.into());
        }
        found.push(element);
    }
    let items: Vec<Values> = declaration.items.iter().map(|item| Values::new(item)).collect();
    let descriptions: Vec<&str> = items.iter().map(|item| item.get("description")).collect();
    for (number, (item, is_vague)) in (1_u32..).zip(items.iter().zip(are_vague(&descriptions, packs))) {
        for row in elements::FILED_ITEM.iter().chain(elements::DERIVED_ITEM) {
            let value = match (row.0, item.get(row.0)) {
                ("procedures", "") => header.get(row.0),
                ("tariff", code) if column == Column::Ens => code.get(..HS_DIGITS).unwrap_or(code),
                (_, value) => value,
            };
            let Some(mut element) = assess(row, column, value, false) else {
                continue;
            };
            if row.0 == "description" && is_vague && column == Column::Ens && element.problem.is_none() {
                element.problem = Some(ErrorCode::FilingsStopWord.with("value", value));
            }
            element.item = Some(number);
            found.push(element);
        }
    }
    found
}

fn are_same(header: &Values, one: &str, other: &str) -> bool {
    !header.get(one).is_empty() && header.get(one).to_lowercase() == header.get(other).to_lowercase()
}

fn is_importer_declarant(header: &Values) -> bool {
    are_same(header, "declarant_name", "consignee.name") || are_same(header, "declarant_number", "consignee.number")
}

/// A direct representative declares in another's name, and an indirect one in its own.
fn represents_itself(header: &Values) -> bool {
    match header.get("representative_status") {
        "2" => are_same(header, "declarant_number", "representative_number"),
        "3" => is_importer_declarant(header),
        _ => false,
    }
}

/// In a customs declaration an EORI number stands for the name and address of declarant and importer.
fn is_identified(name: &str, header: &Values, column: Column) -> bool {
    let number = match name.split(['.', '_']).next() {
        Some("declarant") => "declarant_number",
        Some("consignee") => "consignee.number",
        _ => return false,
    };
    column != Column::Ens && !header.get(number).is_empty()
}

/// Whether other values make an element necessary.
fn is_needed(name: &str, header: &Values, column: Column) -> bool {
    match name {
        "representative_status" => !is_importer_declarant(header) || !header.get("representative_number").is_empty(),
        "representative_number" => header.get("representative_status") == "2",
        "consignee.number" => column == Column::H1 && header.get("consumer") != "true",
        "addition_code" => has_adjustment(header, "additions"),
        "deduction_code" => has_adjustment(header, "deductions"),
        _ => false,
    }
}

fn has_adjustment(header: &Values, cost: &str) -> bool {
    let mut steps = header.get("adjustments").split(", ");
    steps.any(|step| {
        step.split_once(' ')
            .is_some_and(|(name, amount)| name == cost && amount != "0")
    })
}

fn assess(row: &Row, column: Column, value: &str, is_needed: bool) -> Option<DataElement> {
    let (number, always) = row.number_in(column)?;
    let required = always || is_needed;
    Some(DataElement {
        item: None,
        name: row.0.to_owned(),
        number: number.to_owned(),
        value: value.to_owned(),
        required,
        entered: elements::ENTERED.iter().any(|entered| entered.0 == row.0),
        codes: match row.2 {
            Form::Codes(codes) => codes.iter().map(|code| (*code).to_owned()).collect(),
            _ => Vec::new(),
        },
        compared: elements::is_compared(number),
        problem: match value {
            "" => required.then(|| UserError::relayed("format.missing")),
            _ => form_problem(row.2, value),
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
    };
    let shown: String = value.chars().take(40).collect();
    (!fits).then(|| {
        ErrorCode::FilingsElementForm
            .with("value", shown)
            .with("expected", example)
    })
}
