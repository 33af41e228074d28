//! Reads a table of duty rates: tariff code and rate, and optionally origin, first day and last day.
//!
//! A row applies to all goods whose code begins with its own, and a longer code takes precedence. Rates are kept in
//! basis points: 2.7 % is 270.

use crate::cases::rule_files::DutyRate;
use base::error::{ErrorCode, Result};
use formats::day::Day;
use formats::decimal::Decimal;
use formats::table::{Cell, raw};
use formats::values::to_half_width;
use formats::{countries, dates};
use std::collections::BTreeMap;
use systems::shared::money::Bps;

const MAX_FILE_BYTES: usize = 16 << 20;
const MAX_ROWS: usize = 100_000;
/// Rows in which the header is looked for.
const HEADER_ROWS: usize = 20;
/// Anti-dumping duties reach several times the value.
const MAX_BPS: u32 = 100_000;

/// By code, origin and first day.
type Rates = BTreeMap<(String, Option<String>, Option<Day>), DutyRate>;

/// Headers of code, rate, origin, first day and last day, in lower case and without spaces and punctuation.
const HEADERS: [&str; 5] = [
    "code tariffcode hscode hs cncode taric tariccode commoditycode goodscode warennummer zolltarifnummer codenummer \
     税号 税则号列 商品编码 商品编号 hs编码 海关编码",
    "rate dutyrate duty thirdcountryduty zollsatz drittlandszollsatz zoll 税率 关税税率 关税",
    "origin countryoforigin origincode ursprung ursprungsland 原产国 原产地",
    "from validfrom startdate gültigab ab 生效日期 起始日期",
    "to until validto validuntil enddate gültigbis bis 截止日期",
];

/// Reads every sheet that has columns for code and rate. One faulty row refuses the whole file: if the row were
/// skipped, its goods could get the rate of a shorter code.
pub fn read(bytes: &[u8]) -> Result<Vec<DutyRate>> {
    let too_large = || ErrorCode::FilingsRatesLarge.with("expected", MAX_ROWS);
    if bytes.len() > MAX_FILE_BYTES {
        return Err(too_large());
    }
    let mut found = Rates::new();
    let mut count = 0;
    for rows in raw::read_sheets(bytes, MAX_ROWS + HEADER_ROWS + 1)? {
        let mut headers = rows.iter().take(HEADER_ROWS).map(|row| columns(row)).enumerate();
        if let Some((at, columns)) = headers.find(|(_, [code, rate, ..])| code.is_some() && rate.is_some()) {
            count += rows.len() - at - 1;
            if count > MAX_ROWS {
                return Err(too_large());
            }
            read_rows(&rows[at + 1..], columns, &mut found)?;
        }
    }
    if found.is_empty() {
        return Err(ErrorCode::FilingsRatesColumns.into());
    }
    Ok(found.into_values().collect())
}

/// The position of each column of [`HEADERS`] in a header row.
fn columns(row: &[Cell]) -> [Option<usize>; 5] {
    let plain = |cell: &Cell| -> String {
        cell.text
            .to_lowercase()
            .chars()
            .filter(|c| c.is_alphanumeric())
            .collect()
    };
    let names: Vec<String> = row.iter().map(plain).collect();
    HEADERS.map(|known| {
        names
            .iter()
            .position(|name| known.split_whitespace().any(|header| header == name))
    })
}

