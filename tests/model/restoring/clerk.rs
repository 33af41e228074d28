//! Takes each step with the product's calls, and enters it in the book.

use super::book::{Book, INVOICES_PER_SALE, Invoice, LOTS, Numbering, Recall, Sale, Secret, Step};
use crate::answers::same;
use crate::clerk::pieces;
use crate::goods::forms::order_input;
use crate::office::{Office, Outcome};
use base::convert::encode_base64;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use test_support::TempFolder;
use test_support::mock_store::MockStore;

const GTINS: [&str; LOTS] = ["06901234567892", "06901234567885", "06901234567878"];
const CUSTOMER: &str = "Retail";

pub enum Site {
    Storage(MockStore),
    Folder(TempFolder),
}

struct Backup {
    path: std::path::PathBuf,
    words: String,
}

pub struct Clerk {
    pub office: Office,
    pub customer: Office,
    site: Site,
    /// Outlasts the computers, and takes the backups and saved files.
    pub drive: TempFolder,
    backups: Vec<Backup>,
    /// Of the kit that the ledger names.
    words: String,
    /// The record of each recall, by its entry.
    recalls: BTreeMap<usize, Value>,
}

impl Clerk {
    /// The kit is made on the first day, before any file.
    pub fn new(site: Site) -> Outcome<Self> {
        let office = Office::alone();
        let words = office.new_kit()?;
        office.add_partner(CUSTOMER)?;
        for (lot, gtin) in GTINS.iter().enumerate() {
            let number = format!("N{lot}");
            let product = json!({ "number": number, "name": { "en": "Lamp" }, "gtin": gtin, "unit": "H87" });
            office.record("supply-chain.product-defined", &product)?;
            let made = json!({ "number": number, "product": office.subject("product", lot), "origin": "DE",
                "quantity": pieces(1000), "place": { "name": "Köln", "country": "DE" },
                "at": { "time": SystemClock.now(), "zone": "+01:00" } });
            office.record("supply-chain.lot-made", &made)?;
        }
        if let Site::Storage(store) = &site {
            office.call(store.connect_call())?;
        }
        let drive = TempFolder::new("model");
        std::fs::create_dir_all(drive.path()).unwrap();
        Ok(Self {
            office,
            customer: Office::named(CUSTOMER),
            site,
            drive,
            backups: Vec::new(),
            words,
            recalls: BTreeMap::new(),
        })
    }

    pub fn take(&mut self, step: Step, book: &mut Book) -> Outcome {
        match step {
            Step::Attach => self.attach(book),
            Step::Label { lot } => self.label(lot, book),
            Step::Sell(numbering) => self.sell(numbering, book),
            Step::Invoice { sale } => self.invoice(sale, Numbering::Proposed, book),
            Step::Recall { lot } => self.recall(lot, book.entries + 1, book),
            Step::RecallAgain { lot } => self.recall(lot, book.lost_recalls(lot)[0].fault, book),
            Step::Release { lot } => self.release(lot, book),
            Step::NewKit => self.office.new_kit().map(|words| self.words = words),
            Step::Backup => self.back_up(book),
            Step::Restore { backup, secret } => self.restore(backup, secret, book),
            Step::ConfirmNumbers => self.confirm_numbers(book),
        }
    }

    /// Brings the website up to date, as the firm does after any step.
    pub fn publish(&self, lot: Option<usize>) -> Outcome {
        let subject = lot.map(|lot| self.office.subject("lot", lot));
        let request = match &self.site {
            Site::Storage(_) => json!({ "call": "website-sync" }),
            Site::Folder(folder) => json!({ "call": "passport-publish", "subject": subject, "outdated": true,
                "base_url": "https://lamps.example", "out": folder.path() }),
        };
        same("the upload's error", &self.office.call(request)?["error"], &Value::Null)
    }

