//! Names the cause of a failed storage request. Only a refusal's code is shown, since its text may repeat the
//! signature.

use base::error::{ErrorCode, UserError};
use node::transport::{RequestError, WebResponse};
use node::{Clock as _, SystemClock};

/// If our clock differs from the storage's by this much, it is blamed for a refusal that names no other cause.
const MAX_SKEW_MINUTES: u64 = 10;
const MAX_CODE_LENGTH: usize = 64;

fn retryable(error: UserError) -> UserError {
    UserError { retry: true, ..error }
}

/// A request to `url` got no answer.
pub fn unanswered(url: &str, error: &RequestError) -> UserError {
    match error {
        RequestError::WrongKey => ErrorCode::StorageCertificate.with("url", url),
        other => retryable(ErrorCode::StorageUnreachable.with("url", url).with("what", other)),
    }
}

/// The error of a status that says "try again later": a timeout, a rate limit, or a server's error other than 501 (not
/// implemented), which would not pass.
pub fn busy(url: &str, status: u16) -> Option<UserError> {
    matches!(status, 408 | 429 | 500 | 502..=599)
        .then(|| retryable(ErrorCode::StorageBusy.with("url", url).with("status", status)))
}

/// The `Code` of an S3 error document.
pub fn s3_code(body: &[u8]) -> Option<&str> {
    let (_, rest) = std::str::from_utf8(body).ok()?.split_once("<Code>")?;
    let (code, _) = rest.split_once("</Code>")?;
    (code.len() <= MAX_CODE_LENGTH && code.chars().all(|one| one.is_ascii_alphanumeric())).then_some(code)
}

fn skew_minutes(response: &WebResponse) -> Option<u64> {
    let theirs = chrono::DateTime::parse_from_rfc2822(response.header("Date")?).ok()?;
    let millis = theirs.timestamp_millis().abs_diff(SystemClock.now().millis());
    Some((millis + 30_000) / 60_000)
}

/// The bucket at `url` has refused a signed request. `address_field` is the setting from which `url` was made.
pub(super) fn refusal(url: &str, address_field: &str, response: &WebResponse) -> UserError {
    if let Some(error) = busy(url, response.status) {
        return error;
    }
    let skew = skew_minutes(response).unwrap_or_default();
    match s3_code(&response.body) {
        None => ErrorCode::StorageNotS3
            .at(address_field)
            .with("url", url)
            .with("status", response.status),
        Some("SignatureDoesNotMatch") => ErrorCode::StorageSecret.at("secret"),
        Some("InvalidAccessKeyId" | "Unauthorized") => ErrorCode::StorageAccessKey.at("access_key"),
        Some("NoSuchBucket" | "InvalidBucketName") => ErrorCode::StorageNoBucket.at("bucket").with("url", url),
        Some("PermanentRedirect" | "AuthorizationQueryParametersError" | "InvalidRegion") => {
            ErrorCode::StorageRegion.at("region")
        }
        // An expired signature is mostly reported as plain `AccessDenied`.
        Some(code) if code == "RequestTimeTooSkewed" || skew >= MAX_SKEW_MINUTES => {
            ErrorCode::StorageClock.with("minutes", skew)
        }
        Some("AccessDenied") => ErrorCode::StorageDenied.at("access_key").with("url", url),
        Some(code) => ErrorCode::StorageRefused
            .with("what", code)
            .with("status", response.status),
    }
}
