//! Support for the tests of all folders: temporary data folders, calls that must succeed, and common payloads.

pub(crate) mod network;
pub(crate) mod pdf;
pub(crate) mod proxy;
pub(crate) mod read_model;
pub(crate) mod trade;
#[path = "../../../../../tests/support/unlocked.rs"]
mod unlocked;
pub(crate) mod volumes;
pub(crate) mod workbooks;

use app::{App, Options};
use base::i18n::{Language, format_message};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::Time;
use membership::alliance::setup;
use node::{DataFolder, KeyLock};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

/// Polling interval.
pub const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// A folder that is deleted at the end.
pub struct TestFolder(pub PathBuf);

impl TestFolder {
    pub fn new() -> Self {
        test_support::avoid_midnight();
        let path = std::env::temp_dir().join(format!("sealroad-app-{}", hex::encode(node::random::<8>().unwrap())));
        Self(path)
    }

    /// Opens it for reading, with its keys locked, if it has the tests' passphrase.
    pub fn open(&self) -> App {
        let app = self.start();
        if node::is_encrypted(&self.0) {
            let _has_another = app.unlock_for_reading(network::PASSPHRASE);
        }
        app
    }

    /// Opens it as a start of the program does.
    pub fn start(&self) -> App {
        App::open(Options {
            data: Some(self.0.clone()),
        })
        .unwrap()
    }
}

impl Drop for TestFolder {
    fn drop(&mut self) {
        std::fs::remove_dir_all(&self.0).unwrap_or_default();
    }
}

/// Copies the files of a closed data folder, without its backups.
pub fn copy_files(from: &TestFolder, to: &TestFolder) {
    std::fs::create_dir_all(&to.0).unwrap();
    let entries = std::fs::read_dir(&from.0).unwrap().flatten();
    for entry in entries.filter(|entry| entry.path().is_file()) {
        std::fs::copy(entry.path(), to.0.join(entry.file_name())).unwrap();
    }
}

/// A call that must succeed.
pub fn call_ok(app: &App, request: Value) -> Value {
    app.call(request.clone())
        .unwrap_or_else(|error| panic!("{request}: {error}"))
}

/// The code of a call that must fail.
pub fn call_error_code(app: &App, request: Value) -> String {
    app.call(request).unwrap_err()["code"].as_str().unwrap().to_owned()
}

/// The first party of the sample with this role.
pub fn party_with_role(app: &App, role: &str) -> String {
    let session = call_ok(app, json!({ "call": "session" }));
    let mut identities = session["shoes"].as_array().unwrap().iter();
    let identity = identities.find(|identity| identity["profile"]["roles"].as_array().unwrap().contains(&json!(role)));
    identity.unwrap()["party"].as_str().unwrap().to_owned()
}

pub fn test_profile() -> Value {
    json!({ "name": { "en": "Test firm" }, "country": "DE", "identifiers": [], "roles": ["exporter"] })
}

/// Opens an application and sets up a firm on a solo ledger.
pub fn app_with_firm(folder: &TestFolder) -> App {
    let app = folder.open();
    call_ok(
        &app,
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse" }),
    );
    app
}

pub fn product_payload(number: &str) -> Value {
    json!({ "kind": "supply-chain.product-defined.1", "body": { "number": number, "name": { "en": "Thing" }, "unit": "H87" } })
}

pub fn app_with_sample(folder: &TestFolder) -> App {
    let app = folder.open();
    let session = call_ok(&app, json!({ "call": "load-sample" }));
    assert_eq!(
        (&session["sample"], &session["simulated_clock"]),
        (&json!(true), &json!(true))
    );
    assert_eq!(session["shoes"].as_array().unwrap().len(), 7);
    app
}

pub fn list_table(app: &App, table: &str, chip: &str) -> Value {
    call_ok(
        app,
        json!({ "call": "list", "table": table, "text": "", "chip": chip, "sort": "number", "descending": false, "offset": 0, "limit": 100 }),
    )
}

/// Number of tour steps until the goods are delivered.
pub const STEPS_TO_DELIVERY: usize = 4;

/// Takes up to `max_steps` tour steps, each as its party, and returns their codes.
pub fn follow_tour(app: &App, max_steps: usize) -> Vec<String> {
    follow_tour_with_review(app, max_steps, |_, _| ())
}

