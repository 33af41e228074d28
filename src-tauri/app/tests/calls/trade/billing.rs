//! Tests invoices, deposits, payments, credit notes and bank accounts, alone and between two firms.

mod credits;
mod invoices;
mod series;
mod turns;

use crate::testing::list_table;
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::pdf::read_pages;
use crate::testing::read_model::{assert_equals_rebuilt, model_rows};
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{
    TestFolder, app_with_firm, app_with_sample, call_ok, effect_sentences, follow_tour, product_payload,
};
use app::internals::{Arrangement, home_page};
use base::convert;
use base64::Engine as _;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use trade::accounts::customer::{AccountPages, customer_account};
use trade::billing::query::due;
use trade::sales::order::order_changes;
use workspace::hooks::home_types::HomeEntry;
use workspace::query::days;
use workspace::signing::review::{self, sign_changes};

const OLD_IBAN: &str = "DE89370400440532013000";
const NEW_IBAN: &str = "GB82WEST12345698765432";

fn in_days(firm: &Machine, days: i64) -> ledger::Time {
    let now = firm.app().workspace().unwrap().clock.now();
    now.plus_millis(days * DAY_MILLIS)
}

/// Signs what a reviewing call prepares, once it has no problem, and returns the review.
#[track_caller]
fn sign(firm: &Machine, call: Value) -> Value {
    let call = crate::testing::answer_billing(firm.app(), call);
    let review = firm.wait_until(&call, "review", |review| review["problems"] == json!([]));
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    review
}

/// The code, field and expected value of a call's error.
#[track_caller]
fn refusal(firm: &Machine, call: Value) -> Value {
    let error = firm.app().call(call).unwrap_err();
    json!([error["code"], error["field"], error["values"]["expected"]])
}

fn bill(input: Value) -> Value {
    json!({ "call": "billing-review", "input": input })
}

fn pay(input: Value) -> Value {
    json!({ "call": "payment-review", "input": input })
}

fn billing(subject: &str) -> Value {
    json!({ "call": "billing", "subject": subject })
}

fn balance(firm: &Machine, invoice: &str) -> Value {
    firm.call(billing(invoice))["invoices"][0]["balance"].clone()
}

fn account(number: &str, withdraws: &Value) -> Value {
    let account = json!({ "holder": "Ningbo Lamps", "bank": "Harbour Bank", "number": number, "bic": "cobadeff",
        "currency": "USD" });
    json!({ "call": "bank-account-review", "account": account, "withdraws": withdraws })
}

fn replace_account(firm: &Machine) {
    let old = firm.call(json!({ "call": "bank-accounts" }))[0]["id"].clone();
    sign(firm, account(NEW_IBAN, &old));
}

/// Signs a document for USD 1,191.43: 3,000 × 0.3335, 7 × 12.99 and 100.00 of freight.
fn sell(firm: &Machine, purpose: &str, number: &str, customer: &Value) -> String {
    sell_with_vat(firm, purpose, number, customer, &Value::Null)
}

fn sell_with_vat(firm: &Machine, purpose: &str, number: &str, customer: &Value, vat: &Value) -> String {
    let line = |product: &str, count: i64, price: i64| json!({ "product": { "known": firm.subject("product", product) }, "quantity": pieces(count), "price": price });
    let schedule = json!([{ "share": 3_000, "due": "deposit" }, { "share": 7_000, "due": "bl-copy" }]);
    let input = json!({ "purpose": purpose, "number": number, "party": customer, "currency": "USD", "freight": 10_000,
        "lines": [line("A", 3_000, 3_335), line("B", 7, 129_900)], "terms": { "schedule": schedule }, "vat": vat,
        "until": (purpose == "quotation").then(|| in_days(firm, 10)),
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(firm, 60) } });
    let workspace = firm.app().workspace().unwrap();
    let changes = order_changes(&workspace, serde_json::from_value(input).unwrap()).unwrap();
    sign_changes(&workspace, changes).unwrap();
    firm.subject("order", number)
}

fn define_products(firm: &Machine) {
    let payloads = ["A", "B"].map(product_payload);
    sign(firm, json!({ "call": "review", "payloads": payloads }));
}

/// A firm on its own, a customer without a key, and an order of that customer.
fn factory() -> (Machine, Value, String) {
    let (firm, customer) = firm_with_customer();
    let order = sell(&firm, "sale", "SO-1", &customer);
    (firm, customer, order)
}

fn firm_with_customer() -> (Machine, Value) {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    define_products(&firm);
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let named = json!({ "number": "K1", "profile": profile });
    firm.sign("parties.partner-named.1", named, json!({}));
    let customer = json!({ "partner": firm.subject("partner", "K1") });
    (firm, customer)
}

fn ship(
    firm: &Machine,
    (order, customer): (&str, &Value),
    number: &str,
    counts: [i64; 2],
    leaves_in: Option<i64>,
) -> String {
    ship_orders(firm, (&[order], customer), number, counts, leaves_in)
}

