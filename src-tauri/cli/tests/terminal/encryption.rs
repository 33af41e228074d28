//! Tests what a thief finds in a firm's files, what the token alone can do, and what is left after a loss.

use super::{PASSPHRASE, Server, sealroad_command, stdout_json};
use base::convert::encode_base64;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use test_support::TempFolder;

/// A firm, a product, a partner, two streets, a consumer, a price, an account, a note, a document and a carrier's remark.
const MARKS: [&str; 11] = [
    "Okapiwerke",
    "Quastenflosser",
    "Xylophonbau",
    "Zebrafinkenweg",
    "Wiedehopfallee",
    "Eulalia",
    "987654",
    "DE89370400440532013000",
    "Murmeltiertag",
    "Schnabeltier",
    "Pinguinkolonie",
];
const SHEETS: [(&str, &str); 6] = [
    ("products", "SKU,Name,Unit\nP1,Quastenflosser,pcs\n"),
    ("partners", "Name,Country,Address\nXylophonbau,DE,Zebrafinkenweg 7\n"),
    ("lots", "Lot,SKU,Quantity,Origin,Made\nL1,P1,10,CN,2019-01-10\n"),
    (
        "orders",
        "Order No,Customer,SKU,Qty,Price,Currency,Incoterm,Delivery date\nO1,Xylophonbau,P1,1,987654,EUR,EXW,2031-01-10\n",
    ),
    (
        "shipments",
        "Shipment,Shipper,Consignee,From,To,Mode\nS1,Okapiwerke,Xylophonbau,CNSHA,DEHAM,sea\n",
    ),
    (
        "shop-orders",
        "Name,Financial Status,Fulfillment Status,Created at,Currency,Subtotal,Shipping,Taxes,Total,Lineitem quantity,\
         Lineitem name,Lineitem price,Lineitem sku,Shipping Name,Shipping Address1,Shipping City,Shipping Zip,\
         Shipping Country\n\
         #1,paid,unfulfilled,2025-03-01,EUR,10,0,0,10,1,Lamp,10,P1,Eulalia Roth,Wiedehopfallee 1,Ulm,89073,DE\n",
    ),
];

/// A computer with a data folder, a folder for temporary files and a backup drive, and apart from it the files that are
/// imported.
struct Computer {
    disk: TempFolder,
    files: TempFolder,
}

impl Computer {
    fn new() -> Self {
        let disk = TempFolder::new("disk");
        std::fs::create_dir(disk.join("tmp")).unwrap();
        let files = TempFolder::new("files");
        Self { disk, files }
    }

    fn command(&self, line: &str) -> Command {
        let data = self.disk.path_of("data");
        let mut command = sealroad_command(&Vec::from_iter(line.split(' ').chain(["--data", &data])));
        command.env("TMPDIR", self.disk.join("tmp"));
        command.current_dir(self.files.path());
        command
    }

    #[track_caller]
    fn run(&self, line: &str) -> Output {
        let output = self.command(line).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
        output
    }

    #[track_caller]
    fn import(&self, (kind, sheet): (&str, &str)) {
        std::fs::write(self.files.join("sheet.csv"), sheet).unwrap();
        self.run(&format!("import sheet.csv --as {kind}"));
    }

    fn serve(&self) -> Server {
        Server::spawn(&mut self.command("serve"))
    }

    fn backups(&self) -> Vec<PathBuf> {
        let entries = std::fs::read_dir(self.disk.join("data/backups")).unwrap();
        entries.map(|entry| entry.unwrap().path()).collect()
    }
}

fn call(server: &Server, request: &Value) -> Value {
    let response = server.post(&server.address, &server.token, &request.to_string());
    serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
}

#[track_caller]
fn call_ok(server: &Server, request: &Value) -> Value {
    let reply = call(server, request);
    assert!(reply["code"].is_null(), "{request}: {reply}");
    reply
}

/// The request that signs a new bank account.
fn sign_account(server: &Server) -> Value {
    let account = json!({ "holder": "Okapiwerke", "bank": "Bank", "number": MARKS[7], "currency": "EUR" });
    let review = call_ok(server, &json!({ "call": "bank-account-review", "account": account }));
    json!({ "call": "sign", "review": review["review"], "draft": null })
}

