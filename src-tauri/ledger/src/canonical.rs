//! Validates and writes canonical JSON: RFC 8785 (JSON Canonicalization Scheme, June 2020), narrowed by section 1 of
//! `docs/protocol.md`.
//!
//! [`check`] scans the bytes once to decide whether they are already canonical. It does not parse and re-serialise to
//! compare, which would add a second source of errors.

use std::cmp::Ordering;
use std::ops::Range;

use serde::Serialize;
use unicode_normalization::{IsNormalized, is_nfc, is_nfc_quick};

use crate::limits::{DEPTH, MAX_INTEGER};
use crate::unicode::is_assigned;

/// Why bytes are not canonical.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Reason {
    /// The bytes are not UTF-8 (lone surrogates included).
    #[error("not UTF-8")]
    NotUtf8,
    /// The text ends inside a value, or is empty.
    #[error("ends too early")]
    EndsEarly,
    /// A byte that canonical text cannot have here, usually white space outside strings.
    #[error("unexpected byte")]
    Unexpected,
    /// Bytes after the value.
    #[error("bytes after the value")]
    Trailing,
    /// Deeper than the caller allows.
    #[error("nested too deep")]
    TooDeep,
    /// A fraction or an exponent.
    #[error("number is not an integer")]
    NotInteger,
    /// `-0`, a leading zero, `+`.
    #[error("number is not in its shortest form")]
    NumberForm,
    /// Outside −(2^53−1) … 2^53−1.
    #[error("number too great")]
    NumberRange,
    /// An escape other than `\"` and `\\`.
    #[error("needless escape")]
    Escape,
    /// Cc, Cs, Co, or one of the named direction and invisible characters.
    #[error("forbidden character")]
    Forbidden,
    /// Not assigned in Unicode 15.1.
    #[error("character not assigned in Unicode 15.1")]
    Unassigned,
    /// Not in Normalization Form C.
    #[error("text not in Normalization Form C")]
    NotNfc,
    /// Members are not sorted by the UTF-16 code units of their keys.
    #[error("members not sorted")]
    KeyOrder,
    /// A duplicate key.
    #[error("key twice")]
    DuplicateKey,
    /// The value cannot be written as JSON at all (a map with keys that are not text, a number that is not finite).
    #[error("cannot be written as JSON")]
    NotJson,
}

/// The position and reason of a canonical-form violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{reason} at byte {at}")]
pub struct CanonicalError {
    /// Offset of the offending byte (for text rules: of the string or character).
    pub at: usize,
    /// The rule that is violated.
    pub reason: Reason,
}

/// Checks that `bytes` are exactly one JSON value in canonical form, nested at most `max_depth` levels (a scalar has none, an
/// object or array at the top is level 1).
///
/// # Errors
/// The first violation.
pub fn check(bytes: &[u8], max_depth: usize) -> Result<(), CanonicalError> {
    check_to_str(bytes, max_depth).map(|_| ())
}

/// Like [`check`], but returns the bytes as text.
pub(crate) fn check_to_str(bytes: &[u8], max_depth: usize) -> Result<&str, CanonicalError> {
    let text = std::str::from_utf8(bytes).map_err(|e| CanonicalError {
        at: e.valid_up_to(),
        reason: Reason::NotUtf8,
    })?;
    let end = check_first_value(text, max_depth)?;
    if end < bytes.len() {
        return Err(CanonicalError {
            at: end,
            reason: Reason::Trailing,
        });
    }
    Ok(text)
}

/// Checks the value with which `text` begins, as [`check`] does, and returns its length.
pub(crate) fn check_first_value(text: &str, max_depth: usize) -> Result<usize, CanonicalError> {
    let mut scan = Scanner {
        text,
        bytes: text.as_bytes(),
        position: 0,
        max_depth,
    };
    scan.scan_value(0)?;
    Ok(scan.position)
}

/// Writes `value` in canonical form, nested at most [`DEPTH`] levels.
///
/// # Errors
/// If the value contains fractions, out-of-range numbers, forbidden characters or text not in NFC.
pub fn to_bytes<T: Serialize>(value: &T) -> Result<Vec<u8>, CanonicalError> {
    to_bytes_within(value, DEPTH)
}

