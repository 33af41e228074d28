//! Scores a case by comparing it with the other cases: low prices, a shared MRN, the firm's earlier offences and the
//! risk model. The reasons are added to the findings of the case's own checks.
//!
//! A case is a declaration before an officer: a filing on the ledger, or a declaration from an imported table. An
//! offence is a declaration that was found to be wrong. The MRN is the EU's number of one declaration, and the EORI
//! number that of a firm. Each reason has points, whose sum ranks the case.

use super::cases::Case;
use super::types::{RiskReason, RiskSource};
use super::wording::{figure, history, reason, worded};
use crate::cases::closed;
use crate::cases::filings::TYPES;
use crate::cases::numbers::{is_eori, parse_mrn};
use crate::risk::model::{Model, Pattern};
use crate::risk::prices::Prices;
use crate::risk::table::{Declarations, Field};
use crate::risk::types::PriceComparison;
use base::error::Result;
use base::i18n::{Language, catalog, translate};
use base::sort::IndirectSort;
use formats::decimal::Decimal;
use formats::spelling::spelling_key;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use workspace::open_ledger::Workspace;
use workspace::read_model;

/// A price below this percentage of the median is a reason.
const LOW_PERCENT: i64 = 70;
/// The points for a price just below [`LOW_PERCENT`]. Every further two percent add one point.
const LOW_POINTS: u32 = 10;
/// A median of fewer lines gives half the points.
const MIN_RELIABLE_LINES: usize = 3;
/// A malformed MRN or EORI number weighs as much as a finding of missing data.
const IDENTIFIER_POINTS: u32 = 8;
/// The points of each earlier offence, and how many count.
const OFFENCE_POINTS: u32 = 10;
const MAX_OFFENCES: u32 = 3;
/// Converts the model's points to the worklist's. A contradiction (20 points) then weighs like sevenfold odds.
const MODEL_POINTS_PER_POINT: i64 = 10;
/// An MRN that two firms use weighs as much as a contradiction between documents.
const SHARED_MRN_POINTS: u32 = 20;
/// How many of the model's patterns a reason names.
const NAMED_TERMS: usize = 3;
/// A model's trial scores rows that it was not trained on. With fewer rows than this, their top tenth has fewer than
/// twenty, too few to judge by. The page of the model warns at the same number.
const MIN_TRIAL_ROWS: usize = 200;

/// What cases are compared with.
pub(super) struct Assessor<'a> {
    model: Option<&'a Model>,
    prices: Prices,
    /// The number of offences by [`firm_key`], in declarations from tables. For filings, the declarant's holds count.
    offences: BTreeMap<String, u32>,
    /// By MRN, the position and firm of each case that has it.
    mrns: BTreeMap<String, Vec<(usize, String)>>,
}

/// Identifies the firm of a case: by its EORI number, or else by its name.
fn firm_key(case: &Case) -> String {
    spelling_key(case.shown.eori.as_ref().unwrap_or(&case.shown.firm))
}

/// Offences in filings are left out, because a filing's own findings count its declarant's earlier holds.
fn is_table_offence(case: &Case) -> bool {
    case.offence == Some(true) && case.shown.table.is_some()
}

