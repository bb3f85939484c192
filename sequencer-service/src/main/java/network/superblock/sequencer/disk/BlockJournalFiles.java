package network.superblock.sequencer.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.api.JournalEntry;
import network.superblock.sequencer.domain.api.SequencerEffect.DeleteEntry;
import network.superblock.sequencer.domain.api.SequencerEffect.JournalChange;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteEntry;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a standalone sequencer's journal in the folder {@code journal}, with a file for each
 * height. A file's first line is the entry. If the block is stored, the second line is its RLP, and
 * each further line one of its requests. Any thread may queue changes, and one thread flushes them.
 */
public final class BlockJournalFiles {

  private static final Logger log = LoggerFactory.getLogger(BlockJournalFiles.class);
  private static final Pattern HEIGHT = Pattern.compile("\\d{1,18}");

  private final DataDirectory directory;
  private final Queue<JournalChange> queued = new ConcurrentLinkedQueue<>();

  public BlockJournalFiles(DataDirectory data) {
    this.directory = new DataDirectory(data.path().resolve("journal"));
  }

  /**
   * Lists the stored entries, except damaged ones.
   *
   * @throws UnavailableException if the folder cannot be read
   */
  public List<JournalEntry> entries() {
    if (!Files.exists(directory.path())) {
      return List.of();
    }
    try (var files = Files.list(directory.path())) {
      var entries = new ArrayList<JournalEntry>();
      for (var name : files.map(file -> file.getFileName().toString()).toList()) {
        if (HEIGHT.matcher(name).matches()) {
          directory.read(name).flatMap(text -> entry(name, text)).ifPresent(entries::add);
        }
      }
      return List.copyOf(entries);
    } catch (IOException e) {
      throw new UnavailableException("cannot read " + directory.path(), e);
    }
  }

  private Optional<JournalEntry> entry(String name, String text) {
    try {
      var words = text.lines().findFirst().orElse("").split(" ", 5);
      return Optional.of(
          new JournalEntry(
              new BlockRef(new BlockNumber(Long.parseLong(name)), Hash32.fromHex(words[0])),
              Hash32.fromHex(words[1]),
              Instant.ofEpochSecond(Long.parseLong(words[2])),
              Boolean.parseBoolean(words[3]),
              Integer.parseInt(words[4])));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return damaged(name);
    }
  }

  /**
   * Reads a block; empty if it is not stored, or its file is damaged.
   *
   * @throws UnavailableException if the disk fails
   */
  public Optional<Payload> read(BlockRef wanted) {
    var name = nameOf(wanted.number());
    try {
      var text = directory.readBytes(name).map(it -> new String(it, UTF_8)).orElse("");
      var parts = text.lines().skip(1).map(Bytes::fromHex).toList();
      if (parts.isEmpty() || !text.startsWith(wanted.hash().toString())) {
        return Optional.empty();
      }
      var block = EthereumBlock.decode(parts.get(0));
      return block.header().ref().equals(wanted)
              && block.transactionsRoot().equals(block.header().transactionsRoot())
          ? Optional.of(new Payload(block, parts.subList(1, parts.size())))
          : damaged(name);
    } catch (MalformedRlpException | IllegalArgumentException _) {
      return damaged(name);
    } catch (IOException e) {
      throw new UnavailableException("cannot read " + directory.path().resolve(name), e);
    }
  }

  private <T> Optional<T> damaged(String name) {
    log.error("{} is damaged, and is ignored", directory.path().resolve(name));
    return Optional.empty();
  }

  /** Queues a change for the next {@link #flush}. Never blocks. */
  public void queue(JournalChange change) {
    queued.add(change);
  }

  /**
   * Applies the queued changes in order. A deletion becomes durable with the next write.
   *
   * @throws UnavailableException if a change fails; the next call tries it again
   */
  public void flush() {
    for (var change = queued.peek(); change != null; change = queued.peek()) {
      try {
        switch (change) {
          case WriteEntry(var entry, var block) ->
              directory.write(nameOf(entry.block().number()), format(entry, block));
          case DeleteEntry(var number) ->
              Files.deleteIfExists(directory.path().resolve(nameOf(number)));
        }
      } catch (IOException e) {
        throw new UnavailableException(
            "the sequencer cannot write to %s: %s".formatted(directory.path(), e.getMessage()), e);
      }
      queued.remove();
    }
  }

  private static String format(JournalEntry entry, Optional<L2Block> block) {
    var first =
        Stream.of(
                entry.block().hash(),
                entry.parentHash(),
                entry.timestamp().getEpochSecond(),
                entry.hasXts(),
                entry.size())
            .map(String::valueOf)
            .collect(Collectors.joining(" "));
    var content =
        block.stream().flatMap(it -> Stream.concat(Stream.of(it.block()), it.requests().stream()));
    return Stream.concat(Stream.of(first), content.map(Bytes::toString))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String nameOf(BlockNumber number) {
    return Long.toString(number.value());
  }
}
