//! Keeps declarations that came in a table, and the decisions noted on them, in the local store.

use super::numbers::parse_mrn;
use crate::api::{Done, NotedDecision, OpenedDeclarations, RiskReason, RiskSource};
use crate::business::customs::risk_points;
use crate::core::convert::decode_base64;
use crate::core::workspace::Workspace;
use crate::error::{ErrorCode, Result, UserError};
use crate::features::risk::table::{Declarations, Field};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::customs::checks::{self, Finding, FindingLevel};
use systems::customs::records::{Decision, Regime};
use systems::customs::trade_documents::{DeclarationDocument, DeclaredLine, TradeDocuments};

const NAMESPACE: &str = "officer-declarations";
/// Declarations kept, decided or not.
const MAX_DECLARATIONS: usize = 50_000;
/// Lines of one declaration that are checked.
const MAX_CHECKED_LINES: usize = 999;
const MAX_NOTE_CHARS: usize = 2_000;

/// A declaration from a table.
#[derive(Serialize, Deserialize)]
pub(super) struct Stored {
    /// The name of the file.
    pub(super) table: String,
    pub(super) number: String,
    pub(super) mrn: Option<String>,
    pub(super) lines: Declarations,
    pub(super) findings: Vec<RiskReason>,
    pub(super) decisions: Vec<NotedDecision>,
}

/// All of them by key.
pub(super) fn all(workspace: &Workspace) -> Result<BTreeMap<String, Stored>> {
    let entries = workspace.local_store.list(NAMESPACE)?.into_iter();
    entries
        .map(|(key, value, _)| {
            Ok((
                key,
                serde_json::from_value::<Stored>(value).map_err(UserError::bad_reply)?,
            ))
        })
        .collect()
}

/// The checks of a filing that need no other document.
fn findings(lines: &Declarations) -> Vec<RiskReason> {
    let line = |row: usize| DeclaredLine {
        tariff: lines.tariff(row),
        description: lines.text(row, Field::Goods).map(str::to_owned),
        net: lines.number(row, Field::Net),
        gross: lines.number(row, Field::Gross),
        ..DeclaredLine::default()
    };
    let declaration = DeclarationDocument {
        regime: Some(Regime::EuH1),
        lines: (0..lines.rows.len().min(MAX_CHECKED_LINES)).map(line).collect(),
        ..DeclarationDocument::default()
    };
    let found = checks::check(&TradeDocuments {
        declaration: Some(declaration),
        ..TradeDocuments::default()
    });
    // What a table leaves out is not missing from the declaration.
    let applies = |finding: &Finding| match finding.check {
        "description" => lines.position(Field::Goods).is_some(),
        "mass" => finding.level != FindingLevel::Missing,
        "tariff" => finding.against.is_some(),
        _ => false,
    };
    let reason = |finding: Finding| RiskReason {
        source: RiskSource::Finding,
        points: risk_points(finding.level),
        text: finding.reason,
    };
    found.into_iter().filter(applies).map(reason).collect()
}

/// Refuses a table that says nothing of goods, or has an amount that is no number.
fn check_table(table: &Declarations) -> Result<()> {
    if table.position(Field::Tariff).or(table.position(Field::Goods)).is_none() {
        return Err(ErrorCode::RiskNoGoods.at("file").with("expected", table.headers()));
    }
    if let Some((row, column, text)) = table.unreadable_amount() {
        let error = ErrorCode::RiskNumber.at("file").with("value", text).with("row", row);
        return Err(error.with("column", column));
    }
    Ok(())
}

/// Adds the declarations of a file. Rows with the same number, date and importer are lines of one declaration.
pub(crate) fn open(workspace: &Workspace, name: &str, file: &str) -> Result<OpenedDeclarations> {
    let table = Declarations::read(&decode_base64(file, "file")?)?;
    check_table(&table)?;
    let is_numbered = table.position(Field::Id).or(table.position(Field::Mrn)).is_some();
    let mut found: BTreeMap<String, Stored> = BTreeMap::new();
    for (row, number) in table.ids(None)?.into_iter().enumerate() {
        let identity = match is_numbered {
            true => json!([number, table.text(row, Field::Date), table.text(row, Field::Importer)]),
            false => json!(table.rows[row]),
        };
        let key = ledger::Hash::of(identity.to_string().as_bytes()).to_string();
        let stored = found.entry(key).or_insert_with(|| Stored {
            table: name.to_owned(),
            number,
            mrn: table.text(row, Field::Mrn).map(str::to_owned),
            lines: Declarations {
                columns: table.columns.clone(),
                rows: Vec::new(),
            },
            findings: Vec::new(),
            decisions: Vec::new(),
        });
        stored.lines.rows.push(table.rows[row].clone());
    }
    let (known, read) = (all(workspace)?, found.len());
    if known.len() + found.keys().filter(|key| !known.contains_key(*key)).count() > MAX_DECLARATIONS {
        return Err(ErrorCode::RiskTooMany.at("file").with("most", MAX_DECLARATIONS));
    }
    found.retain(|key, _| known.get(key).is_none_or(|known| known.decisions.is_empty()));
    for (key, stored) in &mut found {
        stored.findings = findings(&stored.lines);
        stored.mrn = (stored.mrn.take()).or_else(|| known.get(key)?.mrn.clone());
    }
    let entries = found.iter().map(|(key, stored)| (key.clone(), json!(stored)));
    workspace.local_store.put_all(NAMESPACE, entries)?;
    let unknown = table.columns.into_iter().filter(|column| column.field.is_none());
    Ok(OpenedDeclarations {
        added: found.len(),
        decided: read - found.len(),
        unknown: unknown.map(|column| column.name).collect(),
    })
}

/// Removes a table's declarations that have no decision.
pub(crate) fn remove(workspace: &Workspace, name: &str) -> Result<Done> {
    let mut found = all(workspace)?;
    found.retain(|_, stored| stored.table == name && stored.decisions.is_empty());
    workspace.local_store.delete_all(NAMESPACE, found.into_keys())?;
    Ok(Done {})
}

fn update(workspace: &Workspace, id: &str, change: impl FnOnce(&mut Stored)) -> Result<Done> {
    let value = workspace.local_store.get(NAMESPACE, id)?;
    let value = value.ok_or_else(|| ErrorCode::RiskUnknownCase.at("id"))?;
    let mut stored: Stored = serde_json::from_value(value).map_err(UserError::bad_reply)?;
    change(&mut stored);
    workspace.local_store.put(NAMESPACE, id, &json!(stored))?;
    Ok(Done {})
}

/// Notes a decision. Earlier ones stay, so a closed case can be corrected or opened again.
pub(crate) fn decide(workspace: &Workspace, id: &str, decision: Decision, at_fault: bool, note: &str) -> Result<Done> {
    if note.chars().count() > MAX_NOTE_CHARS {
        return Err(ErrorCode::RiskNote.at("note").with("most", MAX_NOTE_CHARS));
    }
    let noted = NotedDecision {
        decision,
        at_fault,
        note: note.trim().to_owned(),
        at: workspace.clock.now().to_string(),
    };
    update(workspace, id, |stored| stored.decisions.push(noted))
}

pub(super) fn save_mrn(workspace: &Workspace, id: &str, mrn: &str) -> Result<Done> {
    let mrn = parse_mrn(mrn)?;
    update(workspace, id, |stored| stored.mrn = Some(mrn))
}
