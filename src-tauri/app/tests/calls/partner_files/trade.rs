//! Orders, shipments and statuses between three ledgers, and the files that must change nothing.

use super::*;
use base::convert::{decode_base64, encode_base64};

pub(super) fn order_input(firm: &Machine, purpose: &str, product: &str, count: i64) -> Value {
    json!({ "purpose": purpose, "currency": "USD", "freight": 5_000, "discount": { "rate": 300 },
        "lines": [{ "product": { "known": firm.subject("product", product) }, "quantity": pieces(count), "price": 125_000 }],
        "terms": { "schedule": [{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }] },
        "delivery": { "incoterm": "CIF", "place": place("Hamburg", "DEHAM"), "by": "2099-01-01T00:00:00.000Z" } })
}

pub(super) fn order(firm: &Machine, purpose: &str, party: &Value, product: &str) -> Value {
    let mut input = order_input(firm, purpose, product, 100);
    (input["number"], input["party"]) = (json!("O-1"), json!({ "partner": party }));
    sign(firm, &firm.call(json!({ "call": "order-review", "input": input })));
    json!(firm.subject("order", "O-1"))
}

pub(super) fn total(firm: &Machine, order: &Value) -> Value {
    firm.call(json!({ "call": "order-sheet", "order": order }))["total"]["amount"].take()
}

pub(super) fn amend(firm: &Machine, shipment: &Value, field: &str, value: &str) {
    let mut body = open(firm, shipment)["amendment"]["body"].take();
    body["details"][field] = json!(value);
    firm.sign("logistics.shipment-amended.1", body, json!({}));
}

pub(super) fn void(firm: &Machine, record: &str) {
    let workspace = firm.app().workspace().unwrap();
    let mut correction = workspace::signing::plan::Plan::new(&workspace);
    correction.take_back(&record.parse().unwrap()).unwrap();
    sign(firm, &json!(correction.review().unwrap()));
}

#[test]
fn an_order_is_accepted_changed_shipped_and_cancelled() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let to_seller = partner(&buyer, "S", "宁波灯具", "CN");
    let to_buyer = partner(&seller, "B", "Rhein Import", "DE");
    let lamp = product(&seller, "LAMP", "Lamp");
    product(&buyer, "4711", "Tischlampe");
    let purchase = order(&buyer, "purchase", &to_seller, "4711");
    let choices = json!({ "code": buyer.call(json!({ "call": "sender-code" })), "products": { "4711": "LAMP" } });
    let taken = import(&seller, &send_pdf(&buyer, &purchase, &to_seller), &choices).unwrap();
    let sale = &taken["entries"][0]["id"];
    assert_eq!((&taken["partner"], total(&seller, sale)), (&to_buyer, json!(126_250)));
    assert_eq!(
        outcomes(&take(&buyer, &send_pdf(&seller, sale, &to_buyer))),
        "purchase accepted"
    );
    assert_eq!(
        open(&buyer, &purchase)["copies"][0]["number"],
        taken["entries"][0]["number"]
    );

    let mut input = order_input(&seller, "change", "LAMP", 80);
    input["order"] = sale.clone();
    sign(
        &seller,
        &seller.call(json!({ "call": "order-correction-review", "input": input })),
    );
    assert_eq!(
        outcomes(&take(&buyer, &send(&seller, sale, &to_buyer))),
        "purchase changed, partner-file.changes-ours"
    );
    assert_eq!(total(&buyer, &purchase), 102_000);
    assert_eq!(
        outcomes(&take(&buyer, &plain_evidence(&seller, sale, &to_buyer))),
        "purchase same"
    );

    make(&seller, "L-1", &lamp, 100);
    make(&seller, "L-2", &lamp, 100);
    let shipment = plan(&seller, "S-1", &to_buyer, Some(sale));
    let packing = pack(&seller, &shipment, &[("L-1", 50), ("L-2", 30)]);
    let taken = take(&buyer, &send_pdf(&seller, &json!(shipment), &to_buyer));
    assert_eq!(
        open(&buyer, &purchase)["view"]["shipments"][0]["subject"],
        taken["entries"][0]["id"]
    );
    void(&seller, &packing);
    pack(&seller, &shipment, &[("L-1", 80)]);
    let update = || outcomes(&take(&buyer, &send(&seller, &json!(shipment), &to_buyer)));
    assert_eq!(update(), "shipment same, lot cancelled, lot changed");
    let lot = open(&buyer, &taken["entries"][1]["id"])["view"].take();
    assert_eq!(
        (&lot["made"], &lot["product"]),
        (&pieces(80), &json!(buyer.subject("product", "4711")))
    );

    void(
        &seller,
        open(&seller, &json!(shipment))["timeline"][0]["id"].as_str().unwrap(),
    );
    assert_eq!(update(), "shipment cancelled, lot cancelled, partner-file.changes-ours");
    sign(
        &seller,
        &seller.call(json!({ "call": "order-step-review", "orders": [sale], "step": "cancel" })),
    );
    take(&buyer, &send(&seller, sale, &to_buyer));
    assert_eq!(open(&buyer, &purchase)["view"]["stage"], "cancelled");
}

