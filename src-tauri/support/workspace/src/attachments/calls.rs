//! The calls of `attachments`.

use super::attach;
use super::types::{AttachedFile, DocumentsPage};
use crate::calls;
use crate::open_ledger::Workspace;
use base::error::Result;
use base::replies::{Done, GeneratedFile};

calls!(
    /// Attach a file to a form; until the review only we can decrypt it.
    fn document_attach(
        workspace: &Workspace,
        /// Its file name.
        name: String,
        /// Media type, such as `application/pdf`; empty if unknown.
        media_type: String,
        /// The file, base64; at most 47 MiB.
        file: String,
    ) -> Result<AttachedFile> {
        attach::attach(workspace, &name, &media_type, &file)
    }

    /// Remove an attachment from a form.
    fn document_detach(
        workspace: &Workspace,
        /// From `AttachedFile`.
        id: String,
    ) -> Result<Done> {
        attach::detach(workspace, &id)
    }

    /// Documents attached to records: ours and those disclosed to us.
    fn documents(workspace: &Workspace) -> Result<DocumentsPage> {
        super::documents_page(workspace)
    }

    /// Decrypt a document and save it as a file; the key never leaves this process. The reply has no content.
    fn document_save(
        workspace: &Workspace,
        /// RecordId of the record it is attached to.
        record: String,
        /// From `DocumentLine`.
        place: String,
        /// Absolute path of the target folder or file; none: the user's downloads. Never overwrites a file.
        to: Option<String>,
    ) -> Result<GeneratedFile> {
        super::save(workspace, &record, &place, to.as_deref())
    }
);
