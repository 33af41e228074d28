//! Tests the backup before this version opens a folder of the first release, and the way back.

use super::upgrade::alliance_fixture;
use super::{confirm_clock, extract_fixtures, run, run_json};
use crate::processes::{VALIDATORS, ValidatorProcess, admit, query_height, validator_dir, wait_until};
use crate::support::query_rows;
use std::collections::BTreeMap;
use std::path::Path;

/// The hashes of a folder's files, without the votes, derived data, logs and the lock.
fn stored_files(folder: &Path) -> BTreeMap<String, ledger::Hash> {
    let entries = std::fs::read_dir(folder).unwrap().map(Result::unwrap);
    let files = entries.filter(|entry| entry.metadata().is_ok_and(|data| data.is_file() && data.len() > 0));
    let names = files.map(|entry| entry.file_name().into_string().unwrap());
    let others = ["votes.db", "views.db", "lock", "holder", "snapshot.json"];
    let names = names.filter(|name| !others.iter().any(|other| name.starts_with(other)) && !name.ends_with("-shm"));
    let with_hash = |name: String| (name.clone(), node::hash_file(&folder.join(name)).unwrap());
    names.map(with_hash).collect()
}

fn votes(folder: &Path) -> Vec<u8> {
    node::checkpoint(&folder.join("votes.db")).unwrap();
    std::fs::read(folder.join("votes.db")).unwrap()
}

fn record_count(folder: &Path) -> i64 {
    crate::processes::unlock(folder);
    let ledger = node::open_connection(folder.join("ledger.db")).unwrap();
    ledger
        .query_row("SELECT sum(count) FROM blocks", [], |row| row.get(0))
        .unwrap()
}

#[test]
fn solo_ledger_goes_back_row_for_row_on_request_and_works_on() {
    let scratch = extract_fixtures("rollback-firm");
    let firm = scratch.join("firm");
    let original = stored_files(&firm);
    assert_eq!(original.len(), 3);
    let rows = || {
        let tables = [
            ("desk.db", "desk"),
            ("ledger.db", "blocks"),
            ("ledger.db", "bodies"),
            ("ledger.db", "meta"),
        ];
        tables.map(|(file, table)| query_rows(&firm.join(file), &format!("SELECT * FROM {table}")).unwrap())
    };
    let original_rows = rows();
    let check = || run_json(&scratch, "fsck --json --data firm")["root"].take();
    check();
    assert!(!firm.join("backups").exists());

    let import = "import products.csv --as products --json --data firm";
    let notice = String::from_utf8(run(&scratch, "clock --confirm --data firm").stderr).unwrap();
    assert!(notice.contains("before-update-1.sealroad-backup"), "{notice}");
    run_json(&scratch, import);
    let newer = check();
    let signed = votes(&firm);
    let total = record_count(&firm);
    let refusal = String::from_utf8(run(&scratch, "rollback --lang en --data firm").stderr).unwrap();
    assert!(check() == newer && votes(&firm) == signed);

    let go_back = "rollback --discard --json --data firm";
    run_json(&scratch, go_back);
    assert!(!node::is_encrypted(&firm) && stored_files(&firm).keys().eq(original.keys()));
    assert!(rows() == original_rows && stored_files(&firm)["keys.sealed"] == original["keys.sealed"]);
    assert!(votes(&firm.join("set-aside-1")) == signed && !firm.join("views.db").exists());
    let count = total - record_count(&firm);
    assert!(refusal.contains(&format!("backup: {count}.")), "{refusal}");
    run_json(&scratch, "rollback --to firm/set-aside-1 --json --data firm");
    assert_eq!(check(), newer);

    run_json(&scratch, go_back);
    confirm_clock(&scratch, "firm");
    run_json(&scratch, import);
    let continued = check();
    assert_eq!(record_count(&firm), total);
    // The two histories now differ, so a change from one to the other needs the flag too.
    let undo = run(&scratch, "rollback --to firm/set-aside-1 --data firm");
    assert_eq!((undo.status.code(), check()), (Some(2), continued));

    let restore = "restore firm/backups/before-update-1.sealroad-backup --data elsewhere";
    assert!(run(&scratch, restore).status.success());
    assert_eq!(record_count(&scratch.join("elsewhere")), total - count);
}

#[test]
fn validator_goes_back_with_its_votes_and_catches_up() {
    let scratch = alliance_fixture("rollback-lane");
    let dir_of = |at: usize| validator_dir(scratch.path(), at);
    let first = dir_of(0);
    let folder = Path::new(&first);
    let settings = "SELECT * FROM desk WHERE key NOT IN ('restored', 'fresh-vote')";
    let local_data = || query_rows(&folder.join("desk.db"), settings).unwrap();
    let mut original = stored_files(folder);
    let original_local_data = local_data();
    let mut running: Vec<_> = (0..VALIDATORS).map(|at| ValidatorProcess::start(&dir_of(at))).collect();
    assert_eq!(admit(&[], &first, 100), "confirmed");
    let rollback = format!("rollback --json --data {first}");
    assert_eq!(run(&scratch, &rollback).status.code(), Some(2), "the folder is in use");
    // Without the last validator, every later block needs the vote of the first.
    running.pop();
    drop(running.remove(0));

    let signed = votes(folder);
    let done = run_json(&scratch, &rollback);
    let mut restored = stored_files(folder);
    // The local store notes the restore, so that peers send again what it has lost.
    assert!(restored.remove("desk.db").is_some() && original.remove("desk.db").is_some());
    assert_eq!((restored, local_data()), (original, original_local_data));
    assert!(votes(folder) == signed);

    running.push(ValidatorProcess::start(&first));
    let reached = done["aside_height"].as_u64().unwrap();
    wait_until(
        || query_height(&first) >= reached,
        || format!("{reached} is not reached"),
    );
    assert_eq!(admit(&[], &first, 101), "confirmed");
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "needs mount namespaces"]
fn full_disk_refuses_the_update_and_changes_nothing() {
    let scratch = extract_fixtures("rollback-full");
    let original = stored_files(&scratch.join("firm"));
    let program = crate::processes::sealroad_command(&[], &[]);
    let script = "mkdir firm/backups && mount -t tmpfs -o size=100k sealroad firm/backups \
        && { \"$1\" status --lang en --data firm; echo $?; ls -A firm/backups; }";
    let output = std::process::Command::new("unshare")
        .args(["--user", "--map-root-user", "--mount", "sh", "-c", script, "sh"])
        .arg(program.get_program())
        .current_dir(scratch.path())
        .output()
        .unwrap();
    assert_eq!(output.stdout, b"2\n", "{output:?}");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("needs 1 MiB"),
        "{output:?}"
    );
    assert_eq!(stored_files(&scratch.join("firm")), original);
}
