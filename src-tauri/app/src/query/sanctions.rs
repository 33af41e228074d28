//! Screens names, partners and the parties of a document against the imported sanctions lists.

use super::billing::days;
use super::{names, rows, views};
use crate::api::{SanctionsHit, SanctionsList, SanctionsScreening, View};
use crate::core::convert::{parse_party, parse_subject, saturating_u32};
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use crate::records::private::read_private_field;
use crate::reference::sanctions::NameIndex;
use crate::reference::spelling::spelling_key;
use chrono::NaiveDate;
use ledger::{Hash, Subject};
use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeSet, HashMap};
use systems::customs::trade_documents::Persons;
use systems::customs::view::FilingView;
use systems::shared::goods::{LocalText, PartyRef};
use systems::view::Row;

/// Local store namespace of the [`Catalogue`] and of each list's entries, which are written together.
pub(crate) const LISTS_NAMESPACE: &str = "sanctions-lists";
pub(crate) const CATALOGUE_KEY: &str = "catalogue";
/// Local store namespace of the clearances, by the id of their hit.
pub(crate) const CLEARANCES_NAMESPACE: &str = "sanctions-clearances";
/// Days after which a list is outdated.
const MAX_AGE_DAYS: i64 = 30;
/// Names whose hits are remembered.
const MAX_REMEMBERED: usize = 100_000;

/// A person, firm or vessel on a list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ListEntry {
    pub(crate) reference: String,
    /// The main name, then the aliases.
    pub(crate) names: Vec<String>,
    pub(crate) programme: String,
    pub(crate) details: String,
}

/// The imported lists, without their entries.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Catalogue {
    /// Changes with every import and removal.
    pub(crate) revision: String,
    pub(crate) lists: Vec<SanctionsList>,
}

fn load<T: DeserializeOwned + Default>(workspace: &Workspace, key: &str) -> Result<T> {
    match workspace.local_store.get(LISTS_NAMESPACE, key)? {
        Some(stored) if !stored.is_null() => serde_json::from_value(stored).map_err(UserError::bad_reply),
        _ => Ok(T::default()),
    }
}

pub(crate) fn catalogue(workspace: &Workspace) -> Result<Catalogue> {
    let mut catalogue: Catalogue = load(workspace, CATALOGUE_KEY)?;
    for list in &mut catalogue.lists {
        let day = list.date.parse::<NaiveDate>().unwrap_or_default();
        list.outdated = (days::today(workspace) - day).num_days() > MAX_AGE_DAYS;
    }
    Ok(catalogue)
}

pub(crate) fn entries_key(list: &str) -> String {
    format!("entries/{list}")
}

pub(crate) fn entries(workspace: &Workspace, list: &str) -> Result<Vec<ListEntry>> {
    load(workspace, &entries_key(list))
}

/// The lists of one revision, ready for screening.
#[derive(Default)]
struct Screener {
    revision: String,
    /// Each with the name of its list.
    entries: Vec<(String, ListEntry)>,
    /// For each name of the index, its entry and its place among that entry's names.
    owners: Vec<(usize, usize)>,
    index: NameIndex,
    remembered: HashMap<String, Vec<SanctionsHit>>,
}

impl Screener {
    fn load(workspace: &Workspace, catalogue: &Catalogue) -> Result<Self> {
        let (mut all, mut owners) = (Vec::new(), Vec::new());
        for list in &catalogue.lists {
            for entry in entries(workspace, &list.name)? {
                owners.extend((0..entry.names.len()).map(|place| (all.len(), place)));
                all.push((list.name.clone(), entry));
            }
        }
        let listed = all.iter().flat_map(|(_, entry)| &entry.names);
        Ok(Self {
            revision: catalogue.revision.clone(),
            index: NameIndex::new(listed.map(String::as_str)),
            entries: all,
            owners,
            remembered: HashMap::new(),
        })
    }

    /// A hit for each entry, by its most similar name.
    fn hits(&mut self, name: &str) -> Vec<SanctionsHit> {
        if let Some(hits) = self.remembered.get(name) {
            return hits.clone();
        }
        let (mut hits, mut seen) = (Vec::new(), BTreeSet::new());
        for found in self.index.search(name) {
            let (number, place) = self.owners[found.name];
            if !seen.insert(number) {
                continue;
            }
            let (list, entry) = &self.entries[number];
            let key = json!([spelling_key(name), list, entry.reference, entry.names[0]]);
            hits.push(SanctionsHit {
                id: Hash::of(key.to_string().as_bytes()).to_string(),
                name: name.to_owned(),
                subject: None,
                list: list.clone(),
                reference: entry.reference.clone(),
                entry: entry.names[0].clone(),
                listed: entry.names[place].clone(),
                programme: entry.programme.clone(),
                details: entry.details.clone(),
                score: found.score,
                words: found.words,
                cleared: None,
            });
        }
        if self.remembered.len() < MAX_REMEMBERED {
            self.remembered.insert(name.to_owned(), hits.clone());
        }
        hits
    }
}

/// Somebody to screen, with all their names.
struct Screened {
    subject: Option<String>,
    name: LocalText,
}

impl From<Row> for Screened {
    fn from(row: Row) -> Self {
        Self {
            subject: Some(row.subject),
            name: row.name,
        }
    }
}

impl From<&str> for Screened {
    fn from(name: &str) -> Self {
        Self {
            subject: None,
            name: LocalText::in_all_languages(name),
        }
    }
}

