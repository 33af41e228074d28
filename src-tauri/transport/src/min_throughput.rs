//! Enforces a minimum transfer rate, so that a slow peer cannot hold shared resources for long.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::Sleep;

/// A minimum rate that applies after a grace period.
#[derive(Clone, Copy, Debug)]
pub struct MinThroughput {
    /// Bytes per second, at least 1.
    pub bytes_per_second: u32,
    /// The initial period in which no rate is required.
    pub grace: Duration,
}

impl MinThroughput {
    /// The time at which a transfer that began at `start` and has moved `bytes` becomes too slow.
    #[must_use]
    pub fn deadline(self, start: Instant, bytes: u64) -> Instant {
        let millis = bytes.saturating_mul(1000) / u64::from(self.bytes_per_second.max(1));
        // Capped at a year, so that the addition cannot overflow.
        let earned = Duration::from_millis(millis.min(31_536_000_000));
        start + self.grace.max(earned)
    }
}

/// The progress of the response being written.
#[derive(Clone, Copy, Debug)]
struct ResponseProgress {
    since: Instant,
    until: Instant,
    bytes: u64,
}

/// State shared between a connection's I/O and its current request.
#[derive(Debug, Default)]
pub struct Progress {
    /// Bytes read since the last request arrived.
    read: AtomicU64,
    /// The response being written.
    reply: Mutex<Option<ResponseProgress>>,
    timed_out: AtomicBool,
}

impl Progress {
    /// Resets the counters when a request arrives.
    pub fn on_request(&self) {
        self.read.store(0, Ordering::Relaxed);
        *self.reply.lock() = None;
    }

    /// Starts timing a response that must be read before `until`.
    pub fn on_response(&self, now: Instant, until: Instant) {
        let written = ResponseProgress {
            since: now,
            until,
            bytes: 0,
        };
        *self.reply.lock() = Some(written);
    }

    /// Whether bytes of the next request have arrived.
    pub fn has_request_started(&self) -> bool {
        self.read.load(Ordering::Relaxed) > 0
    }

    /// Whether the connection was aborted because the peer read the response too slowly.
    pub fn timed_out(&self) -> bool {
        self.timed_out.load(Ordering::Relaxed)
    }
}

/// A connection that is aborted when the peer reads a response too slowly.
pub struct ThroughputGuard<S> {
    inner: S,
    min_throughput: MinThroughput,
    progress: Arc<Progress>,
    stall_timer: Option<Pin<Box<Sleep>>>,
}

impl<S> ThroughputGuard<S> {
    /// Wraps `inner`.
    pub fn new(inner: S, min_throughput: MinThroughput, progress: Arc<Progress>) -> Self {
        Self {
            inner,
            min_throughput,
            progress,
            stall_timer: None,
        }
    }

    /// Counts `written` more bytes as sent.
    fn on_written(&mut self, written: usize) {
        self.stall_timer = None;
        let mut reply = self.progress.reply.lock();
        if let Some(reply) = reply.as_mut() {
            reply.bytes = reply.bytes.saturating_add(written as u64);
        }
    }

    /// Called while writing is blocked; ready with an error once the deadline passes.
    fn poll_stalled(&mut self, context: &mut Context<'_>) -> Poll<io::Error> {
        let sleep = match &mut self.stall_timer {
            Some(sleep) => sleep,
            None => {
                let reply = *self.progress.reply.lock();
                let until = match reply {
                    Some(reply) => self.min_throughput.deadline(reply.since, reply.bytes).min(reply.until),
                    None => self.min_throughput.deadline(Instant::now(), 0),
                };
                self.stall_timer
                    .insert(Box::pin(tokio::time::sleep_until(until.into())))
            }
        };
        ready!(sleep.as_mut().poll(context));
        self.progress.timed_out.store(true, Ordering::Relaxed);
        Poll::Ready(io::Error::new(io::ErrorKind::TimedOut, "the reply is taken too slowly"))
    }

    fn fail_if_stalled<T>(&mut self, context: &mut Context<'_>, done: Poll<io::Result<T>>) -> Poll<io::Result<T>> {
        match done {
            Poll::Pending => self.poll_stalled(context).map(Err),
            ready => ready,
        }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for ThroughputGuard<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buffer.filled().len();
        ready!(Pin::new(&mut self.inner).poll_read(context, buffer))?;
        let read = buffer.filled().len().saturating_sub(before) as u64;
        self.progress.read.fetch_add(read, Ordering::Relaxed);
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for ThroughputGuard<S> {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let done = Pin::new(&mut self.inner).poll_write(context, bytes);
        if let Poll::Ready(Ok(written)) = &done {
            self.on_written(*written);
        }
        self.fail_if_stalled(context, done)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let done = Pin::new(&mut self.inner).poll_write_vectored(context, slices);
        if let Poll::Ready(Ok(written)) = &done {
            self.on_written(*written);
        }
        self.fail_if_stalled(context, done)
    }

    fn is_write_vectored(&self) -> bool {
        self.inner.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let done = Pin::new(&mut self.inner).poll_flush(context);
        if matches!(done, Poll::Ready(Ok(()))) {
            self.stall_timer = None;
        }
        self.fail_if_stalled(context, done)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let done = Pin::new(&mut self.inner).poll_shutdown(context);
        self.fail_if_stalled(context, done)
    }
}
