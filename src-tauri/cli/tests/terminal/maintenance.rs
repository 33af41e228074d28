//! Tests the CLI's messages and exit codes for backups, corrupt files and passphrases.

use super::{PASSPHRASE, Server, sealroad_command, set_up, stdout_json};
use serde_json::Value;
use std::path::Path;
use std::process::Output;
use test_support::TempFolder;

fn run_with_passphrase(passphrase: &str, arguments: &[&str]) -> Output {
    sealroad_command(arguments)
        .env("SEALROAD_PASSPHRASE", passphrase)
        .output()
        .unwrap()
}

fn run(arguments: &[&str]) -> Output {
    sealroad_command(arguments).output().unwrap()
}

/// Returns the exit code and standard error.
fn code_and_stderr(output: &Output) -> (Option<i32>, String) {
    (
        output.status.code(),
        String::from_utf8_lossy(&output.stderr).into_owned(),
    )
}

/// Asserts exit code 2 and a one-line error, without a panic, that contains every fragment.
fn assert_fails_with(output: &Output, fragments: &[&str]) {
    let (code, text) = code_and_stderr(output);
    assert_eq!(code, Some(2), "{text}");
    assert!(
        fragments.iter().all(|word| text.contains(word)),
        "{fragments:?}: {text}"
    );
    // A restore first says which backup it is about.
    let is_about_backup = |line: &&str| line.starts_with("The backup was made") || line.starts_with("Its last entry");
    let error = Vec::from_iter(text.lines().skip_while(is_about_backup));
    assert!(matches!(error[..], [line] if line.starts_with("sealroad: ")), "{text}");
}

/// Writes a CSV file with one product.
fn product_csv(folder: &TempFolder, number: &str) -> String {
    let file = folder.path_of(&format!("{number}.csv"));
    std::fs::write(&file, format!("SKU,Name,Unit\n{number},Cover,pcs\n")).unwrap();
    file
}

fn import_product(folder: &TempFolder, data: &str, number: &str) -> Output {
    let file = product_csv(folder, number);
    run_with_passphrase(
        PASSPHRASE,
        &["import", &file, "--as", "products", "--data", data, "--json"],
    )
}

/// Creates a ledger of two blocks and returns its data folder.
fn create_ledger(folder: &TempFolder) -> String {
    let data = folder.path_of("data");
    set_up(&data);
    let imported = import_product(folder, &data, "001");
    assert_eq!(imported.status.code(), Some(0), "{imported:?}");
    data
}

fn documents_of(data: &str) -> node::BlobStore {
    let lock = node::KeyLock::Passphrase(PASSPHRASE.to_owned());
    node::Keystore::open_in(Path::new(data), &lock).unwrap();
    node::BlobStore::in_folder(Path::new(data))
}

fn fsck(data: &str) -> (Option<i32>, Value) {
    let output = run(&["fsck", "--data", data, "--json"]);
    (output.status.code(), stdout_json(&output))
}

#[test]
fn backup_refuses_a_folder_that_holds_anything_but_a_backup() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let other_firm = folder.path_of("other");
    set_up(&other_firm);
    assert!(import_product(&folder, &other_firm, "002").status.success());
    let root = fsck(&other_firm).1["root"].take();
    let annotated = folder.path_of("annotated");
    assert!(run(&["backup", "--out", &annotated, "--data", &data]).status.success());
    std::fs::write(format!("{annotated}/letter.txt"), "Dear Sir").unwrap();

    for out in [&other_firm, &annotated, &data] {
        let refused = run(&["backup", "--out", out, "--data", &data]);
        assert_fails_with(&refused, &[out, "nothing was written"]);
    }
    assert_eq!(fsck(&other_firm).1["root"], root);
    assert!(Path::new(&annotated).join("letter.txt").exists());
}

