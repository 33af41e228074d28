//! What has happened to each order of two members, and what follows for their scores.

use std::collections::BTreeMap;

/// Days after the orders were placed.
pub type Day = i64;

/// Of each line.
pub const ORDERED: i64 = 1_000;
/// Of each line, in cents.
pub const PRICE: i64 = 10_000;
pub const DEADLINE: Day = 20;
pub const DUE: Day = 30;
/// A score allows five days for the transfer; accounts and contracts allow none.
const LAST_PUNCTUAL_DAY: Day = DUE + 5;
/// How long missing goods, or a payment that only the buyer knows of, are waited for.
const PATIENCE: Day = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Seller,
    Buyer,
}

/// What a firm does about an entry against it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    Contest,
    /// The other side agrees with the contest.
    Concede,
    DismissTask,
}

#[derive(Clone, Debug)]
pub enum Step {
    Quote,
    Order,
    AcceptOrder,
    OfferContract,
    AcceptContract,
    Invoice,
    Answer {
        is_owed: bool,
    },
    Pledge,
    Ship(Day),
    /// The pieces of each line that the shipment of this day has brought.
    Count(Day, Vec<i64>),
    OfferToClose,
    Close,
    Report(i64),
    /// The payee books an amount with this day.
    Book(Day, i64),
    BookOnAccount(Day),
    /// The money that came on this day.
    Allocate(Day),
    Waive {
        is_by_script: bool,
    },
    Credit,
    /// The bank has taken the payment back on this day.
    Return(Day),
    React(Role, Reaction),
}

/// A reason in a credit report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Finding {
    Delivered,
    DeliveredInTime,
    DeliveredLate,
    Undelivered,
    Paid,
    PaidInTime,
    PaidLate,
    Overdue,
    /// Reported in time, and booked later.
    Unconfirmed,
    /// The buyer has goods, and stands by no invoice.
    Unanswered,
}

impl Finding {
    /// Under which it is contested, if it counts against the firm.
    pub const fn fault(self) -> Option<&'static str> {
        match self {
            Self::DeliveredLate | Self::Undelivered => Some("late"),
            Self::PaidLate => Some("paid-late"),
            Self::Overdue => Some("overdue"),
            _ => None,
        }
    }
}

/// An order with its contract and its one invoice.
#[derive(Clone, Debug, Default)]
pub struct Order {
    pub is_quoted: bool,
    /// For each line.
    pub received: Vec<i64>,
    last_arrival: Option<Day>,
    pub closed_on: Option<Day>,
    pub is_owed: Option<bool>,
    pub is_pledged: bool,
    pub reported_on: Option<Day>,
    payments: Vec<(Day, i64)>,
    /// When the seller waived or credited the rest.
    forgone_on: Option<Day>,
    pub reactions: BTreeMap<Role, Reaction>,
}

impl Order {
    pub fn new(lines: usize, is_quoted: bool) -> Self {
        Self {
            is_quoted,
            received: vec![0; lines],
            ..Self::default()
        }
    }

    pub fn apply(&mut self, step: &Step, today: Day) {
        match step {
            Step::Answer { is_owed } => self.is_owed = Some(*is_owed),
            Step::Pledge => self.is_pledged = true,
            Step::Count(day, pieces) => {
                self.last_arrival = self.last_arrival.max(Some(*day));
                (self.received.iter_mut().zip(pieces)).for_each(|(sum, more)| *sum += more);
            }
            Step::Close => self.closed_on = Some(today),
            Step::Report(_) => self.reported_on = Some(today),
            Step::Book(day, amount) => self.payments.push((*day, *amount)),
            Step::Allocate(day) => self.payments.push((*day, self.amount())),
            Step::Waive { .. } | Step::Credit => self.forgone_on = Some(today),
            Step::Return(_) => self.payments.clear(),
            Step::React(role, reaction) => self.reactions.extend([(*role, *reaction)]),
            _ => {}
        }
    }

