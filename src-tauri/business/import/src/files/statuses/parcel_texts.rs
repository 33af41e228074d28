//! Decides what the codes and texts of a parcel's row mean together. Each is noted as a reading or asked about. A
//! *reading* is a proposed meaning that the firm can confirm or change. It is stored under the text's *pattern*: its
//! words without names and numbers. The meaning `OTHER` tells no status.

use crate::files::report::remark::Remark;
use formats::answers::{Answers, Question, question_id};
use formats::spelling::{spelling_key, tokenize};
use formats::status_words::Qualifier;
use formats::status_words::parcels::{self as words, MEANINGS, OTHER, Wording};
use formats::table::Cell;
use shipping::journey::origin::UsedReading;
use std::collections::HashMap;
use trade::consumers::types::Consumer;

const TOPIC: &str = "parcel-status";

/// One code or text.
#[derive(Clone, Default)]
struct Text {
    wording: Wording,
    is_code: bool,
    /// A person gave it its meaning.
    is_chosen: bool,
    /// It may name a person, so its answer is not remembered: erasing a consumer's data would not reach it.
    is_personal: bool,
}

pub(super) struct RowTexts<'a> {
    pub(super) row: u32,
    pub(super) cells: &'a [Cell],
    pub(super) place: &'a str,
    /// None once erased.
    pub(super) consumer: Option<&'a Consumer>,
    /// The parcel goes with YunExpress, the only carrier whose numeric codes are known.
    pub(super) is_yun: bool,
}

pub(super) enum RowMeaning {
    Known(&'static str, Option<UsedReading>),
    /// Its code says that it tells no status.
    Idle,
    Asked(Remark),
}

pub(super) struct ParcelTexts<'a> {
    answers: &'a Answers,
    column: &'a str,
    /// Sheets repeat a few texts.
    wordings: HashMap<String, Wording>,
    /// Text → the town of all its recipients; none if they live in several.
    towns: HashMap<String, Option<String>>,
}

fn listed(answer: Option<String>) -> Option<&'static str> {
    answer.and_then(|answer| MEANINGS.into_iter().find(|meaning| *meaning == answer))
}

/// The meaning of a row's texts together. Texts whose meaning the user has chosen count before codes and proposals.
fn combined(texts: &[Text]) -> &'static str {
    let meanings = |is_meant: fn(&Text) -> bool| {
        let meant = texts.iter().filter(|text| is_meant(text));
        Vec::from_iter(meant.filter_map(|text| text.wording.meaning))
    };
    match words::combine(&[], &meanings(|text| text.is_chosen && !text.is_code)) {
        OTHER => words::combine(&meanings(|text| text.is_code), &meanings(|text| !text.is_code)),
        chosen => chosen,
    }
}

/// The text that must be asked about, if any: one that contradicts a delivery, or an unknown one that could change the
/// meaning of the row. Of several, the longest.
fn unclear(texts: &[Text]) -> Option<Text> {
    let known = combined(texts);
    let matters = |text: &&Text| match (text.wording.meaning, known) {
        // Beside a delivery: bad news that nobody has judged harmless, or words that tell another status.
        (Some(OTHER), "delivered") => text.wording.is_adverse && !text.is_chosen,
        (Some(said), "delivered") => !text.is_code && said != known,
        // The text is understood, or the row already tells of a failed delivery.
        (Some(_), _) | (None, "returning" | "returned" | "lost") => false,
        // The unknown text is all that the row may say.
        (None, OTHER) => true,
        (None, _) => text.wording.is_grave || (known == "delivered" && text.wording.is_adverse),
    };
    let longest = texts
        .iter()
        .filter(matters)
        .max_by_key(|text| text.wording.pattern.len());
    let mut text = longest?.clone();
    // The answer is about the contradiction, and must not change what the words mean alone.
    if text.wording.meaning.is_some() {
        let delivery = texts.iter().find(|other| other.wording.meaning == Some(known))?;
        text.wording.pattern = format!("{}: {}", delivery.wording.pattern, text.wording.pattern);
    }
    Some(text)
}

impl<'a> ParcelTexts<'a> {
    pub(in crate::files) fn new(answers: &'a Answers, column: &'a str) -> Self {
        Self {
            answers,
            column,
            wordings: HashMap::new(),
            towns: HashMap::new(),
        }
    }

    /// Notes the recipient's town for each text. A text that recurs in several towns is the carrier's own wording, and
    /// not the name of a neighbour.
    pub(super) fn note_town(&mut self, cells: Vec<Cell>, town: &str) {
        let town = spelling_key(town);
        for cell in cells {
            let only = self.towns.entry(cell.text).or_insert_with(|| Some(town.clone()));
            only.take_if(|known| *known != town);
        }
    }

