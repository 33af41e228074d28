//! Compares what the product's lists, pages, Home, exports and recall previews say with the model.

use crate::books::{Books, Ending, Holder, PRODUCTS, Stage, is_past_due};
use crate::clerk::{cents_in_workbook, first_sheet};
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};
use std::fmt::Debug;

/// `invoices` are the subjects of the model's invoices.
pub fn compare(office: &Office, books: &Books, invoices: &[Value]) -> Outcome {
    stock(office, books)?;
    recalls(office, books)?;
    orders(office, books)?;
    shipments(office, books)?;
    open_by_order(office, books)?;
    invoice_list(office, books, invoices)?;
    (0..books.customers()).try_for_each(|customer| account(office, books, customer))?;
    receivables(office, books)?;
    sales(office, books)
}

pub fn same<T: PartialEq + Debug>(what: impl Debug, shown: T, modelled: T) -> Outcome {
    if shown == modelled {
        Ok(())
    } else {
        Err(format!("{what:?}: the product says {shown:?}, the model {modelled:?}"))
    }
}

/// In any order.
pub fn same_rows<T: PartialEq + Debug>(
    what: impl Debug,
    shown: impl IntoIterator<Item = T>,
    modelled: impl IntoIterator<Item = T>,
) -> Outcome {
    let mut surplus = Vec::from_iter(shown);
    let mut missing = Vec::new();
    for row in modelled {
        if let Some(at) = surplus.iter().position(|other| *other == row) {
            surplus.remove(at);
        } else {
            missing.push(row);
        }
    }
    same(what, surplus, missing)
}

/// Replies leave out amounts of zero.
pub fn whole(number: &Value) -> i64 {
    number.as_i64().unwrap_or_default()
}

fn query(table: &str) -> Value {
    json!({ "table": table, "text": "", "chip": "all", "sort": "number", "descending": false })
}

fn list(office: &Office, table: &str) -> Outcome<Value> {
    let mut request = query(table);
    (request["call"], request["offset"], request["limit"], request["trade"]) =
        (json!("list"), json!(0), json!(100), json!(true));
    office.call(request)
}

/// The figures that a list shows in a subject's row.
pub fn figures(office: &Office, table: &str, subject: &str) -> Outcome<Value> {
    let mut all = office.call(json!({ "call": "list-figures", "table": table, "subjects": [subject] }))?;
    same(
        ("figures are missing", subject),
        all[0]["is_incomplete"].as_bool(),
        Some(false),
    )?;
    Ok(all[0].take())
}

/// A subject's row and trade facts.
fn row<'a>(list: &'a Value, subject: &str) -> Outcome<(&'a Value, &'a Value)> {
    let at = items(&list["rows"])
        .position(|row| row["subject"] == subject)
        .ok_or(format!("{subject} is not listed"))?;
    Ok((&list["rows"][at], &list["trade"][at]))
}

fn stock(office: &Office, books: &Books) -> Outcome {
    let listed = list(office, "lots")?;
    for (at, lot) in books.lots.iter().enumerate().filter(|(_, lot)| lot.made > 0) {
        let (row, _) = row(&listed, &office.subject("lot", at))?;
        same(("stock of lot", at), whole(&row["quantity"]["value"]), books.stock(at))?;
        if lot.origin != "CN" {
            let page = office.call(json!({ "call": "open", "subject": row["subject"] }))?;
            same(("origin of lot", at), page["view"]["origin"].as_str(), Some(lot.origin))?;
        }
    }
    for product in 0..PRODUCTS {
        let lots = (0..books.lots.len()).filter(|lot| books.lots[*lot].product == product);
        let on_hand = lots.map(|lot| books.stock(lot)).sum();
        let subject = office.subject("product", product);
        let page = office.call(json!({ "call": "stock-on-hand", "subject": subject }))?;
        same(("on hand", product), whole(&page["totals"][0]["value"]), on_hand)?;
        let in_list = figures(office, "products", &subject)?;
        same(
            ("stock in the list", product),
            whole(&in_list["stock"][0]["value"]),
            on_hand,
        )?;
        let page = office.call(json!({ "call": "stock-movements", "subject": subject, "offset": 0 }))?;
        same(
            ("balance of movements", product),
            whole(&page["rows"][0]["balance"]["value"]),
            on_hand,
        )?;
    }
    Ok(())
}