    pub fn amount(&self) -> i64 {
        self.received.iter().map(|_| PRICE).sum()
    }

    pub fn open(&self) -> i64 {
        let paid: i64 = self.payments.iter().map(|(_, amount)| amount).sum();
        self.forgone_on.map_or(self.amount() - paid, |_| 0)
    }

    /// The day on which the ordered quantity was complete.
    pub fn delivered_on(&self) -> Option<Day> {
        let is_complete = self.received.iter().all(|pieces| *pieces >= ORDERED);
        self.last_arrival.filter(|_| is_complete)
    }

    /// The day of the last money, once nothing is open.
    pub fn paid_on(&self) -> Option<Day> {
        let days = self.payments.iter().map(|(day, _)| *day);
        days.max().filter(|_| self.open() == 0)
    }

    /// The day that the settling record states. A lender reads no books, and states that of the part which it enters.
    pub fn settled_on(&self) -> Option<Day> {
        let entered_last = self.payments.last().filter(|_| self.is_pledged && self.open() == 0);
        entered_last.map(|(day, _)| *day).or(self.paid_on()).or(self.forgone_on)
    }

    pub fn days_late(&self, today: Day) -> i64 {
        let until = self.paid_on().or((self.open() > 0).then_some(today));
        until.map_or(0, |until| (until - DUE).max(0))
    }

    pub fn is_open(&self, role: Role) -> bool {
        match role {
            Role::Seller => self.delivered_on().is_none() && self.closed_on.is_none(),
            Role::Buyer => self.open() > 0,
        }
    }

    fn delivery_findings(&self, today: Day) -> Vec<Finding> {
        match self.delivered_on() {
            Some(..=DEADLINE) => vec![Finding::Delivered, Finding::DeliveredInTime],
            Some(_) => vec![Finding::Delivered, Finding::DeliveredLate],
            None if self.closed_on.is_none() && today > DEADLINE + PATIENCE => vec![Finding::Undelivered],
            None => Vec::new(),
        }
    }

    fn payment_findings(&self, today: Day) -> Vec<Finding> {
        let is_accepted = self.is_owed == Some(true);
        let is_reported = self.reported_on.is_some();
        let is_reported_in_time = self.reported_on.is_some_and(|day| day <= LAST_PUNCTUAL_DAY);
        let overdue_after = LAST_PUNCTUAL_DAY + if is_reported_in_time { PATIENCE } else { 0 };
        let is_ignored = !is_accepted && !is_reported && self.last_arrival.is_some();
        match self.paid_on() {
            Some(..=LAST_PUNCTUAL_DAY) if is_accepted || is_reported => vec![Finding::Paid, Finding::PaidInTime],
            Some(_) if is_accepted && is_reported_in_time => vec![Finding::Paid, Finding::Unconfirmed],
            Some(_) if is_accepted => vec![Finding::Paid, Finding::PaidLate],
            None if self.open() > 0 && is_accepted && today > overdue_after => vec![Finding::Overdue],
            None if self.open() > 0 && is_ignored && today > DUE + PATIENCE => vec![Finding::Unanswered],
            _ => Vec::new(),
        }
    }

    /// What the order says of one side, without an entry that is struck.
    pub fn findings(&self, role: Role, today: Day) -> Vec<Finding> {
        let mut findings = match role {
            Role::Seller => self.delivery_findings(today),
            Role::Buyer => self.payment_findings(today),
        };
        let is_struck = self.reactions.get(&role) == Some(&Reaction::Concede);
        findings.retain(|finding| !is_struck || finding.fault().is_none());
        findings
    }

    /// What counts against one side.
    pub fn entry(&self, role: Role, today: Day) -> Option<Finding> {
        let mut findings = self.findings(role, today).into_iter();
        findings.find(|finding| finding.fault().is_some())
    }

    pub fn is_contested(&self, role: Role) -> bool {
        self.reactions.get(&role) == Some(&Reaction::Contest)
    }
}
