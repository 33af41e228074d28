//! A parcel's reported events, and what they mean together. They form a set, so neither the order of files nor a
//! colleague's import of the same file changes the result.
//! An *entry* is one report, known by its time and status; it is *standing* unless removed. An *event* is a standing
//! entry as interpreted: "delivered" after "returning" means "returned".

use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::status_words::parcels::ATTENTION;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use shipping::journey::origin::UsedReading;
use std::collections::BTreeMap;
use systems::shared::annotation::notes_subject;
use systems::{HasSubjectType, Payload, SubjectType};
use trade::consumers::types::{ConsumerOrder, ParcelEvent, ParcelStatus};
use trade::consumers::{self, EVENTS_FIELD, PLACES_FIELD};
use workspace::query::days::day_of;
use workspace::query::pending::PendingView;
use workspace::query::timeline::DecodedRecord;
use workspace::reads::if_on_this_device;
use workspace::records::private::read_private_field;

/// The private field that holds a [`Label`], in each record that replaces a tracking number.
pub(super) const LABEL_FIELD: &str = "parcel_label";

/// Which of a parcel's tracking numbers is current, by position: the numbers are erased with the consumer, but the
/// events that refer to them are not. This form is stored.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Label {
    /// 0 for the first number.
    pub(super) current: u32,
    /// The oldest number whose reports still count. It equals `current`, unless earlier reports were kept.
    pub(super) oldest: u32,
}

/// An element of the private field `parcel_events`. A stored form.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) at: Time,
    pub(super) status: ParcelStatus,
    /// A notice of trouble. Like any notice, it leaves the parcel's status as it is.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) needs_attention: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) country: Option<String>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) by_hand: bool,
    /// The position of its tracking number. Earlier releases store none, and mean the number current at signing.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) label: Option<u32>,
    /// The highest revision of an event counts. An odd revision removes the event. A removal by hand also holds when a
    /// later file repeats the event.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) revision: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) reading: Option<UsedReading>,
    /// The element of `parcel_places` with the same index.
    #[serde(skip)]
    pub(super) wording: Wording,
    /// The name of the file that reported it. It is stored in `parcel_places`, after the wordings of all entries, and
    /// is erased with them.
    #[serde(skip)]
    pub(super) source: String,
    /// The record that holds it; none until it is signed.
    #[serde(skip)]
    pub(super) record: Option<Hash>,
}

/// A report in the carrier's own words.
#[derive(Clone, Debug, Default)]
pub(super) struct Wording {
    pub(super) place: String,
    pub(super) text: String,
}

impl Entry {
    pub(super) const fn is_removed(&self) -> bool {
        !self.revision.is_multiple_of(2)
    }

    pub(super) fn is_mere_notice(&self) -> bool {
        self.status == ParcelStatus::Notice && !self.needs_attention
    }

