//! The parameters of a `SimpleEventQuery` (EPCIS 2.0, section 8.2.7.1), each an operator and a field.
//!
//! Values are compared in canonical form, so an EPC URN finds a Digital Link and a CBV URN a bare term.
//!
//! Example: `EQ_bizStep=shipping|receiving` has the operator `EQ`, the field `bizStep` and two alternative values. An
//! *extension* is a field outside the standard, whose name has a namespace prefix, as in `example:colour`.

use super::problem::{self, Problem};
use formats::epcis::members::{to_text, values};
use formats::epcis::whole::{WholeEvent, canonical_id};
use ledger::Time;
use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeSet;
use systems::shared::codes::DigitalLink;
use systems::supply_chain::epcis::{
    Context, EpcRef, EventSummary, Instant, Json, Quantity, Vocabulary, canonical_decimal,
};

/// What precedes the 14 digits of a GTIN.
const GTIN_LINK: &str = "https://id.gs1.org/01/";
/// The fields that an event's summary has.
const SUMMARISED: &str = "eventType eventTime recordTime eventID action bizStep disposition readPoint bizLocation \
    quantity epc parentID inputEPC outputEPC anyEPC epcClass inputEPCClass outputEPCClass anyEPCClass";
/// The fields of sensor metadata and reports.
const OF_SENSORS: &str = "type exception time startTime endTime deviceID deviceMetadata rawData dataProcessingMethod \
    bizRules microorganism chemicalSubstance stringValue booleanValue hexBinaryValue uriValue component uom value \
    minValue maxValue meanValue sDev percRank percValue";
/// The other fields of the standard, with their paths.
const PATHS: [(&str, &str); 8] = [
    ("transformationID", "transformationID"),
    ("persistentDisposition_set", "persistentDisposition/set"),
    ("persistentDisposition_unset", "persistentDisposition/unset"),
    ("errorDeclaration", "errorDeclaration"),
    ("errorDeclarationTime", "errorDeclaration/declarationTime"),
    ("errorReason", "errorDeclaration/reason"),
    ("correctiveEventID", "errorDeclaration/correctiveEventIDs"),
    ("sensorElementList", "sensorElementList"),
];
/// Where an extension can be, by the prefix of its name.
const SCOPES: [(&str, &str); 8] = [
    ("ILMD_", "ilmd"),
    ("ERROR_DECLARATION_", "errorDeclaration"),
    ("SENSORELEMENT_", "sensorElementList"),
    ("SENSORMETADATA_", "sensorElementList/sensorMetadata"),
    ("SENSORREPORT_", "sensorElementList/sensorReport"),
    ("readPoint_", "readPoint"),
    ("bizLocation_", "bizLocation"),
    ("", ""),
];
const VOCABULARIES: [Vocabulary; 8] = [
    Vocabulary::BizStep,
    Vocabulary::Disposition,
    Vocabulary::BizTransaction,
    Vocabulary::SourceDestination,
    Vocabulary::ErrorReason,
    Vocabulary::Component,
    Vocabulary::Measurement,
    Vocabulary::Alert,
];

/// What a parameter looks at.
pub(super) enum Field {
    Summarised(&'static str),
    /// A business transaction, source or destination, and its type.
    Typed(String, String),
    /// Paths from the event; lists on the way are entered.
    Members(Vec<String>),
    Extension {
        scope: &'static str,
        /// As the client wrote it.
        name: String,
        /// With its prefix replaced by the namespace.
        qualified_name: String,
        /// It is nested in another extension.
        is_inner: bool,
    },
}

impl Field {
    pub(super) fn parse(name: &str, context: &Context) -> Option<Self> {
        if let Some(known) = SUMMARISED.split_whitespace().find(|known| *known == name) {
            return Some(Self::Summarised(known));
        }
        if let Some((_, path)) = PATHS.iter().find(|(known, _)| *known == name) {
            return Some(Self::Members(vec![(*path).to_owned()]));
        }
        if OF_SENSORS.split_whitespace().any(|known| known == name) {
            let paths = ["sensorMetadata", "sensorReport"].map(|of| format!("sensorElementList/{of}/{name}"));
            return Some(Self::Members(paths.to_vec()));
        }
        if let Some((list @ ("bizTransaction" | "source" | "destination"), kind)) = name.split_once('_') {
            return Some(Self::Typed(list.to_owned(), canonical(kind, context)));
        }
        let inner = name.strip_prefix("INNER_");
        let scoped =
            |&(prefix, scope): &(&str, &'static str)| Some((inner.unwrap_or(name).strip_prefix(prefix)?, scope));
        let (name, scope) = SCOPES.iter().find_map(scoped)?;
        name.contains(':').then(|| Self::Extension {
            scope,
            name: name.to_owned(),
            qualified_name: qualified(name, context),
            is_inner: inner.is_some(),
        })
    }

    /// Its values in an event, in canonical form.
    pub(super) fn values<'a>(&self, event: &'a WholeEvent, recorded: Time) -> Vec<Cow<'a, str>> {
        let summary = &event.summary;
        match self {
            Self::Summarised("recordTime") => vec![recorded.to_string().into()],
            Self::Summarised("eventID") => {
                let own = summary.event_id.iter().map(|id| canonical(id, &Context::default()));
                own.map(Cow::from).chain([Cow::from(&event.published_hash)]).collect()
            }
            Self::Summarised(name) => summarised(name, summary).into_iter().map(Cow::from).collect(),
            Self::Typed(list, kind) => typed(list, kind, summary).into_iter().map(Cow::from).collect(),
            Self::Members(_) | Self::Extension { .. } => self.read(&event.json()).into_iter().map(Cow::from).collect(),
        }
    }

