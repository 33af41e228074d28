//! Tests transport documents as a forwarder and as a factory make them. The files are kept in the folder that
//! `SEALROAD_DOCUMENTS` names, if it is set.

use crate::import::files::run::{import, preview};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::pdf::read_pages;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, test_profile};
use app::App;
use base::convert::decode_base64;
use calamine::{Reader as _, Xlsx};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::Cursor;
use std::process::Command;
use workspace::records::details::{self, Details, Merge};
use workspace::signing::review;

const SHEET: &[u8] = include_bytes!("../../../../../tests/fixtures/import/values/forwarder-shipments.xlsx");
/// The prefix of GS1's own examples.
const PREFIX: &str = "0614141";

fn firm_with(sheet: &[u8]) -> Machine {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    import_shipments(firm.app(), sheet);
    firm
}

fn import_shipments(app: &App, sheet: &[u8]) {
    let done = import(app, &preview(app, "sheet", sheet, Some("shipments")), json!([]));
    assert_eq!(done["report"]["refused"], json!([]));
    app.workspace().unwrap().node.wait_for_views();
}

fn request(paper: &str, shipments: &[&str]) -> Value {
    json!({ "call": "transport-paper", "paper": paper, "shipments": shipments, "language": "en" })
}

fn with(mut request: Value, name: &str, value: impl Into<Value>) -> Value {
    request[name] = value.into();
    request
}

pub(crate) fn make(firm: &Machine, request: Value) -> Vec<u8> {
    let file = firm.call(request);
    let content = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
    if let Some(folder) = std::env::var_os("SEALROAD_DOCUMENTS") {
        std::fs::write(
            std::path::Path::new(&folder).join(file["name"].as_str().unwrap()),
            &content,
        )
        .unwrap();
    }
    content
}

fn refusal(firm: &Machine, request: Value) -> Value {
    firm.app().call(request).unwrap_err()["code"].take()
}

/// The text of each page, on one line.
pub(super) fn pages(file: &[u8]) -> Vec<String> {
    read_pages(file)
        .into_iter()
        .map(|lines| lines.concat().join(" "))
        .collect()
}

pub(crate) fn cells(file: Vec<u8>) -> String {
    let sheets = Xlsx::new(Cursor::new(file)).unwrap().worksheets();
    let cells = sheets.iter().flat_map(|(_, range)| range.used_cells());
    cells.map(|(_, _, cell)| format!("{cell} ")).collect()
}

#[track_caller]
fn assert_shows(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in: {text}");
    }
}

/// What ZBar reads from the pages at the resolution of a thermal printer, and how many of the codes are GS1's.
fn scan(file: &[u8]) -> (BTreeSet<String>, usize) {
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    std::fs::write(folder.0.join("labels.pdf"), file).unwrap();
    let script = "pdftoppm -r 203 -gray labels.pdf page && zbarimg --nodbus -q --xml page*.pgm";
    let output = Command::new("sh")
        .args(["-c", script])
        .current_dir(&folder.0)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let xml = String::from_utf8(output.stdout).unwrap();
    let codes = xml.split("<![CDATA[").skip(1);
    let codes = codes.map(|rest| rest.split("]]>").next().unwrap().to_owned());
    (codes.collect(), xml.matches("modifiers='GS1'").count())
}

/// What the barcodes of these serial references hold, with a check digit that shares no code with the product's.
fn element_strings(extension: u8, serials: std::ops::RangeInclusive<u32>) -> BTreeSet<String> {
    let element = |serial| {
        let digits = format!("{extension}{PREFIX}{serial:09}");
        let weighted = digits.bytes().zip([3, 1].repeat(9));
        let sum: u32 = weighted.map(|(digit, weight)| u32::from(digit - b'0') * weight).sum();
        format!("00{digits}{}", (10 - sum % 10) % 10)
    };
    serials.map(element).collect()
}

fn save_prefix(extension: u8, next: u64) -> Value {
    json!({ "call": "sscc-save", "settings": { "prefix": PREFIX, "extension": extension, "next": next } })
}