/// The reason for a price below [`LOW_PERCENT`] of the median.
fn low_price(compared: &PriceComparison) -> Option<RiskReason> {
    // Negative, and so no reason, from `LOW_PERCENT` upwards.
    let below = u32::try_from(LOW_PERCENT - 1 - compared.percent.max(0)).ok()?;
    let mut points = LOW_POINTS + below / 2;
    if compared.count < MIN_RELIABLE_LINES {
        points /= 2;
    }
    let key = if compared.per_kg {
        "risk.reasons.low-per-kg"
    } else {
        "risk.reasons.low-per-unit"
    };
    Some(worded(RiskSource::Price, points, |language| {
        let money = |amount: Decimal| {
            // Two decimals would blur a price below 0.10.
            let digits = if amount < Decimal::from_minor(1, 1) { 4 } else { 2 };
            let padded = figure(&amount.rounded(digits).to_string(), 2, language);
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

/// The weightiest low price. Failing that, a price that could not be compared gets one point: it may be too low, so it
/// ranks above a confirmed one.
fn price_reason(compared: &[PriceComparison], lines: &Declarations) -> Option<RiskReason> {
    if let Some(low) = compared.iter().filter_map(low_price).max_by_key(|low| low.points) {
        return Some(low);
    }
    // Without a column of values there is no price to doubt.
    let is_unconfirmed = compared.len() < lines.rows.len() && lines.position(Field::Value).is_some();
    is_unconfirmed.then(|| reason(RiskSource::Price, 1, "risk.reasons.no-comparison", &[]))
}

/// A band such as `1250.5–1300` or `≥ 4`, with its unit.
fn band_text(band: &str, unit: &str, language: Language) -> String {
    let places = if band.contains('.') { 2 } else { 0 };
    let (sign, edges) = band.split_once(' ').unwrap_or(("", band));
    let edges: Vec<String> = edges.split('–').map(|edge| figure(edge, places, language)).collect();
    format!("{sign} {} {unit}", edges.join("–")).trim().to_owned()
}

/// Words a message that says how many of `rows` had an offence.
fn counted(language: Language, key: &str, what: &str, offences: usize, rows: usize) -> String {
    let offences = figure(&offences.to_string(), 0, language);
    let rows = figure(&rows.to_string(), 0, language);
    let values = [("what", what), ("offences", offences.as_str()), ("rows", rows.as_str())];
    translate(language, key, &values)
}

fn pattern_text(pattern: &Pattern, language: Language) -> String {
    let mut named = Vec::new();
    for value in &pattern.values {
        let name = catalog(language).get(&format!("risk.columns.{}", value.name));
        let text = match &value.unit {
            Some(unit) => band_text(&value.text, unit, language),
            None => value.text.clone(),
        };
        named.push(format!("{} {text}", name.unwrap_or(&value.name)));
    }
    let what = match named.as_slice() {
        [one, other] => translate(
            language,
            "risk.reasons.pair",
            &[("one", one.as_str()), ("other", other.as_str())],
        ),
        _ => named.concat(),
    };
    let offences = pattern.offences as usize;
    counted(language, "risk.reasons.pattern", &what, offences, pattern.rows as usize)
}

/// The model's reason for the riskiest line. Its points are the score above the baseline, but at most the points of the
/// line's patterns, so that each point has an explanation.
fn model_reason(model: &Model, lines: &Declarations) -> Option<RiskReason> {
    let scored = model.score(lines).into_iter().enumerate().map(|(row, score)| {
        let patterns = model.patterns(lines, row);
        let explained: i64 = patterns.iter().map(|pattern| i64::from(pattern.points)).sum();
        (explained.min(score.total - i64::from(model.baseline)), patterns)
    });
    let (points, mut patterns) = scored.max_by_key(|(points, _)| *points)?;
    let points = u32::try_from(points / MODEL_POINTS_PER_POINT).ok();
    let points = points.filter(|points| *points > 0)?;
    // A model that did not beat chance in a large enough trial still names its patterns, but does not order the list.
    let trial = &model.summary.held_out;
    let is_proved = trial.rows >= MIN_TRIAL_ROWS && trial.top_10 > trial.base;
    let points = if is_proved { points } else { 0 };
    // Patterns with equal counts describe the same rows, such as a firm's name and its EORI number.
    let mut seen = BTreeSet::new();
    patterns.retain(|pattern| seen.insert((pattern.offences, pattern.rows)));
    patterns.truncate(NAMED_TERMS);
    Some(worded(RiskSource::Model, points, |language: Language| {
        let named: Vec<String> = patterns.iter().map(|pattern| pattern_text(pattern, language)).collect();
        let summary = &model.summary;
        let what = named.join(" · ");
        counted(language, "risk.reasons.model", &what, summary.offences, summary.rows)
    }))
}

fn valid_mrn(case: &Case) -> Option<String> {
    parse_mrn(case.shown.mrn.as_deref()?).ok()
}

impl<'a> Assessor<'a> {
    pub(super) fn new(cases: &[Case], model: Option<&'a Model>) -> Self {
        // The prices of an offence may be false, and would lower the medians. Closed filings are left to
        // `add_closed_filings`, which reads only those that are needed.
        let is_trusted = |case: &Case| case.is_open || (case.offence == Some(false) && case.shown.table.is_some());
        let trusted = cases.iter().enumerate().filter(|(_, case)| is_trusted(case));
        let lines = trusted.flat_map(|(at, case)| (0..case.lines.rows.len()).map(move |row| (at, &case.lines, row)));
        let mut offences = BTreeMap::new();
        for case in cases.iter().filter(|case| is_table_offence(case)) {
            *offences.entry(firm_key(case)).or_insert(0) += 1;
        }
        // Cases that name no firm are not each other's history.
        offences.remove("");
        let mut mrns: BTreeMap<String, Vec<(usize, String)>> = BTreeMap::new();
        for (at, case) in cases.iter().enumerate() {
            if let Some(mrn) = valid_mrn(case) {
                mrns.entry(mrn).or_default().push((at, case.shown.firm.clone()));
            }
        }
        Self {
            model,
            prices: Prices::collect(lines),
            offences,
            mrns,
        }
    }

    /// Adds the closed filings that have the goods or the MRN of a case that is to be assessed.
    pub(super) fn add_closed_filings<'c>(
        &mut self,
        workspace: &Workspace,
        assessed: impl Iterator<Item = (usize, &'c Case)>,
    ) -> Result<()> {
        let mut keys = BTreeSet::new();
        let mut mrns = BTreeSet::new();
        let mut positions = BTreeMap::new();
        for (at, case) in assessed {
            keys.extend(Prices::keys_of(&case.lines));
            mrns.extend(valid_mrn(case));
            positions.insert(case.shown.id.as_str(), at);
        }
        // A closed filing that is itself assessed keeps its position, so that it is not compared with itself. The
        // others get a position that no case has.
        let position = |filing: &Subject| positions.get(filing.as_str()).copied().unwrap_or(usize::MAX);
        let stored = read_model::current(workspace, TYPES)?;
        for key in keys {
            let mut accepted = Vec::new();
            for (prices, filing) in closed::accepted_prices(stored, &key)? {
                accepted.extend(prices.into_iter().map(|price| (price, position(&filing))));
            }
            self.prices.add(key, accepted);
        }
        for mrn in mrns {
            let firms = closed::firms_with_mrn(workspace, stored, &mrn)?.into_iter();
            self.mrns
                .entry(mrn)
                .or_default()
                .extend(firms.map(|(firm, filing)| (position(&filing), firm)));
        }
        Ok(())
    }

    /// The reason if another case has the MRN of the case at position `at`. Another firm's case goes first.
    fn shared_mrn(&self, at: usize, case: &Case) -> Option<RiskReason> {
        let holders = self.mrns.get(&valid_mrn(case)?)?;
        let is_same_firm = |firm: &str| spelling_key(firm) == spelling_key(&case.shown.firm);
        let mut others = holders.iter().filter(|(other, _)| *other != at);
        let (_, firm) = others
            .clone()
            .find(|(_, firm)| !is_same_firm(firm))
            .or_else(|| others.next())?;
        // One firm's MRN twice gets no points, since a table may repeat a filing.
        let (key, points) = if is_same_firm(firm) {
            ("risk.reasons.mrn-twice", 0)
        } else {
            ("risk.reasons.mrn-shared", SHARED_MRN_POINTS)
        };
        Some(reason(RiskSource::Identifier, points, key, &[("firm", firm.as_str())]))
    }

    /// Completes the reasons and points of the case that was at position `at`.
    pub(super) fn assess(&self, at: usize, case: &mut Case) {
        // A case's own offence is not part of its history.
        let own = u32::from(is_table_offence(case));
        let of_firm = self.offences.get(&firm_key(case)).copied().unwrap_or(0);
        let offences = of_firm.saturating_sub(own);
        let shared_mrn = self.shared_mrn(at, case);
        let shown = &mut case.shown;
        let lines = &case.lines;
        let medians = self.model.map(|model| &model.prices);
        let compare = |row: usize| self.prices.compare((at, lines, row), medians);
        shown.prices = (0..lines.rows.len()).filter_map(compare).collect();

        let reasons = &mut shown.reasons;
        reasons.extend(shared_mrn);
        reasons.extend(price_reason(&shown.prices, lines));
        let malformed = |key, value| reason(RiskSource::Identifier, IDENTIFIER_POINTS, key, &[("value", value)]);
        if let Some(eori) = shown.eori.as_deref().filter(|eori| !is_eori(eori)) {
            reasons.push(malformed("risk.reasons.eori", eori));
        }
        if let Some(mrn) = shown.mrn.as_deref().filter(|mrn| parse_mrn(mrn).is_err()) {
            reasons.push(malformed("risk.reasons.mrn", mrn));
        }
        reasons.extend(history(offences as usize, offences.min(MAX_OFFENCES) * OFFENCE_POINTS));
        reasons.extend(self.model.and_then(|model| model_reason(model, lines)));
        reasons.order_by_key(|reason| std::cmp::Reverse(reason.points));
        shown.points = reasons.iter().map(|reason| reason.points).fold(0, u32::saturating_add);
    }
}
