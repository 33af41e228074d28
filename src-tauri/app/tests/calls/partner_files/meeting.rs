//! Firms that traded by file meet in one alliance, and a third stays outside.

use super::recalls::{case, recall};
use super::trade::{amend, order, order_input, total};
use super::*;
use crate::testing::network::TestNetwork;

pub(super) fn move_into(network: &TestNetwork, firm: &Machine) {
    network.vote(&firm.party, "admitted");
    let invitation = network.validators[0].call(json!({ "call": "invite" }))["file"]["content"].take();
    firm.call(json!({ "call": "move-start", "invitation": invitation }));
    firm.wait_until(&json!({ "call": "move-status" }), "the move", |status| {
        status["stage"] == "done"
    });
    firm.wait_until_sent();
}

#[track_caller]
pub(super) fn listed(firm: &Machine, table: &str, is_right: impl Fn(&Value) -> bool) -> Value {
    let list = json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 10, "trade": true });
    firm.wait_until(&list, table, is_right)
}

#[track_caller]
pub(super) fn accept(firm: &Machine, code: &str) {
    let find = |home: &Value| {
        home["now"]
            .as_array()?
            .iter()
            .find(|entry| entry["code"] == code)
            .cloned()
    };
    let entry = find(&firm.wait_until(&json!({ "call": "home" }), code, |home| find(home).is_some())).unwrap();
    firm.call(json!({ "call": "partner-mail-answer", "id": entry["values"]["id"], "accept": true }));
}

pub(super) fn recall_lot(firm: &Machine, lot: &str) -> Value {
    let terms = json!({ "hazard": "serious", "reason": { "en": lot }, "instruction": { "en": "Stop" }, "contact": "" });
    recall(
        firm,
        json!({ "call": "recall-review", "scope": { "subjects": [firm.subject("lot", lot)] }, "terms": terms }),
    )
}

/// Acknowledges the newest of `count` notices, and returns the stock that the seller is told of.
fn acknowledge(buyer: &Machine, count: usize, seller: &Machine, id: &Value) -> Value {
    let all = buyer.wait_until(&json!({ "call": "recall-cases" }), "the mailed notice", |all| {
        all.as_array().unwrap().len() == count && all[0]["supplier"]["as_of"].is_null()
    });
    let scope = case(buyer, &all[0]["id"])["scope"].take();
    recall(
        buyer,
        json!({ "call": "recall-review", "scope": scope, "terms": all[0]["terms"], "notice": all[0]["id"] }),
    );
    let reported = |page: &Value| page["holdings"]["customers"][0]["reported"].clone();
    let page = seller.wait_until(&json!({ "call": "recall-case", "id": id }), "the answer", |page| {
        reported(page).is_object()
    });
    reported(&page)["in_stock"][0]["value"].take()
}

pub(super) fn invoice(seller: &Machine, order: &Value, to: &Value) {
    let now = seller.app().workspace().unwrap().clock.now();
    let body = json!({ "number": "I", "buyer": { "partner": to }, "order": order, "due": now.plus_millis(1 << 32) });
    seller.sign(
        "marketplace.invoiced.1",
        body,
        json!({ "amount": { "amount": 5_000, "currency": "USD" } }),
    );
}

