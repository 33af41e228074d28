//! Tests `sealroad feeds`, and DCSA files in `import` and `export`.

use super::{sealroad, set_up, stdout_json};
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
    set_up(&data);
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

#[test]
fn a_preset_is_saved_with_its_secrets_and_other_addresses() {
    let folder = TempFolder::new("presets");
    let [data, sheet, secrets] = ["data", "in.csv", "secrets.txt"].map(|name| folder.path_of(name));
    std::fs::write(&sheet, "SKU,Name,Unit\nA1,Lamp,pcs\n").unwrap();
    set_up(&data);
    assert!(
        sealroad(&["import", &sheet, "--as", "products", "--data", &data])
            .status
            .success()
    );
    std::fs::write(&secrets, "\u{feff}client_id = s3cret\r\nclient_secret: s3cret==\r\n").unwrap();
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/events", listener.local_addr().unwrap());
    let add = [
        "feeds",
        "add",
        "Line",
        "--preset",
        "maersk",
        "--url",
        &url,
        "--token-url",
        &url,
        "--json",
        "--data",
        &data,
    ];
    assert!(!sealroad(&add).status.success());
    let page = stdout_json(&sealroad(&[&add[..], &["--secrets-file", &secrets]].concat()));
    let setting = &page["endpoints"][0]["setting"];
    assert_eq!(
        json!([
            setting["url"],
            setting["oauth"]["token_url"],
            setting["oauth"]["id_header"]
        ]),
        json!([url, url, "Consumer-Key"])
    );
    assert!(!page.to_string().contains("s3cret"));
}
