//! Finds the rows of a status sheet that are about consumers' parcels, and what each says. A row is matched to an order
//! by tracking or order number. A parcel may have a second, *last-mile* number, from the carrier that delivers it in
//! the country of destination.

use super::columns::TimeHeader;
use super::parcel_texts::{ParcelTexts, RowMeaning, RowTexts};
use super::rows::Draft;
use super::sheet::Source;
use crate::files::report::remark::Remark;
use base::error::Result;
use formats::answers::{Answers, Question};
use formats::fields::SheetKind;
use formats::spelling::spelling_key;
use formats::status_layout::is_header_of;
use formats::status_words::Qualifier;
use formats::status_words::parcels as words;
use formats::table::{Cell, Row};
use formats::values::{CodeWarning, parse_code};
use formats::vocabulary::is_placeholder;
use ledger::Subject;
use parcels::batch::number_sheet::{self, LAST_MILE, ORDER, TRACKING, WAYBILL};
use parcels::tracking::misread::{denies, status_of};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;
use trade::consumers::types::{ConsumerOrder, ParcelNumbers, ParcelStatus};
use trade::consumers::{self, NUMBERS_FIELD, tracking_key};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::shipments;

/// How the tracking numbers of common parcel carriers begin.
const CARRIER_PREFIXES: [&str; 3] = ["YT", "4PX", "LP0"];

/// The outcome of reading a row about a parcel.
#[derive(Clone)]
pub(in crate::files) enum ParcelRow {
    Status(Subject, ParcelStatus),
    /// It tells no status, but somebody should look at it.
    Adverse(Subject),
    /// It tells no status, or the user leaves it out.
    Idle,
    /// Its words have to be asked about.
    Unclear(Subject, Remark),
    Refused(Remark),
}

impl ParcelRow {
    pub(in crate::files) fn qualify(&mut self, qualifier: Qualifier) {
        if matches!(self, Self::Status(_, status) if denies(qualifier, *status)) {
            *self = Self::Idle;
        }
    }
}

/// The tracking numbers and the order numbers of a row.
type Numbers = [Vec<String>; 2];

/// What the numbers of a row refer to.
#[derive(Clone)]
enum Match {
    Parcel(Rc<ConsumerOrder>),
    /// Found by its order, which has another tracking number.
    Renumbered(Rc<ConsumerOrder>),
    /// Found by its order, under a tracking number that has been replaced.
    Replaced,
    Freight,
    /// No parcel, with the translation key of the reason.
    Unmatched(&'static str),
}

fn is_among(header: &str, lists: &[&str]) -> bool {
    let key = spelling_key(header);
    lists
        .iter()
        .flat_map(|list| list.split_whitespace())
        .any(|name| name == key)
}

/// Whether these are the headers of a parcel carrier's statuses.
pub(in crate::files) fn fits(headers: &[String]) -> bool {
    let mapped = SheetKind::Events.guess_mapping(headers).columns;
    let has = |field: &str| mapped.values().any(|known| known == field);
    let names = |lists: &[&str]| headers.iter().any(|header| is_among(header, lists));
    // Freight has order and waybill numbers too, so these count only in a sheet with at most one unmapped column.
    let has_number = names(&[TRACKING, LAST_MILE]) || (names(&[ORDER, WAYBILL]) && headers.len() <= mapped.len() + 1);
    has_number && has("time") && (has("event") || has("code"))
}

/// Whether an order has had all these tracking numbers.
fn was_numbered(pending: &PendingView<'_>, order: &ConsumerOrder, tracking: &[String]) -> Result<bool> {
    let versions: Vec<ParcelNumbers> = consumers::versions(pending, &order.order, NUMBERS_FIELD)?;
    let former = versions
        .iter()
        .flat_map(|numbers| numbers.tracking.iter().chain(&numbers.last_mile_tracking));
    let former = BTreeSet::from_iter(former.map(|number| tracking_key(number)));
    Ok(tracking.iter().all(|number| former.contains(&tracking_key(number))))
}

/// Looks a row's numbers up as a parcel's tracking number, then as a freight shipment, then as an order number. A row
/// whose tracking number and order number belong to unrelated orders is refused.
fn find(pending: &PendingView<'_>, shops: &[(Subject, consumers::types::Shop)], numbers: &Numbers) -> Result<Match> {
    let [tracking, references] = numbers;
    let all = numbers.concat();
    let mut named = Vec::new();
    let mut tracked = None;
    for number in references {
        named.extend(consumers::by_number_in(pending, shops, number)?);
    }
    for number in &all {
        tracked = consumers::by_tracking(pending.workspace, number)?;
        if tracked.is_some() {
            break;
        }
    }
    if let Some(order) = tracked {
        let order = consumers::require(pending, &order)?;
        // The carrier may know a further parcel by the number of its first order.
        let is_named = named.is_empty()
            || order
                .related()
                .chain([&order.order])
                .any(|related| named.contains(related))
            || consumers::in_same_box(pending, &order)?
                .iter()
                .any(|boxed| named.contains(boxed));
        return Ok(if is_named {
            Match::Parcel(Rc::new(order))
        } else {
            Match::Unmatched("import.parcel-mixed")
        });
    }
    for (_, row) in shipments::numbered(pending.workspace, &all)?.into_iter().flatten() {
        if !consumers::is_shop_subject(pending, &row.subject)? {
            return Ok(Match::Freight);
        }
    }
    named.dedup();
    let is_rounded = |number: &String| matches!(parse_code(&Cell::from_text(number)).1, Some(CodeWarning::Scientific));
    // Only the order number is left. It decides unless the row has a usable tracking number that differs from ours.
    Ok(match named.as_slice() {
        [] if all.iter().any(is_rounded) => Match::Unmatched("import.parcel-rounded"),
        [] => Match::Unmatched("import.parcel-unknown"),
        [order] => match Rc::new(consumers::require(pending, order)?) {
            order if order.numbers.tracking.is_none() || tracking.iter().all(is_rounded) => Match::Parcel(order),
            order if was_numbered(pending, &order, tracking)? => Match::Replaced,
            order => Match::Renumbered(order),
        },
        _ => Match::Unmatched("import.parcel-shops"),
    })
}

pub(in crate::files) struct ParcelRows<'a> {
    source: &'a Source<'a>,
    answers: &'a Answers,
    /// The columns of [`Numbers`].
    numbers: [Vec<usize>; 2],
    /// The columns of codes and words.
    pub(in crate::files) statuses: Vec<usize>,
    matches: HashMap<Numbers, Match>,
    /// The orders without a tracking number to which the sheet gives several.
    with_several_numbers: BTreeSet<Subject>,
    texts: ParcelTexts<'a>,
}

