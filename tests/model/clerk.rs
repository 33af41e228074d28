//! Takes each step with the calls that the window makes.

use crate::answers::same;
use crate::books::{Books, CUSTOMERS, Ending, Holder, Load, Lot, Order, PRODUCTS, is_past_due};
use crate::office::{Office, Outcome, items, profile};
use crate::steps::{Receipt, Step};
use calamine::{Data, DataType, Range, Reader, Xlsx};
use serde_json::{Value, json};

pub struct Clerk {
    pub office: Office,
    /// The subject of each invoice's newest replacement.
    pub invoices: Vec<Value>,
}

pub fn pieces(count: i64) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

pub fn place(locode: &str) -> Value {
    json!({ "name": locode, "country": locode[..2], "locode": locode })
}

fn on_day(day: u8) -> Value {
    json!({ "time": format!("2026-01-{day:02}T04:00:00.000Z"), "zone": "+08:00" })
}

pub fn number(position: usize) -> String {
    format!("N{position}")
}

/// A unit price has four decimals.
pub const fn unit_price(cents: i64) -> i64 {
    cents * 100
}

impl Clerk {
    pub fn new(office: Office) -> Outcome<Self> {
        for at in 0..PRODUCTS {
            let product = json!({ "number": number(at), "name": { "en": "Lamp" }, "unit": "H87", "net_grams": 450, "hs": "940521" });
            office.record("supply-chain.product-defined", &product)?;
        }
        for at in 0..CUSTOMERS {
            office.record(
                "parties.partner-named",
                &json!({ "number": number(at), "profile": profile(&number(at)) }),
            )?;
        }
        Ok(Self {
            office,
            invoices: Vec::new(),
        })
    }

    fn own(&self, of: &str, position: usize) -> Value {
        json!(self.office.subject(of, position))
    }

    /// `books` are those after the step.
    pub fn take(&mut self, step: &Step, books: &Books) -> Outcome {
        let review = match step {
            Step::Restart => {
                self.office.restart();
                return Ok(());
            }
            Step::Restore => return self.office.restore(),
            Step::Print(invoice) => return self.print(*invoice, books),
            _ => self.office.sign(self.request(step, books)?)?,
        };
        if let Step::Order(at, _) = step {
            let is_warned = review.to_string().contains("consequence.sale-repeated");
            same("warning of a repeated order", is_warned, books.repeats_reference(*at))?;
        }
        let issued = items(&review["records"]).rfind(|record| record["payload"]["kind"] == "marketplace.invoiced.1");
        let Some(issued) = issued.and_then(|record| items(&record["subjects"]).find(|row| row["type"] == "invoice"))
        else {
            return Ok(());
        };
        let invoice = match step {
            Step::Invoice(invoice, _) | Step::Reprice { invoice, .. } => Some(*invoice),
            Step::Repack(shipment, _) => books.invoice_of(*shipment),
            _ => None,
        };
        self.invoices.resize(books.invoices.len(), Value::Null);
        self.invoices[invoice.ok_or("an invoice was issued unasked")?] = issued["subject"].clone();
        Ok(())
    }

