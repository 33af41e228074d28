//! Tests of one-way message links: batching, overflow and retries.

use super::super::peers::RequestFailure;
use super::*;

fn message(number: usize) -> Bytes {
    number.to_string().into()
}

fn decode_numbers(body: &Bytes) -> Vec<usize> {
    let messages = decode_frames(body, 1 << 20).unwrap();
    messages
        .iter()
        .map(|message| std::str::from_utf8(message).unwrap().parse().unwrap())
        .collect()
}

#[test]
fn queued_messages_are_batched_in_order() {
    let (server, host) = start_server(Limits::default());
    let received = host.capture_consensus();
    let (entered, out) = host.close_gate();
    let net = start_client(VALIDATOR, &server);
    let link = net.open_link(key(SERVER), Path::Consensus);
    link.send(message(0)).unwrap();
    entered.recv().unwrap();
    for number in 1..=frames::MAX_MESSAGES + 1 {
        link.send(message(number)).unwrap();
    }
    drop(out);
    assert_eq!(decode_numbers(&received.recv().unwrap()), [0]);
    assert_eq!(
        decode_numbers(&received.recv().unwrap()),
        (1..=frames::MAX_MESSAGES).collect::<Vec<_>>()
    );
    assert_eq!(decode_numbers(&received.recv().unwrap()), [frames::MAX_MESSAGES + 1]);
    wait_until(|| link.counts().waiting == 0);
    let counts = link.counts();
    assert_eq!((counts.sent, counts.requests), (frames::MAX_MESSAGES as u64 + 2, 3));
    assert_eq!((counts.dropped, counts.refused, counts.failures), (0, 0, 0));
}

#[test]
fn batches_respect_request_size_limit() {
    let mut limits = Limits::default();
    limits.routes[Path::Consensus as usize].max_request = 100;
    let (server, host) = start_server(limits.clone());
    let received = host.capture_consensus();
    let (entered, out) = host.close_gate();
    let net = client_with(VALIDATOR, &server, limits);
    let link = net.open_link(key(SERVER), Path::Consensus);
    assert_eq!(link.send(Bytes::new()), Err(FrameError::Empty));
    assert_eq!(link.send(vec![1; 97].into()), Err(FrameError::TooLarge(97)));
    link.send(vec![1; 96].into()).unwrap();
    entered.recv().unwrap();
    let messages: Vec<Bytes> = [46, 46, 1, 96].iter().map(|size| Bytes::from(vec![2; *size])).collect();
    messages.iter().for_each(|message| link.send(message.clone()).unwrap());
    drop(out);
    let bodies: Vec<usize> = (0..4).map(|_| received.recv().unwrap().len()).collect();
    assert_eq!(bodies, [100, 100, 5, 100]);
}

#[test]
fn overflow_drops_oldest_messages() {
    let limits = Limits {
        link_messages: 10,
        ..Limits::default()
    };
    let (server, host) = start_server(Limits::default());
    let received = host.capture_consensus();
    let (entered, out) = host.close_gate();
    let net = client_with(VALIDATOR, &server, limits);
    let link = net.open_link(key(SERVER), Path::Consensus);
    link.send(message(0)).unwrap();
    entered.recv().unwrap();
    (1..=100).for_each(|number| link.send(message(number)).unwrap());
    drop(out);
    assert_eq!(decode_numbers(&received.recv().unwrap()), [0]);
    assert_eq!(
        decode_numbers(&received.recv().unwrap()),
        (91..=100).collect::<Vec<_>>()
    );
    wait_until(|| link.counts().waiting == 0);
    let counts = link.counts();
    assert_eq!((counts.sent, counts.dropped, counts.requests), (10, 91, 2));
}

#[test]
fn queue_is_bounded_by_bytes() {
    let limits = Limits {
        link_bytes: 0,
        ..Limits::default()
    };
    let max_bytes = limits.route(Path::Consensus).max_request - frames::PREFIX_BYTES;
    let net = start_node(VALIDATOR, None, limits, &Arc::default());
    let link = net.open_link(key(SERVER), Path::Consensus);
    let half = Bytes::from(vec![1; max_bytes / 2]);
    (0..5).for_each(|_| link.send(half.clone()).unwrap());
    assert_eq!(link.counts().waiting, 2);
    link.send(vec![1; max_bytes].into()).unwrap();
    assert_eq!((link.counts().waiting, link.counts().dropped), (1, 5));
}

#[test]
fn link_resumes_when_peer_returns() {
    let (server, host) = start_server(Limits::default());
    let received = host.capture_consensus();
    let net = start_client(VALIDATOR, &server);
    let link = net.open_link(key(SERVER), Path::Consensus);
    link.send(message(1)).unwrap();
    assert_eq!(decode_numbers(&received.recv().unwrap()), [1]);
    wait_until(|| link.counts().sent == 1);
    let port = server.address().unwrap().port();
    server.stop();
    link.send(message(2)).unwrap();
    link.send(message(3)).unwrap();
    wait_until(|| link.counts().failures > 0);
    let _again = start_node(SERVER, Some(port), Limits::default(), &host);
    net.book().wake();
    let mut numbers = decode_numbers(&received.recv().unwrap());
    while numbers.len() < 2 {
        numbers.extend(decode_numbers(&received.recv().unwrap()));
    }
    assert_eq!(numbers, [2, 3]);
    wait_until(|| link.counts().sent == 3);
    assert_eq!(link.counts().dropped, 0);
}

#[test]
fn inbound_request_ends_link_backoff() {
    let (server, host) = start_server(Limits::default());
    let received = host.capture_consensus();
    let now = Instant::now();
    let net = start_node(VALIDATOR, Some(0), Limits::default(), &Arc::default());
    let there = server.address().unwrap().into();
    let here = net.address().unwrap().into();
    net.book().invite(key(SERVER), &[there], now).unwrap();
    server.book().invite(key(VALIDATOR), &[here], now).unwrap();
    let away = RequestFailure {
        code: "net.unreachable",
        points: 0,
        retry_after: Duration::from_secs(600),
        unreachable: true,
        jitter: 0,
    };
    let before = now.checked_sub(Duration::from_secs(5)).unwrap();
    net.book().on_failure(key(SERVER), &away, before);
    let link = net.open_link(key(SERVER), Path::Consensus);
    link.send(message(1)).unwrap();
    let response = server.request_blocking(key(VALIDATOR), Path::Head, "", Bytes::new());
    assert_eq!(result_code(response), "answered");
    assert_eq!(
        decode_numbers(&received.recv_timeout(Duration::from_secs(60)).unwrap()),
        [1]
    );
}

#[test]
fn permanently_refused_message_is_not_resent() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let link = net.open_link(key(SERVER), Path::RecordStatus);
    link.send(message(1)).unwrap();
    wait_until(|| link.counts().refused == 1);
    let consensus = net.open_link(key(SERVER), Path::Consensus);
    consensus.send(message(1)).unwrap();
    wait_until(|| consensus.counts().refused == 1);
    assert_eq!((consensus.counts().waiting, consensus.counts().sent), (0, 0));
    assert_eq!(refusal_count(&server, MEMBER, "net.not-allowed"), 1);
    let nowhere = net.open_link(key(UNKNOWN_PEER), Path::Consensus);
    nowhere.send(message(1)).unwrap();
    wait_until(|| nowhere.counts().failures > 0);
    assert_eq!(
        nowhere.counts().waiting,
        1,
        "stays queued while the peer is unreachable"
    );
}
