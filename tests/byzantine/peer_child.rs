//! The desktop process that the direct sync tests kill. It listens on loopback, has one contact, and prints its
//! address.

use ledger::{Party, SecretKey};
use node::{Contact, DataFolder, Network, NetworkConfig, Node, Options, SystemClock};
use std::io::{Read as _, Write as _};
use std::net::Ipv4Addr;
use std::sync::Arc;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [folder, own, contact, own_party, contact_party] = &arguments[..] else {
        panic!("not a desktop: {arguments:?}");
    };
    let key: Vec<u8> = own.split(',').map(|byte| byte.parse().unwrap()).collect();
    let party = |text: &str| text.parse::<Party>().unwrap();
    let folder = DataFolder::open(folder).unwrap();
    let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock))).unwrap());
    let membership = NetworkConfig {
        key: SecretKey::from_seed(&key.try_into().unwrap()),
        listen: Some((Ipv4Addr::LOCALHOST, 0).into()),
        validators: Vec::new(),
        party: Some(party(own_party)),
        device: None,
        workers: 1,
        limits: node::transport::Limits::default(),
        proxy: None,
    };
    let network = Network::start(&node, membership).unwrap();
    let known = Contact {
        addresses: Vec::new(),
        node: contact.parse().unwrap(),
        party: party(contact_party),
    };
    network.set_contacts(vec![known]).unwrap();
    let mut out = std::io::stdout().lock();
    writeln!(out, "{}", network.address().unwrap()).unwrap();
    out.flush().unwrap();
    // Run until the parent closes stdin.
    let _end = std::io::stdin().read(&mut [0]);
}
