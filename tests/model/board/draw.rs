//! Draws a forwarder's jobs, and the steps that may come next.

use super::book::{Book, CUSTOMERS, Container, Fact, Job, Service, Status, VESSELS};
use super::steps::Step;
use crate::dice::{Choice, Dice};
use std::collections::BTreeSet;

/// The vessel, service and containers of each job.
const JOBS: [(usize, Service, &[&str]); 7] = [
    (0, Service::ToPort, &["CSNU6101003", "CSNU6101019", "CSNU6101024"]),
    (0, Service::ToPort, &["TGHU4810373", "TGHU4810748"]),
    (0, Service::ToPort, &["TGHU4811111"]),
    (2, Service::ToPort, &["TGHU4811488", "CSNU7022146"]),
    (0, Service::Inland, &["TSTU1000019"]),
    (0, Service::Groupage, &["TSTU1000024"]),
    (0, Service::Groupage, &["TSTU1000024"]),
];

fn story(dice: &mut Dice, service: Service, is_rolled: bool) -> Vec<Fact> {
    let mut facts = vec![Fact::Departed, Fact::Discharged, Fact::EmptyReturned];
    let is_refused = dice.below(4) == Some(3);
    facts.push(if is_refused { Fact::Returned } else { Fact::Delivered });
    match service {
        Service::Groupage => facts.push(Fact::Arrived),
        Service::Inland => facts.extend([Fact::GateOut, Fact::Unloaded]),
        Service::ToPort => {
            facts.extend([Fact::Arrived, Fact::GateOut]);
            facts.extend(is_rolled.then_some(Fact::Rolled));
            if dice.below(2) == Some(0) {
                facts.extend([Fact::Held, Fact::Released]);
            }
            if dice.below(2) == Some(0) {
                facts.extend([Fact::BackLaden, Fact::SecondGateOut]);
            }
        }
    }
    facts.sort();
    facts
}

pub fn jobs(choices: &[Choice]) -> Book {
    let mut book = Book::default();
    for (job, ((vessel, service, numbers), choice)) in JOBS.into_iter().zip(choices.iter().rev()).enumerate() {
        let mut dice = Dice::new(*choice);
        let eta = VESSELS[vessel].first_eta;
        book.jobs.push(Job {
            number: format!("N{job}"),
            customer: CUSTOMERS[job % CUSTOMERS.len()],
            reference: format!("PO7{job}"),
            free_days: dice.among(&[3, 9, 16]).unwrap(),
            agreed: (dice.below(3) == Some(0)).then_some(eta + 10),
            was_complete: false,
        });
        let rolled = dice.below(3);
        for (position, number) in numbers.iter().copied().enumerate() {
            book.containers.push(Container {
                number,
                job,
                listed_job: job,
                booked_vessel: vessel,
                service,
                story: story(&mut dice, service, rolled == Some(position)),
                known: BTreeSet::new(),
                eta,
                accepted_eta: eta,
            });
        }
    }
    book
}

/// Leaves out the orders of reports that only a person could make sense of.
fn can_report(container: &Container, fact: Fact) -> bool {
    let awaits_release = container.story.contains(&Fact::Held) && !container.knows(Fact::Released);
    let is_clear = match fact {
        Fact::Rolled => true,
        _ if container.hides_rollover() => false,
        Fact::Held | Fact::Released => container.is_at_end() && container.is_open(),
        _ if fact > Fact::Released && awaits_release => false,
        Fact::Unloaded => container.knows(Fact::GateOut),
        _ if fact > Fact::Discharged && container.service == Service::Inland => container.knows(Fact::Discharged),
        Fact::SecondGateOut => container.knows(Fact::BackLaden) || !container.knows(Fact::GateOut),
        Fact::BackLaden => container.knows(Fact::Discharged),
        _ => true,
    };
    is_clear && container.day_of(fact) < 0
}

/// Mostly a container's next fact; otherwise any, which may come early, late or again.
fn report(book: &Book, dice: &mut Dice) -> Option<(usize, Fact)> {
    let position = dice.below(book.containers.len())?;
    let container = &book.containers[position];
    let mut facts = container.story.clone();
    facts.retain(|fact| can_report(container, *fact));
    let next = facts.iter().find(|fact| !container.knows(**fact));
    let fact = facts.get(dice.below(3 * facts.len())?).or(next)?;
    Some((position, *fact))
}

fn sheet(book: &Book, dice: &mut Dice) -> Option<Step> {
    let mut book = book.clone();
    let mut rows = Vec::new();
    for _ in 0..5 {
        // The line knows nothing of the consignees of a shared container.
        let is_known_to_line = |(at, fact): &(usize, Fact)| {
            book.containers[*at].service != Service::Groupage || !matches!(fact, Fact::Delivered | Fact::Returned)
        };
        if let Some((container, fact)) = report(&book, dice).filter(is_known_to_line) {
            book.apply(&Step::Typed(container, fact));
            rows.push((container, fact));
        }
    }
    (!rows.is_empty()).then_some(Step::Sheet(rows))
}

fn typed(book: &Book, dice: &mut Dice) -> Option<Step> {
    let (container, fact) = report(book, dice)?;
    (!book.containers[container].knows(fact)).then_some(Step::Typed(container, fact))
}

