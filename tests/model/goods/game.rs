//! Takes each step in the book and in the product, and compares the two.

use super::answers;
use super::book::{Book, COMPARED_DAYS, Cargo, Channel, Delivery, Load, Lot, Purchase, TODAY};
use super::clerk::Clerk;
use super::steps::{FIRST_ARRIVAL, Receipt, ReceiptLine, Step};
use crate::office::{Office, Outcome};
use crate::story::Story;

pub struct Game {
    pub clerk: Clerk,
    pub book: Book,
    pub story: Story,
}

/// The steps that bring these pieces of lot 0 onto the importer's shelf.
pub fn purchase(channel: Channel, pieces: i64) -> [Step; 3] {
    let lot = Lot {
        supplier: Some(channel),
        ..Lot::default()
    };
    let delivery = Delivery {
        purchase: 0,
        loads: vec![Load { lot: 0, pieces }],
        is_file_late: false,
    };
    let line = ReceiptLine {
        lot: 0,
        accepted: pieces,
        rejected: 0,
    };
    [
        Step::Order(Purchase {
            channel,
            product: 0,
            cents: 800,
        }),
        Step::Dispatch(vec![lot], delivery),
        Step::Receive(Receipt {
            delivery: 0,
            day: FIRST_ARRIVAL,
            lines: vec![line],
            is_in_count: false,
        }),
    ]
}

/// The delivery of whose goods a step says something.
fn delivery_of(step: &Step, book: &Book) -> Option<usize> {
    match step {
        Step::Dispatch(..) => Some(book.deliveries.len() - 1),
        Step::Receive(receipt) | Step::CorrectReceipt(receipt) => Some(receipt.delivery),
        Step::VoidReceipt(delivery) | Step::LateFile(delivery) => Some(*delivery),
        _ => None,
    }
}

const fn is_only_suppliers(step: &Step) -> bool {
    matches!(step, Step::DeliverReturn(_) | Step::TypeReturn(_))
}

/// Whether the importer does or hears anything in a step.
fn involves_importer(step: &Step, book: &Book) -> bool {
    match step {
        Step::Dispatch(..) => book.is_advised(book.deliveries.len() - 1),
        _ => !is_only_suppliers(step),
    }
}

/// Whether the supplier that mails files may do something with its goods in a step.
fn involves_supplier(step: &Step, book: &Book) -> bool {
    match *step {
        Step::Dispatch(..) => book.channel_of(book.deliveries.len() - 1) == Channel::File,
        Step::VoidReceipt(delivery) => book.channel_of(delivery) == Channel::File,
        Step::SupplierRecall(lot) => book.lots[lot].supplier == Some(Channel::File),
        Step::Lose(cargo) | Step::Find(cargo) => matches!(cargo, Cargo::OfDelivery(_)),
        Step::MailReturn(_) | Step::Update => true,
        _ => is_only_suppliers(step),
    }
}

impl Game {
    pub fn new(clerk: Clerk, story: Story) -> Self {
        Self {
            clerk,
            book: Book::default(),
            story,
        }
    }

    /// Two firms with one computer each, after steps that are not compared.
    pub fn after(steps: &[Step]) -> Outcome<Self> {
        let mut game = Self::new(Clerk::new(Office::alone())?, Story::new(0, &[]));
        for step in steps {
            game.book.apply(step);
            game.clerk.take(step, &game.book)?;
        }
        Ok(game)
    }

    /// Compares after each of these steps.
    pub fn tell(&mut self, steps: &[Step]) -> Outcome {
        for step in steps {
            println!("  {step:?}");
            self.take(step, true)?;
        }
        Ok(())
    }

    /// Ends a story with these steps.
    pub fn finish(mut self, steps: &[Step]) -> Outcome<Clerk> {
        self.tell(steps)?;
        self.story.finish()?;
        Ok(self.clerk)
    }

    /// Proposals to customs are compared in any case.
    pub fn take(&mut self, step: &Step, compares: bool) -> Outcome {
        self.book.apply(step);
        self.clerk.take(step, &self.book)?;
        let Self { clerk, book, story } = self;
        let is_member = clerk.suppliers.contains_key(&Channel::Member);
        if is_member {
            clerk.office.wait_until_sent();
        }
        let is_updated = matches!(step, Step::Update);
        // Other computers' records and sealed details arrive a moment later.
        story.expect(is_member || clerk.office.is_shared(), || {
            let mut outcomes = Vec::from_iter(delivery_of(step, book).map(|at| answers::customs(clerk, book, at)));
            if compares && involves_importer(step, book) {
                outcomes.extend(clerk.importer(book).compare(&COMPARED_DAYS, is_updated));
            }
            if compares && involves_supplier(step, book) {
                let suppliers = clerk.supplier(&book.of_supplier()).compare(&[TODAY], is_updated);
                let named = |outcome: Outcome| outcome.map_err(|difference| format!("at the supplier, {difference}"));
                outcomes.extend(suppliers.into_iter().map(named));
            }
            outcomes
        })
    }
}
