//! Provides credit reports: calculated from the records held here, or by the validators if we may not read them.
//! An *inquiry* is one firm's request for another's report. We recalculate the answer instead of trusting it.

use super::attested;
use super::types::{CreditPage, CreditReport, DepositModelPage, ReportCheck};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Party, Subject};
use node::CreditQuestion;
use serde_json::json;
use systems::Payload;
use systems::credit::deposit_model::{CurveParameter, Trade, deposit_curve, propose_deposit, threshold_note};
use systems::credit::records::{CreditAnswered, FinanceRequested};
use systems::credit::report::MAX_CITED_RECORDS;
use systems::credit::score::AsOf;
use systems::view::InquiryView;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::views;
use workspace::records::compose::PrivateValues;
use workspace::records::private;
use workspace::records::subjects::creating_record;

/// Maximum records cited per reason in a sent report, which must be short.
const MAX_CITED_IN_REPORT: usize = 20;
/// Points of the curve of deposits: one for every few pixels of the chart.
const CURVE_POINTS: u16 = 120;

/// The credit page of a firm or, for an inquiry, of the report that answers it.
pub(crate) fn credit_page(workspace: &Workspace, about: &str) -> Result<CreditPage> {
    if let Ok(party) = about.parse::<Party>() {
        return build_credit_page(workspace, &CreditQuestion::Firm(party));
    }
    match views::confirmed_view(workspace, &parse_subject(about)?)? {
        Some(View::Inquiry(view)) => inquiry_page(workspace, &view),
        _ => Err(ErrorCode::UnknownSubject.at("about").with("value", about)),
    }
}

/// The report at the inquiry's block, which both sides know and neither can choose in its favour.
pub(super) fn inquiry_page(workspace: &Workspace, view: &InquiryView) -> Result<CreditPage> {
    let (_, as_of) = inquiry_target(workspace, &view.subject)?;
    let answer = view.report.as_ref().and_then(|record| record.parse::<Hash>().ok());
    let received = answer
        .map(|answer| private::readable_fields(workspace, &answer))
        .transpose()?;
    let received = received.and_then(|mut private| private.remove("report"));
    let mut page = build_credit_page(workspace, &CreditQuestion::Inquiry(view.subject.clone()))?;
    let expected = json!(page.report.clone().citing_at_most(MAX_CITED_IN_REPORT));
    page.answer = received.map(|received| {
        if view.as_of != Some(as_of.height) {
            ReportCheck::OtherBlock
        } else if received == expected {
            ReportCheck::Same
        } else if page.missing == 0 {
            ReportCheck::Differs
        } else {
            ReportCheck::Unsure
        }
    });
    Ok(page)
}

fn build_credit_page(workspace: &Workspace, question: &CreditQuestion) -> Result<CreditPage> {
    if attested::is_required(workspace)? {
        return attested::attested_page(workspace, question);
    }
    let (party, as_of) = report_target(workspace, question)?;
    let (report, missing) = calculate(workspace, &party, as_of)?;
    Ok(CreditPage {
        report: report.citing_at_most(MAX_CITED_RECORDS),
        missing: u32::try_from(missing.len()).unwrap_or(u32::MAX),
        answer: None,
        attested: None,
    })
}

fn latest_block(workspace: &Workspace) -> AsOf {
    let head = workspace.node.head();
    AsOf {
        height: head.map_or(0, |head| head.height),
        time: head.map_or_else(|| workspace.clock.now(), |head| head.time),
    }
}

/// The firm that an inquiry is about, and the inquiry's block.
fn inquiry_target(workspace: &Workspace, inquiry: &Subject) -> Result<(Party, AsOf)> {
    let target = workspace.node.inquiry_target(inquiry)?;
    target.ok_or_else(|| ErrorCode::UnknownSubject.with("value", inquiry))
}

/// The firm and the block of a report that is calculated here.
fn report_target(workspace: &Workspace, question: &CreditQuestion) -> Result<(Party, AsOf)> {
    match question {
        CreditQuestion::Firm(party) => Ok((*party, latest_block(workspace))),
        CreditQuestion::Inquiry(inquiry) => inquiry_target(workspace, inquiry),
    }
}

