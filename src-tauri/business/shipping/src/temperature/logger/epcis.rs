//! Collects the temperatures among the sensor reports of EPCIS 2.0, in JSON or XML.

use super::words::{Reading, Tokens, hundredths};
use super::{LoggerData, MAX_READINGS, Period};
use base::error::{ErrorCode, Result, UserError};
use chrono::DateTime;
use formats::table::ods::{attribute, xml_reader};
use quick_xml::events::Event;
use serde_json::Value;

/// Looks up a member or attribute.
type Fields<'a> = &'a dyn Fn(&str) -> Option<String>;

/// What a report inherits from its element's metadata, or else from its event.
#[derive(Default)]
struct Inherited {
    time: Option<String>,
    start: Option<String>,
    end: Option<String>,
    device: Option<String>,
}

impl Inherited {
    fn from_metadata(metadata: Fields<'_>, event_time: Option<&str>) -> Self {
        let time = metadata("time").or_else(|| metadata("endTime"));
        Self {
            time: time.or_else(|| event_time.map(str::to_owned)),
            start: metadata("startTime"),
            end: metadata("endTime"),
            device: metadata("deviceID"),
        }
    }
}

/// Adds the values of one `sensorReport`, if it is about temperature. Values that cover a time span become a period.
fn add_report(data: &mut LoggerData, report: Fields<'_>, inherited: &Inherited) {
    // `Temperature`, `gs1:Temperature`, the full URL, or `gs1:MT-Temperature` of the drafts.
    let kind = report("type").unwrap_or_default();
    if !kind
        .rsplit([':', '/', '-'])
        .next()
        .is_some_and(|name| name.eq_ignore_ascii_case("Temperature"))
    {
        return;
    }
    let unit = report("uom").and_then(|code| Tokens::of(&code).as_unit());
    let degrees = |name: &str| hundredths(Reading::parse(&report(name)?)?.number, unit?);
    let seconds = |text: &Option<String>| Some(DateTime::parse_from_rfc3339(text.as_ref()?.trim()).ok()?.timestamp());
    let written = report("time").or_else(|| inherited.time.clone());
    let time = seconds(&written);
    let device = report("deviceID").or_else(|| inherited.device.clone());
    let name = Vec::from_iter(device.into_iter().chain(report("component"))).join(" ");
    let mut add = |member: &str, time: Option<i64>| {
        let source = || {
            Vec::from_iter(
                [written.clone(), report(member), report("uom"), report("exception")]
                    .into_iter()
                    .flatten(),
            )
            .join(" ")
        };
        data.add(&name, time.zip(degrees(member)), source);
    };
    let span = seconds(&inherited.start)
        .zip(seconds(&inherited.end).or(time))
        .filter(|(from, to)| from < to);
    let mut members = Vec::from_iter(
        ["value", "minValue", "maxValue"]
            .into_iter()
            .filter(|name| report(name).is_some()),
    );
    // The extremes of a period decide about excursions, so its mean counts only without them.
    let (low, high) = match members[..] {
        [] => ("meanValue", "meanValue"),
        ["value"] if report("time").is_none() => ("value", "value"),
        _ => ("minValue", "maxValue"),
    };
    let period = span.zip(degrees(low).zip(degrees(high)));
    let period = period.map(|((from, to), (min, max))| Period { from, to, min, max });
    // An excursion may be hidden: a mean says nothing of the extremes, and one extreme says nothing of the other.
    let is_partial = match period {
        Some(_) => low == "meanValue",
        None => span.is_some() && members.iter().any(|member| *member != "value"),
    };
    if let Some(period) = period {
        add(low, Some(period.from));
        add(high, Some(period.to));
        members.retain(|member| ![low, high].contains(member));
    } else if members.is_empty() {
        members.push(low);
    }
    members.into_iter().for_each(|member| add(member, time));
    let series = data.series.entry(super::series_name(&name)).or_default();
    series.periods.extend(period);
    series.unclear += u32::from(is_partial);
}

/// Some writers leave out the brackets around a single element.
fn elements(list: &Value) -> &[Value] {
    match list {
        Value::Array(elements) => elements,
        Value::Object(_) => std::slice::from_ref(list),
        _ => &[],
    }
}

fn member(object: &Value, name: &str) -> Option<String> {
    match object.get(name)? {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Finds events at any depth, since documents and query results nest them differently.
fn visit_json(data: &mut LoggerData, value: &Value) {
    for element in elements(&value["sensorElementList"]) {
        let metadata = |name: &str| member(&element["sensorMetadata"], name);
        let inherited = Inherited::from_metadata(&metadata, value["eventTime"].as_str());
        for report in elements(&element["sensorReport"]) {
            add_report(data, &|name| member(report, name), &inherited);
        }
    }
    match value {
        Value::Array(items) => items.iter().for_each(|item| visit_json(data, item)),
        Value::Object(members) => members.values().for_each(|item| visit_json(data, item)),
        _ => {}
    }
}

fn damaged(position: impl ToString) -> UserError {
    ErrorCode::TemperatureDamaged.at("file").with("line", position)
}

fn visit_xml(data: &mut LoggerData, text: &str) -> Result<()> {
    let mut xml = xml_reader(text);
    let mut event_time = None;
    let mut inherited = Inherited::default();
    let mut depth = 0_i64;
    loop {
        let event = xml.read_event();
        let (before, after) = text
            .split_at_checked(xml.buffer_position() as usize)
            .unwrap_or((text, ""));
        match event {
            Ok(Event::Start(element)) => {
                depth += 1;
                let fields = |name: &str| attribute(&element, name);
                match element.local_name().as_ref() {
                    "eventTime" => event_time = after.split('<').next(),
                    "sensorElement" | "sensorMetadata" => inherited = Inherited::from_metadata(&fields, event_time),
                    "sensorReport" => add_report(data, &fields, &inherited),
                    _ => {}
                }
            }
            Ok(Event::End(_)) => depth -= 1,
            Ok(Event::Eof) if depth == 0 => return Ok(()),
            Ok(Event::Eof) | Err(_) => return Err(damaged(before.lines().count())),
            Ok(_) => {}
        }
    }
}

/// The temperatures of an EPCIS document; none if the file is of another kind.
pub(super) fn read(bytes: &[u8]) -> Result<Option<LoggerData>> {
    let text = std::str::from_utf8(bytes).unwrap_or_default();
    let text = text.trim_start_matches('\u{feff}');
    let mut data = LoggerData::default();
    match text.trim_start().chars().next() {
        Some('{') if formats::text::is_too_large_for_tree(bytes) => {
            return Err(ErrorCode::TemperatureTooMany.at("file").with("most", MAX_READINGS));
        }
        Some('{') => {
            let document: Value = serde_json::from_str(text).map_err(|error| damaged(error.line()))?;
            visit_json(&mut data, &document);
        }
        Some('<') if text.contains("EPCIS") => visit_xml(&mut data, text)?,
        _ => return Ok(None),
    }
    Ok(Some(data))
}
