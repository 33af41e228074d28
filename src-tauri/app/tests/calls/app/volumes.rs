//! Tests that large packings, processings and declarations are signed and read as one document, alone and between
//! firms, and that recalls reach through them.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use crate::testing::trade::{pieces, place};
use crate::testing::volumes::{Factory, sign_all};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use workspace::query::evidence;

fn open(subject: &str) -> Value {
    json!({ "call": "open", "subject": subject })
}

fn length(list: &Value) -> usize {
    list.as_array().map_or(0, Vec::len)
}

/// The payload that makes the lot `KIT` of a firm's product `P-0` from one piece of each lot.
fn assembly(firm: &Machine, lots: &[String], received_in: Option<&str>, at: &Value) -> Value {
    let input = |lot: &String| match received_in {
        Some(shipment) => json!({ "lot": lot, "quantity": pieces(1), "received_in": shipment }),
        None => json!({ "lot": lot, "quantity": pieces(1) }),
    };
    let inputs: Vec<Value> = lots.iter().map(input).collect();
    let outputs = json!([{ "number": "KIT", "product": firm.subject("product", "P-0"), "quantity": pieces(10) }]);
    let body = json!({ "inputs": inputs, "outputs": outputs, "place": place("Changchun", "CNCGC"), "at": at });
    json!({ "kind": "supply-chain.processed.1", "body": body })
}

fn recall(firm: &Machine, lot: &str) {
    let text = json!({ "en": "Loose cord" });
    let body = json!({ "about": [lot], "hazard": "serious", "reason": text, "instruction": text });
    firm.sign("supply-chain.recalled.1", body, json!({}));
}

/// The code and field of the first problem of a payload.
fn problem(firm: &Machine, payload: &Value) -> Value {
    let checked = firm.call(json!({ "call": "check", "payload": payload }));
    json!([checked["problems"][0]["code"], checked["problems"][0]["field"]])
}

fn exported(firm: &Machine, subject: &str, format: &str) -> String {
    let file = firm.call(json!({ "call": "export", "subject": subject, "record": null, "as": format, "for": "full" }));
    String::from_utf8(STANDARD.decode(file["content"].as_str().unwrap()).unwrap()).unwrap()
}

#[test]
#[ignore = "long: fills a large ledger"]
fn shipment_of_500_lots_with_a_lot_of_200_inputs_is_read_whole() {
    let factory = Factory::solo(699);
    let firm = &factory.firm;
    let (inputs, others) = factory.lots.split_at(200);
    let too_many = assembly(firm, &factory.lots[..201], None, &factory.at);
    assert_eq!(problem(firm, &too_many), json!(["shared.list-length", "inputs"]));
    sign_all(firm, &[assembly(firm, inputs, None, &factory.at)]);
    let kit = firm.subject("lot", "KIT");
    assert_eq!(length(&factory.open(&kit)["view"]["inputs"]), 200);
    assert_eq!(factory.open(&inputs[199])["view"]["outputs"][0]["subject"], kit);

    let packing = factory.packing(&[others, std::slice::from_ref(&kit)].concat(), 4);
    let mut overdrawn = packing.clone();
    overdrawn["body"]["packages"][433]["contents"][0]["quantity"] = pieces(6);
    assert_eq!(
        problem(firm, &overdrawn),
        json!(["logistics.left", "packages.433.contents.0.quantity"])
    );
    let review = firm.call(json!({ "call": "review", "payloads": [packing] }));
    assert!(length(&review["records"]) == 1 && review["records"][0]["payload"] == packing);
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let page = factory.open(&factory.shipment);
    assert!(page["view"]["packages"] == packing["body"]["packages"]);
    assert_eq!(
        (length(&page["timeline"]), &page["row"]["quantity"]["value"]),
        (2, &json!(1_000))
    );
    let lot = factory.open(&others[250]);
    assert_eq!(lot["view"]["shipments"][0]["quantity"], pieces(4));
    assert_eq!(lot["timeline"][1]["id"], page["timeline"][1]["id"]);

    let mut more = factory.packing(&inputs[..1], 2);
    more["body"]["packages"][0]["mark"] = json!("CTN1000");
    assert_eq!(problem(firm, &more), json!(["logistics.mark-twice", "packages.0.mark"]));
    more["body"]["packages"][0]["mark"] = json!("CTN1001");
    assert_eq!(problem(firm, &more), json!(["shared.goods-many", "packages"]));
    let found = firm.call(json!({ "call": "search", "text": "CTN0998", "limit": 5 }));
    assert_eq!(found["rows"][0]["subject"], factory.shipment);

    recall(firm, &inputs[199]);
    let page = factory.open(&factory.shipment);
    assert_eq!(
        (&page["row"]["recalled"], &page["inherited_recalls"][0][0]),
        (&json!(true), &json!(inputs[199]))
    );
    let trace = firm.call(json!({ "call": "trace", "subject": inputs[199] }));
    assert_eq!(
        (length(&trace["nodes"]), &trace["nodes"][2]["row"]["subject"]),
        (3, &json!(factory.shipment))
    );
    let impact = firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [inputs[199]] } }));
    let amounts = |lot: &Value| json!([lot["stock"]["value"], lot["used"]["value"], lot["packed"]["value"]]);
    let lots = Vec::from_iter(impact["lots"].as_array().unwrap().iter().map(amounts));
    assert_eq!(lots, [json!([9, 1, 0]), json!([6, 0, 4])], "{impact:#}");
    let events = exported(firm, &kit, "epcis");
    assert!(events.contains("L-199") && events.contains("CTN0001") && events.contains("CTN1000"));
    let workspace = firm.app().workspace().unwrap();
    let evidence = evidence::build(&workspace.node, &factory.shipment.parse().unwrap(), Vec::new());
    let evidence = evidence.unwrap();
    let trust = ledger::Trust::Expect(workspace.node.anchor());
    assert_eq!(
        ledger::verify(&evidence, &trust, None).verdict(),
        ledger::Verdict::Accepted
    );
    assert!(String::from_utf8_lossy(&evidence).contains("Loose cord"));
}

