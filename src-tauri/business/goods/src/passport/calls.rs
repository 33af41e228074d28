//! The calls of `passport`.

use super::export;
use super::types::{
    PassportContent, PassportPermissions, PassportSite, PassportSiteRequest, PassportStatus, PassportTranslations,
};
use super::{content, journey, partners, responsible, translations, witnesses};
use base::error::Result;
use base::replies::GeneratedFile;
use std::collections::BTreeMap;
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

    /// What we allow a partner or member about passports.
    fn passport_partner(
        workspace: &Workspace,
        /// The firm.
        firm: PartyRef,
    ) -> Result<PassportPermissions> {
        partners::Permissions::read(workspace)?.of(workspace, &firm)
    }

    /// Sign that. Statements then follow the ordinary work, and are withdrawn with the consent.
    fn passport_partner_save(
        workspace: &Workspace,
        /// The firm.
        firm: PartyRef,
        /// The choices that change.
        permissions: PassportPermissions,
    ) -> Result<SignResult> {
        let signed = partners::save(workspace, &firm, permissions)?;
        witnesses::publish_outdated(workspace).map(|()| signed)
    }

    /// Our texts in a passport, their translations, and which of them stay untranslated.
    fn passport_translations(
        workspace: &Workspace,
        /// A product, lot or item.
        subject: String,
    ) -> Result<PassportTranslations> {
        translations::read(workspace, &subject)
    }

    /// Sign translations for the passports of a product and all its lots.
    fn passport_translate(
        workspace: &Workspace,
        /// The product, or a lot or item of it.
        subject: String,
        /// An ISO 639 code, such as `sv`.
        language: String,
        /// By the ids of the texts. An empty one is removed.
        texts: BTreeMap<String, String>,
    ) -> Result<SignResult> {
        translations::save(workspace, &subject, &language, texts)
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
        export::publish(workspace, &request)
    }
);
