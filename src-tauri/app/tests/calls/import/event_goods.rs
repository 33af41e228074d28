//! Tests what imported EPCIS events come to: goods, contents, traces, recalls and exports.

use super::files::run::import;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::pdf::read_pages;
use crate::testing::trade::place;
use crate::testing::{TestFolder, app_with_firm, call_error_code};
use ::import::files::jobs::capture;
use base::convert::{decode_base64, encode_base64};
use base::i18n::Language;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const DYE: &str = "09521000000018";
const CLOTH: &str = "09521000000025";
const LAMP: &str = "09521000000032";
const PALLET: &str = "https://id.gs1.org/00/395210000000000019";
const CARTON: &str = "https://id.gs1.org/00/395210000000000026";
const CONTAINER: &str = "urn:epc:id:bic:CSQU3054383";
const WEBER: &str = "4012345000009";
const SHOP: &str = "4012345000054";

fn firm() -> Machine {
    let folder = TestFolder::new();
    Machine::new(app_with_firm(&folder), folder)
}

fn amount(gtin: &str, lot: &str, quantity: i64) -> Value {
    json!({ "epcClass": format!("https://id.gs1.org/01/{gtin}/10/{lot}"), "quantity": quantity })
}

fn kilograms(gtin: &str, lot: &str, quantity: i64) -> Value {
    with(amount(gtin, lot, quantity), json!({ "uom": "KGM" }))
}

fn lamps(serials: impl IntoIterator<Item = u32>) -> Vec<String> {
    let link = |serial| format!("https://id.gs1.org/01/{LAMP}/21/{serial}");
    serials.into_iter().map(link).collect()
}

fn with(mut object: Value, members: Value) -> Value {
    let more = members.as_object().unwrap().clone();
    object.as_object_mut().unwrap().extend(more);
    object
}

/// An event on a day of January; without an action, a transformation.
fn event(day: u32, action: &str, step: &str, members: Value) -> Value {
    let kind = match (action, members.get("parentID")) {
        ("", _) => json!({ "type": "TransformationEvent" }),
        (_, Some(_)) => json!({ "type": "AggregationEvent", "action": action }),
        (_, None) => json!({ "type": "ObjectEvent", "action": action }),
    };
    let time = format!("2026-01-{day:02}T08:00:00+08:00");
    let common = json!({ "eventTime": time, "eventTimeZoneOffset": "+08:00", "bizStep": step });
    with(with(kind, common), members)
}

fn made(day: u32, lot: Value) -> Value {
    event(day, "ADD", "commissioning", json!({ "quantityList": [lot] }))
}

fn transformed(day: u32, input: Value, output: Value) -> Value {
    let goods = json!({ "inputQuantityList": [input], "outputQuantityList": [output] });
    event(day, "", "commissioning", goods)
}

fn moved(day: u32, step: &str, goods: Value, gln: &str) -> Value {
    let to = json!([{ "type": "owning_party", "destination": format!("https://id.gs1.org/417/{gln}") }]);
    event(day, "OBSERVE", step, with(goods, json!({ "destinationList": to })))
}

fn declared(event: &Value, reason: &str) -> Value {
    let declaration = json!({ "declarationTime": "2026-02-01T00:00:00Z", "reason": reason });
    with(event.clone(), json!({ "errorDeclaration": declaration }))
}

fn document(events: &[Value]) -> Vec<u8> {
    let name = json!({ "id": "urn:epcglobal:cbv:mda#descriptionShort", "attribute": "台灯" });
    let lamp = json!({ "id": format!("https://id.gs1.org/01/{LAMP}"), "attributes": [name] });
    let classes = json!({ "type": "urn:epcglobal:epcis:vtype:EPCClass", "vocabularyElementList": [lamp] });
    let document = json!({
        "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"],
        "type": "EPCISDocument", "schemaVersion": "2.0", "creationDate": "2026-02-01T00:00:00Z",
        "epcisHeader": { "epcisMasterData": { "vocabularyList": [classes] } },
        "epcisBody": { "eventList": events },
    });
    document.to_string().into_bytes()
}

fn preview_call(file: &[u8], options: Value) -> Value {
    let options = with(json!({ "language": "en" }), options);
    json!({ "call": "import-preview", "name": "e", "file": encode_base64(file), "as": "epcis", "mapping": null, "options": options })
}