#[test]
fn an_imported_shipment_has_its_documents() {
    let firm = firm_with(SHEET);
    let options = json!({ "call": "transport-options", "shipment": firm.subject("shipment", "SF26-1001") });
    assert_eq!(
        firm.call(options)["papers"],
        json!(["cmr", "cim-smgs", "labels", "proof-of-delivery"])
    );
    let facts = [
        "Longteng Solar",
        "Müller Solartechnik",
        "TBJU3475140 / 40HC / S880000",
        "12,000.00",
        "PO-457000",
    ];
    let cmr = pages(&make(
        &firm,
        with(request("cmr", &["SF26-1001", "SF26-1002"]), "language", "en+de"),
    ));
    assert_eq!(cmr.len(), 6);
    assert_shows(&cmr[0], &facts);
    assert_shows(&cmr[2], &["Copy for the carrier", "Duisburg", "notwithstanding", "FCA"]);
    assert!(!cmr[0].contains("Port Rail"), "the railway is not the carrier by road");
    assert_shows(&cmr[3], &["Becker Autoteile", "12,037.00"]);
    let rail = with(request("cim-smgs", &["SF26-1001"]), "language", "en+zh");
    assert_shows(&pages(&make(&firm, rail.clone())).concat(), &facts);
    assert_shows(
        &cells(make(&firm, with(rail, "format", "xlsx"))),
        &["X8153", "XIADUI2612000", "12000"],
    );

    let manifest = with(request("manifest", &[]), "conveyance", "x8153");
    let manifest = pages(&make(&firm, manifest)).join(" ");
    assert_eq!(manifest.matches("SF26-").count(), 41);
    let kilograms: u32 = (0..41).map(|row| 12_000 + 37 * row).sum();
    assert_shows(
        &manifest,
        &["1,640", &format!("{},{:03}.00", kilograms / 1000, kilograms % 1000)],
    );
    assert_eq!(
        refusal(&firm, request("pallet-list", &["SF26-1001"])),
        "waybill.no-pallets"
    );
    assert_eq!(refusal(&firm, request("cmr", &[])), "waybill.no-shipments");
    assert_eq!(refusal(&firm, request("cmr", &["SF26-1001"; 2001])), "waybill.too-many");

    let report = json!({ "call": "status-report", "customer": "Müller Solartechnik GmbH", "language": "de" });
    let report = pages(&make(&firm, with(report, "format", "pdf"))).join(" ");
    assert_eq!(report.matches("SF26-").count(), 20);
}

/// Two customers whose goods come from one factory, and a shipment that a third firm ordered for one of them.
const CUSTOMERS: &str = "Job No,Shipper,Consignee,Customer,Mode,POL,POD,ETA,Commodity,Pkgs,Delivery address,Remarks\n\
    S-1,Longteng,Weber,,Rail,Xi'an,Duisburg,2099-01-05,<b>Lamps</b>,3,Hafenstr. 1,Margin 30\n\
    S-2,Longteng,Becker,,Road,Warsaw,Duisburg,,Discs,2 PLTS,,\n\
    S-3,Longteng,Weber,Trader,Rail,Xi'an,Duisburg,,Panels,100,,\n";

#[test]
fn a_status_report_holds_nothing_of_other_customers() {
    let firm = firm_with(CUSTOMERS.as_bytes());
    let at = json!({ "time": "2026-03-01T06:10:00.000Z", "zone": "+08:00" });
    let shipment = firm.subject("shipment", "S-1");
    let xian = place("Xi'an", "CNXIA");
    let departed = json!({ "shipment": shipment, "place": xian, "at": at, "mode": "rail" });
    firm.sign("logistics.departed.1", departed, json!({}));
    let held = json!({ "shipment": shipment, "code": "held", "packages": [], "place": xian, "at": at, "note": "Due to Becker" });
    firm.sign("logistics.exception-raised.1", held, json!({}));
    assert_eq!(
        firm.call(json!({ "call": "report-customers" })),
        json!(["Becker", "Longteng", "Trader", "Weber"])
    );
    let report =
        |customer, format| json!({ "call": "status-report", "customer": customer, "language": "en", "format": format });
    let html = String::from_utf8(make(&firm, report("weber", "html"))).unwrap();
    assert!(html.contains("&lt;b&gt;Lamps") && !html.contains("<script") && !html.contains("src="));
    assert!(html.contains("<strong>Held</strong>"));
    let pdf = pages(&make(&firm, report("Weber", "pdf"))).concat();
    for text in [html, pdf, cells(make(&firm, report("Weber", "xlsx")))] {
        assert_shows(
            &text,
            &["S-1", "Lamps", "In transit", "Held", "2026-03-01 14:10", "2099-01-05"],
        );
        for foreign in ["S-2", "S-3", "Becker", "Discs", "Trader", "Panels", "Margin"] {
            assert!(!text.contains(foreign), "{foreign} is in: {text}");
        }
    }
    let webers = cells(make(&firm, report("Weber", "xlsx")));
    assert_eq!(
        webers.matches("2026-03-01").count(),
        2,
        "the day of departure: {webers}"
    );
    let traders = cells(make(&firm, report("Trader", "xlsx")));
    assert!(traders.contains("S-3") && !traders.contains("S-1"), "{traders}");
    assert_eq!(refusal(&firm, report("Web", "pdf")), "waybill.no-customer");
    assert_eq!(refusal(&firm, request("cim-smgs", &["S-1", "S-2"])), "waybill.no-rail");
    assert_shows(&pages(&make(&firm, request("cmr", &["S-1"])))[0], &["Hafenstr. 1"]);
    assert_shows(
        &pages(&make(&firm, request("cmr", &["S-2"])))[0],
        &[
            "Warsaw",
            "Duisburg",
            "11 Packages 12 Packing 13 Nature",
            "2 Pallet Discs",
            "2 Total",
        ],
    );
}

