//! Finds the test programs that cargo has built. Started directly, they need neither cargo's lock nor its second of
//! start-up, which is paid several times for each.

use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::{Result, clock::FAKETIME, process::Cmd};

pub struct TestProgram {
    pub name: String,
    /// Cargo's flag that selects it, without the dashes: `lib`, `test NAME` or `bin NAME`.
    pub target: String,
    path: PathBuf,
    package_dir: PathBuf,
}

impl TestProgram {
    /// The programs that this `cargo test --no-run` command builds.
    pub fn built_by(build: Cmd) -> Result<Vec<Self>> {
        let messages = build.arg("--message-format=json").read()?;
        Ok(messages.lines().filter_map(Self::from_message).collect())
    }

    fn from_message(line: &str) -> Option<Self> {
        let message: Value = serde_json::from_str(line).ok()?;
        let program = Self {
            name: message["target"]["name"].as_str()?.to_owned(),
            target: target_flag(&message["target"])?,
            path: message["executable"].as_str()?.into(),
            package_dir: Path::new(message["manifest_path"].as_str()?).parent()?.into(),
        };
        (message["profile"]["test"] == true).then_some(program)
    }

    /// Runs in its package's folder, as under cargo.
    pub fn cmd(&self, timeout_minutes: u64) -> Cmd {
        Cmd::program(&self.path, timeout_minutes).current_dir(&self.package_dir)
    }

    /// Like [`Self::cmd`], with a clock that is so many days ahead.
    pub fn cmd_ahead(&self, days: u32, timeout_minutes: u64) -> Cmd {
        let faketime = Cmd::new(&format!("{FAKETIME} -f +{days}d"), timeout_minutes);
        faketime.arg(&self.path).current_dir(&self.package_dir)
    }
}

/// [`TestProgram::target`] for a target as cargo describes it.
pub fn target_flag(target: &Value) -> Option<String> {
    Some(match target["kind"][0].as_str()? {
        "lib" => "lib".to_owned(),
        kind => format!("{kind} {}", target["name"].as_str()?),
    })
}