    /// An answer under an alias holds until the pattern has its own.
    fn follow_alias(&self, mut text: Text) -> Text {
        let is_answered = |pattern: &str| self.answers.has_answer(&question_id(TOPIC, pattern));
        let alias = text.wording.aliases.iter().find(|alias| is_answered(alias)).cloned();
        if let Some(alias) = alias.filter(|_| !is_answered(&text.wording.pattern)) {
            text.wording.pattern = alias;
            text.is_personal |= text.wording.hides_name;
        }
        text
    }

    fn is_stored(&self, text: &Text) -> bool {
        let id = question_id(TOPIC, &text.wording.pattern);
        self.answers.is_remembered(&id)
    }

    /// Reads a text. One that is not understood is read again with the names of the recipient and the place.
    fn read_words(&mut self, text: &str, row: &RowTexts<'_>) -> Text {
        let known = self.wordings.entry(text.to_owned());
        let mut wording = known.or_insert_with(|| words::read(text, &[])).clone();
        if wording.meaning.is_some() {
            return Text {
                wording,
                ..Text::default()
            };
        }
        let mut names = Vec::new();
        if let Some(person) = row.consumer {
            names.extend([person.name.as_str(), person.company.as_str(), person.town.as_str()]);
            names.extend(person.street.iter().map(String::as_str));
        }
        let personal = tokenize(&names.join(" "));
        names.push(row.place);
        let key = spelling_key(text);
        if names
            .iter()
            .any(|name| tokenize(name).first().is_some_and(|word| key.contains(word.as_str())))
        {
            wording = words::read(text, &names);
        }
        // Once the consumer is erased, any unknown word may be their name.
        let names_consumer = wording
            .unknown
            .iter()
            .any(|word| row.consumer.is_none() || personal.contains(word));
        let is_widespread = self.towns.get(text).is_some_and(Option::is_none);
        let is_personal = names_consumer || (wording.may_name_person && !is_widespread);
        Text {
            wording,
            is_personal,
            ..Text::default()
        }
    }

    fn read_cell(&mut self, text: &str, row: &RowTexts<'_>) -> Text {
        let is_number = text.starts_with(char::is_numeric);
        let meaning = words::code(text).filter(|_| row.is_yun || !is_number);
        if meaning.is_none() {
            let read = self.read_words(text, row);
            return self.follow_alias(read);
        }
        let pattern = if is_number {
            format!("YunExpress {text}")
        } else {
            text.to_owned()
        };
        Text {
            wording: Wording {
                meaning,
                pattern,
                ..Wording::default()
            },
            is_code: true,
            ..Text::default()
        }
    }

    fn question<'q>(&'q self, text: &'q Text, row: u32) -> Question<'q> {
        Question {
            topic: TOPIC,
            value: &text.wording.pattern,
            column: self.column,
            row: Some(row),
            choices: &MEANINGS,
            accepts_text: false,
            is_remembered: !text.is_personal || self.is_stored(text),
        }
    }

    /// The meaning of a row: proposes each known text, and asks about the one that leaves the row unclear.
    pub(super) fn decide(&mut self, row: &RowTexts<'_>) -> RowMeaning {
        let mut texts = Vec::new();
        for cell in row.cells {
            let mut text = self.read_cell(&cell.text, row);
            if let Some(proposal) = text.wording.meaning {
                let chosen = listed(self.answers.propose(self.question(&text, row.row), proposal));
                text.is_chosen = chosen.is_some();
                text.wording.meaning = chosen.or(Some(proposal));
            } else if text.wording.is_adverse && Qualifier::parse(&cell.text).is_some() {
                // A qualifier is no adverse status. It is applied to the row afterwards.
                text.wording.is_adverse = false;
            }
            texts.push(text);
        }
        if let Some(mut text) = unclear(&texts) {
            let answer = listed(self.answers.require(self.question(&text, row.row)));
            if answer.is_none() {
                // Beside a delivery, any answer decides whether that is signed.
                if let Some(choice) = text.wording.suggestion.filter(|_| combined(&texts) == OTHER) {
                    self.answers.suggest(&question_id(TOPIC, &text.wording.pattern), choice);
                }
                return RowMeaning::Asked(Remark::open_question(
                    "event",
                    TOPIC,
                    &text.wording.pattern,
                    self.column,
                ));
            }
            if text.wording.meaning.is_some() {
                // The question was about a contradiction, so its answer decides the whole row.
                texts.clear();
            }
            text.wording.meaning = answer;
            text.is_chosen = true;
            texts.push(text);
        }
        let meaning = combined(&texts);
        if meaning == OTHER && texts.iter().any(|text| text.is_code) {
            return RowMeaning::Idle;
        }
        // The status notes the text that decided it, so that it can be corrected if that reading changes.
        texts.retain(|text| text.wording.meaning == Some(meaning) && !text.is_personal);
        let decisive = texts.iter().max_by_key(|text| (text.is_chosen, !text.is_code));
        let reading = decisive.map(|text| UsedReading::new(&question_id(TOPIC, &text.wording.pattern), meaning));
        RowMeaning::Known(meaning, reading)
    }
}
