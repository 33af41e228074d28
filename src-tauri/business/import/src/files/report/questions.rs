//! Builds the questions about ambiguous number or date columns and missing transport modes, and reads the user's
//! answers.

use super::remark::Remark;
use crate::files::types::{ImportOptions, ImportQuestion, ImportReport, RowProblem};
use base::error::{ErrorCode, Result};
use base::i18n::{self, Language};
use formats::cell_value::ImportValue;
use formats::dates::{DateOrder, ParsedDate};
use formats::values::{self, DecimalMark};
use formats::vocabulary;
use systems::shared::goods::Mode;

const DECIMAL_MARKS: [(&str, DecimalMark); 2] = [("point", DecimalMark::Dot), ("comma", DecimalMark::Comma)];
const DATE_ORDERS: [(&str, DateOrder); 3] = [
    ("dmy", DateOrder::Dmy),
    ("mdy", DateOrder::Mdy),
    ("ymd", DateOrder::Ymd),
];
pub(in crate::files) const MODES: [&str; 5] = ["rail", "sea", "air", "road", "barge"];
/// The currencies offered for orders that state none.
pub(in crate::files) const CURRENCIES: [&str; 4] = ["USD", "EUR", "CNY", "GBP"];
/// The Incoterms offered for orders that state none.
pub(in crate::files) const INCOTERMS: [&str; 11] = [
    "EXW", "FCA", "FAS", "FOB", "CFR", "CIF", "CPT", "CIP", "DAP", "DPU", "DDP",
];
/// The answers to what a weight in a packing list stands for.
pub(in crate::files) const WEIGHTS: [&str; 2] = ["per-row", PER_CARTON];
pub(in crate::files) const PER_CARTON: &str = "per-carton";
/// Marks a row that states no mode, among its warnings. [`mode_question`] takes it out of the report.
pub(in crate::files) const MODE_UNSTATED: &str = "mode-unstated";

/// The error of a row that leaves out a field for which nothing can stand in. Its message names the option that gives it.
pub(in crate::files) fn unstated(field: &str) -> Remark {
    let topic = match field {
        "mode" => "no-mode",
        "weights" => "no-weights",
        _ => "no-value",
    };
    Remark::open_question(field, topic, "", field)
}

/// Refuses a format that does not exist.
pub(in crate::files) fn check(options: &ImportOptions) -> Result<()> {
    let exists = |format: &str| {
        DECIMAL_MARKS.iter().any(|(name, _)| *name == format) || DATE_ORDERS.iter().any(|(name, _)| *name == format)
    };
    let fits = |field: &str, format: &str| match field {
        "mode" => MODES.contains(&format),
        "currency" => CURRENCIES.contains(&format),
        "incoterm" => INCOTERMS.contains(&format),
        "weights" => WEIGHTS.contains(&format),
        _ => exists(format),
    };
    match options
        .formats
        .iter()
        .flatten()
        .find(|(field, format)| !fits(field, format))
    {
        Some((field, mode)) if field == "mode" => Err(ErrorCode::ImportModeUnknown.at("formats").with("value", mode)),
        Some((_, format)) => Err(ErrorCode::ImportNoSuchFormat.at("formats").with("value", format)),
        None => Ok(()),
    }
}

