//! Runs a command with a time limit.
//!
//! On Unix each command gets its own process group, which is killed when the command exits, when it times out, and when
//! xtask itself dies. On Windows the process tree is killed when it times out, and Ctrl-C reaches all of the console.

use std::{
    env,
    ffi::{OsStr, OsString},
    fs::{self, File},
    io,
    num::NonZero,
    path::Path,
    process::{Child, Command, ExitStatus, Stdio},
    sync::{
        atomic::{AtomicU32, Ordering},
        mpsc,
    },
    thread,
    time::{Duration, Instant},
};

use serde_json::Value;

use crate::{Result, clock, paths};

/// A command that runs in the repository root, without standard input.
pub struct Cmd {
    command: Command,
    timeout: Duration,
}

/// The result of a command.
pub struct Output {
    /// On failure, the command line and how it ended.
    pub status: Result,
    /// Standard output and standard error, interleaved.
    pub text: String,
    pub elapsed: Duration,
}

impl Cmd {
    /// `line` is split at whitespace; pass paths and user input with [`Cmd::arg`].
    pub fn new(line: &str, timeout_minutes: u64) -> Self {
        let mut words = line.split_whitespace();
        Self::program(words.next().unwrap_or_default(), timeout_minutes).args(words)
    }

    pub fn program(program: impl AsRef<OsStr>, timeout_minutes: u64) -> Self {
        let mut command = self::clean_command(program);
        command.current_dir(paths::repo("")).stdin(Stdio::null());
        let timeout = Duration::from_secs(timeout_minutes * 60);
        Self { command, timeout }
    }

    pub fn arg(self, arg: impl AsRef<OsStr>) -> Self {
        self.args([arg])
    }

    pub fn args(mut self, args: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Self {
        self.command.args(args);
        self
    }

    pub fn env(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        self.command.env(name, value);
        self
    }

    pub fn envs(mut self, variables: Vec<(&str, OsString)>) -> Self {
        self.command.envs(variables);
        self
    }

    pub fn current_dir(mut self, dir: &Path) -> Self {
        self.command.current_dir(dir);
        self
    }

    /// Runs the command and shows its output live.
    pub fn run(mut self) -> Result {
        let status = self.wait();
        self.check(status)
    }

    /// Runs the command and returns its output, which is part of the error if it fails.
    pub fn read(self) -> Result<String> {
        let Output { status, text, .. } = self.output();
        status.map_err(|error| format!("{text}{error}")).map(|()| text)
    }

    /// Runs the command and parses the first line of its output that is a JSON object.
    pub fn read_json(self) -> Result<Value> {
        let text = self.read()?;
        let line = text.lines().find(|line| line.starts_with('{')).unwrap_or_default();
        serde_json::from_str(line).map_err(|error| format!("{text}not JSON: {error}"))
    }

    /// Runs the command and captures its output.
    pub fn output(self) -> Output {
        static NEXT_LOG_ID: AtomicU32 = AtomicU32::new(0);
        let id = NEXT_LOG_ID.fetch_add(1, Ordering::Relaxed);
        let log = paths::repo(format!("target/tmp/xtask-{}-{id}.log", std::process::id()));
        let output = self.output_to(&log);
        let _best_effort = fs::remove_file(log);
        output
    }

    /// Runs the command and captures its output in a log file.
    pub fn output_to(mut self, log: &Path) -> Output {
        let start = Instant::now();
        let status = self.redirect(log).and_then(|()| self.wait());
        Output {
            status: self.check(status),
            text: String::from_utf8_lossy(&fs::read(log).unwrap_or_default()).into_owned(),
            elapsed: start.elapsed(),
        }
    }

    fn redirect(&mut self, log: &Path) -> io::Result<()> {
        log.parent().map_or(Ok(()), fs::create_dir_all)?;
        let file = File::create(log)?;
        self.command.stdout(file.try_clone()?).stderr(file);
        // No colours, progress bars or prompts.
        let plain = [("CARGO_TERM_COLOR", "never"), ("NO_COLOR", "1"), ("CI", "true")];
        self.command.envs(plain);
        Ok(())
    }

    fn wait(&mut self) -> io::Result<ExitStatus> {
        let (mut child, tree) = ProcessTree::spawn(&mut self.command)?;
        let (sender, exited) = mpsc::channel();
        thread::spawn(move || sender.send(child.wait()));
        let status = exited.recv_timeout(self.timeout);
        tree.kill(status.is_ok())?;
        status.map_err(|_| io::Error::other(format!("timed out after {} s", self.timeout.as_secs())))?
    }

    fn check(&self, status: io::Result<ExitStatus>) -> Result {
        let reason = match status {
            Ok(status) if status.success() => return Ok(()),
            Ok(status) => status.to_string(),
            Err(error) => error.to_string(),
        };
        let words = std::iter::once(self.command.get_program()).chain(self.command.get_args());
        let words: Vec<_> = words.map(OsStr::to_string_lossy).collect();
        Err(format!("`{}` failed: {reason}", words.join(" ")))
    }
}

/// A command and its descendants. This holds a watchdog that kills them once its standard input closes.
#[cfg(unix)]
struct ProcessTree(Child);

#[cfg(unix)]
impl ProcessTree {
    fn spawn(command: &mut Command) -> io::Result<(Child, Self)> {
        use std::os::unix::process::CommandExt;
        /// SIGTERM comes first so that a command can stop children that have process groups of their own.
        const WATCHDOG_SCRIPT: &str = "read -r _; kill -TERM -$0 && sleep 1 && kill -KILL -$0";
        let child = command.process_group(0).spawn()?;
        let watchdog = Command::new("sh")
            .args(["-c", WATCHDOG_SCRIPT, &child.id().to_string()])
            .stdin(Stdio::piped())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()?;
        Ok((child, Self(watchdog)))
    }

