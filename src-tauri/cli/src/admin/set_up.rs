//! `sealroad set-up`: founds a firm, or names one that an import of an earlier release has founded without a name.

use crate::alliance::governance;
use crate::alliance::network::RoleArg;
use crate::client::Client;
use crate::{CliContext, passphrase};
use app::{ErrorCode, Result};
use membership::alliance::setup::minimal_profile;
use serde_json::json;
use systems::parties::records::placeholder_name;

#[derive(Debug, clap::Args)]
pub(crate) struct SetUpArgs {
    /// The firm's name.
    #[arg(long)]
    name: String,
    /// The firm's country, ISO 3166-1 alpha-2.
    #[arg(long, value_name = "XX")]
    country: String,
    /// The firm's role in trade.
    #[arg(long, value_enum, default_value_t = RoleArg::Exporter)]
    role: RoleArg,
}

pub(crate) fn run(context: &CliContext, args: &SetUpArgs) -> Result<u8> {
    let unknown = || ErrorCode::UnknownChoice.at("country").with("value", &args.country);
    let country = formats::countries::parse_exact(&args.country);
    let country = country.ok_or_else(|| unknown().with("expected", "CN, DE, … (ISO 3166-1)"))?;
    let profile = minimal_profile(&args.name, &country, args.role.into());
    let client = Client::open(context)?;
    if client.request("session")?["stage"] == "first-run" {
        let passphrase = passphrase::obtain_new(context)?;
        client.call(json!({ "call": "set-up", "profile": profile, "passphrase": passphrase }))?;
    } else {
        client.ensure_ready(context)?;
        if client.request("session")?["party_view"]["profile"]["name"] != json!(placeholder_name()) {
            return Err(ErrorCode::AlreadyFounded.into());
        }
        governance::submit(
            &client,
            json!({ "kind": "parties.updated.1", "body": { "profile": profile } }),
        )?;
    }
    context.print("terminal.set-up", &[("name", &args.name)]);
    Ok(0)
}
