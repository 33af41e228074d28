//! Takes back the blocks that a sole validator made while its clock was ahead (decision 0081).

use super::swap::{Quarantine, StagedLedger};
use super::{checkpoint_and_close, create_empty_chain, forget_branch};
use crate::chain::Chain;
use crate::chain::execute::Candidate;
use crate::error::{NodeError, Result};
use crate::folder::{DataFolder, remove_database};
use crate::runtime::Node;
use crate::store::{BlockRow, LEDGER_FILE, Sql as _, Store, VOTES_FILE, VoteStore};
use ledger::{DAY_MILLIS, Time};

/// If the future blocks span more than 60 days, it is rather the clock that is behind.
const LONGEST_SPAN_MILLIS: i64 = 60 * DAY_MILLIS;

/// The blocks that are dated after the present.
#[derive(Clone, Copy, Debug)]
pub struct FutureBlocks {
    /// The height of the last block before them.
    pub kept_height: u64,
    /// The number of their records.
    pub records: u64,
}

fn unreadable(height: u64) -> NodeError {
    NodeError::damaged(LEDGER_FILE, format!("block {height} is missing or invalid"))
}

fn block_row(store: &Store, height: u64) -> Result<BlockRow> {
    store.read_block_row(height)?.ok_or_else(|| unreadable(height))
}

fn find(store: &Store, now: Time) -> Result<Option<FutureBlocks>> {
    let sql = "SELECT coalesce((SELECT height FROM blocks WHERE time < ?1 ORDER BY time DESC LIMIT 1), 0)";
    let kept_height = store.connection.query_u64(sql, [now.millis()])?;
    let Some((first, last)) = store.read_block_row(kept_height + 1)?.zip(store.newest_block(false)?) else {
        return Ok(None);
    };
    let last_change = store.newest_set_heights(1)?.pop().unwrap_or(1);
    let span = last.time.millis() - first.time.millis();
    let is_possible = !store.light && kept_height >= last_change && span <= LONGEST_SPAN_MILLIS;
    Ok(is_possible.then_some(FutureBlocks {
        kept_height,
        records: (last.first + last.count).saturating_sub(first.first),
    }))
}

impl Node {
    /// The future blocks, if one validator has made them all and they can be taken back.
    pub fn future_blocks(&self) -> Result<Option<FutureBlocks>> {
        if self.future_block_time().is_none() || self.validators_of(u64::MAX)?.validators().len() > 1 {
            return Ok(None);
        }
        self.read_pinned(|store| find(store, self.clock.now()))
    }
}

/// Rebuilds the ledger without these blocks, with their records at the head of the outbox. The old ledger is
/// quarantined. The folder must not be open, and no other firm may have accepted those blocks.
///
/// # Errors
/// If a block is damaged or a file cannot be written. The old ledger is then still in place.
pub fn take_back_future_blocks(folder: &DataFolder, blocks: FutureBlocks) -> Result<()> {
    let path = folder.path();
    tracing::warn!(
        records = blocks.records,
        "taking back blocks that are dated in the future"
    );
    let old = Chain::open(path, None)?;
    let network = *old.network();
    let draft = StagedLedger::create(path)?;
    let mut chain = create_empty_chain(draft.path(), &old.genesis)?;
    for height in 1..=blocks.kept_height {
        copy_block(&old.store, &mut chain, height)?;
    }
    chain.approve(old.rule_status().approved)?;
    chain.flush()?;
    fill_outbox(&old, &chain.store, blocks.kept_height)?;
    drop(old);
    checkpoint_and_close(chain.store)?;
    draft.verify()?;

    // The ledger comes last, so that all of this can be repeated after a crash.
    let quarantine = Quarantine::in_folder(path);
    forget_branch(path)?;
    remove_database(path, "readers.db")?;
    quarantine.preserve(path, VOTES_FILE)?;
    remove_database(path, VOTES_FILE)?;
    drop(VoteStore::create(path, &network, blocks.kept_height)?);
    draft.replace(path, &quarantine)
}

fn copy_block(old: &Store, chain: &mut Chain, height: u64) -> Result<()> {
    let block = old.block(height)?.ok_or_else(|| unreadable(height))?;
    let records = old.block_records(&block_row(old, height)?)?;
    let candidates: Vec<Candidate> = records.into_iter().map(Candidate::parse).collect();
    let Ok(prepared) = chain.validate_block(&block.header, &candidates)? else {
        return Err(unreadable(height));
    };
    chain.commit(prepared, block.certificate.as_ref())?;
    chain.recent_changes.clear();
    Ok(())
}

fn fill_outbox(old: &Chain, store: &Store, kept_height: u64) -> Result<()> {
    store.begin()?;
    for height in kept_height + 1..=old.height() {
        for record in old.store.block_records(&block_row(&old.store, height)?)? {
            store.save_pending(&record)?;
        }
    }
    for record in old.store.pending_records()? {
        store.save_pending(&record)?;
    }
    for one in old.store.rejected_records()? {
        store.save_rejected(&one.record, &one.violation, one.at)?;
    }
    store.commit()
}