    fn read(&self, event: &Json) -> Vec<String> {
        let context = Context::from_object(event);
        let mut found = Vec::<&Json>::new();
        match self {
            Self::Members(paths) => found.extend(paths.iter().flat_map(|path| at_path(event, path))),
            Self::Extension {
                scope,
                name,
                qualified_name,
                is_inner,
            } => {
                let is_wanted = |member: &str| member == name || qualified(member, &context) == *qualified_name;
                let members = at_path(event, scope).into_iter().flat_map(Json::members);
                // The flag says whether a member is nested. `INNER_` matches only those, and any other name only the
                // rest.
                let mut members: Vec<(bool, &(String, Json))> = members.map(|member| (false, member)).collect();
                members.retain(|(_, (name, _))| name.contains(':'));
                while let Some((is_nested, (name, value))) = members.pop() {
                    if is_nested == *is_inner && is_wanted(name) {
                        found.extend(values(value));
                    }
                    if *is_inner {
                        members.extend(values(value).iter().flat_map(Json::members).map(|one| (true, one)));
                    }
                }
            }
            Self::Summarised(_) | Self::Typed(..) => {}
        }
        let text = |value: &Json| match value.get("@value").unwrap_or(value) {
            Json::String(text) => canonical(text, &context),
            // A structure has no value to compare, but must pass `EXISTS`.
            Json::Array(_) | Json::Object(_) => "{}".to_owned(),
            other => canonical(&to_text(other), &context),
        };
        found.into_iter().map(text).collect()
    }
}

fn at_path<'a>(event: &'a Json, path: &str) -> Vec<&'a Json> {
    let mut found = vec![event];
    for name in path.split('/').filter(|name| !name.is_empty()) {
        found = found
            .into_iter()
            .filter_map(|one| one.get(name))
            .flat_map(values)
            .collect();
    }
    found
}

fn summarised<'a>(name: &str, event: &'a EventSummary) -> Vec<&'a str> {
    let ids = |lists: &[&'a [EpcRef]]| {
        let all = lists.iter().flat_map(|list| *list);
        all.map(|id| id.canonical.as_str()).collect::<Vec<&'a str>>()
    };
    let classes = |lists: &[&'a [Quantity]]| {
        let all = lists.iter().flat_map(|list| *list);
        all.map(|one| one.class.canonical.as_str()).collect::<Vec<&'a str>>()
    };
    let amounts = [&event.quantities, &event.input_quantities, &event.output_quantities].map(Vec::as_slice);
    match name {
        "eventType" => vec![event.event_type.name()],
        "eventTime" => vec![event.time.as_str()],
        "action" => event.action.as_deref().into_iter().collect(),
        "bizStep" => event.biz_step.as_deref().into_iter().collect(),
        "disposition" => event.disposition.as_deref().into_iter().collect(),
        "readPoint" => ids(&[event.read_point.as_slice()]),
        "bizLocation" => ids(&[event.biz_location.as_slice()]),
        "epc" => ids(&[event.epcs.as_slice()]),
        "parentID" => ids(&[event.parent.as_slice()]),
        "inputEPC" => ids(&[event.inputs.as_slice()]),
        "outputEPC" => ids(&[event.outputs.as_slice()]),
        "anyEPC" => ids(&[event.parent.as_slice(), &event.epcs, &event.inputs, &event.outputs]),
        "epcClass" => classes(&amounts[..1]),
        "inputEPCClass" => classes(&amounts[1..2]),
        "outputEPCClass" => classes(&amounts[2..]),
        "anyEPCClass" => classes(&amounts),
        "quantity" => amounts
            .into_iter()
            .flatten()
            .filter_map(|one| one.amount.as_deref())
            .collect(),
        _ => Vec::new(),
    }
}

