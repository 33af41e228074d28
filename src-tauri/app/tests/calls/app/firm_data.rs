//! Tests that what belongs to the firm reaches all its computers, also after they have worked apart.

use crate::import::files::documents::run;
use crate::testing::network::{Machine, TestNetwork};
use base::convert::encode_base64;
use ledger::Hash;
use serde_json::{Value, json};
use test_support::has_word;
use test_support::wait_until;
use trade::papers::letterhead::stationery;
use workspace::firm_data::batch::{self, Batch, Version};
use workspace::firm_data::{self, EVERYONE, Shared};
use workspace::local::import_history::MAPPINGS_NAMESPACE as MAPPINGS;

fn import_list(clerk: &Machine, list: &str, name: &str) {
    let content = encode_base64(format!("Name,Alias\n{name},\n").as_bytes());
    clerk.call(json!({ "call": "sanctions-import", "file": "own.csv", "list": list, "content": content }));
}

fn load_rates(clerk: &Machine, rows: &str) {
    let file = encode_base64(format!("Warennummer;Zollsatz\n{rows}").as_bytes());
    clerk.call(json!({ "call": "customs-rules-change", "part": "rates", "file": file }));
}

fn stored(clerk: &Machine, namespace: &str, key: &str) -> Value {
    let value = clerk.app().workspace().unwrap().local_store.get(namespace, key);
    value.unwrap().unwrap_or_default()
}

fn store(clerk: &Machine, namespace: &str, key: &str, value: Value) {
    let workspace = clerk.app().workspace().unwrap();
    workspace.local_store.put(namespace, key, &value).unwrap();
}

#[test]
fn a_warehouse_gets_what_was_there_and_work_apart_adds_up() {
    let mut network = TestNetwork::new(1);
    let mut office = network.validators.remove(0);
    let letterhead = json!({ "contact": ["Tel. 123456"], "signatory": "Li Wei" });
    office.call(json!({ "call": "letterhead-save", "letterhead": letterhead }));
    import_list(&office, "Old", "Zubrilov Trading");
    let sheet = "Shipment,Event,Location,Date\nS-9,kedged,Dostyk,2025-11-15";
    run(
        office.app(),
        "events",
        sheet,
        json!({ "answers": { "status:kedged": "delivered" }, "confirm": true }),
    );
    let (mut warehouse, _) = network.add_device(&office, "Warehouse", "logistics.*");
    warehouse.start();

    let problems = json!({ "call": "status-problems" });
    let screen = json!({ "call": "sanctions-screen", "names": ["Zubrilov Trading", "Lanxiu Orchid", "Wolken Noorex"] });
    let hits = |page: &Value| page["hits"].as_array().unwrap().clone();
    let open = warehouse.wait_until(&problems, "the report", |page| page["total"] == 1);
    let found = warehouse.wait_until(&screen, "the list", |page| hits(page).len() == 1);
    wait_until("the answer and the mapping", || {
        stored(&warehouse, "import-answers", "status:kedged")["answer"] == "delivered"
            && warehouse
                .app()
                .workspace()
                .unwrap()
                .local_store
                .count(MAPPINGS)
                .unwrap()
                == 1
    });
    let readings = json!({ "call": "import-readings", "text": "", "only_new": false, "offset": 0, "limit": 9,
        "language": "en" });
    warehouse.wait_until(&readings, "four columns and a status", |page| page["total"] == 5);
    let heading = || stationery(&warehouse.app().workspace().unwrap()).unwrap();
    wait_until("the heading", || heading().contact == "Tel. 123456");
    assert_eq!(heading().signatory, "");
    wait_until("the main computer's time zone", || {
        stored(&warehouse, "time-zone", "main") == node::time_zone::firm_zone().name()
    });

    warehouse.stop();
    import_list(&office, "Office", "Lanxiu Orchid");
    load_rates(&office, "63;5 %\n");
    decide_on_a_sheet(&office, "eta");
    office.stop();
    warehouse.start();
    import_list(&warehouse, "Gate", "Wolken Noorex");
    load_rates(&warehouse, "84;2 %\n85;3 %\n");
    decide_on_a_sheet(&warehouse, "etd");
    warehouse.call(json!({ "call": "sanctions-clear", "hit": found["hits"][0]["id"], "note": "Another firm" }));
    let ids = [&open["problems"][0]["line"]["id"]];
    warehouse.call(json!({ "call": "status-resolve", "ids": ids, "resolution": { "action": "dismiss" } }));
    office.start();
    for clerk in [&office, &warehouse] {
        clerk.wait_until(&screen, "three lists and the clearance", |page| {
            hits(page).len() == 3 && hits(page).iter().filter(|hit| !hit["cleared"].is_null()).count() == 1
        });
        clerk.wait_until(&problems, "the dismissal", |page| page["total"] == 0);
        clerk.wait_until(&json!({ "call": "customs-rules" }), "the later rates", |rules| {
            rules["rates"]["count"] == 2
        });
        assert_eq!(stored(clerk, "customs-rules", "rates-63"), json!([]));
    }
    office.call(json!({ "call": "sanctions-remove", "list": "Gate" }));
    warehouse.wait_until(&screen, "the removal", |page| hits(page).len() == 2);
    assert_told_of_replaced_changes(&office);
    assert!(replaced(&warehouse).is_empty());
}

