//! The calls of `papers`.

use super::issued::Wanted;
use super::letterhead;
use super::types::{LetterheadSettings, PaperOptions, PaperSet};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::SignResult;

calls!(
    /// List the documents of an order, invoice or shipment, and what they lack.
    fn paper_options(
        workspace: &Workspace,
        /// The subject.
        subject: Subject,
    ) -> Result<PaperOptions> {
        super::options::options(workspace, &subject)
    }

    /// The language that a statement for a party or partner is proposed in.
    fn partner_language(
        workspace: &Workspace,
        /// Its subject.
        partner: Subject,
    ) -> Result<String> {
        let partner = crate::billing::query::firm::firm_of(&partner)?;
        super::language::for_partner(workspace, &partner)
    }

    /// Make all documents of a shipment, with its shared attachments, as one ZIP file.
    fn paper_set(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// As for `paper`; none: the language last used for this customer, or else the order's or the two countries'.
        #[ts(optional)]
        language: Option<String>,
        /// `next`, `draft`, `issued` or none, as for `paper`.
        #[ts(optional)]
        revision: Option<String>,
        /// Issues nothing if there are warnings.
        #[ts(optional)]
        ask_first: Option<bool>,
    ) -> Result<PaperSet> {
        let wanted = Wanted::parse(revision.as_deref());
        super::set::whole_set(
            workspace,
            &shipment,
            language.as_deref(),
            wanted,
            ask_first == Some(true),
        )
    }

    /// Our logo, stamp, signature and standard texts.
    fn letterhead(workspace: &Workspace) -> Result<LetterheadSettings> {
        letterhead::read(workspace)
    }

    /// Sign a new letterhead.
    fn letterhead_save(
        workspace: &Workspace,
        /// All of it.
        letterhead: LetterheadSettings,
    ) -> Result<SignResult> {
        letterhead::save(workspace, &letterhead)
    }
);
