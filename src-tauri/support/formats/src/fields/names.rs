//! Recognises the name of a column by `assets/import/headers.tsv`: as it is listed, or else by its concepts.

use super::grammar::MAX_HEADER_BYTES;
use super::route_columns::forecast_at_place;
use super::words::{self, Concepts};
use super::{CellType, Field, Header, SheetKind};
use crate::spelling::{is_han, spelling_key};
use crate::units::{Dimension, Measure};
use crate::vocabulary;
use base::memo::Memo;
use base::sort::IndirectSort;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Concepts that make a figure another one, so that half of a header cannot be read without them.
const DECISIVE: [&str; 14] = [
    "total", "per", "carton", "pallet", "net", "gross", "cost", "purchase", "limit", "other", "actual", "tax",
    "discount", "open",
];

/// One meaning of a header.
pub(super) struct HeaderMeaning {
    /// Position in the list; the lower wins.
    pub(super) rank: usize,
    pub(super) sheet: &'static str,
    pub(super) field: &'static str,
    pub(super) language: &'static str,
    /// Key of another header that the sheet must also have.
    pub(super) requires_header: Option<String>,
    written: &'static str,
}

type Meanings = Vec<&'static HeaderMeaning>;

#[derive(Default)]
pub(super) struct HeaderTable {
    pub(super) headers: BTreeMap<String, Vec<HeaderMeaning>>,
    /// Values for fields that some systems do not export.
    pub(super) defaults: Vec<(HeaderMeaning, &'static str)>,
}

pub(super) static HEADER_TABLE: LazyLock<HeaderTable> = LazyLock::new(|| {
    let mut list = HeaderTable::default();
    let mut rank = 0;
    for cells in vocabulary::split_lines(include_str!("../../../../../assets/import/headers.tsv")) {
        for written in cells[3].split('|') {
            rank += 1;
            let meaning = HeaderMeaning {
                rank,
                sheet: cells[0],
                field: cells[1],
                language: cells[2],
                requires_header: cells.get(4).map(|header| spelling_key(header)),
                written,
            };
            match written.strip_prefix('=') {
                Some(value) => list.defaults.push((meaning, value)),
                None => list.headers.entry(spelling_key(written)).or_default().push(meaning),
            }
        }
    }
    list
});

/// The listed names by their concepts. A slash or a percent sign would get lost among them.
static BY_CONCEPTS: LazyLock<BTreeMap<Concepts, Meanings>> = LazyLock::new(|| {
    let mut index = BTreeMap::<Concepts, Meanings>::new();
    let known = Memo::default();
    for meaning in HEADER_TABLE.headers.values().flatten() {
        let concepts = known.get(meaning.written, || words::concepts(meaning.written));
        let is_divided = meaning.written.contains('/') && (concepts.contains("carton") || concepts.contains("weight"));
        // `箱号` is a container in some sheets, but `Carton No.` never is.
        let is_container = meaning.field.starts_with("container") && concepts.contains("carton");
        // These two stand for many words, and only keep a name from matching.
        let is_open = concepts.contains("other") || concepts.contains("limit");
        if !is_divided && !is_open && !is_container && !meaning.written.contains('%') {
            index.entry(concepts).or_default().push(meaning);
        }
    }
    index
});

/// How a header was recognised, the surest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    /// The whole text is listed.
    Verbatim,
    /// Its name is listed.
    Listed,
    /// Its name has the concepts of a listed one.
    Composed,
    /// It has a known name and words that are not understood.
    Doubtful,
}

/// Whether a word belongs to names, so that it is no unit.
fn is_name_word(word: &str) -> bool {
    static OF_NAMES: LazyLock<Concepts> = LazyLock::new(|| BY_CONCEPTS.keys().flatten().cloned().collect());
    words::is_listed(word) || (word.len() > 2 && OF_NAMES.contains(word) && Measure::from_word(word).is_none())
}

