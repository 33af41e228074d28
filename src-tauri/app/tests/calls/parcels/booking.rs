//! Tests the hand-over of parcels: the carrier's sheet, the shop's confirmation and the reminder of papers.

use super::fixtures::{ShopFixture, consumer};
use base::convert::{decode_base64, encode_base64};
use formats::table::raw::read_sheets;
use serde_json::{Value, json};

fn bytes(file: &Value) -> Vec<u8> {
    decode_base64(file["content"].as_str().unwrap(), "content").unwrap()
}

fn lines(file: &Value) -> Vec<String> {
    String::from_utf8_lossy(&bytes(file))
        .lines()
        .map(str::to_owned)
        .collect()
}

fn save_template(firm: &ShopFixture, file: &[u8]) {
    let mut template =
        firm.call(json!({ "call": "booking-template-read", "name": "Post", "content": encode_base64(file) }));
    template["services"] = json!([{ "method": "express", "code": "EXP" }]);
    firm.call(json!({ "call": "booking-template-save", "template": template }));
}

#[test]
fn parcels_are_booked_once_in_the_carriers_template() {
    let firm = ShopFixture::new();
    let mut anna = consumer("Anna Weber");
    anna.phone = "+49 351 1234".to_owned();
    anna.note = "=ring twice".to_owned();
    anna.shipping_method = Some("DHL Express".to_owned());
    let orders = [
        firm.enter(&firm.sale("#1", &[("LAMP", 2), ("CABLE", 1)]), &anna),
        firm.enter(&firm.sale("#2", &[("LAMP", 8)]), &consumer("Łucja Żak")),
    ];
    let book = |template: Option<&str>| {
        firm.call(json!({ "call": "parcels-booking", "orders": orders, "template": template }))
    };
    assert_eq!(book(None)["file"], Value::Null);
    firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    let gap = book(None)["gaps"][0].clone();
    assert_eq!(gap["name"], "packaging-grams");
    let entry = json!({ "about": gap["about"], "name": gap["name"], "value": "50" });
    firm.call(json!({ "call": "parcels-customs-save", "entries": [entry] }));
    assert_eq!(
        book(None)["warnings"][0]["number"],
        "#2",
        "it has paid VAT, but is above the limit of IOSS"
    );
    let sheets = read_sheets(&bytes(&book(None)["file"]), 9).unwrap();
    assert_eq!(
        Vec::from_iter(sheets[0][1].iter().map(|cell| cell.text.as_str())).join("|"),
        "LUMA-1|Anna Weber||Lindenweg 12||01067|Dresden||DE|+49 351 1234|anna.weber@example.org|0.95|\
         USB cable, Desk lamp|数据线, 台灯|3|854442, 940521|CN|45|EUR|IM2760000742|DHL Express|=ring twice"
    );

    save_template(
        &firm,
        "收件人姓名,地址,运输方式,IOSS,重量(g),数量,单价\n张三,示例路1号".as_bytes(),
    );
    assert_eq!(
        lines(&book(Some("post"))["file"])[1..],
        [
            "Anna Weber,Lindenweg 12,EXP,IM2760000742,950,1,5",
            "Anna Weber,Lindenweg 12,EXP,IM2760000742,950,2,20",
            "Łucja Żak,Lindenweg 12,,,3410,8,20",
        ],
        "IOSS ends at EUR 150"
    );
    firm.call(json!({ "call": "booking-template-remove", "name": "Post" }));

    save_template(
        &firm,
        b"Empf\xe4nger;Stra\xdfe;Hausnummer;Land (ISO 3);Telefon;Gewicht;Hinweis",
    );
    let reply = book(Some("Post"));
    assert_eq!(
        lines(&reply["file"])[1],
        "Anna Weber;Lindenweg;12;DEU;+49 351 1234;0,95;'=ring twice"
    );
    assert!(
        lines(&reply["file"])[2].starts_with("Lucja Zak;"),
        "the encoding lacks Ł and Ż"
    );
    assert_eq!(reply["warnings"][0]["number"], "#2");

    save_template(
        &firm,
        b"Name,Address,Description 1,Qty 1,Company\nTest Name,Test Street,Test content,1,Test Company",
    );
    let reply = book(Some("Post"));
    assert_eq!(lines(&reply["file"])[1..], ["Łucja Żak,Lindenweg 12,Desk lamp,8,"]);
    assert_eq!(reply["problems"][0]["number"], "#1", "its second item has no columns");

    firm.call(json!({ "call": "parcels-numbers", "entries": [{ "order": "LUMA-1", "tracking": "YT260001" }] }));
    assert_eq!(book(None)["forceable"], json!([orders[0]]));
}

