//! Warns of the likely mistakes in a sale that no rule refuses.

use super::customers::{country_of, home_country};
use crate::orders::types::{OrderInput, OrderPurpose};
use base::error::Result;
use formats::gazetteer::known_country;
use formats::incoterms::names_origin;
use formats::spelling::spelling_key;
use ledger::Subject;
use systems::SubjectType;
use systems::shared::goods::PartyRef;
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::{names, parties};
use workspace::read_model::Role;
use workspace::signing::types::SigningEffect;

/// Our agreed sales by their [`reference_key`].
pub(super) const CUSTOMER_REFERENCE: Role = Role::new("customer-reference", &[SubjectType::Order]);

/// The index key of a customer's own order number, which ignores differences of spelling.
pub(super) fn reference_key(customer: &Subject, reference: &str) -> String {
    format!("{customer}\n{}", spelling_key(reference))
}

/// Warns if another sale already has this customer's order number.
fn repeated(workspace: &Workspace, customer: &PartyRef, input: &OrderInput) -> Result<Option<SigningEffect>> {
    let stated = input.terms.as_ref().and_then(|terms| terms.reference.as_deref());
    let Some(reference) = stated.filter(|_| input.purpose == OrderPurpose::Sale) else {
        return Ok(None);
    };
    // The earlier sale may name the same firm by another of its identities.
    for alias in parties::aliases(workspace, customer)? {
        if let Some(order) = CUSTOMER_REFERENCE.first(workspace, &reference_key(&alias, reference))? {
            let warning = effect_message("consequence.sale-repeated", []).with_value("reference", reference);
            return Ok(Some(warning.with_value("number", names::number_of(&order))));
        }
    }
    Ok(None)
}

/// Warns if a term such as FOB names a place in the customer's country. The route would start abroad, which takes the
/// invoice out of our VAT.
fn starts_at_customer(workspace: &Workspace, customer: &PartyRef, input: &OrderInput) -> Result<Option<SigningEffect>> {
    let Some(delivery) = input.delivery.as_ref().filter(|terms| names_origin(terms.incoterm)) else {
        return Ok(None);
    };
    let start = known_country(&delivery.place);
    // For a domestic customer, a start in its country is normal.
    let is_doubtful = start.is_some() && start == country_of(workspace, customer)? && start != home_country(workspace)?;
    let warning = effect_message("consequence.sale-starts-abroad", []);
    Ok(is_doubtful.then(|| warning.with_value("place", &delivery.place.name)))
}

pub(super) fn of_sale(workspace: &Workspace, customer: &PartyRef, input: &OrderInput) -> Result<Vec<SigningEffect>> {
    let mut warnings = Vec::new();
    warnings.extend(repeated(workspace, customer, input)?);
    warnings.extend(starts_at_customer(workspace, customer, input)?);
    Ok(warnings)
}
