//! The forwarder gets the packing data, and works on its customer's shipment under a number of its own.

use super::*;
use crate::testing::read_model::depends_on_whole_lot;
use ledger::disclosure::Audience;
use workspace::query::disclosures;

#[test]
fn a_forwarders_job_has_the_packing_data_and_neither_lot_nor_price() {
    for tie in ties() {
        let trade = Trade::new(tie);
        let review = trade.ship().to_string();
        assert!(review.contains("consequence.dangerous-goods"), "{review}");
        assert!(!has_word(&review, "CCC"), "{review}");
        let forwarder = &trade.forwarders[0];
        let job = page(forwarder);
        let cargo = json!({ "description": "Battery", "packages": 10, "gross_grams": 310_000 });
        assert_eq!(job["view"]["plan"]["cargo"], cargo, "{tie:?}");
        assert_eq!(job["freight"]["volume"], "0.600");
        assert_eq!(job["freight"]["seal"], "S1, S2");
        assert!(!job.to_string().contains("SECRET-LOT"), "{tie:?} {job}");
        for table in ["lots", "orders", "products"] {
            assert_eq!(rows(forwarder, table), Vec::<Value>::new(), "{tie:?}");
        }
        assert!(home_codes(forwarder).contains(&"booking-request".to_owned()), "{tie:?}");
        for firm in [&trade.seller, forwarder] {
            let note = paper(firm, "cmr");
            assert!(note.contains("UN 3480, LITHIUM ION BATTERIES, 9"), "{tie:?} {note}");
            assert!(note.contains("FIETS\nROTTERDAM"), "{tie:?} {note}");
        }
        assert_eq!(shipments(&trade.forwarders[1]), Vec::<Value>::new());
    }
}

#[test]
fn validators_disclose_the_goods_to_the_buyer_and_not_to_the_forwarder() {
    let trade = Trade::new(Tie::Members);
    trade.ship();
    let shipment = trade.seller.subject("shipment", "SH-1").parse().unwrap();
    for (firm, is_served) in [(&trade.buyer, true), (&trade.forwarders[0], false)] {
        let workspace = firm.app().workspace().unwrap();
        for audience in [Audience::Party(workspace.party()), Audience::Public] {
            let served = disclosures::fetch(&workspace, &shipment, &audience);
            assert_eq!(served.is_ok(), is_served, "{audience}: {:?}", served.err());
        }
    }
    trade.lot_at_buyer();
    trade.change_forwarder(1);
    for forwarder in &trade.forwarders {
        assert_eq!(rows(forwarder, "lots"), Vec::<Value>::new());
    }
}

#[test]
fn a_replaced_member_is_offered_no_more_work_on_the_job() {
    let trade = Trade::new(Tie::Members);
    trade.ship();
    let former = &trade.forwarders[0];
    let job = shipments(former).remove(0);
    trade.change_forwarder(1);
    trade.until("the end of its access", || open(former, &job)["withheld"] == true);
    let page = open(former, &job);
    assert_eq!(page["actions"], json!([]));
    assert_eq!(page["forwarded"], true);
}

#[test]
fn a_forwarders_reports_and_exports_have_the_cargo_and_no_lot() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        let forwarder = &trade.forwarders[0];
        let text_of = |file: &Value| {
            let content = base::convert::decode_base64(file["content"].as_str().unwrap(), "").unwrap();
            String::from_utf8(content).unwrap()
        };
        let query = json!({ "table": "shipments", "text": "", "chip": "all", "sort": "number", "descending": false });
        let list = json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" });
        let list = text_of(&forwarder.call(list));
        assert!(list.contains("\"Battery\",10,310,0.600"), "{tie:?} {list}");

        let report = json!({ "call": "status-report", "customer": "Fiets Import", "language": "en", "format": "xlsx" });
        let report = cells(make_paper(forwarder, report));
        assert!(
            report.contains(FIRST) && !report.contains("SECRET-LOT"),
            "{tie:?} {report}"
        );

        let events = json!({ "call": "export", "subject": shipments(forwarder)[0], "as": "epcis", "for": "full" });
        // A connected forwarder's own job holds no goods.
        let refusal = match tie {
            Tie::Connected => "export-no-events",
            Tie::Members => "export-forwarded",
        };
        assert_eq!(forwarder.app().call(events).unwrap_err()["code"], refusal);
    }
}

