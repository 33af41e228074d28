//! Downloads a public file of any size from a web server.

use std::io::Write;
use std::time::Duration;

use reqwest::redirect::{Attempt, Policy};

use super::client::{RequestError, classify_error};
use super::proxy::Proxy;
use super::web::{WebUrl, broken, client_builder, run_until_cancelled};

/// Time limit for each part of the response.
const READ_TIMEOUT: Duration = Duration::from_secs(60);
/// Time limit for the whole file.
const TIMEOUT: Duration = Duration::from_secs(6 * 3600);
const MAX_REDIRECTS: usize = 5;

/// Writes the body at `url` to `sink`. The request names the product and nothing else, not even its version. Redirects
/// are followed, but never from HTTPS to HTTP, nor between loopback and other hosts.
///
/// # Errors
/// [`RequestError::Refused`] for a status other than 200, [`RequestError::TooLarge`] beyond `max_bytes`, or the
/// transfer fails or `is_cancelled`.
pub fn download(
    url: &WebUrl,
    proxy: Option<&Proxy>,
    max_bytes: u64,
    sink: &mut dyn Write,
    is_cancelled: &dyn Fn() -> bool,
) -> Result<(), RequestError> {
    let is_loopback = url.is_loopback();
    let redirects = Policy::custom(move |attempt: Attempt<'_>| {
        let is_allowed = WebUrl::parse(attempt.url().as_str()).is_some_and(|next| next.is_loopback() == is_loopback);
        if is_allowed && attempt.previous().len() <= MAX_REDIRECTS {
            attempt.follow()
        } else {
            attempt.stop()
        }
    });
    let builder = client_builder(url, proxy)?.redirect(redirects).referer(false);
    let builder = builder.user_agent("Sealroad").read_timeout(READ_TIMEOUT);
    let agent = builder.timeout(TIMEOUT).build().map_err(broken)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(broken)?;
    let outcome = run_until_cancelled(&runtime, receive(&agent, url, max_bytes, sink), is_cancelled);
    // A DNS look-up that hangs must not be waited for.
    runtime.shutdown_background();
    outcome
}

async fn receive(
    agent: &reqwest::Client,
    url: &WebUrl,
    max_bytes: u64,
    sink: &mut dyn Write,
) -> Result<(), RequestError> {
    let failed = |error: reqwest::Error| classify_error(&error.without_url());
    let mut response = agent.get(url.as_str()).send().await.map_err(failed)?;
    if response.status() != reqwest::StatusCode::OK {
        return Err(RequestError::Refused {
            status: response.status().as_u16(),
            code: "HTTP".to_owned(),
            what: response.status().to_string(),
            wait: Duration::ZERO,
        });
    }
    let mut left = max_bytes;
    while let Some(part) = response.chunk().await.map_err(failed)? {
        left = left.checked_sub(part.len() as u64).ok_or(RequestError::TooLarge)?;
        sink.write_all(&part).map_err(broken)?;
    }
    Ok(())
}
