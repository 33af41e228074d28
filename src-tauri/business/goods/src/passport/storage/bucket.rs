//! Checks typed settings, and derives the bucket's address from the provider's preset.

use super::types::{StorageProvider, StorageSetting};
use base::error::{ErrorCode, Result};
use node::transport::WebUrl;
use rusty_s3::{Bucket, UrlStyle};

/// What services without regions expect in a signature.
const DEFAULT_REGION: &str = "us-east-1";
const MAX_FOLDER_LENGTH: usize = 200;
const MAX_CREDENTIAL_LENGTH: usize = 256;

/// Whether a text has only ASCII letters, digits and these `signs`, and begins with a letter or digit.
fn is_name(text: &str, signs: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text
            .chars()
            .all(|one| one.is_ascii_alphanumeric() || signs.contains(one))
}

/// Whether a text can be an access key's id or secret.
pub(super) fn is_credential(text: &str) -> bool {
    (1..=MAX_CREDENTIAL_LENGTH).contains(&text.len()) && !text.contains(char::is_control)
}

/// The settings as they are saved. No error repeats a value, which may be a secret pasted into the wrong field.
pub(super) fn normalise(typed: &StorageSetting, base_url: String) -> Result<StorageSetting> {
    let setting = StorageSetting {
        provider: typed.provider,
        region: typed.region.trim().to_lowercase(),
        endpoint: typed.endpoint.trim().trim_end_matches('/').to_owned(),
        bucket: typed.bucket.trim().to_owned(),
        folder: typed.folder.trim().trim_matches('/').to_owned(),
        access_key: typed.access_key.trim().to_owned(),
        base_url,
    };
    locate(&setting)?;
    let is_plain = setting.folder.split_terminator('/').all(|name| is_name(name, "-_."));
    if !is_plain || setting.folder.len() > MAX_FOLDER_LENGTH {
        return Err(ErrorCode::StorageFolder
            .at("folder")
            .with("expected", MAX_FOLDER_LENGTH));
    }
    if !is_credential(&setting.access_key) {
        return Err(ErrorCode::StorageAccessKey.at("access_key"));
    }
    Ok(setting)
}

fn region(setting: &StorageSetting) -> Result<&str> {
    let region = match setting.provider {
        StorageProvider::R2 => "auto",
        // Aliyun's console writes it both ways.
        StorageProvider::Oss => setting.region.trim_start_matches("oss-"),
        StorageProvider::Other if setting.region.is_empty() => DEFAULT_REGION,
        StorageProvider::Cos | StorageProvider::Aws | StorageProvider::Other => setting.region.as_str(),
    };
    if !is_name(region, "-_") {
        return Err(ErrorCode::StorageRegion.at("region"));
    }
    Ok(region)
}

/// Consoles show an endpoint with or without the bucket, in the path or in the host.
fn typed_endpoint(setting: &StorageSetting) -> (String, UrlStyle) {
    let typed = setting.endpoint.as_str();
    let (scheme, rest) = typed.split_once("://").unwrap_or(("https", typed));
    if let Some(service) = rest.strip_suffix(&format!("/{}", setting.bucket)) {
        return (format!("{scheme}://{service}"), UrlStyle::Path);
    }
    match rest.strip_prefix(&format!("{}.", setting.bucket)) {
        // In `files.firm.example`, `files` is the server, even if a bucket has that name too.
        Some(service) if service.split('.').count() > 2 => (format!("{scheme}://{service}"), UrlStyle::VirtualHost),
        _ => (format!("{scheme}://{rest}"), UrlStyle::Path),
    }
}

