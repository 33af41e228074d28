//! Carries attestations over the network: serves `POST /v1/attest` and sends it to validators.

use super::requester::Requester;
use super::validators::ValidatorDirectory;
use crate::error::{NodeError, Result};
use crate::runtime::Node;
use crate::runtime::attest::{Asker, AttestRequest, Declined, Question};
use crate::runtime::workers::Attester;
use bytes::Bytes;
use ledger::{Party, PublicKey};
use std::sync::Arc;
use systems::shared::entitlement::may_read;
use transport::{Path, Reply, RequestError, Transport};

/// The route's limit on a response.
const MAX_RESPONSE_BYTES: usize = 4 << 20;

/// Answers a request.
pub fn serve(node: &Node, requester: &Requester, request: &AttestRequest) -> Result<Reply> {
    let asker = if requester.is_validator {
        Asker::Validator
    } else {
        Asker::Reader(requester.party())
    };
    let refuse = |declined: Declined| {
        let (status, code) = declined.refusal();
        Reply::refused(status, code, "")
    };
    if matches!(&request.question, Question::Score(question) if !may_prove(requester, &question.firm)) {
        return Ok(refuse(Declined::Refused));
    }
    let response = match node.answer_attestation(asker, request)? {
        Ok(response) => response,
        Err(declined) => return Ok(refuse(declined)),
    };
    let body = serde_json::to_vec(&response).map_err(|error| NodeError::Unknown(error.to_string()))?;
    Ok(if body.len() <= MAX_RESPONSE_BYTES {
        Reply::whole(body)
    } else {
        refuse(Declined::TooLarge)
    })
}

/// Whether a requester is a device of the firm that may read its credit. Being a validator is not enough, although that
/// shows every score: a proof speaks for the firm.
fn may_prove(requester: &Requester, firm: &Party) -> bool {
    let mandate = requester.device.as_ref().and_then(|device| device.mandate.as_ref());
    requester.party() == Some(*firm) && mandate.is_some_and(|mandate| may_read(&mandate.kinds, "credit"))
}

/// Lets the node ask the validators.
pub fn connect(node: &Node, transport: &Arc<Transport>, validators: &Arc<ValidatorDirectory>) {
    let client = AttestClient {
        transport: Arc::clone(transport),
        validators: Arc::clone(validators),
    };
    // A ledger has only one network, so the first client stays.
    let _set_already = node.shared.attester.set(Arc::new(client));
}

/// Sends requests to validators by their vote keys.
struct AttestClient {
    transport: Arc<Transport>,
    validators: Arc<ValidatorDirectory>,
}

impl Attester for AttestClient {
    fn ask(&self, vote: &PublicKey, request: Vec<u8>) -> Result<Vec<u8>, RequestError> {
        let unknown = || RequestError::Unreachable {
            what: "no address of this validator".to_owned(),
        };
        let peer = self.validators.node_keys().remove(vote).ok_or_else(unknown)?;
        let response = self
            .transport
            .request_blocking(peer, Path::Attest, "", Bytes::from(request))?;
        Ok(response.to_vec())
    }
}
