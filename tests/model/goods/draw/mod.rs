//! Turns random numbers into the steps that the book of goods allows.

pub mod both_firms;

use super::book::{ASSEMBLED, Book, Cause, Channel, Day, Delivery, Load, Lot, Place, Purchase, RETAILERS, Sale, TODAY};
use super::steps::{FIRST_ARRIVAL, Opening, Receipt, ReceiptLine, Step};
use crate::dice::{Choice, Dice};

/// Few lots and purchases, so that deliveries, counts and corrections meet each other.
const MOST_LOTS: usize = 8;
const MOST_PURCHASES: usize = 5;
/// The day of the count in each stock list: before all past moves, between the compared days, and none.
const OPENING_DAYS: [Option<Day>; 3] = [Some(-30), Some(-8), None];

/// What a firm's set-up allows.
pub struct Setting {
    pub channels: Vec<Channel>,
    pub has_two_desks: bool,
}

struct Draw<'a> {
    book: &'a Book,
    setting: &'a Setting,
    dice: Dice,
}

type Kind<'a> = fn(&mut Draw<'a>) -> Option<Step>;

/// The step that a choice stands for, unless it is impossible now.
pub fn choose(book: &Book, setting: &Setting, choice: Choice) -> Option<Step> {
    let kinds: [(usize, Kind<'_>); 17] = [
        (6, Draw::order),
        (8, Draw::dispatch),
        (20, Draw::receive),
        (4, Draw::correct_receipt),
        (5, Draw::late_file),
        (5, Draw::send_back),
        (2, Draw::process),
        (8, Draw::sell),
        (3, Draw::take_back),
        (8, Draw::parcel),
        (2, Draw::parcel_back),
        (6, Draw::name_lot),
        (6, Draw::count),
        (2, Draw::renumber),
        (1, Draw::recall),
        (8, Draw::join),
        (1, |_| Some(Step::Restart)),
    ];
    choose_among(&kinds, book, setting, choice)
}

/// Like [`choose`], for a firm that begins with its stock lists.
pub fn choose_after_import(book: &Book, setting: &Setting, choice: Choice) -> Option<Step> {
    if book.lots.len() < OPENING_DAYS.len() {
        choose_among(&[(1, Draw::opening_stock)], book, setting, choice)
    } else {
        choose(book, setting, choice)
    }
}

fn choose_among<'a>(kinds: &[(usize, Kind<'a>)], book: &'a Book, setting: &'a Setting, choice: Choice) -> Option<Step> {
    let mut draw = Draw {
        book,
        setting,
        dice: Dice::new(choice),
    };
    let step = draw.dice.weighted(kinds)?(&mut draw)?;
    let mut next = book.clone();
    next.apply(&step);
    let is_small = next.lots.len() <= MOST_LOTS && next.purchases.len() <= MOST_PURCHASES;
    (is_small && next.is_sound()).then_some(step)
}

