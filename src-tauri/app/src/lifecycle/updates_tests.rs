//! Tests updates against a distributor's server on loopback.

use super::app::App;
use super::updates::run_if_due;
use crate::testing::{call_error_code, call_ok, open_app};
use crate::updates::source::UpdateSource;
use crate::updates::{VERSION, platform};
use base::convert::encode_base64;
use base::error::ErrorCode;
use blake2::{Blake2b512, Digest as _};
use ed25519_dalek::{Signer as _, SigningKey};
use ledger::Hash;
use node::{Clock as _, SystemClock};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::sync::Arc;
use test_support::TempFolder;

const INSTALLER: &[u8] = b"the installer";
const KEY_ID: &[u8] = b"12345678";

/// A `.minisig` file by the key with this seed.
fn minisign(seed: u8, bytes: &[u8]) -> Vec<u8> {
    let key = SigningKey::from_bytes(&[seed; 32]);
    let signature = key.sign(&Blake2b512::digest(bytes)).to_bytes();
    let first = encode_base64(&[b"ED".as_slice(), KEY_ID, &signature].concat());
    let second = encode_base64(&key.sign(&[signature.as_slice(), b"test"].concat()).to_bytes());
    format!("untrusted comment: test\n{first}\ntrusted comment: test\n{second}\n").into_bytes()
}

fn manifest(version: &str) -> Value {
    let installer = json!({ "name": "setup.exe", "size": INSTALLER.len(), "sha256": Hash::of(INSTALLER) });
    json!({ "format": "sealroad-update.1", "version": version, "notes": { "en": "Faster." },
        "files": { platform(): installer } })
}

/// Serves files under `/files`, and redirects to there from `/latest`.
#[derive(Default)]
struct Distributor {
    files: Mutex<BTreeMap<String, Vec<u8>>>,
    requests: Mutex<Vec<Vec<String>>>,
}

impl Distributor {
    fn start(app: &App) -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let distributor = Arc::new(Self::default());
        let url = format!("http://{}/latest/update.json", listener.local_addr().unwrap());
        let key = SigningKey::from_bytes(&[1; 32]).verifying_key();
        let key = encode_base64(&[b"Ed".as_slice(), KEY_ID, key.as_bytes()].concat());
        *app.updates.source.write() = UpdateSource::new(&url, &key);
        let server = Arc::clone(&distributor);
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let response = server.respond(lines.take_while(|line| !line.is_empty()).collect());
                let _closed = stream.write_all(&response);
            }
        });
        distributor.publish(&manifest("99.0.0"));
        distributor
    }

    fn respond(&self, request: Vec<String>) -> Vec<u8> {
        let path = request[0].split(' ').nth(1).unwrap().to_owned();
        self.requests.lock().push(request);
        let name = path.rsplit('/').next().unwrap();
        let (status, body) = match self.files.lock().get(name) {
            _ if path.starts_with("/latest/") => (format!("302 Found\r\nLocation: /files/{name}"), Vec::new()),
            Some(body) => ("200 OK".to_owned(), body.clone()),
            None => ("404 Not Found".to_owned(), Vec::new()),
        };
        [
            format!("HTTP/1.1 {status}\r\nConnection: close\r\n\r\n").into_bytes(),
            body,
        ]
        .concat()
    }

    fn put(&self, name: &str, bytes: &[u8]) {
        self.files.lock().insert(name.to_owned(), bytes.to_vec());
    }

    fn publish(&self, manifest: &Value) {
        let bytes = manifest.to_string().into_bytes();
        self.put("update.json", &bytes);
        self.put("update.json.minisig", &minisign(1, &bytes));
        self.put("setup.exe", INSTALLER);
    }

    fn take_requests(&self) -> Vec<Vec<String>> {
        std::mem::take(&mut *self.requests.lock())
    }
}

fn ask(app: &App, call: &str) -> Value {
    call_ok(app, json!({ "call": call }))
}

fn refusal(app: &App, call: &str) -> String {
    call_error_code(app, json!({ "call": call }))
}

