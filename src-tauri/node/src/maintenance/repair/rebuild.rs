//! Builds a damaged ledger anew, block by block, from what is left of it, from peers and from backups.

use super::backups::{BackupBlocks, RepairBackups};
use super::salvage::Salvage;
use super::sources::{BlockSources, FetchedBlock};
use super::{RepairFailure, RepairReport, RepairedBlock, checkpoint_and_close, create_empty_chain, swap};
use crate::chain::Chain;
use crate::chain::execute::Candidate;
use crate::error::Result;
use crate::membership::Invitation;
use crate::store::REFETCHED_KEY;
use ledger::{CommitCertificate, Genesis, Header, Record, SecretKey};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::path::Path;

/// Maximum repaired blocks that are listed individually; all are counted.
const MAX_LISTED_BLOCKS: usize = 100;
/// Maximum records listed per repaired block.
const MAX_LISTED_RECORDS: usize = 100;

/// Builds and verifies the new file and swaps it in, or notes in the report why it cannot.
pub fn rebuild_ledger(
    path: &Path,
    (invitation, key, backups): (Option<&Invitation>, Option<SecretKey>, &RepairBackups),
    old: Salvage,
    quarantine: &swap::Quarantine,
    report: &mut RepairReport,
    progress: &mut dyn FnMut(u64, u64),
) -> Result<()> {
    let mut backups = BackupBlocks::new(backups, path);
    let Some(genesis) = find_genesis(invitation, &old, &mut backups)? else {
        report.failure = Some(RepairFailure::NoGenesis);
        return Ok(());
    };
    let sources = invitation
        .map(|invitation| BlockSources::start(invitation, key))
        .transpose()?;
    let draft = swap::StagedLedger::create(path)?;
    let chain = create_empty_chain(draft.path(), &genesis)?;
    let mut rebuild = Rebuild {
        chain,
        next_record: 0,
        old: &old,
        sources,
        random: StdRng::from_seed(crate::random()?),
        unknown_rules: false,
        report,
    };
    rebuild.report.failure = rebuild.run(&mut backups, progress)?;
    if rebuild.report.failure.is_some() {
        return Ok(());
    }
    rebuild.finish()?;
    // Some operating systems cannot replace open files.
    drop(old);
    draft.verify()?;
    draft.replace(path, quarantine)?;
    report.rebuilt = true;
    Ok(())
}

/// A backup's genesis counts only if a block of the damaged ledger names its network.
fn find_genesis(
    invitation: Option<&Invitation>,
    old: &Salvage,
    backups: &mut BackupBlocks<'_>,
) -> Result<Option<Genesis>> {
    let network = (1..=old.newest_height()).find_map(|height| Some(old.header(height)?.network));
    let invited = invitation.map(|invitation| invitation.genesis.clone());
    let mut genesis = invited.or_else(|| old.read_genesis());
    if genesis.is_none() && network.is_some() {
        backups.find(old, |backup| {
            genesis = backup.read_genesis().filter(|found| Some(found.network()) == network);
            Ok(genesis.is_some())
        })?;
    }
    Ok(genesis)
}

/// A ledger rebuild in progress.
struct Rebuild<'a> {
    chain: Chain,
    /// The number of the next block's first record.
    next_record: u64,
    old: &'a Salvage,
    /// `None` if no other node has the ledger.
    sources: Option<BlockSources>,
    random: StdRng,
    /// Whether a block was certified under rules that this version lacks.
    unknown_rules: bool,
    report: &'a mut RepairReport,
}

