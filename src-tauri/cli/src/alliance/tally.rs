//! Reports where a vote stands after it is cast. The report goes to standard error, since scripts read the record's id
//! from standard output.

use super::governance::{list_field, localized_name, print_receipt, text_field};
use super::status::readiness_text;
use crate::client::Client;
use crate::output::errln;
use crate::{CliContext, print_json};
use app::{Result, UserError};
use serde_json::{Map, Value, json};

/// The tallies of these records and the lapsed proposals. A failure is only reported: the votes are signed already.
pub(crate) fn fetch_results(context: &CliContext, client: &Client, records: &[Value]) -> Value {
    let results = client.call(json!({ "call": "vote-results", "records": records }));
    results.unwrap_or_else(|error| {
        context.eprint("tally.unavailable", &[("code", &error.code)]);
        Value::Null
    })
}

/// A tally in one line.
pub(crate) fn tally_text(context: &CliContext, tally: &Value) -> String {
    let kind = context.translate(&format!("joining.kind.{}", text_field(tally, "kind")), &[]);
    let outcome = context.translate(
        &format!("tally.outcome.{}", text_field(tally, "outcome")),
        &[
            ("votes", &text_field(tally, "votes")),
            ("needed", &text_field(tally, "needed")),
        ],
    );
    let mut parts = vec![localized_name(context, tally), kind, outcome];
    parts.extend(risks(context, tally));
    parts.join(" · ")
}

/// What could go wrong if a proposal passed.
fn risks(context: &CliContext, tally: &Value) -> Vec<String> {
    let mut risks = Vec::new();
    if tally["endangers_quorum"] == true {
        risks.push(context.translate("consequences.quorum-endangered", &[]));
    }
    if tally["concentrates_weight"] == true {
        risks.push(context.translate("consequences.weight-concentrated", &[]));
    }
    risks
}

/// What has become of a proposal, with the command that renews it if it has lapsed.
pub(crate) fn result_text(context: &CliContext, result: &Value) -> String {
    let tally = tally_text(context, &result["tally"]);
    if list_field(result, "outstanding").next().is_none() {
        return tally;
    }
    let advice = context.translate("tally.again-command", &[("id", &text_field(result, "id"))]);
    format!("{tally} {advice}")
}

/// Reports the lapsed proposals, and why no vote can be confirmed if that is so.
pub(crate) fn print_warnings(context: &CliContext, results: &Value) {
    let has_changed_set =
        list_field(results, "tallies").any(|tally| tally["kind"] == "proposal" && tally["outcome"] == "passed");
    // After any other vote they would only distract from its tally.
    if has_changed_set || list_field(results, "tallies").next().is_none() {
        for result in list_field(results, "lapsed") {
            errln!("{}", result_text(context, result));
        }
    }
    if results["readiness"]["status"] != "no-quorum" {
        return;
    }
    if has_changed_set {
        context.eprint("tally.set-starting", &[]);
    } else {
        errln!("{}", readiness_text(context, &results["readiness"]));
    }
}

/// Reports who made an open proposal and why, and the keys that it changes, since validators can share a name.
pub(crate) fn print_proposal_details(context: &CliContext, network: &Value, id: &Value) {
    let Some(proposal) = list_field(network, "proposals").find(|proposal| proposal["id"] == *id) else {
        return;
    };
    let proposer = list_field(network, "validators").find(|validator| validator["party"] == proposal["by"]);
    let name = proposer.map_or_else(|| text_field(proposal, "by"), |one| localized_name(context, one));
    let reason = text_field(proposal, "reason");
    let mut lines = vec![context.translate("tally.proposed-by", &[("name", &name), ("reason", &reason)])];
    for validator in list_field(network, "validators") {
        if list_field(proposal, "changes").any(|change| change["key"] == validator["key"]) {
            let code = if validator["reached"] == true {
                "tally.reachable"
            } else {
                "tally.unreachable"
            };
            lines.push(format!(
                "{} · {}",
                text_field(validator, "key"),
                context.translate(code, &[])
            ));
        }
    }
    if let Some(result) = list_field(network, "proposal_results").find(|result| result["id"] == *id) {
        lines.extend(risks(context, &result["tally"]));
    }
    for line in lines {
        errln!("     {line}");
    }
}

/// Prints the receipt of one vote, and its tally.
pub(crate) fn print_vote(context: &CliContext, client: &Client, receipt: Value, as_json: bool) -> Result<u8> {
    let records = [receipt["record"].clone()];
    print_votes(context, client, receipt, &records, as_json)
}

/// Prints the receipt of the last of several votes, and the tallies of all.
pub(crate) fn print_votes(
    context: &CliContext,
    client: &Client,
    mut receipt: Value,
    records: &[Value],
    as_json: bool,
) -> Result<u8> {
    let results = fetch_results(context, client, records);
    if as_json {
        receipt["results"] = results;
        print_json(&receipt)?;
        return Ok(0);
    }
    let is_rejected = results["rejected"].get(text_field(&receipt, "record")).is_some();
    if is_rejected {
        context.print_fields("tally.rejected", &receipt, &["record"]);
    } else {
        print_receipt(context, &receipt, false)?;
    }
    for reason in results["rejected"].as_object().into_iter().flat_map(Map::values) {
        let reason: UserError = base::json::from_value(reason.clone()).unwrap_or_else(UserError::bad_reply);
        errln!("{}", reason.message(context.language));
    }
    for tally in list_field(&results, "tallies") {
        errln!("{}", tally_text(context, tally));
    }
    if receipt["status"] != "confirmed" && !is_rejected {
        context.eprint("tally.not-counted", &[]);
    }
    print_warnings(context, &results);
    Ok(0)
}

/// Reports the difficulty in force and the open votes on it.
pub(crate) fn print_difficulty(context: &CliContext, stamps: &Value) {
    context.eprint("tally.difficulty", &[("difficulty", &text_field(stamps, "difficulty"))]);
    for vote in list_field(stamps, "votes") {
        let name = localized_name(context, vote);
        context.eprint(
            "open.vote-of",
            &[("name", &name), ("difficulty", &text_field(vote, "difficulty"))],
        );
    }
}

/// Reports the weight that has approved a rule set that is not in force yet.
pub(crate) fn print_rule_approvals(context: &CliContext, page: &Value) {
    if let Some(weight) = page["rules"]["approving_weight"].as_u64() {
        let needed = text_field(&page["quorum"], "needed");
        context.eprint(
            "network.upgrade-progress",
            &[("weight", &weight.to_string()), ("needed", &needed)],
        );
    }
}
