//! Screens names, partners and the firms on a document against the imported sanctions lists.
//!
//! A hit is a screened name that resembles a name of a list's entry. A clearance is a user's note that the hit is
//! false. Parties and partners are screened by all their names; a stated name is free text on a document, such as a
//! carrier.

use super::derive::{firms_with_hits, is_counterparty};
use super::named_firms::{NamedFirms, names_in};
use super::names::matcher::NameIndex;
use super::types::{SanctionsHit, SanctionsList, SanctionsScreening};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use chrono::NaiveDate;
use formats::spelling::spelling_key;
use ledger::{Hash, Subject};
use node::{PrivateValue, RowQuery};
use parking_lot::Mutex;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use systems::shared::goods::LocalText;
use systems::view::{Row, RowFilter};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names, shipments};
use workspace::read_model;
use workspace::records::private::find_record;
use workspace::records::subjects::main_subject;

/// Local store namespace of the [`Catalogue`] and of each list's entries, which are written together.
pub const LISTS_NAMESPACE: &str = "sanctions-lists";
pub(crate) const CATALOGUE_KEY: &str = "catalogue";
/// Local store namespace of the clearances, by the id of their hit.
pub(crate) const CLEARANCES_NAMESPACE: &str = "sanctions-clearances";
/// Days after which a list is outdated.
const MAX_AGE_DAYS: i64 = 30;
/// Names whose hits are remembered.
const MAX_REMEMBERED: usize = 100_000;

/// A person, firm or vessel on a list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListEntry {
    pub reference: String,
    /// The main name, then the aliases.
    pub names: Vec<String>,
    pub programme: String,
    pub details: String,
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
        Some(stored) if !stored.is_null() => base::json::from_value(stored).map_err(UserError::bad_reply),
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

pub fn entries_key(list: &str) -> String {
    format!("entries/{list}")
}

pub(crate) fn entries(workspace: &Workspace, list: &str) -> Result<Vec<ListEntry>> {
    load(workspace, &entries_key(list))
}

/// The lists of one revision, ready for screening.
#[derive(Default)]
struct Screener {
    revision: String,
    /// The entries of all lists, each with the name of its list.
    entries: Vec<(String, ListEntry)>,
    /// For each name of the index, its entry and its place among that entry's names.
    owners: Vec<(usize, usize)>,
    index: NameIndex,
    remembered: HashMap<String, Vec<SanctionsHit>>,
}

