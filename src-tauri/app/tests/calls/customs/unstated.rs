//! Tests that a declaration proposes no transport and no place that nobody has stated.

use crate::import::files::documents::run;
use crate::testing::{TestFolder, app_with_firm, call_ok, sign};
use app::App;
use serde_json::{Value, json};

/// A German firm that has ordered 100 lamps in China.
struct Importer {
    app: App,
    _folder: TestFolder,
}

impl Importer {
    fn buying(terms: &str) -> Self {
        let folder = TestFolder::new();
        let app = app_with_firm(&folder);
        run(&app, "products", "SKU,Name,Unit\nL-1,Lamp,pcs\n", json!({}));
        run(
            &app,
            "partners",
            "Number,Name,Country,Role\nLUX,Lux,CN,supplier\n",
            json!({}),
        );
        let order = format!("Order No,Supplier,Item No,Qty,Price,Currency,Incoterm\nPO-1,Lux,L-1,100,9,EUR,{terms}\n");
        run(&app, "orders", &order, json!({}));
        Self { app, _folder: folder }
    }

    fn subject(&self, subject_type: &str, number: &str) -> String {
        format!("{subject_type}:{}:{number}", self.app.workspace().unwrap().party())
    }

    fn receipt(&self) -> Value {
        let received = json!({ "value": 100, "scale": 0, "unit": "H87" });
        let line = json!({ "product": self.subject("product", "L-1"), "number": "A", "received": received });
        let input = json!({ "order": self.subject("order", "PO-1"), "origin": "CN", "lines": [line] });
        json!({ "call": "review-goods-receipt", "input": input })
    }

    fn receive(&self, receipt: Value) {
        let review = call_ok(&self.app, receipt)["review"].take();
        call_ok(&self.app, json!({ "call": "sign", "review": review, "draft": null }));
        self.app.workspace().unwrap().node.wait_for_views();
    }

    fn plan(&self, number: &str, mode: &str, container: Option<&str>) {
        let order = call_ok(
            &self.app,
            json!({ "call": "open", "subject": self.subject("order", "PO-1") }),
        );
        let from = json!({ "name": "China", "country": "CN" });
        let to = json!({ "name": "Hamburg", "country": "DE", "locode": "DEHAM" });
        let mut body = json!({ "number": number, "consignor": order["view"]["seller"],
            "consignee": { "party": self.app.workspace().unwrap().party() },
            "legs": [{ "from": from, "to": to, "mode": mode }], "orders": [self.subject("order", "PO-1")],
            "cargo": { "description": "PO-1", "packages": 1 } });
        if let Some(container) = container {
            body["container"] = json!(container);
        }
        sign(
            &self.app,
            json!({ "kind": "logistics.shipment-planned.1", "body": body }),
        );
    }

    /// The values of elements of the H1 draft with these entries added; `missing` for one that is asked for.
    fn elements<const N: usize>(&self, shipment: &str, entries: &[(&str, &str)], names: [&str; N]) -> [String; N] {
        let shipment = self.subject("shipment", shipment);
        let request = json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" });
        let mut draft = call_ok(&self.app, request);
        for (name, value) in entries {
            draft["private"]["import_form"][name] = json!(value);
        }
        let request = json!({ "call": "filing-data", "typed": super::filings::typed(&draft) });
        let data = call_ok(&self.app, request);
        names.map(|name| {
            let mut all = data["elements"].as_array().unwrap().iter();
            let element = all.find(|element| element["name"] == name).unwrap();
            let is_asked = element["problem"].is_object() && element["entered"] == true;
            let value = element["value"].as_str().unwrap_or_default();
            if is_asked { "missing" } else { value }.to_owned()
        })
    }

    fn border(&self, shipment: &str) -> [String; 2] {
        self.elements(shipment, &[], ["border_mode", "transport_document_type"])
    }
}

