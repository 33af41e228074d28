//! The model of the goods of an importer and its supplier: each has one list of moves between places. None of the
//! importer's moves depends on the channel of a purchase.

/// Days from today, so 0 or less. Past counts fall on even days and other past moves on odd ones.
pub type Day = i64;

pub const TODAY: Day = 0;
/// The products before this one are bought; it is made from them.
pub const ASSEMBLED: usize = 2;
pub const RETAILERS: usize = 2;
/// The days whose stock is compared.
pub const COMPARED_DAYS: [Day; 3] = [TODAY, -4, -10];
/// More than all deliveries of a purchase or lot, so that each is a part shipment.
pub const PLENTY: i64 = 5_000;
/// When suppliers make their lots, and when they ship them.
pub const MADE: Day = -60;
pub const SHIPPED: Day = -50;

/// How the facts of a purchase reach the importer. Each channel has one supplier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Channel {
    Typed,
    File,
    Member,
    /// By file, until the supplier joins the importer's alliance.
    Joining,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// With the supplier, not yet made, or missing at a count.
    Outside,
    /// As loose pieces.
    OnHand,
    /// On hand as single items.
    Items,
    Rejected,
    /// With this customer, or on the way there.
    Retailer(usize),
    /// On the way back from a customer.
    ComingBack,
    /// On the way to a customer.
    Lost,
    Consumers,
    Processed,
    SentBack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    Receipt(usize),
    Count,
    Other,
}

#[derive(Clone, Copy, Debug)]
pub struct Move {
    pub lot: usize,
    pub day: Day,
    pub from: Place,
    pub to: Place,
    pub pieces: i64,
    pub cause: Cause,
}

impl Move {
    pub const fn today(lot: usize, from: Place, to: Place, pieces: i64) -> Self {
        Self {
            lot,
            day: TODAY,
            from,
            to,
            pieces,
            cause: Cause::Other,
        }
    }

    fn change_at(&self, place: Place) -> i64 {
        self.pieces * (i64::from(self.to == place) - i64::from(self.from == place))
    }
}

#[derive(Clone, Debug, Default)]
pub struct Lot {
    pub product: usize,
    pub supplier: Option<Channel>,
    pub input: Option<usize>,
    pub expires: Option<Day>,
    pub renumberings: usize,
    pub is_recalled: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct Purchase {
    pub channel: Channel,
    pub product: usize,
    pub cents: i64,
}

/// Pieces of a lot.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    pub lot: usize,
    pub pieces: i64,
}

#[derive(Clone, Debug)]
pub struct Delivery {
    pub purchase: usize,
    pub loads: Vec<Load>,
    pub is_file_late: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct Sale {
    pub retailer: usize,
    pub load: Load,
    pub day: Day,
}

/// Goods on an invoice, which names no lot.
#[derive(Clone, Copy, Debug)]
pub struct Bill {
    pub product: usize,
    pub retailer: usize,
    pub pieces: i64,
    pub day: Day,
}

/// What is known of invoiced goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whereabouts {
    /// They count as stock, and the customer may have them.
    NotYetLeft,
    LeftWithoutLot,
    /// A move of their lot has taken them to the customer.
    Moved,
}

#[derive(Clone, Copy, Debug)]
pub struct Invoice {
    pub bill: Bill,
    pub goods: Whereabouts,
    pub has_order: bool,
    pub is_order_open: bool,
    pub is_credited: bool,
    /// All lots of its product were counted since.
    pub is_counted: bool,
}

/// Goods that the importer has sent back.
#[derive(Clone, Copy, Debug)]
pub struct Return {
    pub delivery: usize,
    pub load: Load,
    /// Where the supplier's book has them.
    pub place: Place,
    pub is_typed: bool,
}

/// A shipment under way, as the importer sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cargo {
    OfSale(usize),
    OfDelivery(usize),
}

