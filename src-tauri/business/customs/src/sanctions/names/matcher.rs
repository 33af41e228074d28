//! Finds the listed names that resemble a name. Words are paired in any order, and a rare word weighs more than a
//! common one.
//!
//! Throughout, `ours` refers to the screened name and `theirs` to the listed one. A set of words in a name is a bit
//! mask of their positions, so a mask that is a power of two is a single word.
//!
//! A span is one word or a few adjacent ones, so that `Abd al-Karim` pairs with `Abdalkarim`. A unit is a distinct span
//! of the listed names. The numeric factors here act together: after changing one, measure the rates of hits and false
//! hits again (docs/performance.md).

use super::words::{self, Class, Script, Word};
use base::sort::IndirectSort;
use std::collections::{BTreeMap, HashMap};
use std::hash::{DefaultHasher, Hash, Hasher as _};

/// The least score of a hit, of 100.
const MIN_SCORE: f32 = 85.0;
/// Adjacent words that may stand for one word of the other name.
const MAX_JOINED: usize = 3;
/// A short list says little about how rare a word is, so it counts as one of this many names.
const MIN_NAMES: usize = 5_000;
/// With fewer consonants, one word in Arabic script and one in another agree by chance.
const MIN_CONSONANTS: usize = 5;

/// A word or adjacent words at their place in a name.
struct Span {
    word: Word,
    /// A bit for each word that it covers.
    places: u32,
}

/// A distinct word or run of words of the listed names.
struct Unit {
    word: Word,
    sound: String,
    consonants: String,
    /// The listed names that become candidates if a screened word resembles this unit.
    names: Vec<usize>,
}

impl Unit {
    fn new(word: Word) -> Self {
        Self {
            sound: words::sound(&word.text),
            consonants: words::consonants(&word.text),
            word,
            names: Vec::new(),
        }
    }

    /// The index keys, of which similar units share at least one. With `tolerant`, each spelling with one letter
    /// deleted is a key too, which finds words with one wrong letter.
    fn keys(&self, tolerant: bool) -> Vec<u64> {
        let mut keys = vec![hash(("consonants", &self.consonants))];
        if let Class::Term(term) = self.word.class {
            keys.push(hash(("term", term)));
        }
        for text in [&self.sound, &self.word.text] {
            keys.push(hash(text));
            if tolerant && text.len() >= 4 {
                keys.extend((0..text.len()).map(|at| hash([&text[..at], &text[at + 1..]].concat())));
            }
        }
        keys.sort_unstable();
        keys.dedup();
        keys
    }

    /// From 0 for different words to 1 for the same.
    fn similarity(&self, other: &Self) -> f32 {
        let ours = &self.word;
        let theirs = &other.word;
        let is_in = |script: Script| ours.script == script || theirs.script == script;
        if ours.text == theirs.text || matches!(ours.class, Class::Term(_)) && ours.class == theirs.class {
            return 1.0;
        }
        // Pinyin has one spelling, so a syllable that differs is another word.
        if is_in(Script::Han) {
            return 0.0;
        }
        let same_consonants = self.consonants == other.consonants;
        // Arabic script omits the short vowels, so only the consonants can be compared.
        if is_by_consonants(ours, theirs) {
            return if same_consonants { 0.93 } else { 0.0 };
        }
        // A difference costs less in a long word, and least if both spellings sound alike.
        let length = ours.text.len().max(theirs.text.len());
        if self.sound == other.sound {
            return 1.0 - 0.35 / length as f32;
        }
        let in_sound = strsim::osa_distance(&self.sound, &other.sound);
        let edits = in_sound.min(strsim::osa_distance(&ours.text, &theirs.text));
        match edits {
            // Romanisations differ most in their vowels.
            1..=3 if same_consonants && length >= 3 * edits => 1.0 - 0.65 * edits as f32 / length as f32,
            1 if length >= 4 => 1.0 - 0.85 / length as f32,
            2 if length >= 9 => 1.0 - 1.7 / length as f32,
            _ => 0.0,
        }
    }
}

/// Whether only one of the words is written without vowels.
fn is_by_consonants(one: &Word, other: &Word) -> bool {
    (one.script == Script::Arabic) != (other.script == Script::Arabic)
}

fn hash(key: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    key.hash(&mut hasher);
    hasher.finish()
}

/// Every word, and every run of adjacent words written as one.
fn spans(words: &[Word]) -> Vec<Span> {
    let mut spans = Vec::new();
    for count in 1..=MAX_JOINED {
        for (start, run) in words.windows(count).enumerate() {
            let mut word = run[0].clone();
            if count > 1 {
                word.text = run.iter().map(|word| word.text.as_str()).collect();
                let is_name = run.iter().any(|word| word.class == Class::Name);
                word.class = if is_name { Class::Name } else { Class::Filler };
            }
            let places = ((1_u32 << count) - 1) << start;
            spans.push(Span { word, places });
        }
    }
    spans
}

