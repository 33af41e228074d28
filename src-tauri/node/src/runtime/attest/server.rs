//! A validator's side of an attestation: checks who asks, computes the statement and signs it.

use super::message::{AttestRequest, AttestResponse, HashesStatement, Question};
use super::source::LedgerSource;
use crate::chain::evidence::{prove_blocks, prove_records};
use crate::error::{Halt, NodeError, Result};
use crate::runtime::node::Node;
use crate::store::{LEDGER_FILE, Store};
use ledger::commit::CommitSignature;
use ledger::disclosure::{Audience, Disclosure, Statement};
use ledger::light::Certified;
use ledger::{Attestation, Hash, Header, Party, SecretKey, Subject};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::access::Reading;
use systems::credit::score::AsOf;
use systems::projection::{ProjectionError, project};

/// Records that one file may hold.
const MAX_SHOWN_RECORDS: usize = 2_000;

/// Who asks for an attestation.
#[derive(Clone, Copy, Debug)]
pub enum Asker {
    /// A validator, which holds the whole ledger.
    Validator,
    /// A device of this party, or an unidentified node.
    Reader(Option<Party>),
}

/// Why a validator does not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Declined {
    /// The requester may not ask this, or the subject does not exist.
    Refused,
    /// It does not have the requested block yet.
    Behind,
    /// The statement exceeds a limit.
    TooLarge,
}

impl Declined {
    /// All reasons.
    pub const ALL: [Self; 3] = [Self::Refused, Self::Behind, Self::TooLarge];

    /// The HTTP status and the code of the refusal.
    pub const fn refusal(self) -> (u16, &'static str) {
        match self {
            Self::Refused => (403, "attest.refused"),
            Self::Behind => (409, "attest.behind"),
            Self::TooLarge => (422, "attest.too-large"),
        }
    }
}

/// An answer, or why there is none.
type Answer<T> = Result<Result<T, Declined>>;

/// A statement before it is signed.
struct Computed {
    /// Its canonical bytes.
    bytes: Vec<u8>,
    /// The statement again, if it is to be sent in an evidence file.
    evidence: Option<Statement>,
}

fn malformed(error: impl std::fmt::Display) -> NodeError {
    NodeError::damaged(LEDGER_FILE, format!("a statement: {error}"))
}

fn raw(bytes: &[u8]) -> Result<Box<RawValue>> {
    serde_json::from_slice(bytes).map_err(malformed)
}

impl Node {
    /// The vote key of a full node that can trust its own ledger.
    pub(super) fn attesting_key(&self) -> Result<Option<Arc<SecretKey>>> {
        if self.is_light()? || self.halt_reason() == Some(Halt::Damaged) {
            return Ok(None);
        }
        self.with_driver(|driver| Ok(driver.config.vote_key.clone()))
    }

    /// Answers a request from this node's own ledger.
    pub(crate) fn answer_attestation(&self, asker: Asker, request: &AttestRequest) -> Answer<AttestResponse> {
        let key = self.attesting_key()?.ok_or(NodeError::Halted(Halt::NoVoteKey))?;
        let Some(head) = self.read(|store| store.certified_header(request.height))? else {
            return Ok(Err(Declined::Behind));
        };
        if self.is_too_old_for(&request.question, &head.header) {
            return self.moved_from(head).map(Ok);
        }
        let computed = match self.compute(asker, &head.header, &request.question)? {
            Ok(computed) => computed,
            Err(declined) => return Ok(Err(declined)),
        };
        let changed = computed.evidence.as_ref().map_or(0, |statement| statement.changed);
        if changed > request.height || self.validators_of(request.height)?.get(&key.public()).is_none() {
            return self.moved_from(head).map(Ok);
        }
        let signature = request
            .question
            .domain()
            .sign(&key, &head.header, &Hash::of(&computed.bytes));
        let file = match computed.evidence {
            Some(statement) => Some(self.read(|store| self.assemble(store, head, statement, signature.clone()))?),
            None if matches!(request.question, Question::Score(_)) => Some(self.proved_block(head)?),
            None => None,
        };
        Ok(Ok(AttestResponse::Signed {
            file: file.as_deref().map(raw).transpose()?,
            signature,
            statement: raw(&computed.bytes)?,
        }))
    }

    fn moved_from(&self, requested: Certified) -> Result<AttestResponse> {
        let newest = self.read(Store::newest_certified)?;
        Ok(AttestResponse::Moved(Box::new(newest.unwrap_or(requested))))
    }

