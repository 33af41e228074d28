//! Loads an officer's cases, which are either filings on the ledger or declarations from imported tables.
//!
//! A case is one customs declaration. It is open until a final decision, and is reopened if a concern, such as a
//! recall, arises after the release. Only a filing has a list row (`shown.row`), which tells the two kinds apart.

use super::tables::{self, MergedTables, Stored};
use super::types::{NotedDecision, OfficerCase, RiskReason, RiskSource};
use super::{concerns, wording};
use crate::cases::actions::is_open_case;
use crate::cases::case::filing_case;
use crate::cases::closed::{filing_lines, filing_offence};
use crate::cases::concerns::on_desk;
use crate::cases::filings::{find_filing, load_filings, undecided_filings};
use crate::cases::numbers::recorded_mrn;
use crate::cases::trade_documents::declaration_document;
use crate::risk::table::{Declarations, Field};
use base::convert::{any_language, in_language};
use base::error::Result;
use base::i18n::Language;
use formats::decimal::Decimal;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::customs::records::Decision;
use systems::customs::view::{FilingDecisionView, FilingView};
use systems::shared::goods::LocalText;
use systems::shared::money::{Money, minor_digits};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;

/// Lines whose goods a list names.
const NAMED_LINES: usize = 3;

/// A case before it is compared with the others.
pub(super) struct Case {
    pub(super) shown: OfficerCase,
    pub(super) lines: Declarations,
    pub(super) is_open: bool,
    /// Whether the case is open only because a concern, such as a recall, arose after its goods were released.
    is_reopened: bool,
    /// Whether it was found to be wrong; none while it is open, or if it was withdrawn.
    pub(super) offence: Option<bool>,
    /// The files that it came in.
    pub(super) tables: Vec<String>,
}

impl Case {
    fn new(id: String, number: String, lines: Declarations, decisions: Vec<NotedDecision>) -> Self {
        let first = |field: Field| lines.text(0, field).map(str::to_owned);
        let mut goods: Vec<&str> = (0..lines.rows.len())
            .filter_map(|row| lines.text(row, Field::Goods).or(lines.text(row, Field::Tariff)))
            .collect();
        goods.dedup();
        if goods.len() > NAMED_LINES {
            goods.truncate(NAMED_LINES);
            goods.push("…");
        }
        // A final decision closes the case. Goods may be released although the declarant was at fault.
        let last = decisions.last().filter(|last| last.decision.is_final());
        let offence = last.map(|last| last.at_fault || last.decision == Decision::Refuse);
        let shown = OfficerCase {
            id,
            number,
            mrn: None,
            firm: first(Field::Importer).or(first(Field::Declarant)).unwrap_or_default(),
            eori: first(Field::Eori),
            goods: goods.join("; "),
            value: total_value(&lines),
            points: 0,
            reasons: Vec::new(),
            prices: Vec::new(),
            sanctions_names: Vec::new(),
            decisions,
            row: None,
            table: None,
            waited: None,
            appeals: Vec::new(),
            cells: Vec::new(),
        };
        Self {
            shown,
            lines,
            is_open: offence.is_none(),
            is_reopened: false,
            offence,
            tables: Vec::new(),
        }
    }
}

/// The sum of the lines' values; `None` if one is missing or the currencies differ.
fn total_value(lines: &Declarations) -> Option<Money> {
    let currency = lines.text(0, Field::Currency)?;
    let value = |row: usize| {
        lines
            .number(row, Field::Value)
            .filter(|_| lines.text(row, Field::Currency) == Some(currency))
    };
    let total: Decimal = (0..lines.rows.len()).map(value).sum::<Option<Decimal>>()?;
    Some(Money {
        amount: total.to_minor(minor_digits(currency).into())?,
        currency: currency.to_owned(),
    })
}

