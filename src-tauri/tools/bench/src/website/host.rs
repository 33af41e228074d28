//! A storage provider on loopback: SeaweedFS behind a [`Gateway`].

use super::Result;
use super::gateway::{BUCKET, Gateway};
use crate::network::bench_error;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

const ACCESS_KEY: &str = "LOOPBACKONLY";
const SECRET: &str = "only-to-try-it-out";
const START_TIMEOUT: Duration = Duration::from_secs(120);
/// By default it would listen on the outer address. Without peers it waits for no election.
const ARGUMENTS: &str = "-logtostderr server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \
    -master.peers=none -master.volumeSizeLimitMB=512 -volume.max=32 -volume.minFreeSpace=0 \
    -s3 -s3.ip.bind=127.0.0.1 -s3.config=s3.json -s3.port.iceberg=0 \
    -filer.localSocket=filer.sock -s3.localSocket=s3.sock";
/// Each has a port for HTTP and one for gRPC.
const SERVICES: [&str; 4] = ["s3", "filer", "master", "volume"];

/// A bucket that anybody may read and nobody may list without the key. It stops when it is dropped.
pub struct StorageHost {
    /// All requests pass through it.
    pub gateway: Gateway,
    folder: PathBuf,
    ports: [u16; StorageHost::PORTS],
    server: Option<Child>,
}

impl StorageHost {
    /// How many free ports of 127.0.0.1 it needs.
    pub const PORTS: usize = 2 * SERVICES.len();

    /// Starts `weed` from `PATH`, with its data in a new folder.
    pub fn start(folder: &Path, ports: [u16; StorageHost::PORTS]) -> Result<Self> {
        let identities = json!({"identities": [
            {"name": "anonymous", "actions": [format!("Read:{BUCKET}")]},
            {"name": "firm", "actions": ["Read", "Write", "List"],
                "credentials": [{"accessKey": ACCESS_KEY, "secretKey": SECRET}]},
        ]});
        fs::create_dir_all(folder).map_err(bench_error)?;
        fs::write(folder.join("s3.json"), identities.to_string()).map_err(bench_error)?;
        let mut host = Self {
            gateway: Gateway::start(ports[0])?,
            folder: folder.to_owned(),
            ports,
            server: None,
        };
        host.restart()?;
        Ok(host)
    }

    /// The call that makes this a firm's website.
    pub fn connect_call(&self) -> Value {
        let url = &self.gateway.url;
        json!({"call": "storage-connect", "secret": SECRET, "setting": {
            "provider": "other", "endpoint": url, "bucket": BUCKET, "access_key": ACCESS_KEY, "base_url": url,
        }})
    }

    /// The call that keeps a firm's letters here, without a website.
    pub fn letters_call(&self) -> Value {
        let mut call = self.connect_call();
        call["call"] = json!("partner-storage");
        call["setting"]["base_url"] = json!("");
        call
    }

    /// Kills the server. Its files stay.
    pub fn stop(&mut self) {
        if let Some(mut server) = self.server.take() {
            // These fail only if it has ended already.
            let _killed = server.kill();
            let _ended = server.wait();
        }
    }

    /// Starts the server, and waits until it stores and serves a file.
    pub fn restart(&mut self) -> Result<()> {
        self.stop();
        let log = self.folder.join("weed.log");
        let mut command = Command::new("weed");
        command.args(ARGUMENTS.split(' ')).current_dir(&self.folder);
        for (service, ports) in SERVICES.iter().zip(self.ports.chunks(2)) {
            command.arg(format!("-{service}.port={}", ports[0]));
            command.arg(format!("-{service}.port.grpc={}", ports[1]));
        }
        command.stdin(Stdio::null()).stdout(Stdio::null());
        let spawned = command.stderr(File::create(&log).map_err(bench_error)?).spawn();
        let spawned = spawned.map_err(|error| bench_error(format!("SeaweedFS (`weed`) does not start: {error}")))?;
        let server = self.server.insert(spawned);
        // The filer needs no signature, and creates the bucket with its first file.
        let probe = format!("http://127.0.0.1:{}/buckets/{BUCKET}/ready.txt", self.ports[2]);
        let started = Instant::now();
        while !self.gateway.put_unsigned(&probe, "ready") || !self.gateway.shows("ready.txt", "ready") {
            if started.elapsed() > START_TIMEOUT || server.try_wait().map_err(bench_error)?.is_some() {
                return Err(bench_error(fs::read_to_string(&log).map_err(bench_error)?));
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        Ok(())
    }
}

impl Drop for StorageHost {
    fn drop(&mut self) {
        self.stop();
    }
}
