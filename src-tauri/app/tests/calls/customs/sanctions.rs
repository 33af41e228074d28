//! Tests the import of sanctions lists, and where their hits appear. All listed names are invented.

use crate::import::files::run;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign};
use app::App;
use base::convert::{decode_base64, encode_base64};
use customs::sanctions::background;
use customs::sanctions::read::read;
use serde_json::{Value, json};

const SDN: &str = "36,\"DANDONG LANXIU TRADE CO., LTD.\",-0- ,\"DPRK3] [NPWMD\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- \r\n\
    37,\"ZUBRILOV, Yuriy Petrovich\",\"individual\",\"UKRAINE\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,\"DOB 1961.\"\r\n\x1a";
const ALT: &str = "36,12,\"aka\",\"BLUE ORCHID SHIPPING\",-0- \r\n99,13,\"fka\",\"NOBODY\",-0- \r\n\x1a";
const OFAC_XML: &str = r#"<sdnList xmlns="http://tempuri.org/sdnList.xsd"><publshInformation>
<Publish_Date>03/10/2021</Publish_Date></publshInformation><sdnEntry><uid>37</uid><firstName>Yuriy</firstName>
<lastName>ZUBRILOV</lastName><programList><program>A</program><program>B</program></programList><akaList>
<aka><category>weak</category><lastName>YZ</lastName></aka><aka><category>strong</category><lastName>Zubrex</lastName></aka>
</akaList><addressList><address><city>Kerch</city></address></addressList></sdnEntry></sdnList>"#;
const UN: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
<CONSOLIDATED_LIST dateGenerated="2020-03-04T23:00:02.141Z"><INDIVIDUALS><INDIVIDUAL><FIRST_NAME>KARIM</FIRST_NAME>
<SECOND_NAME>AL-DARWAZI</SECOND_NAME><UN_LIST_TYPE>Libya</UN_LIST_TYPE><REFERENCE_NUMBER>LYi.900</REFERENCE_NUMBER>
<NAME_ORIGINAL_SCRIPT>كريم الدروازي</NAME_ORIGINAL_SCRIPT><INDIVIDUAL_ALIAS><QUALITY/><ALIAS_NAME/></INDIVIDUAL_ALIAS>
<INDIVIDUAL_ALIAS><QUALITY>Low</QUALITY><ALIAS_NAME>Doctor</ALIAS_NAME></INDIVIDUAL_ALIAS>
<INDIVIDUAL_DATE_OF_BIRTH><DATE>1970-01-02</DATE></INDIVIDUAL_DATE_OF_BIRTH></INDIVIDUAL></INDIVIDUALS>
<ENTITIES><ENTITY><FIRST_NAME>NOOR &amp; SONS</FIRST_NAME><ENTITY_ALIAS><QUALITY>a.k.a.</QUALITY>
<ALIAS_NAME>Noorex</ALIAS_NAME></ENTITY_ALIAS></ENTITY></ENTITIES></CONSOLIDATED_LIST>"#;
const EU: &str = r#"<export xmlns="http://eu.europa.ec/fpi/fsd/export" generationDate="2020-05-06T17:00:34.049+01:00">
<sanctionEntity euReferenceNumber="EU.9.9" logicalId="13"><regulation programme="BLR"/><subjectType code="enterprise"/>
<nameAlias wholeName="Wolkenbrück Maschinen GmbH" strong="true"/><nameAlias wholeName="WM" strong="false"/>
<address city="Minsk"/></sanctionEntity></export>"#;

fn import(file: &str, content: &str) -> Value {
    json!({ "call": "sanctions-import", "file": file, "content": encode_base64(content.as_bytes()) })
}

fn hits(app: &App, name: &str) -> Vec<Value> {
    let screening = call_ok(app, json!({ "call": "sanctions-screen", "names": [name] }));
    screening["hits"].as_array().unwrap().clone()
}

fn on_home(firm: &Machine, column: &str, code: &str) -> usize {
    let home = firm.call(json!({ "call": "home" }));
    let entries = home[column].as_array().unwrap().iter();
    entries.filter(|entry| entry["code"] == code).count()
}

