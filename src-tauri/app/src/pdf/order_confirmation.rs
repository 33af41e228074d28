//! Lays out the PDF of an order confirmation.

use super::DocumentSource;
use super::deal::Deal;
use super::format::LocaleFormat;
use super::page::Sheet;
use ledger::Time;

/// An order confirmation with the current terms.
#[derive(Clone, Debug)]
pub struct OrderConfirmation {
    /// The ordered goods and terms.
    pub deal: Deal,
    /// When the buyer signed it, or one side entered it for both.
    pub ordered: Time,
    /// When the seller signed it; `None` if one side entered it for both.
    pub accepted: Option<Time>,
}

impl OrderConfirmation {
    pub(super) fn build_sheet(&self, f: &LocaleFormat, source: &DocumentSource) -> Sheet {
        let mut sheet = source.new_sheet(f, "order-confirmation", &self.deal.number, &[&self.deal.seller.name]);
        sheet.add_parties(self.deal.party_cells(f));
        let accepted = self.accepted.map(|at| f.date_time(at)).unwrap_or_default();
        let mut facts = vec![
            f.labelled_cell("ordered", f.date_time(self.ordered)),
            f.labelled_cell("accepted", accepted),
        ];
        facts.extend(self.deal.term_cells(f));
        sheet.add_facts(facts);
        self.deal.append_goods(&mut sheet, f, Vec::new());
        sheet.add_text(f.message(match self.accepted {
            Some(_) => "signed-by-both",
            None => "signed-by-one",
        }));
        sheet
    }
}
