//! The desktops' work during the soak. Each firm orders from the next at a sealed price, with a note, an attachment and
//! a message; the seller accepts and invoices. What a call has acknowledged goes into the journal.

use super::alliance::{Firm, PRODUCT};
use super::process::{Process, lock};
use crate::network::bench_error;
use app::{ErrorCode, UserError};
use base::convert::encode_base64;
use ledger::{DAY_MILLIS, Hash, Time};
use node::{Clock as _, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// The pause between a firm's orders.
const ORDER_INTERVAL: Duration = Duration::from_secs(5);
/// An attachment is its note's text repeated this often: some 20 KB.
const ATTACHMENT_REPEATS: usize = 1_000;

/// The private fields of a record.
#[derive(Clone)]
pub struct PrivateFields {
    subject: String,
    record: Hash,
    values: Value,
}

impl PrivateFields {
    /// The subject's timeline, once it shows the values.
    fn read(&self, desktop: &Process) -> Option<Vec<Value>> {
        let page = desktop.call(&json!({ "call": "open", "subject": self.subject })).ok()?;
        let timeline = page["timeline"].as_array()?;
        let shows = |entry: &Value| entry["id"] == json!(self.record) && entry["private"] == self.values;
        timeline.iter().any(shows).then(|| timeline.clone())
    }
}

/// Something that travels through the mailbox.
pub enum SealedItem {
    Fields(PrivateFields),
    /// A shared note with an attachment.
    Note {
        subject: String,
        text: String,
    },
    Message {
        subject: String,
        text: String,
    },
}

impl SealedItem {
    /// Its name in the report.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Fields(_) => "private_fields",
            Self::Note { .. } => "attachments",
            Self::Message { .. } => "messages",
        }
    }

    /// Whether this desktop shows it unchanged.
    pub fn has_arrived(&self, desktop: &Process) -> bool {
        match self {
            Self::Fields(fields) => fields.read(desktop).is_some(),
            Self::Note { subject, text } => {
                read_attachment(desktop, subject, text) == Some(text.repeat(ATTACHMENT_REPEATS))
            }
            Self::Message { subject, text } => {
                let page = desktop.call(&json!({ "call": "open", "subject": subject }));
                page.is_ok_and(|page| with_text(&page["conversation"]["messages"], text).is_some())
            }
        }
    }
}

fn with_text<'a>(lines: &'a Value, text: &str) -> Option<&'a Value> {
    lines.as_array()?.iter().find(|line| line["text"] == text)
}

fn read_attachment(desktop: &Process, subject: &str, text: &str) -> Option<String> {
    let page = desktop.call(&json!({ "call": "notes", "subject": subject })).ok()?;
    let line = &with_text(&page["notes"], text)?["documents"][0];
    let path = desktop.folder.with_extension("txt");
    let save = json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": path });
    desktop.call(&save).ok()?;
    let content = std::fs::read_to_string(&path).ok();
    std::fs::remove_file(&path).ok().and(content)
}

/// What the desktops have acknowledged.
#[derive(Default)]
pub struct Journal {
    /// The records that were signed, whether or not they were confirmed at once.
    pub records: Vec<Hash>,
    /// Each item with the index of the firm that must get it.
    pub sealed: Vec<(usize, SealedItem)>,
    /// How often a running desktop answered with each error.
    pub errors: BTreeMap<String, u64>,
    /// The orders that each seller has not answered yet.
    orders: BTreeMap<usize, Vec<PrivateFields>>,
}

fn in_days(days: i64) -> Time {
    SystemClock.now().plus_millis(days * DAY_MILLIS)
}

/// One firm's clerk.
pub struct Clerk<'a> {
    pub firms: &'a [Firm],
    pub own: usize,
    pub journal: &'a Mutex<Journal>,
}

