//! Finds what the columns of a status sheet hold besides their mapped fields: milestones, codes, zones, and words that
//! qualify a row. Carriers' headers vary too much to rely on, so the cells decide. A *qualifier* says that an event is
//! estimated, not real, or about an empty container; a *milestone* column dates the event that its header names.

use super::sheet::Source;
use crate::files::report::remark::Remark;
use crate::files::source::milestones::milestone_columns;
use formats::answers::{Answers, Question};
use formats::dates::DateOrder;
use formats::fields::Header;
use formats::spelling::{spelling_key, tokenize};
use formats::status_layout;
use formats::status_words::{self, Context, Phrase, Qualifier, StatusKind};
use formats::table::{Row, Table};
use formats::vocabulary::is_placeholder;
use formats::zones::Zone;
use std::collections::{BTreeMap, BTreeSet};

/// A column with more different values is free text.
const MAX_DISTINCT: usize = 40;
const QUALIFIERS: [(&str, Qualifier); 5] = [
    ("actual", Qualifier::Actual),
    ("estimated", Qualifier::Estimated),
    ("laden", Qualifier::Laden),
    ("empty", Qualifier::Empty),
    ("unreal", Qualifier::Unreal),
];
const PIECES_HEADERS: [&str; 7] = ["pieces", "pcs", "packages", "件数", "stuck", "packstucke", "kolli"];

/// What the header of a column of times says.
#[derive(Clone, Default)]
pub(in crate::files) struct TimeHeader {
    pub(in crate::files) text: String,
    /// The zone as written, or a part that is not understood.
    pub(in crate::files) zone: Option<String>,
    pub(in crate::files) order: Option<DateOrder>,
    pub(in crate::files) is_estimate: bool,
}

impl TimeHeader {
    pub(in crate::files) fn parse(text: &str) -> Self {
        let header = Header::parse(text);
        // An unknown part may be a zone, unless it is a qualifier. `EST` counts as the zone.
        let mut unknown = header
            .unknown
            .into_iter()
            .filter(|part| part == "EST" || Qualifier::parse(part).is_none());
        Self {
            text: text.to_owned(),
            zone: unknown.next().or(header.zone),
            order: header.date_order,
            is_estimate: !text.contains("(EST)") && Qualifier::parse(&header.name) == Some(Qualifier::Estimated),
        }
    }

    /// Unknown parts and qualifiers belong to the milestone's name.
    fn of_milestone(text: &str) -> Self {
        let header = Header::parse(text);
        Self {
            text: text.to_owned(),
            zone: header.zone,
            order: header.date_order,
            is_estimate: false,
        }
    }
}

pub(in crate::files) struct MilestoneColumn {
    pub(in crate::files) index: usize,
    pub(in crate::files) phrase: Phrase,
    pub(in crate::files) header: TimeHeader,
}

/// A qualifier with the words in which the sheet states it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::files) struct StatedQualifier {
    pub(in crate::files) qualifier: Qualifier,
    pub(in crate::files) words: String,
}

fn yes_or_no(text: &str) -> Option<bool> {
    match text.to_lowercase().as_str() {
        "y" | "yes" | "true" | "t" | "1" | "x" | "j" | "ja" | "wahr" | "是" | "√" | "✓" => Some(true),
        "n" | "no" | "false" | "f" | "0" | "nein" | "falsch" | "否" => Some(false),
        _ => None,
    }
}

/// A column of words that qualify the events of their rows.
pub(in crate::files) struct QualifierColumn {
    pub(in crate::files) index: usize,
    header: String,
    /// None for a value that has to be asked about.
    meanings: BTreeMap<String, Option<Qualifier>>,
    /// Its header names an event, as `ETA type` does.
    pub(in crate::files) is_of_milestone: bool,
}

