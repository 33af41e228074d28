//! Child processes that are cleaned up with their test.

use std::io;
use std::process::{Child, ChildStdout, Command, Stdio};

/// A child in its own process group. A watchdog shell kills the group when its standard input closes: on drop, and also
/// when the test process is killed. On Windows the child's tree is killed on drop only.
pub struct ProcessGroup {
    child: Child,
    watchdog: Option<Child>,
}

impl ProcessGroup {
    /// Spawns the command without standard input.
    pub fn start(command: &mut Command) -> io::Result<Self> {
        let program = command.get_program().to_string_lossy().into_owned();
        let child = own_group(command).stdin(Stdio::null()).spawn();
        let child =
            child.map_err(|error| io::Error::new(error.kind(), format!("{program} does not start: {error}")))?;
        let script = "read -r _; kill -KILL -$0 2>/dev/null";
        let mut shell = Command::new("sh");
        shell.args(["-c", script, &child.id().to_string()]);
        own_group(&mut shell)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let watchdog = cfg!(unix).then(|| shell.spawn()).transpose()?;
        Ok(Self { child, watchdog })
    }

    /// The child's process id.
    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Takes the child's standard output, if it is piped.
    pub fn take_stdout(&mut self) -> io::Result<ChildStdout> {
        let none = || io::Error::other("its output is not piped");
        self.child.stdout.take().ok_or_else(none)
    }
}

fn own_group(command: &mut Command) -> &mut Command {
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
    command
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // These calls fail only if the process has ended already.
        let _killed = match &mut self.watchdog {
            // `wait` closes its standard input.
            Some(watchdog) => watchdog.wait(),
            None => Command::new("taskkill")
                .args(["/T", "/F", "/PID", &self.pid().to_string()])
                .status(),
        };
        let _ended = self.child.wait();
    }
}
