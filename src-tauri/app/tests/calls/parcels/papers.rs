//! Tests the pick list, packing slips and customs forms as Poppler and ZBar read them.

use super::batch::further;
use super::fixtures::{ShopFixture, consumer};
use base::convert::decode_base64;
use serde_json::{Value, json};
use std::process::Command;
use trade::consumers;

pub(super) const TEXT: &str = "pdftotext -layout paper.pdf -";
/// At the resolution of a thermal printer.
const CODES: &str = "pdftoppm -r 203 -gray -singlefile paper.pdf page && zbarimg --nodbus -q --raw page.pgm";

/// What a script prints about one of the files, with single spaces.
pub(super) fn read(shop: &ShopFixture, reply: &Value, name: &str, script: &str) -> String {
    let mut files = reply["files"].as_array().unwrap().iter();
    let file = files
        .find(|file| file["name"].as_str().unwrap().starts_with(name))
        .unwrap();
    let content = decode_base64(file["content"].as_str().unwrap(), "content").unwrap();
    std::fs::write(shop.folder.0.join("paper.pdf"), content).unwrap();
    let output = Command::new("sh")
        .args(["-c", script])
        .current_dir(&shop.folder.0)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout)
        .unwrap()
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn papers_state_lots_and_intrinsic_values_and_skip_unpaid_orders() {
    let shop = ShopFixture::new();
    shop.lot("LAMP-0", "LAMP", 2, 20);
    let mut heavy = shop.sale("#2", &[("LAMP", 5)]);
    let mut unpaid = shop.sale("#4", &[("LAMP", 1)]);
    (heavy.country, unpaid.is_paid) = ("PL".to_owned(), false);
    let orders = [
        shop.order("#1", &[("LAMP", 2), ("CABLE", 1)]),
        shop.enter(&heavy, &consumer("Łucja Żak")),
        shop.order("#3", &[("CABLE", 3)]),
        shop.enter(&unpaid, &consumer("Otto Kern")),
    ];
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    let print = || shop.call(json!({ "call": "parcels-print", "orders": orders, "language": "en" }));
    let first = print();
    assert_eq!(
        json!([first["problems"][0]["number"], first["needs_website"]]),
        json!(["#4", true])
    );
    let [gap] = first["gaps"].as_array().unwrap().as_slice() else {
        panic!("{}", first["gaps"])
    };
    let mut files = first["files"].as_array().unwrap().iter();
    assert!(
        !files.any(|file| file["name"].as_str().unwrap().starts_with("CN22")),
        "an unknown mass may exceed the limit"
    );
    assert!(
        !read(&shop, &first, "CN23", TEXT).contains("0.900"),
        "the net mass is no gross mass"
    );
    let entry = json!({ "about": gap["about"], "name": gap["name"], "value": "50" });
    shop.call(json!({ "call": "parcels-customs-save", "entries": [entry] }));
    let reply = print();
    for (name, parts) in [
        ("pick-list", ["USB cable CABLE-1 4 ", "LAMP-0 2 ", "LAMP-1 5 "]),
        ("packing-slips", ["Lieferschein #1", "Łucja Żak", "Ilość"]),
        (
            "CN22",
            ["Desk lamp 2 0.840 40.00 940521 CN", "0.950 45.00", "01067 Dresden"],
        ),
        ("CN23", ["2.150 100.00", "Poland", "4.00"]),
    ] {
        let text = read(&shop, &reply, name, TEXT);
        assert!(
            parts.iter().all(|part| text.contains(part)) && !text.contains("Otto"),
            "{text}"
        );
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn codes_of_a_slip_lead_to_its_order_and_page() {
    let shop = ShopFixture::new();
    let orders = [shop.order("302-1234567-7654321", &[("LAMP", 1)])];
    shop.call(json!({ "call": "parcels-site-save", "base_url": "https://luma.example" }));
    let address = parcels::page::address(&shop.workspace(), &shop.read(&orders[0]).sale.page_token).unwrap();
    for stock in ["a4", "thermal"] {
        let reply = shop.call(json!({ "call": "parcels-print", "orders": orders, "stock": stock }));
        let codes = read(&shop, &reply, "packing-slips", CODES);
        let (page, number): (Vec<_>, Vec<_>) = codes.split(' ').partition(|code| code.starts_with("https"));
        assert_eq!(page.first().copied(), address.as_deref());
        assert_eq!(consumers::by_number(&shop.workspace(), number[0]).unwrap(), orders);
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn slips_name_the_other_parts_and_a_replacement() {
    let shop = ShopFixture::new();
    let first = vec![shop.order("#1", &[("LAMP", 3)])];
    let part = further(&shop, &json!([{ "order": first[0], "lines": [[0, 2]] }]), false);
    shop.call(json!({ "call": "parcels-ship", "orders": first }));
    let again = further(&shop, &json!([{ "order": first[0] }]), true);
    for (orders, expected) in [
        (
            first,
            "Teillieferung zur Bestellung #1 In einem eigenen Paket: 2 × lamp Kontakt",
        ),
        (
            part,
            "Teillieferung zur Bestellung #1 In einem eigenen Paket: 1 × lamp Kontakt",
        ),
        (again, "Kostenloser Ersatz zur Bestellung #1 Kontakt"),
    ] {
        let reply = shop.call(json!({ "call": "parcels-print", "orders": orders, "language": "en" }));
        let text = read(&shop, &reply, "packing-slips", TEXT);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
fn the_pick_list_has_the_earliest_expiry_and_no_expired_lot() {
    let shop = ShopFixture::new();
    for (number, age, expires) in [("GONE", 30, "2020-01-31"), ("SOON", 1, "2098-03-31")] {
        let lot = shop.lot(number, "LAMP", 2, age);
        let review =
            shop.call(json!({ "call": "review-lot-correction", "lot": lot, "details": { "expires": expires } }));
        shop.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }
    let orders = [shop.order("#1", &[("LAMP", 2)])];
    shop.call(json!({ "call": "parcels-ship", "orders": orders }));
    let reply = shop.call(json!({ "call": "parcels-print", "orders": orders, "language": "en" }));
    let text = read(&shop, &reply, "pick-list", TEXT);
    assert!(
        text.contains("SOON 2 ") && text.contains("expires 2098-03-31"),
        "{text}"
    );
}
