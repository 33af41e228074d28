//! Parses free-form dates and times, returning every interpretation that a text allows.

use crate::spelling::tokenize;
use crate::table::Cell;
use crate::values;
use crate::zones::Zone;
use base::memo::Memo;
use chrono::{Datelike as _, NaiveDate, NaiveTime, TimeDelta};
use std::sync::LazyLock;

/// The months in English, German and French; three letters or more of a name abbreviate it.
const MONTHS: [&str; 12] = [
    "january|janner|janvier",
    "february|feber",
    "march|marz|mrz|maerz|mars",
    "april",
    "may|mai",
    "june|juni",
    "july|juli",
    "august",
    "september|septembre",
    "october|oktober|octobre",
    "november|novembre",
    "december|dezember|decembre",
];

/// The days of the week from Monday, the longer names first.
const WEEKDAYS: [&str; 7] = [
    "monday|montag|mon|mo|星期一|周一",
    "tuesday|dienstag|tues|tue|di|星期二|周二",
    "wednesday|mittwoch|wed|mi|星期三|周三",
    "thursday|donnerstag|thurs|thur|thu|do|星期四|周四",
    "friday|freitag|fri|fr|星期五|周五",
    "saturday|samstag|sonnabend|sat|sa|星期六|周六",
    "sunday|sonntag|sun|so|星期日|星期天|周日",
];

/// Placeholder for a missing year. A leap year, so that every day exists.
const PLACEHOLDER_YEAR: &str = "2000";

/// The order of the three numbers of a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// 15.3.27
    Dmy,
    /// 3/15/27
    Mdy,
    /// 27.3.15
    Ymd,
}

/// A date cell.
#[derive(Clone, Debug)]
pub struct ParsedDate {
    /// The days it may mean, at least one.
    pub days: Vec<(DateOrder, NaiveDate)>,
    /// Whether its year is written; if not, only the month and day of `days` count.
    pub has_year: bool,
    /// The separator between its numbers, if their order is ambiguous.
    pub separator: Option<char>,
    /// The time of day.
    pub time: Option<NaiveTime>,
    /// The time's offset from UTC.
    pub offset: Option<TimeDelta>,
    /// The stated day of the week, from 0 for Monday.
    weekday: Option<u32>,
}

impl ParsedDate {
    /// Whether this day is on the stated day of the week, if there is one.
    pub fn fits_weekday(&self, day: NaiveDate) -> bool {
        self.weekday
            .is_none_or(|stated| stated == day.weekday().num_days_from_monday())
    }

    /// The day, if there is only one or these orders agree on one.
    pub fn day(&self, orders: &[DateOrder]) -> Option<NaiveDate> {
        let agreed = |days: Vec<NaiveDate>| {
            days.first()
                .copied()
                .filter(|first| days.iter().all(|day| day == first))
        };
        let chosen = self.days.iter().filter(|(order, _)| orders.contains(order));
        agreed(self.days.iter().map(|(_, day)| *day).collect())
            .or_else(|| agreed(chosen.map(|(_, day)| *day).collect()))
    }
}

/// Parses a date cell. A numeric cell is never a day and month, since 12.2 may have been typed as 12.20.
pub fn parse_cell(cell: &Cell) -> Option<ParsedDate> {
    static PARSED: LazyLock<Memo<Option<ParsedDate>>> = LazyLock::new(Memo::default);
    let parsed = PARSED.get(&cell.text, || parse(&cell.text));
    parsed.filter(|date| date.has_year || !cell.is_numeric)
}

/// The last day of a month that is written with its full year: `03/2027`, `2027-03`, `2027年3月`, `Mar 2027`.
pub fn parse_month_end(text: &str) -> Option<NaiveDate> {
    let text = values::to_half_width(text).to_lowercase().replace('ä', "a");
    let parts = text
        .split([' ', '.', '/', '-', '年', '月'])
        .filter(|part| !part.is_empty());
    let is_year = |part: &&str| part.len() == 4 && part.starts_with("20");
    let (years, months): (Vec<&str>, Vec<&str>) = parts.partition(is_year);
    let ([year], [month]) = (years.as_slice(), months.as_slice()) else {
        return None;
    };
    let month = month_number(month).as_deref().unwrap_or(month).parse().ok()?;
    let first = NaiveDate::from_ymd_opt(year.parse().ok()?, month, 1)?;
    first.checked_add_months(chrono::Months::new(1))?.pred_opt()
}

