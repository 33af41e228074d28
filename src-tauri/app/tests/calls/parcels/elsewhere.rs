//! Tests goods that the shop has sent itself: in stock, in recalls, and once their lot is named.

use super::after_sale::start_recall;
use super::fixtures::ShopFixture;
use crate::import::files::preview::import_with;
use crate::testing::read_model::assert_equals_rebuilt;
use crate::testing::trade::{pieces, place};
use crate::testing::{call_error_code, call_ok, sign, test_profile};
use app::App;
use base::convert::{decode_base64, encode_base64};
use calamine::Reader as _;
use ledger::{DAY_MILLIS, Subject};
use serde_json::{Value, json};
use trade::consumers::{self, SALE_FIELD};
use workspace::query::days::day_of;

const HEADER: &str = "Name,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,\
    Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku,Lineitem fulfillment status,Email,Shipping Name,\
    Shipping Address1,Shipping City,Shipping Zip,Shipping Country";
const AHEAD: &str = "#1,paid,partial,DAY,EUR,54,0,9,54,2,Lamp,24,LAMP,fulfilled,a@example.org,Ada Ahead,Weg 1,Ulm,89073,DE\n\
    #1,,,,,,,,,1,Cable,6,CABLE,pending,,,,,,";
const COLLECTED: &str = "#2,paid,fulfilled,DAY,EUR,72,0,12,72,3,Lamp,24,LAMP,fulfilled,c@example.org,,,,,";

/// Imports these rows of a shop's export, ordered so many days ago.
pub(super) fn import_orders(app: &App, rows: &str, days_ago: i64) {
    let day = day_of(app.workspace().unwrap().clock.now().plus_millis(-days_ago * DAY_MILLIS));
    let sheet = format!("{HEADER}\n{}", rows.replace("DAY", &day.to_string()));
    assert_eq!(
        import_with(app, sheet, json!({ "as": "orders" }))["report"]["refused"],
        json!([])
    );
}

pub(super) fn order(app: &App, number: &str) -> Subject {
    consumers::by_number(&app.workspace().unwrap(), number)
        .unwrap()
        .remove(0)
}

fn lamp(app: &App) -> Subject {
    Subject::owned("product", &app.workspace().unwrap().party(), "LAMP").unwrap()
}

/// The lamps in the lots, those of them that have left, and those that possible holders have.
pub(super) fn lamps(app: &App) -> Value {
    let stock = call_ok(app, json!({ "call": "stock-on-hand", "subject": lamp(app) }));
    let unknown = call_ok(app, json!({ "call": "unknown-lots-total", "product": lamp(app) }));
    let impact = call_ok(
        app,
        json!({ "call": "recall-impact", "scope": { "subjects": [lamp(app)] } }),
    );
    json!([
        stock["totals"][0]["value"],
        unknown["value"],
        impact["possible_holders"][0]["totals"][0]["quantity"]["value"]
    ])
}

pub(super) fn settling(app: &App, subjects: &Value, answer: &str, lots: &[&str]) -> Value {
    let lots = Vec::from_iter(lots.iter().map(|lot| json!({ "product": lamp(app), "lot": lot })));
    json!({ "call": "unknown-lots-settle", "subjects": subjects, "answer": answer, "lots": lots })
}

#[track_caller]
pub(super) fn settle(app: &App, subjects: &Value, answer: &str, lots: &[&str]) {
    let expected = json!({ "settled": subjects.as_array().unwrap().len(), "problems": [] });
    assert_eq!(call_ok(app, settling(app, subjects, answer, lots)), expected);
}

