//! One validator whose operator does not trade, and a running light desktop for each firm.

use crate::outsiders::lane::profile;
use crate::processes::{Process, run_json};
use base::convert::encode_base64;
use sealroad_tests::desktop::Desktop;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use test_support::TempFolder;
use test_support::ports::reserve_range;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Firm {
    Seller,
    Buyer,
    Carrier,
    Inspector,
    Authority,
    Lender,
    LenderWithoutGrant,
    Competitor,
}

pub const ROLES: [(Firm, &str); 8] = [
    (Firm::Seller, "manufacturer"),
    (Firm::Buyer, "buyer"),
    (Firm::Carrier, "carrier"),
    (Firm::Inspector, "inspector"),
    (Firm::Authority, "authority"),
    (Firm::Lender, "lender"),
    (Firm::LenderWithoutGrant, "lender"),
    (Firm::Competitor, "manufacturer"),
];

pub struct Firms {
    desktops: BTreeMap<Firm, Desktop>,
    _validator: Process,
    _folder: TempFolder,
}

fn run(line: &str, path: &str) {
    let reply = run_json(&Vec::from_iter(line.split(' ').chain([path])));
    assert_ne!(reply["status"], "refused", "{line}: {reply}");
}

/// The call that reviews records of one kind, each with the amounts that the kind needs.
pub fn review_call(kind: &str, bodies: impl IntoIterator<Item = Value>) -> Value {
    let prices = json!({ "currency": "EUR", "freight": 0, "lines": [5_000] });
    let private = match kind {
        "marketplace.ordered" => json!({ "prices": prices }),
        "customs.filed" => json!({ "values": prices }),
        "marketplace.invoiced" => json!({ "amount": { "amount": 5_000, "currency": "EUR" } }),
        _ => json!({}),
    };
    let payload = |body: Value| json!({ "kind": format!("{kind}.1"), "body": body });
    let payloads = Vec::from_iter(bodies.into_iter().map(payload));
    let private = vec![private; payloads.len()];
    json!({ "call": "review", "payloads": payloads, "private": private })
}

pub fn items(list: &Value) -> std::slice::Iter<'_, Value> {
    list.as_array().unwrap_or_else(|| panic!("not a list: {list}")).iter()
}

impl Firms {
    pub fn start() -> Self {
        let folder = TempFolder::new("concerns");
        let root = folder.0.join("network");
        let port = reserve_range(1);
        let line = format!("network new --name Port --validators 1 --port {port} --json --dir");
        run(&line, root.to_str().unwrap());
        let data = root.join("validator-1");
        let data = data.to_str().unwrap();
        let validator = Process::start("validator", data);
        let invitation = encode_base64(&std::fs::read(root.join("invitation.json")).unwrap());
        let mut desktops = BTreeMap::new();
        for (firm, role) in ROLES {
            let name = format!("{firm:?}");
            let country = if role == "manufacturer" { "CN" } else { "DE" };
            let set_up =
                json!({ "call": "set-up", "profile": profile(&name, country, role), "invitation": invitation });
            let desktop = Desktop::set_up(folder.0.join(name), set_up);
            let party = desktop.party;
            let standing = if firm == Firm::Authority { " --authority" } else { "" };
            run(
                &format!("network admit {party}{standing} --reason known --json --data"),
                data,
            );
            desktops.insert(firm, desktop);
        }
        desktops.values().for_each(Desktop::wait_until_sent);
        Self {
            desktops,
            _validator: validator,
            _folder: folder,
        }
    }

    pub fn restart(&mut self, firm: Firm) {
        let desktop = self.desktops.get_mut(&firm).unwrap();
        desktop.stop();
        desktop.start();
    }

    pub fn desktop(&self, firm: Firm) -> &Desktop {
        &self.desktops[&firm]
    }

    pub fn party(&self, firm: Firm) -> String {
        self.desktop(firm).party.to_string()
    }

    pub fn subject(&self, owner: Firm, subject_type: &str, number: &str) -> String {
        format!("{subject_type}:{}:{number}", self.party(owner))
    }

    /// Signs a review as soon as it has no problem.
    pub fn sign_review(&self, firm: Firm, call: &Value) {
        let desktop = self.desktop(firm);
        let review = desktop.wait_until(call, |review| review["problems"] == json!([]));
        desktop.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    }

    /// Signs records of one kind, and waits until they are confirmed.
    pub fn sign(&self, firm: Firm, kind: &str, bodies: impl IntoIterator<Item = Value>) {
        self.sign_review(firm, &review_call(kind, bodies));
        self.desktop(firm).wait_until_sent();
    }

    /// Waits until a firm has a record of this kind in a subject's history, and returns its entry.
    pub fn entry(&self, firm: Firm, subject: &str, kind: &str) -> Value {
        let kind = format!("{kind}.1");
        let find = |page: &Value| {
            items(&page["timeline"])
                .find(|entry| entry["payload"]["kind"] == kind)
                .cloned()
        };
        let open = json!({ "call": "open", "subject": subject });
        find(&self.desktop(firm).wait_until(&open, |page| find(page).is_some())).unwrap()
    }
}
