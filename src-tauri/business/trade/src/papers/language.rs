//! Remembers the language in which each customer's documents were last made.

use super::render::consignment::Consignment;
use crate::orders::query::customer_terms;
use crate::wording::Languages;
use base::error::Result;
use base::logging::warn_on_error;
use serde::{Deserialize, Serialize};
use serde_json::json;
use systems::shared::goods::PartyRef;
use workspace::firm_data::namespaces::DOCUMENT_LANGUAGE;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::reads::{if_on_this_device, preference};

#[derive(Serialize, Deserialize)]
struct Choice {
    language: String,
    /// The language agreed in the order when the choice was made. An order that agrees another language keeps its own.
    instead_of: Option<String>,
}

fn store_key(consignment: &Consignment) -> String {
    let buyer = consignment.sides.as_ref().map(|[_, buyer]| names::id_of(buyer));
    buyer.unwrap_or_default()
}

/// Stores the language chosen for the consignment's buyer. A failure is only logged, since it costs just a click.
pub fn remember(workspace: &Workspace, consignment: &Consignment, language: &str) {
    let choice = json!(Choice {
        language: language.to_owned(),
        instead_of: consignment.language.clone(),
    });
    let stored = workspace
        .local_store
        .put(DOCUMENT_LANGUAGE, &store_key(consignment), &choice);
    warn_on_error("remember document language", stored);
}

/// The language of both sides' countries, or else English.
fn common(ours: &str, theirs: &str) -> &'static str {
    match (ours, theirs) {
        ("DE" | "AT", "DE" | "AT") => "de",
        ("CN", "CN") => "zh",
        _ => "en",
    }
}

/// The language last chosen for this customer, or that of the order, or else the one that both sides speak.
pub(super) fn proposed(workspace: &Workspace, consignment: &Consignment) -> Result<String> {
    let stored: Option<Choice> = preference(&workspace.local_store, DOCUMENT_LANGUAGE, &store_key(consignment))?;
    let agreed = &consignment.language;
    let stored = stored.filter(|choice| agreed.is_none() || choice.instead_of == *agreed);
    let language = stored.map(|choice| choice.language).or_else(|| agreed.clone());
    let language = language.filter(|language| Languages::parse(language).is_ok());
    Ok(language.unwrap_or_else(|| common(&consignment.seller.country, &consignment.buyer.country).to_owned()))
}

/// The one language for a document that belongs to no order, such as a statement of account.
pub fn for_partner(workspace: &Workspace, partner: &PartyRef) -> Result<String> {
    let stored: Option<Choice> = preference(&workspace.local_store, DOCUMENT_LANGUAGE, &names::id_of(partner))?;
    let agreed = if_on_this_device(customer_terms(workspace, partner))?.flatten();
    let languages = stored
        .map(|choice| choice.language)
        .or(agreed.and_then(|terms| terms.language));
    // A bilingual choice is stored as `en+zh`.
    if let Some(first) = languages.as_deref().and_then(|all| all.split('+').next()) {
        return Ok(first.to_owned());
    }
    let country = |firm: &PartyRef| -> Result<String> {
        Ok(names::row(workspace, &names::subject_of(firm))?
            .country
            .unwrap_or_default())
    };
    Ok(common(&country(&PartyRef::Party(workspace.party()))?, &country(partner)?).to_owned())
}
