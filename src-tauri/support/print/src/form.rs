//! Writes forms as PDF. The face of each shows only its content, its number and the page count.

use crate::page::Sheet;
use crate::writer::{self, Paginated, PdfMetadata};
use base::error::Result;
use base::i18n::{Language, translate};
use ledger::Time;

/// One PDF of these forms, dated `time`, with `evidence` embedded if given.
pub fn all_to_pdf(sheets: &[Sheet], language: Language, time: Time, evidence: Option<&[u8]>) -> Result<Vec<u8>> {
    let meta = PdfMetadata {
        language,
        time,
        code: None,
        evidence,
    };
    let page = translate(language, "paper.page", &[]);
    let parts = sheets
        .iter()
        .map(|sheet| Paginated::new(sheet, &[sheet.title.clone(), page.clone()]));
    writer::write_all(&parts.collect::<Result<Vec<_>>>()?, &meta)
}

/// Like [`all_to_pdf`], for one form.
pub fn to_pdf(sheet: &Sheet, language: Language, time: Time, evidence: Option<&[u8]>) -> Result<Vec<u8>> {
    all_to_pdf(std::slice::from_ref(sheet), language, time, evidence)
}
