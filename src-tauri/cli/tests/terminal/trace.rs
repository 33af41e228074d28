//! Tests `sealroad trace` and `sealroad recall`.

use super::{TempFolder, sealroad, sealroad_command, stdout_json};
use serde_json::json;

#[test]
fn a_lot_is_traced_and_its_recall_listed_by_number_and_signed_only_with_the_passphrase() {
    let folder = TempFolder::new();
    let (data, file) = (folder.path_of("data"), folder.path_of("in.csv"));
    for (kind, text) in [
        ("products", "SKU,Name,Unit\n007,Lamp,pcs\n"),
        (
            "lots",
            "Lot,SKU,Quantity,Date,Origin,Place\n批次7,007,500,2025-03-04,CN,Ningbo\n",
        ),
    ] {
        std::fs::write(&file, text).unwrap();
        let mut command = sealroad_command(&["import", &file, "--as", kind, "--data", &data]);
        let imported = command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap();
        assert!(imported.status.success(), "{imported:?}");
    }
    let run = |arguments: &[&str]| sealroad(&[arguments, &["--data", &data]].concat());
    let node = stdout_json(&run(&["trace", "批次7", "--json"]))["nodes"][0].take();
    let facts = json!([node["firm"]["name"]["en"], node["country"], node["day"]]);
    assert_eq!(facts, json!(["My firm", "CN", "2025-03-04"]));
    let subject = node["row"]["subject"].as_str().unwrap();
    for scope in [subject, "007", "--site=ningbo", "--to=2025-03-04"] {
        let impact = stdout_json(&run(&["recall", scope, "--dry-run", "--json"]));
        assert_eq!(impact["holders"][0]["totals"][0]["quantity"]["value"], 500, "{scope}");
    }
    let text = String::from_utf8(run(&["recall", "批次7", "--dry-run"]).stdout).unwrap();
    assert!(text.contains("批次7  Lamp  500 pcs  In stock"), "{text}");
    assert_eq!(run(&["recall", "批次8", "--dry-run"]).status.code(), Some(2));

    let list = folder.path_of("holders.xlsx");
    let recall = [
        "recall",
        "批次7",
        "--risk=fire",
        "--reason=It melts",
        "--list",
        &list,
        "--json",
    ];
    assert!(!run(&recall).status.success());
    let mut command = sealroad_command(&[&recall[..], &["--data", &data]].concat());
    let page = stdout_json(&command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap());
    assert_eq!(page["summary"]["terms"]["reason"], json!({ "en": "It melts" }));
    assert!(std::fs::read(&list).unwrap().starts_with(b"PK"));
    assert_eq!(
        stdout_json(&run(&["trace", "批次7", "--json"]))["nodes"][0]["row"]["recalled"],
        true
    );
}
