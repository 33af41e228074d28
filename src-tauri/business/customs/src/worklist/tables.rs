//! Keeps declarations that came in a table, and the decisions noted on them, in the local store.
//!
//! A table is a file with a row for each line of a declaration. A later table may complete or change a declaration
//! until it has a decision. A *finding* is a fault that the checks of the rule pack find in its lines.

use super::merge::{ChangedCell, merge};
use super::types::{NotedDecision, OpenedDeclarations, RemovedDeclarations, RiskReason, RiskSource};
use super::wording::{cell_text, worded};
use super::{cases, sanctions, table_check};
use crate::cases::case::risk_points;
use crate::cases::numbers::parse_mrn;
use crate::checks::{self, Finding, FindingLevel};
use crate::packs::Packs;
use crate::risk::table::{Declarations, Field};
use crate::trade_documents::{DeclarationDocument, DeclaredLine, TradeDocuments};
use base::convert::decode_base64;
use base::error::{ErrorCode, Result, UserError};
use base::i18n::translate;
use base::replies::Done;
use formats::spelling::spelling_key;
use formats::text_table;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::customs::records::{Decision, Regime};
use workspace::local::settings;
use workspace::open_ledger::Workspace;

const NAMESPACE: &str = "officer-declarations";
/// Declarations kept, decided or not.
const MAX_DECLARATIONS: usize = 50_000;
/// Lines of one declaration that are checked.
const MAX_CHECKED_LINES: usize = 999;
const MAX_NOTE_CHARS: usize = 2_000;
/// Changed cells that a case names.
const NAMED_CHANGES: usize = 5;

/// Held from reading declarations until they are stored again.
#[derive(Default)]
struct Writing {
    mutex: Mutex<()>,
}

/// A declaration from tables.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Stored {
    /// Each file that listed the declaration, oldest first, with its lines there. They are kept apart so that a file
    /// can be removed again.
    pub(super) tables: Vec<(String, Declarations)>,
    pub(super) number: String,
    /// The MRN that the officer recorded.
    pub(super) mrn: Option<String>,
    pub(super) findings: Vec<RiskReason>,
    /// The [`digest`] of the rule pack behind the findings.
    #[serde(default)]
    rules: String,
    pub(super) decisions: Vec<NotedDecision>,
}

/// A declaration as all its tables together state it.
pub(super) struct MergedTables {
    pub(super) lines: Declarations,
    /// A reason for each of the latest cells that a later table changed.
    pub(super) changes: Vec<RiskReason>,
}

fn change_reason(table: &str, change: &ChangedCell) -> RiskReason {
    worded(RiskSource::Finding, 0, |language| {
        let before = cell_text(&change.column, &change.before, language);
        let after = cell_text(&change.column, &change.after, language);
        let values = [
            ("table", table),
            ("column", change.column.name.as_str()),
            ("before", before.as_str()),
            ("after", after.as_str()),
        ];
        translate(language, "risk.reasons.changed", &values)
    })
}

impl Stored {
    pub(super) fn merged(&self) -> MergedTables {
        let mut tables = self.tables.iter();
        let mut lines = tables.next().map(|(_, lines)| lines.clone()).unwrap_or_default();
        let mut changes = Vec::new();
        for (name, later) in tables {
            changes.extend(merge(&mut lines, later).into_iter().map(|change| (name, change)));
        }
        let last = changes.iter().rev().take(NAMED_CHANGES);
        let changes = last.map(|(name, change)| change_reason(name, change)).collect();
        MergedTables { lines, changes }
    }

    fn is_in(&self, table: &str) -> bool {
        self.tables.iter().any(|(name, _)| name == table)
    }

