//! Explains why a row that changes an immutable field was rejected, giving the field's name and its stored value.

use super::preview;
use crate::files::changes::existing::ExistingRow;
use crate::files::report::labels::field_label;
use crate::files::types::RowProblem;
use base::convert::in_language;
use base::error::Result;
use base::i18n::{self, Language};
use formats::cell_value::ImportValue;
use workspace::open_ledger::Workspace;

const IMMUTABLE_RULE: &str = "shared.amendment-fixed";
const MESSAGE_CODE: &str = "import.value-fixed";

/// Replaces the general message of `IMMUTABLE_RULE` with one that names the field and its stored value.
pub(super) fn explain_rejections(
    workspace: &Workspace,
    existing: &[ExistingRow],
    language: Language,
    refused: &mut [RowProblem],
) -> Result<()> {
    for problem in refused.iter_mut().filter(|problem| problem.code == IMMUTABLE_RULE) {
        let row = existing.iter().find(|row| row.row == problem.row);
        let change = row.and_then(|row| row.changes.iter().find(|change| change.field == problem.field));
        let Some(change) = change else { continue };
        let stored = cell_text(workspace, change.old.as_ref(), language)?;
        let field = field_label(&change.field, language);
        problem.value = cell_text(workspace, change.new.as_ref(), language)?;
        problem.reason = i18n::translate(language, MESSAGE_CODE, &[("field", &field), ("stored", &stored)]);
        MESSAGE_CODE.clone_into(&mut problem.code);
    }
    Ok(())
}

/// Formats a value as cell text. Only firms, packages and units can be immutable.
fn cell_text(workspace: &Workspace, value: Option<&ImportValue>, language: Language) -> Result<String> {
    Ok(match value {
        Some(ImportValue::Number(number)) => number.clone(),
        Some(ImportValue::Unit(unit)) => {
            i18n::translate(language, &["paper", "unit", &format!("{unit:?}")].join("."), &[])
        }
        Some(ImportValue::Firm { subject, name, .. }) => {
            let (stored, _) = preview::stored_profile(workspace, subject)?;
            let name = if stored.texts().next().is_some() { &stored } else { name };
            in_language(name, language).to_owned()
        }
        _ => "—".to_owned(),
    })
}
