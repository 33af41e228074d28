//! Checks a consignment's trade documents before filing, for contradictions, missing data and risk indicators.
//!
//! The officer sees the same findings, so the declarant learns in advance what will be asked. Findings never block a
//! filing. Checks use only the documents: two fields that cannot both be true, a value that a dated rule requires, or
//! an indicator that authorities follow up. Untidy but truthful data (a rounded price, a shortened name, a partial
//! delivery, a scale that is five percent off) is not a finding.

mod certificates;
mod compare;
mod coverage;
mod descriptions;
mod earlier;
mod figures;
mod goods;
mod law;
mod lexicon;
mod money;
mod pairs;
mod sums;
#[cfg(test)]
mod tests;
mod text;
mod valuation;

pub use certificates::RequiredCertificates;
pub use coverage::verified_aspects;

use crate::packs::Packs;
use crate::trade_documents::{DeclarationDocument, TradeDocuments};
use base::sort::IndirectSort;
pub(crate) use earlier::same_buyer;
use formats::day::Day;
use formats::decimal::Decimal;
use ledger::Hash;
use pairs::LineMatch;
use serde::Serialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use systems::customs::records::Regime;
use systems::shared::goods::LocalText;
use systems::shared::places;
use ts_rs::TS;

/// The severity of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum FindingLevel {
    /// Two fields cannot both be true, or a rule forbids the value.
    Contradiction,
    /// A rule requires something that is absent.
    Missing,
    /// A warning: it may be correct, but authorities examine such cases.
    Look,
}

/// A problem to correct or review before filing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[ts(optional_fields)]
pub struct Finding {
    /// Which check found it: one of [`CHECK_NAMES`].
    pub check: &'static str,
    /// Its severity.
    pub level: FindingLevel,
    /// The field concerned, as a path into [`TradeDocuments`]: `declaration.lines.2.net`.
    pub field: String,
    /// The field that it conflicts with.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub against: Option<String>,
    /// The records that both fields come from.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
    /// The message for the user.
    pub reason: LocalText,
    /// The id of the underlying rule in a rule pack.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
}

/// The names of all checks. Their messages are in `locales/*/customs/checks.json`, under `check.what`.
pub const CHECK_NAMES: &[&str] = &[
    "amount",
    "arithmetic",
    "certificate",
    "currency",
    "description",
    "identifiers",
    "mass",
    "number",
    "numbering",
    "origin",
    "packages",
    "papers",
    "party",
    "procedure",
    "quantity",
    "split",
    "tariff",
    "transport",
    "valuation",
    "zero",
];

/// Checks the documents with the bundled rule packs.
#[must_use]
pub fn check(documents: &TradeDocuments) -> Vec<Finding> {
    check_with_packs(documents, Packs::bundled())
}

/// Checks the documents with the given rule packs. Contradictions come first.
#[must_use]
pub fn check_with_packs(documents: &TradeDocuments, packs: &Packs) -> Vec<Finding> {
    finish_findings(
        documents,
        run_checks(documents, packs, RequiredCertificates::default(), Source::Files),
    )
}

/// Checks a filing on the ledger. Missing comparison data and missing parts of the customs value are findings too.
#[must_use]
pub fn check_filing(documents: &TradeDocuments) -> Vec<Finding> {
    check_filing_with_packs(documents, Packs::bundled(), RequiredCertificates::default())
}

/// Like [`check_filing`], with the given rule packs.
#[must_use]
pub fn check_filing_with_packs(
    documents: &TradeDocuments,
    packs: &Packs,
    required: RequiredCertificates<'_>,
) -> Vec<Finding> {
    finish_findings(documents, run_checks(documents, packs, required, Source::Ledger))
}

/// For each description, whether it consists only of stop words.
#[must_use]
pub fn are_vague(descriptions: &[&str], packs: &Packs) -> Vec<bool> {
    let lexicon = lexicon::Lexicon::from_rules(&packs.words);
    descriptions.iter().map(|text| lexicon.is_vague(text)).collect()
}

/// The origin of the documents: files may be any subset, while the ledger has all that is known of a consignment.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Files,
    Ledger,
}

fn finish_findings(documents: &TradeDocuments, drafts: Vec<FindingDraft>) -> Vec<Finding> {
    let mut findings: Vec<Finding> = drafts.into_iter().map(|draft| draft.finish(documents)).collect();
    findings.order_by_key(|finding| finding.level);
    findings
}

fn run_checks(
    documents: &TradeDocuments,
    packs: &Packs,
    required: RequiredCertificates<'_>,
    source: Source,
) -> Vec<FindingDraft> {
    let pairs = pairs::match_lines(documents);
    let mut checker = Checker {
        documents,
        packs,
        required,
        pairs: &pairs,
        findings: Vec::new(),
    };
    sums::check(&mut checker);
    compare::check(&mut checker);
    money::check(&mut checker);
    goods::check(&mut checker);
    descriptions::check(&mut checker);
    law::check(&mut checker);
    earlier::check(&mut checker);
    if source == Source::Ledger {
        coverage::check(&mut checker);
        valuation::check(&mut checker);
    }
    checker.findings
}

/// The documents under check, the rule packs, and the findings so far.
struct Checker<'a> {
    documents: &'a TradeDocuments,
    packs: &'a Packs,
    required: RequiredCertificates<'a>,
    pairs: &'a [LineMatch],
    findings: Vec<FindingDraft>,
}