impl Rebuild<'_> {
    /// Imports blocks up to the newest one known here or, if there is none, as far as peers supply them.
    fn run(
        &mut self,
        backups: &mut BackupBlocks<'_>,
        progress: &mut dyn FnMut(u64, u64),
    ) -> Result<Option<RepairFailure>> {
        let peer_height = self.sources.as_ref().map_or(0, BlockSources::newest_height);
        loop {
            let height = self.chain.height() + 1;
            let known = height <= self.old.newest_height();
            if !known && self.old.newest_height() > 0 {
                break;
            }
            // A backup only fills gaps. To go back to one is a restore, which asks what was sent since.
            let is_imported = self.import_local(height)?
                || self.import_from_peers(height)?
                || (known && self.import_from_backups(backups, height)?);
            if !is_imported {
                if self.unknown_rules {
                    return Ok(Some(RepairFailure::UnknownRules(height)));
                }
                if self.sources.as_ref().is_some_and(BlockSources::were_refused)
                    && peer_height >= self.old.newest_height()
                {
                    // The running node fetches the rest with its own key.
                    self.chain.store.set_meta(REFETCHED_KEY, &[])?;
                    return Ok(None);
                }
                // With nothing readable here, the chain ends where the peers' does.
                if !known && height > 1 {
                    break;
                }
                return Ok(Some(match &self.sources {
                    Some(_) => RepairFailure::BlockUnavailable(height),
                    None => RepairFailure::NoOtherCopy(height),
                }));
            }
            progress(height, peer_height.max(self.old.newest_height()).max(height));
        }
        // No block was recovered, here or from peers, so the result is unusable.
        let lost = self.chain.height() == 0 && !self.old.is_empty();
        Ok(lost.then_some(match &self.sources {
            Some(_) => RepairFailure::BlockUnavailable(1),
            None => RepairFailure::NoOtherCopy(1),
        }))
    }

    /// Imports a block from the damaged file, if it is valid.
    fn import_local(&mut self, height: u64) -> Result<bool> {
        let Some(header) = self.old.header(height) else {
            return Ok(false);
        };
        let Some(records) = self.old.records(self.next_record, header.records_count) else {
            return Ok(false);
        };
        let certificate = self.old.certificate(&header, self.chain.validators());
        // In solo mode the newest block may not have been voted for yet.
        let waits = certificate.is_none()
            && self.chain.validators().validators().len() == 1
            && self.sources.is_none()
            && height == self.old.newest_height();
        if certificate.is_none() && !waits {
            return Ok(false);
        }
        self.import_block(&header, certificate.as_ref(), &records)
    }

    /// Imports a block from the first backup that has it intact.
    fn import_from_backups(&mut self, backups: &mut BackupBlocks<'_>, height: u64) -> Result<bool> {
        let old = self.old;
        let source = backups.find(old, |backup| {
            let Some(header) = backup.header(height) else {
                return Ok(false);
            };
            let records = backup.records(self.next_record, header.records_count);
            // The newest block of a backup may have been certified only afterwards.
            let validators = self.chain.validators();
            let certificate = backup.certificate(&header, validators);
            match records.zip(certificate.or_else(|| old.certificate(&header, validators))) {
                Some((records, certificate)) => self.import_block(&header, Some(&certificate), &records),
                None => Ok(false),
            }
        })?;
        if let Some(source) = source {
            *self.report.blocks_by_backup.entry(source.to_path_buf()).or_default() += 1;
        }
        Ok(source.is_some())
    }

    /// Imports a block from a peer.
    fn import_from_peers(&mut self, height: u64) -> Result<bool> {
        let mut sources = self.sources.take();
        let imported = match &mut sources {
            Some(sources) => self.import_from(sources, height),
            None => Ok(false),
        };
        self.sources = sources;
        imported
    }

    fn import_from(&mut self, sources: &mut BlockSources, height: u64) -> Result<bool> {
        while let Some(FetchedBlock { from, decided }) = sources.fetch_block(height) {
            let first = self.next_record;
            if self.import_block(&decided.header, Some(&decided.certificate), &decided.records)? {
                *self.report.blocks_by_peer.entry(from).or_default() += 1;
                // Blocks that were missing entirely are not listed individually.
                if height <= self.old.newest_height() && self.report.repaired_blocks.len() < MAX_LISTED_BLOCKS {
                    let missing = self.old.differing_ids(first, &decided.records);
                    let records = missing.into_iter().take(MAX_LISTED_RECORDS).collect();
                    self.report
                        .repaired_blocks
                        .push(RepairedBlock { height, from, records });
                }
                return Ok(true);
            }
            if self.unknown_rules {
                return Ok(false);
            }
            sources.distrust(from, "block.altered");
        }
        Ok(false)
    }

    /// Commits a block if it is the next one and its certificate, record signatures and resulting state are valid.
    fn import_block(
        &mut self,
        header: &Header,
        certificate: Option<&CommitCertificate>,
        records: &[Record],
    ) -> Result<bool> {
        if certificate.is_some_and(|one| one.verify(header, self.chain.validators()).is_err()) {
            return Ok(false);
        }
        if systems::RuleSet::from_hash(&header.rules).is_none() {
            self.unknown_rules |= certificate.is_some();
            return Ok(false);
        }
        let signed = records.chunks(256).all(|batch| {
            ledger::record::verify_batch(batch, &mut self.random)
                .iter()
                .all(|good| *good)
        });
        if !signed {
            return Ok(false);
        }
        let candidates: Vec<Candidate> = records.iter().cloned().map(Candidate::parse).collect();
        let Ok(prepared) = self.chain.validate_block(header, &candidates)? else {
            return Ok(false);
        };
        self.chain.commit(prepared, certificate)?;
        self.chain.recent_changes.clear();
        self.next_record += header.records_count;
        Ok(true)
    }

    /// Copies the outbox and flushes everything to disk.
    fn finish(self) -> Result<()> {
        let Self {
            mut chain,
            old,
            sources,
            report,
            ..
        } = self;
        drop(sources);
        let (outbox, lost) = old.outbox(chain.network());
        report.lost_records = lost;
        for record in &outbox {
            if chain.store.record_number(&record.id())?.is_none() {
                chain.store.save_pending(record)?;
            }
        }
        for one in old.rejected_records() {
            chain.store.save_rejected(&one.record, &one.violation, one.at)?;
        }
        chain.flush()?;
        report.head_unchanged = match old.header(old.newest_height()) {
            Some(header) => Some(
                chain
                    .store
                    .read_block_row(header.height)?
                    .is_some_and(|row| row.id == header.id()),
            ),
            None => None,
        };
        checkpoint_and_close(chain.store)
    }
}
