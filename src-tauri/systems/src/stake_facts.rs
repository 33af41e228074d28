//! Derives stakes and links from a record, without any state.
//!
//! Anybody can sign a record that names another firm's product, lot or contract. Naming a subject therefore gives no
//! stake in it: a link counts only if the rules guarantee the author's part in both ends, or once a signer may read
//! the far end itself.

use crate::Payload;
use crate::contracts::records::{Clause, Condition, ThirdParty};
use crate::logistics::plan::plan_of;
use crate::shared::amendment::Amendable;
use crate::shared::context::{Access, AccessSet, type_of};
use crate::shared::goods::PartyRef;
use crate::shared::reservation::bound_by;
use crate::stakes::{Basis, Role, Stake};
use ledger::{Party, Record, Subject};

/// Who has a stake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stakeholder {
    Anybody,
    Party(Party),
    /// Whichever party a partner is or will be linked to.
    Partner(Subject),
}

impl From<&PartyRef> for Stakeholder {
    fn from(who: &PartyRef) -> Self {
        match who {
            PartyRef::Party(party) => Self::Party(*party),
            PartyRef::Partner(partner) => Self::Partner(partner.clone()),
        }
    }
}

/// What a record adds to who may read what. A stake ends only with its [`Basis`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The holder has this stake in the subject.
    Stake(Subject, Stakeholder, Stake),
    /// Stakes in the first subject pass on to the second.
    Link(Subject, Subject),
    /// Like [`Fact::Link`], if the author may read the second subject or it is endorsed later.
    Reference(Subject, Subject),
    /// The author endorses the references of the subject and its parts to whatever it may read itself.
    Endorsed(Subject),
    /// The partner's stakes are the party's.
    PartnerLinked(Subject, Party),
    /// The subject's subscribers have changed.
    Resubscribed(Subject),
    /// The shipment's plan has this consignor, consignee and forwarder. Any other holder's [`Basis::Plan`] ends.
    Planned(Subject, Vec<Stakeholder>),
    /// The basis of some stakes in the subject has ended.
    Ended(Subject, Basis),
}

/// The offer of custody that a record makes, withdraws, declines or voids.
fn handover_in(record: &Record, payload: &Payload) -> Option<(Subject, Basis)> {
    let (shipment, offer) = match payload {
        Payload::HandoverOffered(offered) => (&offered.shipment, record.id()),
        Payload::HandoverEnded(ended) => (&ended.shipment, ended.offer),
        Payload::LogisticsVoided(void) => match &*void.original {
            Payload::HandoverOffered(offered) => (&offered.shipment, void.record),
            _ => return None,
        },
        _ => return None,
    };
    let shipment = shipment.clone();
    Some((shipment.clone(), Basis::Handover { shipment, offer }))
}

/// The shipment and the basis of the offer of custody that a record makes or ends. The firm that was offered the goods
/// may read that record for good.
#[must_use]
pub fn handover_of(record: &Record) -> Option<(Subject, Basis)> {
    let kind = record.kind().as_str();
    if !kind.starts_with("logistics.handover-") && !kind.starts_with("logistics.voided.") {
        return None;
    }
    handover_in(record, &Payload::parse(record.kind(), record.body_json()).ok()?)
}

fn parse(record: &Record) -> Option<(Payload, AccessSet)> {
    let payload = Payload::parse(record.kind(), record.body_json()).ok()?;
    let access = payload.access_set_unchecked(record.party()).ok()?;
    Some((payload, access))
}

/// The subjects whose states a record's rules may quote: those its body writes or reads, except credit files and
/// public codes, about which no rule reports.
#[must_use]
pub fn named_subjects(record: &Record) -> Vec<Subject> {
    let access = parse(record).map(|(_, access)| access).unwrap_or_default();
    let named = access.subjects().into_iter().chain(access.reads);
    named
        .filter(|subject| subject.owner().is_some() && !crate::is_sink(subject))
        .collect()
}

/// The facts of a valid record.
#[must_use]
pub fn facts(record: &Record) -> Vec<Fact> {
    let payload = Payload::parse(record.kind(), record.body_json());
    payload.map_or_else(|_| Vec::new(), |payload| facts_of(record, &payload))
}

