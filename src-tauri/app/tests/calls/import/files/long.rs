//! Tests sheets of several sections, the reuse of a preview's plan, and the limit on listed problems.

use super::documents::{assert_accepted, own, run, with_products};
use super::run::{import, preview};
use crate::testing::{TestFolder, app_with_firm, call_ok};
use ::import::files::plan::survey::SECTION_ROWS;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

/// The row and code of each problem of a list, without the rows that only fill the sheet.
fn problems(list: &Value) -> Vec<(u64, &str)> {
    let all = list.as_array().unwrap().iter();
    let all = all.filter(|one| !one["id"].as_str().unwrap().starts_with("FILL"));
    all.map(|one| (one["row"].as_u64().unwrap(), one["code"].as_str().unwrap()))
        .collect()
}

/// Rows that are refused for their empty cells, which is quicker than signing them.
fn filler() -> String {
    (0..SECTION_ROWS).map(|i| format!("FILL{i}\n")).collect()
}

#[test]
fn shipments_a_section_apart_are_read_together() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let text = format!(
        "Shipment No.,Consignor,Consignee,From,To,Mode,Container\n\
         S-1,Maker,Shop,Xi'an,Duisburg,Rail,CSQU3054383\nS-2,Maker,Shop,Xi'an,Duisburg,Rail,\n{}\
         S-1,Maker,Shop,Xi'an,Duisburg,Rail,MSKU9070323\nS-2,Maker,Other,Xi'an,Hamburg,Rail,\n\
         S-3,MAKER,Store,Xi'an,Duisburg,Rail,\n",
        filler()
    );
    let seen = preview(&app, "s.csv", text.as_bytes(), Some("shipments"));
    let after = SECTION_ROWS as u64 + 4;
    assert_eq!(problems(&seen["report"]["doubtful"]), []);
    assert_eq!(
        problems(&seen["report"]["refused"]),
        [(after + 1, "shared.already-exists")]
    );
    let containers = &seen["values"]["rows"][0]["values"]["container"]["value"];
    assert_eq!(containers, "CSQU3054383, MSKU9070323");
    assert_eq!(seen["values"]["partners"].as_array().unwrap().len(), 3);
    let done = import(&app, &seen, json!([]));
    assert_eq!(
        (&done["state"], &done["report"]["accepted"]),
        (&json!("done"), &json!(3))
    );
    assert_eq!(done["report"]["refused"], seen["report"]["refused"]);
    let again = preview(&app, "s.csv", text.as_bytes(), Some("shipments"));
    assert_eq!(again["values"]["unchanged"], 3);
}

#[test]
fn products_a_section_apart_share_their_name_and_gtin() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let text = format!(
        "SKU,Handle,Name,Unit,EAN\nA-1,cup,Cup,pcs,4006381333931\n{}A-2,cup,,pcs,4006381333931\n",
        filler()
    );
    let seen = preview(&app, "p.csv", text.as_bytes(), Some("products"));
    let rows = [2, SECTION_ROWS as u64 + 3];
    assert_eq!(
        problems(&seen["report"]["refused"]),
        rows.map(|row| (row, "import.gtin-twice"))
    );
    let text = text.replacen("4006381333931", "", 1);
    let seen = preview(&app, "p.csv", text.as_bytes(), Some("products"));
    assert_eq!(seen["values"]["rows"][1]["values"]["name.en"]["value"], "Cup");
}

#[test]
fn import_is_planned_again_if_the_ledger_changed_after_its_preview() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let first = preview(&app, "a.csv", b"SKU,Name,Unit\n1,Cup,pcs\n", None);
    let second = preview(&app, "b.csv", b"SKU,Name,Unit\n1,Mug,pcs\n", None);
    assert_eq!(second["values"]["new"], 1);
    assert_eq!(import(&app, &first, json!([]))["report"]["accepted"], 1);
    let report = &import(&app, &second, json!([]))["report"];
    assert_eq!((&report["accepted"], &report["refused"]), (&json!(1), &json!([])));
    assert_eq!(report["notes"][0]["code"], "import.rows-amended");
}

#[test]
fn problems_beyond_the_limit_are_counted_and_hide_no_other_kind() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let text = "SKU,Name,Unit\n1,A,xx\n2,B,xx\n3,C,xx\n4,D,xx\n5,,xx\n6,F,pcs\n";
    let request = json!({ "call": "import-preview", "name": "p.csv", "file": STANDARD.encode(text),
        "options": { "max_problems": 2 } });
    let seen = call_ok(&app, request);
    let unit = "import.unit-unknown";
    for report in [&seen["report"], &import(&app, &seen, json!([]))["report"]] {
        assert_eq!(
            problems(&report["refused"]),
            [(2, unit), (3, unit), (6, "import.missing"), (6, unit)]
        );
        assert_eq!(report["unlisted_refused"], json!([{ "codes": [unit], "rows": 2 }]));
        assert_eq!(report["accepted"], 1);
    }
}

/// Prints the CPU time of each batch, which means something only if the test runs alone.
#[test]
#[ignore = "long"]
fn four_batches_of_orders_are_packed_from_one_lot() {
    let cpu_ticks = || -> u64 {
        let stat = std::fs::read_to_string("/proc/self/stat").unwrap();
        stat.split(' ')
            .skip(13)
            .take(2)
            .map(|ticks| ticks.parse::<u64>().unwrap())
            .sum()
    };
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(
        &app,
        "lots",
        "Lot,SKU,Qty,Production date\nB,007,12001,2024-02-01\n",
        json!({}),
    );
    for batch in 0..4 {
        let numbers = || batch * 300..(batch + 1) * 300;
        let orders: String = numbers()
            .map(|number| format!("A{number},Shop {number},007,10,EXW\n"))
            .collect();
        let cartons: String = numbers().map(|number| format!("A{number},007,1,10\n")).collect();
        run(
            &app,
            "orders",
            &format!("Order No,Customer,SKU,Qty,Incoterm\n{orders}"),
            json!({}),
        );
        let before = cpu_ticks();
        assert_accepted(
            &run(
                &app,
                "packing",
                &format!("Order No,Item No.,CTNS,Qty\n{cartons}"),
                json!({}),
            ),
            300,
        );
        eprintln!("batch {batch}: {} ticks", cpu_ticks() - before);
    }
    let lot = call_ok(&app, json!({ "call": "open", "subject": own(&app, "lot", "B") }));
    assert_eq!(lot["view"]["left"]["value"], 1);
}
