//! The calls of `page`.

use super::gaps::{self, GapFinder};
use super::types::{ParcelPageStatus, ParcelSite, ParcelSiteStatus, PrintedCodes};
use super::{address, content, reminders, set_base_url, site};
use crate::after_sale;
use base::error::{ErrorCode, Result};
use goods::passport::printed::{Printed, set_served};
use goods::passport::types::PassportContact;
use goods::passport::website;
use ledger::Subject;
use trade::consumers;
use workspace::calls;
use workspace::open_ledger::Workspace;

fn page_status(workspace: &Workspace, order: &Subject) -> Result<ParcelPageStatus> {
    let pending = workspace.pending();
    let mut gaps = GapFinder::default();
    let order = consumers::require(&pending, order)?;
    let requests = after_sale::requests::read(&pending, &order.order)?;
    gaps.add(&order);
    Ok(ParcelPageStatus {
        url: address(workspace, &order.sale.page_token)?,
        is_outdated: site::is_manual(workspace)? && site::is_outdated(&pending, &order)?,
        gaps: gaps.finish(workspace)?,
        titles: order
            .sale
            .lines
            .iter()
            .map(|line| content::title(line).to_owned())
            .collect(),
        requests: requests.all,
        is_request_open: requests.is_open,
    })
}

calls!(
    /// The address of a consumer's page, what it lacks, and its return requests.
    fn parcel_page(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<ParcelPageStatus> {
        page_status(workspace, &order)
    }

    /// The data of a consumer's page as of now, as JSON text.
    fn parcel_page_preview(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<String> {
        let pending = workspace.pending();
        let mut data = content::current(&pending, &consumers::require(&pending, &order)?)?;
        // Only a served page can take return requests, so the preview of a static page shows none.
        if site::target(workspace)?.is_some() || website::on_labels(workspace)?.is_some() {
            data["returns"] = serde_json::Value::Null;
        }
        Ok(data.to_string())
    }

    /// Close the return request of an order without a return, or open it again.
    fn parcel_request_set(
        workspace: &Workspace,
        /// The order.
        order: Subject,
        /// Whether it still needs an answer.
        is_open: bool,
    ) -> Result<ParcelPageStatus> {
        after_sale::requests::set_open(workspace, &order, is_open)?;
        page_status(workspace, &order)
    }

    /// Name the responsible person in the EU in the passports of our products.
    fn parcels_responsible(
        workspace: &Workspace,
        /// The products.
        products: Vec<Subject>,
        /// All three members are required.
        responsible: PassportContact,
    ) -> Result<()> {
        gaps::set_responsible(workspace, &products, &responsible)
    }

    /// The labels and packing slips that were printed here without connected storage, and may lead nowhere.
    fn printed_codes(workspace: &Workspace) -> Result<PrintedCodes> {
        reminders::printed_codes(workspace, usize::MAX)
    }

    /// Stop reminding of the labels and packing slips that were printed so far.
    fn printed_codes_dismiss(workspace: &Workspace) -> Result<()> {
        Printed::Labels.dismiss(workspace)?;
        Printed::Slips.dismiss(workspace)
    }

    /// Where the consumers' pages are.
    fn parcels_site(workspace: &Workspace) -> Result<ParcelSiteStatus> {
        site::status(workspace)
    }

    /// Set the address of the firm's website, for packing slips and labels.
    fn parcels_site_save(
        workspace: &Workspace,
        /// The address.
        base_url: String,
        /// Whether `passport serve` answers there, so that Home no longer asks for static pages.
        #[ts(optional)]
        is_served: Option<bool>,
    ) -> Result<ParcelSiteStatus> {
        let url = set_base_url(workspace, &base_url)?;
        if let Some(is_served) = is_served {
            set_served(workspace, is_served.then_some(url.as_str()))?;
        }
        // A server makes each page on request, so the record of static pages would only cause false reminders.
        if is_served == Some(true) {
            site::forget(workspace)?;
        }
        site::status(workspace)
    }

    /// Write the consumers' pages that are missing or out of date as a static site.
    fn parcels_pages(
        workspace: &Workspace,
        /// The folder to write into, absolute. Without it the reply holds a ZIP archive.
        #[ts(optional)]
        out: Option<String>,
        /// The address of the site, which becomes the firm's.
        #[ts(optional)]
        base_url: Option<String>,
        /// Also write those that have not changed.
        #[ts(optional)]
        all: Option<bool>,
    ) -> Result<ParcelSite> {
        if workspace.is_locked() {
            return Err(ErrorCode::Locked.into());
        }
        if let Some(typed) = base_url {
            set_base_url(workspace, &typed)?;
        }
        // Writing static pages means that no server answers at this address.
        set_served(workspace, None)?;
        site::write(workspace, out.as_deref(), all == Some(true))
    }
);
