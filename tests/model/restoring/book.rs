//! What a firm's computer holds, which a restore turns back, and what the world has got from it, which stays.

use crate::dice::{Choice, Dice};
use std::collections::BTreeMap;

pub const LOTS: usize = 3;
/// An order is billed in this many invoices.
pub const INVOICES_PER_SALE: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Numbering {
    Proposed,
    /// The next of the plain series, although a restore may have lost later ones.
    Typed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Secret {
    Passphrase,
    Kit,
}

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Attach,
    Label {
        lot: usize,
    },
    /// An order and its first invoice under the proposed numbers, mailed to the customer.
    Sell(Numbering),
    /// The next invoice of the firm's sale at this position, mailed too.
    Invoice {
        sale: usize,
    },
    Recall {
        lot: usize,
    },
    /// Enters a recall again that only the lot's page has.
    RecallAgain {
        lot: usize,
    },
    Release {
        lot: usize,
    },
    NewKit,
    Backup,
    Restore {
        backup: usize,
        secret: Secret,
    },
    ConfirmNumbers,
}

#[derive(Clone, Copy, Debug)]
pub struct Recall {
    pub lot: usize,
    pub fault: usize,
    /// Its position among all that were ever entered.
    pub entry: usize,
    pub is_open: bool,
}

impl Recall {
    pub fn reason(&self) -> String {
        format!("Fault {} of lot {}.", self.fault, self.lot)
    }
}

#[derive(Clone, Debug)]
pub struct Sale {
    pub number: String,
    /// Its position among all that were ever entered.
    pub entry: usize,
    pub invoices: Vec<Invoice>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Invoice {
    pub number: String,
    /// In cents, and unlike that of any other sale.
    pub total: i64,
    /// Its position among all that were ever entered.
    pub entry: usize,
}

/// What a backup holds.
#[derive(Clone, Default)]
pub struct Firm {
    pub files: Vec<String>,
    pub is_labelled: [bool; LOTS],
    pub sales: Vec<Sale>,
    pub recalls: Vec<Recall>,
    /// The recalls that it has found on a page and not on its ledger. It still asks for them after another restore,
    /// since it cannot know that they were entered and ended meanwhile.
    pub found_lost: Vec<Recall>,
    pub awaits_numbers: bool,
}

#[derive(Default)]
pub struct Book {
    pub firm: Firm,
    pub backups: Vec<Firm>,
    /// The sales as the customer has them.
    pub sent: Vec<Sale>,
    /// The recalls on each lot's page, once it has one.
    pub pages: [Option<Vec<Recall>>; LOTS],
    pub entries: usize,
}

impl Book {
    pub fn choose(&self, choice: Choice) -> Option<Step> {
        let mut dice = Dice::new(choice);
        let firm = &self.firm;
        let lot = dice.below(LOTS)?;
        let restore = Step::Restore {
            backup: dice.below(self.backups.len())?,
            secret: dice.among(&[Secret::Passphrase, Secret::Kit])?,
        };
        let mut steps = vec![
            (2, Step::Attach),
            (2, Step::Label { lot }),
            (4, Step::Sell(Numbering::Proposed)),
            (2, Step::Sell(Numbering::Typed)),
            (3, Step::Recall { lot }),
            (1, Step::NewKit),
            (3, Step::Backup),
            (4, restore),
        ];
        let is_open = |sale: usize| firm.sales[sale].invoices.len() < INVOICES_PER_SALE;
        steps.extend(
            dice.such(firm.sales.len(), is_open)
                .map(|sale| (3, Step::Invoice { sale })),
        );
        steps.extend(self.open_recalls(lot).first().map(|_| (3, Step::Release { lot })));
        steps.extend(self.lost_recalls(lot).first().map(|_| (4, Step::RecallAgain { lot })));
        steps.extend(firm.awaits_numbers.then_some((2, Step::ConfirmNumbers)));
        dice.weighted(&steps)
    }

    pub const fn next_entry(&mut self) -> usize {
        self.entries += 1;
        self.entries
    }

    pub fn open_recalls(&self, lot: usize) -> Vec<Recall> {
        let recalls = self.firm.recalls.iter().copied();
        recalls.filter(|recall| recall.lot == lot && recall.is_open).collect()
    }

    /// Those that are or were on the lot's page, and that the firm has neither open, nor has ended since.
    pub fn lost_recalls(&self, lot: usize) -> Vec<Recall> {
        let is_known = |shown: &Recall| {
            let mut same = self.firm.recalls.iter().filter(|known| known.fault == shown.fault);
            same.any(|known| known.is_open || known.entry >= shown.entry)
        };
        let found = self.firm.found_lost.iter().filter(|found| found.lot == lot);
        let shown = found.chain(self.pages[lot].iter().flatten());
        let lost = BTreeMap::from_iter(
            shown
                .filter(|shown| !is_known(shown))
                .map(|shown| (shown.entry, *shown)),
        );
        lost.into_values().collect()
    }

    /// Each page follows the firm, unless it would lose a recall.
    pub fn publish(&mut self) {
        self.firm.found_lost = (0..LOTS).flat_map(|lot| self.lost_recalls(lot)).collect();
        for lot in 0..LOTS {
            let has_page = self.pages[lot].is_some() || self.firm.is_labelled[lot];
            if has_page && self.lost_recalls(lot).is_empty() {
                self.pages[lot] = Some(self.open_recalls(lot));
            }
        }
    }

    /// Whether the file of a sale would replace anything that the customer has.
    pub fn contradicts_sent(&self, sale: &Sale) -> bool {
        self.sent.iter().any(|sent| {
            let has_same_number = |one: &Invoice| sale.invoices.iter().any(|own| own.number == one.number);
            if sent.entry == sale.entry {
                let mut lost = sent.invoices.iter().filter(|one| !sale.invoices.contains(one));
                lost.any(has_same_number)
            } else {
                sent.number == sale.number || sent.invoices.iter().any(has_same_number)
            }
        })
    }

    /// The customer keeps the invoices that a restore has taken from the sale.
    pub fn note_sent(&mut self, sale: &Sale) {
        let Some(sent) = self.sent.iter_mut().find(|sent| sent.entry == sale.entry) else {
            return self.sent.push(sale.clone());
        };
        sent.invoices.retain(|one| !sale.invoices.contains(one));
        sent.invoices.extend(sale.invoices.iter().cloned());
    }
}
