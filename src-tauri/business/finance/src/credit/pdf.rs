//! Collects the data for a credit report PDF: the answer to an inquiry, or our own report.

use super::render::{self, Reason, Score, ScoredRole};
use super::report::{final_report, inquiry_page, require_complete};
use super::types::{CreditReport, CreditRole, ReportCheck};
use base::convert::parse_party;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Time};
use node::CreditQuestion;
use systems::credit::records::{Purpose, credit_file};
use systems::shared::goods::LocalText;
use systems::view::{CreditFileView, InquiryView};
use trade::papers::render::consignment::ShownFields;
use trade::papers::report_data::{PdfData, letterhead};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::query::{names, views};

/// Maximum records cited per reason; each is listed at the end.
const MAX_CITED_RECORDS: usize = 8;

/// The report that answered an inquiry, provided our records or the validators give the same one. A firm's own
/// claim is unverified, and a PDF would be taken as fact.
pub fn inquiry_report(workspace: &Workspace, view: &InquiryView) -> Result<PdfData<render::CreditReport>> {
    let answer: Option<Hash> = view.report.as_ref().and_then(|record| record.parse().ok());
    let answer = answer.ok_or(ErrorCode::PaperTooEarly)?;
    let page = inquiry_page(workspace, view)?;
    let report = match page.answer.ok_or(ErrorCode::PaperTooEarly)? {
        ReportCheck::Same => page.report,
        // The reports differ while records are missing here, so the user is asked to try again.
        ReportCheck::Unsure => require_complete(page.report, page.missing)?,
        ReportCheck::Differs | ReportCheck::OtherBlock => return Err(ErrorCode::ReportDiffers.into()),
    };
    let by = parse_party(&view.by).ok_or(ErrorCode::PaperTooEarly)?;
    let inquirer = Some((names::display_name(workspace, &by)?, view.purpose));
    let mut filled = build_report_pdf(workspace, report, inquirer)?;
    filled.record = Some(answer);
    filled.source_records.insert(0, (answer, vec!["report"]));
    Ok(filled)
}

/// Our own report at the newest block. Another firm's report needs its consent.
pub fn own_report(workspace: &Workspace, view: &CreditFileView) -> Result<PdfData<render::CreditReport>> {
    let us = workspace.party();
    if view.party != us.to_string() {
        return Err(ErrorCode::PaperOfAnother.at("subject"));
    }
    build_report_pdf(workspace, final_report(workspace, &CreditQuestion::Firm(us))?, None)
}

fn build_report_pdf(
    workspace: &Workspace,
    report: CreditReport,
    inquirer: Option<(LocalText, Purpose)>,
) -> Result<PdfData<render::CreditReport>> {
    let report = report.citing_at_most(MAX_CITED_RECORDS).reworded();
    let about = parse_party(&report.party).ok_or(ErrorCode::PaperTooEarly)?;
    let as_of: Option<Time> = report.time.parse().ok();
    let file = match report.party.parse() {
        Ok(party) => views::confirmed_view(workspace, &credit_file(&party))?,
        Err(_) => None,
    };
    // The credit file is current, so its first trade may be later than the report.
    let since: Option<Time> = match file {
        Some(View::Credit(file)) => file.since.and_then(|since| since.parse().ok()),
        _ => None,
    };
    let roles = [
        (ScoredRole::Merchant, report.merchant),
        (ScoredRole::Buyer, report.buyer),
    ];
    let scores = roles.map(|(scored_role, role)| printed_score(scored_role, role));
    let named = scores.iter().flat_map(|score| &score.reasons);
    let mut sources: ShownFields = named
        .flat_map(|reason| &reason.records)
        .map(|record| (*record, Vec::new()))
        .collect();
    sources.sort();
    sources.dedup();
    let as_of = as_of.ok_or(ErrorCode::PaperTooEarly)?;
    Ok(PdfData {
        content: render::CreditReport {
            about: letterhead(workspace, &about)?,
            as_of,
            inquirer,
            since: since.filter(|since| *since <= as_of),
            scores: scores.into(),
        },
        record: None,
        source_records: sources,
    })
}

fn printed_score(scored_role: ScoredRole, role: CreditRole) -> Score {
    let reason = |part: systems::credit::score::ScoreComponent| Reason {
        text: part.reason,
        points: part.points,
        records: part.records,
    };
    Score {
        role: scored_role,
        points: role.score.score,
        model: role.score.model,
        faults: role.score.faults,
        summary: role.score.summary.unwrap_or_default(),
        facts: role.facts,
        reasons: role.score.parts.into_iter().map(reason).collect(),
    }
}
