//! Brings the sealed freight cells of a shipment row into the form in which they are stored: seals and types container
//! by container, free days as numbers, and daily rates as `USD 85`.

use super::container::numbers_in;
use crate::files::rows::parser::RowParser;
use formats::currencies;
use formats::freight_words::{is_container_type, parse_counted_type, parse_free_days};
use formats::units::Measure;
use formats::values::{self, DecimalMark};
use formats::vocabulary::is_placeholder;
use workspace::query::plan_fields::NO_VALUE;

const LIST_SEPARATORS: [char; 9] = [',', ';', '/', '|', '+', '，', '、', '；', '／'];
const PER_DAY: [&str; 9] = [
    "/day", "/ day", "per day", "/tag", "pro tag", "je tag", "/天", "每天", "每日",
];

/// One value for each container, if the text has as many. A line break in a cell has become a space.
fn one_each(text: &str, count: usize) -> Option<Vec<&str>> {
    let listed = text.split(LIST_SEPARATORS).map(str::trim);
    let listed = Vec::from_iter(listed.map(|value| if is_placeholder(value) { NO_VALUE } else { value }));
    let spaced = Vec::from_iter(text.split_whitespace());
    // Spaces separate values only if each has a digit, as seals and types do.
    let is_spaced = listed.len() == 1 && spaced.iter().all(|value| value.contains(char::is_numeric));
    let values = if is_spaced { spaced } else { listed };
    (values.len() == count).then_some(values)
}

/// Writes a daily rate as `USD 85`. None if its amount or currency is ambiguous; the header may supply the currency.
fn parse_rate(text: &str, in_header: Option<&str>) -> Option<String> {
    let lower = values::to_half_width(text).to_lowercase();
    let text = PER_DAY
        .iter()
        .find_map(|unit| lower.strip_suffix(unit))
        .unwrap_or(&lower);
    let is_digit = |letter: char| letter.is_ascii_digit();
    let start = text.find(is_digit)?;
    let end = text.rfind(is_digit)? + 1;
    let written = format!("{}{}", &text[..start], &text[end..]).trim().to_uppercase();
    let written = if written.is_empty() { in_header? } else { &written };
    // Carriers' tariffs in dollars are in US dollars; other shared signs are asked about.
    if written.contains(['-', '¥', '￥', '/']) || written == "KR" {
        return None;
    }
    let currency = currencies::parse(written)?;
    let with_dot = values::parse_decimal(&text[start..end], DecimalMark::Dot);
    let with_comma = values::parse_decimal(&text[start..end], DecimalMark::Comma);
    if with_dot.is_some() && with_comma.is_some() && with_dot != with_comma {
        return None;
    }
    let amount = with_dot.or(with_comma)?;
    Some(format!("{currency} {}", amount.to_text()))
}

