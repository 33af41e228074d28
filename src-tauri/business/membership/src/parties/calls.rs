//! The calls of `parties`.

use super::duplicates::{self, SimilarPartner};
use super::types::{CreatedKit, KeysPage, KitTestResult, NextKey};
use super::{kit, mandates};
use base::convert::parse_language;
use base::error::Result;
use systems::shared::goods::LocalText;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Up to five of our partners that may be the same firm, those with the same identifier first.
    fn similar_partners(
        workspace: &Workspace,
        /// The firm's name.
        name: LocalText,
        /// Its VAT number and other identifiers.
        identifiers: Vec<String>,
        /// Its own subject, if it is stored.
        #[ts(optional)]
        except: Option<String>,
    ) -> Result<Vec<SimilarPartner>> {
        duplicates::similar(workspace, &name, &identifiers, except.as_deref())
    }

    /// The keys of our firm.
    fn keys(workspace: &Workspace) -> Result<KeysPage> {
        mandates::keys_page(workspace)
    }

    /// Create a recovery kit and write its recovery sheet, the only copy of the secret.
    fn kit_make(
        workspace: &Workspace,
        /// Folder to write to, or the file itself, an absolute path; none: the user's downloads.
        to: Option<String>,
        /// Language of the page: `en`, `zh`, `de`.
        language: String,
    ) -> Result<CreatedKit> {
        let language = parse_language(&language)?;
        kit::create(workspace, to.as_deref(), language)
    }

    /// Check a recovery phrase against our kit; only a tested kit counts as usable.
    fn kit_try(
        workspace: &Workspace,
        /// The 24 words, or the text of the QR code.
        words: String,
    ) -> Result<KitTestResult> {
        kit::test_phrase(workspace, &words)
    }

    /// Delete the recovery sheet files that were written.
    fn kit_forget(workspace: &Workspace) -> Result<KeysPage> {
        kit::delete_sheets(workspace)
    }

    /// A local key to replace the root key, for a record to review and sign.
    fn next_root(workspace: &Workspace) -> Result<NextKey> {
        mandates::next_root_key(workspace)
    }
);
