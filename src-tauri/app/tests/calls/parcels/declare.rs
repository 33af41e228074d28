//! Tests customs declarations for a selection.

use super::fixtures::{ShopFixture, consumer};
use crate::testing::call_ok;
use crate::testing::trade::{pieces, place};
use app::App;
use base::convert::{decode_base64, encode_base64};
use customs::data_sets::CustomsFiles;
use customs::packs::Packs;
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use trade::consumers;
use trade::consumers::types::{ParcelNumbers, Shop, ShopSale};

/// The answer to each gap, by the entry's name up to its dot, or by article number and name.
const ANSWERS: &str = "packaging-grams=50;credit-code=91220201MA17XRJF2E;office=5314;exchange=DXPENT0000012345;list=A;\
    carrier=深圳飞达物流有限公司;carrier-code=4403980001;\
    declarant_number=DK12345678;import_office=DK005600;transport_document_type=N740;\
    LAMP code=9405210000;CABLE code=8544421100;elements=0|0|家用|无品牌;LAMP first-unit=台/千克;CABLE first-unit=千克;\
    SHOPIFY ioss=IM2760000742;CBL-15M name=高清线;CBL-15M code=8544421100;CBL-15M first-unit=千克;\
    manufacturer=M-1;rate=0,25;country=410;free-value=1.5;taric=9405214090;incoterm=DAP;border_mode=4";

pub(super) fn track(shop: &ShopFixture, orders: &[Subject], prefix: &str) {
    let change = |(at, order)| {
        let numbers = ParcelNumbers {
            tracking: Some(format!("{prefix}{at:08}")),
            ..ParcelNumbers::default()
        };
        consumers::set_numbers(&shop.read(order), &numbers)
    };
    shop.sign(orders.iter().enumerate().map(change).collect());
}

fn ship(shop: &ShopFixture, sales: &[ShopSale]) -> Vec<Subject> {
    let workspace = shop.workspace();
    let pending = workspace.pending();
    let enter = |sale: &ShopSale| {
        let mut person = consumer("Anna <Weber> & Co");
        match sale.number.as_str() {
            "CANARY" => person.postcode = "35001".to_owned(),
            "HOMELESS" => person.street.clear(),
            _ => {}
        }
        consumers::enter(&pending, &shop.partner, &shop.shop, sale, &person).unwrap()
    };
    sales
        .chunks(20)
        .for_each(|sales| shop.sign(sales.iter().flat_map(enter).collect()));
    let subject = |sale: &ShopSale| consumers::order_subject(&workspace, &shop.shop, &sale.number).unwrap();
    let orders: Vec<Subject> = sales.iter().map(subject).collect();
    assert_eq!(parcels::batch::ship(&workspace, &orders, true).unwrap().problems, []);
    for (at, orders) in orders.chunks(20).enumerate() {
        track(shop, orders, &format!("YT{at}"));
    }
    orders
}

fn preview(shop: &ShopFixture) -> Value {
    shop.call(json!({ "call": "parcels-declare-preview", "orders": null, "mode": "new" }))
}

fn fill_gaps(shop: &ShopFixture) {
    fill_gaps_of(&shop.app);
}

