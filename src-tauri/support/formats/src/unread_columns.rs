//! Finds the columns without a field that may change an amount, a status or an identity, by their headers, their cells
//! and the arithmetic of their rows, and the others that hold figures or states. The words are in
//! `assets/import/columns.tsv`.

use crate::columns::Columns;
use crate::columns::keywords::{self, Rule};
use crate::decimal::Decimal;
use crate::fields::{CellType, Field, Header, SheetKind};
use crate::spelling::{spelling_key, tokenize};
use crate::table::{Mapping, Row, Table};
use crate::values::DecimalMark;
use crate::{currencies, totals, vocabulary};
use base::i18n::{self, Language};
use std::collections::BTreeSet;
use systems::shared::goods::Unit;

/// From so many columns, a sheet that has only our own headers is our export.
const MIN_EXPORT_COLUMNS: usize = 10;
/// The columns that an export has only at times.
const OCCASIONAL_HEADERS: [&str; 3] = ["columns.outstanding", "columns.uninvoiced", "states.unreadable"];
/// A column with more different texts, or with longer ones, holds names or remarks and not states.
const MAX_STATES: usize = 12;
const MAX_STATE_BYTES: usize = 40;

/// Why an unread column may matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// Its header or its cells say so.
    Words,
    /// Its values fit the other figures of their rows, which may be chance.
    Values,
    /// It merely holds numbers, dates or a few different words.
    Form,
}

/// An unread column that may matter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suspect {
    pub column: usize,
    /// The rows in which it may.
    pub rows: Vec<u32>,
    /// It marks those rows as cancelled, estimated or the like.
    pub marks_rows: bool,
    pub evidence: Evidence,
}

fn is_of_kind(kind: &str, row: &Row, column: usize) -> bool {
    let text = row.text(column);
    let is_among = |words: &str| words.split(' ').any(|word| word == spelling_key(text));
    match kind {
        "<percent>" => text.ends_with(['%', '％', '折']),
        "<base>" => is_among("1 100 1000 per100 per1000 je100 je1000 pro100 pro1000 每百 每千"),
        "<currency>" => currencies::parse(text).is_some(),
        "<unit>" => {
            let is_unit = vocabulary::parse_unit(text).is_some() || vocabulary::parse_package_type(text).is_some();
            (is_unit && !text.contains(char::is_numeric)) || is_among("doz dozen dutzend 打 千件 万件")
        }
        "<mass>" => vocabulary::micrograms_per_unit(text).is_some(),
        "<length>" => is_among("cm mm in inch inches zoll 厘米 毫米 英寸"),
        "<zone>" => [
            "UTC",
            "GMT",
            "CET",
            "CEST",
            "CST",
            "MEZ",
            "MESZ",
            "Asia/",
            "Europe/",
            "北京时间",
        ]
        .iter()
        .any(|zone| {
            text.strip_prefix(zone)
                .is_some_and(|rest| zone.ends_with('/') || !rest.starts_with(char::is_alphanumeric))
        }),
        _ => false,
    }
}

/// Whether a cell of this kind says what is assumed without it.
fn is_default(kind: &str, text: &str) -> bool {
    match kind {
        "<base>" => text == "1",
        "<unit>" => vocabulary::parse_unit(text) == Some(Unit::H87),
        "<mass>" => vocabulary::parse_unit(text) == Some(Unit::KGM),
        "<length>" => text.eq_ignore_ascii_case("cm") || text == "厘米",
        _ => false,
    }
}

type NumberedRow = (u32, Row);

struct Sheet<'a> {
    kind: SheetKind,
    table: &'a Table,
    fields: Vec<Option<&'static Field>>,
}

/// The unread columns of a table that need an answer.
pub fn suspects(kind: SheetKind, table: &Table, mapping: &Mapping) -> Vec<Suspect> {
    if is_own_export(&table.headers) {
        return Vec::new();
    }
    let field = |header: &String| kind.public_field(mapping.columns.get(header)?);
    let sheet = Sheet {
        kind,
        table,
        fields: table.headers.iter().map(field).collect(),
    };
    let columns = Columns::new(kind, table, mapping);
    let by_values = |column: usize| {
        let rows = columns.conflicts(column);
        (!rows.is_empty()).then(|| Suspect {
            column,
            rows,
            marks_rows: false,
            evidence: if columns.says_settled(column) {
                Evidence::Words
            } else {
                Evidence::Values
            },
        })
    };
    let unread = columns
        .unread()
        .into_iter()
        .filter(|column| !columns.is_running_total(*column));
    unread
        .filter_map(|column| sheet.judge(column).or_else(|| by_values(column)))
        .collect()
}

