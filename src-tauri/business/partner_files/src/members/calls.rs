//! The call that answers a question on Home about mail from a member or a letter from a connected partner.

use super::{Progress, inbox, meeting};
use crate::connections::inbox::{self as letters, Decision};
use crate::types::PartnerFileChoices;
use base::error::{ErrorCode, Result};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use workspace::calls;
use workspace::open_ledger::Workspace;

calls!(
    /// Decide on an entry `partner-mail-…` of Home; signs at once.
    fn partner_mail_answer(
        workspace: &Workspace,
        /// The entry's value `id`.
        id: String,
        /// False leaves our data as it is.
        accept: bool,
        /// As in the choices of `partner-file-import`.
        #[ts(optional)]
        shipment: Option<String>,
        /// Likewise.
        #[ts(optional)]
        returned: Option<bool>,
        /// Likewise, but each product must exist.
        #[ts(optional)]
        products: Option<BTreeMap<String, String>>,
        /// If the entry has `orders`: the number of the one that the partner's order is, or `new`.
        #[ts(optional)]
        order: Option<String>,
    ) -> Result<()> {
        if workspace.is_locked() {
            return Err(ErrorCode::Locked.into());
        }
        let choices = PartnerFileChoices {
            shipment,
            returned,
            products,
            ..PartnerFileChoices::default()
        };
        let decision = Decision {
            is_accepted: accept,
            choices: choices.clone(),
            order,
        };
        if letters::answer(workspace, &id, decision)? {
            return Ok(());
        }
        let progress = workspace.extension::<Mutex<Progress>>();
        let _between_rounds = progress.lock();
        if meeting::answer(workspace, &id, accept)? || inbox::answer(workspace, &id, accept, &choices)? {
            Ok(())
        } else {
            Err(ErrorCode::PartnerMailGone.at("id"))
        }
    }
);
