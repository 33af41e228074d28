//! Tests opinions, tenders and the market's list on light desktops, and what a bystander learns of them.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

fn in_days(firm: &Machine, days: i64) -> Value {
    json!(
        firm.app()
            .workspace()
            .unwrap()
            .clock
            .now()
            .plus_millis(days * DAY_MILLIS)
    )
}

fn delivery(firm: &Machine) -> Value {
    json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": in_days(firm, 60) })
}

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn list(table: &str, text: &str) -> Value {
    json!({ "call": "list", "table": table, "text": text, "chip": "all", "sort": "number", "descending": false,
        "offset": 0, "limit": 9 })
}

fn count(list: &Value) -> usize {
    list.as_array().unwrap().len()
}

fn has_entry(column: &Value, code: &str) -> bool {
    column.as_array().unwrap().iter().any(|entry| entry["code"] == code)
}

/// Signs what a call prepares, once its review has this many records and no problem.
#[track_caller]
fn sign(firm: &Machine, call: &Value, records: usize) -> Value {
    let is_ready = |review: &Value| review["problems"] == json!([]) && count(&review["records"]) == records;
    let review = firm.wait_until(call, "the review", is_ready);
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    review
}

/// Lists the product `P1`, with a picture and a list price.
pub(super) fn list_lamp(seller: &Machine) -> String {
    let product = json!({ "number": "P1", "name": { "en": "Lamp" }, "unit": "H87" });
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    let picture = seller.call(json!({ "call": "picture-keep", "file": encode_base64(b"\xFF\xD8\xFF\xE0 a lamp") }));
    let page = json!({ "origin": "CN", "materials": [], "identifiers": {}, "claims": [],
        "text": { "en": "Dimmable, with a bamboo shade.", "zh": "可调光，竹编灯罩。" },
        "pictures": [{ "hash": picture["hash"], "shows": { "en": "Lit" } }],
        "price": { "amount": 1_250, "currency": "EUR" } });
    let listed = json!({ "product": seller.subject("product", "P1"), "page": page });
    seller.sign("marketplace.listed.1", listed, json!({}));
    seller.subject("listing", "P1")
}

/// Orders ten of the seller's `P1`, which it ships and the buyer receives.
pub(super) fn buy(buyer: &Machine, seller: &Machine, number: &str) {
    let product = seller.subject("product", "P1");
    let order = buyer.subject("order", number);
    let ordered = json!({ "number": number, "seller": seller.party, "delivery": delivery(buyer),
        "lines": [{ "product": product, "quantity": pieces(10) }] });
    let offer = buyer.sign("marketplace.ordered.1", ordered, json!({}));
    seller.sign(
        "marketplace.accepted.1",
        json!({ "order": order, "offer": offer }),
        json!({}),
    );
    let shipment = seller.subject("shipment", number);
    let to = place("Duisburg", "DEDUI");
    let plan = json!({ "number": number, "consignor": { "party": seller.party }, "consignee": { "party": buyer.party },
        "orders": [order], "legs": [{ "from": place("Ningbo", "CNNBO"), "to": to, "mode": "rail" }] });
    seller.sign("logistics.shipment-planned.1", plan, json!({}));
    let lot = seller.subject("lot", number);
    let from = place("Ningbo", "CNNBO");
    let now = || json!({ "time": in_days(seller, 0), "zone": "+00:00" });
    let made = json!({ "number": number, "product": product, "quantity": pieces(10), "origin": "CN",
        "place": from, "at": now() });
    seller.sign("supply-chain.lot-made.1", made, json!({}));
    let package = json!({ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(10) }] });
    let packed = json!({ "shipment": shipment, "packages": [package], "place": from, "at": now() });
    seller.sign("logistics.packed.1", packed, json!({}));
    for (kind, place) in [("logistics.departed.1", from), ("logistics.arrived.1", to)] {
        let moved = json!({ "shipment": shipment, "place": place, "at": now(), "mode": "rail" });
        seller.sign(kind, moved, json!({}));
    }
    let received = json!({ "order": order, "shipment": shipment, "at": now(),
        "lines": [{ "product": product, "received": pieces(10) }] });
    buyer.sign("marketplace.received.1", received, json!({}));
}

/// States an opinion with the order that the page proposes.
fn state(firm: &Machine, about: &str, stance: &str) -> Value {
    let mut body = json!({ "about": about, "stance": stance, "text": { "en": "The shades crack." } });
    if stance == "flag" {
        let opinions = json!({ "call": "opinions", "about": about });
        body["order"] = firm.wait_until(&opinions, "our purchase", |page| page["order"].is_string())["order"].take();
    }
    let payloads = json!([{ "kind": "marketplace.opinion-stated.1", "body": body }]);
    sign(firm, &json!({ "call": "review", "payloads": payloads }), 1)
}

