//! Tests that a firm sees its sealed partners as it sees any, and erases them, on a ledger of its own.

use super::*;
use crate::testing::network::{PASSPHRASE, TestNetwork};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, product_payload};

pub(super) fn solo_firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn edit_partner(firm: &Machine, partner: &str, change: impl FnOnce(&mut Value)) {
    let mut next = firm.call(open(partner))["amendment"]["body"].take();
    change(&mut next);
    firm.sign("parties.partner-amended.1", next, json!({}));
}

/// Imports a sheet and returns its preview.
fn import(firm: &Machine, name: &str, rows: &str) -> Value {
    let file = STANDARD.encode(format!("Shipment;Shipper;Consignee;From;To;Mode\n{rows}"));
    let preview = json!({ "call": "import-preview", "name": name, "file": file, "as": "shipments", "mapping": null });
    let preview = firm.call(preview);
    firm.call(json!({ "call": "import-start", "import": preview["import"], "mapping": null, "mended": [] }));
    let progress = json!({ "call": "import-progress", "import": preview["import"] });
    let done = firm.wait_until(&progress, "the import", |progress| progress["state"] != "running");
    assert_eq!(
        (&done["state"], &done["report"]["refused"]),
        (&json!("done"), &json!([])),
        "{done:#}"
    );
    preview
}

fn assert_shows_partner(firm: &Machine, partner: &str, name: &str) {
    firm.app().workspace().unwrap().node.wait_for_views();
    let page = firm.call(open(partner));
    let profile = &page["view"]["profile"];
    let shown = json!([
        page["row"]["number"],
        page["row"]["name"]["en"],
        profile["name"]["en"],
        profile["address"]
    ]);
    assert_eq!(shown, json!([NUMBER, name, name, STREET]));
    assert_eq!(
        page["timeline"][0]["payload"]["body"]["profile"]["contacts"][0]["email"],
        EMAIL
    );
    assert_eq!(
        list_table(firm.app(), "shipments", "all")["rows"][0]["other"]["en"],
        name
    );
    assert_eq!(firm.call(search(name))["rows"].as_array().unwrap().len(), 2);
    assert_eq!(firm.call(json!({ "call": "fsck" }))["faults"], json!([]));
}

