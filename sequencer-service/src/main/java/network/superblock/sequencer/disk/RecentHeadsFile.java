package network.superblock.sequencer.disk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.service.lifecycle.UnavailableException;

/**
 * Persists the hashes of the blocks that the sequencer last sent. The first line has its reorg
 * counter, and each further line a block's number and hash. A second file has the height of the
 * last candidate block. Thread-safe.
 */
public final class RecentHeadsFile {

  private static final String NAME = "recent-heads";
  private static final String VOTED = "last-candidate";

  private final DataDirectory directory;
  private RecentHeads stored;

  /**
   * Reads the file of recently sent block hashes. Creates it if missing, which checks that the
   * directory is writable.
   *
   * @throws IllegalArgumentException if the file is malformed, or the folder cannot be used
   */
  public RecentHeadsFile(DataDirectory directory) {
    this.directory = directory;
    try {
      Optional<RecentHeads> found = directory.read(NAME).map(RecentHeadsFile::parse);
      var heads = found.orElse(RecentHeads.NONE);
      this.stored = new RecentHeads(heads.rewinds(), heads.hashes(), readVoted());
      if (found.isEmpty()) {
        directory.write(NAME, format(stored));
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "%s: cannot read and write %s".formatted(DataDirectory.SETTING, this), e);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          "%s: %s is damaged. Move it aside to go on with what Kafka holds, which trusts the publisher: see docs/spec/recovery.md, \"Sent blocks stay\""
              .formatted(DataDirectory.SETTING, this),
          e);
    }
  }

  /**
   * Reads the last candidate block's height. A damaged file counts as a vote that is still open.
   */
  private BlockNumber readVoted() throws IOException {
    try {
      return new BlockNumber(Long.parseLong(directory.read(VOTED).orElse("0").strip()));
    } catch (IllegalArgumentException _) {
      return RecentHeads.UNKNOWN_VOTE;
    }
  }

  public synchronized RecentHeads stored() {
    return stored;
  }

  /**
   * Durably stores the blocks and candidate blocks among messages that are about to be sent.
   *
   * @throws UnavailableException if the write fails; the messages must not be sent then
   */
  public synchronized void add(List<? extends ProtocolMessage> messages) {
    var next = stored;
    for (var message : messages) {
      next = next.with(message);
    }
    try {
      if (next.rewinds() != stored.rewinds() || !next.hashes().equals(stored.hashes())) {
        directory.write(NAME, format(next));
      }
      if (!next.voted().equals(stored.voted())) {
        directory.write(VOTED, next.voted().value() + "\n");
      }
    } catch (IOException e) {
      throw new UnavailableException("cannot write " + this, e);
    }
    stored = next;
  }

  private static String format(RecentHeads heads) {
    var text = new StringBuilder().append(heads.rewinds()).append('\n');
    heads
        .hashes()
        .forEach(
            (number, hash) -> text.append(number.value()).append(' ').append(hash).append('\n'));
    return text.toString();
  }

  private static RecentHeads parse(String text) {
    var lines = text.lines().toList();
    var rewinds = Long.parseLong(lines.get(0));
    var hashes = new TreeMap<BlockNumber, Hash32>();
    for (var line : lines.subList(1, lines.size())) {
      var words = line.split(" ", 2);
      hashes.put(new BlockNumber(Long.parseLong(words[0])), Hash32.fromHex(words[1]));
    }
    return new RecentHeads(rewinds, hashes, RecentHeads.NONE.voted());
  }

  @Override
  public String toString() {
    return directory.path().resolve(NAME).toString();
  }
}
