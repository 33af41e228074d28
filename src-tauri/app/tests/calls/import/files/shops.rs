//! Tests the import of web shops' exports.

use super::documents::{assert_accepted, look, note_values, problems, run, with_products};
use super::questions::request;
use super::run::{import, preview};
use super::undo::undo;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};
use std::path::Path;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage};

pub(super) const SHOPIFY: &str = "Name,Email,Financial Status,Fulfillment Status,Cancelled at,Created at,Currency,Subtotal,Shipping,\
Taxes,Total,Discount Amount,Refunded Amount,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Shipping Name,\
Shipping Address1,Shipping Zip,Shipping City,Shipping Country
#1,a@example.com,paid,unfulfilled,,2025-03-01,EUR,47.60,5.95,8.55,53.55,11.90,0.00,2,Lamp,11.90,007,Eva Roth,Weg 1,1067,Dresden,DE
#1,,,,,,,,,,,,,1,Pendant,35.70,L-2,,,,,
#2,b@example.com,pending,unfulfilled,,2025-03-01,EUR,10.00,5.00,1.90,11.90,5.00,0.00,1,Lamp,10.00,007,Eva Roth,Ring 2,50667,Köln,DE
#3,c@example.com,paid,fulfilled,,2025-03-01,EUR,12.00,0.00,2.00,12.00,0.00,0,1,Lamp,12.00,007,Luc Noir,3 rue Neuve,'06000,Nice,FR
";

fn orders(app: &App, number: &str) -> Vec<ConsumerOrder> {
    let workspace = app.workspace().unwrap();
    let found = consumers::by_number(&workspace, number).unwrap();
    let pending = workspace.pending();
    found
        .iter()
        .filter_map(|order| consumers::read(&pending, order).unwrap())
        .collect()
}

#[track_caller]
pub(super) fn order(app: &App, number: &str) -> ConsumerOrder {
    let mut found = orders(app, number);
    assert_eq!(found.len(), 1, "{number}");
    found.remove(0)
}

/// Net, shipping, VAT and total.
fn amounts(app: &App, number: &str) -> [i64; 4] {
    let amounts = order(app, number).sale.amounts;
    [amounts.net, amounts.shipping, amounts.vat, amounts.total]
}

#[test]
fn later_exports_update_orders_and_older_ones_undo_nothing() {
    use ParcelStage::{Cancelled, ShippedElsewhere, ToShip, Unpaid};
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let state = || {
        let stages = ["#1", "#2", "#3"].map(|number| order(&app, number).stage);
        (
            stages,
            order(&app, "#2").consumer.unwrap().street.concat(),
            order(&app, "#3").sale.refunded(),
        )
    };
    let twice = look(&app, "orders", &SHOPIFY.repeat(2), json!({}));
    assert_eq!(twice["report"]["tally"]["refused"], 8);
    let report = run(&app, "orders", SHOPIFY, json!({}));
    assert_accepted(&report, 3);
    assert_eq!(note_values(&report, "import.shop.summary"), ["EUR 65.55"]);
    assert_eq!(amounts(&app, "#1"), [4000, 500, 855, 5355]);
    // Its VAT comes on top, and its discount is free shipping.
    assert_eq!(amounts(&app, "#2"), [1000, 0, 190, 1190]);
    assert_eq!(order(&app, "#1").consumer.unwrap().postcode, "01067");
    let first = ([ToShip, Unpaid, ShippedElsewhere], "Ring 2".to_owned(), 0);
    assert_eq!(state(), first);

    let later = SHOPIFY
        .replace("paid,unfulfilled,", "paid,unfulfilled,2025-03-02")
        .replace("pending", "paid");
    let later = later.replace("Ring 2", "Ring 22").replace("0.00,0,1", "0.00,4.00,1");
    let later = later.replace("1,Lamp,10.00,007", "1,Pendant,10.00,L-2");
    assert_accepted(&run(&app, "orders", &later, json!({})), 3);
    for again in [SHOPIFY, &later, &later.replace("Ring 22", "Ring 2")] {
        assert_accepted(&run(&app, "orders", again, json!({})), 0);
        assert_eq!(
            state(),
            ([Cancelled, ToShip, ShippedElsewhere], "Ring 22".to_owned(), 400)
        );
    }

    undo(&app, 3);
    assert_eq!(state(), first);
    undo(&app, 2);
    assert_eq!(consumers::shops(&app.workspace().unwrap()).unwrap(), []);
    assert_accepted(&run(&app, "orders", &later, json!({})), 3);
    assert_accepted(&run(&app, "orders", SHOPIFY, json!({ "overwrite_all": true })), 3);
    assert_eq!(state(), first);
    undo(&app, 5);
    undo(&app, 4);
    assert_eq!(orders(&app, "#1"), []);
}