fn ship_orders(
    firm: &Machine,
    (orders, customer): (&[&str], &Value),
    number: &str,
    counts: [i64; 2],
    leaves_in: Option<i64>,
) -> String {
    let from = place("Ningbo", "CNNBO");
    let at = json!({ "time": in_days(firm, 0), "zone": "+08:00" });
    let mut contents = Vec::new();
    for (product, count) in ["A", "B"].into_iter().zip(counts) {
        let lot = format!("{number}-{product}");
        let made = json!({ "number": lot, "product": firm.subject("product", product), "quantity": pieces(count),
            "place": from, "at": at, "origin": "CN" });
        firm.sign("supply-chain.lot-made.1", made, json!({}));
        contents.push(json!({ "subject": firm.subject("lot", &lot), "quantity": pieces(count) }));
    }
    let mut plan = json!({ "number": number, "consignor": { "party": firm.party }, "consignee": customer,
        "legs": [{ "from": from, "to": place("Hamburg", "DEHAM"), "mode": "vessel" }], "orders": orders });
    if orders.is_empty() {
        plan.as_object_mut().unwrap().remove("orders");
    }
    if let Some(days) = leaves_in {
        plan["legs"][0]["departs"] = json!(in_days(firm, days));
    }
    firm.sign("logistics.shipment-planned.1", plan, json!({}));
    let shipment = firm.subject("shipment", number);
    let packages = json!([{ "mark": "1", "kind": "CT", "contents": contents }]);
    let packed = json!({ "shipment": shipment, "packages": packages, "place": from, "at": at });
    firm.sign("logistics.packed.1", packed, json!({}));
    shipment
}

fn home_amounts(firm: &Machine, column: &str, code: &str) -> Vec<String> {
    let home = firm.call(json!({ "call": "home" }));
    let entries = home[column].as_array().unwrap().iter();
    let amounts = entries.filter(|entry| entry["code"] == code);
    let text = |entry: &Value| entry["names"]["amount"]["en"].as_str().unwrap().replace('\u{a0}', " ");
    amounts.map(text).collect()
}

#[test]
fn part_invoices_add_up_to_the_order_and_nothing_is_invoiced_twice() {
    let (firm, customer, order) = factory();
    assert_eq!(home_amounts(&firm, "waiting", "deposit-awaited"), ["USD 357.43"]);
    let too_much = refusal(&firm, pay(json!({ "about": order, "amount": 119_144 })));
    assert_eq!(too_much, json!(["billing.deposit-too-much", "amount", "USD 1191.43"]));
    sign(
        &firm,
        pay(json!({ "about": order, "amount": 34_243, "charges": 1_500 })),
    );
    assert_eq!(home_amounts(&firm, "waiting", "deposit-awaited"), [""; 0]);

    let mut figures = Vec::new();
    for (number, counts) in [("S1", [1_001, 2]), ("S2", [1_001, 2]), ("S3", [998, 3])] {
        let shipment = ship(&firm, (&order, &customer), number, counts, None);
        let about = if number == "S2" { &order } else { &shipment };
        let review = sign(&firm, bill(json!({ "about": about })));
        let fields = &review["records"][0]["private"]["fields"];
        let billed = &fields["billed"];
        let lines = &fields["billed"]["lines"];
        assert_eq!(billed["shipment"], json!(shipment));
        let amounts = [
            &lines[0]["amount"],
            &lines[1]["amount"],
            &billed["freight"],
            &billed["deposit"],
        ];
        figures.push(json!([amounts, fields["amount"]["amount"]]));
        let again = refusal(&firm, bill(json!({ "about": shipment })));
        assert_eq!(again[0], "billing.empty");
    }
    // Calculated by hand. The last invoice takes the cent that rounding left of the first line.
    let expected = [
        json!([[33_383, 2_598, 3_297, 11_783], 27_495]),
        json!([[33_383, 2_598, 3_296, 11_784], 27_493]),
        json!([[33_284, 3_897, 3_407, 12_176], 28_412]),
    ];
    assert_eq!(figures, expected);
    let page = firm.call(billing(&order));
    let sums = ["total", "invoiced", "deposit_received", "deposit_used"].map(|name| &page["order"][name]);
    assert_eq!(json!(sums), json!([119_143, 119_143, 35_743, 35_743]));
    assert!(page["invoices"][2]["number"].as_str().unwrap().ends_with("-0003"));

    let lines = json!([{ "product": firm.subject("product", "B"), "quantity": pieces(1) }]);
    let twice = refusal(&firm, bill(json!({ "about": order, "lines": lines })));
    assert_eq!(twice, json!(["billing.exceeds", "lines.1", "0"]));
    let review = sign(&firm, bill(json!({ "about": order, "lines": lines, "exceed": true })));
    assert_eq!(review["records"][0]["private"]["fields"]["amount"]["amount"], 1_299);
    assert!(effect_sentences(&review)[0].starts_with("This order already has these invoices"));
}

