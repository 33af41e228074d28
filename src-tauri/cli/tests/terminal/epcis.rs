//! Tests the EPCIS routes of `sealroad serve` with a client that others wrote.

use super::{Server, sealroad, set_up, stdout_json};
use serde_json::json;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::process::Command;
use test_support::TempFolder;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

#[test]
fn outside_client_captures_and_queries() {
    let folder = TempFolder::new("epcis");
    let data = folder.path_of("data");
    let file = format!("{ROOT}/tests/fixtures/import/files/epcis-1.2.xml");
    set_up(&data);
    let imported = sealroad(&["import", &file, "--as", "epcis", "--data", &data, "--json"]);
    assert_eq!(stdout_json(&imported)["rows"], 3, "{imported:?}");
    let server = Server::start(&data);
    let scripts = if cfg!(windows) { "Scripts" } else { "bin" };
    let mut client = Command::new(format!("{ROOT}/target/python/{scripts}/python"));
    client.arg(format!("{ROOT}/tests/python/epcis_client.py"));
    client.env("EPCIS_URL", format!("http://{}/epcis", server.address));
    client.env("EPCIS_TOKEN", &server.token).env("no_proxy", "127.0.0.1");
    assert_eq!(
        stdout_json(&client.output().unwrap()),
        json!({ "problems": "", "success": true, "events": 4, "steps": ["commissioning", "packing", "shipping"] })
    );
    // Both responses arrive although the body is never sent.
    for (token, status) in [("0000", " 401 "), (server.token.as_str(), " 413 ")] {
        let mut stream = TcpStream::connect(&server.address).unwrap();
        let headers = format!("host: {}\r\nauthorization: Bearer {token}", server.address);
        write!(
            stream,
            "POST /epcis/capture HTTP/1.1\r\n{headers}\r\ncontent-length: 90000000\r\n\r\n"
        )
        .unwrap();
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line).unwrap();
        assert!(line.contains(status), "{line}");
    }
    assert!(server.get("/epcis/events").starts_with("HTTP/1.1 401"));
}