#[test]
fn lines_sent_ahead_and_collected_orders_are_recalled_and_booked_on_their_lot() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    import_orders(app, &format!("{AHEAD}\n{COLLECTED}"), 1);
    let orders = json!([order(app, "#1"), order(app, "#2")]);
    firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    assert_eq!(lamps(app), json!([100, 5, 5]));
    let recall = start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    let reached = || {
        let reply = firm.call(json!({ "call": "parcels-recall", "id": recall }));
        json!([reply["orders"], reply["untraced"]])
    };
    assert_eq!(reached(), json!([2, 2]));

    assert_eq!(
        call_error_code(app, settling(app, &orders, "named", &["CABLE-1"])),
        "unknown-lots.not-held"
    );
    settle(app, &orders, "named", &["LAMP-1"]);
    assert_eq!(firm.call(settling(app, &orders, "named", &["LAMP-1"]))["settled"], 0);
    import_orders(app, &format!("{AHEAD}\n{COLLECTED}"), 1);
    assert_eq!(lamps(app), json!([95, 0, null]));
    assert_eq!(reached(), json!([2, 0]));

    let entry = json!({ "lines": [{ "line": 0, "quantity": 1 }] });
    firm.call(json!({ "call": "parcel-return", "order": "#1", "entry": entry, "booked": 0 }));
    let counts = firm.call(json!({ "call": "parcel", "order": orders[0] }))["counts"].take();
    assert_eq!(
        [&counts[0]["elsewhere"], &counts[0]["returned"], &counts[1]["here"]],
        [2, 1, 1]
    );
    let holder = firm.call(json!({ "call": "recall-case", "id": recall }))["holdings"]["customers"][0].take();
    assert_eq!(holder["name"]["en"], "Consumers of Luma Home");
    assert_eq!(
        [
            &holder["amounts"][0]["affected"]["value"],
            &holder["amounts"][0]["recovered"]["value"]
        ],
        [5, 1]
    );
    assert_equals_rebuilt(app);
}

#[test]
fn what_a_later_lot_or_count_reflects_is_not_deducted_again() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    let old = COLLECTED.replace("#2", "#9").replace("DAY", "2025-03-01");
    import_orders(app, &format!("{AHEAD}\n{COLLECTED}\n{old}"), 2);
    assert_eq!(lamps(app), json!([100, 5, 8]));
    assert_eq!(
        firm.call(settling(app, &json!([order(app, "#9")]), "named", &["LAMP-1"]))["settled"],
        0
    );
    let orders = json!([order(app, "#1"), order(app, "#2")]);
    settle(app, &orders, "deducted", &[]);
    assert_eq!(lamps(app), json!([100, 0, 8]));
    settle(app, &orders, "not-deducted", &[]);
    assert_eq!(lamps(app), json!([100, 5, 8]));

    count_lamps(&firm, 95);
    assert_eq!(lamps(app), json!([95, 0, 8]));
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    settle(app, &orders, "named", &["LAMP-1"]);
    assert_eq!(lamps(app), json!([95, 0, 3]));
}

#[test]
fn a_line_that_an_earlier_version_left_out_may_have_been_sent() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    import_orders(app, AHEAD, 1);
    let subject = order(app, "#1");
    let mut stored = firm.read(&subject).sale;
    stored.sent_ahead = None;
    firm.sign(vec![consumers::annotate(
        &subject,
        [(SALE_FIELD.to_owned(), json!(stored))].into(),
    )]);
    assert_eq!(lamps(app), json!([100, 0, 2]));
    import_orders(app, AHEAD, 1);
    assert_eq!(lamps(app), json!([100, 2, 2]));
    settle(app, &json!([subject]), "stayed", &[]);
    firm.call(json!({ "call": "parcels-ship", "orders": [subject] }));
    assert_eq!(lamps(app), json!([98, 0, null]));
}