#[test]
fn independent_buyers_reach_a_quorum_that_a_light_desktop_sees() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let [seller, hansa, rhine] = ["Lamps", "Hansa", "Rhine"].map(|name| network.join(name, "DE", "exporter"));
    let [listing, ..] = [&seller, &hansa, &rhine].map(list_lamp);
    let opinions = json!({ "call": "opinions", "about": listing });
    let flags = |firm: &Machine, counted: u32, total: u32| {
        firm.wait_until(&opinions, "the tally", |page| {
            page["tally"]["flags"]["counted"] == counted && page["tally"]["flags"]["total"] == total
        })
    };
    assert_eq!(flags(&rhine, 0, 0)["order"], json!(null));
    for (buyer, number) in [(operator, "A"), (&hansa, "B")] {
        buy(buyer, &seller, number);
        let review = state(buyer, &listing, "flag");
        assert!(review.to_string().contains("consequence.opinion-public"));
    }
    // Hansa has traded with nobody but the seller, and the bystander learns of no order.
    let page = flags(&rhine, 1, 2);
    let voice = &page["tally"]["flags"]["voices"][1];
    assert_eq!(
        (&voice["name"]["en"], &voice["status"]),
        (&json!("Hansa"), &json!("dependent"))
    );
    assert!(!page.to_string().contains("order:"), "{page:#}");

    buy(operator, &hansa, "C");
    buy(operator, &rhine, "D");
    buy(&rhine, &seller, "E");
    state(&rhine, &listing, "flag");
    // Trade with the operator carries one voice, and its own is the oldest.
    flags(&seller, 1, 3);
    for buyer in [&hansa, &rhine] {
        let vouched = json!({ "party": buyer.party, "trader": true, "inspector": false });
        operator.sign("alliance.member-vouched.1", vouched, json!({}));
    }
    assert_eq!(flags(&seller, 3, 3)["tally"]["quorum"], 3);

    let home = json!({ "call": "home" });
    seller.wait_until(&home, "the flag", |home| has_entry(&home["now"], "flag-unanswered"));
    state(&seller, &listing, "reply");
    seller.wait_until(&home, "the reply", |home| !has_entry(&home["now"], "flag-unanswered"));
    state(&hansa, &listing, "withdraw");
    let page = flags(&rhine, 2, 2);
    assert_eq!(
        (&page["own"], page["tally"]["reply"].is_object()),
        (&json!("flag"), true)
    );

    let TestNetwork { mut validators, .. } = network;
    validators[0].stop();
    let offline = rhine.call(opinions.clone());
    assert_eq!(
        (&offline["current"], &offline["tally"]),
        (&json!(false), &page["tally"])
    );
}

/// Orders on the quotation that is open in an order.
fn order_as_quoted(buyer: &Machine, subject: &str) {
    let is_quoted = |page: &Value| page["view"]["stage"] == "quoted";
    let view = buyer.wait_until(&open(subject), "the quotation", is_quoted)["view"].take();
    let line = json!({ "product": view["lines"][0]["product"], "quantity": view["lines"][0]["ordered"] });
    let mut body = json!({ "number": view["number"], "seller": view["seller"]["party"], "lines": [line],
        "delivery": view["delivery"], "quotation": view["offer"], "order": subject });
    if view["periods"].is_object() {
        body["periods"] = view["periods"].clone();
    }
    buyer.sign("marketplace.ordered.1", body, json!({}));
}

fn step(subject: &str, step: Value) -> Value {
    json!({ "call": "tender-review", "subject": subject, "step": step })
}

