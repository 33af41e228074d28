//! Checks the goods of a scope, reading each product and lot once.
//!
//! A *scope* holds the products, lots and items that a subject, such as an order, is about. Goods share the concerns of
//! their parents: an item those of its lot, and a lot those of its product.

use super::certificates::{self, Use};
use super::findings::Findings;
use super::quality::GoodsFacts;
use super::scope::Scope;
use super::types::{ConcernKind, Concerns};
use crate::conformity::query::rules;
use crate::supply_chain::recalls::blocking;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::{Derivation, SharedReads};
use workspace::reads::if_on_this_device;

/// Finds the concerns of many subjects. It remembers what it has read, so it must not outlive a call.
pub struct Finder<'a> {
    pending: PendingView<'a>,
    derivation: Option<&'a Derivation<'a>>,
    reads: Rc<SharedReads>,
    /// The revision (see `revision`) of each of our lots that was checked.
    pub(super) revisions: RefCell<BTreeMap<Subject, usize>>,
}

impl<'a> Finder<'a> {
    pub fn new(workspace: &'a Workspace) -> Self {
        Self {
            pending: workspace.pending(),
            derivation: None,
            reads: Rc::default(),
            revisions: RefCell::default(),
        }
    }

    /// A finder for the read model. It omits recalls that are not on the ledger, since finding their lots would query
    /// the read model itself.
    pub fn deriving(derivation: &'a Derivation<'a>) -> Self {
        Self {
            pending: derivation.pending.clone(),
            derivation: Some(derivation),
            reads: Rc::clone(&derivation.batch),
            revisions: RefCell::default(),
        }
    }

    /// What stands against the goods of a subject; nothing applies to a type that has no goods.
    pub fn of(&mut self, subject: &Subject) -> Result<Concerns> {
        let mut scope = self.scope();
        scope.add(subject, None)?;
        self.check(scope)
    }

    pub(super) fn scope(&self) -> Scope<'a> {
        Scope::new(self.pending.clone(), self.derivation)
    }

    /// Checks each lot and item with its parents, then the products of which the scope holds no lot.
    pub(super) fn check(&self, scope: Scope<'_>) -> Result<Concerns> {
        let mut findings = scope.findings;
        // Before any goods are checked, this kind is unknown only if the scope has met goods that we cannot see.
        let has_unseen_lots = findings.unknown.contains(&ConcernKind::MissingCertificate);
        let mut lot_products: BTreeSet<Subject> = BTreeSet::new();
        for (goods, usage) in &scope.lots {
            let mut assessed = goods.clone();
            let mut next = Some(goods.clone());
            // Goods must not expire before they arrive.
            let needed_on = scope.arrivals.get(goods).map_or(usage.day, |day| usage.day.max(*day));
            // Climbs from an item to its lot and product. Certificates are assessed for the lot, if there is one.
            while let Some(subject) = next {
                next = self.check_goods(&subject, needed_on, &mut findings)?;
                if subject.is_a(SubjectType::Product) {
                    lot_products.insert(subject);
                } else {
                    assessed = subject;
                }
            }
            self.check_certificates(&assessed, usage, &mut findings)?;
        }
        // A reseller orders and declares its own article, and ships its supplier's lots.
        let named: BTreeSet<&Subject> = scope.products.iter().map(|(product, _)| product).collect();
        let has_other_lots = lot_products.iter().any(|product| !named.contains(product));
        // A certificate may cover only some lots, so a product whose lots were checked is not checked again.
        for (product, usage) in &scope.products {
            if !lot_products.contains(product) {
                self.check_goods(product, usage.day, &mut findings)?;
                let mut usage = usage.clone();
                if has_other_lots || has_unseen_lots {
                    // Those lots may have the certificate, so the product is not said to lack it.
                    usage.country = None;
                }
                self.check_certificates(product, &usage, &mut findings)?;
            }
        }
        if let Some(derivation) = self.derivation {
            // Asking for a day makes the read model derive the subject again once that day has passed.
            for day in &findings.last_days {
                derivation.is_day_past(*day);
            }
        }
        Ok(findings.into_concerns())
    }

    /// Adds what is recorded of the goods themselves, and returns the lot or product that they belong to.
    fn check_goods(&self, goods: &Subject, day: NaiveDate, findings: &mut Findings) -> Result<Option<Subject>> {
        let pending = &self.pending;
        let facts = self.reads.get(goods.as_str(), || GoodsFacts::read(pending, goods))?;
        if let Some(revision) = facts.revision {
            self.revisions.borrow_mut().insert(goods.clone(), revision);
        }
        findings.merge(&facts.findings);
        facts.check_expiry(pending, goods, day, findings)?;
        // Recalls known only from a notice or our own recall case. A derivation cannot look for them: see `deriving`.
        if self.derivation.is_none() {
            let read = || if_on_this_device(blocking::recalled_off_ledger(pending.workspace));
            let recalled = self.reads.get("recalled off the ledger", read)?;
            if let Some(recalled) = &*recalled {
                facts.origins.check_notices(pending, goods, recalled, findings)?;
            } else {
                findings.unknown.insert(ConcernKind::Recall);
            }
        }
        Ok(facts.parent.clone())
    }

    fn check_certificates(&self, goods: &Subject, usage: &Use, findings: &mut Findings) -> Result<()> {
        let pending = &self.pending;
        let assessed = self.reads.get(&format!("{goods} {usage:?}"), || {
            let rules = self
                .reads
                .get("rules", || if_on_this_device(rules::load(pending.workspace)))?;
            certificates::check(pending, Option::as_ref(&*rules), goods, usage)
        })?;
        findings.merge(&assessed);
        Ok(())
    }
}