#[test]
fn balance_against_documents_is_not_due_or_late_before_the_departure() {
    let (firm, customer, order) = factory();
    let day = |count: i64| days::day_of(in_days(&firm, count)).to_string();
    let proposal = |about: &str| {
        let draft = firm.call(json!({ "call": "billing-draft", "input": { "about": about } }));
        json!([draft["due"], draft["departure"]["basis"]])
    };
    let workspace = firm.app().workspace().unwrap();
    let assumed = json!([(days::today(&workspace) + chrono::Days::new(14)).to_string(), "assumed"]);
    assert_eq!(proposal(&order), assumed);
    let undated = ship(&firm, (&order, &customer), "S1", [1_000, 2], None);
    assert_eq!(proposal(&undated), assumed);
    let planned = ship(&firm, (&order, &customer), "S2", [1_000, 2], Some(20));
    assert_eq!(proposal(&planned), json!([day(20), "planned"]));

    let review = sign(&firm, bill(json!({ "about": planned, "number": "R1", "due": day(2) })));
    let period = &review["records"][0]["payload"]["body"]["after_departure"];
    assert_eq!(json!([period["shipment"], period["days"]]), json!([planned, 0]));
    let invoice = firm.subject("invoice", "R1").parse().unwrap();
    let pending = workspace.pending();
    let sheet = trade::billing::query::read_invoice(&pending, &invoice).unwrap();
    let counted_from = due::due_by_departure(&pending, &sheet).unwrap();
    assert_eq!(counted_from.unwrap().to_string(), day(20));
}

#[test]
fn the_list_calls_an_invoice_against_documents_overdue_only_after_the_departure() {
    let (mut firm, customer, order) = factory();
    let planned = ship(&firm, (&order, &customer), "S", [1_000, 2], Some(20));
    let due = days::day_of(in_days(&firm, 2)).to_string();
    sign(&firm, bill(json!({ "about": planned, "due": due })));
    for (day, overdue) in [(5, 0_u32), (25, 1)] {
        firm.start_on_day(day);
        assert_eq!(list_table(firm.app(), "invoices", "late")["total"], overdue);
    }
}

#[test]
fn deposit_is_awaited_and_can_be_recorded_after_the_invoice() {
    let (firm, customer, order) = factory();
    let shipment = ship(&firm, (&order, &customer), "S1", [3_000, 7], None);
    let input = json!({ "about": shipment, "number": "R1" });
    let draft = firm.call(json!({ "call": "billing-draft", "input": input }));
    assert_eq!(draft["deposit_open"], 35_743);
    sign(&firm, bill(input));
    let invoice = firm.subject("invoice", "R1");
    let split = |open: i64| json!({ "deposit": 35_743, "deposit_open": open, "balance": 83_400 });
    assert_eq!(firm.call(billing(&invoice))["split"], split(35_743));
    assert_eq!(home_amounts(&firm, "waiting", "deposit-awaited"), ["USD 357.43"]);

    let deposit = |amount: i64| pay(json!({ "about": order, "amount": amount, "charges": 1_500 }));
    assert_eq!(refusal(&firm, deposit(34_244))[2], "USD 357.43");
    sign(&firm, deposit(34_243));
    assert_eq!(firm.call(billing(&invoice))["split"], split(0));
    assert_eq!(home_amounts(&firm, "waiting", "deposit-awaited"), [""; 0]);
    let account = firm.call(json!({ "call": "customer-account", "subject": customer["partner"] }));
    assert_eq!(account["balances"][0]["open"], 83_400);
    assert_eq!(account["orders"][0]["balance"]["deposit_late"], 35_743);
    assert_eq!(account["invoices"][0]["payments"][0]["amount"], 34_243);
}

#[test]
fn payments_and_credit_notes_give_the_customers_balance() {
    let (firm, customer, order) = factory();
    let [first, second] = ["R1", "R2"].map(|number| firm.subject("invoice", number));
    sign(&firm, pay(json!({ "about": order, "amount": 35_743 })));
    sign(&firm, bill(json!({ "about": order, "number": "R1" })));
    // Cancelling an invoice frees its goods, freight and deposit for the next.
    sign(&firm, bill(json!({ "about": first })));
    let cancelled = firm.call(billing(&first))["invoices"][0].clone();
    assert_eq!(
        json!([cancelled["standing"], cancelled["balance"]["open"]]),
        json!(["settled", 0])
    );
    assert_eq!(cancelled["credit_notes"][0]["number"], "R1-C1");
    assert_eq!(
        refusal(&firm, bill(json!({ "about": first })))[0],
        "billing.credit-too-much"
    );
    sign(&firm, bill(json!({ "about": order, "number": "R2" })));
    assert_eq!(balance(&firm, &second)["open"], 83_400);

    let part = json!({ "about": second, "amount": 50_000, "charges": 2_500, "reference": "TT 4711" });
    sign(&firm, pay(part));
    let lines = |count: i64| json!([{ "product": firm.subject("product", "B"), "quantity": pieces(count) }]);
    let too_many = refusal(&firm, bill(json!({ "about": second, "lines": lines(8) })));
    assert_eq!(too_many, json!(["billing.credit-too-much", "lines.1", "7"]));
    sign(&firm, bill(json!({ "about": second, "lines": lines(2) })));
    let too_much = refusal(&firm, pay(json!({ "about": second, "amount": 28_303 })));
    assert_eq!(too_much, json!(["billing.payment-too-much", "amount", "USD 283.02"]));
    let future = pay(json!({ "about": second, "amount": 1, "day": "2199-01-01" }));
    assert_eq!(refusal(&firm, future)[0], "billing.future-day");
    let account = json!({ "call": "customer-account", "subject": customer["partner"] });
    let owed = json!({ "currency": "USD", "open": 28_302, "ageing": [28_302, 0, 0, 0, 0], "deposits": 0,
        "uninvoiced": 2_598 });
    assert_eq!(firm.call(account.clone())["balances"], json!([owed]));

    sign(
        &firm,
        pay(json!({ "about": second, "amount": 28_000, "write_off": true })),
    );
    // A credit on a settled invoice first takes the place of what was waived; the rest is owed until it is refunded.
    sign(&firm, bill(json!({ "about": second, "reduction": 1_000 })));
    let after = balance(&firm, &second);
    assert_eq!(
        json!([after["paid"], after["written_off"], after["open"]]),
        json!([80_500, 0, -698])
    );
    let refund = |amount: i64| pay(json!({ "about": second, "amount": amount }));
    assert_eq!(refusal(&firm, refund(-699))[0], "billing.refund-too-much");
    sign(&firm, refund(-698));
    let account = firm.call(account);
    assert_eq!(account["balances"][0]["open"], 0);
    assert_eq!(
        json!([account["habit"]["paid"], account["habit"]["on_time"]]),
        json!([1, 1])
    );
}

