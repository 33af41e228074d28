//! Tests that all verifiers accept the evidence that was stored when a rule set was frozen.

use crate::{VerifyCase, verify_in_python, verify_in_rust, verify_in_typescript, without_checks};
use std::fs;
use test_support::TempFolder;

fn extract(set: u32) -> TempFolder {
    let folder = TempFolder::new("frozen-evidence");
    let archive = fs::File::open(format!(
        "{}/fixtures/released/set-{set}.zip",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap();
    zip::ZipArchive::new(archive).unwrap().extract(folder.path()).unwrap();
    folder
}

fn assert_verdict(folder: &TempFolder, files: &[&str], verdict: &str) {
    let mut cases = Vec::new();
    let mut reports = Vec::new();
    for name in files {
        let file = folder.join(name);
        let anchor = file.with_file_name("anchor.json");
        let report = verify_in_rust(&fs::read(&file).unwrap(), Some(&fs::read(&anchor).unwrap()), None);
        assert_eq!(report["verdict"], verdict, "{name}");
        reports.push(report);
        cases.push(VerifyCase {
            file,
            anchor: Some(anchor),
            not_before: None,
        });
    }
    assert_eq!(verify_in_typescript(&cases), reports);
    assert_eq!(verify_in_python(&cases), without_checks(&reports));
}

#[test]
fn evidence_of_each_set_is_accepted() {
    let files = ["full.json", "public.json", "customer.json", "story/evidence.json"];
    for set in 2..=6 {
        assert_verdict(&extract(set), &files, "accepted");
    }
}

#[test]
fn widened_scope_in_a_table_of_mandates_is_refused() {
    let folder = extract(4);
    let evidence = fs::read_to_string(folder.join("full.json")).unwrap();
    let (rows, scopes) = evidence.split_once(r#""scopes":"#).unwrap();
    let widened = scopes.replacen("logistics.*", "*", 1);
    fs::write(folder.join("forged.json"), format!(r#"{rows}"scopes":{widened}"#)).unwrap();
    assert_verdict(&folder, &["forged.json"], "refused");
}
