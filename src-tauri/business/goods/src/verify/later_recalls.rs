//! Tells whether a supplier on another ledger has recalled the goods in an evidence file after that file was made.

use crate::supply_chain::recalls::recall_types::RecallStatus;
use crate::supply_chain::recalls::supplier_notices::{StatedRecall, SupplierNotice};
use base::error::Result;
use ledger::disclosure::Disclosure;
use ledger::{Evidence, Subject, Time};
use systems::projection::AttestedFacts;
use workspace::open_ledger::Workspace;

/// The time of evidence in either form, and the subjects that it shows.
fn shown_in(evidence: &[u8]) -> Option<(Time, Vec<Subject>)> {
    if Disclosure::is_form(evidence) {
        let file = Disclosure::parse(evidence).ok()?;
        let goods = AttestedFacts::of(&file.statement).ok()?.goods;
        return Some((file.head.time, goods.into_iter().map(|shown| shown.subject).collect()));
    }
    let file = Evidence::parse(evidence).ok()?;
    let subjects = file.subjects.iter().map(|shown| shown.subject.clone());
    Some((file.head.time, subjects.collect()))
}

/// Whether a recall takes the whole lot, or the unit with this serial number. A recall of other units does not count.
fn covers(recall: &StatedRecall, lot: &Subject, serial: Option<&String>) -> bool {
    let items = recall.items.iter().filter(|items| items.lot == *lot);
    let mut serials = items.flat_map(|items| &items.serials);
    recall.covers_whole(lot) || serials.any(|recalled| Some(recalled) == serial)
}

/// Whether a notice that we have imported recalls goods in verified evidence, or the unit with this serial number.
pub(crate) fn exist(workspace: &Workspace, evidence: &[u8], serial: Option<&String>) -> Result<bool> {
    let Some((made, subjects)) = shown_in(evidence) else {
        return Ok(false);
    };
    // What a notice says from before the file was made is outdated by the file itself.
    let notices = SupplierNotice::all(workspace)?;
    Ok(notices
        .iter()
        .filter(|notice| notice.as_of >= made && notice.recall.status != RecallStatus::Withdrawn)
        .any(|notice| subjects.iter().any(|lot| covers(&notice.recall, lot, serial))))
}
