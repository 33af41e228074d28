//! An alliance on loopback: validators and desktops as applications that can be stopped and started.

use super::{POLL_INTERVAL, TestFolder, call_ok};
use app::{App, Options};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::Subject;
use membership::alliance::connect::NodeOptions;
use membership::alliance::setup;
use node::{DataFolder, Invitation, KeyLock};
use serde_json::{Value, json};
use std::time::Instant;
use systems::RuleSet;
use test_support::ports;

pub const PASSPHRASE: &str = "correct horse";

/// One installation: a data folder, and the application while it runs.
pub struct Machine {
    app: Option<App>,
    pub party: String,
    pub folder: TestFolder,
}

impl Machine {
    /// Takes over a running application.
    pub fn new(app: App, folder: TestFolder) -> Self {
        let session = call_ok(&app, json!({ "call": "session" }));
        Self {
            party: session["party"].as_str().unwrap().to_owned(),
            app: Some(app),
            folder,
        }
    }

    /// A new computer with this backup, unlocked. Nobody has said yet that the firm goes on with it.
    pub fn restored(backup: &Value) -> Self {
        let folder = TestFolder::new();
        let app = folder.open();
        call_ok(
            &app,
            json!({ "call": "restore", "folder": backup["path"], "passphrase": PASSPHRASE }),
        );
        Self::new(app, folder)
    }

    /// Goes on with a restored computer.
    pub fn go_on(&self) {
        self.wait_until(&json!({ "call": "session" }), "the question", |session| {
            session["halted"] == "halt.votes-missing"
        });
        self.call(json!({ "call": "confirm-votes-lost" }));
        self.wait_until(&json!({ "call": "session" }), "the answer", |session| {
            session["halted"].is_null()
        });
    }

    /// Invites a colleague with every right to a firm on its own ledger, and sets up that computer.
    pub fn add_colleague(&self, name: &str) -> Self {
        let folder = TestFolder::new();
        let address = test_support::ports::reserve_address();
        let file = self.call(json!({ "call": "colleague-invite", "name": name, "role": "all", "address": address }));
        let app = folder.open();
        call_ok(
            &app,
            json!({ "call": "join-firm", "invitation": file["content"], "party": self.party, "passphrase": PASSPHRASE }),
        );
        let colleague = Self::new(app, folder);
        // The firm's other records may arrive before the mandate.
        colleague.wait_until(&json!({ "call": "session" }), "the mandate", |session| {
            session["key_standing"] == "granted"
        });
        colleague
    }

    pub fn app(&self) -> &App {
        self.app.as_ref().expect("the machine is running")
    }

    pub fn stop(&mut self) {
        self.app = None;
    }

    pub fn start(&mut self) {
        self.start_on_day(0);
    }

    /// Starts as if this many days had passed.
    pub fn start_on_day(&mut self, day: u16) {
        self.stop();
        self.app = Some(open_on_day(&self.folder, day));
    }

    /// The id of a subject that this firm owns.
    pub fn subject(&self, subject_type: &str, number: &str) -> String {
        let subject = Subject::owned(subject_type, &self.party.parse().unwrap(), number);
        subject.unwrap().to_string()
    }

    #[track_caller]
    pub fn call(&self, request: Value) -> Value {
        call_ok(self.app(), request)
    }

    /// The confirmed state of a subject.
    pub fn state(&self, subject: &str) -> std::sync::Arc<systems::State> {
        let workspace = self.app().workspace().unwrap();
        workspace.confirmed_state(&subject.parse().unwrap()).unwrap().unwrap()
    }

    /// Polls a call until its reply satisfies the predicate, and returns the reply.
    #[track_caller]
    pub fn wait_until(&self, call: &Value, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
        let started = Instant::now();
        loop {
            let reply = self.app().call(call.clone());
            match reply {
                Ok(reply) if predicate(&reply) => return reply,
                _ => assert!(started.elapsed() < test_support::TIMEOUT, "{what}: {reply:#?}"),
            }
            // Asking competes for the CPU with what is awaited, so it gets rarer.
            std::thread::park_timeout((started.elapsed() / 4).clamp(10 * POLL_INTERVAL, 50 * POLL_INTERVAL));
        }
    }

    /// Signs a record as soon as its review finds no problem, and returns its id. `private` holds its private fields.
    #[track_caller]
    pub fn sign(&self, kind: &str, body: Value, private: Value) -> String {
        let review = json!({ "call": "review", "payloads": [{ "kind": kind, "body": body }], "private": [private] });
        let review_and_sign = || {
            let review = self.wait_until(&review, kind, |review| review["problems"] == json!([]));
            let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
            self.app().call(sign)
        };
        let signed = match review_and_sign() {
            // Another firm's record arrived during the review. The user is asked to sign again.
            Err(error) if error["code"] == "shared.hearers" => review_and_sign(),
            outcome => outcome,
        };
        let signed = signed.unwrap_or_else(|error| panic!("{kind}: {error}"));
        signed["records"][0][0].as_str().unwrap().to_owned()
    }

