//! `sealroad send` and `sealroad import --as evidence`: trades by file with firms on other ledgers.

use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_json};
use app::{ErrorCode, Result};
use base::convert::{decode_base64, in_language};
use base::i18n::{format_message, translate};
use clap::Args;
use partner_files::types::PartnerFileReport;
use serde_json::{Value, json};
use std::path::PathBuf;

/// `sealroad send`.
#[derive(Debug, Args)]
pub(crate) struct SendArgs {
    /// The subject of an order, invoice or shipment, or the number of a recall.
    about: String,
    /// The partner, by subject, number or name.
    #[arg(long, value_name = "PARTNER")]
    to: String,
    /// File to write: the document if it ends in .pdf, otherwise the data alone. Without it, the order, invoice or shipment goes to a connected partner.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// The subject of the only partner with this subject, number or name.
pub(crate) fn partner(client: &Client, text: &str) -> Result<String> {
    let found = client.call(json!({ "call": "party-choices", "text": text }))?;
    let paths = ["/id", "/number", "/name/en", "/name/zh", "/name/de"];
    let is_meant = |choice: &&Value| {
        paths
            .iter()
            .any(|path| choice.pointer(path).and_then(Value::as_str) == Some(text))
    };
    match Vec::from_iter(list_field(&found, "choices").filter(is_meant)).as_slice() {
        [only] => Ok(text_field(only, "id")),
        _ => Err(ErrorCode::PartnerFileWhichPartner.with("value", text)),
    }
}

pub(crate) fn send(context: &CliContext, send: &SendArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let to = partner(&client, &send.to)?;
    let Some(out) = &send.out else {
        client.call(json!({ "call": "partner-send", "about": send.about, "partner": to }))?;
        context.print("terminal.partners.sent", &[]);
        return Ok(0);
    };
    let is_pdf = out.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("pdf"));
    let file = client.call(json!({ "call": "partner-file", "about": send.about, "partner": to, "bare": !is_pdf }))?;
    // Not everything has a document.
    let name = PathBuf::from(text_field(&file, "name"));
    let out = name
        .extension()
        .filter(|_| is_pdf)
        .map_or_else(|| out.clone(), |ending| out.with_extension(ending));
    context.save(&out, &decode_base64(&text_field(&file, "content"), "content")?)?;
    let code = client.request("sender-code")?;
    context.print("partner-file.our-code", &[("code", code.as_str().unwrap_or_default())]);
    Ok(0)
}

pub(crate) fn print_report(context: &CliContext, report: &PartnerFileReport, as_json: bool) -> Result<()> {
    if as_json {
        return print_json(report);
    }
    let language = context.language;
    let sender = in_language(&report.sender, context.language);
    if !report.as_of.is_empty() {
        context.print("partner-file.from", &[("name", sender), ("time", &report.as_of)]);
    }
    for entry in &report.entries {
        let outcome = format!(
            "partner-file.outcome.{}",
            json!(entry.outcome).as_str().unwrap_or_default()
        );
        let kind = format!("partner-file.kind.{}", json!(entry.kind).as_str().unwrap_or_default());
        let kind = translate(language, &kind, &[]);
        outln!(
            "  {kind}\t{}\t{}\t{}",
            entry.number,
            translate(language, &outcome, &[]),
            entry.id
        );
    }
    for warning in report.conflict.iter().chain(&report.warnings) {
        outln!("{}", warning.message(language));
    }
    for difference in &report.invoice_differences {
        let mut values = difference.values.clone();
        for (name, text) in &difference.names {
            values.insert(name.clone(), in_language(text, language).to_owned());
        }
        let key = difference.code.replacen("consequence", "consequences", 1);
        outln!("{}", format_message(language, &key, &values));
    }
    Ok(())
}
