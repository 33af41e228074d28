//! Rewrites the RFC 3339 times of a request into the protocol's form, which is the only one that [`Time`] reads.
//!
//! JSON does not say whether a text is a time or, say, a note that looks like one. The request's type does: a member
//! is rewritten only if the request cannot be read otherwise.

use chrono::DateTime;
use ledger::Time;
use serde_json::Value;
use std::collections::BTreeSet;

/// The request with its times in UTC, cut to milliseconds. `is_readable` tries the request's type on a value.
pub(crate) fn normalise(mut request: Value, is_readable: fn(Value) -> bool) -> Value {
    let mut times = BTreeSet::new();
    visit_times(&mut request, "", &mut |member, _, _| {
        times.insert(member.to_owned());
    });
    if times.is_empty() || is_readable(request.clone()) {
        return request;
    }
    for member in times.clone() {
        times.remove(&member);
        if !is_readable(rewrite(request.clone(), &times)) {
            times.insert(member);
        }
    }
    rewrite(request, &times)
}

fn rewrite(mut request: Value, members: &BTreeSet<String>) -> Value {
    visit_times(&mut request, "", &mut |member, text, time| {
        if members.contains(member) {
            *text = time.to_string();
        }
    });
    request
}

/// Visits each text that is a time in another form than the protocol's, with a name for its member.
///
/// The items of a list have one type, unless their `kind` differs. They share that name, so that a thousand payloads
/// take no more trials than one.
fn visit_times(value: &mut Value, member: &str, visit: &mut dyn FnMut(&str, &mut String, Time)) {
    match value {
        Value::String(text) => {
            let parsed = DateTime::parse_from_rfc3339(text).ok();
            let time = parsed.and_then(|time| Time::from_millis(time.timestamp_millis()).ok());
            if let Some(time) = time.filter(|time| time.to_string() != *text) {
                visit(member, text, time);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| visit_times(item, member, visit)),
        Value::Object(members) => {
            let kind = members.get("kind").and_then(Value::as_str).unwrap_or_default();
            let object = format!("{member}({kind})");
            for (name, value) in members {
                visit_times(value, &format!("{object}.{name}"), visit);
            }
        }
        _ => {}
    }
}
