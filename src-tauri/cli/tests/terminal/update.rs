//! Tests `sealroad update` against a release that the `minisign` program has signed.

use super::{sealroad, stdout_json};
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use test_support::TempFolder;

fn fixture(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/fixtures/update");
    folder.join(name)
}

/// Serves the fixtures on loopback and returns the manifest's URL.
fn serve_release() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/update.json", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let body = std::fs::read(fixture(&request[0].split(' ').nth(1).unwrap()[1..])).unwrap();
            stream
                .write_all(b"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n")
                .unwrap();
            stream.write_all(&body).unwrap();
        }
    });
    url
}

#[test]
fn manifest_is_written_as_it_was_signed() {
    let folder = TempFolder::new("update");
    let signed = std::fs::read(fixture("update.json")).unwrap();
    let out = folder.path_of("update.json");
    let notes = folder.path_of("notes.txt");
    std::fs::write(&notes, "Imports are faster.\n").unwrap();
    let manifest: serde_json::Value = serde_json::from_slice(&signed).unwrap();
    let file = |platform: &String| format!("--file={platform}={}", fixture("setup.bin").display());
    let files: Vec<String> = manifest["files"].as_object().unwrap().keys().map(file).collect();
    let notes = format!("--notes=en={notes}");
    let write = |version: &str| {
        let mut arguments = vec!["update", "manifest", version, &notes, "--out", &out];
        arguments.extend(files.iter().map(String::as_str));
        sealroad(&arguments).status.code()
    };
    assert_eq!((write("v99"), write("99.0.0")), (Some(2), Some(0)));
    assert_eq!(std::fs::read(&out).unwrap(), signed);
}

#[test]
fn file_beside_the_program_names_the_source() {
    // On the disk of the build, where the program can be linked rather than copied.
    let folder = TempFolder::inside(Path::new(env!("CARGO_TARGET_TMPDIR")), "installed");
    let program = folder.path_of(&format!("sealroad{}", std::env::consts::EXE_SUFFIX));
    std::fs::hard_link(env!("CARGO_BIN_EXE_sealroad"), &program).unwrap();
    let key = std::fs::read_to_string(fixture("minisign.pub")).unwrap();
    let source = serde_json::json!({ "url": serve_release(), "key": key.lines().nth(1) });
    std::fs::write(folder.0.join("sealroad-updates.json"), source.to_string()).unwrap();
    let update = |command: &str| {
        let arguments = ["update", command, "--json", "--data", &folder.path_of("data")];
        let output = Command::new(&program).args(arguments).output().unwrap();
        (output.status.code(), stdout_json(&output)["offer"].take())
    };
    let (code, offer) = update("check");
    assert!(code == Some(1) && offer["version"] == "99.0.0" && offer["file"].is_null());
    let (code, offer) = update("download");
    let downloaded = std::fs::read(offer["file"].as_str().unwrap()).unwrap();
    assert_eq!(
        (code, downloaded),
        (Some(0), std::fs::read(fixture("setup.bin")).unwrap())
    );
}
