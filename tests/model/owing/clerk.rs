//! Takes each step with the supplier of every channel.

use super::answers;
use super::book::{Book, PRICE, PURCHASES, Step};
use super::draw::Setting;
use super::link::Link;
use crate::goods;
use crate::goods::book::{Channel, Purchase};
use crate::office::Outcome;
use serde_json::json;

pub struct Clerk {
    pub importer: goods::clerk::Clerk,
    /// Holds the purchases, and whether the supplier has joined.
    goods: goods::book::Book,
    is_at_main_desk: bool,
}

impl Clerk {
    pub fn new(mut importer: goods::clerk::Clerk) -> Outcome<Self> {
        let mut goods = goods::book::Book::default();
        for channel in importer.setting().channels {
            for currency in PURCHASES {
                let purchase = Purchase {
                    channel,
                    product: 0,
                    cents: PRICE,
                };
                goods.purchases.push(purchase);
                let sale = importer.order(purchase, currency, &goods)?;
                importer.suppliers_orders.push(sale);
            }
        }
        Ok(Self {
            importer,
            goods,
            is_at_main_desk: true,
        })
    }

    pub fn setting(&self) -> Setting {
        Setting {
            has_two_desks: self.importer.office.is_shared(),
            awaits_join: self.importer.suppliers.contains_key(&Channel::Joining) && !self.goods.has_supplier_joined,
        }
    }

    pub fn is_in_alliance(&self) -> bool {
        self.importer.suppliers.contains_key(&Channel::Member)
    }

    pub fn links(&self) -> Vec<Link<'_>> {
        let office = &self.importer.office;
        let mut links = Vec::new();
        for first in (0..self.goods.purchases.len()).step_by(PURCHASES.len()) {
            let channel = self.goods.purchases[first].channel;
            let positions = first..first + PURCHASES.len();
            links.push(Link {
                channel,
                office,
                seller: self.importer.suppliers.get(&channel),
                is_member: goods::clerk::Clerk::is_member(channel, &self.goods),
                sales: &self.importer.suppliers_orders[positions.clone()],
                purchases: positions
                    .map(|at| json!(office.numbered("order", &format!("P{at}"))))
                    .collect(),
            });
        }
        links
    }

    /// Both computers run until the other one agrees with the book.
    fn change_desk(&mut self, book: &Book) -> Outcome {
        let suppliers = self.links().len();
        self.is_at_main_desk = !self.is_at_main_desk;
        self.importer.office.hand_over(|office| {
            office.wait_until_sent();
            answers::all_suppliers(office, suppliers, book)
        })
    }

    /// `book` is that before the step.
    pub fn take(&mut self, step: &Step, book: &Book) -> Outcome {
        let mut after = book.clone();
        after.apply(step);
        match step {
            Step::Apart(payment, other) => {
                if !self.is_at_main_desk {
                    self.change_desk(book)?;
                }
                self.change_desk(book)?;
                self.take(&Step::Pay(payment.clone()), book)?;
                self.importer.office.change_desk_apart();
                self.is_at_main_desk = true;
                self.take(other, book)?;
                self.change_desk(&after)?;
                self.change_desk(&after)
            }
            Step::SupplierJoins => {
                self.goods.has_supplier_joined = true;
                self.importer.supplier_joins()?;
                self.links().iter().for_each(|link| link.await_records(book));
                Ok(())
            }
            Step::Restart if self.importer.office.is_shared() => self.change_desk(book),
            Step::Restart => {
                self.importer.office.restart();
                Ok(())
            }
            _ => self
                .links()
                .iter()
                .try_for_each(|link| link.named(link.take(step, &after))),
        }
    }
}