pub(super) fn fill_gaps_of(app: &App) {
    let preview = || {
        call_ok(
            app,
            json!({ "call": "parcels-declare-preview", "orders": null, "mode": "new" }),
        )
    };
    let answers: BTreeMap<&str, &str> = ANSWERS.split(';').filter_map(|pair| pair.split_once('=')).collect();
    let answer = |entry: &Value| {
        let name = entry["name"].as_str()?.split('.').next()?;
        let value = answers
            .get(name)
            .or(answers.get(&*format!("{} {name}", entry["owner"].as_str()?)))?;
        Some(json!({ "about": entry["about"], "name": entry["name"], "value": value }))
    };
    let entries: Vec<Value> = preview()["entries"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(answer)
        .collect();
    call_ok(app, json!({ "call": "parcels-customs-save", "entries": entries }));
    for entry in preview()["entries"].as_array().unwrap() {
        assert!(entry["problem"].is_null() && entry["label"] != entry["name"], "{entry}");
    }
}

fn set(shop: &ShopFixture, about: &Subject, name: &str, value: &str) {
    shop.call(json!({ "call": "parcels-customs-save", "entries": [{ "about": about, "name": name, "value": value }] }));
}

pub(super) fn write(shop: &ShopFixture, orders: &[Subject], mode: &str) -> Value {
    shop.call(json!({ "call": "parcels-declare", "orders": orders, "mode": mode, "archive": false, "export_day": "2027-03-02" }))
}

fn declare(shop: &ShopFixture, orders: &[Subject], mode: &str) -> Value {
    let reply = write(shop, orders, mode);
    shop.call(json!({ "call": "parcels-declare-saved", "written": reply["written"] }));
    reply
}

#[test]
fn a_list_states_the_day_of_export_that_was_given() {
    let shop = ShopFixture::new();
    let orders = ship(&shop, &[shop.sale("#1", &[("LAMP", 1)])]);
    fill_gaps(&shop);
    let undated = json!({ "call": "parcels-declare", "orders": orders, "mode": "new", "archive": false });
    let refusal = shop.app.call(undated).unwrap_err();
    assert_eq!(
        [&refusal["code"], &refusal["field"]],
        ["declaration.export-day", "export_day"]
    );
    let reply = write(&shop, &orders, "new");
    let mut files = reply["files"].as_array().unwrap().iter();
    let list = files
        .find(|file| file["name"].as_str().unwrap().starts_with("CEB603"))
        .unwrap();
    let list = base::convert::decode_base64(list["content"].as_str().unwrap(), "").unwrap();
    assert!(String::from_utf8(list).unwrap().contains("<ceb:ieDate>20270302<"));
}

#[test]
fn the_parts_of_an_order_share_its_freight() {
    let shop = ShopFixture::new();
    let mut orders = vec![shop.order("#1", &[("LAMP", 3)])];
    let part = json!([{ "order": orders[0], "lines": [[0, 1]] }]);
    orders.extend(super::batch::further(&shop, &part, false));
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    track(&shop, &orders, "YT");
    fill_gaps(&shop);
    let waybills = files(&write(&shop, &orders, "new"), "CEB505").concat();
    assert!(
        waybills.contains("freight>2.67<") && waybills.contains("freight>1.33<"),
        "{waybills}"
    );
}

fn put_in_box(shop: &ShopFixture, orders: &[Subject], tracking: &str) {
    let entries = Vec::from_iter(
        orders
            .iter()
            .map(|order| json!({ "order": order, "tracking": tracking })),
    );
    let reply = shop.call(json!({ "call": "parcels-numbers", "entries": entries, "is_edit": true, "share_box": true }));
    assert_eq!(reply["problems"], json!([]));
}

#[test]
fn a_box_is_declared_with_all_its_orders() {
    let shop = ShopFixture::new();
    let sales = [("1", 1), ("2", 2), ("3", 5)].map(|(number, lamps)| shop.sale(number, &[("LAMP", lamps)]));
    let orders = ship(&shop, &sales);
    fill_gaps(&shop);
    let alone = declare(&shop, &orders[1..2], "new")["written"][0]["stated"]["reference"].take();

    put_in_box(&shop, &orders[..2], "BOX000001");
    let late = write(&shop, &orders[..1], "new");
    assert_eq!(exceptions(&late), ["part-of-box 1", "part-of-box 2"]);
    let both = declare(&shop, &orders[..1], "amend");
    assert_eq!([&both["exports"], &both["imports"]], [1, 1]);
    assert_has(&files(&both, "CEB303")[0], &["goodsValue>60<", "freight>8<"]);
    assert_has(
        &files(&both, "CEB603")[0],
        &["grossWeight>1.31<", alone.as_str().unwrap()],
    );
    assert_has(&files(&both, "H7-P")[0], &[">60</ItemChargeAmount>"]);
    assert_eq!(write(&shop, &orders[..2], "new")["exceptions"], json!([]));
    let booking = shop.call(json!({ "call": "parcels-booking", "orders": orders[..2], "force": true }));
    assert_eq!(booking["parcels"], 1);
    if cfg!(target_os = "linux") {
        let papers = shop.call(json!({ "call": "parcels-print", "orders": orders[..2], "papers": ["customs"] }));
        let text = super::papers::read(&shop, &papers, "CN22", super::papers::TEXT);
        assert_eq!(text.matches("May be opened").count(), 1);
        assert_has(&text, &["60.00", "1.310"]);
    }

    declare(&shop, &orders[2..], "new");
    put_in_box(&shop, &orders, "BOX000001");
    assert_eq!(
        exceptions(&write(&shop, &orders, "amend")),
        ["declared-apart 3", "joined-orders 2", "above-limit 2"]
    );

    put_in_box(&shop, &orders[..1], "BOX000002");
    assert_has(
        &files(&write(&shop, &orders[..1], "new"), "CEB303")[0],
        &["goodsValue>20<"],
    );
    crate::testing::read_model::assert_equals_rebuilt(&shop.app);
}

#[test]
fn a_box_with_two_currencies_gets_no_partial_papers() {
    let shop = ShopFixture::new();
    let polish = ShopSale {
        currency: "PLN".to_owned(),
        ..shop.sale("2", &[("LAMP", 1)])
    };
    let orders = ship(&shop, &[shop.sale("1", &[("LAMP", 1)]), polish]);
    put_in_box(&shop, &orders, "BOX000001");
    assert_eq!(
        exceptions(&write(&shop, &orders[..1], "new")),
        ["mixed-box 1", "mixed-box 2"]
    );
    let papers = shop.call(json!({ "call": "parcels-print", "orders": orders[..1], "papers": ["customs"] }));
    assert_eq!(
        json!([papers["files"], papers["problems"][0]["number"]]),
        json!([[], "1"])
    );
}

#[test]
fn swapped_tracking_numbers_outdate_their_declarations() {
    let shop = ShopFixture::new();
    let orders = ship(&shop, &["1", "2"].map(|number| shop.sale(number, &[("LAMP", 1)])));
    fill_gaps(&shop);
    declare(&shop, &orders, "new");
    let open =
        || shop.call(json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 }))["undeclared"].take();
    let entries =
        json!([{ "order": orders[0], "tracking": "YT000000001" }, { "order": orders[1], "tracking": "YT000000000" }]);
    let reply = shop.call(json!({ "call": "parcels-numbers", "entries": entries, "replace": true }));
    assert_eq!(open(), json!({ "changed": 2 }));
    assert_eq!(reply["warnings"].as_array().unwrap().len(), 2);
    assert_has(&shop.call(json!({ "call": "home" })).to_string(), &["parcels-changed"]);
    put_in_box(&shop, &orders, "BOX000001");
    declare(&shop, &orders, "amend");
    assert_eq!(open(), json!({}));
    put_in_box(&shop, &orders[1..], "BOX000002");
    assert_eq!(open(), json!({ "changed": 1, "9610": 1, "h7": 1 }));
}

