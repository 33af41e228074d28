//! Warns that a new partner may duplicate a stored partner or an earlier one in the same file. Two partners are
//! suspect if they share an identifier or have similar names. Equal names alone are not reported here: such namesakes
//! were told apart on purpose, with a warning of their own.

use super::ImportPlan;
use crate::files::report::notes::import_note;
use base::convert::in_language;
use base::error::Result;
use base::i18n::Language;
use formats::firm_names::FirmName;
use formats::spelling::spelling_key;
use membership::parties::duplicates::{self, KNOWN_AS, identifier_key};
use std::collections::BTreeMap;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model;

/// The most pairs that the note lists. Each partner's page shows its own possible duplicates.
const MAX_PAIRS: usize = 20;

/// Puts a note first that lists the suspect pairs as `new ≈ other`.
pub(super) fn warn(workspace: &Workspace, plan: &mut ImportPlan, language: Language) -> Result<()> {
    let documents = plan.documents.iter().flat_map(|documents| &documents.ready);
    let new = documents.filter_map(|document| Some(&document.partner.as_ref()?.record));
    let new = new.chain(plan.partners.iter().filter_map(Payload::partner));
    let new: BTreeMap<_, _> = new.map(|partner| (&partner.number, &partner.profile)).collect();
    if new.is_empty() {
        return Ok(());
    }
    let model = read_model::current(workspace, KNOWN_AS.types)?;
    let mut pairs = Vec::new();
    // The names of the file's earlier partners, by the keys of their identifiers and names.
    let mut earlier = BTreeMap::<String, Vec<&str>>::new();
    for profile in new.into_values() {
        let text = in_language(&profile.name, language);
        let name = FirmName::new(text);
        let is_namesake = |other: &str| spelling_key(other) == spelling_key(text);
        let identifiers: Vec<String> = profile.identifiers.iter().map(|id| id.value.clone()).collect();
        let keys: Vec<String> = identifiers.iter().map(|value| identifier_key(value)).collect();
        let listed = |key: &String| earlier.get(key).into_iter().flatten().copied();
        let is_similar = |other: &&str| !is_namesake(other) && name.resembles(&FirmName::new(other));
        let by_name = name.search_keys().iter().flat_map(listed).find(is_similar);
        let by_identifier = keys.iter().flat_map(listed).next();
        let mut other = by_identifier.or(by_name).map(str::to_owned);
        // A stored partner takes precedence over one in the file.
        for (subject, same_identifier) in duplicates::find(model, &profile.name, &identifiers)? {
            let stored = names::row(workspace, &subject)?.name;
            if same_identifier || !stored.texts().any(is_namesake) {
                other = Some(in_language(&stored, language).to_owned());
                break;
            }
        }
        pairs.extend(other.map(|other| format!("{text} ≈ {other}")));
        if pairs.len() > MAX_PAIRS {
            "…".clone_into(&mut pairs[MAX_PAIRS]);
            break;
        }
        for key in keys.into_iter().chain(name.index_keys()) {
            earlier.entry(key).or_default().push(text);
        }
    }
    if !pairs.is_empty() {
        plan.report
            .notes
            .insert(0, import_note("import.similar-partners", &pairs.join("; "), language));
    }
    Ok(())
}
