//! Takes each step of the importer with the calls that the window makes.

use super::answers::Firm;
use super::book::{ASSEMBLED, Book, Cargo, Channel, Day, Load, RETAILERS, TODAY};
use super::draw::Setting;
use super::forms::{date, time};
use super::shop::AWAITED;
use super::steps::{Opening, Step};
use crate::answers::{same, whole};
use crate::clerk::{number, pieces, place};
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The importer's name, and its number among each supplier's partners.
pub const IMPORTER: &str = "Lamps";

pub struct Clerk {
    pub office: Office,
    /// Those that have Sealroad.
    pub suppliers: BTreeMap<Channel, Office>,
    /// For each purchase, the order that its supplier ships.
    pub suppliers_orders: Vec<Value>,
    /// The importer's shipment of each received delivery.
    pub received: BTreeMap<usize, Value>,
    /// The order or invoice of each sale.
    pub sales: Vec<String>,
    /// The importer's shipment of each return, and the supplier's once it has the file.
    pub returns: Vec<Value>,
    pub mailed_returns: BTreeMap<usize, Value>,
    /// The importer's shipment of each lost delivery.
    lost: BTreeMap<usize, Value>,
    /// The importer's case of each recalled lot.
    pub recalls: BTreeMap<usize, Value>,
    is_at_main_desk: bool,
}

pub fn supplier_article(product: usize) -> String {
    format!("ART-{product}")
}

/// Of a lot's single items, counted from 1.
pub fn serial(lot: usize, item: i64) -> String {
    format!("L{lot}-{item}")
}

/// Counts a row of the stock list.
fn count_line(row: &Value, found: i64) -> Value {
    json!({ "lot": row["lot"], "received_in": row["received_in"], "quantity": pieces(found), "whole_lot": true })
}

impl Clerk {
    /// With a supplier that mails files and one that does not.
    pub fn new(office: Office) -> Outcome<Self> {
        (0..=ASSEMBLED).try_for_each(|product| office.add_product(&number(product)))?;
        office.add_product(AWAITED)?;
        (0..RETAILERS).try_for_each(|retailer| office.add_partner(&number(retailer)))?;
        office.add_partner("Typed")?;
        let mut clerk = Self {
            office,
            suppliers: BTreeMap::new(),
            suppliers_orders: Vec::new(),
            received: BTreeMap::new(),
            sales: Vec::new(),
            returns: Vec::new(),
            mailed_returns: BTreeMap::new(),
            lost: BTreeMap::new(),
            recalls: BTreeMap::new(),
            is_at_main_desk: true,
        };
        clerk.add_supplier(Channel::File, Office::named("File"))?;
        Ok(clerk)
    }

    /// A member's desktop, with a supplier in every channel.
    pub fn in_alliance() -> Outcome<Self> {
        let (operator, invitation) = Office::validating();
        let mut clerk = Self::new(operator.new_member(IMPORTER, &invitation))?;
        clerk.add_supplier(Channel::Member, operator)?;
        clerk.add_supplier(Channel::Joining, Office::named("Joining"))?;
        Ok(clerk)
    }

    fn add_supplier(&mut self, channel: Channel, supplier: Office) -> Outcome {
        (0..ASSEMBLED).try_for_each(|product| supplier.add_product(&supplier_article(product)))?;
        if channel != Channel::Member {
            self.office.add_partner(&format!("{channel:?}"))?;
            supplier.add_partner(IMPORTER)?;
        }
        self.suppliers.insert(channel, supplier);
        Ok(())
    }

    pub fn setting(&self) -> Setting {
        Setting {
            channels: self.suppliers.keys().copied().chain([Channel::Typed]).collect(),
            has_two_desks: self.office.is_shared(),
        }
    }

    pub fn importer<'a>(&'a self, book: &'a Book) -> Firm<'a> {
        let office = &self.office;
        Firm {
            office,
            book,
            products: Vec::from_iter((0..=ASSEMBLED).map(number)),
            retailers: Vec::from_iter((0..RETAILERS).map(|retailer| office.subject("partner", retailer))),
            recalls: self.recalls.clone(),
        }
    }

    /// The supplier that mails files, with its own book.
    pub fn supplier<'a>(&'a self, book: &'a Book) -> Firm<'a> {
        let office = &self.suppliers[&Channel::File];
        Firm {
            office,
            book,
            products: Vec::from_iter((0..ASSEMBLED).map(supplier_article)),
            retailers: vec![office.numbered("partner", IMPORTER)],
            recalls: BTreeMap::new(),
        }
    }

