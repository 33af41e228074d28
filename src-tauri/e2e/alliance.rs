//! An end-to-end fixture of four validator processes, founded and governed through the CLI as in the user guide.

use std::{
    error::Error,
    fs,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Command, Output, Stdio},
};
use test_support::ProcessGroup;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const VALIDATOR_COUNT: usize = 4;

/// A running alliance; its validators stop on drop.
pub struct Alliance {
    dir: PathBuf,
    validators: Vec<ProcessGroup>,
}

/// Returns a command for the CLI binary, which cargo builds next to the desktop binary.
pub fn cli_command() -> Result<Command> {
    let program = Path::new(env!("CARGO_BIN_EXE_sealroad-desktop")).with_file_name("sealroad");
    if !program.exists() {
        let why = "is missing: `cargo build --package sealroad`, or test the whole workspace";
        return Err(format!("{} {why}", program.display()).into());
    }
    let mut command = Command::new(program);
    command
        .env("SEALROAD_PASSPHRASE", "only to try it out")
        .env("LANG", "C")
        .env_remove("LC_ALL")
        .stdin(Stdio::null());
    Ok(command)
}

/// Runs a command to completion and fails unless it succeeds.
fn run(command: &mut Command) -> Result<Output> {
    let output = command.output()?;
    if output.status.success() {
        Ok(output)
    } else {
        Err(format!("{command:?}: {output:?}").into())
    }
}

impl Alliance {
    /// Founds the alliance and waits until every validator is ready.
    pub fn create(folder: &Path) -> Result<Self> {
        let dir = folder.join("lane");
        let args = ["network", "new", "--name", "Rail lane", "--country", "DE"];
        let local_args = ["--validators", "4", "--port", "0", "--dir"];
        run(cli_command()?.args(args).args(local_args).arg(&dir))?;
        let mut alliance = Self {
            dir,
            validators: Vec::new(),
        };
        alliance.start()?;
        Ok(alliance)
    }

    /// Starts the validators and waits until each is ready.
    pub fn start(&mut self) -> Result<()> {
        for number in 1..=VALIDATOR_COUNT {
            let log = fs::File::options()
                .create(true)
                .append(true)
                .open(self.log_path(number))?;
            let mut command = cli_command()?;
            command.args(["validator", "--data"]).arg(data_dir(&self.dir, number));
            self.validators
                .push(ProcessGroup::start(command.stdout(Stdio::piped()).stderr(log))?);
        }
        for at in 0..VALIDATOR_COUNT {
            let mut ready = String::new();
            BufReader::new(self.validators[at].take_stdout()?).read_line(&mut ready)?;
            if !ready.contains("url") {
                let log_text = fs::read_to_string(self.log_path(at + 1))?;
                return Err(format!("validator {} is not ready: {ready}{log_text}", at + 1).into());
            }
        }
        Ok(())
    }

    /// Stops all validators.
    pub fn stop(&mut self) {
        self.validators.clear();
    }

    fn log_path(&self, number: usize) -> PathBuf {
        self.dir.join(format!("{number}.log"))
    }

    /// The folder with the validators' databases and logs.
    pub fn folder(&self) -> &Path {
        &self.dir
    }

    /// The invitation file for new members.
    pub fn invitation_path(&self) -> PathBuf {
        self.dir.join("invitation.json")
    }

    /// Admits a party with two of four votes.
    pub fn admit(&self, party: &str) -> Result<()> {
        for number in [1, 2] {
            run(&mut self.vote_command(number, party)?)?;
        }
        Ok(())
    }

    /// Makes a member an authority with three of four votes.
    pub fn grant_authority(&self, party: &str) -> Result<()> {
        for number in [1, 2, 3] {
            run(self.vote_command(number, party)?.arg("--authority"))?;
        }
        Ok(())
    }

    fn vote_command(&self, number: usize, party: &str) -> Result<Command> {
        let mut command = cli_command()?;
        let args = ["network", "admit", party, "--reason", "founding member", "--data"];
        command.args(args).arg(data_dir(&self.dir, number));
        Ok(command)
    }

    /// Verifies a file against this network's anchor, as a third party would, and returns the CLI's output. Fails
    /// unless the file is accepted.
    pub fn verify(&self, evidence: &Path) -> Result<String> {
        let anchor = self.dir.join("anchor.json");
        let args = ["export", "--as", "anchor", "--out"];
        let validator_dir = data_dir(&self.dir, 4);
        run(cli_command()?.args(args).arg(&anchor).arg("--data").arg(validator_dir))?;
        let checked = run(cli_command()?.arg("verify").arg(evidence).arg("--anchor").arg(&anchor))?;
        Ok(String::from_utf8(checked.stdout)?)
    }
}

fn data_dir(dir: &Path, number: usize) -> PathBuf {
    dir.join(format!("validator-{number}"))
}