/// A listed name.
struct Listed {
    /// The weight of each word.
    weights: Vec<f32>,
    /// Its spans as unit and places; the single words come first.
    spans: Vec<(usize, u32)>,
}

/// A span of the screened name that resembles one of a listed name.
struct Pair {
    ours: u32,
    theirs: u32,
    similarity: f32,
    unit: usize,
    span: usize,
    /// Whether either is a legal form, an article or a title.
    has_filler: bool,
}

/// A listed name that resembles the screened one.
#[derive(Clone, Debug)]
pub struct Match {
    /// Its position among the names of the index.
    pub name: usize,
    /// From 85 to 100.
    pub score: u32,
    /// The words that were paired, in Latin letters: the screened name's, and the listed one's.
    pub words: Vec<(String, String)>,
}

/// The names of all lists, prepared for searching.
#[derive(Default)]
pub struct NameIndex {
    names: Vec<Listed>,
    units: Vec<Unit>,
    /// Key and unit, sorted.
    keys: Vec<(u64, usize)>,
    /// How often a word occurs, by its sound.
    counts: HashMap<String, u32>,
    /// The logarithm of the number of names.
    scale: f32,
}

fn weight_of(weights: &[f32], places: u32) -> f32 {
    let chosen = weights.iter().enumerate().filter(|(at, _)| (places >> at) & 1 == 1);
    chosen.map(|(_, weight)| weight).sum()
}

impl NameIndex {
    pub fn new<'a>(names: impl Iterator<Item = &'a str>) -> Self {
        let mut index = Self::default();
        let mut known = HashMap::<(Word, bool), usize>::new();
        let names: Vec<Vec<Word>> = names.map(words::split).collect();
        for word in names.iter().flatten() {
            *index.counts.entry(words::sound(&word.text)).or_default() += 1;
        }
        index.scale = (names.len().max(MIN_NAMES) as f32).ln();
        for (number, name) in names.iter().enumerate() {
            let has_only_common_words = name.iter().all(|word| word.class != Class::Name);
            let mut listed = Listed {
                weights: name.iter().map(|word| index.weight(word)).collect(),
                spans: Vec::new(),
            };
            for Span { word, places } in spans(name) {
                // Legal forms and business terms make a name a candidate only if it has no other word.
                let is_distinctive = has_only_common_words || word.class == Class::Name;
                let unit = *known
                    .entry((word, places.is_power_of_two()))
                    .or_insert_with_key(|(word, is_single)| index.add_unit(word.clone(), *is_single));
                if is_distinctive {
                    index.units[unit].names.push(number);
                }
                listed.spans.push((unit, places));
            }
            index.names.push(listed);
        }
        index.keys.sort_unstable();
        index
    }

    fn add_unit(&mut self, word: Word, is_single: bool) -> usize {
        let unit = Unit::new(word);
        let number = self.units.len();
        let keys = unit.keys(is_single).into_iter();
        self.keys.extend(keys.map(|key| (key, number)));
        self.units.push(unit);
        number
    }

    /// How much a word counts in a score: 1 for a word that only one listed name has, and less for common ones.
    fn weight(&self, word: &Word) -> f32 {
        match word.class {
            Class::Filler => 0.02,
            Class::Term(_) => 0.25,
            // A single syllable or an initial says less about who is meant than a whole word.
            Class::Name if word.script == Script::Han => 0.5,
            Class::Name if word.text.len() == 1 => 0.3,
            Class::Name => {
                let count = self.counts.get(&words::sound(&word.text)).copied().unwrap_or(1);
                (1.0 - 0.7 * (count as f32).ln() / self.scale).max(0.4)
            }
        }
    }

    /// For each unit, the spans that resemble it and how much.
    fn similar_units(&self, spans: &[Span]) -> BTreeMap<usize, Vec<(usize, f32)>> {
        let mut similar: BTreeMap<usize, Vec<(usize, f32)>> = BTreeMap::new();
        for (number, span) in spans.iter().enumerate() {
            let ours = Unit::new(span.word.clone());
            let mut units = Vec::new();
            for key in ours.keys(true) {
                let from = &self.keys[self.keys.partition_point(|(other, _)| *other < key)..];
                let same_key = from.iter().take_while(|(other, _)| *other == key);
                units.extend(same_key.map(|(_, unit)| *unit));
            }
            units.sort_unstable();
            units.dedup();
            for unit in units {
                let similarity = ours.similarity(&self.units[unit]);
                if similarity > 0.0 {
                    similar.entry(unit).or_default().push((number, similarity));
                }
            }
        }
        similar
    }

    /// The listed names that resemble this one, the best first.
    pub fn search(&self, name: &str) -> Vec<Match> {
        let words = words::split(name);
        let weights: Vec<f32> = words.iter().map(|word| self.weight(word)).collect();
        let spans = spans(&words);
        let similar = self.similar_units(&spans);
        let leads = similar.keys().flat_map(|unit| &self.units[*unit].names);
        let mut candidates: Vec<usize> = leads.copied().collect();
        candidates.sort_unstable();
        candidates.dedup();
        let mut found = Vec::new();
        for name in candidates {
            let pairs = pair_words(&self.names[name], &self.units, &spans, &similar);
            let score = self.score(&pairs, &weights, &self.names[name]);
            if score >= MIN_SCORE && !self.is_chance(&pairs, &spans) {
                let texts = |pair: &Pair| {
                    (
                        spans[pair.span].word.text.clone(),
                        self.units[pair.unit].word.text.clone(),
                    )
                };
                let significant = pairs.iter().filter(|pair| spans[pair.span].word.class != Class::Filler);
                found.push(Match {
                    name,
                    score: score.round() as u32,
                    words: significant.map(texts).collect(),
                });
            }
        }
        found.order_by_key(|one| std::cmp::Reverse(one.score));
        found
    }

    /// Whether all that two names share is a few consonants of one word.
    fn is_chance(&self, pairs: &[Pair], spans: &[Span]) -> bool {
        let mut significant = pairs.iter().filter(|pair| !pair.has_filler);
        let (Some(only), None) = (significant.next(), significant.next()) else {
            return false;
        };
        let unit = &self.units[only.unit];
        is_by_consonants(&spans[only.span].word, &unit.word) && unit.consonants.len() < MIN_CONSONANTS
    }

    /// The share of both names' weight that is paired. One name may have more words than the other, such as a
    /// patronymic, if what they share could hardly be chance.
    fn score(&self, pairs: &[Pair], weights: &[f32], listed: &Listed) -> f32 {
        // `paired` is the weight of the paired words, and `agreed` that weight reduced by their differences. `evidence`
        // is roughly the number of rare letters that agree, at most eight for each word.
        let mut paired = 0.0_f32;
        let mut agreed = 0.0_f32;
        let mut evidence = 0.0_f32;
        let mut ours = 0;
        let mut theirs = 0;
        for pair in pairs {
            let word = &self.units[pair.unit].word;
            let weight = weight_of(&listed.weights, pair.theirs).min(1.0);
            paired += weight;
            agreed += weight * pair.similarity;
            if word.class != Class::Filler {
                evidence += weight * pair.similarity.powi(2) * word.text.len().min(8) as f32;
            }
            ours |= pair.ours;
            theirs |= pair.theirs;
        }
        let share = |unpaired: f32| agreed / (paired + unpaired).max(f32::EPSILON);
        let of_ours = share(weight_of(weights, !ours));
        let of_theirs = share(weight_of(&listed.weights, !theirs));
        // A short listed name is part of many others by chance, so it needs more evidence if the screened name is the
        // one with words left over.
        let needed = if of_ours >= of_theirs { 5.0 } else { 9.0 };
        // With enough evidence, the score mostly follows the name that is covered better.
        let lenience = if evidence >= needed { 0.8 } else { 0.3 };
        100.0 * (lenience * of_ours.max(of_theirs) + (1.0 - lenience) * of_ours.min(of_theirs))
    }
}

