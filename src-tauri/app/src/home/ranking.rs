//! Ranks the groups of Home: by urgency, then by the money at stake, then by deadline and kind.

use base::error::Result;
use ledger::{DAY_MILLIS, Time};
use node::model::{SalesFilter, month_number};
use std::cmp::Reverse;
use systems::KindId;
use workspace::hooks::home_types::{HomeEntry, Urgency};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::days;

/// Goods stay recalled for ever, but that is news only for this long: 30 days.
const RECALL_NEWS_MILLIS: i64 = 30 * DAY_MILLIS;
const RECALL_NEWS: [&str; 3] = ["recall", "recall-inherited", "recall-hidden"];

/// The codes whose time is a deadline; that of others says since when they wait.
const DEADLINES: [&str; 7] = [
    "answer-owed",
    "order-to-ship",
    "supplier-invoice",
    "loan-instalment-due",
    "claim-due",
    "empty-to-return",
    "group-to-price",
];
/// A task without a deadline ranks as if it were due in 7 days, unless `DUE` lists it.
const UNDATED_MILLIS: i64 = 7 * DAY_MILLIS;

const CRITICAL: &[&str] = &[
    "parcels-recalled",
    "recall-received",
    "recall-by-buyer",
    "recall-followed-buyer",
    "partner-mail-recall",
    "connection-recall",
    "recall-unfounded",
    "recall-late-holder",
    "recall-uncertain",
    "recall-awaited-shops",
    "recall-awaited",
    "recall-open",
    "concern-recall",
    "concern-material-recall",
    "lending-recall",
    "website-recall",
    "passport-recall",
    "parcel-pages-recall",
    "recall",
    "recall-inherited",
    "recall-hidden",
    "sanctions-hit",
    "concern-seizure",
    "concern-counterfeit",
    "serial-alarms",
];
const COSTLY: &[&str] = &["demurrage", "detention", "back-in-terminal"];
const URGENT: &[&str] = &[
    // The firm cannot work, or Home may lack a task.
    "key-ended",
    "key-waiting",
    "move-stopped",
    "connection-stuck",
    "connection-returned",
    "aside",
    "incomplete",
    "unreadable",
    "entries-damaged",
    "erasures-damaged",
    "mail-damaged",
    "sanctions-damaged",
    // The chance to act passes.
    "last-free-day",
    "discharge-unknown",
    "parcel-cancelled",
    "cancelled-order-packed",
    "parcel-new-address",
    "shipped-twice",
    "parcel-returned-twice",
    "parcel-return-incomplete",
    "parcel-original-arrived",
    "claim-received",
    // Goods stand still, or must not go on.
    "concern-refusal",
    "concern-hold",
    "exception",
    "receipt-held",
    "receipt-rejected",
    "parcels-held",
    "parcels-changed",
    "parcels-rejected",
    "carrier-held",
    "diverted",
    "rolled",
    "concern-failed-inspection",
    "concern-revoked-certificate",
    "concern-expired-certificate",
    "concern-expiry",
    // A loan is in danger.
    "loan-default-declared",
    "lending-limit",
];
const LATE: &[&str] = &[
    "loan-instalment-overdue",
    "loan-overdue",
    "loan-in-arrears",
    "loan-unpaid",
    "invoice-overdue",
    "supplier-invoice-overdue",
    "eta-slipped",
    "dwell",
    "late",
    "parcels-stuck",
];
const DUE: &[&str] = &[
    "twin-job",
    "booking-request",
    "offer-to-accept",
    "offer-unanswered",
    "answer-owed",
    "parcels-to-ship",
    "shortage",
];
const WATCH: &[&str] = &["recall-unknown", "deadline-at-risk"];

/// The codes of each urgency, in their order. Any other has the urgency of its column, and follows these.
const CODES: [(Urgency, &[&str]); 6] = [
    (Urgency::Critical, CRITICAL),
    (Urgency::Costly, COSTLY),
    (Urgency::Urgent, URGENT),
    (Urgency::Late, LATE),
    (Urgency::Due, DUE),
    (Urgency::Watch, WATCH),
];

/// The lowest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub(super) urgency: Urgency,
    cost: Reverse<Option<i64>>,
    deadline: Option<Time>,
    position: usize,
    slipped_days: Reverse<Option<u32>>,
}

/// The currency of most sales in the last twelve months; empty without any.
pub(super) fn main_currency(workspace: &Workspace) -> Result<String> {
    let month = month_number(days::today(workspace));
    let filter = SalesFilter {
        months: month - 11..=month,
        party: None,
        by_product: false,
    };
    let currencies = workspace.node.read_model().sales_currencies(&filter)?;
    Ok(currencies.into_iter().next().unwrap_or_default())
}

