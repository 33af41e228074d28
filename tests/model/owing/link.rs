//! What the importer enters about one supplier. Its forms are the same in every channel.

use super::book::{Arrival, Book, Confirmation, Credit, Holder, Means, Payment, Step, invoice_number};
use crate::calendar::{date, due_date};
use crate::goods::book::Channel;
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};

/// The importer and one of its suppliers.
pub struct Link<'a> {
    pub channel: Channel,
    pub office: &'a Office,
    /// The supplier's computer, if it has Sealroad.
    pub seller: Option<&'a Office>,
    pub is_member: bool,
    pub purchases: Vec<Value>,
    /// The same orders as the supplier has them.
    pub sales: &'a [Value],
}

pub fn reference(payment: usize) -> String {
    format!("T{payment}")
}

/// The number of the newest credit note.
pub fn credit_number(book: &Book) -> String {
    format!("CN-{}", book.credits.len())
}

/// The call with which either firm enters a payment. `item` gives its name for a holder.
pub fn payment_request(payment: &Payment, item: impl Fn(Holder) -> Outcome<Value>) -> Outcome<Value> {
    let mut input = json!({ "about": item(payment.parts[0].0)?, "currency": payment.currency,
        "amount": payment.total(), "day": date(payment.day), "reference": reference(payment.id) });
    if payment.means == Means::Refund {
        return Ok(json!({ "call": "payment-review", "input": input }));
    }
    let mut allocations = Vec::new();
    for (holder, amount) in &payment.parts {
        if !matches!(holder, Holder::Account(_)) {
            allocations.push(json!({ "subject": item(*holder)?, "amount": amount }));
        }
    }
    if let Means::Discounted(discount) = payment.means {
        input["amount"] = json!(payment.total() - discount);
        allocations[0]["amount"] = input["amount"].clone();
        allocations[0]["write_off"] = json!(true);
    } else if payment.means == Means::Allocated {
        input["about"] = item(Holder::Account(payment.currency))?;
        input["amount"] = allocations[0]["amount"].clone();
        input["moves"] = json!(true);
    }
    input["allocations"] = json!(allocations);
    Ok(json!({ "call": "receipt-review", "input": input }))
}

