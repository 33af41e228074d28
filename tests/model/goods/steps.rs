//! What the importer and its suppliers do, and the moves that follow from it.

use super::book::Place::{
    ComingBack, Consumers, Items, Lost, OnHand, Outside, Processed, Rejected, Retailer, SentBack,
};
use super::book::{
    ASSEMBLED, Bill, Book, Cargo, Cause, Channel, Day, Delivery, Invoice, Load, Lot, MADE, Move, PLENTY, Parcel, Place,
    Purchase, Return, SHIPPED, Sale, TODAY, Whereabouts,
};

#[derive(Clone, Debug)]
pub enum Step {
    /// A stock list brings a new lot.
    OpeningStock(Opening),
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
    /// The supplier imports the file of a return, perhaps not for the first time.
    MailReturn(usize),
    /// The supplier records the delivery of a return that it knows from its file.
    DeliverReturn(usize),
    /// The supplier types a return on its order, whether or not the file has come.
    TypeReturn(usize),
    Process {
        input: Load,
        expires: Day,
    },
    Sell {
        sale: Sale,
        is_in_count: bool,
    },
    /// A sale whose shipment departs and does not arrive.
    Send(Sale),
    /// Of a delivery, both firms enter it.
    Lose(Cargo),
    Find(Cargo),
    /// A sale over the counter, of which there is only an invoice.
    InvoiceOnly(Bill, Answer),
    /// An open order is invoiced in full. These other pieces of it are delivered.
    InvoiceAhead(Bill, Option<Load>),
    /// The order of this invoice.
    CloseOrder(usize, Answer),
    AnswerLater(usize, Answer),
    /// A final credit note for all of an invoice. The customer keeps the goods.
    Credit(usize),
    /// A shipment without an order takes the goods of an invoice that has none.
    PackInvoiced {
        invoice: usize,
        lot: usize,
    },
    /// A piece of this lot gets a serial number.
    MakeItem(usize),
    SellItem {
        lot: usize,
        retailer: usize,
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
    /// All lots of this product are counted, and what has left without a lot is missed.
    Stocktaking(usize),
    Renumber(usize),
    SupplierRecall(usize),
    SupplierJoins,
    /// At the other computer, if there is one.
    Restart,
    /// Both firms start a new version, which derives everything again.
    Update,
}

#[derive(Clone, Copy, Debug)]
pub struct Opening {
    pub product: usize,
    pub pieces: i64,
    pub expires: Day,
    /// Without it, the stock begins on the day of the import.
    pub counted_on: Option<Day>,
}

/// Whether invoiced goods have left.
#[derive(Clone, Copy, Debug)]
pub enum Answer {
    /// The records are signed one by one, so nobody is asked.
    Unasked,
    Yes {
        lot: usize,
    },
    No,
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
            Step::OpeningStock(opening) => self.open_stock(opening),
            Step::Order(purchase) => self.purchases.push(purchase),
            Step::Dispatch(ref lots, ref delivery) => {
                self.lots.extend_from_slice(lots);
                self.deliveries.push(delivery.clone());
                self.supply(lots.len());
            }
            Step::Receive(ref receipt) | Step::CorrectReceipt(ref receipt) => self.receive(receipt),
            Step::ReceiveByProduct { delivery, .. } => self.receive_whole(delivery),
            Step::VoidReceipt(delivery) => self.void_receipt(delivery),
            Step::LateFile(delivery) => {
                self.deliveries[delivery].is_file_late = false;
                self.filed_late.push(delivery);
            }
            Step::SendBack {
                delivery,
                lot,
                rejected,
                accepted,
            } => self.send_back(delivery, lot, rejected, accepted),
            Step::MailReturn(at) if self.returns[at].place == OnHand => {}
            Step::MailReturn(at) => self.move_return(at, ComingBack),
            Step::DeliverReturn(at) => self.move_return(at, OnHand),
            Step::TypeReturn(at) => {
                self.returns[at].is_typed = true;
                self.move_return(at, OnHand);
            }
            Step::Process { input, expires } => self.process(input, expires),
            Step::Sell { sale, is_in_count } => self.sell(sale, is_in_count),
            Step::Send(sale) => {
                self.under_way.push(self.sales.len());
                self.sell(sale, false);
            }
            Step::Lose(cargo) => self.set_lost(cargo, true),
            Step::Find(cargo) => self.set_lost(cargo, false),
            Step::InvoiceOnly(bill, answer) => {
                self.add_invoice(bill, false, None);
                self.answer(self.invoices.len() - 1, answer);
            }
            Step::InvoiceAhead(bill, packed) => self.add_invoice(bill, true, packed),
            Step::CloseOrder(invoice, answer) | Step::AnswerLater(invoice, answer) => self.answer(invoice, answer),
            Step::Credit(invoice) => self.invoices[invoice].is_credited = true,
            Step::PackInvoiced { invoice, lot } => self.pack_invoiced(invoice, lot),
            Step::MakeItem(lot) => self.moves.push(Move::today(lot, OnHand, Items, 1)),
            Step::SellItem { lot, retailer } => self.moves.push(Move::today(lot, Items, Retailer(retailer), 1)),
            Step::TakeBack { sale, pieces } => self.take_back(sale, pieces),
            Step::ShipParcel { product, pieces } => self.ship_parcel(product, pieces),
            Step::ParcelBack(parcel) => self.take_parcel_back(parcel),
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
            Step::Stocktaking(product) => self.take_stock(product),
            Step::Renumber(lot) => self.lots[lot].renumberings += 1,
            Step::SupplierRecall(source) => self.recall(source),
            Step::SupplierJoins => self.has_supplier_joined = true,
            Step::Restart | Step::Update => {}
        }
    }

    fn open_stock(&mut self, opening: Opening) {
        self.moves.push(Move {
            day: opening.counted_on.unwrap_or(TODAY),
            ..Move::today(self.lots.len(), Outside, OnHand, opening.pieces)
        });
        self.lots.push(Lot {
            product: opening.product,
            expires: Some(opening.expires),
            ..Lot::default()
        });
    }

    /// The supplier's side of the newest delivery.
    fn supply(&mut self, new_lots: usize) {
        let delivery = self.deliveries.len() - 1;
        if self.channel_of(delivery) != Channel::File {
            return;
        }
        for lot in self.lots.len() - new_lots..self.lots.len() {
            let made = Move::today(lot, Outside, OnHand, PLENTY);
            self.suppliers_moves.push(Move { day: MADE, ..made });
        }
        for load in &self.deliveries[delivery].loads {
            let sent = Move::today(load.lot, OnHand, Retailer(0), load.pieces);
            self.suppliers_moves.push(Move { day: SHIPPED, ..sent });
        }
    }

    fn send_back(&mut self, delivery: usize, lot: usize, rejected: i64, accepted: i64) {
        self.moves.push(Move::today(lot, Rejected, SentBack, rejected));
        self.moves.push(Move::today(lot, OnHand, SentBack, accepted));
        let pieces = rejected + accepted;
        self.returns.push(Return {
            delivery,
            load: Load { lot, pieces },
            place: Retailer(0),
            is_typed: false,
        });
    }

    fn move_return(&mut self, at: usize, to: Place) {
        let Return { load, place, .. } = self.returns[at];
        self.suppliers_moves.push(Move::today(load.lot, place, to, load.pieces));
        self.returns[at].place = to;
    }

    fn sell(&mut self, sale: Sale, is_in_count: bool) {
        let entry = Move::today(sale.load.lot, OnHand, Retailer(sale.retailer), sale.load.pieces);
        self.enter(Move { day: sale.day, ..entry }, is_in_count);
        self.sales.push(sale);
    }

    fn take_back(&mut self, sale: usize, pieces: i64) {
        let Sale { retailer, load, .. } = self.sales[sale];
        self.sales[sale].load.pieces -= pieces;
        self.moves
            .push(Move::today(load.lot, Retailer(retailer), OnHand, pieces));
    }

    fn set_lost(&mut self, cargo: Cargo, is_lost: bool) {
        self.lost.retain(|other| *other != cargo);
        self.lost.extend(is_lost.then_some(cargo));
        let (moves, retailer, loads) = match cargo {
            Cargo::OfSale(at) => (&mut self.moves, self.sales[at].retailer, vec![self.sales[at].load]),
            Cargo::OfDelivery(at) => (&mut self.suppliers_moves, 0, self.deliveries[at].loads.clone()),
        };
        let (from, to) = if is_lost {
            (Retailer(retailer), Lost)
        } else {
            (Lost, Retailer(retailer))
        };
        moves.extend(loads.iter().map(|load| Move::today(load.lot, from, to, load.pieces)));
    }

    fn add_invoice(&mut self, bill: Bill, has_order: bool, packed: Option<Load>) {
        let delivered = packed.map(|load| Move::today(load.lot, OnHand, Retailer(bill.retailer), load.pieces));
        self.moves.extend(delivered);
        self.invoices.push(Invoice {
            bill,
            goods: Whereabouts::NotYetLeft,
            has_order,
            is_order_open: has_order,
            is_credited: false,
            is_counted: false,
        });
    }

    /// Ends a sale. Unless somebody says otherwise, its goods have then left.
    fn answer(&mut self, invoice: usize, answer: Answer) {
        let Bill {
            retailer, pieces, day, ..
        } = self.invoices[invoice].bill;
        self.invoices[invoice].is_order_open = false;
        self.invoices[invoice].goods = match answer {
            Answer::Unasked => Whereabouts::LeftWithoutLot,
            Answer::No => Whereabouts::NotYetLeft,
            Answer::Yes { lot } => {
                let load = Load { lot, pieces };
                self.sell(Sale { retailer, load, day }, false);
                Whereabouts::Moved
            }
        };
    }

    fn pack_invoiced(&mut self, invoice: usize, lot: usize) {
        let Bill { retailer, pieces, .. } = self.invoices[invoice].bill;
        self.invoices[invoice].goods = Whereabouts::Moved;
        self.moves.push(Move::today(lot, OnHand, Retailer(retailer), pieces));
    }

    /// The goods that have left are missed in the first lots.
    fn take_stock(&mut self, product: usize) {
        let mut gone = self.gone(product, TODAY);
        for lot in Vec::from_iter(self.lots_of(product).filter(|lot| self.on_hand(*lot) > 0)) {
            let missing = gone.min(self.on_hand(lot));
            self.count(lot, TODAY, self.on_hand(lot) - missing);
            gone -= missing;
        }
        for invoice in &mut self.invoices {
            invoice.is_counted |= invoice.bill.product == product;
        }
    }

    fn recall(&mut self, source: usize) {
        for lot in self.reach(source) {
            self.lots[lot].is_recalled = true;
        }
    }

    fn take_parcel_back(&mut self, parcel: usize) {
        self.parcels[parcel].is_back = true;
        for load in &self.parcels[parcel].loads {
            self.moves.push(Move::today(load.lot, Consumers, OnHand, load.pieces));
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
