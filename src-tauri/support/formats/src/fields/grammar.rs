//! Parses a header into the name of its column and the parts that say how to read the cells.
//!
//! At each position the longest known phrase wins, so the `件` of `付款条件` and the `G` of `G.W.` are no units. Both
//! languages of a header are read, and parts that contradict each other count as not understood.

use super::words;
use crate::currencies::Currency;
use crate::dates::DateOrder;
use crate::spelling::{is_han, spelling_key};
use crate::units::{self, Dimension, Measure, Per};
use crate::zones::Zone;
use crate::{incoterms, places, values};
use base::memo::Memo;
use std::ops::Range;
use std::sync::LazyLock;
use systems::shared::order_terms::Incoterm;

/// Maximum header length in bytes; a longer text is not understood.
pub(super) const MAX_HEADER_BYTES: usize = 200;
/// The most tokens of a phrase.
const MAX_TOKENS: usize = 6;

/// The tables of lines in the exports of ERP systems and shops.
const PATHS: [&str; 14] = [
    "orderlines",
    "orderline",
    "invoicelines",
    "lineitem",
    "lineitems",
    "items",
    "salesorderitem",
    "auftragspositionen",
    "auftragszeilen",
    "positionen",
    "订单行",
    "订单明细",
    "订单明细行",
    "明细",
];
const WITHOUT_TAX: [&str; 13] = [
    "excluding",
    "excluded",
    "excl",
    "exkl",
    "exc",
    "ex",
    "without",
    "before",
    "plus",
    "ohne",
    "zzgl",
    "不含",
    "未",
];
const WITH_TAX: [&str; 9] = [
    "including",
    "included",
    "incl",
    "inkl",
    "inc",
    "with",
    "after",
    "mit",
    "含",
];
const TAXES: [&str; 9] = ["vat", "tax", "taxes", "gst", "mwst", "ust", "steuer", "税", "增值税"];

/// Whether an amount includes tax.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaxBasis {
    Net,
    Gross,
}

/// The parts of a header.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Header {
    /// As written.
    pub text: String,
    /// The text without the parts that were understood.
    pub name: String,
    pub unit: Option<Measure>,
    /// What a cell's number is multiplied by: 10,000 for `万元`.
    pub multiple: i64,
    /// As written, since a sign may stand for several.
    pub currency: Option<String>,
    pub per: Option<Per>,
    /// As written.
    pub zone: Option<String>,
    pub tax: Option<TaxBasis>,
    pub incoterm: Option<Incoterm>,
    pub date_order: Option<DateOrder>,
    /// What stands where a unit would and is none, and parts that contradict earlier ones.
    pub unknown: Vec<String>,
}

impl Header {
    pub fn parse(text: &str) -> Self {
        static PARSED: LazyLock<Memo<Header>> = LazyLock::new(Memo::default);
        PARSED.get(text, || {
            let mut header = Self::plain(text);
            if text.len() > MAX_HEADER_BYTES {
                header.unknown.push(text.to_owned());
                return header;
            }
            let text = values::to_half_width(text)
                .replace("N°", "No")
                .replace(['[', '【', '{'], "(")
                .replace([']', '】', '}'], ")");
            let parser = Parser {
                tokens: split_tokens(&text),
                text: &text,
                concepts: Vec::new(),
                header,
            };
            parser.run()
        })
    }

