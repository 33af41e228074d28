//! The calls of `booking`.

use super::types::{BookingTemplate, ParcelBooking};
use super::{sheet, templates};
use base::convert::decode_base64;
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::local::settings;
use workspace::open_ledger::Workspace;

calls!(
    /// The sheet that books shipped parcels with a carrier.
    fn parcels_booking(
        workspace: &Workspace,
        /// The orders.
        orders: Vec<Subject>,
        /// The name of a saved template; without it, the standard sheet.
        #[ts(optional)]
        template: Option<String>,
        /// Also the parcels that have a tracking number, or whose address has changed since shipping.
        #[ts(optional)]
        force: Option<bool>,
    ) -> Result<ParcelBooking> {
        let template = match template {
            Some(name) => templates::named(workspace, &name)?,
            None => templates::standard(settings::language(&workspace.local_store)?),
        };
        sheet::write(workspace, &orders, &template, force == Some(true))
    }

    /// The firm's booking templates, by name.
    fn booking_templates(workspace: &Workspace) -> Result<Vec<BookingTemplate>> {
        templates::all(workspace)
    }

    /// Propose the meaning of the columns in a carrier's template. Nothing is saved.
    fn booking_template_read(
        workspace: &Workspace,
        /// The template's name. A saved one of this name passes on its settings.
        name: String,
        /// A workbook or CSV file, base64.
        content: String,
        /// The row of the first parcel, from 2; without it, the one below the headers.
        #[ts(optional)]
        first_row: Option<u32>,
    ) -> Result<BookingTemplate> {
        let proposed = templates::propose(&name, &decode_base64(&content, "content")?, first_row)?;
        templates::with_saved_settings(workspace, proposed)
    }

    /// The first row that a template gives for a parcel.
    fn booking_template_sample(
        workspace: &Workspace,
        /// It need not be saved.
        template: BookingTemplate,
        /// The order.
        order: Subject,
    ) -> Result<Vec<String>> {
        sheet::sample(workspace, &order, &template)
    }

    /// Save a booking template for all the firm's computers.
    fn booking_template_save(
        workspace: &Workspace,
        /// It replaces one of the same name.
        template: BookingTemplate,
    ) -> Result<BookingTemplate> {
        templates::save(workspace, template)
    }

    /// Remove a booking template.
    fn booking_template_remove(
        workspace: &Workspace,
        /// Its name.
        name: String,
    ) -> Result<()> {
        templates::remove(workspace, &name)
    }
);
