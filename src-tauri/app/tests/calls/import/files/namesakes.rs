//! Tests that firms and people of one name stay apart when anything else tells them apart.

use super::documents::{
    assert_accepted, assert_repeat_changes_nothing, note_values, own, problems, run, with_products,
};
use super::run::{import, preview};
use super::values::file_bytes;
use crate::testing::{TestFolder, app_with_firm, call_ok, list_table, sign};
use app::App;
use base::convert::{self, decode_base64};
use serde_json::{Value, json};

fn orders(rows: &[&str]) -> String {
    let rows: String = rows.iter().map(|row| format!("{row},007,1,EXW\n")).collect();
    format!("Order No,Customer,Customer number,Country,SKU,Qty,Incoterm\n{rows}")
}

fn shipments(rows: &[&str]) -> String {
    let rows: String = rows.iter().map(|row| format!("{row};Maker;CNSHG;rail\n")).collect();
    format!("Shipment;Consignee;Consignee country;To;Shipper;From;Mode\n{rows}")
}

fn open(app: &App, subject: &Value) -> Value {
    call_ok(app, json!({ "call": "open", "subject": subject }))
}

/// The row of an order's buyer or a shipment's consignee.
fn customer(app: &App, kind: &str, number: &str) -> Value {
    let side = if kind == "order" { "buyer" } else { "consignee" };
    open(app, &open(app, &json!(own(app, kind, number)))["view"][side]["partner"])["row"].take()
}

fn partner_count(app: &App) -> u64 {
    list_table(app, "parties", "all")["total"].as_u64().unwrap() - 1
}

#[test]
fn new_customers_of_one_name_are_told_apart_by_number_or_country() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = orders(&[
        "A,Weber,K-1,DE",
        "B,Weber,K-2,AT",
        "C,WEBER,,AT",
        "D,Lux,,DE",
        "E,Lux,,PL",
    ]);
    assert_accepted(&run(&app, "orders", &file, json!({})), 5);
    let of = |order: &str, member: &str| customer(&app, "order", order)[member].take();
    assert_eq!(["A", "B", "C"].map(|order| of(order, "number")), ["K-1", "K-2", "K-2"]);
    assert_eq!(["D", "E"].map(|order| of(order, "country")), ["DE", "PL"]);
    assert_repeat_changes_nothing(&app, "orders", &file, &json!({}));
}

#[test]
fn an_order_that_contradicts_a_known_customer_is_not_booked_in_silence() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", &orders(&["A,Weber,K-1,DE"]), json!({}));
    let file = orders(&["B,Weber,,AT", "C,Lux,K-1,PL", "D,Weber Licht,K-1,DE", "E,K-1,,DE"]);
    let answers = json!({ "number-or-name:weber licht (k-1)": "number" });
    let report = run(&app, "orders", &file, json!({ "answers": answers }));
    assert_eq!(
        problems(&report["doubtful"]),
        ["2 customer import.namesake-created Weber"]
    );
    assert!(
        report["doubtful"][0]["reason"]
            .as_str()
            .unwrap()
            .contains("Weber (K-1), DE")
    );
    assert_eq!(
        problems(&report["refused"]),
        ["3 customer_number import.number-of-another K-1"]
    );
    let countries = ["B", "D", "E"].map(|order| customer(&app, "order", order)["country"].take());
    assert_eq!(countries, ["AT", "DE", "DE"]);
}

#[test]
fn a_known_name_with_an_unknown_number_is_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", &orders(&["A,Weber,K-1,DE"]), json!({}));
    let file = orders(&["B,Weber,K-11,DE", "C,Weber,K-2,DE", "D,Weber,K-3,AT"]);
    let report = run(&app, "orders", &file, json!({}));
    assert_eq!(report["refused"].as_array().unwrap().len(), 2, "{report}");
    assert_eq!(partner_count(&app), 2);
    let answers = json!({ "answers": { "new-number:weber (k-11)": "name", "new-number:weber (k-2)": "new" } });
    assert_eq!(run(&app, "orders", &file, answers)["refused"], json!([]));
    let numbers = ["B", "C", "D"].map(|order| customer(&app, "order", order)["number"].take());
    assert_eq!(numbers, ["K-1", "K-2", "K-3"]);
    assert_repeat_changes_nothing(&app, "orders", &file, &json!({}));
}

