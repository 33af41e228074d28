//! Finds old goods behind a thousand newer ones.

use crate::testing::trade::{TradeFixture, create_goods, pieces, place};
use crate::testing::{call_ok, product_payload, test_profile};
use serde_json::{Value, json};

/// Lots that are recalled by name, and lots that are recalled with their product.
const CROWD: usize = 510;

fn record(kind: &str, body: Value) -> Value {
    json!({ "kind": format!("{kind}.1"), "body": body })
}

fn event(trade: &TradeFixture, kind: &str, mut body: Value) -> Value {
    (body["place"], body["at"]) = (place("Changchun", "CNCGC"), trade.now());
    record(kind, body)
}

fn own(trade: &TradeFixture, subject_type: &str, number: &str) -> String {
    TradeFixture::subject(subject_type, &trade.seller, number)
}

fn lot(trade: &TradeFixture, number: &str, product: &str) -> Value {
    let body =
        json!({ "number": number, "product": own(trade, "product", product), "quantity": pieces(9), "origin": "CN" });
    event(trade, "supply-chain.lot-made", body)
}

fn recall(about: &[String]) -> Value {
    let text = json!({ "en": "Cable" });
    record(
        "supply-chain.recalled",
        json!({ "about": about, "hazard": "serious", "reason": text, "instruction": text }),
    )
}

fn sign(trade: &TradeFixture, who: &Value, payloads: impl IntoIterator<Item = Value>) {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let payloads = Vec::from_iter(payloads);
    let private = Vec::from_iter(payloads.iter().map(|payload| match payload["body"].get("lines") {
        Some(_) => json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [100] } }),
        None => json!({}),
    }));
    let review = call_ok(
        &trade.app,
        json!({ "call": "review", "payloads": payloads, "private": private }),
    );
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

/// Each entry of a firm's Home as its code, number and count.
fn home(trade: &TradeFixture, who: &Value) -> Vec<String> {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    let home = call_ok(&trade.app, json!({ "call": "home" }));
    let describe = |entry: &Value| {
        let parts = [&entry["code"], &entry["row"]["number"], &entry["values"]["count"]];
        Vec::from_iter(parts.into_iter().filter_map(Value::as_str)).join(" ")
    };
    ["now", "watch"]
        .iter()
        .flat_map(|column| home[column].as_array().unwrap())
        .map(describe)
        .collect()
}

fn plant(trade: &TradeFixture) {
    let (product, certified) = create_goods(trade);
    sign(trade, &trade.seller, ["TRADED", "MADE", "WHOLE"].map(product_payload));
    let certificate = json!({ "standard": "GOTS", "number": "1", "issuer": "TÜV",
        "valid_from": trade.days_from_now(-300), "valid_until": trade.days_from_now(30) });
    let inspection = json!({ "about": certified, "outcome": "passed", "certificate": certificate });
    let step = json!({ "inputs": [{ "lot": own(trade, "lot", "INPUT"), "quantity": pieces(2) }],
        "outputs": [{ "number": "OUTPUT", "product": product, "quantity": pieces(2) }] });
    let mut made_by_buyer = lot(trade, "FOR", "MADE");
    made_by_buyer["body"]["maker"] = json!({ "party": trade.buyer });
    let records = [
        made_by_buyer,
        lot(trade, "INPUT", "T-1"),
        event(trade, "supply-chain.inspected", inspection),
        event(trade, "supply-chain.processed", step),
        event(
            trade,
            "supply-chain.serial-made",
            json!({ "serial": "SN1", "product": product, "lot": certified }),
        ),
    ];
    sign(trade, &trade.seller, records);
    let has_item = || home(trade, &trade.seller).contains(&"recall T-1.SN1".to_owned());
    assert!(!has_item());
    sign(
        trade,
        &trade.seller,
        [recall(&[own(trade, "item", "T-1.SN1"), own(trade, "lot", "INPUT")])],
    );
    assert!(has_item());
    let workspace = trade.app.workspace().unwrap();
    let alarm = |serial| {
        (
            format!("{certified} X{serial}"),
            json!({ "alarms": [], "is_proved": false }),
        )
    };
    workspace
        .local_store
        .put_all("serial-alarms", (0..1_010).map(alarm))
        .unwrap();
}

/// The buyer resells the product `TRADED` once, and then another very often.
fn resell(trade: &TradeFixture) {
    let order = |number: usize| {
        let product = own(trade, "product", if number == 0 { "TRADED" } else { "T-1" });
        let body = json!({ "number": format!("R-{number:03}"), "seller": { "party": trade.buyer },
            "buyer": { "partner": TradeFixture::subject("partner", &trade.buyer, "SHOP") },
            "lines": [{ "product": product, "quantity": pieces(1) }],
            "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(30) } });
        record("marketplace.order-entered", body)
    };
    sign(
        trade,
        &trade.buyer,
        [record(
            "parties.partner-named",
            json!({ "number": "SHOP", "profile": test_profile() }),
        )],
    );
    sign(trade, &trade.buyer, [order(0)]);
    sign(trade, &trade.buyer, (1..=405).map(order));
}

#[test]
#[ignore = "long: fills a large ledger"]
fn home_shows_recalls_certificates_and_alarms_of_old_goods() {
    let trade = &TradeFixture::new();
    plant(trade);
    resell(trade);
    for (prefix, product) in [("NAMED", "T-1"), ("COVERED", "WHOLE")] {
        sign(
            trade,
            &trade.seller,
            (0..CROWD).map(|number| lot(trade, &format!("{prefix}-{number:03}"), product)),
        );
    }
    let named = Vec::from_iter((0..CROWD).map(|number| own(trade, "lot", &format!("NAMED-{number:03}"))));
    sign(trade, &trade.seller, named.chunks(30).map(recall));
    sign(
        trade,
        &trade.seller,
        ["TRADED", "MADE", "WHOLE"].map(|number| recall(&[own(trade, "product", number)])),
    );

    let seller = home(trade, &trade.seller);
    let buyer = home(trade, &trade.buyer);
    let expected = [
        (&seller, "certificate-expiring TL-1", 1),
        (&seller, "recall INPUT", 1),
        (&seller, "recall T-1.SN1", 1),
        (&seller, "recall-inherited OUTPUT", 1),
        (&seller, "recall NAMED-", CROWD),
        (&seller, "recall WHOLE", 1),
        (&seller, "recall COVERED-", 0),
        (&seller, "serial-alarms TL-1 1010", 1),
        (&buyer, "recall TRADED", 1),
        (&buyer, "recall MADE", 1),
        (&buyer, "recall WHOLE", 0),
    ];
    assert_eq!(
        expected.map(|(home, start, _)| (start, home.iter().filter(|entry| entry.starts_with(start)).count())),
        expected.map(|(_, start, count)| (start, count))
    );
    let page = trade.open(&trade.seller, &own(trade, "product", "T-1"));
    let recalls = page["inherited_recalls"].as_array().unwrap();
    let is_shown = |lot: &&String| recalls.iter().any(|recall| recall[0] == **lot);
    assert_eq!(named.iter().filter(is_shown).count(), CROWD);
}
