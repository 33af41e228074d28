//! Sanctions screening: the calls, the clearing of false hits, the export, and the entries on Home.
//!
//! A hit is a name that resembles an entry of an imported list. It is open until a user clears it with a note that says
//! why it is somebody else.

pub mod background;
pub mod calls;
pub mod concerned;
pub mod derive;
pub mod guard;
mod lists;
mod named_firms;
pub mod names;
pub mod query;
pub mod read;
pub(crate) mod shared;
pub mod types;

use base::convert::parse_language;
use base::error::{ErrorCode, Result};
use base::i18n;
use base::replies::{Done, GeneratedFile};
use formats::list_file::{Cell, Sheet};
use ledger::{Hash, Subject};
use query::{CLEARANCES_NAMESPACE, catalogue, partner_hits, screen_all, screen_names, screen_subjects};
use serde_json::json;
use std::collections::BTreeSet;
use types::{SanctionsClearance, SanctionsHit, SanctionsScreening};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::Home;
use workspace::open_ledger::Workspace;
use workspace::query::list_file::sheet_file;
use workspace::query::list_types::ListFormat;

/// Names in one call.
const MAX_SCREENED: usize = 10_000;
const MAX_NOTE_CHARS: usize = 500;
const COLUMNS: [&str; 9] = [
    "name",
    "list",
    "entry",
    "reference",
    "programme",
    "score",
    "details",
    "cleared",
    "note",
];

/// Screens the names, else the firms of the subject, else all partners and the names on our documents.
pub(crate) fn screen(
    workspace: &Workspace,
    texts: Option<&[String]>,
    subject: Option<Subject>,
) -> Result<SanctionsScreening> {
    match (texts, subject) {
        (Some(texts), _) if texts.len() > MAX_SCREENED => {
            let error = ErrorCode::BadLimit.at("names").with("value", texts.len());
            Err(error.with("expected", MAX_SCREENED))
        }
        (Some(texts), _) => screen_names(workspace, &texts.iter().map(String::as_str).collect::<Vec<_>>()),
        (None, Some(subject)) => {
            if workspace.pending().state(&subject)?.is_none() {
                return Err(ErrorCode::UnknownSubject.at("subject").with("value", subject));
            }
            screen_subjects(workspace, &[subject])
        }
        (None, None) => screen_all(workspace),
    }
}

/// Clears the hit with this id, or opens it again if `note` is `None`. An empty note is refused.
pub(crate) fn clear(workspace: &Workspace, hit: &str, note: Option<&str>) -> Result<Done> {
    if hit.parse::<Hash>().is_err() {
        return Err(ErrorCode::SanctionsUnknownHit.at("hit").with("value", hit));
    }
    match note.map(str::trim) {
        None => workspace.local_store.delete(CLEARANCES_NAMESPACE, hit)?,
        Some(note) if (1..=MAX_NOTE_CHARS).contains(&note.chars().count()) => {
            let clearance = SanctionsClearance {
                note: note.to_owned(),
                at: workspace.clock.now().to_string(),
            };
            workspace
                .local_store
                .put(CLEARANCES_NAMESPACE, hit, &json!(clearance))?;
        }
        Some(_) => return Err(ErrorCode::SanctionsNote.at("note").with("most", MAX_NOTE_CHARS)),
    }
    workspace.listeners.emit_session_changed();
    Ok(Done {})
}

/// The hits of all partners and documents as a file, cleared ones included.
pub(crate) fn export(workspace: &Workspace, format: ListFormat, language: &str) -> Result<GeneratedFile> {
    let language = parse_language(language)?;
    let screening = screen_all(workspace)?;
    let row = |hit: &SanctionsHit| {
        let list = screening.lists.iter().find(|list| list.name == hit.list);
        let cleared = hit.cleared.as_ref();
        let day = cleared.map(|cleared| workspace::query::days::day_of_text(&cleared.at));
        vec![
            Cell::Text(hit.name.clone()),
            Cell::Text(format!("{} {}", hit.list, list.map_or("", |list| list.date.as_str()))),
            Cell::Text(hit.entry.clone()),
            Cell::Text(hit.reference.clone()),
            Cell::Text(hit.programme.clone()),
            Cell::Number(hit.score.to_string()),
            Cell::Text(hit.details.clone()),
            day.map_or(Cell::Empty, Cell::Day),
            cleared.map_or(Cell::Empty, |cleared| Cell::Text(cleared.note.clone())),
        ]
    };
    let header = |column: &str| i18n::translate(language, &format!("sanctions.columns.{column}"), &[]);
    let sheet = Sheet {
        title: i18n::translate(language, "sanctions.title", &[]),
        headers: COLUMNS.map(header).to_vec(),
        rows: screening.hits.iter().map(row).collect(),
    };
    sheet_file(workspace, &sheet, format, language)
}

/// Adds the partners with open hits, and the outdated lists.
pub fn add_home_entries(workspace: &Workspace, home: &mut Home) -> Result<()> {
    let catalogue = catalogue(workspace)?;
    for list in catalogue.lists.iter().filter(|list| list.outdated) {
        let values = [("list", list.name.clone())];
        home.watch.push(home_entry("sanctions-outdated", None, None, &values));
    }
    if background::is_screening(workspace, &catalogue)? {
        home.watch.push(home_entry("sanctions-screening", None, None, &[]));
        return Ok(());
    }
    let mut hits = match partner_hits(workspace) {
        // A damaged list must not keep Home from opening, nor look like a list without hits.
        Err(error) if error.code == ErrorCode::SanctionsDamaged => {
            home.now.push(home_entry("sanctions-damaged", None, None, &[]));
            return Ok(());
        }
        hits => hits?,
    };
    // One entry for each partner, with its closest hit.
    let mut seen = BTreeSet::new();
    hits.retain(|hit| seen.insert(hit.subject.clone()));
    for hit in hits {
        let Some(partner) = &hit.subject else { continue };
        let row = workspace::query::names::row(workspace, partner)?;
        let values = [("list", hit.list), ("listed", hit.listed)];
        home.now.push(home_entry("sanctions-hit", Some(row), None, &values));
    }
    Ok(())
}
