package network.superblock.sequencer.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.ethereum.Hash32;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the {@link RestartNote}, which tells a restarted sequencer whether a vote may be
 * pending. The file contains {@code open} if so, or else {@code closed} and the hashes of the
 * sequencer's last blocks. Thread-safe.
 *
 * <p>Only {@code open} is fsynced. If any other write is lost, the next process merely replays
 * Kafka before it produces blocks.
 */
public final class RestartNoteFile {

  private static final Logger log = LoggerFactory.getLogger(RestartNoteFile.class);

  private static final String NAME = "restart-note";
  private static final String OPEN = "open\n";
  private static final Pattern CLOSED = Pattern.compile("closed( 0x\\p{XDigit}{64}){1,2}\n");

  private final DataDirectory directory;
  private final OutageLog outage = new OutageLog(log, "the restart note can be written again");
  private RestartNote note = RestartNote.OPEN;

  /** The file's current content, cached to skip redundant writes; empty if unknown. */
  private String stored = "";

  public RestartNoteFile(DataDirectory directory) {
    this.directory = directory;
    try {
      stored = directory.read(NAME).orElse(OPEN);
    } catch (IOException e) {
      log.warn("the restart note cannot be read, and counts as open: {}", Failures.describe(e));
    }
    if (CLOSED.matcher(stored).matches()) {
      var hashes = Stream.of(stored.strip().split(" ")).skip(1).map(Hash32::fromHex);
      note = new RestartNote(false, hashes.toList());
    }
  }

  public synchronized RestartNote note() {
    return note;
  }

  /**
   * Durably records that a vote may be pending, in case the sequencer restarts.
   *
   * @throws UncheckedIOException if the write fails; no vote may be sent then
   */
  public synchronized void open() {
    var opened = note.withOpen(true);
    try {
      store(opened);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + directory.path().resolve(NAME), e);
    }
    note = opened;
  }

  /**
   * Updates the crash recovery file. No vote depends on this write, so a failure is only logged.
   */
  public synchronized void change(UnaryOperator<RestartNote> change) {
    note = change.apply(note);
    try {
      store(note);
      outage.worked();
    } catch (IOException e) {
      outage.failed("the restart note cannot be written: " + Failures.describe(e));
    }
  }

  private void store(RestartNote next) throws IOException {
    var text =
        next.isOpen()
            ? OPEN
            : next.own().stream()
                .map(Hash32::toString)
                .collect(Collectors.joining(" ", "closed ", "\n"));
    if (text.equals(stored)) {
      return;
    }
    stored = "";
    if (next.isOpen()) {
      storeOpen();
    } else {
      directory.writeWithoutSync(NAME, text);
    }
    stored = text;
  }

  /**
   * Writes the "vote may be pending" marker file. If the write fails, e.g. on a full disk, deletes
   * the file, because a restarted sequencer treats a missing file the same way.
   */
  private void storeOpen() throws IOException {
    try {
      directory.write(NAME, OPEN);
    } catch (IOException _) {
      directory.delete(NAME);
    }
  }
}
