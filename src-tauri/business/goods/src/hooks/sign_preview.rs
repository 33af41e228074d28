//! Previews the effects of signing a record about products, lots or items.

use crate::labels;
use crate::supply_chain::former_labels;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SigningEffect;

/// The most lot numbers that a warning names.
const MAX_NAMED_LOTS: usize = 20;

pub(super) fn signing_effects(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    match signing.payload {
        Payload::Recalled(recall) => recall_effects(signing.workspace, &recall.about),
        Payload::Processed(_) => Ok(vec![effect_message("consequence.inputs-used", [])]),
        _ => Ok(Vec::new()),
    }
}

fn recall_effects(workspace: &Workspace, about: &[Subject]) -> Result<Vec<SigningEffect>> {
    let mut effects = vec![effect_message("consequence.recall-visible", []).with_value("count", about.len())];
    match passport_warnings(workspace, about) {
        // A recall must not wait until the sealed details have reached this computer.
        Err(error) if error.code == ErrorCode::DetailsNotHere => {
            effects.push(effect_message("consequence.recall-not-from-here", []));
        }
        warnings => effects.extend(warnings?),
    }
    Ok(effects)
}

/// Warns where a printed label will not show the recall by itself: its passport must be published again, or its lot was
/// left on a former ledger.
fn passport_warnings(workspace: &Workspace, about: &[Subject]) -> Result<Vec<SigningEffect>> {
    let mut warnings = Vec::new();
    let mut left = Vec::new();
    // A base URL means that labels may lead to published pages.
    if workspace.is_alliance() && labels::address::base_url(workspace)?.is_some() {
        warnings.push(effect_message("consequence.recall-passports", []));
    }
    for product in about.iter().filter(|goods| goods.is_a(SubjectType::Product)) {
        left.extend(former_labels::lots_left_behind(workspace, product)?);
    }
    if left.len() > MAX_NAMED_LOTS {
        left.truncate(MAX_NAMED_LOTS);
        left.push("…".to_owned());
    }
    if !left.is_empty() {
        warnings.push(effect_message("consequence.recall-old-ledger", []).with_value("lots", left.join(", ")));
    }
    Ok(warnings)
}
