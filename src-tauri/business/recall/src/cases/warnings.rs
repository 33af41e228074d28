//! Warns of goods that a recall covers or may cover: when they arrive, when they are used, and on Home. A recall
//! *covers* every delivery of a lot that it names, and *may cover* a lot that cannot be told apart from one. The recall
//! is a case of ours, or a supplier's notice that came by mail or in a file.

use super::mail::{self, Answers, Notice};
use super::{extension, late_holders, page, suspects};
use base::error::Result;
use goods::supply_chain::lot_identity::{LotIndex, carton_number, same_lots};
use goods::supply_chain::recalls::recall_cases::{self, CaseDetails};
use goods::supply_chain::recalls::recall_types::RecallStatus;
use goods::supply_chain::recalls::supplier_notices::SupplierNotice;
use goods::supply_chain::recalls::{blocking, supplier_recalls};
use goods::supply_chain::receiving::receipts;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::{Payload, SubjectType};
use workspace::hooks::effects::{effect_message, party_effect};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::hooks::system::SigningContext;
use workspace::open_ledger::Workspace;
use workspace::read_model;
use workspace::records::details::Details as _;
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

const COVERS: &str = "consequence.recall-covers";
const MAY_COVER: &str = "consequence.recall-may-cover";

/// One warning for each carton number.
fn warnings(workspace: &Workspace, code: &str, lots: &BTreeSet<Subject>) -> Result<Vec<SigningEffect>> {
    let pending = workspace.pending();
    let mut numbers = BTreeSet::new();
    for lot in lots {
        numbers.insert(carton_number(&pending, lot)?);
    }
    let warning = |number: String| effect_message(code, []).with_value("number", number);
    Ok(numbers.into_iter().map(warning).collect())
}

/// Warns when a record packs, processes or dispatches lots that may be recalled ones.
pub(super) fn of_use(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let Some((taken, at)) = blocking::taken_goods(signing)? else {
        return Ok(Vec::new());
    };
    let lots = blocking::suspected_at(workspace, &taken, at)?;
    warnings(workspace, MAY_COVER, &lots)
}

/// Warns that an open recall of bought goods will be reported to their suppliers.
pub(super) fn of_suppliers(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let stored = signing.private.and_then(|fields| fields.get(CaseDetails::NAME));
    let case = stored.and_then(|value| base::json::from_value::<CaseDetails>(value.clone()).ok());
    let suppliers = case
        .iter()
        .filter(|case| case.closing.is_none())
        .flat_map(|case| &case.suppliers);
    suppliers
        .map(|(supplier, _)| party_effect(signing.workspace, "consequence.recall-to-supplier", supplier))
        .collect()
}

/// The lots that a plan receives or identifies. Lots that the same plan recalls are left out, because its review shows
/// that recall already.
fn arriving_lots(correction: &Plan) -> BTreeSet<Subject> {
    let mut lots = extension::identified_lots(correction);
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

/// Warns when a plan receives lots, or gives them a number or a supplier, and a recall covers or may cover them.
pub(super) fn of_arrival(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let lots = arriving_lots(correction);
    if lots.is_empty() {
        return Ok(Vec::new());
    }
    let workspace = correction.after();
    let cases = recall_cases::all(workspace)?;
    // Once we have passed a notice on, it lasts as long as our own recall.
    let is_our_case_over = |notice_id: &str| {
        let case = cases
            .iter()
            .rfind(|case| case.details.notice.as_deref() == Some(notice_id));
        case.is_some_and(|case| case.status() != RecallStatus::Open)
    };
    let mut notices: Vec<Notice> = mail::notices(workspace)?;
    let mut named = BTreeSet::new();
    for case in cases.iter().filter(|case| case.status() == RecallStatus::Open) {
        named.extend(same_lots(workspace, &page::named_goods(case, &notices))?);
    }
    notices.retain(|notice| notice.status != RecallStatus::Withdrawn && !is_our_case_over(&notice.id));
    // The filed notices also cover lots of which we have had no delivery yet.
    let mut filed = SupplierNotice::all(workspace)?;
    filed.retain(|notice| notice.recall.status != RecallStatus::Withdrawn && !is_our_case_over(&notice.id()));
    named.extend(notices.into_iter().flat_map(|notice| notice.goods));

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

/// Whether one of these lots is ours or was sent to us. A full node also stores the lots of unrelated firms.
fn handles_any(workspace: &Workspace, lots: &BTreeSet<Subject>) -> Result<bool> {
    for lot in lots {
        if lot.owner() == Some(workspace.party()) {
            return Ok(true);
        }
        let model = read_model::current(workspace, &[SubjectType::Lot, SubjectType::Shipment])?;
        if !model.stock_balances(lot, true)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Adds to Home the recalls of our buyers, and each recall of ours that has doubtful lots to decide on or a customer
/// whose delivery was entered late.
pub(super) fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    super::buyer_recalls::add_home_entries(workspace, home)?;
    let notices = mail::notices(workspace)?;
    let answers = Answers::read(workspace)?;
    for case in recall_cases::all(workspace)? {
        let values = [
            ("recall", case.details.id.clone()),
            ("number", case.details.number.clone()),
        ];
        if !late_holders::of_case(workspace, &case, &notices, &answers)?.is_empty() {
            home.now.push(home_entry("recall-late-holder", None, None, &values));
        }
        if handles_any(workspace, &suspects::of_case(workspace, &case, &notices)?)? {
            home.watch.push(home_entry("recall-uncertain", None, None, &values));
        }
    }
    Ok(())
}