pub(super) fn deliver(firm: &Machine, shipment: &Value) {
    let at = json!({ "time": firm.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let mut body = json!({ "shipment": shipment, "place": place("Hamburg", "DEHAM"), "at": at });
    let mut arrived = body.clone();
    arrived["mode"] = json!("vessel");
    firm.sign("logistics.arrived.1", arrived, json!({}));
    body["packages"] = json!(1);
    firm.sign("logistics.delivered.1", body, json!({}));
}

/// The seller's departure reaches the buyer's copy, and the buyer's delivery the seller's.
fn deliver_more(seller: &Machine, buyer: &Machine, shipment: &str) {
    pack(seller, shipment, &[("L-2", 15)]);
    event(
        seller,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    );
    let own = |page: &Value, firm: &Machine, status: &str| {
        let is_meant = |row: &&Value| row["status"] == status && row["subject"].to_string().contains(&firm.party);
        page["rows"].as_array()?.iter().find(is_meant).cloned()
    };
    let page = listed(buyer, "shipments", |page| own(page, buyer, "under-way").is_some());
    deliver(buyer, &own(&page, buyer, "under-way").unwrap()["subject"]);
    listed(seller, "shipments", |page| own(page, seller, "delivered").is_some());
}

/// The seller accepts it and packs its own lot, and the buyer gets that shipment without a copy.
fn ship_repeated(seller: &Machine, buyer: &Machine, order: &Value) {
    let offer = open(seller, order)["timeline"][0].take();
    let accepted = json!({ "order": order, "offer": offer["id"], "prices": offer["committed"]["prices"] });
    seller.sign("marketplace.accepted.1", accepted, json!({}));
    make(seller, "L-3", &seller.subject("product", "LAMP"), 10);
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let planned = json!({ "number": "S-3", "consignor": { "party": seller.party },
        "consignee": { "party": buyer.party }, "legs": [leg], "orders": [order] });
    seller.sign("logistics.shipment-planned.1", planned, json!({}));
    pack(seller, &seller.subject("shipment", "S-3"), &[("L-3", 10)]);
    buyer.wait_until(&json!({ "call": "open", "subject": order }), "the goods", |page| {
        page["view"]["shipments"][0]["holds"] == json!([pieces(10)])
    });
    listed(buyer, "shipments", |page| page["total"] == 3);
}

/// The old purchase leads to the seller's invoice, and its repetition is an offer for the seller's product.
fn order_again(seller: &Machine, buyer: &Machine, purchase: &Value) {
    let copy = open(buyer, purchase)["copies"][0].take();
    let billing = json!({ "call": "billing", "subject": copy["twin"] });
    buyer.wait_until(&billing, "the rest to invoice", |page| {
        page["order"]["uninvoiced"] == 145_500
    });
    let mut input = order_input(buyer, "purchase", "LAMP", 10);
    (input["number"], input["party"]) = (json!("O-2"), json!({ "partner": copy["partner"] }));
    let draft = buyer.call(json!({ "call": "order-draft", "purpose": "purchase", "party": input["party"] }));
    assert_eq!(draft["survivor"]["party"], seller.party);
    sign(buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
    listed(seller, "orders", |page| page["total"] == 2);
    let view = open(seller, &json!(buyer.subject("order", "O-2")))["view"].take();
    assert_eq!(view["stage"], "ordered");
    assert_eq!(view["lines"][0]["product"], seller.subject("product", "LAMP"));
    ship_repeated(seller, buyer, &json!(buyer.subject("order", "O-2")));

    input["number"] = json!("O-3");
    input["lines"][0]["product"] = json!({ "new": { "number": "BULB", "name": { "en": "Bulb" } } });
    let review = buyer
        .call(json!({ "call": "order-review", "input": input }))
        .to_string();
    assert!(review.contains("consequence.order-own-products"), "{review}");
}

/// Only the buyer has taken files, so the seller is asked before the link.
fn business_goes_on_once(network: &TestNetwork, buyer: &Machine) {
    let seller = firm("Ningbo Lamps", "CN");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let lamp = product(&seller, "LAMP", "Lamp");
    let sale = order(&seller, "sale", &to_buyer, "LAMP");
    make(&seller, "L-1", &lamp, 100);
    make(&seller, "L-2", &lamp, 100);
    let first = plan(&seller, "S-1", &to_buyer, Some(&sale));
    pack(&seller, &first, &[("L-1", 40), ("L-2", 20)]);
    invoice(&seller, &sale, &to_buyer);
    plan(&seller, "S-9", &partner(&seller, "C", "Clausen", "DE"), None);
    let first = json!(first);
    let early = recall_lot(&seller, "L-1");
    let [purchase, incoming, _] = [&sale, &first, &early].map(|about| take(buyer, &send(&seller, about, &to_buyer)));
    assert_eq!(outcomes(&incoming), "recall new, shipment new, lot new, lot new");
    buyer.call(
        json!({ "call": "supplier-posting-add", "order": purchase["entries"][0]["id"], "number": "I",
        "confirmed": true, "posting": { "kind": "payment", "day": "2020-01-05", "amount": 3_000 } }),
    );
    if buyer.party != network.validators[0].party {
        move_into(network, buyer);
    }
    move_into(network, &seller);
    accept(&seller, "partner-mail-link");
    listed(buyer, "invoices", |page| page["trade"][0]["balance"]["amount"] == 2_000);
    let stated = json!({ "call": "supplier-invoices", "unpaid": false, "text": "", "offset": 0, "limit": 9 });
    buyer.wait_until(&stated, "the invoice only once", |page| page["total"] == 0);
    assert_eq!(acknowledge(buyer, 1, &seller, &early), 40);
    amend(&seller, &first, "eta", "2099-02-20T00:00:00.000Z");
    let board = listed(buyer, "shipments", |page| {
        let row = &page["rows"][0];
        page["total"] == 1 && row["expected"] == "2099-02-20T00:00:00.000Z" && row["recalled"] == true
    });
    assert_eq!(board["rows"][0]["subject"], incoming["entries"][1]["id"]);
    assert_eq!(board["chips"]["recalled"], 1);

    deliver_more(&seller, buyer, &plan(&seller, "S-2", &to_buyer, Some(&sale)));
    assert_eq!(acknowledge(buyer, 2, &seller, &recall_lot(&seller, "L-2")), 35);

    let mut input = order_input(buyer, "change", "LAMP", 120);
    input["order"] = purchase["entries"][0]["id"].clone();
    sign(
        buyer,
        &buyer.call(json!({ "call": "order-correction-review", "input": input })),
    );
    accept(&seller, "partner-mail-change");
    assert_eq!(total(&seller, &sale), 150_500);
    for firm in [&seller, buyer] {
        listed(firm, "orders", |page| page["total"] == 1);
        listed(firm, "shipments", |page| {
            page["total"] == 2 + u32::from(firm.party == seller.party)
        });
        listed(firm, "parties", |page| {
            page["rows"]
                .as_array()
                .unwrap()
                .iter()
                .all(|row| row["type"] == "party" || (row["number"] == "C" && firm.party == seller.party))
        });
        let home = firm.call(json!({ "call": "home" })).to_string();
        assert!(!home.contains("partner-mail") && !home.contains("unreadable"), "{home}");
    }
    order_again(&seller, buyer, &purchase["entries"][0]["id"]);
}

#[test]
fn a_seller_joins_its_buyers_alliance() {
    let network = TestNetwork::new(1);
    business_goes_on_once(&network, &network.validators[0]);
}

#[test]
#[ignore = "long: takes many steps"]
fn both_join_a_third_firms_alliance() {
    let network = TestNetwork::new(1);
    let buyer = firm("Rhein Import", "DE");
    business_goes_on_once(&network, &buyer);

    // A link by hand, without any file, also takes purchases to the member.
    let supplier = partner(&buyer, "V", "Third firm", "CN");
    let member = &network.validators[0].party;
    buyer.sign(
        "parties.partner-linked.1",
        json!({ "partner": supplier, "party": member }),
        json!({}),
    );
    buyer.wait_until_sent();
    let draft = buyer.call(json!({ "call": "order-draft", "purpose": "purchase", "party": { "partner": supplier } }));
    assert_eq!(draft["survivor"]["party"], *member);
    let mut input = order_input(&buyer, "purchase", "LAMP", 10);
    input["party"] = draft["survivor"].clone();
    buyer.wait_until(
        &json!({ "call": "order-review", "input": input }),
        "the warning",
        |review| review.to_string().contains("consequence.order-own-products"),
    );
}

#[test]
fn a_partner_outside_goes_on_taking_files() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let network = TestNetwork::new(1);
    make(&seller, "L-1", &product(&seller, "LAMP", "Lamp"), 100);
    let shipment = ship(&seller, "S-1", &to_buyer, &[("L-1", 40)]);
    take(&buyer, &send(&seller, &shipment, &to_buyer));
    move_into(&network, &seller);
    amend(&seller, &shipment, "eta", "2099-02-20T00:00:00.000Z");
    let report = import(&buyer, &send(&seller, &shipment, &to_buyer), &json!({})).unwrap();
    assert_eq!(outcomes(&report), "shipment changed, lot same");
}

pub(super) fn move_with_new_root(network: &TestNetwork, firm: &mut Machine) {
    let key = firm.call(json!({ "call": "next-root" }))["key"].take();
    firm.sign(
        "parties.root-replaced.1",
        json!({ "key": key, "reason": "routine" }),
        json!({}),
    );
    key.as_str().unwrap().clone_into(&mut firm.party);
    move_into(network, firm);
}

#[test]
fn business_goes_on_under_new_parties() {
    let mut seller = firm("Ningbo Lamps", "CN");
    let mut buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let network = TestNetwork::new(1);
    make(&seller, "L-1", &product(&seller, "LAMP", "Lamp"), 100);
    let shipment = ship(&seller, "S-1", &to_buyer, &[("L-1", 40)]);
    take(&buyer, &send(&seller, &shipment, &to_buyer));
    move_with_new_root(&network, &mut seller);
    move_with_new_root(&network, &mut buyer);
    let shipment = json!(seller.subject("shipment", "S-1"));
    amend(&seller, &shipment, "eta", "2099-02-20T00:00:00.000Z");
    let file = send(&seller, &shipment, &json!(seller.subject("partner", "B")));
    let code = buyer.call(json!({ "call": "partner-file-preview", "file": file }))["code"].take();
    assert!(import(&buyer, &file, &json!({ "code": code })).is_err());
    let report = import(&buyer, &file, &json!({ "code": code, "replace": true })).unwrap();
    assert_eq!(outcomes(&report), "shipment changed, lot same");
    accept(&seller, "partner-mail-link");
    seller.wait_until(&json!({ "call": "home" }), "the link", |_| {
        seller.state(&seller.subject("partner", "B")).linked_party().is_some()
    });
    assert_eq!(acknowledge(&buyer, 1, &seller, &recall_lot(&seller, "L-1")), 40);
    listed(&buyer, "shipments", |page| page["total"] == 1);
    assert_eq!(holders(&buyer, "L-1")[0]["lines"][0]["stage"], "in-transit");
    assert_one_holder(&seller, &buyer);
}

fn holders(firm: &Machine, lot: &str) -> Value {
    firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [firm.subject("lot", lot)] } }))["holders"].take()
}