/// Like [`to_bytes`], with a custom depth limit.
///
/// # Errors
/// As [`to_bytes`].
pub fn to_bytes_within<T: Serialize>(value: &T, max_depth: usize) -> Result<Vec<u8>, CanonicalError> {
    let Some(text) = fast_writer::write(value, max_depth) else {
        return to_bytes_slow(value, max_depth);
    };
    debug_assert_eq!(check(text.as_bytes(), max_depth), Ok(()));
    Ok(text.into_bytes())
}

/// The slow path: writes any value, or returns why it has no canonical form.
fn to_bytes_slow<T: Serialize>(value: &T, max_depth: usize) -> Result<Vec<u8>, CanonicalError> {
    let bytes = serde_json_canonicalizer::to_vec(value).map_err(|_| CanonicalError {
        at: 0,
        reason: Reason::NotJson,
    })?;
    check(&bytes, max_depth)?;
    Ok(bytes)
}

mod fast_writer;

/// One member of a canonical object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member<'a> {
    /// The key as written between its quotes, still escaped.
    pub key: &'a str,
    /// From the key's opening quote to the end of the value.
    pub span: Range<usize>,
    /// The value alone.
    pub value: Range<usize>,
}

/// Returns the members of a canonical object, in order, with their byte spans. The bytes MUST have passed [`check`];
/// for other input the result is meaningless, though the call is safe.
///
/// # Errors
/// If the text is not an object or ends early.
pub fn members(text: &str) -> Result<Vec<Member<'_>>, CanonicalError> {
    let bytes = text.as_bytes();
    let mut found = Vec::with_capacity(16);
    let fail = |at| CanonicalError {
        at,
        reason: Reason::Unexpected,
    };
    if bytes.first() != Some(&b'{') {
        return Err(fail(0));
    }
    let mut at = 1;
    while bytes.get(at) == Some(&b'"') {
        let key_end = skip_string(bytes, at).ok_or(fail(at))?;
        let value_end = skip_value(bytes, key_end + 1).ok_or(fail(key_end))?;
        let key = text.get(at + 1..key_end - 1).ok_or(fail(at))?;
        found.push(Member {
            key,
            span: at..value_end,
            value: key_end + 1..value_end,
        });
        at = value_end + 1;
    }
    Ok(found)
}

/// Returns the two slices of `text` around one member, dropping its comma too.
pub(crate) fn split_around_member<'a>(text: &'a str, span: &Range<usize>) -> (&'a str, &'a str) {
    let last = text.as_bytes().get(span.end) != Some(&b',');
    let (end, next) = match (last, span.start) {
        (true, start) if start > 1 => (start - 1, span.end),
        (true, start) => (start, span.end),
        (false, start) => (start, span.end + 1),
    };
    (
        text.get(..end).unwrap_or_default(),
        text.get(next..).unwrap_or_default(),
    )
}

/// Counts the leading bytes that are printable ASCII other than `"` and `\\`. Scans eight at a time, so up to seven
/// trailing bytes may go uncounted.
pub(crate) fn plain_prefix_len(bytes: &[u8]) -> usize {
    const BYTE_LOW_BITS: u64 = u64::MAX / 255;
    const BYTE_HIGH_BITS: u64 = BYTE_LOW_BITS << 7;
    // Sets the high bit of the lowest zero byte; higher bytes are arbitrary.
    let zeros = |word: u64| word.wrapping_sub(BYTE_LOW_BITS) & !word;
    let (words, _) = bytes.as_chunks::<8>();
    let special = |word: &[u8; 8]| {
        let word = u64::from_le_bytes(*word);
        let control = word.wrapping_sub(BYTE_LOW_BITS * 0x20) & !word;
        let quote = zeros(word ^ (BYTE_LOW_BITS * u64::from(b'"')));
        let escape = zeros(word ^ (BYTE_LOW_BITS * u64::from(b'\\')));
        let delete = zeros(word ^ (BYTE_LOW_BITS * 0x7F));
        (word | control | quote | escape | delete) & BYTE_HIGH_BITS
    };
    let ends = words.iter().zip(0..).find_map(|(word, place)| match special(word) {
        0 => None,
        bits => Some((bits.trailing_zeros() / 8, place)),
    });
    // The offset within the word is at most 7.
    ends.map_or(words.len() * 8, |(within, place): (u32, usize)| {
        place * 8 + within as usize
    })
}

/// Returns the end of the string that opens at `at`.
fn skip_string(bytes: &[u8], at: usize) -> Option<usize> {
    let mut i = at + 1;
    loop {
        i += plain_prefix_len(bytes.get(i..)?);
        match bytes.get(i)? {
            b'"' => return Some(i + 1),
            b'\\' => i += 2,
            _ => i += 1,
        }
    }
}