    /// `book` is that after the step.
    pub fn take(&mut self, step: &Step, book: &Book) -> Outcome {
        match *step {
            Step::OpeningStock(opening) => self.open_stock(opening, book),
            Step::Order(purchase) => {
                // A file holds only confirmed records.
                self.go_to_main_desk()?;
                self.suppliers_orders.push(self.order(purchase, "USD", book)?);
                Ok(())
            }
            Step::Dispatch(ref lots, _) => self.dispatch(lots.len(), book),
            Step::Receive(ref receipt) | Step::CorrectReceipt(ref receipt) => self.receive(receipt, book),
            Step::ReceiveByProduct { delivery, has_number } => self.receive_by_product(delivery, has_number, book),
            Step::VoidReceipt(delivery) => self.void_receipt(delivery, book),
            Step::LateFile(delivery) => self.mail_delivery(delivery, book),
            Step::SendBack {
                delivery,
                lot,
                rejected,
                accepted,
            } => self.send_back(delivery, lot, rejected, accepted, book),
            Step::MailReturn(at) => self.mail_return(at),
            Step::DeliverReturn(at) => self.deliver_return(at),
            Step::TypeReturn(at) => self.type_return(at, book),
            Step::Process { input, expires } => self.process(input, expires, book),
            Step::Sell { sale, is_in_count } => self.sell(sale, is_in_count, book),
            Step::Send(sale) => self.send(sale, false, book).map(drop),
            Step::Lose(cargo) => self.set_lost(cargo, true, book),
            Step::Find(cargo) => self.set_lost(cargo, false, book),
            Step::InvoiceOnly(_, answer) => self.invoice_only(answer, book),
            Step::InvoiceAhead(_, packed) => self.invoice_ahead(packed, book),
            Step::CloseOrder(invoice, answer) => self.close_order(invoice, answer, book),
            Step::AnswerLater(invoice, answer) => self.answer_later(invoice, answer, book),
            Step::Credit(invoice) => self.credit(invoice),
            Step::PackInvoiced { invoice, lot } => self.pack_invoiced(invoice, lot, book),
            Step::MakeItem(lot) => self.make_item(lot, book),
            Step::SellItem { lot, retailer } => self.sell_item(lot, retailer, book),
            Step::TakeBack { sale, pieces } => self.take_back(sale, pieces, book),
            Step::ShipParcel { .. } => {
                self.import_order(book.parcels.len() - 1, false, book)?;
                self.ship_parcel(book.parcels.len() - 1)
            }
            Step::ParcelBack(parcel) => self.take_parcel_back(parcel, book),
            Step::SentAhead { .. } => self.import_order(book.parcels.len() - 1, true, book),
            Step::SentAfterCount(Load { lot, .. }) => {
                self.import_order(book.parcels.len() - 1, false, book)?;
                self.count(lot, TODAY, book.on_hand(lot), book)?;
                self.mark_as_sent(book.parcels.len() - 1)
            }
            Step::TwoDesks { named, .. } => {
                self.ship_at_two_desks(book)?;
                named.map_or(Ok(()), |lot| self.name_lot(book.parcels.len() - 1, lot, book))
            }
            Step::NameLot { parcel, lot } => self.name_lot(parcel, lot, book),
            Step::Count { lot, day, found } => self.count(lot, day, found, book),
            Step::Stocktaking(product) => self.take_stock(product, book),
            Step::Renumber(lot) => self.renumber(lot, book),
            Step::SupplierRecall(lot) => {
                self.recalls.insert(lot, self.supplier_recall(lot, book)?);
                Ok(())
            }
            Step::SupplierJoins => self.supplier_joins(),
            Step::Restart if self.office.is_shared() => self.change_desk(),
            Step::Restart => {
                self.office.restart();
                Ok(())
            }
            Step::Update => {
                self.update();
                Ok(())
            }
        }
    }

    fn update(&mut self) {
        for office in self.suppliers.values_mut().chain([&mut self.office]) {
            office.outdate_read_model();
            office.restart();
        }
    }

    fn set_lost(&mut self, cargo: Cargo, is_lost: bool, book: &Book) -> Outcome {
        let delivery = match cargo {
            Cargo::OfDelivery(delivery) => delivery,
            Cargo::OfSale(sale) => {
                let shipment = self.office.numbered("shipment", &format!("S{sale}"));
                return self.office.set_lost(&json!(shipment), is_lost);
            }
        };
        if is_lost {
            let shipment = self.receipt_draft(delivery, book)?["shipment"].take();
            self.lost.insert(delivery, shipment);
        }
        self.office.set_lost(&self.lost[&delivery], is_lost)?;
        let supplier = &self.suppliers[&Channel::File];
        supplier.set_lost(&json!(supplier.numbered("shipment", &format!("D{delivery}"))), is_lost)
    }

