//! Parses a row's cells as codes, dates and numbers, using the conventions of their file.

use super::parser::RowParser;
use crate::files::report::notes;
use chrono::{NaiveDate, NaiveTime};
use formats::gazetteer::days;
use formats::table::Symbol;
use formats::units::Measure;
use formats::values::{self, CodeWarning, Decimal, DecimalMark};
use formats::{countries, dates, units, vocabulary, zones};
use ledger::Time;
use systems::shared::goods::Place;

impl RowParser<'_> {
    /// The text of a cell, unless it is a placeholder such as "n/a".
    pub(in crate::files) fn given_text(&self, field: &str) -> Option<String> {
        self.text(field).filter(|text| !vocabulary::is_placeholder(text))
    }

    /// The code in a cell, unless it is a placeholder.
    pub(in crate::files) fn given_code(&mut self, field: &str) -> Option<String> {
        self.parse_code(field).filter(|code| !vocabulary::is_placeholder(code))
    }

    /// A code as written. One that the spreadsheet has shortened (`4.01E+12`) is an error if it identifies the row or
    /// its goods, and is discarded otherwise.
    pub(in crate::files) fn parse_code(&mut self, field: &str) -> Option<String> {
        let (text, warning) = values::parse_code(self.cell(field)?);
        match warning {
            Some(CodeWarning::Scientific) if matches!(field, "number" | "gtin") => {
                self.add_error(field, &text, "import.code-scientific");
                None
            }
            Some(CodeWarning::Scientific) => {
                self.discard_cell(field, &text, "import.code-scientific");
                None
            }
            // A GTIN has one of these lengths, so a cell stored as a number has lost its leading zeros.
            Some(CodeWarning::Number) if field == "gtin" && ![8, 12, 13, 14].contains(&text.len()) => {
                self.discard_cell(field, &text, "import.zeros-lost");
                None
            }
            Some(CodeWarning::Number) | None => Some(text),
        }
    }

    /// Parses a date as its last moment at `place`; a time without an offset is local to `place` too.
    pub(in crate::files) fn parse_date(&mut self, field: &'static str, place: Option<&Place>) -> Option<Time> {
        let (day, written) = self.parse_written_day(field)?;
        let text = self.text(field)?;
        let local = day.and_time(written.time.unwrap_or(NaiveTime::MIN));
        let (utc, warning) = match written.offset {
            Some(offset) => (local - offset, None),
            // Spreadsheets store a day as its midnight.
            None if local.time() == NaiveTime::MIN => (zones::to_utc(day.and_time(days::last_moment()), place).0, None),
            None => zones::to_utc(local, place),
        };
        let time = Time::from_millis(utc.and_utc().timestamp_millis()).ok();
        match (time, warning) {
            (None, _) => self.discard_cell(field, &text, "import.not-a-date"),
            (_, Some(code)) => self.warn(field, &text, code),
            _ => {}
        }
        time
    }

    /// The day in a cell, whatever its time of day.
    pub(in crate::files) fn parse_day(&mut self, field: &'static str) -> Option<NaiveDate> {
        self.given_text(field)?;
        Some(self.parse_written_day(field)?.0)
    }

    pub(in crate::files) fn parse_written_day(
        &mut self,
        field: &'static str,
    ) -> Option<(NaiveDate, dates::ParsedDate)> {
        let text = self.text(field)?;
        let Some(mut written) = dates::parse_cell(self.cell(field)?) else {
            self.discard_cell(field, &text, "import.not-a-date");
            return None;
        };
        let Some(mut day) = self.conventions.resolve_day(field, &written) else {
            self.discard_cell(field, &text, "import.date-ambiguous");
            return None;
        };
        if !written.has_year {
            let Some(complete) = self.with_year(field, day) else {
                self.discard_cell(field, &text, "import.not-a-date");
                return None;
            };
            day = complete;
            self.add_note(field, &format!("{text} → {day}"), notes::YEAR_ASSUMED);
        }
        if !written.fits_weekday(day) {
            self.discard_cell(field, &text, "import.not-a-date");
            return None;
        }
        // A day without a time is that day at its place, whatever zone the header names.
        let time = written
            .time
            .filter(|time| *time != NaiveTime::MIN || text.contains(':'));
        let zone = self
            .conventions
            .header(field)
            .and_then(|header| zones::Zone::parse(header.zone.as_deref()?));
        written.offset = written.offset.or_else(|| zone?.offset_at(day.and_time(time?)));
        Some((day, written))
    }

    /// The number in a cell, times any multiple in its header (such as thousands). `factor` gets the text after the
    /// number, and refuses it or gives the factor that is returned beside the number.
    pub(in crate::files) fn parse_amount(
        &mut self,
        field: &'static str,
        factor: impl Fn(&str) -> Option<i128>,
    ) -> Option<(Decimal, i128)> {
        let cell = self.cell(field)?.clone();
        let (digits, unit) = values::split_unit(&cell.text);
        let amount = if cell.is_numeric {
            values::stored_decimal(digits).zip(factor(unit))
        } else if let Some(number) = values::parse_machine_number(&cell.text) {
            Some(number).zip(factor(""))
        } else {
            match factor(unit) {
                Some(_) if self.is_ambiguous(field, digits) => {
                    self.discard_cell(field, digits, "import.number-ambiguous");
                    return None;
                }
                factor => factor.and_then(|factor| Some((self.parse_decimal(field, digits)?, factor))),
            }
        };
        let multiple = match cell.symbol {
            Some(Symbol::Multiple(_)) => 1,
            _ => self.conventions.header(field).map_or(1, |header| header.multiple),
        };
        // Under a header in thousands, `5 pcs` may be five or five thousand.
        let amount = amount.filter(|_| multiple == 1 || Measure::parse(unit).is_none());
        let amount = amount.and_then(|(number, factor)| Some((units::scale(number, multiple.into(), 1)?, factor)));
        if amount.is_none() {
            let unsigned = digits.strip_prefix(['-', '−']).map(str::trim_start);
            let is_negative = unsigned.is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
            let code = if is_negative {
                "import.negative"
            } else {
                "import.not-a-number"
            };
            self.discard_cell(field, &cell.text, code);
        }
        amount
    }

    /// Whether a number has two readings and nothing in the file decides between them.
    fn is_ambiguous(&self, field: &'static str, text: &str) -> bool {
        let readings =
            values::parse_decimal(text, DecimalMark::Dot).zip(values::parse_decimal(text, DecimalMark::Comma));
        readings.is_some_and(|(dot, comma)| dot != comma)
            && values::package_count(field, text).is_none()
            && self
                .conventions
                .decimal_marks
                .get(field)
                .is_none_or(|points| points.is_empty())
    }

    /// Reads a number with either decimal mark. For `1,200` and the like, the column's mark decides.
    fn parse_decimal(&mut self, field: &'static str, text: &str) -> Option<Decimal> {
        let dot = values::parse_decimal(text, DecimalMark::Dot);
        let comma = values::parse_decimal(text, DecimalMark::Comma);
        if dot.is_none() || comma.is_none() || dot == comma {
            return dot.or(comma).or_else(|| values::parse_machine_number(text));
        }
        if let Some(whole) = values::package_count(field, text) {
            return Some(whole);
        }
        let points: Vec<DecimalMark> = self
            .conventions
            .decimal_marks
            .get(field)
            .into_iter()
            .flatten()
            .copied()
            .collect();
        match points[..] {
            [point] => values::parse_decimal(text, point),
            // The column uses both marks, so the one in this cell is taken as its decimal mark.
            _ => {
                self.warn(field, text, "import.number-mixed");
                if text.contains('.') { dot } else { comma }
            }
        }
    }

    /// The ISO code of the country in a cell.
    pub(in crate::files) fn parse_country(&mut self, field: &str) -> Option<String> {
        let text = self.given_text(field)?;
        countries::parse_cell(&text).or_else(|| {
            let country = countries::parse_cell(&self.ask(field, "country", &text, &[])?);
            if country.is_none() {
                self.answers.reject("country", &text);
                // Asking again refuses the row, since the rejected answer leaves the question open.
                self.ask(field, "country", &text, &[]);
            }
            country
        })
    }
}