/// Imports a file, which must do what its preview says, and returns the report on goods.
#[track_caller]
fn take_file(firm: &Machine, file: &[u8], options: Value) -> Value {
    let preview = firm.call(preview_call(file, options));
    let done = import(firm.app(), &preview, json!([]));
    assert_eq!(done["state"], "done", "{done}");
    let mut refused = done["report"]["refused"].as_array().unwrap().iter();
    assert!(refused.all(|one| one["code"] == "shared.already-exists"), "{done}");
    assert_eq!(done["report"]["goods"], preview["report"]["goods"]);
    done["report"]["goods"].clone()
}

#[track_caller]
fn take(firm: &Machine, events: &[Value]) -> Value {
    take_file(firm, &document(events), json!({ "defaults": { "origin": "CN" } }))
}

/// New products, lots and serial numbers, and changed lots.
fn changes(goods: &Value) -> [u64; 4] {
    ["products", "lots", "serials", "changed"].map(|name| goods[name].as_u64().unwrap_or_default())
}

/// The state and remark of a lot's line.
fn outcome(goods: &Value, number: &str) -> String {
    let mut lines = goods["lines"].as_array().unwrap().iter();
    let line = lines.find(|line| line["kind"] == "lot" && line["number"] == number);
    let line = line.unwrap_or_else(|| panic!("no lot {number} in {goods}"));
    format!("{} {}", text(&line["state"]), text(&line["code"]))
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or("-")
}

fn lot(firm: &Machine, number: &str) -> Value {
    firm.call(json!({ "call": "open", "subject": firm.subject("lot", number) }))["view"].clone()
}

fn made_and_left(firm: &Machine, number: &str) -> [i64; 2] {
    let view = lot(firm, number);
    ["made", "left"].map(|name| view[name]["value"].as_i64().unwrap())
}

/// A container's contents as depth, lot number or identifier, and quantity.
fn contents(firm: &Machine, id: &str) -> Vec<String> {
    let page = firm.call(json!({ "call": "epc", "id": id }));
    let line = |line: &Value| {
        let name = line["goods"]["number"].as_str().unwrap_or(text(&line["id"]));
        format!("{} {name} {}", line["depth"], line["quantity"]["value"])
    };
    page["contents"].as_array().unwrap().iter().map(line).collect()
}

fn impact(firm: &Machine, number: &str) -> Value {
    firm.call(json!({ "call": "recall-impact", "scope": { "subjects": [firm.subject("lot", number)] } }))
}

/// What each customer holds, by its name and the lot's number.
fn holdings(impact: &Value) -> Vec<String> {
    let holders = impact["holders"].as_array().unwrap().iter();
    let mut lines = Vec::new();
    for holder in holders.filter(|holder| holder["role"] == "customer") {
        for line in holder["lines"].as_array().unwrap() {
            let name = text(&holder["name"]["en"]);
            let number = text(&line["goods"]["number"]);
            lines.push(format!("{name} {number} {}", line["quantity"]["value"]));
        }
    }
    lines
}

/// Dye becomes cloth and cloth lamps, of which three go to Weber in a container and one to a shop.
fn factory_events() -> Vec<Value> {
    let pack = |day, parent: &str, children: Value| {
        event(day, "ADD", "packing", with(json!({ "parentID": parent }), children))
    };
    let origin = json!({ "ilmd": { "cbvmda:countryOfOrigin": "IN" } });
    let assembled = json!({ "inputQuantityList": [amount(CLOTH, "C1", 12)], "outputEPCList": lamps(1..=12), 
        "ilmd": { "cbvmda:lotNumber": "L1", "cbvmda:countryOfOrigin": "CN" } });
    let woven = transformed(2, kilograms(DYE, "D1", 40), amount(CLOTH, "C1", 500));
    vec![
        with(made(1, kilograms(DYE, "D1", 100)), origin),
        with(woven, json!({ "ilmd": { "cbvmda:countryOfOrigin": "CN" } })),
        event(3, "", "assembling", assembled),
        pack(4, CARTON, json!({ "childEPCs": lamps(1..=4) })),
        pack(
            5,
            PALLET,
            json!({ "childEPCs": [CARTON], "childQuantityList": [amount(CLOTH, "C1", 200)] }),
        ),
        pack(6, CONTAINER, json!({ "childEPCs": [PALLET] })),
        event(
            7,
            "DELETE",
            "unpacking",
            json!({ "parentID": CARTON, "childEPCs": lamps([4]) }),
        ),
        event(
            7,
            "DELETE",
            "unpacking",
            json!({ "parentID": PALLET, "childQuantityList": [amount(CLOTH, "C1", 50)] }),
        ),
        moved(8, "shipping", json!({ "epcList": [CONTAINER, PALLET] }), WEBER),
        moved(9, "receiving", json!({ "epcList": [PALLET] }), WEBER),
        moved(10, "shipping", json!({ "epcList": lamps([4]) }), SHOP),
    ]
}

