//! Takes a forwarder's steps with the window's calls.

use super::book::{
    Book, Container, DELIVERY_DAY, DETENTION_DAYS, Day, EUROS_A_DAY, Fact, PACKAGES_EACH, Service, VESSELS,
};
use super::days::{date, end_of};
use super::steps::Step;
use crate::answers::same;
use crate::office::{Office, Outcome, items};
use serde_json::{Value, json};

pub struct Clerk {
    pub office: Office,
    /// The status sheets so far.
    sheets: Vec<String>,
}

/// The kind in the form, and the carrier's words.
fn wording(container: &Container, fact: Fact) -> (&'static str, &'static str) {
    match fact {
        Fact::Rolled => ("rolled", "Rolled"),
        Fact::Departed => ("departed", "Departed"),
        Fact::Arrived => ("arrived", "Arrived"),
        Fact::Discharged => ("discharged", "Discharged"),
        Fact::Held => ("held", "Customs hold"),
        Fact::Released => ("released", "Customs released"),
        Fact::GateOut if container.service == Service::Inland => ("gate-out", "Loaded on rail"),
        Fact::GateOut | Fact::SecondGateOut => ("gate-out", "Gate out"),
        Fact::BackLaden => ("gate-in", "Gate in full"),
        Fact::Unloaded => ("discharged", "Unloaded"),
        Fact::Delivered => ("delivered", "Delivered"),
        Fact::Returned => ("returned", "Returned to sender"),
        Fact::EmptyReturned => ("empty-returned", "Empty returned"),
    }
}

pub fn destination(container: &Container) -> &'static str {
    if container.service == Service::Inland {
        "Munich"
    } else {
        "Hamburg"
    }
}

fn place(container: &Container, fact: Fact) -> &'static str {
    match fact {
        Fact::Rolled | Fact::Departed => "Yantian",
        Fact::Unloaded | Fact::Delivered | Fact::Returned => destination(container),
        _ => "Hamburg",
    }
}

fn vessel(container: &Container, fact: Fact) -> Option<&'static str> {
    (fact <= Fact::Discharged).then(|| VESSELS[container.vessel()].name)
}

/// Everything happens at an hour at which both ports have the same day.
fn time(day: Day) -> String {
    format!("{}T09:00:00+00:00", date(day))
}

fn event_time(day: Day) -> Value {
    json!({ "time": format!("{}T09:00:00.000Z", date(day)), "zone": "+00:00" })
}

fn eta_row(container: &Container, day: Day) -> String {
    format!(
        "{},ETA,{},{},{}\n",
        container.number,
        destination(container),
        date(day),
        VESSELS[container.vessel()].name
    )
}

/// Until its departure is read, the container seems to have been left behind by those that have sailed.
fn gate_in_row(container: &Container) -> String {
    let day = VESSELS[container.booked_vessel].departs - 1;
    format!("{},Gate in,Yantian,{},\n", container.number, time(day))
}

fn status_rows(container: &Container, fact: Fact) -> String {
    let row = [
        container.number,
        wording(container, fact).1,
        place(container, fact),
        &time(container.day_of(fact)),
        vessel(container, fact).unwrap_or_default(),
    ]
    .join(",");
    let eta = (fact == Fact::Rolled).then(|| eta_row(container, container.eta));
    let gate_in = (fact == Fact::Departed).then(|| gate_in_row(container));
    format!("{}{row}\n{}", gate_in.unwrap_or_default(), eta.unwrap_or_default())
}

fn job_sheet(book: &Book) -> String {
    let header = "Job No,PO No,Consignee,Container,Vessel,ETD,ETA,Delivery date,Free days,Demurrage rate,Pkgs,Mode,Shipper,POL,POD,Goods,HBL";
    let rows = book.containers.iter().map(|container| {
        let job = &book.jobs[container.listed_job];
        let vessel = &VESSELS[container.booked_vessel];
        let names = [
            job.number.as_str(),
            job.reference.as_str(),
            job.customer,
            container.number,
            vessel.name,
        ]
        .join(",");
        let dates = [
            date(vessel.departs),
            date(vessel.first_eta),
            job.agreed.map(date).unwrap_or_default(),
        ]
        .join(",");
        let terms = format!("{}+{DETENTION_DAYS},EUR {EUROS_A_DAY}", job.free_days);
        let bill = format!("QDH{}", container.listed_job);
        let load = if container.service == Service::Groupage {
            "LCL"
        } else {
            "FCL"
        };
        let end = destination(container);
        format!("{names},{dates},{terms},{PACKAGES_EACH},{load},Lux,Yantian,{end},Lamps,{bill}")
    });
    format!("{header}\n{}\n", Vec::from_iter(rows).join("\n"))
}

