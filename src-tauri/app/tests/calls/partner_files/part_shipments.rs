//! The goods and value that are proposed to customs for a part of a purchase.

use super::late_files::Deal;
use super::*;

fn request(shipment: &Value) -> Value {
    json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" })
}

/// Asserts the only line of the draft, and that the checks agree with it.
#[track_caller]
pub(super) fn assert_declares(firm: &Machine, shipment: &Value, count: i64) {
    let draft = firm.wait_until(&request(shipment), "the values", |draft| {
        draft["private"]["values"].is_object()
    });
    let declaration = &draft["body"]["declaration"];
    assert_eq!(declaration["lines"][0]["quantity"], pieces(count));
    assert_eq!(declaration["lines"][0]["origin"], "CN");
    assert_eq!(draft["private"]["values"]["lines"], json!([count * 800]));
    assert_eq!(draft["assumed"], Value::Null);
    let typed = json!({ "shipment": shipment, "declaration": declaration, "private": draft["private"] });
    let case = firm.call(json!({ "call": "customs-check", "typed": typed }))[0].take();
    assert_eq!(
        case["agreed"].as_array().unwrap()[..3],
        ["value", "quantity", "origin"],
        "{}",
        case["findings"]
    );
}

/// Signs a draft with what no record states, and returns the filing.
fn declare(firm: &Machine, mut draft: Value) -> String {
    let declaration = &mut draft["body"]["declaration"];
    declaration["transport_document"] = json!("COSU77");
    declaration["packages"] = json!(1);
    declaration["gross_grams"] = json!(900_000);
    let line = &mut declaration["lines"][0];
    line["tariff"] = json!("7615108090");
    line["origin"] = json!("CN");
    line["net_grams"] = json!(800_000);
    line["gross_grams"] = json!(900_000);
    firm.sign("customs.filed.1", draft["body"].clone(), draft["private"].take());
    firm.subject("filing", draft["body"]["number"].as_str().unwrap())
}

#[test]
fn the_only_line_has_the_gross_mass_of_the_shipment() {
    let deal = Deal::new();
    let shipment = plan(&deal.seller, "S-1", &deal.to_buyer, deal.sale.as_ref());
    let content = json!({ "subject": deal.seller.subject("lot", "YA"), "quantity": pieces(400) });
    let package = json!({ "mark": "1", "kind": "CT", "contents": [content], "gross_grams": 270_000 });
    event(
        &deal.seller,
        "logistics.packed.1",
        json!({ "shipment": shipment, "packages": [package] }),
    );
    event(
        &deal.seller,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    );
    let taken = take(&deal.buyer, &send(&deal.seller, &json!(shipment), &deal.to_buyer));
    let draft = deal.buyer.call(request(&taken["entries"][0]["id"]));
    let line = &draft["body"]["declaration"]["lines"][0];
    assert_eq!(line["gross_grams"], 270_000);
}

#[test]
fn a_file_gives_the_kind_of_packages_and_the_masses_of_each_line() {
    let seller = firm("Yongkang Pans", "CN");
    let buyer = firm("Rhein Import", "DE");
    let customer = partner(&seller, "B", "Rhein Import", "DE");
    let shipment = plan(&seller, "S-1", &customer, None);
    let package = |(number, gross): (&str, i64)| {
        let defined = json!({ "number": number, "name": { "en": number }, "unit": "H87", "net_grams": 500 });
        seller.sign("supply-chain.product-defined.1", defined, json!({}));
        make(&seller, number, &seller.subject("product", number), 100);
        let content = json!({ "subject": seller.subject("lot", number), "quantity": pieces(100) });
        json!({ "mark": number, "kind": "CT", "contents": [content], "gross_grams": gross })
    };
    let packages = [("PAN", 56_000), ("POT", 61_000)].map(package);
    event(
        &seller,
        "logistics.packed.1",
        json!({ "shipment": shipment, "packages": packages }),
    );
    let taken = take(&buyer, &send(&seller, &json!(shipment), &customer));
    let mut entries = taken["entries"].as_array().unwrap().iter();
    let ours = entries.find(|entry| entry["kind"] == "shipment").unwrap();
    let draft = buyer.call(request(&ours["id"]));
    let lines = draft["body"]["declaration"]["lines"].as_array().unwrap().iter();
    let mut masses = Vec::from_iter(lines.map(|line| [line["net_grams"].as_i64(), line["gross_grams"].as_i64()]));
    masses.sort_unstable();
    assert_eq!(masses, [[Some(50_000), Some(56_000)], [Some(50_000), Some(61_000)]]);
    assert_eq!(draft["private"]["import_form"]["packaging"], "CT");
}

