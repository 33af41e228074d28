//! Simulates a year of 60 firms under three operators that do not trade, and measures how the score tells them apart.
//! The behaviour is invented, so this tests the calculation and predicts nothing about real firms.

mod chain;
mod steps;

use crate::credit::score::{Score, Unrated};
use chain::{Chain, Signer};
use ledger::{Hash, Party};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use steps::{DELIVERY_DAYS, Deal, LOAN_DAYS, PAYMENT_DAYS, Step};

const SEED: u64 = 1;
const LAST_DAY: i64 = 365;
/// The chance in percent that an operator vouches for a firm outside the ring, whatever its conduct.
const VOUCHED_PERCENT: i64 = 60;
/// The ring gets an operator's word for this many members, and as many others make a real sale.
const RING_FRONTS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Conduct {
    Reliable,
    Late,
    Defaulting,
    Ring,
}

/// For each conduct: its firms, and the ranges from which each draws its chances of being late and of never paying.
const POPULATION: [(Conduct, usize, RangeInclusive<i64>, RangeInclusive<i64>); 4] = [
    (Conduct::Reliable, 30, 0..=15, 0..=2),
    (Conduct::Late, 12, 10..=50, 0..=5),
    (Conduct::Defaulting, 10, 5..=40, 10..=50),
    (Conduct::Ring, 8, 0..=0, 0..=0),
];

struct Firm {
    signer: Signer,
    conduct: Conduct,
    late_percent: i64,
    unpaid_percent: i64,
}

/// A hash chain as a source of numbers.
struct Random(Hash);

impl Random {
    fn within(&mut self, range: RangeInclusive<i64>) -> i64 {
        self.0 = Hash::of(&self.0.0);
        let drawn = u32::from_be_bytes(self.0.0[..4].try_into().unwrap());
        range.start() + i64::from(drawn) % (range.end() - range.start() + 1)
    }

    fn chance(&mut self, percent: i64) -> bool {
        self.within(1..=100) <= percent
    }

    fn index(&mut self, count: usize) -> usize {
        usize::try_from(self.within(1..=i64::try_from(count).unwrap())).unwrap() - 1
    }
}

/// The steps of the year, each with its day.
type Calendar<'a> = Vec<(i64, Step, Deal<'a>)>;

fn draw_firms(random: &mut Random) -> Vec<Firm> {
    let mut firms = Vec::new();
    for (conduct, count, late, unpaid) in POPULATION {
        for index in 0..count {
            firms.push(Firm {
                signer: Signer::new(&format!("{conduct:?} {index}")),
                conduct,
                late_percent: random.within(late.clone()),
                unpaid_percent: random.within(unpaid.clone()),
            });
        }
    }
    firms
}

fn plan_sale<'a>(calendar: &mut Calendar<'a>, random: &mut Random, seller: &'a Firm, buyer: &'a Firm) {
    let deal = Deal {
        number: calendar.len(),
        seller: &seller.signer,
        buyer: &buyer.signer,
    };
    let ordered = random.within(1..=330);
    let delay = if random.chance(seller.late_percent) {
        1..=15
    } else {
        -10..=0
    };
    let delivered = ordered + DELIVERY_DAYS + random.within(delay);
    calendar.extend([(ordered, Step::Order, deal), (delivered, Step::Deliver, deal)]);
    let never_pays = random.chance(buyer.unpaid_percent);
    let pays_late = random.chance(buyer.late_percent);
    // Acknowledging an invoice that is paid in time changes no score, so that record is saved.
    if never_pays || pays_late {
        calendar.push((delivered, Step::Acknowledge, deal));
    }
    if !never_pays {
        let delay = if pays_late { 1..=40 } else { -10..=0 };
        calendar.push((delivered + PAYMENT_DAYS + random.within(delay), Step::Pay, deal));
    }
}

fn plan_loan<'a>(calendar: &mut Calendar<'a>, random: &mut Random, bank: &'a Signer, borrower: &'a Firm) {
    let deal = Deal {
        number: calendar.len(),
        seller: bank,
        buyer: &borrower.signer,
    };
    let lent = random.within(1..=200);
    let end = if random.chance(borrower.unpaid_percent) {
        Step::DeclareDefault
    } else {
        Step::ConfirmRepayment
    };
    calendar.extend([(lent, Step::Lend, deal), (lent + LOAN_DAYS + 1, end, deal)]);
}

