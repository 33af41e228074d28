//! The computers of a firm. Of two, only one runs while the clerk works, and the first is the only validator.

use app::{App, Options};
use membership::alliance::connect::NodeOptions;
use membership::alliance::setup;
use node::{DataFolder, KeyLock, LocalStore};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use systems::RuleSet;
use test_support::{TempFolder, poll, ports};

const PASSPHRASE: &str = "only to try it out";

pub type Outcome<T = ()> = Result<T, String>;

pub struct Office {
    app: Option<App>,
    folder: TempFolder,
    /// The computer that is switched off.
    other: Option<TempFolder>,
    /// The operator of the alliance that the firm has moved to.
    pub alliance: Option<Box<Self>>,
    pub party: String,
}

pub fn profile(name: &str) -> Value {
    json!({ "name": { "en": name }, "country": "DE", "identifiers": [], "roles": ["exporter"] })
}

fn open(folder: &TempFolder) -> App {
    open_at(folder.path())
}

pub fn open_at(path: &Path) -> App {
    App::open(Options {
        data: Some(path.to_owned()),
    })
    .unwrap()
}

pub fn unlock(app: App) -> App {
    app.call(json!({ "call": "unlock", "passphrase": PASSPHRASE })).unwrap();
    app
}

fn wait_until_sent(app: &App) -> Value {
    poll(|| {
        let session = app.call(json!({ "call": "session" })).unwrap();
        let is_sent = session["party_view"].is_object() && session["unsent"] == 0;
        if is_sent { Ok(session) } else { Err(session.to_string()) }
    })
}

pub fn items(list: &Value) -> std::slice::Iter<'_, Value> {
    list.as_array().unwrap_or_else(|| panic!("not a list: {list}")).iter()
}

impl Office {
    fn new(app: App, folder: TempFolder) -> Self {
        let party = wait_until_sent(&app)["party"].as_str().unwrap().to_owned();
        Self {
            app: Some(app),
            folder,
            other: None,
            alliance: None,
            party,
        }
    }

    pub fn alone() -> Self {
        Self::named("Lamps")
    }

    /// A firm on a ledger of its own.
    pub fn named(name: &str) -> Self {
        let folder = TempFolder::new("model");
        let app = open(&folder);
        app.call(json!({ "call": "set-up", "profile": profile(name), "passphrase": PASSPHRASE }))
            .unwrap();
        Self::new(app, folder)
    }

    /// The only validator of a network, with its invitation.
    pub fn validating() -> (Self, String) {
        Self::validating_under(RuleSet::NEWEST)
    }

    /// Likewise, as the program whose newest rule set this was would have founded it.
    pub fn validating_under(rules: RuleSet) -> (Self, String) {
        let first = TempFolder::new("model");
        let data = DataFolder::open(first.path()).unwrap();
        let lock = KeyLock::Passphrase(PASSPHRASE.into());
        let validator = setup::create_validator(&data, &lock, "Lamps", &ports::reserve_address().to_string());
        let invitation = setup::create_network("Office", vec![validator.unwrap()]).unwrap();
        let store = LocalStore::open(&data).unwrap();
        let firm = serde_json::from_value(profile("Lamps")).unwrap();
        setup::join(&data, &store, &lock, &invitation, setup::JoinAs::New(&firm)).unwrap();
        drop((data, store));
        if rules < RuleSet::NEWEST {
            let ledger = node::open_connection(first.join("ledger.db")).unwrap();
            let statement = format!("REPLACE INTO meta VALUES('initial-rules', x'{}')", rules.hash());
            ledger.execute(&statement, []).unwrap();
        }
        let invitation = base::convert::encode_base64(invitation.to_text().as_bytes());
        (Self::new(unlock(open(&first)), first), invitation)
    }

    /// The desktop of a firm that this operator admits.
    pub fn new_member(&self, name: &str, invitation: &str) -> Self {
        let folder = TempFolder::new("model");
        let app = open(&folder);
        let set_up =
            json!({ "call": "set-up", "profile": profile(name), "passphrase": PASSPHRASE, "invitation": invitation });
        app.call(set_up).unwrap();
        let session = app.call(json!({ "call": "session" })).unwrap();
        self.admit(session["party"].as_str().unwrap()).unwrap();
        Self::new(app, folder)
    }

    pub fn admit(&self, party: &str) -> Outcome {
        let vote = json!({ "party": party, "standing": "admitted", "reason": "known to us" });
        self.record("alliance.member-voted", &vote).map(drop)
    }

    pub fn of_two() -> Self {
        Self::with_colleague("all")
    }

