//! Renders a report on the ledger's findings as a PDF, with its evidence on request.

use base::error::Result;
use base::i18n::Language;
use customs::report::CustomsCase;
use finance::credit::render::CreditReport;
use print::format::LocaleFormat;
use print::page::Sheet;
use print::report::DocumentSource;
use print::writer;
use trade::contracts::penalties::Penalties;

/// A report with all the data needed to render it.
#[derive(Clone, Debug)]
pub struct PdfDocument {
    /// The ledger data it is based on.
    pub source: DocumentSource,
    pub content: PdfContent,
}

/// The content of a document, by type.
#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "there is one at a time")]
pub enum PdfContent {
    /// A statement of the penalties under a contract.
    Penalties(Penalties),
    /// A score with its reasons.
    CreditReport(CreditReport),
    /// A customs declaration and its history.
    CustomsCase(CustomsCase),
}

/// Renders the PDF, embedding `evidence` if given.
///
/// # Errors
/// The program was built without fonts, or the evidence is too large.
pub fn render(document: &PdfDocument, language: Language, evidence: Option<&[u8]>) -> Result<Vec<u8>> {
    let f = document.locale_format(language);
    let sheet = document.build_sheet(&f, evidence.is_some());
    let time = f.date_time(document.source.time);
    let footer = [
        f.translate("foot", &[("time", &time)]),
        format!("{}\n{}", sheet.title, f.message("page")),
    ];
    let code = document.source.qr_text();
    let alt_text = f.message("code");
    let frame = writer::PdfMetadata {
        language,
        time: document.source.time,
        code: Some([&code, &alt_text]),
        evidence,
    };
    writer::write(&sheet, &footer, &frame)
}

impl PdfDocument {
    /// Its content, before it is divided into pages.
    pub fn build_sheet(&self, f: &LocaleFormat, has_evidence: bool) -> Sheet {
        let source = &self.source;
        let mut sheet = match &self.content {
            PdfContent::Penalties(document) => document.build_sheet(f, source),
            PdfContent::CreditReport(document) => document.build_sheet(f, source),
            PdfContent::CustomsCase(document) => document.build_sheet(f, source),
        };
        source.append_evidence_section(&mut sheet, f, has_evidence);
        sheet
    }

    /// How it writes numbers and times in a language.
    pub fn locale_format(&self, language: Language) -> LocaleFormat {
        LocaleFormat {
            language,
            utc_offset: self.source.utc_offset,
        }
    }
}