#[test]
fn goods_that_have_left_are_not_shipped_again_unannounced() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    import_orders(app, COLLECTED, 1);
    let partner = json!({ "number": "K", "profile": test_profile() });
    sign(app, json!({ "kind": "parties.partner-named.1", "body": partner }));
    let hamburg = place("Hamburg", "DEHAM");
    let sale = json!({ "number": "SO-1", "buyer": { "partner": firm.subject("partner", "K") },
        "seller": { "party": firm.workspace().party() }, "lines": [{ "product": lamp(app), "quantity": pieces(98) }],
        "delivery": { "incoterm": "DAP", "place": hamburg, "by": "2099-01-01T00:00:00.000Z" } });
    sign(app, json!({ "kind": "marketplace.order-entered.1", "body": sale }));
    let warning = |quantity: &str| {
        let input = json!({ "subject": firm.subject("order", "SO-1"), "number": "S-1", "containers": [],
            "legs": [{ "from": place("Ningbo", "CNNBO"), "to": hamburg, "mode": "vessel" }],
            "rows": [{ "product": lamp(app), "quantity": quantity, "per_carton": "1" }] });
        let reply = firm.call(json!({ "call": "packing-review", "input": input }));
        let records = reply["review"]["records"].as_array().unwrap().iter();
        let mut effects = records.flat_map(|record| record["consequences"].as_array().unwrap());
        let found = effects.find(|effect| effect["code"] == "consequence.stock-lot-unknown");
        found.map(|effect| effect["values"].clone())
    };
    assert_eq!(warning("97"), None);
    assert_eq!(
        warning("98"),
        Some(json!({ "article": "LAMP", "gone": "3", "left": "97" }))
    );

    let orders = json!([firm.order("#3", &[("LAMP", 97)]), firm.order("#4", &[("LAMP", 1)])]);
    let plan = json!({ "number": "S-2", "consignor": sale["seller"], "consignee": sale["buyer"],
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": hamburg, "mode": "vessel" }] });
    sign(app, json!({ "kind": "logistics.shipment-planned.1", "body": plan }));
    let file = encode_base64(b"Shipment No,Item No,Cartons,Qty\nS-2,LAMP,1,98\n");
    let preview =
        firm.call(json!({ "call": "import-preview", "name": "p.csv", "file": file, "as": "packing", "mapping": null }));
    assert!(preview.to_string().contains("import.unknown-packed"), "{preview}");
    let reply = firm.call(json!({ "call": "parcels-ship", "orders": orders }));
    assert_eq!(reply["shipped"], json!([orders[0]]));
    assert_eq!(reply["shortages"][0]["lot_unknown"]["value"], 3);
    assert_eq!(lamps(app), json!([3, 3, 3]));
}

#[test]
fn goods_that_waited_during_a_count_leave_after_it() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    let waiting = AHEAD.replace("fulfilled", "pending").replace("partial", "unfulfilled");
    import_orders(app, &waiting, 3);
    count_lamps(&firm, 99);
    firm.call(json!({ "call": "parcels-mark", "orders": [order(app, "#1")], "mark": "shipped-elsewhere" }));
    assert_eq!(lamps(app), json!([99, 2, 2]));
}

fn count_lamps(firm: &ShopFixture, count: i64) {
    let lines = json!([{ "lot": firm.subject("lot", "LAMP-1"), "quantity": pieces(count) }]);
    let review = firm.call(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

#[test]
fn the_stock_sheet_of_any_day_deducts_what_had_left() {
    let firm = ShopFixture::new();
    import_orders(&firm.app, COLLECTED, 3);
    let last_row = |sheet: &str, days_ago: i64| {
        let day = day_of(firm.workspace().clock.now().plus_millis(-days_ago * DAY_MILLIS));
        let file = firm.call(json!({ "call": "stock-list-export", "day": day.to_string(), "language": "en" }));
        let bytes = decode_base64(file["content"].as_str().unwrap(), "").unwrap();
        let mut book = calamine::Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
        let sheet = book.worksheet_range(sheet).unwrap();
        let row = sheet.rows().next_back().unwrap();
        [1, 3, 5, 6].map(|column: usize| row[column].to_string())
    };
    assert_eq!(last_row("By lot", 0), ["LAMP", "-3", "Shipped, lot unknown", ""]);
    count_lamps(&firm, 97);
    assert_eq!(last_row("By product", 5), ["LAMP", "100", "0", "100"]);
    assert_eq!(last_row("By product", 1), ["LAMP", "100", "3", "97"]);
    assert_eq!(last_row("By product", 0), ["LAMP", "97", "0", "97"]);
}

/// Of three collected lamps, one is restocked and one written off. The lot is named after its recall.
fn name_after_returns(between: impl FnOnce(&ShopFixture)) -> ShopFixture {
    let firm = ShopFixture::new();
    let app = &firm.app;
    import_orders(app, COLLECTED, 2);
    for (booked, restock) in [(0, false), (1, true)] {
        let entry = json!({ "lines": [{ "line": 0, "quantity": 1, "restock": restock }] });
        firm.call(json!({ "call": "parcel-return", "order": "#2", "entry": entry, "booked": booked }));
    }
    assert_eq!(lamps(app), json!([101, 3, 1]));
    between(&firm);
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    settle(app, &json!([order(app, "#2")]), "named", &["LAMP-1"]);
    let impact = firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [lamp(app)] } }));
    let mut holders = impact["holders"].as_array().unwrap().iter();
    let shop = holders.find(|holder| holder["id"] == firm.partner.as_str()).unwrap();
    assert_eq!(shop["totals"][0]["quantity"]["value"], 1);
    firm
}

