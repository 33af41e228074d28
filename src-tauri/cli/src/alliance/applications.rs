//! The commands for applications and pending votes: `network pending`, `apply`, `admit` and `decline`.

use super::governance::{self, DECISION_TIMEOUT, POLL_INTERVAL, list_field, localized_name, text_field};
use super::tally;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result};
use clap::Args;
use serde_json::{Value, json};
use std::time::Instant;

/// The entries of `network pending` that a command is about.
#[derive(Debug, Args)]
pub(crate) struct EntryArgs {
    /// Number, name or code of an entry of `network pending`; repeatable.
    #[arg(required = true, value_name = "WHO")]
    who: Vec<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments of `network admit`.
#[derive(Debug, Args)]
pub(crate) struct AdmitArgs {
    #[command(flatten)]
    entries: EntryArgs,
    /// The reason; visible to all members. With it, or with a did:key, the vote is on membership only.
    #[arg(long)]
    reason: Option<String>,
    /// As an authority, which can hold goods; that takes more than two thirds.
    #[arg(long)]
    authority: bool,
    /// Admit the firm, and leave its offer to run a validator open.
    #[arg(long)]
    member_only: bool,
    /// Also vote for the firm's validator if another operator has proposed it, and never for a removal or suspension.
    #[arg(long, conflicts_with_all = ["reason", "authority", "member_only"])]
    with_validator: bool,
}

/// What a firm adds to its application.
#[derive(Debug, Args)]
pub(crate) struct OfferArgs {
    /// Whom the operators can call about the application.
    #[arg(long)]
    pub(crate) contact: Option<String>,
    /// Offer to run a validator on this machine, which others reach at this address.
    #[arg(long, value_name = "HOST:PORT")]
    pub(crate) validator: Option<String>,
}

/// Whether a text is an identifier rather than a name.
pub(crate) fn is_did_key(text: &str) -> bool {
    text.starts_with("did:key:")
}

/// Whether the name of an entry fits in any language; `fits` gets it in lower case.
pub(crate) fn has_name(entry: &Value, fits: &dyn Fn(&str) -> bool) -> bool {
    let names = entry["name"].as_object().into_iter().flat_map(|names| names.values());
    names.filter_map(Value::as_str).any(|name| fits(&name.to_lowercase()))
}

/// Finds the one entry that has this number, id, code or name, or else this part of a name.
fn find<'a>(entries: &[&'a Value], who: &str) -> Result<&'a Value> {
    let wanted = who.trim().to_lowercase();
    let is_number = wanted.parse::<u32>().is_ok();
    let bare = |text: &str| text.replace(' ', "");
    let by_handle =
        |entry: &Value| text_field(entry, "number") == wanted || bare(&text_field(entry, "id")) == bare(&wanted);
    // An applicant may have chosen a number as its name.
    let by_name = |entry: &Value| !is_number && has_name(entry, &|name| name == wanted);
    let by_part = |entry: &Value| !is_number && has_name(entry, &|name| name.contains(&wanted));
    let by_offer = |entry: &Value| entry["offers"].is_array() && bare(&text_field(entry, "code")) == bare(&wanted);
    let tests: [&dyn Fn(&Value) -> bool; 4] = [&by_handle, &by_offer, &by_name, &by_part];
    for test in tests.into_iter().filter(|_| !wanted.is_empty()) {
        let found: Vec<&'a Value> = entries.iter().copied().filter(|entry| test(entry)).collect();
        match found.as_slice() {
            [] => {}
            // Operators who accept an offer at the same time each propose it. Votes must gather on one of these.
            [oldest, others @ ..] if others.iter().all(|other| has_same_offers(oldest, other)) => return Ok(*oldest),
            _ => return Err(ErrorCode::ApplyAmbiguous.with("value", who)),
        }
    }
    Err(ErrorCode::ApplyGone.with("value", who))
}

fn has_same_offers(one: &Value, other: &Value) -> bool {
    one["offers"].is_array() && one["offers"] == other["offers"]
}

/// Whether an entry suspends a firm or removes a validator.
fn is_exclusion(entry: &Value) -> bool {
    let has_removal = |name: &str| name.starts_with("− ") || name.contains(", − ");
    entry["kind"] == "suspension" || (entry["kind"] == "proposal" && has_name(entry, &has_removal))
}