#[test]
fn refunded_pieces_are_not_declared() {
    let shop = ShopFixture::new();
    let orders = [shop.order("#1", &[("LAMP", 9)])];
    for quantity in [4, 2] {
        let changes = json!({ "lines": [{ "line": 1, "product": "LAMP", "quantity": quantity }] });
        shop.call(json!({ "call": "parcel-edit", "order": orders[0], "changes": changes }));
    }
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    track(&shop, &orders, "YT");
    fill_gaps(&shop);
    let reply = write(&shop, &orders, "new");
    assert_eq!(reply["imports"], 1, "{}", reply["exceptions"]);
    let sold = files(&reply, "CEB303").concat();
    assert!(sold.contains("goodsValue>40"), "{sold}");
    let counts = shop.call(json!({ "call": "parcel", "order": orders[0] }))["counts"][0].take();
    assert_eq!([&counts["sold"], &counts["here"], &counts["refunded"]], [9, 2, 7]);
}

#[test]
fn goods_from_a_warehouse_in_the_eu_are_not_declared() {
    let shop = ShopFixture::new();
    let made = shop.workspace().clock.now().plus_millis(-20 * DAY_MILLIS);
    let body = json!({ "number": "LAMP-EU", "product": shop.subject("product", "LAMP"), "quantity": pieces(2),
        "place": place("Bremen", "DEBRE"), "at": { "time": made, "zone": "+01:00" }, "origin": "CN" });
    crate::testing::sign(&shop.app, json!({ "kind": "supply-chain.lot-made.1", "body": body }));
    let monaco = ShopSale {
        country: "MC".to_owned(),
        ..shop.sale("MONACO", &[("CABLE", 1)])
    };
    let mixed = shop.sale("MIXED", &[("LAMP", 1), ("CABLE", 1)]);
    let orders = ship(&shop, &[shop.sale("BREMEN", &[("LAMP", 1)]), mixed, monaco]);
    fill_gaps(&shop);
    let reply = declare(&shop, &orders, "new");
    assert_eq!(exceptions(&reply), ["inside-eu BREMEN", "partly-inside-eu MIXED"]);
    assert_eq!([&reply["exports"], &reply["imports"]], [2, 2]);
    let on_home = || {
        let home = shop.call(json!({ "call": "home" })).to_string();
        ["parcels-without-9610", "parcels-without-h7"].map(|code| home.contains(code))
    };
    assert_eq!(on_home(), [false, false]);
    let papers = shop.call(json!({ "call": "parcels-print", "orders": [orders[0]], "papers": ["customs"] }));
    assert_eq!(papers["files"], json!([]));

    let lot = shop.subject("lot", "LAMP-EU");
    for (corrected, is_due) in [(place("Ningbo", "CNNGB"), true), (place("Hamburg", "DEHAM"), false)] {
        let review =
            shop.call(json!({ "call": "review-lot-correction", "lot": lot, "details": { "place": corrected } }));
        shop.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        assert_eq!(on_home(), [is_due, is_due], "{corrected}");
        assert_eq!(write(&shop, &orders[..1], "new")["exports"], u8::from(is_due));
    }

    shop.call(json!({ "call": "parcels-sent-from", "orders": [orders[0]], "country": "cn" }));
    assert_eq!(on_home(), [true, true]);
    set(&shop, &Subject::party(&shop.workspace().party()), "scope", "export");
    assert_eq!(on_home(), [true, false]);

    shop.call(json!({ "call": "parcels-unship", "orders": orders[..2], "force": true }));
    let warnings = shop.call(json!({ "call": "parcels-ship", "orders": orders[..2] }))["warnings"].to_string();
    assert_eq!(warnings.matches("two warehouses").count(), 1, "{warnings}");
    assert_eq!(exceptions(&write(&shop, &orders[..1], "new")), ["inside-eu BREMEN"]);
}

