//! The calls of `credit`.

use super::types::{CreditPage, CreditReport, DepositModelPage};
use base::error::Result;
use systems::credit::deposit_model::{CurveParameter, Trade};
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// A firm's credit report, calculated from our records or, on a light desktop, by the validators
    /// with the firm's consent.
    fn credit(
        workspace: &Workspace,
        /// did:key of the firm, or an inquiry; for an inquiry the expected report is compared with the one received.
        about: String,
    ) -> Result<CreditPage> {
        super::credit_page(workspace, &about)
    }

    /// A report as it is displayed. One of the model `score-1` gets summaries and corrected reasons; its points stay.
    fn credit_reworded(
        _host: &dyn Host,
        /// From `credit`, or from the answer to an inquiry.
        report: Box<CreditReport>,
    ) -> Result<CreditReport> {
        Ok(report.reworded())
    }

    /// The deposit model: whether a party will perform, and which deposit makes performing pay.
    fn promise(
        _host: &dyn Host,
        /// The parameters of the trade.
        trade: Trade,
        /// The parameter that the curve varies.
        dragged: CurveParameter,
        /// Start of its range.
        #[ts(type = "number")]
        from: i64,
        /// End of its range.
        #[ts(type = "number")]
        to: i64,
    ) -> Result<DepositModelPage> {
        super::deposit_model(&trade, dragged, (from, to))
    }
);
