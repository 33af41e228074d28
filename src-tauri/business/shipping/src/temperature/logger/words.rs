//! Reads the words of a logger's file: units however they are written, and readings with their flags.

use super::BELIEVABLE;
use crate::temperature::types::TemperatureUnit::{self, Celsius, Fahrenheit, Kelvin};
use formats::values::to_half_width;

pub(super) const TEMPERATURE: &str = "temp|tmp|温度|溫度|气温|箱温|库温";
pub(super) const UNIT: &str = "unit|uom|scale|einheit|skala|单位|單位|温标";
/// Other things that loggers measure.
pub(super) const OTHER_MEASURES: &str = "%|rh|rf|hum|humid|feucht|湿度|batt|volt|v|spannung|电量|电压|lux|lx|light|licht|光照|shock|pressure|druck|hpa|mbar|气压|ppm|dew|dewpoint|taupunkt|露点";
/// What a logger writes beside a reading that it has measured.
const FLAGS: &str = "h|l|hi|lo|high|low|alarm|ok|hoch|tief|高|低|报警|超温|超限|超标|正常";

/// A text in lower case, as runs of Latin letters, of digits and of other scripts, and single signs.
pub(super) struct Tokens(pub(super) Vec<String>);

impl Tokens {
    pub(super) fn of(text: &str) -> Self {
        let text = to_half_width(text)
            .replace("oF", "°F")
            .replace('×', "x")
            .to_lowercase()
            .replace('℃', "°c")
            .replace('℉', "°f");
        // The last is a degree sign in the wrong encoding.
        let text = text.replace(['º', '˚', '⁰'], "°").replace("â°", "°");
        // Letters after U+02FF are not Latin.
        let class = |c: &char| c.is_alphanumeric().then_some((c.is_numeric(), *c > '\u{2ff}'));
        let characters: Vec<char> = text.chars().collect();
        let runs = characters.chunk_by(|a, b| class(a).is_some() && class(a) == class(b));
        let runs = runs.filter(|run| {
            run.iter()
                .any(|c| c.is_alphanumeric() || "°*%([/?\u{fffd}".contains(*c))
        });
        Self(runs.map(String::from_iter).collect())
    }

    /// Whether the text has a word of the `|`-separated list. Words of over three bytes also match inside a compound.
    pub(super) fn has(&self, list: &str) -> bool {
        self.0.iter().any(|word| mentions(word, list))
    }

    /// Whether it has nothing but units, signs and these words.
    fn has_only(&self, list: &str) -> bool {
        let is_known = |word: &String| unit_word(word).is_some() || is_degree(word) || is_listed(word, list);
        self.0.iter().all(|word| is_known(word) || is_listed(word, "(|["))
    }

    /// The unit, if the text is nothing else.
    pub(super) fn as_unit(&self) -> Option<TemperatureUnit> {
        self.0
            .iter()
            .find_map(|word| unit_word(word))
            .filter(|_| self.has_only(""))
    }

    /// The units that it names. A letter alone may be a probe's name, so it needs a sign or one of the words `after`.
    pub(super) fn units(&self, after: &str) -> Vec<TemperatureUnit> {
        let units_after = |is_mark: &dyn Fn(&str) -> bool| {
            let is_unit = |(at, word): &(usize, &String)| {
                word.len() > 1 || self.0[..*at].last().is_some_and(|before| is_mark(before))
            };
            let mut units = Vec::from_iter(
                self.0
                    .iter()
                    .enumerate()
                    .filter(is_unit)
                    .filter_map(|(_, word)| unit_word(word)),
            );
            units.dedup();
            units
        };
        let certain = units_after(&is_degree);
        if !certain.is_empty() {
            return certain;
        }
        // `0` in the list stands for any number, as in `8 C`.
        let takes_numbers = is_listed("0", after);
        units_after(&|before| mentions(before, after) || (takes_numbers && before.parse::<u32>().is_ok()))
    }

