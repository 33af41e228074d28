//! Tests the import of data sheets as manufacturers write them.

use super::data_sheets::{save, value};
use super::passport::solo_firm;
use crate::testing::network::Machine;
use crate::testing::workbooks::xlsx;
use base::convert::encode_base64;
use serde_json::{Value, json};

fn fixture(name: &str) -> Vec<u8> {
    std::fs::read(format!(
        "{}/../../tests/fixtures/import/files/{name}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

fn maker() -> Machine {
    let firm = solo_firm();
    let defined = json!({ "number": "BAT-48", "name": { "en": "City pack" }, "unit": "H87", "hs": "850760" });
    firm.sign("supply-chain.product-defined.1", defined, json!({}));
    save(&firm, "BAT-48", None, &json!({ "template": "battery" }));
    firm
}

fn import(firm: &Machine, file: &[u8], choices: Value) -> Result<Value, Value> {
    let mut request =
        json!({ "call": "data-sheet-import", "subject": "BAT-48", "file": encode_base64(file), "language": "en" });
    if !choices.is_null() {
        request["choices"] = choices;
    }
    firm.app().call(request)
}

fn stored(firm: &Machine, key: &str) -> Value {
    value(firm, "BAT-48", None, key)
}

#[test]
fn the_value_is_the_one_that_the_sheet_shows_for_the_product() {
    let firm = maker();
    let one = |text: &str| xlsx(&[("A", text)]);
    let capacity = |value: u32| format!("Parameter|Value\nRated capacity (Ah)|{value}");
    let mut misread = Vec::new();
    // The file, a key with its value, and what the reply must name as left out.
    for (file, key, expected, left_out) in [
        (fixture("d-unit-in-format.xlsx"), "capacity", "2.6", ""),
        (
            one("No.|Parameter|Unit|Value\n1|Rated capacity|Ah|19"),
            "capacity",
            "19",
            "No.",
        ),
        (fixture("d-two-models.csv"), "capacity", "20", "BAT-36"),
        (fixture("d-min-typ-max.csv"), "voltage", "48", "Min, Max"),
        (
            one("参数|最小值|典型值|最大值|单位\n标称电压|39|47|54|V"),
            "voltage",
            "47",
            "最小值",
        ),
        (
            one("Merkmal|min.|Nennwert|max.\nNennspannung|39|46|54"),
            "voltage",
            "46",
            "max.",
        ),
        (
            one("Parameter|Min|Typ|Max\nMinimum voltage|30||\nNominal voltage|39||54"),
            "voltage_min",
            "30",
            "Nominal voltage",
        ),
        (
            one("Model|Cargo pack|City pack\nRated capacity (Ah)|10|21"),
            "capacity",
            "21",
            "Cargo pack",
        ),
        (
            one("Parameter|Value (mAh)|Remarks\nRated capacity|2700|at 0.2 C"),
            "capacity",
            "2.7",
            "Remarks",
        ),
        (one("Parameter|Value\nRated capacity|2800|mAh"), "capacity", "2.8", ""),
        (
            one("Rated capacity (Ah)|Nominal voltage\n2900~0\" mAh\"|48"),
            "capacity",
            "2.9",
            "",
        ),
        (
            one("Parameter|!!Value|Value\nRated capacity|5|22"),
            "capacity",
            "22",
            "B (Value)",
        ),
        (
            one("Parameter|Value\n!Rated capacity|5\nRated capacity|23\n0|0"),
            "capacity",
            "23",
            "2",
        ),
        (
            xlsx(&[("BAT-36", &capacity(10)), ("BAT-48", &capacity(24))]),
            "capacity",
            "24",
            "BAT-36",
        ),
        (
            xlsx(&[("Cover", "Cell Co."), ("规格书", &capacity(25))]),
            "capacity",
            "25",
            "Cover",
        ),
    ] {
        let reply = import(&firm, &file, Value::Null).unwrap_or_else(|error| error);
        if stored(&firm, key) != expected || !reply["notes"].to_string().contains(left_out) {
            misread.push(format!("{key} is {}, not {expected}: {reply}", stored(&firm, key)));
        }
    }
    assert!(misread.is_empty(), "{}", misread.join("\n"));
    assert_eq!(stored(&firm, "voltage"), "48");
}

#[test]
fn what_the_file_leaves_open_is_asked() {
    let firm = maker();
    let capacity = |value: u32| format!("Parameter|Value\nRated capacity (Ah)|{value}");
    let chinese = encoding_rs::GBK.encode("Parameter,Value\nRated capacity,13\nExtinguishing agent,干粉\n");
    for (file, field, choice, expected) in [
        (
            b"Parameter,Small,Large\nRated capacity,10,11\n".to_vec(),
            "column",
            "Large",
            "11",
        ),
        (
            xlsx(&[("Small", &capacity(10)), ("Large", &capacity(12))]),
            "sheet",
            "Large",
            "12",
        ),
        (chinese.0.into_owned(), "encoding", "GBK", "13"),
        (
            b"Parameter,BAT-36\nRated capacity,14\n".to_vec(),
            "column",
            "BAT-36",
            "14",
        ),
    ] {
        let before = stored(&firm, "capacity");
        let asked = import(&firm, &file, Value::Null).unwrap_err();
        assert_eq!(asked["field"], field, "{asked}");
        assert!(
            asked["values"]["choices"]
                .as_str()
                .unwrap()
                .lines()
                .any(|offered| offered == choice)
        );
        assert_eq!(stored(&firm, "capacity"), before);
        import(&firm, &file, json!({ field: choice })).unwrap();
        assert_eq!(stored(&firm, "capacity"), expected);
    }
}

#[test]
fn a_limit_or_a_number_in_another_unit_is_not_signed() {
    let firm = maker();
    for text in [
        "Parameter|Min\nNominal voltage|39",
        "Parameter|Value\nNominal voltage|0.48~0%",
        "Parameter|Value\nNominal voltage|48~0\" Ah\"",
        "Parameter|Value|Unit\nNominal voltage (V)|3700|mV",
    ] {
        import(&firm, &xlsx(&[("A", text)]), Value::Null).unwrap_err();
        assert_eq!(stored(&firm, "voltage"), Value::Null, "{text}");
    }
}
