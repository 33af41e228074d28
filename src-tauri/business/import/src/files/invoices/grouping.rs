//! Groups a sheet's rows by invoice. The further rows of an invoice repeat its number, or leave its head (the firm and
//! the date) empty.

use super::{empty_amounts, payments, repeats, supplier};
use crate::files::documents::context::Context;
use crate::files::pass::bare_totals::{self, has_total_label};
use crate::files::pass::totals;
use crate::files::rows::group::RowGroup;
use crate::files::rows::parser::RowParser;
use crate::files::source::ImportContent;
use formats::columns::Columns;
use formats::currencies;
use formats::fields::SheetKind;
use formats::spelling::{article_key, spelling_key};
use formats::table::{Cell, Table};
use formats::values::DecimalMark;
use std::collections::BTreeMap;

const FIRM_FIELDS: [&str; 4] = ["customer", "customer_number", "supplier", "supplier_number"];

fn fills_any(row: &RowParser<'_>, fields: &[&str]) -> bool {
    fields.iter().any(|field| row.cell(field).is_some())
}

/// The position of a row in its table.
pub(super) fn position(table: &Table, row: &RowParser<'_>) -> usize {
    table.rows.partition_point(|(line, _)| *line < row.line)
}

/// Whether a row without firm and date is a further line of the invoice in `head`, rather than a total: it has a text
/// or a due date of its own.
fn names_item(table: &Table, columns: &[usize], head: &RowParser<'_>, row: &RowParser<'_>) -> bool {
    let above = &table.rows[position(table, head)].1;
    let own = &table.rows[position(table, row)].1;
    // Words of its own: not those of the head repeated, nor a currency or a figure.
    let is_item = |column: &usize| {
        let text = own.text(*column);
        text.contains(char::is_alphabetic)
            && !["", text].contains(&above.text(*column))
            && currencies::parse(text).is_none()
            && formats::totals::figure(&Cell::from_text(text), DecimalMark::Dot).is_none()
    };
    (columns.iter().any(is_item) || row.given_text("due_date").is_some()) && !own.texts().any(has_total_label)
}

/// What the rows of one invoice have in common. For a supplier's invoice the key includes the supplier, since each has
/// its own numbers, and the purchase, since the invoice may have a share on several.
fn key(row: &RowParser<'_>) -> Option<String> {
    let number = row.text("number")?;
    if row.sheet == SheetKind::Invoices {
        return Some(number);
    }
    let owner =
        ["supplier", "supplier_number", "supplier_country", "order"].map(|field| row.text(field).unwrap_or_default());
    fills_any(row, &FIRM_FIELDS).then(|| format!("{}\n{}", article_key(&number), spelling_key(&owner.concat())))
}

/// The invoices in the order of the sheet. Repeated totals are emptied, so that an invoice's rows can be added up.
pub(in crate::files) fn group<'a>(context: &Context<'_>, mut rows: Vec<RowParser<'a>>) -> Vec<RowGroup<'a>> {
    let file = context.file;
    let ImportContent::Sheet(sheet, table) = &file.content else {
        return Vec::new();
    };
    if *sheet == SheetKind::SupplierInvoices {
        supplier::ask_about_signs(&mut rows);
        supplier::refuse_superseded(&mut rows);
    }
    let columns = Columns::new(*sheet, table, &file.mapping);
    let item_columns = Vec::from_iter(columns.unread().into_iter().chain(columns.column_of("remarks")));
    // A default fills every row, so it cannot show that a row begins an invoice.
    let mut head_fields = Vec::from_iter(FIRM_FIELDS.into_iter().chain(["date"]));
    head_fields.retain(|field| !file.mapping.defaults.contains_key(*field));
    let sums = bare_totals::WordedSums::find(table, &columns);
    let mut groups = Vec::<RowGroup<'a>>::new();
    let mut places = BTreeMap::new();
    // The position of the previous row's group, and that row's line.
    let mut previous: Option<(usize, u32)> = None;
    for mut row in rows {
        let is_headless = !fills_any(&row, &head_fields);
        let number = row.text("number");
        row.remove_unreadable();
        // A row without a head continues the invoice above if it repeats its number. Without a number it must look like
        // a line rather than a total, or be known to be one.
        let continued = previous.filter(|(place, _)| {
            let above = &groups[*place];
            if !is_headless || above.id.is_empty() {
                return false;
            }
            if let Some(number) = &number {
                return *number == above.id;
            }
            let is_item = names_item(table, &item_columns, &above.rows[0], &row)
                && !sums.as_ref().is_some_and(|sums| sums.is_total(&mut row));
            is_item || totals::is_line(file, row.line) || bare_totals::is_line(file, row.line)
        });
        let place = match (continued, key(&row)) {
            (Some((place, last)), _) => match file.left_out_numbers.range(last..row.line).next_back() {
                // A row of another invoice was left out in between, so this line is that invoice's and has no head.
                Some((_, head)) if number.is_none() && *head != groups[place].id => {
                    row.replace_cell("number", Some(head.as_str()));
                    row.add_error("number", head, "import.head-left-out");
                    groups.len()
                }
                _ => place,
            },
            (None, Some(key)) => *places.entry(key).or_insert(groups.len()),
            (None, None) => groups.len(),
        };
        previous = Some((place, row.line));
        match groups.get_mut(place) {
            Some(group) => group.rows.push(row),
            None => groups.push(RowGroup {
                id: row.text("number").unwrap_or_default(),
                rows: vec![row],
            }),
        }
    }
    groups.iter_mut().for_each(payments::deduct);
    empty_amounts::refuse(table, &columns, &mut groups);
    repeats::count_once(table, &columns, &mut groups);
    groups
}

/// Whether the rows agree in what an invoice has only once.
pub(super) fn is_one_invoice(group: &RowGroup<'_>) -> bool {
    let [head, rest @ ..] = &group.rows[..] else {
        return true;
    };
    let agrees = |row: &RowParser<'_>, field: &str| {
        let own = row.text(field).map(|text| spelling_key(&text));
        own.is_none() || own == head.text(field).map(|text| spelling_key(&text))
    };
    let mut fields = FIRM_FIELDS
        .into_iter()
        .chain(["order", "date", "document_type", "debit_credit"]);
    fields.all(|field| rest.iter().all(|row| agrees(row, field)))
}