/// Like [`facts`], for a record whose body is already parsed.
#[must_use]
pub fn facts_of(record: &Record, payload: &Payload) -> Vec<Fact> {
    let Ok(access) = payload.access_set_unchecked(record.party()) else {
        return Vec::new();
    };
    let mut found = Facts(Vec::new());
    let created = access.writes.iter();
    for write in created.filter(|write| matches!(write.access, Access::Create | Access::Upsert)) {
        if let Some(owner) = write.subject.owner() {
            found.stake(&write.subject, Stakeholder::Party(owner), Role::Party);
        }
    }
    for stock in record.subjects().iter().filter(|subject| type_of(subject) == "stock") {
        found.stake(stock, Stakeholder::Party(*record.party()), Role::Party);
    }
    if let Some((shipment, basis)) = handover_in(record, payload) {
        match payload {
            Payload::HandoverOffered(offered) => {
                found.stake_while(&shipment, Stakeholder::from(&offered.to), Role::Party, basis);
            }
            _ => found.0.push(Fact::Ended(shipment, basis)),
        }
        return found.0;
    }
    // Its original has made the stakes and links.
    if payload.void().is_some() {
        return found.0;
    }
    if let Payload::Processed(processed) = payload {
        for output in &processed.outputs {
            if let Ok(lot) = Subject::owned("lot", record.party(), &output.number) {
                bound_by(payload).iter().for_each(|part| found.link(&lot, part));
                found.0.push(Fact::Reference(lot, output.product.clone()));
            }
        }
    } else if let Some(reserved) = payload.reservation() {
        // Only packed goods pass to others, and only once the closing record links their shipment to the reservation.
        if let Ok(subject) = reserved.subject(record.party()) {
            let contents = reserved.packages.iter().flat_map(|package| &package.contents);
            contents.for_each(|content| found.link(&subject, &content.subject));
        }
    } else if let Some(main) = main_subject(payload, &access).filter(|_| payload.release().is_none()) {
        access.reads.iter().for_each(|read| found.add_read(main, read));
        found.add_goods(main, payload, &access);
        found.add_carriage(main, record.party(), payload);
        found.add_trade(main, record.party(), payload);
        for part in crate::parts::own_parts(payload, record.party()) {
            found.link(main, &part);
        }
    }
    found.0
}

/// The subject that a record is about.
fn main_subject<'a>(payload: &'a Payload, access: &'a AccessSet) -> Option<&'a Subject> {
    if let Payload::Inspected(inspected) = payload {
        return Some(&inspected.about);
    }
    let owned = access.writes.iter();
    let owned = owned.filter(|write| write.subject.owner().is_some() && !crate::is_sink(&write.subject));
    let main = owned.min_by_key(|write| std::cmp::Reverse(write.access));
    main.map(|write| &write.subject)
}

struct Facts(Vec<Fact>);

impl Facts {
    fn stake(&mut self, subject: &Subject, holder: Stakeholder, role: Role) {
        self.stake_while(subject, holder, role, Basis::Trade);
    }

    fn stake_while(&mut self, subject: &Subject, holder: Stakeholder, role: Role, basis: Basis) {
        self.0.push(Fact::Stake(subject.clone(), holder, Stake { basis, role }));
    }

    fn link(&mut self, from: &Subject, to: &Subject) {
        self.0.push(Fact::Link(from.clone(), to.clone()));
    }

    fn link_both_ways(&mut self, one: &Subject, other: &Subject) {
        self.link(one, other);
        self.link(other, one);
    }

    /// A record reads the parties that it involves, and the goods and certificates that it cites.
    fn add_read(&mut self, main: &Subject, read: &Subject) {
        if crate::access::is_reference(read) {
            self.0.push(Fact::Reference(main.clone(), read.clone()));
        }
        let holder = match (type_of(read), read.owner()) {
            ("party", Some(party)) => Stakeholder::Party(party),
            ("partner", _) => Stakeholder::Partner(read.clone()),
            _ => return,
        };
        match type_of(main) {
            "filing" => self.stake(main, holder, Role::Authority),
            // A contract's third party reads nothing until a side refers to it. For shipments see `add_carriage`.
            "contract" | "shipment" => {}
            "lot" | "item" => self.stake(main, holder, Role::Recipient),
            "product" => self.stake(main, holder, Role::Viewer),
            "finance" => {
                // A lender that was not chosen still sees that it was not.
                self.stake(main, holder.clone(), Role::Party);
                self.stake_while(main, holder, Role::Lender, Basis::Lending { finance: main.clone() });
            }
            _ => self.stake(main, holder, Role::Party),
        }
    }

    fn add_goods(&mut self, main: &Subject, payload: &Payload, access: &AccessSet) {
        // Only the codes that it claims: an amendment may list any code among those it gives up.
        for code in payload.product().map(Amendable::codes).unwrap_or_default() {
            self.link(main, &code);
        }
        match payload {
            Payload::SerialMade(_) => {
                let others = access.writes.iter().filter(|write| write.subject != *main);
                others.for_each(|write| self.link(main, &write.subject));
            }
            Payload::Packed(packed) => {
                let contents = packed.packages.iter().flat_map(|package| &package.contents);
                contents.for_each(|content| self.link(main, &content.subject));
                bound_by(payload).iter().for_each(|part| self.link(main, part));
            }
            Payload::Listed(listed) => {
                self.stake_while(main, Stakeholder::Anybody, Role::Viewer, Basis::Published);
                self.link(main, &listed.product);
            }
            // Light nodes find new and closed tenders by these stakes.
            Payload::TenderOpened(_) => self.stake_while(main, Stakeholder::Anybody, Role::Viewer, Basis::Published),
            Payload::TenderClosed(_) => self.0.push(Fact::Resubscribed(main.clone())),
            Payload::Certified(certified) => {
                self.stake(main, Stakeholder::Party(certified.holder), Role::Party);
                certified.scope.iter().for_each(|goods| self.link(goods, main));
            }
            _ => {}
        }
    }

