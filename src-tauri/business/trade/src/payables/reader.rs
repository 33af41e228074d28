//! Collects all facts about an invoice, following its numbers and purchases. It reads no other invoice of the supplier.
//! A *holder* is a subject with such facts: a purchase, a member's invoice or a supplier. Our own facts are in
//! *journals*, one for each *stem* of a number (`INV-7` for `INV-7-R2`); the supplier's are in a holder's `Sources`.

use super::balance::Invoice;
use super::deposits::Deposit;
use super::documents::{Document, Report, Sources, statement_key, target_of};
use super::journal::{self, Fact, JournalEntry};
use super::numbers::{is_same, stem_key};
use super::types::PayableSource;
use super::{grouping, reconcile, released};
use crate::billing::query::firm::firm_of;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use systems::shared::entitlement::PRICES_SCOPE;
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, State, SubjectType};
use workspace::device;
use workspace::query::names;
use workspace::query::pending::PendingView;

/// The supplier of our purchase or of an invoice to us, or the firm itself; after merges and links.
pub(super) fn supplier_of(pending: &PendingView<'_>, holder: &Subject) -> Result<Option<PartyRef>> {
    let workspace = pending.workspace;
    let us = PartyRef::Party(workspace.party());
    let is_ours = holder.owner() == Some(workspace.party());
    let named = match pending.state(holder)?.as_deref() {
        Some(State::Order(order)) if order.buyer == us => Some(order.seller.clone()),
        Some(State::Invoice(invoice)) if !is_ours && names::resolve(workspace, &invoice.payer)? == us => {
            holder.owner().map(PartyRef::Party)
        }
        Some(State::Partner(_)) if is_ours => Some(firm_of(holder)?),
        Some(_) if holder.is_a(SubjectType::Party) && !is_ours => Some(firm_of(holder)?),
        _ => None,
    };
    named.map(|named| names::resolve(workspace, &named)).transpose()
}

/// The facts about an invoice number, and about the other numbers that revisions and corrections link to it.
#[derive(Default)]
pub(super) struct Facts {
    pub entries: Vec<JournalEntry>,
    pub documents: Vec<Document>,
    pub reports: Vec<Report>,
}

/// How far the search for [`Facts`] has come.
#[derive(Clone, Default, PartialEq)]
struct Search {
    numbers: BTreeSet<String>,
    holders: BTreeSet<Subject>,
}

/// Reads our business with one supplier, and caches each part.
pub(super) struct Reader<'a> {
    pub pending: PendingView<'a>,
    pub supplier: PartyRef,
    /// Pairs of a number's stem key and a holder with facts about it. `reconcile` lists them for the other holders.
    pub unlisted: BTreeSet<(String, Subject)>,
    pub deposits: BTreeMap<Subject, Rc<Vec<Deposit>>>,
    sources: BTreeMap<Subject, Option<Rc<Sources>>>,
    pub journals: BTreeMap<Subject, Rc<Vec<JournalEntry>>>,
    invoices: BTreeMap<Subject, Rc<Vec<Invoice>>>,
}

impl<'a> Reader<'a> {
    /// `None` if the subject has no supplier, or this computer is not meant to know amounts.
    pub fn find(pending: &PendingView<'a>, holder: &Subject) -> Result<Option<Self>> {
        let Some(supplier) = supplier_of(pending, holder)? else {
            return Ok(None);
        };
        Ok(device::may_read(pending.workspace, PRICES_SCOPE)?.then(|| Self {
            pending: pending.clone(),
            supplier,
            unlisted: BTreeSet::new(),
            deposits: BTreeMap::new(),
            sources: BTreeMap::new(),
            journals: BTreeMap::new(),
            invoices: BTreeMap::new(),
        }))
    }