#[test]
fn backup_fills_an_empty_folder_and_then_replaces_itself() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let nightly = folder.path_of("drive/nightly");
    std::fs::create_dir_all(&nightly).unwrap();
    for number in ["002", "003"] {
        import_product(&folder, &data, number);
        let written = run(&["backup", "--out", &format!("{nightly}/"), "--data", &data]);
        assert!(written.status.success(), "{written:?}");
    }
    assert_eq!(std::fs::read_dir(folder.join("drive")).unwrap().count(), 1);
    let restored = folder.path_of("restored");
    assert!(run(&["restore", &nightly, "--data", &restored]).status.success());
    assert_eq!(fsck(&restored).1["root"], fsck(&data).1["root"]);
}

#[test]
#[ignore = "needs mount namespaces"]
fn former_backup_survives_a_full_drive() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let rows: String = (0..300)
        .map(|number| format!("P{number},Cover {number},pcs\n"))
        .collect();
    let more = folder.path_of("more.csv");
    std::fs::write(&more, format!("SKU,Name,Unit\n{rows}")).unwrap();
    let restored = folder.path_of("restored");
    let script = format!(
        "set -e; export SEALROAD_PASSPHRASE='{PASSPHRASE}'
        mount -t tmpfs -o size=4m sealroad \"$2\"
        \"$3\" backup --out \"$2/nightly\" --data \"$1\"
        cat /dev/zero > \"$2/fill\" || true
        \"$3\" import '{more}' --as products --data \"$1\"
        if \"$3\" backup --out \"$2/nightly\" --data \"$1\"; then exit 9; fi
        test $(ls \"$2\" | wc -l) = 2
        \"$3\" restore \"$2/nightly\" --only-whole --data '{restored}'"
    );
    let output = run_in_mount_namespace(&script, &data, &folder.path_of("point"));
    let (code, text) = code_and_stderr(&output);
    assert_eq!(code, Some(0), "{text}");
    assert_eq!(fsck(&restored).1["height"], 2);
}

#[test]
fn restored_ledger_confirms_only_with_nothing_later_flag() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let backup = folder.path_of("backup");
    let written = run(&["backup", "--out", &backup, "--data", &data]);
    assert_eq!(written.status.code(), Some(0), "{written:?}");
    let height = fsck(&data).1["height"].clone();
    assert_eq!(height, 2);

    let without_flag = folder.path_of("silent");
    assert_eq!(
        run(&["restore", &backup, "--data", &without_flag]).status.code(),
        Some(0)
    );
    import_product(&folder, &without_flag, "002");
    assert_eq!(
        fsck(&without_flag).1["height"],
        height,
        "it confirmed without --nothing-later"
    );

    let with_flag = folder.path_of("given");
    let restored = run_with_passphrase(
        PASSPHRASE,
        &["restore", &backup, "--nothing-later", "--data", &with_flag],
    );
    assert_eq!(restored.status.code(), Some(0), "{restored:?}");
    let warnings = String::from_utf8_lossy(&restored.stderr);
    assert!(warnings.contains("sealroad-erasures"), "{warnings}");
    assert!(warnings.contains("never use Sealroad on that one"), "{warnings}");
    assert_eq!(stdout_json(&import_product(&folder, &with_flag, "002"))["accepted"], 1);
    let (code, report) = fsck(&with_flag);
    assert_eq!((code, &report["height"]), (Some(0), &Value::from(3)), "{report}");
    // `--nothing-later` works once; it cannot discard existing votes.
    assert_fails_with(
        &run_with_passphrase(
            PASSPHRASE,
            &["restore", &backup, "--nothing-later", "--data", &with_flag],
        ),
        &["is not empty"],
    );
}

#[test]
fn backup_with_documents_is_copied_where_it_cannot_be_moved() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let out = folder.path_of("U 盘");
    let hash = documents_of(&data).put(b"a bill of lading").unwrap();
    std::fs::create_dir(&out).unwrap();
    let written = run(&["backup", "--data", &data, "--out", &out]);
    assert!(written.status.success(), "{written:?}");
    assert!(node::BlobStore::in_folder(Path::new(&out)).is_intact(&hash).unwrap());
}

