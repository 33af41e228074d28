//! `sealroad verify`: verifies evidence, alone or inside a passport or a PDF, and prints the verdict.

use crate::output::{errln, outln};
use crate::trade::contract::print_clauses;
use crate::{CliContext, print_json, read_file, read_up_to};
use app::Result;
use base::convert::{in_language, parse_anchor};
use goods::passport::types::PageMatch;
use goods::sightings::types::{LabelAnswer, LabelState};
use goods::verified::{self, verified_evidence};
use goods::verify::evidence_file::{EvidenceFile, MAX_FILE_BYTES};
use goods::verify::label_verdict::edited_page_report;
use goods::verify::{attested, attested_contract_view, contract_view, corrections, open_recalls, report_json};
use ledger::disclosure::Disclosure;
use ledger::{Report, Subject, Trust, Verdict};
use serde_json::json;
use std::path::Path;
use systems::supply_chain::records::Hazard;
use systems::supply_chain::view::RecallView;

/// Verifies a file. Only the network given with `--anchor` is trusted, never one merely stored on this machine.
pub(crate) fn run(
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
    // A file that cannot be opened gets the same verdict as an empty one: unreadable.
    let input = open(context, file).inspect_err(|why| errln!("sealroad: {why}")).ok();
    let bytes = input.as_ref().map(EvidenceFile::evidence).unwrap_or_default();
    let container = input.as_ref().and_then(EvidenceFile::container);
    let report = ledger::verify(bytes, &trust, not_before);
    let disclosure = verified::verified_disclosure(&report, bytes);
    let verified = input.as_ref().zip(disclosure.as_ref());
    let recalls = verified.map(|(input, file)| input.recalls(file)).unwrap_or_default();
    let label = verified.and_then(|(input, _)| input.label(!recalls.is_empty()));
    let evidence = verified_evidence(&report, bytes);
    let sound = input.as_ref().filter(|_| disclosure.is_some() || evidence.is_some());
    let page = sound.and_then(EvidenceFile::page_match);
    if page == Some(PageMatch::Edited) {
        return refuse_edited_page(context, &recalls, json);
    }
    let unsigned_url = sound.and_then(EvidenceFile::unsigned_url);
    if json {
        let corrected = disclosure.as_ref().map(corrections::of_disclosure);
        let corrected = corrected.or_else(|| evidence.as_ref().map(corrections::of_evidence));
        let mut output = report_json(&report)?;
        if let Some(members) = output.as_object_mut() {
            let corrected = corrected.filter(|found| !found.is_empty());
            members.extend(corrected.map(|found| ("corrections".to_owned(), json!(found))));
            members.extend(container.map(|name| ("embedded_in".to_owned(), json!(name))));
            members.extend(page.map(|page| ("page".to_owned(), json!(page))));
            members.extend(unsigned_url.map(|url| ("unsigned_url".to_owned(), json!(url))));
            members.extend(label.map(|label| {
                let answer = json!({ "state": label.state, "also": label.also, "serial": label.serial });
                ("label".to_owned(), answer)
            }));
        }
        print_json(&output)?;
        return Ok(report.verdict().exit_code());
    }
    if let Some(file) = disclosure {
        print_attested(context, &file, &recalls);
        if let Some(label) = label {
            print_label(context, &label, &report);
        }
        print_report(context, &report, Some(file.statement.about.as_str()));
        if let Some(contract) = attested_contract_view(&file) {
            print_clauses(context, &json!(contract));
        }
    } else {
        for (recall, goods) in evidence.iter().flat_map(open_recalls) {
            print_recall(context, &recall, &goods);
        }
        let about = evidence.as_ref().map(|evidence| evidence.about.to_string());
        print_report(context, &report, about.as_deref());
        for line in evidence
            .iter()
            .flat_map(|evidence| corrections::lines(evidence, context.language))
        {
            outln!("{line}");
        }
        if let Some(contract) = evidence.as_ref().and_then(contract_view) {
            print_clauses(context, &json!(contract));
        }
    }
    match page {
        Some(PageMatch::Same) => context.print("verify.page.same", &[]),
        Some(PageMatch::OtherProgram) => context.print("check.page.other-program", &[]),
        None if container == Some("pdf") => context.print("check.pdf.found", &[]),
        _ => {}
    }
    if let Some(url) = unsigned_url {
        context.print("check.page.unsigned-url", &[("url", &url)]);
    }
    Ok(report.verdict().exit_code())
}

