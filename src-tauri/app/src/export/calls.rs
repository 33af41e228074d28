//! The calls of `export`.

#![allow(clippy::too_many_arguments, reason = "they are the members of a call")]

use super::types::{AudienceChoices, ExportReply};
use super::{audience, paper};
use base::error::Result;
use ledger::Subject;
use trade::papers::types::{PaperChoice, PaperFormat, PdfKind};
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Export a file for a third party.
    fn export(
        workspace: &Workspace,
        /// The subject to export.
        subject: Option<String>,
        /// Or one record.
        record: Option<String>,
        /// `evidence`, `epcis`, `credential`, `anchor`, `verifier`; for a record also `first-evidence` (if it was
        /// migrated) and `vc` (the record itself).
        r#as: String,
        /// The audience of evidence, of EPCIS events or of a subject's credential: `public`, `full`, or a party or
        /// partner by id or name; none: the one that `audiences` suggests.
        #[ts(optional)]
        r#for: Option<String>,
    ) -> Result<ExportReply> {
        super::export(workspace, subject, record, &r#as, r#for.as_deref())
    }

    /// Sign an advice for a partner on another ledger, and make the file that its Sealroad imports.
    fn partner_file(
        workspace: &Workspace,
        /// An order, an invoice, a shipment, or the id or number of a recall.
        about: String,
        /// The partner's subject.
        partner: Subject,
        /// Only the evidence, without the document around it.
        #[ts(optional)]
        bare: Option<bool>,
    ) -> Result<super::types::SentFile> {
        super::partner_file::make(workspace, &about, &partner, bare == Some(true))
    }

    /// List the audiences for which a subject or a record can be exported.
    fn audiences(
        workspace: &Workspace,
        /// The subject.
        #[ts(optional)]
        subject: Option<Subject>,
        /// Or one record.
        #[ts(optional)]
        record: Option<String>,
    ) -> Result<AudienceChoices> {
        let subject = super::subject_of(workspace, subject, record.as_deref())?;
        audience::choices(workspace, &subject)
    }

    /// Render a document as PDF or XLSX. A trade document is stored when it is first made, and is reprinted from that.
    fn paper(
        workspace: &Workspace,
        /// The type of document.
        paper: PdfKind,
        /// The subject it describes.
        subject: Subject,
        /// Its language: `en`, `zh`, `de`; for a trade document also two of them, as in `en+zh`.
        language: String,
        /// Embed the evidence for the document's addressee in the PDF.
        #[ts(optional)]
        evidence: Option<bool>,
        /// The file format; none: PDF.
        #[ts(optional)]
        format: Option<PaperFormat>,
        /// Which credit note of an invoice (none: the newest), or which invoice of a shipment (none: the first).
        #[ts(optional)]
        number: Option<String>,
        /// Of a trade document: an earlier revision such as `1`, `next` to issue one if its data has changed,
        /// `draft` for the present data without storing it, or `issued` for the revision in force. None is like `issued`.
        #[ts(optional)]
        revision: Option<String>,
        /// Shows the warnings and what the file discloses, and issues nothing.
        #[ts(optional)]
        dry_run: Option<bool>,
    ) -> Result<ExportReply> {
        let (choice, file) = (
            PaperChoice { paper, number },
            (format.unwrap_or_default(), evidence == Some(true)),
        );
        let is_dry_run = dry_run == Some(true);
        paper::print(
            workspace,
            &choice,
            &subject,
            &language,
            file,
            revision.as_deref(),
            is_dry_run,
        )
    }
);
