//! Adds to a case's findings what the other cases and the model say of it.

use super::cases::Case;
use super::numbers::{is_eori, parse_mrn};
use super::wording::{figure, history, reason, worded};
use crate::api::{PriceComparison, RiskReason, RiskSource};
use crate::features::risk::Model;
use crate::features::risk::prices::Prices;
use crate::features::risk::table::{Declarations, Field};
use crate::i18n::{Language, catalog, translate};
use crate::reference::spelling::spelling_key;
use std::collections::BTreeMap;
use systems::customs::trade_documents::Decimal;

/// A price below this percentage of the median is a reason.
const LOW_PERCENT: i64 = 70;
/// The points of a price just below that; each two percent less add one.
const LOW_POINTS: u32 = 10;
/// A median of fewer lines gives half the points.
const FIRM_COUNT: usize = 3;
/// The points of a malformed number, as of missing data.
const IDENTIFIER_POINTS: u32 = 8;
/// The points of each earlier offence, and how many count.
const OFFENCE_POINTS: u32 = 10;
const MAX_OFFENCES: u32 = 3;
/// The model's points that make one of the worklist's, so that a contradiction weighs like seven times the odds.
const MODEL_POINTS_PER_POINT: i64 = 10;
const NAMED_TERMS: usize = 3;

/// What cases are compared with.
pub(super) struct Assessor<'a> {
    model: Option<&'a Model>,
    prices: Prices,
    /// By firm, of declarations from tables. A filing has its declarant's holds instead.
    offences: BTreeMap<String, u32>,
}

fn firm_key(case: &Case) -> String {
    spelling_key(case.shown.eori.as_ref().unwrap_or(&case.shown.firm))
}

fn low_price(compared: &PriceComparison) -> Option<RiskReason> {
    let below = u32::try_from(LOW_PERCENT - 1 - compared.percent.max(0)).ok()?;
    let points = (LOW_POINTS + below / 2) / if compared.count < FIRM_COUNT { 2 } else { 1 };
    let key = if compared.per_kg {
        "risk.reasons.low-per-kg"
    } else {
        "risk.reasons.low-per-unit"
    };
    Some(worded(RiskSource::Price, points, |language| {
        let money = |amount: Decimal| {
            let digits = if amount < Decimal::from_minor(1, 1) { 4 } else { 2 };
            let rounded = amount.rounded(digits).to_string();
            let (whole, fraction) = rounded.split_once('.').unwrap_or((rounded.as_str(), ""));
            let padded = figure(format!("{whole}.{fraction:0<2}"), language);
            let text = format!("{padded} {}", compared.currency);
            text.trim_end().to_owned()
        };
        let values = [
            ("price", money(compared.price)),
            ("median", money(compared.median)),
            ("percent", compared.percent.to_string()),
            ("number", compared.count.to_string()),
            ("tariff", compared.tariff.clone()),
        ];
        translate(
            language,
            key,
            &values.each_ref().map(|(name, text)| (*name, text.as_str())),
        )
    }))
}

/// The model's points above its baseline for the riskiest line, with the terms that gave the most.
fn model_reason(model: &Model, lines: &Declarations) -> Option<RiskReason> {
    let (row, score) = model
        .score(lines)
        .into_iter()
        .enumerate()
        .max_by_key(|(_, score)| score.total)?;
    let points = (score.total - i64::from(model.baseline)) / MODEL_POINTS_PER_POINT;
    let points = u32::try_from(points).ok().filter(|points| *points > 0)?;
    let mut terms: Vec<(usize, i32)> = score.contributions.into_iter().enumerate().collect();
    terms.sort_by_key(|(_, points)| std::cmp::Reverse(*points));
    let mut traits: Vec<(String, String)> = Vec::new();
    for (term, _) in terms.into_iter().take(NAMED_TERMS).filter(|(_, points)| *points > 0) {
        for (name, value) in model.values(term, lines, row) {
            let is_code = |name: &str| matches!(name, "HS2" | "HS4" | "HS6");
            if !traits
                .iter()
                .any(|(known, _)| *known == name || (is_code(known) && is_code(&name)))
            {
                traits.push((name, value));
            }
        }
    }
    Some(worded(RiskSource::Model, points, |language: Language| {
        let named = traits.iter().map(|(name, value)| {
            let name = catalog(language).get(&format!("risk.columns.{name}")).unwrap_or(name);
            let is_band = value.contains(['–', '≥', '<']);
            format!(
                "{name} {}",
                if is_band {
                    figure(value, language)
                } else {
                    value.clone()
                }
            )
        });
        let named = named.collect::<Vec<_>>().join(" · ");
        translate(language, "risk.reasons.model", &[("what", &named)])
    }))
}

impl<'a> Assessor<'a> {
    pub(super) fn new(cases: &[Case], model: Option<&'a Model>) -> Self {
        let trusted = cases
            .iter()
            .enumerate()
            .filter(|(_, case)| case.is_open || case.offence == Some(false));
        let lines = trusted.flat_map(|(at, case)| (0..case.lines.rows.len()).map(move |row| (at, &case.lines, row)));
        let mut offences = BTreeMap::new();
        for case in cases
            .iter()
            .filter(|case| case.offence == Some(true) && case.table.is_some())
        {
            *offences.entry(firm_key(case)).or_insert(0) += 1;
        }
        offences.remove("");
        Self {
            model,
            prices: Prices::collect(lines),
            offences,
        }
    }

    /// Completes the reasons and points of the case that was at position `at`.
    pub(super) fn assess(&self, at: usize, case: &mut Case) {
        let own = u32::from(case.offence == Some(true) && case.table.is_some());
        let offences = self
            .offences
            .get(&firm_key(case))
            .map_or(0, |count| count.saturating_sub(own));
        let (shown, lines) = (&mut case.shown, &case.lines);
        let compare = |row: usize| {
            self.prices
                .compare((at, lines, row), self.model.map(|model| &model.prices))
        };
        shown.prices = (0..lines.rows.len()).filter_map(compare).collect();
        let low = shown.prices.iter().filter_map(low_price).max_by_key(|low| low.points);
        // A price that nothing confirms may be too low, so it ranks above a confirmed one.
        let is_unconfirmed = shown.prices.len() < lines.rows.len() && lines.position(Field::Value).is_some();
        let unconfirmed = || is_unconfirmed.then(|| reason(RiskSource::Price, 1, "risk.reasons.no-comparison", &[]));
        shown.reasons.extend(low.or_else(unconfirmed));
        let malformed = [
            ("risk.reasons.eori", shown.eori.as_deref().filter(|eori| !is_eori(eori))),
            (
                "risk.reasons.mrn",
                shown.mrn.as_deref().filter(|mrn| parse_mrn(mrn).is_err()),
            ),
        ];
        for (key, value) in malformed {
            let found = value.map(|value| reason(RiskSource::Identifier, IDENTIFIER_POINTS, key, &[("value", value)]));
            shown.reasons.extend(found);
        }
        shown
            .reasons
            .extend(history(offences as usize, offences.min(MAX_OFFENCES) * OFFENCE_POINTS));
        shown
            .reasons
            .extend(self.model.and_then(|model| model_reason(model, lines)));
        shown.reasons.sort_by_key(|reason| std::cmp::Reverse(reason.points));
        shown.points = (shown.reasons.iter()).fold(0, |sum: u32, reason| sum.saturating_add(reason.points));
    }
}
