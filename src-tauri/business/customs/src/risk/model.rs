//! The model's file, and the scores that it gives: a baseline plus one integer for each term.
//!
//! The model estimates from past declarations how likely a row, a declared line, is an offence (found to be wrong). A
//! feature is a property of the row, such as its origin or the band of its value. A term gives points to the values of
//! one feature or of a pair, such as 40 for `CN & 9405`.

use super::prices::Median;
use super::table::{Column, Declarations, Field};
use super::types::RiskModelSummary;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use formats::decimal::Decimal;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

pub(super) const FORMAT: &str = "sealroad-risk-model.1";
/// Joins the two values of a pair.
pub(super) const JOINER: &str = " & ";
const MAX_TERMS: usize = 300;

/// An input of the model. A row has at most one value for it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub(super) enum Feature {
    /// A cell as it stands.
    Text { column: Column },
    /// The leading digits of the tariff code.
    Tariff { digits: usize },
    /// The band of a number, between ascending edges.
    Band { column: Column, edges: Vec<Decimal> },
    /// The band of the value per kilogram.
    UnitPrice { edges: Vec<Decimal> },
}

impl Feature {
    fn columns(&self) -> Vec<Column> {
        match self {
            Self::Text { column } | Self::Band { column, .. } => vec![column.clone()],
            Self::Tariff { .. } => vec![Field::Tariff.into()],
            Self::UnitPrice { .. } => vec![Field::Value.into(), Field::Net.into()],
        }
    }

    pub(super) fn name(&self) -> String {
        match self {
            Self::Text { column } | Self::Band { column, .. } => column.name.clone(),
            Self::Tariff { digits } => format!("HS{digits}"),
            Self::UnitPrice { .. } => "unit-price".to_owned(),
        }
    }

    /// The number to be banded. A value in another currency than the model's says nothing.
    pub(super) fn number(&self, table: &Declarations, row: usize, currency: Option<&str>) -> Option<Decimal> {
        let is_foreign = || (table.text(row, Field::Currency).zip(currency)).is_some_and(|(own, usual)| own != usual);
        match self {
            Self::Band { column, .. } if column.field == Some(Field::Value) && is_foreign() => None,
            Self::Band { column, .. } => Decimal::parse(table.cell(row, table.matching(column)?)?).ok(),
            Self::UnitPrice { .. } if !is_foreign() => table.price_per(row, Field::Net),
            _ => None,
        }
    }

    /// The row's value as the model lists it, such as `CN`, `940520` or `10–25`.
    pub(super) fn value(&self, table: &Declarations, row: usize, currency: Option<&str>) -> Option<String> {
        match self {
            Self::Text { column } => table.cell(row, table.matching(column)?).map(str::to_uppercase),
            Self::Tariff { digits } => table.tariff(row)?.get(..*digits).map(str::to_owned),
            Self::Band { edges, .. } | Self::UnitPrice { edges } => {
                let number = self.number(table, row, currency)?;
                let above = edges.partition_point(|edge| *edge <= number);
                match (above.checked_sub(1).and_then(|at| edges.get(at)), edges.get(above)) {
                    (Some(from), Some(to)) => Some(format!("{from}–{to}")),
                    (Some(from), None) => Some(format!("≥ {from}")),
                    (None, to) => to.map(|to| format!("< {to}")),
                }
            }
        }
    }
}

/// The points for the values of one feature or of a pair. A value that is not listed has none.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Term {
    pub(super) features: Vec<Feature>,
    pub(super) points: BTreeMap<String, i32>,
    /// For each value with positive points: how many training rows with that value had an offence, and how many there
    /// were. The counts only explain a score.
    #[serde(default)]
    pub(super) counts: BTreeMap<String, (u32, u32)>,
}

/// A row's value of one feature.
pub(crate) struct FeatureValue {
    pub(crate) name: String,
    pub(crate) text: String,
    /// For a band of numbers, its unit, which may be empty.
    pub(crate) unit: Option<String>,
}

/// A row's values for one term, where training rows with the same values had clearly more offences than average.
pub(crate) struct Pattern {
    pub(crate) values: Vec<FeatureValue>,
    pub(crate) points: i32,
    pub(crate) offences: u32,
    pub(crate) rows: u32,
}

impl Term {
    pub(super) fn name(&self) -> String {
        self.features.iter().map(Feature::name).collect::<Vec<_>>().join(JOINER)
    }
}

/// A trained model. A hundred points multiply the odds of an offence by e.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Model {
    pub(super) format: String,
    /// What it was trained on, and how good it is.
    pub summary: RiskModelSummary,
    /// The currency of its bands, if the history named one.
    pub(super) currency: Option<String>,
    /// The points that every row starts with.
    pub baseline: i32,
    pub(super) terms: Vec<Term>,
    /// The prices of the history's rows without an offence.
    pub prices: BTreeMap<String, Median>,
}

/// A row's score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Score {
    /// The baseline plus all contributions.
    pub total: i64,
    /// The points of each term.
    pub contributions: Vec<i32>,
}

