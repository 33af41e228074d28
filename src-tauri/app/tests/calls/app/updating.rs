//! Tests that lists are right, or say that they are updating, while the read model is far behind.

use crate::import::files::run::{import, preview};
use crate::testing::network::Machine;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_ok, product_payload, sign, test_profile};
use app::App;
use base::convert::decode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use test_support::wait_until;
use workspace::read_model;

/// More subjects than a call derives in passing.
const MANY: usize = 2_100;

fn solo_firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

#[track_caller]
fn import_sheet(app: &App, kind: &str, sheet: &str) {
    let progress = import(app, &preview(app, "sheet.csv", sheet.as_bytes(), Some(kind)), json!([]));
    assert_eq!(progress["report"]["refused"], json!([]), "{progress}");
}

/// Imports lots of one piece, from `M-0` on.
fn import_many_lots(app: &App) {
    sign(app, product_payload("MANY"));
    let rows = String::from_iter((0..MANY).map(|index| format!("M-{index},MANY,1,CN\n")));
    import_sheet(app, "lots", &format!("Lot,SKU,Qty,Country of origin\n{rows}"));
}

fn simulate_update(app: &App) {
    app.workspace().unwrap().node.read_model().discard().unwrap();
}

fn without_waiting(mut request: Value) -> Value {
    request["wait"] = json!(false);
    request
}

/// Brings all of a lot to the buyer, in a shipment that its owner records.
fn deliver_to_buyer(trade: &TradeFixture, owner: &Value, consignor: Value, lot: &str, count: i64) {
    let submit = |kind: &str, body: Value| trade.submit(owner, kind, body, json!({}));
    let shipment = TradeFixture::subject("shipment", owner, "TO-BUYER");
    let from = place("Changchun", "CNCGC");
    let to = place("Wien", "ATVIE");
    let plan = json!({ "number": "TO-BUYER", "consignor": consignor, "consignee": { "party": trade.buyer },
        "legs": [{ "from": from, "to": to, "mode": "rail" }] });
    submit("logistics.shipment-planned", plan);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(count) }] }]);
    for (kind, mut body) in [
        ("logistics.packed", json!({ "place": from, "packages": packages })),
        ("logistics.departed", json!({ "place": from, "mode": "rail" })),
        ("logistics.arrived", json!({ "place": to, "mode": "rail" })),
        ("logistics.delivered", json!({ "place": to, "packages": 1 })),
    ] {
        body["shipment"] = json!(shipment);
        body["at"] = trade.now();
        submit(kind, body);
    }
}

/// Gives the buyer 50 pieces of a member's lot `TL-1`, and 80 of its own lot `BOUGHT` from a partner.
fn stock_the_buyer(trade: &TradeFixture) -> [String; 2] {
    let buyer = &trade.buyer;
    let (_, members) = create_goods(trade);
    deliver_to_buyer(trade, &trade.seller, json!({ "party": trade.seller }), &members, 50);
    let submit = |kind: &str, body: Value| trade.submit(buyer, kind, body, json!({}));
    submit("supply-chain.product-defined", product_payload("LAMP")["body"].take());
    submit(
        "parties.partner-named",
        json!({ "number": "MILL", "profile": test_profile() }),
    );
    let made = json!({ "number": "BOUGHT", "product": TradeFixture::subject("product", buyer, "LAMP"),
        "quantity": pieces(80), "place": place("Changchun", "CNCGC"), "at": trade.now(), "origin": "CN" });
    submit("supply-chain.lot-made", made);
    let bought = TradeFixture::subject("lot", buyer, "BOUGHT");
    let supplier = json!({ "partner": TradeFixture::subject("partner", buyer, "MILL") });
    deliver_to_buyer(trade, buyer, supplier, &bought, 80);
    [members, bought]
}

fn quantities(page: &Value) -> String {
    let line = |row: &Value| format!("{} {}", row["number"].as_str().unwrap(), row["quantity"]["value"]);
    Vec::from_iter(page["rows"].as_array().unwrap().iter().map(line)).join(", ")
}

#[test]
#[ignore = "long: fills a large ledger"]
fn lots_have_our_stock_after_an_import_and_after_an_update() {
    let trade = TradeFixture::new();
    let app = &trade.app;
    let mut lots = Vec::from(stock_the_buyer(&trade));
    lots.push(TradeFixture::subject("lot", &trade.buyer, "M-7"));
    let query = json!({ "table": "lots", "text": "", "by": trade.buyer, "our_stock": true, "chip": "all",
        "sort": "quantity", "descending": true, "filter": { "subjects": lots } });
    let mut list = query.clone();
    list["call"] = json!("list");
    list["offset"] = json!(0);
    list["limit"] = json!(10);
    assert_eq!(quantities(&call_ok(app, list.clone())), "BOUGHT 80, TL-1 50");

    import_many_lots(app);
    assert_eq!(quantities(&call_ok(app, list.clone())), "BOUGHT 80, TL-1 50, M-7 1");

    simulate_update(app);
    let file = call_ok(
        app,
        json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
    );
    let file = String::from_utf8(decode_base64(file["content"].as_str().unwrap(), "").unwrap()).unwrap();
    let has_line = |number: &str, count: &str| {
        let mut lines = file.lines().filter(|line| line.contains(number));
        lines.any(|line| line.split([',', ';']).any(|cell| cell == count))
    };
    assert!(has_line("BOUGHT", "80") && has_line("TL-1", "50"), "{file}");

    simulate_update(app);
    list["descending"] = json!(false);
    list["offset"] = json!(1);
    let polled = without_waiting(list);
    let refusal = app.call(polled.clone()).unwrap_err();
    assert_eq!(refusal["code"], "updating");
    assert!(refusal["values"]["left"].as_str().unwrap().parse::<usize>().unwrap() > MANY);
    wait_until("the list has its rows", || app.call(polled.clone()).is_ok());
    assert_eq!(quantities(&call_ok(app, polled)), "TL-1 50, BOUGHT 80");
}

