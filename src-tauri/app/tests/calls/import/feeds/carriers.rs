//! Tests DCSA 2.2 in files and from mock carriers on loopback, with a clock that the tests move.

use super::formats::{corpus, export, import, is_valid_under};
use super::sources::{Answer, Mock};
use super::*;
use import::feeds::{Feeds, Round, Sessions};
use node::{Clock as _, SimulatedClock};
use shipping::tracking::dcsa::read_document;
use std::collections::BTreeSet;

pub(super) const THIRD: &str = "TGHU1234567";

/// An event of the booking `BK1` from its classifier, code, and for equipment `EMPTY` or `LADEN` and a facility, or
/// for a document its type.
pub(super) fn flat(what: &str, place: &str, days: i64) -> Value {
    let words: Vec<&str> = what.split(' ').collect();
    let mut event = json!({ "eventClassifierCode": words[0], "eventDateTime": days_ago(days), "eventCreatedDateTime": days_ago(1) });
    let kind = match words.get(2).copied() {
        None => "transport",
        Some(load @ ("EMPTY" | "LADEN")) => {
            event["emptyIndicatorCode"] = json!(load);
            event["equipmentReference"] = json!(FIRST);
            "equipment"
        }
        Some(document) => {
            event["documentTypeCode"] = json!(document);
            event["documentID"] = json!("BK1");
            "shipment"
        }
    };
    if kind != "shipment" {
        event["documentReferences"] = json!([{ "documentReferenceType": "BKG", "documentReferenceValue": "BK1" }]);
        event["transportCall"] = json!({
            "transportCallID": place, "UNLocationCode": place, "modeOfTransport": "VESSEL", "exportVoyageNumber": "012W",
            "facilityTypeCode": words.get(3).unwrap_or(&"POTE"), "vessel": { "vesselIMONumber": "9321483", "vesselName": "ALBA" },
        });
    }
    event["eventType"] = json!(kind.to_uppercase());
    event[format!("{kind}EventTypeCode")] = json!(words[1]);
    event
}

pub(super) fn with(mut event: Value, pointer: &str, text: &str) -> Value {
    *event.pointer_mut(pointer).unwrap() = json!(text);
    event
}

fn read(message: &Value) -> Value {
    json!(read_document(message.to_string().as_bytes()).unwrap().unwrap())
}

#[test]
fn events_of_version_2_are_read_by_all_their_codes() {
    for (what, kind) in [
        ("ACT DEPA", "departed"),
        ("EST DEPA", "etd"),
        ("PLN ARRI", "eta"),
        ("REQ ARRI", "other"),
        ("ACT GTOT EMPTY", "empty-picked-up"),
        ("ACT GTIN EMPTY DEPO", "empty-returned"),
        ("ACT DROP EMPTY CLOC", "other"),
        ("ACT LOAD EMPTY", "other"),
        ("ACT GTIN LADEN", "gate-in"),
        ("ACT DROP LADEN CLOC", "delivered"),
        ("ACT DROP LADEN", "other"),
        ("ACT WXYZ LADEN", "other"),
        ("ACT CONF BKG", "booked"),
        ("ACT HOLD BKG", "other"),
        ("ACT HOLD CUS", "held"),
        ("ACT RELS CUS", "released"),
        ("ACT HOLD TRD", "carrier-held"),
        ("ACT RELS TRD", "carrier-released"),
        ("ACT RELS VGM", "other"),
    ] {
        let events = json!([flat(what, "DEHAM", 2)]);
        let found = read(&events);
        assert_eq!(found[0]["kind"], kind, "{what}");
        assert!(found[0]["text"].as_str().unwrap().contains(&what[4..8]), "{found}");
        assert_eq!(read(&json!({ "events": events })), found);
    }
    assert_eq!(read(&json!([flat("EST DROP LADEN CLOC", "DEHAM", 2)])), json!([]));
}