impl Model {
    /// Reads a model's file.
    ///
    /// # Errors
    /// The file is not a model, or has a later format.
    pub fn parse(bytes: &[u8]) -> Result<Self> {
        let model = serde_json::from_slice::<Self>(bytes).ok().filter(|model| {
            let is_term = |term: &Term| (1..=2).contains(&term.features.len());
            model.format == FORMAT && model.terms.len() <= MAX_TERMS && model.terms.iter().all(is_term)
        });
        model.ok_or_else(|| ErrorCode::RiskModel.at("model"))
    }

    /// The file: indented JSON in a fixed order.
    ///
    /// # Errors
    /// It cannot be serialised.
    pub fn to_bytes(&self) -> Result<Vec<u8>> {
        serde_json::to_vec_pretty(self).map_err(UserError::bad_reply)
    }

    /// The names of the terms, in the order of the contributions.
    #[must_use]
    pub fn term_names(&self) -> Vec<String> {
        self.terms.iter().map(Term::name).collect()
    }

    /// The columns that the model reads and the table lacks. They count as neutral.
    ///
    /// # Errors
    /// The table has none of the model's columns.
    pub fn missing_columns(&self, table: &Declarations) -> Result<Vec<String>> {
        let features = self.terms.iter().flat_map(|term| &term.features);
        let (known, missing): (Vec<Column>, Vec<Column>) =
            (features.flat_map(Feature::columns)).partition(|column| table.matching(column).is_some());
        let mut names: Vec<String> = missing.into_iter().map(|column| column.name).collect();
        names.sort();
        names.dedup();
        if known.is_empty() && !names.is_empty() {
            return Err(ErrorCode::RiskOtherColumns
                .at("file")
                .with("expected", names.join(", ")));
        }
        Ok(names)
    }

    /// Whether `offences` among `rows` exceed the expected number by at least two standard deviations.
    fn is_above_chance(&self, offences: u32, rows: u32) -> bool {
        let all = self.summary.rows as u128;
        // `expected` and `excess` are scaled by the number of all rows, to stay with integers.
        let expected = u128::from(rows) * self.summary.offences as u128;
        let excess = (u128::from(offences) * all).saturating_sub(expected);
        // One offence is no pattern. The variance of a count is taken to be its expected value, so the test is excess²
        // ≥ 4 × expected.
        offences > 1 && excess > 0 && excess.saturating_mul(excess) >= (4 * expected).saturating_mul(all)
    }

    fn feature_value(&self, feature: &Feature, table: &Declarations, row: usize) -> Option<FeatureValue> {
        let currency = self.currency.as_deref();
        let unit = match feature {
            Feature::Text { .. } | Feature::Tariff { .. } => None,
            Feature::UnitPrice { .. } => Some(currency.unwrap_or_default()),
            Feature::Band { column, .. } => Some(match column.field {
                Some(Field::Value) => currency.unwrap_or_default(),
                Some(Field::Net | Field::Gross) => "kg",
                _ => "",
            }),
        };
        let text = match feature {
            // Shown as it was written, not in the upper case of the model's keys.
            Feature::Text { column } => table.cell(row, table.matching(column)?)?.to_owned(),
            _ => feature.value(table, row, currency)?,
        };
        Some(FeatureValue {
            name: feature.name(),
            text,
            unit: unit.map(str::to_owned),
        })
    }

    /// A row's patterns, most points first. Terms whose points merely offset another term are left out.
    pub(crate) fn patterns(&self, table: &Declarations, row: usize) -> Vec<Pattern> {
        let pattern = |term: &Term| {
            let key = self.key(term, table, row)?;
            let points = *term.points.get(&key)?;
            let (offences, rows) = *term.counts.get(&key)?;
            let values = term
                .features
                .iter()
                .map(|feature| self.feature_value(feature, table, row));
            let values = values.collect::<Option<Vec<_>>>()?;
            (points > 0 && self.is_above_chance(offences, rows)).then_some(Pattern {
                values,
                points,
                offences,
                rows,
            })
        };
        let mut found: Vec<Pattern> = self.terms.iter().filter_map(pattern).collect();
        found.order_by_key(|pattern| std::cmp::Reverse(pattern.points));
        found
    }

    /// The row's key in [`Term::points`].
    fn key(&self, term: &Term, table: &Declarations, row: usize) -> Option<String> {
        let values = (term.features.iter()).map(|feature| feature.value(table, row, self.currency.as_deref()));
        Some(values.collect::<Option<Vec<_>>>()?.join(JOINER))
    }

    pub(super) fn score_row(&self, table: &Declarations, row: usize) -> Score {
        let points = |term: &Term| term.points.get(&self.key(term, table, row)?).copied();
        let contributions: Vec<i32> = self.terms.iter().map(|term| points(term).unwrap_or(0)).collect();
        let sum: i64 = contributions.iter().copied().map(i64::from).sum();
        Score {
            total: i64::from(self.baseline) + sum,
            contributions,
        }
    }

    /// The score of each row. Only the columns that the terms name are read.
    #[must_use]
    pub fn score(&self, table: &Declarations) -> Vec<Score> {
        (0..table.rows.len()).map(|row| self.score_row(table, row)).collect()
    }
}
