//! Tests that an erasure reaches sealed texts, the memory of imports and the copies that were set aside.

use super::solo::solo_firm;
use super::*;
use crate::testing::list_table;

const CARRIER: &str = "Quittenbaum Express";

/// Plans a shipment with these sealed texts, and returns its subject.
pub(super) fn plan_to(firm: &Machine, number: &str, partner: &str, place: &str, reference: &str) -> String {
    let leg = json!({ "from": { "name": "Ningbo" }, "to": { "name": place, "country": "DE" }, "mode": "rail" });
    let plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": { "partner": partner },
        "legs": [leg], "carrier": CARRIER, "reference": reference, "cargo": { "description": "Lamps", "packages": 2 } });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    firm.subject("shipment", number)
}

fn add_person(firm: &Machine, number: &str, name: &str, address: &str) -> String {
    let profile = json!({ "name": { "en": name }, "country": "DE", "address": address, "identifiers": [],
        "roles": ["buyer"], "visibility": "unlisted" });
    let body = json!({ "number": number, "profile": profile });
    firm.sign("parties.partner-named.1", body, json!({}));
    let found = firm.wait_until(&search(number), "the partner", |found| {
        found["rows"][0]["type"] == "partner"
    });
    found["rows"][0]["subject"].as_str().unwrap().to_owned()
}

/// All that the screens show of these shipments.
fn shown(firm: &Machine, shipments: &[&String]) -> String {
    firm.app().workspace().unwrap().node.wait_for_views();
    let pages = Vec::from_iter(shipments.iter().map(|shipment| firm.call(open(shipment))));
    let home = firm.call(json!({ "call": "home" }));
    let list = json!({ "table": "shipments", "text": "", "chip": "all", "sort": "number", "descending": false });
    let file = firm.call(json!({ "call": "export-list", "query": list, "format": "csv", "language": "en" }));
    let exported = String::from_utf8(STANDARD.decode(file["content"].as_str().unwrap()).unwrap()).unwrap();
    assert!(!exported.contains("sealed:"), "{exported}");
    json!([pages, exported, list_table(firm.app(), "shipments", "all"), home]).to_string()
}

#[test]
fn erasure_destroys_the_persons_texts_wherever_they_were_used_and_no_others() {
    let mut firm = solo_firm();
    let partner = add_partner(&firm);
    let neighbour = add_person(&firm, "K-2", "Benno Rauch", "Zinnoberweg 7");
    let first = plan_to(&firm, "S-1", &partner, STREET, NAME);
    let second = plan_to(&firm, "S-2", &partner, STREET, "PO-Zirbel");
    let third = plan_to(&firm, "S-3", &neighbour, "Zinnoberweg 7", &format!("Gift from {NAME}"));
    let shipments = [&first, &second, &third];
    assert!(shown(&firm, &shipments).contains(STREET));

    let preview = erase(&firm, &partner, None);
    for _ in ["running", "restarted"] {
        let shown = shown(&firm, &shipments);
        assert!(!shown.contains("Quandt") && !shown.contains(STREET), "{shown}");
        for kept in [CARRIER, "PO-Zirbel", "Zinnoberweg 7\"", "Lamps"] {
            assert!(shown.contains(kept), "{kept}");
        }
        assert!(firm.call(open(&first)).to_string().contains(CARRIER));
        assert_eq!(firm.call(search("Quandt"))["rows"], json!([]));
        assert_eq!(firm.call(search("PO-Zirbel"))["rows"][0]["number"], "S-2");
        for shipment in shipments {
            let file = evidence(&firm, shipment);
            verify(&firm, &file);
            assert!(!file_contains(&file, "Quandt") && !file_contains(&file, STREET));
        }
        firm.call(json!({ "call": "backup" }));
        assert_no_trace(&firm, &["Quandt", STREET]);
        assert_eq!(firm.call(json!({ "call": "fsck" }))["faults"], json!([]));
        firm.start();
    }
    let mentions = preview["mentions"].as_array().unwrap().iter();
    let listed = mentions.map(|one| format!("{} {} {}", one["row"]["number"], one["text"], one["retained"]));
    let listed = std::collections::BTreeSet::from_iter(listed.map(|line| line.replace('"', "")));
    assert_eq!(
        Vec::from_iter(listed),
        [
            "S-1 Ottilie Quandt false",
            "S-1 Zinnoberweg 77 false",
            "S-2 Zinnoberweg 77 false",
            "S-3 Gift from Ottilie Quandt false"
        ]
    );

    // The shipment can still be amended, and whoever moves in next can be supplied.
    let mut amendment = firm.call(open(&first))["amendment"]["body"].take();
    amendment["details"]["cargo"]["packages"] = json!(3);
    firm.sign("logistics.shipment-amended.1", amendment, json!({}));
    let fourth = plan_to(&firm, "S-4", &neighbour, STREET, "PO-4");
    assert!(firm.call(open(&fourth)).to_string().contains(STREET));
    assert!(!firm.call(open(&first)).to_string().contains(STREET));
}

