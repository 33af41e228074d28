//! Reads recalls and suppliers' notices: their list, the page of each, and their entries on Home. A *case* is a recall
//! of ours. A supplier's *notice* is listed by itself until we acknowledge it, which starts a case that passes it on. A
//! *gap* is a doubt that the page shows, such as a lot that only may hold the goods.

use super::customers::Deliveries;
use super::mail::{self, Answers, Notice};
use super::types::{RecallHoldings, RecallPage, RecallSummary, RecallSupplier};
use super::{customers, extension, file_answers, holdings, late_holders, suspects, warnings};
use crate::impact::types::{GapCode, ImpactGap, RecallImpact};
use crate::impact::{impact, impact_of_case};
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::recalls::recall_cases::{self, Case};
use goods::supply_chain::recalls::recall_types::{RecallAnswer, RecallScope, RecallStatus};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::supply_chain::records::Hazard;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::parties::is_shop;

fn supplier(workspace: &Workspace, notice: &Notice) -> Result<RecallSupplier> {
    let blocked = super::blocked::unreleased(workspace, notice)?;
    Ok(RecallSupplier {
        name: names::display_name(workspace, &notice.from)?,
        as_of: notice.as_of.map(|time| time.to_string()),
        status: notice.status,
        partner: file_answers::addressee(workspace, notice)?,
        released: (blocked.same.is_empty() && blocked.possible.is_empty()).then_some(true),
        unlocated: notice.unlocated.iter().cloned().collect(),
    })
}

pub(super) fn notice_of<'a>(case: &Case, notices: &'a [Notice]) -> Option<&'a Notice> {
    notices
        .iter()
        .find(|notice| Some(&notice.id) == case.details.notice.as_ref())
}

/// The scope of a case, with all goods of the notice that it passes on. The supplier may have added goods since.
pub(super) fn scope_of(case: &Case, notices: &[Notice]) -> RecallScope {
    let scope = &case.details.scope;
    notice_of(case, notices).map_or_else(|| scope.clone(), |notice| notice_scope(notice, &scope.subjects))
}

/// The subjects of [`scope_of`].
pub(super) fn named_goods(case: &Case, notices: &[Notice]) -> BTreeSet<Subject> {
    let subjects = scope_of(case, notices).subjects;
    subjects.iter().filter_map(|subject| subject.parse().ok()).collect()
}

/// Runs `trace`, and adds a gap for each lot that only may hold the notice's goods. A notice with only such lots has an
/// empty scope, which is not traced.
pub(super) fn impact_with_notice(
    workspace: &Workspace,
    scope: &RecallScope,
    notice: Option<&Notice>,
    trace: impl FnOnce() -> Result<RecallImpact>,
) -> Result<RecallImpact> {
    let mut impact = if *scope == RecallScope::default() {
        RecallImpact::default()
    } else {
        trace()?
    };
    for lot in notice.iter().flat_map(|notice| &notice.possible) {
        let gap = ImpactGap {
            code: GapCode::PossiblySameLot,
            subject: lot.to_string(),
            number: names::row(workspace, lot)?.number,
        };
        let is_included = impact
            .lots
            .iter()
            .any(|affected| affected.whole && affected.goods.lot.as_ref() == Some(lot));
        if !is_included && !impact.gaps.contains(&gap) {
            impact.gaps.push(gap);
        }
    }
    Ok(impact)
}

/// Follows a case's goods to their holders. Unless it is withdrawn, a faulty lot without a recall record is a gap.
fn trace(workspace: &Workspace, case: &Case, notices: &[Notice]) -> Result<RecallHoldings> {
    let scope = scope_of(case, notices);
    customers::remember(workspace, case, &scope, || {
        let of_case = || impact_of_case(workspace, &scope, Some(case));
        let mut impact = impact_with_notice(workspace, &scope, notice_of(case, notices), of_case)?;
        if case.status() != RecallStatus::Withdrawn {
            let unmarked = extension::unmarked(workspace, &impact)?;
            impact.gaps.extend(unmarked);
        }
        holdings::of_impact(workspace, impact)
    })
}

/// The customers who have the goods at present, each with a checksum of its deliveries (0 if that is unknown).
pub(super) fn present_customers(workspace: &Workspace, case: &Case, notices: &[Notice]) -> Result<Deliveries> {
    if let Some(known) = customers::remembered(workspace, case, &scope_of(case, notices))? {
        return Ok(known);
    }
    // A recall that cannot be traced stays on Home with its stored customers; its page shows the error.
    if let Ok(holdings) = trace(workspace, case, notices) {
        return Ok(customers::deliveries(&holdings));
    }
    Ok(case.details.customers.iter().map(|id| (id.clone(), 0)).collect())
}

