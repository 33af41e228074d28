//! Polls an endpoint about our shipments, number by number. A poll that has to pause keeps its queue.
//!
//! An endpoint is a carrier's tracking service, and a number is that of a container, booking or bill of lading. A
//! *refusal* is an answer that the endpoint is busy.

use super::endpoints::{self, Endpoint, Progress, events_namespace, progress_key};
use super::numbers::{self, Wanted};
use super::request::{Answer, Failure, NotFoundBy, Producer, Session};
use super::sent::{self, Identified, Sent};
use super::types::FeedRun;
use super::{NAMESPACE, Round, apply, is_confirmed_only, load, store};
use crate::files::statuses::dcsa_codes::read_polled;
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::Time;
use serde_json::json;
use shipping::tracking::carried;
use std::collections::BTreeMap;

/// Maximum numbers asked for in one poll; the next goes on from there.
const MAX_NUMBERS: usize = 500;
/// A number that is refused this often in a row lets the others go first.
const MAX_REFUSALS: u32 = 2;

struct Poll<'a> {
    round: Round<'a>,
    endpoint: &'a Endpoint,
    progress: Progress,
    run: FeedRun,
}

/// Goes on with a paused poll, or begins one if the interval has passed or the user asks; but never before the time
/// that the endpoint asked for.
pub(super) fn run_if_due(round: Round<'_>, endpoint: &Endpoint, session: &mut Session) -> Result<()> {
    let workspace = round.workspace;
    let setting = &endpoint.setting;
    let now = round.clock.now();
    let key = progress_key(&setting.name);
    let mut progress: Progress = load(workspace, NAMESPACE, &key)?;
    let mut run = progress.last.take().unwrap_or_default();
    let last = run.at.parse::<Time>().ok();
    let interval = i64::from(setting.minutes) * 60_000;
    let is_due = round.is_by_user || last.is_none_or(|last| (now.millis() - last.millis()).abs() >= interval);
    let is_paused = progress.pace.pause(now, setting.per_minute, round.is_by_user).is_some();
    let has_work = if progress.queue.is_empty() { is_due } else { !is_paused };
    if !has_work {
        return Ok(());
    }
    // A paused poll is finished first, unless it keeps being refused: new numbers must then get into the queue.
    let begins = is_due && (progress.queue.is_empty() || progress.pace.refusals >= MAX_REFUSALS);
    if begins {
        run = FeedRun {
            at: now.to_string(),
            ..FeedRun::default()
        };
    }
    // Being busy is no lasting failure, and this round tries again.
    run.failed.take_if(|error| error.code == ErrorCode::FeedsBusy);
    // The user may remove or change the endpoint meanwhile.
    let is_changed = || !endpoints::saved(workspace).is_ok_and(|saved| saved.contains(endpoint));
    let is_cancelled = &|| (round.is_cancelled)() || is_changed();
    let mut poll = Poll {
        round: Round { is_cancelled, ..round },
        endpoint,
        progress,
        run,
    };
    if let Err(error) = poll.run(begins, session) {
        poll.run.failed = Some(error);
        poll.progress.queue.clear();
    }
    if is_changed() {
        return Ok(());
    }
    poll.progress.last = Some(poll.run);
    store(workspace, &key, &poll.progress)
}

