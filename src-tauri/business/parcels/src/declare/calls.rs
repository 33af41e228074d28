//! The calls of `declare`.

use super::status::ParcelCustomsStatus;
use super::types::{
    ParcelBorder, ParcelCustomsValue, ParcelDeclarations, ParcelDeclareMode, ParcelDeclared, ParcelWritten,
};
use base::error::Result;
use base::replies::Done;
use formats::day::Day;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::records::details;

calls!(
    /// What declaring parcels would do: the details that they need, and the exceptions.
    fn parcels_declare_preview(
        workspace: &Workspace,
        /// Consumers' orders; null for all that are under way and undeclared.
        orders: Option<Vec<Subject>>,
        /// What becomes of those that are declared already.
        mode: ParcelDeclareMode,
    ) -> Result<ParcelDeclarations> {
        super::preview(workspace, orders.as_deref(), mode)
    }

    /// Write the 9610 messages and EU files of parcels. They stay undeclared until `parcels-declare-saved`.
    fn parcels_declare(
        workspace: &Workspace,
        /// Consumers' orders; null for all that are under way and undeclared.
        orders: Option<Vec<Subject>>,
        /// What becomes of those that are declared already.
        mode: ParcelDeclareMode,
        /// Whether the files come in one ZIP archive.
        archive: bool,
        /// The day on which the parcels leave China; required for 9610 lists.
        #[ts(optional)]
        export_day: Option<Day>,
    ) -> Result<ParcelDeclarations> {
        super::declare(workspace, orders.as_deref(), mode, archive, export_day)
    }

    /// Note parcels as declared, once their files are saved. After a failure it can be repeated.
    fn parcels_declare_saved(
        workspace: &Workspace,
        /// From the reply of `parcels-declare`.
        written: Vec<ParcelWritten>,
    ) -> Result<Done> {
        super::declared::note_saved(workspace, &written).map(|()| Done {})
    }

    /// Remember details for the declarations of parcels. The preview reports wrong ones.
    fn parcels_customs_save(
        workspace: &Workspace,
        /// The entries that change.
        entries: Vec<ParcelCustomsValue>,
    ) -> Result<Done> {
        super::entries::save(workspace, entries).map(|()| Done {})
    }

    /// Leave open declarations of parcels to the carrier or a broker, or open them again.
    fn parcels_customs_mark(
        workspace: &Workspace,
        /// Consumers' orders.
        orders: Vec<Subject>,
        /// Which declaration; null for both.
        border: Option<ParcelBorder>,
        /// Whether somebody else declares; false opens them again.
        elsewhere: bool,
    ) -> Result<Done> {
        super::declared::mark(workspace, &orders, border, elsewhere).map(|()| Done {})
    }

    /// What was declared for each of these parcels, and what is open.
    fn parcels_customs_status(
        workspace: &Workspace,
        /// Up to 500 consumers' orders.
        orders: Vec<Subject>,
    ) -> Result<Vec<ParcelCustomsStatus>> {
        super::status::of_orders(workspace, &orders)
    }

    /// Correct the country that parcels are sent from, which decides what declarations they need.
    fn parcels_sent_from(
        workspace: &Workspace,
        /// Consumers' orders.
        orders: Vec<Subject>,
        /// ISO 3166-1 alpha-2; null takes a correction back.
        country: Option<String>,
    ) -> Result<Done> {
        super::declared::set_sent_from(workspace, &orders, country).map(|()| Done {})
    }

    /// The declarations of a parcel.
    fn parcel_declared(
        workspace: &Workspace,
        /// A consumer's order.
        order: Subject,
    ) -> Result<ParcelDeclared> {
        Ok(details::read(workspace, &order)?.unwrap_or_default())
    }
);