/// A job sheet with the containers only, which leaves a doubt.
fn vague_row(job: &str) -> String {
    format!("{job},,{FIRST},,COSCO,sea,Foshan Cells Co,Fiets BV,Ningbo,Rotterdam,Cells,10,,7")
}

#[test]
fn a_job_sheet_updates_the_shared_shipment_once_a_doubt_is_answered() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        let forwarder = &trade.forwarders[0];
        let report = trade.import_jobs(0, &[trade.job_row("J-1", 20)], json!({}));
        assert_eq!(report["refused"][0]["code"], "import.job-shared", "{tie:?} {report}");
        let question = report["questions"][0]["id"].as_str().unwrap();
        let answers = json!({ "answers": { question: "same" } });
        trade.import_jobs(0, &[trade.job_row("J-1", 20)], answers);
        trade.import_jobs(0, &[trade.job_row("J-1", 34)], json!({}));
        assert_eq!(page(forwarder)["freight"]["job_number"], "J-1", "{tie:?}");
        assert!(paper(forwarder, "cmr").contains("J-1"));
        let other_count = [trade.job_row("J-1", 34).replace("Cells,10", "Cells,11")];
        let report = trade.import_jobs(0, &other_count, json!({})).to_string();
        assert!(report.contains("import.job-cargo"), "{tie:?} {report}");
        assert!(!home_codes(forwarder).contains(&"booking-request".to_owned()));
        for firm in [&trade.seller, &trade.buyer] {
            trade.until("the forwarder's details", || {
                let page = page(firm);
                let eta = page["view"]["expected"].as_str().unwrap_or_default();
                eta.starts_with(&day(firm, 34)) && page["freight"]["free_days"] == "7"
            });
            let seen = page(firm);
            assert_eq!(seen["view"]["plan"]["bill_of_lading"], "HBL-7");
            assert_eq!(seen["freight"]["job_number"], Value::Null);
            assert!(seen.to_string().contains("Pearl Freight"), "{tie:?} {seen}");
        }
        // Another customer's cartons in the same container.
        let groupage = format!("J-2,HBL-8,{FIRST},MOON 1W,COSCO,LCL,Lux,Weber,Ningbo,Rotterdam,Lamps,3,,7");
        trade.import_jobs(0, &[groupage], json!({}));
        assert_eq!(shipments(forwarder).len(), 2);
    }
}

#[test]
fn a_twin_is_merged_with_its_statuses() {
    for tie in ties() {
        let trade = Trade::new(tie);
        let forwarder = &trade.forwarders[0];
        trade.import_jobs(0, &[vague_row("J-1")], json!({}));
        trade.report(0, &[(FIRST, "Departed", "Ningbo", "MOON 1W", -35)]);
        let job = forwarder.subject("shipment", "J-1");
        trade.pack();
        trade.until("the twin", || home_codes(forwarder).contains(&"twin-job".to_owned()));
        let mut merge = open(forwarder, &json!(job))["twins"].take();
        merge["call"] = json!("merge-jobs");
        forwarder.call(merge);
        trade.until("the departure", || page(&trade.buyer)["view"]["stage"] == "under-way");
        trade.import_jobs(0, &[trade.job_row("J-1", 20)], json!({}));
        assert_eq!(page(forwarder)["view"]["plan"]["bill_of_lading"], "HBL-7", "{tie:?}");
        assert!(!home_codes(forwarder).contains(&"twin-job".to_owned()));
    }
}