fn read_rows(rows: &[Vec<Cell>], columns: [Option<usize>; 5], found: &mut Rates) -> Result<()> {
    // If most of the bare numbers are below 1, all of them are fractions that have lost their percent format.
    let [_, rate_column, ..] = columns;
    let numbers = rows.iter().filter_map(|row| row.get(rate_column?));
    let numbers: Vec<&Cell> = numbers
        .filter(|cell| is_bare_number(cell) && cell.text != "0")
        .collect();
    let are_fractions = numbers.iter().filter(|cell| cell.text.starts_with("0.")).count() * 2 > numbers.len();
    let empty = Cell::default();
    for row in rows {
        let [code, rate, origin, from, to] = columns.map(|at| at.and_then(|at| row.get(at)).unwrap_or(&empty));
        if code.text.is_empty() && rate.text.is_empty() {
            continue;
        }
        let excerpt = |cell: &Cell| cell.text.chars().take(60).collect::<String>();
        let wrong = |cell: &Cell| {
            ErrorCode::FilingsRatesCell
                .with("code", excerpt(code))
                .with("value", excerpt(cell))
        };
        let day = |cell: &Cell| {
            if cell.text.is_empty() {
                return Ok(None);
            }
            parse_day(cell).map(Some).ok_or_else(|| wrong(cell))
        };
        let percent = parse_rate(rate, are_fractions);
        // A duty by weight or number is kept as text, so that its goods do not get the rate of a shorter code.
        if percent.is_none() && !is_specific(&rate.text) {
            return Err(wrong(rate));
        }
        let read = DutyRate {
            code: parse_code(code).ok_or_else(|| wrong(code))?,
            origin: match origin.text.to_lowercase().as_str() {
                // The EU's tariff writes "erga omnes" for all origins.
                "" | "erga omnes" => None,
                _ => Some(countries::parse_exact(&origin.text).ok_or_else(|| wrong(origin))?),
            },
            rate: percent,
            text: percent.is_none().then(|| excerpt(rate)),
            from: day(from)?,
            to: day(to)?,
        };
        if read.to.is_some() && read.to < read.from {
            return Err(wrong(to));
        }
        // A row may be repeated, but two rates for the same code, origin and first day contradict each other.
        let before: Option<DutyRate> = found.insert((read.code.clone(), read.origin.clone(), read.from), read);
        if before.is_some_and(|before| before.rate != percent) {
            return Err(ErrorCode::FilingsRatesTwice.with("code", excerpt(code)));
        }
    }
    Ok(())
}

fn is_bare_number(cell: &Cell) -> bool {
    cell.is_numeric && !cell.text.ends_with('%')
}

/// Codes have an even number of digits, so a spreadsheet has dropped a zero from any other: the last of `9405.20`, or
/// the first of `090210`.
fn parse_code(cell: &Cell) -> Option<String> {
    let text = to_half_width(&cell.text);
    let digits = text.replace([' ', '.'], "");
    let digits = match (digits.len() % 2, text.contains('.')) {
        (0, _) => digits,
        (_, true) => format!("{digits}0"),
        (_, false) => format!("0{digits}"),
    };
    ((2..=10).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(digits)
}

/// Whether a rate is a specific or compound duty: `13.1 EUR/hl` or `9 % + EA`, but not `n/a` or `#DIV/0!`.
fn is_specific(text: &str) -> bool {
    let has_mark = ["/", " +", "%+", "€", "EUR"].iter().any(|mark| text.contains(mark));
    has_mark && text.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '€' | 'E'))
}

/// A percentage in basis points; `None` for any other text. With `are_fractions`, the number 0.12 means 12 %.
fn parse_rate(cell: &Cell, are_fractions: bool) -> Option<Bps> {
    let text = to_half_width(&cell.text).to_lowercase().replace(',', ".");
    if matches!(text.as_str(), "free" | "frei" | "zollfrei" | "免税") {
        return Some(Bps(0));
    }
    let number = Decimal::parse(text.trim_end_matches('%').trim()).ok()?;
    let points = number.to_minor(if is_bare_number(cell) && are_fractions { 4 } else { 2 })?;
    u32::try_from(points).ok().filter(|points| *points <= MAX_BPS).map(Bps)
}

/// With dots, the day comes first. A date that can be read in two ways is refused.
fn parse_day(cell: &Cell) -> Option<Day> {
    let date = dates::parse_cell(cell).filter(|date| date.has_year)?;
    let orders: &[dates::DateOrder] = if date.separator == Some('.') {
        &[dates::DateOrder::Dmy]
    } else {
        &[]
    };
    Day::parse(&date.day(orders)?.to_string()).ok()
}