#[test]
#[ignore = "long: fills a large ledger"]
fn deriving_starts_by_itself_after_an_import_and_after_a_start() {
    let mut firm = solo_firm();
    let product = firm.subject("product", "MANY").parse().unwrap();
    let has_all_stocks = |firm: &Machine| {
        let workspace = firm.app().workspace().unwrap();
        workspace
            .node
            .read_model()
            .stock_balances(&product, false)
            .unwrap()
            .len()
            == MANY
    };
    import_many_lots(firm.app());
    wait_until("the imported lots are derived", || has_all_stocks(&firm));

    simulate_update(firm.app());
    // Drops all rows, and derives none.
    read_model::current(&firm.app().workspace().unwrap(), &[]).unwrap();
    firm.start();
    wait_until("the lots are derived again", || has_all_stocks(&firm));
}

#[test]
fn the_board_goes_by_containers_after_a_large_import() {
    let firm = solo_firm();
    let now = firm.app().workspace().unwrap().clock.now();
    let [sailed, discharged] = [-30, -3].map(|days| now.plus_millis(days * DAY_MILLIS).to_string()[..10].to_owned());
    let route = "FCL,Lux,Weber,Yantian,Hamburg";
    let header = "Job No,Container,Mode,Shipper,Consignee,POL,POD";
    let job = format!("{header}\nJOB1,CSNU6101003 / CSNU6101019,{route}\n");
    import_sheet(firm.app(), "shipments", &job);
    let statuses = format!(
        "Container,Status,Location,Vessel,Date\nCSNU6101003,Departed,Yantian,MOON 1W,{sailed}\n\
         CSNU6101019,Rolled,Yantian,STAR 2W,{sailed}\nCSNU6101003,Discharged,Hamburg,MOON 1W,{discharged}\n"
    );
    import_sheet(firm.app(), "events", &statuses);
    let counts = || {
        let board = firm.call(
            json!({ "call": "list", "table": "shipments", "text": "", "chip": "open", "sort": "at",
            "descending": true, "offset": 0, "limit": 1 }),
        );
        let chips = ["working-departing", "working-in-transit", "working-arriving", "rolled"];
        json!(chips.map(|chip| &board["chips"][chip]))
    };
    assert_eq!(counts(), json!([0, 1, 1, 1]));
    let rows = String::from_iter((0..MANY).map(|index| format!("S-{index},,{route}\n")));
    import_sheet(firm.app(), "shipments", &format!("{header}\n{rows}"));
    assert_eq!(counts(), json!([MANY, 1, 1, 1]));
}

#[test]
fn a_recall_is_signed_while_the_orders_are_far_behind() {
    let trade = TradeFixture::new();
    let app = &trade.app;
    let (product, lot) = create_goods(&trade);
    let mut order = entered_order_body(&trade, &product);
    let orders = Vec::from_iter((0..MANY).map(|index| {
        order["number"] = json!(format!("O-{index}"));
        serde_json::from_value(json!({ "kind": "marketplace.order-entered.1", "body": order })).unwrap()
    }));
    let workspace = app.workspace().unwrap();
    for batch in orders.chunks(700) {
        let records = workspace::signing::sign::sign_payloads(&workspace, batch).unwrap();
        workspace::records::submit::submit_with_timeout(&workspace, records).unwrap();
    }
    let terms = call_ok(app, json!({ "call": "recall-templates" }))[1]["terms"].take();
    let review = json!({ "call": "recall-review", "scope": { "subjects": [lot] }, "terms": terms });
    let review = call_ok(app, review);
    assert_eq!(review["holdings"]["gaps"][0]["code"], "sales-updating");

    let page = without_waiting(json!({ "call": "open", "subject": lot }));
    workspace.node.wait_for_views();
    assert_eq!(call_ok(app, page.clone())["row"]["recalled"], false);
    call_ok(
        app,
        without_waiting(json!({ "call": "sign", "review": review["review"]["review"] })),
    );
    workspace.node.wait_for_views();
    assert_eq!(call_ok(app, page)["row"]["recalled"], true);
}