impl Draw<'_> {
    fn lot(&mut self, fits: impl Fn(&Book, usize) -> bool) -> Option<usize> {
        self.dice.such(self.book.lots.len(), |lot| fits(self.book, lot))
    }

    fn delivery(&mut self, fits: impl Fn(&Book, usize) -> bool) -> Option<usize> {
        self.dice
            .such(self.book.deliveries.len(), |delivery| fits(self.book, delivery))
    }

    /// No two lots expire on one day, so the order of picking is certain.
    fn expiry(&mut self, lot: usize, choices: &[Day]) -> Option<Day> {
        Some(self.dice.among(choices)? + Day::try_from(lot).ok()?)
    }

    fn opening_stock(&mut self) -> Option<Step> {
        let lot = self.book.lots.len();
        Some(Step::OpeningStock(Opening {
            product: self.dice.below(ASSEMBLED)?,
            pieces: self.dice.among(&[30, 80])?,
            expires: self.expiry(lot, &[100, 300, 500])?,
            counted_on: OPENING_DAYS[lot],
        }))
    }

    /// Each channel has its turn before one comes again.
    fn order(&mut self) -> Option<Step> {
        let mut channels = self.setting.channels.clone();
        if self.book.purchases.len() < channels.len() {
            channels.retain(|channel| self.book.purchases.iter().all(|one| one.channel != *channel));
        }
        Some(Step::Order(Purchase {
            channel: self.dice.among(&channels)?,
            product: self.dice.below(ASSEMBLED)?,
            cents: self.dice.among(&[800, 1_250])?,
        }))
    }

    fn dispatch(&mut self) -> Option<Step> {
        let book = self.book;
        let purchase = self
            .dice
            .such(book.purchases.len(), |purchase| !has_open_delivery(book, purchase))?;
        let Purchase { channel, product, .. } = book.purchases[purchase];
        let known = self.lot(|book, at| {
            let lot = &book.lots[at];
            lot.supplier == Some(channel) && lot.product == product && !lot.is_recalled
        });
        let mut lots = Vec::from_iter(known);
        let mut made = Vec::new();
        for _ in lots.len()..self.dice.among(&[1, 1, 2])? {
            let lot = book.lots.len() + made.len();
            let expires = Some(self.expiry(lot, &[-15, 100, 200, 300, 400, 500, 600])?);
            made.push(Lot {
                product,
                supplier: Some(channel),
                expires,
                ..Lot::default()
            });
            lots.push(lot);
        }
        let load = |lot| {
            Some(Load {
                lot,
                pieces: self.dice.among(&[20, 40, 60])?,
            })
        };
        let loads = lots.into_iter().map(load).collect::<Option<_>>()?;
        let mails_files = channel == Channel::File || (channel == Channel::Joining && !book.has_supplier_joined);
        let is_file_late = mails_files && self.dice.below(3)? == 0;
        Some(Step::Dispatch(
            made,
            Delivery {
                purchase,
                loads,
                is_file_late,
            },
        ))
    }

    fn receipt(&mut self, delivery: usize, day: Day) -> Option<Receipt> {
        let mut lines = Vec::new();
        for load in &self.book.deliveries[delivery].loads {
            let missing = self.dice.among(&[0, 0, 3, 7])?;
            let rejected = self.dice.among(&[0, 2, 5])?;
            lines.push(ReceiptLine {
                lot: load.lot,
                accepted: load.pieces - missing - rejected,
                rejected,
            });
        }
        // A count can only have included a lot that it lists.
        let is_counted_later = lines
            .iter()
            .flat_map(|line| self.book.moves_of(line.lot))
            .any(|entry| entry.cause == Cause::Count && entry.day > day);
        Some(Receipt {
            delivery,
            day,
            lines,
            is_in_count: self.dice.below(3)? > 0 && is_counted_later,
        })
    }

    fn receive(&mut self) -> Option<Step> {
        let delivery = self.delivery(|book, delivery| !book.is_received(delivery) && !book.is_lost(delivery))?;
        let day = self.dice.among(&[FIRST_ARRIVAL, FIRST_ARRIVAL, -11, TODAY])?;
        self.receipt(delivery, day).map(Step::Receive)
    }

    fn correct_receipt(&mut self) -> Option<Step> {
        let book = self.book;
        let delivery = self.delivery(is_intact)?;
        if self.dice.below(3)? == 0 && !has_open_delivery(book, book.deliveries[delivery].purchase) {
            let is_recalled = book.receipt_of(delivery).any(|entry| book.lots[entry.lot].is_recalled);
            return (!is_recalled).then_some(Step::VoidReceipt(delivery));
        }
        let first = book.receipt_of(delivery).next()?;
        let receipt = self.receipt(delivery, first.day)?;
        (receipt.lines[0].accepted != first.pieces).then_some(Step::CorrectReceipt(receipt))
    }

    fn late_file(&mut self) -> Option<Step> {
        let delivery = self.delivery(|book, at| book.deliveries[at].is_file_late && book.is_received(at));
        delivery.map(Step::LateFile)
    }

    /// The book does not know from which delivery goods were taken, so accepted ones go back only from an intact one.
    fn send_back(&mut self) -> Option<Step> {
        let book = self.book;
        let delivery = self.delivery(Book::is_received)?;
        let rejections = Vec::from_iter(book.receipt_of(delivery).filter(|entry| entry.to == Place::Rejected));
        let entry = self.dice.among(&rejections)?;
        let is_first = book.balance(entry.lot, Place::SentBack, TODAY) == 0;
        let rejected = entry.pieces * i64::from(is_first);
        let accepted = self.dice.among(&[0, 4])? * i64::from(is_intact(book, delivery));
        (rejected + accepted > 0).then_some(Step::SendBack {
            delivery,
            lot: entry.lot,
            rejected,
            accepted,
        })
    }

    fn process(&mut self) -> Option<Step> {
        let lot = self.lot(|book, lot| book.is_pickable(lot) && book.lots[lot].product != ASSEMBLED)?;
        let pieces = self.dice.up_to(self.book.on_hand(lot).min(30))?;
        let expires = self.expiry(self.book.lots.len(), &[100, 200])?;
        Some(Step::Process {
            input: Load { lot, pieces },
            expires,
        })
    }

    fn sell(&mut self) -> Option<Step> {
        let lot = self.lot(Book::is_pickable)?;
        let day = self.dice.among(&[-13, -7, TODAY, TODAY])?;
        let left = self.book.balance(lot, Place::OnHand, day).min(self.book.on_hand(lot));
        let pieces = self.dice.up_to(left * 2 / 3)?;
        let sale = Sale {
            retailer: self.dice.below(RETAILERS)?,
            load: Load { lot, pieces },
            day,
        };
        Some(Step::Sell {
            sale,
            is_in_count: self.dice.below(3)? > 0,
        })
    }

    fn take_back(&mut self) -> Option<Step> {
        let book = self.book;
        let sale = self.dice.such(book.sales.len(), |at| !book.under_way.contains(&at))?;
        let pieces = self.dice.up_to(book.sales[sale].load.pieces)?;
        Some(Step::TakeBack { sale, pieces })
    }

    fn parcel(&mut self) -> Option<Step> {
        let book = self.book;
        let product = book.lots[self.lot(Book::is_pickable)?].product;
        let shelf = book.shelf(product);
        let stock: i64 = shelf.iter().map(|load| load.pieces).sum();
        let pieces = self
            .dice
            .up_to((stock - book.shipped_with_lot_unknown(product)).min(12))?;
        Some(match self.dice.below(4)? {
            0 => Step::SentAhead { product, pieces },
            1 if self.setting.has_two_desks && shelf.len() > 1 => Step::TwoDesks {
                product,
                pieces,
                // The ledger may take such a packing, which until its lot is named counts against the rejected goods.
                named: (pieces.min(shelf[0].pieces) <= not_accepted(book, shelf[0].lot)).then_some(shelf[1].lot),
            },
            _ => Step::ShipParcel { product, pieces },
        })
    }

    fn parcel_back(&mut self) -> Option<Step> {
        let parcels = &self.book.parcels;
        let is_out = |at: usize| !parcels[at].loads.is_empty() && !parcels[at].is_back;
        self.dice.such(parcels.len(), is_out).map(Step::ParcelBack)
    }

    fn name_lot(&mut self) -> Option<Step> {
        let parcels = &self.book.parcels;
        let parcel = self.dice.such(parcels.len(), |at| parcels[at].loads.is_empty())?;
        let lot = self.dice.among(&self.book.shelf(parcels[parcel].product))?.lot;
        Some(Step::NameLot { parcel, lot })
    }

    fn count(&mut self) -> Option<Step> {
        let day = self.dice.among(&[-10, -4, TODAY])?;
        let lot = self.lot(|book, lot| {
            book.balance(lot, Place::OnHand, day) > 0 && book.shipped_with_lot_unknown(book.lots[lot].product) == 0
        })?;
        let found = self.book.balance(lot, Place::OnHand, day) + self.dice.among(&[-15, -6, -1, 0, 2])?;
        Some(Step::Count { lot, day, found })
    }

    /// Only a number that the importer has typed can be its mistake.
    fn renumber(&mut self) -> Option<Step> {
        let is_typed = |lot: &Lot| lot.supplier.is_none_or(|channel| channel == Channel::Typed);
        self.lot(|book, lot| is_typed(&book.lots[lot]) && book.moves_of(lot).count() > 0)
            .map(Step::Renumber)
    }

    fn recall(&mut self) -> Option<Step> {
        let lot = self.lot(|book, at| {
            let lot = &book.lots[at];
            let is_advised = lot.supplier.is_some_and(|channel| !has_late_file(book, channel));
            is_advised && !lot.is_recalled && book.moves_of(at).count() > 0
        });
        lot.map(Step::SupplierRecall)
    }

    fn join(&mut self) -> Option<Step> {
        let book = self.book;
        let has_delivered = book.lots.iter().any(|lot| lot.supplier == Some(Channel::Joining));
        let is_ready = has_delivered && !book.has_supplier_joined && !has_late_file(book, Channel::Joining);
        is_ready.then_some(Step::SupplierJoins)
    }
}

/// What the receipts of a lot have found missing or have rejected.
fn not_accepted(book: &Book, lot: usize) -> i64 {
    let sent = book.sent_in(lot, |at| book.is_received(at));
    let moves = (0..book.deliveries.len()).flat_map(|at| book.receipt_of(at));
    let accepted = moves.filter(|entry| entry.lot == lot && entry.to == Place::OnHand);
    sent - accepted.map(|entry| entry.pieces).sum::<i64>()
}

/// Whether all that was accepted of a delivery is certain to be there.
fn is_intact(book: &Book, delivery: usize) -> bool {
    let mut moves = book.receipt_of(delivery).flat_map(|entry| book.moves_of(entry.lot));
    book.is_untouched(delivery) && moves.all(|entry| entry.cause != Cause::Count)
}

fn has_open_delivery(book: &Book, purchase: usize) -> bool {
    let mut deliveries = book.deliveries.iter().enumerate();
    deliveries.any(|(at, one)| one.purchase == purchase && (one.is_file_late || !book.is_received(at)))
}

fn has_late_file(book: &Book, channel: Channel) -> bool {
    book.deliveries
        .iter()
        .any(|one| one.is_file_late && book.purchases[one.purchase].channel == channel)
}
