//! `cargo xtask installs`: installs Sealroad from Git and from the `.deb`, outside the checkout, and has each installed
//! program do the main job in an empty folder.

use std::{
    env, fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::{self, Path, PathBuf},
    process::{Child, Stdio},
    sync::mpsc,
    thread,
    time::{Duration, Instant},
};

use serde_json::{Value, json};

use crate::{
    Result, bundle,
    counts::Counts,
    paths,
    process::{self, Cmd},
    setup::{self, Level, Probe},
    step,
};

const PASSPHRASE: &str = "only to try it out";
const PRODUCTS: &str = "SKU,Name,Unit\nLAMP-1,台灯,pcs\n";
const SHIPMENTS: &str = "Shipment number,Shipper,Consignee,From,To,Mode of transport,Goods,Packages\n\
    S-1,宁波灯具有限公司,Müller Leuchten GmbH,CNNGB,DEDUI,road,台灯,40\n";
const TIMEOUT: Duration = Duration::from_secs(300);
/// What the `.deb` must hold besides the terminal program, below `usr`.
const DEB_FILES: [&str; 6] = [
    "bin/sealroad-desktop",
    "lib/systemd/system/sealroad-validator.service",
    "lib/sysusers.d/sealroad.conf",
    "share/applications/Sealroad.desktop",
    "share/doc/sealroad/THIRD-PARTY-LICENSES.txt",
    "share/sealroad/verify.html",
];

/// Tries both installs, or else each of `given`: an installed program or a `.deb`. Returns whether all did the job.
pub fn run(given: &[&str]) -> Result<bool> {
    if !cfg!(target_os = "linux") {
        return Err("this runs on Linux only".to_owned());
    }
    setup::prepare(Level::Cli)?;
    setup::install_packages(&[(&["poppler-utils"], Probe::Program(&["pdftotext"]))])?;
    let try_file = |file: &&str| {
        let path = path::absolute(file).map_err(paths::io_error(Path::new(file)));
        if file.ends_with(".deb") {
            try_install(file, |root| unpack_deb(&path?, root))
        } else {
            try_install(file, |_| path)
        }
    };
    let counts: Counts = match given {
        [] => [
            try_install("cargo install --git", install_from_git),
            try_install("the .deb", |root| unpack_deb(&bundle::run(None)?, root)),
        ]
        .into_iter()
        .sum(),
        files => files.iter().map(try_file).sum(),
    };
    println!("{counts}");
    Ok(counts.failed == 0)
}

/// `install` gets a new folder and returns the terminal program.
fn try_install(name: &str, install: impl FnOnce(&Path) -> Result<PathBuf>) -> Counts {
    let start = Instant::now();
    let dir = env::temp_dir().join(format!("sealroad-install-{}", std::process::id()));
    let root = dir.join("root");
    let work = dir.join("work");
    let result = paths::empty_dir(&dir)
        .and_then(|()| paths::empty_dir(&work))
        .and_then(|()| install(&root))
        .and_then(|program| main_job(&program, &work));
    let _best_effort = fs::remove_dir_all(&dir);
    let error = result.as_ref().err().map(|error| format!("\n{error}"));
    step::print_result(name, result.is_ok(), start.elapsed(), &error.unwrap_or_default());
    Counts::single(result.is_ok())
}

/// Installs the newest commit. Cargo's own checkout of it has no built UI.
fn install_from_git(root: &Path) -> Result<PathBuf> {
    Cmd::new(
        "cargo install --locked sealroad --target-dir target/installs --root",
        180,
    )
    .arg(root)
    .arg(format!("--git=file://{}", paths::repo("").display()))
    .read()?;
    Ok(root.join("bin/sealroad"))
}

/// Leaves the system as it is: APT only checks that it could install the package.
fn unpack_deb(package: &Path, root: &Path) -> Result<PathBuf> {
    Cmd::new("apt-get install --simulate", 5).arg(package).read()?;
    Cmd::new("dpkg-deb --extract", 5).args([package, root]).read()?;
    match DEB_FILES.iter().find(|file| !root.join("usr").join(file).is_file()) {
        Some(file) => Err(format!("the package has no usr/{file}")),
        None => Ok(root.join("usr/bin/sealroad")),
    }
}

