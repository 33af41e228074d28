//! Takes apart a line of running text, such as `2. LT-100 table lamp, 500 pcs x USD 3.85`.

use super::figure::{Figure, parse_currency, parse_package};
use crate::files::products::similar::is_like_code;
use formats::fields::Header;
use formats::spelling::{is_han, tokenize};
use formats::table::Cell;
use formats::values::to_half_width;
use formats::vocabulary::parse_unit;
use goods::supply_chain::products::catalog::Catalog;
use systems::shared::goods::Unit;
use trade::orders::types::LineColumn::{self, Amount, Cartons, Name, Number, PerCarton, Price, Quantity};

/// The cells that [`split_line`] returns.
pub(super) const COLUMNS: [LineColumn; 7] = [Number, Name, Quantity, Price, Amount, Cartons, PerCarton];
/// Words that join the parts of a line, in lower case.
const JOINERS: &str = "x × * @ à = - – • at of je zu per each qty quantity price menge preis 数量 单价 金额";

/// The words of a line. Chinese has no spaces, so a change of script ends a word too.
fn words_of(line: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut was_han = false;
    for c in to_half_width(line).chars() {
        if is_han(c) != was_han {
            spaced.push(' ');
        }
        was_han = is_han(c);
        match c {
            '@' | '=' | '×' | '*' | ':' | ';' | '。' | '、' | '\t' => spaced.push(' '),
            _ => spaced.push(c),
        }
    }
    let mut words: Vec<&str> = spaced.split_whitespace().collect();
    let is_position = |word: &&str| word.strip_suffix(['.', ')']).is_some_and(|n| n.parse::<u16>().is_ok());
    if words.first().is_some_and(is_position) {
        words.remove(0);
    }
    let words = words.into_iter().map(|word| word.trim_matches([',', '/']));
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn figure_of(word: &str) -> Option<Figure> {
    Figure::parse(&Cell::from_text(word))
}

/// Joins each number with the currency before or after it and the unit after it.
fn join_figures(words: Vec<String>) -> Vec<String> {
    // In `3,85 EUR 385,00 EUR` the currency follows its number.
    let currency_leads = words.last().is_none_or(|word| parse_currency(word).is_none());
    let mut joined: Vec<String> = Vec::new();
    for word in words {
        let joins = joined
            .last()
            .is_some_and(|last| match (figure_of(last), figure_of(&word)) {
                (None, Some(next)) => currency_leads && next.currency.is_none() && parse_currency(last).is_some(),
                _ => false,
            });
        match joined.last_mut() {
            Some(last) if joins => *last = format!("{last} {word}"),
            _ => joined.push(word),
        }
    }
    let mut figures: Vec<String> = Vec::new();
    for word in joined {
        let head = word.split('/').next().unwrap_or_default();
        let is_suffix = parse_currency(head).is_some()
            || parse_unit(head).is_some()
            || parse_package(head).is_some()
            || word == "x";
        match figures.last_mut() {
            Some(last) if is_suffix && figure_of(last).is_some() => *last = format!("{last} {word}"),
            _ => figures.push(word),
        }
    }
    figures
}

fn counts_packages(word: &str) -> bool {
    let is_count = |figure: Figure| figure.package.is_some() && figure.unit.is_none() && figure.currency.is_none();
    !word.contains('/') && figure_of(word).is_some_and(is_count)
}

/// Writes `14.50 per carton` and `每箱 12个` as figures with a slash.
fn join_rates(words: &mut Vec<String>) {
    let is_unit = |word: &str| parse_unit(word).is_some() || parse_package(word).is_some();
    for at in (0..words.len()).rev() {
        let (joined, count) = match &words[at..] {
            [figure, per, unit, ..] if ["per", "pro", "je"].contains(&per.as_str()) && is_unit(unit) => {
                (format!("{figure}/{unit}"), 3)
            }
            [per, figure, ..] if per.strip_prefix('每').is_some_and(is_unit) => {
                (format!("{figure}/{}", per.trim_start_matches('每')), 2)
            }
            _ => continue,
        };
        if figure_of(&joined).is_some() {
            words[at] = joined;
            words.drain(at + 1..at + count);
        }
    }
}

/// Removes what a package holds: the 12 of `12 pcs/ctn`, `200 cartons of 12` or `200 Kartons à 12 Stück`.
fn take_content(words: &mut Vec<String>) -> Option<String> {
    let is_content = |at: &usize| {
        let Some(figure) = figure_of(&words[*at]).filter(|figure| figure.currency.is_none()) else {
            return false;
        };
        let is_goods = figure.unit.is_some() && !words[*at].contains('/');
        match &words[..*at] {
            _ if figure.unit.is_some() && figure.package.is_some() => true,
            [.., count, joiner] if counts_packages(count) => joiner == "of" || (is_goods && is_joiner(joiner)),
            [.., count] => counts_packages(count) && count.ends_with(" x") && is_goods,
            [] => false,
        }
    };
    let at = (0..words.len()).find(is_content)?;
    Some(words.remove(at))
}

fn is_joiner(word: &str) -> bool {
    JOINERS.split(' ').any(|joiner| joiner == word.to_lowercase())
}

/// Marks the bare quantities below a line that speaks of cartons, which may be a header that has lost its columns.
pub(super) fn doubt_bare_quantities(rows: &mut [Vec<Cell>]) {
    let mut may_be_cartons = false;
    for row in rows {
        let [_, name, quantity, ..] = &mut row[..] else {
            continue;
        };
        match Figure::parse(quantity) {
            None => {
                may_be_cartons |= tokenize(&name.text)
                    .iter()
                    .any(|word| Header::parse(word).mentions("carton"))
            }
            Some(figure) if may_be_cartons && figure.unit.is_none() && figure.package.is_none() => {
                quantity.text.push_str(" ?");
            }
            Some(_) => {}
        }
    }
}

/// Splits a line into the cells of [`COLUMNS`]. Figures with a currency or unit are taken first, wherever they stand.
/// Bare numbers at the end then fill what is missing, and the remaining words are the name.
pub(super) fn split_line(line: &str, catalog: &Catalog<'_>, is_price_list: bool) -> Vec<Cell> {
    let mut words = words_of(line);
    // A bare number is an article number only at the start, or if it is as long as a barcode (8 digits or more).
    let is_known = |(place, word): (usize, &String)| {
        catalog.by_code(word).is_some() && (place == 0 || word.len() >= 8 || figure_of(word).is_none())
    };
    let known = words.iter().enumerate().position(is_known);
    let mut number = known.map(|place| words.remove(place));
    let mut words = join_figures(words);
    join_rates(&mut words);
    let content = take_content(&mut words);
    words.retain(|word| !is_joiner(word));
    let mut take = |test: &dyn Fn(&str, &Figure) -> bool| {
        let mut all = words.iter();
        let place = all.position(|word| figure_of(word).is_some_and(|figure| test(word, &figure)));
        place.map(|place| words.remove(place))
    };
    let mut price = take(&|_, figure| figure.currency.is_some());
    let mut amount = take(&|_, figure| figure.currency.is_some());
    // A length or mass may be part of the name, so only a count is taken from anywhere.
    let is_count = |figure: &Figure| matches!(figure.unit, Some(Unit::H87 | Unit::SET | Unit::PR));
    let mut cartons = take(&|word, _| counts_packages(word));
    let pieces = take(&|word, figure| is_count(figure) && !word.contains('/'));
    let mut quantity = pieces
        .or_else(|| cartons.take())
        .or_else(|| take(&|word, _| word.ends_with('x')));
    let is_marked = quantity.is_some() || price.is_some();
    let has_quantity = quantity.is_some() || is_price_list;
    // How many figures are still missing: the quantity, and the price with its amount.
    let open = usize::from(!has_quantity) + if price.is_some() { 0 } else { 2 };
    let at_end = words.iter().rev().take_while(|word| figure_of(word).is_some()).count();
    let mut rest = words.split_off(words.len() - at_end.min(open)).into_iter();
    if !has_quantity {
        quantity = rest.next();
    }
    if price.is_none() {
        price = rest.next();
        amount = rest.next();
    }
    if number.is_none() && words.first().is_some_and(|word| is_like_code(word)) {
        number = Some(words.remove(0));
    }
    let name = words.join(" ");
    // Addresses and telephone numbers end in digits too, so bare figures count only beside an article number or a known
    // name.
    if !is_marked && number.is_none() && !catalog.is_name(&name) {
        quantity = None;
        price = None;
        amount = None;
    }
    let cells = [number, Some(name), quantity, price, amount, cartons, content];
    Vec::from(cells.map(|text| Cell::from_text(&text.unwrap_or_default())))
}
