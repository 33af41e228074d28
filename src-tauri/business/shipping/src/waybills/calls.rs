//! The calls of `waybills`.

use super::live_page::{self, TrackingLink};
use super::types::{SsccSettings, StatusReportRequest, TransportFile, TransportOptions, TransportPaperRequest};
use super::{sscc, status};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// The address at which a customer without Sealroad follows a shipment; null if it has none.
    fn tracking_link(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<Option<TrackingLink>> {
        live_page::read(workspace, &shipment)
    }

    /// Keep the status report of a shipment on the connected website, or take it off.
    fn tracking_link_set(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// The language of the page: `en`, `zh` or `de`. Without it, the link ends.
        #[ts(optional)]
        language: Option<String>,
    ) -> Result<()> {
        live_page::set(workspace, &shipment, language)
    }

    /// Make one file with a transport document for each of some shipments. Labels get SSCCs.
    fn transport_paper(
        workspace: &Workspace,
        #[serde(flatten)] request: TransportPaperRequest,
    ) -> Result<TransportFile> {
        super::print(workspace, &request)
    }

    /// List the transport documents of a shipment.
    fn transport_options(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<TransportOptions> {
        super::options(workspace, &shipment)
    }

    /// The names of the customers for whom there may be a status report.
    fn report_customers(workspace: &Workspace) -> Result<Vec<String>> {
        status::customers(workspace)
    }

    /// Make the status report for one customer.
    fn status_report(workspace: &Workspace, #[serde(flatten)] request: StatusReportRequest) -> Result<GeneratedFile> {
        status::report(workspace, &request)
    }

    /// How this computer numbers SSCCs.
    fn sscc_settings(workspace: &Workspace) -> Result<SsccSettings> {
        sscc::settings(workspace)
    }

    /// Change that.
    fn sscc_save(
        workspace: &Workspace,
        /// The new settings.
        settings: SsccSettings,
        /// Continue the numbers of an extension digit that another computer has used, which then issues no more.
        #[ts(optional)]
        take_over: Option<bool>,
    ) -> Result<SsccSettings> {
        sscc::save(workspace, settings, take_over == Some(true))
    }
);
