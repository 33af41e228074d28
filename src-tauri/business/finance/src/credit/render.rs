//! Lays out the PDF of a credit report, with the reason and records behind every point.

use super::summary::summary_lines;
use ledger::{Hash, Time};
use print::format::LocaleFormat;
use print::letterhead::Letterhead;
use print::page::{Cell, Section, Sheet, Style};
use print::report::DocumentSource;
use serde::Serialize;
use systems::credit::records::Purpose;
use systems::credit::score::{CreditFacts, ScoreSummary};
use systems::shared::goods::LocalText;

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
    pub role: ScoredRole,
    /// 200 to 1,000.
    pub points: i32,
    /// The scoring model.
    pub model: String,
    /// Number of orders and invoices that count against the firm.
    pub faults: u32,
    /// Why it is not rated, and what it has left unpaid.
    pub summary: ScoreSummary,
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
    pub text: LocalText,
    /// Its points; negative if it counts against the firm.
    pub points: i32,
    /// The supporting records.
    pub records: Vec<Hash>,
}

impl CreditReport {
    pub fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "credit-report", "", &[&source.by]);
        let asked = self.inquirer.as_ref().map(|(by, purpose)| {
            let purpose = f.enum_name("purpose", purpose);
            Cell::from(f.localize(by)).with_line(Style::Muted, purpose)
        });
        sheet.add_parties([
            f.labelled_cell("about", self.about.to_cell(f)),
            f.labelled_cell("asked-by", asked.unwrap_or_default()),
        ]);
        sheet.add_facts(vec![
            f.labelled_cell(
                "trades-since",
                self.since.map(|since| f.local_date(since)).unwrap_or_default(),
            ),
            f.labelled_cell("as-of", f.date_time(self.as_of)),
        ]);
        for score in &self.scores {
            let points = f.count(score.points);
            sheet.add_heading(f.translate(
                match score.role {
                    ScoredRole::Merchant if score.summary.unrated.is_some() => "score-merchant-unrated",
                    ScoredRole::Buyer if score.summary.unrated.is_some() => "score-buyer-unrated",
                    ScoredRole::Merchant => "score-merchant",
                    ScoredRole::Buyer => "score-buyer",
                },
                &[("points", &points)],
            ));
            for line in summary_lines(&score.summary, f.language) {
                sheet.add_text(line);
            }
            let faults = f.count(score.faults);
            let version = score.model.trim_start_matches("score-").to_owned();
            sheet.add_text(f.translate("score-model", &[("model", &version), ("faults", &faults)]));
            score.add_statistics(f, &mut sheet);
            sheet.add_table(score.reasons_table(f, source));
        }
        sheet.add_heading(f.message("score-meaning"));
        for line in ["score-reckoned", "score-elsewhere", "score-decision"] {
            sheet.add_text(f.message(line));
        }
        sheet
    }
}

impl Score {
    /// Adds the statistics of a firm that has traded. Those of only the partners that count towards the score are
    /// shown too, if they differ.
    fn add_statistics(&self, f: &LocaleFormat, sheet: &mut Sheet) {
        if self.facts.orders == 0 {
            return;
        }
        if let Some(counted) = self.summary.counted.filter(|counted| *counted != self.facts) {
            sheet.add_text(f.message("facts.of-counted"));
            sheet.add_facts(self.fact_cells(f, &counted));
            sheet.add_text(f.message("facts.of-all"));
        }
        sheet.add_facts(self.fact_cells(f, &self.facts));
        if self.role == ScoredRole::Merchant && self.facts.in_time.is_some() {
            // Only scoring models that judge the delivered quantity report overdue orders.
            let counts_quantities = self.summary.overdue_orders.is_some();
            sheet.add_text(f.message(if counts_quantities {
                "score-in-full"
            } else {
                "score-in-time"
            }));
        }
    }

    fn fact_cells(&self, f: &LocaleFormat, facts: &CreditFacts) -> Vec<Cell> {
        let settled = match self.role {
            ScoredRole::Merchant => "facts.delivered",
            ScoredRole::Buyer => "facts.paid",
        };
        let in_time = facts.in_time.map(|share| f.percent(share)).unwrap_or_default();
        vec![
            f.labelled_cell("facts.orders", f.count(facts.orders)),
            f.labelled_cell(settled, f.count(facts.settled)),
            f.labelled_cell("facts.open", f.count(facts.open)),
            f.labelled_cell("facts.in-time", in_time),
            f.labelled_cell("facts.partners", f.count(facts.partners)),
        ]
    }

    fn reasons_table(&self, f: &LocaleFormat, source: &DocumentSource) -> Section {
        let row = |reason: &Reason| {
            vec![
                f.localize(&reason.text).into(),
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
        Section::table(columns, rows).with_total_rows(1)
    }
}
