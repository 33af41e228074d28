//! Takes the steps of the importer's sales to retailers, with and without a packing.

use super::book::{Bill, Book, Day, Load, Place, Sale, TODAY};
use super::clerk::{Clerk, serial};
use super::forms::{date, order_input, packing_row, route, time};
use super::steps::Answer;
use crate::answers::{same, whole};
use crate::clerk::{number, pieces, place};
use crate::office::{Outcome, items};
use serde_json::{Value, json};

/// Of an invoice, and of its order or its later shipment.
fn invoice_number(invoice: usize) -> String {
    format!("I{invoice}")
}

impl Clerk {
    fn take_order(&self, number: &str, retailer: usize, product: usize, count: i64) -> Outcome<Value> {
        let retailer = json!({ "partner": self.office.subject("partner", retailer) });
        let mut input = order_input(&retailer, &self.office.subject("product", product), count, 2_000);
        input["purpose"] = json!("sale");
        input["number"] = json!(number);
        self.office.sign(json!({ "call": "order-review", "input": input }))?;
        Ok(json!(self.office.numbered("order", number)))
    }

    fn row(&self, load: Load, book: &Book) -> Value {
        let product = self.office.subject("product", book.lots[load.lot].product);
        packing_row(&product, &book.carton_number(load.lot), load.pieces)
    }

    fn deliver(&self, number: &str, day: Day) -> Outcome {
        let shipment = json!(self.office.numbered("shipment", number));
        self.office.deliver(&shipment, &place("DEHAM"), 1, day)
    }

    /// Packs one carton for an order or a planned shipment, and delivers it today.
    fn hand_out(&self, subject: &Value, number: &str, row: Value) -> Outcome {
        self.office
            .sign(self.office.packing(subject, number, vec![row], TODAY)?)?;
        self.office.depart(number, TODAY)?;
        self.deliver(number, TODAY)
    }

    /// Lets the newest sale depart, and returns its number.
    pub fn send(&mut self, sale: Sale, is_in_count: bool, book: &Book) -> Outcome<String> {
        let lot = &book.lots[sale.load.lot];
        let number = format!("S{}", book.sales.len() - 1);
        let order = self.take_order(&number, sale.retailer, lot.product, sale.load.pieces)?;
        self.sales.push(self.office.numbered("order", &number));
        let mut row = self.row(sale.load, book);
        if book.lots_of(lot.product).count() == 1 {
            row["lot"].take();
        }
        let packing = self.office.packing(&order, &number, vec![row], sale.day)?;
        if let Some(expires) = lot.expires.filter(|day| *day >= TODAY && sale.day == TODAY) {
            self.try_arrival_after(expires, packing.clone())?;
        }
        self.sign_dated(packing, is_in_count)?;
        self.office.depart(&number, sale.day)?;
        Ok(number)
    }

    pub fn sell(&mut self, sale: Sale, is_in_count: bool, book: &Book) -> Outcome {
        let number = self.send(sale, is_in_count, book)?;
        self.deliver(&number, sale.day)
    }

    fn try_arrival_after(&self, expires: Day, mut packing: Value) -> Outcome {
        packing["input"]["eta"] = time(expires + 2)["time"].take();
        let review = self.office.call(packing)?.to_string();
        same("warned of expiry on the way", review.contains("concern-expiry"), true)
    }

    /// The items of a lot leave in the order of their numbers.
    pub fn sell_item(&self, lot: usize, retailer: usize, book: &Book) -> Outcome {
        let product = book.lots[lot].product;
        let serial = serial(lot, book.items_made(lot) - book.balance(lot, Place::Items, TODAY));
        let order = self.take_order(&serial, retailer, product, 1)?;
        let item = format!("{}.{serial}", number(product));
        self.hand_out(
            &order,
            &serial,
            packing_row(&self.office.subject("product", product), &item, 1),
        )
    }

    pub fn take_back(&self, sale: usize, mut count: i64, book: &Book) -> Outcome {
        let order = &self.sales[sale];
        let number = book.carton_number(book.sales[sale].load.lot);
        let offered = self.office.call(json!({ "call": "returnable-lots", "order": order }))?;
        let mut goods = Vec::new();
        for lot in items(&offered).filter(|lot| lot["number"] == number) {
            let mut content = lot["goods"].clone();
            let part = count.min(whole(&content["quantity"]["value"]));
            content["quantity"] = pieces(part);
            goods.extend((part > 0).then_some(content));
            count -= part;
        }
        same("pieces that cannot be returned", count, 0)?;
        self.office
            .sign(json!({ "call": "return-review", "order": order, "goods": goods }))
            .map(drop)
    }

