//! Draws returns by file, sales without a packing, single items and lost cargo. It leaves out what the records could
//! not tell apart.

use super::{Draw, Kind, Setting, choose_among};
use crate::dice::Choice;
use crate::goods::book::{
    Bill, Book, Cargo, Channel, Invoice, Load, Place, RETAILERS, Return, Sale, TODAY, Whereabouts,
};
use crate::goods::steps::{Answer, Step};

pub fn choose(book: &Book, setting: &Setting, choice: Choice) -> Option<Step> {
    let kinds: [(usize, Kind<'_>); 21] = [
        (2, Draw::order),
        (6, Draw::dispatch),
        (8, Draw::receive),
        (4, Draw::late_file),
        (4, Draw::send_back),
        (8, Draw::book_return),
        (1, Draw::sell),
        (2, Draw::take_back),
        (1, Draw::send),
        (4, Draw::lose_or_find),
        (4, Draw::invoice_only),
        (3, Draw::invoice_ahead),
        (4, Draw::close_order),
        (1, Draw::answer_later),
        (2, Draw::credit),
        (3, Draw::pack_invoiced),
        (2, Draw::make_item),
        (2, Draw::sell_item),
        (1, Draw::stocktaking),
        (1, Draw::recall),
        (1, |_| Some(Step::Update)),
    ];
    choose_among(&kinds, book, setting, choice)
}

impl Draw<'_> {
    /// Two returns of the same goods would be taken for one.
    fn book_return(&mut self) -> Option<Step> {
        let book = self.book;
        let at = self.dice.such(book.returns.len(), |at| {
            let Return { delivery, load, .. } = book.returns[at];
            let is_equal = |other: &&Return| (other.load.lot, other.load.pieces) == (load.lot, load.pieces);
            let is_unique = book.returns.iter().filter(is_equal).count() == 1;
            is_unique && book.channel_of(delivery) == Channel::File && book.is_advised(delivery)
        })?;
        let Return { place, is_typed, .. } = book.returns[at];
        match self.dice.below(3)? {
            0 => Some(Step::MailReturn(at)),
            1 => (place == Place::ComingBack).then_some(Step::DeliverReturn(at)),
            _ => (!is_typed).then_some(Step::TypeReturn(at)),
        }
    }

    fn load(&mut self) -> Option<Load> {
        let lot = self.lot(Book::is_pickable)?;
        let pieces = self.dice.up_to(self.book.on_hand(lot) / 4)?;
        Some(Load { lot, pieces })
    }

    fn send(&mut self) -> Option<Step> {
        Some(Step::Send(Sale {
            load: self.load()?,
            retailer: self.dice.below(RETAILERS)?,
            day: TODAY,
        }))
    }

    fn lose_or_find(&mut self) -> Option<Step> {
        let book = self.book;
        let awaited = (0..book.deliveries.len()).filter(|at| book.is_advised(*at) && !book.is_received(*at));
        let sent = book.under_way.iter().copied().map(Cargo::OfSale);
        let all = Vec::from_iter(awaited.map(Cargo::OfDelivery).chain(sent));
        let cargo = self.dice.among(&all)?;
        Some(if book.lost.contains(&cargo) {
            Step::Find(cargo)
        } else {
            Step::Lose(cargo)
        })
    }

    fn bill(&mut self) -> Option<Bill> {
        let Load { lot, pieces } = self.load()?;
        Some(Bill {
            product: self.book.lots[lot].product,
            retailer: self.dice.below(RETAILERS)?,
            pieces,
            day: TODAY,
        })
    }

    fn lot_of(&mut self, bill: Bill) -> Option<usize> {
        self.lot(|book, lot| book.is_pickable(lot) && book.lots[lot].product == bill.product)
    }

    fn answer(&mut self, bill: Bill) -> Option<Answer> {
        let lot = self.lot_of(bill)?;
        self.dice
            .among(&[Answer::Unasked, Answer::Unasked, Answer::Yes { lot }, Answer::No])
    }

    /// An invoice whose goods no move and no count has taken from their lot.
    fn invoice(&mut self, fits: impl Fn(&Invoice) -> bool) -> Option<usize> {
        let invoices = &self.book.invoices;
        let is_unsettled = |invoice: &Invoice| invoice.goods != Whereabouts::Moved && !invoice.is_counted;
        self.dice
            .such(invoices.len(), |at| is_unsettled(&invoices[at]) && fits(&invoices[at]))
    }

    /// No invoice is dated before a count.
    fn invoice_only(&mut self) -> Option<Step> {
        let mut bill = self.bill()?;
        if !self.book.lots_of(bill.product).any(|lot| self.book.is_counted(lot)) {
            bill.day = self.dice.among(&[-7, TODAY])?;
        }
        Some(Step::InvoiceOnly(bill, self.answer(bill)?))
    }

    fn invoice_ahead(&mut self) -> Option<Step> {
        let bill = self.bill()?;
        let lot = self.lot_of(bill)?;
        let packed = self.dice.among(&[None, Some(Load { lot, pieces: 3 })])?;
        Some(Step::InvoiceAhead(bill, packed))
    }

    fn close_order(&mut self) -> Option<Step> {
        let at = self.invoice(|invoice| invoice.is_order_open)?;
        Some(Step::CloseOrder(at, self.answer(self.book.invoices[at].bill)?))
    }

    fn answer_later(&mut self) -> Option<Step> {
        let at = self.invoice(|invoice| !invoice.is_order_open && !invoice.is_credited)?;
        let lot = self.lot_of(self.book.invoices[at].bill)?;
        Some(Step::AnswerLater(at, Answer::Yes { lot }))
    }

    fn credit(&mut self) -> Option<Step> {
        self.invoice(|invoice| invoice.goods == Whereabouts::LeftWithoutLot && !invoice.is_credited)
            .map(Step::Credit)
    }

    /// A shipment does not say for which invoice it is, so the customer has only one that fits.
    fn pack_invoiced(&mut self) -> Option<Step> {
        let invoice =
            self.invoice(|invoice| !invoice.has_order && !invoice.is_credited && invoice.bill.day == TODAY)?;
        let bill = self.book.invoices[invoice].bill;
        let fits = |other: &&Invoice| {
            let is_unpacked = !other.has_order && other.goods != Whereabouts::Moved;
            is_unpacked && (other.bill.product, other.bill.retailer) == (bill.product, bill.retailer)
        };
        let lot = self.lot_of(bill)?;
        (self.book.invoices.iter().filter(fits).count() == 1).then_some(Step::PackInvoiced { invoice, lot })
    }

    /// A piece that a customer has returned cannot become an item.
    fn make_item(&mut self) -> Option<Step> {
        let has_returns = |book: &Book, lot| book.moves_of(lot).any(|entry| matches!(entry.from, Place::Retailer(_)));
        self.lot(|book, lot| book.is_pickable(lot) && !has_returns(book, lot))
            .map(Step::MakeItem)
    }

    fn sell_item(&mut self) -> Option<Step> {
        let lot = self.lot(|book, lot| book.is_pickable(lot) && book.balance(lot, Place::Items, TODAY) > 0)?;
        let retailer = self.dice.below(RETAILERS)?;
        Some(Step::SellItem { lot, retailer })
    }

    fn stocktaking(&mut self) -> Option<Step> {
        let at = self.invoice(|invoice| invoice.goods == Whereabouts::LeftWithoutLot)?;
        Some(Step::Stocktaking(self.book.invoices[at].bill.product))
    }
}