/// The report to hand to a third party.
pub(super) fn final_report(workspace: &Workspace, question: &CreditQuestion) -> Result<CreditReport> {
    if attested::is_required(workspace)? {
        return Ok(attested::attested_page(workspace, question)?.report);
    }
    let (party, as_of) = report_target(workspace, question)?;
    complete_report(workspace, &party, as_of)
}

/// A complete report from the records held here. This fails while dependencies are missing, because a report
/// that was sent cannot be retracted.
pub fn complete_report(workspace: &Workspace, party: &Party, as_of: AsOf) -> Result<CreditReport> {
    let (report, missing) = calculate(workspace, party, as_of)?;
    require_complete(report, u32::try_from(missing.len()).unwrap_or(u32::MAX))
}

/// Fails, as an error worth retrying, while any of the report's dependencies is `missing`.
pub(super) fn require_complete<T>(report: T, missing: u32) -> Result<T> {
    match missing {
        0 => Ok(report),
        _ => Err(UserError {
            retry: true,
            ..UserError::new(ErrorCode::ReportIncomplete)
        }),
    }
}

/// Whether a file that is synced up to `seen` may still receive records up to `height`. A lender that never traded has
/// no file.
const fn may_be_incomplete(seen: u64, is_held: bool, height: u64) -> bool {
    seen == 0 || (is_held && seen < height)
}

/// Calculates the full report and lists its dependencies that have not arrived yet.
fn calculate(workspace: &Workspace, party: &Party, as_of: AsOf) -> Result<(CreditReport, Vec<Subject>)> {
    let (report, needed) = workspace.node.credit_report(party, as_of, &workspace.party())?;
    let mut missing = Vec::new();
    for subject in needed {
        let seen = workspace.node.synced_height(&subject)?.unwrap_or(0);
        if may_be_incomplete(seen, workspace.node.entry(&subject)?.is_some(), as_of.height) {
            missing.push(subject);
        }
    }
    Ok((report, missing))
}

/// Derives the private fields that must not be forged: the report that accompanies consent, and the invoice amount for
/// lenders.
pub(crate) fn derived_private_fields(workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
    let none = PrivateValues::new();
    let (name, value) = match payload {
        Payload::CreditAnswered(CreditAnswered {
            inquiry, consent: true, ..
        }) => {
            let report = final_report(workspace, &CreditQuestion::Inquiry(inquiry.clone()))?;
            ("report", json!(report.citing_at_most(MAX_CITED_IN_REPORT)))
        }
        Payload::FinanceAsked(FinanceRequested { invoice, .. }) => {
            // The rules check that the invoice exists.
            let Some(record) = creating_record(workspace, invoice)? else {
                return Ok(none);
            };
            let mut openings = private::readable_openings(workspace, &record.id())?.into_iter();
            let amount = openings.find(|opening| opening.name == "amount");
            let amount = amount.ok_or_else(|| ErrorCode::AmountNotHere.at("invoice"))?;
            ("amount", json!(amount))
        }
        _ => return Ok(none),
    };
    Ok(PrivateValues::from([(name.to_owned(), value)]))
}

/// Runs the deposit model: whether a party will perform, and how a deposit changes that.
pub(crate) fn deposit_model(
    trade: &Trade,
    dragged: CurveParameter,
    (from, to): (i64, i64),
) -> Result<DepositModelPage> {
    Ok(DepositModelPage {
        proposal: propose_deposit(trade).ok_or(ErrorCode::PromiseRange)?,
        curve: deposit_curve(trade, dragged, (from, to), CURVE_POINTS),
        note: threshold_note(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn report_waits_only_for_dependencies_that_can_arrive() {
        assert_eq!(require_complete("report", 0), Ok("report"));
        let error = require_complete("report", 1).unwrap_err();
        assert_eq!((error.code.as_str(), error.retry), ("report-incomplete", true));
        for (seen, is_held, expected) in [
            (0, false, true),
            (0, true, true),
            (9, true, true),
            (10, true, false),
            (9, false, false),
        ] {
            assert_eq!(may_be_incomplete(seen, is_held, 10), expected, "{seen} {is_held}");
        }
    }
}
