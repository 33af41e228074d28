//! Compares the seller's account, the contracts, the lender's page and both credit files with the book.

use super::book::{DEADLINE, DUE, Day, Finding, Order, Role};
use super::firms::Firms;
use crate::answers::{same, same_rows, whole};
use crate::clerk::number;
use crate::office::{Outcome, items};
use chrono::{DateTime, Local};
use serde_json::{Value, json};
use std::collections::BTreeMap;

const CONTESTED: &str = "Entries that the company contests (they count until they are removed)";

const fn heading(finding: Finding) -> &'static str {
    match finding {
        Finding::Delivered => "Orders delivered in full and accepted by the buyer",
        Finding::DeliveredInTime => "Delivered on time, confirmed by another company",
        Finding::DeliveredLate => "Orders delivered late",
        Finding::Undelivered => "Orders not delivered in full 30 days after the deadline",
        Finding::Paid => "Invoices paid, confirmed by the payee",
        Finding::PaidInTime => "Paid on time, confirmed by the payee",
        Finding::PaidLate => "Invoices paid late",
        Finding::Overdue => "Accepted invoices that are overdue",
        Finding::Unconfirmed => "Reported on time, but dated later by the partner (no effect on the score)",
        Finding::Unanswered => "Orders received whose invoices are neither accepted nor paid (no effect on the score)",
    }
}

fn count<T>(things: impl Iterator<Item = T>) -> i64 {
    things.count().try_into().unwrap()
}

/// The answers that no scoring model changes.
pub fn books(firms: &Firms, orders: &[Order]) -> Vec<Outcome> {
    let contracts = orders.iter().enumerate().map(|(at, order)| contract(firms, at, order));
    contracts
        .chain([account(firms, orders), lenders_page(firms, orders)])
        .collect()
}

pub fn credit_files(firms: &Firms, orders: &[Order]) -> Vec<Outcome> {
    let of = |role| {
        [
            report(firms, orders, role),
            entries(firms, orders, role),
            home(firms, orders, role),
        ]
    };
    [Role::Seller, Role::Buyer].into_iter().flat_map(of).collect()
}

fn account(firms: &Firms, orders: &[Order]) -> Outcome {
    let page = (firms.seller).call(json!({ "call": "customer-account", "subject": firms.account(), "limit": 100 }))?;
    let shown = items(&page["invoices"]).map(|sheet| {
        let balance = &sheet["balance"];
        json!([
            sheet["number"],
            balance["open"],
            balance["paid_on"],
            balance["days_late"]
        ])
    });
    let modelled = orders.iter().enumerate().map(|(at, order)| {
        let paid_on = order.paid_on().map(|day| firms.date(day));
        json!([number(at), order.open(), paid_on, order.days_late(firms.today)])
    });
    same_rows("invoices: open, paid on, days late", shown, modelled)?;
    let paid = orders.iter().filter(|order| order.paid_on().is_some());
    let delays = paid.map(|order| order.days_late(firms.today));
    let modelled = [
        count(delays.clone()),
        count(delays.clone().filter(|days| *days == 0)),
        delays.max().unwrap_or(0),
    ];
    let shown = ["paid", "on_time", "most_days_late"].map(|name| whole(&page["habit"][name]));
    same("paid, on time, longest delay", shown, modelled)
}

/// The day on which a clause's clock has stopped, and whether a penalty has accrued.
fn clock_of(clause: &Value) -> (Option<String>, bool) {
    let outcome = &clause["now"]["outcome"];
    let came = items(&outcome["steps"]).find_map(|step| step["came"]["at"].as_str().or(step["closed"]["at"].as_str()));
    let came = came.map(|time| time.parse::<DateTime<Local>>().unwrap().date_naive().to_string());
    (came, whole(&outcome["share"]) > 0)
}

/// Unlike a score, a contract binds without an accepted invoice, takes the buyer's word until the payee has spoken, and
/// counts a delay until the order is closed.
fn contract(firms: &Firms, at: usize, order: &Order) -> Outcome {
    let page = (firms.seller).call(json!({ "call": "open", "subject": firms.buyer.subject("contract", at) }))?;
    let clock = |came: Option<Day>, deadline: Day| {
        let is_late = came.unwrap_or(firms.today) > deadline;
        (came.map(|day| firms.date(day)), is_late)
    };
    let payment = match order.is_owed {
        Some(false) => (None, false),
        _ => clock(order.settled_on().or(order.reported_on), DUE),
    };
    same(
        ("clauses on delivery and payment", at),
        Vec::from_iter(items(&page["view"]["clauses"]).map(clock_of)),
        vec![clock(order.delivered_on().or(order.closed_on), DEADLINE), payment],
    )
}