    /// Like [`Self::find`], with an error that tells the user why there is nothing to read.
    pub fn open(pending: &PendingView<'a>, holder: &Subject) -> Result<Self> {
        if !device::may_read(pending.workspace, PRICES_SCOPE)? {
            return Err(ErrorCode::BillingNoPrices.with("value", names::number_of(holder)));
        }
        Self::find(pending, holder)?
            .ok_or_else(|| ErrorCode::SupplierInvoiceNoPurchase.at("order").with("value", holder))
    }

    /// `None` if the holder is not this supplier's.
    pub fn sources(&mut self, holder: &Subject) -> Result<Option<Rc<Sources>>> {
        if let Some(known) = self.sources.get(holder) {
            return Ok(known.clone());
        }
        let mut sources = None;
        if supplier_of(&self.pending, holder)?.as_ref() == Some(&self.supplier) {
            sources = Some(Rc::new(Sources::read(&self.pending, holder, &self.supplier)?));
        }
        self.sources.insert(holder.clone(), sources.clone());
        Ok(sources)
    }

    pub fn journal(&mut self, about: &Subject) -> Result<Rc<Vec<JournalEntry>>> {
        if let Some(known) = self.journals.get(about) {
            return Ok(Rc::clone(known));
        }
        let entries = Rc::new(journal::read(&self.pending, about)?);
        self.journals.insert(about.clone(), Rc::clone(&entries));
        Ok(entries)
    }

    /// The invoices of a holder, oldest first.
    pub fn invoices(&mut self, holder: &Subject) -> Result<Rc<Vec<Invoice>>> {
        if let Some(known) = self.invoices.get(holder) {
            return Ok(Rc::clone(known));
        }
        let sources = self.sources(holder)?.unwrap_or_default();
        let mut numbers = BTreeSet::from_iter(sources.invoices.iter().map(names::number_of));
        numbers.extend(sources.documents.iter().map(|document| document.invoice.number.clone()));
        numbers.extend(sources.released.iter().flat_map(|released| released.numbers.clone()));
        for entry in self.journal(holder)?.iter() {
            if let Fact::Number(number) = &entry.fact {
                numbers.insert(number.clone());
            }
        }
        let mut found = BTreeMap::new();
        for number in &numbers {
            for invoice in self.connected(holder, number)? {
                if invoice.is_on(holder) && invoice.is_listed() {
                    found.insert((invoice.heading.day.clone(), invoice.id()), invoice);
                }
            }
        }
        let invoices = Rc::new(Vec::from_iter(found.into_values()));
        self.invoices.insert(holder.clone(), Rc::clone(&invoices));
        Ok(invoices)
    }

    /// The holder's invoice that has this number now.
    pub fn invoice(&mut self, holder: &Subject, number: &str) -> Result<Option<Invoice>> {
        let mut all = self.connected(holder, number)?;
        all.retain(|invoice| invoice.is_on(holder) && invoice.is_listed() && is_same(&invoice.heading.number, number));
        Ok(all.into_iter().min_by_key(|invoice| invoice.is_cancelled))
    }

    /// All invoices of the supplier that have or had this number. Numbers lead to holders and holders to further
    /// numbers, so the search is repeated until it finds nothing new.
    pub fn connected(&mut self, holder: &Subject, number: &str) -> Result<Vec<Invoice>> {
        let mut search = Search::default();
        search.numbers.insert(number.to_owned());
        search.holders.insert(holder.clone());
        loop {
            let before = search.clone();
            let mut facts = Facts::default();
            self.add_holders(&mut search, &mut facts)?;
            self.add_journals(&mut search, &mut facts)?;
            if search == before {
                self.note_unlisted(&search, &facts);
                return Ok(grouping::group(facts));
            }
        }
    }