#[test]
fn a_parcel_from_china_keeps_its_declarations_when_the_firm_moves_its_stock() {
    let shop = ShopFixture::new();
    let profile = json!({ "name": { "en": "Luma Trading", "zh": "深圳路马贸易有限公司" }, "country": "DE",
        "address": "8 Keji Road, 518057 Shenzhen", "identifiers": [], "roles": ["exporter"] });
    crate::testing::sign(
        &shop.app,
        json!({ "kind": "parties.updated.1", "body": { "profile": profile } }),
    );
    let us = Subject::party(&shop.workspace().party());
    set(&shop, &us, "exporter_country", "CN");
    let orders = ship(&shop, &[shop.sale("#1", &[("LAMP", 1)])]);
    fill_gaps(&shop);
    set(&shop, &us, "exporter_country", "DE");
    let reply = write(&shop, &orders, "new");
    assert_eq!(
        [&reply["exports"], &reply["imports"]],
        [1, 1],
        "{}",
        reply["exceptions"]
    );
}

#[test]
fn two_shops_never_share_an_order_number() {
    let mut shop = ShopFixture::new();
    let mut orders = vec![shop.order("1001", &[("LAMP", 1)])];
    shop.shop = Shop {
        name: "Nova Home".to_owned(),
        code: "NOVA".to_owned(),
        ..shop.shop.clone()
    };
    let (partner, changes) = consumers::new_shop(&shop.workspace(), &shop.shop).unwrap();
    shop.sign(changes);
    shop.partner = partner;
    orders.push(shop.order("1001", &[("LAMP", 1)]));
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    track(&shop, &orders, "YT");
    fill_gaps(&shop);
    let both = files(&write(&shop, &orders, "new"), "CEB303").concat();
    assert_has(&both, &["orderNo>1001<", "orderNo>NOVA-1001<"]);
    declare(&shop, &orders[1..], "new");
    let later = files(&write(&shop, &orders, "amend"), "CEB303").concat();
    assert_has(&later, &["orderNo>LUMA-1001<", "orderNo>1001<"]);
    shop.call(json!({ "call": "parcels-erase", "orders": [orders[1]] }));
    assert_has(
        &files(&write(&shop, &orders[..1], "new"), "CEB303").concat(),
        &["orderNo>LUMA-1001<"],
    );
}

