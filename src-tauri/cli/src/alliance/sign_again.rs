//! `sealroad network sign-again`: signs the rejected records again.

use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use app::sign_again::types::SignedAgain;
use clap::Args;
use serde_json::json;

/// Arguments of `network sign-again`.
#[derive(Debug, Args)]
pub(crate) struct SignAgainArgs {
    /// Only list what would be signed.
    #[arg(long)]
    dry_run: bool,
    /// Also sign records that replace details which were saved since, or build on a discarded record.
    #[arg(long)]
    overwrite: bool,
    /// Give documents whose numbers are taken the next free ones.
    #[arg(long)]
    renumber: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Exits with 1 if a record stays rejected.
pub(crate) fn run(context: &CliContext, args: &SignAgainArgs) -> Result<u8> {
    let call = json!({ "call": "sign-again", "dry_run": args.dry_run, "overwrite": args.overwrite,
        "renumber": args.renumber });
    let reply: SignedAgain = Client::open_unlocked(context)?.call_as(call)?;
    let left = reply.records.iter().filter(|line| line.problem.is_some()).count();
    print_output(&reply, args.json, |reply| {
        for line in &reply.records {
            outln!(
                "{} {}",
                context.translate(&format!("kinds.{}", line.kind), &[]),
                line.subject.number
            );
            if let Some(problem) = &line.problem {
                outln!("  {}", problem.message(context.language));
            }
            if let Some(number) = &line.new_number {
                outln!("  {}", context.translate("desks.new-number", &[("number", number)]));
            }
        }
        let key = if args.dry_run {
            "terminal.sign-again-preview"
        } else {
            "terminal.signed-again"
        };
        let signed = (reply.records.len() - left).to_string();
        context.print(key, &[("signed", &signed), ("left", &left.to_string())]);
    })?;
    Ok(u8::from(left > 0))
}