#[test]
fn the_status_report_and_the_board_show_what_the_carrier_reported_last() {
    let firm = firm_with(CUSTOMERS.as_bytes());
    for (status, town, time, latest) in [
        ("Arrived", "Alashankou", "2026-03-04 21:40", "Arrived: Alashankou"),
        ("Reloaded", "Dostyk", "2026-03-05 14:05", "Transloaded: Dostyk"),
        ("Customs hold", "Brest", "2026-03-10 09:30", "Held: Brest"),
        ("Arrived", "Duisburg", "2026-03-14 09:30", "Arrived: Duisburg"),
    ] {
        let sheet = format!("Shipment,Status,Location,Date\nS-1,{status},{town},{time}\n");
        import(
            firm.app(),
            &preview(firm.app(), "sheet", sheet.as_bytes(), Some("events")),
            json!([]),
        );
        let report = json!({ "call": "status-report", "customer": "Weber", "language": "en", "format": "xlsx" });
        assert_shows(&cells(make(&firm, report)), &[latest, time]);
        firm.app().workspace().unwrap().node.wait_for_views();
        let list = firm.call(
            json!({ "call": "list", "table": "shipments", "text": "S-1", "chip": "all",
            "sort": "number", "descending": false, "offset": 0, "limit": 1 }),
        );
        let page = firm.call(json!({ "call": "open", "subject": list["rows"][0]["subject"] }));
        for row in [&list["rows"][0], &page["row"]] {
            assert_shows(row["place"]["en"].as_str().unwrap(), &[town]);
        }
    }
}

#[test]
fn a_cmr_names_the_boxes_to_complete_by_hand() {
    let firm = firm_with(
        b"Job No,Shipper,Consignee,Mode,POL,POD,Carrier\nS-1,Lux,Weber,Rail,Xi'an,Duisburg,Rail Co\n\
          S-2,Lux,Weber,Road,Warsaw,Duisburg,Road Co\n",
    );
    let boxes = |paper, shipments: &[&str]| firm.call(request(paper, shipments))["incomplete_boxes"].take();
    assert_eq!(boxes("cmr", &["S-2"]), json!([1, 2]));
    assert_eq!(boxes("cmr", &["S-1", "S-2"]), json!([1, 2, 4, 6]));
    assert_eq!(boxes("manifest", &["S-1", "S-2"]), json!([]));
}

#[test]
fn a_seal_corrected_after_the_departure_replaces_the_wrong_one() {
    let sheet = b"Job No,Shipper,Consignee,Mode,POL,POD,Container No,Seal No,Commodity,Pkgs\n\
        S-1,Lux,Weber,Rail,Xi'an,Duisburg,TBJU3475140,SL111,Lamps,3\n";
    let firm = firm_with(sheet);
    let shipment = format!("shipment:{}:S-1", firm.app().workspace().unwrap().party());
    let page = firm.call(json!({ "call": "open", "subject": shipment }));
    let departure = json!({ "kind": "logistics.departed.1", "body": { "shipment": shipment, "mode": "rail",
        "place": page["view"]["legs"][0]["from"], "seals": ["SL111"],
        "at": { "time": "2026-03-01T00:00:00.000Z", "zone": "+08:00" } } });
    for (payload, private) in [
        (&departure, json!({})),
        (&page["amendment"], json!({ "seal": "SL222" })),
    ] {
        let review = firm.call(json!({ "call": "review", "payloads": [payload], "private": [private] }));
        firm.call(json!({ "call": "sign", "review": review["review"] }));
    }
    // The next day's sheet still has the wrong one.
    import_shipments(firm.app(), sheet);
    let note = pages(&make(&firm, request("cmr", &["S-1"]))).remove(0);
    assert!(note.contains("SL222") && !note.contains("SL111"), "{note}");
}