fn order(product: &str, sides: &Value) -> Value {
    let mut body = json!({ "number": "O-1", "lines": [{ "product": product, "quantity": pieces(5) }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": "2099-01-20T23:59:59.000Z" } });
    body.as_object_mut().unwrap().extend(sides.as_object().unwrap().clone());
    body
}

fn is_warned(firm: &Machine, kind: &str, body: &Value) -> bool {
    let review = json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] });
    let review = firm.wait_until(&review, kind, |review| review["problems"] == json!([]));
    let mut effects = review["records"][0]["consequences"].as_array().unwrap().iter();
    effects.any(|effect| effect["code"] == "consequence.sanctions-hit")
}

#[test]
fn every_format_is_read() {
    let summary = |text: &str| -> Vec<String> {
        let entries = read(text.as_bytes()).unwrap().entries.into_iter();
        let line = entries.map(|one| [one.reference, one.names.join("/"), one.programme, one.details].join("|"));
        line.collect()
    };
    assert_eq!(summary(SDN)[0], "36|DANDONG LANXIU TRADE CO., LTD.|DPRK3; NPWMD|");
    assert_eq!(
        summary(UN),
        [
            "LYi.900|KARIM AL-DARWAZI/كريم الدروازي|Libya|1970-01-02",
            "|NOOR & SONS/Noorex||"
        ]
    );
    assert_eq!(summary(EU), ["EU.9.9|Wolkenbrück Maschinen GmbH|BLR|enterprise; Minsk"]);
    assert_eq!(
        summary("黑名单\n\n编号,企业名称,别名,备注\n7,兰秀贸易,Lanxiu；LX,欠款\n7,蓝秀,,\n"),
        ["7|兰秀贸易/Lanxiu/LX/蓝秀||欠款"]
    );
    assert_eq!(summary(OFAC_XML), ["37|ZUBRILOV, Yuriy/Zubrex|A; B|Kerch"]);
    assert_eq!(
        summary("Company:,Weber GmbH\nNo.,Name (English),名称（中文）\n1,Lanxiu,兰秀\n"),
        ["|Lanxiu/兰秀||"]
    );
    assert_eq!(summary("Name;Vorname\nSubrilow;Juri\n"), ["|Juri Subrilow||"]);
    assert_eq!(
        summary("Name,Alias 1,Alias 2,别名3,Other name\nVolga,Kama,Oka,伏尔加,Don\n"),
        ["|Volga/Kama/Oka/伏尔加/Don||"]
    );
}

#[test]
fn a_refused_file_leaves_the_list_and_a_newer_one_replaces_it() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let refusal = |text: &str| call_error_code(&app, import("sdn.csv", text));
    assert_eq!(refusal(ALT), "sanctions.aliases-first");
    call_ok(&app, import("sdn.csv", SDN));
    assert!(hits(&app, "Blue Orchid Shipping").is_empty());
    assert_eq!(call_ok(&app, import("alt.csv", ALT))["aliases"], 1);
    assert_eq!(refusal(&SDN[..SDN.len() - 30]), "sanctions.row");
    assert_eq!(refusal(&UN[..UN.len() - 30]), "sanctions.xml");
    for other in ["SKU,Price\n1,2\n", "<sdnList/>", "<export/>", "Name\n"] {
        assert_eq!(refusal(other), "sanctions.format", "{other}");
    }
    assert_eq!(hits(&app, "Юрий Зубрилов")[0]["reference"], "37");

    let newer = call_ok(&app, import("sdn (1).csv", SDN.lines().next().unwrap()));
    assert_eq!((&newer["entries"], &newer["entries_before"]), (&json!(1), &json!(2)));
    assert!(hits(&app, "Юрий Зубрилов").is_empty());
    let hit = &hits(&app, "Blue Orchid Shipping")[0];
    assert_eq!(hit["entry"], "DANDONG LANXIU TRADE CO., LTD.");
    assert_eq!(call_ok(&app, import("sdn.xml", OFAC_XML))["date"], "2021-03-10");
    assert_eq!(hits(&app, "Zubrex").len(), 1);
    let left = call_ok(&app, json!({ "call": "sanctions-remove", "list": "OFAC SDN" }));
    assert_eq!((left, hits(&app, "Zubrex").len()), (json!([]), 0));
}

