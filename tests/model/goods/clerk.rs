//! Takes each step of the importer with the calls that the window makes.

use super::book::{ASSEMBLED, Book, Channel, Day, Load, RETAILERS, Sale, TODAY};
use super::draw::Setting;
use super::forms::{date, order_input, packing_row, time};
use super::shop::AWAITED;
use super::steps::{ReceiptLine, Step};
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
    /// The importer's case of each recalled lot.
    pub recalls: BTreeMap<usize, Value>,
    is_at_main_desk: bool,
}

pub fn supplier_article(product: usize) -> String {
    format!("ART-{product}")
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

    /// `book` is that after the step.
    pub fn take(&mut self, step: &Step, book: &Book) -> Outcome {
        match *step {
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
            } => self.send_back(
                delivery,
                ReceiptLine {
                    lot,
                    accepted,
                    rejected,
                },
                book,
            ),
            Step::Process { input, expires } => self.process(input, expires, book),
            Step::Sell { sale, is_in_count } => self.sell(sale, is_in_count, book),
            Step::InvoiceOnly { product, pieces } => self.invoice_only(product, pieces, book),
            Step::TakeBack { sale, pieces } => self.take_back(sale, pieces),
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
        }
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

    /// A lot's row of the stock list.
    pub fn listed_lot(&self, lot: usize, day: Day, book: &Book) -> Outcome<Value> {
        let product = self.office.subject("product", book.lots[lot].product);
        let list = self
            .office
            .call(json!({ "call": "stock-list", "subject": product, "day": date(day), "with_spent": true }))?;
        let mut rows = items(&list["products"]).flat_map(|product| items(&product["lots"]));
        let row = rows.find(|row| row["number"] == book.carton_number(lot));
        row.cloned().ok_or(format!("lot {lot} is not in {list}"))
    }

    fn process(&self, input: Load, expires: Day, book: &Book) -> Outcome {
        let lot = json!({ "number": number(book.lots.len() - 1), "product": self.office.subject("product", ASSEMBLED),
            "quantity": pieces(input.pieces), "origin": "DE", "place": place("DEHAM"), "at": time(TODAY) });
        let material = json!({ "material": number(book.lots[input.lot].product),
            "number": book.carton_number(input.lot), "quantity": pieces(input.pieces) });
        let request = json!({ "call": "review-lot", "lot": lot, "materials": [material], "attached": [], "expires": date(expires) });
        self.office.sign(request).map(drop)
    }

    fn sell(&self, sale: Sale, is_in_count: bool, book: &Book) -> Outcome {
        let Load { lot, pieces } = sale.load;
        let number = format!("S{}", book.sales.len() - 1);
        let product = self.office.subject("product", book.lots[lot].product);
        let retailer = json!({ "partner": self.office.subject("partner", sale.retailer) });
        let mut input = order_input(&retailer, &product, pieces, 2_000);
        input["purpose"] = json!("sale");
        input["number"] = json!(number);
        self.office.sign(json!({ "call": "order-review", "input": input }))?;
        let mut row = packing_row(&product, &book.carton_number(lot), pieces);
        if book.lots_of(book.lots[lot].product).count() == 1 {
            row["lot"].take();
        }
        let order = json!(self.office.numbered("order", &number));
        let packing = self.office.packing(&order, &number, vec![row], sale.day)?;
        if let Some(expires) = book.lots[lot].expires.filter(|day| *day >= TODAY && sale.day == TODAY) {
            self.try_arrival_after(expires, packing.clone())?;
        }
        self.sign_dated(packing, is_in_count)?;
        self.office.depart(&number, sale.day)?;
        self.office.deliver(&number, sale.day)
    }

    fn try_arrival_after(&self, expires: Day, mut packing: Value) -> Outcome {
        packing["input"]["eta"] = time(expires + 2)["time"].take();
        let review = self.office.call(packing)?.to_string();
        same("warned of expiry on the way", review.contains("concern-expiry"), true)
    }

    fn invoice_only(&self, product: usize, count: i64, book: &Book) -> Outcome {
        let line =
            json!({ "product": self.office.subject("product", product), "quantity": pieces(count), "price": 10_000 });
        let input = json!({ "about": self.office.subject("partner", 0), "number": number(book.only_invoiced.len()),
            "currency": "USD", "lines": [line] });
        self.office
            .sign(json!({ "call": "billing-review", "input": input }))
            .map(drop)
    }

    fn take_back(&self, sale: usize, mut count: i64) -> Outcome {
        let order = self.office.numbered("order", &format!("S{sale}"));
        let mut goods = Vec::new();
        for lot in items(&self.office.call(json!({ "call": "returnable-lots", "order": order }))?) {
            let mut content = lot["goods"].clone();
            let part = count.min(whole(&content["quantity"]["value"]));
            content["quantity"] = pieces(part);
            goods.extend((part > 0).then_some(content));
            count -= part;
        }
        same("pieces that cannot be returned", count, 0)?;
        self.office
            .sign(json!({ "call": "return-review", "order": order, "goods": goods }))
            .map(drop)
    }

    fn count(&self, lot: usize, day: Day, found: i64, book: &Book) -> Outcome {
        let row = self.listed_lot(lot, day, book)?;
        let line = json!({ "lot": row["lot"], "received_in": row["received_in"], "quantity": pieces(found), "whole_lot": true });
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