/// The present customers of an open recall, or those that were signed with its end.
pub(super) fn customers_of(workspace: &Workspace, case: &Case, notices: &[Notice]) -> Result<Vec<String>> {
    if case.status() == RecallStatus::Open {
        return Ok(present_customers(workspace, case, notices)?.into_keys().collect());
    }
    Ok(case.details.customers.clone())
}

fn count_answers(workspace: &Workspace, case: &Case, customers: &[String], answers: &Answers) -> Result<u32> {
    let mut count = 0;
    for customer in customers {
        let filed = file_answers::of(case, customer);
        let reported = answers.of(workspace, &case.details.id, customer)?.or(filed.as_ref());
        count += u32::from(holdings::answer(case.progress.get(customer), reported) != RecallAnswer::Awaited);
    }
    Ok(count)
}

fn case_summary(workspace: &Workspace, case: &Case, notices: &[Notice], answers: &Answers) -> Result<RecallSummary> {
    let details = &case.details;
    let customers = customers_of(workspace, case, notices)?;
    let acknowledged = count_answers(workspace, case, &customers, answers)?;
    Ok(RecallSummary {
        id: details.id.clone(),
        number: details.number.clone(),
        status: case.status(),
        since: case.since.to_string(),
        terms: details.terms.clone(),
        supplier: notice_of(case, notices)
            .map(|notice| supplier(workspace, notice))
            .transpose()?,
        customers: saturating_u32(customers.len() as u64),
        acknowledged,
    })
}

fn notice_summary(workspace: &Workspace, notice: &Notice) -> Result<RecallSummary> {
    Ok(RecallSummary {
        id: notice.id.clone(),
        number: notice.number.clone(),
        // The supplier's closing leaves the goods dangerous.
        status: match notice.status {
            RecallStatus::Withdrawn => RecallStatus::Withdrawn,
            _ => RecallStatus::Received,
        },
        since: notice.since.to_string(),
        terms: notice.terms.clone(),
        supplier: Some(supplier(workspace, notice)?),
        customers: 0,
        acknowledged: 0,
    })
}

/// Our recalls and the notices that we have not acknowledged, newest first.
pub(crate) fn list(workspace: &Workspace) -> Result<Vec<RecallSummary>> {
    let cases = recall_cases::all(workspace)?;
    let notices = mail::notices(workspace)?;
    let answers = Answers::read(workspace)?;
    let mut all = Vec::new();
    for case in &cases {
        all.push(case_summary(workspace, case, &notices, &answers)?);
    }
    for notice in &notices {
        if cases
            .iter()
            .all(|case| case.details.notice.as_ref() != Some(&notice.id))
        {
            all.push(notice_summary(workspace, notice)?);
        }
    }
    all.order_by(|one, other| other.since.cmp(&one.since));
    Ok(all)
}

/// The id of the recall or notice that names some goods. Of several, it is one that is still under way.
pub fn ids_by_goods(workspace: &Workspace) -> Result<BTreeMap<Subject, String>> {
    let notices = mail::notices(workspace)?;
    let mut cases = recall_cases::all(workspace)?;
    // Open recalls come last, so that they overwrite the others.
    cases.order_by_key(|case| case.status() == RecallStatus::Open);
    let mut ids = BTreeMap::new();
    for notice in &notices {
        ids.extend(notice.goods.iter().map(|goods| (goods.clone(), notice.id.clone())));
    }
    for case in &cases {
        let named = named_goods(case, &notices).into_iter();
        ids.extend(named.map(|goods| (goods, case.details.id.clone())));
    }
    Ok(ids)
}

/// A scope of the notice's goods and the `others`.
pub(super) fn notice_scope(notice: &Notice, others: &[String]) -> RecallScope {
    let named = notice.goods.iter().map(Subject::to_string);
    let subjects: BTreeSet<String> = named.chain(others.iter().cloned()).collect();
    RecallScope {
        subjects: subjects.into_iter().collect(),
        ..RecallScope::default()
    }
}