    /// A header that is only a name.
    pub fn plain(text: &str) -> Self {
        Self {
            text: text.to_owned(),
            name: text.to_owned(),
            multiple: 1,
            ..Self::default()
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Unknown,
    Name,
    Part,
}

/// A word, a number, a Chinese character or a sign.
struct Token {
    span: Range<usize>,
    /// How many brackets precede it. No phrase crosses one.
    section: usize,
    in_brackets: bool,
    role: Role,
}

fn split_tokens(text: &str) -> Vec<Token> {
    let mut tokens = Vec::<Token>::new();
    let mut section = 0;
    let mut depth = 0_usize;
    let mut before = ' ';
    let is_letter = |c: char| (c.is_alphabetic() && !is_han(c)) || matches!(c, '\u{300}'..='\u{36f}');
    for (at, c) in text.char_indices() {
        let continues = (is_letter(before) && is_letter(c) && !(before.is_lowercase() && c.is_uppercase()))
            || (before.is_ascii_digit() && c.is_ascii_digit());
        match (c, tokens.last_mut().filter(|_| continues)) {
            (_, Some(token)) => token.span.end = at + c.len_utf8(),
            ('(', _) => (section, depth) = (section + 1, depth + 1),
            (')', _) => (section, depth) = (section + 1, depth.saturating_sub(1)),
            _ if c.is_whitespace() || ".,:;-–—_*×'’|、。·!?&®★".contains(c) => {}
            _ => tokens.push(Token {
                span: at..at + c.len_utf8(),
                section,
                in_brackets: depth > 0,
                role: Role::Unknown,
            }),
        }
        before = c;
    }
    tokens
}

enum Phrase<'a> {
    Name(&'static str),
    Unit(Measure, i64),
    Currency(&'a str, i64),
    Multiple(i64),
    Per(Per),
    Zone,
    Tax(TaxBasis),
    Incoterm(Incoterm),
    DateOrder(DateOrder),
    /// Says nothing about the cells: a path, a format of times, the place of an Incoterm.
    Neutral,
}

struct Parser<'a> {
    text: &'a str,
    tokens: Vec<Token>,
    /// Those of the name so far.
    concepts: Vec<&'static str>,
    header: Header,
}

impl<'a> Parser<'a> {
    fn run(mut self) -> Header {
        let mut start = 0;
        while start < self.tokens.len() {
            let ends = (start + 1..=self.tokens.len().min(start + MAX_TOKENS)).rev();
            let found = ends
                .filter(|end| self.tokens[end - 1].section == self.tokens[start].section)
                .find_map(|end| Some((end, self.phrase(start, end)?)));
            match found {
                Some((end, phrase)) => {
                    self.apply(start, end, phrase);
                    start = end;
                }
                None => start += 1,
            }
        }
        self.finish()
    }

    fn slice(&self, start: usize, end: usize) -> &'a str {
        let ends = self.tokens.get(start).zip(self.tokens.get(end.wrapping_sub(1)));
        ends.map_or("", |(first, last)| &self.text[first.span.start..last.span.end])
    }

    /// The token at `at`, if no bracket separates it from that at `beside`.
    fn neighbour(&self, beside: usize, at: usize) -> &'a str {
        let token = self
            .tokens
            .get(at)
            .filter(|token| token.section == self.tokens[beside].section);
        token.map_or("", |token| &self.text[token.span.clone()])
    }

    fn has(&self, concepts: &[&str]) -> bool {
        self.concepts.iter().any(|concept| concepts.contains(concept))
    }

