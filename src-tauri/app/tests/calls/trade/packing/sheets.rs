//! Tests how the rows of a packing sheet are read.

use super::{CONTAINER, Factory, column, measures, sea_route, size};
use crate::import::files::run::{import, preview};
use crate::testing::trade::pieces;
use serde_json::{Value, json};

fn with_rows(factory: &Factory, input: &Value, rows: Value) -> Value {
    let mut input = input.clone();
    (input["legs"], input["rows"]) = (sea_route(), rows);
    for row in input["rows"].as_array_mut().unwrap() {
        row["product"] = json!(factory.own("product", row["product"].as_str().unwrap_or("P1")));
    }
    input
}

#[test]
fn mixed_cartons_pallets_and_containers_add_up() {
    let factory = Factory::new(2);
    let carton = size(333, 333, 333);
    let rows = json!([
        { "from": 1, "to": 4, "quantity": "40", "gross_grams": 5_000, "size": carton, "pallet": 1, "container": CONTAINER },
        { "from": 5, "to": 7, "per_carton": "2", "gross_grams": 2_001, "size": carton, "pallet": 2, "container": "2" },
        { "from": 5, "to": 7, "product": "P2", "per_carton": "1", "net_grams": 400 },
        { "product": "P2", "cartons": 1, "per_carton": "5", "gross_grams": 3_000, "size": carton, "container": "2" },
    ]);
    let mut input = with_rows(&factory, &factory.order("SO-1", &[46, 8]), rows);
    (input["number"], input["containers"]) = (json!("S1"), json!([{}, { "seal": "B" }]));
    input["pallets"] = json!({ "count": 0, "tare_grams": 10_000, "size": size(1000, 800, 50) });
    let list = &factory.ship(&input)["list"];
    let volume = 333 * 333 * 333;
    assert_eq!(list["totals"], measures(8, 24_150, 29_003, 8 * volume));
    assert_eq!(
        list["with_pallets"],
        measures(3, 24_150, 49_003, 8 * volume + 80_000_000)
    );
    // The mixed cartons weigh 6,003 g, of which 900 in 1,300 parts are the first product's.
    assert_eq!(column(&list["lines"], "/totals/gross_grams"), json!([24_155, 4_848]));
    assert_eq!(column(&list["lines"], "/totals/packages"), json!([7, 1]));
    assert_eq!(column(&list["lines"], "/quantity/value"), json!([46, 8]));
    assert_eq!(column(&list["containers"], "/number"), json!([CONTAINER, null]));
    assert_eq!(
        column(&list["containers"], "/totals/gross_grams"),
        json!([30_000, 19_003])
    );
    assert_eq!(
        factory.refusal(&factory.draft("shipment", "S1")),
        json!(["packing.unchanged", null])
    );
}

#[test]
fn each_mistake_is_named_at_its_cell() {
    let factory = Factory::new(2);
    let draft = factory.order("SO-1", &[100]);
    let full = json!({ "from": 1, "to": 5, "per_carton": "10" });
    let cases = [
        (json!([]), "empty rows"),
        (
            json!([{ "product": "P2", "cartons": 1, "quantity": "1" }]),
            "product rows.0.product",
        ),
        (
            json!([{ "quantity": "1.5", "per_carton": "1" }]),
            "quantity rows.0.quantity",
        ),
        (
            json!([{ "quantity": "-1", "per_carton": "1" }]),
            "quantity rows.0.quantity",
        ),
        (
            json!([{ "quantity": "10", "per_carton": "0" }]),
            "quantity rows.0.per_carton",
        ),
        (json!([{ "cartons": 3, "quantity": "10" }]), "missing rows.0.per_carton"),
        (
            json!([{ "cartons": 3, "quantity": "31", "per_carton": "10" }]),
            "mismatch rows.0.quantity",
        ),
        (
            json!([{ "from": 5, "to": 4, "per_carton": "1" }]),
            "carton-number rows.0.to",
        ),
        (
            json!([{ "quantity": "100001", "per_carton": "1" }]),
            "too-many rows.0.quantity",
        ),
        (
            json!([full, { "from": 5, "to": 6, "per_carton": "1" }]),
            "carton-twice rows.1.from",
        ),
        (json!([full, full]), "mixed rows.1.product"),
        (
            json!([{ "from": 1, "quantity": "10", "gross_grams": 4_499 }]),
            "gross rows.0.gross_grams",
        ),
        (
            json!([{ "from": 1, "quantity": "1", "net_grams": 0 }]),
            "mass rows.0.net_grams",
        ),
        (
            json!([{ "from": 1, "quantity": "1", "size": size(1, 0, 1) }]),
            "size rows.0.size",
        ),
        (
            json!([{ "from": 1, "quantity": "1", "pallet": 0 }]),
            "pallet rows.0.pallet",
        ),
        (
            json!([{ "from": 1, "quantity": "1", "container": "CSQU3054384" }]),
            "container rows.0.container",
        ),
    ];
    for (rows, expected) in cases {
        let (code, field) = expected.split_once(' ').unwrap();
        let refusal = factory.refusal(&with_rows(&factory, &draft, rows));
        assert_eq!(refusal, json!([format!("packing.{code}"), field]));
    }
}

