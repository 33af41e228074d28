//! A test client for a desktop's direct exchange, with its request and response types.

use super::desktop::Desktop;
use bytes::Bytes;
use ledger::{Hash, PublicKey, Record, SecretKey};
use node::transport::{Address, Path, RequestError};
use node::{PeerRefusal, ValidatorDescriptor};
use sealroad_tests::peer_client::PeerClient;
use serde::Deserialize;
use serde_json::{Value, json};

/// An exchange request whose parts can hold arbitrary content.
#[derive(Clone, Default)]
pub struct ExchangeRequest {
    pub evidence: Vec<String>,
    pub have: Vec<Hash>,
    pub rejected: Vec<Value>,
    pub records: Vec<String>,
    pub wanted: Vec<String>,
    pub withheld: Vec<Value>,
}

impl ExchangeRequest {
    /// A lot's records and its shipment's, as an honest desktop sends them to the consignee: the lot is only named.
    pub fn without_lot(records: &[Record]) -> Self {
        Self {
            withheld: vec![json!({"subject": records[0].subjects()[0], "subscribers": []})],
            ..Self::from_records(&records[1..])
        }
    }

    pub fn from_records(records: &[Record]) -> Self {
        Self {
            records: records.iter().map(|record| record.text().to_owned()).collect(),
            ..Self::default()
        }
    }

    pub fn to_json(&self) -> String {
        let withheld = if self.withheld.is_empty() {
            String::new()
        } else {
            format!(r#","withheld":{}"#, json!(self.withheld))
        };
        format!(
            r#"{{"evidence":[{}],"form":"sealroad-exchange.1","have":{},"not_kept":{},"records":[{}],"wanted":{}{withheld}}}"#,
            self.evidence.join(","),
            json!(self.have),
            json!(self.rejected),
            self.records.join(","),
            json!(self.wanted),
        )
    }
}

/// A desktop's response.
#[derive(Debug, Default, Deserialize)]
pub struct ExchangeResponse {
    pub evidence: Vec<Value>,
    pub have: Vec<Hash>,
    pub not_kept: Vec<PeerRefusal>,
    pub records: Vec<Value>,
    pub wanted: Vec<String>,
}

impl ExchangeResponse {
    /// The rule codes for which sent records were rejected.
    pub fn rejection_rules(&self) -> Vec<&str> {
        self.not_kept.iter().map(|one| one.rule.as_str()).collect()
    }

    /// The ids of the records that the desktop hands over.
    pub fn record_ids(&self) -> Vec<Hash> {
        let parse = |record: &Value| Record::parse(record.to_string().as_bytes()).unwrap().id();
        self.records.iter().map(parse).collect()
    }
}

/// A client that sends exchange requests to a desktop.
pub struct ExchangeClient {
    pub key: PublicKey,
    client: PeerClient,
}

impl ExchangeClient {
    /// Connects with a fresh random key.
    pub fn new(desktop: &Desktop) -> Self {
        Self::with_key(desktop, &node::random().unwrap())
    }

    /// Connects with the key of this seed.
    pub fn with_key(desktop: &Desktop, seed: &[u8; 32]) -> Self {
        Self::connect(desktop.world.genesis.network(), seed, &desktop.descriptor())
    }

    /// Connects through another address.
    pub fn via(desktop: &Desktop, address: Address) -> Self {
        let network = desktop.world.genesis.network();
        Self::connect(network, &node::random().unwrap(), &desktop.descriptor_at(address))
    }

    /// Connects to the node that the descriptor names.
    pub fn connect(network: Hash, seed: &[u8; 32], descriptor: &ValidatorDescriptor) -> Self {
        let secret = SecretKey::from_seed(seed);
        Self {
            key: secret.public(),
            client: PeerClient::with_key(secret, network, descriptor),
        }
    }

    pub fn send(&self, message: &ExchangeRequest) -> Result<ExchangeResponse, RequestError> {
        let response = self.send_bytes(message.to_json().into_bytes())?;
        Ok(serde_json::from_slice(&response).unwrap())
    }

    pub fn send_bytes(&self, body: impl Into<Bytes>) -> Result<Bytes, RequestError> {
        self.request(Path::Exchange, "", body.into())
    }

    pub fn request(&self, path: Path, query: &str, body: Bytes) -> Result<Bytes, RequestError> {
        self.client.request(path, query, body)
    }
}
