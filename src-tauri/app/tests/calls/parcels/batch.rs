//! Shipping a selection, tracking numbers and confirmations.

use super::fixtures::{ShopFixture, consumer};
use crate::testing::sign;
use crate::testing::trade::place;
use crate::testing::workbooks::xlsx;
use base::convert::{decode_base64, encode_base64};
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use trade::consumers::types::{ParcelStage, ShopSale};
use workspace::query::days::day_of;
use workspace::query::names::number_of;

fn ship(firm: &ShopFixture, orders: &[Subject], make_lots: bool) -> Value {
    firm.call(json!({ "call": "parcels-ship", "orders": orders, "make_lots": make_lots }))
}

fn packed(firm: &ShopFixture, order: &Subject) -> Vec<String> {
    let contents = parcels::packed::contents(&firm.workspace().pending(), &firm.read(order)).unwrap();
    contents
        .iter()
        .map(|content| format!("{} {}", content.quantity.value, number_of(&content.lot)))
        .collect()
}

fn left_out(reply: &Value) -> Vec<&str> {
    let problems = reply["problems"].as_array().unwrap().iter();
    let mut numbers: Vec<&str> = problems.map(|problem| problem["number"].as_str().unwrap()).collect();
    numbers.sort_unstable();
    numbers
}

#[test]
fn oldest_orders_get_oldest_lots_and_no_lot_is_made_unasked() {
    let firm = ShopFixture::new();
    firm.lot("OLD", "LAMP", 3, 30);
    let mut unpaid = firm.sale("#12", &[("LAMP", 1)]);
    unpaid.is_paid = false;
    let orders = [
        firm.order("#10", &[("LAMP", 1), ("LAMP", 1)]),
        firm.order("#9", &[("LAMP", 2)]),
        firm.order("#11", &[("CABLE", 100), ("LAMP", 104)]),
        firm.enter(&unpaid, &consumer("Jan Novak")),
    ];
    let preview = firm.call(json!({ "call": "parcels-ship-preview", "orders": orders }));
    assert_eq!(ship(&firm, &orders, false), preview);
    assert_eq!(left_out(&preview), ["#11", "#12"]);
    assert_eq!(packed(&firm, &orders[1]), ["2 OLD"]);
    assert_eq!(packed(&firm, &orders[0]), ["1 OLD", "1 LAMP-1"]);
    let number = systems::view::Row::from_subject(&orders[0]).number;
    let found = firm.call(json!({ "call": "search", "text": number.to_lowercase(), "limit": 20 }));
    assert_eq!(found["rows"][0]["subject"], json!(orders[0]));

    assert_eq!(
        ship(&firm, &orders, true)["shipped"],
        json!([]),
        "the new lot has no origin"
    );
    let mut edit = firm.call(json!({ "call": "open", "subject": firm.subject("product", "LAMP") }))["amendment"].take();
    edit["body"]["reason"] = json!("Origin");
    let review = firm.call(json!({ "call": "review", "payloads": [edit], "private": [{ "origin": "CN" }] }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    assert_eq!(ship(&firm, &orders, true)["shipped"], json!([orders[2]]));
    let lots = packed(&firm, &orders[2]);
    assert_eq!(lots[..2], ["100 CABLE-1", "99 LAMP-1"]);
    assert!(lots[2].starts_with("5 "), "{lots:?}");
}

#[test]
fn a_batch_warns_once_of_a_concern_that_its_parcels_share() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2", "#3"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let preview = json!({ "call": "parcels-ship-preview", "orders": orders });
    assert_eq!(firm.call(preview.clone())["concerns"], Value::Null);
    let lot = firm.subject("lot", "LAMP-1");
    let warning = json!({ "about": lot, "topic": "serial-warnings", "value": { "copied": ["7"] }, "travels": false });
    sign(
        &firm.app,
        json!({ "kind": "supply-chain.published.1", "body": warning }),
    );

    let concerns = firm.call(preview)["concerns"].take();
    assert_eq!(concerns.as_array().map(Vec::len), Some(1));
    assert_eq!(concerns[0]["code"], "consequence.concern-counterfeit");
    assert_eq!(concerns[0]["values"], json!({ "subject": lot, "number": "LAMP-1" }));
    assert_eq!(ship(&firm, &orders, false)["shipped"], json!(orders));
}

#[test]
fn blocked_lots_are_neither_packed_nor_replaced_by_a_new_one() {
    let firm = ShopFixture::new();
    let [recalled, failed, expired] = ["RECALLED", "FAILED", "EXPIRED"].map(|number| firm.lot(number, "LAMP", 5, 30));
    let days_ago = |days: i64| firm.workspace().clock.now().plus_millis(-days * DAY_MILLIS);
    let recall = json!({ "about": [recalled], "hazard": "serious", "reason": { "en": "Overheats" }, "instruction": { "en": "Unplug it" } });
    sign(&firm.app, json!({ "kind": "supply-chain.recalled.1", "body": recall }));
    let at = json!({ "time": days_ago(20), "zone": "+08:00" });
    let certificate = json!({ "standard": "EN 60598", "number": "7", "issuer": "Lab", "valid_from": days_ago(25), "valid_until": days_ago(2) });
    for body in [
        json!({ "about": failed, "outcome": "failed", "at": at }),
        json!({ "about": expired, "outcome": "passed", "at": at, "certificate": certificate }),
    ] {
        sign(&firm.app, json!({ "kind": "supply-chain.inspected.1", "body": body }));
    }
    let orders = [
        firm.order("#1", &[("LAMP", 100)]),
        firm.order("#2", &[("LAMP", 1), ("CABLE", 101)]),
    ];
    let reply = ship(&firm, &orders, true);
    assert_eq!(left_out(&reply), ["#2"]);
    assert_eq!(packed(&firm, &orders[0]), ["100 LAMP-1"]);
    assert!(
        reply["shortages"][1]["text"]
            .as_str()
            .unwrap()
            .contains("EXPIRED, FAILED, RECALLED")
    );
    let cables =
        goods::supply_chain::stock_books::stock::on_hand(&firm.workspace(), [&firm.subject("product", "CABLE")]);
    assert_eq!(cables.unwrap().len(), 1);
}

#[test]
fn two_clerks_ship_once_and_unshipping_frees_the_goods() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#1-2"].map(|number| firm.order(number, &[("LAMP", 50)]));
    let count = || ship(&firm, &orders, true)["shipped"].as_array().unwrap().len();
    std::thread::scope(|scope| {
        let colleague = scope.spawn(count);
        assert_eq!(count() + colleague.join().unwrap(), 2);
    });
    let reply = firm.call(json!({ "call": "parcels-unship", "orders": orders }));
    assert_eq!(reply["unshipped"], json!(orders), "{reply}");
    assert_eq!(firm.read(&orders[0]).stage, ParcelStage::ToShip);
    assert_eq!(count(), 2);
    for order in &orders {
        assert_eq!(packed(&firm, order), ["50 LAMP-1"]);
    }
}

