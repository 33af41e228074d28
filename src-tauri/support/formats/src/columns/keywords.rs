//! Looks up headers and cells among the classes of words in `assets/import/columns.tsv`.

use crate::fields::SheetKind;
use crate::spelling::{is_han, spelling_key, tokenize};
use crate::vocabulary;
use std::sync::LazyLock;

/// A shorter word counts only as a whole, not as part of a compound.
const MIN_COMPOUND_PART: usize = 5;

pub(crate) struct Rule {
    class: &'static str,
    sheets: &'static str,
    pub(crate) settled_by: &'static str,
    words: Vec<String>,
    pub(crate) cell_kinds: Vec<&'static str>,
}

static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    let rule = |cells: Vec<&'static str>| {
        let (cell_kinds, words): (Vec<_>, Vec<_>) = cells[3].split('|').partition(|word| word.starts_with('<'));
        let words = words.into_iter().map(spelling_key).collect();
        Rule {
            class: cells[0],
            sheets: cells[1],
            settled_by: cells[2],
            words,
            cell_kinds,
        }
    };
    vocabulary::split_lines(include_str!("../../../../../assets/import/columns.tsv"))
        .map(rule)
        .collect()
});

impl Rule {
    pub(crate) fn is_named_in(&self, tokens: &[String]) -> bool {
        let key = tokens.concat();
        let is_part = |word: &String| word.len() >= MIN_COMPOUND_PART || word.starts_with(is_han);
        self.words
            .iter()
            .any(|word| tokens.contains(word) || (is_part(word) && key.contains(word.as_str())))
    }
}

pub(crate) fn rules(kind: SheetKind, class: &'static str) -> impl Iterator<Item = &'static Rule> {
    let name = match kind {
        SheetKind::SupplierInvoices => SheetKind::Invoices.name(),
        kind => kind.name(),
    };
    RULES
        .iter()
        .filter(move |rule| rule.class == class && (rule.sheets == "*" || rule.sheets.contains(name)))
}

/// Whether a header has a word of this class. `TaxTotal` has two words.
pub fn is_named(kind: SheetKind, class: &'static str, header: &str) -> bool {
    let mut spaced = String::new();
    for letter in header.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    let spellings = [tokenize(header), tokenize(&spaced)];
    rules(kind, class).any(|rule| spellings.iter().any(|tokens| rule.is_named_in(tokens)))
}

/// Whether a whole cell is a word of this class.
pub fn is_word(kind: SheetKind, class: &'static str, text: &str) -> bool {
    let key = spelling_key(text);
    rules(kind, class).any(|rule| rule.words.contains(&key))
}

pub fn is_yes(text: &str) -> bool {
    let key = spelling_key(text);
    matches!(text, "✓" | "✔" | "√" | "×")
        || RULES
            .iter()
            .any(|rule| rule.class == "yes" && rule.words.contains(&key))
}

/// What an entry does to the debt on a partner's account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountSide {
    Charging,
    Reducing,
}

impl AccountSide {
    /// Reads a sign, or the word for debit or credit. A supplier's invoice is a credit to its account.
    pub fn parse(kind: SheetKind, text: &str) -> Option<Self> {
        let is_supplier = kind == SheetKind::SupplierInvoices;
        let charges = match text {
            "+" | "+1" | "1" => true,
            "-" | "−" | "-1" => false,
            _ if is_word(kind, "debit", text) => !is_supplier,
            _ if is_word(kind, "credit", text) => is_supplier,
            _ => return None,
        };
        Some(if charges { Self::Charging } else { Self::Reducing })
    }
}
