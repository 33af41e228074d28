//! The rows that belong to one partner, lot, order, packing list or invoice.

use super::parser::RowParser;
use formats::countries;
use formats::spelling::spelling_key;

/// The rows of one document; at least one.
pub(in crate::files) struct RowGroup<'a> {
    /// Its number or name.
    pub(in crate::files) id: String,
    pub(in crate::files) rows: Vec<RowParser<'a>>,
}

impl<'a> RowGroup<'a> {
    pub(in crate::files) fn first(&mut self) -> &mut RowParser<'a> {
        &mut self.rows[0]
    }

    /// The first row that fills a field of the whole document, else its first row. A later row that fills the field
    /// differently gets an error, so call this once for a field.
    pub(in crate::files) fn stating(&mut self, field: &str) -> &mut RowParser<'a> {
        let at = self.rows.iter().position(|row| row.cell(field).is_some());
        let at = at.unwrap_or_default();
        // In an amount or a date, punctuation counts.
        let key = |text: &str| match field {
            "freight" | "insurance" | "tooling" | "charges" | "order_discount" | "total_tax" | "ordered" => {
                text.to_owned()
            }
            "currency" => formats::currencies::parse(text).unwrap_or_else(|| text.to_owned()),
            "country" | "customer_country" => country_key(text),
            _ => spelling_key(text),
        };
        let stated = self.rows[at].text(field).map(|text| key(&text));
        for row in &mut self.rows {
            if let Some(text) = row.text(field).filter(|text| Some(key(text)) != stated) {
                row.add_error(field, &text, "import.differs-from-above");
            }
        }
        &mut self.rows[at]
    }

    pub(in crate::files) fn has_errors(&self) -> bool {
        self.rows.iter().any(RowParser::has_errors)
    }
}

pub(in crate::files) fn country_key(text: &str) -> String {
    countries::parse_cell(text).unwrap_or_else(|| spelling_key(text))
}
