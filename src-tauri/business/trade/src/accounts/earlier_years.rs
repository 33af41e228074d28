//! Says what a correction does to the net sales and balances of earlier years, whose books may be closed.
//!
//! It compares what is derived before and after, so it needs to know no kind of record.

use crate::billing::entries::UNINVOICED;
use crate::billing::query::firm::firm_of;
use crate::billing::roles::MONEY_HOLDERS;
use base::error::Result;
use chrono::Datelike as _;
use ledger::Subject;
use print::values;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::money::Money;
use systems::{HasSubjectType, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::{days, names};
use workspace::read_model;
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

#[derive(Default)]
struct Changes {
    /// By month and currency.
    sales: BTreeMap<(i32, String), i64>,
    /// By firm and currency, and then by year.
    balances: BTreeMap<(Subject, String), BTreeMap<i32, i64>>,
}

impl Changes {
    /// Adds the subjects' sales and balances with the sign 1, or subtracts them with −1.
    fn add(&mut self, workspace: &Workspace, subjects: &BTreeSet<Subject>, sign: i64) -> Result<()> {
        let pending = workspace.pending();
        for subject in subjects {
            let rows = read_model::preview(&pending, subject)?;
            for entry in rows.sales {
                *self.sales.entry((entry.sales.month, entry.currency)).or_default() += sign * entry.sales.net;
            }
            // What is only ordered is no part of a firm's balance.
            for entry in rows.money.into_iter().filter(|entry| entry.account != UNINVOICED) {
                let Some(amount) = entry.amount else { continue };
                let firm = names::subject_of(&names::resolve(workspace, &firm_of(&entry.party)?)?);
                let years = self.balances.entry((firm, entry.currency)).or_default();
                *years.entry(entry.day.year()).or_default() += sign * amount;
            }
        }
        Ok(())
    }
}

/// The orders, invoices and firms whose money the steps may change.
fn money_holders(correction: &Plan) -> Result<BTreeSet<Subject>> {
    let pending = correction.after().pending();
    let mut subjects = BTreeSet::<Subject>::new();
    for step in correction.voided.iter().chain(&correction.added) {
        subjects.extend(step.record.subjects().iter().cloned());
        subjects.extend(step.payload.annotation().map(|note| note.about.clone()));
        subjects.extend(crate::payables::holder_in(&step.private));
    }
    // An invoice's use of a deposit has its other half on the order.
    let mut orders = Vec::new();
    for subject in subjects.iter().filter(|subject| subject.is_a(SubjectType::Invoice)) {
        if let Some(State::Invoice(invoice)) = pending.state(subject)?.as_deref() {
            orders.extend(invoice.links.iter().cloned());
        }
    }
    subjects.extend(orders);
    subjects.retain(|subject| MONEY_HOLDERS.contains(&subject.subject_type()));
    Ok(subjects)
}

fn effect(what: &str, change: i64, currency: &str) -> SigningEffect {
    let direction = if change > 0 { "rise" } else { "fall" };
    let amount = values::money(&Money {
        amount: change.abs(),
        currency: currency.to_owned(),
    });
    effect_message(&format!("consequence.earlier-{what}-{direction}"), [("amount", amount)])
}

/// A sentence for each month's sales and each year's closing balance that the steps so far change.
pub fn effects(correction: &Plan) -> Result<Vec<SigningEffect>> {
    let subjects = money_holders(correction)?;
    let mut changes = Changes::default();
    let workspace = correction.after();
    changes.add(workspace, &subjects, 1)?;
    changes.add(correction.before(), &subjects, -1)?;
    let this_year = days::today(workspace).year();
    let mut effects = Vec::new();
    for ((month, currency), change) in changes.sales {
        // Months are numbered from January of the year 0.
        if month / 12 < this_year && change != 0 {
            let month = format!("{}-{:02}", month / 12, month % 12 + 1);
            effects.push(effect("sales", change, &currency).with_value("month", month));
        }
    }
    for ((firm, currency), years) in changes.balances {
        // A balance is carried forward, so a year's closing balance includes the changes of all years before it.
        let mut closing = 0;
        for (year, change) in years {
            closing += change;
            if year < this_year && change != 0 && closing != 0 {
                let mut sentence = effect("balance", closing, &currency).with_value("year", year);
                let name = names::display_name(workspace, &firm_of(&firm)?)?;
                sentence.names.insert("party".to_owned(), name);
                effects.push(sentence);
            }
        }
    }
    Ok(effects)
}
