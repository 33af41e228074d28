//! `sealroad network`: creates an alliance, joins one, and invites or admits others.

use super::applications::{self, AdmitArgs, EntryArgs, OfferArgs};
use super::links;
use super::{governance, migrate, moving, sign_again, status, validator};
use crate::admin::maintenance;
use crate::client::Client;
use crate::output::outln;
use crate::{CliContext, passphrase, print_json, read_file, write_file};
use app::{ErrorCode, Result, UserError};
use base::convert::{decode_base64, encode_base64};
use clap::{Args, Subcommand, ValueEnum};
use membership::alliance::application::{self, Offer};
use membership::alliance::connect::NodeOptions;
use membership::alliance::local_state::{parse_validator_file, save_validator};
use membership::alliance::setup;
use membership::alliance::setup::JoinAs;
use node::KeyLock;
use node::{DataFolder, Invitation, ValidatorDescriptor};
use serde_json::{Value, json};
use std::net::{Ipv4Addr, TcpListener};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use systems::parties::records::{Profile, Role, Visibility};

/// Default port of the first validator.
const DEFAULT_PORT: u16 = 4747;

/// Range searched for free ports. It is below the ephemeral ports (Linux 32768, RFC 6335 49152), which an outgoing
/// connection could take while a validator is stopped.
const LISTEN_PORT_RANGE: RangeInclusive<u16> = 10_000..=32_000;
/// Maximum number of ports tried.
const MAX_PORT_ATTEMPTS: usize = 1_000;