impl Clerk<'_> {
    /// Works until `is_over`. A step that a kill interrupts was not acknowledged, and is given up.
    pub fn run(&self, is_over: &AtomicBool) {
        let mut number = 0;
        while !is_over.load(Ordering::Relaxed) {
            number += 1;
            self.count_error(self.order(number));
            let orders = lock(self.journal).orders.remove(&self.own);
            for order in orders.into_iter().flatten() {
                match order.read(self.desktop()) {
                    Some(timeline) => self.count_error(self.accept_and_invoice(&order, &timeline)),
                    None => lock(self.journal).orders.entry(self.own).or_default().push(order),
                }
            }
            std::thread::sleep(ORDER_INTERVAL);
        }
    }

    fn desktop(&self) -> &Process {
        &self.firms[self.own].desktop
    }

    fn count_error(&self, step: Result<(), UserError>) {
        if let Some(error) = step.err().filter(|error| error.code != ErrorCode::InstanceSilent) {
            *lock(self.journal).errors.entry(error.code).or_default() += 1;
        }
    }

    /// Notes the records in the reply to a call that signs, and returns the first.
    fn note_signed(&self, reply: &Value) -> Result<Hash, UserError> {
        let records: Vec<(Hash, String)> = serde_json::from_value(reply["records"].clone()).map_err(bench_error)?;
        lock(self.journal).records.extend(records.iter().map(|(id, _)| *id));
        records.first().map(|(id, _)| *id).ok_or_else(|| bench_error(reply))
    }

    fn order(&self, number: u64) -> Result<(), UserError> {
        let desktop = self.desktop();
        let to = (self.own + 1) % self.firms.len();
        let seller = self.firms[to].party;
        let subject = format!("order:{}:O-{number}", self.firms[self.own].party);
        let body = json!({ "number": format!("O-{number}"), "seller": seller,
            "lines": [{ "product": format!("product:{seller}:{PRODUCT}"), "quantity": { "value": 20, "scale": 0, "unit": "H87" } }],
            "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg", "country": "DE" }, "by": in_days(30) } });
        let values = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [100_000 + number] } });
        let order = PrivateFields {
            record: self.note_signed(&desktop.sign("marketplace.ordered.1", &[body], &values)?)?,
            subject: subject.clone(),
            values,
        };
        lock(self.journal).sealed.push((to, SealedItem::Fields(order.clone())));
        lock(self.journal).orders.entry(to).or_default().push(order);

        let text = format!("Drawing for order {number}.");
        let file = encode_base64(text.repeat(ATTACHMENT_REPEATS).as_bytes());
        let attach =
            json!({ "call": "document-attach", "name": "drawing.txt", "media_type": "text/plain", "file": file });
        let attached = [desktop.call(&attach)?["id"].clone()];
        let note =
            json!({ "call": "note-add", "subject": subject, "text": text, "attached": attached, "shared": true });
        self.note_signed(&desktop.call(&note)?)?;
        let note = SealedItem::Note {
            subject: subject.clone(),
            text,
        };
        lock(self.journal).sealed.push((to, note));

        let text = format!("Please confirm order {number}.");
        desktop.call(&json!({ "call": "message-send", "subject": subject, "to": seller, "text": text }))?;
        lock(self.journal)
            .sealed
            .push((to, SealedItem::Message { subject, text }));
        Ok(())
    }

    fn accept_and_invoice(&self, order: &PrivateFields, timeline: &[Value]) -> Result<(), UserError> {
        let desktop = self.desktop();
        let buyer = (self.own + self.firms.len() - 1) % self.firms.len();
        let offer = timeline.iter().find(|entry| entry["id"] == json!(order.record));
        let prices = offer.map(|offer| &offer["committed"]["prices"]);
        let accepted = json!({ "order": order.subject, "offer": order.record, "prices": prices });
        self.note_signed(&desktop.sign("marketplace.accepted.1", &[accepted], &json!({}))?)?;

        let price = order.values["prices"]["lines"][0].as_i64().unwrap_or_default();
        let body = json!({ "number": format!("I-{price}"), "order": order.subject, "due": in_days(60) });
        let values = json!({ "amount": { "amount": 20 * price, "currency": "EUR" } });
        let invoice = PrivateFields {
            record: self.note_signed(&desktop.sign("marketplace.invoiced.1", &[body], &values)?)?,
            subject: format!("invoice:{}:I-{price}", self.firms[self.own].party),
            values,
        };
        lock(self.journal).sealed.push((buyer, SealedItem::Fields(invoice)));
        Ok(())
    }
}