fn name_weber(firm: &Machine) {
    let identifiers = json!([{ "scheme": "gln", "value": WEBER }]);
    let profile = json!({ "name": { "en": "Weber" }, "country": "DE", "identifiers": identifiers, "roles": ["buyer"] });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "W", "profile": profile }),
        json!({}),
    );
}

#[track_caller]
fn assert_factory_reach(firm: &Machine) {
    let inside = [
        format!("0 {PALLET} null"),
        format!("1 {CARTON} null"),
        "2 L1 3".to_owned(),
        "1 C1 150".to_owned(),
    ];
    assert_eq!(contents(firm, CONTAINER), inside);
    let expected = [
        format!("GLN {SHOP} L1 1"),
        "Weber C1 150".to_owned(),
        "Weber L1 3".to_owned(),
    ];
    assert_eq!(holdings(&impact(firm, "D1")), expected);
    let trace = firm.call(json!({ "call": "trace", "subject": firm.subject("lot", "C1") }));
    let nodes = trace["nodes"].as_array().unwrap().iter();
    let numbers: Vec<&str> = nodes.map(|node| text(&node["row"]["number"])).collect();
    assert_eq!(
        (numbers, trace["edges"].as_array().unwrap().len()),
        (vec!["D1", "C1", "L1"], 2)
    );
}

#[test]
fn events_become_goods_contents_and_holders() {
    let firm = firm();
    let events = factory_events();
    name_weber(&firm);
    assert_eq!(
        take_file(&firm, &document(&events), json!({ "events_only": true })),
        Value::Null
    );
    assert_eq!(changes(&take(&firm, &events)), [3, 3, 12, 0]);
    assert_eq!(
        ["D1", "C1", "L1"].map(|number| made_and_left(&firm, number)),
        [[100, 60], [500, 488], [12, 12]]
    );
    assert_eq!(lot(&firm, "D1")["origin"], "IN");
    assert_factory_reach(&firm);
    let reached = impact(&firm, "D1");
    let lamp_lot = &reached["lots"][2];
    assert_eq!(
        json!([
            lamp_lot["goods"]["name"]["zh"],
            lamp_lot["stock"]["value"],
            lamp_lot["delivered"]["value"],
            lamp_lot["series"][0]["range"]["first"]
        ]),
        json!(["台灯", 8, 4, 1])
    );
    assert_eq!(reached["about"], json!([firm.subject("lot", "D1")]));
    let page = firm.call(json!({ "call": "epc", "id": firm.subject("lot", "L1") }));
    let newest = &page["events"][0];
    assert_eq!(
        json!([page["total"], newest["step"], newest["quantity"]["value"]]),
        json!([8, "shipping", 1])
    );

    let height = || firm.app().workspace().unwrap().height();
    let before = height();
    assert_eq!((changes(&take(&firm, &events)), height()), ([0; 4], before));

    let terms = firm.call(json!({ "call": "recall-templates" }))[0]["terms"].take();
    let scope = json!({ "subjects": reached["about"] });
    let recall = firm.call(json!({ "call": "recall-review", "scope": scope, "terms": terms }));
    firm.call(json!({ "call": "sign", "review": recall["review"]["review"], "draft": null }));
    let letter = firm.call(json!({ "call": "recall-paper", "id": recall["id"], "paper": "letters", "customer": SHOP }));
    let letter = read_pages(&decode_base64(text(&letter["content"]), "content").unwrap());
    let letter = letter.concat().concat().join(" ");
    assert!(letter.contains(SHOP) && !letter.contains("Weber"), "{letter}");
    for (scan, id) in [("(00)395210000000000026", CARTON), ("CSQU 305438-3", CONTAINER)] {
        let found = firm.call(json!({ "call": "search", "text": scan, "limit": 2 }));
        assert_eq!(
            json!([found["exact"], found["rows"][0]["type"], found["recalls"][0]["hazard"]]),
            json!([id, "epc", terms["hazard"]])
        );
    }
}

