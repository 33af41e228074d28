//! Collects the temperatures among the sensor reports of EPCIS 2.0, in JSON or XML.

use super::{LoggerData, Scale, parse_temperature};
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
    device: Option<String>,
}

impl Inherited {
    fn from_metadata(metadata: Fields<'_>, event_time: Option<&str>) -> Self {
        let time = metadata("time").or_else(|| metadata("endTime"));
        Self {
            time: time.or_else(|| event_time.map(str::to_owned)),
            device: metadata("deviceID"),
        }
    }
}

fn add_report(data: &mut LoggerData, report: Fields<'_>, inherited: &Inherited) {
    // `Temperature`, `gs1:Temperature`, the full URL, or `gs1:MT-Temperature` of the drafts.
    if report("type").unwrap_or_default().rsplit([':', '/', '-']).next() != Some("Temperature") {
        return;
    }
    let scale = match report("uom").as_deref() {
        Some("CEL") => Some(Scale::Celsius),
        Some("FAH") => Some(Scale::Fahrenheit),
        Some("KEL") => Some(Scale::Kelvin),
        _ => None,
    };
    let time = report("time").or_else(|| inherited.time.clone());
    let time = time.and_then(|text| DateTime::parse_from_rfc3339(text.trim()).ok());
    let device = report("deviceID").or_else(|| inherited.device.clone());
    // The extremes of a period decide about excursions, so its mean counts only without them.
    let mut values: Vec<String> = ["value", "minValue", "maxValue"]
        .into_iter()
        .filter_map(report)
        .collect();
    if values.is_empty() {
        values.push(report("meanValue").unwrap_or_default());
    }
    for value in values {
        data.add(
            device.as_deref().unwrap_or_default(),
            time.map(|time| time.timestamp()),
            scale.and_then(|scale| parse_temperature(&value, scale)),
        );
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
    for element in value["sensorElementList"].as_array().into_iter().flatten() {
        let metadata = |name: &str| member(&element["sensorMetadata"], name);
        let inherited = Inherited::from_metadata(&metadata, value["eventTime"].as_str());
        for report in element["sensorReport"].as_array().into_iter().flatten() {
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
    let (mut event_time, mut inherited, mut depth) = (None, Inherited::default(), 0_i64);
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
    let (text, mut data) = (text.trim_start_matches('\u{feff}'), LoggerData::new());
    match text.trim_start().chars().next() {
        Some('{') => {
            let document: Value = serde_json::from_str(text).map_err(|error| damaged(error.line()))?;
            visit_json(&mut data, &document);
        }
        Some('<') if text.contains("EPCIS") => visit_xml(&mut data, text)?,
        _ => return Ok(None),
    }
    Ok(Some(data))
}
