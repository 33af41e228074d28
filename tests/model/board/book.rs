//! What a forwarder has been told about each container. Every answer follows from that set of facts, so none may depend
//! on their order, their channel or how often they came.

use std::collections::BTreeSet;

/// Days after the one on which the test began, in Hamburg.
pub type Day = i64;

pub struct Vessel {
    pub name: &'static str,
    pub departs: Day,
    pub first_eta: Day,
    /// Nothing is reported of a day that has not come.
    pub arrives: Day,
}

/// A rolled container takes the next one.
pub static VESSELS: [Vessel; 4] = [
    Vessel {
        name: "ALBA 012W",
        departs: -44,
        first_eta: -18,
        arrives: -14,
    },
    Vessel {
        name: "BORA 047W",
        departs: -37,
        first_eta: -11,
        arrives: -9,
    },
    Vessel {
        name: "CORAL 019W",
        departs: -27,
        first_eta: 2,
        arrives: 8,
    },
    Vessel {
        name: "DELTA 112W",
        departs: -20,
        first_eta: 9,
        arrives: 15,
    },
];
pub const CUSTOMERS: [&str; 2] = ["Weber", "Becker"];
pub const DELIVERY_DAY: Day = -2;
pub const DETENTION_DAYS: i64 = 7;
pub const EUROS_A_DAY: i64 = 80;
pub const PACKAGES_EACH: usize = 300;

/// What can happen to a container, in the order of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fact {
    Rolled,
    Departed,
    Arrived,
    Discharged,
    Held,
    Released,
    GateOut,
    BackLaden,
    SecondGateOut,
    /// At an inland destination.
    Unloaded,
    Delivered,
    Returned,
    EmptyReturned,
}

/// The one that is furthest behind comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    Rolled,
    Booked,
    InTransit,
    Arrived,
    BackLaden,
    Discharged,
    PickedUp,
    AtDestination,
    Returned,
    Delivered,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Service {
    ToPort,
    /// To Munich, by a job that names no port.
    Inland,
    /// It shares its container with another job.
    Groupage,
}

#[derive(Clone)]
pub struct Job {
    pub number: String,
    pub customer: &'static str,
    pub reference: String,
    pub free_days: i64,
    pub agreed: Option<Day>,
    /// At some time, all its containers were known to have arrived.
    pub was_complete: bool,
}

#[derive(Clone)]
pub struct Container {
    pub number: &'static str,
    pub job: usize,
    /// Its job in the job sheet, which knows of no split.
    pub listed_job: usize,
    pub booked_vessel: usize,
    pub service: Service,
    /// All that happens to it.
    pub story: Vec<Fact>,
    pub known: BTreeSet<Fact>,
    pub eta: Day,
    /// The first ETA, or a later one that the clerk has accepted.
    pub accepted_eta: Day,
}

/// A free period: its last day, and the days charged if they are known.
pub struct Period {
    pub last: Day,
    pub charged: Option<i64>,
}

impl Container {
    pub fn knows(&self, fact: Fact) -> bool {
        self.known.contains(&fact)
    }

    pub fn vessel(&self) -> usize {
        self.booked_vessel + usize::from(self.knows(Fact::Rolled))
    }

    pub fn hides_rollover(&self) -> bool {
        self.story.contains(&Fact::Rolled) && !self.knows(Fact::Rolled)
    }

    pub fn day_of(&self, fact: Fact) -> Day {
        let vessel = &VESSELS[self.vessel()];
        match fact {
            Fact::Rolled => VESSELS[self.booked_vessel].departs + 1,
            Fact::Departed => vessel.departs,
            Fact::Delivered => DELIVERY_DAY.max(vessel.arrives),
            Fact::EmptyReturned if self.service == Service::Groupage => vessel.arrives + 3,
            Fact::Returned | Fact::EmptyReturned => self.day_of(Fact::Delivered) + 1,
            // One a day, from the arrival on.
            _ => vessel.arrives + fact as i64 - Fact::Arrived as i64,
        }
    }

    fn first_known(&self, facts: &[Fact]) -> Option<Day> {
        facts
            .iter()
            .find(|fact| self.knows(**fact))
            .map(|fact| self.day_of(*fact))
    }

    pub fn status(&self) -> Status {
        let latest = self.known.iter().rev().find_map(|fact| match fact {
            Fact::Rolled => Some(Status::Rolled),
            Fact::Departed => Some(Status::InTransit),
            Fact::Arrived => Some(Status::Arrived),
            Fact::Discharged => Some(Status::Discharged),
            Fact::Held | Fact::Released | Fact::EmptyReturned => None,
            Fact::GateOut | Fact::SecondGateOut => Some(Status::PickedUp),
            Fact::BackLaden if self.knows(Fact::EmptyReturned) => Some(Status::Discharged),
            Fact::BackLaden => self.knows(Fact::GateOut).then_some(Status::BackLaden),
            Fact::Unloaded => Some(Status::AtDestination),
            Fact::Delivered => Some(Status::Delivered),
            Fact::Returned => Some(Status::Returned),
        });
        latest.unwrap_or(Status::Booked)
    }

