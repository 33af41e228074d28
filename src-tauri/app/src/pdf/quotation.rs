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
    pub(super) fn sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "quotation", &self.deal.number, &[&self.deal.seller.name]);
        sheet.sides(self.deal.sides(f));
        let mut facts = vec![
            f.labelled("quoted", f.day(self.at)),
            f.labelled("valid-until", f.date_time(self.until)),
        ];
        facts.extend(self.deal.terms(f));
        sheet.facts(facts);
        self.deal.append_goods(&mut sheet, f, Vec::new());
        sheet.text(f.message("quotation-holds"));
        sheet
    }
}
