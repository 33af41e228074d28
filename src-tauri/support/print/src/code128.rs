//! Encodes Code 128 and GS1-128 (ISO/IEC 15417) as the positions of bars.

/// The widths of the three bars and three spaces of each symbol character, in modules.
#[rustfmt::skip]
const PATTERNS: [u32; 106] = [
    212_222, 222_122, 222_221, 121_223, 121_322, 131_222, 122_213, 122_312, 132_212, 221_213, 221_312, 231_212,
    112_232, 122_132, 122_231, 113_222, 123_122, 123_221, 223_211, 221_132, 221_231, 213_212, 223_112, 312_131,
    311_222, 321_122, 321_221, 312_212, 322_112, 322_211, 212_123, 212_321, 232_121, 111_323, 131_123, 131_321,
    112_313, 132_113, 132_311, 211_313, 231_113, 231_311, 112_133, 112_331, 132_131, 113_123, 113_321, 133_121,
    313_121, 211_331, 231_131, 213_113, 213_311, 213_131, 311_123, 311_321, 331_121, 312_113, 312_311, 332_111,
    314_111, 221_411, 431_111, 111_224, 111_422, 121_124, 121_421, 141_122, 141_221, 112_214, 112_412, 122_114,
    122_411, 142_112, 142_211, 241_211, 221_114, 413_111, 241_112, 134_111, 111_242, 121_142, 121_241, 114_212,
    124_112, 124_211, 411_212, 421_112, 421_211, 212_141, 214_121, 412_121, 111_143, 111_341, 131_141, 114_113,
    114_311, 411_113, 411_311, 113_141, 114_131, 311_141, 411_131, 211_412, 211_214, 211_232,
];
const STOP_PATTERN: u32 = 2_331_112;
const CODE_C: usize = 99;
const CODE_B: usize = 100;
const FNC1: usize = 102;
const START_B: usize = 104;
const START_C: usize = 105;
const CHECK_MODULUS: usize = 103;
/// The blank modules that a scanner needs on each side.
pub const QUIET_ZONE: u32 = 10;

/// A barcode without its quiet zones.
pub struct Barcode {
    /// The first module and the width of each bar.
    pub bars: Vec<[u32; 2]>,
    /// Its width in modules.
    pub modules: u32,
}

impl Barcode {
    /// The GS1-128 symbol of an element string with ASCII 29 as its separator; `None` unless the rest is printable ASCII.
    pub fn gs1(elements: &str) -> Option<Self> {
        let mut values = vec![START_C, FNC1];
        let mut rest = elements.as_bytes();
        let mut in_pairs = true;
        while let [byte, after @ ..] = rest {
            let digits = rest.iter().take_while(|one| one.is_ascii_digit()).count();
            // Changing to code set C pays from four digits on.
            let pairs = digits >= 2 && (in_pairs || (digits >= 4 && digits.is_multiple_of(2)));
            if *byte != 0x1d && pairs != in_pairs {
                values.push(if pairs { CODE_C } else { CODE_B });
                in_pairs = pairs;
            }
            values.push(match *byte {
                0x1d => FNC1,
                _ if pairs => usize::from((byte - b'0') * 10 + (after.first()? - b'0')),
                b' '..=b'~' => usize::from(byte - b' '),
                _ => return None,
            });
            rest = after.get(usize::from(pairs)..)?;
        }
        Self::of(values)
    }

    /// A text in code set B; `None` unless it is printable ASCII.
    pub fn text(text: &str) -> Option<Self> {
        let value = |byte: u8| (b' '..=b'~').contains(&byte).then(|| usize::from(byte - b' '));
        let values = std::iter::once(Some(START_B)).chain(text.bytes().map(value));
        Self::of(values.collect::<Option<_>>()?)
    }

    fn of(mut values: Vec<usize>) -> Option<Self> {
        let weighted = values.iter().enumerate().map(|(at, value)| at.max(1) * value);
        let check = weighted.sum::<usize>() % CHECK_MODULUS;
        values.push(check);
        let mut widths = String::new();
        for value in values {
            widths += &PATTERNS.get(value)?.to_string();
        }
        widths += &STOP_PATTERN.to_string();
        let mut bars = Vec::new();
        let mut modules = 0;
        for (at, width) in widths.chars().filter_map(|digit| digit.to_digit(10)).enumerate() {
            if at.is_multiple_of(2) {
                bars.push([modules, width]);
            }
            modules += width;
        }
        Some(Self { bars, modules })
    }
}