    pub fn with_colleague(role: &str) -> Self {
        let (mut office, invitation) = Self::validating();
        let second = TempFolder::new("model");
        let colleague = open(&second);
        let join =
            json!({ "call": "join-firm", "invitation": invitation, "party": office.party, "passphrase": PASSPHRASE });
        let mandate =
            json!({ "key": colleague.call(join).unwrap()["key"], "label": "B", "holder": "clerk", "kinds": ["*"] });
        office.record("parties.mandate-granted", &mandate).unwrap();
        office.wait_until_sent();
        let save = json!({ "call": "colleague-save", "key": mandate["key"], "name": "", "role": role });
        office.call(save).unwrap();
        wait_until_sent(&colleague);
        test_support::wait_until("the colleague knows its role", || {
            colleague.call(json!({ "call": "keys" })).unwrap()["keys"][0]["role"] == role
        });
        // Fields from before the main computer knew this one come later than those signed afterwards, so a note from a
        // change of desk would overtake them.
        test_support::wait_until("the main computer knows the colleague's", || {
            let main = office.app.as_ref().unwrap().workspace().unwrap();
            let devices = main.local_store.get("mail-devices", &office.party).unwrap();
            devices.is_some_and(|devices| devices.as_array().is_some_and(|all| all.len() > 1))
        });
        office.other = Some(second);
        office
    }

    pub const fn is_shared(&self) -> bool {
        self.other.is_some()
    }

    pub fn subject(&self, of: &str, position: usize) -> String {
        format!("{of}:{}:N{position}", self.party)
    }

    pub fn call(&self, request: Value) -> Outcome<Value> {
        let reply = self.app.as_ref().unwrap().call(request.clone());
        reply.map_err(|error| format!("refused: {error}\n{request}"))
    }

    /// Reviews a step, and answers the questions on which the models have no view: goods that start abroad bear no VAT,
    /// and a return that a file has announced is the one that is typed.
    pub fn review(&self, mut request: Value) -> Outcome<Value> {
        match self.call(request.clone()) {
            Err(error) if error.contains("billing.vat-needed") => {
                request["input"]["vat_treatment"] = json!("outside-scope");
            }
            Err(error) if error.contains("sales.return-in-file") => request["same_as_file"] = json!(true),
            reply => return reply,
        }
        self.call(request)
    }

    /// Makes a call that opens a review, signs that and returns it.
    pub fn sign(&self, request: Value) -> Outcome<Value> {
        let mut review = self.review(request)?;
        if review["review"].is_object() {
            review = review["review"].take();
        }
        if review["problems"] != json!([]) {
            return Err(format!("refused: {}", review["problems"]));
        }
        self.call(json!({ "call": "sign", "review": review["review"], "draft": null }))?;
        Ok(review)
    }

    pub fn record(&self, kind: &str, body: &Value) -> Outcome<Value> {
        self.sign(json!({ "call": "review", "payloads": [{ "kind": format!("{kind}.1"), "body": body }] }))
    }

    /// Imports a sheet, and returns its preview and its final report.
    pub fn import(&self, kind: &str, sheet: &str, options: &Value) -> Outcome<(Value, Value)> {
        let preview = self.call(json!({
            "call": "import-preview", "name": format!("{kind}.csv"), "as": kind, "mapping": null, "options": options,
            "file": base::convert::encode_base64(sheet.as_bytes()),
        }))?;
        self.call(json!({ "call": "import-start", "import": preview["import"], "mapping": null, "mended": [] }))?;
        let report = poll(|| {
            let mut progress = self.call(json!({ "call": "import-progress", "import": preview["import"] }))?;
            if progress["state"] == "running" {
                Err("the import is running".to_owned())
            } else {
                Ok(progress["report"].take())
            }
        });
        Ok((preview, report))
    }

    /// Asks a member to agree to the void of a record, which it does.
    pub fn get_consent(&self, record: &Value, member: &Self) -> Outcome {
        self.sign(json!({ "call": "review-void-request", "record": record, "reason": "entered by mistake" }))?;
        poll(|| {
            let needed = self.call(json!({ "call": "void-consents", "record": record }))?;
            member.sign(json!({ "call": "review-void-answer", "request": needed[0]["asked"], "agreed": true }))
        });
        Ok(())
    }

    pub fn wait_until_sent(&self) {
        wait_until_sent(self.app.as_ref().unwrap());
    }

    /// Lets a light desktop ask for these subjects now.
    pub fn refresh(&self, subjects: &[String]) {
        let workspace = self.app.as_ref().unwrap().workspace().unwrap();
        let subjects = subjects.iter().map(|subject| subject.parse().unwrap());
        workspace.request_subjects(subjects.collect()).unwrap();
    }

    /// Closes the folder and returns its path.
    pub fn stop(&mut self) -> PathBuf {
        self.app = None;
        self.folder.path().to_owned()
    }

    pub fn restart(&mut self) {
        self.app = None;
        self.app = Some(unlock(open(&self.folder)));
    }

    /// Leaves the read model as an update does: the next answer finds that another version has derived it.
    pub fn outdate_read_model(&self) {
        let workspace = self.app.as_ref().unwrap().workspace().unwrap();
        workspace.node.read_model().discard().unwrap();
    }