impl<'a> ParcelRows<'a> {
    /// None unless the sheet is about parcels.
    pub(in crate::files) fn new(source: &'a Source<'a>, answers: &'a Answers) -> Result<Option<Self>> {
        let Some(workspace) = source.workspace else {
            return Ok(None);
        };
        let shops = consumers::shops(workspace)?;
        let headers = &source.table.headers;
        if shops.is_empty() {
            return Ok(None);
        }
        let columns = |fields: &[&str], is_named: &dyn Fn(&str) -> bool| {
            let fits = |header: &String| {
                source
                    .mapping
                    .columns
                    .get(header)
                    .map_or_else(|| is_named(header), |field| fields.contains(&field.as_str()))
            };
            Vec::from_iter((0..headers.len()).filter(|column| fits(&headers[*column])))
        };
        let mut rows = Self {
            source,
            answers,
            numbers: [
                columns(&["bill_of_lading"], &|header| {
                    is_among(header, &[WAYBILL, TRACKING, LAST_MILE])
                }),
                columns(&["number", "reference"], &|header| {
                    is_among(header, &[ORDER, "number 单号"])
                }),
            ],
            statuses: columns(&["event", "details", "code"], &|header| {
                is_header_of(header, "event") || is_header_of(header, "code")
            }),
            matches: HashMap::new(),
            with_several_numbers: BTreeSet::new(),
            texts: ParcelTexts::new(answers, source.header("event")),
        };
        let pending = workspace.pending();
        for row in &source.table.rows {
            if let Some(numbers) = rows
                .numbers_of(row)
                .filter(|numbers| !rows.matches.contains_key(numbers))
            {
                rows.matches.insert(numbers.clone(), find(&pending, &shops, &numbers)?);
            }
        }
        rows.match_by_other_rows();
        rows.note_towns();
        rows.note_several_numbers();
        if !rows.is_about_parcels() {
            return Ok(None);
        }
        rows.note_columns();
        Ok(Some(rows))
    }

    /// Whether any row belongs to an order. Since tracking numbers may not have been entered yet, a sheet without
    /// freight also counts if its headers or numbers look like a parcel carrier's.
    fn is_about_parcels(&self) -> bool {
        let is_of_order = |found: &Match| {
            !matches!(
                found,
                Match::Freight | Match::Unmatched("import.parcel-unknown" | "import.parcel-rounded")
            )
        };
        if self.matches.values().any(is_of_order) {
            return true;
        }
        let is_of_carrier = |number: &String| CARRIER_PREFIXES.iter().any(|prefix| number.starts_with(prefix));
        let [tracking_columns, _] = &self.numbers;
        let looks_like_parcels = tracking_columns
            .iter()
            .any(|column| is_among(&self.source.table.headers[*column], &[TRACKING, LAST_MILE]))
            || self.matches.keys().flatten().flatten().any(is_of_carrier);
        let has_freight = self.matches.values().any(|found| matches!(found, Match::Freight));
        looks_like_parcels && !self.matches.is_empty() && !has_freight
    }

