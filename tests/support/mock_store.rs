//! An S3 bucket in memory, on loopback. It checks no signature; the end-to-end tests use a real server for that.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard};

pub const SECRET: &str = "mock-secret-7Q2M4X9";

/// How the host is set up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Host {
    /// It redirects `DIRECTORY` to `DIRECTORY/`, and serves `index.html` there.
    #[default]
    Website,
    ExactKeys,
    Private,
    Listable,
    /// It serves pages as attachments.
    Downloads,
    /// It keeps serving what it has served first.
    Caches,
    /// It is busy for the second write, and serves each replaced file once more.
    Sluggish,
    /// It answers no request for a file.
    BusyForReads,
    /// Its clock is years from ours.
    OtherTime,
    /// It refuses signed requests with this code.
    Refuses(&'static str),
}

#[derive(Default)]
struct Bucket {
    host: Host,
    is_down: bool,
    files: BTreeMap<String, String>,
    cache: BTreeMap<String, String>,
    writes: Vec<String>,
}

fn reply(status: u16, headers: &str, body: &str) -> String {
    let length = body.len();
    format!("HTTP/1.1 {status} Mock\r\n{headers}Content-Length: {length}\r\nConnection: close\r\n\r\n{body}")
}

fn error_document(code: &str) -> String {
    format!("<Error><Code>{code}</Code><Message>{SECRET}</Message></Error>")
}

impl Bucket {
    fn answer(&mut self, method: &str, target: &str, body: String) -> String {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        match path.strip_prefix("/pages/") {
            _ if self.is_down => reply(503, "", ""),
            _ if self.host == Host::BusyForReads && method == "GET" => reply(503, "", ""),
            None => reply(404, "", &error_document("NoSuchBucket")),
            Some(key) if query.contains("X-Amz-Signature=") => self.answer_signed(method, key, body),
            Some(key) => self.answer_public(key),
        }
    }

    fn answer_signed(&mut self, method: &str, key: &str, body: String) -> String {
        match (self.host, method) {
            (Host::Refuses(code), _) => reply(403, "", &error_document(code)),
            (Host::OtherTime, _) => reply(
                403,
                "Date: Sat, 01 Jan 2000 00:00:00 GMT\r\n",
                &error_document("AccessDenied"),
            ),
            (Host::Sluggish, "PUT") if self.writes.len() == 1 => {
                self.writes.push("refused".to_owned());
                reply(429, "", "")
            }
            (_, "PUT" | "DELETE") => {
                if let Some(replaced) = self.files.get(key).filter(|_| self.host == Host::Sluggish) {
                    self.cache.insert(key.to_owned(), replaced.clone());
                }
                self.writes.push(format!("{method} {key}"));
                match method {
                    "PUT" => self.files.insert(key.to_owned(), body),
                    _ => self.files.remove(key),
                };
                reply(200, "", "")
            }
            _ => match self.files.get(key) {
                Some(content) => reply(200, "", content),
                None => reply(404, "", &error_document("NoSuchKey")),
            },
        }
    }

    fn answer_public(&mut self, key: &str) -> String {
        let has_indexes = self.host != Host::ExactKeys;
        if has_indexes && self.files.contains_key(&format!("{key}/index.html")) {
            return reply(302, &format!("Location: /pages/{key}/\r\n"), "");
        }
        let index = self.files.get(&format!("{key}index.html")).filter(|_| has_indexes);
        match (self.host, self.files.get(key).or(index).cloned()) {
            (Host::Listable, _) if key.is_empty() => reply(200, "", "<ListBucketResult/>"),
            (Host::Private, _) | (_, None) => reply(403, "", &error_document("AccessDenied")),
            (Host::Downloads, Some(content)) => reply(200, "Content-Disposition: attachment\r\n", &content),
            (Host::Caches, Some(content)) => reply(200, "", self.cache.entry(key.to_owned()).or_insert(content)),
            (Host::Sluggish, Some(content)) => {
                let cached = self.cache.remove(&format!("{key}index.html"));
                reply(200, "", &cached.unwrap_or(content))
            }
            (_, Some(content)) => reply(200, "", &content),
        }
    }
}

/// `None` if the client has gone.
fn serve(mut stream: &TcpStream, bucket: &Mutex<Bucket>) -> Option<()> {
    let mut reader = BufReader::new(stream);
    let lines = reader.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: "));
    let mut body = vec![0; length.unwrap_or("0").parse::<usize>().ok()?];
    reader.read_exact(&mut body).ok()?;
    let body = String::from_utf8(body).ok()?;
    let mut words = head.first()?.split(' ');
    let answer = bucket.lock().unwrap().answer(words.next()?, words.next()?, body);
    stream.write_all(answer.as_bytes()).ok()
}

/// Serves the bucket `pages` until it is dropped.
pub struct MockStore {
    address: SocketAddr,
    bucket: Option<Arc<Mutex<Bucket>>>,
}

impl MockStore {
    pub fn start() -> Self {
        Self::start_at(0)
    }

    /// Waits while another test has that port.
    pub fn start_at(port: u16) -> Self {
        let bind = || TcpListener::bind(("127.0.0.1", port)).map_err(|error| format!("port {port}: {error}"));
        let listener = crate::poll(bind);
        let address = listener.local_addr().unwrap();
        let bucket = Arc::new(Mutex::new(Bucket::default()));
        let shared = Arc::downgrade(&bucket);
        std::thread::spawn(move || {
            while let Ok((stream, _)) = listener.accept() {
                let Some(bucket) = shared.upgrade() else { return };
                std::thread::spawn(move || serve(&stream, &bucket));
            }
        });
        Self {
            address,
            bucket: Some(bucket),
        }
    }

    fn bucket(&self) -> MutexGuard<'_, Bucket> {
        self.bucket.as_ref().unwrap().lock().unwrap()
    }

    /// The public address, which is also the bucket's.
    pub fn base_url(&self) -> String {
        format!("http://{}/pages", self.address)
    }

    pub fn connect_call(&self) -> Value {
        let setting = json!({ "provider": "other", "endpoint": format!("http://{}", self.address), "bucket": "pages",
            "access_key": "MOCK", "base_url": self.base_url() });
        json!({ "call": "storage-connect", "setting": setting, "secret": SECRET })
    }

    pub fn file(&self, key: &str) -> Option<String> {
        self.bucket().files.get(key).cloned()
    }

    pub fn keys(&self) -> Vec<String> {
        self.bucket().files.keys().cloned().collect()
    }

    /// Uploads a file by hand.
    pub fn insert(&self, key: &str, content: &str) {
        self.bucket().files.insert(key.to_owned(), content.to_owned());
    }

    /// Deletes a file by hand.
    pub fn remove(&self, key: &str) {
        self.bucket().files.remove(key);
    }

    /// `PUT KEY` and `DELETE KEY` since the last call.
    pub fn take_writes(&self) -> Vec<String> {
        std::mem::take(&mut self.bucket().writes)
    }

    pub fn set_down(&self, is_down: bool) {
        self.bucket().is_down = is_down;
    }

    pub fn set_host(&self, host: Host) {
        self.bucket().host = host;
    }
}

impl Drop for MockStore {
    fn drop(&mut self) {
        self.bucket = None;
        // Wakes the listener, which then ends.
        let _ignored = TcpStream::connect(self.address);
    }
}