#[test]
fn a_recall_of_single_items_follows_shipping_events() {
    let firm = firm();
    take(&firm, &[made(1, amount(LAMP, "L1", 10))]);
    let view = lot(&firm, "L1");
    for serial in ["1", "2", "3"] {
        let item = json!({ "serial": serial, "gtin": LAMP, "product": view["product"], "lot": view["subject"],
            "place": place("Ningbo", "CNNBO"), "at": { "time": "2026-01-02T00:00:00.000Z", "zone": "+08:00" } });
        firm.sign("supply-chain.serial-made.1", item, json!({}));
    }
    take(&firm, &[moved(5, "shipping", json!({ "epcList": lamps(1..=2) }), SHOP)]);
    let article = text(&view["product"]).rsplit(':').next().unwrap();
    let items = [2, 3].map(|serial| firm.subject("item", &format!("{article}.{serial}")));
    let impact = firm.call(json!({ "call": "recall-impact", "scope": { "subjects": items } }));
    assert_eq!(holdings(&impact), [format!("GLN {SHOP} L1 1")]);
    assert_eq!(impact["holders"][0]["lines"][0]["serials"], json!(["3"]));
    let stock = firm.call(json!({ "call": "stock-on-hand", "subject": view["product"] }));
    let figures = ["totals", "items", "shipped_by_events"].map(|name| &stock[name][0]["value"]);
    assert_eq!(json!(figures), json!([7, 3, 2]));
}

#[test]
fn goods_that_events_have_shipped_since_a_count_are_gone_on_any_day() {
    let firm = firm();
    let shipped = |day, count| {
        moved(
            day,
            "shipping",
            json!({ "quantityList": [amount(LAMP, "L1", count)] }),
            SHOP,
        )
    };
    take(
        &firm,
        &[made(1, amount(LAMP, "L1", 100)), shipped(5, 30), shipped(20, 8)],
    );
    let view = lot(&firm, "L1");
    let gone = |day: Option<&str>| {
        firm.call(json!({ "call": "unknown-lots-total", "product": view["product"], "day": day }))["value"].take()
    };
    assert_eq!([gone(Some("2026-01-08")), gone(None)], [30, 38]);
    let lines = json!([{ "lot": view["subject"], "quantity": { "value": 70, "scale": 0, "unit": "H87" } }]);
    let review =
        firm.call(json!({ "call": "review-stock-entry", "reason": "count", "day": "2026-01-10", "lines": lines }));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    assert_eq!([gone(Some("2026-01-08")), gone(None)], [30, 8]);
}

#[test]
fn an_input_that_is_reported_late_is_gone_and_using_it_again_warns() {
    let firm = firm();
    let used = |day, count| transformed(day, amount(CLOTH, "C1", count), amount(LAMP, "L1", 5));
    take(&firm, &[made(1, amount(CLOTH, "C1", 100)), used(2, 10)]);
    let view = lot(&firm, "C1");
    let total = json!({ "call": "unknown-lots-total", "product": view["product"] });
    assert_eq!(firm.call(total.clone())["value"], 0);
    take(&firm, &[used(3, 30)]);
    assert_eq!(firm.call(total)["value"], 30);
    for count in [60, 61] {
        let quantity = json!({ "value": count, "scale": 0, "unit": "H87" });
        let body = json!({ "inputs": [{ "lot": view["subject"], "quantity": quantity }],
            "place": place("Ningbo", "CNNBO"),
            "outputs": [{ "number": "L2", "product": lot(&firm, "L1")["product"], "quantity": quantity }],
            "at": { "time": "2026-01-09T00:00:00.000Z", "zone": "+08:00" } });
        let payloads = json!([{ "kind": "supply-chain.processed.1", "body": body }]);
        let review = firm.call(json!({ "call": "review", "payloads": payloads })).to_string();
        assert_eq!(review.contains("stock-left-by-events"), count > 60, "{review}");
    }
}

