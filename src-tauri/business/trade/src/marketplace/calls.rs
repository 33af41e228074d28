//! The calls of `marketplace`.

use super::pictures;
use super::types::{PictureReply, StoredPicture};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// Dismiss the reminder to invoice an order, until its next delivery or invoice; signs at once.
    fn invoice_reminder_dismiss(
        workspace: &Workspace,
        /// The order.
        order: ledger::Subject,
    ) -> Result<SignResult> {
        super::unbilled::dismiss(workspace, &order)
    }

    /// Store a product picture for a listing that is being edited.
    fn picture_keep(
        workspace: &Workspace,
        /// JPEG, PNG or WebP, base64; at most 1 MiB.
        file: String,
    ) -> Result<StoredPicture> {
        pictures::store(workspace, &file)
    }

    /// Load a listing's picture, locally or from the seller's desktop.
    fn picture(
        workspace: &Workspace,
        /// Its SHA-256, as given in the listing.
        hash: String,
        /// did:key of the seller.
        seller: String,
    ) -> Result<PictureReply> {
        pictures::load(workspace, &hash, &seller)
    }
);