fn choose_h1(shop: &ShopFixture) {
    set(shop, &Subject::party(&shop.workspace().party()), "above-limit", "h1");
    fill_gaps(shop);
}

pub(super) fn files(reply: &Value, prefix: &str) -> Vec<String> {
    let all = reply["files"].as_array().unwrap().iter();
    all.filter(|file| file["name"].as_str().unwrap().starts_with(prefix))
        .map(|file| {
            String::from_utf8_lossy(&decode_base64(file["content"].as_str().unwrap(), "").unwrap()).into_owned()
        })
        .collect()
}

fn exceptions(reply: &Value) -> Vec<String> {
    let of_group = |group: &Value| -> Vec<String> {
        let orders = group["orders"].as_array().unwrap().iter();
        orders
            .map(|order| {
                format!("{} {}", group["cause"], order[1])
                    .replace('"', "")
                    .replace("LUMA-", "")
            })
            .collect()
    };
    reply["exceptions"]
        .as_array()
        .unwrap()
        .iter()
        .flat_map(of_group)
        .collect()
}

fn assert_has(text: &str, parts: &[&str]) {
    parts
        .iter()
        .for_each(|part| assert!(text.contains(part), "{part} in {text}"));
}

#[test]
fn a_parcel_is_declared_once_at_its_intrinsic_value() {
    let shop = ShopFixture::new();
    // 150.00 net, and 183.26 with freight and VAT.
    let orders = ship(&shop, &[shop.sale("1", &[("LAMP", 7), ("CABLE", 2)])]);
    shop.sign(vec![consumers::set_numbers(
        &shop.read(&orders[0]),
        &ParcelNumbers::default(),
    )]);
    // CN22 needs this detail before there is a number.
    assert_has(&preview(&shop).to_string(), &["no-tracking", "packaging-grams"]);
    track(&shop, &orders, "YT0");
    let early = declare(&shop, &orders, "new");
    assert_eq!(
        (exceptions(&early), files(&early, "").len()),
        (vec!["details 1".to_owned(); 2], 0)
    );
    fill_gaps(&shop);
    set(&shop, &shop.subject("product", "LAMP"), "name", "商品");
    assert_eq!(exceptions(&preview(&shop)), ["details 1"]);
    set(&shop, &shop.subject("product", "LAMP"), "name", "台灯");
    // Files that never reach the disk leave the parcel open.
    write(&shop, &orders, "new");
    assert_eq!(preview(&shop)["exports"], 1);
    let first = declare(&shop, &orders, "new");
    assert_eq!(first["exceptions"], json!([]));
    assert_has(&files(&first, "CEB303")[0], &["goodsValue>150<", "freight>4<"]);
    assert_has(
        &files(&first, "CEB603")[0],
        &["tradeMode>9610<", "grossWeight>3.11<", "qty2>2.94<", "appType>1<"],
    );
    assert_has(
        &files(&first, "H7-P")[0],
        &[">140<", ">F48<", ">IM2760000742<", ">940521<", "Anna &lt;Weber&gt;"],
    );
    for texts in [files(&first, "CEB"), files(&first, "H7-P")] {
        let read = CustomsFiles::read(&Vec::from_iter(texts.iter().map(|text| ("", text.as_bytes())))).unwrap();
        assert_eq!(
            (read.parsed.consignments.len(), &read.parsed.deviations),
            (1, &Vec::new())
        );
        let findings = customs::checks::check_with_packs(&read.parsed.consignments[0], Packs::bundled());
        assert!(
            findings
                .iter()
                .all(|one| one.level != customs::checks::FindingLevel::Contradiction),
            "{findings:?}"
        );
    }
    let stored = shop.call(json!({ "call": "parcel-declared", "order": orders[0] }));
    assert!(
        ["Weber", "Dresden", "YT0"]
            .iter()
            .all(|private| !stored.to_string().contains(private))
    );

    assert_eq!(declare(&shop, &orders, "new")["files"], json!([]));
    track(&shop, &orders, "LX");
    assert_eq!(exceptions(&declare(&shop, &orders, "new")), ["changed 1"]);
    let reference = stored["export"]["stated"]["reference"].as_str().unwrap();
    assert_has(
        &files(&declare(&shop, &orders, "amend"), "CEB603")[0],
        &["appType>2<", reference, "LX00000000"],
    );
    assert_eq!(declare(&shop, &orders, "new")["exceptions"], json!([]));
}

