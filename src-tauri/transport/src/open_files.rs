//! Fits the number of inbound connections to the files that the process may open.

use super::wire::Limits;

/// Two for each peer that a node remembers: one to sync and one for mail.
const MAX_CONNECTIONS: usize = 2 * super::peers::MAX_PEERS;

impl Limits {
    /// The defaults, with more connections if Linux allows this process enough open files.
    #[must_use]
    pub fn for_this_process() -> Self {
        Self::within(&std::fs::read_to_string("/proc/self/limits").unwrap_or_default())
    }

    /// Leaves half of the files to the databases and to outgoing connections.
    fn within(process_limits: &str) -> Self {
        let mut limits = Self::default();
        if let Some(files) = max_open_files(process_limits) {
            limits.connections = (files / 2).clamp(limits.connections, MAX_CONNECTIONS);
        }
        limits
    }
}

/// The soft limit, which is the first column.
fn max_open_files(process_limits: &str) -> Option<usize> {
    let (_, columns) = process_limits.split_once("Max open files")?;
    columns.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn connections_follow_the_soft_limit() {
        let connections = [256, 1_024, 3_000, 65_536].map(|soft| {
            let table = format!("Max processes  9  9  processes\nMax open files  {soft}  524288  files\n");
            Limits::within(&table).connections
        });
        assert_eq!(connections, [512, 512, 1_500, 2_048]);
        assert_eq!(Limits::within("").connections, 512);
    }
}
