//! Tests that no route of a validator and no call of the application gives an outsider anything of two other firms'
//! trade, and that the validators hold none of its private values.
//!
//! The outsiders are a competing member, a suspended member, the holder of an invitation and a revoked device. The same
//! requests by a party to the trade are the control.

mod calls;
mod intrusions;
pub mod lane;
pub mod marks;
mod routes;
mod target;
pub mod trade;

use lane::{Lane, VALIDATORS, profile};
use ledger::{Party, Subject};
use marks::{BUYER_ADDRESS, BUYER_CONTACT, BUYER_NAME, CREDIT_REPORT, ENVELOPE, Marks, ORDER_NUMBER, PHONE};
use node::transport::Path;
use node::{Clock as _, SystemClock};
use routes::{Asker, Finding, Survey};
use sealroad_tests::desktop::Desktop;
use sealroad_tests::peer_client::random_key;
use serde_json::json;
use std::collections::BTreeSet;
use target::Target;
use trade::{CONTAINER, Firms, Trade};

/// A finished trade, and what is asked about it.
struct Case {
    lane: Lane,
    trade: Trade,
    targets: Vec<Target>,
    /// What the trade's records say.
    contents: Marks,
    /// The same, and the ids of its subjects.
    everything: Marks,
    /// The same, and envelopes.
    on_routes: Marks,
}

impl Case {
    fn new(lane: Lane, trade: Trade) -> Self {
        // Parties come first, because credit reports are attested only at a recent height and a survey may take minutes.
        let parties = [trade.seller, trade.buyer, trade.carrier, trade.lender];
        let mut targets = Vec::from(parties.map(Target::Party));
        targets.push(Target::Any);
        targets.extend(trade.subjects().into_iter().map(Target::Subject));
        targets.extend(trade.records.iter().map(|(_, id)| Target::Record(*id)));
        targets.extend(lane.stored_files().into_iter().map(Target::Record));
        let mut published = vec![trade.published("product"), trade.published("listing")];
        published.extend(parties.iter().map(Subject::party));
        published.push(Subject::code("container", CONTAINER).unwrap());
        targets.extend(published.into_iter().map(Target::Published));
        let mut contents = [
            marks::private_values(),
            marks::ledger_values(),
            vec![CREDIT_REPORT.to_owned()],
        ]
        .concat();
        contents.extend(trade.records.iter().map(|(_, id)| id.to_string()));
        let ids = trade
            .subjects()
            .into_iter()
            .map(|subject| marks::telling_part(&subject));
        let everything: Vec<String> = ids.chain(contents.clone()).collect();
        Self {
            on_routes: Marks::new(everything.iter().cloned().chain([ENVELOPE.to_owned()])),
            everything: Marks::new(everything),
            contents: Marks::new(contents),
            lane,
            trade,
            targets,
        }
    }

    fn ask_routes(&self, asker: &Asker, targets: &[Target]) -> Vec<Finding> {
        println!("{} {} asks the routes", SystemClock.now(), asker.name);
        let invitation = &self.lane.invitation;
        let height = self.lane.height();
        in_parallel(&invitation.seats, |validator| {
            let survey = Survey {
                asker,
                network: invitation.genesis.network(),
                validator,
                height,
                audiences: &[self.trade.seller, self.trade.buyer],
            };
            survey.run(targets, &self.on_routes)
        })
    }

    /// The control: the parties' own requests bring every subject and record, on every route that serves them.
    fn assert_parties_are_served(&self, seller: &Asker, buyer: &Asker) {
        let mut findings = self.ask_routes(seller, &self.targets);
        let credit_file = Target::Subject(Subject::owned("credit", &buyer.party, "self").unwrap());
        let quotation = Target::Record(self.trade.record("marketplace.quoted"));
        findings.extend(self.ask_routes(buyer, &[Target::Any, quotation, credit_file]));
        // A tracking number's subject lists other firms' claims, so that nobody is served it.
        let is_code = |target: &Target| matches!(target, Target::Subject(subject) if subject.owner().is_none());
        let secret = self
            .targets
            .iter()
            .filter(|target| target.absent_twin().is_some() && !is_code(target));
        let unseen: Vec<&Target> = secret
            .filter(|target| findings.iter().all(|found| found.target != **target))
            .collect();
        assert!(unseen.is_empty(), "not even the parties get {unseen:?}");
        let routes: BTreeSet<Path> = findings.iter().map(|found| found.path).collect();
        let serving = [
            Path::RecordStatus,
            Path::Follow,
            Path::Evidence,
            Path::Attest,
            Path::Mailbox,
        ];
        for mark in [CREDIT_REPORT, ENVELOPE] {
            assert!(
                findings.iter().any(|found| found.what.contains(&format!("{mark:?}"))),
                "{mark}"
            );
        }
        assert!(serving.iter().all(|path| routes.contains(path)), "{routes:?}");
    }