/// `who` is asked only if there is a list.
fn screen(workspace: &Workspace, who: impl FnOnce() -> Result<Vec<Screened>>) -> Result<SanctionsScreening> {
    let catalogue = catalogue(workspace)?;
    let all = if catalogue.lists.is_empty() { Vec::new() } else { who()? };
    let (cache, mut hits) = (workspace.extension::<Mutex<Screener>>(), Vec::new());
    for one in &all {
        let mut screener = cache.lock();
        if screener.revision != catalogue.revision {
            *screener = Screener::load(workspace, &catalogue)?;
        }
        let mut own: Vec<SanctionsHit> = one.name.texts().flat_map(|name| screener.hits(name)).collect();
        // Of a firm's names in several languages, the most similar one stands for all.
        own.sort_by_key(|hit| std::cmp::Reverse(hit.score));
        let mut seen = BTreeSet::new();
        own.retain(|hit| seen.insert([hit.list.clone(), hit.reference.clone(), hit.entry.clone()]));
        for mut hit in own {
            let cleared = workspace.local_store.get(CLEARANCES_NAMESPACE, &hit.id)?;
            hit.cleared = cleared.and_then(|cleared| serde_json::from_value(cleared).ok());
            hit.subject.clone_from(&one.subject);
            hits.push(hit);
        }
    }
    hits.sort_by_key(|hit| (hit.cleared.is_some(), std::cmp::Reverse(hit.score)));
    Ok(SanctionsScreening {
        lists: catalogue.lists,
        screened: saturating_u32(all.len() as u64),
        hits,
    })
}

/// Screens any names.
pub(crate) fn screen_names(workspace: &Workspace, texts: &[&str]) -> Result<SanctionsScreening> {
    let texts = texts.iter().map(|text| text.trim()).filter(|text| !text.is_empty());
    screen(workspace, || Ok(texts.map(Screened::from).collect()))
}

/// Screens our partners that are not archived, and the other firms of the network.
pub(crate) fn screen_partners(workspace: &Workspace) -> Result<SanctionsScreening> {
    screen(workspace, || {
        let us = workspace.party();
        let mut all = rows::newest_with_outbox(workspace, &["party", "partner"], "active", u32::MAX)?;
        // A validator also holds other firms' partners.
        all.retain(|row| {
            let owner = row.subject.parse::<Subject>().ok().and_then(|subject| subject.owner());
            (owner == Some(us)) == (row.r#type == "partner")
        });
        Ok(all.into_iter().map(Screened::from).collect())
    })
}

/// The names of exporter and consignee that a declaration states. They need not be those of its shipment.
fn declared_names(workspace: &Workspace, filing: &FilingView) -> Result<Vec<String>> {
    let Some(record) = filing.versions.last().and_then(|one| one.record.parse::<Hash>().ok()) else {
        return Ok(Vec::new());
    };
    let persons: Option<Persons> = read_private_field(workspace, &record, "persons")?;
    let stated = persons.into_iter().flat_map(|all| [all.exporter, all.consignee]);
    Ok(stated.flatten().filter_map(|one| one.name).collect())
}

/// The parties and partners that a subject is between. Names that it merely states are added to `stated`.
fn parties_of(workspace: &Workspace, subject: &Subject, stated: &mut Vec<String>) -> Result<Vec<Subject>> {
    let sides: Vec<PartyRef> = match views::view_with_pending(workspace, subject)? {
        Some(View::Party(_) | View::Partner(_)) => return Ok(vec![subject.clone()]),
        Some(View::Filing(filing)) => {
            stated.extend(declared_names(workspace, &filing)?);
            let mut all = parties_of(workspace, &parse_subject(&filing.shipment)?, stated)?;
            all.extend(parse_party(&filing.owner).as_ref().map(names::subject_of));
            return Ok(all);
        }
        Some(View::Order(order)) => vec![order.buyer, order.seller],
        Some(View::Shipment(shipment)) => vec![shipment.consignor, shipment.consignee],
        Some(View::Loan(loan)) => vec![loan.lender, loan.borrower],
        Some(View::Finance(finance)) => parse_party(&finance.seller).into_iter().chain(finance.payer).collect(),
        _ => Vec::new(),
    };
    Ok(sides.iter().map(names::subject_of).collect())
}

/// Screens these parties and partners, or those of these orders, shipments, declarations, loans and financings. Our own
/// firm is left out.
pub(crate) fn screen_subjects(workspace: &Workspace, subjects: &[Subject]) -> Result<SanctionsScreening> {
    screen(workspace, || {
        let (mut parties, mut stated) = (BTreeSet::new(), Vec::new());
        for subject in subjects {
            parties.extend(parties_of(workspace, subject, &mut stated)?);
        }
        let us = Subject::party(&workspace.party());
        let (mut all, mut known) = (Vec::new(), BTreeSet::new());
        for party in &parties {
            let row = names::row(workspace, party)?;
            known.extend(row.name.texts().map(spelling_key));
            if *party != us {
                all.push(Screened::from(row));
            }
        }
        stated.retain(|name| known.insert(spelling_key(name)));
        all.extend(stated.iter().map(|name| Screened::from(name.as_str())));
        Ok(all)
    })
}

impl SanctionsScreening {
    /// The hits that nobody has cleared.
    #[must_use]
    pub fn open_hits(self) -> Vec<SanctionsHit> {
        self.hits.into_iter().filter(|hit| hit.cleared.is_none()).collect()
    }
}
