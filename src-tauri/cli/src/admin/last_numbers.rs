//! `sealroad last-numbers`: after a restore, shows how far each series has come, and takes the numbers sent since.

use crate::alliance::governance::{list_field, text_field};
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, print_output};
use app::Result;
use serde_json::{Value, json};

/// Arguments of `sealroad last-numbers`.
#[derive(Debug, clap::Args)]
pub(crate) struct LastNumbersArgs {
    /// The last number that was sent out of a series, such as invoice=INV-2027-0012; repeatable. SSCCs wait for sscc=,
    /// with or without a number.
    #[arg(long, value_name = "SERIES=NUMBER", requires = "confirm", value_parser = parse_sent)]
    sent: Vec<Value>,
    /// Confirm that no later numbers were sent out than these, or than the backup has.
    #[arg(long)]
    confirm: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

fn parse_sent(text: &str) -> std::result::Result<Value, &'static str> {
    let (series, number) = text.split_once('=').ok_or("expected SERIES=NUMBER")?;
    Ok(json!({ "series": series, "number": number }))
}

/// Runs the command.
pub(crate) fn run(context: &CliContext, args: &LastNumbersArgs) -> Result<u8> {
    let client = Client::open_readable(context)?;
    if args.confirm {
        client.call(json!({ "call": "last-numbers-confirm", "numbers": args.sent }))?;
    }
    let question = client.request("last-numbers")?;
    print_output(&question, args.json, |question| {
        if question.is_null() {
            return context.print("terminal.last-numbers-confirmed", &[]);
        }
        context.print_fields("terminal.last-numbers-next", question, &["since"]);
        for series in list_field(question, "series") {
            outln!("  {} {}", text_field(series, "series"), text_field(series, "next"));
        }
    })?;
    Ok(u8::from(!question.is_null()))
}

/// Tells a script why the numbers that it is given have extra letters.
pub(crate) fn warn_if_unconfirmed(context: &CliContext, session: &Value) {
    if let Some(since) = session["restored_from"].as_str() {
        context.eprint("terminal.last-numbers-open", &[("since", since)]);
    }
}
