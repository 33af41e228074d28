//! Tests the customs CLI commands on third-party files and on a declaration of the sample company.

use super::{object_keys, sealroad, stdout_json};
use serde_json::{Value, json};
use std::path::Path;
use test_support::TempFolder;

/// Returns the findings, asserting that each has exactly the members that scripts rely on.
fn checked_findings(report: &Value) -> &Vec<Value> {
    let findings = report["findings"].as_array().unwrap();
    for finding in findings {
        assert_eq!(object_keys(finding), ["check", "field", "of", "reason", "records"]);
        assert!(!finding["reason"].as_str().unwrap().is_empty(), "{finding}");
    }
    findings
}

/// Files a modified draft declaration for the sample exporter's container and returns the subject prefix of its
/// filings. The new filing's number is the regime.
fn file_declaration(data: &str, regime: &str, change: impl Fn(&mut Value)) -> String {
    let app = app::App::open(app::Options {
        data: Some(data.into()),
    })
    .unwrap();
    let call = |request: Value| {
        app.call(request.clone())
            .unwrap_or_else(|error| panic!("{request}: {error}"))
    };
    let session = call(json!({ "call": "load-sample" }));
    let exporter = session["party"].as_str().unwrap();
    let shipment = format!("shipment:{exporter}:JL-0117");
    let mut draft = call(json!({ "call": "filing-draft", "shipment": shipment, "regime": regime }));
    draft["body"]["number"] = json!(regime);
    change(&mut draft["body"]["declaration"]);
    let payloads = [json!({ "kind": "customs.filed.1", "body": draft["body"] })];
    let review = call(json!({ "call": "review", "payloads": payloads, "private": [draft["private"]] }));
    call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    format!("filing:{exporter}")
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn ceb_export_validates_against_published_schema() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let path = Path::new(&corpus).join("china-ceb/xsd/海关跨境出口业务节点报文定义202205.xsd");
    let text = std::fs::read_to_string(&path).unwrap();
    let schema = uppsala::parse(text.trim_start_matches('\u{feff}')).unwrap();
    let schema = uppsala::XsdValidator::from_schema_with_base_path(&schema, Some(&path)).unwrap();
    let in_ten_digits = |declaration: &mut Value| {
        for line in declaration["lines"].as_array_mut().unwrap() {
            line["tariff"] = json!("6302319900");
        }
    };
    // The second filing is the sample's own.
    for (number, mode) in [("cn9610", "9610"), ("XR-0117", "9710"), ("cn9810", "9810")] {
        let folder = TempFolder::new("customs");
        let data = folder.path_of("data");
        let filings = file_declaration(&data, &format!("cn{mode}"), in_ten_digits);
        let filing = format!("{filings}:{number}");
        let out = folder.path_of(mode);
        let written = sealroad(&["ceb", "export", &filing, "--out", &out, "--data", &data]);
        assert_eq!(written.status.code(), Some(0), "{written:?}");
        let messages = ["303-RB-2041", "505-ES400117", &format!("603-{number}")]
            .map(|name| std::fs::read_to_string(format!("{out}/CEB{name}-unsigned.xml")).unwrap());
        for message in &messages {
            let errors = schema.validate(&uppsala::parse(message).unwrap());
            assert!(errors.is_empty(), "{errors:?}\n{message}");
        }
        assert!(messages[2].contains(&format!("tradeMode>{mode}<")), "{}", messages[2]);
    }
}

#[test]
fn filing_is_checked_and_exported_as_ceb() {
    let folder = TempFolder::new("customs");
    let data = folder.path_of("data");
    let out = folder.path_of("out");
    let filing = file_declaration(&data, "cn9710", |declaration| {
        declaration["gross_grams"] = json!(414_000)
    }) + ":cn9710";
    let checked = sealroad(&["customs", "check", &filing, "--data", &data, "--json"]);
    assert_eq!(checked.status.code(), Some(1), "{checked:?}");
    let report = stdout_json(&checked);
    let contradicted = |finding: &Value| {
        // The declaration and the packing record.
        let records = finding["records"].as_array().unwrap().len();
        finding["check"] == "mass" && finding["field"] == "declaration.gross" && records == 2
    };
    assert!(checked_findings(&report).iter().any(contradicted), "{report:#}");
    let unknown = sealroad(&["customs", "check", &format!("{filing}-9"), "--data", &data, "--json"]);
    assert_eq!(unknown.status.code(), Some(2), "{unknown:?}");

    for (name, start) in [("form.pdf", "%PDF"), ("form.xlsx", "PK")] {
        let file = folder.path_of(name);
        let written = sealroad(&["customs", "form", &filing, "--out", &file, "--data", &data]);
        assert_eq!(written.status.code(), Some(0), "{written:?}");
        assert!(std::fs::read(&file).unwrap().starts_with(start.as_bytes()), "{name}");
    }

    let export: &[&str] = &["ceb", "export", &filing, "--out", &out, "--data", &data];
    assert_eq!(sealroad(export).status.code(), Some(1));
    let form = Path::new(&out).join("particulars.json");
    let mut particulars: Value = serde_json::from_slice(&std::fs::read(&form).unwrap()).unwrap();
    particulars["exchange"] = json!("DXPENT0000012345");
    particulars["carrier"] = json!({ "name": "陕西邮政", "number": "6101980XYZ" });
    std::fs::write(&form, particulars.to_string()).unwrap();
    let form = form.display().to_string();
    let written = sealroad(&[export, &["--particulars", form.as_str()][..]].concat());
    // The goods list still needs a ten-digit tariff code.
    assert_eq!(written.status.code(), Some(1), "{written:?}");
    assert!(String::from_utf8_lossy(&written.stderr).contains("declaration.lines.0.tariff"));
    let files = ["CEB303-RB-2041-unsigned.xml", "CEB505-ES400117-unsigned.xml"].map(|name| format!("{out}/{name}"));
    let read_back = sealroad(&["customs", "check", &files[0], &files[1], "--json"]);
    assert_eq!(read_back.status.code(), Some(0), "{read_back:?}");
    assert_eq!(stdout_json(&read_back), json!({ "findings": [] }));
}

