//! Makes trade documents as PDF or XLSX, one at a time or as the whole set of a shipment.

mod build;
mod language;
pub(crate) mod letterhead;
mod options;
mod set;
#[cfg(test)]
mod tests;

pub(crate) use build::build;
pub(crate) use options::options;
pub(crate) use set::{whole_set, zip_files};

use super::export::pdf::{EmbeddedEvidence, export_pdf};
use super::export::{DisclosureScan, export_reply};
use crate::api::{ExportReply, PaperChoice, PaperFormat, PdfKind};
use crate::core::convert::parse_subject;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result};
use crate::pdf::trade::{self, Languages};
use serde_json::json;

/// Makes one document about a subject. The evidence for its addressee is embedded in a PDF only on request.
pub(crate) fn print(
    workspace: &Workspace,
    choice: &PaperChoice,
    subject: &str,
    language: &str,
    (format, embed): (PaperFormat, bool),
) -> Result<ExportReply> {
    let is_report = matches!(
        choice.paper,
        PdfKind::Penalties | PdfKind::CreditReport | PdfKind::CustomsCase
    );
    if format == PaperFormat::Xlsx && (is_report || embed) {
        let error = ErrorCode::UnknownChoice.at("format");
        return Err(error.with("value", "xlsx").with("expected", "pdf"));
    }
    if is_report {
        return export_pdf(workspace, choice.paper, subject, language, embed);
    }
    let (subject, languages) = (parse_subject(subject)?, Languages::parse(language)?);
    let document = build(workspace, choice, &subject)?;
    let evidence = match embed {
        true => EmbeddedEvidence::build(workspace, &subject, &document.consignment.sources)?,
        false => EmbeddedEvidence::default(),
    };
    let (file, extension) = match format {
        PaperFormat::Pdf => (
            document.to_pdf(languages, workspace.clock.now(), evidence.file.as_deref())?,
            "pdf",
        ),
        PaperFormat::Xlsx => (trade::to_xlsx(std::slice::from_ref(&document), languages)?, "xlsx"),
    };
    language::remember(workspace, &document.consignment, language);
    let mut findings = DisclosureScan::default();
    findings.scan_trade_document(&document);
    evidence.file.iter().for_each(|file| findings.scan_json(file));
    let name = file_name(
        json!(choice.paper).as_str().unwrap_or_default(),
        &document.number,
        extension,
    );
    Ok(evidence.describe(export_reply(workspace, name, &file, findings)?))
}

/// A name that every file system takes.
pub(super) fn file_name(kind: &str, number: &str, extension: &str) -> String {
    format!("{kind}-{}.{extension}", plain_name(number, "-._"))
}

/// Replaces all but letters, digits and these marks.
fn plain_name(name: &str, marks: &str) -> String {
    let plain = |one: char| {
        if one.is_alphanumeric() || marks.contains(one) {
            one
        } else {
            '-'
        }
    };
    name.chars().map(plain).collect()
}
