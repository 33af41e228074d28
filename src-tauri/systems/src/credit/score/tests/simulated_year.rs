//! Simulates a year of 60 firms under three operators that do not trade, and measures how the score tells them apart.
//! Each reports only the deliveries and payments that it has made in time. The behaviour is invented, so this tests the calculation and predicts nothing about real firms.

mod chain;
mod steps;

use super::random_market::Random;
use crate::credit::score::{Score, Unrated};
use chain::{Chain, Signer};
use ledger::Party;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use steps::{DELIVERY_DAYS, Deal, LOAN_DAYS, PAYMENT_DAYS, Step};

const SEEDS: RangeInclusive<u64> = 1..=10;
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
    let delay = random.within(delay);
    let delivered = ordered + DELIVERY_DAYS + delay;
    calendar.extend([
        (ordered, Step::Order, deal),
        (
            delivered,
            Step::Deliver {
                is_reported: delay <= 0,
            },
            deal,
        ),
    ]);
    let never_pays = random.chance(buyer.unpaid_percent);
    let pays_late = random.chance(buyer.late_percent);
    // An invoice is accepted with the goods. For one that is paid in time the report does the same, which saves a record.
    if never_pays || pays_late {
        calendar.push((delivered, Step::Acknowledge, deal));
    }
    if !never_pays {
        let delay = if pays_late { 1..=40 } else { -10..=0 };
        let step = Step::Pay {
            is_reported: !pays_late,
        };
        calendar.push((delivered + PAYMENT_DAYS + random.within(delay), step, deal));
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

/// The scores of the firms of one conduct, ascending.
fn points_of(conduct: Conduct, firms: &[Firm], scores: &BTreeMap<Party, Score>) -> Vec<i32> {
    let group = firms.iter().filter(|firm| firm.conduct == conduct);
    let mut points: Vec<i32> = group.map(|firm| scores[&firm.signer.party].score).collect();
    points.sort_unstable();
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

/// The overall scores at the end of a year, ascending.
#[derive(Default)]
struct Year {
    reliable: Vec<i32>,
    late: Vec<i32>,
    defaulting: Vec<i32>,
    ring: Vec<i32>,
    /// If an operator vouches for the whole ring.
    vouched_ring: Vec<i32>,
}

impl Year {
    fn groups(&mut self) -> [(&'static str, &mut Vec<i32>); 5] {
        [
            ("reliable", &mut self.reliable),
            ("late", &mut self.late),
            ("defaulting", &mut self.defaulting),
            ("ring", &mut self.ring),
            ("vouched ring", &mut self.vouched_ring),
        ]
    }

    fn check_ring(&self) {
        assert!(median(&self.ring) < median(&self.reliable));
        // The bound for eight partners.
        assert!(self.vouched_ring.iter().all(|points| *points <= 692));
    }
}

fn simulate(seed: u64) -> Year {
    let mut random = Random::new(seed);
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
    let scores = chain.scores();
    for firm in &ring[RING_FRONTS..] {
        steps::vouch(&mut chain, &operators[0], &firm.signer);
    }
    Year {
        reliable: points_of(Conduct::Reliable, &firms, &scores),
        late: points_of(Conduct::Late, &firms, &scores),
        defaulting: points_of(Conduct::Defaulting, &firms, &scores),
        ring: points_of(Conduct::Ring, &firms, &scores),
        vouched_ring: points_of(Conduct::Ring, &firms, &chain.scores()),
    }
}

#[test]
fn reliable_firms_rank_above_defaulting_ones_and_a_ring() {
    let year = simulate(*SEEDS.start());
    assert!(auc(&year.reliable, &year.defaulting) >= 900);
    year.check_ring();
}

#[test]
#[ignore = "long: simulates ten years"]
fn ten_years_tell_reliable_firms_from_defaulting_ones() {
    let mut all = Year::default();
    let mut aucs = Vec::new();
    for seed in SEEDS {
        let mut year = simulate(seed);
        aucs.push(auc(&year.reliable, &year.defaulting));
        println!(
            "Simulation, seed {seed}: AUC {:?}/1000; best of the ring {:?}, reliable median {}",
            aucs.last(),
            year.ring.last(),
            median(&year.reliable)
        );
        year.check_ring();
        for ((_, all), (_, points)) in all.groups().into_iter().zip(year.groups()) {
            all.append(points);
        }
    }
    for (name, points) in all.groups() {
        points.sort_unstable();
        println!(
            "{name}: median {}, {} to {}",
            median(points),
            points[0],
            points[points.len() - 1]
        );
    }
    println!("AUC, reliable above late: {}/1000", auc(&all.reliable, &all.late));
    let mean = aucs.iter().sum::<usize>() / aucs.len();
    println!("Mean AUC, reliable above defaulting: {mean}/1000");
    assert!(mean >= 950);
}