    pub fn page(&self, lot: usize) -> Option<String> {
        let path = format!("01/{}/10/N{lot}/index.html", GTINS[lot]);
        match &self.site {
            Site::Storage(store) => store.file(&path),
            Site::Folder(folder) => std::fs::read_to_string(folder.path().join(path)).ok(),
        }
    }

    /// Needs the lot's list of serial numbers.
    pub fn print_labels(&self, lot: usize) -> Outcome {
        let request = json!({ "subject": self.office.subject("lot", lot) });
        self.office
            .call(json!({ "call": "labels", "request": request }))
            .map(drop)
    }

    fn attach(&self, book: &mut Book) -> Outcome {
        let name = format!("report-{}.txt", book.next_entry());
        let file = encode_base64(name.as_bytes());
        let attach = json!({ "call": "document-attach", "name": name, "media_type": "text/plain", "file": file });
        let attached = self.office.call(attach)?;
        self.office.call(
            json!({ "call": "note-add", "subject": self.office.subject("lot", 0), "text": "",
            "attached": [attached["id"]], "shared": false }),
        )?;
        book.firm.files.push(name);
        Ok(())
    }

    fn label(&self, lot: usize, book: &mut Book) -> Outcome {
        let subject = self.office.subject("lot", lot);
        self.office
            .call(json!({ "call": "serials-issue", "subject": subject, "source": { "random": 2 } }))?;
        book.firm.is_labelled[lot] = true;
        self.publish(Some(lot))?;
        self.print_labels(lot)
    }

    fn next_number(&self, series: &str, numbering: Numbering) -> Outcome<String> {
        let question = self.office.call(json!({ "call": "last-numbers" }))?;
        let mut plain = question["series"].as_array().into_iter().flatten();
        let found = match plain.find(|one| one["series"] == series && numbering == Numbering::Typed) {
            Some(plain) => plain.clone(),
            None => self.office.call(json!({ "call": "number-series", "series": series }))?,
        };
        Ok(found["next"].as_str().unwrap().to_owned())
    }

    fn sell(&self, numbering: Numbering, book: &mut Book) -> Outcome {
        let entry = book.next_entry();
        let number = self.next_number("sale", numbering)?;
        let is_used = book.sent.iter().any(|sent| sent.number == number);
        same(
            ("proposed again", &number),
            is_used && numbering == Numbering::Proposed,
            false,
        )?;
        let customer = json!({ "partner": self.office.numbered("partner", CUSTOMER) });
        let product = self.office.subject("product", 0);
        let mut input = order_input(&customer, &product, INVOICES_PER_SALE as i64, price(entry));
        input["purpose"] = json!("sale");
        input["number"] = json!(number);
        let review = self.office.sign(json!({ "call": "order-review", "input": input }))?;
        let is_warned = review.to_string().contains("consequence.number-after-restore");
        same(("warned of", &number), is_warned || !is_used, true)?;
        let invoices = Vec::new();
        book.firm.sales.push(Sale {
            number,
            entry,
            invoices,
        });
        self.invoice(book.firm.sales.len() - 1, numbering, book)
    }

    fn invoice(&self, sale: usize, numbering: Numbering, book: &mut Book) -> Outcome {
        let number = self.next_number("invoice", numbering)?;
        let mut sent = book.sent.iter().flat_map(|sent| &sent.invoices);
        let is_used = sent.any(|invoice| invoice.number == number);
        same(
            ("proposed again", &number),
            is_used && numbering == Numbering::Proposed,
            false,
        )?;
        let entry = book.next_entry();
        let sale = &mut book.firm.sales[sale];
        let order = json!(self.office.numbered("order", &sale.number));
        let line = json!({ "product": self.office.subject("product", 0), "quantity": pieces(1) });
        let input = json!({ "about": order, "number": number, "lines": [line] });
        self.office.sign(json!({ "call": "billing-review", "input": input }))?;
        let total = price(sale.entry);
        sale.invoices.push(Invoice { number, total, entry });
        let sale = sale.clone();
        match self.office.mail(&order, CUSTOMER, &self.customer, &json!({})) {
            Ok(_) if !book.contradicts_sent(&sale) => book.note_sent(&sale),
            Ok(_) => return Err(format!("the customer has taken {sale:?} over {:?}", book.sent)),
            Err(refusal) if book.contradicts_sent(&sale) && is_conflict(&refusal) => {}
            Err(refusal) => return Err(refusal.chars().take(500).collect()),
        }
        Ok(())
    }

