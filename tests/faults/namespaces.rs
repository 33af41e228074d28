//! Tests network partitions with four validators in separate network namespaces, whose links go down silently.

use crate::processes::{VALIDATORS, ValidatorProcess, admit, height_with, run_json, sealroad_command, wait_until};
use std::process::{Command, Stdio};
use std::time::Instant;
use test_support::TempFolder;

/// A virtual network: two switches with two machines each, and one link between them.
struct VirtualNetwork {
    name: String,
}

fn run_ip(arguments: &[&str]) -> bool {
    let mut command = Command::new("ip");
    let status = command.args(arguments).stderr(Stdio::null()).status();
    status.is_ok_and(|status| status.success())
}

impl VirtualNetwork {
    /// Creating namespaces requires root.
    fn new() -> Self {
        assert!(
            run_ip(&["-V"]),
            "ip does not run here: please install Debian's package iproute2"
        );
        let unique = u32::from_be_bytes(node::random().unwrap());
        let machines = Self {
            name: format!("sealroad-{unique:x}"),
        };
        let middle = machines.namespace(0);
        let mut good = run_ip(&["netns", "add", &middle]);
        let mut at = |namespace: &str, line: &str| {
            let line: Vec<&str> = ["-n", namespace].into_iter().chain(line.split(' ')).collect();
            good = good && run_ip(&line);
        };
        for line in [
            "link add left type bridge",
            "link add right type bridge",
            "link add to-right type veth peer name to-left",
            "link set to-right master left up",
            "link set to-left master right up",
            "link set left up",
            "link set right up",
        ] {
            at(&middle, line);
        }
        for machine in 1..=VALIDATORS {
            let own = machines.namespace(machine);
            let switch = if machine <= 2 { "left" } else { "right" };
            run_ip(&["netns", "add", &own]);
            at(
                &middle,
                &format!("link add m{machine} type veth peer name eth0 netns {own}"),
            );
            at(&middle, &format!("link set m{machine} master {switch} up"));
            at(&own, &format!("addr add 10.213.7.{machine}/24 dev eth0"));
            at(&own, "link set eth0 up");
            at(&own, "link set lo up");
        }
        assert!(good, "cannot create network namespaces");
        machines
    }

    fn namespace(&self, machine: usize) -> String {
        format!("{}-{machine}", self.name)
    }

    /// The command prefix that runs a program on a machine.
    fn exec_prefix(&self, machine: usize) -> Vec<String> {
        ["ip", "netns", "exec", &self.namespace(machine)]
            .map(str::to_owned)
            .to_vec()
    }

    fn set_link(&self, name: &str, state: &str) {
        assert!(run_ip(&["-n", &self.namespace(0), "link", "set", name, state]));
    }
}

impl Drop for VirtualNetwork {
    fn drop(&mut self) {
        for machine in 0..=VALIDATORS {
            run_ip(&["netns", "del", &self.namespace(machine)]);
        }
    }
}

/// A running alliance with one validator and one data folder per machine.
struct Cluster {
    data: Vec<String>,
    running: Vec<ValidatorProcess>,
    machines: VirtualNetwork,
    _scratch: TempFolder,
}

impl Cluster {
    fn start(name: &str) -> Self {
        let machines = VirtualNetwork::new();
        let scratch = TempFolder::new(name);
        let path = |file: String| scratch.join(&file).display().to_string();
        let descriptors: Vec<String> = (1..=VALIDATORS).map(|at| path(format!("seat-{at}.json"))).collect();
        let data: Vec<String> = (1..=VALIDATORS).map(|at| path(format!("data-{at}"))).collect();
        let plain = |arguments: &[&str]| {
            let output = sealroad_command(&[], arguments).output().unwrap();
            assert!(output.status.success(), "{arguments:?}: {output:?}");
        };
        for (at, (descriptor, data)) in descriptors.iter().zip(&data).enumerate() {
            let name = format!("V{}", at + 1);
            let address = format!("10.213.7.{}:4747", at + 1);
            plain(&[
                "network",
                "seat",
                "--name",
                &name,
                "--address",
                &address,
                "--out",
                descriptor,
                "--data",
                data,
            ]);
        }
        let lane = path("lane".to_owned());
        let mut found = vec!["network", "new", "--name", "Lane", "--dir", &lane];
        descriptors
            .iter()
            .for_each(|descriptor| found.extend(["--seat", descriptor]));
        plain(&found);
        let invitation = path("lane/invitation.json".to_owned());
        for data in &data {
            run_json(&[
                "network",
                "join",
                &invitation,
                "--name",
                "Firm",
                "--country",
                "DE",
                "--data",
                data,
                "--json",
            ]);
        }
        let start = |(at, data): (usize, &String)| ValidatorProcess::start_wrapped(&machines.exec_prefix(at + 1), data);
        let running = data.iter().enumerate().map(start).collect();
        let lane = Self {
            data,
            running,
            machines,
            _scratch: scratch,
        };
        assert_eq!(lane.admit(1, 100), "confirmed");
        lane
    }