/// Whether a concept goes without saying for a field, like the name in `Consignee name`.
fn is_implied(sheet: SheetKind, field: &Field, concept: &str) -> bool {
    use SheetKind::{Invoices, Lots, Orders, Packing, Partners, Products, Shipments, SupplierInvoices};
    match (concept, field.cell_type) {
        _ if matches!(field.name, "role" | "status" | "event" | "document_type") => false,
        ("name", CellType::Text) | ("number", CellType::Code) | ("date", CellType::Date) => true,
        ("date" | "to", _) => field.name == "best_before",
        ("number", _) => matches!(field.name, "from" | "to" | "unit" | "origin"),
        ("amount", CellType::Money) => !field.name.ends_with("price"),
        ("qty", _) => matches!(field.name, "packages" | "cartons" | "quantity" | "unit"),
        ("each", _) => matches!(field.name, "price" | "net_kg" | "gross_kg"),
        ("sales", _) => matches!(sheet, Orders | Invoices) || field.name == "price",
        ("total", _) => matches!(field.name, "quantity" | "cartons") || (sheet == Shipments && field.is_measured()),
        ("product", _) => {
            sheet == Products
                || field.name == "unit"
                || (field.is_measured() && sheet != Packing)
                || field.name == "quantity"
        }
        ("line", _) => sheet == Orders && field.is_measured(),
        ("order", _) => sheet == Orders && matches!(field.name, "currency" | "unit" | "due" | "remarks"),
        ("planned" | "requested", _) => field.name == "due",
        ("carton", _) => sheet == Packing && matches!(field.name, "length" | "width" | "height"),
        ("per", _) => field.name == "size",
        ("ship" | "delivery" | "packed", _) => sheet == Packing && matches!(field.name, "quantity" | "per_carton"),
        ("net", _) => field.name == "due_date",
        ("lot", _) => sheet == Lots,
        ("invoice", _) => sheet.has_invoices(),
        ("purchase", _) => sheet == SupplierInvoices,
        ("customer" | "supplier", _) => sheet == Partners,
        ("company", _) => sheet == Partners || matches!(field.name, "customer" | "consignor" | "consignee"),
        ("contact", _) => matches!(field.name, "email" | "phone"),
        _ => false,
    }
}

/// Whether one half of a header says only "the code of the goods", and the other half which code that is, as in
/// `商品编码 HS Code`. The column is then no article number, even in a sheet that has no field for that code.
fn names_another_code(general: &str, exact: &str) -> bool {
    if !words::concepts(general).iter().eq(["number", "product"]) {
        return false;
    }
    let column = Column {
        sheet: SheetKind::Products,
        header: Header::parse(exact),
    };
    let meanings = column
        .named(&column.header.name)
        .map_or(Vec::new(), |(_, meanings)| meanings);
    let is_other_code = |meaning: &&HeaderMeaning| {
        meaning.field != "number"
            && column
                .field(meaning)
                .is_some_and(|field| field.cell_type == CellType::Code)
    };
    !meanings.is_empty() && meanings.iter().all(is_other_code)
}

/// A header in a sheet.
struct Column {
    sheet: SheetKind,
    header: Header,
}