    /// Computes the statement that answers a question, from the states at `header` or later.
    fn compute(&self, asker: Asker, header: &Header, question: &Question) -> Answer<Computed> {
        match question {
            Question::Credit(question) => {
                let statement = self.answer_credit(asker, header, question)?;
                Ok(statement
                    .map(|bytes| Computed { bytes, evidence: None })
                    .ok_or(Declined::Refused))
            }
            Question::Market(about) => {
                let height = header.height;
                let time = header.time;
                let statement = self.answer_market(about, AsOf { height, time })?;
                Ok(statement
                    .map(|bytes| Computed { bytes, evidence: None })
                    .ok_or(Declined::Refused))
            }
            // The route has checked that the firm itself asks.
            Question::Score(question) => {
                let statement = self.answer_score(header, question)?;
                Ok(statement
                    .map(|bytes| Computed { bytes, evidence: None })
                    .ok_or(Declined::Refused))
            }
            Question::Disclosure { about, audience } => {
                let statement =
                    self.read(|store| self.statement_for(asker, &LedgerSource::new(store), about, audience))?;
                let statement = match statement {
                    Ok(statement) => statement,
                    Err(declined) => return Ok(Err(declined)),
                };
                Ok(Ok(Computed {
                    bytes: statement.to_bytes().map_err(malformed)?,
                    evidence: Some(statement),
                }))
            }
            Question::Hashes { audience, subjects } => {
                let statement = HashesStatement {
                    audience: audience.clone(),
                    form: "sealroad-hashes.1".to_owned(),
                    hashes: self.read(|store| self.hashes_for(asker, &LedgerSource::new(store), subjects, audience))?,
                    subjects: subjects.clone(),
                };
                Ok(Ok(Computed {
                    bytes: ledger::canonical::to_bytes(&statement).map_err(malformed)?,
                    evidence: None,
                }))
            }
        }
    }

    fn hashes_for(
        &self,
        asker: Asker,
        source: &LedgerSource<'_>,
        subjects: &[Subject],
        audience: &Audience,
    ) -> Result<Vec<Option<Hash>>> {
        let mut hashes = Vec::with_capacity(subjects.len());
        for about in subjects {
            let statement = self.statement_for(asker, source, about, audience)?.ok();
            hashes.push(statement.map(|one| one.hash()).transpose().map_err(malformed)?);
        }
        Ok(hashes)
    }

    fn statement_for(
        &self,
        asker: Asker,
        source: &LedgerSource<'_>,
        about: &Subject,
        audience: &Audience,
    ) -> Answer<Statement> {
        if !self.may_ask(asker, about, audience)? {
            return Ok(Err(Declined::Refused));
        }
        let projection = match project(source, about, audience) {
            Ok(projection) => projection,
            Err(ProjectionError::Unknown) => return Ok(Err(Declined::Refused)),
            Err(ProjectionError::TooLarge) => return Ok(Err(Declined::TooLarge)),
            Err(ProjectionError::Unreadable(what)) => return Err(NodeError::damaged(LEDGER_FILE, what)),
        };
        for linked in &projection.linked {
            if self.reading_of(asker, linked)? != Reading::Whole {
                return Ok(Err(Declined::Refused));
            }
        }
        let fits = projection.statement.records.len() <= MAX_SHOWN_RECORDS;
        Ok(fits.then_some(projection.statement).ok_or(Declined::TooLarge))
    }

    /// How much of a subject a statement may show to the asker.
    fn reading_of(&self, asker: Asker, subject: &Subject) -> Result<Reading> {
        match asker {
            Asker::Validator => Ok(Reading::Whole),
            Asker::Reader(Some(party)) if self.only_forwards(&party, subject)? => Ok(Reading::None),
            Asker::Reader(party) => self.may_read(party.as_ref(), subject),
        }
    }

    /// The answer must not depend on what the audience has bought, or a refusal would name another firm's customers.
    fn may_ask(&self, asker: Asker, about: &Subject, audience: &Audience) -> Result<bool> {
        let Asker::Reader(party) = asker else {
            return Ok(true);
        };
        let for_another = match audience {
            Audience::Public => false,
            Audience::Party(named) => Some(*named) != party,
            Audience::Partner(partner) if self.reading_of(asker, partner)? != Reading::Whole => return Ok(false),
            Audience::Partner(_) => true,
        };
        let subject_type = about.as_str().split(':').next().unwrap_or_default();
        // The statements about these show the audience's own shipments.
        let shows_sales = matches!(subject_type, "lot" | "item" | "container" | "tracking");
        let is_owner = party.is_some() && about.owner() == party;
        Ok(match self.reading_of(asker, about)? {
            Reading::Whole => !for_another || !shows_sales || is_owner,
            Reading::Disclosure => !for_another && matches!(subject_type, "product" | "lot" | "item" | "gs1"),
            Reading::Routing | Reading::None => false,
        })
    }

    /// The evidence file of a statement at `head`, with one signature.
    fn assemble(
        &self,
        store: &Store,
        head: Certified,
        statement: Statement,
        signature: CommitSignature,
    ) -> Result<Vec<u8>> {
        let mut records = BTreeMap::new();
        for id in &statement.records {
            let missing = || NodeError::damaged(LEDGER_FILE, format!("record {id} is missing"));
            let number = store.record_number(id)?.ok_or_else(missing)?;
            records.insert(number, store.stored_record(number)?);
        }
        let height = head.header.height;
        let file = Disclosure {
            attestation: Attestation {
                block: head.header.id(),
                signatures: vec![signature],
            },
            blocks: prove_blocks(store, height, &records)?,
            commit: head.commit,
            genesis: self.genesis().clone(),
            head: head.header,
            openings: Vec::new(),
            records: prove_records(store, &records)?,
            sets: store.set_changes(0, height, u32::MAX)?,
            statement,
        };
        file.to_bytes().map_err(malformed)
    }
}
