//! Tests `sealroad feeds`, and DCSA files in `import` and `export`.

use super::{sealroad, stdout_json};
use serde_json::json;
use test_support::TempFolder;

#[test]
fn a_dcsa_file_in_the_watched_folder_is_imported_and_exported_again() {
    let folder = TempFolder::new("feeds");
    let [data, sheet, inbox, out] = ["data", "in.csv", "inbox", "out.json"].map(|name| folder.path_of(name));
    let run = |words: &[&str], code: i32| {
        let output = sealroad(&[words, &["--data", data.as_str()][..]].concat());
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        output
    };
    let rows = "Shipment,Shipper,Consignee,From,To,Mode,Container,Goods,Packages\n\
        S1,Minghui,Weber,CNXIA,DEDUI,rail,CSQU3054383,Lamps,40\n";
    std::fs::write(&sheet, rows).unwrap();
    run(&["import", &sheet, "--as", "shipments"], 0);
    std::fs::create_dir(&inbox).unwrap();
    let put = |container: &str| {
        let event = json!({
            "eventDateTime": "2025-03-01T08:00:00+08:00", "eventLocation": { "UNLocationCode": "CNXIA" },
            "eventClassification": { "eventClassifierCode": "ACT", "transportEventTypeCode": "DEPA" },
            "equipmentDetails": { "equipmentReference": container },
        });
        let path = format!("{inbox}/{container}.json");
        std::fs::write(&path, json!({ "events": [event] }).to_string()).unwrap();
        path
    };
    let file = put("CSQU3054383");
    run(&["feeds", "watch", &inbox], 0);
    assert_eq!(
        stdout_json(&run(&["feeds", "check", "--json"], 0))["files"][0]["run"]["new"],
        1
    );
    assert_eq!(
        stdout_json(&run(&["import", &file, "--as", "events", "--json"], 0))["accepted"],
        0
    );
    put("MSKU9070323");
    run(&["feeds", "check"], 1);

    let party = String::from_utf8(run(&["network", "party"], 0).stdout).unwrap();
    let subject = format!("shipment:{}:S1", party.trim());
    for (format, part) in [("dcsa", "2025-03-01T08:00:00+08:00"), ("efti", "202503010800+0800")] {
        run(&["export", "--subject", &subject, "--as", format, "--out", &out], 0);
        assert!(std::fs::read_to_string(&out).unwrap().contains(part), "{format}");
    }
}