impl Column {
    fn field(&self, meaning: &HeaderMeaning) -> Option<&'static Field> {
        // Suppliers' invoices have the headers of ours too, but `Received` is no payment there.
        let is_shared =
            self.sheet.has_invoices() && meaning.sheet == SheetKind::Invoices.name() && meaning.field != "paid";
        (is_shared || meaning.sheet == self.sheet.name()).then(|| self.sheet.public_field(meaning.field))?
    }

    fn is_measured(&self, meaning: &HeaderMeaning) -> bool {
        self.field(meaning).is_some_and(Field::is_measured)
    }

    fn fits(&self, meaning: &HeaderMeaning) -> bool {
        let has_product = self.sheet != SheetKind::Shipments;
        // `Price (1000)` is a price, though it has to be asked for what.
        let is_unclear = meaning.field == "price" && self.header.multiple > 1 && !self.header.name.is_empty();
        self.field(meaning)
            .is_some_and(|field| is_unclear || self.header.clone().fit(field, has_product))
    }

    fn spelled(&self, text: &str) -> Meanings {
        let listed = HEADER_TABLE.headers.get(&spelling_key(text)).into_iter().flatten();
        listed.filter(|meaning| self.field(meaning).is_some()).collect()
    }

    /// Signs count here: `Qty (ctn)` is not `Qty/ctn`, nor `Amount %` an amount.
    fn verbatim(&self) -> Meanings {
        let header = &self.header;
        let has_signs = |text: &str| text.contains(['%', '％', '‰', '$', '€', '£', '¥', '￥', '#']);
        let mut found = self.spelled(&header.text);
        found.retain(|meaning| {
            let listed = Header::parse(meaning.written);
            let same_per = listed.per.is_some() == header.per.is_some() || !header.text.contains(['/', '(', '（']);
            same_per && (!has_signs(&header.text) || (has_signs(meaning.written) && listed.unit == header.unit))
        });
        found
    }

    fn listed(&self, name: &str) -> Meanings {
        let mut found = self.spelled(&name.replace('#', "no"));
        found.retain(|meaning| self.fits(meaning) && !(meaning.written.contains('%') && self.header.unit.is_none()));
        found
    }

    /// The meanings of exactly these concepts. Each has the rank of its last spelling, so that listed names win.
    fn with_concepts(&self, concepts: &Concepts) -> Meanings {
        // `No.` numbers the lines, `Art` is a kind, `Ordered` a quantity, and `Size` or `Time` may be of anything.
        let vague = "number product size date type carton place reference line from to order po invoice delivery sales requested chinese terms";
        let is_bare = self.header.unit.is_none() && self.header.currency.is_none() && self.header.tax.is_none();
        if concepts.len() == 1 && is_bare && vague.split(' ').any(|word| concepts.contains(word)) {
            return Vec::new();
        }
        let mut found = BY_CONCEPTS.get(concepts).cloned().unwrap_or_default();
        found.retain(|meaning| meaning.requires_header.is_none() && self.fits(meaning));
        // A Chinese header says that the names are Chinese; its concepts do not.
        found.retain(|meaning| meaning.field != "name.zh" || concepts.contains("chinese"));
        found.order_by_key(|meaning| (meaning.field, std::cmp::Reverse(meaning.rank)));
        found.dedup_by_key(|meaning| meaning.field);
        found
    }

    /// The concepts of a name with what the other parts add to them, the fullest first: `Gross kg` is a weight.
    fn readings(&self, name: &str) -> Vec<Concepts> {
        let header = &self.header;
        let mut concepts = words::concepts(name);
        let with = |concepts: &Concepts, more: &str| -> Concepts {
            concepts
                .iter()
                .cloned()
                .chain(more.split_whitespace().map(str::to_owned))
                .collect()
        };
        if header.tax.is_some() {
            concepts.retain(|concept| concept != "net" && concept != "gross");
        }
        let of_unit = match header.unit.map(|unit| unit.dimension) {
            Some(Dimension::Mass) => "weight",
            Some(Dimension::Volume) => "volume",
            Some(Dimension::Pieces | Dimension::Pairs | Dimension::Sets) => "qty",
            Some(Dimension::Package("CT")) => "carton",
            None if (header.per.is_some() || header.incoterm.is_some()) && header.currency.is_some() => "price",
            _ => "",
        };
        let of_per = match header.per {
            Some(per) if per.is_carton() => "per carton",
            Some(per) if per.is_single_item() => "each",
            // The weight of a carton is the weight per carton.
            None if concepts.contains("carton") && concepts.contains("weight") => "per",
            _ => "",
        };
        let divided = with(&concepts, of_per);
        let mut readings = vec![with(&divided, of_unit), divided, with(&concepts, of_unit), concepts];
        readings.dedup();
        readings
    }

    fn composed(&self, name: &str) -> Meanings {
        let readings = self.readings(name);
        let exact = readings.iter().map(|concepts| self.with_concepts(concepts));
        let shortened = readings
            .iter()
            .filter(|concepts| concepts.len() < 7)
            .flat_map(|concepts| {
                let pairs = concepts
                    .iter()
                    .flat_map(move |first| concepts.iter().map(move |second| [first, second]));
                let singles = concepts.iter().map(|word| [word, word]);
                singles
                    .chain(pairs.filter(|[first, second]| first < second))
                    .map(move |dropped| {
                        let rest = concepts
                            .iter()
                            .filter(|word| !dropped.contains(word))
                            .cloned()
                            .collect();
                        let implies = |field| dropped.iter().all(|word| is_implied(self.sheet, field, word));
                        let mut found = self.with_concepts(&rest);
                        found.retain(|meaning| self.field(meaning).is_some_and(implies));
                        found
                    })
            });
        exact
            .chain(shortened)
            .find(|found| !found.is_empty())
            .unwrap_or_default()
    }

    fn named(&self, name: &str) -> Option<(Certainty, Meanings)> {
        let found = |certainty, meanings: Meanings| (!meanings.is_empty()).then_some((certainty, meanings));
        let composed = || {
            let mut meanings = self.composed(name);
            // `Commodity code` has the concepts of an article number, but is listed as the tariff code.
            let listed = HEADER_TABLE.headers.get(&spelling_key(name)).into_iter().flatten();
            let mut general = listed.filter(|meaning| meaning.requires_header.is_none());
            if general.any(|meaning| meaning.field == "hs") {
                meanings.retain(|meaning| meaning.field != "product");
            }
            found(Certainty::Composed, meanings)
        };
        // `Qty (ctns)` counts the cartons, where a sheet has them.
        let in_packages = self.header.unit.is_some_and(Measure::is_package);
        (in_packages.then(composed).flatten())
            .or_else(|| found(Certainty::Listed, self.listed(name)))
            .or_else(composed)
            .or_else(|| found(Certainty::Listed, self.listed(name.strip_suffix('#')?)))
    }

    /// A name in two languages. One half is enough only across scripts, and only if the other adds nothing.
    fn bilingual(&self) -> Option<(Certainty, Meanings)> {
        let name = &self.header.name;
        let han = name.replace(|c| !is_han(c), "");
        let latin = name.replace(is_han, " ");
        let by_script = !han.is_empty() && latin.contains(char::is_alphabetic);
        let lines = self
            .header
            .text
            .split_once('\n')
            .map(|(upper, lower)| [upper, lower].map(|line| Header::parse(line).name));
        let halves = match name.split_once(" / ").or_else(|| name.split_once(['/', '|', '('])) {
            _ if by_script => [han, latin],
            split => lines.or(split.map(|(first, second)| [first.to_owned(), second.to_owned()]))?,
        };
        let [first, second] = [&halves[0], &halves[1]].map(|half| self.named(half).map_or(Vec::new(), |found| found.1));
        let mut all = [first.as_slice(), &second].concat();
        let names = |half: &Meanings, field: &str| half.iter().any(|meaning| meaning.field == field);
        let is_shared = |meaning: &&HeaderMeaning| names(&first, meaning.field) && names(&second, meaning.field);
        if all.iter().any(is_shared) {
            all.retain(is_shared);
            return Some((Certainty::Listed, all));
        }
        for (general, exact, meanings) in [(&halves[0], &halves[1], &second), (&halves[1], &halves[0], &first)] {
            if by_script && names_another_code(general, exact) {
                return Some((Certainty::Listed, meanings.clone()));
            }
        }
        // `Price per 担` is no column of price units.
        all.retain(|meaning| meaning.field != "price_unit" || self.header.unknown.is_empty());
        if !by_script || all.is_empty() {
            return None;
        }
        let is_figure = all.iter().any(|meaning| self.is_measured(meaning));
        let has_both = !first.is_empty() && !second.is_empty();
        if let Some(whole) = self.named(name).filter(|_| is_figure || !has_both) {
            return Some(whole);
        }
        let [known, other] = [first.is_empty(), !first.is_empty()].map(|at| words::concepts(&halves[usize::from(at)]));
        let adds = other
            .difference(&known)
            .any(|word| DECISIVE.contains(&word.as_str()) || !is_name_word(word));
        // `箱号` numbers cartons or containers, and the other half says which.
        let all = if names(&second, "container") { second } else { all };
        Some((
            if is_figure && (has_both || adds) {
                Certainty::Doubtful
            } else {
                Certainty::Listed
            },
            all,
        ))
    }

    /// The figures that the name means without what may be an unknown unit.
    fn doubtful(&self) -> Meanings {
        let mut name = self.header.name.clone();
        if self.header.unknown.is_empty() {
            let mut words = words::sequence(&name);
            let known = words
                .iter()
                .rposition(|word| is_name_word(word))
                .map_or(0, |last| last + 1);
            let rest = words.split_off(known).concat();
            name = if rest.contains(char::is_alphabetic) {
                words.join(" ")
            } else {
                String::new()
            };
        }
        for words in &self.header.unknown {
            if let Some((before, after)) = name.rsplit_once(words.as_str()) {
                let kept = before
                    .split_inclusive([' ', '(', '每'])
                    .filter(|word| words::meaning(word) != Some("per"));
                name = format!("{} {after}", kept.collect::<String>().trim_end_matches('每'));
            }
        }
        let header = Header {
            name: name.clone(),
            ..self.header.clone()
        };
        let rest = Self {
            header,
            sheet: self.sheet,
        };
        let found = rest
            .named(&name)
            .or_else(|| rest.bilingual())
            .or_else(|| rest.named(name.split('(').next()?));
        let mut found = found.filter(|_| !name.is_empty()).map_or(Vec::new(), |found| found.1);
        // A text may be told how to be written: `HS code (8 digits)`.
        let hints = [
            "digit", "stellig", "位", "e.g", "z.B", "z. B", "例", "ISO", "char", "Zeichen",
        ];
        let is_hint = self
            .header
            .name
            .split_once('(')
            .is_some_and(|(_, note)| hints.iter().any(|hint| note.contains(hint)));
        found.retain(|meaning| is_hint || self.is_measured(meaning));
        found
    }

    /// Whether a part contradicts another or is a sign, which no name explains.
    fn has_stray_part(&self) -> bool {
        let is_in_name = |words: &String| {
            words.contains(char::is_alphanumeric)
                && self.header.name.contains(words.as_str())
                && Measure::from_word(words).is_none()
        };
        !self.header.unknown.iter().all(is_in_name)
    }

    fn recognise(&self) -> (Certainty, Meanings) {
        let verbatim = self.verbatim();
        if !verbatim.is_empty() {
            return (Certainty::Verbatim, verbatim);
        }
        let whole = self.named(&self.header.name);
        let listed = whole.clone().filter(|(certainty, _)| *certainty == Certainty::Listed);
        match listed.or_else(|| self.bilingual()).or(whole) {
            Some((_, found)) if self.has_stray_part() => (Certainty::Doubtful, found),
            Some(found) => found,
            // `Freight forwarder` is no freight in an unknown unit.
            None => {
                let mut found = self.doubtful();
                let is_amount =
                    |field: &Field| field.cell_type == CellType::Mass || matches!(field.name, "quantity" | "price");
                found.retain(|meaning| !self.header.unknown.is_empty() || self.field(meaning).is_some_and(is_amount));
                (Certainty::Doubtful, found)
            }
        }
    }
}