fn lenders_page(firms: &Firms, orders: &[Order]) -> Outcome {
    let Some(first) = orders.iter().position(|order| order.is_pledged) else {
        return Ok(());
    };
    let finance = firms.seller.subject("finance", first);
    let page = (firms.lender).call(json!({ "call": "lending-assessment", "subject": finance }))?;
    let pledged = orders.iter().filter(|order| order.is_pledged);
    let delays = pledged.map(|order| (order.paid_on().is_some(), order.days_late(firms.today)));
    let those =
        |is_paid: bool, is_late: bool| count(delays.clone().filter(|one| (one.0, one.1 > 0) == (is_paid, is_late)));
    let modelled = json!({ "on_time": those(true, false), "late": those(true, true), "overdue": those(false, true),
        "worst_days": delays.clone().map(|(_, days)| days).max() });
    same("the debtor's payments", &page["firms"][1]["payments"], &modelled)
}

pub fn own_report(firms: &Firms, role: Role) -> Outcome<Value> {
    let firm = firms.firm(role);
    Ok(firm.call(json!({ "call": "credit", "about": firm.party }))?["report"].take())
}

fn report(firms: &Firms, orders: &[Order], role: Role) -> Outcome {
    let shown = own_report(firms, role)?[if role == Role::Seller { "merchant" } else { "buyer" }].take();
    let mut times = BTreeMap::<Finding, i64>::new();
    for finding in orders.iter().flat_map(|order| order.findings(role, firms.today)) {
        *times.entry(finding).or_default() += 1;
    }
    let contested = count(orders.iter().filter(|order| order.is_contested(role)));
    let reasons = times.iter().map(|(finding, times)| (heading(*finding), *times));
    let reasons = reasons.chain((contested > 0).then_some((CONTESTED, contested)));
    same_rows(
        ("reasons", role),
        items(&shown["score"]["parts"])
            .skip(1)
            .map(|part| part["reason"]["en"].clone()),
        reasons.map(|(heading, times)| json!(format!("{heading}: {times}"))),
    )?;
    let sum = |findings: &[Finding]| findings.iter().filter_map(|finding| times.get(finding)).sum::<i64>();
    let in_time = sum(&[Finding::DeliveredInTime, Finding::PaidInTime]);
    let late = count(orders.iter().filter_map(|order| order.entry(role, firms.today)));
    let facts = json!({ "orders": orders.len(), "open": count(orders.iter().filter(|order| order.is_open(role))),
        "settled": sum(&[Finding::Delivered, Finding::Paid]), "in_time": (10_000 * in_time).checked_div(in_time + late),
        "late": late, "made_good": 0, "held": 0, "disputed": contested, "partners": 1 });
    same(("facts", role), &shown["facts"], &facts)?;
    let summary = &shown["score"]["summary"];
    same(("facts of the partners that count", role), &summary["counted"], &facts)?;
    same(
        ("overdue invoices and orders, contests, operators", role),
        ["overdue_invoices", "overdue_orders", "contested", "operators"].map(|name| whole(&summary[name])),
        [sum(&[Finding::Overdue]), sum(&[Finding::Undelivered]), contested, 1],
    )
}

fn entries(firms: &Firms, orders: &[Order], role: Role) -> Outcome {
    let lines = firms.firm(role).call(json!({ "call": "credit-entries" }))?;
    let shown = items(&lines).map(|line| json!([line["number"], line["entry"]["fault"], line["entry"]["stage"]]));
    let modelled = orders.iter().enumerate().filter_map(|(at, order)| {
        let fault = order.entry(role, firms.today)?.fault();
        Some(json!([
            number(at),
            fault,
            order.is_contested(role).then_some("contested")
        ]))
    });
    same_rows(("adverse entries", role), shown, modelled)
}

/// An overdue invoice has its task as a debt.
fn home(firms: &Firms, orders: &[Order], role: Role) -> Outcome {
    let home = firms.firm(role).call(json!({ "call": "home" }))?;
    let code = if role == Role::Seller {
        "credit-delivered-late"
    } else {
        "credit-paid-late"
    };
    let shown = items(&home["now"]).filter(|task| task["code"] == code);
    let is_told = |order: &Order| {
        let entry = order.entry(role, firms.today);
        entry.is_some_and(|entry| entry != Finding::Overdue) && !order.reactions.contains_key(&role)
    };
    let modelled = orders.iter().enumerate().filter(|(_, order)| is_told(order));
    same_rows(
        ("tasks", role),
        shown.map(|task| task["row"]["number"].clone()),
        modelled.map(|(at, _)| json!(number(at))),
    )
}
