//! `sealroad demo`: runs the sample journey on a fresh network and writes its evidence and documents.

use super::records::verify;
use super::{CliContext, TempFolder, write_file};
use crate::output::outln;
use app::sample;
use app::{App, ErrorCode, Options, Result, UserError};
use base::convert::{any_language, decode_base64};
use ledger::{Subject, Trust, Verdict};
use serde_json::{Value, json};
use std::path::Path;
use systems::{KindId, Payload};
use workspace::query::names;
use workspace::records::subjects::written_subjects;

/// Plays the journey and writes `evidence.json` and `anchor.json`.
pub(super) fn run(context: &CliContext, out: &Path, play: bool, documents: bool) -> Result<u8> {
    std::fs::create_dir_all(out).map_err(|error| UserError::file(out, &error))?;
    let (folder, _temporary) = match &context.data {
        Some(folder) => (folder.clone(), None),
        None => {
            let temporary = TempFolder::create()?;
            (temporary.0.clone(), Some(temporary))
        }
    };
    let app = App::open(Options { data: Some(folder) })?;
    call(&app, json!({ "call": "load-sample" }))?;
    if play {
        print_history(context, &app)?;
    }
    let last_step = if documents { KindId::Invoiced } else { KindId::Delivered };
    let last_subjects = play_tour(context, &app, last_step, play)?;
    let firm = app.workspace()?;
    let item = sample::demo_item(&firm)?;
    let evidence = firm.node.evidence(&item, Vec::new())?;
    let anchor = firm.node.anchor();
    write_file(&out.join("evidence.json"), &evidence)?;
    write_file(&out.join("anchor.json"), &anchor.to_bytes())?;
    let report = ledger::verify(&evidence, &Trust::Expect(anchor), None);
    let files = out.display().to_string();
    context.print(
        "terminal.demo-written",
        &[("folder", &files), ("subject", item.as_str())],
    );
    if play {
        verify::print_report(context, &report, Some(item.as_str()));
    }
    if report.verdict() != Verdict::Accepted {
        return Ok(1);
    }
    if documents {
        let invoice = last_subjects
            .iter()
            .find(|subject| subject.as_str().starts_with("invoice:"));
        let invoice = invoice.ok_or_else(|| ErrorCode::BadSample.with("what", "invoice"))?;
        write_documents(context, &app, &item, invoice, out)?;
    }
    Ok(0)
}

/// Writes what the seller hands over, and a summary that says where it is.
fn write_documents(context: &CliContext, app: &App, item: &Subject, invoice: &Subject, out: &Path) -> Result<()> {
    let language = context.language.tag();
    let paper = call(
        app,
        json!({ "call": "paper", "paper": "invoice", "subject": invoice, "language": language }),
    )?;
    let request = json!({ "subject": item, "base_url": "https://passport.example", "language": language });
    let label = call(app, json!({ "call": "labels", "request": request }))?["file"].take();
    let passport = call(app, json!({ "call": "passport-file", "subject": item, "serial": null }))?;
    outln!("");
    context.print("terminal.demo-summary", &[]);
    for (name, message, file) in [
        ("invoice.pdf", "terminal.demo-invoice", paper),
        ("label.pdf", "terminal.demo-label", label),
        ("passport.html", "terminal.demo-passport", passport),
    ] {
        let content = file["content"].as_str().ok_or(ErrorCode::BadReply)?;
        let path = out.join(name);
        write_file(&path, &decode_base64(content, "content")?)?;
        outln!("\n  {}\n  {}", path.display(), context.translate(message, &[]));
    }
    Ok(())
}

fn call(app: &App, request: Value) -> Result<Value> {
    app.call(request)
        .map_err(|error| base::json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::BadReply)))
}

/// Prints the records before today, one per line.
fn print_history(context: &CliContext, app: &App) -> Result<()> {
    let firm = app.workspace()?;
    let (mut stored, _) = firm.node.records_between(None, None, None, 0, 500)?;
    stored.reverse();
    for stored in stored {
        let payload = Payload::parse(stored.record.kind(), stored.record.body_json())?;
        let party = names::party_name(&firm, stored.record.party())?;
        print_record_line(
            context,
            &stored.record.claimed().to_string(),
            any_language(&party),
            &payload,
            stored.record.subjects(),
        );
    }
    Ok(())
}

fn print_record_line(context: &CliContext, time: &str, party: &str, payload: &Payload, subjects: &[Subject]) {
    let kind_label = context.translate(&format!("kinds.{}", payload.kind().without_form()), &[]);
    let about = subjects
        .iter()
        .find(|subject| subject.owner().is_some())
        .map(subject_number)
        .unwrap_or_default();
    outln!(
        "{}  {party}: {kind_label} {about}",
        time.get(..16).unwrap_or(time).replace('T', " ")
    );
}

/// The owner-assigned number of a subject; empty for a party's `self` subjects.
pub(super) fn subject_number(subject: &Subject) -> String {
    let last = subject.as_str().rsplit(':').next().unwrap_or_default();
    if last == "self" {
        String::new()
    } else {
        ledger::ids::decode(last)
    }
}

/// Runs the sample's guided tour up to `last_step`, reviewing and signing each step as its party, and returns the
/// subjects that this step writes. `sealroad story` covers the later steps.
fn play_tour(context: &CliContext, app: &App, last_step: KindId, play: bool) -> Result<Vec<Subject>> {
    while let Some(next) = sample::next_step(&*app.workspace()?)? {
        call(app, json!({ "call": "step-into", "party": next.party }))?;
        let subjects = written_subjects(&next.payload, &next.party);
        let review = call(
            app,
            json!({ "call": "review", "payloads": [next.payload], "private": [next.private] }),
        )?;
        let signed = call(
            app,
            json!({ "call": "sign", "review": review["review"], "draft": null }),
        )?;
        let confirmed = signed.pointer("/records/0/1").and_then(Value::as_str) == Some("confirmed");
        if !confirmed {
            return Err(UserError::new(ErrorCode::NotConfirmed));
        }
        if play {
            let firm = app.workspace()?;
            let party = names::party_name(&firm, &next.party)?;
            let now = firm.node.head().map(|head| head.time.to_string()).unwrap_or_default();
            print_record_line(context, &now, any_language(&party), &next.payload, &subjects);
        }
        if next.payload.kind_id() == last_step {
            return Ok(subjects);
        }
    }
    Ok(Vec::new())
}