fn recalls(office: &Office, books: &Books) -> Outcome {
    for (source, _) in books
        .lots
        .iter()
        .enumerate()
        .filter(|(_, lot)| lot.made > 0 && lot.input.is_none())
    {
        let impact = office
            .call(json!({ "call": "recall-impact", "scope": { "subjects": [office.subject("lot", source)] } }))?;
        let affected = (0..books.lots.len()).filter(|lot| books.stems_from(*lot, source));
        let in_stock: i64 = items(&impact["lots"]).map(|lot| whole(&lot["stock"]["value"])).sum();
        same(
            ("recalled stock", source),
            in_stock,
            affected.map(|lot| books.stock(lot)).sum(),
        )?;
        for customer in 0..books.customers() {
            let holders =
                items(&impact["holders"]).filter(|holder| holder["id"] == office.subject("partner", customer));
            let held = holders
                .flat_map(|holder| items(&holder["lines"]))
                .filter(|line| line["stage"] != "packed");
            let gone = books
                .shipments
                .iter()
                .filter(|shipment| shipment.stage != Stage::Packed);
            let loads = gone.flat_map(|shipment| &shipment.loads);
            let loads = loads
                .filter(|load| books.stems_from(load.lot, source) && books.orders[load.order].customer == customer);
            let held: i64 = held.map(|line| whole(&line["quantity"]["value"])).sum();
            same(
                ("recall of lot at customer", source, customer),
                held,
                loads.map(|load| load.pieces).sum(),
            )?;
        }
    }
    Ok(())
}

fn orders(office: &Office, books: &Books) -> Outcome {
    let listed = list(office, "orders")?;
    let is_late = |at: usize| is_past_due(at) && !books.endings.contains_key(&at) && books.left_to_ship(at) > 0;
    for (at, order) in books.orders.iter().enumerate() {
        let subject = office.subject("order", at);
        same(
            ("total of order", at),
            whole(&row(&listed, &subject)?.1["amount"]["amount"]),
            order.total(),
        )?;
        let shipped = office.call(json!({ "call": "shipped", "order": subject }))?;
        same(
            ("unshipped", at),
            whole(&shipped["lines"][0]["open"]["value"]),
            books.unshipped(at),
        )?;
        let in_list = figures(office, "orders", &subject)?;
        same(
            ("unshipped in the list", at),
            whole(&in_list["outstanding"][0]["value"]),
            books.left_to_ship(at),
        )?;
        same(
            ("order is late", at),
            whole(&row(&listed, &subject)?.1["days_late"]) > 0,
            is_late(at),
        )?;
        // The model does not follow which fees and free goods an order keeps when it ends.
        if !books.endings.contains_key(&at) || (order.fee_per_piece == 0 && order.free == 0) {
            let value = order.gross(books.left_to_invoice(at), order.price);
            same(("to invoice", at), whole(&in_list["uninvoiced"][0]["amount"]), value)?;
        }
    }
    let late = (0..books.orders.len()).map(|at| i64::from(is_late(at)));
    same("late orders", whole(&listed["chips"]["late"]), late.sum())?;
    let to_ship = (0..books.orders.len()).map(|at| i64::from(books.left_to_ship(at) > 0));
    same("orders to ship", whole(&listed["chips"]["unshipped"]), to_ship.sum())
}

/// An invoice for two orders counts once.
fn open_by_order(office: &Office, books: &Books) -> Outcome {
    let mut shown = 0;
    for at in (0..books.orders.len()).filter(|at| books.billed(*at).next().is_some()) {
        let page = office.call(json!({ "call": "billing", "subject": office.subject("order", at) }))?;
        shown += whole(&page["settlement"]["open"][0]["amount"]);
    }
    let modelled: i64 = (0..books.invoices.len()).map(|at| books.open(at)).sum();
    same("open on the orders' pages", shown, modelled)
}

fn cancelled_goods(books: &Books, on_home: &[&Value]) -> Outcome {
    let tasks = on_home.iter().filter(|entry| entry["code"] == "cancelled-order-packed");
    let cancelled = books.endings.iter().filter(|(_, ending)| **ending == Ending::Cancelled);
    let packed = cancelled.filter(|(order, _)| books.awaiting_departure(**order) > 0);
    same("cancelled orders with packed goods", tasks.count(), packed.count())
}

fn shipments(office: &Office, books: &Books) -> Outcome {
    let listed = list(office, "shipments")?;
    for (at, shipment) in books.shipments.iter().enumerate() {
        let status = match shipment.stage {
            Stage::Packed => Some("packed"),
            Stage::Departed => Some("under-way"),
            Stage::Arrived => Some("at-place"),
            Stage::Delivered => Some("delivered"),
            Stage::Cancelled => None,
        };
        let shown = row(&listed, &office.subject("shipment", at)).ok();
        same(
            ("shipment", at),
            shown.and_then(|(row, _)| row["status"].as_str()),
            status,
        )?;
    }
    Ok(())
}

