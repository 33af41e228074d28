//! Tests `sealroad trace` and `sealroad recall`.

use super::{sealroad, sealroad_command, set_up, stdout_json};
use serde_json::json;
use test_support::TempFolder;

#[test]
fn a_lot_is_traced_and_its_recall_listed_by_number_and_signed_only_with_the_passphrase() {
    let folder = TempFolder::new("trace");
    let data = folder.path_of("data");
    let file = folder.path_of("in.csv");
    set_up(&data);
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
    let mut command = sealroad_command(&[&recall[..], &["--data", &data]].concat());
    assert!(
        !command
            .env_remove("SEALROAD_PASSPHRASE")
            .output()
            .unwrap()
            .status
            .success()
    );
    let page = stdout_json(&command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap());
    assert_eq!(page["summary"]["terms"]["reason"], json!({ "en": "It melts" }));
    assert!(std::fs::read(&list).unwrap().starts_with(b"PK"));
    assert_eq!(
        stdout_json(&run(&["trace", "批次7", "--json"]))["nodes"][0]["row"]["recalled"],
        true
    );
}

#[test]
fn letters_are_written_with_a_recall_and_again_without_signing_another() {
    let folder = TempFolder::new("trace");
    let [data, file, letters, again, nowhere] =
        ["data", "in.csv", "letters.zip", "again.zip", "missing/letters.zip"].map(|name| folder.path_of(name));
    let run = |arguments: &[&str], code: i32| {
        let mut command = sealroad_command(&[arguments, &["--data", &data]].concat());
        let output = command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        output
    };
    set_up(&data);
    for (kind, text) in [
        ("products", "SKU,Name,Unit\n007,Lamp,pcs\n008,Shade,pcs\n"),
        (
            "lots",
            "Lot,SKU,Quantity,Date,Origin,Place\nL7,007,500,2025-03-04,CN,Ningbo\nL8,008,5,2025-03-04,CN,Ningbo\n",
        ),
        ("partners", "Number,Name,Country\nC1,Müller/Söhne,DE\nC2,宁波商行,CN\n"),
        (
            "shipments",
            "Shipment,Shipper,Consignee,From,To,Mode\nS1,My firm,C1,CNNBO,DEHAM,sea\nS2,My firm,C2,CNNBO,CNSHA,road\n",
        ),
        (
            "packing",
            "Shipment,Carton No,Cartons,SKU,Quantity\nS1,1,1,007,320\nS2,1,1,007,70\n",
        ),
    ] {
        std::fs::write(&file, text).unwrap();
        run(&["import", &file, "--as", kind], 0);
    }
    run(&["recall", "L7", "--risk=fire", "--letters", &nowhere], 2);
    let page = stdout_json(&run(
        &["recall", "L7", "--risk=fire", "--letters", &letters, "--json"],
        0,
    ));
    let number = page["summary"]["number"].as_str().unwrap();
    assert!(
        number.ends_with("-01"),
        "the mistyped path signed a recall before {number}"
    );
    let repeated = run(&["recall", "L7", "--risk=fire"], 2);
    assert!(String::from_utf8_lossy(&repeated.stderr).contains(number));
    run(&["recall", "--case", number, "--letters", &again], 0);
    for path in [&letters, &again] {
        // The archive is not compressed.
        let archive = String::from_utf8_lossy(&std::fs::read(path).unwrap()).into_owned();
        assert_eq!(archive.matches("%PDF-").count(), 2);
        for customer in ["Müller-Söhne", "宁波商行"] {
            assert!(
                archive.contains(&format!("recall-{number}-{customer}.pdf")),
                "{customer}"
            );
        }
    }
    let unsold = run(&["recall", "L8", "--risk=fire", "--letters", &again, "--json"], 0);
    assert!(
        stdout_json(&unsold)["summary"]["number"]
            .as_str()
            .unwrap()
            .ends_with("-02")
    );
    assert!(
        String::from_utf8_lossy(&unsold.stderr).contains("no letters"),
        "{unsold:?}"
    );
}

#[test]
fn a_recall_names_other_lots_of_its_number_and_takes_answers_about_similar_ones() {
    let folder = TempFolder::new("trace");
    let data = folder.path_of("data");
    let file = folder.path_of("in.csv");
    let run = |arguments: &[&str]| {
        let output = sealroad(&[arguments, &["--data", &data]].concat());
        assert!(output.status.success(), "{output:?}");
        output
    };
    set_up(&data);
    std::fs::write(&file, "SKU,Name,Unit\n007,Lamp,pcs\n008,Shade,pcs\n").unwrap();
    run(&["import", &file, "--as", "products"]);
    let rows = ["L7,007", "L7,008", "L-7,007"].map(|lot| format!("{lot},5,2025-03-04,CN,Ningbo\n"));
    std::fs::write(&file, format!("Lot,SKU,Quantity,Date,Origin,Place\n{}", rows.concat())).unwrap();
    run(&["import", &file, "--as", "lots"]);
    let signed = run(&["recall", "L7", "--risk=fire", "--json"]);
    assert!(String::from_utf8_lossy(&signed.stderr).contains("008 from My firm"));
    let page = stdout_json(&signed);
    let number = page["summary"]["number"].as_str().unwrap();
    for (answer, expected) in [("--exclude", [0, 1]), ("--ask-again", [1, 1]), ("--include", [0, 2])] {
        let page = stdout_json(&run(&["recall", "--case", number, answer, "L-7", "--json"]));
        let counts = ["gaps", "lots"].map(|name| page["holdings"][name].as_array().unwrap().len());
        assert_eq!(counts, expected, "{answer}");
    }
}
