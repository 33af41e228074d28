//! The form of customs details that the user enters once, about the firm, a shop or a product. Building a declaration
//! asks for each detail that it uses, so the form shows only what is needed.

use super::types::{ParcelCustomsEntry, ParcelCustomsValue, ParcelEntryGroup};
use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, catalog, translate};
use customs::cases::types::{DeclarationBox, DeclarationCell};
use customs::checks::are_vague;
use customs::export_declaration::retail::{RetailProduct, box_fault, is_digits, tidy};
use customs::packs::Packs;
use formats::day::Day;
use formats::decimal::Decimal;
use formats::spelling::is_han;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::annotation::Annotation;
use systems::shared::places::country_name;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::{self, is_ioss_number};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::details::{self, Details, DetailsReader, Merge, MergeRules};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;

const SIGNED_TOGETHER: usize = 50;
const MAX_CHARS: usize = 1000;
/// Where the label of an entry is looked up.
const LABELS: [&str; 4] = [
    "parcel-customs.entries",
    "declaration.cells",
    "declaration.boxes",
    "filings.elements",
];
const OPTION_LABELS: [&str; 3] = ["parcel-customs.codes", "filings.codes", "declaration"];

/// The entries about our firm, a shop or a product, as names and values. A name may end in a dot and the carrier,
/// country or currency that it applies to, as in `carrier-code.DHL`.
#[derive(Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Stored {
    entries: Vec<(String, String)>,
}

impl Details for Stored {
    const NAME: &'static str = "parcel_customs";
    const KIND: fn(Annotation) -> Payload = Payload::CustomsAnnotated;
    /// Concurrent changes merge entry by entry; different values for one name are a conflict.
    const MERGE: Merge = Merge::Custom(&MergeRules {
        to_fields: |value| value["entries"].clone(),
        to_value: |entries| json!({ "entries": entries }),
        ..MergeRules::of(Shape::Pairs(&Shape::Atomic))
    });
}

pub(super) fn stored_entries(pending: &PendingView<'_>, about: &Subject) -> Result<BTreeMap<String, String>> {
    let stored: Stored = DetailsReader::sharing(pending)?.read(about)?.unwrap_or_default();
    Ok(stored.entries.into_iter().collect())
}

/// Whom an entry is about.
pub(super) struct Owner {
    pub(super) group: ParcelEntryGroup,
    pub(super) about: Subject,
    pub(super) name: String,
}

/// The form of a value.
#[derive(Clone, Copy)]
pub(super) enum Rule<'a> {
    Text(usize),
    Optional(usize),
    Box(DeclarationBox),
    Choice(&'a [&'a str]),
    /// As many digits as this example has.
    Digits(&'a str),
    /// A number above zero.
    Number,
    OptionalNumber,
    /// A whole number that is at least this.
    Grams(u32),
    Country,
    Ioss,
    Description(&'a Packs),
}

impl Rule<'_> {
    fn problem(self, text: &str) -> Option<UserError> {
        let unless = |is_good: bool, code: ErrorCode| (!is_good).then(|| code.with("value", text));
        let like =
            |is_good, example: &str| Some(unless(is_good, ErrorCode::FilingsElementForm)?.with("expected", example));
        match self {
            Self::Optional(_) | Self::OptionalNumber if text.is_empty() => None,
            _ if text.is_empty() => Some(ErrorCode::DeclarationMissing.into()),
            Self::Text(most) | Self::Optional(most) => {
                let found = text.chars().count();
                (found > most).then(|| ErrorCode::DeclarationTooLong.with("found", found).with("most", most))
            }
            Self::Box(name) => box_fault(name, text),
            Self::Choice(codes) => like(codes.contains(&text), &codes.join(", ")),
            Self::Digits(example) => like(is_digits(text, example.len()..=example.len()), example),
            Self::Number | Self::OptionalNumber => unless(number(text) > Decimal::ZERO, ErrorCode::DeclarationNumber),
            Self::Grams(least) => like(text.parse().is_ok_and(|grams: u32| grams >= least), "50"),
            Self::Country => unless(country_name(text).is_some(), ErrorCode::DeclarationOrigin),
            Self::Ioss => like(is_ioss_number(text), "IM2760000001"),
            Self::Description(packs) => not_latin(text)
                .or_else(|| too_vague(text, packs))
                .or_else(|| Self::Text(512).problem(text)),
        }
    }
}

