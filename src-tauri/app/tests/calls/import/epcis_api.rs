//! Tests capture and query as a client of the REST binding sees them.

use crate::formats::epcis::{XML, events as read_events, hashes};
use crate::testing::network::TestNetwork;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use base::convert;
use formats::epcis::{self, STANDARD_CONTEXT};
use goods::supply_chain::events::captured;
use import::epcis_api::{Request, Response, encode, respond};
use serde_json::{Value, json};

fn send(app: &App, method: &str, target: &str, headers: &[(&str, &str)], body: &str) -> Response {
    let target = target.trim_start_matches("http://here");
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let headers = [("host", "here"), ("content-type", "application/json")]
        .into_iter()
        .chain(headers.iter().copied());
    let request = Request {
        method: method.to_owned(),
        path: path.to_owned(),
        query: query.to_owned(),
        headers: headers
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
        body: body.as_bytes().to_vec(),
    };
    respond(app.workspace(), &request)
}

#[track_caller]
fn expect_json(response: &Response, status: u16) -> Value {
    assert_eq!(response.status, status, "{:.2000}", response.body);
    serde_json::from_str(&response.body).unwrap()
}

#[track_caller]
fn post(app: &App, document: &str) -> Value {
    let job = expect_json(&send(app, "POST", "/epcis/capture", &[], document), 202);
    assert_eq!(job["success"], true, "{job}");
    job
}

fn get(app: &App, target: &str) -> Response {
    send(app, "GET", target, &[], "")
}

#[track_caller]
fn found(app: &App, target: &str) -> Vec<Value> {
    let document = expect_json(&get(app, target), 200);
    let events = &document["epcisBody"]["queryResults"]["resultsBody"]["eventList"];
    events.as_array().unwrap().clone()
}

/// Queries, with the first letters of the business steps that they find: commissioning, assembling, packing.
const QUERIES: [(&str, &str); 27] = [
    ("", "cap"),
    ("eventType=ObjectEvent%7CAggregationEvent", "cp"),
    (
        "GE_eventTime=2026-01-05T09:00:00+08:00&LT_eventTime=2026-01-05T02:00:00Z",
        "c",
    ),
    ("LT_recordTime=2020-01-01T00:00:00Z", ""),
    (
        "EQ_action=ADD&EQ_bizStep=https://ref.gs1.org/cbv/BizStep-packing|assembling",
        "p",
    ),
    ("EQ_readPoint=https://id.gs1.org/414/4012345000054", "c"),
    ("MATCH_epc=https://id.gs1.org/01/04012345111118/21/2", "c"),
    ("MATCH_epc=https://id.gs1.org/01/04012345111118", "cp"),
    ("MATCH_epc=urn:epc:idpat:sgtin:4012345.*.*", "cp"),
    ("MATCH_epc=urn:epc:idpat:sgtin:4012346.*.*", ""),
    ("MATCH_epc=urn:epc:id:sscc:4012345.0000000111", ""),
    ("MATCH_anyEPC=urn:epc:id:sscc:4012345.0000000111", "p"),
    ("MATCH_inputEPCClass=urn:epc:idpat:sgtin:4012345.022222.*", "a"),
    ("MATCH_outputEPCClass=urn:epc:class:lgtin:4012345.022222.A1", ""),
    ("GT_quantity=99.9", "a"),
    ("LT_quantity=12.5", ""),
    ("EQ_bizTransaction_po=urn:epcglobal:cbv:bt:4012345000009:77", "p"),
    ("EQ_destination_owning_party=urn:epc:id:pgln:4000001.00000", "p"),
    ("EQ_type=gs1:Temperature&LT_value=-2", "p"),
    ("EQ_ILMD_cbvmda:lotNumber=007", "c"),
    ("EQ_ILMD_cbvmda:lotNumber=7", ""),
    ("EXISTS_https://mes.example/ns/line=true&GE_INNER_mes:power=1.5", "c"),
    ("EXISTS_mes:power=true", ""),
    ("EXISTS_errorDeclaration=true", ""),
    ("orderBy=eventTime", "pca"),
    ("orderBy=eventTime&orderDirection=ASC&eventCountLimit=2", "ac"),
    ("perPage=1", "c"),
];