impl Clerk {
    pub fn new(book: &Book) -> Outcome<Self> {
        let clerk = Self {
            office: Office::named("Forwarder"),
            sheets: Vec::new(),
        };
        clerk.import_jobs(book, book.jobs.len())?;
        clerk.offer_jobs_again(book)?;
        Ok(clerk)
    }

    /// `book` already has the step.
    pub fn take(&mut self, step: &Step, book: &Book) -> Outcome {
        let vessel_of = |jobs: &[usize]| &VESSELS[book.vessel_of(jobs[0])];
        match step {
            Step::Sheet(rows) => self.import_statuses(
                rows.iter()
                    .rev()
                    .map(|(at, fact)| status_rows(&book.containers[*at], *fact)),
            ),
            // An outdated ETA may be left to a person, but must change nothing.
            Step::OldSheet(sheet) => self.import("events", &self.sheets[*sheet]).map(drop),
            Step::Typed(at, fact) => {
                let container = &book.containers[*at];
                let entry = json!({
                    "containers": [container.number], "kind": wording(container, *fact).0,
                    "place": place(container, *fact),
                    "time": time(container.day_of(*fact)), "conveyance": vessel(container, *fact),
                    "eta": (*fact == Fact::Rolled).then(|| date(container.eta)),
                });
                self.enter(container.job, &entry)
            }
            Step::Eta {
                containers,
                day,
                is_typed: true,
            } => self.type_eta(book, containers, *day),
            Step::Eta { containers, day, .. } => {
                self.import_statuses(containers.iter().map(|at| eta_row(&book.containers[*at], *day)))
            }
            Step::AcceptSlip(job) => {
                let request =
                    json!({ "call": "eta-slip-settle", "shipment": self.shipment(*job), "is_mistake": false });
                self.office.call(request).map(drop)
            }
            Step::BulkDeparture(jobs) => self.bulk(
                jobs,
                &json!({ "depart": { "at": event_time(vessel_of(jobs).departs) } }),
            ),
            Step::BulkArrival(jobs) => self.bulk(
                jobs,
                &json!({ "arrive": { "at": event_time(vessel_of(jobs).arrives), "at_next_stop": true } }),
            ),
            Step::BulkNextVessel(at, fact) => self.move_vessel_of(&book.containers[*at], *fact),
            Step::BulkMissedVessel(job) => {
                let missed = &VESSELS[book.vessel_of(*job) - 1];
                let arrival =
                    json!({ "at": event_time(missed.arrives.min(-1)), "at_next_stop": true, "reported": true });
                self.bulk(&[*job], &json!({ "arrive": arrival }))
            }
            Step::BulkEta(jobs, day) => self.bulk(jobs, &json!({ "edit": { "eta": end_of(*day) } })),
            Step::BulkDelivery(jobs) => self.bulk(jobs, &json!({ "deliver": { "at": event_time(DELIVERY_DAY) } })),
            Step::Split(at) => {
                let container = &book.containers[*at];
                let number = &book.jobs[container.job].number;
                let input = json!({ "number": number, "containers": [container.number], "packages": PACKAGES_EACH });
                let request =
                    json!({ "call": "review-split", "shipment": self.shipment(container.listed_job), "input": input });
                self.office.sign(request).map(drop)
            }
            Step::JobSheet(_) => self.import_jobs(book, 1),
        }
    }

    pub fn shipment(&self, job: usize) -> String {
        self.office.subject("shipment", job)
    }

    fn enter(&self, job: usize, entry: &Value) -> Outcome {
        self.office
            .sign(json!({ "call": "review-status", "shipment": self.shipment(job), "entry": entry }))
            .map(drop)
    }

