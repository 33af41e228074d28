//! The calls of `passport`.

use super::types::{PassportContent, PassportSite, PassportSiteRequest, PassportStatus};
use super::{content, journey, responsible, site};
use base::error::Result;
use base::replies::GeneratedFile;
use systems::shared::goods::PartyRef;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// The passport of one of our products or lots.
    fn passport(
        workspace: &Workspace,
        /// The product or lot.
        subject: String,
    ) -> Result<PassportStatus> {
        super::status(workspace, &subject)
    }

    /// Sign what a product's passport says.
    fn passport_save(
        workspace: &Workspace,
        /// The product.
        product: String,
        /// All of it.
        content: PassportContent,
        /// A new picture, base64, or empty to remove it. None: keep it.
        picture: Option<String>,
    ) -> Result<SignResult> {
        content::save(workspace, &product, &content, picture)
    }

    /// Name the buyer that is the responsible person for a product. Its recall is then published without waiting.
    fn passport_responsible(
        workspace: &Workspace,
        /// The product.
        product: String,
        /// A member or partner. None: nobody.
        firm: Option<PartyRef>,
    ) -> Result<SignResult> {
        responsible::save(workspace, &product, firm)
    }

    /// Sign whose routes a lot's passport shows.
    fn passport_journey(
        workspace: &Workspace,
        /// The lot.
        lot: String,
        /// Shipments of it.
        shipments: Vec<String>,
    ) -> Result<SignResult> {
        journey::choose(workspace, &lot, &shipments)
    }

    /// A passport as one HTML file.
    fn passport_file(
        workspace: &Workspace,
        /// A product, lot or item.
        subject: String,
        /// One serial number of the lot.
        serial: Option<String>,
    ) -> Result<GeneratedFile> {
        super::file(workspace, &subject, serial.as_deref())
    }

    /// Write passports as a static site.
    fn passport_publish(workspace: &Workspace, #[serde(flatten)] request: PassportSiteRequest) -> Result<PassportSite> {
        site::publish(workspace, &request)
    }
);
