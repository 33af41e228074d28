//! The query interface: selects, orders and pages captured events, and writes them in the format that a client accepts.

use super::filter::{Condition, Field};
use super::problem::{self, Problem};
use super::{Request, Response, collection};
use base::sort::IndirectSort;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use formats::epcis::STANDARD_CONTEXT;
use formats::epcis::members::{object, text, to_text};
use formats::epcis::whole::WholeEvent;
use formats::epcis::xml_write::{Schema, write as write_xml};
use goods::supply_chain::events::captured::{self, StoredEvent};
use ledger::Time;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;
use systems::supply_chain::epcis::{Context, Json};
use workspace::open_ledger::Workspace;

/// The standard's default.
const DEFAULT_PAGE_SIZE: usize = 30;
const MAX_PAGE_SIZE: usize = 1000;
/// A page ends with the event that reaches this size.
const MAX_PAGE_BYTES: usize = 16 * 1024 * 1024;
const MAX_PARAMETERS: usize = 50;

/// A page of a list. Its token holds all of this, so the server keeps nothing and no token expires.
pub(super) struct Page {
    /// The query of the first page.
    query: String,
    /// How many events were stored when the first page was read. Later events are left out, or the pages would shift.
    known: usize,
    pub(super) offset: usize,
    pub(super) size: usize,
}

impl Page {
    pub(super) fn of(request: &Request, known: usize) -> Result<Self, Problem> {
        let mut page = Self {
            query: request.query.clone(),
            known,
            offset: 0,
            size: DEFAULT_PAGE_SIZE,
        };
        for (name, value) in parameters(&request.query)? {
            if name == "perPage" {
                page.size = count(&name, &value)?.min(MAX_PAGE_SIZE);
            } else if name == "nextPageToken" {
                (page.known, page.offset, page.query) = parse_token(&value).ok_or_else(|| invalid(&name, &value))?;
            }
        }
        Ok(page)
    }

    /// Adds the link to the next page, if there is one.
    pub(super) fn link(&self, response: Response, request: &Request, shown: usize, total: usize) -> Response {
        let next = self.offset.saturating_add(shown);
        if next >= total {
            return response;
        }
        let token = URL_SAFE_NO_PAD.encode(format!("{}:{next}:{}", self.known, self.query));
        let url = request.url(&format!("{}?perPage={}&nextPageToken={token}", request.path, self.size));
        response.with("link", format!("<{url}>; rel=\"next\""))
    }
}

fn parse_token(token: &str) -> Option<(usize, usize, String)> {
    let token = String::from_utf8(URL_SAFE_NO_PAD.decode(token).ok()?).ok()?;
    let (known, rest) = token.split_once(':')?;
    let (offset, query) = rest.split_once(':')?;
    Some((known.parse().ok()?, offset.parse().ok()?, query.to_owned()))
}

fn parameters(query: &str) -> Result<Vec<(String, String)>, Problem> {
    let pairs = form_urlencoded::parse(query.as_bytes()).into_owned();
    let pairs: Vec<(String, String)> = pairs.take(MAX_PARAMETERS + 1).collect();
    match pairs.get(MAX_PARAMETERS) {
        Some((name, value)) => Err(invalid(name, value)),
        None => Ok(pairs),
    }
}

fn invalid(name: &str, value: &str) -> Problem {
    Problem::new(&problem::PARAMETER, &format!("{name}={value}"))
}

fn count(name: &str, value: &str) -> Result<usize, Problem> {
    let count = value.parse::<usize>().ok().filter(|count| *count > 0);
    count.ok_or_else(|| invalid(name, value))
}

/// A `SimpleEventQuery`.
#[derive(Default)]
struct Query {
    conditions: Vec<Condition>,
    order_by: Option<String>,
    is_ascending: bool,
    /// `eventCountLimit`: further events are cut off.
    limit: Option<usize>,
    /// `maxEventCount`: a query that finds more events is refused.
    max: Option<usize>,
}