    /// Adds our journal entries under the numbers found so far, and the holders and numbers that they name.
    fn add_journals(&mut self, search: &mut Search, facts: &mut Facts) -> Result<()> {
        let workspace = self.pending.workspace;
        let mut stems = BTreeSet::new();
        for number in search.numbers.clone() {
            if let PartyRef::Party(member) = &self.supplier {
                search
                    .holders
                    .extend(SubjectType::Invoice.subject(member, &number).ok());
            }
            if !stems.insert(stem_key(&number)) {
                continue;
            }
            search
                .holders
                .extend(reconcile::holders_of(workspace, &stem_key(&number))?);
            for entry in self.journal(&journal::subject_of(workspace, &number)?)?.iter() {
                // All suppliers' invoices with this number share the journal, so only this supplier's entries count.
                if self.sources(&entry.holder)?.is_some() {
                    search.holders.insert(entry.holder.clone());
                    if let Fact::Number(other) = &entry.fact {
                        search.numbers.insert(other.clone());
                    }
                    facts.entries.push(entry.clone());
                }
            }
        }
        Ok(())
    }

    /// Adds what the holders found so far state about those numbers, and the holders and numbers that this names.
    fn add_holders(&mut self, search: &mut Search, facts: &mut Facts) -> Result<()> {
        let stems = BTreeSet::from_iter(search.numbers.iter().map(|number| stem_key(number)));
        let is_wanted = |number: &String| stems.contains(&stem_key(number));
        let mut partners = BTreeSet::new();
        for holder in search.holders.clone() {
            let Some(sources) = self.sources(&holder)? else {
                continue;
            };
            partners.extend(sources.partners.iter().cloned());
            search.holders.extend(sources.invoices.iter().cloned());
            for released in sources.released.iter().filter(|one| one.numbers.iter().any(is_wanted)) {
                search.numbers.extend(released.numbers.iter().cloned());
                facts.entries.extend_from_slice(&released.entries);
            }
            for document in sources.documents.iter().filter(|one| one.numbers().any(is_wanted)) {
                search.numbers.extend(document.numbers().cloned());
                search.holders.extend(document.purchase.clone());
                facts.documents.push(document.clone());
            }
            let reports = sources
                .reports
                .iter()
                .filter(|report| is_wanted(&report.own.invoice.number));
            facts.reports.extend(reports.cloned());
        }
        for partner in &partners {
            for number in &search.numbers {
                // One invoice may be in the files of several purchases; this key leads to the one that came last.
                let key = statement_key(self.pending.workspace, partner, number)?;
                let Some(newest) = target_of(&self.pending, &key)? else {
                    continue;
                };
                let mark = released::mark(&self.pending, partner, number)?;
                facts.entries.extend(mark.map(|mark| Fact::Mark(mark).of(&newest)));
                self.withdraw_if_dropped(&newest, number, facts)?;
                search.holders.insert(newest);
            }
        }
        Ok(())
    }

    /// Voids an invoice that the newest file of its purchases omits. Release 0.2.0 stored no booking for a withdrawal.
    fn withdraw_if_dropped(&mut self, newest: &Subject, number: &str, facts: &mut Facts) -> Result<()> {
        let Some(sources) = self.sources(newest)? else {
            return Ok(());
        };
        let is_dropped = sources.documents.iter().all(|stated| stated.invoice.number != number);
        if is_dropped {
            let documents = facts.documents.iter_mut();
            for document in documents.filter(|document| document.source == PayableSource::File) {
                document.is_void |= document.invoice.number == number && document.as_of <= sources.as_of;
            }
        }
        Ok(())
    }

    /// Notes the holders of a stated invoice that has several, since a supplier's file leads only to its own purchase.
    fn note_unlisted(&mut self, search: &Search, facts: &Facts) {
        let mut holders = BTreeSet::from_iter(facts.documents.iter().map(|document| &document.holder));
        holders.extend(facts.entries.iter().map(|entry| &entry.holder));
        if holders.len() > 1 && !facts.documents.is_empty() {
            for number in &search.numbers {
                self.unlisted
                    .extend(holders.iter().map(|holder| (stem_key(number), Subject::clone(holder))));
            }
        }
    }
}