#[test]
fn doubtful_numbers_are_refused_and_wrong_ones_are_replaced_on_request() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2", "#3", "#4", "#5", "#6"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let read = |sheet: &str, replace: bool| {
        firm.call(json!({ "call": "parcels-numbers", "content": encode_base64(sheet.as_bytes()), "replace": replace }))
    };
    let numbers = || [0, 1].map(|at| firm.read(&orders[at]).numbers.tracking.unwrap_or_default());
    let sheet = "云途订单;;\n客户单号;运单号;跟踪号\n1;yt 2600 01;'00340434161094042557\nLUMA-2;;RR473124829CN\n#3;3,40434E+17;\n\
        #4;RR473124820CN;\n#5;YT260005;\n#6;YT260005;\n#7;YT260007;\n";
    assert_eq!(left_out(&read(sheet, false)), ["#3", "#4", "#5", "#6", "#7"]);
    assert_eq!(numbers(), ["YT260001", "RR473124829CN"]);
    assert_eq!(
        firm.read(&orders[0]).numbers.last_mile_tracking.unwrap(),
        "00340434161094042557"
    );
    assert_eq!(read(sheet, false)["unchanged"], 2);

    let swapped = "#1,RR473124829CN\n#2,YT260001\n";
    assert_eq!(read(swapped, false)["conflicts"], 2);
    assert_eq!(numbers(), ["YT260001", "RR473124829CN"]);
    read(swapped, true);
    assert_eq!(numbers(), ["RR473124829CN", "YT260001"]);

    let slip = format!("https://luma.example/parcel/{}/", firm.read(&orders[0]).sale.page_token);
    let entries = json!([{ "order": slip, "tracking": "YT260001" }, { "order": "#3", "tracking": "LUMA-4" }]);
    let reply = firm.call(json!({ "call": "parcels-numbers", "entries": entries, "replace": true }));
    assert_eq!(left_out(&reply), ["#3"]);
    assert_eq!(numbers(), ["YT260001", ""]);
}