impl Query {
    /// `extensions` is the header `GS1-Extensions`: `prefix=namespace`, separated by commas.
    fn parse(query: &str, extensions: &str) -> Result<Self, Problem> {
        let prefixes = extensions.split(',').filter_map(|one| one.trim().split_once('='));
        let prefixes = object(prefixes.map(|(prefix, namespace)| (prefix, text(namespace))));
        let context = Context::from_object(&object([("@context", prefixes)]));
        let mut parsed = Self::default();
        for (name, value) in parameters(query)? {
            match (name.as_str(), value.as_str()) {
                ("perPage", _) => {}
                ("orderBy", "eventTime" | "recordTime") => parsed.order_by = Some(value.clone()),
                ("orderBy", field) if field.contains(':') => {
                    return Err(Problem::new(&problem::UNSUPPORTED, &format!("{name}={value}")));
                }
                ("orderDirection", "ASC" | "DESC") => parsed.is_ascending = value == "ASC",
                ("eventCountLimit", _) => parsed.limit = Some(count(&name, &value)?),
                ("maxEventCount", _) => parsed.max = Some(count(&name, &value)?),
                _ => parsed.conditions.extend(Condition::parse(&name, &value, &context)?),
            }
        }
        // The standard allows `eventCountLimit` only with `orderBy`, and never with `maxEventCount`.
        if parsed.limit.is_some() && (parsed.order_by.is_none() || parsed.max.is_some()) {
            return Err(Problem::new(&problem::LIMIT, ""));
        }
        // Conditions that must parse the event's JSON are tested last.
        parsed.conditions.order_by_key(Condition::is_costly);
        Ok(parsed)
    }

    fn matches(&self, event: &WholeEvent, recorded: Time) -> bool {
        self.conditions.iter().all(|one| one.matches(event, recorded))
    }

    fn run(&self, mut events: Vec<Arc<StoredEvent>>) -> Result<Vec<Arc<StoredEvent>>, Problem> {
        events.retain(|one| self.matches(&one.event, one.recorded));
        if self.order_by.as_deref() == Some("eventTime") {
            events.order_by(|one, other| one.event.summary.time.cmp(&other.event.summary.time));
        }
        if self.order_by.is_some() && !self.is_ascending {
            events.reverse();
        }
        if self.max.is_some_and(|max| events.len() > max) {
            return Err(Problem::new(&problem::TOO_MANY, &events.len().to_string()));
        }
        events.truncate(self.limit.unwrap_or(usize::MAX));
        Ok(events)
    }
}

/// Whether an event matches a query string; `None` if the query is refused.
pub fn matches_query(query: &str, event: &WholeEvent, recorded: Time) -> Option<bool> {
    Some(Query::parse(query, "").ok()?.matches(event, recorded))
}

/// Events and error declarations in the order of their recording. A repository returns both.
fn stored(workspace: &Workspace) -> Result<Vec<Arc<StoredEvent>>, Problem> {
    let mut events = captured::all(workspace)?;
    let declarations: Vec<_> = events.iter().filter_map(|event| event.declaration.clone()).collect();
    events.extend(declarations);
    events.order_by_key(|event| event.recorded);
    Ok(events)
}

/// The events that the request asks for. `member` is the condition that its path stands for.
pub(super) fn query(
    workspace: &Workspace,
    request: &Request,
    member: Option<(&str, &str)>,
) -> Result<Response, Problem> {
    let schema = accepted_schema(request)?;
    let mut events = stored(workspace)?;
    let page = Page::of(request, events.len())?;
    // Events recorded since the first page are left out, so that later pages do not shift.
    events.truncate(page.known);
    let mut query = Query::parse(&page.query, request.header("gs1-extensions"))?;
    if let Some((name, value)) = member {
        query
            .conditions
            .extend(Condition::parse(name, value, &Context::default())?);
    }
    let found = query.run(events)?;
    let mut shown = Vec::new();
    let mut bytes = 0;
    for event in found.iter().skip(page.offset).take(page.size) {
        shown.push(as_stored(event));
        bytes += event.event.text.len();
        if bytes >= MAX_PAGE_BYTES {
            break;
        }
    }
    let length = shown.len();
    let now = workspace.clock.now().to_string();
    let response = match schema {
        None => Response::new(200, "application/json", to_text(&query_document(shown, &now))),
        Some(schema) => {
            let xml = write_xml(shown, schema, true, &now);
            let xml = xml.map_err(|what| Problem::new(&problem::NOT_ACCEPTABLE, &what))?;
            let version = if schema == Schema::V1 { "1.2.0" } else { "2.0.0" };
            let response = Response::new(200, "application/xml", xml);
            response
                .with("gs1-epcis-version", version)
                .with("gs1-cbv-version", version)
        }
    };
    Ok(page.link(response, request, length, found.len()))
}

