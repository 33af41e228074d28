//! Finds the partners that may be the same firm as another, by name or by an identifier.

use base::error::Result;
use base::sort::IndirectSort;
use formats::firm_names::FirmName;
use formats::spelling::spelling_key;
use ledger::Subject;
use node::model::ReadModel;
use serde::Serialize;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::Row;
use systems::{RowStatus, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::read_model::{self, Derivation, Role};

/// Indexes our unarchived partners by their names and identifiers. An entry for a name stores that name.
pub const KNOWN_AS: Role = Role::new("known-as", &[SubjectType::Partner]);
/// Our partners in use, by the spelling keys of their contact persons' names.
const HAS_CONTACT: Role = Role::new("has-contact", &[SubjectType::Partner]);
/// Partners that a warning names.
const MAX_SHOWN: usize = 5;

/// A partner that may be the same firm.
#[derive(Clone, Debug, Serialize, TS)]
pub struct SimilarPartner {
    /// The partner.
    pub row: Row,
    /// Whether it has one of the identifiers; otherwise its name is similar.
    pub same_identifier: bool,
}

/// An identifier's key in [`KNOWN_AS`], however it is spelled. The `#` keeps it apart from the keys of names.
pub fn identifier_key(value: &str) -> String {
    format!("#{}", spelling_key(value))
}

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    if !derivation.is_ours() || derivation.row.has_status(RowStatus::Archived) {
        return Ok(());
    }
    let records = derivation.found()?.into_iter().flat_map(|found| &found.records);
    let Some(partner) = records.rev().find_map(|decoded| decoded.payload.partner()) else {
        return Ok(());
    };
    for name in partner.profile.name.texts() {
        for key in FirmName::new(name).index_keys() {
            derivation.relate_ranked(KNOWN_AS, &key, 0, Some(name.to_owned()));
        }
    }
    for identifier in &partner.profile.identifiers {
        derivation.relate_ranked(KNOWN_AS, &identifier_key(&identifier.value), 0, None);
    }
    for person in partner.profile.contacts.iter().flatten() {
        derivation.relate_ranked(HAS_CONTACT, &spelling_key(&person.name), 0, None);
    }
    Ok(())
}

/// Our partners that have the text as an identifier or as the name of a contact person. These are sealed, and so are
/// not in the search index.
pub fn with_identifier_or_contact(workspace: &Workspace, text: &str, limit: u32) -> Result<Vec<Subject>> {
    let model = read_model::current(workspace, KNOWN_AS.types)?;
    let mut rows = model.related(KNOWN_AS.name, &identifier_key(text), 0, limit)?.rows;
    rows.extend(model.related(HAS_CONTACT.name, &spelling_key(text), 0, limit)?.rows);
    Ok(rows.into_iter().map(|row| row.subject).collect())
}

/// The partners with a similar name or one of these identifiers. The value is true if an identifier matched.
pub fn find(model: ReadModel<'_>, name: &LocalText, identifiers: &[String]) -> Result<BTreeMap<Subject, bool>> {
    let mut found = BTreeMap::new();
    for name in name.texts().map(FirmName::new) {
        for key in name.search_keys() {
            // A shared key only finds candidates; the whole names decide.
            let mut rows = model.related(KNOWN_AS.name, &key, 0, u32::MAX)?.rows;
            rows.retain(|row| {
                row.data
                    .as_deref()
                    .is_some_and(|other| name.resembles(&FirmName::new(other)))
            });
            found.extend(rows.into_iter().map(|row| (row.subject, false)));
        }
    }
    for value in identifiers {
        let rows = model.related(KNOWN_AS.name, &identifier_key(value), 0, u32::MAX)?.rows;
        found.extend(rows.into_iter().map(|row| (row.subject, true)));
    }
    Ok(found)
}

pub(super) fn similar(
    workspace: &Workspace,
    name: &LocalText,
    identifiers: &[String],
    except: Option<&str>,
) -> Result<Vec<SimilarPartner>> {
    let model = read_model::current(workspace, KNOWN_AS.types)?;
    let mut found = Vec::from_iter(find(model, name, identifiers)?);
    found.retain(|(subject, _)| Some(subject.as_str()) != except);
    found.order_by_key(|(_, same_identifier)| !same_identifier);
    let describe = |(subject, same_identifier): (Subject, bool)| {
        names::row(workspace, &subject).map(|row| SimilarPartner { row, same_identifier })
    };
    found.into_iter().take(MAX_SHOWN).map(describe).collect()
}