#[test]
fn a_second_shop_and_unknown_goods_are_asked_about_once() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", SHOPIFY, json!({}));
    let other = SHOPIFY
        .replace("@example.com", "@example.org")
        .replace("03-01", "04-01");
    let other = other.replace(",007,", ",X-9,").replace(",L-2,", ",,");
    let asked = |options: Value| {
        let report = look(&app, "orders", &other, options)["report"].take();
        assert_eq!(report["tally"], json!({ "waiting": 4 }));
        Value::from_iter(
            report["questions"]
                .as_array()
                .unwrap()
                .iter()
                .map(|question| question["id"].clone()),
        )
    };
    assert_eq!(asked(json!({})), json!(["shop:shopify"]));
    assert_eq!(
        asked(json!({ "defaults": { "shop": "Outlet" } })),
        json!(["shop-product:x-9", "shop-product:pendant"])
    );
    let answers = json!({ "shop:shopify": "Outlet", "shop-product:x-9": "007", "shop-product:pendant": "not-shipped" });
    assert_accepted(&run(&app, "orders", &other, json!({ "answers": answers })), 3);
    assert_eq!(orders(&app, "#1").len(), 2);
    assert_accepted(&run(&app, "orders", &other.replace("#3", "#4"), json!({})), 1);
    assert!(order(&app, "#4").order.as_str().ends_with("OUTLET-4"));
    let wrong = run(&app, "orders", &other, json!({ "defaults": { "shop": "Shopify" } }));
    assert_eq!(problems(&wrong["refused"])[0], "2  import.shop.number-taken Shopify");
}

