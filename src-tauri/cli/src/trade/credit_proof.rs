//! `sealroad credit prove | check`: proves a minimum credit score to one verifier, and checks such a proof offline.

use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output, read_file, read_up_to, write_file};
use app::{ErrorCode, Result, UserError};
use base::convert::{decode_base64, in_language, parse_anchor};
use clap::{Args, ValueEnum};
use finance::credit_proof::types::{CreditProofCheck, CreditProofClaim, CreditProofTerms};
use ledger::Party;
use ledger::credit_proof::ScoreRole;
use ledger::limits::CREDIT_PROOF_BYTES;
use node::{Clock as _, SystemClock};
use serde_json::json;
use std::path::PathBuf;
use systems::credit::records::Purpose;

#[derive(Clone, Copy, Debug, ValueEnum)]
enum RoleArg {
    /// The score that `credit score --json` prints.
    Overall,
    /// As a seller.
    Seller,
    /// As a buyer.
    Buyer,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum PurposeArg {
    /// Before an order or a contract.
    Trade,
    /// Before a loan.
    Finance,
    /// Before a guarantee.
    Guarantee,
}

/// The options of both commands.
#[derive(Debug, Args)]
struct TermsArgs {
    /// The verifier: its did:key, or a name that both sides write alike.
    #[arg(long = "for", value_name = "PARTY")]
    verifier: String,
    /// Which score. A proof is of the overall one by default; a check accepts any.
    #[arg(long, value_enum)]
    role: Option<RoleArg>,
    /// The purpose. A proof is for trade by default; a check accepts any.
    #[arg(long, value_enum)]
    purpose: Option<PurposeArg>,
    /// A text that the verifier chose for this occasion, so that no earlier proof passes.
    #[arg(long, value_name = "TEXT")]
    challenge: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

impl TermsArgs {
    fn with(&self, at_least: Option<u32>, firm: Option<Party>) -> CreditProofTerms {
        CreditProofTerms {
            at_least,
            verifier: Some(self.verifier.clone()),
            role: self.role.map(|role| match role {
                RoleArg::Overall => ScoreRole::Overall,
                RoleArg::Seller => ScoreRole::Seller,
                RoleArg::Buyer => ScoreRole::Buyer,
            }),
            purpose: self.purpose.map(|purpose| match purpose {
                PurposeArg::Trade => Purpose::Trade,
                PurposeArg::Finance => Purpose::Finance,
                PurposeArg::Guarantee => Purpose::Guarantee,
            }),
            challenge: self.challenge.clone(),
            firm: firm.map(|firm| firm.to_string()),
        }
    }
}

/// The arguments of `credit prove`.
#[derive(Debug, Args)]
pub(crate) struct ProveArgs {
    /// The threshold, up to 1000.
    #[arg(long, value_name = "T")]
    at_least: u32,
    /// The file to write.
    #[arg(long, value_name = "FILE")]
    out: PathBuf,
    #[command(flatten)]
    terms: TermsArgs,
}

/// The arguments of `credit check`.
#[derive(Debug, Args)]
pub(crate) struct CheckArgs {
    /// The proof.
    file: PathBuf,
    /// Trust file (anchor) of the network that the proof must belong to.
    #[arg(long, value_name = "FILE")]
    anchor: PathBuf,
    /// Refuse a proof about any firm but this did:key.
    #[arg(long, value_name = "PARTY")]
    firm: Option<Party>,
    /// Refuse a proof of a lower threshold.
    #[arg(long, value_name = "T")]
    at_least: Option<u32>,
    #[command(flatten)]
    terms: TermsArgs,
}

/// Writes a proof, also a self-attested one. Exits with 1 if the score is lower.
pub(crate) fn prove(context: &CliContext, args: &ProveArgs) -> Result<u8> {
    let terms = args.terms.with(Some(args.at_least), None);
    let mut made = match Client::open_unlocked(context)?.call(json!({ "call": "credit-prove", "terms": terms })) {
        Err(error) if error.code == ErrorCode::ProofBelow => {
            errln!("sealroad: {}", error.message(context.language));
            return Ok(1);
        }
        made => made?,
    };
    let content = made["file"]["content"].as_str().unwrap_or_default();
    write_file(&args.out, &decode_base64(content, "file")?)?;
    let checked: CreditProofCheck = base::json::from_value(made["check"].take()).map_err(UserError::bad_reply)?;
    print_output(&checked, args.terms.json, |checked| {
        context.print("terminal.written", &[("path", &args.out.display().to_string())]);
        print_check(context, checked);
    })
}

/// Checks a proof without a data folder. Only the network given with `--anchor` is trusted.
pub(crate) fn check(context: &CliContext, args: &CheckArgs) -> Result<u8> {
    let anchor = parse_anchor(&read_file(&args.anchor)?)?;
    let bytes = read_up_to(&args.file, CREDIT_PROOF_BYTES as u64)?;
    let terms = args.terms.with(args.at_least, args.firm);
    let checked = finance::credit_proof::check(&bytes, (&anchor, &[]), &terms, SystemClock.now())?;
    print_output(&checked, args.terms.json, |checked| print_check(context, checked))?;
    Ok(u8::from(!checked.holds))
}

fn print_check(context: &CliContext, checked: &CreditProofCheck) {
    match &checked.refusal {
        None => context.print("credit-proof.holds", &[]),
        Some(refusal) => {
            context.print("credit-proof.holds-not", &[]);
            context.print(&format!("proof.refusal.{refusal}"), &[]);
        }
    }
    if let Some(claim) = &checked.claim {
        print_claim(context, claim);
    }
}

fn print_claim(context: &CliContext, claim: &CreditProofClaim) {
    let role = match claim.role {
        ScoreRole::Overall => "credit-proof.role.overall",
        ScoreRole::Seller => "credit-proof.role.seller",
        ScoreRole::Buyer => "credit-proof.role.buyer",
    };
    let points = context.translate("credit-proof.points", &[("points", &claim.at_least.to_string())]);
    let height = claim.height.to_string();
    let lines = [
        (
            "credit-proof.firm",
            format!("{} {}", in_language(&claim.name, context.language), claim.firm),
        ),
        (role, points),
        ("credit-proof.verifier", claim.verifier.clone()),
        (
            "fields.purpose",
            context.translate(&format!("values.purpose.{}", claim.purpose), &[]),
        ),
        ("credit-proof.challenge", claim.challenge.clone()),
        (
            "credit-proof.as-of",
            context.translate("credit-proof.block", &[("height", &height), ("time", &claim.time)]),
        ),
        ("credit-proof.until", claim.until.clone()),
        ("credit-proof.network", claim.network.clone()),
        ("credit-proof.signers", claim.signers.join(", ")),
    ];
    for (label, value) in lines.iter().filter(|(_, value)| !value.is_empty()) {
        outln!("  {}: {}", context.translate(label, &[]), value.trim());
    }
    let notes = [
        (claim.trivial, "credit-proof.trivial"),
        (claim.simulated, "credit-proof.simulated"),
        (true, "credit-proof.not-proved"),
    ];
    for (_, note) in notes.iter().filter(|(applies, _)| *applies) {
        outln!("  · {}", context.translate(note, &[]));
    }
}