#[test]
fn a_file_gives_each_shipment_its_own_goods() {
    let deal = Deal::new();
    let first = take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 400), ("YB", 300)]));
    assert_declares(&deal.buyer, &first["entries"][0]["id"], 700);
    let proposed = deal.buyer.call(request(&first["entries"][0]["id"]));
    assert_eq!(
        proposed["body"]["declaration"]["lines"][0]["identifiers"]["merchant"],
        "YK-28"
    );
    let second = take(&deal.buyer, &deal.dispatch("S-2", &[("YB", 500)]));
    assert_declares(&deal.buyer, &first["entries"][0]["id"], 700);
    assert_declares(&deal.buyer, &second["entries"][0]["id"], 500);

    let mut amendment = open(&deal.buyer, &json!(deal.buyer.subject("product", "HK-100")))["amendment"].take();
    amendment["body"]["details"]["hs"] = json!("761510");
    amendment["body"]["details"]["tariff"] = json!("76151080900");
    deal.buyer.sign(
        amendment["kind"].as_str().unwrap(),
        amendment["body"].clone(),
        json!({}),
    );
    let draft = deal.buyer.call(request(&second["entries"][0]["id"]));
    assert_eq!(draft["body"]["declaration"]["lines"][0]["tariff"], "7615108090");

    let short = &first["entries"][0]["id"];
    deal.receive(Some(short), &[("YA", 400), ("YB", 280)]);
    assert_declares(&deal.buyer, short, 680);
    assert_eq!(
        deal.buyer.call(request(short))["sent"],
        json!([["HK-100", pieces(700)]])
    );
    let filing = declare(&deal.buyer, deal.buyer.call(request(short)));
    let case = deal.buyer.call(json!({ "call": "customs-check", "filing": filing }))[0].take();
    assert_eq!(
        case["agreed"].as_array().unwrap()[..2],
        ["value", "quantity"],
        "{}",
        case["findings"]
    );
}

#[test]
fn a_typed_shipment_is_asked_about_until_it_is_received() {
    let deal = Deal::new();
    let buyer = &deal.buyer;
    let first = deal.type_shipment("IN-1");
    let second = deal.type_shipment("IN-2");
    let goods =
        |product: &str, count| json!([{ "product": buyer.subject("product", product), "quantity": pieces(count) }]);
    assert_eq!(buyer.call(request(&first))["assumed"], goods("HK-100", 1_200));
    let mut stated = request(&first);
    stated["goods"] = goods("POT", 5);
    assert_eq!(
        buyer.app().call(stated.clone()).unwrap_err()["code"],
        "customs.not-ordered"
    );
    stated["goods"] = goods("HK-100", 700);
    let draft = buyer.call(stated.clone());
    assert_eq!(draft["body"]["declaration"]["lines"][0]["quantity"], pieces(700));
    assert_eq!(draft["private"]["values"]["lines"], json!([560_000]));
    declare(buyer, draft);
    let receipt = buyer.call(json!({ "call": "goods-receipt-draft", "order": deal.purchase, "shipment": first }));
    assert_eq!(receipt["lines"][0]["received"], pieces(700));

    deal.receive(Some(&first), &[("YA", 400), ("YB", 300)]);
    assert_declares(buyer, &first, 700);
    assert_eq!(buyer.app().call(stated).unwrap_err()["code"], "customs.goods-known");
    let rest = buyer.call(request(&second));
    assert_eq!(rest["assumed"], goods("HK-100", 500));
    assert_eq!(rest["private"]["values"]["lines"], json!([400_000]));
}