#[test]
fn owner_sees_a_sealed_partner_everywhere_and_the_ledger_holds_nothing_of_it() {
    let mut firm = solo_firm();
    let partner = add_partner(&firm);
    let shipment = plan_shipment(&firm, &partner, json!({}));
    assert_shows_partner(&firm, &partner, NAME);
    let twin = json!({ "call": "review", "payloads": [{ "kind": "parties.partner-named.1", "body": partner_body() }] });
    assert_eq!(call_error_code(firm.app(), twin), "shared.already-exists");
    let renamed = "Ottilie Quandt-Ulm";
    edit_partner(&firm, &partner, |next| {
        next["details"]["profile"]["name"]["en"] = json!(renamed);
        next["reason"] = json!("Married");
    });
    assert_shows_partner(&firm, &partner, renamed);
    let exported = evidence(&firm, &shipment);
    assert_eq!(verify(&firm, &exported)["journey"]["consignee"]["en"], renamed);
    assert!(!file_contains(&exported, CONTACT));

    let backup = firm.call(json!({ "call": "backup" }))["path"].clone();
    firm.stop();
    for file in ["ledger.db", "ledger.db-wal"] {
        let secrets = [NAME, STREET, NUMBER, CONTACT, EMAIL, "Married"];
        assert_eq!(traces(&firm.folder.0.join(file), &secrets), [""; 0]);
    }
    std::fs::remove_file(firm.folder.0.join("views.db")).unwrap();
    firm.start();
    assert_shows_partner(&firm, &partner, renamed);
    let folder = TestFolder::new();
    let restored = folder.open();
    call_ok(
        &restored,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    restored.workspace().unwrap().node.wait_for_views();
    assert_eq!(
        list_table(&restored, "shipments", "all")["rows"][0]["other"]["en"],
        renamed
    );
    call_ok(&restored, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    assert_eq!(call_ok(&restored, open(&partner))["view"]["profile"]["address"], STREET);
}

#[test]
fn import_seals_partners_and_streets_and_finds_them_again() {
    let mut firm = solo_firm();
    let rows = |number: &str| format!("{number};Test firm;{NAME};CNSHG;{STREET}, 50667 Köln;sea\n");
    let preview = import(&firm, "a.csv", &(rows("S1") + &rows("S2")));
    assert_eq!(preview["values"]["partners"], json!([[{ "en": NAME }, "DE"]]));
    let shipment = firm.call(open(&firm.subject("shipment", "S1")));
    let partner = shipment["view"]["consignee"]["partner"].as_str().unwrap();
    assert_eq!(
        shipment["row"]["transport"]["destination"]["name"],
        format!("{STREET}, 50667 Köln")
    );
    assert_eq!(firm.call(open(partner))["row"]["generated_number"], true);
    edit_partner(&firm, partner, |next| {
        next["details"]["profile"]["name"]["en"] = json!("Renamed")
    });
    let again = import(&firm, "b.csv", &(rows("S1") + &rows("S3")));
    assert_eq!(
        json!([again["values"]["partners"], again["values"]["unchanged"]]),
        json!([[], 1])
    );
    let third = firm.call(open(&firm.subject("shipment", "S3")));
    assert_eq!(third["view"]["consignee"]["partner"], partner);
    firm.stop();
    for file in ["ledger.db", "ledger.db-wal"] {
        assert_eq!(traces(&firm.folder.0.join(file), &["Quandt", STREET]), [""; 0]);
    }
}

#[test]
fn a_call_that_has_read_a_private_field_does_not_keep_it_past_its_erasure() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let workspace = firm.app().workspace().unwrap();
    let first = workspace.node.creation(&partner.parse().unwrap()).unwrap().unwrap();
    let is_readable = || {
        let fields = ::workspace::records::private::readable_fields(&workspace, &first.record.id());
        json!(fields.unwrap()).to_string().contains(EMAIL)
    };
    let _kept = ::workspace::records::checked_openings::keep(&workspace);
    assert!(is_readable() && is_readable());
    std::thread::scope(|scope| drop(scope.spawn(|| erase(&firm, &partner, None))));
    assert!(!is_readable());
}

#[test]
fn erasure_leaves_no_trace_in_the_folder_and_every_proof_intact() {
    let mut firm = solo_firm();
    let partner = add_partner(&firm);
    let notes = json!({ "remarks": format!("Ask for {CONTACT}"), "customer": NAME, "seal": "77012" });
    let shipment = plan_shipment(&firm, &partner, notes);
    // The person moves to another position in the list, and then leaves it.
    for contacts in [
        json!([{ "name": OTHER_CONTACT }, { "name": CONTACT }]),
        json!([{ "name": OTHER_CONTACT }]),
    ] {
        edit_partner(&firm, &partner, |next| {
            next["details"]["profile"]["contacts"] = contacts
        });
    }
    let form = json!({ "values": { "note": format!("Write to {EMAIL}"), "number": "S-9" } });
    firm.call(json!({ "call": "save-draft", "id": null, "kind": "logistics.shipment-planned", "form": form }));
    import(
        &firm,
        &format!("{NAME}.csv"),
        &format!("S2;Test firm;{NAME};CNSHG;DEHAM;sea\n"),
    );
    let before = evidence(&firm, &shipment);
    assert_ne!(traces(&firm.folder.0, &[EMAIL]), [""; 0]);

    let preview = erase(&firm, &partner, Some("xaver PFEFFINGER"));
    let counts = json!([
        preview["versions"],
        preview["local_entries"],
        preview["mentions"][0]["field"]["name"]
    ]);
    assert_eq!(counts, json!([2, 1, "remarks"]), "{preview:#}");
    assert_no_trace(&firm, &["Pfeffinger", EMAIL]);
    let profile = firm.call(open(&partner))["view"]["profile"].take();
    assert_eq!(
        json!([profile["name"]["en"], profile["contacts"]]),
        json!([NAME, [{ "name": OTHER_CONTACT }]])
    );
    assert_eq!(
        firm.call(json!({ "call": "drafts" }))[0]["form"]["values"],
        json!({ "note": "", "number": "S-9" })
    );

    assert_eq!(erase(&firm, &partner, None)["in_clear"], false);
    assert_eq!(firm.call(search("Quandt"))["rows"], json!([]));
    assert_no_trace(&firm, &["Quandt", STREET, NUMBER, OTHER_CONTACT]);
    firm.start();
    let page = firm.call(open(&partner));
    assert_eq!(
        json!([page["view"]["undisclosed"], page["row"]["status"]]),
        json!([true, "archived"])
    );
    assert_eq!(
        firm.call(open(&shipment))["timeline"][0]["private"],
        json!({ "seal": "77012" })
    );
    verify(&firm, &before);
    verify(&firm, &evidence(&firm, &shipment));
    assert_eq!(firm.call(json!({ "call": "fsck" }))["faults"], json!([]));
    let erasures = firm.call(json!({ "call": "erasures" }));
    assert_eq!(erasures[1]["holders"][0]["receipts"].as_array().unwrap().len(), 1);
}

#[test]
fn erasure_refuses_what_is_no_person_of_ours() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let own = firm.subject("party", "self");
    let foreign_field = json!([{ "record": "ab".repeat(32), "name": "amount" }]);
    for (subject, contact, mentions, code) in [
        (&own, None, json!([]), "erasure.no-person"),
        (&firm.subject("partner", "none"), None, json!([]), "erasure.no-person"),
        (&partner, Some("Nobody"), json!([]), "erasure.unknown-contact"),
        (&partner, None, foreign_field, "erasure.unknown-mention"),
    ] {
        let erase = json!({ "call": "erase", "subject": subject, "contact": contact, "mentions": mentions });
        assert_eq!(call_error_code(firm.app(), erase), code);
    }
    assert_eq!(firm.call(open(&partner))["row"]["name"]["en"], NAME);
}

