//! The governance commands: votes on members, validators and rule sets.

use super::{applications, status, tally};
use crate::admin::maintenance;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_json, print_output, read_file};
use app::{ErrorCode, Result, UserError};
use base::sort::IndirectSort;
use clap::Args;
use membership::alliance::local_state::parse_validator_file;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::time::{Duration, Instant};

/// How long to wait for a record to be confirmed.
pub(crate) const DECISION_TIMEOUT: Duration = Duration::from_secs(10);
/// Polling interval while waiting.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Arguments of a vote on a party.
#[derive(Debug, Args)]
pub(crate) struct MemberVoteArgs {
    /// Name or did:key of the party.
    party: String,
    /// The reason; visible to all members.
    #[arg(long)]
    reason: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments of `network vouch`.
#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("roles").required(true).multiple(true))]
pub(crate) struct VouchArgs {
    /// Name or did:key of the party.
    party: String,
    /// As a real, independent firm: trade with it counts in its partners' credit scores.
    #[arg(long, group = "roles")]
    trader: bool,
    /// As competent to inspect and certify goods.
    #[arg(long, group = "roles")]
    inspector: bool,
    /// In neither role any longer.
    #[arg(long, group = "roles", conflicts_with_all = ["trader", "inspector"])]
    withdraw: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments that propose a validator set change or vote on one.
#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("what").required(true).multiple(true))]
pub(crate) struct ValidatorChangeArgs {
    /// Add the validator in this validator file, with the weight given, else 1; repeatable. Its address is saved as by
    /// `network know`.
    #[arg(long, value_name = "SEAT.json", group = "what")]
    add: Vec<PathBuf>,
    /// Remove the validator with this vote key or operator's name; repeatable.
    #[arg(long, value_name = "KEY", group = "what")]
    remove: Vec<String>,
    /// KEY=W changes a validator's weight; W alone is the weight of those added; repeatable.
    #[arg(long, value_name = "KEY=W", group = "what")]
    weight: Vec<String>,
    /// Vote on this proposal: its id, or its number in `network pending`.
    #[arg(long, num_args = 2, value_names = ["PROPOSAL", "yes|no"], conflicts_with_all = ["add", "remove", "weight"], group = "what")]
    vote: Vec<String>,
    /// Propose again what is outstanding of this lapsed proposal.
    #[arg(long, value_name = "PROPOSAL", conflicts_with_all = ["add", "remove", "weight", "vote"], group = "what")]
    again: Option<String>,
    /// End this computer's reminders of this lapsed proposal.
    #[arg(long, value_name = "PROPOSAL", conflicts_with_all = ["add", "remove", "weight", "vote", "again"], group = "what")]
    dismiss: Option<String>,
    /// The reason; visible to all members.
    #[arg(long, default_value = "")]
    reason: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments of `network difficulty`.
#[derive(Debug, Args)]
pub(crate) struct DifficultyArgs {
    /// The difficulty to vote for, 8 to 24; each step doubles the work.
    vote: Option<u32>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Prints an open network's difficulty and the votes on it, or votes.
pub(crate) fn difficulty(context: &CliContext, args: &DifficultyArgs) -> Result<u8> {
    if let Some(difficulty) = args.vote {
        let payload = json!({ "kind": "alliance.difficulty-voted.1", "body": { "difficulty": difficulty } });
        let client = Client::open_unlocked(context)?;
        tally::print_vote(context, &client, submit(&client, payload)?, args.json)?;
        if !args.json {
            tally::print_difficulty(context, &client.request("network")?["stamps"]);
        }
        return Ok(0);
    }
    let (client, _copy) = maintenance::open_existing(context)?;
    let page = client.request("network")?;
    let missing = if page["profile"] == "open" {
        ErrorCode::OpenNotSynced
    } else {
        ErrorCode::AllianceNotOpen
    };
    let stamps = page.get("stamps").ok_or(missing)?;
    print_output(stamps, args.json, |stamps| status::print_stamps(context, stamps))
}

/// Prints our own party.
pub(crate) fn print_party(context: &CliContext) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let session = client.request("session")?;
    outln!("{}", text_field(&session, "party"));
    Ok(0)
}

/// Approves the newest rule set for our validator and prints the upgrade's progress.
pub(crate) fn approve_rules(context: &CliContext, json: bool) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let page = client.request("approve-rules")?;
    if json {
        print_json(&page["rules"])?;
    } else {
        status::print_rules(context, &page);
        tally::print_rule_approvals(context, &page);
    }
    Ok(0)
}

pub(crate) fn text_field(value: &Value, name: &str) -> String {
    match value.get(name) {
        Some(Value::String(text)) => text.clone(),
        Some(Value::Null) | None => String::new(),
        Some(other) => other.to_string(),
    }
}

pub(crate) fn list_field<'a>(value: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> {
    value[name].as_array().into_iter().flatten()
}

/// A name in the CLI's language, falling back to any other.
pub(crate) fn localized_name(context: &CliContext, value: &Value) -> String {
    let languages = [context.language.tag(), "en", "zh", "de"];
    let name = languages
        .into_iter()
        .find_map(|language| value["name"][language].as_str());
    name.unwrap_or_default().to_owned()
}

/// Votes on a party's membership and prints the vote's status.
pub(crate) fn vote_on_member(context: &CliContext, member: &MemberVoteArgs, membership: &str) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let party = applications::resolve_party(&client, &member.party)?;
    let receipt = submit_member_vote(&client, &party, membership, &member.reason)?;
    tally::print_vote(context, &client, receipt, member.json)
}

