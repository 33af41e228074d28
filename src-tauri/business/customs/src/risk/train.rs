//! Trains a model: finds the labels, makes features of the other columns, and tries the result on the newest rows.
//!
//! The table holds past declarations. A row's label says whether a control found an offence. A feature is a property of
//! a row that may predict this, such as its origin, or the band (a range between two edges) in which its value lies.

use super::fit::{Fitted, Levels, fit};
use super::model::{FORMAT, Feature, JOINER, Model, Term};
use super::prices::Prices;
use super::table::{Declarations, Field};
use super::types::{RiskModelSummary, RiskTrial};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use formats::decimal::Decimal;
use formats::spelling::{spelling_key, tokenize};
use std::collections::{BTreeMap, BTreeSet};

const MIN_ROWS: usize = 30;
/// Rows needed with an offence, and without.
const MIN_OF_EACH: usize = 5;
const MAX_BANDS: usize = 20;
const MIN_ROWS_PER_BAND: usize = 50;
/// Numbers with no more different values than this, such as rates, are used as they stand.
const MAX_UNBANDED: usize = 64;
const POINTS_PER_LOG_ODDS: f64 = 100.0;

/// Words for the result of a control, the most fitting first. No header with one of them becomes a feature, since its
/// column would give the answer away.
const LABEL_WORDS: &str = "fraud fraudulent illicit offence offense irregular irregularity violation noncompliant label \
    outcome result finding hit penalty seized betrug verstoss beanstandet beanstandung befund treffer ergebnis \
    查获 是否查获 违规 是否违规 欺诈 查验结果 标签";
const YES: &str = "yes y true fraud illicit hit ja j wahr 是 有 查获 违规";
const NO: &str = "no n false ok clean none licit nein falsch 否 无 正常 未查获";
/// Words in the header of a column whose numbers are identifiers, not measurements.
const CODE_WORDS: &str = "id code no nr number nummer 编号 代码";

/// The user's choices for training. Whatever is not chosen is detected from the table.
#[derive(Clone, Debug, Default)]
pub struct TrainOptions {
    /// The header of the labels.
    pub label: Option<String>,
    /// Headers of columns that must not be used, such as those filled in after a control.
    pub ignore: Vec<String>,
    /// Leave out the value per kilogram.
    pub without_unit_price: bool,
}

/// A row's position and whether it had an offence.
pub type Labelled = (usize, bool);

fn has_word(header: &str, words: &str) -> bool {
    let found = tokenize(header);
    words.split_whitespace().any(|word| found.iter().any(|own| own == word))
}

/// The column that holds the result of each control: the one that the user names, or else one with a known header.
fn label_column(table: &Declarations, options: &TrainOptions) -> Result<usize> {
    if let Some(header) = &options.label {
        return table.named(header, "label");
    }
    let keys: Vec<String> = table.columns.iter().map(|column| spelling_key(&column.name)).collect();
    let exact = (LABEL_WORDS.split_whitespace()).find_map(|word| keys.iter().position(|key| key == word));
    let found = exact.or_else(|| {
        table
            .columns
            .iter()
            .position(|column| has_word(&column.name, LABEL_WORDS))
    });
    found.ok_or_else(|| ErrorCode::RiskNoLabel.at("label").with("expected", table.headers()))
}

/// `2026-03-01`, `2026/3/1`, `20260301` or `1.3.2026` as year, month and day.
fn date_key(text: &str) -> Option<[u32; 3]> {
    let numbers = text.split(|c: char| !c.is_ascii_digit()).take(3);
    let numbers: Vec<u32> = numbers.map(|number| number.parse().ok()).collect::<Option<_>>()?;
    match numbers[..] {
        [day] if day > 19_000_000 => Some([day / 10_000, day / 100 % 100, day % 100]),
        [year, month, day] if year > 31 => Some([year, month, day]),
        [day, month, year] if text.contains('.') => Some([year, month, day]),
        _ => None,
    }
}