/// Gives the column `Date` a meaning and saves a template. On `Job`, all agree.
fn decide_on_a_sheet(clerk: &Machine, date: &str) {
    for (key, meaning) in [("column:date", date), ("column:job", "number")] {
        let reading = json!({ "meaning": meaning, "file": format!("{date}.csv") });
        store(clerk, "import-readings", key, reading);
    }
    store(clerk, "booking-templates", "dhl", json!({ "columns": [date] }));
}

fn assert_told_of_replaced_changes(office: &Machine) {
    wait_until("three notices", || replaced(office).len() == 3);
    let notices = replaced(office);
    let readings = notices.iter().find(|notice| notice["id"] == "import-readings").unwrap();
    assert_eq!(readings["keys"], r#"["column:date"]"#);
    assert!(notices.iter().all(|notice| notice["clerk"] == "Warehouse"));
    for id in ["booking-templates", "customs-rules", "import-readings"] {
        office.call(json!({ "call": "firm-data-replaced-seen", "id": id }));
    }
    assert!(replaced(office).is_empty());
}

fn replaced(clerk: &Machine) -> Vec<Value> {
    let home = clerk.call(json!({ "call": "home" }));
    let entries = home["now"].as_array().unwrap().iter();
    let notices = entries.filter(|entry| entry["code"] == "firm-data-replaced");
    notices.map(|entry| entry["values"].clone()).collect()
}

#[test]
fn only_current_values_of_our_own_firm_are_kept() {
    let network = TestNetwork::new(1);
    let office = network.join("Rhine Home", "DE", "buyer");
    let (mut clerk, _) = network.add_device(&office, "Sales", "*");
    let long = json!(Vec::from_iter((0..3000_u32).map(|at| Hash::of(&at.to_le_bytes()))));
    for (key, value) in [("a", json!("old")), ("b", json!("kept")), ("long", long.clone())] {
        store(&office, MAPPINGS, key, value);
    }
    clerk.start();
    wait_until("a value of several mails", || {
        stored(&clerk, MAPPINGS, "long") == long && stored(&clerk, MAPPINGS, "b") == "kept"
    });
    store(&clerk, MAPPINGS, "a", json!("new"));
    let workspace = office.app().workspace().unwrap();
    let topic = Shared::new(MAPPINGS, EVERYONE).topic();
    let inbox = || node::read_mail(&workspace.local_store, &topic).unwrap().into_iter();
    wait_until("the old value has left the mail", || {
        let batches = inbox().filter_map(|mail| batch::from_parts(vec![serde_json::from_value(mail.body).unwrap()]));
        let text = json!(Vec::from_iter(batches)).to_string();
        text.contains("kept") && text.contains("new") && !has_word(&text, "old")
    });

    let version = Version {
        time: i64::MAX,
        ..Version::default()
    };
    let parts = batch::to_parts(&Batch::from([("a".to_owned(), (version, Value::Null))])).unwrap();
    let other = network.validators[0].app().workspace().unwrap();
    other
        .network()
        .unwrap()
        .send_mail(&[workspace.party()], &topic, json!(parts[0]))
        .unwrap();
    wait_until("the other firm's mail", || {
        inbox().any(|mail| mail.from == other.party())
    });
    firm_data::catch_up(&workspace).unwrap();
    assert_eq!(stored(&office, MAPPINGS, "a"), "new");
}

#[test]
fn receipts_that_two_computers_have_read_add_up() {
    let network = TestNetwork::new(1);
    let office = &network.validators[0];
    let (mut clerk, _) = network.add_device(office, "Customs", "customs.*");
    let receipts = ["2025-03-01T00:00:00.000Z", "2025-03-02T00:00:00.000Z"].map(|at| {
        json!({ "answers": "withdrawal", "number": "1", "status": "2", "outcome": "pending", "at": at, "info": "", "list_number": null })
    });
    let folder = node::DataFolder::open(&clerk.folder.0).unwrap();
    node::LocalStore::open(&folder)
        .unwrap()
        .put("customs-receipts", "F 1", &json!([receipts[0]]))
        .unwrap();
    drop(folder);
    store(office, "customs-receipts", "F 1", json!([receipts[1]]));
    clerk.start();
    for computer in [office, &clerk] {
        wait_until("both receipts", || {
            stored(computer, "customs-receipts", "F 1") == json!(receipts)
        });
    }
}

#[test]
#[ignore = "long"]
fn thirty_thousand_entries_arrive_and_one_change_sends_few_again() {
    let network = TestNetwork::new(1);
    let office = &network.validators[0];
    let workspace = office.app().workspace().unwrap();
    let entries = (0..30_000_u32).map(|at| (at.to_string(), json!([Hash::of(&at.to_le_bytes()), "text ".repeat(60)])));
    workspace.local_store.put_all(MAPPINGS, entries).unwrap();
    let (mut clerk, _) = network.add_device(office, "Sales", "*");
    clerk.start();
    wait_until("all entries", || {
        clerk.app().workspace().unwrap().local_store.count(MAPPINGS).unwrap() == 30_000
    });
    let space = node::topic_space(&Shared::new(MAPPINGS, EVERYONE).topic());
    let mails = || workspace.local_store.newest_keys(&space, u32::MAX).unwrap();
    let before = mails();
    store(&clerk, MAPPINGS, "7", json!("new"));
    wait_until("the change", || stored(office, MAPPINGS, "7") == "new");
    assert_eq!(mails().iter().filter(|mail| !before.contains(mail)).count(), 1);
}