/// A counter as another computer of the firm signs it.
#[derive(serde::Serialize, serde::Deserialize)]
struct OtherCounter {
    next: u64,
    key: String,
}

impl Details for OtherCounter {
    const NAME: &'static str = "sscc_counter";
    const KIND: fn(systems::shared::annotation::Annotation) -> systems::Payload = systems::Payload::LogisticsAnnotated;
    const MERGE: Merge = Merge::Latest;
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: barcode readers")]
fn labels_are_read_back_and_no_sscc_is_issued_twice() {
    let firm = firm_with(CUSTOMERS.as_bytes());
    let labels = |numbers: &[&str]| request("labels", numbers);
    assert_eq!(refusal(&firm, labels(&["S-1"])), "labels.no-prefix");
    let plain = make(&firm, with(labels(&["S-2"]), "without_sscc", true));
    assert_eq!(scan(&plain), (["S-2-1", "S-2-2"].map(str::to_owned).into(), 0));
    let bad = json!({ "call": "sscc-save", "settings": { "prefix": "06141x1" } });
    assert_eq!(refusal(&firm, bad), "labels.prefix");
    firm.call(save_prefix(0, 1));
    let thermal = make(&firm, with(labels(&["S-1"]), "stock", "thermal"));
    assert_eq!(
        (pages(&thermal).len(), scan(&thermal)),
        (3, (element_strings(0, 1..=3), 3))
    );
    assert_shows(
        &pages(&thermal)[1],
        &["Weber", "Hafenstr. 1", "2 / 3", "(00) 00614141000000002"],
    );
    // The first keeps its numbers, and the counter cannot be set back.
    assert_eq!(firm.call(save_prefix(0, 1))["next"], 4);
    assert_eq!(scan(&make(&firm, labels(&["S-2", "S-1"]))).0, element_strings(0, 1..=5));
    // A hundred consecutive numbers use every pair of digits.
    let hundred = make(&firm, labels(&["S-3"]));
    assert_eq!(
        (pages(&hundred).len(), scan(&hundred)),
        (25, (element_strings(0, 6..=105), 100))
    );
    assert_eq!(refusal(&firm, save_prefix(0, 1_000_000_001)), "labels.used-up");

    let workspace = firm.app().workspace().unwrap();
    let series = firm.subject("sscc", &format!("1{PREFIX}")).parse().unwrap();
    let other = OtherCounter {
        next: 700,
        key: "another".to_owned(),
    };
    let change = details::change(&workspace, &series, &other).unwrap();
    review::sign_changes(&workspace, vec![change]).unwrap();
    assert_eq!(refusal(&firm, save_prefix(1, 1)), "labels.other-computer");
    assert_eq!(firm.call(with(save_prefix(1, 1), "take_over", true))["next"], 700);
}

#[test]
fn no_sscc_is_issued_after_a_restore_until_a_person_has_raised_the_counter() {
    let former = firm_with(CUSTOMERS.as_bytes());
    former.call(save_prefix(0, 1));
    let firm = Machine::restored(&former.call(json!({ "call": "backup" })));
    firm.go_on();
    firm.call(save_prefix(0, 1));
    assert_eq!(refusal(&firm, request("labels", &["S-1"])), "labels.after-restore");
    let asked = firm.call(json!({ "call": "last-numbers" }))["series"].take();
    assert_eq!(asked.as_array().unwrap().last().unwrap()["series"], "sscc");
    let confirm =
        |number: &str| json!({ "call": "last-numbers-confirm", "numbers": [{ "series": "sscc", "number": number }] });
    assert_eq!(refusal(&firm, confirm("499")), "series.other-form");
    let last = format!("0{PREFIX}000000499");
    let check = systems::shared::codes::mod10_check_digit(&last).unwrap();
    firm.call(confirm(&format!("(00) {last}{check}")));
    let labels = pages(&make(&firm, request("labels", &["S-1"]))).concat();
    assert!(labels.contains(&format!("(00) 0{PREFIX}000000500")), "{labels}");
}

#[test]
fn a_receipt_by_our_labels_is_on_the_proof_of_delivery() {
    let firm = firm_with(CUSTOMERS.as_bytes());
    let blank = pages(&make(&firm, request("proof-of-delivery", &["S-2"]))).concat();
    assert!(
        blank.contains("Received by") && !blank.contains("digitally signed"),
        "{blank}"
    );
    firm.call(save_prefix(0, 1));
    make(&firm, request("labels", &["S-1"]));
    let shipment = firm.subject("shipment", "S-1");
    let at = json!({ "time": "2026-03-01T06:10:00.000Z", "zone": "+08:00" });
    let departed = json!({ "shipment": shipment, "place": place("Xi'an", "CNXIA"), "at": at, "mode": "rail" });
    firm.sign("logistics.departed.1", departed, json!({}));
    let of = json!({ "shipment": shipment });
    let codes = Vec::from_iter(element_strings(0, 1..=3));
    for code in &codes[..2] {
        firm.call(json!({ "call": "count-scan", "of": of, "code": format!("]C1{code}") }));
    }
    let input = json!({ "place": place("Duisburg", "DEDUI"), "remarks": "Left at gate 4", "is_seal_broken": true });
    firm.call(json!({ "call": "count-sign", "of": of, "input": input }));
    let proof = pages(&make(&firm, request("proof-of-delivery", &["S-1"]))).concat();
    let parts = [
        &codes[2][2..],
        "Duisburg",
        "Packages missing: 1",
        "Left at gate 4",
        "broken or missing",
        "signed by Test firm",
    ];
    assert_shows(&proof, &parts);
    assert!(!proof.contains("Record"), "{proof}");
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: barcode readers")]
fn a_packed_order_has_pallets_that_follow_a_repacking() {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let product = json!({ "number": "P1", "name": { "en": "Lamp" }, "unit": "H87", "net_grams": 450, "hs": "940521" });
    firm.sign("supply-chain.product-defined.1", product, json!({}));
    let mut profile = test_profile();
    (profile["name"], profile["address"]) = (json!({ "en": "Hansa" }), json!("Speicherstadt 1, Hamburg"));
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K", "profile": profile }),
        json!({}),
    );
    let order = json!({ "number": "SO-1", "buyer": { "partner": firm.subject("partner", "K") }, "seller": { "party": firm.party },
        "lines": [{ "product": firm.subject("product", "P1"), "quantity": pieces(120) }],
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
    let prices = json!({ "prices": { "currency": "USD", "freight": 0, "lines": [987_654] } });
    firm.sign("marketplace.order-entered.1", order, prices);
    let mut input =
        firm.call(json!({ "call": "packing-draft", "subject": firm.subject("order", "SO-1") }))["input"].take();
    (input["rows"][0]["per_carton"], input["rows"][0]["gross_grams"]) = (json!("20"), json!(10_500));
    input["legs"] = json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
    input["pallets"] = json!({ "count": 2, "tare_grams": 20_000 });
    input["origin"] = json!("CN");
    input["shortfall"] = json!({ "rest": "new-lot" });
    let review = firm.call(json!({ "call": "packing-review", "input": input }));
    firm.call(json!({ "call": "sign", "review": review["review"]["review"], "draft": null }));
    let shipment = [review["shipment"].as_str().unwrap()];
    let cmr = pages(&make(&firm, request("cmr", &shipment))).remove(0);
    assert_shows(
        &cmr,
        &[
            "Lamp",
            "940521",
            "Carton",
            "with 2 pallet(s)",
            "103.00",
            "FOB Ningbo",
            "Speicherstadt",
        ],
    );
    assert!(!cmr.contains("9,876"), "{cmr}");

    let of = json!({ "shipment": shipment[0], "repack": true });
    firm.call(json!({ "call": "count-scan", "of": of, "code": "6" }));
    firm.call(json!({ "call": "count-sign", "of": of }));
    firm.call(save_prefix(3, 50));
    assert_eq!(
        scan(&make(&firm, request("pallet-labels", &shipment))).0,
        element_strings(3, 50..=52)
    );
    let list = pages(&make(&firm, request("pallet-list", &shipment)));
    assert_eq!(list.len(), 4);
    assert_shows(
        &list[0],
        &[
            "1–3",
            "4–5",
            "60 pcs Lamp",
            "51.50",
            "41.00",
            "10.50",
            "103.00",
            "30614141000000052",
        ],
    );
}

#[test]
fn labels_are_issued_without_a_validator_and_reach_the_consignee() {
    let mut network = TestNetwork::new(1);
    let seller = network.join("Lamps", "CN", "exporter");
    let buyer = network.join("Hansa", "DE", "buyer");
    let plan = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }],
        "cargo": { "description": "Lamps", "packages": 2 } });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    seller.wait_until_sent();
    network.validators[0].stop();
    seller.call(save_prefix(0, 1));
    let shipment = seller.subject("shipment", "S-1");
    let labels = request("labels", &[&shipment]);
    let printed = pages(&make(&seller, labels.clone()));
    assert_shows(&printed[0], &["00614141000000002"]);
    assert_eq!(seller.call(json!({ "call": "sscc-settings" }))["next"], 3);
    let at = json!({ "time": "2026-03-01T06:10:00.000Z", "zone": "+08:00" });
    let hamburg = place("Hamburg", "DEHAM");
    let arrived = json!({ "shipment": shipment, "place": hamburg, "at": at, "mode": "vessel", "reported": true });
    seller.sign("logistics.arrived.1", arrived, json!({}));
    let delivered = json!({ "shipment": shipment, "place": hamburg, "at": at, "packages": 2 });
    seller.sign("logistics.delivered.1", delivered, json!({}));
    let is_marked =
        || pages(&make(&seller, request("proof-of-delivery", &[&shipment])))[0].contains("not yet confirmed");
    assert!(is_marked());
    network.validators[0].start();
    seller.wait_until_sent();
    assert!(!is_marked());
    // The consignee has no prefix, so these can only be the seller's.
    let file = buyer.wait_until(&labels, "the SSCCs", |_| true);
    assert_eq!(
        pages(&decode_base64(file["content"].as_str().unwrap(), "").unwrap()),
        printed
    );
}