#[test]
fn migration_seals_partners_of_both_forms() {
    let mut old = solo_firm();
    let sealed = add_partner(&old);
    let profile =
        json!({ "name": { "en": "Clearwater Mill" }, "country": "CN", "identifiers": [], "roles": ["manufacturer"] });
    old.sign(
        "parties.partner-named.1",
        json!({ "number": "Clearwater", "profile": profile }),
        json!({}),
    );
    old.sign(
        "supply-chain.product-defined.1",
        product_payload("P")["body"].take(),
        json!({}),
    );
    for (number, maker) in [("L-1", sealed), ("L-2", old.subject("partner", "Clearwater"))] {
        let lot = json!({ "number": number, "product": old.subject("product", "P"), "maker": { "partner": maker },
            "quantity": { "value": 5, "scale": 0, "unit": "H87" }, "place": { "name": "Ningbo" }, "origin": "CN",
            "at": { "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" } });
        old.sign("supply-chain.lot-made.1", lot, json!({}));
    }
    old.stop();
    let network = TestNetwork::new(1);
    let firm = network.join("Test firm", "CN", "exporter");
    for records in [5, 0] {
        let done = firm
            .call(json!({ "call": "bring", "folder": old.folder.0, "passphrase": "correct horse", "subjects": [] }));
        assert_eq!(json!([done["records"], done["refused"]]), json!([records, []]));
        firm.wait_until_sent();
    }
    for (lot, name, number) in [("L-1", NAME, NUMBER), ("L-2", "Clearwater Mill", "Clearwater")] {
        firm.wait_until(&open(&firm.subject("lot", lot)), "the maker has its name", |page| {
            let maker = &page["names"][page["view"]["maker"]["partner"].as_str().unwrap_or_default()];
            maker["name"]["en"] == name && maker["number"] == number
        });
    }
    assert_no_trace(&network.validators[0], &[NAME, STREET, NUMBER, CONTACT, "Clearwater"]);
}

#[test]
fn erasing_a_partner_destroys_every_version_of_its_terms_and_addresses() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    for street in ["Kaiweg 7", "Werftallee 9"] {
        let terms = json!({ "currency": "EUR", "ship_to": [{ "name": "Depot", "address": street }] });
        firm.call(json!({ "call": "customer-terms-save", "customer": { "partner": partner }, "terms": terms }));
    }
    let terms = || firm.call(json!({ "call": "customer-terms", "customer": { "partner": partner } }));
    erase(&firm, &partner, Some(CONTACT));
    assert_eq!(terms()["currency"], "EUR");
    erase(&firm, &partner, None);
    assert_eq!(terms(), json!({}));
    let workspace = firm.app().workspace().unwrap();
    let held = |opening: &ledger::Opening| (opening.name == "customer_terms").then_some(opening.record);
    assert!(workspace.private.find_own(&workspace.party(), held).unwrap().is_empty());
}

#[test]
fn erasing_a_contact_spares_a_colleague_of_the_same_name() {
    let firm = solo_firm();
    let partner = add_partner(&firm);
    let namesake = json!({ "name": CONTACT, "email": "junior@quandt.example" });
    edit_partner(&firm, &partner, |next| {
        next["details"]["profile"]["contacts"][1] = namesake.clone()
    });
    let mut call = json!({ "call": "erase-preview", "subject": partner, "contact": CONTACT, "person": namesake });
    let preview = firm.call(call.clone());
    assert_eq!((&preview["versions"], &preview["mentions"]), (&json!(1), &json!([])));
    (call["call"], call["mentions"]) = (json!("erase"), json!([]));
    firm.call(call);
    let left = firm.call(open(&partner))["view"]["profile"]["contacts"].take();
    assert_eq!(left, json!([{ "name": CONTACT, "email": EMAIL }]));
}