fn invoice_list(office: &Office, books: &Books, subjects: &[Value]) -> Outcome {
    let listed = list(office, "invoices")?;
    let home = office.call(json!({ "call": "home" }))?;
    let on_home = Vec::from_iter(
        ["now", "waiting", "watch"]
            .iter()
            .flat_map(|column| items(&home[column])),
    );
    cancelled_goods(books, &on_home)?;
    let file = office
        .call(json!({ "call": "export-list", "query": query("invoices"), "format": "xlsx", "language": "en" }))?;
    let exported = cents_in_workbook(&file);
    same(
        "exported as partly paid",
        first_sheet(&file)
            .rows()
            .flatten()
            .filter(|cell| **cell == "Partly paid")
            .count(),
        items(&listed["trade"])
            .filter(|facts| facts["is_part_paid"] == true)
            .count(),
    )?;
    for (at, subject) in subjects.iter().enumerate() {
        let (row, facts) = row(&listed, subject.as_str().unwrap())?;
        let open = books.open(at);
        same(("open on invoice", at), whole(&facts["balance"]["amount"]), open)?;
        let is_part_paid = open > 0 && books.held(Holder::Invoice(at)) > 0;
        same(("partly paid", at), facts["is_part_paid"] == true, is_part_paid)?;
        same(
            ("invoice is closed", at),
            row["status"] == "settled" || row["status"] == "cancelled",
            open == 0,
        )?;
        let is_urged = on_home
            .iter()
            .any(|entry| entry["code"] == "invoice-overdue" && entry["subject"] == *subject);
        same(
            ("overdue on Home", at),
            is_urged,
            books.invoices[at].is_overdue && open > 0,
        )?;
        same(
            ("exported", at),
            open == 0 || exported.iter().any(|row| row.contains(&Some(open))),
            true,
        )?;
    }
    let urged = on_home.iter().filter(|entry| entry["code"] == "invoice-overdue");
    let positions = urged.filter_map(|entry| subjects.iter().position(|subject| entry["subject"] == *subject));
    let dollars: Vec<i64> = positions.map(|at| books.open(at) / 100).collect();
    same(("largest debt first", &dollars), dollars.iter().rev().is_sorted(), true)?;
    let is_alarm = |code: &&str| ["invoice-differs", "unreadable", "incomplete", "aside"].contains(code);
    same(
        "alarm on Home",
        on_home.iter().filter_map(|entry| entry["code"].as_str()).find(is_alarm),
        None,
    )
}

fn account(office: &Office, books: &Books, customer: usize) -> Outcome {
    let page = office
        .call(json!({ "call": "customer-account", "subject": office.subject("partner", customer), "limit": 1 }))?;
    let invoices = (0..books.invoices.len()).filter(|at| books.debtor(*at) == Some(customer));
    let orders = (0..books.orders.len()).filter(|at| books.orders[*at].customer == customer);
    let modelled = [
        invoices.map(|at| books.open(at)).sum(),
        orders.map(|at| books.unused_deposit(at)).sum(),
        books.held(Holder::Account(customer)),
    ];
    let shown = ["open", "deposits", "on_account"].map(|sum| whole(&page["balances"][0][sum]));
    same(("open, deposits and on account", customer), shown, modelled)?;
    let [open, deposits, on_account] = modelled;
    let in_list = figures(office, "parties", &office.subject("partner", customer))?;
    same(
        ("balance in the list", customer),
        whole(&in_list["receivable"][0]["amount"]),
        open - deposits - on_account,
    )
}

/// The figure on Home, and the list to which it leads.
fn receivables(office: &Office, books: &Books) -> Outcome {
    let balances = office.call(json!({ "call": "account-balances", "side": "customer" }))?;
    let invoices = (0..books.invoices.len()).filter(|at| books.debtor(*at).is_some());
    let modelled: i64 = invoices.map(|at| books.open(at)).sum();
    let listed: i64 = items(&balances["rows"]).map(|row| whole(&row["balance"]["open"])).sum();
    same(
        "receivables",
        [whole(&balances["totals"][0]["open"]), listed],
        [modelled; 2],
    )
}

fn sales(office: &Office, books: &Books) -> Outcome {
    let query = json!({ "from": "2026-01", "to": "2026-01", "by": "customer" });
    let report = office.call(json!({ "call": "sales-report", "query": query, "currency": "USD" }))?;
    for customer in 0..books.customers() {
        let invoices = (0..books.invoices.len()).filter(|at| books.debtor(*at) == Some(customer));
        let net = invoices.map(|at| {
            let lines = books.invoices[at].lines.iter();
            lines
                .map(|line| books.orders[line.order].net(line.charged, line.price))
                .sum::<i64>()
                - books.invoices[at].credited
        });
        let row = items(&report["rows"]).find(|row| row["subject"] == office.subject("partner", customer));
        same(
            ("net sales", customer),
            row.map_or(0, |row| whole(&row["sums"]["net"])),
            net.sum(),
        )?;
    }
    let listed: i64 = items(&report["rows"]).map(|row| whole(&row["sums"]["net"])).sum();
    same("all net sales", whole(&report["total"]["net"]), listed)
}
