//! The HTTP response body, aborted when it exceeds the route's size or time limit.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Instant;

use bytes::Bytes;
use hyper::body::{Body, Frame, SizeHint};
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::time::Sleep;

use super::server::Connection;
use super::wire::Refusal;

/// The source of a response's bytes.
pub enum BodySource {
    /// A complete body, with the permit for the memory it occupies.
    Whole(Option<Bytes>, Option<OwnedSemaphorePermit>),
    /// Chunks produced on a thread. `None` marks the end; a channel that closes earlier means that the thread failed.
    Streamed(mpsc::Receiver<Option<Bytes>>),
}

impl BodySource {
    /// Polls the next chunk; `None` at the end.
    fn poll_chunk(&mut self, context: &mut Context<'_>) -> Poll<Option<io::Result<Bytes>>> {
        match self {
            Self::Whole(bytes, _) => Poll::Ready(bytes.take().map(Ok)),
            Self::Streamed(parts) => parts.poll_recv(context).map(|part| match part {
                Some(part) => part.map(Ok),
                None => Some(Err(io::Error::other("the answer broke off"))),
            }),
        }
    }
}

/// A response body. Its connection counts as busy while it exists.
pub struct ResponseBody {
    source: BodySource,
    connection: Arc<Connection>,
    remaining: usize,
    until: Instant,
    timeout: Option<Pin<Box<Sleep>>>,
}

impl ResponseBody {
    /// A body limited to `max_bytes` and to the deadline `until`.
    pub fn new(connection: &Arc<Connection>, source: BodySource, max_bytes: usize, until: Instant) -> Self {
        Self {
            source,
            connection: Arc::clone(connection),
            remaining: max_bytes,
            until,
            timeout: None,
        }
    }
}

impl Body for ResponseBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, io::Error>>> {
        let this = &mut *self;
        let part = match this.source.poll_chunk(context) {
            Poll::Ready(None) => return Poll::Ready(None),
            Poll::Ready(Some(part)) => part?,
            Poll::Pending => {
                let until = this.until;
                let late = this
                    .timeout
                    .get_or_insert_with(|| Box::pin(tokio::time::sleep_until(until.into())));
                return late
                    .as_mut()
                    .poll(context)
                    .map(|()| Some(Err(io::Error::from(io::ErrorKind::TimedOut))));
            }
        };
        let Some(remaining) = this.remaining.checked_sub(part.len()) else {
            this.connection.shared.count_fault(Refusal::ReplyTooLarge.code());
            return Poll::Ready(Some(Err(io::Error::other(Refusal::ReplyTooLarge.code()))));
        };
        this.remaining = remaining;
        Poll::Ready(Some(Ok(Frame::data(part))))
    }

    fn is_end_stream(&self) -> bool {
        matches!(&self.source, BodySource::Whole(None, _))
    }

    fn size_hint(&self) -> SizeHint {
        match &self.source {
            BodySource::Whole(bytes, _) => SizeHint::with_exact(bytes.as_ref().map_or(0, Bytes::len) as u64),
            BodySource::Streamed(_) => SizeHint::default(),
        }
    }
}

impl Drop for ResponseBody {
    fn drop(&mut self) {
        self.connection.slot.set_busy(false);
    }
}
