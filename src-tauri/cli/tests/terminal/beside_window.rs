//! Tests commands and HTTP calls beside an application that this process holds open as the window does.

use super::sealroad_command;
use app::lifecycle::closing::Closing;
use app::{App, Options};
use node::DataFolder;
use serde_json::{Value, json};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::process::Output;
use test_support::TempFolder;

const PASSPHRASE: &str = "correct horse";

fn open_window(folder: &TempFolder) -> App {
    let data = Some(folder.join("data"));
    let window = App::open(Options { data }).unwrap();
    window.serve_scripts();
    window
}

fn allow(window: &App, allowed: bool) -> Result<Value, Value> {
    window.call(json!({ "call": "set-script-access", "allowed": allowed }))
}

fn window_with_firm(folder: &TempFolder) -> App {
    let window = open_window(folder);
    let profile = json!({ "name": { "en": "Lamps" }, "country": "DE", "identifiers": [], "roles": ["exporter"] });
    let set_up = json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE });
    window.call(set_up).unwrap();
    window
}

/// Imports one product by command, with the right passphrase.
fn import(folder: &TempFolder, number: &str) -> Output {
    let file = folder.path_of("in.csv");
    std::fs::write(&file, format!("SKU,Name,Unit\n{number},Lamp,pcs\n")).unwrap();
    let mut command = sealroad_command(&["import", &file, "--as", "products", "--data", &folder.path_of("data")]);
    command.env("SEALROAD_PASSPHRASE", PASSPHRASE).output().unwrap()
}

#[track_caller]
fn assert_refused(output: &Output, words: &str) {
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains(words), "{output:?}");
}

fn published(folder: &TempFolder) -> Option<(String, String)> {
    DataFolder::running_instance(&folder.join("data"))
}

fn connect(url: &str) -> TcpStream {
    TcpStream::connect(url.trim_start_matches("http://")).unwrap()
}

/// The whole response to a request, such as `GET /`.
fn send((url, token): &(String, String), route: &str, body: &str) -> String {
    send_on(connect(url), token, route, body).unwrap()
}

fn send_on(mut stream: TcpStream, token: &str, route: &str, body: &str) -> std::io::Result<String> {
    let host = stream.peer_addr()?;
    let head = format!("{route} HTTP/1.1\r\nhost: {host}\r\nx-sealroad-token: {token}\r\nconnection: close");
    stream.write_all(format!("{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes())?;
    let mut response = String::new();
    stream.read_to_string(&mut response).map(|_| response)
}

fn call(folder: &TempFolder, request: &Value) -> Value {
    let response = send(&published(folder).unwrap(), "POST /call", &request.to_string());
    serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
}

fn product_count(window: &App) -> usize {
    let list = json!({ "call": "list", "table": "products", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 50 });
    window.call(list).unwrap()["rows"].as_array().unwrap().len()
}

#[test]
fn commands_reach_the_window_only_while_that_is_allowed() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    assert_eq!(published(&folder), None);
    assert_refused(&import(&folder, "A"), "Settings");

    let access = allow(&window, true).unwrap();
    let first = published(&folder).unwrap();
    assert_eq!(access["url"], first.0);
    assert!(import(&folder, "B").status.success());
    assert_eq!(product_count(&window), 1);
    assert!(send(&first, "GET /", "").starts_with("HTTP/1.1 404"));
    let guessed = (first.0.clone(), "0".repeat(64));
    assert!(send(&guessed, "POST /call", "").starts_with("HTTP/1.1 401"));

    let open = connect(&first.0);
    assert_eq!(allow(&window, false).unwrap()["allowed"], false);
    assert_eq!(published(&folder), None);
    assert_eq!(send_on(open, &first.1, "GET /epcis/events", "").unwrap_or_default(), "");
    assert_refused(&import(&folder, "C"), "Settings");

    allow(&window, true).unwrap();
    assert_ne!(published(&folder).unwrap().1, first.1);
    assert!(Closing::default().back_up(&window));
    assert_eq!(published(&folder), None);
}

#[test]
fn the_setting_survives_a_restart_but_no_command_unlocks_the_window() {
    let folder = TempFolder::new("window");
    allow(&window_with_firm(&folder), true).unwrap();
    let window = open_window(&folder);
    assert_refused(&import(&folder, "A"), "is locked");
    let unlock = json!({ "call": "unlock", "passphrase": PASSPHRASE });
    assert_eq!(call(&folder, &unlock)["code"], "window-only");
    assert_eq!(window.call(json!({ "call": "session" })).unwrap()["stage"], "locked");
    window.call(unlock).unwrap();
    assert!(import(&folder, "B").status.success());
    assert_eq!(product_count(&window), 1);
}

#[test]
fn a_locked_window_refuses_all_but_the_progress_of_a_started_import() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    allow(&window, true).unwrap();
    for name in [
        "window-activity",
        "set-idle-time",
        "set-script-access",
        "install-update",
    ] {
        assert_eq!(call(&folder, &json!({ "call": name }))["code"], "window-only");
    }
    let events = || send(&published(&folder).unwrap(), "GET /epcis/events", "");
    assert!(events().starts_with("HTTP/1.1 200"));
    let file = base::convert::encode_base64(b"SKU,Name,Unit\nA,Lamp,pcs\n");
    let preview = json!({ "call": "import-preview", "name": "in.csv", "file": file, "as": "products" });
    let id = call(&folder, &preview)["import"].clone();
    call(&folder, &json!({ "call": "import-start", "import": id, "mended": [] }));

    window.call(json!({ "call": "lock" })).unwrap();
    let progress = json!({ "call": "import-progress", "import": id });
    test_support::wait_until("the import ends", || call(&folder, &progress)["state"] != "running");
    assert_eq!(call(&folder, &progress)["report"]["accepted"], 1);
    assert_refused(&import(&folder, "B"), "is locked");
    let refusal = call(&folder, &json!({ "call": "home", "unlock_with": PASSPHRASE }));
    assert!(
        refusal["code"] == "window-locked" && refusal["retry"] == true,
        "{refusal}"
    );
    assert!(events().starts_with("HTTP/1.1 503"));
}

