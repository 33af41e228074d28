//! Tests the totals and terms that orders get from discounts, taxes, price units, currencies and ERP exports.

use super::clerk::own_questions;
use super::documents::{assert_accepted, look, own, problems, run};
use super::preview::import_with;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use rust_xlsxwriter::{Format, Workbook};
use serde_json::json;
use trade::billing::query::read_invoice;
use trade::orders::query::order_sheet;
use trade::orders::types::OrderSheet;

fn firm(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    let products = "SKU,Name,Unit\nDV-100,Duvet cover,pcs\nPC-200,Pillow case,pcs\nTEA-1,Green tea,kg\n";
    run(&app, "products", products, json!({}));
    app
}

fn case(name: &str) -> String {
    let root = env!("CARGO_MANIFEST_DIR");
    std::fs::read_to_string(format!("{root}/../../tests/fixtures/import/orders/o-{name}.csv")).unwrap()
}

fn sheet(app: &App, number: &str) -> OrderSheet {
    order_sheet(&app.workspace().unwrap(), &own(app, "order", number)).unwrap()
}

/// The signed total, after the topic of the question that was given this answer; or else the errors.
fn outcome(app: &App, file: &str, number: &str, answer: &str) -> String {
    let mut report = run(app, "orders", file, json!({}));
    let mut asked = String::new();
    if let Some(id) = report["questions"][0]["id"]
        .as_str()
        .filter(|_| !answer.is_empty())
        .map(str::to_owned)
    {
        assert_eq!(report["accepted"], 0);
        asked = format!("{}? ", id.split(':').next().unwrap());
        report = run(app, "orders", file, json!({ "answers": { id: answer } }));
    }
    if report["accepted"] == 0 {
        return problems(&report["refused"]).join("; ");
    }
    sheet(app, number).total.map_or(String::new(), |total| {
        format!("{asked}{} {}", total.currency, total.amount)
    })
}

