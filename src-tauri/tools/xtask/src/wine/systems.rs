//! Runs the terminal program on Linux, and on Windows as a fresh Wine prefix imitates it.

use std::{
    ffi::OsStr,
    fs::{self, File},
    io::{Read as _, Write as _},
    net::TcpStream,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::atomic::{AtomicU32, Ordering},
    thread,
    time::{Duration, Instant},
};

use serde_json::Value;

use crate::{Result, paths, process::Cmd};

pub const PASSPHRASE: &str = "正确的 Pferdebatterie ü";
const TIMEOUT: Duration = Duration::from_secs(600);
/// Wine would offer to download .NET and a browser, and add entries to the desktop's menu.
const DISABLED_LIBRARIES: &str = "mscoree,mshtml,winemenubuilder.exe=";
/// Rust's standard library takes random numbers from a library that Wine 8 lacks.
const RANDOM_LIBRARY: &str = "unsigned char SystemFunction036(void *, unsigned long);
__declspec(dllexport) int ProcessPrng(void *bytes, unsigned long long count) { return SystemFunction036(bytes, count); }";

/// One of the two systems, with its build of the terminal program.
pub struct System {
    pub program: PathBuf,
    /// Holds the home folder, the output of commands and the Wine prefix.
    scratch: PathBuf,
    is_wine: bool,
}

/// A started program; killed on drop.
pub struct Process {
    child: Child,
    line: String,
    stdout: PathBuf,
    stderr: PathBuf,
}

/// A running `sealroad serve` or `sealroad validator`.
pub struct Server {
    pub process: Process,
    ready: Value,
}

impl System {
    pub fn linux(scratch: &Path, program: &Path) -> Self {
        Self {
            program: program.to_owned(),
            scratch: scratch.to_owned(),
            is_wine: false,
        }
    }

    /// Creates the prefix. `program` is where the installer puts it, inside the user's profile.
    pub fn windows(scratch: &Path, program: &str) -> Result<Self> {
        let mut system = Self::linux(scratch, Path::new(""));
        system.is_wine = true;
        let prefix = scratch.join("prefix");
        let source = scratch.join("random.c");
        fs::create_dir_all(&prefix).map_err(paths::io_error(&prefix))?;
        // Otherwise Wine would start its services again for each command.
        let persistent = system.command("wineserver").arg("-p").status();
        persistent.map_err(|error| format!("wineserver: {error}"))?;
        system.start("wineboot", &["--init"])?.require_exit(0)?;
        system.start("winecfg", &["-v", "win10"])?.require_exit(0)?;
        let library = prefix.join("drive_c/windows/system32/bcryptprimitives.dll");
        if !library.exists() {
            paths::write(&source, RANDOM_LIBRARY.as_bytes())?;
            let compile = Cmd::new("x86_64-w64-mingw32-gcc -shared -o", 5);
            compile.arg(library).arg(source).arg("-ladvapi32").read()?;
        }
        system.program = system.profile().join(program);
        Ok(system)
    }

    /// The Windows user's profile.
    pub fn profile(&self) -> PathBuf {
        let users = fs::read_dir(self.scratch.join("prefix/drive_c/users"));
        let mut users = users.into_iter().flatten().flatten().map(|user| user.path());
        users.find(|user| !user.ends_with("Public")).unwrap_or_default()
    }

    /// The system's own spelling of an absolute path.
    pub fn path(&self, path: &Path) -> String {
        if self.is_wine {
            format!("Z:{}", path.display()).replace('/', "\\")
        } else {
            path.display().to_string()
        }
    }

    fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command
            .env_clear()
            .envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
        command
            .env("HOME", &self.scratch)
            .env("WINEPREFIX", self.scratch.join("prefix"));
        command.envs([
            ("WINEDEBUG", "-all"),
            ("WINEDLLOVERRIDES", DISABLED_LIBRARIES),
            ("LANG", "C.UTF-8"),
            ("SEALROAD_PASSPHRASE", PASSPHRASE),
        ]);
        command.current_dir(&self.scratch).stdin(Stdio::null());
        command
    }

    /// Starts any program of this system.
    pub fn start(&self, program: impl AsRef<OsStr>, arguments: &[&str]) -> Result<Process> {
        static NEXT_ID: AtomicU32 = AtomicU32::new(0);
        let id = NEXT_ID.fetch_add(1, Ordering::Relaxed);
        // Files, because Wine's services would keep a pipe open.
        let [stdout, stderr] = ["out", "err"].map(|ending| self.scratch.join(format!("{id}.{ending}")));
        let create = |file: &Path| File::create(file).map_err(paths::io_error(file));
        let mut command = self.command(if self.is_wine {
            OsStr::new("wine")
        } else {
            program.as_ref()
        });
        command.args(self.is_wine.then_some(program.as_ref())).args(arguments);
        let line = format!("{} {}", program.as_ref().display(), arguments.join(" "));
        let child = command.stdout(create(&stdout)?).stderr(create(&stderr)?).spawn();
        let child = child.map_err(|error| format!("{line}: {error}"))?;
        Ok(Process {
            child,
            line,
            stdout,
            stderr,
        })
    }

    /// Starts `sealroad`. `line` is split at spaces, and each `{}` in it is the next path.
    pub fn sealroad(&self, line: &str, paths: &[&Path]) -> Result<Process> {
        let mut paths = paths.iter().map(|path| self.path(path));
        let fill = |word: &str| match word {
            "{}" => paths.next().unwrap_or_default(),
            _ => word.to_owned(),
        };
        let words: Vec<String> = line.split(' ').map(fill).collect();
        self.start(&self.program, &words.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Runs `sealroad`, which must succeed, and returns its output.
    pub fn run(&self, line: &str, paths: &[&Path]) -> Result<String> {
        self.sealroad(line, paths)?.require_exit(0)
    }

    /// Like [`Self::run`], with `--json`.
    pub fn json(&self, line: &str, paths: &[&Path]) -> Result<Value> {
        parse(&self.run(&format!("{line} --json"), paths)?)
    }

    /// Starts `serve` or `validator` and waits until it is ready.
    pub fn serve(&self, command: &str, data: &Path) -> Result<Server> {
        let mut process = self.sealroad(&format!("{command} --data {{}}"), &[data])?;
        let mut ready = Value::Null;
        wait_until(command, || {
            ready = parse(&read(&process.stdout)).unwrap_or_default();
            Ok(!ready.is_null() || process.exit_code()?.is_some())
        })?;
        if ready.is_null() {
            Err(process.failure("ended"))
        } else {
            Ok(Server { process, ready })
        }
    }
}

impl Drop for System {
    fn drop(&mut self) {
        if self.is_wine {
            // Ends the processes of this prefix only.
            let _may_have_ended = self.command("wineserver").arg("-k").status();
        }
    }
}

impl Process {
    fn exit_code(&mut self) -> Result<Option<i32>> {
        let status = self.child.try_wait().map_err(|error| error.to_string())?;
        Ok(status.map(|status| status.code().unwrap_or(-1)))
    }

    fn failure(&self, how: &str) -> String {
        format!("`{}` {how}\n{}{}", self.line, read(&self.stdout), read(&self.stderr))
    }

    /// Waits for this exit code. Returns standard output, or standard error if the code is that of an error.
    pub fn require_exit(mut self, code: i32) -> Result<String> {
        wait_until(&self.line.clone(), || Ok(self.exit_code()?.is_some()))?;
        match self.exit_code()?.unwrap_or(-1) {
            found if found != code => Err(self.failure(&format!("exited with {found}, not {code}"))),
            2 => Ok(read(&self.stderr)),
            _ => Ok(read(&self.stdout)),
        }
    }

    /// Sends SIGINT, which Wine delivers as Ctrl-C.
    pub fn interrupt(self) -> Result<Self> {
        Cmd::new(&format!("kill -INT {}", self.child.id()), 1).read()?;
        Ok(self)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _may_have_ended = self.child.kill().and_then(|()| self.child.wait());
    }
}

impl Server {
    /// Makes a call that must succeed.
    pub fn call(&self, request: &Value) -> Result<Value> {
        let url = paths::json_string(&self.ready, "url")?;
        let token = paths::json_string(&self.ready, "token")?;
        let host = url.trim_start_matches("http://");
        let body = request.to_string();
        let head = format!("POST /call HTTP/1.1\r\nHost: {host}\r\nx-sealroad-token: {token}\r\nConnection: close");
        let message = format!("{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        let mut response = String::new();
        let exchanged = TcpStream::connect(host).and_then(|mut stream| {
            stream.set_read_timeout(Some(TIMEOUT))?;
            stream.write_all(message.as_bytes())?;
            stream.read_to_string(&mut response)
        });
        exchanged.map_err(|error| format!("{request}: {error}"))?;
        match response.split_once("\r\n\r\n") {
            Some((head, reply)) if head.starts_with("HTTP/1.1 200") => parse(reply),
            _ => Err(format!("{request}: {response}")),
        }
    }
}

fn read(file: &Path) -> String {
    String::from_utf8_lossy(&fs::read(file).unwrap_or_default()).into_owned()
}

fn parse(text: &str) -> Result<Value> {
    serde_json::from_str(text).map_err(|error| format!("{error}: {text}"))
}

pub fn wait_until(what: &str, mut condition: impl FnMut() -> Result<bool>) -> Result {
    let start = Instant::now();
    while !condition()? {
        if start.elapsed() > TIMEOUT {
            return Err(format!("timed out: {what}"));
        }
        thread::sleep(Duration::from_millis(100));
    }
    Ok(())
}
