//! Tests that the dangerous goods of a sheet reach the transport papers and the export.

use super::documents::{assert_accepted, assert_repeat_changes_nothing, own, run};
use crate::testing::pdf::read_pages;
use crate::testing::{TestFolder, app_with_firm, call_ok};
use base::convert::decode_base64;
use serde_json::{Value, json};

fn content(file: &Value) -> Vec<u8> {
    decode_base64(file["content"].as_str().unwrap(), "content").unwrap()
}

#[test]
fn a_job_states_the_dangerous_goods_of_all_its_containers() {
    for columns in ["UN No.,IMO class", "UN编号,危险品类别", "UN-Nummer,Gefahrgutklasse"] {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        let sheet = format!(
            "Job No,Shipper,Consignee,From,To,Mode,Container,Goods,Packages,{columns}\n\
             J-1,Foshan Cells,Zeller GmbH,DEHAM,DEDUI,road,TSTU1000019,Batteries,40,UN3480,9\n\
             J-1,Foshan Cells,Zeller GmbH,DEHAM,DEDUI,road,TGHU1234567,Methanol,10,1230,3 (6.1)\n\
             J-2,Foshan Cells,Zeller GmbH,DEHAM,DEDUI,road,,Lamps,10,N/A,-\n"
        );
        assert_accepted(&run(&app, "shipments", &sheet, json!({})), 2);
        let cmr = |job: &str| {
            let shipments = [own(&app, "shipment", job)];
            let request =
                json!({ "call": "transport-paper", "paper": "cmr", "shipments": shipments, "language": "en" });
            read_pages(&content(&call_ok(&app, request)))[0].concat().join(" ")
        };
        let export = json!({ "call": "export", "subject": own(&app, "shipment", "J-1"), "record": null, "as": "efti" });
        for text in [cmr("J-1"), String::from_utf8(content(&call_ok(&app, export))).unwrap()] {
            assert!(
                text.contains("UN 3480, ?, 9") && text.contains("UN 1230, ?, 3 (6.1)"),
                "{text}"
            );
        }
        assert!(!cmr("J-2").contains('?'));
        assert_repeat_changes_nothing(&app, "shipments", &sheet, &json!({}));
    }
}

#[test]
fn exported_products_keep_their_dangerous_goods() {
    let sheet = "SKU,Name,Unit,UN number,Proper shipping name,Hazard class,Packing group\n\
        PRIMER-5,Etch primer,pcs,UN 3469,PAINT,3 (8),II\n";
    for language in ["en", "zh", "de"] {
        let mut text = sheet.to_owned();
        for _ in ["the first firm", "the next firm"] {
            let folder = TestFolder::new();
            let app = app_with_firm(&folder);
            assert_accepted(&run(&app, "products", &text, json!({})), 1);
            let query =
                json!({ "table": "products", "text": "", "chip": "all", "sort": "number", "descending": false });
            let export = json!({ "call": "export-list", "query": query, "format": "csv", "language": language });
            text = String::from_utf8(content(&call_ok(&app, export))).unwrap();
            assert!(
                text.replace(';', ",").replace('"', "").contains("3469,PAINT,3 (8),II"),
                "{text}"
            );
        }
    }
}
