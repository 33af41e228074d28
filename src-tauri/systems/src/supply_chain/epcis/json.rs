//! A lossless JSON parser and writer that preserves member order and the digits of numbers.
//!
//! Source: RFC 8259. A number here is the text the document had, because the event hash and the quantities of goods must
//! not pass through binary floating point.

/// Maximum nesting depth of arrays and objects.
pub const MAX_DEPTH: usize = 64;

/// A JSON value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Json {
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A number as written.
    Number(String),
    /// A string, escapes resolved.
    String(String),
    Array(Vec<Json>),
    /// An object; members in the order of the text, no name twice.
    Object(Vec<(String, Json)>),
}

/// A JSON parse error with its position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JsonFault {
    /// The kind of error.
    pub rule: JsonRule,
    /// Line, counted from 1.
    pub line: usize,
    /// Column in bytes, counted from 1.
    pub column: usize,
}

/// Why text was not accepted as JSON.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JsonRule {
    /// The text breaks the grammar or ends too early.
    Syntax,
    /// The bytes are not UTF-8.
    Encoding,
    /// More than [`MAX_DEPTH`] levels.
    Depth,
    /// A member name appears twice in one object.
    DuplicateName,
}

impl Json {
    /// Reads one JSON value; a byte order mark in front is ignored.
    ///
    /// # Errors
    /// At the first place where the text is not JSON, too deep, or repeats a member name.
    pub fn parse(bytes: &[u8]) -> Result<Json, JsonFault> {
        let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
        let text = std::str::from_utf8(bytes)
            .map_err(|error| fault_at(&bytes[..error.valid_up_to()], error.valid_up_to(), JsonRule::Encoding))?;
        let mut reader = Reader { text, at: 0 };
        reader
            .parse_value(0)
            .and_then(|value| {
                reader.skip_whitespace();
                if reader.at == text.len() {
                    Ok(value)
                } else {
                    Err(JsonRule::Syntax)
                }
            })
            .map_err(|rule| fault_at(bytes, reader.at, rule))
    }

    /// The member of an object.
    pub fn get(&self, name: &str) -> Option<&Json> {
        self.members()
            .iter()
            .find(|(key, _)| key == name)
            .map(|(_, value)| value)
    }

    /// The members of an object; none for other values.
    pub fn members(&self) -> &[(String, Json)] {
        if let Json::Object(members) = self { members } else { &[] }
    }

    /// The elements of an array; none for other values.
    pub fn elements(&self) -> &[Json] {
        if let Json::Array(elements) = self {
            elements
        } else {
            &[]
        }
    }

    /// The text of a string.
    pub fn text(&self) -> Option<&str> {
        if let Json::String(text) = self {
            Some(text)
        } else {
            None
        }
    }

    /// Writes the value without white space.
    pub fn write(&self, out: &mut String) {
        match self {
            Json::Null => out.push_str("null"),
            Json::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
            Json::Number(text) => out.push_str(text),
            Json::String(text) => write_string(text, out),
            Json::Array(elements) => {
                out.push('[');
                for (index, element) in elements.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    element.write(out);
                }
                out.push(']');
            }
            Json::Object(members) => {
                out.push('{');
                for (index, (name, value)) in members.iter().enumerate() {
                    if index > 0 {
                        out.push(',');
                    }
                    write_string(name, out);
                    out.push(':');
                    value.write(out);
                }
                out.push('}');
            }
        }
    }
}

/// Writes a JSON string with its quotation marks.
pub(super) fn write_string(text: &str, out: &mut String) {
    out.push('"');
    for c in text.chars() {
        match c {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            '\u{8}' => out.push_str("\\b"),
            '\u{c}' => out.push_str("\\f"),
            c if c < ' ' => out.push_str(&format!("\\u{:04x}", u32::from(c))),
            c => out.push(c),
        }
    }
    out.push('"');
}

fn fault_at(bytes: &[u8], at: usize, rule: JsonRule) -> JsonFault {
    let before = &bytes[..at.min(bytes.len())];
    let line = before.iter().filter(|byte| **byte == b'\n').count() + 1;
    let column = before.len()
        - before
            .iter()
            .rposition(|byte| *byte == b'\n')
            .map_or(0, |index| index + 1)
        + 1;
    JsonFault { rule, line, column }
}