#[test]
fn exceptions_stop_only_their_own_declaration() {
    let shop = ShopFixture::new();
    let to = |number, country: &str, lamps| ShopSale {
        country: country.to_owned(),
        ..shop.sale(number, &[("LAMP", lamps)])
    };
    let mut market = ShopSale {
        currency: "PLN".to_owned(),
        ioss: Some("IM4420001201".to_owned()),
        ..shop.sale("MARKET", &[("LAMP", 10), ("CABLE", 2)])
    };
    market.amounts.other = std::mem::take(&mut market.lines[1].net);
    market.amounts.net -= market.amounts.other;
    let sales = [
        to("DEAR", "DE", 8),
        market,
        to("DANE", "DK", 1),
        to("HOMELESS", "DE", 1),
        to("CANARY", "ES", 1),
        to("FAR", "BR", 1),
    ];
    let mut orders = ship(&shop, &sales);
    orders.push(shop.order("WAITING", &[("LAMP", 1)]));
    fill_gaps(&shop);
    let reply = declare(&shop, &orders, "new");
    assert_eq!(
        exceptions(&reply),
        [
            "not-shipped WAITING",
            "address HOMELESS",
            "above-limit DEAR",
            "territory CANARY",
            "outside-eu FAR"
        ]
    );
    assert_eq!([&reply["exports"], &reply["imports"]], [6, 2]);
    assert_has(
        &files(&reply, "H7-P").concat(),
        &[">IM4420001201<", "\"PLN\">200<", "\"PLN\">3<"],
    );
    assert_has(&files(&reply, "CEB303")[0], &["goodsValue>50.75<"]);

    let mark = |order, elsewhere| {
        shop.call(
            json!({ "call": "parcels-customs-mark", "orders": [order], "border": "import", "elsewhere": elsewhere }),
        )
    };
    let sheet = write(&shop, &orders, "broker");
    assert_eq!(["", "for-broker"].map(|name| files(&sheet, name).len()), [1, 1]);
    mark(&orders[0], true);
    mark(&orders[2], false);
    set(&shop, &shop.partner, "vat", "F49");
    assert_eq!(
        exceptions(&preview(&shop)),
        ["territory CANARY", "other-state HOMELESS"]
    );
    let without_ioss = files(&declare(&shop, &orders, "new"), "H7-P").concat();
    assert!(
        without_ioss.contains(">F49<") && !without_ioss.contains("IM27"),
        "{without_ioss}"
    );
}

#[test]
fn a_parcel_above_the_limit_gets_an_h1_without_ioss() {
    let shop = ShopFixture::new();
    let canary = ShopSale {
        country: "ES".to_owned(),
        ..shop.sale("CANARY", &[("LAMP", 8)])
    };
    let orders = ship(&shop, &[shop.sale("1", &[("LAMP", 8)]), canary]);
    choose_h1(&shop);
    let reply = declare(&shop, &orders, "new");
    assert_eq!(exceptions(&reply), ["territory CANARY", "full-declaration 1"]);
    let h1 = files(&reply, "H1-P").concat();
    assert_has(
        &h1,
        &[
            ">H1<",
            ">160</InvoiceAmount>",
            ">164</StatisticalValueAmount>",
            ">AK<",
            ">TRC<",
            ">DAP<",
        ],
    );
    assert!(!h1.contains("IM27") && !h1.contains(">F48<"), "{h1}");
    assert_eq!(exceptions(&preview(&shop)), ["territory CANARY"]);
}

