//! Says what is due, set off and left of each of the seller's penalties under an order's contract. The ledger sees no
//! amounts: it holds a penalty as a share of the order's value, which is owed until the buyer marks it as *met*. A
//! *set-off* is a payment of an invoice that names the clause, so a penalty can be paid in full while the ledger still
//! counts it as owed.

use super::types::{SetOff, SetOffStep};
use crate::billing::query::book::OrderBook;
use crate::billing::query::invoice::annotated_payments;
use crate::billing::types::{InvoiceSheet, PaymentLine, SetOffClause};
use base::error::Result;
use ledger::Subject;
use systems::contracts::records::{ClauseAmount, Condition, Side};
use systems::contracts::state::Term;
use systems::contracts::wording;
use systems::marketplace::view::InvoiceStatus;
use systems::shared::money::{Bps, Money};
use systems::{Payload, State};
use workspace::hooks::effects::order_total;
use workspace::query::names;
use workspace::query::pending::PendingView;

/// A clause under which the seller owes or has owed money, as one of the two sides sees it.
pub(crate) struct Penalty<'a> {
    /// What a new set-off names.
    pub(crate) source: SetOffClause,
    pub(crate) value: Money,
    pub(super) is_seller: bool,
    book: &'a OrderBook,
    term: Term,
    /// The share that is due and not confirmed as met.
    due: Bps,
    /// Its set-offs, including those that only the buyer has declared.
    lines: Vec<PaymentLine>,
    /// Whether this device lacks an amount, which may be a set-off.
    is_incomplete: bool,
}

/// The penalties that were claimed from the seller. Empty if we are no side of the contract or do not know its value.
pub(crate) fn penalties<'a>(pending: &PendingView<'_>, book: &'a OrderBook) -> Result<Vec<Penalty<'a>>> {
    let workspace = pending.workspace;
    let Some(subject) = &book.view.contract else {
        return Ok(Vec::new());
    };
    let Some(state) = pending.state(subject)? else {
        return Ok(Vec::new());
    };
    let State::Contract(contract) = &*state else {
        return Ok(Vec::new());
    };
    let Some((side, value)) = contract
        .side_of(&workspace.party())
        .zip(order_total(workspace, &book.view)?)
    else {
        return Ok(Vec::new());
    };
    // The void of an invoice leaves its set-offs on the customer's account.
    let on_account = annotated_payments(
        pending,
        &contract.seller,
        &Subject::party(&contract.buyer),
        &value.currency,
    )?;
    let on_invoices = book
        .invoices
        .iter()
        .flat_map(|sheet| sheet.payments.iter().chain(&sheet.set_offs.displaced));
    let payments = Vec::from_iter(on_invoices.chain(on_account.lines.iter().map(|(_, line)| line)));
    let lacks_amount = |sheet: &InvoiceSheet| sheet.is_incomplete.is_some() || sheet.set_offs.has_unread_report;
    let is_incomplete = on_account.is_incomplete || book.invoices.iter().any(lacks_amount);
    let facts = state.contract();
    let mut found = Vec::new();
    for (clause, term) in (0_u8..).zip(&contract.terms) {
        if term.clause.debtor() != Side::Seller || term.claim.is_none() {
            continue;
        }
        let source = SetOffClause {
            contract: subject.clone(),
            clause,
            met: marked_met(pending, subject, clause, term)?,
        };
        let due = facts
            .as_ref()
            .and_then(|facts| facts.due(clause, workspace.clock.now()));
        found.push(Penalty {
            lines: payments
                .iter()
                .copied()
                .filter(|line| source.is_set_off_by(line))
                .cloned()
                .collect(),
            source,
            value: value.clone(),
            is_seller: side == Side::Seller,
            book,
            term: term.clone(),
            due: due.map_or(Bps(0), |due| due.share),
            is_incomplete,
        });
    }
    Ok(found)
}

/// The share that the buyer has marked as met. It does not fall when a guarantor is later named as the payer.
fn marked_met(pending: &PendingView<'_>, contract: &Subject, clause: u8, term: &Term) -> Result<Bps> {
    let mut share = term.met_by_debtor();
    if term.guaranteed.is_some()
        && let Some(found) = pending.find(contract)?
    {
        for decoded in &found.records {
            if let Payload::GuaranteePayment(payment) = &decoded.payload
                && payment.already_met
                && payment.contract == *contract
                && payment.clause == clause
            {
                share = Bps(share.0.saturating_add(payment.share.0));
            }
        }
    }
    Ok(share)
}

impl SetOffClause {
    fn is_set_off_by(&self, line: &PaymentLine) -> bool {
        let named = line.transfer.set_off.as_ref();
        line.amount > 0 && named.is_some_and(|named| named.contract == self.contract && named.clause == self.clause)
    }
}

/// What we can sign next.
pub(super) enum Next<'a> {
    /// Set the penalty off against an invoice.
    Declare { invoice: &'a InvoiceSheet, amount: i64 },
    /// As the seller, confirm the set-off that the buyer has reported.
    Confirm {
        invoice: &'a InvoiceSheet,
        report: &'a PaymentLine,
    },
    /// As the buyer, mark the clause as met, because all that is due is set off.
    Acknowledge,
}