struct Reader<'a> {
    text: &'a str,
    at: usize,
}

impl Reader<'_> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn skip_whitespace(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\t' | b'\n' | b'\r')) {
            self.at += 1;
        }
    }

    fn consume(&mut self, byte: u8) -> bool {
        self.skip_whitespace();
        let found = self.peek() == Some(byte);
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, byte: u8) -> Result<(), JsonRule> {
        if self.consume(byte) {
            Ok(())
        } else {
            Err(JsonRule::Syntax)
        }
    }

    fn parse_value(&mut self, depth: usize) -> Result<Json, JsonRule> {
        self.skip_whitespace();
        match self.peek() {
            Some(b'{' | b'[') if depth >= MAX_DEPTH => Err(JsonRule::Depth),
            Some(b'{') => self.parse_object(depth),
            Some(b'[') => self.parse_array(depth),
            Some(b'"') => self.parse_string().map(Json::String),
            Some(b'-' | b'0'..=b'9') => self.parse_number(),
            _ => {
                let literals = [
                    ("null", Json::Null),
                    ("true", Json::Bool(true)),
                    ("false", Json::Bool(false)),
                ];
                for (literal, value) in literals {
                    if self.text[self.at..].starts_with(literal) {
                        self.at += literal.len();
                        return Ok(value);
                    }
                }
                Err(JsonRule::Syntax)
            }
        }
    }

    fn parse_array(&mut self, depth: usize) -> Result<Json, JsonRule> {
        self.expect(b'[')?;
        let mut elements = Vec::new();
        if self.consume(b']') {
            return Ok(Json::Array(elements));
        }
        loop {
            elements.push(self.parse_value(depth + 1)?);
            if self.consume(b']') {
                return Ok(Json::Array(elements));
            }
            self.expect(b',')?;
        }
    }

    fn parse_object(&mut self, depth: usize) -> Result<Json, JsonRule> {
        self.expect(b'{')?;
        let mut members: Vec<(String, Json)> = Vec::new();
        let mut names = std::collections::BTreeSet::new();
        if self.consume(b'}') {
            return Ok(Json::Object(members));
        }
        loop {
            self.skip_whitespace();
            let name = self.parse_string()?;
            if !names.insert(name.clone()) {
                return Err(JsonRule::DuplicateName);
            }
            self.expect(b':')?;
            members.push((name, self.parse_value(depth + 1)?));
            if self.consume(b'}') {
                return Ok(Json::Object(members));
            }
            self.expect(b',')?;
        }
    }

    fn skip_digits(&mut self) -> Result<(), JsonRule> {
        let start = self.at;
        while matches!(self.peek(), Some(b'0'..=b'9')) {
            self.at += 1;
        }
        if self.at > start { Ok(()) } else { Err(JsonRule::Syntax) }
    }

    fn parse_number(&mut self) -> Result<Json, JsonRule> {
        let start = self.at;
        self.at += usize::from(self.peek() == Some(b'-'));
        if self.peek() == Some(b'0') {
            self.at += 1;
        } else {
            self.skip_digits()?;
        }
        if self.peek() == Some(b'.') {
            self.at += 1;
            self.skip_digits()?;
        }
        if matches!(self.peek(), Some(b'e' | b'E')) {
            self.at += 1;
            self.at += usize::from(matches!(self.peek(), Some(b'+' | b'-')));
            self.skip_digits()?;
        }
        Ok(Json::Number(self.text[start..self.at].to_owned()))
    }

    fn parse_string(&mut self) -> Result<String, JsonRule> {
        self.expect(b'"')?;
        let mut out = String::new();
        loop {
            let plain = self.text[self.at..]
                .find(|c: char| c == '"' || c == '\\' || c < ' ')
                .ok_or(JsonRule::Syntax)?;
            out.push_str(&self.text[self.at..self.at + plain]);
            self.at += plain;
            match self.peek() {
                Some(b'"') => {
                    self.at += 1;
                    return Ok(out);
                }
                Some(b'\\') => {
                    self.at += 1;
                    out.push(self.parse_escape()?);
                }
                _ => return Err(JsonRule::Syntax),
            }
        }
    }

    fn parse_escape(&mut self) -> Result<char, JsonRule> {
        let byte = self.peek().ok_or(JsonRule::Syntax)?;
        let c = match byte {
            b'"' | b'\\' | b'/' => char::from(byte),
            b'b' => '\u{8}',
            b'f' => '\u{c}',
            b'n' => '\n',
            b'r' => '\r',
            b't' => '\t',
            b'u' => {
                self.at += 1;
                return self.parse_unicode_escape();
            }
            _ => return Err(JsonRule::Syntax),
        };
        self.at += 1;
        Ok(c)
    }

    /// The character of one `\u` escape, or of two that make a surrogate pair.
    fn parse_unicode_escape(&mut self) -> Result<char, JsonRule> {
        let first = self.parse_hex4()?;
        if !(0xD800..0xDC00).contains(&first) {
            return char::from_u32(first).ok_or(JsonRule::Syntax);
        }
        if !self.text[self.at..].starts_with("\\u") {
            return Err(JsonRule::Syntax);
        }
        self.at += 2;
        let second = self.parse_hex4()?;
        if !(0xDC00..0xE000).contains(&second) {
            return Err(JsonRule::Syntax);
        }
        char::from_u32(0x10000 + ((first - 0xD800) << 10) + (second - 0xDC00)).ok_or(JsonRule::Syntax)
    }

    fn parse_hex4(&mut self) -> Result<u32, JsonRule> {
        let digits = self.text.get(self.at..self.at + 4).ok_or(JsonRule::Syntax)?;
        if !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(JsonRule::Syntax);
        }
        self.at += 4;
        u32::from_str_radix(digits, 16).map_err(|_| JsonRule::Syntax)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn round_trip(text: &str) -> String {
        let mut out = String::new();
        Json::parse(text.as_bytes()).unwrap().write(&mut out);
        out
    }

    #[test]
    fn preserves_order_and_digits() {
        let text = r#"{"z":1.50,"a":[-0,1e-7,12345678901234567890.10],"é":"\"\\\u0001\n","m":null,"t":true}"#;
        assert_eq!(round_trip(text), text);
        assert_eq!(
            round_trip(" \u{feff}".trim_start_matches(' ').replace('\u{feff}', "[1]").as_str()),
            "[1]"
        );
        assert_eq!(round_trip(r#""\ud83d\ude00\/""#), "\"😀/\"");
    }

    #[test]
    fn rejects_invalid_json_with_position() {
        for text in [
            "",
            "{",
            "[1,]",
            "{\"a\":1,}",
            "01",
            "1.",
            "-",
            "+1",
            "nul",
            "\"\\x\"",
            "\"\\ud800\"",
            "\"\\ud800\\u0041\"",
            "\"a",
            "\"\n\"",
            "[1] 2",
            "{\"a\" 1}",
            "{1:2}",
            "\"\\u00e\"",
            "\"\\u+123\"",
            "\"\\u12é\"",
        ] {
            assert_eq!(
                Json::parse(text.as_bytes()).unwrap_err().rule,
                JsonRule::Syntax,
                "{text}"
            );
        }
        let fault = Json::parse(b"{\n \"a\": 1,\n \"a\": 2}").unwrap_err();
        assert_eq!((fault.rule, fault.line, fault.column), (JsonRule::DuplicateName, 3, 5));
        assert_eq!(Json::parse(b"\"\xff\"").unwrap_err().rule, JsonRule::Encoding);
    }

    #[test]
    fn depth_is_limited() {
        let nested = |levels: usize| format!("{}{}", "[".repeat(levels), "]".repeat(levels));
        assert!(Json::parse(nested(MAX_DEPTH).as_bytes()).is_ok());
        assert_eq!(
            Json::parse(nested(MAX_DEPTH + 1).as_bytes()).unwrap_err().rule,
            JsonRule::Depth
        );
        assert_eq!(
            Json::parse("[".repeat(1_000_000).as_bytes()).unwrap_err().rule,
            JsonRule::Depth
        );
    }
}