    /// The control for the calls.
    fn assert_seller_sees_trade(&self, seller: &Desktop) {
        calls::assert_no_call_is_forgotten(seller, &self.targets);
        let subjects = ["lot", "order", "contract", "shipment", "filing", "invoice", "finance"];
        let mut targets = Vec::from(subjects.map(|one| Target::Subject(self.trade.subject(one))));
        targets.extend([Target::Any, Target::Record(self.trade.record("marketplace.quoted"))]);
        let findings = calls::survey(seller, &targets, &self.contents);
        targets.retain(|target| findings.iter().all(|(found, _)| found != target));
        assert!(targets.is_empty(), "not even the seller sees {targets:?}");
    }

    /// Waits until the desktops have had a whole round of sync with each validator.
    fn wait_for_rounds(&self, desktops: &[(&str, Desktop)]) {
        for _ in 0..=VALIDATORS {
            self.lane.admit(&Party::of(random_key().public()));
            let height = self.lane.height();
            for (_, desktop) in desktops {
                desktop.wait_until(&json!({ "call": "network" }), |page| {
                    page["height"].as_u64() >= Some(height)
                });
            }
        }
    }

    /// What running desktops are sent unasked, and what their calls bring.
    fn leaks_in_calls(&self, desktops: &[(&str, Desktop)]) -> Vec<String> {
        let mut leaks = Vec::new();
        self.wait_for_rounds(desktops);
        for (name, desktop) in desktops {
            let mut held = self.everything.in_files(&desktop.folder);
            held.retain(|found| !found.ends_with(ORDER_NUMBER));
            leaks.extend(held.iter().map(|found| format!("{name} was sent {found}")));
            calls::request_all(desktop, &self.targets);
        }
        self.wait_for_rounds(desktops);
        leaks.extend(in_parallel(desktops, |(name, desktop)| {
            println!("{} {name} makes the calls", SystemClock.now());
            let findings = calls::survey(desktop, &self.targets, &self.contents).into_iter();
            findings
                .map(|(target, what)| format!("{name}: {target:?}: {what}"))
                .collect()
        }));
        // This also shows that no validator has stopped answering them.
        self.wait_for_rounds(desktops);
        for (name, desktop) in desktops {
            let held = self.contents.in_files(&desktop.folder).into_iter();
            leaks.extend(held.map(|found| format!("{name} has fetched {found}")));
        }
        leaks
    }

    /// What the routes give the competitor once it has signed records that name the trade's subjects.
    fn leaks_after_intrusion(&self, competitor: &Asker, desktop: &mut Desktop) -> BTreeSet<String> {
        let network = self.lane.invitation.genesis.network();
        let client = competitor.connect(network, &self.lane.invitation.seats[0]);
        desktop.start();
        intrusions::intrude(competitor, desktop, &client, &self.trade, network);
        desktop.stop();
        let mut findings = self.ask_routes(competitor, &self.targets);
        // It gets its own inspection back, which names the lot and so the seller.
        let lot = Target::Subject(self.trade.subject("lot"));
        let seller = Target::Party(self.trade.seller);
        let only_the_number = format!("holds {:?}", [marks::telling_part(&self.trade.subject("lot"))]);
        findings.retain(|Finding { path, target, what }| {
            let is_own = (*target == lot && what.contains("but if absent"))
                || (*target == seller && what.ends_with(&only_the_number));
            *path != Path::Follow || !is_own
        });
        describe(competitor, findings)
    }

