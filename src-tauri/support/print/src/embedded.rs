//! Extracts the evidence embedded in a PDF (ISO 32000-1, 7.11.4), by the rules of `ui/src/verify/page/pdf.ts`.
//!
//! Streams are always top-level objects, so no cross-reference table is needed. The result is not yet verified.

use ledger::limits::EVIDENCE_BYTES;
use memchr::memmem;
use std::io::Read as _;

/// Maximum size of a PDF.
pub const MAX_PDF_BYTES: usize = 32 * 1024 * 1024;
/// Maximum number of embedded files to decompress, each up to the size of an evidence file.
const MAX_ATTACHMENTS: usize = 16;
/// Maximum distance from an embedded file's type to the start of its object, and to the start of its stream.
const MAX_DICTIONARY_BYTES: usize = 2048;
/// Maximum white space between two tokens.
const MAX_SPACE: usize = 8;
/// Canonical evidence begins with its first member: that of full evidence, or of evidence for an audience.
const EVIDENCE_STARTS: [&[u8]; 2] = [br#"{"about":"#, br#"{"attestation":"#];

/// Why a PDF has no evidence to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PdfProblem {
    None,
    Several,
    Damaged,
    Limit,
}

/// PDF readers accept the header anywhere in the first 1,024 bytes.
pub fn is_pdf(bytes: &[u8]) -> bool {
    !bytes.starts_with(b"{") && memmem::find(first(bytes, 1024), b"%PDF-").is_some()
}

/// The one evidence file in a PDF.
pub fn evidence(pdf: &[u8]) -> Result<Vec<u8>, PdfProblem> {
    if pdf.len() > MAX_PDF_BYTES {
        return Err(PdfProblem::Limit);
    }
    let is_attachment = |position: &usize| {
        let value = pdf.get(*position..).and_then(|rest| after(rest, "/Type"));
        let rest = value.and_then(|value| after(value, "/EmbeddedFile"));
        rest.is_some_and(|rest| !rest.first().is_some_and(u8::is_ascii_alphanumeric))
    };
    let mut found = None;
    let mut problem = PdfProblem::None;
    for (index, position) in memmem::find_iter(pdf, b"/Type").filter(is_attachment).enumerate() {
        if index >= MAX_ATTACHMENTS {
            return Err(PdfProblem::Limit);
        }
        let Some(file) = stream_at(pdf, position) else {
            problem = PdfProblem::Damaged;
            continue;
        };
        if EVIDENCE_STARTS.iter().any(|start| file.starts_with(start)) {
            // Picking one of two could show the older and hide a recall.
            if found.as_ref().is_some_and(|other: &Vec<u8>| *other != file) {
                return Err(PdfProblem::Several);
            }
            found = Some(file);
        }
    }
    found.ok_or(problem)
}

/// The content of the stream whose dictionary contains this position, if it can be read.
fn stream_at(pdf: &[u8], position: usize) -> Option<Vec<u8>> {
    let (before, rest) = pdf.split_at_checked(position)?;
    let body = memchr::memchr_iter(b'>', first(rest, MAX_DICTIONARY_BYTES)).find_map(|end| {
        let line_end = after(rest.get(end..)?.strip_prefix(b">>")?, "stream")?;
        line_end.strip_prefix(b"\r\n").or_else(|| line_end.strip_prefix(b"\n"))
    })?;
    let earliest = position.saturating_sub(MAX_DICTIONARY_BYTES);
    let start = earliest + memmem::rfind(before.get(earliest..)?, b"obj").unwrap_or(0);
    let dictionary = pdf.get(start..pdf.len() - body.len())?;
    let data = body.get(..stream_length(dictionary, pdf)?)?;
    if memmem::find(dictionary, b"/FlateDecode").is_none() {
        return memmem::find(dictionary, b"/Filter").is_none().then(|| data.to_vec());
    }
    let mut file = Vec::new();
    let mut reader = flate2::read::ZlibDecoder::new(data).take(EVIDENCE_BYTES as u64 + 1);
    reader.read_to_end(&mut file).ok()?;
    (file.len() <= EVIDENCE_BYTES).then_some(file)
}

