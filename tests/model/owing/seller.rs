//! What a supplier that has Sealroad does in its own books, and how the importer learns of it.

use super::book::{Book, Credit, Holder, Payment, invoice_number};
use super::link::{Link, credit_number, payment_request};
use crate::answers::same;
use crate::calendar::{date, due_date};
use crate::clerk::pieces;
use crate::goods::book::Channel;
use crate::goods::clerk::{IMPORTER, supplier_article};
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use test_support::poll;

impl Link<'_> {
    /// The supplier's computer, once it has the importer's records.
    fn current_seller(&self) -> Option<&Office> {
        let seller = self.seller?;
        if self.is_member {
            self.office.wait_until_sent();
            let height = |office: &Office| office.call(json!({ "call": "session" })).unwrap()["height"].as_u64();
            let sent = height(self.office);
            poll(|| same("the supplier has caught up", height(seller) >= sent, true));
        }
        Some(seller)
    }

    pub fn issue_invoice(&self, at: usize, replaces: Option<&str>, book: &Book) -> Outcome {
        let Some(seller) = self.current_seller() else {
            return Ok(());
        };
        let invoice = &book.invoices[at];
        let line =
            json!({ "product": seller.numbered("product", &supplier_article(0)), "quantity": pieces(invoice.pieces) });
        let input = json!({ "about": self.sales[invoice.purchase], "number": book.number(at), "lines": [line],
            "day": date(invoice.day), "due": due_date(invoice.age), "deposit": invoice.deposit });
        let mut request = json!({ "call": "billing-review", "input": input });
        let mut record = Value::Null;
        if let Some(number) = replaces {
            let former = seller.numbered("invoice", number);
            record = seller.call(json!({ "call": "billing", "subject": former }))?["invoices"][0]["record"].take();
            request["input"]["about"] = json!(former);
            request["corrects"] = json!({ "record": record });
        }
        match seller.sign(request.clone()) {
            Err(refusal) if refusal.contains("shared.void-consent") => {
                seller.get_consent(&record, self.office)?;
                poll(|| seller.sign(request.clone()));
                Ok(())
            }
            outcome => outcome.map(drop),
        }
    }

    pub fn issue_credit(&self, credit: Credit, book: &Book) -> Outcome {
        let Some(seller) = self.current_seller() else {
            return Ok(());
        };
        let input = json!({ "about": seller.numbered("invoice", &book.number(credit.invoice)), "lines": [],
            "number": credit_number(book), "day": date(credit.day), "reduction": credit.amount, "reason": "scratches" });
        seller
            .sign(json!({ "call": "billing-review", "input": input }))
            .map(drop)
    }

    pub fn confirm(&self, payment: &Payment, book: &Book) -> Outcome {
        let Some(seller) = self.current_seller() else {
            return Ok(());
        };
        let item = |holder: Holder| -> Outcome<Value> {
            Ok(match holder {
                Holder::Invoice(at) => json!(seller.numbered("invoice", &book.number(at))),
                Holder::Deposit(purchase) => self.sales[purchase].clone(),
                Holder::Account(_) if self.channel == Channel::Member => json!(self.office.numbered("party", "self")),
                Holder::Account(_) => json!(seller.numbered("partner", IMPORTER)),
            })
        };
        seller.sign(payment_request(payment, item)?)?;
        let purchases = payment.parts.iter().filter_map(|part| match part.0 {
            Holder::Invoice(at) => Some(book.invoices[at].purchase),
            Holder::Deposit(purchase) => Some(purchase),
            Holder::Account(_) => None,
        });
        BTreeSet::from_iter(purchases)
            .into_iter()
            .try_for_each(|purchase| self.send(purchase, book))
    }

    /// Lets the importer have what the supplier states of a purchase.
    pub fn send(&self, purchase: usize, book: &Book) -> Outcome {
        if let Some(seller) = self.seller.filter(|_| !self.is_member) {
            seller.mail(&self.sales[purchase], IMPORTER, self.office, &json!({}))?;
        }
        self.await_records(book);
        Ok(())
    }

    /// Waits until the importer reads each invoice of a member as that has booked it.
    pub fn await_records(&self, book: &Book) {
        let Some(seller) = self.seller.filter(|_| self.is_member) else {
            return;
        };
        seller.wait_until_sent();
        let theirs = book.confirmed();
        // Business from before a join names a partner and not the importer, whose desktop looks at it once a minute.
        let mut earlier = Vec::<String>::new();
        if self.channel == Channel::Joining {
            earlier.extend(self.sales.iter().filter_map(Value::as_str).map(str::to_owned));
            for (at, invoice) in book.invoices.iter().enumerate() {
                let numbers = (1..=invoice.revision).map(|revision| invoice_number(at, revision));
                earlier.extend(numbers.map(|number| seller.numbered("invoice", &number)));
            }
        }
        poll(|| {
            let list = self.invoices()?;
            self.office.refresh(&earlier);
            self.named((0..book.invoices.len()).try_for_each(|at| {
                let row =
                    items(&list["rows"]).find(|row| row["number"] == book.number(at) && row["source"] == "ledger");
                let stated = row.and_then(|row| row["stated_open"].as_i64());
                same(("stated as open", at), stated, Some(theirs.open(at)))
                    .map_err(|error| format!("{error} in {list}"))
            }))
        });
    }
}
