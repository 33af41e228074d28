//! `sealroad demo`: runs the sample journey on a fresh network and writes its evidence.

use super::{CliContext, TempFolder, verify, write_file};
use crate::output::outln;
use app::core::convert::any_language;
use app::features::sample;
use app::query::names;
use app::records::subjects::written_subjects;
use app::{App, ErrorCode, Options, Result, UserError};
use ledger::{Subject, Trust, Verdict};
use serde_json::{Value, json};
use std::path::Path;
use systems::Payload;

/// Plays the journey and writes `evidence.json` and `anchor.json`.
pub(super) fn run(context: &CliContext, out: &Path, play: bool) -> Result<u8> {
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
    play_tour(context, &app, play)?;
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
    Ok(if report.verdict() == Verdict::Accepted { 0 } else { 1 })
}

fn call(app: &App, request: Value) -> Result<Value> {
    app.call(request)
        .map_err(|error| serde_json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::BadReply)))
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

/// Runs the sample's guided tour up to delivery, reviewing and signing each step as its party. `sealroad story` covers
/// the later steps.
fn play_tour(context: &CliContext, app: &App, play: bool) -> Result<()> {
    let mut delivered = false;
    while let Some(next) = sample::next_step(&*app.workspace()?)?.filter(|_| !delivered) {
        delivered = matches!(next.payload, Payload::Delivered(_));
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
    }
    Ok(())
}