/// States in which roles we vouch for a party, and prints the record's status.
pub(crate) fn vouch(context: &CliContext, args: &VouchArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    let party = applications::resolve_party(&client, &args.party)?;
    let body = json!({ "party": party, "trader": args.trader, "inspector": args.inspector });
    let receipt = submit(&client, json!({ "kind": "alliance.member-vouched.1", "body": body }))?;
    require_accepted(&receipt)?;
    let code = if receipt["status"] != "confirmed" {
        "terminal.vouching-signed"
    } else if args.withdraw {
        "terminal.vouching-withdrawn"
    } else {
        "terminal.vouching-confirmed"
    };
    print_output(&receipt, args.json, |receipt| {
        context.print_fields(code, receipt, &["record"])
    })
}

pub(crate) fn submit_member_vote(client: &Client, party: &str, standing: &str, reason: &str) -> Result<Value> {
    let body = json!({ "party": party, "standing": standing, "reason": reason });
    submit(client, json!({ "kind": "alliance.member-voted.1", "body": body }))
}

pub(crate) fn print_receipt(context: &CliContext, receipt: &Value, as_json: bool) -> Result<u8> {
    require_accepted(receipt)?;
    let code = if text_field(receipt, "status") == "confirmed" {
        "terminal.vote-confirmed"
    } else {
        "terminal.vote-signed"
    };
    print_output(receipt, as_json, |receipt| {
        context.print_fields(code, receipt, &["record"])
    })
}

/// Proposes a validator set change, votes on a proposal, or dismisses a lapsed one.
pub(crate) fn change_validators(context: &CliContext, change: &ValidatorChangeArgs) -> Result<u8> {
    let client = Client::open_unlocked(context)?;
    if let Some(id) = &change.dismiss {
        client.call(json!({ "call": "proposal-dismiss", "id": id }))?;
        return print_output(&json!({ "dismissed": id }), change.json, |_| {
            context.print("tally.dismissed", &[]);
        });
    }
    let payload = match change.vote.as_slice() {
        [proposal, choice] => {
            let approve = match choice.as_str() {
                "yes" => true,
                "no" => false,
                _ => {
                    return Err(ErrorCode::UnknownChoice
                        .with("value", choice)
                        .with("expected", "yes, no"));
                }
            };
            let proposal = match proposal.parse::<ledger::Hash>() {
                Ok(_) => proposal.clone(),
                Err(_) => applications::pending_field(&client, "proposal", proposal, "id")?,
            };
            json!({ "kind": "alliance.validators-voted.1", "body": { "proposal": proposal, "approve": approve } })
        }
        _ => json!({ "kind": "alliance.validators-proposed.1", "body": proposal_body(context, &client, change)? }),
    };
    let receipt = submit(&client, payload)?;
    tally::print_vote(context, &client, receipt, change.json)
}

fn proposal_body(context: &CliContext, client: &Client, change: &ValidatorChangeArgs) -> Result<Value> {
    let mut body = match &change.again {
        Some(id) => {
            let results = client.call(json!({ "call": "vote-results", "records": [] }))?;
            let lapsed = list_field(&results, "lapsed").find(|result| result["id"] == id.as_str());
            let lapsed = lapsed.ok_or_else(|| ErrorCode::ApplyGone.with("value", id))?;
            json!({ "changes": lapsed["outstanding"], "reason": lapsed["reason"] })
        }
        None => {
            json!({ "changes": build_changes(client, change)?, "reason": context.translate("joining.reason", &[]) })
        }
    };
    if !change.reason.is_empty() {
        body["reason"] = json!(change.reason);
    }
    Ok(body)
}