#[test]
fn goods_that_came_back_before_their_lot_was_named_stay_returned() {
    let firm = name_after_returns(|_| ());
    assert_eq!(lamps(&firm.app), json!([98, 0, null]));
    let sheet = firm.call(json!({ "call": "parcel", "order": order(&firm.app, "#2") }));
    assert_eq!(sheet["counts"][0]["returned"], 2);
    assert_eq!(sheet["order"]["sale"]["refunded_here"], 4_800);
}

#[test]
fn a_count_or_scrap_of_returned_goods_outlasts_the_naming() {
    let counted = name_after_returns(|firm| count_lamps(firm, 98));
    assert_eq!(lamps(&counted.app), json!([98, 0, null]));
    let emptied = name_after_returns(|firm| {
        let lines = json!([{ "lot": firm.subject("lot", "LAMP-1"), "quantity": pieces(98) }]);
        let review = firm.call(json!({ "call": "review-stock-entry", "reason": "scrap", "lines": lines }));
        firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    });
    assert_eq!(lamps(&emptied.app)[0].as_i64().unwrap_or_default(), 0);
}

#[test]
fn a_lot_is_named_together_with_the_surplus_of_its_count() {
    let firm = ShopFixture::new();
    let app = &firm.app;
    let ago = |days: i64| firm.workspace().clock.now().plus_millis(-days * DAY_MILLIS);
    let submit = |call: Value| firm.call(json!({ "call": "sign", "review": firm.call(call)["review"], "draft": null }));
    // The surplus of a processed lot is a lot of its own.
    firm.lot("WIRE", "CABLE", 100, 30);
    let lot = json!({ "number": "MADE", "product": lamp(app), "quantity": pieces(2), "origin": "CN",
        "place": place("Ningbo", "CNNBO"), "at": { "time": ago(10), "zone": "+00:00" } });
    let materials = json!([{ "material": "CABLE", "number": "WIRE", "quantity": pieces(100) }]);
    submit(json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": [] }));
    let lines = json!([{ "lot": firm.subject("lot", "MADE"), "quantity": pieces(3) }]);
    submit(
        json!({ "call": "review-stock-entry", "reason": "count", "lines": lines, "day": day_of(ago(5)).to_string() }),
    );
    import_orders(app, COLLECTED, 1);
    assert_eq!(lamps(app), json!([103, 3, 3]));
    settle(app, &json!([order(app, "#2")]), "named", &["MADE"]);
    assert_eq!(lamps(app), json!([100, 0, null]));
}

#[test]
fn goods_that_were_ordered_before_their_lot_leave_it_on_the_day_of_shipping() {
    let firm = ShopFixture::new();
    let day = |ago: i64| day_of(firm.workspace().clock.now().plus_millis(-ago * DAY_MILLIS)).to_string();
    let import = |status: &str| {
        let head = format!("#1,paid,{status},{},EUR,72,0,12,72", day(60));
        let row = format!(
            "{head},3,Lamp,24,LAMP,,a@example.org,Ada Roth,Weg 1,Ulm,89073,DE,{}",
            day(2)
        );
        import_with(
            &firm.app,
            format!("{HEADER},Fulfilled at\n{row}"),
            json!({ "as": "orders" }),
        );
    };
    import("partial");
    assert_eq!(lamps(&firm.app), json!([100, 0, null]));
    import("fulfilled");
    assert_eq!(lamps(&firm.app), json!([100, 3, 3]));
    assert_eq!(firm.call(json!({ "call": "unknown-lots" }))["rows"][0]["day"], day(2));
    settle(&firm.app, &json!([order(&firm.app, "#1")]), "named", &["LAMP-1"]);
    assert_eq!(lamps(&firm.app), json!([97, 0, null]));
}

#[test]
fn a_recall_leaves_out_what_left_long_before_its_lot_unless_that_may_be_opening_stock() {
    let firm = ShopFixture::new();
    firm.lot("OPENING", "LAMP", 10, 60);
    let old = day_of(firm.workspace().clock.now().plus_millis(-200 * DAY_MILLIS));
    let collected = COLLECTED.replace("DAY", &old.to_string());
    import_orders(&firm.app, &format!("{AHEAD}\n{collected}"), 20);
    for (goods, pieces) in [
        (firm.subject("lot", "LAMP-1"), 2),
        (firm.subject("lot", "OPENING"), 5),
        (lamp(&firm.app), 5),
    ] {
        let impact = firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [goods] } }));
        assert_eq!(impact["possible_holders"][0]["totals"][0]["quantity"]["value"], pieces);
        assert_eq!(impact["gaps"].to_string().contains("sold-earlier"), pieces == 2);
    }
}