    /// Takes in a table's lines, and returns whether they contradict the earlier ones.
    fn add(&mut self, table: &str, later: Declarations, packs: &Packs) -> bool {
        let before = self.merged().lines;
        let mut lines = before.clone();
        let changes = merge(&mut lines, &later);
        self.findings = findings(&lines, packs);
        // The same file, opened again without changes, is not stored twice.
        if lines != before || !self.is_in(table) {
            self.tables.push((table.to_owned(), later));
        }
        !changes.is_empty()
    }
}

fn digest(packs: &Packs) -> String {
    ledger::Hash::of(json!(packs).to_string().as_bytes()).to_string()
}

/// All stored declarations by key. Open ones are checked again and saved if the rule pack has changed.
pub(super) fn current(workspace: &Workspace) -> Result<BTreeMap<String, Stored>> {
    let writing = workspace.extension::<Writing>();
    let _guard = writing.mutex.lock();
    let mut known = all(workspace)?;
    let packs = crate::cases::packs(workspace)?;
    let rules = digest(&packs);
    let mut checked = Vec::new();
    for (key, stored) in &mut known {
        let is_open = stored.decisions.last().is_none_or(|last| !last.decision.is_final());
        if is_open && stored.rules != rules {
            stored.findings = findings(&stored.merged().lines, &packs);
            stored.rules.clone_from(&rules);
            checked.push((key.clone(), json!(stored)));
        }
    }
    if !checked.is_empty() {
        workspace.local_store.put_all(NAMESPACE, checked.into_iter())?;
    }
    Ok(known)
}

fn all(workspace: &Workspace) -> Result<BTreeMap<String, Stored>> {
    let mut declarations = BTreeMap::new();
    for (key, value, _) in workspace.local_store.list(NAMESPACE)? {
        declarations.insert(key, base::json::from_value(value).map_err(UserError::bad_reply)?);
    }
    Ok(declarations)
}

