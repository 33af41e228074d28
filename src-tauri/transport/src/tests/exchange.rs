//! Tests of requests and responses between two transports.

use super::*;

#[test]
fn requests_get_responses_over_one_connection() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let body = Bytes::from_static(b"two-sided");
    assert_eq!(
        net.request_blocking(key(SERVER), Path::Exchange, "", body.clone()),
        Ok(body)
    );
    let response = net.request_blocking(key(SERVER), Path::Head, "since=7&x=%20", Bytes::new());
    assert_eq!(response, Ok(Bytes::from_static(b"since=7&x=%20")));
    let blocks = net
        .request_blocking(key(SERVER), Path::Blocks, "3", Bytes::new())
        .unwrap();
    assert_eq!(blocks.len(), 3 << 20);
    assert!((0..3).all(|part| {
        blocks[part << 20..][..1 << 20]
            .iter()
            .all(|byte| usize::from(*byte) == part)
    }));
    let other = tokio::runtime::Builder::new_current_thread().build().unwrap();
    let response = other.block_on(net.request(key(SERVER), Path::Head, "async", Bytes::new()));
    assert_eq!(
        response,
        Ok(Bytes::from_static(b"async")),
        "from a runtime that is not ours"
    );
    assert_eq!(server.status().slots.connections, 1, "one connection carried all");
    let seen = net.status().peers[0].clone();
    assert_eq!((seen.key, seen.failures, seen.seen.is_some()), (key(SERVER), 0, true));
}

#[test]
fn application_refusal_reaches_client_without_backoff() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let response = net.request_blocking(key(SERVER), Path::RecordStatus, "", Bytes::new());
    let expected = RequestError::Refused {
        status: 404,
        code: "record.unknown".to_owned(),
        what: "no such record".to_owned(),
        wait: Duration::ZERO,
    };
    assert_eq!(response, Err(expected));
    assert_eq!(
        net.book().backoff_remaining(&key(SERVER), Instant::now()),
        Duration::ZERO
    );
    assert_eq!(refusal_count(&server, MEMBER, "record.unknown"), 1);
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
}

#[test]
fn handler_panic_is_server_fault_and_next_request_succeeds() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Light, "", Bytes::new())),
        "net.fault"
    );
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Documents, "none", Bytes::new())),
        "net.fault"
    );
    assert_eq!(server.status().peers[0].points, 0, "the client is not penalised");
    assert_eq!(
        result_code(net.request_blocking(key(SERVER), Path::Head, "", Bytes::new())),
        "answered"
    );
}

#[test]
fn both_sides_abort_oversized_response() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let too_much = (Limits::default().route(Path::Documents).max_reply + 1).to_string();
    let response = net.request_blocking(key(SERVER), Path::Documents, &too_much, Bytes::new());
    assert_eq!(result_code(response), "net.reply-too-large", "declared");
    let response = net.request_blocking(key(SERVER), Path::Blocks, "17", Bytes::new());
    assert_eq!(result_code(response), "net.broken-off", "in parts");
    assert_eq!(fault_count(&server, "net.reply-too-large"), 1);
    let mut limits = Limits::default();
    limits.routes[Path::Documents as usize].max_reply = 1000;
    limits.routes[Path::Blocks as usize].max_reply = 1 << 20;
    let strict = client_with(OTHER_MEMBER, &server, limits);
    let ask = |path, query| result_code(strict.request_blocking(key(SERVER), path, query, Bytes::new()));
    assert_eq!(ask(Path::Documents, "1000"), "answered");
    assert_eq!(ask(Path::Documents, "1001"), "net.too-large");
    assert_eq!(ask(Path::Blocks, "1"), "answered");
    assert_eq!(ask(Path::Blocks, "2"), "net.too-large");
    let peer = &strict.status().peers[0];
    assert_eq!((peer.points, peer.refused_by_peer["net.too-large"]), (20, 2));
    assert!(peer.wait > Duration::ZERO);
}