#[test]
fn each_container_gets_the_newest_estimate_of_its_vessel() {
    let on_next = |event| with(event, "/transportCall/vessel/vesselName", "BORA");
    let events = read(&json!([
        flat("EST ARRI", "DEHAM", -5),
        with(flat("EST ARRI", "DEHAM", -9), "/eventCreatedDateTime", &days_ago(4)),
        flat("PLN ARRI", "DEHAM", -1),
        on_next(flat("PLN ARRI", "DEHAM", -12)),
        flat("ACT LOAD LADEN", "CNNGB", 20),
        on_next(with(flat("ACT LOAD LADEN", "CNNGB", 13), "/equipmentReference", SECOND)),
        flat("ACT DEPA", "CNNGB", 19),
        flat("EST DEPA", "CNNGB", 20),
    ]));
    let line = |event: &Value| json!([event["kind"], event["container"], event["conveyance"], event["time"]]);
    let expected = json!([
        ["eta", FIRST, "ALBA 012W", days_ago(-5)],
        ["eta", SECOND, "BORA 012W", days_ago(-12)],
        ["loaded", FIRST, "ALBA 012W", days_ago(20)],
        ["loaded", SECOND, "BORA 012W", days_ago(13)],
        ["departed", FIRST, "ALBA 012W", days_ago(19)],
    ]);
    assert_eq!(Value::from_iter(events.as_array().unwrap().iter().map(line)), expected);

    // Our own export says the same of each.
    play(|office| {
        office.book("SEA1", &format!("{FIRST} {SECOND}"), "Line");
        import(office.app, &serde_json::from_value::<Vec<_>>(events).unwrap());
        let exported = read(&export(office.app, "SEA1", "dcsa").parse().unwrap());
        let facts = |line: &Value| {
            let time = chrono::DateTime::parse_from_rfc3339(line[3].as_str().unwrap()).unwrap();
            format!("{} {} {}", line[0], line[1], time.to_utc())
        };
        let found = BTreeSet::from_iter(exported.as_array().unwrap().iter().map(|event| facts(&line(event))));
        assert_eq!(found, expected.as_array().unwrap().iter().map(facts).collect());
    });
}

/// A forwarder with a mock carrier. It holds the sessions, so the application's own thread does not poll.
pub(super) struct Office<'a> {
    pub(super) app: &'a App,
    sessions: &'a mut Sessions,
    clock: SimulatedClock,
    mock: Mock,
    url: String,
    /// Each request for events with its answer.
    exchanges: Vec<Value>,
}

