//! The checks of texts, currencies and bounds that the inputs of all documents share.

use base::error::{ErrorCode, Result, UserError};

/// Whether a code has the form of ISO 4217.
pub fn is_currency(code: &str) -> bool {
    code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase())
}

pub(crate) fn check_currency(currency: &str) -> Result<()> {
    if is_currency(currency) {
        Ok(())
    } else {
        Err(ErrorCode::SalesCurrency.at("currency").with("value", currency))
    }
}

pub fn check_text(text: Option<&str>, most: usize, field: &str) -> Result<()> {
    match text {
        Some(text) if text.trim().is_empty() || text.chars().count() > most => {
            Err(out_of_bounds("shared.text-length", field, 1, most))
        }
        Some(text) if ledger::canonical::to_bytes(&text).is_err() => {
            Err(UserError::relayed("shared.text-characters").at(field))
        }
        _ => Ok(()),
    }
}

/// The error that the rules give for the same fault in a body.
pub fn out_of_bounds(rule: &str, field: &str, least: usize, most: usize) -> UserError {
    let error = UserError::relayed(rule).at(field);
    error.with("least", least).with("most", most)
}
