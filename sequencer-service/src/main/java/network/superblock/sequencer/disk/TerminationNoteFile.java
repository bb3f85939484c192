package network.superblock.sequencer.disk;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.codec.TerminationCodec;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.api.TerminationNote;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the {@link TerminationNote}. The first line has its terms. A second line has the
 * partner's promise, encoded in hex as in a {@code TerminationResponse}.
 */
public final class TerminationNoteFile {

  private static final Logger log = LoggerFactory.getLogger(TerminationNoteFile.class);
  private static final String NAME = "termination";

  private final DataDirectory directory;

  public TerminationNoteFile(DataDirectory directory) {
    this.directory = directory;
  }

  /** Reads the note. A missing or damaged one lists no term, so the process acks nothing old. */
  public TerminationNote read() {
    try {
      return directory.read(NAME).map(TerminationNoteFile::parse).orElse(TerminationNote.NONE);
    } catch (IOException | IllegalArgumentException | NoSuchElementException e) {
      log.warn("{} is unreadable, and counts as lost: {}", this, Failures.describe(e));
      return TerminationNote.NONE;
    }
  }

  /**
   * Replaces the note durably.
   *
   * @throws UnavailableException if the write fails; nothing that the note covers may be sent then
   */
  public void write(TerminationNote note) {
    var terms = note.terms().stream().map(Term::toString).collect(joining(" "));
    var promise =
        note.promise().map(it -> TerminationCodec.encode(new TerminationResponse.Abort(it)));
    try {
      directory.write(NAME, terms + "\n" + promise.map(it -> it + "\n").orElse(""));
    } catch (IOException e) {
      throw new UnavailableException("cannot write " + this, e);
    }
  }

  private static TerminationNote parse(String text) {
    var lines = text.lines().toList();
    var terms =
        Pattern.compile("\\S+")
            .matcher(lines.getFirst())
            .results()
            .map(it -> new Term(Long.parseLong(it.group())))
            .toList();
    if (lines.size() == 1) {
      return new TerminationNote(terms, Optional.empty());
    }
    if (TerminationCodec.response(Bytes.fromHex(lines.get(1)))
        instanceof TerminationResponse.Abort(var promise)) {
      return new TerminationNote(terms, Optional.of(promise));
    }
    throw new IllegalArgumentException("its second line is no promise");
  }

  @Override
  public String toString() {
    return directory.path().resolve(NAME).toString();
  }
}
