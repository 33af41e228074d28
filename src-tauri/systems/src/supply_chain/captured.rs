//! Stores EPCIS events from external systems verbatim: validation, state and view.
//!
//! Such an event uses its own identifiers and is not mapped to native record kinds. Every validator derives the
//! record's index fields from the event text again, so an event cannot be filed under another's hash, time or goods.
//!
//! Sources: EPCIS 2.0 and CBV 2.0 (GS1, June 2022), event hash in CBV 2.0, section 8.9.

use super::epcis::{EpcRef, EventSummary, Json, event_hash, parse, summarise};
use super::records::EventCaptured;
use crate::RowStatus;
use crate::shared::context::{CommittedRecord, Context, Entry, RecordMeta, Result, Violation, require};
use crate::shared::goods::{EventTime, LocalText};
use crate::shared::record_body::own_subject;
use crate::shared::row::Row;
use crate::shared::state_parts::subject_owner;
use crate::{Payload, State};
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use ts_rs::TS;

/// Maximum size of an event's text.
pub(crate) const MAX_EVENT_BYTES: usize = 30_000;
/// Identifiers indexed per event.
pub(crate) const MAX_EPCS: usize = 50;

/// The 64 hex digits of `ni:///sha-256;…?ver=CBV2.0`.
pub(crate) fn parse_digest(event_hash: &str) -> Result<&str> {
    let digest = event_hash
        .strip_prefix("ni:///sha-256;")
        .and_then(|rest| rest.strip_suffix("?ver=CBV2.0"));
    let hex = |text: &&str| text.len() == 64 && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    digest
        .filter(hex)
        .ok_or_else(|| Violation::new("supply-chain.event-hash", "event_hash"))
}

/// Builds the record body for a single event given as text. `None` unless the text is one valid event with a `@context`
/// and a representable time. White space is removed; numbers retain their digits.
#[must_use]
pub fn record_from_text(text: &str) -> Option<EventCaptured> {
    let document = parse(text.as_bytes(), text.len()).ok()?;
    let event = match document.events() {
        // A single event parses as a document without an envelope.
        [event] if document.kind() == super::epcis::DocumentKind::SingleEvent => event,
        _ => return None,
    };
    let summary = summarise(event, document.context());
    let instances = summary.epcs.iter().chain(&summary.inputs).chain(&summary.outputs);
    let classes = summary
        .quantities
        .iter()
        .chain(&summary.input_quantities)
        .chain(&summary.output_quantities);
    let goods = instances
        .chain(&summary.parent)
        .chain(classes.map(|quantity| &quantity.class));
    let goods: BTreeSet<String> = goods.map(|reference| reference.canonical.clone()).collect();
    Some(EventCaptured {
        event_hash: event_hash(event, document.context()),
        event_type: event.event_type().name().to_owned(),
        at: EventTime {
            time: summary.time.parse().ok()?,
            zone: summary.time_zone,
        },
        epcs: goods.into_iter().take(MAX_EPCS).collect(),
        event: compact_json(event.json()),
        retracts: None,
    })
}

/// Whether the record's event carries an `errorDeclaration`. That member is not part of the event hash.
#[must_use]
pub fn declares_error(record: &EventCaptured) -> bool {
    let document = parse(record.event.as_bytes(), record.event.len()).ok();
    let mut events = document.iter().flat_map(|document| document.events());
    events.any(|event| event.json().get("errorDeclaration").is_some())
}

fn compact_json(json: &Json) -> String {
    let mut text = String::new();
    json.write(&mut text);
    text
}

/// Checks that the record's index fields match its event text.
pub(crate) fn check(meta: &RecordMeta<'_>, record: &EventCaptured, ctx: &Context<'_>) -> Result<()> {
    let read = record_from_text(&record.event).filter(|read| read.event == record.event);
    let read = read.ok_or_else(|| Violation::new("supply-chain.event-form", "event"))?;
    let same = |same, field| require(same, "supply-chain.event-differs", field);
    same(read.event_hash == record.event_hash, "event_hash")?;
    same(read.event_type == record.event_type, "event_type")?;
    same(read.at == record.at, "at")?;
    same(read.epcs == record.epcs, "epcs")?;
    let Some(retracts) = record.retracts else { return Ok(()) };
    same(retracts && declares_error(record), "retracts")?;
    let subject = own_subject("event", meta.party, parse_digest(&record.event_hash)?)?;
    match ctx.require_state(&subject, "event_hash")? {
        State::Event(event) if !event.retracted && !event.void => Ok(()),
        _ => Err(Violation::new("shared.already-exists", "").with("subject", subject)),
    }
}