    fn recall(&mut self, lot: usize, fault: usize, book: &mut Book) -> Outcome {
        let recall = Recall {
            lot,
            fault,
            entry: book.next_entry(),
            is_open: true,
        };
        let body = json!({ "about": [self.office.subject("lot", lot)], "hazard": "serious",
            "reason": { "en": recall.reason() }, "instruction": { "en": "Unplug it" } });
        let payloads = json!([{ "kind": "supply-chain.recalled.1", "body": body }]);
        let review = self.office.call(json!({ "call": "review", "payloads": payloads }))?;
        let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
        let record = self.office.call(sign)?["records"][0][0].take();
        self.recalls.insert(recall.entry, record);
        book.firm.recalls.push(recall);
        Ok(())
    }

    fn release(&self, lot: usize, book: &mut Book) -> Outcome {
        let mut recalls = book.firm.recalls.iter_mut();
        let recall = recalls.find(|recall| recall.lot == lot && recall.is_open).unwrap();
        recall.is_open = false;
        let body = json!({ "recall": self.recalls[&recall.entry], "about": [self.office.subject("lot", lot)],
            "reason": "Repaired" });
        self.office.record("supply-chain.recall-ended", &body).map(drop)
    }

    fn back_up(&mut self, book: &mut Book) -> Outcome {
        let written = self.office.call(json!({ "call": "backup" }))?;
        same("the backup's warnings", &written["warnings"], &Value::Null)?;
        let path = self.drive.path().join(format!("{}", self.backups.len())).join("backup");
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::rename(written["path"].as_str().unwrap(), &path).unwrap();
        let words = self.words.clone();
        self.backups.push(Backup { path, words });
        book.backups.push(book.firm.clone());
        Ok(())
    }

    fn restore(&mut self, backup: usize, secret: Secret, book: &mut Book) -> Outcome {
        let Backup { path, words } = &self.backups[backup];
        self.words.clone_from(words);
        book.firm = book.backups[backup].clone();
        book.firm.awaits_numbers = true;
        if secret == Secret::Passphrase {
            return self.office.restore_from(&json!(path));
        }
        self.office.take_over_from(&json!(path), words)?;
        self.words = self.office.new_kit()?;
        Ok(())
    }

    /// The clerk looks up the last numbers of the plain series in the mail that was sent.
    fn confirm_numbers(&self, book: &mut Book) -> Outcome {
        let is_plain = |number: &&String| number.split('-').count() == 3;
        let sale = book.sent.iter().map(|sale| &sale.number).filter(is_plain).max();
        let invoices = book.sent.iter().flat_map(|sale| &sale.invoices);
        let invoice = invoices.map(|invoice| &invoice.number).filter(is_plain).max();
        let last = [("sale", sale), ("invoice", invoice)].into_iter();
        let numbers = last.filter_map(|(series, number)| Some(json!({ "series": series, "number": number? })));
        self.office
            .call(json!({ "call": "last-numbers-confirm", "numbers": Vec::from_iter(numbers) }))?;
        book.firm.awaits_numbers = false;
        for series in ["sale", "invoice"] {
            let next = self.next_number(series, Numbering::Proposed)?;
            same(("is plain", &next), is_plain(&&next), true)?;
        }
        Ok(())
    }
}

fn price(sale: usize) -> i64 {
    100 * sale as i64
}

fn is_conflict(refusal: &str) -> bool {
    ["partner-file.other-document", "partner-file.sender-restored"]
        .iter()
        .any(|code| refusal.contains(code))
}