#[test]
fn each_case_is_signed_with_its_total() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let mut wrong = Vec::new();
    for (name, expected) in [
        ("discount", "EUR 100500"),
        ("discount-amount", "EUR 100500"),
        ("price-unit-column", "EUR 600000"),
        ("price-per-100", "EUR 600000"),
        ("kg-price-per-tonne", "USD 800000"),
        ("header-yen", "JPY 128000"),
        ("header-hkd", "HKD 665000"),
        ("header-pln", "PLN 365000"),
        ("yen-sign", "currency-sign? JPY 128000"),
        ("currency-word", "JPY 128000"),
        ("cancelled-line", "EUR 85000"),
        ("two-prices", "EUR 85000"),
        ("erpnext", "EUR 109000"),
        ("odoo", "EUR 109000"),
    ] {
        let file = case(name)
            .replace("PO-7", name)
            .replace("SAL-ORD-2026-00007", name)
            .replace("S00007", name);
        let found = outcome(&app, &file, name, if name == "yen-sign" { "JPY" } else { "" });
        let again = look(&app, "orders", &format!("{file}\n"), json!({}));
        wrong.extend((found != expected || again["values"]["unchanged"] == 0).then_some((name, found)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    let quantities = ["two-prices", "kg-price-per-tonne"].map(|name| sheet(&app, name).lines[0].quantity.to_string());
    assert_eq!(quantities, ["102 H87", "2500 KGM"]);
    assert_eq!(json!(sheet(&app, "odoo").view.delivery)["incoterm"], "FOB");
}

#[test]
fn money_columns_are_applied_or_asked_about() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let mut wrong = Vec::new();
    let cases = [
        ("单价,折扣", "8.5,九五折", "", "EUR 80750"),
        ("单价,折扣率,金额", "8.5,0.9,765", "", "EUR 76500"),
        ("单价,扣率(%)", "8.5,90", "paid-percent", "adjustment-large? EUR 76500"),
        ("Preis,Rabatt", "8.5,10", "amount", "adjustment? EUR 84000"),
        (
            "Price,Discount %,Amount",
            "8.5,10,850",
            "deduct",
            "discount-included? EUR 76500",
        ),
        (
            "Price,Discount %,Amount",
            "8.5,10,700",
            "",
            "2 amount import.amount-differs 700",
        ),
        ("Preis,Zuschlag %,MwSt %", "10,5,19", "", "EUR 124950"),
        (
            "单价,含税单价,税率%,金额,价税合计",
            "8.849558,10,13,884.96,1000",
            "",
            "EUR 100000",
        ),
        ("Price incl. VAT,VAT rate", "11.9,19%", "", "EUR 119000"),
        ("Price,Tax amount,Total", "10,190,1190", "", "EUR 119000"),
        ("Price", "€1.25/1000 pcs", "", "EUR 13"),
        ("Price", "3/kg", "", "2 price import.price-unit-differs /kg"),
        ("Price,Order total", "8.5,900", "lines", "order-total? EUR 85000"),
        ("Price,Total", "8.5,930\n,,,,DV-100,10,8,930", "", "EUR 93000"),
        ("Price", "8.5\n,,,,Versand,1,40", "freight", "product? EUR 89000"),
    ];
    for (number, (headers, cells, answer, expected)) in cases.into_iter().enumerate() {
        let file = format!(
            "Order No,Customer,Incoterm,Currency,SKU,Qty,{headers}\nA{number},Lux,ab Werk,€,DV-100,100,{cells}\n"
        );
        let found = outcome(&app, &file, &format!("A{number}"), answer);
        wrong.extend((found != expected).then_some((headers, found)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    let mut book = Workbook::new();
    let page = book.add_worksheet();
    page.write_row(
        0,
        0,
        ["Order No", "Customer", "Incoterm", "SKU", "Qty", "Price", "Discount"],
    )
    .unwrap();
    page.write_row(1, 0, ["X", "Lux", "EXW", "DV-100", "100"]).unwrap();
    page.write_with_format(1, 5, 8.5, &Format::new().set_num_format("[$£-809]0.00"))
        .unwrap();
    page.write_with_format(1, 6, 0.1, &Format::new().set_num_format_index(9))
        .unwrap();
    assert_accepted(
        &import_with(
            &app,
            book.save_to_buffer().unwrap(),
            json!({ "defaults": { "due": "2025-06-30" } }),
        )["report"],
        1,
    );
    assert_eq!(
        json!(sheet(&app, "X").total),
        json!({ "amount": 76_500, "currency": "GBP" })
    );
}

#[test]
fn layouts_after_those_of_erp_systems_need_no_question() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let mut wrong = Vec::new();
    for file in [
        "Sales Document,Item,Sold-To Party,Sold-To Party Name,Material,Order Quantity,Sales Unit,Net Price,Pricing Unit,Net Value,\
         Document Currency\nA,10,700,Lux,DV-100,100,PC,1071,100,1071,EUR",
        "单据编号,客户,单据状态,关闭状态,结算币别,物料编码,销售数量,计价单位,单价,含税单价,折扣率%,折扣额,税率%,税额,金额,价税合计,是否赠品\n\
         A,Lux,已审核,正常,欧元,DV-100,100,Pcs,10.530973,11.9,10,119,13,123.21,947.79,1071,否\n,,,,,PC-200,2,Pcs,0,0,0,0,13,0,0,0,是",
        "订单号,客户简称,币种,存货编码,数量,报价,扣率(%),含税单价,无税单价,税率(%),价税合计\nA,Lux,欧元,DV-100,100,11.9,90,10.71,9.4779,13,1071",
        "Auftragsnummer;Firma;Währung;Artikelnummer;Menge;Netto-VK;Brutto-VK;Rabatt (%);MwSt.\nA;Lux;EUR;DV-100;100;10,00;11,90;10;19,00",
        "Order Reference,Customer,Currency,Status,Untaxed Amount,Total,Order Lines/Product,Order Lines/Quantity,Order Lines/Unit Price,\
         Order Lines/Discount (%),Order Lines/Taxes\nA,Lux,EUR,Sales Order,900,1071,[DV-100] Bezug,50,10,10,19% USt\n,,,,,,[PC-200] x,50,9,0,19% USt",
        "ID,Customer,Currency,Total,Total Taxes and Charges,Grand Total,ID (Items),Item Code (Items),Quantity (Items),Rate (Items),\
         Price List Rate (Items),Discount Amount (Items),Amount (Items)\nA,Lux,EUR,900,171,1071,x1,DV-100,100,9,10,1,900",
    ] {
        let seen = look(&app, "orders", file, json!({}));
        if seen["values"]["rows"][0]["values"]["total"]["value"] != "1071.00"
            || !own_questions(&seen["report"]).is_empty()
        {
            wrong.push(format!(
                "{} {:?}",
                seen["mapping"],
                problems(&seen["report"]["refused"])
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn terms_keep_their_words_and_never_give_a_wrong_due_date() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let file = case("terms");
    let report = run(&app, "orders", &file, json!({}));
    assert!(report["questions"].is_null(), "{report}");
    let warned = report["doubtful"]
        .as_array()
        .unwrap()
        .iter()
        .map(|warning| &warning["row"]);
    assert_eq!(json!(warned.collect::<Vec<_>>()), json!([4, 5, 6, 7]));
    for (number, (days, row)) in [10, 14, 0, 0, 0, 0, 60, 30, 60, 60, 28]
        .into_iter()
        .zip(file.lines().skip(1))
        .enumerate()
    {
        let sheet = sheet(&app, &format!("T-{number}"));
        assert_eq!(
            sheet.schedule.last().map(|part| part.instalment.days),
            (days > 0).then_some(days),
            "{row}"
        );
        assert!(
            sheet
                .payment_terms
                .unwrap()
                .texts()
                .any(|text| row.ends_with(&format!("\"{text}\""))),
            "{row}"
        );
    }
    run(
        &app,
        "partners",
        "Customer,Country,Payment terms\nLux,DE,月结30天\n",
        json!({}),
    );
    run(
        &app,
        "orders",
        "Order No,Customer,SKU,Qty,Price,Incoterm\nU,Lux,DV-100,1,$1,EXW\n",
        json!({}),
    );
    let drafts = ["T-2", "T-5", "U", "T-4"].map(|number| {
        let input = json!({ "about": own(&app, "order", number), "day": "2025-01-10" });
        call_ok(&app, json!({ "call": "billing-draft", "input": input }))
    });
    assert_eq!(
        json!(drafts.each_ref().map(|draft| &draft["due"])),
        json!(["2025-03-10", "2025-02-09", "2025-03-02", null])
    );
    assert!(drafts[3]["problems"].to_string().contains("billing.due-needed"));

    let invoices = "Invoice No,Date,Customer,Net amount (HK$),VAT amount,Terms\nR,2025-01-10,Lux,100,19,Net 2 months\n";
    assert_accepted(&run(&app, "invoices", invoices, json!({})), 1);
    let invoice = read_invoice(&app.workspace().unwrap().pending(), &own(&app, "invoice", "R")).unwrap();
    let balance = invoice.balance.unwrap();
    assert_eq!(
        (&*invoice.due, &*balance.currency, balance.open),
        ("2025-03-10", "HKD", 11_900)
    );
}

#[test]
fn a_cancelled_order_proposes_no_unshipped_goods() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    for (status, total) in [("Open", 500), ("Cancelled", 0)] {
        let file = format!("Order No,Customer,SKU,Qty,Price,Incoterm,Status\nA,Lux,DV-100,5,$1,EXW,{status}\n");
        run(&app, "orders", &file, json!({}));
        let draft = json!({ "call": "billing-draft", "input": { "about": own(&app, "order", "A") } });
        assert_eq!(call_ok(&app, draft)["total"], total);
    }
}

#[test]
fn a_payment_after_arrival_is_due_once_the_arrival_is_recorded() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let order = "Order No,Customer,Customer country,SKU,Qty,Price,Incoterm,Payment terms\n\
        U,Lux,DE,DV-100,10,€1,FOB Ningbo,30 days after arrival\n";
    assert_eq!(run(&app, "orders", order, json!({}))["doubtful"], json!([]));
    let packing = "Order No,Shipment No,SKU,Cartons,Total qty,Total gross weight (kg),Port of loading,Port of discharge\nU,S,DV-100,1,10,9,Ningbo,Hamburg\n";
    assert_accepted(&run(&app, "packing", packing, json!({})), 1);
    let due = || {
        let input = json!({ "about": own(&app, "shipment", "S"), "day": "2025-01-10" });
        call_ok(&app, json!({ "call": "billing-draft", "input": input }))["due"].take()
    };
    assert_eq!(due(), json!(null));
    // The import has packed the shipment just now, and it cannot arrive before that.
    let arrived = app.workspace().unwrap().clock.now().plus_millis(60_000);
    let events = format!("Shipment,Event,Location,Time\nS,Arrived,Hamburg,{}\n", json!(arrived));
    assert_accepted(&run(&app, "events", &events, json!({})), 1);
    let opened = call_ok(&app, json!({ "call": "open", "subject": own(&app, "shipment", "S") }));
    let arrival = opened["view"]["movements"].as_array().unwrap().last().unwrap();
    let day = workspace::query::days::day_of_event(&serde_json::from_value(arrival["at"].clone()).unwrap());
    assert_eq!(due(), (day + chrono::Days::new(30)).to_string());
}

#[test]
fn a_sheet_with_a_supplier_holds_purchases() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let us = json!({ "party": app.workspace().unwrap().party() });
    let purchases = "Bestellnummer;Lieferant;Land;Artikelnummer;Menge;Preis;Währung;Incoterm;Liefertermin\n\
        B-1;Yongkang Pans;CN;DV-100;1200;8,00;USD;FOB Ningbo;20.01.2099\n\
        B-1;Yongkang Pans;CN;PC-200;500;12,00;USD;FOB Ningbo;20.01.2099\n\
        B-2;;CN;PC-200;5;12,00;USD;FOB Ningbo;20.01.2099\n";
    let report = run(&app, "orders", purchases, json!({}));
    assert_eq!(report["accepted"], 2, "{report}");
    assert_eq!(report["refused"][0]["code"], "import.missing");
    let purchase = sheet(&app, "B-1");
    assert_eq!(json!(purchase.view.buyer), us);
    assert_eq!(purchase.total.unwrap().amount, 1_560_000);
    let supplier = call_ok(
        &app,
        json!({ "call": "open", "subject": json!(purchase.view.seller)["partner"] }),
    );
    assert_eq!(supplier["view"]["profile"]["roles"], json!(["manufacturer"]));
    assert_eq!(supplier["view"]["profile"]["country"], "CN");
    let again = run(&app, "orders", purchases, json!({}));
    assert_eq!(again["accepted"], 0);
    assert_eq!(again["refused"], report["refused"]);

    let workspace = app.workspace().unwrap();
    let name = workspace::query::names::party_name(&workspace, &workspace.party()).unwrap();
    let both = format!(
        "Order,Customer,Supplier,SKU,Quantity,Incoterm\nS-1,Clausen,Yongkang Pans,DV-100,5,DAP Kiel\n\
         B-3,\"{}\",Yongkang Pans,DV-100,5,DAP Kiel\n",
        name.texts().next().unwrap()
    );
    let report = run(&app, "orders", &both, json!({}));
    assert!(
        report["notes"].to_string().contains("import.taken-as-sales"),
        "{report}"
    );
    assert_eq!(json!(sheet(&app, "S-1").view.seller), us);
    assert_eq!(sheet(&app, "B-3").view.seller, purchase.view.seller);
}

#[test]
fn a_second_import_names_a_new_remark() {
    let folder = TestFolder::new();
    let app = firm(&folder);
    let warns = |remark: &str| {
        let file = format!(
            "Order,Customer,Country,SKU,Quantity,Price,Currency,Incoterm,Remarks\n\
            SO-1,Fox Ltd,GB,DV-100,5,10,USD,FOB Ningbo,{remark}\n"
        );
        let report = run(&app, "orders", &file, json!({}));
        problems(&report["doubtful"])
            .concat()
            .contains("remarks import.value-kept")
    };
    assert_eq!(
        ["White zips; by air", "by air", "Black zips"].map(warns),
        [false, false, true]
    );
}