/// Returns the end of the value that begins at `at`: the next comma or closing bracket outside strings and nested
/// brackets.
fn skip_value(bytes: &[u8], at: usize) -> Option<usize> {
    let mut depth = 0_usize;
    let mut i = at;
    loop {
        match bytes.get(i)? {
            b'"' => {
                i = skip_string(bytes, i)?;
                continue;
            }
            b'{' | b'[' => depth += 1,
            b'}' | b']' if depth == 0 => return Some(i),
            b'}' | b']' => depth -= 1,
            b',' if depth == 0 => return Some(i),
            _ => {}
        }
        i += 1;
    }
}

struct Scanner<'a> {
    text: &'a str,
    bytes: &'a [u8],
    position: usize,
    max_depth: usize,
}

type ScanResult<T = ()> = Result<T, CanonicalError>;

impl<'a> Scanner<'a> {
    fn fail<T>(&self, reason: Reason) -> ScanResult<T> {
        Err(CanonicalError {
            at: self.position,
            reason,
        })
    }

    fn peek(&self) -> ScanResult<u8> {
        match self.bytes.get(self.position) {
            Some(byte) => Ok(*byte),
            None => self.fail(Reason::EndsEarly),
        }
    }

    fn expect_byte(&mut self, wanted: u8) -> ScanResult {
        if self.peek()? != wanted {
            return self.fail(Reason::Unexpected);
        }
        self.position += 1;
        Ok(())
    }

    fn scan_value(&mut self, depth: usize) -> ScanResult {
        match self.peek()? {
            b'{' => self.scan_object(depth + 1),
            b'[' => self.scan_array(depth + 1),
            b'"' => self.scan_string().map(|_| ()),
            b't' => self.scan_literal(b"true"),
            b'f' => self.scan_literal(b"false"),
            b'n' => self.scan_literal(b"null"),
            b'-' | b'0'..=b'9' => self.scan_number(),
            b'+' => self.fail(Reason::NumberForm),
            _ => self.fail(Reason::Unexpected),
        }
    }

    fn scan_literal(&mut self, word: &[u8]) -> ScanResult {
        if !self.bytes[self.position..].starts_with(word) {
            return self.fail(Reason::Unexpected);
        }
        self.position += word.len();
        Ok(())
    }

    fn open(&mut self, depth: usize) -> ScanResult {
        if depth > self.max_depth {
            return self.fail(Reason::TooDeep);
        }
        self.position += 1;
        Ok(())
    }

    fn scan_array(&mut self, depth: usize) -> ScanResult {
        self.open(depth)?;
        if self.peek()? == b']' {
            self.position += 1;
            return Ok(());
        }
        loop {
            self.scan_value(depth)?;
            if self.peek()? == b']' {
                self.position += 1;
                return Ok(());
            }
            self.expect_byte(b',')?;
        }
    }

    fn scan_object(&mut self, depth: usize) -> ScanResult {
        self.open(depth)?;
        if self.peek()? == b'}' {
            self.position += 1;
            return Ok(());
        }
        let mut previous: Option<&'a str> = None;
        loop {
            let key_at = self.position;
            let key = self.scan_string()?;
            if let Some(before) = previous {
                let reason = match compare_keys(before, key) {
                    Ordering::Less => None,
                    Ordering::Equal => Some(Reason::DuplicateKey),
                    Ordering::Greater => Some(Reason::KeyOrder),
                };
                if let Some(reason) = reason {
                    return Err(CanonicalError { at: key_at, reason });
                }
            }
            previous = Some(key);
            self.expect_byte(b':')?;
            self.scan_value(depth)?;
            if self.peek()? == b'}' {
                self.position += 1;
                return Ok(());
            }
            self.expect_byte(b',')?;
        }
    }

    fn scan_number(&mut self) -> ScanResult {
        let negative = self.bytes[self.position] == b'-';
        let start = self.position + usize::from(negative);
        let mut magnitude = 0_u64;
        let mut i = start;
        while let Some(digit @ b'0'..=b'9') = self.bytes.get(i) {
            magnitude = magnitude.saturating_mul(10).saturating_add(u64::from(digit - b'0'));
            i += 1;
        }
        if i == start || (self.bytes[start] == b'0' && (negative || i > start + 1)) {
            return self.fail(Reason::NumberForm);
        }
        if matches!(self.bytes.get(i), Some(b'.' | b'e' | b'E')) {
            return self.fail(Reason::NotInteger);
        }
        if magnitude > MAX_INTEGER {
            return self.fail(Reason::NumberRange);
        }
        self.position = i;
        Ok(())
    }