/// `21.30`, `2130`, `930 Uhr` and `21h30` as `21:30`. A spreadsheet turns a typed `21.30` into the number `21.3`.
pub fn with_colon(text: &str, is_numeric: bool) -> Option<String> {
    let text = text.trim_end_matches("Uhr").trim_end_matches('h').trim();
    let digits = || text.split_at_checked(text.len().checked_sub(2)?);
    let (hours, minutes) = text.split_once(['.', 'h']).or_else(digits)?;
    // A number below one is a fraction of a day.
    let is_cut = is_numeric && hours != "0" && minutes.len() == 1;
    let clock = format!("{hours}:{minutes}{}", if is_cut { "0" } else { "" });
    let is_time = (is_cut || minutes.len() == 2) && NaiveTime::parse_from_str(&clock, "%H:%M").is_ok();
    (is_time && !(is_numeric && hours == "0")).then_some(clock)
}

/// Reads a date with or without a weekday, a year, a time and a zone.
pub(crate) fn parse(text: &str) -> Option<ParsedDate> {
    if !text.contains(char::is_alphabetic) {
        return parse_plain(text);
    }
    let (text, weekday) = without_weekday(&values::to_half_width(text));
    let text = text.replace(" at ", " ").replace(" um ", " ");
    let parsed = ParsedDate {
        weekday,
        ..parse_plain(text.trim_end_matches("hrs"))?
    };
    (!parsed.has_year || parsed.days.iter().any(|(_, day)| parsed.fits_weekday(*day))).then_some(parsed)
}

fn without_weekday(text: &str) -> (String, Option<u32>) {
    let lower = text.to_ascii_lowercase();
    let is_letter = |letter: char| letter.is_ascii_alphabetic();
    let mut names = (0..)
        .zip(WEEKDAYS)
        .flat_map(|(day, names)| names.split('|').map(move |name| (day, name)));
    let found = names.find_map(|(day, name)| {
        let start = lower.find(name)?;
        let before = &text[..start];
        let after = &text[start + name.len()..];
        let rest = [
            before.trim_end_matches(['(', ',', ' ']),
            after.trim_start_matches([')', '.', ',', ' ']),
        ]
        .join(" ");
        (!before.ends_with(is_letter) && !after.starts_with(is_letter)).then_some((rest, Some(day)))
    });
    found.unwrap_or_else(|| (text.to_owned(), None))
}

fn parse_plain(text: &str) -> Option<ParsedDate> {
    // EDI writes `202611151830`.
    if matches!(text.len(), 12 | 14) && text.starts_with("20") && text.bytes().all(|byte| byte.is_ascii_digit()) {
        return parse_with_colon(&format!(
            "{} {}:{}:{:0>2}",
            &text[..8],
            &text[8..10],
            &text[10..12],
            &text[12..]
        ));
    }
    parse_with_colon(text).or_else(|| {
        let (day, clock) = text.trim_end_matches("Uhr").trim().rsplit_once(' ')?;
        // Without a year before them, four digits are one.
        let parsed = parse_with_colon(&format!("{day} {}", with_colon(clock, false)?))?;
        (parsed.has_year || clock.contains(['.', 'h'])).then_some(parsed)
    })
}

