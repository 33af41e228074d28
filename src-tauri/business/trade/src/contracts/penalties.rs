//! Lays out the PDF of a statement of penalties: each clause's calculation, supporting records and amount owed.

use ledger::{Hash, Time};
use print::format::LocaleFormat;
use print::letterhead::Letterhead;
use print::page::{Cell, Section, Sheet, Style};
use print::report::DocumentSource;
use serde::Serialize;
use systems::contracts::records::Side;
use systems::shared::goods::LocalText;
use systems::shared::money::{Bps, Money};

/// A statement of penalties.
#[derive(Clone, Debug)]
pub struct Penalties {
    /// Number of the contract.
    pub contract: String,
    /// Number of its order.
    pub order: String,
    pub seller: Letterhead,
    pub buyer: Letterhead,
    /// The contract's value; `None` if it is not disclosed to us, in which case only percentages are shown.
    pub value: Option<Money>,
    /// The clauses with a non-zero result.
    pub claims: Vec<Claim>,
}

/// The result of a clause.
#[derive(Clone, Debug)]
pub struct Claim {
    /// Number of the clause in the contract, from 1.
    pub clause: u8,
    /// The clause's text.
    pub text: LocalText,
    /// The side that owes.
    pub debtor: Side,
    /// The steps of the calculation.
    pub steps: Vec<LocalText>,
    /// The share claimed earlier; this entry covers what has accrued since.
    pub claimed_before: Bps,
    /// Whether it is the part of the next entry's claim that was due before.
    pub is_earlier_part: bool,
    /// The result, as a share of the contract's value.
    pub share: Bps,
    /// The share that is still unpaid.
    pub outstanding: Bps,
    pub status: ClaimStatus,
    /// Last moment to dispute it, while it can be.
    pub until: Option<Time>,
    /// The records it rests on.
    pub records: Vec<Hash>,
}

/// The status of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ClaimStatus {
    /// Accrued but not claimed yet.
    Running,
    /// It can still be disputed.
    Open,
    /// It is owed.
    Due,
    /// The debtor disputes it.
    Disputed,
    /// It is paid.
    Met,
}

impl Penalties {
    pub fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "penalties", &self.contract, &[&source.by]);
        let value = self.value.as_ref().map(|value| f.money(value.amount, &value.currency));
        sheet.add_parties([
            f.labelled_cell("seller", self.seller.to_cell(f)),
            f.labelled_cell("buyer", self.buyer.to_cell(f)),
        ]);
        sheet.add_facts(vec![
            f.labelled_cell("order", &self.order),
            f.labelled_cell("contract-value", value.unwrap_or_default()),
            f.labelled_cell("as-of", f.date_time(source.time)),
        ]);
        sheet.add_table(self.claims_table(f));
        // The part of a claim that was due before shares the calculation of the rest.
        for claim in self.claims.iter().filter(|claim| !claim.is_earlier_part) {
            sheet.add_heading(f.translate("clause-number", &[("number", &claim.clause.to_string())]));
            sheet.add_text(f.localize(&claim.text));
            let mut steps = Cell::default();
            for step in &claim.steps {
                steps = steps.with_line(Style::Plain, f.localize(step));
            }
            let before = (claim.claimed_before > Bps(0))
                .then(|| f.translate("claimed-before", &[("share", &f.percent(claim.claimed_before))]));
            sheet.add_text(steps.with_line(Style::Plain, before.unwrap_or_default()));
            sheet.add_text(f.labelled_cell("records", source.record_numbers(&claim.records)));
        }
        sheet
    }

    /// The amount of these shares of the contract's value, or their percentage if the value is unknown. Each claim is
    /// rounded separately, as it is paid.
    fn format_shares(&self, f: &LocaleFormat, shares: &[Bps]) -> String {
        match &self.value {
            Some(value) => f.money(shares.iter().map(|share| share.of(value.amount)).sum(), &value.currency),
            None => f.percent(Bps(shares.iter().map(|share| share.0).sum())),
        }
    }

    /// All claims, and what each side owes now.
    fn claims_table(&self, f: &LocaleFormat) -> Section {
        let row = |claim: &Claim| {
            let until = claim
                .until
                .map(|until| f.translate("disputable", &[("time", &f.date_time(until))]));
            vec![
                f.translate("clause-number", &[("number", &claim.clause.to_string())])
                    .into(),
                f.enum_name("side", claim.debtor).into(),
                Cell::from(f.enum_name("claim", claim.status)).with_line(Style::Muted, until.unwrap_or_default()),
                f.percent(claim.share).into(),
                // Without a value this would repeat the percentage.
                match self.value {
                    Some(_) => self.format_shares(f, &[claim.share]).into(),
                    None => Cell::default(),
                },
                self.format_shares(f, &[claim.outstanding]).into(),
            ]
        };
        let mut rows: Vec<Vec<Cell>> = self.claims.iter().map(row).collect();
        let sums: Vec<Vec<Cell>> = [Side::Seller, Side::Buyer]
            .into_iter()
            .filter_map(|side| self.amount_due_row(f, side))
            .collect();
        let count = sums.len();
        rows.extend(sums);
        let columns = vec![
            f.left_column(1.2, "clause"),
            f.left_column(1.0, "debtor"),
            f.left_column(2.2, "standing"),
            f.right_column(0.9, "share"),
            f.right_column(1.5, "amount"),
            f.right_column(1.5, "left"),
        ];
        Section::table(columns, rows).with_total_rows(count)
    }

    /// The row for what a side owes now, if anything, excluding disputed and still disputable claims.
    fn amount_due_row(&self, f: &LocaleFormat, side: Side) -> Option<Vec<Cell>> {
        let is_due = |claim: &&Claim| claim.debtor == side && claim.status == ClaimStatus::Due;
        let due: Vec<Bps> = self
            .claims
            .iter()
            .filter(is_due)
            .map(|claim| claim.outstanding)
            .collect();
        let mut row = vec![Cell::default(); 6];
        row[0] = Cell::new(Style::Strong, f.message("due-now"));
        row[1] = Cell::new(Style::Strong, f.enum_name("side", side));
        row[5] = Cell::new(Style::Strong, self.format_shares(f, &due));
        (!due.is_empty()).then_some(row)
    }
}
