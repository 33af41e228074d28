//! What the actions on a selection share: reading it, noting problems, and submitting many orders' records together.

use base::error::{ErrorCode, Result, UserError};
use base::i18n::{Language, translate};
use ledger::{Record, Subject};
use node::Outcome;
use std::collections::BTreeSet;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelProblem};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::parallel::read_each;
use workspace::query::pending::PendingView;
use workspace::records::compose::{Composer, SaltedFields};
use workspace::records::details::Change;
use workspace::records::private;
use workspace::records::submit::{sign_all, submit_with_timeout};

/// Orders whose records are submitted together.
pub(crate) const CHUNK: usize = 250;
/// Blocks that may wait in memory to be indexed.
const MAX_VIEWS_LAG: u64 = 4;

/// Held while an action reads and signs, so that a second one on this computer sees its result.
#[derive(Default)]
pub(crate) struct Exclusive(pub(crate) parking_lot::Mutex<()>);

/// Records with their private fields.
pub(crate) type Signed = (Vec<Record>, Vec<SaltedFields>);

pub(crate) fn problem(order: &ConsumerOrder, reason: String) -> ParcelProblem {
    ParcelProblem {
        order: order.order.clone(),
        number: order.sale.number.clone(),
        reason,
    }
}

pub(crate) fn sign(workspace: &Workspace, composer: &mut Composer<'_>, changes: &[Change]) -> Result<Signed> {
    let identity = workspace.identity();
    let mut all = Vec::new();
    for (payload, private) in changes {
        all.extend(composer.draft_document(&identity.party, payload, private, workspace.clock.now())?);
    }
    let (drafts, salted): (Vec<_>, _) = all.into_iter().unzip();
    Ok((sign_all(workspace, &identity, &drafts)?, salted))
}

/// One action on a selection.
pub(crate) struct Run<'a> {
    pub(crate) workspace: &'a Workspace,
    pub(crate) language: Language,
    pub(crate) problems: Vec<ParcelProblem>,
}

impl<'a> Run<'a> {
    pub(crate) fn new(workspace: &'a Workspace) -> Result<Self> {
        Ok(Self {
            workspace,
            language: settings::language(&workspace.local_store)?,
            problems: Vec::new(),
        })
    }

    pub(crate) fn text(&self, key: &str, values: &[(&str, &str)]) -> String {
        translate(self.language, key, values)
    }

    pub(crate) fn skip(&mut self, order: &ConsumerOrder, key: &str) {
        self.problems.push(problem(order, self.text(key, &[])));
    }

    /// The message of an error about one order. A missing key or a failing disk ends the whole action instead.
    pub(crate) fn reason(&self, error: UserError) -> Result<String> {
        let lacks_key = error.code == ErrorCode::Locked || error.code == ErrorCode::NoKey;
        if lacks_key || error.is_storage_failure() || error.code.starts_with("node.") {
            Err(error)
        } else {
            Ok(error.message(self.language))
        }
    }

    /// Reads the orders, each once and oldest first. Those that cannot be read become problems.
    pub(crate) fn read(&mut self, pending: &PendingView<'_>, orders: &[Subject]) -> Result<Vec<ConsumerOrder>> {
        let mut found = Vec::new();
        let orders = Vec::from_iter(BTreeSet::from_iter(orders));
        let outcomes = read_each(&orders, |order| Ok(consumers::read(pending, order)))?;
        for (order, outcome) in orders.into_iter().zip(outcomes) {
            let reason = match outcome {
                Ok(Some(order)) => {
                    found.push(order);
                    continue;
                }
                Ok(None) => self.reason(ErrorCode::ParcelNumberOrder.into())?,
                Err(error) => self.reason(error)?,
            };
            let number = number_of(order);
            let order = order.clone();
            self.problems.push(ParcelProblem { order, number, reason });
        }
        // Within a day, shorter numbers come first, so that order 999 precedes 1000.
        found.sort_by_cached_key(|order| (order.sale.ordered_on.clone(), order.sale.number.len()));
        Ok(found)
    }

    /// Returns the orders of which all records were accepted. The others become problems.
    pub(crate) fn submit(&mut self, orders: Vec<(&ConsumerOrder, Result<Signed>)>) -> Result<Vec<Subject>> {
        let numbered = orders
            .into_iter()
            .map(|(order, signed)| (&order.order, order.sale.number.clone(), signed));
        self.submit_numbered(numbered.collect())
    }

    /// Like [`Self::submit`], for any subjects with their numbers.
    pub(crate) fn submit_numbered(&mut self, orders: Vec<(&Subject, String, Result<Signed>)>) -> Result<Vec<Subject>> {
        let problem = |order: &Subject, number, reason| ParcelProblem {
            order: order.clone(),
            number,
            reason,
        };
        let mut records = Vec::new();
        let mut salted = Vec::new();
        let mut ranges = Vec::new();
        for (order, number, signed) in orders {
            match signed {
                Ok((its_records, its_fields)) => {
                    ranges.push((order, number, records.len()..records.len() + its_records.len()));
                    records.extend(its_records);
                    salted.extend(its_fields);
                }
                Err(error) => self.problems.push(problem(order, number, self.reason(error)?)),
            }
        }
        if records.is_empty() {
            return Ok(Vec::new());
        }
        // Records hold only hashes of private fields. The values are stored first, so that no accepted record lacks
        // them.
        private::store_openings(self.workspace, &records, salted)?;
        let receipts = submit_with_timeout(self.workspace, records)?;
        private::discard_refused(self.workspace, &receipts)?;
        self.workspace.node.limit_views_lag(MAX_VIEWS_LAG);
        let mut done = Vec::new();
        for (order, number, range) in ranges {
            let refusal = receipts[range].iter().find_map(|receipt| match &receipt.outcome {
                Outcome::Refused(violation) => Some(UserError::from(violation.clone())),
                Outcome::Confirmed { .. } | Outcome::Signed => None,
            });
            match refusal {
                Some(error) => self.problems.push(problem(order, number, error.message(self.language))),
                None => done.push(order.clone()),
            }
        }
        Ok(done)
    }
}
