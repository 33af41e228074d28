//! Sets up the soak's alliance with the commands and calls that operators and firms use.

use super::link::Link;
use super::process::{PASSPHRASE, Process, own_command};
use crate::network::bench_error;
use app::UserError;
use base::convert::encode_base64;
use ledger::Party;
use node::Invitation;
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

const VALIDATORS: usize = 4;
const DESKTOPS: usize = 3;
/// How long anything may take to come true while all processes run.
pub const PATIENCE: Duration = Duration::from_secs(180);
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// The number of the product that each firm lists.
pub const PRODUCT: &str = "DUVET";

/// Repeats a check until it holds or [`PATIENCE`] is over, and returns whether it held.
pub fn eventually(mut holds: impl FnMut() -> bool) -> bool {
    let started = Instant::now();
    while !holds() {
        if started.elapsed() > PATIENCE {
            return false;
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    true
}

/// Like [`eventually`], for a step without which the soak cannot begin.
pub fn require(what: &str, holds: impl FnMut() -> bool) -> Result<(), UserError> {
    if eventually(holds) {
        Ok(())
    } else {
        Err(bench_error(format!("waited in vain for {what}")))
    }
}

/// A firm with its desktop.
pub struct Firm {
    pub party: Party,
    pub desktop: Process,
    pub link: Link,
}

/// The validators and the firms. The first of each is never killed.
pub struct Alliance {
    pub invitation: Invitation,
    pub validators: Vec<Process>,
    pub firms: Vec<Firm>,
}

impl Alliance {
    /// Founds the network and admits the firms, each of which lists a product.
    pub fn start(path: &Path) -> Result<Self, UserError> {
        let line = format!("network new --name Soak --validators {VALIDATORS} --port 0 --json --dir");
        let founded = own_command()?.args(line.split(' ')).arg(path).output();
        let founded = founded.map_err(bench_error)?;
        if !founded.status.success() {
            return Err(bench_error(String::from_utf8_lossy(&founded.stderr)));
        }
        let invitation = Invitation::parse(&std::fs::read(path.join("invitation.json")).map_err(bench_error)?)?;
        let validators = (1..=VALIDATORS).map(|at| Process::new("validator", &path.join(format!("validator-{at}"))));
        let validators = validators.collect::<Result<Vec<_>, _>>()?;
        validators.iter().try_for_each(Process::start)?;
        require("the operators", || validators.iter().all(Process::has_sent_all))?;
        let firms = (1..=DESKTOPS).map(|at| join(&path.join(format!("desktop-{at}")), &invitation));
        let alliance = Self {
            firms: firms.collect::<Result<_, _>>()?,
            invitation,
            validators,
        };
        let parties: Vec<Party> = alliance.firms.iter().map(|firm| firm.party).collect();
        alliance.admit(&parties)?;
        alliance.firms.iter().try_for_each(list_product)?;
        Ok(alliance)
    }

    /// The validators, then the desktops.
    pub fn processes(&self) -> impl Iterator<Item = &Process> {
        let desktops = self.firms.iter().map(|firm| &firm.desktop);
        self.validators.iter().chain(desktops)
    }

    /// More than a third of the operators admit these parties.
    pub fn admit(&self, parties: &[Party]) -> Result<(), UserError> {
        self.vote(parties, "admitted", VALIDATORS / 3 + 1)
    }

    /// More than two thirds of the operators make these parties customs authorities.
    pub fn appoint_authorities(&self, parties: &[Party]) -> Result<(), UserError> {
        self.vote(parties, "authority", VALIDATORS * 2 / 3 + 1)
    }

    fn vote(&self, parties: &[Party], standing: &str, operators: usize) -> Result<(), UserError> {
        let vote = |party: &Party| json!({ "party": party, "standing": standing, "reason": "known to us" });
        let votes: Vec<Value> = parties.iter().map(vote).collect();
        for operator in &self.validators[..operators] {
            operator.sign("alliance.member-voted.1", &votes, &json!({}))?;
            require("a vote", || operator.has_sent_all())?;
        }
        Ok(())
    }
}

fn join(folder: &Path, invitation: &Invitation) -> Result<Firm, UserError> {
    let desktop = Process::new("serve", folder)?;
    let link = Link::default();
    desktop.start()?;
    let profile =
        json!({ "name": { "en": desktop.name() }, "country": "DE", "identifiers": [], "roles": ["exporter"] });
    let invitation = encode_base64(link.relay(invitation)?.to_text().as_bytes());
    let set_up = json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": invitation });
    let party = serde_json::from_value(desktop.call(&set_up)?["party"].clone()).map_err(bench_error)?;
    Ok(Firm { party, desktop, link })
}

fn list_product(Firm { party, desktop, .. }: &Firm) -> Result<(), UserError> {
    require("a firm's registration", || desktop.has_sent_all())?;
    let product = json!({ "number": PRODUCT, "name": { "en": "Duvet" }, "unit": "H87" });
    desktop.sign("supply-chain.product-defined.1", &[product], &json!({}))?;
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    let listing = json!({ "product": format!("product:{party}:{PRODUCT}"), "page": page });
    desktop.sign("marketplace.listed.1", &[listing], &json!({}))?;
    require("a listing", || desktop.has_sent_all())
}