    /// Whether it names an unsupported scale, such as Rankine, or a sensor's raw signal.
    pub(super) fn has_foreign_unit(&self) -> bool {
        let is_foreign = |pair: &[String]| pair[0] == "°" && pair[1].starts_with(char::is_alphabetic);
        self.0.windows(2).any(is_foreign) || self.has("rankine|aumur|mv|ma|ohm|adc|raw|rohwert")
    }

    /// Into how many steps a title divides a degree: `0.1 °C`, `1/10 °C`, `°C x100`.
    pub(super) fn steps(&self) -> f64 {
        let text = format!(" {} ", self.0.join(" "));
        let has = |forms: [&str; 4]| forms.iter().any(|form| text.contains(form));
        let forms = [
            (10.0, [" 0 1 ° ", " 1 / 10 ", " x 10 ", " * 10 "]),
            (100.0, [" 0 01 ° ", " 1 / 100 ", " x 100 ", " * 100 "]),
        ];
        forms
            .into_iter()
            .find(|(_, forms)| has(*forms))
            .map_or(1.0, |(steps, _)| steps)
    }
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split('|').any(|listed| listed == word)
}

fn mentions(word: &str, list: &str) -> bool {
    list.split('|')
        .any(|listed| listed == word || (listed.len() > 3 && word.contains(listed)))
}

fn is_degree(word: &str) -> bool {
    is_listed(word, "°|*|?|\u{fffd}|deg|degs|degree|degrees|grad|度")
}

fn unit_word(word: &str) -> Option<TemperatureUnit> {
    let prefixes = ["temperature", "temperatur", "temp", "degrees", "degree", "deg", "grad"];
    match prefixes
        .iter()
        .find_map(|prefix| word.strip_prefix(prefix))
        .unwrap_or(word)
    {
        "k" | "kel" | "kelvin" | "开尔文" => Some(Kelvin),
        name if mentions(name, "c|oc|cel|celsius|celcius|centigrade|摄氏|攝氏") => Some(Celsius),
        name if name == "fahr" || mentions(name, "f|fah|renheit|华氏|華氏") => Some(Fahrenheit),
        _ => None,
    }
}

/// A cell with a temperature.
pub(super) struct Reading {
    pub(super) number: f64,
    pub(super) unit: Option<TemperatureUnit>,
    /// The true value lies beyond it.
    pub(super) is_off_scale: bool,
}

impl Reading {
    /// `4,5`, `−18.0`, `39.2 °F`, `>70` or `12.5*`; none if anything else is in the cell.
    pub(super) fn parse(text: &str) -> Option<Self> {
        if let Ok(number) = text.parse() {
            return Some(Self {
                number,
                unit: None,
                is_off_scale: false,
            });
        }
        let text = to_half_width(text)
            .replace(',', ".")
            .replace(['−', '–', '—'], "-")
            .replace("- ", "-");
        let is_numeral = |c: char| c.is_ascii_digit() || "+-.".contains(c);
        let (before, rest) = text.split_at(text.find(is_numeral)?);
        let (number, after) = rest.split_at(rest.find(|c| !is_numeral(c)).unwrap_or(rest.len()));
        let prefix = Tokens::of(before);
        let suffix = Tokens::of(after);
        let bounds = "over|under|above|below|über|unter|大于|小于|高于|低于";
        // Spreadsheets put a negative number in brackets.
        let is_understood =
            prefix.has_only(&format!("{FLAGS}|{bounds}")) && suffix.has_only(FLAGS) && !before.ends_with('(');
        is_understood.then_some(Self {
            number: number.parse().ok()?,
            unit: suffix.0.iter().chain(&prefix.0).find_map(|word| unit_word(word)),
            is_off_scale: text.contains(['<', '>', '≤', '≥']) || prefix.has(bounds),
        })
    }
}

/// Hundredths of a degree Celsius, if they are believable.
pub(super) fn hundredths(number: f64, unit: TemperatureUnit) -> Option<i32> {
    let celsius = match unit {
        Celsius => number,
        Fahrenheit => (number - 32.0) / 1.8,
        Kelvin => number - 273.15,
    };
    Some((celsius * 100.0).round() as i32).filter(|value| number.is_finite() && BELIEVABLE.contains(value))
}
