//! Compares the old ledger with the alliance: which copies are missing, and what cannot be copied.

use super::archive::Archive;
use super::copies::Copies;
use super::finished::{self, Pair};
use super::rehearsal::Rehearsal;
use super::root_key::{is_about_former_root, new_mandate, new_party};
use super::types::{MoveObstacle, MovePreview};
use base::convert::{any_language, saturating_u32};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record, Subject};
use membership::alliance::validators::current_validators;
use node::{ArchivedRecord, Invitation, Node, StoredRecord};
use std::collections::{BTreeSet, HashMap};
use systems::RuleSet;
use systems::brought::{self, Prefix};
use systems::parties::state::PartyState;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use workspace::records::subjects::{display_subject, parse_payload};

impl From<UserError> for MoveObstacle {
    fn from(why: UserError) -> Self {
        Self {
            record: None,
            name: None,
            why,
        }
    }
}

/// An obstacle in a record of the old ledger.
pub(crate) fn obstacle(record: &Record, why: UserError) -> MoveObstacle {
    let number = display_subject(record).map(names::number_of).unwrap_or_default();
    MoveObstacle {
        record: Some(record.id().to_string()),
        name: Some(format!("{} {number}", days::day_of(record.claimed()))),
        why,
    }
}

pub(crate) fn firm(workspace: &Workspace) -> Result<PartyState> {
    Ok(keys::party_state(workspace, &workspace.party())?.ok_or(ErrorCode::KeysPartyUnseen)?)
}

/// Whether this computer lacks the root key, and so can only follow the one that has it.
pub(crate) fn follows(workspace: &Workspace) -> Result<bool> {
    let firm = firm(workspace)?;
    Ok(!keys::local_keys(workspace)
        .values()
        .any(|key| Some(key) == firm.root_key()))
}

/// All records of a node, oldest first.
fn all_records(node: &Node) -> Result<Vec<StoredRecord>> {
    let (mut records, _) = node.records_between(None, None, None, 0, u32::MAX)?;
    records.reverse();
    Ok(records)
}

pub(crate) fn record_count(node: &Node) -> Result<u64> {
    Ok(node.records_between(None, None, None, 0, 1)?.1)
}

/// The old ledger's records with their copies.
#[derive(Default)]
pub(crate) struct Plan {
    pub(crate) copies: Copies,
    /// Originals with their confirmed or archived copies.
    pub(crate) confirmed: Vec<(Record, Record)>,
    /// Originals with their unsigned copies, in order.
    pub(crate) missing: Vec<(Record, Record)>,
    pub(crate) obstacles: Vec<MoveObstacle>,
    /// The number of records that the old ledger had.
    pub(crate) seen: u64,
    /// How many of them a key signed after it was stolen.
    suspect: u32,
    /// Whether another computer makes the move, or has made it.
    pub(crate) follows: bool,
    /// How many copies the alliance has.
    pub(crate) copied: u32,
    /// The finished deals, which the validators do not get.
    archived: u32,
    /// On the main computer, their copies are not signed yet.
    pub(crate) archive: Option<Archive>,
}

impl Plan {
    /// `alliance` is our node in that network, once there is one. A computer that follows has `received` the archive.
    pub(crate) fn new(
        old: &Workspace,
        network: Hash,
        rules: RuleSet,
        alliance: Option<&Node>,
        received: Option<Archive>,
    ) -> Result<Self> {
        let (records, firm, follows) = (all_records(&old.node)?, firm(old)?, received.is_some() || follows(old)?);
        let mut plan = Self {
            obstacles: ledger_obstacles(old, &records)?.into_iter().map(Into::into).collect(),
            copies: Copies::between(old.party(), new_party(old)?),
            seen: records.len() as u64,
            follows,
            ..Self::default()
        };
        if !plan.obstacles.is_empty() {
            return Ok(plan);
        }
        let mut there = alliance.map_or(Ok(HashMap::new()), |node| confirmed_copies(old, node))?;
        let archived = received.iter().flat_map(|archive| &archive.records);
        there.extend(archived.filter_map(|one| Some((brought::original(&one.record)?, (one.record.clone(), (0, 0))))));
        let ids = there.iter().map(|(original, (copy, _))| (*original, copy.id()));
        plan.copies.0.extend(ids);
        let mut rehearsal = Rehearsal::new(old, rules)?;
        let mut positions = HashMap::new();
        let mut pairs = Vec::new();
        // Who validated the old ledger means nothing in the new one.
        for stored in records.iter().filter(|one| one.record.kind().system() != "alliance") {
            let record = &stored.record;
            if is_about_former_root(&firm, record) {
                continue;
            }
            plan.suspect += u32::from(keys::is_suspect(&firm, stored));
            let found = there.remove(&brought::prefix(&record.id()));
            plan.copies.derive(old, record, found.as_ref().map(|(copy, _)| copy))?;
            let copy = match &found {
                Some((copy, position)) => require_order(copy, *position, &mut positions).map(|()| copy.clone()),
                None => plan.copy_of(old, &firm, stored, network),
            };
            let checked = copy.and_then(|copy| {
                plan.copies.add(record, &copy);
                pairs.push(Pair {
                    original: record.clone(),
                    copy: copy.clone(),
                    is_confirmed: found.is_some(),
                });
                match follows {
                    true => Ok(()),
                    false => rehearsal
                        .play(&copy)
                        .and_then(|()| check_clerks_record(old, &firm, stored)),
                }
            });
            plan.obstacles.extend(checked.err().map(|why| obstacle(record, why)));
        }
        // Now, because the old ledger is closed when a colleague's outbox is signed again.
        for record in old.node.outbox()? {
            plan.copies.derive(old, &record, None)?;
        }
        if !follows && !there.is_empty() {
            plan.obstacles.push(UserError::new(ErrorCode::MoveDiffers).into());
        }
        drop(rehearsal);
        plan.archive = received;
        plan.divide(old, rules, pairs, alliance)?;
        Ok(plan)
    }