/// The format chosen for a field, else for all fields of its kind.
fn chosen_answer<T: Copy>(
    options: &ImportOptions,
    keys: [&str; 2],
    formats: &[(&'static str, T)],
) -> Option<(&'static str, T)> {
    let name = keys.iter().find_map(|key| options.formats.as_ref()?.get(*key))?;
    formats.iter().find(|(known, _)| known == name).copied()
}

/// The decimal mark chosen for a field.
pub(in crate::files) fn chosen_decimal_mark(options: &ImportOptions, field: &str) -> Option<DecimalMark> {
    chosen_answer(options, [field, "numbers"], &DECIMAL_MARKS).map(|(_, mark)| mark)
}

/// The order of day and month chosen for a field.
pub(in crate::files) fn chosen_order(options: &ImportOptions, field: &str) -> Option<DateOrder> {
    chosen_answer(options, [field, "dates"], &DATE_ORDERS).map(|(_, order)| order)
}

/// The mode chosen for the rows that state none.
pub(in crate::files) fn chosen_mode(options: &ImportOptions) -> Option<Mode> {
    vocabulary::parse_mode(options.formats.as_ref()?.get("mode")?)
}

/// Asks once for all new shipments without a mode. Stored shipments keep theirs.
pub(in crate::files) fn mode_question(report: &mut ImportReport, options: &ImportOptions) -> Option<ImportQuestion> {
    if report.doubtful.iter().all(|problem| problem.code != MODE_UNSTATED) {
        return None;
    }
    let chosen = options.formats.as_ref().and_then(|formats| formats.get("mode"));
    report.doubtful.retain(|problem| problem.code != MODE_UNSTATED);
    let read = |name: &str| Some((name.to_owned(), ImportValue::Mode(vocabulary::parse_mode(name)?)));
    let readings = MODES.into_iter().filter_map(read).collect();
    Some(build_question("mode", "", "", readings, chosen.map(String::as_str)))
}

fn build_question(
    field: &str,
    column: &str,
    example: &str,
    readings: Vec<(String, ImportValue)>,
    chosen: Option<&str>,
) -> ImportQuestion {
    ImportQuestion {
        field: field.to_owned(),
        column: column.to_owned(),
        example: example.to_owned(),
        chosen: chosen
            .filter(|name| readings.iter().any(|(offered, _)| offered == name))
            .map(str::to_owned),
        readings,
    }
}

/// Asks about the first cell whose value depends on the decimal mark.
pub(in crate::files) fn number_question<'a>(
    field: &str,
    column: &str,
    mut cells: impl Iterator<Item = &'a String>,
    options: &ImportOptions,
) -> Option<ImportQuestion> {
    cells.find_map(|cell| {
        let read = |(name, point): &(&str, DecimalMark)| {
            let (digits, _unit) = values::split_unit(cell);
            let number = values::parse_decimal(digits, *point)?;
            Some(((*name).to_owned(), ImportValue::Number(number.to_text())))
        };
        let readings: Vec<_> = DECIMAL_MARKS.iter().filter_map(read).collect();
        let chosen = chosen_answer(options, [field, "numbers"], &DECIMAL_MARKS).map(|(name, _)| name);
        matches!(&readings[..], [(_, with_point), (_, with_comma)] if with_point != with_comma)
            .then(|| build_question(field, column, cell, readings, chosen))
    })
}

/// Asks about a date that these orders do not agree on. Where no order fits the whole column, all are offered.
pub(in crate::files) fn date_question(
    field: &str,
    column: &str,
    (text, date): (&str, ParsedDate),
    orders: &[DateOrder],
    options: &ImportOptions,
) -> ImportQuestion {
    let offered = DATE_ORDERS
        .iter()
        .filter(|(_, order)| orders.is_empty() || orders.contains(order));
    let read = |(name, order): &(&str, DateOrder)| {
        Some(((*name).to_owned(), ImportValue::Day(date.day(&[*order])?.to_string())))
    };
    let chosen = chosen_answer(options, [field, "dates"], &DATE_ORDERS).map(|(name, _)| name);
    build_question(field, column, text, offered.filter_map(read).collect(), chosen)
}

/// Rewrites warnings about ambiguous cells to name the column and the CLI flags that resolve them.
pub(in crate::files) fn explain_warnings(
    questions: &[ImportQuestion],
    language: Language,
    warnings: &mut [RowProblem],
) {
    for problem in warnings {
        let flag = match problem.code.as_str() {
            "import.number-ambiguous" => "--decimal",
            "import.date-ambiguous" => "--date-order",
            _ => continue,
        };
        let is_open = |question: &&ImportQuestion| question.field == problem.field && question.chosen.is_none();
        if let Some(question) = questions.iter().find(is_open) {
            let flags = question
                .readings
                .iter()
                .map(|(format, _)| format!("{flag} {}={format}", question.field));
            let flags = flags.collect::<Vec<_>>().join(" | ");
            let values = [
                ("column", question.column.as_str()),
                ("value", &problem.value),
                ("flags", &flags),
            ];
            problem.reason = i18n::translate(language, "import.format-needed", &values);
        }
    }
}