#[test]
fn a_public_call_has_its_own_path_behind_the_same_guards() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    allow(&window, true).unwrap();
    let address = published(&folder).unwrap();
    let assert_answer = |address: &(String, String), route: &str, status: &str, words: &str| {
        let response = send(address, route, "{}");
        let is_expected = response.starts_with(&format!("HTTP/1.1 {status}")) && response.contains(words);
        assert!(is_expected, "{route}: {response}");
    };
    assert_answer(&address, "POST /call/session", "200", "Lamps");
    assert_answer(&address, "POST /call/home", "404", "bad-call");
    assert_answer(&address, "POST /call/unlock", "422", "window-only");
    let guessed = (address.0.clone(), "0".repeat(64));
    assert_answer(&guessed, "POST /call/session", "401", "wrong-token");
    let foreign = "POST /call/session HTTP/1.1\r\norigin: http://example.com\r\nx-rest:";
    assert_answer(&address, foreign, "403", "wrong origin");
    window.call(json!({ "call": "lock" })).unwrap();
    assert_answer(&address, "POST /call/session", "422", "window-locked");
}

#[test]
fn a_script_neither_sets_up_a_firm_nor_reaches_the_sample() {
    let folder = TempFolder::new("window");
    std::fs::create_dir(folder.join("data")).unwrap();
    std::fs::write(folder.join("data/scripts-allowed"), "").unwrap();
    let window = open_window(&folder);
    assert_eq!(call(&folder, &json!({ "call": "load-sample" }))["code"], "first-run");
    assert_eq!(import(&folder, "A").status.code(), Some(2));
    window.call(json!({ "call": "load-sample" })).unwrap();
    assert_refused(&import(&folder, "A"), "sample company");
    assert_eq!(allow(&window, true).unwrap_err()["code"], "not-in-the-sample");
}

#[test]
fn the_address_of_a_crashed_window_is_ignored() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    allow(&window, true).unwrap();
    let (url, token) = published(&folder).unwrap();
    drop(window);
    let crashed = DataFolder::open(folder.join("data")).unwrap();
    crashed.publish_address(&url, &token).unwrap();
    drop(crashed);
    assert!(import(&folder, "A").status.success());
}

#[test]
fn a_report_is_in_the_language_of_the_command_and_counts_each_row_once() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    let mut settings = window.call(json!({ "call": "settings" })).unwrap();
    settings["language"] = json!("zh");
    window
        .call(json!({ "call": "change-settings", "settings": settings }))
        .unwrap();
    allow(&window, true).unwrap();
    let file = folder.path_of("in.csv");
    std::fs::write(
        &file,
        "Shipment,Shipper,Consignee,From,To,Mode\n,,Weber,CNNBO,DEHAM,sea\n",
    )
    .unwrap();
    let data = folder.path_of("data");
    let mut command = sealroad_command(&["import", &file, "--as", "shipments", "--data", &data, "--lang", "en"]);
    let printed = String::from_utf8(command.output().unwrap().stdout).unwrap();
    assert!(printed.contains("0 accepted, 1 rejected"), "{printed}");
    let is_chinese = |letter: char| ('\u{4e00}'..='\u{9fff}').contains(&letter);
    assert!(!printed.contains(is_chinese), "{printed}");
}

#[test]
fn a_command_says_that_its_import_was_interrupted() {
    let folder = TempFolder::new("window");
    let window = window_with_firm(&folder);
    allow(&window, true).unwrap();
    let (url, token) = published(&folder).unwrap();
    // Passes calls on until the command asks for progress, and then ends as a window that is closed does.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let relay_url = format!("http://{}", listener.local_addr().unwrap());
    window.folder().publish_address(&relay_url, &token).unwrap();
    let relay = std::thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.unwrap();
            let mut lines = BufReader::new(&stream);
            let head = Vec::from_iter(
                (&mut lines)
                    .lines()
                    .map(Result::unwrap)
                    .take_while(|line| !line.is_empty()),
            );
            let length = head.iter().find_map(|line| line.strip_prefix("content-length: "));
            let mut body = String::new();
            let mut rest = lines.take(length.unwrap().parse().unwrap());
            rest.read_to_string(&mut body).unwrap();
            if body.contains("import-progress") {
                return;
            }
            let response = send_on(connect(&url), &token, "POST /call", &body).unwrap();
            stream.write_all(response.as_bytes()).unwrap();
        }
    });
    assert_refused(&import(&folder, "A"), "run the same command again");
    relay.join().unwrap();
}