/// A declaration with the date and regime that select its rules.
#[derive(Clone, Copy)]
struct DeclarationContext<'a> {
    declaration: &'a DeclarationDocument,
    regime: Regime,
    day: Day,
}

/// A finding whose message is not rendered yet.
struct FindingDraft {
    /// The message key, such as `mass.net`.
    code: &'static str,
    level: FindingLevel,
    field: String,
    against: Option<String>,
    rule: Option<String>,
    values: BTreeMap<&'static str, LocalText>,
}

impl<'a> Checker<'a> {
    /// The declaration with its regime and date. Without a date, the day the rules were last reviewed applies.
    fn declaration_context(&self) -> Option<DeclarationContext<'a>> {
        let declaration = self.documents.declaration.as_ref()?;
        let read = self.packs.eu.low_value.last().map(|limit| limit.rule.read);
        Some(DeclarationContext {
            declaration,
            regime: declaration.regime?,
            day: declaration.date.or(read)?,
        })
    }

    fn add_finding(&mut self, level: FindingLevel, code: &'static str, field: impl Into<String>) -> &mut FindingDraft {
        let at = self.findings.len();
        self.findings.push(FindingDraft {
            code,
            level,
            field: field.into(),
            against: None,
            rule: None,
            values: BTreeMap::new(),
        });
        &mut self.findings[at]
    }

    /// Reports two fields that cannot both be true.
    fn report_contradiction(&mut self, code: &'static str, field: impl Into<String>) -> &mut FindingDraft {
        self.add_finding(FindingLevel::Contradiction, code, field)
    }

    /// Reports missing data.
    fn report_missing(&mut self, code: &'static str, field: impl Into<String>) -> &mut FindingDraft {
        self.add_finding(FindingLevel::Missing, code, field)
    }

    /// Reports something that may be correct but needs review.
    fn report_warning(&mut self, code: &'static str, field: impl Into<String>) -> &mut FindingDraft {
        self.add_finding(FindingLevel::Look, code, field)
    }
}

impl FindingDraft {
    /// Sets the conflicting field.
    fn against(&mut self, field: impl Into<String>) -> &mut Self {
        self.against = Some(field.into());
        self
    }

    /// Sets the underlying rule.
    fn rule_id(&mut self, rule: &str) -> &mut Self {
        self.rule = Some(rule.to_owned());
        self
    }

    /// Adds a message argument that is the same in every language.
    fn with_arg(&mut self, name: &'static str, value: impl ToString) -> &mut Self {
        self.with_text(name, LocalText::in_all_languages(&value.to_string()))
    }

    /// Adds the number of the line at index `at`.
    fn with_line(&mut self, number: Option<u32>, at: usize) -> &mut Self {
        self.with_arg("line", pairs::line_number(number, at))
    }

    /// Adds a mass, a quantity or a number whose unit the message names.
    fn with_figure(&mut self, name: &'static str, value: Decimal) -> &mut Self {
        self.with_text(name, figures::number(value, 0))
    }

    /// Adds an amount of money, with its currency if the document names one.
    fn with_money(&mut self, name: &'static str, value: Decimal, currency: Option<&str>) -> &mut Self {
        self.with_text(name, figures::money(value, currency))
    }

    /// Adds a country, by name if the code is known.
    fn with_country(&mut self, name: &'static str, code: &str) -> &mut Self {
        self.with_text(
            name,
            places::country_name(code).unwrap_or_else(|| LocalText::in_all_languages(code)),
        )
    }

    fn with_text(&mut self, name: &'static str, value: LocalText) -> &mut Self {
        self.values.insert(name, value);
        self
    }

    fn finish(self, documents: &TradeDocuments) -> Finding {
        let cells = [Some(&self.field), self.against.as_ref()];
        let mut records: Vec<Hash> = cells
            .into_iter()
            .flatten()
            .filter_map(|field| documents.source_record(field))
            .collect();
        records.sort_unstable();
        records.dedup();
        let [en, zh, de] = &*MESSAGES;
        let render = |catalog: &MessageCatalog, pick: fn(&LocalText) -> &Option<String>| {
            let template = catalog.get(self.code).cloned().unwrap_or_default();
            let put = |text: String, (name, value): (&&str, &LocalText)| {
                text.replace(&format!("{{{name}}}"), pick(value).as_deref().unwrap_or_default())
            };
            Some(self.values.iter().fold(template, put))
        };
        Finding {
            check: self.code.split('.').next().unwrap_or(self.code),
            level: self.level,
            records,
            reason: LocalText {
                en: render(en, |text| &text.en),
                zh: render(zh, |text| &text.zh),
                de: render(de, |text| &text.de),
            },
            field: self.field,
            against: self.against,
            rule: self.rule,
        }
    }
}

type MessageCatalog = BTreeMap<String, String>;

macro_rules! sentences {
    ($($language:literal),*) => {
        [$(include_str!(concat!("../../../../../locales/", $language, "/customs/checks.json"))),*]
    };
}

static MESSAGES: LazyLock<[MessageCatalog; 3]> = LazyLock::new(|| {
    // An unparsable file fails the tests; at run time it gives empty messages.
    sentences!("en", "zh", "de").map(|catalog| serde_json::from_str(catalog).unwrap_or_default())
});