/// The XML schema that the client asks for; `None` for JSON.
fn accepted_schema(request: &Request) -> Result<Option<Schema>, Problem> {
    let refuse = |name: &str| Problem::new(&problem::NOT_ACCEPTABLE, &format!("{name}: {}", request.header(name)));
    // Identifiers are returned as they were captured, so a demand to translate them cannot be met.
    if request.header("gs1-epc-format").starts_with("Always") {
        return Err(refuse("gs1-epc-format"));
    }
    let accept = request.header("accept").to_lowercase();
    let takes_any = accept.is_empty() || accept.contains("/*");
    let version = match request.header("gs1-epcis-version") {
        "" => "gs1-epcis-max",
        _ => "gs1-epcis-version",
    };
    // EPCIS 1.x exists only as XML.
    let wants_old = request.header(version).starts_with("1.");
    match (accept.contains("json"), accept.contains("xml")) {
        (_, is_xml) if wants_old && (is_xml || takes_any) => Ok(Some(Schema::V1)),
        _ if wants_old => Err(refuse(version)),
        (true, _) => Ok(None),
        (false, true) => Ok(Some(Schema::V2)),
        _ if takes_any => Ok(None),
        _ => Err(refuse("accept")),
    }
}

fn query_document(events: Vec<Json>, now: &str) -> Json {
    let results = object([
        ("queryName", text("SimpleEventQuery")),
        ("resultsBody", object([("eventList", Json::Array(events))])),
    ]);
    object([
        ("@context", Json::Array(vec![text(STANDARD_CONTEXT)])),
        ("type", text("EPCISQueryDocument")),
        ("schemaVersion", text("2.0")),
        ("creationDate", text(now)),
        ("epcisBody", object([("queryResults", results)])),
    ])
}

/// The identifier that the event came with, or else its hash.
pub(super) fn event_id(stored: &StoredEvent) -> &str {
    stored
        .event
        .summary
        .event_id
        .as_deref()
        .unwrap_or(&stored.event.published_hash)
}

/// The event with what a repository adds to it.
pub(super) fn as_stored(stored: &StoredEvent) -> Json {
    let mut json = stored.event.json();
    if let Json::Object(members) = &mut json {
        members.retain(|(name, _)| name != "eventID" && name != "recordTime");
        members.push(("eventID".to_owned(), text(event_id(stored))));
        members.push(("recordTime".to_owned(), text(&stored.recorded.to_string())));
    }
    json
}

/// Whether any event has this value of a query parameter.
pub(super) fn exists(workspace: &Workspace, name: &str, value: &str) -> Result<bool, Problem> {
    let condition = Condition::parse(name, value, &Context::default())?;
    let matches = |stored: &Arc<StoredEvent>| condition.iter().any(|one| one.matches(&stored.event, stored.recorded));
    Ok(stored(workspace)?.iter().any(matches))
}

/// Lists the distinct values of a query parameter's field in the stored events, such as all business steps.
pub(super) fn members(workspace: &Workspace, request: &Request, parameter: &str) -> Result<Response, Problem> {
    let name = parameter.split_once('_').map_or(parameter, |(_, name)| name);
    let field = Field::parse(name, &Context::default()).ok_or_else(|| Problem::new(&problem::NOT_FOUND, name))?;
    let events = stored(workspace)?;
    let page = Page::of(request, events.len())?;
    let known = events.iter().take(page.known);
    let all: BTreeSet<Cow<'_, str>> = known.flat_map(|one| field.values(&one.event, one.recorded)).collect();
    let shown: Vec<&str> = all.iter().skip(page.offset).take(page.size).map(|one| &**one).collect();
    Ok(page.link(collection(&shown), request, shown.len(), all.len()))
}
