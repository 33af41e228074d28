//! Finds all deliveries of a lot, and the lots that bear a carton number, through an index in the read model.
//!
//! The index only narrows the search. [`Identity`] decides whether a candidate holds the same goods, or may hold them.
//!
//! Each delivery is a lot of its own on the ledger: a second delivery of the *carton number* `A7` has the *stored
//! number* `A7/2`. A *key* is a number without case and punctuation. Each `Role` below is one table of the index.

use super::identity::Identity;
use super::{numbers, replaced, sent};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use node::model::{ReadModel, Related};
use node::{SealedIndex, number_key};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::read_model::{self, Derivation, Role};

/// Finds deliveries: lots by their supplier's id and the key of any of their numbers. The data is the product.
const IDENTITY: Role = Role::new("lot-identity", &[SubjectType::Lot]);
/// Finds goods that we may have bought back: our bought-in lots by key alone. The data is the supplier.
const BOUGHT: Role = Role::new("lot-bought", &[SubjectType::Lot]);
/// Lots that came without a number, and so may hold any lot of their product, by supplier. The data is the product.
const UNNUMBERED: Role = Role::new("lot-unnumbered", &[SubjectType::Lot]);
/// Lots by the key of each present or former carton number that differs from the stored number. The rank is the time at
/// which the lot got the number, and the data is the number.
const CARTON_NUMBER: Role = Role::new("carton-number", &[SubjectType::Lot]);
/// Lots by the void lots that they replace.
const REPLACES: Role = Role::new("replaces-lot", &[SubjectType::Lot]);

/// Lets a table of lots be searched by carton number.
pub(super) const SEARCH_INDEX: SealedIndex = SealedIndex {
    numbers: CARTON_NUMBER.name,
    chips: "",
    fixed_chips: &[],
    sort_keys: &[],
};

/// Enters a lot in the index.
pub(crate) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let Derivation { pending, subject, .. } = *derivation;
    let all = numbers::all_numbers(pending, subject)?;
    let stored = number_of(subject);
    let carton_numbers = all.former.iter().chain([&all.number]);
    for number in carton_numbers.filter(|number| **number != stored) {
        let mut versions = numbers::versions(pending, subject)?.into_iter();
        let first = versions.find(|version| version.value.as_ref().is_some_and(|stated| stated.number == *number));
        let rank = first.map_or(0, |version| version.signed.millis());
        derivation.relate_ranked(CARTON_NUMBER, &number_key(number), rank, Some(number.clone()));
    }
    // A void or undisclosed lot has no identity, and is found by its carton numbers alone.
    let Some(identity) = Identity::with_numbers(pending, subject, all)? else {
        return Ok(());
    };
    let supplier = names::id_of(&identity.supplier);
    let product = identity.product.as_ref().map(Subject::to_string);
    let us = pending.workspace.party();
    let is_bought = subject.owner() == Some(us) && identity.supplier != PartyRef::Party(us);
    for key in identity.keys() {
        derivation.relate_ranked(IDENTITY, &format!("{supplier} {key}"), 0, product.clone());
        if is_bought {
            derivation.relate_ranked(BOUGHT, &key, 0, Some(supplier.clone()));
        }
    }
    if identity.is_unnumbered {
        derivation.relate_ranked(UNNUMBERED, &supplier, 0, product);
    }
    for predecessor in replaced::void_predecessors(pending, subject)? {
        derivation.relate(REPLACES, predecessor.as_str());
    }
    Ok(())
}

/// The lots that hold certain goods.
#[derive(Clone, Debug, Default)]
pub struct Matches {
    pub same: BTreeSet<Subject>,
    /// The lots that may hold the goods. Only a person can tell whether they do.
    pub possible: BTreeSet<Subject>,
}

/// Answers any number of questions from one state of the read model, which lacks planned records.
pub struct LotIndex<'a> {
    pub(super) pending: PendingView<'a>,
    model: ReadModel<'a>,
    identities: BTreeMap<Subject, Option<Identity>>,
}

impl<'a> LotIndex<'a> {
    pub fn open(workspace: &'a Workspace) -> Result<Self> {
        Ok(Self {
            model: read_model::current(workspace, IDENTITY.types)?,
            pending: workspace.pending(),
            identities: BTreeMap::new(),
        })
    }

    fn related(&self, role: Role, target: &str) -> Result<Vec<Related>> {
        Ok(self.model.related(role.name, target, 0, u32::MAX)?.rows)
    }

    pub(crate) fn identity(&mut self, lot: &Subject) -> Result<Option<Identity>> {
        if let Some(known) = self.identities.get(lot) {
            return Ok(known.clone());
        }
        let identity = Identity::read(&self.pending, lot)?;
        self.identities.insert(lot.clone(), identity.clone());
        Ok(identity)
    }

    /// Whether a lot came without a number.
    pub fn is_unnumbered(&mut self, lot: &Subject) -> Result<bool> {
        Ok(self.identity(lot)?.is_some_and(|identity| identity.is_unnumbered))
    }

    /// The lots that have or had this carton number but are stored under another, in the order in which they got it.
    pub fn numbered(&self, number: &str) -> Result<Vec<Subject>> {
        let mut found = self.related(CARTON_NUMBER, &number_key(number))?;
        found.retain(|row| row.data.as_deref() == Some(number));
        // All computers must agree on the first.
        found.order_by(|one, other| (one.rank, &one.subject).cmp(&(other.rank, &other.subject)));
        Ok(found.into_iter().map(|row| row.subject).collect())
    }

    /// The lot that has taken the place of a void one, or else the lot itself.
    pub fn successor(&self, lot: &Subject) -> Result<Subject> {
        let next = self.related(REPLACES, lot.as_str())?.into_iter().next();
        Ok(next.map_or_else(|| lot.clone(), |next| next.subject))
    }

