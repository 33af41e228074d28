//! Papers for customs at the terminal: on files of others, and on a declaration of the sample company.

use super::{Folder, json, keys, sealroad};
use serde_json::{Value, json};
use std::path::Path;

/// The findings, each with exactly what scripts rely on.
fn findings(report: &Value) -> &Vec<Value> {
    let findings = report["findings"].as_array().unwrap();
    for finding in findings {
        assert_eq!(keys(finding), ["check", "field", "of", "reason", "records"]);
        assert!(!finding["reason"].as_str().unwrap().is_empty(), "{finding}");
    }
    findings
}

/// Lets the sample's exporter declare its container once more under a regime, as it is drawn but for a change; gives what its filings
/// begin with. The new one is called as its regime.
fn declared(data: &str, regime: &str, change: impl Fn(&mut Value)) -> String {
    let app = app::App::open(app::Options {
        data: Some(data.into()),
    })
    .unwrap();
    let ask = |request: Value| {
        app.call(request.clone())
            .unwrap_or_else(|error| panic!("{request}: {error}"))
    };
    let session = ask(json!({ "call": "load-sample" }));
    let exporter = session["party"].as_str().unwrap();
    let shipment = format!("shipment:{exporter}:JL-0117");
    let mut drawn = ask(json!({ "call": "filing-draft", "shipment": shipment, "regime": regime }));
    drawn["body"]["number"] = json!(regime);
    change(&mut drawn["body"]["declaration"]);
    let payloads = [json!({ "kind": "customs.filed.1", "body": drawn["body"] })];
    let review = ask(json!({ "call": "review", "payloads": payloads, "private": [drawn["private"]] }));
    ask(json!({ "call": "sign", "review": review["review"], "draft": null }));
    format!("filing:{exporter}")
}

#[test]
fn what_is_exported_for_chinas_customs_is_valid_under_the_published_schema() {
    let Some(corpus) = std::env::var_os("SEALROAD_CORPUS") else {
        println!("SEALROAD_CORPUS is not set: no export was held against the schema");
        return;
    };
    let path = Path::new(&corpus).join("china-ceb/xsd/海关跨境出口业务节点报文定义202205.xsd");
    let text = std::fs::read_to_string(&path).unwrap();
    let schema = uppsala::parse(text.trim_start_matches('\u{feff}')).unwrap();
    let schema = uppsala::XsdValidator::from_schema_with_base_path(&schema, Some(&path)).unwrap();
    let in_ten_digits = |declaration: &mut Value| {
        for line in declaration["lines"].as_array_mut().unwrap() {
            line["tariff"] = json!("6302319900");
        }
    };
    // The second is the sample's own.
    for (number, mode) in [("cn9610", "9610"), ("XR-0117", "9710"), ("cn9810", "9810")] {
        let folder = Folder::new();
        let data = folder.at("data");
        let filings = declared(&data, &format!("cn{mode}"), in_ten_digits);
        let (filing, out) = (format!("{filings}:{number}"), folder.at(mode));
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
fn a_filing_is_checked_and_written_for_chinas_customs() {
    let folder = Folder::new();
    let (data, out) = (folder.at("data"), folder.at("out"));
    let filing = declared(&data, "cn9710", |declaration| {
        declaration["gross_grams"] = json!(414_000)
    }) + ":cn9710";
    let checked = sealroad(&["customs", "check", &filing, "--data", &data, "--json"]);
    assert_eq!(checked.status.code(), Some(1), "{checked:?}");
    let report = json(&checked);
    let contradicted = |finding: &Value| {
        // The declaration, and what was packed.
        let records = finding["records"].as_array().unwrap().len();
        finding["check"] == "mass" && finding["field"] == "declaration.gross" && records == 2
    };
    assert!(findings(&report).iter().any(contradicted), "{report:#}");
    let unknown = sealroad(&["customs", "check", &format!("{filing}-9"), "--data", &data, "--json"]);
    assert_eq!(unknown.status.code(), Some(2), "{unknown:?}");

    let export: &[&str] = &["ceb", "export", &filing, "--out", &out, "--data", &data];
    assert_eq!(sealroad(export).status.code(), Some(1));
    let form = Path::new(&out).join("particulars.json");
    let mut particulars: Value = serde_json::from_slice(&std::fs::read(&form).unwrap()).unwrap();
    particulars["exchange"] = json!("DXPENT0000012345");
    particulars["carrier"] = json!({ "name": "陕西邮政", "number": "6101980XYZ" });
    std::fs::write(&form, particulars.to_string()).unwrap();
    let form = form.display().to_string();
    let written = sealroad(&[export, &["--particulars", form.as_str()][..]].concat());
    // The list still wants ten digits of the tariff.
    assert_eq!(written.status.code(), Some(1), "{written:?}");
    assert!(String::from_utf8_lossy(&written.stderr).contains("declaration.lines.0.tariff"));
    let files = ["CEB303-RB-2041-unsigned.xml", "CEB505-ES400117-unsigned.xml"].map(|name| format!("{out}/{name}"));
    let read_back = sealroad(&["customs", "check", &files[0], &files[1], "--json"]);
    assert_eq!(read_back.status.code(), Some(0), "{read_back:?}");
    assert_eq!(json(&read_back), json!({ "findings": [] }));
}

#[test]
fn chinas_own_samples_are_read_and_what_they_get_wrong_is_found() {
    let folder = Folder::new();
    let other = folder.at("letter.txt");
    std::fs::write(&other, "Dear customs").unwrap();
    assert_eq!(sealroad(&["customs", "check", &other, "--json"]).status.code(), Some(2));
    let Some(corpus) = std::env::var_os("SEALROAD_CORPUS") else {
        println!("SEALROAD_CORPUS is not set: no sample messages were checked");
        return;
    };
    let samples = Path::new(&corpus).join("china-ceb/samples");
    for (name, wrong) in [
        ("export/CEB303Message.xml", 0),
        ("export/CEB603Message.xml", 10),
        ("import/CEB311Message.xml", 6),
        ("import/CEB621Message.xml", 20),
    ] {
        let file = samples.join(name).display().to_string();
        let checked = sealroad(&["customs", "check", &file, "--json"]);
        let report = json(&checked);
        let found = findings(&report);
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
fn tariff_numbers_are_found_by_words() {
    let found = sealroad(&["customs", "tariff", "cotton", "bed", "linen", "--json"]);
    assert_eq!(found.status.code(), Some(0), "{found:?}");
    let lines = json(&found);
    assert!(lines[0]["code"].as_str().unwrap().starts_with("6302"), "{lines:#}");
    assert_eq!(sealroad(&["customs", "tariff", "qqqqzzzz"]).status.code(), Some(1));
}