#[test]
fn an_import_names_the_serial_numbers_that_outlast_their_event() {
    let firm = firm();
    let [first, second] = [1, 2].map(|serial| {
        let units = json!({ "epcList": lamps([serial]), "ilmd": { "cbvmda:lotNumber": "L1" } });
        event(serial, "ADD", "commissioning", units)
    });
    let retraction = declared(&second, "did_not_occur");
    take(&firm, &[first, second]);
    let preview = firm.call(preview_call(&document(&[retraction]), json!({})));
    assert!(
        preview.to_string().contains("serial numbers 2 are retracted"),
        "{preview}"
    );
}

#[test]
fn recall_reaches_the_same_goods_when_events_arrive_in_reverse() {
    let firm = firm();
    name_weber(&firm);
    for event in factory_events().into_iter().rev() {
        take_file(&firm, &document(&[event]), json!({}));
    }
    assert_factory_reach(&firm);
    // No record links these lots, so none inherits the recall.
    let all = ["C1", "D1", "L1"].map(|number| firm.subject("lot", number));
    assert_eq!(impact(&firm, "D1")["about"], json!(all));
}

#[test]
fn later_events_and_error_declarations_correct_only_imported_lots() {
    let firm = firm();
    let [first, second, third] =
        [("A", 100), ("B", 7), ("H", 10)].map(|(lot, count)| made(2, amount(CLOTH, lot, count)));
    take(&firm, &[first.clone(), second.clone(), third]);
    assert_eq!(
        outcome(&take(&firm, &[made(1, amount(CLOTH, "A", 50))]), "A"),
        "changed -"
    );
    assert_eq!(made_and_left(&firm, "A"), [150, 150]);
    assert_eq!(
        outcome(
            &take(
                &firm,
                &[declared(&first, "incorrect_data"), made(2, amount(CLOTH, "A", 90))]
            ),
            "A"
        ),
        "changed -"
    );
    assert_eq!(changes(&take(&firm, &[first])), [0; 4]);
    assert_eq!(made_and_left(&firm, "A"), [140, 140]);
    assert_eq!(
        outcome(&take(&firm, &[declared(&second, "did_not_occur")]), "B"),
        "voided -"
    );

    let state = firm
        .app()
        .workspace()
        .unwrap()
        .node
        .history(&firm.subject("lot", "H").parse().unwrap(), 0, 1);
    let counted = json!({ "about": firm.subject("lot", "H"), "record": state.unwrap()[0].record.id(), "reason": "remeasured",
        "quantity": { "value": 9, "scale": 0, "unit": "H87" }, "note": "Counted" });
    firm.sign("supply-chain.corrected.1", counted, json!({}));
    assert_eq!(
        outcome(&take(&firm, &[made(3, amount(CLOTH, "H", 5))]), "H"),
        "matched mapping.differs"
    );
    assert_eq!(made_and_left(&firm, "H"), [9, 9]);

    let packed = event(
        4,
        "ADD",
        "packing",
        json!({ "parentID": PALLET, "childQuantityList": [amount(CLOTH, "A", 5)] }),
    );
    let circle = event(
        5,
        "ADD",
        "packing",
        json!({ "parentID": PALLET, "childEPCs": [PALLET] }),
    );
    take(&firm, &[packed.clone(), circle]);
    assert_eq!(contents(&firm, PALLET), ["0 A 5"]);
    take(&firm, &[declared(&packed, "did_not_occur")]);
    assert!(contents(&firm, PALLET).is_empty());
}