/// Finds one entry for each of `who`. A firm's name also fits its exclusion; that is documented, so it only warns.
fn find_each<'a>(context: &CliContext, entries: &[&'a Value], who: &[String]) -> Result<Vec<&'a Value>> {
    let mut chosen = Vec::new();
    for one in who {
        let entry = find(entries, one)?;
        let number = text_field(entry, "number");
        if is_exclusion(entry) && number != one.trim() {
            context.eprint("tally.exclusion", &[("value", one), ("number", &number)]);
        }
        chosen.push(entry);
    }
    Ok(chosen)
}

/// Finds these applicants, and the oldest proposal that adds just their validators unless we support it already.
fn find_with_validators<'a>(entries: &[&'a Value], who: &[String]) -> Result<Vec<&'a Value>> {
    let mut chosen = Vec::new();
    for one in who {
        let entry = find(entries, one)?;
        if is_exclusion(entry) {
            return Err(ErrorCode::ApplyExclusion
                .with("value", one)
                .with("number", text_field(entry, "number")));
        }
        chosen.push(entry);
    }
    let codes: Vec<Value> = chosen.iter().map(|entry| entry["code"].clone()).collect();
    for &entry in entries {
        let is_offered = entry["offers"].is_array() && list_field(entry, "offers").all(|code| codes.contains(code));
        if is_offered && !chosen.iter().any(|other| has_same_offers(entry, other)) {
            chosen.push(entry);
        }
    }
    chosen.retain(|entry| entry["own_approval"].is_null());
    Ok(chosen)
}

fn fresh_page(client: &Client) -> Result<Value> {
    client.call(json!({ "call": "applications", "fresh": true }))
}

/// A member of the pending entry of this kind that `who` names.
pub(crate) fn pending_field(client: &Client, kind: &str, who: &str, field: &str) -> Result<String> {
    let page = fresh_page(client)?;
    let entries: Vec<&Value> = list_field(&page, "pending").filter(|one| one["kind"] == kind).collect();
    Ok(text_field(find(&entries, who)?, field))
}

/// The did:key of the applicant or member that `who` names.
pub(crate) fn resolve_party(client: &Client, who: &str) -> Result<String> {
    if is_did_key(who) {
        return Ok(who.to_owned());
    }
    let page = fresh_page(client)?;
    let network = client.request("network")?;
    let about_a_firm = |entry: &&Value| entry["kind"] != "proposal" && entry["kind"] != "device";
    let mut entries: Vec<&Value> = list_field(&page, "pending").filter(about_a_firm).collect();
    for member in list_field(&network, "members") {
        if entries.iter().all(|entry| entry["party"] != member["party"]) {
            entries.push(member);
        }
    }
    Ok(text_field(find(&entries, who)?, "party"))
}

/// Prints our own application, and what awaits our decision.
pub(crate) fn show_pending(context: &CliContext, as_json: bool) -> Result<u8> {
    print_page(context, &Client::open_unlocked(context)?, as_json)
}

/// Applies again or offers a validator, and prints where the application stands.
pub(crate) fn apply(context: &CliContext, offer: &OfferArgs, as_json: bool) -> Result<u8> {
    let client = Client::open_with_passphrase(context)?;
    client.call(json!({ "call": "apply", "contact": offer.contact, "validator": offer.validator }))?;
    print_page(context, &client, as_json)
}

fn print_page(context: &CliContext, client: &Client, as_json: bool) -> Result<u8> {
    let until = Instant::now() + DECISION_TIMEOUT;
    while Instant::now() < until && client.request("applications")?["own"]["stage"] == "sending" {
        std::thread::sleep(POLL_INTERVAL);
    }
    let page = fresh_page(client)?;
    let network = client.request("network")?;
    print_output(&page, as_json, |page| {
        print_own(context, &page["own"]);
        if list_field(page, "pending").next().is_none() {
            context.print("terminal.pending-none", &[]);
        }
        print_entries(context, page, &network);
        if page["own"].is_null() {
            tally::print_warnings(context, &tally::fetch_results(context, client, &[]));
        }
    })
}