fn main_job(program: &Path, dir: &Path) -> Result {
    let tool = |program: &Path, line: &str| Cmd::program(program, 5).args(line.split(' ')).current_dir(dir);
    let sealroad = |line: &str| {
        tool(program, line)
            .args(["--data", "firm"])
            .env("SEALROAD_PASSPHRASE", PASSPHRASE)
            .read()
    };
    let party = set_up_in_browser(&Server::start(program, dir)?)?;

    for (kind, table) in [("products", PRODUCTS), ("shipments", SHIPMENTS)] {
        paths::write(&dir.join("table.csv"), table.as_bytes())?;
        sealroad(&format!("import table.csv --as {kind}"))?;
    }
    sealroad(&format!("export --subject product:{party}:LAMP-1 --out evidence.json"))?;
    sealroad("export --anchor --out anchor.json")?;
    sealroad("verify evidence.json --anchor anchor.json")?;
    sealroad("passport file LAMP-1 --out passport.html")?;
    sealroad("verify passport.html --anchor anchor.json")?;

    sealroad("print cmr --subject S-1 --language en+zh --out cmr.pdf")?;
    let text = tool(Path::new("pdftotext"), "cmr.pdf -").read()?;
    require(
        "the PDF's text",
        &text,
        &["宁波灯具有限公司", "Müller Leuchten", "台灯"],
    )?;
    // Only a subset that is embedded has a tag and `+` before its name.
    let fonts = tool(Path::new("pdffonts"), "cmr.pdf").read()?;
    require(
        "the PDF's fonts",
        &fonts,
        &["+NotoSans-Regular", "+NotoSansHans-Regular"],
    )
}

/// Loads the UI as a browser would, sets up a firm and returns its id.
fn set_up_in_browser(server: &Server) -> Result<String> {
    let index = server.request("GET /", "")?;
    require("the UI", &index, &["type=\"module\"", "\"./assets/"])?;
    for rest in index.split("\"./").skip(1) {
        server.request(&format!("GET /{}", rest.split('"').next().unwrap_or_default()), "")?;
    }
    require(
        "the verifier",
        &server.request("GET /verify.html", "")?,
        &["script-src 'sha256-"],
    )?;
    let profile = json!({ "name": { "en": "Ningbo Lamps", "zh": "宁波灯具有限公司" }, "country": "CN",
        "roles": ["exporter"], "identifiers": [] });
    let call = json!({ "call": "set-up", "passphrase": PASSPHRASE, "profile": profile });
    let session = server.request("POST /call", &call.to_string())?;
    paths::json_string(&parse(&session)?, "party")
}

fn require(what: &str, text: &str, parts: &[&str]) -> Result {
    let missing = parts.iter().find(|part| !text.contains(*part));
    missing.map_or(Ok(()), |part| Err(format!("{text}\n{what}: no {part}")))
}

fn parse(text: &str) -> Result<Value> {
    serde_json::from_str(text).map_err(|error| format!("{text}\n`sealroad serve` wrote no JSON: {error}"))
}

/// `sealroad serve`, until it is dropped.
struct Server {
    process: Child,
    ready: Value,
}

impl Server {
    fn start(program: &Path, dir: &Path) -> Result<Self> {
        let mut command = process::clean_command(program);
        command.args(["serve", "--data", "firm"]).current_dir(dir);
        command.stdin(Stdio::null()).stdout(Stdio::piped());
        let process = command.spawn().map_err(paths::io_error(program))?;
        let mut server = Self {
            process,
            ready: Value::Null,
        };
        let output = server.process.stdout.take().ok_or("no standard output")?;
        let (sender, lines) = mpsc::channel();
        thread::spawn(move || {
            BufReader::new(output)
                .lines()
                .map_while(|line| line.ok())
                .try_for_each(|line| sender.send(line))
        });
        server.ready = parse(&lines.recv_timeout(TIMEOUT).unwrap_or_default())?;
        Ok(server)
    }

    /// The body of the response, whose status must be 200.
    fn request(&self, method_and_path: &str, body: &str) -> Result<String> {
        let url = paths::json_string(&self.ready, "url")?;
        let token = paths::json_string(&self.ready, "token")?;
        let host = url.trim_start_matches("http://").trim_end_matches('/');
        let head = format!("{method_and_path} HTTP/1.0\r\nHost: {host}\r\nx-sealroad-token: {token}");
        let mut response = Vec::new();
        let exchange = TcpStream::connect(host).and_then(|mut stream| {
            stream.set_read_timeout(Some(TIMEOUT))?;
            stream.write_all(format!("{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).as_bytes())?;
            stream.read_to_end(&mut response)
        });
        exchange.map_err(|error| format!("{method_and_path}: {error}"))?;
        let response = String::from_utf8_lossy(&response);
        match response.split_once("\r\n\r\n") {
            Some((head, body)) if head.split(' ').nth(1) == Some("200") => Ok(body.to_owned()),
            _ => Err(format!("{method_and_path}: {response}")),
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _may_have_ended = self.process.kill().and_then(|()| self.process.wait());
    }
}