/// The kinds and amounts of a subject's money entries in one account.
fn entries(firm: &Machine, subject: &str, account: &str) -> Vec<(String, i64)> {
    let rows = model_rows(firm.app());
    let rows = rows
        .iter()
        .filter_map(|row| row.strip_prefix(&format!("money_entries {subject} ")));
    let mut rows: Vec<Vec<&str>> = rows
        .map(|row| row.split(' ').map(|cell| cell.trim_matches('\'')).collect())
        .collect();
    rows.retain(|cells| cells[3] == account);
    rows.sort_by_key(|cells| cells[0].parse::<u32>().unwrap());
    rows.iter()
        .map(|cells| (cells[4].to_owned(), cells[8].parse().unwrap()))
        .collect()
}

#[test]
fn money_entries_add_up_to_the_open_amount_after_each_step() {
    let (firm, _, order) = factory();
    let invoice = firm.subject("invoice", "R1");
    sign(&firm, pay(json!({ "about": order, "amount": 35_000, "charges": 743 })));
    for step in [
        bill(json!({ "about": order, "number": "R1" })),
        pay(json!({ "about": invoice, "amount": 50_000, "charges": 2_500 })),
        pay(json!({ "about": invoice, "amount": 30_000, "write_off": true })),
        bill(json!({ "about": invoice, "reduction": 1_000 })),
        pay(json!({ "about": invoice, "amount": -100 })),
        bill(json!({ "about": invoice })),
    ] {
        sign(&firm, step);
        let sum: i64 = entries(&firm, &invoice, "receivable")
            .iter()
            .map(|(_, amount)| amount)
            .sum();
        assert_eq!(balance(&firm, &invoice)["open"], sum);
        assert_equals_rebuilt(firm.app());
    }
    let expected = json!([
        ["invoice", 119_143],
        ["deposit-use", -35_743],
        ["payment", -50_000],
        ["bank-charge", -2_500],
        ["payment", -30_000],
        ["waiver", -900],
        ["credit-note", -1_000],
        ["waiver", 900],
        ["refund", 100],
        ["credit-note", -118_143],
        ["deposit-use", 35_743]
    ]);
    assert_eq!(json!(entries(&firm, &invoice, "receivable")), expected);
    let expected = json!([
        ["deposit", -35_000],
        ["bank-charge", -743],
        ["deposit-use", 35_743],
        ["deposit-use", -35_743]
    ]);
    assert_eq!(json!(entries(&firm, &order, "deposits")), expected);
    let account = firm.call(json!({ "call": "customer-account", "subject": firm.subject("partner", "K1") }));
    let owed = json!({ "currency": "USD", "open": -82_400, "ageing": [-82_400, 0, 0, 0, 0], "deposits": 35_743,
        "uninvoiced": 119_143 });
    assert_eq!(account["balances"], json!([owed]));
}

#[test]
fn pages_of_a_customers_account_have_the_sums_of_the_whole() {
    let (firm, customer, first) = factory();
    let second = sell(&firm, "sale", "SO-2", &customer);
    sign(
        &firm,
        pay(json!({ "about": first, "amount": 100, "day": "2020-01-01" })),
    );
    sign(&firm, bill(json!({ "about": first, "number": "R1" })));
    sign(&firm, bill(json!({ "about": second, "number": "R2" })));
    sign(
        &firm,
        pay(json!({ "about": firm.subject("invoice", "R2"), "amount": 119_143 })),
    );
    let whole = firm.call(json!({ "call": "customer-account", "subject": customer["partner"] }));
    let call = |limit: u32, offset: usize| {
        json!({ "call": "customer-account", "subject": customer["partner"],
        "limit": limit, "orders_offset": offset, "invoices_offset": offset, "payments_offset": offset })
    };
    for (offset, (invoice, paid)) in [("R1", 119_143), ("R2", 100)].into_iter().enumerate() {
        let page = firm.call(call(1, offset));
        assert_eq!(page["totals"], json!({ "orders": 2, "invoices": 2, "payments": 2 }));
        assert_eq!(
            [&page["balances"], &page["habit"]],
            [&whole["balances"], &whole["habit"]]
        );
        assert_eq!(page["orders"], json!([whole["orders"][offset]]));
        assert_eq!(page["invoices"][0]["number"], invoice);
        assert_eq!(page["payments"][0]["line"]["amount"], paid);
    }
    assert_eq!(refusal(&firm, call(0, 0))[1], "limit");
}

