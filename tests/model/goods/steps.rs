//! What the importer and its suppliers do, and the moves that follow from it.

use super::book::Place::{Consumers, OnHand, Outside, Processed, Rejected, Retailer, SentBack};
use super::book::{ASSEMBLED, Book, Cause, Day, Delivery, Load, Lot, Move, Parcel, Purchase, Sale, TODAY};

#[derive(Clone, Debug)]
pub enum Step {
    Order(Purchase),
    /// The supplier makes these lots, and sends a part of a purchase.
    Dispatch(Vec<Lot>, Delivery),
    Receive(Receipt),
    /// A whole delivery of one lot, with the calls of release 0.2.0.
    ReceiveByProduct {
        delivery: usize,
        has_number: bool,
    },
    CorrectReceipt(Receipt),
    VoidReceipt(usize),
    LateFile(usize),
    SendBack {
        delivery: usize,
        lot: usize,
        rejected: i64,
        accepted: i64,
    },
    Process {
        input: Load,
        expires: Day,
    },
    Sell {
        sale: Sale,
        is_in_count: bool,
    },
    /// A sale over the counter, of which there is only an invoice.
    InvoiceOnly {
        product: usize,
        pieces: i64,
    },
    TakeBack {
        sale: usize,
        pieces: i64,
    },
    ShipParcel {
        product: usize,
        pieces: i64,
    },
    ParcelBack(usize),
    /// The shop has sent a line of an order itself.
    SentAhead {
        product: usize,
        pieces: i64,
    },
    /// An order waits while its lot is counted one short, and is then marked as shipped elsewhere.
    SentAfterCount(Load),
    /// While apart, one desk ships all of the first lot and the other these pieces of it.
    TwoDesks {
        product: usize,
        pieces: i64,
        /// The lot that the second desk really took, if it says so at once.
        named: Option<usize>,
    },
    NameLot {
        parcel: usize,
        lot: usize,
    },
    Count {
        lot: usize,
        day: Day,
        found: i64,
    },
    Renumber(usize),
    SupplierRecall(usize),
    SupplierJoins,
    /// At the other computer, if there is one.
    Restart,
}

#[derive(Clone, Debug)]
pub struct Receipt {
    pub delivery: usize,
    pub day: Day,
    pub lines: Vec<ReceiptLine>,
    pub is_in_count: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct ReceiptLine {
    pub lot: usize,
    pub accepted: i64,
    pub rejected: i64,
}

/// The earliest day of a receipt.
pub const FIRST_ARRIVAL: Day = -21;

impl Book {
    pub fn apply(&mut self, step: &Step) {
        match *step {
            Step::Order(purchase) => self.purchases.push(purchase),
            Step::Dispatch(ref lots, ref delivery) => {
                self.lots.extend_from_slice(lots);
                self.deliveries.push(delivery.clone());
            }
            Step::Receive(ref receipt) | Step::CorrectReceipt(ref receipt) => self.receive(receipt),
            Step::ReceiveByProduct { delivery, .. } => self.receive_whole(delivery),
            Step::VoidReceipt(delivery) => self.void_receipt(delivery),
            Step::LateFile(delivery) => self.deliveries[delivery].is_file_late = false,
            Step::SendBack {
                lot,
                rejected,
                accepted,
                ..
            } => {
                self.moves.push(Move::today(lot, Rejected, SentBack, rejected));
                self.moves.push(Move::today(lot, OnHand, SentBack, accepted));
            }
            Step::Process { input, expires } => self.process(input, expires),
            Step::Sell { sale, is_in_count } => {
                let entry = Move::today(sale.load.lot, OnHand, Retailer(sale.retailer), sale.load.pieces);
                self.enter(Move { day: sale.day, ..entry }, is_in_count);
                self.sales.push(sale);
            }
            Step::InvoiceOnly { product, pieces } => self.only_invoiced.push((product, pieces)),
            Step::TakeBack { sale, pieces } => {
                let Sale { retailer, load, .. } = &mut self.sales[sale];
                load.pieces -= pieces;
                self.moves
                    .push(Move::today(load.lot, Retailer(*retailer), OnHand, pieces));
            }
            Step::ShipParcel { product, pieces } => self.ship_parcel(product, pieces),
            Step::ParcelBack(parcel) => {
                self.parcels[parcel].is_back = true;
                for load in &self.parcels[parcel].loads {
                    self.moves.push(Move::today(load.lot, Consumers, OnHand, load.pieces));
                }
            }
            Step::SentAhead { product, pieces } => self.add_parcel(product, pieces),
            Step::SentAfterCount(Load { lot, pieces }) => {
                self.count(lot, TODAY, self.on_hand(lot) - 1);
                self.add_parcel(self.lots[lot].product, pieces);
            }
            Step::TwoDesks { product, pieces, named } => {
                self.ship_parcel(product, self.shelf(product)[0].pieces);
                self.add_parcel(product, pieces);
                if let Some(lot) = named {
                    self.fill_parcel(self.parcels.len() - 1, lot, pieces);
                }
            }
            Step::NameLot { parcel, lot } => self.fill_parcel(parcel, lot, self.parcels[parcel].pieces),
            Step::Count { lot, day, found } => self.count(lot, day, found),
            Step::Renumber(lot) => self.lots[lot].renumberings += 1,
            Step::SupplierRecall(source) => {
                for lot in self.reach(source) {
                    self.lots[lot].is_recalled = true;
                }
            }
            Step::SupplierJoins => self.has_supplier_joined = true,
            Step::Restart => {}
        }
    }

