//! Tests of the server's size, rate, time and connection limits.

use super::*;

/// Limits with very short timeouts.
fn short_timeouts() -> Limits {
    Limits {
        header_timeout: Duration::from_millis(100),
        grace: Duration::from_millis(100),
        min_bytes_per_second: u32::MAX,
        ..Limits::default()
    }
}

#[test]
fn invalid_request_head_is_refused_with_code() {
    let (server, _host) = start_server(Limits::default());
    let end = "connection: close\r\n\r\n";
    let other_network = request_head("GET /v1/head", end).replace("0707", "0708");
    let twice = request_head("GET /v1/head", &format!("sealroad-network: {NETWORK}\r\n{end}"));
    let long = format!("GET /v1/head?{}", "q".repeat(2049));
    let cases = [
        (other_network, Refusal::WrongNetwork),
        (twice, Refusal::WrongNetwork),
        (
            format!("GET /v1/head HTTP/1.1\r\nhost: x\r\n{end}"),
            Refusal::WrongNetwork,
        ),
        (
            request_head("GET /v1/head", end).replace("version: 1", "version: 2"),
            Refusal::WrongVersion,
        ),
        (request_head("GET /v2/head", end), Refusal::UnknownPath),
        (request_head("GET /", end), Refusal::UnknownPath),
        (request_head("CONNECT localhost:1", end), Refusal::UnknownPath),
        (request_head("POST /v1/head", end), Refusal::WrongMethod),
        (request_head(&long, end), Refusal::QueryTooLong),
        (request_head("GET /v1/blocks?1", end), Refusal::NotAllowed),
        (request_head("POST /v1/consensus", end), Refusal::NotAllowed),
        (
            request_head("GET /v1/head", "content-length: 1\r\n\r\n"),
            Refusal::TooLarge,
        ),
    ];
    for (number, (request, expected)) in cases.into_iter().enumerate() {
        let seed = 100 + u8::try_from(number).unwrap();
        assert_eq!(
            round_trip(&mut connect_raw(&server, seed), &request),
            refusal_response(expected),
            "{request}"
        );
        assert_eq!(refusal_count(&server, seed, expected.code()), 1);
    }
    let long = request_head("GET /v1/head", &format!("x: {}\r\n\r\n", "y".repeat(100_000)));
    let mut raw = connect_raw(&server, UNKNOWN_PEER);
    // The server may close the connection during the write.
    let _cut = raw.write_all(long.as_bytes());
    read_response(&mut raw);
    wait_until(|| fault_count(&server, "net.no-http") == 1);
    assert_eq!(
        result_code(start_client(MEMBER, &server).request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
}

#[test]
fn oversized_body_is_refused_declared_or_chunked() {
    let mut limits = Limits::default();
    limits.routes[Path::Exchange as usize].max_request = 1000;
    let (server, _host) = start_server(limits);
    let declared = request_head("POST /v1/exchange", "content-length: 1001\r\n\r\n");
    assert_eq!(
        round_trip(&mut connect_raw(&server, MEMBER), &declared),
        refusal_response(Refusal::TooLarge)
    );
    let huge = request_head("POST /v1/exchange", "content-length: 18446744073709551615\r\n\r\n");
    assert!((400..500).contains(&round_trip(&mut connect_raw(&server, MEMBER), &huge).0));
    let chunk = |size: usize| format!("{size:x}\r\n{}\r\n", "x".repeat(size));
    let chunked = request_head("POST /v1/exchange", "transfer-encoding: chunked\r\n\r\n");
    let fits =
        format!("{chunked}{}{}0\r\n\r\n", chunk(600), chunk(400)).replace("host: ", "connection: close\r\nhost: ");
    assert_eq!(round_trip(&mut connect_raw(&server, MEMBER), &fits).0, 200);
    let beyond = format!("{chunked}{}{}", chunk(600), chunk(401));
    assert_eq!(
        round_trip(&mut connect_raw(&server, MEMBER), &beyond),
        refusal_response(Refusal::TooLarge)
    );
    assert_eq!(refusal_count(&server, MEMBER, "net.too-large"), 2);
    let net = start_client(MEMBER, &server);
    let max_bytes = Limits::default().route(Path::Exchange).max_request;
    let response = net.request_blocking(key(SERVER), Path::Exchange, "", vec![0; max_bytes].into());
    assert!(response.is_err());
    let response = net.request_blocking(key(SERVER), Path::Exchange, "", vec![0; max_bytes + 1].into());
    assert_eq!(response, Err(RequestError::TooLarge), "not even sent");
    assert_eq!(refusal_count(&server, MEMBER, "net.too-large"), 3);
}

#[test]
fn slow_sender_is_disconnected() {
    let (server, _host) = start_server(short_timeouts());
    let mut head_only = connect_raw(&server, MEMBER);
    assert_eq!(
        round_trip(&mut head_only, "GET /v1/head HTTP/1.1\r\nsealroad-"),
        (0, String::new())
    );
    wait_until(|| fault_count(&server, "net.slow-head") == 1);
    let request = request_head("POST /v1/exchange", "content-length: 1000\r\n\r\nten bytes.");
    assert_eq!(
        round_trip(&mut connect_raw(&server, MEMBER), &request),
        refusal_response(Refusal::TooSlow)
    );
    assert_eq!(refusal_count(&server, MEMBER, "net.too-slow"), 1);
    let mut quiet = connect_raw(&server, MEMBER);
    quiet
        .write_all(request_head("GET /v1/head?1", "\r\n").as_bytes())
        .unwrap();
    assert_eq!(read_response(&mut quiet).0, 200, "then the quiet connection is closed");
    assert_eq!(fault_count(&server, "net.slow-head"), 1, "which is no fault");
}

#[test]
fn slow_reader_is_disconnected() {
    let mut limits = short_timeouts();
    // Allow a response larger than the socket buffers, which a document chunk is not.
    limits.routes[Path::Documents as usize].max_reply = 16 << 20;
    let (server, _host) = start_server(limits);
    for path in ["/v1/blocks?16", "/v1/documents?16777216"] {
        let before = fault_count(&server, "net.slow-reader");
        let mut raw = connect_raw(&server, MEMBER);
        raw.write_all(request_head(&format!("GET {path}"), "\r\n").as_bytes())
            .unwrap();
        wait_until(|| fault_count(&server, "net.slow-reader") == before + 1);
        assert!(read_response(&mut raw).1.len() < 16 << 20);
    }
}

#[test]
fn truncated_body_is_refused() {
    let (server, _host) = start_server(Limits::default());
    let mut raw = connect_raw(&server, MEMBER);
    raw.write_all(request_head("POST /v1/exchange", "content-length: 10\r\n\r\nfive.").as_bytes())
        .unwrap();
    raw.conn.send_close_notify();
    raw.flush().unwrap();
    raw.sock.shutdown(std::net::Shutdown::Write).unwrap();
    read_response(&mut raw);
    wait_until(|| refusal_count(&server, MEMBER, "net.broken-off") == 1);
}

#[test]
fn rate_limit_applies_per_peer_and_path() {
    let mut limits = Limits::default();
    let row = &mut limits.routes[Path::Head as usize];
    (row.per_minute, row.burst) = (1, 3);
    let (server, _host) = start_server(limits);
    let ask = |net: &Transport, path| net.request_blocking(key(SERVER), path, "", Bytes::new());
    let net = start_client(MEMBER, &server);
    let other = start_client(OTHER_MEMBER, &server);
    assert!((0..3).all(|_| ask(&net, Path::Head).is_ok()));
    let Err(RequestError::Refused {
        status,
        code: name,
        wait,
        ..
    }) = ask(&net, Path::Head)
    else {
        panic!("granted");
    };
    assert_eq!((status, name.as_str()), (429, "net.rate"));
    assert!((50..=60).contains(&wait.as_secs()), "{wait:?}");
    assert!(
        net.book().backoff_remaining(&key(SERVER), Instant::now()) > Duration::from_secs(45),
        "the client respects Retry-After"
    );
    assert!(ask(&net, Path::Exchange).is_ok());
    assert!(ask(&other, Path::Head).is_ok());
    let unknown_peers = [start_client(50, &server), start_client(51, &server)];
    assert!((0..3).all(|turn| ask(&unknown_peers[turn % 2], Path::Head).is_ok()));
    assert_eq!(
        result_code(ask(&unknown_peers[1], Path::Head)),
        "net.rate",
        "a new key is no new bucket"
    );
}

#[test]
fn repeat_offender_is_throttled_then_banned() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let ask = || result_code(net.request_blocking(key(SERVER), Path::Consensus, "", Bytes::new()));
    let mut codes: Vec<String> = (0..400).map(|_| ask()).collect();
    codes.dedup();
    assert_eq!(codes, ["net.not-allowed", "net.slowed", "net.dropped"]);
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "net.dropped"
    );
    let other = start_client(OTHER_MEMBER, &server);
    assert_eq!(
        result_code(other.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
    server
        .book()
        .penalise(key(OTHER_MEMBER), "record.forged", 1000, Instant::now());
    let response = server.request_blocking(key(OTHER_MEMBER), Path::Head, "", Bytes::new());
    assert_eq!(
        result_code(response),
        "net.dropped",
        "a banned peer gets no requests either"
    );
}

#[test]
fn connection_flood_does_not_lock_out_honest_peer() {
    let hour = Duration::from_secs(3600);
    let limits = Limits {
        handshake_timeout: hour,
        header_timeout: hour,
        ..Limits::default()
    };
    let (server, _host) = start_server(limits);
    let address = server.address().unwrap();
    let mut silent: Vec<TcpStream> = (0..500).map(|_| TcpStream::connect(address).unwrap()).collect();
    let named: Vec<RawStream> = (0..100)
        .map(|number| {
            let mut raw = connect_raw(&server, 100 + number);
            raw.write_all(b"GET /v1/head HTTP/1.1\r\n").unwrap();
            raw
        })
        .collect();
    let net = start_client(MEMBER, &server);
    for _ in 0..20 {
        assert_eq!(
            result_code(net.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
            "answered"
        );
    }
    let crowd = server.status().slots;
    assert!(crowd.connections <= Limits::default().connections_per_address);
    assert!(crowd.evicted >= 500 + 100 + 1 - 128);
    // With hour-long timeouts, only eviction can close the first connection.
    silent[0].read_to_end(&mut Vec::new()).ok();
    drop((silent, named));
    wait_until(|| server.status().slots.connections == 1);
}

#[test]
fn refuses_key_with_too_many_busy_connections() {
    let limits = Limits {
        connections_per_key: 2,
        ..Limits::default()
    };
    let (server, host) = start_server(limits);
    let (entered, out) = host.close_gate();
    let evidence = request_head("GET /v1/evidence", "connection: close\r\n\r\n");
    let mut busy: Vec<RawStream> = (0..2)
        .map(|_| {
            let mut raw = connect_raw(&server, MEMBER);
            raw.write_all(evidence.as_bytes()).unwrap();
            entered.recv().unwrap();
            raw
        })
        .collect();
    assert_eq!(
        round_trip(&mut connect_raw(&server, MEMBER), &evidence),
        refusal_response(Refusal::TooManyConnections)
    );
    drop(out);
    assert!(
        busy.iter_mut()
            .all(|raw| read_response(raw) == (200, "evidence".to_owned()))
    );
    assert_eq!(round_trip(&mut connect_raw(&server, MEMBER), &evidence).0, 200);
}

#[test]
fn request_memory_is_bounded_across_peers() {
    let limits = Limits {
        max_buffered_bytes: 64 * 1024,
        ..Limits::default()
    };
    let (server, _host) = start_server(limits);
    let mut hoarder = connect_raw(&server, OTHER_MEMBER);
    let head = request_head(
        "POST /v1/exchange",
        "content-length: 65536\r\nexpect: 100-continue\r\n\r\n",
    );
    hoarder.write_all(head.as_bytes()).unwrap();
    // The server sends 100 Continue once it has reserved the declared size.
    let mut go_on = [0; 25];
    hoarder.read_exact(&mut go_on).unwrap();
    assert_eq!(&go_on, b"HTTP/1.1 100 Continue\r\n\r\n");
    let net = start_client(MEMBER, &server);
    let ask = || result_code(net.request_blocking(key(SERVER), Path::Exchange, "", Bytes::from_static(b"x")));
    assert_eq!(ask(), "net.busy");
    drop(hoarder);
    wait_until(|| ask() == "answered");
}

#[test]
fn handler_capacity_is_reserved_for_higher_roles() {
    let limits = Limits {
        max_handlers: 4,
        ..Limits::default()
    };
    let (server, host) = start_server(limits);
    let (entered, out) = host.close_gate();
    let evidence = request_head("GET /v1/evidence", "connection: close\r\n\r\n");
    let mut clients: Vec<RawStream> = (50..55)
        .chain([MEMBER, MEMBER, MEMBER])
        .map(|seed| connect_raw(&server, seed))
        .collect();
    for raw in &mut clients {
        raw.write_all(evidence.as_bytes()).unwrap();
    }
    // Three handlers run: two unknown peers and a member, or one unknown peer and two members. The fourth is reserved
    // for validators.
    (0..3).for_each(|_| entered.recv().unwrap());
    let validator = start_client(VALIDATOR, &server);
    assert_eq!(
        result_code(validator.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
    drop(out);
    assert!(
        clients
            .iter_mut()
            .all(|raw| read_response(raw) == (200, "evidence".to_owned()))
    );
}