/// Each mark in a file below `path`, with that file.
fn marks_in(path: &Path) -> Vec<(&'static str, PathBuf)> {
    if let Ok(entries) = std::fs::read_dir(path) {
        return entries.flat_map(|entry| marks_in(&entry.unwrap().path())).collect();
    }
    // A running program may have deleted it.
    let bytes = std::fs::read(path).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes).to_lowercase();
    let found = MARKS.into_iter().filter(|mark| text.contains(&mark.to_lowercase()));
    found.map(|mark| (mark, path.to_path_buf())).collect()
}

/// Enters the other marks by calls and through a watched folder.
fn work_at(computer: &Computer, server: &Server) {
    let mut sign = sign_account(server);
    sign["unlock_with"] = json!(PASSPHRASE);
    call_ok(server, &sign);
    let party = call_ok(server, &json!({ "call": "session" }))["party"].take();
    let subject = format!("product:{}:P1", party.as_str().unwrap());
    let file = encode_base64(b"%PDF-1.4 Schnabeltier");
    let attach =
        json!({ "call": "document-attach", "name": "Schnabeltier.pdf", "media_type": "application/pdf", "file": file });
    let attached = [call_ok(server, &attach)["id"].take()];
    let note = json!({ "call": "note-add", "subject": subject, "text": "Murmeltiertag", "attached": attached, "shared": false });
    call_ok(server, &note);
    std::fs::create_dir(computer.files.join("feed")).unwrap();
    computer.run("feeds watch feed");
    let statuses = "Shipment,Event,Station,Time,Remark\nS1,Departed,CNSHA,2025-03-02T10:00:00Z,Pinguinkolonie\n";
    std::fs::write(computer.files.join("feed/statuses.csv"), statuses).unwrap();
    computer.run("feeds check");
    let found = call_ok(server, &json!({ "call": "search", "text": "Xylophonbau", "limit": 5 }));
    assert!(found.to_string().contains("Xylophonbau"));
    call_ok(server, &json!({ "call": "home" }));
    call_ok(
        server,
        &json!({ "call": "set-daily-backup", "folder": computer.disk.join("drive") }),
    );
    computer.run("backup");
}

#[test]
fn no_file_shows_what_was_entered_while_running_after_a_kill_or_after_an_update() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country DE");
    SHEETS.into_iter().for_each(|sheet| computer.import(sheet));
    let server = computer.serve();
    work_at(&computer, &server);
    assert!(
        !marks_in(computer.files.path()).is_empty(),
        "the search finds plain text"
    );
    assert_eq!(marks_in(computer.disk.path()), [], "while it runs");
    drop(server);
    assert_eq!(marks_in(computer.disk.path()), [], "after a kill");

    let format = computer.disk.join("data/format.json");
    let mut earlier: Value = serde_json::from_slice(&std::fs::read(&format).unwrap()).unwrap();
    earlier["version"] = json!("0.0.1");
    std::fs::write(&format, earlier.to_string()).unwrap();
    computer.run("export --table orders --out orders.csv");
    assert!(
        computer
            .disk
            .join("data/backups/before-update-1.sealroad-backup")
            .exists()
    );
    assert_eq!(marks_in(computer.disk.path()), [], "after an update");
    let exported = std::fs::read_to_string(computer.files.join("orders.csv")).unwrap();
    assert!(exported.contains("Xylophonbau"), "{exported}");
}

#[test]
fn no_firm_is_founded_or_read_without_a_passphrase() {
    let computer = Computer::new();
    std::fs::write(computer.files.join("p.csv"), SHEETS[0].1).unwrap();
    let without = |line: &str| {
        let output = computer
            .command(line)
            .env_remove("SEALROAD_PASSPHRASE")
            .output()
            .unwrap();
        assert_eq!(output.status.code(), Some(2), "{line}: {output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("SEALROAD_PASSPHRASE"));
    };
    without("set-up --name Okapiwerke --country DE");
    without("network seat --name Bern --address 127.0.0.1:4747");
    assert!(!computer.disk.join("data/keys.sealed").exists());
    computer.run("set-up --name Okapiwerke --country DE");
    for line in [
        "import p.csv --as products",
        "export --table products --out p.csv",
        "backup",
        "fsck",
        "status",
    ] {
        without(line);
    }
}

#[test]
fn the_token_alone_changes_no_key_kit_or_bank_account() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country DE");
    let server = computer.serve();
    let key = ledger::SecretKey::from_seed(&[3; 32]).public();
    let grant = format!("keys grant {key} --label x --kind *");
    let refused = computer.command(&grant).env_remove("SEALROAD_PASSPHRASE").output();
    assert_eq!(refused.unwrap().status.code(), Some(2));
    assert_eq!(stdout_json(&computer.run("keys show --json"))["keys"], json!([]));
    computer.run(&grant);

    let kit = json!({ "call": "kit-make", "to": computer.files.path(), "language": "en" });
    for mut request in [sign_account(&server), kit] {
        assert_eq!(call(&server, &request)["code"], "passphrase-needed");
        request["unlock_with"] = json!("wrong horse");
        assert_eq!(call(&server, &request)["code"], "node.wrong-passphrase");
        request["unlock_with"] = json!(PASSPHRASE);
        call_ok(&server, &request);
    }
    let invite = json!({ "call": "colleague-invite", "role": "all" });
    assert_eq!(call(&server, &invite)["code"], "passphrase-needed");
}