    fn phrase(&self, start: usize, end: usize) -> Option<Phrase<'a>> {
        let text = self.slice(start, end);
        let in_brackets = self.tokens[start].in_brackets;
        let key = spelling_key(text);
        let before = self.neighbour(start, start.wrapping_sub(1));
        if text.ends_with('/') {
            return None;
        }
        // The second half of `C/T` or of an unknown Chinese word is no unit.
        let is_attached = before.chars().count() == 1
            && before.starts_with(|c: char| c.is_alphabetic() && is_han(c) == text.starts_with(is_han))
            && self.tokens[start - 1].role == Role::Unknown;
        if ["/", "per", "pro", "je", "每"].contains(&self.slice(start, start + 1).to_lowercase().as_str()) {
            // `Einheit / Unit` is in two languages, and `金额/万元` in a multiple of yuan.
            let word = words::meaning(text)
                .or_else(|| words::meaning(self.slice(start + 1, start + 2)).filter(|word| *word == "product"));
            let is_money = text.ends_with(['千', '万', '亿'])
                && (1..4).any(|more| Currency::parse(self.slice(end, end + more)).is_some());
            let is_other = text.starts_with('/')
                && (is_attached || is_money || word.is_some_and(|meaning| self.is_translation(meaning)));
            return Per::parse(text).filter(|_| !is_other).map(Phrase::Per);
        }
        let is_word = text.starts_with(char::is_alphanumeric) && text.ends_with(char::is_alphanumeric);
        // After a quantity, a gross may be 144 pieces.
        let name = words::meaning(text).filter(|_| is_word && !(key == "gross" && self.concepts == ["qty"]));
        if is_word && PATHS.contains(&key.as_str()) && (in_brackets || (start == 0 && end < self.tokens.len())) {
            return Some(Phrase::Neutral);
        }
        if let Some(unit) = Measure::from_word(text).filter(|unit| self.is_unit(start, end, *unit, name, is_attached)) {
            return Some(Phrase::Unit(unit, 1));
        }
        if let Some(name) = name {
            let is_note = in_brackets && matches!(name, "-" | "unit") && self.neighbour(start, end).is_empty();
            return Some(if is_note && key != "unit" && !self.has(&["price", "weight"]) {
                Phrase::Neutral
            } else {
                Phrase::Name(name)
            });
        }
        if is_attached && text == "元" {
            return None;
        }
        let follows_incoterm = incoterms::parse_incoterm(before).is_some() && key.len() > 3 && !text.contains('/');
        (money_or_multiple(text, in_brackets || before.eq_ignore_ascii_case("in")))
            .or_else(|| tax_basis(&key).filter(|_| is_word).map(Phrase::Tax))
            .or_else(|| date_format(&key))
            .or_else(|| {
                (text.len() == 3)
                    .then(|| incoterms::parse_incoterm(text))?
                    .map(Phrase::Incoterm)
            })
            .or_else(|| (follows_incoterm && self.is_place(start, end)).then_some(Phrase::Neutral))
            .or_else(|| {
                Zone::parse(text)
                    .filter(|_| key.len() > 2 || in_brackets || text == "LT")
                    .map(|_| Phrase::Zone)
            })
    }

    fn is_place(&self, start: usize, end: usize) -> bool {
        let text = self.slice(start, end);
        let is_single = end == start + 1 || (text.chars().all(is_han) && end == start + 2);
        is_single && places::parse(text, false).0.country.is_some()
    }

    /// Whether the word after a slash repeats the name instead of dividing it.
    fn is_translation(&self, meaning: &str) -> bool {
        let is_measured = self.header.unit.is_some()
            || self.header.currency.is_some()
            || self.has(&[
                "price", "rate", "cost", "amount", "weight", "net", "gross", "volume", "size", "qty",
            ]);
        match meaning {
            // `装箱数(个/箱)`
            "carton" if self.has(&["per"]) && self.header.unit.is_some() => false,
            "carton" | "package" | "pallet" => self.has(&[meaning]) || self.has(&["package", "number"]),
            "piece" => false,
            _ => !is_measured,
        }
    }

    /// Whether a word that can be a unit is one here.
    fn is_unit(&self, start: usize, end: usize, unit: Measure, name: Option<&str>, is_attached: bool) -> bool {
        let text = self.slice(start, end);
        let next = self.neighbour(start, end);
        let is_announced =
            self.tokens[start].in_brackets || self.neighbour(start, start.wrapping_sub(1)).eq_ignore_ascii_case("in");
        match name {
            Some("piece") => !matches!(words::meaning(next), Some("price" | "weight")),
            Some("length") => !self.has(&["length", "size"]) && (is_announced || self.has(&["qty", "volume"])),
            Some("number") => is_announced && self.has(&["qty"]),
            Some("unit" | "product") => false,
            Some("to") => self.has(&["qty", "weight"]) && next.is_empty(),
            Some(_) => is_announced || (unit.is_package() && self.concepts == ["qty"]),
            None if text.eq_ignore_ascii_case("in") => {
                next.is_empty() && (is_announced || self.has(&["size", "length", "width", "height"]))
            }
            None if text.chars().count() > 1 || !text.starts_with(char::is_alphabetic) => true,
            None if text.starts_with(is_han) => !is_attached && (!next.starts_with(is_han) || "数每".contains(next)),
            None => {
                let is_last =
                    !next.starts_with(|c: char| c.is_ascii_alphabetic()) || words::meaning(next) == Some("per");
                !is_attached && is_last
            }
        }
    }

    fn apply(&mut self, start: usize, end: usize, phrase: Phrase<'a>) {
        fn set<T: PartialEq + Copy>(slot: &mut Option<T>, value: T) -> bool {
            *slot.get_or_insert(value) == value
        }
        let text = self.slice(start, end);
        let mut role = Role::Part;
        let stands_apart = self.neighbour(start, start.wrapping_sub(1)).is_empty();
        let header = &mut self.header;
        let multiple = match phrase {
            Phrase::Unit(_, multiple) | Phrase::Currency(_, multiple) | Phrase::Multiple(multiple) => multiple,
            _ => 1,
        };
        // `金额(万元) Amount (CNY)` states two scales.
        let is_repeated = match phrase {
            Phrase::Unit(..) => header.unit.is_some(),
            Phrase::Currency(..) => header.currency.is_some() && stands_apart,
            _ => multiple > 1 && header.multiple > 1,
        };
        let same_scale = !is_repeated || header.multiple == multiple;
        header.multiple = header.multiple.max(multiple);
        let agrees = match phrase {
            Phrase::Name(meaning) => {
                self.concepts.extend(meaning.split(' '));
                role = Role::Name;
                true
            }
            Phrase::Unit(unit, _) => set(&mut header.unit, unit),
            Phrase::Currency(written, _) => set_currency(&mut header.currency, written),
            Phrase::Per(per) => set(&mut header.per, per),
            Phrase::Zone => Zone::parse(header.zone.get_or_insert_with(|| text.to_owned())) == Zone::parse(text),
            Phrase::Tax(basis) => set(&mut header.tax, basis),
            Phrase::Incoterm(incoterm) => set(&mut header.incoterm, incoterm),
            Phrase::DateOrder(order) => set(&mut header.date_order, order),
            Phrase::Multiple(_) | Phrase::Neutral => true,
        };
        if !agrees || !same_scale {
            header.unknown.push(text.to_owned());
        }
        let first = if role == Role::Part {
            self.introduction(start)
        } else {
            start
        };
        self.tokens[first..end].iter_mut().for_each(|token| token.role = role);
    }

    /// Where the words begin that introduce a part: `in kg`, `x1000`, `(单位:吨)`.
    fn introduction(&self, start: usize) -> usize {
        let introduces = |first: &usize| {
            let key = spelling_key(self.slice(*first, start));
            let is_label = ["unit", "einheit", "单位", "currency", "币种", "format", "格式"].contains(&key.as_str());
            !self.neighbour(start, *first).is_empty()
                && (key == "in" || key == "x" || (is_label && self.tokens[start].in_brackets))
        };
        (start.saturating_sub(2)..start).rev().find(introduces).unwrap_or(start)
    }

    fn finish(mut self) -> Header {
        let mut name = String::new();
        let mut copied = 0;
        let mut is_announced = false;
        let mut unknown: Vec<Range<usize>> = Vec::new();
        for (i, token) in self.tokens.iter().enumerate() {
            let text = self.slice(i, i + 1);
            // A second column of the same name is called `Weight (2)`.
            let is_copy = text.len() == 1 && self.text.ends_with(&format!(" ({text})")) && text.parse::<u8>().is_ok();
            is_announced |= words::meaning(text) == Some("per") || (i > 0 && text.eq_ignore_ascii_case("in"));
            let is_sign = !text.starts_with(char::is_alphanumeric);
            if token.role == Role::Part {
                name.extend([&self.text[copied..token.span.start], " "]);
                (copied, is_announced) = (token.span.end, false);
            } else if token.role == Role::Unknown
                && (token.in_brackets || is_announced || is_sign)
                && !is_copy
                && !"/#".contains(text)
            {
                match unknown.last_mut().filter(|run| run.end == i) {
                    Some(run) => run.end += 1,
                    None => unknown.push(i..i + 1),
                }
            }
        }
        name.push_str(&self.text[copied..]);
        let unknown: Vec<String> = unknown
            .iter()
            .map(|run| self.slice(run.start, run.end).to_owned())
            .collect();
        self.header.unknown.extend(unknown);
        self.header.name = without_empty_brackets(&name);
        // `Net` is a basis of tax only beside money.
        let concepts = words::concepts(&name);
        if self.header.currency.is_some()
            || ["price", "amount", "rate", "sales"]
                .iter()
                .any(|word| concepts.contains(*word))
        {
            for (word, basis) in [("net", TaxBasis::Net), ("gross", TaxBasis::Gross)] {
                if concepts.contains(word) && !concepts.contains("weight") {
                    self.header.tax.get_or_insert(basis);
                }
            }
        }
        self.header
    }
}

