//! The calls of `filings`.

use super::types::{CustomsRulesPart, FilingData, FilingFormat};
use crate::cases::types::{CustomsRules, FilingInput};
use base::error::Result;
use base::replies::GeneratedFile;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// What a declaration to the EU lacks for its data set and for the entry summary.
    fn filing_data(
        workspace: &Workspace,
        /// A declaration that is being typed.
        #[ts(optional)]
        typed: Option<Box<FilingInput>>,
        /// Or a filing.
        #[ts(optional)]
        filing: Option<Subject>,
    ) -> Result<FilingData> {
        super::data(workspace, typed.as_deref(), filing.as_ref())
    }

    /// A file of a declaration to the EU.
    fn filing_file(
        workspace: &Workspace,
        /// The filing.
        filing: Subject,
        /// The file format.
        format: FilingFormat,
        /// The language of a sheet: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::file(workspace, &filing, format, &language)
    }

    /// Replace the rule pack or the duty rates.
    fn customs_rules_change(
        workspace: &Workspace,
        /// Which of them.
        part: CustomsRulesPart,
        /// The file; null restores what is built in.
        file: Option<String>,
    ) -> Result<CustomsRules> {
        super::change_rules(workspace, part, file.as_deref())
    }

    /// The rule pack or the duty rates as a file.
    fn customs_rules_file(
        workspace: &Workspace,
        /// Which of them.
        part: CustomsRulesPart,
        /// The language of the headers: `en`, `zh` or `de`.
        language: String,
    ) -> Result<GeneratedFile> {
        super::rules_file(workspace, part, &language)
    }
);