    /// Sorts the copies into those that the alliance has, needs, and does not get.
    fn divide(&mut self, old: &Workspace, rules: RuleSet, pairs: Vec<Pair>, alliance: Option<&Node>) -> Result<()> {
        let decides = self.obstacles.is_empty() && !self.follows;
        let deals = match decides {
            true => finished::deals(old, rules, &pairs)?,
            false => vec![0; pairs.len()],
        };
        self.archived = saturating_u32(deals.iter().filter(|deal| **deal > 0).collect::<BTreeSet<_>>().len() as u64);
        let mut records = Vec::new();
        for (pair, deal) in pairs.into_iter().zip(deals) {
            if self.archived > 0 {
                records.push(ArchivedRecord {
                    record: pair.copy.clone(),
                    deal,
                });
            }
            match pair.is_confirmed || deal > 0 {
                true => self.confirmed.push((pair.original, pair.copy)),
                false => self.missing.push((pair.original, pair.copy)),
            }
            self.copied += u32::from(pair.is_confirmed);
        }
        if let Some(alliance) = alliance.filter(|_| decides) {
            self.archive = Archive::new(alliance, &new_party(old)?, records)?;
        }
        Ok(())
    }

    fn copy_of(&self, old: &Workspace, firm: &PartyState, stored: &StoredRecord, network: Hash) -> Result<Record> {
        let record = &stored.record;
        let mandate = new_mandate(firm, stored).ok_or(ErrorCode::NoKey)?;
        let mut draft = self.copies.draft(old, record, network)?;
        draft.nonce = brought::nonce(&record.id(), mandate);
        draft.until = stored.time.max(record.claimed().plus_millis(1));
        let root = *draft.party.root_key();
        let copy = draft.for_dry_run(root);
        copy.map_err(|error| ErrorCode::BadRecord.with("what", error))
    }
}

/// A height, and an index in that block.
type Position = (u64, u32);

/// By their originals. Only the root key's count, so no other network can lure a colleague's computer away.
fn confirmed_copies(old: &Workspace, alliance: &Node) -> Result<HashMap<Prefix, (Record, Position)>> {
    let (us, records) = (new_party(old)?, all_records(alliance)?.into_iter());
    let ours = records.filter(|one| *one.record.party() == us && one.record.key() == us.root_key());
    Ok(ours
        .filter_map(|one| Some((brought::original(&one.record)?, (one.record, (one.height, one.index)))))
        .collect())
}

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
    let (mut held, mut files) = (
        old.private.stored_openings(&record.id())?,
        old.attached_to(&record.id())?,
    );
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
fn ledger_obstacles(old: &Workspace, records: &[StoredRecord]) -> Result<Vec<UserError>> {
    let (us, set) = (old.party(), current_validators(&old.node)?);
    let authors = records.iter().map(|stored| *stored.record.party());
    let mut others: BTreeSet<_> = authors.chain(set.validators().iter().map(|one| one.party)).collect();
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

pub(crate) fn preview(old: &Workspace, invitation: &Invitation) -> Result<MovePreview> {
    let network = invitation.genesis.network();
    let refusals = [
        (old.is_sample(), ErrorCode::NotInTheSample),
        (old.is_locked(), ErrorCode::Locked),
        (network == old.node.network(), ErrorCode::MoveSameNetwork),
        // Without a checkpoint, only the validators can tell.
        (
            invitation.checkpoint.is_some() && invitation.rules < Some(3),
            ErrorCode::MoveRules,
        ),
    ];
    if let Some((_, code)) = refusals.into_iter().find(|(applies, _)| *applies) {
        return Err(code.into());
    }
    // The move plans again under the set that the validators have.
    let stated = RuleSet::ALL
        .into_iter()
        .find(|set| Some(set.number()) == invitation.rules);
    let rules = stated.unwrap_or(RuleSet::NEWEST).max(RuleSet::Three);
    let plan = Plan::new(old, network, rules, None, None)?;
    let mut preview = MovePreview {
        network: invitation.genesis.name().to_owned(),
        validators: invitation.seats.iter().map(|one| one.name.clone()).collect(),
        follows: follows(old)?,
        new_party: plan.copies.1.as_ref().map(|renaming| renaming.party.clone()),
        suspect: plan.suspect,
        archived: plan.archived,
        obstacles: plan.obstacles,
        ..MovePreview::default()
    };
    for payload in plan.missing.iter().filter_map(|(record, _)| parse_payload(record)) {
        *preview.kinds.entry(payload.kind_id().name().to_owned()).or_default() += 1;
        let is_clear = payload
            .partner()
            .is_some_and(|partner| !any_language(&partner.profile.name).is_empty());
        preview.clear_names += u32::from(is_clear);
    }
    Ok(preview)
}
