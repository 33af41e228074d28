//! Finds the evidence in a file to verify: an evidence file, a product passport or a PDF.

use super::attested;
use super::label_verdict::PassportFile;
use crate::passport::notices;
use crate::passport::types::PageMatch;
use crate::sightings::types::LabelAnswer;
use ledger::Subject;
use ledger::disclosure::Disclosure;
use print::embedded::{self, PdfProblem};
use systems::supply_chain::view::RecallView;

/// Maximum size of a file that may contain evidence.
pub const MAX_FILE_BYTES: usize = embedded::MAX_PDF_BYTES;

/// A file to verify. Nothing in it is checked yet.
pub struct EvidenceFile {
    content: Content,
}

enum Content {
    Plain(Vec<u8>),
    Passport(PassportFile),
    Pdf(Vec<u8>),
}

impl EvidenceFile {
    /// A file that is neither a passport nor a PDF is taken to be plain evidence.
    ///
    /// # Errors
    /// The key of the message that says why a PDF has no evidence to check.
    pub fn read(bytes: Vec<u8>) -> Result<Self, &'static str> {
        if let Some(passport) = PassportFile::parse(&bytes) {
            return Ok(Self {
                content: Content::Passport(passport),
            });
        }
        if !embedded::is_pdf(&bytes) {
            return Ok(Self {
                content: Content::Plain(bytes),
            });
        }
        match embedded::evidence(&bytes) {
            Ok(evidence) => Ok(Self {
                content: Content::Pdf(evidence),
            }),
            Err(PdfProblem::None) => Err("check.pdf.none"),
            Err(PdfProblem::Several) => Err("check.pdf.several"),
            Err(PdfProblem::Damaged) => Err("check.pdf.damaged"),
            Err(PdfProblem::Limit) => Err("check.pdf.limit"),
        }
    }

    /// The bytes of the evidence.
    #[must_use]
    pub fn evidence(&self) -> &[u8] {
        match &self.content {
            Content::Plain(bytes) | Content::Pdf(bytes) => bytes,
            Content::Passport(passport) => passport.evidence.as_bytes(),
        }
    }

    /// `passport` or `pdf`, if the evidence is only a part of the file.
    #[must_use]
    pub fn container(&self) -> Option<&'static str> {
        match self.content {
            Content::Plain(_) => None,
            Content::Passport(_) => Some("passport"),
            Content::Pdf(_) => Some("pdf"),
        }
    }

    /// The recalls in the evidence, which must have passed every check, and in any notices that a passport adds to it.
    #[must_use]
    pub fn recalls(&self, evidence: &Disclosure) -> Vec<(RecallView, Vec<Subject>)> {
        let mut recalls = attested::recalls(evidence);
        if let Content::Passport(passport) = &self.content {
            recalls.extend(notices::recalls(evidence, &passport.notices));
        }
        recalls
    }

    /// For a passport: whether it is as Sealroad wrote it.
    #[must_use]
    pub fn page_match(&self) -> Option<PageMatch> {
        match &self.content {
            Content::Passport(passport) => Some(passport.page_match()),
            Content::Plain(_) | Content::Pdf(_) => None,
        }
    }

    /// For a passport of an earlier release: the address that it names for later recalls, which nothing proves.
    #[must_use]
    pub fn unsigned_url(&self) -> Option<String> {
        match &self.content {
            Content::Passport(passport) => passport.unsigned_url(),
            Content::Plain(_) | Content::Pdf(_) => None,
        }
    }

    /// For the passport of a lot or unit: what a scan of its label answers. The evidence must have passed every check.
    #[must_use]
    pub fn label(&self, is_recalled: bool) -> Option<LabelAnswer> {
        match &self.content {
            Content::Passport(passport) => passport.answer(is_recalled),
            Content::Plain(_) | Content::Pdf(_) => None,
        }
    }
}
