//! Reads our own PDFs from their bytes: tables by their tags, text through the fonts' Unicode maps (ISO 32000-1, 9.10).

use std::collections::BTreeMap;
use std::io::Read as _;

/// The lines of a page, each with the texts that share a baseline.
pub(crate) type Lines = Vec<Vec<String>>;

/// The pages of a file. No-break spaces are read as spaces.
pub(crate) fn read_pages(file: &[u8]) -> Vec<Lines> {
    assert_regular_tables(file);
    // One character for each byte, so that streams survive.
    let file: String = file.iter().copied().map(char::from).collect();
    let objects = Objects::read(&file);
    let tree = objects.0.values().find(|body| body.contains("/Type/Pages")).unwrap();
    let pages = between(tree, "/Kids[", "]").split_terminator(" 0 R");
    pages.map(|page| objects.read_page(objects.0[page.trim()])).collect()
}

/// Asserts that all rows of each tagged table span the same number of columns (ISO 14289-1, 7.2).
pub(crate) fn assert_regular_tables(file: &[u8]) {
    let file = String::from_utf8_lossy(file);
    let objects = Objects::read(&file);
    let children = |element: &str| -> Vec<&str> {
        let numbers = between(element, "/K[", "]").split_terminator(" 0 R");
        numbers.map(|number| objects.0[number.trim()]).collect()
    };
    let span = |cell: &str| {
        let digits = cell
            .split_once("/ColSpan ")
            .and_then(|(_, rest)| rest.split(['/', '>']).next());
        digits.map_or(1, |digits| digits.parse::<usize>().unwrap())
    };
    for table in objects.0.values().filter(|body| body.contains("/S/Table/")) {
        let rows = children(table).into_iter();
        let widths: Vec<usize> = rows.map(|row| children(row).into_iter().map(span).sum()).collect();
        assert!(
            widths.iter().all(|width| *width == widths[0]),
            "columns in the rows of a table: {widths:?}"
        );
    }
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start).unwrap().1.split_once(end).unwrap().0
}

/// The bodies of a file's objects by their numbers.
struct Objects<'a>(BTreeMap<&'a str, &'a str>);

impl<'a> Objects<'a> {
    fn read(file: &'a str) -> Self {
        let objects = file
            .split("\nendobj")
            .filter_map(|object| object.split_once(" 0 obj\n"));
        Self(
            objects
                .map(|(before, body)| (before.rsplit('\n').next().unwrap(), body))
                .collect(),
        )
    }

    /// The object to which an entry of a dictionary refers.
    fn follow(&self, dictionary: &str, key: &str) -> &str {
        self.0[between(dictionary, &format!("/{key} "), " ")]
    }

    fn stream(&self, dictionary: &str, key: &str) -> String {
        let (_, packed) = self.follow(dictionary, key).split_once("stream\n").unwrap();
        let packed: Vec<u8> = packed.chars().map(|byte| byte as u8).collect();
        let mut content = Vec::new();
        flate2::read::ZlibDecoder::new(&packed[..])
            .read_to_end(&mut content)
            .unwrap();
        String::from_utf8_lossy(&content).into_owned()
    }

    fn unicode_map(&self, font: &str) -> BTreeMap<Vec<u8>, String> {
        let entry = |line: &str| {
            let (code, text) = line.strip_prefix('<')?.strip_suffix('>')?.split_once("> <")?;
            let text = hex::decode(text).ok()?;
            let units: Vec<u16> = text.chunks(2).map(|two| u16::from_be_bytes([two[0], two[1]])).collect();
            let text = String::from_utf16_lossy(&units).replace('\u{a0}', " ");
            Some((hex::decode(code).ok()?, text))
        };
        self.stream(font, "ToUnicode").lines().filter_map(entry).collect()
    }

    fn read_page(&self, page: &str) -> Lines {
        let resources = self.follow(page, "Resources");
        let content = self.stream(page, "Contents");
        let mut maps = BTreeMap::new();
        let mut lines = BTreeMap::<i64, Vec<String>>::new();
        for object in content.split("\nBT").skip(1) {
            let font = between(object, "Tr/", " ");
            let map = maps
                .entry(font)
                .or_insert_with(|| self.unicode_map(self.follow(resources, font)));
            let (before, _) = object.split_once(" Tm").unwrap();
            let baseline: f64 = before.rsplit(' ').next().unwrap().parse().unwrap();
            let codes: Vec<u8> = object.split(" Tm").skip(1).flat_map(shown_bytes).collect();
            let text = codes.chunks(2).map(|code| map[code].as_str()).collect();
            lines.entry((baseline * 10.0).round() as i64).or_default().push(text);
        }
        lines.into_values().collect()
    }
}

/// The bytes of the strings before the first operator, which is `Tj` or `TJ`.
fn shown_bytes(operands: &str) -> Vec<u8> {
    let mut rest = operands.bytes();
    let mut shown = Vec::new();
    let mut depth = 0;
    while let Some(byte) = rest.next() {
        match (byte, depth) {
            (b'T', 0) => break,
            (b'<', 0) => {
                let digits: Vec<u8> = rest.by_ref().take_while(|digit| *digit != b'>').collect();
                shown.extend(hex::decode(digits).unwrap());
            }
            (b'(', 0) => depth = 1,
            (_, 0) => {}
            (b')', 1) => depth = 0,
            (b'\\', _) => shown.push(match rest.next().unwrap() {
                first @ b'0'..=b'3' => rest
                    .by_ref()
                    .take(2)
                    .fold(first - b'0', |sum, digit| sum * 8 + (digit - b'0')),
                b'n' => b'\n',
                b'r' => b'\r',
                b't' => b'\t',
                b'b' => 8,
                b'f' => 12,
                other => other,
            }),
            _ => {
                depth += i32::from(byte == b'(') - i32::from(byte == b')');
                shown.push(byte);
            }
        }
    }
    shown
}
