//! Credit files, folded record by record and kept beside the views: a page opens at once however long a file is.

use crate::error::UserError;
use crate::firm::Firm;
use crate::timeline::{self, Heard};
use ledger::{Hash, Party, Subject};
use node::{Committed, Node};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::{Arc, Mutex, PoisonError};
use systems::Payload;
use systems::credit::score::{Missing, Profile, code};

/// Records asked for at once.
const PAGE: u32 = 500;
/// Records that are read again at the next start rather than that the whole file is kept anew.
const FEW: u64 = 100;
/// So many files are held in memory before anybody has looked at them: as many as a desktop follows. A validator hears of everybody's.
const AHEAD: usize = 64;

/// The files that were read since the ledger was opened.
#[derive(Default)]
pub(crate) struct Files(Mutex<BTreeMap<Party, Arc<File>>>);

impl Files {
    /// Long files are read on as their records come, so that the first look at one takes no longer than the next.
    pub(crate) fn following(node: &Arc<Node>) -> Arc<Self> {
        let files = Arc::new(Self::default());
        let (following, weak) = (Arc::clone(&files), Arc::downgrade(node));
        node.on_commit(Box::new(move |committed: &Committed| {
            let Some(node) = weak.upgrade() else { return };
            for subject in committed
                .subjects
                .iter()
                .filter(|one| one.as_str().starts_with("credit:"))
            {
                // What cannot be read now is read, or said, when somebody looks.
                let _later = following.read_ahead(&node, subject);
            }
        }));
        files
    }

    fn read_ahead(&self, node: &Node, subject: &Subject) -> Result<(), UserError> {
        let (Some(party), Some(head)) = (subject.owner(), node.head()) else {
            return Ok(());
        };
        let has_room = {
            let files = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            files.len() < AHEAD || files.contains_key(&party)
        };
        if has_room && node.entry(subject)?.is_some_and(|entry| entry.count >= FEW) {
            self.read(node, &party, head.height)?;
        }
        Ok(())
    }

    /// A party's file, read at least up to a height.
    fn read(&self, node: &Node, party: &Party, height: u64) -> Result<Arc<File>, UserError> {
        let mut files = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let kept = match files.entry(*party) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(Arc::new(File::open(node, *party)?)),
        };
        if kept.is_outdated(node)? {
            *kept = Arc::new(File::new(*party));
        }
        if kept.height <= height {
            let file = Arc::make_mut(kept);
            file.read(node, height)?;
            file.keep(node, &subject(party)?);
        }
        Ok(Arc::clone(kept))
    }
}

/// A file as far as it was read.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct File {
    pub(super) profile: Profile,
    /// How many of its records were read …
    count: u64,
    /// … and the height of the last of them.
    height: u64,
    /// What its records answer and is not here, each with the subject that has it. Without them some deals are left out.
    missing: BTreeMap<Hash, Subject>,
    /// How many of its records stand in what was kept.
    #[serde(skip)]
    kept: u64,
}

/// The subject of a party's credit file.
pub(super) fn subject(party: &Party) -> Result<Subject, UserError> {
    Subject::owned("credit", party, "self").map_err(|_| UserError::new("bad-subject").with("value", party))
}

impl File {
    const fn new(party: Party) -> Self {
        Self {
            profile: Profile::new(party),
            count: 0,
            height: 0,
            missing: BTreeMap::new(),
            kept: 0,
        }
    }

    /// As it was kept, or an empty one. What was kept of another ledger's records is not gone on with.
    fn open(node: &Node, party: Party) -> Result<Self, UserError> {
        let subject = subject(&party)?;
        let kept = node.folded(&subject, &code()).unwrap_or_default();
        let Some(mut kept) = kept.and_then(|body| serde_json::from_str::<Self>(str::from_utf8(&body).ok()?).ok())
        else {
            return Ok(Self::new(party));
        };
        let last = node.history(&subject, kept.count.saturating_sub(1), 1)?;
        kept.kept = kept.count;
        let fits = last.first().is_some_and(|last| last.height == kept.height);
        Ok(if fits { kept } else { Self::new(party) })
    }

    /// Keeps it for the next start, if much is new. Where it cannot be kept it is read again.
    fn keep(&mut self, node: &Node, subject: &Subject) {
        if self.count >= self.kept + FEW
            && let Ok(body) = serde_json::to_vec(self)
            && node.keep_folded(subject, &code(), &body).is_ok()
        {
            self.kept = self.count;
        }
    }

    /// Goes on to the last record up to a height.
    fn read(&mut self, node: &Node, height: u64) -> Result<(), UserError> {
        let subject = subject(self.profile.party())?;
        loop {
            let page = node.history(&subject, self.count, PAGE)?;
            let last = page.len() < PAGE as usize;
            for stored in page {
                if stored.height > height {
                    return Ok(());
                }
                self.add(node, &timeline::hear(stored)?);
            }
            if last {
                return Ok(());
            }
        }
    }