/// The wanted unread columns that hold numbers, dates or a few different words, whatever they are called.
pub fn informative(
    kind: SheetKind,
    table: &Table,
    mapping: &Mapping,
    is_wanted: impl Fn(usize) -> bool,
) -> Vec<Suspect> {
    if is_own_export(&table.headers) {
        return Vec::new();
    }
    let columns = Columns::new(kind, table, mapping);
    let describe = |column: usize| {
        let cells = table.rows.iter().map(|(row, cells)| (*row, cells.text(column)));
        let filled = cells.filter(|(_, text)| !vocabulary::is_placeholder(text) || keywords::is_yes(text));
        let (rows, texts): (Vec<u32>, BTreeSet<&str>) = filled.unzip();
        let is_figure = columns.holds_dates(column) || columns.numbers(column).is_some();
        let is_state = texts.len() <= MAX_STATES && texts.iter().all(|text| text.len() <= MAX_STATE_BYTES);
        (!rows.is_empty() && (is_figure || is_state)).then_some(Suspect {
            column,
            rows,
            marks_rows: !is_figure,
            evidence: Evidence::Form,
        })
    };
    let wanted = columns.unread().into_iter().filter(|column| is_wanted(*column));
    wanted.filter_map(describe).collect()
}

/// The rows that may be marked in a column: all with a word that is not known to mean that they are in order. Unless
/// the column is known to mark rows, it must show itself as the result of an inspection.
pub fn possible_marks(kind: SheetKind, table: &Table, column: usize, marks_rows: bool) -> Vec<(u32, &str)> {
    let sheet = Sheet {
        kind,
        table,
        fields: Vec::new(),
    };
    let header = tokenize(&table.headers[column]);
    let names = |class| sheet.rules(class).any(|rule| rule.is_named_in(&header));
    let has_passed = |row: &Row| sheet.is_word("passed", row.text(column));
    let is_result =
        || kind == SheetKind::Lots && !names("harmless") && table.rows.iter().any(|(_, row)| has_passed(row));
    if !marks_rows && !is_result() {
        return Vec::new();
    }
    // Under an unknown header, `no` may be the mark as well as `yes`.
    let is_open_flag =
        !names("state") && !names("tentative") && table.rows.iter().any(|(_, row)| keywords::is_yes(row.text(column)));
    let is_sound = |row: &Row| {
        if sheet.is_word("no", row.text(column)) {
            return !is_open_flag;
        }
        sheet.is_neutral(row, column) || has_passed(row) || sheet.is_word("sound", row.text(column))
    };
    let rows = table
        .rows
        .iter()
        .filter(|(_, row)| !row.text(column).is_empty() && !is_sound(row));
    rows.map(|(number, row)| (*number, row.text(column))).collect()
}

fn is_own_export(headers: &[String]) -> bool {
    let ours = vocabulary::split_lines(include_str!("../../../../assets/import/exports.tsv"));
    let ours: BTreeSet<&str> = ours.flat_map(|cells| cells.into_iter().skip(2)).collect();
    let occasional = [Language::En, Language::Zh, Language::De]
        .map(|language| OCCASIONAL_HEADERS.map(|key| i18n::translate(language, key, &[])));
    let is_ours = |header: &String| ours.contains(header.as_str()) || occasional.as_flattened().contains(header);
    headers.len() >= MIN_EXPORT_COLUMNS && headers.iter().all(is_ours)
}

