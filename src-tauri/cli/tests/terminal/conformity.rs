//! Tests `sealroad conformity`.

use super::{sealroad, set_up, stdout_json};
use serde_json::json;
use test_support::TempFolder;

#[test]
fn products_are_checked_against_rules_that_can_be_replaced() {
    let folder = TempFolder::new("conformity");
    let [data, sheet, file] = ["data", "in.csv", "rules.json"].map(|name| folder.path_of(name));
    let run = |words: &[&str], code: i32| {
        let output = sealroad(&[words, &["--data", data.as_str()][..]].concat());
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        output
    };
    std::fs::write(&sheet, "Number,Name,Unit,HS code\nL1,Desk lamp,pcs,940521\n").unwrap();
    set_up(&data);
    run(&["import", &sheet, "--as", "products"], 0);
    let status = || {
        stdout_json(&run(&["conformity", "check", "L1", "--market", "DE", "--json"], 1))["goods"][0]["markets"][0]["status"].take()
    };
    assert_eq!(status(), "not-conforming");
    assert!(String::from_utf8_lossy(&run(&["conformity", "check"], 1).stdout).contains("RoHS"));
    assert_eq!(
        stdout_json(&run(&["conformity", "claims", "L1"], 1))["gaps"][0]["kind"],
        "packaging"
    );
    run(&["conformity", "check", "L2"], 2);

    let mut pack = stdout_json(&run(&["conformity", "rules"], 0));
    pack["rules"] = json!([]);
    std::fs::write(&file, pack.to_string()).unwrap();
    assert_eq!(stdout_json(&run(&["conformity", "rules", "--load", &file], 0)), pack);
    assert_eq!(status(), "not-assessed");
}
