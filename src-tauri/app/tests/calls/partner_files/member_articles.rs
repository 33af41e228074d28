//! Our article numbers in purchases from a member, and in the resale of its goods.

use super::late_files::{Deal, pan_order, stock};
use super::meeting::{deliver, move_into};
use super::part_shipments::assert_declares;
use super::*;
use crate::import::files::preview::import_with;
use crate::testing::network::TestNetwork;

/// Lists a product, and waits until the buyer knows it.
fn offer(seller: &Machine, buyer: &Machine, product: &str) {
    let page = json!({ "materials": [], "pictures": [], "identifiers": {}, "origin": "CN", "claims": [] });
    seller.sign(
        "marketplace.listed.1",
        json!({ "product": product, "page": page }),
        json!({}),
    );
    let products = json!({ "call": "order-products", "seller": seller.party });
    buyer.wait_until(&products, "the listed product", |all| all[0]["subject"] == product);
}

/// Ships an order with the form, which must find the goods in stock.
fn ship_order(seller: &Machine, order: &str, count: i64) -> Value {
    let mut input = seller.call(json!({ "call": "packing-draft", "subject": order }))["input"].take();
    input["legs"] = json!([{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }]);
    input["rows"] = json!([{ "product": input["rows"][0]["product"], "cartons": 1, "per_carton": count.to_string() }]);
    let mut review = seller.call(json!({ "call": "packing-review", "input": input }));
    assert!(!review["review"].to_string().contains("lot-made"), "{review}");
    sign(seller, &review["review"]);
    seller.wait_until_sent();
    review["shipment"].take()
}

/// Orders 1,200 of the buyer's HK-100, and delivers some.
fn buy(buyer: &Machine, seller: &Machine, articles: &Value, count: i64) -> Value {
    let before = stock(buyer, "HK-100");
    let input = pan_order(buyer, "purchase", "M", &json!({ "party": seller.party }), 1_200);
    let call = json!({ "call": "order-review", "input": input, "articles": articles });
    // After a move, the seller's product becomes readable a moment later.
    let review = buyer.wait_until(&call, "the seller's product", |review| review["problems"] == json!([]));
    sign(buyer, &review);
    let order = buyer.subject("order", "M");
    let page = json!({ "call": "open", "subject": order });
    let sheet = json!({ "call": "order-sheet", "order": order });
    seller.wait_until(&sheet, "the prices", |sheet| sheet["total"].is_object());
    let offer = seller.call(page.clone())["timeline"][0].take();
    let accepted = json!({ "order": order, "offer": offer["id"], "prices": offer["committed"]["prices"] });
    seller.sign("marketplace.accepted.1", accepted, json!({}));
    let shipment = ship_order(seller, &order, count);
    event(
        seller,
        "logistics.departed.1",
        json!({ "shipment": shipment, "mode": "vessel" }),
    );
    deliver(seller, &shipment);
    buyer.wait_until(&page, "the goods as our stock", |page| {
        page["view"]["shipments"][0]["holds"] == json!([pieces(count)]) && stock(buyer, "HK-100") == before + count
    });
    shipment
}

fn resell(firm: &Machine, count: i64) -> Value {
    let customer = json!({ "partner": partner(firm, "C", "Clausen", "DE") });
    let input = pan_order(firm, "sale", "R", &customer, count);
    sign(firm, &firm.call(json!({ "call": "order-review", "input": input })));
    firm.wait_until_sent();
    let shipment = ship_order(firm, &firm.subject("order", "R"), count);
    let order = open(firm, &json!(firm.subject("order", "R")));
    assert_eq!(order["view"]["shipments"][0]["holds"], json!([pieces(count)]));
    let list = firm.call(json!({ "call": "packing-list", "shipment": shipment }));
    assert_eq!(list["lines"][0]["number"], "HK-100");
    assert_eq!(list["lines"][0]["quantity"], pieces(count));
    shipment
}