#[test]
fn each_shop_gets_its_own_confirmation() {
    let mut firm = ShopFixture::new();
    let mut orders = vec![firm.order("#1", &[("LAMP", 1)]), firm.order("#2", &[("LAMP", 1)])];
    (firm.shop.code, firm.shop.name, firm.shop.platform) = ("AMZ".into(), "Amazon".into(), "amazon".into());
    let (partner, changes) = trade::consumers::new_shop(&firm.workspace(), &firm.shop).unwrap();
    firm.sign(changes);
    firm.partner = partner;
    let mut sale = firm.sale("1", &[("LAMP", 2), ("CABLE", 1)]);
    (sale.lines[0].line_id, sale.lines[1].line_id) = (Some("071".into()), Some("072".into()));
    orders.push(firm.enter(&sale, &consumer("Jan Novak")));

    let entries = json!([{ "order": "1", "tracking": "YT260009" }, { "order": "LUMA-1", "tracking": "YT260001", "carrier": "=A,B" }]);
    assert_eq!(
        left_out(&firm.call(json!({ "call": "parcels-numbers", "entries": entries }))),
        ["1"]
    );
    ship(&firm, &orders, false);
    firm.call(json!({ "call": "parcels-numbers", "entries": [entries[0]], "shop": firm.partner }));

    let reply = firm.call(json!({ "call": "parcels-confirmation", "orders": orders, "carrier": "dhl" }));
    assert_eq!(left_out(&reply), ["#2"]);
    let rows = |shop: &str, order: &Subject| {
        let file = reply["files"]
            .as_array()
            .unwrap()
            .iter()
            .find(|file| file["shop"] == shop)
            .unwrap();
        let text = String::from_utf8(decode_base64(file["file"]["content"].as_str().unwrap(), "").unwrap()).unwrap();
        let day = day_of(firm.read(order).shipped_at.unwrap()).to_string();
        Vec::from_iter(text.lines().skip(1).map(|line| line.replace(&day, "DAY")))
    };
    assert_eq!(rows("Luma Home", &orders[0]), ["#1,YT260001,\"'=A,B\",DAY"]);
    assert_eq!(
        rows("Amazon", &orders[2]),
        [
            "1\t071\t2\tDAY\tDHL\t\tYT260009\tStandard",
            "1\t072\t1\tDAY\tDHL\t\tYT260009\tStandard"
        ]
    );
}

#[test]
fn none_of_several_numbers_is_chosen() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2", "#3", "#4"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let sheet = "Order number,Tracking number,Tracking number 2,Last mile number\n#1,YT2600000001 YT2600000002,,\n\
        #2,YT260003,YT260004,\n#3,YT260005,,LM260001\n#3,YT260005,,LM260002\n#4,YT260006,,LM260003\n#4,YT260006,,\n";
    let reply = firm.call(json!({ "call": "parcels-numbers", "content": encode_base64(sheet.as_bytes()) }));
    assert_eq!(left_out(&reply), ["#1", "#2", "#3"]);
    assert_eq!(firm.read(&orders[3]).numbers.last_mile_tracking.unwrap(), "LM260003");
    firm.call(json!({ "call": "parcels-mark", "orders": [orders[0]], "mark": "cancelled" }));
    let reply =
        firm.call(json!({ "call": "parcels-numbers", "content": encode_base64(b"#1,YT260008\n#2,YT260009\n") }));
    assert_eq!(
        json!([reply["warnings"][0]["number"], reply["warnings"][1]]),
        json!(["#1", null])
    );
}