/// An external event: `event:…`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EventState {
    /// When it happened.
    pub at: Time,
    /// Its EPCIS type.
    pub event_type: String,
    /// Always empty: it depends on no subject of this ledger.
    pub links: Vec<Subject>,
    /// A later error declaration retracted it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub retracted: bool,
    /// Its capture was taken back, so it may be captured again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub void: bool,
}

impl EventState {
    /// Creates the initial state.
    pub(crate) fn from_record(record: &EventCaptured) -> Self {
        Self {
            at: record.at.time,
            event_type: record.event_type.clone(),
            links: Vec::new(),
            retracted: false,
            void: false,
        }
    }

    /// Fills in the event's row.
    pub(crate) fn fill_row(&self, row: &mut Row) {
        row.name = LocalText::in_all_languages(&self.event_type);
        if self.void {
            row.set_status(RowStatus::Cancelled);
        } else if self.retracted {
            row.set_status(RowStatus::Withdrawn);
        }
    }
}

/// The view of an external event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct EventView {
    pub subject: Subject,
    /// The event hash, `ni:///sha-256;…?ver=CBV2.0`.
    pub event_hash: String,
    /// EPCIS type.
    pub event_type: String,
    /// When.
    pub at: EventTime,
    /// The goods it names, at most 50.
    pub epcs: Vec<String>,
    /// The event as JSON text.
    pub event: String,
    /// The party that captured it.
    pub owner: String,
    /// The identifier its own system gave it.
    pub event_id: Option<String>,
    /// `ADD`, `OBSERVE`, `DELETE`; none for transformations.
    pub action: Option<String>,
    /// The business step: a CBV 2.0 term (`shipping`) or a URI.
    pub biz_step: Option<String>,
    /// The goods' disposition afterwards: a CBV 2.0 term (`in_transit`) or a URI.
    pub disposition: Option<String>,
    /// Where it was seen: canonical GS1 Digital Link, or another URI.
    pub read_point: Option<String>,
    /// Where the goods are afterwards, likewise.
    pub biz_location: Option<String>,
    /// Every instance and class it names.
    pub goods: Vec<EventGoodsView>,
    /// Business documents; the kind is a CBV 2.0 term (`po`) or a URI, empty if none is given.
    pub documents: Vec<EventNamedView>,
    /// Source parties and places; the kind is `owning_party`, `possessing_party`, `location`, or a URI.
    pub sources: Vec<EventNamedView>,
    /// Destination parties and places, with the same kinds.
    pub destinations: Vec<EventNamedView>,
    /// It was declared erroneous and is retracted.
    pub declares_error: bool,
    /// All other members as a JSON object: extensions, `ilmd`, sensor elements. Empty if there are none.
    pub extensions: String,
}

/// Goods named by an external event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct EventGoodsView {
    /// `parent` (the container of the others), `seen`, `input` or `output`.
    pub role: String,
    /// Canonical GS1 Digital Link, or another URI.
    pub id: String,
    /// The GS1 key behind it: pairs of application identifier and value; empty for other identifiers.
    pub key: Vec<(String, String)>,
    /// The amount as decimal text; none for instances or if the event gives none.
    pub amount: Option<String>,
    /// Unit of UN/ECE Recommendation 20; none: pieces.
    pub unit: Option<String>,
}

/// A document, party or place named by an external event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct EventNamedView {
    /// Its role in the event.
    pub kind: String,
    /// Canonical GS1 Digital Link, or another URI.
    pub id: String,
}