#[test]
fn source_is_asked_only_when_switched_on_and_learns_nothing() {
    let folder = TempFolder::new("updates");
    let app = open_app(&folder);
    *app.updates.source.write() = Err(ErrorCode::UpdateNoSource.into());
    let status = ask(&app, "updates");
    assert!(status["source"].is_null() && status["failed"].is_null());
    assert_eq!(refusal(&app, "check-update"), "update.no-source");

    let distributor = Distributor::start(&app);
    let start = SystemClock.now();
    let requests_after = |hours: i64| {
        run_if_due(&app, start.plus_millis(hours * 3_600_000), &|| false).unwrap();
        distributor.take_requests()
    };
    assert_eq!(ask(&app, "updates")["automatic"], false);
    assert!(requests_after(0).is_empty());
    call_ok(&app, json!({ "call": "set-automatic-updates", "automatic": true }));
    let requests = requests_after(0);
    assert_eq!(requests.len(), 6);
    for request in requests {
        let is_expected = |line: &String| {
            ["accept: */*", "user-agent: Sealroad"].contains(&line.as_str()) || line.starts_with("host: ")
        };
        assert!(
            !request[0].contains('?') && request[1..].iter().all(is_expected),
            "{request:?}"
        );
    }
    assert!(ask(&app, "updates")["offer"]["file"].is_string());
    // The installer is not fetched again.
    assert_eq!((requests_after(23).len(), requests_after(24).len()), (0, 4));
    call_ok(&app, json!({ "call": "set-automatic-updates", "automatic": false }));
    assert!(requests_after(100).is_empty());
}

#[test]
fn only_a_verified_installer_reaches_the_system() {
    let folder = TempFolder::new("updates");
    let app = open_app(&folder);
    let distributor = Distributor::start(&app);
    let opened = Arc::new(Mutex::new(Vec::new()));
    let sink = Arc::clone(&opened);
    app.set_installer_opener(Box::new(move |path| {
        std::fs::read(path).map(|bytes| sink.lock().push(bytes))
    }));
    assert_eq!(ask(&app, "check-update")["offer"]["notes"]["en"], "Faster.");
    for (served, code) in [
        ("THE INSTALLER", "update.altered"),
        ("the inst", "update.altered"),
        ("the installer and more", "update.too-large"),
    ] {
        distributor.put("setup.exe", served.as_bytes());
        assert_eq!(refusal(&app, "download-update"), code);
        let status = ask(&app, "updates");
        assert!(status["offer"]["file"].is_null() && status["failed"]["code"] == code);
        assert_eq!(std::fs::read_dir(folder.0.join("updates")).unwrap().count(), 2);
    }
    distributor.put("setup.exe", INSTALLER);
    let status = ask(&app, "download-update");
    std::fs::write(status["offer"]["file"].as_str().unwrap(), "THE INSTALLER").unwrap();
    assert_eq!(refusal(&app, "install-update"), "update.altered");
    ask(&app, "download-update");
    ask(&app, "install-update");
    assert_eq!(*opened.lock(), [INSTALLER]);

    std::fs::write(folder.0.join("updates/update.json"), manifest("98.0.0").to_string()).unwrap();
    assert_eq!(refusal(&app, "install-update"), "update.not-newer");
}

#[test]
fn forged_replayed_and_malformed_manifests_are_refused() {
    let folder = TempFolder::new("updates");
    let app = open_app(&folder);
    let distributor = Distributor::start(&app);
    let good = manifest("99.0.0").to_string();
    for (name, bytes, code) in [
        ("update.json.minisig", minisign(2, good.as_bytes()), "update.signature"),
        ("update.json.minisig", b"<html>".to_vec(), "update.signature"),
        (
            "update.json",
            good.replace("99.", "98.").into_bytes(),
            "update.signature",
        ),
        ("update.json", vec![b' '; (64 << 10) + 1], "update.too-large"),
    ] {
        distributor.publish(&manifest("99.0.0"));
        distributor.put(name, &bytes);
        assert_eq!(refusal(&app, "check-update"), code);
    }
    let installer = format!("/files/{}", platform());
    for (pointer, value, code) in [
        ("/version".to_owned(), json!("0.0.9"), "update.older"),
        ("/version".to_owned(), json!("new"), "update.manifest"),
        ("/format".to_owned(), json!("other"), "update.manifest"),
        ("/files".to_owned(), json!({}), "update.no-installer"),
        (format!("{installer}/name"), json!("../setup.exe"), "update.manifest"),
        (format!("{installer}/name"), json!(".."), "update.manifest"),
        (format!("{installer}/size"), json!((1 << 30) + 1), "update.manifest"),
    ] {
        let mut changed = manifest("99.0.0");
        *changed.pointer_mut(&pointer).unwrap() = value;
        distributor.publish(&changed);
        assert_eq!(refusal(&app, "check-update"), code, "{pointer}");
    }
    distributor.files.lock().clear();
    assert_eq!(refusal(&app, "check-update"), "update.unreachable");
    for version in [VERSION.to_owned(), format!("{VERSION}+again")] {
        distributor.publish(&manifest(&version));
        assert!(ask(&app, "check-update")["offer"].is_null());
        assert_eq!(refusal(&app, "download-update"), "update.not-newer");
    }
    assert!(!folder.0.join("updates").exists());
}
