//! Tests that what the sixth release stored still opens whole, and that its letters arrive.

use super::fourth_release::STORE_PORT;
use super::stored_values::{assert_calls_repeat, assert_commands_repeat};
use super::third_release::assert_same;
use super::upgrade::{force_rebuild, rule_set_history};
use super::{assert_runs, confirm_clock, extract, open_workspace, read_json, read_text, run, run_json};
use app::App;
use serde_json::{Value, json};
use systems::RuleSet;
use test_support::TempFolder;
use test_support::mock_store::MockStore;

pub const ARCHIVE: &str = "3c59a4466.zip";

/// Serves the letters under way. A connected firm may be open only meanwhile, since it fetches them by itself.
fn serve_letters(scratch: &TempFolder) -> MockStore {
    let store = MockStore::start_at(STORE_PORT);
    for (key, content) in read_json(scratch, "letters.json").as_object().unwrap() {
        store.insert(key, content.as_str().unwrap());
    }
    store
}

fn stored_root(scratch: &TempFolder, folder: &str) -> Value {
    let line = format!("fsck --json --data {folder}");
    let commands = read_json(scratch, "commands.json");
    let command = commands.as_array().unwrap().iter().find(|one| one["arguments"] == line);
    command.unwrap()["output"]["root"].clone()
}

/// Asserts that a folder has the ledger, the attachment and the random serials of `kit`.
pub fn assert_holds_the_kit_firm(scratch: &TempFolder, folder: &str) {
    let run_here = |line: &str| run_json(scratch, &format!("{line} --json --data {folder}"));
    assert_eq!(run_here("fsck")["root"], stored_root(scratch, "kit"), "{folder}");
    let listed = run_here("documents list");
    let mut documents = listed["documents"].as_array().unwrap().iter();
    let report = documents.find(|one| one["name"] == "report.txt").unwrap();
    let [record, place] = ["record", "place"].map(|name| report[name].as_str().unwrap());
    assert_runs(
        scratch,
        &format!("documents save {record} {place} --out {folder}.txt --data {folder}"),
    );
    assert_eq!(read_text(scratch, &format!("{folder}.txt")), "test report");
    confirm_clock(scratch, folder);
    assert_runs(
        scratch,
        &format!("labels K1 --hidden-code --out {folder}.csv --data {folder}"),
    );
    assert_eq!(
        read_text(scratch, &format!("{folder}.csv")),
        read_text(scratch, "kit-labels.csv")
    );
}

fn rows(app: &App, table: &str) -> Vec<Value> {
    let list = json!({ "call": "list", "table": table, "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 50 });
    app.call(list).unwrap()["rows"].as_array().unwrap().clone()
}

#[test]
fn roots_and_verdicts_are_unchanged() {
    assert_commands_repeat(&extract(ARCHIVE, "sixth-commands"), 18);
}

#[test]
fn stored_values_are_unchanged() {
    let scratch = extract(ARCHIVE, "sixth-calls");
    let _store = serve_letters(&scratch);
    assert_calls_repeat(&scratch, 75);
}

#[test]
fn encrypted_folder_and_its_backups_open_whole() {
    let scratch = extract(ARCHIVE, "sixth-kit");
    assert_runs(
        &scratch,
        "restore kit-backup --only-whole --nothing-later --data restored",
    );
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
    for folder in ["kit", "restored"] {
        assert_eq!(force_rebuild(&scratch, folder), stored_root(&scratch, "kit"));
        assert_holds_the_kit_firm(&scratch, folder);
        assert_runs(&scratch, &format!("import more.csv --as products --data {folder}"));
        assert_eq!(rule_set_history(&scratch.join(folder))[0], RuleSet::Six);
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
    let former = "--passphrase-file former-passphrase.txt --data earlier";
    assert_runs(&scratch, &format!("restore kit-earlier-backup --only-whole {former}"));
    assert_runs(&scratch, &format!("trace K1 {former}"));
}

#[test]
fn the_kit_alone_opens_every_backup() {
    let scratch = extract(ARCHIVE, "sixth-words");
    let words = read_text(&scratch, "kit-words.txt");
    for (backup, lots) in [("kit-earlier-backup", 1), ("kit-backup", 2)] {
        let data = Some(scratch.join(&format!("from-{backup}")));
        let app = App::open(app::Options { data }).unwrap();
        let restore = json!({ "call": "restore", "folder": scratch.join(backup), "words": words });
        app.call(restore).unwrap();
        assert_eq!(rows(&app, "lots").len(), lots, "{backup}");
    }
}

#[test]
fn letters_under_way_arrive() {
    let scratch = extract(ARCHIVE, "sixth-letters");
    let _store = serve_letters(&scratch);
    let [exporter, importer] = ["exporter", "importer"].map(|folder| open_workspace(&scratch, folder));
    for firm in [&exporter, &importer] {
        firm.call(json!({ "call": "partner-sync" })).unwrap();
    }
    assert_eq!(rows(&exporter, "shipments")[0]["status"], "under-way");
    let invoices = json!({ "call": "supplier-invoices", "unpaid": false, "text": "", "offset": 0, "limit": 50 });
    let invoices = importer.call(invoices).unwrap().to_string();
    assert!(invoices.contains("INV-1"), "{invoices}");
    let notes = json!({ "call": "notes", "subject": rows(&importer, "shipments")[0]["subject"] });
    let notes = importer.call(notes).unwrap().to_string();
    assert!(
        notes.contains("Test report attached") && notes.contains("report.txt"),
        "{notes}"
    );
}

#[test]
fn alliance_replays_to_its_root_and_keeps_the_buyers_stock() {
    let scratch = extract(ARCHIVE, "sixth-alliance");
    let validator = "lane/validator-1";
    assert_eq!(force_rebuild(&scratch, validator), stored_root(&scratch, validator));
    assert_eq!(rule_set_history(&scratch.join(validator)), [RuleSet::Six]);
    let buyer = open_workspace(&scratch, "buyer");
    assert_same(&scratch, &buyer, "buyer", "stock-on-hand", "/stocks/0/quantity");
}

#[test]
fn a_firm_that_an_import_has_founded_has_no_country_until_it_states_one() {
    let scratch = extract(ARCHIVE, "sixth-placeholder");
    let country = || {
        let session = open_workspace(&scratch, "firm").call(json!({ "call": "session" }));
        session.unwrap()["party_view"]["profile"]["country"].take()
    };
    assert_eq!(country(), "");
    assert_runs(&scratch, "set-up --name Okapiwerke --country DE --data firm");
    assert_eq!(country(), "DE");
    let again = run(&scratch, "set-up --name Other --country FR --data firm");
    assert_eq!(again.status.code(), Some(2));
}
