//! The calls that draft and check declarations, settle their differences and concerns, and exchange customs files.

use super::types::{
    AssumedGoods, CebExport, CertificateFiles, CustomsCase, CustomsReceiptFile, CustomsReceiptsRead, CustomsRules,
    FilingDocuments, FilingDraft, FilingInput, FilingReceipts, UnsettledConcerns,
};
use super::{case, ceb, certificate_files, concerns, documents, draft, filings, outdated, receipts, rule_files};
use crate::data_sets::types::CustomsReceipt;
use crate::messages::ceb::Particulars;
use base::error::Result;
use base::replies::Done;
use ledger::Subject;
use systems::customs::records::Regime;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// Prefill a customs declaration from a shipment's records.
    fn filing_draft(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// The customs regime; none: the best fit.
        regime: Option<Regime>,
        /// What the shipment holds, in place of the draft's `assumed`.
        #[ts(optional)]
        goods: Option<Vec<AssumedGoods>>,
    ) -> Result<FilingDraft> {
        draft::draft_declaration(workspace, &shipment, regime, goods.as_deref())
    }

    /// Trade documents and risk findings for a draft declaration, for a filing, or else for all filings that await our
    /// decision.
    fn customs_check(
        workspace: &Workspace,
        /// The draft declaration.
        typed: Option<Box<FilingInput>>,
        /// A filing.
        filing: Option<Subject>,
    ) -> Result<Vec<CustomsCase>> {
        case::check(workspace, typed.as_deref(), filing.as_ref())
    }

    /// Note that what no longer agrees in our filing is settled with customs, which takes it off Home.
    fn filing_settle(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
    ) -> Result<SignResult> {
        outdated::settle(workspace, &filing)
    }

    /// Whether Home shows concerns about a filing's goods.
    fn filing_concerns(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
    ) -> Result<UnsettledConcerns> {
        concerns::count_alike(workspace, &filing).map(|filings| UnsettledConcerns { filings })
    }

    /// Note that these concerns are dealt with, which takes them off Home and closes a released case again.
    fn filing_concerns_settle(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
        /// Also in all other filings that have just the same concerns.
        #[ts(optional)]
        alike: Option<bool>,
    ) -> Result<Done> {
        concerns::settle(workspace, &filing, alike == Some(true))
    }

    /// The files and answers of a customs case.
    fn filing_documents(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
    ) -> Result<FilingDocuments> {
        documents::of_filing(workspace, &filings::find_filing(workspace, &filing)?)
    }

    /// The files of a consignment's valid certificates.
    fn certificate_files(
        workspace: &Workspace,
        /// A shipment, or our filing.
        subject: Subject,
    ) -> Result<CertificateFiles> {
        certificate_files::list(workspace, &subject)
    }

    /// Send those files to the shipment's other parties, or to the filing's authority.
    fn certificate_files_send(
        workspace: &Workspace,
        /// A shipment, or our filing.
        subject: Subject,
        /// The ids of the internal scans to send too; none by default.
        scans: Option<Vec<String>>,
    ) -> Result<Done> {
        certificate_files::send(workspace, &subject, &scans.unwrap_or_default())
    }

    /// Messages of a filing for China's customs client.
    fn ceb_export(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
        /// Details that only that client needs; none: the last ones used.
        particulars: Option<Box<Particulars>>,
    ) -> Result<CebExport> {
        ceb::export(workspace, &filing, particulars.map(|given| *given))
    }

    /// The receipts of China's system for a filing, or for a consumer's order.
    fn customs_receipts(
        workspace: &Workspace,
        /// The filing.
        filing: String,
        /// Take its rejections and holds off Home.
        #[ts(optional)]
        handled: Option<bool>,
        /// Forget this receipt, which was read by mistake.
        #[ts(optional)]
        remove: Option<CustomsReceipt>,
    ) -> Result<FilingReceipts> {
        receipts::of_filing(workspace, &filing, handled == Some(true), remove.as_ref())
    }

    /// Read receipts of China's system, and keep those of our filings and parcels.
    fn customs_receipts_import(
        workspace: &Workspace,
        /// The files.
        files: Vec<CustomsReceiptFile>,
    ) -> Result<CustomsReceiptsRead> {
        receipts::import(workspace, &files)
    }

    /// The dates of the customs rules and duty rates in use.
    fn customs_rules(workspace: &Workspace) -> Result<CustomsRules> {
        rule_files::status(workspace)
    }
);
