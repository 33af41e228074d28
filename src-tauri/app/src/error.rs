//! The user-facing error type: a code that is translated into three languages, never a library's message.

use node::NodeError;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use ts_rs::TS;

/// An error that any front end can localise: `code` selects the message (see `i18n`) and `values` fill its
/// placeholders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct UserError {
    /// Message code: `logistics.not-holder`, `import.row-refused`, `disk-full`.
    pub code: String,
    /// The field it is about, as a path in the form: `packages.0.mark`.
    pub field: Option<String>,
    /// Placeholder values: the actual value (`value`), the expected one (`expected`), and others by name.
    pub values: BTreeMap<String, String>,
    /// Whether an unchanged retry may succeed.
    pub retry: bool,
}

impl UserError {
    /// An error with this code and nothing else.
    #[must_use]
    pub fn new(code: &str) -> Self {
        Self {
            code: code.to_owned(),
            field: None,
            values: BTreeMap::new(),
            retry: false,
        }
    }

    /// Adds a placeholder value.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl ToString) -> Self {
        self.values.insert(name.to_owned(), value.to_string());
        self
    }

    /// Sets the form field that the error refers to.
    #[must_use]
    pub fn at(mut self, field: &str) -> Self {
        self.field = Some(field.to_owned());
        self
    }

    /// An I/O error on one of the user's files.
    #[must_use]
    pub fn file(path: &std::path::Path, error: &std::io::Error) -> Self {
        let code = match error.kind() {
            std::io::ErrorKind::NotFound => "file-not-found",
            std::io::ErrorKind::PermissionDenied => "file-forbidden",
            std::io::ErrorKind::StorageFull => "disk-full",
            _ => "file-error",
        };
        Self::new(code).with("path", path.display()).with("what", error)
    }

    /// The localised message.
    #[must_use]
    pub fn message(&self, language: crate::i18n::Language) -> String {
        let mut values = self.values.clone();
        if let Some(field) = &self.field {
            values.entry("field".to_owned()).or_insert_with(|| field.clone());
        }
        crate::i18n::format_message(language, &self.code, &values)
    }
}

impl From<NodeError> for UserError {
    fn from(error: NodeError) -> Self {
        Self {
            code: error.code().to_owned(),
            field: None,
            values: error.values(),
            retry: error.is_retryable(),
        }
    }
}
