//! `sealroad grants`: lets another firm read a subject, ends that, and lists what is shared in both directions.

use super::governance::{list_field, require_accepted, sign_review, text_field};
use crate::admin::maintenance;
use crate::client::Client;
use crate::output::{errln, outln};
use crate::{CliContext, print_output};
use app::{ErrorCode, Result, UserError};
use base::convert::in_language;
use clap::{Args, Subcommand};
use ledger::{Party, Subject};
use membership::grants::parse_last_day;
use membership::grants::types::{GrantLine, GrantStatus, GrantsPage, ReaderLine, SubjectReaders};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use systems::credit::records::credit_file;
use systems::grants::is_grantable;
use systems::shared::goods::LocalText;

/// Grant subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum GrantsCommand {
    /// Let another firm read a subject that you are a party to. What it has read cannot be taken back.
    Give {
        #[command(flatten)]
        grant: GrantArgs,
        /// The last day, as 2027-03-31; without it the grant lasts until you end it.
        #[arg(long, value_name = "DAY")]
        until: Option<String>,
    },
    /// End a grant.
    End(GrantArgs),
    /// List what you share with other firms and what they share with you, or all who read one subject.
    List {
        /// A subject's id or number: list every firm that reads it, and why.
        subject: Option<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Names a grant.
#[derive(Debug, Args)]
pub(crate) struct GrantArgs {
    /// The subject's id or number, or `credit` for your credit score.
    subject: String,
    /// The reader's name or did:key.
    #[arg(long, value_name = "FIRM")]
    to: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs a grant subcommand.
pub(crate) fn run(context: &CliContext, command: &GrantsCommand) -> Result<u8> {
    match command {
        GrantsCommand::Give { grant, until } => sign(context, "grants.given.1", grant, until.as_deref()),
        GrantsCommand::End(grant) => sign(context, "grants.ended.1", grant, None),
        GrantsCommand::List {
            subject: Some(subject),
            json,
        } => {
            let (client, _copy) = maintenance::open_existing(context)?;
            let readers = readers_of(&client, &find_subject(&client, subject)?)?;
            print_output(&readers, *json, |readers| print_readers(context, readers))
        }
        GrantsCommand::List { subject: None, json } => {
            let (client, _copy) = maintenance::open_existing(context)?;
            let page: GrantsPage = client.call_as(json!({ "call": "grants" }))?;
            print_output(&page, *json, |page| {
                print_list(context, "terminal.grants-given", &page.given);
                print_list(context, "terminal.grants-received", &page.received);
            })
        }
    }
}

/// Signs a record about a grant and prints its effects.
fn sign(context: &CliContext, kind: &str, grant: &GrantArgs, last_day: Option<&str>) -> Result<u8> {
    // A mistyped day is refused before the folder is opened, but its end depends on the firm's zone.
    let mut until = last_day.map(parse_last_day).transpose()?;
    let client = Client::open_unlocked(context)?;
    if let Some(day) = last_day {
        client.adopt_firm_zone()?;
        until = Some(parse_last_day(day)?);
    }
    let mut body = until.map_or_else(|| json!({}), |until| json!({ "until": until }));
    let subject = find_subject(&client, &grant.subject)?;
    let reader = find_firm(&client, &grant.to)?;
    body["subject"] = json!(subject);
    body["reader"] = json!(reader);
    let review = client.call(json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }] }))?;
    let is_not_granted = list_field(&review, "problems").any(|problem| problem["code"] == "grants.not-granted");
    // A subject that is not held here has no reason to add to the refusal.
    if is_not_granted && let Ok(readers) = readers_of(&client, &subject) {
        for firm in readers.firms.iter().filter(|firm| firm.party == reader) {
            errln!("{}", describe_reader(context, firm));
        }
    }
    let receipt = sign_review(&client, &review)?;
    require_accepted(&receipt)?;
    print_output(&receipt, grant.json, |receipt| {
        for effect in list_field(&review["records"][0], "consequences") {
            let party: LocalText = base::json::from_value(effect["names"]["party"].clone()).unwrap_or_default();
            let key = text_field(effect, "code").replacen("consequence.", "consequences.", 1);
            let until = text_field(&effect["values"], "until");
            context.print(
                &key,
                &[("party", in_language(&party, context.language)), ("until", &until)],
            );
        }
        let code = if receipt["status"] == "confirmed" {
            "terminal.grant-confirmed"
        } else {
            "terminal.grant-signed"
        };
        context.print_fields(code, receipt, &["record"]);
    })
}

