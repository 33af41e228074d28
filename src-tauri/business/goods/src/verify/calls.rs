//! The calls of `verify`.

use super::label_verdict;
use super::types::Verdict;
use base::error::Result;
use workspace::call::Host;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Check evidence.
    fn verify(
        host: &dyn Host,
        /// The file, base64.
        file: String,
        /// The required anchor, base64; none: any network pinned in this app, including our own.
        anchor: Option<String>,
        /// Refuse evidence older than this height.
        not_before: Option<u32>,
    ) -> Result<Verdict> {
        label_verdict::of_file(host, &file, anchor.as_deref(), not_before)
    }

    /// Verify a scanned or pasted code against our own ledger.
    fn verify_code(
        workspace: &Workspace,
        /// Code or subject.
        code: String,
    ) -> Result<Verdict> {
        label_verdict::of_code(workspace, &code)
    }
);