#[test]
fn captured_events_are_found_by_queries_and_resources() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let response = send(
        &app,
        "POST",
        "/epcis/capture",
        &[("content-type", "application/xml")],
        XML,
    );
    assert_eq!(
        expect_json(&get(&app, &response.headers["location"]), 200)["success"],
        true
    );
    post(&app, XML);
    assert_eq!(
        expect_json(&get(&app, "/epcis/capture"), 200).as_array().unwrap().len(),
        2
    );
    let steps = |target: &str| -> String {
        let events = found(&app, target);
        events
            .iter()
            .map(|event| &event["bizStep"].as_str().unwrap()[..1])
            .collect()
    };
    for (query, expected) in QUERIES {
        assert_eq!(steps(&format!("/epcis/events?{query}")), expected, "{query}");
    }
    let expected = hashes(XML.as_bytes());
    assert_eq!(steps(&format!("/epcis/events/{}", encode(&expected[1]))), "a");
    assert_eq!(
        steps("/epcis/events/urn:uuid:6f1c2d0e-0000-4000-8000-000000000001"),
        "c"
    );
    assert_eq!(
        steps("/epcis/epcs/urn:epc:id:sgtin:4012345.011111.1/events?EQ_bizStep=packing"),
        "p"
    );
    let members = expect_json(&get(&app, "/epcis/bizSteps"), 200)["member"].take();
    assert_eq!(members, json!(["assembling", "commissioning", "packing"]));
    for (version, start) in [("2.0.0", "epcis-query:xsd:2"), ("1.2.0", "epcis-query:xsd:1")] {
        let headers = [("accept", "application/xml"), ("gs1-epcis-version", version)];
        let xml = send(&app, "GET", "/epcis/events", &headers, "").body;
        assert!(xml.contains(start) && xml.contains("<recordTime>"), "{xml}");
        assert_eq!(hashes(xml.as_bytes()), expected);
    }

    // An event that arrives between two pages does not shift them.
    let first = get(&app, "/epcis/events?orderBy=eventTime&perPage=2");
    let late = json!({ "type": "ObjectEvent", "action": "OBSERVE", "bizStep": "shipping", "comment": "by rail",
        "eventTime": "2026-01-05T20:00:00+08:00", "eventTimeZoneOffset": "+08:00", "epcList": ["urn:x:1"] });
    let created = send(&app, "POST", "/epcis/events", &[], &late.to_string());
    assert!(expect_json(&created, 201)["recordTime"].is_string());
    assert_eq!(steps(&created.headers["location"]), "s");
    let next = first.headers["link"].split(['<', '>']).nth(1).unwrap();
    assert_eq!(steps(next), "a");
    assert!(!get(&app, next).headers.contains_key("link"));
}

#[test]
fn refusals_are_problem_details_and_store_nothing() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (bad, path) in [
        (XML.replace("12.50", "many"), "/inputQuantityList/0/quantity"),
        (XML.replace("2026-01-05T08", "2099-01-05T08"), "at"),
    ] {
        let problem = expect_json(&send(&app, "POST", "/epcis/capture", &[], &bad), 400);
        assert_eq!(problem["type"], "epcisException:ValidationException");
        assert_eq!(problem["errors"][0]["event"], 2, "{problem}");
        assert!(
            problem["errors"][0]["path"].as_str().unwrap().starts_with(path),
            "{problem}"
        );
    }
    assert!(found(&app, "/epcis/events").is_empty());
    let quoted = read_events(XML.as_bytes())[1].text.replace("12.50", "\"12.50\"");
    let warnings = post(&app, &quoted)["warnings"].to_string();
    assert!(warnings.contains("import.epcis.quoted"), "{warnings}");
    post(&app, XML);
    for (method, target, header, status) in [
        ("GET", "/events?EQ_colour=red", ("", ""), 400),
        ("GET", "/events?GE_eventTime=2026", ("", ""), 400),
        ("GET", "/events?EQ_action=PUT", ("", ""), 400),
        ("GET", "/events?eventCountLimit=1", ("", ""), 400),
        ("GET", "/events?nextPageToken=x", ("", ""), 400),
        ("POST", "/events", ("", ""), 400),
        ("GET", "/events/urn:x:none", ("", ""), 404),
        ("GET", "/capture/none", ("", ""), 404),
        ("PUT", "/events", ("", ""), 405),
        ("GET", "/events", ("accept", "text/csv"), 406),
        ("GET", "/events?maxEventCount=2", ("", ""), 413),
        ("POST", "/capture", ("content-type", "text/csv"), 415),
        ("POST", "/capture", ("gs1-capture-error-behaviour", "proceed"), 501),
        ("GET", "/events?WD_readPoint=urn:x:1", ("", ""), 501),
        ("GET", "/queries", ("", ""), 501),
    ] {
        let response = send(&app, method, &format!("/epcis{target}"), &[header], XML);
        assert_eq!(response.headers["content-type"], "application/problem+json", "{target}");
        let problem = expect_json(&response, status);
        assert!(
            !problem["detail"].as_str().unwrap().starts_with("epcis-api"),
            "{problem}"
        );
    }
    let options = send(&app, "OPTIONS", "/epcis/capture", &[], "");
    assert_eq!(
        (options.status, options.headers["allow"].as_str()),
        (204, "OPTIONS, GET, POST")
    );
}