fn import_statuses(firm: &Machine, sheet: &str) {
    import(
        firm.app(),
        &preview(firm.app(), "sheet", sheet.as_bytes(), Some("events")),
        json!([]),
    );
}

#[test]
fn a_job_arrives_in_the_report_with_its_last_container() {
    let firm = firm_with(
        b"Job No,Shipper,Consignee,Mode,POL,POD,Container\nS-1,Lux,Weber,Rail,Xi'an,Duisburg,CSNU6101003 CSQU3054383\n",
    );
    import_statuses(
        &firm,
        "Container,Status,Location,Date\nCSNU6101003,Arrived,Duisburg,2026-03-14 11:30\n\
         CSQU3054383,Arrived,Duisburg,2026-03-14 16:00\n",
    );
    let report = json!({ "call": "status-report", "customer": "Weber", "language": "en", "format": "xlsx" });
    let report = cells(make(&firm, report));
    assert!(report.contains("16:00") && !report.contains("11:30"), "{report}");
}

#[test]
fn a_tracking_link_follows_its_shipment_until_it_is_ended() {
    let firm = firm_with(CUSTOMERS.as_bytes());
    let shipment = firm.subject("shipment", "S-1");
    let set = |language: Value| json!({ "call": "tracking-link-set", "shipment": shipment, "language": language });
    assert_eq!(refusal(&firm, set(json!("en"))), "tracking-link.no-website");
    let store = test_support::mock_store::MockStore::start();
    firm.call(store.connect_call());
    firm.call(set(json!("en")));
    let link = firm.call(json!({ "call": "tracking-link", "shipment": shipment }));
    let path = format!("t/{}", link["url"].as_str().unwrap().rsplit('/').next().unwrap());
    let page = || {
        firm.call(json!({ "call": "website-sync" }));
        store.file(&path)
    };
    let first = page().unwrap();
    assert!(
        first.contains("S-1") && !first.contains("S-3") && !first.contains("Margin"),
        "{first}"
    );
    import_statuses(
        &firm,
        "Shipment,Status,Location,Date\nS-1,Arrived,Alashankou,2026-03-04 21:40\n",
    );
    assert_shows(&page().unwrap(), &["Alashankou"]);
    firm.call(set(Value::Null));
    assert_eq!(page(), None);
}
