//! `sealroad clock`: shows or confirms a jump of this computer's clock.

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
    let session = client.request(if args.confirm { "confirm-clock" } else { "session" })?;
    let jump = &session["clock_jump"];
    print_output(&json!({ "jump": jump }), args.json, |_| {
        if jump.is_null() {
            context.print("terminal.clock-plausible", &[]);
        } else {
            context.print_fields("terminal.clock-jump", jump, &["now", "last"]);
        }
        if jump["future_records"].is_number() {
            context.print("terminal.clock-record-again", &[]);
        }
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
