//! Tests `sealroad erase` and `sealroad erasures` on an imported partner.

use super::{sealroad, set_up, stdout_json};
use test_support::TempFolder;

#[test]
fn erase_shows_first_and_destroys_only_when_confirmed() {
    let folder = TempFolder::new("erasure");
    let data = folder.path_of("data");
    let file = folder.path_of("sheet.csv");
    let sheet = "Shipment;Shipper;Consignee;From;To;Mode;Remarks\nS1;My firm;Ottilie Quandt;CNSHG;DEHAM;sea;Call Ottilie Quandt\n";
    std::fs::write(&file, sheet).unwrap();
    let run = |arguments: &[&str]| sealroad(&[arguments, &["--data", &data]].concat());
    set_up(&data);
    let imported = run(&["import", &file, "--as", "shipments"]);
    assert!(imported.status.success(), "{imported:?}");
    let holds_name = || {
        let count = |file: &str, sql: &str| -> u32 {
            let database = super::open_database(std::path::Path::new(&data).join(file));
            database.query_row(sql, [], |row| row.get(0)).unwrap()
        };
        let in_store = count("desk.db", "SELECT count(*) FROM desk WHERE value LIKE '%quandt%'");
        in_store + count("views.db", "SELECT count(*) FROM rows WHERE name LIKE '%quandt%'") > 0
    };
    let shown = String::from_utf8(run(&["erase", "Ottilie Quandt"]).stdout).unwrap();
    assert!(
        shown.contains("Also destroyed: S1") && shown.contains("--yes"),
        "{shown}"
    );
    assert!(holds_name());
    assert_eq!(run(&["erase", "Nobody", "--yes"]).status.code(), Some(2));
    let erased = run(&["erase", "Ottilie Quandt", "--yes"]);
    assert!(erased.status.success() && !holds_name(), "{erased:?}");
    let erasures = stdout_json(&run(&["erasures", "--json"]));
    assert_eq!(erasures[0]["fields"], 2, "{erasures:#}");
}

#[test]
fn email_address_spares_a_contact_of_the_same_name() {
    let folder = TempFolder::new("erasure");
    let data = folder.path_of("data");
    let file = folder.path_of("sheet.csv");
    let sheet = "Number,Name,Country,Contact,Email\nK1,Nova,DE,Li,a@nova.example\nK1,Nova,DE,Li,b@nova.example\n";
    set_up(&data);
    std::fs::write(&file, sheet).unwrap();
    assert!(
        sealroad(&["import", &file, "--as", "partners", "--data", &data])
            .status
            .success()
    );
    let erase = |more: &[&str]| sealroad(&[&["erase", "K1", "--contact", "Li", "--data", &data], more].concat());
    assert_eq!(erase(&["--email", "c@nova.example", "--yes"]).status.code(), Some(2));
    assert!(erase(&["--email", "A@nova.example", "--yes"]).status.success());
    let left = stdout_json(&erase(&["--json"]))["values"].to_string();
    assert!(left.contains("b@nova") && !left.contains("a@nova"), "{left}");
}