impl Link<'_> {
    pub fn named(&self, outcome: Outcome) -> Outcome {
        outcome.map_err(|error| format!("{:?}: {error}", self.channel))
    }

    pub fn supplier(&self) -> String {
        match self.seller {
            Some(seller) if self.is_member => seller.numbered("party", "self"),
            _ => self.office.numbered("partner", &format!("{:?}", self.channel)),
        }
    }

    pub fn invoices(&self) -> Outcome<Value> {
        self.office.call(
            json!({ "call": "payables", "supplier": self.supplier(), "unpaid": false, "text": "",
            "offset": 0, "limit": 500 }),
        )
    }

    pub fn account(&self) -> Outcome<Value> {
        self.office
            .call(json!({ "call": "customer-account", "subject": self.supplier(), "side": "supplier", "limit": 500 }))
    }

    fn invoice(&self, number: &str) -> Outcome<Value> {
        let list = self.invoices()?;
        let row = items(&list["rows"]).find(|row| row["number"] == number);
        row.cloned().ok_or_else(|| format!("{number} is not in {list}"))
    }

    /// `book` is that after the step.
    pub fn take(&self, step: &Step, book: &Book) -> Outcome {
        match step {
            Step::Bill(_, arrival) => self.bill(book.invoices.len() - 1, *arrival, book),
            Step::Revise(at, _, arrival) => self.bill(*at, *arrival, book),
            Step::Credit(credit, arrival) => self.credit(*credit, *arrival, book),
            Step::Pay(payment) => self.pay(payment, book),
            Step::CorrectPayment(payment) => self.enter(payment, true, book),
            Step::VoidPayment(id) => {
                let request = json!({ "call": "supplier-payment-void", "payment": self.payment(*id)? });
                self.office.sign(request).map(drop)
            }
            Step::ConfirmLate(id) => self.confirm(&book.payments[id], book),
            Step::Mail(purchase) => self.send(*purchase, book),
            Step::Apart(..) | Step::SupplierJoins | Step::Restart => Err(format!("{step:?} concerns no one supplier")),
        }
    }

    fn bill(&self, at: usize, arrival: Arrival, book: &Book) -> Outcome {
        let invoice = &book.invoices[at];
        let replaces = (invoice.revision > 1).then(|| invoice_number(at, invoice.revision - 1));
        let mut is_typed = self.seller.is_none() || arrival == Arrival::TypedFirst;
        // An order with a member takes only that member's own invoices.
        is_typed &= self.channel != Channel::Member;
        if let Some(number) = &replaces {
            is_typed &= self.invoice(number)?["source"] == "entered";
        }
        if is_typed {
            let input = json!({ "number": book.number(at), "day": date(invoice.day), "due": due_date(invoice.age),
                "total": { "amount": invoice.total(), "currency": invoice.currency() }, "deposit": invoice.set_off() });
            self.office.call(
                json!({ "call": "supplier-invoice-save", "order": self.purchases[invoice.purchase],
                "invoice": input, "replaces": replaces }),
            )?;
        }
        if !is_typed && !self.is_member && replaces.is_none() && at == 1 {
            self.enter_instalments(at, book)?;
        }
        self.issue_invoice(at, replaces.as_deref(), book)?;
        if self.is_member || !is_typed {
            self.send(invoice.purchase, book)?;
        }
        Ok(())
    }

    /// As a list of open items leaves an invoice, just before its file comes.
    fn enter_instalments(&self, at: usize, book: &Book) -> Outcome {
        let invoice = &book.invoices[at];
        let due = due_date(invoice.age);
        let later = invoice.total() / 3;
        for (suffix, amount) in [(String::new(), invoice.total() - later), (format!(" ({due})"), later)] {
            let input = json!({ "number": book.number(at) + &suffix, "day": date(invoice.day), "due": due,
                "total": { "amount": amount, "currency": invoice.currency() } });
            self.office
                .call(json!({ "call": "supplier-invoice-save", "order": self.supplier(), "invoice": input }))?;
        }
        Ok(())
    }

    fn credit(&self, credit: Credit, arrival: Arrival, book: &Book) -> Outcome {
        let is_typed = self.seller.is_none() || arrival == Arrival::TypedFirst;
        if is_typed {
            let row = self.invoice(&book.number(credit.invoice))?;
            let posting = json!({ "kind": "credit-note", "day": date(credit.day), "amount": credit.amount,
                "reference": credit_number(book) });
            self.office.call(
                json!({ "call": "supplier-posting-add", "order": row["subject"], "number": row["number"],
                "posting": posting }),
            )?;
        }
        self.issue_credit(credit, book)?;
        if self.is_member || !is_typed {
            self.send(book.invoices[credit.invoice].purchase, book)?;
        }
        Ok(())
    }

    fn pay(&self, payment: &Payment, book: &Book) -> Outcome {
        match payment.confirmation {
            Confirmation::NotYet => self.enter(payment, false, book),
            Confirmation::Early => {
                self.confirm(payment, book)?;
                self.enter(payment, false, book)
            }
            Confirmation::Afterwards => {
                self.enter(payment, false, book)?;
                self.confirm(payment, book)
            }
            Confirmation::BeforeCorrection => {
                let mut wrong = payment.clone();
                wrong.parts.iter_mut().for_each(|part| part.1 -= part.1 / 2);
                self.enter(&wrong, false, book)?;
                self.confirm(payment, book)?;
                self.enter(payment, true, book)
            }
        }
    }

    fn enter(&self, payment: &Payment, corrects: bool, book: &Book) -> Outcome {
        let mut request = payment_request(payment, |holder| match holder {
            Holder::Invoice(at) => Ok(self.invoice(&book.number(at))?["id"].take()),
            Holder::Deposit(purchase) => Ok(self.purchases[purchase].clone()),
            Holder::Account(_) => Ok(json!(self.supplier())),
        })?;
        let input = &mut request["input"];
        input["side"] = json!("supplier");
        if payment.means == Means::Foreign {
            input["currency"] = json!(if payment.currency == "USD" { "EUR" } else { "USD" });
            input["amount"] = json!(payment.total() * 11 / 10);
            input["worth"] = json!(payment.total());
            input["fee"] = json!(1_500);
        }
        if corrects {
            request["corrects"] = json!({ "record": self.payment(payment.id)? });
        }
        self.office.sign(request).map(drop)
    }

    /// The product's id of a payment, found by its reference on the supplier's page.
    fn payment(&self, id: usize) -> Outcome<Value> {
        let page = self.account()?;
        let found = items(&page["payments"]).find(|row| row["line"]["transfer"]["reference"] == reference(id));
        Ok(found.ok_or(format!("the page lacks payment {id}"))?["line"]["record"].clone())
    }
}