pub(super) fn too_vague(text: &str, packs: &Packs) -> Option<UserError> {
    (are_vague(&[text], packs) == [true]).then(|| ErrorCode::FilingsStopWord.with("value", text))
}

pub(super) fn not_latin(text: &str) -> Option<UserError> {
    text.chars()
        .any(is_han)
        .then(|| ErrorCode::DeclarationNotLatin.with("value", text))
}

/// The number of an entry, with a decimal point or comma. A wrong one, which stops the declaration, gives zero.
pub(super) fn number(text: &str) -> Decimal {
    Decimal::parse(&text.replace(',', ".")).unwrap_or_default()
}

fn label(language: Language, prefixes: &[&str], name: &str, of: &str) -> Option<String> {
    let mut keys = prefixes.iter().map(|prefix| format!("{prefix}.{name}"));
    let key = keys.find(|key| catalog(language).contains_key(key))?;
    Some(translate(language, &key, &[("of", of)]))
}

/// The entries asked so far.
pub(super) struct Form<'a> {
    pub(super) pending: PendingView<'a>,
    pub(super) language: Language,
    pub(super) today: Day,
    pub(super) entries: Vec<ParcelCustomsEntry>,
    /// Set whenever a missing or invalid entry is asked for. A caller clears it before a step, to learn whether that
    /// step has all its details.
    pub(super) is_faulty: bool,
    positions: BTreeMap<(Subject, String), usize>,
    stored: BTreeMap<Subject, BTreeMap<String, String>>,
}

impl<'a> Form<'a> {
    pub(super) fn new(workspace: &'a Workspace) -> Result<Self> {
        Ok(Self {
            pending: workspace.pending(),
            language: settings::language(&workspace.local_store)?,
            today: Day::local(workspace.clock.now()),
            entries: Vec::new(),
            is_faulty: false,
            positions: BTreeMap::new(),
            stored: BTreeMap::new(),
        })
    }

    pub(super) fn firm(&self, group: ParcelEntryGroup) -> Owner {
        Owner {
            group,
            about: Subject::party(&self.pending.workspace.party()),
            name: String::new(),
        }
    }

    /// The stored value, or else the proposed one.
    pub(super) fn value(&mut self, about: &Subject, name: &str, proposed: &str) -> Result<String> {
        if !self.stored.contains_key(about) {
            self.stored.insert(about.clone(), stored_entries(&self.pending, about)?);
        }
        Ok(self.stored[about].get(name).cloned().unwrap_or_else(|| tidy(proposed)))
    }

    /// Puts an entry on the form, once.
    pub(super) fn show(
        &mut self,
        owner: &Owner,
        name: &str,
        value: &str,
        codes: &[&str],
        problem: impl FnOnce() -> Option<UserError>,
    ) {
        let at = *self
            .positions
            .entry((owner.about.clone(), name.to_owned()))
            .or_insert(self.entries.len());
        if at == self.entries.len() {
            let (kind, of) = name.split_once('.').unwrap_or((name, ""));
            let option = |code: &&str| {
                let text = label(self.language, &OPTION_LABELS, &format!("{kind}.{code}"), "");
                (code.to_string(), text.unwrap_or_else(|| code.to_string()))
            };
            self.entries.push(ParcelCustomsEntry {
                group: owner.group,
                about: owner.about.clone(),
                owner: owner.name.clone(),
                name: name.to_owned(),
                label: label(self.language, &LABELS, kind, of).unwrap_or_else(|| name.to_owned()),
                value: value.to_owned(),
                options: codes.iter().map(option).collect(),
                problem: problem(),
            });
        }
        self.is_faulty |= self.entries[at].problem.is_some();
    }

