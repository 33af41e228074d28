//! The model of an importer's goods: one list of moves between places. No move depends on the channel of a purchase.

/// Days from today, so 0 or less. Past counts fall on even days and other past moves on odd ones.
pub type Day = i64;

pub const TODAY: Day = 0;
/// The products before this one are bought; it is made from them.
pub const ASSEMBLED: usize = 2;
pub const RETAILERS: usize = 2;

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
    /// With the supplier, not yet made, or lost.
    Outside,
    OnHand,
    Rejected,
    Retailer(usize),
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
    /// The product and the pieces of each sale without a packing.
    pub only_invoiced: Vec<(usize, i64)>,
    pub parcels: Vec<Parcel>,
    /// In the order of their entry.
    pub moves: Vec<Move>,
    pub has_supplier_joined: bool,
}

impl Book {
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

    /// What has left, and is still in the lots.
    pub fn gone(&self, product: usize) -> i64 {
        let sold = self.only_invoiced.iter().filter(|(sold, _)| *sold == product);
        sold.map(|(_, pieces)| pieces).sum::<i64>() + self.shipped_with_lot_unknown(product)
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
        let mut moves = self.moves.clone();
        moves.sort_by_key(|entry| entry.day);
        let mut stocks = vec![0; self.lots.len()];
        moves.iter().all(|entry| {
            stocks[entry.lot] += entry.change_at(Place::OnHand);
            stocks[entry.lot] >= 0
        })
    }
}
