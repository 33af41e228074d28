//! Tests labels as a firm alone meets them: in the window, on its served page and in a passport file.

mod journeys;
mod network;

use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign};
use app::App;
use base::convert::{decode_base64, encode_base64};
use goods::labels::address::Address;
use goods::serials::series::issue_list;
use goods::sightings::served::{PassportReply, PassportRequest, PassportVisit, answer};
use goods::supply_chain::serial_numbers::{CodeSecret, Labelled};
use ledger::{Hash, Subject};
use serde_json::{Value, json};
use workspace::records::details;
use workspace::signing::review::sign_changes;

static SECRET: CodeSecret = CodeSecret { secret: Hash([7; 32]) };

fn at() -> Value {
    json!({ "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" })
}

fn recall(lot: &str) -> Value {
    json!({ "about": [lot], "hazard": "serious", "reason": { "en": "Cable" }, "instruction": { "en": "Return it" } })
}

/// A lot without a GTIN, with the range S1 to S3, the list Q7 and 甲9, and the item I1.
struct Factory {
    app: App,
    lot: Subject,
    _folder: TestFolder,
}

impl Factory {
    fn new() -> Self {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let workspace = app.workspace().unwrap();
        let [product, lot] = [("product", "LAMP"), ("lot", "批次7")]
            .map(|(kind, number)| Subject::owned(kind, &workspace.party(), number).unwrap());
        sign(&app, product_payload("LAMP"));
        let body = json!({ "number": "批次7", "product": product, "quantity": pieces(50),
            "place": place("Ningbo", "CNNBO"), "at": at(), "origin": "CN" });
        sign(&app, json!({ "kind": "supply-chain.lot-made.1", "body": body }));
        let body = json!({ "serial": "I1", "product": product, "lot": lot, "place": body["place"], "at": at() });
        sign(&app, json!({ "kind": "supply-chain.serial-made.1", "body": body }));
        for list in ["S1 S2 S3", "Q7 甲9"] {
            issue_list(&workspace, &lot, list.split(' ').map(str::to_owned).collect()).unwrap();
        }
        Self {
            app,
            lot,
            _folder: folder,
        }
    }

    fn make_labels(&self) {
        let workspace = self.app.workspace().unwrap();
        let changes = [
            details::change(&workspace, &self.lot, &Labelled {}),
            details::change(&workspace, &self.lot, &SECRET),
        ];
        sign_changes(&workspace, changes.map(Result::unwrap).into()).unwrap();
    }

    fn label(&self, serial: &str) -> String {
        let address = Address::of(&self.app.workspace().unwrap(), &self.lot).unwrap();
        address.url(
            "https://lamps.example",
            Some(serial).filter(|serial| !serial.is_empty()),
        )
    }

    fn look_up(&self, serial: &str) -> Value {
        call_ok(
            &self.app,
            json!({ "call": "search", "text": self.label(serial), "limit": 2 }),
        )["label"]
            .clone()
    }

    fn scan(&self, serial: &str, act: &str, country: &str) {
        let code = self.label(serial);
        call_ok(
            &self.app,
            json!({ "call": "sighting-record", "code": code, "act": act, "country": country }),
        );
    }

    fn mark_call(&self, serial: &str, mark: &str) -> Value {
        json!({ "call": "serials-mark", "subject": self.lot, "serials": [serial], "mark": mark })
    }

    fn sightings(&self) -> Value {
        call_ok(&self.app, json!({ "call": "sightings", "subject": self.lot }))
    }

    fn suspects(&self) -> Vec<String> {
        let line = |one: &Value| format!("{} {}", one["serial"], one["alarms"]).replace('"', "");
        self.sightings()["suspects"]
            .as_array()
            .unwrap()
            .iter()
            .map(line)
            .collect()
    }

    fn request(&self, serial: &str, visit: PassportVisit, more: &str, body: &str) -> PassportReply {
        let label = self.label(serial).replace("https://lamps.example", "");
        let (path, query) = label.split_once('?').unwrap();
        let request = PassportRequest {
            path: path.to_owned(),
            query: format!("{query}{more}"),
            body: body.to_owned(),
            visit,
        };
        answer(&self.app.workspace().unwrap(), &request).unwrap()
    }