#[test]
fn preview_says_what_is_missing_and_takes_the_answers() {
    let firm = firm();
    let file = document(&[
        moved(
            1,
            "receiving",
            json!({ "quantityList": [kilograms(DYE, "BOUGHT", 30)] }),
            SHOP,
        ),
        made(2, amount(CLOTH, "7", 5)),
        made(3, kilograms(DYE, "7", 5)),
        transformed(4, amount(CLOTH, "7", 6), amount(CLOTH, "MORE", 6)),
        made(4, with(amount(CLOTH, "POUNDS", 5), json!({ "uom": "LBR" }))),
        made(4, amount("09521000000019", "TYPO", 5)),
        event(
            4,
            "OBSERVE",
            "inspecting",
            json!({ "quantityList": [amount(CLOTH, "SEEN", 5)] }),
        ),
        event(4, "ADD", "commissioning", json!({ "epcList": lamps([5, 70, 900]) })),
    ]);
    let unstated = firm.call(preview_call(&file, json!({})))["report"]["goods"].take();
    assert_eq!(outcome(&unstated, "7"), "skipped mapping.origin-unknown");
    let of_cloth = BTreeMap::from([(format!("origin.{CLOTH}"), "CN")]);
    let goods = take_file(&firm, &file, json!({ "defaults": of_cloth }));
    for (number, expected) in [
        ("BOUGHT", "skipped mapping.no-origin"),
        ("7", "new -"),
        ("MORE", "new mapping.not-processed"),
        ("POUNDS", "skipped mapping.no-quantity"),
        ("TYPO", "skipped mapping.bad-gtin"),
        ("SEEN", "skipped mapping.only-seen"),
        ("", "skipped mapping.no-lot"),
    ] {
        assert_eq!(outcome(&goods, number), expected, "{number}");
    }
    let wrong = preview_call(&file, json!({ "defaults": { "origin": "Atlantis" } }));
    assert_eq!(call_error_code(firm.app(), wrong), "unknown-choice");
    let answers =
        json!({ format!("origin.{DYE}"): "IN", format!("origin.{LAMP}"): "CN", format!("lot.{LAMP}"): "批次7" });
    let answered = take_file(&firm, &file, json!({ "defaults": answers }));
    assert_eq!(outcome(&answered, &format!("7 ({DYE})")), "new mapping.renumbered");
    assert_eq!(changes(&answered)[1..], [3, 3, 0]);
    assert_eq!(
        (made_and_left(&firm, "批次7"), &lot(&firm, "BOUGHT")["origin"]),
        ([3, 3], &json!("IN"))
    );
    assert_eq!(changes(&take_file(&firm, &file, json!({}))), [0; 4]);
    // The receipt that a bought-in lot begins with is not a delivery.
    assert!(holdings(&impact(&firm, "BOUGHT")).is_empty());
    take(&firm, &[moved(9, "shipping", json!({ "epcList": lamps([70]) }), SHOP)]);
    assert_eq!(holdings(&impact(&firm, "批次7")), [format!("GLN {SHOP} 批次7 1")]);
}

#[test]
fn capture_assumes_no_origin() {
    let firm = firm();
    let file = document(&[
        made(1, kilograms(DYE, "D1", 100)),
        transformed(2, kilograms(DYE, "D1", 40), amount(CLOTH, "C1", 500)),
        event(
            3,
            "ADD",
            "commissioning",
            json!({ "epcList": lamps(1..=3), "ilmd": { "cbvmda:lotNumber": "L1" } }),
        ),
    ]);
    let send = || json!(capture::run(&firm.app().workspace().unwrap(), "API", file.clone(), Language::En).unwrap());
    let waiting = |report: &Value| -> Vec<String> {
        let warnings = report["doubtful"].as_array().unwrap().iter();
        let lots = warnings.filter(|one| one["code"] == "mapping.origin-unknown");
        lots.map(|one| text(&one["id"]).to_owned()).collect()
    };
    let first = send();
    assert_eq!(
        (&first["accepted"], changes(&first["goods"])),
        (&json!(3), [3, 0, 0, 0]),
        "{first}"
    );
    assert_eq!(waiting(&first).len(), 3, "{first}");

    let edit = json!({ "call": "edit-rows", "subjects": [firm.subject("product", DYE)], "change": { "origin": "IN" } });
    let review = firm.call(edit)["review"].take();
    firm.call(json!({ "call": "sign", "review": review, "draft": null }));
    let second = send();
    assert_eq!(waiting(&second), ["L1"], "{second}");
    assert_eq!(outcome(&second["goods"], "D1"), "new mapping.origin-of-product");
    assert_eq!(outcome(&second["goods"], "C1"), "new mapping.processed");
    assert_eq!(
        (made_and_left(&firm, "D1"), &lot(&firm, "D1")["origin"]),
        ([100, 60], &json!("IN"))
    );

    let answer = json!({ "defaults": { "origin": "VN" } });
    assert_eq!(changes(&take_file(&firm, &file, answer)), [0, 1, 3, 0]);
    assert_eq!(lot(&firm, "L1")["origin"], "VN");
}