#[test]
fn an_umlaut_that_is_written_out_names_the_same_partner() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", &orders(&["A,Schröder,,DE", "B,Mueller,,DE"]), json!({}));
    run(&app, "orders", &orders(&["C,Schroeder,,DE", "D,MÜLLER,,DE"]), json!({}));
    assert_eq!(partner_count(&app), 2);
}

#[test]
fn a_partner_without_number_and_country_stands_for_only_one_of_two_namesakes() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(
        &app,
        "orders",
        &orders(&["A,Weber,,", "B,Lux,,", "G,Nova,,"]),
        json!({}),
    );
    let file = orders(&["C,Weber,K-1,", "D,Weber,K-2,", "E,Lux,,DE", "F,Lux,,PL"]);
    assert_accepted(&run(&app, "orders", &file, json!({})), 4);
    assert_eq!(partner_count(&app), 5);
    assert_repeat_changes_nothing(&app, "orders", &file, &json!({}));
    run(
        &app,
        "shipments",
        &shipments(&["S1;Nova;DE;DEHAM", "S2;Nova;PL;DEHAM"]),
        json!({}),
    );
    assert_eq!(
        customer(&app, "shipment", "S1")["subject"],
        customer(&app, "order", "G")["subject"]
    );
    assert_eq!(customer(&app, "shipment", "S2")["country"], "PL");
}

#[test]
fn a_partner_keeps_the_number_or_country_of_the_first_file_that_states_it() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let files = [
        orders(&["A,Weber,,DE", "B,Lux,,", "C,Nova,,DE", "D,Roth,,DE", "E,Roth,K-5,DE"]),
        orders(&["F,Weber,K-1,DE", "G,Weber,K-1,DE", "H,Lux,,DE"]),
        orders(&["I,Weber,K-2,DE", "J,Lux,,PL", "K,Roth,K-6,DE"]),
    ];
    let answers = json!({ "answers": { "new-number:weber (k-2)": "new", "new-number:roth (k-6)": "new" } });
    for file in &files {
        assert_eq!(run(&app, "orders", file, answers.clone())["refused"], json!([]));
    }
    for number in ["K-3", "K-4"] {
        run(
            &app,
            "partners",
            &format!("Partner number,Company,Country\n{number},Nova,DE\n"),
            json!({}),
        );
    }
    let of = |order: &str, member: &str| customer(&app, "order", order)[member].take();
    assert_eq!(
        ["A", "G", "I", "C", "D", "K"].map(|order| of(order, "number")),
        ["K-1", "K-1", "K-2", "K-3", "K-5", "K-6"]
    );
    assert_eq!(["B", "J"].map(|order| of(order, "country")), ["DE", "PL"]);
    assert_eq!(partner_count(&app), 8);
    for file in &files {
        assert_repeat_changes_nothing(&app, "orders", file, &json!({}));
    }
}

#[test]
fn customers_in_separate_files_are_told_apart_by_address() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let import = |order: &str, header: &str, address: &str| {
        let file =
            format!("Order No,Customer,Country,{header},SKU,Qty,Incoterm\n{order},Weber,DE,{address},007,1,EXW\n");
        let doubts = problems(&run(&app, "orders", &file, json!({}))["doubtful"]);
        (customer(&app, "order", order)["subject"].take(), doubts.concat())
    };
    let first = import("A", "Address", "");
    assert_eq!(import("B", "Address", "Hafenstraße 1 Leipzig"), first);
    assert_eq!(import("C", "Delivery address", "Kai 9 Kiel"), first);
    let (second, doubt) = import("D", "Address", "Ringweg 2 Bremen");
    assert_ne!(second, first.0);
    assert_eq!(doubt, "2 customer import.namesake-created Weber");
    assert_eq!(import("E", "客户地址", "Ringweg 2 Bremen"), (second, String::new()));
    assert_eq!(
        import("F", "Address", "Hafenstr. 1 Leipzig"),
        (first.0, "2 customer import.firm-assumed Weber".to_owned())
    );
    let third = "Partner number,Company,Country,Address\nK-1,Weber,DE,Markt 3 Ulm\n";
    assert_accepted(&run(&app, "partners", third, json!({})), 1);
    assert_eq!(partner_count(&app), 3);
}

