//! Adds to a case's findings what the other cases and the model say of it.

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
/// The points of an MRN that two declarations have, as of a contradiction.
const SHARED_MRN_POINTS: u32 = 20;
const NAMED_TERMS: usize = 3;
/// With fewer rows, the top tenth of a model's trial has fewer than twenty. The page of the model warns at the same number.
const MIN_TRIAL_ROWS: usize = 200;

/// What cases are compared with.
pub(super) struct Assessor<'a> {
    model: Option<&'a Model>,
    prices: Prices,
    /// By firm, of declarations from tables. A filing has its declarant's holds instead.
    offences: BTreeMap<String, u32>,
    /// By MRN, the position and firm of each case that has it.
    mrns: BTreeMap<String, Vec<(usize, String)>>,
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

/// A band such as `1250.5–1300` or `≥ 4`, with its unit.
fn band_text(band: &str, unit: &str, language: Language) -> String {
    let places = if band.contains('.') { 2 } else { 0 };
    let (sign, edges) = band.split_once(' ').unwrap_or(("", band));
    let edges: Vec<String> = edges.split('–').map(|edge| figure(edge, places, language)).collect();
    format!("{sign} {} {unit}", edges.join("–")).trim().to_owned()
}

fn counted(language: Language, key: &str, what: &str, [offences, rows]: [usize; 2]) -> String {
    let [offences, rows] = [offences, rows].map(|count| figure(&count.to_string(), 0, language));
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
    let counts = [pattern.offences as usize, pattern.rows as usize];
    counted(language, "risk.reasons.pattern", &what, counts)
}

/// The model's points above its baseline for the riskiest line, as far as the history's counts bear them out.
fn model_reason(model: &Model, lines: &Declarations) -> Option<RiskReason> {
    let scored = model.score(lines).into_iter().enumerate().map(|(row, score)| {
        let patterns = model.patterns(lines, row);
        let borne_out: i64 = patterns.iter().map(|pattern| i64::from(pattern.points)).sum();
        (borne_out.min(score.total - i64::from(model.baseline)), patterns)
    });
    let (points, mut patterns) = scored.max_by_key(|(points, _)| *points)?;
    let points = u32::try_from(points / MODEL_POINTS_PER_POINT).ok();
    let points = points.filter(|points| *points > 0)?;
    // A model that its trial has not borne out still names its patterns, but does not order the list.
    let trial = &model.summary.held_out;
    let is_proved = trial.rows >= MIN_TRIAL_ROWS && trial.top_10 > trial.base;
    let points = if is_proved { points } else { 0 };
    // Equal counts are the same rows again, as of a firm's name and its EORI number.
    let mut seen = BTreeSet::new();
    patterns.retain(|pattern| seen.insert((pattern.offences, pattern.rows)));
    patterns.truncate(NAMED_TERMS);
    Some(worded(RiskSource::Model, points, |language: Language| {
        let named: Vec<String> = patterns.iter().map(|one| pattern_text(one, language)).collect();
        let all = [model.summary.offences, model.summary.rows];
        counted(language, "risk.reasons.model", &named.join(" · "), all)
    }))
}

fn valid_mrn(case: &Case) -> Option<String> {
    parse_mrn(case.shown.mrn.as_deref()?).ok()
}

impl<'a> Assessor<'a> {
    pub(super) fn new(cases: &[Case], model: Option<&'a Model>) -> Self {
        let trusted = cases
            .iter()
            .enumerate()
            .filter(|(_, case)| case.is_open || (case.offence == Some(false) && case.shown.table.is_some()));
        let lines = trusted.flat_map(|(at, case)| (0..case.lines.rows.len()).map(move |row| (at, &case.lines, row)));
        let mut offences = BTreeMap::new();
        for case in cases
            .iter()
            .filter(|case| case.offence == Some(true) && case.shown.table.is_some())
        {
            *offences.entry(firm_key(case)).or_insert(0) += 1;
        }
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
        // A closed case is not compared with itself.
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

    fn shared_mrn(&self, at: usize, case: &Case) -> Option<RiskReason> {
        let mut others = self
            .mrns
            .get(&valid_mrn(case)?)?
            .iter()
            .filter(|(other, _)| *other != at);
        let (_, firm) = others.next()?;
        // A table may list a filing again.
        let is_same_firm = spelling_key(firm) == spelling_key(&case.shown.firm);
        let (key, points) = if is_same_firm {
            ("risk.reasons.mrn-twice", 0)
        } else {
            ("risk.reasons.mrn-shared", SHARED_MRN_POINTS)
        };
        Some(reason(RiskSource::Identifier, points, key, &[("firm", firm.as_str())]))
    }

    /// Completes the reasons and points of the case that was at position `at`.
    pub(super) fn assess(&self, at: usize, case: &mut Case) {
        let own = u32::from(case.offence == Some(true) && case.shown.table.is_some());
        let offences = self
            .offences
            .get(&firm_key(case))
            .map_or(0, |count| count.saturating_sub(own));
        let shared = self.shared_mrn(at, case);
        let shown = &mut case.shown;
        let lines = &case.lines;
        shown.reasons.extend(shared);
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
        shown.reasons.order_by_key(|reason| std::cmp::Reverse(reason.points));
        shown.points = (shown.reasons.iter()).fold(0, |sum: u32, reason| sum.saturating_add(reason.points));
    }
}