/// For all of a job on one vessel. Only a person gives one container an ETA of its own.
fn eta(book: &Book, dice: &mut Dice) -> Option<Step> {
    let all = &book.containers;
    let first = dice.such(all.len(), |at| all[at].open_eta().is_some())?;
    let ticks_all = dice.below(3)? > 0;
    let delay = dice.among(&[1, 3, 12])?;
    let is_typed = match all[first].service {
        Service::ToPort => dice.below(2)? == 0,
        service => service == Service::Groupage,
    };
    let is_of_all = ticks_all || !is_typed;
    let travels_along = |other: &Container| {
        other.job == all[first].job && other.vessel() == all[first].vessel() && other.open_eta().is_some()
    };
    let containers =
        Vec::from_iter((0..all.len()).filter(|at| *at == first || (is_of_all && travels_along(&all[*at]))));
    let day = containers.iter().map(|at| all[*at].eta).max()? + delay;
    Some(Step::Eta {
        containers,
        day,
        is_typed,
    })
}

/// The fitting jobs of one vessel.
fn of_a_vessel(book: &Book, dice: &mut Dice, fits: impl Fn(usize) -> bool) -> Option<Vec<usize>> {
    let vessel = book.vessel_of(dice.such(book.jobs.len(), &fits)?);
    Some(
        (0..book.jobs.len())
            .filter(|job| fits(*job) && book.vessel_of(*job) == vessel)
            .collect(),
    )
}

fn bulk_departure(book: &Book, dice: &mut Dice) -> Option<Step> {
    let waits = |job| book.aboard(job).any(|container| container.status() < Status::InTransit);
    of_a_vessel(book, dice, waits).map(Step::BulkDeparture)
}

fn bulk_arrival(book: &Book, dice: &mut Dice) -> Option<Step> {
    let is_due = |job| {
        let mut aboard = book.aboard(job);
        VESSELS[book.vessel_of(job)].arrives < 0
            && aboard.any(|container| {
                container.service != Service::Inland && container.open_eta().is_some() && !container.hides_rollover()
            })
    };
    of_a_vessel(book, dice, is_due).map(Step::BulkArrival)
}

fn bulk_next_vessel(book: &Book, dice: &mut Dice) -> Option<Step> {
    let all = &book.containers;
    let at = dice.such(all.len(), |at| all[at].vessel() != book.vessel_of(all[at].job))?;
    let fact = match all[at].status() {
        Status::Rolled => Fact::Departed,
        Status::InTransit => Fact::Arrived,
        _ => return None,
    };
    can_report(&all[at], fact).then_some(Step::BulkNextVessel(at, fact))
}

fn bulk_missed_vessel(book: &Book, dice: &mut Dice) -> Option<Step> {
    let is_left_behind = |job| book.of_job(job).all(|container| container.status() == Status::Rolled);
    dice.such(book.jobs.len(), is_left_behind).map(Step::BulkMissedVessel)
}

fn bulk_eta(book: &Book, dice: &mut Dice) -> Option<Step> {
    let jobs = of_a_vessel(book, dice, |job| {
        book.of_job(job).all(|container| container.open_eta().is_some())
    })?;
    let latest = jobs
        .iter()
        .flat_map(|job| book.aboard(*job))
        .map(|container| container.eta)
        .max()?;
    Some(Step::BulkEta(jobs, latest + dice.among(&[0, 2, 5])?))
}

/// The clerk ticks the jobs whether or not they can be delivered.
fn bulk_delivery(book: &Book, dice: &mut Dice) -> Option<Step> {
    let is_ticked = |job| !book.of_job(job).any(Container::hides_rollover) && book.of_job(job).any(Container::is_open);
    of_a_vessel(book, dice, is_ticked).map(Step::BulkDelivery)
}

fn split(book: &Book, dice: &mut Dice) -> Option<Step> {
    let is_in_trouble = |at: usize| {
        let container = &book.containers[at];
        (container.knows(Fact::Rolled) || container.is_held() || container.status() == Status::BackLaden)
            && container.is_open()
            && book.of_job(container.job).count() > 1
            && !book.of_job(container.job).any(Container::hides_rollover)
    };
    dice.such(book.containers.len(), is_in_trouble).map(Step::Split)
}

fn accept_slip(book: &Book, dice: &mut Dice) -> Option<Step> {
    dice.such(book.jobs.len(), |job| book.of_job(job).any(Container::slip_alerts))
        .map(Step::AcceptSlip)
}

fn job_sheet(book: &Book, dice: &mut Dice) -> Option<Step> {
    let is_open = |job| book.of_job(job).any(Container::is_open);
    dice.such(JOBS.len(), is_open).map(Step::JobSheet)
}

fn old_sheet(book: &Book, dice: &mut Dice) -> Option<Step> {
    dice.below(book.sheets).map(Step::OldSheet)
}

pub fn choose(book: &Book, choice: Choice) -> Option<Step> {
    type Draw = fn(&Book, &mut Dice) -> Option<Step>;
    let draws: [(usize, Draw); 13] = [
        (9, sheet),
        (7, typed),
        (3, eta),
        (4, bulk_departure),
        (3, bulk_arrival),
        (2, bulk_next_vessel),
        (1, bulk_missed_vessel),
        (2, bulk_eta),
        (2, bulk_delivery),
        (1, split),
        (1, accept_slip),
        (2, job_sheet),
        (2, old_sheet),
    ];
    let mut dice = Dice::new(choice);
    let draw = dice.weighted(&draws)?;
    draw(book, &mut dice)
}