    pub fn is_open(&self) -> bool {
        self.status() < Status::Returned
    }

    pub fn is_at_end(&self) -> bool {
        match self.service {
            Service::Inland => self.status() >= Status::AtDestination,
            _ => self.status() >= Status::Arrived,
        }
    }

    /// Whether a report dates its arrival at the destination.
    pub fn has_arrival(&self) -> bool {
        let proofs: &[Fact] = match self.service {
            Service::Inland => &[Fact::Unloaded, Fact::Delivered],
            _ => &[Fact::Arrived, Fact::Discharged, Fact::Delivered],
        };
        self.first_known(proofs).is_some()
    }

    /// The consolidator answers for a shared container.
    fn has_free_time(&self) -> bool {
        self.service != Service::Groupage
    }

    pub fn is_in_terminal(&self) -> bool {
        self.status() < Status::PickedUp && !self.knows(Fact::EmptyReturned)
    }

    pub fn is_held(&self) -> bool {
        self.knows(Fact::Held) && !self.knows(Fact::Released)
    }

    pub fn open_eta(&self) -> Option<Day> {
        (!self.is_at_end()).then_some(self.eta)
    }

    pub fn slip(&self) -> Option<i64> {
        Some(self.open_eta()? - VESSELS[self.booked_vessel].first_eta).filter(|days| *days > 0)
    }

    pub fn slip_alerts(&self) -> bool {
        self.open_eta().is_some_and(|eta| eta >= self.accepted_eta + 2)
    }

    pub fn is_late(&self, job: &Job, today: Day) -> bool {
        match job.agreed {
            Some(agreed) => agreed < today && self.is_open(),
            None => self.open_eta().is_some_and(|eta| eta < today),
        }
    }

    /// A pick-up that came back does not count.
    fn gate_out(&self) -> Option<Day> {
        if self.knows(Fact::BackLaden) {
            self.first_known(&[Fact::SecondGateOut])
        } else {
            self.first_known(&[Fact::GateOut, Fact::SecondGateOut])
        }
    }

    pub fn demurrage(&self, job: &Job, today: Day) -> Option<Period> {
        let first = self
            .first_known(&[Fact::Discharged, Fact::Arrived])
            .or(self.open_eta())
            .filter(|_| self.has_free_time())?;
        let last = first + job.free_days - 1;
        let delivered_in_time = self.first_known(&[Fact::Delivered]).filter(|day| *day <= last);
        let until = match self.status() {
            Status::Arrived | Status::BackLaden | Status::Discharged if self.is_in_terminal() => Some(today),
            _ => self.gate_out().or(delivered_in_time),
        };
        Some(Period {
            last,
            charged: until.map(|until| (until - last).max(0)),
        })
    }

    pub fn detention(&self, today: Day) -> Option<Period> {
        let first = self.gate_out().or(self.first_known(&[Fact::Delivered]));
        let last = first.filter(|_| self.has_free_time())? + DETENTION_DAYS - 1;
        let until = self.first_known(&[Fact::EmptyReturned]).unwrap_or(today);
        Some(Period {
            last,
            charged: Some((until - last).max(0)),
        })
    }

    pub fn free_time_alert(&self, job: &Job, today: Day) -> Option<&'static str> {
        match self.status() {
            _ if self.knows(Fact::EmptyReturned) => None,
            _ if !self.is_in_terminal() && self.detention(today)?.last < today => Some("detention"),
            _ if !self.is_in_terminal() => Some("empty-to-return"),
            status => match self.demurrage(job, today)?.last - today {
                0..=6 => Some("last-free-day"),
                ..0 if status >= Status::Arrived => Some("demurrage"),
                -14..0 => Some("discharge-unknown"),
                _ => None,
            },
        }
    }
}

#[derive(Clone, Default)]
pub struct Book {
    pub jobs: Vec<Job>,
    pub containers: Vec<Container>,
    /// How many status sheets have come.
    pub sheets: usize,
}

impl Book {
    pub fn of_job(&self, job: usize) -> impl Iterator<Item = &Container> + Clone {
        self.containers.iter().filter(move |container| container.job == job)
    }

    /// A job is listed under its booked vessel while any container stays on that.
    pub fn vessel_of(&self, job: usize) -> usize {
        self.of_job(job).map(Container::vessel).min().unwrap()
    }

    pub fn aboard(&self, job: usize) -> impl Iterator<Item = &Container> + Clone {
        let vessel = self.vessel_of(job);
        self.of_job(job).filter(move |container| container.vessel() == vessel)
    }

    pub fn can_deliver(&self, job: usize) -> bool {
        self.of_job(job).all(|container| {
            container.is_at_end()
                && !matches!(container.status(), Status::BackLaden | Status::Returned)
                && !container.is_held()
        })
    }
}
