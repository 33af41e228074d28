//! Lays out a sales contract: an order with its general terms or the clauses of its contract, and both signatures.

use super::billing::add_order_terms;
use super::boxes::Form;
use super::table::{NUMBER, WIDE, text};
use super::{ContractTerms, Printer};
use crate::wording::Languages;
use print::format::LocaleFormat;
use print::page::{Cell, Section, Style};
use systems::contracts::records::ThirdPartyRole;
use systems::shared::order_terms::Incoterm;

/// The general terms of a firm that has written none, after the one on insurance.
const STANDARD_TERMS: [&str; 4] = [
    "standard-terms.packing",
    "standard-terms.claims",
    "standard-terms.force-majeure",
    "standard-terms.law",
];

pub(super) fn sales_contract(form: &mut Form<'_>, terms: Option<&ContractTerms>) {
    let words = form.words;
    let trade = form.trade;
    if terms.is_some_and(|terms| !terms.is_concluded) {
        form.add_notice(words.label("not-concluded"));
    }
    let numbers = form.heading_facts("contract-number").into_iter();
    form.add_boxes(4, numbers.chain(form.order_facts()));
    form.add_parties();
    add_order_terms(form, None);
    form.sheet.add_text(text(words.stacked("contract-preamble")));
    form.add_prices(false, "to-pay");
    let bank = trade.bank.as_ref().map(|_| form.bank_fact());
    form.add_boxes(2, [bank.unwrap_or_default(), form.note_fact()]);
    let clauses = clauses_table(form, terms);
    form.sheet.add_table(clauses);
    if let Some(terms) = terms {
        add_later_terms(form, terms);
        let facts = [
            form.fact("law", words.country(&terms.law)),
            form.fact("forum", terms.forum.as_str()),
            form.fact("dispute-days", terms.dispute_days.to_string()),
        ];
        form.add_boxes(3, facts);
    }
    // A firm prints only its own stamp and signature. A third firm's copy has no signature boxes.
    let of_buyer = match &form.document.printer {
        Printer::Other(_) => return,
        Printer::Buyer(stationery) => Some(stationery),
        Printer::Seller(_) => None,
    };
    let signatures = [
        form.signature("seller", &trade.seller, form.stationery()),
        form.signature("buyer", &trade.buyer, of_buyer),
    ];
    form.add_boxes(2, signatures);
}

/// Adds the agreement on the third party, and what each amendment has changed.
fn add_later_terms(form: &mut Form<'_>, terms: &ContractTerms) {
    let words = form.words;
    if let Some((third, name)) = &terms.third_party {
        let code = match third.role {
            ThirdPartyRole::Mediator => "mediation-clause",
            ThirdPartyRole::Arbitrator => "arbitration-clause",
        };
        for f in words.formats() {
            let days = third.days.to_string();
            let values = [("party", f.localize(name)), ("days", days.as_str())];
            form.sheet.add_text(text(f.translate(code, &values)));
        }
    }
    // The clauses that amendments have added are the last, in the order of the amendments.
    let added: usize = terms
        .amendments
        .iter()
        .map(|(_, amendment)| amendment.clauses.len())
        .sum();
    let mut first = terms.clauses.len().saturating_sub(added);
    for (number, (at, amendment)) in (1u32..).zip(&terms.amendments) {
        let ended = amendment.ended.iter().map(|index| usize::from(*index));
        let changes = [
            ("amendment-ends", clause_numbers(ended)),
            ("amendment-adds", clause_numbers(first..first + amendment.clauses.len())),
        ];
        first += amendment.clauses.len();
        for f in words.formats() {
            let number = number.to_string();
            let day = f.local_date(*at);
            let mut sentences = vec![f.translate("amendment", &[("number", &number), ("day", &day)])];
            for (code, numbers) in changes.iter().filter(|(_, numbers)| !numbers.is_empty()) {
                sentences.push(f.translate(code, &[("numbers", numbers)]));
            }
            form.sheet.add_text(text(sentences.join(" ")));
        }
    }
}

fn clause_numbers(indices: impl Iterator<Item = usize>) -> String {
    let numbers: Vec<String> = indices.map(|index| (index + 1).to_string()).collect();
    numbers.join(", ")
}

fn in_each(words: Languages, clause: impl Fn(&LocaleFormat) -> String) -> Vec<Cell> {
    words.formats().map(|f| text(clause(&f))).collect()
}

/// The numbered clauses, with a column for each language: those of the ledger's contract, else the seller's own general
/// terms, else the standard ones.
fn clauses_table(form: &Form<'_>, terms: Option<&ContractTerms>) -> Section {
    let words = form.words;
    let count = words.formats().count();
    let own = form.stationery().map(|stationery| stationery.contract_terms.as_str());
    let own = own
        .unwrap_or_default()
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty());
    let mut clauses: Vec<Vec<Cell>> = match terms {
        Some(terms) => (terms.clauses.iter())
            .map(|clause| in_each(words, |f| f.localize(clause).to_owned()))
            .collect(),
        None => own.map(|line| vec![text(line).spanning(count)]).collect(),
    };
    if terms.is_none() && clauses.is_empty() {
        // Only under CIF and CIP does the seller owe an insurance.
        let insurance = match form.trade.delivery.as_ref().map(|delivery| delivery.incoterm) {
            Some(Incoterm::CIF | Incoterm::CIP) => "standard-terms.insured",
            _ => "standard-terms.uninsured",
        };
        let prevails = words.are_two().then_some("standard-terms.languages");
        let codes = std::iter::once(insurance).chain(STANDARD_TERMS).chain(prevails);
        clauses = codes.map(|code| in_each(words, |f| f.message(code))).collect();
    }
    let number = |(position, clause): (u32, Vec<Cell>)| [vec![words.number(position, 0)], clause].concat();
    let names = words.formats().map(|f| f.message("contract-terms"));
    let head = std::iter::once(words.stacked("no")).chain(names);
    Section::ruled(
        [vec![NUMBER], vec![WIDE; count]].concat(),
        head.map(|name| Cell::new(Style::CompactStrong, name)).collect(),
        (1..).zip(clauses).map(number).collect(),
    )
}