    /// The data of a served page.
    fn page(&self, serial: &str, visit: PassportVisit, body: &str) -> Value {
        let PassportReply::Page(html) = self.request(serial, visit, "", body) else {
            panic!("no page for {serial}");
        };
        assert!(!html.contains(&SECRET.code(serial)));
        let data = html.split_once(r#"id="passport-data">"#).unwrap().1;
        serde_json::from_str(data.split_once("</script").unwrap().0).unwrap()
    }

    fn passport_file(&self, serial: &str) -> String {
        let file = call_ok(
            &self.app,
            json!({ "call": "passport-file", "subject": self.lot, "serial": serial }),
        );
        String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "file").unwrap()).unwrap()
    }

    fn verify(&self, html: &str) -> Value {
        let file = encode_base64(html.as_bytes());
        call_ok(
            &self.app,
            json!({ "call": "verify", "file": file, "anchor": null, "not_before": null }),
        )
    }
}

#[test]
fn each_label_is_answered_as_what_it_is() {
    let factory = Factory::new();
    let app = &factory.app;
    let states = |serials: &str| {
        json!(Vec::from_iter(
            serials.split(' ').map(|one| factory.look_up(one)["state"].clone())
        ))
    };
    assert_eq!(
        states("S1 甲9 I1 S4"),
        json!(["genuine", "genuine", "genuine", "unknown"])
    );
    assert_eq!(factory.look_up("")["state"], "genuine");

    factory.scan("S1", "sale", "CN");
    factory.scan("S1", "scan", "DE");
    factory.scan("S2", "destruction", "CN");
    factory.scan("S4", "scan", "CN");
    factory.scan("S2", "sale", "CN");
    let raised = [
        "S2 [sale-after-destruction]",
        "S1 [impossible-travel]",
        "S4 [never-made]",
    ];
    assert_eq!(factory.suspects(), raised);
    assert_eq!(states("S1 S2 S3"), json!(["copied", "destroyed", "genuine"]));
    let home = call_ok(app, json!({ "call": "home" }));
    let entry = home["now"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["code"] == "serial-alarms");
    assert_eq!(entry.unwrap()["values"]["count"], "3");

    for (serial, mark) in [
        ("S1", "dismissed"),
        ("S2", "copied"),
        ("S4", "copied"),
        ("Q7", "copied"),
    ] {
        call_ok(app, factory.mark_call(serial, mark));
    }
    assert_eq!(
        call_error_code(app, factory.mark_call("S5", "copied")),
        "sightings.not-made"
    );
    assert!(factory.suspects().is_empty());
    let published = json!({ "lot": factory.lot, "copied": ["Q7", "S2"], "destroyed": ["S2"], "never_made": ["S4"] });
    assert_eq!(factory.sightings()["warnings"], published);
    assert_eq!(states("S1 Q7"), json!(["genuine", "copied"]));
    let verdict = call_ok(app, json!({ "call": "verify-code", "code": factory.label("Q7") }));
    assert_eq!(verdict["label"]["state"], "copied");
    call_ok(app, factory.mark_call("S2", "withdrawn"));
    assert_eq!(states("S2"), json!(["genuine"]));

    sign(
        app,
        json!({ "kind": "supply-chain.recalled.1", "body": recall(factory.lot.as_str()) }),
    );
    assert_eq!(states("S1 I1 S4"), json!(["recalled", "recalled", "unknown"]));
    assert_eq!(factory.look_up("Q7")["also"], json!(["copied"]));
}

