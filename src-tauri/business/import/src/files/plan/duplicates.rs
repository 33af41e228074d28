//! Warns in the report of an import that a new partner may be a stored one, or another of the file.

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

/// Pairs that the note names. Each partner's page names its own.
const MAX_PAIRS: usize = 20;

/// Namesakes are left out: they were told apart on purpose, with a warning of their own.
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
        let mut other = keys.iter().flat_map(listed).next().or(by_name).map(str::to_owned);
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
