//! The steps of a forwarder's clerk, and what each adds to the book.

use super::book::{Book, Container, Day, Fact, Job, Status, VESSELS};

/// Containers and jobs are named by their positions in the book.
#[derive(Clone, Debug)]
pub enum Step {
    /// A carrier's sheet, whose rows are written in the reverse order.
    Sheet(Vec<(usize, Fact)>),
    OldSheet(usize),
    Typed(usize, Fact),
    Eta {
        containers: Vec<usize>,
        day: Day,
        is_typed: bool,
    },
    AcceptSlip(usize),
    BulkDeparture(Vec<usize>),
    BulkArrival(Vec<usize>),
    /// A bulk departure or arrival of the vessel to which this container alone was rolled.
    BulkNextVessel(usize, Fact),
    /// The carrier reports the arrival of the vessel that this job's only container has missed.
    BulkMissedVessel(usize),
    BulkEta(Vec<usize>, Day),
    BulkDelivery(Vec<usize>),
    Split(usize),
    /// The first day's job sheet, in which this job has a new reference.
    JobSheet(usize),
}

impl Container {
    fn learn(&mut self, fact: Fact) {
        if fact == Fact::Rolled && !self.knows(fact) {
            // What was entered for the whole job was not true of this container.
            self.known.clear();
            self.eta = VESSELS[self.booked_vessel + 1].first_eta;
        }
        self.known.insert(fact);
    }
}

impl Book {
    pub fn apply(&mut self, step: &Step) {
        match step {
            Step::Sheet(rows) => {
                self.sheets += 1;
                for (at, fact) in rows {
                    let number = self.containers[*at].number;
                    let named = self.containers.iter_mut().filter(|other| other.number == number);
                    named.for_each(|container| container.learn(*fact));
                }
            }
            Step::OldSheet(_) | Step::BulkMissedVessel(_) => {}
            Step::Typed(container, fact) | Step::BulkNextVessel(container, fact) => {
                self.containers[*container].learn(*fact)
            }
            Step::Eta {
                containers,
                day,
                is_typed,
            } => {
                self.sheets += usize::from(!is_typed);
                for container in containers {
                    self.containers[*container].eta = *day;
                }
            }
            Step::AcceptSlip(job) => self.change_all(*job, |container| container.accepted_eta = container.eta),
            Step::BulkDeparture(jobs) => self.change_aboard(jobs, |container| container.learn(Fact::Departed)),
            Step::BulkArrival(jobs) => {
                let mut sailed = jobs.clone();
                sailed.retain(|job| {
                    self.aboard(*job)
                        .any(|container| container.status() >= Status::InTransit)
                });
                self.change_aboard(&sailed, |container| container.learn(Fact::Arrived));
            }
            Step::BulkEta(jobs, day) => self.change_aboard(jobs, |container| container.eta = *day),
            Step::BulkDelivery(jobs) => {
                for job in jobs {
                    if self.can_deliver(*job) {
                        self.change_all(*job, |container| container.learn(Fact::Delivered));
                    }
                }
            }
            Step::Split(container) => {
                let whole = self.jobs[self.containers[*container].job].clone();
                let number = format!("N{}", self.jobs.len());
                self.containers[*container].job = self.jobs.len();
                self.jobs.push(Job { number, ..whole });
            }
            Step::JobSheet(job) => self.jobs[*job].reference.push('A'),
        }
        self.arrive_together();
        for job in 0..self.jobs.len() {
            let is_complete = self.of_job(job).all(Container::has_arrival);
            self.jobs[job].was_complete |= is_complete;
        }
    }

    fn change_all(&mut self, job: usize, change: impl Fn(&mut Container)) {
        self.containers
            .iter_mut()
            .filter(|container| container.job == job)
            .for_each(change);
    }

    fn change_aboard(&mut self, jobs: &[usize], change: impl Fn(&mut Container)) {
        for job in jobs {
            let vessel = self.vessel_of(*job);
            self.change_all(*job, |container| {
                if container.vessel() == vessel {
                    change(container);
                }
            });
        }
    }

    /// A vessel brings all of a job that has sailed on it.
    fn arrive_together(&mut self) {
        let arrived = self
            .containers
            .iter()
            .filter(|container| container.knows(Fact::Arrived));
        let arrived = Vec::from_iter(arrived.map(|container| (container.job, container.vessel())));
        for container in &mut self.containers {
            if container.knows(Fact::Departed) && arrived.contains(&(container.job, container.vessel())) {
                container.learn(Fact::Arrived);
            }
        }
    }
}