/// The change that gives a weight to the one validator with this vote key or operator's name.
fn weight_change(page: &Value, who: &str, weight: u64) -> Result<Value> {
    let wanted = who.trim().to_lowercase();
    let is_meant = |validator: &&Value| {
        if applications::is_did_key(who) {
            validator["key"] == who
        } else {
            applications::has_name(validator, &|name| name == wanted)
        }
    };
    let found: Vec<&Value> = list_field(page, "validators").filter(is_meant).collect();
    match found.as_slice() {
        [only] => Ok(json!({ "key": only["key"], "party": only["party"], "weight": weight })),
        _ => Err(ErrorCode::AllianceValidatorUnknown.with("value", who)),
    }
}

fn build_changes(client: &Client, change: &ValidatorChangeArgs) -> Result<Vec<Value>> {
    let page = client.request("network")?;
    let bad = |text: &str| ErrorCode::BadWeight.with("value", text);
    let number = |text: &str| text.parse::<u64>().map_err(|_| bad(text));
    let mut changes = Vec::new();
    let mut added = 1;
    for text in &change.weight {
        match text.split_once('=') {
            None => added = number(text)?,
            Some((key, weight)) => {
                changes.push(weight_change(&page, key, number(weight)?)?);
            }
        }
    }
    for path in &change.add {
        let descriptor = parse_validator_file(&read_file(path)?)?;
        let location =
            json!({ "addresses": descriptor.addresses, "name": descriptor.name, "node": descriptor.node.to_string() });
        changes.push(json!({
            "key": descriptor.vote.to_string(), "party": descriptor.party.to_string(), "weight": added, "seat": location,
        }));
    }
    for key in &change.remove {
        changes.push(weight_change(&page, key, 0)?);
    }
    changes.order_by_key(|change| text_field(change, "key"));
    Ok(changes)
}

/// Reviews and signs a payload and waits briefly for confirmation. Returns the record id and its status.
pub(crate) fn submit(client: &Client, payload: Value) -> Result<Value> {
    let until = Instant::now() + DECISION_TIMEOUT;
    // An operator registers automatically when its validator first joins the others; it cannot vote before that.
    while Instant::now() < until && client.request("session")?["party_view"].is_null() {
        std::thread::sleep(POLL_INTERVAL);
    }
    let review = client.call(json!({ "call": "review", "payloads": [payload] }))?;
    sign_review(client, &review)
}

/// Signs a review unless it has problems, and waits briefly for confirmation.
pub(crate) fn sign_review(client: &Client, review: &Value) -> Result<Value> {
    if let Some(problem) = list_field(review, "problems").next() {
        return Err(base::json::from_value(problem.clone()).unwrap_or_else(UserError::bad_reply));
    }
    let signed = client.call(json!({ "call": "sign", "review": text_field(review, "review"), "draft": null }))?;
    await_receipt(client, &signed["records"][0])
}

/// Waits briefly for a signed record, given as its id and status, to be confirmed.
pub(crate) fn await_receipt(client: &Client, signed: &Value) -> Result<Value> {
    let first = |place: usize| signed[place].as_str().unwrap_or_default().to_owned();
    let record = first(0);
    let mut status = first(1);
    let until = Instant::now() + DECISION_TIMEOUT;
    while status != "confirmed" && Instant::now() < until {
        std::thread::sleep(POLL_INTERVAL);
        let detail = client.call(json!({ "call": "record", "id": record }))?;
        status = text_field(&detail["entry"], "status");
        if let Some(reason) = detail.get("rejected") {
            return Ok(json!({ "record": record, "status": status, "rejected": reason }));
        }
    }
    Ok(json!({ "record": record, "status": status }))
}

/// Fails with the reason if the record was rejected while we waited, as if it had been refused at once.
pub(crate) fn require_accepted(receipt: &Value) -> Result<()> {
    match receipt.get("rejected") {
        Some(reason) => Err(base::json::from_value(reason.clone()).unwrap_or_else(UserError::bad_reply)),
        None => Ok(()),
    }
}