/// A consumer's order of one product.
#[derive(Clone, Debug)]
pub struct Parcel {
    pub product: usize,
    pub pieces: i64,
    /// Empty while its lot is unknown.
    pub loads: Vec<Load>,
    pub is_back: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Book {
    pub lots: Vec<Lot>,
    pub purchases: Vec<Purchase>,
    pub deliveries: Vec<Delivery>,
    /// With the pieces that the retailer has kept.
    pub sales: Vec<Sale>,
    /// The sales that have not been delivered.
    pub under_way: Vec<usize>,
    pub lost: Vec<Cargo>,
    /// The deliveries whose file has come after their receipt.
    pub filed_late: Vec<usize>,
    /// Those of goods that were not packed when they were invoiced.
    pub invoices: Vec<Invoice>,
    pub returns: Vec<Return>,
    pub parcels: Vec<Parcel>,
    /// In the order of their entry.
    pub moves: Vec<Move>,
    /// Those of the supplier that mails files. The importer is its first retailer.
    pub suppliers_moves: Vec<Move>,
    pub has_supplier_joined: bool,
}

impl Book {
    /// The book of the supplier that mails files.
    pub fn of_supplier(&self) -> Self {
        Self {
            lots: self.lots.clone(),
            moves: self.suppliers_moves.clone(),
            ..Self::default()
        }
    }

    pub fn channel_of(&self, delivery: usize) -> Channel {
        self.purchases[self.deliveries[delivery].purchase].channel
    }

    /// Whether the importer has been told what a delivery holds.
    pub fn is_advised(&self, delivery: usize) -> bool {
        !self.deliveries[delivery].is_file_late && self.channel_of(delivery) != Channel::Typed
    }

    pub fn is_lost(&self, delivery: usize) -> bool {
        self.lost.contains(&Cargo::OfDelivery(delivery))
    }

    /// The pieces of a lot in these deliveries.
    pub fn sent_in(&self, lot: usize, fits: impl Fn(usize) -> bool) -> i64 {
        let deliveries = (0..self.deliveries.len()).filter(|at| fits(*at));
        let loads = deliveries.flat_map(|at| &self.deliveries[at].loads);
        loads.filter(|load| load.lot == lot).map(|load| load.pieces).sum()
    }

    /// What the firm knows to be on its way to it.
    pub fn in_transit(&self, lot: usize) -> i64 {
        let is_awaited = |at| self.is_advised(at) && !self.is_received(at) && !self.is_lost(at);
        self.sent_in(lot, is_awaited) + self.balance(lot, Place::ComingBack, TODAY)
    }

    pub fn is_counted(&self, lot: usize) -> bool {
        self.moves_of(lot).any(|entry| entry.cause == Cause::Count)
    }

    /// How many single items were made of a lot.
    pub fn items_made(&self, lot: usize) -> i64 {
        let made = self.moves_of(lot).filter(|entry| entry.to == Place::Items);
        made.map(|entry| entry.pieces).sum()
    }

    pub fn carton_number(&self, lot: usize) -> String {
        format!("N{lot}{}", "X".repeat(self.lots[lot].renumberings))
    }

    pub fn moves_of(&self, lot: usize) -> impl Iterator<Item = &Move> {
        self.moves.iter().filter(move |entry| entry.lot == lot)
    }

    /// At the end of a day.
    pub fn balance(&self, lot: usize, place: Place, day: Day) -> i64 {
        let moves = self.moves_of(lot).filter(|entry| entry.day <= day);
        moves.map(|entry| entry.change_at(place)).sum()
    }

    pub fn on_hand(&self, lot: usize) -> i64 {
        self.balance(lot, Place::OnHand, TODAY)
    }

    /// A lot's loose pieces and single items.
    pub fn held(&self, lot: usize, day: Day) -> i64 {
        self.balance(lot, Place::OnHand, day) + self.balance(lot, Place::Items, day)
    }

    /// What a person finds of a product at the end of a day.
    pub fn stock(&self, product: usize, day: Day) -> i64 {
        let in_lots: i64 = self.lots_of(product).map(|lot| self.held(lot, day)).sum();
        in_lots - self.gone(product, day)
    }

    pub fn lots_of(&self, product: usize) -> impl Iterator<Item = usize> {
        (0..self.lots.len()).filter(move |lot| self.lots[*lot].product == product)
    }

