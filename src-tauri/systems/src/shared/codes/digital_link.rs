//! Parses and canonicalises GS1 Digital Link URIs.
//!
//! Source: GS1 Digital Link Standard: URI Syntax, release 1.2, sections 4 (syntax) and 4.11 (canonical form); the
//! constrained canonical form is rule 18 of the event hash in GS1 CBV 2.0, section 8.9.

use serde::Serialize;

use super::gs1::check_mod10;
use super::linters::{cset39, cset82, csetnumeric, pieceoftotal, zero};
use super::{CodeError, CodeRule, epc_urn};

/// The resolver every canonical form names.
const CANONICAL_RESOLVER: &str = "https://id.gs1.org";

/// A GS1 key with its qualifiers, as pairs of application identifier and value, without escapes.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct DigitalLink {
    elements: Vec<(&'static str, String)>,
}

/// The format of an application identifier's value.
#[derive(Clone, Copy)]
enum ValueShape {
    /// Exactly this many digits.
    Digits(usize),
    /// A fixed number of digits, then up to a maximum of set 82 characters.
    DigitsThenText(usize, usize),
    /// A fixed number of digits, then up to a maximum of further digits.
    DigitsThenDigits(usize, usize),
    /// Up to this many set 82 characters, the first four being digits of a company prefix.
    PrefixedText(usize),
    /// Up to this many set 39 characters, the first four being digits of a company prefix.
    PrefixedPart(usize),
    /// One up to this many set 82 characters.
    Text(usize),
    /// One up to this many digits.
    UpToDigits(usize),
}

/// A primary key or key qualifier: application identifier, its short name in older links, and its shape.
struct AiDefinition(&'static str, &'static str, ValueShape);

const PRIMARY_KEYS: [AiDefinition; 14] = [
    AiDefinition("00", "sscc", ValueShape::Digits(18)),
    AiDefinition("01", "gtin", ValueShape::Digits(14)),
    AiDefinition("253", "gdti", ValueShape::DigitsThenText(13, 17)),
    AiDefinition("255", "gcn", ValueShape::DigitsThenDigits(13, 12)),
    AiDefinition("401", "ginc", ValueShape::PrefixedText(30)),
    AiDefinition("402", "gsin", ValueShape::Digits(17)),
    AiDefinition("414", "gln", ValueShape::Digits(13)),
    AiDefinition("417", "party", ValueShape::Digits(13)),
    AiDefinition("8003", "grai", ValueShape::DigitsThenText(14, 16)),
    AiDefinition("8004", "giai", ValueShape::PrefixedText(30)),
    AiDefinition("8006", "itip", ValueShape::Digits(18)),
    AiDefinition("8010", "cpid", ValueShape::PrefixedPart(30)),
    AiDefinition("8017", "gsrnp", ValueShape::Digits(18)),
    AiDefinition("8018", "gsrn", ValueShape::Digits(18)),
];

const QUALIFIERS: [AiDefinition; 8] = [
    AiDefinition("22", "cpv", ValueShape::Text(20)),
    AiDefinition("10", "lot", ValueShape::Text(20)),
    AiDefinition("21", "ser", ValueShape::Text(20)),
    AiDefinition("235", "", ValueShape::Text(28)),
    AiDefinition("254", "", ValueShape::Text(20)),
    AiDefinition("7040", "", ValueShape::Text(4)),
    AiDefinition("8011", "", ValueShape::UpToDigits(12)),
    AiDefinition("8019", "", ValueShape::UpToDigits(10)),
];

/// A key's qualifiers, most specific first; the constrained form retains only the first one present.
fn qualifiers_by_precedence(key: &str) -> &'static [&'static str] {
    match key {
        "01" => &["21", "235", "10"],
        "8006" => &["21", "10"],
        "414" => &["254"],
        "8010" => &["8011"],
        _ => &[],
    }
}

impl DigitalLink {
    /// Reads a Digital Link URI of any domain, or an EPC, EPC class or EPC pattern URN.
    ///
    /// The form of every value is checked, not its check digit: [`DigitalLink::check`] does that, because documents with
    /// a wrong check digit must still be readable and comparable.
    ///
    /// # Errors
    /// When the text is neither, or a value does not match the format of its application identifier.
    pub fn parse(uri: &str) -> Result<Self, CodeError> {
        if uri.starts_with("urn:epc:") {
            epc_urn::read(uri)
        } else {
            parse_uri(uri)
        }
    }

    /// The pairs of application identifier and value, the key first.
    pub fn elements(&self) -> impl Iterator<Item = (&str, &str)> {
        self.elements.iter().map(|(ai, value)| (*ai, value.as_str()))
    }