#[test]
fn home_does_not_wait_for_the_index_of_a_large_list() {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    let profile =
        json!({ "name": { "en": "Dandong Lanxiu Trade" }, "country": "CN", "identifiers": [], "roles": ["buyer"] });
    let body = json!({ "number": "C-1", "profile": profile });
    sign(firm.app(), json!({ "kind": "parties.partner-named.1", "body": body }));
    let line = |n| format!("{},\"VESSEL {n}\",-0- ,\"A\"{}\r\n", 100 + n, ",-0- ".repeat(8));
    let list: String = (0..background::FEW_NAMES).map(line).collect();
    firm.call(import("sdn.csv", &format!("{list}{SDN}")));
    assert_eq!(on_home(&firm, "watch", "sanctions-screening"), 1);
    firm.wait_until(&json!({ "call": "home" }), "the hit", |home| {
        let mut entries = home["now"].as_array().unwrap().iter();
        entries.any(|entry| entry["code"] == "sanctions-hit")
    });
    assert_eq!(on_home(&firm, "watch", "sanctions-screening"), 0);
}

#[test]
fn a_partner_is_flagged_everywhere_until_its_hit_is_cleared() {
    let folder = TestFolder::new();
    let mut firm = Machine::new(app_with_firm(&folder), folder);
    let name = json!({ "zh": "丹东兰秀贸易有限公司", "en": "Lanxiu Trading (Dandong) Ltd" });
    let profile = json!({ "name": name, "country": "CN", "identifiers": [], "roles": ["buyer"] });
    let body = json!({ "number": "C-1", "profile": profile });
    sign(firm.app(), json!({ "kind": "parties.partner-named.1", "body": body }));
    sign(firm.app(), product_payload("P"));
    let partner = firm.subject("partner", "C-1");
    let sides = json!({ "buyer": { "partner": partner }, "seller": { "party": firm.party } });
    let order = order(&firm.subject("product", "P"), &sides);
    let flags = |firm: &Machine| {
        let is_warned = is_warned(firm, "marketplace.order-entered.1", &order);
        (on_home(firm, "now", "sanctions-hit"), is_warned)
    };
    assert_eq!(flags(&firm), (0, false));
    firm.call(import("sdn.csv", SDN));
    assert_eq!(firm.call(import("list.xml", EU))["date"], "2020-05-06");
    assert_eq!(on_home(&firm, "watch", "sanctions-outdated"), 1);
    assert_eq!(flags(&firm), (1, true));

    let found = firm.call(json!({ "call": "sanctions-screen", "subject": partner }));
    assert_eq!(found["hits"].as_array().unwrap().len(), 1, "{found}");
    let clear = |note: Value| json!({ "call": "sanctions-clear", "hit": found["hits"][0]["id"], "note": note });
    assert_eq!(call_error_code(firm.app(), clear(json!(" "))), "sanctions.note");
    firm.call(clear(json!("Another credit code")));
    firm.stop();
    firm.start();
    firm.call(import("sdn.csv", SDN));
    assert_eq!(flags(&firm), (0, false));
    let file = firm.call(json!({ "call": "sanctions-export", "format": "csv", "language": "en" }));
    let text = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "content").unwrap()).unwrap();
    assert!(text.contains("Another credit code") && text.contains("NPWMD"), "{text}");
    firm.call(clear(Value::Null));
    assert_eq!(flags(&firm), (1, true));
}