/// The fields that a header may mean.
pub(super) fn recognise(sheet: SheetKind, text: &str) -> (Certainty, Meanings) {
    static KNOWN: LazyLock<Memo<(Certainty, Meanings)>> = LazyLock::new(Memo::default);
    if text.len() > MAX_HEADER_BYTES || !text.contains(char::is_alphabetic) {
        return (Certainty::Doubtful, Vec::new());
    }
    KNOWN.get(&format!("{} {text}", sheet.name()), || {
        let header = Header::parse(text);
        Column { sheet, header }.recognise()
    })
}

impl Header {
    /// The header of a column that is mapped to `field`, with the parts that the field uses, and whether nothing else is
    /// left. The mapping settles an unknown name, but not what follows a known one or stands where a unit would.
    pub fn of_field(sheet: SheetKind, field: &Field, text: &str) -> (Self, bool) {
        let mut header = Self::parse(text);
        let fits = header.fit(field, sheet != SheetKind::Shipments);
        let (certainty, meanings) = recognise(sheet, text);
        let is_meant = meanings.iter().any(|meaning| meaning.field == field.name);
        let is_understood = match certainty {
            _ if !field.is_measured() => true,
            Certainty::Verbatim if is_meant => true,
            Certainty::Doubtful if is_meant => false,
            Certainty::Doubtful if field.cell_type == CellType::Date && forecast_at_place(&header).is_some() => fits,
            Certainty::Doubtful => fits && header.unknown.is_empty() && !may_hide_unit(&header.name, field),
            _ => fits && (is_meant || header.unknown.is_empty()),
        };
        // Fields of text check this themselves, where it matters.
        if is_meant && certainty != Certainty::Doubtful {
            header.unknown.clear();
        } else if !fits {
            header.unknown.push(text.to_owned());
        }
        (header, is_understood)
    }
}

/// Whether a name that is not recognised has a word of a figure and after it one that is not known.
fn may_hide_unit(name: &str, field: &Field) -> bool {
    let figures = [
        "qty",
        "price",
        "rate",
        "amount",
        "total",
        "weight",
        "volume",
        "size",
        "length",
        "width",
        "height",
        "freight",
        "date",
        "arrival",
        "departure",
    ];
    let words = words::sequence(name);
    let mut rest = words.iter().skip_while(|word| !figures.contains(&word.as_str()));
    let is_index = |word: &str| word.len() == 1 && word.parse::<u8>().is_ok();
    // A gross is also 144 pieces.
    rest.any(|word| !(is_name_word(word) || is_index(word)) || (word == "gross" && field.name == "quantity"))
        || (name.contains('/') && field.name == "price")
}
