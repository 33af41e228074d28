//! Reads the lines of an order, from its rows or from cells that hold whole lines.

use super::head::Status;
use super::sheet::{OrderRows, SheetRow, sense};
use formats::table::Cell;
use formats::units::Measure;
use formats::values::{self, DecimalMark};
use std::collections::BTreeMap;
use trade::consumers::types::ShopLine;

const MAX_QUANTITY: u32 = 100_000;

/// A line with its amounts as the file states them.
pub(super) struct Line {
    pub(super) row: u32,
    /// Without product and amounts.
    pub(super) sold: ShopLine,
    pub(super) amount: Option<i64>,
    pub(super) discount: i64,
    pub(super) tax: i64,
    pub(super) is_physical: bool,
    /// The shop has shipped this line, but not the whole order.
    pub(super) is_sent: bool,
}

/// The values of one line by field.
type Item = BTreeMap<&'static str, String>;

/// Parses a cell such as `name:Lamp|sku:L-1|quantity:2`.
pub(super) fn labelled_item(text: &str) -> Item {
    let pairs = text.rsplit('|').filter_map(|pair| pair.split_once(':'));
    pairs
        .filter_map(|(label, value)| Some((sense(label)?, value.trim().to_owned())))
        .collect()
}

/// `【1】 Lamp (商家编码:L-1) (产品数量:2 piece) 【2】 …`. Titles and codes may have brackets of their own.
fn numbered_items(text: &str) -> Vec<Item> {
    let text = text.replace('（', "(").replace('）', ")").replace('：', ":");
    let mut items = Vec::new();
    let mut rest = text.trim_start_matches("【1】");
    while !rest.is_empty() {
        let (own, next) = rest
            .split_once(&format!("【{}】", items.len() + 2))
            .unwrap_or((rest, ""));
        let mut item = Item::new();
        let mut end = own.len();
        let mut bracket = own.len();
        // Known labels are cut off from the right, and what remains is the title.
        for (at, _) in own.rmatch_indices('(') {
            if let Some((label, _)) = own[at + 1..bracket].split_once(':')
                && let Some(field) = sense(label)
            {
                let value = own[at + label.len() + 2..end].trim();
                item.insert(field, value.strip_suffix(')').unwrap_or(value).to_owned());
                end = at;
            }
            bracket = at;
        }
        item.insert("name", own[..end].trim().to_owned());
        items.push(item);
        rest = next;
    }
    items
}

/// A product's name with its variant. Personalisation is cut off, since an engraved or printed text may name a person.
fn title(name: &str, variant: &str) -> String {
    let impersonal = variant.split("Personali").next().unwrap_or_default();
    match impersonal.trim_matches([' ', ',']) {
        variant if variant == "Default" || name.contains(variant) => name.to_owned(),
        variant => format!("{name} ({variant})"),
    }
}

impl OrderRows<'_> {
    /// The lines in the `items` cells if the export has such, and else one for each row with goods.
    pub(super) fn lines(&self, status: Status, currency: &str) -> Vec<Line> {
        let export = self.export;
        let mut lines = Vec::new();
        let mut promotions = Vec::new();
        let has = |row: &SheetRow, fields: &[&str]| fields.iter().any(|field| export.cell(row, field).is_some());
        for row in &self.rows {
            for cell in export.cells(row, "items") {
                let items = if cell.text.starts_with('【') {
                    numbered_items(&cell.text)
                } else {
                    vec![labelled_item(&cell.text)]
                };
                for item in items {
                    // A cell of the row, such as the user's correction, wins over the value within the item.
                    let cells = |field: &str| match export.cells(row, field) {
                        corrected if !corrected.is_empty() => corrected,
                        _ => Vec::from_iter(
                            item.get(field)
                                .filter(|text| !text.is_empty())
                                .map(|text| Cell::from_text(text)),
                        ),
                    };
                    lines.push(self.line(row.0, &cells, status, currency));
                }
            }
            if export.has("items") {
                continue;
            }
            // eBay sums an order up in a row without a listing.
            let is_summary = self.rows.len() > 1 && export.has("listing_id") && !has(row, &["listing_id"]);
            if has(row, &["product", "name"]) || (has(row, &["quantity"]) && !is_summary) {
                lines.push(self.line(row.0, &|field| export.cells(row, field), status, currency));
            } else {
                promotions.push(row);
            }
        }
        // A row without goods is a discount on the line with the same id, or else on the first line.
        for row in promotions {
            let id = export.cell(row, "line_id").map(|cell| cell.text);
            let at = lines.iter().position(|line| line.sold.line_id == id);
            if let Some(line) = lines.get_mut(at.unwrap_or_default()) {
                line.discount += self
                    .sum(row.0, "discount", &export.cells(row, "discount"), currency)
                    .unwrap_or_default();
            }
        }
        lines
    }

    fn line(&self, row: u32, cells: &dyn Fn(&str) -> Vec<Cell>, status: Status, currency: &str) -> Line {
        let cell = |field: &str| cells(field).into_iter().next();
        let text = |field: &str| {
            cell(field)
                .unwrap_or_default()
                .text
                .replace(char::REPLACEMENT_CHARACTER, "?")
        };
        let sum = |field: &str| self.sum(row, field, &cells(field), currency);
        let own_status = self.line_sense(&text("line_status"));
        let is_open = status < Status::Shipped;
        let is_cancelled_alone = own_status == Some("cancelled") && status != Status::Cancelled;
        // A line cancelled by itself drops out. A wholly cancelled order keeps its lines, since it is entered too.
        let quantity = if is_cancelled_alone {
            0
        } else if self.export.layout.is_custom() && !self.export.has("quantity") && !self.export.has("items") {
            // Some marketplaces list each piece in a row of its own.
            1
        } else {
            self.quantity(row, &text("quantity"))
        };
        Line {
            row,
            amount: sum("amount").or_else(|| self.money(row, "price", &cell("price")?, quantity, currency)),
            discount: sum("discount").unwrap_or_default(),
            tax: sum("tax").unwrap_or_default(),
            is_physical: sense(&text("is_physical")) != Some("no"),
            is_sent: is_open && own_status == Some("shipped"),
            sold: ShopLine {
                sku: text("product"),
                title: title(&text("name"), &text("variant")),
                line_id: self.code(cell("line_id")),
                listing_id: self.code(cell("listing_id")),
                quantity,
                ..ShopLine::default()
            },
        }
    }

    fn quantity(&self, row: u32, text: &str) -> u32 {
        let narrow = values::to_half_width(text);
        let (digits, word) = values::split_unit(&narrow);
        // A shop sells single things, so dozens, cartons and grams cannot be taken for their number.
        let counts_items = Measure::parse(word).is_none_or(|unit| unit.size == 1 && unit != Measure::CARTON);
        let digits = digits.replace(',', ".");
        // `1,000` may be one or a thousand.
        let number = values::parse_machine_number(&narrow)
            .or_else(|| values::parse_decimal(&digits, DecimalMark::Dot).filter(|_| !digits.ends_with(".000")));
        let whole = number.filter(|_| counts_items).and_then(|number| {
            let unit = 10_i64.pow(number.scale.into());
            u32::try_from(number.digits / unit)
                .ok()
                .filter(|whole| number.digits % unit == 0 && *whole <= MAX_QUANTITY)
        });
        if whole.is_none() {
            self.refuse(row, "quantity", text, "import.shop.bad-quantity");
        }
        whole.unwrap_or(1)
    }
}
