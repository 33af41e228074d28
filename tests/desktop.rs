//! A firm's desktop in this process, driven by the calls of the window. It accepts no connection.

use app::{App, Options};
use ledger::{Hash, Party, SecretKey};
use node::{DataFolder, KeyLock, Keystore};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::time::{Duration, Instant};
use test_support::TIMEOUT;

/// The passphrase of every test keystore.
pub const PASSPHRASE: &str = "only to try it out";
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A data folder, and the application while it runs.
pub struct Desktop {
    app: Option<App>,
    /// Its data folder.
    pub folder: PathBuf,
    /// Its firm.
    pub party: Party,
}

impl Desktop {
    /// Starts the application for the first time and makes this call, `set-up` or `join-firm`, with the passphrase.
    pub fn set_up(folder: PathBuf, mut call: Value) -> Self {
        let data = Some(folder.clone());
        let app = App::open(Options { data }).unwrap();
        call["passphrase"] = json!(PASSPHRASE);
        let session = app.call(call).unwrap();
        Self {
            party: session["party"].as_str().unwrap().parse().unwrap(),
            app: Some(app),
            folder,
        }
    }

    /// Starts and unlocks the application on a folder that is set up.
    pub fn open(folder: PathBuf) -> Self {
        Self::set_up(folder, json!({ "call": "unlock" }))
    }

    /// Starts and unlocks the application.
    pub fn start(&mut self) {
        let data = Some(self.folder.clone());
        self.app = Some(App::open(Options { data }).unwrap());
        self.call(json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    }

    /// Closes the application.
    pub fn stop(&mut self) {
        self.app = None;
    }

    /// Runs the application for this work, and until all is sent.
    pub fn run<T>(&mut self, work: impl FnOnce(&Self) -> T) -> T {
        self.start();
        let result = work(self);
        self.wait_until_sent();
        self.stop();
        result
    }

    fn keystore(&self) -> Keystore {
        let folder = DataFolder::open(&self.folder);
        let lock = KeyLock::Passphrase(PASSPHRASE.into());
        Keystore::open(&folder.unwrap(), &lock).unwrap()
    }

    /// The key with which the stopped application signs.
    pub fn signing_key(&self) -> SecretKey {
        self.keystore().take("root").unwrap()
    }

    /// The public key to which mail for the stopped application is sealed.
    pub fn reading_key(&self) -> [u8; 32] {
        self.keystore().recipient_secret("reading").unwrap().public()
    }

    /// A call that may fail.
    pub fn try_call(&self, request: Value) -> Result<Value, Value> {
        self.app.as_ref().expect("the desktop runs").call(request)
    }

    /// A call that must succeed.
    #[track_caller]
    pub fn call(&self, request: Value) -> Value {
        match self.try_call(request.clone()) {
            Ok(reply) => reply,
            Err(error) => panic!("{request}: {error}"),
        }
    }

    /// Repeats a call until its reply satisfies the predicate, and returns the reply.
    #[track_caller]
    pub fn wait_until(&self, call: &Value, predicate: impl Fn(&Value) -> bool) -> Value {
        let started = Instant::now();
        loop {
            match self.try_call(call.clone()) {
                Ok(reply) if predicate(&reply) => return reply,
                Ok(reply) if reply["problems"].is_array() => {
                    assert!(started.elapsed() < TIMEOUT, "{}\n{call}", reply["problems"]);
                }
                Ok(reply) | Err(reply) => assert!(started.elapsed() < TIMEOUT, "{call}\n{reply}"),
            }
            std::thread::park_timeout(POLL_INTERVAL);
        }
    }

    /// Waits until the firm is registered and everything signed here is sent.
    #[track_caller]
    pub fn wait_until_sent(&self) {
        self.wait_until(&json!({ "call": "session" }), |session| {
            session["party_view"].is_object() && session["unsent"] == 0
        });
    }

    /// Signs a record with these private fields and attachments as soon as its review finds no problem.
    #[track_caller]
    pub fn sign_with(&self, kind: &str, body: Value, private: Value, attached: &[Value]) -> Hash {
        let payloads = json!([{ "kind": format!("{kind}.1"), "body": body }]);
        let review = json!({ "call": "review", "payloads": payloads, "private": [private], "attached": attached });
        let review = self.wait_until(&review, |review| review["problems"] == json!([]));
        let signed = self.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
        signed["records"][0][0].as_str().unwrap().parse().unwrap()
    }

    /// Signs a record that has no private part.
    #[track_caller]
    pub fn sign(&self, kind: &str, body: Value) -> Hash {
        self.sign_with(kind, body, json!({}), &[])
    }
}
