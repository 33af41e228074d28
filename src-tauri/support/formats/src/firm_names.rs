//! Tells whether two names may be spellings of one firm's, and gives the keys by which an index finds such names.

use crate::spelling::{is_han, tokenize};

/// Words of legal forms, which end a name.
const LEGAL_WORDS: &str = "ab ag and aps as bv co company corp corporation gbr gmbh inc kft kg limited llc ltd mbh nv ohg oo oy \
    plc sa sarl sas se sp spa srl sro uab ug und zoo";
const LEGAL_ENDINGS: [&str; 4] = ["股份有限公司", "有限责任公司", "有限公司", "公司"];
/// A shorter name is another one if a letter differs or a word is added.
const MIN_CHARS: usize = 6;

pub fn has_legal_form(name: &str) -> bool {
    FirmName::new(name).words.len() < tokenize(name).len() || LEGAL_ENDINGS.iter().any(|ending| name.contains(*ending))
}

/// A name without case, accents, punctuation and legal form.
pub struct FirmName {
    words: Vec<String>,
    letters: Vec<char>,
}

impl FirmName {
    pub fn new(name: &str) -> Self {
        let mut words = tokenize(name);
        let is_legal = |word: &String| LEGAL_WORDS.split(' ').any(|legal| legal == word);
        // `B.V.` is two words.
        let is_initial = |word: &String| word.len() == 1 && word.starts_with(char::is_alphabetic) && name.contains('.');
        while words.len() > 1 && words.last().is_some_and(|word| is_legal(word) || is_initial(word)) {
            words.pop();
        }
        for word in &mut words {
            let bare = LEGAL_ENDINGS
                .iter()
                .find_map(|ending| word.strip_suffix(*ending))
                .unwrap_or(word.as_str());
            *word = if bare.starts_with(is_han) {
                bare.replace(['省', '市'], "")
            } else {
                bare.replace("ae", "a").replace("oe", "o").replace("ue", "u")
            };
        }
        let letters = words.iter().flat_map(|word| word.chars()).collect();
        Self { words, letters }
    }

    fn digits(&self) -> String {
        self.letters.iter().filter(|letter| letter.is_numeric()).collect()
    }

    /// Its first word, its first two, and so on, without the whole.
    fn beginnings(&self) -> impl Iterator<Item = String> {
        let all = (1..self.words.len()).map(|count| self.words[..count].concat());
        all.filter(|text| text.chars().count() >= MIN_CHARS)
    }

    /// The halves of a name of this length, of which a single slip changes only one. The letter between them is left out.
    fn halves(&self, length: usize) -> [String; 2] {
        let count = length.saturating_sub(1) / 2;
        let digits = self.digits();
        let head: String = self.letters.iter().take(count).collect();
        let tail: String = self.letters.iter().rev().take(count).collect();
        [
            format!("({length}:{digits}:{head}"),
            format!("){length}:{digits}:{tail}"),
        ]
    }

    /// The keys under which it is stored.
    pub fn index_keys(&self) -> Vec<String> {
        let mut keys = vec![format!("={}", self.words.concat())];
        keys.extend(self.beginnings().map(|text| format!("<{text}")));
        keys.extend(self.halves(self.letters.len()));
        keys
    }

    /// The keys under which every name that it resembles is stored.
    pub fn search_keys(&self) -> Vec<String> {
        let whole = self.words.concat();
        let length = self.letters.len();
        let mut keys = vec![format!("={whole}"), format!("<{whole}")];
        keys.extend(self.beginnings().map(|text| format!("={text}")));
        if length >= MIN_CHARS {
            keys.extend((length - 1..=length + 1).flat_map(|other| self.halves(other)));
        }
        keys
    }

    /// Whether both are equal, or differ by one slip of the keyboard or by further words.
    pub fn resembles(&self, other: &Self) -> bool {
        let ours = &self.letters;
        let theirs = &other.letters;
        if ours.len().min(theirs.len()) < MIN_CHARS || self.digits() != other.digits() {
            return ours == theirs && !ours.is_empty();
        }
        let same = ours.iter().zip(theirs).take_while(|(our, their)| our == their).count();
        let mut ours = &ours[same..];
        let mut theirs = &theirs[same..];
        while !ours.is_empty() && ours.last() == theirs.last() {
            (ours, theirs) = (&ours[..ours.len() - 1], &theirs[..theirs.len() - 1]);
        }
        let is_slip = ours.len().max(theirs.len()) <= 1 || (ours.len() == 2 && ours.iter().eq(theirs.iter().rev()));
        let extends = |long: &Self, short: &Self| long.beginnings().any(|text| text == short.words.concat());
        is_slip || extends(self, other) || extends(other, self)
    }
}