    /// The application identifier of the key: `01` for a GTIN, `414` for a place, and so on.
    pub fn key(&self) -> &'static str {
        self.elements[0].0
    }

    /// Whether the key names one thing (an instance), not a class or lot of things.
    pub fn is_instance(&self) -> bool {
        match self.key() {
            "01" => self.value("21").is_some() || self.value("235").is_some(),
            "8006" => self.value("21").is_some(),
            "8010" => self.value("8011").is_some(),
            "253" | "255" => self.elements[0].1.len() > 13,
            "8003" => self.elements[0].1.len() > 14,
            _ => true,
        }
    }

    /// The value of an application identifier, when present.
    pub fn value(&self, ai: &str) -> Option<&str> {
        self.elements
            .iter()
            .find(|(name, _)| *name == ai)
            .map(|(_, value)| value.as_str())
    }

    /// The constrained canonical Digital Link: GS1's domain, only the finest level of identification, no query.
    pub fn canonical_or_error(&self) -> String {
        let (key, value) = &self.elements[0];
        let mut uri = format!("{CANONICAL_RESOLVER}/{key}/{}", escape(value));
        if let Some(ai) = qualifiers_by_precedence(key).iter().find(|ai| self.value(ai).is_some()) {
            uri.push_str(&format!("/{ai}/{}", escape(self.value(ai).unwrap_or_default())));
        }
        uri
    }

    /// The EPC URN, if the key has one. `prefix_digits` is the length of the GS1 company prefix, 6 to 12, which cannot
    /// be derived from the key.
    pub fn epc_urn(&self, prefix_digits: usize) -> Option<String> {
        epc_urn::write(self, prefix_digits)
    }

    /// Checks the check digit of the key.
    ///
    /// # Errors
    /// When it is wrong, or when the pieces of an ITIP or the leading zero of a GRAI are.
    pub fn check(&self) -> Result<(), CodeError> {
        let (key, value) = &self.elements[0];
        match *key {
            "00" | "01" | "402" | "414" | "417" | "8017" | "8018" => check_mod10(value),
            "253" | "255" => check_mod10(&value[..13]),
            "8003" => zero(&value[..1]).and_then(|()| check_mod10(&value[..14])),
            "8006" => {
                check_mod10(&value[..14])?;
                pieceoftotal(&value[14..]).map_err(|e| e.shifted(14))
            }
            _ => Ok(()),
        }
    }

    /// Builds a link from parsed elements and checks their formats.
    pub(super) fn from_elements(elements: Vec<(&'static str, String)>) -> Result<Self, CodeError> {
        for (place, (ai, value)) in elements.iter().enumerate() {
            let list: &[AiDefinition] = if place == 0 { &PRIMARY_KEYS } else { &QUALIFIERS };
            let ai = list.iter().find(|known| known.0 == *ai).ok_or(CodeRule::Form.at(0))?;
            check_shape(ai.2, value)?;
        }
        if elements.is_empty() {
            Err(CodeRule::Empty.at(0))
        } else {
            Ok(Self { elements })
        }
    }
}

/// The constrained canonical Digital Link of a URI that carries a GS1 key; `None` for every other text.
pub fn normalise(uri: &str) -> Option<String> {
    DigitalLink::parse(uri).ok().map(|link| link.canonical_or_error())
}

fn parse_uri(uri: &str) -> Result<DigitalLink, CodeError> {
    let form = CodeRule::Form.at(0);
    let rest = uri
        .strip_prefix("https://")
        .or_else(|| uri.strip_prefix("http://"))
        .ok_or(form)?;
    let path = rest.split(['?', '#']).next().unwrap_or_default();
    let segments: Vec<&str> = path.trim_end_matches('/').split('/').skip(1).collect();
    let mut last_error = form;
    for start in 0..segments.len().saturating_sub(1) {
        let pairs = &segments[start..];
        if pairs.len() % 2 == 1 || !PRIMARY_KEYS.iter().any(|key| matches_segment(key, pairs[0])) {
            continue;
        }
        match parse_pairs(pairs) {
            Ok(link) => return Ok(link),
            Err(error) => {
                let offset = pairs[0].as_ptr() as usize - uri.as_ptr() as usize;
                last_error = error.shifted(offset);
            }
        }
    }
    Err(last_error)
}

fn matches_segment(ai: &AiDefinition, segment: &str) -> bool {
    ai.0 == segment || !ai.1.is_empty() && ai.1 == segment
}

fn parse_pairs(pairs: &[&str]) -> Result<DigitalLink, CodeError> {
    let mut elements = Vec::with_capacity(pairs.len() / 2);
    for (place, pair) in pairs.chunks_exact(2).enumerate() {
        let list: &[AiDefinition] = if place == 0 { &PRIMARY_KEYS } else { &QUALIFIERS };
        let ai = list
            .iter()
            .find(|ai| matches_segment(ai, pair[0]))
            .ok_or(CodeRule::Form.at(0))?;
        let mut value = unescape(pair[1]).ok_or(CodeRule::Character.at(0))?;
        if ai.0 == "01" && matches!(value.len(), 8 | 12 | 13) {
            value = format!("{value:0>14}");
        }
        elements.push((ai.0, value));
    }
    DigitalLink::from_elements(elements)
}