#[test]
fn a_light_desktop_screens_a_buyer_a_sealed_partner_and_the_names_in_a_declaration() {
    let network = TestNetwork::new(1);
    let seller = network.join("Minghui Lighting", "CN", "exporter");
    let buyer = network.join("Wolkenbrueck Maschinen AG", "DE", "buyer");
    let product = product_payload("P")["body"].clone();
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    seller.wait_until_sent();
    seller.call(import("list.xml", EU));
    let ordered = order(&seller.subject("product", "P"), &json!({ "seller": seller.party }));
    buyer.sign("marketplace.ordered.1", ordered, json!({}));
    let screen = json!({ "call": "sanctions-screen", "subject": buyer.subject("order", "O-1") });
    seller.wait_until(&screen, "the hit", |found| found["hits"][0]["reference"] == "EU.9.9");
    assert_eq!(on_home(&seller, "now", "sanctions-hit"), 1);
    assert_eq!(on_home(&buyer, "now", "sanctions-hit"), 0);

    seller.call(import("sdn.csv", SDN));
    let profile = json!({ "name": { "zh": "丹东兰秀贸易有限公司" }, "country": "CN", "identifiers": [],
        "roles": ["buyer"], "visibility": "unlisted" });
    let partner = json!({ "number": "C-1", "profile": profile });
    seller.sign("parties.partner-named.1", partner, json!({}));
    let count = |found: &Value| found["hits"].as_array().unwrap().len();
    let all = json!({ "call": "sanctions-screen" });
    seller.wait_until(&all, "the sealed partner's hit", |found| count(found) == 2);

    let office = network.join("Zollamt", "DE", "authority");
    network.vote(&office.party, "authority");
    office.call(import("sdn.csv", SDN));
    let plan = json!({ "number": "S", "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "legs": [{ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
    let sign_warned = |kind: &str, body: Value, private: Value| {
        let review = json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }], "private": [private] });
        let review = seller.wait_until(&review, kind, |review| review["problems"] == json!([]));
        assert!(sign_despite_hits(&seller, &review) > 0, "{kind}");
        seller.wait_until_sent();
    };
    sign_warned("logistics.shipment-planned.1", plan, json!({}));
    let line = json!({ "product": seller.subject("product", "P"), "tariff": "6302310090", "origin": "CN",
        "description": "Cotton bed linen", "quantity": pieces(100), "net_grams": 100_000, "gross_grams": 110_000,
        "procedures": [], "identifiers": {}, "certificates": [] });
    let filing = json!({ "number": "F", "shipment": seller.subject("shipment", "S"), "declaration": {
        "regime": "eu-h1", "authority": office.party, "transport_document": "CIM-1", "packages": 5,
        "gross_grams": 110_000, "lines": [line], "rules": "eu-2026-11-01" } });
    let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [200_000] },
        "persons": { "consignee": { "name": "Juri Subrilow", "number": "DE1234567" } } });
    sign_warned("customs.filed.1", filing, private);
    let screen = json!({ "call": "sanctions-screen", "subject": seller.subject("filing", "F") });
    office.wait_until(&screen, "the declared consignee's hit", |found| {
        found["hits"][0]["reference"] == "37"
    });
}

/// Imports a sheet that may name listed firms, as one that came before the lists.
fn import_before_lists(firm: &Machine, kind: &str, text: &str) {
    for list in firm.call(json!({ "call": "sanctions-screen", "names": [] }))["lists"]
        .as_array()
        .unwrap()
    {
        firm.call(json!({ "call": "sanctions-remove", "list": list["name"] }));
    }
    import_sheet(firm.app(), kind, text);
    firm.call(import("sdn.csv", SDN));
    firm.call(import("list.xml", EU));
}

fn import_sheet(app: &App, kind: &str, text: &str) {
    let seen = run::preview(app, "a.csv", text.as_bytes(), Some(kind));
    assert_eq!(run::import(app, &seen, json!([]))["report"]["refused"], json!([]));
}

fn firm_with_lists() -> Machine {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    firm.call(import("sdn.csv", SDN));
    firm.call(import("list.xml", EU));
    sign(firm.app(), product_payload("P"));
    firm
}

/// The entries that a subject hits, sorted.
fn entries_hit(firm: &Machine, subject: Option<String>) -> Vec<String> {
    let found = firm.call(json!({ "call": "sanctions-screen", "subject": subject }));
    let hits = found["hits"].as_array().unwrap().iter();
    let mut entries: Vec<String> = hits.map(|hit| hit["reference"].as_str().unwrap().to_owned()).collect();
    entries.sort();
    entries
}

