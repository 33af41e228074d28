//! Parses GS1 labels: element strings, bracketed or raw (General Specifications, 7.8), Digital Link URIs and EPC URNs.

use super::ai;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use systems::shared::codes::{DigitalLink, Gtin, Sscc};

/// ASCII 29, which ends data of variable length.
const GROUP_SEPARATOR: char = '\u{1d}';
/// Substitutes that scanners and users write when the separator cannot be typed.
const SEPARATOR_NAMES: [&str; 4] = ["<GS>", "{GS}", "[GS]", "␝"];
/// Symbology identifiers (ISO/IEC 15424) that announce GS1 element strings.
const GS1_SYMBOLOGIES: [&str; 5] = ["]C1", "]e0", "]d2", "]Q3", "]J1"];
/// AIs whose data begins with the GTIN of the goods.
const GTIN_AIS: [&str; 5] = ["01", "02", "03", "8006", "8026"];
/// AIs that may open the path of a Digital Link.
const PRIMARY_KEYS: [&str; 16] = [
    "00", "01", "253", "255", "401", "402", "414", "415", "417", "8003", "8004", "8006", "8010", "8013", "8017", "8018",
];
/// Names that Digital Link 1.2 and earlier allowed for AIs.
const SHORT_NAMES: [(&str, &str); 7] = [
    ("sscc", "00"),
    ("gtin", "01"),
    ("lot", "10"),
    ("ser", "21"),
    ("cpv", "22"),
    ("gln", "414"),
    ("itip", "8006"),
];
/// All but the unreserved characters of RFC 3986.
const ESCAPED_CHARS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

pub type Elements = Vec<(String, String)>;

/// The data of a GS1 label.
#[derive(Debug, PartialEq, Eq)]
pub struct Label {
    /// AI and value, in the order of the label.
    pub elements: Elements,
}

/// A value as a path segment of a URI.
pub fn escape(value: &str) -> String {
    utf8_percent_encode(value, ESCAPED_CHARS).to_string()
}

/// A scan without the symbology identifier that a scanner may put before it, and without the add-on of an EAN-13.
pub fn without_symbology(text: &str) -> &str {
    let data = match text.as_bytes() {
        [b']', b'E', b'3', ..] => text.get(3..16),
        [b']', symbology, modifier, ..] if symbology.is_ascii_alphabetic() && modifier.is_ascii_alphanumeric() => {
            text.get(3..)
        }
        _ => None,
    };
    data.unwrap_or(text)
}

impl Label {
    /// Parses a label in any syntax. `None` for other text, and for a label that gives one AI two values.
    pub fn parse(text: &str) -> Option<Self> {
        let data = SEPARATOR_NAMES
            .iter()
            .fold(without_symbology(text).to_owned(), |data, name| {
                data.replace(name, "\u{1d}")
            });
        // A Chinese input method turns typed brackets into full-width ones.
        let data = data.replace('（', "(").replace('）', ")");
        let data = data.trim_matches(GROUP_SEPARATOR);
        let label = if data.starts_with('(') {
            Self::new(parse_bracketed(data)?)?
        } else if let Some(elements) = parse_digital_link(data).or_else(|| parse_epc_urn(data)) {
            Self::new(elements)?
        } else {
            let announced = GS1_SYMBOLOGIES.iter().any(|mark| text.starts_with(mark));
            // Many plain numbers begin like an AI, so require a key with a valid check digit.
            Self::new(parse_raw(data)?).filter(|label| announced || label.has_valid_key())?
        };
        Some(label)
    }

    fn new(mut elements: Elements) -> Option<Self> {
        for (ai, value) in &mut elements {
            if matches!(ai.as_str(), "01" | "02") && matches!(value.len(), 8 | 12 | 13) {
                *value = format!("{value:0>14}");
            }
        }
        let label = Self { elements };
        let mut elements = label.elements.iter();
        let consistent = elements.all(|(ai, value)| !value.is_empty() && label.value(ai) == Some(value.as_str()));
        (consistent && !label.elements.is_empty()).then_some(label)
    }

    fn has_valid_key(&self) -> bool {
        self.gtin().is_some_and(|gtin| Gtin::parse(gtin).is_ok())
            || self.sscc().is_some_and(|sscc| Sscc::parse(sscc).is_ok())
    }

    fn value(&self, ai: &str) -> Option<&str> {
        let found = self.elements.iter().find(|(name, _)| name == ai);
        found.map(|(_, value)| value.as_str())
    }

    /// The number of the package.
    pub fn sscc(&self) -> Option<&str> {
        self.value("00")
    }

    /// The GTIN of the goods, or of what the package holds.
    pub fn gtin(&self) -> Option<&str> {
        GTIN_AIS.iter().find_map(|ai| self.value(ai)?.get(..14))
    }

    /// The lot number.
    pub fn lot(&self) -> Option<&str> {
        self.value("10")
    }

