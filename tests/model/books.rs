//! The reference model: stock by lot, quantities by order, money by customer. It shares no code with the product.
//!
//! Things are named by their position, and money is in cents. Sums are calculated from what stands, so a correction only
//! removes or overwrites.

use std::collections::BTreeMap;

pub const PRODUCTS: usize = 2;
pub const CUSTOMERS: usize = 2;

#[derive(Clone, Debug)]
pub struct Lot {
    pub product: usize,
    /// Zero once it is void.
    pub made: i64,
    /// The lot of which as many pieces were processed.
    pub input: Option<usize>,
    pub origin: &'static str,
    /// What each count and scrapping has changed.
    pub entries: Vec<i64>,
}

/// Prices and fees are whole hundreds and rates whole per cent, so that nothing is rounded.
#[derive(Clone, Debug)]
pub struct Order {
    pub customer: usize,
    pub product: usize,
    pub charged: i64,
    pub free: i64,
    pub price: i64,
    pub discount: i64,
    pub fee_per_piece: i64,
    pub vat: i64,
}

impl Order {
    pub const fn net(&self, pieces: i64, price: i64) -> i64 {
        pieces * (price * (100 - self.discount) / 100 + self.fee_per_piece)
    }

    pub const fn gross(&self, pieces: i64, price: i64) -> i64 {
        self.net(pieces, price) * (100 + self.vat) / 100
    }

    pub const fn total(&self) -> i64 {
        self.gross(self.charged, self.price)
    }
}

/// Whether the delivery date of the order at this position has passed.
pub const fn is_past_due(order: usize) -> bool {
    order % 3 == 2
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Closed,
    Cancelled,
}

#[derive(Clone, Copy, Debug)]
pub struct Load {
    pub order: usize,
    pub lot: usize,
    pub pieces: i64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Packed,
    Departed,
    Arrived,
    Delivered,
    Cancelled,
}

#[derive(Clone, Debug)]
pub struct Shipment {
    pub loads: Vec<Load>,
    pub stage: Stage,
}

#[derive(Clone, Copy, Debug)]
pub struct InvoiceLine {
    pub order: usize,
    pub charged: i64,
    pub price: i64,
    pub deposit: i64,
}

/// An invoice with its replacements.
#[derive(Clone, Debug)]
pub struct Invoice {
    pub shipment: usize,
    /// Empty once it is void.
    pub lines: Vec<InvoiceLine>,
    pub credited: i64,
    pub is_overdue: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holder {
    Invoice(usize),
    Order(usize),
    Account(usize),
}

#[derive(Clone, Copy, Debug)]
pub struct Allocation {
    pub receipt: usize,
    pub to: Holder,
    pub amount: i64,
}

#[derive(Clone, Debug, Default)]
pub struct Books {
    pub lots: Vec<Lot>,
    pub orders: Vec<Order>,
    /// By order.
    pub endings: BTreeMap<usize, Ending>,
    pub shipments: Vec<Shipment>,
    pub invoices: Vec<Invoice>,
    /// Oldest first.
    pub money: Vec<Allocation>,
    pub receipts: usize,
    /// Whether the second customer has turned out to be the first.
    pub is_merged: bool,
}

impl Books {
    pub const fn customers(&self) -> usize {
        if self.is_merged { 1 } else { CUSTOMERS }
    }

    pub fn shipped(&self, counts: impl Fn(&Load) -> bool) -> i64 {
        let loads = self.shipments.iter().flat_map(|shipment| &shipment.loads);
        loads.filter(|load| counts(load)).map(|load| load.pieces).sum()
    }

    /// Whether an earlier order that stands has its customer's number. Customers here use one for each product.
    pub fn repeats_reference(&self, order: usize) -> bool {
        let key = |at: usize| (self.orders[at].customer, self.orders[at].product);
        (0..order).any(|at| key(at) == key(order) && self.endings.get(&at) != Some(&Ending::Cancelled))
    }

    pub fn unshipped(&self, order: usize) -> i64 {
        self.orders[order].charged + self.orders[order].free - self.shipped(|load| load.order == order)
    }

    /// What is packed and has not departed.
    pub fn awaiting_departure(&self, order: usize) -> i64 {
        let waiting = self.shipments.iter().filter(|shipment| shipment.stage == Stage::Packed);
        let loads = waiting
            .flat_map(|shipment| &shipment.loads)
            .filter(|load| load.order == order);
        loads.map(|load| load.pieces).sum()
    }

    pub fn left_to_ship(&self, order: usize) -> i64 {
        match self.endings.get(&order) {
            None => self.unshipped(order) + self.awaiting_departure(order),
            Some(Ending::Closed) => self.awaiting_departure(order),
            Some(Ending::Cancelled) => 0,
        }
    }