/// Signs a review, which takes `despite_sanctions` if it warns of a hit. Returns the number of warnings.
fn sign_despite_hits(firm: &Machine, review: &Value) -> usize {
    let warnings = review.to_string().matches("consequence.sanctions-hit").count();
    let mut request = json!({ "call": "sign", "review": review["review"], "draft": null });
    if warnings > 0 {
        assert_eq!(call_error_code(firm.app(), request.clone()), "sanctions.open-hit");
        request["despite_sanctions"] = json!(true);
    }
    firm.call(request);
    warnings
}

#[test]
fn every_firm_named_on_a_shipment_is_screened() {
    let firm = firm_with_lists();
    let import_with = |number: &str, column: &str, text: &str| {
        let row = format!("{number};Maker;Shop;CNSHG;DEHAM;sea;{text}");
        let sheet = format!("Shipment;Shipper;Consignee;From;To;Mode;{column}\n{row}\n");
        import_before_lists(&firm, "shipments", &sheet);
        entries_hit(&firm, Some(firm.subject("shipment", number)))
    };
    assert_eq!(import_with("S1", "Carrier", "Dandong Lanxiu Trade"), ["36"]);
    assert_eq!(import_with("S2", "Customer", "Juri Subrilow"), ["37"]);
    assert_eq!(entries_hit(&firm, None), ["36", "37"]);
    assert!(import_with("S2", "Customer", "Weber").is_empty());
    assert_eq!(entries_hit(&firm, None), ["36"]);
    let address = "Wolkenbrück Maschinen GmbH, Halle 7, Tor West, Am Alten Hafen 12, 20457 Hamburg, Germany";
    for (number, column) in [
        ("S3", "Notify party"),
        ("S4", "Delivery address"),
        ("S5", "Pickup address"),
    ] {
        assert_eq!(import_with(number, column, address), ["EU.9.9"], "{column}");
    }
    let mut edit = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", "S2") }))["amendment"].take();
    for (carrier, is_listed) in [("Maersk", false), ("Dandong Lanxiu Trade", true)] {
        edit["body"]["details"]["carrier"] = json!(carrier);
        assert_eq!(
            is_warned(&firm, "logistics.shipment-amended.1", &edit["body"]),
            is_listed
        );
    }
    let shipments = ["S1", "S2"].map(|number| firm.subject("shipment", number));
    let delayed = json!({ "shipments": shipments, "action": { "edit": { "eta": "2099-01-05T22:59:59.999Z" } } });
    assert_eq!(
        firm.call(json!({ "call": "bulk-sign", "input": delayed }))["changed"],
        2
    );
    let input = json!({ "shipments": shipments, "action": { "edit": { "carrier": "Dandong Lanxiu Trade" } } });
    let preview = firm.call(json!({ "call": "bulk-preview", "input": input }));
    assert_eq!(
        preview["sanctions"][0]["values"]["screened"], "Dandong Lanxiu Trade",
        "{preview}"
    );
    assert_eq!(preview["sanctions"][1], Value::Null);
    let mut request = json!({ "call": "bulk-sign", "input": input });
    assert_eq!(call_error_code(firm.app(), request.clone()), "sanctions.open-hit");
    request["despite_sanctions"] = json!(true);
    assert_eq!(firm.call(request)["changed"], 1);
}

#[test]
fn the_delivery_address_and_notify_party_of_an_order_are_screened() {
    let firm = firm_with_lists();
    let sheet = "Order No,Customer,SKU,Qty,Incoterm,Delivery date\nO-0,Weber,P,5,EXW,2099-01-01\n";
    import_sheet(firm.app(), "orders", sheet);
    let buyer = firm.call(json!({ "call": "open", "subject": firm.subject("order", "O-0") }))["view"]["buyer"].take();
    let sides = json!({ "buyer": buyer, "seller": { "party": firm.party } });
    let payload =
        json!({ "kind": "marketplace.order-entered.1", "body": order(&firm.subject("product", "P"), &sides) });
    let terms = json!({ "ship_to": { "name": "Dandong Lanxiu Trade", "address": "Road 1" },
        "notify": { "name": "Juri Subrilow", "address": "Road 2" } });
    let review = firm.call(json!({ "call": "review", "payloads": [payload], "private": [{ "terms": terms }] }));
    assert_eq!(sign_despite_hits(&firm, &review), 2);
    import_sheet(
        firm.app(),
        "lots",
        "Lot number,SKU,Quantity,Country of origin\nL-1,P,5,CN\n",
    );
    import_before_lists(
        &firm,
        "packing",
        "Order No,Shipment No.,Item No.,CTNS,Qty,Country of origin,From,To,Mode\nO-1,S,P,1,5,CN,CNSHG,DEHAM,sea\n",
    );
    for subject in [
        Some(firm.subject("order", "O-1")),
        Some(firm.subject("shipment", "S")),
        None,
    ] {
        assert_eq!(entries_hit(&firm, subject), ["36", "37"]);
    }
}