impl<'a> Penalty<'a> {
    pub(super) fn total_set_off(&self) -> i64 {
        self.lines.iter().map(|line| line.amount).sum()
    }

    /// What is set off, while the ledger still counts it as owed.
    pub(crate) fn covered(&self) -> i64 {
        // A set-off stores the share that was met at its time. Once more is marked as met, that includes the set-off.
        let is_current = |line: &&PaymentLine| {
            let named = line.transfer.set_off.as_ref();
            named.is_some_and(|named| named.met >= self.source.met)
        };
        self.lines.iter().filter(is_current).map(|line| line.amount).sum()
    }

    /// What is due and not set off.
    pub(super) fn open(&self) -> i64 {
        (self.due.of(self.value.amount) - self.covered()).max(0)
    }

    /// How much of it can be set off against an amount in this currency.
    pub(super) fn available(&self, most: i64, currency: &str) -> i64 {
        if self.is_incomplete || currency != self.value.currency {
            return 0;
        }
        self.open().min(most)
    }

    /// All that was ever due, less what guarantors have paid and what is set off.
    pub(super) fn rest(&self) -> i64 {
        Bps(self.term.met_by_debtor().0 + self.due.0).of(self.value.amount) - self.total_set_off()
    }

    /// What is set off beyond all that was ever due, as when both sides did it at once.
    fn excess(&self) -> i64 {
        let excess = -self.rest();
        // Each claim is rounded by itself.
        let is_rounding = usize::try_from(excess).is_ok_and(|excess| excess < self.lines.len());
        if is_rounding { 0 } else { excess.max(0) }
    }

    /// Whether the penalty is in proportion to missing or rejected goods.
    const fn is_for_goods(&self) -> bool {
        matches!(self.term.clause.owes, ClauseAmount::InProportion { .. })
    }

    /// What the buyer has confirmed as met without a set-off, and a new invoice therefore proposes as a reduction.
    /// Missing and rejected goods are not billed anyway.
    pub(crate) fn met_otherwise(&self) -> i64 {
        // A clause that simply falls due is an agreed payment and no penalty.
        if self.is_incomplete || self.is_for_goods() || matches!(self.term.clause.when, Condition::Due { .. }) {
            return 0;
        }
        (self.term.met_by_debtor().of(self.value.amount) - (self.total_set_off() - self.covered())).max(0)
    }

    /// Our step on this invoice, or else on the oldest that allows one.
    pub(super) fn next(&self, only_invoice: Option<&Subject>) -> Option<Next<'a>> {
        let book: &'a OrderBook = self.book;
        let invoices = Vec::from_iter(book.invoices.iter().filter(|sheet| {
            // The lender of a pledged invoice owes no penalty.
            let is_open = !sheet.void && sheet.standing != InvoiceStatus::Settled && sheet.lender.is_none();
            is_open && only_invoice.is_none_or(|wanted| *wanted == sheet.subject)
        }));
        // The seller confirms no report that would set off more than was due.
        if self.is_seller && self.excess() == 0 {
            for &invoice in &invoices {
                let mut lines = invoice.payments.iter().chain(&invoice.set_offs.displaced);
                if let Some(report) = lines.find(|line| !line.confirmed && self.source.is_set_off_by(line)) {
                    return Some(Next::Confirm { invoice, report });
                }
            }
        }
        if !self.is_seller && self.is_covered() {
            return Some(Next::Acknowledge);
        }
        invoices.into_iter().find_map(|invoice| {
            let balance = invoice.balance.as_ref()?;
            let amount = self.available(balance.open - balance.reported, &balance.currency);
            (amount > 0).then_some(Next::Declare { invoice, amount })
        })
    }

    /// Whether all that is due is set off, and only the buyer's confirmation is missing.
    pub(crate) fn is_covered(&self) -> bool {
        self.due > Bps(0) && self.covered() > 0 && self.open() == 0
    }

    pub(crate) fn describe(&self, only_invoice: Option<&Subject>) -> SetOff {
        let (step, invoice, amount) = match self.next(only_invoice) {
            Some(Next::Declare { invoice, amount }) => (Some(SetOffStep::Declare), Some(invoice), amount),
            Some(Next::Confirm { invoice, report }) => (Some(SetOffStep::Confirm), Some(invoice), report.amount),
            Some(Next::Acknowledge) => (Some(SetOffStep::Confirm), None, self.covered()),
            None => (None, None, 0),
        };
        let is_reduced = |sheet: &InvoiceSheet| {
            let has_reduction = sheet.billed.as_ref().is_some_and(|billed| billed.adjustment < 0);
            !sheet.cancelled && (has_reduction || !sheet.credit_notes.is_empty())
        };
        SetOff {
            contract: self.source.contract.clone(),
            number: names::number_of(&self.source.contract),
            clause: self.source.clause,
            title: wording::clause_title(&self.term.clause.when),
            currency: self.value.currency.clone(),
            open: self.open(),
            set_off: self.total_set_off(),
            excess: self.excess(),
            met_otherwise: self.met_otherwise(),
            // An invoice or credit note may have taken the penalty off already, without naming the clause.
            may_be_deducted: self.is_for_goods() || self.book.invoices.iter().any(is_reduced),
            step,
            invoice: invoice.map(|invoice| invoice.number.clone()),
            amount,
        }
    }
}