/// The page of one of our recalls, with serial numbers.
pub(super) fn of_case(workspace: &Workspace, case: &Case, notices: &[Notice], answers: &Answers) -> Result<RecallPage> {
    let details = &case.details;
    let mut holdings = trace(workspace, case, notices)?;
    suspects::apply_answers(workspace, suspects::answer_id(case), &mut holdings)?;
    // A withdrawn recall was unfounded, so nobody has to decide on doubtful lots.
    if details.closing.as_ref().is_some_and(|closing| closing.withdrawn) {
        holdings.gaps.retain(|gap| gap.code != GapCode::PossiblySameLot);
    }
    let addressees = holdings.customers.iter_mut().chain(&mut holdings.possible);
    for holder in addressees.chain([&mut holdings.own]) {
        let filed = file_answers::of(case, &holder.id);
        let reported = answers.of(workspace, &details.id, &holder.id)?.or(filed.as_ref());
        holdings::add_progress(holder, case.progress.get(&holder.id), reported);
    }
    let late = late_holders::of_case(workspace, case, notices, answers)?;
    let addressees = holdings.customers.iter().chain(&holdings.possible);
    for holder in addressees.filter(|holder| late.contains(&holder.id)) {
        holdings.gaps.push(ImpactGap {
            code: GapCode::LateHolder,
            subject: holder.id.clone(),
            number: any_language(&holder.name).to_owned(),
        });
    }
    Ok(RecallPage {
        summary: case_summary(workspace, case, notices, answers)?,
        scope: scope_of(case, notices),
        holdings,
        closing: details.closing.clone(),
    })
}

/// The page of a recall or notice, with serial numbers.
pub fn read(workspace: &Workspace, id: &str) -> Result<RecallPage> {
    let notices = mail::notices(workspace)?;
    if let Some(case) = recall_cases::find(workspace, id)? {
        return of_case(workspace, &case, &notices, &Answers::read(workspace)?);
    }
    let notice = notices.iter().find(|notice| notice.id == id);
    let notice = notice.ok_or_else(|| ErrorCode::RecallUnknown.at("id").with("value", id))?;
    let scope = notice_scope(notice, &[]);
    let found = impact_with_notice(workspace, &scope, Some(notice), || impact(workspace, &scope))?;
    let mut holdings = holdings::of_impact(workspace, found)?;
    suspects::apply_answers(workspace, id, &mut holdings)?;
    Ok(RecallPage {
        summary: notice_summary(workspace, notice)?,
        holdings,
        scope,
        closing: None,
    })
}

/// The page of a recall or notice.
pub(crate) fn open(workspace: &Workspace, id: &str) -> Result<RecallPage> {
    let page = read(workspace, id)?;
    Ok(RecallPage {
        holdings: holdings::without_serials(page.holdings),
        ..page
    })
}

/// Who would be affected by a recall.
pub(crate) fn preview(workspace: &Workspace, scope: &RecallScope) -> Result<RecallHoldings> {
    holdings::of_impact(workspace, impact(workspace, scope)?).map(holdings::without_serials)
}

/// Whether one of our own shops has no progress yet. A shop sends no answer, so it is we who must write to its
/// consumers.
fn awaits_shop(workspace: &Workspace, id: &str) -> Result<bool> {
    let case = recall_cases::require(workspace, id)?;
    let present = customers_of(workspace, &case, &mail::notices(workspace)?)?;
    let mut shops = present
        .iter()
        .filter(|id| id.parse().is_ok_and(|partner| is_shop(&partner)));
    Ok(shops.any(|shop| holdings::answer(case.progress.get(shop), None) == RecallAnswer::Awaited))
}

/// Adds an entry for each notice to acknowledge and each open recall, before all others.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    for recall in list(workspace)?.into_iter().rev() {
        let awaited = recall.customers.saturating_sub(recall.acknowledged);
        let is_unfounded =
            (recall.supplier.as_ref()).is_some_and(|supplier| supplier.status == RecallStatus::Withdrawn);
        let (code, column) = match recall.status {
            RecallStatus::Received => ("recall-received", &mut home.now),
            // The supplier has withdrawn the notice on which our recall rests.
            RecallStatus::Open if is_unfounded => ("recall-unfounded", &mut home.now),
            RecallStatus::Open if awaited > 0 && awaits_shop(workspace, &recall.id)? => {
                ("recall-awaited-shops", &mut home.now)
            }
            RecallStatus::Open if awaited > 0 => ("recall-awaited", &mut home.waiting),
            RecallStatus::Open => ("recall-open", &mut home.watch),
            RecallStatus::Closed | RecallStatus::Withdrawn => continue,
        };
        let values = [
            ("recall", recall.id),
            ("number", recall.number),
            ("count", awaited.to_string()),
        ];
        let mut entry = home_entry(code, None, Some(recall.since), &values);
        entry
            .names
            .extend(recall.supplier.map(|supplier| ("party".to_owned(), supplier.name)));
        if recall.status == RecallStatus::Received && recall.terms.hazard == Hazard::Serious {
            entry.values.insert("hazard".to_owned(), "serious".to_owned());
        }
        column.insert(0, entry);
    }
    warnings::add_home_entries(workspace, home)
}
