//! `sealroad demo`: runs the sample journey on a fresh network and writes its evidence and documents.

use super::records::verify;
use super::{CliContext, TempFolder, write_file};
use crate::output::outln;
use app::sample;
use app::{App, ErrorCode, Options, Result, UserError};
use base::convert::{any_language, decode_base64};
use clap::Args;
use ledger::{Hash, Record, Report, Subject, Trust, Verdict};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::subjects::{main_subject, written_subjects};

/// The files that the seller hands over, each with the message that describes it.
pub(super) const DOCUMENTS: [(&str, &str); 3] = [
    ("invoice.pdf", "terminal.demo-invoice"),
    ("label.pdf", "terminal.demo-label"),
    ("passport.html", "terminal.demo-passport"),
];

/// Arguments of `sealroad demo`.
#[derive(Debug, Args)]
pub(crate) struct DemoArgs {
    /// Output folder.
    #[arg(long, value_name = "DIR")]
    pub(crate) out: PathBuf,
    /// Print the journey step by step.
    #[arg(long)]
    play: bool,
    /// Go on to the invoice, and also write it, a label and a passport.
    #[arg(long)]
    documents: bool,
    /// Also run the trade on four validators, and sum it up on one screen. Writes the documents, and keeps the sample
    /// in --data or else in the output folder, replacing an earlier sample there.
    #[arg(long, conflicts_with = "play")]
    pub(crate) overview: bool,
}

/// Plays the journey and writes `evidence.json` and `anchor.json`.
pub(super) fn run(context: &CliContext, args: &DemoArgs) -> Result<u8> {
    let out = args.out.as_path();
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
    if args.play {
        print_history(context, &app)?;
    }
    let last_step = if args.documents {
        KindId::Invoiced
    } else {
        KindId::Delivered
    };
    let last_subjects = play_tour(context, &app, last_step, args.play)?;
    let (item, report) = write_evidence(&app, out)?;
    let files = out.display().to_string();
    context.print(
        "terminal.demo-written",
        &[("folder", &files), ("subject", item.as_str())],
    );
    if args.play {
        verify::print_report(context, &report, Some(item.as_str()));
    }
    if report.verdict() != Verdict::Accepted {
        return Ok(1);
    }
    if args.documents {
        write_documents(context, &app, &item, &last_subjects, out)?;
        outln!("");
        context.print("terminal.demo-summary", &[]);
        for (name, message) in DOCUMENTS {
            outln!(
                "\n  {}\n  {}",
                out.join(name).display(),
                context.translate(message, &[])
            );
        }
    }
    Ok(0)
}

/// Writes the evidence of the sample's travelled item and the anchor. Returns the item and the evidence's verification.
pub(super) fn write_evidence(app: &App, out: &Path) -> Result<(Subject, Report)> {
    let firm = app.workspace()?;
    let item = sample::demo_item(&firm)?;
    let evidence = firm.node.evidence(&item, Vec::new())?;
    let anchor = firm.node.anchor();
    write_file(&out.join("evidence.json"), &evidence)?;
    write_file(&out.join("anchor.json"), &anchor.to_bytes())?;
    Ok((item, ledger::verify(&evidence, &Trust::Expect(anchor), None)))
}

/// Writes the [`DOCUMENTS`] of an item and of the invoice among the subjects.
pub(super) fn write_documents(
    context: &CliContext,
    app: &App,
    item: &Subject,
    subjects: &[Subject],
    out: &Path,
) -> Result<()> {
    let invoice = subjects.iter().find(|subject| subject.as_str().starts_with("invoice:"));
    let invoice = invoice.ok_or_else(|| ErrorCode::BadSample.with("what", "invoice"))?;
    let language = context.language.tag();
    let paper = call(
        app,
        json!({ "call": "paper", "paper": "invoice", "subject": invoice, "language": language }),
    )?;
    let request = json!({ "subject": item, "base_url": "https://passport.example", "language": language });
    let label = call(app, json!({ "call": "labels", "request": request }))?["file"].take();
    sample::complete_passport(&*app.workspace()?)?;
    let passport = call(app, json!({ "call": "passport-file", "subject": item, "serial": null }))?;
    for ((name, _), file) in DOCUMENTS.into_iter().zip([paper, label, passport]) {
        let content = file["content"].as_str().ok_or(ErrorCode::BadReply)?;
        write_file(&out.join(name), &decode_base64(content, "content")?)?;
    }
    Ok(())
}

pub(super) fn call(app: &App, request: Value) -> Result<Value> {
    app.call(request)
        .map_err(|error| base::json::from_value(error).unwrap_or_else(|_| UserError::new(ErrorCode::BadReply)))
}

/// Prints the records before today, one per line.
fn print_history(context: &CliContext, app: &App) -> Result<()> {
    let firm = app.workspace()?;
    let (mut stored, _) = firm.node.records_between(None, None, None, 0, 500)?;
    stored.reverse();
    for stored in stored {
        print_record_line(context, &firm, &stored.record.claimed().to_string(), &stored.record)?;
    }
    Ok(())
}

fn print_record_line(context: &CliContext, firm: &Workspace, time: &str, record: &Record) -> Result<()> {
    let payload = Payload::parse(record.kind(), record.body_json())?;
    let party = names::party_name(firm, record.party())?;
    let kind_label = context.translate(&format!("kinds.{}", payload.kind().without_form()), &[]);
    outln!(
        "{}  {}: {kind_label} {}",
        time.get(..16).unwrap_or(time).replace('T', " "),
        any_language(&party),
        subject_number(&main_subject(record)?)
    );
    Ok(())
}

/// The owner-assigned number of a subject; empty for a party and its `self` subjects.
pub(super) fn subject_number(subject: &Subject) -> String {
    let last = subject.as_str().rsplit(':').next().unwrap_or_default();
    if last == "self" || subject.owner().is_none() {
        String::new()
    } else {
        ledger::ids::decode(last)
    }
}

/// Runs the sample's guided tour up to `last_step`, reviewing and signing each step as its party, and returns the
/// subjects that this step writes. `sealroad story` covers the later steps.
pub(super) fn play_tour(context: &CliContext, app: &App, last_step: KindId, play: bool) -> Result<Vec<Subject>> {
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
            let id: Hash = base::json::from_value(signed["records"][0][0].clone()).map_err(UserError::bad_reply)?;
            let stored = firm.node.record(&id)?.ok_or(ErrorCode::NotConfirmed)?;
            let now = firm.node.head().map(|head| head.time.to_string()).unwrap_or_default();
            print_record_line(context, &firm, &now, &stored.record)?;
        }
        if next.payload.kind_id() == last_step {
            return Ok(subjects);
        }
    }
    Ok(Vec::new())
}
