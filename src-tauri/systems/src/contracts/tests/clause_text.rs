//! Snapshot tests of the text of every clause template and calculation step, in three languages.

use super::harness::ContractHarness;
use crate::contracts::records::{Clause, Condition};
use crate::contracts::templates::templates;
use crate::contracts::wording::{self, Delivery};
use crate::shared::goods::LocalText;
use crate::testing::{World, party};

fn translations(text: LocalText) -> [String; 3] {
    [text.en.unwrap(), text.zh.unwrap(), text.de.unwrap()]
}

#[test]
fn templates_are_valid_and_render_as_expected() {
    let world = World::with_parties(&["T"]);
    let by = "2026-03-20T23:59:59.000Z".parse().unwrap();
    let lookup = |subject: &ledger::Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let mut rendered = String::new();
    let mut titles = Vec::new();
    for template in templates(World::start_time(), by, party("T")) {
        titles.push(translations(wording::clause_title(&template.clause.when)));
        let clause = serde_json::to_value(&template.clause).unwrap();
        // The template passes contract validation.
        let harness = ContractHarness::with_clause(&clause);
        let delivery = Delivery {
            by,
            place: &harness.contract.place,
        };
        let [en, zh, de] = translations(wording::clause_text(&template.clause, &delivery, &lookup));
        rendered.push_str(&format!("{en}\n{zh}\n{de}\n\n"));
    }
    assert_eq!(rendered, include_str!("clauses.txt"));
    // Three of them are about late delivery.
    titles.dedup();
    assert_eq!(titles.len(), 7, "{titles:?}");
}

#[test]
fn every_step_renders_in_three_languages() {
    use crate::contracts::evaluate::Step::{By, Came, Cancelled, Cap, Days, Each, Held, Met, Open, Part, Uncounted};
    use crate::shared::money::Bps;
    let at = World::start_time();
    let steps = [
        By { at },
        Came { at },
        Open { at },
        Held {
            minutes: 2_945,
            still: true,
        },
        Days { started: 5, free: 2 },
        Days { started: 1, free: 0 },
        Each {
            count: 3,
            share: Bps(25),
            makes: Bps(75),
        },
        Cap { share: Bps(500) },
        Uncounted {},
        Part { share: Bps(1_250) },
        Met {},
        Cancelled { at },
    ];
    let late = Condition::Late {
        grace: 2,
        held_apart: true,
    };
    let short = Condition::Short {};
    let part = Each {
        count: 1_250,
        share: Bps(12_000),
        makes: Bps(1_500),
    };
    let mut rendered = String::new();
    for (when, step) in steps.iter().map(|step| (&late, step)).chain([(&short, &part)]) {
        let [en, zh, de] = translations(wording::step_text(when, step));
        rendered.push_str(&format!("{en} | {zh} | {de}\n"));
    }
    assert_eq!(rendered, include_str!("steps.txt"));
}

/// The debtor follows from the condition, so no clause can make the buyer owe for late goods.
#[test]
fn condition_determines_debtor() {
    let clauses = templates(World::start_time(), World::start_time(), party("T"));
    let debtors: Vec<_> = clauses
        .iter()
        .map(|template| Clause::debtor(&template.clause))
        .collect();
    let buyers = debtors
        .iter()
        .filter(|side| **side == crate::contracts::records::Side::Buyer)
        .count();
    assert_eq!((debtors.len(), buyers), (9, 2));
}
