//! The options that name an S3-compatible storage, for the website and for letters.

use crate::CliContext;
use crate::client::Client;
use crate::output::errln;
use app::{ErrorCode, Result};
use clap::Args;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::io::IsTerminal as _;
use std::path::PathBuf;

const SECRET_ENV: &str = "SEALROAD_STORAGE_SECRET";

#[derive(Debug, Args)]
pub(crate) struct StorageArgs {
    /// Aliyun OSS, Tencent COS, Cloudflare R2, Amazon S3 or, by default, another service. None was contacted to test its preset.
    #[arg(long, value_parser = ["oss", "cos", "r2", "aws", "other"])]
    provider: Option<String>,
    /// The bucket's region, such as eu-central-1; needed for oss, cos and aws.
    #[arg(long, value_name = "ID")]
    region: Option<String>,
    /// The address of the S3 API, for other; for r2 that or the account id.
    #[arg(long, value_name = "URL")]
    endpoint: Option<String>,
    /// The bucket's name.
    #[arg(long, value_name = "NAME")]
    bucket: Option<String>,
    /// A folder in the bucket.
    #[arg(long, value_name = "PATH")]
    folder: Option<String>,
    /// The access key's id.
    #[arg(long, value_name = "ID")]
    access_key: Option<String>,
    /// File with its secret; defaults to `SEALROAD_STORAGE_SECRET`, the saved secret, or a prompt.
    #[arg(long, value_name = "FILE")]
    secret_file: Option<PathBuf>,
}

impl StorageArgs {
    /// The saved setting, with the options that were given.
    pub(crate) fn setting(&self, saved: &Value, base_url: Option<&str>) -> Value {
        let mut setting = saved.as_object().cloned().unwrap_or_default();
        for (name, given) in [
            ("provider", self.provider.as_deref()),
            ("region", self.region.as_deref()),
            ("endpoint", self.endpoint.as_deref()),
            ("bucket", self.bucket.as_deref()),
            ("folder", self.folder.as_deref()),
            ("access_key", self.access_key.as_deref()),
            ("base_url", base_url),
        ] {
            if let Some(value) = given {
                setting.insert(name.to_owned(), json!(value));
            }
        }
        Value::Object(setting)
    }

    /// Makes a call that takes a setting and its secret.
    pub(crate) fn call<T: DeserializeOwned>(
        &self,
        context: &CliContext,
        client: &Client,
        name: &str,
        setting: &Value,
    ) -> Result<T> {
        // Never an argument, which other users of the computer can see.
        let secret = match &self.secret_file {
            Some(path) => Some(base::files::read_text(path)?),
            None => std::env::var(SECRET_ENV).ok(),
        };
        let call =
            |secret: Option<String>| client.call_as(json!({ "call": name, "setting": setting, "secret": secret }));
        match call(secret) {
            Err(error) if error.code == ErrorCode::StorageNoSecret && std::io::stdin().is_terminal() => {
                errln!("{}", error.message(context.language));
                call(Some(
                    rpassword::read_password().map_err(|cause| crate::file_error("stdin", cause))?,
                ))
            }
            result => result,
        }
    }
}