fn ship_parcel(firm: &Machine) {
    let now = firm.app().workspace().unwrap().clock.now();
    let export = format!(
        "Name,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Financial Status,Fulfillment Status,\
         Created at,Currency,Subtotal,Shipping,Taxes,Total,Email,Shipping Name,Shipping Address1,Shipping City,\
         Shipping Zip,Shipping Country\n\
         #1001,1,Pan,24.00,HK-100,paid,unfulfilled,{now},EUR,24.00,6.00,5.00,30.00,oq@example.org,Ottilie Quandt,\
         Zinnoberweg 7,Quedlinburg,06484,DE"
    );
    import_with(firm.app(), export, json!({ "as": "orders" }));
    let select = json!({ "call": "parcels-select", "filter": { "stage": "to-ship" } });
    let orders = firm.wait_until(&select, "the order", |orders| orders[0].is_string());
    let shipped = firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    assert_eq!(shipped["shipped"], orders, "{shipped}");
    firm.wait_until_sent();
}

/// The importer has 700 of the maker's YK-28 as its HK-100.
fn maker_and_importer(network: &TestNetwork) -> [Machine; 2] {
    let maker = network.join("Yongkang Pans", "CN", "exporter");
    let importer = network.join("Rhein Import", "DE", "exporter");
    let theirs = product(&maker, "YK-28", "Pan");
    make(&maker, "YA", &theirs, 1_000);
    product(&importer, "HK-100", "Pfanne");
    offer(&maker, &importer, &theirs);
    let asked = json!({ "call": "supplier-articles", "seller": maker.party, "numbers": ["HK-100"] });
    assert_eq!(importer.call(asked.clone())[0]["theirs"], Value::Null);
    let shipment = buy(&importer, &maker, &json!({ "HK-100": theirs }), 700);
    assert_eq!(
        importer.call(asked),
        json!([{ "ours": "HK-100", "theirs": theirs, "is_remembered": true }])
    );
    assert_declares(&importer, &shipment, 700);
    let sheet = importer.call(json!({ "call": "order-sheet", "order": importer.subject("order", "M") }));
    assert_eq!(sheet["lines"][0]["our_number"], "HK-100");
    [maker, importer]
}

#[test]
fn a_members_goods_are_sold_and_recalled_as_our_article() {
    let network = TestNetwork::new(1);
    let [maker, importer] = maker_and_importer(&network);
    let shipment = resell(&importer, 500);
    assert_declares(&importer, &shipment, 500);
    let file = send(&importer, &shipment, &json!(importer.subject("partner", "C")));
    assert_eq!(take(&firm("Clausen", "DE"), &file)["products"][0]["theirs"], "HK-100");
    ship_parcel(&importer);
    assert_eq!(stock(&importer, "HK-100"), 199);
    for goods in [maker.subject("lot", "YA"), importer.subject("product", "HK-100")] {
        let impact = importer.call(json!({ "call": "recall-impact", "scope": { "subjects": [goods] } }));
        let mut held = Vec::new();
        for holder in impact["holders"].as_array().unwrap() {
            assert_eq!(holder["totals"][0]["product"], importer.subject("product", "HK-100"));
            held.extend(holder["totals"][0]["quantity"]["value"].as_i64());
        }
        held.sort_unstable();
        assert_eq!(held, [1, 199, 500]);
    }

    // A wrong tie is corrected on the member's product, and leaves what was shipped as it is.
    let theirs = maker.subject("product", "YK-28");
    let mut input = pan_order(&importer, "purchase", "M-2", &json!({ "party": maker.party }), 5);
    input["lines"][0]["product"]["known"] = json!(product(&importer, "HK-200", "Wok"));
    let order = json!({ "call": "order-review", "input": input, "articles": { "HK-200": theirs } });
    assert_eq!(importer.app().call(order).unwrap_err()["code"], "sales.article-taken");
    importer.call(json!({ "call": "our-article-save", "product": theirs, "ours": "hk-200" }));
    assert_eq!(
        importer.call(json!({ "call": "our-article", "product": theirs })),
        "HK-200"
    );
    assert_eq!(["HK-100", "HK-200"].map(|number| stock(&importer, number)), [0, 199]);
    assert_declares(&importer, &shipment, 500);
}

