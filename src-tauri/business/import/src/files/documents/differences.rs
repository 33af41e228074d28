//! Says how the rows of an order or lot differ from the stored one, which no import changes.

use super::context::Context;
use crate::files::report::labels::field_label;
use crate::files::report::remark::Remark;
use crate::files::rows::parser::RowParser;
use base::i18n;
use formats::values::Decimal;
use systems::shared::goods::Quantity;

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
        if more > 0 {
            sentences.push(format!("… +{more}."));
        }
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

    pub(in crate::files) fn quantity_text(&self, quantity: &Quantity) -> String {
        let unit = ["paper", "unit", &format!("{:?}", quantity.unit)].join(".");
        let digits = quantity.value;
        let scale = quantity.scale;
        format!(
            "{} {}",
            Decimal { digits, scale }.to_text(),
            i18n::translate(self.language, &unit, &[])
        )
    }

    /// The sentence for a quantity that differs; `None` if the two are equal.
    pub(in crate::files) fn other_quantity(
        &self,
        row: u32,
        item: &str,
        old: &Quantity,
        new: &Quantity,
    ) -> Option<String> {
        if old.millionths_in(new.unit) == new.millionths_in(new.unit) {
            return None;
        }
        let texts = [self.quantity_text(old), self.quantity_text(new)];
        Some(self.difference(row, item, "quantity", texts))
    }
}
