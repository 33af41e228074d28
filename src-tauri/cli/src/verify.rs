//! `sealroad verify`: verifies an evidence file and prints the verdict.

use super::contract::print_clauses;
use super::{CliContext, print_json, read_file, read_up_to};
use crate::output::{errln, outln};
use app::Result;
use app::core::convert::{in_language, parse_anchor};
use app::features::verify::{contract_view, open_recalls, report_json, verified_evidence};
use ledger::{Evidence, Report, Trust, Verdict};
use serde_json::json;
use std::path::Path;
use systems::supply_chain::records::Hazard;

/// Verifies a file. Only the network given with `--anchor` is trusted, never one merely stored on this machine.
pub(super) fn run(
    context: &CliContext,
    file: &Path,
    anchor: Option<&Path>,
    not_before: Option<u64>,
    json: bool,
) -> Result<u8> {
    let trust = match anchor {
        Some(path) => Trust::Expect(parse_anchor(&read_file(path)?)?),
        None => Trust::Nothing,
    };
    // A missing file gets the same verdict as an empty one: unreadable.
    let bytes = match read_up_to(file, ledger::limits::EVIDENCE_BYTES as u64) {
        Ok(bytes) => bytes,
        Err(error) => {
            errln!("sealroad: {}", error.message(context.language));
            Vec::new()
        }
    };
    let report = ledger::verify(&bytes, &trust, not_before);
    if json {
        print_json(&report_json(&report)?)?;
    } else {
        let evidence = verified_evidence(&report, &bytes);
        if let Some(evidence) = &evidence {
            print_recalls(context, evidence);
        }
        let about = evidence.as_ref().map(|evidence| evidence.about.to_string());
        print_report(context, &report, about.as_deref());
        if let Some(contract) = evidence.as_ref().and_then(contract_view) {
            print_clauses(context, &json!(contract));
        }
    }
    Ok(report.verdict().exit_code())
}

/// Prints recalls of any goods in the file. They come first, because the holder must act on them.
fn print_recalls(context: &CliContext, evidence: &Evidence) {
    for (recall, goods) in open_recalls(evidence) {
        context.print("verify.recalled", &[("goods", &goods.join(", "))]);
        let hazard = match recall.hazard {
            Hazard::Serious => "verify.hazard.serious",
            Hazard::Other => "verify.hazard.other",
            Hazard::Quality => "verify.hazard.quality",
        };
        outln!("  {}", context.translate(hazard, &[]));
        let texts = [&recall.reason, &recall.instruction].map(|text| in_language(text, context.language));
        if texts == ["", ""] {
            outln!("  {}", context.translate("verify.recalled-unshown", &[]));
        }
        for sentence in texts.into_iter().filter(|sentence| !sentence.is_empty()) {
            outln!("  {sentence}");
        }
        let record = context.translate("verify.recalled-record", &[("record", &recall.record)]);
        outln!("  {record}");
    }
}

/// Prints the verdict and the individual checks.
pub(super) fn print_report(context: &CliContext, report: &Report, about: Option<&str>) {
    let verdict = match report.verdict() {
        Verdict::Accepted => "verify.accepted",
        Verdict::Consistent => "verify.consistent",
        Verdict::Refused => "verify.refused",
        Verdict::Unreadable => "verify.unreadable",
    };
    context.print(verdict, &[("network", report.network().unwrap_or_default())]);
    if let Some(about) = about {
        context.print("verify.about", &[("subject", about)]);
    }
    if let Some(as_of) = report.as_of() {
        let (height, time) = (as_of.height.to_string(), as_of.time.to_string());
        context.print("verify.as-of", &[("height", &height), ("time", &time)]);
    }
    for check in report.checks() {
        let name = context.translate(&format!("verify.check.{}", check.name.replace(' ', "-")), &[]);
        let mark = if check.passed { "✓" } else { "✗" };
        match &check.reason {
            Some(reason) => outln!("  {mark} {name}: {reason}"),
            None => outln!("  {mark} {name}"),
        }
    }
    for gap in report.not_proved() {
        let code = serde_json::to_value(gap).ok();
        let code = code.as_ref().and_then(|code| code.as_str()).unwrap_or_default();
        outln!("  · {}", context.translate(&format!("verify.not-proved.{code}"), &[]));
    }
}