#[test]
fn event_with_decomposed_characters_keeps_its_hash() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = XML.replace("一号线", "Gro\u{308}ße").replace("台灯", "Bu\u{308}ro");
    post(&app, &file);
    assert_eq!(
        hashes(get(&app, "/epcis/events").body.as_bytes()),
        hashes(file.as_bytes())
    );
    let header = epcis::read(file.as_bytes()).header.unwrap();
    assert!(epcis::to_text(&header).contains("B\u{fc}ro"));
}

/// An observation of 10,000 serials that look random, as those of medicines are.
fn large_event() -> Value {
    let serial = |number: u32| ledger::Hash::of(&number.to_be_bytes()).to_string()[..20].to_owned();
    let ids: Vec<String> = (0..10_000)
        .map(|at| format!("urn:epc:id:sgtin:4012345.011111.{}", serial(at)))
        .collect();
    json!({ "@context": [STANDARD_CONTEXT], "type": "ObjectEvent", "action": "OBSERVE", "bizStep": "shipping",
        "eventTime": "2026-01-05T12:00:00+08:00", "eventTimeZoneOffset": "+08:00", "epcList": ids })
}

#[test]
fn event_with_ten_thousand_identifiers_is_stored_whole_and_once() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let mut event = large_event();
    let hash = hashes(event.to_string().as_bytes());
    post(&app, &event.to_string());
    let ids = event["epcList"].clone();
    event["epcList"].as_array_mut().unwrap().reverse();
    post(&app, &event.to_string());
    let last = format!("/epcis/events?MATCH_epc={}", ids[9_999].as_str().unwrap());
    let events = found(&app, &last);
    assert_eq!((events.len(), &events[0]["eventID"]), (1, &json!(hash[0])));
    assert!(events[0]["epcList"] == ids);

    let stored = captured::all(&app.workspace().unwrap()).unwrap();
    let subject = stored[0].subject.to_string();
    let page = call_ok(&app, json!({ "call": "open", "subject": subject }));
    assert!(page.to_string().len() < 50_000);
    let export = json!({ "call": "export", "subject": subject, "record": null, "as": "epcis-xml-1.2", "for": "full" });
    let file = call_ok(&app, export);
    let xml = convert::decode_base64(file["content"].as_str().unwrap(), "content").unwrap();
    assert!(xml.starts_with(b"<?xml") && file["name"].as_str().unwrap().ends_with(".epcis.xml"));
    assert_eq!(hashes(&xml), hash);

    event["errorDeclaration"] = json!({ "declarationTime": "2026-01-06T00:00:00Z", "reason": "did_not_occur" });
    post(&app, &event.to_string());
    assert_eq!(found(&app, &last).len(), 2);
    assert_eq!(found(&app, "/epcis/events?EQ_errorReason=did_not_occur").len(), 1);
    let stored = captured::all(&app.workspace().unwrap()).unwrap();
    assert!(stored.len() == 1 && stored[0].is_retracted());
}

#[test]
fn light_desktop_finds_its_large_event_and_others_do_not() {
    let network = TestNetwork::new(2);
    let desktop = network.join("Lamp works", "CN", "exporter");
    let event = large_event();
    post(desktop.app(), &event.to_string());
    let target = format!("/epcis/events?MATCH_epc={}", event["epcList"][5_000].as_str().unwrap());
    assert_eq!(found(desktop.app(), &target).len(), 1);
    desktop.wait_until_sent();
    assert_eq!(found(desktop.app(), &target).len(), 1);
    assert!(found(network.validators[0].app(), "/epcis/events").is_empty());
}