    /// The serial number, the maker's or a third party's.
    pub fn serial(&self) -> Option<&str> {
        self.value("21").or_else(|| self.value("235"))
    }

    /// The value to look for in tables.
    pub fn search_term(&self) -> &str {
        let specific = self.sscc().or(self.serial()).or(self.lot()).or(self.gtin());
        let first = self.elements.first().map(|(_, value)| value.as_str());
        specific.or(first).unwrap_or_default()
    }
}

/// Splits a leading bracketed AI from the rest of the text.
fn split_bracketed_ai(text: &str) -> Option<(&str, ai::Format, &str)> {
    let inner = text.strip_prefix('(')?;
    let (ai, format) = ai::leading_ai(inner)?;
    Some((ai, format, inner.strip_prefix(ai)?.strip_prefix(')')?))
}

/// `(01)…(10)…`. A bracket that opens no AI belongs to the value. Lengths are not checked: the brackets delimit the values.
fn parse_bracketed(mut rest: &str) -> Option<Elements> {
    let mut elements = Vec::new();
    while !rest.is_empty() {
        let (ai, format, data) = split_bracketed_ai(rest)?;
        let mut brackets = data.match_indices('(').map(|(at, _)| at);
        let end = brackets.find(|at| data.get(*at..).and_then(split_bracketed_ai).is_some());
        let (value, next) = data.split_at_checked(end.unwrap_or(data.len()))?;
        let mut value = value.replace(GROUP_SEPARATOR, "").trim().to_owned();
        if format.numeric {
            value.retain(|c| !c.is_whitespace());
        }
        elements.push((ai.to_owned(), value));
        rest = next;
    }
    Some(elements)
}

/// `01…10…`, as a scanner sends it.
fn parse_raw(mut rest: &str) -> Option<Elements> {
    let mut elements = Vec::new();
    while !rest.is_empty() {
        let (ai, format) = ai::leading_ai(rest)?;
        let data = rest.strip_prefix(ai)?;
        let end = if format.min == format.max {
            format.max
        } else {
            data.find(GROUP_SEPARATOR).unwrap_or(data.len())
        };
        let (value, next) = data.split_at_checked(end).filter(|(value, _)| format.matches(value))?;
        elements.push((ai.to_owned(), value.to_owned()));
        rest = next.trim_start_matches(GROUP_SEPARATOR);
    }
    Some(elements)
}

fn parse_link_element(name: &str, value: String) -> Option<(String, String)> {
    let short = SHORT_NAMES.iter().find(|(short, _)| short.eq_ignore_ascii_case(name));
    let ai = short.map_or(name, |(_, ai)| *ai);
    ai::format_of(ai).map(|_| (ai.to_owned(), value))
}

/// The names and values in the query of a link, without the empty ones. A plus is one of GS1's characters, so it does
/// not stand for a space as in a form.
pub fn link_attributes(query: &str) -> Vec<(String, String)> {
    let query = query.replace('+', "%2B");
    let pairs = form_urlencoded::parse(query.as_bytes()).into_owned();
    pairs.filter(|(_, value)| !value.is_empty()).collect()
}

/// The pairs of a path that opens with a primary key.
fn parse_link_path(segments: &[&str]) -> Option<Elements> {
    let pair = |pair: &[&str]| parse_link_element(pair.first()?, ledger::ids::decode(pair.get(1)?));
    let (key, value) = pair(segments)?;
    let short_gtin = key == "01" && Gtin::parse(&value).is_ok();
    let opens = PRIMARY_KEYS.contains(&key.as_str()) && (short_gtin || ai::format_of(&key)?.matches(&value));
    opens.then(|| segments.chunks(2).map(pair).collect())?
}

/// A Digital Link on any domain. QR codes often carry it in capitals, which take less space; values keep their case.
fn parse_digital_link(text: &str) -> Option<Elements> {
    let (scheme, rest) = text.split_once("://")?;
    if !scheme.eq_ignore_ascii_case("https") && !scheme.eq_ignore_ascii_case("http") {
        return None;
    }
    let rest = rest.split('#').next()?;
    let (path, query) = rest.split_once('?').unwrap_or((rest, ""));
    let segments: Vec<&str> = path.trim_end_matches('/').split('/').collect();
    // A key has at most three qualifiers, so it is among the last eight segments.
    let mut starts = segments.len().saturating_sub(8).max(1)..segments.len();
    let mut elements = starts.find_map(|start| parse_link_path(segments.get(start..)?))?;
    let attributes = link_attributes(query).into_iter();
    elements.extend(attributes.filter_map(|(name, value)| parse_link_element(&name, value)));
    Some(elements)
}

fn parse_epc_urn(text: &str) -> Option<Elements> {
    let link = DigitalLink::parse(text).ok()?;
    let elements = link.elements().map(|(ai, value)| (ai.to_owned(), value.to_owned()));
    Some(elements.collect())
}
