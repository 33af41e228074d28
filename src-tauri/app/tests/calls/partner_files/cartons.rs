//! An order in cartons travels by file.

use super::*;

#[test]
fn the_buyer_gets_the_agreed_carton_and_its_price() {
    let seller = firm("Ningbo Foods", "CN");
    let buyer = firm("Rhein Import", "DE");
    let customer = partner(&seller, "K", "Rhein Import", "DE");
    let carton = json!({ "kind": "carton", "value": 12, "scale": 0, "unit": "H87", "price": 145_000 });
    let line = json!({ "product": { "known": product(&seller, "LS-330", "Lychees") }, "quantity": pieces(2_400),
        "selling_unit": carton, "customer_article": "K-77" });
    let input = json!({ "purpose": "sale", "number": "A", "currency": "USD", "party": { "partner": customer },
        "lines": [line],
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
    sign(&seller, &seller.call(json!({ "call": "order-review", "input": input })));
    let sale = json!(seller.subject("order", "A"));

    // Earlier versions refuse a stored line with any other member.
    let stored = &open(&seller, &sale)["timeline"][0]["private"]["terms"]["pricing"]["lines"][0];
    assert_eq!(
        *stored,
        json!({ "product": line["product"]["known"], "quantity": pieces(2_400), "amount": 290_000 })
    );

    let report = take(&buyer, &send(&seller, &sale, &customer));
    let mut entries = report["entries"].as_array().unwrap().iter();
    let purchase = entries.find(|entry| entry["kind"] == "purchase").unwrap();
    let sheet = buyer.call(json!({ "call": "order-sheet", "order": purchase["id"] }));
    assert_eq!(sheet["total"]["amount"], 290_000);
    assert_eq!(sheet["calculation"]["lines"][0]["selling_unit"], carton);
    assert_eq!(sheet["calculation"]["lines"][0]["customer_article"], "K-77");

    // A change as an earlier version writes it.
    let lines = json!([{ "product": line["product"], "quantity": pieces(1_200), "amount": 145_000 }]);
    let change = json!({ "purpose": "change", "order": sale, "currency": "USD", "lines": lines });
    sign(
        &seller,
        &seller.call(json!({ "call": "order-correction-review", "input": change })),
    );
    take(&buyer, &send(&seller, &sale, &customer));
    let sheet = buyer.call(json!({ "call": "order-sheet", "order": purchase["id"] }));
    assert_eq!(sheet["total"]["amount"], 145_000);
    assert_eq!(sheet["calculation"]["lines"][0]["selling_unit"], carton);
    assert_eq!(sheet["calculation"]["lines"][0]["customer_article"], "K-77");
}
