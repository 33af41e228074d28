//! The calls of `files`.

use super::readings::{answers, known};
use super::template;
use super::types::readings::{KnownReadings, ReadingChoice};
use super::types::{CorrectedCell, ImportOptions, ImportPreview, ImportProgress, RememberedAnswers};
use base::error::Result;
use base::i18n::Language;
use base::replies::{Done, GeneratedFile};
use formats::table::Mapping;
use std::sync::Arc;
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Preview an import: detect the file's type and columns, and whether it was imported before.
    fn import_preview(
        host: &dyn Host,
        /// File name.
        name: String,
        /// The file, base64.
        file: String,
        /// `epcis`, `events`, or a type of sheet that `import-template` takes; none: guess.
        r#as: Option<String>,
        /// Column → field; none: remembered or guessed.
        mapping: Option<Mapping>,
        /// Overrides for format detection.
        #[ts(optional)]
        options: Option<ImportOptions>,
        /// Stands for the option `confirmed_only`, and for `strict` when the import starts.
        #[ts(optional)]
        strict: Option<bool>,
    ) -> Result<ImportPreview> {
        let mut options = options.unwrap_or_default();
        if strict == Some(true) {
            options.confirmed_only = Some(true);
            options.is_all_or_nothing = true;
        }
        super::jobs::preview::preview(
            &*host.workspace()?,
            host.local_store(),
            name,
            file,
            r#as.as_deref(),
            mapping,
            options,
        )
    }

    /// An empty workbook for `shipments` or `products`, with headers in `language`.
    fn import_template(
        _host: &dyn Host,
        /// `shipments`, `products`, `partners`, `lots`, `orders`, `packing` or `invoices`.
        r#as: String,
        /// `en`, `zh`, `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        template::template_file(&r#as, &language)
    }

    /// Start a previewed import in the background. Fails while one of the preview's `questions` is open.
    fn import_start(
        workspace: &Arc<Workspace>,
        /// From `ImportPreview`.
        import: String,
        /// Mapping to use and remember.
        mapping: Option<Mapping>,
        /// Cells corrected by hand before signing.
        mended: Vec<CorrectedCell>,
        /// Sign all or nothing: fail while a row is refused or a question is open.
        #[ts(optional)]
        strict: Option<bool>,
    ) -> Result<ImportProgress> {
        super::jobs::control::start(workspace, &import, mapping, mended, strict == Some(true))
    }

    /// The answers that imports remember.
    fn import_answers(
        workspace: &Workspace,
        /// Only those that contain this text.
        text: String,
        /// Answers to skip.
        offset: u32,
        /// Answers to return.
        limit: u32,
        /// `en`, `zh`, `de`.
        language: String,
    ) -> Result<RememberedAnswers> {
        answers::list(
            &workspace.local_store,
            &text,
            offset,
            limit,
            Language::from_locale(&language),
        )
    }

    /// Forget an answer or a confirmed reading, so that the next import asks again.
    fn import_answer_forget(
        workspace: &Workspace,
        /// Of its question, or from `import-readings`.
        id: String,
    ) -> Result<Done> {
        answers::forget(&workspace.local_store, &id).map(|()| Done {})
    }

    /// The readings of columns and statuses that the firm has confirmed, and the new ones of feeds.
    fn import_readings(
        workspace: &Workspace,
        /// Only those that contain this text.
        text: String,
        /// Only those that nobody has confirmed.
        only_new: bool,
        /// Readings to skip.
        offset: u32,
        /// Readings to return.
        limit: u32,
        /// `en`, `zh`, `de`.
        language: String,
    ) -> Result<KnownReadings> {
        let language = Language::from_locale(&language);
        known::list(&workspace.local_store, &text, only_new, offset, limit, language)
    }

    /// Confirm or change readings for the whole firm. What is signed stays as it is.
    fn import_readings_confirm(
        workspace: &Workspace,
        /// Each with the meaning that it has from now on.
        readings: Vec<ReadingChoice>,
    ) -> Result<Done> {
        known::confirm(workspace, &readings).map(|()| Done {})
    }

    /// The progress of an import.
    fn import_progress(
        workspace: &Workspace,
        /// The import's id.
        import: String,
    ) -> Result<ImportProgress> {
        super::jobs::control::progress(workspace, &import)
    }

    /// Cancel an import without leaving a partial batch.
    fn import_cancel(
        workspace: &Workspace,
        /// The import's id.
        import: String,
    ) -> Result<ImportProgress> {
        super::jobs::control::cancel(workspace, &import)
    }
);