fn parse_with_colon(text: &str) -> Option<ParsedDate> {
    let text = with_western_clock(&values::to_half_width(text.trim()));
    if let Some(parsed) = parse_serial(&text) {
        return Some(parsed);
    }
    let (day, time, zone) = match text.find(':') {
        Some(colon) => {
            let day = text[..colon].trim_end_matches(|c: char| c.is_ascii_digit());
            // `22:10 15/11/2026`
            let (clock, day) = if day.is_empty() {
                text.split_once(' ')?
            } else {
                (&text[day.len()..], day)
            };
            let (time, zone) = parse_time(clock.trim_end_matches(','))?;
            let iso_day = day.strip_suffix('T').filter(|day| !day.ends_with(char::is_alphabetic));
            (iso_day.unwrap_or(day).trim_end_matches([' ', ',']), Some(time), zone)
        }
        None => (text.strip_suffix('Z').unwrap_or(&text), None, Zone::Local),
    };
    let day = &with_month_apart(day);
    let full = parse_with_year(day);
    let short = parse_without_year(day);
    let has_year = !full.0.is_empty();
    let (days, separator) = if has_year { full } else { short.unwrap_or_default() };
    let mut offsets = days
        .iter()
        .map(|(_, day)| zone.offset_at(day.and_time(time.unwrap_or_default())));
    let offset = offsets.next()?;
    let is_certain = offsets.all(|other| other == offset);
    is_certain.then_some(ParsedDate {
        days,
        has_year,
        separator,
        time,
        offset,
        weekday: None,
    })
}

/// Rewrites `15NOV26`, as airlines write a day, to `15 NOV 26`.
fn with_month_apart(day: &str) -> String {
    let month = day.trim_matches(|letter: char| letter.is_ascii_digit());
    if month.len() == 3 && day.starts_with(char::is_numeric) && month.chars().all(char::is_alphabetic) {
        day.replace(month, &format!(" {month} "))
    } else {
        day.to_owned()
    }
}

/// Rewrites `21时30分` and `下午9:30`, as Chinese Windows writes a time, to `21:30` and `9:30PM`.
fn with_western_clock(text: &str) -> String {
    if text.is_ascii() {
        return text.to_owned();
    }
    let text = text
        .strip_suffix(['分', '秒'])
        .filter(|rest| rest.contains(['时', '点']))
        .unwrap_or(text);
    let text = text.replace(['时', '点', '分'], ":").replace(":间", "时间");
    let halves = [("上午", "AM"), ("下午", "PM")];
    match halves.iter().find(|(word, _)| text.contains(*word)) {
        Some((word, half)) => format!("{}{half}", text.replace(*word, " ")),
        None => text,
    }
}

/// A spreadsheet's count of days, such as `46461.5`, for the years 1982 to 2091.
fn parse_serial(text: &str) -> Option<ParsedDate> {
    let (whole, part) = text.split_once(['.', ',']).unwrap_or((text, "0"));
    let count = whole
        .parse::<i64>()
        .ok()
        .filter(|count| (30_000..70_000).contains(count))?;
    let fraction = format!("0.{part}")
        .parse::<f64>()
        .ok()
        .filter(|fraction| *fraction < 1.0)?;
    let moment = NaiveDate::from_ymd_opt(1899, 12, 30)?.and_time(NaiveTime::MIN)
        + TimeDelta::days(count)
        + TimeDelta::seconds((fraction * 86_400.0).round() as i64);
    Some(ParsedDate {
        days: vec![(DateOrder::Ymd, moment.date())],
        has_year: true,
        separator: None,
        time: Some(moment.time()),
        offset: None,
        weekday: None,
    })
}

/// `14:30`, `2:30 PM`, `08:00:00.000Z`, `08:00 +0800`, `08:00 (UTC+8)`.
fn parse_time(text: &str) -> Option<(NaiveTime, Zone)> {
    let text = text.replace([' ', '(', ')'], "");
    let text = ["Uhr", "UHR", "uhr"]
        .iter()
        .fold(text, |text, word| text.replace(word, ""));
    let digits = text
        .find(|mark: char| !mark.is_ascii_digit() && !":.".contains(mark))
        .unwrap_or(text.len());
    let formats = ["%H:%M", "%H:%M:%S%.f", "%I:%M%p", "%I:%M:%S%p"];
    [digits, digits + 2].into_iter().find_map(|end| {
        let (time, zone) = text.split_at_checked(end)?;
        let time = formats
            .iter()
            .find_map(|format| NaiveTime::parse_from_str(time, format).ok())?;
        Some((
            time,
            if zone.is_empty() {
                Zone::Local
            } else {
                Zone::parse(zone)?
            },
        ))
    })
}

