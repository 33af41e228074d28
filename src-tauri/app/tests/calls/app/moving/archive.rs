//! Tests that finished business stays out of the alliance, answers as before, and is brought when it is needed.

use super::{define, lists, solo_firm, start, wait_for};
use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, call_error_code, call_ok};
use serde_json::{Value, json};

fn sign(firm: &Machine, request: Value) -> Value {
    let reply = firm.call(request);
    let review = Some(&reply["review"])
        .filter(|inner| inner.is_object())
        .unwrap_or(&reply);
    assert_eq!(review["problems"], json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    review.clone()
}

fn event(firm: &Machine, kind: &str, mut body: Value) -> String {
    let has_arrived = ["logistics.arrived.1", "logistics.delivered.1"].contains(&kind);
    body["place"] = if has_arrived {
        place("Hamburg", "DEHAM")
    } else {
        place("Ningbo", "CNNBO")
    };
    let day = if has_arrived { 29 } else { 5 };
    body["at"] = json!({ "time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+01:00" });
    firm.sign(kind, body, json!({}))
}

/// Makes a lot, and sells, delivers and invoices ten pieces of it, all under one number. The invoice is paid.
fn sell(firm: &Machine, number: &str, made: i64) {
    let own = |of: &str| firm.subject(of, number);
    let product = firm.subject("product", "P");
    let customer = firm.subject("partner", "K");
    event(
        firm,
        "supply-chain.lot-made.1",
        json!({ "number": number, "product": product, "quantity": pieces(made), "origin": "CN" }),
    );
    sign(
        firm,
        json!({ "call": "order-review", "input": { "purpose": "sale", "number": number, "currency": "EUR",
        "party": { "partner": customer }, "fees": [],
        "lines": [{ "product": { "known": product }, "quantity": pieces(10), "price": 70_000 }],
        "delivery": { "incoterm": "DAP", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" } } }),
    );
    let plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": { "partner": customer },
        "orders": [own("order")],
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" }] });
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    let package =
        json!({ "mark": number, "kind": "CT", "contents": [{ "subject": own("lot"), "quantity": pieces(10) }] });
    event(
        firm,
        "logistics.packed.1",
        json!({ "shipment": own("shipment"), "packages": [package] }),
    );
    for kind in ["logistics.departed.1", "logistics.arrived.1"] {
        event(firm, kind, json!({ "shipment": own("shipment"), "mode": "vessel" }));
    }
    event(
        firm,
        "logistics.delivered.1",
        json!({ "shipment": own("shipment"), "packages": 1 }),
    );
    sign(
        firm,
        json!({ "call": "billing-review", "input": { "about": own("shipment"), "number": number, "due": "2099-01-01",
            "vat_treatment": "outside-scope" } }),
    );
    sign(
        firm,
        json!({ "call": "receipt-review", "input": { "about": customer, "customer": customer, "currency": "EUR",
        "reference": number, "amount": 7_000, "charges": 0, "moves": false,
        "allocations": [{ "subject": own("invoice"), "amount": 7_000 }] } }),
    );
}

fn firm_with_sales(sales: &[(&str, i64)]) -> Machine {
    let firm = solo_firm();
    define(&firm, "P");
    let customer = json!({ "number": "K", "profile": profile("Rhine Home", "DE", "buyer") });
    firm.sign("parties.partner-named.1", customer, json!({}));
    for (number, made) in sales {
        sell(&firm, number, *made);
    }
    firm
}

/// The numbers of the invoices that the validator has.
fn known(network: &TestNetwork, firm: &Machine) -> String {
    let node = &network.validators[0].app().workspace().unwrap().node;
    let has = |number: &&str| {
        node.entry(&firm.subject("invoice", number).parse().unwrap())
            .unwrap()
            .is_some()
    };
    ["A", "B", "C", "D", "E"].into_iter().filter(has).collect()
}

fn credit(firm: &Machine, number: &str) {
    let input =
        json!({ "about": firm.subject("invoice", number), "lines": [], "reduction": 500, "reason": "scratches" });
    let review = sign(firm, json!({ "call": "billing-review", "input": input }));
    assert!(review.to_string().contains("consequence.brings-deals"));
}

fn assert_fsck_finds_damaged_amount(firm: &Machine, invoice: &str) {
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("invoice", invoice) }));
    let workspace = firm.app().workspace().unwrap();
    let id = page["timeline"][0]["id"].as_str().unwrap();
    let intact = workspace.local_store.get("openings", id).unwrap().unwrap();
    workspace.local_store.put("openings", id, &json!("damaged")).unwrap();
    assert_eq!(workspace.node.fsck().unwrap().faults.len(), 1);
    workspace.local_store.put("openings", id, &intact).unwrap();
}

fn wait_for_lists(computer: &Machine, expected: &[Value]) {
    test_support::poll(|| {
        let found = lists(computer);
        (found == expected)
            .then_some(())
            .ok_or(format!("{found:?}\n{expected:?}"))
    });
}

#[test]
fn finished_business_is_brought_only_when_it_is_needed() {
    let mut firm = firm_with_sales(&[("A", 11), ("B", 10), ("C", 10), ("D", 10), ("E", 10)]);
    let mut network = TestNetwork::new(1);
    let account = json!({ "call": "customer-account", "subject": firm.subject("partner", "K"), "limit": 100 });
    let before = lists(&firm);
    network.vote(&firm.party, "admitted");
    start(&firm, &network);
    assert_eq!(wait_for(&firm, "done")["archived"], 4);
    firm.wait_until_sent();
    assert_eq!(lists(&firm), before);
    assert_eq!(firm.call(account)["payments"].as_array().unwrap().len(), 5);
    let page = firm.call(json!({ "call": "open", "subject": firm.subject("shipment", "E") }));
    assert_eq!(page["archived"], true);
    firm.call(json!({ "call": "record", "id": page["timeline"][0]["id"] }));
    assert_eq!(known(&network, &firm), "A", "a lot in stock needs its deliveries");
    assert_fsck_finds_damaged_amount(&firm, "E");

    network.validators[0].stop();
    credit(&firm, "B");
    firm.start_on_day(0);
    network.validators[0].start();
    firm.wait_until_sent();
    assert_eq!(known(&network, &firm), "AB");
    let invoice = firm.subject("invoice", "B");
    assert_eq!(firm.state(&invoice), network.validators[0].state(&invoice));

    let text = json!({ "en": "Overheats" });
    let recall =
        json!({ "about": [firm.subject("lot", "C")], "hazard": "serious", "reason": text, "instruction": text });
    firm.sign("supply-chain.recalled.1", recall, json!({}));
    firm.wait_until_sent();
    assert_eq!(known(&network, &firm), "ABC");

    firm.call(
        json!({ "call": "export", "subject": firm.subject("shipment", "D"), "record": null, "as": "evidence",
        "for": firm.subject("partner", "K") }),
    );
    assert_eq!(known(&network, &firm), "ABCD");

    let offer = json!({ "call": "apply", "validator": test_support::ports::reserve_address() });
    assert_eq!(call_error_code(firm.app(), offer), "move.archived");
    firm.call(json!({ "call": "move-bring-all" }));
    firm.wait_until(&json!({ "call": "move-status" }), "all deals", |status| {
        status["archived"] == 0
    });
    assert_eq!(known(&network, &firm), "ABCDE");
    for machine in [&firm, &network.validators[0]] {
        let node = &machine.app().workspace().unwrap().node;
        assert!(node.rejected_records().unwrap().is_empty() && node.fsck().unwrap().faults.is_empty());
    }
}

#[test]
fn colleagues_and_a_restored_computer_get_the_finished_business() {
    let mut main = firm_with_sales(&[("A", 10), ("B", 10)]);
    let network = TestNetwork::new(1);
    let clerk = main.add_colleague("Wang Fang");
    let backup = main.call(json!({ "call": "backup" }));
    let before = lists(&main);
    start(&main, &network);
    wait_for(&clerk, "following");
    network.vote(&main.party, "admitted");
    assert_eq!(wait_for(&clerk, "done")["archived"], 2);
    wait_for_lists(&clerk, &before);
    drop(clerk);

    let (mut newcomer, _) = network.add_device(&main, "Li Na", "*");
    newcomer.start();
    assert_eq!(wait_for(&newcomer, "done")["archived"], 2);
    wait_for_lists(&newcomer, &before);
    assert_eq!(known(&network, &main), "");
    credit(&newcomer, "B");
    newcomer.wait_until_sent();
    assert_eq!(known(&network, &main), "B");
    test_support::poll(|| {
        (lists(&main) == lists(&newcomer))
            .then_some(())
            .ok_or("the credit note".to_owned())
    });

    let after = lists(&main);
    let folder = TestFolder::new();
    main.stop();
    newcomer.stop();
    call_ok(
        &folder.open(),
        json!({ "call": "restore", "folder": backup["path"], "passphrase": PASSPHRASE }),
    );
    let restored = Machine::new(crate::testing::network::open_unlocked(&folder), folder);
    start(&restored, &network);
    wait_for(&restored, "done");
    wait_for_lists(&restored, &after);
}
