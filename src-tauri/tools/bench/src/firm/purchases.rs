//! Adds purchases of five lines to a firm, each with its supplier's invoice, and nine in ten paid. There is a supplier for
//! every fifty purchases; the first has a third of them, and the second a sixth.

use super::fill::{BATCH, Change, LINES, ordered, pieces, ports, sign, sign_typed, subject};
use crate::network::bench_error;
use app::UserError;
use ledger::{DAY_MILLIS, Party, Subject, Time};
use node::calendar::day_of;
use serde_json::{Value, json};
use trade::payables::invoice_changes;
use workspace::open_ledger::Workspace;
use workspace::records::details;

const CENTS_PER_PIECE: usize = 149;

fn supplier_number(index: usize) -> String {
    format!("SUP-{index:06}")
}

fn purchase_number(index: usize) -> String {
    format!("PUR-{index:06}")
}

struct Purchase {
    index: usize,
    supplier: usize,
    dated: Time,
}

impl Purchase {
    fn new(index: usize, suppliers: usize, now: Time) -> Self {
        let supplier = match index % 6 {
            0 | 3 => 0,
            1 => 1,
            _ => index / 6,
        };
        Self {
            index,
            supplier: supplier % suppliers,
            dated: now.plus_millis(-((index * 11 % 730) as i64) * DAY_MILLIS),
        }
    }

    const fn currency(&self) -> &'static str {
        ["USD", "EUR"][self.supplier % 2]
    }

    fn amounts(&self) -> Vec<usize> {
        Vec::from_iter((0..LINES).map(|line| ordered(self.index, line).1 * CENTS_PER_PIECE))
    }

    fn order(&self, us: &Party, now: Time) -> Result<Change, UserError> {
        let mut lines = Vec::new();
        for line in 0..LINES {
            let (product, count) = ordered(self.index, line);
            lines.push(json!({ "product": subject(us, "product", product)?, "quantity": pieces(count) }));
        }
        let supplier = Subject::owned("partner", us, &supplier_number(self.supplier)).map_err(bench_error)?;
        let entered = json!({ "number": purchase_number(self.index), "buyer": { "party": us },
            "seller": { "partner": supplier }, "lines": lines,
            "delivery": { "incoterm": "DAP", "place": ports()[0], "by": now.plus_millis(180 * DAY_MILLIS) } });
        let terms = json!({ "prices": { "currency": self.currency(), "freight": 0, "lines": self.amounts() },
            "terms": { "ordered": self.dated } });
        Ok(("marketplace.order-entered.1", entered, terms))
    }

    fn invoice(&self, workspace: &Workspace, now: Time) -> Result<Vec<details::Change>, UserError> {
        let order = Subject::owned("order", &workspace.party(), &purchase_number(self.index)).map_err(bench_error)?;
        let total = i64::try_from(self.amounts().iter().sum::<usize>()).map_err(bench_error)?;
        let day = day_of(self.dated).to_string();
        let due = day_of(now.plus_millis([14, 60][self.index / 10 % 2] * DAY_MILLIS)).to_string();
        let input = json!({ "number": format!("SI-{:06}", self.index), "day": day, "due": due,
            "total": { "amount": total, "currency": self.currency() } });
        let paid = (!self.index.is_multiple_of(10)).then_some((day, total));
        invoice_changes(
            workspace,
            &order,
            serde_json::from_value(input).map_err(bench_error)?,
            paid,
        )
    }
}

pub fn fill(workspace: &Workspace, purchases: usize) -> Result<(), UserError> {
    let us = workspace.party();
    let now = workspace.clock.now();
    let suppliers = purchases.div_ceil(50);
    let named = (0..suppliers).map(|index| {
        let profile = json!({ "name": { "en": format!("Supplier {index}") }, "country": "CN", "identifiers": [],
            "roles": ["exporter"] });
        (
            "parties.partner-named.1",
            json!({ "number": supplier_number(index), "profile": profile }),
            json!({}),
        )
    });
    sign(workspace, named)?;
    let all = Vec::from_iter((0..purchases).map(|index| Purchase::new(index, suppliers, now)));
    for batch in all.chunks(BATCH) {
        let orders = batch.iter().map(|purchase| purchase.order(&us, now));
        sign(workspace, orders.collect::<Result<Vec<_>, UserError>>()?)?;
        let mut changes = Vec::new();
        for purchase in batch {
            changes.extend(purchase.invoice(workspace, now)?);
        }
        sign_typed(workspace, &changes)?;
    }
    Ok(())
}

pub fn list(unpaid: bool, text: &str) -> Value {
    json!({ "call": "payables", "unpaid": unpaid, "text": text, "offset": 0, "limit": 100 })
}

/// The calls of each page about suppliers, by its name.
pub fn pages(us: &Party) -> Result<Vec<(&'static str, Vec<Value>)>, UserError> {
    let supplier = Subject::owned("partner", us, &supplier_number(0)).map_err(bench_error)?;
    let purchase = Subject::owned("order", us, &purchase_number(0)).map_err(bench_error)?;
    let supplier_page = vec![
        json!({ "call": "open", "subject": supplier }),
        json!({ "call": "customer-account", "subject": supplier, "limit": 25 }),
        json!({ "call": "customer-account", "subject": supplier, "side": "supplier", "limit": 25 }),
        json!({ "call": "payables", "supplier": supplier, "unpaid": false, "text": "", "offset": 0, "limit": 25 }),
    ];
    let purchase_page = vec![
        json!({ "call": "open", "subject": purchase }),
        json!({ "call": "billing", "subject": purchase }),
        json!({ "call": "payable-book", "subject": purchase }),
        json!({ "call": "invoice-match", "order": purchase }),
    ];
    let payment = json!({ "side": "supplier", "about": supplier, "amount": 50_000, "currency": "USD" });
    let mut released = list(true, "");
    released["call"] = json!("supplier-invoices");
    Ok(vec![
        ("invoices.all", vec![list(false, "")]),
        ("invoices.unpaid", vec![list(true, "")]),
        ("invoices.typed", vec![list(false, "00001")]),
        ("invoices.released", vec![released]),
        (
            "balances",
            vec![json!({ "call": "account-balances", "side": "supplier", "limit": 100 })],
        ),
        ("supplier", supplier_page),
        ("purchase", purchase_page),
        ("payment", vec![json!({ "call": "receipt-draft", "input": payment })]),
    ])
}