fn print_own(context: &CliContext, own: &Value) {
    if own.is_null() {
        return;
    }
    let stage = format!("joining.stage.{}", text_field(own, "stage"));
    context.print_fields(&stage, own, &["received", "validators"]);
    if own["needed"] != 0 {
        context.print_fields("joining.votes", own, &["votes", "needed"]);
    }
    for name in list_field(own, "declined_by") {
        let names = localized_name(context, &json!({ "name": name }));
        context.print("joining.declined-by", &[("names", &names)]);
    }
    context.print_fields("terminal.application-code", own, &["code"]);
}

fn print_entries(context: &CliContext, page: &Value, network: &Value) {
    for entry in list_field(page, "pending") {
        let addresses = list_field(entry, "addresses")
            .filter_map(Value::as_str)
            .map(str::to_owned);
        let mut parts = vec![
            localized_name(context, entry),
            context.translate(&format!("joining.kind.{}", text_field(entry, "kind")), &[]),
        ];
        parts.extend(["code", "country", "contact"].map(|name| text_field(entry, name)));
        parts.extend(addresses);
        if entry["needed"] != 0 {
            let [votes, needed] = ["votes", "needed"].map(|name| text_field(entry, name));
            parts.push(context.translate("joining.votes", &[("votes", &votes), ("needed", &needed)]));
        }
        if entry["voted"] == true {
            parts.push(context.translate("joining.voted", &[]));
        }
        if entry["unrecorded"] == true {
            parts.push(context.translate("tally.unrecorded", &[]));
        }
        if let Ok(name) = base::json::from_value::<systems::shared::goods::LocalText>(entry["invited_as"].clone()) {
            let name = base::convert::in_language(&name, context.language);
            parts.push(context.translate("joining.invited-as", &[("name", name)]));
        }
        if entry["namesake"] == true {
            parts.push(context.translate("joining.namesake", &[]));
        }
        parts.retain(|part| !part.is_empty());
        outln!("{:>3}  {}", text_field(entry, "number"), parts.join(" · "));
        tally::print_proposal_details(context, network, &entry["id"]);
    }
    if list_field(page, "pending").any(|entry| entry["code"].is_string()) {
        context.print("joining.compare", &[]);
    }
}

/// Votes for pending entries, or on the membership of any party.
pub(crate) fn admit(context: &CliContext, args: &AdmitArgs) -> Result<u8> {
    let EntryArgs { who, json } = &args.entries;
    if args.with_validator {
        let client = Client::open_with_passphrase(context)?;
        let page = fresh_page(&client)?;
        let entries: Vec<&Value> = list_field(&page, "pending").collect();
        return answer_entries(context, &client, &find_with_validators(&entries, who)?, "yes", *json);
    }
    if args.reason.is_none() && !args.authority && !who.iter().any(|one| is_did_key(one)) {
        return decide(
            context,
            &args.entries,
            if args.member_only { "member-only" } else { "yes" },
        );
    }
    let standing = if args.authority { "authority" } else { "admitted" };
    let reason = args.reason.clone();
    let reason = reason.unwrap_or_else(|| context.translate("joining.reason", &[]));
    let client = Client::open_with_passphrase(context)?;
    let parties: Vec<String> = who
        .iter()
        .map(|one| resolve_party(&client, one))
        .collect::<Result<_>>()?;
    for party in parties {
        let receipt = governance::submit_member_vote(&client, &party, standing, &reason)?;
        tally::print_vote(context, &client, receipt, *json)?;
    }
    Ok(0)
}

/// Gives one answer to the pending entries that the arguments name.
pub(crate) fn decide(context: &CliContext, args: &EntryArgs, answer: &str) -> Result<u8> {
    let client = Client::open_with_passphrase(context)?;
    let page = fresh_page(&client)?;
    let entries: Vec<&Value> = list_field(&page, "pending").collect();
    let chosen = find_each(context, &entries, &args.who)?;
    answer_entries(context, &client, &chosen, answer, args.json)
}