/// Runs those checks of a filing that need no other document, treating the lines as an H1 declaration, which is the
/// EU's declaration for release for free circulation.
fn findings(lines: &Declarations, packs: &Packs) -> Vec<RiskReason> {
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
    let documents = TradeDocuments {
        declaration: Some(declaration),
        ..TradeDocuments::default()
    };
    let found = checks::check_with_packs(&documents, packs);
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

/// The key of a row's declaration. Rows with the same number, date and importer are lines of one; an MRN needs no date.
fn declaration_key(table: &Declarations, row: usize) -> String {
    let column = table.position(Field::Id).or(table.position(Field::Mrn));
    let importer = table.text(row, Field::Importer).map(spelling_key);
    let identity = match column.and_then(|at| table.cell(row, at)) {
        Some(number) => match parse_mrn(number) {
            Ok(mrn) => json!([mrn, importer]),
            Err(_) => json!([number, table.text(row, Field::Date).and_then(text_table::day), importer]),
        },
        // A row without a number is a declaration of its own.
        None => json!(table.rows[row]),
    };
    ledger::Hash::of(identity.to_string().as_bytes()).to_string()
}

/// Adds the declarations of a file. Those that have a decision stay as they are.
pub(crate) fn open(workspace: &Workspace, name: &str, file: &str) -> Result<OpenedDeclarations> {
    let table = Declarations::read(&decode_base64(file, "file")?)?;
    table_check::check(&table, settings::language(&workspace.local_store)?)?;
    let mut found: BTreeMap<String, (String, Declarations)> = BTreeMap::new();
    for (row, number) in table.ids(None)?.into_iter().enumerate() {
        let (_, lines) = found.entry(declaration_key(&table, row)).or_insert_with(|| {
            let columns = table.columns.clone();
            let rows = Vec::new();
            (number, Declarations { columns, rows })
        });
        lines.rows.push(table.rows[row].clone());
    }
    let writing = workspace.extension::<Writing>();
    let _guard = writing.mutex.lock();
    let mut known = all(workspace)?;
    if known.len() + found.keys().filter(|key| !known.contains_key(*key)).count() > MAX_DECLARATIONS {
        return Err(ErrorCode::RiskTooMany.at("file").with("most", MAX_DECLARATIONS));
    }
    let unknown = table.columns.into_iter().filter(|column| column.field.is_none());
    let mut opened = OpenedDeclarations {
        added: 0,
        known: 0,
        changed: Vec::new(),
        decided: 0,
        unknown: unknown.map(|column| column.name).collect(),
    };
    let packs = crate::cases::packs(workspace)?;
    let rules = digest(&packs);
    let mut entries = Vec::new();
    for (key, (number, lines)) in found {
        let mut stored = known.remove(&key).unwrap_or_default();
        if !stored.decisions.is_empty() {
            opened.decided += 1;
            continue;
        }
        opened.added += 1;
        opened.known += usize::from(!stored.tables.is_empty());
        if stored.add(name, lines, &packs) {
            opened.changed.push(number.clone());
        }
        stored.number = number;
        stored.rules.clone_from(&rules);
        entries.push((key, json!(stored)));
    }
    opened.changed.sort();
    workspace.local_store.put_all(NAMESPACE, entries.into_iter())?;
    Ok(opened)
}

/// Removes a table's lines from the declarations that have no decision. A declaration that other tables list too stays,
/// with their lines.
pub(crate) fn remove(workspace: &Workspace, name: &str) -> Result<RemovedDeclarations> {
    let writing = workspace.extension::<Writing>();
    let _guard = writing.mutex.lock();
    let mut removed = Vec::new();
    let mut restored = Vec::new();
    let mut decided = 0;
    for (key, mut stored) in all(workspace)?.into_iter().filter(|(_, stored)| stored.is_in(name)) {
        stored.tables.retain(|(table, _)| table != name);
        if !stored.decisions.is_empty() {
            decided += 1;
        } else if stored.tables.is_empty() {
            removed.push(key);
        } else {
            // It is checked again when it is read.
            stored.rules.clear();
            restored.push((key, json!(stored)));
        }
    }
    let result = RemovedDeclarations {
        removed: removed.len(),
        kept: restored.len() + decided,
    };
    workspace.local_store.put_all(NAMESPACE, restored.into_iter())?;
    workspace.local_store.delete_all(NAMESPACE, removed.into_iter())?;
    Ok(result)
}

fn load(workspace: &Workspace, id: &str) -> Result<Stored> {
    let value = workspace.local_store.get(NAMESPACE, id)?;
    let value = value.ok_or_else(|| ErrorCode::RiskUnknownCase.at("id"))?;
    base::json::from_value(value).map_err(UserError::bad_reply)
}

fn update(workspace: &Workspace, id: &str, change: impl FnOnce(&mut Stored)) -> Result<Done> {
    let writing = workspace.extension::<Writing>();
    let _guard = writing.mutex.lock();
    let mut stored = load(workspace, id)?;
    change(&mut stored);
    workspace.local_store.put(NAMESPACE, id, &json!(stored))?;
    Ok(Done {})
}

/// Notes a decision. Earlier ones stay, so a closed case can be corrected or opened again.
pub(crate) fn decide(workspace: &Workspace, id: &str, decision: Decision, at_fault: bool, note: &str) -> Result<Done> {
    if note.chars().count() > MAX_NOTE_CHARS {
        return Err(ErrorCode::RiskNote.at("note").with("most", MAX_NOTE_CHARS));
    }
    // An officer who releases goods despite an open sanctions hit must note why.
    if decision == Decision::Release && note.trim().is_empty() {
        let mut case = cases::from_table((id.to_owned(), load(workspace, id)?));
        sanctions::screen(workspace, &mut case)?;
        if sanctions::has_open_hit(&case.shown) {
            return Err(ErrorCode::RiskSanctions.at("note"));
        }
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
    let mrn = crate::cases::numbers::entered_mrn(mrn)?;
    update(workspace, id, |stored| stored.mrn = mrn)
}
