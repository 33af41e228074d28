//! Tests `sealroad passport check`, `connect`, `sync`, `status` and `disconnect`.

use super::{sealroad, set_up, stdout_json};
use test_support::TempFolder;
use test_support::mock_store::{MockStore, SECRET};

#[test]
fn exit_codes_tell_a_script_whether_its_pages_are_online() {
    let store = MockStore::start();
    let url = store.base_url();
    let folder = TempFolder::new("website");
    let [data, sheet, site, secret] = ["data", "in.csv", "site", "secret"].map(|name| folder.path_of(name));
    let run = |words: &[&str], code: i32| {
        let output = sealroad(&[words, &["--data", data.as_str(), "--log-level", "trace"][..]].concat());
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        let log = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(!log.contains(SECRET) && !log.contains("X-Amz"), "{log}");
        output
    };
    let rows = "Article number,Name,Unit,GTIN\nP1,Lamp,pcs,6901234567892\nP2,Shade,pcs,4006381333931\n";
    std::fs::write(&sheet, rows).unwrap();
    set_up(&data);
    run(&["import", &sheet, "--as", "products"], 0);
    run(&["passport", "publish", "P1", "--base-url", &url, "--out", &site], 0);
    run(&["passport", "check"], 1);
    let page = "01/06901234567892/index.html";
    store.insert(page, &std::fs::read_to_string(format!("{site}/{page}")).unwrap());
    assert_eq!(
        stdout_json(&run(&["passport", "check", "--json"], 0))[0]["state"],
        "online"
    );

    std::fs::write(&secret, format!("{SECRET}\r\n")).unwrap();
    let bucket = ["passport", "connect", "--endpoint", &url, "--bucket", "pages"];
    let key = ["--access-key", "MOCK", "--secret-file", &secret];
    run(&[&bucket[..], &key[..]].concat(), 0);
    store.set_down(true);
    run(&["passport", "sync", "P2", "--wait", "0"], 1);
    run(&["passport", "status"], 1);
    store.set_down(false);
    assert_eq!(stdout_json(&run(&["passport", "sync", "--json"], 0))["online"], 2);
    run(&["passport", "disconnect"], 0);
    run(&["passport", "sync"], 2);
    assert!(store.file("01/04006381333931/index.html").unwrap().contains("Shade"));
}
