//! Compares the old ledger with the alliance: which copies are missing, and what cannot be copied.

use super::archive::{Archive, ArchivedCopy};
use super::copies::{Copies, Pair};
use super::finished::Deals;
use super::plan::{Plan, firm, follows, obstacle};
use super::rehearsal::Rehearsal;
use super::root_key::{is_about_former_root, new_mandate, new_party};
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record, Subject};
use membership::alliance::validators::current_validators;
use node::{Node, RecordSpool, SpooledRecord, StoredRecord};
use std::collections::{BTreeSet, HashMap};
use systems::RuleSet;
use systems::brought::{self, Prefix};
use systems::parties::state::PartyState;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::names;

/// A pass over the old ledger, which copies and rehearses each record.
pub(super) struct Comparison<'a> {
    old: &'a Workspace,
    firm: PartyState,
    network: Hash,
    rules: RuleSet,
    pub(super) plan: Plan,
    spool: RecordSpool,
    /// The copies that exist already, by their originals, until these are reached.
    existing: HashMap<Prefix, (SpooledRecord, Position)>,
    /// Where each subject has its newest existing copy so far.
    positions: HashMap<Subject, Position>,
    pairs: Vec<Pair>,
    deals: Deals,
}

impl<'a> Comparison<'a> {
    pub(super) fn run(
        old: &'a Workspace,
        network: Hash,
        rules: RuleSet,
        alliance: Option<&Node>,
        received: Option<Archive>,
    ) -> Result<Self> {
        let plan = Plan {
            obstacles: ledger_obstacles(old)?.into_iter().map(Into::into).collect(),
            copies: Copies::between(old.party(), new_party(old)?),
            follows: received.is_some() || follows(old)?,
            archive: received,
            ..Plan::default()
        };
        let mut comparison = Self {
            old,
            firm: firm(old)?,
            network,
            rules,
            plan,
            spool: RecordSpool::new()?,
            existing: HashMap::new(),
            positions: HashMap::new(),
            pairs: Vec::new(),
            deals: Deals::default(),
        };
        if comparison.plan.obstacles.is_empty() {
            if let Some(alliance) = alliance {
                comparison.find_confirmed_copies(alliance)?;
            }
            comparison.find_archived_copies()?;
            comparison.compare_all()?;
        }
        Ok(comparison)
    }

    /// Only the root key's count, so no other network can lure a colleague's computer away.
    fn find_confirmed_copies(&mut self, alliance: &Node) -> Result<()> {
        let us = new_party(self.old)?;
        alliance.for_each_record(|stored| -> Result<()> {
            let copy = &stored.record;
            let is_ours = *copy.party() == us && copy.key() == us.root_key();
            if let Some(original) = brought::original(copy).filter(|_| is_ours) {
                let position = (stored.height, stored.index);
                self.existing.insert(original, (self.spool.write(copy)?, position));
                self.plan.copies.0.insert(original, copy.id());
            }
            Ok(())
        })
    }

    fn find_archived_copies(&mut self) -> Result<()> {
        for archived in self.plan.archive.iter().flat_map(|archive| &archive.copies) {
            let copy = archived.copy.read()?;
            if let Some(original) = brought::original(&copy) {
                self.existing.insert(original, (archived.copy.clone(), (0, 0)));
                self.plan.copies.0.insert(original, copy.id());
            }
        }
        Ok(())
    }

    fn compare_all(&mut self) -> Result<()> {
        let old = self.old;
        let mut rehearsal = Rehearsal::new(old, self.rules)?;
        // A mandate may have been granted while the existing copies were read.
        self.firm = firm(old)?;
        old.node.for_each_record(|stored| -> Result<()> {
            self.plan.seen += 1;
            if let Some(why) = self.compare(&stored, &mut rehearsal)? {
                self.plan.obstacles.push(obstacle(&stored.record, why));
            }
            Ok(())
        })?;
        // Now, because the old ledger is closed when a colleague's outbox is signed again.
        for record in old.node.outbox()? {
            self.plan.copies.derive(old, &record, None)?;
        }
        if !self.plan.follows && !self.existing.is_empty() {
            self.plan.obstacles.push(UserError::new(ErrorCode::MoveDiffers).into());
        }
        Ok(())
    }

    /// Pairs a record with its copy. Returns why it cannot move, if so.
    fn compare(&mut self, stored: &StoredRecord, rehearsal: &mut Rehearsal) -> Result<Option<UserError>> {
        let record = &stored.record;
        // Who validated the old ledger means nothing in the new one.
        if record.kind().system() == "alliance" || is_about_former_root(&self.firm, record) {
            return Ok(None);
        }
        self.plan.suspect += u32::from(keys::is_suspect(&self.firm, stored));
        let existing = self.existing.remove(&brought::prefix(&record.id()));
        let copy = match &existing {
            Some((spooled, position)) => {
                let copy = spooled.read()?;
                self.plan.copies.derive(self.old, record, Some(&copy))?;
                require_order(&copy, *position, &mut self.positions).map(|()| copy)
            }
            None => {
                self.plan.copies.derive(self.old, record, None)?;
                self.copy_of(stored)
            }
        };
        let copy = match copy {
            Ok(copy) => copy,
            Err(why) => return Ok(Some(why)),
        };
        let is_confirmed = existing.is_some();
        let spooled = match existing {
            Some((spooled, _)) => spooled,
            None => self.spool.write(&copy)?,
        };
        self.plan.copies.add(record, &copy);
        self.pairs.push(Pair {
            original: record.id(),
            copy: spooled.clone(),
            is_confirmed,
        });
        if self.plan.follows {
            return Ok(None);
        }
        self.deals.add(record, is_confirmed);
        let refusal = rehearsal.play(&copy, &spooled)?;
        Ok(refusal.or_else(|| check_clerks_record(self.old, &self.firm, stored).err()))
    }