#[test]
fn hidden_tracking_numbers_are_not_taken() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let sheet = "Order number|!!Waybill|Tracking number\n#1|YT260001|YT260002\n!#2|YT260003|YT260004";
    let content = encode_base64(&xlsx(&[("Labels", sheet)]));
    let reply = firm.call(json!({ "call": "parcels-numbers", "content": content }));
    assert_eq!(left_out(&reply), ["#2"]);
    assert_eq!(firm.read(&orders[0]).numbers.tracking.unwrap(), "YT260002");
}

pub(super) fn further(firm: &ShopFixture, parts: &Value, is_replacement: bool) -> Vec<Subject> {
    let mut reply = firm.call(json!({ "call": "parcels-further", "parts": parts, "is_replacement": is_replacement }));
    serde_json::from_value(reply["orders"].take()).unwrap()
}

#[test]
fn an_order_is_shipped_in_parts_and_stays_one_sale() {
    let firm = ShopFixture::new();
    let first = [firm.order("#1", &[("LAMP", 2), ("CABLE", 101)])];
    let sale = firm.read(&first[0]).sale;
    let split = |lines: Value| further(&firm, &json!([{ "order": first[0], "lines": lines }]), false);
    assert_eq!(
        [split(json!([[0, 3]])).len(), split(json!([[0, 2], [1, 101]])).len()],
        [0, 0]
    );
    let rejoin = |orders: &[Subject]| firm.call(json!({ "call": "parcels-rejoin", "orders": orders }));
    let reply = rejoin(&split(json!([[0, 1]])));
    assert_eq!(reply["orders"], json!(first), "{reply}");

    let cables = further(&firm, &ship(&firm, &first, false)["short_parts"], false);
    let lamp = split(json!([[0, 1]]));
    ship(&firm, &[first[0].clone(), lamp[0].clone()], false);
    assert_eq!([packed(&firm, &first[0]), packed(&firm, &lamp[0])], [["1 LAMP-1"]; 2]);
    assert_eq!(left_out(&rejoin(&cables)), ["#1-P3"]);
    let known = firm.read(&first[0]);
    let part = firm.read(&lamp[0]).sale;
    assert_eq!((&known.sale, part.amounts.total, part.lines[0].net), (&sale, 0, 2_000));

    firm.call(json!({ "call": "parcels-numbers", "entries": [{ "order": "#1-P4", "tracking": "YT260001" }] }));
    let reply = firm.call(json!({ "call": "parcels-confirmation", "orders": lamp, "carrier": "云途物流" }));
    let file = decode_base64(reply["files"][0]["file"]["content"].as_str().unwrap(), "").unwrap();
    assert!(String::from_utf8(file).unwrap().contains("\n#1,YT260001,YunExpress"));

    let waiting = || firm.call(json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } }));
    assert_eq!(waiting(), json!(cables));
    let cancelled = ShopSale {
        is_cancelled: true,
        ..sale
    };
    firm.sign(trade::consumers::update(&firm.workspace().pending(), &known, &cancelled, None).unwrap());
    assert_eq!(waiting(), json!([]));
}

#[test]
fn a_lost_parcel_is_sent_again_once_and_refunded_on_its_order() {
    let firm = ShopFixture::new();
    let first = [firm.order("#1", &[("LAMP", 2)])];
    let resend = || further(&firm, &json!([{ "order": first[0] }]), true);
    let lost = || firm.call(json!({ "call": "parcels-select", "filter": { "status": "to-settle" } }));
    assert!(resend().is_empty());
    ship(&firm, &first, false);
    firm.call(json!({ "call": "parcels-set-status", "orders": first, "status": "lost" }));
    firm.call(json!({ "call": "parcels-mark", "orders": resend(), "mark": "cancelled" }));
    assert_eq!(lost(), json!(first));
    let again = resend();
    assert_eq!((resend().len(), lost()), (0, json!([])));
    ship(&firm, &again, false);
    assert_eq!(packed(&firm, &again[0]), ["2 LAMP-1"]);
    firm.call(json!({ "call": "parcel-return", "order": again[0], "entry": {}, "booked": 0 }));
    assert_eq!(firm.read(&first[0]).sale.refunded(), 5_236);
}