fn from_filing(pending: &PendingView<'_>, view: &FilingView, language: Language) -> Result<Case> {
    let workspace = pending.workspace;
    let row = names::row(workspace, &view.subject)?;
    let declarant = match view.owner.parse() {
        Ok(party) => names::party_name(workspace, &party)?,
        Err(_) => LocalText::default(),
    };
    let noted = |signed: &FilingDecisionView| NotedDecision {
        decision: signed.decision,
        at_fault: signed.at_fault,
        note: in_language(&signed.reason, language).to_owned(),
        at: signed.at.time.to_string(),
    };
    let lines = filing_lines(&declaration_document(workspace, view)?, any_language(&declarant));
    let decisions = view.decisions.iter().map(noted).collect();
    let mut case = Case::new(view.subject.to_string(), view.number.clone(), lines, decisions);
    case.offence = filing_offence(view);
    case.is_open = is_open_case(view);
    case.shown.row = Some(row);
    case.shown.mrn = recorded_mrn(pending, view)?;
    case.shown.waited = view.clock.as_ref().map(|clock| clock.waited).filter(|_| case.is_open);
    Ok(case)
}

/// Adds the results of checking a filing, which is costly. A declaration from a table was checked when it was opened,
/// and a reopened filing is back only for its concerns.
pub(super) fn add_findings(workspace: &Workspace, case: &mut Case) -> Result<()> {
    if let Some(row) = &case.shown.row
        && !case.is_reopened
    {
        let checked = filing_case(workspace, &find_filing(workspace, &row.subject)?, false)?;
        let findings = checked.findings.into_iter().map(|found| RiskReason {
            source: RiskSource::Finding,
            points: found.points,
            text: found.finding.reason,
        });
        case.shown.reasons.extend(findings);
        // The declarant's earlier holds are its history.
        let hold_points = checked.holds.iter().map(|hold| hold.points);
        let hold_points: Vec<u32> = hold_points.filter(|points| *points > 0).collect();
        let history = wording::history(hold_points.len(), hold_points.iter().sum());
        case.shown.reasons.extend(history);
        case.shown.appeals = checked.appeals;
    }
    Ok(())
}

pub(super) fn from_table((key, stored): (String, Stored)) -> Case {
    let MergedTables { lines, changes } = stored.merged();
    let mrn = stored.mrn.or_else(|| lines.text(0, Field::Mrn).map(str::to_owned));
    let mut case = Case::new(key, stored.number, lines, stored.decisions);
    case.shown.mrn = mrn;
    case.shown.reasons = stored.findings;
    case.shown.reasons.extend(changes);
    case.tables = stored.tables.into_iter().map(|(name, _)| name).collect();
    case.shown.table = case.tables.first().cloned();
    case
}

/// Our open and reopened filings, those among `closed` that we have closed, and the declarations from tables.
pub(super) fn load(workspace: &Workspace, closed: impl IntoIterator<Item = Subject>) -> Result<Vec<Case>> {
    let pending = workspace.pending();
    let language = settings::language(&workspace.local_store)?;
    let concerned = on_desk(workspace)?;
    let reopened = concerned.iter().filter(|(_, found)| found.is_reopened);
    let reopened = BTreeSet::from_iter(reopened.map(|(filing, _)| filing.clone()));
    let closed = closed.into_iter().filter(|filing| !reopened.contains(filing));
    let mut closed = load_filings(workspace, closed.chain(reopened.iter().cloned()))?;
    // Another authority's filing is not our case, and an open one comes with the undecided ones below.
    closed.retain(|view| view.declaration.authority == Some(workspace.party()) && !is_open_case(view));
    let mut cases = Vec::new();
    for view in undecided_filings(workspace)?.iter().chain(&closed) {
        let mut case = from_filing(&pending, view, language)?;
        if let Some(found) = concerned.get(&view.subject) {
            case.shown.reasons = concerns::reasons(found);
            case.is_reopened = found.is_reopened;
            case.is_open |= found.is_reopened;
        }
        cases.push(case);
    }
    cases.extend(tables::current(workspace)?.into_iter().map(from_table));
    Ok(cases)
}