/// Ships one lot to the partner and to the member that it is linked to.
fn assert_one_holder(seller: &Machine, buyer: &Machine) {
    make(seller, "L-2", &seller.subject("product", "LAMP"), 25);
    ship(seller, "S-2", &json!(seller.subject("partner", "B")), &[("L-2", 10)]);
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    let direct = json!({ "number": "S-3", "consignor": { "party": seller.party },
        "consignee": { "party": buyer.party }, "legs": [leg] });
    seller.sign("logistics.shipment-planned.1", direct, json!({}));
    pack(seller, &seller.subject("shipment", "S-3"), &[("L-2", 15)]);
    let all = holders(seller, "L-2");
    assert_eq!(all.as_array().unwrap().len(), 1);
    assert_eq!(all[0]["totals"][0]["quantity"]["value"], 25);
    // Neither came by file.
    for number in ["S-2", "S-3"] {
        let shipment = json!({ "call": "open", "subject": seller.subject("shipment", number) });
        buyer.wait_until(&shipment, number, |page| page["view"]["stage"] == "packed");
    }
    assert_eq!(acknowledge(buyer, 2, seller, &recall_lot(seller, "L-2")), 25);
}

#[test]
fn a_recall_reaches_goods_that_were_delivered_before_the_firms_met() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let network = TestNetwork::new(1);
    make(&seller, "L-1", &product(&seller, "LAMP", "Lamp"), 40);
    let shipment = ship(&seller, "S-1", &to_buyer, &[("L-1", 40)]);
    event(
        &seller,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    );
    deliver(&seller, &shipment);
    let incoming = take(&buyer, &send(&seller, &shipment, &to_buyer))["entries"][0]["id"].take();
    // With a file each way, nobody is asked.
    take(
        &seller,
        &send(&buyer, &incoming, &open(&buyer, &incoming)["copies"][0]["partner"]),
    );
    move_into(&network, &seller);
    move_into(&network, &buyer);
    assert_eq!(acknowledge(&buyer, 1, &seller, &recall_lot(&seller, "L-1")), 40);
    assert_eq!(holders(&buyer, "L-1")[0]["lines"][0]["stage"], "stock");
    for firm in [&seller, &buyer] {
        listed(firm, "shipments", |page| {
            page["total"] == 1 && page["chips"]["recalled"] == 1
        });
    }
}