#[test]
fn a_forwarders_statuses_reach_shipper_and_consignee() {
    let exporter = firm("Ningbo Lamps", "CN");
    let forwarder = firm("Silk Freight", "CN");
    let importer = firm("Rhein Import", "DE");
    let to_forwarder = partner(&exporter, "F", "Silk", "CN");
    let to_importer = partner(&exporter, "I", "Rhein Import", "DE");
    make(&exporter, "L-1", &product(&exporter, "LAMP", "Lamp"), 100);
    let shipment = ship(&exporter, "S-1", &to_importer, &[("L-1", 100)]);
    let inbound = take(&importer, &send(&exporter, &shipment, &to_importer))["entries"][0]["id"].take();
    let taken = take(&forwarder, &send_pdf(&exporter, &shipment, &to_forwarder));
    assert_eq!(outcomes(&taken), "shipment new");
    let job = &taken["entries"][0]["id"];
    let sides = open(&forwarder, job)["view"].take();
    amend(&exporter, &shipment, "carrier", "COSCO");
    amend(&forwarder, job, "container", "TBJU3475140");
    let departure = event(
        &forwarder,
        "logistics.departed.1",
        json!({ "shipment": job, "mode": "vessel", "seals": [] }),
    );
    let report = |to: &Machine, side: &str| outcomes(&take(to, &send(&forwarder, job, &sides[side]["partner"])));
    assert_eq!(report(&exporter, "consignor"), "shipment changed");
    assert_eq!(report(&importer, "consignee"), "shipment changed, partner-file.joins");
    assert_eq!(
        outcomes(&take(&importer, &send(&exporter, &shipment, &to_importer))),
        "shipment changed, lot same"
    );
    for view in [
        open(&exporter, &shipment)["view"].take(),
        open(&importer, &inbound)["view"].take(),
    ] {
        assert_eq!(
            json!([view["stage"], view["container"], view["plan"]["carrier"]]),
            json!(["under-way", "TBJU3475140", "COSCO"])
        );
    }
    void(&forwarder, &departure);
    let outcome = report(&exporter, "consignor");
    assert_eq!(open(&exporter, &shipment)["view"]["stage"], "packed", "{outcome}");

    let hazard = || {
        let taken = take(&forwarder, &send(&exporter, &shipment, &to_forwarder));
        assert_eq!(taken["entries"][0]["outcome"], "changed");
        let copies = open(&forwarder, job)["copies"].take();
        copies
            .as_array()
            .unwrap()
            .iter()
            .find_map(|copy| copy.get("recalled").cloned())
    };
    let id = meeting::recall_lot(&exporter, "L-1");
    assert_eq!(hazard(), Some(json!("serious")));
    meeting::listed(&forwarder, "shipments", |page| page["chips"]["recalled"] == 1);
    let withdrawal = json!({ "call": "recall-end", "id": id, "note": "Wrong sample", "withdrawn": true });
    sign(&exporter, &exporter.call(withdrawal));
    assert_eq!(hazard(), None);
}