#[test]
fn a_payment_of_an_old_invoice_does_not_bring_back_its_series() {
    let (firm, customer, first) = factory();
    let [second, third] = ["SO-2", "SO-3"].map(|number| sell(&firm, "sale", number, &customer));
    sign(&firm, bill(json!({ "about": first, "number": "OLD-7" })));
    sign(&firm, bill(json!({ "about": second, "number": "NEW-1" })));
    sign(
        &firm,
        pay(json!({ "about": firm.subject("invoice", "OLD-7"), "amount": 100 })),
    );
    assert_eq!(
        firm.call(json!({ "call": "billing-draft", "input": { "about": third } }))["number"],
        "NEW-2"
    );
}

/// R1 is credited in full. R2 replaces it and is credited with 25.98. Both set off a deposit of 357.43.
fn with_credited_invoices() -> (Machine, [String; 2]) {
    let (firm, _, order) = factory();
    let invoices = ["R1", "R2"].map(|number| firm.subject("invoice", number));
    sign(&firm, account(OLD_IBAN, &Value::Null));
    sign(&firm, pay(json!({ "about": order, "amount": 35_743 })));
    sign(&firm, bill(json!({ "about": order, "number": "R1" })));
    sign(&firm, bill(json!({ "about": invoices[0] })));
    sign(&firm, bill(json!({ "about": order, "number": "R2" })));
    sign(&firm, bill(json!({ "about": invoices[1], "reduction": 2_598 })));
    sign(&firm, pay(json!({ "about": invoices[1], "amount": 80_802 })));
    firm.app().workspace().unwrap().node.wait_for_views();
    (firm, invoices)
}

fn file(firm: &Machine, call: Value) -> Vec<u8> {
    convert::decode_base64(firm.call(call)["content"].as_str().unwrap(), "content").unwrap()
}

#[test]
fn invoice_credited_in_full_is_cancelled_in_list_search_and_page() {
    let (firm, [first, second]) = with_credited_invoices();
    let listed = |chip: &str| -> Value {
        let page = firm.call(
            json!({ "call": "list", "table": "invoices", "text": "", "chip": chip, "sort": "number",
            "descending": false, "offset": 0, "limit": 10 }),
        );
        let rows = page["rows"].as_array().unwrap();
        assert_eq!(page["total"], rows.len());
        rows.iter().map(|row| json!([row["number"], row["status"]])).collect()
    };
    assert_eq!(listed("all"), json!([["R1", "cancelled"], ["R2", "settled"]]));
    assert_eq!(listed("cancelled"), json!([["R1", "cancelled"]]));
    assert_eq!(listed("active"), json!([["R2", "settled"]]));
    let found = firm.call(json!({ "call": "search", "text": "R1", "limit": 10 }));
    assert_eq!(found["rows"][0]["status"], "cancelled");
    let status = |invoice: &str| firm.call(json!({ "call": "open", "subject": invoice }))["row"]["status"].take();
    assert_eq!([status(&first), status(&second)], ["cancelled", "settled"]);
    let page = firm.call(billing(&first));
    assert_eq!(
        json!([page["invoices"][0]["cancelled"], page["bank"], page["split"]]),
        json!([true, null, null])
    );

    // A second note takes the rest of the paid invoice, and the payment is owed back.
    sign(&firm, bill(json!({ "about": second })));
    assert_eq!(
        json!([status(&second), balance(&firm, &second)["open"]]),
        json!(["cancelled", -80_802])
    );
}

#[test]
fn invoice_whose_credit_note_is_not_here_does_not_pass_for_paid() {
    let (firm, [first, _]) = with_credited_invoices();
    let note = firm.call(billing(&first))["invoices"][0]["credit_notes"][0]["record"].take();
    let store = node::open_connection(firm.app().workspace().unwrap().path.join("desk.db")).unwrap();
    let sql = "DELETE FROM desk WHERE space = 'openings' AND key = ?1";
    assert_eq!(store.execute(sql, [note.as_str()]).unwrap(), 1);
    let found = firm.call(json!({ "call": "search", "text": "R1", "limit": 10 }));
    assert_eq!(found["rows"][0]["status"], "closed");
}

#[test]
fn exported_invoices_add_up_to_what_was_sold() {
    let (firm, _) = with_credited_invoices();
    let query = json!({ "table": "invoices", "text": "", "chip": "all", "sort": "number", "descending": false });
    let csv = file(
        &firm,
        json!({ "call": "export-list", "query": query, "format": "csv", "language": "en" }),
    );
    let csv = String::from_utf8(csv).unwrap().replace(", ", " ").replace('"', "");
    let rows: Vec<Vec<&str>> = csv.lines().map(|line| line.split(',').collect()).collect();
    for (header, expected) in [
        ("Amount", ["0.00", "1191.43"]),
        ("Status", ["Cancelled", "Settled"]),
        ("Deposit", ["0.00", "357.43"]),
        ("Credited or written off", ["0.00", "25.98"]),
        ("Paid", ["0.00", "808.02"]),
        ("Balance", ["0.00", "0.00"]),
        ("Amount after credit notes", ["0.00", "1165.45"]),
        ("Cancelled amount", ["1191.43", ""]),
    ] {
        let column = rows[0].iter().position(|name| *name == header).unwrap();
        assert_eq!([rows[1][column], rows[2][column]], expected, "{header}");
    }
}

