//! `sealroad status`: the ledger's height, the quorum, validators, proposals, members and peers.

use super::governance::{list_field, localized_name, text_field};
use super::tally;
use crate::admin::maintenance;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use membership::alliance::readiness::ReadinessStatus;
use serde_json::{Map, Value, json};

/// Prints the status.
pub(crate) fn show(context: &CliContext, as_json: bool) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let mut page = client.request("network")?;
    // A node that only this command has started has heard from nobody yet.
    if matches!(client, Client::Local(_)) && page["profile"] != "solo" {
        page["readiness"]["status"] = json!(ReadinessStatus::Offline);
    }
    print_output(&page, as_json, |page| print_status(context, page))
}

/// Whether records can be confirmed, in words.
pub(crate) fn readiness_text(context: &CliContext, readiness: &Value) -> String {
    context.translate(
        &format!("readiness.{}", text_field(readiness, "status")),
        &[
            ("reachable", &text_field(readiness, "reachable_weight")),
            ("needed", &text_field(readiness, "quorum_weight")),
            ("total", &text_field(readiness, "total_weight")),
        ],
    )
}

fn print_status(context: &CliContext, page: &Value) {
    context.print_fields("terminal.status", page, &["name", "height", "time", "unsent"]);
    match page.get("catching_up") {
        Some(of) => context.print(
            "terminal.status-catching-up",
            &[("height", &text_field(page, "height")), ("of", &of.to_string())],
        ),
        None if page.get("height") == Some(&json!(0)) => context.print("terminal.status-no-block", &[]),
        None => {}
    }
    if let Some(halt) = page["halted"].as_str() {
        context.print(halt, &[]);
        if halt == "halt.votes-missing" && page["profile"] != "solo" {
            context.print("readiness.not-voting", &[]);
        }
    }
    if let Some(readiness) = page.get("readiness").filter(|_| page["profile"] != "solo") {
        outln!("{}", readiness_text(context, readiness));
    }
    context.print_fields("terminal.status-quorum", &page["quorum"], &["weight", "of", "needed"]);
    print_validators(context, page);
    if page["following"].is_object() {
        context.print("readiness.follower", &[]);
    }
    print_proposals(context, page);
    print_rules(context, page);
    if let Some(stamps) = page.get("stamps") {
        print_stamps(context, stamps);
    }
    print_members(context, page);
    for peer in list_field(page, "peers") {
        print_peer(context, peer);
    }
}

fn print_validators(context: &CliContext, page: &Value) {
    let is_connected = page["profile"] != "solo" && page["readiness"]["status"] != "offline";
    for validator in list_field(page, "validators") {
        let line = format!(
            "{}  {}  {}",
            localized_name(context, validator),
            text_field(validator, "weight"),
            text_field(validator, "key")
        );
        if is_connected && validator["reached"] == false {
            outln!("  ✗ {line}");
        } else if validator["agreed"] == true {
            outln!("  ✓ {line}");
        } else {
            outln!("  – {line}");
        }
    }
}

fn print_proposals(context: &CliContext, page: &Value) {
    for proposal in list_field(page, "proposals") {
        let values = [
            ("id", &*text_field(proposal, "id")),
            ("reason", &text_field(proposal, "reason")),
            ("yes", &text_field(proposal, "yes_weight")),
            ("no", &text_field(proposal, "no_weight")),
        ];
        context.print("terminal.status-proposal", &values);
        if let Some(result) = list_field(page, "proposal_results").find(|result| result["id"] == proposal["id"]) {
            outln!("    {}", tally::result_text(context, result));
        }
    }
    for result in list_field(page, "proposal_results").filter(|result| result["tally"]["outcome"] != "open") {
        outln!(
            "  {}  {}",
            text_field(result, "until"),
            tally::result_text(context, result)
        );
    }
}

fn print_members(context: &CliContext, page: &Value) {
    if let Some(pending) = page["pending"].as_array() {
        let count = pending.len().to_string();
        context.print("terminal.status-pending", &[("count", &count)]);
    }
    for member in list_field(page, "members") {
        let code = match text_field(member, "standing").as_str() {
            "admitted" => "terminal.member-admitted",
            "suspended" => "terminal.member-suspended",
            "authority" => "terminal.member-authority",
            _ => "terminal.member-proposed",
        };
        outln!(
            "  {}  {}  {}",
            context.translate(code, &[]),
            localized_name(context, member),
            text_field(member, "party")
        );
    }
}

fn print_peer(context: &CliContext, peer: &Value) {
    let seen = peer["seen"].as_u64();
    let seen = seen.map_or_else(
        || context.translate("terminal.peer-unseen", &[]),
        |seconds| context.translate("terminal.peer-seen", &[("seconds", &seconds.to_string())]),
    );
    let refusals = ["refused_by_us", "refused_by_them"].map(|side| match peer[side].as_object() {
        Some(codes) if !codes.is_empty() => format!("  {side}: {}", format_counts(codes)),
        _ => String::new(),
    });
    outln!(
        "  {}  {}  {seen}{}",
        text_field(peer, "name"),
        text_field(peer, "key"),
        refusals.concat()
    );
    // Scripts may read the codes above; people need them in words.
    for (side, message) in [
        ("refused_by_us", "readiness.refused-by-us"),
        ("refused_by_them", "readiness.request-failed"),
    ] {
        for (code, times) in peer[side].as_object().into_iter().flatten() {
            let why = context.translate(&format!("refusals.{code}"), &[]);
            outln!(
                "    {}",
                context.translate(message, &[("times", &times.to_string()), ("why", &why)])
            );
        }
    }
}

fn format_counts(codes: &Map<String, Value>) -> String {
    let each: Vec<String> = codes.iter().map(|(code, times)| format!("{code} {times}")).collect();
    each.join(", ")
}

pub(crate) fn print_rules(context: &CliContext, page: &Value) {
    let rules = &page["rules"];
    let code = match (
        text_field(rules, "current") == text_field(rules, "newest"),
        rules["approved"] == true,
    ) {
        (true, _) => "terminal.rules-current",
        (false, true) => "terminal.rules-approved",
        (false, false) => "terminal.rules-available",
    };
    context.print_fields(code, rules, &["current", "newest"]);
}

pub(crate) fn print_stamps(context: &CliContext, stamps: &Value) {
    context.print_fields("terminal.stamps", stamps, &["difficulty", "millis"]);
    for vote in list_field(stamps, "votes") {
        let name = localized_name(context, vote);
        let difficulty = text_field(vote, "difficulty");
        context.print("open.vote-of", &[("name", &name), ("difficulty", &difficulty)]);
    }
}
