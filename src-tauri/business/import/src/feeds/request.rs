//! Asks a DCSA endpoint for the events of one number: `GET /events`, with its pages and its errors.
//!
//! DCSA Track & Trace is the container lines' standard API, in versions 2.2 and 3.0; it calls the carrier's side the
//! *producer*. The number is that of a container, booking or bill of lading.

use super::Round;
use super::credentials::{AccessToken, Credentials, header};
use super::endpoints::Endpoint;
use super::pace::Pace;
use super::sent::Identified;
use super::types::{FeedSetting, FeedVersion};
use base::error::{ErrorCode, Result, UserError};
use node::transport::{RequestError, WebClient, WebResponse, WebUrl};
use serde_json::Value;
use shipping::tracking::dcsa::Message;
use workspace::local::proxy;

const MAX_PAGE_BYTES: usize = 8 * 1024 * 1024;
const MAX_PAGES: usize = 100;

/// The events of a number, and the error that the endpoint reported beside them, if any.
pub(super) type Answer = Result<(Vec<Identified>, Option<UserError>), Failure>;

/// Why a number got no events, and what follows for the others.
pub(super) enum Failure {
    /// HTTP 404, with which carriers say that they have no events.
    NotFound(NotFoundBy),
    /// Other numbers may fare better.
    OfNumber(UserError),
    /// The poll ends.
    OfEndpoint(UserError),
    /// The poll goes on with this number later: because of our pace, or of this refusal.
    Paused(Option<UserError>),
}

/// Who has answered with 404, by the look of the body.
pub(super) enum NotFoundBy {
    TrackingService,
    WebServer,
    Unknown,
}

/// What is kept in memory between the rounds of an endpoint.
#[derive(Default)]
pub(super) struct Session {
    access: Option<AccessToken>,
    /// The pages read before a pause. Starting again would never finish a number with more pages than the rate limit.
    paused: Option<Pages>,
}

/// The pages of a number so far.
#[derive(Default)]
struct Pages {
    /// The last is still to be read.
    urls: Vec<WebUrl>,
    message: Message,
    warning: Option<UserError>,
    /// The token was renewed for the last one.
    is_retry: bool,
}

/// A connection to an endpoint.
pub(super) struct Producer<'a> {
    round: Round<'a>,
    setting: &'a FeedSetting,
    session: &'a mut Session,
    credentials: Credentials<'a>,
    service: (WebUrl, WebClient),
    token_service: Option<(WebUrl, WebClient)>,
    has_answered: bool,
}

impl<'a> Producer<'a> {
    pub(super) fn connect(round: Round<'a>, endpoint: &'a Endpoint, session: &'a mut Session) -> Result<Self> {
        let setting = &endpoint.setting;
        let guard = round.workspace.keys();
        let keys = guard.as_ref().ok_or(ErrorCode::Locked)?;
        let credentials = Credentials::open(keys, endpoint)?;
        let proxy = proxy::load(&round.workspace.local_store, keys)?;
        drop(guard);
        let connect = |url: &str| -> Result<(WebUrl, WebClient)> {
            let url = WebUrl::parse(url).ok_or(ErrorCode::FeedsBadUrl)?;
            let client = WebClient::new(url.clone(), MAX_PAGE_BYTES, proxy.as_ref());
            Ok((url, client.map_err(|error| connection_error(&error))?))
        };
        Ok(Self {
            round,
            setting,
            session,
            credentials,
            service: connect(&setting.url)?,
            token_service: setting
                .oauth
                .as_ref()
                .map(|oauth| connect(&oauth.token_url))
                .transpose()?,
            has_answered: false,
        })
    }

    /// Reads all pages. No `limit` is sent, since an endpoint without paging may refuse it.
    pub(super) fn events(&mut self, parameter: &str, number: &str, pace: &mut Pace) -> Answer {
        let first = self.service.0.clone().with_parameter(parameter, number);
        let paused = self
            .session
            .paused
            .take()
            .filter(|pages| pages.urls.first() == Some(&first));
        let mut pages = paused.unwrap_or_else(|| Pages {
            urls: vec![first.clone()],
            ..Pages::default()
        });
        loop {
            let url = pages.urls.last().unwrap_or(&first).clone();
            let response = match self.get(&url, pace) {
                Ok(response) => response,
                Err(failure) => {
                    self.session.paused = matches!(failure, Failure::Paused(_)).then_some(pages);
                    return Err(failure);
                }
            };
            // The token may have expired early, so each page is tried once more with a new token.
            if response.status == 401 && self.session.access.take().is_some() && !pages.is_retry {
                pages.is_retry = true;
                continue;
            }
            self.read_page(&response, number, &mut pages)?;
            match next_page(&response, &first, &url)? {
                None => {
                    let events = pages.message.into_events(true).map_err(Failure::OfEndpoint)?;
                    return Ok((events, pages.warning));
                }
                Some(next) if pages.urls.len() < MAX_PAGES && !pages.urls.contains(&next) => pages.urls.push(next),
                Some(_) => return Err(Failure::OfEndpoint(ErrorCode::FeedsEndless.with("number", number))),
            }
        }
    }