fn parse_ymd(year: &str, month: &str, day: &str) -> Option<NaiveDate> {
    let year = match (year.len(), year.parse::<i32>().ok()?) {
        (2, year) => 2000 + year,
        (4, year @ 1970..) => year,
        _ => return None,
    };
    NaiveDate::from_ymd_opt(year, month.parse().ok()?, day.parse().ok()?)
}

fn month_number(word: &str) -> Option<String> {
    let begins = |names: &&str| names.split('|').any(|name| word.len() >= 3 && name.starts_with(word));
    MONTHS.iter().position(begins).map(|index| (index + 1).to_string())
}

/// The days that a text may mean, and the mark between its numbers.
type DayCandidates = (Vec<(DateOrder, NaiveDate)>, Option<char>);

/// `12月18日`, `18 Dec`, `Dec 18th`, `18.12.`, `12/18`.
fn parse_without_year(text: &str) -> Option<DayCandidates> {
    let tokens = tokenize(&text.replace(['月', '日', '号'], " "));
    let [a, b] = &tokens[..] else { return None };
    let a = without_ordinal(a);
    let b = without_ordinal(b);
    let day =
        |month: &str, day: &str| parse_ymd(PLACEHOLDER_YEAR, month, day).filter(|_| month.len() <= 2 && day.len() <= 2);
    let certain = |day: Option<NaiveDate>| Some((vec![(DateOrder::Ymd, day?)], None));
    match (month_number(a), month_number(b)) {
        (Some(month), _) => return certain(day(&month, b)),
        (_, Some(month)) => return certain(day(&month, a)),
        _ if text.contains('月') => return certain(day(a, b)),
        _ if text.ends_with('.') => return certain(day(b, a)),
        _ => {}
    }
    let separator = text.chars().find(|c| matches!(c, '.' | '/' | '-'))?;
    // With points, the month comes first only where the year would.
    let month_first = if separator == '.' {
        DateOrder::Ymd
    } else {
        DateOrder::Mdy
    };
    let readings = [(DateOrder::Dmy, day(b, a)), (month_first, day(a, b))];
    let possible = readings.into_iter().filter_map(|(order, day)| Some((order, day?)));
    Some((possible.collect(), Some(separator)))
}

fn parse_with_year(text: &str) -> DayCandidates {
    let certain = |day: Option<NaiveDate>| (Vec::from_iter(day.map(|day| (DateOrder::Ymd, day))), None);
    let tokens = tokenize(&text.replace(['年', '月', '日', '号'], " "));
    let parts: Vec<&str> = tokens.iter().map(|token| without_ordinal(token)).collect();
    let (a, b, c) = match parts[..] {
        [digits] if digits.len() == 8 && digits.is_ascii() => (&digits[..4], &digits[4..6], &digits[6..]),
        [a, b, c] => (a, b, c),
        _ => return certain(None),
    };
    if let Some(month) = month_number(a) {
        return certain(parse_ymd(c, &month, b));
    }
    if let Some(month) = month_number(b) {
        return certain(if a.len() == 4 {
            parse_ymd(a, &month, c)
        } else {
            parse_ymd(c, &month, a)
        });
    }
    if a.len() == 4 || text.contains('年') {
        return certain(parse_ymd(a, b, c));
    }
    let separator = text.chars().find(|c| matches!(c, '.' | '/' | '-'));
    let readings = [
        (DateOrder::Dmy, parse_ymd(c, b, a)),
        // The month never comes first with dots, and a leading two-digit year must be recent.
        (DateOrder::Mdy, parse_ymd(c, a, b).filter(|_| separator != Some('.'))),
        (DateOrder::Ymd, parse_ymd(a, b, c).filter(|_| a >= "20")),
    ];
    let possible = readings.into_iter().filter_map(|(order, day)| Some((order, day?)));
    (possible.collect(), separator)
}