/// Signs the votes, and prints the status of the last record, the tallies, and the proposals that still await our vote.
fn answer_entries(context: &CliContext, client: &Client, chosen: &[&Value], answer: &str, as_json: bool) -> Result<u8> {
    let ids: Vec<&Value> = chosen.iter().map(|entry| &entry["id"]).collect();
    let signed = client.call(json!({ "call": "decide", "ids": ids, "answer": answer }))?;
    if let Some(last) = list_field(&signed, "records").last() {
        let receipt = governance::await_receipt(client, last)?;
        let records: Vec<Value> = list_field(&signed, "records").map(|record| record[0].clone()).collect();
        tally::print_votes(context, client, receipt, &records, as_json)?;
    } else {
        print_output(&json!({ "declined": ids }), as_json, |_| {
            context.print("terminal.declined", &[]);
        })?;
    }
    if !as_json {
        print_unanswered_proposals(context, &client.request("applications")?);
    }
    Ok(0)
}

fn print_unanswered_proposals(context: &CliContext, page: &Value) {
    for entry in list_field(page, "pending").filter(|entry| entry["kind"] == "proposal" && entry["voted"] == false) {
        let name = localized_name(context, entry);
        context.eprint(
            "tally.unanswered",
            &[("number", &text_field(entry, "number")), ("name", &name)],
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn applicant_is_found_with_its_offer_and_never_with_an_exclusion() {
        let member = |number: u32, name: &str, code: &str| json!({ "number": number, "id": code, "code": code, "kind": "member", "name": { "en": name } });
        let proposal = |number: u32, name: &str, offers: Value| json!({ "number": number, "kind": "proposal", "name": { "en": name }, "code": offers[0], "offers": offers });
        let list = [
            member(1, "Wien", "aa"),
            member(2, "Graz", "bb"),
            member(3, "Linz", "cc"),
            proposal(4, "+ Wien, − Bern", Value::Null),
            proposal(5, "+ Wien", json!(["aa"])),
            proposal(6, "+ Wien", json!(["aa"])),
            proposal(7, "+ Graz, + Linz", json!(["bb", "cc"])),
            proposal(8, "+ Chur", json!(["dd"])),
            proposal(9, "+ Chur", json!(["dd"])),
            proposal(10, "− Genf", Value::Null),
            json!({ "number": 11, "kind": "suspension", "name": { "en": "Zug" } }),
        ];
        let entries: Vec<&Value> = list.iter().collect();
        for (who, expected) in [
            ("Wien", "1 5"),
            ("aa", "1 5"),
            ("1", "1 5"),
            ("Wien 6", "1 6"),
            ("Graz", "2"),
            ("Graz Linz", "2 3 7"),
            ("Chur", "8"),
            ("dd", "8"),
        ] {
            let who: Vec<String> = who.split(' ').map(str::to_owned).collect();
            let chosen = find_with_validators(&entries, &who).unwrap();
            let numbers: Vec<String> = chosen.iter().map(|entry| text_field(entry, "number")).collect();
            assert_eq!(numbers.join(" "), expected, "{who:?}");
        }
        for who in ["Bern", "Genf", "Zug"] {
            let error = find_with_validators(&entries, &[who.to_owned()]).unwrap_err();
            assert_eq!(error.code, "apply.exclusion", "{who}");
        }
    }

    #[test]
    fn entry_is_found_only_if_it_is_unambiguous() {
        let entry = |number: u32, name: &str| json!({ "number": number, "id": format!("abcd 000{number}"), "name": { "zh": name } });
        let list = [
            entry(1, "Wien"),
            entry(2, "Wien Süd"),
            entry(4, "3"),
            entry(5, "Graz"),
            entry(6, "graz"),
        ];
        let entries: Vec<&Value> = list.iter().collect();
        let number = |who| {
            find(&entries, who)
                .map(|found| text_field(found, "number"))
                .unwrap_or_else(|error| error.code)
        };
        let cases = [
            ("2", "2"),
            ("wien", "1"),
            ("SÜD", "2"),
            ("ABCD0005", "5"),
            ("3", "apply.gone"),
            ("", "apply.gone"),
            ("Graz", "apply.ambiguous"),
        ];
        for (who, expected) in cases {
            assert_eq!(number(who), expected, "{who}");
        }
    }
}
