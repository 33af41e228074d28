//! Tests `sealroad passport serve`: whose ledger it serves as others open and close the folder, and what it refuses.

use super::{Server, sealroad, sealroad_command};
use serde_json::{Value, json};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::Stdio;
use test_support::TempFolder;

const LABEL: &str = "/01/09521000000018/10/L7/21/S1";

fn call(server: &Server, request: &Value) -> Value {
    let response = server.post(&server.address, &server.token, &request.to_string());
    assert!(response.starts_with("HTTP/1.1 200"), "{request}: {response}");
    serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
}

fn sign(server: &Server, kind: &str, body: Value) {
    let payloads = json!([{ "kind": format!("supply-chain.{kind}.1"), "body": body }]);
    let review = call(server, &json!({ "call": "review", "payloads": payloads }));
    call(
        server,
        &json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

/// Sets up a firm with a published lot, and returns the lot.
fn publish_lot(office: &Server, site: &str) -> String {
    let profile = json!({ "name": { "en": "Lamps" }, "country": "CN", "identifiers": [], "roles": ["exporter"] });
    let session = call(
        office,
        &json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" }),
    );
    let [product, lot] = ["product", "lot"].map(|kind| format!("{kind}:{}:L7", session["party"].as_str().unwrap()));
    let defined = json!({ "number": "L7", "gtin": "09521000000018", "name": { "en": "Lamp" }, "unit": "H87" });
    sign(office, "product-defined", defined);
    let made = json!({ "number": "L7", "product": product, "quantity": { "value": 9, "scale": 0, "unit": "H87" },
        "place": { "name": "Ningbo" }, "at": { "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" }, "origin": "CN" });
    sign(office, "lot-made", made);
    let series = json!({ "count": 9, "range": { "prefix": "S", "first": 1, "digits": 1 } });
    sign(office, "series-made", json!({ "lot": lot, "series": series }));
    let publish = json!({ "call": "passport-publish", "subject": lot, "base_url": "lamps.example", "out": site });
    call(office, &publish);
    lot
}

fn start_public(data: &str) -> Server {
    let mut command = sealroad_command(&["passport", "serve", "--data", data]);
    command
        .env("SEALROAD_PASSPHRASE", "correct horse")
        .stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut line = String::new();
    BufReader::new(child.stdout.take().unwrap())
        .read_line(&mut line)
        .unwrap();
    let ready: Value = serde_json::from_str(&line).unwrap();
    let port = ready["url"]
        .as_str()
        .unwrap()
        .strip_prefix("http://127.0.0.1:")
        .unwrap();
    Server {
        child,
        address: format!("127.0.0.1:{port}"),
        token: String::new(),
    }
}

/// The status of the answer to a request head.
fn status(server: &Server, start: &str, headers: &str) -> String {
    let mut stream = TcpStream::connect(&server.address).unwrap();
    let mut response = Vec::new();
    let head = format!("{start} HTTP/1.1\r\nhost: lamps.example\r\n{headers}\r\n");
    stream.write_all(head.as_bytes()).unwrap();
    // A request that was not read to its end is answered and then reset.
    let _reset = stream.read_to_end(&mut response);
    String::from_utf8_lossy(&response).chars().skip(9).take(3).collect()
}

/// The page of the label, once a process has the ledger unlocked.
fn page(public: &Server) -> String {
    let mut answers = (0..12).map(|_| public.get(LABEL));
    let answer = answers.find(|answer| !answer.starts_with("HTTP/1.1 503")).unwrap();
    assert!(
        answer.starts_with("HTTP/1.1 200") && answer.contains("cache-control: no-store"),
        "{answer:.300}"
    );
    answer
}

fn assert_refusals(public: &Server) {
    assert_eq!(status(public, "POST /call", "content-length: 0\r\n"), "404");
    assert_eq!(status(public, "GET /01/09521000000018/10/L8", ""), "404");
    assert_eq!(status(public, "DELETE /", ""), "405");
    assert_eq!(status(public, &format!("GET /{}", "a".repeat(3_000)), ""), "414");
    assert_eq!(
        status(public, "GET /", &format!("x: {}\r\n", "a".repeat(20_000))),
        "431"
    );
    let post = format!("POST {LABEL}");
    assert_eq!(status(public, &post, "content-length: 100000\r\n"), "413");
    // What a client puts before the proxy's own entry does not count.
    let from =
        |first: u8, last: u8| format!("content-length: 0\r\nx-forwarded-for: 192.0.2.{first}, 192.0.2.{last}\r\n");
    let statuses = Vec::from_iter((0..12).map(|first| status(public, &post, &from(first, 200))));
    assert_eq!((statuses[9].as_str(), statuses[11].as_str()), ("200", "429"));
    assert_eq!(status(public, &post, &from(1, 201)), "200");
}

#[test]
fn passports_stay_current_whoever_has_the_folder_open() {
    let folder = TempFolder::new("passport-server");
    let data = folder.path_of("data");
    let office = Server::start(&data);
    let lot = publish_lot(&office, &folder.path_of("site"));
    let public = start_public(&data);
    let preview = "user-agent: WhatsApp/2.23\r\n";
    assert_eq!(status(&public, &format!("GET {LABEL}"), preview), "200");
    let sightings = json!({ "call": "sightings", "subject": lot });
    assert_eq!(call(&office, &sightings)["countries"], json!([]));
    assert!(!page(&public).contains("Cable overheats"));
    assert_eq!(call(&office, &sightings)["countries"], json!([["", 1]]));
    assert!(public.get("/.well-known/did.json").contains("did:web:lamps.example"));
    assert_refusals(&public);

    // Alone, the server opens the ledger itself, and gives it up to whoever asks.
    drop(office);
    page(&public);
    let fsck = sealroad(&["fsck", "--data", &data]);
    assert!(fsck.status.success(), "{fsck:?}");
    page(&public);
    let office = Server::spawn(sealroad_command(&["serve", "--data", &data]).env_remove("SEALROAD_PASSPHRASE"));
    assert_eq!(status(&public, &format!("GET {LABEL}"), ""), "503");
    call(&office, &json!({ "call": "unlock", "passphrase": "correct horse" }));
    let recall = json!({ "about": [lot], "hazard": "serious", "reason": { "en": "Cable overheats" },
        "instruction": { "en": "Return it" } });
    sign(&office, "recalled", recall);
    assert!(page(&public).contains("Cable overheats"));
}
