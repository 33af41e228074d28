//! Says how the rows of an order or lot differ from the stored one, which no import changes.

use super::existing::field_label;
use crate::files::context::{Context, Firm};
use crate::files::orders::lines::Line;
use crate::files::orders::sides::OtherSide;
use crate::files::rows::{Remark, RowParser};
use base::convert::in_language;
use base::error::Result;
use base::i18n;
use formats::values::Decimal;
use systems::shared::goods::Quantity;
use systems::shared::money::minor_digits;
use trade::sales::types::{OrderSheet, OrderSheetLine};
use workspace::query::names;

/// Differences that one message spells out.
const MAX_NAMED: usize = 20;

impl Context<'_> {
    /// Reports the differences. In a repeated file they are no error, since the stored one may have been changed since.
    pub(in crate::files) fn report_differences(
        &self,
        row: &mut RowParser<'_>,
        number: &str,
        mut sentences: Vec<String>,
    ) {
        let more = sentences.len().saturating_sub(MAX_NAMED);
        sentences.truncate(MAX_NAMED);
        sentences.extend((more > 0).then(|| format!("… +{more}.")));
        let code = "import.stored-differs";
        let text = sentences.join(" ");
        if self.is_repeated {
            row.warn_of_stored("number", number, code, text)
        } else {
            row.push_error(Remark::new("number", number, code).with_stored(text))
        }
    }

    /// The sentence for a field of `item`, which is the number of a product, lot or order.
    pub(in crate::files) fn difference(&self, row: u32, item: &str, field: &str, [old, new]: [String; 2]) -> String {
        let row = row.to_string();
        let field = field_label(field, self.language);
        let values: [(&str, &str); 5] = [
            ("row", &row),
            ("item", item),
            ("field", &field),
            ("old", &old),
            ("new", &new),
        ];
        i18n::translate(self.language, "import.value-changed", &values)
    }

    fn quantity_text(&self, quantity: &Quantity) -> String {
        let unit = ["paper", "unit", &format!("{:?}", quantity.unit)].join(".");
        let digits = quantity.value;
        let scale = quantity.scale;
        format!(
            "{} {}",
            Decimal { digits, scale }.to_text(),
            i18n::translate(self.language, &unit, &[])
        )
    }

    pub(in crate::files) fn other_quantity(
        &self,
        row: u32,
        item: &str,
        old: &Quantity,
        new: &Quantity,
    ) -> Option<String> {
        (old.millionths_in(new.unit) != new.millionths_in(new.unit)).then(|| {
            self.difference(
                row,
                item,
                "quantity",
                [old, new].map(|quantity| self.quantity_text(quantity)),
            )
        })
    }

    pub(in crate::files) fn other_firm(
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
        if both[0] == both[1] && self.firms.firm(known).is_some() {
            both = [known, &firm.who].map(|who| self.firms.describe(std::slice::from_ref(who)));
        }
        Ok(Some(self.difference(row, &stored.view.number, side.field(), both)))
    }

    /// The lines that are changed, added or missing. `currency` is none if the sheet has no prices.
    pub(in crate::files) fn other_lines(
        &self,
        stored: &OrderSheet,
        lines: &[Line],
        currency: Option<&str>,
    ) -> Vec<String> {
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

/// If the amount of a line differs: its old and new unit price, or else its amounts.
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
