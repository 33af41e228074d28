//! An export declaration to China's customs (出口货物报关单), drafted from a shipment under any of China's regimes.
//!
//! The filing has one line for each product and origin, so that the checks can compare it with orders and packages. The
//! form is built from that filing and its private field `export_form`, and merges equal goods.
//!
//! A regime is a customs procedure, such as general trade (0110) or retail parcels (9610). The form has boxes in its
//! header, and a row of cells for each product. What a user enters there is remembered for the next declaration.

mod boxes;
pub mod calls;
mod form;
mod goods;
mod prepare;
mod remembered;
mod render;
pub mod retail;
mod review;
pub mod types;

use crate::cases::trade_documents::{BorderSide, Cargo, filed_documents};
use crate::cases::types::FilingDraft;
use crate::cases::{case, draft, filings, rule_files};
use crate::checks;
use crate::messages::ceb::known_units;
use crate::trade_documents::TradeDocuments;
use crate::valuation::Valuation;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use base::replies::GeneratedFile;
use base::sort::IndirectSort;
use formats::day::Day;
use ledger::Subject;
use prepare::prepare;
use systems::customs::records::{FilingAmended, FilingMade};
use systems::customs::view::FilingStatus;
use systems::{Payload, SubjectType};
use types::{DeclarationDraft, DeclarationForm, DeclarationFormat, DeclarationInput};
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Change, Declaration};

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<remembered::ProductDeclaration>(),
    Declaration::of::<remembered::FirmDeclaration>(),
];

/// What is wrong with a draft.
#[derive(Default)]
struct Issues {
    /// These prevent signing.
    problems: Vec<UserError>,
    warnings: Vec<UserError>,
}

/// A declaration built from the records and the input so far, which may still have problems.
pub(crate) struct Prepared {
    /// Its body and private fields.
    draft: FilingDraft,
    cargo: Cargo,
    documents: TradeDocuments,
    /// The filing that it amends, and why.
    amends: Option<(Subject, String)>,
    head: prepare::Head,
    rows: Vec<goods::Row>,
    form: DeclarationForm,
    issues: Issues,
}

/// The declaration of a shipment with the input so far, and the findings of the checks.
pub(crate) fn draft(workspace: &Workspace, shipment: &Subject, input: &DeclarationInput) -> Result<DeclarationDraft> {
    let prepared = prepare(workspace, shipment, input)?;
    let documents = &prepared.documents;
    let issues = &prepared.issues;
    let regime = prepared.draft.regime;
    // The declarant's findings also list what blocks the customs messages, which would repeat the draft's own issues.
    let findings = if issues.problems.is_empty() && issues.warnings.is_empty() {
        case::declarant_findings(workspace, &prepared.cargo, documents)?
    } else {
        case::weighted_findings(workspace, documents)?
    };
    let agreed = checks::verified_aspects(documents, findings.iter().map(|found| &found.finding));
    let today = Day::local(workspace.clock.now());
    let mut modes = rule_files::packs(workspace)?.cn.clone();
    // A mode without a regime cannot be declared. Modes that are not limited to online sales come first.
    modes.retain(|mode| mode.rule.is_in_force(today) && mode.regime.is_some());
    modes.order_by_key(|mode| (mode.online, mode.regime));
    let mut authorities = Vec::new();
    for party in draft::border_authorities(workspace, &workspace.party(), BorderSide::China)? {
        authorities.push((party.to_string(), names::party_name(workspace, &party)?));
    }
    Ok(DeclarationDraft {
        regime,
        modes,
        authorities,
        columns: goods::columns(&prepared.rows, regime, issues),
        units: known_units().to_vec(),
        valuation: documents.declaration.as_ref().and_then(Valuation::from_declared),
        findings,
        agreed,
        amends: prepared.amends.map(|(filing, _)| filing),
        asked: prepared.head.asked,
        rows: prepared.rows.into_iter().map(|row| row.shown).collect(),
        assumed: Some(prepared.cargo.assumed).filter(|goods| !goods.is_empty()),
        form: prepared.form,
        problems: prepared.issues.problems,
        warnings: prepared.issues.warnings,
        body: prepared.draft.body,
        private: prepared.draft.private,
    })
}

