//! Tests that what the fourth release stored, printed and published still opens.

use super::stored_values::{assert_calls_repeat, assert_commands_repeat};
use super::third_release::assert_same;
use super::upgrade::{force_rebuild, rule_set_history};
use super::{PASSPHRASE, assert_runs, confirm_clock, extract, open_workspace, read_json, read_text, run, run_json};
use app::App;
use serde_json::{Value, json};
use std::path::Path;
use systems::RuleSet;
use test_support::TempFolder;
use test_support::mock_store::MockStore;

const ARCHIVE: &str = "536ddc57.zip";
/// The folder `website` and its labels name this port.
pub const STORE_PORT: u16 = 9536;

/// Serves what the folder `website` has uploaded. That folder may be open only meanwhile, since it uploads by itself.
pub fn serve_website(scratch: &TempFolder) -> MockStore {
    let store = MockStore::start_at(STORE_PORT);
    for (key, content) in read_json(scratch, "website-objects.json").as_object().unwrap() {
        store.insert(key, content.as_str().unwrap());
    }
    store
}

#[test]
fn roots_and_verdicts_are_unchanged() {
    let scratch = extract(ARCHIVE, "fourth-commands");
    assert_commands_repeat(&scratch, 33);
}

#[test]
fn stored_values_are_unchanged() {
    let scratch = extract(ARCHIVE, "fourth-calls");
    let _store = serve_website(&scratch);
    assert_calls_repeat(&scratch, 144);
}

