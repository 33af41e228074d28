//! Counts a figure once whose cell is merged over several rows. Texts, prices and values per unit hold for each row.

use super::parser::RowParser;
use formats::answers::Question;
use formats::fields::{Field, SheetKind};
use formats::table::Table;

/// The place of a row's cell among those that are merged.
#[derive(Clone, Copy)]
pub(in crate::files) struct Merge {
    /// The first of their rows.
    pub(in crate::files) top: u32,
    pub(in crate::files) is_last: bool,
}

/// The fields whose values add up over rows. A packing list shares them out itself.
fn summed_fields(sheet: SheetKind) -> &'static [&'static str] {
    match sheet {
        SheetKind::Shipments => &["quantity", "weight", "freight", "packages", "volume"],
        SheetKind::Lots => &["quantity"],
        SheetKind::Orders => &[
            "quantity",
            "cartons",
            "amount",
            "gross_amount",
            "tax",
            "discount_amount",
            "freight",
        ],
        SheetKind::Invoices | SheetKind::SupplierInvoices => &[
            "amount",
            "credited",
            "deposit",
            "paid",
            "balance",
            "foreign_amount",
            "foreign_balance",
        ],
        _ => &[],
    }
}

impl RowParser<'_> {
    /// Notes the row's merged cells, and removes each merged figure that another row counts. The user decides if the
    /// figure spans several documents, or several lines of an order.
    pub(super) fn count_merged_once(&mut self, table: &Table, columns: &[Option<&'static Field>]) {
        let merged = &table.source.merged;
        let line = self.line;
        let number = |row: u32| {
            let column = columns
                .iter()
                .position(|field| field.is_some_and(|field| field.name == "number"))?;
            let at = table.rows.binary_search_by_key(&row, |(row, _)| *row).ok()?;
            Some(table.rows[at].1.text(column)).filter(|text| !text.is_empty())
        };
        for (column, field) in columns.iter().enumerate() {
            let (Some(field), Some(&top)) = (field.map(|field| field.name), merged.get(&(column, line))) else {
                continue;
            };
            let next = merged.range((column, line)..=(column, u32::MAX)).nth(1);
            let next = next.filter(|(_, other)| **other == top).map(|((_, row), _)| *row);
            self.merges.insert(
                field,
                Merge {
                    top,
                    is_last: next.is_none(),
                },
            );
            if !summed_fields(self.sheet).contains(&field) {
                continue;
            }
            let is_one_document = next
                .into_iter()
                .chain([line])
                .filter_map(number)
                .all(|own| Some(own) == number(top));
            let is_kept = match (is_one_document, self.sheet, field) {
                (true, SheetKind::Orders, "amount") if self.cell("price").is_some() => {
                    // The sum of several lines is compared like the total of their order.
                    if let Some(sum) = self.cell(field).cloned().filter(|_| self.cell("total").is_none()) {
                        self.put_cell(self.sheet.public_field("total"), sum);
                    }
                    false
                }
                // Within one document the figure counts in its top row. In an order that holds only for freight, since
                // any other figure may belong to each line.
                (true, sheet, _) if sheet != SheetKind::Orders || field == "freight" => line == top,
                _ => self.keeps_merged(field, top),
            };
            if !is_kept {
                self.cells.remove(field);
            }
        }
    }

    /// Whether this row keeps a merged figure, which by the user's answer counts once, in each row or not at all.
    fn keeps_merged(&mut self, field: &str, top: u32) -> bool {
        let question = Question {
            topic: "merged",
            value: self.column(field),
            choices: &["once", "each", "none"],
            ..Question::default()
        };
        match self.ask_with(field, question).as_deref() {
            Some("once") => self.line == top,
            Some("none") => false,
            _ => true,
        }
    }
}
