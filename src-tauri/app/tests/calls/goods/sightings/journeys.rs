//! Runs the alarms on seeded journeys of honest units, and of units whose label was copied.

use formats::gazetteer::territory::country_of_zone;
use goods::sightings::alarms::{HOUR_MILLIS as HOUR, Sighting, Source, alarms};
use goods::sightings::members::earliest;
use goods::sightings::types::SightingAct as Act;
use ledger::Time;

const MINUTE: i64 = 60_000;
const DAY: i64 = 24 * HOUR;

/// A time zone, with the latitude and longitude of a town in it.
type Town = (&'static str, f64, f64);

const NINGBO: Town = ("Asia/Shanghai", 29.87, 121.55);
/// Both sides of the borders at Khorgos and Brest.
const RAILWAY: [Town; 4] = [
    ("Asia/Shanghai", 44.21, 80.41),
    ("Asia/Almaty", 44.16, 80.30),
    ("Europe/Minsk", 52.10, 23.69),
    ("Europe/Warsaw", 52.03, 23.53),
];
const MARKETS: [Town; 9] = [
    ("Europe/Berlin", 53.55, 9.99),
    ("Europe/Berlin", 48.57, 7.81),
    ("Europe/Paris", 48.58, 7.75),
    ("Europe/Madrid", 40.42, -3.70),
    ("Europe/Helsinki", 60.17, 24.94),
    ("America/New_York", 40.71, -74.01),
    ("America/Sao_Paulo", -23.55, -46.63),
    ("Asia/Dubai", 25.20, 55.27),
    ("Asia/Shanghai", 39.47, 75.99),
];

/// A unit on its way, with the true time and place.
struct Journey {
    seed: u64,
    now: i64,
    town: Town,
    seen: Vec<Sighting>,
}

impl Journey {
    fn new(seed: u64) -> Self {
        Self {
            seed,
            now: 20_000 * DAY,
            town: NINGBO,
            seen: Vec::new(),
        }
    }

    /// SplitMix64.
    fn below(&mut self, end: i64) -> i64 {
        self.seed = self.seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.seed ^ (self.seed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % end as u64) as i64
    }

    fn chance(&mut self, percent: i64) -> bool {
        self.below(100) < percent
    }

    fn wait(&mut self, least: i64, most: i64) {
        self.now += least + self.below(most - least);
    }

    fn market(&mut self) -> Town {
        MARKETS[self.below(MARKETS.len() as i64) as usize]
    }

    /// Moves on the great circle, with no time on the ground.
    fn travel(&mut self, to: Town, km_per_hour: f64) {
        let [a, b, apart] = [self.town.1, to.1, self.town.2 - to.2].map(f64::to_radians);
        let angle = (a.sin() * b.sin() + a.cos() * b.cos() * apart.cos()).min(1.0).acos();
        self.now += (angle * 6_371.0 / km_per_hour * HOUR as f64) as i64;
        self.town = to;
    }

    fn see(&mut self, act: Act, source: Source, zone: &str, times: [i64; 2]) {
        let [from, until] = times.map(|millis| Time::from_millis(millis).unwrap());
        self.seen.push(Sighting {
            act,
            from,
            until,
            country: Some(country_of_zone(zone).unwrap().to_owned()),
            source,
        });
    }

    fn phone(&mut self, act: Act, zone: &str) {
        self.see(act, Source::Page, zone, [self.now; 2]);
    }

    fn own(&mut self, act: Act) {
        self.see(act, Source::Own, self.town.0, [self.now; 2]);
    }

    /// A member's report, whose clock may be wrong by up to two days, and whose mail may be delayed.
    fn member(&mut self, act: Act) {
        let error = if self.chance(15) {
            self.below(4 * DAY) - 2 * DAY
        } else {
            0
        };
        let most = if self.chance(30) { 3 * DAY } else { MINUTE };
        let received = self.now + self.below(most);
        let block = self.now - self.below(DAY);
        let [block, sent, at] = [block, self.now + error, received].map(|millis| Time::from_millis(millis).unwrap());
        self.see(
            act,
            Source::Member,
            self.town.0,
            [earliest(block, sent, at).millis(), received],
        );
    }

    /// From the factory to a shop, by air or across borders by rail.
    fn deliver(&mut self) {
        self.own(Act::Scan);
        let is_by_rail = self.chance(50);
        let shop = self.market();
        for border in RAILWAY.into_iter().filter(|_| is_by_rail) {
            self.travel(border, 80.0);
            self.member(Act::Scan);
        }
        self.member(Act::Scan);
        self.travel(shop, if is_by_rail { 80.0 } else { 1_100.0 });
        self.member(Act::Scan);
        self.wait(HOUR, 60 * DAY);
    }

    fn rescan(&mut self) {
        for _ in 0..=self.below(4) {
            self.phone(Act::Scan, self.town.0);
            self.wait(0, 10 * MINUTE);
        }
    }

    /// A flight, after which the phone keeps the old time zone for a while.
    fn fly(&mut self, to: Town) {
        let left = self.town.0;
        self.rescan();
        self.travel(to, 1_100.0);
        self.phone(Act::Scan, left);
        self.rescan();
        self.wait(DAY, 20 * DAY);
    }

    /// A life with its owners: rescans, a VPN, a holiday, a gift abroad, a resale, and a return that is destroyed.
    fn live(&mut self) {
        self.member(Act::Sale);
        if self.chance(60) {
            self.phone(Act::Claim, self.town.0);
        }
        self.rescan();
        let home = self.town;
        let elsewhere = self.market();
        if self.chance(25) {
            // No address is looked at, so a VPN matters only if it changes the time zone too.
            self.phone(Act::Scan, elsewhere.0);
            self.rescan();
        }
        self.wait(DAY, 30 * DAY);
        if self.chance(25) {
            let holiday = self.market();
            self.fly(holiday);
            self.fly(home);
        }
        if self.chance(25) {
            let friend = self.market();
            self.travel(friend, 1_100.0);
            self.rescan();
        }
        if self.chance(25) {
            self.wait(DAY, 300 * DAY);
            self.member(Act::Sale);
            self.rescan();
        }
        if self.chance(10) {
            self.travel(NINGBO, 1_100.0);
            self.own(Act::Destruction);
            // The former owner looks at a photograph of the label.
            self.wait(HOUR, 30 * DAY);
            self.phone(Act::Scan, home.0);
        }
    }

    /// Copies of the label with its code, sold in one market over two months. Half of the buyers scan, and half of
    /// those enter the code.
    fn sell_copies(&mut self, start: i64, copies: i64) {
        self.town = self.market();
        for _ in 0..copies {
            self.now = start + self.below(60 * DAY);
            if self.chance(10) {
                self.member(Act::Sale);
            }
            if self.chance(50) {
                let act = if self.chance(50) { Act::Claim } else { Act::Scan };
                self.phone(act, self.town.0);
            }
        }
    }
}

fn honest(seed: u64) -> (Journey, i64) {
    let mut journey = Journey::new(seed);
    journey.deliver();
    let on_sale = journey.now;
    journey.live();
    (journey, on_sale)
}

#[test]
fn honest_journeys_raise_no_alarm_and_planted_copies_do() {
    for seed in 0..10_000 {
        let seen = honest(seed).0.seen;
        assert!(alarms(true, &seen).is_empty(), "{seed}: {seen:?}");
    }
    let found = [1, 5, 20].map(|copies| {
        let is_found = |seed: &u64| {
            let (mut journey, on_sale) = honest(*seed);
            journey.sell_copies(on_sale, copies);
            !alarms(true, &journey.seen).is_empty()
        };
        (0..1_000).filter(is_found).count()
    });
    println!("of 1,000 labels with 1, 5 and 20 copies, found: {found:?}");
    assert!(found[0] > 100 && found[1] > 500 && found[2] > 950, "{found:?}");
}

#[test]
fn phones_need_more_clashes_than_firms() {
    let has_alarm = |sightings: &[(Source, &str, i64)]| {
        let mut journey = Journey::new(0);
        for (source, zone, after) in sightings {
            journey.see(Act::Scan, *source, zone, [journey.now + after; 2]);
        }
        !alarms(true, &journey.seen).is_empty()
    };
    let china = "Asia/Shanghai";
    let germany = "Europe/Berlin";
    assert!(has_alarm(&[
        (Source::Own, china, 0),
        (Source::Member, germany, 3 * HOUR)
    ]));
    assert!(!has_alarm(&[
        (Source::Own, china, 0),
        (Source::Member, germany, 4 * HOUR)
    ]));
    let on_day = |day: i64| {
        [
            (Source::Page, china, day * DAY),
            (Source::Page, germany, day * DAY + HOUR),
        ]
    };
    assert!(!has_alarm(&[0, 2, 4].map(on_day).concat()));
    assert!(has_alarm(&[0, 2, 4, 6].map(on_day).concat()));
    assert!(has_alarm(&[china, germany, "America/New_York"].map(|zone| (
        Source::Page,
        zone,
        0
    ))));
}