    /// A container that was rolled alone gets the ETA of its new vessel, by a bulk action.
    fn type_eta(&self, book: &Book, containers: &[usize], day: Day) -> Outcome {
        let first = &book.containers[containers[0]];
        let beside = book
            .containers
            .iter()
            .filter(|other| other.job == first.job && other.vessel() == first.vessel());
        if containers.len() == 1 && beside.count() == 1 && first.vessel() != book.vessel_of(first.job) {
            let edit = json!({ "eta": end_of(day), "rolled_onto": VESSELS[first.vessel()].name });
            return self.bulk(&[first.job], &json!({ "edit": edit }));
        }
        let numbers = Vec::from_iter(containers.iter().map(|at| book.containers[*at].number));
        self.enter(first.job, &json!({ "containers": numbers, "eta": date(day) }))
    }

    fn move_vessel_of(&self, container: &Container, fact: Fact) -> Outcome {
        let action = if fact == Fact::Departed { "depart" } else { "arrive" };
        let movement = json!({ "at": event_time(container.day_of(fact)), "conveyance": vessel(container, fact),
            "at_next_stop": fact != Fact::Departed });
        self.bulk(&[container.job], &json!({ action: movement }))
    }

    fn bulk(&self, jobs: &[usize], action: &Value) -> Outcome {
        let shipments = Vec::from_iter(jobs.iter().map(|job| self.shipment(*job)));
        let result = self
            .office
            .call(json!({ "call": "bulk-sign", "input": { "shipments": shipments, "action": action } }))?;
        for line in items(&result["passed_over"]) {
            println!("    passes over {}: {}", line["number"], line["passed_over"]["code"]);
        }
        Ok(())
    }

    /// Returns the preview and the final report.
    fn import(&self, kind: &str, sheet: &str) -> Outcome<(Value, Value)> {
        let answers = json!({ "status:returned to sender": "returned" });
        let options = json!({ "language": "en", "answers": answers });
        self.office.import(kind, sheet, &options)
    }

    fn import_statuses(&mut self, rows: impl Iterator<Item = String>) -> Outcome {
        let sheet = format!("Container,Status,Location,Date,Vessel\n{}", String::from_iter(rows));
        let (_, report) = self.import("events", &sheet)?;
        self.sheets.push(sheet);
        same("refused statuses", report["refused"].to_string(), "[]".to_owned())
    }

    /// A colleague previews the same jobs under other numbers, is warned of each, and leaves them out.
    fn offer_jobs_again(&self, book: &Book) -> Outcome {
        let sheet = job_sheet(book).replace("\nN", "\nCOPY");
        let preview = self.office.call(json!({
            "call": "import-preview", "name": "copy.csv", "as": "shipments", "mapping": null,
            "file": base::convert::encode_base64(sheet.as_bytes()),
        }))?;
        let warnings = items(&preview["report"]["doubtful"]).filter(|warning| warning["code"] == "import.job-repeated");
        same("jobs under a second number", warnings.count(), book.jobs.len())?;
        let mut answers = json!({});
        for job in &book.jobs {
            answers[job.number.replace('N', "repeated-job:COPY")] = json!("skip");
        }
        let preview = self.office.call(json!({
            "call": "import-preview", "name": "copy.csv", "as": "shipments", "mapping": null,
            "file": base::convert::encode_base64(sheet.as_bytes()), "options": { "answers": answers },
        }))?;
        same(
            "repeated jobs to import",
            preview["report"]["accepted"].clone(),
            json!(0),
        )
    }

    /// The sheet has other numbers for the same jobs, whose rows are to update them.
    pub fn import_renumbered(&self, book: &Book) -> Outcome {
        let mut answers = json!({});
        for job in &book.jobs {
            answers[job.number.replace('N', "repeated-job:NEW")] = json!("update");
        }
        let options = json!({ "language": "en", "answers": answers });
        self.office
            .import("shipments", &job_sheet(book).replace("\nN", "\nNEW"), &options)
            .map(drop)
    }

    fn import_jobs(&self, book: &Book, changed: usize) -> Outcome {
        let (preview, report) = self.import("shipments", &job_sheet(book))?;
        let outcome = json!([report["accepted"], preview["values"]["conflicts"]]);
        same(format!("jobs and conflicts of {report}"), outcome, json!([changed, 0]))
    }
}
