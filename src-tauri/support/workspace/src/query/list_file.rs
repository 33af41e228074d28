//! Writes a list as a file that is named after its title and the day.

use super::days;
use super::list_types::ListFormat;
use crate::open_ledger::Workspace;
use base::convert::{encode_base64, saturating_u32};
use base::error::{Result, UserError};
use base::i18n::Language;
use base::replies::GeneratedFile;
use formats::list_file::{self, Sheet};

/// A sheet as a file that is named after its title and today.
pub fn sheet_file(
    workspace: &Workspace,
    sheet: &Sheet,
    format: ListFormat,
    language: Language,
) -> Result<GeneratedFile> {
    let (bytes, ending) = match format {
        ListFormat::Xlsx => (list_file::xlsx(sheet).map_err(UserError::bad_reply)?, "xlsx"),
        ListFormat::Csv => (list_file::csv(sheet, language)?, "csv"),
    };
    Ok(GeneratedFile {
        name: format!("{} {}.{ending}", sheet.title, days::today(workspace)),
        size: saturating_u32(bytes.len() as u64),
        content: encode_base64(&bytes),
        path: None,
    })
}