impl Screener {
    fn load(workspace: &Workspace, catalogue: &Catalogue) -> Result<Self> {
        let mut all = Vec::new();
        let mut owners = Vec::new();
        for list in &catalogue.lists {
            let listed = entries(workspace, &list.name)?;
            if listed.len() != list.entries as usize {
                return Err(ErrorCode::SanctionsDamaged.with("value", &list.name));
            }
            for entry in listed {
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
        let mut hits = Vec::new();
        let mut seen = BTreeSet::new();
        for found in self.index.search(name) {
            let (number, place) = self.owners[found.name];
            if !seen.insert(number) {
                continue;
            }
            let (list, entry) = &self.entries[number];
            // The id omits the list's edition, so that a clearance outlasts an update of the list.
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
    subject: Option<Subject>,
    names: Vec<String>,
}

impl Screened {
    /// A text on a document. An address after the name would outweigh it, so the part before the first separator and
    /// that before the first digit are screened too: `Acme Ltd` of `Acme Ltd, 5 High Street`.
    fn stated(text: &str) -> Self {
        let ends = [
            text.find([',', '，', ';', '；', '\n']),
            text.find(|c: char| c.is_ascii_digit()),
        ];
        let beginnings = ends.into_iter().flatten().map(|end| text[..end].trim());
        let names = beginnings.chain([text]).filter(|name| !name.is_empty());
        Self {
            subject: None,
            names: names.map(str::to_owned).collect(),
        }
    }
}

impl From<Row> for Screened {
    fn from(row: Row) -> Self {
        Self {
            subject: Some(row.subject),
            names: row.name.texts().map(str::to_owned).collect(),
        }
    }
}

impl From<&str> for Screened {
    fn from(name: &str) -> Self {
        Self {
            subject: None,
            names: vec![name.to_owned()],
        }
    }
}

/// The hits of one firm, the closest first.
fn hits_of(workspace: &Workspace, catalogue: &Catalogue, firm: &Screened) -> Result<Vec<SanctionsHit>> {
    let cache = workspace.extension::<Mutex<Screener>>();
    let mut screener = cache.lock();
    if screener.revision != catalogue.revision {
        *screener = Screener::load(workspace, catalogue)?;
    }
    let mut hits: Vec<SanctionsHit> = firm.names.iter().flat_map(|name| screener.hits(name)).collect();
    // Of a firm's names in several languages, the most similar one stands for all.
    hits.order_by_key(|hit| std::cmp::Reverse(hit.score));
    let mut seen = BTreeSet::new();
    hits.retain(|hit| seen.insert([hit.list.clone(), hit.reference.clone(), hit.entry.clone()]));
    for hit in &mut hits {
        let cleared = workspace.local_store.get(CLEARANCES_NAMESPACE, &hit.id)?;
        // An unreadable clearance leaves the hit open, and is replaced by clearing it again.
        hit.cleared = cleared.and_then(|cleared| base::json::from_value(cleared).ok());
        hit.subject.clone_from(&firm.subject);
    }
    Ok(hits)
}

/// Screens the firms that `who` returns. Collecting them can be slow, so `who` is not called if there is no list.
fn screen(workspace: &Workspace, who: impl FnOnce() -> Result<Vec<Screened>>) -> Result<SanctionsScreening> {
    let catalogue = catalogue(workspace)?;
    let all = if catalogue.lists.is_empty() { Vec::new() } else { who()? };
    let mut hits = Vec::new();
    for firm in &all {
        hits.extend(hits_of(workspace, &catalogue, firm)?);
    }
    // Open hits first, and the closest of them first.
    hits.order_by_key(|hit| (hit.cleared.is_some(), std::cmp::Reverse(hit.score)));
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

/// Our partners that are not archived, and the other firms of the network.
fn partners(workspace: &Workspace) -> Result<Vec<Screened>> {
    let us = workspace.party();
    let mut all = Vec::new();
    let query = RowQuery {
        type_filter: vec![SubjectType::Party, SubjectType::Partner],
        chip: "active".to_owned(),
        sort: "at".to_owned(),
        descending: true,
        limit: u32::MAX,
        ..RowQuery::default()
    };
    for row in read_model::rows(workspace, &query)?.rows {
        if is_counterparty(row.is_a(SubjectType::Partner), row.subject.owner() == Some(us)) {
            all.push(Screened::from(row));
        }
    }
    Ok(all)
}

/// The open hits of the [`partners`]. Until a partner or a list changes, only partners known to have a hit are read.
pub(crate) fn partner_hits(workspace: &Workspace) -> Result<Vec<SanctionsHit>> {
    let screening = screen(workspace, || {
        let firms = firms_with_hits(workspace, &catalogue(workspace)?)?;
        let screened = |(subject, names)| Screened {
            subject: Some(subject),
            names,
        };
        Ok(firms.into_iter().map(screened).collect())
    })?;
    Ok(screening.open_hits())
}

/// The first document of these records that still states `name`. A later version may have replaced the name.
fn document_stating(pending: &PendingView<'_>, records: &[Hash], name: &str) -> Result<Option<Subject>> {
    for id in records {
        let Some(record) = find_record(pending.workspace, id)? else {
            continue;
        };
        let document = main_subject(&record)?;
        let mut firms = NamedFirms::default();
        firms.add(pending, &document)?;
        if firms.stated.contains(name) {
            return Ok(Some(document));
        }
    }
    Ok(None)
}

/// The names that we have entered on documents, and the carriers of open shipments, each with a document that states
/// it. The document of an entered name is looked up only if the name has a hit.
fn stated_on_documents(workspace: &Workspace) -> Result<BTreeMap<String, Option<Subject>>> {
    let entered = workspace.private.find_own(&workspace.party(), |opening| {
        let names = names_in(&opening.name, &PrivateValue::from_opening(opening)?.value);
        (!names.is_empty()).then_some((names, opening.record))
    })?;
    let mut records = BTreeMap::<String, Vec<Hash>>::new();
    for (names, record) in entered {
        for name in names {
            records.entry(name).or_default().push(record);
        }
    }
    let entered_names = || Ok(records.keys().map(|text| Screened::stated(text)).collect());
    let hits = screen(workspace, entered_names)?.hits;
    let listed: BTreeSet<String> = hits.into_iter().map(|hit| hit.name).collect();
    let pending = workspace.pending();
    let mut all = BTreeMap::new();
    for (text, records) in records {
        // A name with a hit is dropped if no document states it any more, since there is nothing left to act on.
        if Screened::stated(&text).names.iter().all(|name| !listed.contains(name)) {
            all.insert(text, None);
        } else if let Some(document) = document_stating(&pending, &records, &text)? {
            all.insert(text, Some(document));
        }
    }
    for row in shipments::matching(workspace, RowFilter::default(), "open", u32::MAX)?.rows {
        if let Some(carrier) = row.transport.and_then(|transport| transport.carrier) {
            all.insert(carrier, Some(row.subject));
        }
    }
    Ok(all)
}

/// Screens the partners and the names on our documents. It reads all our private fields, which is too slow for Home.
pub(crate) fn screen_all(workspace: &Workspace) -> Result<SanctionsScreening> {
    screen(workspace, || {
        let mut all = partners(workspace)?;
        let mut known = own_names(workspace)?;
        known.extend(all.iter().flat_map(|firm| &firm.names).map(|name| spelling_key(name)));
        for (text, subject) in stated_on_documents(workspace)? {
            // A text that spells our name or a partner's would only repeat that firm.
            if known.insert(spelling_key(&text)) {
                all.push(Screened {
                    subject,
                    ..Screened::stated(&text)
                });
            }
        }
        Ok(all)
    })
}

/// The spelling keys of our firm's names and of an empty one, which are not screened.
fn own_names(workspace: &Workspace) -> Result<BTreeSet<String>> {
    let name = names::party_name(workspace, &workspace.party())?;
    Ok(name.texts().chain([""]).map(spelling_key).collect())
}

/// Screens the firms that `collect` adds, except our own.
pub fn screen_firms(
    workspace: &Workspace,
    collect: impl FnOnce(&mut NamedFirms, &PendingView<'_>) -> Result<()>,
) -> Result<SanctionsScreening> {
    screen(workspace, || {
        let mut firms = NamedFirms::default();
        collect(&mut firms, &workspace.pending())?;
        firms.parties.remove(&Subject::party(&workspace.party()));
        let mut all = Vec::new();
        let mut known = own_names(workspace)?;
        for party in &firms.parties {
            let row = names::row(workspace, party)?;
            known.extend(row.name.texts().map(spelling_key));
            all.push(Screened::from(row));
        }
        // A text that spells the name of one of these firms would only repeat its hits.
        firms.stated.retain(|text| known.insert(spelling_key(text)));
        all.extend(firms.stated.iter().map(|text| Screened::stated(text)));
        Ok(all)
    })
}

/// Screens the firms of many records, and reads each firm once.
pub(super) struct BatchScreener<'a> {
    workspace: &'a Workspace,
    catalogue: Catalogue,
    own_names: BTreeSet<String>,
    /// The names of each party and partner that was met.
    names: BTreeMap<Subject, Vec<String>>,
}

impl<'a> BatchScreener<'a> {
    /// None if there is no list.
    pub(super) fn new(workspace: &'a Workspace) -> Result<Option<Self>> {
        let catalogue = catalogue(workspace)?;
        if catalogue.lists.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self {
            workspace,
            catalogue,
            own_names: own_names(workspace)?,
            names: BTreeMap::new(),
        }))
    }

    /// Gives a partner a name that the ledger does not have yet.
    pub(super) fn name_partner(&mut self, partner: Subject, name: &LocalText) {
        self.names.insert(partner, name.texts().map(str::to_owned).collect());
    }

    /// The open hits of these firms, except our own.
    pub(super) fn open_hits(&mut self, firms: &NamedFirms) -> Result<Vec<SanctionsHit>> {
        let us = Subject::party(&self.workspace.party());
        let mut all = Vec::new();
        for party in firms.parties.iter().filter(|party| **party != us) {
            if !self.names.contains_key(party) {
                let row = names::row(self.workspace, party)?;
                self.name_partner(party.clone(), &row.name);
            }
            all.push(Screened {
                subject: Some(party.clone()),
                names: self.names[party].clone(),
            });
        }
        for text in &firms.stated {
            let key = spelling_key(text);
            let mut known = all
                .iter()
                .filter(|firm| firm.subject.is_some())
                .flat_map(|firm| &firm.names);
            // A text that spells the name of one of these firms would only repeat its hits.
            if !self.own_names.contains(&key) && known.all(|name| spelling_key(name) != key) {
                all.push(Screened::stated(text));
            }
        }
        let mut hits = Vec::new();
        for firm in &all {
            hits.extend(hits_of(self.workspace, &self.catalogue, firm)?);
        }
        hits.retain(|hit| hit.cleared.is_none());
        Ok(hits)
    }
}

/// What a screening depends on besides the names: while it stays equal, so do the open hits.
#[derive(Clone, PartialEq, Eq)]
pub struct ScreeningBasis {
    revision: String,
    cleared: Vec<String>,
}

impl ScreeningBasis {
    pub fn now(workspace: &Workspace) -> Result<Self> {
        Ok(Self {
            revision: catalogue(workspace)?.revision,
            cleared: workspace.local_store.newest_keys(CLEARANCES_NAMESPACE, u32::MAX)?,
        })
    }
}

/// Screens these parties and partners, or the firms that these documents name.
pub(crate) fn screen_subjects(workspace: &Workspace, subjects: &[Subject]) -> Result<SanctionsScreening> {
    screen_firms(workspace, |firms, pending| {
        subjects.iter().try_for_each(|subject| firms.add(pending, subject))
    })
}

impl SanctionsScreening {
    /// The hits that nobody has cleared.
    #[must_use]
    pub fn open_hits(self) -> Vec<SanctionsHit> {
        self.hits.into_iter().filter(|hit| hit.cleared.is_none()).collect()
    }
}
