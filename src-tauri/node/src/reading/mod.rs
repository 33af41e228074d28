//! Need-to-know reading (protocol section 23): applies `systems::access` to a stored ledger, and defines what a
//! validator tells a light node about the subjects and records that it does not serve.

mod block_trees;
mod entry;
mod entry_table;
mod gate;
mod index;
mod notices;
mod offer_states;
mod recent;
mod schema;
mod search;
mod segment;
mod stakes;
mod terms;
#[cfg(test)]
mod tests;

pub use block_trees::BlockTrees;
pub use gate::Gate;
pub use index::ReaderIndex;
pub use notices::{MAX_REFUSED, ReaderPage, ReadingNotices, RefusedRecord, Standing, WithheldSubject};
pub use recent::FactBatch;
pub use terms::RecordFilter;
