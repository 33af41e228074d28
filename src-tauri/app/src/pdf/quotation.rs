//! Lays out the PDF of a quotation: prices, terms and validity.

use super::DocumentSource;
use super::deal::Deal;
use super::format::LocaleFormat;
use super::page::Sheet;
use ledger::Time;

/// A quotation.
#[derive(Clone, Debug)]
pub struct Quotation {
    /// The offered goods and terms.
    pub deal: Deal,
    /// When it was made, in witnessed time.
    pub at: Time,
    /// The end of its validity.
    pub until: Time,
}

impl Quotation {
    pub(super) fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "quotation", &self.deal.number, &[&self.deal.seller.name]);
        sheet.add_parties(self.deal.party_cells(f));
        let mut facts = vec![
            f.labelled_cell("quoted", f.local_date(self.at)),
            f.labelled_cell("valid-until", f.date_time(self.until)),
        ];
        facts.extend(self.deal.term_cells(f));
        sheet.add_facts(facts);
        self.deal.append_goods(&mut sheet, f, Vec::new());
        sheet.add_text(f.message("quotation-holds"));
        sheet
    }
}