#[test]
fn backup_and_restore_say_what_is_not_in_the_backup() {
    let folder = TempFolder::new("maintenance");
    let [data, whole, half, to] = ["data", "whole", "half", "to"].map(|name| folder.path_of(name));
    set_up(&data);
    let hash = documents_of(&data).put(b"a picture").unwrap().to_string();
    let assert_warns = |arguments: &[&str], about: &str| {
        let (code, text) = code_and_stderr(&run(arguments));
        assert!(code == Some(0) && text.contains(about), "{about}: {text}");
    };
    assert!(run(&["backup", "--out", &whole, "--data", &data]).status.success());
    flip_byte(&Path::new(&data).join("documents").join(&hash[..2]).join(&hash), 0);
    assert_warns(&["backup", "--out", &half, "--data", &data], &hash);
    delete(&Path::new(&half).join("desk.db"));
    assert_fails_with(
        &run(&["restore", &half, "--only-whole", "--data", &to]),
        &["desk.db", &hash],
    );
    assert_warns(&["restore", &half, "--data", &to], "desk.db");
    assert_eq!(run(&["repair", "--data", &data]).status.code(), Some(1));
    let repaired = run(&["repair", "--from", &whole, "--data", &data, "--json"]);
    assert_eq!(stdout_json(&repaired)["recovered"], 1);
    assert_eq!(fsck(&data).0, Some(0));
}

#[test]
fn passphrase_file_may_be_utf16() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let file = folder.path_of("passphrase.txt");
    let text = format!("\u{feff}{PASSPHRASE}\r\n");
    std::fs::write(
        &file,
        text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>(),
    )
    .unwrap();
    let csv = product_csv(&folder, "002");
    let imported = run(&[
        "import",
        &csv,
        "--as",
        "products",
        "--data",
        &data,
        "--passphrase-file",
        &file,
    ]);
    assert!(imported.status.success(), "{imported:?}");
}

#[test]
fn corrupt_backup_is_reported_and_not_restored() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let backup = folder.path_of("backup");
    let to = folder.path_of("to");
    run(&["backup", "--out", &backup, "--data", &data]);
    corrupt(&Path::new(&backup).join("ledger.db"));
    assert_fails_with(&run(&["restore", &backup, "--data", &to]), &["ledger.db"]);
    assert!(!Path::new(&to).join("ledger.db").exists());
    assert_fails_with(
        &run(&["restore", &folder.path_of("nothing"), "--data", &to]),
        &["no ledger"],
    );
}

/// Overwrites the second quarter of the file.
fn corrupt(file: &Path) {
    let mut bytes = std::fs::read(file).unwrap();
    let from = bytes.len() / 4;
    let to = bytes.len() / 2;
    bytes[from..to].fill(0xa5);
    std::fs::write(file, bytes).unwrap();
}

#[test]
fn corrupt_ledger_is_reported_by_fsck_and_on_open() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let file = Path::new(&data).join("ledger.db");
    let whole = std::fs::read(&file).unwrap();
    std::fs::write(&file, vec![0xa5; 40_000]).unwrap();
    assert_eq!(faulty_files(&data), ["ledger.db"]);
    assert_fails_with(&run(&["network", "id", "--data", &data]), &["ledger.db"]);
    assert_fails_with(&import_product(&folder, &data, "002"), &["ledger.db"]);
    // Corrupt in the middle: the file still opens as a ledger, and the fault is located.
    std::fs::write(&file, &whole).unwrap();
    corrupt(&file);
    assert!(faulty_files(&data).contains(&"ledger.db".to_owned()));
    // With the file restored, the check is clean.
    std::fs::write(&file, &whole).unwrap();
    assert_eq!(fsck(&data).0, Some(0));
}

#[test]
fn an_emptied_ledger_is_a_missing_one() {
    let folder = TempFolder::new("emptied");
    let data = create_ledger(&folder);
    let backup = folder.path_of("backup");
    let run = |arguments: &[&str]| run_with_passphrase(PASSPHRASE, arguments);
    assert!(run(&["backup", "--data", &data, "--out", &backup]).status.success());
    std::fs::write(Path::new(&data).join("ledger.db"), b"").unwrap();
    assert_eq!(faulty_files(&data), ["ledger.db"]);
    let restored = run(&["restore", &backup, "--data", &data]);
    assert!(restored.status.success(), "{restored:?}");
}

