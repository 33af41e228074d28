//! Tests `sealroad demo --overview`, the first thing that a machine without a display shows.

use crate::{sealroad, set_up};
use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};
use test_support::TempFolder;

#[test]
#[cfg_attr(not(unix), ignore = "needs a POSIX shell")]
fn overview_fits_one_screen_and_leaves_what_it_names() {
    let folder = TempFolder::new("overview");
    let out = folder.path_of("Li's journey");
    // An earlier run leaves the same files and sample; the plain demo does so without the validators' time.
    let data = format!("{out}/data");
    assert!(sealroad(&["demo", "--out", &out, "--data", &data]).status.success());
    let output = sealroad(&["demo", "--overview", "--out", &out]);
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    let screen = String::from_utf8(output.stdout).unwrap();
    assert!(screen.lines().count() <= 36, "{screen}");
    // The length of a path is the caller's.
    let mut without_paths = screen.lines().filter(|line| !line.contains("journey"));
    assert!(without_paths.all(|line| line.chars().count() <= 100), "{screen}");
    let mut lines = screen.lines();
    for expected in [
        "Supply chain  A mill in Jilin makes lot DC-1101",
        "Marketplace   The mill accepts order RB-2041",
        "Logistics     Shipment JL-0117 leaves",
        "Validator 4 is stopped",
        "Customs       Customs holds",
        "fetches the 6 blocks",
        "contract, credit file, customs case",
        "Credit        A bank advances",
        "lot DC-1101 offline: accepted",
        "480 pieces instead of 240 is refused. Failed check: signatures",
        "All 4 validators",
    ] {
        assert!(lines.any(|line| line.contains(expected)), "{expected}: {screen}");
    }
    for (file, anchor, code) in [
        ("alliance/evidence.json", "alliance/anchor.json", 0),
        ("alliance/altered.json", "alliance/anchor.json", 1),
        ("passport.html", "anchor.json", 0),
    ] {
        let verified = sealroad(&[
            "verify",
            &format!("{out}/{file}"),
            "--anchor",
            &format!("{out}/{anchor}"),
        ]);
        assert_eq!(verified.status.code(), Some(code), "{file}: {verified:?}");
    }
    for name in ["invoice.pdf", "label.pdf"] {
        let content = std::fs::read(format!("{out}/{name}")).unwrap();
        assert!(screen.contains(name) && content.starts_with(b"%PDF"), "{name}");
    }
    assert_serves(screen.lines().last().unwrap(), &data);
}

/// Runs the printed command in a shell, and asks the server for the story's shipment.
fn assert_serves(command: &str, data: &str) {
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("exec {command}")]).stdout(Stdio::piped());
    let mut server = shell.stderr(Stdio::null()).spawn().unwrap();
    let mut ready = String::new();
    let read = BufReader::new(server.stdout.take().unwrap()).read_line(&mut ready);
    let found = sealroad(&["shipments", "JL-0117", "--data", data]);
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(
        read.is_ok() && ready.contains("http://127.0.0.1:"),
        "{command}: {ready}"
    );
    assert!(String::from_utf8_lossy(&found.stdout).contains("JL-0117"), "{found:?}");
}

#[test]
fn overview_refuses_the_folder_of_a_real_company() {
    let folder = TempFolder::new("overview");
    let data = folder.path_of("data");
    let file = folder.path_of("products.csv");
    std::fs::write(&file, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    set_up(&data);
    let import = ["import", &file, "--as", "products", "--data", &data, "--json"];
    assert!(sealroad(&import).status.success());
    let refused = sealroad(&["demo", "--overview", "--out", &folder.path_of("out"), "--data", &data]);
    assert_eq!((refused.status.code(), refused.stdout.len()), (Some(2), 0));
    assert!(crate::stdout_json(&sealroad(&import))["already_imported"].is_string());
}