fn endpoint(setting: &StorageSetting, region: &str) -> (String, UrlStyle) {
    match setting.provider {
        StorageProvider::Oss => (format!("https://s3.oss-{region}.aliyuncs.com"), UrlStyle::VirtualHost),
        StorageProvider::Cos => (format!("https://cos.{region}.myqcloud.com"), UrlStyle::VirtualHost),
        StorageProvider::Aws => {
            let country = if region.starts_with("cn-") { ".cn" } else { "" };
            // Amazon's certificate does not cover a bucket name with dots.
            let style = if setting.bucket.contains('.') {
                UrlStyle::Path
            } else {
                UrlStyle::VirtualHost
            };
            (format!("https://s3.{region}.amazonaws.com{country}"), style)
        }
        // The user has typed only the account's id, and not the whole endpoint.
        StorageProvider::R2 if is_name(&setting.endpoint, "") => {
            let account = &setting.endpoint;
            (format!("https://{account}.r2.cloudflarestorage.com"), UrlStyle::Path)
        }
        StorageProvider::R2 | StorageProvider::Other => typed_endpoint(setting),
    }
}

/// The bucket that the settings name.
pub(super) fn locate(setting: &StorageSetting) -> Result<Bucket> {
    let region = region(setting)?;
    let (address, style) = endpoint(setting, region);
    let is_allowed = WebUrl::parse(&address).is_some() && !address.contains('?');
    let Some(url) = address.parse().ok().filter(|_| is_allowed) else {
        return Err(ErrorCode::StorageEndpoint.at("endpoint"));
    };
    // S3 allows bucket names of 3 to 63 characters.
    let is_valid = is_name(&setting.bucket, "-_.") && (3..=63).contains(&setting.bucket.len());
    match Bucket::new(url, style, setting.bucket.clone(), region.to_owned()) {
        Ok(bucket) if is_valid => Ok(bucket),
        _ => Err(ErrorCode::StorageBucketName.at("bucket")),
    }
}

#[cfg(test)]
mod tests {
    use super::StorageProvider::{Aws, Cos, Oss, Other, R2};
    use super::{StorageProvider, StorageSetting, locate};

    /// The bucket's address, or the field that is wrong. `place` is the region or the endpoint.
    fn address(provider: StorageProvider, place: &str, bucket: &str) -> String {
        let mut setting = StorageSetting {
            provider,
            bucket: bucket.to_owned(),
            ..StorageSetting::default()
        };
        match provider {
            Aws | Cos | Oss => setting.region = place.to_owned(),
            Other | R2 => setting.endpoint = place.to_owned(),
        }
        locate(&setting).map_or_else(|error| error.field.unwrap(), |found| found.base_url().to_string())
    }

    #[test]
    fn presets_give_the_address_or_name_the_wrong_field() {
        for (provider, place, expected) in [
            (Oss, "oss-cn-hongkong", "https://web.s3.oss-cn-hongkong.aliyuncs.com/"),
            (Cos, "ap-hongkong", "https://web.cos.ap-hongkong.myqcloud.com/"),
            (Aws, "eu-central-1", "https://web.s3.eu-central-1.amazonaws.com/"),
            (Aws, "cn-north-1", "https://web.s3.cn-north-1.amazonaws.com.cn/"),
            (R2, "0a1b", "https://0a1b.r2.cloudflarestorage.com/web/"),
            (R2, "https://eu.example/web", "https://eu.example/web/"),
            (Other, "web.s3.host.example", "https://web.s3.host.example/"),
            (Other, "web.firm.example", "https://web.firm.example/web/"),
            (Other, "http://127.0.0.1:9000", "http://127.0.0.1:9000/web/"),
            (Aws, "", "region"),
            (Oss, "a.example/", "region"),
            (R2, "", "endpoint"),
            (Other, "http://s3.example", "endpoint"),
            (Other, "https://me:secret@s3.example", "endpoint"),
        ] {
            assert_eq!(address(provider, place, "web"), expected);
        }
        assert_eq!(
            address(Aws, "eu-west-1", "a.example"),
            "https://s3.eu-west-1.amazonaws.com/a.example/"
        );
        assert_eq!(address(Other, "s3.example", "web/pages"), "bucket");
    }
}