    /// The private values in the validators' files, which include their logs.
    fn leaks_in_validators(&mut self) -> Vec<String> {
        self.lane.stop();
        let mut leaks = Vec::new();
        for data in (0..VALIDATORS).map(|at| self.lane.data(at)) {
            // The controls: the search finds what a validator does hold, and there is a detailed log.
            assert!(!Marks::new(marks::ledger_values()).in_files(&data).is_empty());
            assert!(!Marks::new(["DEBUG".to_owned()]).in_files(&data.join("logs")).is_empty());
            leaks.extend(Marks::new(marks::private_values()).in_files(&data));
        }
        leaks
    }
}

fn describe(asker: &Asker, findings: Vec<Finding>) -> BTreeSet<String> {
    let line = |Finding { path, target, what }| format!("{}: {path:?}: {target:?}: {what}", asker.name);
    findings.into_iter().map(line).collect()
}

/// Works on each item in a thread of its own, and joins the results.
fn in_parallel<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> Vec<R> + Sync) -> Vec<R> {
    std::thread::scope(|scope| {
        let work = &work;
        let threads: Vec<_> = items.iter().map(|item| scope.spawn(move || work(item))).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    })
}

fn asker(name: &'static str, desktop: &Desktop, reading: [u8; 32]) -> Asker {
    Asker {
        name,
        party: desktop.party,
        key: Some(desktop.signing_key()),
        reading,
    }
}

fn join_firms(lane: &Lane) -> Firms {
    let mut buyer = profile(BUYER_NAME, "DE", "buyer");
    buyer["visibility"] = json!("unlisted");
    buyer["address"] = json!(BUYER_ADDRESS);
    buyer["contacts"] = json!([{ "name": BUYER_CONTACT, "phone": PHONE }]);
    Firms {
        seller: lane.join("seller", profile("Jilin Home Textiles", "CN", "exporter")),
        buyer: lane.join("buyer", buyer),
        carrier: lane.join("carrier", profile("Eurasia Rail", "PL", "carrier")),
        lender: lane.join("lender", profile("Elbe Bank", "DE", "lender")),
    }
}

#[test]
fn outsiders_learn_nothing_of_a_trade() {
    let lane = Lane::start();
    let mut firms = join_firms(&lane);
    let competitor = lane.join("competitor", profile("Hebei Linen", "CN", "exporter"));
    let suspended = lane.join("suspended", profile("Shady Trading", "DE", "buyer"));
    lane.suspend(&suspended.party);
    let mut invited = lane.invite("invited", profile("Curious", "DE", "buyer"));
    invited.stop();
    let clerk = lane.add_clerk(&mut firms.seller);
    // Everybody asks for the mail of the clerk's device, which the trade's letters are sealed to.
    let reading = clerk.reading_key();
    let trade = Trade::run(&mut firms);
    let mut case = Case::new(lane, trade);
    let mut desktops = [
        ("competitor", competitor),
        ("suspended", suspended),
        ("invited", invited),
        ("revoked", clerk),
    ];
    let mut askers = Vec::from(desktops.each_ref().map(|(name, desktop)| asker(name, desktop, reading)));

    // Until it is revoked, the clerk's key reads for the seller.
    let buyer = asker("buyer", &firms.buyer, firms.buyer.reading_key());
    case.assert_parties_are_served(&askers[3], &buyer);
    firms.seller.run(|seller| {
        case.assert_seller_sees_trade(seller);
        let key = askers[3].key.as_ref().unwrap().public();
        seller.sign(
            "parties.mandate-revoked",
            json!({ "key": key, "reason": "left the firm" }),
        );
    });

    desktops.iter_mut().for_each(|(_, desktop)| desktop.start());
    let mut leaks = case.leaks_in_calls(&desktops);
    println!("{} leaks in calls: {leaks:#?}", SystemClock.now());
    desktops.iter_mut().for_each(|(_, desktop)| desktop.stop());
    askers.push(Asker {
        name: "without a certificate",
        party: askers[2].party,
        key: None,
        reading,
    });
    leaks.extend(
        askers
            .iter()
            .flat_map(|asker| describe(asker, case.ask_routes(asker, &case.targets))),
    );
    leaks.extend(case.leaks_after_intrusion(&askers[0], &mut desktops[0].1));
    leaks.extend(case.leaks_in_validators());
    assert!(leaks.is_empty(), "{} leaks:\n{}", leaks.len(), leaks.join("\n"));
}