/// Pairs each word at most once, the most similar first, in the order of the screened name. Fillers come last, since
/// one may be part of a word of the other name: the `al` of `Abd al-Karim`.
fn pair_words(
    listed: &Listed,
    units: &[Unit],
    spans: &[Span],
    similar: &BTreeMap<usize, Vec<(usize, f32)>>,
) -> Vec<Pair> {
    let mut pairs = Vec::new();
    for &(unit, theirs) in &listed.spans {
        for &(span, similarity) in similar.get(&unit).into_iter().flatten() {
            let ours = spans[span].places;
            // A run of words pairs only with a single word. Two runs are paired word by word.
            if ours.is_power_of_two() || theirs.is_power_of_two() {
                pairs.push(Pair {
                    ours,
                    theirs,
                    similarity,
                    unit,
                    span,
                    has_filler: [spans[span].word.class, units[unit].word.class].contains(&Class::Filler),
                });
            }
        }
    }
    // Of equally similar pairs, those of two single words come first, then those that cover the most.
    let tie = |pair: &Pair| {
        let size = pair.ours.count_ones() + pair.theirs.count_ones();
        (size > 2, std::cmp::Reverse(size))
    };
    pairs.order_by(|a, b| {
        let by_similarity = b.similarity.total_cmp(&a.similarity);
        a.has_filler
            .cmp(&b.has_filler)
            .then(by_similarity)
            .then(tie(a).cmp(&tie(b)))
    });
    let mut ours = 0;
    let mut theirs = 0;
    pairs.retain(|pair| {
        let is_free = ours & pair.ours == 0 && theirs & pair.theirs == 0;
        if is_free {
            ours |= pair.ours;
            theirs |= pair.theirs;
        }
        is_free
    });
    pairs.order_by_key(|pair| pair.ours);
    pairs
}