/// The identifiers of the event's business transactions, sources or destinations that are of this `kind`.
fn typed<'a>(list: &str, kind: &str, event: &'a EventSummary) -> Vec<&'a str> {
    if list == "bizTransaction" {
        let found = event
            .biz_transactions
            .iter()
            .filter(|one| one.kind.as_deref() == Some(kind));
        return found.map(|one| one.id.canonical.as_str()).collect();
    }
    let parties = if list == "source" {
        &event.sources
    } else {
        &event.destinations
    };
    let found = parties.iter().filter(|(own, _)| own == kind);
    found.map(|(_, id)| id.canonical.as_str()).collect()
}

/// A name with its namespace. Systems disagree about the last character of one (`urn:epcglobal:cbv:mda:`).
fn qualified(name: &str, context: &Context) -> String {
    let expanded = context.expand_name(name);
    let (namespace, local) = expanded.rsplit_once('}').unwrap_or(("", name));
    format!("{}#{local}", namespace.trim_end_matches([':', '/', '#']))
}

/// The form in which values are compared: a normalised number or time, a bare CBV term, or a canonical identifier.
fn canonical(text: &str, context: &Context) -> String {
    let text = text.trim();
    // `007` is a lot number, and not the same as `7`.
    let is_code = matches!(text.as_bytes(), [b'0', b'0'..=b'9', ..]) || text.contains(['e', 'E']);
    if !is_code && let Some(number) = canonical_decimal(text) {
        return number;
    }
    if let Some(time) = Instant::parse(text) {
        return time.text();
    }
    let id = canonical_id(text, context);
    let term = VOCABULARIES
        .iter()
        .find_map(|list| list.bare_term(&id).map(str::to_owned));
    term.unwrap_or(id)
}

enum Test {
    Equals(BTreeSet<String>),
    /// Identifiers or classes, and the fields of EPC patterns.
    Matches(BTreeSet<String>, Vec<String>),
    /// A time or number, and how a value may compare with it.
    Compares(String, [Ordering; 2]),
    Exists,
}

/// One parameter.
pub(super) struct Condition {
    field: Field,
    test: Test,
}

impl Condition {
    /// `None` for a parameter that selects every event.
    pub(super) fn parse(name: &str, value: &str, context: &Context) -> Result<Option<Self>, Problem> {
        let invalid = || Problem::new(&problem::PARAMETER, &format!("{name}={value}"));
        let (operator, field) = match name {
            "eventType" => ("EQ", name),
            _ => name.split_once('_').ok_or_else(invalid)?,
        };
        let has_unit = field
            .split_once('_')
            .is_some_and(|(of, _)| of == "quantity" || OF_SENSORS.split_whitespace().any(|known| known == of));
        // These need master data, or the conversion of units.
        if matches!(operator, "WD" | "HASATTR" | "EQATTR") || field.starts_with("ATTR_") || has_unit {
            return Err(Problem::new(&problem::UNSUPPORTED, name));
        }
        let is_text = field.contains(':') || field == "stringValue";
        // Clients often leave the `+` of an offset unescaped, and neither a time nor a URI has a blank.
        let plus = |one: &str| one.replace(' ', "+");
        let given = value.split('|').filter(|one| !one.is_empty());
        let given = given.map(|one| {
            if is_text && Instant::parse(&plus(one)).is_none() {
                one.to_owned()
            } else {
                plus(one)
            }
        });
        let given: Vec<String> = given.collect();
        let wanted: BTreeSet<String> = given.iter().map(|one| canonical(one, context)).collect();
        // A bound is one time or number. A standard field takes a time exactly if its name ends in "time".
        let bound = |allowed: [Ordering; 2]| {
            let bound = wanted
                .first()
                .filter(|one| wanted.len() == 1 && compare(one, one).is_some());
            let is_time = bound.is_some_and(|one| Instant::parse(one).is_some());
            let bound = bound.filter(|_| is_text || is_time == field.to_lowercase().ends_with("time"));
            bound.map(|one| Test::Compares(one.clone(), allowed))
        };
        let field = Field::parse(field, context).ok_or_else(invalid)?;
        let test = match (operator, value) {
            ("EQ" | "MATCH", "") | ("EXISTS", "false") => return Ok(None),
            ("EXISTS", "" | "true") => Some(Test::Exists),
            // The standard demands an error for an unknown action.
            ("EQ", _) if name == "EQ_action" && !given.iter().all(|one| is_action(one)) => None,
            ("EQ", _) => Some(Test::Equals(wanted.clone())),
            ("MATCH", _) => {
                let patterns = given.iter().filter_map(|one| one.strip_prefix("urn:epc:idpat:"));
                Some(Test::Matches(wanted.clone(), patterns.map(str::to_owned).collect()))
            }
            ("GT", _) => bound([Ordering::Greater; 2]),
            ("GE", _) => bound([Ordering::Greater, Ordering::Equal]),
            ("LT", _) => bound([Ordering::Less; 2]),
            ("LE", _) => bound([Ordering::Less, Ordering::Equal]),
            _ => None,
        };
        let test = test.ok_or_else(invalid)?;
        Ok(Some(Self { field, test }))
    }

