//! Fixture that runs `sealroad demo`, which creates a fresh network, keys and a sample trade, and exports evidence and
//! an anchor.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use test_support::TempFolder;

/// The output of one demo run. Its folder is removed on drop.
pub struct Demo {
    /// `evidence.json`.
    pub evidence: Vec<u8>,
    /// `anchor.json`.
    pub anchor: Vec<u8>,
    /// Where the anchor was written.
    pub anchor_path: PathBuf,
    pub folder: TempFolder,
}

impl Demo {
    /// Runs the demo with a temporary ledger.
    pub fn run(name: &str) -> Self {
        Self::run_with(name, false)
    }

    /// Runs the demo. With `persist`, its ledger stays on disk and can be extended.
    pub fn run_with(name: &str, persist: bool) -> Self {
        let folder = TempFolder::new(&format!("demo-{name}"));
        let mut program = Command::new(env!("CARGO_BIN_EXE_sealroad-terminal"));
        program.args(["demo", "--out"]).arg(folder.path());
        if persist {
            program.arg("--data").arg(folder.path().join("data"));
        }
        let status = program.stdout(Stdio::null()).status().unwrap();
        assert!(status.success(), "sealroad demo {status}");
        let read = |file: &str| fs::read(folder.path().join(file)).unwrap();
        Self {
            evidence: read("evidence.json"),
            anchor: read("anchor.json"),
            anchor_path: folder.path().join("anchor.json"),
            folder,
        }
    }

    pub fn evidence_file(&self) -> PathBuf {
        self.folder.path().join("evidence.json")
    }

    /// The ledger's data folder, if it was persisted.
    pub fn data_dir(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    /// Writes a file into the demo's folder.
    pub fn write_file(&self, name: &str, content: &[u8]) -> PathBuf {
        let file = self.folder.path().join(name);
        fs::write(&file, content).unwrap();
        file
    }
}
