//! The shop of a consumer's order, which may have to be created first.

use base::error::Result;
use ledger::Subject;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, Shop};
use workspace::query::pending::PendingView;
use workspace::records::details::Change;

pub(in crate::files) struct ImportShop {
    pub(in crate::files) partner: Subject,
    /// The records that create the shop; empty if it exists.
    pub(in crate::files) creation: Vec<Change>,
    pub(in crate::files) details: Shop,
}

impl ImportShop {
    /// The shop's order with this number, if it is already stored.
    pub(in crate::files) fn stored(&self, pending: &PendingView<'_>, number: &str) -> Result<Option<ConsumerOrder>> {
        // A number that no order can have is refused when it is entered.
        match consumers::order_subject(pending.workspace, &self.details, number) {
            Ok(order) => consumers::read(pending, &order),
            Err(_) => Ok(None),
        }
    }
}