/// The only one of `found`, or an error that lists them.
fn only_match(found: BTreeSet<String>, text: &str, none: ErrorCode) -> Result<String> {
    let found = Vec::from_iter(found);
    match found.as_slice() {
        [one] => Ok(one.clone()),
        [] => Err(none.with("value", text)),
        _ => Err(ErrorCode::GrantAmbiguous
            .with("value", text)
            .with("expected", found.join(", "))),
    }
}

fn find_subject(client: &Client, text: &str) -> Result<String> {
    if text == "credit" {
        let us = text_field(&client.request("session")?, "party").parse::<Party>();
        return Ok(credit_file(&us.map_err(UserError::bad_reply)?).to_string());
    }
    if text.parse::<Subject>().is_ok() {
        return Ok(text.to_owned());
    }
    let results = client.call(json!({ "call": "search", "text": text, "limit": 100 }))?;
    let numbered = list_field(&results, "rows").filter(|row| text_field(row, "number").eq_ignore_ascii_case(text));
    let subjects = numbered.map(|row| text_field(row, "subject"));
    let found = subjects.filter(|subject| subject.parse::<Subject>().is_ok_and(|subject| is_grantable(&subject)));
    only_match(found.collect(), text, ErrorCode::UnknownSubject)
}

/// A firm by its did:key or its whole name. Names are not unique, so a part of one could hand the subject to another.
fn find_firm(client: &Client, text: &str) -> Result<String> {
    if text.parse::<Party>().is_ok() {
        return Ok(text.to_owned());
    }
    let parties = client.request("parties")?;
    let wanted = text.trim().to_lowercase();
    let is_named = |party: &&Value| {
        let mut names = party["profile"]["name"]
            .as_object()
            .into_iter()
            .flat_map(|names| names.values());
        names.any(|name| name.as_str().is_some_and(|name| name.to_lowercase() == wanted))
    };
    let named = parties.as_array().into_iter().flatten().filter(is_named);
    let found = named.filter_map(|party| party["party"].as_str().map(str::to_owned));
    only_match(found.collect(), text, ErrorCode::GrantUnknownFirm)
}

fn readers_of(client: &Client, subject: &str) -> Result<SubjectReaders> {
    client.call_as(json!({ "call": "readers", "subject": subject }))
}

fn describe_reader(context: &CliContext, firm: &ReaderLine) -> String {
    let key = format!("grants.reasons.{}", json!(firm.reason).as_str().unwrap_or_default());
    context.translate(&key, &[("name", in_language(&firm.name, context.language))])
}

fn print_readers(context: &CliContext, readers: &SubjectReaders) {
    for firm in &readers.firms {
        outln!("{}", describe_reader(context, firm));
    }
    let others = if readers.anybody {
        "grants.readers-anybody"
    } else {
        "grants.readers-others"
    };
    context.print(others, &[]);
}

fn print_list(context: &CliContext, heading: &str, lines: &[GrantLine]) {
    context.print(heading, &[("count", &lines.len().to_string())]);
    for GrantLine {
        grant, other, status, ..
    } in lines
    {
        let code = match (status, &grant.until) {
            (GrantStatus::Starting, _) => "terminal.grant-starting",
            (GrantStatus::InForce, Some(_)) => "terminal.grant-until",
            (GrantStatus::InForce, None) => "terminal.grant-open-ended",
            (GrantStatus::NotServed, _) => "terminal.grant-not-served",
            (GrantStatus::Ending, _) => "terminal.grant-ending",
            (GrantStatus::Ended, _) => "terminal.grant-ended",
        };
        let time = grant.ended.as_deref().or(grant.until.as_deref()).unwrap_or_default();
        let status = context.translate(code, &[("time", time)]);
        outln!(
            "  {}  {}  {status}",
            grant.subject,
            in_language(other, context.language)
        );
    }
}
