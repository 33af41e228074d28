//! `sealroad print`: writes a document as PDF or XLSX, or the whole set of a shipment as ZIP.

use super::print_transport::{self, TransportArgs};
use crate::CliContext;
use crate::client::Client;
use app::{ErrorCode, Result};
use base::convert::decode_base64;
use clap::Args;
use serde_json::{Value, json};
use std::path::PathBuf;

/// Arguments of `print`.
#[derive(Debug, Args)]
pub(crate) struct PrintArgs {
    /// The document; `set` is all of a shipment's.
    #[arg(value_parser = [
        "quotation", "pro-forma", "order-confirmation", "sales-contract", "invoice", "credit-note", "packing-list",
        "purchase-order",
        "shipping-instruction", "origin-application", "origin-statement", "set", "contract", "penalties",
        "credit-report", "customs-case", "cmr", "cim-smgs", "manifest", "pallet-list", "labels", "pallet-labels",
        "proof-of-delivery", "status-report",
    ])]
    document: String,
    /// The order, invoice, shipment or other subject that it is about. A transport document takes several shipments,
    /// also by number.
    #[arg(long, value_name = "ID", required_unless_present_any = ["conveyance", "customer"])]
    subject: Vec<String>,
    /// The document's language: en, zh, de, or two of them as in en+zh.
    #[arg(long, default_value = "en")]
    language: String,
    /// Which credit note of an invoice, or which invoice of a shipment.
    #[arg(long)]
    number: Option<String>,
    /// A trade document is reprinted as it was issued. `next` issues a revision if its data has changed, `draft` prints
    /// the present data without issuing it, and a number prints that revision.
    #[arg(long, value_name = "next|draft|N")]
    revision: Option<String>,
    /// Embed the evidence for the addressee in the PDF.
    #[arg(long)]
    evidence: bool,
    /// File to write; its ending is the format: .pdf or .xlsx, .zip for the set, and also .html for a status report.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    #[command(flatten)]
    transport: TransportArgs,
}

/// Writes the file.
pub(crate) fn run(context: &CliContext, args: &PrintArgs) -> Result<u8> {
    let ending = args
        .out
        .extension()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    let subject = args.subject.first();
    let mut call = match (args.document.as_str(), ending.as_str()) {
        (document, ending) if print_transport::DOCUMENTS.contains(&document) => {
            if args.evidence {
                let error = ErrorCode::UnknownChoice.at("evidence");
                return Err(error.with("value", document).with("expected", "packing-list"));
            }
            args.transport.call(document, &args.subject, &args.language, ending)?
        }
        _ if args.subject.len() != 1 => {
            return Err(ErrorCode::BadSubject
                .at("subject")
                .with("value", args.subject.join(", ")));
        }
        ("set", "zip") if !args.evidence => {
            json!({ "call": "paper-set", "shipment": subject, "language": args.language })
        }
        (document, "pdf" | "xlsx") if document != "set" => {
            json!({ "call": "paper", "paper": document, "subject": subject, "language": args.language,
                "format": ending, "number": args.number, "evidence": args.evidence })
        }
        (document, _) => {
            let (field, value, expected) = match (document, args.evidence) {
                ("set", true) => ("evidence", "set", "FILE.pdf"),
                ("set", false) => ("out", ending.as_str(), "zip"),
                _ => ("out", ending.as_str(), "pdf, xlsx"),
            };
            return Err(ErrorCode::UnknownChoice
                .at(field)
                .with("value", value)
                .with("expected", expected));
        }
    };
    if let Some(revision) = &args.revision {
        if print_transport::DOCUMENTS.contains(&args.document.as_str()) {
            return Err(ErrorCode::PaperRevision.at("revision").with("value", revision));
        }
        call["revision"] = json!(revision);
    }
    // Prices, addresses and the letterhead are sealed.
    let client = Client::open_unlocked(context)?;
    args.transport.store_sscc_settings(&client)?;
    let file = client.call(call)?;
    let content = decode_base64(file["content"].as_str().unwrap_or_default(), "content")?;
    warn(context, &file);
    // The document is issued by now, so it is saved even if this cannot be asked.
    if matches!(args.document.as_str(), "invoice" | "credit-note" | "set")
        && let Ok(options) = client.call(json!({ "call": "paper-options", "subject": subject }))
        && let Some(notice) = options["e_invoice"][context.language.tag()].as_str()
    {
        context.eprint("papers.terminal.warning", &[("text", notice)]);
    }
    context.save(&args.out, &content).map(|_| 0)
}

/// Writes the warnings to standard error. They leave the exit code alone, on which scripts rely.
fn warn(context: &CliContext, reply: &Value) {
    let warnings = reply["warnings"].as_array().into_iter().flatten();
    let language = context.language.tag();
    let mut is_outdated = false;
    for warning in warnings {
        let text = |member: &str| warning[member][language].as_str().unwrap_or_default();
        let lines = Vec::from_iter(text("text").lines().chain(text("details").lines()));
        context.eprint("papers.terminal.warning", &[("text", &lines.join("\n  "))]);
        is_outdated |= warning["code"] == "outdated" || warning["code"] == "issued-twice";
    }
    let blanks = reply["incomplete_boxes"].as_array().into_iter().flatten();
    let boxes = Vec::from_iter(blanks.map(|number| context.translate(&format!("waybills.box.{number}"), &[])));
    if !boxes.is_empty() {
        context.eprint("waybills.incomplete", &[("boxes", &boxes.join(", "))]);
    }
    if is_outdated {
        context.eprint("papers.terminal.revise", &[]);
    }
}
