//! A buyer's recall reaches its supplier.

use super::*;
use goods::supply_chain::recalls::recall_cases;
use recall::cases::buyer_recalls::Report;

#[test]
fn a_buyers_recall_is_a_task_until_the_supplier_recalls_too() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        trade.deliver(0);
        let review = trade.recall_by_buyer()["review"].to_string();
        assert!(review.contains("consequence.recall-to-supplier"), "{tie:?} {review}");
        trade.until("the task", || trade.buyer_recall_task().is_some());
        let task = trade.buyer_recall_task().unwrap();
        assert_eq!(
            task["subject"],
            json!(trade.seller.subject("lot", "SECRET-LOT")),
            "{tie:?} {task}"
        );
        assert_eq!(task["names"]["reason"]["en"], "Fire");
        recall_lot(&trade.seller, "SECRET-LOT");
        assert_eq!(trade.buyer_recall_task(), None);
    }
}

#[test]
fn a_supplier_may_decline_and_a_withdrawal_ends_the_task() {
    for (tie, is_withdrawn) in ties().zip([true, false]) {
        let trade = Trade::new(tie);
        trade.ship();
        trade.deliver(0);
        let id = trade.recall_by_buyer()["id"].take();
        trade.until("the task", || trade.buyer_recall_task().is_some());
        if is_withdrawn {
            let end = json!({ "call": "recall-end", "id": id, "note": "Another cause", "withdrawn": true });
            sign(&trade.buyer, &trade.buyer.call(end));
        } else {
            let id = trade.buyer_recall_task().unwrap()["values"]["id"].take();
            trade.seller.call(json!({ "call": "recall-report-decline", "id": id }));
        }
        trade.until("the end of the task", || trade.buyer_recall_task().is_none());
    }
}

#[test]
fn a_lot_that_its_buyer_has_recalled_is_not_shipped_unawares_until_the_supplier_decides() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        trade.deliver(0);
        trade.recall_by_buyer();
        trade.until("the task", || trade.buyer_recall_task().is_some());
        let seller = &trade.seller;
        let shipment = plan(seller, "SH-2", &partner(seller, "B", "Weber", "DE"), None);
        let is_warned = || {
            let contents = json!([{ "subject": seller.subject("lot", "SECRET-LOT"), "quantity": pieces(1) }]);
            let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
            let body = json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at,
                "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
            let packing = json!({ "call": "review", "payloads": [{ "kind": "logistics.packed.1", "body": body }] });
            seller
                .call(packing)
                .to_string()
                .contains("consequence.recall-may-cover")
        };
        assert!(is_warned(), "{tie:?}");
        let id = trade.buyer_recall_task().unwrap()["values"]["id"].take();
        seller.call(json!({ "call": "recall-report-decline", "id": id }));
        assert!(!is_warned(), "{tie:?}");
    }
}

#[test]
fn the_responsible_persons_recall_is_published_without_a_decision() {
    for tie in ties() {
        let trade = Trade::new(tie);
        let seller = &trade.seller;
        let buyer = open(seller, &trade.order)["view"]["buyer"].take();
        seller.call(json!({ "call": "passport-responsible", "product": "BAT", "firm": buyer }));
        trade.ship();
        trade.deliver(0);
        let id = trade.recall_by_buyer()["id"].take();
        let has_task = |code: &str| home_codes(seller).contains(&code.to_owned());
        trade.until("the recall", || has_task("recall-followed-buyer"));
        assert!(!has_task("recall-by-buyer"));
        let file = seller.call(json!({ "call": "passport-file", "subject": "SECRET-LOT" }))["content"].take();
        let verdict = seller.call(json!({ "call": "verify", "file": file }));
        assert_eq!(verdict["label"]["state"], "recalled", "{tie:?}");
        assert_eq!(verdict["recalls"][0]["reason"]["en"], "Fire");

        let end = json!({ "call": "recall-end", "id": id, "note": "Another cause", "withdrawn": true });
        sign(&trade.buyer, &trade.buyer.call(end));
        trade.until("the withdrawal", || has_task("recall-withdrawn-by-buyer"));
    }
}

#[test]
fn another_firms_report_with_the_same_id_withdraws_no_followed_recall() {
    let trade = Trade::new(Tie::Connected);
    let seller = &trade.seller;
    let buyer = open(seller, &trade.order)["view"]["buyer"].take();
    seller.call(json!({ "call": "passport-responsible", "product": "BAT", "firm": buyer }));
    trade.ship();
    trade.deliver(0);
    let id = trade.recall_by_buyer()["id"].take();
    let has_task = |code: &str| home_codes(seller).contains(&code.to_owned());
    trade.until("the recall", || has_task("recall-followed-buyer"));

    // Its number sorts before the buyer's.
    partner(seller, "0", "Other", "DE");
    let workspace = seller.app().workspace().unwrap();
    let terms =
        json!({ "hazard": "serious", "reason": { "en": "None" }, "instruction": { "en": "Sell" }, "contact": "" });
    let report = json!({ "buyer": { "partner": seller.subject("partner", "0") }, "as_of": workspace.clock.now(),
        "recall": { "recall": id, "number": "1", "status": "withdrawn", "terms": terms, "lots": [], "cartons": [] } });
    let report: Report = serde_json::from_value(report).unwrap();
    let change = recall_cases::change(&workspace, &report).unwrap();
    workspace::signing::review::sign_changes(&workspace, vec![change]).unwrap();
    assert!(has_task("recall-followed-buyer") && !has_task("recall-withdrawn-by-buyer"));
}

#[test]
fn a_forwarder_is_stopped_before_recalled_cargo_departs() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        let forwarder = &trade.forwarders[0];
        let terms =
            json!({ "hazard": "serious", "reason": { "en": "Fire" }, "instruction": { "en": "Stop" }, "contact": "" });
        let scope = json!({ "subjects": [trade.seller.subject("lot", "SECRET-LOT")] });
        let prepared = trade
            .seller
            .call(json!({ "call": "recall-review", "scope": scope, "terms": terms }));
        sign(&trade.seller, &prepared["review"]);
        trade.until("the task", || {
            home_codes(forwarder).contains(&"concern-recall".to_owned())
        });
        let at = json!({ "time": forwarder.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
        let body = json!({ "shipment": shipments(forwarder)[0], "place": place("Ningbo", "CNNBO"), "at": at, "mode": "vessel" });
        let departure = json!({ "call": "review", "payloads": [{ "kind": "logistics.departed.1", "body": body }] });
        let review = forwarder.call(departure).to_string();
        assert!(review.contains("consequence.concern-recall"), "{tie:?} {review}");
        let seen = format!(
            "{review} {} {}",
            forwarder.call(json!({ "call": "home" })),
            page(forwarder)
        );
        assert!(!seen.contains("SECRET-LOT"), "{tie:?} {seen}");
        assert_eq!(rows(forwarder, "shipments")[0]["recalled"], true, "{tie:?}");
        assert_eq!(rows(forwarder, "lots"), Vec::<Value>::new(), "{tie:?}");

        let end = json!({ "call": "recall-end", "id": prepared["id"], "note": "Another cause", "withdrawn": true });
        sign(&trade.seller, &trade.seller.call(end));
        trade.until("the withdrawal", || {
            !home_codes(forwarder).contains(&"concern-recall".to_owned())
        });
    }
}