#[test]
fn cancelled_invoice_is_printed_without_a_request_to_pay() {
    let (firm, invoices) = with_credited_invoices();
    let [cancelled, reduced] = invoices.map(|invoice| {
        let call = json!({ "call": "paper", "paper": "invoice", "subject": invoice, "language": "en" });
        read_pages(&file(&firm, call)).concat().concat().join("|")
    });
    assert!(cancelled.contains("CANCELLED by credit note R1-C1"), "{cancelled}");
    assert!(cancelled.contains("Cancelled|−1,191.43|Amount due|0.00"), "{cancelled}");
    assert!(
        !cancelled.contains(OLD_IBAN) && !cancelled.contains("Pay to"),
        "{cancelled}"
    );
    assert!(
        reduced.contains("before credit note R2-C1") && reduced.contains(OLD_IBAN),
        "{reduced}"
    );
}

#[test]
fn mistyped_iban_is_not_taken_for_a_national_number() {
    let (firm, _, _) = factory();
    let signed = |number: &str| match firm.app().call(account(number, &Value::Null)) {
        Ok(review) => review["records"][0]["private"]["fields"]["account"]["number"].clone(),
        Err(error) => error["code"].clone(),
    };
    let cases = [
        ("IBAN DE89 3704 0044 0532 0130 00", OLD_IBAN),
        ("iban：de89-3704-0044-0532-0130-00", OLD_IBAN),
        ("IBAN DE41 5001 0517 0123 4567 80", "billing.iban"),
        ("IBAN 364958327710", "billing.iban"),
        ("E89 3704 0044 0532 0130 00", "billing.iban"),
        ("0E89 3704 0044 0532 0130 00", "billing.iban"),
        ("DEO2 1203 0000 0000 2020 51", "billing.iban"),
        ("NDE89 3704 0044 0532 0130 00", "billing.iban"),
        ("Konto DE89 3704 0044 0532 0130 01", "billing.iban"),
        // The check digits of these two are right.
        ("DE51 3704 0044 0532 0130 0", "billing.iban"),
        ("CN25 1234 5678 9012 3456 78", "billing.iban"),
        ("6222 0000 1111 2222", "6222000011112222"),
        ("NRA 1501 0000 1234 5678", "NRA1501000012345678"),
        ("OSA 1101 2345 6789 01", "OSA11012345678901"),
        ("012-875-1-234567-8", "012-875-1-234567-8"),
    ];
    let wrong: Vec<_> = cases
        .iter()
        .filter(|(typed, expected)| signed(typed) != *expected)
        .collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn stored_account_that_is_no_iban_is_printed_and_can_be_replaced() {
    let (firm, _, order) = factory();
    let number = "DE5137040044053201300";
    let stored = json!({ "holder": "Ningbo Lamps", "bank": "Harbour Bank", "address": "", "number": number, "bic": "",
        "currency": null });
    firm.sign("parties.account-stated.1", json!({}), json!({ "account": stored }));
    let call = json!({ "call": "paper", "paper": "pro-forma", "subject": order, "language": "en" });
    assert!(
        read_pages(&file(&firm, call))
            .concat()
            .concat()
            .concat()
            .contains(number)
    );
    replace_account(&firm);
    assert_eq!(firm.call(billing(&order))["bank"]["account"]["number"], NEW_IBAN);
}

#[test]
fn invoice_with_only_an_amount_is_paid_credited_and_not_billed_again() {
    let (firm, _, order) = factory();
    let buyer = json!({ "partner": firm.subject("partner", "K1") });
    let body = json!({ "number": "OLD", "order": order, "buyer": buyer, "due": in_days(&firm, 30) });
    let amount = json!({ "amount": { "amount": 100_000, "currency": "USD" } });
    firm.sign("marketplace.invoiced.1", body, amount);
    let invoice = firm.subject("invoice", "OLD");
    let twice = bill(json!({ "about": order }));
    assert_eq!(refusal(&firm, twice), json!(["billing.exceeds", "total", "USD 191.43"]));
    sign(&firm, bill(json!({ "about": invoice, "reduction": 10_000 })));
    let at = json!({ "time": in_days(&firm, 0), "zone": "+00:00" });
    let confirmed = json!({ "invoice": invoice, "whole": true, "at": at });
    firm.sign("marketplace.payment-confirmed.1", confirmed, json!({}));
    let after = balance(&firm, &invoice);
    assert_eq!(
        json!([after["credited"], after["paid"], after["open"]]),
        json!([10_000, 90_000, 0])
    );
}

#[test]
fn overdue_invoices_age_and_late_payments_are_counted() {
    let trade = TradeFixture::new();
    let (product, _) = create_goods(&trade);
    let body = entered_order_body(&trade, &product);
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [10_000] } });
    trade.submit(&trade.seller, "marketplace.order-entered", body, prices);
    let subject = |kind: &str, number: &str| TradeFixture::subject(kind, &trade.seller, number);
    let review = call_ok(
        &trade.app,
        bill(json!({ "about": subject("order", "T-E"), "number": "T-9" })),
    );
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    model_rows(&trade.app);
    // Only the sample's clock can be set, and every call resets it.
    let workspace = trade.app.workspace().unwrap();
    let later = days::today(&workspace) + chrono::Days::new(45);
    workspace.set_clock(days::start_of(later).unwrap().time.plus_millis(DAY_MILLIS / 2));
    let account = || {
        customer_account(
            &workspace,
            &subject("partner", "T-R").parse().unwrap(),
            AccountPages::default(),
        )
        .unwrap()
    };
    assert_equals_rebuilt(&trade.app);
    assert_eq!(account().balances[0].ageing, [0, 0, 10_000, 0, 0]);
    let is_ours = |entry: &HomeEntry| entry.subject == Some(subject("invoice", "T-9").parse().unwrap());
    let home = home_page(&workspace, None, None, Arrangement::ByCost).unwrap();
    assert!(
        home.now
            .iter()
            .any(|entry| entry.code == "invoice-overdue" && is_ours(entry))
    );
    let day = (later - chrono::Days::new(5)).to_string();
    let paid = json!({ "about": subject("invoice", "T-9"), "amount": 10_000, "day": day });
    let changes = trade::billing::payment_changes(&workspace, &serde_json::from_value(paid).unwrap()).unwrap();
    let review = review::review_changes(&workspace, changes).unwrap();
    review::sign(&workspace, &review.review, None).unwrap();
    let habit = json!({ "paid": 1, "on_time": 0, "mean_days_late": 40, "most_days_late": 40 });
    assert_eq!(json!(account().habit), habit);
}