#[test]
fn lists_pickers_and_search_say_what_tells_namesakes_apart() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file =
        "Partner number,Company,Country,Address\nK-1,Nova,AT,\n,NOVA,PL,\n,Nova,DE,Ring 1\n,Nova,DE,Weg 2\n,Lux,DE,\n";
    assert_accepted(&run(&app, "partners", file, json!({})), 5);
    run(
        &app,
        "orders",
        &orders(&["A,Nova,K-1,", "B,Nova,,PL", "C,Lux,,"]),
        json!({}),
    );
    run(&app, "shipments", &shipments(&["S1;Nova;PL;DEHAM"]), json!({}));
    let sorted = |list: &Value, member: &str| {
        let marks = list
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(|entry| entry[member].as_str());
        let mut marks: Vec<&str> = marks.collect();
        marks.sort_unstable();
        marks.join("; ")
    };
    let listed = |table: &str| list_table(&app, table, "all")["marks"].take();
    assert_eq!(listed("orders"), json!([{ "other": "K-1" }, { "other": "PL" }, {}]));
    assert_eq!(listed("shipments"), json!([{ "other": "PL", "consignee": "PL" }]));
    let all = "K-1; PL; Ring 1; Weg 2";
    assert_eq!(sorted(&listed("parties"), "name"), all);
    let found = call_ok(&app, json!({ "call": "search", "text": "nova", "limit": 20 }));
    assert_eq!(sorted(&found["marks"], "name"), all);
    for (text, marks) in [("", all), ("K-1", "K-1")] {
        let offered = call_ok(&app, json!({ "call": "party-choices", "text": text }));
        assert_eq!(sorted(&offered["choices"], "mark"), marks);
    }
}

#[test]
fn consignees_in_two_countries_are_two_partners_with_a_report_each() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments(&["JOB-1;Nova;DE;DEHAM", "JOB-2;Nova;PL;DEHAM", "JOB-3;NOVA;;PLGDN"]);
    assert_accepted(&run(&app, "shipments", &file, json!({})), 3);
    let later = run(
        &app,
        "shipments",
        &shipments(&["JOB-4;Nova;CZ;DEHAM", "JOB-5;Nova;PL;DEHAM"]),
        json!({}),
    );
    let countries = [1, 2, 3, 4, 5].map(|n| customer(&app, "shipment", &format!("JOB-{n}"))["country"].take());
    assert_eq!(countries, ["DE", "PL", "PL", "CZ", "PL"]);
    assert_eq!(
        problems(&later["doubtful"]),
        ["2 consignee import.namesake-created Nova"]
    );
    assert_repeat_changes_nothing(&app, "shipments", &file, &json!({}));
    assert_eq!(
        call_ok(&app, json!({ "call": "report-customers" })),
        json!(["Maker", "Nova (CZ)", "Nova (DE)", "Nova (PL)"])
    );
    let report = json!({ "call": "status-report", "customer": "Nova (PL)", "language": "en", "format": "html" });
    let page = decode_base64(call_ok(&app, report)["content"].as_str().unwrap(), "content").unwrap();
    let page = String::from_utf8(page).unwrap();
    let shown: Vec<u32> = (1..=5).filter(|n| page.contains(&format!("JOB-{n}"))).collect();
    assert_eq!(shown, [2, 3, 5]);
}

#[test]
fn a_destination_alone_gives_a_warning_unless_the_legal_form_explains_it() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments(&[
        "S1;Nova;;DEHAM",
        "S2;Nova;;PLGDN",
        "S3;Tulp B.V.;;DEHAM",
        "S4;Tulp B.V.;;NLRTM",
        "S5;Anna Roth;;Hafenstr. 1, Leipzig",
        "S6;Anna Roth;;Ringweg 2, Leipzig",
    ]);
    assert_eq!(
        problems(&run(&app, "shipments", &file, json!({}))["doubtful"]),
        [
            "3 consignee import.firm-assumed Nova",
            "7 consignee import.firm-assumed Anna Roth"
        ]
    );
    assert_eq!(run(&app, "shipments", &file, json!({}))["doubtful"], json!([]));
}