/// A stream's length. Programs that re-save a PDF may write it as an indirect reference.
fn stream_length(dictionary: &[u8], pdf: &[u8]) -> Option<usize> {
    let (value, rest) = memmem::find_iter(dictionary, b"/Length").find_map(|position| {
        let rest = after(dictionary.get(position..)?, "/Length")?;
        rest.first().filter(|next| next.is_ascii_whitespace())?;
        number(rest)
    })?;
    let Some((generation, _)) = number(rest).filter(|(_, rest)| after(rest, "R").is_some()) else {
        return Some(value);
    };
    let object = format!("{value} {generation} obj");
    memmem::find_iter(pdf, object.as_bytes()).find_map(|position| {
        let (before, rest) = pdf.split_at_checked(position)?;
        before.last().filter(|last| last.is_ascii_whitespace())?;
        Some(number(after(rest, &object)?)?.0)
    })
}

fn first(bytes: &[u8], count: usize) -> &[u8] {
    bytes.get(..count).unwrap_or(bytes)
}

fn skip_space(bytes: &[u8]) -> &[u8] {
    let start = first(bytes, MAX_SPACE);
    let count = start.len() - start.trim_ascii_start().len();
    bytes.get(count..).unwrap_or_default()
}

/// What follows the next token, if it is this one.
fn after<'a>(bytes: &'a [u8], token: &str) -> Option<&'a [u8]> {
    skip_space(bytes).strip_prefix(token.as_bytes())
}

/// The next token as a number, and what follows it.
fn number(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let bytes = skip_space(bytes);
    let count = first(bytes, 10).iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (digits, rest) = bytes.split_at_checked(count)?;
    Some((std::str::from_utf8(digits).ok()?.parse().ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOT: &[u8] = br#"{"about":"lot"}"#;

    fn attachment(members: &str, data: &[u8]) -> Vec<u8> {
        let start = format!("7 0 obj\n<< {members} /Type /EmbeddedFile /Params << /Size 1 >> >>\r\nstream\r\n");
        [start.as_bytes(), data, b"\nendstream\nendobj\n"].concat()
    }

    fn compressed(file: &[u8]) -> Vec<u8> {
        let mut data = Vec::new();
        let mut encoder = flate2::read::ZlibEncoder::new(file, flate2::Compression::fast());
        encoder.read_to_end(&mut data).unwrap();
        attachment(&format!("/Filter [/FlateDecode] /Length {}", data.len()), &data)
    }

    #[test]
    fn finds_the_one_evidence_file() {
        let among_others = [compressed(b"<invoice/>"), compressed(LOT), compressed(LOT)].concat();
        assert_eq!(evidence(&among_others), Ok(LOT.to_vec()));
        let lengths = format!("18 0 obj\n3\nendobj\n8 0 obj\n{}\nendobj\n", LOT.len());
        let indirect = [attachment("/Length 8 0 R", LOT), lengths.into_bytes()].concat();
        assert_eq!(evidence(&indirect), Ok(LOT.to_vec()));
        assert!(is_pdf(b"\n%PDF-1.7") && !is_pdf(br#"{"about":"%PDF-1.7"}"#));
    }

    #[test]
    fn says_why_there_is_no_evidence() {
        let other = compressed(br#"{"attestation":1}"#);
        let cases = [
            (compressed(b"<invoice/>"), PdfProblem::None),
            ([compressed(LOT), other].concat(), PdfProblem::Several),
            (attachment("/Length 999", LOT), PdfProblem::Damaged),
            (attachment("/Filter /FlateDecode /Length 15", LOT), PdfProblem::Damaged),
            (compressed(&vec![0; EVIDENCE_BYTES + 1]), PdfProblem::Damaged),
            (compressed(b"a").repeat(MAX_ATTACHMENTS + 1), PdfProblem::Limit),
            (vec![0; MAX_PDF_BYTES + 1], PdfProblem::Limit),
        ];
        for (index, (pdf, problem)) in cases.into_iter().enumerate() {
            assert_eq!(evidence(&pdf), Err(problem), "case {index}");
        }
    }
}
