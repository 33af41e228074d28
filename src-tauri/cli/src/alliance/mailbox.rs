//! `sealroad mailbox`: shows how the validators' mailboxes serve this computer, and sets a validator's quota.

use super::network::JsonFlag;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use clap::Subcommand;
use membership::mailbox::types::MailboxPage;
use serde_json::json;

/// Mailbox subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum MailboxCommand {
    /// Show which validators have all our private fields, documents and messages, and which refuse them.
    Status(JsonFlag),
    /// On a validator: set how much each firm may store. What is stored stays.
    Quota {
        /// The quota in MiB, for private fields and messages, for copies and for files each.
        #[arg(long, value_name = "N")]
        mib: u32,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Runs a mailbox subcommand.
pub(crate) fn run(context: &CliContext, command: &MailboxCommand) -> Result<u8> {
    let (call, as_json) = match command {
        MailboxCommand::Status(JsonFlag { json }) => (json!({ "call": "mailbox" }), *json),
        MailboxCommand::Quota { mib, json } => (json!({ "call": "mailbox-quota", "mib": mib }), *json),
    };
    let page: MailboxPage = Client::open_unlocked(context)?.call_as(call)?;
    print_output(&page, as_json, |page| {
        for line in &page.validators {
            match (&line.problem, line.complete) {
                (Some(problem), _) => outln!("{}", problem.message(context.language)),
                (None, true) => context.print("terminal.mailbox-complete", &[("name", &line.name)]),
                (None, false) => context.print("terminal.mailbox-sending", &[("name", &line.name)]),
            }
        }
        if let Some(own) = &page.own {
            let used = own.used_mib.to_string();
            let quota = own.quota_mib.to_string();
            context.print("terminal.mailbox-own", &[("used", &used), ("quota", &quota)]);
        }
    })
}