#[test]
fn marketplaces_exports_are_read_in_german_and_chinese() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let ebay = "Verkaufsprotokollnummer;Bestellnummer;Name des Empfängers;Adresse 1 des Empfängers;Versand nach - Ort;\
        Versand nach - PLZ;Versand nach - Land;Artikelnummer;Bestandseinheit;Anzahl;Verkauft für;Verpackung und Versand;\
        Gesamtbetrag;Verkauft am;Zahlungsdatum\n\
        7;01-1;Eva Roth;Weg 1;Wien;1010;Österreich;39;007;2;600,00 €;4,90 €;1.204,90 €;10-Dez-24;10-Dez-24\n\
        1;Verkaufsprotokoll(e) heruntergeladen;\n";
    for text in [ebay, &ebay.replace("1.204,90", "1.200,00")] {
        assert_accepted(&run(&app, "orders", text, json!({})), 1);
        assert_eq!(amounts(&app, "01-1"), [120_000, 490, 0, 120_490]);
    }
    assert_eq!(order(&app, "01-1").sale.refunded(), 490);
    for (last_headers, notes) in [("Zahlungsdatum;Versanddatum", 0), ("Beglichen;Versanddatum", 1)] {
        let preview = look(&app, "orders", &ebay.replace("Zahlungsdatum", last_headers), json!({}));
        assert_eq!(note_values(&preview["report"], "import.shop.no-status").len(), notes);
    }

    let row = "等待您发货,2025-03-01 01:17,$30.00,$2.00,$32.00,【1】 灯 (大) (商家编码:007) (产品数量:3 piece),Ana Gil,C/ Sol 3,08001,Barcelona,西班牙";
    let text = format!(
        "订单号,订单状态,付款时间,产品总金额,物流费用,订单金额,产品信息,收货人名称,地址,邮编,城市,目的地\n81,{row}\n3.05E+15,{row}\n"
    );
    assert_eq!(run(&app, "orders", &text, json!({}))["accepted"], 0);
    let report = run(
        &app,
        "orders",
        &text,
        json!({ "answers": { "shop-column:aliexpress/country": "目的地" } }),
    );
    assert_eq!(
        problems(&report["refused"]),
        ["3 number import.shop.number-rounded 3.05E+15"]
    );
    let sale = order(&app, "81").sale;
    assert_eq!(
        (
            &*sale.country,
            &*sale.lines[0].title,
            sale.lines[0].quantity,
            sale.lines[0].net
        ),
        ("ES", "灯 (大)", 3, 3000)
    );

    let tracked = text
        .replace("目的地", "目的地,实际发货物流:运单号")
        .replace("西班牙", "西班牙,4PX:LP123456785CN LP000000014CN");
    let warned = problems(&run(&app, "orders", &tracked, json!({}))["doubtful"]);
    assert_eq!(warned, ["2  import.shop.more-tracking LP000000014CN"]);
    assert_eq!(order(&app, "81").numbers.tracking.unwrap(), "LP123456785CN");

    let amazon = "amazon-order-id,order-status,fulfillment-channel,sku,quantity,currency,item-price,item-tax,\
        item-promotion-discount,ship-city,ship-postal-code,ship-country\n302-1,Pending,Amazon,007,2,EUR,23.80,3.80,11.90,Ulm,89073,DE\n";
    assert_accepted(&run(&app, "orders", amazon, json!({})), 1);
    assert_eq!(amounts(&app, "302-1"), [1000, 0, 190, 1190]);
    assert_eq!(order(&app, "302-1").stage, ParcelStage::ShippedElsewhere);

    let returns = b"Order ID,Amazon RMA ID,Currency code,Merchant SKU,Refunded Amount\n\
        302-1,A,EUR,007,5.95\n302-1,A,EUR,007,5.95\n302-1,B,EUR,007,1.00\n302-9,C,EUR,007,1.00\n";
    let done = import(&app, &preview(&app, "returns.txt", returns, None), json!([]));
    assert_eq!(
        problems(&done["report"]["refused"]),
        ["5 number import.shop.refund-unknown 302-9"]
    );
    assert_eq!(order(&app, "302-1").sale.refunded(), 695);
}

#[test]
#[ignore = "needs SEALROAD_CORPUS: reads ../cases/shops"]
fn each_shops_export_gives_its_expected_totals() {
    let cases = Path::new(&std::env::var_os("SEALROAD_CORPUS").unwrap()).join("../cases/shops");
    let read = |name: &str| std::fs::read(cases.join(name)).unwrap();
    let minor = |amount: &Value| {
        amount
            .as_str()
            .map_or(0, |text| text.replace('.', "").parse::<i64>().unwrap())
    };
    let all: Value = serde_json::from_slice(&read("expected.json")).unwrap();
    for (name, expected) in all.as_object().unwrap() {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let load = |name: &str| {
            let mut request = json!({ "call": "import-preview", "name": name, "file": base::convert::encode_base64(&read(name)),
                "as": null, "mapping": null, "options": { "answers": { "shop-currency:woocommerce": "EUR" } } });
            // It has too few accents to tell.
            if name == "amazon-order-report.txt" {
                request["options"]["encoding"] = json!("windows-1252");
            }
            import(&app, &call_ok(&app, request), json!([]))["report"].take()
        };
        load("products.csv");
        let report = load(name);
        let mut count = 0;
        assert_eq!(report["refused"], json!([]), "{name}");
        for (number, total) in expected["orders"].as_object().unwrap() {
            let ConsumerOrder { sale, consumer, .. } = order(&app, number);
            let currency = expected["other_currency"].get(number).unwrap_or(&expected["currency"]);
            assert_eq!(
                json!([
                    sale.amounts.total,
                    sale.currency,
                    sale.refunded(),
                    consumer.unwrap().postcode
                ]),
                json!([
                    minor(total),
                    currency,
                    minor(&expected["refunded"][number]),
                    expected["postcodes"][number]
                ]),
                "{name} {number}"
            );
            assert!(
                sale.is_paid && !sale.is_cancelled && sale.amounts.other == 0,
                "{sale:?}"
            );
            assert_eq!(sale.ordered_on, "2026-12-07", "{name}");
            count += 1;
        }
        for stage in [ParcelStage::Cancelled, ParcelStage::Unpaid] {
            for number in expected[stage.name()].as_array().unwrap() {
                assert_eq!(order(&app, number.as_str().unwrap()).stage, stage, "{name} {number}");
                count += 1;
            }
        }
        assert_accepted(&report, count);
        assert_eq!(load(name)["tally"]["unchanged"], count, "{name}");
    }
}

