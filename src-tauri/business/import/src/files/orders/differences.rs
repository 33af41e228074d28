//! Says how the firm and the lines of an order differ from the stored ones. A file cannot change a stored order, so
//! each difference becomes a sentence for the import's report.

use super::lines::Line;
use super::sides::OtherSide;
use crate::files::documents::context::Context;
use crate::files::firms::Firm;
use base::convert::in_language;
use base::error::Result;
use base::i18n;
use formats::values::Decimal;
use systems::shared::money::minor_digits;
use trade::orders::types::{OrderSheet, OrderSheetLine};
use workspace::query::names;

impl Context<'_> {
    /// The sentence that says that the file names another firm than the stored order, if it does.
    pub(super) fn other_firm(
        &self,
        row: u32,
        stored: &OrderSheet,
        side: OtherSide,
        firm: &Firm,
    ) -> Result<Option<String>> {
        let known = side.of(stored);
        if *known == firm.who {
            return Ok(None);
        }
        let old = names::display_name(self.workspace, known)?;
        let mut both = [&old, &firm.name].map(|name| in_language(name, self.language).to_owned());
        // Equal names would not show the difference, so namesakes are described in full.
        if both[0] == both[1] && self.firms.firm(known).is_some() {
            both = [known, &firm.who].map(|who| self.firms.describe(std::slice::from_ref(who)));
        }
        Ok(Some(self.difference(row, &stored.view.number, side.field(), both)))
    }

    /// The lines that are changed, added or missing. `currency` is none if the sheet has no prices.
    pub(super) fn other_lines(&self, stored: &OrderSheet, lines: &[Line], currency: Option<&str>) -> Vec<String> {
        let mut sentences = Vec::new();
        for line in lines {
            let row = line.row;
            let number = &line.product.number;
            let Some(old) = stored.lines.iter().find(|old| old.product == line.product.subject) else {
                let row = row.to_string();
                let item = format!("{number} ({})", self.quantity_text(&line.agreed.quantity));
                sentences.push(i18n::translate(
                    self.language,
                    "import.line-new",
                    &[("row", &row), ("item", &item)],
                ));
                continue;
            };
            sentences.extend(self.other_quantity(row, number, &old.quantity, &line.agreed.quantity));
            let price =
                currency.and_then(|new| other_price(old, stored.currency.as_deref().unwrap_or_default(), line, new));
            sentences.extend(price.map(|(field, both)| self.difference(row, number, field, both)));
        }
        for old in &stored.lines {
            if lines.iter().all(|line| line.product.subject != old.product) {
                let item = format!("{} ({})", old.number, self.quantity_text(&old.quantity));
                sentences.push(i18n::translate(self.language, "import.line-absent", &[("item", &item)]));
            }
        }
        sentences
    }
}

/// If a line's amount differs, the field to report with its old and new value: the unit price if that differs, else the
/// amount.
fn other_price(
    old: &OrderSheetLine,
    old_currency: &str,
    new: &Line,
    currency: &str,
) -> Option<(&'static str, [String; 2])> {
    let amounts = [(old.amount, old_currency), (new.total(currency), currency)];
    if amounts[0] == amounts[1] {
        return None;
    }
    let text = |number: Option<String>, currency: &str| {
        number.map_or_else(|| "—".to_owned(), |number| format!("{number} {currency}"))
    };
    let prices = [(old.price, old_currency), (new.agreed.price, currency)];
    if new.agreed.price.is_some() && prices[0] != prices[1] {
        return Some((
            "price",
            prices.map(|(price, code)| text(price.map(|price| price.to_text(code)), code)),
        ));
    }
    let both = amounts.map(|(amount, code)| {
        let scale = minor_digits(code);
        text(amount.map(|digits| Decimal { digits, scale }.to_text()), code)
    });
    Some(("amount", both))
}
