//! Chooses and fits the terms of a logistic regression with a ridge penalty.
//!
//! Every feature is categorical, and its values are numbered as *levels*. A *term* is a feature or a pair of features,
//! with one weight for each level.
//!
//! A label says whether a row, a declared line, was an offence. `odds` are always log-odds. The penalty pulls weights
//! towards zero, so that a level with few rows gets little weight.

/// The penalty while terms are chosen, and that of the final weights.
const CHOICE_PENALTY: f64 = 5.0;
const FINAL_PENALTY: f64 = 1.0;
/// The logarithm of the Bayes factor that a feature or a pair needs.
const MIN_EVIDENCE: f64 = 1.0;
const MAX_PAIRS: usize = 8;
/// Only this many features, those with the most evidence, are tried in pairs.
const MAX_PAIRED: usize = 32;
/// Passes over all terms when the weights are fitted.
const ROUNDS: usize = 8;
/// Half steps keep terms that say the same from overshooting.
const STEP: f64 = 0.5;

/// The level of each row, from 1; 0 where it has no value.
#[derive(Clone)]
pub(super) struct Levels {
    pub(super) of_row: Vec<usize>,
    /// One more than the highest level.
    pub(super) count: usize,
}

/// A term with the weight of each level, in log-odds.
pub(super) struct Fitted {
    /// The positions of its one or two features.
    pub(super) features: Vec<usize>,
    pub(super) levels: Levels,
    pub(super) weights: Vec<f64>,
}

impl Fitted {
    fn new(features: Vec<usize>, levels: Levels) -> Self {
        let weights = vec![0.0; levels.count];
        Self {
            features,
            levels,
            weights,
        }
    }
}

/// The first and the negated second derivative of the log-likelihood, of one row or of many.
#[derive(Clone, Copy, Default)]
struct Slope {
    gradient: f64,
    curvature: f64,
}

fn slopes(labels: &[bool], odds: &[f64]) -> Vec<Slope> {
    let slope = |(label, odds): (&bool, &f64)| {
        let chance = 1.0 / (1.0 + (-*odds).exp());
        Slope {
            gradient: f64::from(u8::from(*label)) - chance,
            curvature: chance * (1.0 - chance),
        }
    };
    labels.iter().zip(odds).map(slope).collect()
}

impl Levels {
    /// The sum of the rows' slopes for each level.
    fn sums(&self, slopes: &[Slope]) -> Vec<Slope> {
        let mut sums = vec![Slope::default(); self.count];
        for (level, slope) in self.of_row.iter().zip(slopes).filter(|(level, _)| **level > 0) {
            sums[*level].gradient += slope.gradient;
            sums[*level].curvature += slope.curvature;
        }
        sums
    }

    /// How much likelier the labels are with this term than without (Laplace's approximation). Levels that only fit
    /// noise lower it, so a column of serial numbers is never chosen.
    fn evidence(&self, slopes: &[Slope]) -> f64 {
        let gain = |Slope { gradient, curvature }: Slope| {
            gradient * gradient / (curvature + CHOICE_PENALTY) - (curvature / CHOICE_PENALTY).ln_1p()
        };
        self.sums(slopes).into_iter().map(gain).sum::<f64>() / 2.0
    }

    /// The rows that have a value, level by level.
    fn sorted_rows(&self) -> Vec<usize> {
        let mut rows: Vec<usize> = (0..self.of_row.len()).filter(|row| self.of_row[*row] > 0).collect();
        rows.sort_by_key(|row| self.of_row[*row]);
        rows
    }

    /// A level for each combination that occurs. `rows` are this feature's sorted rows.
    fn paired(&self, rows: &[usize], other: &Self) -> Self {
        let mut of_row = vec![0; self.of_row.len()];
        let mut count = 1;
        // For each level of `other`: this feature's level in the last row that had it, and the level of that pair.
        let mut last_own_level = vec![0; other.count];
        let mut pair_level = vec![0; other.count];
        for row in rows {
            let own_level = self.of_row[*row];
            let other_level = other.of_row[*row];
            if other_level > 0 && last_own_level[other_level] != own_level {
                last_own_level[other_level] = own_level;
                pair_level[other_level] = count;
                count += 1;
            }
            of_row[*row] = pair_level[other_level];
        }
        Self { of_row, count }
    }
}

/// Fits the weights from zero, by Newton steps on one term after the other. Returns each row's log-odds.
fn fit_weights(terms: &mut [Fitted], labels: &[bool], baseline: f64, penalty: f64) -> Vec<f64> {
    let mut odds = vec![baseline; labels.len()];
    terms.iter_mut().for_each(|term| term.weights.fill(0.0));
    for _ in 0..ROUNDS {
        for term in terms.iter_mut() {
            let sums = term.levels.sums(&slopes(labels, &odds));
            let step = |(sum, weight): (&Slope, &mut f64)| {
                // Where the chance is near 0 or 1, a full step would go far beyond the optimum.
                let step = (STEP * (sum.gradient - penalty * *weight) / (sum.curvature + penalty)).clamp(-2.0, 2.0);
                *weight += step;
                step
            };
            let steps: Vec<f64> = sums.iter().zip(&mut term.weights).map(step).collect();
            for (odds, level) in odds.iter_mut().zip(&term.levels.of_row) {
                *odds += steps[*level];
            }
        }
    }
    odds
}

/// Returns the baseline in log-odds and the terms: each feature with enough evidence, and then the pairs that best
/// explain the residuals.
pub(super) fn fit(features: &[Levels], labels: &[bool]) -> (f64, Vec<Fitted>) {
    let offences = labels.iter().filter(|label| **label).count() as f64;
    // The halves keep the log-odds finite if all labels are the same.
    let baseline = ((offences + 0.5) / (labels.len() as f64 - offences + 0.5)).ln();
    let start = slopes(labels, &vec![baseline; labels.len()]);
    let mut ranked: Vec<(f64, usize)> = features
        .iter()
        .map(|feature| feature.evidence(&start))
        .zip(0..)
        .collect();
    ranked.sort_by(|(evidence, _), (other_evidence, _)| other_evidence.total_cmp(evidence));
    let chosen = ranked.iter().filter(|(evidence, _)| *evidence > MIN_EVIDENCE);
    let mut terms: Vec<Fitted> = chosen
        .map(|(_, at)| Fitted::new(vec![*at], features[*at].clone()))
        .collect();
    let residuals = slopes(labels, &fit_weights(&mut terms, labels, baseline, CHOICE_PENALTY));
    ranked.truncate(MAX_PAIRED);
    let mut pairs = Vec::new();
    for (rank, (_, first)) in ranked.iter().enumerate() {
        let rows = features[*first].sorted_rows();
        for (_, second) in &ranked[rank + 1..] {
            let pair = features[*first].paired(&rows, &features[*second]);
            // Where one determines the other, as a tariff code does its chapter, the pair says nothing new.
            if pair.count > features[*first].count.max(features[*second].count) {
                pairs.push((pair.evidence(&residuals), *first, *second));
            }
        }
    }
    pairs.retain(|(evidence, ..)| *evidence > MIN_EVIDENCE);
    pairs.sort_by(|(evidence, ..), (other_evidence, ..)| other_evidence.total_cmp(evidence));
    for (_, first, second) in pairs.into_iter().take(MAX_PAIRS) {
        let levels = features[first].paired(&features[first].sorted_rows(), &features[second]);
        terms.push(Fitted::new(vec![first, second], levels));
    }
    fit_weights(&mut terms, labels, baseline, FINAL_PENALTY);
    (baseline, terms)
}
