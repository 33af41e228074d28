//! Checks that a competitor learns only what is stated about listed products.

use super::checks::Report;
use super::firms::{Firm, Firms, items};
use super::table::{self, Cell};
use super::trade::{COPIED_SERIAL, CUSTOMS_REASON, EXPIRY_DAY, LOT_STANDARD, RECALL_REASON, Trade};
use crate::outsiders::marks::{Marks, UNUSED, USED};
use crate::outsiders::trade::now;
use goods::concerns::types::Decision;
use serde_json::{Value, json};

const SECRETS: [&str; 5] = [RECALL_REASON, CUSTOMS_REASON, LOT_STANDARD, COPIED_SERIAL, EXPIRY_DAY];

/// Any member may sign an inspection of a listed product. A competitor's must not warn anybody off.
pub fn disparage(clean: &Trade<'_>) {
    let failed = json!({ "about": clean.subject("product"), "outcome": "failed", "at": now() });
    clean.firms.sign(Firm::Competitor, "supply-chain.inspected", [failed]);
}

fn ask(firms: &Firms, subject: &str) -> Value {
    firms
        .desktop(Firm::Competitor)
        .call(json!({ "call": "concerns", "subject": subject }))
}

fn found_in_folder(firms: &Firms, firm: Firm, values: &[&str]) -> Vec<String> {
    Marks::new(values.iter().copied().map(str::to_owned)).in_files(&firms.desktop(firm).folder)
}

fn check_listing(trade: &Trade<'_>) -> Vec<String> {
    let public = trade
        .fact
        .filter(|fact| table::in_review(*fact, Decision::Listing, Firm::Competitor) == Cell::Shown);
    let expected = Vec::from_iter(public.map(|fact| fact.kind.name()));
    let reply = ask(trade.firms, &trade.subject("listing"));
    let by_others = items(&reply["found"]).filter(|concern| concern["by"]["en"] != "Competitor");
    let found = Vec::from_iter(by_others.filter_map(|concern| concern["kind"].as_str()));
    Vec::from_iter((found != expected).then(|| format!("Competitor, {:?}: the listing has {reply}", trade.fact)))
}

fn private_subjects(trades: &[Trade<'_>]) -> Vec<String> {
    let types = ["lot", "order", "shipment", "filing", "invoice", "finance"];
    trades
        .iter()
        .flat_map(|trade| types.map(|one| trade.subject(one)))
        .collect()
}

pub fn check(firms: &Firms, trades: &[Trade<'_>], report: &mut Report) {
    report.settle(Vec::from_iter(trades), |trade| check_listing(trade));
    // Until it asks for them, it does not even hold their numbers.
    report.wrong.extend(found_in_folder(firms, Firm::Competitor, &[USED]));

    let desktop = firms.desktop(Firm::Competitor);
    for subject in private_subjects(trades) {
        let page = desktop.try_call(json!({ "call": "open", "subject": subject }));
        report
            .wrong
            .extend(page.ok().map(|_| format!("Competitor opens {subject}")));
    }
    // Its own record is confirmed in a round of sync that also answers those requests.
    let product = json!({ "number": "RIVAL", "name": { "en": "Toy bus" }, "unit": "H87" });
    firms.sign(Firm::Competitor, "supply-chain.product-defined", [product]);
    for subject in private_subjects(trades) {
        let reply = ask(firms, &subject);
        let if_absent = ask(firms, &subject.replace(USED, UNUSED));
        if reply != if_absent || reply["found"] != json!([]) || reply["clear"] != json!([]) {
            report
                .wrong
                .push(format!("Competitor, {subject}: {reply}, and if absent {if_absent}"));
        }
    }
    report.wrong.extend(found_in_folder(firms, Firm::Competitor, &SECRETS));

    let control = found_in_folder(firms, Firm::Carrier, &SECRETS);
    for secret in SECRETS {
        if !control.iter().any(|found| found.ends_with(secret)) {
            report.wrong.push(format!("not even the carrier's folder has {secret}"));
        }
    }
}
