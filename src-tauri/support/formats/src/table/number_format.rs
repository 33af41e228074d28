//! Reads a number as its format shows it: with its unit, currency, percent sign and scale, but without rounding it.

use super::cell::{number_cell, text_cell};
use super::{Cell, Symbol};
use crate::currencies::Currency;
use crate::units::{self, Measure};
use std::cmp::Ordering;

/// What a format makes of a number.
#[derive(Default)]
struct Display {
    prefix: String,
    suffix: String,
    /// The figure that is shown is the number times this power of ten.
    power: i32,
    /// The whole part is padded with zeros to this many digits.
    width: usize,
}

/// Whether a text beside a figure says more than its sign.
fn has_meaning(text: &str) -> bool {
    text.contains(|c: char| c.is_alphabetic() || "%％‰°℃℉\"″#".contains(c)) || currency(text).is_some()
}

/// `KGS` is the Kyrgyz som too, but on a packing list it is a weight.
fn currency(text: &str) -> Option<Currency> {
    let text = text.trim_matches([' ', '(', ')', '-', '+', '−', ',']);
    (!text.is_empty() && Measure::parse(text).is_none()).then(|| Currency::parse(text))?
}

impl Display {
    fn literal_text(&self) -> String {
        format!("{}{}", self.prefix, self.suffix).trim().to_owned()
    }

    /// The factor and currency of words such as `万`, `Mio. €` or `TEUR`.
    fn multiple(&self) -> Option<(f64, Option<Currency>)> {
        let leading = currency(&self.prefix);
        let words = if leading.is_some() {
            self.suffix.trim().to_owned()
        } else {
            self.literal_text()
        };
        let lower = words.to_lowercase();
        let spelled = units::split_count(&lower).filter(|_| lower.starts_with(char::is_alphabetic));
        let (factor, rest) = match spelled {
            Some((count, rest)) => (count.to_text().parse().ok()?, rest),
            // Alone, these letters are kelvin, tonnes and metres.
            None => match lower.split_at_checked(1)? {
                ("k", rest) if self.power == -3 || leading.is_some() || !rest.is_empty() => (1e3, rest),
                ("t", rest) if !rest.is_empty() => (1e3, rest),
                ("m", rest) if self.power == -6 => (1e6, rest),
                _ => return None,
            },
        };
        if rest.is_empty() {
            return Some((factor, leading));
        }
        let trailing = currency(rest).filter(|trailing| trailing.is_common() && Measure::parse(&words).is_none())?;
        Some((factor, Some(trailing)))
    }

    fn cell(&self, number: f64) -> Cell {
        let figure = number * 10_f64.powi(self.power);
        let words = self.literal_text();
        if let Some(currency) = currency(&words) {
            let symbol = Some(Symbol::Currency(currency));
            return Cell {
                symbol,
                ..number_cell(figure)
            };
        }
        if !has_meaning(&words) {
            return number_cell(figure);
        }
        if let Some((factor, currency)) = self.multiple() {
            let symbol = Some(Symbol::Multiple(currency));
            return Cell {
                symbol,
                ..number_cell(figure * factor)
            };
        }
        let digits = number_cell(figure.abs()).text;
        let whole = digits.find('.').unwrap_or(digits.len());
        let zeros = "0".repeat(self.width.saturating_sub(whole));
        let sign = if figure < 0.0 { "-" } else { "" };
        let [prefix, suffix] =
            [&self.prefix, &self.suffix].map(|side| if has_meaning(side) { side.as_str() } else { "" });
        Cell {
            // Other letters before the digits make a code.
            is_numeric: prefix.is_empty() || currency(prefix).is_some(),
            ..text_cell(&format!("{sign}{prefix}{zeros}{digits}{suffix}"))
        }
    }
}

/// One of the parts of a format code, which semicolons separate (ECMA-376 part 1, 18.8.31).
#[derive(Default)]
struct Section {
    display: Display,
    /// Such as `>=1000`.
    condition: Option<String>,
    has_figure: bool,
    has_decimals: bool,
    is_for_text: bool,
    /// Each comma after the last digit divides by a thousand.
    commas: i32,
    /// The digits after a point that is only printed. `0\.0000"万"` divides by ten thousand that way.
    false_decimals: Option<i32>,
    /// Words stand between its digits, as in a date.
    is_interleaved: bool,
}

impl Section {
    fn print(&mut self, text: impl IntoIterator<Item = char>) {
        if self.has_figure {
            self.display.suffix.extend(text);
        } else {
            self.display.prefix.extend(text);
        }
    }

    fn add_digit(&mut self, placeholder: char) {
        match std::mem::take(&mut self.display.suffix).trim() {
            "" => {}
            "." if self.false_decimals.is_none() => self.false_decimals = Some(0),
            _ => self.is_interleaved = true,
        }
        self.false_decimals = self.false_decimals.map(|count| count + 1);
        let pads = placeholder == '0' && !self.has_decimals && self.false_decimals.is_none();
        self.display.width += usize::from(pads);
        self.has_figure = true;
        self.commas = 0;
    }

    /// Takes what stands in square brackets: a currency, a condition, or a colour or language, which say nothing.
    fn add_bracket(&mut self, inner: String) {
        if let Some(sign) = inner.strip_prefix('$') {
            self.print(sign.chars().take_while(|c| *c != '-'));
        } else if inner.starts_with(['<', '>', '=']) {
            self.condition = Some(inner);
        }
    }

    fn finish(mut self) -> Self {
        self.display.power -= 3 * self.commas + self.false_decimals.unwrap_or(0);
        if self.is_interleaved {
            self.display = Display::default();
        }
        self
    }

