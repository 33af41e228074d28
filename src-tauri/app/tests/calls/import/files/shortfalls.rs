//! Tests that goods which the stock lacks are a question, by file and by call, and that no lot is invented for them.

use super::documents::{assert_accepted, look_unaided, note_values, own, run};
use super::run::import;
use super::undo::sign_review;
use crate::testing::trade::pieces;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use app::App;
use serde_json::{Value, json};

/// A firm with these lots of kettles (`number,quantity,expiry date`), and the orders `SO-1` to `SO-3` for 100 each.
fn firm_with(folder: &TestFolder, lots: &[&str]) -> App {
    let app = app_with_firm(folder);
    let products = "SKU,Name,Unit,Country of origin\nKET,Kettle,pcs,CN\nLID,Lid,pcs,\n";
    run(&app, "products", products, json!({}));
    add_lots(&app, lots);
    let mut orders = "Order No,Customer,Customer country,Item No,Qty,Price,Currency,Incoterm\n".to_owned();
    orders.extend((1..=3).map(|order| format!("SO-{order},Weber,DE,KET,100,1,EUR,FOB Ningbo\n")));
    orders.push_str("SO-4,Weber,DE,LID,100,1,EUR,FOB Ningbo\n");
    assert_accepted(&run(&app, "orders", &orders, json!({})), 4);
    app
}

fn add_lots(app: &App, lots: &[&str]) {
    if !lots.is_empty() {
        let rows = String::from_iter(lots.iter().map(|lot| format!("KET,{lot}\n")));
        run(
            app,
            "lots",
            &format!("Item No,Lot No,Qty,Expiry date\n{rows}"),
            json!({}),
        );
    }
}

fn recall(app: &App, lot: &str) {
    let terms = json!({ "hazard": "serious", "reason": { "en": "Fire" }, "instruction": { "en": "Stop" } });
    let scope = json!({ "subjects": [own(app, "lot", lot)] });
    let recall = call_ok(app, json!({ "call": "recall-review", "scope": scope, "terms": terms }));
    call_ok(
        app,
        json!({ "call": "sign", "review": recall["review"]["review"], "draft": null }),
    );
}

fn reaches_customer(app: &App, lot: &str) -> bool {
    let scope = json!({ "subjects": [own(app, "lot", lot)] });
    let impact = call_ok(app, json!({ "call": "recall-impact", "scope": scope }));
    impact["holders"].to_string().contains("Weber")
}

/// The numbers of all lots that there ever were of the kettles.
fn lots(app: &App) -> Vec<String> {
    let request = json!({ "call": "stock-list", "subject": own(app, "product", "KET"), "with_spent": true });
    let list = call_ok(app, request);
    let lots = list["products"][0]["lots"].as_array().into_iter().flatten();
    let mut numbers = Vec::from_iter(lots.map(|lot| lot["number"].as_str().unwrap().to_owned()));
    numbers.sort();
    numbers
}

/// Imports a packing list (`order,product`) with no other answers about the stock than these.
fn pack(app: &App, rows: &[&str], answers: Value) -> Value {
    let rows = String::from_iter(rows.iter().map(|row| format!("{row},10,100\n")));
    let file = format!("Order,SKU,Cartons,Quantity\n{rows}");
    let route = json!({ "from": "Ningbo", "to": "Hamburg", "mode": "sea" });
    let options = json!({ "defaults": route, "answers": answers });
    let seen = look_unaided(app, "packing", &file, options);
    let done = import(app, &seen, json!([]));
    assert_eq!(done["report"], seen["report"], "{done}");
    done["report"].clone()
}

fn open_questions(report: &Value) -> Vec<&str> {
    let all = report["questions"].as_array().into_iter().flatten();
    let open = all.filter(|question| question["answer"].is_null());
    open.map(|question| question["id"].as_str().unwrap()).collect()
}