    /// Notes the columns that are read although the mapping lacks them.
    fn note_columns(&self) {
        let [tracking_columns, reference_columns] = &self.numbers;
        let read = [
            (tracking_columns, "bill_of_lading"),
            (reference_columns, "reference"),
            (&self.statuses, "details"),
        ];
        for (indices, field) in read {
            let named = indices.iter().map(|column| &self.source.table.headers[*column]);
            for header in named.filter(|header| !self.source.mapping.columns.contains_key(*header)) {
                self.answers.read_as(header, field);
            }
        }
    }

    fn note_towns(&mut self) {
        let source = self.source;
        for row in &source.table.rows {
            if let Some(numbers) = self.numbers_of(row)
                && let Some(Match::Parcel(order)) = self.matches.get(&numbers)
                && let Some(consumer) = &order.consumer
            {
                let cells = self.cells(row, &self.statuses);
                self.texts.note_town(cells, &consumer.town);
            }
        }
    }

    /// Notes the orders to which the sheet gives several new tracking numbers. These may be several boxes, of which one
    /// is delivered while another is held.
    fn note_several_numbers(&mut self) {
        let mut first = BTreeMap::new();
        for row in &self.source.table.rows {
            if let Some(numbers) = self.numbers_of(row)
                && let Some(Match::Parcel(order)) = self.matches.get(&numbers)
                && let Some((order, [own, _])) = self.new_numbers(row, order)
                && !own.is_empty()
                && *first.entry(order.clone()).or_insert_with(|| tracking_key(&own)) != tracking_key(&own)
            {
                self.with_several_numbers.insert(order);
            }
        }
    }

    /// Matches a row with only an unknown tracking number to the one order that other rows give that number.
    fn match_by_other_rows(&mut self) {
        let mut holders = HashMap::<String, Option<Rc<ConsumerOrder>>>::new();
        for ([tracking, _], found) in &self.matches {
            let Match::Parcel(order) = found else { continue };
            for number in tracking {
                let holder = holders
                    .entry(tracking_key(number))
                    .or_insert_with(|| Some(Rc::clone(order)));
                holder.take_if(|holder| holder.order != order.order);
            }
        }
        for ([tracking, references], found) in &mut self.matches {
            if references.is_empty()
                && matches!(found, Match::Unmatched("import.parcel-unknown"))
                && let Some(order) = tracking
                    .iter()
                    .find_map(|number| holders.get(&tracking_key(number))?.clone())
            {
                *found = Match::Parcel(order);
            }
        }
    }

    /// The row's numbers under the headers of a waybill, of tracking and of the last mile.
    fn numbers_by_leg(&self, row: &(u32, Row)) -> [Option<String>; 3] {
        [WAYBILL, TRACKING, LAST_MILE].map(|names| {
            let mut columns = self.numbers.concat();
            columns.retain(|column| is_among(&self.source.table.headers[*column], &[names]));
            self.cells(row, &columns).first().map(number_sheet::code)
        })
    }

    /// The row's tracking and last-mile number, each empty unless it is new to the order.
    fn new_numbers(&self, row: &(u32, Row), order: &ConsumerOrder) -> Option<(Subject, [String; 2])> {
        let known = || order.numbers.tracking.iter().chain(&order.numbers.last_mile_tracking);
        let is_new = |number: &String| known().all(|known| tracking_key(known) != tracking_key(number));
        let [waybill, tracking, last_mile] = self.numbers_by_leg(row).map(|number| number.filter(is_new));
        // A stored tracking number is never replaced here, so a further number is taken for the last mile's.
        let own = waybill
            .or(tracking.clone())
            .filter(|_| order.numbers.tracking.is_none());
        let last_mile = last_mile.or(tracking).filter(|number| Some(number) != own.as_ref());
        (own.is_some() || last_mile.is_some())
            .then(|| (order.order.clone(), [own, last_mile].map(Option::unwrap_or_default)))
    }

    /// The filled cells of these columns, as the user has corrected them.
    fn cells(&self, row: &(u32, Row), columns: &[usize]) -> Vec<Cell> {
        let cell = |column: &usize| match self.source.mapping.columns.get(&self.source.table.headers[*column]) {
            Some(field) => Some(self.source.cell(row, field)),
            None => row.1.get(*column),
        };
        columns
            .iter()
            .filter_map(cell)
            .filter(|cell| !is_placeholder(&cell.text))
            .collect()
    }

    /// None for a row with a number that only freight has.
    fn numbers_of(&self, row: &(u32, Row)) -> Option<Numbers> {
        let is_freight = ["container", "booking", "house_bill"]
            .iter()
            .any(|field| !is_placeholder(&self.source.cell(row, field).text));
        let codes = |columns: &Vec<usize>| self.cells(row, columns).iter().map(number_sheet::code).collect();
        (!is_freight).then(|| self.numbers.each_ref().map(codes))
    }