#[test]
fn a_list_is_not_exported_without_its_lost_amounts() {
    let folder = TempFolder::new("lost-amounts");
    let data = create_ledger(&folder);
    let sheet = folder.path_of("invoices.csv");
    let rows =
        "Invoice number,Invoice date,Customer,Currency,Amount,Due date\nR-1,2026-01-10,Brink AB,EUR,90,2099-01-01\n";
    std::fs::write(&sheet, rows).unwrap();
    let run = |arguments: &[&str]| run_with_passphrase(PASSPHRASE, &[arguments, &["--data", &data]].concat());
    assert!(run(&["import", &sheet, "--as", "invoices"]).status.success());
    delete(&Path::new(&data).join("desk.db"));
    let exported = run(&["export", "--table", "invoices", "--out", &folder.path_of("list.csv")]);
    assert_fails_with(&exported, &["Repair it from a backup"]);
}

#[test]
fn corrupt_views_are_rebuilt_silently() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    std::fs::write(Path::new(&data).join("views.db"), vec![0xa5; 40_000]).unwrap();
    let imported = import_product(&folder, &data, "002");
    assert_eq!(
        (imported.status.code(), &stdout_json(&imported)["accepted"]),
        (Some(0), &Value::from(1)),
        "{imported:?}"
    );
    assert_eq!(fsck(&data).0, Some(0));
}

#[test]
fn ledger_without_usable_keys_says_what_is_wrong_with_them() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let file = product_csv(&folder, "002");
    let import = ["import", &file, "--as", "products", "--data", &data, "--json"];
    assert_fails_with(&run_with_passphrase("wrong horse!", &import), &["passphrase is wrong"]);
    let without = sealroad_command(&import).env_remove("SEALROAD_PASSPHRASE").output();
    assert_fails_with(&without.unwrap(), &["locked", "SEALROAD_PASSPHRASE"]);
    let keys = Path::new(&data).join("keys.sealed");
    let whole = std::fs::read(&keys).unwrap();
    std::fs::write(&keys, &whole[..whole.len() / 2]).unwrap();
    assert_fails_with(&run_with_passphrase(PASSPHRASE, &import), &["keys.sealed", "damaged"]);
    std::fs::remove_file(&keys).unwrap();
    assert_fails_with(&run_with_passphrase(PASSPHRASE, &import), &["no keys"]);
    assert_eq!(faulty_files(&data), ["keys.sealed"]);
    std::fs::write(&keys, &whole).unwrap();
    assert_eq!(run_with_passphrase(PASSPHRASE, &import).status.code(), Some(0));
    assert_eq!(fsck(&data).1["height"], 3);
}

/// Asserts that `fsck` exits with code 1 and returns the files it reports.
fn faulty_files(data: &str) -> Vec<String> {
    let (code, report) = fsck(data);
    assert_eq!((code, &report["clean"]), (Some(1), &Value::Bool(false)), "{report}");
    let file = |fault: &Value| fault["file"].as_str().unwrap().to_owned();
    let mut files: Vec<String> = report["faults"].as_array().unwrap().iter().map(file).collect();
    files.dedup();
    files
}

fn flip_byte(file: &Path, at: usize) {
    let mut bytes = std::fs::read(file).unwrap();
    bytes[at] ^= 0xff;
    std::fs::write(file, bytes).unwrap();
}

fn execute_sql(file: &Path, statement: &str) {
    let database = super::open_database(file);
    assert!(database.execute(statement, []).unwrap() > 0, "{statement}");
}

fn overwrite_with_garbage(file: &Path) {
    std::fs::write(file, vec![0xa5; 40_000]).unwrap();
}

fn delete(file: &Path) {
    std::fs::remove_file(file).unwrap();
}