#[test]
fn preview_names_all_mistakes_and_keeps_its_totals() {
    let factory = Factory::new(2);
    let draft = factory.order("SO-1", &[100]);
    let mut input = with_rows(&factory, &draft, json!([{ "from": 1, "to": 5, "per_carton": "10" }]));
    (input["pallets"], input["containers"]) = (json!({ "count": 6 }), json!([{ "number": "X" }]));
    let preview = factory.call(json!({ "call": "packing-preview", "input": input }));
    assert_eq!(
        column(&preview["problems"], "/field"),
        json!(["containers.0.number", "pallets.count"])
    );
    assert_eq!(preview["list"]["totals"]["packages"], 5);
}

#[test]
fn the_cartons_of_an_imported_product_list_prefill_the_sheet() {
    let factory = Factory::new(0);
    let sheet = "货号,品名,单位,装箱数,每箱毛重(kg),外箱尺寸\nP1,台灯,个,12个,8.5,60*40*35.5\nP2,壁灯,个,6,4,大箱\n";
    let done = import(
        &factory.app,
        &preview(&factory.app, "list", sheet.as_bytes(), None),
        json!([]),
    );
    assert_eq!(column(&done["report"]["doubtful"], "/code"), json!(["import.bad-size"]));
    assert!(done["report"]["notes"].to_string().contains("import.centimetres"));
    let rows = factory.order("SO-1", &[120, 60])["rows"].take();
    assert_eq!(column(&rows, "/per_carton"), json!(["12", "6"]));
    assert_eq!(column(&rows, "/gross_grams"), json!([8_500, 4_000]));
    assert_eq!(column(&rows, "/size"), json!([size(600, 400, 355), null]));
}

#[test]
fn a_lot_processed_at_a_typed_place_keeps_its_origin() {
    let factory = Factory::new(1);
    let lot = json!({ "number": "L1", "product": factory.own("product", "P1"), "quantity": pieces(10), "origin": "VN",
        "place": { "name": "Hall 2" }, "at": { "time": "2026-01-05T04:00:00.000Z", "zone": "+07:00" } });
    let materials = json!([{ "number": "K1", "material": "Cable", "origin": "CN", "quantity": pieces(10) }]);
    factory.sign_review(
        &factory.call(json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": [] })),
    );
    let input = with_rows(
        &factory,
        &factory.order("SO-1", &[10]),
        json!([{ "cartons": 1, "quantity": "10" }]),
    );
    let shipment = factory.ship(&input)["shipment"].take();
    let list = factory.call(json!({ "call": "packing-list", "shipment": shipment }));
    assert_eq!(column(&list["lines"], "/origins"), json!([["VN"]]));
}

#[test]
fn a_bought_lot_serves_several_lots_up_to_the_quantity_received() {
    let factory = Factory::new(1);
    let make = |number: &str, used, received: Option<_>| {
        let lot = json!({ "number": number, "product": factory.own("product", "P1"), "quantity": pieces(10), "origin": "CN",
            "place": { "name": "Hall 2" }, "at": { "time": "2026-01-05T04:00:00.000Z", "zone": "+08:00" } });
        let materials = json!([{ "number": "K1", "material": "Cable", "origin": "CN", "quantity": pieces(used),
            "received": received.map(pieces) }]);
        factory
            .app
            .call(json!({ "call": "review-lot", "lot": lot, "materials": materials, "attached": [] }))
    };
    let left = || make("L9", 999, None).unwrap_err()["values"].take();
    factory.sign_review(&make("L1", 10, Some(25)).unwrap());
    factory.sign_review(&make("L2", 10, Some(25)).unwrap());
    assert_eq!(left(), json!({ "value": "K1", "left": "5 H87" }));
    assert_eq!(make("L3", 1, Some(24)).unwrap_err()["code"], "material.received");
    factory.sign_review(&make("L3", 10, Some(100)).unwrap());
    assert_eq!(left()["left"], "70 H87");
}