    fn admit(&self, machine: usize, newcomer: u8) -> String {
        admit(&self.machines.exec_prefix(machine), &self.data[machine - 1], newcomer)
    }

    fn heights(&self) -> Vec<u64> {
        let of = |(at, data): (usize, &String)| height_with(&self.machines.exec_prefix(at + 1), data);
        self.data.iter().enumerate().map(of).collect()
    }

    /// Waits until all validators have the same height, at least `min_height`.
    fn wait_for_height(&self, min_height: u64) {
        let level = || {
            let heights = self.heights();
            heights.iter().all(|one| *one == heights[0] && *one >= min_height)
        };
        wait_until(level, || format!("{:?}, awaited {min_height}", self.heights()));
    }

    /// Asserts that all validators have the same block at each height and pass fsck.
    fn assert_single_chain(mut self) {
        self.running.clear();
        let mut chains = Vec::new();
        for data in &self.data {
            let ledger = std::path::Path::new(data).join("ledger.db");
            let blocks = crate::support::query_rows(&ledger, "SELECT height, id FROM blocks ORDER BY height").unwrap();
            chains.push(blocks);
            assert!(crate::processes::is_clean(data), "{data}");
        }
        let shortest = chains.iter().map(Vec::len).min().unwrap();
        assert!(
            shortest > 2 && chains.iter().all(|chain| chain[..shortest] == chains[0][..shortest]),
            "more than one chain"
        );
    }
}

/// Three of four continue while the fourth's link is down; it catches up when the link returns.
#[test]
#[ignore = "needs network namespaces"]
fn isolating_one_of_four_validators_does_not_stall() {
    let cluster = Cluster::start("cut-off");
    cluster.wait_for_height(1);
    cluster.machines.set_link("m4", "down");
    assert_eq!(cluster.admit(1, 101), "confirmed");
    assert_eq!(cluster.admit(3, 102), "confirmed");
    let reached = cluster.heights()[0];
    assert!(cluster.heights()[3] < reached, "the cut goes through");
    let started = Instant::now();
    cluster.machines.set_link("m4", "up");
    cluster.wait_for_height(reached);
    println!("level {:?} after the link was up", started.elapsed());
    assert_eq!(cluster.admit(4, 103), "confirmed");
    cluster.wait_for_height(reached);
    cluster.assert_single_chain();
}

/// In a two-two partition neither half confirms anything. Once the link returns, the records signed in both halves are
/// confirmed.
#[test]
#[ignore = "needs network namespaces"]
fn even_partition_stalls_until_link_returns() {
    let cluster = Cluster::start("halves");
    cluster.wait_for_height(1);
    let before = cluster.heights()[0];
    cluster.machines.set_link("to-right", "down");
    let statuses = std::thread::scope(|scope| {
        let left = scope.spawn(|| cluster.admit(1, 101));
        let right = scope.spawn(|| cluster.admit(3, 102));
        [left.join().unwrap(), right.join().unwrap()]
    });
    assert!(statuses.iter().all(|status| status != "confirmed"), "{statuses:?}");
    // One side may have committed a height that was nearly decided when the link went down.
    assert!(
        cluster.heights().iter().all(|height| *height <= before + 1),
        "{:?}",
        cluster.heights()
    );
    let started = Instant::now();
    cluster.machines.set_link("to-right", "up");
    cluster.wait_for_height(before + 1);
    println!("{statuses:?}; level {:?} after the link was up", started.elapsed());
    assert_eq!(cluster.admit(2, 103), "confirmed");
    cluster.wait_for_height(before + 2);
    cluster.assert_single_chain();
}