    /// Shows an entry with any breach of `rule`, and returns its stored or else proposed value, valid or not.
    pub(super) fn ask(&mut self, owner: &Owner, name: &str, proposed: &str, rule: Rule<'_>) -> Result<String> {
        let value = self.value(&owner.about, name, proposed)?;
        let codes: &[&str] = if let Rule::Choice(codes) = rule { codes } else { &[] };
        self.show(owner, name, &value, codes, || rule.problem(&value));
        Ok(value)
    }

    /// Euros for one unit of a currency. Customs fix their rates for a month, hence entries such as `rate.USD/2026-03`.
    pub(super) fn rate(&mut self, currency: &str) -> Result<Decimal> {
        if currency == "EUR" {
            return Ok(1.into());
        }
        let name = format!("rate.{currency}/{:.7}", self.today.to_string());
        let firm = self.firm(ParcelEntryGroup::General);
        Ok(number(&self.ask(&firm, &name, "", Rule::Number)?))
    }
}

/// Stores entries. China's cells of a product and a shop's IOSS number go where other screens keep them.
pub(super) fn save(workspace: &Workspace, entries: Vec<ParcelCustomsValue>) -> Result<()> {
    let mut typed: BTreeMap<Subject, BTreeMap<String, String>> = BTreeMap::new();
    for ParcelCustomsValue { about, name, value } in entries {
        let kind = name.split('.').next().unwrap_or_default();
        label(Language::En, &LABELS, kind, "")
            .ok_or_else(|| ErrorCode::DeclarationUnknownEntry.with("value", &name))?;
        if let Some(error) = Rule::Optional(MAX_CHARS).problem(&value) {
            return Err(error.at(&name));
        }
        // Codes are often typed with spaces or dots, as in `6109.10`.
        let value = match kind {
            "ioss" | "eu-code" | "taric" | "made-in" | "exporter_country" => {
                tidy(&value).replace([' ', '.'], "").to_uppercase()
            }
            _ => tidy(&value),
        };
        typed.entry(about).or_default().insert(name, value);
    }
    let pending = workspace.pending();
    let mut changes = Vec::new();
    for (about, mut values) in typed {
        if about.is_a(SubjectType::Product) {
            let cell = |name: &str| base::json::from_value::<DeclarationCell>(name.into()).ok();
            let cells = values
                .iter()
                .filter_map(|(name, text)| Some((cell(name)?, text.clone())))
                .collect();
            changes.extend(RetailProduct::read(&pending, &about, Some(&cells))?.change(workspace)?);
            values.retain(|name, _| cell(name).is_none());
        } else if let Some(ioss) = values.remove("ioss") {
            let mut shop =
                consumers::shop(workspace, &about)?.ok_or_else(|| ErrorCode::UnknownSubject.with("value", &about))?;
            shop.ioss = Some(ioss).filter(|ioss| !ioss.is_empty());
            if let Some(error) = shop.ioss.as_ref().and_then(|ioss| Rule::Ioss.problem(ioss)) {
                return Err(error.at("ioss"));
            }
            changes.push(details::change(workspace, &about, &shop)?);
        }
        let before: Stored = DetailsReader::sharing(&pending)?.read(&about)?.unwrap_or_default();
        let merged: BTreeMap<_, _> = before.entries.iter().cloned().chain(values).collect();
        let after = Stored {
            entries: merged.into_iter().filter(|(_, value)| !value.is_empty()).collect(),
        };
        if after != before {
            changes.push(details::change(workspace, &about, &after)?);
        }
    }
    changes
        .chunks(SIGNED_TOGETHER)
        .try_for_each(|some| sign_changes(workspace, some.to_vec()).map(drop))
}
