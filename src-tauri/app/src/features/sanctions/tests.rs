//! Tests the import of sanctions lists, and where their hits appear. All listed names are invented.

use super::read::read;
use crate::App;
use crate::core::convert::{decode_base64, encode_base64};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign};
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
    let list: String = (0..super::background::FEW_NAMES).map(line).collect();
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
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let line = json!({ "product": seller.subject("product", "P"), "tariff": "6302310090", "origin": "CN",
        "description": "Cotton bed linen", "quantity": pieces(100), "net_grams": 100_000, "gross_grams": 110_000,
        "procedures": [], "identifiers": {}, "certificates": [] });
    let filing = json!({ "number": "F", "shipment": seller.subject("shipment", "S"), "declaration": {
        "regime": "eu-h1", "authority": office.party, "transport_document": "CIM-1", "packages": 5,
        "gross_grams": 110_000, "lines": [line], "rules": "eu-2026-11-01" } });
    let private = json!({ "values": { "currency": "EUR", "freight": 0, "lines": [200_000] },
        "persons": { "consignee": { "name": "Juri Subrilow", "number": "DE1234567" } } });
    seller.sign("customs.filed.1", filing, private);
    let screen = json!({ "call": "sanctions-screen", "subject": seller.subject("filing", "F") });
    office.wait_until(&screen, "the declared consignee's hit", |found| {
        found["hits"][0]["reference"] == "37"
    });
}