#[test]
fn a_packing_list_asks_about_the_recalled_lot_and_the_recall_finds_the_customer() {
    for (answer, numbers, is_reached) in [("this-lot", 1, true), ("other-goods", 2, false)] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, &["L-KET,100,"]);
        recall(&app, "L-KET");
        let question = "lot-recalled:l-ket (ket, so-1)";
        for blanket in [json!({}), json!({ "stock-short:all": "no-stock" })] {
            let waiting = pack(&app, &["SO-1,KET"], blanket);
            assert_eq!(open_questions(&waiting), [question]);
            assert_eq!(lots(&app), ["L-KET"]);
        }
        assert_accepted(&pack(&app, &["SO-1,KET"], json!({ question: answer })), 1);
        assert_eq!(lots(&app).len(), numbers, "{answer}");
        assert_eq!(reaches_customer(&app, "L-KET"), is_reached, "{answer}");
    }
}

#[test]
fn each_lot_that_is_held_back_is_asked_about_until_the_goods_are_explained() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, &["GOOD,30,", "OLD,40,2020-01-31", "BAD,10,"]);
    recall(&app, "BAD");
    let recalled = "lot-recalled:bad (ket, so-1)";
    let expired = "lot-expired:old (ket, so-1)";
    assert_eq!(open_questions(&pack(&app, &["SO-1,KET"], json!({}))).len(), 2);
    let mut answers = json!({ recalled: "this-lot", expired: "this-lot" });
    let rest = pack(&app, &["SO-1,KET"], answers.clone());
    assert_eq!(open_questions(&rest), ["stock-short:all"]);
    assert_eq!(note_values(&rest, "import.stock-short"), ["20 × KET (SO-1)"]);
    answers["stock-short:all"] = json!("new-lot");
    assert_accepted(&pack(&app, &["SO-1,KET"], answers), 1);
    assert!(reaches_customer(&app, "BAD") && reaches_customer(&app, "OLD"));
}

#[test]
fn a_list_asks_for_what_an_earlier_list_of_the_file_has_taken() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, &["A,150,"]);
    let report = pack(&app, &["SO-1,KET", "SO-2,KET"], json!({}));
    assert_eq!(report["tally"], json!({ "imported": 1, "waiting": 1 }));
    assert_eq!(open_questions(&report), ["stock-short:all"]);
    let text = report["questions"][0]["text"].as_str().unwrap();
    assert!(text.contains("50 × KET (SO-2)"), "{text}");
    assert_eq!(lots(&app), ["A"]);
}

#[test]
fn a_list_that_names_a_recalled_lot_asks_whether_the_goods_have_left() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, &["L-KET,100,", "GOOD,100,"]);
    recall(&app, "L-KET");
    let question = "recalled-left:l-ket (ket, so-1)";
    let file = "Order,SKU,Lot,Cartons,Quantity\nSO-1,KET,L-KET,10,100\n";
    let look = |answers: Value| {
        let route = json!({ "from": "Ningbo", "to": "Hamburg", "mode": "sea" });
        look_unaided(&app, "packing", file, json!({ "defaults": route, "answers": answers }))
    };
    assert_eq!(open_questions(&look(json!({}))["report"]), [question]);
    let refused = look(json!({ question: "no" }));
    assert_eq!(refused["report"]["refused"][0]["code"], "packing.recalled");
    assert_accepted(&import(&app, &look(json!({ question: "yes" })), json!([]))["report"], 1);
    assert!(reaches_customer(&app, "L-KET"));
}

#[test]
fn a_firm_that_keeps_no_stock_answers_once_until_it_records_a_lot() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, &[]);
    assert_eq!(
        open_questions(&pack(&app, &["SO-1,KET"], json!({}))),
        ["stock-short:all"]
    );
    assert_eq!(lots(&app), [""; 0]);
    assert_accepted(&pack(&app, &["SO-1,KET"], json!({ "stock-short:all": "no-stock" })), 1);
    let lot = call_ok(
        &app,
        json!({ "call": "open", "subject": own(&app, "lot", &lots(&app)[0]) }),
    );
    assert_eq!(lot["stocktaking"], json!({ "day": true, "place": true }));
    assert_eq!(lot["view"]["origin"], "CN");

    assert_accepted(&pack(&app, &["SO-2,KET"], json!({})), 1);
    assert_eq!(open_questions(&pack(&app, &["SO-4,LID"], json!({}))), ["origin:lid"]);
    assert_accepted(&pack(&app, &["SO-4,LID"], json!({ "origin:lid": "VN" })), 1);
    add_lots(&app, &["A,60,"]);
    assert_eq!(
        open_questions(&pack(&app, &["SO-3,KET"], json!({}))),
        ["stock-short:all"]
    );
}