    /// The lot and those that were made from it.
    pub fn reach(&self, source: usize) -> Vec<usize> {
        Vec::from_iter((0..self.lots.len()).filter(|lot| *lot == source || self.lots[*lot].input == Some(source)))
    }

    pub fn receipt_of(&self, delivery: usize) -> impl Iterator<Item = &Move> {
        self.moves
            .iter()
            .filter(move |entry| entry.cause == Cause::Receipt(delivery))
    }

    pub fn is_received(&self, delivery: usize) -> bool {
        self.receipt_of(delivery).next().is_some()
    }

    /// Whether nothing but receipts has been entered for the lots of a delivery since its own.
    pub fn is_untouched(&self, delivery: usize) -> bool {
        let loads = &self.deliveries[delivery].loads;
        let later = self
            .moves
            .iter()
            .skip_while(|entry| entry.cause != Cause::Receipt(delivery));
        let mut later = later.filter(|entry| loads.iter().any(|load| load.lot == entry.lot));
        self.is_received(delivery) && later.all(|entry| matches!(entry.cause, Cause::Receipt(_)))
    }

    pub fn shipped_with_lot_unknown(&self, product: usize) -> i64 {
        let unknown = self
            .parcels
            .iter()
            .filter(|parcel| parcel.product == product && parcel.loads.is_empty());
        unknown.map(|parcel| parcel.pieces).sum()
    }

    /// What has left by the end of a day, and is still in the lots. Parcels leave today, and all lots are counted today.
    pub fn gone(&self, product: usize, day: Day) -> i64 {
        let is_gone = |invoice: &&Invoice| {
            let has_left = invoice.goods == Whereabouts::LeftWithoutLot && invoice.bill.day <= day;
            invoice.bill.product == product && has_left && !(invoice.is_counted && day == TODAY)
        };
        let sold: i64 = self.invoices.iter().filter(is_gone).map(|one| one.bill.pieces).sum();
        sold + self.shipped_with_lot_unknown(product) * i64::from(day == TODAY)
    }

    pub fn is_pickable(&self, lot: usize) -> bool {
        let Lot {
            expires, is_recalled, ..
        } = self.lots[lot];
        self.on_hand(lot) > 0 && !is_recalled && expires.is_none_or(|day| day >= TODAY)
    }

    /// What can be picked of a product, earliest expiry first.
    pub fn shelf(&self, product: usize) -> Vec<Load> {
        let mut lots = Vec::from_iter(self.lots_of(product).filter(|lot| self.is_pickable(*lot)));
        lots.sort_by_key(|lot| self.lots[*lot].expires.unwrap_or(Day::MAX));
        lots.into_iter()
            .map(|lot| Load {
                lot,
                pieces: self.on_hand(lot),
            })
            .collect()
    }

    /// Enters a move. If the next count has included it, that count finds what it found before.
    pub fn enter(&mut self, entry: Move, is_in_count: bool) {
        let counts = self.moves.iter_mut().filter(|count| count.cause == Cause::Count);
        let later = counts.filter(|count| count.lot == entry.lot && count.day > entry.day);
        if let Some(count) = later.min_by_key(|count| count.day).filter(|_| is_in_count) {
            count.pieces -= entry.change_at(Place::OnHand);
        }
        self.moves.push(entry);
    }

    /// Whether no stock was ever negative.
    pub fn is_sound(&self) -> bool {
        let is_covered = |product, day| {
            let loose = self.lots_of(product).map(|lot| self.balance(lot, Place::OnHand, day));
            loose.sum::<i64>() >= self.gone(product, day)
        };
        if !(0..=ASSEMBLED).all(|product| COMPARED_DAYS.iter().all(|day| is_covered(product, *day))) {
            return false;
        }
        let mut moves = self.moves.clone();
        moves.sort_by_key(|entry| entry.day);
        let mut stocks = vec![0; self.lots.len()];
        moves.iter().all(|entry| {
            stocks[entry.lot] += entry.change_at(Place::OnHand);
            stocks[entry.lot] >= 0
        })
    }
}