    /// The order of an invoice, or else the invoice.
    fn sale_of(&self, invoice: usize, book: &Book) -> String {
        let kind = if book.invoices[invoice].has_order {
            "order"
        } else {
            "invoice"
        };
        self.office.numbered(kind, &invoice_number(invoice))
    }

    /// The answer as the window sends it. *Yes* makes a sale, of which goods can come back.
    fn give_answer(&mut self, invoice: usize, answer: Answer, book: &Book) -> Value {
        let bill = book.invoices[invoice].bill;
        match answer {
            Answer::Unasked | Answer::No => json!({ "has_left": false }),
            Answer::Yes { lot } => {
                self.sales.push(self.sale_of(invoice, book));
                let line = json!({ "product": self.office.subject("product", bill.product),
                    "quantity": pieces(bill.pieces), "lot": book.carton_number(lot) });
                json!({ "has_left": true, "day": date(bill.day), "lines": [line] })
            }
        }
    }

    pub fn invoice_only(&mut self, answer: Answer, book: &Book) -> Outcome {
        let invoice = book.invoices.len() - 1;
        let bill = book.invoices[invoice].bill;
        let line = json!({ "product": self.office.subject("product", bill.product), "quantity": pieces(bill.pieces),
            "price": 10_000 });
        let input = json!({ "about": self.office.subject("partner", bill.retailer), "number": invoice_number(invoice),
            "day": date(bill.day), "currency": "USD", "lines": [line] });
        let goods = self.give_answer(invoice, answer, book);
        let request = json!({ "call": "billing-review", "input": input, "goods": goods });
        self.sign_answered(request, answer)
    }

    /// Signs a step with its answer. `Unasked` leaves out the record of the answer.
    fn sign_answered(&self, request: Value, answer: Answer) -> Outcome {
        let mut unanswered = request.clone();
        unanswered["goods"] = Value::Null;
        if matches!(answer, Answer::Unasked) && self.office.review(unanswered).is_err() {
            let review = self.office.review(request)?;
            test_support::sign_all_but_last(&review, |request| self.office.call(request).unwrap());
            return Ok(());
        }
        self.office.sign(request).map(drop)
    }

    pub fn invoice_ahead(&self, packed: Option<Load>, book: &Book) -> Outcome {
        let invoice = book.invoices.len() - 1;
        let bill = book.invoices[invoice].bill;
        let number = invoice_number(invoice);
        let ordered = bill.pieces + packed.map_or(0, |load| load.pieces);
        let order = self.take_order(&number, bill.retailer, bill.product, ordered)?;
        if let Some(load) = packed {
            self.hand_out(&order, &number, self.row(load, book))?;
        }
        let line = json!({ "product": self.office.subject("product", bill.product), "quantity": pieces(ordered) });
        let input = json!({ "about": order, "source": "", "number": number, "lines": [line], "exceed": true });
        self.office
            .sign(json!({ "call": "billing-review", "input": input }))
            .map(drop)
    }

    pub fn close_order(&mut self, invoice: usize, answer: Answer, book: &Book) -> Outcome {
        let order = self.sale_of(invoice, book);
        let goods = json!({ &order: self.give_answer(invoice, answer, book) });
        let request = json!({ "call": "order-step-review", "orders": [order], "step": "close", "goods": goods });
        self.sign_answered(request, answer)
    }

    pub fn answer_later(&mut self, invoice: usize, answer: Answer, book: &Book) -> Outcome {
        let goods = self.give_answer(invoice, answer, book);
        self.office
            .sign(json!({ "call": "goods-issue-review", "subject": self.sale_of(invoice, book), "goods": goods }))
            .map(drop)
    }

    pub fn credit(&self, invoice: usize) -> Outcome {
        let about = self.office.numbered("invoice", &invoice_number(invoice));
        let draft = self
            .office
            .call(json!({ "call": "billing-draft", "input": { "about": about } }))?;
        let line = &draft["lines"][0];
        let lines = json!([{ "key": line["key"], "product": line["product"], "quantity": line["whole"] }]);
        let input = json!({ "about": about, "lines": lines, "is_final": true, "reason": "scratches" });
        self.office
            .sign(json!({ "call": "billing-review", "input": input }))
            .map(drop)
    }

    pub fn pack_invoiced(&self, invoice: usize, lot: usize, book: &Book) -> Outcome {
        let Bill { retailer, pieces, .. } = book.invoices[invoice].bill;
        let number = invoice_number(invoice);
        let plan = json!({ "number": number, "consignor": { "party": self.office.party },
            "consignee": { "partner": self.office.subject("partner", retailer) }, "legs": route() });
        self.office.record("logistics.shipment-planned", &plan)?;
        let shipment = json!(self.office.numbered("shipment", &number));
        self.hand_out(&shipment, &number, self.row(Load { lot, pieces }, book))
    }
}
