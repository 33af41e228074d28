//! Differential tests of evidence verification: the Rust, TypeScript and Python verifiers and the standalone verifier
//! page in Chromium must agree on every file.
//!
//! The TypeScript verifier is `ui/dist-verify/cli.js` and the page is `ui/dist/verify.html`, both made by `npm --prefix ui run build`; a
//! missing one is a failure.

mod audience;
mod bit_flips;
mod browser;
mod demo;
mod forgeries;
mod frozen_sets;
mod migrated;
#[cfg(unix)]
mod partners;
mod passport_facts;
mod passport_page;
mod trade;
#[cfg(unix)]
#[path = "../support/unlocked.rs"]
mod unlocked;
mod verify_page;
mod website;

use serde_json::{Value, json};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use demo::Demo;

/// Path of a UI build artefact.
fn ui_artifact(inside: &str) -> PathBuf {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ui").join(inside);
    assert!(
        file.exists(),
        "{} is missing: npm --prefix ui run build",
        file.display()
    );
    file.canonicalize().unwrap()
}

/// The Rust verifier's report, reduced to the members that verifiers must agree on.
fn verify_in_rust(file: &[u8], anchor: Option<&[u8]>, not_before: Option<u64>) -> Value {
    let trust = anchor.map_or(ledger::Trust::Nothing, |bytes| {
        ledger::Trust::Expect(ledger::Anchor::parse(bytes).unwrap())
    });
    normalize_report(&serde_json::to_value(ledger::verify(file, &trust, not_before)).unwrap())
}

fn normalize_report(report: &Value) -> Value {
    let checks = report["checks"].as_array();
    let names: Option<Vec<&Value>> = checks.map(|checks| checks.iter().map(|check| &check["name"]).collect());
    json!({
        "verdict": report["verdict"], "network": report["network"], "as_of": report["as_of"],
        "first_failed": report["first_failed"], "not_proved": report["not_proved"], "checks": names,
    })
}

/// An evidence file to verify, with its anchor and minimum height.
struct VerifyCase {
    file: PathBuf,
    anchor: Option<PathBuf>,
    not_before: Option<u64>,
}

/// The TypeScript verifier's reports for a batch of files.
fn verify_in_typescript(cases: &[VerifyCase]) -> Vec<Value> {
    run_batch(Command::new("node").arg(ui_artifact("dist-verify/cli.js")), cases)
}

/// The Python verifier's reports for a batch of files. They do not list the passed checks.
fn verify_in_python(cases: &[VerifyCase]) -> Vec<Value> {
    let program = Path::new(env!("CARGO_MANIFEST_DIR")).join("python/sealroad_verify.py");
    run_batch(Command::new("python3").arg("-B").arg(program), cases)
}

/// Removes the check lists, to match the reports of [`verify_in_python`].
fn without_checks(reports: &[Value]) -> Vec<Value> {
    let mut reports = reports.to_vec();
    for report in &mut reports {
        report["checks"] = Value::Null;
    }
    reports
}

/// Runs a verifier in batch mode: one `{"file","anchor","not_before"}` line in, one report line out.
fn run_batch(program: &mut Command, cases: &[VerifyCase]) -> Vec<Value> {
    let mut verifier = program
        .arg("--batch")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = verifier.stdin.take().unwrap();
    let lines: Vec<String> = cases
        .iter()
        .map(|case| json!({"file": case.file, "anchor": case.anchor, "not_before": case.not_before}).to_string())
        .collect();
    let feeder = std::thread::spawn(move || lines.iter().all(|line| writeln!(stdin, "{line}").is_ok()));
    let output = verifier.wait_with_output().unwrap();
    assert!(feeder.join().unwrap());
    let text = String::from_utf8(output.stdout).unwrap();
    text.lines()
        .map(|line| normalize_report(&serde_json::from_str(line).unwrap()))
        .collect()
}

/// A seeded random generator (SplitMix64), so that a failing run can be reproduced.
struct SeededRng(u64);

impl SeededRng {
    fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.next_u64() % u64::try_from(bound).unwrap()).unwrap()
    }
}

#[test]
fn demo_is_accepted_with_anchor_and_consistent_without() {
    let demo = Demo::run("accepted");
    let case = |anchor| VerifyCase {
        file: demo.evidence_file(),
        anchor,
        not_before: None,
    };
    let cases = [case(Some(demo.anchor_path.clone())), case(None)];
    let typescript_reports = verify_in_typescript(&cases);
    let rust_reports = [
        verify_in_rust(&demo.evidence, Some(&demo.anchor), None),
        verify_in_rust(&demo.evidence, None, None),
    ];
    assert_eq!(rust_reports[0]["verdict"], "accepted");
    assert_eq!(rust_reports[1]["verdict"], "consistent");
    assert_eq!(typescript_reports, rust_reports);
    assert_eq!(verify_in_python(&cases), without_checks(&rust_reports));
    println!("{} bytes of evidence accepted by all", demo.evidence.len());
}