/// Network subcommands.
#[derive(Debug, Subcommand)]
pub(crate) enum NetworkCommand {
    /// Print the network's id.
    Id {
        /// Use this invitation instead of the ledger.
        invitation: Option<PathBuf>,
    },
    /// Print your own party id.
    Party,
    /// Found a network with your firm as its only validator, and write the invitation with which others apply.
    Found(FoundArgs),
    /// Create a network: with all validators on this machine, or from validator files made with `network seat`.
    New(NewNetworkArgs),
    /// Open your own ledger to others, who may then join it and validate too; this cannot be undone.
    Open {
        /// The address at which others reach this machine.
        #[arg(long, value_name = "HOST:PORT")]
        address: String,
    },
    /// Create your validator's keys if they are missing, and the validator file to give to the founders or an operator.
    Seat(ValidatorFileArgs),
    /// Apply to the network of an invitation, or join it as the validator whose keys are in the data folder.
    Join(JoinArgs),
    /// Apply again, or offer to run a validator.
    Apply {
        #[command(flatten)]
        offer: OfferArgs,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Show your own application, and the applicants and votes that await your decision.
    Pending(JsonFlag),
    /// Migrate products and lots from a solo ledger to this one; each record keeps its provenance.
    Bring(migrate::MigrateArgs),
    /// Save the address of a validator that was added or has moved; it takes effect within seconds, also in your
    /// invitations.
    Know {
        /// Its validator file, or a new link to the network.
        seat: PathBuf,
    },
    /// Show the validators and which of them are reachable.
    Status(JsonFlag),
    /// Write the invitation that others join with, and print it as a link.
    Invite {
        /// File to write.
        #[arg(long, value_name = "FILE", default_value = "invitation.json")]
        out: PathBuf,
        /// For another computer of your own firm, which joins with `keys join`.
        #[arg(long)]
        device: bool,
        /// Make the link for this partner: admitting its holder then links the partner to the new member.
        #[arg(long, value_name = "PARTNER", conflicts_with = "device")]
        to: Option<String>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Trust the checkpoint of a new invitation, after more than 30 days without a validator.
    Trust {
        /// The invitation.
        file: PathBuf,
    },
    /// Sign all rejected records again, with their private fields and files.
    SignAgain(sign_again::SignAgainArgs),
    /// Vote for entries of `network pending`, or to admit a party given as did:key; admission takes more than a third of
    /// the validators' weight.
    Admit(AdmitArgs),
    /// As an operator, vouch for a member in the roles given, in place of your earlier statement.
    Vouch(governance::VouchArgs),
    /// Decline applicants, or vote against proposals.
    Decline(EntryArgs),
    /// Vote to suspend a party; it takes more than two thirds of the validators' weight.
    Suspend(governance::MemberVoteArgs),
    /// Propose another validator set, or vote on a proposal; more than two thirds of the weight decide.
    SetValidators(governance::ValidatorChangeArgs),
    /// In an open network: show the difficulty of stamps, or vote for another; more than two thirds of the weight decide.
    Difficulty(governance::DifficultyArgs),
    /// Approve the newest rule set, after a backup; it comes into force once more than two thirds of the weight have approved.
    ApproveRules(JsonFlag),
}

impl NetworkCommand {
    /// Whether it goes on to run a validator.
    pub(crate) const fn keeps_running(&self) -> bool {
        matches!(
            self,
            Self::Found(FoundArgs { run: true, .. }) | Self::Join(JoinArgs { run: true, .. })
        )
    }
}

/// Arguments of `network found`.
#[derive(Debug, Args)]
pub(crate) struct FoundArgs {
    /// The firm's name.
    #[arg(long)]
    name: String,
    /// The firm's country, ISO 3166-1 alpha-2.
    #[arg(long, value_name = "XX")]
    country: String,
    /// The firm's role in trade.
    #[arg(long, value_enum, default_value_t = RoleArg::Exporter)]
    role: RoleArg,
    /// The address at which others reach this machine.
    #[arg(long, value_name = "HOST:PORT")]
    address: String,
    /// The network's name; by default the firm's.
    #[arg(long, value_name = "NAME")]
    network: Option<String>,
    /// Let anybody register and write without admission, paying with proof of work; this cannot be changed.
    #[arg(long)]
    open: bool,
    /// The first difficulty of the proof of work, 8 to 24; by default 18.
    #[arg(long, value_name = "N", requires = "open")]
    difficulty: Option<u32>,
    /// The invitation file to write.
    #[arg(long, value_name = "FILE", default_value = "invitation.json")]
    out: PathBuf,
    /// Go on as `sealroad validator`.
    #[arg(long)]
    run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Whether to print JSON.
#[derive(Debug, Args)]
pub(crate) struct JsonFlag {
    /// Print JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

/// Arguments of `network new`.
#[derive(Debug, Args)]
pub(crate) struct NewNetworkArgs {
    /// The network's name.
    #[arg(long)]
    name: String,
    /// Create this many validators on this machine, 1 to 40.
    #[arg(long, value_name = "N", conflicts_with = "seat", value_parser = clap::value_parser!(u16).range(1..=40))]
    validators: Option<u16>,
    /// The validator file of a founder; repeatable.
    #[arg(long, value_name = "FILE")]
    seat: Vec<PathBuf>,
    /// Folder to write: invitation.json, and with --validators a folder for each.
    #[arg(long, value_name = "DIR")]
    dir: PathBuf,
    /// Port of the first validator on this machine, the others follow; 0 for any free ones.
    #[arg(long, default_value_t = DEFAULT_PORT)]
    port: u16,
    /// Country of the validators' operators, ISO 3166-1 alpha-2.
    #[arg(long, value_name = "XX", default_value = "CN")]
    country: String,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Arguments of `network seat`.
#[derive(Debug, Args)]
pub(crate) struct ValidatorFileArgs {
    /// The validator's display name.
    #[arg(long)]
    name: String,
    /// The address at which other nodes reach it.
    #[arg(long, value_name = "HOST:PORT")]
    address: String,
    /// File to write; by default the validator file is printed.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Arguments of `network join`.
#[derive(Debug, Args)]
pub(crate) struct JoinArgs {
    /// The invitation's file, or its link.
    file: PathBuf,
    /// The firm's name.
    #[arg(long, required_unless_present = "keep_data")]
    name: Option<String>,
    /// The firm's country, ISO 3166-1 alpha-2.
    #[arg(long, value_name = "XX", required_unless_present = "keep_data")]
    country: Option<String>,
    /// The firm's role in trade.
    #[arg(long, value_enum, default_value_t = RoleArg::Exporter)]
    role: RoleArg,
    /// Keep the firm's name off the ledger; only the operators and those it deals with learn it.
    #[arg(long)]
    unlisted: bool,
    #[command(flatten)]
    offer: OfferArgs,
    #[command(flatten)]
    moving: moving::MoveArgs,
    /// Go on as `sealroad validator`.
    #[arg(long)]
    run: bool,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// The values of `--role`.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(crate) enum RoleArg {
    Manufacturer,
    Exporter,
    Buyer,
    Carrier,
    Forwarder,
    Warehouse,
    Inspector,
}

impl From<RoleArg> for Role {
    fn from(trade: RoleArg) -> Self {
        match trade {
            RoleArg::Manufacturer => Self::Manufacturer,
            RoleArg::Exporter => Self::Exporter,
            RoleArg::Buyer => Self::Buyer,
            RoleArg::Carrier => Self::Carrier,
            RoleArg::Forwarder => Self::Forwarder,
            RoleArg::Warehouse => Self::Warehouse,
            RoleArg::Inspector => Self::Inspector,
        }
    }
}

/// Runs a network subcommand.
pub(crate) fn run(context: &CliContext, command: NetworkCommand) -> Result<u8> {
    match command {
        NetworkCommand::Id { invitation } => maintenance::print_network_id(context, invitation.as_deref()),
        NetworkCommand::Party => governance::print_party(context),
        NetworkCommand::New(new) => create_network(context, &new),
        NetworkCommand::Open { address } => open_to_others(context, &address),
        NetworkCommand::Seat(args) => write_validator_file(context, &args),
        NetworkCommand::Join(join) => join_network(context, &join),
        NetworkCommand::Bring(args) => migrate::run(context, &args),
        NetworkCommand::Know { seat: path } => save_validator_address(context, &path),
        NetworkCommand::Status(JsonFlag { json }) => status::show(context, json),
        NetworkCommand::Invite { out, device, to, json } => invite(context, &out, device, to.as_deref(), json),
        NetworkCommand::Trust { file } => trust_invitation(context, &file),
        NetworkCommand::SignAgain(args) => sign_again::run(context, &args),
        NetworkCommand::Found(args) => found_network(context, &args),
        NetworkCommand::Apply { offer, json } => applications::apply(context, &offer, json),
        NetworkCommand::Pending(JsonFlag { json }) => applications::show_pending(context, json),
        NetworkCommand::Admit(args) => applications::admit(context, &args),
        NetworkCommand::Vouch(args) => governance::vouch(context, &args),
        NetworkCommand::Decline(entries) => applications::decide(context, &entries, "no"),
        NetworkCommand::Suspend(member) => governance::vote_on_member(context, &member, "suspended"),
        NetworkCommand::Difficulty(args) => governance::difficulty(context, &args),
        NetworkCommand::ApproveRules(JsonFlag { json }) => governance::approve_rules(context, json),
        NetworkCommand::SetValidators(change) => governance::change_validators(context, &change),
    }
}

fn create_network(context: &CliContext, new: &NewNetworkArgs) -> Result<u8> {
    let file = new.dir.join("invitation.json");
    let created = match new.validators {
        Some(count) => create_local_validators(context, new, count, &file)?,
        None => {
            let descriptors = new.seat.iter().map(|path| parse_validator_file(&read_file(path)?));
            let invitation = setup::create_network(&new.name, descriptors.collect::<Result<_, _>>()?)?;
            std::fs::create_dir_all(&new.dir).map_err(|error| UserError::file(&new.dir, &error))?;
            write_file(&file, invitation.to_text().as_bytes())?;
            Vec::new()
        }
    };
    let network = Invitation::parse(&read_file(&file)?)?.genesis.network().to_string();
    if new.json {
        print_json(&json!({ "network": network, "invitation": file, "validators": created }))?;
    } else {
        let path = file.display().to_string();
        context.print("terminal.network-founded", &[("network", &network), ("path", &path)]);
        for validator in &created {
            let text = |name: &str| validator[name].as_str().unwrap_or_default();
            outln!("  {}  {}  {}", text("folder"), text("address"), text("party"));
        }
    }
    Ok(0)
}

/// Creates all validators on this machine, each with its own operator: for a trial alliance, or for one firm that will
/// move them to several computers.
fn create_local_validators(context: &CliContext, new: &NewNetworkArgs, count: u16, file: &Path) -> Result<Vec<Value>> {
    let role = Role::Warehouse;
    let lock = KeyLock::Passphrase(passphrase::obtain_new(context)?);
    let mut folders = Vec::new();
    let mut descriptors: Vec<ValidatorDescriptor> = Vec::new();
    for (number, port) in (1..=count).zip(allocate_ports(new.port, count)?) {
        let path = new.dir.join(format!("validator-{number}"));
        let folder = DataFolder::open(&path)?;
        if folder.has_ledger() {
            return Err(UserError::new(ErrorCode::AlreadyFounded));
        }
        let name = format!("{} {number}", new.name);
        descriptors.push(setup::create_validator(
            &folder,
            &lock,
            &name,
            &format!("127.0.0.1:{port}"),
        )?);
        folders.push((folder, setup::minimal_profile(&name, &new.country, role)));
    }
    let invitation = setup::create_network(&new.name, descriptors)?;
    let mut created = Vec::new();
    for ((folder, profile), descriptor) in folders.iter().zip(&invitation.seats) {
        let local_store = node::LocalStore::open(folder)?;
        let party = setup::join(folder, &local_store, &lock, &invitation, JoinAs::New(profile))?;
        created.push(json!({
            "name": descriptor.name,
            "folder": folder.path(),
            "address": descriptor.addresses.first(),
            "party": party.to_string(),
        }));
    }
    write_file(file, invitation.to_text().as_bytes())?;
    Ok(created)
}

/// Ports for validators on this machine: consecutive from `first`, or currently free ones if `first` is 0.
pub(crate) fn allocate_ports(first: u16, count: u16) -> Result<Vec<u16>> {
    let failed = |error: std::io::Error| ErrorCode::NoPort.with("port", first).with("what", error);
    if first != 0 {
        let last = first.checked_add(count - 1).ok_or_else(|| {
            let what = format!("{first} + {count} > {}", u16::MAX);
            failed(std::io::Error::other(what))
        })?;
        return Ok((first..=last).collect());
    }
    // Hold every listener until all ports are chosen, so that none is picked twice.
    let mut held: Vec<TcpListener> = Vec::new();
    for _ in 0..MAX_PORT_ATTEMPTS {
        if held.len() >= usize::from(count) {
            break;
        }
        let port = LISTEN_PORT_RANGE.start()
            + u16::from_be_bytes(node::random()?) % (LISTEN_PORT_RANGE.end() - LISTEN_PORT_RANGE.start());
        // Skip a port that is in use.
        held.extend(TcpListener::bind((Ipv4Addr::LOCALHOST, port)));
    }
    if held.len() < usize::from(count) {
        return Err(failed(std::io::ErrorKind::AddrInUse.into()));
    }
    held.iter()
        .map(|held| Ok(held.local_addr().map_err(failed)?.port()))
        .collect()
}

fn open_to_others(context: &CliContext, address: &str) -> Result<u8> {
    if !links::is_address_wanted(context, address)? {
        return Ok(1);
    }
    let client = Client::open_unlocked(context)?;
    client.call(json!({ "call": "open-to-others", "address": address }))?;
    context.print("terminal.opened", &[("address", address)]);
    Ok(0)
}

/// Creates the validator file for an existing ledger, whether or not an instance has it open.
fn validator_file_from_ledger(context: &CliContext, args: &ValidatorFileArgs) -> Result<String> {
    let client = Client::open_unlocked(context)?;
    let exported = client.call(json!({ "call": "seat-make", "name": args.name, "address": args.address }))?;
    let content = exported["content"].as_str().unwrap_or_default();
    let text = String::from_utf8(decode_base64(content, "seat")?);
    text.map_err(UserError::bad_reply)
}

fn write_validator_file(context: &CliContext, args: &ValidatorFileArgs) -> Result<u8> {
    let data = context.folder()?;
    let text = if data.join("ledger.db").exists() {
        validator_file_from_ledger(context, args)?
    } else {
        let folder = DataFolder::open(data)?;
        let lock = passphrase::obtain_lock(context)?;
        setup::descriptor_json(&setup::create_validator(&folder, &lock, &args.name, &args.address)?)?
    };
    match &args.out {
        Some(out) => context.save(out, text.as_bytes())?,
        None => outln!("{text}"),
    }
    Ok(0)
}

fn save_validator_address(context: &CliContext, path: &Path) -> Result<u8> {
    if let Some(link) = links::given(path) {
        return links::adopt_addresses(context, link);
    }
    let descriptor = parse_validator_file(&read_file(path)?)?;
    let name = descriptor.name.clone();
    save_validator(&context.folder()?, descriptor)?;
    context.print("terminal.seat-noted", &[("name", &name)]);
    Ok(0)
}

fn join_network(context: &CliContext, join: &JoinArgs) -> Result<u8> {
    let (Some(name), Some(country), false) = (&join.name, &join.country, join.moving.keep_data) else {
        let contact = join.offer.contact.as_deref();
        return moving::run(context, &join.moving, &links::read(&join.file)?, contact, join.json);
    };
    let invitation = Invitation::parse(&links::read(&join.file)?)?;
    let profile = Profile {
        visibility: join.unlisted.then_some(Visibility::Unlisted),
        ..setup::minimal_profile(name, country, join.role.into())
    };
    let folder = DataFolder::open(context.folder()?)?;
    let local_store = node::LocalStore::open(&folder)?;
    let lock = passphrase::obtain_lock(context)?;
    let offer = Offer {
        contact: join.offer.contact.clone(),
        validator: join.offer.validator.clone(),
    };
    let party = setup::join_with_offer(&folder, &local_store, &lock, &invitation, (&profile, &offer))?.to_string();
    let code = application::load(&local_store)?.map(|own| own.code(&invitation.genesis.network()));
    let network = invitation.genesis.network().to_string();
    if join.json {
        print_json(&json!({ "party": party, "network": network, "folder": folder.path(), "code": code }))?;
    } else {
        let name = invitation.genesis.name();
        context.print("terminal.joined", &[("network", name), ("party", &party)]);
        if code.is_some() || invitation.open {
            print_terms(context, &invitation);
        }
        if let Some(code) = &code {
            // The application is kept, since the invitation may be older than a removal.
            let is_operator = invitation.seats.iter().any(|seat| seat.party.to_string() == party);
            let is_rejoining = is_operator && offer.validator.is_none();
            let message = if is_rejoining {
                "joining.rejoined"
            } else {
                "terminal.application-code"
            };
            context.print(message, &[("code", code)]);
        }
    }
    drop((local_store, folder));
    run_validator_if(context, join.run)
}

/// Prints who validates and what they will see. Nothing has been sent yet.
fn print_terms(context: &CliContext, invitation: &Invitation) {
    let names: Vec<&str> = invitation.seats.iter().map(|one| one.name.as_str()).collect();
    context.print("terminal.application-validators", &[("names", &names.join(", "))]);
    let terms: &[&str] = match (invitation.rules, &invitation.checkpoint) {
        (Some(2..), _) => &["confidential", "hidden", "members"],
        (_, Some(_)) => &["open", "hidden-open"],
        (_, None) => &["unknown", "hidden-open"],
    };
    for term in terms {
        context.print(&format!("joining.sees.{term}"), &[]);
    }
    if invitation.open {
        context.print("open.means", &[]);
    }
}

fn run_validator_if(context: &CliContext, run: bool) -> Result<u8> {
    let node_options = NodeOptions {
        views: false,
        ..Default::default()
    };
    if run {
        validator::run(context, node_options, false, None)
    } else {
        Ok(0)
    }
}

fn found_network(context: &CliContext, args: &FoundArgs) -> Result<u8> {
    if !links::is_address_wanted(context, &args.address)? {
        return Ok(1);
    }
    let client = Client::open(context)?;
    let passphrase = passphrase::obtain_new(context)?;
    let profile = setup::minimal_profile(&args.name, &args.country, args.role.into());
    let session = client.call(
        json!({ "call": "found-network", "name": args.network, "profile": profile,
        "passphrase": passphrase, "address": args.address, "open": args.open, "difficulty": args.difficulty }),
    )?;
    write_invitation(&client, &args.out, json!({ "call": "invite" }))?;
    drop(client);
    let network = governance::text_field(&session["network"], "network");
    if args.json {
        print_json(&json!({ "network": network, "party": session["party"], "invitation": args.out }))?;
    } else {
        let path = args.out.display().to_string();
        context.print("terminal.network-founded", &[("network", &network), ("path", &path)]);
    }
    run_validator_if(context, args.run)
}

fn trust_invitation(context: &CliContext, file: &Path) -> Result<u8> {
    let (client, _copy) = maintenance::open_existing(context)?;
    let invitation = encode_base64(&links::read(file)?);
    let page = client.call(json!({ "call": "trust", "invitation": invitation }))?;
    let height = page.get("height").map(Value::to_string).unwrap_or_default();
    context.print("terminal.trusted", &[("height", &height)]);
    Ok(0)
}

/// Returns the link.
fn write_invitation(client: &Client, out: &Path, request: Value) -> Result<String> {
    let invited = client.call(request)?;
    let content = invited.pointer("/file/content").and_then(Value::as_str);
    let content = content.ok_or(ErrorCode::BadReply)?;
    write_file(out, &decode_base64(content, "invitation")?)?;
    Ok(governance::text_field(&invited, "link"))
}

fn invite(context: &CliContext, out: &Path, for_device: bool, to: Option<&str>, json: bool) -> Result<u8> {
    // A partner's ticket is stored, which a copy of the folder could not do.
    let (client, _copy) = match to {
        Some(_) => (Client::open_unlocked(context)?, None),
        None => maintenance::open_existing(context)?,
    };
    let partner = to
        .map(|text| crate::files::partner_files::partner(&client, text))
        .transpose()?;
    let link = write_invitation(
        &client,
        out,
        json!({ "call": "invite", "device": for_device, "partner": partner }),
    )?;
    if json {
        return print_json(&json!({ "path": out, "link": link })).map(|()| 0);
    }
    outln!("{link}");
    context.print("terminal.written", &[("path", &out.display().to_string())]);
    Ok(0)
}