#[test]
fn goods_recalled_after_shipping_are_not_booked() {
    let firm = ShopFixture::new();
    let orders = [firm.order("#1", &[("LAMP", 1)]), firm.order("#2", &[("CABLE", 1)])];
    firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    super::after_sale::start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    let reply = firm.call(json!({ "call": "parcels-booking", "orders": orders, "force": true }));
    assert_eq!(reply["problems"][0]["number"], "#1");
    assert_eq!(reply["parcels"], 1);
}

#[test]
fn parcels_lack_papers_until_these_are_saved() {
    let firm = ShopFixture::new();
    let orders = ["#1", "#2"].map(|number| firm.order(number, &[("LAMP", 1)]));
    let unprinted =
        || firm.call(json!({ "call": "parcels-select", "filter": { "status": "unprinted", "sort": "number" } }));
    firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    let papers = firm.call(json!({ "call": "parcels-print", "orders": [orders[0]], "papers": ["slips"] }));
    assert_eq!(unprinted(), json!(orders));
    firm.call(json!({ "call": "parcels-print-saved", "orders": papers["printed"] }));
    assert_eq!(unprinted(), json!([orders[1]]));
    assert!(
        firm.call(json!({ "call": "home" }))["now"]
            .to_string()
            .contains("parcels-unprinted")
    );
    firm.call(json!({ "call": "parcels-unship", "orders": orders }));
    assert_eq!(unprinted(), json!([]));
    firm.call(json!({ "call": "parcels-ship", "orders": [orders[0]] }));
    assert_eq!(unprinted(), json!([orders[0]]), "its lots may differ now");
}

#[test]
fn a_confirmation_links_a_published_page_and_names_no_other_order() {
    let firm = ShopFixture::new();
    let orders = [("1001", "1003"), ("1003", "1011")].map(|(number, id)| {
        let mut sale = firm.sale(number, &[("LAMP", 1)]);
        sale.platform_id = Some(id.to_owned());
        let order = firm.enter(&sale, &consumer("Anna Weber"));
        firm.call(
            json!({ "call": "parcels-numbers", "entries": [{ "order": number, "tracking": format!("YT26{number}") }] }),
        );
        order
    });
    firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    let confirm = || firm.call(json!({ "call": "parcels-confirmation", "orders": orders, "carrier": "DHL" }));
    let first_row = || lines(&confirm()["files"][0]["file"]).remove(1);
    firm.call(json!({ "call": "parcels-site-save", "base_url": "https://luma.example" }));
    assert!(!first_row().contains("https"), "the link would be dead");
    firm.call(json!({ "call": "parcels-pages", "out": firm.folder.0.join("site") }));
    let token = firm.read(&orders[0]).sale.page_token;
    assert!(first_row().ends_with(&format!(",https://luma.example/t/{token}.html")));

    let unlinked =
        firm.call(json!({ "call": "parcels-confirmation", "orders": orders, "carrier": "DHL", "links": false }));
    assert!(lines(&unlinked["files"][0]["file"])[0].ends_with("Ship Date"));

    let mut shop = json!(firm.shop);
    shop["platform"] = json!("woocommerce");
    firm.call(json!({ "call": "shop-save", "shop": shop }));
    assert_eq!(confirm()["files"], json!([]));
    assert_eq!(confirm()["questions"][0]["id"], "1003");
    for (key, row) in [("number", "1001,DHL,YT261001"), ("id", "1003,DHL,YT261001")] {
        shop["confirm_by"] = json!(key);
        firm.call(json!({ "call": "shop-save", "shop": shop }));
        assert!(first_row().starts_with(row), "{key}");
    }
}
