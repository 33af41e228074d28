//! Tests `sealroad import` of orders and `sealroad export --table`.

use super::{sealroad, sealroad_command, set_up, stdout_json};
use test_support::TempFolder;

#[test]
fn orders_are_imported_and_exported_without_the_passphrase() {
    let folder = TempFolder::new("tables");
    let data = folder.path_of("data");
    set_up(&data);
    let file = folder.path_of("in.csv");
    let out = folder.path_of("out.csv");
    let import = |kind: &str, text: &str| {
        std::fs::write(&file, text).unwrap();
        let mut command = sealroad_command(&["import", &file, "--as", kind, "--json", "--data", &data]);
        if kind == "orders" {
            command.args([
                "--set",
                "currency=EUR",
                "--set",
                "incoterm=EXW",
                "--set",
                "due=2090-06-30",
            ]);
        }
        command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap()
    };
    assert!(import("products", "SKU,Name,Unit\n007,Lamp,pcs\n").status.success());
    let orders = import(
        "orders",
        "Order,Customer,SKU,Qty,Price\nA,Weber,007,3,2.5\nB,Lux,008,1,1\n",
    );
    assert_eq!(
        (orders.status.code(), &stdout_json(&orders)["accepted"]),
        (Some(1), &1.into())
    );
    let export = |out: &str| sealroad(&["export", "--table", "orders", "--out", out, "--data", &data]);
    let exported = export(&out);
    assert!(exported.status.success(), "{exported:?}");
    let text = std::fs::read_to_string(&out).unwrap();
    assert!(
        text.contains("\"Weber\"") && text.contains("\"007\",\"Lamp\",3,\"pcs\",2.50,7.50,,7.50,\"EUR\""),
        "{text}"
    );
    assert_eq!(text.lines().count(), 2);
    assert_eq!(export(&folder.path_of("out.pdf")).status.code(), Some(2));
}

#[test]
fn a_status_sheet_is_imported_and_a_conflict_needs_overwrite() {
    let folder = TempFolder::new("tables");
    let data = folder.path_of("data");
    set_up(&data);
    let file = folder.path_of("in.csv");
    let import = |kind: &str, text: &str, flag: &str| {
        std::fs::write(&file, text).unwrap();
        let mut command = sealroad_command(&["import", &file, "--as", kind, flag, "--data", &data]);
        command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap()
    };
    let plan = "Shipment,Shipper,Consignee,From,To,Mode,Goods,Pkgs\nS1,Maker,Shop,Xi'an,Duisburg,rail,Lamps,40\n";
    assert!(import("shipments", plan, "--json").status.success());
    let sheet = |time: &str| format!("Shipment,Event,Station,Time\nS1,Arrived,Dostyk,2025-03-05 {time}\n");
    for (time, flag, code, outcome) in [
        ("08:00", "--json", 0, "new"),
        ("08:00", "--json", 0, "repeats"),
        ("11:00", "--json", 1, "conflicts"),
        ("11:00", "--overwrite", 0, ""),
        ("11:00", "--json", 0, "repeats"),
    ] {
        let output = import("events", &sheet(time), flag);
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        assert!(
            outcome.is_empty() || stdout_json(&output)["status"][outcome] == 1,
            "{output:?}"
        );
    }
}

#[test]
fn confirmed_only_holds_a_file_until_its_reading_is_confirmed() {
    let folder = TempFolder::new("readings");
    let data = folder.path_of("data");
    set_up(&data);
    let file = folder.path_of("in.csv");
    let import = |row: &str, flag: &str| {
        std::fs::write(&file, format!("SKU,Name,Unit\n{row}\n")).unwrap();
        let mut command = sealroad_command(&["import", &file, "--as", "products", "--json", flag, "--data", &data]);
        command.env("SEALROAD_PASSPHRASE", "correct horse").output().unwrap()
    };
    let held = import("007,Lamp,pcs", "--confirmed-only");
    assert_eq!(held.status.code(), Some(1));
    assert_eq!(stdout_json(&held)["accepted"], 0);
    assert_eq!(stdout_json(&held)["reading"]["new"], 3);
    // A script may parse both streams as one, and its log must not collect cells.
    let scripted = import("009,Shade,pcs", "--strict");
    assert!(scripted.status.success() && scripted.stderr.is_empty(), "{scripted:?}");
    assert!(!stdout_json(&scripted)["reading"].to_string().contains("Shade"));
    assert!(import("008,Bulb,pcs", "--confirm").status.success());
    assert_eq!(stdout_json(&import("007,Lamp,pcs", "--confirmed-only"))["accepted"], 1);
}
