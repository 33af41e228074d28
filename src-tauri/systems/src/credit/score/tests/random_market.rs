//! Test fixture: seeded markets in which every sort of event happens at random.

use super::market::{Market, Order};
use ledger::Hash;
use std::ops::RangeInclusive;

/// B and K are known, V is the operator, and M, X and Y are neither.
pub(super) const FIRMS: [&str; 6] = ["M", "B", "K", "V", "X", "Y"];

/// A hash chain as a source of numbers.
pub(super) struct Random(Hash);

impl Random {
    pub(super) fn new(seed: u64) -> Self {
        Self(Hash::of(&seed.to_be_bytes()))
    }

    pub(super) fn within(&mut self, range: RangeInclusive<i64>) -> i64 {
        self.0 = Hash::of(&self.0.0);
        let drawn = u32::from_be_bytes(self.0.0[..4].try_into().unwrap());
        range.start() + i64::from(drawn) % (range.end() - range.start() + 1)
    }

    pub(super) fn chance(&mut self, percent: i64) -> bool {
        self.within(1..=100) <= percent
    }

    pub(super) fn index(&mut self, count: usize) -> usize {
        usize::try_from(self.within(1..=i64::try_from(count).unwrap())).unwrap() - 1
    }
}

/// An order with the days on which its goods and its money really came.
pub(super) struct Trade {
    pub(super) order: Order,
    pub(super) seller: &'static str,
    pub(super) buyer: &'static str,
    pub(super) arrived: Option<i64>,
    pub(super) paid: Option<i64>,
}

/// A market of twelve orders. `reports_percent` is the chance that a debtor reports what it has done.
pub(super) fn random_market(seed: u64, reports_percent: i64) -> (Market, Vec<Trade>) {
    let mut random = Random::new(seed);
    let mut market = Market::with_known(&["B", "K"]);
    let mut trades = Vec::new();
    for _ in 0..12 {
        let first = random.index(FIRMS.len());
        let seller = FIRMS[first];
        let buyer = FIRMS[(first + 1 + random.index(FIRMS.len() - 1)) % FIRMS.len()];
        let on = random.within(0..=30);
        let incoterm = ["DAP", "FOB"][random.index(2)];
        let trade = Trade {
            order: market.place_order_with_terms(buyer, seller, on, (incoterm, "DEDUI")),
            seller,
            buyer,
            arrived: random.chance(80).then(|| on + random.within(10..=35)),
            paid: random.chance(75).then(|| on + random.within(40..=70)),
        };
        deliver(&mut market, &mut random, &trade, reports_percent);
        market.issue_invoice(&trade.order, on + 20, on + 50);
        if random.chance(80) {
            market.answer_invoice(&trade.order, on + 21, random.chance(85));
        }
        if let Some(paid) = trade.paid {
            let report = random
                .chance(reports_percent)
                .then(|| market.report_payment(&trade.order, paid));
            if random.chance(85) {
                market.confirm_payment(&trade.order, paid + random.within(0..=12), report);
            }
        }
        trades.push(trade);
    }
    (market, trades)
}

fn deliver(market: &mut Market, random: &mut Random, trade: &Trade, reports_percent: i64) {
    let Some(arrived) = trade.arrived else { return };
    let order = &trade.order;
    if random.chance(15) {
        market.customs_hold(order, trade.seller, arrived - 5, random.chance(50));
    }
    for (reporter, percent) in [(trade.seller, reports_percent), ("C", 30)] {
        if random.chance(percent) {
            market.report_arrival(order, reporter, arrived);
        }
    }
    if random.chance(80) {
        market.receive_goods(order, arrived + random.within(0..=12), random.chance(90));
    }
    if random.chance(15) {
        market.request_return(order, arrived + 13, "defect", Some(random.chance(50)));
    }
}
