//! Lays out the PDF of a contract, with clause texts generated from the signed terms.

use super::DocumentSource;
use super::deal::Deal;
use super::format::LocaleFormat;
use super::page::{Cell, Section, Sheet, Style};
use ledger::Time;
use systems::shared::goods::LocalText;

/// A contract.
#[derive(Clone, Debug)]
pub struct Contract {
    /// Its number.
    pub number: String,
    /// The order it is on.
    pub deal: Deal,
    /// When one side offered it.
    pub offered: Time,
    /// When the other side accepted it; `None` if it is not binding.
    pub concluded: Option<Time>,
    /// The clause texts, in order.
    pub clauses: Vec<LocalText>,
    /// Days in which a claim can be disputed.
    pub dispute_days: u8,
    /// Governing law, ISO 3166-1 alpha-2.
    pub law: String,
    /// The forum for disputes.
    pub forum: String,
}

impl Contract {
    pub(super) fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(
            f,
            "contract",
            &self.number,
            &[&self.deal.seller.name, &self.deal.buyer.name],
        );
        if self.concluded.is_none() {
            sheet.add_text(Cell::new(Style::Heading, f.message("not-concluded")));
        }
        sheet.add_parties(self.deal.party_cells(f));
        let concluded = self.concluded.map(|at| f.date_time(at)).unwrap_or_default();
        let mut facts = vec![
            f.labelled_cell("offered", f.date_time(self.offered)),
            f.labelled_cell("concluded", concluded),
            f.labelled_cell("order", &self.deal.number),
        ];
        facts.extend(self.deal.term_cells(f));
        sheet.add_facts(facts);
        sheet.add_heading(f.message("goods"));
        sheet.add_table(self.deal.goods_table(f, Vec::new()));
        sheet.add_text(self.deal.missing_prices_notice(f));
        sheet.add_heading(f.message("clauses"));
        sheet.add_table(clauses_table(f, &self.clauses));
        sheet.add_heading(f.message("disputes"));
        sheet.add_facts(vec![
            f.labelled_cell("law", f.country(&self.law)),
            f.labelled_cell("forum", &self.forum),
            f.labelled_cell("dispute-days", f.count(self.dispute_days)),
        ]);
        sheet.add_text(f.labelled_cell("note", self.deal.note.as_deref().unwrap_or_default()));
        if self.concluded.is_some() {
            sheet.add_text(f.message("contract-signed"));
        }
        sheet
    }
}

fn clauses_table(f: &LocaleFormat, clauses: &[LocalText]) -> Section {
    let row = |(place, clause): (usize, &LocalText)| vec![(place + 1).to_string().into(), f.localize(clause).into()];
    let columns = vec![f.left_column(0.35, "no"), f.left_column(8.0, "clause")];
    Section::table(columns, clauses.iter().enumerate().map(row).collect())
}
