//! Tests that a full disk or a failed write loses no acknowledged record.

use crate::common::{create_ledger, open};
use crate::support::{assert_healthy, assert_records_stored, child_command, parse_acks, populate};
use node::{Clock, SystemClock};
use std::process::{Command, Output};
use test_support::TempFolder;

fn summarize_output(output: &Output) -> String {
    let out = String::from_utf8_lossy(&output.stdout);
    let err = String::from_utf8_lossy(&output.stderr);
    let last = out.lines().last().unwrap_or_default();
    format!("{}: {last} {err}", output.status)
}

/// Runs a script on a 6 MiB tmpfs in its own namespace, where an unprivileged user can mount and no mount is left
/// behind.
fn run_on_small_disk(script: &str, scratch: &TempFolder) -> Output {
    Command::new("unshare")
        .args(["--user", "--map-root-user", "--mount", "sh", "-c"])
        .arg(format!("mount -t tmpfs -o size=6m sealroad \"$1\" && {script}"))
        .arg("sh")
        .arg(scratch.path())
        .arg(child_command().get_program())
        .output()
        .unwrap()
}

#[test]
#[ignore = "needs mount namespaces"]
fn recovers_from_full_disk_without_loss() {
    let scratch = TempFolder::new("disk");
    for point in ["BeforeBlock", "AfterBlock", "AfterVote"] {
        let output = run_on_small_disk(&format!("exec \"$2\" full-disk \"$1\" {point}"), &scratch);
        assert!(output.status.success(), "{}", summarize_output(&output));
        println!("{}", summarize_output(&output));
    }
}

/// A file size limit simulates a full disk where none can be mounted: writes fail partway.
#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn failed_writes_lose_no_acknowledged_record() {
    let scratch = TempFolder::new("limit");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    // The limit is in 512-byte blocks. SIGXFSZ is ignored, since a full disk does not raise it.
    let output = Command::new("sh")
        .args([
            "-c",
            "trap '' XFSZ; ulimit -f 2500; exec \"$1\" until-refused \"$2\"",
            "sh",
        ])
        .arg(child_command().get_program())
        .arg(&ledger)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", summarize_output(&output));
    let logged = parse_acks(&String::from_utf8_lossy(&output.stdout));
    assert!(logged.len() > 32, "{}", summarize_output(&output));
    let opened = open(&ledger).unwrap();
    assert_healthy(&opened);
    assert_records_stored(&opened, &logged);
    populate(&opened.node, SystemClock.now(), 2, 1);
    assert_healthy(&opened);
    println!("{} acknowledged before; {}", logged.len(), summarize_output(&output));
}