fn export(firm: &Machine, number: &str) -> Vec<u8> {
    let file =
        firm.call(json!({ "call": "export", "subject": firm.subject("lot", number), "as": "epcis", "for": "full" }));
    decode_base64(text(&file["content"]), "content").unwrap()
}

#[test]
fn own_records_without_gtin_round_trip() {
    let here = firm();
    let there = firm();
    let sign = |kind: &str, body: Value| here.sign(&format!("supply-chain.{kind}.1"), body, json!({}));
    let pieces = |count: i64| json!({ "value": count, "scale": 0, "unit": "H87" });
    let when =
        json!({ "place": { "name": "宁波工厂" }, "at": { "time": "2026-01-05T00:00:00.000Z", "zone": "+08:00" } });
    for number in ["LED", "TL.1"] {
        sign(
            "product-defined",
            json!({ "number": number, "name": { "zh": "台灯" }, "unit": "H87" }),
        );
    }
    let [parts, lamps] = ["2026/11-A", "批次7"].map(|number| here.subject("lot", number));
    let body = json!({ "number": "2026/11-A", "product": here.subject("product", "LED"), "quantity": pieces(900), "origin": "KR" });
    let founding = sign("lot-made", with(body, when.clone()));
    let output = json!({ "number": "批次7", "product": here.subject("product", "TL.1"), "quantity": pieces(500) });
    sign(
        "processed",
        with(
            json!({ "inputs": [{ "lot": parts, "quantity": pieces(500) }], "outputs": [output] }),
            when,
        ),
    );
    let series = json!({ "count": 500, "range": { "prefix": "SN", "first": 1, "digits": 4 } });
    sign("series-made", json!({ "lot": lamps, "series": series }));

    let file = export(&here, "批次7");
    assert_eq!(take_file(&here, &file, json!({})), Value::Null);
    assert_eq!(changes(&take_file(&there, &file, json!({}))), [2, 2, 500, 0]);
    let reached = impact(&there, "2026/11-A");
    let view = lot(&there, "2026/11-A");
    assert_eq!(
        json!([view["origin"], view["place"]["name"], view["left"]]),
        json!(["KR", "宁波工厂", pieces(400)])
    );
    let copy = &reached["lots"][1];
    assert_eq!(
        json!([copy["goods"]["number"], copy["goods"]["article"], copy["series"]]),
        json!(["批次7", "TL.1", [series]])
    );

    sign(
        "corrected",
        json!({ "about": parts, "record": founding, "reason": "remeasured", "quantity": pieces(800), "note": "Counted" }),
    );
    assert_eq!(
        changes(&take_file(&there, &export(&here, "批次7"), json!({}))),
        [0, 0, 0, 1]
    );
    assert_eq!(made_and_left(&there, "2026/11-A"), [800, 300]);
}

#[test]
fn product_takes_the_name_that_any_of_its_lots_states() {
    let ilmd = json!({ "ilmd": { "cbvmda:descriptionShort": "Linen" } });
    let events = [
        made(1, amount(CLOTH, "A", 1)),
        with(made(2, amount(CLOTH, "B", 1)), ilmd),
    ];
    let line = take(&firm(), &events)["lines"][0].take();
    assert_eq!(json!([line["kind"], line["product"]]), json!(["product", "Linen"]));
}

#[test]
fn event_with_ten_thousand_serials_is_one_series() {
    let firm = firm();
    let units = json!({ "epcList": lamps(1..=10_000), "ilmd": { "cbvmda:lotNumber": "BIG" } });
    assert_eq!(
        changes(&take(&firm, &[event(1, "ADD", "commissioning", units)])),
        [1, 1, 10_000, 0]
    );
    let series = impact(&firm, "BIG")["lots"][0]["series"].clone();
    assert_eq!(
        series,
        json!([{ "count": 10_000, "range": { "prefix": "", "first": 1, "digits": 1 } }])
    );
}

#[test]
fn light_desktop_makes_goods_from_events() {
    let network = TestNetwork::new(1);
    let firm = network.join("Lamps", "CN", "manufacturer");
    name_weber(&firm);
    assert_eq!(changes(&take(&firm, &factory_events())), [3, 3, 12, 0]);
    firm.wait_until_sent();
    let trace = json!({ "call": "epc", "id": firm.subject("lot", "L1") });
    firm.wait_until(&trace, "the events are listed", |page| page["total"] == 8);
    assert_factory_reach(&firm);
    assert_eq!(changes(&take(&firm, &factory_events())), [0; 4]);
}

