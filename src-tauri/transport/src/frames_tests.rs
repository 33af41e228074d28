//! Tests of message framing.

use super::*;

fn bytes(text: &str) -> Bytes {
    Bytes::copy_from_slice(text.as_bytes())
}

#[test]
fn messages_round_trip() {
    let messages = vec![bytes("a"), bytes("vote at height 7"), Bytes::from(vec![0; 1000])];
    let body = encode(messages.iter());
    assert_eq!(body.len(), 3 * PREFIX_BYTES + 1 + 16 + 1000);
    assert_eq!(decode(&body, 1000), Ok(messages));
}

#[test]
fn rejects_body_truncated_within_a_message() {
    let messages = [bytes("abc"), bytes("defg")];
    let body = encode(messages.iter());
    for cut in 1..body.len() {
        let expected = if cut == PREFIX_BYTES + 3 {
            Ok(vec![bytes("abc")])
        } else {
            Err(FrameError::Truncated)
        };
        assert_eq!(decode(&body.slice(..cut), 10), expected, "cut at {cut}");
    }
}

#[test]
fn enforces_size_and_count_limits() {
    assert_eq!(decode(&Bytes::new(), 10), Err(FrameError::Empty));
    assert_eq!(decode(&Bytes::from_static(&[0, 0, 0, 0]), 10), Err(FrameError::Empty));
    let huge = Bytes::from_static(&[0xff, 0xff, 0xff, 0xff, 1, 2]);
    assert_eq!(decode(&huge, 10), Err(FrameError::TooLarge(0xffff_ffff)));
    assert_eq!(decode(&huge, usize::MAX), Err(FrameError::Truncated));
    let eleven = encode([Bytes::from(vec![7; 11])].iter());
    assert_eq!(decode(&eleven, 10), Err(FrameError::TooLarge(11)));
    assert!(decode(&eleven, 11).is_ok());
    let many = vec![bytes("x"); MAX_MESSAGES];
    assert_eq!(
        decode(&encode(many.iter()), 1).map(|found| found.len()),
        Ok(MAX_MESSAGES)
    );
    let one_more = vec![bytes("x"); MAX_MESSAGES + 1];
    assert_eq!(decode(&encode(one_more.iter()), 1), Err(FrameError::TooMany));
}