type DamageCase = (&'static str, &'static str, fn(&Path));

const DAMAGE_CASES: &[DamageCase] = &[
    ("ledger.db", "garbage", overwrite_with_garbage),
    ("ledger.db", "gone", delete),
    ("ledger.db", "the root page", |file| flip_byte(file, 104)),
    ("ledger.db", "how far the index is written", |file| {
        execute_sql(file, "DELETE FROM meta WHERE key = 'tree'")
    }),
    ("ledger.db", "the genesis", |file| {
        execute_sql(file, "DELETE FROM meta WHERE key = 'genesis'")
    }),
    ("votes.db", "garbage", overwrite_with_garbage),
    ("votes.db", "gone", delete),
    ("votes.db", "the newest vote", |file| {
        execute_sql(file, "DELETE FROM votes WHERE height = (SELECT max(height) FROM votes)");
    }),
    ("desk.db", "garbage", overwrite_with_garbage),
    ("desk.db", "gone", delete),
    ("keys.sealed", "garbage", overwrite_with_garbage),
    ("keys.sealed", "gone", delete),
    ("keys.sealed", "a digit of what is sealed", |file| {
        let text = std::fs::read_to_string(file).unwrap();
        let at = text.find("sealed\":").unwrap() + 12;
        let digit = if text.as_bytes()[at] == b'0' { "1" } else { "0" };
        std::fs::write(file, [&text[..at], digit, &text[at + 1..]].concat()).unwrap();
    }),
    ("views.db", "garbage", overwrite_with_garbage),
    ("views.db", "a name", |file| {
        execute_sql(file, "UPDATE rows SET name = 'TAMPERED'")
    }),
    ("views.db", "a row", |file| {
        execute_sql(file, "DELETE FROM rows WHERE id = (SELECT max(id) FROM rows)");
    }),
];

/// Damages each file of a ledger in a copy of its data folder and asserts that `fsck` names it. `within` is the
/// ledger's subfolder.
fn assert_fsck_names_every_damage(folder: &TempFolder, data: &str, within: &str) {
    assert_eq!(fsck(data).0, Some(0), "{:?}", fsck(data));
    for (file, how, damage) in DAMAGE_CASES {
        let copy = folder.path_of("copy");
        copy_all(Path::new(data), Path::new(&copy));
        damage(&Path::new(&copy).join(within).join(file));
        let named = faulty_files(&copy);
        assert!(named.iter().any(|named| named == file), "{file}, {how}: {named:?}");
        // The text output names it too, with advice.
        let output = run(&["fsck", "--data", &copy]);
        let output = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(
            *file == "views.db" || output.contains(&format!("\n{file}: ")),
            "{output}"
        );
        std::fs::remove_dir_all(&copy).unwrap();
    }
}

fn copy_all(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap() {
        let entry = entry.unwrap();
        if entry.path().is_dir() {
            copy_all(&entry.path(), &to.join(entry.file_name()));
        } else {
            std::fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}

#[test]
fn fsck_names_each_damaged_or_missing_company_file() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    assert_fsck_names_every_damage(&folder, &data, "");
}

#[test]
fn fsck_names_each_damaged_or_missing_sample_file() {
    let folder = TempFolder::new("maintenance");
    let data = folder.path_of("data");
    let app = app::App::open(app::Options {
        data: Some(data.clone().into()),
    })
    .unwrap();
    app.call(serde_json::json!({ "call": "load-sample" })).unwrap();
    drop(app);
    assert_fsck_names_every_damage(&folder, &data, "sample");
}

#[test]
fn tampered_views_are_rebuilt() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    execute_sql(&Path::new(&data).join("views.db"), "UPDATE rows SET name = 'TAMPERED'");
    assert_eq!(faulty_files(&data), ["views.db"]);
    assert_eq!(import_product(&folder, &data, "002").status.code(), Some(0));
    assert_eq!(fsck(&data).0, Some(0));
    let views = super::open_database(Path::new(&data).join("views.db"));
    let tampered: i64 = views
        .query_row("SELECT count(*) FROM rows WHERE name = 'TAMPERED'", [], |row| {
            row.get(0)
        })
        .unwrap();
    assert_eq!(tampered, 0);
}

