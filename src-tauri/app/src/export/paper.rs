//! Prints a trade document or a report, and says what it discloses.

use super::disclosure::DisclosureScan;
use super::export_reply;
use super::pdf::{EmbeddedEvidence, export_pdf};
use super::types::ExportReply;
use base::error::{ErrorCode, Result};
use base::platform::file_name;
use ledger::Subject;
use trade::papers::issued::{self, Wanted};
use trade::papers::render::TradeDocument;
use trade::papers::types::{PaperChoice, PaperFormat, PdfKind};
use trade::papers::{self, language};
use trade::wording::Languages;
use workspace::open_ledger::Workspace;

/// Makes one document about a subject. The evidence for its addressee is embedded in a PDF only on request.
pub(crate) fn print(
    workspace: &Workspace,
    choice: &PaperChoice,
    subject: &Subject,
    language: &str,
    (format, embed): (PaperFormat, bool),
    revision: Option<&str>,
    is_dry_run: bool,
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
        if let Some(revision) = revision {
            return Err(ErrorCode::PaperRevision.at("revision").with("value", revision));
        }
        return export_pdf(workspace, choice.paper, subject, language, embed);
    }
    let languages = Languages::parse(language)?;
    let papers = [(choice.clone(), subject.clone())];
    let (reply, printing) = issued::print(
        workspace,
        &papers,
        Wanted::parse(revision),
        |_| is_dry_run,
        |documents| {
            let document = documents.first().ok_or(ErrorCode::PaperTooEarly)?;
            language::remember(workspace, &document.consignment, language);
            Ok(ExportReply {
                revision: document.marks.revision.clone(),
                ..write(workspace, (choice.paper, subject), document, languages, (format, embed))?
            })
        },
    )?;
    Ok(ExportReply {
        warnings: printing.warnings,
        unissued: printing.is_unissued.then_some(true),
        ..reply
    })
}

fn write(
    workspace: &Workspace,
    (paper, subject): (PdfKind, &Subject),
    document: &TradeDocument,
    languages: Languages,
    (format, embed): (PaperFormat, bool),
) -> Result<ExportReply> {
    let evidence = if embed {
        EmbeddedEvidence::build(workspace, subject, &document.consignment.sources)?
    } else {
        EmbeddedEvidence::default()
    };
    let (file, extension) = match format {
        PaperFormat::Pdf => (
            document.to_pdf(languages, workspace.clock.now(), evidence.file.as_deref())?,
            "pdf",
        ),
        PaperFormat::Xlsx => (
            papers::render::to_xlsx(std::slice::from_ref(document), languages)?,
            "xlsx",
        ),
    };
    let mut findings = DisclosureScan::default();
    findings.scan_trade_document(document);
    evidence.file.iter().for_each(|file| findings.scan_json(file));
    let name = file_name(&paper.code(), &document.file_number(), extension);
    Ok(evidence.describe(export_reply(workspace, name, &file, findings)?))
}
