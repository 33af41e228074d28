//! Lays out the PDF of a credit report, with the reason and records behind every point.

use super::DocumentSource;
use super::deal::Letterhead;
use super::format::LocaleFormat;
use super::page::{Cell, Section, Sheet, Style};
use ledger::{Hash, Time};
use serde::Serialize;
use systems::credit::records::Purpose;
use systems::credit::score::CreditFacts;
use systems::shared::goods::LocalText;

/// A credit report.
#[derive(Clone, Debug)]
pub struct CreditReport {
    /// The rated firm.
    pub about: Letterhead,
    /// Witnessed time of the block as of which it was made.
    pub as_of: Time,
    /// The inquirer and the purpose; `None` for the firm's own report.
    pub inquirer: Option<(LocalText, Purpose)>,
    /// When it first traded on this ledger.
    pub since: Option<Time>,
    /// Its score in each role.
    pub scores: Vec<Score>,
}

/// A score with its reasons.
#[derive(Clone, Debug)]
pub struct Score {
    /// The role it is scored in.
    pub role: ScoredRole,
    /// 200 to 1,000.
    pub points: i32,
    /// The scoring model.
    pub model: String,
    /// Number of orders and invoices that count against the firm.
    pub faults: u32,
    /// Statistics of its credit file.
    pub facts: CreditFacts,
    /// The components, which add up to the points.
    pub reasons: Vec<Reason>,
}

/// The role in which a firm is scored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ScoredRole {
    /// As a seller, on delivery.
    Merchant,
    /// As a buyer, on payment.
    Buyer,
}

/// A reason for some of the points.
#[derive(Clone, Debug)]
pub struct Reason {
    /// The explanation.
    pub text: LocalText,
    /// Its points; negative if it counts against the firm.
    pub points: i32,
    /// The supporting records.
    pub records: Vec<Hash>,
}

impl CreditReport {
    pub(super) fn sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "credit-report", "", &[&source.by]);
        let asked = self.inquirer.as_ref().map(|(by, purpose)| {
            let purpose = f.choice("purpose", purpose);
            Cell::from(f.local(by)).and(Style::Muted, purpose)
        });
        sheet.sides([
            f.labelled("about", self.about.cell(f)),
            f.labelled("asked-by", asked.unwrap_or_default()),
        ]);
        sheet.facts(vec![
            f.labelled("trades-since", self.since.map(|since| f.day(since)).unwrap_or_default()),
            f.labelled("as-of", f.date_time(self.as_of)),
        ]);
        for score in &self.scores {
            let points = f.count(score.points);
            sheet.heading(f.translate(
                match score.role {
                    ScoredRole::Merchant => "score-merchant",
                    ScoredRole::Buyer => "score-buyer",
                },
                &[("points", &points)],
            ));
            let faults = f.count(score.faults);
            sheet.text(f.translate("score-model", &[("model", &score.model), ("faults", &faults)]));
            sheet.facts(score.facts(f));
            sheet.table(score.table(f, source));
        }
        sheet.heading(f.message("score-meaning"));
        for line in ["score-reckoned", "score-elsewhere", "score-decision"] {
            sheet.text(f.message(line));
        }
        sheet
    }
}

impl Score {
    /// A firm that has never traded has no statistics.
    fn facts(&self, f: &LocaleFormat) -> Vec<Cell> {
        let facts = &self.facts;
        if facts.orders == 0 {
            return Vec::new();
        }
        let settled = match self.role {
            ScoredRole::Merchant => "facts.delivered",
            ScoredRole::Buyer => "facts.paid",
        };
        let in_time = facts.in_time.map(|share| f.percent(share)).unwrap_or_default();
        vec![
            f.labelled("facts.orders", f.count(facts.orders)),
            f.labelled(settled, f.count(facts.settled)),
            f.labelled("facts.open", f.count(facts.open)),
            f.labelled("facts.in-time", in_time),
            f.labelled("facts.partners", f.count(facts.partners)),
        ]
    }

    fn table(&self, f: &LocaleFormat, source: &DocumentSource) -> Section {
        let row = |reason: &Reason| {
            vec![
                f.local(&reason.text).into(),
                Cell::new(Style::Muted, source.record_numbers(&reason.records)),
                f.count(reason.points).into(),
            ]
        };
        let mut rows: Vec<Vec<Cell>> = self.reasons.iter().map(row).collect();
        let sum = [f.message("total"), String::new(), f.count(self.points)];
        rows.push(sum.map(|text| Cell::new(Style::Strong, text)).to_vec());
        let columns = vec![
            f.left_column(5.0, "reason"),
            f.left_column(2.2, "records"),
            f.right_column(0.8, "points"),
        ];
        Section::table(columns, rows).with_sums(1)
    }
}