    /// Waits until everything signed here is sent.
    #[track_caller]
    pub fn wait_until_sent(&self) {
        self.wait_until(&json!({ "call": "session" }), "all is sent", |session| {
            session["party_view"].is_object() && session["unsent"] == 0
        });
    }
}

/// Running validators of equal weight.
pub struct TestNetwork {
    pub validators: Vec<Machine>,
    pub invitation: Invitation,
}

impl TestNetwork {
    pub fn new(count: usize) -> Self {
        Self::under(count, RuleSet::NEWEST)
    }

    /// A network as the program whose newest rule set this was would have founded it.
    pub fn under(count: usize, rules: RuleSet) -> Self {
        let lock = KeyLock::Passphrase(PASSPHRASE.to_owned());
        let folders: Vec<TestFolder> = (0..count).map(|_| TestFolder::new()).collect();
        let name = |index: usize| format!("Operator {}", index + 1);
        let descriptors = folders.iter().enumerate().map(|(index, folder)| {
            let folder = DataFolder::open(&folder.0).unwrap();
            let address = ports::reserve_address();
            setup::create_validator(&folder, &lock, &name(index), &address.to_string()).unwrap()
        });
        let invitation = setup::create_network("Rail lane", descriptors.collect()).unwrap();
        let start = |(index, folder): (usize, TestFolder)| {
            let data = DataFolder::open(&folder.0).unwrap();
            let local_store = node::LocalStore::open(&data).unwrap();
            let operator = serde_json::from_value(profile(&name(index), "DE", "forwarder")).unwrap();
            setup::join(&data, &local_store, &lock, &invitation, setup::JoinAs::New(&operator)).unwrap();
            drop((data, local_store));
            if rules < RuleSet::NEWEST {
                let ledger = node::open_connection(folder.0.join("ledger.db")).unwrap();
                let statement = format!("REPLACE INTO meta VALUES('initial-rules', x'{}')", rules.hash());
                ledger.execute(&statement, []).unwrap();
            }
            Machine::new(open_unlocked(&folder), folder)
        };
        let validators: Vec<Machine> = folders.into_iter().enumerate().map(start).collect();
        validators.iter().for_each(Machine::wait_until_sent);
        Self { validators, invitation }
    }

    /// A desktop that has opened the invitation and is not admitted.
    pub fn invite(&self, name: &str, country: &str, role: &str) -> Machine {
        self.invite_with(&profile(name, country, role))
    }

    /// Like [`Self::invite`], with a whole profile.
    pub fn invite_with(&self, profile: &Value) -> Machine {
        let folder = TestFolder::new();
        let app = folder.open();
        let invitation = STANDARD.encode(self.invitation.to_text());
        let set_up =
            json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": invitation });
        call_ok(&app, set_up);
        Machine::new(app, folder)
    }

    /// Sets up a further device of a firm and grants it a mandate. The device is returned stopped, with its key.
    pub fn add_device(&self, firm: &Machine, label: &str, kinds: &str) -> (Machine, Value) {
        let folder = TestFolder::new();
        let app = folder.open();
        let invitation = STANDARD.encode(self.invitation.to_text());
        let join =
            json!({ "call": "join-firm", "invitation": invitation, "party": firm.party, "passphrase": PASSPHRASE });
        let key = call_ok(&app, join)["key"].clone();
        let mut device = Machine::new(app, folder);
        device.stop();
        let kinds = Vec::from_iter(kinds.split(' '));
        let mandate = json!({ "key": key, "label": label, "holder": "clerk", "kinds": kinds });
        firm.sign("parties.mandate-granted.1", mandate, json!({}));
        firm.wait_until_sent();
        (device, key)
    }

    /// Every running operator votes for this standing of a party: `admitted`, `authority` or `suspended`.
    pub fn vote(&self, party: &str, standing: &str) {
        let body = json!({ "party": party, "standing": standing, "reason": "known to us" });
        for operator in self.validators.iter().filter(|operator| operator.app.is_some()) {
            let payloads = json!([{ "kind": "alliance.member-voted.1", "body": body }]);
            let review = operator.call(json!({ "call": "review", "payloads": payloads }));
            // The earlier votes may have decided already, or do so before this one is signed.
            if review["problems"] == json!([]) {
                let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
                if let Err(error) = operator.app().call(sign) {
                    assert_eq!(error["code"], "alliance.vote-unchanged");
                }
            }
        }
    }

    /// The desktop of an admitted, registered firm.
    pub fn join(&self, name: &str, country: &str, role: &str) -> Machine {
        let desktop = self.invite(name, country, role);
        self.vote(&desktop.party, "admitted");
        desktop.wait_until_sent();
        desktop
    }
}

pub fn profile(name: &str, country: &str, role: &str) -> Value {
    json!({ "name": { "en": name }, "country": country, "identifiers": [], "roles": [role] })
}

pub fn open_unlocked(folder: &TestFolder) -> App {
    open_on_day(folder, 0)
}

fn open_on_day(folder: &TestFolder, days_ahead: u16) -> App {
    let options = Options {
        data: Some(folder.0.clone()),
    };
    let node_options = NodeOptions {
        days_ahead,
        ..Default::default()
    };
    let app = App::open_with(options, node_options).unwrap();
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    app
}