#[test]
fn numbers_that_do_not_continue_a_shops_are_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = |start: &str, day: &str| SHOPIFY.replace('#', start).replace("03-01", day);
    run(&app, "orders", &file("#100", "03-05"), json!({}));
    for (start, day, is_asked) in [
        ("#101", "03-06", false),
        ("#99", "03-04", false),
        ("#101", "03-01", true),
        ("#99", "03-08", true),
        ("#540", "03-06", true),
        ("#UK101", "03-06", true),
    ] {
        let seen = look(&app, "orders", &file(start, day), json!({}));
        assert_eq!(
            seen["report"]["tally"] == json!({ "waiting": 4 }),
            is_asked,
            "{start} {day}"
        );
    }
}

#[test]
fn orders_wait_for_their_currency_and_keep_added_lines() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let file = SHOPIFY.replace("EUR", "");
    assert_eq!(run(&app, "orders", &file, json!({}))["tally"], json!({ "waiting": 4 }));
    assert_accepted(
        &run(
            &app,
            "orders",
            &file,
            json!({ "answers": { "shop-currency:shopify": "GBP" } }),
        ),
        3,
    );
    let changes = json!({ "lines": [{ "line": 2, "product": "L-2", "quantity": 1 }] });
    call_ok(
        &app,
        json!({ "call": "parcel-edit", "order": order(&app, "#2").order, "changes": changes }),
    );
    assert_eq!(run(&app, "orders", &file, json!({}))["tally"]["unchanged"], 3);
    assert_accepted(
        &run(&app, "orders", &file.replace("1,Lamp,10.00", "2,Lamp,5.00"), json!({})),
        1,
    );
    let sale = order(&app, "#2").sale;
    let lines = Vec::from_iter(sale.lines.iter().map(|line| (&*line.sku, line.quantity, line.net)));
    assert_eq!((&*sale.currency, lines), ("GBP", vec![("007", 2, 1000), ("L-2", 1, 0)]));
}

#[test]
fn struck_orders_and_lines_are_asked_about() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet();
    let struck = rust_xlsxwriter::Format::new().set_font_strikethrough();
    for (row, line) in (0..).zip(SHOPIFY.lines()) {
        sheet.write_row(row, 0, line.split(',')).unwrap();
    }
    sheet.write_with_format(2, 16, "L-2", &struck).unwrap();
    sheet.write_with_format(3, 0, "#2", &struck).unwrap();
    let bytes = book.save_to_buffer().unwrap();
    let answer = |answers: Value| call_ok(&app, request(&bytes, &Value::Null, answers));
    assert_eq!(
        answer(json!({}))["report"]["tally"],
        json!({ "imported": 1, "waiting": 3 })
    );
    assert_eq!(
        answer(json!({ "struck:rows": "import" }))["report"]["tally"]["imported"],
        3
    );
    import(&app, &answer(json!({ "struck:rows": "skip" })), json!([]));
    assert_eq!(orders(&app, "#2"), []);
    assert_eq!(
        Vec::from_iter(order(&app, "#1").sale.lines.iter().map(|line| line.product.is_some())),
        [true, false]
    );
    assert_eq!(amounts(&app, "#1"), [4000, 500, 855, 5355]);
}

