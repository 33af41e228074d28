//! Tests the watched folder, and polling against a mock endpoint on loopback.

use super::*;
use import::feeds::run_round;
use parking_lot::Mutex;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

/// The status with further headers, and the body.
pub(super) type Answer = (&'static str, Value);

/// An endpoint that gives prepared answers in turn, and keeps each request.
#[derive(Clone, Default)]
pub(super) struct Mock(Arc<Mutex<(Vec<Answer>, Vec<String>)>>);

impl Mock {
    /// Returns its URL. It stops after 100 connections.
    pub(super) fn start(&self) -> String {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let url = format!("http://{}/tnt", listener.local_addr().unwrap());
        let mock = self.clone();
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten().take(100) {
                let mut reader = BufReader::new(&stream);
                let lines = (&mut reader).lines().map_while(Result::ok);
                let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
                let length = head
                    .iter()
                    .find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
                let mut request = head.join("\n") + "\n\n";
                reader.take(length.unwrap_or(0)).read_to_string(&mut request).unwrap();
                let mut state = mock.0.lock();
                state.1.push(request);
                let (status, body) = state.0.pop().unwrap_or(("500 Unexpected", Value::Null));
                write!(stream, "HTTP/1.1 {status}\r\nConnection: close\r\n\r\n{body}").unwrap();
            }
        });
        url
    }

    /// Checks the feeds; returns the endpoint's last poll and the requests.
    pub(super) fn check(&self, app: &App, answers: Vec<Answer>) -> (Value, Vec<String>) {
        let mut page = Value::Null;
        let requests = self.serve(answers, || page = call_ok(app, json!({ "call": "feeds-check" })));
        (page["endpoints"][0]["last"].clone(), requests)
    }

    /// Returns the requests that an action causes.
    pub(super) fn serve(&self, answers: Vec<Answer>, action: impl FnOnce()) -> Vec<String> {
        self.0.lock().0 = answers.into_iter().rev().collect();
        action();
        std::mem::take(&mut self.0.lock().1)
    }
}

fn save_call(url: &str, carrier: &str, token: Option<&str>) -> Value {
    let setting = json!({ "name": "Rail", "url": url, "carrier": carrier, "minutes": 60 });
    json!({ "call": "feed-save", "setting": setting, "token": token })
}

fn is_on_home(app: &App) -> bool {
    call_ok(app, json!({ "call": "home" }))
        .to_string()
        .contains("feeds-failed")
}

#[test]
fn polling_follows_pages_and_passes_on_only_news() {
    let folder = TestFolder::new();
    let mock = Mock::default();
    let app = forwarder(&folder);
    let url = mock.start();
    let page = call_ok(&app, save_call(&url, "silk", Some("s3cret-token")));
    let stored = app
        .workspace()
        .unwrap()
        .local_store
        .get("feeds", "endpoints")
        .unwrap()
        .unwrap();
    assert!(page["endpoints"][0]["has_token"] == true && !format!("{page}{stored}").contains("s3cret"));
    let mut events = trip();
    events.push(event("old", "ACT TRANSPORT ARRI", "DEHAM", 60));
    // Like the standard's examples, transport events do not repeat the container.
    events[1]["equipmentDetails"].take();
    let pages = || {
        vec![
            ("200 OK\r\nNext-Page-Cursor: a&b", json!({ "events": events[2..] })),
            ("200 OK\r\nNext-Page-Cursor: c", json!({ "events": events[..2] })),
            ("200 OK", json!({ "events": [] })),
        ]
    };
    let (run, requests) = mock.check(&app, pages());
    assert_eq!(json!([run["new"], run["problems"], run["failed"]]), json!([5, 0, null]));
    assert_eq!(requests.len(), 3);
    let second = format!("GET /tnt/events?equipmentReference={FIRST}&cursor=a%26b ");
    assert!(requests[1].starts_with(&second), "{requests:?}");
    assert!(requests[1].contains("authorization: Bearer s3cret-token") && requests[1].contains("api-version: 3.0.0"));
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived PLMAA");

    // As release 5fc36cd6 stored them.
    let local = &app.workspace().unwrap().local_store;
    let mut sent = local.get("feed-events:Rail", FIRST).unwrap().unwrap();
    sent.as_object_mut().unwrap().remove("used").unwrap();
    local.put("feed-events:Rail", FIRST, &sent).unwrap();
    let progress = json!({ "last": run, "asked": 1, "resume_after": FIRST, "not_before": null });
    local.put("feeds", "progress:Rail", &progress).unwrap();
    let endpoints = json!([{ "setting": stored[0]["setting"], "token": stored[0]["token"] }]);
    local.put("feeds", "endpoints", &endpoints).unwrap();
    let height = app.workspace().unwrap().height();
    assert_eq!(mock.check(&app, pages()).0["new"], 0);
    assert_eq!(app.workspace().unwrap().height(), height);
    run_round(&app.workspace().unwrap(), false, &|| false).unwrap();
    assert!(mock.0.lock().1.is_empty(), "it is not due");

    let retraction = json!({ "events": [{ "eventID": "c", "isRetracted": true }] });
    assert_eq!(mock.check(&app, vec![("200 OK", retraction)]).0["problems"], 1);
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived PLMAA");

    let moved = call_ok(&app, save_call(&format!("{url}/v2"), "silk", None));
    assert_eq!(moved["endpoints"][0]["has_token"], false);
    call_ok(&app, json!({ "call": "feed-remove", "name": "Rail" }));
    assert!(mock.check(&app, Vec::new()).1.is_empty());
}

