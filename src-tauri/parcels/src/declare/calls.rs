//! The calls of `declare`.

use super::types::{ParcelBorder, ParcelCustomsValue, ParcelDeclarations, ParcelDeclareMode, ParcelDeclared};
use base::convert::parse_subject;
use base::error::Result;
use base::replies::{Done, GeneratedFile};
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::records::details;

calls!(
    /// What declaring parcels would do: the details that they need, and the exceptions.
    fn parcels_declare_preview(
        workspace: &Workspace,
        /// Consumers' orders; null for all that are shipped and undeclared.
        orders: Option<Vec<String>>,
        /// What becomes of those that are declared already.
        mode: ParcelDeclareMode,
    ) -> Result<ParcelDeclarations> {
        super::preview(workspace, orders.as_deref(), mode)
    }

    /// Write the 9610 messages and H7 files of parcels, and note them as declared.
    fn parcels_declare(
        workspace: &Workspace,
        /// Consumers' orders; null for all that are shipped and undeclared.
        orders: Option<Vec<String>>,
        /// What becomes of those that are declared already.
        mode: ParcelDeclareMode,
        /// Whether the files come in one ZIP archive.
        archive: bool,
    ) -> Result<ParcelDeclarations> {
        super::declare(workspace, orders.as_deref(), mode, archive)
    }

    /// Remember details for the declarations of parcels. The preview reports wrong ones.
    fn parcels_customs_save(
        workspace: &Workspace,
        /// The entries that change.
        entries: Vec<ParcelCustomsValue>,
    ) -> Result<Done> {
        super::entries::save(workspace, entries).map(|()| Done {})
    }

    /// Leave open declarations of parcels to the carrier or a broker, with a sheet for them, or open them again.
    fn parcels_customs_mark(
        workspace: &Workspace,
        /// Consumers' orders.
        orders: Vec<String>,
        /// Which declaration; null for both.
        border: Option<ParcelBorder>,
        /// Whether somebody else declares; false opens them again.
        elsewhere: bool,
    ) -> Result<Vec<GeneratedFile>> {
        super::mark(workspace, &orders, border, elsewhere)
    }

    /// The declarations of a parcel.
    fn parcel_declared(
        workspace: &Workspace,
        /// A consumer's order.
        order: String,
    ) -> Result<ParcelDeclared> {
        Ok(details::read(workspace, &parse_subject(&order)?)?.unwrap_or_default())
    }
);