    /// Scans a string and returns the text between its quotes.
    fn scan_string(&mut self) -> ScanResult<&'a str> {
        self.expect_byte(b'"')?;
        let start = self.position;
        let mut ascii = true;
        loop {
            self.position += plain_prefix_len(self.bytes.get(self.position..).unwrap_or_default());
            match self.peek()? {
                b'"' => break,
                b'\\' => {
                    self.position += 1;
                    if !matches!(self.peek()?, b'"' | b'\\') {
                        self.position -= 1;
                        return self.fail(Reason::Escape);
                    }
                    self.position += 1;
                }
                0x00..=0x1F | 0x7F => return self.fail(Reason::Forbidden),
                0x80.. => {
                    ascii = false;
                    self.position += 1;
                }
                _ => self.position += 1,
            }
        }
        // The quotes are ASCII, so the span between them begins and ends at character boundaries.
        let inside = self.text.get(start..self.position).unwrap_or_default();
        self.position += 1;
        if !ascii {
            check_characters(inside, start)?;
        }
        Ok(inside)
    }
}

/// Checks rules 4 and 5 for a non-ASCII string. Most European and Chinese characters are in ranges that are fully
/// assigned, allowed and stable under normalization; only strings with other characters get the full check.
fn check_characters(text: &str, start: usize) -> ScanResult {
    let mut plain = true;
    for (offset, c) in text.char_indices() {
        if matches!(c, ' '..='~' | '\u{A0}'..='\u{2FF}' | '\u{3400}'..='\u{4DBF}' | '\u{4E00}'..='\u{9FFF}') {
            continue;
        }
        plain = false;
        let reason = if is_forbidden(c) {
            Reason::Forbidden
        } else if !is_assigned(c) {
            Reason::Unassigned
        } else {
            continue;
        };
        return Err(CanonicalError {
            at: start + offset,
            reason,
        });
    }
    let normal = plain
        || match is_nfc_quick(text.chars()) {
            IsNormalized::Yes => true,
            IsNormalized::No => false,
            IsNormalized::Maybe => is_nfc(text),
        };
    if normal {
        Ok(())
    } else {
        Err(CanonicalError {
            at: start,
            reason: Reason::NotNfc,
        })
    }
}

/// Rule 5: controls, private use, and invisible characters that change how other text is displayed. (Surrogates cannot
/// occur in UTF-8.)
fn is_forbidden(c: char) -> bool {
    matches!(c,
        '\u{0}'..='\u{1F}' | '\u{7F}'..='\u{9F}'
        | '\u{E000}'..='\u{F8FF}' | '\u{F0000}'..='\u{FFFFD}' | '\u{100000}'..='\u{10FFFD}'
        | '\u{61C}' | '\u{200B}' | '\u{200E}' | '\u{200F}' | '\u{2028}' | '\u{2029}' | '\u{202A}'..='\u{202E}'
        | '\u{2060}' | '\u{2066}'..='\u{2069}' | '\u{FEFF}')
}

/// Compares two escaped keys by the UTF-16 code units of their unescaped text (RFC 8785, 3.2.3).
fn compare_keys(a: &str, b: &str) -> Ordering {
    let simple = |byte: u8| byte.is_ascii() && byte != b'\\';
    match a.bytes().zip(b.bytes()).find(|(a, b)| a != b || !simple(*a)) {
        None => a.len().cmp(&b.len()),
        Some((a, b)) if simple(a) && simple(b) => a.cmp(&b),
        Some(_) => code_units(a).cmp(code_units(b)),
    }
}

/// Returns the UTF-16 code units of a string after undoing its two escapes.
fn code_units(written: &str) -> impl Iterator<Item = u16> + '_ {
    let mut escaped = false;
    let unescaped = written.chars().filter(move |c| {
        escaped = *c == '\\' && !escaped;
        !escaped
    });
    unescaped.flat_map(|c| {
        let mut units = [0_u16; 2];
        let length = c.encode_utf16(&mut units).len();
        units.into_iter().take(length)
    })
}

#[cfg(test)]
#[path = "canonical_tests.rs"]
mod tests;