    /// Its name in message keys.
    pub(super) fn name(&self) -> String {
        if self.needs_attention {
            ATTENTION.to_owned()
        } else {
            super::status_name(self.status)
        }
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn has_field(decoded: &DecodedRecord, name: &str) -> bool {
    decoded.stored.record.commits().iter().any(|field| field.name == name)
}

/// The replacements of the tracking number among an order's notes, each with the height of its block.
fn labels(pending: &PendingView<'_>, notes: &[DecodedRecord]) -> Result<Vec<(u64, Label)>> {
    let mut labels = Vec::new();
    for note in notes.iter().filter(|note| has_field(note, LABEL_FIELD)) {
        let label: Option<Label> = read_private_field(pending.workspace, &note.stored.record.id(), LABEL_FIELD)?;
        labels.push((note.stored.height, label.ok_or(ErrorCode::DetailsNotHere)?));
    }
    Ok(labels)
}

#[derive(Clone, Copy)]
enum Wordings {
    Read,
    Skip,
}

#[derive(Default)]
pub(super) struct History {
    pub(super) label: Label,
    /// The entries that count: the reports of the current number, and all that a person has entered.
    pub(super) entries: BTreeMap<(Time, ParcelStatus), Entry>,
    /// The reports of replaced numbers, in all their revisions.
    pub(super) superseded: Vec<Entry>,
    /// The delivery on the ledger, if it was signed for a status.
    pub(super) delivery: Option<Hash>,
}

impl History {
    pub(super) fn read(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Self> {
        Self::read_of(pending, &order.order, order.shipment.as_ref(), Wordings::Skip)
    }

    pub(super) fn read_with_wording(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Self> {
        Self::read_of(pending, &order.order, order.shipment.as_ref(), Wordings::Read)
    }

    fn read_of(
        pending: &PendingView<'_>,
        order: &Subject,
        shipment: Option<&Subject>,
        wordings: Wordings,
    ) -> Result<Self> {
        let workspace = pending.workspace;
        let mut history = Self::default();
        let mut records = pending.history(&notes_subject(&workspace.party(), order, false))?;
        let labels = labels(pending, &records)?;
        history.label = labels.last().map(|(_, label)| *label).unwrap_or_default();
        if let Some(shipment) = shipment {
            records.extend(pending.history(shipment)?);
        }
        for decoded in &records {
            let record = &decoded.stored.record;
            if *record.party() != workspace.party() || !has_field(decoded, EVENTS_FIELD) {
                continue;
            }
            let id = record.id();
            if matches!(decoded.payload, Payload::Delivered(_)) {
                history.delivery = Some(id);
            }
            let entries: Vec<Entry> =
                read_private_field(workspace, &id, EVENTS_FIELD)?.ok_or(ErrorCode::DetailsNotHere)?;
            let stored: Option<Vec<(String, String)>> = match wordings {
                Wordings::Read => read_private_field(workspace, &id, PLACES_FIELD)?,
                Wordings::Skip => None,
            };
            let mut stored = stored.unwrap_or_default();
            let sources = stored.split_off(entries.len().min(stored.len()));
            let mut sources = sources.into_iter().map(|(_, file_name)| file_name);
            let mut wordings = stored.into_iter().map(|(place, text)| Wording { place, text });
            let label_at_signing = labels.iter().rfind(|(height, _)| *height < decoded.stored.height);
            for entry in entries {
                history.insert(Entry {
                    label: entry
                        .label
                        .or(Some(label_at_signing.map_or(0, |(_, label)| label.current))),
                    wording: wordings.next().unwrap_or_default(),
                    source: sources.next().unwrap_or_default(),
                    record: Some(id),
                    ..entry
                });
            }
        }
        Ok(history)
    }

    /// Adds an entry, and returns whether it is new or a later revision. Of two notices in the same minute, a notice of
    /// trouble wins.
    pub(super) fn insert(&mut self, mut entry: Entry) -> bool {
        let label = *entry.label.get_or_insert(self.label.current);
        if !entry.by_hand && !(self.label.oldest..=self.label.current).contains(&label) {
            self.superseded.push(entry);
            return false;
        }
        let key = (entry.at, entry.status);
        let is_new = self
            .entries
            .get(&key)
            .is_none_or(|known| (known.revision, known.needs_attention) < (entry.revision, entry.needs_attention));
        if is_new {
            self.entries.insert(key, entry);
        }
        is_new
    }

    /// Begins the history of a new tracking number.
    pub(super) fn replace_number(&mut self, keeps_reports: bool) {
        let entries = std::mem::take(&mut self.entries);
        // An undone replacement may have left events behind.
        let used = entries.values().chain(&self.superseded).filter_map(|entry| entry.label);
        self.label.current = used.fold(self.label.current, u32::max).saturating_add(1);
        if !keeps_reports {
            self.label.oldest = self.label.current;
        }
        for entry in entries.into_values() {
            self.insert(entry);
        }
    }

    /// The reports of replaced numbers that were not removed.
    pub(super) fn standing_superseded(&self) -> Vec<&Entry> {
        let mut newest = BTreeMap::new();
        for entry in &self.superseded {
            let known = newest.entry((entry.at, entry.status, entry.label)).or_insert(entry);
            if known.revision < entry.revision {
                *known = entry;
            }
        }
        newest.retain(|(at, status, _), entry| {
            !entry.is_removed() && !self.entries.get(&(*at, *status)).is_some_and(Entry::is_removed)
        });
        newest.into_values().collect()
    }

    /// Removes an event, also from the files that repeat it.
    pub(super) fn overrule(&mut self, key: (Time, ParcelStatus)) {
        if let Some(entry) = self.entries.get_mut(&key)
            && !entry.is_removed()
        {
            entry.revision += 1;
            entry.by_hand = true;
            entry.record = None;
        }
    }

    /// The revision to give a reported event. It restores an event that a changed reading removed, but not one that a
    /// person removed.
    pub(super) fn reported_revision(&self, key: (Time, ParcelStatus)) -> u32 {
        let known = self.entries.get(&key).filter(|known| !known.by_hand);
        known.map_or(0, |known| known.revision.saturating_add(known.revision % 2))
    }

    /// The entries that are not removed, by time.
    pub(super) fn standing(&self) -> impl Iterator<Item = &Entry> {
        self.entries.values().filter(|entry| !entry.is_removed())
    }

    /// Each standing entry with what it means after those before it; none if it came too late to mean anything.
    pub(super) fn interpreted(&self) -> Vec<(&Entry, Option<ParcelStatus>)> {
        use ParcelStatus::{Announced, Damaged, Delivered, Lost, Notice, Returned, Returning};
        let mut current = None;
        let mut label = None;
        let mut all = Vec::new();
        for entry in self.standing() {
            // A new number is a new journey.
            if entry.label > label {
                label = entry.label;
                current = None;
            }
            let meaning = match (current, entry.status) {
                // A notice is no status, and damage does not undo a delivery.
                (_, Notice) | (Some(Delivered), Damaged) => None,
                // A person's word overrides the rules below.
                (_, status) if entry.by_hand => Some(status),
                // Reports change nothing once their number is superseded, or the parcel is back.
                _ if entry.label < label => None,
                (Some(Returned), _) => None,
                (_, status @ (Returning | Returned | Lost)) => Some(status),
                // Carriers report the way back in the words of the way there.
                (Some(Returning), Delivered) => Some(Returned),
                (Some(Returning), _) => Some(Returning),
                // A late scan does not undo a delivery, nor a late announcement any progress.
                (Some(Delivered), _) | (Some(_), Announced) => None,
                (_, status) => Some(status),
            };
            current = meaning.or(current);
            all.push((entry, meaning));
        }
        all
    }

    /// The time of the last notice of trouble, unless a status has followed it.
    pub(super) fn open_trouble(&self) -> Option<Time> {
        let last = self.standing().filter(|entry| entry.needs_attention).last()?;
        let is_later = |entry: &Entry| entry.status != ParcelStatus::Notice && entry.at > last.at;
        (!self.standing().any(is_later)).then_some(last.at)
    }

    pub(super) fn events(&self) -> Vec<ParcelEvent> {
        let event = |(entry, status): (&Entry, Option<ParcelStatus>)| {
            Some(ParcelEvent {
                at: entry.at,
                status: status?,
                country: entry.country.clone(),
            })
        };
        self.interpreted().into_iter().filter_map(event).collect()
    }
}

/// A parcel's events by time. The last is its status.
pub fn events(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ParcelEvent>> {
    Ok(History::read(pending, order)?.events())
}

/// The day since which the status of a parcel is *lost*.
pub fn lost_on(pending: &PendingView<'_>, shipment: &Subject, orders: &[Subject]) -> Result<Option<NaiveDate>> {
    let Some(subject) = orders.iter().find(|subject| subject.is_a(SubjectType::Order)) else {
        return Ok(None);
    };
    // Most parcels have no such event, and reading an order costs more than its events.
    let Some(history) = if_on_this_device(History::read_of(pending, subject, Some(shipment), Wordings::Skip))? else {
        return Ok(None);
    };
    if history.standing().all(|entry| entry.status != ParcelStatus::Lost) {
        return Ok(None);
    }
    let order = if_on_this_device(consumers::read(pending, subject))?.flatten();
    // The statuses are those of the order's own parcel, and say nothing of its other shipments.
    if order.is_none_or(|order| order.shipment.as_ref() != Some(shipment)) {
        return Ok(None);
    }
    let events = history.events();
    let losses = events
        .iter()
        .rev()
        .take_while(|event| event.status == ParcelStatus::Lost);
    Ok(losses.last().map(|event| day_of(event.at)))
}

/// Whether the order is the replacement of a parcel that was delivered after all.
pub(crate) fn has_original_arrived(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    let Some(follows) = order.sale.follows.as_ref().filter(|follows| follows.is_replacement) else {
        return Ok(false);
    };
    let Some(source) = consumers::read(pending, &follows.source)? else {
        return Ok(false);
    };
    let events = events(pending, &source)?;
    let was_lost = events.iter().any(|event| event.status == ParcelStatus::Lost);
    let delivery = events.last().filter(|event| event.status == ParcelStatus::Delivered);
    // A delivery before the replacement, with no loss, is no surprise: the goods were replaced for another reason.
    Ok(delivery.is_some_and(|event| was_lost || event.at > order.entered_at))
}