    /// Sorts the copies into those that the alliance has, needs, and does not get.
    pub(super) fn divide(self, alliance: Option<&Node>) -> Result<Plan> {
        let mut plan = self.plan;
        let decides = plan.obstacles.is_empty() && !plan.follows;
        let deals = if decides {
            self.deals.finished(self.old, self.rules, &self.pairs)?
        } else {
            vec![0; self.pairs.len()]
        };
        plan.archived = saturating_u32(deals.iter().filter(|deal| **deal > 0).collect::<BTreeSet<_>>().len() as u64);
        let mut archived = Vec::new();
        for (pair, deal) in self.pairs.into_iter().zip(deals) {
            if plan.archived > 0 {
                archived.push(ArchivedCopy {
                    copy: pair.copy.clone(),
                    deal,
                });
            }
            plan.copied += u32::from(pair.is_confirmed);
            if pair.is_confirmed || deal > 0 {
                plan.confirmed.push(pair)
            } else {
                plan.missing.push(pair)
            }
        }
        if let Some(alliance) = alliance.filter(|_| decides) {
            plan.archive = Archive::new(alliance, &new_party(self.old)?, archived)?;
        }
        Ok(plan)
    }

    fn copy_of(&self, stored: &StoredRecord) -> Result<Record> {
        let record = &stored.record;
        let mandate = new_mandate(&self.firm, stored).ok_or(ErrorCode::NoKey)?;
        let mut draft = self.plan.copies.draft(self.old, record, self.network)?;
        draft.nonce = brought::nonce(&record.id(), mandate);
        draft.until = stored.time.max(record.claimed().plus_millis(1));
        let root = *draft.party.root_key();
        let copy = draft.for_dry_run(root);
        copy.map_err(|error| ErrorCode::BadRecord.with("what", error))
    }
}

/// A height, and an index in that block.
type Position = (u64, u32);

/// The newest details of a subject count, so each subject must have its records in the old order. Only a deal
/// that is reopened during the move comes late to its lots and codes.
fn require_order(copy: &Record, position: Position, positions: &mut HashMap<Subject, Position>) -> Result<()> {
    let is_ordered = |subject: &&Subject| brought::is_of_deal(subject) || !brought::may_follow_later(copy);
    for subject in copy.subjects().iter().filter(is_ordered) {
        if positions.insert(subject.clone(), position) > Some(position) {
            return Err(ErrorCode::MoveDiffers.into());
        }
    }
    Ok(())
}

/// The root key must not copy a field that it cannot rewrite. Those of a revoked computer will never arrive.
fn check_clerks_record(old: &Workspace, firm: &PartyState, stored: &StoredRecord) -> Result<()> {
    let record = &stored.record;
    let mandate = firm.keys.iter().rfind(|mandate| mandate.key == *record.key());
    if mandate.is_some_and(|mandate| mandate.holder.is_none() || mandate.revoked.is_some()) {
        return Ok(());
    }
    let mut held = old.private.stored_openings(&record.id())?;
    let mut files = old.attached_to(&record.id())?;
    files.retain(|file| {
        old.attachments()
            .is_some_and(|index| index.documents().size(&file.document.hash).is_some())
    });
    held.extend(files.into_iter().map(|file| file.opening));
    for name in record.commits().iter().map(|commitment| &commitment.name) {
        if !held.iter().any(|opening| opening.name == *name) && !old.private.is_erased(&record.id(), name)? {
            return Err(ErrorCode::MoveField.with("value", name));
        }
    }
    Ok(())
}

/// What stops the ledger as a whole.
fn ledger_obstacles(old: &Workspace) -> Result<Vec<UserError>> {
    let us = old.party();
    let set = current_validators(&old.node)?;
    let mut others: BTreeSet<_> = set.validators().iter().map(|one| one.party).collect();
    old.node.for_each_record(|stored| -> Result<()> {
        others.insert(*stored.record.party());
        Ok(())
    })?;
    others.remove(&us);
    if !others.is_empty() {
        let name = |party| Ok(any_language(&names::party_name(old, party)?).to_owned());
        let others = others.iter().map(name).collect::<Result<Vec<_>>>()?;
        return Ok(vec![ErrorCode::MoveShared.with("value", others.join(", "))]);
    }
    let checks = [
        (
            set.validators().len() > 1 || old.node.is_light()? != follows(old)?,
            ErrorCode::MoveValidator,
        ),
        (!old.node.rejected_records()?.is_empty(), ErrorCode::MoveRejected),
    ];
    Ok(checks
        .into_iter()
        .filter(|(fails, _)| *fails)
        .map(|(_, code)| code.into())
        .collect())
}
