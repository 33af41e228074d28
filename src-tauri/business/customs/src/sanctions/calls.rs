//! The calls of `sanctions`.

use super::lists;
use super::types::{SanctionsList, SanctionsScreening};
use base::error::Result;
use base::replies::{Done, GeneratedFile};
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::ListFormat;

calls!(
    /// Import a sanctions list, or replace the one with its name.
    fn sanctions_import(
        workspace: &Workspace,
        /// The file's name.
        file: String,
        /// Its content, base64.
        content: String,
        /// The list's name; null for its publisher's, or that of the file.
        list: Option<String>,
        /// Its day if the file states none, `YYYY-MM-DD`; null for today.
        date: Option<String>,
    ) -> Result<SanctionsList> {
        lists::import(workspace, &file, &content, list.as_deref(), date.as_deref())
    }

    /// Remove a sanctions list.
    fn sanctions_remove(
        workspace: &Workspace,
        /// Its name.
        list: String,
    ) -> Result<Vec<SanctionsList>> {
        lists::remove(workspace, &list)
    }

    /// Screen names, else the firms of a subject, else all partners and documents.
    fn sanctions_screen(
        workspace: &Workspace,
        /// Any names.
        names: Option<Vec<String>>,
        /// A party, partner, order, shipment, declaration, loan or financing.
        subject: Option<Subject>,
    ) -> Result<SanctionsScreening> {
        super::screen(workspace, names.as_deref(), subject)
    }

    /// Clear a false hit, or open it again.
    fn sanctions_clear(
        workspace: &Workspace,
        /// The hit's id.
        hit: String,
        /// Why it is somebody else; null opens it again.
        note: Option<String>,
    ) -> Result<Done> {
        super::clear(workspace, &hit, note.as_deref())
    }

    /// The hits of all partners as a file.
    fn sanctions_export(
        workspace: &Workspace,
        /// The type of file.
        format: ListFormat,
        /// `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::export(workspace, format, &language)
    }
);
