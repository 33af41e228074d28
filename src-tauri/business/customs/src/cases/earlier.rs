//! Finds the earlier declarations that the checks for reused transport documents and split consignments need.
//!
//! One waybill under two declarations may mean that goods are declared twice. Several small imports for one buyer may
//! be one consignment, split to stay under the low-value limit. Both indexes rank by negated time: newest first.

use super::filings::{TYPES, order_numbers};
use super::rule_files;
use crate::checks::same_buyer;
use crate::trade_documents::{DeclarationDocument, EarlierDeclaration};
use base::error::Result;
use ledger::{DAY_MILLIS, Time};
use node::model::ReadModel;
use serde_json::json;
use systems::customs::records::Regime;
use systems::customs::view::{FilingStatus, FilingView};
use workspace::open_ledger::Workspace;
use workspace::read_model::{self, Derivation, Role, data_of};

/// Filings in force by border and transport document, the last one made first.
const BY_DOCUMENT: Role = Role::new("transport-document", TYPES);
/// Imports whose value and consignee we can read, by declarant, the newest version first.
const IMPORTS: Role = Role::new("declared-import", TYPES);

fn is_export(declared: &DeclarationDocument) -> bool {
    declared.regime.is_some_and(Regime::is_chinese)
}

/// The key in [`BY_DOCUMENT`]. It includes the border, since one transport document serves both export and import.
fn document_target(declared: &DeclarationDocument) -> Option<String> {
    let number = declared
        .transport_document
        .as_ref()?
        .replace(|c: char| !c.is_alphanumeric(), "");
    let border = if is_export(declared) { "CN" } else { "EU" };
    Some(format!("{border} {}", number.to_ascii_uppercase()))
}

/// Indexes a filing, unless it was withdrawn or refused: its goods may then rightly be declared again.
pub(super) fn derive(derivation: &Derivation<'_>, view: &FilingView, declared: &DeclarationDocument) -> Result<()> {
    if matches!(view.status, FilingStatus::Withdrawn | FilingStatus::Refused) {
        return Ok(());
    }
    let signed_at = |at: &str| at.parse().map_or(0, Time::millis);
    let made = view.versions.first().map_or(0, |version| signed_at(&version.at));
    let amended = view.versions.last().map_or(0, |version| signed_at(&version.at));
    let earlier = EarlierDeclaration {
        euros: declared.goods.and_then(|goods| declared.in_euros(goods)),
        order: order_numbers(derivation.pending, view)?.into_iter().next(),
        record: declared.record,
        number: declared.number.clone(),
        date: declared.date,
        transport_document: declared.transport_document.clone(),
        consignee: declared.consignee.clone(),
    };
    if let Some(target) = document_target(declared) {
        derivation.relate_ranked(BY_DOCUMENT, &target, -made, Some(json!(earlier).to_string()));
    }
    if !is_export(declared) && earlier.euros.is_some() && earlier.consignee.is_some() {
        derivation.relate_ranked(IMPORTS, &view.owner, -amended, Some(json!([made, earlier]).to_string()));
    }
    Ok(())
}

/// The last other declaration under the same transport document.
fn last_use(model: ReadModel<'_>, current: &DeclarationDocument, until: i64) -> Result<Option<EarlierDeclaration>> {
    let Some(target) = document_target(current) else {
        return Ok(None);
    };
    // Skips the filings made after `until`.
    let mut offset = model.count_below(BY_DOCUMENT.name, &target, -until)?;
    while let Some(related) = model.related(BY_DOCUMENT.name, &target, offset, 1)?.rows.pop() {
        let earlier: EarlierDeclaration = data_of(&related)?;
        if earlier.number != current.number {
            return Ok(Some(earlier));
        }
        offset += 1;
    }
    Ok(None)
}

/// The declarations to compare with `current`: the last one with the same transport document, and the declarant's
/// imports for the same buyer within the days that the low-value rule adds up. Those made after `until` are left out.
pub(crate) fn earlier_declarations(
    workspace: &Workspace,
    current: &DeclarationDocument,
    declarant: &str,
    until: Option<Time>,
) -> Result<Vec<EarlierDeclaration>> {
    let model = read_model::current(workspace, TYPES)?;
    let last = until.map_or(i64::MAX, Time::millis);
    let mut found = Vec::from_iter(last_use(model, current, last)?);
    let Some(buyer) = current.consignee.as_ref().filter(|_| !is_export(current)) else {
        return Ok(found);
    };
    let packs = rule_files::packs(workspace)?;
    let days = packs.eu.low_value.iter().map(|limit| limit.days).max().unwrap_or(0);
    // One day more, since the check counts calendar days.
    let span = (i64::from(u16::try_from(days).unwrap_or(u16::MAX)) + 1) * DAY_MILLIS;
    let rank = -until.unwrap_or_else(|| workspace.clock.now()).millis();
    // The window also reaches forward, since a filing made before `until` may have been amended after it.
    let start = model.count_below(IMPORTS.name, declarant, rank - span)?;
    let end = model.count_below(IMPORTS.name, declarant, rank + span)?;
    for related in model
        .related(IMPORTS.name, declarant, start, end.saturating_sub(start))?
        .rows
    {
        let (made, earlier): (i64, EarlierDeclaration) = data_of(&related)?;
        let is_other = earlier.number != current.number && found.first() != Some(&earlier);
        if made <= last && is_other && earlier.consignee.as_ref().is_some_and(|other| same_buyer(buyer, other)) {
            found.push(earlier);
        }
    }
    Ok(found)
}