#[test]
fn stock_without_a_number_may_hold_any_recalled_lot_of_its_product() {
    for maker in ["", "Cixi Kettles"] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, &[]);
        let file = format!("Item No,Lot No,Qty,Manufacturer,Origin\nKET,,100,,CN\nKET,L1,10,{maker},CN\n");
        assert_accepted(&run(&app, "lots", &file, json!({})), 2);
        recall(&app, "L1");
        let waiting = pack(&app, &["SO-1,KET"], json!({}));
        let asked = open_questions(&waiting);
        assert!(asked.contains(&"lot-suspected:stock-ket (ket, so-1)"), "{waiting}");
    }
}

/// The question with which a request is refused.
#[track_caller]
fn question(app: &App, request: &Value) -> Value {
    let error = app.call(request.clone()).unwrap_err();
    assert_eq!(error["code"], "stock.short-held", "{error}");
    serde_json::from_str(error["values"]["shortfall"].as_str().unwrap()).unwrap()
}

#[test]
fn a_packing_and_an_invoice_ask_as_a_file_does() {
    for is_invoice in [false, true] {
        let folder = TestFolder::new();
        let app = firm_with(&folder, &["L-KET,100,"]);
        recall(&app, "L-KET");
        let product = own(&app, "product", "KET");
        let order = own(&app, "order", "SO-1");
        let (mut request, member) = if is_invoice {
            let view = call_ok(&app, json!({ "call": "open", "subject": order }))["view"].take();
            let line = json!({ "product": product, "quantity": pieces(100), "price": 10_000 });
            let input = json!({ "about": view["buyer"]["partner"], "number": "I-1", "currency": "USD",
                "due": "2090-01-01", "vat_treatment": "outside-scope", "lines": [line] });
            let request = json!({ "call": "billing-review", "input": input, "goods": { "has_left": true } });
            (request, "goods")
        } else {
            let mut input = call_ok(&app, json!({ "call": "packing-draft", "subject": order }))["input"].take();
            let [from, to] = ["Ningbo", "Hamburg"].map(|name| json!({ "name": name }));
            input["legs"] = json!([{ "from": from, "to": to, "mode": "vessel" }]);
            input["rows"] = json!([{ "product": product, "cartons": 10, "quantity": "100" }]);
            (json!({ "call": "packing-review", "input": input }), "input")
        };
        let asked = question(&app, &request);
        assert_eq!(asked["goods"][0]["quantity"], pieces(100));
        let held = json!([{ "lot": "L-KET", "quantity": pieces(100), "reason": "recalled" }]);
        assert_eq!(asked["goods"][0]["held"], held);
        request[member]["shortfall"] = json!({ "rest": "new-lot" });
        assert_eq!(
            question(&app, &request),
            asked,
            "the answer passes over the recalled lot"
        );

        request[member]["shortfall"] = json!({ "lots": [{ "product": product, "lot": "L-KET", "is_source": true }] });
        let mut reply = call_ok(&app, request);
        let review = if is_invoice { reply } else { reply["review"].take() };
        assert_eq!(review["problems"], json!([]));
        call_ok(
            &app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        );
        assert_eq!(lots(&app), ["L-KET"]);
        assert!(reaches_customer(&app, "L-KET"));
    }
}

#[test]
fn goods_from_a_lot_that_failed_its_inspection_get_no_other_number() {
    let folder = TestFolder::new();
    let app = firm_with(&folder, &["A,100,"]);
    let at = json!({ "time": app.workspace().unwrap().clock.now(), "zone": "+00:00" });
    let body = json!({ "about": own(&app, "lot", "A"), "outcome": "failed", "at": at });
    let payloads = json!([{ "kind": "supply-chain.inspected.1", "body": body }]);
    sign_review(&app, json!({ "call": "review", "payloads": payloads }));
    let question = "lot-failed:a (ket, so-1)";
    assert_eq!(open_questions(&pack(&app, &["SO-1,KET"], json!({}))), [question]);
    let refused = pack(&app, &["SO-1,KET"], json!({ question: "this-lot" }));
    assert_eq!(refused["refused"][0]["code"], "packing.lot-failed");
    assert_eq!(lots(&app), ["A"]);
}