fn recall_progress(firm: &ShopFixture, recall: &str, count: i64) -> Value {
    let page = firm.call(json!({ "call": "recall-case", "id": recall }));
    let recovered = json!([[lamp(&firm.app), crate::testing::trade::pieces(count)]]);
    json!({ "call": "recall-progress", "id": recall, "holder": page["holdings"]["possible_holders"][0]["id"],
        "progress": { "answer": "done", "recovered": recovered } })
}

#[test]
fn a_possible_holder_takes_progress_up_to_what_it_got() {
    let firm = ShopFixture::new();
    import_orders(&firm.app, COLLECTED, 1);
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    let listed = firm.call(json!({ "call": "recall-cases" }));
    let id = listed[0]["id"].as_str().unwrap();
    assert_eq!(
        call_error_code(&firm.app, recall_progress(&firm, id, 4)),
        "recall.recovered"
    );
    firm.call(recall_progress(&firm, id, 2));
    let page = firm.call(json!({ "call": "recall-case", "id": id }));
    assert_eq!(
        [&page["summary"]["customers"], &page["summary"]["acknowledged"]],
        [1, 1]
    );
    let amount = &page["holdings"]["possible"][0]["amounts"][0];
    assert_eq!(
        ["affected", "possible", "recovered"].map(|name| &amount[name]["value"]),
        [0, 3, 2]
    );
}

#[test]
fn home_names_consumers_who_are_imported_after_the_recall_the_mailing_or_the_closing() {
    let firm = ShopFixture::new();
    start_recall(&firm, &firm.subject("lot", "LAMP-1"));
    let listed = firm.call(json!({ "call": "recall-cases" }));
    let id = listed[0]["id"].as_str().unwrap();
    let tell_of = |number: &str, code: &str| {
        let is_on_home = || firm.call(json!({ "call": "home" })).to_string().contains(code);
        assert!(!is_on_home(), "before {number}");
        import_orders(&firm.app, &COLLECTED.replace("#2", number), 1);
        assert!(is_on_home(), "after {number}");
        firm.call(recall_progress(&firm, id, 0));
    };
    tell_of("#2", "recall-awaited-shops");
    tell_of("#3", "recall-late-holder");
    let review = firm.call(json!({ "call": "recall-end", "id": id, "note": "Done", "withdrawn": false }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    tell_of("#4", "recall-late-holder");
}

#[test]
fn an_export_that_has_lost_a_row_takes_no_goods_off_its_order() {
    let firm = ShopFixture::new();
    let whole = AHEAD.replace("fulfilled", "pending").replace("partial", "unfulfilled");
    import_orders(&firm.app, &whole, 1);
    let before = firm.read(&order(&firm.app, "#1")).sale;
    import_orders(&firm.app, whole.lines().next().unwrap(), 1);
    assert_eq!(firm.read(&order(&firm.app, "#1")).sale, before);
}
