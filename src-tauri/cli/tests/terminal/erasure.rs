//! Tests `sealroad erase` and `sealroad erasures` on an imported partner.

use super::{sealroad, set_up, stdout_json};
use std::path::{Path, PathBuf};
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
            let database = super::open_database(Path::new(&data).join(file));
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

/// A firm with the private customer `K1`, whose name and street are sealed texts of the shipment `S-1`.
fn firm_with_customer(folder: &TempFolder) -> String {
    let data = folder.path_of("data");
    set_up(&data);
    let partners = "Number;Name;Country;Address\nK1;Ottilie Quandt;DE;Zinnoberweg 77\n";
    let shipments = "Shipment;Shipper;Consignee;From;To;Mode;Customer reference;Carrier\n\
        S-1;My firm;Ottilie Quandt;CNSHG;Zinnoberweg 77;road;Ottilie Quandt;Quittenbaum\n";
    for (kind, sheet) in [("partners", partners), ("shipments", shipments)] {
        let file = folder.path_of("sheet.csv");
        std::fs::write(&file, sheet).unwrap();
        let imported = sealroad(&["import", &file, "--as", kind, "--data", &data]);
        assert!(imported.status.success(), "{imported:?}");
    }
    data
}

fn shown_shipment(data: &str) -> String {
    String::from_utf8(sealroad(&["show", "S-1", "--json", "--data", data]).stdout).unwrap()
}

#[test]
fn sealed_texts_are_erased_by_default() {
    let folder = TempFolder::new("erasure");
    let data = firm_with_customer(&folder);
    assert!(shown_shipment(&data).contains("Zinnoberweg"));
    let preview = String::from_utf8(sealroad(&["erase", "K1", "--data", &data]).stdout).unwrap();
    assert!(
        preview.contains("Also destroyed: S-1") && !preview.contains("Stays"),
        "{preview}"
    );
    assert!(sealroad(&["erase", "K1", "--yes", "--data", &data]).status.success());
    let shown = shown_shipment(&data);
    assert!(!shown.contains("Zinnoberweg") && !shown.contains("Quandt"), "{shown}");
    assert!(shown.contains("Shanghai"), "{shown}");
}

/// Adds so many MiB to the local store, and returns its file.
fn enlarge_store(data: &str, mib: u64) -> PathBuf {
    let store = Path::new(data).join("desk.db");
    let fill = format!(
        "WITH RECURSIVE numbers(n) AS (VALUES(1) UNION ALL SELECT n + 1 FROM numbers WHERE n < {mib} * 32)
         INSERT INTO desk SELECT 'filler', n, json_quote(hex(zeroblob(16384))), 0 FROM numbers"
    );
    super::open_database(&store).execute_batch(&fill).unwrap();
    store
}

fn product_sheet(folder: &TempFolder) -> String {
    let file = folder.path_of("products.csv");
    std::fs::write(&file, "SKU,Name,Unit\n007,Lamp,pcs\n").unwrap();
    file
}

fn assert_finished(data: &str, mib: u64) {
    let count = |space: &str| -> u32 {
        let store = super::open_database(Path::new(data).join("desk.db"));
        let sql = "SELECT count(*) FROM desk WHERE space = ?1";
        store.query_row(sql, [space], |row| row.get(0)).unwrap()
    };
    assert_eq!([count("erasure-receipts"), count("erasures-unfinished")], [1, 0]);
    assert_eq!(u64::from(count("filler")), mib * 32);
    assert!(!shown_shipment(data).contains("Zinnoberweg"));
}

/// The most memory that a running process has had, in MiB.
fn peak_mib(process: u32) -> Option<u64> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.trim_end_matches("kB").trim().parse::<u64>().ok()? >> 10)
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
fn erasure_of_a_large_store_survives_a_kill_and_needs_less_memory_than_the_store() {
    const STORE_MIB: u64 = 250;
    let folder = TempFolder::new("erasure");
    let data = firm_with_customer(&folder);
    let store = enlarge_store(&data, STORE_MIB);
    let start = |arguments: &[&str]| {
        let mut command = super::sealroad_command(&[arguments, &["--data", &data]].concat());
        command.stdout(std::process::Stdio::null()).spawn().unwrap()
    };
    let pause = || std::thread::sleep(std::time::Duration::from_millis(2));

    let copy = store.with_added_extension("scrubbing");
    let mut killed = start(&["erase", "K1", "--yes"]);
    while !std::fs::metadata(&copy).is_ok_and(|file| file.len() > 1 << 20) {
        assert!(killed.try_wait().unwrap().is_none(), "it ended without a copy");
        pause();
    }
    killed.kill().unwrap();
    killed.wait().unwrap();
    let left = String::from_utf8_lossy(&std::fs::read(&copy).unwrap()).into_owned();
    assert!(!left.contains("filler") && !left.contains("SQLite"), "it is plain");

    // Any command that signs finishes the erasure first.
    let mut resumed = start(&["import", &product_sheet(&folder), "--as", "products"]);
    let mut peak = 0;
    while resumed.try_wait().unwrap().is_none() {
        peak = peak.max(peak_mib(resumed.id()).unwrap_or(0));
        pause();
    }
    assert!((1..STORE_MIB).contains(&peak), "{peak} MiB");
    assert!(!copy.exists());
    assert_finished(&data, STORE_MIB);
}

#[test]
#[ignore = "needs mount namespaces"]
fn erasure_on_a_full_disk_loses_nothing_and_is_finished_later() {
    const STORE_MIB: u64 = 20;
    // There is no room for the copy, or none for writing it back.
    for free_mib in [STORE_MIB / 2, STORE_MIB * 3 / 2] {
        let folder = TempFolder::new("erasure");
        let data = firm_with_customer(&folder);
        enlarge_store(&data, STORE_MIB);
        let script = format!(
            "mkdir disk && mount -t tmpfs -o size=$(($(du -sm data | cut -f1) + {free_mib}))m none disk && \
             mv data disk && $0 erase K1 --yes --data disk/data; cp -r disk/data data"
        );
        let mut command = std::process::Command::new("unshare");
        command.args(["-rm", "sh", "-c", &script, env!("CARGO_BIN_EXE_sealroad")]);
        command.env("SEALROAD_PASSPHRASE", super::PASSPHRASE).env("LC_ALL", "C");
        let output = command.current_dir(&folder.0).output().unwrap();
        assert!(
            String::from_utf8_lossy(&output.stderr).contains("Free up space"),
            "{output:?}"
        );
        assert!(!Path::new(&data).join("desk.db.scrubbing").exists());
        let later = sealroad(&["import", &product_sheet(&folder), "--as", "products", "--data", &data]);
        assert!(later.status.success(), "{later:?}");
        assert_finished(&data, STORE_MIB);
    }
}