#[test]
fn commands_create_nothing_without_a_ledger() {
    let folder = TempFolder::new("maintenance");
    let data = folder.path_of("none");
    let out = folder.path_of("anchor.json");
    for arguments in [
        ["fsck", "--json"].as_slice(),
        &["network", "id"],
        &["export", "--anchor", "--out", &out],
        &["backup"],
    ] {
        assert_fails_with(&run(&[arguments, &["--data", &data]].concat()), &["no ledger"]);
        assert!(!Path::new(&data).exists(), "{arguments:?}");
    }
}

#[test]
fn prints_invitation_network_id_before_joining() {
    let folder = TempFolder::new("maintenance");
    let dir = folder.path_of("lane");
    let file = folder.path_of("lane/invitation.json");
    let new = [
        "network",
        "new",
        "--name",
        "Lane",
        "--validators",
        "1",
        "--dir",
        &dir,
        "--json",
    ];
    let founded = run_with_passphrase(PASSPHRASE, &new);
    let output = run(&["network", "id", &file, "--data", &folder.path_of("none")]);
    assert_eq!(
        stdout_json(&founded)["network"],
        String::from_utf8_lossy(&output.stdout).trim(),
        "{output:?}"
    );
}

#[test]
fn invalid_evidence_is_not_written() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let views = super::open_database(Path::new(&data).join("views.db"));
    let subject: String = views
        .query_row("SELECT subject FROM rows WHERE type = 'product'", [], |row| row.get(0))
        .unwrap();
    let out = folder.path_of("evidence.json");
    let export = [
        "export",
        "--subject",
        &subject,
        "--for",
        "full",
        "--data",
        &data,
        "--out",
        &out,
    ];
    assert_eq!(run(&export).status.code(), Some(0));
    std::fs::remove_file(&out).unwrap();
    // Make the state disagree with the records: "Cover" becomes "Cower".
    execute_sql(
        &Path::new(&data).join("ledger.db"),
        "UPDATE subjects SET state = CAST(replace(CAST(state AS TEXT), 'Cover', 'Cower') AS BLOB) WHERE name LIKE 'product:%'",
    );
    assert_fails_with(&run(&export), &["fsck"]);
    assert!(!Path::new(&out).exists());
}

#[test]
fn export_rejects_conflicting_or_incomplete_options() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let out = folder.path_of("out.json");
    let nowhere = folder.path_of("nowhere/out.json");
    let export = |arguments: &[&str]| run(&[&["export", "--data", &data], arguments].concat());
    assert_eq!(export(&["--as", "anchor", "--out", &out]).status.code(), Some(0));
    std::fs::remove_file(&out).unwrap();
    assert_fails_with(
        &export(&["--anchor", "--as", "vc", "--out", &out]),
        &["network trust file"],
    );
    assert_fails_with(
        &export(&["--as", "anchor", "--subject", "x", "--out", &out]),
        &["network trust file"],
    );
    assert_fails_with(&export(&["--as", "vc", "--out", &out]), &["subject"]);
    assert_fails_with(&export(&["--anchor", "--out", &nowhere]), &["folder", "nowhere"]);
    assert!(!Path::new(&out).exists());
}

/// Runs a script in its own mount namespace, as `tests/crash/disk.rs` does.
/// `$1` is the data folder, `$2` a mount point.
fn run_in_mount_namespace(script: &str, data: &str, point: &str) -> Output {
    std::fs::create_dir_all(point).unwrap();
    std::process::Command::new("unshare")
        .args([
            "--user",
            "--map-root-user",
            "--mount",
            "sh",
            "-c",
            script,
            "sh",
            data,
            point,
        ])
        .arg(env!("CARGO_BIN_EXE_sealroad"))
        .env("SEALROAD_PASSPHRASE", PASSPHRASE)
        .output()
        .unwrap()
}

