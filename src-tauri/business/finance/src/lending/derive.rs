//! Derives the list facts and tasks of financings, loans and guarantees, and our exposure and payment records from them.
//! A *position* is one of these with us as lender or guarantor, and the *book* lists the open ones. Its *obligors* are
//! the borrower (account `LENT`) and, of a financed invoice, the buyer (`FINANCED`). *Exposure* is what they may cost
//! us.

use super::query::figures::{self, Figures};
use super::query::{alerts, book, firm};
use super::roles::{ARREARS_OF, FINANCED, IN_BOOK, LENT, REPAID_BY, TYPES, UNREADABLE_POSITION};
use super::types::LendingAlert;
use super::{finance_tasks, guarantees, loan_tasks};
use base::error::{ErrorCode, Result};
use chrono::{Datelike as _, NaiveDate};
use goods::concerns::Finder;
use node::model::MoneyEntry;
use systems::shared::goods::PartyRef;
use systems::shared::money::Money;
use systems::view::Row;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::home_entries::entry_with_party;
use workspace::hooks::system::{HomeColumn, SigningContext};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::query::{days, names};
use workspace::read_model::Derivation;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::SigningEffect;

/// Financings, loans and guarantees in money. The credit system declares when their views change.
pub struct Lending;

impl DerivationHooks for Lending {
    fn derived_types(&self) -> &'static [SubjectType] {
        TYPES
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        // An unreadable subject may be a position of ours, so the book must not skip it.
        if derivation.view().is_err() && derivation.is_open() {
            derivation.relate(IN_BOOK, "");
            derivation.relate(UNREADABLE_POSITION, "");
        }
        let (Some(found), Some(view)) = (derivation.found()?, derivation.view()?) else {
            return Ok(());
        };
        let mut obligors = Vec::new();
        if let Some((borrower, debtor)) = book::obligors(view, &derivation.workspace.party()) {
            obligors.push((LENT, borrower));
            obligors.extend(debtor.map(|debtor| (FINANCED, debtor)));
        }
        let figures = figures::build(derivation.pending, derivation.subject, found, view);
        // An exposure of unknown amount keeps the limits of these firms from looking checked.
        if figures.is_err() && derivation.is_open() {
            add_exposure(derivation, &obligors, None);
        }
        let Some(figures) = figures? else { return Ok(()) };
        derivation.set_facts(facts_of(&figures), figures.unpaid.first().copied());
        // Each instalment that falls due adds to the arrears, for the borrower too.
        let overdue = Vec::from_iter(
            figures
                .unpaid
                .iter()
                .copied()
                .take_while(|due| derivation.is_day_past(*due)),
        );
        if let Some(loan) = &figures.loan {
            loan_tasks::add(derivation, loan)?;
        }
        if let Some(guarantee) = &figures.guarantee {
            guarantees::tasks::add(derivation, guarantee)?;
        }
        if let View::Finance(finance) = view {
            derivation.or_mark_unreadable(finance_tasks::add(derivation, finance))?;
            if let Some(balance) = &figures.balance {
                finance_tasks::note_balance(derivation, finance, balance)?;
            }
        }
        // The tasks above are for every side; the rest is only for the lender or guarantor.
        let Some((_, borrower)) = obligors.first() else {
            return Ok(());
        };
        let repaid = &figures.repaid[..figures.repaid.len().min(instalments_begun(derivation, &figures))];
        for (_, obligor) in &obligors {
            relate_payments(derivation, obligor, repaid, &overdue);
        }
        if figures.is_open {
            add_exposure(derivation, &obligors, figures.outstanding.as_ref());
            add_alerts(derivation, view, borrower)?;
        } else if book::open_offer(derivation.workspace, &figures, derivation.row).is_some() {
            derivation.relate(IN_BOOK, "");
        }
        Ok(())
    }
}

impl PageHooks for Lending {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        if !TYPES.contains(&row.subject_type()) {
            return Ok(None);
        }
        Ok(figures::read(pending, &row.subject)?.as_ref().map(facts_of))
    }
}

impl SigningHooks for Lending {
    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        match payload {
            Payload::GuaranteeCalled(call) => guarantees::call_fields(workspace, call),
            _ => Ok(PrivateValues::new()),
        }
    }
}

impl ReviewHooks for Lending {
    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        guarantees::sign_preview::signing_effects(signing)
    }
}

fn facts_of(figures: &Figures) -> TradeFacts {
    // A guarantor need not state a value.
    let is_missing = figures.amount.is_none() && !matches!(figures.view, View::Guarantee(_));
    TradeFacts {
        unreadable: is_missing.then(|| ErrorCode::DetailsNotHere.into()),
        amount: figures.amount.clone(),
        balance: figures.outstanding.clone(),
        days_late: Some(figures.days_late).filter(|days| *days > 0),
        ..TradeFacts::default()
    }
}

/// An advance counts against both seller and buyer, since either may have to repay it.
fn add_exposure(derivation: &Derivation<'_>, obligors: &[(&'static str, PartyRef)], outstanding: Option<&Money>) {
    for (account, obligor) in obligors {
        derivation.relate(IN_BOOK, "");
        derivation.add_money(MoneyEntry {
            record: None,
            party: names::subject_of(obligor),
            account,
            kind: "outstanding",
            day: days::day_of_text(&derivation.row.at),
            due: None,
            currency: outstanding.map(|money| money.currency.clone()).unwrap_or_default(),
            amount: outstanding.map(|money| money.amount),
        });
    }
}

/// The number of instalments that have fallen due, plus the next one. Only these enter the payment record, so that one
/// large prepayment does not count as many punctual payments.
fn instalments_begun(derivation: &Derivation<'_>, figures: &Figures) -> usize {
    let schedule = figures.loan.as_ref().and_then(|loan| loan.sheet.schedule.as_ref());
    let lines = schedule.into_iter().flat_map(|schedule| &schedule.lines);
    1 + lines
        .take_while(|line| line.day.parse().is_ok_and(|due| derivation.is_day_past(due)))
        .count()
}

/// Feeds a firm's payment record: paid instalments ranked by their days late, and overdue ones by their due day.
fn relate_payments(derivation: &Derivation<'_>, obligor: &PartyRef, repaid: &[u32], overdue: &[NaiveDate]) {
    let obligor = names::subject_of(obligor);
    for (position, days_late) in repaid.iter().enumerate() {
        // The position keeps equally late instalments apart.
        derivation.relate_ranked(
            REPAID_BY,
            obligor.as_str(),
            (*days_late).into(),
            Some(position.to_string()),
        );
    }
    for due in overdue {
        derivation.relate_ranked(ARREARS_OF, obligor.as_str(), due.num_days_from_ce().into(), None);
    }
}

/// Adds a task for a return, a dispute or a recall. The other alerts, and all those of a loan, have tasks of their own.
fn add_alerts(derivation: &Derivation<'_>, view: &View, borrower: &PartyRef) -> Result<()> {
    if matches!(view, View::Loan(_)) {
        return Ok(());
    }
    for alert in alerts::find(derivation.pending, &mut Finder::deriving(derivation), view)? {
        let code = match alert {
            LendingAlert::Return => "lending-return",
            LendingAlert::Dispute => "lending-dispute",
            LendingAlert::Recall => "lending-recall",
            LendingAlert::Arrears
            | LendingAlert::Limit
            | LendingAlert::Called
            | LendingAlert::Recourse
            | LendingAlert::Goods => continue,
        };
        let name = firm(derivation.workspace, borrower)?.name;
        derivation.add_task(HomeColumn::Watch, entry_with_party(code, derivation.row, None, name));
    }
    Ok(())
}
