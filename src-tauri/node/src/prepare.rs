//! Creates or converts ledgers without opening them.

use crate::driver::Driver;
use crate::error::NodeError;
use crate::folder::DataFolder;
use crate::node::Node;
use ledger::Genesis;

impl Node {
    /// Creates a ledger in a folder that has none, to be opened later, as for a validator whose peers are not running
    /// yet.
    ///
    /// # Errors
    /// [`NodeError::LedgerExists`], or it cannot be written.
    pub fn prepare(folder: &DataFolder, genesis: &Genesis) -> Result<(), NodeError> {
        Driver::create(folder.path(), genesis)
    }

    /// Creates a light node's ledger in a folder that has none, starting from `trusted`, to be opened later.
    ///
    /// # Errors
    /// [`NodeError::LedgerExists`], or it cannot be written.
    pub fn prepare_light(folder: &DataFolder, trusted: &ledger::Trusted) -> Result<(), NodeError> {
        crate::light::LightClient::create(folder.path(), trusted)
    }

    /// Converts the folder to a full node, which fetches all blocks from the first; the outbox is preserved. With a
    /// `fresh` vote key, which has never signed, it votes as soon as it is in the set.
    ///
    /// # Errors
    /// If it cannot be read or written.
    pub fn convert_to_full_node(folder: &DataFolder, fresh: bool) -> Result<(), NodeError> {
        if fresh {
            // First, so that a crash in between does not leave a fresh key that is taken for a used one.
            Driver::create_vote_log(folder.path())?;
        }
        crate::light::convert_to_full_node(folder.path())
    }
}