    fn kill(mut self, _root_has_exited: bool) -> io::Result<()> {
        // `wait` closes the watchdog's standard input.
        self.0.wait().map(drop)
    }
}

/// A command and its descendants, by the command's process id.
#[cfg(windows)]
struct ProcessTree(u32);

#[cfg(windows)]
impl ProcessTree {
    fn spawn(command: &mut Command) -> io::Result<(Child, Self)> {
        let child = command.spawn()?;
        let tree = Self(child.id());
        Ok((child, tree))
    }

    fn kill(self, root_has_exited: bool) -> io::Result<()> {
        // The id of a process that has exited may already be another's.
        if root_has_exited {
            return Ok(());
        }
        let mut taskkill = Command::new("taskkill");
        taskkill
            .args(["/F", "/T", "/PID", &self.0.to_string()])
            .output()
            .map(drop)
    }
}

pub fn cores() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// A [`Command`] without the variables that cargo sets for xtask itself. Build scripts watch them, so switching between
/// `cargo` and `cargo xtask` would rebuild everything.
pub fn clean_command(program: impl AsRef<OsStr>) -> Command {
    // By itself `Command` finds only `.exe` files on Windows.
    let name = program.as_ref().to_str().filter(|_| cfg!(windows));
    let mut command = name
        .and_then(paths::find_program)
        .map_or_else(|| Command::new(&program), Command::new);
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    clock::use_real_time(&mut command);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_both_streams_and_the_exit_code() {
        let script = "fs.writeSync(1, 'out\\n'); fs.writeSync(2, 'err\\n'); process.exit(3)";
        let output = Cmd::new("node --eval", 1).arg(script).output();
        assert!(output.status.unwrap_err().ends_with(": 3"));
        assert_eq!(output.text, "out\nerr\n");
    }

    #[test]
    fn stops_a_command_that_hangs() {
        let mut cmd = Cmd::new("node --eval", 1).arg("setTimeout(() => {}, 600000)");
        cmd.timeout = Duration::from_millis(50);
        assert!(cmd.output().status.unwrap_err().contains("timed out"));
    }

    #[test]
    #[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
    fn kills_processes_left_behind() {
        let pid = Cmd::new("sh -c", 1).arg("sleep 600 & echo $!").read().unwrap();
        let is_running = || {
            let stat = fs::read_to_string(format!("/proc/{}/stat", pid.trim())).unwrap_or_default();
            stat.contains("(sleep)") && !stat.contains(") Z ") && !stat.contains(") X ")
        };
        let deadline = Instant::now() + Duration::from_secs(60);
        while is_running() {
            assert!(Instant::now() < deadline, "the child is still running");
            thread::yield_now();
        }
    }

    #[test]
    fn a_missing_program_fails() {
        assert!(Cmd::new("no-such-program", 1).output().status.is_err());
    }
}