#[test]
fn a_replaced_forwarder_neither_hears_nor_changes_anything() {
    for tie in ties() {
        let trade = Trade::new(tie);
        trade.ship();
        let former = &trade.forwarders[0];
        let mut body = page(former)["amendment"]["body"].take();
        let job = shipments(former).remove(0);
        trade.change_forwarder(1);
        body["details"]["carrier"] = json!("Stale Line");
        let payload = json!({ "kind": "logistics.shipment-amended.1", "body": body });
        if let Ok(review) = former.app().call(json!({ "call": "review", "payloads": [payload] })) {
            drop(
                former
                    .app()
                    .call(json!({ "call": "sign", "review": review["review"], "draft": null })),
            );
        }
        amend(
            &trade.forwarders[1],
            &shipments(&trade.forwarders[1])[0],
            "bill_of_lading",
            "NEW-BILL",
        );
        trade.until("the new B/L", || {
            page(&trade.buyer)["view"]["plan"]["bill_of_lading"] == "NEW-BILL"
        });
        assert_eq!(page(&trade.seller)["view"]["plan"]["carrier"], Value::Null, "{tie:?}");
        assert!(!open(former, &job).to_string().contains("NEW-BILL"), "{tie:?}");
    }
}

#[test]
fn a_usually_dangerous_product_is_asked_about_until_it_is_stated() {
    let seller = firm("Foshan Cells", "CN");
    let sheet = |un: &str| format!("Product number,Product name,Unit,HS code,UN number\nBAT,Battery,pcs,850760,{un}\n");
    let to = partner(&seller, "B", "Fiets Import", "NL");
    let shipment = plan(&seller, "S-1", &to, None);
    let refused = import_with(seller.app(), sheet("34800"), json!({}));
    assert_eq!(refused["report"]["refused"][0]["code"], "import.bad-dangerous-goods");
    for (stated, effects) in [("", [true, false]), ("N/A", [false, false]), ("UN 3480", [false, true])] {
        import_with(seller.app(), sheet(stated), json!({}));
        let lot = format!("L{}", stated.len());
        make(&seller, &lot, &seller.subject("product", "BAT"), 1);
        let contents = json!([{ "subject": seller.subject("lot", &lot), "quantity": pieces(1) }]);
        let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
        let body = json!({ "shipment": shipment, "place": place("Ningbo", "CNNBO"), "at": at,
            "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
        let packing = json!({ "call": "review", "payloads": [{ "kind": "logistics.packed.1", "body": body }] });
        let review = seller.call(packing).to_string();
        let codes = ["consequence.maybe-dangerous", "consequence.dangerous-goods"];
        assert_eq!(codes.map(|code| review.contains(code)), effects, "{stated}: {review}");
    }
}

#[test]
fn a_packing_leaves_the_other_bookings_of_its_lot_current() {
    let trade = Trade::new(Tie::Members);
    trade.ship();
    let seller = &trade.seller;
    seller.wait_until_sent();
    let shipment = json!(seller.subject("shipment", "SH-1"));
    assert!(!depends_on_whole_lot(
        seller.app(),
        &shipment,
        &seller.subject("lot", "SECRET-LOT")
    ));
}

#[test]
fn the_exporter_is_told_of_a_weight_that_contradicts_its_packing_list() {
    let trade = Trade::new(Tie::Connected);
    trade.ship();
    let forwarder = &trade.forwarders[0];
    let mut body = page(forwarder)["amendment"]["body"].take();
    body["details"]["cargo"]["gross_grams"] = json!(331_000);
    body["details"]["bill_of_lading"] = json!("HBL-7");
    forwarder.sign("logistics.shipment-amended.1", body, json!({}));
    settle(&trade.firms());
    let asked = json!(tasks(&trade.seller)).to_string();
    assert!(
        asked.contains("partner-file.packing-weight") && asked.contains("331"),
        "{asked}"
    );
    accept_changes(&trade.seller);
    settle(&trade.firms());
    assert_eq!(page(&trade.seller)["view"]["plan"]["bill_of_lading"], "HBL-7");
    assert_eq!(task_codes(&trade.seller), json!([]));
}