#[test]
fn a_country_corrected_by_hand_makes_no_namesake() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = shipments(&["S1;Nova;DE;DEHAM"]);
    let partners = "Company,Country\nNova,DE\n";
    run(&app, "shipments", &file, json!({}));
    let mut amendment = open(&app, &customer(&app, "shipment", "S1")["subject"])["amendment"].take();
    amendment["body"]["details"]["profile"]["country"] = json!("AT");
    sign(&app, amendment);
    assert_repeat_changes_nothing(&app, "shipments", &file, &json!({}));
    assert_repeat_changes_nothing(&app, "partners", partners, &json!({}));
}

#[test]
fn rows_of_partners_are_told_apart_by_country_identifier_address_or_mail() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Company,Country,VAT number,Address,E-mail\nA,DE,,,\nA,AT,,,\nB,DE,DE136695976,,\nB,DE,DE811907980,,\n\
        C,DE,,Ring 1,\nC,DE,,Weg 2,\nAnna Roth,DE,,,anna@mail.example\nAnna Roth,DE,,,roth@mail.example\n\
        Lux AG,DE,,,info@lux.example\nLux AG,Germany,,,sales@lux.example\n";
    assert_accepted(&run(&app, "partners", file, json!({})), 10);
    assert_eq!(partner_count(&app), 9);
    assert_repeat_changes_nothing(&app, "partners", file, &json!({}));
}

#[test]
fn a_namesake_does_not_overwrite_a_stored_partner() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let import = |rows: &str| {
        let file = format!("Partner number,Company,Country,VAT number,Address\n{rows}\n");
        run(&app, "partners", &file, json!({}))
    };
    import(",A,DE,,\n,B,DE,DE136695976,\n,C,DE,,Ring 1 04109 Leipzig\nK-1,D,DE,,");
    let report = import(",A,AT,,\n,B,DE,DE811907980,\n,C,DE,,Weg 2 28195 Bremen\nK-1,E,PL,,");
    assert_eq!(partner_count(&app), 6);
    assert_eq!(note_values(&report, "import.documents-kept"), ["C, K-1"]);
    assert_eq!(problems(&report["doubtful"]).len(), 4);
    let moved = import(",B,DE,DE136695976,Weg 2 28195 Bremen");
    assert_eq!(note_values(&moved, "import.rows-amended"), ["B"]);
    assert_eq!(moved["doubtful"], json!([]));
}

#[test]
fn contact_persons_of_one_name_keep_their_own_mail() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = "Company,Contact person,E-mail\nLux,Wang Wei,w1@lux.example\nLux,Wang Wei,w2@lux.example\n";
    assert_accepted(&run(&app, "partners", file, json!({})), 2);
    let all = call_ok(&app, json!({ "call": "parties" })).to_string();
    assert!(all.contains("w1@") && all.contains("w2@"), "{all}");
    assert_eq!(partner_count(&app), 1);
    assert_repeat_changes_nothing(&app, "partners", file, &json!({}));
}

#[test]
fn the_forwarders_sheets_raise_no_doubt_about_their_firms() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for name in ["forwarder-shipments.xlsx", "forwarder-shipments-updated.xlsx"] {
        let seen = preview(&app, name, &file_bytes(name), Some("shipments"));
        let report = import(&app, &seen, json!([]))["report"].take();
        assert_ne!(report["accepted"], 0, "{name}");
        let mut doubts = [problems(&report["refused"]), problems(&report["doubtful"])].concat();
        doubts.retain(|doubt| doubt.contains(" consign"));
        assert!(doubts.is_empty(), "{name}: {doubts:?}");
    }
}

#[test]
fn a_partner_on_a_sanctions_list_is_imported_with_a_note() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let list = convert::encode_base64(b"No.,Name\n1,Noorex Darwazi\n");
    call_ok(
        &app,
        json!({ "call": "sanctions-import", "file": "own.csv", "content": list }),
    );
    let report = run(&app, "partners", "Name,Country\nNoorex Darwazi,DE\n", json!({}));
    assert_accepted(&report, 1);
    assert_eq!(note_values(&report, "import.sanctions-hit"), ["Noorex Darwazi"]);
}

#[test]
fn a_country_that_cannot_be_compared_or_stored_gives_a_warning() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", &orders(&["A,Nova,,"]), json!({}));
    for row in ["S1;Nova;DE;DEHAM", "S2;Nova;PL;DEHAM"] {
        let report = run(&app, "shipments", &shipments(&[row]), json!({}));
        assert_eq!(problems(&report["doubtful"]), ["2 consignee import.name-only Nova"]);
    }
}