    fn request(&self, step: &Step, books: &Books) -> Outcome<Value> {
        let void = |record: Value| json!({ "call": "review-void", "record": record, "reason": "a slip" });
        let entry = |reason: &str, lot: usize, count: i64| json!({ "call": "review-stock-entry", "reason": reason, "lines": [{ "lot": self.own("lot", lot), "quantity": pieces(count) }] });
        Ok(match step {
            Step::Make(at, lot) => self.make(*at, lot),
            Step::CorrectLot(at, lot) => json!({ "call": "review-lot-correction", "lot": self.own("lot", *at),
                "details": { "origin": lot.origin, "quantity": pieces(lot.made) } }),
            Step::VoidLot(at) => void(self.history(&self.own("lot", *at))?[0]["id"].take()),
            Step::Count { lot, found } => entry("count", *lot, *found),
            Step::Scrap { lot, pieces } => entry("scrap", *lot, *pieces),
            Step::VoidStockEntry(lot) => void(self.newest(&self.own("lot", *lot), "supply-chain.adjusted.1")?),
            Step::Order(at, order) => self.order(*at, order),
            Step::End(at, Ending::Closed) => self.order_step(*at, "close"),
            Step::End(at, Ending::Cancelled) => self.order_step(*at, "cancel"),
            Step::Reopen(at) => self.order_step(*at, "reopen"),
            Step::Ship(at, loads) => self.pack(*at, loads, books, false)?,
            Step::Repack(at, loads) => self.pack(*at, loads, books, true)?,
            Step::CancelShipment(at) => void(self.history(&self.own("shipment", *at))?[0]["id"].take()),
            Step::Depart(at) => review(
                "logistics.departed",
                &json!({ "shipment": self.own("shipment", *at),
                "place": place("CNNBO"), "at": on_day(10), "mode": "vessel" }),
            ),
            Step::Arrive(at) => review(
                "logistics.arrived",
                &json!({ "shipment": self.own("shipment", *at), "place": place("DEHAM"), "at": on_day(29), "mode": "vessel" }),
            ),
            Step::Deliver(at) => review(
                "logistics.delivered",
                &json!({ "shipment": self.own("shipment", *at),
                "place": place("DEHAM"), "at": on_day(30),
                "packages": books.shipments[*at].loads.iter().map(|load| load.pieces).sum::<i64>() }),
            ),
            Step::VoidDelivery(at) => void(self.newest(&self.own("shipment", *at), "logistics.delivered.1")?),
            Step::Invoice(at, invoice) => json!({ "call": "billing-review", "input": {
                "about": self.own("shipment", invoice.shipment), "number": number(*at),
                "day": "2026-01-11", "due": if invoice.is_overdue { "2026-03-01" } else { "2099-01-01" } } }),
            Step::Reprice { invoice, price } => self.reprice(*invoice, *price, books)?,
            Step::VoidInvoice(at) => void(self.newest(&self.invoices[*at], "marketplace.invoiced.1")?),
            Step::Credit { invoice, amount } => json!({ "call": "billing-review", "input": { "day": "2026-01-12",
                "about": self.invoices[*invoice], "lines": [], "reduction": amount, "reason": "scratches" } }),
            Step::VoidCredit(at) => void(self.newest(&self.invoices[*at], "marketplace.credited.1")?),
            Step::Receive(receipt) | Step::ApplyAccount(receipt) => self.receive(receipt, None),
            Step::Reallocate(receipt) => self.receive(receipt, Some(self.part_of(receipt.number, books)?)),
            Step::VoidReceipt(receipt) => void(self.part_of(*receipt, books)?),
            Step::Merge => review(
                "parties.partner-merged",
                &json!({ "partner": self.own("partner", 1), "into": self.own("partner", 0) }),
            ),
            Step::Print(_) | Step::Restart | Step::Restore => return Err(format!("{step:?} has no review")),
        })
    }

    fn history(&self, subject: &Value) -> Outcome<Value> {
        Ok(self.office.call(json!({ "call": "open", "subject": subject }))?["timeline"].take())
    }

    /// The newest record of a kind on a subject's page that is not void.
    fn newest(&self, subject: &Value, kind: &str) -> Outcome<Value> {
        let history = self.history(subject)?;
        let entry = items(&history).rfind(|entry| entry["payload"]["kind"] == kind && entry["voided_by"].is_null());
        Ok(entry.ok_or(format!("{subject} shows no {kind}"))?["id"].clone())
    }

    /// A record of a receipt, found by its reference on the customers' pages.
    fn part_of(&self, receipt: usize, books: &Books) -> Outcome<Value> {
        for customer in 0..books.customers() {
            let page = self
                .office
                .call(json!({ "call": "customer-account", "subject": self.own("partner", customer), "limit": 100 }))?;
            let mut lines = page["payments"]
                .as_array()
                .into_iter()
                .flatten()
                .map(|payment| &payment["line"]);
            if let Some(line) = lines.find(|line| line["transfer"]["reference"] == number(receipt)) {
                return Ok(line["record"].clone());
            }
        }
        Err(format!("no customer's page shows receipt {receipt}"))
    }

