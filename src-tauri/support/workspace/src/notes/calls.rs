//! The calls of `notes`.

use super::types::NotesPage;
use crate::calls;
use crate::open_ledger::Workspace;
use crate::signing::types::SignResult;
use base::error::Result;
use ledger::Subject;

calls!(
    /// The notes and files on a subject.
    fn notes(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
    ) -> Result<NotesPage> {
        super::page(workspace, &subject)
    }

    /// Sign a note on a subject.
    fn note_add(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
        /// At most 4,000 characters; may be empty if files are attached.
        text: String,
        /// Ids of attached files, at most 8.
        attached: Vec<String>,
        /// Whether the subject's other parties read it too.
        shared: bool,
    ) -> Result<SignResult> {
        super::add(workspace, &subject, &text, attached, shared)
    }

    /// Share one of our notes with the subject's present parties.
    fn note_share(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
        /// From `NoteLine`.
        note: String,
    ) -> Result<SignResult> {
        super::share(workspace, &subject, &note)
    }

    /// Take one of our notes off its subject.
    fn note_remove(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
        /// From `NoteLine`.
        note: String,
    ) -> Result<SignResult> {
        super::remove(workspace, &subject, &note)
    }
);