fn check_shape(shape: ValueShape, value: &str) -> Result<(), CodeError> {
    let length = |min: usize, max: usize| {
        let ok = (min..=max).contains(&value.len());
        if ok {
            Ok(())
        } else {
            Err(CodeRule::Length.at(value.len()))
        }
    };
    let tail = |digits: usize, check: fn(&str) -> Result<(), CodeError>| {
        csetnumeric(&value[..digits])?;
        check(&value[digits..]).map_err(|e| e.shifted(digits))
    };
    if !value.is_ascii() {
        return Err(CodeError::new(
            CodeRule::Character,
            value.chars().take_while(char::is_ascii).count(),
        ));
    }
    match shape {
        ValueShape::Digits(n) => length(n, n).and_then(|()| csetnumeric(value)),
        ValueShape::DigitsThenText(n, more) => length(n, n + more).and_then(|()| tail(n, cset82)),
        ValueShape::DigitsThenDigits(n, more) => length(n, n + more).and_then(|()| csetnumeric(value)),
        ValueShape::PrefixedText(max) => length(4, max).and_then(|()| tail(4, cset82)),
        ValueShape::PrefixedPart(max) => length(4, max).and_then(|()| tail(4, cset39)),
        ValueShape::Text(max) => length(1, max).and_then(|()| cset82(value)),
        ValueShape::UpToDigits(max) => length(1, max).and_then(|()| csetnumeric(value)),
    }
}

/// Percent-encodes what GS1 Digital Link 1.2, table 7-1, and RFC 3986 do not allow plain in a path segment.
fn escape(value: &str) -> String {
    escape_except(value, "-._~';=")
}

/// Percent-encodes all but letters, digits and `plain`.
pub(super) fn escape_except(value: &str, plain: &str) -> String {
    let mut out = String::with_capacity(value.len());
    for c in value.chars() {
        if c.is_ascii_alphanumeric() || plain.contains(c) {
            out.push(c);
        } else {
            let mut buffer = [0; 4];
            for byte in c.encode_utf8(&mut buffer).bytes() {
                out.push_str(&format!("%{byte:02X}"));
            }
        }
    }
    out
}

/// Undoes percent-encoding; `None` when a percent sign is not followed by two hexadecimal digits or the bytes are not
/// UTF-8.
pub(super) fn unescape(text: &str) -> Option<String> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        if byte == b'%' {
            let high = char::from(rest.next()?).to_digit(16)?;
            let low = char::from(rest.next()?).to_digit(16)?;
            bytes.push(u8::try_from(high * 16 + low).ok()?);
        } else {
            bytes.push(byte);
        }
    }
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn canonical_or_error(uri: &str) -> String {
        normalise(uri).unwrap_or_else(|| format!("{uri}: {:?}", DigitalLink::parse(uri)))
    }

    #[test]
    fn link_variants_share_one_canonical_form() {
        for (given, expected) in [
            (
                "https://example.com/gtin/9780345418913/21/765tz?abc=211121",
                "/01/09780345418913/21/765tz",
            ),
            ("https://id.gs1.org/01/96385074", "/01/00000096385074"),
            (
                "https://example.org/shop/01/09780345418913/22/2A/10/lot1/21/s%2F1",
                "/01/09780345418913/21/s%2F1",
            ),
            (
                "http://example.org/01/09780345418913/10/lot1/",
                "/01/09780345418913/10/lot1",
            ),
            (
                "https://example.org/414/4012345000054/254/122#top",
                "/414/4012345000054/254/122",
            ),
            (
                "https://example.org/8010/4012345AB%23/8011/12",
                "/8010/4012345AB%23/8011/12",
            ),
        ] {
            assert_eq!(canonical_or_error(given), format!("https://id.gs1.org{expected}"));
        }
    }

    #[test]
    fn other_uris_are_not_normalised() {
        for uri in [
            "https://example.org/01/0978",
            "https://example.org/a/b",
            "ftp://id.gs1.org/01/09780345418913",
            "https://id.gs1.org/01/09780345418913/21",
            "https://id.gs1.org/01/09780345418913/21/%zz",
            "geo:47.5,11.1",
            "",
        ] {
            assert_eq!(normalise(uri), None, "{uri}");
        }
    }

    #[test]
    fn check_digits_are_validated_separately() {
        assert!(
            DigitalLink::parse("https://id.gs1.org/01/09780345418913")
                .unwrap()
                .check()
                .is_ok()
        );
        assert!(
            DigitalLink::parse("https://id.gs1.org/01/09780345418914")
                .unwrap()
                .check()
                .is_err()
        );
        assert!(
            DigitalLink::parse("https://id.gs1.org/8006/040123451111180201")
                .unwrap()
                .check()
                .is_err()
        );
        assert!(
            DigitalLink::parse("https://id.gs1.org/8003/14012345000221")
                .unwrap()
                .check()
                .is_err()
        );
    }
}