/// The rows that have a label: by date if all have one, else in the order of the file.
pub fn labelled_rows(table: &Declarations, column: usize) -> Result<Vec<Labelled>> {
    let mut rows = Vec::new();
    for (row, (number, _)) in table.rows.iter().enumerate() {
        let Some(text) = table.cell(row, column) else { continue };
        let is_in = |words: &str| words.split(' ').any(|word| word == spelling_key(text));
        let label = match Decimal::parse(text) {
            // Besides 0 and 1, this reads an amount such as a penalty.
            Ok(number) => number > Decimal::ZERO,
            Err(_) if is_in(YES) || is_in(NO) => is_in(YES),
            Err(_) => {
                let error = ErrorCode::RiskLabel.at("label").with("value", text).with("row", number);
                return Err(error.with("column", &table.columns[column].name));
            }
        };
        rows.push((row, label));
    }
    let date = |(row, _): &Labelled| table.text(*row, Field::Date).and_then(date_key);
    if rows.iter().all(|row| date(row).is_some()) {
        rows.sort_by_cached_key(date);
    }
    Ok(rows)
}

/// The features that the usable columns give, still without edges.
fn candidates(table: &Declarations, label: usize, options: &TrainOptions) -> Result<Vec<Feature>> {
    let ignored = options.ignore.iter().map(|header| table.named(header, "ignore"));
    let ignored = ignored.collect::<Result<Vec<usize>>>()?;
    let is_usable =
        |at: usize| at != label && !ignored.contains(&at) && !has_word(&table.columns[at].name, LABEL_WORDS);
    let mut features = Vec::new();
    for (at, column) in table.columns.iter().enumerate().filter(|(at, _)| is_usable(*at)) {
        // A measurement has many different values, of which at least nine in ten are numbers.
        let is_measure = || {
            let values: BTreeSet<&str> = (0..table.rows.len()).filter_map(|row| table.cell(row, at)).collect();
            let numbers = values.iter().filter(|text| Decimal::parse(text).is_ok()).count();
            values.len() > MAX_UNBANDED && numbers * 10 >= values.len() * 9
        };
        let column = column.clone();
        let edges = Vec::new();
        match column.field {
            // These identify a declaration or its time, and do not recur in later ones.
            Some(Field::Id | Field::Mrn | Field::Date) => {}
            // Subheading, heading and chapter.
            Some(Field::Tariff) => features.extend([6, 4, 2].map(|digits| Feature::Tariff { digits })),
            Some(field) if field.is_amount() => features.push(Feature::Band { column, edges }),
            None if !has_word(&column.name, CODE_WORDS) && is_measure() => {
                features.push(Feature::Band { column, edges })
            }
            _ => features.push(Feature::Text { column }),
        }
    }
    let has = |field: Field| table.position(field).is_some_and(is_usable);
    if has(Field::Value) && has(Field::Net) && !options.without_unit_price {
        features.push(Feature::UnitPrice { edges: Vec::new() });
    }
    Ok(features)
}

/// The feature with bands that hold equal shares of these rows.
fn with_edges(feature: &Feature, table: &Declarations, rows: &[Labelled], currency: Option<&str>) -> Feature {
    let mut banded = feature.clone();
    if let Feature::Band { edges, .. } | Feature::UnitPrice { edges } = &mut banded {
        let mut numbers: Vec<Decimal> = rows
            .iter()
            .filter_map(|(row, _)| feature.number(table, *row, currency))
            .collect();
        numbers.sort_unstable();
        let bands = (numbers.len() / MIN_ROWS_PER_BAND).clamp(4, MAX_BANDS);
        let quantiles = (1..bands).filter_map(|band| numbers.get(band * numbers.len() / bands));
        *edges = quantiles.map(|edge| edge.rounded(2)).collect();
        edges.dedup();
        // An absurdly large edge could not be read back.
        edges.retain(|edge| Decimal::parse(&edge.to_string()).is_ok());
    }
    banded
}

/// Gives each distinct value a level, from 1. Also returns the value of each level.
fn levels(values: impl Iterator<Item = Option<String>>) -> (Levels, Vec<String>) {
    let mut known = BTreeMap::new();
    let mut names = vec![String::new()];
    let mut level = |value: String| {
        *known.entry(value).or_insert_with_key(|value: &String| {
            names.push(value.clone());
            names.len() - 1
        })
    };
    let of_row: Vec<usize> = values.map(|value| value.map_or(0, &mut level)).collect();
    let count = names.len();
    (Levels { of_row, count }, names)
}

fn points(log_odds: f64) -> i32 {
    (log_odds * POINTS_PER_LOG_ODDS).round() as i32
}