#[test]
fn invoice_under_a_contract_bills_accepted_goods_less_deposit_and_penalty() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let next_step = || call_ok(&app, json!({ "call": "home" }))["thread"].clone();
    while next_step()["code"] != "thread.invoice" {
        assert_eq!(follow_tour(&app, 1).len(), 1);
    }
    let step = next_step();
    call_ok(&app, json!({ "call": "step-into", "party": step["values"]["shoes"] }));
    let review = call_ok(&app, bill(json!({ "about": step["subject"] })));
    let scripted: Value = serde_json::from_str(step["values"]["private"].as_str().unwrap()).unwrap();
    let fields = &review["records"][0]["private"]["fields"];
    assert_eq!(fields["amount"], scripted["amount"], "{fields:#}");
}

#[test]
fn bank_account_is_checked_sealed_and_its_change_is_flagged() {
    let (firm, customer, order) = factory();
    assert_eq!(firm.call(billing(&order))["bank"], json!(null));
    let wrong = refusal(&firm, account("DE89 3704 0044 0532 0130 01", &Value::Null));
    assert_eq!(wrong, json!(["billing.iban", "number", null]));
    sign(&firm, account("de89 3704 0044 0532 0130 00", &Value::Null));
    assert_eq!(
        refusal(&firm, account(OLD_IBAN, &Value::Null))[0],
        "billing.account-twice"
    );
    let flags = |subject: &str| {
        let bank = firm.call(billing(subject))["bank"].clone();
        json!([bank["account"]["number"], bank["standing"], bank["changed_from"]])
    };
    assert_eq!(flags(&order), json!([OLD_IBAN, "signed", null]));
    let party = format!("party:{}:self", firm.party);
    let evidence = firm.call(json!({ "call": "export", "subject": party, "record": null, "as": "evidence" }));
    let evidence = base64::engine::general_purpose::STANDARD.decode(evidence["content"].as_str().unwrap());
    let evidence = String::from_utf8(evidence.unwrap()).unwrap();
    assert!(evidence.contains("parties.account-stated.1") && !evidence.contains(OLD_IBAN));

    replace_account(&firm);
    let changed = json!([NEW_IBAN, "signed", OLD_IBAN]);
    let invoice = firm.subject("invoice", "R1");
    sign(&firm, bill(json!({ "about": order, "number": "R1" })));
    assert_eq!([flags(&order), flags(&invoice)], [changed.clone(), changed]);
    // Once the customer has paid into the new account, later documents no longer warn of it.
    sign(&firm, pay(json!({ "about": invoice, "amount": 119_143 })));
    let next = sell(&firm, "sale", "SO-2", &customer);
    assert_eq!(flags(&next), json!([NEW_IBAN, "signed", null]));
    assert_eq!(flags(&invoice)[2], OLD_IBAN);
    assert_equals_rebuilt(firm.app());
}

/// The buyer orders on a quotation, and the seller accepts.
fn agree(seller: &Machine, buyer: &Machine) -> String {
    let firm = json!({ "call": "open", "subject": format!("party:{}:self", buyer.party) });
    seller.wait_until(&firm, "the buyer", |page| page["view"].is_object());
    let order = sell(seller, "quotation", "Q1", &json!({ "party": buyer.party }));
    let open = json!({ "call": "open", "subject": order });
    let page = buyer.wait_until(&open, "the quotation", |page| page["view"]["stage"] == "quoted");
    let quotation = &page["timeline"][0];
    let terms = &quotation["payload"]["body"];
    let ordered = json!({ "number": "Q1", "order": order, "seller": seller.party, "lines": terms["lines"],
        "delivery": terms["delivery"], "periods": terms["periods"], "quotation": quotation["id"] });
    let offer = buyer.sign("marketplace.ordered.1", ordered, json!({}));
    let accepted = json!({ "order": order, "offer": offer, "prices": quotation["committed"]["prices"] });
    seller.sign("marketplace.accepted.1", accepted, json!({}));
    order
}

