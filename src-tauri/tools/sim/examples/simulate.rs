//! `sealroad sim --json` without the application, which `cargo xtask mutants` would otherwise build for each mutant.

use clap::Parser;
use std::error::Error;
use std::io::Write;

#[derive(Parser)]
struct Command {
    #[command(flatten)]
    simulation: sim::SimArgs,
}

fn main() -> Result<(), Box<dyn Error>> {
    let report = sim::run(&Command::parse().simulation.plan()).map_err(|error| format!("{error:?}"))?;
    Ok(writeln!(std::io::stdout(), "{}", serde_json::to_string(&report)?)?)
}