/// Replaces the model's baseline and terms by those that fit these rows.
fn fit_terms(model: &mut Model, table: &Declarations, rows: &[Labelled], candidates: &[Feature]) {
    let currency = model.currency.as_deref();
    let features: Vec<Feature> = candidates
        .iter()
        .map(|feature| with_edges(feature, table, rows, currency))
        .collect();
    let encode = |feature: &Feature| levels(rows.iter().map(|(row, _)| feature.value(table, *row, currency)));
    let (encoded, names): (Vec<Levels>, Vec<Vec<String>>) = features.iter().map(encode).unzip();
    let (baseline, fitted) = fit(&encoded, &rows.iter().map(|(_, label)| *label).collect::<Vec<_>>());
    let term = |term: &Fitted| {
        let mut found = BTreeMap::new();
        let mut counts: BTreeMap<String, (u32, u32)> = BTreeMap::new();
        for (row, level) in term.levels.of_row.iter().enumerate() {
            let given = points(term.weights[*level]);
            if given == 0 {
                continue;
            }
            let value = |at: &usize| names[*at][encoded[*at].of_row[row]].as_str();
            let key = term.features.iter().map(value).collect::<Vec<_>>().join(JOINER);
            if given > 0 {
                let (_, is_offence) = rows[row];
                let (offences, total) = counts.entry(key.clone()).or_default();
                *offences += u32::from(is_offence);
                *total += 1;
            }
            found.insert(key, given);
        }
        Term {
            features: term.features.iter().map(|at| features[*at].clone()).collect(),
            points: found,
            counts,
        }
    };
    model.terms = fitted.iter().map(term).collect();
    model.baseline = points(baseline);
}

/// Measures the share of offences among the rows that the model ranks highest, in basis points. Rows that tie at the
/// cut-off count proportionally, so their order does not matter.
pub fn trial(model: &Model, table: &Declarations, rows: &[Labelled]) -> RiskTrial {
    let scored = rows
        .iter()
        .map(|(row, label)| (model.score_row(table, *row).total, *label));
    let mut ranked: Vec<(i64, bool)> = scored.collect();
    ranked.order_by_key(|(score, _)| std::cmp::Reverse(*score));
    let share = |percent: usize| {
        let taken = (ranked.len() * percent).div_ceil(100).max(1);
        let mut left = taken;
        let mut found = 0;
        for tied in ranked.chunk_by(|one, next| one.0 == next.0) {
            let part = left.min(tied.len());
            found += tied.iter().filter(|(_, label)| *label).count() * part * 10_000 / tied.len();
            left -= part;
        }
        found / taken
    };
    RiskTrial {
        rows: ranked.len(),
        base: share(100),
        top_5: share(5),
        top_10: share(10),
    }
}

fn usual_currency(table: &Declarations) -> Option<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for currency in (0..table.rows.len()).filter_map(|row| table.text(row, Field::Currency)) {
        *counts.entry(currency).or_default() += 1;
    }
    let usual = counts.into_iter().max_by_key(|(_, count)| *count);
    usual.map(|(currency, _)| currency.to_owned())
}

/// Trains a model on all labelled rows. The same table and options give the same model.
///
/// # Errors
/// The labels cannot be found or read, or there are too few.
pub fn train(table: &Declarations, options: &TrainOptions) -> Result<Model> {
    let label = label_column(table, options)?;
    let rows = labelled_rows(table, label)?;
    let offences = rows.iter().filter(|(_, label)| *label).count();
    if rows.len() < MIN_ROWS || offences.min(rows.len() - offences) < MIN_OF_EACH {
        let error = ErrorCode::RiskTooFew
            .with("rows", rows.len())
            .with("offences", offences);
        return Err(error.with("least", MIN_ROWS).with("each", MIN_OF_EACH));
    }
    let features = candidates(table, label, options)?;
    // The prices of an offence may be false, and would distort the medians.
    let honest = rows.iter().filter(|(_, label)| !label);
    let mut model = Model {
        format: FORMAT.to_owned(),
        summary: RiskModelSummary {
            label: table.columns[label].name.clone(),
            rows: rows.len(),
            offences,
            terms: Vec::new(),
            held_out: RiskTrial::default(),
        },
        currency: usual_currency(table),
        baseline: 0,
        terms: Vec::new(),
        prices: Prices::collect(honest.map(|(row, _)| (*row, table, *row))).medians(),
    };
    // The trial ranks the newest fifth with a model that has not seen it. The final model then learns from all rows.
    let (older, newest) = rows.split_at(rows.len() * 4 / 5);
    fit_terms(&mut model, table, older, &features);
    model.summary.held_out = trial(&model, table, newest);
    fit_terms(&mut model, table, &rows, &features);
    model.summary.terms = model.term_names();
    Ok(model)
}
