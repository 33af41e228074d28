//! Holds back pages whose upload has failed, so that they keep no others waiting.

use base::convert::saturating_u32;
use base::error::{Result, UserError};
use goods::passport::online::queue::Queue;
use goods::passport::online::uploads::PageKind;
use goods::passport::storage::next_pause;
use goods::passport::website::Failure;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use workspace::open_ledger::Workspace;

/// The longest pause before a recall is tried again.
pub(super) const MAX_RECALL_PAUSE: Duration = Duration::from_secs(15);
/// That for a page without a recall.
const MAX_PAUSE: Duration = Duration::from_secs(600);

struct Retry {
    error: UserError,
    failed_at: Instant,
    pause: Duration,
}

/// By queue, so that a recall is tried at once on a page whose last change has failed.
#[derive(Default)]
pub(super) struct Retries(BTreeMap<(Queue, PageKind), BTreeMap<Subject, Retry>>);

impl Retries {
    /// Up to `count` pages of a queue that are due at `now`.
    pub(super) fn due(
        &mut self,
        workspace: &Workspace,
        queue: Queue,
        kind: PageKind,
        count: usize,
        now: Instant,
    ) -> Result<Vec<Subject>> {
        let failed = self.0.entry((queue, kind)).or_default();
        let limit = count + failed.len();
        let mut waiting = kind.waiting(workspace, queue, saturating_u32(limit as u64))?;
        if waiting.len() < limit {
            let all: BTreeSet<&Subject> = waiting.iter().collect();
            failed.retain(|subject, _| all.contains(subject));
        }
        waiting.retain(|subject| {
            failed
                .get(subject)
                .is_none_or(|retry| retry.failed_at + retry.pause <= now)
        });
        waiting.truncate(count);
        Ok(waiting)
    }

    pub(super) fn note(&mut self, queue: Queue, kind: PageKind, subject: Subject, error: Option<UserError>) {
        let failed = self.0.entry((queue, kind)).or_default();
        let last_pause = failed.remove(&subject).map(|retry| retry.pause).unwrap_or_default();
        if let Some(error) = error {
            let longest = if queue == Queue::Recalls {
                MAX_RECALL_PAUSE
            } else {
                MAX_PAUSE
            };
            let retry = Retry {
                error,
                failed_at: Instant::now(),
                pause: next_pause(last_pause, longest),
            };
            failed.insert(subject, retry);
        }
    }

    /// The failure of the most urgent page.
    pub(super) fn first_failure(&self) -> Option<Failure> {
        let (subject, retry) = self.0.values().flatten().next()?;
        Some(Failure {
            error: retry.error.clone(),
            subject: Some(subject.clone()),
        })
    }
}