impl Sheet<'_> {
    fn rules(&self, class: &'static str) -> impl Iterator<Item = &'static Rule> {
        keywords::rules(self.kind, class)
    }

    fn is_word(&self, class: &'static str, text: &str) -> bool {
        keywords::is_word(self.kind, class, text)
    }

    fn column_of(&self, name: &str) -> Option<usize> {
        self.fields
            .iter()
            .position(|field| field.is_some_and(|field| field.name == name))
    }

    fn fills(&self, row: &Row, fields: &str) -> bool {
        fields
            .split(' ')
            .filter_map(|field| self.column_of(field))
            .any(|column| !row.text(column).is_empty())
    }

    /// Whether a column of weights has no unit in its header.
    fn has_bare_weight(&self) -> bool {
        self.fields.iter().zip(&self.table.headers).any(|(field, header)| {
            field.is_some_and(|field| field.cell_type == CellType::Mass) && Header::parse(header).unit.is_none()
        })
    }

    fn number(&self, row: &Row, column: usize) -> Option<Decimal> {
        let mark = match self.table.source.separator {
            Some(';') => DecimalMark::Comma,
            _ => DecimalMark::Dot,
        };
        Some(totals::figure(&row.get(column)?, mark)?.value)
    }

    fn is_neutral(&self, row: &Row, column: usize) -> bool {
        let text = row.text(column);
        let is_blank = vocabulary::is_placeholder(text) && !keywords::is_yes(text) && currencies::parse(text).is_none();
        let is_zero = text.contains('0') && !text.contains(|c| matches!(c, '1'..='9'));
        is_blank || self.is_word("no", text) || (is_zero && self.number(row, column).is_some())
    }

    fn judge(&self, column: usize) -> Option<Suspect> {
        let header = tokenize(&self.table.headers[column]);
        let names = |class| self.rules(class).any(|rule| rule.is_named_in(&header));
        let rows = self.table.rows.iter().filter(|(_, row)| !row.text(column).is_empty());
        let rows: Vec<&NumberedRow> = rows.filter(|(_, row)| !self.is_neutral(row, column)).collect();
        let suspect = |marks_rows: bool, matters: &dyn Fn(&Row) -> bool| {
            let rows: Vec<u32> = rows.iter().filter(|(_, row)| matters(row)).map(|row| row.0).collect();
            (!rows.is_empty()).then_some(Suspect {
                column,
                rows,
                marks_rows,
                evidence: Evidence::Words,
            })
        };
        // `Volume discount` and `Order status` are not harmless for their first words.
        let is_telling = ["discount", "rabatt", "折扣", "status", "状态"]
            .iter()
            .any(|word| header.concat().contains(word));
        let is_harmless = names("harmless") && !is_telling;
        let is_state = names("state");
        let is_tentative = names("tentative");
        // A `Cancel date` is the buyer's deadline.
        let is_deadline = header.iter().any(|word| word == "cancel");
        let marks = |row: &Row| {
            let text = row.text(column);
            (is_state && !is_deadline && text.contains(char::is_numeric))
                || ((is_state || is_tentative) && keywords::is_yes(text))
                || (!is_harmless && self.is_state(text))
        };
        if let Some(marked) = suspect(true, &marks) {
            return Some(marked);
        }
        let is_missed =
            |row: &Row, rule: &Rule| row.text(column).contains(char::is_numeric) && !self.fills(row, rule.settled_by);
        let mut wanted = self
            .rules("wanted")
            .filter(|rule| self.may_stand_in(rule, column, &header));
        if let Some(missed) = wanted.find_map(|rule| suspect(false, &|row| is_missed(row, rule))) {
            return Some(missed);
        }
        if names("factor") && rows.iter().all(|(_, row)| self.number(row, column) == Some(1.into())) {
            return None;
        }
        let by_rule = |rule: &Rule| {
            let holds = |kind: &&&str| {
                (**kind != "<mass>" || self.has_bare_weight())
                    && rows.iter().all(|(_, row)| is_of_kind(kind, row, column))
            };
            let kind = rule.cell_kinds.iter().find(holds);
            let is_named = rule.is_named_in(&header);
            suspect(false, &|row| {
                let text = row.text(column);
                let by_header = is_named && (keywords::is_yes(text) || self.number(row, column).is_some());
                (by_header || kind.is_some_and(|kind| !is_default(kind, text))) && !self.fills(row, rule.settled_by)
            })
        };
        let rival = self.rival(column, is_harmless);
        if let Some((Some(mapped), _)) = rival
            && rows.iter().all(|(_, row)| row.text(mapped) == row.text(column))
        {
            return None;
        }
        let by_field = rival.and_then(|(mapped, settled_by)| {
            let differs = |row: &Row| mapped.is_none_or(|mapped| row.text(mapped) != row.text(column));
            suspect(false, &|row| differs(row) && !self.fills(row, settled_by))
        });
        let found = by_field.or_else(|| self.rules("figure").filter(|_| !is_harmless).find_map(by_rule));
        found.filter(|_| !self.is_derived(column, &rows))
    }

    /// Whether the column looks like the price or ETA that a rule wants. Beside prices, a line without one is free.
    fn may_stand_in(&self, rule: &Rule, column: usize, header: &[String]) -> bool {
        if self.kind != SheetKind::Orders {
            return rule.is_named_in(header);
        }
        (rule.is_named_in(header) || Header::parse(&self.table.headers[column]).currency.is_some())
            && !self.table.rows.iter().any(|(_, row)| self.fills(row, rule.settled_by))
    }

    /// `Cancelled`, `已作废`, `cancelled by buyer`, but not `not cancelled`.
    fn is_state(&self, text: &str) -> bool {
        if text.len() > MAX_STATE_BYTES || text.contains(char::is_numeric) {
            return false;
        }
        let tokens = tokenize(text);
        let is_negated = tokens
            .iter()
            .any(|word| word == "not" || word == "nicht" || word.contains('未'));
        let is_named = !is_negated && self.rules("state").any(|rule| rule.is_named_in(&tokens));
        is_named || self.is_word("state", text) || self.is_word("tentative", text)
    }

    /// If the header is that of a weighty field: the column that fills it, and the fields that confirm that one.
    fn rival(&self, column: usize, is_harmless: bool) -> Option<(Option<usize>, &'static str)> {
        let headers = &self.table.headers;
        let twin = headers[column].strip_suffix(" (2)");
        let twin = twin.and_then(|first| headers.iter().position(|header| header == first));
        let field = match twin {
            Some(twin) => self.fields[twin]?,
            None if is_harmless || !self.kind.is_final() => return None,
            None => {
                let alone = self.kind.guess_mapping(&headers[column..=column]).columns;
                self.kind.public_field(alone.values().next()?)?
            }
        };
        let is_figure = matches!(field.cell_type, CellType::Number | CellType::Money | CellType::Mass);
        // Of two different headers for a number or a name, the list of headers knows the better one.
        let is_identity = twin.is_some() && (field.required || matches!(field.name, "gtin" | "container" | "lot"));
        let settled_by = match (self.kind, field.name) {
            (SheetKind::Orders, "quantity" | "price" | "list_price" | "gross_price" | "price_unit") => "amount total",
            (SheetKind::Orders, _) if is_figure => "total",
            (SheetKind::Invoices | SheetKind::SupplierInvoices, "amount" | "paid") => "balance",
            _ => "",
        };
        (is_figure || is_identity || field.name == "currency").then(|| (self.column_of(field.name), settled_by))
    }

    /// Whether in every row the column follows from columns that are read, as an amount does from quantity and price.
    fn is_derived(&self, column: usize, rows: &[&NumberedRow]) -> bool {
        let is_figure = |field: &Field| matches!(field.cell_type, CellType::Number | CellType::Money | CellType::Mass);
        let read: Vec<usize> = (0..self.fields.len())
            .filter(|i| self.fields[*i].is_some_and(is_figure))
            .collect();
        let holds = |a: usize, b: usize, error: &dyn Fn([Decimal; 3]) -> Decimal| {
            let fits = |(_, row): &&NumberedRow| match [column, a, b].map(|i| self.number(row, i)) {
                [Some(own), Some(a), Some(b)] => error([own, a, b]) <= totals::rounding(2),
                _ => false,
            };
            rows.iter().all(fits)
        };
        let mut pairs = read.iter().flat_map(|a| (0..self.fields.len()).map(move |b| (*a, b)));
        pairs.any(|(a, b)| match self.kind {
            _ if b == column || b == a => false,
            // The net amount and the tax of a gross amount.
            SheetKind::Invoices | SheetKind::SupplierInvoices => {
                let is_tax = ["tax", "vat", "ust", "mwst", "steuer", "税"]
                    .iter()
                    .any(|word| spelling_key(&self.table.headers[b]).contains(word));
                (is_tax || read.contains(&b)) && holds(a, b, &|[own, a, b]| (own + b).abs_diff(a))
            }
            _ => {
                read.contains(&b)
                    && (holds(a, b, &|[own, a, b]| a.times(b).abs_diff(own))
                        || (self.kind == SheetKind::Packing && holds(a, b, &|[own, a, b]| own.times(b).abs_diff(a))))
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::{self, ReadOptions};

    /// The rows in doubt, once a column is added to a sheet of two rows.
    fn doubted(kind: SheetKind, lines: [&str; 3], added: &str) -> Vec<u32> {
        let lines = lines
            .iter()
            .zip(added.split('|'))
            .map(|(line, cell)| format!("{line},{cell}\n"));
        let table = table::read(lines.collect::<String>().as_bytes(), &ReadOptions::default()).unwrap();
        let mapping = kind.guess_mapping(&table.headers[..table.headers.len() - 1]);
        suspects(kind, &table, &mapping)
            .into_iter()
            .flat_map(|suspect| suspect.rows)
            .collect()
    }

    #[test]
    fn the_sheets_of_firms_and_programs_raise_no_doubt() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/fixtures/import/values");
        for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            let table = table::read(&std::fs::read(&path).unwrap(), &ReadOptions::default()).unwrap();
            let kind = SheetKind::guess(&table.headers);
            if kind.has_required_fields(&table.headers) {
                assert_eq!(
                    suspects(kind, &table, &kind.guess_table_mapping(&table)),
                    [],
                    "{path:?}"
                );
            }
        }
    }

    #[test]
    fn only_columns_that_may_matter_get_a_question_of_their_own() {
        let orders = [
            "Order No,Customer,SKU,Qty,Unit price",
            "O-1,Weber,A,20,8.5",
            "O-1,Weber,B,30,2",
        ];
        for added in [
            "Treuenachlass|0|5",
            "模具费||300",
            "Kondition|0%|5%",
            "Z|1|100",
            "Z||HKD",
            "Z|pcs|doz",
            "Z|ok|已作废",
            "Storniert|nein|ja",
            "Cancelled at||2026-12-01",
            "Z|firm|Forecast",
            "Qty|20|25",
            "Customer|Weber|Meier",
            "Volume discount||3",
        ] {
            assert_eq!(doubted(SheetKind::Orders, orders, added), [3], "{added}");
        }
        for added in [
            "Pos|1|2",
            "Farbe|rot|blau",
            "业务员|王|李",
            "Discount|0|0.00",
            "Preiseinheit|1|1",
            "Goods amount|170|60",
            "Commission|3%|3%",
            "Qty|20|30",
            "Qty shipped|5|0",
            "Cancel date|2027-01-01|2027-01-01",
            "Size|M|L",
            "Z|not cancelled|open",
            "Price list|Retail|Retail",
            "Comment|cancelled|",
        ] {
            assert_eq!(doubted(SheetKind::Orders, orders, added), [0; 0], "{added}");
        }
        let proved = [
            "Order No,Customer,SKU,Qty,Unit price,Amount",
            "O-1,Weber,A,20,8.5,170",
            "O-1,Weber,B,30,2,",
        ];
        assert_eq!(doubted(SheetKind::Orders, proved, "Z|5%|5%"), [3]);
        let shipments = [
            "Job No,Shipper,Consignee,From,To,Weight",
            "S-1,A,B,Ningbo,Hamburg,5",
            "S-2,A,B,Ningbo,Hamburg,6",
        ];
        for added in ["Stand|gebucht|storniert", "Z|kg|lbs", "Z||UTC+1"] {
            assert_eq!(doubted(SheetKind::Shipments, shipments, added), [3], "{added}");
        }
        assert_eq!(doubted(SheetKind::Shipments, shipments, "Unit price|3|4"), [0; 0]);
    }

    #[test]
    fn what_may_be_the_missing_price_or_eta_is_doubted() {
        let unpriced = ["Order No,Customer,SKU,Qty", "O-1,Weber,A,20", "O-1,Weber,B,30"];
        let priced = ["Order No,SKU,Qty,Price", "O-1,A,20,5", "O-1,B,30,6"];
        for added in [
            "采购单价(RMB)||18.8",
            "EK-Preis €/Stk.||12.9",
            "Unit cost||1",
            "Z (USD)||4",
        ] {
            assert_eq!(doubted(SheetKind::Orders, unpriced, added), [3], "{added}");
            assert_eq!(doubted(SheetKind::Orders, priced, added), [0; 0], "{added}");
        }
        let shipments = [
            "Job No,From,To,ETA",
            "S-1,Ningbo,Hamburg,2027-01-20",
            "S-2,Ningbo,Hamburg,",
        ];
        for (header, rows) in [("ETA Singapore", &[3][..]), ("预抵日", &[3]), ("Revised ETA", &[2, 3])] {
            let added = format!("{header}|2027-01-22|2027-01-22");
            assert_eq!(doubted(SheetKind::Shipments, shipments, &added), rows, "{header}");
        }
    }
}