fn plan_year<'a>(random: &mut Random, bank: &'a Signer, traders: &'a [Firm], ring: &'a [Firm]) -> Calendar<'a> {
    let mut calendar = Calendar::new();
    for (index, seller) in traders.iter().enumerate() {
        for _ in 0..random.within(8..=20) {
            let other = (index + 1 + random.index(traders.len() - 1)) % traders.len();
            plan_sale(&mut calendar, random, seller, &traders[other]);
        }
        if random.chance(50) {
            plan_loan(&mut calendar, random, bank, seller);
        }
    }
    for seller in ring {
        // Two faultless orders hold the four promises that one partner can count for.
        let accomplices = ring.iter().filter(|buyer| buyer.signer.party != seller.signer.party);
        for buyer in accomplices.flat_map(|buyer| [buyer; 2]) {
            plan_sale(&mut calendar, random, seller, buyer);
        }
    }
    for seller in ring.iter().rev().take(RING_FRONTS) {
        let buyer = &traders[random.index(traders.len())];
        plan_sale(&mut calendar, random, seller, buyer);
    }
    calendar.retain(|(day, ..)| *day <= LAST_DAY);
    calendar.sort_by_key(|(day, ..)| *day);
    calendar
}

/// The scores of the firms of one conduct, ascending. Prints their median and range.
fn points_of(conduct: Conduct, firms: &[Firm], scores: &BTreeMap<Party, Score>) -> Vec<i32> {
    let group = firms.iter().filter(|firm| firm.conduct == conduct);
    let mut points: Vec<i32> = group.map(|firm| scores[&firm.signer.party].score).collect();
    points.sort_unstable();
    println!(
        "{conduct:?}: median {}, {} to {}",
        median(&points),
        points[0],
        points[points.len() - 1]
    );
    points
}

fn median(sorted: &[i32]) -> i32 {
    (sorted[(sorted.len() - 1) / 2] + sorted[sorted.len() / 2]) / 2
}

/// The area under the ROC curve in thousandths: the share of pairs in the right order, with ties counting half.
fn auc(better: &[i32], worse: &[i32]) -> usize {
    let pairs = better
        .iter()
        .flat_map(|one| worse.iter().map(move |other| (one, other)));
    let halves: usize = pairs
        .map(|(one, other)| usize::from(one > other) + usize::from(one >= other))
        .sum();
    500 * halves / (better.len() * worse.len())
}

#[test]
fn reliable_firms_rank_above_defaulting_ones_and_a_ring() {
    let mut random = Random(Hash::of(&SEED.to_be_bytes()));
    let operators = ["Bank", "Port", "Chamber"].map(Signer::new);
    let firms = draw_firms(&mut random);
    let (traders, ring) = firms.split_at(firms.partition_point(|firm| firm.conduct != Conduct::Ring));
    let mut chain = Chain::new(&operators);
    for operator in &operators {
        steps::register(&mut chain, operator);
    }
    for firm in &firms {
        steps::join(&mut chain, &operators, &firm.signer);
    }
    for (day, step, deal) in plan_year(&mut random, &operators[0], traders, ring) {
        chain.today = day;
        deal.take(step, &mut chain);
    }
    chain.today = LAST_DAY;
    let unvouched = chain.scores();
    assert!(unvouched.values().all(|score| score.score == 200));
    let summary = unvouched[&ring[0].signer.party].summary.unwrap();
    assert_eq!(summary.unrated, Some(Unrated::NoVouchedPartner));

    let known: Vec<&Firm> = traders.iter().filter(|_| random.chance(VOUCHED_PERCENT)).collect();
    for firm in known.into_iter().chain(&ring[..RING_FRONTS]) {
        steps::vouch(&mut chain, &operators[random.index(operators.len())], &firm.signer);
    }
    println!(
        "Simulation, seed {SEED}: {} firms, {} records",
        firms.len(),
        chain.height
    );
    let scores = chain.scores();
    let reliable = points_of(Conduct::Reliable, &firms, &scores);
    let late = points_of(Conduct::Late, &firms, &scores);
    let defaulting = points_of(Conduct::Defaulting, &firms, &scores);
    let colluding = points_of(Conduct::Ring, &firms, &scores);
    println!("AUC, reliable above defaulting: {}/1000", auc(&reliable, &defaulting));
    println!("AUC, reliable above late: {}/1000", auc(&reliable, &late));

    println!("If an operator vouches for the whole ring:");
    for firm in &ring[RING_FRONTS..] {
        steps::vouch(&mut chain, &operators[0], &firm.signer);
    }
    let fully_vouched = points_of(Conduct::Ring, &firms, &chain.scores());

    assert!(auc(&reliable, &defaulting) >= 900);
    assert!(colluding.iter().all(|points| *points < median(&reliable)));
    // The bound for eight partners.
    assert!(fully_vouched.iter().all(|points| *points <= 692));
}