    fn add_carriage(&mut self, shipment: &Subject, author: &Party, payload: &Payload) {
        if let Some(plan) = plan_of(payload) {
            let mut sides = Vec::from([&plan.consignor, &plan.consignee].map(Stakeholder::from));
            for side in &sides {
                self.stake_while(shipment, side.clone(), Role::Party, Basis::Plan);
            }
            if let Some(forwarder) = plan.forwarder.as_ref().map(Stakeholder::from) {
                self.stake_while(shipment, forwarder.clone(), Role::Forwarder, Basis::Plan);
                sides.push(forwarder);
            }
            self.0.push(Fact::Planned(shipment.clone(), sides));
        }
        match payload {
            Payload::HandoverAccepted(_) => self.stake(shipment, Stakeholder::Party(*author), Role::Party),
            Payload::CustodyStated(stated) => {
                for holder in [&stated.from, &stated.to] {
                    self.stake(shipment, Stakeholder::from(holder), Role::Party);
                }
            }
            _ => {}
        }
    }

    fn add_inspectors(&mut self, contract: &Subject, clauses: &[Clause]) {
        for clause in clauses {
            if let Condition::Failed { inspector } = &clause.when {
                self.stake(contract, Stakeholder::Party(*inspector), Role::Router);
            }
        }
    }

    fn add_referral(&mut self, dispute: &Subject, contract: &Subject, third: &ThirdParty) {
        let holder = Stakeholder::Party(third.party);
        let dispute = dispute.clone();
        self.stake_while(contract, holder, Role::Arbiter, Basis::Referral { dispute });
    }

    fn add_trade(&mut self, main: &Subject, author: &Party, payload: &Payload) {
        match payload {
            Payload::PartnerLinked(linked) => self.0.push(Fact::PartnerLinked(main.clone(), linked.party)),
            Payload::OrderAccepted(_) | Payload::OrderConfirmed(_) => {
                self.0.push(Fact::Endorsed(main.clone()));
                self.0.push(Fact::Resubscribed(main.clone()));
            }
            Payload::ChangeAnswered(answer) if answer.agreed.is_some() => self.0.push(Fact::Endorsed(main.clone())),
            Payload::ShipmentPlanned(plan) => {
                let orders = plan.orders.iter().flatten();
                orders.for_each(|order| self.link_both_ways(main, order));
            }
            Payload::Invoiced(invoiced) => invoiced.orders().for_each(|order| self.link_both_ways(main, order)),
            Payload::FilingMade(filed) => self.link_both_ways(main, &filed.shipment),
            Payload::ContractOffered(offered) => {
                for side in [offered.buyer, offered.seller] {
                    self.stake(main, Stakeholder::Party(side), Role::Party);
                }
                self.add_inspectors(main, &offered.clauses);
                self.link(main, &offered.order);
            }
            Payload::AmendmentAnswered(answer) => {
                let agreed = answer.agreed.iter();
                agreed.for_each(|agreed| self.add_inspectors(main, &agreed.clauses));
            }
            Payload::ClaimReferred(referred) => self.add_referral(main, &referred.contract, &referred.third_party),
            Payload::EntryContested(contested) => {
                if let Some((contract, third)) = contested.contract.as_ref().zip(contested.third_party) {
                    self.add_referral(main, contract, &third);
                }
            }
            Payload::ContractAccepted(accepted) => {
                self.link(&accepted.order, &accepted.contract);
                self.0.push(Fact::Resubscribed(accepted.order.clone()));
            }
            // Anybody can offer a guarantee, so only its acceptance opens the contract.
            Payload::GuaranteeAccepted(accepted) => {
                if let Some(guarantor) = accepted.guarantee.owner() {
                    self.stake(&accepted.contract, Stakeholder::Party(guarantor), Role::Viewer);
                }
            }
            Payload::FinanceAsked(asked) => self.link(main, &asked.invoice),
            Payload::FinanceAccepted(accepted) => self.link(&accepted.invoice, &accepted.finance),
            Payload::GrantGiven(given) if !crate::is_sink(&given.subject) => {
                let owner = *author;
                let subject = given.subject.clone();
                let reader = Stakeholder::Party(given.reader);
                self.stake_while(&given.subject, reader, Role::Viewer, Basis::Grant { owner, subject });
            }
            _ => {}
        }
    }
}