#[test]
fn the_first_command_leaves_a_backup_that_restores_and_mends_the_key_file() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country DE");
    // Without the backup of the founding, the import is the day's first command.
    std::fs::remove_dir_all(computer.backups().remove(0)).unwrap();
    computer.import(SHEETS[0]);
    computer.import(SHEETS[1]);
    let backups = computer.backups();
    assert_eq!(backups.len(), 1, "{backups:?}");
    let successor = Computer::new();
    successor.run(&format!(
        "restore {} --only-whole --nothing-later",
        backups[0].display()
    ));
    successor.import(SHEETS[2]);

    let keys = computer.disk.join("data/keys.sealed");
    let sound = std::fs::read_to_string(&keys).unwrap();
    let flipped = sound.replace(r#""sealed": ""#, r#""sealed": "00"#);
    for damaged in [flipped, "\0".repeat(512)] {
        std::fs::write(&keys, damaged).unwrap();
        assert_eq!(computer.command("status").output().unwrap().status.code(), Some(2));
        computer.run("repair");
        assert_eq!(stdout_json(&computer.run("fsck --json"))["clean"], true);
    }
    computer.import(SHEETS[2]);
}

#[test]
fn a_missing_drive_is_reported_and_the_data_folder_stands_in() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country Germany");
    let drive = computer.disk.join("drive");
    call_ok(
        &computer.serve(),
        &json!({ "call": "set-daily-backup", "folder": drive }),
    );
    assert_eq!(computer.backups().len(), 0);
    std::fs::remove_dir_all(&drive).unwrap();
    std::fs::write(computer.files.join("p.csv"), SHEETS[0].1).unwrap();
    let output = computer.run("import p.csv --as products");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("daily backup"),
        "{output:?}"
    );
    assert_eq!(computer.backups().len(), 1);
}

#[test]
fn a_new_passphrase_opens_a_backup_at_once_and_the_former_opens_none_in_the_data_folder() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country DE");
    computer.import(SHEETS[0]);
    let drive = computer.disk.join("drive");
    let server = computer.serve();
    call_ok(&server, &json!({ "call": "set-daily-backup", "folder": drive }));
    call_ok(&server, &json!({ "call": "backup" }));
    call_ok(
        &server,
        &json!({ "call": "passphrase-change", "current": PASSPHRASE, "passphrase": "another horse" }),
    );
    drop(server);
    let own = computer.backups().remove(0);
    let restore = Computer::new().command(&format!("restore {}", own.display())).output();
    assert_eq!(restore.unwrap().status.code(), Some(2));

    std::fs::remove_dir_all(own).unwrap();
    std::fs::remove_file(computer.disk.join("data/keys.sealed")).unwrap();
    let mut repair = computer.command(&format!("repair --from {}", drive.display()));
    let repaired = repair.env("SEALROAD_PASSPHRASE", "another horse").output().unwrap();
    assert!(repaired.status.success(), "{repaired:?}");
}

#[test]
fn serve_offers_the_repair_of_a_bad_sector_that_keeps_the_ledger_from_opening() {
    let computer = Computer::new();
    computer.run("set-up --name Okapiwerke --country DE");
    computer.import(SHEETS[0]);
    let ledger = computer.disk.join("data/ledger.db");
    let mut bytes = std::fs::read(&ledger).unwrap();
    bytes.iter_mut().rev().take(512).for_each(|byte| *byte = 0);
    std::fs::write(&ledger, bytes).unwrap();
    let server = computer.serve();
    assert_eq!(call(&server, &json!({ "call": "home" }))["code"], "node.damaged");
    assert_eq!(call_ok(&server, &json!({ "call": "repair" }))["clean"], true);
    computer.import(SHEETS[2]);
}