fn corpus_files(folder: &std::path::Path, found: &mut Vec<std::path::PathBuf>) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        match path.extension().and_then(|ending| ending.to_str()) {
            None if path.is_dir() => corpus_files(&path, found),
            Some("json" | "jsonld" | "xml") => found.push(path),
            _ => {}
        }
    }
}

/// The files that are refused, with the path and code of their first error. Their publisher marks the first 17 as
/// invalid. The last three are queries, which hold no events.
const REFUSED: [(&str, &str); 20] = [
    ("Combination_of_events_with_missing_mandatory_fields", "/action member"),
    ("Combination_of_multiple_invalid_fields", "/bizStep biz-step"),
    (
        "Combination_of_non_standard_bizStep_and_disposition",
        "/bizStep biz-step",
    ),
    ("EPCISDocument_without_context", "/@context member"),
    (
        "ObjectEvent_with_ilmd_field_without_namespace",
        "/ilmd/materialType known-member",
    ),
    ("ObjectEvent_with_invalid_action", "/action action"),
    ("ObjectEvent_with_invalid_certificationInfo", "/certificationInfo/0 uri"),
    ("ObjectEvent_with_invalid_eventTime_format", "/eventTime date-time"),
    ("ObjectEvent_with_non_standard_bizStep", "/bizStep biz-step"),
    (
        "ObjectEvent_with_non_standard_bizStep_in_second_event",
        "/bizStep biz-step",
    ),
    ("ObjectEvent_with_non_standard_disposition", "/disposition disposition"),
    ("ObjectEvent_with_quantity_as_text", "/quantityList/0/quantity number"),
    (
        "ObjectEvent_with_unknown_field_in_quantityList",
        "/quantityList/0/weight known-member",
    ),
    ("ObjectEvent_without_action_and_eventTime", "/eventTime member"),
    ("ObjectEvent_without_identifier_list", "/epcList goods"),
    ("QueryDocument_with_invalid_action", "/action action"),
    ("QueryDocument_with_invalid_eventType", "/type event-type"),
    ("Query_with_invalid_values", "/type document-type"),
    ("Query_with_unknown_parameter", "/type document-type"),
    ("SimpleEventQuery", "/type document-type"),
];

/// The path and code of a file's first error.
fn refusal(firm: &Machine, file: &[u8]) -> Option<String> {
    let preview = firm.call(preview_call(file, json!({})));
    let mut refused = preview["report"]["refused"].as_array().unwrap().iter();
    let first = refused.find(|one| !matches!(text(&one["code"]), "shared.already-exists" | "import.epcis.whole"))?;
    let code = text(&first["code"]).trim_start_matches("import.epcis.");
    Some(format!("{} {code}", text(&first["field"])))
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn corpus_imports_as_previewed_and_only_once() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let firm = firm();
    let mut files = Vec::new();
    corpus_files(&std::path::Path::new(&corpus).join("epcis"), &mut files);
    files.sort();
    let options = json!({ "defaults": { "origin": "DE" } });
    let mut taken = 0;
    let mut refused = Vec::new();
    let mut outcomes = BTreeMap::<String, u32>::new();
    for path in &files {
        let file = std::fs::read(path).unwrap();
        if let Some(reason) = refusal(&firm, &file) {
            refused.push((path.file_stem().unwrap().to_str().unwrap(), reason));
            continue;
        }
        let goods = take_file(&firm, &file, options.clone());
        for line in goods["lines"].as_array().into_iter().flatten() {
            let outcome = ["kind", "state", "code"].map(|name| text(&line[name])).join(" ");
            assert!(line["state"] != "skipped" || line["reason"] != line["code"], "{line}");
            *outcomes.entry(outcome).or_default() += 1;
        }
        let again = firm.call(preview_call(&file, options.clone()));
        assert_eq!(
            changes(&again["report"]["goods"]),
            [0; 4],
            "{}: {again}",
            path.display()
        );
        taken += 1;
    }
    println!("{taken} of {} files: {outcomes:#?}", files.len());
    refused.sort();
    assert_eq!(refused, REFUSED.map(|(name, reason)| (name, reason.to_owned())));
    assert!(taken == 102 && outcomes.keys().any(|outcome| outcome.starts_with("lot new")));
}