impl QualifierColumn {
    /// Recognises a column that says whether its rows are actual or estimated, laden or empty. A letter depends on its
    /// company: `E` is "empty" beside `F` or `L`, and "estimated" beside `A`.
    fn detect(index: usize, header: &str, values: &BTreeSet<&str>) -> Option<Self> {
        use Qualifier::{Actual, Done, Empty, Estimated, Laden, Pending, Unreal};
        let key = spelling_key(header);
        let mut words = tokenize(&header.replace("是否", ""));
        words.extend(key.strip_prefix("is").map(str::to_owned));
        let named: BTreeSet<Qualifier> = words.iter().filter_map(|word| Qualifier::parse(word)).collect();
        let has = |letters: &[&str]| letters.iter().any(|letter| values.contains(letter));
        let is_load = named.contains(&Empty)
            || ["fe", "ef", "le", "el"].contains(&key.as_str())
            || key.contains("空重")
            || (has(&["E"]) && has(&["F", "L"]));
        let is_time = named.contains(&Estimated)
            || named.contains(&Actual)
            || ["ae", "ea"].contains(&key.as_str())
            || (has(&["E"]) && has(&["A"]) && values.len() <= 3);
        let is_pieces = PIECES_HEADERS.contains(&key.as_str());
        // A yes or no refers to the one qualifier that the header names. `Done` leaves the event as it is.
        let meaning = |value: &str| match (value, yes_or_no(value), named.first().filter(|_| named.len() == 1)) {
            _ if is_pieces => Qualifier::parse(&format!("{value} pcs")).or(Some(Done)),
            (_, Some(true), Some(named)) => Some(*named),
            (_, Some(false), Some(Actual | Done)) => Some(Estimated),
            // "Not FCL" means a shared container, not an empty one.
            (_, Some(false), Some(Laden)) if !key.contains("fcl") => Some(Empty),
            (_, Some(false), Some(_)) => Some(Done),
            ("E", ..) if is_load => Some(Empty),
            ("F" | "L", ..) if is_load => Some(Laden),
            ("E" | "P", ..) if is_time => Some(Estimated),
            ("A", ..) if is_time => Some(Actual),
            _ => Qualifier::parse(value),
        };
        let meanings: BTreeMap<_, _> = values
            .iter()
            .map(|value| ((*value).to_owned(), meaning(value)))
            .collect();
        let found = |wanted: &[Qualifier]| meanings.values().flatten().any(|meaning| wanted.contains(meaning));
        // `Pending` under `Payment`, and `No` under `Invoice confirmed`, say nothing of the event.
        let is_of_event = is_pieces
            || Qualifier::parse(&header.replace("是否", "").replace('?', "")).is_some()
            || status_layout::is_header_of(header, "event");
        let qualifies = if named.contains(&Done) {
            is_of_event && found(&[Estimated, Pending, Unreal])
        } else {
            found(&[Actual, Estimated, Empty])
                || (is_of_event && found(&[Pending, Unreal]))
                // A lone `E` may be empty or estimated, so it has to be asked about.
                || values.iter().all(|value| *value == "E")
        };
        let is_of_milestone =
            !is_load && named.len() < 2 && status_words::read(header, &Context::default()).mentions_event();
        qualifies.then(|| Self {
            index,
            header: header.to_owned(),
            meanings,
            is_of_milestone,
        })
    }

    /// Why [`Self::read`] has no answer, unless the cell is empty.
    pub(in crate::files) fn open_question(&self, (_, cells): &(u32, Row)) -> Option<Remark> {
        let (text, _) = self.meanings.get_key_value(cells.text(self.index))?;
        let value = format!("{}: {text}", self.header);
        Some(Remark::open_question("event", "status-qualifier", &value, &self.header))
    }

    /// The row waits while a value is not understood.
    pub(in crate::files) fn read(&self, (row, cells): &(u32, Row), answers: &Answers) -> Option<StatedQualifier> {
        let text = cells.text(self.index);
        let value = format!("{}: {text}", self.header);
        let qualifier = self.meanings.get(text)?.or_else(|| {
            let answer = answers.require(Question {
                topic: "status-qualifier",
                value: &value,
                column: &self.header,
                row: Some(*row),
                choices: &QUALIFIERS.map(|(name, _)| name),
                accepts_text: false,
                is_remembered: true,
            })?;
            QUALIFIERS
                .iter()
                .find(|(name, _)| *name == answer)
                .map(|(_, qualifier)| *qualifier)
        })?;
        // A short value such as `E` tells nothing without its header.
        let words = if text.len() > 5 { text.to_owned() } else { value };
        Some(StatedQualifier { qualifier, words })
    }
}

#[derive(Default)]
pub(in crate::files) struct Columns {
    pub(in crate::files) milestones: Vec<MilestoneColumn>,
    pub(in crate::files) qualifiers: Vec<QualifierColumn>,
    pub(in crate::files) codes: Vec<usize>,
    pub(in crate::files) code_list: Option<&'static str>,
    pub(in crate::files) zone: Option<usize>,
    pub(in crate::files) packages: Option<usize>,
    /// Columns with a further status for the row's place and time.
    pub(in crate::files) further: Vec<usize>,
    pub(in crate::files) time: TimeHeader,
    pub(in crate::files) planned_time: TimeHeader,
}