    fn add(&mut self, node: &Node, heard: &Heard) {
        let look = |id: &Hash| {
            let stored = node.record(id).ok().flatten()?;
            Payload::parse(stored.record.kind(), stored.record.body_json()).ok()
        };
        if let Err(Missing(id)) = self.profile.add(&heard.told(), look) {
            self.missing.extend(holder(heard).map(|holder| (id, holder)));
        }
        self.count += 1;
        self.height = heard.stored.height;
    }

    /// Whether something has come without which deals were left out.
    fn is_outdated(&self, node: &Node) -> Result<bool, UserError> {
        for id in self.missing.keys() {
            if node.record(id)?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// What has the record that this one answers: the contract, or the credit file of who founded the order.
fn holder(heard: &Heard) -> Option<Subject> {
    let mut subjects = heard.stored.record.subjects().iter();
    match heard.payload {
        Payload::SettlementAccepted(_) => subjects
            .find(|subject| subject.as_str().starts_with("contract:"))
            .cloned(),
        _ => {
            let order = subjects.find(|subject| subject.as_str().starts_with("order:"))?;
            subject(&order.owner()?).ok()
        }
    }
}

/// All files as they stood after a block.
pub(super) struct AsOfBlock<'a> {
    firm: &'a Firm,
    height: u64,
    /// Only files that concern our firm are here.
    light: bool,
    /// What was needed and is not here, each with its place in the order in which it was.
    missing: RefCell<BTreeMap<Subject, usize>>,
    /// With whom parties have settled trade: it is asked for a firm as a seller and again as a buyer.
    partners: RefCell<BTreeMap<Party, Vec<Party>>>,
    /// Why a file could not be read while nobody could be told.
    failed: RefCell<Option<UserError>>,
}

impl<'a> AsOfBlock<'a> {
    pub(super) fn new(firm: &'a Firm, height: u64) -> Result<Self, UserError> {
        Ok(Self {
            firm,
            height,
            light: firm.node.is_light()?,
            missing: RefCell::default(),
            partners: RefCell::default(),
            failed: RefCell::default(),
        })
    }

    /// A party's file; an empty one if it has none.
    pub(super) fn file(&self, party: &Party) -> Result<Arc<File>, UserError> {
        let file = match self.firm.credit.read(&self.firm.node, party, self.height)? {
            // It was read further than to here, and nothing can be taken out of it.
            further if further.height > self.height => {
                let mut earlier = File::new(*party);
                earlier.read(&self.firm.node, self.height)?;
                Arc::new(earlier)
            }
            file => file,
        };
        file.missing.values().cloned().for_each(|holder| self.miss(holder));
        // What happens to our own firm is always here.
        if self.light && file.count == 0 && *party != self.firm.party() {
            self.miss(subject(party)?);
        }
        Ok(file)
    }

    fn miss(&self, subject: Subject) {
        let mut missing = self.missing.borrow_mut();
        let next = missing.len();
        missing.entry(subject).or_insert(next);
    }

    /// With whom a party has settled trade.
    pub(super) fn partners(&self, party: &Party) -> Vec<Party> {
        if let Some(known) = self.partners.borrow().get(party) {
            return known.clone();
        }
        let partners = self.settled_with(party).unwrap_or_else(|error| {
            self.failed.borrow_mut().get_or_insert(error);
            Vec::new()
        });
        self.partners.borrow_mut().insert(*party, partners.clone());
        partners
    }

    /// Of others a score needs only this, so it is kept apart, under the party: a long file is not opened until it has grown.
    fn settled_with(&self, party: &Party) -> Result<Vec<Party>, UserError> {
        let (node, key) = (&self.firm.node, Subject::party(party));
        let entry = node.entry(&subject(party)?)?;
        let Some(entry) = entry.filter(|entry| entry.count >= FEW && entry.changed <= self.height) else {
            return Ok(self.file(party)?.profile.partners());
        };
        let code = format!("{} {} {}", code(), entry.count, entry.changed);
        let kept = node.folded(&key, &code).unwrap_or_default();
        if let Some(partners) = kept.and_then(|body| serde_json::from_slice(&body).ok()) {
            return Ok(partners);
        }
        let file = self.file(party)?;
        let partners = file.profile.partners();
        if file.missing.is_empty() && file.count == entry.count {
            // What cannot be kept is found again.
            let _kept = node.keep_folded(&key, &code, json!(partners).to_string().as_bytes());
        }
        Ok(partners)
    }

    /// What was needed and is not here; what was needed first comes first.
    pub(super) fn missing(self) -> Result<Vec<Subject>, UserError> {
        if let Some(error) = self.failed.into_inner() {
            return Err(error);
        }
        let mut missing: Vec<(Subject, usize)> = self.missing.into_inner().into_iter().collect();
        missing.sort_unstable_by_key(|(_, place)| *place);
        Ok(missing.into_iter().map(|(subject, _)| subject).collect())
    }
}