fn group_order(seller: &Machine, [hansa, rhine]: [&Machine; 2], bystander: &Machine, listing: &str) {
    let opened = json!({ "number": "G-1", "listing": listing, "target": pieces(500), "delivery": delivery(hansa),
        "until": in_days(hansa, 7) });
    hansa.sign("marketplace.tender-opened.1", opened, json!({}));
    let group = hansa.subject("tender", "G-1");
    for (buyer, amount) in [(hansa, 200), (rhine, 250), (rhine, 50)] {
        sign(
            buyer,
            &step(&group, json!({ "pledge": { "quantity": pieces(amount) } })),
            1,
        );
        buyer.wait_until_sent();
    }
    let totals = json!({ "call": "pledge-totals", "subject": group });
    let totals = bystander.wait_until(&totals, "the totals", |totals| totals["reached"] == true);
    assert_eq!((&totals["buyers"], &totals["quantity"]), (&json!(2), &pieces(500)));
    let orders = json!({ "call": "tender-orders", "subject": group });
    for (firm, expected) in [(seller, 3), (hansa, 1), (rhine, 2), (bystander, 0)] {
        firm.wait_until(&orders, "the pledges", |orders| count(orders) == expected);
    }
    for firm in [hansa, bystander] {
        assert!(!firm.call(open(&group)).to_string().contains(&rhine.party));
    }
    let home = seller.wait_until(&json!({ "call": "home" }), "the group", |home| {
        has_entry(&home["now"], "group-to-price")
    });
    assert!(!has_entry(&home["now"], "answer-owed"), "{home:#}");

    let price = json!({ "price": { "amount": 99_950, "currency": "EUR" }, "price_per": 100, "days": 30,
        "until": in_days(seller, 14) });
    let price = step(&group, json!({ "price": price }));
    assert_eq!(
        hansa.app().call(price.clone()).unwrap_err()["code"],
        "marketplace.not-seller"
    );
    sign(seller, &price, 4);
    let priced = hansa.wait_until(&orders, "the price", |orders| orders[0]["sheet"]["total"].is_object());
    // EUR 1,999.00 and German VAT.
    assert_eq!(priced[0]["sheet"]["total"]["amount"], 237_881);
    order_as_quoted(hansa, priced[0]["subject"].as_str().unwrap());
    seller.wait_until(&orders, "the order", |orders| orders[0]["stage"] == "ordered");
    bystander.wait_until(&open(&group), "its end", |page| page["view"]["closed"] == true);
}

fn request_for_quotation(buyer: &Machine, sellers: [&Machine; 2]) {
    let opened = json!({ "number": "RFQ-1", "lines": [{ "name": { "zh": "竹制台灯" }, "quantity": pieces(100) }],
        "delivery": delivery(buyer), "until": in_days(buyer, 7) });
    buyer.sign("marketplace.tender-opened.1", opened, json!({}));
    let request = buyer.subject("tender", "RFQ-1");
    for (seller, price) in sellers.into_iter().zip([120_000, 95_000]) {
        seller.wait_until(&list("tenders", "台灯"), "the request", |page| page["total"] == 1);
        assert_eq!(
            seller.call(open(&request))["actions"][0]["kind"],
            "marketplace.quotation-issued"
        );
        let line =
            json!({ "product": { "known": seller.subject("product", "P1") }, "quantity": pieces(100), "price": price });
        let input = json!({ "purpose": "quotation", "party": { "party": buyer.party }, "lines": [line], "currency": "EUR",
            "delivery": delivery(buyer), "until": in_days(seller, 14), "terms": { "reference": "RFQ-1" } });
        // With the customer's terms.
        sign(seller, &json!({ "call": "order-review", "input": input }), 2);
    }
    let orders = json!({ "call": "tender-orders", "subject": request });
    let both = buyer.wait_until(&orders, "both quotations", |orders| count(orders) == 2);
    assert_eq!(
        [0, 1].map(|at| both[at]["sheet"]["calculation"]["net"].as_i64()),
        [Some(95_000), Some(120_000)]
    );
    let file = buyer.call(json!({ "call": "tender-export", "subject": request, "language": "de" }));
    assert!(
        file["name"].as_str().unwrap().starts_with("Angebote "),
        "{}",
        file["name"]
    );
    let winner = both[0]["subject"].as_str().unwrap();
    let loser = both[1]["subject"].clone();
    order_as_quoted(buyer, winner);
    sign(buyer, &step(&request, json!({ "close": {} })), 2);
    let seen = sellers[0].wait_until(&orders, "the refusal", |orders| orders[0]["stage"] == "declined");
    assert_eq!((count(&seen), &seen[0]["subject"]), (1, &loser));
    assert_eq!(
        sellers[0].app().call(open(winner)).unwrap_err()["code"],
        "unknown-subject"
    );
}

#[test]
fn tenders_and_listings_are_public_and_their_answers_are_not() {
    let network = TestNetwork::new(1);
    let names = ["Lamps", "Rival", "Hansa", "Rhine"];
    let [seller, rival, hansa, rhine] = names.map(|name| network.join(name, "DE", "exporter"));
    let listing = list_lamp(&seller);
    for word in ["bamboo", "竹编", "调光 lamp"] {
        let page = hansa.wait_until(&list("listings", word), word, |page| page["total"] == 1);
        let offer = &page["rows"][0]["offer"];
        assert_eq!(offer["price"], json!({ "amount": 1_250, "currency": "EUR" }));
        let picture = json!({ "call": "picture", "hash": offer["picture"], "seller": seller.party });
        hansa.wait_until(&picture, "the picture", |picture| picture["address"].is_string());
    }
    group_order(&seller, [&hansa, &rhine], &rival, &listing);
    list_lamp(&rival);
    request_for_quotation(&hansa, [&seller, &rival]);
    let checked = network.validators[0].call(json!({ "call": "fsck" }));
    assert_eq!(checked["faults"], json!([]));
}