#[test]
fn an_invoice_to_a_listed_buyer_is_stopped_and_its_payments_are_warned_of() {
    let firm = firm_with_lists();
    let sheet = "Order No,Customer,SKU,Qty,Unit price,Incoterm,Delivery date\nO-1,Dandong Lanxiu Trade,P,5,$10,EXW,2099-01-01\n";
    import_before_lists(&firm, "orders", sheet);
    let order = firm.subject("order", "O-1");
    let invoice = firm.subject("invoice", "I-1");
    let receive = |about: &str| {
        let review = firm.call(json!({ "call": "payment-review", "input": { "about": about, "amount": 1_000 } }));
        assert!(review.to_string().contains("consequence.sanctions-hit"), "{review}");
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    };
    receive(&order);
    let review = firm.call(json!({ "call": "billing-review", "input": { "about": order, "number": "I-1" } }));
    assert_eq!(sign_despite_hits(&firm, &review), 1);
    receive(&invoice);
    assert_eq!(entries_hit(&firm, Some(invoice)), ["36"]);
}

#[test]
fn a_control_character_in_a_name_is_no_damage() {
    let file = read("Name\nLan\u{92}an Trade\nSubrex\u{1f}Oil\n".as_bytes()).unwrap();
    let names: Vec<&str> = file.entries.iter().map(|entry| entry.names[0].as_str()).collect();
    assert_eq!(names, ["Lan an Trade", "Subrex Oil"]);
    assert_eq!(
        read(b"\xef\xbb\xbfName\nLan\xffan\n").unwrap_err().code,
        "import.encoding"
    );
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn the_consolidated_screening_list_is_read() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let text = std::fs::read_to_string(std::path::Path::new(&corpus).join("sanctions-more/csl.csv")).unwrap();
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(call_ok(&app, import("csl.csv", &text))["entries"], 115);
    let found = hits(&app, "Gui'an New District Huawei Investment");
    assert!(found[0]["entry"].as_str().unwrap().starts_with("Gui an New District"));
}

#[test]
fn a_list_that_lost_its_entries_is_an_error_until_it_is_imported_again() {
    use customs::sanctions::query::{LISTS_NAMESPACE, entries_key};
    let firm = firm_with_lists();
    let workspace = firm.app().workspace().unwrap();
    import_sheet(firm.app(), "partners", "Company,Country\nWeber,DE\n");
    // The import has indexed the lists. A new revision is read from the store again.
    firm.call(import("sdn.csv", SDN));
    workspace
        .local_store
        .delete(LISTS_NAMESPACE, &entries_key("OFAC SDN"))
        .unwrap();
    let screen = json!({ "call": "sanctions-screen", "names": ["Juri Subrilow"] });
    assert_eq!(call_error_code(firm.app(), screen), "sanctions.damaged");
    assert_eq!(on_home(&firm, "now", "sanctions-damaged"), 1);
    firm.call(import("sdn.csv", SDN));
    assert_eq!(hits(firm.app(), "Juri Subrilow").len(), 1);
}

#[test]
fn a_workbook_is_read_whole_or_not_at_all() {
    let with_sheets = |count: usize| {
        let mut book = rust_xlsxwriter::Workbook::new();
        for at in 0..count {
            let name = format!("Orchid {at}");
            book.add_worksheet()
                .write_column(0, 0, ["Name", name.as_str()])
                .unwrap();
        }
        read(&book.save_to_buffer().unwrap())
    };
    assert_eq!(with_sheets(9).unwrap().entries.len(), 9);
    assert_eq!(with_sheets(65).unwrap_err().code, "import.too-many-sheets");
}
