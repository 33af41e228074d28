//! Tests the CLI as scripts use it: output formats, exit codes and the running instance.

#![expect(clippy::unwrap_used, clippy::panic, reason = "tests")]

mod beside_window;
mod channels;
mod conformity;
mod credit;
mod customs;
mod encryption;
mod epcis;
mod erasure;
mod exports;
mod feeds;
mod help;
mod labels;
mod maintenance;
mod overview;
mod parcels;
mod passport_server;
mod print;
mod risk;
mod sanctions;
mod tables;
mod time_zone;
mod trace;
mod update;
mod verify;
mod void;
mod website;

use serde_json::Value;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use test_support::TempFolder;

const PASSPHRASE: &str = "correct horse";

fn sealroad_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sealroad"));
    command
        .args(arguments)
        .env("SEALROAD_PASSPHRASE", PASSPHRASE)
        .env("LANG", "C")
        .env_remove("LC_ALL")
        .stdin(Stdio::null());
    command
}

fn sealroad(arguments: &[&str]) -> Output {
    sealroad_command(arguments).output().unwrap()
}

fn set_up(data: &str) {
    let founded = sealroad(&["set-up", "--name", "My firm", "--country", "CN", "--data", data]);
    assert!(founded.status.success(), "{founded:?}");
}

/// Opens a database of a firm's folder.
fn open_database(file: impl AsRef<Path>) -> rusqlite::Connection {
    let lock = node::KeyLock::Passphrase(PASSPHRASE.to_owned());
    let _unless_sample = node::Keystore::open_in(file.as_ref().parent().unwrap(), &lock);
    node::open_connection(file).unwrap()
}

fn stdout_json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{error}: {output:?}"))
}