    fn make(&self, at: usize, lot: &Lot) -> Value {
        let product = self.own("product", lot.product);
        let quantity = pieces(lot.made);
        match lot.input {
            None => review(
                "supply-chain.lot-made",
                &json!({ "number": number(at), "product": product, "quantity": quantity,
                "origin": lot.origin, "place": place("CNNBO"), "at": on_day(1) }),
            ),
            Some(input) => review(
                "supply-chain.processed",
                &json!({ "place": place("CNNBO"), "at": on_day(2),
                "inputs": [{ "lot": self.own("lot", input), "quantity": quantity }],
                "outputs": [{ "number": number(at), "product": product, "quantity": quantity }] }),
            ),
        }
    }

    fn order(&self, at: usize, order: &Order) -> Value {
        let product = json!({ "known": self.own("product", order.product) });
        let mut lines =
            vec![json!({ "product": product, "quantity": pieces(order.charged), "price": unit_price(order.price) })];
        // Every other order is priced by the carton. The books count pieces, so shipments and credits break cartons.
        if at % 2 == 1 {
            lines[0]["price"] = Value::Null;
            lines[0]["selling_unit"] = json!({ "kind": "carton", "value": 3, "scale": 0, "unit": "H87", "price": unit_price(3 * order.price) });
        }
        lines.extend(
            (order.free > 0).then(|| json!({ "product": product, "quantity": pieces(order.free), "free": true })),
        );
        let fee = (order.fee_per_piece > 0)
            .then(|| json!({ "kind": "mould", "amount": order.fee_per_piece * order.charged }));
        let by = if is_past_due(at) {
            "2026-02-01T00:00:00.000Z"
        } else {
            "2099-01-01T00:00:00.000Z"
        };
        json!({ "call": "order-review", "input": { "purpose": "sale", "number": number(at), "currency": "USD",
            "party": { "partner": self.own("partner", order.customer) }, "lines": lines, "fees": Vec::from_iter(fee),
            "delivery": { "incoterm": "FOB", "place": place("CNNBO"), "by": by },
            "terms": { "reference": format!("{}{}", ["PO-", "po"][at % 2], order.product) },
            "discount": (order.discount > 0).then(|| json!({ "rate": 100 * order.discount })),
            "vat": { "rate": 100 * order.vat, "included": false } } })
    }

    fn order_step(&self, at: usize, step: &str) -> Value {
        json!({ "call": "order-step-review", "orders": [self.own("order", at)], "step": step, "reason": "as agreed" })
    }

    fn pack(&self, at: usize, loads: &[Load], books: &Books, replaces: bool) -> Outcome<Value> {
        let orders = Vec::from_iter(loads.iter().map(|load| self.own("order", load.order)));
        let mut draft = self.office.call(if replaces {
            json!({ "call": "packing-draft", "subject": self.own("shipment", at) })
        } else {
            json!({ "call": "packing-draft", "subject": orders[0], "orders": orders })
        })?;
        let mut input = draft["input"].take();
        let row = |load: &Load| {
            json!({ "cartons": load.pieces, "per_carton": "1", "gross_grams": 600,
            "product": self.own("product", books.lots[load.lot].product), "lot": number(load.lot) })
        };
        input["rows"] = loads.iter().map(row).collect();
        input["at"] = on_day(5);
        if !replaces {
            input["number"] = json!(number(at));
            input["legs"] = json!([{ "from": place("CNNBO"), "to": place("DEHAM"), "mode": "vessel" }]);
        }
        let corrects = replaces.then(|| json!({ "record": draft["packing"] }));
        Ok(json!({ "call": "packing-review", "input": input, "corrects": corrects }))
    }