impl Poll<'_> {
    fn run(&mut self, begins: bool, session: &mut Session) -> Result<()> {
        let shipments = carried::by_carrier(self.round.workspace, &self.endpoint.setting.carrier)?;
        let wanted = numbers::wanted(&shipments, self.endpoint.setting.key);
        self.progress
            .queue
            .retain(|number| wanted.contains_key(number.as_str()));
        if begins {
            self.begin(&wanted)?;
        }
        if self.progress.queue.is_empty() {
            return Ok(());
        }
        let mut producer = Producer::connect(self.round, self.endpoint, session)?;
        while let Some(number) = self.progress.queue.front().cloned() {
            if !self.ask(&mut producer, &number, &wanted[number.as_str()])? {
                return Ok(());
            }
        }
        // A wrong address answers 404 as an unknown number does, so it is an error only if every number gets it.
        if self.progress.doubts_address && self.progress.not_found == self.progress.asked {
            Err(ErrorCode::FeedsNotFound.into())
        } else {
            Ok(())
        }
    }

    /// Fills the queue, and lets the events of closed shipments expire.
    fn begin(&mut self, wanted: &BTreeMap<String, Wanted<'_>>) -> Result<()> {
        let progress = &mut self.progress;
        let local = &self.round.workspace.local_store;
        progress.asked = 0;
        progress.not_found = 0;
        progress.doubts_address = false;
        let mut numbers: Vec<String> = wanted.keys().map(|number| (*number).to_owned()).collect();
        numbers.retain(|number| !progress.queue.contains(number));
        // Start after the number that was asked for last, so that all get their turn despite `MAX_NUMBERS`.
        let done = numbers.partition_point(|number| *number <= progress.resume_after);
        numbers.rotate_left(done);
        progress.queue.extend(numbers);
        progress.queue.truncate(MAX_NUMBERS);
        let namespace = events_namespace(&self.endpoint.setting.name);
        let known = local.newest_keys(&namespace, u32::MAX)?.into_iter();
        for number in known.filter(|number| !wanted.contains_key(number.as_str())) {
            sent::expire(self.round.workspace, &namespace, &number, self.round.clock.now())?;
        }
        Ok(())
    }

    /// Asks for the first number of the queue. False if the poll has to pause.
    fn ask(&mut self, producer: &mut Producer<'_>, number: &str, wanted: &Wanted<'_>) -> Result<bool> {
        let workspace = self.round.workspace;
        let namespace = events_namespace(&self.endpoint.setting.name);
        let before: Sent = load(workspace, &namespace, number)?;
        let mut sent = before.clone();
        let answer = self.fetch(producer, number, wanted, &mut sent);
        let progress = &mut self.progress;
        let run = &mut self.run;
        if !matches!(answer, Err(Failure::Paused(_))) {
            progress.asked += 1;
            // A number that always fails must not stand in the way of the others.
            progress.resume_after = progress.queue.pop_front().unwrap_or_default();
        }
        let mut listed = Vec::new();
        match answer {
            Ok((events, warning)) => {
                progress.has_answered = true;
                run.failed = run.failed.take().or(warning);
                listed = events;
            }
            Err(Failure::NotFound(by)) => {
                progress.not_found += 1;
                progress.doubts_address |= match by {
                    NotFoundBy::TrackingService => false,
                    NotFoundBy::WebServer => true,
                    // Suspect if the endpoint has never answered, or has known this number before.
                    NotFoundBy::Unknown => !progress.has_answered || !before.events.is_empty(),
                };
            }
            Err(Failure::OfNumber(error)) => run.failed = run.failed.take().or(Some(error)),
            Err(Failure::OfEndpoint(error)) => return Err(error),
            Err(Failure::Paused(refusal)) => {
                if refusal.is_some() && progress.pace.refusals >= MAX_REFUSALS {
                    progress.queue.rotate_left(1);
                }
                run.failed = run.failed.take().or(refusal);
                return Ok(false);
            }
        }
        self.offer(wanted, listed, &mut sent)?;
        // Events are marked as used only after they are signed, so that a crash loses none.
        if sent != before {
            workspace.local_store.put(&namespace, number, &json!(sent))?;
        }
        Ok(true)
    }

    /// Asks for a number's events. Until the endpoint has known the number, its other spellings are tried after ours.
    fn fetch(&mut self, producer: &mut Producer<'_>, number: &str, wanted: &Wanted<'_>, sent: &mut Sent) -> Answer {
        let pace = &mut self.progress.pace;
        let resumed = self
            .progress
            .next_spelling
            .take()
            .filter(|(paused, _)| paused == number);
        // A poll that paused among the other spellings has found ours unknown already.
        let answer = match resumed {
            Some(_) => Err(Failure::NotFound(NotFoundBy::TrackingService)),
            None => producer.events(wanted.parameter(), sent.spelling.as_deref().unwrap_or(number), pace),
        };
        let is_unknown = match &answer {
            Ok((events, _)) => events.is_empty(),
            Err(Failure::NotFound(NotFoundBy::WebServer) | Failure::OfEndpoint(_) | Failure::Paused(_)) => false,
            Err(Failure::NotFound(_) | Failure::OfNumber(_)) => true,
        };
        if !is_unknown || !sent.events.is_empty() {
            return answer;
        }
        let spellings = wanted.alternative_spellings(&self.endpoint.setting.carrier);
        let tried = resumed.map_or(0, |(_, next)| next);
        for (index, spelling) in spellings.into_iter().enumerate().skip(tried) {
            match producer.events(wanted.parameter(), &spelling, pace) {
                Ok((events, warning)) if wanted.recognises(&events) => {
                    sent.spelling = Some(spelling);
                    return Ok((events, warning));
                }
                Err(Failure::Paused(refusal)) => {
                    self.progress.next_spelling = Some((number.to_owned(), index));
                    return Err(Failure::Paused(refusal));
                }
                // The user is told only about the number that they typed.
                _ => {}
            }
        }
        answer
    }

    /// Passes on the unused events of this answer and of earlier ones.
    fn offer(&mut self, wanted: &Wanted<'_>, listed: Vec<Identified>, sent: &mut Sent) -> Result<()> {
        if listed.is_empty() && sent.events.is_empty() {
            return Ok(());
        }
        let workspace = self.round.workspace;
        sent.follow(workspace, &wanted.shipments)?;
        let (news, repeats) = wanted.news(listed, sent);
        self.run.repeats += saturating_u32(repeats as u64);
        let name = &self.endpoint.setting.name;
        let news = read_polled(&workspace.local_store, name, news, is_confirmed_only(workspace)?)?;
        let events = Vec::from_iter(news.iter().map(|(_, event)| event.clone()));
        let lines = apply(workspace, name, &events, &mut self.run)?;
        sent.settle(news, &lines);
        Ok(())
    }
}