#[test]
fn check_rejects_file_that_is_no_customs_message() {
    let folder = TempFolder::new("customs");
    let other = folder.path_of("letter.txt");
    std::fs::write(&other, "Dear customs").unwrap();
    assert_eq!(sealroad(&["customs", "check", &other, "--json"]).status.code(), Some(2));
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn finds_errors_in_official_ceb_samples() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let samples = Path::new(&corpus).join("china-ceb/samples");
    for (name, wrong) in [
        ("export/CEB303Message.xml", 0),
        ("export/CEB603Message.xml", 10),
        ("import/CEB311Message.xml", 6),
        ("import/CEB621Message.xml", 20),
    ] {
        let file = samples.join(name).display().to_string();
        let checked = sealroad(&["customs", "check", &file, "--json"]);
        let report = stdout_json(&checked);
        let found = checked_findings(&report);
        assert_eq!(
            checked.status.code(),
            Some(i32::from(!found.is_empty())),
            "{name}: {report:#}"
        );
        let multiplied = found.iter().filter(|finding| {
            let field = finding["field"].as_str().unwrap();
            finding["check"] == "arithmetic" && field.contains(".lines.") && field.ends_with(".total")
        });
        assert_eq!(multiplied.count(), wrong, "{name}");
    }
}

#[test]
fn finds_tariff_codes_by_keywords() {
    let found = sealroad(&["customs", "tariff", "cotton", "bed", "linen", "--json"]);
    assert_eq!(found.status.code(), Some(0), "{found:?}");
    let lines = stdout_json(&found);
    assert!(lines[0]["code"].as_str().unwrap().starts_with("6302"), "{lines:#}");
    assert_eq!(sealroad(&["customs", "tariff", "qqqqzzzz"]).status.code(), Some(1));
}

#[test]
fn wco_file_receipts_and_rules_pass_through_the_commands() {
    let folder = TempFolder::new("customs");
    let data = folder.path_of("data");
    let filings = file_declaration(&data, "eu-h1", |_| ());
    let run = |args: &[&str]| sealroad(&[&["customs"], args, &["--data", &data]].concat());
    let succeeds = |args: &[&str]| {
        let output = run(args);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
        output
    };
    let filing = format!("{filings}:eu-h1");
    let xml = folder.path_of("h1.xml");
    let pack = folder.path_of("pack.json");
    succeeds(&["data", &filing, "--as", "wco", "--out", &xml]);
    succeeds(&["rules", "--out", &pack]);
    let lacks_office = |args: &[&str]| {
        let report = stdout_json(&run(args));
        (checked_findings(&report).iter()).any(|finding| finding["field"] == "elements.office")
    };
    assert!(lacks_office(&["check", &xml, "--json", "--complete", "--rules", &pack]));
    assert!(lacks_office(&["check", &filing, "--json", "--complete"]));
    assert!(!lacks_office(&["check", &xml, "--json"]));
    assert_eq!(stdout_json(&succeeds(&["rules", "--import", &pack]))["custom"], true);
    assert_eq!(stdout_json(&succeeds(&["rules", "--reset"]))["custom"], false);

    let receipt = folder.path_of("receipt.xml");
    let text = "<CEB604Message><InventoryReturn><copNo>XR-0117</copNo><returnStatus>100</returnStatus>\
        <returnTime>20261201090000000</returnTime></InventoryReturn></CEB604Message>";
    std::fs::write(&receipt, text).unwrap();
    assert_eq!(stdout_json(&succeeds(&["receipts", &receipt, "--json"]))["added"], 1);
    assert_eq!(run(&["receipts", &format!("{filings}:XR-0117")]).status.code(), Some(1));
    assert_eq!(run(&["receipts", &pack]).status.code(), Some(2));
}
