//! Resolves a GS1 label to the subjects it identifies, most specific first.

use crate::api::UnknownGoods;
use crate::core::workspace::Workspace;
use crate::error::UserError;
use crate::reference::gs1::{Label, escape};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::State;
use systems::supply_chain::view::RecallView;
use systems::view::Row;

/// Maximum search results examined for one number.
const MAX_CANDIDATES: u32 = 100;

/// The ledger subjects that match a scanned code.
#[derive(Default)]
pub(crate) struct ResolvedCode {
    /// Matching subjects, most specific first: the package's shipment, item, lot, product.
    pub(crate) known: Vec<Subject>,
    /// The lot or item on the label, if its product is known but it is not on the ledger.
    pub(crate) unknown: Option<UnknownGoods>,
}

impl ResolvedCode {
    /// The subject that the code identifies. A product is never substituted for an unknown lot or item.
    pub(crate) fn exact(&self) -> Option<&Subject> {
        self.known.first().filter(|_| self.unknown.is_none())
    }
}

/// Looks up everything that a label names.
pub(crate) fn resolve(workspace: &Workspace, label: &Label) -> Result<ResolvedCode, UserError> {
    let mut resolved = ResolvedCode::default();
    if let Some(sscc) = label.sscc() {
        resolved.known.extend(find_shipment(workspace, sscc)?);
    }
    let Some(gtin) = label.gtin() else { return Ok(resolved) };
    let products = code_claimants(workspace, &format!("gs1:01/{gtin}"))?;
    let piece = label
        .serial()
        .map(|serial| find_item(workspace, gtin, serial))
        .transpose()?
        .flatten();
    let lot = label
        .lot()
        .map(|number| find_lot(workspace, &products, number))
        .transpose()?
        .flatten();
    let missing = match (label.serial(), label.lot()) {
        (Some(serial), _) if piece.is_none() => Some(("item", serial)),
        (_, Some(number)) if lot.is_none() => Some(("lot", number)),
        _ => None,
    };
    resolved.unknown = missing
        .zip(products.first())
        .map(|((kind, number), product)| UnknownGoods {
            r#type: kind.to_owned(),
            number: number.to_owned(),
            product: Row::bare(product).number,
        });
    let product = products.into_iter().next();
    resolved.known.extend([piece, lot, product].into_iter().flatten());
    Ok(resolved)
}

/// The subjects that claim a public code, earliest claim first.
fn code_claimants(workspace: &Workspace, code: &str) -> Result<Vec<Subject>, UserError> {
    let Ok(code) = code.parse::<Subject>() else {
        return Ok(Vec::new());
    };
    let entry = workspace.node.entry(&code)?;
    Ok(match entry.as_ref().map(|entry| &*entry.state) {
        Some(State::Code(code)) => code.claims.iter().map(|claim| claim.subject.clone()).collect(),
        _ => Vec::new(),
    })
}

/// The one shipment that has a package with this mark.
fn find_shipment(workspace: &Workspace, sscc: &str) -> Result<Option<Subject>, UserError> {
    let mut rows = workspace.node.search(sscc, MAX_CANDIDATES)?;
    rows.retain(|row| row.r#type == "shipment");
    Ok(match rows.as_slice() {
        [row] => row.subject.parse().ok(),
        _ => None,
    })
}

/// The item with this serial number, unless a correction voided it.
fn find_item(workspace: &Workspace, gtin: &str, serial: &str) -> Result<Option<Subject>, UserError> {
    let first = code_claimants(workspace, &format!("gs1:01/{gtin}/21/{}", escape(serial)))?
        .into_iter()
        .next();
    Ok(first.filter(|piece| !matches!(workspace.state(piece).as_deref(), Some(State::Serial(state)) if state.void)))
}

/// Finds a lot by number, since lots have no public code: first the product owner's, then any other party's lot of that
/// product.
fn find_lot(workspace: &Workspace, products: &[Subject], number: &str) -> Result<Option<Subject>, UserError> {
    let rows = workspace.node.search(number, MAX_CANDIDATES)?;
    let numbered = rows.iter().filter(|row| row.r#type == "lot" && row.number == number);
    let others: Vec<Subject> = numbered.filter_map(|row| row.subject.parse().ok()).collect();
    Ok(products.iter().find_map(|product| {
        let own = product.owner().and_then(|owner| Subject::owned("lot", &owner, number).ok());
        own.into_iter().chain(others.iter().cloned()).find(|lot| {
            matches!(workspace.state(lot).as_deref(), Some(State::Lot(state)) if !state.void && state.links.contains(product))
        })
    }))
}

/// The deduplicated recalls of these subjects and their ancestors, a subject's own before inherited ones.
pub(crate) fn recalls(workspace: &Workspace, subjects: &[Subject]) -> Result<Vec<RecallView>, UserError> {
    let mut recalls = Vec::new();
    for subject in subjects {
        recalls.extend(crate::query::recalls::direct(workspace, subject)?);
        let inherited = crate::query::recalls::inherited(workspace, subject)?.into_iter();
        recalls.extend(inherited.map(|(_, recall)| recall));
    }
    let mut seen = BTreeSet::new();
    recalls.retain(|recall| seen.insert(recall.record.clone()));
    Ok(recalls)
}
