//! Divides the JSON text of a document into parts, each a document with the same envelope and some of the events.
//!
//! A parsed tree takes up to a hundred times the memory of its text, so only one part is parsed at a time.

use super::Finding;
use crate::xml_tree::Position;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::ops::Range;
use systems::supply_chain::epcis::{Json, JsonRule};

/// The text of a part's events, unless it has only one.
const PART_BYTES: usize = 1024 * 1024;
/// The values of a part, with its envelope. The largest event that can be stored has fewer, even of sensor reports.
const MAX_VALUES: usize = 1_500_000;
const WHITE_SPACE: [char; 4] = [' ', '\t', '\n', '\r'];

pub(super) struct Part<'a> {
    whole: &'a str,
    /// Where all events are in the whole, up to any that is no JSON.
    list: Range<usize>,
    /// Where its own are.
    events: Range<usize>,
    /// The number of events before them.
    pub(super) earlier: u32,
}

/// At least one part. A text without a list of events is not divided.
pub(super) fn split(text: &str) -> Vec<Part<'_>> {
    let whole = text.trim_start_matches('\u{feff}');
    let offset = |rest: &str| whole.len() - rest.len();
    let mut next = event_list(whole);
    let start = next.map_or(0, offset);
    let mut groups = Vec::new();
    let mut events = start..start;
    let mut earlier = 0;
    let mut count = 0_u32;
    while let Some(event) = next
        && let Some(rest) = after_value(event)
    {
        if !events.is_empty() && offset(rest) - events.start > PART_BYTES {
            groups.push((earlier, events.clone()));
            earlier = count;
            events.start = offset(event);
        }
        events.end = offset(rest);
        count += 1;
        next = after_sign(rest, ',');
    }
    let end = events.end;
    groups.push((earlier, events));
    let parts = groups.into_iter().map(|(earlier, events)| Part {
        whole,
        list: start..end,
        events,
        earlier,
    });
    parts.collect()
}

impl Part<'_> {
    /// Its tree, or its first fault with the place in the whole.
    pub(super) fn parse(&self) -> Result<Json, Finding> {
        let before = &self.whole[..self.list.start];
        let after = &self.whole[self.list.end..];
        let text = [before, &self.whole[self.events.clone()], after].concat();
        if has_too_many_values(text.as_bytes()) {
            return Err(Finding::new(0, "", "", "import.epcis.values"));
        }
        Json::parse(text.as_bytes()).map_err(|fault| {
            let code = match fault.rule {
                JsonRule::Syntax | JsonRule::Encoding => "import.epcis.json",
                JsonRule::Depth => "import.epcis.depth",
                JsonRule::DuplicateName => "import.epcis.unique-name",
            };
            let offset = self.offset_in_whole(offset_of(text.as_bytes(), fault.line, fault.column));
            Finding::new(0, &Position::of(self.whole, offset).to_string(), "", code)
        })
    }

    fn offset_in_whole(&self, offset: usize) -> usize {
        match offset.checked_sub(self.list.start) {
            None => offset,
            Some(inside) if inside < self.events.len() => self.events.start + inside,
            Some(inside) => self.list.end + inside - self.events.len(),
        }
    }
}

/// Whether a JSON text is too large to be parsed at once. Each value follows a comma or a bracket, so these are counted.
pub fn has_too_many_values(json: &[u8]) -> bool {
    let exceeds = |text: &[u8]| memchr::memchr3_iter(b',', b'[', b'{', text).count() > MAX_VALUES;
    if !exceeds(json) {
        return false;
    }
    // A parser stops at the first fault, which is more useful to report.
    let json = crate::text::without_bom(json);
    let fault = serde_json::from_slice::<IgnoredAny>(json).err();
    fault.is_none_or(|fault| exceeds(&json[..offset_of(json, fault.line(), fault.column())]))
}

/// The offset of a line and a column in bytes, both counted from 1.
fn offset_of(text: &[u8], line: usize, column: usize) -> usize {
    let before = text.split(|byte| *byte == b'\n').take(line.saturating_sub(1));
    let start: usize = before.map(|line| line.len() + 1).sum();
    text.len().min(start + column.saturating_sub(1))
}

/// The text from the first event on, in a capture document or a query result.
fn event_list(document: &str) -> Option<&str> {
    let body = member(document, "epcisBody")?;
    let kind = member(document, "type").and_then(leading::<String>);
    let holder = if kind.is_some_and(|(name, _)| name.trim() == "EPCISDocument") {
        body
    } else {
        let results = member(body, "queryResults").and_then(|results| member(results, "resultsBody"));
        results.unwrap_or(body)
    };
    let list = member(holder, "eventList").or_else(|| member(holder, "event"))?;
    after_sign(list, '[')
}

/// The text from a member's value on, in the object with which `text` begins.
fn member<'a>(text: &'a str, wanted: &str) -> Option<&'a str> {
    let mut rest = after_sign(text, '{')?;
    loop {
        let (name, after_name) = leading::<String>(rest)?;
        let value = after_sign(after_name, ':')?;
        if name == wanted {
            return Some(value);
        }
        rest = after_sign(after_value(value)?, ',')?;
    }
}

/// The value with which a text begins, and the rest.
fn leading<T: DeserializeOwned>(text: &str) -> Option<(T, &str)> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<T>();
    let value = values.next()?.ok()?;
    Some((value, text.get(values.byte_offset()..)?))
}

fn after_value(text: &str) -> Option<&str> {
    leading::<IgnoredAny>(text).map(|(_, rest)| rest)
}

fn after_sign(text: &str, sign: char) -> Option<&str> {
    text.trim_start_matches(WHITE_SPACE).strip_prefix(sign)
}