    /// The charged pieces that have left or will leave, and that no invoice bills.
    pub fn left_to_invoice(&self, order: usize) -> i64 {
        let departed = self.shipped(|load| load.order == order) - self.awaiting_departure(order);
        let charged = self.orders[order].charged.min(departed + self.left_to_ship(order));
        (charged - self.billed(order).map(|line| line.charged).sum::<i64>()).max(0)
    }

    pub fn stock(&self, lot: usize) -> i64 {
        let outputs = self.lots.iter().filter(|output| output.input == Some(lot));
        let taken = outputs.map(|output| output.made).sum::<i64>() + self.shipped(|load| load.lot == lot);
        self.lots[lot].made + self.lots[lot].entries.iter().sum::<i64>() - taken
    }

    pub fn stems_from(&self, lot: usize, source: usize) -> bool {
        lot == source || self.lots[lot].input.is_some_and(|input| self.stems_from(input, source))
    }

    pub fn billed(&self, order: usize) -> impl Iterator<Item = &InvoiceLine> {
        let lines = self.invoices.iter().flat_map(|invoice| &invoice.lines);
        lines.filter(move |line| line.order == order)
    }

    pub fn gross(&self, line: &InvoiceLine) -> i64 {
        self.orders[line.order].gross(line.charged, line.price)
    }

    pub fn total(&self, invoice: usize) -> i64 {
        self.invoices[invoice].lines.iter().map(|line| self.gross(line)).sum()
    }

    pub fn held(&self, holder: Holder) -> i64 {
        self.money
            .iter()
            .filter(|part| part.to == holder)
            .map(|part| part.amount)
            .sum()
    }

    pub fn open(&self, invoice: usize) -> i64 {
        let deposits: i64 = self.invoices[invoice].lines.iter().map(|line| line.deposit).sum();
        self.total(invoice) - deposits - self.invoices[invoice].credited - self.held(Holder::Invoice(invoice))
    }

    pub fn unused_deposit(&self, order: usize) -> i64 {
        self.held(Holder::Order(order)) - self.billed(order).map(|line| line.deposit).sum::<i64>()
    }

    /// None of a void invoice.
    pub fn debtor(&self, invoice: usize) -> Option<usize> {
        Some(self.orders[self.invoices[invoice].lines.first()?.order].customer)
    }

    pub fn invoice_of(&self, shipment: usize) -> Option<usize> {
        self.invoices
            .iter()
            .position(|invoice| invoice.shipment == shipment && !invoice.lines.is_empty())
    }

    /// Bills what the invoice's shipment holds: charged goods before free ones, and deposits in proportion.
    pub fn bill(&mut self, invoice: usize) {
        let before = std::mem::take(&mut self.invoices[invoice].lines);
        for (at, load) in self.shipments[self.invoices[invoice].shipment]
            .loads
            .clone()
            .iter()
            .enumerate()
        {
            let order = &self.orders[load.order];
            let earlier: i64 = self.billed(load.order).map(|line| line.charged).sum();
            let charged = load.pieces.min(order.charged - earlier);
            let price = before.get(at).map_or(order.price, |line| line.price);
            let received = self.held(Holder::Order(load.order));
            let used = received - self.unused_deposit(load.order);
            let deposit = (received * (earlier + charged) / order.charged - used).clamp(0, order.gross(charged, price));
            self.invoices[invoice].lines.push(InvoiceLine {
                order: load.order,
                charged,
                price,
                deposit,
            });
        }
    }

    /// Puts on the customer's account what an invoice no longer takes, the newest money first.
    pub fn release_excess(&mut self, invoice: usize, customer: usize) {
        for at in (0..self.money.len()).rev() {
            let part = self.money[at];
            let amount = part.amount.min(-self.open(invoice));
            if part.to == Holder::Invoice(invoice) && amount > 0 {
                self.money[at].amount -= amount;
                self.money.push(Allocation {
                    to: Holder::Account(customer),
                    amount,
                    ..part
                });
            }
        }
        self.money.retain(|part| part.amount != 0);
    }

    /// Whether nothing is spent that is not there.
    pub fn is_sound(&self) -> bool {
        let is_order_sound = |order| {
            self.unshipped(order) >= 0
                && self.unused_deposit(order) >= 0
                && self.billed(order).all(|line| line.charged > 0)
        };
        // A credit over several orders may release the deposit of one, which the model does not follow.
        let is_plain = |invoice: &Invoice| {
            invoice.credited == 0 || invoice.lines.len() < 2 || invoice.lines.iter().all(|line| line.deposit == 0)
        };
        self.invoices.iter().all(is_plain) && (0..self.lots.len()).all(|lot| self.stock(lot) >= 0)
            && (0..self.orders.len()).all(is_order_sound)
            && (0..self.invoices.len()).all(|invoice| self.open(invoice) >= 0)
            // One that is credited in full is cancelled, and has no replacement.
            && (0..self.invoices.len()).all(|at| self.invoices[at].credited < self.total(at).max(1))
            && (0..CUSTOMERS).all(|customer| self.held(Holder::Account(customer)) >= 0)
    }
}