#[test]
fn a_goods_receipt_from_overseas_asks_how_the_goods_came() {
    for (mode, codes) in [("rail", ["2", "N720"]), ("truck", ["3", "N730"])] {
        let importer = Importer::buying("DAP Hamburg");
        let mut receipt = importer.receipt();
        let error = importer.app.call(receipt.clone()).unwrap_err();
        assert_eq!([&error["code"], &error["field"]], ["purchase.mode", "mode"]);
        receipt["input"]["mode"] = json!(mode);
        importer.receive(receipt);
        assert_eq!(importer.border("IN-PO-1-1"), codes);
    }
    let importer = Importer::buying("FOB Ningbo");
    let review = call_ok(&importer.app, importer.receipt()).to_string();
    assert!(review.contains("consequence.purchase-by-sea"), "{review}");
    importer.receive(importer.receipt());
    assert_eq!(importer.border("IN-PO-1-1"), ["1", "N705"]);
}

#[test]
fn our_own_low_value_import_is_no_consumer_s() {
    let importer = Importer::buying("FOB Ningbo");
    importer.receive(importer.receipt());
    let shipment = importer.subject("shipment", "IN-PO-1-1");
    let request = json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h7" });
    assert_eq!(call_ok(&importer.app, request)["private"]["persons"]["consumer"], false);
}

#[test]
fn a_receipt_gives_a_declaration_only_the_packages_that_it_states() {
    for packages in [Value::Null, json!(1), json!(4)] {
        let importer = Importer::buying("FOB Ningbo");
        let mut receipt = importer.receipt();
        receipt["input"]["packages"] = packages.clone();
        importer.receive(receipt);
        let shipment = importer.subject("shipment", "IN-PO-1-1");
        let request = json!({ "call": "filing-draft", "shipment": shipment, "regime": "eu-h1" });
        assert_eq!(
            call_ok(&importer.app, request)["body"]["declaration"]["packages"],
            packages
        );
        let page = call_ok(&importer.app, json!({ "call": "open", "subject": shipment }));
        assert_eq!(page["is_cargo_unknown"] == true, packages.is_null());
    }
}

#[test]
fn the_export_of_a_receipt_s_shipment_names_no_country_as_a_port() {
    let importer = Importer::buying("FOB Ningbo");
    importer.receive(importer.receipt());
    let query = json!({ "table": "shipments", "text": "", "chip": "all", "sort": "number", "descending": false });
    let request = json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" });
    let file = call_ok(&importer.app, request);
    let sheet = base::convert::decode_base64(file["content"].as_str().unwrap(), "file").unwrap();
    let sheet = String::from_utf8(sheet).unwrap();
    assert_eq!(sheet.matches("Germany").count(), 1, "only as the destination: {sheet}");
}

#[test]
fn the_road_leg_that_an_earlier_receipt_has_stored_is_no_border_mode() {
    let importer = Importer::buying("DAP Hamburg");
    for (number, codes, is_unknown) in [
        ("IN-PO-1-1", ["missing", "missing"], json!(true)),
        ("TIR-7", ["3", "N730"], Value::Null),
    ] {
        importer.plan(number, "truck", None);
        assert_eq!(importer.border(number), codes);
        let page = json!({ "call": "open", "subject": importer.subject("shipment", number) });
        assert_eq!(call_ok(&importer.app, page)["is_mode_unknown"], is_unknown);
    }
}

#[test]
fn containers_and_the_place_of_delivery_are_asked_until_they_are_stated() {
    let importer = Importer::buying("FOB");
    importer.plan("S-1", "vessel", None);
    importer.plan("S-2", "vessel", Some("CSQU3054383"));
    importer.plan("S-3", "air", None);
    let name = ["container_indicator"];
    assert_eq!(importer.elements("S-1", &[], name), ["missing"]);
    assert_eq!(importer.elements("S-1", &[(name[0], "0")], name), ["0"]);
    assert_eq!(importer.elements("S-2", &[], name), ["1"]);
    assert_eq!(importer.elements("S-3", &[], name), ["0"]);
    assert_eq!(importer.elements("S-1", &[], ["delivery_place"]), ["missing"]);
}