fn without_empty_brackets(name: &str) -> String {
    let mut kept = String::new();
    for part in name.split_inclusive(')') {
        let empty = part
            .rsplit_once('(')
            .filter(|(_, inside)| !inside.contains(char::is_alphanumeric));
        kept.extend([empty.map_or(part, |(before, _)| before), " "]);
    }
    let words: Vec<&str> = kept.split_whitespace().collect();
    words
        .join(" ")
        .trim_matches([' ', '/', '*', ',', ':', '_', '-'])
        .to_owned()
}

/// Keeps the more exact of two spellings, as in `$ (HKD)`, and says whether they agree.
fn set_currency(slot: &mut Option<String>, written: &str) -> bool {
    let [earlier, later] = [slot.as_deref().unwrap_or(written), written].map(Currency::parse);
    let agreed = earlier.zip(later).and_then(|(earlier, later)| earlier.narrowed(later));
    if agreed == later {
        *slot = Some(written.to_owned());
    }
    agreed.is_some()
}

/// A currency, a multiple, or a multiple of a currency or unit: `HK$`, `'000`, `TEUR`, `万元`, `1000 pcs`.
fn money_or_multiple(text: &str, is_announced: bool) -> Option<Phrase<'_>> {
    let is_currency = |text: &str| {
        Currency::parse(text).is_some_and(|currency| currency.is_common() || !text.contains(char::is_lowercase))
    };
    if is_currency(text) {
        return Some(Phrase::Currency(text, 1));
    }
    if let Some(code) = text
        .strip_suffix('k')
        .map(str::trim_end)
        .filter(|code| is_currency(code) && !code.contains(char::is_lowercase))
    {
        return Some(Phrase::Currency(code, 1_000));
    }
    if let Some(rest) = text.strip_prefix(['T', 'k', 'K']).map(str::trim_start) {
        if is_currency(rest) && !rest.contains(char::is_lowercase) {
            return Some(Phrase::Currency(rest, 1_000));
        } else if rest.eq_ignore_ascii_case("pcs") && !text.starts_with('T') {
            return Some(Phrase::Unit(Measure::PIECE, 1_000));
        }
    }
    let lower = text.to_ascii_lowercase();
    let (count, rest) = units::split_count(&lower).filter(|(count, _)| count.scale == 0)?;
    let count = count.digits;
    let rest = &text[text.len() - rest.len()..];
    let is_round = count >= 100 && 10_i64.pow(count.ilog10()) == count;
    match Measure::from_word(rest) {
        Some(unit) if unit.dimension == Dimension::Percent => None,
        // `Price (500 pcs)` may be the price of one in an order of 500.
        Some(unit) => is_round.then_some(Phrase::Unit(unit, count)),
        None if is_currency(rest) => is_round.then_some(Phrase::Currency(rest, count)),
        None => {
            (matches!(rest, "" | "s") && is_round && (is_announced || count > 100)).then_some(Phrase::Multiple(count))
        }
    }
}