/// The body of a filing with a line for each order line.
fn filing(shipment: &str, lines: &[Value]) -> Value {
    let line = |line: &Value| {
        json!({ "product": line["product"], "tariff": "630221", "description": "Quilt covers of cotton", "origin": "CN",
            "quantity": line["quantity"], "net_grams": 900, "gross_grams": 1_000, "procedures": [], "identifiers": {},
            "certificates": [] })
    };
    let lines: Vec<Value> = lines.iter().map(line).collect();
    let declaration = json!({ "regime": "cn9710", "transport_document": "BL-1", "packages": 2 * lines.len(),
        "gross_grams": 1_000 * lines.len(), "lines": lines, "rules": "cn-2026-11-01" });
    json!({ "number": "D-1", "shipment": shipment, "declaration": declaration })
}

#[test]
#[ignore = "long: fills a large ledger"]
fn buyer_gets_a_large_order_and_shipment_whole_and_learns_of_a_recall() {
    const SIZE: usize = 130;
    let network = TestNetwork::new(1);
    let [seller, buyer, other] = ["Jilin", "Wien", "Graz"].map(|name| network.join(name, "AT", "buyer"));
    let factory = Factory::new(seller, SIZE, SIZE);
    let seller = &factory.firm;
    let shipment = factory.shipment.as_str();
    seller.wait_until_sent();
    let line =
        |index: usize| json!({ "product": seller.subject("product", &format!("P-{index}")), "quantity": pieces(4) });
    let lines: Vec<Value> = (0..SIZE).map(line).collect();
    let delivery = json!({ "incoterm": "DAP", "place": place("Wien", "ATVIE"), "by": "2099-01-20T23:59:59.000Z" });
    let ordered = json!({ "number": "PO-1", "seller": seller.party, "lines": lines, "delivery": delivery });
    let offer = buyer.sign("marketplace.ordered.1", ordered, json!({}));
    let order = buyer.subject("order", "PO-1");
    seller.sign(
        "marketplace.accepted.1",
        json!({ "order": order, "offer": offer }),
        json!({}),
    );
    factory.plan(json!({ "consignee": { "party": buyer.party }, "orders": [order] }));
    let packing = factory.packing(&factory.lots, 4);
    sign_all(seller, std::slice::from_ref(&packing));
    let values = json!({ "values": { "currency": "EUR", "freight": 0, "lines": vec![100; SIZE] } });
    let filed = filing(shipment, &lines);
    seller.sign("customs.filed.1", filed.clone(), values);
    for (kind, at) in [
        ("logistics.departed.1", place("Changchun", "CNCGC")),
        ("logistics.arrived.1", place("Wien", "ATVIE")),
    ] {
        seller.sign(
            kind,
            json!({ "shipment": shipment, "place": at, "at": factory.at, "mode": "rail" }),
            json!({}),
        );
    }
    let delivered =
        json!({ "shipment": shipment, "place": place("Wien", "ATVIE"), "at": factory.at, "packages": 2 * SIZE });
    seller.sign("logistics.delivered.1", delivered, json!({}));

    buyer.wait_until(&open(shipment), "all packages", |page| {
        page["view"]["stage"] == "delivered" && page["view"]["packages"] == packing["body"]["packages"]
    });
    buyer.wait_until(&open(&order), "what each line has shipped", |page| {
        length(&page["view"]["lines"]) == SIZE && page["view"]["shipments"][0]["holds"] == json!(vec![pieces(4); SIZE])
    });
    buyer.wait_until(&open(&seller.subject("filing", "D-1")), "all declared lines", |page| {
        page["view"]["declaration"] == filed["declaration"]
    });

    let kit = assembly(&buyer, &factory.lots, Some(shipment), &factory.at);
    sign_all(&buyer, &[product_payload("P-0"), kit]);
    buyer.wait_until_sent();
    recall(seller, &factory.lots[SIZE - 1]);
    for subject in [shipment, &buyer.subject("lot", "KIT")] {
        buyer.wait_until(&open(subject), "the recall", |page| {
            page["row"]["recalled"] == true && page["inherited_recalls"][0][1]["reason"]["en"] == "Loose cord"
        });
    }
    // The seller learns nothing of what became of its goods, and a third firm nothing of the packing.
    for (reader, about) in [(seller, buyer.subject("lot", "KIT")), (&other, shipment.to_owned())] {
        let state = buyer.state(&about);
        let reservation = state
            .links()
            .into_iter()
            .find(systems::shared::reservation::is_reservation)
            .unwrap();
        let workspace = reader.app().workspace().unwrap();
        workspace.request_subjects(vec![reservation.clone()]).unwrap();
        reader.wait_until(&json!({ "call": "session" }), "the reservation is withheld", |_| {
            workspace.node.is_withheld(&reservation).unwrap()
        });
    }
}