#[test]
fn an_erps_export_has_sets_gross_prices_holds_and_split_orders() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let rest = "Tea,2025-03-01,EUR,0,107.10,Eva Roth,Weg 1,01067,Dresden,DE";
    let file = format!(
        "订单号,包裹号,订单状态,SKU,单个产品数量,产品售价,店铺账号,付款时间,币种缩写,买家支付运费,订单金额,\
        收货人姓名,地址1,邮编,收货人城市,国家二字码\n1,A,待审核,SET,2,47.60,{rest}\n1,B,待审核,007,1,11.90,{rest}\n"
    );
    let load = |file: &str, answers: Value| run(&app, "orders", file, json!({ "answers": answers }));
    let report = load(&file, json!({ "shop-product:set": "L-2@30 + 2*007@5" }));
    assert_eq!(problems(&report["doubtful"]), ["2  import.shop.split A, B"]);
    assert_eq!(amounts(&app, "1"), [10_710, 0, 0, 10_710]);
    load(&file, json!({ "shop-vat:tea": "included" }));
    assert_eq!(amounts(&app, "1"), [9000, 0, 1710, 10_710]);
    let lines = order(&app, "1").sale.lines;
    assert_eq!(
        Vec::from_iter(
            lines
                .iter()
                .map(|line| (&*line.sku, line.quantity, line.net, line.as_sold()))
        ),
        [
            ("L-2", 2, 6000, Some(("SET", 2))),
            ("007", 4, 2000, None),
            ("007", 1, 1000, Some(("007", 1)))
        ]
    );
    for (status, stage) in [
        ("已搁置", ParcelStage::OnHold),
        ("已发货", ParcelStage::ShippedElsewhere),
    ] {
        load(&file.replace("待审核", status), json!({}));
        let now = order(&app, "1");
        assert_eq!((now.stage, now.sale.is_paid, &now.sale.lines), (stage, true, &lines));
    }
}

#[test]
fn a_new_firm_makes_its_products_of_the_export() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let answers = json!({ "shop-product:007": "new-product", "shop-product:l-2": "new-product" });
    assert_accepted(&run(&app, "orders", SHOPIFY, json!({ "answers": answers })), 3);
    let product = call_ok(
        &app,
        json!({ "call": "open", "subject": order(&app, "#1").sale.lines[1].product }),
    );
    assert_eq!(product["row"]["name"]["en"], "Pendant");
}

#[test]
fn an_orders_day_counts_in_the_firms_zone() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    // One moment, as three shops write it.
    let file = SHOPIFY
        .replacen("2025-03-01", "2025-12-31T23:30:00-12:00", 1)
        .replacen("2025-03-01", "2026-01-02 01:30:00 +1400", 1)
        .replacen("2025-03-01", "2026-01-01T11:30:00Z", 1);
    run(&app, "orders", &file, json!({}));
    let day = workspace::query::days::day_of("2026-01-01T11:30:00.000Z".parse().unwrap()).to_string();
    assert_eq!(
        ["#1", "#2", "#3"].map(|number| order(&app, number).sale.ordered_on),
        [day.as_str(); 3]
    );
}

#[test]
fn an_impossible_postcode_is_named_at_the_import_and_is_not_booked() {
    for address in [",Berlin", "Leipzig,04109", "041099,Leipzig", "1010,Wien"] {
        let folder = TestFolder::new();
        let app = with_products(&folder);
        run(&app, "lots", "Item,Quantity,Origin\n007,9,CN\nL-2,9,CN\n", json!({}));
        let report = run(&app, "orders", &SHOPIFY.replace("1067,Dresden", address), json!({}));
        let postcode = address.split(',').next().unwrap();
        let expected = format!("2 postcode import.postcode-impossible {postcode}");
        assert_eq!(problems(&report["doubtful"]), [expected]);
        let orders = [order(&app, "#1").order];
        call_ok(&app, json!({ "call": "parcels-ship", "orders": orders }));
        let booking = call_ok(&app, json!({ "call": "parcels-booking", "orders": orders }));
        assert_eq!(
            (&booking["parcels"], &booking["forceable"]),
            (&json!(0), &json!(orders)),
            "{address}"
        );
    }
}