#[test]
fn solo_ledgers_replay_to_their_roots_and_go_on_under_the_newest_rules() {
    let scratch = extract(ARCHIVE, "fourth-solo");
    assert_runs(&scratch, "restore backup --nothing-later --data restored");
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
    let sets = [RuleSet::Four, RuleSet::NEWEST];
    for folder in ["restored", "by-file", "shop", "kit", "imported", "unpacked"] {
        let root = run_json(&scratch, &format!("fsck --json --data {folder}"))["root"].take();
        assert_eq!(force_rebuild(&scratch, folder), root, "{folder}");
        confirm_clock(&scratch, folder);
        assert_runs(&scratch, &format!("import more.csv --as products --data {folder}"));
        assert_eq!(rule_set_history(&scratch.join(folder)), sets, "{folder}");
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
}

#[test]
fn alliance_replays_to_its_root_and_keeps_its_credit_reports() {
    let scratch = extract(ARCHIVE, "fourth-alliance");
    let root = read_json(&scratch, "commands.json")[1]["output"]["root"].take();
    assert_eq!(force_rebuild(&scratch, "lane/validator-1"), root);
    for folder in ["creditor", "debtor"] {
        let app = open_workspace(&scratch, folder);
        assert_eq!(app.call(json!({ "call": "network" })).unwrap()["rules"]["current"], 4);
        for pointer in ["/answer", "/report"] {
            assert_same(&scratch, &app, folder, "credit", pointer);
        }
    }
}

#[test]
fn backups_keep_the_file_and_serials_that_are_newer_than_the_kit() {
    let scratch = extract(ARCHIVE, "fourth-kit");
    for firm in ["kit", "kit-protected"] {
        let restored = format!("{firm}-restored");
        assert_runs(
            &scratch,
            &format!("restore {firm}-backup --nothing-later --data {restored}"),
        );
        for folder in [firm, &restored] {
            let run_here = |line: &str| assert_runs(&scratch, &format!("{line} --data {folder}"));
            let listed = run_json(&scratch, &format!("documents list --json --data {folder}"));
            let [record, place] = ["record", "place"].map(|name| listed["documents"][1][name].as_str().unwrap());
            run_here(&format!("documents save {record} {place} --out {folder}.txt"));
            assert_eq!(read_text(&scratch, &format!("{folder}.txt")), "test report");

            run_here("labels K1 --hidden-code --out again.csv");
            let printed = read_text(&scratch, &format!("{firm}-labels.csv"));
            assert_eq!(read_text(&scratch, "again.csv"), printed);
        }
    }
}

#[test]
fn first_day_kit_opens_the_encrypted_backup() {
    let scratch = extract(ARCHIVE, "fourth-words");
    let data = Some(scratch.join("restored"));
    let app = app::App::open(app::Options { data }).unwrap();
    let words = read_text(&scratch, "kit-protected-words.txt");
    let restore = json!({ "call": "restore", "folder": scratch.join("kit-protected-backup"), "words": words });
    app.call(restore).unwrap();
    assert_same(&scratch, &app, "kit-protected", "notes", "/notes/0/text");
}

fn call(app: &App, request: Value) -> Value {
    app.call(request.clone())
        .unwrap_or_else(|error| panic!("{request}: {error}"))
}

/// Goes on with a new computer and the words alone, as the window does. Returns the reply of the restore too.
fn recover_with_words(scratch: &TempFolder, firm: &str, backup: &Value) -> (App, Value) {
    let data = Some(scratch.join(&format!("{firm}-new")));
    let app = App::open(app::Options { data }).unwrap();
    let words = read_text(scratch, &format!("{firm}-words.txt"));
    let restored = call(&app, json!({ "call": "restore", "folder": backup, "words": words }));
    let recover = json!({ "call": "recover", "words": words, "reason": "lost", "passphrase": "a new passphrase" });
    call(&app, json!({ "call": "confirm-clock" }));
    call(&app, recover.clone());
    for name in ["confirm-votes-lost", "confirm-clock"] {
        call(&app, json!({ "call": name }));
    }
    let review = call(&app, recover);
    call(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    (app, restored)
}

fn read_report(scratch: &TempFolder, app: &App) -> Result<String, Value> {
    let line = call(app, json!({ "call": "documents" }))["documents"][1].take();
    let save =
        json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": scratch.path() });
    let saved = app.call(save)?;
    Ok(std::fs::read_to_string(saved["path"].as_str().unwrap()).unwrap())
}

/// Recalls the serialised lot and publishes it. Returns whether the site has the list of its serial numbers.
fn publish_recall(app: &App, site: &Path) -> bool {
    let lot = call(app, json!({ "call": "passport", "subject": "K1" }));
    assert!(lot["product"].is_string());
    let party = call(app, json!({ "call": "session" }))["party"].take();
    let scope = json!({ "subjects": [format!("lot:{}:K1", party.as_str().unwrap())] });
    let terms =
        json!({ "hazard": "serious", "reason": { "en": "It may catch fire" }, "instruction": { "en": "Unplug it" } });
    let recall = call(app, json!({ "call": "recall-review", "scope": scope, "terms": terms }));
    call(
        app,
        json!({ "call": "sign", "review": recall["review"]["review"], "draft": null }),
    );
    let base_url = "https://lamps.example";
    let written = call(
        app,
        json!({ "call": "passport-publish", "subject": "K1", "base_url": base_url, "out": site }),
    );
    let address = written["urls"][0].as_str().unwrap().strip_prefix(base_url).unwrap();
    let directory = site.join(address.trim_matches('/'));
    assert!(
        std::fs::read_to_string(directory.join("index.html"))
            .unwrap()
            .contains("It may catch fire")
    );
    directory.join("lists").exists()
}

#[test]
fn after_the_update_the_first_day_kit_restores_files_and_serials() {
    let scratch = extract(ARCHIVE, "fourth-mended");
    for firm in ["kit", "kit-protected"] {
        let before = run_json(&scratch, &format!("fsck --json --data {firm}"));
        assert_eq!(before["warnings"][0]["code"], "backup-kit-incomplete");
        let updated = open_workspace(&scratch, firm);
        assert_eq!(call(&updated, json!({ "call": "daily-backup" }))["is_due"], true);
        let backup = call(&updated, json!({ "call": "backup" }));
        assert_eq!(backup["warnings"], Value::Null);
        drop(updated);

        let (app, restored) = recover_with_words(&scratch, firm, &backup["path"]);
        assert_eq!(restored["warnings"], Value::Null);
        assert_eq!(read_report(&scratch, &app).unwrap(), "test report");
        assert!(publish_recall(&app, &scratch.join(&format!("{firm}-site"))));
    }
}

#[test]
fn an_older_backup_says_what_the_kit_leaves_closed_and_the_former_passphrase_opens_it() {
    let scratch = extract(ARCHIVE, "fourth-closed");
    for firm in ["kit", "kit-protected"] {
        let (app, restored) = recover_with_words(&scratch, firm, &json!(scratch.join(&format!("{firm}-backup"))));
        assert_eq!(restored["warnings"][0]["code"], "backup-kit-incomplete");
        let warning = call(&app, json!({ "call": "fsck" }))["warnings"][0].take();
        assert_eq!(
            [&warning["code"], &warning["values"]["total"]],
            ["backup-former-keys", "2"]
        );
        assert_eq!(read_report(&scratch, &app).unwrap_err()["code"], "documents.former-key");
        assert!(!publish_recall(&app, &scratch.join(&format!("{firm}-site"))));

        let open = |passphrase: &str| app.call(json!({ "call": "former-keys-open", "passphrase": passphrase }));
        assert_eq!(open("a wrong guess").unwrap_err()["code"], "backup-former-passphrase");
        assert_eq!(open(PASSPHRASE).unwrap(), 2);
        assert_eq!(read_report(&scratch, &app).unwrap(), "test report");
        assert_eq!(
            call(&app, json!({ "call": "daily-backup" }))["closed_files"],
            Value::Null
        );
    }
}

#[test]
fn a_recall_that_the_release_has_published_outlasts_a_restore() {
    let scratch = extract(ARCHIVE, "fourth-restored-website");
    let store = serve_website(&scratch);
    let recalled = || {
        Vec::from_iter(
            store
                .keys()
                .into_iter()
                .filter(|key| store.file(key).unwrap().contains("recall.example")),
        )
    };
    let before = recalled();
    assert_runs(&scratch, "restore website-backup --nothing-later --data restored");
    confirm_clock(&scratch, "restored");
    let output = run(&scratch, "passport sync --overwrite --data restored");
    let warnings = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    assert!(
        warnings.contains("shows a recall of") && warnings.contains("sealroad last-numbers"),
        "{warnings}"
    );
    assert!(!before.is_empty() && recalled() == before);

    assert_eq!(run(&scratch, "last-numbers --data restored").status.code(), Some(1));
    assert_runs(&scratch, "last-numbers --sent invoice=RE-100 --confirm --data restored");
    assert_runs(&scratch, "last-numbers --data restored");
}

#[test]
fn imported_and_unpacked_goods_keep_their_stock_and_debts() {
    let scratch = extract(ARCHIVE, "fourth-stock");
    for (folder, call, pointer) in [
        ("imported", "stock-on-hand", "/totals"),
        ("imported", "billing", "/invoices/0/balance/paid"),
        ("unpacked", "stock-on-hand", "/totals"),
        ("unpacked", "customer-account", "/balances/0/open"),
    ] {
        assert_same(&scratch, &open_workspace(&scratch, folder), folder, call, pointer);
    }

    // Corrected: the release had 10 for LATER, which was packed afterwards, and 0 for PART and CREDITED.
    let app = open_workspace(&scratch, "unpacked");
    let listed = app.call(json!({ "call": "unknown-lots" })).unwrap();
    let rows = listed["rows"].as_array().unwrap().iter();
    let gone = rows.map(|row| (row["number"].as_str().unwrap(), row["quantity"]["value"].clone()));
    assert_eq!(
        Value::from_iter(gone),
        json!({ "DIRECT": 10, "PART": 20, "CLOSED": 50, "CREDITED": 50 })
    );
}

#[test]
fn website_keeps_its_addresses_and_recall_and_takes_a_new_one() {
    let scratch = extract(ARCHIVE, "fourth-website");
    let store = serve_website(&scratch);
    let page_of = |labels: &str| {
        let printed = read_text(&scratch, labels);
        let (_, address) = printed.split_once(&format!("{}/", store.base_url())).unwrap();
        let directory = address.split(['?', ',']).next().unwrap();
        store.file(&format!("{directory}index.html")).unwrap()
    };
    assert!(!page_of("website-labels-sound.csv").contains("second.example"));
    let published = store.keys();

    confirm_clock(&scratch, "website");
    for line in ["recall SOUND --risk fire --contact second.example", "passport sync"] {
        assert_runs(&scratch, &format!("{line} --data website"));
    }
    assert!(page_of("website-labels-sound.csv").contains("second.example"));
    assert!(page_of("website-labels-recalled.csv").contains("recall.example"));
    for key in published {
        assert!(store.file(&key).is_some(), "{key} is gone");
    }
}