#[test]
fn buyer_in_an_alliance_sees_its_balance_and_is_warned_of_other_accounts() {
    let network = TestNetwork::new(1);
    let seller = network.join("Ningbo Lamps", "CN", "exporter");
    let buyer = network.join("Rhine", "DE", "buyer");
    define_products(&seller);
    sign(&seller, account(OLD_IBAN, &Value::Null));
    let order = agree(&seller, &buyer);
    let await_bank = |subject: &str, expected: Value| {
        buyer.wait_until(&billing(subject), "the account", |page| {
            let bank = &page["bank"];
            json!([bank["account"]["number"], bank["standing"], bank["changed_from"]]) == expected
        })
    };
    await_bank(&order, json!([OLD_IBAN, "signed", null]));
    sign(&seller, pay(json!({ "about": order, "amount": 35_743 })));
    let has_deposit = |page: &Value| page["order"]["deposit_received"] == 35_743;
    buyer.wait_until(&billing(&order), "the deposit", has_deposit);

    replace_account(&seller);
    await_bank(&order, json!([OLD_IBAN, "withdrawn", null]));
    let invoice = seller.subject("invoice", "R1");
    let issued = sign(&seller, bill(json!({ "about": order, "number": "R1" })));
    await_bank(&invoice, json!([NEW_IBAN, "signed", OLD_IBAN]));
    sign(&seller, bill(json!({ "about": invoice, "reduction": 3_400 })));
    let await_balance = |firm: &Machine, name: &str, amount: i64| {
        let has = |page: &Value| page["invoices"][0]["balance"][name] == amount;
        firm.wait_until(&billing(&invoice), name, has)["invoices"][0].clone()
    };
    await_balance(&buyer, "open", 80_000);
    let review = sign(&buyer, pay(json!({ "about": invoice, "amount": 80_000 })));
    assert!(effect_sentences(&review)[0].contains("is not the one that this seller used before"));
    let report = await_balance(&seller, "reported", 80_000)["payments"][0]["record"].clone();
    let account = json!({ "call": "customer-account", "subject": format!("party:{}:self", buyer.party), "limit": 5 });
    assert_eq!(
        seller.call(account)["totals"]["payments"],
        1,
        "the deposit, but not the report"
    );
    assert_receipt_confirms(&seller, &invoice, &report);
    let received = json!({ "about": invoice, "amount": 78_000, "charges": 2_000, "confirms": report });
    sign(&seller, pay(received));
    assert_eq!(await_balance(&buyer, "paid", 80_000)["standing"], "settled");

    // An account typed into an invoice beside the proof of another is not the root key's.
    let mut fields = issued["records"][0]["private"]["fields"].clone();
    fields["bank"]["account"]["number"] = json!("6222000011112222");
    let mut body = issued["records"][0]["payload"]["body"].clone();
    body["number"] = json!("R2");
    body["due"] = json!(in_days(&seller, 5));
    seller.sign("marketplace.invoiced.1", body, fields);
    let unsigned = json!(["6222000011112222", "unsigned", NEW_IBAN]);
    await_bank(&seller.subject("invoice", "R2"), unsigned);
}

#[test]
fn an_awaited_deposit_has_an_age_and_a_cancelled_order_asks_for_its_refund() {
    let (firm, _, order) = factory();
    let since = firm.call(json!({ "call": "home" }))["waiting"][0]["time"].take();
    assert_eq!(since, json!(days::end_of(days::day_of(in_days(&firm, 0))).unwrap()));
    sign(&firm, pay(json!({ "about": order, "amount": 20_000 })));
    let offer = firm.sign(
        "marketplace.change-offered.1",
        json!({ "order": order, "change": { "cancel": {} } }),
        json!({}),
    );
    let answer = json!({ "order": order, "offer": offer, "agreed": { "cancel": {} } });
    firm.sign("marketplace.change-answered.1", answer, json!({}));
    assert_eq!(home_amounts(&firm, "now", "deposit-held"), ["USD 200.00"]);
    sign(&firm, pay(json!({ "about": order, "amount": -20_000 })));
    assert_eq!(home_amounts(&firm, "now", "deposit-held"), [""; 0]);
}

/// A receipt finds the buyer's report by itself, and the buyer reads what stays on its account.
fn assert_receipt_confirms(seller: &Machine, invoice: &str, report: &Value) {
    let review = seller.call(json!({ "call": "receipt-review", "input": { "about": invoice, "amount": 80_100 } }));
    let [payment, rest] = [0, 1].map(|at| &review["records"][at]);
    assert_eq!(payment["payload"]["body"]["payment"], *report);
    assert_eq!(rest["private"]["fields"]["amount"]["amount"], 100);
    assert_eq!(rest["private"]["readers"], payment["private"]["readers"]);
}
