//! `sealroad void`: takes back a record, with the records that rest on it.

use crate::alliance::governance::{await_receipt, list_field, require_accepted, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::{ErrorCode, Result, UserError};
use base::convert::in_language;
use base::i18n::format_message;
use clap::Args;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;

/// Arguments of `sealroad void`.
#[derive(Debug, Args)]
pub(crate) struct VoidArgs {
    /// The record's id.
    record: String,
    /// Why it was wrong; the record's other parties can read it.
    #[arg(long, value_name = "TEXT")]
    reason: String,
    /// Only show what would follow.
    #[arg(long)]
    dry_run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Deserialize)]
struct Effect {
    code: String,
    values: BTreeMap<String, String>,
    names: BTreeMap<String, LocalText>,
}

/// Runs `sealroad void`.
pub(crate) fn run(context: &CliContext, args: &VoidArgs) -> Result<u8> {
    if args.reason.trim().is_empty() {
        return Err(ErrorCode::CorrectNoReason.at("reason"));
    }
    let client = Client::open_unlocked(context)?;
    let ask = |call: &str| client.call(json!({ "call": call, "record": args.record, "reason": args.reason }));
    let (review, needs_consent) = match ask("review-void") {
        Err(error) if error.code == ErrorCode::SharedVoidConsent => (ask("review-void-request"), true),
        review => (review, false),
    };
    let review = review.map_err(|error| explain(context, &client, &args.record, error))?;
    let mut records = Vec::new();
    let mut status = "planned".to_owned();
    if !args.dry_run {
        let signed = client.call(json!({ "call": "sign", "review": review["review"], "draft": null }))?;
        records.extend(list_field(&signed, "records").map(|record| record[0].clone()));
        // The last step counts only after all others.
        if let Some(last) = list_field(&signed, "records").last() {
            let receipt = await_receipt(&client, last)?;
            require_accepted(&receipt)?;
            status = text_field(&receipt, "status");
        }
    }
    let effects = list_field(&review, "correction").map(|effect| sentence(context, effect));
    let effects = effects.collect::<Result<Vec<_>>>()?;
    let outcome = match (args.dry_run, needs_consent) {
        (true, true) => "shared.void-consent",
        (true, false) => "terminal.void-planned",
        (false, true) => "terminal.void-requested",
        (false, false) if status == "confirmed" => "terminal.void-confirmed",
        (false, false) => "terminal.void-signed",
    };
    let report = json!({ "record": args.record, "status": status, "needs_consent": needs_consent,
        "records": records, "effects": effects });
    print_output(&report, args.json, |_| {
        effects.iter().for_each(|effect| outln!("{effect}"));
        context.print(outcome, &[("record", &args.record)]);
    })?;
    Ok(u8::from(needs_consent))
}

fn sentence(context: &CliContext, effect: &Value) -> Result<String> {
    let Effect {
        code,
        mut values,
        names,
    } = Effect::deserialize(effect).map_err(UserError::bad_reply)?;
    for (name, text) in names {
        values.insert(name, in_language(&text, context.language).to_owned());
    }
    let key = code.replacen("consequence.", "consequences.", 1);
    Ok(format_message(context.language, &key, &values))
}

/// Adds to a refusal what the window shows beside it: the record in the way, or the record's own procedure.
pub(crate) fn explain(context: &CliContext, client: &Client, record: &str, error: UserError) -> UserError {
    let value = |name: &str| error.values.get(name).cloned().unwrap_or_default();
    if error.values.contains_key("blocker") {
        return ErrorCode::CorrectBlocked
            .with("cause", format_message(context.language, &error.code, &error.values))
            .with(
                "kind",
                context.translate(&format!("kinds.{}", value("blocker_kind")), &[]),
            )
            .with("number", value("blocker_number"))
            .with("record", value("blocker"));
    }
    if error.code != ErrorCode::SharedVoidKind || record.is_empty() {
        return error;
    }
    match client.call(json!({ "call": "correction", "record": record })) {
        Ok(options) => UserError::relayed(&format!("correct.how.{}", text_field(&options, "remedy"))),
        Err(failure) => failure,
    }
}