#[test]
fn polling_reports_what_the_endpoint_refuses() {
    let folder = TestFolder::new();
    let mock = Mock::default();
    let app = forwarder(&folder);
    let url = mock.start();
    let refused = app.call(save_call("http://carrier.invalid/tnt", "", None)).unwrap_err();
    assert_eq!(
        json!([refused["code"], refused["field"]]),
        json!(["feeds.bad-url", "url"])
    );
    call_ok(&app, save_call(&url, "", Some("s3cret")));
    let nowhere = vec![("404 None", Value::Null); 2];
    assert_eq!(mock.check(&app, nowhere).0["failed"]["code"], "feeds.not-found");
    let feedback = json!({ "feedbackElements": [{ "severity": "ERROR", "message": "Not for s3cret" }] });
    let empty = || ("200 OK", json!({ "events": [] }));
    let (run, requests) = mock.check(&app, vec![("400 Bad", feedback), empty()]);
    assert_eq!(
        (&run["failed"]["values"]["what"], requests.len()),
        (&json!("Not for …"), 2)
    );
    assert!(is_on_home(&app));
    assert!(mock.check(&app, vec![empty(), empty()]).0["failed"].is_null() && !is_on_home(&app));
    let again = || ("200 OK\r\nNext-Page-Cursor: same", json!({ "events": trip() }));
    for (answers, code) in [
        (vec![("401 No", Value::Null)], "feeds.denied"),
        (
            vec![("302 Found\r\nLocation: /elsewhere", Value::Null)],
            "feeds.refused",
        ),
        (vec![("200 OK", json!("<html>"))], "feeds.not-dcsa"),
        (vec![again(), again()], "feeds.endless"),
        (vec![("429 Slow\r\nRetry-After: 3600", Value::Null)], "feeds.busy"),
        (Vec::new(), "feeds.busy"),
    ] {
        let expected = answers.len();
        let (run, requests) = mock.check(&app, answers);
        assert_eq!((&run["failed"]["code"], requests.len()), (&json!(code), expected));
    }
    assert_eq!(moves(&app, "S1"), "");
}

#[test]
fn watched_folder_imports_each_version_of_a_file_once() {
    let folder = TestFolder::new();
    let watched = TestFolder::new();
    let app = forwarder(&folder);
    let choose = json!({ "call": "feed-folder", "folder": watched.0 });
    assert_eq!(app.call(choose.clone()).unwrap_err()["field"], "folder");
    std::fs::create_dir(&watched.0).unwrap();
    call_ok(&app, choose);
    let put = |name: &str, text: &str| {
        let mut file = std::fs::File::create(watched.0.join(name)).unwrap();
        file.write_all(text.as_bytes()).unwrap();
        file.set_modified(SystemTime::now() - Duration::from_secs(60)).unwrap();
    };
    let check = || call_ok(&app, json!({ "call": "feeds-check" }));
    let day = &days_ago(20)[..10];
    let sheet = format!("Container,Status,Location,Time\n{SECOND},Departed,Xi'an,{day} 08:00\n");
    put("rail.csv", &sheet);
    put("carrier.json", &json!({ "events": trip() }).to_string());
    put("broken.xlsx", "PK\x03\x04");
    put("~$rail.xlsx", "lock");
    put("photo.jpg", "other");
    let page = check();
    assert_eq!(page["files"].as_array().unwrap().len(), 3, "{page}");
    assert!(
        page["files"][0]["name"] == "broken.xlsx" && page["files"][1]["run"]["failed"].is_null(),
        "{page}"
    );
    assert_eq!(moves(&app, "S1"), "departed CNXIA, arrived PLMAA");
    assert_eq!(moves(&app, "S2"), "departed CNXIA");
    run_round(&app.workspace().unwrap(), false, &|| false).unwrap();
    assert!(call_ok(&app, json!({ "call": "feeds" })) == page && is_on_home(&app));
    let files = check()["files"].take();
    assert!(
        files[0] != page["files"][0] && files[1] == page["files"][1],
        "only the broken one is read again"
    );

    std::fs::remove_file(watched.0.join("broken.xlsx")).unwrap();
    put("rail.csv", &format!("{sheet}TGHU1234567,Departed,Xi'an,{day} 08:00\n"));
    let page = check();
    let run = &page["files"][0]["run"];
    assert_eq!(
        json!([run["new"], run["repeats"], run["problems"]]),
        json!([0, 1, 1]),
        "{page}"
    );
    assert!(!is_on_home(&app) && watched.0.join("carrier.json").exists());
    std::fs::remove_dir_all(&watched.0).unwrap();
    assert!(check()["folder_failed"].is_object() && is_on_home(&app));
}