impl Prepared {
    /// The filing's subject, and the record that makes or amends it.
    pub(crate) fn change(&self, workspace: &Workspace) -> Result<(Subject, Change)> {
        if let Some(problem) = self.issues.problems.first() {
            return Err(problem.clone());
        }
        let made: FilingMade =
            base::json::from_value(self.draft.body.clone()).map_err(|error| ErrorCode::BadCall.with("what", error))?;
        let subject = SubjectType::Filing.subject(&workspace.party(), &made.number);
        let subject = subject.map_err(|_| ErrorCode::BadSubject.with("value", &made.number))?;
        let payload = match &self.amends {
            Some((_, reason)) => Payload::FilingAmended(FilingAmended {
                filing: subject.clone(),
                declaration: made.declaration,
                reason: reason.clone(),
            }),
            None => Payload::FilingMade(made),
        };
        Ok((subject, (payload, self.draft.private.clone())))
    }

    /// The records that remember the input.
    pub(crate) fn remember(&self, workspace: &Workspace) -> Result<Vec<Change>> {
        let mut changes = Vec::new();
        if let Some((consignor, boxes)) = &self.head.changed {
            changes.push(details::change(workspace, consignor, boxes)?);
        }
        for row in &self.rows {
            if let Some(cells) = row.changed_details() {
                changes.push(details::change(workspace, &row.shown.product, &cells)?);
            }
        }
        Ok(changes)
    }

    /// The key of the notice for a form whose entries are missing or wrong.
    fn gaps_notice(&self) -> Option<&'static str> {
        // An amendment's reason and the choice of regime are not entries that the printed form lacks.
        let is_gap = |problem: &UserError| !matches!(problem.field.as_deref(), Some("reason" | "regime"));
        let has_gaps = self.issues.problems.iter().any(is_gap);
        has_gaps.then_some("declaration.notice-incomplete")
    }

    /// The form, which says so if entries are missing.
    pub(crate) fn file(&self, workspace: &Workspace, format: DeclarationFormat) -> Result<GeneratedFile> {
        write_file(workspace, &self.form, self.gaps_notice(), format)
    }
}

/// The form of a signed filing. If it lacks the private field `export_form`, the remembered boxes and cells are used.
pub(crate) fn filing_file(workspace: &Workspace, filing: &Subject, format: DeclarationFormat) -> Result<GeneratedFile> {
    let filing = filings::find_filing(workspace, filing)?;
    let regime = filing.declaration.regime;
    if !regime.is_chinese() {
        return Err(UserError::relayed("format.regime").at("subject"));
    }
    let (mut cargo, documents) = filed_documents(workspace, &filing)?;
    let mut gaps = None;
    if cargo.details.is_none() {
        let input = DeclarationInput {
            regime: Some(regime),
            ..DeclarationInput::default()
        };
        let prepared = prepare(workspace, &filing.shipment, &input)?;
        gaps = prepared.gaps_notice();
        cargo = prepared.cargo;
    }
    let declared = documents.declaration.unwrap_or_default();
    let form = form::build(&declared, &cargo.details.unwrap_or_default());
    let notice = (filing.status == FilingStatus::Withdrawn).then_some("declaration.notice-withdrawn");
    write_file(workspace, &form, notice.or(gaps), format)
}

/// Writes the form with its notices, in Chinese like the form itself. `notice` is the key of an additional one.
fn write_file(
    workspace: &Workspace,
    form: &DeclarationForm,
    notice: Option<&str>,
    format: DeclarationFormat,
) -> Result<GeneratedFile> {
    let mut keys = vec!["declaration.notice"];
    keys.extend(notice);
    if form.items.len() > form::MAX_ITEMS {
        keys.push("declaration.notice-split");
    }
    let most = form::MAX_ITEMS.to_string();
    let notice: String = keys
        .into_iter()
        .map(|key| translate(Language::Zh, key, &[("most", &most)]))
        .collect();
    let content = render::write(form, &notice, format, workspace.clock.now())?;
    let name = format!("报关单草单-{}.{}", form.number, remembered::wire_name(format));
    Ok(GeneratedFile::inline(name, &content))
}