fn tax_basis(key: &str) -> Option<TaxBasis> {
    let mut rests = TAXES
        .iter()
        .filter_map(|tax| key.strip_suffix(tax).or(key.strip_prefix(tax)));
    rests.find_map(|rest| match rest {
        "前" | "无" | "pre" | "exclusive" => Some(TaxBasis::Net),
        "inclusive" => Some(TaxBasis::Gross),
        _ if WITHOUT_TAX.contains(&rest) => Some(TaxBasis::Net),
        _ => WITH_TAX.contains(&rest).then_some(TaxBasis::Gross),
    })
}

/// A hint such as `DD/MM/YYYY`, `TT.MM.JJJJ` or `hh:mm`.
fn date_format(key: &str) -> Option<Phrase<'static>> {
    let mut letters: Vec<char> = key.chars().collect();
    letters.dedup();
    match letters.into_iter().collect::<String>().as_str() {
        "dmy" | "tmj" | "日月年" => Some(Phrase::DateOrder(DateOrder::Dmy)),
        "mdy" | "月日年" => Some(Phrase::DateOrder(DateOrder::Mdy)),
        "ymd" | "jmt" | "年月日" => Some(Phrase::DateOrder(DateOrder::Ymd)),
        _ => ["hhmm", "hhmmss", "24h", "iso8601"]
            .contains(&key)
            .then_some(Phrase::Neutral),
    }
}