#[test]
fn gross_masses_the_platform_and_alike_goods_are_stated() {
    let shop = ShopFixture::new();
    let body = json!({ "number": "CORD", "name": { "en": "Charging cable", "zh": "充电线" }, "unit": "H87", "hs": "854442", "net_grams": 100 });
    let payload = systems::Payload::ProductDefined(serde_json::from_value(body).unwrap());
    shop.sign(vec![(payload, [("gross_kg".to_owned(), json!("0.15"))].into())]);
    shop.lot("CORD-1", "CORD", 10, 1);
    for (name, value) in [("code", "8544421100"), ("first-unit", "千克")] {
        set(&shop, &shop.subject("product", "CORD"), name, value);
    }
    let orders = ship(&shop, &[shop.sale("1", &[("CORD", 2), ("CABLE", 1)])]);
    fill_gaps(&shop);
    let reply = write(&shop, &orders, "new");
    assert_has(
        &files(&reply, "CEB603")[0],
        &["grossWeight>0.41<", "netWeight>0.26<", "ebpName>Shopify<"],
    );
    assert_eq!(exceptions(&reply), ["alike-items 1"]);
    set(&shop, &shop.subject("product", "CABLE"), "gross-grams", "80");
    assert_has(&files(&write(&shop, &orders, "new"), "H7-P")[0], &[">0.43<"]);

    let cord = shop.subject("product", "CORD");
    let firm = Subject::party(&shop.workspace().party());
    set(&shop, &cord, "description", "USB cable, braided");
    set(&shop, &cord, "manufacturer", "M-2, braided");
    for layout in ["dms", "wco"] {
        set(&shop, &firm, "layout", layout);
        let reply = write(&shop, &orders, "new");
        assert_eq!(reply["exceptions"], json!([]));
        assert_eq!(reply["written"][1]["stated"]["lines"], json!([["854442", "3", "15"]]));
        let h7 = files(&reply, "H7-P").concat();
        assert_eq!(h7.matches("<GovernmentAgencyGoodsItem>").count(), 1);
        assert_has(
            &h7,
            &[">CABLE<", ">CORD<", ">M-1<", ">M-2, braided<", ">15</ItemChargeAmount>"],
        );
    }
    set(&shop, &cord, "description", "");
    set(&shop, &firm, "alike", "code");
    assert_has(
        &files(&write(&shop, &orders, "new"), "H7-P")[0],
        &[">USB cable; Charging cable<"],
    );
}

#[test]
fn a_rejected_parcel_is_open_until_it_is_written_again() {
    let shop = ShopFixture::new();
    let orders = ship(&shop, &["1", "2", "3"].map(|number| shop.sale(number, &[("LAMP", 1)])));
    fill_gaps(&shop);
    declare(&shop, &orders, "new");
    let receipt = |kind: &str, member: &str, number: &str, status: i32| {
        format!(
            "<{kind}Return><{member}>{number}</{member}><returnStatus>{status}</returnStatus>\
            <returnTime>20260301120000{:03}</returnTime><returnInfo>运单YT000000001有误</returnInfo></{kind}Return>",
            status.abs()
        )
    };
    let list = |at: usize, status| {
        let stored = shop.call(json!({ "call": "parcel-declared", "order": orders[at] }));
        receipt(
            "Inventory",
            "copNo",
            stored["export"]["stated"]["reference"].as_str().unwrap(),
            status,
        )
    };
    let read = |receipts: &[String]| {
        let content = encode_base64(format!("<Message>{}</Message>", receipts.concat()).as_bytes());
        shop.call(json!({ "call": "customs-receipts-import", "files": [{ "name": "a.xml", "content": content }] }))
    };
    let open =
        || shop.call(json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 }))["undeclared"].take();
    let inbox = [
        list(0, 100),
        receipt("Logistics", "logisticsNo", "YT000000001", -1),
        receipt("Order", "orderNo", "3", 120),
        list(2, 500),
    ];
    assert_eq!(read(&inbox)["added"], 4);
    assert_eq!(open(), json!({ "9610": 2, "rejected": 2, "held": 1 }));
    assert_has(
        &shop.call(json!({ "call": "home" })).to_string(),
        &["parcels-rejected", "parcels-held"],
    );
    let kept = shop
        .call(json!({ "call": "customs-receipts", "filing": orders[1] }))
        .to_string();
    assert!(kept.contains("有误") && !kept.contains("YT0"), "{kept}");
    assert_eq!(
        exceptions(&declare(&shop, &orders, "new")),
        ["rejected 1", "rejected 2", "held 3"]
    );

    let again = declare(&shop, &orders, "rejected");
    let count = |name| files(&again, name).concat().matches("<ceb:guid>").count();
    assert_eq!(
        (["CEB303", "CEB505", "CEB603"].map(count), files(&again, "H7").len()),
        ([0, 1, 1], 0)
    );
    assert_eq!(read(&inbox)["known"], 4);
    read(&[list(2, 800)]);
    assert_eq!(open(), json!({}));
}