    fn get(&mut self, url: &WebUrl, pace: &mut Pace) -> Result<WebResponse, Failure> {
        let Round {
            clock,
            is_by_user,
            is_cancelled,
            ..
        } = self.round;
        let now = clock.now();
        if pace.pause(now, self.setting.per_minute, is_by_user).is_some() {
            return Err(Failure::Paused(None));
        }
        if let Some((oauth, (token_url, client))) = self.setting.oauth.as_ref().zip(self.token_service.as_ref())
            && !self.session.access.as_ref().is_some_and(|token| token.is_fresh(now))
        {
            let (headers, form) = self.credentials.token_request(oauth, token_url.has_origin_of(url));
            let response = self.unless_busy(client.send(token_url, &headers, Some(form), is_cancelled), pace)?;
            self.session.access = Some(AccessToken::read(&response, now).map_err(Failure::OfEndpoint)?);
        }
        let mut headers = self.credentials.headers(self.session.access.as_ref());
        // In 2.2 the header is optional, and carriers expect the number of their own release in it.
        if self.setting.version != Some(FeedVersion::Two) {
            headers.push(header("API-Version", "3.0.0"));
        }
        let sent = self.service.1.send(url, &headers, None, is_cancelled);
        if self.setting.per_minute.is_some() {
            pace.note_request(clock.now());
        }
        let response = self.unless_busy(sent, pace)?;
        pace.note_answer();
        Ok(response)
    }

    /// Passes a response on, but pauses the poll if the endpoint is busy (HTTP 429 or 503).
    fn unless_busy(&self, sent: Result<WebResponse, RequestError>, pace: &mut Pace) -> Result<WebResponse, Failure> {
        let response = sent.map_err(|error| {
            if (self.round.is_cancelled)() {
                Failure::Paused(None)
            } else {
                Failure::OfEndpoint(connection_error(&error))
            }
        })?;
        let now = self.round.clock.now();
        let retry_after = response.header("Retry-After");
        pace.note_retry_after(
            now,
            retry_after.filter(|_| response.status >= 300),
            response.header("Date"),
        );
        if matches!(response.status, 429 | 503) {
            pace.note_busy(now);
            return Err(Failure::Paused(Some(
                ErrorCode::FeedsBusy.with("status", response.status),
            )));
        }
        Ok(response)
    }

    fn read_page(&mut self, response: &WebResponse, number: &str, pages: &mut Pages) -> Result<(), Failure> {
        let status = response.status;
        let bytes = response.body.as_slice();
        let bytes = formats::text::without_bom(bytes).trim_ascii_start();
        let body: Value = serde_json::from_slice(bytes).unwrap_or_default();
        let feedback = feedback(&body, status).map(|text| self.credentials.redact(text, self.session.access.as_ref()));
        let refusal = ErrorCode::FeedsRefused.with("number", number).with("status", status);
        let refusal = refusal.with("what", feedback.as_deref().unwrap_or("–"));
        match status {
            200 | 204 | 206 => {}
            // Only on the first page can it mean an unknown number. A DCSA error has these members; a web server sends
            // HTML.
            404 if pages.urls.len() == 1 => {
                let by = match body.get("requestUri").or(body.get("feedbackElements")) {
                    Some(_) => NotFoundBy::TrackingService,
                    None if bytes.starts_with(b"<") => NotFoundBy::WebServer,
                    None => NotFoundBy::Unknown,
                };
                return Err(Failure::NotFound(by));
            }
            // The endpoint has answered for another number, so this one is at fault: it may be another customer's.
            403 | 500 if self.has_answered => return Err(Failure::OfNumber(refusal)),
            401 | 403 => return Err(Failure::OfEndpoint(ErrorCode::FeedsDenied.with("status", status))),
            400..=499 => return Err(Failure::OfNumber(refusal)),
            _ => return Err(Failure::OfEndpoint(refusal)),
        }
        self.has_answered = true;
        pages.is_retry = false;
        pages.warning = pages.warning.take().or(feedback.map(|_| refusal));
        if status != 204 && body != serde_json::json!({}) {
            pages.message.add(&body).map_err(Failure::OfEndpoint)?;
        }
        Ok(())
    }
}

/// The first error of a body: in the form of 3.0, of 2.2, or of a gateway.
fn feedback(body: &Value, status: u16) -> Option<&str> {
    let mut elements = body["feedbackElements"].as_array().into_iter().flatten();
    match elements.find(|element| element["severity"] == "ERROR") {
        Some(element) => element["message"].as_str(),
        None if status < 300 => None,
        None => ["/errors/0/message", "/message", "/moreInformation"]
            .iter()
            .find_map(|at| body.pointer(at)?.as_str()),
    }
}

/// The URL of the next page. DCSA 3.0 gives a cursor. DCSA 2.2 defines `Next-Page` as a link but shows a cursor in its
/// example, so both are accepted.
fn next_page(response: &WebResponse, first: &WebUrl, current: &WebUrl) -> Result<Option<WebUrl>, Failure> {
    let stated = |name| {
        response
            .header(name)
            .map(str::trim)
            .filter(|text| !matches!(*text, "" | "null"))
    };
    let with_cursor = |cursor| Ok(Some(first.clone().with_parameter("cursor", cursor)));
    if let Some(cursor) = stated("Next-Page-Cursor") {
        return with_cursor(cursor);
    }
    let in_link_header = || {
        stated("Link")?
            .split('<')
            .find(|link| link.replace('"', "").contains("rel=next"))
    };
    let Some(next) = stated("Next-Page").or_else(in_link_header) else {
        return Ok(None);
    };
    let link = match next.trim_start_matches('<').split_once('>') {
        Some((link, _)) => link.to_owned(),
        None if next.contains('?') || next.contains("://") || next.contains("/events") => next.to_owned(),
        None if next.contains("cursor=") => format!("{}&{next}", first.as_str()),
        None => return with_cursor(next),
    };
    current
        .follow(&link)
        .map(Some)
        .ok_or_else(|| Failure::OfNumber(ErrorCode::FeedsForeignLink.into()))
}

fn connection_error(error: &RequestError) -> UserError {
    match error {
        RequestError::WrongKey => ErrorCode::FeedsCertificate.into(),
        other => ErrorCode::FeedsUnreachable.with("what", other),
    }
}
