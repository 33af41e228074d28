//! An event that stands alone, with the context of its document and its hash.

use super::members::{to_text, values};
use ledger::Hash;
use systems::supply_chain::epcis::{Context, Event, EventSummary, Json, event_hash, prehash, summarise};

/// A valid event with all that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WholeEvent {
    /// Its JSON with a `@context`, without white space.
    pub text: String,
    /// Its event hash, `ni:///sha-256;…?ver=CBV2.0`.
    pub hash: String,
    /// The hash by which other systems know it: the same, but for two kinds of sensor report.
    pub published_hash: String,
    /// Its normalised fields.
    pub summary: EventSummary,
}

impl WholeEvent {
    /// `None` unless the JSON is one valid event.
    pub fn new(json: Json) -> Option<Self> {
        let event = Event::new(json, None).ok()?;
        let context = Context::default();
        let hash = event_hash(&event, &context);
        Some(Self {
            text: to_text(event.json()),
            published_hash: published_hash(&event).unwrap_or_else(|| hash.clone()),
            hash,
            summary: summarise(&event, &context),
        })
    }

    /// Its JSON, parsed again on each call.
    pub fn json(&self) -> Json {
        Json::parse(self.text.as_bytes()).unwrap_or(Json::Null)
    }
}

/// The event with its document's `@context` before its own.
pub(super) fn with_context(event: &Json, of_document: Option<&Json>) -> Json {
    let Some(of_document) = of_document else {
        return event.clone();
    };
    let context = match event.get("@context") {
        Some(own) => Json::Array([values(of_document), values(own)].concat()),
        None => of_document.clone(),
    };
    let others = event.members().iter().filter(|(name, _)| name != "@context").cloned();
    Json::Object([("@context".to_owned(), context)].into_iter().chain(others).collect())
}

/// The hash of an event whose sensor reports the published vectors treat otherwise than the frozen rule; `None` for any
/// other. They hash `bizRules` with the extensions, and round a `stringValue` that is a long number. Two events can so
/// get the same, which is why it never decides whether an event is stored.
fn published_hash(event: &Event) -> Option<String> {
    let context = Context::default().extended_by(event.json());
    event.json().get("sensorElementList")?;
    let mut json = event.json().clone();
    let elements = list_mut(&mut json, "sensorElementList").iter_mut();
    let moved = sorted_under("sensorElementList", elements.map(|one| adapt_reports(one, &context)));
    if json == *event.json() {
        return None;
    }
    let encode = |json: Json| Some(prehash(&Event::new(json, None).ok()?, &context));
    // These sort after `sensorElementList`.
    let is_later = |name: &str| name == "sourceList" || name.contains(':');
    let earlier = json.members().iter().filter(|(name, _)| !is_later(name)).cloned();
    let before = encode(Json::Object(earlier.collect()))?;
    let all = encode(json)?;
    let digest = Hash::of(format!("{before}{moved}{}", all.strip_prefix(&before)?).as_bytes());
    Some(format!("ni:///sha-256;{}?ver=CBV2.0", hex::encode(digest.0)))
}

/// Rounds the long numbers in the reports of a sensor element, removes their `bizRules`, and returns the canonical text
/// of those.
fn adapt_reports(element: &mut Json, context: &Context) -> String {
    let rules = list_mut(element, "sensorReport").iter_mut().filter_map(|report| {
        let Json::Object(members) = report else { return None };
        if let Some((_, Json::String(text))) = members.iter_mut().find(|(name, _)| name == "stringValue")
            && (16..=64).contains(&text.len())
            && text.bytes().all(|byte| byte.is_ascii_digit())
            && let Ok(rounded) = text.parse::<f64>()
        {
            *text = format!("{rounded:.0}");
        }
        let (_, value) = members.remove(members.iter().position(|(name, _)| name == "bizRules")?);
        Some(format!("sensorReportbizRules={}", canonical_id(value.text()?, context)))
    });
    sorted_under("sensorElement", rules)
}

/// An identifier as the hash has it: expanded, and a GS1 key as its canonical Digital Link.
pub fn canonical_id(id: &str, context: &Context) -> String {
    let expanded = context.expand(id.trim());
    systems::shared::codes::normalise(&expanded).unwrap_or(expanded)
}

fn sorted_under(name: &str, texts: impl Iterator<Item = String>) -> String {
    let mut texts: Vec<String> = texts.collect();
    texts.sort();
    match texts.concat() {
        text if text.is_empty() => text,
        text => format!("{name}{text}"),
    }
}

fn list_mut<'a>(object: &'a mut Json, list: &str) -> &'a mut [Json] {
    let Json::Object(members) = object else { return &mut [] };
    match members.iter_mut().find(|(name, _)| name == list) {
        Some((_, Json::Array(elements))) => elements,
        _ => &mut [],
    }
}