#[test]
fn a_text_that_is_not_chosen_stays_beside_one_that_is() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let shipment = plan_to(&firm, "S-1", &partner, STREET, NAME);
    let preview = firm.call(json!({ "call": "erase-preview", "subject": partner }));
    let mut mentions = preview["mentions"].as_array().unwrap().iter();
    let name = mentions.find(|mention| mention["text"] == NAME).unwrap();
    firm.call(json!({ "call": "erase", "subject": partner, "mentions": [name["field"]] }));
    assert!(shown(&firm, &[&shipment]).contains(STREET));
    assert_no_trace(&firm, &["Quandt"]);
    // It is offered again, although the address by which it was found is gone.
    assert_eq!(erase(&firm, &partner, None)["mentions"][0]["text"], STREET);
    assert_no_trace(&firm, &[STREET]);
}

#[test]
fn a_street_is_found_without_its_town_in_each_language() {
    for (address, place, street, other) in [
        (
            "Zinnoberweg 77, 50667 Köln",
            "Zinnoberweg 77",
            "Zinnoberweg 77",
            "Dock 3, 50667 Köln",
        ),
        (
            "Flat 4, 12 Larkspur Road, Leeds LS1 4AB",
            "12 Larkspur Road",
            "12 Larkspur",
            "Flat 4, 9 Mill Lane",
        ),
        (
            "浙江省宁波市鄞州区中山东路88号",
            "请送中山东路88号门口",
            "中山东路88号",
            "鄞州区中山东路188号",
        ),
    ] {
        let firm = solo_firm();
        let partner = add_person(&firm, "K-1", NAME, address);
        let shipment = plan_to(&firm, "S-1", &partner, place, other);
        erase(&firm, &partner, None);
        assert_no_trace(&firm, &[street]);
        assert!(shown(&firm, &[&shipment]).contains(other), "{other}");
    }
}

/// Copies the databases of a stopped firm into a folder within its own, as a rollback or a repair does.
fn set_aside(firm: &mut Machine, name: &str) -> std::path::PathBuf {
    firm.stop();
    let copy = firm.folder.0.join(name);
    std::fs::create_dir(&copy).unwrap();
    for entry in std::fs::read_dir(&firm.folder.0).unwrap().map(Result::unwrap) {
        if entry.path().is_file() && entry.file_name() != "lock" {
            std::fs::copy(entry.path(), copy.join(entry.file_name())).unwrap();
        }
    }
    firm.start();
    copy
}

#[test]
fn erasure_reaches_the_set_aside_copies_that_hold_the_person_and_says_so_first() {
    let mut firm = solo_firm();
    let earlier = set_aside(&mut firm, "set-aside-1");
    let partner = add_partner(&firm);
    plan_to(&firm, "S-1", &partner, STREET, NAME);
    let later = set_aside(&mut firm, "set-aside-2");
    let damaged = set_aside(&mut firm, "damaged");
    assert_ne!(traces(&later, &[STREET]), [""; 0]);

    let preview = erase(&firm, &partner, None);
    assert_no_trace(&firm, &["Quandt", STREET]);
    assert_eq!(preview["set_aside"], json!(["damaged", "set-aside-2"]));
    assert!(earlier.join("desk.db").exists());
    // They hold no private value, and may exist nowhere else.
    assert!(damaged.join("ledger.db").exists() && later.join("keys.sealed").exists());
}

#[test]
fn erasure_reaches_a_merged_duplicate_and_the_file_of_a_draft() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let duplicate = add_person(&firm, "K-2", "O. Quandt", "Kobaltgasse 12");
    let merged = json!({ "partner": duplicate, "into": partner });
    firm.sign("parties.partner-merged.1", merged, json!({}));
    let name = format!("Passport of {NAME}.txt");
    let file = STANDARD.encode("Born in Ulm");
    firm.call(json!({ "call": "document-attach", "name": name, "media_type": "text/plain", "file": file }));
    erase(&firm, &partner, None);
    assert_no_trace(&firm, &["Quandt", "Kobaltgasse"]);
    let shelves = std::fs::read_dir(firm.folder.0.join("documents")).unwrap();
    let files = shelves.map(|shelf| std::fs::read_dir(shelf.unwrap().path()).map_or(1, Iterator::count));
    assert_eq!(files.sum::<usize>(), 0);
}

#[test]
fn erasure_forgets_the_answers_that_imports_remember_under_the_persons_name() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let workspace = firm.app().workspace().unwrap();
    let store = &workspace.local_store;
    for (id, value) in [("place:zinnoberweg 77", STREET), ("place:kaiweg 7", "Kaiweg 7")] {
        let answer = json!({ "topic": "place", "value": value, "column": "To", "answer": "DECGN" });
        store.put("import-answers", id, &answer).unwrap();
        store.put("import-readings-used", id, &json!([1])).unwrap();
    }
    erase(&firm, &partner, None);
    assert_no_trace(&firm, &["Zinnoberweg"]);
    assert_eq!(store.newest_keys("import-answers", 9).unwrap(), ["place:kaiweg 7"]);
}