/// Nothing vouches for an edited passport, but a recall in its evidence must still reach the holder of the goods.
fn refuse_edited_page(context: &CliContext, recalls: &[(RecallView, Vec<Subject>)], json: bool) -> Result<u8> {
    if json {
        let mut output = edited_page_report();
        output["embedded_in"] = json!("passport");
        output["page"] = json!(PageMatch::Edited);
        print_json(&output)?;
    } else {
        context.print("verify.page.edited", &[]);
        context.print("check.page.edited", &[]);
        print_recalls(context, recalls);
    }
    Ok(Verdict::Refused.exit_code())
}

fn print_recalls(context: &CliContext, recalls: &[(RecallView, Vec<Subject>)]) {
    for (recall, goods) in recalls {
        let goods: Vec<&str> = goods.iter().map(Subject::as_str).collect();
        print_recall(context, recall, &goods);
    }
}

/// Reads the file, or says why it has no evidence to check.
fn open(context: &CliContext, file: &Path) -> std::result::Result<EvidenceFile, String> {
    let bytes = read_up_to(file, MAX_FILE_BYTES as u64).map_err(|error| error.message(context.language))?;
    EvidenceFile::read(bytes).map_err(|key| context.translate(key, &[]))
}

/// Prints the answer to a passport's label. The verdict does not cover it: sound evidence can show a label to be false.
fn print_label(context: &CliContext, label: &LabelAnswer, report: &Report) {
    let name = |state: &LabelState| {
        let key = match state {
            LabelState::Genuine => "sightings.state.genuine",
            LabelState::Copied => "sightings.state.copied",
            LabelState::Recalled => "sightings.state.recalled",
            LabelState::Destroyed => "sightings.state.destroyed",
            LabelState::Unknown => "sightings.state.unknown",
        };
        context.translate(key, &[])
    };
    let states: Vec<String> = std::iter::once(&label.state).chain(&label.also).map(name).collect();
    let state = states.join(", ");
    match &label.serial {
        // The serial number is outside the evidence, so it could hold line breaks or terminal commands.
        Some(serial) => {
            let serial = serial.replace(char::is_control, " ");
            context.print("verify.label-unit", &[("serial", &serial), ("state", &state)]);
        }
        None => context.print("verify.label-lot", &[("state", &state)]),
    }
    if !matches!(report.verdict(), Verdict::Accepted) {
        outln!("  {}", context.translate("sightings.untrusted", &[]));
    }
}

/// Prints what evidence for an audience says: the recalls, or that there is none, and then the goods.
fn print_attested(context: &CliContext, file: &Disclosure, recalls: &[(RecallView, Vec<Subject>)]) {
    let summary = attested::summary(file);
    print_recalls(context, recalls);
    let is_lot_or_item = |subject: &Subject| !subject.as_str().starts_with("product:");
    if recalls.is_empty() && summary.goods.iter().any(|goods| is_lot_or_item(&goods.subject)) {
        context.print("disclosed.no-recall", &[("time", &file.head.time.to_string())]);
    }
    let lines = attested::summary_lines(&summary, context.language).into_iter();
    for line in lines.chain(attested::witness_lines(file, context.language)) {
        outln!("{line}");
    }
}

/// Prints a recall of goods in the file. Recalls come first, because the holder must act on them.
fn print_recall(context: &CliContext, recall: &RecallView, goods: &[&str]) {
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
    if !recall.record.is_empty() {
        let record = context.translate("verify.recalled-record", &[("record", &recall.record)]);
        outln!("  {record}");
    }
}

/// Prints the verdict and the individual checks.
pub(crate) fn print_report(context: &CliContext, report: &Report, about: Option<&str>) {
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
        let height = as_of.height.to_string();
        let time = as_of.time.to_string();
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