    fn applies_to(&self, number: f64) -> bool {
        let Some(condition) = &self.condition else {
            return true;
        };
        let limit = condition.trim_start_matches(['<', '>', '=']);
        let order = limit
            .trim()
            .parse::<f64>()
            .ok()
            .and_then(|limit| number.partial_cmp(&limit));
        order.is_some_and(|order| {
            condition.contains(match order {
                Ordering::Less => '<',
                Ordering::Equal => '=',
                Ordering::Greater => '>',
            })
        })
    }
}

fn sections(code: &str) -> Vec<Section> {
    /// Excel's limit.
    const MAX_CHARS: usize = 255;
    let mut all = Vec::new();
    let mut section = Section::default();
    let mut chars = code[..code.floor_char_boundary(4 * MAX_CHARS)].chars();
    while let Some(c) = chars.next() {
        let rest = chars.as_str();
        match c {
            ';' => all.push(std::mem::take(&mut section).finish()),
            '"' => section.print(chars.by_ref().take_while(|c| *c != '"')),
            '\\' | '!' => section.print(chars.next()),
            '_' | '*' => _ = chars.next(),
            '[' => section.add_bracket(chars.by_ref().take_while(|c| *c != ']').collect()),
            '0' | '#' | '?' => section.add_digit(c),
            '@' => {
                section.is_for_text = true;
                section.add_digit(c);
            }
            'G' | 'g' if rest.get(..6).is_some_and(|word| word.eq_ignore_ascii_case("eneral")) => {
                chars = rest[6..].chars();
                section.add_digit(c);
            }
            '.' if section.display.suffix.is_empty() => {
                section.has_decimals = true;
                section.display.power -= 3 * std::mem::take(&mut section.commas);
            }
            ',' if section.has_figure && section.display.suffix.is_empty() => section.commas += 1,
            // An exponent, or the denominator of a fraction.
            'E' | 'e' | '/'
                if section.has_figure && rest.starts_with(|c: char| c.is_ascii_digit() || "+-?#".contains(c)) =>
            {
                chars = rest
                    .trim_start_matches(|c: char| c.is_ascii_digit() || "+-?#".contains(c))
                    .chars();
            }
            '%' => {
                section.display.power += 2;
                section.print([c]);
            }
            _ => section.print([c]),
        }
    }
    all.push(section.finish());
    all
}

/// A number of an Excel workbook with the code of its format.
pub(super) fn by_code(number: f64, code: &str) -> Cell {
    let sections = sections(code);
    // Words that differ between positive and negative numbers, such as `Dr` and `Cr`, only give the sign.
    if let [positive, negative, ..] = sections.as_slice()
        && positive.condition.is_none()
        && negative.has_figure
        && !negative.is_for_text
    {
        let letters = |section: &Section| section.display.literal_text().replace(|c: char| !c.is_alphabetic(), "");
        let words = [positive, negative].map(letters);
        if words[0] != words[1]
            && words
                .iter()
                .all(|word| !word.is_empty() && Measure::parse(word).is_none())
        {
            return number_cell(number);
        }
    }
    match sections.iter().find(|section| section.applies_to(number)) {
        Some(section) if section.has_figure => section.display.cell(number),
        Some(section) if number > 0.0 && has_meaning(&section.display.prefix) => text_cell(&section.display.prefix),
        _ => number_cell(number),
    }
}

/// A text with the words that its format puts around it, if there are any.
pub(super) fn around_text(text: &str, code: &str) -> Option<String> {
    if !code.contains('@') || text.trim().is_empty() {
        return None;
    }
    let display = sections(code).into_iter().find(|section| section.is_for_text)?.display;
    has_meaning(&display.literal_text()).then(|| format!("{}{text}{}", display.prefix, display.suffix))
}

/// Whether a figure, with either decimal mark, is this number rounded.
fn is_rounded(figure: &str, number: f64) -> bool {
    ['.', ','].into_iter().any(|mark| {
        let (whole, decimals) = figure.split_once(mark).unwrap_or((figure, ""));
        let whole = whole.replace(|c: char| !c.is_ascii_digit(), "");
        let tolerance = 0.51 / 10_f64.powi(i32::try_from(decimals.len()).unwrap_or(0));
        let shown = format!("{whole}.{decimals}").parse::<f64>();
        shown.is_ok_and(|shown| (shown - number.abs()).abs() <= tolerance)
    })
}

/// A number of an ODS file with the text that it shows. `power_of` gives the scale that the file declares for the words
/// after a figure, which the figure alone does not tell: `1.500 t` may be 1500 divided by a thousand, or 1500.
pub(super) fn by_shown_text(number: f64, shown: &str, power_of: impl Fn(&str) -> Option<i32>) -> Cell {
    let start = shown.find(|c: char| c.is_ascii_digit());
    let Some(start) = start.filter(|_| !shown.contains("E+") && !shown.contains("E-")) else {
        return number_cell(number);
    };
    let (prefix, rest) = shown.split_at(start);
    let end = rest.find(|c: char| !c.is_ascii_digit() && !"., '’\u{202f}".contains(c));
    let figure = rest[..end.unwrap_or(rest.len())].trim_end_matches(|c: char| !c.is_ascii_digit());
    let suffix = &rest[figure.len()..];
    let mut powers = power_of(suffix.trim()).into_iter().chain([0, -3, -4, -6]);
    match powers.find(|power| is_rounded(figure, number * 10_f64.powi(*power))) {
        Some(power) => Display {
            prefix: prefix.trim_start_matches(['-', '−', '(']).to_owned(),
            suffix: suffix.trim_end_matches([')', '-']).to_owned(),
            power,
            width: 0,
        }
        .cell(number),
        None if shown.contains(char::is_alphabetic) => text_cell(shown),
        None => number_cell(number),
    }
}