fn object_keys(value: &Value) -> Vec<&str> {
    value.as_object().unwrap().keys().map(String::as_str).collect()
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: pdftotext")]
fn demo_leaves_an_invoice_a_label_and_a_passport() {
    let folder = TempFolder::new("main");
    let out = folder.path_of("out");
    let demo = sealroad(&["demo", "--out", &out, "--documents"]);
    assert!(demo.status.success(), "{demo:?}");
    for (name, expected) in [("invoice.pdf", "4,770.61"), ("label.pdf", "DC1101-0014")] {
        let file = format!("{out}/{name}");
        assert!(String::from_utf8_lossy(&demo.stdout).contains(&file), "{demo:?}");
        let text = Command::new("pdftotext").args([&file, "-"]).output().unwrap();
        assert!(String::from_utf8_lossy(&text.stdout).contains(expected), "{text:?}");
    }
    let passport = format!("{out}/passport.html");
    let anchor = format!("{out}/anchor.json");
    assert_eq!(
        sealroad(&["verify", &passport, "--anchor", &anchor]).status.code(),
        Some(0)
    );
}

#[test]
fn verify_exits_with_right_codes_on_demo_evidence() {
    let folder = TempFolder::new("main");
    let out = folder.path_of("out");
    let data = folder.path_of("data");
    let demo = sealroad(&["demo", "--out", &out, "--data", &data, "--play"]);
    assert!(demo.status.success(), "{demo:?}");
    let played = String::from_utf8_lossy(&demo.stdout);
    let is_delivery = |line: &str| line.contains("  Rheinbett ") && line.ends_with(": Delivered JL-0117");
    assert!(played.lines().any(is_delivery), "{played}");
    // These records also notify the contract, whose subject sorts before the shipment's.
    assert!(
        played.contains("Departed JL-0117") && !played.contains("Arrived K-2041"),
        "{played}"
    );
    let evidence = format!("{out}/evidence.json");
    let anchor = format!("{out}/anchor.json");
    let accepted = sealroad(&["verify", &evidence, "--anchor", &anchor, "--json"]);
    let report = stdout_json(&accepted);
    assert_eq!(
        (accepted.status.code(), &report["verdict"]),
        (Some(0), &Value::from("accepted"))
    );
    assert_eq!(
        object_keys(&report),
        ["as_of", "checks", "first_failed", "network", "not_proved", "verdict"]
    );
    assert_eq!(object_keys(&report["as_of"]), ["height", "time"]);
    let consistent = sealroad(&["verify", &evidence, "--json"]);
    assert_eq!(
        (consistent.status.code(), &stdout_json(&consistent)["network"]),
        (Some(3), &Value::Null)
    );
    let late = sealroad(&[
        "verify",
        &evidence,
        "--anchor",
        &anchor,
        "--not-before",
        "1000000",
        "--json",
    ]);
    assert_eq!(
        (late.status.code(), &stdout_json(&late)["first_failed"]),
        (Some(1), &Value::from("freshness"))
    );
    assert_eq!(
        sealroad(&["verify", &folder.path_of("nothing"), "--json"])
            .status
            .code(),
        Some(2)
    );
    let fsck = sealroad(&["fsck", "--data", &data, "--json"]);
    assert_eq!(
        (fsck.status.code(), object_keys(&stdout_json(&fsck))),
        (Some(0), vec!["clean", "faults", "height", "root"])
    );
}

#[test]
fn verify_prints_recall_first() {
    let folder = TempFolder::new("main");
    let data = folder.path_of("data");
    let file = folder.path_of("lot.json");
    let demo = sealroad(&["demo", "--out", &folder.path_of("out"), "--data", &data]);
    assert!(demo.status.success(), "{demo:?}");
    let views = node::open_connection(Path::new(&data).join("sample/views.db")).unwrap();
    let lot: String = views
        .query_row("SELECT subject FROM rows WHERE number = 'PC-1098'", [], |row| {
            row.get(0)
        })
        .unwrap();
    let export_for = |audience| {
        sealroad(&[
            "export",
            "--subject",
            &lot,
            "--for",
            audience,
            "--data",
            &data,
            "--out",
            &file,
        ])
    };
    let export = export_for("full");
    assert!(export.status.success(), "{export:?}");
    for (language, expected) in [
        ("en", ["RECALLED", "Serious risk", "Buttons come off", "Stop selling"]),
        ("zh", ["已召回", "严重风险", "纽扣易脱落", "立即停止销售"]),
    ] {
        let output = sealroad(&["verify", &file, "--lang", language]);
        let output = String::from_utf8(output.stdout).unwrap();
        let mut lines = output.lines().map(str::trim_start);
        for word in expected {
            let line = lines.next().unwrap_or_default();
            assert!(line.starts_with(word), "{word}: {output}");
        }
    }
    let export = export_for("public");
    assert!(export.status.success(), "{export:?}");
    let output = String::from_utf8(sealroad(&["verify", &file]).stdout).unwrap();
    let answers: Vec<&str> = output
        .lines()
        .take_while(|line| !line.starts_with("Consistent"))
        .collect();
    assert!(answers[0].starts_with("RECALLED"), "{output}");
    for answer in [
        "Buttons come off",
        "(PC-1098)",
        "Maker or seller: Jilin",
        "instead of the maker",
        "Country of origin: China",
        "are withheld",
    ] {
        assert!(answers.iter().any(|line| line.contains(answer)), "{answer}: {output}");
    }
    let refused = export_for("Nobody");
    let message = String::from_utf8_lossy(&refused.stderr);
    assert!(
        !refused.status.success() && message.contains("“Nobody” has nothing to do"),
        "{refused:?}"
    );
}

#[test]
fn each_demo_has_its_own_network() {
    let folder = TempFolder::new("main");
    for name in ["one", "two"] {
        assert!(sealroad(&["demo", "--out", &folder.path_of(name)]).status.success());
    }
    let anchor = |name: &str| std::fs::read(Path::new(&folder.path_of(name)).join("anchor.json")).unwrap();
    assert_ne!(anchor("one"), anchor("two"));
    let foreign = sealroad(&[
        "verify",
        &folder.path_of("one/evidence.json"),
        "--anchor",
        &folder.path_of("two/anchor.json"),
        "--json",
    ]);
    assert_eq!(
        (foreign.status.code(), &stdout_json(&foreign)["first_failed"]),
        (Some(1), &Value::from("network"))
    );
}

#[test]
fn a_mistyped_data_folder_founds_no_firm() {
    let folder = TempFolder::new("main");
    let [firm, mistyped, file] = ["firm", "frim", "products.csv"].map(|name| folder.path_of(name));
    set_up(&firm);
    std::fs::write(&file, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    for command in [
        &["import", &file, "--as", "products"][..],
        &["import", &file, "--as", "products", "--dry-run"],
        &["sanctions", "import", &file],
        &["export", "--table", "products", "--out", &file],
        &["trace", "L1"],
    ] {
        let refused = sealroad(&[command, &["--data", &mistyped]].concat());
        let message = String::from_utf8_lossy(&refused.stderr);
        assert_eq!(refused.status.code(), Some(2), "{command:?}: {refused:?}");
        assert!(message.contains("set-up") && message.contains(&mistyped), "{message}");
        assert!(!Path::new(&mistyped).exists(), "{command:?}");
    }
}

#[test]
fn import_prints_stable_report() {
    let folder = TempFolder::new("main");
    let data = folder.path_of("data");
    let file = folder.path_of("products.csv");
    std::fs::write(&file, "SKU,Name,Unit\n001,Cover,pcs\n002,Case,boxes\n").unwrap();
    set_up(&data);
    let dry = sealroad(&[
        "import",
        &file,
        "--as",
        "products",
        "--data",
        &data,
        "--dry-run",
        "--json",
    ]);
    assert_eq!(dry.status.code(), Some(1));
    let done = sealroad(&["import", &file, "--as", "products", "--data", &data, "--json"]);
    let report = stdout_json(&done);
    assert_eq!(
        object_keys(&report),
        [
            "accepted",
            "already_imported",
            "doubtful",
            "questions",
            "reading",
            "refused",
            "rows",
            "tally"
        ]
    );
    assert_eq!(
        (&report["rows"], &report["accepted"], &report["already_imported"]),
        (&Value::from(2), &Value::from(1), &Value::Null)
    );
    assert_eq!(
        object_keys(&report["refused"][0]),
        ["code", "field", "id", "reason", "row", "value"]
    );
    assert_eq!(
        (&report["refused"][0]["row"], &report["refused"][0]["id"]),
        (&Value::from(3), &Value::from("002"))
    );
    let again = stdout_json(&sealroad(&[
        "import", &file, "--as", "products", "--data", &data, "--json",
    ]));
    assert!(again["already_imported"].is_string());
    std::fs::write(&file, "").unwrap();
    assert_eq!(
        sealroad(&["import", &file, "--as", "products", "--data", &data, "--json"])
            .status
            .code(),
        Some(2)
    );
}

#[test]
fn restores_backup_into_another_folder() {
    let folder = TempFolder::new("main");
    let data = folder.path_of("data");
    let out = folder.path_of("backup");
    let other = folder.path_of("other");
    let file = folder.path_of("products.csv");
    set_up(&data);
    std::fs::write(&file, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    assert!(
        sealroad(&["import", &file, "--as", "products", "--data", &data])
            .status
            .success()
    );
    assert!(sealroad(&["backup", "--out", &out, "--data", &data]).status.success());
    let restored = sealroad(&["restore", &out, "--data", &other]);
    assert!(restored.status.success(), "{restored:?}");
    let fsck = stdout_json(&sealroad(&["fsck", "--data", &other, "--json"]));
    assert_eq!(
        fsck["faults"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|fault| fault["file"] == "ledger.db")
            .count(),
        0
    );
    assert_ne!(sealroad(&["restore", &out, "--data", &other]).status.code(), Some(0));
}

/// A `sealroad serve` process, killed on drop.
struct Server {
    child: Child,
    address: String,
    token: String,
}

impl Server {
    fn start(data: &str) -> Self {
        Self::spawn(&mut sealroad_command(&["serve", "--data", data]))
    }

    fn spawn(command: &mut Command) -> Self {
        let mut child = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap())
            .read_line(&mut line)
            .unwrap();
        let ready: Value = serde_json::from_str(&line).unwrap();
        assert_eq!(object_keys(&ready), ["token", "url"]);
        let address = ready["url"].as_str().unwrap().trim_start_matches("http://").to_owned();
        Self {
            child,
            address,
            token: ready["token"].as_str().unwrap().to_owned(),
        }
    }

    /// Returns the whole response, headers included; the body may be binary.
    fn get(&self, path: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).unwrap();
        let head = format!(
            "GET {path} HTTP/1.1\r\nhost: {}\r\nconnection: close\r\n\r\n",
            self.address
        );
        stream.write_all(head.as_bytes()).unwrap();
        let mut response = Vec::new();
        stream.read_to_end(&mut response).unwrap();
        String::from_utf8_lossy(&response).into_owned()
    }

    fn post(&self, host: &str, token: &str, body: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).unwrap();
        let head = format!(
            "POST /call HTTP/1.1\r\nhost: {host}\r\nx-sealroad-token: {token}\r\ncontent-type: application/json\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.write_all(head.as_bytes()).unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        response
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.child.kill().unwrap_or_default();
        self.child.wait().unwrap();
    }
}

#[test]
fn serve_requires_its_token_and_host() {
    let folder = TempFolder::new("main");
    let data = folder.path_of("data");
    let server = Server::start(&data);
    let session = r#"{"call":"session"}"#;
    assert!(
        server
            .post(&server.address, &server.token, session)
            .contains("first-run")
    );
    assert!(
        server
            .post(&server.address, "0000", session)
            .starts_with("HTTP/1.1 401")
    );
    assert!(
        server
            .post("evil.example", &server.token, session)
            .starts_with("HTTP/1.1 403")
    );
    assert!(
        server
            .post(&server.address, &server.token, r#"{"call":"x"}"#)
            .starts_with("HTTP/1.1 422")
    );
    assert!(
        server
            .post(&server.address, &server.token, r#"{"call":"load-sample"}"#)
            .contains("\"ready\"")
    );
    // The CLI finds the running instance and calls it.
    let id = sealroad(&["network", "id", "--data", &data]);
    assert_eq!(String::from_utf8_lossy(&id.stdout).trim().len(), 64, "{id:?}");
    // A second server cannot open the same folder.
    let second = sealroad(&["serve", "--data", &data]);
    assert_eq!(second.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&second.stderr).contains("in use"));
}

#[test]
fn serve_rejects_bad_requests_before_reading_body() {
    let folder = TempFolder::new("main");
    let server = Server::start(&folder.path_of("data"));
    let own = format!("host: {}\r\n", server.address);
    let status_line = |lines: &str| {
        let mut stream = TcpStream::connect(&server.address).unwrap();
        write!(stream, "POST /call HTTP/1.1\r\n{lines}\r\n").unwrap();
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line).unwrap();
        line
    };
    // The response arrives although the body is never sent.
    let large = "content-length: 90000000\r\n";
    assert!(status_line(&format!("{own}{large}")).contains(" 401 "));
    let token = format!("x-sealroad-token: {}\r\n", server.token);
    for lines in [
        format!("{own}{token}origin: http://evil.example\r\n{large}"),
        format!("{own}host: evil.example\r\n{token}{large}"),
        format!("{token}{large}"),
    ] {
        assert!(status_line(&lines).contains(" 403 "), "{lines}");
    }
    let too_large = format!(
        "{own}{token}origin: http://{}\r\ncontent-length: 900000000\r\n",
        server.address
    );
    assert!(status_line(&too_large).contains(" 413 "));
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: /dev/zero")]
fn rejects_endless_input_and_failed_write_keeps_old_file() {
    let folder = TempFolder::new("main");
    let out = folder.path_of("out");
    let data = folder.path_of("data");
    assert!(sealroad(&["demo", "--out", &out, "--data", &data]).status.success());
    let endless = sealroad(&["verify", "/dev/zero", "--json"]);
    assert_eq!(
        (endless.status.code(), &stdout_json(&endless)["verdict"]),
        (Some(2), &Value::from("unreadable"))
    );
    // The name of the temporary file would be too long.
    let anchor = format!("{out}/{}.json", "a".repeat(248));
    let old = b"the former file";
    std::fs::write(&anchor, old).unwrap();
    let failed = sealroad(&["export", "--anchor", "--out", &anchor, "--data", &data]);
    assert_eq!(failed.status.code(), Some(2), "{failed:?}");
    assert_eq!(std::fs::read(&anchor).unwrap(), old);
}

#[test]
fn serve_sends_security_headers_on_every_response() {
    let folder = TempFolder::new("main");
    let server = Server::start(&folder.path_of("data"));
    let session = server.post(&server.address, &server.token, r#"{"call":"session"}"#);
    let verify_page = server.get("/verify.html");
    for response in [&session, &server.get("/"), &server.get("/nothing.js"), &verify_page] {
        let head = response.split("\r\n\r\n").next().unwrap();
        for line in [
            "x-content-type-options: nosniff",
            "referrer-policy: no-referrer",
            "x-frame-options: DENY",
            "cross-origin-opener-policy: same-origin",
            "cross-origin-resource-policy: same-origin",
            "cache-control: no-store",
        ] {
            assert!(head.contains(line), "{line}: {head}");
        }
        assert!(head.contains("frame-ancestors 'none'"), "{head}");
        // The public verification page has its own content security policy; a second one would block its scripts.
        assert_eq!(head.contains("default-src 'self'"), response != &verify_page, "{head}");
    }
    let icon = server.get("/favicon.ico");
    assert!(
        icon.starts_with("HTTP/1.1 200") && icon.contains("image/x-icon"),
        "{}",
        &icon[..300]
    );
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn serve_exits_cleanly_on_sigterm() {
    let folder = TempFolder::new("main");
    let mut server = Server::start(&folder.path_of("data"));
    let signalled = Command::new("kill")
        .args(["-TERM", &server.child.id().to_string()])
        .status()
        .unwrap();
    assert!(signalled.success());
    assert_eq!(server.child.wait().unwrap().code(), Some(0));
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn serve_backs_up_the_days_work_when_it_ends() {
    let folder = TempFolder::new("main");
    let [data, drive, sheet] = ["data", "drive", "products.csv"].map(|name| folder.path_of(name));
    let import = |number: &str| {
        std::fs::write(&sheet, format!("SKU,Name,Unit\n{number},Cover,pcs\n")).unwrap();
        assert!(
            sealroad(&["import", &sheet, "--as", "products", "--data", &data])
                .status
                .success()
        );
    };
    set_up(&data);
    import("001");
    let mut server = Server::start(&data);
    let choose = serde_json::json!({ "call": "set-daily-backup", "folder": drive });
    server.post(&server.address, &server.token, &choose.to_string());
    import("002");
    Command::new("kill")
        .arg(server.child.id().to_string())
        .status()
        .unwrap();
    assert_eq!(server.child.wait().unwrap().code(), Some(0));
    drop(open_database(Path::new(&data).join("desk.db")));
    let backups = std::fs::read_dir(&drive).unwrap().map(|entry| entry.unwrap().path());
    assert_eq!(node::fsck(&backups.max().unwrap()).unwrap().height, 3);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /dev/full")]
fn broken_pipe_succeeds_but_failed_output_is_an_error() {
    let folder = TempFolder::new("main");
    let out = folder.path_of("out");
    assert!(sealroad(&["demo", "--out", &out]).status.success());
    let evidence = format!("{out}/evidence.json");
    let anchor = format!("{out}/anchor.json");
    let verify = || sealroad_command(&["verify", &evidence, "--anchor", &anchor]);
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let unread = verify().stdout(writer).stderr(Stdio::piped()).output().unwrap();
    assert_eq!(
        (unread.status.code(), unread.stderr.as_slice()),
        (Some(0), &b""[..]),
        "{unread:?}"
    );
    // A device that is always full.
    let full = std::fs::File::options().write(true).open("/dev/full").unwrap();
    let lost = verify().stdout(full).stderr(Stdio::piped()).output().unwrap();
    let stderr = String::from_utf8_lossy(&lost.stderr).into_owned();
    assert_eq!(lost.status.code(), Some(2), "{stderr}");
    assert!(
        stderr.contains("could not be written") && !stderr.contains("panicked"),
        "{stderr}"
    );
}