#[test]
fn passport_file_is_answered_from_its_evidence() {
    let factory = Factory::new();
    call_ok(&factory.app, factory.mark_call("I1", "destroyed"));
    let listed = factory.passport_file("Q7");
    let item = factory.passport_file("I1");
    assert_eq!(factory.verify(&listed)["label"]["state"], "genuine");
    assert_eq!(factory.verify(&item)["label"]["state"], "destroyed");
    let renumbered = listed.replace(r#""serial":"Q7""#, r#""serial":"Q8""#);
    let edited = factory.verify(&renumbered);
    assert_eq!((&edited["page"], &edited["label"]), (&json!("edited"), &Value::Null));
    factory.make_labels();
    let PassportReply::Page(served) = factory.request("Q8", PassportVisit::Robot, "", "") else {
        panic!("no page");
    };
    let never_made = factory.verify(&served);
    assert_eq!(
        [&never_made["page"], &never_made["label"]["state"]],
        ["same", "unknown"]
    );
    let altered = factory.verify(&listed.replace("Thing", "Thong"));
    assert_eq!(
        (&altered["report"]["verdict"], &altered["label"]),
        (&json!("refused"), &Value::Null)
    );
}

#[test]
fn only_the_hidden_code_makes_a_served_unit_read_as_copied() {
    use goods::sightings::served::PassportVisit::{Code, Person, Robot};
    let factory = Factory::new();
    assert!(matches!(
        factory.request("S1", Person, "", ""),
        PassportReply::Unknown(_)
    ));
    factory.make_labels();
    assert_eq!(factory.page("S1", Robot, "")["server"]["asks_code"], true);
    assert_eq!(factory.sightings()["countries"], json!([]));

    // A stranger scans from everywhere, invents serials and guesses codes.
    factory.page("S1", Person, "");
    for zone in [
        "Europe%2FBerlin",
        "Asia%2FShanghai",
        "America%2FNew_York",
        "Europe%2FBerlin",
    ] {
        let reply = factory.request("S1", Person, &format!("&zone={zone}"), "");
        assert_eq!(reply, PassportReply::Noted);
    }
    assert_eq!(
        factory.sightings()["countries"],
        json!([["CN", 1], ["DE", 1], ["US", 1]])
    );
    let enter = |serial: &str, form: &str| factory.page(serial, Code, form)["server"].clone();
    let guesses = Vec::from_iter((0..21).map(|_| enter("S1", "code=0000-0000&new=1")["code_result"].clone()));
    assert_eq!(guesses[19..], ["wrong", "too-many"]);
    assert_eq!(factory.suspects(), ["S1 [impossible-travel]"]);
    assert_eq!(factory.page("S1", Person, "")["server"]["is_copied"], false);
    assert_eq!(factory.look_up("S1")["state"], "genuine");
    for number in 0..105 {
        factory.request(&format!("X{number}"), Person, "&zone=UTC", "");
    }
    assert_eq!(factory.suspects().len(), 100);

    let form = format!("code={}&zone=Europe%2FBerlin", SECRET.code("I1").to_lowercase());
    assert_eq!(enter("I1", &form)["code_result"], "first");
    let again = enter("I1", &form);
    assert_eq!(
        (&again["code_result"], &again["is_copied"]),
        (&json!("again"), &json!(false))
    );
    assert_eq!(enter("I1", &format!("{form}&new=1"))["alarms"], json!(["second-claim"]));
    assert_eq!(factory.page("I1", Person, "")["server"]["is_copied"], true);
    assert_eq!(factory.suspects()[0], "I1 [second-claim]");

    let is_recalled = || {
        factory.page("Q7", Person, "")["evidence"]
            .as_str()
            .unwrap()
            .contains("Return it")
    };
    assert!(!is_recalled());
    sign(
        &factory.app,
        json!({ "kind": "supply-chain.recalled.1", "body": recall(factory.lot.as_str()) }),
    );
    assert!(is_recalled());
}

#[test]
fn passport_is_served_behind_the_lock() {
    let factory = Factory::new();
    factory.make_labels();
    let label = factory.label("S1").replace("https://lamps.example", "");
    let (path, query) = label.split_once('?').unwrap();
    call_ok(&factory.app, json!({ "call": "lock" }));
    let server = node::FolderGuest::announce(factory.app.folder().path()).unwrap();
    let Some(node::LinkPeer::Holder(mut link)) = server.accept() else {
        panic!("the window does not connect")
    };
    link.send(&json!({ "path": path, "query": query, "body": "", "visit": "Person" }).to_string())
        .unwrap();
    let reply = link.receive(test_support::TIMEOUT).unwrap().unwrap();
    let Ok(PassportReply::Page(html)) = serde_json::from_str(&reply) else {
        panic!("{reply:.200}")
    };
    assert!(html.contains(r#""asks_code":true"#));
}