    fn receive(&mut self, receipt: &Receipt) {
        self.void_receipt(receipt.delivery);
        for line in &receipt.lines {
            for (place, pieces) in [(OnHand, line.accepted), (Rejected, line.rejected)] {
                let entry = Move {
                    day: receipt.day,
                    cause: Cause::Receipt(receipt.delivery),
                    ..Move::today(line.lot, Outside, place, pieces)
                };
                self.enter(entry, receipt.is_in_count);
            }
        }
    }

    fn receive_whole(&mut self, delivery: usize) {
        let Load { lot, pieces } = self.deliveries[delivery].loads[0];
        let lines = vec![ReceiptLine {
            lot,
            accepted: pieces,
            rejected: 0,
        }];
        self.receive(&Receipt {
            delivery,
            day: FIRST_ARRIVAL,
            lines,
            is_in_count: false,
        });
    }

    fn void_receipt(&mut self, delivery: usize) {
        self.moves.retain(|entry| entry.cause != Cause::Receipt(delivery));
    }

    fn process(&mut self, input: Load, expires: Day) {
        self.moves.push(Move::today(input.lot, OnHand, Processed, input.pieces));
        self.moves
            .push(Move::today(self.lots.len(), Outside, OnHand, input.pieces));
        self.lots.push(Lot {
            product: ASSEMBLED,
            input: Some(input.lot),
            expires: Some(expires),
            ..Lot::default()
        });
    }

    fn count(&mut self, lot: usize, day: Day, found: i64) {
        let difference = found - self.balance(lot, OnHand, day);
        let entry = Move {
            day,
            cause: Cause::Count,
            ..Move::today(lot, Outside, OnHand, difference)
        };
        self.enter(entry, true);
    }

    fn add_parcel(&mut self, product: usize, pieces: i64) {
        self.parcels.push(Parcel {
            product,
            pieces,
            loads: Vec::new(),
            is_back: false,
        });
    }

    fn fill_parcel(&mut self, parcel: usize, lot: usize, pieces: i64) {
        self.parcels[parcel].loads.push(Load { lot, pieces });
        self.moves.push(Move::today(lot, OnHand, Consumers, pieces));
    }

    fn ship_parcel(&mut self, product: usize, mut needed: i64) {
        let parcel = self.parcels.len();
        self.add_parcel(product, needed);
        for stock in self.shelf(product) {
            let pieces = needed.min(stock.pieces);
            if pieces > 0 {
                self.fill_parcel(parcel, stock.lot, pieces);
            }
            needed -= pieces;
        }
    }
}