impl Columns {
    /// Classifies the columns, except those that the reader of parcels uses.
    pub(in crate::files) fn find(source: &Source<'_>, answers: &Answers, parcel_columns: &[usize]) -> Self {
        let table = source.table;
        let texts = |index: usize| table.rows.iter().map(move |(_, cells)| cells.text(index));
        let list = |index: usize| status_words::code_list(&table.headers[index], texts(index));
        let header = |field: &str| TimeHeader::parse(source.header(field));
        let milestones = milestone_columns(table, source.mapping).into_iter();
        let mut columns = Self {
            milestones: milestones
                .map(|(index, phrase)| MilestoneColumn {
                    index,
                    phrase,
                    header: TimeHeader::of_milestone(&table.headers[index]),
                })
                .collect(),
            codes: Vec::from_iter(source.column("code")),
            zone: source.column("zone"),
            packages: packages_column(source, answers),
            time: header("time"),
            planned_time: TimeHeader {
                is_estimate: true,
                ..header("planned_time")
            },
            ..Self::default()
        };
        columns.time.zone = header("clock").zone.or(columns.time.zone);
        for (index, header) in table.headers.iter().enumerate() {
            // A column mapped as code or planned time may turn out to hold qualifiers, so its cells are looked at too.
            let is_taken = parcel_columns.contains(&index)
                || source
                    .mapping
                    .columns
                    .get(header)
                    .is_some_and(|field| !matches!(field.as_str(), "code" | "planned_time"));
            let values: BTreeSet<&str> = texts(index)
                .filter(|text| !is_taken && (!is_placeholder(text) || yes_or_no(text).is_some()))
                .collect();
            if !(1..=MAX_DISTINCT).contains(&values.len())
                || columns.milestones.iter().any(|column| column.index == index)
            {
                continue;
            }
            let is_zone = |text: &&str| {
                Zone::parse(text).is_some()
                    && text.len() > 2
                    && (text.contains(':') || text.contains(char::is_alphabetic))
            };
            let meaning = if let Some(column) = QualifierColumn::detect(index, header, &values) {
                columns.codes.retain(|code| *code != index);
                columns.qualifiers.push(column);
                "status-qualifier"
            } else if columns.zone.is_none() && values.iter().all(is_zone) {
                columns.zone = Some(index);
                "zone"
            } else if source.mapping.columns.contains_key(header) {
                continue;
            } else if status_layout::is_header_of(header, "code")
                || status_words::code_list("", texts(index)).is_some_and(|list| list != "x12")
            {
                columns.codes.push(index);
                "code"
            } else if is_further_status(table, index, &values, answers) {
                columns.further.push(index);
                "further-status"
            } else {
                continue;
            };
            answers.read_as(header, meaning);
        }
        let coded = columns.codes.iter().copied();
        columns.code_list = coded.chain(source.column("event")).find_map(list);
        columns
    }
}

/// The column that counts the packages of a status, as air cargo is delivered in parts.
fn packages_column(source: &Source<'_>, answers: &Answers) -> Option<usize> {
    const HEADERS: &str = "pieces pcs noofpieces packages pkgs colli kolli Packstücke Stück 件数";
    let (index, header) = source.table.headers.iter().enumerate().find(|(_, header)| {
        let key = spelling_key(header);
        !source.mapping.columns.contains_key(*header)
            && answers.chosen_meaning(header).as_deref() != Some("ignore")
            && HEADERS.split(' ').any(|known| spelling_key(known) == key)
    })?;
    answers.mark_read(header);
    Some(index)
}

/// Turns a cell into a status text: `Customs status: held`, or just the header for a "yes" under `On hold`.
pub(in crate::files) fn further_status(header: &str, text: &str) -> Option<String> {
    match yes_or_no(text) {
        Some(is_set) => is_set.then(|| header.replace("是否", "").replace('?', "")),
        None => (!is_placeholder(text)).then(|| format!("{header}: {text}")),
    }
}

/// Whether a column holds a further status for its rows. One that reports holds or rollovers is asked about, since
/// these would otherwise be lost.
fn is_further_status(table: &Table, index: usize, values: &BTreeSet<&str>, answers: &Answers) -> bool {
    let header = &table.headers[index];
    let is_hold_or_rollover = |text: &&str| {
        let text = if yes_or_no(text).is_some() {
            further_status(header, text).unwrap_or_default()
        } else {
            (*text).to_owned()
        };
        matches!(
            status_words::read(&text, &Context::default()).kind(),
            Some(StatusKind::Held | StatusKind::CarrierHeld | StatusKind::Rolled)
        )
    };
    let holds_and_rollovers: BTreeSet<&str> = values.iter().copied().filter(is_hold_or_rollover).collect();
    let rows = table
        .rows
        .iter()
        .filter(|(_, cells)| holds_and_rollovers.contains(cells.text(index)));
    let question = Question {
        topic: "status-column",
        value: header,
        column: header,
        choices: &["status", "ignore"],
        is_remembered: true,
        ..Question::default()
    };
    // An earlier answer also holds on the day on which the column reports only the release.
    let answer = if answers.has_answer(&formats::answers::question_id(question.topic, header)) {
        answers.ask(question)
    } else {
        answers.require_for(question, rows.map(|(row, _)| *row))
    };
    answer.as_deref() == Some("status")
}