#[test]
#[ignore = "needs mount namespaces"]
fn reads_from_read_only_folder() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let point = folder.path_of("point");
    let out = folder.path_of("anchor.json");
    let script = format!(
        "mount --bind \"$1\" \"$2\" && mount -o remount,bind,ro \"$2\" && \"$3\" fsck --json --data \"$2\" && \"$3\" export --anchor --out '{out}' --data \"$2\""
    );
    let output = run_in_mount_namespace(&script, &data, &point);
    let (code, text) = code_and_stderr(&output);
    assert_eq!(code, Some(0), "{output:?}");
    assert!(text.contains("copy"), "{text}");
    assert!(Path::new(&out).exists());
}

#[test]
#[ignore = "needs mount namespaces"]
fn full_disk_is_not_reported_as_damage() {
    let folder = TempFolder::new("maintenance");
    let data = create_ledger(&folder);
    let script = "mount -t tmpfs -o size=4m sealroad \"$2\" && cp -r \"$1\"/* \"$2\" && (cat /dev/zero > \"$2/fill\" 2>/dev/null || true) && \"$3\" fsck --json --data \"$2\"";
    let output = run_in_mount_namespace(script, &data, &folder.path_of("point"));
    assert_fails_with(&output, &["disk is full"]);
}

#[test]
#[ignore = "needs mount namespaces"]
fn full_and_read_only_drives_are_backed_up_and_nothing_is_left_behind() {
    let full = r#"mount -t tmpfs -o size=8m sealroad "$2" && cp -r "$1"/* "$2" && (cat /dev/zero > "$2/fill" || true)"#;
    let read_only = r#"mount --bind "$1" "$2" && mount -o remount,bind,ro "$2""#;
    for mount in [full, read_only] {
        let folder = TempFolder::new("maintenance");
        let data = create_ledger(&folder);
        let drive = TempFolder::new("drive");
        let out = drive.path_of("backup");
        let script = format!(r#"{mount} && TMPDIR="$2" "$3" backup --out '{out}' --data "$2""#);
        let output = run_in_mount_namespace(&script, &data, &folder.path_of("point"));
        assert!(output.status.success(), "{output:?}");
        assert_eq!(std::fs::read_dir(drive.path()).unwrap().count(), 1);
        let restored = folder.path_of("restored");
        let output = run(&["restore", &out, "--only-whole", "--nothing-later", "--data", &restored]);
        assert!(output.status.success(), "{output:?}");
        assert_eq!(fsck(&restored).1["root"], fsck(&data).1["root"]);
    }
}

#[test]
fn a_replaced_main_computer_signs_nothing_until_it_is_kept() {
    let folder = TempFolder::new("replaced");
    let [former, successor, backup, drive] =
        ["former", "successor", "backup", "drive"].map(|name| folder.path_of(name));
    let run_in = |data: &str, words: &[&str]| run_with_passphrase(PASSPHRASE, &[words, &["--data", data]].concat());
    let import = |number: &str| run_in(&former, &["import", &product_csv(&folder, number), "--as", "products"]);
    set_up(&former);
    assert!(import("A").status.success());
    assert!(run_in(&former, &["backup", "--out", &backup]).status.success());
    assert!(
        run_in(&successor, &["restore", &backup, "--nothing-later"])
            .status
            .success()
    );
    for data in [&successor, &former] {
        let server = Server::spawn(sealroad_command(&["serve", "--data", data]).env("SEALROAD_PASSPHRASE", PASSPHRASE));
        let choose = serde_json::json!({ "call": "set-daily-backup", "folder": drive });
        let reply = server.post(&server.address, &server.token, &choose.to_string());
        assert!(reply.contains("written"), "{reply}");
    }
    let (code, text) = code_and_stderr(&import("B"));
    assert!(
        code == Some(2) && text.contains("--keep-main-computer"),
        "{code:?}: {text}"
    );
    assert!(run_in(&former, &["backup", "--keep-main-computer"]).status.success());
    assert!(import("B").status.success());
}