    /// Starts as if this many days had passed.
    pub fn start_ahead(&mut self, days_ahead: u16) {
        let data = Some(self.stop());
        let ahead = NodeOptions {
            days_ahead,
            ..NodeOptions::default()
        };
        self.app = Some(unlock(App::open_with(Options { data }, ahead).unwrap()));
    }

    /// The main computer records an entry a week ahead, which passes for a holiday. Then its clock is corrected.
    pub fn work_in_a_wrong_week(&mut self) -> Outcome {
        self.start_ahead(7);
        self.new_kit()?;
        self.restart();
        self.call(json!({ "call": "record-again-today" }))?;
        self.wait_until_sent();
        Ok(())
    }

    /// The main computer is started a year ahead, and somebody tries an entry before the clock is corrected.
    pub fn start_in_a_wrong_year(&mut self) -> Outcome {
        self.start_ahead(365);
        let product = json!({ "number": "AHEAD", "name": { "en": "Lamp" }, "unit": "H87" });
        let tried = self.record("supply-chain.product-defined", &product);
        self.restart();
        match tried {
            Err(refusal) if refusal.contains("node.clock-jump") => Ok(()),
            other => Err(format!("a year ahead: {other:?}")),
        }
    }

    /// A firm with one computer goes on with a new one, from a backup.
    pub fn restore(&mut self) -> Outcome {
        self.restore_after(|_| Ok(()))
    }

    /// Likewise, from a backup that lacks `later`.
    pub fn restore_after(&mut self, later: impl FnOnce(&Self) -> Outcome) -> Outcome {
        if self.other.is_none() {
            let backup = self.call(json!({ "call": "backup" }))?;
            later(self)?;
            self.restore_from(&backup["path"])?;
        }
        Ok(())
    }

    /// Goes on with a new computer and the passphrase.
    pub fn restore_from(&mut self, backup: &Value) -> Outcome {
        let folder = TempFolder::new("model");
        self.app = Some(open(&folder));
        self.call(json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }))?;
        self.folder = folder;
        if self.alliance.is_none() {
            self.call(json!({ "call": "confirm-votes-lost" }))?;
        }
        Ok(())
    }

    /// Registers a recovery kit and returns its words.
    pub fn new_kit(&self) -> Outcome<String> {
        let kit = self.call(json!({ "call": "kit-make", "to": self.folder.path(), "language": "en" }))?;
        let page = std::fs::read_to_string(kit["file"]["path"].as_str().unwrap()).unwrap();
        let entries = page.split("<li>").filter_map(|rest| rest.split('<').next());
        let is_word = |entry: &&str| !entry.is_empty() && entry.bytes().all(|byte| byte.is_ascii_lowercase());
        let words = entries.filter(is_word).collect::<Vec<_>>().join(" ");
        self.call(json!({ "call": "kit-try", "words": words }))?;
        self.record("parties.recovery-named", &json!({ "key": kit["key"] }))?;
        self.wait_until_sent();
        Ok(words)
    }

    /// A firm with one computer loses it, and goes on from a backup with the recovery kit and a new root key.
    pub fn take_over(&mut self) -> Outcome {
        let words = self.new_kit()?;
        let backup = self.call(json!({ "call": "backup" }))?;
        self.take_over_from(&backup["path"], &words)
    }

    /// Goes on with a new computer and the words of the kit alone.
    pub fn take_over_from(&mut self, backup: &Value, words: &str) -> Outcome {
        let folder = TempFolder::new("model");
        self.app = Some(open(&folder));
        self.call(json!({ "call": "restore", "folder": backup, "words": words }))?;
        self.folder = folder;
        self.call(json!({ "call": "recover", "words": words, "reason": "lost", "passphrase": PASSPHRASE }))?;
        self.call(json!({ "call": "confirm-votes-lost" }))?;
        self.sign(json!({ "call": "recover", "words": words, "reason": "lost" }))?;
        self.wait_until_sent();
        Ok(())
    }

    /// Goes on at the other computer, which does not learn what was done at this one.
    pub fn change_desk_apart(&mut self) {
        self.app = None;
        std::mem::swap(&mut self.folder, self.other.as_mut().unwrap());
        self.restart();
    }

    /// If there is another computer, lets it catch up until it passes the check, and goes on there.
    pub fn hand_over(&mut self, check: impl Fn(&Self) -> Outcome) -> Outcome {
        let Some(other) = &mut self.other else {
            return check(self);
        };
        std::mem::swap(&mut self.folder, other);
        let leaving = self.app.replace(unlock(open(&self.folder))).unwrap();
        let marker = format!("{}", wait_until_sent(&leaving)["height"]);
        let subject = self.subject("product", 0);
        // Mail arrives in order, so all private fields are here once this note is.
        leaving
            .call(json!({ "call": "note-add", "subject": subject, "text": marker, "attached": [], "shared": false }))
            .unwrap();
        poll(|| {
            let notes = self.call(json!({ "call": "notes", "subject": subject }))?;
            items(&notes["notes"])
                .find(|note| note["text"] == marker)
                .ok_or("no note yet")?;
            check(self)
        });
        Ok(())
    }
}