#[test]
fn list_and_confirmation_tell_parts_from_replacements() {
    let mut firm = ShopFixture::new();
    (firm.shop.name, firm.shop.code, firm.shop.platform) = ("Woo".into(), "WOO".into(), "woocommerce".into());
    let (partner, changes) = trade::consumers::new_shop(&firm.workspace(), &firm.shop).unwrap();
    firm.sign(changes);
    firm.partner = partner;
    let first = [firm.order("#1", &[("LAMP", 5)])];
    let part = further(&firm, &json!([{ "order": first[0], "lines": [[0, 2]] }]), false);
    ship(&firm, &first, false);
    firm.call(json!({ "call": "parcels-numbers", "entries": [{ "order": "#1", "tracking": "YT260001" }] }));
    let confirm = |ending: &[u8]| {
        let reply = firm.call(json!({ "call": "parcels-confirmation", "orders": first, "carrier": "DHL" }));
        let file = decode_base64(reply["files"][0]["file"]["content"].as_str().unwrap(), "").unwrap();
        assert!(file.ends_with(ending));
        reply["warnings"].to_string()
    };
    assert!(confirm(b",2\r\n").contains("2 × lamp"));
    ship(&firm, &part, false);
    let again = further(&firm, &json!([{ "order": first[0] }]), true);
    further(&firm, &json!([{ "order": again[0], "lines": [[0, 1]] }]), false);
    assert_eq!(confirm(b",1\r\n"), "[]");

    let list = firm.call(json!({ "call": "parcels-list", "filter": { "sort": "number" }, "offset": 0, "limit": 9 }));
    let rows = list["rows"].as_array().unwrap().iter();
    assert_eq!(
        Value::from_iter(rows.map(|row| json!([row["role"], row["goods"][0]["quantity"]]))),
        json!([["replaced", 3], ["part", 2], ["replacement", 2], ["replacement", 1]])
    );
}

#[test]
fn an_expired_lot_is_not_shipped() {
    let firm = ShopFixture::new();
    let lot = firm.lot("GONE", "LAMP", 2, 30);
    let review =
        firm.call(json!({ "call": "review-lot-correction", "lot": lot, "details": { "expires": "2020-01-31" } }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let orders = [firm.order("#1", &[("LAMP", 100)]), firm.order("#2", &[("LAMP", 2)])];
    let reply = ship(&firm, &orders, false);
    assert_eq!(reply["shipped"], json!([orders[0]]));
    assert_eq!(left_out(&reply), ["#2"]);
    assert!(reply["shortages"].to_string().contains("lot GONE"), "{reply}");
}

#[test]
fn nothing_is_shipped_for_a_shop_with_an_open_sanctions_hit() {
    let firm = ShopFixture::new();
    let orders = [firm.order("#1", &[("LAMP", 1)])];
    let list = encode_base64(format!("Name,Programme\n{},TEST\n", firm.shop.name).as_bytes());
    firm.call(json!({ "call": "sanctions-import", "file": "denied.csv", "content": list }));
    let reply = ship(&firm, &orders, false);
    assert_eq!(reply["shipped"], json!([]));
    assert!(reply["problems"].to_string().contains("sanctions clear"), "{reply}");
    let hit = firm.call(json!({ "call": "sanctions-screen", "names": [firm.shop.name] }))["hits"][0]["id"].take();
    firm.call(json!({ "call": "sanctions-clear", "hit": hit, "note": "Our own shop" }));
    assert_eq!(ship(&firm, &orders, false)["shipped"], json!(orders));
}

#[test]
fn a_shortage_says_that_single_items_are_not_taken() {
    let firm = ShopFixture::new();
    let lot = firm.lot("NUMBERED", "LAMP", 1, 2);
    let at = json!({ "time": firm.workspace().clock.now(), "zone": "+08:00" });
    let body = json!({ "serial": "1", "product": firm.subject("product", "LAMP"), "lot": lot, "at": at,
        "place": place("Shenzhen", "CNSZX") });
    sign(&firm.app, json!({ "kind": "supply-chain.serial-made.1", "body": body }));
    let orders = [firm.order("#1", &[("LAMP", 101), ("CABLE", 101)])];
    for make_lots in [false, true] {
        let shortages = ship(&firm, &orders, make_lots)["shortages"].to_string();
        assert_eq!(shortages.matches("serialised items").count(), 1, "{shortages}");
    }
}