    /// None for a row about freight.
    pub(in crate::files) fn draft(&mut self, row: &(u32, Row)) -> Option<Draft> {
        let source = self.source;
        let numbers = self.numbers_of(row)?;
        let number = numbers.iter().flatten().next().cloned().unwrap_or_default();
        let places = ["place", "location"].map(|field| source.cell(row, field));
        let mut draft = Draft {
            row: row.0,
            place: places
                .into_iter()
                .find(|cell| !is_placeholder(&cell.text))
                .unwrap_or_default(),
            time: from_epoch(source.time(row, "time")),
            header: TimeHeader::parse(source.header("time")),
            ..Draft::default()
        };
        let [_, bill_of_lading, ..] = &mut draft.numbers;
        *bill_of_lading = Cell::from_text(&number);
        let [tracking, _] = &numbers;
        let field = if tracking.is_empty() {
            "reference"
        } else {
            "bill_of_lading"
        };
        let parcel = match self.matches.get(&numbers)?.clone() {
            Match::Freight => return None,
            Match::Replaced => ParcelRow::Idle,
            Match::Unmatched(reason) => ParcelRow::Refused(Remark::new(field, &number, reason)),
            Match::Parcel(order) if self.with_several_numbers.contains(&order.order) => {
                let question = ("parcel-boxes", number_of(&order.order));
                self.status_if_same(row, &order, question, field, &mut draft)
            }
            Match::Parcel(order) => self.status(row, &order, &mut draft),
            // A first last-mile number adds to the tracking number, so it needs no question.
            Match::Renumbered(order)
                if order.numbers.last_mile_tracking.is_none()
                    && order.further.is_empty()
                    && matches!(self.numbers_by_leg(row), [None, None, Some(_)]) =>
            {
                self.status(row, &order, &mut draft)
            }
            Match::Renumbered(order) => {
                self.status_if_same(row, &order, ("parcel-number", "rows".to_owned()), field, &mut draft)
            }
        };
        Some(Draft {
            parcel: Some(parcel),
            ..draft
        })
    }

    /// The status of a row, if the user says that it is about the order's parcel.
    fn status_if_same(
        &mut self,
        row: &(u32, Row),
        order: &ConsumerOrder,
        (topic, value): (&'static str, String),
        field: &str,
        draft: &mut Draft,
    ) -> ParcelRow {
        let answer = self.answers.require(Question {
            topic,
            value: &value,
            row: Some(row.0),
            choices: &["same", "skip"],
            ..Question::default()
        });
        match answer.as_deref() {
            Some("same") => self.status(row, order, draft),
            Some(_) => ParcelRow::Idle,
            None => ParcelRow::Refused(Remark::open_question(field, topic, &value, "")),
        }
    }

    fn status(&mut self, row: &(u32, Row), order: &ConsumerOrder, draft: &mut Draft) -> ParcelRow {
        draft.new_numbers = self.new_numbers(row, order);
        let cells = self.cells(row, &self.statuses);
        // The text to show: words rather than a code, and of several the longest.
        let Some(longest) = cells
            .iter()
            .max_by_key(|cell| (words::code(&cell.text).is_none(), cell.text.len()))
        else {
            return ParcelRow::Refused(Remark::new("event", "", "import.missing"));
        };
        draft.text = longest.clone();
        let is_yun = order
            .numbers
            .tracking
            .iter()
            .map(String::as_str)
            .chain([draft.parcel_number()])
            .any(|number| tracking_key(number).starts_with("YT"));
        let texts = RowTexts {
            row: row.0,
            cells: &cells,
            place: &draft.place.text,
            consumer: order.consumer.as_ref(),
            is_yun,
        };
        match self.texts.decide(&texts) {
            RowMeaning::Known(meaning, reading) => {
                draft.reading = reading;
                if meaning == words::ATTENTION {
                    return ParcelRow::Adverse(order.order.clone());
                }
                status_of(meaning).map_or(ParcelRow::Idle, |status| ParcelRow::Status(order.order.clone(), status))
            }
            RowMeaning::Idle => ParcelRow::Idle,
            RowMeaning::Asked(remark) => ParcelRow::Unclear(order.order.clone(), remark),
        }
    }
}

/// Converts a time in milliseconds since 1970, as Cainiao writes it. Any other cell stays as it is.
fn from_epoch(time: Cell) -> Cell {
    let millis = time.text.parse().ok().filter(|_| time.text.len() == 13);
    let moment = millis.and_then(chrono::DateTime::from_timestamp_millis);
    moment.map_or(time, |moment| {
        Cell::from_text(&moment.format("%Y-%m-%dT%H:%M:%SZ").to_string())
    })
}