fn deadline(entry: &HomeEntry, now: Time) -> Time {
    let code = entry.code.as_str();
    let stated = entry.time.as_ref().filter(|_| DEADLINES.contains(&code));
    match stated.and_then(|time| time.parse::<Time>().ok()) {
        Some(time) => time,
        None if DUE.contains(&code) => now,
        None => now.plus_millis(UNDATED_MILLIS),
    }
}

/// Whether we have missed a deadline, or a supplier has missed the delivery date.
fn is_overdue(entry: &HomeEntry, now: Time) -> bool {
    let awaits_goods = entry
        .values
        .get("kind")
        .is_some_and(|kind| kind == KindId::ShipmentPlanned.name());
    let has_deadline = match entry.code.as_str() {
        "answer-awaited" => awaits_goods,
        // Detention follows the port's own day, and a group is priced after its end.
        "empty-to-return" | "group-to-price" => false,
        code => DEADLINES.contains(&code),
    };
    let stated = entry.time.as_ref().and_then(|time| time.parse::<Time>().ok());
    has_deadline && stated.is_some_and(|time| time < now)
}

fn is_old_recall(entry: &HomeEntry, now: Time) -> bool {
    let since = entry.time.as_ref().and_then(|time| time.parse::<Time>().ok());
    RECALL_NEWS.contains(&entry.code.as_str()) && since.is_some_and(|time| time.plus_millis(RECALL_NEWS_MILLIS) < now)
}

/// The rank of an entry, and of the group that begins with it.
pub(super) fn rank(column: HomeColumn, first: &HomeEntry, main_currency: &str, now: Time) -> Rank {
    let listed = CODES
        .iter()
        .flat_map(|(urgency, codes)| codes.iter().map(move |code| (*urgency, *code)))
        .enumerate()
        .find(|(_, (_, code))| first.code == *code);
    let urgency = match (column, listed) {
        _ if is_old_recall(first, now) => Urgency::Watch,
        _ if is_overdue(first, now) => Urgency::Late,
        // What others owe us becomes our task once it is late.
        (_, Some((_, (urgency, _)))) if column != HomeColumn::Waiting || urgency < Urgency::Due => urgency,
        (HomeColumn::Now, _) => Urgency::Due,
        (HomeColumn::Watch, _) => Urgency::Watch,
        (HomeColumn::Waiting, _) => Urgency::Waiting,
    };
    let slipped_days = first.values.get("count").filter(|_| first.code == "eta-slipped");
    // The firm has no general exchange rates, so other currencies follow by kind.
    let cost = first.cost().filter(|(_, currency)| *currency == main_currency);
    Rank {
        urgency,
        cost: Reverse(cost.map(|(amount, _)| amount)),
        deadline: (urgency == Urgency::Due).then(|| deadline(first, now)),
        position: listed.map_or(usize::MAX, |(position, _)| position),
        slipped_days: Reverse(slipped_days.and_then(|days| days.parse().ok())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use HomeColumn::{Now, Waiting, Watch};
    use systems::shared::money::Money;
    use workspace::hooks::home_entries::home_entry;

    #[test]
    fn urgency_comes_before_cost_and_cost_before_kind() {
        let now: Time = "2026-03-01T00:00:00.000Z".parse().unwrap();
        let plain = |code: &str| home_entry(code, None, None, &[]);
        let dated = |code: &str, day: &str| home_entry(code, None, Some(format!("{day}T00:00:00.000Z")), &[]);
        let slip = |days: u32| home_entry("eta-slipped", None, None, &[("count", days.to_string())]);
        let costing = |code: &str, amount: i64, currency: &str| {
            let currency = currency.to_owned();
            plain(code).with_cost(&Money { amount, currency })
        };
        let ranked = [
            (Now, plain("parcels-recalled")),
            (Watch, dated("recall", "2026-02-20")),
            (Now, costing("detention", 90_000, "USD")),
            (Now, costing("demurrage", 8_000, "USD")),
            (Now, plain("last-free-day")),
            (Now, costing("supplier-invoice-overdue", 5_000_000, "USD")),
            (Now, costing("invoice-overdue", 70_000, "USD")),
            (Now, costing("loan-in-arrears", 9_000_000, "CNY")),
            (Watch, slip(12)),
            (Watch, slip(3)),
            (Now, dated("answer-owed", "2026-02-27")),
            (Now, dated("order-to-ship", "2026-02-01")),
            (Now, dated("supplier-invoice", "2026-03-02")),
            (Now, dated("answer-owed", "2026-03-06")),
            (Now, dated("draft", "2026-01-01")),
            (Watch, dated("recall", "2025-06-01")),
            (Watch, plain("certificate-expiring")),
            (Waiting, plain("offer-unanswered")),
        ];
        let ranks = ranked.map(|(column, entry)| rank(column, &entry, "USD", now));
        assert!(ranks.is_sorted_by(|one, next| one < next), "{ranks:#?}");
    }
}