    fn change_desk(&mut self) -> Outcome {
        self.is_at_main_desk = !self.is_at_main_desk;
        self.office.hand_over(|_| Ok(()))
    }

    pub fn go_to_main_desk(&mut self) -> Outcome {
        if self.is_at_main_desk {
            Ok(())
        } else {
            self.change_desk()
        }
    }

    /// Signs a movement, and says whether a later count included it only if the review asks.
    pub fn sign_dated(&self, mut request: Value, is_in_count: bool) -> Outcome {
        let reply = self.office.call(request.clone());
        if reply.is_err() || reply.is_ok_and(|reply| reply.to_string().contains("\"later_counts\"")) {
            request["in_count"] = json!(is_in_count);
        }
        self.office.sign(request).map(drop)
    }

    fn open_stock(&self, opening: Opening, book: &Book) -> Outcome {
        let sheet = format!(
            "Item,Batch,Quantity,Origin,Expiry date,Count date\n{},{},{},CN,{},{}\n",
            number(opening.product),
            book.carton_number(book.lots.len() - 1),
            opening.pieces,
            date(opening.expires).unwrap_or_default(),
            opening.counted_on.and_then(date).unwrap_or_default(),
        );
        let (_, report) = self
            .office
            .import("lots", &sheet, &json!({ "answers": { "stock-list:all": "add" } }))?;
        same(&report, report["accepted"].as_u64(), Some(1))
    }

    fn process(&self, input: Load, expires: Day, book: &Book) -> Outcome {
        let lot = json!({ "number": number(book.lots.len() - 1), "product": self.office.subject("product", ASSEMBLED),
            "quantity": pieces(input.pieces), "origin": "DE", "place": place("DEHAM"), "at": time(TODAY) });
        let material = json!({ "material": number(book.lots[input.lot].product),
            "number": book.carton_number(input.lot), "quantity": pieces(input.pieces) });
        let request = json!({ "call": "review-lot", "lot": lot, "materials": [material], "attached": [], "expires": date(expires) });
        self.office.sign(request).map(drop)
    }

    fn make_item(&self, lot: usize, book: &Book) -> Outcome {
        let item = json!({ "serial": serial(lot, book.items_made(lot)), "place": place("DEHAM"), "at": time(TODAY),
            "product": self.office.subject("product", book.lots[lot].product),
            "lot": self.importer(book).listed_lot(lot, TODAY)?["lot"] });
        self.office.record("supply-chain.serial-made", &item).map(drop)
    }

    fn take_stock(&self, product: usize, book: &Book) -> Outcome {
        let subject = self.office.subject("product", product);
        let list = self.office.call(json!({ "call": "stock-list", "subject": subject }))?;
        let mut lines = Vec::new();
        for row in items(&list["products"][0]["lots"]).filter(|row| whole(&row["on_hand"]["value"]) > 0) {
            let lot = book
                .lots_of(product)
                .find(|lot| row["number"] == book.carton_number(*lot));
            lines.push(count_line(row, book.on_hand(lot.ok_or(format!("no such lot: {row}"))?)));
        }
        self.office
            .sign(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }))
            .map(drop)
    }

    fn count(&self, lot: usize, day: Day, found: i64, book: &Book) -> Outcome {
        let line = count_line(&self.importer(book).listed_lot(lot, day)?, found);
        self.sign_dated(
            json!({ "call": "review-stock-entry", "reason": "count", "day": date(day), "lines": [line] }),
            true,
        )
    }

    /// Corrects each delivery of the lot.
    fn renumber(&self, lot: usize, book: &Book) -> Outcome {
        let new = book.carton_number(lot);
        let old = new.strip_suffix('X');
        let product = self.office.subject("product", book.lots[lot].product);
        let found = self
            .office
            .call(json!({ "call": "stock-on-hand", "subject": product, "search": old }))?;
        let stocks = items(&found["stocks"]).filter(|stock| stock["number"].as_str() == old);
        for subject in BTreeSet::from_iter(stocks.map(|stock| stock["lot"].as_str())) {
            self.office
                .sign(json!({ "call": "review-lot-correction", "lot": subject, "details": { "number": new } }))?;
        }
        Ok(())
    }
}
