//! `sealroad credit`: its subcommands, a firm's credit score, and the ranking of parties by their mutual ratings.

use super::credit_proof;
use crate::admin::maintenance;
use crate::client::{self, Client};
use crate::output::outln;
use crate::{CliContext, print_json, read_file};
use app::{ErrorCode, Result};
use base::convert::in_language;
use clap::Subcommand;
use finance::credit::summary::summary_lines;
use finance::credit::types::{CreditPage, CreditReport, CreditRole};
use ledger::Party;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use systems::contracts::records::Side;
use systems::credit::rank;

/// Credit subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum CreditCommand {
    /// The credit score of a firm, with a reason for every point. Another member's needs its consent.
    Score {
        /// did:key of the firm.
        party: Party,
        /// Print JSON: score, model, as_of and parts, for the role with adverse findings, else for the better one.
        #[arg(long)]
        json: bool,
    },
    /// Prove to one verifier that your score is at least T, without showing it: exit 0 written, 1 the score is lower.
    Prove(credit_proof::ProveArgs),
    /// Check such a proof offline: exit 0 it holds, 1 it does not.
    Check(credit_proof::CheckArgs),
    /// Rank parties by how far others trust them, best first: CSV `party,score` from 1 (trusted) to -1 (distrusted).
    Rank {
        /// Ratings as CSV without a header: `source,target,rating,time`, ratings from -10 to 10.
        file: PathBuf,
    },
}

/// Runs a credit subcommand.
pub(crate) fn run(context: &CliContext, command: &CreditCommand) -> Result<u8> {
    match command {
        CreditCommand::Score { party, json } => print_score(context, party, *json),
        CreditCommand::Prove(args) => credit_proof::prove(context, args),
        CreditCommand::Check(args) => credit_proof::check(context, args),
        CreditCommand::Rank { file } => print_ranking(file),
    }
}

fn print_score(context: &CliContext, party: &Party, as_json: bool) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let page = fetch_page(context, &client, party)?;
    if page.attested.is_some_and(|attested| !attested.current) {
        context.eprint("terminal.credit-outdated", &[("time", &page.report.time)]);
    }
    if page.missing > 0 {
        let count = page.missing.to_string();
        context.eprint("terminal.credit-missing", &[("count", &count)]);
    }
    let shown = page.report.clone().reworded();
    if as_json {
        for line in summary_of(context, overall_role(&shown)) {
            context.eprint("terminal.credit-note", &[("text", &line)]);
        }
        return print_json(&stable_json(context, &page.report)).map(|()| 0);
    }
    print_role(context, "terminal.credit-merchant", &shown.merchant);
    print_role(context, "terminal.credit-buyer", &shown.buyer);
    let height = page.report.height.to_string();
    let values = [("height", height.as_str()), ("time", page.report.time.as_str())];
    context.print("terminal.credit-as-of", &values);
    if let Some(attested) = page.attested {
        context.print("terminal.credit-attested", &[("count", &attested.signers.to_string())]);
    }
    Ok(0)
}

/// A firm's credit page. Only if the validators must give it is the folder unlocked, which connects to them.
fn fetch_page(context: &CliContext, client: &Client, party: &Party) -> Result<CreditPage> {
    let ask = || client.call_as::<CreditPage>(json!({ "call": "credit", "about": party.to_string() }));
    let page = ask();
    match client {
        Client::Local(app) if !page.as_ref().is_ok_and(|page| page.attested.is_none()) => {
            client::unlock_if_known(context, app)?;
            ask()
        }
        _ => page,
    }
}

const fn overall_role(report: &CreditReport) -> &CreditRole {
    match report.overall {
        Side::Seller => &report.merchant,
        Side::Buyer => &report.buyer,
    }
}

fn summary_of(context: &CliContext, role: &CreditRole) -> Vec<String> {
    summary_lines(&role.score.summary.unwrap_or_default(), context.language)
}

/// The stable JSON format that scripts rely on.
fn stable_json(context: &CliContext, report: &CreditReport) -> Value {
    let role = overall_role(report);
    let parts = role.score.parts.iter().map(|part| {
        let reason = in_language(&part.reason, context.language);
        json!({ "points": part.points, "reason": reason, "records": part.records })
    });
    let score = role.score.score;
    let model = &role.score.model;
    json!({ "score": score, "model": model, "as_of": report.height, "parts": parts.collect::<Vec<_>>() })
}

fn print_role(context: &CliContext, code: &str, role: &CreditRole) {
    context.print(code, &[("points", &role.score.score.to_string())]);
    for line in summary_of(context, role) {
        context.print("terminal.credit-note", &[("text", &line)]);
    }
    for part in &role.score.parts {
        let reason = in_language(&part.reason, context.language);
        outln!("  {:>5}  {reason}", part.points);
    }
}

/// The output has a header row: scripts that read by name need it, and those that read by position see only an extra
/// party called `party`.
fn print_ranking(file: &Path) -> Result<u8> {
    let bytes = read_file(file)?;
    let text = String::from_utf8_lossy(&bytes);
    let ratings = rank::parse_ratings(&text).map_err(|bad| ErrorCode::RatingsLine.with("line", bad.line))?;
    let mut table = "party,score".to_owned();
    for (party, score) in rank::rank(&ratings) {
        let sign = if score < 0 { "-" } else { "" };
        let size = score.unsigned_abs();
        table.push_str(&format!("\n{party},{sign}{}.{:06}", size / 1_000_000, size % 1_000_000));
    }
    outln!("{table}");
    Ok(0)
}