/// Like [`follow_tour`], passing each step's review to `inspect` before signing.
pub fn follow_tour_with_review(app: &App, max_steps: usize, mut inspect: impl FnMut(&str, &Value)) -> Vec<String> {
    let mut steps = Vec::new();
    while steps.len() < max_steps {
        let tour = call_ok(app, json!({ "call": "home" }))["thread"].clone();
        if tour.is_null() {
            break;
        }
        steps.push(tour["code"].as_str().unwrap().to_owned());
        call_ok(app, json!({ "call": "step-into", "party": tour["values"]["shoes"] }));
        let body: Value = serde_json::from_str(tour["values"]["body"].as_str().unwrap()).unwrap();
        let payload = json!({ "kind": format!("{}.1", tour["values"]["kind"].as_str().unwrap()), "body": body });
        let private = tour["values"]["private"].as_str().unwrap_or("{}");
        let private: Value = serde_json::from_str(private).unwrap();
        let review = call_ok(
            app,
            json!({ "call": "review", "payloads": [payload], "private": [private] }),
        );
        assert_eq!(review["problems"], json!([]), "{steps:?}");
        inspect(tour["code"].as_str().unwrap(), &review);
        call_ok(
            app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
    }
    steps
}

pub(crate) fn sign(app: &App, payload: Value) {
    let review = call_ok(app, json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(review["problems"], json!([]));
    let signed = call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_eq!(signed["records"][0][1], "confirmed");
    app.workspace().unwrap().node.wait_for_views();
}

/// An invitation to a network whose validators are not running.
pub fn offline_invitation(folder: &TestFolder) -> String {
    let lock = KeyLock::Passphrase("correct horse".to_owned());
    let folder = DataFolder::open(&folder.0).unwrap();
    let descriptor = setup::create_validator(&folder, &lock, "Elsewhere", "127.0.0.1:1").unwrap();
    let invitation = setup::create_network("Rail lane", vec![descriptor]).unwrap();
    STANDARD.encode(invitation.to_text())
}

/// Extracts the recovery phrase from a recovery sheet.
pub(crate) fn recovery_phrase(page: &str) -> String {
    let list = page
        .split("<ol class=\"words\">")
        .nth(1)
        .unwrap()
        .split("</ol>")
        .next()
        .unwrap();
    let kit_phrase: Vec<&str> = list
        .split("<li>")
        .skip(1)
        .map(|word| word.trim_end_matches("</li>"))
        .collect();
    assert_eq!(kit_phrase.len(), 24);
    kit_phrase.join(" ")
}

/// The effect sentences of a review's single record, without the correction hint. Dates depend on the clock and are
/// masked.
pub fn effect_sentences(review: &Value) -> Vec<String> {
    let lines = review["records"][0]["consequences"].as_array().unwrap().iter();
    let render = |line: &Value| {
        let mut values: BTreeMap<String, String> = serde_json::from_value(line["values"].clone()).unwrap();
        for name in ["by", "until"] {
            if let Some(moment) = values.get_mut(name) {
                assert!(moment.parse::<Time>().is_ok(), "the UI formats times itself: {moment}");
                "…".clone_into(moment);
            }
        }
        for (name, text) in line["names"].as_object().unwrap() {
            values.insert(name.clone(), text["en"].as_str().unwrap().replace('\u{a0}', " "));
        }
        let key = line["code"].as_str().unwrap().replace("consequence.", "consequences.");
        format_message(Language::En, &key, &values)
    };
    lines.skip(1).map(render).collect()
}

/// The request with the answers to those questions of a `billing-review` that most tests are not about: no VAT on goods
/// that start abroad, and a credit note that is not final and keeps no discount.
pub fn answer_billing(app: &App, mut request: Value) -> Value {
    while request["call"] == "billing-review"
        && let Err(error) = app.call(request.clone())
    {
        let (member, answer) = match error["code"].as_str().unwrap() {
            "billing.vat-needed" => ("vat_treatment", json!("outside-scope")),
            "billing.finality-needed" => ("is_final", json!(false)),
            "billing.waiver-unexplained" => ("keeps_discount", json!(false)),
            _ => break,
        };
        assert!(request["input"][member].is_null(), "{error}");
        request["input"][member] = answer;
    }
    request
}

/// A `packing-review` with the answer that what the stock lacks is from no lot in the books.
pub fn answer_shortfall(app: &App, mut request: Value) -> Value {
    if let Err(error) = app.call(request.clone())
        && let Some(question) = error["values"]["shortfall"].as_str()
    {
        let question: Value = serde_json::from_str(question).unwrap();
        let mut lots = Vec::new();
        for short in question["goods"].as_array().unwrap() {
            let declined =
                |held: &Value| json!({ "product": short["product"], "lot": held["lot"], "is_source": false });
            lots.extend(short["held"].as_array().unwrap().iter().map(declined));
        }
        request["input"]["shortfall"] = json!({ "lots": lots, "rest": "new-lot" });
    }
    request
}

/// Signs a review as a colleague's computer would, to which the records since it was made have not come.
pub fn sign_unaware(app: &App, review: &Value) {
    let id = review["review"].as_str().unwrap();
    workspace::signing::review::sign(&app.workspace().unwrap(), id, None).unwrap();
}

pub fn unlocked_content(file: &std::path::Path) -> String {
    String::from_utf8_lossy(&unlocked::content(file, network::PASSPHRASE)).into_owned()
}