#[test]
fn a_delivered_parcel_stays_undeclared_until_somebody_has_declared_it() {
    let shop = ShopFixture::new();
    let orders = ship(&shop, &["1", "2"].map(|number| shop.sale(number, &[("LAMP", 1)])));
    fill_gaps(&shop);
    shop.call(json!({ "call": "parcels-set-status", "orders": orders, "status": "delivered" }));
    let open =
        || shop.call(json!({ "call": "parcels-list", "filter": {}, "offset": 0, "limit": 1 }))["undeclared"].take();
    assert_eq!(open(), json!({ "9610": 2, "h7": 2 }));
    assert_eq!(preview(&shop)["exports"], 0);
    assert_eq!(exceptions(&declare(&shop, &orders[..1], "new")), ["arrived 1"]);
    shop.call(json!({ "call": "parcels-customs-mark", "orders": [orders[1]], "border": null, "elsewhere": true }));
    assert_eq!(open(), json!({}));
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn a_batch_is_valid_under_the_published_schemas() {
    let shop = ShopFixture::new();
    let validate = |schema: &str, texts: Vec<String>, count: usize| {
        assert_eq!(texts.len(), count);
        let schema = std::path::Path::new(&std::env::var_os("SEALROAD_CORPUS").unwrap()).join(schema);
        let mut xmllint = std::process::Command::new("xmllint");
        xmllint.args(["--noout", "--nonet", "--schema"]).arg(schema);
        for (at, text) in texts.iter().enumerate() {
            let file = shop.folder.0.join(format!("{at}.xml"));
            std::fs::write(&file, text).unwrap();
            xmllint.arg(file);
        }
        let output = xmllint.output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    };
    shop.lot("LAMP-2", "LAMP", 100, 10);
    // One more than a CEB message holds.
    let sale = |at: usize| shop.sale(&at.to_string(), &[("LAMP", 1), ("CABLE", 1)][..=at % 2]);
    let orders = ship(&shop, &Vec::from_iter((0..101).map(sale)));
    fill_gaps(&shop);
    let reply = declare(&shop, &orders, "new");
    assert_eq!(files(&reply, "CEB").concat().matches("<ceb:guid>").count(), 303);
    validate(
        "china-ceb/xsd/海关跨境出口业务节点报文定义202205.xsd",
        files(&reply, "CEB"),
        6,
    );
    validate("wco-denmark/xsd/H7_XSDS/DMS_H7_V1.9.xsd", files(&reply, "H7-P"), 101);
    let dear = ship(&shop, &[shop.sale("DEAR", &[("LAMP", 8), ("CABLE", 1)])]);
    // With the number of the first parcel it would lie in that box.
    track(&shop, &dear, "LX");
    choose_h1(&shop);
    validate(
        "wco-denmark/xsd/H1_XSDS/DMS_H1_V2.3.xsd",
        files(&write(&shop, &dear, "new"), "H1-P"),
        1,
    );
    set(&shop, &Subject::party(&shop.workspace().party()), "layout", "wco");
    validate("wco-hmrc/xsd/all.xsd", files(&write(&shop, &dear, "new"), "H1-P"), 1);
    validate(
        "wco-hmrc/xsd/all.xsd",
        files(&declare(&shop, &orders[..2], "again"), "H7-P"),
        2,
    );
}