/// Builds the view of an external event from its state and its record.
#[must_use]
pub fn event_view(subject: &Subject, entry: &Entry, committed: &[CommittedRecord<'_>]) -> Option<EventView> {
    let (State::Event(state), Payload::EventCaptured(record)) = (entry.state.as_ref(), committed.first()?.payload)
    else {
        return None;
    };
    // Validation guarantees that the text is one event.
    let document = parse(record.event.as_bytes(), record.event.len()).ok()?;
    let summary = summarise(document.events().first()?, document.context());
    let goods = goods_with_roles(&summary);
    let named = |kind: String, id: EpcRef| EventNamedView { kind, id: id.canonical };
    let documents = summary.biz_transactions.into_iter();
    Some(EventView {
        subject: subject.clone(),
        event_hash: record.event_hash.clone(),
        event_type: record.event_type.clone(),
        at: record.at.clone(),
        epcs: record.epcs.clone(),
        event: record.event.clone(),
        owner: subject_owner(subject),
        event_id: summary.event_id,
        action: summary.action,
        biz_step: summary.biz_step,
        disposition: summary.disposition,
        read_point: summary.read_point.map(|place| place.canonical),
        biz_location: summary.biz_location.map(|place| place.canonical),
        goods,
        documents: documents
            .map(|one| named(one.kind.unwrap_or_default(), one.id))
            .collect(),
        sources: summary.sources.into_iter().map(|(kind, id)| named(kind, id)).collect(),
        destinations: summary
            .destinations
            .into_iter()
            .map(|(kind, id)| named(kind, id))
            .collect(),
        declares_error: summary.declares_error || state.retracted || state.void,
        extensions: summary.extensions,
    })
}

/// All goods of an event with their roles.
fn goods_with_roles(summary: &EventSummary) -> Vec<EventGoodsView> {
    let one = |role: &str, thing: &EpcRef| EventGoodsView {
        role: role.to_owned(),
        id: thing.canonical.clone(),
        key: thing.key.clone(),
        amount: None,
        unit: None,
    };
    let mut goods: Vec<EventGoodsView> = summary.parent.iter().map(|parent| one("parent", parent)).collect();
    let parts = [
        ("seen", &summary.epcs, &summary.quantities),
        ("input", &summary.inputs, &summary.input_quantities),
        ("output", &summary.outputs, &summary.output_quantities),
    ];
    for (role, things, classes) in parts {
        goods.extend(things.iter().map(|thing| one(role, thing)));
        goods.extend(classes.iter().map(|quantity| EventGoodsView {
            amount: quantity.amount.clone(),
            unit: quantity.uom.clone(),
            ..one(role, &quantity.class)
        }));
    }
    goods
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::supply_chain::tests::with_field;
    use crate::testing::{Scenario, Step, World, day};
    use serde_json::{Value, json};

    /// An event that observes item `number` and a fractional amount.
    pub(crate) fn observation_event(number: usize, amount: i64) -> Value {
        json!({
            "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld", { "x": "https://x.example/" }],
            "type": "ObjectEvent", "action": "OBSERVE", "bizStep": "inspecting",
            "eventTime": "2026-01-05T12:00:00+08:00", "eventTimeZoneOffset": "+08:00",
            "epcList": [format!("https://id.gs1.org/01/04012345111118/21/{number}")],
            "quantityList": [{ "epcClass": "https://id.gs1.org/01/04012345111118/10/L", "quantity": serde_json::from_str::<Value>(&format!("{amount}.5")).unwrap(), "uom": "KGM" }],
            "x:note": "seen",
        })
    }

    fn captured_body(event: &Value) -> Value {
        json!(record_from_text(&event.to_string()).unwrap())
    }

    pub(crate) fn scenario() -> Scenario {
        let good = captured_body(&observation_event(1, 2));
        let step = |who, body: &Value, rule| Step("", who, "supply-chain.event-captured", body.clone(), rule);
        let other = captured_body(&observation_event(2, 2));
        let spaced = good["event"].as_str().unwrap().replacen(',', ", ", 1);
        let wrong = good["event"].as_str().unwrap().replace("OBSERVE", "SEE");
        let upper = good["event_hash"].as_str().unwrap().replace("sha-256", "SHA-256");
        let late = observation_event(3, 1).to_string().replace("2026-01", "2026-04");
        let cases = [
            ("event_hash", json!(upper), "supply-chain.event-hash"),
            ("event", json!("货".repeat(10_001)), "supply-chain.event-size"),
            ("event", json!(spaced), "supply-chain.event-form"),
            ("event", json!(wrong), "supply-chain.event-form"),
            ("event", other["event"].clone(), "supply-chain.event-differs"),
            ("event_hash", other["event_hash"].clone(), "supply-chain.event-differs"),
            ("event_type", json!("AssociationEvent"), "supply-chain.event-differs"),
            ("at", day(6), "supply-chain.event-differs"),
            ("epcs", json!([]), "supply-chain.event-differs"),
            ("epcs", json!(["b", "a"]), "shared.sorted"),
            ("at.zone", json!("8"), "shared.zone"),
        ];
        let mut steps: Vec<Step> = cases
            .into_iter()
            .map(|(path, value, rule)| step("M", &with_field(good.clone(), path, value), rule))
            .collect();
        steps.extend([
            step(
                "M",
                &captured_body(&serde_json::from_str(&late).unwrap()),
                "shared.time-future",
            ),
            step("M", &good, ""),
            step("M", &good, "shared.already-exists"),
            step("C", &good, ""),
            step("M", &other, ""),
        ]);
        Scenario("an external event is stored unchanged, once per party", steps)
    }

    #[test]
    fn error_declaration_retracts_once_under_set_2_only() {
        let mut declared = observation_event(1, 2);
        declared["errorDeclaration"] =
            json!({ "declarationTime": "2026-01-06T08:00:00+08:00", "reason": "did_not_occur" });
        let original = captured_body(&observation_event(1, 2));
        let declared = captured_body(&declared);
        let retracting = |body: &Value, retracts: bool| with_field(body.clone(), "retracts", json!(retracts));
        let subject = format!(
            "event:@M:{}",
            parse_digest(original["event_hash"].as_str().unwrap()).unwrap()
        );
        for set in crate::RuleSet::ALL {
            let is_2 = set >= crate::RuleSet::Two;
            let step = |body: Value, rule| Step("", "M", "supply-chain.event-captured", body, rule);
            let gated = |rule| if is_2 { rule } else { "shared.rule-set" };
            let steps = vec![
                step(retracting(&declared, true), gated("shared.no-such-subject")),
                step(original.clone(), ""),
                step(declared.clone(), "shared.already-exists"),
                step(retracting(&original, true), gated("supply-chain.event-differs")),
                step(retracting(&declared, false), gated("supply-chain.event-differs")),
                step(retracting(&declared, true), gated("")),
                step(retracting(&declared, true), gated("shared.already-exists")),
            ];
            let mut world = World::with_parties(&["M"]);
            world.alliance.rules = set;
            let world = crate::testing::run_scenario_in(world, Scenario("an error declaration", steps));
            let state: Value = serde_json::from_slice(&world.state(&subject).to_canonical()).unwrap();
            assert_eq!(state.get("retracted"), is_2.then_some(&json!(true)));
        }
    }

    #[test]
    fn event_is_keyed_by_hash_and_shown_whole() {
        let mut world = World::with_parties(&["M"]);
        let body = captured_body(&observation_event(1, 2));
        world
            .submit("", "M", "supply-chain.event-captured", body.clone())
            .unwrap();
        let digest = parse_digest(body["event_hash"].as_str().unwrap()).unwrap();
        let subject = world.subject(&format!("event:@M:{digest}"));
        let entry = &world.entries[&subject];
        let (record, payload, height) = &world.history[1];
        assert_eq!(record.subjects(), std::slice::from_ref(&subject));
        assert!(record.reads().is_empty() && entry.state.links().is_empty());
        let actual = CommittedRecord {
            record,
            payload,
            height: *height,
            time: World::start_time(),
        };
        let view = event_view(&subject, entry, &[actual]).unwrap();
        assert_eq!(view.event.matches("2.5").count(), 1);
        let actual = [
            view.action.as_deref(),
            view.biz_step.as_deref(),
            view.disposition.as_deref(),
        ];
        assert_eq!(actual, [Some("OBSERVE"), Some("inspecting"), None]);
        let goods: Vec<_> = view
            .goods
            .iter()
            .map(|one| (one.role.as_str(), one.amount.as_deref(), one.unit.as_deref()))
            .collect();
        assert_eq!(goods, [("seen", None, None), ("seen", Some("2.5"), Some("KGM"))]);
        assert_eq!(view.goods[0].key[1], ("21".to_owned(), "1".to_owned()));
        assert_eq!(view.extensions, r#"{"https://x.example/note":"seen"}"#);
        assert_eq!(
            view.epcs,
            [
                "https://id.gs1.org/01/04012345111118/10/L",
                "https://id.gs1.org/01/04012345111118/21/1"
            ]
        );
        let row = crate::view::row(&subject, entry, record, &|_| None);
        assert_eq!((row.r#type.name(), row.number.as_str()), ("event", digest));
        assert_eq!(row.name.zh.as_deref(), Some("ObjectEvent"));
    }
}