    /// The supplier's lots that share a number with these goods, or came without one, and our stock of unknown source.
    fn candidates(&self, identity: &Identity) -> Result<BTreeSet<Subject>> {
        let supplier = names::id_of(&identity.supplier);
        let product = identity.product.as_ref().map(Subject::to_string);
        // A supplier's notice may name no product, which rules none out.
        let is_of_product = |one: &Related| product.is_none() || one.data == product;
        let mut found = self.related(UNNUMBERED, &supplier)?;
        found.retain(is_of_product);
        let us = PartyRef::Party(self.pending.workspace.party());
        if identity.supplier != us {
            let of_unknown_source = self.related(UNNUMBERED, &names::id_of(&us))?.into_iter();
            found.extend(of_unknown_source.filter(|one| one.data == product));
        }
        for key in identity.keys() {
            let numbered = self.related(IDENTITY, &format!("{supplier} {key}"))?.into_iter();
            // A lot of the supplier's own ledger is the same goods, whichever product we entered it as.
            found.extend(numbered.filter(|one| identity.stored_by_supplier.is_some() || is_of_product(one)));
        }
        Ok(found.into_iter().map(|row| row.subject).collect())
    }

    /// Adds the lots that hold, or may hold, the goods in `open`. Each certain match is searched for in turn.
    pub(crate) fn extend(&mut self, matches: &mut Matches, mut open: Vec<Identity>) -> Result<()> {
        while let Some(identity) = open.pop() {
            for lot in self.candidates(&identity)? {
                if matches.same.contains(&lot) {
                    continue;
                }
                let Some(other) = self.identity(&lot)? else { continue };
                if identity.is_same(&other) {
                    matches.same.insert(lot);
                    open.push(other);
                } else if identity.may_be_in(&other) {
                    matches.possible.insert(lot);
                }
            }
        }
        matches.possible.retain(|lot| !matches.same.contains(lot));
        Ok(())
    }

    /// Whether a lot, which may be only planned, may hold goods of any lot among `goods`.
    pub fn may_hold_any(&mut self, lot: &Subject, goods: &BTreeSet<Subject>) -> Result<bool> {
        let Some(identity) = self.identity(lot)? else {
            return Ok(false);
        };
        for subject in goods.iter().filter(|subject| subject.is_a(SubjectType::Lot)) {
            if self.identity(subject)?.is_some_and(|other| other.may_be_in(&identity)) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The lots that we bought under a number of `lot` from a firm to which we had shipped `lot`.
    fn bought_back(&mut self, lot: &Subject) -> Result<Vec<Subject>> {
        let mut found = Vec::new();
        let Some(identity) = self.identity(lot)? else {
            return Ok(found);
        };
        let supplier = Some(names::id_of(&identity.supplier));
        let all = numbers::all_numbers(&self.pending, lot)?;
        for number in all.former.iter().chain([&all.number]) {
            for related in self.related(BOUGHT, &number_key(number))? {
                // A lot from the same supplier is a further delivery, not a purchase from our customer.
                if related.data != supplier
                    && let Some(other) = self.identity(&related.subject)?
                    && sent::is_sold_to(&self.pending, lot, &other.supplier)?
                {
                    found.push(related.subject);
                }
            }
        }
        Ok(found)
    }

    /// Our lots that have or had this number, and that we have shipped to a firm.
    pub fn sold_under(&self, number: &str, customer: &PartyRef) -> Result<Vec<Subject>> {
        let stored = SubjectType::Lot.subject(&self.pending.workspace.party(), number).ok();
        let mut lots = BTreeSet::from_iter(stored);
        lots.extend(self.numbered(number)?);
        let mut found = Vec::new();
        for lot in lots {
            if sent::is_sold_to(&self.pending, &lot, customer)? {
                found.push(lot);
            }
        }
        Ok(found)
    }

    /// These goods with all other deliveries of the lots among them, and the lots that may hold some of them.
    pub fn matches<'s>(&mut self, goods: impl IntoIterator<Item = &'s Subject>) -> Result<Matches> {
        let mut matches = self.deliveries(goods)?;
        for lot in matches.same.iter().filter(|subject| subject.is_a(SubjectType::Lot)) {
            matches.possible.extend(self.bought_back(lot)?);
        }
        matches.possible.retain(|lot| !matches.same.contains(lot));
        Ok(matches)
    }

    /// Like [`Self::matches`], but without the lots that we may have bought back from a customer.
    pub(super) fn deliveries<'s>(&mut self, goods: impl IntoIterator<Item = &'s Subject>) -> Result<Matches> {
        let mut matches = Matches::default();
        let mut open = Vec::new();
        for subject in goods {
            matches.same.insert(subject.clone());
            if subject.is_a(SubjectType::Lot) {
                // A void lot has no identity; its goods are in the lot that replaces it.
                let lot = self.successor(subject)?;
                open.extend(self.identity(&lot)?);
                matches.same.insert(lot);
            }
        }
        self.extend(&mut matches, open)?;
        Ok(matches)
    }
}

/// These goods with all other deliveries of the lots among them. It reads the read model, so no derivation may call it.
pub fn same_lots<'s>(workspace: &Workspace, goods: impl IntoIterator<Item = &'s Subject>) -> Result<BTreeSet<Subject>> {
    Ok(LotIndex::open(workspace)?.deliveries(goods)?.same)
}

/// Like [`LotIndex::successor`] for any goods. Only a void lot waits for the read model.
pub(crate) fn successor(workspace: &Workspace, goods: Subject) -> Result<Subject> {
    if replaced::is_void(&workspace.pending(), &goods)? {
        return LotIndex::open(workspace)?.successor(&goods);
    }
    Ok(goods)
}
