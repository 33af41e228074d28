//! Warns of goods that a recall covers or may cover: when they arrive, when they are used, and on Home.

use super::mail::{self, Notice};
use super::{extension, page};
use base::error::Result;
use goods::supply_chain::lot_identity::{LotIndex, Matches, carton_number};
use goods::supply_chain::recall_cases::{self, Case};
use goods::supply_chain::recall_types::RecallStatus;
use goods::supply_chain::suppliers::SupplierNotice;
use goods::supply_chain::{blocking, receipts, supplier_recalls};
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::signing::correction::Correction;
use workspace::signing::types::SigningEffect;

const COVERS: &str = "consequence.recall-covers";
const MAY_COVER: &str = "consequence.recall-may-cover";

/// One warning for each carton number.
fn warnings(workspace: &Workspace, code: &str, lots: &BTreeSet<Subject>) -> Result<Vec<SigningEffect>> {
    let pending = PendingView::new(workspace);
    let mut numbers = BTreeSet::new();
    for lot in lots {
        numbers.insert(carton_number(&pending, lot)?);
    }
    let warning = |number: String| effect_message(code, []).with_value("number", number);
    Ok(numbers.into_iter().map(warning).collect())
}

/// Our open recalls, each with the lots that hold its goods or may.
fn open_cases(workspace: &Workspace) -> Result<Vec<(Case, Matches)>> {
    let mut cases = recall_cases::all(workspace)?;
    cases.retain(|case| case.status() == RecallStatus::Open);
    if cases.is_empty() {
        return Ok(Vec::new());
    }
    let notices = mail::notices(workspace)?;
    let mut index = LotIndex::open(workspace)?;
    let mut found = Vec::new();
    for case in cases {
        let subjects = page::scope_of(&case, &notices).subjects;
        let named: BTreeSet<Subject> = subjects.iter().filter_map(|one| one.parse().ok()).collect();
        let mut matches = index.matches(&named)?;
        if let Some(notice) = page::notice_of(&case, &notices) {
            matches.possible.extend(&notice.possible - &matches.same);
        }
        found.push((case, matches));
    }
    Ok(found)
}

/// Of a record that packs, processes or dispatches lots which an open recall asks about.
pub(super) fn of_use(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let Some((taken, _)) = blocking::taken_goods(signing)? else {
        return Ok(Vec::new());
    };
    let cases = open_cases(workspace)?.into_iter();
    let possible: BTreeSet<Subject> = cases.flat_map(|(_, matches)| matches.possible).collect();
    let lots = blocking::stemming_from(&PendingView::new(workspace), &taken, &possible)?;
    warnings(workspace, MAY_COVER, &lots)
}

/// The lots that these steps receive or identify, other than those that they recall, which the review says already.
fn arriving_lots(workspace: &Workspace, correction: &Correction) -> BTreeSet<Subject> {
    let mut lots = extension::identified_lots(workspace, correction);
    for step in &correction.added {
        lots.extend(receipts::received_lots(&step.private));
    }
    for step in &correction.added {
        if let Payload::Recalled(recall) = &step.payload {
            lots.retain(|lot| !recall.about.contains(lot));
        }
    }
    lots
}

/// Of steps that receive lots, or give them a number or a supplier.
pub(super) fn of_arrival(workspace: &Workspace, correction: &Correction) -> Result<Vec<SigningEffect>> {
    let lots = arriving_lots(workspace, correction);
    if lots.is_empty() {
        return Ok(Vec::new());
    }
    let cases = recall_cases::all(workspace)?;
    let has_ended = |id: &str| {
        let case = cases.iter().rfind(|case| case.details.notice.as_deref() == Some(id));
        case.is_some_and(|case| case.status() != RecallStatus::Open)
    };
    let mut notices: Vec<Notice> = mail::notices(workspace)?;
    notices.retain(|notice| notice.status != RecallStatus::Withdrawn && !has_ended(&notice.id));
    // These include the notices of lots of which nothing has arrived before.
    let mut filed = SupplierNotice::all(workspace)?;
    filed.retain(|notice| notice.recall.status != RecallStatus::Withdrawn && !has_ended(&notice.id()));
    let mut named: BTreeSet<Subject> = notices.into_iter().flat_map(|notice| notice.goods).collect();
    named.extend(open_cases(workspace)?.into_iter().flat_map(|(_, matches)| matches.same));

    let mut covered = blocking::recalled_at(workspace, lots.iter(), workspace.clock.now())?;
    let mut possible = BTreeSet::new();
    if !named.is_empty() || !filed.is_empty() {
        let mut index = LotIndex::open(workspace)?;
        for lot in &lots - &covered {
            if !index.matches([&lot])?.same.is_disjoint(&named) {
                covered.insert(lot);
            } else if index.may_hold_any(&lot, &named)? || supplier_recalls::may_name(workspace, &filed, &lot)? {
                possible.insert(lot);
            }
        }
    }
    let mut effects = warnings(workspace, COVERS, &covered)?;
    effects.extend(warnings(workspace, MAY_COVER, &possible)?);
    Ok(effects)
}

/// Adds an entry for each open recall that asks about lots of ours.
pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for (case, matches) in open_cases(workspace)? {
        if matches
            .possible
            .iter()
            .any(|lot| lot.owner() == Some(workspace.party()))
        {
            let values = [("recall", case.details.id), ("number", case.details.number)];
            home.watch.push(home_entry("recall-uncertain", None, None, &values));
        }
    }
    Ok(())
}