#[test]
fn unconfirmed_foreign_altered_and_older_files_change_nothing() {
    let seller = firm("Ningbo Lamps", "CN");
    let namesake = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let [[older, newer], [other, _]] = [&seller, &namesake].map(|firm| {
        let to = partner(firm, "B", "Rhein Import", "DE");
        product(firm, "LAMP", "Lamp");
        let sale = order(firm, "sale", &to, "LAMP");
        [send(firm, &sale, &to), send(firm, &sale, &to)]
    });
    let anchor =
        |firm: &Machine| json!({ "anchor": encode_base64(&firm.app().workspace().unwrap().node.anchor().to_bytes()) });
    let refusal = |file: &Value, choices: Value| import(&buyer, file, &choices).unwrap_err()["code"].take();
    assert_eq!(refusal(&newer, json!({})), "partner-file.unconfirmed");
    assert_eq!(refusal(&newer, anchor(&namesake)), "partner-file.other-anchor");
    assert_eq!(
        outcomes(&import(&buyer, &newer, &anchor(&seller)).unwrap()),
        "purchase new"
    );

    let height = buyer.app().workspace().unwrap().height();
    let bytes = decode_base64(newer.as_str().unwrap(), "").unwrap();
    let mut shortened = ledger::disclosure::Disclosure::parse(&bytes).unwrap();
    shortened.openings.pop();
    for altered in [
        shortened.to_bytes().unwrap(),
        String::from_utf8(bytes)
            .unwrap()
            .replace(":125000", ":135000")
            .into_bytes(),
    ] {
        assert_eq!(
            refusal(&json!(encode_base64(&altered)), json!({})),
            "partner-file.altered"
        );
    }
    assert_eq!(refusal(&older, json!({})), "partner-file.older");
    assert_eq!(refusal(&other, anchor(&namesake)), "partner-file.other-sender");
    let rival = partner(&seller, "R", "Rival", "DE");
    assert_eq!(
        refusal(
            &send(&seller, &json!(plan(&seller, "S-9", &rival, None)), &rival),
            json!({})
        ),
        "partner-file.other-recipient"
    );
    assert_eq!(outcomes(&take(&buyer, &newer)), "purchase same");
    assert_eq!(buyer.app().workspace().unwrap().height(), height);

    buyer.call(json!({ "call": "import-undo", "import": 1 }));
    let undone = buyer.wait_until(
        &json!({ "call": "import-undo-progress", "import": 1 }),
        "undone",
        |one| one["state"] != "running",
    );
    assert_eq!(undone["import"]["state"], "undone", "{undone}");
    assert_eq!(outcomes(&take(&buyer, &older)), "purchase new");
}

#[test]
fn the_watched_folder_takes_files_of_confirmed_senders() {
    let seller = firm("Ningbo Lamps", "CN");
    let buyer = firm("Rhein Import", "DE");
    let folder = TestFolder::new();
    let to = partner(&seller, "B", "Rhein Import", "DE");
    let files = ["S-1", "S-2"].map(|number| send(&seller, &json!(plan(&seller, number, &to, None)), &to));
    std::fs::create_dir_all(&folder.0).unwrap();
    for (name, bytes) in [
        ("S-2.json", decode_base64(files[1].as_str().unwrap(), "").unwrap()),
        ("scan.pdf", b"%PDF-1.4".to_vec()),
    ] {
        let mut file = std::fs::File::create(folder.0.join(name)).unwrap();
        std::io::Write::write_all(&mut file, &bytes).unwrap();
        file.set_modified(std::time::UNIX_EPOCH).unwrap();
    }
    buyer.call(json!({ "call": "feed-folder", "folder": folder.0 }));
    let check = || buyer.call(json!({ "call": "feeds-check" }))["files"].take();
    assert_eq!(check()[0]["questions"], 1);
    take(&buyer, &files[0]);
    let listed = check();
    assert_eq!((&listed[0]["run"]["new"], &listed[1]), (&json!(1), &Value::Null));
}
