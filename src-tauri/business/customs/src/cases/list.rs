//! The client, value and MRN by which declarations are listed, sorted and found.
//!
//! The MRN (Master Reference Number) is the number under which customs accepted a declaration. A declaration has a
//! client if a broker filed it for another firm.

use super::filings::{TYPES, find_filing};
use super::numbers::recorded_mrn;
use super::trade_documents::{BorderSide, declaration_document, party_details};
use crate::trade_documents::DeclarationDocument;
use base::error::Result;
use node::{RowPage, RowQuery, SealedIndex, number_key};
use serde_json::json;
use systems::customs::view::FilingView;
use systems::shared::goods::PartyRef;
use systems::shared::money::{Money, minor_digits};
use systems::view::Row;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::read_model::{self, Derivation, Role};

/// Filings by their client's name and by MRN.
const SEARCH_KEYS: Role = Role::new("filing-search-key", TYPES);
/// Lets the node search and sort by values that only the read model holds. Filings have no filter chips in it.
const INDEX: SealedIndex = SealedIndex {
    numbers: SEARCH_KEYS.name,
    chips: "",
    fixed_chips: &[],
    sort_keys: &["client", "mrn"],
};

/// The exporter of an export or the consignee of an import, if the declarant neither sends nor receives the goods.
fn client(pending: &PendingView<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<Option<String>> {
    let state = pending.state(&view.shipment)?;
    let Some(shipment) = state.as_deref().and_then(State::shipment) else {
        return Ok(None);
    };
    let is_declarant = |who: &PartyRef| matches!(who, PartyRef::Party(party) if party.to_string() == view.owner);
    if is_declarant(shipment.consignor) || is_declarant(shipment.consignee) {
        return Ok(None);
    }
    let side = BorderSide::from_regime(view.declaration.regime);
    let (stated, firm) = match side {
        BorderSide::China => (&declared.exporter, shipment.consignor),
        BorderSide::Europe => (&declared.consignee, shipment.consignee),
    };
    match stated.as_ref().and_then(|stated| stated.name.clone()) {
        Some(name) => Ok(Some(name)),
        None => Ok(party_details(pending, firm, side)?.name),
    }
}

fn goods_value(declared: &DeclarationDocument) -> Option<Money> {
    let currency = declared.currency.clone()?;
    let amount = declared.goods?.to_minor(minor_digits(&currency).into())?;
    Some(Money { amount, currency })
}

fn facts(pending: &PendingView<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<TradeFacts> {
    Ok(TradeFacts {
        amount: goods_value(declared),
        client: client(pending, view, declared)?,
        mrn: recorded_mrn(pending, view)?,
        ..TradeFacts::default()
    })
}

pub(super) fn row_facts(pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
    if !row.is_a(SubjectType::Filing) {
        return Ok(None);
    }
    let view = find_filing(pending.workspace, &row.subject)?;
    facts(pending, &view, &declaration_document(pending.workspace, &view)?).map(Some)
}

pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<()> {
    let facts = facts(derivation.pending, view, declared)?;
    for text in facts.client.iter().chain(&facts.mrn) {
        derivation.relate(SEARCH_KEYS, &number_key(text));
    }
    let sort_keys = json!({ "client": facts.client.as_deref().map(str::to_lowercase), "mrn": facts.mrn });
    derivation.set_facts(facts, None);
    derivation.set_sort_keys(&sort_keys);
    Ok(())
}

/// A page of filings. Only a search or a sort by client or MRN needs the read model, and waits for it.
pub fn rows(workspace: &Workspace, mut query: RowQuery) -> Result<RowPage> {
    if !query.text.is_empty() || INDEX.sort_keys.contains(&query.sort.as_str()) {
        query.documents.sealed = Some(INDEX);
    }
    read_model::rows(workspace, &query)
}