    /// Whether testing it means parsing the event's JSON, since the summary lacks the field.
    pub(super) fn is_costly(&self) -> bool {
        matches!(self.field, Field::Members(_) | Field::Extension { .. })
    }

    pub(super) fn matches(&self, event: &WholeEvent, recorded: Time) -> bool {
        let passes = |value: &str| match &self.test {
            Test::Equals(wanted) => wanted.contains(value),
            // A GTIN stands for its lots and serials too.
            Test::Matches(wanted, patterns) => {
                let class = value
                    .get(..GTIN_LINK.len() + 14)
                    .filter(|_| value.starts_with(GTIN_LINK));
                wanted.contains(value)
                    || class.is_some_and(|class| wanted.contains(class))
                    || patterns.iter().any(|pattern| fits(pattern, value).unwrap_or(false))
            }
            Test::Compares(bound, allowed) => compare(value, bound).is_some_and(|order| allowed.contains(&order)),
            Test::Exists => !value.is_empty(),
        };
        self.field.values(event, recorded).iter().any(|value| passes(value))
    }
}

fn is_action(text: &str) -> bool {
    matches!(text, "ADD" | "OBSERVE" | "DELETE")
}

/// Whether an identifier fits a pattern such as `sgtin:4012345.*.*`, which gives the length of the company prefix.
fn fits(pattern: &str, id: &str) -> Option<bool> {
    let (scheme, fields) = pattern.split_once(':')?;
    let prefix = fields.split('.').next().filter(|prefix| *prefix != "*");
    let urn = match DigitalLink::parse(id) {
        Ok(link) => link.epc_urn(prefix.map_or(7, str::len))?,
        Err(_) => id.to_owned(),
    };
    let (_, rest) = urn.strip_prefix("urn:epc:")?.split_once(':')?;
    let (own_scheme, own) = rest.split_once(':')?;
    let is_kind = own_scheme == scheme || (own_scheme == "lgtin" && scheme == "sgtin" && fields.ends_with('*'));
    let fields: Vec<&str> = fields.split('.').collect();
    let own: Vec<&str> = own.split('.').collect();
    let is_complete = fields.len() == own.len() || fields.last() == Some(&"*");
    let fields_match = fields
        .iter()
        .zip(own)
        .all(|(field, own)| *field == "*" || *field == own);
    Some(is_kind && is_complete && fields_match)
}

/// Compares two times or two decimal numbers exactly.
fn compare(one: &str, other: &str) -> Option<Ordering> {
    if let (Some(one), Some(other)) = (Instant::parse(one), Instant::parse(other)) {
        return Some(one.cmp(&other));
    }
    // Whether the number is negative, and its magnitude: first the count of whole digits, then the digits.
    let key = |text: &str| {
        let number = canonical_decimal(text)?;
        let digits = number.trim_start_matches('-');
        let whole = digits.find('.').unwrap_or(digits.len());
        Some((number.starts_with('-'), (whole, digits.to_owned())))
    };
    Some(match (key(one)?, key(other)?) {
        ((false, one), (false, other)) => one.cmp(&other),
        ((true, one), (true, other)) => other.cmp(&one),
        ((one, _), (other, _)) => other.cmp(&one),
    })
}
