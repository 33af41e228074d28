//! The calls of `cases`.

use super::types::{RecallHoldings, RecallPage, RecallPaper, RecallReview, RecallSummary, RecallTemplate};
use super::{files, page, templates};
use base::error::Result;
use base::replies::GeneratedFile;
use goods::supply_chain::recalls::recall_types::{RecallProgress, RecallScope, RecallTerms};
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Review, SignResult};

calls!(
    /// The terms proposed for common risks.
    fn recall_templates(workspace: &Workspace) -> Result<Vec<RecallTemplate>> {
        templates::templates(workspace)
    }

    /// Decide that a buyer's recall of our goods is no reason for a recall of ours.
    fn recall_report_decline(
        workspace: &Workspace,
        /// From the entry `recall-by-buyer` on Home.
        id: String,
    ) -> Result<SignResult> {
        super::buyer_recalls::decline(workspace, &id)
    }

    /// The impact of a recall by holder, as its page will show it.
    fn recall_preview(
        workspace: &Workspace,
        /// The faulty goods.
        scope: RecallScope,
    ) -> Result<RecallHoldings> {
        page::preview(workspace, &scope)
    }

    /// The impact of a recall as a workbook.
    fn recall_list(
        workspace: &Workspace,
        /// The faulty goods.
        scope: RecallScope,
        /// `en`, `zh` or `de`.
        language: String,
        /// The id of the recall, to list the same holders as its page.
        #[ts(optional)]
        id: Option<String>,
    ) -> Result<GeneratedFile> {
        files::spreadsheet(workspace, &scope, id.as_deref(), &language)
    }

    /// Prepare a recall for `sign`, which also sends its notices.
    fn recall_review(
        workspace: &Workspace,
        /// The faulty goods.
        scope: RecallScope,
        /// What holders are told.
        terms: RecallTerms,
        /// The id of the supplier's notice that it acknowledges and passes on.
        #[ts(optional)]
        notice: Option<String>,
    ) -> Result<RecallReview> {
        super::review(workspace, &scope, &terms, notice.as_deref())
    }

    /// Prepare for `sign` the inclusion of more goods in a recall, which opens a closed one again.
    fn recall_extend(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
        /// The goods, such as the lots that its gaps name.
        subjects: Vec<Subject>,
    ) -> Result<RecallReview> {
        super::extension::review(workspace, &id, &subjects)
    }

    /// Sign that lots which a recall asks about do not hold its goods, so that they are picked again.
    fn recall_exclude(
        workspace: &Workspace,
        /// The id or number of the recall, or the id of a notice.
        id: String,
        /// Subjects of its gaps with the code `possibly-same-lot`.
        lots: Vec<String>,
        /// False takes that back.
        excluded: bool,
    ) -> Result<SignResult> {
        super::suspects::exclude(workspace, &id, &lots, excluded)
    }

    /// Our recalls and the notices to acknowledge, newest first.
    fn recall_cases(workspace: &Workspace) -> Result<Vec<RecallSummary>> {
        page::list(workspace)
    }

    /// A recall or notice with its holders.
    fn recall_case(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
    ) -> Result<RecallPage> {
        page::open(workspace, &id)
    }

    /// The letters, the notice for consumers or the report of a recall.
    fn recall_paper(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
        /// Which.
        paper: RecallPaper,
        /// For letters: only the one to this holder.
        #[ts(optional)]
        customer: Option<String>,
        /// `en`, `zh` or `de`; without it, each customer's for letters and otherwise English.
        #[ts(optional)]
        language: Option<String>,
    ) -> Result<GeneratedFile> {
        let choice = (customer.as_deref(), language.as_deref());
        files::paper(workspace, &id, paper, choice)
    }

    /// Replace what we have entered about a holder.
    fn recall_progress(
        workspace: &Workspace,
        /// The recall's id or number.
        id: String,
        /// A customer's id, or our own.
        holder: String,
        /// Its progress.
        progress: RecallProgress,
    ) -> Result<SignResult> {
        super::save_progress(workspace, &id, &holder, &progress)
    }

    /// Prepare the end of a recall for `sign`.
    fn recall_end(
        workspace: &Workspace,
        /// Its id or number.
        id: String,
        /// The cause and the measures taken, or why it was unfounded; 1–1,000 code points.
        note: String,
        /// True releases the goods; otherwise they stay recalled.
        withdrawn: bool,
    ) -> Result<Review> {
        super::review_end(workspace, &id, &note, withdrawn)
    }

    /// Let a shipment carry recalled goods, for disposal or as a return.
    fn recall_allow(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
        /// False blocks it again.
        allowed: bool,
    ) -> Result<SignResult> {
        super::allow_shipment(workspace, &shipment, allowed)
    }

    /// Sign that the goods of a supplier's notice may be picked, although we have not passed it on.
    fn recall_release(
        workspace: &Workspace,
        /// The id of the notice.
        notice: String,
        /// False blocks them again.
        released: bool,
    ) -> Result<SignResult> {
        super::blocked::release(workspace, &notice, released)
    }
);
