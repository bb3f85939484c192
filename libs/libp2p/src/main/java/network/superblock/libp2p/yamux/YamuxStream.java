package network.superblock.libp2p.yamux;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Queue;
import network.superblock.libp2p.wire.ProtocolViolation;

/**
 * A yamux stream: an ordered byte pipe with a half-close in each direction. Confined to the
 * connection's event loop; other threads must use {@link #execute}.
 */
public final class YamuxStream {

  static final int INITIAL_WINDOW = 256 * 1024;

  private final YamuxSession session;
  private final int id;
  private StreamListener listener;

  private long sendWindow = INITIAL_WINDOW;
  private final Queue<ByteBuf> queue = new ArrayDeque<>();
  private long queued;
  private boolean closing;
  private boolean localClosed;

  private int receiveWindow = INITIAL_WINDOW;
  private int windowSize = INITIAL_WINDOW;
  private int borrowed;
  private int consumed;
  private boolean remoteClosed;
  private boolean acknowledged;

  YamuxStream(YamuxSession session, int id, StreamListener listener) {
    this.session = session;
    this.id = id;
    this.listener = listener;
  }

  /** Replaces the stream's listener, for example after protocol negotiation. */
  public void listen(StreamListener next) {
    listener = next;
  }

  /** Runs a task on this stream's event loop, unless the loop has shut down. */
  public void execute(Runnable task) {
    var _ = session.execute(task);
  }

  /**
   * Queues bytes for sending, and takes ownership of the buffer. Resets the stream if too many
   * bytes are queued. Discards the bytes if the stream is closed.
   */
  public void write(ByteBuf bytes) {
    if (closing || localClosed || !bytes.isReadable()) {
      bytes.release();
      return;
    }
    if (queued + bytes.readableBytes() > session.limits().queuedBytes()) {
      bytes.release();
      reset();
      return;
    }
    queue.add(bytes);
    queued += bytes.readableBytes();
    session.flush(this);
  }

  /** Half-closes the stream after sending the queued data. Reading continues. */
  public void closeWrite() {
    if (closing || localClosed) {
      return;
    }
    closing = true;
    session.flush(this);
  }

  /** Aborts the stream immediately in both directions. */
  public void reset() {
    if (!isOpen()) {
      return;
    }
    session.sendReset(id);
    session.forget(this);
    abort();
  }

  /** Marks received bytes as processed, which replenishes the receive window. */
  public void consumed(int bytes) {
    consumed += bytes;
    if (consumed >= windowSize / 2 && !remoteClosed && isOpen()) {
      receiveWindow += consumed;
      session.sendWindow(id, 0, consumed);
      consumed = 0;
    }
  }

  /** Grows the receive window by {@code bytes}, if the host-wide budget allows. */
  public void growWindow(int bytes) {
    if (!isOpen() || remoteClosed || !session.windows().tryAcquire(bytes)) {
      return;
    }
    borrowed += bytes;
    windowSize += bytes;
    receiveWindow += bytes;
    session.sendWindow(id, 0, bytes);
  }

  /** Returns the number of queued bytes not yet passed to the connection. */
  public long queuedBytes() {
    return queued;
  }

  public boolean isOpen() {
    return session.knows(this);
  }

  int id() {
    return id;
  }

  /** Dequeues the next chunk to send, bounded by {@code limit} and the send window. */
  ByteBuf take(int limit) {
    var head = queue.element();
    var length = (int) Math.min(Math.min(limit, sendWindow), head.readableBytes());
    var piece = head.readRetainedSlice(length);
    if (!head.isReadable()) {
      queue.remove().release();
    }
    sendWindow -= length;
    queued -= length;
    return piece;
  }

  boolean canSend() {
    return !queue.isEmpty() && sendWindow > 0;
  }

  /** Returns whether the half-close must be sent now, because all queued data has gone out. */
  boolean mustFinish() {
    return closing && !localClosed && queue.isEmpty();
  }

  void finished() {
    localClosed = true;
    listener.finished(this);
    forgetIfDone();
  }

  void drained() {
    if (!closing) {
      listener.drained(this);
    }
  }

  void windowGrew(long bytes) {
    sendWindow = Math.min(sendWindow + bytes, 0xffff_ffffL);
  }

  /** Deducts a data frame's length from the receive window before its body is read. */
  void expectBody(long length) {
    if (remoteClosed) {
      throw new ProtocolViolation("data after the end of a yamux stream");
    }
    if (length > receiveWindow) {
      throw new ProtocolViolation("yamux window exceeded");
    }
    receiveWindow -= (int) length;
  }

  void received(ByteBuf bytes) {
    try {
      listener.received(this, bytes);
    } catch (ProtocolViolation _) {
      // A protocol violation inside one yamux stream resets it, but keeps the connection.
      reset();
    }
  }

  void remoteFinished() {
    if (remoteClosed) {
      return;
    }
    remoteClosed = true;
    listener.remoteClosed(this);
    forgetIfDone();
  }

  /** Marks the yamux stream as acknowledged (ACK). Returns false if it already was. */
  boolean acknowledge() {
    var first = !acknowledged;
    acknowledged = true;
    return first;
  }

  boolean isAcknowledged() {
    return acknowledged;
  }

  void abort() {
    release();
    listener.aborted(this);
  }

  private void forgetIfDone() {
    if (!localClosed || !remoteClosed || !isOpen()) {
      return;
    }
    session.forget(this);
    release();
  }

  private void release() {
    localClosed = true;
    queue.forEach(ByteBuf::release);
    queue.clear();
    queued = 0;
    session.windows().release(borrowed);
    borrowed = 0;
  }
}
