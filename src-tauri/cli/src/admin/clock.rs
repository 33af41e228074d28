//! `sealroad clock`: shows or confirms a jump of this computer's clock, and sets whether one stops signing.

use crate::client::Client;
use crate::{CliContext, print_output};
use app::Result;
use serde_json::{Value, json};

/// Arguments of `sealroad clock`.
#[derive(Debug, clap::Args)]
pub(crate) struct ClockArgs {
    /// Confirm that this computer's date is right.
    #[arg(long)]
    confirm: bool,
    /// On a main computer whose clock was ahead and is right again: record the entries of that time again now.
    #[arg(long)]
    record_again: bool,
    /// Whether a jump of the clock stops signing until it is confirmed.
    #[arg(long, value_parser = ["on", "off"])]
    check: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
pub(crate) fn run(context: &CliContext, args: &ClockArgs) -> Result<u8> {
    let client = if args.record_again {
        let client = Client::open_unlocked(context)?;
        client.request("record-again-today")?;
        client
    } else {
        Client::open_readable(context)?
    };
    if let Some(check) = &args.check {
        client.call(json!({ "call": "set-clock-check", "enabled": check == "on" }))?;
    }
    let session = client.request(if args.confirm { "confirm-clock" } else { "session" })?;
    let jump = &session["clock_jump"];
    let checks = session["checks_clock"] == true;
    print_output(&json!({ "check": checks, "jump": jump }), args.json, |_| {
        if jump.is_null() {
            context.print("terminal.clock-plausible", &[]);
        } else {
            context.print_fields("terminal.clock-jump", jump, &["now", "last"]);
        }
        if jump["future_records"].is_number() {
            context.print("terminal.clock-record-again", &[]);
        }
        context.print(
            if checks {
                "terminal.clock-check-on"
            } else {
                "terminal.clock-check-off"
            },
            &[],
        );
    })?;
    Ok(u8::from(!jump.is_null()))
}

/// Warns of a jump that does not stop the command.
pub(crate) fn warn_of_jump(context: &CliContext, session: &Value) {
    let jump = &session["clock_jump"];
    if jump["stops_signing"] == false {
        let times = ["now", "last"].map(|name| (name, jump[name].as_str().unwrap_or_default()));
        context.eprint("terminal.clock-jump", &times);
    }
}