    fn reprice(&self, invoice: usize, price: i64, books: &Books) -> Outcome<Value> {
        let about = &self.invoices[invoice];
        let order = books.invoices[invoice].lines[0].order;
        let corrects = json!({ "record": self.newest(about, "marketplace.invoiced.1")? });
        let draft = self
            .office
            .call(json!({ "call": "billing-draft", "input": { "about": about }, "corrects": corrects }))?;
        let line = |line: &Value| {
            let is_wrong =
                line["product"] == self.own("product", books.orders[order].product) && line["billed"]["free"] != true;
            json!({ "key": line["key"], "product": line["product"], "quantity": line["billed"]["quantity"], "price": is_wrong.then(|| unit_price(price)) })
        };
        let input = json!({ "about": about, "lines": Vec::from_iter(items(&draft["lines"]).map(line)) });
        Ok(json!({ "call": "billing-review", "input": input, "corrects": corrects }))
    }

    fn receive(&self, receipt: &Receipt, replaces: Option<Value>) -> Value {
        let allocations = receipt.parts.iter().filter_map(|(holder, amount)| match holder {
            Holder::Invoice(at) => Some(json!({ "subject": self.invoices[*at], "amount": amount })),
            Holder::Order(at) => Some(json!({ "subject": self.own("order", *at), "amount": amount })),
            Holder::Account(_) => None,
        });
        let customer = self.own("partner", receipt.customer);
        let sum = receipt.parts.iter().map(|part| part.1.max(0)).sum::<i64>();
        json!({ "call": "receipt-review", "corrects": replaces.map(|record| json!({ "record": record })), "input": {
            "about": customer, "customer": customer, "currency": "USD", "reference": number(receipt.number),
            "amount": sum - receipt.charges, "charges": receipt.charges, "allocations": Vec::from_iter(allocations),
            "moves": receipt.parts.iter().any(|part| part.1 < 0) } })
    }

    /// A file that is looked at and declined issues no revision.
    fn decline_print(&self, invoice: usize) -> Outcome {
        let subject = &self.invoices[invoice];
        let issued = || -> Outcome<Value> {
            let options = self
                .office
                .call(json!({ "call": "paper-options", "subject": subject }))?;
            Ok(options["issued"][0]["next"].clone())
        };
        let before = issued()?;
        self.office.call(
            json!({ "call": "paper", "paper": "invoice", "subject": subject, "language": "en",
            "format": "xlsx", "dry_run": true }),
        )?;
        crate::answers::same("the next revision", issued()?, before)
    }

    /// The printed invoice must state its total.
    fn print(&self, invoice: usize, books: &Books) -> Outcome {
        self.decline_print(invoice)?;
        let file = self.office.call(
            json!({ "call": "paper", "paper": "invoice", "subject": self.invoices[invoice],
            "language": "en", "format": "xlsx" }),
        )?;
        let amounts = cents_in_workbook(&file).concat();
        let states_total = amounts.contains(&Some(books.total(invoice)));
        states_total
            .then_some(())
            .ok_or(format!("the invoice prints {amounts:?}, not {}", books.total(invoice)))
    }
}

fn review(kind: &str, body: &Value) -> Value {
    json!({ "call": "review", "payloads": [{ "kind": format!("{kind}.1"), "body": body }] })
}

pub fn first_sheet(file: &Value) -> Range<Data> {
    sheet_at(file, 0)
}

pub fn sheet_at(file: &Value, position: usize) -> Range<Data> {
    let bytes = base64::Engine::decode(
        &base64::engine::general_purpose::STANDARD,
        file["content"].as_str().unwrap(),
    );
    Xlsx::new(std::io::Cursor::new(bytes.unwrap()))
        .unwrap()
        .worksheet_range_at(position)
        .unwrap()
        .unwrap()
}

pub fn cents(cell: &Data) -> Option<i64> {
    format!("{:.0}", cell.get_float()? * 100.0).parse().ok()
}

/// The numbers in each row of a workbook, in hundredths.
pub fn cents_in_workbook(file: &Value) -> Vec<Vec<Option<i64>>> {
    let sheet = first_sheet(file);
    sheet.rows().map(|row| row.iter().map(cents).collect()).collect()
}