#[test]
fn a_member_that_buys_them_from_us_holds_them_as_its_article() {
    let network = TestNetwork::new(1);
    let [_maker, importer] = maker_and_importer(&network);
    let retailer = network.join("Weber", "DE", "exporter");
    product(&retailer, "HK-100", "Bratpfanne");
    offer(&importer, &retailer, &importer.subject("product", "HK-100"));
    buy(&retailer, &importer, &Value::Null, 300);
    let sale = resell(&retailer, 20);
    assert_eq!([&importer, &retailer].map(|firm| stock(firm, "HK-100")), [400, 280]);

    let mut input = retailer.call(json!({ "call": "packing-draft", "subject": sale }))["input"].take();
    let pan = retailer.subject("product", "HK-100");
    let more = json!({ "product": pan, "cartons": 1, "per_carton": "10" });
    input["rows"].as_array_mut().unwrap().push(more);
    sign(
        &retailer,
        &retailer.call(json!({ "call": "packing-review", "input": input }))["review"],
    );
    assert_eq!(stock(&retailer, "HK-100"), 270);
    event(
        &retailer,
        "logistics.departed.1",
        json!({ "shipment": sale, "mode": "vessel" }),
    );
    let mut at_end = json!({ "shipment": sale, "place": place("Hamburg", "DEHAM"), "mode": "vessel",
        "at": { "time": retailer.app().workspace().unwrap().clock.now(), "zone": "+01:00" } });
    retailer.sign("logistics.arrived.1", at_end.clone(), json!({}));
    at_end.as_object_mut().unwrap().remove("mode");
    at_end["packages"] = json!(2);
    retailer.sign("logistics.delivered.1", at_end, json!({}));
    let order = retailer.subject("order", "R");
    let mut back = retailer.call(json!({ "call": "returnable-lots", "order": order }))[0]["goods"].take();
    back["quantity"] = pieces(5);
    sign(
        &retailer,
        &retailer.call(json!({ "call": "return-review", "order": order, "goods": [back] })),
    );
    retailer.wait_until_sent();
    assert_eq!(stock(&retailer, "HK-100"), 275);
    let impact = retailer.call(json!({ "call": "recall-impact", "scope": { "subjects": [pan] } }));
    assert_eq!(impact["lots"][0]["goods"]["product"], pan, "{impact}");
}

#[test]
fn joining_midway_splits_no_stock() {
    let deal = Deal::new();
    take(&deal.buyer, &deal.dispatch("S-1", &[("YA", 700)]));
    deal.receive(None, &[("YA", 700)]);
    let network = TestNetwork::new(1);
    move_into(&network, &deal.seller);
    move_into(&network, &deal.buyer);
    let asked = json!({ "call": "supplier-articles", "seller": deal.seller.party, "numbers": ["HK-100"] });
    deal.buyer
        .wait_until(&asked, "the link", |all| all[0]["is_remembered"] == true);
    let shipment = buy(&deal.buyer, &deal.seller, &Value::Null, 500);
    assert_eq!(stock(&deal.buyer, "HK-100"), 1_200);
    resell(&deal.buyer, 900);
    assert_eq!(stock(&deal.buyer, "HK-100"), 300);

    let line = json!({ "product": deal.buyer.subject("product", "HK-100"), "number": "YB", "received": pieces(180) });
    let whole = json!({ "product": line["product"], "number": "YA", "received": pieces(300) });
    let input = json!({ "order": deal.buyer.subject("order", "M"), "lines": [whole, line] });
    sign(
        &deal.buyer,
        &deal
            .buyer
            .call(json!({ "call": "review-goods-receipt", "input": input })),
    );
    assert_declares(&deal.buyer, &shipment, 480);
}
