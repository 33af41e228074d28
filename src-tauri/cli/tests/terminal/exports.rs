//! Tests for whom `sealroad export` writes a file, and what that says of a lot's making.

use super::{sealroad_command, set_up};
use test_support::TempFolder;

#[test]
fn a_counted_lot_is_exported_for_the_public_without_a_making() {
    let folder = TempFolder::new("exports");
    let data = folder.path_of("data");
    set_up(&data);
    let run = |arguments: &[&str]| {
        let mut command = sealroad_command(&[arguments, &["--data", &data]].concat());
        let output = command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap();
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    let file = folder.path_of("file.csv");
    for (kind, text) in [
        ("products", "SKU,Name,Unit\nLAMP,Desk lamp,pcs\n"),
        ("lots", "Lot,SKU,Quantity,Origin\nL1,LAMP,500,CN\n"),
    ] {
        std::fs::write(&file, text).unwrap();
        run(&["import", &file, "--as", kind]);
    }
    let lot = format!("lot:{}:L1", run(&["network", "party"]).trim());
    let out = folder.path_of("out.json");
    let export = |options: &[&str]| {
        let printed = run(&[&["export", "--subject", &lot, "--out", &out], options].concat());
        let content: serde_json::Value = serde_json::from_slice(&std::fs::read(&out).unwrap()).unwrap();
        (printed, content)
    };
    let (printed, evidence) = export(&[]);
    assert!(printed.contains("is for anybody"), "{printed}");
    let goods = &evidence["statement"]["facts"]["goods"][0];
    assert_eq!(goods["origin"], "CN", "{evidence}");
    assert!(goods["at"].is_null() && goods["locode"].is_null(), "{goods}");
    for (audience, has_quantity) in [("public", false), ("full", true)] {
        let (printed, document) = export(&["--as", "epcis", "--for", audience]);
        assert_eq!(printed.contains("withholds nothing"), has_quantity, "{printed}");
        let event = &document["epcisBody"]["eventList"][0];
        assert_eq!([&event["action"], &event["bizStep"]], ["OBSERVE", "stock_taking"]);
        assert!(event["readPoint"].is_null(), "{event}");
        assert_eq!(event["quantityList"][0]["quantity"] == 500, has_quantity, "{event}");
    }
}