pub(super) fn play(scenario: impl FnOnce(&mut Office<'_>)) -> Vec<Value> {
    let folder = TestFolder::new();
    let mock = Mock::default();
    let app = &forwarder(&folder);
    let url = mock.start();
    let workspace = app.workspace().unwrap();
    let feeds = workspace.extension::<Feeds>();
    let clock = SimulatedClock::new(workspace.clock.now());
    let sessions = &mut *feeds.sessions.lock();
    let mut office = Office {
        app,
        sessions,
        clock,
        mock,
        url,
        exchanges: Vec::new(),
    };
    scenario(&mut office);
    office.exchanges
}

impl Office<'_> {
    /// A preset with the mock's addresses in place of the carrier's.
    pub(super) fn preset(&self, name: &str) -> Value {
        let mut setting = call_ok(self.app, json!({ "call": "feeds" }))["presets"][name].take();
        setting["name"] = json!("Line");
        setting["url"] = json!(format!("{}/v2", self.url));
        if let Some(oauth) = setting.get_mut("oauth") {
            oauth["token_url"] = json!(format!("{}/token", self.url));
        }
        setting
    }

    pub(super) fn save(&self, setting: &Value, secrets: &Value) -> Result<Value, Value> {
        assert!(!setting.to_string().contains("https:"), "only mocks are saved");
        self.app
            .call(json!({ "call": "feed-save", "setting": setting, "token": null, "secrets": secrets }))
    }

    fn book(&self, number: &str, containers: &str, carrier: &str) {
        let (container, more) = containers.split_once(' ').unwrap_or((containers, ""));
        let party = self.app.workspace().unwrap().party();
        let place = |name: &str, code: &str| json!({ "name": name, "locode": code, "country": &code[..2] });
        let departs = format!("{}T00:00:00.000Z", &days_ago(40)[..10]);
        let mut body = json!({
            "number": number, "container": container, "bill_of_lading": format!("HOUSE-{number}"), "carrier": carrier,
            "consignor": { "partner": format!("partner:{party}:A") }, "consignee": { "partner": format!("partner:{party}:B") },
            "legs": [{ "from": place("Ningbo", "CNNGB"), "to": place("Hamburg", "DEHAM"), "mode": "vessel", "departs": departs }],
            "cargo": { "description": "Lamps", "packages": 40 },
        });
        if !more.is_empty() {
            body["more_containers"] = json!([more]);
        }
        let payload = json!({ "kind": "logistics.shipment-planned.1", "body": body });
        let private = json!({ "master_bill": "MBL1", "booking": "BK1" });
        let review = call_ok(
            self.app,
            json!({ "call": "review", "payloads": [payload], "private": [private] }),
        );
        assert_eq!(review["problems"], json!([]));
        call_ok(
            self.app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
    }

    /// A round so many seconds later, which must use up the answers. Returns the endpoint's line and the requests.
    #[track_caller]
    pub(super) fn after(&mut self, seconds: i64, answers: &[Answer]) -> (Value, Vec<String>) {
        self.clock.set(self.clock.now().plus_millis(seconds * 1000));
        let workspace = &*self.app.workspace().unwrap();
        workspace.node.wait_for_views();
        let round = Round {
            workspace,
            clock: &self.clock,
            is_by_user: false,
            is_cancelled: &|| false,
        };
        let requests = self.mock.serve(answers.to_vec(), || self.sessions.poll(round).unwrap());
        let mut page = call_ok(self.app, json!({ "call": "feeds" }));
        assert_eq!(requests.len(), answers.len(), "{requests:?} {}", page["endpoints"]);
        let stored = ["endpoints", "progress:Line"].map(|key| workspace.local_store.get("feeds", key).unwrap());
        assert!(!format!("{page}{stored:?}").contains("s3cret"), "{page}");
        let exchanges = requests
            .iter()
            .zip(answers)
            .filter(|(request, _)| request.starts_with("GET"));
        self.exchanges
            .extend(exchanges.map(|(request, (head, body))| json!([request, head, body])));
        (page["endpoints"][0].take(), requests)
    }

    pub(super) fn status(&self, number: &str) -> Value {
        call_ok(
            self.app,
            json!({ "call": "shipment-progress", "shipment": subject(self.app, number) }),
        )["status"]
            .take()
    }
}

/// Seconds after which a preset is due again.
pub(super) const DUE: i64 = 4 * 3600;

fn empty() -> Answer {
    ("200 OK", json!([]))
}

fn refusal(head: &'static str, message: &str) -> Answer {
    let body = json!({
        "httpMethod": "GET", "requestUri": "/v2/events", "statusCode": head[..3].parse::<u16>().unwrap(), "statusCodeText": "Refused",
        "errorDateTime": days_ago(0), "errors": [{ "reason": "refused", "message": message }],
    });
    (head, body)
}

fn token(text: &str) -> Answer {
    (
        "200 OK",
        json!({ "access_token": text, "token_type": "Bearer", "expires_in": 299 }),
    )
}

fn follow_a_container(office: &mut Office<'_>) {
    office.book("SEA1", THIRD, "马士基");
    office.book("OTHER", SECOND, "Omsk Lines");
    let secrets = json!({ "client_id": "s3cret-id", "client_secret": "s3cret&+" });
    office.save(&office.preset("maersk"), &secrets).unwrap();
    let mut previous = flat("ACT GTIN EMPTY", "CNNGB", 45);
    previous["documentReferences"] = json!([]);
    let events = [
        previous,
        with(
            flat("ACT DISC LADEN", "CNNGB", 46),
            "/documentReferences/0/documentReferenceValue",
            "BK0",
        ),
        flat("ACT LOAD LADEN", "CNNGB", 41),
        flat("ACT DEPA", "CNNGB", 40),
        flat("ACT ARRI", "DEHAM", 8),
        flat("ACT DROP LADEN CLOC", "DEHAM", 5),
        flat("ACT GTIN EMPTY DEPO", "DEHAM", 3),
    ];
    let page = |count: usize| -> Answer {
        (
            "200 OK",
            json!({ "events": events[..count] })
                .to_string()
                .replace(FIRST, THIRD)
                .parse()
                .unwrap(),
        )
    };
    let (line, requests) = office.after(0, &[token("s3cret-1"), page(4)]);
    assert!(requests[0].ends_with("grant_type=client_credentials&client_id=s3cret-id&client_secret=s3cret%26%2B"));
    assert!(
        requests
            .iter()
            .all(|request| request.contains("consumer-key: s3cret-id"))
    );
    assert!(requests[1].contains("authorization: Bearer s3cret-1"));
    assert_eq!(
        json!([line["last"]["new"], office.status("SEA1")]),
        json!([2, "in-transit"]),
        "{line}"
    );

    let expired = || refusal("401 No", "expired");
    let (line, requests) = office.after(DUE, &[token("s3cret-2"), expired(), token("s3cret-3"), page(6)]);
    assert!(
        requests[3].contains("Bearer s3cret-3") && office.status("SEA1") == "delivered",
        "{line}"
    );
    for (answers, code) in [
        (vec![token("a"), expired(), token("b"), expired()], "feeds.denied"),
        (
            vec![(
                "400 No",
                json!({ "error": "invalid_client", "error_description": "s3cret%26" }),
            )],
            "feeds.login",
        ),
        (
            vec![token("s3cret-4"), refusal("400 No", "s3cret-4 of s3cret-id")],
            "feeds.refused",
        ),
    ] {
        assert_eq!(office.after(DUE, &answers).0["last"]["failed"]["code"], code);
    }
    // A shipment that is entered later gets the container's earlier events too.
    office.book("SEA2", THIRD, "MAERSK LINE");
    office.after(DUE, &[token("c"), page(7)]);
    assert_eq!([office.status("SEA1"), office.status("SEA2")], ["empty-returned"; 2]);
    assert_eq!(moves(office.app, "SEA2"), moves(office.app, "SEA1"));
    forget_events_after_a_month(office);
}

fn forget_events_after_a_month(office: &mut Office<'_>) {
    let local = &office.app.workspace().unwrap().local_store;
    for (seconds, is_kept) in [(DUE, true), (31 * 86_400, false)] {
        office.after(seconds, &[]);
        assert_eq!(local.get("feed-events:Line", THIRD).unwrap().is_some(), is_kept);
    }
}

fn keep_the_pace(office: &mut Office<'_>) {
    let mut setting = office.preset("hapag-lloyd");
    setting["carrier"] = json!("");
    setting["per_minute"] = json!(2);
    office
        .save(
            &setting,
            &json!({ "X-IBM-Client-Id": "s3cret-a", "x-ibm-client-secret": "s3cret-b" }),
        )
        .unwrap();
    let link = "200 OK\r\nNext-Page: </tnt/v2/events?cursor=3>; rel=\"next\"";
    let (line, requests) = office.after(
        0,
        &[
            ("200 OK\r\nNext-Page: fE9=", json!([flat("ACT DEPA", "CNXIA", 20)])),
            (link, json!([])),
        ],
    );
    assert!(requests[1].contains(&format!("={FIRST}&cursor=fE9%3D ")) && line["waiting"] == 2);
    assert!(requests[1].contains("x-ibm-client-id: s3cret-a") && requests[1].contains("x-ibm-client-secret: s3cret-b"));
    office.after(59, &[]);
    let (line, requests) = office.after(2, &[empty(), refusal("429 Slow\r\nRetry-After: 300", "")]);
    assert!(requests[0].contains("?cursor=3 ") && line["last"]["failed"]["code"] == "feeds.busy");
    assert_eq!(moves(office.app, "S1"), "departed CNXIA");
    office.after(299, &[]);
    let dated = "503 Busy\r\nDate: Sun, 06 Nov 1994 08:00:00 GMT\r\nRetry-After: Sun, 06 Nov 1994 08:10:00 GMT";
    assert!(office.after(2, &[refusal(dated, "")]).1[0].contains(SECOND));
    office.after(599, &[]);
    // A number that is always refused keeps neither the next poll nor the other numbers waiting.
    office.after(DUE, &[refusal("429 Slow", "")]);
    let (line, requests) = office.after(300, &[empty(), refusal("404 None", "")]);
    assert!(requests[0].contains(FIRST) && requests[1].contains(SECOND));
    assert_eq!(
        json!([line["waiting"], line["not_found"], line["last"]["failed"]]),
        json!([0, 1, null])
    );
}

fn keep_secrets_at_their_origin(office: &mut Office<'_>) {
    office.book("SEA1", FIRST, "CMA CGM");
    office.book("SEA2", THIRD, "CMA CGM");
    let other = Mock::default();
    let mut setting = office.preset("cma-cgm");
    let elsewhere = other.start();
    setting["key"] = json!("bill-of-lading");
    office.save(&setting, &json!({ "KeyId": "s3cret-key" })).unwrap();
    let link: &str = format!("200 OK\r\nNext-Page: {elsewhere}/v2/events?cursor=2").leak();
    let received = other.serve(Vec::new(), || {
        let (line, requests) = office.after(0, &[(link, json!([]))]);
        assert!(requests[0].contains("?transportDocumentReference=MBL1 "));
        assert_eq!(line["last"]["failed"]["code"], "feeds.foreign-link");
    });
    assert!(received.is_empty());
    let moved = office.save(&with(setting.clone(), "/url", &elsewhere), &Value::Null);
    assert_eq!(moved.unwrap_err()["field"], "secrets.KeyId");

    setting["key"] = json!("booking");
    office.save(&setting, &Value::Null).unwrap();
    let events = json!([flat("ACT ARRI", "DEHAM", 4), flat("ACT DISC LADEN", "DEHAM", 3)]);
    let (line, requests) = office.after(DUE, &[("200 OK", events)]);
    assert!(requests[0].contains("?carrierBookingReference=BK1 ") && requests[0].contains("keyid: s3cret-key"));
    assert_eq!(
        json!([office.status("SEA1"), office.status("SEA2"), line["last"]["problems"]]),
        json!(["discharged", "arrived", 0])
    );
    assert!(office.after(DUE, &[refusal("404 None", "")]).0["last"]["failed"].is_null());

    setting["oauth"] = with(office.preset("cma-cgm-oauth")["oauth"].take(), "/token_url", &elsewhere);
    setting["oauth"]["basic"] = json!(true);
    office
        .save(
            &setting,
            &json!({ "KeyId": "s3cret-key", "client_id": "a", "client_secret": "b" }),
        )
        .unwrap();
    let pages = [("200 OK\r\nNext-Page: 2", json!([])), empty()];
    let received = other.serve(vec![token("t")], || drop(office.after(DUE, &pages)));
    assert!(received.len() == 1 && received[0].contains("Basic YTpi") && !received[0].contains("s3cret"));
    assert!(received[0].ends_with("&scope=tandtcommercial%3Aread%3Abe%20tandtpublic%3Aread%3Abe"));
    let moved = office.save(&with(setting, "/oauth/token_url", &office.url), &Value::Null);
    assert_eq!(moved.unwrap_err()["code"], "feeds.no-secret");
}

#[test]
fn a_container_is_followed_by_oauth_until_the_empty_is_back() {
    play(follow_a_container);
}

#[test]
fn pace_and_retry_after_skip_no_page_and_no_number() {
    play(keep_the_pace);
}

#[test]
fn secrets_reach_only_the_address_for_which_they_were_entered() {
    play(keep_secrets_at_their_origin);
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn mocks_and_requests_are_valid_under_dcsa_2_2() {
    let exchanges = json!(
        [
            play(follow_a_container),
            play(keep_the_pace),
            play(keep_secrets_at_their_origin)
        ]
        .concat()
    );
    let is_valid = |text: &str| is_valid_under("dcsa-2.2/TNT_v2.2.0-resolved.yaml", text);
    assert!(is_valid(&exchanges.to_string()));
    for (right, wrong) in [("LADEN", "FULL"), ("?equipmentReference", "?container")] {
        assert!(!is_valid(&json!([exchanges[0]]).to_string().replace(right, wrong)));
    }
    let example = std::fs::read(corpus("dcsa-2.2/tnt-220-response.json")).unwrap();
    let events = read_document(&example).unwrap().unwrap();
    let arrival = json!(events.iter().find(|event| event.row == 1));
    assert_eq!(
        json!([
            events.len(),
            arrival["kind"],
            arrival["container"],
            arrival["conveyance"],
            arrival["place"]["locode"]
        ]),
        json!([7, "arrived", "APZU4812090", "King of the Seas 2103N", "FRPAR"])
    );
}
