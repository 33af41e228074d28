//! Validates EPCIS event queries from partners.
//!
//! Source: EPCIS 2.0, SimpleEventQuery, and the REST binding's query schema.

use super::document::read_object;
use super::error::{EpcisError, Expected, truncate_value};
use super::event::EventType;
use super::json::Json;
use super::normalise::Instant;
use super::validate::is_extension;

/// The value type of a query parameter.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ParamType {
    Texts,
    EventTypes,
    Actions,
    Time,
    Number,
    Count,
    OneText,
    Direction,
    Flag,
    Context,
}

const PARAMETERS: [(&str, ParamType); 55] = [
    ("@context", ParamType::Context),
    ("eventType", ParamType::EventTypes),
    ("GE_eventTime", ParamType::Time),
    ("LT_eventTime", ParamType::Time),
    ("GE_recordTime", ParamType::Time),
    ("LT_recordTime", ParamType::Time),
    ("EQ_action", ParamType::Actions),
    ("EQ_bizStep", ParamType::Texts),
    ("EQ_disposition", ParamType::Texts),
    ("EQ_persistentDisposition_set", ParamType::Texts),
    ("EQ_persistentDisposition_unset", ParamType::Texts),
    ("EQ_readPoint", ParamType::Texts),
    ("WD_readPoint", ParamType::Texts),
    ("EQ_bizLocation", ParamType::Texts),
    ("WD_bizLocation", ParamType::Texts),
    ("EQ_transformationID", ParamType::Texts),
    ("MATCH_epc", ParamType::Texts),
    ("MATCH_parentID", ParamType::Texts),
    ("MATCH_inputEPC", ParamType::Texts),
    ("MATCH_outputEPC", ParamType::Texts),
    ("MATCH_anyEPC", ParamType::Texts),
    ("MATCH_epcClass", ParamType::Texts),
    ("MATCH_inputEPCClass", ParamType::Texts),
    ("MATCH_outputEPCClass", ParamType::Texts),
    ("MATCH_anyEPCClass", ParamType::Texts),
    ("EQ_quantity", ParamType::Number),
    ("GT_quantity", ParamType::Number),
    ("GE_quantity", ParamType::Number),
    ("LT_quantity", ParamType::Number),
    ("LE_quantity", ParamType::Number),
    ("EQ_eventID", ParamType::Texts),
    ("EXISTS_errorDeclaration", ParamType::Flag),
    ("GE_errorDeclarationTime", ParamType::Time),
    ("LT_errorDeclarationTime", ParamType::Time),
    ("EQ_errorReason", ParamType::Texts),
    ("EQ_correctiveEventID", ParamType::Texts),
    ("EXISTS_sensorElementList", ParamType::Flag),
    ("EQ_type", ParamType::Texts),
    ("EQ_deviceID", ParamType::Texts),
    ("EQ_dataProcessingMethod", ParamType::Texts),
    ("EQ_microorganism", ParamType::Texts),
    ("EQ_chemicalSubstance", ParamType::Texts),
    ("EQ_bizRules", ParamType::Texts),
    ("EQ_stringValue", ParamType::Texts),
    ("EQ_hexBinaryValue", ParamType::Texts),
    ("EQ_uriValue", ParamType::Texts),
    ("EQ_booleanValue", ParamType::Flag),
    ("orderBy", ParamType::OneText),
    ("orderDirection", ParamType::Direction),
    ("eventCountLimit", ParamType::Count),
    ("maxEventCount", ParamType::Count),
    ("perPage", ParamType::Count),
    ("nextPageToken", ParamType::OneText),
    ("GE_startTime", ParamType::Time),
    ("LT_endTime", ParamType::Time),
];

/// Prefixes of parameters that end in a user-defined name.
const PARAMETER_PREFIXES: [&str; 10] = [
    "EQ_bizTransaction_",
    "EQ_source_",
    "EQ_destination_",
    "EQ_ILMD_",
    "EXISTS_ILMD_",
    "EQ_INNER_",
    "EXISTS_INNER_",
    "EQATTR_",
    "HASATTR_",
    "EXISTS_",
];

/// Checks a query of at most `max_bytes`.
///
/// # Errors
/// Every parameter that is unknown or has an invalid value, with its name as path.
pub fn check_query(bytes: &[u8], max_bytes: usize) -> Result<(), Vec<EpcisError>> {
    let json = read_object(bytes, max_bytes)?;
    let mut errors = Vec::new();
    for (name, value) in json.members() {
        let known = PARAMETERS
            .iter()
            .find(|(known, _)| known == name)
            .map(|(_, param_type)| *param_type);
        let own = PARAMETER_PREFIXES.iter().any(|family| name.starts_with(family)) || is_extension(name);
        match known {
            Some(param_type) => check(&format!("/{name}"), value, param_type, &mut errors),
            None if own => {}
            None => errors.push(parameter_error(&format!("/{name}"), value, Expected::QueryParameter)),
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(errors) }
}

fn check(path: &str, value: &Json, param_type: ParamType, errors: &mut Vec<EpcisError>) {
    let all = |errors: &mut Vec<EpcisError>, expected: Expected, allowed: fn(&str) -> bool| {
        let Json::Array(elements) = value else {
            errors.push(parameter_error(path, value, Expected::Array));
            return;
        };
        for (index, element) in elements.iter().enumerate() {
            if !element.text().is_some_and(allowed) {
                errors.push(parameter_error(&format!("{path}/{index}"), element, expected));
            }
        }
    };
    let fault = match param_type {
        ParamType::Texts => return all(errors, Expected::Text, |_| true),
        ParamType::EventTypes => return all(errors, Expected::EventType, |text| EventType::from_name(text).is_some()),
        ParamType::Actions => {
            return all(errors, Expected::Action, |text| {
                matches!(text, "ADD" | "OBSERVE" | "DELETE")
            });
        }
        ParamType::Time => value
            .text()
            .and_then(Instant::parse)
            .is_none()
            .then_some(Expected::DateTime),
        ParamType::Number => (!matches!(value, Json::Number(_))).then_some(Expected::Number),
        ParamType::Count => {
            let count = matches!(value, Json::Number(text) if text.parse::<u64>().is_ok_and(|count| count > 0));
            (!count).then_some(Expected::Count)
        }
        ParamType::OneText => value.text().is_none().then_some(Expected::Text),
        ParamType::Direction => (!matches!(value.text(), Some("ASC" | "DESC"))).then_some(Expected::Direction),
        ParamType::Flag => (!matches!(value, Json::Bool(_))).then_some(Expected::Boolean),
        ParamType::Context => matches!(value, Json::Null | Json::Bool(_) | Json::Number(_)).then_some(Expected::Text),
    };
    if let Some(expected) = fault {
        errors.push(parameter_error(path, value, expected));
    }
}

fn parameter_error(path: &str, value: &Json, expected: Expected) -> EpcisError {
    let mut text = String::new();
    match value {
        Json::String(given) => text.clone_from(given),
        other => other.write(&mut text),
    }
    EpcisError {
        event_index: None,
        path: path.to_owned(),
        value: truncate_value(&text),
        expected,
    }
}
