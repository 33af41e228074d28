//! Customs data beyond what a filing's record holds: complete EU data sets, WCO XML and China's receipts.
//!
//! The list of data elements ([`Declaration`]) is the common form. WCO XML is converted to and from it.

pub mod elements;
mod measures;
pub mod receipts;
pub(crate) mod review;
pub mod types;
pub(crate) mod wco;

use crate::messages::eu::Declaration;
use crate::messages::{self, Format, ParsedFiles};
use crate::packs::Packs;
use base::error::{Result, UserError};
use std::borrow::Cow;
use types::DataElement;

/// Customs files, read for checking.
pub struct CustomsFiles {
    /// Their documents, and their deviations from the format.
    pub parsed: ParsedFiles,
    /// The EU declarations among them, by file name.
    declarations: Vec<(String, Declaration)>,
}

impl CustomsFiles {
    /// Reads files, each with its name: China's messages, EU data elements and WCO XML.
    ///
    /// # Errors
    /// For the first file that cannot be read at all.
    pub fn read(files: &[(&str, &[u8])]) -> Result<Self> {
        let mut declarations = Vec::new();
        let mut plain = Vec::new();
        for &(name, bytes) in files {
            let declaration = parse_declaration(bytes).map_err(|error| error.with("file", name))?;
            plain.push(match &declaration {
                Some(declaration) => {
                    // The checks read only the elements that they compare; `gaps` reviews the whole declaration.
                    let compared = serde_json::to_vec(&elements::without_additions(declaration));
                    Cow::Owned(compared.map_err(UserError::bad_reply)?)
                }
                None => Cow::Borrowed(bytes),
            });
            declarations.extend(declaration.map(|declaration| (name.to_owned(), declaration)));
        }
        let named = files.iter().zip(&plain).map(|(file, bytes)| (file.0, &**bytes));
        let parsed = messages::read(&named.collect::<Vec<_>>())?;
        Ok(Self { parsed, declarations })
    }

    /// The elements that the EU declarations lack or have in a wrong form, each with its file's name.
    #[must_use]
    pub fn gaps(&self, packs: &Packs) -> Vec<(&str, DataElement)> {
        let mut found = Vec::new();
        for (name, declaration) in &self.declarations {
            let all = review::review(declaration, declaration.data_set.into(), packs).into_iter();
            let faulty = all.filter(|element| element.problem.is_some());
            found.extend(faulty.map(|element| (name.as_str(), element)));
        }
        found
    }
}

/// The EU declaration in a file. Other files, and damaged JSON, are left to the readers that report them.
fn parse_declaration(bytes: &[u8]) -> Result<Option<Declaration>> {
    if bytes.len() > messages::MAX_FILE_BYTES {
        return Ok(None);
    }
    let bytes = formats::text::without_bom(bytes);
    if wco::read::is_wco(bytes) {
        let text = std::str::from_utf8(bytes).map_err(|_| UserError::relayed("format.encoding"))?;
        return wco::read::read(text).map(Some);
    }
    let is_json = messages::detect_format(bytes) == Some(Format::Eu);
    Ok(if is_json {
        serde_json::from_slice(bytes).ok()
    } else {
        None
    })
}