/// `15th` is `15`.
fn without_ordinal(word: &str) -> &str {
    let number = ["st", "nd", "rd", "th"]
        .iter()
        .find_map(|ending| word.strip_suffix(*ending));
    number.filter(|number| number.parse::<u8>().is_ok()).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_the_dates_of_carriers() {
        for (text, hours) in [
            ("Sunday,15-NOV-2026 10:10 PM", None),
            ("So., 15.11.2026 um 22:10 Uhr", None),
            ("2026年11月15日（星期日）22:10", None),
            ("15NOV26 2210", None),
            ("202611152210", None),
            ("22:10 15/11/2026", None),
            ("NOV-15-2026 22:10 LT", None),
            ("Sun 15 Nov 2026, 22:10 CET", Some(1)),
            ("2026-11-15 22:10（北京时间）", Some(8)),
            ("2026-11-15 22:10 America/Chicago", Some(-6)),
        ] {
            let parsed = parse(text).unwrap_or_else(|| panic!("{text}"));
            let found = format!("{} {}", parsed.day(&[]).unwrap(), parsed.time.unwrap());
            assert_eq!(
                (found.as_str(), parsed.offset),
                ("2026-11-15 22:10:00", hours.map(TimeDelta::hours)),
                "{text}"
            );
        }
        for text in ["Monday,15-NOV-2026", "15 declined", "Maersk 12"] {
            assert!(parse(text).is_none(), "{text}");
        }
    }

    #[test]
    fn parses_chinese_times_of_day() {
        for (text, time) in [
            ("2026年12月14日21时30分", "21:30:00"),
            ("2026年12月14日 9点05分10秒", "09:05:10"),
            ("2026/12/14 下午9:30", "21:30:00"),
            ("2026/12/14 上午 12:30:00", "00:30:00"),
        ] {
            let parsed = parse(text).unwrap();
            let found = format!("{} {}", parsed.day(&[]).unwrap(), parsed.time.unwrap());
            assert_eq!(found, format!("2026-12-14 {time}"), "{text}");
        }
    }

    #[test]
    fn parses_times_without_a_colon() {
        for text in [
            "14.12.2026 21.30",
            "14.12.2026 21.30 Uhr",
            "2026-12-14 2130",
            "2026/12/14 21h30",
        ] {
            let parsed = parse(text).unwrap();
            let found = format!("{} {}", parsed.day(&[]).unwrap(), parsed.time.unwrap());
            assert_eq!(found, "2026-12-14 21:30:00", "{text}");
        }
        assert_eq!(with_colon("21.3", true).as_deref(), Some("21:30"));
        assert_eq!(with_colon("930", true).as_deref(), Some("9:30"));
        for (text, is_numeric) in [
            ("21.3", false),
            ("0.25", true),
            ("2460", false),
            ("21", true),
            ("七点", false),
        ] {
            assert_eq!(with_colon(text, is_numeric), None, "{text}");
        }
    }

    #[test]
    fn parses_common_date_formats() {
        let day = |text: &str| parse(text).unwrap().day(&[]).map(|day| day.to_string());
        for text in [
            "2006-06-02",
            "2006/6/2",
            "2006年6月2日",
            "2.6.2006",
            "2-Jun-06",
            "June 2nd, 2006",
            "2. Juni 2006 14:10 Uhr",
            "2006-06-02T00:00:00Z",
        ] {
            assert_eq!(day(text).as_deref(), Some("2006-06-02"), "{text}");
        }
        assert_eq!(day("6/25/2006"), day("25/6/2006"));
        assert_eq!(day("6/2/2006"), None);
        for text in [
            "Date Not Captured",
            "2006-02-30",
            "",
            "12",
            "Dec 2026",
            "2027年3月",
            "27年3月",
            "12/2026",
            "31.2.",
            "2006-06-02 25:00",
            "2006-06-02 10:00 CST",
        ] {
            assert!(parse(text).is_none(), "{text}");
        }
    }
}