impl RowParser<'_> {
    /// Moves the seals and types of `TGHU4810373/CS771001/40HQ` to their own cells, if the header announces seals.
    pub(in crate::files) fn split_container_cell(&mut self) {
        let header = self.column("container").to_lowercase();
        let has_seals = ["seal", "plombe", "siegel", "封"]
            .iter()
            .any(|word| header.contains(word));
        let Some(text) = self.text("container").filter(|_| has_seals) else {
            return;
        };
        let parts = text.split(LIST_SEPARATORS).flat_map(str::split_whitespace);
        let (kinds, rest): (Vec<&str>, Vec<&str>) = parts.partition(|part| is_container_type(part));
        let is_number = |part: &str| !numbers_in(part).is_empty();
        // The cell is split only if numbers and seals strictly alternate.
        if rest
            .chunks(2)
            .all(|pair| matches!(pair, [number, seal] if is_number(number) && !is_number(seal)))
        {
            let column = |first: usize| Vec::from_iter(rest.iter().copied().skip(first).step_by(2)).join(", ");
            self.replace_cell("container", Some(&column(0)));
            for (field, text) in [("seal", column(1)), ("container_type", kinds.join(", "))] {
                self.replace_cell(field, Some(&self.text(field).unwrap_or(text)));
            }
        }
    }

    /// Appends a header such as `Free time (working days)` to its cell, which is then understood with it or asked about.
    fn add_doubtful_header(&mut self, field: &'static str) {
        let (Some(text), Some(header)) = (self.given_text(field), self.conventions.header(field)) else {
            return;
        };
        let day = Measure::parse("days");
        let units = [header.unit, header.per.and_then(|per| per.unit)];
        if !header.unknown.is_empty() || header.multiple != 1 || units.iter().any(|unit| unit.is_some() && *unit != day)
        {
            self.replace_cell(field, Some(&format!("{text} ({})", header.text)));
        }
    }

    /// Parses a cell, or else what the user types in its place; `-` leaves it out.
    fn parse_term<T>(&mut self, field: &str, topic: &'static str, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let text = self.given_text(field)?;
        parse(&text).or_else(|| {
            let question = formats::answers::Question {
                topic,
                value: &text,
                accepts_text: true,
                // The next file's `85` may be in another currency.
                is_remembered: topic == "free-days",
                ..Default::default()
            };
            let typed = self.ask_with(field, question).filter(|typed| !is_placeholder(typed))?;
            let parsed = parse(&typed);
            if parsed.is_none() {
                self.answers.reject(topic, &text);
                self.ask_with(field, question);
            }
            parsed
        })
    }

    /// Rewrites the cells in place. Free days are those before a carrier charges for a container: demurrage while it is
    /// in the terminal, detention while it is outside.
    pub(in crate::files) fn normalise_freight_cells(&mut self, containers: usize) {
        for field in ["master_bill", "last_free_day", "job_status"] {
            if self.given_text(field).is_none() {
                self.replace_cell(field, None);
            }
        }
        if containers > 1
            && let Some(seals) = self.text("seal")
            && let Some(seals) = one_each(&seals, containers)
        {
            self.replace_cell("seal", Some(&seals.join(", ")));
        }
        if let Some(text) = self.text("container_type") {
            // `1x20GP+2x40HQ` does not say which container is which, and stays as it is.
            let counted = parse_counted_type(&text).filter(|(count, _)| *count == containers);
            let listed = one_each(&text, containers).filter(|kinds| kinds.iter().all(|kind| is_container_type(kind)));
            if let Some(kinds) = counted.map(|(_, kind)| vec![kind]).or(listed) {
                self.replace_cell("container_type", Some(&kinds.join(", ")));
            }
        }
        // One cell may state several kinds of free days, so all are read before any is written back.
        let mut terms = Vec::new();
        for field in ["free_days", "detention_days", "combined_days"] {
            self.add_doubtful_header(field);
            terms.extend(self.parse_term(field, "free-days", |text| parse_free_days(text, field)));
            self.replace_cell(field, None);
        }
        for (field, days) in terms.concat() {
            self.replace_cell(field, Some(&days.to_string()));
        }
        for field in ["demurrage_rate", "detention_rate"] {
            self.add_doubtful_header(field);
            let currency = self
                .conventions
                .header(field)
                .and_then(|header| header.currency.clone());
            let rate = self.parse_term(field, "daily-rate", |text| parse_rate(text, currency.as_deref()));
            self.replace_cell(field, rate.as_deref());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rate_has_one_amount_and_one_currency() {
        for (text, header, rate) in [
            ("USD 85/day", None, Some("USD 85")),
            ("72,50 € pro Tag", None, Some("EUR 72.5")),
            ("85", Some("EUR"), Some("EUR 85")),
            ("85", None, None),
            ("USD 85/week", None, None),
            ("USD 85-120", None, None),
        ] {
            assert_eq!(parse_rate(text, header).as_deref(), rate, "{text}");
        }
    }
}