#[test]
fn lists_peers_and_finds_working_address() {
    let (server, _host) = start_server(Limits::default());
    let third = start_node(VALIDATOR, Some(0), Limits::default(), &Arc::default());
    let now = Instant::now();
    server
        .book()
        .invite(key(VALIDATOR), &[third.address().unwrap().into()], now)
        .unwrap();
    let net = start_client(MEMBER, &server);
    let listed = net
        .request_blocking(key(SERVER), Path::Peers, "", Bytes::new())
        .unwrap();
    let known = [Address::from(third.address().unwrap())];
    assert_eq!(
        serde_json::from_slice::<serde_json::Value>(&listed).unwrap(),
        serde_json::json!([{ "key": key(VALIDATOR), "addresses": known }])
    );
    net.book().invite(key(VALIDATOR), &known, now).unwrap();
    assert_eq!(
        result_code(net.request_blocking(key(VALIDATOR), Path::Head, "", Bytes::new())),
        "answered"
    );
    // Another node listens at the first address, and none at the second.
    let gone = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
        .unwrap()
        .local_addr()
        .unwrap();
    let addresses = [server.address().unwrap().into(), gone.into()];
    net.book().invite(key(VALIDATOR), &addresses, now).unwrap();
    assert_eq!(
        result_code(net.request_blocking(key(VALIDATOR), Path::Head, "", Bytes::new())),
        "answered"
    );
    assert_eq!(
        net.book().addresses(&key(VALIDATOR))[0],
        third.address().unwrap().into()
    );
}

#[test]
fn stop_releases_sockets_and_tasks() {
    let (server, host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let link = net.open_link(key(SERVER), Path::Exchange);
    link.send(Bytes::from_static(b"x")).unwrap();
    wait_until(|| link.counts().sent == 1);
    server.stop();
    server.stop();
    assert!(TcpStream::connect(server.address().unwrap()).is_err());
    drop(server);
    assert_eq!(Arc::strong_count(&host), 1, "no task still holds the service");
    assert!(matches!(
        net.request_blocking(key(SERVER), Path::Head, "", Bytes::new()),
        Err(RequestError::Unreachable { .. } | RequestError::Broken { .. })
    ));
    net.stop();
    let response = net.request_blocking(key(SERVER), Path::Head, "", Bytes::new());
    assert_eq!(response, Err(stopped_error()));
    assert!(
        link.send(Bytes::from_static(b"y")).is_ok(),
        "a link without a network just waits"
    );
}

#[test]
fn stalled_response_times_out() {
    let (server, host) = start_server(Limits::default());
    let mut limits = Limits {
        grace: Duration::from_millis(50),
        min_bytes_per_second: u32::MAX,
        ..Limits::default()
    };
    limits.routes[Path::Evidence as usize].timeout = Duration::from_millis(50);
    let net = client_with(MEMBER, &server, limits);
    let response = net.request_blocking(key(SERVER), Path::Follow, "", Bytes::new());
    assert_eq!(response, Err(RequestError::TooSlow), "it stopped in the middle");
    host.open_streams.lock().clear();
    let (_entered, _out) = host.close_gate();
    let response = net.request_blocking(key(SERVER), Path::Evidence, "", Bytes::new());
    assert_eq!(response, Err(RequestError::TooSlow), "it never began");
    assert_eq!(net.status().peers[0].refused_by_peer["net.slow-peer"], 2);
}

#[test]
fn crypto_provider_allows_other_http_clients() {
    install_crypto_provider();
    install_crypto_provider();
    assert!(reqwest::Client::builder().no_proxy().build().is_ok());
}

#[test]
fn credentials_accompany_later_requests() {
    let (server, _host) = start_server(Limits::default());
    let net = start_client(MEMBER, &server);
    let echoed = || net.request_blocking(key(SERVER), Path::Apply, "", Bytes::new());
    assert_eq!(echoed(), Ok(Bytes::new()));
    net.set_credentials(br#"{"key":"one"}"#);
    assert_eq!(echoed(), Ok(Bytes::from_static(br#"{"key":"one"}"#)));
}
